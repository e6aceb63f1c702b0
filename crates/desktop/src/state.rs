//! What the window knows, and what follows from what happens: plain data, no
//! egui, no socket, no clock.
//!
//! ```text
//! node, desktop ── News ──► State::hear ──┐
//!                                         ├──► Vec<Order> ──► carried out (`carry_out`)
//! person, views ─ Action ─► State::act  ──┘
//! ```
//!
//! Views read [`State`], paint, and return [`Action`]s. They change nothing here.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_client::doctor::{self, Value};
use tortalk_client::words::first_name;
use tortalk_client::words::safety::{Stand, stand};
use tortalk_node::control::protocol::{
    ContactRelay, MessageLine, NetworkLine, RelayLine, Request, RequestedLine, Safety,
    SettingsLine, Status,
};
use tortalk_node::profile::Salvaged;
use tortalk_node::textnorm;
use zeroize::Zeroizing;

use crate::notice_text::NoticeText;
use crate::prefs::Prefs;

mod act;
mod hear;
mod machine;
mod news;
mod notes;
mod person;
mod reading;
mod recovery;
mod thread;
mod turn;

#[cfg(test)]
mod tests;

pub use act::Action;
pub use machine::{Camera, Dropped, Export, Holds, Machine, Picture, Scan};
pub use news::{News, Refusal, Why};
pub use notes::{Notes, Unsent};
pub use person::{Near, Person, PersonId};
pub use recovery::{Outcome, Recover, Recovery, Sheet};
pub use thread::{End, Thread, Toward};

/// Everything that the window knows.
#[derive(Debug, Default)]
pub struct State {
    /// How far it is with a profile.
    pub stage: Stage,
    /// The folder of the profile that was opened or tried last.
    pub folder: Option<std::path::PathBuf>,
    /// Oneself.
    pub me: Me,
    /// Contacts, blocked people too.
    pub people: BTreeMap<PersonId, Person>,
    /// Who is linked and no contact.
    pub nearby: BTreeMap<PersonId, Near>,
    /// Who asks to be a contact.
    pub requests: Vec<RequestedLine>,
    /// Conversations that were looked into since the start.
    pub threads: BTreeMap<PersonId, Thread>,
    /// What fills the window beside the list.
    pub page: Page,
    /// What the way back from settings and the like leads to, the nearest last.
    trail: Vec<Page>,
    /// What lies above everything.
    pub dialog: Option<Dialog>,
    /// Drafts, muted people, what could not be sent: kept by the node, sealed.
    pub notes: Notes,
    /// The drafts together exceed what the node stores, so they would be lost on exit.
    pub drafts_unsaved: bool,
    /// How the node was when last asked.
    pub status: Option<Box<Status>>,
    /// The profile's settings.
    pub settings: Option<Box<SettingsLine>>,
    /// Whether the profile has a passphrase.
    pub passphrase: Lock,
    /// The percentage done, while the profile is re-encrypted under a new key.
    pub key_change: Option<u8>,
    /// The sheet for the day on which this computer is lost or stolen.
    pub recovery: Recovery,
    /// Contacts whose place somebody else claims with the code on their paper.
    pub claimed: BTreeSet<PersonId>,
    /// How it stands with Safety, Tor and the networks, as the node says.
    pub safety: Box<Safety>,
    /// The node is older than Safety: what is chosen there holds from its next start on.
    pub node_is_older: bool,
    /// Where a message is, by its id; fetched when somebody asks.
    pub evidence: Option<Box<MessageLine>>,
    /// The relays of the contact in view, with their last known state.
    contact_relays: Option<(PersonId, Vec<ContactRelay>)>,
    /// The number to compare with the person of the open dialog.
    pub number: Option<(PersonId, String)>,
    /// What was searched for, and what was found.
    pub search: Search,
    /// What `doctor` says of this machine and its network.
    pub findings: Findings,
    /// One line about what went wrong, until it is closed or something goes right.
    pub notice: Option<Notice>,
    /// What there is to know about people, each said above the conversation with them until
    /// that is left.
    pub remarks: BTreeMap<PersonId, Remark>,
    /// An invite that is read from a picture or a camera.
    pub scan: Scan,
    /// There is a camera to read one with.
    pub has_camera: bool,
    /// What the person likes about the window.
    pub prefs: Prefs,
    /// torTalk starts with the computer; `None` where that cannot be had.
    pub autostart: Option<bool>,
    /// The desktop has no tray to hide in.
    pub tray_missing: bool,
    /// The node is another program's and goes on when the window closes.
    pub node_is_shared: bool,
    /// Somebody looks at the window.
    pub looking: bool,
    /// Questions about single people that have no answer yet.
    asked: BTreeSet<PersonId>,
}

