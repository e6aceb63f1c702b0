//! Tests against a real relay.

use std::time::{Duration, Instant};

use tokio::time::timeout;
use tonic::transport::Endpoint;
use tortalk_keys::relay_proof::card_drop;
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{CardDrop, CardPutResult, PullEnd, RelayDown, RelayInput};
use tortalk_model::limits::relay::WINDOW_MAX;
use tortalk_rpc::v1::relay_service_client::RelayServiceClient;

use super::support::{
    Bench, DEADLINE, FixedDialler, Owner, PATIENT_CLOSE, QUICK, TestRelay, common,
};
use crate::relays::{RelayContext, pin};

#[tokio::test]
async fn an_envelope_goes_in_with_a_receipt_and_comes_out_once() {
    let relay = TestRelay::start().await;
    let (key, owner) = (relay.address.key(), Owner::new(1));
    let mut bench = Bench::up(common(QUICK), &relay.address).await;
    bench.pull(&relay.address, &owner).await;
    let (envelope, _) = owner.envelope();
    bench.deposit(key, &envelope, &owner.stamp(&envelope));
    // The receipt and the envelope arrive on separate streams.
    let (mut stored, mut pulled) = (None, None);
    while stored.is_none() || pulled.is_none() {
        match bench.next().await {
            RelayInput::Stored { receipt, .. } => stored = Some(receipt),
            RelayInput::Pulled { seq, envelope, mailbox, .. } => {
                assert_eq!(mailbox, owner.mailbox());
                pulled = Some((seq, envelope));
            }
            other => panic!("{other:?}"),
        }
    }
    let (seq, bytes) = pulled.unwrap();
    assert_eq!(bytes, envelope.as_bytes());
    let receipt = stored.unwrap();
    super::support::verify(&key, &receipt);
    assert_eq!(receipt.ids, [envelope.id()]);
    bench.relays.apply(RelayAction::Ack { relay: key, mailbox: owner.mailbox(), up_to: seq });
    // Deposits are idempotent.
    bench.deposit(key, &envelope, &owner.stamp(&envelope));
    assert_eq!(bench.stored(key, 1).await, [envelope.id()]);
    let (next, _) = owner.envelope();
    bench.deposit(key, &next, &[]);
    let both = [bench.next().await, bench.next().await];
    assert!(both.iter().any(|input| matches!(input, RelayInput::Stored { .. })));
    assert!(both.iter().any(|input| {
        matches!(input, RelayInput::Pulled { envelope, .. } if envelope == next.as_bytes())
    }));
    // After a reconnect only unacknowledged envelopes are redelivered.
    bench.relays.apply(RelayAction::Disconnect(key));
    let mut bench = Bench::up(common(QUICK), &relay.address).await;
    bench.pull(&relay.address, &owner).await;
    assert_eq!(bench.pulled().await.1, next.id());
}

#[tokio::test]
async fn a_deposit_to_an_unknown_mailbox_is_refused_with_the_relays_time() {
    let relay = TestRelay::start().await;
    let mut bench = Bench::up(common(QUICK), &relay.address).await;
    let (envelope, _) = Owner::new(1).envelope();
    bench.deposit(relay.address.key(), &envelope, &[]);
    match bench.next().await {
        RelayInput::Refused { envelope_id, reason, now, .. } => {
            assert_eq!(envelope_id, envelope.id());
            assert_eq!(reason, tortalk_mesh::relay_io::DepositRefusal::NoRoom);
            assert!(now.0.abs_diff(crate::clock::unix_now()) < 60_000);
        }
        other => panic!("{other:?}"),
    }
}

// req: RLY-84
#[tokio::test]
async fn an_evicted_idle_stream_keeps_the_relay_up() {
    /// The relay's limit per address.
    const STREAMS: usize = 64;
    let relay = TestRelay::start().await;
    let (key, owner, dialler) =
        (relay.address.key(), Owner::new(1), FixedDialler::new(relay.socket));
    let common = RelayContext { dialler: Box::new(dialler.clone()), ..common(QUICK) };
    let mut bench = Bench::up(common, &relay.address).await;
    let mut others = Vec::new();
    for _ in 0..2 {
        let (envelope, _) = owner.envelope();
        bench.deposit(key, &envelope, &[]);
        let said = bench.next().await;
        assert!(matches!(said, RelayInput::Refused { .. }), "{said:?}");
        for _ in 0..STREAMS / 16 {
            let endpoint = Endpoint::from_shared(format!("http://{}", relay.socket)).unwrap();
            let mut client = RelayServiceClient::new(endpoint.connect().await.unwrap());
            for _ in 0..16 {
                others.push(client.sync(tokio_stream::pending()).await.unwrap());
            }
        }
        assert!(bench.is_quiet(Duration::from_secs(1)).await, "something was reported");
    }
    assert_eq!(dialler.dials(), 1);
}

