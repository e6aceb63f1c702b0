use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex};

use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tortalk_testkit::tor_network::TorNetwork;

use super::*;

const SHORT: SocksTimeouts =
    SocksTimeouts { answer: Duration::from_secs(5), connection: Duration::from_secs(6) };

fn to(host: impl ToString, port: u16) -> Destination {
    Destination { host: host.to_string(), port }
}

fn onion(network: &TorNetwork) -> Destination {
    let (host, port) = network.onion();
    to(host, port)
}

/// Connects with new credentials. Retries once, because a new circuit occasionally fails.
async fn reach(socks: &PortAddress, destination: &Destination) -> Stream {
    let mut last = None;
    for _ in 0..2 {
        match connect(socks, destination, &Credentials::generate()).await {
            Ok(stream) => return stream,
            Err(error) => last = Some(error),
        }
    }
    panic!("not reached: {last:?}")
}

async fn fails(socks: SocketAddr, destination: &Destination) -> ConnectError {
    let connected = connect(&PortAddress::Tcp(socks), destination, &Credentials::generate()).await;
    connected.expect_err("there is nothing to be reached")
}

/// Returns the reason a running service rejects us. Retries while it is unreachable, because a new
/// service may not be found yet and a circuit may fail.
async fn refuses(socks: SocketAddr, destination: &Destination) -> ConnectError {
    let until = tokio::time::Instant::now() + Duration::from_secs(60);
    loop {
        let error = fails(socks, destination).await;
        if error != ConnectError::NotReached || tokio::time::Instant::now() >= until {
            return error;
        }
        tokio::time::sleep(Duration::from_millis(500)).await;
    }
}

/// Asserts that the stream echoes the data, with nothing before it.
async fn echoes(mut stream: Stream) {
    stream.write_all(b"torTalk").await.expect("it is open");
    let mut answer = [0; 7];
    stream.read_exact(&mut answer).await.expect("it answers");
    assert_eq!(&answer, b"torTalk");
}

/// Starts a recording proxy in front of a SOCKS port.
async fn tap(port: SocketAddr) -> (PortAddress, Arc<Mutex<Vec<u8>>>) {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.expect("a port");
    let address = listener.local_addr().expect("it is bound");
    let heard = Arc::new(Mutex::new(Vec::new()));
    let notes = Arc::clone(&heard);
    tokio::spawn(async move {
        let (client, _) = listener.accept().await.expect("somebody connects");
        let (mut says, mut hears) = client.into_split();
        let tor = TcpStream::connect(port).await.expect("Tor listens");
        let (mut answers, mut asked) = tor.into_split();
        tokio::spawn(async move { forward(&mut answers, &mut hears, None).await });
        forward(&mut says, &mut asked, Some(&notes)).await;
    });
    (PortAddress::Tcp(address), heard)
}

async fn forward(
    from: &mut (impl AsyncRead + Unpin),
    to: &mut (impl AsyncWrite + Unpin),
    notes: Option<&Mutex<Vec<u8>>>,
) {
    let mut bytes = [0; 512];
    while let Ok(read @ 1..) = from.read(&mut bytes).await {
        if let Some(notes) = notes {
            notes.lock().expect("nobody panics with it").extend(&bytes[..read]);
        }
        if to.write_all(&bytes[..read]).await.is_err() {
            return;
        }
    }
}

// req: TOR-03, TOR-16
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn tor_selects_the_password_method_and_is_given_only_names() {
    let network = TorNetwork::shared();
    let (tapped, heard) = tap(network.socks()).await;
    let echo = network.echo();
    let credentials = Credentials::generate();
    let destination = to(echo.ip(), echo.port());
    echoes(connect(&tapped, &destination, &credentials).await.expect("the exit leads there")).await;

    let password = credentials.password.as_bytes();
    assert_eq!(password.len(), 32);
    let expected = [
        &[5, 2, 0, 2, 1, 7][..],
        b"tortalk",
        &[32],
        password,
        &[5, 1, 0, 3, 9],
        b"127.0.0.1",
        &echo.port().to_be_bytes(),
        b"torTalk",
    ];
    assert_eq!(*heard.lock().expect("nobody panics with it"), expected.concat());
}

