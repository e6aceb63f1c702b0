//! One side of a call bridge (spec/call-bridges.md), on a WebSocket that carries nothing else.

use core::time::Duration;

use tortalk_call::{BridgeFailure, BridgeTarget};
use tortalk_model::MonoMillis;
use tortalk_relay_client::call_bridge::{self, BridgeEvent, BridgeReader};
use tortalk_relay_client::{CallId, Response, Status, Transport, VerifiedRelay};

use crate::SocketId;
use crate::io::Io;
use crate::relays::channel::{Channel, ChannelEvent};
use crate::settings::SettingsFile;

/// The time for the relay to confirm that it has the last packets.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(2);
const LOST: Option<BridgeEvent> = Some(BridgeEvent::Closed(BridgeFailure::Temporary));

/// Dropping it closes its socket.
pub(super) struct Bridge {
    target: Box<BridgeTarget>,
    channel: Channel,
    /// True if the channel goes to the port that the relay has named for its bridges.
    is_redirected: bool,
    /// `None` until the relay has proved its key.
    stream: Option<CallId>,
    reader: BridgeReader,
    closes_at: Option<MonoMillis>,
}

impl Bridge {
    /// Returns `None` for an onion relay, which a browser cannot reach.
    pub(super) fn open(
        target: Box<BridgeTarget>,
        io: &Io,
        settings: &SettingsFile,
    ) -> Option<Self> {
        let (authority, key) = (target.relay.authority(), target.relay.key());
        let channel = Channel::open(io, authority, Some(key), settings).ok()?;
        let (is_redirected, stream, reader, closes_at) = Default::default();
        Some(Self { target, channel, is_redirected, stream, reader, closes_at })
    }

    pub(super) fn owns(&self, socket: SocketId) -> bool {
        self.channel.owns(socket)
    }

    pub(super) const fn is_closing(&self) -> bool {
        self.closes_at.is_some()
    }

    pub(super) fn has_expired(&self, now: MonoMillis) -> bool {
        self.channel.is_silent() || self.closes_at.is_some_and(|at| now >= at)
    }

    pub(super) fn send(&mut self, data: Vec<u8>) {
        if let Some(stream) = self.stream {
            Transport::send(&mut self.channel, stream, call_bridge::encode_data(data));
        }
    }

    /// Ends the stream, and returns the bridge if packets may still be on their way.
    pub(super) fn close(mut self, now: MonoMillis) -> Option<Self> {
        self.channel.end(self.stream?.0);
        self.closes_at = Some(now + CLOSE_TIMEOUT);
        Some(self)
    }

    pub(super) fn on_message(
        &mut self,
        socket: SocketId,
        bytes: Option<&[u8]>,
        io: &Io,
        settings: &SettingsFile,
    ) -> Option<BridgeEvent> {
        let Ok(event) = self.channel.on_message(socket, bytes) else { return LOST };
        let response = match event? {
            ChannelEvent::Up(relay) => return self.start_stream(&relay, io, settings),
            ChannelEvent::Message(_, bytes) => Response::Message(bytes),
            ChannelEvent::Status(_, code) => Response::Status(Status::new(code, None)),
        };
        self.reader.read(response)
    }

    fn start_stream(
        &mut self,
        relay: &VerifiedRelay,
        io: &Io,
        settings: &SettingsFile,
    ) -> Option<BridgeEvent> {
        match call_bridge::port(relay) {
            Err(failure) => return Some(BridgeEvent::Closed(failure)),
            Ok(Some(port)) if !self.is_redirected => {
                let place = (self.target.relay.authority(), port);
                let opened = Channel::open_at(io, place, Some(relay.key), settings);
                let Ok(channel) = opened else { return LOST };
                (self.channel, self.is_redirected) = (channel, true);
            }
            Ok(_) => {
                let channel: &mut dyn Transport = &mut self.channel;
                let stream = *self.stream.insert(channel.start(call_bridge::METHOD, None));
                channel.send(stream, call_bridge::encode_open(&self.target));
            }
        }
        None
    }
}
