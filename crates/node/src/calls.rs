//! Runs the switchboard beside the engine, so that a call's sound never waits for the store.
//!
//! The task that has an input takes the lock and performs what is due, none of which blocks. A
//! peer's flood therefore costs only its own link's time, and fills no queue.

mod bridges;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::{Arc, Mutex, PoisonError};

use tokio::sync::{Notify, mpsc, watch};
use tortalk_call::{Action, Order, Report, Route, Switchboard};
use tortalk_engine::ClientId;
use tortalk_mesh::LinkId;
use tortalk_model::{IdentityKey, MonoMillis};
use tortalk_net::clock::Clock;
use tortalk_net::links::{CallPort, LinkCommand, LinkCommandSender};
use tortalk_transfer::ResponseSender;

use crate::control::protocol::{CallRoute, Request};
use crate::driver::DriverEvent;
use crate::handle::Phase;
use bridges::Bridges;

/// More calls than this do not end while the engine handles one batch.
const ENDINGS_MAX: usize = 16;

/// A handle to the node's calls.
#[derive(Clone)]
pub(crate) struct Calls(Arc<Shared>);

struct Shared {
    state: Mutex<State>,
    clock: Clock,
    /// Notified when the switchboard's deadline has come closer.
    timer: Notify,
}

struct State {
    switchboard: Switchboard<ResponseSender>,
    clients: BTreeSet<u64>,
    /// They are weak because a link closes when the engine drops its sender.
    links: BTreeMap<u64, mpsc::WeakUnboundedSender<LinkCommand>>,
    bridges: Bridges,
    /// The switchboard limits their rate.
    reports: mpsc::UnboundedSender<Report>,
    /// The latest reports with a result, which a stopping engine may not have taken.
    endings: VecDeque<Report>,
    deadline: Option<MonoMillis>,
}

/// A client of the node. Its call ends when this is dropped.
pub(crate) struct Client {
    pub(crate) id: ClientId,
    calls: Calls,
}

impl Drop for Client {
    fn drop(&mut self) {
        self.calls.update(|state, now| {
            state.clients.remove(&self.id.number());
            state.switchboard.remove_client(self.id.number(), now);
        });
    }
}

/// A link that the switchboard knows until this is dropped.
struct Link(u64, Calls);

impl Drop for Link {
    fn drop(&mut self) {
        self.1.update(|state, _| {
            state.links.remove(&self.0);
            state.switchboard.remove_link(self.0);
        });
    }
}

impl Calls {
    /// Starts the tasks that keep time and pass on the reports, until the node has stopped.
    pub(crate) fn start(
        clock: Clock,
        to_engine: mpsc::Sender<DriverEvent>,
        mut phase: watch::Receiver<Phase>,
    ) -> Self {
        let (reports, mut to_pass_on) = mpsc::unbounded_channel();
        let switchboard = Switchboard::new(clock.mono());
        let (links, bridges) = Default::default();
        let state = State {
            switchboard,
            clients: BTreeSet::new(),
            links,
            bridges,
            reports,
            endings: VecDeque::new(),
            deadline: None,
        };
        let calls =
            Self(Arc::new(Shared { state: Mutex::new(state), clock, timer: Notify::new() }));
        let pass_on = async move {
            while let Some(report) = to_pass_on.recv().await {
                let _stopped = to_engine.send(DriverEvent::Call(report)).await;
            }
        };
        let timed = calls.clone();
        tokio::spawn(async move {
            tokio::select! {
                () = pass_on => {}
                () = timed.keep_time() => {}
                _ = phase.wait_for(|&phase| phase == Phase::Stopped) => {}
            }
        });
        calls
    }

    pub(crate) fn client(&self, id: ClientId) -> Arc<Client> {
        self.update(|state, _| _ = state.clients.insert(id.number()));
        Arc::new(Client { id, calls: self.clone() })
    }

    pub(crate) fn order(&self, order: Order) {
        let caller = if let Order::Place(_, _, client, _) = order { Some(client) } else { None };
        self.update(|state, now| {
            state.switchboard.order(order, now);
            // It has left while its offer was committed.
            if let Some(client) = caller.filter(|client| !state.clients.contains(client)) {
                state.switchboard.remove_client(client, now);
            }
        });
    }

    pub(crate) fn request(&self, client: ClientId, request: &Request, responder: ResponseSender) {
        self.update(|state, now| {
            state.switchboard.request(client.number(), request, responder, now)
        });
    }

    /// Lets calls use a link until it closes.
    pub(crate) fn connect(
        &self,
        LinkId(link): LinkId,
        (peer, kind): (IdentityKey, CallRoute),
        orders: &LinkCommandSender,
    ) {
        self.update(|state, _| {
            state.links.insert(link, orders.downgrade());
            state.switchboard.add_link(link, peer, kind);
        });
        let link = Link(link, self.clone());
        let port = CallPort::new(move |data| {
            let Link(number, calls) = &link;
            calls.update(|state, now| state.switchboard.receive(Route::Link(*number), data, now));
        });
        let _closed = orders.send(LinkCommand::Calls(port));
    }

