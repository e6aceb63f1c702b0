//! The engine on a real profile, with a driver that the test controls.
#![expect(clippy::disallowed_methods, reason = "the tests inspect the profile's files")]

mod albums;
mod chat_list;
mod conversations;
mod driver;
mod faces;
mod files;
mod group_lines;
mod hikers;
mod history;
mod invites;
mod keys;
mod mentions;
mod names;
mod remains;
mod views;

use std::sync::{Arc, mpsc};
use std::time::Duration;

use tempfile::TempDir;
use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{ErrorKind, Request, RequestError, Response};
use tortalk_keys::link_auth::Role;
use tortalk_mesh::{
    Input, Keyring, LinkAction, LinkId, MeshConfig, PeerAuth, Transport, Visibility,
};
use tortalk_model::{DeviceId, IdentityKey, InstanceId, UnixMillis};
use tortalk_profile::entropy::OsEntropy;
use tortalk_profile::{Argon2Cost, NewProfile};
use tortalk_sqlite::SqliteError;
use tortalk_store::{Store, StoreError};
use tortalk_testkit::disk::{DiskFailure, inject_failure};

use super::*;
use driver::{ResponseReceiver, START, TestDriver, TestResponder};

/// An engine that the test steps manually.
struct Bench {
    engine: Engine<TestDriver>,
    _dir: TempDir,
}

impl Bench {
    fn new() -> Self {
        Self::made_at(START)
    }

    /// Creates a bench whose profile was created at `made`.
    fn made_at(made: UnixMillis) -> Self {
        let dir = TempDir::new().unwrap();
        let path = dir.path().join("profile");
        let new = NewProfile {
            dir: &path,
            name: "me",
            passphrase: None,
            cost: Argon2Cost::DEFAULT,
            person: None,
        };
        let profile = tortalk_profile::create(&new, made, &mut OsEntropy).unwrap();
        let store =
            Store::open(profile.store_path(), profile.key().clone(), Box::new(OsEntropy)).unwrap();
        let config = MeshConfig {
            name: "me".to_owned(),
            visibility: Visibility::Everyone,
            read_receipts: false,
            request_receipts: false,
            carry: true,
            awaits_relays: false,
            instance_id: InstanceId::from_bytes([1; 16]),
            relays: Vec::new(),
        };
        let mut engine = Engine::new(store, config, TestDriver::new(profile)).unwrap();
        engine.run_batch().unwrap();
        Self { engine, _dir: dir }
    }

    fn ask(&mut self, request: Request) -> Result<Response, RequestError> {
        let (request, mut answered) = request_input(1, request);
        self.engine.run_batch_with(Some(request)).unwrap();
        self.answer_all();
        answered.try_recv().expect("an answer at once")
    }

    fn add(&mut self, first: u8) -> IdentityKey {
        let identity = tortalk_keys::IdentitySecret::from_seed([first; 32]).public();
        let add = Request::Add {
            address: identity.to_string(),
            name: format!("p{first}"),
            text: String::new(),
        };
        self.ask(add).unwrap();
        identity
    }

    fn link_up(&mut self, number: u64, identity: IdentityKey) -> mpsc::Receiver<LinkAction> {
        let (orders, given) = mpsc::channel();
        self.engine.driver.links.insert(LinkId(number), orders);
        let up = EngineInput::LinkUp {
            link: LinkId(number),
            own: self.engine.core.config.instance_id,
            role: Role::Responder,
            peer: PeerAuth {
                identity,
                device_id: DeviceId::from_bytes([2; 8]),
                instance_id: InstanceId::from_bytes([2; 16]),
            },
            handshake_hash: [0; 64],
            way: Transport::Address(([192, 0, 2, 1], 45_454).into()),
        };
        self.engine.run_batch_with(Some(up)).unwrap();
        given
    }

    fn answer_all(&mut self) {
        while self.engine.has_queries() {
            self.engine.answer_next_query().unwrap();
        }
    }

    fn drain_events(&mut self) -> Vec<NodeEvent> {
        core::mem::take(&mut self.engine.driver.events)
    }

