//! Warnings about a stranger who could be taken for a contact.

use std::collections::BTreeSet;

use tortalk_api::protocol::{Notice, Severity, Text};
use tortalk_mesh::{Contact, Read as _, Retirement};
use tortalk_model::IdentityKey;
use tortalk_store::StoreError;

use crate::contacts::ContactCache;
use crate::groups::Look;
use crate::problems::succeeds;
use crate::render::is_tombstone;
use crate::{Driver, Engine};

/// More warnings would bury the buttons of a request.
const NOTICES_MAX: usize = 3;

impl<D: Driver> Engine<D> {
    /// Warns about the contacts whom a stranger claims to succeed, or whose name looks like theirs.
    pub(super) fn namesake_notices(
        &mut self,
        stranger: &IdentityKey,
    ) -> Result<Vec<Notice>, StoreError> {
        let names = self.names_used_by(stranger)?;
        let looks: Vec<_> = names.iter().map(|name| Look::of(name)).collect();
        let cards = self.core.mesh.applicant_cards();
        let cards: Vec<_> = cards.filter(|card| card.identity() == *stranger).collect();
        self.core.contacts()?;
        let indexes = self.core.appearances();
        let namesakes =
            BTreeSet::from_iter(looks.iter().flat_map(|one| indexes.contacts.alike(one)));
        let (mut claimed, mut alike) = (Vec::new(), Vec::new());
        for contact in self.core.contacts.iter().flat_map(ContactCache::all) {
            let is_claimed = cards.iter().any(|card| succeeds(card, contact.identity));
            if is_tombstone(contact) {
                // Removing the contact must not remove the warning from a request in their name.
                if is_claimed && contact.recovery.ended == Some(Retirement::Revoked) {
                    claimed.push(notice(contact, names.first().unwrap_or(&contact.name)));
                }
            } else if is_claimed {
                claimed.push(notice(contact, &contact.name));
            } else if namesakes.contains(&contact.identity) {
                alike.push(notice(contact, &contact.name));
            }
        }
        Ok(claimed.into_iter().chain(alike).take(NOTICES_MAX).collect())
    }

    /// Returns the names on a stranger's link and in their request. A client may show either.
    fn names_used_by(&self, stranger: &IdentityKey) -> Result<Vec<String>, StoreError> {
        let linked = self.core.nearby().into_iter().map(|peer| (peer.identity, peer.name));
        let asking = self.core.store.requests()?.into_iter().map(|one| (one.identity, one.name));
        let own = linked.chain(asking).filter(|(who, name)| who == stranger && !name.is_empty());
        Ok(own.map(|(_, name)| name).collect())
    }
}

fn notice(contact: &Contact, name: &str) -> Notice {
    let (id, advice) = match contact.recovery.ended {
        Some(_) => ("view-namesake-revoked", "view-namesake-revoked-advice"),
        None if contact.verified => ("view-namesake", "view-namesake-verified"),
        None => ("view-namesake", "view-namesake-advice"),
    };
    Notice::new(Severity::Danger, Text::new(id).with("name", name)).with_detail(advice)
}
