//! Attachments while the store fails or the timer changes, which the simulator does not cover.

use tortalk_api::protocol::{FileState, FileWait};
use tortalk_files::{Contents, FileKey, Manifest};
use tortalk_keys::card::{Card, CardDraft, ContactPart, MailboxKind, MailboxSigner};
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_keys::{IdentitySecret, MailboxSecret};
use tortalk_mesh::DeviceRole;
use tortalk_model::limits::{FEATURE_DEVICES, FEATURE_FILES};
use tortalk_records::{Attachment, StorageName};

use super::*;
use crate::files::{FileInput, Progress, Recipient, Support, TransferEvent, TransferUpdate};

type Answer = Result<Response, RequestError>;

impl Bench {
    fn submit(&mut self, input: impl FnOnce(TestResponder) -> FileInput<TestResponder>) -> Answer {
        let (responder, mut answered) = TestResponder::new();
        self.engine.run_batch_with(Some(EngineInput::File(input(responder)))).unwrap();
        answered.try_recv().expect("an answer at once")
    }

    fn offer_file(&mut self, to: IdentityKey) -> (StorageName, Answer) {
        self.offer_with(|file, responder| FileInput::Send(to, file, responder))
    }

    fn offer_with(
        &mut self,
        input: impl FnOnce(Box<(Manifest, Attachment)>, TestResponder) -> FileInput<TestResponder>,
    ) -> (StorageName, Answer) {
        let key = FileKey::generate(&mut OsEntropy);
        let contents = Contents::with_pages(key, 1 << 20, vec![[7; 32]]).unwrap();
        let role = tortalk_files::Role::Sender;
        let record = Attachment::generate(role, contents.layout(), false, &mut OsEntropy);
        let name = record.name;
        let file = Box::new((Manifest::new("map.pdf".to_owned(), contents), record));
        (name, self.submit(|responder| input(file, responder)))
    }

    fn find_notes(&mut self) -> Recipient {
        let (found, result) = mpsc::channel();
        let reply = Box::new(move |recipient| drop(found.send(recipient)));
        let input = FileInput::Recipient { who: "@self".into(), reply_to: None, reply };
        self.engine.run_batch_with(Some(EngineInput::File(input))).unwrap();
        result.try_recv().unwrap().unwrap()
    }

    fn file_states(&mut self) -> Vec<FileState> {
        match self.ask(Request::Files { with: None, before: None, limit: None }) {
            Ok(Response::Timeline { items }) => {
                items.into_iter().map(|item| item.file.unwrap().state).collect()
            }
            other => panic!("{other:?}"),
        }
    }

    /// Imports the card of a contact who takes files and has this relay.
    fn add_with_relay(&mut self, relay: RelayAddress) -> IdentityKey {
        let features = self.engine.core.mesh.own_contact_card().unwrap().features().to_vec();
        self.add_with_card(vec![relay], features)
    }

    fn add_with_card(&mut self, relays: Vec<RelayAddress>, features: Vec<u8>) -> IdentityKey {
        let own = self.engine.core.mesh.own_contact_card().unwrap();
        let (device_id, identity) = (own.device_id(), IdentitySecret::from_seed([7; 32]));
        let part = ContactPart { relays, ..own.contact().unwrap().clone() };
        let draft = CardDraft {
            device_id,
            seq: own.seq(),
            name: "p7".into(),
            sealing_keys: own.sealing_keys().to_vec(),
            contact: Some(part),
            features,
            ext: Vec::new(),
        };
        let secrets = [8, 9].map(|seed| MailboxSecret::from_seed([seed; 32]));
        let signers = [(MailboxKind::Intro, &secrets[0]), (MailboxKind::Contact, &secrets[1])]
            .map(|(kind, secret)| MailboxSigner { kind, device_id, secret });
        let card = Card::sign(draft, &identity, &signers).unwrap();
        let card = data_encoding::BASE64.encode(card.as_bytes());
        self.ask(Request::Import { card, name: String::new() }).unwrap();
        identity.public()
    }

