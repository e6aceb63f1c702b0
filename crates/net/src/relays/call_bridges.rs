//! The client of a relay's call bridges (spec/call-bridges.md). Each bridge has a task and a
//! connection of its own, which is opened by the same rules as one for envelopes.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tokio_stream::StreamExt as _;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Request;
use tortalk_api::protocol::CallRoute;
use tortalk_call::{BridgeFailure, BridgeTarget, Side};
use tortalk_keys::relay::RelayAddress;
pub use tortalk_relay_client::call_bridge::BridgeEvent;
use tortalk_relay_client::call_bridge::{self, BridgeReader, METHOD};
use tortalk_relay_client::{Response, Status, code};

use super::bulk::CloseGuard;
use super::isolation::{LaneState, Purpose, StreamKey};
use super::names::OnionAttempts;
use super::open::{RelayChannel, Traffic};
use super::target::RelayTarget;
use super::{RelayContext, Relays, calls};

/// A packet that could not be sent for this long would only delay the following ones.
const UNSENT_MAX: Duration = Duration::from_millis(400);
/// More packets than a call has in that time.
const QUEUED_MAX: usize = 32;

/// Opens call bridges at any relay.
#[derive(Clone)]
pub struct CallBridges {
    context: Arc<RelayContext>,
    runtime: tokio::runtime::Handle,
    /// The node waits for the tasks that hold it before it stops.
    alive: mpsc::WeakSender<()>,
}

/// One side of a bridge. On drop it closes after what was sent, or abandons the attempt.
pub struct CallBridge {
    packets: mpsc::Sender<Packet>,
    _close_on_drop: oneshot::Sender<()>,
}

/// The relay, the stream key and the encoded first request of a bridge.
pub(super) struct Meeting {
    pub(super) relay: RelayAddress,
    pub(super) key: StreamKey,
    pub(super) request: Vec<u8>,
}

type Packet = (Instant, Vec<u8>);

/// A connection on which the relay has proved its key. It closes at once on drop.
struct Connection {
    opened: RelayChannel,
    _close_on_drop: oneshot::Sender<()>,
}

/// The work of one bridge.
struct BridgeTask {
    context: Arc<RelayContext>,
    relay: Arc<RelayTarget>,
    /// The password and the attempts at the onion service, if the path is through Tor.
    tor: Option<Arc<Mutex<LaneState>>>,
}

impl Relays {
    /// Returns a client for call bridges, under the same routing and TLS policies.
    pub fn call_bridges(&self) -> CallBridges {
        let (context, runtime) = (Arc::clone(&self.common), self.runtime.clone());
        CallBridges { context, runtime, alive: self.alive.downgrade() }
    }
}

impl CallBridges {
    /// Starts to open a bridge. A task calls `report` with each event and the bridge's kind, and
    /// may still do so shortly after the bridge is dropped.
    pub fn open(
        &self,
        target: BridgeTarget,
        report: impl Fn(BridgeEvent, CallRoute) + Send + Sync + 'static,
    ) -> CallBridge {
        let purpose = if target.side == Side::Callee { Purpose::Own } else { Purpose::Deposit };
        let key = StreamKey { purpose, mailbox: target.mailbox };
        let request = call_bridge::encode_open(&target);
        self.start(Meeting { relay: target.relay, key, request }, report)
    }

    pub(super) fn start(
        &self,
        meeting: Meeting,
        report: impl Fn(BridgeEvent, CallRoute) + Send + Sync + 'static,
    ) -> CallBridge {
        let ((packets, queued), (close_on_drop, dropped)) =
            (mpsc::channel(QUEUED_MAX), oneshot::channel());
        let (context, alive) = (Arc::clone(&self.context), self.alive.upgrade());
        self.runtime.spawn(async move {
            let named = meeting.relay.authority();
            let through_tor = context.dialler.is_through_tor(&named);
            let kind = if through_tor { CallRoute::Tor } else { CallRoute::Relay };
            let task = BridgeTask::new(Arc::clone(&context), &meeting, through_tor);
            let run = task.run(meeting.request, queued, dropped, |event| report(event, kind));
            let failure = tokio::select! {
                biased;
                // req: CAL-14
                () = context.dialler.path_changed(&named, through_tor) => BridgeFailure::Temporary,
                failure = run => failure,
            };
            report(BridgeEvent::Closed(failure), kind);
            drop(alive);
        });
        CallBridge { packets, _close_on_drop: close_on_drop }
    }
}

impl CallBridge {
    /// Sends a join or a packet, or drops it if the connection is congested.
    pub fn send(&self, data: Vec<u8>) {
        let _dropped = self.packets.try_send((Instant::now(), data));
    }
}

