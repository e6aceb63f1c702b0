//! Contact lifecycle (spec/contacts.md): adding, updating and removing contacts, and distributing
//! our cards to them.

mod adoption;
mod card_broadcast;
mod clone_detection;
mod contacts;
mod devices;
mod key_updates;
mod member_requests;
mod obstacles;
mod outgoing_requests;
mod own_cards;
mod problems;
mod removal;
mod repair;
mod requests;
mod succession;
mod unlinking;

use tortalk_keys::card::CardKind;
use tortalk_model::{IdentityKey, MailboxKey, MonoMillis, UnixMillis};

use crate::contact_book::ContactBook;
use crate::store_read::Read;
use card_broadcast::CardBroadcast;
use clone_detection::CloneDetector;
pub use member_requests::MemberRequest;
pub use obstacles::Obstacle;
use own_cards::CardSigning;
pub use problems::Problem;

/// State of the ongoing flows with our contacts.
pub(crate) struct ContactFlow {
    signing: CardSigning,
    clones: CloneDetector,
    broadcast: CardBroadcast,
    /// True if the stored cards belong to an earlier identity of ours.
    is_successor: bool,
    /// The last contact mailbox of ours that the thief of a contact's key knows.
    exposed_mailbox: Option<MailboxKey>,
    /// False if a contact has changed since the statements in pending requests were applied.
    are_requests_examined: bool,
    /// When this profile was last found to be a copy.
    restored_at: Option<UnixMillis>,
    /// When to look for contacts who lack our newest sealing key.
    next_key_check: MonoMillis,
}

impl ContactFlow {
    /// Loads the state for the identity `me`. Discards stored cards of an earlier identity.
    pub(crate) fn load<R: Read>(
        store: &R,
        people: &mut ContactBook,
        me: IdentityKey,
    ) -> Result<Self, R::Error> {
        let is_heir = people.own_card(CardKind::Contact).is_some_and(|card| card.identity() != me);
        if is_heir {
            people.replace_own_cards(None);
        }
        Ok(Self {
            signing: CardSigning::load(store.key_known_until()?.filter(|_| !is_heir)),
            clones: CloneDetector::new(people),
            broadcast: CardBroadcast::load(store.card_owed()?),
            is_successor: is_heir,
            exposed_mailbox: store.exposed_mailbox()?,
            are_requests_examined: false,
            restored_at: store.restored_at()?,
            next_key_check: MonoMillis(0),
        })
    }
}
