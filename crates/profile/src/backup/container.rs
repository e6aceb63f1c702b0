//! The outer layer of a backup: a header, and a payload that is sealed in chunks.
//!
//! The header's checksum and key check tell a damaged file from a wrong passphrase. Each chunk is
//! bound to the header, which has the payload's length, and to its own index, so chunks cannot be
//! dropped, reordered or taken from another backup.

use std::io::{self, Read, Write};
use std::path::Path;

use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::hash;
use tortalk_store::vault::{ProfileKey, SEALED_OVERHEAD};
use zeroize::Zeroizing;

use super::{BackupError, FormatError};
use crate::{Argon2Cost, Passphrase};

pub(super) const MAGIC: &[u8; 8] = b"torTback";
/// The length of the header in every version, including the checksum at its end.
pub(super) const HEADER_BYTES: usize = 95;
/// Payload bytes in each chunk but the last.
pub(super) const CHUNK_BYTES: usize = 64 * 1024;

const VERSION: u16 = 1;
/// Used only if there are attachments, so that other backups keep their released form.
const VERSION_WITH_ATTACHMENTS: u16 = 2;
const KDF_ARGON2ID: u8 = 1;
const GZIP_MAGIC: &[u8] = &[0x1f, 0x8b];
/// Keeps the computation of the file's length from overflowing.
const PAYLOAD_BYTES_MAX: u64 = 1 << 48;
const CHECKSUM: &[u8] = b"tortalk/profile/backup-header\0";
const PURPOSE_KEY_CHECK: &str = "backup/key-check";
const PURPOSE_CHUNK: &str = "backup/chunk";

/// The unencrypted start of the file.
pub(super) struct Header {
    pub(super) cost: Argon2Cost,
    salt: [u8; 16],
    key_check: [u8; 16],
    pub(super) payload_bytes: u64,
    pub(super) has_attachments: bool,
}

impl Header {
    /// Derives the key for a new backup, with a new salt.
    pub(super) fn new(
        passphrase: &Passphrase,
        cost: Argon2Cost,
        (payload_bytes, has_attachments): (u64, bool),
        entropy: &mut dyn Entropy,
    ) -> (Self, ProfileKey) {
        let salt = entropy::array(entropy);
        let key = cost.wrapping_key(passphrase, &salt);
        (
            Self {
                cost,
                salt,
                key_check: key.tag(PURPOSE_KEY_CHECK, &[]),
                payload_bytes,
                has_attachments,
            },
            key,
        )
    }

    /// Parses the first [`HEADER_BYTES`] of a file, or all of a shorter one.
    pub(super) fn parse(bytes: &[u8]) -> Result<Self, FormatError> {
        if bytes.starts_with(GZIP_MAGIC) {
            return Err(FormatError::Archive);
        }
        if !bytes.starts_with(MAGIC) && !MAGIC.starts_with(bytes) {
            return Err(FormatError::NotBackup);
        }
        let whole = bytes.split_last_chunk::<32>().filter(|_| bytes.len() == HEADER_BYTES);
        let (fields, checksum) = whole.ok_or(FormatError::Truncated)?;
        if hash::labelled(CHECKSUM, &[fields]) != *checksum {
            return Err(FormatError::Damaged);
        }
        Self::read_fields(&fields[MAGIC.len()..]).unwrap_or(Err(FormatError::Damaged))
    }

    fn read_fields(fields: &[u8]) -> Result<Result<Self, FormatError>, LayoutError> {
        let mut reader = Reader::new(fields);
        let (version, kdf) = (reader.u16("version")?, reader.u8("kdf")?);
        let cost =
            Argon2Cost::bounded(reader.u32("memory")?, reader.u32("passes")?, reader.u32("lanes")?);
        let (salt, key_check) = (reader.array("salt")?, reader.array("key check")?);
        let payload_bytes = reader.u64("length")?;
        Ok(match (version, kdf, cost) {
            (VERSION | VERSION_WITH_ATTACHMENTS, KDF_ARGON2ID, Some(cost))
                if payload_bytes <= PAYLOAD_BYTES_MAX =>
            {
                Ok(Self {
                    cost,
                    salt,
                    key_check,
                    payload_bytes,
                    has_attachments: version != VERSION,
                })
            }
            (0..=VERSION_WITH_ATTACHMENTS, ..) => Err(FormatError::Damaged),
            _ => Err(FormatError::Newer),
        })
    }

    pub(super) fn to_bytes(&self) -> Vec<u8> {
        let [memory, passes, lanes] = self.cost.parts();
        let version = if self.has_attachments { VERSION_WITH_ATTACHMENTS } else { VERSION };
        let writer = Writer::new().raw(MAGIC).u16(version).u8(KDF_ARGON2ID);
        let writer = writer.u32(memory).u32(passes).u32(lanes).raw(&self.salt);
        let writer = writer.raw(&self.key_check).u64(self.payload_bytes);
        let checksum = hash::labelled(CHECKSUM, &[writer.as_slice()]);
        writer.raw(&checksum).into_vec()
    }

    /// Derives the key. Returns `None` if the passphrase is wrong.
    pub(super) fn unlock(&self, passphrase: &Passphrase) -> Option<ProfileKey> {
        let mut keys = self.cost.candidate_keys(passphrase, &self.salt);
        keys.find(|key| key.tag(PURPOSE_KEY_CHECK, &[]) == self.key_check)
    }