    /// Starts the engine again, without running its first batch.
    fn restart(self) -> Self {
        let (config, Self { engine, _dir }) = (self.engine.core.config.clone(), self);
        let driver = engine.shut_down();
        let (path, key) = (driver.profile.store_path(), driver.profile.key().clone());
        let store = Store::open(path, key, Box::new(OsEntropy)).unwrap();
        Self { engine: Engine::new(store, config, driver).unwrap(), _dir }
    }

    fn drain_transfers(&mut self) -> Vec<TransferUpdate> {
        core::mem::take(&mut self.engine.driver.transfers)
    }
}

#[test]
#[ignore = "needs strace"]
fn a_file_that_cannot_be_stored_is_refused_and_gets_no_job() {
    let mut bench = Bench::new();
    let peer = bench.add(7);
    let disk = inject_failure(DiskFailure::Full);
    assert_eq!(bench.offer_file(peer).1.unwrap_err().kind, ErrorKind::StoreFailed);
    assert!(bench.drain_transfers().is_empty());

    drop(disk);
    let (name, sent) = bench.offer_file(peer);
    assert!(matches!(sent, Ok(Response::Queued(_))), "{sent:?}");
    assert_eq!(bench.file_states(), [FileState::Waiting]);
    let jobs = bench.drain_transfers().into_iter().filter_map(|update| match update {
        TransferUpdate::Job(job) => Some(job.record.name),
        _ => None,
    });
    assert_eq!(jobs.collect::<Vec<_>>(), [name]);
}

#[test]
#[ignore = "needs strace"]
fn an_event_that_cannot_be_stored_has_no_effect_until_it_is_repeated() {
    let mut bench = Bench::new();
    let peer = bench.add(7);
    let (name, sent) = bench.offer_file(peer);
    sent.unwrap();
    bench.drain_transfers();
    let event = |responder| FileInput::Event(name, TransferEvent::Unavailable, responder);

    let disk = inject_failure(DiskFailure::Full);
    assert_eq!(bench.submit(event).unwrap_err().kind, ErrorKind::StoreFailed);
    assert_eq!(bench.file_states(), [FileState::Waiting]);
    assert!(bench.drain_transfers().is_empty());

    drop(disk);
    assert_eq!(bench.submit(event), Ok(Response::Done {}));
    assert_eq!(bench.file_states(), [FileState::Gone]);
    let updates = bench.drain_transfers();
    assert!(matches!(updates[..], [TransferUpdate::Finished(ended)] if ended == name));
}

// req: ATT-39
#[test]
fn a_file_that_the_first_request_withdraws_is_dropped_from_its_relay() {
    let requests: [fn(String) -> Request; 3] = [
        |id| Request::CancelFile { id },
        |id| Request::DeleteForEveryone { id },
        |id| Request::Delete { id },
    ];
    for withdraw in requests {
        let mut bench = Bench::new();
        let key = IdentitySecret::from_seed([3; 32]).public();
        let key = tortalk_model::RelayKey::from_bytes(*key.as_bytes());
        let host = RelayHost::Name("relay.example".into());
        let peer = bench.add_with_relay(RelayAddress::new(host, 443, key).unwrap());
        let (name, sent) = bench.offer_file(peer);
        let Ok(Response::Queued(queued)) = sent else { panic!("{sent:?}") };
        let expires = START.saturating_add(Duration::from_secs(86_400));
        let event = TransferEvent::Uploaded { relay: key, blob_id: [1; 32], answered: 0, expires };
        bench.submit(|responder| FileInput::Event(name, event, responder)).unwrap();

        let mut bench = bench.restart();
        bench.ask(withdraw(queued.message_id)).unwrap();
        let mut bench = bench.restart();
        bench.drain_transfers();
        bench.engine.run_batch().unwrap();
        let is_dropped = |update: &TransferUpdate| match update {
            TransferUpdate::Unwanted(job, _) => job.record.name == name,
            _ => false,
        };
        assert!(bench.drain_transfers().iter().any(is_dropped), "{:?}", withdraw(String::new()));
    }
}

