//! An already running Tor, and servers that are not Tor.

use std::net::SocketAddr;

use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::net::TcpListener;

use super::*;
use crate::control::ControlError;
use crate::state::{Missing, StallReason};

/// Returns a system with these ports and no `tor` binary.
fn machine(socks: &[SocketAddr], control: &[SocketAddr]) -> System {
    let ports = |ports: &[SocketAddr]| ports.iter().copied().map(PortAddress::Tcp).collect();
    let programs = Programs::default();
    System { programs, socks: ports(socks), control: ports(control), ..system() }
}

fn with(system: System) -> Tor {
    let place = TorDir::with("");
    Tor::start_with(place.options(), system, Timeouts::DEFAULT)
}

/// Starts a server that is not Tor.
async fn stranger() -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("it is bound");
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            let _written = stream.write_all(b"SSH-2.0-nothing of Tor's\r\n").await;
        }
    });
    address
}

// req: TOR-26
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn one_that_runs_is_used_where_none_can_be_started() {
    let network = TorNetwork::shared();
    let other = stranger().await;
    let tor = with(machine(&[other, network.socks()], &[other, network.control()]));
    let socks = PortAddress::Tcp(network.socks());
    let which = TorInstance::Running { socks: socks.clone(), control: true };
    until(&tor, |state| *state == State::Working { which: which.clone() }).await;
    reaches_echo(&tor, network).await;
    tor.stop().await;
    // We must not have stopped it.
    let again = with(machine(&[network.socks()], &[]));
    let has_control = |state: &State| match state {
        State::Working { which: TorInstance::Running { control, .. } } => Some(*control),
        _ => None,
    };
    until(&again, |state| matches!(state, State::Starting { .. })).await;
    reaches_echo(&again, network).await;
    assert_eq!(
        has_control(&until(&again, |state| has_control(state).is_some()).await),
        Some(false)
    );
}

/// Without a relay, no stream can prove that it works.
// req: TOR-26
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_tor_without_status_is_reported_as_unproved() {
    let network = TorNetwork::shared();
    let place = TorDir::with("");
    let times = Timeouts { stalled: Duration::from_millis(50), ..Timeouts::DEFAULT };
    let tor = Tor::start_with(place.options(), machine(&[network.socks()], &[]), times);
    let unproved = StallReason::Unproved { socks: PortAddress::Tcp(network.socks()) };
    let unproved = State::Starting { percent: 0, held_up: Some(unproved) };
    until(&tor, |state| *state == unproved).await;
    reaches_echo(&tor, network).await;
    until(&tor, |state| matches!(state, State::Working { .. })).await;
}

/// Starts a control port filter like those of Tails and Whonix, which needs no authentication and
/// allows few commands. It also answers the commands in `more`.
async fn filter(network: &'static TorNetwork, more: &'static [(&str, &str)]) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = listener.local_addr().expect("it is bound");
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let (from, mut to) = stream.into_split();
            let mut lines = BufReader::new(from).lines();
            while let Ok(Some(line)) = lines.next_line().await {
                let answer = match line.as_str() {
                    "PROTOCOLINFO 1" => {
                        "250-PROTOCOLINFO 1\r\n250-AUTH METHODS=NULL\r\n250 OK".into()
                    }
                    "AUTHENTICATE" => "250 OK".to_owned(),
                    "GETINFO status/circuit-established" => {
                        format!("250-{}\r\n250 OK", network.open_control().command(&line)[0])
                    }
                    _ => match more.iter().find(|(command, _)| *command == line) {
                        Some((_, answer)) => (*answer).to_owned(),
                        None => "510 Command filtered".to_owned(),
                    },
                };
                to.write_all(format!("{answer}\r\n").as_bytes()).await.expect("it listens");
            }
        }
    });
    address
}

// req: TOR-75
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_running_tor_that_is_too_old_is_named() {
    let network = TorNetwork::shared();
    let old = filter(network, &[("GETINFO version", "250-version=0.4.5.16\r\n250 OK")]).await;
    let place = TorDir::with("");
    let options = Options { control: Some(PortAddress::Tcp(old)), ..place.options() };
    let tor = Tor::start_with(options, machine(&[network.socks()], &[]), Timeouts::DEFAULT);
    let too_old = State::Missing(Missing::TooOld { version: "0.4.5.16".into() });
    until(&tor, |state| *state == too_old).await;
}

