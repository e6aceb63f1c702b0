//! Web Push: tells a browser that a message waits (spec/push.md).
//!
//! One thread owns the subscriptions. It polls the store for envelopes that stay unacknowledged, so
//! a commit never waits for it, and a restart or another process of a cluster finds the same work.
//!
//! - `hosts`: the endpoints that may be called
//! - `subscription`, `schedule`: the stored data, and when a push is due
//! - `worker`: the thread
//! - `sender`, `vapid`, `retry_after`: one request to a push service, its token and its answer

use std::sync::mpsc::{self, SyncSender};

use tokio::sync::oneshot;
use tortalk_model::{MailboxKey, UnixMillis};
use tortalk_rpc::v1::PushResult;

use crate::store::{Reader, StoreError};

mod hosts;
mod retry_after;
mod schedule;
mod sender;
mod subscription;
mod vapid;
mod worker;

pub(crate) use hosts::{DEFAULT_HOSTS, PushHost, is_public};
pub(crate) use retry_after::retry_after;
pub(crate) use schedule::{Backlog, Progress};
pub(crate) use sender::Sender;
pub(crate) use subscription::Change;
pub(crate) use vapid::Tokens;
pub(crate) use worker::Worker;

/// Maximum number of changes that wait for the thread.
const QUEUE_MAX: usize = 16_384;

/// The subscriptions of a store, as opaque bytes. They are not part of a backup.
pub(crate) trait PushStore: Send {
    /// Returns a reader of the mailboxes.
    fn reader(&mut self) -> &mut dyn Reader;

    /// True if the envelope with this sequence number had a valid stamp, and is not purged.
    fn is_stamped(&mut self, mailbox: &MailboxKey, seq: u64) -> Result<bool, StoreError>;

    /// Returns a mailbox's subscription.
    fn subscription(&mut self, mailbox: &MailboxKey) -> Result<Option<Vec<u8>>, StoreError>;

    /// Stores a subscription durably. A replaced one passes on its progress.
    fn subscribe(&mut self, mailbox: &MailboxKey, subscription: &[u8]) -> Result<(), StoreError>;

    /// Deletes a mailbox's subscription, or `only` this one.
    fn unsubscribe(&mut self, mailbox: &MailboxKey, only: Option<&[u8]>) -> Result<(), StoreError>;

    /// Lists at least the subscribed mailboxes with envelopes that are neither acknowledged nor
    /// examined.
    fn backlogs(&mut self) -> Result<Vec<Backlog>, StoreError>;

    /// Replaces the progress if it is still `from`. Only one process of a cluster gets true.
    fn advance(
        &mut self,
        mailbox: &MailboxKey,
        from: &Progress,
        to: &Progress,
    ) -> Result<bool, StoreError>;

    /// Deletes the subscriptions of mailboxes that are not registered at `now`.
    fn sweep(&mut self, now: UnixMillis) -> Result<(), StoreError>;
}

type Command = (MailboxKey, Change, oneshot::Sender<PushResult>);

/// A handle to the thread, which exits when this is dropped.
pub(crate) struct Push(SyncSender<Command>);

impl Push {
    pub(crate) fn start(worker: Worker) -> std::io::Result<Self> {
        let (sender, commands) = mpsc::sync_channel(QUEUE_MAX);
        std::thread::Builder::new().name("push".to_owned()).spawn(move || worker.run(&commands))?;
        Ok(Self(sender))
    }

    /// Queues a change without waiting. If it fails, the channel closes without a result.
    pub(crate) fn submit(
        &self,
        mailbox: MailboxKey,
        change: Change,
    ) -> oneshot::Receiver<PushResult> {
        let (reply, result) = oneshot::channel();
        let _full = self.0.try_send((mailbox, change, reply));
        result
    }
}

#[cfg(test)]
mod tests;
