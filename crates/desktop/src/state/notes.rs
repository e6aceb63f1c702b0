//! What the window notes for itself: the node keeps it, sealed, since drafts are
//! texts like any other.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use tortalk_node::control::protocol::ErrorKind;

use super::PersonId;
use crate::notice_text::NoticeText;

/// Under which name the node keeps it.
pub(super) const KEY: &str = "window";

/// Notes of the window.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Notes {
    /// Begun and not sent, by identity.
    pub drafts: BTreeMap<String, String>,
    /// Who makes no sound, by identity.
    pub muted: BTreeSet<String>,
    /// What the node did not take.
    pub unsent: Vec<Unsent>,
    /// How often people and actions were chosen by typing.
    pub used: BTreeMap<String, u32>,
    /// Recently picked emoji, newest first.
    pub recent_emoji: Vec<String>,
    /// The skin tone for emoji: 0 for none, then 1 (light) to 5 (dark).
    pub skin_tone: usize,
    /// Not written yet.
    #[serde(skip)]
    pub changed: bool,
}

/// From so many uses on all counts are halved: what was used long ago fades.
const USES_MAX: u32 = 64;

/// One row of the emoji picker.
const RECENT_EMOJI_MAX: usize = 9;

/// A text that the node did not take.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unsent {
    /// To whom.
    pub to: String,
    /// The text.
    pub text: String,
    /// When it was tried.
    pub at: u64,
    /// What is wrong and what to do.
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
    /// What was begun to somebody.
    pub fn draft(&self, id: &PersonId) -> &str {
        self.drafts.get(id.as_str()).map_or("", String::as_str)
    }

    /// Whether somebody makes no sound.
    pub fn is_muted(&self, id: &PersonId) -> bool {
        self.muted.contains(id.as_str())
    }

    /// Somebody or something was chosen by typing.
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

    /// What the node did not take for somebody.
    pub fn unsent_to<'a>(&'a self, id: &'a PersonId) -> impl Iterator<Item = &'a Unsent> {
        self.unsent.iter().filter(move |unsent| unsent.to == id.as_str())
    }

    /// From the node; what cannot be read is nothing.
    pub fn parse(text: &str) -> Self {
        serde_json::from_str(text).unwrap_or_default()
    }

    /// For the node.
    pub fn to_text(&self) -> String {
        serde_json::to_string(self).expect("plain maps with string keys")
    }
}
