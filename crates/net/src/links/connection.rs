//! One connection: a socket, a link machine and the way to the engine.

use std::future::Future;
use std::io;
use std::mem::MaybeUninit;
use std::pin::Pin;
use std::sync::Arc;
use std::time::{Duration, Instant};

use socket2::SockRef;
use tokio::io::AsyncWriteExt as _;
use tokio::sync::{mpsc, oneshot};
use tokio::time::sleep_until;
use tortalk_link::{Link, LinkError, LinkEvent, PeerAuth};
use tortalk_mesh::{Audience, LinkId, Way};
use tortalk_model::InstanceId;
use tortalk_model::limits::{AUTH_TIMEOUT, AUTH_TIMEOUT_OVER_TOR};
use tortalk_profile::entropy::OsEntropy;
use tortalk_tor::socks::Stream;
use tortalk_wire::frame::Frame;
use tortalk_wire::{Bye, ByeReason};

use super::guard::Ticket;
use super::{DialError, LinkOrder, Links, Orders, WAITING_BYTES_MAX};
use crate::egress::{Connected, Lease, cut};
use crate::event::NetEvent;

/// Read at once from somebody who is not known yet.
const FIRST_READ_BYTES: usize = 2 * 1024;
/// Read at once from a peer.
const READ_BYTES: usize = 64 * 1024;
/// Waiting for a peer that does not read: more is not kept.
const OUTPUT_BYTES_MAX: usize = 16 * 1024 * 1024;
/// What is queued when a link is closed gets this long to leave.
const FLUSH_MAX: Duration = Duration::from_secs(2);

/// Starts a connection that came in.
pub(super) fn accept(links: &Arc<Links>, connected: Connected, way: Way, ticket: Ticket) {
    let (me, within) = (links.me(), auth_within(&connected));
    let own = me.instance_id;
    let link = Link::responder(me, within, links.clock.mono(), &mut OsEntropy)
        .known_to(&links.acquaintances(), &mut OsEntropy);
    start(links, connected, way, (own, link), Some(ticket), None);
}

/// Starts a connection that was dialled; `up` learns what becomes of it.
pub(super) fn initiate(
    links: &Arc<Links>,
    connected: Connected,
    way: Way,
    audience: Audience,
    up: oneshot::Sender<Result<PeerAuth, DialError>>,
) {
    let (me, within) = (links.me(), auth_within(&connected));
    let own = me.instance_id;
    let mut link = Link::initiator(me, within, links.clock.mono(), &mut OsEntropy);
    if audience == Audience::Contacts {
        link = link.shown_to(links.acquaintances());
    }
    start(links, connected, way, (own, link), None, Some(up));
}

/// Tor's circuits are slow to answer.
pub(super) const fn auth_within(connected: &Connected) -> Duration {
    // req: TOR-51
    if connected.lease.is_none() {
        return AUTH_TIMEOUT_OVER_TOR;
    }
    AUTH_TIMEOUT
}

fn start(
    links: &Arc<Links>,
    connected: Connected,
    way: Way,
    (own, link): (InstanceId, Link),
    ticket: Option<Ticket>,
    up: Option<oneshot::Sender<Result<PeerAuth, DialError>>>,
) {
    let Some(token) = links.token() else { return };
    let Connected { stream, lease } = connected;
    let connection = Connection {
        links: Arc::clone(links),
        id: links.next_id(),
        stream,
        own,
        link,
        way,
        out: Vec::new(),
        written: 0,
        progress: Instant::now(),
        unclaimed: 0,
        handing: None,
        faulty: false,
    };
    tokio::spawn(async move {
        connection.run(ticket, up, lease.as_ref()).await;
        // The socket is closed by now, so that its place is free.
        drop(lease);
        drop(token);
    });
}

type Handing = Pin<Box<dyn Future<Output = ()> + Send>>;

struct Connection {
    links: Arc<Links>,
    id: LinkId,
    stream: Stream,
    /// What we are called on it.
    own: InstanceId,
    link: Link,
    way: Way,
    /// Bytes for the socket, and how many of them it has taken.
    out: Vec<u8>,
    written: usize,
    progress: Instant,
    /// Bytes read since the last that the engine was given.
    unclaimed: usize,
    /// What is on its way to the engine; nothing is read meanwhile.
    handing: Option<Handing>,
    /// The peer sent what is no frame.
    faulty: bool,
}