    /// Runs `sql` on the database file from outside, then reopens the store as at startup.
    fn reopen_after(&mut self, sql: &str) {
        let (path, key) = (
            self.engine.driver.profile.store_path().to_owned(),
            self.engine.driver.profile.key().clone(),
        );
        let aside = TempDir::new().unwrap();
        let other = Store::create(&aside.path().join("other"), key.clone(), Box::new(OsEntropy));
        drop(core::mem::replace(&mut self.engine.core.store, other.unwrap()));
        rusqlite::Connection::open(&path).unwrap().execute_batch(sql).unwrap();
        self.engine.core.store = Store::open(&path, key, Box::new(OsEntropy)).unwrap();
    }

    /// Skips the rest of the backoff after a failure and returns its length.
    fn skip_backoff(&mut self) -> Duration {
        let now = self.engine.driver.now.mono;
        let pause = self.engine.core.state.next_try(now).expect("the store has failed").since(now);
        self.engine.driver.advance(pause);
        pause
    }

    /// Counts the commits in SQLite's WAL. A commit's last frame records the database size.
    fn commits(&self) -> usize {
        let log =
            std::fs::read(format!("{}-wal", self.engine.driver.profile.store_path().display()))
                .unwrap();
        let (header, frames) = log.split_at(32);
        let page_bytes = u32::from_be_bytes(header[8..12].try_into().unwrap()) as usize;
        frames.chunks(24 + page_bytes).filter(|frame| frame[4..8] != [0; 4]).count()
    }
}

/// Builds a request from the client with this id.
fn request_input(asker: u64, request: Request) -> (EngineInput<TestResponder>, ResponseReceiver) {
    let (responder, answered) = TestResponder::new();
    (EngineInput::Request(ClientId::new(asker), Box::new(request), responder), answered)
}

fn send(text: &str) -> Request {
    Request::Send { to: "p7".to_owned(), text: text.to_owned() }
}

fn history() -> Request {
    Request::History {
        with: None,
        before: None,
        below: None,
        after: None,
        limit: None,
        search: None,
    }
}

// req: GSP-01, GSP-02
#[test]
#[ignore = "needs strace"]
fn a_full_disk_refuses_with_a_line_and_nothing_is_kept_shown_or_sent() {
    let mut bench = Bench::new();
    let peer = bench.add(7);
    let before = bench.link_up(1, peer);
    assert!(matches!(before.try_recv(), Ok(LinkAction::Admit(_))));
    while before.try_recv().is_ok() {}
    bench.drain_events();

    let disk = inject_failure(DiskFailure::Full);
    let refused = bench.ask(send("lost?")).unwrap_err();
    assert_eq!(refused.kind, ErrorKind::StoreFailed);
    assert_eq!(
        refused.message,
        "nothing was saved: the disk is full: free some space and try again"
    );
    let told = bench.drain_events();
    assert!(told.iter().any(|event| matches!(event, NodeEvent::StoreFailed { .. })), "{told:?}");
    assert!(told.iter().any(|event| matches!(event, NodeEvent::PeerDown { .. })), "{told:?}");
    assert!(!told.iter().any(|event| matches!(event, NodeEvent::State { .. })), "{told:?}");
    assert!(matches!(before.try_recv(), Ok(LinkAction::Close(..))), "the link is closed");
    assert!(before.try_recv().is_err(), "and told nothing more");

    // Reads still work, links are rejected, and the error is not repeated.
    assert_eq!(bench.ask(history()), Ok(Response::History { messages: Vec::new() }));
    let Ok(Response::Status(status)) = bench.ask(Request::Status) else { panic!("no status") };
    assert!(status.store_failed.is_some_and(|line| line.contains("disk is full")));
    let turned_away = bench.link_up(2, peer);
    assert!(matches!(turned_away.try_recv(), Ok(LinkAction::Close(..))));
    assert_eq!(bench.ask(send("again")).unwrap_err().kind, ErrorKind::StoreFailed);
    assert!(bench.drain_events().is_empty());

    // With space available again, the next request succeeds immediately.
    drop(disk);
    assert!(matches!(bench.ask(send("kept")), Ok(Response::Queued(_))));
    assert!(bench.drain_events().contains(&NodeEvent::StoreWorks));
    let Ok(Response::History { messages }) = bench.ask(history()) else { panic!("no history") };
    assert_eq!(messages.len(), 1);
    assert_eq!(messages[0].text.as_deref(), Some("kept"));
    let after = bench.link_up(3, peer);
    assert!(matches!(after.try_recv(), Ok(LinkAction::Admit(_))));
}

