//! The app's per-profile data. The node stores it encrypted, because drafts are as sensitive as
//! messages.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use tortalk_node::control::protocol::{Draft, ErrorKind};

use super::PersonId;
use super::files::KeptFiles;
use crate::notice_text::NoticeText;

/// The key under which the node stores the notes.
pub(crate) const KEY: &str = "window";

/// The app's per-profile data.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Notes {
    /// Unsent drafts, by identity. This and the next two fields are stored in the note only if the
    /// engine has no chat for them.
    pub drafts: BTreeMap<String, String>,
    /// The id of the message that each draft replies to, by identity. Its text is not copied here,
    /// because it may be deleted while the app is closed.
    pub replies: BTreeMap<String, String>,
    /// Identities of muted contacts.
    pub muted: BTreeSet<String>,
    /// The self-chosen names of blocked strangers, by identity. The node stores no name for them.
    pub blocked_names: BTreeMap<String, String>,
    /// The warnings of earlier releases, which the node imports. They are kept in case an older
    /// node is running.
    pub resend_warnings: BTreeMap<String, u64>,
    /// Messages that the node rejected.
    pub unsent: Vec<Unsent>,
    /// The attachments that wait in the composers.
    pub attached: Vec<KeptFiles>,
    /// The parts of the batches that the node has not stored yet, oldest first.
    pub sending: Vec<KeptFiles>,
    /// The number of forwards of large files that have not ended.
    pub forwarding: u32,
    /// True while a new recovery sheet waits for confirmation.
    pub is_sheet_open: bool,
    /// The state to continue from, while the app is locked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after_lock: Option<super::AfterLock>,
    /// Use counts of contacts and commands chosen by typing.
    pub used: BTreeMap<String, u32>,
    /// Recently picked emoji, newest first.
    pub recent_emoji: Vec<String>,
    /// The skin tone for emoji: 0 for none, then 1 (light) to 5 (dark).
    pub skin_tone: usize,
    /// True if there are unsaved changes.
    #[serde(skip)]
    pub changed: bool,
}

/// When a count reaches this, all counts are halved so that old usage decays.
const USES_MAX: u32 = 64;

/// One row of the emoji picker.
const RECENT_EMOJI_MAX: usize = 9;

/// A message that the node rejected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unsent {
    /// The recipient's identity.
    pub to: String,
    /// The text.
    pub text: String,
    /// The id of the message that it replies to.
    #[serde(default)]
    pub reply_to: Option<String>,
    /// The time of the attempt.
    pub at: u64,
    /// The cause and the remedy.
    pub why: String,
    /// The kind of the error. Notes saved by an earlier release have none.
    #[serde(default)]
    pub kind: Option<ErrorKind>,
}

impl Unsent {
    /// The reason why the text was not sent.
    pub fn reason(&self) -> NoticeText {
        NoticeText::rejected(self.kind.unwrap_or(ErrorKind::Other), &self.why)
    }
}

impl Notes {
    /// Returns the identities that have a draft, a mute, or an unsent message or file.
    pub(super) fn identities(&self) -> impl Iterator<Item = PersonId> {
        let unsent = self.unsent.iter().map(|unsent| &unsent.to);
        let files = self.attached.iter().chain(&self.sending).map(|files| &files.to);
        self.drafts
            .keys()
            .chain(&self.muted)
            .chain(unsent)
            .chain(files)
            .map(|who| PersonId::new(who))
    }

    /// Moves a contact's draft, mute, attachments and unsent messages to a new identity.
    pub(super) fn transfer(&mut self, from: &PersonId, to: &PersonId) {
        let (from, to) = (from.as_str(), to.as_str());
        if let Some(draft) = self.drafts.remove(from) {
            let later = self.drafts.entry(to.to_owned()).or_default();
            *later = if draft.starts_with(&**later) { draft } else { format!("{draft}\n{later}") };
            self.changed = true;
        }
        if let Some(reply) = self.replies.remove(from) {
            self.replies.insert(to.to_owned(), reply);
            self.changed = true;
        }
        if self.muted.remove(from) {
            self.muted.insert(to.to_owned());
            self.changed = true;
        }

        for kept in self.attached.iter_mut().chain(&mut self.sending).filter(|one| one.to == from) {
            to.clone_into(&mut kept.to);
            self.changed = true;
        }
        for unsent in self.unsent.iter_mut().filter(|unsent| unsent.to == from) {
            to.clone_into(&mut unsent.to);
            self.changed = true;
        }
    }

