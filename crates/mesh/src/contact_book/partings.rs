//! Blocked and removed contacts to whom deletions are still under way (ACT-26).

use tortalk_keys::card::{Card, ContactPart};
use tortalk_model::{EnvelopeId, IdentityKey, MonoMillis};
use tortalk_records::{Parting, Write};

use super::ContactBook;

pub(crate) struct PartingState {
    pub(crate) card: Card,
    pub(crate) envelopes: Vec<EnvelopeId>,
    pub(crate) links: LinkWindow,
}

/// A link shows them that we are online, so they get one short chance in each run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LinkWindow {
    Unused,
    Until(MonoMillis),
    Closed,
}

impl ContactBook {
    pub(crate) fn insert_parting(&mut self, card: Card, envelopes: Vec<EnvelopeId>) {
        let identity = card.identity();
        self.partings.insert(identity, PartingState { card, envelopes, links: LinkWindow::Unused });
    }

    pub(crate) fn partings_write(&self) -> Write {
        let record =
            |one: &PartingState| Parting::new(one.card.as_bytes().to_vec(), one.envelopes.clone());
        Write::PutPartings(self.partings.values().map(record).collect())
    }

    /// Returns the contacts, and the removed ones to whom something is still sent.
    pub(crate) fn addressees(&self) -> impl Iterator<Item = IdentityKey> {
        self.ids().chain(self.partings.keys().copied().filter(|one| self.get(one).is_none()))
    }

    pub(crate) fn may_send(&self, to: &IdentityKey, envelope: &EnvelopeId) -> bool {
        if let Some(recipient) = self.members.held.get(envelope) {
            return !self.is_blocked(recipient);
        }
        self.is_accepted(to)
            || self.partings.get(to).is_some_and(|one| one.envelopes.contains(envelope))
    }

    /// Returns true for an accepted contact, and for a former one whose deletions need a link.
    pub(crate) fn may_link(&self, with: &IdentityKey) -> bool {
        self.is_accepted(with)
            || self.partings.get(with).is_some_and(|one| one.links != LinkWindow::Closed)
    }

    pub(crate) fn parting_routes(&self, to: &IdentityKey) -> Option<&ContactPart> {
        self.partings.get(to)?.card.contact()
    }
}