#[test]
#[ignore = "needs strace"]
fn links_are_admitted_again_after_a_growing_backoff() {
    let mut bench = Bench::new();
    let peer = bench.add(7);
    let disk = inject_failure(DiskFailure::Broken);
    bench.ask(send("x")).unwrap_err();
    let first = bench.skip_backoff();
    bench.ask(send("x")).unwrap_err();
    let second = bench.skip_backoff();
    assert!(second > first + Duration::from_millis(500), "{first:?} {second:?}");
    drop(disk);
    bench.skip_backoff();
    let given = bench.link_up(1, peer);
    assert!(matches!(given.try_recv(), Ok(LinkAction::Admit(_))));
}

#[test]
fn a_damaged_database_ends_the_engine_with_its_line() {
    let mut bench = Bench::new();
    bench.add(7);
    bench.reopen_after("ALTER TABLE message RENAME COLUMN shown TO lost");
    let (request, mut answered) = request_input(1, send("x"));
    let ended = bench.engine.run_batch_with(Some(request));
    assert_eq!(ended, Err(StoreError::Fault(SqliteError::Damaged)));
    let refused = answered.try_recv().unwrap().unwrap_err();
    assert!(refused.message.contains("damaged"), "{}", refused.message);
}

#[test]
fn a_committed_request_succeeds_even_if_reading_back_fails() {
    let mut bench = Bench::new();
    let peer = bench.add(7).to_string();
    bench.drain_events();
    let hide = "ALTER TABLE message RENAME TO m; ALTER TABLE unread RENAME TO u;";
    let mend = "DROP VIEW message; DROP VIEW unread;
        ALTER TABLE m RENAME TO message; ALTER TABLE u RENAME TO unread;";
    // An integer overflow is an ordinary error, while text in its place is corruption.
    for (value, is_damage, name) in [("abs(1 << 63)", false, "P7"), ("'text'", true, "p7")] {
        let (text, mut sent) = request_input(1, send("kept"));
        let (name, mut renamed) =
            request_input(1, Request::Rename { who: "p7".into(), name: name.into() });
        bench.engine.driver.inputs.push_back(name);
        let mut batch = Batch::default();
        bench.engine.fill_batch(&mut batch, Some(text)).unwrap();
        bench.engine.commit_batch(&mut batch).unwrap();
        bench.reopen_after(&format!(
            "{hide}
            CREATE VIEW message AS SELECT id, conversation, direction, number, place, sealed,
                {value} AS shown FROM m;
            CREATE VIEW unread AS SELECT conversation AS person, {value} AS count FROM m;"
        ));
        // Corruption stops the engine, but only after the output is dispatched.
        let ended = bench.engine.dispatch(batch);
        assert_eq!(ended.is_err(), is_damage, "{ended:?}");
        let sent = sent.try_recv();
        assert!(matches!(sent, Ok(Ok(Response::Queued(_)))), "{sent:?}");
        match renamed.try_recv() {
            Ok(Ok(Response::Contact { contact })) => assert_eq!(contact.identity, peer),
            other => panic!("{other:?}"),
        }
        // Subscribers are told to reload instead of receiving the unreadable event.
        let told = bench.drain_events();
        assert!(matches!(told[..], [NodeEvent::Missed { count: 1.. }]), "{told:?}");
        bench.reopen_after(mend);
    }
    assert_eq!(bench.ask(history()).map(count), Ok(2), "each text is there once");
}

#[test]
fn a_busy_client_delays_only_itself() {
    let mut bench = Bench::new();
    bench.add(7);
    let mut much: Vec<ResponseReceiver> = Vec::new();
    for _ in 0..64 {
        let (question, answered) = request_input(1, history());
        bench.engine.run_batch_with(Some(question)).unwrap();
        much.push(answered);
    }
    let (question, mut status) = request_input(2, Request::Status);
    bench.engine.run_batch_with(Some(question)).unwrap();
    // After each answered query, another client's query and all queued inputs get their turn.
    bench.engine.answer_next_query().unwrap();
    assert!(status.try_recv().is_err());
    bench.engine.answer_next_query().unwrap();
    assert!(matches!(status.try_recv(), Ok(Ok(Response::Status(_)))));
    assert_eq!(much.iter_mut().filter_map(|answer| answer.try_recv().ok()).count(), 1);
    assert!(bench.engine.has_queries());
    // A disconnected client's queries are skipped and delay no other client.
    drop(much);
    let (question, mut status) = request_input(2, Request::Status);
    bench.engine.run_batch_with(Some(question)).unwrap();
    bench.engine.answer_next_query().unwrap();
    assert!(matches!(status.try_recv(), Ok(Ok(Response::Status(_)))));
    bench.answer_all();
    assert!(bench.engine.query_queue.is_empty());
}

