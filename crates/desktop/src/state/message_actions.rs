//! User actions on messages: reply, react, edit, forward, select and delete.
//!
//! The node announces that its views have changed, so a successful response changes nothing here.

use std::collections::BTreeSet;

use tortalk_node::control::protocol::{
    Author, ContentKind, ErrorKind, MessageAction as Offered, Quote, Request, TimelineItem,
};

use super::{Effect, Notice, NoticeKind, NoticeScope, PersonId, RequestFailure, RequestTag, State};
use crate::notice_text::NoticeText;

/// A forward with a larger file runs in the background, so that later messages need not wait while
/// the node copies it.
const ORDERED_FORWARD_BYTES_MAX: u64 = 16 * 1024 * 1024;

/// An action on the messages of a conversation. Strings without a description are message ids.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MessageAction {
    /// Make the next message a reply to this one.
    StartReply(String),
    /// Edit this message in the composer.
    StartEdit(String),
    /// Replace the composer's text while a message is being edited.
    SetEditText(String),
    /// Send the edit, with this text.
    SaveEdit(String),
    /// Leave edit mode, or else drop the reply. The draft stays.
    CancelComposing,
    /// Set our reaction to a message; an empty emoji removes it.
    React {
        /// The message.
        id: String,
        /// The emoji.
        emoji: String,
    },
    /// Scroll to the target of a reply.
    ShowQuoted(String),
    /// Select or deselect a message, starting selection mode if necessary.
    ToggleSelected(String),
    /// Add these messages to the selection.
    Select(Vec<String>),
    /// Leave selection mode.
    EndSelection,
    /// Send the texts of these messages to each recipient.
    Forward(Vec<String>, Vec<PersonId>),
    /// Delete these messages from this profile.
    Delete(Vec<String>),
    /// Replace these messages with a marker on both sides.
    DeleteForEveryone(Vec<String>),
    /// Connect to the relays now, for the messages that wait.
    TryAgain,
}

/// The choices that the dialog for deleting messages offers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeleteScope {
    /// Only "Delete for me".
    Me,
    /// Only "Delete for everyone".
    Everyone,
    /// Both.
    Either,
}

/// The message that a conversation's composer replies to or edits.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Composing {
    /// The target of the draft, if it is a reply.
    pub reply: Option<Quote>,
    /// That target's author.
    pub reply_author: Author,
    /// The edit in progress. It hides the draft and its reply until it ends.
    pub edit: Option<Edit>,
}

/// An edit that has not been sent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Edit {
    /// The edited message.
    pub message_id: String,
    /// Its stored text.
    pub original: String,
    /// The text in the composer.
    pub text: String,
}

impl Composing {
    /// Makes the draft a reply to a message whose quote has yet to be fetched, or no reply.
    pub(super) fn reply_to_id(&mut self, id: Option<String>) {
        self.reply = id.map(|id| {
            let mut quote = Quote::default();
            quote.message_id = id;
            quote
        });
    }

    /// Drops the text of the quote, which a closed chat does not keep up to date.
    pub(super) fn drop_quote(&mut self) {
        if let Some(quote) = self.reply.take_if(|quote| quote.row.is_some()) {
            self.reply_to_id(Some(quote.message_id));
        }
    }
}

impl State {
    /// True if the composer holds changes to a message, which another edit would discard.
    pub fn has_changed_edit(&self, who: &PersonId) -> bool {
        let edit = self.composing.get(who).and_then(|composing| composing.edit.as_ref());
        edit.is_some_and(|edit| edit.text != edit.original)
    }

    /// True if the composer holds text or attachments that were not sent.
    pub fn has_draft(&self, who: &PersonId) -> bool {
        !self.notes.draft(who).trim().is_empty() || self.files.attached(who) > 0
    }

