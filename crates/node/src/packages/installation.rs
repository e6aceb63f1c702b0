//! This installation as one zip, which runs from any folder once it is unpacked.
//!
//! One file has one checksum, and keeps the permission to run on FAT32. Nothing in it depends on
//! the time or the user, so equal installations give equal bytes.

use std::collections::VecDeque;
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs::{self, File};
use std::io::{self, Cursor, Read};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::SystemTime;

use tortalk_archive::{Packer, Part};
use tortalk_gateway::Site;

const VERSION: &str = env!("CARGO_PKG_VERSION");
const PROGRAMS: [&str; 2] = ["tortalk-desktop", "tortalk"];
/// Of no use alone, but with it the recipient can run a relay for their neighbourhood.
const RELAY: &str = "tortalk-relay";
/// The files that accompany the programs, with their relative paths in an archive and a package.
const COMPANIONS: [(&str, &[&str]); 5] = [
    ("tortalk-tor", &["tortalk-tor", "../lib/tortalk-tor"]),
    ("LICENSE-MIT", &["LICENSE-MIT"]),
    ("LICENSE-APACHE", &["LICENSE-APACHE"]),
    ("LICENSES-OF-LIBRARIES", &["LICENSES-OF-LIBRARIES"]),
    ("copyright", &["../share/doc/tortalk/copyright"]),
];
/// Bounds the walk through a folder, which a link could make endless.
const DEPTH_MAX: usize = 6;
/// A larger file, such as a program with debug information, is not compressed: that would delay
/// the first byte by many seconds, and the result would stay in memory.
const COMPRESSED_BYTES_MAX: u64 = 100 * 1024 * 1024;

#[derive(Default)]
pub(super) struct Installation {
    /// Packing reads and compresses every file, so that is repeated only after an update.
    packed: Mutex<Option<Arc<Packed>>>,
}

struct Packed {
    entries: Vec<Entry>,
    parts: Vec<SharedPart>,
    size: u64,
}

/// A [`Part`] that several downloads read without copying it.
enum SharedPart {
    Bytes(Arc<[u8]>),
    File(usize),
}

#[derive(PartialEq)]
struct Entry {
    name: String,
    path: PathBuf,
    size: u64,
    modified: Option<SystemTime>,
    is_executable: bool,
}

impl Installation {
    pub(super) fn name() -> String {
        format!("tortalk-{VERSION}-{OS}-{ARCH}.zip")
    }

    /// Returns the zip's size, or that of its files until it has been packed, because a list must
    /// not wait for that. `None` if no program was found.
    pub(super) fn size(&self) -> Option<u64> {
        let entries = entries().ok()?;
        let known = self.packed.try_lock().ok().and_then(|known| known.clone());
        Some(match known.filter(|packed| packed.entries == entries) {
            Some(packed) => packed.size,
            None => entries.iter().map(|entry| entry.size).sum(),
        })
    }

    pub(super) fn open(&self) -> io::Result<(u64, Box<dyn Read + Send>)> {
        let (entries, mut known) =
            (entries()?, self.packed.lock().unwrap_or_else(PoisonError::into_inner));
        let packed = match known.take().filter(|packed| packed.entries == entries) {
            Some(packed) => packed,
            None => Arc::new(pack(entries)?),
        };
        let packed = Arc::clone(known.insert(packed));
        Ok((packed.size, Box::new(ZipReader::new(packed))))
    }
}

fn entries() -> io::Result<Vec<Entry>> {
    entries_in(std::env::current_exe()?.parent().ok_or(io::ErrorKind::NotFound)?)
}

fn entries_in(home: &Path) -> io::Result<Vec<Entry>> {
    let mut entries = Vec::new();
    let bundle = home.ancestors().nth(2).filter(|_| home.ends_with("Contents/MacOS"));
    if let Some(bundle) = bundle {
        // Its signature covers all of it.
        collect(bundle, "torTalk.app".to_owned(), 0, &mut entries)?;
        return Ok(entries);
    }
    let top = format!("tortalk-{VERSION}");
    for name in PROGRAMS.map(|name| format!("{name}{EXE_SUFFIX}")) {
        if home.join(&name).is_file() {
            collect(&home.join(&name), format!("{top}/{name}"), 0, &mut entries)?;
        }
    }
    if entries.is_empty() {
        return Err(io::ErrorKind::NotFound.into());
    }
    let relay = format!("{RELAY}{EXE_SUFFIX}");
    if home.join(&relay).is_file() {
        collect(&home.join(&relay), format!("{top}/{relay}"), 0, &mut entries)?;
    }
    // Only a folder that really is the web app is passed on.
    for path in Site::find_files().unwrap_or_default() {
        let name = path.file_name().unwrap_or_default().display();
        collect(&path, format!("{top}/web/{name}"), 0, &mut entries)?;
    }
    for (name, places) in COMPANIONS {
        if let Some(path) = places.iter().map(|place| home.join(place)).find(|path| path.exists()) {
            collect(&path, format!("{top}/{name}"), 0, &mut entries)?;
        }
    }
    Ok(entries)
}

