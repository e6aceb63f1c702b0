//! A staging directory that mirrors the installed layout. File modes are set explicitly,
//! independent of the builder.

use std::fs::{self, Permissions};
use std::io::Write as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, UNIX_EPOCH};

use super::{Release, at, command_output};
use crate::report::Outcome;

/// A staging directory, removed on drop.
pub(super) struct Staging {
    folder: tempfile::TempDir,
}

/// The kind of a file, which determines its mode.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Data,
    Program,
}

impl Staging {
    pub(super) fn new(out: &Path) -> Outcome<Self> {
        let folder = tempfile::Builder::new().prefix("staging-").tempdir_in(out);
        let staging = Self { folder: folder.map_err(|error| at(out, &error))? };
        set_mode(staging.path(), 0o755)?;
        Ok(staging)
    }

    pub(super) fn path(&self) -> &Path {
        self.folder.path()
    }

    pub(super) fn write(&self, path: &str, bytes: &[u8], kind: Kind) -> Outcome<()> {
        let target = self.create_parents(path)?;
        fs::write(&target, bytes).map_err(|error| at(&target, &error))?;
        set_mode(&target, if kind == Kind::Program { 0o755 } else { 0o644 })
    }

    /// Copies one file, preserving its executable bit.
    pub(super) fn copy(&self, from: &Path, path: &str) -> Outcome<()> {
        let bytes = fs::read(from).map_err(|error| at(from, &error))?;
        let mode = fs::metadata(from).map_err(|error| at(from, &error))?.permissions().mode();
        self.write(path, &bytes, if mode & 0o100 == 0 { Kind::Data } else { Kind::Program })
    }

    /// Copies all files under `from` to the same relative paths.
    pub(super) fn copy_all(&self, from: &Path) -> Outcome<()> {
        for path in files(from)? {
            self.copy(&from.join(&path), &path)?;
        }
        Ok(())
    }

    /// Writes a gzipped document as Debian requires: maximum compression and no timestamp.
    pub(super) fn write_gz(&self, path: &str, text: &str) -> Outcome<()> {
        let failed = |error| format!("gzip: {error}");
        let mut gzip = Command::new("gzip");
        gzip.env_remove("GZIP").args(["-9", "-n"]).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut gzip = gzip.spawn().map_err(failed)?;
        let stdin = gzip.stdin.take();
        let bytes = std::thread::scope(|scope| {
            // Write concurrently with reading, or a full pipe would deadlock.
            let written = scope
                .spawn(move || stdin.map_or(Ok(()), |mut stdin| stdin.write_all(text.as_bytes())));
            let output = gzip.wait_with_output().map_err(failed)?;
            written
                .join()
                .map_err(|_| "gzip: the writer thread panicked".to_owned())?
                .map_err(failed)?;
            Ok::<_, String>(output.stdout)
        })?;
        self.write(path, &bytes, Kind::Data)
    }

    /// Writes all staged files to a zip archive, in a fixed order and with the release's timestamp.
    pub(super) fn zip(&self, name: &str, release: &Release) -> Outcome<PathBuf> {
        let seconds = release.epoch.parse().map_err(|_| "SOURCE_DATE_EPOCH is not a number")?;
        let names = files(self.path())?;
        for path in names.iter().map(|name| self.path().join(name)) {
            let time = UNIX_EPOCH + Duration::from_secs(seconds);
            let dated = fs::File::open(&path).and_then(|file| file.set_modified(time));
            dated.map_err(|error| at(&path, &error))?;
        }
        let archive = release.out.join(name);
        // `zip` would add to an existing archive.
        if archive.exists() {
            fs::remove_file(&archive).map_err(|error| at(&archive, &error))?;
        }
        let mut zip = Command::new("zip");
        zip.current_dir(self.path()).env("TZ", "UTC").args(["-X", &format!("-{}", release.level)]);
        command_output(zip.arg(&archive).args(names))?;
        Ok(archive)
    }

    /// Creates a staged file's parent directories and returns its path.
    fn create_parents(&self, path: &str) -> Outcome<PathBuf> {
        let target = self.path().join(path);
        let mut folder = self.path().to_owned();
        for part in Path::new(path).parent().into_iter().flat_map(Path::components) {
            folder.push(part);
            if !folder.is_dir() {
                fs::create_dir(&folder).map_err(|error| at(&folder, &error))?;
                set_mode(&folder, 0o755)?;
            }
        }
        Ok(target)
    }
}

/// Returns the files under a directory as sorted paths with forward slashes.
pub(super) fn files(folder: &Path) -> Outcome<Vec<String>> {
    let mut found = Vec::new();
    let mut open = vec![String::new()];
    while let Some(prefix) = open.pop() {
        let here = folder.join(&prefix);
        for entry in fs::read_dir(&here).map_err(|error| at(&here, &error))? {
            let entry = entry.map_err(|error| at(&here, &error))?;
            let path = format!("{prefix}{}", entry.file_name().to_string_lossy());
            if entry.path().is_dir() {
                open.push(format!("{path}/"));
            } else {
                found.push(path);
            }
        }
    }
    found.sort();
    Ok(found)
}

pub(super) fn set_mode(path: &Path, mode: u32) -> Outcome<()> {
    fs::set_permissions(path, Permissions::from_mode(mode)).map_err(|error| at(path, &error))
}
