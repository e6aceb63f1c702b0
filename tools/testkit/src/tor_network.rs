//! A private Tor network of real Tor processes on loopback (`tools/tor-testnet`).
//!
//! ```no_run
//! # use tortalk_testkit::tor_network::TorNetwork;
//! let Some(network) = TorNetwork::shared() else { return };
//! let torrc = format!("DataDirectory …\nSocksPort auto\n{}", network.torrc());
//! ```

mod control;

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read as _, Write as _};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{self, Command};
use std::sync::OnceLock;
use std::time::Duration;
use std::{env, thread};

use crate::programs::pass_over;
pub use control::Control;

/// Below the ports that systems give to connections of their own.
const FIRST_PORTS: std::ops::Range<u16> = 21_000..32_700;
/// What one network has, a few that it does not use included.
const PORTS: u16 = 100;
/// Its last port: held until the others are in use.
const GUARD: u16 = PORTS - 1;
/// Where the onion service and [`TorNetwork::echo`] are.
const ECHO: u16 = 5;

/// A Tor network of seven processes: authorities, relays, an exit that leads to this machine
/// alone, a client, and an onion service. All test programs of one `cargo test` have the same, and
/// it ends with that; a program that was started otherwise has its own.
#[derive(Debug)]
pub struct TorNetwork {
    folder: PathBuf,
    first_port: u16,
    onion: String,
}

/// Why there is no network.
#[derive(Debug)]
enum NoNetwork {
    /// This machine has no Tor.
    Lacking(String),
    /// It did not come up.
    Failed(String),
}

impl TorNetwork {
    /// The network of this test process. The first call starts it, which takes about 20 s; the
    /// others wait for that.
    ///
    /// `None` where Tor is missing: the test that asked is named as skipped, and returns.
    ///
    /// # Panics
    /// When the network does not come up, and where Tor is missing and every test has to run
    /// (`CI=true`).
    #[track_caller]
    pub fn shared() -> Option<&'static Self> {
        static SHARED: OnceLock<Result<TorNetwork, NoNetwork>> = OnceLock::new();
        match SHARED.get_or_init(Self::start) {
            Ok(network) => Some(network),
            Err(NoNetwork::Failed(why)) => panic!("no Tor network: {why}"),
            Err(NoNetwork::Lacking(what)) => {
                pass_over(what);
                None
            }
        }
    }

    fn start() -> Result<Self, NoNetwork> {
        let failed = |error: io::Error| NoNetwork::Failed(error.to_string());
        let owner = owner();
        let folder = env::temp_dir().join(format!("tortalk-tornet-{owner}"));
        fs::create_dir_all(&folder).map_err(failed)?;
        // Others who come now wait here, and find it running.
        let mut ports = File::options()
            .create(true)
            .truncate(false)
            .read(true)
            .write(true)
            .open(folder.join("first-port"))
            .map_err(failed)?;
        ports.lock().map_err(failed)?;
        let mut chosen = String::new();
        ports.read_to_string(&mut chosen).map_err(failed)?;
        let (first_port, _guard) = match chosen.parse() {
            Ok(first_port) => (first_port, None),
            Err(_) => free_ports().map(|(first_port, guard)| (first_port, Some(guard)))?,
        };
        let started = match Command::new("bash")
            .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../tor-testnet"))
            .arg("start")
            .env("TORNET_DIR", &folder)
            .env("TORNET_BASE", first_port.to_string())
            .env("TORNET_TARGET", (first_port + ECHO).to_string())
            .env("TORNET_OWNER", owner.to_string())
            .output()
        {
            Err(error) if error.kind() == ErrorKind::NotFound => {
                return Err(NoNetwork::Lacking("bash is missing: install it".to_owned()));
            }
            started => started.map_err(failed)?,
        };
        let said = String::from_utf8_lossy(&started.stderr).trim().to_owned();
        match started.status.code() {
            Some(0) => {}
            code => {
                // Nothing was started, so that nobody else will delete it.
                if matches!(code, Some(4 | 5)) && chosen.is_empty() {
                    fs::remove_dir_all(&folder).map_err(failed)?;
                }
                let why = if code == Some(5) { NoNetwork::Lacking } else { NoNetwork::Failed };
                return Err(why(said));
            }
        }
        if chosen.is_empty() {
            write!(ports, "{first_port}").map_err(failed)?;
        }
        let onion = fs::read_to_string(folder.join("nodes/onion/hs/hostname")).map_err(failed)?;
        let network = Self { folder, first_port, onion: onion.trim().to_owned() };
        answer_at(network.echo());
        Ok(network)
    }

    /// What another Tor needs in its configuration to be in this network and in no other. It can
    /// reach addresses of this machine through the exit, too.
    pub fn torrc(&self) -> String {
        // The short descriptors leave out that an exit leads to private addresses.
        format!("%include {}\nUseMicrodescriptors 0\n", self.join().display())
    }

    /// The file that the first line of [`TorNetwork::torrc`] includes.
    pub fn join(&self) -> PathBuf {
        self.folder.join("join.inc")
    }

    /// The SOCKS port of the network's client, with extended errors.
    pub fn socks(&self) -> SocketAddr {
        self.port(0)
    }

    /// Another SOCKS port of the same client, as most people's Tor has it: without extended errors.
    pub fn socks_plain(&self) -> SocketAddr {
        self.port(3)
    }

    /// A third one, a Unix socket, with extended errors.
    pub fn socks_unix(&self) -> PathBuf {
        self.folder.join("nodes/client/socks")
    }

    /// The control port of the same client.
    pub fn control(&self) -> SocketAddr {
        self.port(1)
    }

    /// The cookie that opens the control port.
    pub fn cookie(&self) -> PathBuf {
        self.folder.join("nodes/client/data/control_auth_cookie")
    }

    /// Speaks with the control port.
    ///
    /// # Panics
    /// When Tor does not let us in.
    pub fn speak(&self) -> Control {
        Control::open(self.control(), &self.cookie())
    }

    /// Sends back whatever it is sent. The exit leads to it, and so does [`TorNetwork::onion`].
    pub fn echo(&self) -> SocketAddr {
        self.port(ECHO)
    }

    /// Host name and port of an onion service, behind which is [`TorNetwork::echo`].
    pub fn onion(&self) -> (&str, u16) {
        (&self.onion, 80)
    }

    /// Keys, logs and process ids of everything that runs here.
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    fn port(&self, offset: u16) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.first_port + offset).into()
    }
}

