//! What the machine answers.

use core::fmt;
use core::net::SocketAddr;
use std::sync::Arc;

use tortalk_keys::acquaintance::Acquaintances;
use tortalk_keys::name::NameError;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::{IdentityKey, MessageId, RelayKey, UnixMillis};
use tortalk_wire::{ByeReason, Frame};

use crate::delivery::DeliveryState;
use crate::input::{LinkId, RequestId};
use crate::records::ContactRequest;
use crate::relay::{RelayAction, RelayDown};
use crate::write::{Contact, IncomingMessage, Write};

/// Everything that one input leads to.
///
/// `writes` are committed first; nothing of the rest leaves the driver before
/// that (GSP-01).
#[derive(Debug, Default)]
pub struct Ready {
    /// To be applied in this order, in the transaction that is open.
    pub writes: Vec<Write>,
    /// To be done to links after the commit, in this order.
    pub links: Vec<LinkAction>,
    /// To be done with relays after the commit, in this order.
    pub relays: Vec<RelayAction>,
    /// To be told to whoever asked, after the commit.
    pub answers: Vec<Answer>,
    /// To be shown to the user, after the commit.
    pub events: Vec<Event>,
    /// Addresses to connect to, after the commit.
    pub dials: Vec<Dial>,
    /// Contacts to connect with over Tor, after the commit.
    pub onion_dials: Vec<OnionDial>,
    /// Who may open our onion service from then on, where that has changed.
    pub access: Option<Access>,
    /// Who may recognise us on links from then on, where that has changed.
    pub acquaintances: Option<Arc<Acquaintances>>,
    /// Whether a beacon is due on every interface.
    pub beacon: bool,
}

impl Ready {
    /// Appends what another input led to; order is kept.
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

/// Something to be done to a link.
#[derive(Debug, Clone, PartialEq)]
pub enum LinkAction {
    /// Let the peer of an accepted connection in: answer its authentication.
    Admit(LinkId),
    /// Send a frame.
    Send(LinkId, Frame),
    /// Send what is queued and then `Bye` with this reason, and close.
    Close(LinkId, ByeReason),
    /// Close without another byte (a peer that is not to learn who is here).
    Drop(LinkId),
}

/// An address to connect to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Dial {
    /// Where.
    pub address: SocketAddr,
    /// Who may learn there that it was us.
    pub audience: Audience,
}

/// To whom a dial may say who we are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    /// To whoever answers.
    Anyone,
    /// To those alone who show that they are one of [`Ready::acquaintances`]. Where nobody does,
    /// [`crate::Input::Unrecognised`] says that the dial has ended.
    Contacts,
}

/// A contact's onion service to connect to. [`crate::Input::OnionDialled`] says when it has
/// ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OnionDial {
    /// Whose it is.
    pub contact: IdentityKey,
    /// Its public key.
    pub public: [u8; 32],
    /// Its virtual port.
    pub port: u16,
}

/// The answer to a [`crate::Command`].
#[derive(Debug)]
pub struct Answer {
    /// Which request it answers.
    pub request: RequestId,
    /// What came of it.
    pub outcome: Result<Outcome, CommandError>,
}

/// What came of a command that was carried out.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// It is done.
    Done,
    /// The text is durable under this id; its state follows in events.
    Queued {
        /// The new message.
        message_id: MessageId,
        /// Its first state.
        state: DeliveryState,
    },
    /// The contact as it stands now.
    Contact(IdentityKey),
    /// The same, and it is not called as was wanted: another contact is.
    ContactOfOtherName {
        /// Who.
        identity: IdentityKey,
        /// The name that was wanted.
        wanted: String,
    },
}

/// Why a command was not carried out; nothing has changed then.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CommandError {
    /// Nobody of this identity is among the contacts.
    #[error("this person is not a contact yet: add them first")]
    NotAContact,
    /// The identity is our own.
    #[error("this is your own identity")]
    Yourself,
    /// The contact is blocked.
    #[error("this contact is blocked: unblock them first")]
    Blocked,
    /// The identity is nobody's any more: its recovery key has said so.
    #[error("this identity has been revoked by its owner because it was lost or stolen")]
    GivenUp,
    /// Text over the limit.
    #[error("the message is too long ({len} bytes, limit {limit}): send it in parts")]
    TextTooLong {
        /// Bytes of the text.
        len: usize,
        /// Bytes that fit.
        limit: usize,
    },
    /// Text without a character.
    #[error("the message is empty")]
    TextEmpty,
    /// A name that is no name.
    #[error("{0}")]
    Name(#[from] NameError),
    /// A contact's name may not be empty.
    #[error("the contact name is empty: enter a name")]
    NameEmpty,
    /// The bytes are no card, or its signature does not hold.
    #[error("the file is not a valid contact card: {0}")]
    Card(String),
    /// The card is older than the one at hand.
    #[error("you already have a newer card for this contact")]
    CardOutdated,
    /// The card is dated further ahead than our clock lets it be.
    #[error("this card is dated more than two days ahead of this computer's clock")]
    CardAhead,
    /// Nobody of this identity asks to be a contact.
    #[error("no contact request from this torTalk number")]
    NoSuchRequest,
    /// What is said with a request is over its limit.
    #[error("the contact request is too long ({len} bytes, limit {limit}): shorten the text")]
    RequestTooLong {
        /// Bytes of the text.
        len: usize,
        /// Bytes that fit.
        limit: usize,
    },
    /// No such message.
    #[error("no such message")]
    NoSuchMessage,
}

