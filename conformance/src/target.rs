//! The target under test: a port, or a program that the suite starts and kills.

use std::hash::{BuildHasher, Hasher};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{ExitStatus, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, OnceLock};
use std::time::Duration;
use std::{fs, io};

use data_encoding::{BASE64, HEXLOWER};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio::process::{Child, Command};
use tokio::time::{Instant, sleep, timeout};

use crate::people::{BLOCKED, CONTACTS, Person};
use crate::role::Role;

/// Writes the contact cards that a node under test imports, and the list of those it blocks.
///
/// # Errors
///
/// Any I/O error.
pub fn write_cards(folder: &Path) -> io::Result<Vec<PathBuf>> {
    fs::create_dir_all(folder)?;
    let mut paths = Vec::new();
    for who in CONTACTS.into_iter().chain([BLOCKED]) {
        let path = folder.join(format!("{who}.card"));
        fs::write(&path, BASE64.encode(&Person::published(who).published_card(1)))?;
        paths.push(path);
    }
    let blocked = HEXLOWER.encode(&Person::published(BLOCKED).identity());
    fs::write(folder.join("blocked.txt"), format!("{blocked}\n"))?;
    Ok(paths)
}

/// Returns the content of `{settings}`: for a node, the values in annex-targets.md, section 2, with
/// the case's overrides.
fn settings(role: Option<Role>, wanted: &Value) -> Value {
    let mut all = match role {
        Some(Role::Node) => json!({
            "visibility": "everyone",
            "beacons": true,
            "mdns": false,
            "interfaces": ["lo"],
            "read_receipts": false,
            "request_receipts": true,
        }),
        // Absent settings keep their defaults.
        Some(Role::Relay) | None => json!({}),
    };
    for (name, value) in wanted.as_object().into_iter().flatten() {
        all[name] = value.clone();
    }
    all
}

/// Launcher for targets, used whenever a case needs its own.
#[derive(Debug)]
pub struct TargetLauncher {
    template: String,
    work: PathBuf,
    patience: Duration,
    count: AtomicU32,
    /// Targets that a case has left for the next row of its table, each with its number of uses.
    pub(crate) spare: Mutex<Vec<(SpawnedTarget, usize)>>,
    /// The role of its targets, once known.
    pub role: OnceLock<Role>,
}

impl TargetLauncher {
    /// Creates a launcher. `template` is a command line with the placeholders of annex-targets.md,
    /// section 4; target directories are created under `work`.
    #[must_use]
    pub fn new(template: &str, work: &Path, patience: Duration) -> Self {
        let (template, work) = (template.to_owned(), work.to_path_buf());
        let (count, spare) = (AtomicU32::new(0), Mutex::default());
        Self { template, work, patience, count, spare, role: OnceLock::new() }
    }

    /// Returns true if the command line has a placeholder, such as `settings`.
    #[must_use]
    pub fn has_placeholder(&self, placeholder: &str) -> bool {
        self.template.contains(&format!("{{{placeholder}}}"))
    }

    /// Writes a new file that settings can refer to.
    ///
    /// # Errors
    ///
    /// Any I/O error.
    pub fn file(&self, text: &str) -> io::Result<PathBuf> {
        let number = self.count.fetch_add(1, Ordering::Relaxed);
        fs::create_dir_all(&self.work)?;
        let path = self.work.join(format!("{number}.file"));
        fs::write(&path, text)?;
        Ok(path)
    }

    /// Starts a target in a new directory and waits until it accepts a connection. `wanted`
    /// overrides its settings (annex-targets.md, section 4).
    ///
    /// # Errors
    ///
    /// If it cannot be started, exits, or does not accept a connection in time.
    pub async fn start(&self, wanted: &Value) -> io::Result<SpawnedTarget> {
        let number = self.count.fetch_add(1, Ordering::Relaxed);
        let folder = self.work.join(number.to_string());
        let (data, cards) = (folder.join("target"), folder.join("cards"));
        write_cards(&cards)?;
        fs::create_dir_all(&data)?;
        let settings_file = folder.join("settings.json");
        let role = self.role.get().copied();
        fs::write(&settings_file, settings(role, wanted).to_string())?;
        let address = free_address()?;
        let command = self
            .template
            .replace("{dir}", &data.to_string_lossy())
            .replace("{cards}", &cards.to_string_lossy())
            .replace("{settings}", &settings_file.to_string_lossy())
            .replace("{control}", &folder.join("control").to_string_lossy());
        let mut spawned = SpawnedTarget {
            command,
            role,
            settings: settings_file,
            folder: data,
            control: folder.join("control"),
            address,
            patience: self.patience,
            child: None,
        };
        spawned.start().await?;
        Ok(spawned)
    }
}

/// A target process started by the suite. It is killed on drop.
#[derive(Debug)]
pub struct SpawnedTarget {
    /// The command line, still containing `{port}`.
    command: String,
    role: Option<Role>,
    settings: PathBuf,
    /// The directory with all its stored data.
    pub folder: PathBuf,
    /// Its control socket, if it has one (annex-targets.md, section 5).
    pub control: PathBuf,
    /// Its listen address.
    pub address: SocketAddr,
    patience: Duration,
    child: Option<Child>,
}

impl SpawnedTarget {
    /// Starts it on its stored data, and waits until it accepts a connection.
    ///
    /// # Errors
    ///
    /// If it cannot be started, exits, or does not accept a connection in time.
    pub async fn start(&mut self) -> io::Result<()> {
        let mut child = self.process(self.address.port())?;
        let until = Instant::now() + self.patience;
        while TcpStream::connect(self.address).await.is_err() {
            if let Some(status) = child.try_wait()? {
                return Err(io::Error::other(format!("the target exited: {status}")));
            }
            if Instant::now() > until {
                return Err(io::Error::other("the target accepts no connection"));
            }
            // The loop ends on the connection; the sleep only avoids spinning.
            sleep(Duration::from_millis(20)).await;
        }
        self.child = Some(child);
        Ok(())
    }

