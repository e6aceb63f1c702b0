//! The rules that the simulator's small files and single relays do not reach.

use tortalk_api::protocol::FileWait;
use tortalk_files::{Contents, FileKey, Report};
use tortalk_keys::MailboxSecret;
use tortalk_keys::card::SealingKeyEntry;
use tortalk_keys::member_card::{MemberCard, MemberDetails};
use tortalk_keys::relay::RelayHost;
use tortalk_model::{DeviceId, UnixMillis};
use tortalk_model::{MailboxKey, RelayKey};
use tortalk_records::Attachment;

use super::*;
use crate::files::GroupFile;
use crate::files::{Progress, TransferEvent};

const PEER: IdentityKey = IdentityKey::from_bytes([7; 32]);
const START: MonoMillis = MonoMillis(0);

/// Returns a scheduler with files of these sizes in MiB. A recipient has a link, and a sender has
/// two relays.
fn scheduler(role: Role, sizes: &[u64]) -> Scheduler {
    let relay = |port: u8| {
        let key = tortalk_keys::IdentitySecret::from_seed([port; 32]).public();
        let host = RelayHost::Name("relay.example".into());
        RelayAddress::new(host, port.into(), RelayKey::from_bytes(*key.as_bytes())).unwrap()
    };
    let route = Route {
        support: Support::Available,
        link: (role == Role::Recipient).then_some(LinkId(1)),
        mailbox: Some((MailboxKey::from_bytes([1; 32]), [2; 32])),
        their_relays: vec![relay(1), relay(2)],
        ..Route::default()
    };
    let mut updates = vec![TransferUpdate::Route(PEER, Arc::new(route))];
    let entropy = &mut tortalk_testkit::Seeded::new(1);
    for size in sizes {
        let contents =
            Contents::with_pages(FileKey::generate(entropy), size << 20, vec![[0; 32]]).unwrap();
        let mut record = Attachment::generate(role, contents.layout(), false, entropy);
        record.status = FileStatus::Active;
        let job = FileJob {
            withdrawn: None,
            devices: crate::files::device_jobs::DeviceFile::default(),
            group: None,
            is_picture: false,
            party: PEER,
            file_name: String::new(),
            contents,
            record,
        };
        updates.push(TransferUpdate::Job(Arc::new(job)));
    }
    let mut scheduler = Scheduler::new(START);
    scheduler.add_link(LinkId(1), PEER, LinkScope::Local);
    scheduler.update(START, &updates);
    scheduler
}

fn actions(scheduler: &mut Scheduler, now: MonoMillis) -> Vec<Action> {
    scheduler.poll(now).into_iter().map(|(.., action)| action).collect()
}

#[test]
fn a_small_file_passes_the_large_ones_that_wait() {
    let mut scheduler = scheduler(Role::Recipient, &[20, 20, 20, 20, 1, 1]);
    let mut started_after = |done: Option<u64>| {
        done.into_iter().for_each(|id| scheduler.handle(START, TransferId(id), Feedback::Done));
        let all = scheduler.poll(START).into_iter();
        Vec::from_iter(
            all.filter_map(|(id, _, one)| matches!(one, Action::Download(_)).then_some(id.0)),
        )
    };
    assert_eq!(started_after(None), [1, 2, 3, 5]);
    assert_eq!(started_after(Some(5)), [6]);
    assert_eq!(started_after(Some(2)), [4]);
}

