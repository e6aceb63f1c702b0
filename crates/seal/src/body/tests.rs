use proptest::prelude::*;
use tortalk_files::{Contents, FileKey, ReportState};

use super::*;
use crate::{Action, Content};

fn entry(kind: ReceiptKind) -> ReceiptEntry {
    ReceiptEntry {
        message_id: MessageId::from_bytes([1; 32]),
        signed_hash: SignedHash::from_bytes([2; 32]),
        kind,
    }
}

fn range(from: u64, to: u64) -> ResendRequest {
    ResendRequest { chain_id: ChainId::from_bytes([3; 8]), from, to }
}

fn assert_round_trips(body: &Body) {
    let bytes = body.to_bytes().expect("a good body");
    assert_eq!(Body::parse(body.body_type(), &bytes).as_ref(), Ok(body));
}

fn accept(request: [u8; 32], card: Vec<u8>) -> Body {
    Body::ContactAccept { request: MessageId::from_bytes(request), card }
}

fn reply(text: &str) -> Body {
    Body::Reply { target: MessageId::from_bytes([7; 32]), text: text.to_owned() }
}

fn reaction(emoji: &str) -> Body {
    Body::Reaction { target: MessageId::from_bytes([7; 32]), revision: 5, emoji: emoji.to_owned() }
}

fn edit(text: &str) -> Body {
    Body::Edit { nonce: Nonce::from_bytes([9; 16]), revision: 5, text: text.to_owned() }
}

fn deletion() -> Body {
    let (nonce, chain_id) = (Nonce::from_bytes([9; 16]), ChainId::from_bytes([3; 8]));
    Body::Delete { nonce, chain_id, counter: 4 }
}

fn timed(seconds: u32, inner: Body) -> Body {
    Body::Timed { seconds, inner: Box::new(inner) }
}

fn file() -> Body {
    let contents = Contents::with_inline(FileKey::from_bytes([4; 32]), b"content".to_vec());
    Body::File(Arc::new(Manifest::new("a.txt".to_owned(), contents.expect("a small file"))))
}

fn report() -> Body {
    let state = ReportState::Want(vec![0..3, 7..9]);
    Body::FileReport(Report::new(tortalk_model::FileId::from_bytes([5; 32]), 1, state))
}

fn unknown(number: u16) -> Body {
    Body::Unknown { body_type: BodyType(number), bytes: vec![0xff] }
}

/// Returns seconds around the limits of a timer, or any others.
fn any_seconds() -> impl Strategy<Value = u32> {
    prop_oneof![Just(0), 28_u32..33, 2_419_198_u32..2_419_203, 30_u32..2_419_200, any::<u32>()]
}

fn any_timer() -> impl Strategy<Value = TimerSetting> {
    (prop_oneof![0_u64..3, any::<u64>()], any_seconds())
        .prop_map(|(revision, seconds)| TimerSetting::new(revision, seconds))
}

/// Returns the assigned types, their neighbours, and both with the critical bit flipped.
fn any_type() -> impl Strategy<Value = BodyType> {
    prop_oneof![0_u16..0x18, 0x8000_u16..0x8018].prop_map(BodyType)
}

/// Returns a body of any kind, which may violate its limits.
fn any_body() -> impl Strategy<Value = Body> {
    let text = any::<String>().prop_map(Body::Text);
    let inner = prop_oneof![text, any_untimed_body()].prop_map(Box::new);
    let timed = (any_seconds(), inner).prop_map(|(seconds, inner)| Body::Timed { seconds, inner });
    prop_oneof![4 => any_untimed_body(), 1 => timed]
}

