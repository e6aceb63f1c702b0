//! Transfers through the recipient's relay. An upload starts only after 10 s without a link.

use std::path::Path;

use data_encoding::BASE64;
use serde_json::json;
use tempfile::TempDir;
use tortalk_keys::card::Card;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{FileState, FileWait, Response};
use tortalk_node::{Network, SETTINGS_FILE};
use tortalk_relay::blobs::BlobQuotas;

use super::{Cable, KIB, MIB, Pair, until};
use crate::relays::{invite_with_a_relay, relay_on, relay_with};
use crate::support::{DEADLINE, Person, Room, Running};

/// Returns a pair that uses a new relay, and that relay's folder.
pub(super) async fn pair(blobs: Option<BlobQuotas>) -> (Pair, TempDir) {
    let (address, folder) = relay_with(blobs).await;
    let people = [Person::new("alice"), Person::new("bob")];
    let settings = format!("[[relays]]\nurl = \"http://{address}\"\n");
    people
        .iter()
        .for_each(|person| std::fs::write(person.dir.join(SETTINGS_FILE), &settings).unwrap());
    let (alice, bob) = (people[0].start_quiet().await, people[1].start_quiet().await);
    until_card_names_a_relay(&alice).await;
    until_card_names_a_relay(&bob).await;
    (Pair::of(people, alice, bob).await, folder)
}