/// How a connection ends.
enum End {
    /// What is in the output may still leave.
    Flush,
    /// At once.
    Now,
    /// At once, and without another packet.
    Cut,
}

/// Tells the engine that a link has ended.
async fn tell_end(links: &Links, link: LinkId, handing: Option<Handing>, faulty: bool) {
    // Frames that came before the end count, and the end comes after them.
    if let Some(handing) = handing {
        handing.await;
    }
    // An engine that is gone needs no word of it.
    if faulty {
        let fault = tortalk_mesh::Input::PeerFault { link };
        let _ended = links.to_engine.send(NetEvent::Mesh(fault)).await;
    }
    let _ended = links.to_engine.send(NetEvent::LinkDown { link }).await;
}

impl Connection {
    async fn run(
        mut self,
        mut ticket: Option<Ticket>,
        up: Option<oneshot::Sender<Result<PeerAuth, DialError>>>,
        lease: Option<&Lease>,
    ) {
        let authenticated = tokio::select! {
            authenticated = self.authenticate() => authenticated,
            () = evicted(&mut ticket) => Err(DialError::TurnedAway),
            () = revoked(lease) => {
                cut(&SockRef::from(&self.stream));
                Err(DialError::Stopping)
            }
        };
        let peer = match authenticated {
            Ok(peer) => peer,
            Err(error) => {
                tracing::debug!(link = self.id.0, %error, "link setup failed");
                up.map(|up| up.send(Err(error)));
                return;
            }
        };
        drop(ticket);
        let (orders, mut from_engine) = mpsc::unbounded_channel();
        self.hand_over_up(peer, orders).await;
        up.map(|up| up.send(Ok(peer)));
        let end = tokio::select! {
            biased;
            () = revoked(lease) => End::Cut,
            end = self.converse(&mut from_engine) => end,
        };
        if let End::Cut = end {
            tracing::info!(link = self.id.0, "closing a link that is no longer permitted");
            cut(&SockRef::from(&self.stream));
            let Self { links, id, stream, handing, .. } = self;
            drop(stream);
            return tell_end(&links, id, handing, false).await;
        }
        tell_end(&self.links, self.id, self.handing.take(), self.faulty).await;
        if let End::Flush = end {
            let _slow = tokio::time::timeout(FLUSH_MAX, self.flush()).await;
        }
    }

    /// Runs the handshake. Ends within the time that the link machine allows.
    async fn authenticate(&mut self) -> Result<PeerAuth, DialError> {
        let mut buffer = vec![0; FIRST_READ_BYTES];
        let mut moves = self.links.clock.moves();
        loop {
            self.refill();
            let deadline = self.links.clock.instant(self.link.next_deadline().unwrap_or_default());
            let writing = !self.out.is_empty();
            tokio::select! {
                ready = self.stream.writable(), if writing => {
                    ready.map_err(|error| DialError::NotReached(error.kind()))?;
                    self.write().map_err(|error| DialError::NotReached(error.kind()))?;
                }
                ready = self.stream.readable() => {
                    ready.map_err(|error| DialError::NotReached(error.kind()))?;
                    let read = match self.stream.try_read(&mut buffer) {
                        Ok(read) => read,
                        Err(error) if error.kind() == io::ErrorKind::WouldBlock => continue,
                        Err(_) => 0,
                    };
                    if read == 0 {
                        return Err(DialError::TurnedAway);
                    }
                    let now = self.links.clock.mono();
                    if let Err(error) = self.link.receive(&buffer[..read], now) {
                        // A version list is all that may be waiting for a stranger.
                        let _slow = tokio::time::timeout(FLUSH_MAX, self.flush()).await;
                        return Err(dial_error(error));
                    }
                    self.unclaimed = read;
                }
                () = sleep_until(deadline.into()) => {
                    self.link.tick(self.links.clock.mono()).map_err(dial_error)?;
                }
                Ok(()) = moves.changed() => {}
                () = self.links.stopping() => return Err(DialError::Stopping),
            }
            match self.link.next_event() {
                Some(LinkEvent::Authenticated(peer)) => return Ok(peer),
                Some(LinkEvent::Frame(_)) | None => {}
            }
        }
    }

