//! Recovery from a lost or stolen identity: the recovery data in the profile, and identity rotation
//! (spec/recovery.md).
//!
//! The code exists only on the recovery sheet. The profile holds the hash of its key, and the
//! statements by which this identity succeeds earlier ones:
//!
//! ```text
//! plaintext of recovery.known           plaintext of moving.person
//!      0     1  layout 1                     0     1  layout 1
//!      1    32  hash of the recovery key     1    32  Ed25519 seed of the new identity
//!     33     1  count, then that many:      33     8  device id
//!          193  statement                   41    32  Ed25519 seed of the intro mailbox
//!          2+n  greeting for contacts of    73    32  Ed25519 seed of the contact mailbox
//!               an earlier identity        105    32  deposit key
//!                                          137    32  read key of the intro card's drop
//!                                          169    32  read key of the contact card's drop
//!                                          201     …  the new contents of recovery.known
//! ```
//!
//! After a rotation, `recovery.known` continues with `flag u8 ‖ self-revocation 193 if the flag is
//! 1 ‖ count u8 ‖ [identity seed 32 ‖ contact mailbox seed 32 ‖ read key 32]*`: the keys of earlier
//! identities with which a node leads contacts to the current one. They open no message. If one of
//! these identities had an onion client key, `flag u8 ‖ client key 32 if the flag is 1` follows for
//! each of them. If one had retired mailboxes, that part is present too, and is followed by
//! `count u8 ‖ [mailbox seed 32 ‖ read key 32]*` for each.
//!
//! A rotation is committed with the key change that stages `moving.person` ([`super::key_change`]),
//! and is complete when that file is erased. Opening the profile in between replays it from the
//! start: the file has all the data, and every step is idempotent. The state machine notifies
//! contacts when it finds that the stored cards belong to another identity.

use std::path::Path;

use tortalk_keys::card::Card;
use tortalk_keys::invite::Invite;
use tortalk_keys::recovery::{Code, Statement, Successor, hash_of};
use tortalk_keys::{IdentitySecret, MailboxSecret};
use tortalk_mesh::{OwnRecovery, Predecessor};
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::{EARLIER_MAX, REQUEST_TEXT_BYTES_MAX, STATEMENT_BYTES};
use tortalk_model::{DeviceId, IdentityKey, RecoveryHash};
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

use super::error::{IdentityFault, OpenError, RecoveryError};
use super::files::{self, FileError};
use super::identity_file::{self, IdentityFile, Protection};
use super::key_change::{Also, KeyChangeFailure, KeyChangeProgress};
use super::key_expiry::KeyExpiry;
use super::key_files::{self, DecodeError, KeyFiles, LAYOUT, RECOVERY, ROTATION, layout, open};
use super::mailboxes::{AddressKeys, ContactKeys, Mailboxes};
use super::{KeySet, Owner, Profile, Secrets, SystemKey};

/// The most retired mailboxes that are kept for an earlier identity.
const RETIRED_MAX: usize = 16;

/// The contents of `recovery.known`.
type RecoveryFile = (OwnRecovery, Vec<Predecessor>);

/// Reads the profile's recovery data, if it has any.
pub(crate) fn read(files: &KeyFiles, key: &ProfileKey) -> Result<RecoveryFile, OpenError> {
    let read = |bytes: &[u8]| -> Result<RecoveryFile, DecodeError> {
        let plaintext = open(bytes, RECOVERY, key)?;
        let mut reader = layout(&plaintext)?;
        let known = decode_recovery(&mut reader)?;
        reader.finish()?;
        Ok(known)
    };
    Ok(files.read_optional(RECOVERY, read)?.unwrap_or_default())
}

fn write(
    known: &OwnRecovery,
    predecessors: &[Predecessor],
    files: &KeyFiles,
    key: &ProfileKey,
    entropy: &mut dyn Entropy,
) -> Result<(), FileError> {
    files.write(RECOVERY, &plaintext(known, predecessors), key, entropy)
}