/// The invite can name the relay earlier, because it has a mailbox of its own.
async fn until_card_names_a_relay(running: &Running) {
    invite_with_a_relay(running).await;
    let named = async {
        loop {
            let Response::OwnCard(own) = running.run(json!({"do": "own_card"})).await else {
                panic!("no card")
            };
            let card = Card::parse(&BASE64.decode(own.card.as_bytes()).unwrap()).unwrap();
            if !card.contact().unwrap().relays.is_empty() {
                return;
            }
            tokio::time::sleep(std::time::Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(DEADLINE, named).await.expect("a relay in the card");
}

/// The bytes that are not zero in a relay's blobs. The files may be sparse.
pub(super) fn blob_bytes(relay: &Path) -> usize {
    let files = tortalk_testkit::secret_search::contents(&relay.join("blobs"));
    files
        .values()
        .flat_map(|file| file.chunks(4 * KIB))
        .filter(|block| **block != [0; 4 * KIB][..block.len()])
        .map(<[u8]>::len)
        .sum()
}

async fn relay_limit(pair: &Pair) -> Option<u64> {
    let limits = pair.alice.run(json!({"do": "file_limits", "who": "bob"})).await;
    let Response::FileLimits(limits) = limits else { panic!("no limits") };
    limits.relay_bytes
}

// req: ATT-36, ATT-37
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn a_file_waits_at_the_relay_and_is_dropped_when_it_has_arrived() {
    let (mut pair, relay) = pair(Some(BlobQuotas::default())).await;
    let (id, bytes) = pair.send(2 * MIB).await;
    pair.alice.until_state(&id, FileState::AtRelay).await;
    pair.bob.until_state(&id, FileState::Available).await;
    assert!(blob_bytes(relay.path()) > bytes.len());
    assert_eq!(tortalk_testkit::secret_search::search(relay.path(), &bytes[..32]), []);

    pair.alice.stop().await;
    pair.bob.act("start_file", &id).await;
    pair.bob.until_state(&id, FileState::Complete).await;
    until("the blob to be dropped", || blob_bytes(relay.path()) < 64 * KIB).await;
    pair.alice = pair.people[0].start_quiet().await;
    pair.expect_received(&id, &bytes).await;
}

// req: GRP-115
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn a_groups_first_file_is_uploaded_although_the_relay_answers_late() {
    let silent = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let people = [Person::new("alice"), Person::new("bob")];
    let settings = format!("[[relays]]\nurl = \"http://{}\"\n", silent.local_addr().unwrap());
    std::fs::write(people[0].dir.join(SETTINGS_FILE), settings).unwrap();
    let (alice, bob) = (people[0].start_quiet().await, people[1].start_quiet().await);
    let Pair { alice, bob, outbox, people: _people, .. } = Pair::of(people, alice, bob).await;
    bob.stop().await;
    alice.run(json!({"do": "group_create", "name": "hikers", "people": ["bob"]})).await;
    let (id, _) = alice.send_file(outbox.path(), "group:hikers", 200 * KIB).await;
    alice.until_waiting(&id, FileWait::Member).await;

    let _relay = relay_on(silent, Some(BlobQuotas::default()), |_| {});
    alice.until_state(&id, FileState::AtRelay).await;
}

// req: ATT-39
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn files_that_are_withdrawn_offline_leave_the_relay_after_a_restart() {
    let (pair, relay) = pair(Some(BlobQuotas::default())).await;
    // They are too large for Bob to fetch them unasked.
    let size = 2 * MIB;
    let (cancelled, deleted) = (pair.send(size).await.0, pair.send(size).await.0);
    for id in [&cancelled, &deleted] {
        pair.alice.until_state(id, FileState::AtRelay).await;
    }
    pair.bob.stop().await;
    pair.alice.stop().await;

    let offline =
        pair.people[0].start_with(Room::new(), |options| options.network = Network::Off).await;
    offline.act("cancel_file", &cancelled).await;
    offline.act("delete_for_everyone", &deleted).await;
    offline.stop().await;
    assert!(blob_bytes(relay.path()) >= 2 * size);

    let _alice = pair.people[0].start_quiet().await;
    until("the blobs to be dropped", || blob_bytes(relay.path()) < 64 * KIB).await;
}

// req: ATT-20
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn only_what_the_link_did_not_carry_is_uploaded() {
    let (mut pair, relay) = pair(Some(BlobQuotas::default())).await;
    let cable = Cable::plug_in(&pair, 12 * MIB).await;
    let (id, bytes) = pair.send(16 * MIB).await;
    cable.until_blocked().await;
    cable.pull_out().await;
    let done = pair.bob.until_waiting(&id, FileWait::Upload).await.done as usize;
    pair.bob.stop().await;
    pair.alice.until_state(&id, FileState::AtRelay).await;
    let uploaded = blob_bytes(relay.path());
    assert!(uploaded + done >= bytes.len() && uploaded < 13 * MIB, "{uploaded} after {done}");
    pair.bob = pair.people[1].start_quiet().await;
    pair.expect_received(&id, &bytes).await;
}

// req: ATT-38
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn a_blob_that_has_expired_is_uploaded_again() {
    let mut quotas = BlobQuotas::default();
    quotas.lifetime = std::time::Duration::from_secs(5);
    let (pair, _relay) = pair(Some(quotas)).await;
    let (id, bytes) = pair.send(2 * MIB).await;
    pair.alice.until_state(&id, FileState::AtRelay).await;
    pair.alice.until_state(&id, FileState::Waiting).await;
    pair.bob.act("start_file", &id).await;
    pair.expect_received(&id, &bytes).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn a_file_over_the_limit_of_the_relay_names_it_and_waits_for_a_link() {
    let mut quotas = BlobQuotas::default();
    quotas.blob_pieces = 17;
    let (pair, _relay) = pair(Some(quotas)).await;
    assert_eq!(relay_limit(&pair).await, Some(MIB as u64));
    let ((fits, fitting), (id, bytes)) = (pair.send(MIB).await, pair.send(MIB + 1).await);
    assert_eq!(pair.alice.until_waiting(&id, FileWait::RelayLimit).await.limit, Some(MIB as u64));
    pair.expect_received(&fits, &fitting).await;
    pair.alice.dial(&pair.bob).await;
    pair.expect_received(&id, &bytes).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn a_relay_without_blobs_carries_only_inline_files() {
    let (pair, _relay) = pair(None).await;
    assert_eq!(relay_limit(&pair).await, Some(0));
    let ((inline, small), (id, bytes)) = (pair.send(56 * KIB).await, pair.send(56 * KIB + 1).await);
    pair.expect_received(&inline, &small).await;
    pair.alice.until_waiting(&id, FileWait::Link).await;
    pair.alice.dial(&pair.bob).await;
    pair.expect_received(&id, &bytes).await;
}

// req: ATT-24
#[tokio::test(flavor = "multi_thread")]
#[ignore = "waits 30 s for a timer"]
async fn a_file_outlives_the_senders_timer_until_it_is_fetched() {
    let (mut pair, relay) = pair(Some(BlobQuotas::default())).await;
    pair.alice.run(json!({"do": "set_timer", "who": "bob", "seconds": 30})).await;
    let (id, bytes) = pair.send(2 * MIB).await;
    pair.alice.until_state(&id, FileState::AtRelay).await;
    pair.alice
        .until("the timer's end", |event| matches!(event, NodeEvent::MessageDeleted { .. }))
        .await;
    pair.bob.act("start_file", &id).await;
    pair.bob.until_state(&id, FileState::Complete).await;
    assert!(pair.bob.content(&id).await == bytes);
    until("the erasure", || {
        super::stored(&pair.people[0]) == 0 && blob_bytes(relay.path()) < 64 * KIB
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn both_sides_learn_that_the_quota_is_full() {
    let mut quotas = BlobQuotas::default();
    (quotas.blob_pieces, quotas.mailbox_pieces) = (40, 40);
    let (pair, _relay) = pair(Some(quotas)).await;
    let (first, _) = pair.send(2 * MIB).await;
    pair.alice.until_state(&first, FileState::AtRelay).await;
    let (id, bytes) = pair.send(MIB).await;
    for (side, who, notice) in
        [(&pair.alice, "bob", "view-file-no-room"), (&pair.bob, "alice", "view-file-no-room-here")]
    {
        side.until_waiting(&id, FileWait::RelayFull).await;
        let view = json!(side.run(json!({"do": "chat_view", "who": who})).await);
        assert_eq!(view["notices"][0]["text"]["id"], notice);
    }
    pair.alice.dial(&pair.bob).await;
    pair.expect_received(&id, &bytes).await;
}