    /// Drops what is noted about a contact or group that is gone.
    pub(super) fn forget(&mut self, who: &PersonId) {
        let who = who.as_str();
        self.resend_warnings.remove(who);
        self.drafts.remove(who);
        self.muted.remove(who);
        self.used.remove(who);
        self.blocked_names.remove(who);
        self.changed = true;
    }

    /// Adds what the user has entered while these notes were not loaded yet.
    pub(super) fn merge(&mut self, later: Self) {
        let before = self.clone();
        for (who, typed) in later.drafts {
            let draft = self.drafts.entry(who).or_default();
            *draft = if typed.contains(&**draft) { typed } else { format!("{draft}\n{typed}") };
        }
        self.unsent.extend(later.unsent);
        self.replies.extend(later.replies);
        self.muted.extend(later.muted);
        self.blocked_names.extend(later.blocked_names);

        self.changed = *self != before;
    }

    /// Returns a text that was not sent to the front of the draft.
    pub(super) fn prepend_to_draft(&mut self, id: &PersonId, text: &str) {
        if !text.is_empty() {
            let draft = [text, self.draft(id)].join("\n");
            self.drafts.insert(id.as_str().to_owned(), draft.trim_end().to_owned());
            self.changed = true;
        }
    }

    /// Returns a text that was not sent to the draft: behind `earlier` if the draft still starts
    /// with that, and otherwise at the front. Returns the draft up to the end of the text.
    pub(super) fn insert_into_draft(&mut self, id: &PersonId, earlier: &str, text: &str) -> String {
        if text.is_empty() {
            return earlier.to_owned();
        }
        let (front, rest) = match self.draft(id).strip_prefix(earlier) {
            Some(rest) if !earlier.is_empty() => {
                (format!("{earlier}\n{text}"), rest.strip_prefix('\n').unwrap_or(rest))
            }
            _ => (text.to_owned(), self.draft(id)),
        };
        self.drafts.insert(id.as_str().to_owned(), rest.to_owned());
        self.prepend_to_draft(id, &front);
        front.trim_end().to_owned()
    }

    /// Drops the rejected messages for a contact.
    pub(super) fn discard_unsent_to(&mut self, id: &PersonId) {
        self.unsent.retain(|unsent| unsent.to != id.as_str());
        self.changed = true;
    }

    /// Returns the draft for a contact.
    pub fn draft(&self, id: &PersonId) -> &str {
        self.drafts.get(id.as_str()).map_or("", String::as_str)
    }

    pub(super) fn whole_draft(&self, id: &PersonId) -> Draft {
        Draft::new(self.draft(id).to_owned(), self.replies.get(id.as_str()).cloned())
    }

    pub(super) fn put_draft(&mut self, id: &PersonId, draft: Draft) {
        let text = Some(draft.text).filter(|text| !text.is_empty());
        for (map, value) in [(&mut self.drafts, text), (&mut self.replies, draft.reply_to)] {
            map.remove(id.as_str());
            map.extend(value.map(|value| (id.as_str().to_owned(), value)));
        }
    }

    pub(super) fn put_muted(&mut self, id: &PersonId, is_muted: bool) {
        self.muted.remove(id.as_str());
        self.muted.extend(is_muted.then(|| id.as_str().to_owned()));
    }

    /// True if the contact is muted.
    pub fn is_muted(&self, id: &PersonId) -> bool {
        self.muted.contains(id.as_str())
    }

    /// Counts one use of a contact or command chosen by typing.
    pub(super) fn count_use(&mut self, key: String) {
        let uses = self.used.entry(key).or_default();
        *uses += 1;
        if *uses >= USES_MAX {
            self.used.values_mut().for_each(|uses| *uses /= 2);
            self.used.retain(|_, uses| *uses > 0);
        }
        self.changed = true;
    }

    /// Moves an emoji to the front of the recent ones.
    pub(super) fn use_emoji(&mut self, emoji: &str) {
        self.recent_emoji.retain(|other| other != emoji);
        self.recent_emoji.insert(0, emoji.to_owned());
        self.recent_emoji.truncate(RECENT_EMOJI_MAX);
        self.changed = true;
    }

    /// Returns the rejected messages for a contact.
    pub fn unsent_to<'a>(&'a self, id: &'a PersonId) -> impl Iterator<Item = &'a Unsent> {
        self.unsent.iter().filter(move |unsent| unsent.to == id.as_str())
    }

    /// Parses the stored notes. Invalid input yields the defaults.
    pub fn parse(text: &str) -> Self {
        serde_json::from_str(text).unwrap_or_default()
    }

    /// Serialises the notes for the node to store.
    pub fn to_text(&self) -> String {
        serde_json::to_string(self).expect("plain maps with string keys")
    }
}
