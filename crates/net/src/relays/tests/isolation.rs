//! Stream isolation: a node's Tor connections must not be linkable.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::{Instant, pause, resume, sleep, timeout};
use tokio_rustls::rustls::RootCertStore;
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_keys::relay_proof::card_drop;
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{CardDrop, PullEnd, RelayDown, RelayInput};
use tortalk_model::limits::relay::{TOR_CONNECTIONS_MAX, WINDOW_MAX};
use tortalk_model::{EnvelopeId, Epoch, MailboxKey};
use tortalk_settings::Scheme;

use super::failures::{by_name, called, test_roots};
use super::hostile::{Misbehaviour, fake};
use super::support::{
    Bench, DEADLINE, Owner, PATIENT_CLOSE, QUICK, TestRelay, WITHOUT_PINGS, common, onion,
};
use super::tor::{FakeTor, TorBehaviour, TorStream};
use crate::relays::{RelayContext, Timeouts};

fn through(tor: &FakeTor, times: Timeouts) -> RelayContext {
    RelayContext { dialler: Box::new(tor.clone()), ..common(times) }
}

/// Starts one of our relays and connects to it through Tor.
async fn up(times: Timeouts) -> (TestRelay, FakeTor, Bench) {
    let relay = TestRelay::start().await;
    let tor = FakeTor::new(relay.socket);
    let bench = Bench::up(through(&tor, times), &relay.address).await;
    (relay, tor, bench)
}

/// Returns the socket address of a local relay.
fn socket_of(address: &RelayAddress) -> SocketAddr {
    let RelayHost::Name(ip) = address.host() else { panic!("an address") };
    SocketAddr::new(ip.parse().unwrap(), address.port())
}

/// Polls until a condition holds.
async fn until(what: &str, mut is_so: impl FnMut() -> bool) {
    let began = Instant::now();
    while !is_so() {
        assert!(began.elapsed() < DEADLINE, "never: {what}");
        sleep(Duration::from_millis(5)).await;
    }
}

/// Returns the only connection that mentioned this mailbox.
fn only(tor: &FakeTor, mailbox: &MailboxKey) -> std::sync::Arc<TorStream> {
    let about = tor.about(mailbox);
    assert_eq!(about.len(), 1);
    about[0].clone()
}

// req: TOR-18
#[tokio::test]
async fn no_two_mailboxes_and_no_two_purposes_share_a_connection() {
    let (relay, tor, mut bench) = up(QUICK).await;
    let (address, key) = (&relay.address, relay.address.key());
    let owners: Vec<Owner> = (1..=4).map(Owner::new).collect();
    // The first two mailboxes are both pulled and deposited to.
    for owner in &owners[..2] {
        bench.pull(address, owner).await;
    }
    let mut purges = Vec::new();
    for owner in &owners {
        let (envelope, purge_key) = owner.envelope();
        bench.deposit(key, &envelope, &[]);
        purges.push((owner.mailbox(), purge_key));
        bench.relays.apply(RelayAction::GetCard { relay: key, mailbox: owner.mailbox() });
    }
    let mut answers = 0;
    while answers < 8 {
        answers += match bench.next().await {
            RelayInput::Stored { receipt, .. } => receipt.ids.len(),
            RelayInput::Refused { .. } | RelayInput::CardFound { .. } => 1,
            RelayInput::Pulled { .. } => 0,
            other => panic!("{other:?}"),
        };
    }
    // All keys in one action, as for a direct relay.
    bench.relays.apply(RelayAction::Purge { relay: key, keys: purges });
    sleep(Duration::from_millis(200)).await;
    let streams = tor.streams();
    for stream in &streams {
        let about: Vec<_> =
            owners.iter().filter(|owner| stream.mentions(&owner.mailbox())).collect();
        assert_eq!(about.len(), 1, "each is about one");
    }
    for (n, stream) in streams.iter().enumerate() {
        let is_other = |other: &TorStream| other.credentials != stream.credentials;
        assert!(streams[..n].iter().all(|other| is_other(other)), "each has a circuit of its own");
    }
    for (owner, purposes) in owners.iter().zip([3, 3, 2, 2]) {
        assert_eq!(tor.about(&owner.mailbox()).len(), purposes);
    }
}

