//! Several relay processes on one PostgreSQL cluster.

use std::fs;
use std::path::PathBuf;

use tempfile::TempDir;
use tortalk_rpc::call_bridges::BridgeSide;
use tortalk_rpc::{DepositRefusal, PullEndReason};
use tortalk_testkit::postgres::{PASSWORD, Postgres};

use crate::call_bridges::{self, Side};
use crate::process::{Process, current_envelopes, fails, init, succeeds};
use crate::support::client::DepositReply;
use crate::support::load::Load;
use crate::support::{Owner, eventually};

mod attachments;
mod connections;
mod failures;
mod live_store;
mod older_data;
mod space;

/// A database and the data directories of its relay processes, which share one key.
struct Cluster {
    postgres: Postgres,
    folder: TempDir,
}

impl Cluster {
    fn start(standbys: usize) -> Self {
        let postgres = Postgres::start(standbys, "");
        let cluster = Self { postgres, folder: tempfile::tempdir().expect("a folder") };
        fs::write(cluster.folder.path().join("password"), format!("{PASSWORD}\n")).expect("ours");
        init(&cluster.folder.path().join("0"));
        cluster
    }

    /// Writes a process's configuration and returns its data directory.
    fn configure(&self, process: usize, more: &str) -> PathBuf {
        let [first, data] = [0, process].map(|number| self.folder.path().join(number.to_string()));
        if !data.exists() {
            fs::create_dir(&data).expect("our own folder");
            fs::copy(first.join("relay.key"), data.join("relay.key")).expect("our own folder");
        }
        let url = self.postgres.url("relay");
        let config = format!(
            "store = '{url}'\nstore_password_file = '../password'\nstore_single = {}\n\
             metrics = '127.0.0.1:0'\n{more}",
            !url.contains(',')
        );
        fs::write(data.join("relay.toml"), config).expect("our own folder");
        data
    }

    fn relay(&self, process: usize, more: &str) -> Process {
        Process::start(&self.configure(process, more), &[])
    }

    /// Waits until the server has noticed that all relay processes have ended.
    fn wait_until_unused(&self) {
        self.postgres
            .wait_until(0, "SELECT count(*) = 0 FROM pg_locks WHERE locktype = 'advisory'");
    }

    /// Starts two relay processes, with envelopes flowing from one to the other.
    async fn under_load(&self) -> ([Process; 2], Load) {
        let relays = [0, 1].map(|process| self.relay(process, ""));
        let load = Load::start(relays.iter().map(|relay| relay.address).collect(), relays[0].key);
        load.flows().await;
        (relays, load)
    }
}

