//! The attachments in a backup's payload, between the small files and the database.
//!
//! They are copied as they are on disk, encrypted under keys from the database. The snapshot of the
//! database is older than the copies, and a node syncs pieces before it records them, so each copy
//! has every piece that the snapshot counts.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use tortalk_model::bytes::Writer;
use tortalk_records::StorageName;

use super::BackupError;
use super::container::{CHUNK_BYTES, Decryptor};
use crate::attachments;

/// The marker, the name and the length.
const ENTRY_HEADER_BYTES: u64 = 25;
const END: u8 = 0;
const PRESENT: u8 = 1;
/// The file was erased after the payload's length was fixed, so zeros take its place.
const ERASED: u8 = 2;

/// Copies this many bytes from a reader into the payload.
pub(super) type PartWriter<'a> =
    dyn FnMut(&mut dyn Read, u64, &Path) -> Result<(), BackupError> + 'a;

/// The attachments to write, with their lengths when they were listed.
pub(super) struct AttachedFiles {
    dir: PathBuf,
    files: Vec<(StorageName, u64)>,
}

impl AttachedFiles {
    /// Lists those of `names` that have a file in the profile directory `dir`.
    pub(super) fn list(dir: &Path, names: Vec<StorageName>) -> Result<Self, BackupError> {
        let mut files = Vec::new();
        for name in names {
            let path = attachments::path(dir, name);
            match path.metadata() {
                Ok(found) if found.is_file() => files.push((name, found.len())),
                Err(error) if error.kind() != io::ErrorKind::NotFound => {
                    return Err(BackupError::unreadable(&path, &error));
                }
                _ => {}
            }
        }
        Ok(Self { dir: dir.to_owned(), files })
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.files.is_empty()
    }

    /// The length of the section. Without files it is absent.
    pub(super) fn payload_bytes(&self) -> u64 {
        section_bytes(self.files.iter().map(|(_, length)| *length))
    }

    /// Passes the section to `write` in parts, each with the path that a read error would name.
    pub(super) fn copy(&self, write: &mut PartWriter<'_>) -> Result<(), BackupError> {
        for &(name, length) in &self.files {
            let path = attachments::path(&self.dir, name);
            let content: Option<Box<dyn Read>> = match File::open(&path) {
                Ok(file) => Some(Box::new(file)),
                Err(error) if error.kind() == io::ErrorKind::NotFound => None,
                Err(error) => return Err(BackupError::unreadable(&path, &error)),
            };
            write_entry(write, (name, length), content, &path)?;
        }
        if self.is_empty() { Ok(()) } else { write_end(write, &self.dir) }
    }
}

/// The length of a section with files of these lengths.
pub(super) fn section_bytes(lengths: impl Iterator<Item = u64>) -> u64 {
    let entries: u64 = lengths.map(|length| ENTRY_HEADER_BYTES + length).sum();
    entries + u64::from(entries > 0)
}

/// Writes one attachment. Without content it is marked as erased.
pub(super) fn write_entry(
    write: &mut PartWriter<'_>,
    (name, length): (StorageName, u64),
    content: Option<Box<dyn Read + '_>>,
    path: &Path,
) -> Result<(), BackupError> {
    let marker = if content.is_some() { PRESENT } else { ERASED };
    let header = Writer::new().u8(marker).raw(&name.0).u64(length);
    let content = content.unwrap_or_else(|| Box::new(io::repeat(0)));
    write(&mut header.as_slice().chain(content), ENTRY_HEADER_BYTES + length, path)
}

pub(super) fn write_end(write: &mut PartWriter<'_>, path: &Path) -> Result<(), BackupError> {
    write(&mut [END].as_slice(), 1, path)
}

/// A part of the payload after the small files.
#[non_exhaustive]
pub enum Part<'a> {
    /// The bytes that follow belong to this attachment.
    Attachment(StorageName),
    /// The bytes that follow belong to the database, which is last.
    Database,
    /// Content of the attachment or database that was announced last.
    Bytes(&'a [u8]),
}

/// Reads the section. `sink` also gets the number of payload bytes that remain.
pub(super) fn read(
    payload: &mut Decryptor<'_, impl Read>,
    sink: &mut dyn FnMut(Part<'_>, u64) -> Result<(), BackupError>,
) -> Result<(), BackupError> {
    let mut seen = BTreeSet::new();
    loop {
        let is_present = match payload.array()? {
            [END] => return Ok(()),
            [PRESENT] => true,
            [ERASED] => false,
            _ => return Err(payload.damaged()),
        };
        let (name, length) = (StorageName(payload.array()?), u64::from_be_bytes(payload.array()?));
        let Some(after) = payload.remaining().checked_sub(length).filter(|_| seen.insert(name))
        else {
            return Err(payload.damaged());
        };
        if is_present {
            sink(Part::Attachment(name), payload.remaining())?;
        }
        while let remaining = payload.remaining()
            && remaining > after
        {
            let bytes = payload.next((remaining - after).min(CHUNK_BYTES as u64) as usize)?;
            sink(
                Part::Bytes(if is_present { bytes } else { &[] }),
                remaining - bytes.len() as u64,
            )?;
        }
    }
}