    /// The length of the whole file.
    pub(super) const fn file_bytes(&self) -> u64 {
        let chunks = self.payload_bytes.div_ceil(CHUNK_BYTES as u64);
        HEADER_BYTES as u64 + self.payload_bytes + chunks * SEALED_OVERHEAD as u64
    }
}

/// The key and position of a chunk sequence.
struct Chunks {
    key: ProfileKey,
    header: Vec<u8>,
    index: u64,
}

impl Chunks {
    fn new(header: &Header, key: ProfileKey) -> Self {
        Self { key, header: header.to_bytes(), index: 0 }
    }

    /// Returns the sealing context of the next chunk.
    fn advance(&mut self) -> Vec<u8> {
        self.index += 1;
        [&self.header[..], &(self.index - 1).to_be_bytes()].concat()
    }
}

/// Writes the header and seals the payload.
pub(super) struct Encryptor<W> {
    sink: W,
    chunks: Chunks,
}

impl<W: Write> Encryptor<W> {
    pub(super) fn start(mut sink: W, header: &Header, key: ProfileKey) -> io::Result<Self> {
        let chunks = Chunks::new(header, key);
        sink.write_all(&chunks.header)?;
        Ok(Self { sink, chunks })
    }

    /// Writes one chunk. All but the last have [`CHUNK_BYTES`].
    pub(super) fn write(&mut self, chunk: &[u8], entropy: &mut dyn Entropy) -> io::Result<()> {
        let (context, nonce) = (self.chunks.advance(), entropy::array(entropy));
        self.sink.write_all(&self.chunks.key.seal(PURPOSE_CHUNK, &context, chunk, nonce))
    }
}

/// Reads the payload, releasing only bytes that are authenticated.
pub(super) struct Decryptor<'p, R> {
    source: R,
    path: &'p Path,
    chunks: Chunks,
    /// Payload bytes in the chunks that have not been read.
    unread: u64,
    chunk: Zeroizing<Vec<u8>>,
    /// Bytes of `chunk` that were returned.
    taken: usize,
}

impl<'p, R: Read> Decryptor<'p, R> {
    /// `source` is positioned after the header. `path` is for error messages.
    pub(super) fn new(source: R, path: &'p Path, header: &Header, key: ProfileKey) -> Self {
        let (chunks, unread) = (Chunks::new(header, key), header.payload_bytes);
        Self { source, path, chunks, unread, chunk: Zeroizing::default(), taken: 0 }
    }

    /// Payload bytes that have not been returned.
    pub(super) fn remaining(&self) -> u64 {
        self.unread + (self.chunk.len() - self.taken) as u64
    }

    pub(super) fn damaged(&self) -> BackupError {
        FormatError::Damaged.at(self.path)
    }

    /// Returns the next bytes, at most `limit`. They are empty only at the end of the payload.
    pub(super) fn next(&mut self, limit: usize) -> Result<&[u8], BackupError> {
        if self.taken == self.chunk.len() {
            (self.chunk, self.taken) = (self.read_chunk()?, 0);
        }
        let start = self.taken;
        self.taken += limit.min(self.chunk.len() - start);
        Ok(&self.chunk[start..self.taken])
    }

    /// Returns exactly `length` bytes. The caller bounds `length`.
    pub(super) fn exactly(&mut self, length: usize) -> Result<Zeroizing<Vec<u8>>, BackupError> {
        if length as u64 > self.remaining() {
            return Err(self.damaged());
        }
        let mut bytes = Zeroizing::new(Vec::with_capacity(length));
        while bytes.len() < length {
            let missing = length - bytes.len();
            bytes.extend_from_slice(self.next(missing)?);
        }
        Ok(bytes)
    }

    pub(super) fn array<const N: usize>(&mut self) -> Result<[u8; N], BackupError> {
        Ok(*self.exactly(N)?.first_chunk().expect("exactly N bytes were read"))
    }

    fn read_chunk(&mut self) -> Result<Zeroizing<Vec<u8>>, BackupError> {
        if self.unread == 0 {
            let trailing = read_up_to(&mut self.source, 1, self.path)?;
            return if trailing.is_empty() {
                Ok(Zeroizing::default())
            } else {
                Err(self.damaged())
            };
        }
        let length = self.unread.min(CHUNK_BYTES as u64) as usize;
        let sealed = read_up_to(&mut self.source, length + SEALED_OVERHEAD, self.path)?;
        if sealed.len() < length + SEALED_OVERHEAD {
            return Err(FormatError::Truncated.at(self.path));
        }
        self.unread -= length as u64;
        let context = self.chunks.advance();
        let chunk = self.chunks.key.open(PURPOSE_CHUNK, &context, &sealed);
        chunk.map(Zeroizing::new).map_err(|_| self.damaged())
    }
}

/// Reads `length` bytes, or fewer at the end of the file.
pub(super) fn read_up_to(
    source: impl Read,
    length: usize,
    path: &Path,
) -> Result<Vec<u8>, BackupError> {
    let mut bytes = Vec::with_capacity(length);
    let read = source.take(length as u64).read_to_end(&mut bytes);
    read.map_err(|error| BackupError::unreadable(path, &error))?;
    Ok(bytes)
}
