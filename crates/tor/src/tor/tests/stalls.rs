//! The user-facing reasons for a stalled Tor.

use std::net::SocketAddr;

use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tortalk_testkit::proxy::NetworkPath;

use super::*;
use crate::state::{Missing, StallReason};

/// Waits until the reason for the stall is known.
async fn held_up(tor: &Tor) -> StallReason {
    let held = |state: &State| match state {
        State::Starting { held_up, .. } => held_up.clone(),
        _ => None,
    };
    held(&until(tor, |state| held(state).is_some()).await).expect("looked at")
}

/// Returns the network's configuration with all relays unreachable.
fn blocked_network(network: &TorNetwork) -> String {
    let join = fs::read_to_string(network.join_file()).expect("the network runs");
    // Nothing listens on local port 1.
    let shut = |line: &str| -> String {
        let port = |word: &str| match word.split_once('=') {
            Some(("orport", _)) => "orport=1".to_owned(),
            _ if word.starts_with("127.0.0.1:") => "127.0.0.1:1".to_owned(),
            _ => word.to_owned(),
        };
        if !line.starts_with("DirAuthority") {
            return line.to_owned();
        }
        line.split(' ').map(port).collect::<Vec<_>>().join(" ")
    };
    join.lines().map(shut).collect::<Vec<_>>().join("\n")
}

// req: TOR-34
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_blocked_network_is_reported_and_retried_indefinitely() {
    let network = TorNetwork::shared();
    let place = TorDir::with(&blocked_network(network));
    let stuck = Duration::from_secs(12);
    let times = Timeouts { stuck, ..Timeouts::DEFAULT };
    let began = time::Instant::now();
    let tor = place.start_with(system(), times);
    assert_eq!(held_up(&tor).await, StallReason::Blocked);
    let pid = place.pid().await;
    pid.gone(LONG).await;
    assert!(began.elapsed() >= stuck, "it was given up on too soon");
    place.write(&network.torrc());
    until_working(&tor).await;
    assert!(Timeouts::DEFAULT.stuck >= Duration::from_secs(120));
}

/// When the network returns, a retry skips Tor's backoff.
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_requested_retry_skips_the_backoff() {
    let network = TorNetwork::shared();
    let place = TorDir::with(&blocked_network(network));
    let tor = place.start();
    assert_eq!(held_up(&tor).await, StallReason::Blocked);
    place.write(&network.torrc());
    tor.retry_now();
    until_working(&tor).await;
}

