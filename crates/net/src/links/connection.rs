//! The socket loop of one link. The rules are in [`tortalk_engine::connection`].

use std::future::Future;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};
use tokio::time::sleep_until;
use tortalk_engine::connection::{CloseReason, Connection};
use tortalk_link::{Link, LinkError, LinkSelf, PeerAuth};
use tortalk_mesh::{Audience, Input, LinkId, Transport};
use tortalk_model::limits::nat::LINK_IDLE_MAX;
use tortalk_model::limits::{AUTH_TIMEOUT, AUTH_TIMEOUT_OVER_TOR};
use tortalk_model::{InstanceId, MonoMillis, entropy};
use tortalk_profile::entropy::OsEntropy;
use tortalk_wire::ByeReason;

use super::file_port::{FilePort, next_frames};
use super::handshake_limiter::HandshakeSlot;
use super::stream::{LeasedStream, LinkStream};
use super::{CallPort, DialError, LinkCommand, LinkCommandSender, Links, WAITING_BYTES_MAX};
use crate::egress::{Connected, Lease};
use crate::event::NetEvent;

/// The read buffer size before the peer is authenticated.
const FIRST_READ_BYTES: usize = 2 * 1024;
/// The read buffer size for an authenticated peer.
const READ_BYTES: usize = 64 * 1024;
/// The read buffer size once the peer sends pieces faster than that takes them.
const BULK_READ_BYTES: usize = 256 * 1024;
/// The timeout for flushing queued output when a link closes.
const FLUSH_MAX: Duration = Duration::from_secs(2);
/// A handshake that takes this long is reported, so that no second one competes with it.
const SLOW_HANDSHAKE: Duration = Duration::from_millis(500);
/// While data is being saved, an onion link is closed after this long without a frame.
pub(super) const ONION_IDLE_MAX: Duration = Duration::from_secs(120);

/// Starts an inbound connection.
pub(super) fn accept(
    links: &Arc<Links>,
    connected: Connected,
    way: Transport,
    ticket: HandshakeSlot,
) {
    respond(links, connected.into(), way, Some(ticket));
}

/// Starts a connection as the responder. One that a stranger could have opened has a ticket.
pub(super) fn respond(
    links: &Arc<Links>,
    connected: LeasedStream,
    way: Transport,
    ticket: Option<HandshakeSlot>,
) {
    let (me, within) = (links.me(), auth_timeout(connected.lease.as_ref()));
    let own = me.instance_id;
    let link = Link::hybrid(
        tortalk_link::Role::Responder,
        shown_on(way, me),
        within,
        links.clock.mono(),
        &mut OsEntropy,
    )
    .known_to(&links.acquaintances(), &mut OsEntropy);
    // req: WRP-12
    let link = match way {
        Transport::Address(from)
            if links.serves_pool.load(Ordering::Relaxed)
                && links.egress().is_local_address(&from) =>
        {
            link.open_to_pool(&mut OsEntropy)
        }
        _ => link,
    };
    start(links, connected, way, (own, link), ticket, None);
}

/// Starts an outbound pool link.
pub(super) fn initiate_pool(links: &Arc<Links>, connected: LeasedStream, address: SocketAddr) {
    let link = Link::to_pool(AUTH_TIMEOUT, links.clock.mono(), &mut OsEntropy);
    start(links, connected, Transport::Pool(address), (links.me().instance_id, link), None, None);
}

/// Starts an outbound connection. `up` receives the handshake result.
pub(super) fn initiate(
    links: &Arc<Links>,
    connected: impl Into<LeasedStream>,
    way: Transport,
    audience: Audience,
    up: oneshot::Sender<Result<PeerAuth, DialError>>,
) {
    let connected = connected.into();
    let (me, within) = (links.me(), auth_timeout(connected.lease.as_ref()));
    let own = me.instance_id;
    let mut link = Link::hybrid(
        tortalk_link::Role::Initiator,
        shown_on(way, me),
        within,
        links.clock.mono(),
        &mut OsEntropy,
    )
    .with_succession(&links.acquaintances());
    if audience == Audience::Contacts {
        link = link.shown_to(links.acquaintances());
    }
    start(links, connected, way, (own, link), None, Some(up));
}

