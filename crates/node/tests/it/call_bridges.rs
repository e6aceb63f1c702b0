//! Calls between two nodes that have no link, across a relay on a slow path.

use std::net::{SocketAddr, TcpListener};
use std::time::Duration;

use tempfile::TempDir;
use tokio::runtime::{Builder, Runtime};
use tortalk_keys::RelaySecret;
use tortalk_node::SETTINGS_FILE;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{
    CallOutcome, CallRoute, CallState, CallView, Request, Response,
};
use tortalk_relay::authority_text::authority_of;
use tortalk_relay::env::{Clock, OsEntropy, SharedEntropy};
use tortalk_relay::rules::call_bridges::BridgeConfig;
use tortalk_relay::rules::config::Config;
use tortalk_relay::server::{bind, serve};
use tortalk_relay::service::{Environment, Relay, WriterThread};
use tortalk_relay::store::sqlite::SqliteBackend;
use tortalk_testkit::proxy::NetworkPath;

use crate::relays::card_with_a_relay;
use crate::support::{DEADLINE, Person, Running};

/// A relay behind a proxy, on its own runtime so that it can be killed.
struct SlowRelay {
    folder: TempDir,
    public: SocketAddr,
    socket: SocketAddr,
    running: Option<(Runtime, WriterThread)>,
}

impl SlowRelay {
    async fn start(bridges: BridgeConfig) -> Self {
        let proxy = TcpListener::bind("127.0.0.1:0").unwrap();
        let (public, socket) = (proxy.local_addr().unwrap(), "127.0.0.1:0".parse().unwrap());
        let folder = tortalk_testkit::folder_in_memory();
        let mut relay = Self { folder, public, socket, running: None };
        relay.run(bridges).await;
        NetworkPath::with_round_trip(Duration::from_millis(40)).forward(proxy, relay.socket);
        relay
    }

    async fn run(&mut self, bridges: BridgeConfig) {
        let runtime = Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
        let listener = runtime.spawn(bind(self.socket)).await.unwrap().unwrap();
        self.socket = listener.local_addr().unwrap();
        let backend = SqliteBackend::open(self.folder.path(), &mut OsEntropy).unwrap();
        let environment =
            Environment { clock: Clock::system(), entropy: SharedEntropy::new(OsEntropy) };
        let config = Config::new(vec![authority_of(self.public).unwrap()]);
        let secret = RelaySecret::from_seed([0x77; 32]);
        let (relay, writer) = Relay::start(&backend, config, secret, environment).unwrap();
        relay.configure_call_bridges(bridges);
        runtime.spawn(serve(relay, listener, None, Duration::ZERO, std::future::pending()));
        self.running = Some((runtime, writer));
    }

    async fn restart(&mut self) {
        let (runtime, writer) = self.running.take().unwrap();
        let kill = move || {
            drop(runtime);
            writer.join();
        };
        tokio::task::spawn_blocking(kill).await.unwrap();
        self.run(BridgeConfig::default()).await;
    }
}

impl Drop for SlowRelay {
    fn drop(&mut self) {
        self.running.take().into_iter().for_each(|(runtime, _)| runtime.shutdown_background());
    }
}

/// Starts two contacts who both use the relay, and lets the first call the second.
async fn call(people: &[Person; 2], relay: &SlowRelay) -> [Running; 2] {
    for person in people {
        let settings = format!("[[relays]]\nurl = \"http://{}\"\n", relay.public);
        std::fs::write(person.dir.join(SETTINGS_FILE), settings).unwrap();
    }
    let (ada, ben) = tokio::join!(people[0].start_quiet(), people[1].start_quiet());
    for (one, other) in [(&ada, &ben), (&ben, &ada)] {
        let (card, name) = (card_with_a_relay(other).await, other.name.to_owned());
        one.ask(Request::Import { card, name }).await.unwrap();
    }
    ben.ask(Request::TakeCalls).await.unwrap();
    ada.ask(Request::Call { who: ben.name.to_owned() }).await.unwrap();
    [ada, ben]
}

async fn until(node: &mut Running, state: CallState) -> CallView {
    let is_due = |it: &CallView| it.state == state || it.state == CallState::Ended;
    let event = node.until("call", |it| matches!(it, NodeEvent::Call { call } if is_due(call)));
    let NodeEvent::Call { call } = event.await else { unreachable!() };
    assert_eq!(call.state, state, "{}: {call:?}", node.name);
    *call
}

/// Sends a frame of 80 times this base64 digit until it arrives.
async fn hears((from, call): (&Running, u64), (to, their_call): (&Running, u64), digit: &str) {
    let data = digit.repeat(80);
    let heard = async {
        loop {
            from.ask(Request::SendAudio { call, data: data.clone() }).await.unwrap();
            let audio = to.ask(Request::ReceiveAudio { call: their_call }).await;
            let Ok(Response::Audio(audio)) = audio else { panic!("{audio:?}") };
            if audio.frames.iter().any(|frame| frame.data == data) {
                return;
            }
        }
    };
    tokio::time::timeout(DEADLINE, heard).await.expect("the frame arrives");
}

// req: CAL-15
#[tokio::test(flavor = "multi_thread")]
async fn a_bridged_call_survives_a_restart_of_the_relay() {
    let mut relay = SlowRelay::start(BridgeConfig::default()).await;
    let people = ["ada", "ben"].map(Person::new);
    let [mut ada, mut ben] = call(&people, &relay).await;
    let outgoing = until(&mut ada, CallState::Ringing).await.id;
    let incoming = until(&mut ben, CallState::Incoming).await.id;
    ben.ask(Request::Answer { call: incoming }).await.unwrap();
    for node in [&mut ada, &mut ben] {
        assert_eq!(until(node, CallState::Talking).await.route, Some(CallRoute::Relay));
    }
    hears((&ada, outgoing), (&ben, incoming), "B").await;
    hears((&ben, incoming), (&ada, outgoing), "C").await;

    relay.restart().await;
    hears((&ada, outgoing), (&ben, incoming), "D").await;
    hears((&ben, incoming), (&ada, outgoing), "E").await;

    // Without her last packet, Ben would wait and then count the call as lost.
    ada.stop().await;
    let ended = until(&mut ben, CallState::Ended).await;
    assert_eq!(ended.result.unwrap().outcome, CallOutcome::Answered);
    ben.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_relay_without_bridges_ends_the_call_with_that_reason() {
    let mut off = BridgeConfig::default();
    off.max = 0;
    expect_no_bridge(off).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_relay_at_its_limit_ends_the_call_with_that_reason() {
    let mut full = BridgeConfig::default();
    full.max_per_source = 0;
    expect_no_bridge(full).await;
}

async fn expect_no_bridge(config: BridgeConfig) {
    let (relay, people) = (SlowRelay::start(config).await, ["ada", "ben"].map(Person::new));
    let [mut ada, ben] = call(&people, &relay).await;
    // Far less than the minute for which a call waits for an answer.
    ada.deadline = Duration::from_secs(20);
    let ended = until(&mut ada, CallState::Ended).await;
    assert_eq!(ended.result.unwrap().outcome, CallOutcome::NoBridge);
    tokio::join!(ada.stop(), ben.stop());
}
