//! Handling of the node's events about messages and conversations.
//!
//! The text of a message is held in several places: the loaded range, quotes, the chat list, search
//! results, the gallery, the delivery details, the composer and a notification. `update_item` and
//! `forget_message` reach all of them, so that deleted text stays nowhere.

use tortalk_node::control::protocol::{
    ContentKind, ConversationLine, MessageChange, MessageLine, Quote, Request, TimelineItem,
};

use super::{Dialog, Effect, LoadState, Person, PersonId, RequestTag, State};

impl State {
    pub(super) fn on_message_received(&mut self, message: MessageLine) -> Vec<Effect> {
        let who = PersonId::new(&message.identity);
        let (notifies, may_notify) = (self.should_notify(&who), self.may_notify(&who));
        // Behind a dialog, it will be read without the conversation being opened again.
        if notifies && self.open_chat() == Some(&who) {
            self.arrivals.notified = Some((who.clone(), message.message_id.clone()));
        }
        // A request can arrive together with its contact line, which counts it as unread already.
        let mut orders = if message.request { self.request_contact(&who) } else { Vec::new() };
        match self.people.get_mut(&who) {
            Some(person) => {
                person.unread += u64::from(message.read == Some(false));
                if notifies {
                    orders.push(Effect::Notify {
                        who: who.clone(),
                        name: person.name.clone(),
                        text: message.text.clone().unwrap_or_default(),
                        message_id: message.message_id.clone(),
                    });
                } else if may_notify {
                    self.arrivals.pending.push((who.clone(), message.message_id.clone()));
                }
                orders.extend(person.chat.add(message.into()).then(|| request_conversation(&who)));
                (person.chat.archived, person.chat.deleted) = (false, false);
                orders.push(request_unread(who.clone()));
            }
            None => orders.extend(self.request_contact(&who)),
        }
        if self.threads.contains_key(&who) {
            orders.extend(self.catch_up(&who));
        }
        orders.extend(self.refresh_search(&who));
        orders
    }

    /// Fetches an outgoing message that this or another client, or the node itself, has sent.
    pub(super) fn fetch_if_unknown(&mut self, who: &PersonId, id: &str) -> Vec<Effect> {
        let last = self.person(who).and_then(|person| person.chat.last.as_ref());
        let in_thread = self.threads.get(who).map(|thread| thread.find(id).is_some());
        if in_thread.unwrap_or_else(|| last.is_some_and(|last| last.message.message_id == id)) {
            return Vec::new();
        }
        let mut orders = match self.person(who) {
            Some(_) => vec![request_conversation(who)],
            None => self.request_contact(who),
        };
        if in_thread.is_some() {
            orders.extend(self.catch_up(who));
        }
        orders.extend(self.refresh_search(who));
        orders
    }

    pub(super) fn on_delivery_state(
        &mut self,
        who: &PersonId,
        id: &str,
        state: &str,
        peers: Option<u32>,
    ) -> Vec<Effect> {
        self.for_each_item(who, |item| {
            if item.message.message_id == id {
                (item.message.state, item.message.peers) = (Some(state.to_owned()), peers);
            }
        });
        let open = self.evidence.as_ref().is_some_and(|message| message.message_id == id);
        let mut orders = Vec::from_iter(open.then(|| request_evidence(id.to_owned())));
        // The list's icon is part of the view.
        let preview = self.person(who).and_then(|person| person.chat.preview());
        if preview.is_some_and(|item| {
            item.message.message_id == id && (item.view.is_some() || peers.is_some())
        }) {
            orders.push(self.request_message_view(id.to_owned()));
        }
        orders
    }

