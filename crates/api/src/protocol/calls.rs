//! Voice calls: the one in progress, their rows in a chat, and their sound.

use serde::{Deserialize, Serialize};

use super::{ChatId, ErrorKind, Text};

/// The call in progress, or one that has just ended.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CallView {
    /// Its number in this run of the node, for the requests about it.
    pub id: u64,
    /// The other person.
    pub identity: String,
    /// Their local name.
    pub name: String,
    /// The chat with them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chat: Option<ChatId>,
    /// Its state.
    pub state: CallState,
    /// The words for the state. Absent while both talk, when a client shows the time instead.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<Text>,
    /// The second line: the route, a problem with the sound, or the consequence of the outcome.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<Text>,
    /// The route on which the other side is heard.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub route: Option<CallRoute>,
    /// The time at which the two began to talk.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<u64>,
    /// True if the user has muted the microphone.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub muted: bool,
    /// True if the chat is muted, so that the call rings without a sound.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub silent: bool,
    /// True if a client should offer `connect`, which shows the contact the user's IP address.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub offers_direct: bool,
    /// Its outcome, once it has ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub result: Option<CallResult>,
}

/// The state of a call.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CallState {
    /// The user calls, and no device rings yet.
    Calling,
    /// The user calls, and a device has confirmed that it rings.
    Ringing,
    /// The other person calls.
    Incoming,
    /// The user has answered, and the caller has not confirmed it yet.
    Connecting,
    /// Both talk.
    Talking,
    /// Nothing has arrived for two seconds.
    Reconnecting,
    /// It is over.
    Ended,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

/// The route of a call.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CallRoute {
    /// A link on the local network.
    Local,
    /// A link across the internet or a VPN.
    Direct,
    /// A relay of the person who was called.
    Relay,
    /// At least one side uses Tor.
    Tor,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

/// The outcome and the length of a call.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CallResult {
    /// The outcome.
    pub outcome: CallOutcome,
    /// The time for which the two have talked, or 0 if that is not known.
    pub seconds: u32,
}

impl CallResult {
    /// Creates a result.
    pub const fn new(outcome: CallOutcome, seconds: u32) -> Self {
        Self { outcome, seconds }
    }
}

/// The way in which a call has ended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CallOutcome {
    /// The user has not answered.
    Missed,
    /// No device of the other person has rung.
    NotReached,
    /// A device has rung, and nobody has answered.
    NoAnswer,
    /// The user has hung up before the answer.
    Cancelled,
    /// The other person's program runs, but cannot ring.
    Unavailable,
    /// The other person is in another call.
    Busy,
    /// The other person's relays do not carry calls, or are at their limit.
    NoBridge,
    /// Both called at once, and the other call was used.
    Crossed,
    /// Another device of the user has answered or declined.
    Elsewhere,
    /// The person who was called has declined.
    Declined,
    /// The two have talked.
    Answered,
    /// The two have talked until the connection was lost.
    Lost,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

/// The row of a call in its chat.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CallRow {
    /// "Outgoing call", "Incoming call" or "Missed call".
    pub title: Text,
    /// The outcome or the length, which follows the time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub detail: Option<Text>,
    /// True if the user has missed it. The row then offers to call back.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub missed: bool,
    /// Its outcome, if that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub result: Option<CallResult>,
}

/// The call button of a chat.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CallButton {
    /// The reason that the node would refuse a call now. A client shows it in place of opening the
    /// microphone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<Text>,
}

impl CallButton {
    /// Creates the button for a call that would fail with this error, or not at all.
    pub fn new(obstacle: Option<ErrorKind>) -> Self {
        Self { obstacle: obstacle.map(|kind| Text::new(kind.text_id())) }
    }
}

/// The sound that has arrived.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CallAudio {
    /// The frames, with rising numbers. There are none after a second without any.
    pub frames: Vec<AudioFrame>,
    /// Changes with the route, whose delay a jitter buffer then has to measure again.
    pub path: u32,
}

/// 20 ms of a call's sound. `Debug` omits the sound.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct AudioFrame {
    /// Its position in the sender's recording, which counts frames.
    pub number: u32,
    /// 60 bytes of Opus in base64. Zeros are silence.
    pub data: String,
}

impl AudioFrame {
    /// Creates a frame.
    pub const fn new(number: u32, data: String) -> Self {
        Self { number, data }
    }
}

impl core::fmt::Debug for AudioFrame {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "AudioFrame({})", self.number)
    }
}
