//! A virtual LAN: network namespaces joined by veth pairs to a bridge in its own namespace.
//!
//! Nothing in it is named outside, and no traffic enters or leaves it. It disappears when its
//! processes exit.

use std::io::{BufRead as _, BufReader};
use std::process::{Command, Stdio};

use crate::common::{ChildGuard, Outcome, Profile, RunningNode};

/// The multicast groups of beacons and mDNS.
const MULTICAST: &str = "{ 239.1.2.3, 224.0.0.251 }";
const MULTICAST_V6: &str = "{ ff12::7474:5441, ff02::fb }";

/// A process that keeps a namespace alive.
struct NamespaceHolder {
    child: ChildGuard,
}

/// The LAN's switch.
pub(crate) struct Lan(NamespaceHolder);

/// A host on the LAN.
pub(crate) struct Host {
    keeper: NamespaceHolder,
    number: u8,
}

impl NamespaceHolder {
    /// Returns `None` if no namespace can be created.
    fn start(mut unshare: Command) -> Option<Self> {
        // `cat` exits when its stdin closes, so also when this process is killed.
        let script = "ip link set lo up && echo up && exec cat";
        unshare.args(["sh", "-c", script]).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = unshare.spawn().ok()?;
        let mut line = String::new();
        let read = BufReader::new(child.stdout.take()?).read_line(&mut line);
        let keeper = Self { child: ChildGuard(child) };
        (read.is_ok() && line == "up\n").then_some(keeper)
    }

    /// Wraps a command to run in the namespace. The process keeps its id.
    fn command(&self, command: &Command) -> Command {
        let mut inside = Command::new("nsenter");
        inside.args(["--target", &self.child.0.id().to_string(), "--net"]);
        if !is_root() {
            inside.args(["--user", "--preserve-credentials"]);
        }
        inside.arg("--").arg(command.get_program()).args(command.get_args());
        if let Some(dir) = command.get_current_dir() {
            inside.current_dir(dir);
        }
        for (name, value) in command.get_envs() {
            match value {
                Some(value) => inside.env(name, value),
                None => inside.env_remove(name),
            };
        }
        inside.stdin(Stdio::null());
        inside
    }

    #[track_caller]
    fn shell(&self, script: &str) {
        let mut command = Command::new("sh");
        command.args(["-ec", script]);
        let output = self.command(&command).output().unwrap();
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{script}: {errors}");
    }
}

fn is_root() -> bool {
    rustix::process::geteuid().is_root()
}

impl Lan {
    /// Needs iproute2, nftables and util-linux.
    pub(crate) fn new() -> Self {
        let mut unshare = Command::new("unshare");
        // An unprivileged user also needs a user namespace.
        unshare.arg(if is_root() { "-n" } else { "-rn" });
        let keeper = NamespaceHolder::start(unshare).expect("a network namespace");
        keeper.shell("ip link add sw type bridge mcast_snooping 0; ip link set sw up");
        Self(keeper)
    }

    /// Adds a host with the address 10.77.0.`number` and a matching IPv6 address.
    pub(crate) fn host(&self, number: u8) -> Host {
        let mut unshare = Command::new("unshare");
        unshare.arg("-n");
        let host =
            Host { keeper: NamespaceHolder::start(self.0.command(&unshare)).unwrap(), number };
        let target = host.keeper.child.0.id();
        self.0.shell(&format!(
            "ip link add p{number} type veth peer name lan0 netns {target}; \
             ip link set p{number} master sw up"
        ));
        // Skip duplicate address detection, so that the addresses are usable immediately.
        host.shell("ip link set lan0 addrgenmode none");
        host.plug_in();
        host
    }

    /// Drops unicast frames between hosts but not broadcasts, like Wi-Fi with client isolation.
    pub(crate) fn isolate(&self) {
        self.filter("ether daddr & 01:00:00:00:00:00 == 00:00:00:00:00:00 drop");
    }

    /// Drops beacon and mDNS multicast between hosts.
    pub(crate) fn drop_multicast(&self) {
        self.filter(&format!("ip daddr {MULTICAST} drop"));
        self.filter(&format!("ip6 daddr {MULTICAST_V6} drop"));
    }

    /// Removes all filters.
    pub(crate) fn let_through(&self) {
        self.0.shell("nft 'delete table bridge t'");
    }

    fn filter(&self, rule: &str) {
        self.0.shell(&format!(
            "nft 'add table bridge t; \
             add chain bridge t c {{ type filter hook forward priority 0; }}; \
             add rule bridge t c {rule}'"
        ));
    }
}

impl Host {
    /// Disconnects the host.
    pub(crate) fn unplug(&self) {
        self.shell("ip link set lan0 down; ip addr flush dev lan0");
    }

    /// Connects the host.
    pub(crate) fn plug_in(&self) {
        let number = self.number;
        self.shell(&format!(
            "ip addr add 10.77.0.{number}/24 dev lan0; \
             ip -6 addr add fe80::77:{number}/64 dev lan0 nodad; \
             ip link set lan0 up"
        ));
    }

    /// Waits until the kernel reports the link as up, which can take a second.
    pub(crate) fn wait_until_up(&self) {
        let is_up = "ip link show lan0 | grep -q 'state UP'";
        self.shell(&format!("timeout 30 sh -c \"until {is_up}; do sleep 0.1; done\""));
    }

    pub(crate) fn ip(&self) -> String {
        format!("10.77.0.{}", self.number)
    }

    /// Returns both addresses. Either may be the first that a peer sees.
    pub(crate) fn ips(&self) -> [String; 2] {
        [self.ip(), format!("fe80::77:{}", self.number)]
    }

    #[track_caller]
    pub(crate) fn shell(&self, script: &str) {
        self.keeper.shell(script);
    }

    /// Adds a rule to this host's firewall, at `input` or `output`.
    #[track_caller]
    pub(crate) fn filter(&self, hook: &str, rule: &str) {
        self.shell(&format!(
            "nft 'add table inet t; \
             add chain inet t {hook} {{ type filter hook {hook} priority 0; }}; \
             add rule inet t {hook} {rule}'"
        ));
    }

    /// Removes all firewall rules.
    #[track_caller]
    pub(crate) fn let_through(&self) {
        self.shell("nft 'delete table inet t'");
    }

    pub(crate) fn command(&self, command: &Command) -> Command {
        self.keeper.command(command)
    }

    #[track_caller]
    pub(crate) fn run(&self, profile: &Profile<'_>, arguments: &[&str]) -> Outcome {
        Outcome::of(self.command(&profile.command(arguments)))
    }

    #[track_caller]
    pub(crate) fn start(&self, profile: &Profile<'_>) -> RunningNode {
        RunningNode::start(self.command(&profile.command(&["run", "--json"])))
    }
}