    pub(super) fn on_message_changed(
        &mut self,
        change: MessageChange,
        item: &TimelineItem,
    ) -> Vec<Effect> {
        let (who, id) = (PersonId::new(&item.message.identity), &item.message.message_id);
        let known = self.threads.get(&who).and_then(|thread| thread.find(id));
        let was_read_here = known.is_some_and(|known| known.message.read == Some(true));
        self.update_item(&who, item);
        let revise =
            |text| Effect::ReviseNotification { who: who.clone(), message_id: id.clone(), text };
        let is_incoming = !item.is_mine();
        let is_new = change == MessageChange::Added;
        let held = is_new.then(|| self.release_from_album(&who, item)).flatten();
        if is_new || change == MessageChange::Edited {
            self.files.refresh_gallery(&who);
        }
        let effects = match change {
            // The notification for a file was shown before its description arrived.
            MessageChange::Added if is_incoming && item.file.is_some() => {
                let notification = revise(Some(item.message.text.clone().unwrap_or_default()));
                self.on_item_added(&who, item).into_iter().chain([notification]).collect()
            }
            MessageChange::Added => self.on_item_added(&who, item),
            MessageChange::Read if was_read_here => Vec::new(),
            MessageChange::Deleted | MessageChange::Read => {
                [revise(None)].into_iter().chain(self.refresh_unread(&who)).collect()
            }
            MessageChange::Edited => {
                // The new text may match the search, or no longer match it.
                let notification = is_incoming.then(|| revise(item.message.text.clone()));
                notification.into_iter().chain(self.request_search()).collect()
            }
            MessageChange::Reacted if !is_incoming => {
                match item.view().reaction_of(|author| !author.is_me) {
                    Some(emoji) => self.notify_of_reaction(&who, id, emoji),
                    None => vec![revise(None)],
                }
            }
            _ => Vec::new(),
        };
        held.into_iter().chain(effects).collect()
    }

    pub(super) fn on_message_deleted(&mut self, who: &PersonId, id: &str) -> Vec<Effect> {
        let was_last = self.forget_message(who, id);
        let message_id = id.to_owned();
        let mut orders =
            vec![Effect::ReviseNotification { who: who.clone(), message_id, text: None }];
        orders.extend(was_last.then(|| request_conversation(who)));
        orders.extend(self.refresh_unread(who));
        // An empty range has no row from which to page.
        let is_stranded = self.threads.get(who).is_some_and(|thread| {
            let is_whole =
                (thread.older, thread.newer) == (LoadState::Complete, LoadState::Complete);
            thread.messages.is_empty() && thread.loaded_up_to.is_some() && !is_whole
        });
        if is_stranded {
            orders.extend(self.load_latest(who));
        }
        orders
    }

    pub(super) fn on_conversation_cleared(&mut self, who: &PersonId) -> Vec<Effect> {
        self.forget_messages(who);
        let mut orders = vec![Effect::WithdrawNotification(who.clone()), request_conversation(who)];
        orders.extend(self.refresh_unread(who));
        orders.extend(self.request_search());
        if self.threads.contains_key(who) {
            orders.extend(self.load_latest(who));
        }
        orders
    }

    pub(super) fn on_conversation(&mut self, line: ConversationLine) {
        if let Some(person) = self.person_mut(&PersonId::new(&line.identity)) {
            person.chat = line.into();
        }
    }

    /// Reloads all messages after missed events, any of which may have been a deletion.
    pub(super) fn reload_messages(&mut self) -> Vec<Effect> {
        self.files.forget_content();
        let open = self.open_chat().cloned();
        self.threads.retain(|who, _| Some(who) == open.as_ref());
        let mut orders = open.map(|who| self.load_latest(&who)).unwrap_or_default();
        orders.extend(self.request_search());
        let in_composer = self
            .composing
            .iter()
            .flat_map(|(who, composing)| composing.target_ids().map(move |id| (who, id)));
        let unread = self.people.values().filter(|person| person.unread > 0);
        let notified = unread.filter_map(|person| {
            Some((&person.id, person.chat.last.as_ref()?.message.message_id.as_str()))
        });
        orders.extend(in_composer.chain(notified).map(|(who, id)| {
            let tag = RequestTag::Recheck(who.clone(), id.to_owned());
            Effect::Request(Request::Item { id: id.to_owned() }, tag)
        }));
        orders
    }

    /// Applies the current state of a message whose events may have been missed.
    pub(super) fn on_rechecked(&mut self, item: &TimelineItem) -> Vec<Effect> {
        // A reply that was resumed from the notes has no quote yet.
        self.update_item(&PersonId::new(&item.message.identity), item);
        let change = match item.kind {
            ContentKind::Deleted => MessageChange::Deleted,
            _ if item.edited => MessageChange::Edited,
            _ => return Vec::new(),
        };
        self.on_message_changed(change, item)
    }

