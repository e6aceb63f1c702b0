//! The chat list, and the times and notifications of messages.

use std::sync::Arc;

use tortalk_api::protocol::{ALL_CHATS, ChatSummary, MessageAction, NOTE_TO_SELF, TimelineItem};
use tortalk_files::{Contents, FileKey, Manifest};
use tortalk_mesh::{IncomingMessage, Write};
use tortalk_model::{ChainId, MessageId, SignedHash};
use tortalk_seal::Body;

use super::*;

const DAY_MS: u64 = 86_400_000;

impl Bench {
    pub(super) fn receive(
        &mut self,
        contact: IdentityKey,
        number: u8,
        sent_at: u64,
        body: Body,
    ) -> String {
        let message_id = MessageId::from_bytes([number; 32]);
        let message = IncomingMessage {
            message_id,
            contact,
            signed_hash: SignedHash::from_bytes([number; 32]),
            sent_at: UnixMillis(sent_at),
            received_at: START,
            chain_id: ChainId::from_bytes([1; 8]),
            counter: number.into(),
            body,
            receipt_at: None,
            read: false,
        };
        let store = &mut self.engine.core.store;
        store.begin().unwrap();
        store.apply(&[Write::PutIncoming(Box::new(message))]).unwrap();
        store.commit().unwrap();
        message_id.to_string()
    }

    fn summary(&mut self, name: &str) -> ChatSummary {
        let mut chats = self.engine.chat_list().unwrap().into_iter();
        chats.find(|chat| chat.conversation.name == name).unwrap()
    }

    fn notified(&mut self) -> Option<String> {
        self.summary("p7").notification.map(|shown| shown.item.message.message_id)
    }

    pub(super) fn fetch(&mut self, id: &str) -> TimelineItem {
        match self.ask(Request::Item { id: id.into() }) {
            Ok(Response::Item { item }) => *item,
            other => panic!("{other:?}"),
        }
    }
}

fn text(words: &str) -> Body {
    Body::Text(words.into())
}

pub(super) fn picture(album: u8, caption: &str) -> Body {
    let name = tortalk_files::name::in_album(&format!("{album:016x}"), "a.jpg").unwrap();
    let contents = Contents::with_inline(FileKey::from_bytes([1; 32]), vec![7; 9]).unwrap();
    let mut manifest = Manifest::new(name, contents);
    (manifest.kind, manifest.caption) = (tortalk_files::FileKind::PICTURE, caption.into());
    (manifest.width, manifest.height, manifest.media_type) = (1, 1, "image/jpeg".into());
    Body::File(Arc::new(manifest))
}

#[test]
fn one_request_lists_every_kind_of_chat() {
    let mut bench = Bench::new();
    let (seven, _) = (bench.add(7), bench.add(8));
    bench.receive(seven, 1, START.0, text("hello"));
    bench.ask(Request::Block { who: "p8".into() }).unwrap();
    bench.ask(Request::GroupCreate { name: "Hikers".into(), people: vec![], from: None }).unwrap();
    bench.ask(Request::Send { to: "group:Hikers".into(), text: "boots".into() }).unwrap();
    bench.ask(Request::Pin { who: "group:Hikers".into(), yes: true }).unwrap();

    let chats = bench.engine.chat_list().unwrap();
    assert!(chats[0].is_group && chats[0].conversation.pinned && chats[0].can_write);
    assert_eq!(chats[0].conversation.name, "Hikers");
    assert_eq!(chats[0].preview().unwrap().message.text.as_deref(), Some("boots"));
    let private = bench.summary("p7");
    assert_eq!(private.preview().unwrap().message.text.as_deref(), Some("hello"));
    assert_eq!((private.contact.unwrap().unread, private.can_write), (1, true));
    assert!(!bench.summary("p8").can_write);

    let has_hidden_notes = |bench: &mut Bench| {
        let chats = bench.engine.chat_list().unwrap();
        chats.iter().any(|chat| chat.hidden && chat.contact.is_none())
    };
    assert!(has_hidden_notes(&mut bench));
    bench.ask(Request::Send { to: NOTE_TO_SELF.into(), text: "milk".into() }).unwrap();
    assert!(!has_hidden_notes(&mut bench));

    let (with, after) = (Some(ALL_CHATS.into()), Some(0));
    let all =
        Request::Timeline { with, before: None, below: None, after, limit: None, search: None };
    let Ok(Response::Timeline { items }) = bench.ask(all) else {
        panic!("no timeline");
    };
    let texts = items.into_iter().filter_map(|item| item.message.text);
    assert!(texts.filter(|text| !text.is_empty()).eq(["milk", "boots", "hello"]));
}

