//! A private Tor network of real Tor processes on loopback (`tools/tor-testnet`).
//!
//! ```no_run
//! # use tortalk_testkit::tor_network::TorNetwork;
//! let network = TorNetwork::shared();
//! let torrc = format!("DataDirectory …\nSocksPort auto\n{}", network.torrc());
//! ```

mod control;

use std::fs::{self, File};
use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{self, Command};
use std::sync::OnceLock;
use std::time::Duration;
use std::{env, thread};

pub use control::Control;

/// Port range to allocate from, below the systems' ephemeral ports.
const FIRST_PORTS: std::ops::Range<u16> = 21_000..32_700;
/// Number of ports per network, including a few unused ones.
const PORTS: u16 = 100;
/// Offset of the last port, which is held as a reservation until the others are bound.
const GUARD: u16 = PORTS - 1;
/// The interval between attempts to bind a port.
const RETRY: Duration = Duration::from_millis(20);
/// Port offset of the echo server behind the onion service.
const ECHO: u16 = 5;

/// A Tor network of seven processes: authorities, relays, an exit that leads only to this host, a
/// client and an onion service. All test processes of one run of cargo or nextest share it, and it
/// stops when that run ends. A binary started otherwise gets its own.
#[derive(Debug)]
pub struct TorNetwork {
    folder: PathBuf,
    first_port: u16,
    onion: String,
    echo: SocketAddr,
}

impl TorNetwork {
    /// Returns this test process's network. The first call starts it, which takes about 20 s; other
    /// callers block meanwhile.
    ///
    /// # Panics
    ///
    /// If Tor is missing or the network fails to start.
    #[track_caller]
    pub fn shared() -> &'static Self {
        static SHARED: OnceLock<Result<TorNetwork, String>> = OnceLock::new();
        crate::group::assert_member("tor");
        match SHARED.get_or_init(Self::start) {
            Ok(network) => network,
            Err(why) => panic!("no Tor network: {why}"),
        }
    }

    fn start() -> Result<Self, String> {
        let failed = |error: io::Error| error.to_string();
        let owner = owner();
        let folder = env::temp_dir().join(format!("tortalk-tornet-{owner}"));
        fs::create_dir_all(&folder).map_err(failed)?;
        // Concurrent processes block here, and then find the network running.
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
        let started = Command::new("bash")
            .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../tor-testnet"))
            .arg("start")
            .env("TORNET_DIR", &folder)
            .env("TORNET_BASE", first_port.to_string())
            .env("TORNET_TARGET", (first_port + ECHO).to_string())
            .env("TORNET_OWNER", owner.to_string())
            .output()
            .map_err(failed)?;
        let said = String::from_utf8_lossy(&started.stderr).trim().to_owned();
        match started.status.code() {
            Some(0) => {}
            code => {
                // Nothing was started, so no other process will delete the directory.
                if matches!(code, Some(4 | 5)) && chosen.is_empty() {
                    fs::remove_dir_all(&folder).map_err(failed)?;
                }
                return Err(said);
            }
        }
        if chosen.is_empty() {
            write!(ports, "{first_port}").map_err(failed)?;
        }
        let onion = fs::read_to_string(folder.join("nodes/onion/hs/hostname")).map_err(failed)?;
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).map_err(failed)?;
        let echo = listener.local_addr().map_err(failed)?;
        spawn_echo_server(listener);
        Ok(Self { folder, first_port, onion: onion.trim().to_owned(), echo })
    }

    /// Returns the torrc lines that make another Tor join this network and no other. That Tor can
    /// also reach this host's addresses through the exit.
    pub fn torrc(&self) -> String {
        // Microdescriptors omit that an exit allows private addresses.
        format!("%include {}\nUseMicrodescriptors 0\n", self.join_file().display())
    }

    /// Returns the file that the first line of [`TorNetwork::torrc`] includes.
    pub fn join_file(&self) -> PathBuf {
        self.folder.join("join.inc")
    }

    /// Returns the SOCKS port of the network's client, with extended errors.
    pub fn socks(&self) -> SocketAddr {
        self.port(0)
    }

    /// Returns a second SOCKS port of that client, without extended errors, as in most Tor
    /// installations.
    pub fn socks_plain(&self) -> SocketAddr {
        self.port(3)
    }

    /// Returns a third SOCKS port, a Unix socket with extended errors.
    pub fn socks_unix(&self) -> PathBuf {
        self.folder.join("nodes/client/socks")
    }

    /// Returns the control port of that client.
    pub fn control(&self) -> SocketAddr {
        self.port(1)
    }

    /// Returns the path of the control port's authentication cookie.
    pub fn cookie(&self) -> PathBuf {
        self.folder.join("nodes/client/data/control_auth_cookie")
    }

    /// Connects to the control port.
    ///
    /// # Panics
    ///
    /// If authentication fails.
    pub fn open_control(&self) -> Control {
        Control::open(self.control(), &self.cookie())
    }

    /// Returns the address of this process's echo server, reachable through the exit.
    pub fn echo(&self) -> SocketAddr {
        self.echo
    }

    /// Returns the host name and port of an onion service in front of an echo server.
    ///
    /// That server runs in one test process at a time, so this waits for any other to exit.
    pub fn onion(&self) -> (&str, u16) {
        static TURN: OnceLock<File> = OnceLock::new();
        TURN.get_or_init(|| {
            let turn = File::create(self.folder.join("echo.lock")).expect("our own folder");
            turn.lock().expect("a local file");
            // An exiting process may release its lock before its port.
            let bind =
                |_| TcpListener::bind(self.port(ECHO)).inspect_err(|_| thread::sleep(RETRY)).ok();
            spawn_echo_server((0..500).find_map(bind).expect("the onion service's port is free"));
            turn
        });
        (&self.onion, 80)
    }

    /// Returns the directory with the keys, logs and process ids of all the network's processes.
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    fn port(&self, offset: u16) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.first_port + offset).into()
    }
}

/// Returns the process whose exit stops the network: cargo, if it is running the tests.
fn owner() -> u32 {
    #[cfg(unix)]
    if env::var_os("CARGO").is_some() {
        return std::os::unix::process::parent_id();
    }
    process::id()
}

/// Finds [`PORTS`] consecutive free ports. Returns the first, and a listener that reserves the
/// range against concurrent searches.
fn free_ports() -> Result<(u16, TcpListener), String> {
    let bind = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok();
    let ranges = FIRST_PORTS.len() / usize::from(PORTS);
    // Concurrent test processes start searching at different offsets.
    let begin = usize::try_from(process::id()).expect("32 bits") % ranges;
    let mut firsts = FIRST_PORTS.step_by(PORTS.into()).cycle().skip(begin).take(ranges);
    let free = |first: u16| {
        let guard = bind(first + GUARD)?;
        (first..first + GUARD).all(|port| bind(port).is_some()).then_some((first, guard))
    };
    firsts
        .find_map(free)
        .ok_or_else(|| format!("no {PORTS} free ports in a row in {FIRST_PORTS:?}"))
}

fn spawn_echo_server(listener: TcpListener) {
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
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
