//! Checks if a Tor would be available, without starting one.

use crate::Options;
use crate::check;
use crate::private::bridges::{BridgeError, Bridges};
use crate::state::{StallReason, State};
use crate::supervisor::{System, check_socks};

impl Options {
    /// Returns the state in which [`crate::Tor::start`] would be stuck for lack of a program or of
    /// a running Tor. It only contacts SOCKS ports that [`Options::near`] allows, and leaves errors
    /// in the settings to [`Options::problem`].
    pub async fn find_obstacle(&self) -> Option<State> {
        let system = System::new();
        if self.conflict(&system).is_some() {
            return None;
        }
        if let Some(socks) = &self.socks {
            if !self.near.allows(socks) {
                return None;
            }
            return check_socks(socks).await.err().map(State::Missing);
        }
        if system.may_start && system.programs.tor().is_some() {
            let bridges = Bridges::new(&self.bridges, &self.transports, &system.programs);
            let Err(BridgeError::NoProgram { name }) = bridges else { return None };
            return Some(State::Starting {
                percent: 0,
                held_up: Some(StallReason::Transport { name }),
            });
        }
        if self.entry_setting().is_none() {
            for socks in &system.socks {
                if check::is_tor(socks).await.is_ok() {
                    return None;
                }
            }
        }
        Some(State::Missing(system.missing()))
    }
}
