//! Inputs of the state machine.

use core::fmt;
use core::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;

use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::OnionAddress;
use tortalk_model::{DeviceId, IdentityKey, InstanceId, MessageId, RelayKey};
use tortalk_records::{Consent, Placement};
use tortalk_wire::Frame;

use crate::keyring::Keyring;
use crate::punch_io::PunchInput;
#[cfg(doc)]
use crate::ready;
use crate::ready::OnionDial;
use crate::relay_io::RelayInput;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::Way;

/// Driver-assigned id of a link, unique within one run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct LinkId(pub u64);

/// Driver-assigned id of a user command, echoed in the answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct RequestId(pub u64);

/// The peer's identity, as authenticated by the link's handshake.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PeerAuth {
    /// Proved by a signature over the handshake.
    pub identity: IdentityKey,
    /// Claimed in the signed part.
    pub device_id: DeviceId,
    /// Claimed in the signed part.
    pub instance_id: InstanceId,
}

/// The transport of a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Transport {
    /// TCP, with the peer's address (the dialled one if we are the initiator). Includes addresses
    /// reached through a Tor exit.
    Address(SocketAddr),
    /// An onion service: the contact's if we are the initiator, ours if we are the responder. Both
    /// sides know that the link uses Tor.
    Onion,
    /// A QUIC stream on a UDP path through NATs, with the peer's address (spec/nat.md).
    Punched(SocketAddr),
    /// The onion service of a Tor invite. The link carries one contact request (spec/invites.md).
    Invite,
    /// Inbound TCP on an interface that is not used for discovery, such as a VPN.
    Tunnel(SocketAddr),
    /// TCP on the local network, between throwaway identities. The link carries only wrappers.
    Pool(SocketAddr),
}

impl Transport {
    /// Returns the address to use for per-address limits. All onion peers share one address.
    pub const fn ip(self) -> IpAddr {
        match self {
            Self::Address(address)
            | Self::Punched(address)
            | Self::Tunnel(address)
            | Self::Pool(address) => address.ip(),
            Self::Onion | Self::Invite => IpAddr::V4(Ipv4Addr::UNSPECIFIED),
        }
    }
}

/// Discoverability of this node (spec/discovery.md).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Visibility {
    /// Send beacons, dial discovered peers, accept everyone.
    #[default]
    Everyone,
    /// Send beacons and dial, but accept only contacts.
    Contacts,
    /// Send no beacons, dial no discovered peers, accept nobody.
    Nobody,
}

