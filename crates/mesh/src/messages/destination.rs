//! Choosing the card and the mailbox for a message to a contact.

use tortalk_keys::card::{Card, MailboxKind, SealingKeyEntry};
use tortalk_keys::member_card::MemberCard;
use tortalk_model::limits::FEATURE_PUSH;
use tortalk_model::{IdentityKey, MailboxKey, UnixMillis};
use tortalk_seal::BodyType;

use crate::contact_book::ContactBook;
use crate::links::Links;

/// A mailbox, and the card that names it.
#[derive(Clone, Copy)]
pub(super) enum Destination<'a> {
    /// An intro card has only the intro mailbox, whichever kind is asked for.
    Card(&'a Card, MailboxKind),
    /// Only a contact request goes to a member mailbox.
    Member(&'a MemberCard),
}

impl<'a> Destination<'a> {
    /// Returns `None` if a body of this type has to wait.
    pub(super) fn find(
        (book, links): (&'a ContactBook, &Links),
        to: &IdentityKey,
        body_type: BodyType,
    ) -> Option<Self> {
        let known = book.get(to).filter(|_| book.may_seal_to(to))?;
        let by_card = known.destination(body_type).map(|(card, kind)| Self::Card(card, kind));
        let Some(member) = book.member_route(to).filter(|_| body_type == BodyType::CONTACT_REQUEST)
        else {
            return by_card;
        };
        // req: REQ-61
        if member.details.takes_requests == Some(false) {
            return None;
        }
        // A node proves no member mailbox to a stranger, and an intro card names no relay.
        // req: REQ-60
        by_card.filter(|_| !links.open_ids_for(to).is_empty()).or(Some(Self::Member(member)))
    }

    pub(super) fn owner(self) -> IdentityKey {
        match self {
            Self::Card(card, _) => card.identity(),
            Self::Member(card) => card.identity,
        }
    }

    pub(super) fn keys(self) -> &'a [SealingKeyEntry] {
        match self {
            Self::Card(card, _) => card.sealing_keys(),
            Self::Member(card) => core::slice::from_ref(&card.details.key),
        }
    }

    pub(super) fn newest_key(self, at: UnixMillis) -> Option<&'a SealingKeyEntry> {
        match self {
            Self::Card(card, _) => card.newest_sealing_key(at),
            Self::Member(card) => Some(&card.details.key).filter(|key| key.is_valid_at(at)),
        }
    }

    pub(super) fn mailbox(self) -> MailboxKey {
        match self {
            Self::Card(card, kind) => {
                let contact = card.contact_mailbox().filter(|_| kind == MailboxKind::Contact);
                contact.unwrap_or_else(|| card.intro_mailbox())
            }
            Self::Member(card) => card.mailbox,
        }
    }

    /// Returns `None` for an intro mailbox.
    pub(super) fn deposit_key(self) -> Option<[u8; 32]> {
        match self {
            Self::Card(card, kind) => {
                card.contact().filter(|_| kind == MailboxKind::Contact).map(|part| part.deposit_key)
            }
            Self::Member(card) => Some(card.details.deposit_key()),
        }
    }

    pub(super) fn has_push(self) -> bool {
        match self {
            Self::Card(card, _) => card.has_feature(FEATURE_PUSH),
            Self::Member(card) => card.details.has_push,
        }
    }
}
