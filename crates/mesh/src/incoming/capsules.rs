//! Received chained messages and stale notices (spec/key-chains.md, section 4).

use tortalk_model::{Envelope, IdentityKey};
use tortalk_records::{KeyChainWrite, Read};
use tortalk_seal::capsule::{ReceivedCapsule, Slot};
use tortalk_wire::RefusalReason;

use super::receiving::{OVER_QUOTA, mark_seen};
use crate::Mesh;
use crate::step::Step;
use crate::verdict::Verdict;

impl Mesh {
    /// Processes a capsule from any route and, unless it is refused, records its envelope as seen.
    pub(super) fn receive_capsule<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        envelope: &Envelope,
        capsule: &ReceivedCapsule,
    ) -> Result<Verdict, R::Error> {
        let (sender, is_new) = (&capsule.sender, !step.seen(&envelope.id())?);
        // Strangers get the same answer as for a text (GSP-26).
        if !self.contact_book.is_accepted(sender) {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        self.record_activity(sender, step.now);
        if is_new {
            self.on_prekey(step, sender, capsule.prekey, capsule.stale_slots());
        }
        let verdict = match capsule.slot() {
            Some(slot) => self.receive_chained(step, capsule, slot)?,
            None if !is_new => Verdict::DUPLICATE,
            None if !self.charge_answer(step, sender) => OVER_QUOTA,
            None => {
                self.on_stale_notice(step, sender, capsule.stale_slots())?;
                Verdict::STORED
            }
        };
        if !verdict.is_refusal() {
            mark_seen(step, envelope, &capsule.purge_key);
        }
        Ok(verdict)
    }

    fn receive_chained<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        capsule: &ReceivedCapsule,
        slot: &Slot,
    ) -> Result<Verdict, R::Error> {
        let sender = &capsule.sender;
        // A message that is refused keeps its key for the next attempt.
        let known = self.contact_book.get(sender);
        let mut chains = known.map(|known| known.key_chains.receiving.clone()).unwrap_or_default();
        let verdict = match capsule.open(&mut chains) {
            Ok(Some(opened)) => {
                let verdict = self.deliver(step, &opened)?;
                if !verdict.is_refusal() && opened.body().wants_receipt() {
                    step.write(KeyChainWrite::Opened(slot.opened_id(sender)).into());
                }
                verdict
            }
            Ok(None) => self.answer_unopened(step, sender, slot)?,
            Err(_) => Verdict::refused(RefusalReason::Malformed),
        };
        // req: KCH-12
        if let Some(known) = self.contact_book.get_mut(sender).filter(|_| !verdict.is_refusal()) {
            chains.ensure_prekey(step.now.wall, &mut *self.entropy);
            known.key_chains.receiving = chains;
            known.store_key_chains(step);
        }
        Ok(verdict)
    }

    /// Confirms a message again whose key was used, and reports any other as stale.
    fn answer_unopened<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        sender: &IdentityKey,
        slot: &Slot,
    ) -> Result<Verdict, R::Error> {
        // req: KCH-14
        if step.was_opened(&slot.opened_id(sender))? {
            let is_due = match step.incoming(&slot.message_id)? {
                Some(stored) if stored.signed_hash == slot.signed_hash => {
                    self.may_confirm_again(step.now.wall, &stored)
                }
                _ => self.charge_answer(step, sender),
            };
            if is_due {
                self.messages.confirm(*sender, slot.message_id, slot.signed_hash);
            }
            return Ok(Verdict::DUPLICATE);
        }
        if !self.charge_answer(step, sender) {
            return Ok(OVER_QUOTA);
        }
        // req: KCH-15
        self.messages.key_chains.report_stale(*sender, *slot);
        Ok(Verdict::STORED)
    }

    fn charge_answer<R: Read>(&mut self, step: &mut Step<'_, R>, to: &IdentityKey) -> bool {
        self.contact_book.get_mut(to).is_some_and(|known| known.charge_quota(step, 0))
    }
}
