//! Chat views: the one place that decides the chat list, a chat's status and notices, and
//! the actions on a message.

mod albums;
mod cards;
mod causes;
mod changes;
mod chats;
mod delays;
mod drafts;
mod facts;
mod gaps;
mod marks;
mod messages;
mod namesakes;
mod notices;
mod notifications;
mod places;
mod protection;
mod readers;
mod status;
mod strangers;
mod unread_mentions;
mod waits;

#[cfg(test)]
mod tests;

use tortalk_api::protocol::{ChatDelay, ChatId, ChatStatus, ChatView, Notice, Severity, Text};
use tortalk_mesh::{Contact, NOTE_TO_SELF};
use tortalk_model::IdentityKey;

use crate::contacts::current_contact;
use crate::requests::PlanError;
use crate::{Driver, Engine, QueryError};

pub(crate) use changes::ViewChanges;
pub(crate) use facts::{is_on_this_host, is_private};
pub(crate) use gaps::Gaps;
pub(crate) use notices::CLAIMED_NOTE;
pub(crate) use notifications::Reactions;
pub(crate) use places::Places;
pub(crate) use unread_mentions::UnreadMentions;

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
                (view.status, view.waiting) = (facts.status(), facts.waiting());
                view.notices = self.contact_notices(&contact)?;
                view.notices.extend(facts.delay().and_then(|delay| facts.chat_notice(delay)));
                view.notices.extend(self.transfer_notices(&contact));
                view.notices.extend(self.protection_notice(&contact));
                view.call = self.call_button(&contact.identity)?;
                view.valid_until = facts.valid_until.map(|at| at.0);
            }
            None if let Some(group) = self.core.groups.get(&party) => {
                self.describe_group(group, &mut view)?;
                let (notices, valid_until) = self.group_notices(group)?;
                view.notices.extend(notices);
                view.valid_until = valid_until.map(|at| at.0);
                view.pins = self.pin_lines(&party)?;
            }
            None if party == NOTE_TO_SELF => {
                view.status = ChatStatus::new(Severity::Neutral, "view-notes")
            }
            None => {
                view.status = ChatStatus::new(Severity::Neutral, "view-stranger");
                view.face = self.stranger_faces(Some(party))?.remove(&party);
                view.notices = self.namesake_notices(&party)?;
                view.notices.extend(self.shared_group_notice(&party));
            }
        }
        view.notices.extend(self.device_notices(Some(&party)));
        if self.driver.is_web_page() {
            if self.is_uploading(&party)? {
                view.notices.push(Notice::new(Severity::Neutral, Text::new("view-file-keep-open")));
            }
            view.notices.iter_mut().for_each(causes::word_for_page);
        }
        view.notices.sort_by_key(|notice| match notice.severity {
            Severity::Danger => 0,
            Severity::Warning => 1,
            _ => 2,
        });
        Ok(view)
    }

    /// Answers the request `delays` at once and in full, while [`Self::chat_view`] waits and puts a
    /// short sentence first. Call it between batches.
    ///
    /// # Errors
    /// If `who` selects no one, or the store cannot be read.
    // req: INV-10
    pub fn delays(&mut self, who: Option<&str>) -> Result<Vec<ChatDelay>, QueryError> {
        let asked = Vec::from_iter(self.core.groups.applications().map(|one| one.link.group));
        let only = match who {
            Some(who) if let Some(group) = asked.iter().find(|id| id.to_string() == who) => {
                Some(*group)
            }
            Some(who) => Some(self.resolve_chat(who)?.0),
            None => None,
        };
        let is_meant = |party| only.is_none_or(|only| only == party);
        let mut delays = Vec::new();
        for contact in self.troubled_contacts(only.as_ref())? {
            let facts = self.facts_about(&contact)?;
            delays.extend(facts.delay().map(|notice| {
                let mut delay = ChatDelay::default();
                (delay.identity, delay.name) = (contact.identity.to_string(), contact.name);
                (delay.notice, delay.problem, delay.reason) =
                    (notice, facts.problem, facts.no_route);
                delay
            }));
        }
        for group in self.core.groups.iter().filter(|group| is_meant(group.id())) {
            delays.extend(self.group_delays(group)?);
        }
        for one in self.core.groups.applications().filter(|one| is_meant(one.link.group)) {
            delays.extend(self.join_delay(one)?);
        }
        Ok(delays)
    }

    /// Returns a chat's current party, and their record if they are a contact.
    fn resolve_chat(&mut self, who: &str) -> Result<(IdentityKey, Option<Contact>), PlanError> {
        let party = self.resolve_conversation(who)?;
        let contacts = self.core.contacts()?;
        let contact = current_contact(party, |one| contacts.get(one));
        Ok((contact.map_or(party, |contact| contact.identity), contact.cloned()))
    }
}