// req: TOR-56
#[tokio::test]
async fn the_loss_of_one_connection_is_nothing_to_the_others() {
    let (relay, tor, mut bench) = up(QUICK).await;
    let (one, two) = (Owner::new(1), Owner::new(2));
    bench.pull(&relay.address, &one).await;
    bench.pull(&relay.address, &two).await;
    let (first, second) = (only(&tor, &one.mailbox()), only(&tor, &two.mailbox()));
    for round in 2..=4 {
        tor.about(&one.mailbox()).last().unwrap().cut();
        match bench.next().await {
            RelayInput::PullEnded { mailbox, why, .. } => {
                assert_eq!((mailbox, why), (one.mailbox(), PullEnd::Again));
            }
            other => panic!("{other:?}"),
        }
        assert!(bench.is_quiet(Duration::from_millis(100)).await, "nothing else");
        assert!(second.is_open());
        assert_eq!(tor.streams().len(), round, "and nothing begins");
        bench.pull(&relay.address, &one).await;
        assert_eq!(tor.streams().len(), round + 1);
        let again = tor.streams().pop().unwrap();
        assert_eq!(again.credentials, first.credentials, "it is the same mailbox's");
    }
    let (envelope, _) = two.envelope();
    bench.deposit(relay.address.key(), &envelope, &two.stamp(&envelope));
    let both = [bench.next().await, bench.next().await];
    assert!(both.iter().any(|input| matches!(input, RelayInput::Pulled { .. })));
}

// req: TOR-56
#[tokio::test]
async fn a_thousand_envelopes_are_deposited_once_each_despite_cuts() {
    const COUNT: usize = 1_000;
    let (relay, tor, mut bench) = up(QUICK).await;
    let (key, owner) = (relay.address.key(), Owner::new(1));
    bench.pull(&relay.address, &owner).await;
    bench.relays.apply(RelayAction::StopPull { relay: key, mailbox: owner.mailbox() });
    let envelopes: Vec<_> = (0..COUNT).map(|_| owner.envelope().0).collect();
    let mut waiting = envelopes.iter();
    let (mut left, mut stored, mut cuts) = (0, BTreeSet::new(), 0);
    while stored.len() < COUNT {
        while left < stored.len() + WINDOW_MAX
            && let Some(envelope) = waiting.next()
        {
            bench.deposit(key, envelope, &owner.stamp(envelope));
            left += 1;
        }
        if stored.len() > 200 * cuts {
            cuts += 1;
            tor.open().iter().for_each(|stream| stream.cut());
        }
        match bench.next().await {
            RelayInput::Stored { receipt, .. } => {
                super::support::verify(&key, &receipt);
                stored.extend(receipt.ids);
            }
            other => panic!("{other:?}"),
        }
    }
    assert!(cuts >= 4);
    let all: BTreeSet<EnvelopeId> = envelopes.iter().map(tortalk_model::Envelope::id).collect();
    assert_eq!(stored, all);
    bench.pull(&relay.address, &owner).await;
    let mut pulled = Vec::new();
    while pulled.len() < COUNT {
        let (up_to, id) = bench.pulled().await;
        pulled.push(id);
        bench.relays.apply(RelayAction::Ack { relay: key, mailbox: owner.mailbox(), up_to });
    }
    assert!(bench.is_quiet(Duration::from_millis(200)).await, "none is there twice");
    assert_eq!(pulled.into_iter().collect::<BTreeSet<_>>(), all);
}

