//! Files on linked devices. Alice has a computer and a phone.

use std::path::Path;

use serde_json::{Value, json};
use tempfile::TempDir;
use tortalk_node::control::protocol::{FileState, FileWait, NOTE_TO_SELF};
use tortalk_relay::blobs::BlobQuotas;

use super::relays::{blob_bytes, pair};
use super::{KIB, MIB, Pair, content, until};
use crate::support::{DEADLINE, Person, Running};

const GROUP: &str = "group:hikers";
/// It is not inline, and is fetched automatically on every route.
const SMALL: usize = 200 * KIB;
/// It is fetched automatically only on a local link.
const LARGER: usize = 2 * MIB;

impl Running {
    async fn until_answer(&self, request: Value, wanted: impl Fn(&Value) -> bool) -> Value {
        let deadline = tokio::time::Instant::now() + DEADLINE;
        loop {
            let answer = self.try_run(request.clone()).await.ok();
            let answer = serde_json::to_value(answer).unwrap();
            if wanted(&answer) {
                return answer;
            }
            assert!(tokio::time::Instant::now() < deadline, "{}: {answer:#}", self.name);
            tokio::time::sleep(std::time::Duration::from_millis(20)).await;
        }
    }

    pub(super) async fn send_file(
        &self,
        folder: &Path,
        to: &str,
        size: usize,
    ) -> (String, Vec<u8>) {
        let (path, bytes) = (folder.join(format!("{size}.bin")), content(size));
        std::fs::write(&path, &bytes).unwrap();
        (self.queue(json!({"do": "send_file", "to": to, "path": path})).await, bytes)
    }

    async fn expect_content(&self, (id, bytes): &(String, Vec<u8>)) {
        self.until_file(id, |file| file.readable).await;
        assert!(self.content(id).await == *bytes, "{}: the content differs", self.name);
    }

    /// Fetches a file that is not fetched automatically.
    async fn download(&self, file: &(String, Vec<u8>)) {
        self.until_state(&file.0, FileState::Available).await;
        self.act("start_file", &file.0).await;
        self.expect_content(file).await;
    }
}

/// Returns the first value with this name at any depth.
fn field<'a>(value: &'a Value, name: &str) -> Option<&'a Value> {
    let inner = || value.as_object()?.values().find_map(|inner| field(inner, name));
    value.get(name).or_else(inner)
}

/// Links a phone to Alice's computer, and waits until Bob gets its texts.
async fn link_phone(pair: &Pair) -> (Person, Running) {
    let (person, devices) = (Person::new("phone"), json!({"do": "devices"}));
    let phone = person.start_quiet().await;
    let offer = pair.alice.until_answer(json!({"do": "open_device_link"}), |_| true).await;
    let code = field(&offer, "code").unwrap();
    if pair.alice.status().await.relays.is_empty() {
        phone.dial(&pair.alice).await;
    }
    phone.run(json!({"do": "link_device", "code": code, "name": "phone"})).await;
    let asking = phone.until_answer(devices.clone(), |it| field(it, "digits").is_some()).await;
    pair.alice.until_answer(devices, |it| field(it, "asking") == Some(&json!(["phone"]))).await;
    pair.alice.run(json!({"do": "confirm_device_link", "digits": field(&asking, "digits")})).await;
    phone.until_answer(json!({"do": "contact", "who": "bob"}), |it| !it.is_null()).await;
    let id = pair.bob.send("alice", "hello").await;
    let item = json!({"do": "item", "message_id": id});
    phone.until_answer(item, |it| !it.is_null()).await;
    let item = json!({"do": "item", "message_id": phone.send("bob", "hello").await});
    pair.bob.until_answer(item, |it| !it.is_null()).await;
    (person, phone)
}

/// Alice and Bob form a group that the phone knows.
async fn create_group(pair: &Pair, phone: &Running) {
    pair.alice.run(json!({"do": "group_create", "name": "hikers", "people": ["bob"]})).await;
    let accept = json!({"do": "group_change", "group": "hikers", "action": "accept"});
    pair.bob.until_answer(accept, |it| !it.is_null()).await;
    let item = json!({"do": "item", "message_id": pair.bob.send(GROUP, "hello").await});
    for device in [&pair.alice, phone] {
        device.until_answer(item.clone(), |it| !it.is_null()).await;
    }
}

// req: DEV-40, DEV-41
#[tokio::test(flavor = "multi_thread")]
async fn files_reach_every_device_over_links() {
    let pair = Pair::linked().await;
    let old = pair.send(SMALL).await;
    pair.expect_received(&old.0, &old.1).await;
    let (_person, phone) = link_phone(&pair).await;
    phone.dial(&pair.bob).await;
    let (folder, all) = (pair.outbox.path(), [&pair.alice, &phone, &pair.bob]);

    for (number, (author, to)) in all.into_iter().zip(["bob", "bob", "alice"]).enumerate() {
        let file = author.send_file(folder, to, LARGER + number).await;
        for device in all {
            device.expect_content(&file).await;
            device.until_state(&file.0, FileState::Complete).await;
        }
    }
    let note = phone.send_file(folder, NOTE_TO_SELF, LARGER + 3).await;
    pair.alice.expect_content(&note).await;
    pair.bob.run(json!({"do": "set_timer", "who": "alice", "seconds": 3600})).await;
    let timed = pair.bob.send_file(folder, "alice", SMALL + 1).await;
    phone.expect_content(&timed).await;
    // The history is fetched on request.
    phone.download(&old).await;
    assert!(phone.until_state(&old.0, FileState::Complete).await.sent_elsewhere);
}

