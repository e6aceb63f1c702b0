//! Handling of the node's responses to requests, and of its refusals.

use std::time::{SystemTime, UNIX_EPOCH};

use tortalk_node::control::protocol::{
    ContactLine, ErrorKind, Request, Response, Safety, SettingsLine,
};

use super::actions::set_setting;
use super::retries::Operation;
use super::timeline::{request_conversation, request_evidence, request_unread};
use super::{
    Action, Dialog, Effect, NearbyPeer, Notes, NoticeScope, Page, PersonId, RequestFailure,
    RequestTag, State, Unsent, direct_links,
};
use crate::notice_text::NoticeText;

/// The number of polls for which a replaced invite waits until a relay has registered its mailbox.
const INVITE_RETRIES: u8 = 5;

impl State {
    pub(super) fn on_response(&mut self, why: RequestTag, response: Response) -> Vec<Effect> {
        match (why, response) {
            (RequestTag::Status, Response::Status(status)) => {
                self.me.name.clone_from(&status.name);
                self.me.id = PersonId::new(&status.identity);
                match &status.store_failed {
                    Some(line) => self.show_error(
                        NoticeScope::Store,
                        NoticeText::rejected(ErrorKind::StoreFailed, line),
                    ),
                    None => self.drop_notice(&NoticeScope::Store),
                }
                // The value in effect differs from the file's if the file could not be written.
                if let Some(settings) = &mut self.settings {
                    settings.visibility = status.visibility;
                }
                // This covers a missed `store_works` event.
                let retries = status.store_failed.is_none().then(|| self.retry_reads());
                self.status = Some(status);
                return retries.unwrap_or_default();
            }
            (RequestTag::SettingsPoll, Response::Settings(mut settings)) => {
                if let Some(status) = &self.status {
                    settings.visibility = status.visibility;
                }
                self.settings = Some(settings);
            }
            (RequestTag::Contacts, Response::Contacts { contacts }) => {
                let here: Vec<PersonId> =
                    contacts.iter().map(|line| self.upsert_contact(line)).collect();
                self.people.retain(|who, _| here.contains(who) || self.groups.contains_key(who));
                // Only now, because the preview of a contact who is not known yet is dropped.
                let chats = Effect::Request(Request::Conversations, RequestTag::Chats);
                let in_view = self
                    .request_contact_relays()
                    .into_iter()
                    .chain(self.request_open_conversation());
                let mut effects: Vec<_> = [chats].into_iter().chain(in_view).collect();
                effects.extend(self.follow_key_changes());
                effects.extend(self.reopen_chat_after_unlock());
                return effects;
            }
            (RequestTag::Successor(before), Response::Contact { contact }) => {
                self.on_successor(&before, Some(PersonId::new(&contact.identity)));
            }
            (RequestTag::View(who), Response::ChatView(view)) => {
                return self.on_view(who, *view);
            }
            (RequestTag::ContactRelays(who), Response::ContactRelays { relays }) => {
                self.contact_relays = Some((who, relays));
            }
            (RequestTag::DirectLinks, Response::DirectLinks { links }) => {
                return self.on_direct_links(links);
            }
            (RequestTag::DirectLinks, Response::DirectLink { link }) => {
                return self.on_direct_link(link);
            }
            (RequestTag::Problems, Response::Problems { problems }) => self.on_problems(&problems),
            (RequestTag::Chats, Response::Conversations { conversations }) => {
                conversations.into_iter().for_each(|line| self.on_conversation(line));
            }
            (RequestTag::Chats, Response::Conversation { conversation }) => {
                self.on_conversation(*conversation);
            }
            (RequestTag::Quoted(who), Response::Item { item })
                if self.open_chat() == Some(&who) =>
            {
                return self.load_around(&who, item.message.row, Some(*item));
            }
            (RequestTag::Recheck(..), Response::Item { item }) => return self.on_rechecked(&item),
            (RequestTag::Requests, Response::Requests { requests }) => self.requests = requests,
            (RequestTag::Nearby, Response::Nearby { people }) => {
                let strangers = people.iter().filter(|line| line.contact.is_none());
                self.nearby = strangers
                    .map(|line| (PersonId::new(&line.identity), NearbyPeer::from_line(line)))
                    .collect();
            }
            (RequestTag::Address, Response::Address(address)) => {
                let me = &mut self.me;
                if address.relays.is_empty() && me.invite_retries > 0 {
                    me.invite_retries -= 1;
                    me.invite.clear();
                } else {
                    me.invite_is_lan_only = address.relays.is_empty();
                    (me.invite, me.invite_retries) = (address.address, 0);
                }
            }
            (RequestTag::InviteRenewed, response @ Response::Address(_)) => {
                if !self.me.invite_is_lan_only {
                    self.me.invite_retries = INVITE_RETRIES;
                }
                self.on_response(RequestTag::Address, response);
                // The new invite is shown, ready to be shared.
                if self.dialog == Some(Dialog::RenewInvite) {
                    return self.handle_action(Action::OpenDialog(Dialog::Add));
                }
            }
            (RequestTag::SaveNotes, _) => self.on_notes_saved(),
            (RequestTag::LoadNotes, Response::Kept { text }) => {
                return self.on_notes_loaded(text.as_deref().map(Notes::parse).unwrap_or_default());
            }
            (RequestTag::Page(who, toward, asked, _), Response::Timeline { items }) => {
                self.drop_error_of(Operation::LoadMessages);
                self.threads.entry(who.clone()).or_default().finish_jump();
                let effects = self.on_page(&who, toward, asked, items);
                return effects.into_iter().chain(self.check_copies()).collect();
            }
            (RequestTag::UnreadPage(who, left), Response::Timeline { items }) => {
                return self.on_unread_page(&who, left, &items);
            }
            (RequestTag::Evidence(id), response) => return self.on_delivery_details(id, response),
            (RequestTag::MessageView(id), Response::Item { item }) => {
                self.on_message_view(&id, Some(&item))
            }
            (_, Response::ChatList { chats }) => return self.on_chat_list(Some(chats)),
            (RequestTag::SafetyNumber(who), Response::SafetyNumber(number)) => {
                self.safety_number = Some((who, number.number));
            }
            (RequestTag::Search(words), Response::Timeline { items }) => {
                return self.on_search_results(&words, items);
            }
            (why, response) => return self.on_mutation_response(why, response),
        }
        Vec::new()
    }

