//! A Tor of this program's own: its process, from the start to the end.

pub(crate) mod bridges;
pub(crate) mod folder;
pub(crate) mod program;
mod torrc;

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncReadExt as _};
use tokio::process::{Child, Command};
use tokio::sync::watch;
use tokio::time::{self, Instant};

use self::bridges::{Bridges, Way};
use self::folder::Folder;
use crate::PortAddress;
use crate::control::{Control, ControlError, Events, Whose};

/// Between two looks for a control port that is about to open.
const LOOK_AGAIN: Duration = Duration::from_millis(20);
/// For how long a Tor that was asked to end may take before it is made to.
const END_MAX: Duration = Duration::from_secs(5);
/// The longest line of Tor's that is kept.
const LINE_BYTES_MAX: usize = 500;

/// An onion service whose key a private Tor keeps in its folder.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Kept {
    /// The port that others name.
    pub port: u16,
    /// Where Tor hands connections over, each with a line of the PROXY protocol (version 1)
    /// before it: connections of one circuit come from one address of `fc00:dead:beef:4dad::/64`.
    pub target: PortAddress,
}

impl Kept {
    fn folder(&self, folder: &Folder) -> PathBuf {
        folder.root().join("onion")
    }

    /// Its name, once Tor has made the key.
    pub(crate) fn name(&self, folder: &Folder) -> Option<String> {
        let text = fs::read_to_string(self.folder(folder).join("hostname")).ok()?;
        Some(text.trim().to_owned())
    }
}

/// Why there is no private Tor.
#[derive(Debug, thiserror::Error)]
pub(crate) enum StartError {
    /// Its configuration cannot be written, or the program not be started.
    #[error("{}: {error}", path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// What the system says.
        error: io::Error,
    },
    /// It ended at once.
    #[error("{said}")]
    Ended {
        /// Its last word.
        said: String,
    },
    /// It runs and cannot be spoken to.
    #[error(transparent)]
    Control(#[from] ControlError),
}

/// A Tor that this program started. It ends with it.
#[derive(Debug)]
pub(crate) struct Private {
    child: Child,
    control: Option<Control>,
    said: watch::Receiver<String>,
    /// Held until the process is gone.
    folder: Folder,
}

impl Private {
    /// Starts a Tor in the folder.
    pub(crate) fn start(
        program: &Path,
        folder: Folder,
        bridges: &mut Bridges,
        kept: Option<&Kept>,
    ) -> Result<Self, StartError> {
        let at = |path: &Path| {
            let path = path.to_owned();
            move |error| StartError::Io { path, error }
        };
        let root = folder.root().to_owned();
        link_programs(bridges, &root).map_err(at(&root))?;
        let [torrc, defaults] = ["torrc", "torrc.defaults"].map(|name| root.join(name));
        fs::write(&torrc, torrc::torrc(&folder, bridges, kept)).map_err(at(&torrc))?;
        // Without one of our own Tor reads the system's, which is about another Tor.
        fs::write(&defaults, "").map_err(at(&defaults))?;
        let mut command = Command::new(program);
        command
            .arg("-f")
            .arg(&torrc)
            .arg("--defaults-torrc")
            .arg(&defaults)
            // req: TOR-31
            .args(["__OwningControllerProcess", &std::process::id().to_string()])
            .current_dir(&root)
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .kill_on_drop(true);
        // Tor Browser's comes with its own libraries.
        #[cfg(target_os = "linux")]
        if let Some(bundle) = program.parent().filter(|folder| folder.ends_with("TorBrowser/Tor")) {
            command.env("LD_LIBRARY_PATH", bundle);
        }
        // Ctrl-C in a terminal is for this program, which then ends Tor in order.
        #[cfg(unix)]
        command.process_group(0);
        #[cfg(windows)]
        command.creation_flags(CREATE_NO_WINDOW);
        let mut child = command.spawn().map_err(at(program))?;
        let (say, said) = watch::channel(String::new());
        if let Some(output) = child.stdout.take() {
            tokio::spawn(listen(output, say.clone()));
        }
        if let Some(output) = child.stderr.take() {
            tokio::spawn(listen(output, say));
        }
        tracing::debug!(program = %program.display(), "starting a private Tor");
        Ok(Self { child, control: None, said, folder })
    }

