//! Lifecycle of a private Tor process.

pub(crate) mod bridges;
mod bundled;
pub(crate) mod folder;
pub(crate) mod program;
mod torrc;

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncReadExt as _};
use tokio::process::Child;
use tokio::sync::watch;
use tokio::time::{self, Instant};

use self::bridges::{Bridges, TransportProvider};
use self::folder::Folder;
use crate::control::{Control, ControlError, Events, TorOwnership};
use crate::state::Missing;
use crate::{PortAddress, version};

/// The polling interval while waiting for the control port to open.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// The grace period before a Tor that was asked to exit is killed.
const EXIT_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum length kept of one line of Tor's output.
const LINE_BYTES_MAX: usize = 500;

/// A persistent onion service, whose key a private Tor stores in its directory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PersistentService {
    /// The service's virtual port.
    pub port: u16,
    /// The target to which Tor forwards connections, each preceded by a PROXY protocol (version 1)
    /// header. Connections of one circuit share a source address in `fc00:dead:beef:4dad::/64`.
    pub target: PortAddress,
}

impl PersistentService {
    fn folder(&self, folder: &Folder) -> PathBuf {
        folder.root().join("onion")
    }

    /// Returns the onion address, once Tor has generated the key.
    pub(crate) fn name(&self, folder: &Folder) -> Option<String> {
        let text = fs::read_to_string(self.folder(folder).join("hostname")).ok()?;
        Some(text.trim().to_owned())
    }
}

/// An error starting a private Tor.
#[derive(Debug, thiserror::Error)]
pub(crate) enum StartError {
    /// The configuration cannot be written, or the binary cannot be spawned.
    #[error("{}: {error}", path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// The OS error.
        error: io::Error,
    },
    /// The process exited immediately.
    #[error("{said}")]
    Ended {
        /// Its last error message.
        said: String,
    },
    /// The process runs, but its control port is unusable.
    #[error(transparent)]
    Control(#[from] ControlError),
}

/// A Tor child process. It exits with this process.
#[derive(Debug)]
pub(crate) struct PrivateTor {
    child: Child,
    control: Option<Control>,
    last_error: watch::Receiver<String>,
    /// Held until the process has exited.
    folder: Folder,
}

impl PrivateTor {
    /// Starts a Tor in `folder`.
    pub(crate) fn start(
        program: &Path,
        folder: Folder,
        bridges: &mut Bridges,
        kept: Option<&PersistentService>,
    ) -> Result<Self, StartError> {
        let at = |path: &Path| {
            let path = path.to_owned();
            move |error| StartError::Io { path, error }
        };
        let root = folder.root().to_owned();
        link_programs(bridges, &root).map_err(at(&root))?;
        let [torrc, defaults] = ["torrc", "torrc.defaults"].map(|name| root.join(name));
        fs::write(&torrc, torrc::torrc(&folder, bridges, kept)).map_err(at(&torrc))?;
        // Otherwise Tor reads the system's defaults, which are meant for another Tor.
        fs::write(&defaults, "").map_err(at(&defaults))?;
        let mut command = bundled::command(program);
        command
            .arg("-f")
            .arg(folder.path_for_tor(&torrc))
            .arg("--defaults-torrc")
            .arg(folder.path_for_tor(&defaults))
            // req: TOR-31
            .args(["__OwningControllerProcess", &std::process::id().to_string()])
            .current_dir(&root)
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        // Deliver Ctrl-C only to this process, which then stops Tor gracefully.
        #[cfg(unix)]
        command.process_group(0);

        let mut child = command.spawn().map_err(at(program))?;
        let (say, said) = watch::channel(String::new());
        if let Some(output) = child.stdout.take() {
            tokio::spawn(drain_output(output, say.clone()));
        }
        if let Some(output) = child.stderr.take() {
            tokio::spawn(drain_output(output, say));
        }
        tracing::debug!(program = %program.display(), "starting a private Tor");
        Ok(Self { child, control: None, last_error: said, folder })
    }

