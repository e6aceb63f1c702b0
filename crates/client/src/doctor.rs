//! What can be found out about a profile and its surroundings without changing
//! anything.
//!
//! Each check looks alone and says what it saw. Which of them is told first is
//! decided by [`Check`]: a cause stands before what follows from it. The lines
//! for the faults of docs/doctor.md stand there too, and a test compares them.

use std::collections::BTreeMap;
use std::path::Path;

use serde::Serialize;
use tortalk_node::{SETTINGS_FILE, Settings};

use crate::profiles::{Asked, NoPassphrase, Passphrase};
use crate::session::Session;
use crate::text;
use node::Running;
use said::{Said, says};

pub use said::Value;
pub use tor::{BRIDGES, trouble as tor_trouble};

mod clock;
mod files;
mod filter;
mod holder;
mod neighbours;
mod network;
mod node;
mod reach;
mod relays;
mod said;
mod settings;
mod tor;

/// What is looked at, causes before effects: without a disk there is no store,
/// without an interface nobody is reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Check {
    /// A process that has the profile and does not answer.
    Process,
    /// The free space.
    Disk,
    /// The running node.
    Node,
    /// Whether the profile opens.
    Profile,
    /// Whether the profile is in use in one place alone.
    Copies,
    /// Whether the node can write.
    Store,
    /// Whether the messages can be read.
    Messages,
    /// Who else can look into the profile's folder.
    Rights,
    /// `settings.toml`.
    Settings,
    /// This machine's clock.
    Clock,
    /// The network interfaces.
    Interfaces,
    /// Tor, where it is used.
    Tor,
    /// The TCP port.
    Port,
    /// This machine's own firewall.
    Firewall,
    /// Whether beacons get through.
    Multicast,
    /// Who is around, and whether they are reached.
    Neighbours,
    /// Who may see the node.
    Visibility,
    /// What Safety keeps from happening.
    Safety,
    /// How others are found.
    Discovery,
    /// The relays.
    Relay,
}

impl Check {
    /// The word for it.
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
        }
    }
}

/// What one look has found.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// What was looked at.
    pub check: Check,
    /// What that means.
    pub verdict: Verdict,
    /// What is so; for what is wrong also what to do.
    pub line: String,
    /// What kind of finding it is, for a window with words of its own: `disk-full`.
    #[serde(skip)]
    pub id: &'static str,
    /// What was put into the line, and what else a window needs to say the same.
    #[serde(skip)]
    pub values: BTreeMap<&'static str, Value>,
    /// Its place in the order of looking, in which neighbours belong together.
    #[serde(skip)]
    pub place: usize,
}

/// What a finding means.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// Something is to be done.
    Wrong,
    /// Worth knowing, and perhaps meant to be so.
    Note,
    /// As it should be.
    Good,
}

/// Looks at the profile in `dir`: through the node that runs on it, or by opening it.
/// `ask` is as in [`crate::profiles::open`]; without a passphrase less is seen.
///
/// What matters most stands first. Takes some seconds where somebody does not answer.
pub async fn examine(
    dir: &Path,
    ask: impl FnMut(Asked) -> Result<Passphrase, NoPassphrase>,
) -> Vec<Finding> {
    let mut found = Findings::default();
    if let Err(said) = files::can_look_into(dir) {
        found.wrong(Check::Profile, said);
        return found.by_weight();
    }
    match node::look(dir, &mut found).await {
        node::Found::Running(running) => {
            let (session, running) = *running;
            let latest = files::look_at_messages(&session, &mut found).await;
            look_around(dir, latest, Some(&running), &mut found).await;
        }
        node::Found::None => {
            let latest = files::look_at_profile(dir, ask, &mut found).await;
            look_around(dir, latest, None, &mut found).await;
        }
        // What another process has open cannot be looked into.
        node::Found::Silent => look_around(dir, None, None, &mut found).await,
    }
    found.by_weight()
}

/// The same through a session that is there already, also where its node is this
/// process's own.
pub async fn examine_through(session: &Session, dir: &Path) -> Vec<Finding> {
    let mut found = Findings::default();
    match node::look_at(session, &mut found).await {
        Some(running) => {
            let latest = files::look_at_messages(session, &mut found).await;
            look_around(dir, latest, Some(&running), &mut found).await;
        }
        None => look_around(dir, None, None, &mut found).await,
    }
    found.by_weight()
}

/// The cause of everything else that is wrong, as far as that can be told.
pub fn first_wrong(found: &[Finding]) -> Option<&Finding> {
    let wrong = found.iter().filter(|finding| finding.verdict == Verdict::Wrong);
    wrong.min_by_key(|finding| finding.check)
}

/// Whether the profile was not looked into, for want of its passphrase.
pub fn was_locked(found: &[Finding]) -> bool {
    found.iter().any(|f| f.check == Check::Profile && f.verdict == Verdict::Note)
}

/// Folder, disk, clock, network and relays.
async fn look_around(
    dir: &Path,
    latest_message: Option<u64>,
    running: Option<&Running>,
    found: &mut Findings,
) {
    let settings = Settings::load(&dir.join(SETTINGS_FILE));
    files::look_at_folder(dir, settings.as_ref().ok(), found);
    clock::look(dir, latest_message, running, found);
    match &settings {
        Ok(settings) => {
            let chosen = network::look(settings, running, found).await;
            if let Some(running) = running {
                if let Some(safety) = &running.safety {
                    tor::look(safety, found);
                }
                neighbours::look(settings, running, &chosen, found).await;
            }
            relays::look(settings, running, found);
            settings::look(settings, dir, running, found);
        }
        // Where there is no profile or it does not open, that was said above.
        Err(error) if running.is_some() => {
            let said = says!("settings-wrong", "{error}", error = error.to_string());
            found.wrong(Check::Settings, said);
        }
        Err(_) => {}
    }
}

/// Everything that was found, in the order of looking.
#[derive(Debug, Default)]
struct Findings(Vec<Finding>);

impl Findings {
    fn add(&mut self, check: Check, verdict: Verdict, said: Said) {
        let Said { id, line, mut values } = said;
        let (line, place) = (text::one_line(&line), self.0.len());
        for value in values.values_mut() {
            if let Value::Text(words) = value {
                *words = text::one_line(words);
            }
        }
        self.0.push(Finding { check, verdict, line, id, values, place });
    }

    /// One that was found before.
    fn push(&mut self, finding: Finding) {
        let place = self.0.len();
        self.0.push(Finding { place, ..finding });
    }

    fn good(&mut self, check: Check, said: Said) {
        self.add(check, Verdict::Good, said);
    }

    fn note(&mut self, check: Check, said: Said) {
        self.add(check, Verdict::Note, said);
    }

    fn wrong(&mut self, check: Check, said: Said) {
        self.add(check, Verdict::Wrong, said);
    }

    fn has(&self, check: Check) -> bool {
        self.0.iter().any(|finding| finding.check == check)
    }

    fn has_wrong(&self, check: Check) -> bool {
        self.0.iter().any(|f| f.check == check && f.verdict == Verdict::Wrong)
    }

    fn by_weight(mut self) -> Vec<Finding> {
        self.0.sort_by_key(|finding| (finding.verdict, finding.check));
        self.0
    }
}
