//! Diagnostics for a profile and its environment.
//!
//! The checks repair nothing. Without a running node they open the profile, which can finish an
//! interrupted key change or migrate the database.
//!
//! Each check runs independently and reports what it observed. [`Check`] orders the findings so
//! that causes precede their effects. The messages for the problems in
//! docs/reference/doctor.md are repeated there, and a test compares them.

use std::collections::BTreeMap;
use std::path::Path;

use serde::Serialize;
use tortalk_node::{SETTINGS_FILE, Settings};

use crate::profiles::{NoPassphrase, Passphrase, PassphraseAttempt};
use crate::session::Session;
use crate::text;
use finding::{FindingText, says};
use node::NodeSnapshot;

pub use finding::Value;
pub use relays::finding_id as relay_finding_id;
pub use tor::{BRIDGES, trouble as tor_trouble};

mod clock;
mod contacts;
mod direct;
mod files;
mod finding;
mod firewall;
mod holder;
mod neighbours;
mod network;
mod node;
mod phones;
mod reach;
mod relays;
mod settings;
mod tor;

/// The subject of a check, ordered with causes before effects: a full disk breaks the store, and a
/// missing interface makes peers unreachable.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Check {
    /// A process that holds the profile but does not respond.
    Process,
    /// The free space.
    Disk,
    /// The running node.
    Node,
    /// Opening the profile.
    Profile,
    /// Use of the profile in more than one place.
    Copies,
    /// The node's ability to write.
    Store,
    /// Readability of the messages.
    Messages,
    /// The profile directory's permissions.
    Rights,
    /// `settings.toml`.
    Settings,
    /// This host's clock.
    Clock,
    /// The network interfaces.
    Interfaces,
    /// Tor, where it is used.
    Tor,
    /// The TCP port.
    Port,
    /// This host's firewall.
    Firewall,
    /// Delivery of beacons.
    Multicast,
    /// Nearby peers and their reachability.
    Neighbours,
    /// The node's visibility.
    Visibility,
    /// Restrictions imposed by Safety.
    Safety,
    /// The discovery mechanisms.
    Discovery,
    /// The relays.
    Relay,
    /// Contacts whom messages may not reach.
    Contacts,
    /// The gateway for phones.
    Phones,
    /// Direct links through NATs.
    Direct,
}

impl Check {
    /// Returns the check's label.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Process => "process",
            Self::Disk => "disk",
            Self::Node => "program",
            Self::Profile => "profile",
            Self::Copies => "copies",
            Self::Store => "storage",
            Self::Messages => "messages",
            Self::Rights => "access",
            Self::Settings => "settings",
            Self::Clock => "clock",
            Self::Interfaces => "interfaces",
            Self::Tor => "Tor",
            Self::Port => "port",
            Self::Firewall => "firewall",
            Self::Multicast => "multicast",
            Self::Neighbours => "neighbours",
            Self::Visibility => "visibility",
            Self::Safety => "Safety",
            Self::Discovery => "discovery",
            Self::Relay => "relay",
            Self::Contacts => "contacts",
            Self::Phones => "phones",
            Self::Direct => "direct",
        }
    }
}

/// The result of one check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// The check that produced it.
    pub check: Check,
    /// Its severity.
    pub verdict: Verdict,
    /// The observation and, for a problem, the remedy.
    pub line: String,
    /// A stable id, such as `disk-full`, for clients with their own translations.
    #[serde(skip)]
    pub id: &'static str,
    /// The values in the line, and any others needed to translate it.
    #[serde(skip)]
    pub values: BTreeMap<&'static str, Value>,
    /// Its index in check order, in which related findings are adjacent.
    #[serde(skip)]
    pub place: usize,
}

/// The severity of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// Action is required.
    Wrong,
    /// Worth knowing, but possibly intended.
    Note,
    /// No problem.
    Good,
}