#[tokio::test]
async fn cards_and_purges_are_asked_for_again_after_a_loss() {
    let (relay, tor, mut bench) = up(QUICK).await;
    let (key, mailbox) = (relay.address.key(), Owner::new(1).mailbox());
    bench.pull(&relay.address, &Owner::new(2)).await;
    for _ in 0..10 {
        bench.relays.apply(RelayAction::GetCard { relay: key, mailbox });
        tor.about(&mailbox).iter().for_each(|stream| stream.cut());
        assert!(matches!(bench.next().await, RelayInput::CardFound { drop: None, .. }));
    }
}

#[tokio::test]
async fn a_relay_is_unconfirmed_from_the_loss_of_its_last_connection_to_the_next_one() {
    let (relay, tor, mut bench) = up(QUICK).await;
    let (key, owner) = (relay.address.key(), Owner::new(1));
    bench.pull(&relay.address, &owner).await;
    assert!(!bench.relays.is_unconfirmed(&key));
    only(&tor, &owner.mailbox()).cut();
    assert!(matches!(bench.next().await, RelayInput::PullEnded { .. }));
    until("the loss", || bench.relays.is_unconfirmed(&key)).await;
    bench.pull(&relay.address, &owner).await;
    assert!(!bench.relays.is_unconfirmed(&key));
}

#[tokio::test]
async fn a_relay_that_is_gone_is_down_and_comes_back() {
    let (relay, tor, mut bench) = up(QUICK).await;
    let (address, owner) = (relay.address.clone(), Owner::new(1));
    bench.pull(&address, &owner).await;
    bench.pull(&address, &Owner::new(2)).await;
    let (folder, socket) = relay.kill().await;
    for _ in 0..2 {
        assert!(matches!(bench.next().await, RelayInput::PullEnded { .. }));
    }
    // No reconnect has been attempted yet. Now the state machine requests a stream again.
    bench.relays.apply(RelayAction::Pull { relay: address.key(), mailbox: owner.mailbox() });
    assert_eq!(bench.down().await, RelayDown::Unreachable);
    assert!(bench.is_quiet(QUICK.backoff_max * 3).await);
    let _relay = TestRelay::start_at(folder, socket, None).await;
    assert!(matches!(bench.next().await, RelayInput::Up { through_tor: true, .. }));
    bench.pull(&address, &owner).await;
    assert_eq!(tor.open().len(), 1);
}

// req: TOR-17
#[tokio::test]
async fn a_password_grows_old_and_its_connection_with_it() {
    let password = Duration::from_secs(40);
    let (relay, tor, mut bench) = up(Timeouts { password, ..WITHOUT_PINGS }).await;
    let owner = Owner::new(1);
    bench.pull(&relay.address, &owner).await;
    pause();
    let began = Instant::now();
    assert!(matches!(bench.next().await, RelayInput::PullEnded { why: PullEnd::Again, .. }));
    assert!(began.elapsed() <= password + 2 * QUICK.close, "{:?}", began.elapsed());
    resume();
    bench.pull(&relay.address, &owner).await;
    let streams = tor.about(&owner.mailbox());
    assert_ne!(streams[0].credentials, streams[1].credentials);
    assert!(!streams[0].is_open());
}

// req: TOR-58
#[tokio::test]
async fn new_circuits_come_one_after_the_other() {
    let renewal = Duration::from_secs(50);
    let (relay, tor, mut bench) = up(Timeouts { renewal, ..WITHOUT_PINGS }).await;
    let owners: Vec<Owner> = (1..=5).map(Owner::new).collect();
    for owner in &owners {
        bench.pull(&relay.address, owner).await;
    }
    pause();
    let began = Instant::now();
    tor.want_new_circuits();
    let mut ended = Vec::new();
    for _ in &owners {
        assert!(matches!(bench.next().await, RelayInput::PullEnded { .. }));
        ended.push(began.elapsed());
    }
    resume();
    assert!(ended[4] <= renewal + 2 * QUICK.close, "{ended:?}");
    // Connections that close together may still end one close timeout apart.
    assert!(ended[4] - ended[0] > QUICK.close + Duration::from_millis(100), "{ended:?}");
    for owner in &owners {
        bench.pull(&relay.address, owner).await;
        let streams = tor.about(&owner.mailbox());
        assert_ne!(streams[0].credentials, streams[1].credentials);
    }
}

