//! The relay as a conformance target.

use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use serde_json::json;
use tortalk_relay::env::Clock;
use tortalk_relay::key_file;
use tortalk_relay::program::{self, Options, Run};
use tortalk_relay::service::Relay;

use crate::Failure;
use crate::channel::{self, Target};
use crate::protocol::{ControlError, ControlRequest, ControlResult};

/// Offsets of the relay's clocks from the system's, in ms.
#[derive(Debug, Clone, Copy, Default)]
struct ClockOffset {
    wall: i64,
    mono: u64,
}

struct RelayTarget {
    relay: Relay,
    key: String,
    shift: Arc<Mutex<ClockOffset>>,
}

/// Serves until it receives a termination signal.
///
/// # Errors
///
/// Any fatal error, with a one-line message.
pub(crate) fn run(options: &Run, more: &Options, control: &Path) -> Result<(), Failure> {
    let shift = Arc::new(Mutex::new(ClockOffset::default()));
    let (system, moved) = (Clock::system(), Arc::clone(&shift));
    let clock = Clock::new(move || {
        let shift = *moved.lock().unwrap_or_else(PoisonError::into_inner);
        let mut now = system.now();
        now.wall.0 = now.wall.0.saturating_add_signed(shift.wall);
        now.mono.0 = now.mono.0.saturating_add(shift.mono);
        now
    });
    let key = key_file::read(&options.folder.data)?.public().to_string();
    let listener = channel::listen(control)?;
    let runs = program::serve(options, more, clock, |relay| {
        let mut served = RelayTarget { relay: relay.clone(), key, shift };
        tokio::spawn(async move {
            if let Err(error) = channel::serve(listener, &mut served).await {
                eprintln!("tortalk-shim: the control channel has ended: {error}");
            }
        });
        Ok(())
    });
    runs.map_err(|error| error.to_string().into())
}

impl Target for RelayTarget {
    async fn handle_request(&mut self, ask: ControlRequest) -> ControlResult {
        match ask {
            ControlRequest::Hello => Ok(json!({
                "name": "tortalk-relay",
                "version": env!("CARGO_PKG_VERSION"),
                "role": "relay",
                "relay_key": self.key,
            })),
            ControlRequest::ClockSet { unix_ms } => {
                let clock = self.relay.clock().now().wall.0;
                let by = i64::try_from(i128::from(unix_ms) - i128::from(clock));
                let by = by.map_err(|_| ControlError::Refused("invalid time".to_owned()))?;
                self.adjust_clock(|shift| shift.wall = shift.wall.saturating_add(by)).await
            }
            ControlRequest::ClockAdvance { ms } => {
                let moved = |shift: &mut ClockOffset| {
                    shift.wall = shift.wall.saturating_add_unsigned(ms);
                    shift.mono = shift.mono.saturating_add(ms);
                };
                self.adjust_clock(moved).await
            }
            ControlRequest::Counters => {
                let metrics = self.relay.metrics();
                Ok(json!({"bytes": metrics.held_bytes(), "mailboxes": metrics.mailboxes()}))
            }
            _ => Err(ControlError::Unsupported),
        }
    }
}

impl RelayTarget {
    async fn adjust_clock(&self, change: impl FnOnce(&mut ClockOffset)) -> ControlResult {
        change(&mut self.shift.lock().unwrap_or_else(PoisonError::into_inner));
        self.relay.sweep().await;
        Ok(json!({}))
    }
}
