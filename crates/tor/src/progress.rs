//! Derives Tor's bootstrap progress from its control port output.

use std::time::Duration;

use crate::control::message::Message;
use crate::control::text::{named, words};
use crate::state::StallReason;

/// The time without progress before a reason is reported. Most startup problems resolve within it.
const QUIET: Duration = Duration::from_secs(5);
/// The same while a connection is still being set up, which takes many round trips with a bridge.
const QUIET_WHILE_CONNECTING: Duration = Duration::from_secs(60);
/// Consecutive failed relay connections after which the network is blamed.
const TRIES: u32 = 3;
/// Smaller clock skew is harmless.
const SKEW_MIN_SECONDS: u64 = 60;

/// A Tor's bootstrap progress and any problems observed.
#[derive(Debug, Default)]
pub(crate) struct Progress {
    percent: u8,
    has_circuits: bool,
    /// The time without progress, excluding suspend.
    stalled_for: Duration,
    /// The time since the last requested retry, also excluding suspend.
    since_retry: Duration,
    /// Relay connections launched since the last success.
    tries: u32,
    /// True if one of them has neither succeeded nor failed yet.
    is_connecting: bool,
    /// True once the network is blamed. Further attempts do not change that, but progress does.
    is_blocked: bool,
    /// The reason the last one failed.
    failed: String,
    seconds_ahead: Option<i64>,
    has_expired: bool,
    transport: Option<String>,
    last_message: String,
}

impl Progress {
    /// Records polled status: the bootstrap phase, and if Tor has circuits and a relay connection.
    pub(crate) fn on_status(&mut self, phase: &str, has_circuits: bool, is_connected: bool) {
        let percent = named(phase, "PROGRESS").and_then(|text| text.parse().ok());
        let percent = percent.unwrap_or(self.percent);
        if percent > self.percent || has_circuits != self.has_circuits {
            self.on_progress();
        }
        self.percent = percent;
        self.has_circuits = has_circuits;
        if is_connected {
            (self.tries, self.is_blocked) = (0, false);
        }
        if let Some(said) = named(phase, "WARNING").or_else(|| named(phase, "SUMMARY")) {
            self.last_message = said;
        }
    }

    /// Records if Tor has a relay connection that is still being set up.
    pub(crate) const fn set_connecting(&mut self, is_connecting: bool) {
        self.is_connecting = is_connecting;
    }

    /// Records an asynchronous event.
    pub(crate) fn on_event(&mut self, event: &Message) {
        let text = event.last();
        let mut parts = text.splitn(2, ' ');
        let (kind, rest) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
        match kind {
            "ORCONN" => self.connection(rest),
            "STATUS_GENERAL" if rest.contains("CLOCK_SKEW") => {
                let ahead = named(rest, "SKEW").and_then(|text| text.parse::<i64>().ok());
                self.seconds_ahead = ahead.filter(|ahead| ahead.unsigned_abs() >= SKEW_MIN_SECONDS);
            }
            // This kind of clock skew has no event. All relays' certificates just appear expired.
            "WARN" if rest.contains("certificate expired") => self.has_expired = true,
            "WARN" => self.last_message = rest.to_owned(),
            _ => {}
        }
    }

    /// Records that this transport's process has exited.
    pub(crate) fn lost_transport(&mut self, name: &str) {
        self.transport = Some(name.to_owned());
    }

    /// Clears the reported problem after a possible fix. It is reported again only if it persists.
    pub(crate) fn reset_problems(&mut self) {
        self.since_retry = Duration::ZERO;
        self.has_expired = false;
        self.seconds_ahead = None;
    }

    /// Records that Tor has closed all its connections.
    pub(crate) fn reset_connections(&mut self) {
        (self.has_circuits, self.tries) = (false, 0);
        self.failed.clear();
        self.on_progress();
    }

    /// Returns true if Tor has completed its bootstrap, even if it has lost its circuits since.
    pub(crate) const fn has_bootstrapped(&self) -> bool {
        self.percent >= 100
    }