/// An event for the state machine.
#[derive(Debug, Clone)]
pub enum Input {
    /// The driver is ready. Sent once, before any other input.
    Started,
    /// The store is a copy: restored from a backup or moved to another host.
    ///
    /// The driver has already assigned a new store id, contained in this keyring, so that contacts
    /// do not rely on what the other copy stored. It repeats this input at the next start unless
    /// the resulting writes were committed.
    Copied(Arc<Keyring>),
    /// A timer tick, due at `Mesh::next_deadline`.
    Tick,
    /// A link's peer has authenticated.
    ///
    /// A responder link waits for [`ready::LinkAction::Admit`] or [`ready::LinkAction::Close`]. An
    /// initiator link is already open.
    LinkUp {
        /// The link.
        link: LinkId,
        /// Our role on the link.
        role: Role,
        /// The authenticated peer.
        peer: PeerAuth,
        /// The hash that mailbox proofs sign.
        handshake_hash: [u8; 64],
        /// The link's transport.
        way: Transport,
    },
    /// The `Auth` of a link's peer has succession statements. It precedes [`Input::LinkUp`].
    Succession {
        /// The authenticated peer.
        identity: IdentityKey,
        /// The unverified statements.
        statements: Vec<u8>,
    },
    /// A frame arrived on an established link.
    Frame {
        /// The link.
        link: LinkId,
        /// The frame.
        frame: Frame,
    },
    /// A link was closed by either side.
    LinkDown {
        /// The link.
        link: LinkId,
    },
    /// The peer sent a malformed frame; the link is about to close.
    PeerFault {
        /// The link.
        link: LinkId,
    },
    /// A beacon was received.
    Heard {
        /// The packet's source address with the beacon's TCP port.
        address: SocketAddr,
        /// The sender's instance id.
        instance_id: InstanceId,
    },
    /// mDNS reported a peer at this address.
    Neighbour {
        /// The peer's address.
        address: SocketAddr,
    },
    /// The user asked to connect to this address.
    Named {
        /// The peer's address.
        address: SocketAddr,
    },
    /// A dial has finished, successfully or not.
    Dialled {
        /// The address of the [`ready::Dial`].
        address: SocketAddr,
        /// True if a TCP connection was established and authenticated.
        reached: bool,
    },
    /// A dial to [`ready::Audience::Contacts`] ended because the responder was not recognised as a
    /// contact.
    Unrecognised {
        /// The address of the [`ready::Dial`].
        address: SocketAddr,
    },
    /// This node has a new instance id because it changed networks.
    Renamed(InstanceId),
    /// A local address has become usable.
    AddressUp,
    /// Reports whether contacts can be dialled over Tor. Repeated after a Tor outage, a suspend or
    /// a network change, which triggers a new attempt to reach every contact.
    Tor {
        /// True if Tor is running and accepts client keys for other users' services.
        works: bool,
    },
    /// Sets when contacts are dialled over Tor. It applies to dials that are scheduled from now on.
    OnionDialPolicy {
        /// True to dial a contact only while something is pending for them, which saves data.
        on_demand: bool,
    },
    /// The address of our onion service, which need not be running. Our cards list it from now on,
    /// including in later runs.
    OnionUp(OnionAddress),
    /// An onion dial has finished. If it succeeded, [`Input::LinkUp`] preceded this input.
    OnionDialled(OnionDial),
    /// A relay response or connection state change.
    Relay(RelayInput),
    /// The secrets have changed: a new or erased sealing key, or new contact secrets. Identity,
    /// device and store are unchanged.
    ///
    /// Links stay up. Cards are re-signed if their contents changed, and new mailboxes are proved
    /// on every link.
    KeyringChanged(Arc<Keyring>),
    /// A user command. The answer carries the same id.
    Command(RequestId, Command),
    /// An input about NAT traversal.
    Punch(PunchInput),
    /// An opaque id of the networks to which the host is attached, or `None` if it has none on
    /// which contacts' addresses may be remembered and dialled.
    Networks(Option<[u8; 32]>),
    /// Switches carrying for everyone on, or off, which deletes the pool.
    Pool(Option<crate::pool_io::PoolTerms>),
    /// The contents of wrappers from a bundle.
    Unwrapped(Vec<tortalk_seal::wrapping::Unwrapped>),
    /// The user has switched Web Push on or off, which our cards announce.
    Push(bool),
    /// Like [`Self::Neighbour`], where beacons are used too. It waits for one, which says more.
    Announced {
        /// The peer's address.
        address: SocketAddr,
    },
    /// A handshake, in either direction, is under way and takes long.
    SlowHandshake {
        /// The peer's address.
        ip: IpAddr,
    },
    /// Changes the settings of errands.
    Errands(crate::errand_io::ErrandTerms),
    /// A batch of errands has ended.
    Uplink(Box<crate::errand_io::ErrandReport>),
    /// Wrappers from the pools on a drive.
    Pooled(Vec<tortalk_model::wrapper::Wrapper>),
}

