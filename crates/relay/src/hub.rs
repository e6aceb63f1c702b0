//! Subscriptions to new envelopes in a mailbox.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::sync::watch;
use tortalk_model::MailboxKey;

/// The streams waiting for envelopes, at most one per mailbox.
#[derive(Debug, Default)]
pub(crate) struct Hub {
    listeners: Mutex<BTreeMap<MailboxKey, Listener>>,
    next_number: AtomicU64,
}

#[derive(Debug)]
struct Listener {
    number: u64,
    /// The number of its proof among those at all processes.
    claim: u64,
    wake: watch::Sender<u64>,
}

/// One stream's subscription. It ends when dropped, or when another stream subscribes to the same
/// mailbox.
#[derive(Debug)]
pub(crate) struct Subscription {
    hub: Arc<Hub>,
    mailbox: MailboxKey,
    number: u64,
    wake: watch::Receiver<u64>,
}

/// Another stream has subscribed to the same mailbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Superseded;

impl Hub {
    /// Subscribes to a mailbox, superseding any previous subscriber (RLY-34), unless that one has
    /// a higher `claim`.
    pub(crate) fn subscribe(self: &Arc<Self>, mailbox: MailboxKey, claim: u64) -> Subscription {
        let number = self.next_number.fetch_add(1, Ordering::Relaxed);
        let mut listeners = self.lock();
        let (sender, wake) = watch::channel(0);
        if listeners.get(&mailbox).is_none_or(|present| present.claim <= claim) {
            // req: RLY-34
            listeners.insert(mailbox, Listener { number, claim, wake: sender });
        }
        drop(listeners);
        Subscription { hub: Arc::clone(self), mailbox, number, wake }
    }

    /// Ends a mailbox's subscription if its owner has made a later proof at another process.
    pub(crate) fn supersede(&self, mailbox: &MailboxKey, claim: u64) {
        let mut listeners = self.lock();
        // req: RLY-34
        if listeners.get(mailbox).is_some_and(|listener| listener.claim < claim) {
            listeners.remove(mailbox);
        }
    }

    /// Wakes the subscribers of mailboxes with newly committed envelopes.
    pub(crate) fn wake<'a>(&self, mailboxes: impl IntoIterator<Item = &'a MailboxKey>) {
        let listeners = self.lock();
        for mailbox in mailboxes {
            if let Some(listener) = listeners.get(mailbox) {
                listener.wake.send_modify(|count| *count += 1);
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<MailboxKey, Listener>> {
        self.listeners.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Subscription {
    /// Waits until the mailbox may have new envelopes. A wake-up before this call is not lost.
    pub(crate) async fn changed(&mut self) -> Result<(), Superseded> {
        self.wake.changed().await.map_err(|_| Superseded)
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        let mut listeners = self.hub.lock();
        if listeners.get(&self.mailbox).is_some_and(|found| found.number == self.number) {
            listeners.remove(&self.mailbox);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mailbox(i: u8) -> MailboxKey {
        MailboxKey::from_bytes([i; 32])
    }

    #[tokio::test]
    async fn a_wake_before_the_wait_is_not_missed() {
        let hub = Arc::new(Hub::default());
        let mut subscription = hub.subscribe(mailbox(1), 0);
        hub.wake([&mailbox(1), &mailbox(2)]);
        assert_eq!(subscription.changed().await, Ok(()));
    }

    // req: RLY-34
    #[tokio::test]
    async fn a_newer_subscription_supersedes_the_older_one() {
        let hub = Arc::new(Hub::default());
        let mut older = hub.subscribe(mailbox(1), 0);
        let mut newer = hub.subscribe(mailbox(1), 0);
        assert_eq!(older.changed().await, Err(Superseded));
        drop(older);
        hub.wake([&mailbox(1)]);
        assert_eq!(newer.changed().await, Ok(()), "its place outlives the older one");
        drop(newer);
        assert!(hub.lock().is_empty());
    }
    #[tokio::test]
    async fn dropping_a_superseded_subscription_keeps_the_current_one() {
        let hub = Arc::new(Hub::default());
        let first = hub.subscribe(mailbox(1), 0);
        drop(hub.subscribe(mailbox(1), 0));
        let mut third = hub.subscribe(mailbox(1), 0);
        drop(first);
        hub.wake([&mailbox(1)]);
        assert_eq!(third.changed().await, Ok(()));
    }
}
