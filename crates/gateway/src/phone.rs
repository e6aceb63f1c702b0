//! One phone's WebSocket: joining, and the streams that it carries.

use std::collections::BTreeMap;
use std::net::{SocketAddr, SocketAddrV4};
use std::sync::Arc;
use std::time::{Duration, Instant};

use subtle::ConstantTimeEq as _;
use tokio::sync::{Semaphore, mpsc};
use tokio::task::JoinSet;
use tokio::time::timeout;
use tortalk_net::egress::lan::LanConnection;
use tortalk_webserver::{Bytes, WebSocket};
use tortalk_wire::gateway::{GATEWAY_VERSION, GatewayMessage, INITIAL_CREDIT_BYTES, JoinRefusal};

use crate::hub::{Hub, Membership, Notice, Target};
use crate::stream::{Chunk, Stream};
use crate::supervisor::{AddressSlots, Slot};

const JOIN_TIMEOUT: Duration = Duration::from_secs(10);
/// The time for a handshake permit and the connection together.
const DIAL_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum streams of one phone.
const STREAMS_MAX: usize = 192;
/// Maximum inbound TCP connections of one phone, in total and from one address, which may be
/// another gateway.
const INBOUND_MAX: usize = 96;
const INBOUND_PER_ADDRESS_MAX: usize = 40;
/// Maximum dials of one phone per second.
const DIALS_PER_S: u32 = 64;
/// Maximum bytes from one phone that wait for nodes: a window of pieces and one of envelopes.
const BUFFERED_BYTES_MAX: usize = 12 * 1024 * 1024;
/// The least that a message counts towards that.
const CHUNK_COST_MIN: usize = 256;
const NOTICES_MAX: usize = 512;
/// The buffer of a stream between two phones, in each direction.
const PIPE_BYTES: usize = 64 * 1024;

/// Serves a WebSocket. `visitor` is released once the phone has shown the secret.
pub(crate) async fn run(socket: WebSocket, hub: &Arc<Hub>, visitor: Slot) {
    let ((received, incoming), (outgoing, to_send)) = (mpsc::channel(4), mpsc::channel(16));
    let pump = socket.pump(received, to_send, GatewayMessage::Keepalive.to_bytes());
    // The pump ends the session by closing its channels, and sends a refusal before it ends.
    tokio::join!(pump, session(hub, incoming, outgoing, visitor));
}

async fn session(
    hub: &Arc<Hub>,
    mut incoming: mpsc::Receiver<Bytes>,
    outgoing: mpsc::Sender<Vec<u8>>,
    visitor: Slot,
) -> Option<()> {
    let first = timeout(JOIN_TIMEOUT, incoming.recv()).await.ok()??;
    let Ok(GatewayMessage::Join(version, secret)) = GatewayMessage::parse(&first) else {
        return None;
    };
    let refuse =
        async |reason| outgoing.send(GatewayMessage::Refused(reason).to_bytes()).await.ok();
    // req: WEB-05
    if !bool::from(secret.ct_eq(&*hub.secret)) {
        return refuse(JoinRefusal::Secret).await;
    }
    if version != GATEWAY_VERSION {
        return refuse(JoinRefusal::Version).await;
    }
    let (notify, mut notices) = mpsc::channel(NOTICES_MAX);
    let joined =
        hub.node.links.egress().listen_on_lan(&hub.interface, 0).ok().and_then(|listener| {
            let membership = hub.join(listener.port().ok()?, notify)?;
            Some((listener, membership))
        });
    let Some((listener, membership)) = joined else { return refuse(JoinRefusal::Full).await };
    drop(visitor);
    let mut phone = Phone {
        hub,
        membership,
        outgoing,
        streams: BTreeMap::new(),
        tasks: JoinSet::new(),
        last_inbound: 0,
        inbound: AddressSlots::default(),
        dials: (Instant::now(), 0),
        credit: Arc::new(Semaphore::new(INITIAL_CREDIT_BYTES as usize)),
        buffer: Arc::new(Semaphore::new(BUFFERED_BYTES_MAX)),
    };
    // req: WEB-16
    phone.send(GatewayMessage::Welcome(tortalk_model::IdentityKey::from_bytes([0; 32]))).await?;
    loop {
        tokio::select! {
            bytes = incoming.recv() => {
                phone.on_message(GatewayMessage::parse(&bytes?).ok()?).await?;
            }
            notice = notices.recv() => phone.on_notice(notice?).await?,
            connection = listener.accept() => phone.on_connection(connection?).await?,
            Some(Ok(id)) = phone.tasks.join_next() => phone.close(id).await?,
        }
    }
}

/// A phone that has joined. Its methods return `None` when the session has to end.
struct Phone<'a> {
    hub: &'a Arc<Hub>,
    membership: Membership<'a>,
    outgoing: mpsc::Sender<Vec<u8>>,
    streams: BTreeMap<u32, mpsc::UnboundedSender<Chunk>>,
    /// One for each stream, which returns its id.
    tasks: JoinSet<u32>,
    last_inbound: u32,
    inbound: AddressSlots<INBOUND_MAX, INBOUND_PER_ADDRESS_MAX>,
    /// The start of the current second, and the dials in it.
    dials: (Instant, u32),
    credit: Arc<Semaphore>,
    buffer: Arc<Semaphore>,
}

