//! The pause after a push whose envelope is purged.

use std::path::Path;

use data_encoding::HEXLOWER;
use tortalk_rpc::PurgeKeys;
use tortalk_rpc::v1::{PurgeRequest, PushResult};

use super::service::PushService;
use super::{start, subscribe, subscription};
use crate::process::{current_envelopes, init, now};
use crate::support::{Owner, eventually};

/// `count_pushed` counts the rows whose progress names an awaited envelope. `replace_tail` replaces
/// the second half of each progress, which is given in hex.
pub(crate) async fn check_purge(
    folder: &Path,
    count_pushed: impl Fn() -> u32,
    replace_tail: impl FnOnce(&str),
) {
    let service = PushService::start();
    let (relay, mut maker) = (start(folder, &service), current_envelopes(1));
    let (owners, mut keys) = ([("kept", Owner::new(1)), ("purged", Owner::new(2))], Vec::new());
    for (path, owner) in &owners {
        let answer = subscribe(&relay, owner, subscription(&service, path)).await.1;
        assert_eq!(answer, Ok(PushResult::Accepted));
        let (envelope, key) = maker.with_purge_key(owner.mailbox());
        relay.deposit(owner, &[envelope]).await;
        keys.push(key);
    }
    eventually("both pushes are recorded", async || count_pushed() == 2).await;
    relay.kill();
    // Each was the third push in a row, two minutes ago.
    let tail = [3, now().0 + 28 * 60_000, 0].map(u64::to_be_bytes).concat();
    replace_tail(&HEXLOWER.encode(&tail));

    let relay = start(folder, &service);
    for (_, owner) in &owners {
        relay.deposit(owner, &[maker.envelope(owner.mailbox())]).await;
    }
    let last = PurgeKeys::new(keys.split_off(1)).expect("one key");
    relay.client().await.purge(PurgeRequest::from(last)).await.expect("always");
    eventually("the next push", async || relay.metric("pushes_sent_total") >= Some(1.0)).await;
    assert_eq!(["kept", "purged"].map(|path| service.requests(path).len()), [1, 2]);
}

// req: PSH-06
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for the delay of two pushes"]
async fn purging_the_cause_of_a_push_cuts_the_pause() {
    let folder = tempfile::tempdir().unwrap();
    init(folder.path());
    let open = || rusqlite::Connection::open(folder.path().join("push.sqlite")).unwrap();
    let count = "SELECT count(*) FROM push WHERE substr(progress, 17, 8) <> zeroblob(8)";
    let replace = |tail: &str| {
        let progress = format!("CAST(substr(progress, 1, 24) || X'{tail}' AS BLOB)");
        open().execute(&format!("UPDATE push SET progress = {progress}"), []).unwrap();
    };
    let count = || open().query_row(count, [], |row| row.get(0)).unwrap();
    check_purge(folder.path(), count, replace).await;
}
