//! Helper programs and traffic shaping.

use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use super::Problem;
use super::child::{DEFAULT_TIMEOUT, spawn_parent_bound};

/// The time that a full queue of a shaped link takes to drain.
pub(crate) const QUEUE_MS: u64 = 50;

/// Runs a command to completion and returns its output.
pub(crate) fn output(command: &mut Command) -> Result<String, Problem> {
    let program = command.get_program().display().to_string();
    let done = command.stdin(Stdio::null()).output();
    let done = done.map_err(|error| format!("cannot start {program}: {error}"))?;
    let stdout = String::from_utf8_lossy(&done.stdout);
    if done.status.success() {
        return Ok(stdout.into_owned());
    }
    let stderr = String::from_utf8_lossy(&done.stderr);
    Err(format!("{program}: {}", format!("{stdout}{stderr}").trim()))
}

/// Runs a shell command in this program's own namespace.
pub(crate) fn shell(line: &str) -> Result<String, Problem> {
    output(Command::new("sh").args(["-ec", line]))
}

/// Returns the path of a program that may be outside an ordinary user's `PATH`.
pub(crate) fn locate(program: &str, package: &str) -> Result<String, Problem> {
    let found = shell(&format!("PATH=$PATH:/usr/sbin:/sbin; command -v {program}"));
    let found = found.map_err(|_| format!("{program} is missing: install {package}"))?;
    Ok(found.trim().to_owned())
}

/// Returns the name of the bridge's end of the cable that `Host::join` creates.
pub(crate) fn port_name(bridge: u8, host: u8) -> String {
    format!("br{bridge}p{host}")
}

/// Returns the shell command that limits what an interface sends, counting Ethernet headers.
pub(crate) fn rate_limit(interface: &str, mbit: u64) -> Result<String, Problem> {
    // Four milliseconds of burst keep the rate when the timer is late.
    let burst = (mbit * 500).max(4096);
    let tc = locate("tc", "iproute2")?;
    Ok(format!(
        "{tc} qdisc add dev {interface} root tbf rate {mbit}mbit burst {burst} latency {QUEUE_MS}ms"
    ))
}

/// Polls until `is_met` returns true.
pub(crate) fn poll(
    what: &str,
    mut is_met: impl FnMut() -> Result<bool, Problem>,
) -> Result<(), Problem> {
    let deadline = Instant::now() + DEFAULT_TIMEOUT;
    while !is_met()? {
        if Instant::now() > deadline {
            return Err(format!("timed out waiting for {what}"));
        }
        std::thread::sleep(Duration::from_millis(20));
    }
    Ok(())
}

/// A server process. Killed on drop.
pub(crate) struct Server(std::process::Child);

impl Server {
    /// Spawns a command from `parent_bound_command` and waits until it listens on `port`.
    pub(crate) fn start(name: &str, command: &mut Command, port: u16) -> Result<Self, Problem> {
        let mut server = Self(spawn_parent_bound(command)?);
        let listening = format!(":{port:04X} 00000000:0000 0A");
        poll(name, || {
            if let Ok(Some(status)) = server.0.try_wait() {
                return Err(format!("{name} ended with {status}"));
            }
            let sockets = std::fs::read_to_string(format!("/proc/{}/net/tcp", server.pid()));
            Ok(sockets.is_ok_and(|sockets| sockets.contains(&listening)))
        })?;
        Ok(server)
    }

    pub(crate) fn pid(&self) -> u32 {
        self.0.id()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ended = self.0.kill();
        let _reaped = self.0.wait();
    }
}
