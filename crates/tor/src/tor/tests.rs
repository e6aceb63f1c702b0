//! Real Tor processes on a private network.

mod private;
mod running;
mod services;
mod trouble;

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

use tempfile::TempDir;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tortalk_testkit::executable;
use tortalk_testkit::tor_network::TorNetwork;

use super::*;
use crate::control::Whose;
use crate::private::folder::Ports;
use crate::private::program::Programs;
use crate::state::Which;

/// Far longer than anything takes here.
const LONG: Duration = Duration::from_secs(60);

/// A machine on which no other Tor is looked for.
fn system() -> System {
    System {
        programs: Programs::of_system(),
        may_start: true,
        ports: Ports::Unix,
        socks: Vec::new(),
        control: Vec::new(),
    }
}

/// The folder of one private Tor; its path has what needs quotes somewhere.
struct Place(TempDir);

impl Place {
    /// One whose Tor joins the network.
    fn new(network: &TorNetwork) -> Self {
        Self::with(&network.torrc())
    }

    /// One whose Tor reads this.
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
        self.start_with(system(), Times::USUAL)
    }

    fn start_with(&self, system: System, times: Times) -> Tor {
        Tor::start_with(self.options(), system, times)
    }

    /// The test's own connection with the Tor that runs here.
    async fn control(&self) -> Control {
        let port = PortAddress::Unix(self.folder().join("control"));
        let (control, _events) =
            Control::open(&port, Whose::Own, None, LONG).await.expect("Tor lets us in");
        control
    }

    async fn pid(&self) -> Pid {
        Pid(self.control().await.info("process/pid").await.expect("Tor knows it"))
    }
}

/// A process of the test's own.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Pid(String);

impl Pid {
    fn signal(&self, name: &str) {
        let status = std::process::Command::new("kill").args([name, &self.0]).status();
        assert!(status.expect("every system has it").success(), "{name} {self:?}");
    }

    fn is_there(&self) -> bool {
        let status = fs::read_to_string(format!("/proc/{}/stat", self.0)).unwrap_or_default();
        // What is dead and was not asked for yet is gone.
        !status.is_empty() && !status.contains(") Z ")
    }

    async fn gone(&self, within: Duration) {
        eventually(within, "it ends", async || !self.is_there()).await;
    }
}

/// Looks again and again, for things that nobody tells of.
async fn eventually(within: Duration, what: &str, mut is: impl AsyncFnMut() -> bool) {
    let given_up = time::Instant::now() + within;
    while !is().await {
        assert!(time::Instant::now() < given_up, "waited {within:?}: {what}");
        time::sleep(Duration::from_millis(20)).await;
    }
}

/// Waits until it stands like this with Tor.
async fn until(tor: &Tor, is: impl FnMut(&State) -> bool) -> State {
    let mut state = tor.state();
    match time::timeout(LONG, state.wait_for(is)).await {
        Ok(state) => state.expect("the keeper lives").clone(),
        Err(_) => panic!("it stays {tor:?}"),
    }
}

async fn until_working(tor: &Tor) {
    until(tor, |state| *state == State::Working { which: Which::Private }).await;
}

/// A program that does this in a shell, with the arguments of Tor.
fn script(folder: &Path, text: &str) -> Programs {
    let path = folder.join("tor.sh");
    executable::write_script(&path, &format!("#!/bin/sh\n{text}\n"));
    Programs { tor: Some(path), ..Programs::of_system() }
}

fn tcp(address: std::net::SocketAddr) -> Destination {
    Destination { host: address.ip().to_string(), port: address.port() }
}

/// Sends something, and waits for it to come back.
async fn echoes(mut stream: Stream) {
    stream.write_all(b"hello").await.expect("the stream is open");
    let mut back = [0; 5];
    stream.read_exact(&mut back).await.expect("the stream is open");
    assert_eq!(&back, b"hello");
}

async fn reaches_echo(tor: &Tor, network: &TorNetwork) {
    let stream = tor.connect(&tcp(network.echo()), &Credentials::draw()).await;
    echoes(stream.expect("the exit leads here")).await;
}