    /// Advances the timers by time in which this process was awake.
    pub(crate) fn advance(&mut self, time: Duration) {
        self.since_retry = self.since_retry.saturating_add(time);
        self.stalled_for = if self.is_working() { Duration::ZERO } else { self.stalled_for + time };
        let quiet = if self.is_connecting { QUIET_WHILE_CONNECTING } else { QUIET };
        self.is_blocked |= self.tries >= TRIES && self.stalled_for >= quiet;
    }

    /// Returns the time without progress, which is zero while Tor works.
    pub(crate) fn stalled_for(&self) -> Duration {
        self.stalled_for
    }

    /// Returns true if Tor has launched relay connections since the last success.
    pub(crate) fn is_trying(&self) -> bool {
        self.tries > 0
    }

    /// Returns true if Tor can carry traffic.
    pub(crate) fn is_working(&self) -> bool {
        self.has_circuits && self.tries < TRIES
    }

    /// Returns the bootstrap progress, 0 to 99.
    pub(crate) fn percent(&self) -> u8 {
        self.percent.min(99)
    }

    /// Returns the reason Tor is not progressing. `stalled` is the timeout when no cause is known.
    pub(crate) fn held_up(&self, stalled: Duration) -> Option<StallReason> {
        if let Some(name) = &self.transport {
            return Some(StallReason::Transport { name: name.clone() });
        }
        let still = self.stalled_for.min(self.since_retry);
        if still < QUIET {
            return None;
        }
        if self.seconds_ahead.is_some() || self.has_expired {
            return Some(StallReason::Clock { seconds_ahead: self.seconds_ahead });
        }
        if self.is_blocked {
            return Some(match self.failed.as_str() {
                "NOROUTE" => StallReason::NoNetwork,
                _ => StallReason::Blocked,
            });
        }
        (still >= stalled).then(|| StallReason::Stalled { said: self.last_message.clone() })
    }

    fn on_progress(&mut self) {
        self.stalled_for = Duration::ZERO;
        self.is_blocked = false;
        self.transport = None;
        self.has_expired = false;
    }

