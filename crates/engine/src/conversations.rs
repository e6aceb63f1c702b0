//! Requests and events about conversations and their timelines.

use std::collections::BTreeMap;

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{
    self, ContentKind, ConversationLine, ErrorKind, MessageChange, Quote, ReactionLine, Request,
    RequestError, Response, SHORT_ID_DIGITS, TimelineItem,
};
use tortalk_keys::card::Card;
use tortalk_mesh::{
    ActionSupport, Command, Conversation, DeliveryState, NOTE_TO_SELF, Party, Placement, Read as _,
    changeable_until,
};
use tortalk_model::{IdentityKey, MessageId};
use tortalk_seal::Content;
use tortalk_store::{Change, Direction, ID_PREFIX_BYTES, StoreError, TimelineEntry};

use crate::input_text::{is_one_emoji, message_text};
use crate::render::{api_state, history_line};
use crate::requests::{PlanError, PostCommit};
use crate::{Driver, Engine, Responder as _, hex};

/// Maximum characters in a quote or in the preview of a conversation. A row of a list shows no
/// more, and there may be thousands of rows.
const PREVIEW_CHARS_MAX: usize = 200;
/// The digits of each candidate in the error for an ambiguous id.
const CANDIDATE_DIGITS: usize = 16;

/// A command and the response that follows its commit.
type Planned<D> = (Command, PostCommit<<D as crate::Host>::SettingsChange>);

impl<D: Driver> Engine<D> {
    /// Returns the command for a request that changes a message or a conversation.
    pub(crate) fn plan_conversation_change(
        &mut self,
        request: &Request,
    ) -> Result<Option<Planned<D>>, PlanError> {
        Ok(Some(match request {
            Request::Reply { id, text } => {
                let target = self.resolve_message(id)?;
                (Command::Reply { target, text: message_text(text) }, PostCommit::Answer)
            }
            Request::Forward { id, to } => {
                let entry = self.resolve_entry(id)?;
                let content = entry.content;
                // The host reads and sends a file itself, under a new key.
                if matches!(content, Content::File(_)) {
                    return Err(refused(ErrorKind::NotAllowed, "this node cannot forward files"));
                }
                let text = content.text().filter(|text| !text.is_empty()).ok_or_else(|| {
                    refused(ErrorKind::NotAllowed, "this message has no text to forward")
                })?;
                let to = self.resolve_conversation(to)?;
                let text = self.publish_mentions(&entry.message.contact, text);
                (Command::SendText { to, text }, PostCommit::Answer)
            }
            Request::React { id, emoji } => {
                let target = self.resolve_message(id)?;
                let emoji = emoji.trim().to_owned();
                if !emoji.is_empty() && !is_one_emoji(&emoji) {
                    return Err(refused(ErrorKind::BadEmoji, "a reaction must be one emoji"));
                }
                (Command::React { target, emoji }, PostCommit::Item(target))
            }
            Request::Edit { id, text } => {
                let target = self.resolve_message(id)?;
                (Command::Edit { target, text: message_text(text) }, PostCommit::Item(target))
            }
            Request::Delete { id } => {
                (Command::Delete { message_id: self.resolve_message(id)? }, PostCommit::Answer)
            }
            Request::DeleteForEveryone { id } => {
                let message_id = self.resolve_message(id)?;
                (Command::DeleteForEveryone { message_id }, PostCommit::Item(message_id))
            }
            Request::SetTimer { who, seconds } => {
                let contact = self.resolve_conversation(who)?;
                (
                    Command::SetTimer { contact, seconds: *seconds },
                    PostCommit::Conversation(contact),
                )
            }
            Request::Pin { who, yes } => self.plan_placement(who, Placement::Pinned, *yes)?,
            Request::Archive { who, yes } => self.plan_placement(who, Placement::Archived, *yes)?,
            Request::ClearConversation { who } => {
                let contact = self.resolve_conversation(who)?;
                (Command::ClearConversation { contact }, PostCommit::Cleared(contact))
            }
            Request::DeleteConversation { who } => {
                let contact = self.resolve_conversation(who)?;
                (Command::DeleteConversation { contact }, PostCommit::Cleared(contact))
            }
            _ => return Ok(None),
        }))
    }

