use tempfile::TempDir;
use tortalk_model::UnixMillis;
use tortalk_testkit::namespace;

use super::*;
use crate::control::protocol::{Request, Response};
use crate::discovery::DiscoveryEvent;
use crate::discovery::beacon::{BeaconSender, Beacons};
use crate::profile::{self, Argon2Cost, NewProfile};
use crate::{Node, NodeOptions};

/// A generous timeout, even for a busy host.
const DEADLINE: Duration = Duration::from_secs(30);

async fn start(dir: &TempDir) -> Node {
    let dir = dir.path().join("profile");
    let cost = Argon2Cost::DEFAULT;
    let new = NewProfile { dir: &dir, name: "alice", passphrase: None, cost, person: None };
    let now = UnixMillis(crate::handle::unix_now());
    drop(profile::create(&new, now, &mut OsEntropy).expect("a new profile"));
    let profile = profile::open(&dir, None).expect("the new profile");
    let mut settings = profile.settings().clone();
    settings.network.interfaces = Some(vec!["ta0".to_owned()]);
    Node::start(profile, NodeOptions { settings: Some(settings), ..NodeOptions::default() })
        .await
        .expect("a node")
}

async fn instance(node: &Node) -> String {
    match node.handle().request(Request::Status).await {
        Ok(Response::Status(status)) => status.instance,
        other => panic!("{other:?}"),
    }
}

/// Returns the instance id of the next beacon received at the other end of the veth pair.
async fn next_beacon_instance(events: &mut mpsc::Receiver<DiscoveryEvent>) -> String {
    let hearing = async {
        loop {
            match events.recv().await.expect("somebody listens") {
                DiscoveryEvent::Heard { instance_id, .. } => return instance_id.to_string(),
                DiscoveryEvent::AddressUp | DiscoveryEvent::Neighbour { .. } => {}
            }
        }
    };
    tokio::time::timeout(DEADLINE, hearing).await.expect("a beacon in time")
}

// req: DSC-40
#[test]
#[ignore = "needs network namespaces"]
fn nobody_knows_a_node_again_by_its_beacons_on_another_network() {
    const NAME: &str =
        "node::neighbourhood::tests::nobody_knows_a_node_again_by_its_beacons_on_another_network";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    namespace::wait_until_up();
    let all = tortalk_discovery::interfaces::all().expect("interfaces");
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let far: Vec<_> = all.into_iter().filter(|one| one.name == "ta1").collect();
        let (_interfaces, there) = watch::channel(far.into());
        let (to_us, mut events) = mpsc::channel(64);
        let listener = BeaconSender::new(4000, InstanceId::from_bytes([7; 16]), Groups::PROTOCOL);
        let _beacons = Beacons::start(listener, there, to_us);

        let dir = TempDir::new().unwrap();
        let node = start(&dir).await;
        let at_home = instance(&node).await;
        assert_eq!(next_beacon_instance(&mut events).await, at_home);
        namespace::ip(&["addr", "flush", "dev", "ta0"]);
        let leaving = async {
            while instance(&node).await == at_home {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        tokio::time::timeout(DEADLINE, leaving).await.expect("another name in time");
        while events.try_recv().is_ok() {}
        namespace::ip(&["addr", "add", "10.78.0.1/24", "dev", "ta0"]);
        namespace::ip(&["-6", "addr", "add", "fe80::7801/64", "dev", "ta0", "nodad"]);
        let elsewhere = next_beacon_instance(&mut events).await;
        assert_ne!(elsewhere, at_home);
        assert_eq!(elsewhere, instance(&node).await);
        node.stop().await.unwrap();
    });
}