/// How far the window is with a profile.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Stage {
    /// It looks for one.
    #[default]
    Looking,
    /// There are several, and none was named.
    Choosing(Vec<Known>),
    /// There is none: somebody starts for the first time.
    Welcome {
        /// One is being made.
        busy: bool,
        /// Why it was not made.
        trouble: Option<NoticeText>,
    },
    /// It has a passphrase.
    Locked {
        /// It is being tried.
        busy: bool,
        /// The last one was wrong.
        wrong: bool,
    },
    /// It is being opened.
    Opening,
    /// People can talk.
    Open,
    /// Contacts and messages are damaged or gone; it can go on with what is saved.
    Damaged {
        /// It is being repaired.
        busy: bool,
        /// What is saved and what is lost.
        found: Salvaged,
    },
    /// It cannot be used: what is wrong and what to do.
    Broken(NoticeText),
}

/// A profile that exists on this machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Known {
    /// Its folder's name.
    pub name: String,
    /// Its folder.
    pub dir: std::path::PathBuf,
}

/// Oneself.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Me {
    /// The own name; may be empty.
    pub name: String,
    /// Who one is.
    pub id: PersonId,
    /// The invite, `mesh:…`.
    pub invite: String,
    /// It leads here on the same network only: it names no relay.
    pub invite_is_near: bool,
}

/// Whether a profile has a passphrase.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Lock {
    /// It has one.
    pub is_set: bool,
    /// It is being set, changed or removed.
    pub is_changing: bool,
}

/// What fills the window beside the list.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub enum Page {
    /// Nothing was chosen yet.
    #[default]
    Nobody,
    /// A conversation.
    Chat(PersonId),
    /// The details of a contact.
    Contact(PersonId),
    /// Somebody who asks to be a contact.
    Request(PersonId),
    /// Somebody nearby, to say hello to.
    Hello(PersonId),
    /// Settings.
    Settings,
    /// Why nobody is there.
    Network,
    /// How it stands with Safety, and which way each connection goes.
    Safety,
    /// What others made, and under which licence.
    Credits,
}

impl Page {
    /// Whether Back leads from this page to the previous one.
    pub const fn has_way_back(&self) -> bool {
        matches!(
            self,
            Self::Settings | Self::Network | Self::Safety | Self::Credits | Self::Contact(_)
        )
    }
}

/// What lies above everything.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Dialog {
    /// My invite, and taking somebody else's.
    Add,
    /// Comparing numbers.
    Verify(PersonId),
    /// Another name for somebody.
    Rename(PersonId),
    /// What removing means.
    Remove(PersonId),
    /// What blocking means.
    Block(PersonId),
    /// Ctrl K.
    Palette,
    /// The list of keys.
    Keys,
    /// Whether to open an address of a message in the browser.
    Link(String),
    /// A new recovery sheet that waits for confirmation.
    Sheet,
}

/// A search over all conversations, or in one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Search {
    /// The words; empty while nobody searches.
    pub words: String,
    /// Only in this conversation.
    pub with: Option<PersonId>,
    /// What was found, newest first; `None` while it is looked for.
    pub hits: Option<Vec<MessageLine>>,
    /// A hit that the conversation is to show: its row.
    pub jump: Option<u64>,
}