    /// Requests the settings of the conversation in view, which the list omits while it is empty.
    pub(super) fn request_open_conversation(&self) -> Option<Effect> {
        self.open_chat().map(request_conversation)
    }

    /// Replaces every copy of a message, and updates the quotes of it.
    fn update_item(&mut self, who: &PersonId, new: &TimelineItem) {
        let (id, quote) = (&new.message.message_id, new.quote());
        self.files.on_item_changed(new);
        self.for_each_item(who, |item| {
            if item.message.message_id == *id {
                // Events carry no evidence, and the carriers are fetched only once.
                let evidence = std::mem::take(&mut item.message.evidence);
                // The node may not have seen our mark-as-read yet.
                let read = item.message.read.max(new.message.read);
                *item = new.clone();
                (item.message.evidence, item.message.read) = (evidence, read);
            }
            if let Some(known) = item.reply_to.as_mut().filter(|known| known.message_id == *id) {
                known.clone_from(&quote);
            }
        });
        if let Some(details) = self.evidence.as_mut().filter(|details| details.message_id == *id) {
            details.text.clone_from(&new.message.text);
        }
        if let Some(composing) = self.composing.get_mut(who)
            && composing.reply.as_ref().is_some_and(|reply| reply.message_id == *id)
        {
            (composing.reply, composing.reply_author) = (Some(quote), new.view().author.clone());
        }
        let edit = self.composing.get_mut(who).and_then(|composing| composing.edit.as_mut());
        if let Some(edit) = edit.filter(|edit| edit.message_id == *id) {
            edit.original = new.message.text.clone().unwrap_or_default();
        }
        if new.kind == ContentKind::Deleted {
            self.release_message(who, id);
        }
    }

    fn on_item_added(&mut self, who: &PersonId, item: &TimelineItem) -> Vec<Effect> {
        let Some(person) = self.person_mut(who) else { return self.request_contact(who) };
        let may_be_above = person.chat.add(item.clone());
        (person.chat.archived, person.chat.deleted) = (false, false);
        let mut orders = Vec::from_iter(may_be_above.then(|| request_conversation(who)));
        // No `received` event has counted a timer change or a marker.
        if item.message.read == Some(false) && item.kind != ContentKind::Text {
            orders.push(request_unread(who.clone()));
        }
        let id = &item.message.message_id;
        if self.threads.get(who).is_some_and(|thread| thread.find(id).is_none()) {
            orders.extend(self.catch_up(who));
        }
        orders.extend(self.refresh_search(who));
        orders
    }

    /// Removes every copy of a message. Returns true if it was the conversation's newest.
    fn forget_message(&mut self, who: &PersonId, id: &str) -> bool {
        if let Some(thread) = self.threads.get_mut(who) {
            thread.remove(id);
        }
        self.for_each_item(who, |item| {
            if let Some(quote) = item.reply_to.as_mut().filter(|quote| quote.message_id == id) {
                *quote = Quote::default();
                id.clone_into(&mut quote.message_id);
            }
        });
        self.release_message(who, id);
        if let Some(selection) = &mut self.selection {
            selection.remove(id);
        }
        let Some(person) = self.person_mut(who) else { return false };
        let was_final =
            person.chat.final_item.take_if(|end| end.message.message_id == id).is_some();
        let Some(last) = person.chat.last.take_if(|last| last.message.message_id == id) else {
            return was_final;
        };
        person.chat.placeholder_at = Some(last.message.stored_at);
        true
    }

    /// Ends whatever needs the text of a message that no longer has one.
    fn release_message(&mut self, who: &PersonId, id: &str) {
        *self.deletions.entry(who.clone()).or_default() += 1;
        self.files.forget_message(id);
        self.close_file_dialog(id);
        if let Some(hits) = &mut self.search.hits {
            hits.retain(|hit| hit.message.message_id != id);
        }
        self.evidence.take_if(|details| details.message_id == id);
        if let Some(composing) = self.composing.get_mut(who) {
            composing.reply.take_if(|reply| reply.message_id == id);
            let was_edited = composing.edit.take_if(|edit| edit.message_id == id).is_some();
            if was_edited && self.open_chat() == Some(who) {
                self.dialog.get_or_insert(Dialog::Interrupted("chat-interrupted-message"));
            }
        }
        if let Some(Dialog::Forward(ids) | Dialog::DeleteMessages(_, ids, _)) = &mut self.dialog {
            ids.retain(|other| other != id);
            if ids.is_empty() {
                self.dialog = Some(Dialog::Interrupted("chat-interrupted-message"));
            }
        }
    }