/// Stages new recovery data under the new profile key.
pub(crate) fn stage(
    known: &OwnRecovery,
    keys: &KeySet,
    key: &ProfileKey,
    entropy: &mut dyn Entropy,
) -> Result<(), FileError> {
    keys.files.stage(RECOVERY, &plaintext(known, &keys.predecessors), key, entropy)
}

fn plaintext(known: &OwnRecovery, predecessors: &[Predecessor]) -> Zeroizing<Vec<u8>> {
    let writer = Writer::with_capacity(key_files::BYTES_MAX).u8(LAYOUT);
    Zeroizing::new(encode_recovery(writer, known, predecessors).into_vec())
}

fn encode_recovery(writer: Writer, known: &OwnRecovery, predecessors: &[Predecessor]) -> Writer {
    let hash = known.hash.expect("only what has a hash is written");
    let count = u8::try_from(known.earlier.len()).expect("at most four are kept");
    let writer = writer.raw(hash.as_bytes()).u8(count);
    let writer =
        known.earlier.iter().fold(writer, |writer, statement| writer.raw(&statement.to_bytes()));
    let writer = writer.bytes16(known.greeting.as_bytes());
    if known.end.is_none() && predecessors.is_empty() {
        return writer;
    }
    let writer = match &known.end {
        Some(statement) => writer.u8(1).raw(&statement.to_bytes()),
        None => writer.u8(0),
    };
    let count = u8::try_from(predecessors.len()).expect("at most four are kept");
    let writer = predecessors.iter().fold(writer.u8(count), |writer, keys| {
        writer.raw(keys.identity.seed()).raw(keys.contact_mailbox.seed()).raw(&keys.read_key)
    });
    let has_retired = predecessors.iter().any(|keys| !keys.retired.is_empty());
    if !has_retired && predecessors.iter().all(|keys| keys.onion_client.is_none()) {
        return writer;
    }
    let writer = predecessors.iter().fold(writer, |writer, keys| match &keys.onion_client {
        Some(key) => writer.u8(1).raw(&**key),
        None => writer.u8(0),
    });
    predecessors.iter().filter(|_| has_retired).fold(writer, |writer, keys| {
        let writer = writer.u8(u8::try_from(keys.retired.len()).expect("at most 16 are kept"));
        keys.retired
            .iter()
            .fold(writer, |writer, (mailbox, key)| writer.raw(mailbox.seed()).raw(&**key))
    })
}

fn decode_recovery(reader: &mut Reader<'_>) -> Result<RecoveryFile, LayoutError> {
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
    let (mut end, mut predecessors) = (None, Vec::new());
    if !reader.rest().is_empty() {
        if reader.count8("flag", 1)? == 1 {
            end = Some(statement(reader)?);
        }
        for _ in 0..reader.count8("predecessors", EARLIER_MAX)? {
            let identity = IdentitySecret::from_seed(reader.array("identity")?);
            let mailbox = MailboxSecret::from_seed(reader.array("mailbox")?);
            predecessors.push(Predecessor::new(identity, mailbox, reader.array("read_key")?));
        }
    }
    if !reader.rest().is_empty() {
        for keys in &mut predecessors {
            if reader.count8("flag", 1)? == 1 {
                keys.onion_client = Some(Zeroizing::new(reader.array("onion_client")?));
            }
        }
    }
    if !reader.rest().is_empty() {
        for keys in &mut predecessors {
            for _ in 0..reader.count8("retired", RETIRED_MAX)? {
                let mailbox = MailboxSecret::from_seed(reader.array("mailbox")?);
                keys.retired.push((mailbox, Zeroizing::new(reader.array("read_key")?)));
            }
        }
    }
    Ok((OwnRecovery { hash, earlier, end, greeting }, predecessors))
}

/// Generates a recovery code. It has no effect until [`Profile::set_recovery`] stores it.
pub fn generate_code(entropy: &mut dyn Entropy) -> Code {
    Code::from_bytes(entropy::array(entropy))
}

