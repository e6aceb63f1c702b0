//! Drives a `tortalk run --json` child process line by line.

use std::collections::VecDeque;
use std::ffi::OsStr;
use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::{Path, PathBuf};
use std::process::{ChildStdin, Command, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use data_encoding::{BASE64, HEXLOWER};
use serde_json::{Value, json};
use tortalk_testkit::contains_bytes;

use super::Problem;

/// Default timeout, longer than any operation that will complete.
pub(crate) const DEFAULT_TIMEOUT: Duration = Duration::from_secs(30);

/// Polling interval for state that no event reports.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Returns a command that runs under `wrapper` and is killed when this program exits, for any
/// reason. For children that do not read standard input and so cannot see it close.
pub(crate) fn parent_bound_command<W: AsRef<OsStr>>(wrapper: &[W]) -> Command {
    let mut command = Command::new("setpriv");
    command.args(["--pdeathsig", "KILL", "--"]).args(wrapper);
    command
}

/// Spawns a command created by [`parent_bound_command`].
pub(crate) fn spawn_parent_bound(command: &mut Command) -> Result<std::process::Child, Problem> {
    let started = command.stdin(Stdio::null()).spawn();
    started.map_err(|error| format!("cannot start setpriv ({error}): install util-linux"))
}

/// The program under test.
#[derive(Clone)]
pub(crate) struct Program {
    pub(crate) path: PathBuf,
}

/// A profile in its own directory.
pub(crate) struct Profile {
    pub(crate) dir: PathBuf,
    pub(crate) address: String,
    pub(crate) identity: String,
}

/// A running node. Killed when dropped.
pub(crate) struct Child {
    process: std::process::Child,
    stdin: ChildStdin,
    lines: Receiver<Value>,
    events: VecDeque<Value>,
    next_id: u64,
    pub(crate) started: Instant,
}

impl Program {
    /// Creates a profile with the given `settings`.
    pub(crate) fn init(&self, dir: &Path, name: &str, settings: &str) -> Result<Profile, Problem> {
        self.run_json(dir, &["init", "--name", name])?;
        fs::write(dir.join("settings.toml"), settings)
            .map_err(|error| format!("{}: {error}", dir.display()))?;
        self.load_profile(dir)
    }

    /// Reads the profile in a directory.
    pub(crate) fn load_profile(&self, dir: &Path) -> Result<Profile, Problem> {
        let address = self.run_json(dir, &["address"])?;
        let field = |name: &str| {
            address
                .get(name)
                .and_then(Value::as_str)
                .map(str::to_owned)
                .ok_or_else(|| format!("`tortalk address --json` has no `{name}`: {address}"))
        };
        Ok(Profile {
            dir: dir.to_owned(),
            address: field("address")?,
            identity: field("identity")?,
        })
    }

    /// Runs a command to completion and returns the JSON object it printed.
    pub(crate) fn run_json(&self, dir: &Path, arguments: &[&str]) -> Result<Value, Problem> {
        let mut lines = self.run_json_lines(dir, arguments)?;
        lines.pop().ok_or_else(|| format!("tortalk {}: no output", arguments.join(" ")))
    }

    /// Runs a command to completion and returns the JSON lines it printed.
    pub(crate) fn run_json_lines(
        &self,
        dir: &Path,
        arguments: &[&str],
    ) -> Result<Vec<Value>, Problem> {
        let mut command = self.command(dir);
        let output = command.arg("--json").args(arguments).output();
        let output = output.map_err(|error| format!("{}: {error}", self.path.display()))?;
        if !output.status.success() {
            let stderr = String::from_utf8_lossy(&output.stderr);
            return Err(format!("tortalk {}: {}", arguments.join(" "), stderr.trim()));
        }
        serde_json::Deserializer::from_slice(&output.stdout)
            .into_iter()
            .collect::<Result<_, _>>()
            .map_err(|error| format!("tortalk {}: no JSON: {error}", arguments.join(" ")))
    }

    pub(crate) fn command(&self, dir: &Path) -> Command {
        let mut command = Command::new(&self.path);
        command.arg("--profile").arg(dir).stdin(Stdio::null());
        command
    }

    /// Starts the profile's node and waits until it reports that it is ready.
    pub(crate) fn run(&self, profile: &Profile) -> Result<Child, Problem> {
        self.run_under::<&str>(profile, &[])
    }

    /// Starts the node under a wrapper program, such as strace with its options.
    pub(crate) fn run_under<W: AsRef<OsStr>>(
        &self,
        profile: &Profile,
        wrapper: &[W],
    ) -> Result<Child, Problem> {
        let mut command = match wrapper.split_first() {
            Some((program, options)) => {
                let mut command = Command::new(program);
                command.args(options).arg(&self.path);
                command
            }
            None => Command::new(&self.path),
        };
        command.arg("--profile").arg(&profile.dir).args(["--json", "run"]);
        let mut child = Child::spawn(&mut command)?;
        child.wait_for("ready", |event| event["event"] == "ready")?;
        Ok(child)
    }
}

impl Child {
    /// Starts any program that reads and writes lines of JSON.
    pub(crate) fn spawn(command: &mut Command) -> Result<Self, Problem> {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::inherit());
        let started = Instant::now();
        let mut process = command.spawn().map_err(|error| format!("cannot start: {error}"))?;
        let (Some(stdin), Some(stdout)) = (process.stdin.take(), process.stdout.take()) else {
            return Err("the process has no pipes".to_owned());
        };
        let (sender, lines) = mpsc::channel();
        std::thread::spawn(move || {
            for line in BufReader::new(stdout).lines().map_while(Result::ok) {
                let Ok(value) = serde_json::from_str(&line) else { continue };
                if sender.send(value).is_err() {
                    return;
                }
            }
        });
        Ok(Self { process, stdin, lines, events: VecDeque::new(), next_id: 1, started })
    }

    pub(crate) fn pid(&self) -> u32 {
        self.process.id()
    }

    /// Sends a request and waits for its response.
    pub(crate) fn request(&mut self, request: Value) -> Result<Value, Problem> {
        let id = self.post(request)?;
        self.answer(id)
    }

    /// Sends a request without waiting, and returns the id of its response.
    pub(crate) fn post(&mut self, mut request: Value) -> Result<u64, Problem> {
        let id = self.next_id;
        self.next_id += 1;
        request["id"] = json!(id);
        let line = format!("{request}\n");
        self.stdin
            .write_all(line.as_bytes())
            .map_err(|error| format!("cannot send a request to the node: {error}"))?;
        Ok(id)
    }

    /// Repeats a request until `fits` returns a value, and returns that value.
    pub(crate) fn poll_until<T>(
        &mut self,
        what: &str,
        request: &Value,
        fits: impl Fn(&Value) -> Option<T>,
    ) -> Result<T, Problem> {
        self.poll_within(DEFAULT_TIMEOUT, what, request, fits)
    }

    /// The same, with an explicit timeout.
    pub(crate) fn poll_within<T>(
        &mut self,
        patience: Duration,
        what: &str,
        request: &Value,
        fits: impl Fn(&Value) -> Option<T>,
    ) -> Result<T, Problem> {
        let deadline = Instant::now() + patience;
        loop {
            let answer = self.request(request.clone())?;
            if let Some(found) = fits(&answer) {
                return Ok(found);
            }
            if Instant::now() > deadline {
                return Err(format!("timed out waiting for {what}; last response: {answer}"));
            }
            std::thread::sleep(POLL_INTERVAL);
        }
    }

    fn answer(&mut self, id: u64) -> Result<Value, Problem> {
        let answer = self.wait_for("the response to a request", |line| line["id"] == id)?;
        match answer.get("ok") {
            Some(ok) => Ok(ok.clone()),
            None => Err(format!("the node refused: {}", answer["error"]["message"])),
        }
    }

    /// Waits for the first buffered or new line that matches, and removes it.
    pub(crate) fn wait_for(
        &mut self,
        what: &str,
        fits: impl Fn(&Value) -> bool,
    ) -> Result<Value, Problem> {
        self.wait_within(DEFAULT_TIMEOUT, what, fits)
    }

    /// The same, with an explicit timeout.
    pub(crate) fn wait_within(
        &mut self,
        patience: Duration,
        what: &str,
        fits: impl Fn(&Value) -> bool,
    ) -> Result<Value, Problem> {
        if let Some(at) = self.events.iter().position(&fits)
            && let Some(event) = self.events.remove(at)
        {
            return Ok(event);
        }
        let deadline = Instant::now() + patience;
        loop {
            let left = deadline.saturating_duration_since(Instant::now());
            match self.lines.recv_timeout(left) {
                Ok(line) if fits(&line) => return Ok(line),
                Ok(line) => self.events.push_back(line),
                Err(RecvTimeoutError::Timeout) => {
                    return Err(format!("timed out waiting for {what}"));
                }
                Err(RecvTimeoutError::Disconnected) => {
                    return Err(format!("the node exited while waiting for {what}"));
                }
            }
        }
    }

    /// Returns all of the node's output that has not been consumed.
    pub(crate) fn drain(&mut self) -> Vec<Value> {
        self.events.extend(self.lines.try_iter());
        self.events.drain(..).collect()
    }

    /// Kills the process without warning, and returns its remaining lines.
    pub(crate) fn kill(mut self) -> Result<Vec<Value>, Problem> {
        self.process.kill().map_err(|error| format!("cannot kill: {error}"))?;
        self.process.wait().map_err(|error| format!("cannot wait: {error}"))?;
        // The reader stops when the pipe closes, so this collects all output.
        let rest: Vec<Value> = self.lines.iter().collect();
        self.events.extend(rest);
        Ok(self.events.drain(..).collect())
    }

    /// Asks the node to stop and waits for it to exit.
    pub(crate) fn stop(mut self) -> Result<(), Problem> {
        self.post(json!({"do": "stop"}))?;
        self.process.wait().map_err(|error| format!("cannot wait: {error}"))?;
        Ok(())
    }
}

