//! Chat views: the one place that decides the chat list, a chat's status and notices, and
//! the actions on a message.

mod changes;
mod chats;
mod delays;
mod drafts;
mod facts;
mod messages;
mod namesakes;
mod notices;
mod protection;
mod status;

#[cfg(test)]
mod tests;

use tortalk_api::protocol::{ChatId, ChatStatus, ChatView, Severity};
use tortalk_mesh::{Contact, NOTE_TO_SELF};
use tortalk_model::IdentityKey;

use crate::contacts::current_contact;
use crate::requests::PlanError;
use crate::{Driver, Engine, QueryError};

pub(crate) use changes::ViewChanges;
pub(crate) use namesakes::Appearances;
pub(crate) use notices::CLAIMED_NOTE;
pub(crate) use protection::protection_line;

impl<D: Driver> Engine<D> {
    /// Answers the request `chat_view`. Call it between batches.
    ///
    /// # Errors
    /// If `who` selects no one, or the store cannot be read.
    pub fn chat_view(&mut self, who: &str) -> Result<ChatView, QueryError> {
        self.views.record_fetch();
        let (party, contact) = self.resolve_chat(who)?;
        let mut view = ChatView::default();
        view.id = self.core.store.chat_number(&party)?.map(ChatId::new);
        view.identity = party.to_string();
        match contact {
            Some(contact) => {
                let facts = self.facts_about(&contact)?;
                view.status = facts.status();
                view.notices = self.contact_notices(&contact)?;
                view.notices.extend(facts.delay());
                view.notices.extend(self.transfer_notices(&contact));
                view.notices.extend(self.protection_notice(&contact));
                view.valid_until = facts.valid_until.map(|at| at.0);
            }
            None if let Some(group) = self.core.groups.get(&party) => {
                self.describe_group(group, &mut view)?
            }
            None if party == NOTE_TO_SELF => {
                view.status = ChatStatus::new(Severity::Neutral, "view-notes")
            }
            None => {
                view.status = ChatStatus::new(Severity::Neutral, "view-stranger");
                view.notices = self.namesake_notices(&party)?;
            }
        }
        view.notices.sort_by_key(|notice| match notice.severity {
            Severity::Danger => 0,
            Severity::Warning => 1,
            _ => 2,
        });
        Ok(view)
    }

    /// Returns a chat's current party, and their record if they are a contact.
    fn resolve_chat(&mut self, who: &str) -> Result<(IdentityKey, Option<Contact>), PlanError> {
        let party = self.resolve_conversation(who)?;
        let contacts = self.core.contacts()?;
        let contact = current_contact(party, |one| contacts.get(one));
        Ok((contact.map_or(party, |contact| contact.identity), contact.cloned()))
    }
}