/// Something that happened and that a user interface shows.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub enum Event {
    /// A message came and is durable here.
    Received(Box<IncomingMessage>),
    /// A message's state has changed, and the evidence for it is durable.
    StateChanged {
        /// The outgoing message.
        message_id: MessageId,
        /// Its recipient.
        contact: IdentityKey,
        /// The state.
        state: DeliveryState,
        /// When, by our clock.
        at: UnixMillis,
    },
    /// Somebody who proved this identity is linked.
    PeerUp {
        /// Who.
        identity: IdentityKey,
        /// Whether they are an accepted contact.
        contact: bool,
    },
    /// Nobody of this identity is linked any more.
    PeerDown {
        /// Who.
        identity: IdentityKey,
    },
    /// A linked person's card was read: their name for the list of people nearby.
    PeerNamed {
        /// Who.
        identity: IdentityKey,
        /// The name that they give themselves.
        name: String,
    },
    /// A stranger who is linked has accepted us as a contact.
    WantsContact {
        /// Who.
        identity: IdentityKey,
        /// The name that they give themselves.
        name: String,
    },
    /// Somebody asks to be a contact, or asks anew.
    ContactRequest(Box<ContactRequest>),
    /// A contact was added or changed.
    ContactChanged(Box<Contact>),
    /// A contact has lost their key, or it was stolen, and has another identity now: they have
    /// proved it with what stands on their paper. Conversation and name are the same, and the
    /// safety number is to be compared anew.
    ContactMoved {
        /// Who they are now.
        identity: IdentityKey,
        /// What the user calls them.
        name: String,
        /// Who they were.
        before: IdentityKey,
    },
    /// A contact has given up their identity, and has no other: whoever comes with it is
    /// somebody else.
    ContactRevoked {
        /// Who.
        identity: IdentityKey,
        /// What the user calls them.
        name: String,
    },
    /// Somebody else, too, has proved with a contact's paper that they have taken the place of
    /// an earlier identity: one of the two has stolen it. Nothing has changed.
    PlaceClaimed {
        /// The contact.
        identity: IdentityKey,
        /// Who else says so.
        by: IdentityKey,
    },
    /// A contact has another name than was wanted, because somebody else is called so.
    NameTaken {
        /// Who.
        identity: IdentityKey,
        /// What they are called.
        name: String,
        /// What they, or the user, wanted them to be called.
        wanted: String,
    },
    /// So many messages of a contact have not come; 0 when all are here.
    Gap {
        /// Who wrote them.
        contact: IdentityKey,
        /// How many.
        missing: u64,
    },
    /// A contact has asked for messages that they had confirmed: these went out once more.
    /// Another device of theirs asks so, or whoever has their key.
    SentAgain {
        /// Who asked.
        contact: IdentityKey,
        /// How many went.
        count: u64,
    },
    /// A contact writes so much that not all of it is stored at once.
    TooMuch {
        /// Who.
        contact: IdentityKey,
    },
    /// Somebody is no contact any more, and not blocked.
    ContactRemoved {
        /// Who.
        identity: IdentityKey,
    },
    /// A peer refused something of ours in a way that the user can mend.
    ClockDiffers {
        /// Who said so.
        contact: IdentityKey,
        /// Their clock minus ours, in milliseconds.
        offset_ms: i64,
    },
    /// This profile is at work in another place, too, or was. Comes again when
    /// something tells more, and with `None` when there was no sign for a while.
    ProfileElsewhere {
        /// How that is known.
        how: Option<Elsewhere>,
    },
    /// A relay is connected and has proved its key.
    RelayUp {
        /// Which.
        relay: RelayKey,
    },
    /// A relay is not to be had; the driver goes on trying.
    RelayDown {
        /// Which.
        relay: RelayKey,
        /// Why.
        why: RelayDown,
    },
    /// A relay of ours has no free mailbox for us: nobody can leave anything there. When it
    /// has one, [`Event::RelayUp`] follows.
    RelayFull {
        /// Which.
        relay: RelayKey,
    },
    /// The user has set no relay of their own; answers come to this one, of the
    /// invite by which they have added somebody.
    RelayAdopted {
        /// Where it is.
        relay: RelayAddress,
    },
    /// A relay refused an envelope of ours because its clock and ours differ.
    RelayClockDiffers {
        /// Which.
        relay: RelayKey,
        /// Its clock minus ours, in milliseconds.
        offset_ms: i64,
    },
}

/// Who may open our onion service.
#[derive(Clone, PartialEq, Eq)]
pub enum Access {
    /// Nobody: there is to be none.
    Nobody,
    /// We ourselves, and contacts who open services with these public keys (X25519). At most
    /// 300, each once, in order.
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

/// How another copy of this profile has shown itself. What tells more is larger.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Elsewhere {
    /// Somebody has a card of ours that was not signed here. That copy may have ended
    /// since, or this one is an older one that was put back.
    Card,
    /// It fetches our mailboxes from a relay.
    Relay,
    /// It wanted to link with us.
    Link,
}