/// Examines the profile in `dir`, through its running node or by opening it. `ask` is as in
/// [`crate::profiles::open`]. Without a passphrase fewer checks run.
///
/// Findings are sorted by importance. Takes several seconds if something does not respond.
pub async fn examine(
    dir: &Path,
    ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
) -> Vec<Finding> {
    let mut found = Findings::default();
    if let Err(said) = files::check_access(dir) {
        found.wrong(Check::Profile, said);
        return found.into_sorted();
    }
    match node::check(dir, &mut found).await {
        node::NodePresence::Running(running) => {
            let (session, running) = *running;
            let latest = files::check_messages(&session, &mut found).await;
            check_environment(dir, latest, Some(&running), &mut found).await;
        }
        node::NodePresence::None => {
            let latest = files::check_profile(dir, ask, &mut found).await;
            check_environment(dir, latest, None, &mut found).await;
        }
        // A profile that another process has open cannot be inspected.
        node::NodePresence::Silent => check_environment(dir, None, None, &mut found).await,
    }
    found.into_sorted()
}

/// Examines a profile through an existing session, including one with an in-process node.
pub async fn examine_through(session: &Session, dir: &Path) -> Vec<Finding> {
    let mut found = Findings::default();
    match node::check_session(session, &mut found).await {
        Some(running) => {
            let latest = files::check_messages(session, &mut found).await;
            check_environment(dir, latest, Some(&running), &mut found).await;
        }
        None => check_environment(dir, None, None, &mut found).await,
    }
    found.into_sorted()
}

/// Returns the most likely root cause among the problems.
pub fn first_wrong(found: &[Finding]) -> Option<&Finding> {
    let wrong = found.iter().filter(|finding| finding.verdict == Verdict::Wrong);
    wrong.min_by_key(|finding| finding.check)
}

/// Returns true if the profile was not inspected because its passphrase was missing.
pub fn was_locked(found: &[Finding]) -> bool {
    found.iter().any(|f| f.check == Check::Profile && f.verdict == Verdict::Note)
}

/// Checks the directory, disk, clock, network and relays.
async fn check_environment(
    dir: &Path,
    latest_message: Option<u64>,
    running: Option<&NodeSnapshot>,
    found: &mut Findings,
) {
    let settings = Settings::load(&dir.join(SETTINGS_FILE));
    files::check_folder(dir, settings.as_ref().ok(), found);
    files::check_copies(dir, found);
    clock::check(dir, latest_message, running, found);
    match &settings {
        Ok(settings) => {
            let chosen = network::check(settings, running, found).await;
            if let Some(running) = running {
                if let Some(safety) = &running.safety {
                    tor::check(safety, found);
                }
                neighbours::check(settings, running, &chosen, found).await;
                phones::check(&running.phones, found);
                direct::check(&running.direct_links, found);
            } else {
                tor::check_without_node(settings, dir, found).await;
            }
            relays::check(settings, running, found);
            settings::check(settings, dir, running, found);
        }
        // Without a node, a missing or unopenable profile was already reported.
        Err(error) if running.is_some() => {
            found.wrong(Check::Settings, says!("settings-wrong", error = error.to_string()));
        }
        Err(_) => {}
    }
}

/// All findings, in check order.
#[derive(Debug, Default)]
struct Findings(Vec<Finding>);

impl Findings {
    fn add(&mut self, check: Check, verdict: Verdict, said: FindingText) {
        let FindingText { id, line, mut values } = said;
        let (line, place) = (text::one_line(&line), self.0.len());
        for value in values.values_mut() {
            if let Value::Text(words) = value {
                *words = text::one_line(words);
            }
        }
        self.0.push(Finding { check, verdict, line, id, values, place });
    }

    /// Adds an existing finding.
    fn push(&mut self, finding: Finding) {
        let place = self.0.len();
        self.0.push(Finding { place, ..finding });
    }

    fn good(&mut self, check: Check, said: FindingText) {
        self.add(check, Verdict::Good, said);
    }

    fn note(&mut self, check: Check, said: FindingText) {
        self.add(check, Verdict::Note, said);
    }

    fn wrong(&mut self, check: Check, said: FindingText) {
        self.add(check, Verdict::Wrong, said);
    }

    fn has(&self, check: Check) -> bool {
        self.0.iter().any(|finding| finding.check == check)
    }

    fn has_problem(&self, check: Check) -> bool {
        self.0.iter().any(|f| f.check == check && f.verdict == Verdict::Wrong)
    }

    fn into_sorted(mut self) -> Vec<Finding> {
        self.0.sort_by_key(|finding| (finding.verdict, finding.check));
        self.0
    }
}