    /// Waits for the control port and takes ownership of the process.
    pub(crate) async fn control(
        &mut self,
        patience: Duration,
    ) -> Result<(Control, Events), StartError> {
        let until = Instant::now() + patience;
        let (control, events) = loop {
            if self.child.try_wait().is_ok_and(|status| status.is_some()) {
                return Err(StartError::Ended { said: self.exit_message().await });
            }
            let opened = match self.folder.control_address() {
                Some(at) => {
                    Control::open(&at, TorOwnership::Own, Some(&self.folder.cookie()), patience)
                        .await
                }
                None => Err(ControlError::Unreachable(io::ErrorKind::NotFound)),
            };
            match opened {
                Ok(opened) => break opened,
                // The port opens shortly before the cookie is written.
                Err(_) if Instant::now() < until => time::sleep(POLL_INTERVAL).await,
                Err(error) => return Err(error.into()),
            }
        };
        self.control = Some(control.clone());
        // req: TOR-31
        control.command("TAKEOWNERSHIP".to_owned()).await?;
        Ok((control, events))
    }

    /// Returns the persistent service's onion address, once Tor has generated the key.
    pub(crate) fn name_of(&self, kept: &PersistentService) -> Option<String> {
        kept.name(&self.folder)
    }

    /// Stops the process, gracefully if it still responds, and waits for it to exit.
    pub(crate) async fn stop(mut self) {
        if self.child.try_wait().is_ok_and(|status| status.is_some()) {
            return;
        }
        let asked = async {
            // Tor exits when its owning control connection closes.
            let control = self.control.take()?;
            control.command("QUIT".to_owned()).await.ok()?;
            self.child.wait().await.ok()
        };
        if time::timeout(EXIT_TIMEOUT, asked).await.ok().flatten().is_none() {
            tracing::debug!("the private Tor did not exit on its own");
            if let Err(error) = self.child.kill().await {
                tracing::warn!(%error, "cannot kill the private Tor");
            }
        }
    }

    /// Returns the last error message of an exited process.
    async fn exit_message(&mut self) -> String {
        // Both readers finish once the pipes are drained.
        let all = async { while self.last_error.changed().await.is_ok() {} };
        if time::timeout(EXIT_TIMEOUT, all).await.is_err() {
            tracing::debug!("a child process of Tor is keeping its output open");
        }
        let said = self.last_error.borrow().clone();
        if said.is_empty() { "it exited without any output".into() } else { said }
    }
}

/// Explains why `program` has not started.
pub(crate) async fn explain(program: &Path, error: StartError) -> Missing {
    let said = error.to_string();
    // A very old Tor rejects the configuration before it opens its control port.
    if said.contains("Unknown option")
        && let Err(too_old) = version::check(&bundled::version(program).await.unwrap_or_default())
    {
        return too_old;
    }
    Missing::DoesNotStart { said }
}

/// Links transport binaries whose path contains a space into Tor's working directory, because Tor
/// splits the transport line at spaces.
fn link_programs(bridges: &mut Bridges, root: &Path) -> io::Result<()> {
    for (number, transport) in bridges.transports.iter_mut().enumerate() {
        let TransportProvider::Program(program, _) = &mut transport.provider else { continue };
        if !program.to_string_lossy().contains(' ') {
            continue;
        }
        let name = format!("transport-{number}{}", std::env::consts::EXE_SUFFIX);
        let link = root.join(&name);
        match fs::remove_file(&link) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        #[cfg(unix)]
        std::os::unix::fs::symlink(&*program, &link)?;
        #[cfg(not(unix))]
        fs::copy(&*program, &link)?;
        *program = Path::new(".").join(name);
    }
    Ok(())
}

/// Continuously drains Tor's output, because Tor stops responding when the pipe is full. Keeps the
/// last warning or error.
async fn drain_output(mut output: impl AsyncRead + Unpin, said: watch::Sender<String>) {
    let mut line = Vec::new();
    let mut buffer = vec![0; 4096];
    while let Ok(read @ 1..) = output.read(&mut buffer).await {
        for &byte in &buffer[..read] {
            if byte != b'\n' {
                if line.len() < LINE_BYTES_MAX {
                    line.push(byte);
                }
                continue;
            }
            let text = String::from_utf8_lossy(&line).trim().to_owned();
            line.clear();
            tracing::trace!(target: "tor", "{text}");
            said.send_if_modified(|last| {
                let tells = !text.contains("[notice]") && !is_epilogue(&text);
                if tells {
                    *last = without_time(&text).to_owned();
                }
                tells
            });
        }
    }
}

/// Returns true for Tor's final line, which only refers to the previous one.
fn is_epilogue(line: &str) -> bool {
    line.contains("Reading config failed") || line.is_empty()
}

/// Strips the prefix from a line such as `Dec 24 02:01:43.544 [warn] X`.
fn without_time(line: &str) -> &str {
    line.split_once("] ").map_or(line, |(_, text)| text)
}
