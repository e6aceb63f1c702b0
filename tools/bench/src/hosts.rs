//! Virtual hosts on this host: network namespaces, connected to bridges by veth pairs.
//!
//! Everything is created inside one outer namespace, in which this program re-executes itself
//! ([`super::namespace::enter`]). A host has routes only to what it is connected to. Nothing is
//! named outside, so nothing remains once the processes exit.

use std::fmt::Debug;
use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::Problem;
use super::child::{parent_bound_command, spawn_parent_bound};

pub(crate) mod bytes;
mod calls;
mod capture;
mod holders;
pub(crate) mod idle;
pub(crate) mod leaks;
pub(crate) mod nat;
pub(crate) mod roaming;
pub(crate) mod safety;
pub(crate) mod store_and_forward;
pub(crate) mod thin;
mod tor;
mod tor_invite;
#[cfg(target_os = "linux")]
pub(crate) mod voice;
mod wire;

/// A virtual switch for the subnet 10.77.`number`.0/24.
pub(crate) struct Bridge {
    name: String,
    number: u8,
}

impl Bridge {
    pub(crate) fn new(number: u8) -> Result<Self, Problem> {
        let name = format!("br{number}");
        ip(&["link", "add", &name, "type", "bridge"])?;
        ip(&["link", "set", &name, "up"])?;
        Ok(Self { name, number })
    }

    /// Returns the address of a host on it.
    pub(crate) fn address(&self, host: u8) -> String {
        format!("10.77.{}.{host}", self.number)
    }

    /// Adds a route from this program to one address behind a host on the bridge.
    pub(crate) fn add_route_via(&self, to: &str, host: u8) -> Result<(), Problem> {
        ip(&["addr", "add", &format!("{}/24", self.address(254)), "dev", &self.name])?;
        ip(&["route", "add", to, "via", &self.address(host)])
    }
}

/// A network namespace, which exists as long as a process in it runs.
pub(crate) struct Host {
    keeper: Child,
    cables: usize,
}

impl Host {
    pub(crate) fn new() -> Result<Self, Problem> {
        // `cat` exits when its input closes, even if this program is killed.
        let mut keeper = Command::new("unshare")
            .args(["-n", "sh", "-c", "ip link set lo up && echo up && exec cat"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .map_err(|error| format!("cannot start unshare: {error}"))?;
        let mut line = String::new();
        if let Some(stdout) = keeper.stdout.take() {
            let read = BufReader::new(stdout).read_line(&mut line);
            read.map_err(|error| format!("cannot create a namespace: {error}"))?;
        }
        let host = Self { keeper, cables: 0 };
        if line == "up\n" {
            Ok(host)
        } else {
            Err("cannot create a namespace: see above".to_owned())
        }
    }

    /// Connects the host to a bridge with the given host number. Returns the bridge's end of the
    /// veth pair.
    pub(crate) fn join(&mut self, bridge: &Bridge, number: u8) -> Result<Port, Problem> {
        let inner = format!("lan{}", self.cables);
        let outer = format!("{}p{number}", bridge.name);
        self.cables += 1;
        let pid = self.pid().to_string();
        ip(&["link", "add", &outer, "type", "veth", "peer", "name", &inner, "netns", &pid])?;
        ip(&["link", "set", &outer, "master", &bridge.name, "up"])?;
        let address = bridge.address(number);
        // One segment per packet, as on a real wire, so that every header is counted.
        self.shell(&format!(
            "ip addr add {address}/24 dev {inner} && \
             ip link set {inner} gso_max_segs 1 && ip link set {inner} up"
        ))?;
        Ok(Port(outer))
    }

    /// Returns the id of a process in the namespace, by which `ip` names it.
    pub(crate) fn pid(&self) -> u32 {
        self.keeper.id()
    }

    /// Adds an interface with this name that is connected to nothing.
    pub(crate) fn add_interface(&self, name: &str) -> Result<(), Problem> {
        let pid = self.pid().to_string();
        let outer = format!("{name}x");
        ip(&["link", "add", &outer, "type", "veth", "peer", "name", name, "netns", &pid])?;
        ip(&["link", "set", &outer, "up"])
    }

    /// Runs a web server on this port of the host's loopback until the result is dropped.
    pub(crate) fn serve_web(&self, port: u16) -> Result<ChildGuard, Problem> {
        let mut server = parent_bound_command(&self.wrapper());
        server.args(["python3", "-m", "http.server", &port.to_string(), "--bind", "127.0.0.1"]);
        let server =
            ChildGuard(spawn_parent_bound(server.stdout(Stdio::null()).stderr(Stdio::null()))?);
        let look = || Ok(self.shell(&format!("bash -c ': < /dev/tcp/127.0.0.1/{port}'")).is_ok());
        wait_until_stable("a web server", Duration::ZERO, look, |&there| there)?;
        Ok(server)
    }

    /// Adds a route to one address through a neighbour.
    pub(crate) fn route(&self, to: &str, through: &str) -> Result<(), Problem> {
        self.shell(&format!("ip route add {to} via {through}")).map(|_| ())
    }

    /// Returns the system's route to an address, or `Err` if there is none.
    pub(crate) fn route_to(&self, address: &str) -> Result<String, Problem> {
        self.shell(&format!("ip route get {address}"))
    }

    /// Runs a shell command on the host and returns its output.
    pub(crate) fn shell(&self, line: &str) -> Result<String, Problem> {
        let wrapper = self.wrapper();
        let (program, options) = wrapper.split_first().ok_or("no wrapper")?;
        run_checked(Command::new(program).args(options).args(["sh", "-c", line]))
    }

    /// Returns the command prefix that runs a program on the host. The process keeps its pid.
    pub(crate) fn wrapper(&self) -> Vec<String> {
        let target = self.pid().to_string();
        ["nsenter", "--target", &target, "--net", "--"].map(str::to_owned).to_vec()
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        let _ended = self.keeper.kill();
        let _reaped = self.keeper.wait();
    }
}

/// A child process that is killed on drop.
pub(crate) struct ChildGuard(Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        let _ended = self.0.kill();
        let _reaped = self.0.wait();
    }
}

/// The bridge's end of a host's veth pair.
pub(crate) struct Port(String);

/// Traffic counters, including Ethernet headers.
#[derive(Clone, Copy, Default)]
pub(crate) struct Traffic {
    pub(crate) bytes: u64,
    pub(crate) packets: u64,
}

impl Traffic {
    /// Returns what the hosts behind these ports have sent so far. A packet to several hosts counts
    /// once.
    pub(crate) fn from_hosts(ports: &[Port]) -> Result<Self, Problem> {
        Self::count(ports, "rx")
    }