fn any_untimed_body() -> impl Strategy<Value = Body> {
    let bytes = |max| prop::collection::vec(any::<u8>(), 1..max);
    let entry =
        (any::<[u8; 32]>(), any::<[u8; 32]>(), any::<bool>()).prop_map(|(id, hash, read)| {
            ReceiptEntry {
                message_id: MessageId::from_bytes(id),
                signed_hash: SignedHash::from_bytes(hash),
                kind: if read { ReceiptKind::Read } else { ReceiptKind::Delivered },
            }
        });
    let id = || any::<[u8; 32]>().prop_map(MessageId::from_bytes);
    let nonce = || any::<[u8; 16]>().prop_map(Nonce::from_bytes);
    let chain_id = any::<[u8; 8]>().prop_map(ChainId::from_bytes);
    prop_oneof![
        any::<String>().prop_map(Body::Text),
        prop::collection::vec(entry, 1..=256).prop_map(Body::Receipt),
        (bytes(9000), "\\PC{0,256}").prop_map(|(card, text)| Body::ContactRequest { card, text }),
        (any::<[u8; 32]>(), bytes(9000)).prop_map(|(id, card)| accept(id, card)),
        bytes(9000).prop_map(|card| Body::Card { card }),
        (any::<[u8; 8]>(), any::<u64>(), any::<u64>()).prop_map(|(chain_id, from, to)| {
            Body::ResendRequest(ResendRequest { chain_id: ChainId::from_bytes(chain_id), from, to })
        }),
        (any::<[u8; 8]>(), prop::collection::vec(any::<u64>(), 0..300)).prop_map(
            |(id, counters)| Body::Cancellation { chain_id: ChainId::from_bytes(id), counters }
        ),
        (any::<u16>(), bytes(100))
            .prop_map(|(number, bytes)| Body::Unknown { body_type: BodyType(number), bytes }),
        (id(), any::<String>()).prop_map(|(target, text)| Body::Reply { target, text }),
        (id(), any::<u64>(), "\\PC{0,30}").prop_map(|(target, revision, emoji)| Body::Reaction {
            target,
            revision,
            emoji
        }),
        (nonce(), any::<u64>(), any::<String>()).prop_map(|(nonce, revision, text)| Body::Edit {
            nonce,
            revision,
            text
        }),
        (nonce(), chain_id, any::<u64>()).prop_map(|(nonce, chain_id, counter)| Body::Delete {
            nonce,
            chain_id,
            counter
        }),
        Just(file()),
        Just(report()),
        any_timer().prop_map(Body::TimerChange),
        any_timer().prop_map(Body::TimerState),
    ]
}

proptest! {
    #[test]
    fn body_round_trips(body in any_body()) {
        if let Ok(bytes) = body.to_bytes() {
            prop_assert_eq!(Body::parse(body.body_type(), &bytes), Ok(body));
        }
    }

    #[test]
    fn body_encoding_is_canonical(body_type in any_type(), bytes: Vec<u8>) {
        if let Ok(body) = Body::parse(body_type, &bytes) {
            prop_assert_eq!(body.to_bytes(), Ok(bytes));
            prop_assert_eq!(body.body_type(), body_type);
        }
    }

    /// Random bytes rarely match a layout, so this starts from a body that does.
    #[test]
    fn a_damaged_body_is_canonical_or_stored_as_unknown(
        body in any_body(),
        at: prop::sample::Index,
        byte in prop::option::of(any::<u8>()),
    ) {
        let body_type = body.body_type();
        let Ok(mut bytes) = body.to_bytes() else { return Ok(()) };
        prop_assert_eq!(Body::from_stored(body_type, &bytes), body);
        bytes.push(0);
        let at = at.index(bytes.len());
        match byte {
            Some(byte) => bytes[at] = byte,
            None => bytes.truncate(at),
        }
        let stored = Body::from_stored(body_type, &bytes);
        if let Ok(parsed) = Body::parse(body_type, &bytes) {
            prop_assert_eq!(parsed.to_bytes(), Ok(bytes));
            prop_assert_eq!(stored, parsed);
        } else {
            prop_assert_eq!(stored.content(), Some(Content::Unsupported));
            prop_assert!(stored.action().is_none() && stored.lifetime().is_none());
            prop_assert_eq!(stored, Body::Unknown { body_type, bytes });
        }
    }

    #[test]
    fn content_and_action_agree_with_the_table_of_properties(body in any_body()) {
        if body.to_bytes().is_ok() {
            let properties = body.body_type().properties();
            prop_assert_eq!(body.content().is_some(), properties.shown);
            prop_assert_eq!(body.action().is_some(), properties.modifies);
            prop_assert!(!properties.sequenced || properties.shown);
            prop_assert!(!properties.modifies || (properties.acknowledged && !properties.shown));
        }
    }

    // req: ACT-16
    #[test]
    fn the_higher_revision_wins_and_then_the_shorter_timer(a in any_timer(), b in any_timer()) {
        let length = |timer: TimerSetting| match timer.seconds {
            0 => u64::MAX,
            seconds => seconds.into(),
        };
        prop_assert_eq!(a.cmp(&b), a.revision.cmp(&b.revision).then(length(b).cmp(&length(a))));
        prop_assert_eq!(a.partial_cmp(&b), Some(a.cmp(&b)));
    }
}

