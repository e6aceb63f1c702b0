//! The relay with many people online, and with a large store.

use std::time::Instant;

use futures_util::future::try_join_all;
use tempfile::TempDir;
use tortalk_model::{MailboxKey, hash};
use tortalk_relay::engine::Batch;
use tortalk_relay::env::{Clock, OsEntropy};
use tortalk_relay::rules::config::Quotas;
use tortalk_relay::rules::quota::DepositKey;
use tortalk_relay::rules::sync::{Incoming, Outcome};
use tortalk_relay::store::sqlite::SqliteBackend;
use tortalk_relay::store::{Backend as _, Writer as _};
use tortalk_testkit::resident_bytes;

use crate::relay::RelayProcess;
use crate::workload::{DEPOSIT_KEY, Item, Queue as _, items};
use crate::{Failure, rate};

const ENVELOPES_PER_MAILBOX: usize = 10;
/// Mailboxes that one transaction fills.
const FILL_MAILBOXES: usize = 5_000;
/// Envelopes whose deposit is timed.
const TIMED: usize = 48_000;

/// Each person has one connection with two `Pull` streams and a `Sync` stream, as a node does.
pub(crate) async fn online(people: usize) -> Result<(), Failure> {
    let relay = &RelayProcess::start_empty(None).await?;
    let memory = || resident_bytes(relay.child.id()).ok_or("this system does not report memory");
    let (before, mut held) = (memory()?, Vec::new());
    let person = |number: usize| async move {
        let mut client = relay.receiver().await?;
        let first = relay.pull(&mut client, 2 * number).await?;
        let second = relay.pull(&mut client, 2 * number + 1).await?;
        Ok::<_, Failure>((first, second, RelayProcess::sync(&mut client).await?))
    };
    for group in (0..people).collect::<Vec<_>>().chunks(100) {
        held.push(try_join_all(group.iter().copied().map(person)).await?);
    }
    let each = (memory()? - before) as f64 / people as f64 / 1024.0;
    println!("{people} people online: {each:.1} KiB each");
    Ok(())
}

/// Compares deposits to random mailboxes of a large store with those to an empty one.
pub(crate) async fn large(envelopes: usize) -> Result<(), Failure> {
    let key = |number: usize| MailboxKey::from_bytes(hash::labelled(b"", &[&number.to_be_bytes()]));
    let mailboxes: Vec<_> = (0..envelopes / ENVELOPES_PER_MAILBOX).map(key).collect();
    // The keys are hashes, so their order has nothing to do with that of the rows.
    let mut shuffled = mailboxes.clone();
    shuffled.sort_unstable();
    let (timed, mut rates) = (items(TIMED, &shuffled), Vec::new());
    for each in [0, ENVELOPES_PER_MAILBOX] {
        let (folder, started) = (fill(&mailboxes, each)?, Instant::now());
        let relay = RelayProcess::start(folder, None)?;
        let (start, count) = (started.elapsed().as_secs_f64(), each * mailboxes.len());
        rates.push(rate(&relay, &timed, (8, 256), 0).await?);
        let rate = rates[rates.len() - 1];
        println!("{count} envelopes stored: starts in {start:.2} s, accepts {rate:.0} per second");
    }
    println!("ratio {:.2}, with {} mailboxes in both", rates[1] / rates[0], mailboxes.len());
    Ok(())
}

fn fill(mailboxes: &[MailboxKey], each: usize) -> Result<TempDir, Failure> {
    let folder = tempfile::tempdir()?;
    let mut writer = SqliteBackend::open(folder.path(), &mut OsEntropy)?.writer()?;
    let quotas = Quotas { total_bytes: 1 << 50, mailboxes: u64::MAX, ..Quotas::default() };
    for mailboxes in mailboxes.chunks(FILL_MAILBOXES) {
        let mut batch = Batch::new(writer.group()?, Clock::system().now().wall, quotas)?;
        for mailbox in mailboxes {
            batch.register(mailbox, Some(DepositKey::from_bytes(DEPOSIT_KEY)))?;
        }
        for Item { envelope, stamp } in items(each * mailboxes.len(), mailboxes) {
            let outcome = batch.deposit(&Incoming { envelope, stamp: stamp.to_vec() })?;
            assert_eq!(outcome, Outcome::Stored);
        }
        batch.commit()?;
    }
    Ok(folder)
}