/// Keeps our instance id from the other side of an invite, who could find it in our beacons.
fn shown_on(way: Transport, mut me: LinkSelf) -> LinkSelf {
    if way == Transport::Invite {
        me.instance_id = InstanceId::from_bytes(entropy::array(&mut OsEntropy));
    }
    me
}

/// Returns the handshake timeout, which is longer over Tor because circuits are slow.
pub(super) const fn auth_timeout(lease: Option<&Lease>) -> Duration {
    // req: TOR-51
    if lease.is_none() {
        return AUTH_TIMEOUT_OVER_TOR;
    }
    AUTH_TIMEOUT
}

fn start(
    links: &Arc<Links>,
    connected: LeasedStream,
    way: Transport,
    (own, link): (InstanceId, Link),
    ticket: Option<HandshakeSlot>,
    up: Option<oneshot::Sender<Result<PeerAuth, DialError>>>,
) {
    let Some(token) = links.token() else { return };
    let LeasedStream { stream, lease } = connected;
    let driver = Driver {
        links: Arc::clone(links),
        id: links.next_id(),
        stream,
        own,
        connection: Connection::new(link, links.stall_max),
        way,
        handing: None,
        files: None,
        calls: None,
        faulty: false,
        last_frame: links.clock.mono(),
    };
    tokio::spawn(async move {
        driver.run(ticket, up, lease.as_ref()).await;
        // The socket is closed by now, so the lease can be released.
        drop(lease);
        drop(token);
    });
}

type PendingDelivery = Pin<Box<dyn Future<Output = ()> + Send>>;

/// Moves bytes between a socket and its [`Connection`].
struct Driver {
    links: Arc<Links>,
    id: LinkId,
    stream: LinkStream,
    /// Our instance id on this link.
    own: InstanceId,
    connection: Connection,
    way: Transport,
    /// A pending delivery to the engine. Reading pauses until it completes.
    handing: Option<PendingDelivery>,
    files: Option<FilePort>,
    calls: Option<CallPort>,
    /// The peer sent a malformed frame.
    faulty: bool,
    /// The time of the last frame in either direction, not counting keepalives.
    last_frame: MonoMillis,
}

/// The way a connection closes.
enum CloseMode {
    /// After flushing the output.
    Flush,
    /// Immediately.
    Now,
    /// Immediately, without sending another packet.
    Silent,
}

/// Notifies the engine that a link has closed.
async fn report_link_down(
    links: &Links,
    link: LinkId,
    handing: Option<PendingDelivery>,
    faulty: bool,
) {
    // Deliver the frames received before the close first.
    if let Some(handing) = handing {
        handing.await;
    }
    // The engine may have stopped.
    if faulty {
        let fault = tortalk_mesh::Input::PeerFault { link };
        let _ended = links.to_engine.send(NetEvent::Mesh(fault)).await;
    }
    let _ended = links.to_engine.send(NetEvent::LinkDown { link }).await;
}

impl Driver {
    async fn run(
        mut self,
        mut ticket: Option<HandshakeSlot>,
        up: Option<oneshot::Sender<Result<PeerAuth, DialError>>>,
        lease: Option<&Lease>,
    ) {
        let authenticated = tokio::select! {
            authenticated = self.authenticate() => authenticated,
            () = evicted(&mut ticket) => Err(DialError::TurnedAway),
            () = revoked(lease) => {
                self.stream.abort_on_close();
                Err(DialError::Stopping)
            }
        };
        let peer = match authenticated {
            Ok(peer) => peer,
            Err(error) => {
                tracing::debug!(link = self.id.0, %error, "link setup failed");
                up.map(|up| up.send(Err(error)));
                return self.stream.close(lease);
            }
        };
        drop(ticket);
        if let (Transport::Address(from), true) = (self.way, self.connection.link().is_pool()) {
            self.way = Transport::Pool(from);
        }
        let (orders, mut from_engine) = mpsc::unbounded_channel();
        self.report_link_up(peer, orders).await;
        up.map(|up| up.send(Ok(peer)));
        let mut network = self.links.egress().network_changes();
        let is_path_bound = lease.is_none() || matches!(self.way, Transport::Punched(_));
        let (egress, is_over_tor) = (Arc::clone(self.links.egress()), lease.is_none());
        let end = tokio::select! {
            biased;
            () = revoked(lease) => CloseMode::Silent,
            // A shared Tor keeps the stream open although its circuit is broken, and QUIC would
            // notice a lost mapping only at its idle timeout.
            // req: TOR-69
            Ok(()) = network.changed(), if is_path_bound => CloseMode::Now,
            () = egress.onion_links_withdrawn(), if is_over_tor => CloseMode::Now,
            end = self.run_established(&mut from_engine) => end,
        };
        // Transfers and calls move to another route while the socket is flushed.
        (self.files, self.calls) = (None, None);
        if let CloseMode::Silent = end {
            tracing::info!(link = self.id.0, "closing a link that is no longer permitted");
            self.stream.abort_on_close();
            let Self { links, id, stream, handing, .. } = self;
            drop(stream);
            return report_link_down(&links, id, handing, false).await;
        }
        report_link_down(&self.links, self.id, self.handing.take(), self.faulty).await;
        if let CloseMode::Flush = end {
            let _slow = tokio::time::timeout(FLUSH_MAX, self.flush()).await;
        }
        self.stream.close(lease);
    }