// req: SEA-30
#[test]
fn text_is_any_utf8_and_nothing_else() {
    for text in ["", "hello", "žluťoučký kůň", "\0\u{202e}"] {
        assert_round_trips(&Body::Text(text.to_owned()));
    }
    for bytes in [&b"\xff"[..], b"ab\xc3", b"\xed\xa0\x80", b"\xc0\x80"] {
        assert_eq!(Body::parse(BodyType::TEXT, bytes), Err(BodyError::NotUtf8));
    }
}

// req: SEA-31, SEA-32, DLV-06
#[test]
fn a_receipt_has_one_to_256_entries_of_known_kinds() {
    assert_round_trips(&Body::Receipt(vec![
        entry(ReceiptKind::Delivered),
        entry(ReceiptKind::Read),
    ]));
    assert_round_trips(&Body::Receipt(vec![entry(ReceiptKind::Read); 256]));
    let parse = |bytes: &[u8]| Body::parse(BodyType::RECEIPT, bytes);

    let too_many = LayoutError::TooLong { field: "count", found: 257, limit: 256 };
    let many = Writer::new().u16(257).raw(&[1; 257 * 65]).into_vec();
    assert_eq!(parse(&many), Err(BodyError::Layout(too_many)));
    let many = Body::Receipt(vec![entry(ReceiptKind::Read); 257]);
    assert_eq!(many.to_bytes(), Err(BodyError::Layout(too_many)));

    assert_eq!(parse(&[0, 0]), Err(BodyError::EmptyReceipt));
    assert_eq!(Body::Receipt(Vec::new()).to_bytes(), Err(BodyError::EmptyReceipt));

    let good = Body::Receipt(vec![entry(ReceiptKind::Read)]).to_bytes().expect("one entry");
    assert_eq!(good, [&[0, 1][..], &[1; 32], &[2; 32], &[2]].concat());
    for kind in [0, 3, 255] {
        let bad = [&good[..66], &[kind]].concat();
        assert_eq!(parse(&bad), Err(BodyError::ReceiptKind(kind)));
    }
}

// req: SEA-28
#[test]
fn missing_and_trailing_bytes_are_refused() {
    let receipt = Body::Receipt(vec![entry(ReceiptKind::Read)]);
    let resend = Body::ResendRequest(range(4, 9));
    let timer = TimerSetting::new(1, 30);
    for body in [receipt, resend, deletion(), Body::TimerChange(timer), Body::TimerState(timer)] {
        let mut bytes = body.to_bytes().expect("a good body");
        for len in 0..bytes.len() {
            let result = Body::parse(body.body_type(), &bytes[..len]);
            assert!(matches!(result, Err(BodyError::Layout(LayoutError::Truncated(_)))), "{len}");
        }
        bytes.push(0);
        assert_eq!(
            Body::parse(body.body_type(), &bytes),
            Err(BodyError::Layout(LayoutError::Trailing(1)))
        );
    }
}

// req: SEA-33, SEA-34
#[test]
fn a_request_is_a_short_text_and_a_card() {
    let request = |text: &str, card: &[u8]| Body::ContactRequest {
        card: card.to_vec(),
        text: text.to_owned(),
    };
    assert_round_trips(&request("", b"card"));
    assert_round_trips(&request(&"x".repeat(1024), &[5; 8128]));
    let bytes = request("hi", b"card").to_bytes().expect("a good body");
    assert_eq!(bytes, b"\0\x02hicard");

    let too_long = LayoutError::TooLong { field: "text", found: 1025, limit: 1024 };
    assert_eq!(request(&"x".repeat(1025), b"card").to_bytes(), Err(BodyError::Layout(too_long)));
    let parse = |bytes: &[u8]| Body::parse(BodyType::CONTACT_REQUEST, bytes);
    let bytes = Writer::new().bytes16(&[b'x'; 1025]).raw(b"card").into_vec();
    assert_eq!(parse(&bytes), Err(BodyError::Layout(too_long)));
    assert_eq!(parse(b"\0\x02\xff\xffcard"), Err(BodyError::NotUtf8));
    assert_eq!(parse(b"\0\x02h"), Err(BodyError::Layout(LayoutError::Truncated("text"))));
    assert_eq!(parse(b"\0\x02hi"), Err(BodyError::NoCard));
}

