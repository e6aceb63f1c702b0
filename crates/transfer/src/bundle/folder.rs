//! The files of a bundle. All functions that touch the drive block.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Seek as _, Write};
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use data_encoding::HEXLOWER;
use tortalk_mesh::{Keyring, Predecessor};

use super::times;
use crate::context::lock;
use crate::disk;

const FOLDER: &str = "tortalk-bundle";
/// More than FAT32 can hold in one folder.
const ENTRIES_MAX: usize = 65_536;
const DAMAGED_NAMED_MAX: usize = 100;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Messages,
    Pieces,
    /// The wrappers that its author carries for everyone.
    Pool,
    /// Empty. Its author has received or declined a file.
    Taken,
    /// Still being written, or left by a pulled drive.
    Partial,
}

impl Kind {
    const fn extension(self) -> &'static str {
        match self {
            Self::Messages => "messages",
            Self::Pieces => "pieces",
            Self::Pool => "pool",
            Self::Taken => "taken",
            Self::Partial => "partial",
        }
    }
}

/// `id-mark-number.extension`. Paths are built only from these fields, never from the drive's text.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Name {
    pub(super) kind: Kind,
    pub(super) id: [u8; 16],
    pub(super) number: u16,
    mark: u64,
}

impl Name {
    pub(super) fn new(kind: Kind, id: [u8; 16], number: u16, author: &Keyring) -> Self {
        Self { kind, id, number, mark: author.author_mark(&id) }
    }

    pub(super) fn is_of(&self, author: &Keyring) -> bool {
        self.mark == author.author_mark(&self.id)
    }

    pub(super) fn was_of(&self, earlier: &[Predecessor]) -> bool {
        earlier.iter().any(|author| self.mark == author.author_mark(&self.id))
    }

    // req: WRP-23
    fn parse(text: &str) -> Option<Self> {
        let (stem, extension) = text.split_once('.')?;
        let kind = [Kind::Messages, Kind::Pieces, Kind::Pool, Kind::Taken, Kind::Partial]
            .into_iter()
            .find(|kind| kind.extension() == extension)?;
        let [id, mark, number] = stem.splitn(3, '-').collect::<Vec<_>>().try_into().ok()?;
        let id = HEXLOWER.decode(id.as_bytes()).ok()?.try_into().ok()?;
        let name = Self {
            kind,
            id,
            number: number.parse().ok()?,
            mark: u64::from_str_radix(mark, 16).ok()?,
        };
        (name.text() == text).then_some(name)
    }

    fn text(&self) -> String {
        let Self { kind, id, number, mark } = self;
        format!("{}-{mark:016x}-{number}.{}", HEXLOWER.encode(id), kind.extension())
    }
}

/// A bundle, with the files that it had when it was opened.
pub(crate) struct BundleFolder {
    path: PathBuf,
    names: BTreeSet<Name>,
    damaged: Mutex<BTreeSet<Name>>,
}

impl BundleFolder {
    /// `chosen` is the bundle itself, or the folder that has it. It must exist, since it could be
    /// the place of a drive that is not plugged in.
    pub(super) fn open(chosen: &Path) -> io::Result<Self> {
        fs::read_dir(chosen)?;
        let is_bundle = chosen.file_name().is_some_and(|name| name.eq_ignore_ascii_case(FOLDER));
        let path = if is_bundle { chosen.to_owned() } else { chosen.join(FOLDER) };
        let mut names = BTreeSet::new();
        match path.symlink_metadata() {
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            // A link on a stranger's drive could lead anywhere on this computer.
            Ok(found) if !found.is_dir() => {
                return Err(io::Error::other(format!("{FOLDER} there is not a folder: remove it")));
            }
            Err(error) => return Err(error),
            Ok(_) => {
                for entry in fs::read_dir(&path)?.take(ENTRIES_MAX) {
                    names.extend(entry?.file_name().to_str().and_then(Name::parse));
                }
            }
        }
        Ok(Self { path, names, damaged: Mutex::default() })
    }

    pub(super) fn names(&self) -> impl Iterator<Item = Name> {
        self.names.iter().copied()
    }

    /// Returns the parts of one file in these numbers, by any author.
    pub(super) fn parts(&self, id: [u8; 16], first: u16, last: u16) -> impl Iterator<Item = Name> {
        self.named(Kind::Pieces, id, first, last)
    }

    pub(super) fn has(&self, kind: Kind, id: [u8; 16]) -> bool {
        self.named(kind, id, 0, u16::MAX).next().is_some()
    }

    fn named(&self, kind: Kind, id: [u8; 16], first: u16, last: u16) -> impl Iterator<Item = Name> {
        let at = |number, mark| Name { kind, id, number, mark };
        self.names.range(at(first, 0)..=at(last, u64::MAX)).copied()
    }

    pub(super) fn path_of(&self, name: Name) -> PathBuf {
        self.path.join(name.text())
    }