    /// Runs the handshake, bounded by the link state machine's timeout.
    async fn authenticate(&mut self) -> Result<PeerAuth, DialError> {
        let mut buffer = vec![0; FIRST_READ_BYTES];
        let mut moves = self.links.clock.subscribe_jumps();
        let (slow, mut is_reported) = (tokio::time::sleep(SLOW_HANDSHAKE), false);
        tokio::pin!(slow);
        loop {
            let deadline = self.connection.poll(self.links.clock.mono()).map_err(dial_error)?;
            let deadline = self.links.clock.instant(deadline);
            let writing = !self.connection.output().is_empty();
            tokio::select! {
                written = self.stream.write(self.connection.output()), if writing => {
                    let written = written.map_err(|error| DialError::NotReached(error.kind()))?;
                    self.connection.advance(written, self.links.clock.mono());
                }
                read = self.stream.read(&mut buffer) => {
                    let read = read.unwrap_or(0);
                    if read == 0 {
                        return Err(DialError::TurnedAway);
                    }
                    let now = self.links.clock.mono();
                    if let Err(error) = self.connection.receive(&buffer[..read], now) {
                        // The only output that can be pending for an unauthenticated peer is a
                        // version list.
                        let _slow = tokio::time::timeout(FLUSH_MAX, self.flush()).await;
                        return Err(dial_error(error));
                    }
                }
                () = sleep_until(deadline.into()) => {
                    self.connection.tick(self.links.clock.mono()).map_err(dial_error)?;
                }
                () = &mut slow, if !is_reported => {
                    is_reported = true;
                    if let Transport::Address(peer) = self.way
                        && !self.connection.link().is_pool()
                    {
                        let input = Input::SlowHandshake { ip: peer.ip() };
                        let _stopped = self.links.to_engine.send(NetEvent::Mesh(input)).await;
                    }
                }
                Ok(()) = moves.changed() => {}
                () = self.links.stopping() => return Err(DialError::Stopping),
            }
            if let Some(peer) = self.connection.take_peer() {
                return Ok(peer);
            }
        }
    }

    async fn report_link_up(&mut self, peer: PeerAuth, orders: LinkCommandSender) {
        let handshake_hash = *self.connection.link().handshake_hash().expect("it is through");
        let statements = self.connection.link().peer_statements().to_vec();
        if !statements.is_empty() {
            let input = Input::Succession { identity: peer.identity, statements };
            let _stopped = self.links.to_engine.send(NetEvent::Mesh(input)).await;
        }
        let up = NetEvent::LinkUp {
            link: self.id,
            orders,
            own: self.own,
            role: self.connection.link().role(),
            peer: tortalk_mesh::PeerAuth {
                identity: peer.identity,
                device_id: peer.device_id,
                instance_id: peer.instance_id,
            },
            handshake_hash,
            way: self.way,
        };
        // If the engine has stopped, the closed command channel reports it.
        let _stopped = self.links.to_engine.send(up).await;
    }

