//! Errands that an uplink brings: their effect on each store, and the relay's responses.

use tonic::Code;
use tortalk_errands::{Answer, Errand, Fetch, ReplyKey, Request, SignedDrop, cipher};
use tortalk_keys::relay::RelayAddress;
use tortalk_keys::relay_proof::card_drop;
use tortalk_model::limits::errands::{FETCHED_BYTES_MAX, FETCHED_MAX};
use tortalk_model::wrapper::Wrapper;
use tortalk_model::{Envelope, RelayKey, UnixMillis};
use tortalk_relay::rules::errand::{Fetched, Position};
use tortalk_relay::rules::quota::{Held, cost_of};
use tortalk_relay::rules::sync::{Incoming, Outcome};
use tortalk_relay::store::{Reader, Writer};
use tortalk_rpc::v1::errand_service_client::ErrandServiceClient;
use tortalk_rpc::v1::{GetInfoRequest, RunErrandRequest, RunErrandResponse};
use tortalk_testkit::Seeded;

use crate::contract::{AnyBackend, at, on_each, queued, register};
use crate::limits::NEVER;
use crate::process::{Process, current_envelopes, init, now};
use crate::support::{DAY, EnvelopeFactory, Options, Owner, START, TestRelay};

const REPLY_KEY: [u8; 32] = [9; 32];

fn signed(owner: &Owner, listed: &[&Envelope], relay: RelayKey, expiry: UnixMillis) -> Fetch {
    let listed = listed.iter().map(|envelope| envelope.id().into()).collect();
    let keys = (&owner.secret, Some(owner.deposit_key));
    Fetch::sign(keys, listed, (relay, expiry, &ReplyKey::new(REPLY_KEY)))
}

/// A store with one mailbox.
struct Scene {
    writer: Box<dyn Writer>,
    reader: Box<dyn Reader>,
    owner: Owner,
    /// The envelope with sequence number 1 comes first.
    deposits: Vec<Incoming>,
}

impl Scene {
    /// Stores envelopes of different sizes. Those with these sequence numbers have no stamp.
    fn new(world: &dyn AnyBackend, count: u64, unstamped: &[u64]) -> Self {
        let (mut writer, owner) = (world.writer(), Owner::new(1));
        register(&mut *writer, &owner, START);
        let mut factory = EnvelopeFactory::new(1);
        let deposits = Vec::from_iter((1..=count).map(|seq| {
            let envelope = factory.of_bucket(owner.mailbox(), 256 << (seq % 5));
            let stamp = if unstamped.contains(&seq) { Vec::new() } else { owner.stamp(&envelope) };
            Incoming { envelope, stamp }
        }));
        let mut scene = Self { writer, reader: world.reader(), owner, deposits };
        scene.deposit_all(Outcome::Stored);
        scene
    }

    fn deposit_all(&mut self, expected: Outcome) {
        at(&mut *self.writer, START, |batch| {
            for incoming in &self.deposits {
                assert_eq!(batch.deposit(incoming), Ok(expected));
            }
        });
    }

    /// Reads the mailbox for a fetch that lists the envelopes with these sequence numbers.
    fn read(&mut self, listed: &[u64]) -> Vec<Position> {
        let envelope = |seq: &u64| &self.deposits[*seq as usize - 1].envelope;
        let listed = Vec::from_iter(listed.iter().map(envelope));
        let fetch = signed(&self.owner, &listed, RelayKey::from_bytes([1; 32]), START);
        let oldest = self.reader.queued(&self.owner.mailbox(), 0, FETCHED_MAX, FETCHED_BYTES_MAX);
        Fetched::new(&fetch, oldest.expect("no fault")).positions()
    }

    fn apply(&mut self, oldest: &[Position]) -> Vec<u64> {
        let mailbox = self.owner.mailbox();
        at(&mut *self.writer, START, |batch| batch.fetch(&mailbox, oldest).expect("no fault"))
    }

    fn fetch(&mut self, listed: &[u64]) -> Vec<u64> {
        let oldest = self.read(listed);
        self.apply(&oldest)
    }

    /// Checks the queue, and that all counters agree with it.
    #[track_caller]
    fn assert_holds(&mut self, expected: &[u64], tombstones: u64) {
        assert_eq!(queued(&mut *self.reader, &self.owner.mailbox(), 0), expected);
        let (mut stamped, mut strangers) = (Held::default(), Held::default());
        for incoming in expected.iter().map(|seq| &self.deposits[*seq as usize - 1]) {
            let held = if incoming.stamp.is_empty() { &mut strangers } else { &mut stamped };
            held.add(cost_of(&incoming.envelope));
        }
        let found = self.writer.group().expect("a group").find(&self.owner.mailbox());
        let (_, mailbox) = found.expect("no fault").expect("registered");
        assert_eq!(
            (mailbox.stamped, mailbox.strangers, mailbox.purged),
            (stamped, strangers, tombstones)
        );
        assert_eq!(self.reader.totals().expect("no fault").bytes, stamped.bytes + strangers.bytes);
        assert_eq!(self.reader.waiting(), Ok(expected.len() as u64));
    }
}

