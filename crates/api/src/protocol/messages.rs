//! Messages as presented to clients.

use serde::{Deserialize, Serialize};

/// Maximum text in one response to `history`. The rest follows on the next page.
pub const HISTORY_BYTES_MAX: usize = 4 * 1024 * 1024;

/// A conversation and its latest message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChatLine {
    /// The other party; not necessarily a contact.
    pub identity: String,
    /// The most recently stored message. Text is truncated to 200 characters.
    pub last: MessageLine,
}

/// A message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MessageLine {
    /// The permanent row number, increasing in storage order. It is not the position in the
    /// conversation, where a late message is placed further up.
    pub row: u64,
    /// In a history with `with` and `after`: the row directly above this message, among the
    /// conversation's rows stored before it, or 0 if it is first. Inserting each message below that
    /// row reconstructs the conversation order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub under: Option<u64>,
    /// Its id.
    pub message_id: String,
    /// `in` or `out`.
    pub direction: String,
    /// The other party.
    pub identity: String,
    /// The other party's local name.
    pub name: String,
    /// True for a contact request.
    #[serde(default, skip_serializing_if = "is_false")]
    pub request: bool,
    /// The text; absent when it needs a newer version of this program.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// The send time on the sender's clock.
    pub sent_at: u64,
    /// The time it was stored locally.
    pub stored_at: u64,
    /// True if both times should be shown, because delivery was slow or a clock is wrong.
    #[serde(default, skip_serializing_if = "is_false")]
    pub late: bool,
    /// The state of an outgoing message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<String>,
    /// For state `handed`, the number of peers that have stored the message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub peers: Option<u32>,
    /// For an incoming message, true if the user has read it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub read: Option<bool>,
    /// The evidence for the state, oldest first. Present only in the response to `message`, and in
    /// a conversation's summary for the state `handed`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<EvidenceLine>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde calls it so")]
const fn is_false(value: &bool) -> bool {
    !*value
}

/// One piece of evidence about an outgoing message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EvidenceLine {
    /// `handed`, `at_relay`, `no_room`, `delivered`, `read`, `cancelled` or `gave_up`.
    pub kind: String,
    /// The time of the event.
    pub at: u64,
    /// The source: an identity, or the relay's key for `at_relay` and `no_room`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// The peer's local name for `handed`, or the address of the user's own relay for `at_relay`;
    /// absent if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}
