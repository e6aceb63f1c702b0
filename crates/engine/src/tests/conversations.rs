//! Requests and events about conversations.

use tortalk_api::protocol::{ActionSupport, ConversationLine, MessageChange, NOTE_TO_SELF};
use tortalk_mesh::{IncomingMessage, Write};
use tortalk_model::{ChainId, MessageId, SignedHash};
use tortalk_seal::Body;

use super::*;

impl Bench {
    fn note(&mut self, text: &str) -> String {
        match self.ask(Request::Send { to: NOTE_TO_SELF.into(), text: text.into() }) {
            Ok(Response::Queued(queued)) if queued.state == "saved" => queued.message_id,
            other => panic!("{other:?}"),
        }
    }

    fn conversations(&mut self) -> Vec<ConversationLine> {
        match self.ask(Request::Conversations) {
            Ok(Response::Conversations { conversations }) => conversations,
            other => panic!("{other:?}"),
        }
    }

    /// Stores incoming texts with these ids.
    fn store_texts(&mut self, contact: IdentityKey, ids: impl Iterator<Item = [u8; 32]>) {
        let text = |(id, counter)| {
            Write::PutIncoming(Box::new(IncomingMessage {
                message_id: MessageId::from_bytes(id),
                contact,
                signed_hash: SignedHash::from_bytes(id),
                sent_at: START,
                received_at: START,
                chain_id: ChainId::from_bytes([1; 8]),
                counter,
                body: Body::Text("text".into()),
                receipt_at: None,
                read: false,
            }))
        };
        let store = &mut self.engine.core.store;
        store.begin().unwrap();
        store.apply(&ids.zip(1..).map(text).collect::<Vec<_>>()).unwrap();
        store.commit().unwrap();
    }
}

#[test]
fn changes_of_a_message_are_reported_and_short_ids_select_it() {
    let mut bench = Bench::new();
    let id = bench.note("milk");
    let short = || format!(" #{} ", id[..8].to_uppercase());
    bench.drain_events();
    bench.ask(Request::Reply { id: short(), text: "bought".into() }).unwrap();
    bench.ask(Request::Edit { id: short(), text: "oat milk".into() }).unwrap();
    bench.ask(Request::React { id: short(), emoji: "👍".into() }).unwrap();
    let quote = |bench: &mut Bench| bench.conversations().remove(0).last.unwrap().reply_to.unwrap();
    assert_eq!(quote(&mut bench).text.as_deref(), Some("oat milk"));
    bench.ask(Request::Delete { id: short() }).unwrap();
    assert_eq!((quote(&mut bench).text, quote(&mut bench).row), (None, None));

    let mut events = bench.drain_events();
    let deleted = events.pop();
    assert!(
        matches!(deleted, Some(NodeEvent::MessageDeleted { message_id, .. }) if message_id == id)
    );
    let changes = events.iter().filter_map(|event| match event {
        NodeEvent::MessageChanged { change, .. } if *change != MessageChange::ActionState => {
            Some(*change)
        }
        _ => None,
    });
    let expected = [MessageChange::Added, MessageChange::Edited, MessageChange::OwnReaction];
    assert_eq!(changes.collect::<Vec<_>>(), expected);
    assert_eq!(
        bench.ask(Request::Item { id: short() }).unwrap_err().kind,
        ErrorKind::NoSuchMessage
    );
}

#[test]
fn an_ambiguous_short_id_selects_nothing() {
    let mut bench = Bench::new();
    let contact = bench.add(1);
    let mut other = [0xab; 32];
    other[4] = 0;
    bench.store_texts(contact, [[0xab; 32], other].into_iter());
    let mut delete =
        |id: &str| bench.ask(Request::Delete { id: id.into() }).map_err(|error| error.kind);
    assert_eq!(delete("abababab"), Err(ErrorKind::AmbiguousMessage));
    assert_eq!(delete("abababa"), Err(ErrorKind::NoSuchMessage));
    assert_eq!(delete("abababab0"), Ok(Response::Done {}));
    assert_eq!(delete("abababab"), Ok(Response::Done {}));
}

