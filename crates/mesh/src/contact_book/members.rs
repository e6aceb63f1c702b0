//! The people who share a group with us. The driver supplies them, and none of it is stored here.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_keys::MailboxSecret;
use tortalk_keys::member_card::MemberCard;
use tortalk_model::{EnvelopeId, IdentityKey};

#[derive(Default)]
pub(crate) struct Members {
    /// Our member card and its mailbox, once we have joined a group.
    pub(crate) own: Option<(MemberCard, MailboxSecret)>,
    pub(crate) cards: BTreeMap<IdentityKey, Arc<MemberCard>>,
    /// The current members of our groups.
    pub(crate) fellows: BTreeSet<IdentityKey>,
    /// The held envelopes that are packets, with their recipients.
    pub(crate) held: BTreeMap<EnvelopeId, IdentityKey>,
}

impl Members {
    pub(crate) fn own_mailbox(&self) -> Option<&MailboxSecret> {
        self.own.as_ref().map(|(_, secret)| secret)
    }
}
