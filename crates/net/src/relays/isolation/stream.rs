//! Stream keys and their SOCKS passwords, which isolate connections through Tor (spec/tor.md,
//! section 2).

use std::time::Duration;

use tokio::time::Instant;
use tortalk_mesh::RelayAction;
use tortalk_model::MailboxKey;
use tortalk_model::entropy::Entropy as _;
use tortalk_profile::entropy::OsEntropy;
use tortalk_tor::socks::Credentials;

use crate::relays::Times;
use crate::relays::backoff::Waits;
use crate::relays::names::Tries;
use crate::relays::open::NotOpened;

/// The purpose of a connection's calls.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::relays) enum Purpose {
    /// Pulling one of our mailboxes and publishing the card in its drop.
    Own,
    /// Depositing envelopes in another user's mailbox, and purging them.
    Leave,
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
            RelayAction::Deposit { envelope, .. } => (Purpose::Leave, envelope.header().mailbox),
            RelayAction::GetCard { mailbox, .. } => (Purpose::Read, *mailbox),
            RelayAction::Purge { keys, .. } => {
                let (mailbox, _) = keys.first()?;
                if keys.iter().any(|(other, _)| other != mailbox) {
                    return None;
                }
                (Purpose::Leave, *mailbox)
            }
            RelayAction::Connect { .. } | RelayAction::Disconnect(_) => return None,
        };
        Some(Self { purpose, mailbox })
    }
}

/// A stream key's state, kept across connections.
#[derive(Debug)]
pub(in crate::relays) struct Kept {
    password: Option<Password>,
    waits: Waits,
    /// The earliest time for the next attempt.
    pub(super) not_before: Instant,
    /// Failed attempts since the last connection.
    pub(super) failures: u32,
    pub(in crate::relays) tries: Tries,
}

#[derive(Debug, Clone)]
struct Password {
    credentials: Credentials,
    ends: Instant,
    /// The circuit renewal counter when the password was generated.
    circuits: u64,
}

impl Kept {
    pub(in crate::relays) fn new(times: &Times, tries: Tries) -> Self {
        let (waits, not_before) = (Waits::new(times), Instant::now());
        Self { password: None, waits, not_before, failures: 0, tries }
    }

    /// Returns the credentials for the next connection, reusing the previous ones while they are
    /// valid.
    // req: TOR-17, TOR-58
    pub(in crate::relays) fn credentials(&mut self, times: &Times, circuits: u64) -> Credentials {
        let now = Instant::now();
        let holds = |known: &Password| now < known.ends && known.circuits == circuits;
        if !self.password.as_ref().is_some_and(holds) {
            // Jitter the lifetime, or all connections would keep ending together.
            let ends = now + drawn(times.password * 3 / 4, times.password);
            let credentials = Credentials::draw();
            self.password = Some(Password { credentials, ends, circuits });
        }
        let password = self.password.as_ref().expect("it was put there just now");
        password.credentials.clone()
    }

    /// Returns the time at which connections with this password must close.
    pub(super) fn ends(&self) -> Instant {
        self.password.as_ref().map_or_else(Instant::now, |password| password.ends)
    }

    /// Returns the circuit renewal counter of the current password.
    pub(super) fn circuits(&self) -> u64 {
        self.password.as_ref().map_or(0, |password| password.circuits)
    }

    /// Records a connection lost after `lived` and schedules the backoff.
    pub(super) fn lost(&mut self, lived: Duration) {
        self.not_before = Instant::now() + self.waits.after(lived);
        self.failures = 0;
    }

    /// Records a failed attempt and schedules the backoff.
    pub(super) fn failed(&mut self, why: NotOpened) {
        self.not_before = Instant::now() + why.shorten(self.waits.draw());
        self.failures += 1;
    }

    /// Adopts the password of a connection that had no stream key.
    pub(super) fn take_over(&mut self, other: Self) {
        self.password = other.password;
    }
}

/// Samples a duration uniformly between `from` and `to`.
pub(in crate::relays) fn drawn(from: Duration, to: Duration) -> Duration {
    let random = f64::from(u32::from_be_bytes(OsEntropy.bytes())) / f64::from(u32::MAX);
    from + to.saturating_sub(from).mul_f64(random)
}