#[tokio::test]
async fn cards_are_put_and_read_and_envelopes_purged() {
    let relay = TestRelay::start().await;
    let (key, owner) = (relay.address.key(), Owner::new(1));
    let mailbox = owner.mailbox();
    let mut bench = Bench::up(common(QUICK), &relay.address).await;
    let put = |seq: u64, blob: &[u8]| {
        let signature = *card_drop::sign(&owner.secret, seq, blob).as_bytes();
        CardDrop { seq, blob: blob.to_vec(), signature }
    };
    bench.relays.apply(RelayAction::GetCard { relay: key, mailbox });
    assert!(matches!(bench.next().await, RelayInput::CardFound { drop: None, .. }));
    let newer = put(7, b"newer");
    bench.relays.apply(RelayAction::PutCard { relay: key, mailbox, drop: newer.clone() });
    let result = |input| match input {
        RelayInput::CardPut { result, .. } => result,
        other => panic!("{other:?}"),
    };
    assert_eq!(result(bench.next().await), CardPutResult::Unregistered);
    bench.pull(&relay.address, &owner).await;
    bench.relays.apply(RelayAction::PutCard { relay: key, mailbox, drop: newer.clone() });
    assert_eq!(result(bench.next().await), CardPutResult::Stored);
    bench.relays.apply(RelayAction::PutCard { relay: key, mailbox, drop: put(6, b"older") });
    assert_eq!(result(bench.next().await), CardPutResult::Old { seq: 7 });
    bench.relays.apply(RelayAction::GetCard { relay: key, mailbox });
    match bench.next().await {
        RelayInput::CardFound { drop, mailbox: of, .. } => {
            assert_eq!((drop, of), (Some(newer), mailbox));
        }
        other => panic!("{other:?}"),
    }

    bench.relays.apply(RelayAction::StopPull { relay: key, mailbox });
    let ((purged, purge_key), (kept, _)) = (owner.envelope(), owner.envelope());
    bench.deposit(key, &purged, &owner.stamp(&purged));
    assert_eq!(bench.stored(key, 1).await, [purged.id()]);
    bench.relays.apply(RelayAction::Purge { relay: key, keys: vec![(mailbox, purge_key)] });
    // A purge has no response, so poll until it has taken effect.
    bench.deposit(key, &kept, &owner.stamp(&kept));
    assert_eq!(bench.stored(key, 1).await, [kept.id()]);
    let began = Instant::now();
    loop {
        assert!(began.elapsed() < DEADLINE, "it was not purged");
        bench.pull(&relay.address, &owner).await;
        let first = bench.pulled().await.1;
        bench.relays.apply(RelayAction::StopPull { relay: key, mailbox });
        if first == kept.id() {
            break;
        }
        // Its other envelope may still be in flight.
        while !bench.is_quiet(Duration::from_millis(50)).await {}
    }
}

#[tokio::test]
async fn a_relay_that_was_killed_is_connected_with_again() {
    let relay = TestRelay::start().await;
    let (address, owner) = (relay.address.clone(), Owner::new(1));
    let mut bench = Bench::up(common(QUICK), &address).await;
    bench.pull(&address, &owner).await;
    let (folder, socket) = relay.kill().await;
    assert_eq!(bench.down().await, RelayDown::Unreachable);
    // A command issued while disconnected is not carried over.
    bench.relays.apply(RelayAction::GetCard { relay: address.key(), mailbox: owner.mailbox() });
    // Repeated failures are not reported again.
    assert!(bench.is_quiet(QUICK.backoff_max * 3).await);
    let relay = TestRelay::start_at(folder, socket, None).await;
    assert!(matches!(bench.next().await, RelayInput::Up { .. }));
    bench.pull(&address, &owner).await;
    let (envelope, _) = owner.envelope();
    bench.deposit(address.key(), &envelope, &owner.stamp(&envelope));
    let both = [bench.next().await, bench.next().await];
    assert!(both.iter().any(|input| matches!(input, RelayInput::Stored { .. })));
    assert!(both.iter().any(|input| matches!(input, RelayInput::Pulled { .. })));
    drop(relay);
}