/// What `doctor` says.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Findings {
    /// It looks at the moment.
    pub busy: bool,
    /// What it found, the most important first.
    pub all: Vec<Finding>,
}

/// One thing that was looked at.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// How it is.
    pub verdict: Verdict,
    /// What was looked at, in one word.
    pub check: String,
    /// What is so; for what is wrong also what to do. In English.
    pub line: String,
    /// What kind of finding it is: `disk-full`.
    pub id: &'static str,
    /// What belongs into its text, by name.
    pub values: BTreeMap<&'static str, Value>,
}

impl From<doctor::Finding> for Finding {
    fn from(found: doctor::Finding) -> Self {
        Self {
            verdict: match found.verdict {
                doctor::Verdict::Wrong => Verdict::Wrong,
                doctor::Verdict::Note => Verdict::Note,
                doctor::Verdict::Good => Verdict::Good,
            },
            check: found.check.word().to_owned(),
            line: found.line,
            id: found.id,
            values: found.values,
        }
    }
}

/// How something is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// To be mended.
    Wrong,
    /// Worth knowing.
    Note,
    /// As it should be.
    Good,
}

/// One line that stands where it belongs until it is closed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Notice {
    /// What it is about.
    pub about: About,
    /// What is wrong and what to do.
    pub line: NoticeText,
    /// How it is presented.
    pub tone: Tone,
}

/// The kind of a notice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tone {
    /// An action failed.
    Problem,
    /// An action succeeded.
    Success,
}

/// Something about somebody that nobody has asked for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Remark {
    /// They are called otherwise, since another contact has the name that was wanted.
    OtherName(String),
    /// They have asked again for so many messages that they had.
    AskedAgain(u64),
    /// Not all that they write is stored at once.
    TooMuch,
    /// Their key is nobody's any more.
    GivenUp,
}

/// Where a notice belongs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum About {
    /// The store cannot take anything: above everything.
    Store,
    /// The app as a whole: above everything.
    App,
    /// The conversation with somebody.
    Chat(PersonId),
    /// The open dialog.
    Dialog,
    /// The page that is open.
    Page,
}

/// Something that is to be done outside of [`State`].
#[derive(Debug, Clone, PartialEq)]
pub enum Order {
    /// Ask the node; the answer comes back with `Why`.
    Ask(Request, Why),
    /// Find out which profiles there are.
    Look,
    /// Open a profile; with a passphrase where it needs one.
    Open(std::path::PathBuf, Option<Secret>),
    /// Make a profile and open it.
    Create {
        /// The own name.
        name: String,
    },
    /// Go on with what can be read of a damaged profile.
    Repair,
    /// Start the node anew, so that changed settings hold.
    Restart,
    /// Set, change or remove the passphrase, with the node closed meanwhile.
    ChangePassphrase {
        /// The one that holds now.
        old: Option<Secret>,
        /// The new one; `None` removes it.
        new: Option<Secret>,
    },
    /// Prepare a recovery operation. If it needs a new sheet, it waits for [`Self::SettleSheet`].
    Recover(Recover),
    /// Commit or discard the operation that waits for its sheet.
    SettleSheet {
        /// The user has confirmed the sheet.
        confirmed: bool,
    },
    /// Close the profile and forget its passphrase.
    Lock,
    /// Let `doctor` look.
    Examine,
    /// Tell the person, although the window is not in view.
    Notify {
        /// Whose message, or who asks.
        who: PersonId,
        /// What the user calls them; empty for somebody who asks.
        name: String,
        /// What they wrote.
        text: String,
    },
    /// What was told is known by now.
    Withdraw(PersonId),
    /// Something that the machine around the window is to do.
    Machine(Machine),
}

