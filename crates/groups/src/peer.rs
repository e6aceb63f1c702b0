//! The progress of one group towards one person.

use std::collections::BTreeSet;

use tortalk_model::EnvelopeId;
use tortalk_model::MessageId;

use crate::daily_keys::PeerKeys;
use crate::host::Context;
use crate::notes::Note;
use crate::packet::StatusKind;
use crate::repeats::LastStatus;
use crate::sets::{Ranges, Summary};

pub(crate) const SECOND: u64 = 1000;
pub(crate) const HOUR: u64 = 3600 * SECOND;
pub(crate) const DAY: u64 = 24 * HOUR;
/// Much shorter than the wait for the first retry, which must get a receipt again.
const CROSSING_MS: u64 = 60 * SECOND;

/// Times are those of [`Shared::clock`](crate::groups::Shared::clock).
#[derive(Default)]
pub(crate) struct Peer {
    /// The events and cards that they have confirmed.
    pub(crate) confirmed: Summary,
    /// The user's content of which one of their devices has confirmed a copy. It is only shown,
    /// because their main device still needs the events.
    pub(crate) copied: Ranges,
    /// Those that they or their relay have taken since, or that they have sent us.
    pub(crate) sent: Summary,
    /// The one packet that is under way.
    pub(crate) flight: Option<Flight>,
    pub(crate) owed: Option<StatusKind>,
    /// True until they have been sent all that they lack, whoever wrote it.
    pub(crate) is_served: bool,
    /// The time at which our unconfirmed events were first due, and the retries since.
    pub(crate) retry: Option<(u64, u8)>,
    pub(crate) keys: PeerKeys,
    pub(crate) last_status: LastStatus,

    // The rest is not stored.
    /// The time of the next check for a packet to send.
    pub(crate) due: Option<u64>,
    pub(crate) is_dirty: bool,
    /// True if something is due to them that no packet holds.
    pub(crate) is_stalled: bool,
    /// Without a link, a receipt alone is not sent before this time.
    pub(crate) receipt_at: u64,
    /// News of newcomers waits for more until this time.
    pub(crate) gathers_until: Option<u64>,
    /// Our last status to them, unless it may have been lost.
    pub(crate) listed: Option<Listed>,
    /// Content that is known not to be for them.
    pub(crate) skipped: Ranges,
    pub(crate) notes: BTreeSet<Note>,
    /// The messages whose files they wait for.
    pub(crate) wanted_files: BTreeSet<MessageId>,
    /// The `seq` that their member card had when they showed signs of a restore.
    pub(crate) doubted_card: Option<u64>,
    /// The length of the log when they were last asked which joins they know.
    pub(crate) asked_for_joins: usize,
    pub(crate) link: LinkState,
    pub(crate) accepted: Quota,
    pub(crate) served: Quota,
}

/// The state in which a status was sent. It lists the recipient's own events and card.
#[derive(Clone, Copy)]
pub(crate) struct Listed {
    pub(crate) at: u64,
    pub(crate) log_len: usize,
    pub(crate) card_seq: u64,
}

/// The exchange of statuses on the current link.
#[derive(Default)]
pub(crate) struct LinkState {
    pub(crate) is_synced: bool,
    pub(crate) asks: u32,
    pub(crate) next_ask: u64,
}

pub(crate) struct Flight {
    pub(crate) id: EnvelopeId,
    pub(crate) contents: Summary,
    pub(crate) notes: Vec<Note>,
    pub(crate) status: Option<StatusKind>,
    /// True if it was sent because they are served.
    pub(crate) serves: bool,
    /// The earliest time at which a fuller packet may replace it.
    pub(crate) replaceable_at: u64,
    pub(crate) is_on_link: bool,
}

impl Peer {
    pub(crate) fn wake(&mut self, at: u64) {
        self.due = Some(self.due.map_or(at, |due| due.min(at)));
    }

    pub(crate) fn owe(&mut self, kind: StatusKind, at: u64) {
        (self.owed, self.is_dirty) = (self.owed.max(Some(kind)), true);
        self.wake(at);
    }

    /// Takes back a packet that is held. One on a link has left already.
    pub(crate) fn withdraw(&mut self, cx: &mut Context<'_>) {
        if let Some(flight) = self.flight.as_ref().filter(|flight| !flight.is_on_link) {
            cx.host.withdraw(flight.id);
            self.lose_flight();
        }
        self.wake(0);
    }

    pub(crate) fn lose_flight(&mut self) {
        if let Some(flight) = self.flight.take() {
            (self.owed, self.is_dirty) = (self.owed.max(flight.status), true);
            self.is_served |= flight.serves;
            self.notes.extend(flight.notes);
            self.keys.rewind();
        }
    }

    /// Sends again whatever they have not confirmed.
    pub(crate) fn rewind(&mut self, cx: &mut Context<'_>) {
        self.withdraw(cx);
        (self.sent, self.listed, self.is_dirty) = (Summary::default(), None, true);
        self.keys.rewind();
    }

    /// Returns our last status if a packet that arrives now may have crossed it.
    pub(crate) fn crossed_status(&self, now: u64) -> Option<Listed> {
        self.listed.filter(|listed| now < listed.at + CROSSING_MS)
    }

    pub(crate) fn known(&self) -> Summary {
        let mut known = self.confirmed.clone();
        known.merge(&self.sent);
        self.flight.iter().for_each(|flight| known.merge(&flight.contents));
        known
    }
}

/// A number of bytes per day.
#[derive(Default)]
pub(crate) struct Quota {
    day: u64,
    used: u64,
}

impl Quota {
    pub(crate) const fn take(&mut self, bytes: usize, limit: u64, now: u64) -> bool {
        if self.day != now / DAY {
            *self = Self { day: now / DAY, used: 0 };
        }
        self.used += bytes as u64;
        self.used <= limit
    }
}
