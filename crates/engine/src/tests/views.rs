//! Stored notices, and the event that outdates views.

use tortalk_api::protocol::{Draft, MessageAction, Notice, Severity};
use tortalk_mesh::Event;
use tortalk_model::{MessageId, SignedHash};
use tortalk_records::{ContactRequest, RequestSource, Write};

use super::*;

impl Bench {
    fn cause(&mut self, event: Event) {
        let mut batch = crate::batch::Batch::default();
        self.engine.store_notices(&mut batch, &[event]).unwrap();
        self.engine.commit_batch(&mut batch).unwrap();
    }

    fn notice(&mut self, id: &str) -> Option<Notice> {
        self.engine.chat_view("p7").unwrap().notices.into_iter().find(|one| one.text.id == id)
    }

    fn store_request(&mut self, identity: IdentityKey, name: &str) {
        let request = ContactRequest {
            identity,
            name: name.into(),
            card: Vec::new(),
            text: String::new(),
            message_id: MessageId::from_bytes(*identity.as_bytes()),
            signed_hash: SignedHash::from_bytes([0; 32]),
            sent_at: START,
            received_at: START,
            source: RequestSource::Invite,
        };
        let store = &mut self.engine.core.store;
        store.begin().unwrap();
        store.apply(&[Write::PutRequest(Box::new(request))]).unwrap();
        store.commit().unwrap();
    }

    fn dismiss(&mut self, notice: u64) {
        self.ask(Request::DismissNotice { who: "p7".into(), notice }).unwrap();
    }

    fn view_events(&mut self) -> usize {
        self.engine.maintain().unwrap();
        self.drain_events()
            .iter()
            .filter(|one| matches!(one, NodeEvent::ViewsChanged { .. }))
            .count()
    }
}

// req: DLV-34
#[test]
fn a_dismissal_removes_only_the_resends_that_were_shown() {
    let mut bench = Bench::new();
    let contact = bench.add(7);
    bench.cause(Event::SentAgain { contact, count: 2 });
    let seen = bench.notice("view-resent").unwrap();
    bench.cause(Event::SentAgain { contact, count: 3 });
    bench.dismiss(seen.id.unwrap());
    bench.reopen_after("");
    let current = bench.notice("view-resent").unwrap();
    assert_eq!(current.text.args["count"], 5);
    bench.dismiss(current.id.unwrap());
    assert_eq!(bench.notice("view-resent"), None);
}

// req: REQ-43
#[test]
fn only_a_verification_settles_a_claim() {
    let mut bench = Bench::new();
    let identity = bench.add(7);
    let claim = |by| Event::PlaceClaimed { identity, by: IdentityKey::from_bytes([by; 32]) };
    bench.cause(claim(1));
    bench.dismiss(1);
    bench.ask(Request::Verify { who: "p7".into(), yes: false }).unwrap();
    assert_eq!(bench.notice("view-claimed").unwrap().id, None);
    bench.ask(Request::Verify { who: "p7".into(), yes: true }).unwrap();
    bench.cause(claim(1));
    assert_eq!(bench.notice("view-claimed"), None);
    bench.cause(claim(2));
    let kept = bench.ask(Request::Kept { key: "tortalk.claimed".into() });
    assert_eq!(kept, Ok(Response::Kept { text: Some(identity.to_string()) }));
}

#[test]
fn a_notice_ends_with_its_name_or_its_contact() {
    let mut bench = Bench::new();
    let identity = bench.add(7);
    bench.cause(Event::NameTaken { identity, name: "p7".into(), wanted: "p".into() });
    bench.cause(Event::TooMuch { contact: identity });
    assert!(bench.notice("view-name-taken").is_some());
    bench.ask(Request::Rename { who: "p7".into(), name: "P7".into() }).unwrap();
    assert!(bench.notice("view-name-taken").is_none() && bench.notice("view-throttled").is_some());
    bench.ask(Request::Remove { who: "p7".into() }).unwrap();
    bench.add(7);
    assert_eq!(bench.notice("view-throttled"), None);
}

#[test]
fn one_event_follows_a_fetch_and_a_change() {
    let mut bench = Bench::new();
    bench.add(7);
    assert_eq!(bench.view_events(), 0);
    bench.ask(Request::ChatView { who: "p7".into() }).unwrap();
    assert_eq!(bench.view_events(), 0);
    for expected in [1, 0] {
        bench.ask(send("hello")).unwrap();
        assert_eq!(bench.view_events(), expected);
    }
}

#[test]
fn a_chat_id_selects_its_conversation() {
    let mut bench = Bench::new();
    bench.add(6);
    bench.add(7);
    let view = bench.engine.chat_view("p7").unwrap();
    assert_eq!(bench.engine.chat_view(&view.id.unwrap().to_string()), Ok(view));
    let unknown = bench.ask(Request::Send { to: "@chat:99".into(), text: "hello".into() });
    assert_eq!(unknown.unwrap_err().kind, ErrorKind::UnknownWho);
}

