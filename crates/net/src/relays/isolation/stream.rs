//! What keeps connections through Tor apart: stream keys, and the password of each
//! (spec/tor.md, section 2).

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

/// What the calls of one connection are for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::relays) enum Purpose {
    /// Fetching a mailbox of ours, and the card in its drop.
    Own,
    /// Leaving envelopes in somebody's mailbox, and having them forgotten.
    Leave,
    /// Reading the card in somebody's drop.
    Read,
}

/// What a connection is for. The relay is the one whose task has it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::relays) struct StreamKey {
    pub(in crate::relays) purpose: Purpose,
    pub(in crate::relays) mailbox: MailboxKey,
}

impl StreamKey {
    /// That of an action; `None` for one that is not about a mailbox, or about several.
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

/// What belongs to a stream key whether it has a connection or not.
#[derive(Debug)]
pub(in crate::relays) struct Kept {
    password: Option<Password>,
    waits: Waits,
    /// No connection is tried before.
    pub(super) not_before: Instant,
    /// Tries that came to nothing since the last connection.
    pub(super) failures: u32,
    pub(in crate::relays) tries: Tries,
}

#[derive(Debug, Clone)]
struct Password {
    credentials: Credentials,
    ends: Instant,
    /// How often the user had wanted new circuits when it was drawn.
    circuits: u64,
}

impl Kept {
    pub(in crate::relays) fn new(times: &Times, tries: Tries) -> Self {
        let (waits, not_before) = (Waits::new(times), Instant::now());
        Self { password: None, waits, not_before, failures: 0, tries }
    }

    /// What the next connection is made with: what the last one was, while that holds.
    // req: TOR-17, TOR-58
    pub(in crate::relays) fn credentials(&mut self, times: &Times, circuits: u64) -> Credentials {
        let now = Instant::now();
        let holds = |known: &Password| now < known.ends && known.circuits == circuits;
        if !self.password.as_ref().is_some_and(holds) {
            // Not all at the same age: they would all end together, again and again.
            let ends = now + drawn(times.password * 3 / 4, times.password);
            let credentials = Credentials::draw();
            self.password = Some(Password { credentials, ends, circuits });
        }
        let password = self.password.as_ref().expect("it was put there just now");
        password.credentials.clone()
    }

    /// When a connection that was made with the password ends.
    pub(super) fn ends(&self) -> Instant {
        self.password.as_ref().map_or_else(Instant::now, |password| password.ends)
    }

    /// How often the user had wanted new circuits then.
    pub(super) fn circuits(&self) -> u64 {
        self.password.as_ref().map_or(0, |password| password.circuits)
    }

    /// A connection was lost after so long; the next one waits for a while.
    pub(super) fn lost(&mut self, lived: Duration) {
        self.not_before = Instant::now() + self.waits.after(lived);
        self.failures = 0;
    }

    /// None came about.
    pub(super) fn failed(&mut self, why: NotOpened) {
        self.not_before = Instant::now() + why.shorten(self.waits.draw());
        self.failures += 1;
    }

    /// It takes over a connection that had no stream key, and its password.
    pub(super) fn take_over(&mut self, other: Self) {
        self.password = other.password;
    }
}

/// A time drawn evenly between two.
pub(in crate::relays) fn drawn(from: Duration, to: Duration) -> Duration {
    let random = f64::from(u32::from_be_bytes(OsEntropy.bytes())) / f64::from(u32::MAX);
    from + to.saturating_sub(from).mul_f64(random)
}