    fn plan_placement(
        &mut self,
        who: &str,
        wanted: Placement,
        yes: bool,
    ) -> Result<Planned<D>, PlanError> {
        let contact = self.resolve_conversation(who)?;
        let placement = match self.core.store.conversation(&contact)?.placement {
            _ if yes => wanted,
            current if current == wanted => Placement::Listed,
            current => current,
        };
        Ok((Command::SetPlacement { contact, placement }, PostCommit::Conversation(contact)))
    }

    /// Resolves the other party of a conversation, who may be a former contact or the user.
    pub(crate) fn resolve_conversation(&mut self, who: &str) -> Result<IdentityKey, PlanError> {
        let who = who.trim();
        // This wins over a contact's name, so that no peer can attract notes by choosing it.
        if who.eq_ignore_ascii_case(protocol::NOTE_TO_SELF)
            || who == protocol::NOTE_TO_SELF_IDENTITY
        {
            return Ok(NOTE_TO_SELF);
        }
        if self.selects_group(who) {
            return self.resolve_group(who);
        }
        if let Some(chat) = protocol::ChatId::parse(who) {
            return self
                .core
                .store
                .chat_party(chat.number())?
                .ok_or_else(|| refused(ErrorKind::UnknownWho, "no chat has this id"));
        }
        match self.resolve_identity(who) {
            Err(PlanError::Refused(error)) if error.kind == ErrorKind::UnknownWho => {
                let parties = self.core.store.conversations()?.into_iter().map(|(party, _)| party);
                let parties: Vec<_> = parties.collect();
                Ok(crate::resolve::resolve(who, self.core.contacts()?, &parties)?)
            }
            resolved => resolved,
        }
    }

    /// Resolves a message id or its first digits.
    pub(crate) fn resolve_message(&self, digits: &str) -> Result<MessageId, PlanError> {
        let digits = digits.trim().trim_start_matches('#').to_ascii_lowercase();
        if let Some(id) = hex::decode(&digits) {
            return Ok(MessageId::from_bytes(id));
        }
        let prefix = digits.get(..SHORT_ID_DIGITS).and_then(hex::decode::<ID_PREFIX_BYTES>);
        let prefix = prefix.ok_or_else(|| {
            let message = "no such message: an id is 8 to 64 hexadecimal digits, as shown by \
                           `history`";
            refused(ErrorKind::NoSuchMessage, message)
        })?;
        let mut found = self.core.store.ids_with_prefix(prefix)?;
        found.retain(|id| id.to_string().starts_with(&digits));
        match found[..] {
            [] => Err(no_such_message()),
            [one] => Ok(one),
            [one, other, ..] => {
                let [one, other] =
                    [one, other].map(|id| id.to_string()[..CANDIDATE_DIGITS].to_owned());
                let message = format!(
                    "several messages have this id: give more digits, such as \
                                       {one} or {other}"
                );
                Err(refused(ErrorKind::AmbiguousMessage, &message))
            }
        }
    }

    pub(crate) fn resolve_entry(&self, digits: &str) -> Result<TimelineEntry, PlanError> {
        self.core.store.timeline_entry(&self.resolve_message(digits)?)?.ok_or_else(no_such_message)
    }

    pub(crate) fn item(&mut self, id: &MessageId) -> Result<Option<TimelineItem>, StoreError> {
        let entry = self.core.store.timeline_entry(id)?;
        entry.map(|entry| self.render_item(&entry)).transpose()
    }

