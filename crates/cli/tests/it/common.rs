//! Helpers that run the real binary on temporary profiles.

pub(crate) mod disk;
pub(crate) mod fake_clock;

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use serde_json::{Value, json};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::{self, Argon2Cost, Passphrase};

/// Timeout for waits; long enough for a busy host.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(120);

/// Settings that restrict a node to loopback and disable discovery.
pub(crate) const ISOLATED_SETTINGS: &str =
    "[network]\ninterfaces = [\"lo\"]\nbeacons = false\nmdns = false\n";

/// A temporary home directory.
pub(crate) struct Home {
    folder: tempfile::TempDir,
    /// The library that fakes the clock of its programs, and their offset in seconds.
    clock: Option<(PathBuf, i64)>,
}

/// A command's exit code and output.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Outcome {
    pub(crate) code: Option<i32>,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl Home {
    pub(crate) fn new() -> Self {
        Self { folder: tempfile::tempdir().unwrap(), clock: None }
    }

    /// Makes the clock of all its programs continue from this time.
    pub(crate) fn at_time(self, time: SystemTime) -> Self {
        let seconds =
            |time: SystemTime| time.duration_since(UNIX_EPOCH).unwrap().as_secs().cast_signed();
        let offset_s = seconds(time) - seconds(SystemTime::now());
        Self { clock: Some((fake_clock::build_fake_clock(self.path()), offset_s)), ..self }
    }

    pub(crate) fn path(&self) -> &Path {
        self.folder.path()
    }

    /// Creates an initialised profile, isolated on loopback.
    pub(crate) fn profile(&self, name: &str) -> Profile<'_> {
        let profile = self.folder(name);
        profile.run(&["init", "--name", name]).ok();
        profile
    }

    /// Creates a profile directory with only settings.
    pub(crate) fn folder(&self, name: &str) -> Profile<'_> {
        let dir = self.path().join(name);
        fs::create_dir_all(&dir).unwrap();
        fs::write(dir.join("settings.toml"), ISOLATED_SETTINGS).unwrap();
        Profile::of(self, dir)
    }

    /// Returns a command for the binary, isolated from the tester's environment.
    pub(crate) fn command(&self, arguments: &[&str]) -> Command {
        self.command_of(Path::new(env!("CARGO_BIN_EXE_tortalk")), arguments)
    }

    pub(crate) fn command_of(&self, program: &Path, arguments: &[&str]) -> Command {
        let mut command = Command::new(program);
        for variable in [
            "TORTALK_PROFILE",
            "TORTALK_PASSPHRASE_FILE",
            "NO_COLOR",
            "RUST_LOG",
            "XDG_CONFIG_HOME",
        ] {
            command.env_remove(variable);
        }
        command
            .args(arguments)
            .current_dir(self.path())
            .env("HOME", self.path())
            .env("XDG_DATA_HOME", self.path().join("data"))
            .env("DBUS_SESSION_BUS_ADDRESS", format!("unix:path={}/bus", self.path().display()))
            .env("TZ", "UTC0")
            .stdin(Stdio::null());
        match &self.clock {
            Some((library, offset_s)) => fake_clock::with_fake_clock(command, library, *offset_s),
            None => command,
        }
    }

    pub(crate) fn run(&self, arguments: &[&str]) -> Outcome {
        Outcome::of(self.command(arguments))
    }
}

/// A profile directory.
pub(crate) struct Profile<'h> {
    home: &'h Home,
    pub(crate) dir: PathBuf,
    /// The binary that runs its commands.
    program: PathBuf,
}

impl<'h> Profile<'h> {
    /// Refers to a directory that may not exist.
    pub(crate) fn at(home: &'h Home, name: &str) -> Self {
        Self::of(home, home.path().join(name))
    }

    pub(crate) fn of(home: &'h Home, dir: PathBuf) -> Self {
        Self { home, dir, program: env!("CARGO_BIN_EXE_tortalk").into() }
    }

    /// Uses another build of the binary.
    pub(crate) fn run_by(self, program: &Path) -> Self {
        Self { program: program.to_owned(), ..self }
    }
}

