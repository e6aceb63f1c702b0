use core::time::Duration;

use prost::Message as _;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_mesh_io::relay_io::{PullEnd, PullProof};
use tortalk_model::limits::relay::WINDOW_MAX;
use tortalk_model::{Epoch, RelayKey, UnixMillis};
use tortalk_rpc::admission::Operator;
use tortalk_rpc::{Info, PullAnswer, PullStep, v1};
use tortalk_testkit::Seeded;

use super::*;
use crate::{Status, code, decode};

const RELAY: RelayKey = RelayKey::from_bytes([2; 32]);
const MAILBOX: MailboxKey = MailboxKey::from_bytes([1; 32]);
const EPOCH: Epoch = Epoch::from_bytes([3; 16]);

/// Records the requests. A call's id is its position, counted from 1.
#[derive(Default)]
struct Recorder {
    invite_codes: Vec<Option<String>>,
    sent: Vec<Vec<u8>>,
    ended: Vec<CallId>,
    cancelled: Vec<CallId>,
}

impl Recorder {
    fn latest(&self) -> CallId {
        CallId(self.invite_codes.len() as u32)
    }
}

impl Transport for Recorder {
    fn start(&mut self, _: &'static str, invite_code: Option<&str>) -> CallId {
        self.invite_codes.push(invite_code.map(str::to_owned));
        self.latest()
    }

    fn send(&mut self, _: CallId, request: Vec<u8>) {
        self.sent.push(request);
    }

    fn end(&mut self, call: CallId) {
        self.ended.push(call);
    }

    fn cancel(&mut self, call: CallId) {
        self.cancelled.push(call);
    }
}

struct Bench {
    session: Session,
    calls: Recorder,
    now: MonoMillis,
    entropy: Seeded,
}

impl Bench {
    fn new() -> Self {
        let info = Info {
            relay_key: RELAY,
            now: UnixMillis(0),
            epoch: EPOCH,
            versions: vec![1],
            onion: None,
            signature: [0; 64],
            authorities: Vec::new(),
            limits: Default::default(),
        };
        let authority = Authority::new(RelayHost::Name("relay.test".into()), 443).unwrap();
        let mut operator = Operator::default();
        operator.has_push = true;
        let relay = VerifiedRelay { key: RELAY, authority, info, operator };
        let session = Session::new(&relay, Timing::DEFAULT);
        Self { session, calls: Recorder::default(), now: MonoMillis(0), entropy: Seeded::new(1) }
    }

    fn apply(&mut self, action: RelayAction) {
        self.session.apply(action, self.now, &mut self.entropy, &mut self.calls).unwrap();
    }

    /// Polls at the next deadline, and returns the time until then.
    fn wait(&mut self) -> Result<Duration, RelayDown> {
        let before = self.now;
        self.now = self.session.next_deadline().unwrap().max(before);
        self.session.poll(self.now, &mut self.calls).map(|()| self.now.since(before))
    }

    fn respond(&mut self, response: Response<'_>) -> Result<Vec<Event>, RelayDown> {
        self.session.on_response(self.calls.latest(), response, self.now, &mut self.entropy)
    }

    fn answer(&mut self, answer: PullAnswer) -> Result<Vec<Event>, RelayDown> {
        self.respond(Response::Message(&v1::PullResponse::from(answer).encode_to_vec()))
    }

    fn end(&mut self, code: u8) -> Result<Vec<Event>, RelayDown> {
        self.respond(Response::Status(Status::new(code, None)))
    }

    fn start_pull(&mut self) {
        self.apply(RelayAction::Pull { relay: RELAY, mailbox: MAILBOX });
        self.wait().unwrap();
    }

    fn challenge(&mut self) {
        let (challenge, now) = ([0; 32], UnixMillis(0));
        self.answer(PullAnswer::Challenge { challenge, epoch: EPOCH, now }).unwrap();
    }

    fn prove(&mut self) {
        let (client_nonce, consumer, deposit_key) = Default::default();
        let proof =
            PullProof { mailbox: MAILBOX, client_nonce, consumer, deposit_key, signature: [0; 64] };
        self.apply(RelayAction::Prove { relay: RELAY, proof });
    }

    fn open_pull(&mut self) {
        self.start_pull();
        self.challenge();
        self.prove();
        self.answer(PullAnswer::Opened { registered_until: UnixMillis(1) }).unwrap();
    }

    fn deliver(&mut self, seq: u64) -> Result<usize, RelayDown> {
        let envelope = vec![1; 9].try_into().unwrap();
        self.answer(PullAnswer::Envelope { seq, envelope }).map(|events| events.len())
    }

    /// Has the relay refuse a new stream, and returns the end that the state machine learns.
    fn refuse(&mut self, reason: RefusalReason, configured: Option<&str>) -> PullEnd {
        self.start_pull();
        self.challenge();
        self.prove();
        let status = Status::new(code::RESOURCE_EXHAUSTED, Some(reason));
        let events = self.respond(Response::Status(status)).unwrap();
        let [Event::Refused(refusal)] = &events[..] else { panic!("no refusal") };
        match self.session.settle_refusal(refusal, configured) {
            RelayInput::PullEnded { why, .. } => why,
            other => panic!("{other:?}"),
        }
    }
}

