//! Real Tor processes on a private network.

mod network_changes;
mod private;
mod running;
mod services;
mod stalls;

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use tempfile::TempDir;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tortalk_testkit::executable;
use tortalk_testkit::tor_network::TorNetwork;

use super::*;
use crate::control::TorOwnership;
use crate::private::folder::Ports;
use crate::private::program::Programs;
use crate::state::TorInstance;

/// A generous timeout.
const LONG: Duration = Duration::from_secs(60);

/// Returns a system with no candidate ports for a running Tor.
fn system() -> System {
    System {
        programs: Programs::of_system(),
        may_start: true,
        ports: Ports::Unix,
        socks: Vec::new(),
        control: Vec::new(),
    }
}

/// A private Tor's directory, with a path that needs quoting.
struct TorDir(TempDir);

impl TorDir {
    /// Creates a directory whose Tor joins the test network.
    fn new(network: &TorNetwork) -> Self {
        Self::with(&network.torrc())
    }

    /// Creates a directory whose Tor uses this extra configuration.
    fn with(more: &str) -> Self {
        let place = Self(tempfile::tempdir().expect("a temporary folder"));
        fs::create_dir_all(place.folder()).expect("the folder above is there");
        place.write(more);
        place
    }

    fn write(&self, more: &str) {
        fs::write(self.folder().join("torrc.more"), more).expect("the folder is there");
    }

    fn folder(&self) -> PathBuf {
        self.0.path().join("a b#c\"d\\e é")
    }

    fn options(&self) -> Options {
        Options { folder: self.folder(), ..Options::default() }
    }

    fn start(&self) -> Tor {
        self.start_with(system(), Timeouts::DEFAULT)
    }

    fn start_with(&self, system: System, times: Timeouts) -> Tor {
        Tor::start_with(self.options(), system, times)
    }

    /// Opens the test's own control connection to this directory's Tor.
    async fn control(&self) -> Control {
        let port = PortAddress::Unix(self.folder().join("control"));
        let (control, _events) =
            Control::open(&port, TorOwnership::Own, None, LONG).await.expect("Tor lets us in");
        control
    }

    async fn pid(&self) -> Pid {
        Pid(self.control().await.info("process/pid").await.expect("Tor knows it"))
    }
}

/// A process started by the test.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Pid(String);

impl Pid {
    fn signal(&self, name: &str) {
        let status = std::process::Command::new("kill").args([name, &self.0]).status();
        assert!(status.expect("every system has it").success(), "{name} {self:?}");
    }

    fn is_there(&self) -> bool {
        let status = fs::read_to_string(format!("/proc/{}/stat", self.0)).unwrap_or_default();
        // A zombie counts as gone.
        !status.is_empty() && !status.contains(") Z ")
    }

    async fn gone(&self, within: Duration) {
        eventually(within, "it ends", async || !self.is_there()).await;
    }
}

/// Polls until a condition holds.
async fn eventually(within: Duration, what: &str, mut is: impl AsyncFnMut() -> bool) {
    let given_up = time::Instant::now() + within;
    while !is().await {
        assert!(time::Instant::now() < given_up, "waited {within:?}: {what}");
        time::sleep(Duration::from_millis(20)).await;
    }
}

/// Waits until Tor's state matches.
async fn until(tor: &Tor, is: impl FnMut(&State) -> bool) -> State {
    let mut state = tor.state();
    match time::timeout(LONG, state.wait_for(is)).await {
        Ok(state) => state.expect("the keeper lives").clone(),
        Err(_) => panic!("it stays {tor:?}"),
    }
}

async fn until_working(tor: &Tor) {
    until(tor, |state| *state == State::Working { which: TorInstance::Private }).await;
}

/// Returns a fake `tor` binary that runs this shell script.
fn script(folder: &Path, text: &str) -> Programs {
    let path = folder.join("tor.sh");
    executable::write_script(&path, &format!("#!/bin/sh\n{text}\n"));
    Programs { tor: Some(path), ..Programs::of_system() }
}

fn tcp(address: std::net::SocketAddr) -> Destination {
    Destination { host: address.ip().to_string(), port: address.port() }
}

/// Sends data and waits for the echo.
async fn echoes(mut stream: Stream) {
    stream.write_all(b"hello").await.expect("the stream is open");
    let mut back = [0; 5];
    stream.read_exact(&mut back).await.expect("the stream is open");
    assert_eq!(&back, b"hello");
}

async fn reaches_echo(tor: &Tor, network: &TorNetwork) {
    let stream = tor.connect(&tcp(network.echo()), &Credentials::generate()).await;
    echoes(stream.expect("the exit leads here")).await;
}
