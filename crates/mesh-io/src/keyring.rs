//! The secrets of one profile, as used by the state machine.

use core::fmt;
use std::sync::Arc;

use tortalk_keys::card::CardKind;
use tortalk_keys::{IdentitySecret, MailboxSecret};
use tortalk_model::{DeviceId, KeyId, StoreId, UnixMillis, hash};
use tortalk_records::OwnRecovery;
use tortalk_seal::SealingSecret;
use zeroize::Zeroizing;

/// A sealing key and its validity window.
#[derive(Debug)]
pub struct SealingKey {
    /// The secret key.
    pub secret: SealingSecret,
    /// Start of the window, by our clock.
    pub not_before: UnixMillis,
    /// End of the window, by our clock; at most 28 days after the start.
    pub not_after: UnixMillis,
    /// The cards that list the key.
    pub published: Published,
}

/// The cards that list a sealing key. Envelopes reveal which key they are sealed to, so contacts
/// must not use a key that strangers know.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Published {
    /// Listed in the intro card.
    ToStrangers,
    /// Listed in the contact card, with the maximum lifetime.
    ToContacts,
    /// Listed in the contact card, valid for two days.
    ToContactsForDays,
    /// Listed in both cards, as in versions that had only one kind of key.
    ToAll,
    /// Listed in the member card.
    ToMembers,
    /// Listed in no card, but sent in packets: a daily key of groups.
    InPackets,
}

/// A former mailbox that stays in use until all envelopes sealed for it have expired.
///
/// Removing a contact rotates the contact mailbox. Envelopes that other contacts sealed before they
/// got our new card still arrive for the old one.
#[derive(Debug)]
pub struct RetiredMailbox {
    /// The mailbox key, which our cards no longer list.
    pub secret: MailboxSecret,
    /// Time, by our clock, after which the mailbox is treated as foreign.
    pub until: UnixMillis,
}

/// The keys of one of our earlier identities. A thief has them too, so they serve only to lead
/// contacts to the current identity (REQ-53, RLC-34, TOR-72).
#[derive(Clone)]
#[non_exhaustive]
pub struct Predecessor {
    /// The identity key.
    pub identity: Arc<IdentitySecret>,
    /// Its last contact mailbox.
    pub contact_mailbox: MailboxSecret,
    /// The read key of that mailbox's drop.
    pub read_key: [u8; 32],
    /// Its client key for the onion services of contacts, if it had one (TOR-72).
    pub onion_client: Option<Zeroizing<[u8; 32]>>,
    /// Its earlier contact mailboxes with their read keys, which a contact's backup may name.
    pub retired: Vec<(MailboxSecret, Zeroizing<[u8; 32]>)>,
}

impl Predecessor {
    /// Creates the entry for an earlier identity.
    pub fn new(
        identity: IdentitySecret,
        contact_mailbox: MailboxSecret,
        read_key: [u8; 32],
    ) -> Self {
        Self {
            identity: Arc::new(identity),
            contact_mailbox,
            read_key,
            onion_client: None,
            retired: Vec::new(),
        }
    }

    /// Returns what [`Keyring::author_mark`] returned under this identity.
    pub fn author_mark(&self, subject: &[u8]) -> u64 {
        author_mark(&self.identity, subject)
    }
}

fn author_mark(identity: &IdentitySecret, subject: &[u8]) -> u64 {
    let hash = hash::keyed(identity.seed(), hash::label::WRAP_AUTHOR, &[subject]);
    u64::from_be_bytes(*hash.first_chunk().expect("8 of 32"))
}

impl fmt::Debug for Predecessor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Predecessor")
    }
}

/// All secrets that the state machine uses. Deliberately not `Clone`, and redacted in `Debug`.
pub struct Keyring {
    /// Our identity key, shared with links for authentication.
    pub identity: Arc<IdentitySecret>,
    /// This device's id.
    pub device_id: DeviceId,
    /// The id of this database.
    pub store_id: StoreId,
    /// The mailbox for strangers.
    pub intro_mailbox: MailboxSecret,
    /// The mailbox for contacts.
    pub contact_mailbox: MailboxSecret,
    /// Former contact mailboxes that are still in use, oldest first.
    pub retired_mailboxes: Vec<RetiredMailbox>,
    /// Our sealing keys, oldest first. The newest of each kind is published.
    pub sealing: Vec<SealingKey>,
    /// The key with which contacts stamp envelopes.
    pub deposit_key: [u8; 32],
    /// Encryption key of the intro card's drop; part of the invite.
    pub intro_read_key: [u8; 32],
    /// Encryption key of the contact card's drop; part of the contact card.
    pub contact_read_key: [u8; 32],
    /// The recovery data published in cards. None of it is secret.
    pub recovery: OwnRecovery,
}

impl Keyring {
    /// Returns the keys to list in a card of this kind, preferred key first.
    // req: SEA-54, SEA-55
    pub fn published(&self, kind: CardKind) -> Vec<&SealingKey> {
        let newest = |wanted| self.sealing.iter().rev().find(|key| key.published == wanted);
        let (lasting, for_days) = match kind {
            CardKind::Intro => (newest(Published::ToStrangers), None),
            _ => (newest(Published::ToContacts), newest(Published::ToContactsForDays)),
        };
        let lasting = lasting.or_else(|| newest(Published::ToAll));
        // Relays and carriers refuse whatever is sealed to a key of 1970 as expired.
        // req: SEA-56
        let dated = lasting.filter(|key| key.not_before.is_unset()).and_then(|unset| {
            let mut same_kind =
                self.sealing.iter().rev().filter(|key| key.published == unset.published);
            same_kind.find(|key| !key.not_before.is_unset())
        });
        for_days.into_iter().chain(lasting).chain(dated).collect()
    }

    /// Returns a number that only this identity can compute for `subject`, by which it finds its
    /// own wrappers and the files that it has left in a bundle.
    pub fn author_mark(&self, subject: &[u8]) -> u64 {
        author_mark(&self.identity, subject)
    }

    /// Returns the newest daily key of groups.
    pub fn daily_key(&self) -> Option<&SealingKey> {
        self.sealing.iter().rev().find(|key| key.published == Published::InPackets)
    }

    /// Returns the secret for an envelope's `key_id`.
    pub fn sealing_secret(&self, key_id: KeyId) -> Option<&SealingSecret> {
        self.sealing.iter().map(|key| &key.secret).find(|secret| secret.has_key_id(key_id))
    }
}

impl fmt::Debug for Keyring {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Keyring")
    }
}
