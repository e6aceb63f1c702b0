//! `identity.bin`: the wrapped profile key, and the secrets sealed under it.
//!
//! ```text
//! offset  length  field
//!      0       8  magic          "torTalk" and a zero byte
//!      8       2  version        1
//!     10       1  kdf            0 none, 1 Argon2id version 0x13
//!     11       4  memory         KiB; 0 without a kdf
//!     15       4  passes         0 without a kdf
//!     19       4  lanes          0 without a kdf
//!     23      16  salt           zeros without a kdf
//!     39      24  nonce          zeros without a kdf
//!     63      48  profile key    kdf 1: sealed, 32 + tag 16; kdf 0: in clear, 32 + zeros 16
//!    111       2  body length    177
//!    113     177  body           nonce 24, sealed 137, tag 16
//!    290      32  checksum       labelled BLAKE2b-256 over all before
//!
//! the body, opened
//!      0       1  layout         1
//!      1      32  identity       Ed25519 seed
//!     33       8  device id
//!     41      32  deposit key
//!     73      32  read key of the intro card's drop
//!    105      32  read key of the contact card's drop
//! ```
//!
//! Integers are big-endian. Sealing uses [`tortalk_store::vault`]. The wrapping key is derived from
//! the passphrase with Argon2id, and the sealing context is everything before the nonce. **With kdf
//! 0 the profile key is stored in cleartext**, protected only by the file's permissions. The
//! checksum gives no protection against an attacker. It only distinguishes a damaged file from a
//! wrong passphrase.
//!
//! A profile under the system's key store ([`crate::system_key`]) has version 2, which earlier
//! programs refuse, and kdf 2. Its costs are 0, its salt is the name of the system key, and that
//! key is the wrapping key. Before the body length come 72 more bytes: the system key, sealed with
//! the same context under a hash of its name and the recovery code. The code has 128 random bits,
//! so it needs no stretching.

use std::path::{Path, PathBuf};

use tortalk_keys::IdentitySecret;
use tortalk_keys::recovery::Code;
use tortalk_model::DeviceId;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::hash;
use tortalk_settings::{SETTINGS_FILE, Settings};
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

use super::Secrets;
use super::error::{IdentityFault, OpenError};
use super::files;
use super::passphrase::{Argon2Cost, Passphrase};
use super::system_key::{ProtectedBy, SystemKey, SystemKeyId};

/// The default file name.
pub(crate) const NAME: &str = "identity.bin";
/// The largest file that is read. Later versions may be longer than this one.
pub(crate) const BYTES_MAX: usize = 64 * 1024;

pub(crate) const MAGIC: &[u8; 8] = b"torTalk\0";
const VERSION: u16 = 1;
const VERSION_KEY_STORE: u16 = 2;
const KDF_NONE: u8 = 0;
const KDF_ARGON2ID: u8 = 1;
const KDF_KEY_STORE: u8 = 2;
/// Nonce, key and tag.
const WRAPPED_BYTES: usize = 24 + 32 + 16;
const BODY_BYTES_MAX: usize = 4096;
const BODY_LAYOUT: u8 = 1;

const CHECKSUM: &[u8] = b"tortalk/profile/identity-file\0";
const RECOVERY_WRAP: &[u8] = b"tortalk/profile/recovery-wrap\0";
const PURPOSE_SYSTEM_KEY: &str = "identity.bin/system-key";
const PURPOSE_WRAP: &str = "identity.bin/profile-key";
const PURPOSE_BODY: &str = "identity.bin/secrets";

/// The parsed file, still encrypted.
pub(crate) struct IdentityFile {
    wrap: Wrap,
    body: Vec<u8>,
}

/// The stored form of the profile key.
enum Wrap {
    Clear(Zeroizing<[u8; 32]>),
    Sealed { cost: Argon2Cost, salt: [u8; 16], sealed: [u8; WRAPPED_BYTES] },
    KeyStore { id: SystemKeyId, sealed: [u8; WRAPPED_BYTES], under_code: [u8; WRAPPED_BYTES] },
}

/// The means to wrap a profile key. An open profile keeps it, so that a new profile key can
/// be wrapped without asking for the passphrase again.
#[derive(Clone)]
pub(crate) enum Protection {
    None,
    Passphrase { cost: Argon2Cost, salt: [u8; 16], wrapping_key: ProfileKey },
    KeyStore { key: SystemKey, under_code: [u8; WRAPPED_BYTES] },
}