impl Drop for Child {
    fn drop(&mut self) {
        // Both calls fail if the process has already exited, which is fine.
        let _ended = self.process.kill();
        let _reaped = self.process.wait();
    }
}

/// Makes two nodes mutual contacts and waits until they are linked.
pub(crate) fn befriend(
    a: (&mut Child, &Profile),
    b: (&mut Child, &Profile),
) -> Result<(), Problem> {
    a.0.request(json!({"do": "add", "address": b.1.address, "name": "other"}))?;
    b.0.request(json!({"do": "add", "address": a.1.address, "name": "other"}))?;
    // Once a first message is delivered each way, both have the other's card.
    for child in [a.0, b.0] {
        let queued = child.request(json!({"do": "send", "to": "other", "text": "warm-up"}))?;
        wait_delivered(child, &queued["message_id"])?;
    }
    Ok(())
}

/// Exchanges two nodes' cards out of band; they need not be linked.
pub(crate) fn exchange_cards(
    (a, a_name): (&mut Child, &str),
    (b, b_name): (&mut Child, &str),
) -> Result<(), Problem> {
    let (card_a, card_b) = (own_card(a)?, own_card(b)?);
    a.request(json!({"do": "import", "card": card_b, "name": b_name}))?;
    b.request(json!({"do": "import", "card": card_a, "name": a_name}))?;
    Ok(())
}