/// Fails the calling test unless this binary is installed.
fn require(program: &str) {
    let output = std::process::Command::new(program).arg("--version").output();
    assert!(output.is_ok(), "{program} is missing: install it");
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_wrong_clock_is_named() {
    require("faketime");
    let network = TorNetwork::shared();
    let named = async |days, expected| {
        let place = TorDir::new(network);
        let tor = Programs::of_system().tor().expect("the network has one");
        let text = format!("exec faketime -f {days} {} \"$@\"", tor.display());
        let programs = script(&place.folder(), &text);
        let tor = place.start_with(System { programs, ..system() }, Timeouts::DEFAULT);
        let StallReason::Clock { seconds_ahead } = held_up(&tor).await else { panic!("{tor:?}") };
        let days_ahead = seconds_ahead.map(|seconds| (seconds as f64 / 86_400.0).round() as i64);
        assert_eq!(days_ahead, expected);
        // The user may have corrected the clock, so it is checked again.
        tor.retry_now();
        until(&tor, |state| matches!(state, State::Starting { held_up: None, .. })).await;
        assert!(matches!(held_up(&tor).await, StallReason::Clock { .. }), "{tor:?}");
    };
    tokio::join!(named("-2d", Some(-2)), named("+40d", None));
}

/// A laptop without a network connection.
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn no_network_is_named() {
    let can_be_made = ["-n", "-rn"].into_iter().find(|flags| {
        let made = std::process::Command::new("unshare").args([flags, "true"]).status();
        made.is_ok_and(|made| made.success())
    });
    let flags = can_be_made.expect("a network namespace");
    let place = TorDir::with("");
    let tor = Programs::of_system().tor().expect("the network has one");
    let text = format!("exec unshare {flags} {} \"$@\"", tor.display());
    let programs = script(&place.folder(), &text);
    let tor = place.start_with(System { programs, ..system() }, Timeouts::DEFAULT);
    assert_eq!(held_up(&tor).await, StallReason::NoNetwork);
}

/// Starts a real bridge on this host.
async fn bridge(network: &TorNetwork) -> (TorDir, Tor, String) {
    let port = || {
        let free = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
        free.local_addr().expect("it is bound")
    };
    let (relay, disguised) = (port(), port());
    let place = TorDir::with(&format!(
        "{}ClientOnly 0\nBridgeRelay 1\nORPort {relay}\nAddress 127.0.0.1\nAssumeReachable 1\n\
         PublishServerDescriptor 0\nExtORPort auto\nAddressDisableIPv6 1\n\
         ServerDNSAllowBrokenConfig 1\nServerDNSDetectHijacking 0\nServerDNSTestAddresses\n\
         ServerTransportPlugin obfs4 exec /usr/bin/obfs4proxy\n\
         ServerTransportListenAddr obfs4 {disguised}\n",
        network.torrc()
    ));
    let tor = place.start();
    let file = place.folder().join("data/pt_state/obfs4_bridgeline.txt");
    eventually(LONG, "the transport runs", async || file.exists()).await;
    until_working(&tor).await;
    let text = fs::read_to_string(file).expect("it is there");
    let cert = text.split(' ').find(|word| word.starts_with("cert=")).expect("it has one");
    let print = fs::read_to_string(place.folder().join("data/fingerprint")).expect("as above");
    let print = print.trim().rsplit(' ').next().expect("it has two words");
    let line = format!("obfs4 {disguised} {print} {cert} iat-mode=0");
    (place, tor, line)
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_bridge_leads_into_the_network() {
    require("obfs4proxy");
    let network = TorNetwork::shared();
    let (_place, _bridge, line) = bridge(network).await;
    // With bridges, Tor uses only microdescriptors.
    let place = TorDir::with(&format!("%include {}\n", network.join_file().display()));
    let options = Options { bridges: vec![line], ..place.options() };
    let tor = Tor::start_with(options, system(), Timeouts::DEFAULT);
    let (host, port) = network.onion();
    let to = Destination { host: host.to_owned(), port };
    echoes(tor.connect(&to, &Credentials::generate()).await.expect("everybody may")).await;
    let connected = place.control().await.info("orconn-status").await.expect("it tells");
    assert_eq!(connected.lines().filter(|line| line.ends_with("CONNECTED")).count(), 1);
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn one_slow_bridge_of_three_is_not_a_blocked_network() {
    require("obfs4proxy");
    let network = TorNetwork::shared();
    let (_place, _bridge, line) = bridge(network).await;
    let words: Vec<&str> = line.split(' ').collect();
    let slow = NetworkPath::with_round_trip(Duration::from_secs(6))
        .proxy(words[1].parse().expect("an address"));
    // Nothing listens on local ports 1 and 2.
    let dead = |port: u8| {
        let print = port.to_string().repeat(40);
        line.replace(words[1], &format!("127.0.0.1:{port}")).replace(words[2], &print)
    };
    let bridges = vec![dead(1), dead(2), line.replace(words[1], &slow.to_string())];
    let place = TorDir::with(&format!("%include {}\n", network.join_file().display()));
    let tor = Tor::start_with(Options { bridges, ..place.options() }, system(), Timeouts::DEFAULT);
    // From 15 % on Tor has a connection, so the network is no longer a suspect.
    let state = until(&tor, |state| match state {
        State::Starting { percent, held_up } => *percent >= 15 || held_up.is_some(),
        _ => false,
    });
    let state = state.await;
    assert!(matches!(state, State::Starting { held_up: None, .. }), "{state:?}");
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn bridges_that_all_refuse_are_a_blocked_network() {
    require("obfs4proxy");
    let network = TorNetwork::shared();
    let dead = |port| format!("obfs4 127.0.0.1:{port} cert={} iat-mode=0", "a".repeat(70));
    let place = TorDir::new(network);
    let options = Options { bridges: (1..=3).map(dead).collect(), ..place.options() };
    let tor = Tor::start_with(options, system(), Timeouts::DEFAULT);
    assert_eq!(held_up(&tor).await, StallReason::Blocked);
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_transport_without_program_is_named_until_there_is_one() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let bridge = format!("obfs4 127.0.0.1:1 cert={} iat-mode=0", "a".repeat(70));
    let programs = Programs { folders: Vec::new(), tor: Programs::of_system().tor() };
    let obfs4 = || StallReason::Transport { name: "obfs4".into() };

    let options = Options { bridges: vec![bridge.clone()], ..place.options() };
    let system = System { programs, ..system() };
    let tor = Tor::start_with(options.clone(), system.clone(), Timeouts::DEFAULT);
    assert_eq!(held_up(&tor).await, obfs4());
    tor.stop().await;

    // A binary that exits immediately counts as missing.
    let transports = vec!["obfs4 exec /bin/true".to_owned()];
    let tor = Tor::start_with(Options { transports, ..options }, system, Timeouts::DEFAULT);
    assert_eq!(held_up(&tor).await, obfs4());
}

#[tokio::test]
async fn a_bad_bridge_is_named() {
    let place = TorDir::with("");
    let good = "192.0.2.1:443".to_owned();
    let bridges = vec![good, "obfs4 192.0.2.1:443 iat-mode=0".to_owned()];
    let options = Options { bridges, ..place.options() };
    let tor = Tor::start_with(options, system(), Timeouts::DEFAULT);
    let said = "bridge 2 cannot be used: cert= is missing; copy the whole line".to_owned();
    until(&tor, |state| *state == State::Missing(Missing::Settings { said: said.clone() })).await;
}

/// Starts an HTTP CONNECT proxy that passes data only while `is_open` is true.
async fn valve(is_open: watch::Receiver<bool>) -> SocketAddr {
    async fn pass(
        mut from: OwnedReadHalf,
        mut to: OwnedWriteHalf,
        mut is_open: watch::Receiver<bool>,
    ) -> Option<()> {
        let mut buffer = [0; 4096];
        loop {
            let count = from.read(&mut buffer).await.ok().filter(|count| *count > 0)?;
            is_open.wait_for(|is_open| *is_open).await.ok()?;
            to.write_all(&buffer[..count]).await.ok()?;
        }
    }
    async fn serve(mut client: TcpStream, is_open: watch::Receiver<bool>) -> Option<()> {
        let mut request = String::new();
        while !request.ends_with("\r\n\r\n") {
            request.push(client.read_u8().await.ok()?.into());
        }
        let target: SocketAddr = request.split(' ').nth(1)?.parse().ok()?;
        assert!(target.ip().is_loopback(), "{target}");
        let (from_relay, to_relay) = TcpStream::connect(target).await.ok()?.into_split();
        client.write_all(b"HTTP/1.0 200 OK\r\n\r\n").await.ok()?;
        let (from_tor, to_tor) = client.into_split();
        tokio::spawn(pass(from_tor, to_relay, is_open.clone()));
        pass(from_relay, to_tor, is_open).await
    }
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("it is bound");
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            tokio::spawn(serve(client, is_open.clone()));
        }
    });
    address
}

// req: TOR-74
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn an_uplink_that_goes_silent_is_noticed_and_so_is_its_return() {
    let network = TorNetwork::shared();
    let (uplink, is_open) = watch::channel(true);
    let place =
        TorDir::with(&format!("{}\nHTTPSProxy {}\n", network.torrc(), valve(is_open).await));
    let tor = place.start();
    reaches_echo(&tor, network).await;
    uplink.send_replace(false);
    let (echo, credentials) = (tcp(network.echo()), Credentials::generate());
    let is_noticed = async || !matches!(*tor.state().borrow(), State::Working { .. });
    let use_tor = async {
        loop {
            assert!(tor.connect(&echo, &credentials).await.is_err());
        }
    };
    tokio::select! {
        () = eventually(3 * LONG, "Tor no longer counts as working", is_noticed) => {}
        () = use_tor => {}
    }
    uplink.send_replace(true);
    until_working(&tor).await;
    reaches_echo(&tor, network).await;
}