impl Profile<'_> {
    /// Sets a passphrase with minimal key derivation cost. One set by the binary takes half a
    /// second on each open.
    pub(crate) fn set_cheap_passphrase(&self, text: &str) {
        self.put_cheaply(None, text);
    }

    /// Asserts that this is the passphrase, and lowers its key derivation cost to the minimum.
    pub(crate) fn has_passphrase(&self, text: &str) {
        assert!(profile::open(&self.dir, None).is_err(), "it opens without one");
        self.put_cheaply(Passphrase::new(text.into()), text);
    }

    fn put_cheaply(&self, old: Option<Passphrase>, new: &str) {
        let profile = profile::open(&self.dir, old.as_ref()).unwrap();
        let new = Passphrase::new(new.into());
        profile
            .replace_passphrase(new.as_ref(), Argon2Cost::MIN, &mut OsEntropy, &mut |_| {})
            .unwrap();
    }

    pub(crate) fn arguments<'a>(&'a self, arguments: &[&'a str]) -> Vec<&'a str> {
        let mut all = vec!["--profile", self.dir.to_str().unwrap()];
        all.extend(arguments);
        all
    }

    pub(crate) fn command(&self, arguments: &[&str]) -> Command {
        self.home.command_of(&self.program, &self.arguments(arguments))
    }

    pub(crate) fn run(&self, arguments: &[&str]) -> Outcome {
        Outcome::of(self.command(arguments))
    }

    pub(crate) fn run_with_input(&self, arguments: &[&str], input: &[u8]) -> Outcome {
        let mut command = self.command(arguments);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().unwrap();
        // A process that reads nothing closes its end.
        let _unread = child.stdin.take().unwrap().write_all(input);
        Outcome::wait_for(child)
    }

    /// Runs a command and returns its JSON objects, one per line.
    pub(crate) fn json(&self, arguments: &[&str]) -> Vec<Value> {
        let mut all = arguments.to_vec();
        all.push("--json");
        let outcome = self.run(&all).ok();
        outcome.stdout.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }

    /// Sends a text, waits for its delivery and returns its short id.
    pub(crate) fn send(&self, who: &str, text: &str) -> String {
        let sent = self.json(&["send", who, text, "--wait", "100"]);
        sent[0]["message_id"].as_str().unwrap()[..8].to_owned()
    }

    /// Returns the short id of the last message stored.
    pub(crate) fn last_id(&self) -> String {
        self.json(&["history", "--limit", "1"])[0]["message_id"].as_str().unwrap()[..8].to_owned()
    }

    /// Returns the texts in the history, oldest first.
    pub(crate) fn texts(&self) -> Vec<String> {
        let history = self.json(&["history"]);
        history.iter().filter_map(|line| Some(line["text"].as_str()?.to_owned())).collect()
    }

    pub(crate) fn address(&self) -> String {
        self.run(&["address"]).ok().stdout.trim().to_owned()
    }

    pub(crate) fn identity(&self) -> String {
        self.json(&["address"])[0]["identity"].as_str().unwrap().to_owned()
    }

    pub(crate) fn add(&self, other: &Profile<'_>, name: &str) {
        self.run(&["contacts", "add", &other.address(), "--name", name]).ok();
    }

    /// Rewrites the settings: the isolated defaults plus `more`.
    pub(crate) fn settings(&self, more: &str) {
        fs::write(self.dir.join("settings.toml"), format!("{ISOLATED_SETTINGS}{more}")).unwrap();
    }

    /// Rewrites the settings so that the profile dials only this node.
    pub(crate) fn dials(&self, node: &RunningNode) {
        self.settings(&format!("peers = [\"127.0.0.1:{}\"]\n", node.port));
    }

    /// Starts a node on the profile.
    pub(crate) fn start(&self) -> RunningNode {
        self.start_with(&["run", "--json"])
    }

    pub(crate) fn start_with(&self, arguments: &[&str]) -> RunningNode {
        RunningNode::start(self.command(arguments))
    }

    /// Returns the contents of every file, except those that belong to a running process.
    pub(crate) fn files(&self) -> BTreeMap<PathBuf, Vec<u8>> {
        let mut files = BTreeMap::new();
        collect(&self.dir, &mut files);
        files
    }
}

pub(crate) fn collect(dir: &Path, files: &mut BTreeMap<PathBuf, Vec<u8>>) {
    for entry in fs::read_dir(dir).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_str().unwrap();
        if path.is_dir() {
            collect(&path, files);
        } else if !matches!(name, "lock" | "control.sock") && !name.ends_with("-shm") {
            let bytes = fs::read(&path).unwrap();
            // An empty write-ahead log is equivalent to none.
            if !(name.ends_with("-wal") && bytes.is_empty()) {
                files.insert(path.clone(), bytes);
            }
        }
    }
}

impl Outcome {
    /// Runs a command to completion.
    #[track_caller]
    pub(crate) fn of(mut command: Command) -> Self {
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        Self::wait_for(command.spawn().unwrap())
    }

    /// Waits for a process, with a timeout.
    #[track_caller]
    pub(crate) fn wait_for(child: Child) -> Self {
        let pid = rustix::process::Pid::from_child(&child);
        let (sender, output) = channel();
        std::thread::spawn(move || sender.send(child.wait_with_output()));
        let Ok(output) = output.recv_timeout(TIMEOUT) else {
            // It has not been reaped, so the process id is still its own.
            let _ended = rustix::process::kill_process(pid, rustix::process::Signal::KILL);
            panic!("the program does not end");
        };
        let output = output.unwrap();
        Self {
            code: output.status.code(),
            stdout: String::from_utf8(output.stdout).unwrap(),
            stderr: String::from_utf8(output.stderr).unwrap(),
        }
    }

    /// Asserts success with empty stderr.
    #[track_caller]
    pub(crate) fn ok(self) -> Self {
        assert_eq!((self.code, &*self.stderr), (Some(0), ""), "{}", self.stdout);
        self
    }

    /// Asserts failure with this exit code and error line.
    #[track_caller]
    pub(crate) fn fails(&self, code: i32, line: &str) {
        assert_eq!((self.code, &*self.stderr), (Some(code), &*format!("tortalk: {line}\n")));
    }
}