    /// Runs an established link until it closes.
    async fn run_established(
        &mut self,
        orders: &mut mpsc::UnboundedReceiver<LinkCommand>,
    ) -> CloseMode {
        let mut buffer = vec![0; READ_BYTES];
        let mut moves = self.links.clock.subscribe_jumps();
        self.deliver_frames();
        let (links, own) = (Arc::clone(&self.links), self.stream.local_ip());
        let cut_off = async {
            match own {
                Some(own) => links.address_removed(own).await,
                None => std::future::pending().await,
            }
        };
        tokio::pin!(cut_off);
        loop {
            // Keepalives wake this loop often enough.
            if self.is_idle() {
                self.connection.close(ByeReason::Unspecified);
                return CloseMode::Flush;
            }
            let deadline = match self.connection.poll(self.links.clock.mono()) {
                Ok(deadline) => self.links.clock.instant(deadline),
                Err(reason) => return self.on_close(reason),
            };
            let writing = !self.connection.output().is_empty();
            let reading = self.handing.is_none();
            let has_room = self.connection.has_room_for_pieces();
            tokio::select! {
                biased;
                order = orders.recv() => {
                    if let Some(end) = self.execute_commands(order, orders) {
                        return end;
                    }
                }
                written = self.stream.write(self.connection.output()), if writing => {
                    let Ok(written) = written else { return CloseMode::Now };
                    self.connection.advance(written, self.links.clock.mono());
                }
                () = delivery_done(&mut self.handing) => {
                    self.handing = None;
                }
                Ok(()) = moves.changed() => {}
                () = &mut cut_off => {
                    tracing::info!(link = self.id.0, "the link's address no longer exists");
                    return CloseMode::Now;
                }
                // Before reading, so that a stream of pieces cannot hold back our requests.
                frames = next_frames(&mut self.files, has_room) => {
                    self.last_frame = self.links.clock.mono();
                    frames.into_iter().for_each(|frame| self.connection.send(&frame.into()));
                }
                read = self.stream.read(&mut buffer), if reading => {
                    match read {
                        Ok(0) => return CloseMode::Flush,
                        Ok(read) => {
                            if let Some(end) = self.received(&buffer[..read]) {
                                return end;
                            }
                            let is_in_piece = self.connection.link().partial_piece_bytes() > 0;
                            if read == READ_BYTES && is_in_piece {
                                buffer.resize(BULK_READ_BYTES, 0);
                            }
                        }
                        Err(_) => return CloseMode::Now,
                    }
                }
                () = sleep_until(deadline.into()) => {
                    // A kernel reports room only when much of its buffer is free, which takes
                    // minutes on a slow path.
                    if let Some(written) = self.stream.write_now(self.connection.output()) {
                        self.connection.advance(written, self.links.clock.mono());
                    }
                    if let Err(reason) = self.connection.tick(self.links.clock.mono()) {
                        return self.on_close(reason);
                    }
                }
            }
        }
    }

    /// Returns true if the link only costs keepalives, and is not worth them.
    // req: TOR-70
    fn is_idle(&self) -> bool {
        let idle_max = match self.way {
            Transport::Onion if *self.links.save_data.borrow() => ONION_IDLE_MAX,
            Transport::Punched(_) => LINK_IDLE_MAX,
            _ => return false,
        };
        self.links.clock.mono().since(self.last_frame) >= idle_max
    }

    /// Executes all queued commands from the engine.
    fn execute_commands(
        &mut self,
        first: Option<LinkCommand>,
        orders: &mut mpsc::UnboundedReceiver<LinkCommand>,
    ) -> Option<CloseMode> {
        let mut order = first;
        loop {
            match order {
                Some(LinkCommand::Admit) => {
                    if let Err(reason) = self.admit() {
                        return Some(self.on_close(reason));
                    }
                }
                Some(LinkCommand::Send(frames)) => {
                    self.last_frame = self.links.clock.mono();
                    frames.iter().for_each(|frame| self.connection.send(frame));
                }
                Some(LinkCommand::Files(port)) => {
                    self.files = Some(port);
                    self.deliver_file_frames();
                }
                Some(LinkCommand::Calls(port)) => self.calls = Some(port),
                Some(LinkCommand::SendCall(data)) => {
                    self.last_frame = self.links.clock.mono();
                    self.connection.send_call_data(data, self.last_frame);
                }
                Some(LinkCommand::Drop) => return Some(CloseMode::Now),
                Some(LinkCommand::Close(reason)) => {
                    self.connection.close(reason);
                    return Some(CloseMode::Flush);
                }
                // The engine has dropped this link.
                None => return Some(CloseMode::Flush),
            }
            match orders.try_recv() {
                Ok(next) => order = Some(next),
                Err(mpsc::error::TryRecvError::Empty) => return None,
                Err(mpsc::error::TryRecvError::Disconnected) => order = None,
            }
        }
    }

