//! The features of contacts' programs.

use tortalk_keys::card::Card;
use tortalk_model::IdentityKey;
use tortalk_model::limits::FEATURE_ACTIONS;
use tortalk_records::NOTE_TO_SELF;

use super::ContactBook;

/// The availability of reactions, edits, deletion for everyone and timers in a conversation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ActionSupport {
    /// They are available.
    Available,
    /// The contact's card lacks the feature bit.
    OldVersion,
    /// We have no contact card yet, and an intro card has no feature bits.
    NotAccepted,
    /// The other party is blocked or is not a contact.
    NotAContact,
}

impl ContactBook {
    pub(crate) fn action_support(&self, contact: &IdentityKey) -> ActionSupport {
        self.support(contact, FEATURE_ACTIONS)
    }

    pub(crate) fn support(&self, contact: &IdentityKey, feature: usize) -> ActionSupport {
        if *contact == NOTE_TO_SELF {
            return ActionSupport::Available;
        }
        let Some(known) = self.get(contact).filter(|_| self.is_accepted(contact)) else {
            return ActionSupport::NotAContact;
        };
        let has_bit = |card: &Card| card.has_feature(feature);
        // Around an identity change, the last card is the best guess.
        let former = || Card::parse_trusted(known.repair.former_cards.first()?).ok();
        let current = known.contact_card().map(has_bit);
        match current.or_else(|| former().as_ref().map(has_bit)) {
            Some(true) => ActionSupport::Available,
            Some(false) => ActionSupport::OldVersion,
            None => ActionSupport::NotAccepted,
        }
    }
}