    pub(crate) fn render_item(
        &mut self,
        entry: &TimelineEntry,
    ) -> Result<TimelineItem, StoreError> {
        let (message, annotations) = (&entry.message, &entry.annotations);
        let name = self.core.name_of(&message.contact)?;
        let line = history_line(message, name, &self.core.keyring.recovery.greeting);
        let mut item = TimelineItem::from(line);
        item.timer_s = entry.timer.map(|timer| timer.seconds);
        item.expires_at = entry.timer.and_then(|timer| timer.expires_at).map(|at| at.0);
        match &entry.content {
            Content::Text { .. } | Content::File(_) => {
                item.reply_to = entry.content.reply_to().map(|target| quote(&target, entry));
                if message.direction == Direction::Outgoing {
                    let until = changeable_until(&message.contact, message.sent_at);
                    item.changeable_until = Some(until.map_or(NO_DEADLINE, |until| until.0));
                }
            }
            Content::TimerChange(seconds) => {
                (item.kind, item.timer_s) = (ContentKind::Timer, Some(*seconds));
            }
            Content::Deleted => item.kind = ContentKind::Deleted,
            Content::Call => item.kind = ContentKind::Call,
            Content::Request(_) | Content::Unsupported => {}
        }
        if let Content::File(manifest) = &entry.content {
            (item.kind, item.message.text) = (ContentKind::File, Some(manifest.caption.clone()));
            item.file = Some(Box::new(self.render_file(entry, manifest)));
        }
        item.edited = annotations.edit.is_some() && entry.content != Content::Call;
        for (direction, reaction) in
            [("in", &annotations.their_reaction), ("out", &annotations.own_reaction)]
        {
            if let Some(reaction) = reaction.as_ref().filter(|reaction| !reaction.text.is_empty()) {
                item.reactions.push(ReactionLine::new(direction.to_owned(), reaction.text.clone()));
            }
        }
        item.action_state = entry.action_state.map(api_state);
        self.add_view(&mut item, entry)?;
        Ok(item)
    }

    pub(crate) fn conversation_lines(&mut self) -> Result<Vec<ConversationLine>, StoreError> {
        let mut settings: BTreeMap<_, _> = self.core.store.conversations()?.into_iter().collect();
        let mut lines = Vec::new();
        for last in self.core.store.newest_entries()? {
            let party = last.message.contact;
            let settings = settings.remove(&party).unwrap_or_default();
            if last.annotations.group.is_none() {
                lines.push(self.render_conversation(&party, settings, Some(&last))?);
            }
        }
        for (party, settings) in settings {
            // Nothing is left of an empty conversation with a former contact.
            if party == NOTE_TO_SELF || self.has_listed_contact(&party)? {
                lines.push(self.render_conversation(&party, settings, None)?);
            }
        }
        Ok(lines)
    }

    pub(crate) fn conversation_line(
        &mut self,
        party: &IdentityKey,
    ) -> Result<Box<ConversationLine>, StoreError> {
        let (store, party) = (&self.core.store, *party);
        let (settings, last) = (store.conversation(&party)?, store.newest_entry(&party)?);
        self.render_conversation(&party, settings, last.as_ref()).map(Box::new)
    }

    pub(crate) fn render_preview(
        &mut self,
        entry: &TimelineEntry,
    ) -> Result<TimelineItem, StoreError> {
        let mut item = self.render_item(entry)?;
        crate::markup::shorten(&mut item);
        // Only the evidence shows whether the recipient or a carrier has taken it.
        if item.message.peers.is_some() {
            item.message.evidence = self.evidence_lines(&entry.message)?;
        }
        Ok(item)
    }

    pub(crate) fn has_request_ended(&self, party: &IdentityKey) -> Result<bool, StoreError> {
        let contact = self.core.mesh.contact(party);
        let asked = contact.filter(|contact| contact.card.is_none() && contact.asking.is_none());
        let Some(id) = asked.and_then(|contact| contact.requested) else { return Ok(false) };
        Ok(self.core.store.outgoing(&id)?.is_none_or(|request| {
            matches!(
                DeliveryState::of(&request),
                DeliveryState::Cancelled | DeliveryState::NotConfirmed
            )
        }))
    }