// req: TOR-19
#[tokio::test]
async fn there_are_at_most_64_connections_with_relays_of_others() {
    let relay = TestRelay::start().await;
    let (tor, key) = (FakeTor::new(relay.socket), relay.address.key());
    let mut bench = Bench::new(through(&tor, QUICK));
    bench.relays.apply(RelayAction::Connect { address: relay.address.clone(), own: false });
    assert!(matches!(bench.next().await, RelayInput::Up { .. }));
    let mailboxes: Vec<_> = (1..=TOR_CONNECTIONS_MAX + 20)
        .map(|n| Owner::new(u8::try_from(n).unwrap()).mailbox())
        .collect();
    for mailbox in &mailboxes {
        bench.relays.apply(RelayAction::GetCard { relay: key, mailbox: *mailbox });
    }
    for _ in &mailboxes {
        assert!(matches!(bench.next().await, RelayInput::CardFound { .. }));
        assert!(tor.open().len() <= TOR_CONNECTIONS_MAX);
    }
    assert!(tor.streams().len() > TOR_CONNECTIONS_MAX, "who had finished made room");
}

#[tokio::test]
async fn missing_tor_is_reported_and_its_return_skips_the_backoff() {
    let relay = TestRelay::start().await;
    let tor = FakeTor::new(relay.socket);
    tor.behave(TorBehaviour::Unavailable);
    // The backoff would outlast the test.
    let times = Timeouts { backoff_min: Duration::from_secs(300), ..Timeouts::THROUGH_TOR };
    let mut bench = Bench::new(through(&tor, times));
    let connect = RelayAction::Connect { address: relay.address.clone(), own: true };
    bench.relays.apply(connect);
    assert_eq!(bench.down().await, RelayDown::NoTor);
    let reason = bench.relays.reason(&relay.address.authority(), None);
    assert_eq!(reason, Some(tortalk_api::protocol::Unreached::NoTor));
    tor.behave(TorBehaviour::Connects);
    assert!(matches!(bench.next().await, RelayInput::Up { .. }));
    assert_eq!(bench.relays.reason(&relay.address.authority(), None), None);
}

// req: RLC-28
#[tokio::test]
async fn a_failed_deposit_is_reported_and_the_relay_stays_up() {
    let (relay, tor, mut bench) = up(QUICK).await;
    let (one, two) = (Owner::new(1), Owner::new(2));
    bench.pull(&relay.address, &one).await;
    tor.behave(TorBehaviour::Refuses);
    let (envelope, _) = two.envelope();
    bench.deposit(relay.address.key(), &envelope, &[]);
    match bench.next().await {
        RelayInput::Unanswered { envelope_id, .. } => assert_eq!(envelope_id, envelope.id()),
        other => panic!("{other:?}"),
    }
    tor.behave(TorBehaviour::Connects);
    bench.deposit(relay.address.key(), &envelope, &[]);
    assert!(matches!(bench.next().await, RelayInput::Refused { .. }));
}

#[tokio::test]
async fn an_idle_connection_closes_and_reopens_on_demand() {
    let idle = Duration::from_millis(100);
    let relay = TestRelay::start().await;
    let (tor, key) = (FakeTor::new(relay.socket), relay.address.key());
    let mut bench = Bench::new(through(&tor, Timeouts { idle, ..QUICK }));
    bench.relays.apply(RelayAction::Connect { address: relay.address.clone(), own: false });
    assert!(matches!(bench.next().await, RelayInput::Up { .. }));
    for _ in 0..3 {
        until("nothing is open", || tor.open().is_empty()).await;
        let mailbox = Owner::new(1).mailbox();
        bench.relays.apply(RelayAction::GetCard { relay: key, mailbox });
        assert!(matches!(bench.next().await, RelayInput::CardFound { .. }));
    }
    assert!(bench.is_quiet(idle * 3).await, "it is up all the while");
}