/// A prepared successor identity. Nothing changes before [`Profile::rotate_identity`], so the user
/// can save its recovery sheet first.
pub struct PreparedSuccessor {
    rotation: IdentityRotation,
    code: Code,
    system_key: Option<SystemKey>,
}

impl PreparedSuccessor {
    /// Replaces the key in the system's key store too, which the thief may have. The caller has
    /// stored `key`. It is ignored if the profile has another protection.
    #[must_use]
    pub fn with_system_key(self, key: SystemKey) -> Self {
        Self { system_key: Some(key), ..self }
    }

    /// Returns the successor's recovery code.
    pub const fn code(&self) -> &Code {
        &self.code
    }

    /// The identity.
    pub fn identity(&self) -> IdentityKey {
        self.rotation.secrets.identity.public()
    }

    /// As [`Profile::bare_address`].
    pub fn bare_address(&self) -> String {
        Invite::Bare { identity: self.identity() }.to_text()
    }
}

/// All secrets and recovery data of a successor identity.
pub(crate) struct IdentityRotation {
    secrets: Secrets,
    intro: MailboxSecret,
    contact: MailboxSecret,
    recovery: OwnRecovery,
    predecessors: Vec<Predecessor>,
}

impl IdentityRotation {
    /// Generates a new identity with no predecessor yet.
    fn generate(entropy: &mut dyn Entropy) -> Self {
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
            recovery: OwnRecovery::default(),
            predecessors: Vec::new(),
        }
    }

    /// Reads the committed but unfinished rotation, if any.
    pub(crate) fn read(files: &KeyFiles, key: &ProfileKey) -> Result<Option<Self>, OpenError> {
        files.read_optional(ROTATION, |bytes| {
            let plaintext = open(bytes, ROTATION, key)?;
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
            let (recovery, predecessors) = decode_recovery(&mut reader)?;
            reader.finish()?;
            let (intro, contact) =
                (MailboxSecret::from_seed(*intro), MailboxSecret::from_seed(*contact));
            Ok(Self { secrets, intro, contact, recovery, predecessors })
        })
    }

    /// Stages the rotation under the new profile key.
    pub(crate) fn stage(
        &self,
        files: &KeyFiles,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let writer = Writer::with_capacity(key_files::BYTES_MAX)
            .u8(LAYOUT)
            .raw(self.secrets.identity.seed())
            .raw(self.secrets.device_id.as_bytes())
            .raw(self.intro.seed())
            .raw(self.contact.seed())
            .raw(&*self.secrets.deposit_key)
            .raw(&*self.secrets.intro_read_key)
            .raw(&*self.secrets.contact_read_key);
        let plaintext =
            Zeroizing::new(encode_recovery(writer, &self.recovery, &self.predecessors).into_vec());
        files.stage(ROTATION, &plaintext, key, entropy)
    }

    /// Installs the new identity and erases all files with the old one's secrets.
    pub(crate) fn execute(
        self,
        files: &KeyFiles,
        key: &ProfileKey,
        identity_path: &Path,
        entropy: &mut dyn Entropy,
    ) -> Result<(Secrets, Mailboxes, RecoveryFile), OpenError> {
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
        write(&self.recovery, &self.predecessors, files, key, entropy)?;
        let file = file.with_secrets(key, &self.secrets, entropy);
        files::replace(identity_path, &file.to_bytes())?;
        for name in obsolete.iter().map(String::as_str).chain([ROTATION]) {
            files.erase(name).map_err(FileError::from)?;
        }
        let address =
            AddressKeys { mailbox: self.intro, read_key: self.secrets.intro_read_key.clone() };
        let mailboxes = Mailboxes { address, contact, retired: Vec::new() };
        Ok((self.secrets, mailboxes, (self.recovery, self.predecessors)))
    }
}

/// Generates a recovery code and the hash by which contacts recognise it.
fn new_code(entropy: &mut dyn Entropy) -> (Code, RecoveryHash) {
    let code = generate_code(entropy);
    let hash = hash_of(&code.secret().public());
    (code, hash)
}