// req: RLY-34, RLY-79
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs PostgreSQL"]
async fn streams_are_superseded_and_shares_are_enforced_across_processes() {
    let cluster = Cluster::start(2);
    let quotas = "mailbox_mib = 1\ntotal_mib = 8";
    let [a, b] = [0, 1].map(|process| cluster.relay(process, quotas));
    let (owners, mut maker) = ([1, 2].map(Owner::new), current_envelopes(1));
    let mut older = a.pull(&owners[0]).await.expect("opened");
    let pushed = maker.envelope(owners[0].mailbox());
    assert_eq!(b.deposit(&owners[0], std::slice::from_ref(&pushed)).await, [DepositReply::Stored]);
    assert_eq!(older.envelopes(1).await[0].1, pushed.id());
    assert_eq!(a.deposit(&owners[0], &[pushed]).await, [DepositReply::Duplicate]);
    let newer = b.pull(&owners[0]).await.expect("opened");
    assert_eq!(older.end().await.expect("an orderly end").1, PullEndReason::Superseded);

    // Both owners are at `b`, from one address, whose share is 1 MiB. `a` does not know that.
    drop((newer, b.pull(&owners[1]).await));
    for owner in &owners {
        let large: Vec<_> = (0..8).map(|_| maker.of_bucket(owner.mailbox(), 65_536)).collect();
        a.deposit(owner, &large).await;
    }
    cluster.postgres.wait_until(0, "SELECT count(*) = 2 FROM mailbox WHERE is_closed");
    let small = [maker.envelope(owners[0].mailbox())];
    assert_eq!(a.deposit(&owners[0], &small).await, [DepositReply::Refused(DepositRefusal::Full)]);
    let mut fetching = b.pull(&owners[0]).await.expect("opened");
    let last = fetching.envelopes(9).await[8].0;
    fetching.ack(last).await;
    eventually("the share has room", async || {
        a.deposit(&owners[0], &small).await == [DepositReply::Stored]
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs PostgreSQL"]
async fn a_relay_moves_to_postgres_and_back() {
    let cluster = Cluster::start(0);
    let (data, url) = (cluster.folder.path().join("0"), cluster.postgres.url("relay"));
    let (owner, mut maker) = (Owner::new(1), current_envelopes(1));
    let envelopes: Vec<_> = (0..200).map(|_| maker.envelope(owner.mailbox())).collect();
    let relay = Process::start(&data, &[]);
    let mut pull = relay.pull(&owner).await.expect("opened");
    relay.deposit(&owner, &envelopes[..150]).await;
    let fetched = pull.envelopes(50).await;
    pull.ack(fetched[49].0).await;
    pull.close().await;
    succeeds(&data, &["invite", "create", "--label", "school"]);
    // The last line is the store's size, which depends on its kind.
    let totals = || succeeds(&data, &["status"]).split("store-bytes").take(1).collect::<String>();
    let (status, invites) = (totals(), succeeds(&data, &["invite", "list"]));
    let password = cluster.folder.path().join("password").display().to_string();
    let there =
        ["migrate-store", "--to", &url, "--store-single", "--store-password-file", &password];
    fails(&data, &there, "in use by process");
    relay.kill();
    assert!(succeeds(&data, &there).starts_with(&status));
    fails(&data, &there, "the mailboxes are in PostgreSQL");
    fs::remove_file(data.join("relay.stores")).expect("our own file");
    cluster.wait_until_unused();
    fails(&data, &there, "--replace");

    let relay = cluster.relay(0, "");
    assert_eq!((totals(), succeeds(&data, &["invite", "list"])), (status, invites));
    let replies = relay.deposit(&owner, &envelopes).await;
    assert_eq!(replies[..150], [DepositReply::Duplicate; 150], "also the acknowledged ones");
    assert_eq!(replies[150..], [DepositReply::Stored; 50]);
    relay.pull(&Owner::new(2)).await.expect("a new mailbox gets an unused id");
    let backup = cluster.folder.path().join("backup");
    let status = succeeds(&data, &["backup", backup.to_str().expect("UTF-8")]);
    assert_eq!(succeeds(&backup, &["verify"]), format!("{status}ok\n"));
    let back = ["migrate-store", "--to", "sqlite", "--to-blobs", "disk", "--replace"];
    fails(&cluster.configure(1, ""), &back, "stop all its relays");
    fails(&cluster.configure(1, ""), &["restored"], "stop all its relays");
    relay.kill();
    cluster.wait_until_unused();
    assert!(succeeds(&data, &back).starts_with(&status));
    let (trial, backup) = (cluster.folder.path().join("trial"), backup.to_str().expect("UTF-8"));
    let restore = [&["restore", backup, "--store", &url], &there[3..]].concat();
    fails(&trial, &restore, "already has mailboxes");

    fs::remove_file(data.join("relay.toml")).expect("our own file");
    let relay = Process::start(&data, &[]);
    let held = relay.pull(&owner).await.expect("opened").envelopes(150).await;
    let expected = (51..).zip(envelopes[50..].iter().map(|envelope| envelope.id()));
    assert_eq!(held, expected.collect::<Vec<_>>());
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs PostgreSQL"]
async fn the_database_is_verified_and_mistakes_are_named() {
    let cluster = Cluster::start(0);
    let (data, url) = (cluster.configure(0, ""), cluster.postgres.url("relay"));
    fails(&data, &["status", "--store", &url.replace("relay@", "relay:secret@")], "PGPASSWORD");
    fails(&data, &["status", "--store-password-file", "Cargo.toml"], "authentication failed");
    fs::remove_file(data.join("relay.toml")).expect("our own file");
    fails(&data, &["status", "--store", &url], "needs a password: use --store-password-file");
    let password = cluster.folder.path().join("password").display().to_string();
    fails(
        &data,
        &["status", "--store", &url, "--store-password-file", &password],
        "--store-single",
    );

    let data = cluster.configure(0, "");
    let issued = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("a key");
    cluster.postgres.write_private(0, "server.crt", &issued.cert.pem());
    cluster.postgres.write_private(0, "server.key", &issued.signing_key.serialize_pem());
    let secure = format!("{url}?sslmode=verify-full");
    fails(&data, &["status", "--store", &secure], "TLS");
    cluster.postgres.set(0, "ssl", "on");
    cluster.postgres.wait_until(0, "SELECT current_setting('ssl')::bool");
    fails(&data, &["status", "--store", &secure], "certificate");
    let trusted = cluster.postgres.data(0).join("server.crt").display().to_string();
    succeeds(&data, &["status", "--store", &secure, "--store-ca", &trusted]);

    fs::remove_file(data.join("relay.key")).expect("our own file");
    init(&data);
    fails(&data, &["status"], "a relay with another key");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs PostgreSQL"]
async fn one_process_of_a_cluster_sends_each_push() {
    let cluster = Cluster::start(0);
    crate::push::check_pushes(&[0, 1].map(|process| cluster.configure(process, ""))).await;
}

// req: PSH-06
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs PostgreSQL"]
async fn a_purge_cuts_the_pause_of_pushes_in_a_cluster() {
    let cluster = Cluster::start(0);
    let sql = |text: &str| cluster.postgres.sql(0, "relay", text);
    let count = "SELECT count(*) FROM push WHERE substr(progress, 17, 8) <> int8send(0)";
    let replace = |tail: &str| {
        sql(&format!(
            "UPDATE push SET progress = substr(progress, 1, 24) || decode('{tail}', 'hex')"
        ));
    };
    let count = || sql(count).trim().parse().unwrap();
    crate::push::pauses::check_purge(&cluster.configure(0, ""), count, replace).await;
}

// req: BRG-04
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs PostgreSQL"]
async fn one_process_bridges_calls_for_a_mailbox_of_another() {
    let (cluster, owner) = (Cluster::start(0), Owner::new(1));
    let [a, b] = [0, 1].map(|process| cluster.relay(process, ""));
    a.pull(&owner).await.expect("it is registered");
    let join = |side| Side::join(b.address, call_bridges::open(&owner, b.key, 1, side));
    let (caller, mut callee) = (join(BridgeSide::Caller).await, join(BridgeSide::Callee).await);
    caller.send(b"hello");
    assert_eq!(callee.receive().await, Ok(b"hello".to_vec()));
}