#[test]
fn only_local_files_move_during_a_call() {
    let now = MonoMillis(10_000);
    for (role, scope) in [(Role::Recipient, LinkScope::Remote), (Role::Sender, LinkScope::Local)] {
        let mut scheduler = scheduler(role, &[1]);
        scheduler.add_link(LinkId(1), PEER, scope);
        let moves =
            |action: &Action| matches!(action, Action::Download(Some(_)) | Action::Upload(..));
        assert!(actions(&mut scheduler, now).iter().any(moves));
        scheduler.update(now, &[TransferUpdate::InCall(true)]);
        assert!(matches!(actions(&mut scheduler, now)[..], [Action::Stop]));
        scheduler.handle(now, TransferId(1), Feedback::Failed(Failure::Interrupted));
        assert!(!actions(&mut scheduler, now).iter().any(moves));
        scheduler.update(now, &[TransferUpdate::InCall(false)]);
        assert!(actions(&mut scheduler, now).iter().any(moves));
    }
    let mut local = scheduler(Role::Recipient, &[1]);
    actions(&mut local, now);
    local.update(now, &[TransferUpdate::InCall(true)]);
    assert!(actions(&mut local, now).is_empty());
}

#[test]
fn a_silent_sender_is_given_up_and_asked_again() {
    let mut scheduler = scheduler(Role::Recipient, &[1]);
    actions(&mut scheduler, START);
    let now = MonoMillis(120_000);
    assert_eq!(scheduler.deadline(), Some(now));
    assert!(matches!(actions(&mut scheduler, now)[..], [Action::Stop]));
    scheduler.handle(now, TransferId(1), Feedback::Failed(Failure::Interrupted));
    assert!(matches!(
        actions(&mut scheduler, now)[..],
        [Action::Show(Progress::Waiting(FileWait::NotOffered))]
    ));
    assert!(matches!(
        actions(&mut scheduler, MonoMillis(121_000))[..],
        [Action::Download(Some(_))]
    ));
}

#[test]
fn a_full_quota_is_reported_once_every_relay_has_failed() {
    let (mut scheduler, now) = (scheduler(Role::Sender, &[1]), MonoMillis(10_000));
    for (port, failure) in [(1, Failure::RelayFull), (2, Failure::NoService)] {
        let started = actions(&mut scheduler, now);
        assert!(matches!(&started[..], [Action::Upload(relay, _)] if relay.port() == port));
        scheduler.handle(now, TransferId(1), Feedback::Failed(failure));
    }
    let [Action::Show(shown), Action::Commit(TransferEvent::NoRoom)] =
        actions(&mut scheduler, now)[..]
    else {
        panic!("other actions")
    };
    assert_eq!(shown, Progress::Waiting(FileWait::RelayFull));
}

// req: ATT-19
#[test]
fn a_blob_is_fetched_only_from_an_own_relay() {
    for is_own in [false, true] {
        let mut scheduler = scheduler(Role::Recipient, &[1]);
        let (job, route) = scheduler.jobs().next().unwrap();
        let (mut job, mut route) = (job.clone(), Route { link: None, ..route.clone() });
        route.own_relays = vec![route.their_relays[usize::from(is_own)].clone()];
        let state = ReportState::AtRelay { relay: route.their_relays[1].key(), blob_id: [3; 32] };
        job.record.theirs = Some(Report::new(job.contents.file_id(), 1, state));
        scheduler.update(
            START,
            &[TransferUpdate::Route(PEER, route.into()), TransferUpdate::Job(job.into())],
        );
        let started = actions(&mut scheduler, START);
        assert_eq!(matches!(started[..], [Action::Download(Some(_))]), is_own);
    }
}

/// Returns a scheduler whose only file is `PEER`'s in a group. Their card names the first relay.
fn in_group(change: impl FnOnce(&mut Attachment, &[RelayAddress])) -> Scheduler {
    let private = scheduler(Role::Sender, &[20]);
    let (mut job, mut route) =
        private.jobs().map(|(job, route)| (job.clone(), route.clone())).next().unwrap();
    let key = SealingKeyEntry {
        device_id: DeviceId::from_bytes([1; 8]),
        not_before: UnixMillis(0),
        not_after: UnixMillis(1),
        public: Box::new([2; 1216]),
    };
    let mut details = MemberDetails::new(String::new(), key, [3; 32]);
    details.relays = route.their_relays[..1].to_vec();
    let card = MemberCard::sign(
        &details,
        1,
        &tortalk_keys::IdentitySecret::from_seed([1; 32]),
        &MailboxSecret::from_seed([2; 32]),
    );
    route.cards.insert(PEER, Arc::new(card.unwrap()));
    job.group = Some(GroupFile {
        author: PEER,
        origin: Default::default(),
        is_timed: false,
        is_held_back: false,
    });
    (job.record.is_in_group, job.record.role) = (true, Role::Recipient);
    change(&mut job.record, &route.their_relays);
    let mut scheduler = Scheduler::new(START);
    scheduler.update(
        START,
        &[TransferUpdate::Route(PEER, Arc::new(route)), TransferUpdate::Job(Arc::new(job))],
    );
    scheduler
}

