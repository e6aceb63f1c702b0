//! Outputs of the state machine.

use core::fmt;
use core::net::SocketAddr;
use std::sync::Arc;

use tortalk_keys::acquaintance::Acquaintances;
use tortalk_keys::name::NameError;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::{EnvelopeId, IdentityKey, MessageId, RelayKey, UnixMillis};
use tortalk_records::{Contact, ContactRequest, DeliveryState, IncomingMessage, OpenInvite, Write};
use tortalk_wire::{ByeReason, Frame};

#[cfg(doc)]
use crate::input;
use crate::input::{LinkId, RequestId};
use crate::punch_io::{DirectObstacle, PunchAction};
use crate::relay_io::{RelayAction, RelayDown};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::Elsewhere;

/// All effects of one input.
///
/// The driver commits `writes` first and performs nothing else before that (GSP-01).
#[derive(Debug, Default)]
pub struct Ready {
    /// Writes to apply in order, in the open transaction.
    pub writes: Vec<Write>,
    /// Link actions to perform in order after the commit.
    pub links: Vec<LinkAction>,
    /// Relay actions to perform in order after the commit.
    pub relays: Vec<RelayAction>,
    /// Command answers to send after the commit.
    pub answers: Vec<Answer>,
    /// Events to show to the user after the commit.
    pub events: Vec<Event>,
    /// Addresses to dial after the commit.
    pub dials: Vec<Dial>,
    /// Contacts to dial over Tor after the commit.
    pub onion_dials: Vec<OnionDial>,
    /// The new access list of our onion service, if it has changed.
    pub access: Option<Access>,
    /// The new set of users who can recognise us on links, if it has changed.
    pub acquaintances: Option<Arc<Acquaintances>>,
    /// True if a beacon is due on every interface.
    pub beacon: bool,
}

impl Ready {
    /// Appends the effects of another input, preserving order.
    pub fn merge(&mut self, other: Self) {
        self.writes.extend(other.writes);
        self.links.extend(other.links);
        self.relays.extend(other.relays);
        self.answers.extend(other.answers);
        self.events.extend(other.events);
        self.dials.extend(other.dials);
        self.onion_dials.extend(other.onion_dials);
        self.access = other.access.or_else(|| self.access.take());
        self.acquaintances = other.acquaintances.or_else(|| self.acquaintances.take());
        self.beacon |= other.beacon;
    }
}

/// An action on a link.
#[derive(Debug, Clone, PartialEq)]
pub enum LinkAction {
    /// Admits the peer of an inbound connection by answering its authentication.
    Admit(LinkId),
    /// Sends a frame.
    Send(LinkId, Frame),
    /// Flushes the queue, sends `Bye` with this reason and closes.
    Close(LinkId, ByeReason),
    /// Closes without sending anything, so that the peer does not learn our identity.
    Drop(LinkId),
}

/// A request to dial an address.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Dial {
    /// The address to dial.
    pub address: SocketAddr,
    /// The responders to whom we may reveal our identity.
    pub audience: Audience,
}

/// The responders to whom a dial may reveal our identity.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    /// Any responder.
    Anyone,
    /// Only a responder recognised as one of [`Ready::acquaintances`]. Otherwise the dial ends with
    /// [`input::Input::Unrecognised`].
    Contacts,
}

/// A request to dial a contact's onion service. [`input::Input::OnionDialled`] reports its end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OnionDial {
    /// The service's owner.
    pub contact: IdentityKey,
    /// The service's public key.
    pub public: [u8; 32],
    /// The service's virtual port.
    pub port: u16,
}

/// The answer to a [`input::Command`].
#[derive(Debug)]
pub struct Answer {
    /// The request being answered.
    pub request: RequestId,
    /// The command's result.
    pub outcome: Result<Outcome, CommandError>,
}

/// The result of a successful command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// The command has completed.
    Done,
    /// The text is stored durably under this id. State changes follow as events.
    Queued {
        /// The new message.
        message_id: MessageId,
        /// Its initial state.
        state: DeliveryState,
    },
    /// The contact that was added or changed.
    Contact(IdentityKey),
    /// The contact was added or changed, but under a different name because the requested one is
    /// taken.
    ContactOfOtherName {
        /// The contact.
        identity: IdentityKey,
        /// The requested name.
        wanted: String,
    },
    /// The Tor invite that was opened.
    Invite(OpenInvite),
}

