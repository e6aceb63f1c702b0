//! Tests through a real Tor on the private test network.

use std::collections::BTreeSet;
use std::io;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use tokio::sync::watch;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{PullEnd, RelayInput};
use tortalk_testkit::tor_network::{Control, TorNetwork};
use tortalk_tor::socks::{self, Credentials, Destination};
use tortalk_tor::{PortAddress, onion_name};

use super::blobs;
use super::support::{Bench, Owner, TestRelay, address, common};
use crate::relays::dial::{Dialling, Waiting};
use crate::relays::{Dialler, RelayContext, Timeouts};

/// Dials everything through a running Tor.
struct RealTor(PortAddress);

impl Dialler for RealTor {
    fn is_through_tor(&self, _: &Authority) -> bool {
        true
    }

    fn connect<'a>(
        &'a self,
        _: &'a Authority,
        authority: &'a Authority,
        credentials: &'a Credentials,
    ) -> Dialling<'a> {
        let host = match authority.host() {
            RelayHost::Name(name) => name.clone(),
            RelayHost::Onion(public) => onion_name::of_key(public),
        };
        let to = Destination { host, port: authority.port() };
        Box::pin(async move {
            let stream = socks::connect(&self.0, &to, credentials).await;
            Ok(Box::new(stream.map_err(io::Error::other)?) as _)
        })
    }

    fn circuits(&self) -> watch::Receiver<u64> {
        watch::channel(0).1
    }

    fn tor_recovered(&self) -> Waiting<'_> {
        Box::pin(std::future::pending())
    }
}

/// Returns the id, circuit and target of each stream to a relay, as reported by Tor.
fn streams(control: &mut Control, targets: &[String]) -> Vec<(String, String, String)> {
    let lines = control.command("GETINFO stream-status");
    let lines = lines.iter().map(|line| line.trim_start_matches("stream-status="));
    let streams = lines.filter_map(|line| {
        let words: Vec<&str> = line.split(' ').collect();
        let [id, "SUCCEEDED", circuit, target, ..] = words[..] else { return None };
        // Through an exit, the target includes the exit's name too.
        let is_ours = targets.iter().any(|ours| target.ends_with(ours));
        is_ours.then(|| (id.to_owned(), circuit.to_owned(), target.to_owned()))
    });
    let mut streams: Vec<_> = streams.collect();
    // Tor reorders its list when a connection closes.
    streams.sort();
    streams
}