/// Returns two mutual contacts. Bob's node is running, and Alice's settings name its port.
pub(crate) fn two_contacts(home: &Home) -> (Profile<'_>, Profile<'_>, RunningNode) {
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    let node = bob.start();
    alice.dials(&node);
    (alice, bob, node)
}

/// Like [`two_contacts`], with Alice's node also running and linked. Bob's node is the last value.
pub(crate) fn linked(home: &Home) -> (Profile<'_>, Profile<'_>, RunningNode, RunningNode) {
    let (alice, bob, of_bob) = two_contacts(home);
    let of_alice = alice.start();
    of_alice.event("peer_up");
    (alice, bob, of_alice, of_bob)
}

/// Like [`two_contacts`], but the two do not know each other.
pub(crate) fn strangers(home: &Home) -> (Profile<'_>, Profile<'_>, RunningNode) {
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    let node = bob.start();
    alice.dials(&node);
    (alice, bob, node)
}

/// Polls until a condition is true.
#[track_caller]
pub(crate) fn wait_until(what: &str, mut is_so: impl FnMut() -> bool) {
    let until = Instant::now() + TIMEOUT;
    while !is_so() {
        assert!(Instant::now() < until, "timed out waiting for {what}");
        std::thread::sleep(Duration::from_millis(50));
    }
}

/// Returns the exit code of a process that is about to exit.
#[track_caller]
pub(crate) fn wait_for_exit(child: &mut Child) -> Option<i32> {
    let until = Instant::now() + TIMEOUT;
    loop {
        if let Some(status) = child.try_wait().unwrap() {
            return status.code();
        }
        assert!(Instant::now() < until, "the program does not end");
        std::thread::sleep(Duration::from_millis(2));
    }
}

/// A child process that is killed when dropped.
pub(crate) struct ChildGuard(pub(crate) Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        // It may already have exited.
        let _ended = self.0.kill();
        let _ended = self.0.wait();
    }
}

/// `tortalk run --json`; killed when dropped.
pub(crate) struct RunningNode {
    child: ChildGuard,
    pub(crate) stdin: Option<ChildStdin>,
    lines: Receiver<Value>,
    pub(crate) port: u16,
    pub(crate) instance: String,
    last_id: u64,
}

impl RunningNode {
    pub(crate) fn start(mut command: Command) -> Self {
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.spawn().unwrap();
        let stdout = BufReader::new(child.stdout.take().unwrap());
        let (sender, lines) = channel();
        std::thread::spawn(move || {
            for line in stdout.lines().map_while(Result::ok) {
                if sender.send(serde_json::from_str(&line).unwrap()).is_err() {
                    return;
                }
            }
        });
        let stdin = child.stdin.take();
        let instance = String::new();
        let mut running =
            Self { child: ChildGuard(child), stdin, lines, port: 0, instance, last_id: 0 };
        let ready = running.event("ready");
        running.port = ready["port"].as_u64().unwrap().try_into().unwrap();
        running.instance = ready["instance"].as_str().unwrap().to_owned();
        running
    }

    pub(crate) fn pid(&self) -> u32 {
        self.child.0.id()
    }

    /// Returns the next matching line, discarding earlier ones.
    #[track_caller]
    pub(crate) fn line(&self, what: &str, mut wanted: impl FnMut(&Value) -> bool) -> Value {
        let until = Instant::now() + TIMEOUT;
        loop {
            let left = until.saturating_duration_since(Instant::now());
            match self.lines.recv_timeout(left) {
                Ok(line) if wanted(&line) => return line,
                Ok(_) => {}
                Err(RecvTimeoutError::Timeout) => panic!("no {what}"),
                Err(RecvTimeoutError::Disconnected) => panic!("ended without {what}"),
            }
        }
    }

    #[track_caller]
    pub(crate) fn event(&self, name: &str) -> Value {
        self.line(name, |line| line["event"] == name)
    }

    /// Returns all remaining lines, once the process has exited.
    pub(crate) fn rest(&self) -> Vec<Value> {
        self.lines.iter().collect()
    }

    /// Sends a request and returns the response, `ok` or `error`.
    #[track_caller]
    pub(crate) fn request(&mut self, mut request: Value) -> Value {
        self.last_id += 1;
        request["id"] = json!(self.last_id);
        writeln!(self.stdin.as_mut().unwrap(), "{request}").unwrap();
        self.line("answer", |line| line["id"] == self.last_id)
    }

    pub(crate) fn signal(&self, signal: rustix::process::Signal) {
        let pid = rustix::process::Pid::from_child(&self.child.0);
        rustix::process::kill_process(pid, signal).unwrap();
    }

    /// Stops the node as a service manager would, and returns its exit code.
    pub(crate) fn stop(&mut self) -> Option<i32> {
        self.signal(rustix::process::Signal::TERM);
        self.wait()
    }

    pub(crate) fn wait(&mut self) -> Option<i32> {
        wait_for_exit(&mut self.child.0)
    }

    pub(crate) fn has_ended(&mut self) -> bool {
        self.child.0.try_wait().unwrap().is_some()
    }
}