    pub(crate) fn render_conversation(
        &mut self,
        party: &IdentityKey,
        settings: Conversation,
        last: Option<&TimelineEntry>,
    ) -> Result<ConversationLine, StoreError> {
        let mut line = ConversationLine::default();
        (line.identity, line.name) = (party.to_string(), self.core.name_of(party)?);
        if let Some(last) = last {
            line.last = Some(self.render_preview(last)?);
            let end = self.core.store.final_entry(&last.message)?;
            line.final_item = end.map(|end| self.render_preview(&end)).transpose()?;
        }
        line.pinned = settings.placement == Placement::Pinned;
        line.archived = settings.placement == Placement::Archived;
        line.deleted = settings.placement == Placement::Deleted;
        line.timer_s = settings.lifetime().unwrap_or(0);
        let support = self.core.mesh.action_support(party);
        line.web = self.uses_web_page(party);
        line.request_ended = self.has_request_ended(party)?;
        line.own_name = self.own_name_of(party);
        self.reported_support.insert(*party, (support, line.web));
        line.actions = match support {
            ActionSupport::Available => protocol::ActionSupport::Available,
            ActionSupport::OldVersion => protocol::ActionSupport::OldVersion,
            ActionSupport::NotAccepted => protocol::ActionSupport::NotAccepted,
            ActionSupport::NotAContact => protocol::ActionSupport::NotAContact,
        };
        if let Some(group) = self.core.groups.get(party) {
            line.timer_s = group.state().timer_s;
            if group.standing() == tortalk_groups::Standing::Member {
                line.actions = protocol::ActionSupport::Available;
            }
        }
        Ok(line)
    }

    /// Returns the change to report after a contact has changed, if it affects the conversation.
    pub(crate) fn support_change(&self, party: &IdentityKey) -> Option<Change> {
        let reported = self.reported_support.get(party).copied();
        let current = (self.core.mesh.action_support(party), self.uses_web_page(party));
        (reported.unwrap_or((ActionSupport::NotAContact, false)) != current)
            .then_some(Change::Conversation(*party))
    }

    /// Returns the name that a contact has chosen.
    pub(crate) fn own_name_of(&self, party: &IdentityKey) -> Option<String> {
        if let Some(card) = self.card_of(party) {
            return Some(card.display_name().to_owned());
        }
        // The stored card, because a blocked contact's name can be imitated too.
        let card = self.core.mesh.contact(party)?.card.as_deref()?;
        Some(Card::parse_trusted(card).ok()?.display_name().to_owned())
    }

    fn uses_web_page(&self, party: &IdentityKey) -> bool {
        self.card_of(party).is_some_and(|card| card.has_feature(tortalk_model::limits::FEATURE_WEB))
    }

    fn card_of(&self, party: &IdentityKey) -> Option<&Card> {
        self.core.mesh.file_peer(party).and_then(|peer| peer.card)
    }

    /// Emits the events for the changes of a committed transaction.
    pub(crate) fn emit_changes(&mut self, changes: Vec<Change>) {
        for change in changes {
            self.views.invalidate_all();
            match self.render_change(change) {
                Ok(Some(event)) => self.emit(event),
                Ok(None) => {}
                Err(error) => {
                    self.on_read_error(error);
                    self.emit(NodeEvent::Missed { count: 1 });
                }
            }
        }
    }

