//! Handling of the node's responses to requests, and of its refusals.

use std::time::{SystemTime, UNIX_EPOCH};

use tortalk_node::control::protocol::{ErrorKind, Request, Response, SettingsLine};

use super::{
    Action, ConversationAction, Dialog, Effect, Notes, NoticeScope, Page, PersonId, RequestFailure,
    RequestTag, State, Unsent, direct_links,
};
use crate::notice_text::NoticeText;

/// Requests the settings that the response to `settings` lacks.
const REQUEST_VALUES: Effect = Effect::Request(Request::SettingValues, RequestTag::SettingsPoll);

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
                return vec![REQUEST_VALUES];
            }
            (_, Response::SettingValues { values }) => {
                let value = values.get("files.auto_download");
                self.files.auto_download = value.and_then(serde_json::Value::as_bool);
                self.setting_values = values.into_iter().collect();
            }
            (RequestTag::Call, response) => self.on_call_response(response),
            (_, Response::ChatList { chats }) => return self.on_chat_list(Ok(chats)),
            (RequestTag::Successor(before), Response::Contact { contact }) => {
                self.on_successor(&before, Some(PersonId::new(&contact.identity)));
            }
            (RequestTag::View(who), Response::ChatView(view)) => {
                return self.on_view(who, *view);
            }
            (RequestTag::ContactRelays(who), Response::ContactRelays { relays }) => {
                self.views.relays = Some((who, relays));
            }
            (RequestTag::DirectLinks, Response::DirectLinks { links }) => {
                return self.on_direct_links(links);
            }
            (RequestTag::DirectLinks, Response::DirectLink { link }) => {
                return self.on_direct_link(link);
            }
            (RequestTag::Quoted(who), Response::Item { item })
                if self.open_chat() == Some(&who) =>
            {
                return Vec::from_iter(self.load_around(&who, item.message.row, Some(*item)));
            }
            (RequestTag::ComposerTarget(who, _), Response::Item { item }) => {
                self.on_composer_target(&who, &item);
            }
            (_, Response::Requests { requests }) => return self.on_requests(requests),
            (_, Response::Strangers { faces }) => self.strangers = faces,
            (_, Response::Nearby { people }) => return Vec::from_iter(self.on_nearby(&people)),
            (RequestTag::Address(purpose), response) => {
                return self.on_invite(purpose, Ok(response));
            }
            (RequestTag::InviteRenewed, _) => return self.on_invite_renewed(),
            (RequestTag::SaveNotes, _) => self.on_notes_saved(),
            (RequestTag::LoadNotes, Response::Kept { text }) => {
                return self.on_notes_loaded(text.as_deref().map(Notes::parse).unwrap_or_default());
            }
            (RequestTag::Page { is_refresh, .. }, Response::Timeline { items }) => {
                return self.on_page(items, is_refresh);
            }
            (RequestTag::UnreadPage(who, left), Response::Timeline { items }) => {
                return self.on_unread_page(&who, left, &items);
            }
            (RequestTag::Delivery(id), Response::Item { item })
                if self.views.delivery_of.as_ref() == Some(&id) =>
            {
                self.views.delivery = Some(item);
            }
            (RequestTag::SafetyNumber(who), Response::SafetyNumber(number)) => {
                self.views.safety_number = Some((who, number.number));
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
                return self.on_groups(groups, requested, invitable);
            }
            (RequestTag::JoinRequested, _) => {
                let mut effects = self.handle_action(Action::CloseDialog);
                effects.extend(self.handle_action(Action::Navigate(Page::JoinRequests)));
                return effects;
            }
            (RequestTag::Group, Response::Group(line)) => self.on_group(*line),
            (RequestTag::GroupDialog(dialog), response) => {
                return self.on_group_dialog_response(&dialog, response);
            }
            (RequestTag::MemberMessaged { member, .. }, _) => return self.open_new_chat(member),
            (RequestTag::GroupLeft(who), _) => {
                return self.handle_conversation_action(who, ConversationAction::Delete);
            }
            (RequestTag::Mentions(query), Response::Mentions(found)) => {
                self.on_mentions(query, found)
            }
            (_, Response::Group(line)) => return self.open_new_chat(PersonId::new(&line.identity)),
            (_, Response::Phones(line)) => self.phones.line = *line,
            (_, Response::RelayOperators { operators }) => self.relay_operators = operators,
            (_, Response::UnsavedSettings { unsaved }) => self.node.settings_unsaved = unsaved,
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
                self.pending.texts = self.pending.texts.saturating_sub(1);
                self.drop_notice(&NoticeScope::Chat(to.clone()));
                return self.refresh_after_sending(&to);
            }
            (RequestTag::Forwarded(to), _) => self.confirm_forward(&to),
            (RequestTag::Edited(who, _), _) => self.drop_notice(&NoticeScope::Chat(who)),
            (RequestTag::ConversationCleared(who), _) => {
                self.notes.discard_unsent_to(&who);
                return self.write_notes().into_iter().collect();
            }
            (RequestTag::ConversationDeleted(who), _) => return self.on_conversation_deleted(&who),
            (RequestTag::Added, Response::Contact { contact }) => {
                return self.open_new_chat(PersonId::new(&contact.identity));
            }
            (RequestTag::Greeted, Response::Contact { contact }) => {
                let who = PersonId::new(&contact.identity);
                self.set_draft(&who, String::new());
                return self.open_new_chat(who);
            }
            (RequestTag::Reconnected, Response::Contact { contact }) => {
                let orders = self.open_new_chat(PersonId::new(&contact.identity));
                // A notice about an adopted relay matters more.
                if self.notice.is_none() {
                    self.announce(NoticeText::Message("people-add-reconnected"));
                }
                return orders;
            }
            (RequestTag::Changed(who), Response::Contact { contact }) => {
                let (differs, blocked) = (!contact.verified, contact.standing == "blocked");
                // If the numbers differ, the dialog stays open to explain what to do.
                if self.dialog != Some(Dialog::Verify(who.clone())) || !differs || blocked {
                    self.dialog = None;
                }
                // The node refuses this request for a blocked contact.
                return self.request_file_limits(&who).filter(|_| !blocked).into_iter().collect();
            }
            (RequestTag::Changed(_), Response::Done {}) => self.dialog = None,
            _ => {}
        }
        Vec::new()
    }

    fn on_settings(&mut self, settings: Box<SettingsLine>) -> Vec<Effect> {
        self.settings = Some(settings);
        vec![
            Effect::Request(Request::Status, RequestTag::Status),
            Effect::Request(Request::Safety, RequestTag::Safety),
            REQUEST_VALUES,
        ]
    }

    pub(super) fn on_request_error(
        &mut self,
        why: RequestTag,
        refusal: RequestFailure,
    ) -> Vec<Effect> {
        match why {
            RequestTag::Successor(who) => self.on_successor(&who, None),
            RequestTag::Sent(mut to, text, reply_to) => {
                self.pending.texts = self.pending.texts.saturating_sub(1);
                self.follow_successor(&mut to);
                let (to, at) = (to.as_str().to_owned(), now());
                let (why, kind) = (refusal.line, Some(refusal.kind));
                // A retry could never quote a message that is gone.
                let reply_to = reply_to.filter(|_| refusal.kind != ErrorKind::NoSuchMessage);
                self.notes.unsent.push(Unsent { to, text, reply_to, at, why, kind });
                self.notes.changed = true;
            }
            RequestTag::Page { .. } => return Vec::from_iter(self.on_page_failed(refusal)),
            RequestTag::DirectLinkChanged(who) => {
                return self.on_direct_link_rejected(&who, refusal);
            }
            RequestTag::Edited(mut who, edit) => {
                self.follow_successor(&mut who);
                self.on_edit_rejected(who, edit, refusal);
            }
            RequestTag::ComposerTarget(who, id) if refusal.kind == ErrorKind::NoSuchMessage => {
                self.release_message(&who, &id);
            }
            RequestTag::Delivery(id) if self.views.delivery_of.as_ref() == Some(&id) => {
                self.views.delivery = None;
            }
            RequestTag::MessageAction(who) | RequestTag::Quoted(who) => {
                self.show_error(NoticeScope::Chat(who), refusal.into());
            }
            // The conversation need not be in view.
            RequestTag::Forwarded(_)
            | RequestTag::ConversationChanged
            | RequestTag::GroupLeft(_) => self.show_refusal(refusal),
            RequestTag::GroupChanged(group) | RequestTag::MemberMessaged { group, .. } => {
                self.on_group_refusal(group, refusal)
            }
            RequestTag::GroupDialog(dialog) => self.on_group_dialog_refusal(&dialog, refusal),
            RequestTag::Mentions(query) => self.on_mentions(query, Default::default()),
            RequestTag::UnreadPage(..)
            | RequestTag::ConversationCleared(_)
            | RequestTag::ConversationDeleted(_) => {
                self.show_error(NoticeScope::App, refusal.into())
            }
            RequestTag::JoinRequested => self.show_error(NoticeScope::Dialog, refusal.into()),
            RequestTag::Search(query) => return self.on_search_results(&query, Vec::new()),
            RequestTag::Changed(who) if self.dialog.is_none() => {
                self.show_error(NoticeScope::Chat(who), refusal.into());
            }
            RequestTag::Read(id) if refusal.kind == ErrorKind::StoreFailed => {
                self.pending.reads.insert(id);
            }
            RequestTag::View(who) => {
                return self.on_view(who.clone(), tortalk_client::views::failed(who.as_str()));
            }
            RequestTag::ChatList => return self.on_chat_list(Err(refusal)),
            RequestTag::LoadNotes => return self.on_notes_not_loaded(refusal),
            RequestTag::SaveNotes | RequestTag::SaveNotesAfter(_) => {
                self.on_notes_not_saved(refusal.kind)
            }
            RequestTag::SafetyToggled(_) | RequestTag::RoutesChanged => {
                let orders = self.handle_action(Action::Navigate(Page::Safety));
                self.show_error(NoticeScope::Page, refusal.into());
                return orders;
            }
            // The node is too old for calls, or the call has just ended.
            RequestTag::Call => {}
            // The user has not asked for these, and the next refresh repeats them.
            RequestTag::Groups
            | RequestTag::Group
            | RequestTag::Requests
            | RequestTag::Nearby
            | RequestTag::ComposerTarget(..)
            | RequestTag::Delivery(_)
            | RequestTag::ContactRelays(_)
            | RequestTag::Read(_)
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