    /// Handles responses to mutating requests.
    fn on_mutation_response(&mut self, why: RequestTag, response: Response) -> Vec<Effect> {
        match (why, response) {
            (RequestTag::Settings, Response::Settings(settings)) => {
                return self.on_settings(settings);
            }
            (RequestTag::Safety | RequestTag::RoutesChanged, Response::Safety(safety)) => {
                self.safety = safety
            }
            // An event may have overtaken this response, whereas a query is repeated in that case.
            (RequestTag::DirectLinkChanged(who), _) => {
                return vec![direct_links::request_one(&who)];
            }
            (_, Response::Routes(line)) => self.routes.line = line,
            (_, Response::Groups { groups, requested, invitable }) => {
                return self.on_groups(
                    groups,
                    super::groups::Lists { requested, invitable, is_loaded: true },
                );
            }
            (RequestTag::JoinRequested, _) => {
                let mut effects = self.handle_action(Action::CloseDialog);
                effects.extend(self.handle_action(Action::Navigate(Page::JoinRequests)));
                return effects;
            }
            (_, Response::Group(line)) => {
                let who = self.on_group(*line);
                return self.handle_action(Action::Navigate(Page::Chat(who)));
            }
            (_, Response::Phones(line)) => self.phones = *line,
            (_, Response::RelayOperators { operators }) => self.relay_operators = operators,
            (_, Response::UnsavedSettings { unsaved }) => self.settings_unsaved = unsaved,
            (RequestTag::SafetyToggled(_), Response::Safety(safety)) => {
                self.safety = safety;
                return vec![Effect::Request(Request::Settings, RequestTag::Settings)];
            }
            (RequestTag::Settings, Response::Done {}) => {
                return vec![
                    Effect::Request(Request::Settings, RequestTag::Settings),
                    Effect::Request(Request::Status, RequestTag::Status),
                ];
            }
            (RequestTag::Sent(to, ..), Response::Queued(_)) => {
                self.texts_in_flight = self.texts_in_flight.saturating_sub(1);
                self.drop_notice(&NoticeScope::Chat(to.clone()));
                return self.catch_up(&to).into_iter().chain(self.refresh_search(&to)).collect();
            }
            (RequestTag::Forwarded(to), _) => {
                self.confirm_forward(&to);
                let in_view = self.threads.contains_key(&to).then(|| self.catch_up(&to));
                return in_view.into_iter().flatten().chain([request_conversation(&to)]).collect();
            }
            (RequestTag::Edited(who, _), _) => self.drop_notice(&NoticeScope::Chat(who)),
            (RequestTag::ConversationCleared(who), _) => {
                self.notes.discard_unsent_to(&who);
                return self.write_notes().into_iter().collect();
            }
            (RequestTag::ConversationDeleted(who), _) => return self.on_conversation_deleted(&who),
            (RequestTag::Added, Response::Contact { contact }) => return self.on_added(&contact),
            (RequestTag::Greeted, Response::Contact { contact }) => {
                self.set_draft(&PersonId::new(&contact.identity), String::new());
                return self.on_added(&contact);
            }
            (RequestTag::Reconnected, Response::Contact { contact }) => {
                let orders = self.on_added(&contact);
                // A notice about an adopted relay matters more.
                if self.notice.is_none() {
                    self.announce(NoticeText::Message("people-add-reconnected"));
                }
                return orders;
            }
            (RequestTag::Changed(_), Response::Contact { contact }) => {
                let (differs, blocked) = (!contact.verified, contact.standing == "blocked");
                let who = self.upsert_contact(&contact);
                // If the numbers differ, the dialog stays open to explain what to do.
                if self.dialog != Some(Dialog::Verify(who.clone())) || !differs || blocked {
                    self.dialog = None;
                }
                // The node refuses this request for a blocked contact.
                return self.request_file_limits(&who).filter(|_| !blocked).into_iter().collect();
            }
            (RequestTag::Changed(who), Response::Done {}) => {
                self.on_contact_removed(&who);
                self.dialog = None;
            }
            (RequestTag::LastRead(who, _), Response::Done {}) => return vec![request_unread(who)],
            (RequestTag::Unread(who), Response::Contact { contact }) => {
                if let Some(person) = self.people.get_mut(&who) {
                    person.unread = contact.unread;
                }
            }
            (RequestTag::Person(who), Response::Contact { contact }) => {
                self.pending_lookups.remove(&who);
                // The node also describes a contact's former key as blocked, but does not list it.
                if contact.standing == "blocked" && self.person(&who).is_none() {
                    return vec![Effect::Request(Request::Contacts, RequestTag::Contacts)];
                }
                self.upsert_contact(&contact);
                return vec![request_conversation(&who)];
            }
            (RequestTag::Ignored(who), _) => {
                self.requests.retain(|request| request.identity != who.as_str());
                if self.page == Page::Request(who) {
                    self.page = Page::Empty;
                }
            }
            _ => {}
        }
        Vec::new()
    }

