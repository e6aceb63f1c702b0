//! The thread that stores subscriptions, finds the pushes that are due and starts them.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use tokio::sync::oneshot;
use tortalk_model::limits::relay::PUSH_DELAY;
use tortalk_model::{Envelope, MailboxKey, entropy};
use tortalk_rpc::v1::PushResult;

use super::sender::{Outcome, REQUESTS_MAX, Sender, TIMEOUT};
use super::subscription::Subscription;
use super::{Backlog, Command, Progress, PushStore, Tokens};
use crate::env::{Clock, OsEntropy};
use crate::metrics::{Metrics, add};
use crate::store::{Queued, StoreError};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// A poll is followed by a pause at least this many times as long.
const POLL_PAUSE_FACTOR: u32 = 10;
const SWEEP_INTERVAL: Duration = Duration::from_hours(1);
/// Looking for a purge costs a read for each paused mailbox that has news.
const PURGE_CHECK_INTERVAL: Duration = Duration::from_secs(5);
const LOG_INTERVAL: Duration = Duration::from_mins(1);
/// Another process, or this one after a restart, repeats a push that has no result by then.
const CLAIM_LIFE: Duration = TIMEOUT.saturating_add(Duration::from_secs(5));
/// The envelopes of one mailbox that a round examines.
const EXAMINED_MAX: (usize, usize) = (1_024, 2 * 1024 * 1024);

pub(crate) struct Worker {
    store: Box<dyn PushStore>,
    /// Each with the number of its requests in flight.
    senders: Vec<(Sender, usize)>,
    tokens: Tokens,
    clock: Clock,
    metrics: Arc<Metrics>,
    /// The last envelope that each mailbox had at a time, from which its delay counts.
    watched: BTreeMap<MailboxKey, (u64, Instant)>,
    next_purge_check: Instant,
    finished: (mpsc::Sender<Finished>, Receiver<Finished>),
    logged_at: Option<Instant>,
}

struct Attempt {
    mailbox: MailboxKey,
    subscription: Subscription,
    sender: usize,
    /// The progress during the attempt and after its last try. A test has none.
    claim: Option<(Progress, Progress)>,
}

type Finished = (Attempt, Outcome);

impl Worker {
    pub(crate) fn new(
        store: Box<dyn PushStore>,
        senders: Vec<Sender>,
        tokens: Tokens,
        clock: Clock,
        metrics: Arc<Metrics>,
    ) -> Self {
        let senders = senders.into_iter().map(|sender| (sender, 0)).collect();
        Self {
            store,
            senders,
            tokens,
            clock,
            metrics,
            watched: BTreeMap::new(),
            next_purge_check: Instant::now(),
            finished: mpsc::channel(),
            logged_at: None,
        }
    }

    pub(super) fn run(mut self, commands: &Receiver<Command>) {
        let [mut next_poll, mut next_sweep] = [Instant::now(); 2];
        loop {
            let command = match next_poll.checked_duration_since(Instant::now()) {
                Some(pause) => commands.recv_timeout(pause),
                None => Err(RecvTimeoutError::Timeout),
            };
            while let Ok(finished) = self.finished.1.try_recv() {
                self.finish(finished);
            }
            let result = match command {
                Ok(command) => self.apply(command),
                Err(RecvTimeoutError::Disconnected) => return,
                Err(RecvTimeoutError::Timeout) if next_sweep <= next_poll => {
                    next_sweep += SWEEP_INTERVAL;
                    self.tokens.sweep(self.clock.now().wall);
                    self.store.sweep(self.clock.now().wall)
                }
                Err(RecvTimeoutError::Timeout) => {
                    let started = Instant::now();
                    let backlogs = self.store.backlogs();
                    let pause = backlogs
                        .as_ref()
                        .map_or(Duration::ZERO, |_| started.elapsed() * POLL_PAUSE_FACTOR);
                    let served = backlogs.map(|backlogs| self.serve(backlogs));
                    next_poll = Instant::now() + pause.max(POLL_INTERVAL);
                    served
                }
            };
            self.report(result);
        }
    }

