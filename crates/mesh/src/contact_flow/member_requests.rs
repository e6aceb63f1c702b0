//! Our contact requests to fellow members, whose member cards take the place of an invite
//! (spec/contacts.md, section 2).

use tortalk_model::IdentityKey;

use crate::delivery::RetryCause;
use crate::step::Step;
use crate::{Evidence, Mesh, Read};

/// The prospects of a contact request to a person who is known only from groups.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum MemberRequest {
    /// It takes the routes of the group, or their device has it.
    Open,
    /// They take no requests through groups, so it is not sent.
    Refused,
    /// Their last known program takes it only on a link.
    NeedsLink,
    /// One of us is no longer in the group.
    NoGroup,
}

impl Mesh {
    /// Returns `None` if this person has accepted us, was added by an invite, or is in no group
    /// that we know.
    ///
    /// # Errors
    /// If the store cannot be read.
    // req: REQ-63
    pub fn member_request<R: Read>(
        &self,
        to: &IdentityKey,
        store: &R,
    ) -> Result<Option<MemberRequest>, R::Error> {
        let book = &self.contact_book;
        if !book.is_known_by_identity(to) || !book.members.cards.contains_key(to) {
            return Ok(None);
        }
        let id = self.contact(to).and_then(|contact| contact.requested);
        let request = id.map(|id| store.outgoing(&id)).transpose()?.flatten();
        let has_arrived = request.iter().flat_map(|request| &request.evidence).any(|evidence| {
            matches!(evidence, Evidence::Handed { peer, .. } if peer == to)
                || matches!(evidence, Evidence::Receipt { .. })
        });
        let is_linked = !self.links.open_ids_for(to).is_empty();
        Ok(Some(match book.member_route(to).map(|card| card.details.takes_requests) {
            _ if has_arrived => MemberRequest::Open,
            Some(Some(false)) => MemberRequest::Refused,
            Some(None) if !is_linked => MemberRequest::NeedsLink,
            None if !is_linked => MemberRequest::NoGroup,
            _ => MemberRequest::Open,
        }))
    }

    /// Follows the changes of member cards and of membership with our pending requests.
    // req: REQ-62
    pub(crate) fn review_member_requests<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for (to, is_new_card) in core::mem::take(&mut self.contact_book.members.changed_routes) {
            self.relays.mark_contact_changed(to);
            if self.contact_book.member_route(&to).is_none() {
                continue;
            }
            if self.contact_book.learn_name(step, &to) {
                self.contact_changed(step, &to);
            }
            self.send_deferred_request(step, &to);
            // Their relay may have lost the request, or their earlier program discarded it.
            if is_new_card {
                self.queue_resync(&to, step.now);
            } else {
                self.messages.queue_review(&to, RetryCause::Change);
            }
        }
    }
}
