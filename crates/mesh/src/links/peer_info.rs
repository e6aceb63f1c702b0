//! Lookups of what linked peers have reported about themselves.

use tortalk_keys::card::Card;
use tortalk_model::{IdentityKey, MailboxKey, StoreId};

use super::{Link, Links};
use crate::clocks::PeerClock;
use crate::input::LinkId;

impl Links {
    /// Returns the links to `identity` that are not closing.
    pub(crate) fn open_ids_for(&self, identity: &IdentityKey) -> Vec<LinkId> {
        self.links_to(identity).filter(|link| !link.is_closing()).map(|link| link.id).collect()
    }

    pub(crate) fn contact_card_shown_by(&self, identity: &IdentityKey) -> Option<Card> {
        self.cards_shown_by(identity).find(|card| card.contact().is_some()).cloned()
    }

    // req: GSP-50
    pub(crate) fn intro_card_shown_by(&self, identity: &IdentityKey) -> Option<Card> {
        self.cards_shown_by(identity).find(|card| card.contact().is_none()).cloned()
    }

    /// Returns true if the peer has proved this mailbox on an open link.
    pub(crate) fn has_proved(&self, identity: &IdentityKey, mailbox: &MailboxKey) -> bool {
        self.links_to(identity).any(|link| !link.is_closing() && link.proved.contains(mailbox))
    }

    pub(crate) fn name_shown_by(&self, identity: &IdentityKey) -> Option<&str> {
        self.cards_shown_by(identity).next().map(Card::display_name)
    }

    pub(crate) fn store_shown_by(&self, identity: &IdentityKey) -> Option<StoreId> {
        self.links_to(identity).find_map(|link| link.store_id)
    }

    /// Returns the peer's clock from the latest hello on any of its links.
    pub(crate) fn clock_shown_by(&self, identity: &IdentityKey) -> Option<PeerClock> {
        self.links_to(identity).filter_map(|link| link.clock).max_by_key(|clock| clock.at)
    }

    fn cards_shown_by(&self, identity: &IdentityKey) -> impl Iterator<Item = &Card> {
        self.links_to(identity).filter_map(|link| link.card.as_ref())
    }

    fn links_to(&self, identity: &IdentityKey) -> impl Iterator<Item = &Link> {
        let identity = *identity;
        self.values().filter(move |link| link.peer.identity == identity)
    }
}