impl BridgeTask {
    fn new(context: Arc<RelayContext>, meeting: &Meeting, through_tor: bool) -> Self {
        let is_own = meeting.key.purpose == Purpose::Own;
        // The lane's circuit is ready, and the relay already ties it to this mailbox.
        // req: BRG-15
        let (relay, lane) = context.lanes.find(&meeting.relay, meeting.key).unwrap_or_else(|| {
            let lane = LaneState::new(&context.tor_timeouts, OnionAttempts::default());
            let relay = RelayTarget::new(&context, meeting.relay.clone(), is_own);
            (Arc::new(relay), Arc::new(Mutex::new(lane)))
        });
        Self { context, relay, tor: through_tor.then_some(lane) }
    }

    async fn run(
        &self,
        request: Vec<u8>,
        queued: mpsc::Receiver<Packet>,
        mut dropped: oneshot::Receiver<()>,
        report: impl Fn(BridgeEvent),
    ) -> BridgeFailure {
        let connection = tokio::select! {
            biased;
            _ = &mut dropped => return BridgeFailure::Temporary,
            connected = self.connect() => match connected {
                Ok(connection) => connection,
                Err(failure) => return failure,
            },
        };
        let lane = self.tor.as_ref();
        let expiry = lane.map(|it| it.lock().unwrap_or_else(PoisonError::into_inner).expires_at());
        let flushed = async {
            let _dropped = dropped.await;
            // The requests have ended too, and the relay answers that once it has read them all.
            sleep(self.context.timeouts_for(self.tor.is_some()).close).await;
        };
        tokio::select! {
            failure = self.exchange(&connection, request, queued, report) => return failure,
            () = flushed => {}
            // req: TOR-17
            () = sleep_until(expiry.unwrap_or_else(Instant::now)), if expiry.is_some() => {}
        }
        BridgeFailure::Temporary
    }

    /// Connects to the process of the relay that has its bridges.
    // req: BRG-14
    async fn connect(&self) -> Result<Connection, BridgeFailure> {
        let known = self.context.admissions.call_port(&self.relay.address.authority());
        // Only the usual port can tell that the known one is out of date.
        if known.is_some()
            && let Ok(connection) = self.connect_to(known).await
            && call_bridge::port(&connection.opened.relay)?.is_none_or(|port| Some(port) == known)
        {
            return Ok(connection);
        }
        let usual = self.connect_to(None).await?;
        let Some(port) = call_bridge::port(&usual.opened.relay)? else { return Ok(usual) };
        drop(usual);
        self.connect_to(Some(port)).await
    }

    async fn connect_to(&self, port: Option<u16>) -> Result<Connection, BridgeFailure> {
        let (context, named) = (&self.context, self.relay.address.authority());
        let (guard, close_on_drop) = CloseGuard::new(context, named, self.tor.is_some());
        let traffic = Traffic::Call(guard, port);
        let opened = match &self.tor {
            Some(lane) => self.relay.open_through_tor_for(context, lane, traffic).await,
            None => self.relay.open_directly(context, traffic).await,
        };
        let opened = opened.map_err(|_| BridgeFailure::Temporary)?;
        Ok(Connection { opened, _close_on_drop: close_on_drop })
    }

    /// Runs the call until it ends.
    async fn exchange(
        &self,
        connection: &Connection,
        request: Vec<u8>,
        queued: mpsc::Receiver<Packet>,
        report: impl Fn(BridgeEvent),
    ) -> BridgeFailure {
        let packets = ReceiverStream::new(queued).filter_map(|(since, data): Packet| {
            (since.elapsed() < UNSENT_MAX).then(|| call_bridge::encode_data(data))
        });
        let requests = tokio_stream::once(request).chain(packets);
        let opening =
            calls::open(connection.opened.channel.clone(), METHOD, Request::new(requests));
        let first = async {
            let mut responses = opening.await?;
            Ok((responses.message().await?, responses))
        };
        let limit = self.context.timeouts_for(self.tor.is_some()).proof;
        let Ok(first) = timeout(limit, first).await else { return BridgeFailure::Temporary };
        let (mut next, mut responses) = match first {
            Ok((first, responses)) => (Ok(first), Some(responses)),
            Err(status) => (Err(status), None),
        };
        let mut reader = BridgeReader::default();
        loop {
            let response = match &next {
                Ok(Some(bytes)) => Response::Message(bytes),
                Ok(None) => Response::Status(Status::new(code::OK, None)),
                Err(status) => calls::convert_status(status),
            };
            match reader.read(response) {
                Some(BridgeEvent::Closed(failure)) => return failure,
                event => event.into_iter().for_each(&report),
            }
            let Some(responses) = &mut responses else { return BridgeFailure::Temporary };
            // A relay's flood must not keep this task from noticing that it should end.
            tokio::task::coop::consume_budget().await;
            next = responses.message().await;
        }
    }
}