#[tokio::test]
async fn a_lane_gets_all_its_attempts_again_after_a_success() {
    let (relay, tor, mut bench) = up(Timeouts { idle: Duration::from_millis(20), ..QUICK }).await;
    let (key, owner) = (relay.address.key(), Owner::new(2));
    // This stream keeps the relay up.
    bench.pull(&relay.address, &Owner::new(1)).await;
    for _ in 0..2 {
        // Three failures in a row would hand the envelope back.
        tor.refuse_next(2);
        bench.deposit(key, &owner.envelope().0, &[]);
        let answer = bench.next().await;
        assert!(matches!(answer, RelayInput::Refused { .. }), "{answer:?}");
        until("the lane is idle", || tor.open().len() == 1).await;
    }
}

#[tokio::test]
async fn a_card_is_published_for_a_mailbox_that_is_not_pulled() {
    let (relay, tor, mut bench) = up(QUICK).await;
    bench.pull(&relay.address, &Owner::new(1)).await;
    let (owner, key) = (Owner::new(2), relay.address.key());
    let signature = *card_drop::sign(&owner.secret, 7, b"card").as_bytes();
    let drop = CardDrop { seq: 7, blob: b"card".to_vec(), signature };
    bench.relays.apply(RelayAction::PutCard { relay: key, mailbox: owner.mailbox(), drop });
    assert!(matches!(bench.next().await, RelayInput::CardPut { .. }));
    assert!(!only(&tor, &owner.mailbox()).mentions(&Owner::new(1).mailbox()));
}

#[tokio::test]
async fn idle_lanes_leave_no_task_behind() {
    let (relay, _tor, mut bench) = up(Timeouts { idle: Duration::from_millis(20), ..QUICK }).await;
    bench.pull(&relay.address, &Owner::new(1)).await;
    let tasks = || tokio::runtime::Handle::current().metrics().num_alive_tasks();
    let before = tasks();
    for number in 2..22 {
        let (relay, mailbox) = (relay.address.key(), Owner::new(number).mailbox());
        bench.relays.apply(RelayAction::GetCard { relay, mailbox });
        assert!(matches!(bench.next().await, RelayInput::CardFound { .. }));
    }
    until("the lanes are gone", || tasks() <= before).await;
}

// req: TOR-63
#[tokio::test]
async fn an_epoch_reported_to_one_lane_is_ignored() {
    let (address, _) = fake(Misbehaviour::NewEpochForOne).await;
    let tor = FakeTor::new(socket_of(&address));
    let mut bench = Bench::up(through(&tor, QUICK), &address).await;
    let owner = Owner::new(1);
    bench.pull(&address, &owner).await;
    tor.streams()[0].cut();
    assert!(matches!(bench.next().await, RelayInput::PullEnded { .. }));
    bench.pull(&address, &owner).await;
    until("somebody asks who is nobody yet", || tor.streams().len() == 3).await;
    assert!(bench.is_quiet(Duration::from_millis(200)).await);
    assert_eq!((tor.streams().len(), tor.open().len()), (3, 1));
}

// req: TOR-63
#[tokio::test]
async fn an_epoch_reported_to_all_lanes_is_accepted() {
    let (address, _) = fake(Misbehaviour::NewEpochForAll).await;
    let tor = FakeTor::new(socket_of(&address));
    let mut bench = Bench::up(through(&tor, QUICK), &address).await;
    let (one, two) = (Owner::new(1), Owner::new(2));
    bench.pull(&address, &one).await;
    bench.pull(&address, &two).await;
    assert!(bench.is_quiet(Duration::from_millis(200)).await);
    assert_eq!(tor.streams().len(), 2, "the first has seen no other life");
    tor.streams()[0].cut();
    // The state machine receives both, in either order.
    let both = [bench.next().await, bench.next().await];
    assert!(both.iter().any(|input| matches!(input, RelayInput::PullEnded { .. })), "{both:?}");
    let anew = |input: &RelayInput| match input {
        RelayInput::Anew { epoch, .. } => *epoch == Epoch::from_bytes([7; 16]),
        _ => false,
    };
    assert!(both.iter().any(anew), "{both:?}");
    assert!(tor.streams()[1].is_open());
    bench.pull(&address, &one).await;
    assert!(bench.is_quiet(Duration::from_millis(200)).await, "once");
}