    // req: PSH-19, PSH-20, PSH-21, PSH-22
    fn apply(&mut self, (mailbox, change, reply): Command) -> Result<(), StoreError> {
        let result = match change.subscription.map(|it| (self.sender_for(&it), *it)) {
            None => self.store.unsubscribe(&mailbox, None).map(|()| PushResult::Accepted)?,
            Some((None, _)) => {
                self.store.unsubscribe(&mailbox, None).map(|()| PushResult::Forbidden)?
            }
            Some((Some(sender), subscription)) => {
                self.store.subscribe(&mailbox, &subscription.encoded)?;
                if change.is_test {
                    // Tests leave most requests to real messages.
                    if self.senders[sender].1 < REQUESTS_MAX / 4 {
                        self.start(
                            Attempt { mailbox, subscription, sender, claim: None },
                            Some(reply),
                        );
                    }
                    return Ok(());
                }
                PushResult::Accepted
            }
        };
        let _gone = reply.send(result);
        Ok(())
    }

    fn sender_for(&self, subscription: &Subscription) -> Option<usize> {
        self.senders.iter().position(|(sender, _)| sender.host.permits(&subscription.endpoint))
    }

    /// Starts the pushes that are due, the oldest first.
    fn serve(&mut self, mut backlogs: Vec<Backlog>) {
        let (started, before) = (Instant::now(), std::mem::take(&mut self.watched));
        backlogs.retain(|backlog| backlog.start() < backlog.last);
        for backlog in &backlogs {
            let waits = |(seq, _): &(u64, _)| backlog.start() < *seq && *seq <= backlog.last;
            let known = before.get(&backlog.mailbox).copied().filter(waits);
            self.watched.insert(backlog.mailbox, known.unwrap_or((backlog.last, started)));
        }
        backlogs.sort_by_cached_key(|backlog| self.watched[&backlog.mailbox].1);
        let checks_all = self.next_purge_check <= started;
        for mut backlog in backlogs {
            if checks_all || backlog.is_due(self.clock.now().wall) {
                let cut = self.cut_pause(&mut backlog);
                self.report(cut);
            }
            if backlog.is_due(self.clock.now().wall) {
                let served = self.serve_one(&backlog, started + POLL_INTERVAL);
                self.report(served);
            }
        }
        if checks_all {
            let pause = PURGE_CHECK_INTERVAL.max(started.elapsed() * POLL_PAUSE_FACTOR);
            self.next_purge_check = started + pause;
        }
    }

    /// Shortens the pause if the envelope that caused the last push is gone. Its owner has read the
    /// message on another device, and may never acknowledge it here.
    fn cut_pause(&mut self, backlog: &mut Backlog) -> Result<(), StoreError> {
        let Some((cause, cut)) = backlog.if_purged() else { return Ok(()) };
        let Backlog { mailbox, stored, .. } = *backlog;
        // req: PSH-06
        if !self.store.is_stamped(&mailbox, cause)?
            && self.store.advance(&mailbox, &stored, &cut)?
        {
            backlog.stored = cut;
        }
        Ok(())
    }

    /// Waits for a free request only until `deadline`, so that a silent service delays no other.
    fn serve_one(&mut self, backlog: &Backlog, deadline: Instant) -> Result<(), StoreError> {
        let Backlog { mailbox, stored, .. } = *backlog;
        let (up_to, since) = self.watched[&mailbox];
        // An open page acknowledges before the next poll, and then costs no read.
        if since.elapsed() < POLL_INTERVAL {
            return Ok(());
        }
        let Some(encoded) = self.store.subscription(&mailbox)? else { return Ok(()) };
        let usable =
            Subscription::decode(encoded.clone()).and_then(|it| Some((self.sender_for(&it)?, it)));
        let Some((sender, subscription)) = usable else {
            return self.store.unsubscribe(&mailbox, Some(&encoded));
        };
        let cause = match self.find_cause(backlog, up_to, subscription.is_for_strangers)? {
            Ok(cause) => cause,
            Err(examined) => {
                return self.store.advance(&mailbox, &stored, &backlog.skipped(examined)).map(drop);
            }
        };
        // req: PSH-04
        if since.elapsed() < PUSH_DELAY {
            return Ok(());
        }
        while self.senders[sender].1 >= REQUESTS_MAX {
            let patience = deadline.saturating_duration_since(Instant::now());
            let Ok(finished) = self.finished.1.recv_timeout(patience) else { return Ok(()) };
            self.finish(finished);
        }
        let now = self.clock.now().wall;
        let claimed = stored.held_until(now.saturating_add(CLAIM_LIFE));
        if self.store.advance(&mailbox, &stored, &claimed)? {
            let claim = Some((claimed, backlog.pushed(cause, subscription.is_for_strangers, now)));
            self.start(Attempt { mailbox, subscription, sender, claim }, None);
        }
        Ok(())
    }

