//! One WebSocket to a relay: the proof of its key, and the calls that follow.

use core::net::IpAddr;
use std::collections::BTreeMap;

use prost::Message;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_mesh::relay_io::RelayDown;
use tortalk_model::RelayKey;
use tortalk_model::limits::relay::CALLS_PER_CONNECTION_MAX;
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::{CallId, Handshake, Status, Transport, VerifiedRelay, decode};
use tortalk_rpc::admission::{self, Operator, RefusalReason};
use tortalk_rpc::v1;
use tortalk_wire::call::{CallMessage, SOCKET_PATH};

use crate::SocketId;
use crate::io::{Io, Socket};
use crate::settings::SettingsFile;

const INFO_CALL: u32 = 1;

pub(crate) enum ChannelEvent<'a> {
    /// The relay has proved its key.
    Up(Box<VerifiedRelay>),
    Message(u32, &'a [u8]),
    Status(u32, u8),
}

pub(crate) struct Channel {
    socket: Socket,
    /// `None` once the relay has proved its key.
    handshake: Option<Handshake>,
    last_call: u32,
    pub(crate) operator: Operator,
    /// The reasons that the relay has given for statuses that are about to follow, by call.
    reasons: BTreeMap<u32, RefusalReason>,
    /// The reason for the latest status.
    pub(crate) reason: Option<RefusalReason>,
}

impl Channel {
    pub(crate) fn open(
        io: &Io,
        authority: Authority,
        pinned: Option<RelayKey>,
        settings: &SettingsFile,
    ) -> Result<Self, RelayDown> {
        let port = authority.port();
        Self::open_at(io, (authority, port), pinned, settings)
    }

    /// Dials this port of the authority's host. The proof still names the authority.
    pub(crate) fn open_at(
        io: &Io,
        (authority, port): (Authority, u16),
        pinned: Option<RelayKey>,
        settings: &SettingsFile,
    ) -> Result<Self, RelayDown> {
        let RelayHost::Name(name) = authority.host() else { return Err(RelayDown::NoTor) };
        let ip = name.parse::<IpAddr>().ok();
        let is_plain = match settings.relays.iter().find(|own| own.authority == authority) {
            Some(own) => own.is_plain,
            None => name == "localhost" || ip.is_some_and(|ip| ip.is_loopback()),
        };
        // The browser verifies the certificate.
        // req: RLY-09, RLY-68
        let scheme = if is_plain { "ws" } else { "wss" };
        let host =
            if ip.is_some_and(|ip| ip.is_ipv6()) { format!("[{name}]") } else { name.clone() };
        let socket = Socket::open(io, format!("{scheme}://{host}:{port}{SOCKET_PATH}"));
        let handshake = Handshake::new(authority, pinned, &mut OsEntropy);
        let (request, handshake) = (handshake.request(), Some(handshake));
        let (operator, reasons, reason) = Default::default();
        let mut channel = Self { socket, handshake, last_call: 0, operator, reasons, reason };
        channel.send_metadata(None);
        channel.call("RelayService/GetInfo", &request);
        Ok(channel)
    }

    /// True once calls other than `GetInfo` may be made.
    pub(crate) const fn is_up(&self) -> bool {
        self.handshake.is_none()
    }

    pub(crate) fn owns(&self, socket: SocketId) -> bool {
        socket == self.socket.id
    }

    pub(crate) fn is_silent(&self) -> bool {
        self.socket.is_silent()
    }

    /// Gives the next call metadata, which also makes the relay send its own.
    fn send_metadata(&self, code: Option<&str>) {
        let mut metadata = Default::default();
        code.iter().for_each(|code| admission::set_invite_code(&mut metadata, code));
        self.socket.send(
            CallMessage::Metadata(self.last_call + 1, &admission::encode_metadata(metadata))
                .to_bytes(),
        );
    }

    pub(crate) fn start(&mut self, method: &str) -> u32 {
        self.last_call += 1;
        self.socket.send(CallMessage::Start(self.last_call, method.as_bytes()).to_bytes());
        self.last_call
    }

    pub(crate) fn send(&self, call: u32, request: &impl Message) {
        self.socket.send(CallMessage::Message(call, &request.encode_to_vec()).to_bytes());
    }

    pub(crate) fn end(&self, call: u32) {
        self.socket.send(CallMessage::End(call).to_bytes());
    }

    /// Starts a call that has one request.
    pub(crate) fn call(&mut self, method: &str, request: &impl Message) -> u32 {
        let call = self.start(method);
        Self::send(self, call, request);
        Self::end(self, call);
        call
    }

    /// Handles a message of any socket, or with `None` its end.
    pub(crate) fn on_message<'a>(
        &mut self,
        socket: SocketId,
        bytes: Option<&'a [u8]>,
    ) -> Result<Option<ChannelEvent<'a>>, RelayDown> {
        if !self.owns(socket) {
            return Ok(None);
        }
        let message = CallMessage::parse(bytes.ok_or(RelayDown::Unreachable)?);
        let message = message.map_err(|_| RelayDown::Protocol)?;
        self.track_metadata(message);
        let event = match (message, &self.handshake) {
            (CallMessage::Message(INFO_CALL, bytes), Some(handshake)) => {
                let response = decode::<v1::GetInfoResponse, _>(bytes)?;
                let relay = handshake.verify(response, self.operator.clone())?;
                self.handshake = None;
                Some(ChannelEvent::Up(Box::new(relay)))
            }
            (CallMessage::Status(_, code), Some(_)) => {
                return Err(Status::new(code, self.reason).failure_before_proof());
            }
            (CallMessage::Message(..), Some(_)) => return Err(RelayDown::Protocol),
            // Keepalives do not extend the time for the proof.
            (_, Some(_)) => return Ok(None),
            (CallMessage::Status(INFO_CALL, _), None) => None,
            (CallMessage::Message(call, bytes), None) => Some(ChannelEvent::Message(call, bytes)),
            (CallMessage::Status(call, code), None) => Some(ChannelEvent::Status(call, code)),
            (_, None) => None,
        };
        self.socket.record_message();
        Ok(event)
    }

    fn track_metadata(&mut self, message: CallMessage<'_>) {
        match message {
            CallMessage::Metadata(call, lines) => {
                let metadata = admission::decode_metadata(lines);
                if call == INFO_CALL {
                    self.operator = Operator::read(&metadata);
                }
                if self.reasons.len() < CALLS_PER_CONNECTION_MAX as usize {
                    self.reasons
                        .extend(RefusalReason::read(&metadata).map(|reason| (call, reason)));
                }
            }
            CallMessage::Status(call, _) => self.reason = self.reasons.remove(&call),
            _ => {}
        }
    }
}

impl Transport for Channel {
    fn start(&mut self, method: &'static str, invite_code: Option<&str>) -> CallId {
        self.send_metadata(invite_code);
        CallId(Self::start(self, method))
    }

    fn send(&mut self, call: CallId, request: Vec<u8>) {
        self.socket.send(CallMessage::Message(call.0, &request).to_bytes());
    }

    fn end(&mut self, call: CallId) {
        Self::end(self, call.0);
    }

    fn cancel(&mut self, call: CallId) {
        self.reasons.remove(&call.0);
        self.socket.send(CallMessage::Cancel(call.0).to_bytes());
    }
}