// req: RLC-27
#[test]
fn a_declined_stream_is_started_again_with_doubling_delays() {
    let mut bench = Bench::new();
    bench.start_pull();
    for (calls, most) in (2..).zip([1, 2, 4, 8, 16, 32, 60, 60].map(Duration::from_secs)) {
        assert!(bench.end(code::RESOURCE_EXHAUSTED).unwrap().is_empty());
        let delay = bench.wait().unwrap();
        assert!((most / 2..=most).contains(&delay), "{delay:?} instead of at most {most:?}");
        assert_eq!(bench.calls.latest(), CallId(calls));
    }
}

#[test]
fn only_the_relays_turns_of_a_pull_time_out() {
    let mut bench = Bench::new();
    bench.start_pull();
    assert_eq!(bench.session.next_deadline(), Some(bench.now + Timing::DEFAULT.call));
    bench.challenge();
    assert_eq!(bench.session.next_deadline(), None);
    bench.now = MonoMillis(100_000);
    bench.prove();
    assert_eq!(bench.wait(), Err(RelayDown::Unreachable));
    assert_eq!(bench.now, MonoMillis(100_000) + Timing::DEFAULT.call);
}

// req: RLC-12
#[test]
fn an_acknowledgement_frees_only_what_has_arrived() {
    let (mut bench, window) = (Bench::new(), WINDOW_MAX as u64);
    bench.open_pull();
    bench.deliver(1).unwrap();
    for up_to in [9, 1] {
        bench.apply(RelayAction::Ack { relay: RELAY, mailbox: MAILBOX, up_to });
    }
    let [_proof, ack] = &bench.calls.sent[..] else { panic!("not one acknowledgement") };
    let ack = decode::<v1::PullRequest, PullStep>(ack).unwrap();
    assert_eq!(ack, PullStep::Ack(tortalk_rpc::PullAck { epoch: EPOCH, up_to: 1 }));
    (2..=window + 1).for_each(|seq| assert_eq!(bench.deliver(seq), Ok(1)));
    assert_eq!(bench.deliver(window + 2), Err(RelayDown::Protocol));
}

#[test]
fn a_stopped_stream_withdraws_its_push_and_is_cancelled_late() {
    let mut bench = Bench::new();
    let push = SetPush { endpoint: b"https://push.test".to_vec(), ..SetPush::default() };
    bench.session.set_subscriptions(&BTreeMap::from([(MAILBOX, push.clone())]));
    bench.open_pull();
    bench.apply(RelayAction::StopPull { relay: RELAY, mailbox: MAILBOX });
    let [first, _proof, last] = &bench.calls.sent[..] else { panic!("not three requests") };
    for (sent, expected) in [(first, push), (last, SetPush::default())] {
        let step = v1::PullRequest::decode(&sent[..]).unwrap().step;
        assert_eq!(step, Some(v1::pull_request::Step::SetPush(expected)));
    }
    assert_eq!(bench.deliver(1), Ok(0));
    assert_eq!((&bench.calls.ended[..], &bench.calls.cancelled[..]), (&[CallId(1)][..], &[][..]));
    assert_eq!(bench.wait(), Ok(Timing::DEFAULT.close));
    assert_eq!(bench.calls.cancelled, [CallId(1)]);
}

// req: RLY-90
#[test]
fn each_invite_code_is_presented_once_and_only_on_request() {
    use RefusalReason::{Closed, InviteInvalid, InviteRequired};
    let mut bench = Bench::new();
    for (reason, configured, end) in [
        (Closed, Some("a"), PullEnd::NoPlace),
        (InviteRequired, None, PullEnd::NoPlace),
        (InviteRequired, Some("a"), PullEnd::CodeWanted),
        (InviteInvalid, Some("b"), PullEnd::CodeWanted),
        (InviteInvalid, Some("b"), PullEnd::NoPlace),
    ] {
        assert_eq!(bench.refuse(reason, configured), end, "{reason:?}");
    }
    assert_eq!(bench.session.refusal(), Some(InviteInvalid));
    bench.open_pull();
    assert_eq!(bench.session.refusal(), None);
    let presented = Vec::from_iter(bench.calls.invite_codes.iter().map(Option::as_deref));
    assert_eq!(presented, [None, None, None, Some("a"), Some("b"), None]);
}

#[test]
fn a_rate_limited_call_is_given_up_after_five_attempts() {
    let mut bench = Bench::new();
    bench.apply(RelayAction::GetCard { relay: RELAY, mailbox: MAILBOX });
    for attempt in 1..=5 {
        bench.wait().unwrap();
        assert_eq!(bench.calls.latest(), CallId(attempt));
        let failure = bench.end(code::RESOURCE_EXHAUSTED).err();
        assert_eq!(failure, (attempt == 5).then_some(RelayDown::Unreachable));
    }
}

#[test]
fn a_call_needs_exactly_one_response_and_a_good_status() {
    for (responses, status, outcome) in [
        (1, code::OK, Ok(1)),
        (0, code::OK, Err(RelayDown::Protocol)),
        (2, code::OK, Err(RelayDown::Protocol)),
        (1, code::UNAVAILABLE, Err(RelayDown::Unreachable)),
    ] {
        let mut bench = Bench::new();
        let keys = vec![(MAILBOX, PurgeKey::from_bytes([4; 32]))];
        bench.apply(RelayAction::Purge { relay: RELAY, keys });
        bench.wait().unwrap();
        let sent = (0..responses).try_for_each(|_| bench.respond(Response::Message(&[])).map(drop));
        assert_eq!(sent.and_then(|()| bench.end(status)).map(|events| events.len()), outcome);
    }
}
