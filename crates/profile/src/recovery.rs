//! For the day on which the identity is lost or stolen: what of the recovery key is in the
//! profile, and how a profile goes on with another identity (spec/identity.md, section 7).
//!
//! The code is on paper alone. Here are the hash of its key, and the statements by which this
//! identity takes the place of earlier ones:
//!
//! ```text
//! opened, of recovery.known             opened, of moving.person
//!      0     1  layout 1                     0     1  layout 1
//!      1    32  hash of the recovery key     1    32  Ed25519 seed of the new identity
//!     33     1  count, then as often        33     8  device id
//!          193  statement                   41    32  Ed25519 seed of the intro mailbox
//!          2+n  words for those who knew    73    32  Ed25519 seed of the contact mailbox
//!               an earlier identity        105    32  deposit key
//!                                          137    32  read key of the intro card's drop
//!                                          169    32  read key of the contact card's drop
//!                                          201     …  what recovery.known is to hold
//! ```
//!
//! A move is decided when the key change that stages `moving.person` commits
//! ([`super::key_change`]), and over when that file is erased. Whoever
//! opens the profile in between carries it out from the beginning: all of it is in that file,
//! and each step can be done twice. Contacts are told by the machine, which finds that the
//! cards in the store are those of somebody else.

use std::path::Path;

use tortalk_keys::invite::Invite;
use tortalk_keys::recovery::{Code, Heir, Statement, hash_of};
use tortalk_keys::{IdentitySecret, MailboxSecret};
use tortalk_mesh::OwnRecovery;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::{EARLIER_MAX, REQUEST_TEXT_BYTES_MAX, STATEMENT_BYTES};
use tortalk_model::{DeviceId, IdentityKey, RecoveryHash};
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

use super::error::{IdentityFault, OpenError, RecoveryError};
use super::files::{self, FileError};
use super::identity_file::{self, IdentityFile};
use super::key_change::{Failure, KeyChangeProgress};
use super::key_expiry::Erasing;
use super::key_files::{self, Fault, KNOWN, KeyFiles, LAYOUT, MOVING, layout, open};
use super::mailboxes::{AddressKeys, ContactKeys, Mailboxes};
use super::{KeySet, Profile, Secrets};

/// What is known of the recovery key, if the profile has one.
pub(crate) fn read(files: &KeyFiles, key: &ProfileKey) -> Result<OwnRecovery, OpenError> {
    let read = |bytes: &[u8]| -> Result<OwnRecovery, Fault> {
        let plaintext = open(bytes, KNOWN, key)?;
        let mut reader = layout(&plaintext)?;
        let known = read_known(&mut reader)?;
        reader.finish()?;
        Ok(known)
    };
    Ok(files.read_if_there(KNOWN, read)?.unwrap_or_default())
}

fn write(
    known: &OwnRecovery,
    files: &KeyFiles,
    key: &ProfileKey,
    entropy: &mut dyn Entropy,
) -> Result<(), FileError> {
    let writer = write_known(Writer::with_capacity(2048).u8(LAYOUT), known);
    files.write(KNOWN, writer.as_slice(), key, entropy)
}

fn write_known(writer: Writer, known: &OwnRecovery) -> Writer {
    let hash = known.hash.expect("only what has a hash is written");
    let count = u8::try_from(known.earlier.len()).expect("at most four are kept");
    let writer = writer.raw(hash.as_bytes()).u8(count);
    let writer =
        known.earlier.iter().fold(writer, |writer, statement| writer.raw(&statement.to_bytes()));
    writer.bytes16(known.greeting.as_bytes())
}

fn read_known(reader: &mut Reader<'_>) -> Result<OwnRecovery, LayoutError> {
    let damaged = |field| LayoutError::Truncated(field);
    let hash = Some(RecoveryHash::from_bytes(reader.array("hash")?));
    let statement = |reader: &mut Reader<'_>| {
        let bytes = reader.take("statement", STATEMENT_BYTES)?;
        Statement::parse(bytes).map_err(|_| damaged("statement"))
    };
    let count = reader.count8("count", EARLIER_MAX)?;
    let earlier = (0..count).map(|_| statement(reader)).collect::<Result<_, _>>()?;
    let greeting = reader.bytes16("greeting", REQUEST_TEXT_BYTES_MAX)?.to_vec();
    let greeting = String::from_utf8(greeting).map_err(|_| damaged("greeting"))?;
    Ok(OwnRecovery { hash, earlier, end: None, greeting })
}