/// A passphrase or recovery code on its way; it does not print, and is wiped when dropped.
#[derive(Clone, PartialEq, Eq)]
pub struct Secret(Zeroizing<String>);

impl Secret {
    /// What was typed.
    pub fn new(text: String) -> Self {
        Self(Zeroizing::new(text))
    }

    /// The same.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl std::fmt::Debug for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Secret")
    }
}

impl State {
    /// Contacts with whom one talks, the newest conversation first, then the rest by
    /// name. Blocked people are not among them.
    pub fn chats(&self) -> Vec<&Person> {
        let mut all: Vec<&Person> =
            self.people.values().filter(|person| !person.is_blocked()).collect();
        all.sort_by(|a, b| b.order().cmp(&a.order()).then_with(|| a.name.cmp(&b.name)));
        all
    }

    /// Unread messages of all people who are not muted.
    pub fn unread(&self) -> u64 {
        let counted = |person: &&Person| !person.is_blocked() && !self.notes.is_muted(&person.id);
        self.people.values().filter(counted).map(|person| person.unread).sum()
    }

    /// What the user calls somebody; what they call themselves, for a stranger.
    pub fn name_of(&self, id: &PersonId) -> &str {
        let contact = self.people.get(id).map(|person| person.name.as_str());
        let near = || self.nearby.get(id).map(|near| near.name.as_str());
        let asks = || {
            let request = self.requests.iter().find(|request| request.identity == id.as_str());
            request.map(|request| request.own_name.as_str())
        };
        contact.or_else(near).or_else(asks).unwrap_or_default()
    }

    /// A contact's name in a sentence: the first name, unless another contact shares it.
    pub fn short_name<'a>(&self, person: &'a Person) -> &'a str {
        let first = first_name(&person.name);
        let folded: String = first.chars().flat_map(char::to_lowercase).collect();
        let shares = |other: &Person| {
            let other_first = first_name(&other.name).chars().flat_map(char::to_lowercase);
            other.id != person.id && other_first.eq(folded.chars())
        };
        if self.people.values().any(shares) { &person.name } else { first }
    }

    /// The relays in a contact's card; empty unless that contact is in view.
    pub fn relays_of(&self, id: &PersonId) -> &[ContactRelay] {
        let has_any = self.people.get(id).is_some_and(|person| person.relays > 0);
        let known = self.contact_relays.as_ref().filter(|(of, _)| of == id && has_any);
        known.map_or(&[], |(_, relays)| relays)
    }

    /// Whether the node connects to any relay, the user's own or a contact's.
    pub fn uses_relays(&self) -> bool {
        !self.relays().is_empty() || self.people.values().any(|person| person.relays > 0)
    }

    /// Whether locking would protect the profile. It would not if another process has it open.
    pub const fn can_lock(&self) -> bool {
        self.passphrase.is_set && !self.node_is_shared
    }

    /// A contact of the same name as somebody who is none: words have to say so.
    pub fn namesake(&self, id: &PersonId) -> Option<&Person> {
        let name = textnorm::name(self.name_of(id));
        let same = |person: &&Person| person.id != *id && textnorm::name(&person.name) == name;
        self.people.values().find(same).filter(|_| !name.is_empty())
    }

    /// The relays of the settings and how it stands with each.
    pub fn relays(&self) -> &[RelayLine] {
        self.status.as_ref().map_or(&[], |status| &status.relays)
    }

    /// How it stands with Safety, never more than is so.
    pub fn stand(&self) -> Stand {
        stand(&self.safety)
    }

    /// The networks on which nobody is looked for because they are not trusted.
    pub fn untrusted(&self) -> Vec<&NetworkLine> {
        let all = self.safety.networks.iter();
        all.filter(|network| self.safety.on && !network.trusted).collect()
    }

    /// The conversation in view.
    pub const fn open_chat(&self) -> Option<&PersonId> {
        match &self.page {
            Page::Chat(id) => Some(id),
            _ => None,
        }
    }
}
