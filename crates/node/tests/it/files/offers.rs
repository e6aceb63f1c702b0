//! Files whose messages leave the sender's device before they have arrived.

use serde_json::json;
use tortalk_node::control::protocol::{FileState, FileWait};

use super::{MIB, Pair, stored, until};

/// Too large for an automatic download.
const SIZE: usize = 17 * MIB;

// req: ATT-24
#[tokio::test(flavor = "multi_thread")]
async fn a_file_is_still_served_after_its_sender_has_cleared_the_conversation() {
    let mut pair = Pair::linked().await;
    let (id, bytes) = pair.send(SIZE).await;
    pair.alice.until_delivered(&id).await;
    pair.alice.run(json!({"do": "clear_conversation", "who": "bob"})).await;
    assert!(pair.alice.file(&id).await.is_none() && pair.alice.history().await.is_empty());
    pair.bob.act("start_file", &id).await;
    pair.bob.until_state(&id, FileState::Complete).await;
    assert!(pair.bob.content(&id).await == bytes);
    until("the sender's copy to be erased", || stored(&pair.people[0]) == 0).await;
}

// req: ATT-25
#[tokio::test(flavor = "multi_thread")]
async fn the_recipient_is_told_when_a_deleted_file_will_not_come() {
    let mut pair = Pair::linked().await;
    let (id, _) = pair.send(SIZE).await;
    pair.alice.until_delivered(&id).await;
    pair.alice.act("pause_file", &id).await;
    pair.alice.act("delete", &id).await;
    pair.bob.until_state(&id, FileState::Gone).await;
    until("the sender's copy to be erased", || stored(&pair.people[0]) == 0).await;
}

// req: ATT-18
#[tokio::test(flavor = "multi_thread")]
async fn a_file_is_not_served_to_a_removed_contact() {
    let mut pair = Pair::linked().await;
    let (id, _) = pair.send(SIZE).await;
    pair.alice.until_delivered(&id).await;
    pair.alice.run(json!({"do": "remove", "who": "bob"})).await;
    let pair = pair.restart_bob().await;
    pair.bob.dial(&pair.alice).await;
    pair.bob.act("start_file", &id).await;
    assert_eq!(pair.bob.until_waiting(&id, FileWait::NotOffered).await.done, 0);
}
