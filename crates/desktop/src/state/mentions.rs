//! The mentions in a draft, which the engine finds.

use std::ops::Range;

use tortalk_node::control::protocol::{MentionCompletion, Request};

use super::{Effect, PersonId, RequestTag, State};

/// A draft for a group, with its caret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MentionQuery {
    /// The group.
    pub group: PersonId,
    /// The whole draft.
    pub text: String,
    /// The number of characters before the caret.
    pub cursor: usize,
}

/// The last question to the engine, and its last answer, which may be about an earlier draft.
#[derive(Debug)]
pub struct Mentions {
    /// The draft that was sent last.
    pub asked: MentionQuery,
    /// The draft that was answered last, with the answer.
    pub answer: Option<(MentionQuery, MentionCompletion)>,
}

impl Mentions {
    /// Returns the character ranges of the mentions that the changes since the answer have left in
    /// place, so that they do not flicker while the user types.
    pub fn ranges_in(&self, text: &str) -> Vec<Range<usize>> {
        let Some((query, found)) = &self.answer else { return Vec::new() };
        let same = query.text.chars().zip(text.chars()).take_while(|(a, b)| a == b).count();
        found.mentions.iter().filter(|one| one.end <= same).map(|one| one.start..one.end).collect()
    }
}

impl State {
    pub(super) fn find_mentions(&mut self, query: Option<MentionQuery>) -> Option<Effect> {
        let answer = self.mentions.take().and_then(|known| known.answer);
        let query = query?;
        let (group, text) = (query.group.selector(), query.text.clone());
        let request = Request::CompleteMention { group, text, cursor: query.cursor };
        self.mentions = Some(Mentions { asked: query.clone(), answer });
        Some(Effect::Request(request, RequestTag::Mentions(query)))
    }

    pub(super) fn on_mentions(&mut self, query: MentionQuery, found: MentionCompletion) {
        if let Some(known) = self.mentions.as_mut().filter(|known| known.asked == query) {
            known.answer = Some((query, found));
        }
    }
}