// req: SEA-34
#[test]
fn a_card_is_there_and_within_its_limit() {
    assert_round_trips(&accept([7; 32], vec![1]));
    assert_round_trips(&Body::Card { card: vec![1; 8128] });
    let too_long = LayoutError::TooLong { field: "card", found: 8129, limit: 8128 };
    for (body_type, before) in [(BodyType::CONTACT_ACCEPT, 32_usize), (BodyType::CARD, 0)] {
        let parse = |card_len| Body::parse(body_type, &vec![1; before + card_len]);
        assert_eq!(parse(0), Err(BodyError::NoCard));
        assert_eq!(parse(8129), Err(BodyError::Layout(too_long)));
    }
    assert_eq!(Body::Card { card: Vec::new() }.to_bytes(), Err(BodyError::NoCard));
    assert_eq!(accept([7; 32], Vec::new()).to_bytes(), Err(BodyError::NoCard));
    assert_eq!(accept([7; 32], vec![1; 8129]).to_bytes(), Err(BodyError::Layout(too_long)));
}

// req: SEA-28
#[test]
fn an_acceptance_begins_with_the_id_of_the_request() {
    let bytes = [&[7; 32][..], b"card"].concat();
    assert_eq!(accept([7; 32], b"card".to_vec()).to_bytes(), Ok(bytes));
    let cut = Body::parse(BodyType::CONTACT_ACCEPT, &[7; 31]);
    assert_eq!(cut, Err(BodyError::Layout(LayoutError::Truncated("request"))));
}

// req: SEA-35
#[test]
fn a_resend_range_goes_forward() {
    for (from, to) in [(0, 0), (1, 1), (4, 9), (0, u64::MAX)] {
        assert_round_trips(&Body::ResendRequest(range(from, to)));
    }
    let backwards = Body::ResendRequest(range(9, 8));
    assert_eq!(backwards.to_bytes(), Err(BodyError::Range));
    let bytes = Writer::new().raw(&[3; 8]).u64(9).u64(8).into_vec();
    assert_eq!(Body::parse(BodyType::RESEND_REQUEST, &bytes), Err(BodyError::Range));
}

// req: SEA-36, SEA-37
#[test]
fn unknown_bodies_are_kept_and_only_critical_ones_are_not_confirmed() {
    for number in [0, 13, 17, 0x13, 0x7fff, 0x8000, 0x8001, 0x8008, 0xffff] {
        let body_type = BodyType(number);
        let body = Body::parse(body_type, b"\xffwhatever").expect("kept as it is");
        assert_eq!(body, Body::Unknown { body_type, bytes: b"\xffwhatever".to_vec() });
        assert!(body.is_user_visible());
        assert_eq!(body_type.is_critical(), number >= 0x8000);
        assert_eq!(body.wants_receipt(), number < 0x8000);
        assert_round_trips(&body);
    }
    let disguised = Body::Unknown { body_type: BodyType::TEXT, bytes: vec![0xff] };
    assert_eq!(disguised.to_bytes(), Err(BodyError::KnownType(BodyType::TEXT)));
}

// req: ACT-01
#[test]
fn replies_reactions_and_edits_are_utf8() {
    for body in [reply("ž"), reaction("👍"), edit("ž")] {
        assert_round_trips(&body);
        let bytes = body.to_bytes().expect("a good body");
        let cut = &bytes[..bytes.len() - 1];
        assert_eq!(Body::parse(body.body_type(), cut), Err(BodyError::NotUtf8));
    }
}

// req: ACT-02
#[test]
fn an_emoji_has_at_most_64_bytes() {
    let longest = reaction(&"👍".repeat(16));
    assert_round_trips(&reaction(""));
    assert_round_trips(&longest);
    let too_long = BodyError::Layout(LayoutError::TooLong { field: "emoji", found: 65, limit: 64 });
    assert_eq!(reaction(&"x".repeat(65)).to_bytes(), Err(too_long));
    let bytes = [longest.to_bytes().expect("a good body"), vec![b'x']].concat();
    assert_eq!(Body::parse(BodyType::REACTION, &bytes), Err(too_long));
}

