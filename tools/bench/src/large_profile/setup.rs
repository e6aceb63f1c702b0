//! The processes of one build: Alice with the large profile, Bob and their relay.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use super::Options;
use crate::Problem;
use crate::child::{Child, LOOPBACK, Program, exchange_cards, wait_registered};
use crate::hosts::Host;
use crate::relay::Relay;
use crate::system::output;

/// The thread counts as idle after this long without CPU use.
const IDLE_AFTER: Duration = Duration::from_millis(50);
/// The relay's listen address.
const HOST: &str = "127.0.0.1";
const PORT: u16 = 45_890;

/// The programs of one build.
pub(super) struct Programs {
    pub(super) node: Program,
    pub(super) relay: PathBuf,
    /// The node crate's `large_profile` example.
    pub(super) generator: PathBuf,
}

pub(super) struct Setup {
    pub(super) alice: Child,
    pub(super) bob: Child,
    /// Alice's engine thread.
    pub(super) engine: Engine,
    pub(super) store_bytes: u64,
    /// The time until Alice was ready.
    pub(super) start_time: Duration,
    /// Her engine's CPU time until it was first idle.
    pub(super) background_time: Duration,
    _relay: Relay,
    /// A network of its own keeps the nodes of another build from linking with these.
    _host: Host,
}

impl Setup {
    /// Generates the profiles in the new directory `folder`, and starts the processes.
    pub(super) fn start(
        programs: &Programs,
        options: &Options,
        folder: &Path,
    ) -> Result<Self, Problem> {
        crate::files::create_dir(folder)?;
        let (node, host) = (&programs.node, Host::new()?);
        let listen = format!("{HOST}:{PORT}");
        let mut relay =
            Relay::init(&programs.relay, &folder.join("relay"), &listen, host.wrapper())?;
        relay.start()?;
        let settings = format!("{LOOPBACK}{}", relay.settings());
        let large = folder.join("alice");
        let mut generate = Command::new(&programs.generator);
        generate.arg(&large).args([options.contacts.to_string(), options.messages.to_string()]);
        output(generate.args([HOST, &PORT.to_string(), &relay.key]))?;
        fs::write(large.join("settings.toml"), format!("[user]\nusername = \"alice\"\n{settings}"))
            .map_err(|error| format!("{}: {error}", large.display()))?;
        let bob = node.init(&folder.join("bob"), "bob", &settings)?;
        let mut bob = node.run_under(&bob, &host.wrapper())?;

        let mut alice = node.run_under(&node.load_profile(&large)?, &host.wrapper())?;
        let start_time = alice.started.elapsed();
        let store_bytes = fs::metadata(large.join("store.sqlite")).map_or(0, |file| file.len());
        let mut engine = Engine::of(&alice)?;
        let background_time = engine.wait_idle();
        for child in [&mut alice, &mut bob] {
            wait_registered(child, HOST)?;
        }
        exchange_cards((&mut alice, "alice"), (&mut bob, "bob"))?;
        engine.wait_idle();
        Ok(Self {
            alice,
            bob,
            engine,
            store_bytes,
            start_time,
            background_time,
            _relay: relay,
            _host: host,
        })
    }

    /// Returns the engine's CPU time for what `action` causes, given Alice and Bob.
    pub(super) fn cpu_time<T>(
        &mut self,
        action: impl FnOnce(&mut Child, &mut Child) -> Result<T, Problem>,
    ) -> Result<Duration, Problem> {
        self.engine.wait_idle();
        action(&mut self.alice, &mut self.bob)?;
        let time = self.engine.wait_idle();
        self.alice.drain();
        self.bob.drain();
        Ok(time)
    }
}

/// CPU accounting for a node's engine thread.
pub(super) struct Engine {
    /// Its directory in `/proc`.
    thread: PathBuf,
    seen: Duration,
}

impl Engine {
    fn of(node: &Child) -> Result<Self, Problem> {
        let tasks = format!("/proc/{}/task", node.pid());
        let threads = fs::read_dir(&tasks).map_err(|error| format!("{tasks}: {error}"))?;
        for thread in threads.flatten() {
            let path = thread.path();
            if fs::read_to_string(path.join("comm")).is_ok_and(|name| name.trim() == "engine") {
                return Ok(Self { thread: path, seen: Duration::ZERO });
            }
        }
        Err("the node has no thread named engine".to_owned())
    }

    /// Returns its total CPU time.
    fn total(&self) -> Duration {
        let text = fs::read_to_string(self.thread.join("schedstat")).unwrap_or_default();
        let first = text.split_whitespace().next().and_then(|number| number.parse().ok());
        Duration::from_nanos(first.unwrap_or(0))
    }

    /// Returns true if it has work but is waiting for a core or the disk.
    fn is_blocked(&self) -> bool {
        let status = fs::read_to_string(self.thread.join("status")).unwrap_or_default();
        status.contains("State:\tR") || status.contains("State:\tD")
    }

    /// Returns its CPU time since the last call.
    pub(super) fn since(&mut self) -> Duration {
        let now = self.total();
        let before = core::mem::replace(&mut self.seen, now);
        self.seen.saturating_sub(before)
    }

    /// Waits until it is idle, and returns its CPU time since the last call.
    pub(super) fn wait_idle(&mut self) -> Duration {
        let mut last = self.total();
        loop {
            std::thread::sleep(IDLE_AFTER);
            let now = self.total();
            if now == last && !self.is_blocked() {
                return self.since();
            }
            last = now;
        }
    }
}