pub(crate) fn own_card(child: &mut Child) -> Result<Value, Problem> {
    Ok(child.request(json!({"do": "own_card"}))?["card"].clone())
}

/// Waits until a node's card lists the relay at `host`, which means that the node is registered
/// there.
pub(crate) fn wait_registered(child: &mut Child, host: &str) -> Result<(), Problem> {
    wait_card_lists_relay(child, host.as_bytes())
}

/// The same by the relay's hex key, because a card has no host name for an onion service.
pub(crate) fn wait_registered_by_key(child: &mut Child, key: &str) -> Result<(), Problem> {
    let key = HEXLOWER.decode(key.as_bytes()).map_err(|error| format!("no relay key: {error}"))?;
    wait_card_lists_relay(child, &key)
}

fn wait_card_lists_relay(child: &mut Child, by: &[u8]) -> Result<(), Problem> {
    child.poll_until("a card that names the relay", &json!({"do": "own_card"}), |answer| {
        let card = BASE64.decode(answer["card"].as_str()?.as_bytes()).ok()?;
        contains_bytes(&card, by).then_some(())
    })
}

pub(crate) fn wait_delivered(child: &mut Child, message_id: &Value) -> Result<(), Problem> {
    let delivered = |line: &Value| {
        line["event"] == "state"
            && line["message_id"] == *message_id
            && line["state"] == "delivered"
    };
    child.wait_for("delivery", delivered).map(|_| ())
}

/// Settings that confine a node to loopback, with beacons as the only discovery.
pub(crate) const LOOPBACK: &str =
    "[network]\ninterfaces = [\"lo\"]\nbeacons = true\nmdns = false\n";
