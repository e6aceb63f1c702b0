//! Attachments while the store fails, which the simulator does not cover.

use tortalk_api::protocol::FileState;
use tortalk_files::{Contents, FileKey, Manifest};
use tortalk_records::{Attachment, StorageName};

use super::*;
use crate::files::{FileInput, TransferEvent, TransferUpdate};

type Answer = Result<Response, RequestError>;

impl Bench {
    fn submit(&mut self, input: impl FnOnce(TestResponder) -> FileInput<TestResponder>) -> Answer {
        let (responder, mut answered) = TestResponder::new();
        self.engine.run_batch_with(Some(EngineInput::File(input(responder)))).unwrap();
        answered.try_recv().expect("an answer at once")
    }

    fn offer_file(&mut self, to: IdentityKey) -> (StorageName, Answer) {
        let key = FileKey::generate(&mut OsEntropy);
        let contents = Contents::with_pages(key, 1 << 20, vec![[7; 32]]).unwrap();
        let role = tortalk_files::Role::Sender;
        let record = Attachment::generate(role, contents.layout(), false, &mut OsEntropy);
        let name = record.name;
        let file = Box::new((Manifest::new("map.pdf".to_owned(), contents), record));
        (name, self.submit(|responder| FileInput::Send(to, file, responder)))
    }

    fn file_states(&mut self) -> Vec<FileState> {
        match self.ask(Request::Files { with: None, before: None, limit: None }) {
            Ok(Response::Timeline { items }) => {
                items.into_iter().map(|item| item.file.unwrap().state).collect()
            }
            other => panic!("{other:?}"),
        }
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

// req: BLB-29
#[test]
fn a_blobs_expiry_shows_the_clock_only_to_the_hour() {
    let expiry = |error: u64| {
        crate::files::blob_expiry(tortalk_model::UnixMillis(1_800_000_000_000 + error))
    };
    assert_eq!(expiry(137_000), expiry(3_599_999));
}