    pub(super) fn record_damage(&self, name: Name) {
        lock(&self.damaged).insert(name);
    }

    pub(super) fn damaged(&self) -> Vec<String> {
        lock(&self.damaged)
            .iter()
            .take(DAMAGED_NAMED_MAX)
            .map(|name| format!("{FOLDER}/{}", name.text()))
            .collect()
    }

    pub(super) fn free_bytes(&self) -> u64 {
        disk::free_bytes(&self.path)
    }

    pub(super) fn remove(&self, names: &[Name]) -> io::Result<()> {
        for name in names {
            erase(&self.path_of(*name))?;
        }
        names.first().map_or(Ok(()), |name| disk::sync_entry(&self.path_of(*name)))
    }

    /// Gives the bundle and all its files the constant time, durably.
    pub(super) fn reset_times(&self) {
        for entry in fs::read_dir(&self.path).into_iter().flatten().take(ENTRIES_MAX).flatten() {
            if let Some(name) = entry.file_name().to_str().and_then(Name::parse) {
                times::reset(&self.path_of(name));
            }
        }
        times::reset(&self.path);
        let _only_times_are_lost = disk::sync_entry(&self.path.join(FOLDER));
    }

    pub(super) fn create(&self, name: Name) -> io::Result<NewFile> {
        let drive = self.path.with_file_name(".");
        let before = fs::metadata(&drive);
        match fs::create_dir(&self.path) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            created => {
                created?;
                // On a drive with owners, whoever may write beside the bundle has to be able to
                // use it. FAT32 has none, and may refuse this.
                if let Ok(before) = before {
                    let _refused = fs::set_permissions(&self.path, before.permissions());
                    let _refused = times::restore(&drive, &before);
                }
                disk::sync_entry(&self.path)?;
            }
        }
        let partial = self.path_of(Name { kind: Kind::Partial, ..name });
        let file = File::create_new(&partial)?;
        Ok(NewFile { file, written: 0, path: self.path_of(name), partial: Partial(partial) })
    }
}

/// A file that gets its name only once it is whole and durable.
pub(super) struct NewFile {
    // Drop order: Windows removes only a file that is closed.
    file: File,
    partial: Partial,
    path: PathBuf,
    written: u64,
}

struct Partial(PathBuf);

impl Drop for Partial {
    fn drop(&mut self) {
        // It has been renamed, or the next exchange removes it.
        let _gone = erase(&self.0);
    }
}

impl NewFile {
    pub(super) const fn written(&self) -> u64 {
        self.written
    }

    pub(super) fn overwrite_start(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.file.rewind()?;
        self.file.write_all(bytes)
    }

    pub(super) fn finish(self) -> io::Result<()> {
        let Self { file, partial, path, .. } = self;
        file.sync_all()?;
        drop(file);
        // FAT keeps the entry of the earlier name, with its times.
        times::reset(&partial.0);
        fs::rename(&partial.0, &path)?;
        disk::sync_entry(&path)
    }
}

impl Write for NewFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.file.write(bytes).inspect(|len| self.written += *len as u64)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Overwrites and removes a file. FAT keeps the entry of a removed file, with its times.
// req: WRP-31
fn erase(path: &Path) -> io::Result<()> {
    let overwritten = tortalk_profile::overwrite_file(path);
    times::reset(path);
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        // On a drive with owners, another computer's user may remove a file but not write to it.
        _ => overwritten.or_else(|error| match error.kind() {
            io::ErrorKind::PermissionDenied => Ok(()),
            _ => Err(error),
        }),
    }
}

/// Names the cause of a failure on a drive.
pub(super) fn describe(error: &io::Error) -> String {
    use io::ErrorKind::{
        NotADirectory, NotFound, PermissionDenied, QuotaExceeded, ReadOnlyFilesystem, StorageFull,
    };
    match error.kind() {
        StorageFull | QuotaExceeded => "the drive has too little free space".to_owned(),
        ReadOnlyFilesystem => "the drive is write-protected".to_owned(),
        PermissionDenied => "permission was denied".to_owned(),
        NotFound => "the folder does not exist: check that the drive is plugged in".to_owned(),
        NotADirectory => "it is a file: choose a folder".to_owned(),
        _ => error.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: WRP-23
    #[test]
    fn only_a_name_in_its_exact_form_belongs_to_a_bundle() {
        let stem = format!("{}-{}", "0a".repeat(16), "0b".repeat(8));
        let name = Name::parse(&format!("{stem}-7.pieces")).expect("it has the form");
        assert!((name.kind, name.id, name.number) == (Kind::Pieces, [10; 16], 7));
        for rest in ["-07.pieces", "-+7.pieces", "-7.pieces.exe", "-../7.pieces", ".pieces", "-7"] {
            assert!(Name::parse(&format!("{stem}{rest}")).is_none(), "{rest}");
        }
        assert!(Name::parse(&format!("._{stem}-7.pieces")).is_none());
    }
}
