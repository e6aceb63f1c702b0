//! The lists of conversations, and user actions on a whole conversation.

use std::path::PathBuf;

use tortalk_node::control::protocol::{GroupAction, Request};

use super::{Effect, Page, Person, PersonId, PlatformCommand, RequestTag, State};

/// An action on a conversation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ConversationAction {
    /// Set the lifetime of new messages in seconds; 0 turns the timer off.
    SetTimer(u32),
    /// Pin or unpin it.
    Pin(bool),
    /// Archive or unarchive it.
    Archive(bool),
    /// Delete its messages.
    Clear,
    /// Delete its messages and its draft, and take it off the list.
    Delete,
    /// Leave the group, and then delete the conversation.
    LeaveAndDelete,
    /// Remove the contact and delete the conversation.
    RemoveContactAndDelete,
    /// Ask for a file, and export the conversation to it.
    Export(ExportFormat),
}

/// The file format of an exported conversation.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ExportFormat {
    /// One web page.
    #[default]
    Html,
    /// Plain text.
    Text,
    /// JSON.
    Json,
}

impl ExportFormat {
    /// Returns the file name extension.
    pub const fn extension(self) -> &'static str {
        match self {
            Self::Html => "html",
            Self::Text => "txt",
            Self::Json => "json",
        }
    }
}

/// An export whose file has been chosen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExportJob {
    /// The conversation.
    pub who: PersonId,
    /// The format.
    pub format: ExportFormat,
    /// The file to create or replace.
    pub file: PathBuf,
}

impl State {
    /// Returns a contact, or the other party of "Note to self".
    pub fn person(&self, id: &PersonId) -> Option<&Person> {
        if id.is_note_to_self() { Some(&self.list.note_to_self) } else { self.people.get(id) }
    }

    /// Returns every conversation that is not blocked, including archived and deleted ones, in the
    /// order of the engine's list.
    pub fn all_chats(&self) -> Vec<&Person> {
        self.sorted_chats(|_| true)
    }

    /// Returns the conversations of the main list, in the order of [`Self::all_chats`]. A request
    /// for a direct link brings an archived or deleted one there until it is decided.
    pub fn chats(&self) -> Vec<&Person> {
        self.sorted_chats(|person| {
            (!person.chat.archived && self.is_listed(person))
                || self.asks_for_direct_link(&person.id)
        })
    }

    /// Returns the archived conversations, in the order of [`Self::all_chats`].
    pub fn archived_chats(&self) -> Vec<&Person> {
        self.sorted_chats(|person| person.chat.archived)
    }

    pub(super) fn handle_conversation_action(
        &mut self,
        who: PersonId,
        action: ConversationAction,
    ) -> Vec<Effect> {
        use ConversationAction::{Clear, Delete, RemoveContactAndDelete};
        self.dialog = None;
        // Their dialogs promise that undelivered messages are not sent.
        if matches!(action, Clear | Delete | RemoveContactAndDelete) {
            self.files.stop_sending(&who);
            // The user ends an edit here, so its message's deletion interrupts nothing.
            self.composing.remove(&who);
        }
        let (chat, changed) = (who.selector(), RequestTag::ConversationChanged);
        let delete = |who: PersonId| {
            let request = Request::DeleteConversation { who: who.selector() };
            Effect::Request(request, RequestTag::ConversationDeleted(who))
        };
        vec![match action {
            ConversationAction::SetTimer(seconds) => {
                Effect::Request(Request::SetTimer { who: chat, seconds }, changed)
            }
            ConversationAction::Pin(yes) => {
                Effect::Request(Request::Pin { who: chat, yes }, changed)
            }
            ConversationAction::Archive(yes) => {
                if yes && self.open_chat() == Some(&who) {
                    (self.page, self.selection) = (Page::Empty, None);
                }
                Effect::Request(Request::Archive { who: chat, yes }, changed)
            }
            ConversationAction::Clear => {
                let request = Request::ClearConversation { who: chat };
                Effect::Request(request, RequestTag::ConversationCleared(who))
            }
            ConversationAction::Delete => delete(who),
            ConversationAction::LeaveAndDelete => {
                let leave =
                    Request::GroupChange { group: chat, action: GroupAction::Leave, who: None };
                Effect::Request(leave, RequestTag::GroupLeft(who))
            }
            // The contact goes first, so that no message can arrive after the deletion.
            ConversationAction::RemoveContactAndDelete => {
                return vec![Effect::Request(Request::Remove { who: chat }, changed), delete(who)];
            }
            ConversationAction::Export(format) => {
                let name = self.name_of(&who).to_owned();
                Effect::Platform(PlatformCommand::ChooseExportFile(who, name, format))
            }
        }]
    }

    /// Drops what only the app holds of a conversation that the user has deleted.
    pub(super) fn on_conversation_deleted(&mut self, who: &PersonId) -> Vec<Effect> {
        self.notes.drafts.remove(who.as_str());
        self.notes.discard_unsent_to(who);
        self.composing.remove(who);
        self.files.forget_conversation(who);
        if self.open_chat() == Some(who) {
            (self.page, self.selection) = (Page::Empty, None);
        }
        self.write_notes().into_iter().collect()
    }

    /// False for a deleted conversation and for an unused "Note to self", unless it is in use.
    fn is_listed(&self, person: &Person) -> bool {
        !person.hidden
            || self.open_chat() == Some(&person.id)
            || !self.notes.draft(&person.id).is_empty()
            || self.files.attached(&person.id) > 0
    }

    fn sorted_chats(&self, wanted: impl Fn(&Person) -> bool) -> Vec<&Person> {
        let everybody = self.people.values().chain([&self.list.note_to_self]);
        let mut all: Vec<&Person> =
            everybody.filter(|person| !self.is_blocked_by_user(person) && wanted(person)).collect();
        all.sort_by_key(|person| person.position);
        all
    }
}