fn collect(path: &Path, name: String, depth: usize, entries: &mut Vec<Entry>) -> io::Result<()> {
    let metadata = fs::metadata(path)?;
    if metadata.is_file() {
        #[cfg(unix)]
        let is_executable = std::os::unix::fs::MetadataExt::mode(&metadata) & 0o100 != 0;
        #[cfg(not(unix))]
        let is_executable = false;
        let (size, modified) = (metadata.len(), metadata.modified().ok());
        entries.push(Entry { name, path: path.to_owned(), size, modified, is_executable });
    } else if metadata.is_dir() && depth < DEPTH_MAX {
        let children = fs::read_dir(path)?.map(|entry| Ok(entry?.file_name()));
        let mut children = children.collect::<io::Result<Vec<_>>>()?;
        children.sort_unstable();
        for child in children {
            collect(&path.join(&child), format!("{name}/{}", child.display()), depth + 1, entries)?;
        }
    }
    Ok(())
}

fn pack(entries: Vec<Entry>) -> io::Result<Packed> {
    let mut packer = Packer::default();
    for Entry { name, path, size, is_executable, .. } in &entries {
        if *size <= COMPRESSED_BYTES_MAX {
            packer.add_compressed_file(name, *size, *is_executable, File::open(path)?)?;
        } else {
            packer.add_file(name, *size, *is_executable, File::open(path)?)?;
        }
    }
    let parts = Vec::from_iter(packer.finish()?.into_values().map(|part| match part {
        Part::Bytes(bytes) => SharedPart::Bytes(bytes.into()),
        Part::File(index) => SharedPart::File(index),
    }));
    let size = parts.iter().map(|part| match part {
        SharedPart::Bytes(bytes) => bytes.len() as u64,
        SharedPart::File(index) => entries[*index].size,
    });
    Ok(Packed { size: size.sum(), entries, parts })
}

/// Reads the zip, with one file open at a time.
struct ZipReader {
    packed: Arc<Packed>,
    parts: VecDeque<usize>,
    current: Box<dyn Read + Send>,
}

impl ZipReader {
    fn new(packed: Arc<Packed>) -> Self {
        Self { parts: (0..packed.parts.len()).collect(), packed, current: Box::new(io::empty()) }
    }
}

impl Read for ZipReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            let len = self.current.read(buffer)?;
            let Some(next) = self.parts.pop_front_if(|_| len == 0 && !buffer.is_empty()) else {
                return Ok(len);
            };
            self.current = match &self.packed.parts[next] {
                SharedPart::Bytes(bytes) => Box::new(Cursor::new(Arc::clone(bytes))),
                SharedPart::File(index) => {
                    let entry = &self.packed.entries[*index];
                    Box::new(File::open(&entry.path)?.take(entry.size))
                }
            };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the zip of a new folder with these programs, which have 600 kB each.
    fn zip_of(programs: &[&str]) -> io::Result<Vec<u8>> {
        let (home, mut bytes) = (tempfile::tempdir()?, Vec::new());
        for name in programs {
            fs::write(home.path().join(format!("{name}{EXE_SUFFIX}")), "words ".repeat(100_000))?;
        }
        let mut entries = entries_in(home.path())?;
        entries.retain(|entry| entry.path.starts_with(home.path()));
        let packed = Arc::new(pack(entries)?);
        ZipReader::new(Arc::clone(&packed)).read_to_end(&mut bytes)?;
        assert_eq!(bytes.len() as u64, packed.size);
        Ok(bytes)
    }

    #[test]
    fn equal_installations_give_the_same_compressed_zip() {
        let [one, other] = [(); 2].map(|()| zip_of(&["tortalk", RELAY]).unwrap());
        assert!(one == other && one.len() < 20_000, "{} bytes", one.len());
    }

    #[test]
    fn the_relay_is_included_only_beside_a_program() {
        let names_relay =
            |zip: Vec<u8>| zip.windows(RELAY.len()).any(|name| name == RELAY.as_bytes());
        assert!(names_relay(zip_of(&["tortalk", RELAY]).unwrap()));
        assert!(!names_relay(zip_of(&["tortalk"]).unwrap()));
        assert_eq!(zip_of(&[RELAY]).unwrap_err().kind(), io::ErrorKind::NotFound);
    }
}
