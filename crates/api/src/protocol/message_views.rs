//! The view of a message: its authors, its labels and the actions that it permits.

mod labels;
mod offers;

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use super::{ChatStatus, ContentKind, Text, TimelineItem};

/// Everything that a client draws of a message, apart from its content.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MessageView {
    /// Its author.
    pub author: Author,
    /// The author of the message that it replies to, if that is here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quoted: Option<Author>,
    /// The line for a message without a text, such as a change of the timer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub placeholder: Option<Text>,
    /// Its reactions, by emoji.
    pub reactions: Vec<ReactionView>,
    /// Its delivery, if this device has sent it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delivery: Option<Delivery>,
    /// The state of the user's undelivered reaction, edit, deletion or timer change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub change: Option<ChatStatus>,
    /// The state of its file, unless there is nothing to say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub transfer: Option<Text>,
    /// The actions that apply to it.
    pub actions: Vec<MessageOffer>,
    /// Its text as it is displayed, if that has styles or links.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub spans: Vec<super::Span>,
    /// True if its text is a few emoji alone, which are shown large.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub large_emoji: bool,
    /// True if it has nothing to show but a picture of an album. It then joins the message above,
    /// if that has the same `album`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub tile: bool,
    /// True if it belongs in the bubble of the nearest earlier message with the same `album`, even
    /// if others lie between them. Unlike a `tile`, it can have reactions, a caption or a failure.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub joins_album: bool,
    /// The time to show: when it was written, or its arrival if the author's clock is far ahead.
    #[serde(default)]
    pub time: u64,
    /// The time of its arrival, if that has to be shown beside the message's `sent_at`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrived: Option<u64>,
    /// True if it is unread and should be announced. Mutes, mentions and albums are accounted for.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub notifies: bool,
    /// Present if it is a line about a group. `placeholder` has its words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line: Option<super::LineView>,
    /// The words for messages that are missing directly above it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gap: Option<Text>,
    /// Present if it is a call. `placeholder` has its title.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call: Option<Box<super::CallRow>>,
}

/// The author of a message or a reaction.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Author {
    /// Their identity. Empty for the user.
    pub identity: String,
    /// Their local name. Empty for the user.
    pub name: String,
    /// True for the user.
    pub is_me: bool,
    /// Their name and picture, in a group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub face: Option<Box<super::Face>>,
}

/// One emoji on a message.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ReactionView {
    /// The emoji. One from a contact can be any text of up to 64 bytes.
    pub emoji: String,
    /// Those who have reacted with it.
    pub authors: Vec<Author>,
}

/// The progress of an outgoing message.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Delivery {
    /// Its symbol.
    pub icon: DeliveryIcon,
    /// Its words.
    pub label: Text,
    /// The number of recipients who have confirmed it. If all have, the symbol suffices.
    pub confirmed: u32,
    /// The number of recipients.
    pub recipients: u32,
}

/// The symbol of a delivery.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DeliveryIcon {
    /// It has not left this device.
    Waiting,
    /// Another device carries it.
    Carried,
    /// The recipient's device has taken it, but has not confirmed it.
    Sent,
    /// A relay holds it.
    AtRelay,
    /// It is confirmed.
    Delivered,
    /// It was read.
    Read,
    /// Sending has ended without a confirmation.
    Failed,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

/// An action on a message.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MessageOffer {
    /// The action.
    pub action: MessageAction,
    /// The reason that the node would refuse it now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disabled: Option<Text>,
    /// The time from which it is not offered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<u64>,
}

/// A request that the user can make about a message.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum MessageAction {
    /// `reply`.
    Reply,
    /// `react`.
    React,
    /// `edit`.
    Edit,
    /// `forward`.
    Forward,
    /// `cancel`.
    Cancel,
    /// Sending its content as a new message.
    Resend,
    /// `delete`.
    Delete,
    /// `delete_for_everyone`.
    DeleteForEveryone,
    /// `start_file` for a file that is not here.
    Download,
    /// `start_file` after a pause.
    Resume,
    /// `start_file` after a failure.
    Retry,
    /// `pause_file`.
    Pause,
    /// `cancel_file`.
    CancelFile,
    /// `remove_file`.
    RemoveFile,
    /// `group_pin`.
    Pin,
    /// `group_pin` for a pinned message.
    Unpin,
    /// A value of a newer node.
    #[default]
    #[serde(other)]
    Other,
}

impl MessageView {
    /// Returns the offer of an action at this time, which may be disabled.
    pub fn offer(&self, action: MessageAction, now: u64) -> Option<&MessageOffer> {
        self.actions.iter().find(|one| one.action == action && one.until.is_none_or(|at| now < at))
    }

    /// Returns true if an action is offered and enabled at this time.
    pub fn permits(&self, action: MessageAction, now: u64) -> bool {
        self.offer(action, now).is_some_and(|offer| offer.disabled.is_none())
    }

    /// Returns the user's reaction.
    pub fn own_reaction(&self) -> Option<&str> {
        self.reaction_of(|author| author.is_me)
    }

    /// Returns the first reaction of an author who is selected.
    pub fn reaction_of(&self, is_selected: impl Fn(&Author) -> bool) -> Option<&str> {
        self.reactions
            .iter()
            .find(|one| one.authors.iter().any(&is_selected))
            .map(|one| &*one.emoji)
    }
}

impl TimelineItem {
    /// Returns the node's view. An older node sends none, and one is then derived from the other
    /// fields. The engine starts from that too, and disables the actions that it would refuse.
    pub fn view(&self) -> Cow<'_, MessageView> {
        let mut view = match self.view.as_deref() {
            Some(view) if view.time != 0 => return Cow::Borrowed(view),
            Some(without_times) => without_times.clone(),
            None => self.derive_view(),
        };
        (view.time, view.arrived) =
            (self.time(), self.message.late.then_some(self.message.stored_at));
        view.notifies = self.message.read == Some(false)
            && !matches!(self.kind, ContentKind::Timer | ContentKind::Deleted);
        Cow::Owned(view)
    }

    /// Returns [`MessageView::time`].
    pub fn time(&self) -> u64 {
        let message = &self.message;
        if message.late { message.sent_at.min(message.stored_at) } else { message.sent_at }
    }

    /// Returns true if the user is the author.
    pub fn is_mine(&self) -> bool {
        self.view.as_ref().map_or_else(|| self.message.direction != "in", |view| view.author.is_me)
    }

    fn derive_view(&self) -> MessageView {
        let author = |direction: &str| match direction {
            "in" => Author {
                identity: self.message.identity.clone(),
                name: self.message.name.clone(),
                ..Author::default()
            },
            _ => Author { is_me: true, ..Author::default() },
        };
        let mut reactions = Vec::<ReactionView>::new();
        for reaction in &self.reactions {
            let (emoji, author) = (reaction.emoji.clone(), author(&reaction.direction));
            match reactions.iter_mut().find(|known| known.emoji == emoji) {
                Some(known) => known.authors.push(author),
                None => reactions.push(ReactionView { emoji, authors: vec![author] }),
            }
        }
        MessageView {
            author: author(&self.message.direction),
            quoted: self.reply_to.as_ref().and_then(|quote| quote.direction.as_deref()).map(author),
            placeholder: labels::placeholder(self),
            reactions,
            delivery: labels::delivery(self),
            change: labels::change(self),
            transfer: labels::transfer(self),
            actions: offers::applicable(self),
            ..MessageView::default()
        }
    }
}