    /// Returns `None` if the message was deleted later in the same transaction.
    fn render_change(&mut self, change: Change) -> Result<Option<NodeEvent>, StoreError> {
        if let Change::Deleted(party, _) | Change::Conversation(party) | Change::Cleared(party) =
            change
            && self.core.store.is_group(&party)?
        {
            return self.render_group_change(&party, change).map(Some);
        }
        let (id, change) = match change {
            Change::Added(id) => (id, MessageChange::Added),
            Change::Edited(id) => (id, MessageChange::Edited),
            Change::Reacted(id, Party::Them) => {
                self.record_reaction(&id)?;
                (id, MessageChange::Reacted)
            }
            Change::Reacted(id, Party::Us) => (id, MessageChange::OwnReaction),
            Change::DeletedForEveryone(id) => (id, MessageChange::Deleted),
            Change::TimerStarted(id) => (id, MessageChange::TimerStarted),
            Change::Read(id) => (id, MessageChange::Read),
            Change::Confirmed(id) => (id, MessageChange::Delivery),
            Change::Deleted(party, id) => {
                let (identity, message_id) = (party.to_string(), id.to_string());
                return Ok(Some(NodeEvent::MessageDeleted { identity, message_id }));
            }
            Change::Conversation(party) => {
                let conversation = self.conversation_line(&party)?;
                return Ok(Some(NodeEvent::Conversation { conversation }));
            }
            Change::RequestDropped(identity) if !self.has_listed_contact(&identity)? => {
                return Ok(Some(NodeEvent::RequestRemoved { identity: identity.to_string() }));
            }
            Change::Cleared(party) => {
                return Ok(Some(NodeEvent::ConversationCleared { identity: party.to_string() }));
            }
            _ => return Ok(None),
        };
        Ok(self.item(&id)?.map(|item| item_event(change, item)))
    }

    /// Renders the new delivery state of a hidden message, if that is one of our actions.
    pub(crate) fn render_action_state(
        &mut self,
        action: &MessageId,
    ) -> Result<Option<NodeEvent>, StoreError> {
        let Some(target) = self.core.store.target_of(action)? else { return Ok(None) };
        let item = Box::new(self.render_item(&target)?);
        Ok(Some(NodeEvent::MessageChanged { change: MessageChange::ActionState, item }))
    }

    /// Answers the requests whose conversations are now cleared. `failure` is the error that has
    /// ended the clearing, if any.
    pub(crate) fn answer_clears(&mut self, failure: Option<&StoreError>) {
        for (party, responder) in core::mem::take(&mut self.clears) {
            match (self.core.store.is_clearing(&party).as_ref(), failure) {
                (Ok(false), _) => responder.respond(Ok(Response::Done {})),
                (Ok(true), None) => self.clears.push((party, responder)),
                (Err(error), _) | (_, Some(error)) => {
                    let message = format!(
                        "the conversation is only partly deleted; the next start continues: {error}"
                    );
                    responder.respond(Err(RequestError::new(ErrorKind::StoreFailed, message)));
                }
            }
        }
    }
}

/// The `changeable_until` of a text without a time limit: the largest integer that JavaScript
/// represents exactly.
pub(crate) const NO_DEADLINE: u64 = (1 << 53) - 1;

/// A group's message has an event of its own, which no older client knows.
pub(crate) fn item_event(change: MessageChange, item: TimelineItem) -> NodeEvent {
    let item = Box::new(item);
    match item.author {
        Some(_) => NodeEvent::GroupItem { change, item },
        None => NodeEvent::MessageChanged { change, item },
    }
}

fn quote(target: &MessageId, entry: &TimelineEntry) -> Quote {
    let mut quote = Quote::default();
    quote.message_id = entry.quote.as_ref().map_or(*target, |found| found.message_id).to_string();
    if let Some(found) = &entry.quote {
        quote.row = Some(found.row);
        quote.direction = Some(crate::render::direction_name(found.direction).to_owned());
        quote.text = found.content.text().map(preview);
        if let Content::File(manifest) = &found.content {
            quote.file_name = Some(tortalk_files::name::sanitize(&manifest.name));
            quote.file = Some(Box::new(crate::files::describe(manifest)));
        }
    }
    quote
}

pub(crate) fn preview(text: &str) -> String {
    text.chars().take(PREVIEW_CHARS_MAX).collect()
}

pub(crate) fn refused(kind: ErrorKind, message: &str) -> PlanError {
    PlanError::Refused(RequestError::new(kind, message))
}

pub(crate) fn no_such_message() -> PlanError {
    refused(ErrorKind::NoSuchMessage, "no such message: `history` shows the ids")
}