    /// Returns what the hosts behind these ports have received so far.
    pub(crate) fn to_hosts(ports: &[Port]) -> Result<Self, Problem> {
        Self::count(ports, "tx")
    }

    fn count(ports: &[Port], direction: &str) -> Result<Self, Problem> {
        let text = run_checked(Command::new("ip").args(["-s", "-j", "link", "show"]))?;
        let links: Vec<Value> =
            serde_json::from_str(&text).map_err(|error| format!("ip -j: no JSON: {error}"))?;
        let mut all = Self::default();
        for port in ports {
            let link = links.iter().find(|link| link["ifname"] == *port.0);
            let received = link
                .map(|link| &link["stats64"][direction])
                .ok_or("a network interface is missing")?;
            all.bytes += received["bytes"].as_u64().ok_or("ip -s -j reports no byte count")?;
            all.packets +=
                received["packets"].as_u64().ok_or("ip -s -j reports no packet count")?;
        }
        Ok(all)
    }

    pub(crate) const fn since(self, before: Self) -> Self {
        Self { bytes: self.bytes - before.bytes, packets: self.packets - before.packets }
    }
}

const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Timeout for a value to become stable.
const STABLE_TIMEOUT: Duration = Duration::from_secs(180);

/// Polls until the value matches and has been stable for `at_rest_after`.
fn wait_until_stable<T: PartialEq + Debug>(
    what: &str,
    at_rest_after: Duration,
    mut look: impl FnMut() -> Result<T, Problem>,
    fits: impl Fn(&T) -> bool,
) -> Result<T, Problem> {
    let deadline = Instant::now() + STABLE_TIMEOUT;
    let (mut seen, mut since) = (look()?, Instant::now());
    loop {
        std::thread::sleep(POLL_INTERVAL);
        let now = look()?;
        if now != seen {
            (seen, since) = (now, Instant::now());
        }
        if fits(&seen) && since.elapsed() >= at_rest_after {
            return Ok(seen);
        }
        if Instant::now() > deadline {
            return Err(format!("timed out waiting for {what}; last seen: {seen:?}"));
        }
    }
}

/// Returns the number of envelopes a node carries for others.
fn carried(node: &mut super::child::Child) -> Result<u64, Problem> {
    let status = node.request(json!({"do": "status"}))?;
    let carried = status["carried"]["envelopes"].as_u64();
    carried.ok_or_else(|| "`status` does not report carried envelopes".to_owned())
}

fn ip(arguments: &[&str]) -> Result<(), Problem> {
    run_checked(Command::new("ip").args(arguments)).map(|_| ())
}

fn run_checked(command: &mut Command) -> Result<String, Problem> {
    let output = command
        .stdin(Stdio::null())
        .output()
        .map_err(|error| format!("{}: {error}", command.get_program().display()))?;
    if output.status.success() {
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    let why = String::from_utf8_lossy(&output.stderr);
    Err(why.trim().to_owned())
}
