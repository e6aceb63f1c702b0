//! Onion services and client authorisation.

use std::net::SocketAddr;

use tokio::net::{TcpListener, TcpStream};
use tortalk_testkit::contains_bytes;
use x25519_dalek::{PublicKey, StaticSecret};

use super::*;
use crate::onion_name;

/// A user with a client key.
struct Person(Zeroizing<[u8; 32]>);

impl Person {
    fn public(&self) -> [u8; 32] {
        PublicKey::from(&StaticSecret::from(*self.0)).to_bytes()
    }
}

const PORT: u16 = 45454;

/// Each test uses its own address, because directories keep only one service per address.
fn service(name: u8, target: SocketAddr, people: &[&Person]) -> Service {
    Service {
        seed: Zeroizing::new([name; 32]),
        port: PORT,
        target: PortAddress::Tcp(target),
        clients: people.iter().map(|person| person.public()).collect(),
    }
}

async fn is_up(tor: &Tor) -> [u8; 32] {
    let mut state = tor.service();
    let up = state.wait_for(|state| matches!(state, ServiceState::Up { .. }));
    match time::timeout(LONG, up).await.map(|up| *up.expect("the keeper lives")) {
        Ok(ServiceState::Up { public }) => public,
        other => panic!("no service: {other:?}"),
    }
}

fn onion(public: &[u8; 32]) -> Destination {
    Destination { host: onion_name::of_key(public), port: PORT }
}

/// Connects as this user. Retries once, because about one new circuit in two hundred fails.
async fn dial(tor: &Tor, to: &Destination, person: &Person) -> Result<Stream, ConnectError> {
    let credentials = Credentials::generate();
    match tor.connect_as(to, &credentials, &person.0).await {
        Err(ConnectError::NotReached) => tor.connect_as(to, &credentials, &person.0).await,
        other => other,
    }
}

fn people() -> [Person; 3] {
    [1, 2, 3].map(|byte| Person(Zeroizing::new([byte; 32])))
}

// req: TOR-44, TOR-50
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn authorised_clients_can_change_without_disrupting_others() {
    let network = TorNetwork::shared();
    let (place, away) = (TorDir::new(network), TorDir::new(network));
    let (tor, others) = (place.start(), away.start());
    let [ann, bob, eve] = people();
    assert_eq!(*tor.service().borrow(), ServiceState::None);
    tor.offer(Some(service(1, network.echo(), &[&ann, &bob])));
    let public = is_up(&tor).await;
    let to = onion(&public);
    assert!(tor.is_service_found().await);

    let stranger = dial(&others, &to, &eve).await;
    assert_eq!(stranger.expect_err("nobody let her in"), ConnectError::NotAllowed);
    let mut open = dial(&others, &to, &ann).await.expect("she is let in");
    echoes(dial(&others, &to, &bob).await.expect("he is let in")).await;

    tor.offer(Some(service(1, network.echo(), &[&ann, &eve])));
    until_announced(&tor).await;
    assert_eq!(is_up(&tor).await, public);
    // Clear the client's cached state of the service, along with its keys.
    away.control().await.command("SIGNAL NEWNYM".to_owned()).await.expect("a private Tor does so");
    let removed = dial(&others, &to, &bob).await;
    assert_eq!(removed.expect_err("he was taken out"), ConnectError::NotAllowed);
    echoes(dial(&others, &to, &eve).await.expect("she is let in now")).await;
    open.write_all(b"still").await.expect("nothing changed for her");
    let mut back = [0; 5];
    open.read_exact(&mut back).await.expect("nothing changed for her");

    tor.offer(Some(service(1, network.echo(), &[])));
    let mut state = tor.service();
    let none = state.wait_for(|state| *state == ServiceState::None);
    drop(time::timeout(LONG, none).await.expect("nobody is left to be let in"));
    assert!(!tor.is_service_found().await);
}

/// Other users of a shared Tor can inspect its state.
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_shared_tor_keeps_no_client_key() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let tor = place.start();
    let [ann, ..] = people();
    tor.offer(Some(service(5, network.echo(), &[&ann])));
    let to = onion(&is_up(&tor).await);
    let [socks, control] = [network.socks(), network.control()].map(PortAddress::Tcp);
    let machine = System {
        programs: Programs::default(),
        socks: vec![socks],
        control: vec![control],
        ..system()
    };
    let others = TorDir::with("").start_with(machine, Timeouts::DEFAULT);
    let mut stream = dial(&others, &to, &ann).await.expect("she is let in");
    let known = network.open_control().command("ONION_CLIENT_AUTH_VIEW").join("\n");
    assert!(!known.contains(&to.host[..56]), "{known}");
    stream.write_all(b"still").await.expect("it stays open");
    let mut back = [0; 5];
    stream.read_exact(&mut back).await.expect("it stays open");
}

