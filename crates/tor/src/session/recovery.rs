//! Recovery after a change of the host's network (spec/tor.md, section 5.3).
//!
//! Tor does not watch the network. It keeps using connections that the change has broken, and
//! reports established circuits until they time out two minutes later.

use std::time::Duration;

use super::Session;
use crate::control::ControlError;
use crate::state::NetworkState;

/// A private Tor is asked for a circuit once in this many ticks, until it has one.
const CIRCUIT_REQUEST_STEPS: u32 = 5;
/// For this many ticks after a change, a private Tor is not told to retry.
const RECONNECT_STEPS: u32 = 10;

/// A network change from which Tor has not recovered yet.
#[derive(Debug, Clone, Copy)]
pub(super) struct Recovery {
    network: NetworkState,
    /// The ticks since the change.
    steps: u32,
}

impl Session<'_> {
    /// Makes a private Tor start afresh on the new network, or rest while there is none. Without a
    /// network it would mark its guards as down and choose others.
    // req: TOR-67
    pub(super) async fn on_network_change(
        &mut self,
        network: NetworkState,
    ) -> Result<(), ControlError> {
        self.recovery = Some(Recovery { network, steps: 0 });
        if !self.is_private() {
            return Ok(());
        }
        self.control.command("SETCONF DisableNetwork=1".to_owned()).await?;
        self.progress.reset_connections();
        self.nudged = Duration::ZERO;
        if network == NetworkState::Offline {
            return Ok(());
        }
        self.control.command("SETCONF DisableNetwork=0".to_owned()).await?;
        if !self.progress.has_bootstrapped() {
            // This resets the backoff of directory downloads.
            self.control.command("SIGNAL RELOAD".to_owned()).await?;
        }
        self.request_circuit().await
    }

    /// Handles a tick.
    pub(super) async fn advance_recovery(&mut self) -> Result<(), ControlError> {
        let Some(Recovery { network: NetworkState::Online, steps }) = &mut self.recovery else {
            return Ok(());
        };
        *steps = steps.saturating_add(1);
        let steps = *steps;
        if self.is_private() {
            if steps.is_multiple_of(CIRCUIT_REQUEST_STEPS) {
                self.request_circuit().await?;
            }
        } else if self.timeouts.step.saturating_mul(steps) >= self.timeouts.stalled {
            // No stream was needed, and by now a shared Tor has noticed the change itself.
            self.recovery = None;
        }
        Ok(())
    }

    /// Returns true if the host has lost its network.
    pub(super) fn is_offline(&self) -> bool {
        self.recovery.is_some_and(|recovery| recovery.network == NetworkState::Offline)
    }

    /// Returns true if Tor waits for a network, or has only just got a new one.
    pub(super) fn is_reconnecting(&self) -> bool {
        self.recovery.is_some_and(|recovery| recovery.steps < RECONNECT_STEPS)
    }

    /// Has Tor build a circuit. No stream is opened before it has one, and a Tor that has been idle
    /// for an hour builds none of its own accord.
    pub(super) async fn request_circuit(&self) -> Result<(), ControlError> {
        if !self.progress.has_bootstrapped() {
            return Ok(());
        }
        match self.control.command("EXTENDCIRCUIT 0".to_owned()).await {
            Ok(_) | Err(ControlError::Refused { .. }) => Ok(()),
            Err(error) => Err(error),
        }
    }
}
