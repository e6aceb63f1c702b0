//! Fixture contacts and their messages.

use tortalk_node::control::protocol::{
    ContactLine, EvidenceLine, MessageLine, NearbyLine, Quote, ReactionLine, RequestedLine,
    TimelineItem,
};

/// A day in 2026, 16:00 UTC.
pub(crate) const NOW: u64 = 1_773_331_200_000;
const MINUTE: u64 = 60_000;
/// The index of the message that asks for the radio.
pub(crate) const RADIO: usize = 5;

pub(crate) const ALICE: &str = "51a00f3751a00f37";
pub(crate) const BOB: &str = "0b0b22710b0b2271";
pub(crate) const CAROL: &str = "77c04d0577c04d05";
/// A stranger who also uses the name Bob.
pub(crate) const OTHER_BOB: &str = "39f1710539f17105";

/// An invite from the specification's test vectors.
pub(crate) const INVITE: &str = "mesh:agfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzaj\
    zo4hkq7ixl5lkgvdgyngh5tglrwfjdnhog6rf35qploh4tm4uvww23lnnvww\
    23lnnvww23lnnvww23lnnvww23lnnvwwqbz3pktza";

pub(crate) fn contact(identity: &str, name: &str, linked: bool) -> ContactLine {
    ContactLine {
        identity: identity.into(),
        name: name.into(),
        standing: "accepted".into(),
        verified: identity == BOB,
        has_card: true,
        relays: 1,
        linked,
        unread: 0,
        missing: 0,
        identity_before: None,
        added_at: NOW - 30 * 86_400_000,
        wanted_name: None,
    }
}

pub(crate) fn nearby_line(identity: &str, name: &str) -> NearbyLine {
    let own_name = Some(name.into());
    NearbyLine { identity: identity.into(), own_name, contact: None, wants_contact: false }
}

/// Builds a message. `state` is the delivery state of an outgoing one.
pub(crate) fn message_line(
    who: &str,
    text: &str,
    minutes_ago: u64,
    state: Option<&str>,
) -> MessageLine {
    let at = NOW - minutes_ago * MINUTE;
    MessageLine {
        row: 0,
        under: None,
        message_id: String::new(),
        direction: if state.is_some() { "out" } else { "in" }.into(),
        identity: who.into(),
        name: if who == BOB { "Bob" } else { "" }.into(),
        request: false,
        text: Some(text.into()),
        sent_at: at,
        stored_at: at,
        late: false,
        state: state.map(str::to_owned),
        peers: None,
        read: state.is_none().then_some(true),
        evidence: Vec::new(),
    }
}

fn evidence(kind: &str, name: Option<&str>, minutes_ago: u64) -> EvidenceLine {
    EvidenceLine {
        kind: kind.into(),
        at: NOW - minutes_ago * MINUTE,
        peer: Some(name.unwrap_or("somebody").to_owned()),
        name: name.map(str::to_owned),
    }
}

/// Returns the conversation between Alice and Bob, which covers every delivery state.
pub(crate) fn conversation() -> Vec<MessageLine> {
    const DAY: u64 = 24 * 60;
    let mut bridge = message_line(
        BOB,
        "The footbridge is open again, so I'm taking the short way. Can you bring the spare radio?",
        119,
        Some("delivered"),
    );
    bridge.evidence = vec![
        evidence("handed", Some("Carol"), 118),
        evidence("at_relay", None, 117),
        evidence("delivered", Some("Bob"), 110),
    ];
    let mut carol = message_line(BOB, "Carol is on her way to you anyway", 82, Some("handed"));
    carol.peers = Some(1);
    carol.evidence = vec![evidence("handed", Some("Carol"), 81)];
    let mut late = message_line(BOB, "Sorry, no signal on the train.", 9, None);
    (late.stored_at, late.late) = (NOW - MINUTE, true);
    let mut last = message_line(BOB, "I'm at the north entrance now.", 1, None);
    (late.read, last.read) = (Some(false), Some(false));
    vec![
        message_line(BOB, "Did the others get home?", DAY - 50, None),
        message_line(BOB, "All of them. Mira went with the little ones.", DAY - 58, Some("read")),
        message_line(BOB, "Good. Then about tomorrow:", DAY - 71, None),
        message_line(
            BOB,
            "The library closes at six on Sundays. Shall we meet there before?",
            DAY - 72,
            None,
        ),
        message_line(BOB, "Yes. I'll bring the maps.", DAY - 75, Some("read")),
        bridge,
        message_line(BOB, "It is in my bag already.", 105, None),
        message_line(BOB, "And the long cable, if you still have it", 100, Some("at relay")),
        carol,
        message_line(BOB, "I'm there at four", 20, Some("queued")),
        late,
        last,
    ]
}

