//! Simulation results.

use tortalk_mesh::DeliveryState;

use crate::direct::Coverage;
use crate::ledger::Ledger;
use crate::plan::Plan;
use crate::stalls::StallTimes;
use crate::time::Moment;
use crate::violation::Violation;

/// The result of a simulation.
#[derive(Debug)]
pub struct Outcome {
    /// The plan's seed.
    pub seed: u64,
    /// The first violation, if any.
    pub violation: Option<Violation>,
    /// Hash of the whole trace; equal for equal plans.
    pub trace_hash: String,
    /// Number of lines in the trace.
    pub lines: u64,
    /// The last lines of the trace.
    pub last: Vec<String>,
    /// The full trace, if it was kept.
    pub trace: Option<String>,
    /// The result for each message, in the order written.
    pub messages: Vec<MessageResult>,
    /// True if users were cut off after life events, and had to exchange invites.
    pub was_repaired: bool,
    /// The situations of direct links that the run has reached.
    pub direct: Coverage,
    /// The adversary's attempts.
    pub secrecy: crate::secrecy::Tally,
    /// True if the run had fewer commits than an [`crate::plan::Incident::CrashLater`] waits for.
    pub has_unused_crash: bool,
    /// Delivery metrics.
    pub figures: Metrics,
    /// Number of events processed.
    pub happenings: u64,
    /// Number of non-empty transactions.
    pub commits: u64,
    /// End time, in virtual time.
    pub ended: Moment,
}

impl Outcome {
    pub(crate) fn setup_failed(plan: &Plan, violation: Violation) -> Self {
        Self {
            seed: plan.seed,
            violation: Some(violation),
            trace_hash: String::new(),
            lines: 0,
            last: Vec::new(),
            trace: None,
            messages: Vec::new(),
            was_repaired: false,
            direct: Coverage::default(),
            secrecy: crate::secrecy::Tally::default(),
            has_unused_crash: false,
            figures: Metrics::default(),
            happenings: 0,
            commits: 0,
            ended: Moment(0),
        }
    }
}

/// The final result for one message.
#[derive(Debug, Clone)]
pub struct MessageResult {
    /// The sender.
    pub from: usize,
    /// The recipient.
    pub to: usize,
    /// Time at which it was written.
    pub written: Moment,
    /// Time at which the recipient stored it. If a restore lost it, the time at which it arrived
    /// again.
    pub arrived: Option<Moment>,
    /// True if a restore lost it after it had arrived.
    pub was_lost: bool,
    /// The last state shown to the sender.
    pub state: DeliveryState,
    /// True if a relay holds it for the recipient.
    pub at_relay: bool,
    /// Its longest stalls, if the plan measures them.
    pub waited: StallTimes,
}

/// Delivery metrics.
#[derive(Debug, Clone, Default)]
pub struct Metrics {
    /// Number of messages written.
    pub written: usize,
    /// Number of messages stored by their recipients.
    pub delivered: usize,
    /// Latencies from writing to the recipient's store, in milliseconds, ascending.
    pub latencies_ms: Vec<u64>,
    /// Devices other than the sender that held a delivered message, summed over messages.
    pub holders: u64,
    /// Total number of times an envelope with a message was sent on a link.
    pub copies: u64,
    /// Total size of those copies.
    pub message_bytes: u64,
    /// Total bytes sent on links.
    pub bytes: u64,
    /// Number of envelopes left at relays.
    pub deposits: u64,
    /// Total size of those envelopes.
    pub deposited_bytes: u64,
}

impl Metrics {
    pub(crate) fn of(ledger: &Ledger, bytes: u64, (deposits, deposited_bytes): (u64, u64)) -> Self {
        let mut figures = Self { bytes, deposits, deposited_bytes, ..Self::default() };
        for fate in ledger.messages.values() {
            figures.written += 1;
            figures.copies += fate.copies;
            figures.message_bytes += fate.bytes;
            if let Some(stored) = fate.stored {
                figures.delivered += 1;
                figures.holders += fate.holders.len() as u64;
                figures.latencies_ms.push(stored.since(fate.written));
            }
        }
        figures.latencies_ms.sort_unstable();
        figures
    }

    /// Returns a latency percentile, in milliseconds.
    pub fn percentile_ms(&self, percent: usize) -> Option<u64> {
        let last = self.latencies_ms.len().checked_sub(1)?;
        self.latencies_ms.get((self.latencies_ms.len() * percent / 100).min(last)).copied()
    }
}
