//! Replies, actions, deletions and timers (spec/actions.md), between the events of `mesh_events`.

use std::collections::BTreeSet;

use arbitrary::{Arbitrary, Unstructured};
use tortalk_mesh::{Command, Read as _};
use tortalk_model::limits::{WAITING_ACTION_BYTES_MAX, WAITING_ACTIONS_MAX};
use tortalk_model::message_id::message_id;
use tortalk_model::{ChainId, MessageId, Nonce};
use tortalk_seal::{Body, TimerSetting};

use super::harness::{Harness, PUPPETS};
use super::{EVENTS_MAX, FuzzEvent, Time};

/// The puppets that start as linked contacts with a current program.
const CONTACTS: u8 = 2;
/// The number of different texts per puppet. It is small, so that actions often find a target.
const TEXTS: u8 = 4;
const EMOJI: [&str; 3] = ["", "👍", "🎉"];
const SECONDS: [u32; 4] = [0, 30, 3_600, 2_419_200];

#[derive(Debug, Arbitrary)]
enum ActionEvent {
    /// A peer sends a text, which is timed unless `seconds` selects 0.
    Text {
        link: u8,
        nth: u8,
        reply_to: Option<u8>,
        seconds: u8,
    },
    /// A peer acts on a message. Equal salts give equal message ids.
    Peer {
        link: u8,
        what: PeerAction,
        nth: u8,
        revision: u64,
        salt: u8,
    },
    Write {
        who: u8,
    },
    User {
        what: UserAction,
        nth: u8,
        value: u8,
    },
    Other(FuzzEvent),
}

#[derive(Debug, Clone, Copy, Arbitrary)]
enum PeerAction {
    React,
    Edit,
    Delete,
    TimerChange,
    TimerState,
}

#[derive(Debug, Clone, Copy, Arbitrary)]
enum UserAction {
    Read,
    Reply,
    React,
    Edit,
    Delete,
    DeleteForEveryone,
    SetTimer,
    Clear,
}

/// Checks that a message is either stored or deleted, that deleted text never returns, and that the
/// waiting actions stay within their quota. The checks on each step of `mesh_events` apply too.
pub fn actions(bytes: &[u8]) {
    let mut harness = Harness::new();
    for who in 0..CONTACTS {
        let card = harness.puppet(who).current_card().into_bytes();
        harness.command(Command::ImportCard { card, name: String::new() });
        harness.happen(FuzzEvent::Link { who, dialled: false, introduced: true });
    }
    let (mut unstructured, mut erased) = (Unstructured::new(bytes), BTreeSet::new());
    for _ in 0..EVENTS_MAX {
        if unstructured.is_empty() {
            break;
        }
        let Ok(event) = ActionEvent::arbitrary(&mut unstructured) else { break };
        harness.act(event);
        harness.check_messages(&mut erased);
    }
    harness.happen(FuzzEvent::Wait { ms: Time::Hours(2) });
    harness.happen(FuzzEvent::Restart);
    harness.check_messages(&mut erased);
}

impl Harness {
    fn act(&mut self, event: ActionEvent) {
        match event {
            ActionEvent::Text { link, nth, reply_to, seconds } => {
                let text = format!("text {nth}");
                let body = match reply_to {
                    Some(target) => Body::Reply { target: self.message_id(target), text },
                    None => Body::Text(text),
                };
                let body = match select(&SECONDS, seconds) {
                    0 => body,
                    seconds => Body::Timed { seconds, inner: Box::new(body) },
                };
                self.deliver(link, body, (0, 1 + nth % TEXTS, nth % TEXTS));
            }
            ActionEvent::Peer { link, what, nth, revision, salt } => {
                let body = self.peer_action(what, nth, revision, salt);
                self.deliver(link, body, (0, salt, salt.max(TEXTS)));
            }
            ActionEvent::Write { who } => {
                let (to, text) = (self.puppet(who % CONTACTS).key(), self.requests.to_string());
                self.command(Command::SendText { to, text });
            }
            ActionEvent::User { what, nth, value } => {
                self.command(self.user_action(what, nth, value));
            }
            ActionEvent::Other(event) => self.happen(event),
        }
    }

    fn peer_action(&self, what: PeerAction, nth: u8, revision: u64, salt: u8) -> Body {
        let timer = TimerSetting::new(revision, select(&SECONDS, nth));
        match what {
            PeerAction::React => {
                let emoji = select(&EMOJI, salt).to_owned();
                Body::Reaction { target: self.message_id(nth), revision, emoji }
            }
            PeerAction::Edit => {
                Body::Edit { nonce: text_nonce(nth), revision, text: format!("edit {salt}") }
            }
            PeerAction::Delete => {
                let chain_id = ChainId::from_bytes([salt % 3; 8]);
                Body::Delete { nonce: text_nonce(nth), chain_id, counter: revision }
            }
            PeerAction::TimerChange => Body::TimerChange(timer),
            PeerAction::TimerState => Body::TimerState(timer),
        }
    }

    fn user_action(&self, what: UserAction, nth: u8, value: u8) -> Command {
        let (target, contact) = (self.message_id(nth), self.puppet(nth % CONTACTS).key());
        match what {
            UserAction::Read => Command::MarkRead { message_id: target },
            UserAction::Reply => Command::Reply { target, text: value.to_string() },
            UserAction::React => Command::React { target, emoji: select(&EMOJI, value).to_owned() },
            UserAction::Edit => Command::Edit { target, text: value.to_string() },
            UserAction::Delete => Command::Delete { message_id: target },
            UserAction::DeleteForEveryone => Command::DeleteForEveryone { message_id: target },
            UserAction::SetTimer => Command::SetTimer { contact, seconds: select(&SECONDS, value) },
            UserAction::Clear => Command::ClearConversation { contact },
        }
    }

    /// Returns the id of one of our messages, or of a contact's text, which need not have arrived.
    fn message_id(&self, nth: u8) -> MessageId {
        if nth >= 128 {
            return self.written_id(nth);
        }
        let sender = self.puppet(nth / TEXTS % CONTACTS).key();
        message_id(&sender, &self.keyring.identity.public(), &text_nonce(nth))
    }

    /// Checks every message. `erased` collects those that have been seen deleted.
    fn check_messages(&self, erased: &mut BTreeSet<MessageId>) {
        for id in self.written.keys().chain(&self.received) {
            let entry = self.store.timeline_entry(id).expect("a store that works");
            let is_deleted = self.store.is_deleted(id).expect("a store that works");
            assert!(entry.is_some() || is_deleted, "a message is lost");
            if is_deleted || entry.as_ref().is_some_and(|entry| entry.annotations.deleted) {
                erased.insert(*id);
            }
            let has_text = entry.is_some_and(|entry| entry.content.text().is_some());
            assert!(!(has_text && erased.contains(id)), "a deleted message has a text");
        }
        for who in 0..PUPPETS {
            let waiting = self.store.waiting_actions(&self.puppets[who].key());
            let waiting = waiting.expect("a store that works");
            assert!(waiting.count <= WAITING_ACTIONS_MAX);
            assert!(waiting.bytes <= WAITING_ACTION_BYTES_MAX);
        }
    }
}

const fn text_nonce(nth: u8) -> Nonce {
    Nonce::from_bytes([nth % TEXTS; 16])
}

fn select<T: Copy>(values: &[T], nth: u8) -> T {
    values[usize::from(nth) % values.len()]
}