#[test]
fn a_draft_ends_only_with_its_own_text_or_its_chat() {
    let mut bench = Bench::new();
    bench.add(7);
    let set = |text: String| Request::SetDraft { who: "p7".into(), draft: Draft::new(text, None) };
    let draft =
        |bench: &mut Bench| bench.engine.chat_list().unwrap().remove(0).draft.map(|one| one.text);
    for end in [send("hello"), Request::DeleteConversation { who: "p7".into() }] {
        bench.ask(set("hello ".into())).unwrap();
        bench.ask(send("from a script")).unwrap();
        assert_eq!(bench.ask(set("a".repeat(300_000))).unwrap_err().kind, ErrorKind::TextTooLong);
        bench.reopen_after("");
        assert_eq!(draft(&mut bench).as_deref(), Some("hello "));
        bench.ask(end).unwrap();
        assert_eq!(draft(&mut bench), None);
    }
}

#[test]
fn a_disabled_action_has_the_reason_for_which_it_is_refused() {
    let mut bench = Bench::new();
    bench.add(7);
    let Ok(Response::Queued(queued)) = bench.ask(send("hello")) else { panic!("not queued") };
    let id = || queued.message_id.clone();
    for (kind, reason) in
        [(ErrorKind::Unsupported, "view-needs-accept"), (ErrorKind::Blocked, "view-needs-contact")]
    {
        let Ok(Response::Item { item }) = bench.ask(Request::Item { id: id() }) else {
            panic!("no item")
        };
        let view = item.view();
        assert_eq!(
            view.offer(MessageAction::React, 0).unwrap().disabled.as_ref().unwrap().id,
            reason
        );
        assert_eq!(view.permits(MessageAction::Reply, 0), kind != ErrorKind::Blocked);
        assert_eq!(
            bench.ask(Request::React { id: id(), emoji: "👍".into() }).unwrap_err().kind,
            kind
        );
        bench.ask(Request::Block { who: "p7".into() }).unwrap();
    }
}

// req: INV-14
#[test]
fn the_chat_warns_after_ten_seconds_and_delays_explains_at_once() {
    let mut bench = Bench::new();
    bench.add(7);
    let reason = bench.engine.delays(Some("p7")).unwrap().remove(0).notice.text;
    let view = bench.engine.chat_view("p7").unwrap();
    assert_eq!((view.notices, view.valid_until), (Vec::new(), Some(START.0 + 10_000)));
    bench.engine.driver.advance(Duration::from_millis(9_999));
    bench.ask(send("a later message does not restart the wait")).unwrap();
    assert_eq!(bench.notice(&reason.id), None);
    bench.engine.driver.advance(Duration::from_millis(1));
    assert!(bench.notice(&reason.id).is_some());
}

// req: INV-17
#[test]
fn a_request_that_has_not_left_is_not_called_sent() {
    let mut bench = Bench::new();
    bench.add(7);
    let view = bench.engine.chat_view("p7").unwrap();
    assert_eq!(view.status.text.id, "view-request-pending");
    assert_eq!(view.waiting.unwrap().text.id, "view-waiting-unsent");
    bench.ask(Request::Block { who: "p7".into() }).unwrap();
    assert_eq!(bench.engine.chat_view("p7").unwrap().waiting, None);
}

// req: INV-14, INV-15
#[test]
fn a_member_who_is_away_brings_no_warning() {
    let mut hikers = hikers::Hikers::new(&["Ann", "Bob"]);
    let ann = &mut hikers.users[0];
    for link in Vec::from_iter(ann.engine.driver.links.keys().copied()) {
        ann.engine.run_batch_with(Some(EngineInput::LinkDown { link })).unwrap();
    }
    for chat in ["Bob", hikers::GROUP] {
        ann.ask(Request::Send { to: chat.into(), text: "anybody?".into() }).unwrap();
        assert_eq!(ann.engine.delays(Some(chat)).unwrap().len(), 1);
    }
    assert_eq!(ann.engine.chat_view("Bob").unwrap().status.text.id, "view-away");
    for (seconds, expected) in [(599, &[][..]), (1, &[Severity::Neutral])] {
        ann.engine.driver.advance(Duration::from_secs(seconds));
        for chat in ["Bob", hikers::GROUP] {
            let notices = ann.engine.chat_view(chat).unwrap().notices;
            assert_eq!(Vec::from_iter(notices.iter().map(|one| one.severity)), expected, "{chat}");
        }
    }
}

#[test]
fn strangers_get_digits_only_if_they_look_alike() {
    let mut bench = Bench::new();
    let mut ask = |seed, name: &str| {
        let identity = tortalk_keys::IdentitySecret::from_seed([seed; 32]).public();
        bench.store_request(identity, name);
        identity.to_string()
    };
    let people = [ask(1, "Tomás"), ask(2, "Sam"), ask(3, "sаm"), ask(4, "p7")];
    bench.add(7);
    let Ok(Response::Strangers { faces }) = bench.ask(Request::Strangers) else { panic!() };
    let marks =
        people.each_ref().map(|who| (faces[who].digits.is_some(), faces[who].warning.is_some()));
    assert_eq!(marks, [(false, false), (true, false), (true, false), (false, true)]);
    assert_eq!(faces[&people[0]].name, "~Tomás");
    assert_eq!(bench.engine.chat_view(&people[1]).unwrap().face.as_ref(), faces.get(&people[1]));
}
