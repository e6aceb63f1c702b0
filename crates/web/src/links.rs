//! The page's links, each on one stream of the gateway.

use core::net::{SocketAddr, SocketAddrV4};
use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_engine::EngineInput;
use tortalk_engine::connection::{CloseReason, Connection, STALL_TIMEOUT};
use tortalk_link::{Acquaintances, Link, LinkError, LinkSelf, Role};
use tortalk_mesh::{Audience, Dial, Input, LinkAction, LinkId, PeerAuth, Transport};
use tortalk_model::IdentityKey;
use tortalk_model::limits::{AUTH_TIMEOUT, HANDSHAKES_MAX, HANDSHAKES_PER_ADDRESS_MAX};
use tortalk_profile::entropy::OsEntropy;
use tortalk_wire::gateway::{DATA_BYTES_MAX, GatewayMessage};
use tortalk_wire::{CallBytes, FileFrame};

use crate::SocketId;
use crate::driver::Inputs;
use crate::gateway::{Gateway, GatewayAddress, GatewayEvent};
use crate::io::Io;

pub(crate) struct Links {
    io: Io,
    me: LinkSelf,
    pub(crate) acquaintances: Arc<Acquaintances>,
    pub(crate) serves_pool: bool,
    gateway: Option<Gateway>,
    streams: BTreeMap<LinkId, Stream>,
    /// The frames of file transfers, with their links and peers.
    pub(crate) file_frames: Vec<(LinkId, IdentityKey, FileFrame)>,
    pub(crate) call_events: Vec<(LinkId, CallEvent)>,
}

/// News of a link for the switchboard.
pub(crate) enum CallEvent {
    Up(IdentityKey),
    Data(CallBytes),
    Down,
}

struct Stream {
    id: u32,
    address: SocketAddrV4,
    connection: Connection,
    /// Set once the engine has been told of the link.
    peer: Option<IdentityKey>,
}

impl Links {
    pub(crate) fn new(io: &Io, me: LinkSelf) -> Self {
        let (acquaintances, streams, file_frames, call_events) = Default::default();
        Self {
            io: io.clone(),
            me,
            acquaintances,
            serves_pool: false,
            gateway: None,
            streams,
            file_frames,
            call_events,
        }
    }

    pub(crate) fn set_gateway(&mut self, address: Option<GatewayAddress>, inputs: &mut Inputs) {
        self.gateway = address.map(|address| Gateway::new(&self.io, address));
        self.end_all(inputs);
    }

    pub(crate) fn wake(&mut self) {
        self.gateway.iter_mut().for_each(Gateway::wake);
    }

    pub(crate) const fn has_gateway(&self) -> bool {
        self.gateway.is_some()
    }

    pub(crate) fn has_joined(&self) -> bool {
        self.gateway.as_ref().is_some_and(Gateway::is_joined)
    }

    pub(crate) fn is_open(&self, link: LinkId) -> bool {
        self.streams.contains_key(&link)
    }

    pub(crate) fn send_beacon(&self) {
        self.send(GatewayMessage::Beacon(self.me.instance_id));
    }

    pub(crate) fn send_file_frame(&mut self, link: LinkId, frame: FileFrame) {
        if let Some(stream) = self.streams.get_mut(&link) {
            stream.connection.send(&frame.into());
        }
    }

    pub(crate) fn send_call_data(&mut self, link: LinkId, data: Vec<u8>) {
        if let Some(stream) = self.streams.get_mut(&link) {
            stream.connection.send_call_data(data, self.io.now().mono);
        }
    }

    pub(crate) fn dial(&mut self, Dial { address, audience }: Dial, inputs: &mut Inputs) {
        let number = self.io.next_id();
        let id = number << 1 | 1;
        match address {
            SocketAddr::V4(address) if self.send(GatewayMessage::Open(id, address)) => {
                let now = self.io.now().mono;
                let mut link = Link::hybrid(
                    Role::Initiator,
                    self.me.clone(),
                    AUTH_TIMEOUT,
                    now,
                    &mut OsEntropy,
                )
                .with_succession(&self.acquaintances);
                if audience == Audience::Contacts {
                    link = link.shown_to(Arc::clone(&self.acquaintances));
                }
                self.insert(id, address, link);
            }
            _ => inputs.push_back(EngineInput::Mesh(Input::Dialled { address, reached: false })),
        }
    }

