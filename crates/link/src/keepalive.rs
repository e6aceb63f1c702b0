//! When a link that is up sends a ping, and when it counts as dead (spec/link.md, section 4.5, and
//! spec/thin-links.md, section 1).

use core::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_model::MonoMillis;
use tortalk_model::limits::{LINK_DEAD_AFTER, PING_AFTER, PING_AFTER_MAX};

/// The initiator of an idle link pings this much sooner, or both ends would ping at once.
const INITIATOR_LEAD: Duration = Duration::from_secs(3);

pub(crate) struct Keepalive {
    last_received: MonoMillis,
    last_ping: MonoMillis,
    pings: u64,
    /// The silence after which a ping is due.
    quiet: Duration,
    /// The first input since our last output.
    unanswered_since: Option<MonoMillis>,
}

impl Keepalive {
    pub(crate) const fn new(now: MonoMillis) -> Self {
        Self {
            last_received: now,
            last_ping: now,
            pings: 0,
            quiet: PING_AFTER,
            unanswered_since: None,
        }
    }

    pub(crate) const fn on_record(&mut self, now: MonoMillis) {
        self.last_received = now;
    }

    /// Notes input other than a keepalive. The peer's ping may wait behind more of it, so the peer
    /// cannot ask for a sign of life.
    // req: THN-01
    pub(crate) fn on_content(&mut self, now: MonoMillis) {
        self.quiet = PING_AFTER;
        self.unanswered_since.get_or_insert(now);
    }

    /// Notes that a frame other than a keepalive is sent, whose loss should show promptly.
    pub(crate) fn on_sent_content(&mut self, now: MonoMillis) {
        self.quiet = self.quiet.min(now.since(self.last_received) + PING_AFTER);
    }

    pub(crate) const fn on_output(&mut self) {
        self.unanswered_since = None;
    }

    // req: THN-08
    pub(crate) fn relax(&mut self, role: Role) {
        let lead = if role == Role::Initiator { INITIATOR_LEAD } else { Duration::ZERO };
        self.quiet = (self.quiet * 2).min(PING_AFTER_MAX.saturating_sub(lead));
    }

    /// Returns the nonce of a ping that is sent now.
    pub(crate) const fn next_ping(&mut self, now: MonoMillis) -> u64 {
        (self.last_ping, self.unanswered_since) = (now, None);
        self.pings += 1;
        self.pings
    }

    pub(crate) fn ping_at(&self) -> MonoMillis {
        let silent = (self.last_received + self.quiet).max(self.last_ping + PING_AFTER);
        self.unanswered_since.map_or(silent, |since| silent.min(since + PING_AFTER))
    }

    pub(crate) fn dead_at(&self) -> MonoMillis {
        self.last_received + (self.quiet - PING_AFTER + LINK_DEAD_AFTER)
    }
}
