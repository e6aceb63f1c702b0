//! The combined effect of all actions on one message (spec/actions.md, sections 3 and 4).

use core::fmt;

use tortalk_seal::{Action, Content};

/// One of the two sides of a conversation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Party {
    /// The user of this node.
    Us,
    /// The contact.
    Them,
}

/// A text or emoji with its revision. In the derived order, the greater replaces the other.
///
/// `Debug` omits the text.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Revised {
    /// The revision.
    pub revision: u64,
    /// The text or emoji.
    pub text: String,
}

impl Revised {
    /// Creates the value.
    pub fn new(revision: u64, text: &str) -> Self {
        Self { revision, text: text.to_owned() }
    }
}

impl fmt::Debug for Revised {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Revised({}, {} bytes)", self.revision, self.text.len())
    }
}

/// The effect of the actions on a message. Each field only grows, and a deletion absorbs the rest,
/// so the result is independent of the order and repetition of the actions.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Annotations {
    /// True if its author has deleted it for everyone. The other fields are then empty.
    pub deleted: bool,
    /// The latest edit.
    pub edit: Option<Revised>,
    /// Our latest reaction. A removed one has an empty text.
    pub own_reaction: Option<Revised>,
    /// The contact's latest reaction, in the same form.
    pub their_reaction: Option<Revised>,
    /// The author and the reactions of a message in a group, which has no other reactions.
    pub group: Option<Box<crate::GroupPart>>,
}

impl Annotations {
    /// Applies an action of `actor` to a message of `author` with this original content. Returns
    /// true if anything changed.
    pub fn apply(
        &mut self,
        action: Action<'_>,
        actor: Party,
        (author, content): (Party, &Content),
    ) -> bool {
        // req: ACT-10
        if self.deleted || !content.can_be_answered() {
            return false;
        }
        // req: ACT-05
        if actor != author && !matches!(action, Action::React { .. }) {
            return false;
        }
        match action {
            Action::Delete => {
                *self = Self { deleted: true, ..Self::default() };
                true
            }
            // req: ACT-08
            Action::Edit { revision, text } => {
                let applies = match content {
                    Content::File(_) => {
                        text.len() <= tortalk_model::limits::files::CAPTION_BYTES_MAX
                    }
                    content => matches!(content, Content::Text { .. }),
                };
                applies && raise(&mut self.edit, revision, text)
            }
            // req: ACT-09
            Action::React { revision, emoji } => match actor {
                Party::Us => raise(&mut self.own_reaction, revision, emoji),
                Party::Them => raise(&mut self.their_reaction, revision, emoji),
            },
        }
    }

    /// Adds the effects that another device has recorded, apart from those in a group.
    // req: DEV-22
    pub fn merge(&mut self, other: &Self) {
        if self.deleted || other.deleted {
            *self = Self { deleted: true, group: self.group.take(), ..Self::default() };
            return;
        }
        self.edit = self.edit.take().max(other.edit.clone());
        self.own_reaction = self.own_reaction.take().max(other.own_reaction.clone());
        self.their_reaction = self.their_reaction.take().max(other.their_reaction.clone());
    }

    /// Returns the content to display for a message with this original content.
    pub fn applied_to(&self, content: Content) -> Content {
        match (content, &self.edit) {
            _ if self.deleted => Content::Deleted,
            (Content::Text { reply_to, .. }, Some(edit)) => {
                Content::Text { text: edit.text.clone(), reply_to }
            }
            (Content::File(mut manifest), Some(edit)) => {
                std::sync::Arc::make_mut(&mut manifest).caption.clone_from(&edit.text);
                Content::File(manifest)
            }
            (content, _) => content,
        }
    }
}

/// Keeps the greater of the two values. Returns true if that is the new one.
fn raise(current: &mut Option<Revised>, revision: u64, text: &str) -> bool {
    let new = Some(Revised::new(revision, text));
    let is_greater = new > *current;
    if is_greater {
        *current = new;
    }
    is_greater
}