impl Protection {
    /// Derives the wrapping key with a new salt.
    pub(crate) fn new(
        passphrase: Option<&Passphrase>,
        cost: Argon2Cost,
        entropy: &mut dyn Entropy,
    ) -> Self {
        let Some(passphrase) = passphrase else { return Self::None };
        let salt = entropy::array(entropy);
        Self::Passphrase { cost, salt, wrapping_key: cost.wrapping_key(passphrase, &salt) }
    }

    /// Seals the system key under the recovery code.
    pub(crate) fn key_store(key: SystemKey, code: &Code, entropy: &mut dyn Entropy) -> Self {
        let (wrapping_key, header) = (key_of_code(key.id, code), key_store_header(key.id));
        let under_code = seal_key(&wrapping_key, PURPOSE_SYSTEM_KEY, &header, &key.key, entropy);
        Self::KeyStore { key, under_code }
    }
}

impl IdentityFile {
    /// Reads the identity file of the profile in `dir`, and returns it with its path.
    pub(crate) fn of_profile(dir: &Path) -> Result<(PathBuf, Self), OpenError> {
        let path = Settings::load(&dir.join(SETTINGS_FILE))?.identity.path;
        let Some(bytes) = files::read(&path, BYTES_MAX)? else {
            return Err(OpenError::IdentityMissing { path });
        };
        match Self::parse(&bytes) {
            Ok(file) => Ok((path, file)),
            Err(fault) => Err(OpenError::Identity { path, fault }),
        }
    }

    pub(crate) const fn protected_by(&self) -> ProtectedBy {
        match self.wrap {
            Wrap::Clear(_) => ProtectedBy::Nothing,
            Wrap::Sealed { .. } => ProtectedBy::Passphrase,
            Wrap::KeyStore { id, .. } => ProtectedBy::KeyStore(id),
        }
    }

    pub(crate) fn new(
        key: &ProfileKey,
        secrets: &Secrets,
        protection: &Protection,
        entropy: &mut dyn Entropy,
    ) -> Self {
        let body = seal_secrets(key, secrets, entropy);
        Self { wrap: Wrap::new(key, protection, entropy), body }
    }

    /// Replaces the secrets, keeping the passphrase.
    pub(crate) fn with_secrets(
        self,
        key: &ProfileKey,
        secrets: &Secrets,
        entropy: &mut dyn Entropy,
    ) -> Self {
        Self { body: seal_secrets(key, secrets, entropy), ..self }
    }

    pub(crate) fn to_bytes(&self) -> Zeroizing<Vec<u8>> {
        let header = self.wrap.header();
        let writer = Writer::with_capacity(512).raw(&header);
        let writer = match &self.wrap {
            Wrap::Clear(key) => writer.raw(&[0; 24]).raw(&**key).raw(&[0; 16]),
            Wrap::Sealed { sealed, .. } => writer.raw(sealed),
            Wrap::KeyStore { sealed, under_code, .. } => writer.raw(sealed).raw(under_code),
        };
        let writer = writer.bytes16(&self.body);
        let checksum = hash::labelled(CHECKSUM, &[writer.as_slice()]);
        Zeroizing::new(writer.raw(&checksum).into_vec())
    }

    /// Parses the file and validates everything that does not need the passphrase.
    pub(crate) fn parse(bytes: &[u8]) -> Result<Self, IdentityFault> {
        if !bytes.starts_with(MAGIC) {
            // A prefix of the magic is a truncated identity file.
            return Err(if MAGIC.starts_with(bytes) {
                IdentityFault::Damaged
            } else {
                IdentityFault::NotIdentity
            });
        }
        let mut reader = Reader::new(&bytes[MAGIC.len()..]);
        let version = reader.u16("version").map_err(damaged)?;
        match version {
            VERSION | VERSION_KEY_STORE => {}
            newer if newer > VERSION_KEY_STORE => return Err(IdentityFault::Newer(newer)),
            _ => return Err(IdentityFault::Damaged),
        }
        let (all, checksum) = bytes.split_last_chunk::<32>().ok_or(IdentityFault::Damaged)?;
        if hash::labelled(CHECKSUM, &[all]) != *checksum {
            return Err(IdentityFault::Damaged);
        }
        Self::read_parts(version, reader).map_err(damaged)?.ok_or(IdentityFault::Damaged)
    }