// req: TOR-61
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_client_key_that_would_end_tor_is_left_out() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let tor = place.start();
    until_working(&tor).await;
    let pid = place.pid().await;
    let [ann, ..] = people();
    let mut service = service(4, network.echo(), &[&ann]);
    service.clients.insert(0, [0; 32]);
    tor.offer(Some(service));
    is_up(&tor).await;
    assert_eq!(place.pid().await, pid);
}

async fn until_announced(tor: &Tor) {
    let mut state = tor.service();
    let announced = state.wait_for(|state| *state == ServiceState::Announcing);
    drop(time::timeout(LONG, announced).await.expect("it is added again"));
}

// req: TOR-46
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_service_is_there_again_when_tor_is() {
    let network = TorNetwork::shared();
    let (place, away) = (TorDir::new(network), TorDir::new(network));
    let (tor, others) = (place.start(), away.start());
    let [ann, ..] = people();
    tor.offer(Some(service(2, network.echo(), &[&ann])));
    let public = is_up(&tor).await;
    place.pid().await.signal("-KILL");
    let mut state = tor.service();
    let gone = state.wait_for(|state| !matches!(state, ServiceState::Up { .. }));
    drop(time::timeout(LONG, gone).await.expect("it went with its Tor"));
    assert_eq!(is_up(&tor).await, public);
    echoes(dial(&others, &onion(&public), &ann).await.expect("she is let in")).await;
}

// req: TOR-45
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn the_key_of_a_service_is_nowhere_on_the_disk() {
    let network = TorNetwork::shared();
    let place = TorDir::new(network);
    let tor = place.start();
    let [ann, ..] = people();
    tor.offer(Some(service(3, network.echo(), &[&ann])));
    is_up(&tor).await;
    let seed = [3; 32];
    let running = files(&place.folder());
    tor.stop().await;
    for (path, bytes) in running.into_iter().chain(files(&place.folder())) {
        let text = String::from_utf8_lossy(&bytes).into_owned();
        let key = crate::service::announce::expanded(&seed);
        let secrets = [&seed[..], &key[..32], &key[32..], &*ann.0];
        for secret in secrets {
            let encoded = BASE64.encode(secret);
            let has = contains_bytes(&bytes, secret)
                // The last characters depend on the following bytes.
                || text.contains(&encoded[..40]);
            assert!(!has, "{} has a secret", path.display());
        }
        assert!(!text.contains("ED25519-V3"), "{}", path.display());
    }
}

fn files(folder: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    let entries = fs::read_dir(folder).expect("it is there");
    let paths = entries.map(|entry| entry.expect("it is there").path());
    let read = |path: PathBuf| {
        if path.is_dir() {
            files(&path)
        } else {
            // Skip sockets and files that have since been removed.
            fs::read(&path).map(|bytes| (path, bytes)).into_iter().collect()
        }
    };
    paths.flat_map(read).collect()
}

/// A relay's setup: no client authorisation, and a distinct source address per circuit.
// req: TOR-76
#[tokio::test]
#[ignore = "slow: a Tor network"]
async fn a_persistent_service_keeps_its_address_and_distinguishes_circuits() {
    let network = TorNetwork::shared();
    let (place, away) = (TorDir::new(network), TorDir::new(network));
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let target = PortAddress::Tcp(listener.local_addr().expect("it is bound"));
    let kept = Some(PersistentService { port: 443, target });
    let start = || {
        let options = Options { kept: kept.clone(), ..place.options() };
        Tor::start_with(options, system(), Timeouts::DEFAULT)
    };
    let tor = start();
    let public = is_up(&tor).await;
    assert!(tor.is_service_found().await);
    let others = away.start();
    let to = Destination { host: onion_name::of_key(&public), port: 443 };
    let mut lines = Vec::new();
    for _ in 0..2 {
        let credentials = Credentials::generate();
        let (out, into) = tokio::join!(others.connect(&to, &credentials), listener.accept());
        let (_out, (mut into, _)) = (out.expect("everybody may"), into.expect("it listens"));
        lines.push(line(&mut into).await);
    }
    for line in &lines {
        let words: Vec<_> = line.split(' ').collect();
        assert_eq!(words[..2], ["PROXY", "TCP6"], "{line}");
        assert!(words[2].starts_with("fc00:dead:beef:4dad:"), "{line}");
    }
    assert_ne!(lines[0], lines[1]);
    tor.stop().await;
    assert_eq!(is_up(&start()).await, public);
}

async fn line(stream: &mut TcpStream) -> String {
    let mut text = String::new();
    while !text.ends_with("\r\n") {
        text.push(char::from(stream.read_u8().await.expect("the line has an end")));
    }
    text
}
