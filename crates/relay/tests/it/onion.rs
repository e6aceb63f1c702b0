//! Tests for the onion service's listener, as reached by Tor and by others.

use std::net::{IpAddr, SocketAddr};
use std::os::unix::fs::PermissionsExt;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpSocket, TcpStream};
use tokio::time::Instant;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_relay::server::OnionListener;
use tortalk_rpc::{AuthorityBytes, InfoQuestion, PullStep, v1};
use tortalk_tor::PortAddress;

use crate::support::circuits::{connect, proxy_header};
use crate::support::client::{PullStream, proof};
use crate::support::{ClientRoute, Options, Owner, TestRelay};

fn socket(test: &TestRelay) -> PortAddress {
    PortAddress::Unix(test.folder.path().join("tor/clients"))
}

// req: RLY-75
#[tokio::test]
async fn nobody_else_reaches_the_listener() {
    let folder = tempfile::tempdir().expect("a folder");
    let tor = folder.path().join("tor");
    std::fs::create_dir(&tor).expect("a free name");
    std::fs::set_permissions(&tor, PermissionsExt::from_mode(0o755)).expect("our own");
    for _ in 0..2 {
        // Bind again at the same path, as after kill -9.
        let (listener, target) = OnionListener::bind(&tor).await.expect("a socket");
        let PortAddress::Unix(path) = &target else { panic!("{target:?}") };
        assert_eq!(path.parent(), Some(tor.as_path()));
        let mode = std::fs::metadata(&tor).expect("it is there").permissions().mode();
        assert_eq!(mode & 0o777, 0o700);
        std::mem::forget(listener);
    }
}

// req: RLY-74
#[tokio::test(start_paused = true)]
async fn a_connection_that_names_no_circuit_is_closed() {
    crate::support::limit_clock_speed();
    let test = TestRelay::with(Options { way: ClientRoute::Onion, ..Options::default() }).await;
    let target = socket(&test);
    let preface = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0";
    let served = async |start: &[u8]| {
        let mut stream = connect(&target).await;
        // The invalid data may close the connection before everything is written.
        let _closed = stream.write_all(start).await;
        let _closed = stream.write_all(preface).await;
        let begun = Instant::now();
        let mut byte = [0];
        let said = matches!(stream.read(&mut byte).await, Ok(1));
        (said, begun.elapsed())
    };
    assert!(served(proxy_header(7).as_bytes()).await.0);
    // Valid except for its length.
    let widest = "ffff:ffff:ffff:ffff:ffff:ffff:255.255.255.255";
    let long = format!("PROXY TCP6 {widest} {widest} 65535 65535\r\n");
    for wrong in ["", "PROXY UNKNOWN\r\n", &proxy_header(7)[1..], &long] {
        let (said, waited) = served(wrong.as_bytes()).await;
        assert!(!said && waited < Duration::from_secs(1), "{wrong:?} after {waited:?}");
    }
    let mut silent = connect(&target).await;
    silent.write_all(&proxy_header(7).as_bytes()[..20]).await.expect("it is open");
    let begun = Instant::now();
    assert!(matches!(silent.read(&mut [0]).await, Ok(0) | Err(_)));
    assert!(begun.elapsed() < Duration::from_secs(12), "{:?}", begun.elapsed());
    drop(silent);
    test.stop().await;
}

/// Connects from a distinct address. Returns the stream, with true if the relay responded.
async fn is_served(last: u8, to: SocketAddr) -> (bool, TcpStream) {
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.bind((IpAddr::from([127, 0, 0, last]), 0).into()).expect("all of 127/8 is loopback");
    let mut stream = socket.connect(to).await.expect("it listens");
    (crate::support::client::is_admitted(&mut stream).await, stream)
}

// req: RLY-70, RLY-73
#[tokio::test]
async fn onion_clients_leave_a_quarter_of_the_connections() {
    let options = Options {
        edit: Some(|config| config.bounds.connections = 8),
        way: ClientRoute::Onion,
        ..Options::default()
    };
    let test = TestRelay::with(options).await;
    let mut open = Vec::new();
    for circuit in 1..9 {
        let (served, stream) = is_served(circuit, test.address).await;
        assert_eq!(served, circuit < 7, "circuit {circuit}");
        open.push(stream);
    }
    for address in 1..4 {
        let (served, stream) = is_served(address, test.port).await;
        assert_eq!(served, address < 3, "address {address}");
        open.push(stream);
    }
    drop(open);
    test.stop().await;
}

// req: RLY-73
#[tokio::test]
async fn onion_clients_leave_a_quarter_of_the_mailboxes() {
    let options = Options {
        edit: Some(|config| config.quotas.mailboxes = 4),
        way: ClientRoute::Onion,
        ..Options::default()
    };
    let test = TestRelay::with(options).await;
    let (over_tor, by_port) = (test.client().await, test.client_at(test.port).await);
    for (by, number, is_taken) in [
        (&over_tor, 1, true),
        (&over_tor, 2, true),
        (&over_tor, 3, true),
        (&over_tor, 4, false),
        (&by_port, 4, true),
        (&by_port, 5, false),
        // An existing mailbox is still served.
        (&over_tor, 1, true),
    ] {
        let mut stream = PullStream::challenge(&mut by.clone()).await.expect("a stream is taken");
        let proof = proof(&Owner::new(number), test.key, &test.authority, stream.challenge);
        stream.send(PullStep::Proof(proof)).await;
        assert_eq!(stream.next().await.is_ok(), is_taken, "mailbox {number}");
    }
    drop((over_tor, by_port));
    test.stop().await;
}

// req: RLY-06
#[tokio::test]
async fn a_relay_answers_for_a_name_that_it_learns_while_it_runs() {
    let test = TestRelay::with(Options { way: ClientRoute::Onion, ..Options::default() }).await;
    let mut client = test.client().await;
    let own = Authority::new(RelayHost::Onion([8; 32]), 8443).expect("valid");
    let mut ask = async |authority: &Authority| {
        let authority = AuthorityBytes::try_from(authority.to_bytes()).expect("a short one");
        let request = v1::GetInfoRequest::from(InfoQuestion { nonce: [1; 32], authority });
        client.get_info(request).await.map(|answer| answer.into_inner().onion)
    };
    assert_eq!(ask(&own).await.expect_err("not yet").code(), tonic::Code::FailedPrecondition);
    test.relay().add_authority(own.clone());
    assert_eq!(ask(&own).await.expect("its own"), Vec::<u8>::new(), "nobody can find it yet");
    test.relay().advertise_onion([8; 32], 8443);
    for authority in [&own, &test.authority] {
        assert_eq!(ask(authority).await.expect("its own"), [8; 32]);
    }
    drop(client);
    test.stop().await;
}