    async fn hand_over_up(&mut self, peer: PeerAuth, orders: Orders) {
        let handshake_hash = *self.link.handshake_hash().expect("it is through");
        let up = NetEvent::LinkUp {
            link: self.id,
            orders,
            own: self.own,
            role: self.link.role(),
            peer: tortalk_mesh::PeerAuth {
                identity: peer.identity,
                device_id: peer.device_id,
                instance_id: peer.instance_id,
            },
            handshake_hash,
            way: self.way,
        };
        // A closed channel shows again as orders that never come.
        let _stopped = self.links.to_engine.send(up).await;
    }

    /// Everything between a link's beginning and its end.
    async fn converse(&mut self, orders: &mut mpsc::UnboundedReceiver<LinkOrder>) -> End {
        let mut buffer = vec![0; READ_BYTES];
        let mut moves = self.links.clock.moves();
        self.hand_over_frames();
        self.progress = Instant::now();
        let (links, own) = (Arc::clone(&self.links), self.stream.local_ip());
        let cut_off = async {
            match own {
                Some(own) => links.gone(own).await,
                None => std::future::pending().await,
            }
        };
        tokio::pin!(cut_off);
        loop {
            let waiting = self.out.len() - self.written + self.link.output_len();
            self.refill();
            if waiting > OUTPUT_BYTES_MAX {
                tracing::info!(link = self.id.0, "the peer is not reading");
                return End::Now;
            }
            // A link that has ended by itself has no deadline.
            let Some(deadline) = self.link.next_deadline() else { return End::Flush };
            let mut deadline = self.links.clock.instant(deadline);
            let writing = !self.out.is_empty();
            if writing {
                deadline = deadline.min(self.progress + self.links.stall_max);
            }
            let reading = self.handing.is_none();
            tokio::select! {
                biased;
                order = orders.recv() => {
                    if let Some(end) = self.obey(order, orders) {
                        return end;
                    }
                }
                ready = self.stream.writable(), if writing => {
                    if ready.and_then(|()| self.write()).is_err() {
                        return End::Now;
                    }
                }
                () = handed(&mut self.handing) => {
                    self.handing = None;
                }
                Ok(()) = moves.changed() => {}
                () = &mut cut_off => {
                    tracing::info!(link = self.id.0, "the link's address no longer exists");
                    return End::Now;
                }
                ready = self.stream.readable(), if reading => {
                    match ready.and_then(|()| self.stream.try_read(&mut buffer)) {
                        Ok(0) => return End::Flush,
                        Ok(read) => {
                            if let Some(end) = self.received(&buffer[..read]) {
                                return end;
                            }
                        }
                        Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                        Err(_) => return End::Now,
                    }
                }
                () = sleep_until(deadline.into()) => {
                    if writing && self.progress.elapsed() >= self.links.stall_max {
                        tracing::info!(link = self.id.0, "the peer is not reading");
                        return End::Now;
                    }
                    match self.link.tick(self.links.clock.mono()) {
                        Ok(()) => {}
                        Err(LinkError::Aged) => {
                            self.link.send(&Frame::Bye(Bye { reason: ByeReason::Age }));
                            return End::Flush;
                        }
                        Err(error) => {
                            tracing::info!(link = self.id.0, %error, "link closed");
                            return End::Now;
                        }
                    }
                }
            }
        }
    }

    /// Does what the engine says, all of it that is there.
    fn obey(
        &mut self,
        first: Option<LinkOrder>,
        orders: &mut mpsc::UnboundedReceiver<LinkOrder>,
    ) -> Option<End> {
        let mut order = first;
        loop {
            match order {
                Some(LinkOrder::Admit) => {
                    if let Some(end) = self.judge_early_bytes() {
                        return Some(end);
                    }
                    self.link.admit();
                }
                Some(LinkOrder::Send(frames)) => {
                    frames.iter().for_each(|frame| self.link.send(frame));
                }
                Some(LinkOrder::Drop) => return Some(End::Now),
                Some(LinkOrder::Close(reason)) => {
                    self.link.send(&Frame::Bye(Bye { reason }));
                    return Some(End::Flush);
                }
                // The engine has forgotten this link.
                None => return Some(End::Flush),
            }
            match orders.try_recv() {
                Ok(next) => order = Some(next),
                Err(mpsc::error::TryRecvError::Empty) => return None,
                Err(mpsc::error::TryRecvError::Disconnected) => order = None,
            }
        }
    }

