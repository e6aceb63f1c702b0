//! Names of sockets that are short enough for the system.

use std::fs::{self, File};
use std::io;
use std::os::fd::AsRawFd as _;
use std::path::{Path, PathBuf};

use tortalk_model::entropy::Entropy as _;

use crate::entropy::OsEntropy;

/// Whether the system names the files behind descriptors.
const NAMES_DESCRIPTORS: bool = cfg!(any(target_os = "linux", target_os = "android"));
/// The longest path of a Unix socket: its address has 108 bytes on Linux and 104 on macOS and
/// others, with a zero at the end.
const PATH_BYTES_MAX: usize = if NAMES_DESCRIPTORS { 107 } else { 103 };

/// A name for a socket in a folder, however deep that is. It is good for as long as this is held.
#[derive(Debug)]
pub struct SocketPath {
    path: PathBuf,
    _way: Way,
}

/// How a folder is reached whose path is too long.
#[derive(Debug)]
enum Way {
    Straight,
    /// Through a descriptor of it.
    Descriptor(#[expect(dead_code, reason = "it has to stay open")] File),
    /// Through a link among the files of the session.
    Link(#[expect(dead_code, reason = "it goes with this")] Link),
}

#[derive(Debug)]
struct Link(PathBuf);

impl Drop for Link {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_file(&self.0) {
            tracing::debug!(%error, "cannot remove the symlink to the profile folder");
        }
    }
}

impl SocketPath {
    /// For the socket `name` in `dir`.
    ///
    /// # Errors
    /// Where a deep folder cannot be reached in another way.
    pub fn in_folder(dir: &Path, name: &str) -> io::Result<Self> {
        let path = dir.join(name);
        if path.as_os_str().len() <= PATH_BYTES_MAX {
            return Ok(Self { path, _way: Way::Straight });
        }
        if NAMES_DESCRIPTORS { Self::by_descriptor(dir, name) } else { Self::by_link(dir, name) }
    }

    /// What the system is told.
    pub fn path(&self) -> &Path {
        &self.path
    }

    fn by_descriptor(dir: &Path, name: &str) -> io::Result<Self> {
        let folder = File::open(dir)?;
        let path = PathBuf::from(format!("/proc/self/fd/{}/{name}", folder.as_raw_fd()));
        Ok(Self { path, _way: Way::Descriptor(folder) })
    }

    fn by_link(dir: &Path, name: &str) -> io::Result<Self> {
        // Nobody can have made it before, and in a shared folder nobody else can change it.
        let random: [u8; 8] = OsEntropy.bytes();
        let link = format!("tt-{}", data_encoding::HEXLOWER.encode(&random));
        let link = std::env::temp_dir().join(link);
        std::os::unix::fs::symlink(std::path::absolute(dir)?, &link)?;
        Ok(Self { path: link.join(name), _way: Way::Link(Link(link)) })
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
        for way in [SocketPath::by_descriptor, SocketPath::by_link] {
            let (here, there) = (way(&deep, "s").expect("a name"), way(&deep, "s").expect("one"));
            assert!(here.path().as_os_str().len() <= PATH_BYTES_MAX);
            let _listener = UnixListener::bind(here.path()).expect("it is short enough");
            UnixStream::connect(there.path()).expect("it is the same socket");
            fs::remove_file(deep.join("s")).expect("it is in the folder");
            let link = there.path().parent().expect("a folder").to_owned();
            drop((here, there));
            assert!(!link.exists(), "nothing stays behind");
        }
    }
}
