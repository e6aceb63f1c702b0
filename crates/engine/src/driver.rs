//! The interface between the engine and the program that runs it.

use std::sync::Arc;

use tortalk_api::event::EventLine;
use tortalk_api::protocol::{Request, RequestError, Response};
use tortalk_keys::acquaintance::Acquaintances;
use tortalk_keys::link_auth::Role;
use tortalk_mesh::{
    Access, Dial, Input, LinkAction, LinkId, OnionDial, OpenInvite, PeerAuth, PunchAction, Ready,
    RelayAction, RelayInput, Transport,
};
use tortalk_model::entropy::Entropy;
use tortalk_model::{IdentityKey, InstanceId, MailboxKey, Now};
use tortalk_profile::KeySet;
use tortalk_store::{Store, StoreError};
use tortalk_wire::Frame;

use crate::files::{FileInput, TransferUpdate};
use crate::{ClientId, Core, Host};

/// Supplies the engine's inputs and performs its effects.
///
/// The engine calls an effect method only after the writes that justify the effect are committed.
/// Effect methods must not block.
pub trait Driver: Host {
    /// The reply channel of a request.
    type Responder: Responder;

    /// Reads the wall clock and the monotonic clock.
    fn now(&self) -> Now;

    /// Creates a source of cryptographic randomness.
    fn entropy(&mut self) -> Box<dyn Entropy + Send>;

    /// The profile's secrets.
    fn keys(&mut self) -> &mut KeySet;

    /// An opaque value that changes when the profile is copied or restored from a backup. `None`
    /// if the host cannot tell.
    fn location(&self) -> Option<Vec<u8>>;

    /// Takes the next pending input without waiting.
    fn next_input(&mut self, core: &Core) -> Option<EngineInput<Self::Responder>>;

    /// Applies the writes of one step of the state machine. It is called for every step; a
    /// transaction is open if the step has writes.
    ///
    /// # Errors
    /// A store failure, which fails the batch.
    fn apply(&mut self, store: &mut Store, step: &mut Ready) -> Result<(), StoreError> {
        if step.writes.is_empty() { Ok(()) } else { store.apply(&step.writes) }
    }

    /// Makes the open transaction durable. Override it if that takes more than SQLite's commit.
    ///
    /// # Errors
    /// A store failure, which fails the batch.
    fn commit(&mut self, store: &mut Store) -> Result<(), StoreError> {
        store.commit()
    }

    /// Executes actions on links, in order.
    fn apply_links(&mut self, actions: Vec<LinkAction>);

    /// Executes actions on relay connections, in order.
    fn apply_relays(&mut self, actions: Vec<RelayAction>);

    /// Names the intro mailbox before [`Driver::apply_relays`], to keep it on a connection of its
    /// own (RLC-42).
    fn set_intro_mailbox(&mut self, _mailbox: MailboxKey) {}

    /// Closes all relay connections and discards their pending inputs.
    fn disconnect_relays(&mut self);

    /// Connects to a peer. The result comes back as [`Input::Dialled`] or [`Input::Unrecognised`].
    fn dial(&mut self, dial: Dial);

    /// Connects to a contact's onion service. The end comes back as [`Input::OnionDialled`].
    fn dial_onion(&mut self, dial: OnionDial);

    /// Replaces the keys by which this node and its contacts recognise each other in a handshake.
    fn set_acquaintances(&mut self, acquaintances: Arc<Acquaintances>);

    /// Replaces the list of clients that may open this node's onion service.
    fn set_onion_access(&mut self, access: Access);

    /// Runs the onion services of exactly these Tor invites.
    fn serve_invites(&mut self, _invites: Vec<OpenInvite>) {}

    /// Connects to the service of a Tor invite. The end comes back as [`Input::OnionDialled`].
    fn dial_invite(&mut self, _dial: OnionDial) {}

    /// Starts or stops accepting pool links from the local network.
    fn serve_pool(&mut self, _is_served: bool) {}

    /// Dials a pool link, if the address is on the local network. A failure is not reported.
    fn dial_pool(&mut self, _address: core::net::SocketAddr) {}

    /// Runs neighbours' errands. Each batch is answered with [`tortalk_mesh::Input::Uplink`].
    fn run_errands(&mut self, _action: tortalk_mesh::errand_io::UplinkAction) {}

    /// Announces this node on the local network.
    fn send_beacon(&mut self);

    /// Passes changes to the transfer service, in order. Without one, only inline files work.
    fn update_transfers(&mut self, _updates: Vec<TransferUpdate>) {}

    /// Passes an order to the switchboard, which a host has if it [takes calls](Host::takes_calls).
    /// Its reports come back as [`EngineInput::Call`].
    fn order_call(&mut self, _order: tortalk_call::Order) {}

    /// Executes an action of NAT traversal. Attempts start only on a host that allows them
    /// ([`Host::direct_link_obstacle`]).
    fn punch(&mut self, _action: PunchAction) {}

    /// Reports that the user has compared a contact's safety number, perhaps not for the first
    /// time, and found it to match.
    fn on_verified(&mut self, _contact: &IdentityKey) {}

    /// Publishes an event to subscribers.
    fn emit(&mut self, event: EventLine);
}

/// The reply channel of one request.
pub trait Responder {
    /// Delivers the result, or discards it if the client is gone.
    fn respond(self, result: Result<Response, RequestError>);

    /// True if the client no longer waits for the result.
    fn is_closed(&self) -> bool;
}

/// An input of the engine. `R` is the driver's [`Responder`].
#[non_exhaustive]
pub enum EngineInput<R> {
    /// An input that goes to the state machine unchanged.
    Mesh(Input),
    /// A link's peer is authenticated.
    LinkUp {
        /// The link.
        link: LinkId,
        /// The instance id that this node used in the handshake.
        own: InstanceId,
        /// This node's role in the handshake.
        role: Role,
        /// The authenticated peer.
        peer: PeerAuth,
        /// Binds mailbox proofs to this link.
        handshake_hash: [u8; 64],
        /// The transport.
        way: Transport,
    },
    /// Frames arrived on a link.
    Frames {
        /// The link.
        link: LinkId,
        /// The frames, in order.
        frames: Vec<Frame>,
        /// Their size in bytes, which counts towards the batch limit.
        weight: usize,
    },
    /// A link has closed. Sent once for each [`Self::LinkUp`].
    LinkDown {
        /// The link.
        link: LinkId,
    },
    /// The host has left all its previous networks and uses this instance id from now on.
    Moved(InstanceId),
    /// A relay connection has produced an input.
    Relay {
        /// The input.
        input: RelayInput,
        /// Its size in bytes, which counts towards the batch limit.
        weight: usize,
    },
    /// A client's request.
    Request(ClientId, Box<Request>, R),
    /// An input from the transfer service.
    File(FileInput<R>),
    /// A report of the switchboard.
    Call(tortalk_call::Report),
    /// The driver has handled or discarded an event itself. It only counts towards the batch
    /// limits, so that a flood of such events cannot delay the commit.
    Handled {
        /// The event's size in bytes.
        weight: usize,
    },
}