// req: RLC-28
#[tokio::test]
async fn a_mailbox_about_which_a_relay_says_nothing_loses_its_connection_alone() {
    let (address, _) = fake(Misbehaviour::NeverAnswers).await;
    let tor = FakeTor::new(socket_of(&address));
    let times = Timeouts { answer: Duration::from_millis(300), ..QUICK };
    let mut bench = Bench::up(through(&tor, times), &address).await;
    bench.pull(&address, &Owner::new(1)).await;
    let (envelope, _) = Owner::new(2).envelope();
    let began = Instant::now();
    bench.deposit(address.key(), &envelope, &[]);
    match bench.next().await {
        RelayInput::Unanswered { envelope_id, .. } => assert_eq!(envelope_id, envelope.id()),
        other => panic!("{other:?}"),
    }
    assert!(began.elapsed() >= times.answer);
    tor.streams()[1].ended().await;
    assert!(bench.is_quiet(Duration::from_millis(200)).await);
    assert!(tor.streams()[0].is_open());
}

// req: TOR-05
#[tokio::test]
async fn insecure_relays_are_refused_through_tor() {
    let relay = TestRelay::start_with_tls().await;
    let address = called("relay.test", &relay);
    for (scheme, dialled) in [(Scheme::Http, 0), (Scheme::Https, 1)] {
        let tor = FakeTor::new(relay.socket);
        // No trusted CA has signed its certificate.
        let (direct, _) = by_name(&relay, vec![(scheme, true)], RootCertStore::empty());
        let mut bench = Bench::new(RelayContext { dialler: Box::new(tor.clone()), ..direct });
        bench.relays.apply(RelayAction::Connect { address: address.clone(), own: true });
        assert_eq!(bench.down().await, RelayDown::Safety, "{scheme:?}");
        assert_eq!(tor.streams().len().min(1), dialled);
        assert!(tor.streams().iter().all(|stream| !stream.mentions(&Owner::new(1).mailbox())));
    }
    let tor = FakeTor::new(relay.socket);
    let (direct, _) = by_name(&relay, vec![(Scheme::Https, true)], test_roots());
    Bench::up(RelayContext { dialler: Box::new(tor.clone()), ..direct }, &address).await;
}

// req: TOR-39, TOR-38
#[tokio::test]
async fn an_onion_service_is_dialled_once_advertised_to_two_lanes() {
    let (relay, tor, mut bench) = up(QUICK).await;
    let owners: Vec<Owner> = (1..=3).map(Owner::new).collect();
    for owner in &owners {
        // The relay rejects a proof for an authority other than the dialled one.
        bench.pull(&relay.address, owner).await;
    }
    let dialled: Vec<_> = tor.streams().iter().map(|stream| stream.dialled.clone()).collect();
    let named = relay.address.authority();
    assert_eq!(dialled, [named.clone(), named.clone(), onion()]);
    // The other lanes switch to it only when they reconnect.
    assert_eq!(tor.open().len(), 3);
    tor.streams()[0].cut();
    assert!(matches!(bench.next().await, RelayInput::PullEnded { .. }));
    bench.pull(&relay.address, &owners[0]).await;
    assert_eq!(tor.streams()[3].dialled, onion());
    // The onion service is gone, but the host name still works.
    tor.behave(TorBehaviour::RefusesOnions);
    tor.streams()[3].cut();
    assert!(matches!(bench.next().await, RelayInput::PullEnded { .. }));
    bench.pull(&relay.address, &owners[0]).await;
    assert_eq!(tor.streams()[4].dialled, named);
}

