//! The call bridge service, which moves messages between its streams and the table.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::sync::{Notify, oneshot};
use tokio::time::timeout;
use tonic::{Request, Response, Status, Streaming};
use tortalk_model::MonoMillis;
use tortalk_rpc::admission::Operator;
use tortalk_rpc::call_bridges::{BRIDGE_OPEN_TIMEOUT, BridgeOpen, BridgeRequest, BridgeResponse};
use tortalk_rpc::v1::call_bridge_service_server::CallBridgeService;
use tortalk_rpc::v1::{JoinBridgeRequest, JoinBridgeResponse};

use super::outbox::{ClientGone, Outbox, Sender, outbox};
use super::{Relay, Shared, malformed, unavailable};
use crate::metrics::{add, set};
use crate::rules::call_bridges::{
    BridgeConfig, BridgeLimit, BridgeTable, StreamEvent, StreamId, is_stamped,
};
use crate::rules::limit::Limit;
use crate::rules::origin::Origin;
use crate::writer::Job;

type Requests = Streaming<JoinBridgeRequest>;

pub(super) struct CallBridges(Mutex<State>);

struct State {
    config: BridgeConfig,
    table: BridgeTable,
    /// Tells each stream's task that a message waits, or why the stream has ended.
    tasks: BTreeMap<StreamId, (Arc<Notify>, oneshot::Sender<StreamEvent>)>,
}

/// A stream's place in the table, which it leaves on drop.
struct Member {
    shared: Arc<Shared>,
    id: StreamId,
    readable: Arc<Notify>,
}

impl State {
    fn new(config: BridgeConfig) -> Self {
        Self { config, table: BridgeTable::new(config), tasks: BTreeMap::new() }
    }
}

impl CallBridges {
    pub(super) fn new() -> Self {
        Self(Mutex::new(State::new(BridgeConfig::default())))
    }

