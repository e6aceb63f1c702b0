//! Files and folders that only their owner can read.

use std::fs::{File, OpenOptions};
use std::io;
use std::path::Path;

pub(super) use tortalk_node::profile::access::restrict_folder;

/// Opens a file for writing. If `options` create it, other users cannot read it.
pub(super) fn open(path: &Path, options: &mut OpenOptions) -> io::Result<File> {
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(options, 0o600);
    let file = options.write(true).open(path)?;
    // A drive without access control, such as a USB stick, refuses this. Unix ignores modes there.
    #[cfg(windows)]
    let _unsupported = tortalk_node::profile::access::restrict_file(path);
    Ok(file)
}