/// Generates a recovery code. It has no effect until [`Profile::set_recovery`] stores it.
pub fn generate_code(entropy: &mut dyn Entropy) -> Code {
    Code::from_bytes(entropy::array(entropy))
}

/// Who a profile is to be from now on. Nothing has changed before [`Profile::go_on_as`], so that
/// somebody can have the sheet for this identity first.
pub struct NextPerson {
    moving: Moving,
    code: Code,
}

impl NextPerson {
    /// Their recovery code.
    pub const fn code(&self) -> &Code {
        &self.code
    }

    /// The identity.
    pub fn identity(&self) -> IdentityKey {
        self.moving.secrets.identity.public()
    }

    /// As [`Profile::bare_address`].
    pub fn bare_address(&self) -> String {
        Invite::Bare { identity: self.identity() }.to_text()
    }
}

/// A person to be, whole.
pub(crate) struct Moving {
    secrets: Secrets,
    intro: MailboxSecret,
    contact: MailboxSecret,
    known: OwnRecovery,
}

impl Moving {
    /// Somebody new, who comes after nobody yet.
    fn drawn(entropy: &mut dyn Entropy) -> Self {
        Self {
            secrets: Secrets {
                identity: IdentitySecret::from_seed(entropy::array(entropy)),
                device_id: DeviceId::from_bytes(entropy::array(entropy)),
                deposit_key: Zeroizing::new(entropy::array(entropy)),
                intro_read_key: Zeroizing::new(entropy::array(entropy)),
                contact_read_key: Zeroizing::new(entropy::array(entropy)),
            },
            intro: MailboxSecret::from_seed(entropy::array(entropy)),
            contact: MailboxSecret::from_seed(entropy::array(entropy)),
            known: OwnRecovery::default(),
        }
    }

    /// The move that was decided and is not over, if there is one.
    pub(crate) fn read(files: &KeyFiles, key: &ProfileKey) -> Result<Option<Self>, OpenError> {
        files.read_if_there(MOVING, |bytes| {
            let plaintext = open(bytes, MOVING, key)?;
            let mut reader = layout(&plaintext)?;
            let seed = Zeroizing::new(reader.array("identity")?);
            let device_id = DeviceId::from_bytes(reader.array("device_id")?);
            let mut secret = |field| reader.array::<32>(field).map(Zeroizing::new);
            let (intro, contact) = (secret("intro")?, secret("contact")?);
            let secrets = Secrets {
                identity: IdentitySecret::from_seed(*seed),
                device_id,
                deposit_key: secret("deposit_key")?,
                intro_read_key: secret("intro_read_key")?,
                contact_read_key: secret("contact_read_key")?,
            };
            let known = read_known(&mut reader)?;
            reader.finish()?;
            let (intro, contact) =
                (MailboxSecret::from_seed(*intro), MailboxSecret::from_seed(*contact));
            Ok(Self { secrets, intro, contact, known })
        })
    }

    /// Stages the move under the new profile key.
    pub(crate) fn stage(
        &self,
        files: &KeyFiles,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let writer = Writer::with_capacity(4096)
            .u8(LAYOUT)
            .raw(self.secrets.identity.seed())
            .raw(self.secrets.device_id.as_bytes())
            .raw(self.intro.seed())
            .raw(self.contact.seed())
            .raw(&*self.secrets.deposit_key)
            .raw(&*self.secrets.intro_read_key)
            .raw(&*self.secrets.contact_read_key);
        let plaintext = Zeroizing::new(write_known(writer, &self.known).into_vec());
        files.stage(MOVING, &plaintext, key, entropy)
    }

