//! Detection of an outage beyond the local link (spec/tor.md, section 5.3).
//!
//! Tor reports established circuits throughout such an outage. Its `network-liveness` needs a
//! history of circuit build times, and its byte counters are no measure of the uplink alone.

use super::Session;
use crate::control::ControlError;

/// After this many silent ticks, and then at this interval, Tor is asked for a circuit. A stream
/// may be slow at its far end, but a reachable guard answers at once.
const PROBE_STEPS: u32 = 10;
/// After this many silent ticks, Tor no longer counts as working.
const CUT_OFF_STEPS: u32 = 45;

impl Session<'_> {
    /// Starts waiting for a sign of a private Tor's guard. A shared Tor must not be asked for
    /// circuits.
    pub(super) fn on_slow_stream(&mut self) {
        if self.is_private() {
            self.silent_steps.get_or_insert(0);
        }
    }

    /// Handles the text after `CIRC`. Returns true if it ends an outage.
    pub(super) fn on_circuit_event(&mut self, text: &str) -> bool {
        let was_cut_off = self.is_cut_off();
        if text.split(' ').nth(1) == Some("EXTENDED") {
            self.silent_steps = None;
        }
        was_cut_off && !self.is_cut_off()
    }

    /// Handles a tick. Returns true if it begins an outage.
    // req: TOR-74
    pub(super) async fn advance_silence(&mut self) -> Result<bool, ControlError> {
        let Some(steps) = &mut self.silent_steps else { return Ok(false) };
        *steps = steps.saturating_add(1);
        let steps = *steps;
        if steps.is_multiple_of(PROBE_STEPS) && !self.is_offline() {
            self.request_circuit().await?;
        }
        Ok(steps == CUT_OFF_STEPS)
    }

    pub(super) fn is_cut_off(&self) -> bool {
        self.silent_steps.is_some_and(|steps| steps >= CUT_OFF_STEPS)
    }
}