    fn read_parts(version: u16, mut reader: Reader<'_>) -> Result<Option<Self>, LayoutError> {
        let kdf = reader.u8("kdf")?;
        let [memory, passes, lanes] =
            [reader.u32("memory")?, reader.u32("passes")?, reader.u32("lanes")?];
        let salt = reader.array::<16>("salt")?;
        let sealed = Zeroizing::new(reader.array::<WRAPPED_BYTES>("profile key")?);
        let has_code = version == VERSION_KEY_STORE;
        let under_code = has_code.then(|| reader.array("system key")).transpose()?;
        let body = reader.bytes16("body", BODY_BYTES_MAX)?.to_vec();
        reader.array::<32>("checksum")?;
        reader.finish()?;
        let wrap = match (kdf, under_code) {
            (KDF_NONE, None) => {
                let key: &[u8; 32] = sealed[24..].first_chunk().expect("48 bytes are left");
                Some(Wrap::Clear(Zeroizing::new(*key)))
            }
            (KDF_ARGON2ID, None) => Argon2Cost::bounded(memory, passes, lanes)
                .map(|cost| Wrap::Sealed { cost, salt, sealed: *sealed }),
            (KDF_KEY_STORE, Some(under_code)) => {
                Some(Wrap::KeyStore { id: SystemKeyId(salt), sealed: *sealed, under_code })
            }
            _ => None,
        };
        Ok(wrap.map(|wrap| Self { wrap, body }))
    }

    /// Unwraps the profile key and returns it with its protection.
    pub(crate) fn unlock(
        &self,
        passphrase: Option<&Passphrase>,
    ) -> Result<(ProfileKey, Protection), IdentityFault> {
        match (&self.wrap, passphrase) {
            (Wrap::Clear(key), _) => Ok((ProfileKey::from_bytes(**key), Protection::None)),
            (Wrap::Sealed { .. }, None) => Err(IdentityFault::NeedsPassphrase),
            (&Wrap::Sealed { cost, salt, ref sealed }, Some(passphrase)) => {
                let opened = cost.candidate_keys(passphrase, &salt).find_map(|wrapping_key| {
                    let key = wrapping_key.open(PURPOSE_WRAP, &self.wrap.header(), sealed).ok()?;
                    Some((Zeroizing::new(key), wrapping_key))
                });
                let (key, wrapping_key) = opened.ok_or(IdentityFault::WrongPassphrase)?;
                let key = key.first_chunk().ok_or(IdentityFault::Damaged)?;
                let protection = Protection::Passphrase { cost, salt, wrapping_key };
                Ok((ProfileKey::from_bytes(*key), protection))
            }
            (Wrap::KeyStore { .. }, None) => Err(IdentityFault::NeedsKeyStore),
            (&Wrap::KeyStore { id, ref sealed, under_code }, Some(secret)) => {
                let header = key_store_header(id);
                let by_code = || {
                    let of_code = key_of_code(id, &Code::find(secret.as_str()).ok()?);
                    let key = open_key(&of_code, PURPOSE_SYSTEM_KEY, &header, &under_code)?;
                    Some(SystemKey { id, key })
                };
                let key = SystemKey::parse(id, secret.as_str()).or_else(by_code);
                let opened = key.and_then(|key| {
                    let profile_key = open_key(&key.key, PURPOSE_WRAP, &header, sealed)?;
                    Some((profile_key, Protection::KeyStore { key, under_code }))
                });
                opened.ok_or(IdentityFault::WrongRecoveryCode)
            }
        }
    }