// req: ERD-12
#[test]
fn a_fetch_deletes_what_it_lists_from_the_front_and_the_middle() {
    on_each(|world| {
        let mut scene = Scene::new(world, 6, &[]);
        assert_eq!(scene.fetch(&[]), [1, 2, 3, 4, 5, 6]);
        scene.assert_holds(&[1, 2, 3, 4, 5, 6], 0);
        assert_eq!(scene.fetch(&[6, 1, 3]), [2, 4, 5]);
        scene.assert_holds(&[2, 4, 5], 2);
        scene.deposit_all(Outcome::Duplicate);
        assert_eq!(scene.fetch(&[1, 2, 3, 4]), [5]);
        scene.assert_holds(&[5], 1);
        assert_eq!(scene.fetch(&[5]), [0; 0]);
        scene.assert_holds(&[], 1);
    });
}

// req: ERD-13
#[test]
fn a_fetch_copies_no_envelope_of_a_stranger_but_deletes_a_listed_one() {
    on_each(|world| {
        let mut scene = Scene::new(world, 5, &[1, 3, 4]);
        assert_eq!(scene.fetch(&[]), [2, 5]);
        scene.assert_holds(&[1, 2, 3, 4, 5], 0);
        assert_eq!(scene.fetch(&[2, 4]), [5]);
        scene.assert_holds(&[1, 3, 5], 2);
        assert_eq!(scene.fetch(&[1, 3]), [5]);
        scene.assert_holds(&[5], 1);
    });
}

// req: ERD-12
#[test]
fn fetches_that_read_the_same_queue_release_each_envelope_once() {
    on_each(|world| {
        let mut scene = Scene::new(world, 5, &[]);
        let (oldest, mailbox) = (scene.read(&[1, 3]), scene.owner.mailbox());
        at(&mut *scene.writer, START, |batch| {
            for _ in 0..2 {
                assert_eq!(batch.fetch(&mailbox, &oldest), Ok(vec![2, 4, 5]));
            }
        });
        assert_eq!(scene.apply(&oldest), [2, 4, 5]);
        scene.assert_holds(&[2, 4, 5], 1);
        at(&mut *scene.writer, START, |batch| batch.acknowledge(&mailbox, 4).expect("no fault"));
        assert_eq!(scene.apply(&oldest), [5]);
        scene.assert_holds(&[5], 0);
    });
}

// req: ERD-13
#[test]
fn an_envelope_of_a_stranger_is_not_copied_when_it_was_deleted_after_the_read() {
    on_each(|world| {
        let mut scene = Scene::new(world, 3, &[2]);
        let oldest = scene.read(&[]);
        assert_eq!(scene.fetch(&[2]), [1, 3]);
        assert_eq!(scene.apply(&oldest), [1, 3]);
    });
}

async fn connect(address: std::net::SocketAddr) -> ErrandServiceClient<tonic::transport::Channel> {
    let endpoint = tonic::transport::Endpoint::from_shared(format!("http://{address}"));
    let channel = endpoint.expect("a URI").connect().await.expect("a relay that listens");
    ErrandServiceClient::new(channel)
}

async fn run(
    relay: &Process,
    request: impl FnOnce(UnixMillis) -> Request,
    (room, known): (u32, Vec<u64>),
) -> RunErrandResponse {
    let address = [relay.authority.to_bytes(), relay.key.as_bytes().to_vec()].concat();
    let address = RelayAddress::parse(&address).expect("a relay's address");
    let expiry = now().saturating_add(DAY);
    let inside = (&ReplyKey::new(REPLY_KEY), &request(expiry));
    let errand = Errand::seal(&address, expiry, inside, &mut Seeded::new(1)).expect("a valid key");
    let call = RunErrandRequest { errand: errand.as_bytes().to_vec(), room, known };
    connect(relay.address).await.run_errand(call).await.expect("a response").into_inner()
}

async fn run_fetch(relay: &Process, owner: &Owner) -> RunErrandResponse {
    let fetch = |expiry| Request::Fetch(signed(owner, &[], relay.key, expiry));
    run(relay, fetch, (65_536, vec![])).await
}

fn payload(answer: &[u8]) -> Vec<u8> {
    let wrapper = Wrapper::parse(answer.to_vec()).expect("a wrapper");
    cipher::open(&REPLY_KEY, &wrapper).expect("under the reply key").1.to_vec()
}

