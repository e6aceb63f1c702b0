//! Stream keys and their SOCKS passwords, which isolate connections through Tor (spec/tor.md,
//! section 2).

use std::time::Duration;

use tokio::time::Instant;
use tortalk_mesh::RelayAction;
use tortalk_model::MailboxKey;
use tortalk_model::entropy::Entropy as _;
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::ReconnectBackoff;
use tortalk_tor::socks::Credentials;

use crate::relays::Timeouts;
use crate::relays::names::OnionAttempts;
use crate::relays::open::RelayOpenError;

/// The purpose of a connection's calls.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::relays) enum Purpose {
    /// Pulling one of our mailboxes and publishing the card in its drop.
    Own,
    /// Depositing envelopes in another user's mailbox, and purging them.
    Deposit,
    /// Reading the card in another user's drop.
    Read,
}

/// The isolation key of a connection. The relay is implied by the owning task.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::relays) struct StreamKey {
    pub(in crate::relays) purpose: Purpose,
    pub(in crate::relays) mailbox: MailboxKey,
}

impl StreamKey {
    /// Returns an action's key, or `None` unless it concerns exactly one mailbox.
    pub(super) fn of(action: &RelayAction) -> Option<Self> {
        let (purpose, mailbox) = match action {
            RelayAction::Pull { mailbox, .. }
            | RelayAction::Ack { mailbox, .. }
            | RelayAction::StopPull { mailbox, .. }
            | RelayAction::PutCard { mailbox, .. } => (Purpose::Own, *mailbox),
            RelayAction::Prove { proof, .. } => (Purpose::Own, proof.mailbox),
            RelayAction::Deposit { envelope, .. } => (Purpose::Deposit, envelope.header().mailbox),
            RelayAction::GetCard { mailbox, .. } => (Purpose::Read, *mailbox),
            RelayAction::Purge { keys, .. } => {
                let (mailbox, _) = keys.first()?;
                if keys.iter().any(|(other, _)| other != mailbox) {
                    return None;
                }
                (Purpose::Deposit, *mailbox)
            }
            RelayAction::Connect { .. } | RelayAction::Disconnect(_) => return None,
        };
        Some(Self { purpose, mailbox })
    }
}

/// A stream key's state, kept across connections.
#[derive(Debug)]
pub(in crate::relays) struct LaneState {
    password: Option<Password>,
    backoff: ReconnectBackoff,
    /// The earliest time for the next attempt.
    pub(super) not_before: Instant,
    /// Failed attempts since the last connection.
    pub(super) failures: u32,
    pub(in crate::relays) tries: OnionAttempts,
}

#[derive(Debug, Clone)]
struct Password {
    credentials: Credentials,
    expires_at: Instant,
    /// The circuit renewal counter when the password was generated.
    circuits: u64,
}

impl LaneState {
    pub(in crate::relays) fn new(times: &Timeouts, tries: OnionAttempts) -> Self {
        let (waits, not_before) = (ReconnectBackoff::new(&times.timing()), Instant::now());
        Self { password: None, backoff: waits, not_before, failures: 0, tries }
    }

    /// Returns the credentials for the next connection, reusing the previous ones while they are
    /// valid.
    // req: TOR-17, TOR-58
    pub(in crate::relays) fn credentials(
        &mut self,
        times: &Timeouts,
        circuits: u64,
    ) -> Credentials {
        let now = Instant::now();
        let holds = |known: &Password| now < known.expires_at && known.circuits == circuits;
        if !self.password.as_ref().is_some_and(holds) {
            // Jitter the lifetime, or all connections would keep ending together.
            let ends = now + sample_between(times.password * 3 / 4, times.password);
            let credentials = Credentials::generate();
            self.password = Some(Password { credentials, expires_at: ends, circuits });
        }
        let password = self.password.as_ref().expect("it was put there just now");
        password.credentials.clone()
    }

    /// Returns the time at which connections with this password must close.
    pub(in crate::relays) fn expires_at(&self) -> Instant {
        self.password.as_ref().map_or_else(Instant::now, |password| password.expires_at)
    }

    /// Returns the circuit renewal counter of the current password.
    pub(super) fn circuits(&self) -> u64 {
        self.password.as_ref().map_or(0, |password| password.circuits)
    }

    /// Records a connection lost after `lived` and schedules the backoff.
    pub(super) fn lost(&mut self, lived: Duration) {
        self.not_before = Instant::now() + self.backoff.delay_after(lived, &mut OsEntropy);
        self.failures = 0;
    }

    /// Records a healthy connection that was closed locally. Earlier failures no longer count.
    pub(super) fn finished(&mut self) {
        self.backoff.reset();
        self.failures = 0;
    }

    /// Records a failed attempt and schedules the backoff.
    pub(super) fn failed(&mut self, why: RelayOpenError) {
        self.not_before = Instant::now() + why.cap_backoff(self.backoff.next_delay(&mut OsEntropy));
        self.failures += 1;
    }

    /// Adopts the password of a connection that had no stream key.
    pub(super) fn take_over(&mut self, other: Self) {
        self.password = other.password;
    }
}

/// Samples a duration uniformly between `from` and `to`.
pub(in crate::relays) fn sample_between(from: Duration, to: Duration) -> Duration {
    let random = f64::from(u32::from_be_bytes(OsEntropy.bytes())) / f64::from(u32::MAX);
    from + to.saturating_sub(from).mul_f64(random)
}