// req: INV-16
#[test]
fn a_file_is_not_at_the_relay_until_its_content_is() {
    let mut bench = Bench::new();
    let peer = bench.add(7);
    let (name, sent) = bench.offer_file(peer);
    let Ok(Response::Queued(queued)) = sent else { panic!("{sent:?}") };
    let Ok(Response::Item { mut item }) = bench.ask(Request::Item { id: queued.message_id }) else {
        panic!("no item")
    };
    (item.view, item.message.state) = (None, Some("at relay".into()));
    for (state, label) in [
        (FileState::Waiting, "view-delivery-unsent"),
        (FileState::Transferring, "view-file-sending"),
        (FileState::Cancelled, "view-delivery-stopped"),
        (FileState::AtRelay, "view-delivery-at-relay"),
    ] {
        item.file.as_mut().unwrap().state = state;
        assert_eq!(item.view().delivery.clone().unwrap().label.id, label);
    }

    item.message.state = Some("delivered".into());
    item.file.as_mut().unwrap().state = FileState::Transferring;
    assert_eq!(item.view().delivery.clone().unwrap().label.id, "view-file-sending");

    for (reason, is_uploading) in [(FileWait::Relay, true), (FileWait::Recipient, false)] {
        let progress = FileInput::Progress(name, Progress::Waiting(reason));
        bench.engine.run_batch_with(Some(EngineInput::File(progress))).unwrap();
        assert_eq!(bench.engine.is_uploading(&peer), Ok(is_uploading));
    }
}

// req: BLB-29
#[test]
fn a_blobs_expiry_shows_the_clock_only_to_the_hour() {
    let expiry = |error: u64| {
        crate::files::blob_expiry(tortalk_model::UnixMillis(1_800_000_000_000 + error))
    };
    assert_eq!(expiry(137_000), expiry(3_599_999));
}

#[test]
fn a_file_that_was_meant_to_disappear_is_refused_once_the_timer_has_changed() {
    let mut bench = Bench::new();
    let set_timer = |bench: &mut Bench, seconds| {
        bench.ask(Request::SetTimer { who: "@self".into(), seconds }).unwrap();
    };
    let send = |bench: &mut Bench, to: Recipient| {
        let sent = bench.offer_with(|file, answer| FileInput::SendTo(Box::new(to), file, answer));
        sent.1.map(drop).map_err(|error| error.kind)
    };
    let lasting = bench.find_notes().expecting_timer(Some(0)).unwrap();
    set_timer(&mut bench, 60);
    let [unchanged, stated] = [(); 2].map(|()| bench.find_notes().expecting_timer(Some(60)));
    let unstated = bench.find_notes();
    assert_eq!(send(&mut bench, lasting), Ok(()));
    assert_eq!(send(&mut bench, unchanged.unwrap()), Ok(()));

    set_timer(&mut bench, 0);
    assert_eq!(send(&mut bench, stated.unwrap()), Err(ErrorKind::TimerChanged));
    assert_eq!(send(&mut bench, unstated), Err(ErrorKind::FileFailed));
    let late = bench.find_notes().expecting_timer(Some(60));
    assert_eq!(late.err().map(|error| error.kind), Some(ErrorKind::TimerChanged));
    assert_eq!(bench.file_states().len(), 2);
}

// req: DEV-01
#[test]
fn a_linked_device_transfers_no_file_to_a_program_without_devices() {
    for (bit, expected) in [(0, Support::OldVersion), (1 << FEATURE_DEVICES, Support::Available)] {
        let mut bench = Bench::new();
        let (person, peer) =
            (bench.add(8), bench.add_with_card(Vec::new(), vec![1 << FEATURE_FILES | bit]));
        bench.engine.core.mesh.set_device_role(DeviceRole::Linked(person, None));
        bench.offer_file(peer).1.unwrap();
        let support = bench.drain_transfers().into_iter().find_map(|update| match update {
            TransferUpdate::Route(party, route) if party == peer => Some(route.support),
            _ => None,
        });
        assert_eq!(support, Some(expected));
    }
}