    /// Ends every call, and returns the last reports for the engine to store. It ignores those that
    /// it already has.
    pub(crate) fn shut_down(&self) -> mpsc::UnboundedReceiver<Report> {
        let (reports, last) = mpsc::unbounded_channel();
        self.update(|state, now| {
            state.endings.drain(..).rev().for_each(|report| _ = reports.send(report));
            state.reports = reports;
            state.switchboard.shut_down(now);
        });
        // Each closes once it has sent the ending.
        self.update(|state, _| state.bridges = Bridges::default());
        last
    }

    async fn keep_time(&self) {
        loop {
            let deadline = self.update(|_, _| {}).map(|deadline| self.0.clock.instant(deadline));
            let due = async {
                match deadline {
                    Some(deadline) => tokio::time::sleep_until(deadline.into()).await,
                    None => core::future::pending().await,
                }
            };
            tokio::select! {
                () = due => {}
                () = self.0.timer.notified() => {}
            }
        }
    }

    /// Gives the switchboard an input, performs what is due, and returns the next deadline.
    fn update(&self, input: impl FnOnce(&mut State, MonoMillis)) -> Option<MonoMillis> {
        let mut state = self.0.state.lock().unwrap_or_else(PoisonError::into_inner);
        let now = self.0.clock.mono();
        input(&mut state, now);
        let output = state.switchboard.poll(now);
        for action in output.actions {
            state.perform(self, action, now);
        }
        for (responder, result) in output.responses {
            let _gave_up = responder.send(result);
        }
        let deadline = state.switchboard.deadline();
        let before = core::mem::replace(&mut state.deadline, deadline);
        if deadline.is_some_and(|deadline| before.is_none_or(|before| deadline < before)) {
            self.0.timer.notify_one();
        }
        deadline
    }
}

impl State {
    fn perform(&mut self, calls: &Calls, action: Action, now: MonoMillis) {
        match action {
            Action::Send(Route::Link(link), data) => {
                if let Some(orders) = self.links.get(&link).and_then(|orders| orders.upgrade()) {
                    let _closed = orders.send(LinkCommand::SendCall(data));
                }
            }
            Action::Send(Route::Bridge(id), data) => {
                if let Some(bridge) = self.bridges.open.get(&id) {
                    bridge.send(data);
                }
            }
            Action::OpenBridge(id, target) => self.open_bridge(calls, id, *target, now),
            Action::CloseBridge(id) => drop(self.bridges.open.remove(&id)),
            Action::Report(report) => {
                if matches!(&report, Report::Status(status) if status.result.is_some()) {
                    self.endings.push_front(report.clone());
                    self.endings.truncate(ENDINGS_MAX);
                }
                let _stopped = self.reports.send(report);
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use tortalk_call::keys::OfferSecret;
    use tortalk_call::{Peer, Reach, Setup};
    use tortalk_model::{MailboxKey, MessageId};

    use super::*;
    use crate::control::protocol::CallState;
    use crate::entropy::OsEntropy;

    /// Returns the order with which this client calls somebody.
    fn place(client: u64) -> Order {
        let [me, other] = [1, 2].map(|byte| IdentityKey::from_bytes([byte; 32]));
        let mut reach = Reach::default();
        reach.peers.push(Peer::new(other, (MailboxKey::from_bytes([3; 32]), [4; 32])));
        let setup = Setup::new(client, MessageId::from_bytes([client as u8; 32]), other, reach);
        let secret = Box::new(OfferSecret::new(&me, (&me, &other), &mut OsEntropy));
        Order::Place(setup, secret, client, me)
    }

    #[tokio::test]
    async fn the_end_of_a_call_is_reported_again_when_the_node_stops() {
        let ((to_engine, _unread), (_running, phase)) =
            (mpsc::channel(8), watch::channel(Phase::Running));
        let calls = Calls::start(Clock::system(), to_engine, phase);
        let client = calls.client(ClientId::new(1));
        calls.order(place(1));
        drop(client);
        let Ok(Report::Status(status)) = calls.shut_down().try_recv() else { panic!("no status") };
        assert_eq!(status.state, CallState::Ended);
    }

    #[tokio::test]
    async fn a_call_ends_if_its_client_has_left_before_the_commit() {
        let ((to_engine, mut inputs), (_running, phase)) =
            (mpsc::channel(8), watch::channel(Phase::Running));
        let calls = Calls::start(Clock::system(), to_engine, phase);
        let (left, stays) = (calls.client(ClientId::new(1)), calls.client(ClientId::new(2)));
        drop(left);
        for (client, expected) in [(1, CallState::Ended), (stays.id.number(), CallState::Calling)] {
            calls.order(place(client));
            let Some(DriverEvent::Call(Report::Status(status))) = inputs.recv().await else {
                panic!("no status")
            };
            assert_eq!(status.state, expected);
        }
    }
}