/// The old identity's sealing keys, retired mailboxes and onion keys. A file counts only if
/// it has one of our names and is sealed under the profile key.
fn obsolete_files(files: &KeyFiles, key: &ProfileKey) -> Result<Vec<String>, FileError> {
    let kept =
        [key_files::INTRO, key_files::CONTACT, key_files::KEY_CHANGE_DUE, RECOVERY, ROTATION];
    let mut names = files.names()?;
    names.retain(|name| !kept.contains(&name.as_str()) && files.opens(name, key));
    Ok(names)
}

impl KeySet {
    /// Returns true if a recovery code was issued for this profile.
    pub const fn has_recovery(&self) -> bool {
        self.recovery.hash.is_some()
    }

    /// Returns the short address, which identifies the user and works only on the local network.
    pub fn bare_address(&self) -> String {
        Invite::Bare { identity: self.secrets.identity.public() }.to_text()
    }

    /// Returns true if `code` is this profile's recovery code.
    pub fn is_own_code(&self, code: &Code) -> bool {
        self.recovery.hash == Some(hash_of(&code.secret().public()))
    }

    /// Generates a recovery code. The code exists only in the return value. The hash of its key is
    /// durable before this returns.
    ///
    /// Contacts pin the first hash they see, so a replacement code works only with later contacts.
    ///
    /// # Errors
    ///
    /// If the key file cannot be written.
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
        write(&known, &self.predecessors, &self.files, &self.key, entropy)?;
        self.recovery = known;
        Ok(())
    }

    /// Declares in all cards that this identity succeeds `earlier`, using that identity's code.
    /// This is for a user who has lost everything but the recovery sheet. The code cannot be
    /// checked locally: contacts follow only if it is right. The next node on this profile
    /// publishes the claim.
    ///
    /// If this identity has no recovery code, generates one, as [`Self::make_recovery`].
    ///
    /// # Errors
    ///
    /// See [`RecoveryError`]. An identity can succeed only one other.
    pub fn claim_succession(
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
        let heir = Some(Successor { identity, recovery });
        let earlier = vec![Statement::sign(&code.secret(), earlier, heir)];
        let known = OwnRecovery { hash: Some(recovery), earlier, ..self.recovery.clone() };
        write(&known, &self.predecessors, &self.files, &self.key, entropy)?;
        self.recovery = known;
        Ok(own)
    }

    /// Prepares a successor for this identity, given its recovery code. `greeting` is shown to
    /// contacts whose client does not support recovery codes. The profile is unchanged.
    ///
    /// # Errors
    ///
    /// The variants of [`RecoveryError`] that are caused by the caller's input.
    pub fn prepare_successor(
        &self,
        code: &Code,
        greeting: &str,
        entropy: &mut dyn Entropy,
    ) -> Result<PreparedSuccessor, RecoveryError> {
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
        let mut moving = IdentityRotation::generate(entropy);
        let heir = Successor { identity: moving.secrets.identity.public(), recovery };
        let statement = Statement::sign(&code.secret(), self.secrets.identity.public(), Some(heir));
        let mut earlier = self.recovery.earlier.clone();
        earlier.push(statement);
        // Contacts that missed all retained statements get a request as if from a stranger.
        earlier.drain(..earlier.len().saturating_sub(EARLIER_MAX));
        let greeting = greeting.to_owned();
        // A card has room for one self-revocation. If this identity still has the code that it was
        // announced with, contacts can follow it, and only an earlier one may need revoking.
        let announced = self.recovery.earlier.last().and_then(|statement| statement.heir);
        let has_first_code =
            announced.is_some_and(|heir| Some(heir.recovery) == self.recovery.hash);
        // req: REQ-52
        let end = self.recovery.end.filter(|_| has_first_code);
        let end = end.or_else(|| Some(Statement::self_revocation(&self.secrets.identity)));
        moving.recovery = OwnRecovery { hash: Some(recovery), earlier, end, greeting };
        let contact = &self.mailboxes.contact;
        let mut retired = Predecessor::new(
            self.secrets.identity.clone(),
            contact.mailbox.clone(),
            *contact.read_key,
        );
        retired.onion_client = self.onion.as_ref().map(|keys| keys.client.clone());
        let former = self.mailboxes.retired.iter();
        retired.retired =
            former.filter_map(|old| Some((old.mailbox.clone(), old.read_key.clone()?))).collect();
        retired.retired.drain(..retired.retired.len().saturating_sub(RETIRED_MAX));
        let kept = self.predecessors.len().saturating_sub(EARLIER_MAX - 1);
        moving.predecessors = self.predecessors[kept..].iter().cloned().chain([retired]).collect();
        Ok(PreparedSuccessor { rotation: moving, code: own, system_key: None })
    }
}