// req: ERD-11
#[tokio::test(flavor = "multi_thread")]
async fn a_fetch_registers_a_new_mailbox_only_where_registration_is_open() {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    let (member, stranger) = (Owner::new(1), Owner::new(2));
    let envelope = current_envelopes(1).envelope(member.mailbox());
    let open = Process::start(folder.path(), &[]);
    assert!(!run_fetch(&open, &member).await.again);
    open.deposit(&member, std::slice::from_ref(&envelope)).await;
    open.kill();

    let expected = [Answer::Registered { drop_seq: 0 }, Answer::Envelope(Box::new(envelope))];
    for registration in ["invite", "closed"] {
        let relay = Process::start(folder.path(), &["--registration", registration]);
        let refused = RunErrandResponse { again: true, ..RunErrandResponse::default() };
        assert_eq!(run_fetch(&relay, &stranger).await, refused, "{registration}");
        assert!(relay.pull(&stranger).await.is_err(), "{registration}: it was registered");
        let served = run_fetch(&relay, &member).await;
        let found = Vec::from_iter(served.answers.iter().map(|answer| payload(answer)));
        assert_eq!(found, expected.each_ref().map(Answer::to_bytes), "{registration}");
        relay.kill();
    }
}

// req: ERD-14
#[tokio::test(flavor = "multi_thread")]
async fn small_answers_come_first_as_far_as_there_is_room() {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    let (relay, owner) = (Process::start(folder.path(), &[]), Owner::new(1));
    run_fetch(&relay, &owner).await;
    let mut factory = current_envelopes(1);
    let envelopes = [16_384, 256, 4096].map(|bucket| factory.of_bucket(owner.mailbox(), bucket));
    relay.deposit(&owner, &envelopes).await;
    let fetch = |expiry| Request::Fetch(signed(&owner, &[], relay.key, expiry));
    let payloads = |response: &RunErrandResponse| {
        Vec::from_iter(response.answers.iter().map(|answer| payload(answer)))
    };
    let [large, small, medium] = envelopes.map(|one| Answer::Envelope(Box::new(one)).to_bytes());
    let registered = Answer::Registered { drop_seq: 0 }.to_bytes();

    let first = run(&relay, fetch, (16_384, vec![])).await;
    assert_eq!(payloads(&first), [registered, small, medium]);
    assert_eq!((first.has_more, first.slot), (true, ReplyKey::new(REPLY_KEY).slot()));
    let wrappers = first.answers.into_iter().map(|bytes| Wrapper::parse(bytes).expect("a wrapper"));
    let known = wrappers.map(|wrapper| wrapper.fingerprint()).collect();
    let rest = run(&relay, fetch, (u32::MAX, known)).await;
    assert_eq!((payloads(&rest), rest.has_more), (vec![large], false));
}

// req: ERD-30
#[tokio::test(flavor = "multi_thread")]
async fn a_card_is_put_once_its_mailbox_is_registered_and_can_then_be_read() {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    let (relay, owner) = (Process::start(folder.path(), &[]), Owner::new(1));
    let card = |seq| {
        let signature = card_drop::sign(&owner.secret, seq, b"card");
        SignedDrop::new(seq, *signature.as_bytes(), b"card".to_vec())
    };
    let ask = async |request| run(&relay, |_| request, (65_536, vec![])).await;
    let put = |seq| Request::Put(owner.mailbox(), card(seq));
    assert!(ask(put(7)).await.again);
    run_fetch(&relay, &owner).await;
    let empty = RunErrandResponse::default();
    assert_eq!(ask(Request::Get(owner.mailbox())).await, empty);
    assert_eq!([ask(put(7)).await, ask(put(6)).await], [empty.clone(), empty]);
    let read = ask(Request::Get(owner.mailbox())).await;
    let found = Vec::from_iter(read.answers.iter().map(|answer| payload(answer)));
    assert_eq!(found, [Answer::Drop(card(7)).to_bytes()]);
}

// req: ERD-09
#[tokio::test]
async fn errands_that_do_not_decrypt_count_as_calls() {
    let options = Options {
        edit: Some(|config| config.bounds.calls_per_source = NEVER),
        ..Options::default()
    };
    let test = TestRelay::with(options).await;
    let mut client = connect(test.address).await;
    let mut codes = Vec::new();
    for _ in 0..6 {
        let call = RunErrandRequest { errand: vec![0; 300], room: 0, known: vec![] };
        codes.push(client.run_errand(call).await.expect_err("no errand").code());
    }
    assert_eq!(codes[..5], [Code::InvalidArgument; 5]);
    assert_eq!(codes[5], Code::ResourceExhausted);
    drop(client);
    test.stop().await;
}

// req: ERD-15
#[tokio::test]
async fn the_relay_lists_errands_among_its_features() {
    let test = TestRelay::start().await;
    let authority = test.authority.to_bytes();
    let question = GetInfoRequest { nonce: vec![1; 32], authority };
    let info = test.client().await.get_info(question).await.expect("a response");
    let features = info.metadata().get("tortalk-features").expect("a list");
    assert!(features.to_str().expect("text").split([',', ' ']).any(|name| name == "errands"));
    test.stop().await;
}
