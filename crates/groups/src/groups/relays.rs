//! The relays that serve only one group (spec/group-links.md).

use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_keys::member_card::MemberCard;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::IdentityKey;

use crate::{GroupId, Groups, Standing};

impl Groups {
    /// Returns true while the user asks to join a group, or has a place in it.
    // req: GRP-71
    pub fn needs_route(&self, id: &GroupId) -> bool {
        self.applications.contains_key(id)
            || self.get(id).is_some_and(|group| {
                let has_place = matches!(group.standing(), Standing::Member | Standing::Invited)
                    || group.predecessor(&self.shared).is_some();
                has_place && !group.state.is_closed && !group.is_discarded()
            })
    }

    /// Returns the relays of a member card that the user may use.
    // req: GRP-70
    pub fn usable_relays(&self, card: &MemberCard) -> Vec<RelayAddress> {
        let shared = self.all.values().filter(|group| group.is_kept && group.names(&card.identity));
        card.details.relays_for(shared.map(|group| group.id))
    }

    /// Returns [`Self::cards`] with only their [usable relays](Self::usable_relays), for routing.
    /// The bytes of each card stay as they were signed.
    pub fn usable_cards(&self) -> BTreeMap<IdentityKey, Arc<MemberCard>> {
        let mut cards = self.shared.cards.clone();
        for card in cards.values_mut().filter(|card| !card.details.reservations.is_empty()) {
            let relays = self.usable_relays(card);
            Arc::make_mut(card).details.relays = relays;
        }
        cards
    }
}
