//! Pulling our mailboxes from our relays.

use core::time::Duration;

use tortalk_model::envelope::Envelope;
use tortalk_model::{Backoff, MailboxKey, MonoMillis, RelayKey};

use super::Relays;
use crate::mesh::Mesh;
use crate::ready::Event;
use crate::relay_io::{PULLS_MAX, PullEnd, RelayAction};
use crate::step::Step;
use crate::store_read::Read;

/// A stream that lasted less than this is reopened with backoff.
const STREAM_YOUNG: Duration = Duration::from_secs(60);
const WAIT_MIN: Duration = Duration::from_secs(5);
const WAIT_MAX: Duration = Duration::from_secs(600);
/// Delay after another client took over the mailbox, so that the two do not keep displacing each
/// other.
const WAIT_SUPERSEDED: Duration = Duration::from_secs(60);
const WAIT_RELAY_FULL: Duration = Duration::from_secs(3600);
/// The time for which each mailbox is pulled, if several have to share a stream. It is no shorter
/// than the delays of RLC-11, which a stream forgets when its turn ends.
const TURN_MS: u64 = 60_000;
/// Time after a stream opens in which the relay sends what it holds.
const BACKLOG_EXPECTED_WITHIN: Duration = Duration::from_millis(250);
/// Longest wait for that backlog after a connection to a contact's relay comes up.
const BACKLOG_WAIT_MAX: Duration = Duration::from_secs(2);

/// Pull state of one of our mailboxes at one of our relays, while that relay is up.
#[derive(Default)]
pub(super) struct MailboxPull {
    pub(super) stream: StreamState,
    /// The highest sequence processed, and the highest acknowledged.
    processed: u64,
    acknowledged: u64,
    /// The sequence of the card uploaded to the drop.
    pub(super) uploaded_card_seq: Option<u64>,
    /// True if the relay had no place for the mailbox at the last attempt.
    pub(super) is_refused: bool,
    was_asked_for_code: bool,
    /// Number of consecutive short-lived streams.
    failures: u32,
}

#[derive(Default, Clone, Copy)]
pub(super) enum StreamState {
    /// The stream has not been requested yet.
    #[default]
    None,
    Waiting {
        until: MonoMillis,
    },
    Requested,
    Proved,
    Open {
        since: MonoMillis,
    },
}

/// The outcome of processing a pulled envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PullOutcome {
    /// Accepted or discarded.
    Done,
    /// We have no key for it yet.
    NoKey,
    /// The rate limit for strangers is exhausted.
    RateLimited,
    /// Too many contact requests are pending.
    RequestsFull,
}

impl Relays {
    /// Handles the end of a stream; unacknowledged envelopes will be redelivered. If another client
    /// took it over, returns how long it was open.
    pub(crate) fn on_pull_ended<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        mailbox: MailboxKey,
        why: PullEnd,
    ) -> Option<Duration> {
        let known = self.up(&relay)?;
        let fetching = known.pulls.get_mut(&mailbox)?;
        let now = step.now.mono;
        let lived = match fetching.stream {
            StreamState::Open { since } => now.since(since),
            _ => Duration::ZERO,
        };
        fetching.failures = if lived < STREAM_YOUNG { fetching.failures + 1 } else { 0 };
        // req: RLC-11
        let wait = match why {
            PullEnd::Superseded => WAIT_SUPERSEDED,
            PullEnd::NoPlace => WAIT_RELAY_FULL,
            PullEnd::CodeWanted if !core::mem::replace(&mut fetching.was_asked_for_code, true) => {
                Duration::ZERO
            }
            // `PullEnd::Again`, and any reason that is added later.
            _ => match fetching.failures {
                0 => Duration::ZERO,
                times => Backoff::new(WAIT_MIN, WAIT_MAX).nth(times - 1),
            },
        };
        if why == PullEnd::NoPlace && !core::mem::replace(&mut known.full, true) {
            step.ready.events.push(Event::RelayFull { relay });
        }
        fetching.stream = StreamState::Waiting { until: now + wait };
        fetching.is_refused = why == PullEnd::NoPlace;
        (fetching.processed, fetching.acknowledged) = (0, 0);
        (why == PullEnd::Superseded).then_some(lived)
    }

    /// Marks a pulled item as processed and returns its envelope, if that should be handled.
    pub(crate) fn on_pulled(
        &mut self,
        relay: RelayKey,
        mailbox: MailboxKey,
        seq: u64,
        bytes: Vec<u8>,
    ) -> Option<Envelope> {
        let fetching = self.up(&relay)?.pulls.get_mut(&mailbox)?;
        if !matches!(fetching.stream, StreamState::Open { .. }) {
            return None;
        }
        // All earlier items are processed in this transaction or a previous one.
        fetching.processed = fetching.processed.max(seq);
        // Malformed or misaddressed envelopes never become usable.
        let envelope = Envelope::parse(bytes).ok()?;
        if envelope.header().mailbox != mailbox {
            return None;
        }
        Some(envelope)
    }

    /// Sends one acknowledgement per stream for everything that this commit makes durable.
    // req: RLY-40, RLC-12
    pub(super) fn acknowledge_pulled<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for key in &self.hosts() {
            let Some(relay) = self.known.get_mut(key) else { continue };
            for (mailbox, fetching) in &mut relay.pulls {
                if fetching.processed > fetching.acknowledged {
                    fetching.acknowledged = fetching.processed;
                    let (relay, mailbox, up_to) = (*key, *mailbox, fetching.processed);
                    step.ready.relays.push(RelayAction::Ack { relay, mailbox, up_to });
                }
            }
        }
    }
}

