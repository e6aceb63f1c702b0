//! Messages as programs get them.

use serde::{Deserialize, Serialize};

/// What was said last with somebody.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChatLine {
    /// With whom; not necessarily a contact.
    pub identity: String,
    /// The message with them that was stored last; of a text the first 200 characters.
    pub last: MessageLine,
}

/// A message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MessageLine {
    /// Its number, for ever; what is stored later has a higher one. It does not say where a
    /// message stands: what comes late stands further up.
    pub row: u64,
    /// In a history with `with` and `after`: the row that it stands right under, among those
    /// of its conversation that were stored before it; 0 for the first. Whoever puts each
    /// message under that one has the conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub under: Option<u64>,
    /// Its id.
    pub message_id: String,
    /// `in` or `out`.
    pub direction: String,
    /// With whom.
    pub identity: String,
    /// What the user calls them.
    pub name: String,
    /// Whether it asks to be a contact.
    #[serde(default, skip_serializing_if = "is_false")]
    pub request: bool,
    /// The text; absent when it needs a newer version of this program.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// When it was written, by the writer's clock.
    pub sent_at: u64,
    /// When it was stored here.
    pub stored_at: u64,
    /// Whether people have to see both times: it was long on its way, or a clock is wrong.
    #[serde(default, skip_serializing_if = "is_false")]
    pub late: bool,
    /// The state of an outgoing message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state: Option<String>,
    /// With state `handed`: how many peers have stored it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub peers: Option<u32>,
    /// Whether the user has seen an incoming message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub read: Option<bool>,
    /// What the state rests on, oldest first; only in the answer to `message`.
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
    /// When.
    pub at: u64,
    /// Who said so: an identity, with `at_relay` and `no_room` the relay's key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    /// With `handed` what the user calls that peer, with `at_relay` where that relay of
    /// the user's own is; absent where that is not known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}