/// Gives messages their rows, from `first_row`, and their ids.
pub(crate) fn numbered(messages: Vec<MessageLine>, first_row: u64) -> Vec<TimelineItem> {
    let item = |(row, mut message): (u64, MessageLine)| {
        (message.row, message.message_id) = (row, format!("m{row}"));
        let is_own = message.state.is_some();
        let mut item = TimelineItem::from(message);
        item.changeable_until = is_own.then_some(NOW + 1);
        item
    };
    (first_row..).zip(messages).map(item).collect()
}

/// Returns the conversation with a reply, two reactions and an edit.
pub(crate) fn timeline() -> Vec<TimelineItem> {
    let mut items = numbered(conversation(), 1);
    let target = &items[RADIO].message;
    let mut quote = Quote::default();
    (quote.message_id, quote.text) = (target.message_id.clone(), target.text.clone());
    (quote.row, quote.direction) = (Some(target.row), Some(target.direction.clone()));
    items[RADIO + 1].reply_to = Some(quote);
    items[RADIO + 1].reactions.push(ReactionLine::new("out".into(), "❤️".into()));
    items[RADIO - 1].reactions.push(ReactionLine::new("in".into(), "👍".into()));
    items[RADIO - 1].edited = true;
    items
}

/// Returns messages in many scripts.
pub(crate) fn scripts() -> Vec<MessageLine> {
    let mine = Some("delivered");
    let lines = [
        ("سلام! پل از ظهر باز است 🌉", None),
        ("ممتاز، سآخذ الطريق القصير إذن. نلتقي عند المدخل الشمالي (north entrance)؟", mine),
        ("כן, בשעה 16:00 ליד הספרייה 👍🏽", None),
        ("好的，我带上地图和备用收音机。", mine),
        ("ठीक है, मैं रास्ते में हूँ 🚲", None),
        ("ကောင်းပြီ၊ မြောက်ဘက်ဝင်ပေါက်မှာ တွေ့မယ်။", mine),
        ("เจอกันตอนสี่โมงนะ ☕", None),
        ("Family 👨‍👩‍👧‍👦, flags 🏳️‍🌈 and a heart ❤️ arrive whole", mine),
    ];
    let line = |(at, (text, state)): (usize, (&str, Option<&str>))| {
        message_line(BOB, text, 30 - 3 * at as u64, state)
    };
    lines.into_iter().enumerate().map(line).collect()
}

/// Returns the other conversations in the chat list.
pub(crate) fn other_chats() -> Vec<(ContactLine, MessageLine)> {
    let line = |identity: &str, name: &str, here, text: &str, ago, state: Option<&str>| {
        (contact(identity, name, here), message_line(identity, text, ago, state))
    };
    let mut all = vec![
        line(CAROL, "Carol", true, "I have your note for Bob with me", 29, None),
        line("6e1031b46e1031b4", "Mira", true, "See you at the workshop", 73, Some("read")),
        line(
            "12349ac212349ac2",
            "Aleksandra-Wilhelmina from the bicycle repair café",
            true,
            "The rear wheel is ready, you can pick it up",
            280,
            None,
        ),
        line("7be2109a7be2109a", "美玲", false, "谢谢，明天见", 3 * 1440, None),
        line(
            "c0ffee12c0ffee12",
            "Jonas",
            false,
            "Is the relay at the school up again?",
            4 * 1440,
            Some("at relay"),
        ),
    ];
    all[0].0.unread = 2;
    all
}

pub(crate) fn request() -> RequestedLine {
    RequestedLine {
        identity: OTHER_BOB.into(),
        own_name: "Bob".into(),
        text: "Hi Alice, Mira gave me your name. Is there still a place in the repair course on \
               Saturday?"
            .into(),
        sent_at: NOW - 5 * MINUTE,
        stored_at: NOW - 5 * MINUTE,
        from: "relay".into(),
    }
}
