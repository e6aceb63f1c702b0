//! A transfer between two onion services.

use tempfile::TempDir;
use tortalk_node::control::protocol::FileState;
use tortalk_testkit::tor_network::TorNetwork;

use super::{MIB, Pair};
use crate::onions::{meet_with_safety_off, person, start};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: a Tor network"]
async fn a_file_is_fetched_over_tor_on_request() {
    let network = TorNetwork::shared();
    let people = ["alice", "bob"].map(|name| person(name, network));
    meet_with_safety_off(&people).await;
    let (mut alice, mut bob) = (start(&people[0]).await, start(&people[1]).await);
    alice.until_onion_up().await;
    bob.until_onion_up().await;
    let [outbox, inbox] = [(); 2].map(|()| TempDir::new().unwrap());
    let pair = Pair { people, alice, bob, outbox, inbox };
    // On a local network, this size would be fetched automatically.
    let (id, bytes) = pair.send(2 * MIB).await;
    pair.bob.until_state(&id, FileState::Available).await;
    pair.bob.act("start_file", &id).await;
    pair.expect_received(&id, &bytes).await;
    pair.alice.stop().await;
    pair.bob.stop().await;
}
