//! Mailbox keys and their renewal.
//!
//! A removed contact knows the mailbox, deposit key and read key from the contact card, so new ones
//! are needed to shut them out. Other contacts may still seal to the old mailbox using an older
//! card, so it stays in use for a while.

use tortalk_keys::MailboxSecret;
use tortalk_mesh::RetiredMailbox;
use tortalk_model::UnixMillis;
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::RETIRED_MAILBOX_KEPT;
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

use super::files::FileError;
use super::key_files::KeyFiles;

/// The contents of the mailbox files.
pub(crate) struct Mailboxes {
    pub(crate) address: AddressKeys,
    pub(crate) contact: ContactKeys,
    /// Former contact mailboxes, sorted by expiry.
    pub(crate) retired: Vec<Retired>,
}

/// The keys behind an address.
pub(crate) struct AddressKeys {
    /// For strangers.
    pub(crate) mailbox: MailboxSecret,
    pub(crate) read_key: Zeroizing<[u8; 32]>,
}

/// The keys that only contacts may use.
pub(crate) struct ContactKeys {
    pub(crate) mailbox: MailboxSecret,
    pub(crate) deposit_key: Zeroizing<[u8; 32]>,
    pub(crate) read_key: Zeroizing<[u8; 32]>,
}

/// A former contact mailbox.
pub(crate) struct Retired {
    pub(crate) mailbox: MailboxSecret,
    pub(crate) until: UnixMillis,
    /// The read key of its drop, for a successor's forwarding card. Earlier versions did not keep
    /// it.
    pub(crate) read_key: Option<Zeroizing<[u8; 32]>>,
    /// The name of its file.
    pub(crate) file: String,
}

impl Mailboxes {
    /// Generates a new intro mailbox and read key, writing them to disk first.
    pub(crate) fn renew_address(
        &mut self,
        files: &KeyFiles,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let mailbox = MailboxSecret::from_seed(entropy::array(entropy));
        let renewed = AddressKeys { mailbox, read_key: Zeroizing::new(entropy::array(entropy)) };
        files.write_address(&renewed, key, entropy)?;
        self.address = renewed;
        Ok(())
    }

    /// Generates new contact secrets, writing them to disk first.
    ///
    /// The old mailbox is written to its own file before it is replaced. A crash in between leaves
    /// the same key in both files, and [`Mailboxes::take_duplicates`] discards the retired copy.
    pub(crate) fn renew(
        &mut self,
        files: &KeyFiles,
        key: &ProfileKey,
        now: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let until = now.saturating_add(RETIRED_MAILBOX_KEPT);
        let renewed = ContactKeys {
            mailbox: MailboxSecret::from_seed(entropy::array(entropy)),
            deposit_key: Zeroizing::new(entropy::array(entropy)),
            read_key: Zeroizing::new(entropy::array(entropy)),
        };
        let file = files.write_retired(&self.contact, until, key, entropy)?;
        // If this fails, keep the retired file, because the next start may find either key.
        files.replace_contact(&renewed, key, entropy)?;
        let old = core::mem::replace(&mut self.contact, renewed);
        self.retired.push(Retired {
            mailbox: old.mailbox,
            until,
            read_key: Some(old.read_key),
            file,
        });
        self.retired.sort_by_key(|retired| retired.until);
        Ok(())
    }

    /// Removes and returns the duplicates left by an unfinished renewal: copies of the current
    /// mailbox, and all but the last file of a retired one.
    pub(crate) fn take_duplicates(&mut self) -> Vec<Retired> {
        let mut doubles = Vec::new();
        let mut at = 0;
        while at < self.retired.len() {
            let public = self.retired[at].mailbox.public();
            let again = self.retired[at + 1..].iter().any(|other| other.mailbox.public() == public);
            if again || public == self.contact.mailbox.public() {
                doubles.push(self.retired.remove(at));
            } else {
                at += 1;
            }
        }
        doubles
    }

    /// Returns the retired mailboxes in the state machine's format.
    pub(crate) fn retired(&self) -> Vec<RetiredMailbox> {
        let retired = self.retired.iter().map(|retired| RetiredMailbox {
            secret: retired.mailbox.clone(),
            until: retired.until,
        });
        retired.collect()
    }
}
