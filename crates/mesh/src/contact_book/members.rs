//! The people who share a group with us. The driver supplies them, and none of it is stored here.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_keys::MailboxSecret;
use tortalk_keys::card::Card;
use tortalk_keys::invite::GroupLink;
use tortalk_keys::member_card::MemberCard;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::MailboxKey;
use tortalk_model::{EnvelopeId, IdentityKey};

#[derive(Default)]
pub(crate) struct Members {
    /// Our member card and its mailbox, once we have joined a group.
    pub(crate) own: Option<(MemberCard, MailboxSecret)>,
    pub(crate) cards: BTreeMap<IdentityKey, Arc<MemberCard>>,
    /// The current members of our groups.
    pub(crate) fellows: BTreeSet<IdentityKey>,
    /// The admins whom we ask to let us join, each with their link and their intro card.
    pub(crate) admins: BTreeMap<IdentityKey, (GroupLink, Option<Card>)>,
    /// The held envelopes that are packets, with their recipients.
    pub(crate) held: BTreeMap<EnvelopeId, IdentityKey>,
}

impl Members {
    /// Returns the relays of a person's mailbox, if we know it from a member card or a link.
    pub(crate) fn relays_of(
        &self,
        person: &IdentityKey,
        mailbox: MailboxKey,
    ) -> Option<&[RelayAddress]> {
        match (self.cards.get(person), self.admins.get(person)) {
            (Some(card), _) if card.mailbox == mailbox => Some(&card.details.relays),
            (_, Some((link, _))) if link.intro_mailbox == mailbox => Some(&link.relays),
            _ => None,
        }
    }

    pub(crate) fn own_mailbox(&self) -> Option<&MailboxSecret> {
        self.own.as_ref().map(|(_, secret)| secret)
    }
}
