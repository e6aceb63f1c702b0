//! The chat list and pages of the history.

use tortalk_api::protocol::{ChatLine, MessageLine};
use tortalk_mesh::{IncomingMessage, Write};
use tortalk_model::{ChainId, MessageId, SignedHash};
use tortalk_seal::Body;

use super::*;

impl Bench {
    fn write_to(&mut self, who: u8, text: &str) -> String {
        let to = format!("p{who}");
        match self.ask(Request::Send { to, text: text.to_owned() }) {
            Ok(Response::Queued(queued)) => queued.message_id,
            other => panic!("{other:?}"),
        }
    }

    fn chats(&mut self) -> Vec<ChatLine> {
        match self.ask(Request::Chats) {
            Ok(Response::Chats { chats }) => chats,
            other => panic!("{other:?}"),
        }
    }
}

fn texts(messages: &[MessageLine]) -> Vec<&str> {
    messages.iter().map(|message| message.text.as_deref().unwrap_or("?")).collect()
}

#[test]
fn chats_are_the_newest_message_with_each_person() {
    let mut bench = Bench::new();
    assert!(bench.chats().is_empty());
    let people = [7, 8, 9].map(|who| bench.add(who).to_string());
    bench.write_to(7, "first");
    bench.write_to(8, &"long ".repeat(1000));
    bench.write_to(7, "second");
    let chats = bench.chats();
    let found: Vec<_> = chats.iter().map(|chat| (&chat.identity, &*chat.last.name)).collect();
    assert_eq!(found, [(&people[0], "p7"), (&people[1], "p8")]);
    assert_eq!(chats[0].last.text.as_deref(), Some("second"));
    assert_eq!(chats[0].last.state.as_deref(), Some("waiting for key"));
    assert_eq!(chats[1].last.text.as_ref().map(String::len), Some(200), "the beginning");
    // A removed contact keeps their conversation.
    bench.ask(Request::Remove { who: "p8".into() }).unwrap();
    let chats = bench.chats();
    assert_eq!(chats[1].last.name, people[1][..16]);
}

#[test]
fn a_history_goes_forward_from_a_row() {
    let mut bench = Bench::new();
    bench.add(7);
    for n in 1..=5 {
        bench.write_to(7, &format!("number {n}"));
    }
    let mut page = |before, after, search: Option<&str>| {
        let (with, search) = (Some("p7".to_owned()), search.map(ToOwned::to_owned));
        let request = Request::History { with, before, below: None, after, limit: Some(2), search };
        match bench.ask(request) {
            Ok(Response::History { messages }) => messages,
            other => panic!("{other:?}"),
        }
    };
    let newest = page(None, None, None);
    assert_eq!(texts(&newest), ["number 5", "number 4"]);
    let before = page(Some(newest[1].row), None, None);
    assert_eq!(texts(&before), ["number 3", "number 2"]);
    let after = page(None, Some(before[1].row), None);
    assert_eq!(texts(&after), ["number 4", "number 3"]);
    let between = page(Some(newest[1].row), Some(before[1].row), Some("num"));
    assert_eq!(texts(&between), ["number 3"]);
}

/// Builds a text from contact 7, written `hours` ago.
fn came_late(counter: u64, text: &str, hours: u64) -> Write {
    let received_at = START;
    Write::PutIncoming(Box::new(IncomingMessage {
        message_id: MessageId::from_bytes([u8::try_from(counter).unwrap(); 32]),
        contact: tortalk_keys::IdentitySecret::from_seed([7; 32]).public(),
        signed_hash: SignedHash::from_bytes([0; 32]),
        sent_at: UnixMillis(received_at.0 - hours * 3_600_000),
        received_at,
        chain_id: ChainId::from_bytes([1; 8]),
        counter,
        body: Body::Text(text.to_owned()),
        receipt_at: None,
        read: false,
    }))
}

#[test]
fn a_late_message_is_placed_earlier_and_returned_by_after() {
    let mut bench = Bench::new();
    bench.add(7);
    for write in [came_late(3, "three", 0), came_late(1, "one", 2), came_late(2, "two", 1)] {
        bench.engine.core.store.begin().unwrap();
        bench.engine.core.store.apply(&[write]).unwrap();
        bench.engine.core.store.commit().unwrap();
    }
    let mut page = |with: Option<&str>, before, below, after| {
        let with = with.map(ToOwned::to_owned);
        bench.ask(Request::History { with, before, below, after, limit: None, search: None })
    };
    let messages = |answer| match answer {
        Ok(Response::History { messages }) => messages,
        other => panic!("{other:?}"),
    };
    let conversation = messages(page(Some("p7"), None, None, None));
    assert_eq!(texts(&conversation), ["three", "two", "one"]);
    assert_eq!(conversation.iter().map(|line| line.late).collect::<Vec<_>>(), [false, true, true]);
    assert_eq!(texts(&messages(page(Some("p7"), Some(1), None, None))), ["two", "one"]);
    assert_eq!(texts(&messages(page(Some("p7"), None, Some(3), None))), ["three"]);
    assert_eq!(texts(&messages(page(None, None, None, None))), ["two", "one", "three"]);
    let new = messages(page(Some("p7"), None, None, Some(1)));
    assert_eq!(texts(&new), ["two", "one"]);
    assert_eq!(new.iter().map(|line| line.under).collect::<Vec<_>>(), [Some(2), Some(0)]);
    let both = page(None, None, Some(1), Some(1)).unwrap_err();
    assert_eq!(both.kind, ErrorKind::BadRequest);

    let Ok(Response::Conversations { mut conversations }) = bench.ask(Request::Conversations)
    else {
        panic!("no conversations")
    };
    let line = conversations.remove(0);
    let summary = [line.last, line.final_item].map(|item| item.unwrap().message);
    assert_eq!(texts(&summary), ["two", "three"]);
}

#[test]
fn long_texts_make_shorter_pages_and_none_is_skipped() {
    const MESSAGES: usize = 80;
    let mut bench = Bench::new();
    bench.add(7);
    let long = "x".repeat(60_000);
    let rows: Vec<_> = (0..MESSAGES).map(|_| bench.write_to(7, &long)).collect();
    let mut walk = |forward: bool| {
        let (mut seen, mut pages, mut at) = (Vec::new(), 0, None);
        loop {
            let (before, after) = if forward { (None, at.or(Some(0))) } else { (at, None) };
            let request = Request::History {
                with: None,
                before,
                below: None,
                after,
                limit: Some(500),
                search: None,
            };
            let Ok(Response::History { mut messages }) = bench.ask(request) else {
                panic!("no history")
            };
            if forward {
                messages.reverse();
            }
            let Some(last) = messages.last() else { return (seen, pages) };
            (at, pages) = (Some(last.row), pages + 1);
            seen.extend(messages.into_iter().map(|message| message.message_id));
        }
    };
    assert_eq!(walk(true), (rows.clone(), 2));
    assert_eq!(walk(false), (rows.into_iter().rev().collect(), 2));
}
