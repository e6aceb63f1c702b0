//! Processing of envelopes pulled from a relay, including retries for those that could not be
//! opened.

use tortalk_model::envelope::Envelope;
use tortalk_model::{EnvelopeId, RelayKey};
use tortalk_seal::OpenError;
use tortalk_wire::{AckResult, RefusalReason};

use super::requests::Bringer;
use crate::mesh::Mesh;
use crate::read::Read;
use crate::relays::Fate;
use crate::step::Step;

impl Mesh {
    /// Processes an envelope pulled from a relay, with the checks of spec/gossip.md, section 6. The
    /// relay is treated as a contact for contact mailboxes and as a stranger for the intro mailbox.
    // req: RLC-08
    pub(super) fn take_in_fetched<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        envelope: &Envelope,
    ) -> Result<Fate, R::Error> {
        let for_strangers = envelope.header().mailbox == self.keyring.intro_mailbox.public();
        let seen = step.seen(&envelope.id())?;
        if seen && for_strangers {
            return Ok(Fate::Done);
        }
        // req: RLC-09
        if for_strangers && !self.strangers_opens.take(step.now.mono) {
            return Ok(Fate::NoBudget);
        }
        let opened = match self.open(envelope) {
            Ok(opened) => opened,
            Err(OpenError::UnknownSuite(_) | OpenError::OtherKey) if !seen => {
                return Ok(Fate::NoKey);
            }
            Err(_) => return Ok(Fate::Done),
        };
        // req: RLC-08
        if !self.people.is_accepted(&opened.sender()) {
            let verdict = self.take_request(step, Bringer::Relay(relay), envelope, &opened)?;
            // A relay cannot be asked to retry.
            // req: RLC-10
            let again = matches!(verdict.result, AckResult::Refused(RefusalReason::Quota));
            return Ok(if again { Fate::NoPlace } else { Fate::Done });
        }
        // A relay cannot be asked to wait. If the envelope is rejected, its origin gets no receipt
        // and deposits it again.
        self.deliver_from(step, envelope, &opened)?;
        Ok(Fate::Done)
    }

    /// Retries all unopened envelopes. Called at startup and when the keys change.
    pub(crate) fn open_what_was_kept<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        self.relays.look_again();
        for id in self.relays.all_kept() {
            self.open_kept(step, id)?;
        }
        Ok(())
    }

    /// Retries envelopes deferred by the rate limit for strangers, as far as the limit allows.
    pub(crate) fn open_within_budget<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        for _ in 0..self.relays.waiting_for_budget() {
            let Some(id) = self.relays.next_for_budget() else { break };
            if self.open_kept(step, id)? == Fate::NoBudget {
                break;
            }
        }
        Ok(())
    }

    fn open_kept<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: EnvelopeId,
    ) -> Result<Fate, R::Error> {
        let Some(envelope) = step.store.unopened_envelope(&id)? else {
            // It has expired, or is among this step's pending writes.
            return Ok(Fate::Done);
        };
        let relay = self.relays.kept_from(&envelope);
        let fate = self.take_in_fetched(step, relay, &envelope)?;
        self.relays.kept_was_tried(step, id, fate);
        Ok(fate)
    }
}
