//! Removing a contact (spec/contacts.md, section 5).

use tortalk_model::IdentityKey;
use tortalk_wire::ByeReason;

use crate::delivery::DeliveryState;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Event, Outcome};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::Write;

impl Mesh {
    /// Removes a contact. The history is kept and undelivered messages are cancelled.
    pub(crate) fn remove_contact<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: IdentityKey,
    ) -> Result<CommandResult, R::Error> {
        if self.contact_book.get(&identity).is_none() {
            return Ok(Err(CommandError::NotAContact));
        }
        self.start_parting(step, &identity)?;
        // req: REQ-25
        for message_id in step.store.unfinished(Some(&identity))? {
            let Some(message) = step.outgoing(&message_id)? else { continue };
            if !DeliveryState::of(&message).is_final() {
                self.cancel_delivery(step, &message)?;
            }
        }
        self.messages.forget_receipts(&identity);
        let known = self.contact_book.remove(&identity);
        let recovery = known.map(|known| known.contact.recovery).unwrap_or_default();
        if let Some(ended) = recovery.ended {
            self.tombstone(step, identity, (recovery.hash, ended));
            return Ok(Ok(Outcome::Done));
        }
        step.write(Write::DropContact(identity));
        step.ready.events.push(Event::ContactRemoved { identity });
        // These links carry proofs and cards meant only for a contact.
        for id in self.links.open_ids_for(&identity) {
            self.links.close(step, id, ByeReason::Policy);
        }
        Ok(Ok(Outcome::Done))
    }
}