    /// Returns the first envelope that calls for a push, or else the last that was examined.
    fn find_cause(
        &mut self,
        backlog: &Backlog,
        up_to: u64,
        is_for_strangers: bool,
    ) -> Result<Result<u64, u64>, StoreError> {
        let (mailbox, mut examined) = (&backlog.mailbox, backlog.start());
        // The first envelope usually decides.
        for count in [1, EXAMINED_MAX.0] {
            let mut queued =
                self.store.reader().queued(mailbox, examined, count, EXAMINED_MAX.1)?;
            queued.retain(|one| one.seq <= up_to);
            if queued.is_empty() {
                return Ok(Err(up_to));
            }
            for Queued { seq, envelope } in queued {
                let is_quiet =
                    Envelope::parse(envelope.into_vec()).is_ok_and(|it| it.header().is_quiet());
                // req: PSH-04
                if !is_quiet && (is_for_strangers || self.store.is_stamped(mailbox, seq)?) {
                    return Ok(Ok(seq));
                }
                examined = seq;
            }
        }
        Ok(Err(examined))
    }

    fn start(&mut self, attempt: Attempt, reply: Option<oneshot::Sender<PushResult>>) {
        let (sender, in_flight) = &mut self.senders[attempt.sender];
        let (sender, now, finished) =
            (sender.clone(), self.clock.now().wall, self.finished.0.clone());
        let Subscription { key, endpoint, .. } = &attempt.subscription;
        let authorization = self.tokens.authorization(key, endpoint, now);
        let thread = std::thread::Builder::new().spawn(move || {
            let outcome = sender.send(&attempt.subscription, authorization, now);
            let result = match outcome {
                Outcome::Sent => PushResult::Sent,
                Outcome::Gone => PushResult::Gone,
                Outcome::Refused(_) | Outcome::Failed(..) => PushResult::Failed,
            };
            let _stopping = finished.send((attempt, outcome));
            let _gone = reply.map(|reply| reply.send(result));
        });
        // Without a thread, the claim runs out and the push is tried again.
        *in_flight += usize::from(thread.is_ok());
    }

    fn finish(&mut self, (Attempt { mailbox, subscription, sender, claim }, outcome): Finished) {
        self.senders[sender].1 -= 1;
        let recorded = match (&outcome, claim) {
            (Outcome::Gone, _) => self.store.unsubscribe(&mailbox, Some(&subscription.encoded)),
            (_, None) => Ok(()),
            (Outcome::Sent | Outcome::Refused(_), Some((claimed, pushed))) => {
                self.store.advance(&mailbox, &claimed, &pushed).map(drop)
            }
            (Outcome::Failed(_, wait), Some((claimed, pushed))) => {
                let [jitter] = entropy::array(&mut OsEntropy);
                let next = claimed.failed(*wait, jitter, self.clock.now().wall).unwrap_or(pushed);
                self.store.advance(&mailbox, &claimed, &next).map(drop)
            }
        };
        self.report(recorded);
        let reason = match outcome {
            Outcome::Sent => return add(&self.metrics.pushes_sent, 1),
            Outcome::Gone => return add(&self.metrics.pushes_gone, 1),
            Outcome::Refused(status @ (401 | 403)) if !self.tokens.has_subject() => format!(
                "status {status}. Apple serves only a relay with a public --domain or --authority"
            ),
            Outcome::Refused(status @ (401 | 403)) => {
                format!("status {status}. If all fail, check this host's clock")
            }
            Outcome::Refused(status) => format!("status {status}"),
            Outcome::Failed(reason, _) => reason,
        };
        add(&self.metrics.pushes_failed, 1);
        self.log(&format!("a push to {} failed: {reason}", self.senders[sender].0.host));
    }

    fn report(&mut self, result: Result<(), StoreError>) {
        // The store reports its own outages.
        if let Some(error) =
            result.err().filter(|error| !matches!(error, StoreError::Unreachable(_)))
        {
            self.log(&format!("cannot use the push subscriptions: {error}"));
        }
    }

    fn log(&mut self, line: &str) {
        if self.logged_at.is_none_or(|at| at.elapsed() >= LOG_INTERVAL) {
            self.logged_at = Some(Instant::now());
            tracing::warn!("{line}");
        }
    }
}
