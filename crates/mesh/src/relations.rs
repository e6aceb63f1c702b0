//! Contact lifecycle (spec/contacts.md): adding, updating and removing contacts, and distributing
//! our cards to them.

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

/// State of the ongoing flows with our contacts.
pub(crate) struct Relations {
    signing: Signing,
    copies: Copies,
    telling: Telling,
    /// True if the stored cards belong to an earlier identity of ours.
    is_heir: bool,
}

impl Relations {
    /// Loads the state for the identity `me`. Discards stored cards of an earlier identity.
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