    /// Handles `$PRINT LAUNCHED ID=6` or `$PRINT FAILED REASON=NOROUTE ID=6`. A connection through
    /// a transport is relaunched repeatedly and never reported as failed.
    fn connection(&mut self, rest: &str) {
        let status = words(rest).into_iter().nth(1).map(|word| word.text()).unwrap_or_default();
        match status.as_str() {
            "LAUNCHED" => self.tries = self.tries.saturating_add(1),
            "FAILED" => self.failed = named(rest, "REASON").unwrap_or_default(),
            "CONNECTED" => {
                (self.tries, self.is_blocked) = (0, false);
                self.failed.clear();
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STALLED: Duration = Duration::from_secs(120);

    /// Feeds in lines from Tor, followed by a period of silence.
    fn after(lines: &[&str]) -> Progress {
        let mut progress = Progress::default();
        for line in lines {
            match line.split_once("STATUS_CLIENT ") {
                Some((_, phase)) => progress.on_status(phase, false, false),
                None => progress.on_event(&Message { code: 650, lines: vec![(*line).to_owned()] }),
            }
        }
        progress.advance(QUIET);
        progress
    }

    fn tried(reason: &str) -> Vec<String> {
        let print = "$EBACC46F07B0C9F755CD7CCBF4386F869E95E8C0";
        let try_of = |id| {
            let failed = format!("ORCONN {print} FAILED REASON={reason} NCIRCS=1 ID={id}");
            [format!("ORCONN {print} LAUNCHED ID={id}"), failed]
        };
        (6..9).flat_map(try_of).collect()
    }

    fn held_up(lines: &[&str]) -> Option<StallReason> {
        after(lines).held_up(STALLED)
    }

    #[test]
    fn stall_reasons_are_distinguished() {
        let said = |reason| tried(reason);
        let of = |lines: Vec<String>, more: &[&str]| {
            let lines: Vec<_> =
                lines.iter().map(String::as_str).chain(more.iter().copied()).collect();
            held_up(&lines)
        };
        assert_eq!(of(said("NOROUTE"), &[]), Some(StallReason::NoNetwork));
        assert_eq!(of(said("CONNECTREFUSED"), &[]), Some(StallReason::Blocked));
        let expired = "WARN Received a bad CERTS cell: At least one certificate expired.";
        assert_eq!(of(said("DONE"), &[expired]), Some(StallReason::Clock { seconds_ahead: None }));
        let skewed = "STATUS_GENERAL WARN CLOCK_SKEW SKEW=-172800 SOURCE=OR:127.0.0.1:23010";
        let clock = StallReason::Clock { seconds_ahead: Some(-172_800) };
        assert_eq!(held_up(&[skewed]), Some(clock));
        // An unreachable bridge is relaunched repeatedly.
        let bridge = "ORCONN 127.0.0.1:23930 LAUNCHED ID=6";
        assert_eq!(held_up(&[bridge; 3]), Some(StallReason::Blocked));
        assert_eq!(held_up(&[bridge; 2]), None);
        let connected = "ORCONN $69F94917D9C1EE963331FD2DBEE01CAE0D2751FA CONNECTED ID=9";
        assert_eq!(of(said("NOROUTE"), &[connected]), None);
    }

    #[test]
    fn the_network_is_not_blamed_while_a_connection_is_being_set_up() {
        let mut progress = Progress::default();
        for line in tried("CONNECTREFUSED") {
            progress.on_event(&Message { code: 650, lines: vec![line] });
        }
        progress.set_connecting(true);
        progress.advance(QUIET_WHILE_CONNECTING - QUIET);
        assert_eq!(progress.held_up(STALLED), None);
        // A network that drops packets leaves connections in that state.
        progress.advance(QUIET);
        assert_eq!(progress.held_up(STALLED), Some(StallReason::Blocked));
        progress.on_status("NOTICE BOOTSTRAP PROGRESS=14 TAG=handshake", false, false);
        progress.advance(QUIET);
        assert_eq!(progress.held_up(STALLED), None);
        progress.set_connecting(false);
        progress.advance(Duration::ZERO);
        progress.set_connecting(true);
        assert_eq!(progress.held_up(STALLED), Some(StallReason::Blocked), "it does not flicker");
    }

    #[test]
    fn a_progressing_tor_is_not_stalled() {
        let skewed = "STATUS_GENERAL WARN CLOCK_SKEW SKEW=10800 SOURCE=OR:127.0.0.1:23010";
        let begun = r#"STATUS_CLIENT NOTICE BOOTSTRAP PROGRESS=14 TAG=handshake SUMMARY="Hand""#;
        let further = r#"NOTICE BOOTSTRAP PROGRESS=50 TAG=loading SUMMARY="Loading descriptors""#;
        let mut progress = after(&[begun, skewed]);
        progress.on_status(further, false, true);
        assert_eq!((progress.percent(), progress.held_up(STALLED)), (50, None));
        for _ in 0..119 {
            progress.on_status(further, false, true);
            progress.advance(Duration::from_secs(1));
        }
        assert!(matches!(progress.held_up(STALLED), Some(StallReason::Clock { .. })));
        progress.seconds_ahead = None;
        assert_eq!(progress.held_up(STALLED), None);
        progress.advance(Duration::from_secs(1));
        let said = "Loading descriptors".to_owned();
        assert_eq!(progress.held_up(STALLED), Some(StallReason::Stalled { said }));
        progress.on_status("NOTICE BOOTSTRAP PROGRESS=100 TAG=done", true, true);
        progress.advance(STALLED);
        assert!(progress.is_working() && progress.stalled_for() == Duration::ZERO);
    }

    #[test]
    fn a_network_that_went_is_noticed() {
        let done = r#"NOTICE BOOTSTRAP PROGRESS=100 TAG=done SUMMARY="Done""#;
        let mut progress = after(&[]);
        progress.on_status(done, true, true);
        for line in tried("NOROUTE") {
            progress.on_event(&Message { code: 650, lines: vec![line] });
        }
        // One relay may be down while others are connected.
        progress.on_status(done, true, true);
        assert!(progress.is_working());
        for line in tried("NOROUTE") {
            progress.on_event(&Message { code: 650, lines: vec![line] });
        }
        progress.on_status(done, true, false);
        progress.advance(QUIET);
        assert_eq!((progress.is_working(), progress.percent()), (false, 99));
        assert_eq!(progress.held_up(STALLED), Some(StallReason::NoNetwork));
    }
}
