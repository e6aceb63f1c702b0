//! What a node tells whoever listens.

use serde::{Deserialize, Serialize};

use super::protocol::{
    ContactLine, Elsewhere, MessageLine, RelayState, RequestedLine, Safety, Unreached, to_line,
};

/// Something that happened, with the time at this node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventLine {
    /// When, by this node's clock.
    pub at: u64,
    /// What.
    #[serde(flatten)]
    pub event: NodeEvent,
}

impl EventLine {
    /// The line, with its newline.
    pub fn to_line(&self) -> Vec<u8> {
        to_line(self)
    }
}

/// What happened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
#[non_exhaustive]
pub enum NodeEvent {
    /// The node runs. Sent first to everybody who listens.
    Ready {
        /// The TCP port of links; 0 without a network.
        port: u16,
        /// The own identity.
        identity: String,
        /// This start of the node.
        instance: String,
    },
    /// A message came and is durable here.
    Received {
        /// The message.
        message: Box<MessageLine>,
    },
    /// The state of an outgoing message has changed.
    State {
        /// The message.
        message_id: String,
        /// Its recipient.
        identity: String,
        /// What the user calls them.
        name: String,
        /// The state.
        state: String,
        /// With state `handed`: how many peers have stored it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        peers: Option<u32>,
    },
    /// Somebody is linked.
    PeerUp {
        /// Who, proved.
        identity: String,
        /// What the user calls them; absent for a stranger.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        contact: Option<String>,
    },
    /// Nobody of this identity is linked any more.
    PeerDown {
        /// Who.
        identity: String,
        /// What the user calls them; absent for a stranger.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        contact: Option<String>,
    },
    /// A linked person's card was read.
    PeerNamed {
        /// Who.
        identity: String,
        /// What they call themselves.
        own_name: String,
    },
    /// A contact has a number behind their name, because another one is called so.
    NameTaken {
        /// Who.
        identity: String,
        /// What they are called now.
        name: String,
        /// The name that was wanted.
        wanted: String,
    },
    /// A linked stranger has accepted us as a contact.
    WantsContact {
        /// Who.
        identity: String,
        /// What they call themselves.
        own_name: String,
    },
    /// Somebody asks to be a contact, or asks anew.
    ContactRequest {
        /// What they ask with.
        request: RequestedLine,
    },
    /// A contact was added or changed.
    Contact {
        /// As they stand now.
        contact: ContactLine,
    },
    /// A contact's key was lost or stolen, and they have another one: name and conversation
    /// stay, and the safety number is to be compared anew. `contact` for them comes before,
    /// `contact_removed` for the identity that is over behind it.
    ContactMoved {
        /// Who they are now.
        identity: String,
        /// What the user calls them.
        name: String,
        /// Who they were.
        before: String,
    },
    /// A contact has given up their key and has no other: they are blocked.
    ContactRevoked {
        /// Who.
        identity: String,
        /// What the user calls them.
        name: String,
    },
    /// Somebody else, too, has proved with a contact's paper that they are that contact: one of
    /// the two has stolen it. Nothing has changed.
    PlaceClaimed {
        /// The contact.
        identity: String,
        /// What the user calls them.
        name: String,
        /// Who else says so.
        by: String,
    },
    /// Messages of a contact have not come; 0 when all are here.
    Gap {
        /// Who wrote them.
        identity: String,
        /// What the user calls them.
        name: String,
        /// How many.
        missing: u64,
    },
    /// A contact has asked for messages that they had confirmed, and these went out again.
    SentAgain {
        /// Who asked.
        identity: String,
        /// What the user calls them.
        name: String,
        /// How many.
        count: u64,
    },
    /// A contact writes so much that it is not all stored at once.
    TooMuch {
        /// Who.
        identity: String,
        /// What the user calls them.
        name: String,
    },
    /// Somebody is no contact any more, and not blocked.
    ContactRemoved {
        /// Who.
        identity: String,
    },
    /// A contact's clock and ours are apart.
    ClockDiffers {
        /// Who.
        identity: String,
        /// What the user calls them.
        name: String,
        /// Their clock minus ours, in milliseconds.
        offset_ms: i64,
    },
    /// The settings name no relay; answers come to this one, of the invite by which
    /// somebody was added.
    RelayAdopted {
        /// Where it is.
        relay: String,
    },
    /// A relay of the settings is connected and has proved its key.
    RelayUp {
        /// As it stands in the settings.
        url: String,
    },
    /// A relay of the settings is not to be had any more, or not yet; it is tried
    /// again and again. Comes anew when the reason is another one.
    RelayDown {
        /// As it stands in the settings.
        url: String,
        /// How it stands with it: any state but `up`.
        state: RelayState,
        /// Why it is not reached or not used, where that is known.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reason: Option<Unreached>,
    },
    /// The state of a relay that is not in the settings has changed. The request `contact_relays`
    /// gives the details.
    ContactRelay {},
    /// A relay refused a message because its clock and ours are apart.
    RelayClockDiffers {
        /// As it stands in the settings; absent for a relay of somebody else's.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        url: Option<String>,
        /// Its clock minus ours, in milliseconds.
        offset_ms: i64,
    },
    /// The profile is in use in another place, too: what comes is shown in one of them.
    ProfileElsewhere {
        /// How that is known; absent when nothing has said so for a while.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        how: Option<Elsewhere>,
    },
    /// Something about Safety, Tor or the networks has changed.
    Safety(Box<Safety>),
    /// The store cannot take anything at the moment.
    StoreFailed {
        /// One line: what is wrong and what to do.
        message: String,
    },
    /// The store takes everything again.
    StoreWorks,
    /// The listener was too slow and has missed events.
    Missed {
        /// How many.
        count: u64,
    },
    /// The node ends; the last event.
    Stopped,
    /// Something that this version has no word for.
    #[serde(other)]
    Other,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_event_is_one_flat_object() {
        let event = NodeEvent::PeerUp { identity: "ab".into(), contact: None };
        let line = EventLine { at: 5, event };
        assert_eq!(line.to_line(), b"{\"at\":5,\"event\":\"peer_up\",\"identity\":\"ab\"}\n");
        assert_eq!(serde_json::from_slice::<EventLine>(&line.to_line()).ok(), Some(line));
    }

    #[test]
    fn safety_is_told_in_the_fields_that_it_is_answered_with() {
        let safety = Safety { on: true, ..Safety::default() };
        let line = EventLine { at: 5, event: NodeEvent::Safety(Box::new(safety.clone())) };
        let value: serde_json::Value = serde_json::from_slice(&line.to_line()).unwrap();
        assert_eq!((&value["event"], &value["on"]), (&"safety".into(), &true.into()));
        assert_eq!(serde_json::from_value::<Safety>(value).ok(), Some(safety));
        assert_eq!(serde_json::from_slice::<EventLine>(&line.to_line()).ok(), Some(line));
    }

    #[test]
    fn an_event_of_a_newer_node_is_other() {
        let line = br#"{"at":5,"event":"from_the_future","x":[1]}"#;
        let event = serde_json::from_slice::<EventLine>(line).map(|line| line.event);
        assert_eq!(event.ok(), Some(NodeEvent::Other));
    }
}
