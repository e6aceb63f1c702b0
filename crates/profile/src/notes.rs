//! The files in `notes/`: client-defined data, such as drafts.
//!
//! ```text
//! offset  length  field
//!      0       8  magic      "torTnote"
//!      8       2  version    2
//!     10       …  sealed     nonce 24, ciphertext, tag 16, to the end of the file
//!
//! plaintext: note                    plaintext: wrapped note
//!      0    1  kind 1                     0    1  kind 2
//!      1  2+n  name                       1   32  an earlier profile key
//!           …  text, UTF-8               33    …  a note file sealed under that key
//! ```
//!
//! Integers are big-endian. A file is named after a keyed hash of the note's name, because a
//! draft's name may reveal its recipient. A key change keeps file names, so a note that is not
//! under its hash is searched for, and its next write renames it.
//!
//! In version 1 the sealed bytes are only the text, with the name as associated data. Such a note
//! cannot be opened without knowing its name, so a key change wraps it instead.

use std::fs;
use std::path::{Path, PathBuf};

use data_encoding::HEXLOWER;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::entropy::{self, Entropy};
use tortalk_store::vault::{ProfileKey, SEALED_OVERHEAD};
use zeroize::Zeroizing;

use super::files::{self, FileError};
use super::key_files::DecodeError;
use super::secure_delete;
use super::staging::Staged;

/// Maximum notes per profile.
const NOTES_MAX: usize = 64;
/// The longest note, in bytes.
const NOTE_BYTES_MAX: usize = 256 * 1024;
/// The longest name of a note.
const NAME_BYTES_MAX: usize = 64;
/// The largest file that is read: the longest note, wrapped.
pub(crate) const FILE_BYTES_MAX: usize = NOTE_BYTES_MAX + 4 * (NAME_BYTES_MAX + SEALED_OVERHEAD);

pub(crate) const FOLDER: &str = "notes";
const SUFFIX: &str = ".note";
pub(crate) const MAGIC: &[u8; 8] = b"torTnote";
const VERSION: u16 = 2;
const KIND_NOTE: u8 = 1;
const KIND_WRAPPED: u8 = 2;
/// For file names, and for sealing in version 1.
const PURPOSE: &str = "notes";
const PURPOSE_VERSION_2: &str = "notes/2";

/// An error writing or reading a note. The stored note is unchanged.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum NoteError {
    /// The name is invalid.
    #[error(
        "invalid note name: use 1 to {NAME_BYTES_MAX} characters from a to z, digits, `.`, `_` and \
         `-`"
    )]
    Name,
    /// The note is over the limit.
    #[error("the note is too long ({bytes} bytes, limit {NOTE_BYTES_MAX}): shorten it")]
    TooLong {
        /// The note's length.
        bytes: usize,
    },
    /// The maximum number of notes is reached.
    #[error("too many notes (limit {NOTES_MAX}): clear one that you do not need")]
    TooMany,
    /// The file was modified or belongs to another profile.
    #[error("{}: this note is damaged: save it again, or restore it from a backup", path.display())]
    Damaged {
        /// The file.
        path: PathBuf,
    },
    /// The file was written by a newer torTalk.
    #[error("{}: this note was written by a newer torTalk: update torTalk", path.display())]
    Newer {
        /// The file.
        path: PathBuf,
    },
    /// The file cannot be read or written.
    #[error(transparent)]
    File(#[from] FileError),
}

/// The `notes/` directory of one profile, created with the first note.
#[derive(Debug, Clone)]
pub(crate) struct Notes {
    folder: PathBuf,
}