    /// Waits for its control port, and takes it over.
    pub(crate) async fn control(
        &mut self,
        patience: Duration,
    ) -> Result<(Control, Events), StartError> {
        let until = Instant::now() + patience;
        let (control, events) = loop {
            if self.child.try_wait().is_ok_and(|status| status.is_some()) {
                return Err(StartError::Ended { said: self.last_word().await });
            }
            let opened = match self.folder.control_address() {
                Some(at) => {
                    Control::open(&at, Whose::Own, Some(&self.folder.cookie()), patience).await
                }
                None => Err(ControlError::Unreachable(io::ErrorKind::NotFound)),
            };
            match opened {
                Ok(opened) => break opened,
                // The port opens a moment before the cookie is there.
                Err(_) if Instant::now() < until => time::sleep(LOOK_AGAIN).await,
                Err(error) => return Err(error.into()),
            }
        };
        self.control = Some(control.clone());
        // req: TOR-31
        control.ask("TAKEOWNERSHIP".to_owned()).await?;
        Ok((control, events))
    }

    /// The onion service that it keeps, if it has made the key.
    pub(crate) fn name_of(&self, kept: &Kept) -> Option<String> {
        kept.name(&self.folder)
    }

    /// Ends it, in order where it still listens, and waits until it is gone.
    pub(crate) async fn end(mut self) {
        if self.child.try_wait().is_ok_and(|status| status.is_some()) {
            return;
        }
        let asked = async {
            // It ends when the connection of its owner does.
            let control = self.control.take()?;
            control.ask("QUIT".to_owned()).await.ok()?;
            self.child.wait().await.ok()
        };
        if time::timeout(END_MAX, asked).await.ok().flatten().is_none() {
            tracing::debug!("the private Tor did not exit on its own");
            if let Err(error) = self.child.kill().await {
                tracing::warn!(%error, "cannot kill the private Tor");
            }
        }
    }

    /// What it said last, when it has ended.
    async fn last_word(&mut self) -> String {
        // Both readers are done when the pipes are empty.
        let all = async { while self.said.changed().await.is_ok() {} };
        if time::timeout(END_MAX, all).await.is_err() {
            tracing::debug!("a child process of Tor is keeping its output open");
        }
        let said = self.said.borrow().clone();
        if said.is_empty() { "it exited without any output".into() } else { said }
    }
}

#[cfg(windows)]
const CREATE_NO_WINDOW: u32 = 0x0800_0000;

/// Tor cuts the line of a transport at blanks, and some programs have one in their path: they
/// get another name in the folder that Tor is started in.
fn link_programs(bridges: &mut Bridges, root: &Path) -> io::Result<()> {
    for (number, transport) in bridges.transports.iter_mut().enumerate() {
        let Way::Program(program, _) = &mut transport.way else { continue };
        if !program.to_string_lossy().contains(' ') {
            continue;
        }
        let name = format!("transport-{number}");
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

/// Reads what Tor prints, always: a Tor that waits for its reader answers nobody. The last
/// line that tells of trouble is kept.
async fn listen(mut output: impl AsyncRead + Unpin, said: watch::Sender<String>) {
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

/// Tor's last line sends people to the line before it.
fn is_epilogue(line: &str) -> bool {
    line.contains("Reading config failed") || line.is_empty()
}

/// `Dec 24 02:01:43.544 [warn] X` without what stands before `X`.
fn without_time(line: &str) -> &str {
    line.split_once("] ").map_or(line, |(_, text)| text)
}
