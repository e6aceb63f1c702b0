//! The operator's access to a store: invite codes, and copying all data for a backup or migration.

use tortalk_model::{Envelope, EnvelopeId, MailboxKey};

use super::columns::{prefix, signed};
use super::{StoreError, StoredCard, Sums};
use crate::rules::quota::{Class, Mailbox};

/// The operations that both SQL stores offer to the operator.
pub(crate) trait Admin {
    /// Returns all invite codes.
    fn invites(&self) -> Result<Vec<Invite>, StoreError>;

    /// Adds an invite code.
    fn add_invite(&self, invite: &Invite) -> Result<(), StoreError>;

    /// Revokes an invite code.
    fn revoke_invite(&self, hash: &[u8; 32]) -> Result<(), StoreError>;

    /// Reads a snapshot of the store, beside a running relay.
    fn export(&self, sink: &mut dyn Sink) -> Result<(), StoreError>;

    /// Replaces all data with that of `source`, under a new epoch. No relay may be running.
    fn import(&self, source: &dyn Admin) -> Result<Summary, StoreError>;

    /// Checks the structures that an export does not read.
    fn check_integrity(&self) -> Result<(), StoreError>;
}

/// An invite code, of which only the hash is stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Invite {
    pub(crate) hash: [u8; 32],
    pub(crate) label: String,
    /// The number of mailboxes that it has admitted.
    pub(crate) used: u64,
    /// The number of people for whom it is meant.
    pub(crate) uses_max: Option<u64>,
    pub(crate) is_revoked: bool,
}

/// Receives an export.
pub(crate) trait Sink {
    /// Called once, first.
    fn start(&mut self, first_seq: u64, invites: Vec<Invite>) -> Result<(), StoreError>;

    /// Called for each mailbox.
    fn mailbox(&mut self, record: MailboxRecord) -> Result<(), StoreError>;
}

/// A mailbox with everything that is stored for it.
pub(crate) struct MailboxRecord {
    pub(crate) key: MailboxKey,
    pub(crate) mailbox: Mailbox,
    pub(crate) card: Option<StoredCard>,
    pub(crate) envelopes: Vec<EnvelopeRecord>,
}

/// An envelope or its tombstone.
pub(crate) struct EnvelopeRecord {
    pub(crate) seq: u64,
    pub(crate) class: Option<Class>,
    pub(crate) cost: u64,
    pub(crate) expires_at: i64,
    /// The start of the purge hash.
    pub(crate) purge: i64,
    pub(crate) id: EnvelopeId,
    /// `None` if it is acknowledged, purged or unreadable.
    pub(crate) bytes: Option<Vec<u8>>,
}

impl EnvelopeRecord {
    pub(super) fn new(seq: u64, class: Class, cost: u64, envelope: &Envelope) -> Self {
        let header = envelope.header();
        Self {
            seq,
            class: Some(class),
            cost,
            expires_at: signed(header.expires_at.0),
            purge: prefix(header.purge_hash.as_bytes()),
            id: envelope.id(),
            bytes: Some(envelope.as_bytes().to_vec()),
        }
    }
}

/// The result of reading a whole store.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Summary {
    pub(crate) mailboxes: u64,
    /// Intact envelopes that wait for their owners.
    pub(crate) waiting: u64,
    /// Their cost.
    pub(crate) bytes: u64,
    /// Waiting envelopes whose content is missing or does not match their id.
    pub(crate) damaged: u64,
    /// Mailboxes whose counters do not match their envelopes.
    pub(crate) miscounted: u64,
}

impl Summary {
    pub(crate) const fn is_intact(&self) -> bool {
        self.damaged == 0 && self.miscounted == 0
    }

    /// Counts a mailbox, after removing its damaged envelopes and correcting its counters.
    pub(super) fn add_repaired(&mut self, record: &mut MailboxRecord) {
        let (cursor, mut sums, before) = (record.mailbox.cursor, Sums::default(), self.damaged);
        record.envelopes.retain(|envelope| {
            let is_intact = || envelope.bytes.as_deref().map(Envelope::id_of) == Some(envelope.id);
            match envelope.class {
                _ if envelope.seq <= cursor => {}
                None => sums.purged += 1,
                Some(_) if !is_intact() => {
                    self.damaged += 1;
                    return false;
                }
                Some(Class::Stamped) => sums.stamped.add(envelope.cost),
                Some(Class::Stranger) => sums.strangers.add(envelope.cost),
            }
            true
        });
        let Sums { stamped, strangers, purged } = sums;
        let counted = Mailbox { stamped, strangers, purged, ..record.mailbox.clone() };
        self.miscounted += u64::from(counted != record.mailbox && self.damaged == before);
        self.mailboxes += 1;
        self.waiting += stamped.count + strangers.count;
        self.bytes += counted.bytes();
        record.mailbox = counted;
    }
}

impl Sink for Summary {
    fn start(&mut self, _: u64, _: Vec<Invite>) -> Result<(), StoreError> {
        Ok(())
    }

    fn mailbox(&mut self, mut record: MailboxRecord) -> Result<(), StoreError> {
        self.add_repaired(&mut record);
        Ok(())
    }
}

/// Reads the whole store and checks every waiting envelope against its id.
pub(crate) fn verify(store: &dyn Admin) -> Result<Summary, StoreError> {
    store.check_integrity()?;
    let mut summary = Summary::default();
    store.export(&mut summary)?;
    Ok(summary)
}
