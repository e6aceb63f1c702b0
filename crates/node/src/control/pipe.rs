//! A named pipe that only the current user can open. Its name is random for each run and is stored
//! in the profile directory, which other users cannot read, so they cannot squat on it.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use data_encoding::HEXLOWER;
use tokio::net::windows::named_pipe::{
    ClientOptions, NamedPipeClient, NamedPipeServer, ServerOptions,
};
use tokio::time;
use tortalk_model::entropy::Entropy as _;
use tortalk_profile::access::restrict_pipe;

use crate::entropy::OsEntropy;

const PREFIX: &str = r"\\.\pipe\tortalk-";
/// `ERROR_PIPE_BUSY`: all pipe instances are in use, and a new one follows shortly.
const BUSY: i32 = 231;
/// Timeout for a pipe instance to become available.
const FREE_WITHIN: Duration = Duration::from_secs(2);

/// The pipe and the file that holds its name, which is removed on drop.
#[derive(Debug)]
pub struct PipeListener {
    name: String,
    next: NamedPipeServer,
    file: PathBuf,
}

impl PipeListener {
    /// Creates the pipe and writes its name to `file`. The caller holds a lock, so an existing file
    /// is stale, left by a killed process, and is replaced.
    ///
    /// # Errors
    ///
    /// If the pipe or the file cannot be created.
    pub fn bind(file: PathBuf) -> io::Result<Self> {
        let mut number = [0; 16];
        OsEntropy.fill(&mut number);
        let name = format!("{PREFIX}{}", HEXLOWER.encode(&number));
        let mut next =
            ServerOptions::new().first_pipe_instance(true).write_dac(true).create(&name)?;
        restrict_pipe(&mut next)?;
        fs::write(&file, &name)?;
        Ok(Self { name, next, file })
    }

    /// Accepts the next connection.
    ///
    /// # Errors
    ///
    /// If the next instance of the pipe cannot be created.
    pub async fn accept(&mut self) -> io::Result<NamedPipeServer> {
        self.next.connect().await?;
        let next = ServerOptions::new().create(&self.name)?;
        Ok(core::mem::replace(&mut self.next, next))
    }
}

impl Drop for PipeListener {
    fn drop(&mut self) {
        // A leftover file is replaced at the next start.
        let _gone = fs::remove_file(&self.file);
    }
}

/// Connects to the pipe whose name is in `file`.
///
/// # Errors
///
/// [`io::ErrorKind::NotFound`] if no process listens.
pub async fn connect(file: &Path) -> io::Result<NamedPipeClient> {
    let name = fs::read_to_string(file)?;
    // Any other name could be a file, or a pipe on another host.
    if name.strip_prefix(PREFIX).is_none_or(|id| HEXLOWER.decode(id.as_bytes()).is_err()) {
        return Err(io::ErrorKind::NotFound.into());
    }
    let opened = async {
        loop {
            match ClientOptions::new().open(&name) {
                Err(error) if error.raw_os_error() == Some(BUSY) => {
                    time::sleep(Duration::from_millis(20)).await;
                }
                result => return result,
            }
        }
    };
    time::timeout(FREE_WITHIN, opened).await?
}
