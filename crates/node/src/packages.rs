//! Passes the program on: to a drive, and through the page that phones join.

mod installation;

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use data_encoding::HEXLOWER;
use sha2::{Digest as _, Sha256};
use tortalk_gateway::Downloads;

use crate::control::protocol::{ErrorKind, PackageLine, RequestError, Response};
use installation::Installation;

/// The folder in the profile in which the user can store packages for other systems.
const STORED_FOLDER: &str = "packages";
const STORED_MAX: usize = 16;

/// All methods block.
pub(crate) struct Packages {
    own: Installation,
    stored: PathBuf,
}

impl Packages {
    pub(crate) fn new(profile: &Path) -> Self {
        Self { own: Installation::default(), stored: profile.join(STORED_FOLDER) }
    }

    pub(crate) fn answer(&self, copy_to: Option<&str>) -> Result<Response, RequestError> {
        if copy_to.is_some_and(|folder| !Path::new(folder).is_absolute()) {
            return Err(RequestError::new(
                ErrorKind::BadRequest,
                "`copy_to` must be an absolute path",
            ));
        }
        let packages = self.list().into_iter().map(|(name, _)| {
            self.describe(&name, copy_to.map(Path::new)).map_err(|error| {
                let message = match copy_to {
                    Some(folder) => format!("cannot copy {name} to {folder}: {}", error.kind()),
                    None => format!("cannot read {name}: {}", error.kind()),
                };
                RequestError::new(ErrorKind::FileFailed, message)
            })
        });
        Ok(Response::Packages { packages: packages.collect::<Result<_, _>>()? })
    }

    /// Hashes a package, and copies it if there is a folder. The hash is that of the original, so
    /// that the recipient's check also finds a faulty drive.
    fn describe(&self, name: &str, folder: Option<&Path>) -> io::Result<PackageLine> {
        let ((size, content), mut line) = (self.open(name)?, PackageLine::default());
        (line.name, line.size, line.sha256) = (name.to_owned(), size, checksum(content)?);
        let Some(folder) = folder else { return Ok(line) };
        for number in 0.. {
            line.name = tortalk_files::name::numbered(name, number);
            let path = folder.join(&line.name);
            match path.symlink_metadata() {
                Ok(found) if !found.is_file() || found.len() != size => {}
                Ok(_)
                    if File::open(&path).and_then(checksum).ok().as_ref() != Some(&line.sha256) => {
                }
                Ok(_) => break,
                Err(_) => {
                    let mut copy = temporary_in(folder)?;
                    let mut content = io::BufReader::with_capacity(1 << 20, self.open(name)?.1);
                    io::copy(&mut content, copy.as_file_mut())?;
                    copy.as_file().sync_all()?;
                    // Not every driver for FAT32 can rename without replacing. The second sync
                    // writes the new name there.
                    copy.persist(path)?.sync_all()?;
                    break;
                }
            }
        }
        Ok(line)
    }

    /// Returns the stored files, under names that are safe in an address and on any drive.
    fn stored(&self) -> BTreeMap<String, (PathBuf, u64)> {
        let is_safe = |c: char| c.is_ascii_alphanumeric() || "._-+~".contains(c);
        let entries = fs::read_dir(&self.stored).into_iter().flatten().flatten();
        let found = BTreeSet::from_iter(entries.filter_map(|entry| {
            let size = entry.metadata().ok().filter(fs::Metadata::is_file)?.len();
            let name = entry.file_name().to_string_lossy().replace(|c| !is_safe(c), "_");
            (!name.starts_with('.')).then(|| (name, entry.path(), size))
        }));
        let mut files = BTreeMap::new();
        for (mut name, path, size) in found.into_iter().take(STORED_MAX) {
            while name == Installation::name() || files.contains_key(&name) {
                name.insert(0, '_');
            }
            files.insert(name, (path, size));
        }
        files
    }
}

impl Downloads for Packages {
    fn list(&self) -> Vec<(String, u64)> {
        self.own
            .size()
            .map(|size| (Installation::name(), size))
            .into_iter()
            .chain(self.stored().into_iter().map(|(name, (_, size))| (name, size)))
            .collect()
    }

    fn open(&self, name: &str) -> io::Result<(u64, Box<dyn Read + Send>)> {
        if name == Installation::name() {
            return self.own.open();
        }
        let (path, size) = self.stored().remove(name).ok_or(io::ErrorKind::NotFound)?;
        Ok((size, Box::new(File::open(path)?.take(size))))
    }
}

fn checksum(mut content: impl Read) -> io::Result<String> {
    let (mut hash, mut buffer) = (Sha256::new(), vec![0; 1 << 20]);
    while let len @ 1.. = content.read(&mut buffer)? {
        hash.update(&buffer[..len]);
    }
    Ok(HEXLOWER.encode(&hash.finalize()))
}

/// Other users of the drive have to be able to read the copy.
fn temporary_in(folder: &Path) -> io::Result<tempfile::NamedTempFile> {
    tempfile::Builder::new().make_in(folder, |path| File::create_new(path))
}
