//! Computers in separate namespaces, for a test inside [`crate::namespace::run`].

use std::fs;
use std::io::Read as _;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use crate::namespace::{ip, is_inside};

/// The address of the private Tor network, which every host reaches.
const TOR_IP: &str = "10.77.0.1";

/// A computer at `10.78.N.2` on which no Tor is installed. The test's namespace is its router.
pub struct Host(Child);

impl Host {
    /// Starts host `number`, whose network interface has the name `interface`.
    ///
    /// # Panics
    /// If the namespaces cannot be set up.
    pub fn start(number: u8, interface: &str) -> Self {
        assert!(is_inside(), "only in a network of our own");
        let script = "mount --bind /dev/null /usr/bin/tor && echo && exec cat";
        let mut process = Command::new("unshare")
            .args(["-nm", "sh", "-c", script])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("unshare was there before");
        process.stdout.as_mut().expect("it is piped").read_exact(&mut [0]).expect("Tor is hidden");
        let (here, pid) = (format!("to{number}"), process.id().to_string());
        ip(&["link", "add", &here, "up", "type", "veth", "peer", "name", interface, "netns", &pid]);
        ip(&["addr", "add", &format!("10.78.{number}.1/24"), "dev", &here]);
        let script = format!(
            "ip link set lo up && ip link set {interface} up && \
             ip addr add 10.78.{number}.2/24 dev {interface} && \
             ip route add default via 10.78.{number}.1"
        );
        let host = Self(process);
        assert!(
            host.wrap(Path::new("sh"), Command::new("sh").args(["-c", &script]))
                .status()
                .expect("nsenter")
                .success()
        );
        host
    }

    /// Returns a command that runs `program` here, with the arguments and variables of `model`.
    pub fn wrap(&self, program: &Path, model: &Command) -> Command {
        let mut command = Command::new("nsenter");
        command
            .args(["-t", &self.0.id().to_string(), "-n", "-m"])
            .arg(program)
            .args(model.get_args());
        command.env_clear().env("PATH", "/usr/sbin:/usr/bin:/sbin:/bin").stdin(Stdio::null());
        command.envs(model.get_envs().filter_map(|(name, value)| Some((name, value?))));
        command
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        let _ended = self.0.kill().and_then(|()| self.0.wait());
    }
}

/// Sets if the hosts can reach each other.
///
/// # Panics
/// Outside a namespace of the test's own.
pub fn set_routing(is_on: bool) {
    assert!(is_inside(), "only in a network of our own");
    fs::write("/proc/sys/net/ipv4/ip_forward", if is_on { "1" } else { "0" })
        .expect("our namespace");
}

/// Starts a private Tor network in `folder` as the hosts' only way out, for these profiles. It ends
/// with this process.
///
/// # Panics
/// If it does not start.
pub fn start_tor_for(folder: &Path, profiles: &[&Path]) {
    set_routing(false);
    let (network, mut start) = (
        folder.join("tornet"),
        Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../tor-testnet")),
    );
    start
        .arg("start")
        .env("TORNET_DIR", &network)
        .env("TORNET_OWNER", std::process::id().to_string());
    start.envs([("TORNET_ADDRESS", TOR_IP), ("TORNET_CLIENT", "0"), ("TORNET_ONION", "0")]);
    let output = start.output().expect("bash");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    for profile in profiles {
        fs::DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(profile.join("tor"))
            .expect("a folder");
        let torrc = format!("%include {}/join.inc\nUseMicrodescriptors 0\n", network.display());
        fs::write(profile.join("tor/torrc.more"), torrc).expect("a file");
    }
}

/// Unpacks the archive that `TORTALK_ARCHIVE` names into `folder`, or else lays out the built
/// program as in an archive. Returns the program's path there.
///
/// # Panics
/// If a file is missing.
pub fn unpack(built: &str, folder: &Path) -> PathBuf {
    let program = folder.join(Path::new(built).file_name().expect("a program"));
    let succeeds = |command: &mut Command| assert!(command.status().expect("it starts").success());
    fs::create_dir_all(folder.join("tortalk-tor")).expect("a folder");
    if let Some(archive) = std::env::var_os("TORTALK_ARCHIVE") {
        succeeds(
            Command::new("tar")
                .current_dir(folder)
                .args(["--strip-components=1", "-xf"])
                .arg(archive),
        );
    } else {
        succeeds(Command::new("cp").arg(built).arg(&program));
        succeeds(Command::new("cp").arg("/usr/bin/tor").arg(folder.join("tortalk-tor")));
    }
    program
}
