//! Events that a node emits to its subscribers.

use serde::{Deserialize, Serialize};

use super::protocol::{
    ContactLine, ConversationLine, DirectLink, Elsewhere, MessageChange, MessageLine, RelayState,
    RequestedLine, Safety, TimelineItem, Unreached, to_line,
};

/// An event with its local timestamp.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventLine {
    /// The time on this node's clock.
    pub at: u64,
    /// The event.
    #[serde(flatten)]
    pub event: NodeEvent,
}

impl EventLine {
    /// Serialises the line, including its newline.
    pub fn to_line(&self) -> Vec<u8> {
        to_line(self)
    }
}

/// An event emitted by a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
#[non_exhaustive]
pub enum NodeEvent {
    /// The node is running. Every subscriber receives this first.
    Ready {
        /// The TCP port for links; 0 without a network.
        port: u16,
        /// The local identity.
        identity: String,
        /// The id of this run of the node.
        instance: String,
    },
    /// A message was received and durably stored.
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
        /// The contact's local name.
        name: String,
        /// The state.
        state: String,
        /// For state `handed`, the number of peers that have stored the message.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        peers: Option<u32>,
    },
    /// A peer has linked.
    PeerUp {
        /// The peer's authenticated identity.
        identity: String,
        /// The contact's local name; absent for a stranger.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        contact: Option<String>,
    },
    /// The last link to this identity has closed.
    PeerDown {
        /// The peer's identity.
        identity: String,
        /// The contact's local name; absent for a stranger.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        contact: Option<String>,
    },
    /// A linked peer's card was received.
    PeerNamed {
        /// The peer's identity.
        identity: String,
        /// The peer's self-chosen name.
        own_name: String,
    },
    /// A number was appended to a contact's name because another contact has that name.
    NameTaken {
        /// The peer's identity.
        identity: String,
        /// The assigned name.
        name: String,
        /// The requested name.
        wanted: String,
    },
    /// A linked stranger has accepted us as a contact.
    WantsContact {
        /// The peer's identity.
        identity: String,
        /// The peer's self-chosen name.
        own_name: String,
    },
    /// A contact request arrived or was repeated.
    ContactRequest {
        /// The request.
        request: RequestedLine,
    },
    /// A contact was added or changed.
    Contact {
        /// The contact's current state.
        contact: ContactLine,
    },
    /// A contact replaced a lost or stolen key. Name and conversation are kept, and the safety
    /// number must be compared again. Preceded by `contact` for the new identity and followed by
    /// `contact_removed` for the old one.
    ContactMoved {
        /// The new identity.
        identity: String,
        /// The contact's local name.
        name: String,
        /// The previous identity.
        before: String,
    },
    /// A contact revoked their key without a successor and is now blocked.
    ContactRevoked {
        /// The peer's identity.
        identity: String,
        /// The contact's local name.
        name: String,
    },
    /// A second identity has claimed to succeed a contact, also with a valid proof from the
    /// recovery sheet. One of the two has stolen the sheet. Nothing was changed.
    PlaceClaimed {
        /// The contact.
        identity: String,
        /// The contact's local name.
        name: String,
        /// The second claimant.
        by: String,
    },
    /// The number of messages missing from a contact; 0 once all have arrived.
    Gap {
        /// The sender.
        identity: String,
        /// The contact's local name.
        name: String,
        /// The number of missing messages.
        missing: u64,
    },
    /// A contact requested messages they had already confirmed, and these were resent.
    SentAgain {
        /// The contact's identity.
        identity: String,
        /// The contact's local name.
        name: String,
        /// The number of resent messages.
        count: u64,
    },
    /// A contact exceeded the rate limit, so not all their messages are stored immediately.
    TooMuch {
        /// The peer's identity.
        identity: String,
        /// The contact's local name.
        name: String,
    },
    /// A contact was removed without being blocked.
    ContactRemoved {
        /// The peer's identity.
        identity: String,
    },
    /// Clock skew with a contact was detected.
    ClockDiffers {
        /// The peer's identity.
        identity: String,
        /// The contact's local name.
        name: String,
        /// Their clock minus ours, in milliseconds.
        offset_ms: i64,
    },
    /// No relay is configured, so replies will arrive at this relay, taken from the invite of an
    /// added contact, or kept from a group's link.
    RelayAdopted {
        /// The relay's address.
        relay: String,
    },
    /// A configured relay is connected and authenticated.
    RelayUp {
        /// The URL as written in the settings.
        url: String,
    },
    /// A configured relay is unavailable, and the node keeps retrying. Emitted again when the
    /// reason changes.
    RelayDown {
        /// The URL as written in the settings.
        url: String,
        /// The relay's state; never `up`.
        state: RelayState,
        /// The reason it is unreachable or unused, if known.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        reason: Option<Unreached>,
    },
    /// A contact request was declined, or has otherwise ended without being accepted.
    RequestRemoved {
        /// The requester.
        identity: String,
    },
    /// The state of a relay that is not in the settings has changed. The request `contact_relays`
    /// gives the details.
    ContactRelay {},
    /// A relay rejected a message because of clock skew.
    RelayClockDiffers {
        /// The URL as written in the settings; absent for another user's relay.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        url: Option<String>,
        /// Its clock minus ours, in milliseconds.
        offset_ms: i64,
    },
    /// The profile is also in use elsewhere. Each incoming message appears in only one copy.
    ProfileElsewhere {
        /// The evidence; absent if there has been none for a while.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        how: Option<Elsewhere>,
    },
    /// The state of Safety, Tor or the networks has changed.
    Safety(Box<Safety>),
    /// The store currently cannot be written.
    StoreFailed {
        /// One line with the cause and the remedy.
        message: String,
    },
    /// The store is writable again.
    StoreWorks,
    /// The subscriber was too slow and missed events.
    Missed {
        /// The number of missed events.
        count: u64,
    },
    /// The node is stopping. This is the last event.
    Stopped,
    /// A message was changed, or was added with more than `received` or `state` can describe.
    MessageChanged {
        /// The cause.
        change: MessageChange,
        /// The message's current state.
        item: Box<TimelineItem>,
    },
    /// A message was deleted from this profile, by the user or by its timer.
    MessageDeleted {
        /// Its conversation.
        identity: String,
        /// The message.
        message_id: String,
    },
    /// A conversation's settings or the availability of actions have changed.
    Conversation {
        /// The conversation's current state.
        conversation: Box<ConversationLine>,
    },
    /// The messages of a conversation were deleted. Any that arrived meanwhile remain.
    ConversationCleared {
        /// The conversation.
        identity: String,
    },
    /// The state of the gateway for phones has changed. The request `phones` gives the details.
    Phones {},
    /// The state of direct links with a contact has changed.
    DirectLink {
        /// The current state.
        link: DirectLink,
    },
    /// A changed setting is in effect, but cannot be written. The node keeps trying.
    SettingsUnsaved,
    /// All such changes have been written.
    SettingsSaved,
    /// Views that were fetched earlier may be out of date.
    ViewsChanged {
        /// The chats concerned; `None` stands for all chats and strangers.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        chats: Option<Vec<super::protocol::ChatId>>,
    },
    /// A group is new, has changed or is gone.
    Group {
        /// Its id.
        identity: String,
        /// The group, unless it is gone.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        group: Option<Box<super::protocol::GroupLine>>,
    },
    /// A message of a group is new or has changed.
    GroupItem {
        /// The cause.
        change: MessageChange,
        /// The message.
        item: Box<TimelineItem>,
    },
    /// The response to `devices` has changed.
    Devices {},
    /// A contact has linked or unlinked a device.
    ContactDevices {
        /// The contact's identity.
        identity: String,
        /// Their name.
        name: String,
        /// True if they have linked one, which can read the chat.
        linked: bool,
    },
    /// A message of a group was deleted on this device.
    GroupItemDeleted {
        /// The group's id.
        identity: String,
        /// The message; absent if the conversation was cleared.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        message_id: Option<String>,
    },
    /// A call has begun, changed or ended.
    Call {
        /// The call.
        call: Box<super::protocol::CallView>,
    },
    /// An event unknown to this version.
    #[serde(other)]
    Other,
}

impl NodeEvent {
    /// Turns an event about a group's conversation into the one about a private chat, for a client
    /// that draws both alike.
    #[must_use]
    pub fn for_any_chat(self) -> Self {
        match self {
            Self::GroupItem { change, item } => Self::MessageChanged { change, item },
            Self::GroupItemDeleted { identity, message_id: Some(message_id) } => {
                Self::MessageDeleted { identity, message_id }
            }
            Self::GroupItemDeleted { identity, message_id: None } => {
                Self::ConversationCleared { identity }
            }
            Self::Group { group: Some(group), .. } => {
                Self::Conversation { conversation: Box::new(group.conversation) }
            }
            event => event,
        }
    }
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
    fn safety_event_has_the_same_fields_as_the_response() {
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