// req: DSC-25
#[test]
fn a_hint_changes_nothing_that_is_stored_and_no_link() {
    let mut bench = Bench::new();
    let peer = bench.add(7);
    let orders = bench.link_up(1, peer);
    while orders.try_recv().is_ok() {}
    let before = (bench.commits(), bench.ask(Request::Contacts), bench.ask(Request::Nearby));
    let address = ([192, 0, 2, 1], 45_454).into();
    for instance_id in [InstanceId::from_bytes([2; 16]), InstanceId::from_bytes([9; 16])] {
        let heard = Input::Heard { address, instance_id };
        bench.engine.run_batch_with(Some(EngineInput::Mesh(heard))).unwrap();
        bench.engine.run_batch_with(Some(EngineInput::Mesh(Input::Neighbour { address }))).unwrap();
    }
    let after = (bench.commits(), bench.ask(Request::Contacts), bench.ask(Request::Nearby));
    assert_eq!(before, after);
    assert!(orders.try_recv().is_err(), "the link is told nothing");
}

#[test]
fn queued_inputs_share_one_commit_and_a_query_needs_none() {
    let mut bench = Bench::new();
    bench.add(7);
    let before = bench.commits();
    bench.ask(history()).unwrap();
    bench.ask(Request::Nearby).unwrap();
    assert_eq!(bench.commits(), before, "nothing was written");

    let mut answers = Vec::new();
    for number in 0..100 {
        let (request, answered) = request_input(1, send(&number.to_string()));
        bench.engine.driver.inputs.push_back(request);
        answers.push(answered);
    }
    assert_eq!(bench.ask(history()).map(count), Ok(50), "the newest fifty of a hundred");
    assert_eq!(bench.commits(), before + 1);
    assert!(answers.iter_mut().all(|answer| matches!(answer.try_recv(), Ok(Ok(_)))));
}

fn count(response: Response) -> usize {
    match response {
        Response::History { messages } => messages.len(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_search_waits_for_the_texts_without_blocking_other_queries() {
    let mut bench = Bench::new();
    bench.add(7);
    bench.ask(send("the quick fox")).unwrap();
    bench.reopen_after("");
    let [mut found, mut later] = [(); 2].map(|()| {
        let Request::History { with, before, below, after, limit, .. } = history() else {
            panic!()
        };
        let search = Some("fox".to_owned());
        let search = Request::History { with, before, below, after, limit, search };
        let (search, found) = request_input(1, search);
        bench.engine.run_batch_with(Some(search)).unwrap();
        found
    });
    bench.answer_all();
    assert!(found.try_recv().is_err());
    assert!(matches!(bench.ask(Request::Status), Ok(Response::Status(_))));
    while bench.engine.core.store.has_work() {
        bench.engine.do_background_work();
    }
    // One at a time, in order.
    bench.engine.answer_next_query().unwrap();
    assert!(later.try_recv().is_err());
    let Ok(Ok(Response::History { messages })) = found.try_recv() else { panic!("no answer") };
    assert_eq!(messages.len(), 1);
}

#[test]
fn a_relay_that_never_answers_is_awaited_while_it_is_configured_and_closes_no_link() {
    let mut bench = Bench::new();
    let friend = bench.add(7);
    let link = bench.link_up(1, friend);
    for (configured, is_awaited) in [(1, true), (0, false)] {
        bench.engine.set_relays(Vec::new(), configured);
        assert!(bench.engine.next_deadline() <= bench.engine.driver.now.mono);
        bench.engine.run_batch().unwrap();
        assert_eq!(bench.engine.core.mesh.awaits_relays(), is_awaited);
        assert_eq!(bench.engine.has_relay().unwrap(), is_awaited);
    }
    assert!(!link.try_iter().any(|action| matches!(action, LinkAction::Close(..))));
}
