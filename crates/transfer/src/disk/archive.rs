//! Lists a folder, and reads it as one zip archive.

use std::collections::BTreeMap;
use std::fs::{self, Metadata};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

use tortalk_archive::{Packer, Part, is_hidden};

use super::{DiskError, open_regular, read_at};

const ENTRIES_MAX: usize = 100_000;

/// The entries of a folder that is sent as an archive.
#[derive(Default)]
#[non_exhaustive]
pub struct FolderListing {
    /// The archive's file name.
    pub name: String,
    /// The hidden files and folders, without those inside them unless they are sent.
    pub hidden: Vec<PathBuf>,
    /// Special files, and links, which may lead to files that the user does not mean to send.
    pub skipped: Vec<PathBuf>,
    folders: Vec<String>,
    files: Vec<Entry>,
}

struct Entry {
    path: PathBuf,
    /// Its path in the archive.
    name: String,
    metadata: Metadata,
}

/// An archive whose content is read from the original files.
pub(crate) struct Archive {
    parts: BTreeMap<u64, Part>,
    files: Vec<Entry>,
}

impl FolderListing {
    /// Lists a folder with its subfolders.
    ///
    /// # Errors
    /// If it is unreadable, has too many entries, or a name is not UTF-8.
    pub fn read(folder: &Path, with_hidden: bool) -> io::Result<Self> {
        let root = folder.canonicalize()?;
        let top = folder
            .file_name()
            .or_else(|| root.file_name())
            .unwrap_or_else(|| "folder".as_ref())
            .to_string_lossy()
            .into_owned();
        let mut found = Self { name: format!("{top}.zip"), ..Self::default() };
        let (mut pending, mut count) = (vec![(root, top)], 0);
        while let Some((folder, prefix)) = pending.pop() {
            let entries = fs::read_dir(&folder);
            for entry in if count == 0 { entries } else { entries.map_err(naming(&prefix)) }? {
                count += 1;
                if count > ENTRIES_MAX {
                    return Err(io::Error::other("it has more than 100,000 entries"));
                }
                let entry = entry.map_err(naming(&prefix))?;
                let (path, own) = (entry.path(), entry.file_name());
                let name = format!("{prefix}/{}", own.display());
                let metadata = entry.metadata().map_err(naming(&name))?;
                if is_hidden(&own.to_string_lossy()) || is_marked_hidden(&metadata) {
                    found.hidden.push(path.clone());
                    if !with_hidden {
                        continue;
                    }
                }
                if own.to_str().is_none() {
                    return Err(io::Error::other(format!("{name}: the name is not UTF-8")));
                } else if metadata.is_dir() {
                    pending.push((path, name));
                } else if metadata.is_file() {
                    found.files.push(Entry { path, name, metadata });
                } else {
                    found.skipped.push(path);
                }
            }
            found.folders.push(prefix);
        }
        found.files.sort_by(|a, b| a.name.cmp(&b.name));
        found.hidden.sort();
        found.skipped.sort();
        Ok(found)
    }

    /// Returns the files that are sent.
    pub fn files(&self) -> impl Iterator<Item = &Path> {
        self.files.iter().map(|file| file.path.as_path())
    }

    /// Returns the size of those files in bytes.
    pub fn size(&self) -> u64 {
        self.files.iter().map(|file| file.metadata.len()).fold(0, u64::saturating_add)
    }

    /// Reads every file once, because a header has the checksum of the content after it.
    pub(crate) fn pack(self, is_cancelled: &AtomicBool) -> io::Result<Archive> {
        if self.files.is_empty() {
            return Err(io::Error::other("it holds no files, or only hidden ones"));
        }
        let mut packer = Packer::default();
        for folder in &self.folders {
            packer.add_folder(folder).map_err(naming(folder))?;
        }
        for Entry { path, name, metadata } in &self.files {
            let content = Cancellable(open_regular(path).map_err(naming(name))?, is_cancelled);
            packer
                .add_file(name, metadata.len(), is_executable(metadata), content)
                .map_err(naming(name))?;
        }
        Ok(Archive { parts: packer.finish()?, files: self.files })
    }
}

impl Archive {
    pub(crate) fn size(&self) -> u64 {
        self.parts.last_key_value().map_or(0, |(start, part)| start + self.size_of(part))
    }

    /// Reads up to `len` bytes. Fails if a file has changed since it was listed.
    pub(super) fn read(&self, offset: u64, len: usize) -> Result<Vec<u8>, DiskError> {
        let mut bytes = Vec::with_capacity(len);
        let first = self.parts.range(..=offset).next_back().map_or(0, |(start, _)| *start);
        for (start, part) in self.parts.range(first..offset + len as u64) {
            // The chunks that pad a large file lie beyond its end.
            let skip = offset.saturating_sub(*start).min(self.size_of(part));
            let count = (self.size_of(part) - skip).min((len - bytes.len()) as u64) as usize;
            match part {
                Part::Bytes(headers) => bytes.extend(&headers[skip as usize..][..count]),
                Part::File(index) => {
                    let Entry { path, metadata, .. } = &self.files[*index];
                    let file = open_regular(path)?;
                    bytes.extend(read_at(&file, count, skip)?);
                    let version = |metadata: &Metadata| (metadata.len(), metadata.modified().ok());
                    if version(&file.metadata()?) != version(metadata) {
                        return Err(DiskError::Changed);
                    }
                }
            }
        }
        Ok(bytes)
    }

    fn size_of(&self, part: &Part) -> u64 {
        match part {
            Part::Bytes(headers) => headers.len() as u64,
            Part::File(index) => self.files[*index].metadata.len(),
        }
    }
}

struct Cancellable<'a>(fs::File, &'a AtomicBool);

impl io::Read for Cancellable<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.1.load(Relaxed) {
            Err(io::Error::other(DiskError::Cancelled))
        } else {
            self.0.read(buffer)
        }
    }
}

fn naming(name: &str) -> impl Fn(io::Error) -> io::Error {
    move |error| io::Error::other(format!("{name}: {error}"))
}

#[cfg(unix)]
fn is_executable(metadata: &Metadata) -> bool {
    std::os::unix::fs::MetadataExt::mode(metadata) & 0o100 != 0
}

#[cfg(unix)]
const fn is_marked_hidden(_: &Metadata) -> bool {
    false
}

#[cfg(windows)]
const fn is_executable(_: &Metadata) -> bool {
    false
}

#[cfg(windows)]
fn is_marked_hidden(metadata: &Metadata) -> bool {
    const FILE_ATTRIBUTE_HIDDEN: u32 = 2;
    std::os::windows::fs::MetadataExt::file_attributes(metadata) & FILE_ATTRIBUTE_HIDDEN != 0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_changes_after_its_checksum_is_not_sent() {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("log"), "one").unwrap();
        let listing = FolderListing::read(folder.path(), false).unwrap();
        let archive = listing.pack(&AtomicBool::new(false)).unwrap();
        let size = archive.size() as usize;
        assert_eq!(archive.read(0, size).unwrap().len(), size);
        assert!(archive.read(archive.size() + 1, 0).unwrap().is_empty());
        fs::write(folder.path().join("log"), "other").unwrap();
        assert!(matches!(archive.read(0, size), Err(DiskError::Changed)));
    }
}