    /// Decrypts the secrets with the profile key.
    pub(crate) fn secrets(&self, key: &ProfileKey) -> Result<Secrets, IdentityFault> {
        let body = key
            .open(PURPOSE_BODY, &[], &self.body)
            .map(Zeroizing::new)
            .map_err(|_| IdentityFault::Damaged)?;
        let mut reader = Reader::new(&body);
        if reader.u8("layout").map_err(damaged)? != BODY_LAYOUT {
            return Err(IdentityFault::Damaged);
        }
        let mut secret = |field| reader.array::<32>(field).map(Zeroizing::new);
        let identity = secret("identity").map_err(damaged)?;
        let device_id = reader.array("device_id").map_err(damaged)?;
        let mut secret = |field| reader.array::<32>(field).map(Zeroizing::new);
        let secrets = Secrets {
            identity: IdentitySecret::from_seed(*identity),
            device_id: DeviceId::from_bytes(device_id),
            deposit_key: secret("deposit_key").map_err(damaged)?,
            intro_read_key: secret("intro_read_key").map_err(damaged)?,
            contact_read_key: secret("contact_read_key").map_err(damaged)?,
        };
        reader.finish().map_err(damaged)?;
        Ok(secrets)
    }
}

impl Wrap {
    fn new(key: &ProfileKey, protection: &Protection, entropy: &mut dyn Entropy) -> Self {
        match *protection {
            Protection::None => Self::Clear(Zeroizing::new(*key.as_bytes())),
            Protection::Passphrase { cost, salt, ref wrapping_key } => {
                let header = header(KDF_ARGON2ID, cost, &salt);
                let sealed = seal_key(wrapping_key, PURPOSE_WRAP, &header, key, entropy);
                Self::Sealed { cost, salt, sealed }
            }
            Protection::KeyStore { key: ref system, under_code } => {
                let header = key_store_header(system.id);
                let sealed = seal_key(&system.key, PURPOSE_WRAP, &header, key, entropy);
                Self::KeyStore { id: system.id, sealed, under_code }
            }
        }
    }

    fn header(&self) -> Vec<u8> {
        match self {
            Self::Clear(_) => header(KDF_NONE, Argon2Cost::NONE, &[0; 16]),
            Self::Sealed { cost, salt, .. } => header(KDF_ARGON2ID, *cost, salt),
            Self::KeyStore { id, .. } => key_store_header(*id),
        }
    }
}

fn key_of_code(id: SystemKeyId, code: &Code) -> ProfileKey {
    ProfileKey::from_bytes(hash::labelled(RECOVERY_WRAP, &[&id.0, code.as_bytes()]))
}

fn seal_key(
    under: &ProfileKey,
    purpose: &'static str,
    header: &[u8],
    key: &ProfileKey,
    entropy: &mut dyn Entropy,
) -> [u8; WRAPPED_BYTES] {
    let sealed = under.seal(purpose, header, key.as_bytes(), entropy::array(entropy));
    sealed.try_into().expect("a nonce, a key and a tag have a fixed length")
}

fn open_key(
    under: &ProfileKey,
    purpose: &'static str,
    header: &[u8],
    sealed: &[u8],
) -> Option<ProfileKey> {
    let key = Zeroizing::new(under.open(purpose, header, sealed).ok()?);
    key.first_chunk().map(|key| ProfileKey::from_bytes(*key))
}

fn key_store_header(id: SystemKeyId) -> Vec<u8> {
    header(KDF_KEY_STORE, Argon2Cost::NONE, &id.0)
}

fn seal_secrets(key: &ProfileKey, secrets: &Secrets, entropy: &mut dyn Entropy) -> Vec<u8> {
    let body = Zeroizing::new(
        Writer::with_capacity(256)
            .u8(BODY_LAYOUT)
            .raw(secrets.identity.seed())
            .raw(secrets.device_id.as_bytes())
            .raw(&*secrets.deposit_key)
            .raw(&*secrets.intro_read_key)
            .raw(&*secrets.contact_read_key)
            .into_vec(),
    );
    key.seal(PURPOSE_BODY, &[], &body, entropy::array(entropy))
}

/// Encodes everything before the nonce.
fn header(kdf: u8, cost: Argon2Cost, salt: &[u8; 16]) -> Vec<u8> {
    let [memory, passes, lanes] = cost.parts();
    Writer::new()
        .raw(MAGIC)
        .u16(if kdf == KDF_KEY_STORE { VERSION_KEY_STORE } else { VERSION })
        .u8(kdf)
        .u32(memory)
        .u32(passes)
        .u32(lanes)
        .raw(salt)
        .into_vec()
}

/// Maps any layout error to a damaged file.
fn damaged(_: LayoutError) -> IdentityFault {
    IdentityFault::Damaged
}
