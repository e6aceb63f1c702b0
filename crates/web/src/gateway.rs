//! The page's WebSocket to its gateway.

use std::net::SocketAddrV4;

use core::time::Duration;

use tortalk_model::InstanceId;
use tortalk_model::{Backoff, IdentityKey};
use tortalk_wire::gateway::{
    GATEWAY_VERSION, GatewayMessage, INITIAL_CREDIT_BYTES, JoinRefusal, SECRET_BYTES,
};

use crate::io::{Io, Retry, Socket};
use crate::{Output, SocketId};

const RECONNECT: Backoff = Backoff::new(Duration::from_millis(500), Duration::from_secs(5));

/// The gateway that served the page.
#[derive(Clone)]
pub(crate) struct GatewayAddress {
    pub(crate) url: String,
    pub(crate) secret: [u8; SECRET_BYTES],
}

/// A change that concerns the links.
pub(crate) enum GatewayEvent<'a> {
    Joined,
    /// All streams have ended.
    Lost,
    Message(GatewayMessage<'a>),
}

pub(crate) struct Gateway {
    io: Io,
    address: GatewayAddress,
    socket: Option<Socket>,
    is_joined: bool,
    /// The host's address and instance id. The first hint after `Welcome` names them.
    host: Option<(SocketAddrV4, InstanceId)>,
    retry: Retry,
    /// Bytes of stream data for which no credit has been returned.
    consumed: u32,
}

impl Gateway {
    pub(crate) fn new(io: &Io, address: GatewayAddress) -> Self {
        let (io, retry) = (io.clone(), Retry::default());
        Self { io, address, socket: None, is_joined: false, host: None, retry, consumed: 0 }
    }

    pub(crate) const fn is_joined(&self) -> bool {
        self.is_joined
    }

    pub(crate) fn wake(&mut self) {
        self.retry = Retry::default();
    }

    /// Connects when that is due. Returns true if the connection has been lost.
    pub(crate) fn poll(&mut self) -> bool {
        let is_lost = self.socket.as_ref().is_some_and(Socket::is_silent);
        if is_lost {
            self.disconnect("down");
        } else if self.socket.is_none() && self.retry.is_due(self.io.now().mono) {
            let socket = Socket::open(&self.io, self.address.url.clone());
            socket.send(GatewayMessage::Join(GATEWAY_VERSION, self.address.secret).to_bytes());
            (self.socket, self.consumed) = (Some(socket), 0);
        }
        is_lost
    }

    /// Returns false if the page has not joined.
    pub(crate) fn send(&self, message: GatewayMessage<'_>) -> bool {
        let socket = self.socket.as_ref().filter(|_| self.is_joined);
        socket.map(|socket| socket.send(message.to_bytes())).is_some()
    }

    pub(crate) fn on_message<'a>(
        &mut self,
        socket: SocketId,
        bytes: Option<&'a [u8]>,
    ) -> Option<GatewayEvent<'a>> {
        self.socket.as_mut().filter(|own| own.id == socket)?.record_message();
        let state = match bytes.and_then(|bytes| GatewayMessage::parse(bytes).ok()) {
            Some(GatewayMessage::Welcome(_)) if !self.is_joined => {
                (self.is_joined, self.retry) = (true, Retry::default());
                self.host = None;
                self.report("up", None);
                return Some(GatewayEvent::Joined);
            }
            Some(GatewayMessage::Refused(JoinRefusal::Secret)) => "refused",
            Some(GatewayMessage::Refused(JoinRefusal::Version)) => "outdated",
            Some(GatewayMessage::Refused(_)) => "full",
            Some(message) => {
                if let GatewayMessage::Heard(address, Some(instance)) = message
                    && self.host.is_none_or(|(known, _)| known == address)
                {
                    self.host = Some((address, instance));
                }
                if let GatewayMessage::Data(_, bytes) = message {
                    self.return_credit(bytes.len() as u32);
                }
                return self.is_joined.then_some(GatewayEvent::Message(message));
            }
            None => "down",
        };
        self.disconnect(state);
        Some(GatewayEvent::Lost)
    }

    /// Names the host to the front end once a link has proved its identity.
    pub(crate) fn on_link(&self, address: SocketAddrV4, instance: InstanceId, peer: IdentityKey) {
        if self.host.is_some_and(|host| (host.0.ip(), host.1) == (address.ip(), instance)) {
            self.report("up", Some(peer));
        }
    }

    fn return_credit(&mut self, bytes: u32) {
        self.consumed += bytes;
        if self.consumed >= INITIAL_CREDIT_BYTES / 8 {
            let credit = GatewayMessage::Credit(core::mem::take(&mut self.consumed));
            self.send(credit);
        }
    }

    fn disconnect(&mut self, state: &str) {
        (self.socket, self.is_joined) = (None, false);
        self.retry.fail(RECONNECT, self.io.now().mono);
        self.report(state, None);
    }

    /// Emits an event that only a page has.
    fn report(&self, state: &str, host: Option<IdentityKey>) {
        let host = host.map(|host| host.to_string());
        let event = serde_json::json!({ "event": "gateway", "state": state, "host": host });
        self.io.output(Output::Line(event.to_string().into_bytes()));
    }
}
