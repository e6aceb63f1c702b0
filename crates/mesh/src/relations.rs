//! How people become contacts, stay so, and part (spec/contacts.md), and what they are told of us.

mod asking;
mod contacts;
mod copies;
mod own_cards;
mod removal;
mod requests;
mod succession;
mod telling;

use tortalk_keys::card::CardKind;
use tortalk_model::IdentityKey;

use crate::people::People;
use crate::read::Read;
use copies::Copies;
use own_cards::Signing;
use telling::Telling;

/// What is under way between us and all who know us.
pub(crate) struct Relations {
    signing: Signing,
    copies: Copies,
    telling: Telling,
    /// The cards in the store are those of an earlier identity of ours.
    is_heir: bool,
}

impl Relations {
    /// As the store has them, for somebody with this identity. Cards of an earlier one are ours
    /// no more.
    pub(crate) fn load<R: Read>(
        store: &R,
        people: &mut People,
        me: IdentityKey,
    ) -> Result<Self, R::Error> {
        let is_heir = people.own_card(CardKind::Contact).is_some_and(|card| card.identity() != me);
        if is_heir {
            people.replace_own_cards(None);
        }
        Ok(Self {
            signing: Signing::load(store.key_known_until()?.filter(|_| !is_heir)),
            copies: Copies::begin(people),
            telling: Telling::load(store.card_owed()?),
            is_heir,
        })
    }
}