// req: ACT-03
#[test]
fn a_timer_is_between_30_seconds_and_4_weeks() {
    for seconds in [0, 1, 29, 30, 2_419_200, 2_419_201, u32::MAX] {
        let is_in_range = matches!(seconds, 30 | 2_419_200);
        let timer = TimerSetting::new(5, seconds);
        assert_eq!(timer.is_valid(), is_in_range || seconds == 0);
        let timer_bytes = Writer::new().u64(5).u32(seconds).into_vec();
        let timed_bytes = Writer::new().u32(seconds).u16(1).into_vec();
        for (body, bytes, is_valid) in [
            (timed(seconds, Body::Text(String::new())), timed_bytes, is_in_range),
            (Body::TimerChange(timer), timer_bytes.clone(), timer.is_valid()),
            (Body::TimerState(timer), timer_bytes, timer.is_valid()),
        ] {
            let expected = if is_valid { Ok(()) } else { Err(BodyError::Lifetime(seconds)) };
            assert_eq!(body.to_bytes(), expected.map(|()| bytes.clone()));
            assert_eq!(Body::parse(body.body_type(), &bytes), expected.map(|()| body));
        }
    }
}

// req: ACT-04
#[test]
fn only_texts_replies_files_and_unknown_bodies_can_be_timed() {
    for inner in [Body::Text("x".to_owned()), reply("x"), file(), unknown(0x0777), unknown(0x8777)]
    {
        let body = timed(30, inner.clone());
        assert_round_trips(&body);
        assert_eq!((body.content(), body.lifetime()), (inner.content(), Some(30)));
    }
    let change = Body::TimerChange(TimerSetting::new(1, 30));
    for inner in [timed(30, reply("x")), edit("x"), change, report(), Body::Card { card: vec![1] }]
    {
        let refusal = BodyError::InnerType(inner.body_type());
        let head = Writer::new().u32(30).u16(inner.body_type().0);
        let bytes = head.raw(&inner.to_bytes().expect("a good body")).into_vec();
        assert_eq!(Body::parse(BodyType::TIMED, &bytes), Err(refusal));
        assert_eq!(timed(30, inner).to_bytes(), Err(refusal));
    }
}

// req: ACT-04
#[test]
fn the_deepest_nesting_that_fits_is_refused() {
    let bytes = Writer::new().u32(30).u16(BodyType::TIMED.0).into_vec().repeat(10_000);
    assert_eq!(Body::parse(BodyType::TIMED, &bytes), Err(BodyError::InnerType(BodyType::TIMED)));
}

#[test]
fn content_and_action_have_the_fields_of_their_body() {
    let reply_to = Some(MessageId::from_bytes([7; 32]));
    assert_eq!(reply("yes").content(), Some(Content::Text { text: "yes".to_owned(), reply_to }));
    let change = Body::TimerChange(TimerSetting::new(5, 60));
    assert_eq!((change.content(), change.lifetime()), (Some(Content::TimerChange(60)), None));
    assert!(reaction("👍").action() == Some(Action::React { revision: 5, emoji: "👍" }));
    assert!(edit("new").action() == Some(Action::Edit { revision: 5, text: "new" }));
    assert!(deletion().action() == Some(Action::Delete));
}

#[test]
fn visibility_and_receipts_per_body_type() {
    let card = || vec![1];
    let cases = [
        (Body::Text(String::new()), true, true),
        (Body::Receipt(vec![entry(ReceiptKind::Read)]), false, false),
        (Body::ContactRequest { card: card(), text: String::new() }, false, false),
        (accept([7; 32], card()), false, true),
        (Body::Card { card: card() }, false, true),
        (Body::ResendRequest(range(1, 1)), false, true),
        (reply(""), true, true),
        (reaction(""), false, true),
        (edit(""), false, true),
        (deletion(), false, true),
        (file(), true, true),
        (report(), false, true),
        (timed(30, reply("")), true, true),
        (timed(30, unknown(0x0777)), true, true),
        (timed(30, unknown(0x8777)), true, false),
        (Body::TimerChange(TimerSetting::new(1, 30)), true, true),
        (Body::TimerState(TimerSetting::new(1, 30)), false, true),
    ];
    for (body, visible, receipt) in cases {
        assert_eq!((body.is_user_visible(), body.wants_receipt()), (visible, receipt), "{body:?}");
    }
}

#[test]
fn a_body_shows_no_content() {
    let body = Body::Text("secret".to_owned());
    assert_eq!(format!("{body:?}"), "Body(type 1, 6 bytes)");
    assert_eq!(format!("{:?}", timed(30, reply("secret")).content()), "Some(Text(6 bytes))");
}