    pub(super) fn handle_message_action(
        &mut self,
        who: PersonId,
        action: MessageAction,
    ) -> Vec<Effect> {
        let tagged = |request| Effect::Request(request, RequestTag::MessageAction(who.clone()));
        match action {
            MessageAction::StartReply(id) => {
                if let Some((reply, author)) =
                    self.loaded(&who, &id).map(|item| (item.quote(), item.view().author.clone()))
                {
                    let composing = self.composing.entry(who).or_default();
                    (composing.reply, composing.reply_author) = (Some(reply), author);
                    // A changed text stays, and the reply appears when the edit ends.
                    composing.edit.take_if(|edit| edit.text == edit.original);
                }
            }
            MessageAction::StartEdit(_) if self.has_changed_edit(&who) => {}
            MessageAction::StartEdit(id) => {
                if let Some(text) =
                    self.loaded(&who, &id).and_then(|item| item.message.text.clone())
                {
                    let edit = Edit { message_id: id, original: text.clone(), text };
                    self.composing.entry(who).or_default().edit = Some(edit);
                }
            }
            MessageAction::SetEditText(text) => {
                if let Some(edit) = &mut self.composing.entry(who).or_default().edit {
                    edit.text = text;
                }
            }
            MessageAction::SaveEdit(text) => return self.save_edit(who, text),
            MessageAction::CancelComposing => {
                let composing = self.composing.entry(who).or_default();
                if composing.edit.take().is_none() {
                    composing.reply = None;
                }
            }
            MessageAction::React { id, emoji } => {
                return vec![tagged(Request::React { id, emoji })];
            }
            MessageAction::TryAgain => return vec![tagged(Request::TryAgain)],
            MessageAction::ShowQuoted(id) => return Vec::from_iter(self.jump_to_quote(&who, id)),
            MessageAction::ToggleSelected(id) => {
                let selection = self.selection.get_or_insert_with(BTreeSet::new);
                if !selection.remove(&id) {
                    selection.insert(id);
                }
            }
            MessageAction::Select(ids) => self.selection.get_or_insert_default().extend(ids),
            MessageAction::EndSelection => self.selection = None,
            MessageAction::Forward(ids, recipients) => return self.forward(&ids, &recipients),
            MessageAction::Delete(ids) => {
                (self.dialog, self.selection) = (None, None);
                let requests = ids.into_iter().filter(|id| self.check_deletion(&who, id));
                return requests.map(|id| tagged(Request::Delete { id })).collect();
            }
            MessageAction::DeleteForEveryone(ids) => {
                (self.dialog, self.selection) = (None, None);
                return ids
                    .into_iter()
                    .map(|id| tagged(Request::DeleteForEveryone { id }))
                    .collect();
            }
        }
        Vec::new()
    }

    /// Returns false, and shows the reason, for a timer change that the node refuses to delete.
    fn check_deletion(&mut self, who: &PersonId, id: &str) -> bool {
        let timer = self.loaded(who, id).filter(|item| item.kind == ContentKind::Timer);
        let is_refused = timer.is_some_and(|item| !item.view().permits(Offered::Delete, 0));
        if is_refused {
            let line = NoticeText::Message("view-delete-timer-pending");
            self.show_error(NoticeScope::Chat(who.clone()), line);
        }
        !is_refused
    }

    /// Copies the targets of the replies in progress to the notes.
    pub(super) fn record_replies(&mut self) {
        let replies = self.composing.iter().filter_map(|(who, composing)| {
            Some((who.as_str().to_owned(), composing.reply.as_ref()?.message_id.clone()))
        });
        let replies = replies.collect();
        self.notes.changed |= self.notes.replies != replies;
        self.notes.replies = replies;
    }

    /// Resumes the replies in the notes.
    pub(super) fn resume_replies(&mut self) {
        for (who, id) in &self.notes.replies {
            self.composing.entry(PersonId::new(who)).or_default().reply_to_id(Some(id.clone()));
        }
    }

    /// Requests the messages whose text a composer holds: those being edited, and the open chat's
    /// quote.
    pub(super) fn request_composer_targets(&self) -> Vec<Effect> {
        let requests = self.composing.iter().flat_map(|(who, Composing { reply, edit, .. })| {
            let reply = reply.iter().filter(|_| self.thread_of(who).is_some());
            let ids =
                reply.map(|one| &one.message_id).chain(edit.iter().map(|one| &one.message_id));
            ids.map(|id| {
                let tag = RequestTag::ComposerTarget(who.clone(), id.clone());
                Effect::Request(Request::Item { id: id.clone() }, tag)
            })
        });
        requests.collect()
    }

    /// Replaces the composer's copy of a message.
    pub(super) fn on_composer_target(&mut self, who: &PersonId, item: &TimelineItem) {
        let id = &item.message.message_id;
        if item.kind == ContentKind::Deleted {
            return self.release_message(who, id);
        }
        let Some(Composing { reply, reply_author, edit }) = self.composing.get_mut(who) else {
            return;
        };
        if let Some(reply) = reply.as_mut().filter(|reply| reply.message_id == *id) {
            (*reply, *reply_author) = (item.quote(), item.view().author.clone());
        }
        if let Some(edit) = edit.as_mut().filter(|edit| edit.message_id == *id) {
            edit.original = item.message.text.clone().unwrap_or_default();
        }
    }

    /// Returns the request that sends the composer's text, as a reply if it is one.
    pub(super) fn send_draft(&mut self, to: PersonId, text: String) -> Effect {
        self.pending.texts += 1;
        let reply = self.composing.get_mut(&to).and_then(|composing| composing.reply.take());
        send(to, text, reply.map(|reply| reply.message_id))
    }