impl Owner {
    /// Prepares this person's successor, for [`Profile::rotate_identity`] on their linked device.
    /// That device needs a new identity, because contacts remove its key with the person's old one.
    ///
    /// # Errors
    ///
    /// [`RecoveryError::OtherCode`] if [`Self::has_code`] is false.
    pub fn prepare_successor(
        &self,
        code: &Code,
        entropy: &mut dyn Entropy,
    ) -> Result<PreparedSuccessor, RecoveryError> {
        if self.has_code(code) == Some(false) {
            return Err(RecoveryError::OtherCode);
        }
        let (own, recovery) = new_code(entropy);
        let mut rotation = IdentityRotation::generate(entropy);
        let heir = Successor { identity: rotation.secrets.identity.public(), recovery };
        let mut earlier = self.card.as_ref().map(Card::predecessors).unwrap_or_default();
        earlier.push(Statement::sign(&code.secret(), self.identity, Some(heir)));
        earlier.drain(..earlier.len().saturating_sub(EARLIER_MAX));
        rotation.recovery = OwnRecovery { hash: Some(recovery), earlier, ..OwnRecovery::default() };
        Ok(PreparedSuccessor { rotation, code: own, system_key: None })
    }
}

impl Profile {
    /// Rotates to a new identity because this one's key is compromised. Mailboxes and all other
    /// secrets are replaced. Contacts and messages are kept, re-encrypted under a new profile key.
    /// That needs free space for a second copy of the database, which must not be open. `progress`
    /// is called during the re-encryption.
    ///
    /// A crash leaves either the old or the new identity, and the next [`super::open`] finishes the
    /// rotation.
    ///
    /// # Errors
    ///
    /// [`RecoveryError::Unchanged`], or [`RecoveryError::Unfinished`], after which this value must
    /// be dropped and the profile opened again.
    pub fn rotate_identity(
        &mut self,
        next: PreparedSuccessor,
        entropy: &mut dyn Entropy,
        progress: &mut dyn FnMut(KeyChangeProgress),
    ) -> Result<(), RecoveryError> {
        let protection = match self.protection() {
            Protection::KeyStore { key, .. } => {
                Protection::key_store(next.system_key.unwrap_or(key), &next.code, entropy)
            }
            other => other,
        };
        let changed =
            self.change_key(protection, Also::Successor(&next.rotation), entropy, progress);
        changed.map_err(|failure| match failure {
            KeyChangeFailure::Unchanged(error) => RecoveryError::Unchanged(error),
            KeyChangeFailure::Unfinished(error) => RecoveryError::Unfinished(error),
        })?;
        let (secrets, mailboxes, known) = next
            .rotation
            .execute(&self.keys.files, &self.keys.key, &self.settings.identity.path, entropy)
            .map_err(RecoveryError::Unfinished)?;
        let keys = &mut self.keys;
        (keys.secrets, keys.mailboxes) = (secrets, mailboxes);
        (keys.recovery, keys.predecessors) = known;
        // New keys are generated when a node starts.
        keys.sealing.clear();
        (keys.onion, keys.erasing) = (None, KeyExpiry::default());
        Ok(())
    }
}