// req: TOR-57
#[tokio::test]
async fn only_a_file_of_32_bytes_is_used_as_a_cookie() {
    let folder = tempfile::tempdir().expect("a folder");
    let cookie = folder.path().join("cookie");
    for (size, is_used) in [(31, false), (32, true), (33, false)] {
        fs::write(&cookie, vec![7; size]).expect("the folder is there");
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let port = PortAddress::Tcp(listener.local_addr().expect("it is bound"));
        let impostor = async {
            let (from, mut to) = listener.accept().await.expect("it dials").0.into_split();
            let mut lines = BufReader::new(from).lines();
            lines.next_line().await.expect("it asks first");
            let info = format!("250-AUTH METHODS=SAFECOOKIE COOKIEFILE={cookie:?}\r\n250 OK\r\n");
            to.write_all(info.as_bytes()).await.expect("it listens");
            lines.next_line().await.expect("a line or the end")
        };
        let opening = Control::open(&port, TorOwnership::Shared, None, LONG);
        let (next, opened) = tokio::join!(impostor, opening);
        assert_eq!(next.is_some_and(|line| line.starts_with("AUTHCHALLENGE")), is_used, "{size}");
        let error = opened.expect_err("it has proved nothing").to_string();
        assert_eq!(error.contains("exactly 32 bytes"), !is_used, "{error}");
    }
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_filter_before_the_control_port_is_lived_with() {
    let network = TorNetwork::shared();
    let control = filter(network, &[]).await;
    let place = TorDir::with("");
    // The filter does not reveal its SOCKS port, so the control port must be configured.
    for (named, has_control) in [(Some(PortAddress::Tcp(control)), true), (None, false)] {
        let options = Options { control: named, ..place.options() };
        let machine = machine(&[network.socks()], &[control]);
        let tor = Tor::start_with(options, machine, Timeouts::DEFAULT);
        reaches_echo(&tor, network).await;
        let socks = PortAddress::Tcp(network.socks());
        let which = TorInstance::Running { socks, control: has_control };
        until(&tor, |state| *state == State::Working { which: which.clone() }).await;
    }
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_filter_that_rewrites_the_socks_listener_is_used() {
    const LISTENERS: (&str, &str) =
        ("GETINFO net/listeners/socks", "250-net/listeners/socks=\"127.0.0.1:9150\"\r\n250 OK");
    const PID: (&str, &str) = ("GETINFO process/pid", "250-process/pid=7\r\n250 OK");
    let network = TorNetwork::shared();
    let working = |control| State::Working {
        which: TorInstance::Running { socks: PortAddress::Tcp(network.socks()), control },
    };
    // The answers of Whonix's default profile. No stream is needed to learn that Tor works.
    let tor = with(machine(&[network.socks()], &[filter(network, &[LISTENERS]).await]));
    until(&tor, |state| *state == working(true)).await;
    let (seed, target) = (Zeroizing::new([1; 32]), PortAddress::Tcp(network.echo()));
    tor.offer(Some(Service { seed, port: 80, target, clients: vec![[2; 32]] }));
    until(&tor, |state| *state == working(false)).await;
    reaches_echo(&tor, network).await;

    // Tor Browser's Tor really listens there, so it is not the one behind our SOCKS port.
    let tor = with(machine(&[network.socks()], &[filter(network, &[LISTENERS, PID]).await]));
    reaches_echo(&tor, network).await;
    assert_eq!(until(&tor, |state| matches!(state, State::Working { .. })).await, working(false));
}

// req: TOR-57
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_shared_tor_gets_no_disruptive_commands() {
    let network = TorNetwork::shared();
    let port = PortAddress::Tcp(network.control());
    let opened = Control::open(&port, TorOwnership::Shared, None, LONG).await;
    let (control, _events) = opened.expect("the cookie can be read");
    for command in ["SIGNAL NEWNYM", "SETCONF ClientOnly=1", "TAKEOWNERSHIP", "signal NEWNYM"] {
        let refused = control.command(command.to_owned()).await;
        assert_eq!(refused, Err(ControlError::NotAllowed), "{command}");
    }
    assert!(control.info("version").await.expect("it may be asked").starts_with("0."));
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_configured_port_has_no_fallback() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let named = |socks| {
        let options = Options { socks: Some(PortAddress::Tcp(socks)), ..place.options() };
        Tor::start_with(options, system(), Timeouts::DEFAULT)
    };
    let other = stranger().await;
    let socks = PortAddress::Tcp(other);
    let tor = named(other);
    until(&tor, |state| *state == State::Missing(Missing::NotTor { socks: socks.clone() })).await;
    let refused = tor.connect(&tcp(network.echo()), &Credentials::generate()).await;
    assert_eq!(refused.expect_err("nothing of it is used"), ConnectError::NoTor);
    let free = TcpListener::bind("127.0.0.1:0").await.expect("a free port").local_addr();
    let free = free.expect("it was bound");
    let socks = PortAddress::Tcp(free);
    until(&named(free), |state| {
        *state == State::Missing(Missing::NotRunning { socks: socks.clone() })
    })
    .await;
}

/// Nothing is sent to a port on an untrusted network.
// req: TOR-23
#[tokio::test]
async fn a_configured_port_must_be_local_or_trusted() {
    let mut socks = stranger().await;
    // The OS treats the unspecified address as this host.
    socks.set_ip(std::net::Ipv4Addr::UNSPECIFIED.into());
    let named = |near| Options { socks: Some(PortAddress::Tcp(socks)), near, ..Options::default() };
    let tor = Tor::start_with(named(Near::default()), system(), Timeouts::DEFAULT);
    let said = |state: &State| match state {
        State::Missing(Missing::Settings { said }) => Some(said.clone()),
        _ => None,
    };
    let why = said(&until(&tor, |state| said(state).is_some()).await);
    assert!(why.is_some_and(|why| why.contains("`tortalk safety trust INTERFACE`")));
    let mistake = Some("it has a name".to_owned());
    let wrong = Options { mistake: mistake.clone(), ..named(Near::new(|_| true)) };
    let tor = Tor::start_with(wrong, system(), Timeouts::DEFAULT);
    until(&tor, |state| said(state) == mistake).await;
    let near = Near::new(|ip| ip.is_unspecified());
    let tor = Tor::start_with(named(near), system(), Timeouts::DEFAULT);
    until(&tor, |state| matches!(state, State::Missing(Missing::NotTor { .. }))).await;
}

// req: TOR-64
#[tokio::test]
async fn no_running_tor_is_used_in_place_of_one_with_bridges_or_a_proxy() {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
    listener.set_nonblocking(true).expect("a socket");
    let address = listener.local_addr().expect("it is bound");
    let named = Some(PortAddress::Tcp(address));
    for (bridges, torrc, setting) in [
        (vec!["127.0.0.1:1".to_owned()], "", "`bridges`"),
        (Vec::new(), "UseBridges 1\nBridge 127.0.0.1:1\n", "`UseBridges`"),
        (Vec::new(), "socks5proxy 127.0.0.1:1\n", "`socks5proxy`"),
    ] {
        let place = TorDir::with(torrc);
        for (socks, may_start, cause) in [
            (named.clone(), true, Some("`tor_socks`")),
            (None, false, Some("TOR_SKIP_LAUNCH")),
            (None, true, None),
        ] {
            let options = Options { socks, bridges: bridges.clone(), ..place.options() };
            let system = System { may_start, ..machine(&[address], &[]) };
            let tor = Tor::start_with(options, system, Timeouts::DEFAULT);
            match (until(&tor, |state| *state != State::Looking).await, cause) {
                (State::Missing(Missing::Settings { said }), Some(cause)) => {
                    assert!(said.starts_with(setting) && said.contains(cause), "{said}");
                }
                (State::Missing(Missing::NotInstalled), None) => {}
                other => panic!("{setting}: {other:?}"),
            }
            let accepted = listener.accept().map(drop).map_err(|error| error.kind());
            assert_eq!(accepted, Err(std::io::ErrorKind::WouldBlock), "{setting}, {cause:?}");
        }
    }
}

// req: TOR-27
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_closed_port_is_checked_again() {
    let network = TorNetwork::shared();
    let door = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let address = door.local_addr().expect("it is bound");
    let socks = network.socks();
    let open = tokio::spawn(async move {
        while let Ok((mut into, _)) = door.accept().await {
            let mut out = tokio::net::TcpStream::connect(socks).await.expect("Tor listens");
            tokio::spawn(async move { tokio::io::copy_bidirectional(&mut into, &mut out).await });
        }
    });
    let tor = with(machine(&[address], &[]));
    reaches_echo(&tor, network).await;
    until(&tor, |state| matches!(state, State::Working { .. })).await;
    open.abort();
    assert!(open.await.expect_err("it was ended").is_cancelled());
    // The listener stays open in a child that another test has just forked, until its `exec`.
    let closed = async {
        while tokio::net::TcpStream::connect(address).await.is_ok() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(30), closed).await.expect("the port closes");
    let refused = tor.connect(&tcp(network.echo()), &Credentials::generate()).await;
    assert_eq!(refused.expect_err("the door is shut"), ConnectError::NoTor);
    until(&tor, |state| *state == State::Missing(Missing::NotInstalled)).await;
}

#[tokio::test]
async fn an_installed_tor_is_found_without_waiting_for_the_backoff() {
    let (place, folder) = (TorDir::with(""), tempfile::tempdir().expect("a folder"));
    let programs = Programs { tor: None, folders: vec![folder.path().to_owned()] };
    let timeouts = Timeouts { backoff: [Duration::from_secs(3600); 2], ..Timeouts::DEFAULT };
    let tor = Tor::start_with(place.options(), System { programs, ..machine(&[], &[]) }, timeouts);
    until(&tor, |state| *state == State::Missing(Missing::NotInstalled)).await;
    executable::write_script(&folder.path().join("tor"), "#!/bin/sh\nexit 1\n");
    until(&tor, |state| matches!(state, State::Missing(Missing::DoesNotStart { .. }))).await;
}

#[test]
fn the_usual_places_are_those_of_tor_on_this_machine_alone() {
    let system = System::new();
    let all: Vec<_> = system.socks.iter().chain(&system.control).map(|at| at.to_string()).collect();
    let socket = "/run/tor/control";
    let expected = ["127.0.0.1:9050", "127.0.0.1:9150", socket, "127.0.0.1:9051", "127.0.0.1:9151"];
    assert_eq!(all, expected);
}