/// With whose end the network ends: cargo's, where it runs the tests.
fn owner() -> u32 {
    #[cfg(unix)]
    if env::var_os("CARGO").is_some() {
        return std::os::unix::process::parent_id();
    }
    process::id()
}

/// The first of [`PORTS`] ports that are free, and the one that keeps others who look from taking
/// the same.
fn free_ports() -> Result<(u16, TcpListener), NoNetwork> {
    let bind = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok();
    let ranges = FIRST_PORTS.len() / usize::from(PORTS);
    // Test processes that start together begin at different places.
    let begin = usize::try_from(process::id()).expect("32 bits") % ranges;
    let mut firsts = FIRST_PORTS.step_by(PORTS.into()).cycle().skip(begin).take(ranges);
    let free = |first: u16| {
        let guard = bind(first + GUARD)?;
        (first..first + GUARD).all(|port| bind(port).is_some()).then_some((first, guard))
    };
    firsts.find_map(free).ok_or_else(|| {
        NoNetwork::Failed(format!("no {PORTS} free ports in a row in {FIRST_PORTS:?}"))
    })
}

/// Sends back what comes. While another test program does that, its end is waited for.
fn answer_at(address: SocketAddr) {
    let listen = move || TcpListener::bind(address).ok();
    let mut listener = listen();
    thread::spawn(move || {
        while listener.is_none() {
            thread::sleep(Duration::from_millis(20));
            listener = listen();
        }
        for stream in listener.iter().flat_map(TcpListener::incoming).flatten() {
            thread::spawn(move || -> io::Result<()> {
                stream.set_nodelay(true)?;
                io::copy(&mut &stream, &mut &stream)?;
                stream.shutdown(std::net::Shutdown::Write)
            });
        }
    });
}

#[cfg(test)]
mod tests;