// req: DEV-43
#[tokio::test(flavor = "multi_thread")]
async fn the_computer_passes_on_the_files_of_a_phone_that_reaches_nobody_else() {
    let pair = Pair::linked().await;
    let (_person, phone) = link_phone(&pair).await;
    create_group(&pair, &phone).await;
    let folder = pair.outbox.path();
    for (number, (ours, theirs)) in [("bob", "alice"), (GROUP, GROUP)].into_iter().enumerate() {
        let sent = phone.send_file(folder, ours, SMALL + number).await;
        pair.bob.expect_content(&sent).await;
        let received = pair.bob.send_file(folder, theirs, LARGER + number).await;
        phone.expect_content(&received).await;
    }
}

// req: DEV-44
#[tokio::test(flavor = "multi_thread")]
async fn a_withdrawal_and_a_new_offer_reach_every_device() {
    let pair = Pair::linked().await;
    let (_person, phone) = link_phone(&pair).await;
    // No device fetches it automatically.
    let file = phone.send_file(pair.outbox.path(), "bob", 16 * MIB + 1).await;
    for device in [&pair.alice, &pair.bob] {
        device.until_state(&file.0, FileState::Available).await;
    }
    phone.act("cancel_file", &file.0).await;
    for device in [&pair.alice, &pair.bob] {
        device.until_state(&file.0, FileState::Cancelled).await;
    }
    phone.act("start_file", &file.0).await;
    for device in [&pair.alice, &pair.bob] {
        device.until_state(&file.0, FileState::Available).await;
    }

    pair.alice.run(json!({"do": "unlink", "device": "phone"})).await;
    pair.alice.act("start_file", &file.0).await;
    assert!(!pair.alice.until_waiting(&file.0, FileWait::Device).await.readable);
}

async fn with_relay() -> (Pair, TempDir, Person, Running) {
    let (pair, relay) = pair(Some(BlobQuotas::default())).await;
    let (person, phone) = link_phone(&pair).await;
    (pair, relay, person, phone)
}

// req: DEV-41, DEV-42
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn a_phone_exchanges_files_through_one_blob_while_the_computer_is_off() {
    let (mut pair, relay, person, phone) = with_relay().await;
    pair.alice.stop().await;
    let received = pair.bob.send_file(pair.inbox.path(), "alice", SMALL).await;
    phone.expect_content(&received).await;
    pair.bob.until_state(&received.0, FileState::Complete).await;

    let sent = phone.send_file(pair.outbox.path(), "bob", LARGER).await;
    phone.until_state(&sent.0, FileState::AtRelay).await;
    assert!(blob_bytes(relay.path()) < LARGER * 3 / 2);
    pair.bob.download(&sent).await;
    phone.until_state(&sent.0, FileState::Complete).await;
    phone.stop().await;
    pair.bob.stop().await;

    pair.alice = pair.people[0].start_quiet().await;
    pair.alice.expect_content(&received).await;
    pair.alice.download(&sent).await;
    pair.alice.until_state(&sent.0, FileState::Complete).await;
    let _running = (person.start_quiet().await, pair.people[1].start_quiet().await);
    until("the blobs to be dropped", || blob_bytes(relay.path()) < 64 * KIB).await;
}

// req: DEV-28
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn files_pass_in_a_group_whose_members_have_joined_after_the_computer_stopped() {
    let (pair, _relay, _person, phone) = with_relay().await;
    let (alice, bob, outbox) = (pair.alice, &pair.bob, &pair.outbox);
    alice.run(json!({"do": "group_create", "name": "hikers", "people": ["bob"]})).await;
    let group = json!({"do": "group", "group": "hikers"});
    alice.until_answer(group.clone(), |it| field(it, "waiting") == Some(&json!(0))).await;
    let synced = |it: &Value| field(it, "devices").is_some_and(|all| all[1]["waiting"] == 0);
    alice.until_answer(json!({"do": "devices"}), synced).await;
    bob.until_answer(group, |it| !it.is_null()).await;
    alice.stop().await;
    bob.run(json!({"do": "group_change", "group": "hikers", "action": "accept"})).await;
    let received = bob.send_file(outbox.path(), GROUP, SMALL).await;
    phone.expect_content(&received).await;
    bob.expect_content(&phone.send_file(outbox.path(), GROUP, SMALL + 1).await).await;
}

// req: DEV-41, DEV-43
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the upload to start"]
async fn files_in_groups_and_notes_reach_every_device_through_a_relay() {
    let (mut pair, _relay, _person, phone) = with_relay().await;
    create_group(&pair, &phone).await;
    let (folder, all) = (pair.outbox.path(), [&pair.alice, &phone, &pair.bob]);
    let mut files = Vec::new();
    for (number, author) in all.into_iter().enumerate() {
        files.push(author.send_file(folder, GROUP, SMALL + number).await);
    }
    let note = pair.alice.send_file(folder, NOTE_TO_SELF, SMALL + 3).await;
    for (file, device) in files.iter().flat_map(|file| all.map(|device| (file, device))) {
        device.expect_content(file).await;
    }
    phone.expect_content(&note).await;

    pair.alice.stop().await;
    let sent = phone.send_file(pair.outbox.path(), GROUP, SMALL + 4).await;
    let received = pair.bob.send_file(pair.outbox.path(), GROUP, SMALL + 5).await;
    pair.bob.expect_content(&sent).await;
    phone.expect_content(&received).await;
    pair.alice = pair.people[0].start_quiet().await;
    pair.alice.expect_content(&sent).await;
    pair.alice.expect_content(&received).await;
}