/// A command from the user.
#[derive(Clone)]
pub enum Command {
    /// Sends a text to a contact, or saves a note.
    SendText {
        /// The contact, or [`tortalk_records::NOTE_TO_SELF`].
        to: IdentityKey,
        /// The text.
        text: String,
    },
    /// Like [`Self::SendText`], but a first text goes with the contact request if it can (REQ-69).
    Greet {
        /// The contact.
        to: IdentityKey,
        /// The text.
        text: String,
    },
    /// Adds a user as an accepted contact.
    AddContact {
        /// The user to add.
        identity: IdentityKey,
        /// Local name for the contact. If empty, the name on their card is used.
        name: String,
        /// The contact's full invite, in binary form.
        invite: Option<Vec<u8>>,
        /// Accompanying text of at most 1,024 bytes; may be empty. Sent with the contact request,
        /// or as an ordinary text if no request is needed.
        text: String,
    },
    /// Accepts a contact request.
    AcceptRequest {
        /// The user to add.
        identity: IdentityKey,
        /// Local name for the contact. If empty, the name on their card is used.
        name: String,
    },
    /// Discards a contact request without notifying the requester.
    DeclineRequest {
        /// The user to add.
        identity: IdentityKey,
    },
    /// Imports a contact card from a file and adds the contact.
    ImportCard {
        /// The card's bytes.
        card: Vec<u8>,
        /// Local name for the contact. If empty, the name on the card is used.
        name: String,
    },
    /// Renames a contact.
    Rename {
        /// The contact.
        identity: IdentityKey,
        /// The new name; not empty.
        name: String,
    },
    /// Blocks or unblocks a user.
    SetBlocked {
        /// The user, who need not be a contact.
        identity: IdentityKey,
        /// True to block, false to unblock.
        blocked: bool,
    },
    /// Removes a contact.
    ///
    /// The removed contact knows our contact secrets. The driver must therefore first generate and
    /// persist new ones, and send [`Input::KeyringChanged`] directly after this command, in the
    /// same transaction.
    RemoveContact {
        /// The user to add.
        identity: IdentityKey,
    },
    /// Marks a contact's safety number as verified or unverified.
    SetVerified {
        /// The contact.
        identity: IdentityKey,
        /// True if the safety number was compared and matched.
        verified: bool,
    },
    /// Changes the user's own name in cards.
    SetOwnName {
        /// The new name; may be empty.
        name: String,
    },
    /// Changes this node's discoverability.
    SetVisibility(Visibility),
    /// Configures optional receipts.
    SetReceipts {
        /// True to send read receipts.
        read: bool,
        /// True to send a receipt for a contact request before the user has decided on it.
        requests: bool,
    },
    /// Turns carrying of other users' envelopes on or off.
    SetCarry(bool),
    /// Stops using a relay that was adopted from an invite, under any key that invites gave for its
    /// address. The driver then rebuilds the state machine, as when the configured relays change.
    RemoveAdoptedRelay(RelayKey),
    /// Marks a message as read, and sends a read receipt if enabled.
    MarkRead {
        /// The incoming message.
        message_id: MessageId,
    },
    /// Stops trying to deliver a message.
    Cancel {
        /// The outgoing message.
        message_id: MessageId,
    },
    /// Sends a text that replies to a message. An older program gets a plain text.
    Reply {
        /// The message.
        target: MessageId,
        /// The text.
        text: String,
    },
    /// Sets or removes our reaction to a message.
    React {
        /// The message.
        target: MessageId,
        /// The emoji; empty removes the reaction.
        emoji: String,
    },
    /// Replaces the text of one of our messages.
    Edit {
        /// The message.
        target: MessageId,
        /// The new text.
        text: String,
    },
    /// Deletes a message on this device and stops its delivery.
    Delete {
        /// The message.
        message_id: MessageId,
    },
    /// Replaces one of our messages with a marker on both sides.
    DeleteForEveryone {
        /// The message.
        message_id: MessageId,
    },
    /// Replaces the user's picture, and sends it to their contacts.
    SetAvatar {
        /// The result of `tortalk_files::avatar::strip`, or nothing to remove the picture.
        picture: Vec<u8>,
    },
    /// Sets the lifetime of a conversation's new messages.
    SetTimer {
        /// The other party.
        contact: IdentityKey,
        /// From 30 seconds to 4 weeks, or 0 for off.
        seconds: u32,
    },
    /// Pins, archives or lists a conversation.
    SetPlacement {
        /// The other party.
        contact: IdentityKey,
        /// The new place.
        placement: Placement,
    },
    /// Deletes a conversation's messages on this device and stops their delivery.
    ClearConversation {
        /// The other party.
        contact: IdentityKey,
    },
    /// Clears a conversation and hides it until its next message.
    DeleteConversation {
        /// The other party.
        contact: IdentityKey,
    },
    /// Sends a file's manifest. Its `reply_to` is the local id of the target.
    SendFile {
        /// The recipient.
        to: IdentityKey,
        /// The manifest.
        manifest: Box<tortalk_files::Manifest>,
    },
    /// Sends a report on a file, if the other party is an accepted contact.
    ReportFile {
        /// The other party.
        to: IdentityKey,
        /// The report.
        report: tortalk_files::Report,
    },
    /// Sets the consent to direct links with a contact.
    SetConsent {
        /// The contact.
        contact: IdentityKey,
        /// The new setting.
        consent: Consent,
    },
    /// Consents to one attempt at a direct link, and starts it or answers the contact's request.
    Connect {
        /// The contact.
        contact: IdentityKey,
    },
    /// Declines a direct link, ends an attempt, or closes a punched link.
    Disconnect {
        /// The contact.
        contact: IdentityKey,
    },
    /// Opens a Tor invite.
    OpenInvite,
    /// Closes the Tor invite whose service has this public key.
    CloseInvite([u8; 32]),
    /// Forgets which contact has answered at an address, which the user has entered or removed.
    ForgetAddress {
        /// The IP address; `None` for a host name, which can stand for any.
        ip: Option<IpAddr>,
        /// The port.
        port: u16,
    },
    /// Sends the offer of a call.
    Call {
        /// The contact.
        to: IdentityKey,
        /// The offer.
        offer: tortalk_seal::CallOffer,
    },
    /// Seeks a new link to a device with which a call has lost its routes.
    Redial(IdentityKey),
}