    fn process(&self, port: u16) -> io::Result<Child> {
        let command = self.command.replace("{port}", &port.to_string());
        let mut words = command.split_whitespace();
        let program = words.next().ok_or_else(|| io::Error::other("--spawn is empty"))?;
        Command::new(program)
            .args(words)
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .kill_on_drop(true)
            .spawn()
    }

    /// Starts a second process on the same directory and another port, and returns its exit status.
    ///
    /// # Errors
    ///
    /// If it cannot be started, or does not exit within 10 s.
    pub async fn start_twice(&self) -> io::Result<ExitStatus> {
        let mut second = self.process(free_address()?.port())?;
        let ending = timeout(Duration::from_secs(10), second.wait()).await;
        ending.map_err(|_late| io::Error::other("a second instance is still running after 10 s"))?
    }

    /// Changes its settings for the next start, with overrides as in [`TargetLauncher::start`].
    ///
    /// # Errors
    ///
    /// Any I/O error.
    pub fn set(&self, wanted: &Value) -> io::Result<()> {
        fs::write(&self.settings, settings(self.role, wanted).to_string())
    }

    /// Sends SIGKILL and restarts it in the same directory.
    ///
    /// # Errors
    ///
    /// As [`Self::start`].
    pub async fn restart(&mut self) -> io::Result<()> {
        self.kill().await?;
        self.start().await
    }

    /// Sends SIGKILL, unless it has already stopped.
    ///
    /// # Errors
    ///
    /// If the signal cannot be sent.
    pub async fn kill(&mut self) -> io::Result<()> {
        match self.child.take() {
            Some(mut child) => child.kill().await,
            None => Ok(()),
        }
    }

    /// Sends SIGTERM, waits for it to exit, and returns the status.
    ///
    /// # Errors
    ///
    /// If it is not running, or does not exit within 12 s.
    pub async fn terminate(&mut self) -> io::Result<ExitStatus> {
        self.signal(Signal::TERM)?;
        let mut child = self.child.take().ok_or_else(ended)?;
        let ending = timeout(Duration::from_secs(12), child.wait()).await;
        ending
            .map_err(|_late| io::Error::other("the target is still running 12 s after SIGTERM"))?
    }

    /// Sends it a signal, such as `Signal::STOP` or `Signal::CONT`.
    ///
    /// # Errors
    ///
    /// If it is not running.
    pub fn signal(&self, signal: Signal) -> io::Result<()> {
        let id = self.process_id().ok_or_else(ended)?;
        let id = i32::try_from(id).ok().and_then(Pid::from_raw).ok_or_else(ended)?;
        Ok(kill_process(id, signal)?)
    }

    /// Makes all of the target's file writes fail, as on a full disk, until its next start.
    ///
    /// # Errors
    ///
    /// If the listening process cannot be found, or the system has no such limit.
    #[cfg(target_os = "linux")]
    pub fn disk_full(&self) -> io::Result<()> {
        use rustix::process::{Resource, Rlimit, prlimit};
        let unknown = || io::Error::from(io::ErrorKind::Unsupported);
        let id = crate::nearby::listener(self.address).ok_or_else(unknown)?;
        let id = i32::try_from(id).ok().and_then(Pid::from_raw).ok_or_else(unknown)?;
        let limit = Rlimit { current: Some(0), maximum: Some(0) };
        prlimit(Some(id), Resource::Fsize, limit)?;
        Ok(())
    }

    /// Supported only on Linux.
    ///
    /// # Errors
    ///
    /// Always.
    #[cfg(not(target_os = "linux"))]
    pub fn disk_full(&self) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }

    /// Returns its process id while it runs.
    #[must_use]
    pub fn process_id(&self) -> Option<u32> {
        self.child.as_ref().and_then(Child::id)
    }
}

fn free_address() -> io::Result<SocketAddr> {
    listener()?.local_addr()
}

/// Listens on a loopback port below the ephemeral range, which starts at 32,768 (Linux) or 49,152
/// (RFC 6335). Those ports go to outgoing connections and to listeners on any port, such as the
/// suite's hosts, whose beacons would be mistaken for the target's.
pub(crate) fn listener() -> io::Result<TcpListener> {
    const FIRST: u16 = 20_000;
    const COUNT: u16 = 12_000;
    let mut random = std::hash::RandomState::new().build_hasher().finish();
    loop {
        let port = FIRST + (random % u64::from(COUNT)) as u16;
        random /= u64::from(COUNT);
        match TcpListener::bind((Ipv4Addr::LOCALHOST, port)) {
            Err(_) if random != 0 => {}
            found => return found,
        }
    }
}

fn ended() -> io::Error {
    io::Error::other("the target has exited")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn node_gets_all_settings_despite_overrides() {
        let hidden = settings(Some(Role::Node), &json!({"visibility": "nobody", "relays": []}));
        assert_eq!(hidden["visibility"], "nobody");
        assert_eq!(hidden["request_receipts"], true);
        assert!(hidden["relays"].is_array());
        let annex = include_str!("../../spec/annex-targets.md");
        for name in hidden.as_object().expect("an object").keys() {
            assert!(annex.contains(&format!("\"{name}\": ")), "{name}");
        }
        let relay = json!({"mailboxes": 2});
        assert_eq!(settings(Some(Role::Relay), &relay), relay);
    }
}