// req: TOR-22
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_stream_begins_behind_the_reply_however_long_that_is() {
    let network = TorNetwork::shared();
    let service = onion(network);
    // The replies are 10 and 22 bytes long.
    echoes(reach(&PortAddress::Tcp(network.socks()), &service).await).await;
    echoes(reach(&PortAddress::Unix(network.socks_unix()), &service).await).await;
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn streams_with_other_credentials_are_on_other_circuits() {
    let network = TorNetwork::shared();
    let (socks, echo) = (PortAddress::Tcp(network.socks()), network.echo());
    let destination = to(echo.ip(), echo.port());
    let (one, other) = (Credentials::generate(), Credentials::generate());
    let mut streams = Vec::new();
    for credentials in [&one, &one, &other] {
        streams.push(connect(&socks, &destination, credentials).await.expect("an exit"));
    }
    let circuits = |credentials: &Credentials| {
        let lines = network.open_control().command("GETINFO circuit-status");
        lines.iter().filter(|line| line.contains(&credentials.password)).count()
    };
    assert_eq!((circuits(&one), circuits(&other)), (1, 1));
    drop(streams);
}

#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn errors_are_distinguished() {
    let network = TorNetwork::shared();
    let (socks, plain) = (network.socks(), network.socks_plain());
    let service = onion(network);

    // F0: a service that does not exist.
    let nowhere = to(crate::onion_name::of_key(&[6; 32]), 80);
    assert_eq!(fails(socks, &nowhere).await, ConnectError::NotReached);
    assert_eq!(fails(plain, &nowhere).await, ConnectError::NotReached);
    // F6.
    let other = if service.host.starts_with('b') { 'c' } else { 'b' };
    let misspelt = to(format!("{other}{}", &service.host[1..]), 80);
    assert_eq!(fails(socks, &misspelt).await, ConnectError::BadName);
    assert_eq!(fails(socks, &to("", 80)).await, ConnectError::BadName);
    assert_eq!(fails(socks, &to("a".repeat(256), 80)).await, ConnectError::BadName);
    // 05: a port that the service does not have.
    assert_eq!(refuses(socks, &to(&service.host, 81)).await, ConnectError::Refused);

    // 01: nothing listens behind the service's port. Only extended errors distinguish this.
    let unused = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.expect("a port");
    let target = unused.local_addr().expect("it is bound");
    drop(unused);
    let mut control = network.open_control();
    let closed = to(control.add_onion(&format!("NEW:ED25519-V3 Port=80,{target}")), 80);
    assert_eq!(refuses(socks, &closed).await, ConnectError::Refused);
    assert_eq!(fails(plain, &closed).await, ConnectError::NotReached);

    // F4 and F5: a service that authorises other clients.
    let key = data_encoding::BASE32_NOPAD.encode(&[9; 32]);
    let locked = format!("NEW:ED25519-V3 Flags=V3Auth ClientAuthV3={key} Port=80,{target}");
    let locked = to(control.add_onion(&locked), 80);
    assert_eq!(refuses(socks, &locked).await, ConnectError::NotAllowed);
    let (name, _) = locked.host.split_once('.').expect("a service");
    let key = data_encoding::BASE64.encode(&[7; 32]);
    control.command(&format!("ONION_CLIENT_AUTH_ADD {name} x25519:{key}"));
    assert_eq!(refuses(socks, &locked).await, ConnectError::NotAllowed);
}

#[test]
fn every_code_has_its_meaning() {
    for (codes, error) in [
        (
            &[0xf0, 0x04, 0xf2, 0xf3, 0xf7, 0x06, 0x02, 0x03, 0x07, 0x08, 0xff][..],
            ConnectError::NotReached,
        ),
        (&[0xf4, 0xf5], ConnectError::NotAllowed),
        (&[0xf6, 0xf1], ConnectError::BadName),
        (&[0x05, 0x01], ConnectError::Refused),
    ] {
        assert!(codes.iter().all(|code| error_for_code(*code) == error), "{codes:?}");
    }
}

#[tokio::test]
async fn a_closed_port_means_no_tor() {
    let (_socket, socks) = crate::check::tests::closed_port();
    assert_eq!(fails(socks, &to("relay.example", 443)).await, ConnectError::NoTor);
}

// req: TOR-21
#[tokio::test]
#[ignore = "slow: it waits out the timeouts"]
async fn a_connection_is_given_up_after_its_time() {
    assert_eq!(SocksTimeouts::DEFAULT.connection, Duration::from_secs(120));
    // A server that sends the given bytes and then stays silent.
    let half_way = |answers: &'static [u8]| async move {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.expect("a port");
        let socks = PortAddress::Tcp(listener.local_addr().expect("it is bound"));
        tokio::spawn(async move {
            let (mut client, _) = listener.accept().await.expect("somebody connects");
            client.write_all(answers).await.expect("it is open");
            // Wait until the client disconnects.
            while client.read(&mut [0; 99]).await.is_ok_and(|read| read > 0) {}
        });
        let to = to("relay.example", 443);
        connect_within(SHORT, &socks, &to, &Credentials::generate()).await.expect_err("no stream")
    };
    let late =
        tokio::join!(half_way(&[]), half_way(&[5, 2, 1, 0]), half_way(&[5, 2, 1, 0, 5, 0, 0]));
    assert_eq!(late, (ConnectError::TimedOut, ConnectError::NotReached, ConnectError::NotReached));
    assert_eq!(half_way(&[5, 0]).await, ConnectError::NoTor);
    assert_eq!(half_way(&[5, 2, 1, 1]).await, ConnectError::NoTor);
    let garbled = ConnectError::Broken(io::ErrorKind::InvalidData);
    assert_eq!(half_way(&[5, 2, 1, 0, 4, 90]).await, garbled);
}

#[test]
fn credentials_are_random_and_not_printed() {
    let (one, other) = (Credentials::generate(), Credentials::generate());
    assert_ne!(one, other);
    assert!(!format!("{one:?}").contains(&one.password));
}