    /// Puts the new person in the place of the one who was here. Whatever has the old one's
    /// secrets is erased.
    pub(crate) fn carry_out(
        self,
        files: &KeyFiles,
        key: &ProfileKey,
        identity_path: &Path,
        entropy: &mut dyn Entropy,
    ) -> Result<(Secrets, Mailboxes, OwnRecovery), OpenError> {
        let damaged =
            |fault: IdentityFault| OpenError::Identity { path: identity_path.to_owned(), fault };
        // Everything is read before the first write.
        let Some(bytes) = files::read(identity_path, identity_file::BYTES_MAX)? else {
            return Err(OpenError::IdentityMissing { path: identity_path.to_owned() });
        };
        let file = IdentityFile::parse(&bytes).map_err(damaged)?;
        let obsolete = obsolete_files(files, key)?;

        let contact = ContactKeys {
            mailbox: self.contact,
            deposit_key: self.secrets.deposit_key.clone(),
            read_key: self.secrets.contact_read_key.clone(),
        };
        files.write_mailbox(key_files::INTRO, &self.intro, key, entropy)?;
        files.replace_contact(&contact, key, entropy)?;
        write(&self.known, files, key, entropy)?;
        let file = file.with_secrets(key, &self.secrets, entropy);
        files::replace(identity_path, &file.to_bytes())?;
        for name in obsolete.iter().map(String::as_str).chain([MOVING]) {
            files.erase(name).map_err(FileError::from)?;
        }
        let address =
            AddressKeys { mailbox: self.intro, read_key: self.secrets.intro_read_key.clone() };
        let mailboxes = Mailboxes { address, contact, retired: Vec::new() };
        Ok((self.secrets, mailboxes, self.known))
    }
}

/// A recovery code, and by what contacts know it.
fn new_code(entropy: &mut dyn Entropy) -> (Code, RecoveryHash) {
    let code = generate_code(entropy);
    let hash = hash_of(&code.secret().public());
    (code, hash)
}

/// The old identity's sealing keys, retired mailboxes and onion keys. A file counts only if
/// it has one of our names and is sealed under the profile key.
fn obsolete_files(files: &KeyFiles, key: &ProfileKey) -> Result<Vec<String>, FileError> {
    let kept = [key_files::INTRO, key_files::CONTACT, key_files::KEY_CHANGE_DUE, KNOWN, MOVING];
    let mut names = files.names()?;
    names.retain(|name| !kept.contains(&name.as_str()) && files.opens(name, key));
    Ok(names)
}

impl KeySet {
    /// Whether somebody was given a recovery code for this profile.
    pub const fn has_recovery(&self) -> bool {
        self.recovery.hash.is_some()
    }

    /// The address that leads to this person on their own network, and says who they are.
    pub fn bare_address(&self) -> String {
        Invite::Bare { identity: self.secrets.identity.public() }.to_text()
    }

    /// Whether this is the code that was given for this profile.
    pub fn is_own_code(&self, code: &Code) -> bool {
        self.recovery.hash == Some(hash_of(&code.secret().public()))
    }

    /// Makes a recovery code. It is nowhere but in what this returns: on the disk is the hash
    /// of its key, before this returns.
    ///
    /// Contacts hold to the first that they have seen: another one is of use with later ones.
    ///
    /// # Errors
    /// When the disk does not take it.
    pub fn make_recovery(&mut self, entropy: &mut dyn Entropy) -> Result<Code, FileError> {
        let code = generate_code(entropy);
        self.set_recovery(&code, entropy)?;
        Ok(code)
    }

    /// Makes `code`, from [`generate_code`], this profile's recovery code. With these two steps a
    /// caller can wait until the user has stored the code.
    ///
    /// # Errors
    /// When the key file cannot be written; the previous code then stays valid.
    pub fn set_recovery(
        &mut self,
        code: &Code,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let hash = Some(hash_of(&code.secret().public()));
        let known = OwnRecovery { hash, ..self.recovery.clone() };
        write(&known, &self.files, &self.key, entropy)?;
        self.recovery = known;
        Ok(())
    }

