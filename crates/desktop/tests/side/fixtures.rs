//! Fixture state with contacts and messages, as a node would have populated it.

use std::collections::BTreeMap;

use tortalk_desktop::state::{
    BackendEvent, Finding, PersonId, ProfileStage, RequestTag, State, Verdict,
};
use tortalk_node::control::protocol::{
    CarriedLine, ChatSummary, ChatView, ContactLine, MessageLine, NearbyLine, RelayLine,
    RelaySetting, RelayState, RequestedLine, Response, SettingsLine, Status, Visible,
};

use crate::chats::{chat_list, summary};

/// A Thursday, 15:59 UTC.
pub(crate) const NOW: u64 = 1_773_331_140_000;
const MINUTE: u64 = 60_000;
const DAY: u64 = 24 * 60 * MINUTE;

/// Returns an identity that starts with these digits.
pub(crate) fn id(digits: &str) -> PersonId {
    PersonId::new(&format!("{digits:0<64}"))
}

pub(crate) fn contact(digits: &str, name: &str) -> ContactLine {
    ContactLine {
        identity: id(digits).as_str().into(),
        name: name.into(),
        standing: "accepted".into(),
        verified: false,
        has_card: true,
        relays: 0,
        linked: false,
        unread: 0,
        missing: 0,
        identity_before: None,
        added_at: NOW - 30 * DAY,
        wanted_name: None,
    }
}

pub(crate) fn message(
    digits: &str,
    row: u64,
    text: &str,
    minutes: u64,
    state: Option<&str>,
) -> MessageLine {
    MessageLine {
        row,
        under: None,
        message_id: format!("{digits}-{row}"),
        direction: if state.is_some() { "out" } else { "in" }.into(),
        identity: id(digits).as_str().into(),
        name: String::new(),
        request: false,
        text: Some(text.into()),
        sent_at: NOW - minutes * MINUTE,
        stored_at: NOW - minutes * MINUTE,
        late: false,
        state: state.map(str::to_owned),
        peers: None,
        read: state.is_none().then_some(true),
        evidence: Vec::new(),
    }
}

pub(crate) fn requested(digits: &str, name: &str) -> RequestedLine {
    RequestedLine {
        identity: id(digits).as_str().into(),
        own_name: name.into(),
        text: "Hello, we met at the workshop".into(),
        sent_at: NOW,
        stored_at: NOW,
        from: "relay".into(),
    }
}

pub(crate) fn near(digits: &str, name: Option<&str>, wants_contact: bool) -> NearbyLine {
    NearbyLine {
        identity: id(digits).as_str().into(),
        own_name: name.map(str::to_owned),
        contact: None,
        wants_contact,
    }
}

pub(crate) fn settings() -> SettingsLine {
    SettingsLine {
        tcp_port: None,
        interfaces: None,
        interfaces_here: vec!["wlan0".into(), "eth0".into(), "lo".into()],
        beacons: true,
        mdns: true,
        peers: Vec::new(),
        visibility: Visible::Everyone,
        carry: true,
        read_receipts: false,
        request_receipts: false,
        safety_mode: false,
        tor_socks: None,
        bridges: Vec::new(),
        relays: vec![RelaySetting {
            url: "https://relay.example:8443".into(),
            key: Some("a6f1c2f35b0f2c0f4c36a8f9f2d1b3e4c5d6e7f8091a2b3c4d5e6f708192a3b4".into()),
            insecure: false,
        }],
        restart: false,
    }
}

pub(crate) fn status() -> Status {
    Status {
        version: "0.1.0".into(),
        pid: 1,
        name: "Alice".into(),
        identity: id("51a00f37").as_str().into(),
        instance: "1".into(),
        port: 45454,
        visibility: Visible::Everyone,
        profile: "~/.local/share/torTalk/default".into(),
        started_at: NOW - DAY,
        now: NOW,
        contacts: 6,
        contacts_linked: 2,
        strangers_linked: 3,
        unread: 2,
        carried: CarriedLine { envelopes: 12, bytes: 30_000 },
        waiting: 1,
        store_failed: None,
        elsewhere: None,
        recovery: Some(false),
        relays: vec![RelayLine {
            url: "https://relay.example:8443".into(),
            state: RelayState::Up,
            reason: None,
            adopted: false,
        }],
    }
}