impl Notes {
    pub(crate) fn in_profile(dir: &Path) -> Self {
        Self { folder: dir.join(FOLDER) }
    }

    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }

    /// Returns the note with this name, if any.
    pub(crate) fn read(&self, name: &str, key: &ProfileKey) -> Result<Option<String>, NoteError> {
        let path = self.find(name, key)?;
        let Some(bytes) = files::read(&path, FILE_BYTES_MAX)? else { return Ok(None) };
        match decode(&bytes, name, key) {
            Ok(text) => Ok(Some(text.to_string())),
            Err(DecodeError::Newer) => Err(NoteError::Newer { path }),
            Err(DecodeError::Damaged) => Err(NoteError::Damaged { path }),
        }
    }

    /// Replaces a note and overwrites the old file's contents. An empty note is deleted.
    pub(crate) fn write(
        &self,
        name: &str,
        note: &str,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), NoteError> {
        let path = self.find(name, key)?;
        if note.is_empty() {
            return if path.exists() { Ok(secure_delete::mark(&path)?.erase()?) } else { Ok(()) };
        }
        if note.len() > NOTE_BYTES_MAX {
            return Err(NoteError::TooLong { bytes: note.len() });
        }
        files::private_folder(&self.folder)?;
        if !path.exists() && self.paths()?.len() >= NOTES_MAX {
            return Err(NoteError::TooMany);
        }
        let writer = Writer::with_capacity(FILE_BYTES_MAX).u8(KIND_NOTE).bytes16(name.as_bytes());
        let plaintext = Zeroizing::new(writer.raw(note.as_bytes()).into_vec());
        let bytes = encode(&plaintext, key, entropy);
        let old = files::replace_keeping_old(&path, || files::replace(&path, &bytes))?;
        // The old file is already unlinked, so a crash now would free its blocks without
        // overwriting them.
        if let Some(old) = old
            && let Err(error) = secure_delete::overwrite(&old)
        {
            tracing::debug!(path = %path.display(), %error, "cannot overwrite the old note");
        }
        let hashed = self.folder.join(file_name(name, key));
        if path != hashed
            && let Err(error) = fs::rename(&path, &hashed)
        {
            tracing::debug!(path = %path.display(), %error, "cannot rename a note's file");
        }
        Ok(())
    }

    /// Stages every note under the key `new`. Damaged notes are left as they are.
    pub(crate) fn stage_all(
        &self,
        old: &ProfileKey,
        new: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        for path in self.paths()? {
            let Some(bytes) = files::read(&path, FILE_BYTES_MAX)? else { continue };
            let plaintext = match split(&bytes) {
                Ok((VERSION, sealed)) => open(sealed, old).ok(),
                Ok(_) => {
                    Some(Zeroizing::new([&[KIND_WRAPPED], &old.as_bytes()[..], &bytes].concat()))
                }
                Err(_) => None,
            };
            let staged = plaintext.map(|plaintext| encode(&plaintext, new, entropy));
            if let Some(staged) = staged.filter(|staged| staged.len() <= FILE_BYTES_MAX) {
                Staged::of(&path).write(&staged)?;
            }
        }
        Ok(())
    }

    /// Resumes interrupted erasures. Failures are retried at the next start.
    pub(crate) fn finish_erasing(&self) {
        if let Err(error) = secure_delete::finish(&self.folder, is_ours) {
            tracing::warn!("{error}");
        }
    }

    fn paths(&self) -> Result<Vec<PathBuf>, FileError> {
        let names = files::names_in(&self.folder)?;
        Ok(names.iter().filter(|name| is_ours(name)).map(|name| self.folder.join(name)).collect())
    }

    /// The file that holds the note `name`, or the one that a new note gets.
    fn find(&self, name: &str, key: &ProfileKey) -> Result<PathBuf, NoteError> {
        let fits =
            |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b"._-".contains(&byte);
        if !(1..=NAME_BYTES_MAX).contains(&name.len()) || !name.bytes().all(fits) {
            return Err(NoteError::Name);
        }
        let hashed = self.folder.join(file_name(name, key));
        if !hashed.exists() {
            for path in self.paths()? {
                let bytes = files::read(&path, FILE_BYTES_MAX)?;
                if bytes.is_some_and(|bytes| decode(&bytes, name, key).is_ok()) {
                    return Ok(path);
                }
            }
        }
        Ok(hashed)
    }
}

/// True for the names that a profile gives to files in `notes/`.
pub(crate) fn is_ours(name: &str) -> bool {
    files::is_hex_between(name, "", SUFFIX)
}

/// True if `path` is a note file of the current version that is sealed under `key`.
pub(crate) fn opens(path: &Path, key: &ProfileKey) -> Result<bool, FileError> {
    let Some(bytes) = files::read(path, FILE_BYTES_MAX)? else { return Ok(false) };
    Ok(matches!(split(&bytes), Ok((VERSION, sealed)) if open(sealed, key).is_ok()))
}

fn file_name(name: &str, key: &ProfileKey) -> String {
    format!("{}{SUFFIX}", HEXLOWER.encode(&key.tag(PURPOSE, name.as_bytes())))
}

fn encode(plaintext: &[u8], key: &ProfileKey, entropy: &mut dyn Entropy) -> Vec<u8> {
    let sealed = key.seal(PURPOSE_VERSION_2, &[], plaintext, entropy::array(entropy));
    Writer::new().raw(MAGIC).u16(VERSION).raw(&sealed).into_vec()
}

/// The text in a file, if it holds the note `name`.
fn decode(bytes: &[u8], name: &str, key: &ProfileKey) -> Result<Zeroizing<String>, DecodeError> {
    let text = |bytes: &[u8]| match str::from_utf8(bytes) {
        Ok(text) => Ok(Zeroizing::new(text.to_owned())),
        Err(_) => Err(DecodeError::Damaged),
    };
    let plaintext = match split(bytes)? {
        (1, sealed) => {
            let opened =
                key.open(PURPOSE, name.as_bytes(), sealed).map_err(|_| DecodeError::Damaged)?;
            return text(&Zeroizing::new(opened));
        }
        (VERSION, sealed) => open(sealed, key)?,
        (0, _) => return Err(DecodeError::Damaged),
        _ => return Err(DecodeError::Newer),
    };
    let mut reader = Reader::new(&plaintext);
    match reader.u8("kind")? {
        KIND_NOTE if reader.bytes16("name", NAME_BYTES_MAX)? == name.as_bytes() => {
            text(reader.rest())
        }
        KIND_WRAPPED => {
            let earlier = ProfileKey::from_bytes(reader.array("key")?);
            decode(reader.rest(), name, &earlier)
        }
        _ => Err(DecodeError::Damaged),
    }
}

/// The version of a file and its sealed bytes.
fn split(bytes: &[u8]) -> Result<(u16, &[u8]), DecodeError> {
    let rest = bytes.strip_prefix(MAGIC).ok_or(DecodeError::Damaged)?;
    let (version, sealed) = rest.split_first_chunk().ok_or(DecodeError::Damaged)?;
    Ok((u16::from_be_bytes(*version), sealed))
}

fn open(sealed: &[u8], key: &ProfileKey) -> Result<Zeroizing<Vec<u8>>, DecodeError> {
    key.open(PURPOSE_VERSION_2, &[], sealed).map(Zeroizing::new).map_err(|_| DecodeError::Damaged)
}
