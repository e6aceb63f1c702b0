//! The demo's relay: a directory and a process.

use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::Stdio;

use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::{Child, Command};
use tokio::time::timeout;

use super::actor::{Problem, STEP_TIMEOUT};

pub(super) struct Relay {
    program: PathBuf,
    pub(super) dir: PathBuf,
    pub(super) address: SocketAddr,
    /// Its public key in hex.
    pub(super) key: String,
    running: Option<Child>,
}

impl Relay {
    /// Creates the relay's directory and key without starting it.
    pub(super) async fn new(folder: &Path) -> Result<Self, Problem> {
        let program = beside_this_program()?;
        let dir = folder.join("relay");
        let init = Command::new(&program)
            .arg("init")
            .arg("--data")
            .arg(&dir)
            .output()
            .await
            .map_err(|error| format!("cannot start {}: {error}", program.display()))?;
        if !init.status.success() {
            return Err("cannot create the relay's data directory".to_owned());
        }
        let key =
            String::from_utf8_lossy(&init.stdout).trim().trim_start_matches("key ").to_owned();
        // Choose a free port once, so that it stays the same after a kill.
        let address = TcpListener::bind(("127.0.0.1", 0))
            .and_then(|listener| listener.local_addr())
            .map_err(|error| format!("no free port on loopback: {error}"))?;
        Ok(Self { program, dir, address, key, running: None })
    }

    /// Starts the relay and waits until it is listening.
    pub(super) async fn start(&mut self) -> Result<(), Problem> {
        let mut process = Command::new(&self.program)
            .arg("run")
            .arg("--data")
            .arg(&self.dir)
            .arg("--listen")
            .arg(self.address.to_string())
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .map_err(|error| format!("cannot start the relay: {error}"))?;
        let output = process.stdout.take().ok_or("cannot read the relay's output")?;
        let mut lines = BufReader::new(output).lines();
        let listening = async {
            while let Ok(Some(line)) = lines.next_line().await {
                if line.starts_with("listening") {
                    return true;
                }
            }
            false
        };
        if !timeout(STEP_TIMEOUT, listening).await.unwrap_or(false) {
            return Err("the relay did not start listening".to_owned());
        }
        self.running = Some(process);
        Ok(())
    }

    /// Kills the process, like a power failure.
    pub(super) async fn kill(&mut self) -> Result<(), Problem> {
        let mut process = self.running.take().ok_or("no relay is running")?;
        process.kill().await.map_err(|error| format!("the relay: {error}"))
    }

    /// Returns the node settings that select this relay.
    pub(super) fn settings(&self) -> String {
        format!("\n[[relays]]\nurl = \"http://{}\"\nkey = \"{}\"\n", self.address, self.key)
    }
}

/// Returns the path of `tortalk-relay` next to the current executable.
fn beside_this_program() -> Result<PathBuf, Problem> {
    let this = std::env::current_exe()
        .map_err(|error| format!("cannot locate this executable: {error}"))?;
    let name = format!("tortalk-relay{}", std::env::consts::EXE_SUFFIX);
    let program = this.with_file_name(name);
    if program.is_file() {
        return Ok(program);
    }
    Err(format!(
        "{} not found: build it with `cargo build --release --bin tortalk-relay`, or run only the \
         first part with `tortalk demo --lan`",
        program.display()
    ))
}
