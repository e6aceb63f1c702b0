//! The separate connections to a relay without Tor.

use std::time::Duration;

use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{RelayDown, RelayInput};

use super::support::{Bench, Owner, PATIENT_CLOSE, TestRelay, common};
use super::tor::{FakeTor, TorBehaviour};
use crate::relays::RelayContext;

/// Returns a node whose intro mailbox is that of `Owner::new(1)`, and its recorded connections.
async fn up() -> (TestRelay, FakeTor, Bench) {
    let relay = TestRelay::start().await;
    let network = FakeTor::bypassed(relay.socket);
    let common = RelayContext { dialler: Box::new(network.clone()), ..common(PATIENT_CLOSE) };
    let mut bench = Bench::up(common, &relay.address).await;
    bench.relays.set_intro_mailbox(Owner::new(1).mailbox());
    (relay, network, bench)
}

async fn read_card(bench: &mut Bench, relay: &TestRelay, of: &Owner) {
    bench.relays.apply(RelayAction::GetCard { relay: relay.address.key(), mailbox: of.mailbox() });
    let found = bench.next().await;
    assert!(matches!(found, RelayInput::CardFound { .. }), "{found:?}");
}

// req: RLC-42
#[tokio::test]
async fn the_intro_mailbox_the_others_and_deposits_have_a_connection_each() {
    let (relay, network, mut bench) = up().await;
    let owners = [1, 2, 3, 4, 5].map(Owner::new);
    for owner in &owners[..3] {
        bench.pull(&relay.address, owner).await;
    }
    bench.deposit(relay.address.key(), &owners[3].envelope().0, &[]);
    assert!(matches!(bench.next().await, RelayInput::Refused { .. }));
    read_card(&mut bench, &relay, &owners[4]).await;
    let named = network.streams().into_iter().map(|stream| {
        Vec::from_iter((0..5).filter(|index| stream.mentions(&owners[*index].mailbox())))
    });
    assert_eq!(Vec::from_iter(named), [vec![1, 2], vec![0], vec![3, 4]]);

    network.about(&owners[0].mailbox())[0].cut();
    assert_eq!(bench.down().await, RelayDown::Unreachable);
}

#[tokio::test]
async fn the_end_of_an_idle_connection_keeps_the_relay_up() {
    let (relay, network, mut bench) = up().await;
    let (own, other) = (Owner::new(2), Owner::new(3));
    bench.pull(&relay.address, &own).await;
    read_card(&mut bench, &relay, &other).await;
    assert!(bench.is_quiet(Duration::from_millis(500)).await);
    network.about(&other.mailbox())[0].cut();
    assert!(bench.is_quiet(Duration::from_secs(1)).await);
    read_card(&mut bench, &relay, &other).await;
    assert_eq!(network.streams().len(), 3);
}

#[tokio::test]
async fn a_refused_further_connection_is_reported() {
    let (relay, network, mut bench) = up().await;
    network.behave(TorBehaviour::Refuses);
    let mailbox = Owner::new(1).mailbox();
    bench.relays.apply(RelayAction::Pull { relay: relay.address.key(), mailbox });
    assert_eq!(bench.down().await, RelayDown::Unreachable);
}

#[tokio::test]
async fn a_deposit_that_waits_for_its_connection_survives_the_disconnection() {
    let (relay, network, mut bench) = up().await;
    let (key, own, other) = (relay.address.key(), Owner::new(2), Owner::new(3));
    bench.pull(&relay.address, &own).await;
    bench.deposit(key, &other.envelope().0, &[]);
    drop(bench.relays);
    assert!(bench.gone.recv().await.is_none());
    assert_eq!(network.about(&other.mailbox()).len(), 1);
}