// req: TOR-39
#[tokio::test]
async fn the_onion_service_must_prove_the_relays_key() {
    let (relay, tor, mut bench) = up(QUICK).await;
    let (false_relay, calls) = fake(Misbehaviour::OtherSecret).await;
    tor.lead_onions_to(socket_of(&false_relay));
    for owner in [Owner::new(1), Owner::new(2), Owner::new(3)] {
        bench.pull(&relay.address, &owner).await;
    }
    let dialled: Vec<_> = tor.streams().iter().map(|stream| stream.dialled.clone()).collect();
    assert_eq!(dialled[2..], [onion(), onion(), onion(), relay.address.authority()]);
    assert_eq!(calls.load(Ordering::SeqCst), 0, "it was told nothing");
}

// req: TOR-35
#[tokio::test]
async fn an_unsigned_onion_service_is_ignored() {
    let (address, _) = fake(Misbehaviour::InjectedOnion).await;
    let tor = FakeTor::new(socket_of(&address));
    let mut bench = Bench::new(through(&tor, QUICK));
    bench.relays.apply(RelayAction::Connect { address: address.clone(), own: true });
    assert_eq!(bench.down().await, RelayDown::OtherKey);
    until("it was tried again", || tor.streams().len() > 4).await;
    assert!(tor.streams().iter().all(|stream| stream.dialled == address.authority()));
}

// req: TOR-36
#[tokio::test]
async fn the_onion_service_of_an_own_relay_is_dialled_from_the_start_on_next_time() {
    let relay = TestRelay::start().await;
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("settings.toml");
    let url = format!("http://{}", relay.socket);
    std::fs::write(&file, format!("[[relays]]\nurl = \"{url}\"\n")).unwrap();
    let common = |tor: &FakeTor| {
        let settings = tortalk_settings::Settings::load(&file).unwrap();
        let (ways, settings_file) = (crate::relays::own::tls_policies(&settings), file.clone());
        RelayContext { tls_policies: ways, settings_file, ..through(tor, QUICK) }
    };
    let tor = FakeTor::new(relay.socket);
    let mut bench = Bench::up(common(&tor), &relay.address).await;
    for owner in [Owner::new(1), Owner::new(2)] {
        bench.pull(&relay.address, &owner).await;
    }
    until("it is kept", || std::fs::read_to_string(&file).unwrap().contains("onion = ")).await;
    let tor = FakeTor::new(relay.socket);
    Bench::up(common(&tor), &relay.address).await;
    assert_eq!(tor.streams()[0].dialled, onion());
}

#[tokio::test]
async fn the_last_acknowledgement_is_flushed_at_shutdown() {
    let (relay, tor, mut bench) = up(PATIENT_CLOSE).await;
    let (key, owner) = (relay.address.key(), Owner::new(1));
    bench.pull(&relay.address, &owner).await;
    let (envelope, _) = owner.envelope();
    bench.deposit(key, &envelope, &owner.stamp(&envelope));
    let both = [bench.next().await, bench.next().await];
    let up_to = both.iter().find_map(|input| match input {
        RelayInput::Pulled { seq, .. } => Some(*seq),
        _ => None,
    });
    let ack = RelayAction::Ack { relay: key, mailbox: owner.mailbox(), up_to: up_to.unwrap() };
    bench.relays.apply(ack);
    let Bench { relays, inputs, mut gone } = bench;
    drop((relays, inputs));
    timeout(DEADLINE, gone.recv()).await.unwrap();
    until("all are closed", || tor.open().is_empty()).await;
    let mut bench = Bench::up(common(QUICK), &relay.address).await;
    bench.pull(&relay.address, &owner).await;
    assert!(bench.is_quiet(Duration::from_millis(200)).await);
}
