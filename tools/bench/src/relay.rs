//! Runs a `tortalk-relay` child process.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;

use clap::Args;

use super::child::{DEFAULT_TIMEOUT, parent_bound_command, spawn_parent_bound};
use super::{Problem, build};

#[derive(Args, Clone)]
pub(crate) struct RelayBuild {
    /// Use this relay binary instead of building one
    #[arg(long, value_name = "PATH")]
    pub(crate) relay_binary: Option<PathBuf>,
}

impl RelayBuild {
    /// Builds the relay in release mode, unless a binary was given.
    pub(crate) fn program(&self) -> Result<PathBuf, Problem> {
        match &self.relay_binary {
            Some(path) => Ok(path.clone()),
            None => build("tortalk-relay"),
        }
    }
}

/// A relay with its directory. Killed on drop.
pub(crate) struct Relay {
    program: PathBuf,
    dir: PathBuf,
    wrapper: Vec<String>,
    listen: String,
    /// The hex key that clients pin.
    pub(crate) key: String,
    process: Option<Child>,
    metrics: Option<SocketAddr>,
}

impl Relay {
    /// Initialises a relay that will listen on `listen`, running under `wrapper` unless that is
    /// empty.
    pub(crate) fn init(
        program: &Path,
        dir: &Path,
        listen: &str,
        wrapper: Vec<String>,
    ) -> Result<Self, Problem> {
        let output = Command::new(program).arg("init").arg("--data").arg(dir).output();
        let output = output.map_err(|error| format!("{}: {error}", program.display()))?;
        let said = String::from_utf8_lossy(&output.stdout);
        let key = said.trim().strip_prefix("key ").ok_or_else(|| {
            format!("tortalk-relay init: {}", String::from_utf8_lossy(&output.stderr).trim())
        })?;
        Ok(Self {
            program: program.to_owned(),
            dir: dir.to_owned(),
            wrapper,
            listen: listen.to_owned(),
            key: key.to_owned(),
            process: None,
            metrics: None,
        })
    }

    /// Initialises a relay that listens only on an onion service.
    pub(crate) fn init_onion(
        program: &Path,
        dir: &Path,
        wrapper: Vec<String>,
    ) -> Result<Self, Problem> {
        Self::init(program, dir, "", wrapper)
    }

    /// Returns the settings for a node that uses this relay.
    pub(crate) fn settings(&self) -> String {
        format!(
            "[[relays]]\nurl = \"http://{}\"\nkey = \"{}\"\ninsecure = true\n",
            self.listen, self.key
        )
    }

    fn is_onion(&self) -> bool {
        self.listen.is_empty() || self.listen.contains(".onion:")
    }

    /// Starts the relay and waits until it listens.
    pub(crate) fn start(&mut self) -> Result<(), Problem> {
        let mut command = parent_bound_command(&self.wrapper);
        command.arg(&self.program).arg("run").arg("--data").arg(&self.dir);
        if let Some((ip, _)) = self.listen.rsplit_once(':').filter(|_| !self.is_onion()) {
            command.args(["--listen", &self.listen]);
            // All clients share one address, and the per-address limit is not under test.
            command.args(["--shared-source", ip]);
            command.args(["--metrics", &format!("{ip}:0")]);
        } else {
            command.arg("--onion");
        }
        let mut process = spawn_parent_bound(command.stdout(Stdio::piped()).stderr(Stdio::null()))?;
        let stdout = process.stdout.take().ok_or("the relay has no output")?;
        self.process = Some(process);
        let (sender, lines) = mpsc::channel();
        std::thread::spawn(move || {
            for line in BufReader::new(stdout).lines().map_while(Result::ok) {
                if sender.send(line).is_err() {
                    return;
                }
            }
        });
        loop {
            let line = lines
                .recv_timeout(DEFAULT_TIMEOUT)
                .map_err(|_| "the relay did not start listening".to_owned())?;
            if let Some(address) = line.strip_prefix("metrics ") {
                self.metrics = address.parse().ok();
            }
            if let Some(at) = line.strip_prefix("listening ") {
                if self.is_onion() {
                    self.listen = at.to_owned();
                }
                return Ok(());
            }
        }
    }

    /// Kills the process without warning.
    pub(crate) fn kill(&mut self) -> Result<(), Problem> {
        let mut process = self.process.take().ok_or("the relay is not running")?;
        process.kill().map_err(|error| format!("cannot kill: {error}"))?;
        process.wait().map_err(|error| format!("cannot wait: {error}"))?;
        Ok(())
    }

    /// Reads one of the relay's counters.
    pub(crate) fn counter(&self, name: &str) -> Result<u64, Problem> {
        let address = self.metrics.ok_or("the relay has no counters")?;
        let asked = || -> std::io::Result<String> {
            let mut stream = TcpStream::connect_timeout(&address, DEFAULT_TIMEOUT)?;
            stream.set_read_timeout(Some(DEFAULT_TIMEOUT))?;
            stream.write_all(b"GET / HTTP/1.0\r\n\r\n")?;
            let mut text = String::new();
            stream.read_to_string(&mut text)?;
            Ok(text)
        };
        let text = asked().map_err(|error| format!("the relay's counters: {error}"))?;
        let wanted = format!("tortalk_relay_{name} ");
        text.lines()
            .find_map(|line| line.strip_prefix(&wanted)?.parse().ok())
            .ok_or_else(|| format!("the relay has no counter {name}"))
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        if let Some(mut process) = self.process.take() {
            let _ended = process.kill();
            let _reaped = process.wait();
        }
    }
}