    /// Says in all cards that this person takes the place of `earlier`, whose code this is: for
    /// somebody who has lost everything but the paper. Whether it is the right code shows when
    /// contacts follow. The next node on the profile says so.
    ///
    /// Where this person has no recovery code it makes one, as [`Self::make_recovery`].
    ///
    /// # Errors
    /// See [`RecoveryError`]: a person comes after one other only.
    pub fn come_after(
        &mut self,
        earlier: IdentityKey,
        code: &Code,
        entropy: &mut dyn Entropy,
    ) -> Result<Option<Code>, RecoveryError> {
        let identity = self.secrets.identity.public();
        if identity == earlier {
            return Err(RecoveryError::Itself);
        }
        if self.recovery.earlier.iter().any(|statement| statement.identity != earlier) {
            return Err(RecoveryError::ComesAfterAnother);
        }
        let (own, recovery) = match self.recovery.hash {
            Some(hash) => (None, hash),
            None => {
                let (code, hash) = new_code(entropy);
                (Some(code), hash)
            }
        };
        let heir = Some(Heir { identity, recovery });
        let earlier = vec![Statement::sign(&code.secret(), earlier, heir)];
        let known = OwnRecovery { hash: Some(recovery), earlier, ..self.recovery.clone() };
        write(&known, &self.files, &self.key, entropy)?;
        self.recovery = known;
        Ok(own)
    }

    /// Makes another identity that takes the place of this one, whose code is given. `greeting` is
    /// what contacts read whose program does not know of recovery codes. The profile stays as it
    /// is.
    ///
    /// # Errors
    /// Those of [`RecoveryError`] that are the asker's fault.
    pub fn next_person(
        &self,
        code: &Code,
        greeting: &str,
        entropy: &mut dyn Entropy,
    ) -> Result<NextPerson, RecoveryError> {
        if !self.has_recovery() {
            return Err(RecoveryError::None);
        }
        if !self.is_own_code(code) {
            return Err(RecoveryError::OtherCode);
        }
        if greeting.len() > REQUEST_TEXT_BYTES_MAX {
            return Err(RecoveryError::LongGreeting(greeting.len()));
        }
        let (own, recovery) = new_code(entropy);
        let mut moving = Moving::drawn(entropy);
        let heir = Heir { identity: moving.secrets.identity.public(), recovery };
        let statement = Statement::sign(&code.secret(), self.secrets.identity.public(), Some(heir));
        let mut earlier = self.recovery.earlier.clone();
        earlier.push(statement);
        // Those who have not heard of any of them for so long are asked like by a stranger.
        earlier.drain(..earlier.len().saturating_sub(EARLIER_MAX));
        let greeting = greeting.to_owned();
        moving.known = OwnRecovery { hash: Some(recovery), earlier, end: None, greeting };
        Ok(NextPerson { moving, code: own })
    }
}

impl Profile {
    /// Goes on with another identity, because somebody else has the key of this one. Mailboxes
    /// and all other secrets are new; contacts and messages stay, re-encrypted under a new
    /// profile key. That needs free space for a second copy of the database, which must not
    /// be open.
    ///
    /// A crash leaves the old person or the new one, and the next [`super::open`] finishes what
    /// was begun.
    ///
    /// # Errors
    /// [`RecoveryError::Unchanged`], or [`RecoveryError::Unfinished`], after which this value
    /// must be dropped and the profile opened again.
    pub fn go_on_as(
        &mut self,
        next: NextPerson,
        entropy: &mut dyn Entropy,
    ) -> Result<(), RecoveryError> {
        self.rotate_identity(next, entropy, &mut |_| {})
    }

    /// [`Self::go_on_as`] with progress reports.
    ///
    /// # Errors
    /// As [`Self::go_on_as`].
    pub fn rotate_identity(
        &mut self,
        next: NextPerson,
        entropy: &mut dyn Entropy,
        progress: &mut dyn FnMut(KeyChangeProgress),
    ) -> Result<(), RecoveryError> {
        let changed = self.change_key(self.protection(), Some(&next.moving), entropy, progress);
        changed.map_err(|failure| match failure {
            Failure::Unchanged(error) => RecoveryError::Unchanged(error),
            Failure::Unfinished(error) => RecoveryError::Unfinished(error),
        })?;
        let (secrets, mailboxes, known) = next
            .moving
            .carry_out(&self.keys.files, &self.keys.key, &self.settings.identity.path, entropy)
            .map_err(RecoveryError::Unfinished)?;
        let keys = &mut self.keys;
        (keys.secrets, keys.mailboxes, keys.recovery) = (secrets, mailboxes, known);
        // New ones are made when a node starts.
        keys.sealing.clear();
        (keys.onion, keys.erasing) = (None, Erasing::default());
        Ok(())
    }
}