    // req: BRG-01
    pub(super) fn announce(&self, operator: &mut Operator) {
        let config = self.lock().config;
        operator.has_calls = config.max > 0;
        operator.call_port = config.port.filter(|_| operator.has_calls);
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Relay {
    /// Replaces the default settings for call bridges. Call it before serving.
    pub fn configure_call_bridges(&self, config: BridgeConfig) {
        self.shared.update_bridges(|state, _| *state = State::new(config));
    }

    pub(crate) fn sweep_call_bridges(&self) {
        self.shared.update_bridges(|state, now| state.table.expire(now));
    }
}

#[tonic::async_trait]
impl CallBridgeService for Relay {
    type JoinBridgeStream = Outbox<JoinBridgeResponse>;

    async fn join_bridge(
        &self,
        request: Request<Requests>,
    ) -> Result<Response<Self::JoinBridgeStream>, Status> {
        let (shared, peer) = (&self.shared, self.shared.peer_of(&request));
        let call = peer.call();
        // req: BRG-01
        if shared.call_bridges.lock().config.max == 0 {
            return Err(Status::unimplemented("this relay has no call bridges"));
        }
        // req: BRG-02
        shared.admit(&peer, 1)?;
        let (mut requests, mut shutdown) =
            (request.into_inner(), shared.follower.shutdown.subscribe());
        let open = tokio::select! {
            biased;
            () = shutdown.wait_for_stop() => return Err(stopping()),
            open = shared.authorize_bridge(&mut requests) => open?,
        };
        let (member, ended) = Member::join(shared, &open, peer.origin())?;
        let (sender, outbox) = outbox(call);
        // req: BRG-05
        let _cannot_be_gone = sender.send(BridgeResponse::Opened.into(), None).await;
        tokio::spawn(async move {
            let result = tokio::select! {
                biased;
                Ok(why) = ended => Err(member.shared.ending(why)),
                () = shutdown.wait_for_stop() => Err(stopping()),
                // Before writing fails, because a client that has gone may have left messages.
                result = member.read(requests) => result,
                _ = member.write(&sender) => return,
            };
            drop(member);
            if let Err(status) = result {
                sender.fail(status);
            }
        });
        Ok(Response::new(outbox))
    }
}

impl Shared {
    /// Reads a stream's first request, and checks its stamp.
    async fn authorize_bridge(&self, requests: &mut Requests) -> Result<BridgeOpen, Status> {
        let first = timeout(BRIDGE_OPEN_TIMEOUT, next_request(requests)).await;
        // req: BRG-02
        let first = first.map_err(|_| Status::deadline_exceeded("no bridge was named"))?;
        // req: BRG-03
        let Some(BridgeRequest::Open(open)) = first? else {
            return Err(Status::invalid_argument("the first message must open a bridge"));
        };
        self.follower.wait_for_store().await?;
        let found = self.jobs.submit(|reply| Job::FindMailbox(open.mailbox, reply)).await;
        let (relay, now) = (self.secret.public(), self.environment.clock.now().wall);
        let found = found.map_err(unavailable)?;
        // req: BRG-04
        if !found.is_some_and(|(mailbox, _)| is_stamped(&open, &mailbox, &relay, now)) {
            add(&self.metrics.call_bridges_refused_stamp, 1);
            return Err(Status::permission_denied("the stamp is not valid"));
        }
        Ok(open)
    }

    /// Changes the table, and passes on the results to the tasks and the metrics.
    fn update_bridges<T>(&self, change: impl FnOnce(&mut State, MonoMillis) -> T) -> T {
        let mut state = self.call_bridges.lock();
        let result = change(&mut state, self.environment.clock.now().mono);
        while let Some((stream, event)) = state.table.next_event() {
            if event == StreamEvent::Readable {
                state.tasks.get(&stream).inspect(|(readable, _)| readable.notify_one());
            } else if let Some((_, ended)) = state.tasks.remove(&stream) {
                let _gone = ended.send(event);
            }
        }
        let (metrics, counts) = (&self.metrics, state.table.counts());
        set(&metrics.call_bridges, counts.open);
        set(&metrics.call_bridges_max, state.config.max as u64);
        set(&metrics.call_bridges_paired, counts.paired);
        set(&metrics.call_bridge_bytes, counts.bytes);
        set(&metrics.call_bridge_dropped, counts.dropped);
        result
    }

    fn ending(&self, why: StreamEvent) -> Status {
        match why {
            StreamEvent::Replaced => Status::aborted("another stream has taken this side"),
            StreamEvent::Evicted => self.hit(Limit::CallBridgesPerMailbox).status(),
            _ => Status::deadline_exceeded("the bridge was unpaired or silent"),
        }
    }
}

impl Member {
    /// Also returns the receiver that tells why the table has ended the stream.
    fn join(
        shared: &Arc<Shared>,
        open: &BridgeOpen,
        origin: Origin,
    ) -> Result<(Self, oneshot::Receiver<StreamEvent>), Status> {
        let (readable, (end, ended)) = (Arc::new(Notify::new()), oneshot::channel());
        let joined = shared.update_bridges(|state, now| {
            let id = state.table.join(open, origin, now)?;
            state.tasks.insert(id, (Arc::clone(&readable), end));
            Ok(id)
        });
        let id = joined.map_err(|limit| {
            add(&shared.metrics.call_bridges_refused_limit, 1);
            let limit = match limit {
                BridgeLimit::Total => Limit::CallBridges,
                BridgeLimit::Source => Limit::CallBridgesPerSource,
                BridgeLimit::Mailbox => Limit::CallBridgesPerMailbox,
            };
            shared.hit(limit).status()
        })?;
        Ok((Self { shared: Arc::clone(shared), id, readable }, ended))
    }

    /// Passes on the client's messages until it half-closes.
    async fn read(&self, mut requests: Requests) -> Result<(), Status> {
        while let Some(request) = next_request(&mut requests).await? {
            // req: BRG-03
            let BridgeRequest::Data(data) = request else {
                return Err(Status::invalid_argument("the bridge is already open"));
            };
            self.shared.update_bridges(|state, now| state.table.send(self.id, data, now));
            // A flood is always ready, and would otherwise keep the thread from other streams.
            tokio::task::coop::consume_budget().await;
        }
        Ok(())
    }

    /// Sends one message at a time, so that those for a slow client wait in the table.
    async fn write(&self, sender: &Sender<JoinBridgeResponse>) -> Result<(), ClientGone> {
        loop {
            sender.flush().await?;
            match self.shared.update_bridges(|state, _| state.table.receive(self.id)) {
                Some(data) => sender.send(BridgeResponse::Data(data).into(), None).await?,
                None => self.readable.notified().await,
            }
        }
    }
}

impl Drop for Member {
    fn drop(&mut self) {
        self.shared.update_bridges(|state, now| {
            state.tasks.remove(&self.id);
            state.table.leave(self.id, now);
        });
    }
}

async fn next_request(requests: &mut Requests) -> Result<Option<BridgeRequest>, Status> {
    requests.message().await?.map(|request| request.try_into().map_err(malformed)).transpose()
}

fn stopping() -> Status {
    Status::unavailable("the relay is shutting down")
}