impl fmt::Debug for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Redact the fields: texts, cards and invites are private.
        f.write_str(match self {
            Self::SendText { .. } => "SendText",
            Self::Greet { .. } => "Greet",
            Self::AddContact { .. } => "AddContact",
            Self::AcceptRequest { .. } => "AcceptRequest",
            Self::DeclineRequest { .. } => "DeclineRequest",
            Self::ImportCard { .. } => "ImportCard",
            Self::Rename { .. } => "Rename",
            Self::SetBlocked { .. } => "SetBlocked",
            Self::RemoveContact { .. } => "RemoveContact",
            Self::SetVerified { .. } => "SetVerified",
            Self::SetOwnName { .. } => "SetOwnName",
            Self::SetVisibility(_) => "SetVisibility",
            Self::SetReceipts { .. } => "SetReceipts",
            Self::SetCarry(_) => "SetCarry",
            Self::RemoveAdoptedRelay(_) => "RemoveAdoptedRelay",
            Self::MarkRead { .. } => "MarkRead",
            Self::Cancel { .. } => "Cancel",
            Self::Reply { .. } => "Reply",
            Self::React { .. } => "React",
            Self::Edit { .. } => "Edit",
            Self::Delete { .. } => "Delete",
            Self::DeleteForEveryone { .. } => "DeleteForEveryone",
            Self::SetAvatar { .. } => "SetAvatar",
            Self::SetTimer { .. } => "SetTimer",
            Self::SetPlacement { .. } => "SetPlacement",
            Self::ClearConversation { .. } => "ClearConversation",
            Self::DeleteConversation { .. } => "DeleteConversation",
            Self::SendFile { .. } => "SendFile",
            Self::ReportFile { .. } => "ReportFile",
            Self::SetConsent { .. } => "SetConsent",
            Self::Connect { .. } => "Connect",
            Self::Disconnect { .. } => "Disconnect",
            Self::OpenInvite => "OpenInvite",
            Self::CloseInvite(_) => "CloseInvite",
            Self::ForgetAddress { .. } => "ForgetAddress",
            Self::Call { .. } => "Call",
            Self::Redial(_) => "Redial",
        })
    }
}
