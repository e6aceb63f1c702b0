//! The events whose CPU time is measured.

use serde_json::json;

use crate::Problem;
use crate::child::{Child, wait_delivered};

/// An event to measure repeatedly.
pub(super) struct Event {
    pub(super) name: &'static str,
    /// Number of consecutive engine inputs it causes.
    pub(super) steps: u32,
    pub(super) happens: fn(&mut Child, &mut Child, usize) -> Result<(), Problem>,
}

pub(super) const EVENTS: [Event; 6] = [
    Event {
        name: "text to an offline contact",
        // The request and the relay's response.
        steps: 2,
        happens: |alice, _, n| {
            let to = format!("person {}", 100 + n);
            alice.request(json!({"do": "send", "to": to, "text": "are you there?"})).map(drop)
        },
    },
    Event {
        name: "text and its receipt",
        // The request, the acknowledgement, and the receipt.
        steps: 3,
        happens: |alice, _, n| {
            let text = format!("message {n}");
            let queued = alice.request(json!({"do": "send", "to": "bob", "text": text}))?;
            wait_delivered(alice, &queued["message_id"])
        },
    },
    Event {
        name: "incoming text",
        // The text, and the acknowledgement of its receipt.
        steps: 2,
        happens: |_, bob, n| {
            let text = format!("answer {n}");
            let queued = bob.request(json!({"do": "send", "to": "alice", "text": text}))?;
            wait_delivered(bob, &queued["message_id"])
        },
    },
    Event {
        name: "renaming a contact",
        steps: 1,
        happens: |alice, _, n| {
            let name = format!("renamed {n}");
            let who = format!("person {}", 100 + n);
            alice.request(json!({"do": "rename", "who": who, "name": name})).map(drop)
        },
    },
    Event {
        name: "the view of a chat",
        steps: 1,
        happens: |alice, _, _| alice.request(json!({"do": "chat_view", "who": "bob"})).map(drop),
    },
    Event {
        name: "one page of a conversation",
        steps: 1,
        happens: |alice, _, n| {
            let with = format!("person {}", 100 + n);
            alice.request(json!({"do": "history", "with": with, "limit": 20})).map(drop)
        },
    },
];