/// Error from a command. Nothing was changed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CommandError {
    /// The identity is not a contact.
    #[error("this person is not a contact yet: add them first")]
    NotAContact,
    /// The identity is our own.
    #[error("this is your own identity")]
    Yourself,
    /// The contact is blocked.
    #[error("this contact is blocked: unblock them first")]
    Blocked,
    /// The identity was retired by its recovery key.
    #[error("this identity has been revoked by its owner because it was lost or stolen")]
    GivenUp,
    /// The text exceeds the size limit.
    #[error("the message is too long ({len} bytes, limit {limit}): send it in parts")]
    TextTooLong {
        /// The text's size in bytes.
        len: usize,
        /// The limit in bytes.
        limit: usize,
    },
    /// The text is empty.
    #[error("the message is empty")]
    TextEmpty,
    /// The name is invalid.
    #[error("{0}")]
    Name(#[from] NameError),
    /// A contact's name may not be empty.
    #[error("the contact name is empty: enter a name")]
    NameEmpty,
    /// The card is malformed or its signature is invalid.
    #[error("the file is not a valid contact card: {0}")]
    Card(String),
    /// The card is older than the stored one.
    #[error("you already have a newer card for this contact")]
    CardOutdated,
    /// The card is dated too far ahead of our clock.
    #[error("this card is dated more than two days ahead of this computer's clock")]
    CardAhead,
    /// There is no pending request from this identity.
    #[error("no contact request from this torTalk number")]
    NoSuchRequest,
    /// The contact request's text exceeds the size limit.
    #[error("the contact request is too long ({len} bytes, limit {limit}): shorten the text")]
    RequestTooLong {
        /// The text's size in bytes.
        len: usize,
        /// The limit in bytes.
        limit: usize,
    },
    /// No such message.
    #[error("no such message")]
    NoSuchMessage,
    /// The message was written by the contact.
    #[error("you can only edit your own messages or delete them for everyone")]
    NotOwnMessage,
    /// The action does not apply to this kind of content.
    #[error("this is not possible for a notice, a contact request or a deleted message")]
    NotAText,
    /// The message has a file, and the contact's program ignores edits of captions.
    #[error("a caption cannot be edited until this contact updates torTalk")]
    NotEditable,
    /// The time for editing or deleting for everyone has passed.
    #[error("a message can be edited or deleted for everyone only for 7 days")]
    TooOld,
    /// The message was cancelled, so an edit has no target.
    #[error("this message was cancelled: send a new one")]
    Cancelled,
    /// The message must be delivered or cancelled before it can be deleted.
    #[error("this timer change or contact request is still being delivered: wait, or cancel it")]
    UnderWay,
    /// A note to self cannot be deleted for everyone.
    #[error("a note to self was not sent to anyone: delete it for yourself")]
    NoRecipient,
    /// The reaction is not an emoji, or is too long.
    #[error("a reaction must be an emoji of at most 64 bytes")]
    BadEmoji,
    /// The timer is outside the limits.
    #[error("the timer must be between 30 seconds and 4 weeks, or off")]
    BadTimer,
    /// The contact has used the highest revision, so only a shorter timer can win.
    #[error("this contact's program has fixed the timer: it can only be shortened")]
    TimerLocked,
    /// The contact's program does not know actions and timers.
    #[error("this contact uses an older torTalk that does not support this: ask them to update")]
    OldVersion,
    /// The features of the contact's program are not known yet.
    #[error("this is not possible until the contact has accepted you")]
    NotAccepted,
    /// The timer is on, but the contact has gone back to a program without timers.
    #[error("this contact's torTalk does not support disappearing messages: turn the timer off")]
    TimerNotSupported,
    /// No direct link can be attempted.
    #[error(transparent)]
    Direct(#[from] DirectObstacle),
    /// The rate limit on attempts at a direct link is exhausted.
    #[error("too many attempts at a direct link with this contact: wait a minute")]
    TooManyAttempts,
    /// The limit of open Tor invites is reached.
    #[error("8 invites are open already: close one first, or share one of them again")]
    TooManyInvites,
    /// The node answers no one.
    #[error("no one can use an invite while you are visible to nobody: change your visibility")]
    Invisible,
    /// The node has no keys for onion services.
    #[error("the keys for Tor could not be saved: free some disk space and restart torTalk")]
    NoOnionKeys,
}

/// An event for the user interface.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub enum Event {
    /// A message was received and stored durably.
    Received(Box<IncomingMessage>),
    /// A message's state has changed, and the evidence is stored durably.
    StateChanged {
        /// The outgoing message.
        message_id: MessageId,
        /// Its recipient.
        contact: IdentityKey,
        /// The new state.
        state: DeliveryState,
        /// Time of the change, by our clock.
        at: UnixMillis,
    },
    /// An authenticated peer is now linked.
    PeerUp {
        /// The contact.
        identity: IdentityKey,
        /// True if the peer is an accepted contact.
        contact: bool,
    },
    /// The last link to this identity has closed.
    PeerDown {
        /// The contact.
        identity: IdentityKey,
    },
    /// A linked peer's card arrived, providing their name for the nearby list.
    PeerNamed {
        /// The contact.
        identity: IdentityKey,
        /// The name on their card.
        name: String,
    },
    /// A linked stranger has accepted us as a contact.
    WantsContact {
        /// The contact.
        identity: IdentityKey,
        /// The name on their card.
        name: String,
    },
    /// A new or updated contact request arrived.
    ContactRequest(Box<ContactRequest>),
    /// A contact was added or changed.
    ContactChanged(Box<Contact>),
    /// A contact whose key was lost or stolen has proved a new identity with their recovery code.
    /// The conversation and name are kept, but the safety number must be compared again.
    ContactMoved {
        /// The new identity.
        identity: IdentityKey,
        /// The contact's local name.
        name: String,
        /// The previous identity.
        before: IdentityKey,
    },
    /// A contact has revoked their identity without a successor. Anyone who still uses it is an
    /// impostor.
    ContactRevoked {
        /// The contact.
        identity: IdentityKey,
        /// The contact's local name.
        name: String,
    },
    /// A second identity has claimed to succeed a contact's earlier identity with the same recovery
    /// code, so one of the two has stolen it. Nothing was changed.
    PlaceClaimed {
        /// The contact.
        identity: IdentityKey,
        /// The second claimant.
        by: IdentityKey,
    },
    /// A contact was given a different name because the requested one is taken.
    NameTaken {
        /// The contact.
        identity: IdentityKey,
        /// The assigned name.
        name: String,
        /// The name requested by the contact or the user.
        wanted: String,
    },
    /// The number of messages missing from a contact has changed; 0 means that all have arrived.
    Gap {
        /// The sender.
        contact: IdentityKey,
        /// The number of missing messages.
        missing: u64,
    },
    /// Messages that a contact had already confirmed were resent at their request. Such a request
    /// comes from another device of theirs, or from someone who has their key.
    SentAgain {
        /// The requester.
        contact: IdentityKey,
        /// The number of messages resent.
        count: u64,
    },
    /// A contact has exceeded the storage quota, so some messages are delayed.
    TooMuch {
        /// The contact.
        contact: IdentityKey,
    },
    /// A contact was removed without being blocked.
    ContactRemoved {
        /// The contact.
        identity: IdentityKey,
    },
    /// A peer's clock differs from ours, which the user may be able to fix.
    ClockDiffers {
        /// The peer that reported its time.
        contact: IdentityKey,
        /// Their clock minus ours, in milliseconds.
        offset_ms: i64,
    },
    /// Another copy of this profile is or was in use. Repeated when stronger evidence appears, and
    /// with `None` after a while without evidence.
    ProfileElsewhere {
        /// The kind of evidence.
        how: Option<CloneEvidence>,
    },
    /// A relay is connected and has proved its key.
    RelayUp {
        /// The relay.
        relay: RelayKey,
    },
    /// A relay is unavailable. The driver keeps retrying.
    RelayDown {
        /// The relay.
        relay: RelayKey,
        /// The reason.
        why: RelayDown,
    },
    /// One of our relays has no free mailbox for us, so nothing can be deposited there.
    /// [`Event::RelayUp`] follows once it has one.
    RelayFull {
        /// The relay.
        relay: RelayKey,
    },
    /// The user has configured no relay, so this one was adopted from a new contact's invite to
    /// receive replies.
    RelayAdopted {
        /// The relay's address.
        relay: RelayAddress,
    },
    /// A relay rejected one of our envelopes because of clock skew.
    RelayClockDiffers {
        /// The relay.
        relay: RelayKey,
        /// Its clock minus ours, in milliseconds.
        offset_ms: i64,
    },
    /// The state of direct links with a contact has changed.
    DirectChanged {
        /// The contact.
        contact: IdentityKey,
    },
    /// An action for the driver. It travels here because the layout of [`Ready`] is public and
    /// fixed.
    Punch(PunchAction),
    /// For the driver: run the onion services of exactly these Tor invites.
    ServeInvites(Vec<OpenInvite>),
    /// For the driver: dial the service of a contact's Tor invite, without a client key.
    DialInvite(OnionDial),
    /// For the driver: this step sends this envelope on a link without holding it. It is a packet
    /// of a group, whose events are stored.
    PacketSent(EnvelopeId),
    /// For the driver: start or stop accepting pool links from the local network.
    ServePool(bool),
    /// For the driver: dial a pool link, if this address is on the local network.
    DialPool(SocketAddr),
    /// An action for the driver, which runs neighbours' errands.
    Uplink(crate::errand_io::UplinkAction),
    /// A contact's card lists a new device.
    DeviceLinked {
        /// The contact.
        contact: IdentityKey,
    },
    /// A contact's card has stopped listing a device, which knows our contact secrets.
    DeviceUnlinked {
        /// The contact.
        contact: IdentityKey,
    },
}

/// The access list of our onion service.
#[derive(Clone, PartialEq, Eq)]
pub enum Access {
    /// No access; the service must not run.
    Nobody,
    /// Ourselves and the contacts with these X25519 client keys: at most 300, sorted and
    /// deduplicated.
    Contacts(Vec<[u8; 32]>),
}

impl fmt::Debug for Access {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nobody => f.write_str("Nobody"),
            Self::Contacts(keys) => write!(f, "Contacts({})", keys.len()),
        }
    }
}

/// Evidence of another copy of this profile, ordered from weakest to strongest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum CloneEvidence {
    /// Someone has a card of ours that was not signed here. The other copy may have stopped since,
    /// or this one may be a restored backup.
    Card,
    /// The other copy pulls our mailboxes from a relay.
    Relay,
    /// The other copy tried to link with us.
    Link,
}