#[tokio::test]
async fn a_newer_pull_stream_supersedes_the_older() {
    let relay = TestRelay::start().await;
    let owner = Owner::new(1);
    let mut first = Bench::up(common(QUICK), &relay.address).await;
    first.pull(&relay.address, &owner).await;
    let mut second = Bench::up(common(QUICK), &relay.address).await;
    second.pull(&relay.address, &owner).await;
    match first.next().await {
        RelayInput::PullEnded { mailbox, why, .. } => {
            assert_eq!((mailbox, why), (owner.mailbox(), PullEnd::Superseded));
        }
        other => panic!("{other:?}"),
    }
    // The connection is still up.
    first
        .relays
        .apply(RelayAction::GetCard { relay: relay.address.key(), mailbox: owner.mailbox() });
    assert!(matches!(first.next().await, RelayInput::CardFound { .. }));
}

#[tokio::test]
async fn more_than_a_window_goes_both_ways_a_window_at_a_time() {
    let relay = TestRelay::start().await;
    let (key, owner) = (relay.address.key(), Owner::new(1));
    let mut bench = Bench::up(common(QUICK), &relay.address).await;
    bench.pull(&relay.address, &owner).await;
    bench.relays.apply(RelayAction::StopPull { relay: key, mailbox: owner.mailbox() });
    let envelopes: Vec<_> = (0..300).map(|_| owner.envelope().0).collect();
    for envelope in &envelopes {
        bench.deposit(key, envelope, &owner.stamp(envelope));
    }
    let mut stored = bench.stored(key, 300).await;
    stored.sort_unstable();
    let mut sent: Vec<_> = envelopes.iter().map(tortalk_model::Envelope::id).collect();
    sent.sort_unstable();
    assert_eq!(stored, sent);

    bench.pull(&relay.address, &owner).await;
    let mut pulled = Vec::new();
    for _ in 0..WINDOW_MAX {
        pulled.push(bench.pulled().await);
    }
    assert!(bench.is_quiet(Duration::from_millis(300)).await);
    let up_to = pulled[99].0;
    bench.relays.apply(RelayAction::Ack { relay: key, mailbox: owner.mailbox(), up_to });
    for _ in WINDOW_MAX..300 {
        pulled.push(bench.pulled().await);
    }
    assert!(pulled.is_sorted_by(|a, b| a.0 < b.0));
    let mut ids: Vec<_> = pulled.into_iter().map(|(_, id)| id).collect();
    ids.sort_unstable();
    assert_eq!(ids, sent);
}

#[tokio::test]
async fn the_last_acknowledgement_is_flushed_at_shutdown() {
    let relay = TestRelay::start().await;
    let (key, owner) = (relay.address.key(), Owner::new(1));
    let mut bench = Bench::up(common(PATIENT_CLOSE), &relay.address).await;
    bench.pull(&relay.address, &owner).await;
    let ((one, _), (two, _)) = (owner.envelope(), owner.envelope());
    for envelope in [&one, &two] {
        bench.deposit(key, envelope, &owner.stamp(envelope));
    }
    let mut last = 0;
    let mut waiting = 4;
    while waiting > 0 {
        match bench.next().await {
            RelayInput::Stored { receipt, .. } => waiting -= receipt.ids.len(),
            RelayInput::Pulled { seq, .. } => (last, waiting) = (seq, waiting - 1),
            other => panic!("{other:?}"),
        }
    }
    let ack = RelayAction::Ack { relay: key, mailbox: owner.mailbox(), up_to: last };
    bench.relays.apply(ack);
    let Bench { relays, inputs, mut gone } = bench;
    drop((relays, inputs));
    timeout(DEADLINE, gone.recv()).await.unwrap();

    let mut bench = Bench::up(common(QUICK), &relay.address).await;
    bench.pull(&relay.address, &owner).await;
    assert!(bench.is_quiet(Duration::from_millis(200)).await);
}

#[tokio::test]
async fn a_relay_without_a_pinned_key_shows_its_own() {
    let relay = TestRelay::start().await;
    let learned = pin::fetch_key(&common(QUICK), &relay.address.authority()).await;
    assert_eq!(learned, Ok(relay.address.clone()));
}
