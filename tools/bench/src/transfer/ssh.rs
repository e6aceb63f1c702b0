//! An OpenSSH server with throw-away keys, and the commands that copy a file to it.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use super::super::child::parent_bound_command;
use super::super::system::{Server, locate, output, poll, shell};
use super::super::{Problem, argument, files};
use super::usage;

pub(crate) const PORT: u16 = 2222;

/// A program that copies files over SSH.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Client {
    Scp,
    ScpAesGcm,
    Rsync,
}

impl Client {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Scp => "scp",
            Self::ScpAesGcm => "scp, AES-GCM",
            Self::Rsync => "rsync",
        }
    }
}

/// A running server. It reads neither the system's nor the user's SSH configuration or keys.
pub(crate) struct Sshd {
    _server: Server,
    pid: u32,
    client_config: PathBuf,
}

impl Sshd {
    /// Starts a server under `wrapper` that listens on `address` and keeps its files in `dir`.
    /// Clients reach it at `public`.
    pub(crate) fn start(
        dir: &Path,
        address: &str,
        public: &str,
        wrapper: &[String],
    ) -> Result<Self, Problem> {
        let sshd = locate("sshd", "openssh-server")?;
        let (uid, gid) = (outer_id("uid_map")?, outer_id("gid_map")?);
        configure(dir, address, public, shell(&format!("id -un {uid}"))?.trim())?;
        let mut command = parent_bound_command(wrapper);
        // As the first process of a PID namespace, sshd reaps every descendant and so is charged
        // its CPU time. All of them end with it.
        command.args(["unshare", "--pid", "--kill-child"]);
        if uid == "0" {
            // Root's sshd needs /run/sshd, which exists only while the system's service runs.
            let script = "mount -t tmpfs -o mode=755 tmpfs /run; mkdir /run/sshd; exec \"$@\"";
            command.args(["--mount", "sh", "-ec", script, "sh"]);
        } else {
            // Root of a user namespace cannot switch to another user, which root's sshd would do.
            command.args(["--map-user", &uid, "--map-group", &gid]);
        }
        command.args([&sshd, "-D", "-e", "-f"]).arg(dir.join("sshd_config"));
        let server = Server::start("sshd", &mut command, PORT)?;
        let pid = usage::children(server.pid())?.pop().ok_or("sshd has ended")?;
        Ok(Self { _server: server, pid, client_config: dir.join("ssh_config") })
    }

    /// Returns the command that copies `source` to `copy` at the server.
    pub(crate) fn copy_command(
        &self,
        client: Client,
        wrapper: &[String],
        source: &Path,
        copy: &Path,
    ) -> Command {
        let config = argument(&self.client_config);
        let mut command = parent_bound_command(wrapper);
        match client {
            Client::Scp => command.args(["scp", "-F", &config]),
            Client::ScpAesGcm => command.args(["scp", "-F", &config, "-caes128-gcm@openssh.com"]),
            Client::Rsync => command.args(["rsync", "-e", &format!("ssh -F '{config}'")]),
        };
        command.arg(source).arg(format!("server:{}", copy.display()));
        command
    }

    /// Waits until all sessions have ended, and returns the CPU time used so far.
    pub(super) fn cpu(&self) -> Result<Duration, Problem> {
        poll("the end of sshd's sessions", || Ok(usage::children(self.pid)?.is_empty()))?;
        usage::cpu(self.pid)
    }
}

/// Returns the name and version of OpenSSH.
pub(crate) fn version() -> Result<String, Problem> {
    locate("scp", "openssh-client")?;
    Ok(shell("ssh -V 2>&1")?.split([' ', ',']).next().unwrap_or_default().to_owned())
}

fn configure(dir: &Path, address: &str, public: &str, user: &str) -> Result<(), Problem> {
    files::create_dir(dir)?;
    for key in ["host_key", "user_key"] {
        let options = ["-q", "-t", "ed25519", "-N", "", "-f"];
        output(Command::new("ssh-keygen").args(options).arg(dir.join(key)))?;
    }
    let host_key = std::fs::read_to_string(dir.join("host_key.pub"));
    let host_key = host_key.map_err(|error| format!("the host key: {error}"))?;
    files::write(&dir.join("known_hosts"), format!("[{public}]:{PORT} {host_key}"))?;
    let at = dir.display();
    // With another home directory, the user's shell start-up files are not charged to the tools.
    let server = format!(
        "ListenAddress {address}:{PORT}\nHostKey \"{at}/host_key\"\nPidFile none\nLogLevel FATAL\n\
         AuthorizedKeysFile \"{at}/user_key.pub\"\nAuthenticationMethods publickey\n\
         StrictModes no\nPermitUserRC no\nSetEnv \"HOME={at}\"\n\
         Subsystem sftp /usr/lib/openssh/sftp-server\n"
    );
    files::write(&dir.join("sshd_config"), server)?;
    let client = format!(
        "HostName {public}\nPort {PORT}\nUser {user}\nBatchMode yes\nServerAliveInterval 30\n\
         IdentityFile \"{at}/user_key\"\nIdentitiesOnly yes\nIdentityAgent none\n\
         UserKnownHostsFile \"{at}/known_hosts\"\nGlobalKnownHostsFile none\n"
    );
    files::write(&dir.join("ssh_config"), client)
}

/// Returns the id that root of this user namespace has outside it.
fn outer_id(map: &str) -> Result<String, Problem> {
    let path = format!("/proc/self/{map}");
    let text = std::fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))?;
    text.split_whitespace().nth(1).map(str::to_owned).ok_or_else(|| format!("{path} is empty"))
}
