//! Delivers pending deletions to a contact who is blocked or removed (ACT-26).

use core::time::Duration;

use tortalk_model::IdentityKey;
use tortalk_records::{Purpose, Read};
use tortalk_seal::BodyType;
use tortalk_wire::ByeReason;

use super::resigning::signed_of;
use crate::Mesh;
use crate::contact_book::partings::LinkWindow;
use crate::step::Step;

/// The time from the first link with a former contact until links are refused.
const LINKED_FOR: Duration = Duration::from_secs(60);

impl Mesh {
    /// Call this while the contact is still accepted. Their receipts will be refused, so each
    /// deletion is sent like a receipt: until it is taken or expires.
    // req: ACT-26
    pub(crate) fn start_parting<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        with: &IdentityKey,
    ) -> Result<(), R::Error> {
        let known = self.contact_book.get(with).filter(|_| self.contact_book.is_accepted(with));
        let Some(card) = known.and_then(|known| known.card.clone()) else { return Ok(()) };
        let mut envelopes = Vec::new();
        for id in step.store.unfinished(Some(with))? {
            if let Some(message) = step.outgoing(&id)?
                && message.body_type == BodyType::DELETE
                && let Some(signed) = signed_of(&message)
                && let Some(held) = self.seal_to_contact(step, with, &signed, Purpose::Receipt)
            {
                envelopes.push(held.envelope.id());
                self.hold_and_dispatch(step, held);
            }
        }
        if !envelopes.is_empty() {
            self.contact_book.insert_parting(card, envelopes);
            step.write(self.contact_book.partings_write());
        }
        Ok(())
    }

    /// Ends the partings whose envelopes are gone, and the links that have had their time.
    pub(crate) fn review_partings<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        for identity in self.contact_book.partings.keys().copied().collect::<Vec<_>>() {
            let (links, is_back) =
                (self.links.open_ids_for(&identity), self.contact_book.is_accepted(&identity));
            let Some(parting) = self.contact_book.partings.get_mut(&identity) else { continue };
            while let Some(last) = parting.envelopes.last()
                && !step.holds(last)?
            {
                parting.envelopes.pop();
            }
            let was_open = parting.links != LinkWindow::Closed;
            parting.links = match parting.links {
                LinkWindow::Unused if !links.is_empty() => {
                    LinkWindow::Until(step.now.mono + LINKED_FOR)
                }
                LinkWindow::Until(end) if end <= step.now.mono => LinkWindow::Closed,
                unchanged => unchanged,
            };
            if is_back || parting.envelopes.is_empty() {
                self.contact_book.partings.remove(&identity);
                step.write(self.contact_book.partings_write());
            }
            if was_open && !self.contact_book.may_link(&identity) {
                self.update_acquaintance(identity);
                links.into_iter().for_each(|id| self.links.close(step, id, ByeReason::Policy));
            }
        }
        Ok(())
    }
}