impl Mesh {
    /// Opens a stream for each of our mailboxes at each of our relays, and closes those of
    /// mailboxes that we no longer use.
    pub(super) fn maintain_pull_streams<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let all = self.own_mailboxes(step.now);
        let now = step.now.mono;
        let mut wake = MonoMillis(u64::MAX);
        let member = self.contact_book.members.own.as_ref().map(|(card, _)| card.mailbox);
        for key in &self.relays.hosts() {
            // req: GRP-68
            let mut mailboxes =
                if self.relays.is_own(key) { all.clone() } else { Vec::from_iter(member) };
            let up = self.relays.known.get_mut(key).filter(|relay| relay.up.is_some());
            let Some(relay) = up else { continue };
            // Through Tor, each mailbox has a connection of its own.
            if mailboxes.len() > PULLS_MAX && !relay.through_tor {
                wake = wake.min(share_last_stream(&mut mailboxes, now));
            }
            relay.pulls.retain(|mailbox, _| {
                let ours = mailboxes.contains(mailbox);
                if !ours {
                    let (relay, mailbox) = (*key, *mailbox);
                    step.ready.relays.push(RelayAction::StopPull { relay, mailbox });
                }
                ours
            });
            for &mailbox in &mailboxes {
                let fetching = relay.pulls.entry(mailbox).or_default();
                match fetching.stream {
                    StreamState::Waiting { until } if now < until => wake = wake.min(until),
                    StreamState::None | StreamState::Waiting { .. } => {
                        fetching.stream = StreamState::Requested;
                        step.ready.relays.push(RelayAction::Pull { relay: *key, mailbox });
                    }
                    StreamState::Requested | StreamState::Proved | StreamState::Open { .. } => {}
                }
            }
        }
        self.relays.wake(wake);
    }

    /// Returns when to look again, if deposits at `relay` should wait for the messages that our own
    /// relays hold. One of those may say that the recipient's key was stolen.
    // req: RLC-37
    pub(super) fn backlog_awaited_until(
        &self,
        relay: &RelayKey,
        now: MonoMillis,
    ) -> Option<MonoMillis> {
        let latest = self.relays.known.get(relay)?.up?.at + BACKLOG_WAIT_MAX;
        let mailbox = self.keyring.contact_mailbox.public();
        let own = self.relays.own.iter().filter_map(|key| self.relays.known.get(key));
        let opened = own.map(|own| match own.pulls.get(&mailbox).map(|pull| pull.stream) {
            Some(StreamState::Open { since }) => since,
            _ => now,
        });
        Some((opened.min()? + BACKLOG_EXPECTED_WITHIN).min(latest)).filter(|until| now < *until)
    }

    /// Returns true if this relay of ours has no free mailbox for us.
    pub fn is_full(&self, relay: &RelayKey) -> bool {
        self.relays.known.get(relay).is_some_and(|known| known.full)
    }
}

/// Reduces the mailboxes to as many as one connection carries. It keeps the two current ones and
/// the most recently retired ones, and gives the older ones turns. Returns the end of this turn.
fn share_last_stream(mailboxes: &mut Vec<MailboxKey>, now: MonoMillis) -> MonoMillis {
    const CURRENT: usize = 2;
    let (turn, older) = (now.0 / TURN_MS, mailboxes.len() + 1 - PULLS_MAX);
    let older: Vec<_> = mailboxes.drain(CURRENT..CURRENT + older).collect();
    let index = usize::try_from(turn % older.len() as u64).unwrap_or(0);
    mailboxes.push(older[index]);
    MonoMillis((turn + 1) * TURN_MS)
}
