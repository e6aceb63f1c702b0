//! The times at which a relay pushes again.

use tortalk_rpc::v1::{PushResult, SetPush};

use super::service::PushService;
use super::{start, subscribe, subscription};
use crate::process::{current_envelopes, init};
use crate::support::client::SyncStream;
use crate::support::{Owner, eventually};

// req: PSH-14, PSH-16
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for two retries"]
async fn failures_back_off_across_a_restart_and_refusals_end() {
    let (folder, service) = (tempfile::tempdir().unwrap(), PushService::start());
    init(folder.path());
    let (relay, mut maker) = (start(folder.path(), &service), current_envelopes(1));
    let (repeated, refused) = (["500", "406", "date"], ["400", "401", "403", "413"]);
    for (path, owner) in repeated.into_iter().chain(refused).zip((1..).map(Owner::new)) {
        let answer = subscribe(&relay, &owner, subscription(&service, path)).await.1;
        assert_eq!(answer, Ok(PushResult::Accepted));
        relay.deposit(&owner, &[maker.envelope(owner.mailbox())]).await;
    }
    eventually("all have failed", async || relay.metric("pushes_failed_total") >= Some(7.0)).await;
    relay.kill();

    let _relay = start(folder.path(), &service);
    let retries = async || repeated.map(|path| service.gaps(path).len());
    eventually("the retries", async || retries().await == [2, 2, 1]).await;
    for path in ["500", "406"] {
        let gaps = service.gaps(path);
        assert!(gaps[0] >= 10 && gaps[1] >= 20, "{path}: {gaps:?}");
    }
    assert!(service.gaps("date")[0] >= 25, "{:?}", service.gaps("date"));
    assert_eq!(refused.map(|path| service.requests(path).len()), [1; 4]);
}

// req: PSH-04, PSH-06
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the delay of two pushes"]
async fn a_second_newcomer_is_announced_as_soon_as_the_first() {
    let (folder, service) = (tempfile::tempdir().unwrap(), PushService::start());
    init(folder.path());
    let (relay, owner) = (start(folder.path(), &service), Owner::new(1));
    let intro = SetPush { strangers: true, ..subscription(&service, "intro") };
    assert_eq!(subscribe(&relay, &owner, intro).await.1, Ok(PushResult::Accepted));
    let mut maker = current_envelopes(1);
    for count in 1..=2 {
        let mut newcomer = SyncStream::open(&mut relay.client().await, relay.key).await;
        newcomer.send(&maker.envelope(owner.mailbox()), &[]).await;
        newcomer.outcomes(1).await;
        eventually("a push", async || service.requests("intro").len() == count).await;
    }
    assert!(service.gaps("intro")[0] < 30);
}