    fn on_added(&mut self, contact: &ContactLine) -> Vec<Effect> {
        let who = self.upsert_contact(contact);
        let mut orders = vec![Effect::Request(Request::Requests, RequestTag::Requests)];
        // If several invites were dropped, the dialog moves on to the next one.
        if self.dialog != Some(Dialog::Add) || !self.next_dropped_invite() {
            self.dialog = None;
            orders.extend(self.reset_scan());
            orders.extend(self.handle_action(Action::Navigate(Page::Chat(who))));
        }
        orders
    }

    fn on_settings(&mut self, settings: Box<SettingsLine>) -> Vec<Effect> {
        self.settings = Some(settings);
        vec![
            Effect::Request(Request::Status, RequestTag::Status),
            Effect::Request(Request::Safety, RequestTag::Safety),
        ]
    }

    /// Infers the Safety status of a node that predates the request from the settings in effect.
    fn legacy_safety(&self) -> Safety {
        let settings = self.settings.as_ref();
        let wanted = settings.is_some_and(|settings| settings.safety_mode);
        let on = wanted && settings.is_some_and(|settings| !settings.restart);
        Safety { on, switching: wanted != on, ..Safety::default() }
    }

    fn on_delivery_details(&mut self, id: String, response: Response) -> Vec<Effect> {
        match response {
            Response::Item { item } => {
                let message = Box::new(item.message);
                (self.readers, self.protection) = (item.readers, item.protection);
                if item.author.is_some() {
                    self.evidence = Some(message);
                    return Vec::new();
                }
                let who = PersonId::new(&message.identity);
                let (state, peers) = (message.state.clone().unwrap_or_default(), message.peers);
                self.evidence = None;
                self.on_delivery_state(&who, &id, &state, peers);
                self.evidence = Some(message);
                Vec::new()
            }
            // The message was cancelled: fetch its current state.
            _ => vec![request_evidence(id)],
        }
    }