    /// The gateway opens streams only on its own network.
    pub(crate) fn dial_pool(&mut self, address: SocketAddr) {
        let id = self.io.next_id() << 1 | 1;
        if let SocketAddr::V4(address) = address
            && self.send(GatewayMessage::Open(id, address))
        {
            self.insert(
                id,
                address,
                Link::to_pool(AUTH_TIMEOUT, self.io.now().mono, &mut OsEntropy),
            );
        }
    }

    pub(crate) fn apply(&mut self, action: LinkAction, inputs: &mut Inputs) {
        let (LinkAction::Admit(link)
        | LinkAction::Send(link, _)
        | LinkAction::Close(link, _)
        | LinkAction::Drop(link)) = action;
        let Some(Stream { connection, .. }) = self.streams.get_mut(&link) else { return };
        match action {
            LinkAction::Send(_, frame) => connection.send(&frame),
            // Every byte that has arrived has been passed to the connection.
            LinkAction::Admit(_) => drop(connection.admit(&[], self.io.now().mono)),
            LinkAction::Close(_, reason) => {
                connection.close(reason);
                self.end(link, Some(CloseReason::Ended), inputs);
            }
            LinkAction::Drop(_) => self.end(link, None, inputs),
        }
    }

    pub(crate) fn on_message(
        &mut self,
        socket: SocketId,
        bytes: Option<&[u8]>,
        inputs: &mut Inputs,
    ) {
        let message = match self.gateway.as_mut().and_then(|own| own.on_message(socket, bytes)) {
            Some(GatewayEvent::Joined) => {
                return inputs.push_back(EngineInput::Mesh(Input::AddressUp));
            }
            Some(GatewayEvent::Lost) => return self.end_all(inputs),
            Some(GatewayEvent::Message(message)) => message,
            None => return,
        };
        let link_of =
            |id| self.streams.iter().find(|(_, stream)| stream.id == id).map(|(link, _)| *link);
        match message {
            GatewayMessage::Heard(address, instance) => {
                let address = address.into();
                inputs.push_back(EngineInput::Mesh(match instance {
                    Some(instance_id) => Input::Heard { address, instance_id },
                    None => Input::Neighbour { address },
                }));
            }
            GatewayMessage::Open(id, address) => self.accept(id, address, inputs),
            GatewayMessage::Data(id, bytes) if let Some(link) = link_of(id) => {
                if let Err(reason) = self.receive(link, bytes, inputs) {
                    self.end(link, Some(reason), inputs);
                }
            }
            GatewayMessage::Close(id) if let Some(link) = link_of(id) => {
                self.end(link, None, inputs)
            }
            _ => {}
        }
    }

    /// Checks the timers, and sends what the connections have queued.
    pub(crate) fn poll(&mut self, inputs: &mut Inputs) {
        if self.gateway.as_mut().is_some_and(Gateway::poll) {
            self.end_all(inputs);
        }
        let (now, mut ended) = (self.io.now().mono, Vec::new());
        for (link, stream) in &mut self.streams {
            match stream.connection.tick(now).and_then(|()| stream.connection.poll(now)) {
                Ok(_) => stream.flush(self.gateway.as_ref()),
                Err(reason) => ended.push((*link, reason)),
            }
        }
        ended.into_iter().for_each(|(link, reason)| self.end(link, Some(reason), inputs));
    }

    fn accept(&mut self, id: u32, address: SocketAddrV4, inputs: &mut Inputs) {
        let is_pending = |stream: &Stream| stream.peer.is_none() && stream.id.is_multiple_of(2);
        let pending = self.streams.iter().filter(|(_, stream)| is_pending(stream));
        let (same, others): (Vec<_>, Vec<_>) =
            pending.partition(|(_, stream)| stream.address.ip() == address.ip());
        let is_full = same.len() + others.len() >= HANDSHAKES_MAX;
        // req: LIM-02
        if (is_full || same.len() >= HANDSHAKES_PER_ADDRESS_MAX)
            && let Some(&(&oldest, _)) = same.first().or_else(|| others.first())
        {
            self.end(oldest, None, inputs);
        }
        let link = Link::hybrid(
            Role::Responder,
            self.me.clone(),
            AUTH_TIMEOUT,
            self.io.now().mono,
            &mut OsEntropy,
        );
        let link = if self.serves_pool { link.open_to_pool(&mut OsEntropy) } else { link };
        self.insert(id, address, link.known_to(&self.acquaintances, &mut OsEntropy));
    }