#[test]
fn a_message_shows_when_it_was_written_unless_that_is_in_the_future() {
    let mut bench = Bench::new();
    let contact = bench.add(7);
    let (old, recent, future) = (START.0 - 3 * DAY_MS, START.0 - 1_000, START.0 + DAY_MS);
    let expected = [(old, Some(START.0)), (recent, None), (START.0, Some(START.0))];
    for ((number, sent_at), times) in (1..).zip([old, recent, future]).zip(expected) {
        let id = bench.receive(contact, number, sent_at, text("Dinner tomorrow at 7?"));
        let view = bench.fetch(&id).view.unwrap();
        assert_eq!((view.time, view.arrived), times);
    }
}

#[test]
fn a_chat_notifies_of_its_newest_unread_message_unless_it_is_muted() {
    let mut bench = Bench::new();
    let contact = bench.add(7);
    assert_eq!(bench.notified(), None);
    let [first, second] = [1, 2].map(|number| bench.receive(contact, number, START.0, text("hi")));
    assert_eq!(bench.notified(), Some(second.clone()));
    bench.ask(Request::Delete { id: second }).unwrap();
    assert_eq!(bench.notified(), Some(first.clone()));

    for yes in [true, false] {
        bench.ask(Request::SetMuted { who: "p7".into(), yes }).unwrap();
        assert_eq!((bench.notified().is_none(), !bench.fetch(&first).view().notifies), (yes, yes));
    }
    bench.ask(Request::MarkRead { id: first }).unwrap();
    assert_eq!(bench.notified(), None);
}

#[test]
fn an_album_notifies_once_and_again_for_a_caption() {
    let mut bench = Bench::new();
    let contact = bench.add(7);
    let bodies =
        [picture(1, ""), picture(2, ""), picture(1, ""), picture(1, "top"), picture(2, "")];
    let ids =
        Vec::from_iter((1..).zip(bodies).map(|(at, one)| bench.receive(contact, at, START.0, one)));
    let notifies = Vec::from_iter(ids.iter().map(|id| bench.fetch(id).view().notifies));
    assert_eq!(notifies, [true, true, false, true, false]);
    assert_eq!(bench.notified().as_ref(), Some(&ids[3]));
}

#[test]
fn deleting_a_pending_contact_request_cancels_it() {
    let mut bench = Bench::new();
    let identity = tortalk_keys::IdentitySecret::from_seed([7; 32]).public();
    let (address, name) = (identity.to_string(), "p7".to_owned());
    bench.ask(Request::Add { address, name, text: "hello".into() }).unwrap();
    let chat = bench.summary("p7");
    let request = chat.preview().unwrap();
    assert!(request.message.request && !chat.conversation.request_ended);
    assert!(request.view().permits(MessageAction::Delete, START.0));
    bench.ask(Request::Delete { id: request.message.message_id.clone() }).unwrap();
    let chat = bench.summary("p7");
    assert!(chat.preview().is_none() && chat.conversation.request_ended);
    let waiting = tortalk_mesh::Read::unfinished(&bench.engine.core.store, Some(&identity));
    assert_eq!(waiting.unwrap(), []);
}

#[test]
fn a_group_without_a_route_has_caught_up_once_discovery_has_had_its_time() {
    let mut bench = Bench::new();
    bench.ask(Request::GroupCreate { name: "Hikers".into(), people: vec![], from: None }).unwrap();
    for wait_ms in [2_000, 500, 0] {
        let answer = bench.ask(Request::CatchUp { group: "Hikers".into() });
        assert_eq!(answer, Ok(Response::CatchUp { wait_ms }));
        bench.engine.driver.advance(Duration::from_millis(1_500));
    }
}
