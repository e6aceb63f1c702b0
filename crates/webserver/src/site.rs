//! The built web app, held in memory.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{env, fmt, fs, io};

use hyper::body::Bytes;

use crate::downloads::{Downloads, Offered};

pub(crate) const INDEX: &str = "index.html";
/// The environment variable that names the web app's folder.
const FOLDER_VARIABLE: &str = "TORTALK_WEB";
/// The places of that folder relative to the program's: in an archive, in cargo's target
/// directory, in a package, and in an app bundle.
const FOLDERS: [&str; 4] = ["web", "../web", "../share/tortalk/web", "../Resources/web"];
/// A bound for all files together, far above the app's size, in case the folder is the wrong one.
const SITE_BYTES_MAX: u64 = 64 * 1024 * 1024;
/// The content codings that the build precomputes, best first, with their file suffixes.
const CODINGS: [(&str, &str); 2] = [("br", ".br"), ("gzip", ".gz")];

/// The files of the web app, by name. They are all in one folder, so no request can name a path.
pub struct Site {
    files: BTreeMap<String, Bytes>,
    pub(crate) downloads: Option<Offered>,
}

/// The reason that the web app cannot be served.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum SiteError {
    /// No folder has it.
    #[error(
        "the web app is not built: run `cargo xtask web --install` in the source tree, or set \
         {FOLDER_VARIABLE} to a folder that has it"
    )]
    Missing,
    /// The folder has something else.
    #[error("{}: not the web app: build it with `cargo xtask web`", .0.display())]
    Foreign(PathBuf),
    /// The folder cannot be read.
    #[error("{}: cannot read the web app ({}): build it with `cargo xtask web`", .0.display(), .1)]
    Unreadable(PathBuf, io::ErrorKind),
}

impl Site {
    /// Loads the web app from the folder in `TORTALK_WEB`, or from beside this program.
    ///
    /// # Errors
    /// See [`SiteError`].
    pub fn find() -> Result<Self, SiteError> {
        Self::load(&find_folder()?)
    }

    /// Returns the paths of the files that [`Self::find`] loads, in order.
    ///
    /// # Errors
    /// See [`SiteError`].
    pub fn find_files() -> Result<Vec<PathBuf>, SiteError> {
        Ok(list(&find_folder()?)?.into_values().collect())
    }

    /// Also offers these files for download.
    #[must_use]
    pub fn with_downloads(self, downloads: Arc<dyn Downloads>) -> Self {
        Self { downloads: Some(Offered::new(downloads)), ..self }
    }

    /// Loads the web app from a folder.
    ///
    /// # Errors
    /// See [`SiteError`].
    pub fn load(folder: &Path) -> Result<Self, SiteError> {
        let mut files = BTreeMap::new();
        for (name, path) in list(folder)? {
            let content = fs::read(path)
                .map_err(|error| SiteError::Unreadable(folder.to_owned(), error.kind()))?;
            files.insert(name, content.into());
        }
        Ok(Self { files, downloads: None })
    }

    /// Returns a file's media type, and its content in the best coding that the client accepts.
    pub(crate) fn file(&self, name: &str, accepted: &str) -> Option<File> {
        let (media_type, plain) = (media_type(name)?, self.files.get(name)?);
        let is_accepted = |coding| accepted.split(',').any(|offer| offer.trim() == coding);
        let coded = CODINGS.iter().filter(|(coding, _)| is_accepted(*coding)).find_map(
            |(coding, suffix)| Some((Some(*coding), self.files.get(&format!("{name}{suffix}"))?)),
        );
        let (coding, content) = coded.unwrap_or((None, plain));
        Some(File { media_type, coding, content: content.clone() })
    }
}

impl fmt::Debug for Site {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Site({} files)", self.files.len())
    }
}

pub(crate) struct File {
    pub(crate) media_type: &'static str,
    pub(crate) coding: Option<&'static str>,
    pub(crate) content: Bytes,
}

fn find_folder() -> Result<PathBuf, SiteError> {
    if let Some(folder) = env::var_os(FOLDER_VARIABLE) {
        return Ok(folder.into());
    }
    let program = env::current_exe().map_err(|_| SiteError::Missing)?;
    let mut folders = FOLDERS.iter().map(|folder| program.with_file_name(folder));
    folders.find(|folder| folder.join(INDEX).exists()).ok_or(SiteError::Missing)
}

/// Returns the web app's files by name.
fn list(folder: &Path) -> Result<BTreeMap<String, PathBuf>, SiteError> {
    let unreadable = |error: io::Error| SiteError::Unreadable(folder.to_owned(), error.kind());
    let (mut files, mut total) = (BTreeMap::new(), 0);
    for entry in fs::read_dir(folder).map_err(unreadable)? {
        let path = entry.map_err(unreadable)?.path();
        let Some(name) = path.file_name().and_then(|name| name.to_str()) else { continue };
        let plain = CODINGS.iter().find_map(|(_, suffix)| name.strip_suffix(suffix));
        if media_type(plain.unwrap_or(name)).is_none() {
            continue;
        }
        total += fs::metadata(&path).map_err(unreadable)?.len();
        if total > SITE_BYTES_MAX {
            return Err(SiteError::Foreign(folder.to_owned()));
        }
        files.insert(name.to_owned(), path.clone());
    }
    if !files.contains_key(INDEX) || !files.keys().any(|name| name.ends_with(".wasm")) {
        return Err(SiteError::Foreign(folder.to_owned()));
    }
    Ok(files)
}

fn media_type(name: &str) -> Option<&'static str> {
    Some(match name.rsplit_once('.')?.1 {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "ftl" | "txt" => "text/plain; charset=utf-8",
        "wasm" => "application/wasm",
        "webmanifest" => "application/manifest+json",
        "png" => "image/png",
        _ => return None,
    })
}
