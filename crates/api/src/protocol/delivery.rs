//! The delivery state of an outgoing message.

use core::fmt;

use serde::{Deserialize, Serialize};

use super::{MessageLine, Queued};

/// The delivery state of an outgoing message: the typed form of the `state` fields of [`Queued`],
/// [`MessageLine`] and [`NodeEvent::State`](crate::event::NodeEvent::State).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum DeliveryState {
    /// Sealed, and not acknowledged by any peer or relay.
    #[serde(rename = "queued")]
    Queued,
    /// Not sealed yet, because no valid key of the recipient is known.
    #[serde(rename = "waiting for key")]
    WaitingForKey,
    /// Stored by at least one peer.
    #[serde(rename = "handed")]
    Handed,
    /// Stored by one of the recipient's relays.
    #[serde(rename = "at relay")]
    AtRelay,
    /// The recipient has sent a delivery receipt.
    #[serde(rename = "delivered")]
    Delivered,
    /// The recipient has sent a read receipt.
    #[serde(rename = "read")]
    Read,
    /// The node stopped retrying without a receipt.
    #[serde(rename = "not confirmed")]
    NotConfirmed,
    /// The user cancelled the delivery.
    #[serde(rename = "cancelled")]
    Cancelled,
    /// A note to self, which is stored and never sent.
    #[serde(rename = "saved")]
    Saved,
    /// A state that this version does not know.
    #[serde(other, rename = "other")]
    Other,
}

impl DeliveryState {
    /// Parses a `state` field. An unknown value is [`Self::Other`].
    pub fn parse(value: &str) -> Self {
        match value {
            "queued" => Self::Queued,
            "waiting for key" => Self::WaitingForKey,
            "handed" => Self::Handed,
            "at relay" => Self::AtRelay,
            "delivered" => Self::Delivered,
            "read" => Self::Read,
            "not confirmed" => Self::NotConfirmed,
            "cancelled" => Self::Cancelled,
            "saved" => Self::Saved,
            _ => Self::Other,
        }
    }

    /// The JSON value.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Queued => "queued",
            Self::WaitingForKey => "waiting for key",
            Self::Handed => "handed",
            Self::AtRelay => "at relay",
            Self::Delivered => "delivered",
            Self::Read => "read",
            Self::NotConfirmed => "not confirmed",
            Self::Cancelled => "cancelled",
            Self::Saved => "saved",
            Self::Other => "other",
        }
    }

    /// True if the message has reached the recipient's device.
    pub const fn is_delivered(self) -> bool {
        matches!(self, Self::Delivered | Self::Read)
    }

    /// True if the node makes no further delivery attempts. A read receipt may still arrive.
    pub const fn is_final(self) -> bool {
        self.is_delivered() || matches!(self, Self::NotConfirmed | Self::Cancelled | Self::Saved)
    }
}

impl fmt::Display for DeliveryState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl Queued {
    /// The field `state` as an enum.
    pub fn delivery_state(&self) -> DeliveryState {
        DeliveryState::parse(&self.state)
    }
}

impl MessageLine {
    /// The field `state` as an enum. `None` for an incoming message.
    pub fn delivery_state(&self) -> Option<DeliveryState> {
        self.state.as_deref().map(DeliveryState::parse)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::DeliveryState::{self, *};

    #[test]
    fn serde_and_the_string_fields_use_the_released_values() {
        for (state, value) in [
            (Queued, "queued"),
            (WaitingForKey, "waiting for key"),
            (Handed, "handed"),
            (AtRelay, "at relay"),
            (Delivered, "delivered"),
            (Read, "read"),
            (NotConfirmed, "not confirmed"),
            (Cancelled, "cancelled"),
            (Saved, "saved"),
        ] {
            assert_eq!((state.as_str(), json!(state)), (value, json!(value)));
            assert_eq!(DeliveryState::parse(value), state);
            assert_eq!(from_value(json!(value)).ok(), Some(state));
        }
        assert_eq!(DeliveryState::parse("teleported"), Other);
        assert_eq!(from_value(json!("teleported")).ok(), Some(Other));
    }
}
