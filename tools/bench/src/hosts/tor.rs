//! Hosts whose only route out is a private Tor network.
//!
//! Each host is on its own bridge, with a default route to this one, which forwards nothing. Any
//! other traffic is therefore visible on the wire but goes nowhere. The Tor relays have an address
//! here that all hosts can reach.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::super::child::{Child, Profile, Program};
use super::super::{Problem, repo};
use super::{Bridge, Host, Port, ip, run_checked};

/// Address of the Tor relays.
pub(super) const TOR_IP: &str = "10.77.9.1";
/// First of the Tor relays' 100 ports.
pub(super) const TOR_PORT: u16 = 25_000;
const TOR_PORTS: u16 = 100;
/// Timeout for Tor to start or restart.
pub(super) const TOR_START_TIMEOUT: Duration = Duration::from_secs(90);

/// Returns true if a port at [`TOR_IP`] belongs to Tor.
pub(super) const fn is_tor_port(port: u16) -> bool {
    TOR_PORT <= port && port < TOR_PORT + TOR_PORTS
}

/// The private Tor network, and hosts that can reach nothing else.
pub(super) struct TorTestbed<'a> {
    pub(super) program: Program,
    pub(super) folder: &'a Path,
    torrc: PathBuf,
    started: Instant,
    bridges: u8,
}

/// A host on a bridge that initially has no other hosts.
pub(super) struct IsolatedHost {
    pub(super) host: Host,
    pub(super) bridge: Bridge,
    pub(super) port: Port,
}

impl<'a> TorTestbed<'a> {
    /// Starts the Tor network, which takes about 16 s. It stops when this process exits.
    pub(super) fn new(program: Program, folder: &'a Path) -> Result<Self, Problem> {
        Self::with_settings(program, folder, &[])
    }

    /// The same with a consensus every half hour. The default of 20 s causes directory traffic and
    /// moves descriptors between relays every eight minutes.
    pub(super) fn quiet(program: Program, folder: &'a Path) -> Result<Self, Problem> {
        let settings = [
            ("TORNET_VOTE", "1800"),
            ("TORNET_AUTHS", "1"),
            ("TORNET_RELAYS", "3"),
            ("TORNET_WAIT", "40"),
        ];
        // On a busy host a relay may miss the first vote, and the next is too late to wait for.
        let start = || Self::with_settings(program.clone(), folder, &settings);
        start().or_else(|_| start()).or_else(|_| start())
    }

    fn with_settings(
        program: Program,
        folder: &'a Path,
        settings: &[(&str, &str)],
    ) -> Result<Self, Problem> {
        let started = Instant::now();
        ip(&["addr", "replace", &format!("{TOR_IP}/32"), "dev", "lo"])?;
        let tornet = folder.join("tornet");
        run_checked(
            Command::new("bash")
                .arg(repo::root().join("tools/tor-testnet"))
                .arg("start")
                .env("TORNET_DIR", &tornet)
                .env("TORNET_ADDRESS", TOR_IP)
                .env("TORNET_BASE", TOR_PORT.to_string())
                .env("TORNET_CLIENT", "0")
                .env("TORNET_ONION", "0")
                .env("TORNET_OWNER", std::process::id().to_string())
                .envs(settings.iter().copied())
                .stdin(Stdio::null()),
        )?;
        let torrc = tornet.join("join.inc");
        let stage = Self { program, folder, torrc, started, bridges: 0 };
        stage.log("a private Tor network is up; no host can reach anything else");
        Ok(stage)
    }

    pub(super) fn log(&self, line: &str) {
        println!("{:>8.3} s  {line}", self.started.elapsed().as_secs_f64());
    }

    /// Adds a host.
    pub(super) fn host(&mut self) -> Result<IsolatedHost, Problem> {
        self.bridges += 1;
        let bridge = Bridge::new(self.bridges)?;
        let router = bridge.address(254);
        ip(&["addr", "add", &format!("{router}/24"), "dev", &bridge.name])?;
        let mut host = Host::new()?;
        // The kernel's router solicitations would be counted as leaks.
        host.shell("sysctl -qw net.ipv6.conf.default.router_solicitations=0")?;
        let port = host.join(&bridge, 1)?;
        host.shell(&format!("ip route add default via {router}"))?;
        Ok(IsolatedHost { host, bridge, port })
    }

    /// Creates a profile whose private Tor joins the network.
    pub(super) fn profile(&self, name: &str, settings: &str) -> Result<Profile, Problem> {
        let profile = self.program.init(&self.folder.join(name), name, settings)?;
        self.join_tor(&profile.dir)?;
        Ok(profile)
    }

    /// Configures the Tor of the program in `folder` to join the network.
    pub(super) fn join_tor(&self, folder: &Path) -> Result<(), Problem> {
        let tor = folder.join("tor");
        let torrc = format!("%include {}\nUseMicrodescriptors 0\n", self.torrc.display());
        // Keep the directory private, so that no other user can tamper with it.
        run_checked(Command::new("mkdir").args(["-p", "-m", "700"]).arg(&tor))?;
        std::fs::write(tor.join("torrc.more"), torrc)
            .map_err(|error| format!("{}: {error}", tor.display()))
    }

    /// Sends a signal to the Tor started by the program in `folder`.
    pub(super) fn signal_tor(
        &self,
        host: &Host,
        folder: &Path,
        signal: &str,
    ) -> Result<(), Problem> {
        // Match its directory on the command line, so that no other Tor is hit.
        let folder = folder.join("tor").display().to_string();
        host.shell(&format!("pkill -{signal} -f '^[^ ]*tor .*{folder}/'")).map(|_| ())
    }

    pub(super) fn run(&self, profile: &Profile, host: &Host) -> Result<Child, Problem> {
        self.program.run_under(profile, &host.wrapper())
    }
}

/// Polls until Tor is working. An event would not do, as it may be from a Tor that was killed
/// since.
pub(super) fn wait_tor_working(node: &mut Child) -> Result<(), Problem> {
    wait_for_tor(node, |state| state == "working").map(|_| ())
}

/// Waits until Tor's state matches, and returns the Safety status.
pub(super) fn wait_for_tor(
    node: &mut Child,
    fits: impl Fn(&str) -> bool,
) -> Result<Value, Problem> {
    node.poll_within(TOR_START_TIMEOUT, "Tor", &json!({"do": "safety"}), |safety| {
        safety["tor"]["state"].as_str().is_some_and(&fits).then(|| safety.clone())
    })
}
