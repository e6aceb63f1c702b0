//! Runs a test in its own network namespace, so that it never sends on the host's networks.

use std::io::Read as _;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// Environment variable set in the test process inside the namespace.
const INSIDE: &str = "TORTALK_TEST_INSIDE_NAMESPACE";

/// Creates an isolated veth pair, with an IPv4 address on `ta0`.
const SET_UP: &str = "ip link set lo up \
    && ip link add ta0 type veth peer name ta1 \
    && ip addr add 10.77.0.1/24 dev ta0 \
    && ip -6 addr add fe80::7701/64 dev ta0 nodad \
    && ip -6 addr add fe80::7702/64 dev ta1 nodad \
    && ip link set ta0 up && ip link set ta1 up";

/// Returns true if this process was started by [`run`].
pub fn is_inside() -> bool {
    std::env::var_os(INSIDE).is_some()
}

/// Runs one test of this binary, given by its full name, in a new namespace.
///
/// # Panics
///
/// If the test fails, or no namespace can be created.
pub fn run(test: &str) {
    let program = std::env::current_exe().expect("this test program");
    for flags in ["-n", "-rn"] {
        let probe = Command::new("unshare").args([flags, "sh", "-c", SET_UP]).output();
        if !probe.is_ok_and(|probe| probe.status.success()) {
            continue;
        }
        let script =
            format!("{SET_UP} && exec \"$0\" --exact \"$1\" --include-ignored --nocapture");
        let output = Command::new("unshare")
            .args([flags, "sh", "-c", &script])
            .arg(&program)
            .arg(test)
            .env(INSIDE, "1")
            .output()
            .expect("what worked in the probe");
        let text = String::from_utf8_lossy(&output.stdout);
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "inside the namespace:\n{text}\n{errors}");
        assert!(text.contains("1 passed"), "no such test: {test}\n{text}\n{errors}");
        return;
    }
    panic!("cannot create a network namespace: install iproute2, or run as root");
}

/// Waits until both ends of the veth pair are up, which the kernel reports after a short delay.
pub fn wait_until_up() {
    assert!(is_inside(), "only in a network of our own");
    let deadline = Instant::now() + Duration::from_secs(10);
    while !(is_up("ta0", false) && is_up("ta0", true) && is_up("ta1", true)) {
        assert!(Instant::now() < deadline, "the link does not come up");
        std::thread::sleep(Duration::from_millis(5));
    }
}

/// True if the interface is up and has an address of the given family.
fn is_up(name: &str, is_ipv6: bool) -> bool {
    let all = if_addrs::get_if_addrs().expect("the system lists its interfaces");
    all.iter().any(|one| one.name == name && one.is_oper_up() && one.ip().is_ipv6() == is_ipv6)
}

/// Runs `ip` inside the namespace.
pub fn ip(arguments: &[&str]) {
    assert!(is_inside(), "only in a network of our own");
    let status = Command::new("ip").args(arguments).status().expect("ip was there before");
    assert!(status.success(), "ip {arguments:?}");
}

/// A host at the far end of the veth pair: `10.77.0.254`, the gateway of `ta0`.
pub struct Router(Child);

impl Router {
    /// Starts and connects the router. It is not in the neighbour cache yet.
    pub fn start() -> Self {
        assert!(is_inside(), "only in a network of our own");
        // The process exits when its stdin closes, however the test ends.
        let mut process = Command::new("unshare")
            .args(["-n", "sh", "-c", "echo && exec cat"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("unshare was there before");
        let started = process.stdout.as_mut().map(|stdout| stdout.read_exact(&mut [0; 1]));
        started.expect("it has an output").expect("it has a network");
        ip(&["link", "set", "ta1", "netns", &process.id().to_string()]);
        let router = Self(process);
        router.run("ip addr add 10.77.0.254/24 dev ta1 && ip link set ta1 up");
        let deadline = Instant::now() + Duration::from_secs(10);
        while !is_up("ta0", false) {
            assert!(Instant::now() < deadline, "the cable is not plugged in");
            std::thread::sleep(Duration::from_millis(5));
        }
        ip(&["route", "add", "default", "via", "10.77.0.254", "dev", "ta0"]);
        router
    }

    /// Adds another veth pair between this host and the router.
    pub fn plug_in(&self, here: &str, there: &str) {
        let far = self.0.id().to_string();
        ip(&["link", "add", here, "type", "veth", "peer", "name", there, "netns", &far]);
        ip(&["link", "set", here, "up"]);
        self.run(&format!("ip link set {there} up"));
    }

    /// Simulates a different host with the same IP address, which sends the first packet.
    pub fn swap(&self, link_address: &str) {
        self.run(&format!("ip link set ta1 address {link_address} && ip neigh flush dev ta1"));
        self.run("bash -c 'echo > /dev/udp/10.77.0.1/9'");
    }

    /// Runs a script in the router's namespace.
    pub fn run(&self, script: &str) {
        let status = self.command(script).status().expect("nsenter comes with unshare");
        assert!(status.success(), "{script}");
    }

    /// A command that runs `script` on the router.
    pub fn command(&self, script: &str) -> Command {
        let mut command = Command::new("nsenter");
        command.args(["-t", &self.0.id().to_string(), "-n", "sh", "-c", script]);
        command
    }
}

impl Drop for Router {
    fn drop(&mut self) {
        let _ended = self.0.kill();
        let _reaped = self.0.wait();
    }
}