// req: TOR-18, TOR-56
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn each_mailbox_has_a_circuit_of_its_own_and_loses_it_alone() {
    let network = TorNetwork::shared();
    let free = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let socket: SocketAddr = free.local_addr().unwrap();
    drop(free);
    let announcing = tokio::task::spawn_blocking(move || {
        let mut control = network.open_control();
        let name = control.add_onion(&format!("NEW:ED25519-V3 Flags=DiscardPK Port=80,{socket}"));
        (control, name)
    });
    let (mut control, name) = announcing.await.unwrap();
    let public = onion_name::to_key(&name).unwrap();
    let onion = Authority::new(RelayHost::Onion(public), 80).unwrap();
    let relay = TestRelay::start_behind(onion, socket).await;
    let targets = [format!(":{}", socket.port()), format!("{name}:80")];

    let dialler = Box::new(RealTor(PortAddress::Tcp(network.socks())));
    let times = Timeouts::THROUGH_TOR;
    let began = Instant::now();
    let mut bench =
        Bench::up(RelayContext { dialler, tor_timeouts: times, ..common(times) }, &relay.address)
            .await;
    eprintln!("up after {:?}", began.elapsed());
    let owners: Vec<Owner> = (1..=4).map(Owner::new).collect();
    for owner in &owners {
        bench.pull(&relay.address, owner).await;
    }
    eprintln!("{} mailboxes after {:?}", owners.len(), began.elapsed());
    let before = streams(&mut control, &targets);
    let circuits: BTreeSet<_> = before.iter().map(|(_, circuit, _)| circuit).collect();
    assert_eq!((before.len(), circuits.len()), (4, 4), "{before:?}");
    // The relay advertised its onion service to the first two.
    let onions = before.iter().filter(|(_, _, target)| target.contains(".onion"));
    assert_eq!(onions.count(), 2, "{before:?}");

    // Cutting one connection has no visible effect on the others.
    control.command(&format!("CLOSESTREAM {} 1", before[0].0));
    let mailbox = match bench.next().await {
        RelayInput::PullEnded { mailbox, why: PullEnd::Again, .. } => mailbox,
        other => panic!("{other:?}"),
    };
    assert!(bench.is_quiet(Duration::from_secs(1)).await);
    assert_eq!(streams(&mut control, &targets), before[1..]);
    let owner = owners.iter().find(|owner| owner.mailbox() == mailbox).unwrap();
    bench.pull(&relay.address, owner).await;

    // All envelopes still arrive.
    let began = Instant::now();
    let key = relay.address.key();
    let envelopes: Vec<_> = (0..100).map(|_| owner.envelope().0).collect();
    for envelope in &envelopes {
        bench.deposit(key, envelope, &owner.stamp(envelope));
    }
    let (mut stored, mut pulled) = (0, BTreeSet::new());
    while stored < envelopes.len() || pulled.len() < envelopes.len() {
        match bench.next().await {
            RelayInput::Stored { receipt, .. } => stored += receipt.ids.len(),
            RelayInput::Pulled { seq, envelope, .. } => {
                pulled.insert(envelope);
                bench.relays.apply(RelayAction::Ack { relay: key, mailbox, up_to: seq });
            }
            other => panic!("{other:?}"),
        }
    }
    eprintln!("100 envelopes there and back in {:?}", began.elapsed());
}

// req: BLB-24
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn a_blob_travels_through_an_onion_service_on_circuits_of_its_own() {
    const COUNT: u32 = 200;
    let network = TorNetwork::shared();
    let socket = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let announcing = tokio::task::spawn_blocking(move || {
        let mut control = network.open_control();
        let name = control.add_onion(&format!("NEW:ED25519-V3 Flags=DiscardPK Port=80,{socket}"));
        (control, name)
    });
    let (mut control, name) = announcing.await.unwrap();
    let onion = Authority::new(RelayHost::Onion(onion_name::to_key(&name).unwrap()), 80).unwrap();
    let relay = TestRelay::start_behind(onion.clone(), socket).await;
    blobs::register(common(Timeouts::DIRECT), &relay.address).await;
    let address = address(&onion, relay.address.key());
    let dialler = Box::new(RealTor(PortAddress::Tcp(network.socks())));
    let client = blobs::client(RelayContext { dialler, ..common(Timeouts::THROUGH_TOR) });

    let began = Instant::now();
    // The service's descriptor may not be published yet.
    while client.limits(&address).await.is_err() {
        assert!(began.elapsed() < Duration::from_secs(180), "the onion service is unreachable");
        tokio::time::sleep(Duration::from_millis(500)).await;
    }
    let began = Instant::now();
    blobs::put(&client, &address, COUNT, 0..COUNT).await.unwrap();
    let everything = [0..1, 1..COUNT];
    assert_eq!(blobs::get(&client, &address, &everything).await, Ok((0..COUNT).collect()));
    eprintln!("{COUNT} pieces there and back in {:?}", began.elapsed());

    let _uploader = client.put(&address, blobs::upload(COUNT)).await.unwrap();
    let _downloader = client.get(&address, blobs::id(), everything.to_vec()).await.unwrap();
    let open = streams(&mut control, &[format!("{name}:80")]);
    let circuits: BTreeSet<_> = open.iter().map(|(_, circuit, _)| circuit).collect();
    assert!(open.len() >= 2 && circuits.len() == open.len(), "{open:?}");
}