    fn admit(&mut self) -> Result<(), CloseReason> {
        let waiting = self.stream.has_input();
        // Any early byte is a fault, so its value does not matter.
        // req: LNK-32
        let unread: &[u8] = if waiting { &[0] } else { &[] };
        self.connection.admit(unread, self.links.clock.mono())
    }

    fn received(&mut self, bytes: &[u8]) -> Option<CloseMode> {
        let result = self.connection.receive(bytes, self.links.clock.mono());
        self.deliver_frames();
        result.err().map(|reason| self.on_close(reason))
    }

    fn on_close(&mut self, reason: CloseReason) -> CloseMode {
        match reason {
            CloseReason::Aged | CloseReason::Ended => {}
            CloseReason::Stalled => tracing::info!(link = self.id.0, "{reason}"),
            error => tracing::info!(link = self.id.0, %error, "link closed"),
        }
        self.faulty = reason.is_peer_fault();
        if reason.allows_flush() { CloseMode::Flush } else { CloseMode::Now }
    }

    /// Starts delivering the decoded frames to the engine.
    fn deliver_frames(&mut self) {
        let received = self.connection.take_frames();
        self.deliver_file_frames();
        if let Some(CallPort(deliver)) = &mut self.calls {
            self.connection.take_call_data().for_each(|data| deliver(&data));
        }
        let Some(received) = received else { return };
        self.last_frame = self.links.clock.mono();
        let (frames, weight) = (received.frames, received.bytes.clamp(1, WAITING_BYTES_MAX));
        let (links, link) = (Arc::clone(&self.links), self.id);
        self.handing = Some(Box::pin(async move {
            let permits = u32::try_from(weight).expect("less than the room there is");
            let room = Arc::clone(&links.queue_permits).acquire_many_owned(permits).await;
            let room = room.expect("the semaphore is never closed");
            // If the engine has stopped, the closed command channel reports it.
            let _stopped =
                links.to_engine.send(NetEvent::Frames { link, frames, weight, _room: room }).await;
        }));
    }

    fn deliver_file_frames(&mut self) {
        let Some(port) = &mut self.files else { return };
        let frames = self.connection.take_file_frames();
        let partial_bytes = self.connection.link().partial_piece_bytes();
        if !frames.is_empty() || partial_bytes > 0 {
            self.last_frame = self.links.clock.mono();
            port.deliver(frames, partial_bytes);
        }
    }

    /// Writes the remaining output, shuts down the write side and reads until EOF. Closing with
    /// unread data would make the kernel discard what was written.
    async fn flush(&mut self) {
        let left = self.connection.take_output();
        if self.stream.finish(&left).await.is_ok() {
            let mut unread = vec![0; FIRST_READ_BYTES];
            while self.stream.read(&mut unread).await.is_ok_and(|read| read > 0) {}
        }
    }
}

/// Waits for eviction. Stays pending without a ticket.
async fn evicted(ticket: &mut Option<HandshakeSlot>) {
    match ticket {
        Some(ticket) => ticket.evicted().await,
        None => core::future::pending().await,
    }
}

/// Waits for the lease to be revoked. Stays pending without a lease.
async fn revoked(lease: Option<&Lease>) {
    match lease {
        Some(lease) => lease.revoked().await,
        None => core::future::pending().await,
    }
}

/// Waits for the pending delivery. Stays pending if there is none.
async fn delivery_done(handing: &mut Option<PendingDelivery>) {
    match handing {
        Some(handing) => handing.await,
        None => core::future::pending().await,
    }
}

const fn dial_error(reason: CloseReason) -> DialError {
    let (CloseReason::Rejected(error) | CloseReason::TimedOut(error)) = reason else {
        return DialError::TurnedAway;
    };
    match error {
        LinkError::NoCommonVersion { .. } => DialError::Version,
        LinkError::SelfDial => DialError::Yourself,
        LinkError::Unrecognised => DialError::Unrecognised,
        LinkError::Timeout => DialError::TurnedAway,
        _ => DialError::NotANode,
    }
}