// req: GRP-22
#[test]
fn a_blob_is_fetched_only_from_a_relay_of_its_author() {
    let fetches = |index: usize| {
        let mut scheduler = in_group(|record, relays| {
            let state = ReportState::AtRelay { relay: relays[index].key(), blob_id: [1; 32] };
            record.theirs = Some(tortalk_files::Report::new(FileId::from_bytes([0; 32]), 1, state));
        });
        actions(&mut scheduler, START).iter().any(|action| matches!(action, Action::Download(_)))
    };
    assert_eq!([0, 1].map(fetches), [true, false]);
}

// req: GRP-23
#[test]
fn a_reader_does_not_know_the_drop_token() {
    let token = |salt| {
        in_group(|record, _| record.salt = [salt; 32])
            .jobs()
            .next()
            .unwrap()
            .0
            .drop_token(&RelayKey::from_bytes([1; 32]))
    };
    assert!(token(1) == token(1) && token(1) != token(2));
}

#[test]
fn a_file_is_fetched_for_another_member_only_with_automatic_downloads() {
    let starts = |auto| {
        let mut scheduler = in_group(|record, _| record.status = FileStatus::Undecided);
        scheduler.configure(|options| options.auto = auto);
        assert!(actions(&mut scheduler, START).is_empty());
        let name = scheduler.jobs().next().unwrap().0.record.name;
        scheduler.update(START, &[TransferUpdate::Wanted(name)]);
        !actions(&mut scheduler, START).is_empty()
    };
    assert_eq!([AutoDownload::default(), AutoDownload::OFF].map(starts), [true, false]);
}

#[test]
fn a_photo_is_fetched_from_afar_without_a_request() {
    let starts = |(size, is_picture, auto)| {
        let model = scheduler(Role::Recipient, &[size]);
        let (job, route) = model.jobs().next().unwrap();
        let (mut job, route) = (FileJob { is_picture, ..job.clone() }, route.clone());
        job.record.status = FileStatus::Undecided;
        let mut scheduler = Scheduler::new(START);
        scheduler.configure(|options| options.auto = auto);
        scheduler.update(
            START,
            &[TransferUpdate::Route(PEER, route.into()), TransferUpdate::Job(job.into())],
        );
        !actions(&mut scheduler, START).is_empty()
    };
    let (on, off) = (AutoDownload::default(), AutoDownload::OFF);
    let cases = [(2, true, on), (2, false, on), (17, true, on), (2, true, off)];
    assert_eq!(cases.map(starts), [true, false, false, false]);
}

// req: DEV-41
#[test]
fn a_file_that_only_an_own_device_offers_is_asked_for_at_once() {
    for needs_asking in [false, true] {
        let mut scheduler = scheduler(Role::Recipient, &[1]);
        let mut job = FileJob::clone(&scheduler.tasks[&TransferId(1)].0.job);
        job.devices.needs_asking = needs_asking;
        let route = Route { support: Support::Available, ..Route::default() };
        let route = TransferUpdate::Route(PEER, Arc::new(route));
        scheduler.update(START, &[route, TransferUpdate::Job(Arc::new(job))]);
        let started = actions(&mut scheduler, START);
        assert_eq!(started.iter().any(|one| matches!(one, Action::Download(None))), needs_asking);
    }
}
