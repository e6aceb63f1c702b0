//! A private Tor's directory, locked by one process at a time.

use std::env;
use std::fs::{self, DirBuilder, File, OpenOptions, TryLockError};
use std::io;
use std::path::{Path, PathBuf};

use data_encoding::HEXLOWER;
use sha2::{Digest as _, Sha256};

use crate::PortAddress;

/// The maximum length of a Unix socket path.
const SOCKET_PATH_BYTES_MAX: usize = if cfg!(target_os = "linux") { 107 } else { 103 };

const DATA: &str = "data";
const LOCK: &str = "lock";
const SOCKS: &str = "socks";
const CONTROL: &str = "control";
/// The file to which Tor writes its control port if that is not a Unix socket.
const CONTROL_PORT: &str = "control-port";
const COOKIE: &str = "control_auth_cookie";
/// The file for additional configuration by expert users.
pub(crate) const EXTRA_TORRC: &str = "torrc.more";

/// The kind of Tor's ports.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ports {
    /// Unix sockets that other users cannot open.
    Unix,
    /// Loopback ports chosen by Tor.
    Loopback,
}

/// An error locking or preparing the directory.
#[derive(Debug, thiserror::Error)]
pub(crate) enum FolderError {
    /// Another process holds the lock.
    #[error("another process is using {}", .0.display())]
    InUse(PathBuf),
    /// The Tor of a process that was killed still runs there.
    #[error("an earlier Tor is still using {}", .0.display())]
    Orphaned(PathBuf),
    /// The directory cannot be created or read.
    #[error("{}: {error}: check the folder's permissions", path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// The OS error.
        error: io::Error,
    },
}

/// A directory locked by this process until dropped.
#[derive(Debug)]
pub(crate) struct Folder {
    root: PathBuf,
    /// The socket directory; `None` for loopback ports.
    sockets: Option<PathBuf>,
    lock: File,
}

impl Folder {
    /// Locks the directory and removes stale files of an earlier Tor.
    pub(crate) fn acquire(root: &Path, ports: Ports) -> Result<Self, FolderError> {
        let at = |path: &Path| {
            let path = path.to_owned();
            move |error| FolderError::Io { path, error }
        };
        // Tor rejects relative paths, and the working directory may change.
        let root = std::path::absolute(root).map_err(at(root))?;
        private_folder(&root).map_err(at(&root))?;
        let lock_path = root.join(LOCK);
        let mut options = OpenOptions::new();
        let lock = options.write(true).create(true).truncate(false).open(&lock_path);
        let lock = lock.map_err(at(&lock_path))?;
        let locked = lock.try_lock();
        // req: TOR-29
        if matches!(locked, Err(TryLockError::WouldBlock)) {
            return Err(FolderError::InUse(root));
        }
        if let Err(TryLockError::Error(error)) = locked {
            return Err(at(&lock_path)(error));
        }
        let data = root.join(DATA);
        private_folder(&data).map_err(at(&data))?;
        // On exit it would unlink the sockets of the new Tor, which have the same paths.
        if is_locked(&data.join(LOCK)) {
            let _released_when_closed = lock.unlock();
            return Err(FolderError::Orphaned(root));
        }
        let sockets = match ports {
            Ports::Unix => Some(folder_for_sockets(&root)?),
            Ports::Loopback => None,
        };
        let folder = Self { root, sockets, lock };
        for path in folder.runtime_files() {
            // req: TOR-30
            if path.symlink_metadata().is_ok() {
                fs::remove_file(&path).map_err(at(&path))?;
            }
        }
        Ok(folder)
    }

    pub(crate) fn root(&self) -> &Path {
        &self.root
    }

