//! Works around the length limit of Unix socket paths.

use std::fs::{self, File};
use std::io;
use std::os::fd::AsRawFd as _;
use std::path::{Path, PathBuf};

use tortalk_model::entropy::Entropy as _;

use crate::entropy::OsEntropy;

/// True if the OS exposes descriptors as paths (`/proc/self/fd`).
const HAS_PROC_FD: bool = cfg!(any(target_os = "linux", target_os = "android"));
/// The maximum length of a Unix socket path. The address holds 108 bytes on Linux and 104 on macOS
/// and others, including the terminating NUL.
const PATH_BYTES_MAX: usize = if HAS_PROC_FD { 107 } else { 103 };

/// A short path to a socket in a directory of any depth. Valid until dropped.
#[derive(Debug)]
pub struct SocketPath {
    path: PathBuf,
    _alias: DirAlias,
}

/// The alias through which a directory with an overlong path is reached.
#[derive(Debug)]
enum DirAlias {
    Direct,
    /// An open descriptor of the directory.
    Descriptor(#[expect(dead_code, reason = "it has to stay open")] File),
    /// A symlink in the temporary directory.
    Symlink(#[expect(dead_code, reason = "it goes with this")] TempSymlink),
}

#[derive(Debug)]
struct TempSymlink(PathBuf);

impl Drop for TempSymlink {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_file(&self.0) {
            tracing::debug!(%error, "cannot remove the symlink to the profile folder");
        }
    }
}

impl SocketPath {
    /// Returns a path for the socket `name` in `dir`.
    ///
    /// # Errors
    ///
    /// If the path is too long and no alias can be created.
    pub fn in_folder(dir: &Path, name: &str) -> io::Result<Self> {
        let path = dir.join(name);
        if path.as_os_str().len() <= PATH_BYTES_MAX {
            return Ok(Self { path, _alias: DirAlias::Direct });
        }
        if HAS_PROC_FD { Self::by_descriptor(dir, name) } else { Self::by_symlink(dir, name) }
    }

    /// Returns the path to pass to the OS.
    pub fn path(&self) -> &Path {
        &self.path
    }

    fn by_descriptor(dir: &Path, name: &str) -> io::Result<Self> {
        let folder = File::open(dir)?;
        let path = PathBuf::from(format!("/proc/self/fd/{}/{name}", folder.as_raw_fd()));
        Ok(Self { path, _alias: DirAlias::Descriptor(folder) })
    }

    fn by_symlink(dir: &Path, name: &str) -> io::Result<Self> {
        // The name is unpredictable, so no other user can have created it, and in a shared
        // directory no other user can replace it.
        let random: [u8; 8] = OsEntropy.bytes();
        let link = format!("tt-{}", data_encoding::HEXLOWER.encode(&random));
        let link = std::env::temp_dir().join(link);
        std::os::unix::fs::symlink(std::path::absolute(dir)?, &link)?;
        Ok(Self { path: link.join(name), _alias: DirAlias::Symlink(TempSymlink(link)) })
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::net::{UnixListener, UnixStream};

    use super::*;

    #[test]
    fn a_socket_in_a_deep_folder_is_reached_on_every_system() {
        let folder = tempfile::tempdir().expect("a folder");
        let deep = folder.path().join("d".repeat(120));
        fs::create_dir(&deep).expect("a deep one");
        for way in [SocketPath::by_descriptor, SocketPath::by_symlink] {
            let (here, there) = (way(&deep, "s").expect("a name"), way(&deep, "s").expect("one"));
            assert!(here.path().as_os_str().len() <= PATH_BYTES_MAX);
            let _listener = UnixListener::bind(here.path()).expect("it is short enough");
            UnixStream::connect(there.path()).expect("it is the same socket");
            fs::remove_file(deep.join("s")).expect("it is in the folder");
            let link = there.path().parent().expect("a folder").to_owned();
            drop((here, there));
            // Another test's thread may already have reused the descriptor's number.
            assert_ne!(link.canonicalize().ok(), deep.canonicalize().ok(), "nothing stays behind");
        }
    }
}
