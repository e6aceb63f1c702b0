//! The events that the network drivers emit, and the channel that carries them.

use std::pin::Pin;
use std::sync::Arc;

use tokio::sync::{OwnedSemaphorePermit, mpsc};
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_mesh::relay_io::RelayDown;
use tortalk_mesh::{Input, LinkId, PeerAuth, Transport};
use tortalk_model::InstanceId;
use tortalk_wire::Frame;

use crate::links::LinkCommandSender;
use crate::relays::RelayReport;

/// An event from a link, a relay or the onion service.
pub enum NetEvent {
    /// An input that the protocol state machine takes unchanged.
    Mesh(Input),
    /// The peer of a link is authenticated.
    LinkUp {
        /// The new link.
        link: LinkId,
        /// The channel that controls the link.
        orders: LinkCommandSender,
        /// This node's instance id on the link.
        own: InstanceId,
        /// This node's role in the handshake.
        role: Role,
        /// The authenticated peer.
        peer: PeerAuth,
        /// The Noise handshake hash.
        handshake_hash: [u8; 64],
        /// The transport of the link.
        way: Transport,
    },
    /// Frames arrived on a link.
    Frames {
        /// The link.
        link: LinkId,
        /// The frames, in order of arrival.
        frames: Vec<Frame>,
        /// The number of bytes read for them.
        weight: usize,
        /// Their share of the receive budget, released on drop.
        _room: OwnedSemaphorePermit,
    },
    /// A link has ended. Follows each `LinkUp` exactly once.
    LinkDown {
        /// The link.
        link: LinkId,
    },
    /// A relay sent something, or its connection state changed.
    Relay(RelayReport),
    /// An attempt to learn the key of one of the user's relays has finished.
    OwnRelay {
        /// The relay's host and port.
        authority: Authority,
        /// Its address with the key, or the reason for the failure.
        learned: Result<RelayAddress, RelayDown>,
    },
    /// Tor is ready for links and needs the profile's onion keys.
    WantOnionKeys,
}

/// The sending end of a bounded channel whose items can be made from a [`NetEvent`].
///
/// The receiver keeps one queue for these events and its other inputs, so their order and the
/// backpressure on the sockets are preserved.
#[derive(Clone)]
pub struct EventSender(Arc<dyn Sink>);

/// The receiver has been dropped.
#[derive(Debug)]
pub(crate) struct Closed;

impl EventSender {
    /// Sends an event, waiting for capacity.
    pub(crate) async fn send(&self, event: NetEvent) -> Result<(), Closed> {
        self.0.send_event(event).await
    }
}

impl<T: From<NetEvent> + Send + 'static> From<mpsc::Sender<T>> for EventSender {
    fn from(sender: mpsc::Sender<T>) -> Self {
        Self(Arc::new(sender))
    }
}

type Sending<'a> = Pin<Box<dyn Future<Output = Result<(), Closed>> + Send + 'a>>;

trait Sink: Send + Sync {
    fn send_event(&self, event: NetEvent) -> Sending<'_>;
}

impl<T: From<NetEvent> + Send> Sink for mpsc::Sender<T> {
    fn send_event(&self, event: NetEvent) -> Sending<'_> {
        Box::pin(async move { self.send(event.into()).await.map_err(|_| Closed) })
    }
}