    fn insert(&mut self, id: u32, address: SocketAddrV4, link: Link) {
        let stream =
            Stream { id, address, connection: Connection::new(link, STALL_TIMEOUT), peer: None };
        self.streams.insert(LinkId(self.io.next_id().into()), stream);
    }

    fn receive(
        &mut self,
        link: LinkId,
        bytes: &[u8],
        inputs: &mut Inputs,
    ) -> Result<(), CloseReason> {
        let Some(stream) = self.streams.get_mut(&link) else { return Ok(()) };
        let (connection, address) = (&mut stream.connection, SocketAddr::from(stream.address));
        let result = connection.receive(bytes, self.io.now().mono);
        if stream.peer.is_none() {
            result?;
        }
        if let Some(peer) = connection.take_peer() {
            let (identity, role) = (*stream.peer.insert(peer.identity), connection.link().role());
            let is_pool = connection.link().is_pool();
            if let Some(gateway) = self.gateway.as_ref().filter(|_| !is_pool) {
                gateway.on_link(stream.address, peer.instance_id, identity);
                self.call_events.push((link, CallEvent::Up(identity)));
            }
            let statements = connection.link().peer_statements().to_vec();
            if !statements.is_empty() {
                inputs.push_back(EngineInput::Mesh(Input::Succession { identity, statements }));
            }
            inputs.push_back(EngineInput::LinkUp {
                link,
                own: self.me.instance_id,
                role,
                peer: PeerAuth {
                    identity,
                    device_id: peer.device_id,
                    instance_id: peer.instance_id,
                },
                handshake_hash: *connection.link().handshake_hash().expect("it has authenticated"),
                way: if is_pool { Transport::Pool(address) } else { Transport::Address(address) },
            });
            if role == Role::Initiator && !is_pool {
                inputs.push_back(EngineInput::Mesh(Input::Dialled { address, reached: true }));
            }
        }
        if let Some(received) = connection.take_frames() {
            inputs.push_back(EngineInput::Frames {
                link,
                frames: received.frames,
                weight: received.bytes,
            });
        }
        if let Some(peer) = stream.peer {
            let frames = connection.take_file_frames().into_iter();
            self.file_frames.extend(frames.map(|frame| (link, peer, frame)));
            let data = connection.take_call_data();
            self.call_events.extend(data.map(|data| (link, CallEvent::Data(data))));
        }
        result
    }

    /// Closes a stream. Without a reason, nothing more is sent on it.
    fn end(&mut self, link: LinkId, reason: Option<CloseReason>, inputs: &mut Inputs) {
        let Some(mut stream) = self.streams.remove(&link) else { return };
        if reason.is_some_and(CloseReason::allows_flush) {
            stream.flush(self.gateway.as_ref());
        }
        self.send(GatewayMessage::Close(stream.id));
        let address = stream.address.into();
        if stream.peer.is_some() {
            if reason.is_some_and(CloseReason::is_peer_fault) {
                inputs.push_back(EngineInput::Mesh(Input::PeerFault { link }));
            }
            inputs.push_back(EngineInput::LinkDown { link });
            self.call_events.push((link, CallEvent::Down));
        } else if stream.connection.link().role() == Role::Initiator
            && !stream.connection.link().is_pool()
        {
            inputs.push_back(EngineInput::Mesh(match reason {
                Some(CloseReason::Rejected(LinkError::Unrecognised)) => {
                    Input::Unrecognised { address }
                }
                _ => Input::Dialled { address, reached: false },
            }));
        }
    }

    fn end_all(&mut self, inputs: &mut Inputs) {
        while let Some((&link, _)) = self.streams.first_key_value() {
            self.end(link, None, inputs);
        }
    }

    fn send(&self, message: GatewayMessage<'_>) -> bool {
        self.gateway.as_ref().is_some_and(|gateway| gateway.send(message))
    }
}

impl Stream {
    fn flush(&mut self, gateway: Option<&Gateway>) {
        let output = self.connection.take_output();
        for (gateway, bytes) in gateway.iter().cycle().zip(output.chunks(DATA_BYTES_MAX)) {
            gateway.send(GatewayMessage::Data(self.id, bytes));
        }
    }
}
