//! Processing of envelopes pulled from a relay, including retries for those that could not be
//! opened.

use tortalk_model::envelope::Envelope;
use tortalk_model::{EnvelopeId, RelayKey};
use tortalk_seal::{OpenError, Unsealed};
use tortalk_wire::{AckResult, RefusalReason};

use super::requests::EnvelopeSource;
use crate::mesh::Mesh;
use crate::relays::PullOutcome;
use crate::step::Step;
use crate::store_read::Read;

impl Mesh {
    /// Processes an envelope pulled from a relay, with the checks of spec/gossip.md, section 6. The
    /// relay is treated as a contact for contact mailboxes and as a stranger for the intro mailbox.
    // req: RLC-08
    pub(super) fn process_pulled<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        envelope: &Envelope,
    ) -> Result<PullOutcome, R::Error> {
        let for_strangers = envelope.header().mailbox == self.keyring.intro_mailbox.public();
        let seen = step.seen(&envelope.id())?;
        if seen && for_strangers {
            return Ok(PullOutcome::Done);
        }
        // req: RLC-09
        if for_strangers && !self.strangers_opens.take(step.now.mono) {
            return Ok(PullOutcome::RateLimited);
        }
        let opened = match self.open(envelope) {
            Ok(Unsealed::Message(opened)) => opened,
            Ok(Unsealed::Capsule(capsule)) => {
                return self.receive_capsule(step, envelope, &capsule).map(|_| PullOutcome::Done);
            }
            Err(OpenError::UnknownSuite(_) | OpenError::OtherKey) if !seen => {
                return Ok(PullOutcome::NoKey);
            }
            Err(_) => return Ok(PullOutcome::Done),
        };
        if matches!(opened.body(), tortalk_seal::Body::Group(_)) {
            if !seen {
                self.receive_packet(step, envelope, &opened);
            }
            return Ok(PullOutcome::Done);
        }
        // req: RLC-08
        if !self.contact_book.is_accepted(&opened.sender()) {
            let verdict =
                self.handle_contact_request(step, EnvelopeSource::Relay(relay), envelope, &opened)?;
            // A relay cannot be asked to retry.
            // req: RLC-10
            let again = matches!(verdict.result, AckResult::Refused(RefusalReason::Quota));
            return Ok(if again { PullOutcome::RequestsFull } else { PullOutcome::Done });
        }
        // A relay cannot be asked to wait. If the envelope is rejected, its origin gets no receipt
        // and deposits it again.
        self.deliver_and_mark_seen(step, envelope, &opened)?;
        Ok(PullOutcome::Done)
    }

    /// Retries all unopened envelopes. Called at startup and when the keys change.
    pub(crate) fn retry_all_unopened<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        self.relays.mark_changed();
        for id in self.relays.unopened_ids() {
            self.retry_unopened(step, id)?;
        }
        Ok(())
    }

    /// Retries envelopes deferred by the rate limit for strangers, as far as the limit allows.
    pub(crate) fn retry_rate_limited_unopened<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        for _ in 0..self.relays.rate_limited_count() {
            let Some(id) = self.relays.pop_rate_limited() else { break };
            if self.retry_unopened(step, id)? == PullOutcome::RateLimited {
                break;
            }
        }
        Ok(())
    }

    fn retry_unopened<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: EnvelopeId,
    ) -> Result<PullOutcome, R::Error> {
        let Some(envelope) = step.store.unopened_envelope(&id)? else {
            // It has expired, or is among this step's pending writes.
            return Ok(PullOutcome::Done);
        };
        let relay = self.relays.unopened_source(&envelope);
        let fate = self.process_pulled(step, relay, &envelope)?;
        self.relays.record_retry_outcome(step, id, fate);
        Ok(fate)
    }
}