    /// What waits in the socket when our `Auth` is due has come too early.
    fn judge_early_bytes(&mut self) -> Option<End> {
        // Asked of the socket itself: the runtime may not know yet that something is there.
        let mut first = [MaybeUninit::uninit()];
        let waiting = SockRef::from(&self.stream).peek(&mut first).is_ok_and(|len| len > 0);
        // req: LNK-32
        if waiting {
            return self.received(&[0]);
        }
        None
    }

    fn received(&mut self, bytes: &[u8]) -> Option<End> {
        self.unclaimed = self.unclaimed.saturating_add(bytes.len());
        let result = self.link.receive(bytes, self.links.clock.mono());
        self.hand_over_frames();
        let error = result.err()?;
        tracing::info!(link = self.id.0, %error, "link closed");
        self.faulty = matches!(error, LinkError::Frame(_) | LinkError::Peer(_));
        Some(End::Flush)
    }

    /// Puts the frames that are there on their way to the engine.
    fn hand_over_frames(&mut self) {
        let mut frames = Vec::new();
        while let Some(event) = self.link.next_event() {
            match event {
                LinkEvent::Frame(frame) => frames.push(frame),
                LinkEvent::Authenticated(_) => {}
            }
        }
        if frames.is_empty() {
            return;
        }
        let weight = core::mem::take(&mut self.unclaimed).clamp(1, WAITING_BYTES_MAX);
        let (links, link) = (Arc::clone(&self.links), self.id);
        self.handing = Some(Box::pin(async move {
            let permits = u32::try_from(weight).expect("less than the room there is");
            let room = Arc::clone(&links.room).acquire_many_owned(permits).await;
            let room = room.expect("the semaphore is never closed");
            // A closed channel shows again as orders that never come.
            let _stopped =
                links.to_engine.send(NetEvent::Frames { link, frames, weight, _room: room }).await;
        }));
    }

    fn refill(&mut self) {
        if self.out.is_empty() && self.link.has_output() {
            self.out = self.link.take_output();
            self.written = 0;
            self.progress = Instant::now();
        }
    }

    /// Writes what the socket takes now.
    fn write(&mut self) -> io::Result<()> {
        match self.stream.try_write(&self.out[self.written..]) {
            Ok(written) => {
                self.progress = Instant::now();
                self.written += written;
                if self.written == self.out.len() {
                    (self.out, self.written) = (Vec::new(), 0);
                }
                Ok(())
            }
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => Ok(()),
            Err(error) => Err(error),
        }
    }

    /// Writes everything that is left, says that no more comes, and reads until
    /// the peer has closed too: an unread byte would make the kernel take back
    /// what was written.
    async fn flush(&mut self) {
        let mut left = core::mem::take(&mut self.out).split_off(self.written);
        self.written = 0;
        left.extend(self.link.take_output());
        if self.stream.write_all(&left).await.is_err() || self.stream.shutdown().await.is_err() {
            return;
        }
        let mut unread = vec![0; FIRST_READ_BYTES];
        while self.stream.readable().await.is_ok() {
            match self.stream.try_read(&mut unread) {
                Ok(0) => return,
                Err(error) if error.kind() != io::ErrorKind::WouldBlock => return,
                Ok(_) | Err(_) => {}
            }
        }
    }
}

/// Never returns for a connection that holds no place.
async fn evicted(ticket: &mut Option<Ticket>) {
    match ticket {
        Some(ticket) => ticket.evicted().await,
        None => core::future::pending().await,
    }
}

/// Never returns for a connection that needs no leave.
async fn revoked(lease: Option<&Lease>) {
    match lease {
        Some(lease) => lease.revoked().await,
        None => core::future::pending().await,
    }
}

/// Never returns while nothing is on its way.
async fn handed(handing: &mut Option<Handing>) {
    match handing {
        Some(handing) => handing.await,
        None => core::future::pending().await,
    }
}

const fn dial_error(error: LinkError) -> DialError {
    match error {
        LinkError::NoCommonVersion { .. } => DialError::Version,
        LinkError::SelfDial => DialError::Yourself,
        LinkError::Unrecognised => DialError::Unrecognised,
        LinkError::Timeout => DialError::TurnedAway,
        _ => DialError::NotANode,
    }
}