    /// Removes every copy of a conversation's messages.
    pub(super) fn forget_messages(&mut self, who: &PersonId) {
        *self.deletions.entry(who.clone()).or_default() += 1;
        self.files.forget_messages(who);
        if let Some(thread) = self.threads.get_mut(who) {
            thread.clear();
        }
        if let Some(hits) = &mut self.search.hits {
            hits.retain(|hit| hit.message.identity != who.as_str());
        }
        self.evidence.take_if(|details| details.identity == who.as_str());
        let was_editing = self.composing.remove(who).is_some_and(|ended| ended.edit.is_some());
        if self.open_chat() == Some(who) {
            self.selection = None;
            let is_about_messages =
                |open: &mut Dialog| matches!(open, Dialog::Forward(_) | Dialog::DeleteMessages(..));
            if self.dialog.take_if(is_about_messages).is_some() || was_editing {
                self.dialog.get_or_insert(Dialog::Interrupted("chat-interrupted-message"));
            }
        }
        if let Some(person) = self.person_mut(who) {
            person.chat.final_item = None;
            person.chat.placeholder_at = person.chat.last.take().map(|last| last.message.stored_at);
        }
    }

    /// Returns a count that changes whenever a message of this chat is deleted.
    pub fn deletions_in(&self, who: &PersonId) -> u64 {
        self.deletions.get(who).copied().unwrap_or(0)
    }

    /// Visits every item of a conversation that is held in memory.
    pub(super) fn for_each_item(
        &mut self,
        who: &PersonId,
        mut visit: impl FnMut(&mut TimelineItem),
    ) {
        self.threads
            .get_mut(who)
            .into_iter()
            .flat_map(|thread| thread.items_mut())
            .for_each(&mut visit);
        let hits = self.search.hits.iter_mut().flatten();
        hits.filter(|hit| hit.message.identity == who.as_str()).for_each(&mut visit);
        let gallery = self.files.gallery.iter_mut().filter(|gallery| gallery.who == *who);
        gallery.flat_map(|gallery| &mut gallery.items).for_each(&mut visit);
        if let Some(Person { chat, .. }) = self.person_mut(who) {
            chat.last.iter_mut().chain(&mut chat.final_item).for_each(|item| visit(item));
        }
    }

    /// Requests the unread count, if a deletion can have lowered it.
    fn refresh_unread(&self, who: &PersonId) -> Option<Effect> {
        self.people.get(who).filter(|person| person.unread > 0).map(|_| request_unread(who.clone()))
    }

    pub(super) fn should_notify(&self, who: &PersonId) -> bool {
        let seen = self.is_attended && self.dialog.is_none() && self.open_chat() == Some(who);
        !seen && self.may_notify(who)
    }

    fn may_notify(&self, who: &PersonId) -> bool {
        self.knows_muted() && !self.notes.is_muted(who)
    }

    /// A chat has one notification, so a reaction does not displace that of an unread message.
    fn notify_of_reaction(&self, who: &PersonId, id: &str, emoji: &str) -> Vec<Effect> {
        let person = self.people.get(who).filter(|person| person.unread == 0);
        let effect =
            person.filter(|_| self.should_notify(who)).map(|person| Effect::NotifyReaction {
                who: who.clone(),
                name: person.name.clone(),
                emoji: emoji.to_owned(),
                message_id: id.to_owned(),
            });
        effect.into_iter().collect()
    }
}

/// Requests the node's unread count. The local count drifts when a contact line and the messages
/// that it already includes arrive together, or when a contact line overtakes a mark-as-read.
pub(super) fn request_unread(who: PersonId) -> Effect {
    Effect::Request(Request::Contact { who: who.as_str().to_owned() }, RequestTag::Unread(who))
}

pub(super) fn request_conversation(who: &PersonId) -> Effect {
    Effect::Request(Request::Conversation { who: who.selector() }, RequestTag::Chats)
}

pub(super) fn request_evidence(id: String) -> Effect {
    Effect::Request(Request::Item { id: id.clone() }, RequestTag::Evidence(id))
}
