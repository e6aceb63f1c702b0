use std::sync::Arc;
use std::time::Duration;

use tokio::sync::Semaphore;
use tokio::time::Instant;
use tokio_stream::StreamExt as _;
use tonic::Code;

use super::super::peer::Peer;
use super::super::slots::SourceSlots;
use super::*;
use crate::env::Clock;
use crate::rules::origin::Origin;

fn both() -> (Sender<u8>, Outbox<u8>, SourceSlots) {
    let places = SourceSlots::new(1, usize::MAX);
    let place = places.take(Origin::Shared).expect("one is free");
    let peer = Peer::new(Origin::Shared, &Clock::system());
    let (sender, outbox) = outbox((place, peer.call()));
    (sender, outbox, places)
}

// req: RLY-63
#[tokio::test(start_paused = true)]
async fn a_client_that_stalls_for_a_minute_is_dropped_with_its_queue() {
    let (sender, mut outbox, _places) = both();
    let room = Arc::new(Semaphore::new(WAITING_MAX + 1));
    let started = Instant::now();
    let mut sent = 0;
    while sender.send(1, room.clone().acquire_owned().await.ok()).await.is_ok() {
        sent += 1;
    }
    assert_eq!(sent, WAITING_MAX);
    assert_eq!(started.elapsed(), Duration::from_secs(60));
    assert_eq!(room.available_permits(), WAITING_MAX + 1, "what waited takes no room any more");
    let status = outbox.next().await.expect("one status").expect_err("no message");
    assert_eq!(status.code(), Code::DeadlineExceeded);
    assert!(outbox.next().await.is_none());
}

#[tokio::test]
async fn messages_come_before_the_status_and_a_good_end_has_none() {
    let (sender, mut outbox, _places) = both();
    sender.send(1, None).await.expect("there is room");
    sender.fail(Status::invalid_argument("why"));
    assert_eq!(outbox.next().await.expect("a message").expect("no status"), 1);
    let status = outbox.next().await.expect("one status").expect_err("no message");
    assert_eq!(status.code(), Code::InvalidArgument);

    let (sender, mut outbox, _places) = both();
    sender.send(2, None).await.expect("there is room");
    drop(sender);
    assert_eq!(outbox.next().await.expect("a message").expect("no status"), 2);
    assert!(outbox.next().await.is_none());
}

#[tokio::test]
async fn a_slot_is_freed_when_the_client_drops_the_stream() {
    let (sender, outbox, places) = both();
    drop(sender);
    assert!(places.take(Origin::Shared).is_none(), "what was sent may still wait");
    drop(outbox);
    assert!(places.take(Origin::Shared).is_some());
}

// req: RLY-63
#[tokio::test(start_paused = true)]
async fn a_slow_client_is_dropped_only_a_minute_after_its_last_read() {
    let (sender, mut outbox, _places) = both();
    let started = Instant::now();
    let reading = async {
        for expected in 0..3 {
            tokio::time::sleep(Duration::from_secs(50)).await;
            assert_eq!(outbox.next().await.expect("a message").expect("no status"), expected);
        }
    };
    let (sent, ()) = tokio::join!(sender.send_all((0..100).map(|number| (number, None))), reading);
    assert_eq!((sent, started.elapsed()), (Err(ClientGone), Duration::from_secs(3 * 50 + 60)));
}

#[tokio::test]
async fn a_waiting_task_learns_that_the_client_has_gone() {
    let (sender, outbox, _places) = both();
    let sending = tokio::spawn(async move {
        let sent = sender.send_all((0..100).map(|number| (number, None))).await;
        sender.closed().await;
        sent
    });
    tokio::task::yield_now().await;
    drop(outbox);
    assert_eq!(sending.await.expect("no panic"), Err(ClientGone));
}