    pub(super) fn on_request_error(
        &mut self,
        why: RequestTag,
        refusal: RequestFailure,
    ) -> Vec<Effect> {
        match why {
            RequestTag::Successor(who) => self.on_successor(&who, None),
            RequestTag::Sent(mut to, text, reply_to) => {
                self.texts_in_flight = self.texts_in_flight.saturating_sub(1);
                self.follow_successor(&mut to);
                let (to, at) = (to.as_str().to_owned(), now());
                let (why, kind) = (refusal.line, Some(refusal.kind));
                // A retry could never quote a message that is gone.
                let reply_to = reply_to.filter(|_| refusal.kind != ErrorKind::NoSuchMessage);
                self.notes.unsent.push(Unsent { to, text, reply_to, at, why, kind });
                self.notes.changed = true;
            }
            RequestTag::Page(who, toward, ..) => {
                if let Some(thread) = self.threads.get_mut(&who) {
                    thread.cancel_jump();
                    thread.on_request_failed(toward);
                }
                self.show_error(NoticeScope::Chat(who), refusal.into());
                self.attempts.failed = Some(Operation::LoadMessages);
            }
            RequestTag::DirectLinkChanged(who) => {
                return self.on_direct_link_rejected(&who, refusal);
            }
            RequestTag::Edited(mut who, edit) => {
                self.follow_successor(&mut who);
                self.on_edit_rejected(who, edit, refusal);
            }
            RequestTag::Recheck(who, id) if refusal.kind == ErrorKind::NoSuchMessage => {
                return self.on_message_deleted(&who, &id);
            }
            RequestTag::MessageAction(who) | RequestTag::Quoted(who) => {
                self.show_error(NoticeScope::Chat(who), refusal.into());
            }
            // The conversation need not be in view.
            RequestTag::Forwarded(_)
            | RequestTag::UnreadPage(..)
            | RequestTag::ConversationChanged
            | RequestTag::GroupChanged
            | RequestTag::ConversationCleared(_)
            | RequestTag::ConversationDeleted(_) => {
                self.show_error(NoticeScope::App, refusal.into())
            }
            RequestTag::Person(who) => {
                self.pending_lookups.remove(&who);
            }
            RequestTag::JoinRequested => self.show_error(NoticeScope::Dialog, refusal.into()),
            RequestTag::Search(query) => return self.on_search_results(&query, Vec::new()),
            RequestTag::Changed(who) if self.dialog.is_none() => {
                self.show_error(NoticeScope::Chat(who), refusal.into());
            }
            RequestTag::Read(who, id) | RequestTag::LastRead(who, id)
                if refusal.kind == ErrorKind::StoreFailed =>
            {
                self.unsaved_reads.entry(who).or_default().insert(id);
            }
            RequestTag::View(who) => {
                return self.on_view(who.clone(), tortalk_client::views::failed(who.as_str()));
            }
            RequestTag::ChatList(_) if refusal.kind == ErrorKind::BadRequest => {
                self.list = Default::default()
            }
            RequestTag::ChatList(_) => return self.on_chat_list(None),
            RequestTag::MessageView(id) => self.on_message_view(&id, None),
            RequestTag::LoadNotes => return self.on_notes_not_loaded(refusal),
            RequestTag::SaveNotes | RequestTag::SaveNotesAfter(_) => {
                self.on_notes_not_saved(refusal.kind)
            }
            RequestTag::Safety if refusal.kind == ErrorKind::BadRequest => {
                self.node_predates_safety = true;
                *self.safety = self.legacy_safety();
            }
            // Older nodes expose this as a setting instead.
            RequestTag::SafetyToggled(on) if refusal.kind == ErrorKind::BadRequest => {
                return set_setting("server.safety_mode", on.into(), RequestTag::Settings);
            }
            RequestTag::SafetyToggled(_) | RequestTag::RoutesChanged => {
                let orders = self.handle_action(Action::Navigate(Page::Safety));
                self.show_error(NoticeScope::Page, refusal.into());
                return orders;
            }
            // Older nodes do not support these requests; do without the data.
            RequestTag::Chats
            | RequestTag::Recheck(..)
            | RequestTag::ContactRelays(_)
            | RequestTag::Problems
            | RequestTag::Read(..)
            | RequestTag::LastRead(..)
            | RequestTag::Unread(_)
            | RequestTag::Status
            | RequestTag::SettingsPoll
            | RequestTag::Phones
            | RequestTag::DirectLinks
            | RequestTag::Safety => {}
            RequestTag::Added if !matches!(self.dialog, Some(Dialog::Add)) => {
                self.show_error(NoticeScope::Page, refusal.into());
            }
            _ => {
                let about =
                    if self.dialog.is_some() { NoticeScope::Dialog } else { NoticeScope::Page };
                self.show_error(about, refusal.into());
            }
        }
        Vec::new()
    }
}

/// Returns the Unix time in milliseconds. An unsent message has no timestamp from the node.
fn now() -> u64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}