#[test]
fn a_contact_named_like_the_notes_does_not_get_them() {
    let mut bench = Bench::new();
    let contact = bench.add(1);
    bench.ask(Request::Rename { who: contact.to_string(), name: NOTE_TO_SELF.into() }).unwrap();
    bench.note("my password");
    let conversation = bench.conversations().remove(0);
    assert_eq!(
        (conversation.name.as_str(), conversation.actions),
        ("Note to self", ActionSupport::Available)
    );
}

#[test]
fn a_new_message_unarchives_and_unpinning_leaves_the_archive_alone() {
    let mut bench = Bench::new();
    let who = || NOTE_TO_SELF.to_owned();
    let place = |bench: &mut Bench| {
        let conversation = bench.conversations().remove(0);
        (conversation.pinned, conversation.archived)
    };
    bench.ask(Request::Pin { who: who(), yes: true }).unwrap();
    bench.note("one");
    assert_eq!(place(&mut bench), (true, false));
    bench.ask(Request::Archive { who: who(), yes: true }).unwrap();
    bench.ask(Request::Pin { who: who(), yes: false }).unwrap();
    assert_eq!(place(&mut bench), (false, true));
    bench.note("two");
    assert_eq!(place(&mut bench), (false, false));
}

#[test]
fn other_requests_are_answered_while_a_large_conversation_is_deleted() {
    let mut bench = Bench::new();
    let contact = bench.add(1);
    let id = |n: u32| tortalk_model::hash::labelled(b"message", &[&n.to_be_bytes()]);
    bench.store_texts(contact, (0..9_000).map(id));
    bench.ask(Request::Remove { who: contact.to_string() }).unwrap();
    // A former contact is still found by the first digits.
    let who = contact.to_string()[..8].to_owned();
    let (request, mut answer) = request_input(2, Request::DeleteConversation { who });
    bench.engine.run_batch_with(Some(request)).unwrap();
    bench.note("meanwhile");
    assert!(answer.try_recv().is_err());
    for _ in 0..2 {
        bench.engine.maintain().unwrap();
    }
    assert_eq!(answer.try_recv(), Ok(Ok(Response::Done {})));
    let cleared = NodeEvent::ConversationCleared { identity: contact.to_string() };
    assert_eq!(bench.drain_events().last(), Some(&cleared));
    assert_eq!(bench.conversations().len(), 1, "only the notes are left");
}

#[test]
fn white_space_is_refused_like_an_empty_text() {
    let mut bench = Bench::new();
    let id = bench.note("milk");
    let mut errors = |text: &str| {
        [
            Request::Send { to: NOTE_TO_SELF.into(), text: text.into() },
            Request::Reply { id: id.clone(), text: text.into() },
            Request::Edit { id: id.clone(), text: text.into() },
        ]
        .map(|request| bench.ask(request).unwrap_err())
    };
    assert_eq!(errors(" \t\n\u{3000}"), errors(""));
}

#[test]
fn a_reaction_is_one_emoji() {
    let mut bench = Bench::new();
    let id = bench.note("milk");
    let mut react = |emoji: &str| {
        let request = Request::React { id: id.clone(), emoji: emoji.into() };
        bench.ask(request).err().map(|error| error.kind)
    };
    let scotland = "🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}";
    for one in ["👍", "👍🏽", "❤️", "↔️", "🇩🇪", "1️⃣", "👩🏽‍❤️‍👨🏻", "🙂‍↔️", scotland, ""]
    {
        assert_eq!(react(one), None, "{one}");
    }
    for other in ["👍👍", "👍1", "🇩🇪🇩🇪", "🇩", "🏽", "👍🏽🏽", "→", "1️⃣2️⃣", "👍\u{200d}"]
    {
        assert_eq!(react(other), Some(ErrorKind::BadEmoji), "{other}");
    }
}