impl Phone<'_> {
    async fn on_message(&mut self, message: GatewayMessage<'_>) -> Option<()> {
        match message {
            GatewayMessage::Beacon(instance) => self.membership.request_beacon(instance),
            GatewayMessage::Open(id, _) if id % 2 == 0 || self.streams.contains_key(&id) => {
                return None;
            }
            GatewayMessage::Open(id, address) => return self.dial(id, address).await,
            GatewayMessage::Data(id, bytes) => {
                // Waiting for room would also hold up the credit that frees it.
                let cost = bytes.len().max(CHUNK_COST_MIN) as u32;
                match (self.streams.get(&id), Arc::clone(&self.buffer).try_acquire_many_owned(cost))
                {
                    (Some(stream), Ok(room)) => drop(stream.send((bytes.to_vec(), room))),
                    _ => return self.close(id).await,
                }
            }
            GatewayMessage::Close(id) => drop(self.streams.remove(&id)),
            GatewayMessage::Credit(bytes) => {
                let lent =
                    (INITIAL_CREDIT_BYTES as usize).saturating_sub(self.credit.available_permits());
                self.credit.add_permits(lent.min(bytes as usize));
            }
            GatewayMessage::Unknown => {}
            _ => return None,
        }
        Some(())
    }

    async fn dial(&mut self, id: u32, address: SocketAddrV4) -> Option<()> {
        if self.dials.0.elapsed() >= Duration::from_secs(1) {
            self.dials = (Instant::now(), 0);
        }
        self.dials.1 = self.dials.1.saturating_add(1);
        // req: WEB-09
        let is_allowed = self.dials.1 <= DIALS_PER_S && self.tasks.len() < STREAMS_MAX;
        let Some(target) = self.hub.target(address).filter(|_| is_allowed) else {
            return self.send(GatewayMessage::Close(id)).await;
        };
        let (stream, hub, own) = (self.stream(id), Arc::clone(self.hub), self.membership.address);
        self.spawn(id, async move {
            let (Target::Phone(_, handshakes) | Target::Node(handshakes)) = &target;
            // req: WEB-08
            let turn = timeout(DIAL_TIMEOUT, Arc::clone(handshakes).acquire_owned()).await;
            let turn = Some(turn.ok()?.ok()?);
            if let Target::Phone(notices, _) = target {
                let (ours, theirs) = tokio::io::duplex(PIPE_BYTES);
                notices.try_send(Notice::Stream(own, theirs)).ok()?;
                stream.run(ours, turn).await;
                return None;
            }
            let _counted = hub.connections.try_acquire().ok()?;
            let connecting = hub.node.links.egress().connect_on_lan(address.into());
            let connection = timeout(DIAL_TIMEOUT, connecting).await.ok()?.ok()?;
            connection.run(|node| stream.run(node, turn)).await;
            None
        });
        Some(())
    }

    async fn on_notice(&mut self, notice: Notice) -> Option<()> {
        match notice {
            Notice::Heard(address, instance) => {
                self.send(GatewayMessage::Heard(address, instance)).await
            }
            Notice::Stream(..) if self.tasks.len() >= STREAMS_MAX => Some(()),
            Notice::Stream(from, pipe) => {
                let stream = self.announce(from).await?;
                self.spawn(stream.id, async move {
                    stream.run(pipe, None).await;
                    None
                });
                Some(())
            }
        }
    }

    async fn on_connection(&mut self, connection: LanConnection) -> Option<()> {
        let counted = Arc::clone(&self.hub.connections).try_acquire_owned();
        let slot = self.inbound.admit(connection.peer().ip());
        if let (SocketAddr::V4(from), Ok(counted), Some(slot)) = (connection.peer(), counted, slot)
            && self.tasks.len() < STREAMS_MAX
        {
            let stream = self.announce(from).await?;
            self.spawn(stream.id, async move {
                connection.run(|node| stream.run(node, None)).await;
                drop((counted, slot));
                None
            });
        }
        Some(())
    }

    /// Tells the phone of an inbound stream.
    async fn announce(&mut self, from: SocketAddrV4) -> Option<Stream> {
        self.last_inbound = self.last_inbound.checked_add(2)?;
        self.send(GatewayMessage::Open(self.last_inbound, from)).await?;
        Some(self.stream(self.last_inbound))
    }

    fn stream(&mut self, id: u32) -> Stream {
        let (sender, from_phone) = mpsc::unbounded_channel();
        self.streams.insert(id, sender);
        Stream { id, from_phone, to_phone: self.outgoing.clone(), credit: Arc::clone(&self.credit) }
    }

    fn spawn(&mut self, id: u32, work: impl Future<Output = Option<()>> + Send + 'static) {
        self.tasks.spawn(async move {
            work.await;
            id
        });
    }

    /// Tells the phone that a stream has ended, unless it knows.
    async fn close(&mut self, id: u32) -> Option<()> {
        match self.streams.remove(&id) {
            Some(_) => self.send(GatewayMessage::Close(id)).await,
            None => Some(()),
        }
    }

    async fn send(&self, message: GatewayMessage<'_>) -> Option<()> {
        self.outgoing.send(message.to_bytes()).await.ok()
    }
}
