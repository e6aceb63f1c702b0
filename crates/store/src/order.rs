//! Placement of incoming messages in their conversation (spec/history.md, section 4).
//!
//! Outgoing messages are always appended. For incoming ones, the pure function [`insertion_index`]
//! decides once per message, based on what is stored at that moment.

use core::time::Duration;

use tortalk_model::limits::{ENVELOPE_LIFE_MAX, MESSAGE_LATE_AFTER, RESEAL_FOR};
use tortalk_model::{ChainId, UnixMillis};

use crate::rows::IncomingFixed;

/// Number of our preceding messages used to estimate the clock offset.
const CLOCK_SAMPLES: usize = 8;
/// Maximum transit time of a message, unless it is resent on request.
const TRANSIT_MAX: Duration = RESEAL_FOR.saturating_add(ENVELOPE_LIFE_MAX);

/// A message with its ordering data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct OrderedMessage {
    /// Its row id.
    pub(crate) row: i64,
    /// Its author and timestamps.
    pub(crate) by: Author,
}

/// The author of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Author {
    /// We wrote it, at this time by our clock.
    Us(UnixMillis),
    /// The contact wrote it.
    Them(IncomingOrder),
}

/// Ordering data of an incoming message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct IncomingOrder {
    /// Its chain.
    pub(crate) chain_id: ChainId,
    /// Its counter in that chain; 0 if it has none.
    pub(crate) counter: u64,
    /// When it was written, by their clock.
    pub(crate) sent_at: UnixMillis,
    /// When it arrived, by our clock.
    pub(crate) received_at: UnixMillis,
}

impl Author {
    /// Extracts the ordering data of an incoming message.
    pub(crate) const fn of_incoming(message: &IncomingFixed) -> Self {
        let &IncomingFixed { chain_id, counter, sent_at, received_at, .. } = message;
        Self::Them(IncomingOrder { chain_id, counter, sent_at, received_at })
    }
}

/// The timestamps of a receipt for one of our messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ReceiptTimes {
    /// When it was created, by their clock. They had the message by then.
    pub(crate) made_at: UnixMillis,
    /// When it arrived, by our clock.
    pub(crate) received_at: UnixMillis,
}

/// The last messages of a conversation, in display order.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ConversationTail<'a> {
    pub(crate) messages: &'a [OrderedMessage],
    /// True if these are the whole conversation.
    pub(crate) is_whole: bool,
}

/// Returns the index in `end` at which to insert an incoming message, or `None` if that depends on
/// earlier messages. `receipt_for` looks up the first receipt for one of our rows.
///
/// # Errors
///
/// Any error from `receipt_for`.
pub(crate) fn insertion_index<E>(
    new: &IncomingOrder,
    end: ConversationTail<'_>,
    mut receipt_for: impl FnMut(i64) -> Result<Option<ReceiptTimes>, E>,
) -> Result<Option<usize>, E> {
    let ConversationTail { messages: said, is_whole } = end;
    let Some((first, last)) = counter_bounds(new, end) else { return Ok(None) };
    // Without a lower bound, the message could belong above the loaded tail.
    let (mut first, mut is_bound) = (first.unwrap_or(0), first.is_some() || is_whole);
    let mut clocks = Vec::new();
    for (at, one) in said.iter().enumerate().take(last).skip(first).rev() {
        let Author::Us(written_at) = one.by else { continue };
        let Some(receipt) = receipt_for(one.row)? else { continue };
        // req: DLV-27
        if receipt.made_at <= new.sent_at {
            (first, is_bound) = (at + 1, true);
            break;
        }
        clocks.push((written_at, receipt));
    }
    if !is_bound {
        return Ok(None);
    }
    if first == last {
        return Ok(Some(last));
    }
    // Earlier messages say more about their clock at that time than later ones.
    let (mut near, mut earliest) = (Vec::new(), None);
    let ours = said[..first].iter().rev().filter_map(|one| match one.by {
        Author::Us(written_at) => Some((one.row, written_at)),
        Author::Them(_) => None,
    });
    let ours: Vec<_> = ours.take(CLOCK_SAMPLES).collect();
    if ours.len() < CLOCK_SAMPLES && !is_whole {
        return Ok(None);
    }
    for (row, written_at) in ours {
        earliest = Some(earliest.unwrap_or(written_at).min(written_at));
        near.extend(receipt_for(row)?.map(|receipt| (written_at, receipt)));
    }
    near.extend(clocks.into_iter().rev());
    let written_at = estimate_written_at(new, &near, earliest);
    Ok(Some(first + fewest_contradictions(new, written_at, &said[first..last])))
}

/// Returns the range of positions allowed by the chain's counters: the first, if there is a lower
/// bound, and the last. Returns `None` if that depends on earlier messages.
fn counter_bounds(
    new: &IncomingOrder,
    end: ConversationTail<'_>,
) -> Option<(Option<usize>, usize)> {
    let said = end.messages;
    let mut last = said.len();
    if new.counter == 0 {
        return Some((None, last));
    }
    for (at, one) in said.iter().enumerate().rev() {
        let Author::Them(other) = one.by else { continue };
        if other.chain_id != new.chain_id || other.counter == 0 {
            continue;
        }
        // req: DLV-26
        if other.counter > new.counter {
            last = at;
            continue;
        }
        return Some((Some(at + 1), last));
    }
    end.is_whole.then_some((None, last))
}

/// Estimates when a message was written by our clock. Assumes the smallest clock offset consistent
/// with the receipts, applied nearest first.
fn estimate_written_at(
    new: &IncomingOrder,
    near: &[(UnixMillis, ReceiptTimes)],
    earliest: Option<UnixMillis>,
) -> UnixMillis {
    // Bounds on their clock minus ours. The message was written before it arrived.
    let (mut least, mut most) = (minus(new.sent_at, new.received_at), i128::MAX);
    for (written_at, receipt) in near {
        // A receipt is created after we wrote the message and before it arrives.
        let from = least.max(minus(receipt.made_at, receipt.received_at));
        let to = most.min(minus(receipt.made_at, *written_at));
        if from <= to {
            (least, most) = (from, to);
        }
    }
    let written_at = i128::from(new.sent_at.0) - 0.clamp(least, most);
    let written_at = UnixMillis(u64::try_from(written_at.max(0)).unwrap_or(u64::MAX));
    // Ignore their clock if it dates the message long before the messages above it, or beyond the
    // maximum transit time.
    let is_before = |time, by| written_at.saturating_add(by) < time;
    let impossible = earliest.is_some_and(|earliest| is_before(earliest, MESSAGE_LATE_AFTER))
        || near.is_empty() && is_before(new.received_at, TRANSIT_MAX);
    if impossible { new.received_at } else { written_at }
}

fn minus(theirs: UnixMillis, ours: UnixMillis) -> i128 {
    i128::from(theirs.0) - i128::from(ours.0)
}

/// Returns the last position that minimises the number of messages whose timestamps put them on the
/// wrong side. A single wrong timestamp therefore has little effect.
fn fewest_contradictions(
    new: &IncomingOrder,
    written_at: UnixMillis,
    said: &[OrderedMessage],
) -> usize {
    let (mut best, mut wrong, mut fewest) = (0, 0_i64, 0_i64);
    for (at, one) in said.iter().enumerate() {
        let is_later = match one.by {
            Author::Us(at) => at > written_at,
            Author::Them(other) => other.sent_at > new.sent_at,
        };
        wrong += if is_later { 1 } else { -1 };
        // req: DLV-28
        if wrong <= fewest {
            (best, fewest) = (at + 1, wrong);
        }
    }
    best
}

#[cfg(test)]
mod tests;