fn answer(state: &mut State, why: RequestTag, response: Response) {
    state.handle_event(BackendEvent::Response(why, Ok(response)));
}

pub(crate) fn put_settings(state: &mut State, settings: SettingsLine) {
    answer(state, RequestTag::Settings, Response::Settings(Box::new(settings)));
}

pub(crate) fn put_status(state: &mut State, status: Status) {
    answer(state, RequestTag::Status, Response::Status(Box::new(status)));
}

pub(crate) fn put_contacts(state: &mut State, contacts: Vec<ContactLine>) {
    put_chats(state, contacts.into_iter().map(|contact| summary(contact, None)).collect());
}

pub(crate) fn put_chats(state: &mut State, chats: Vec<ChatSummary>) {
    answer(state, RequestTag::ChatList, chat_list(chats));
}

/// Gives Bob of [`chats`] a new identity.
pub(crate) fn change_bobs_key(state: &mut State, digits: &str) {
    let (mut chats, mut bob) = (chats(), contact(digits, "Bob"));
    bob.identity_before = Some(id(BOB).as_str().into());
    chats[0] = summary(bob, chats[0].conversation.last.take());
    put_chats(state, chats);
}

pub(crate) fn put_view(state: &mut State, digits: &str, view: ChatView) {
    answer(state, RequestTag::View(id(digits)), Response::ChatView(Box::new(view)));
}

pub(crate) fn put_near(state: &mut State, people: Vec<NearbyLine>) {
    answer(state, RequestTag::Nearby, Response::Nearby { people });
}

/// Returns an open profile without contacts.
pub(crate) fn empty() -> State {
    let mut state = State::default();
    state.handle_event(BackendEvent::Opened { shared: false });
    assert_eq!(state.stage, ProfileStage::Open);
    put_settings(&mut state, settings());
    put_status(&mut state, status());
    state
}

pub(crate) const BOB: &str = "0b0b2271";
pub(crate) const CAROL: &str = "77c04d05";
pub(crate) const LONG: &str = "12349ac2";
pub(crate) const LONG_NAME: &str =
    "Aleksandra-Wilhelmina from the bicycle repair café on the corner";

/// Returns the chats from the design mock-ups, the most recent first.
pub(crate) fn chats() -> Vec<ChatSummary> {
    let here = |line: ContactLine| ContactLine { linked: true, ..line };
    let known = |line: ContactLine| ContactLine { verified: true, ..line };
    let contacts = [
        known(contact(BOB, "Bob")),
        ContactLine { unread: 2, ..known(here(contact(CAROL, "Carol"))) },
        here(contact("6e1031b4", "Mira")),
        here(contact(LONG, LONG_NAME)),
        known(contact("2a440d19", "美玲")),
        contact("0d3371ee", "Jonas"),
        ContactLine { has_card: false, ..contact("aa3371ee", "Tomás") },
    ];
    let last = [
        message(BOB, 90, "I'm at the north entrance now.", 0, None),
        message(CAROL, 80, "I have your note for Bob with me", 28, None),
        message("6e1031b4", 70, "See you at the workshop", 72, Some("read")),
        message(LONG, 60, "The rear wheel is ready, you can pick it up", 279, None),
        message("2a440d19", 50, "谢谢，明天见", 24 * 60, None),
        message("0d3371ee", 40, "Is the relay at the school up again?", 50 * 60, Some("at relay")),
    ];
    let mut last = last.into_iter().map(Into::into);
    contacts.into_iter().map(|contact| summary(contact, last.next())).collect()
}

/// Returns a profile with those chats.
pub(crate) fn populated_state() -> State {
    let mut state = empty();
    put_chats(&mut state, chats());
    let requests = vec![requested("39f17105", "Bob")];
    answer(&mut state, RequestTag::Requests, Response::Requests { requests });
    put_near(
        &mut state,
        vec![
            near("40de1f6b", Some("Dana"), true),
            near("5f7e2203", Some("Tomás"), false),
            near("1c0a88d7", None, false),
        ],
    );
    state
}

pub(crate) fn finding(verdict: Verdict, check: &str, line: &str) -> Finding {
    let id = "of a newer version";
    Finding { verdict, check: check.into(), line: line.into(), id, values: BTreeMap::new() }
}