    /// True if a message that the user has sent may not be in the loaded conversation yet.
    pub fn is_storing(&self, who: &PersonId) -> bool {
        self.pending.texts > 0
            || self.files.outboxes.get(who).is_some_and(|outbox| outbox.sending() > 0)
            || self.thread_of(who).is_some_and(|thread| thread.is_refreshing())
    }

    /// Puts a rejected edit back into the composer, so that its text is not lost.
    pub(super) fn on_edit_rejected(&mut self, who: PersonId, edit: Edit, refusal: RequestFailure) {
        if refusal.kind != ErrorKind::NoSuchMessage {
            self.composing.entry(who.clone()).or_default().edit.get_or_insert(edit);
        }
        self.show_error(NoticeScope::Chat(who), refusal.into());
    }

    fn save_edit(&mut self, who: PersonId, text: String) -> Vec<Effect> {
        let edit = self.composing.get_mut(&who).and_then(|composing| composing.edit.take());
        let Some(edit) = edit.filter(|edit| edit.original != text) else { return Vec::new() };
        let request = Request::Edit { id: edit.message_id.clone(), text: text.clone() };
        vec![Effect::Request(request, RequestTag::Edited(who, Edit { text, ..edit }))]
    }

    fn forward(&mut self, ids: &[String], recipients: &[PersonId]) -> Vec<Effect> {
        (self.dialog, self.selection) = (None, None);
        self.drop_notice(&NoticeScope::App);
        let file = |id| self.open_chat().and_then(|from| self.loaded(from, id)?.file.as_ref());
        let is_slow =
            ids.iter().any(|id| file(id).is_some_and(|file| file.size > ORDERED_FORWARD_BYTES_MAX));
        if is_slow {
            let count = u32::try_from(recipients.len()).unwrap_or(u32::MAX);
            self.notes.forwarding = self.notes.forwarding.saturating_add(count);
            if self.is_reopening() {
                self.pending.forwards = self.pending.forwards.saturating_add(count);
            }
            self.notes.changed = true;
            let save = self.write_notes();
            let jobs = recipients.iter().map(|to| self.files.start_forward(ids, to));
            return save.into_iter().chain(jobs).collect();
        }
        let mut orders = Vec::new();
        for to in recipients {
            orders.extend(ids.iter().map(|id| {
                let request = Request::Forward { id: id.clone(), to: to.selector() };
                Effect::Request(request, RequestTag::Forwarded(to.clone()))
            }));
        }
        orders
    }

    pub(super) fn on_slow_forward_ended(&mut self) -> Vec<Effect> {
        self.pending.forwards = self.pending.forwards.saturating_sub(1);
        (self.notes.forwarding, self.notes.changed) =
            (self.notes.forwarding.saturating_sub(1), true);
        self.write_notes().into_iter().collect()
    }

    /// Reports the forwards that the closing of the profile has cut short.
    pub(super) fn report_interrupted_forwards(&mut self) {
        let queued = std::mem::take(&mut self.pending.forwards);
        if self.notes.forwarding > queued {
            self.notes.forwarding = queued;
            self.notes.changed = true;
            self.report_at_start(
                NoticeText::Message("chat-forward-interrupted"),
                NoticeKind::Problem,
            );
        }
    }

    /// Adds a recipient to the confirmation of a forward, once the node has accepted the message.
    pub(super) fn confirm_forward(&mut self, to: &PersonId) {
        // The open chat shows the new message itself.
        if self.open_chat() == Some(to) {
            return;
        }
        let mut recipients = match &self.notice {
            Some(Notice { line: NoticeText::Forwarded(earlier), .. }) => earlier.clone(),
            // Another message of the same forward may have been rejected.
            Some(Notice { scope: NoticeScope::App | NoticeScope::Store, tone, .. })
                if *tone != NoticeKind::Success =>
            {
                return;
            }
            _ => Vec::new(),
        };
        let name = if to.is_note_to_self() {
            NoticeText::Message("chat-note-to-self")
        } else {
            self.name_of(to).into()
        };
        if !recipients.contains(&name) {
            recipients.push(name);
        }
        self.announce(NoticeText::Forwarded(recipients));
    }

    fn loaded(&self, who: &PersonId, id: &str) -> Option<&TimelineItem> {
        self.thread_of(who)?.in_view().0.find(id)
    }
}

/// Returns the request that sends a text, as a reply if there is the id of a `target`.
pub(super) fn send(to: PersonId, text: String, target: Option<String>) -> Effect {
    let request = match target.clone() {
        Some(id) => Request::Reply { id, text: text.clone() },
        None => Request::Send { to: to.selector(), text: text.clone() },
    };
    Effect::Request(request, RequestTag::Sent(to, text, target))
}
