mod clients;
mod safety;

use std::time::Duration;

use tempfile::TempDir;
use tokio::sync::{Notify, oneshot};
use tortalk_keys::link_auth::Role;
use tortalk_mesh::{LinkId, PeerAuth, Transport, Visibility, Write};
use tortalk_model::{DeviceId, IdentityKey, InstanceId, UnixMillis};
use tortalk_net::links::LinkCommand;

use super::*;
use crate::control::event::NodeEvent;
use crate::control::protocol::{ErrorKind, RequestError, Response};
use crate::entropy::OsEntropy;
use crate::handle::unix_now;
use crate::profile::{self, Argon2Cost, NewProfile};

/// An engine that the test steps manually.
struct Bench {
    node: EventLoop,
    events: broadcast::Receiver<EventLine>,
    inputs: mpsc::Sender<DriverEvent>,
    _runtime: tokio::runtime::Runtime,
    _dir: TempDir,
}

impl Bench {
    fn new() -> Self {
        let made = UnixMillis(unix_now());
        let dir = TempDir::new().unwrap();
        let path = dir.path().join("profile");
        let new = NewProfile {
            dir: &path,
            name: "me",
            passphrase: None,
            cost: Argon2Cost::DEFAULT,
            person: None,
        };
        let profile = profile::create(&new, made, &mut OsEntropy).unwrap();
        let store =
            Store::open(profile.store_path(), profile.key().clone(), Box::new(OsEntropy)).unwrap();
        let runtime = tokio::runtime::Builder::new_current_thread().build().unwrap();
        let config = MeshConfig {
            name: "me".to_owned(),
            visibility: Visibility::Everyone,
            read_receipts: false,
            request_receipts: false,
            carry: true,
            awaits_relays: false,
            instance_id: InstanceId::from_bytes([1; 16]),
            relays: Vec::new(),
        };
        let (to_engine, inputs) = mpsc::channel(INPUTS_WAITING_MAX);
        let (sender, events) = broadcast::channel(1024);
        let transfers = runtime.block_on(async { Transfers::new(path.clone(), Clock::system()).0 });
        let calls = runtime.block_on(async {
            let phase = watch::channel(Phase::Running).1;
            crate::calls::Calls::start(Clock::system(), to_engine.clone(), phase)
        });
        let context = EngineContext {
            inputs,
            to_self: to_engine.clone(),
            phase: watch::channel(Phase::Running).1,
            events: sender,
            runtime: runtime.handle().clone(),
            clock: Clock::system(),
            links: None,
            relays: None,
            own_relays: Vec::new(),
            relay_states: Default::default(),
            routing: None,
            beacon: Arc::new(Notify::new()),
            visibility: watch::channel(Visibility::Everyone).0,
            safety: SafetySwitch::offline(&Settings::default()),
            networks: None,
            peers: Default::default(),
            person: watch::channel(tortalk_keys::IdentitySecret::from_seed([1; 32]).public()).0,
            onions: Arc::default(),
            transfers,
            calls,
            about: NodeInfo { dir: path, port: 0, started_at: unix_now() },
        };
        let node = EventLoop::new(store, profile, config, context).unwrap();
        let mut bench = Self { node, events, inputs: to_engine, _runtime: runtime, _dir: dir };
        bench.node.engine.run_batch().unwrap();
        bench
    }

    fn ask(&mut self, request: Request) -> Result<Response, RequestError> {
        let (request, mut answered) = asked(1, request);
        assert!(self.inputs.try_send(request).is_ok(), "there is room");
        self.node.engine.run_batch().unwrap();
        self.node.answer(Duration::MAX).unwrap();
        answered.try_recv().expect("an answer at once")
    }

    fn add(&mut self, first: u8) -> IdentityKey {
        let identity = tortalk_keys::IdentitySecret::from_seed([first; 32]).public();
        let add = Request::Add {
            address: identity.to_string(),
            name: format!("p{first}"),
            text: String::new(),
        };
        self.ask(add).unwrap();
        identity
    }

    fn link_up(
        &mut self,
        number: u64,
        identity: IdentityKey,
    ) -> mpsc::UnboundedReceiver<LinkCommand> {
        let (orders, given) = mpsc::unbounded_channel();
        let up = DriverEvent::Net(NetEvent::LinkUp {
            link: LinkId(number),
            orders,
            own: self.node.engine.core().config().instance_id,
            role: Role::Responder,
            peer: PeerAuth {
                identity,
                device_id: DeviceId::from_bytes([2; 8]),
                instance_id: InstanceId::from_bytes([2; 16]),
            },
            handshake_hash: [0; 64],
            way: Transport::Address(([192, 0, 2, 1], 45_454).into()),
        });
        assert!(self.inputs.try_send(up).is_ok(), "there is room");
        self.node.engine.run_batch().unwrap();
        given
    }

    fn driver(&mut self) -> &mut NodeDriver {
        self.node.engine.driver_mut()
    }

    /// Stops the engine, commits `writes` to its store and starts it again.
    fn restart_with(self, writes: &[Write]) -> Self {
        let config = self.node.engine.core().config().clone();
        let NodeDriver { context, profile, .. } = self.node.engine.shut_down();
        let mut store =
            Store::open(profile.store_path(), profile.key().clone(), Box::new(OsEntropy)).unwrap();
        store.begin().unwrap();
        store.apply(writes).unwrap();
        store.commit().unwrap();
        Self { node: EventLoop::new(store, profile, config, context).unwrap(), ..self }
    }

    fn told(&mut self) -> Vec<NodeEvent> {
        std::iter::from_fn(|| self.events.try_recv().ok()).map(|line| line.event).collect()
    }
}

type ResponseReceiver = oneshot::Receiver<Result<Response, RequestError>>;

/// Builds a request from the client with this id.
fn asked(asker: u64, request: Request) -> (DriverEvent, ResponseReceiver) {
    let (answer, answered) = oneshot::channel();
    (DriverEvent::Request(ClientId::new(asker), Box::new(request), answer), answered)
}

#[test]
fn the_loop_does_not_rest_while_queries_wait() {
    let mut bench = Bench::new();
    let (question, mut status) = asked(1, Request::Status);
    assert!(bench.inputs.try_send(question).is_ok(), "there is room");
    assert!(matches!(bench.node.wait(), WakeReason::Input));
    bench.node.engine.run_batch().unwrap();
    assert!(matches!(bench.node.wait(), WakeReason::Query | WakeReason::Deadline));
    bench.node.answer(Duration::ZERO).unwrap();
    assert!(matches!(status.try_recv(), Ok(Ok(Response::Status(_)))));
}