    /// Returns a path in this directory as it is passed to Tor. On Windows, Tor reads paths in the
    /// ANSI code page, not in UTF-8, so they are relative to its working directory there.
    pub(crate) fn path_for_tor<'a>(&self, path: &'a Path) -> &'a Path {
        path.strip_prefix(&self.root).ok().filter(|_| cfg!(windows)).unwrap_or(path)
    }

    pub(crate) fn data(&self) -> PathBuf {
        self.root.join(DATA)
    }

    pub(crate) fn cookie(&self) -> PathBuf {
        self.data().join(COOKIE)
    }

    /// Returns the additional configuration file, if it exists.
    pub(crate) fn extra_torrc(&self) -> Option<PathBuf> {
        Some(self.root.join(EXTRA_TORRC)).filter(|path| path.is_file())
    }

    /// Returns the SOCKS socket's path, or `None` if Tor chooses a port.
    pub(crate) fn socks(&self) -> Option<PathBuf> {
        self.sockets.as_ref().map(|folder| folder.join(SOCKS))
    }

    /// Returns the control socket's path, as for [`Folder::socks`].
    pub(crate) fn control(&self) -> Option<PathBuf> {
        self.sockets.as_ref().map(|folder| folder.join(CONTROL))
    }

    pub(crate) fn control_port_file(&self) -> PathBuf {
        self.root.join(CONTROL_PORT)
    }

    /// Returns the control port's address, once it is known.
    pub(crate) fn control_address(&self) -> Option<PortAddress> {
        if let Some(path) = self.control() {
            return Some(PortAddress::Unix(path));
        }
        let text = fs::read_to_string(self.control_port_file()).ok()?;
        let address = text.lines().find_map(|line| line.strip_prefix("PORT="))?;
        address.parse().ok().map(PortAddress::Tcp)
    }

    /// Returns the files that describe a running Tor, which are stale after it exits.
    fn runtime_files(&self) -> Vec<PathBuf> {
        let sockets = [self.socks(), self.control()].into_iter().flatten();
        sockets.chain([self.cookie(), self.control_port_file()]).collect()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        if let Some(sockets) = self.sockets.as_ref().filter(|path| **path != self.root)
            && let Err(error) = fs::remove_dir_all(sockets)
        {
            tracing::debug!(%error, "cannot remove the socket folder");
        }
        // Closing is not enough while a freshly forked child holds a copy of the descriptor.
        let _released_when_closed = self.lock.unlock();
    }
}

/// True if another process holds the lock on this file.
fn is_locked(path: &Path) -> bool {
    let Ok(file) = OpenOptions::new().write(true).open(path) else { return false };
    let is_taken = matches!(file.try_lock(), Err(TryLockError::WouldBlock));
    let _released_when_closed = file.unlock();
    is_taken
}

/// Returns the socket directory: `root` itself or, if its path is too long for a socket, a short
/// directory in the session's runtime directory.
fn folder_for_sockets(root: &Path) -> Result<PathBuf, FolderError> {
    let fits = |path: &Path| path.join(CONTROL).as_os_str().len() <= SOCKET_PATH_BYTES_MAX;
    if fits(root) {
        return Ok(root.to_owned());
    }
    let session = env::var_os("XDG_RUNTIME_DIR").map(PathBuf::from);
    let session = session.filter(|path| path.is_absolute() && path.is_dir());
    let hash = Sha256::digest(root.as_os_str().as_encoded_bytes());
    let name = format!("tortalk-tor-{}", HEXLOWER.encode(&hash[..8]));
    let path = session.unwrap_or_else(env::temp_dir).join(name);
    let made = if fits(&path) {
        // Other users can write to a temporary directory. Remove whatever is there and create it
        // exclusively, so that it is either ours or an error.
        match fs::remove_dir_all(&path) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
            _ => builder().create(&path),
        }
    } else {
        Err(io::Error::new(io::ErrorKind::InvalidFilename, "the path is too long for a socket"))
    };
    match made {
        Ok(()) => Ok(path),
        Err(error) => Err(FolderError::Io { path, error }),
    }
}

/// Creates an owner-only directory, or restricts an existing one.
fn private_folder(path: &Path) -> io::Result<()> {
    builder().recursive(true).create(path)?;
    #[cfg(unix)]
    fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(0o700))?;
    Ok(())
}

fn builder() -> DirBuilder {
    #[cfg_attr(not(unix), expect(unused_mut, reason = "rights are set on Unix alone"))]
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder
}
