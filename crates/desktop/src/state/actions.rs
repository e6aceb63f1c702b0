//! User actions and their handling.

use std::path::PathBuf;

use serde_json::Value;
use tortalk_node::control::protocol::{Request, Safety, Visible};

use super::files::{FileAction, FileJob, StorageQuery};
use super::message_actions::send;
use super::reachability::REQUEST_OPERATORS;
use super::thread::PageDirection;
use super::{
    Backup, BackupAction, ConversationAction, Dialog, Effect, Findings, InviteUse, MessageAction,
    NodeState, Notice, NoticeKind, NoticeScope, Page, PersonId, PlatformCommand, ProfileStage,
    ProfileState, RecoveryOp, Reminder, RequestTag, Secret, State, Thread, Unsent,
};
use crate::notice_text::NoticeText;
use crate::picture::Frames;

/// A user action, as returned by views.
#[derive(Debug, Clone, PartialEq)]
pub enum Action {
    /// Choose one of several profiles.
    ChooseProfile(PathBuf),
    /// Create the first profile, with this display name and protection.
    CreateProfile(String, super::ProtectionChoice),
    /// Change the protection, or open a profile that the system's key store protects.
    Protection(super::ProtectionAction),
    /// Open the profile with this passphrase.
    Unlock(Secret),
    /// Continue with what can be salvaged from a damaged profile.
    Repair,
    /// Start on an automatic port, because the configured one is not available.
    ResetPort,
    /// Navigate to a page.
    Navigate(Page),
    /// Return from settings or a similar page to the previous one.
    Back,
    /// Open a dialog.
    OpenDialog(Dialog),
    /// Close the dialog.
    CloseDialog,
    /// Dismiss the notice.
    DismissNotice,
    /// Dismiss the notice with this id in a chat.
    DismissChatNotice(PersonId, u64),
    /// Remove a confirmation that has been shown for long enough.
    ExpireNotice,
    /// Send a text message.
    Send(PersonId, String),
    /// Act on messages of a conversation.
    Message(PersonId, MessageAction),
    /// Act on a whole conversation.
    Conversation(PersonId, ConversationAction),
    /// Act on the files of a conversation.
    File(PersonId, FileAction),
    /// Show a part of the list of files on the storage page.
    ListFiles(StorageQuery),
    /// Decide about direct links with a contact.
    DirectLink(PersonId, super::DirectLinkAction),
    /// Place, answer or control a call.
    Call(super::CallAction),
    /// Link or unlink a device.
    Devices(super::DeviceAction),
    /// Changes the gateway for phones.
    Phones(super::PhonesAction),
    /// Carries for everyone, or uses a drive.
    OffGrid(super::OffGridAction),
    /// Changes the use of Tor, a Tor invite or an entered address.
    Routes(super::RoutesAction),
    /// Update the draft for a contact.
    Draft(PersonId, String),
    /// Create or change a group.
    Group(Request),
    /// Fetch the members and settings of a group again.
    RefreshGroup(PersonId),
    /// Find the mentions in the composer. `None` forgets them.
    FindMentions(Option<super::MentionQuery>),
    /// Retry a message that the node rejected, with its current text.
    RetryUnsent(Unsent, String),
    /// Discard a rejected message.
    DiscardUnsent(Unsent),
    /// Stop trying to deliver a message.
    Cancel(String),
    /// Send a message's text again, as a new message.
    ///
    /// The last field is the id of the message that it replies to.
    Resend(PersonId, String, Option<String>),
    /// Load another page of a conversation.
    LoadPage(PersonId, PageDirection),
    /// Jump to the newest message of a conversation, which is not loaded.
    JumpToLatest(PersonId),
    /// Mark the message at this row as read.
    MarkRead(PersonId, u64),
    /// Mark all messages of a conversation as read, at the user's request.
    MarkAllRead(PersonId),
    /// Show the delivery details of a message.
    ShowDeliveryDetails(String),
    /// Close the delivery details.
    CloseDeliveryDetails,
    /// Open the confirmation for the invite, or the link to a group, in a text.
    Invite(String),
    /// Copy the user's invite.
    CopyInvite,
    /// End the positioning of a picture with this square of it, or cancel it.
    FinishPositioning(Option<Frames>),
    /// Set this square as a group's picture.
    SetAvatar(PersonId, Frames),
    /// Dismiss the notice that a relay moves to this URL.
    DismissRelayMove(String),
    /// Add a contact's invite again.
    Reconnect {
        /// The contact's invite, or their identity.
        invite: String,
        /// The greeting, with which a pending request is replaced. It may be empty.
        text: String,
    },
    /// Add a contact by invite, with an optional name.
    Add {
        /// The whole text that holds the invite, or an identity.
        invite: String,
        /// The local name for the contact; may be empty.
        name: String,
        /// The greeting to send; may be empty.
        text: String,
    },
    /// Accept a contact request.
    Accept(PersonId),
    /// Discard a contact request without notifying the sender.
    Ignore(PersonId),
    /// Rename a contact.
    Rename(PersonId, String),
    /// Record the result of comparing safety numbers.
    Verify(PersonId, bool),
    /// Block a contact.
    Block(PersonId),
    /// Unblock a contact.
    Unblock(PersonId),
    /// Remove a contact.
    Remove(PersonId),
    /// Mute or unmute a contact.
    Mute(PersonId, bool),
    /// Record that a contact or command was chosen by typing.
    RecordUse(String),
    /// Search. An empty query ends the search.
    Search(String, Option<PersonId>),
    /// Show a search result in its conversation.
    Jump(PersonId, u64),
    /// Record that the conversation has scrolled to the result.
    Jumped,
    /// Turn Safety on or off.
    Safety(bool),
    /// Trust or distrust the network that an interface is on.
    Trust(String, bool),
    /// Switch to new Tor circuits.
    NewCircuits,
    /// Set the user's display name.
    SetName(String),
    /// Replace the user's invite.
    RenewInvite,
    /// Set who can see the user.
    SetVisible(Visible),
    /// Change a setting in `settings.toml`; `null` restores its default.
    Set(&'static str, Value),
    /// Add a relay.
    AddRelay {
        /// The relay's URL.
        url: String,
        /// Allows a connection without TLS to a remote host.
        insecure: bool,
    },
    /// Remove a relay.
    RemoveRelay(String),
    /// Restart the node to apply changed settings.
    Restart,
    /// Change the passphrase.
    ChangePassphrase {
        /// The current passphrase.
        old: Option<Secret>,
        /// The new one; `None` removes it.
        new: Option<Secret>,
    },
    /// Start a recovery operation.
    Recover(RecoveryOp),
    /// Operate the backup or restore form.
    Backup(BackupAction),
    /// Confirm that the new recovery sheet is stored safely.
    ConfirmSheet,
    /// Dismiss the result of a recovery operation.
    DismissOutcome,
    /// Dismiss a notice that stays until then.
    DismissReminder(Reminder),
    /// Replace the stored drafts and unsent messages, which cannot be read.
    DiscardUnreadableNotes,
    /// Close the profile until the passphrase is entered again.
    Lock,
    /// Erase the profile and return to the first-start screen.
    Erase,
    /// An emoji was picked.
    UseEmoji(&'static str),
    /// Choose the skin tone for emoji.
    SetSkinTone(usize),
    /// Run the `doctor` checks.
    RunDoctor,
    /// Record whether the user is looking at the window.
    SetAttended(bool),
    /// Execute a platform command.
    Platform(PlatformCommand),
}

impl State {
    /// Handles a user action and returns the resulting effects.
    pub fn handle_action(&mut self, action: Action) -> Vec<Effect> {
        self.begin_attempt(&action);
        let mut effects = self.apply_action(action);
        effects.extend(self.end_closed_linking());
        self.drop_closed_chats();
        effects
    }

    fn apply_action(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::ChooseProfile(dir) => {
                self.stage = ProfileStage::Opening;
                vec![Effect::Open(dir, None)]
            }
            Action::CreateProfile(name, protection) => self.create_profile(&name, protection),
            Action::Protection(action) => self.handle_protection_action(action),
            Action::Unlock(passphrase) => {
                self.node.was_lost = false;
                self.stage = ProfileStage::Locked { busy: true, wrong: false };
                vec![Effect::Open(PathBuf::new(), Some(passphrase))]
            }
            Action::Repair => {
                if let ProfileStage::Damaged { busy, .. } = &mut self.stage {
                    *busy = true;
                }
                vec![Effect::Repair]
            }
            Action::ResetPort => vec![Effect::ResetPort],
            Action::Navigate(page) => self.navigate(page),
            Action::Back => {
                let page = self.back_stack.pop().unwrap_or_default();
                let trail = self.back_stack.clone();
                let orders = self.navigate(page);
                self.back_stack = trail;
                orders
            }
            Action::OpenDialog(dialog) => self.open_dialog(dialog),
            Action::CloseDialog if self.dialog == Some(Dialog::Sheet) => {
                self.finish_recovery(false)
            }
            Action::CloseDialog => {
                (self.dialog, self.avatar_choice.whole) = (None, None);
                self.views.safety_number = None;
                self.drop_full_picture();
                self.drop_unused_gallery();
                self.drop_notice(&NoticeScope::Dialog);
                self.reset_scan()
            }
            Action::DiscardUnreadableNotes => self.discard_unreadable_notes(),
            Action::DismissReminder(reminder) => {
                self.dismiss_reminder(&reminder);
                Vec::new()
            }
            Action::DismissOutcome => {
                self.recovery.outcome = None;
                Vec::new()
            }
            Action::DismissNotice => {
                self.notice = None;
                Vec::new()
            }
            Action::DismissChatNotice(who, notice) => {
                let request = Request::DismissNotice { who: who.selector(), notice };
                vec![Effect::Request(request, RequestTag::MessageAction(who))]
            }
            Action::ExpireNotice => {
                self.notice.take_if(|notice| notice.tone == NoticeKind::Success);
                Vec::new()
            }
            Action::SetAttended(looking) => {
                self.host.is_attended = looking;
                let open = self.open_chat().cloned();
                if !looking {
                    // Messages that arrive from now on are new to the user on return.
                    self.thread.first_unread = None;
                    return Vec::new();
                }
                let mut orders = self.request_status_and_settings();
                orders.extend(open.map(Effect::WithdrawNotification));
                orders.extend(self.check_copies());
                // The user may have left to fix a problem, or the window was closed meanwhile.
                if self.page == Page::Network && !self.findings.busy {
                    orders.extend(self.handle_action(Action::RunDoctor));
                }
                orders
            }
            Action::RunDoctor => {
                self.findings.busy = true;
                vec![Effect::RunDoctor]
            }
            Action::Restart => {
                self.profile.is_restarting = true;
                self.after_saving_notes(Effect::Restart)
            }
            Action::Lock if self.is_reopening() => {
                self.reset_calls();
                self.profile.lock_is_pending = true;
                Vec::new()
            }
            Action::Lock => self.lock(),
            Action::Erase => self.after_saving_notes(Effect::Erase),
            Action::Message(who, action) => {
                self.drop_paste_error();
                let effects = self.handle_message_action(who, action);
                self.record_replies();
                effects
            }
            Action::File(who, action) => {
                let effects = self.handle_file_action(who, action);
                self.record_unsent_files();
                effects
            }
            Action::DirectLink(who, action) => self.handle_direct_link_action(who, action),
            Action::Call(action) => self.handle_call_action(action),
            Action::Routes(action) => self.change_routes(action),
            Action::Devices(action) => self.handle_device_action(action),
            Action::Phones(action) => self.change_phones(action),
            Action::OffGrid(action) => self.act_off_grid(action),
            Action::ListFiles(query) => self.show_stored_files(query),
            Action::Conversation(who, action) => self.handle_conversation_action(who, action),
            Action::Platform(machine) => self.handle_platform_command(machine),
            Action::ChangePassphrase { old, new } => {
                self.drop_notice(&NoticeScope::Page);
                self.profile.passphrase.is_changing = true;
                self.after_saving_notes(Effect::ChangePassphrase { old, new })
            }
            Action::Recover(what) => self.recover(what),
            Action::Backup(action) => self.handle_backup_action(action),
            Action::ConfirmSheet => self.finish_recovery(true),
            other => self.handle_chat_action(other),
        }
    }

    fn handle_chat_action(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Resend(to, text, reply_to) => {
                self.announce(NoticeText::Message("talk-stop-late"));
                vec![send(to, text, reply_to)]
            }
            Action::Send(to, text) => {
                self.set_draft(&to, String::new());
                let request = self.send_in_order(to, text);
                self.after_saving_notes(request)
            }
            Action::Draft(to, text) => {
                self.drop_paste_error();
                self.set_draft(&to, text);
                Vec::new()
            }
            Action::RetryUnsent(unsent, text) => {
                self.discard_unsent(&unsent);
                self.after_saving_notes(send(PersonId::new(&unsent.to), text, unsent.reply_to))
            }
            Action::DiscardUnsent(unsent) => {
                self.discard_unsent(&unsent);
                Vec::new()
            }
            Action::Cancel(id) => {
                self.announce(NoticeText::Message("talk-stop-late"));
                vec![Effect::Request(Request::Cancel { id }, RequestTag::Cancelled)]
            }
            Action::LoadPage(who, toward) => Vec::from_iter(self.request_page(&who, toward)),
            Action::JumpToLatest(who) => {
                self.selection = None;
                Vec::from_iter(self.load_range(&who, Thread::latest()))
            }
            Action::MarkRead(who, row) => self.mark_row_read(&who, row),
            Action::MarkAllRead(who) => self.mark_all_read(&who),
            Action::ShowDeliveryDetails(id) => {
                (self.views.delivery_of, self.views.delivery) = (Some(id), None);
                Vec::from_iter(self.views.request_delivery())
            }
            Action::CloseDeliveryDetails => {
                self.views.close_delivery();
                Vec::new()
            }
            Action::Invite(text) => self.open_invite(text),
            Action::Add { invite, name, text } => {
                // The draft stays until the node has accepted it.
                let is_draft = !text.is_empty() && self.notes.drafts.contains_key(&invite);
                let tag = if is_draft { RequestTag::Greeted } else { RequestTag::Added };
                vec![Effect::Request(Request::Add { address: invite, name, text }, tag)]
            }
            Action::Reconnect { invite, text } => {
                let is_in_dialog = self.dialog == Some(Dialog::Add);
                let tag = if is_in_dialog { RequestTag::Reconnected } else { RequestTag::Added };
                vec![Effect::Request(
                    Request::Add { address: invite, name: String::new(), text },
                    tag,
                )]
            }
            Action::Accept(who) => {
                let request = Request::Accept { who: who.as_str().to_owned(), name: String::new() };
                vec![Effect::Request(request, RequestTag::Added)]
            }
            Action::Ignore(who) => {
                let request = Request::Decline { who: who.as_str().to_owned() };
                vec![Effect::Request(request, RequestTag::Ignored)]
            }
            Action::Group(request) => self.request_group_change(request),
            Action::RefreshGroup(who) => Vec::from_iter(self.request_group(&who)),
            Action::FindMentions(query) => Vec::from_iter(self.find_mentions(query)),
            Action::Mute(who, muted) => {
                self.notes.put_muted(&who, muted);
                self.notes.changed = true;
                Vec::new()
            }
            Action::RecordUse(key) => {
                self.notes.count_use(key);
                Vec::new()
            }
            Action::UseEmoji(emoji) => {
                self.notes.use_emoji(emoji);
                Vec::new()
            }
            Action::SetSkinTone(tone) => {
                (self.notes.skin_tone, self.notes.changed) = (tone, true);
                Vec::new()
            }
            Action::Block(who) => {
                self.remember_stranger_name(&who);
                contact_change_effects(Action::Block(who))
            }
            Action::Rename(..) | Action::Verify(..) | Action::Unblock(_) | Action::Remove(_) => {
                contact_change_effects(action)
            }
            other => self.handle_other_action(other),
        }
    }

    fn handle_other_action(&mut self, action: Action) -> Vec<Effect> {
        match action {
            Action::Search(words, with) => self.start_search(words, with),
            Action::Jump(who, row) => self.jump(who, row),
            Action::Jumped => {
                self.search.jump = None;
                Vec::new()
            }
            Action::Safety(on) => {
                self.drop_notice(&NoticeScope::Page);
                vec![Effect::Request(Request::SetSafety { on }, RequestTag::SafetyToggled(on))]
            }
            Action::Trust(interface, yes) => {
                vec![Effect::Request(Request::Trust { interface, yes }, RequestTag::RoutesChanged)]
            }
            Action::NewCircuits => {
                vec![Effect::Request(Request::NewCircuits, RequestTag::RoutesChanged)]
            }
            Action::SetName(name) => {
                vec![Effect::Request(Request::SetName { name }, RequestTag::Settings)]
            }
            Action::CopyInvite => vec![super::invite::request(false, InviteUse::Copy)],
            Action::FinishPositioning(square) => Vec::from_iter(self.finish_positioning(square)),
            Action::SetAvatar(group, square) => vec![Effect::SetAvatar(group, square)],
            Action::DismissRelayMove(url) => {
                self.dismissed_moves.insert(url);
                Vec::new()
            }
            Action::RenewInvite => {
                self.drop_notice(&NoticeScope::Dialog);
                vec![Effect::Request(Request::RenewAddress, RequestTag::InviteRenewed)]
            }
            Action::SetVisible(value) => {
                vec![Effect::Request(Request::Visibility { value }, RequestTag::Settings)]
            }
            Action::Set(key, value) => set_setting(key, value, RequestTag::Settings),
            Action::AddRelay { url, insecure } => {
                vec![Effect::Request(Request::AddRelay { url, insecure }, RequestTag::Settings)]
            }
            Action::RemoveRelay(url) => {
                if self.relays().iter().any(|relay| relay.adopted && relay.url == url) {
                    self.dismiss_reminder(&Reminder::RelayAdopted);
                }
                let of_group = self.routes.line.group_relays.iter().any(|one| one.relay.url == url);
                let remove = Effect::Request(Request::RemoveRelay { url }, RequestTag::Settings);
                [remove].into_iter().chain(of_group.then(super::routes::request)).collect()
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn navigate(&mut self, page: Page) -> Vec<Effect> {
        let mut orders = Vec::new();
        match &page {
            Page::Chat(who) => orders.extend(self.open_thread(who)),
            Page::Settings => orders.extend([
                Effect::Request(Request::Settings, RequestTag::Settings),
                Effect::Request(Request::Status, RequestTag::Status),
                super::phones::request(),
            ]),
            Page::Devices => orders.extend(self.devices.refresh()),
            Page::Phones => orders.push(super::phones::request()),
            Page::Safety => orders.push(Effect::Request(Request::Safety, RequestTag::Safety)),
            Page::Network if !self.findings.busy => {
                orders.extend(self.handle_action(Action::RunDoctor))
            }
            _ => {}
        }
        orders.extend(self.routes.refresh().filter(|_| page == Page::Settings));
        orders.extend(self.enter_page(page));
        orders
    }

    /// Switches to a page, and requests the status that it shows. It loads no messages.
    pub(super) fn enter_page(&mut self, page: Page) -> Vec<Effect> {
        self.drop_notice(&NoticeScope::Page);
        if self.page != page {
            self.drop_refusal();
            self.mentions = None;
            let is_same_chat = matches!((&self.page, &page), (Page::Chat(before), Page::Chat(now))
                if self.is_succeeded_by(before, now));
            // The chat reloads after a key change, and the composer replaces the selection's bar.
            if self.selection.take().is_some() && is_same_chat {
                self.dialog.get_or_insert(Dialog::Interrupted("chat-interrupted-key"));
            }
            // The backup form closes with its page.
            if self.page == Page::Settings && self.backup.failure().is_some() {
                self.backup = Backup::default();
            }
        }
        self.update_back_stack(&page);
        self.views.close_delivery();
        let mut orders = Vec::new();
        if let Page::Chat(who) | Page::Request(who) = &page {
            orders.push(Effect::WithdrawNotification(who.clone()));
        }
        self.page = page;
        orders.extend(self.request_contact_relays());
        orders.extend(self.request_direct_link_in_view());
        orders.extend(self.request_relay_operators());
        orders.extend(self.request_view());
        orders.extend(self.routes.refresh());
        orders.extend(self.request_groups_in_view());
        orders.extend(self.request_composer_targets());
        orders.extend(self.follow_page_with_files());
        orders.extend(self.check_copies());
        orders
    }

    fn lock(&mut self) -> Vec<Effect> {
        if self.backup.is_running() {
            self.remind(Reminder::BackupCancelled);
        }
        let mut edits = self.composing.values().filter_map(|one| one.edit.as_ref());
        if edits.any(|edit| edit.text != edit.original) {
            self.remind(Reminder::EditDiscarded);
        }
        // "Lock now" is in the settings, where the chat is on the back stack.
        let chat = self.back_stack.iter().chain([&self.page]).rev().find_map(|page| match page {
            Page::Chat(who) => Some(who.clone()),
            _ => None,
        });
        let is_covered = !matches!(self.page, Page::Chat(_));
        if self.host.relaunches {
            self.note_for_after_lock(chat.as_ref(), is_covered);
        }
        let locked = ProfileStage::Locked { busy: false, wrong: false };
        let effects = self.close_profile(Effect::Lock, locked);
        (self.profile.chat_before_lock, self.profile.was_chat_covered) = (chat, is_covered);
        effects
    }

    /// Saves the notes and closes the profile with `close`. Only the reminders, the result of a
    /// recovery operation and the fact that it has a passphrase are remembered.
    pub(super) fn close_profile(&mut self, close: Effect, stage: ProfileStage) -> Vec<Effect> {
        self.record_open_sheet(self.recovery.has_unconfirmed_copies());
        // A node that another process runs would keep the code.
        let mut effects = Vec::from_iter(self.devices.end_linking());
        effects.extend(self.after_saving_notes(close));
        self.release_batches();
        let kept = (
            self.profile.passphrase,
            std::mem::take(&mut self.reminders),
            self.recovery.after_lock(),
        );
        effects.extend(self.forget_profile(stage));
        (self.profile.passphrase, self.reminders, self.recovery) = kept;
        effects
    }

    /// Reopens the chat that locking has closed, unless it is gone or the user has moved on.
    pub(super) fn reopen_chat_after_unlock(&mut self) -> Vec<Effect> {
        let is_idle = self.page == Page::Empty && self.dialog.is_none();
        // Opening a chat that the user had left would read its messages and start their timers.
        let chat = self.profile.chat_before_lock.take().filter(|who| {
            is_idle
                && self
                    .person(who)
                    .is_some_and(|person| !self.profile.was_chat_covered || person.unread == 0)
        });
        chat.map(|who| self.navigate(Page::Chat(who))).unwrap_or_default()
    }

    /// Forgets everything that came from the profile, and withdraws its notifications.
    pub(super) fn forget_profile(&mut self, stage: ProfileStage) -> Vec<Effect> {
        let mut orders = self.reset_scan();
        orders.extend(self.withdraw_notifications());
        orders.push(Effect::Platform(PlatformCommand::DiscardSheet));
        *self = Self {
            stage,
            profile: ProfileState { folder: self.profile.folder.take(), ..ProfileState::default() },
            prefs: std::mem::take(&mut self.prefs),
            host: self.host,
            notifications: self.notifications_after_closing(),
            ..Self::default()
        };
        orders
    }

    /// Precedes an effect with a write of the notes. Closing the profile would lose their changes,
    /// and after a crash a text that was sent would return from them as a draft.
    pub(super) fn after_saving_notes(&mut self, order: Effect) -> Vec<Effect> {
        self.write_notes().into_iter().chain([order]).collect()
    }

    /// Updates the back stack for navigation to `to`.
    fn update_back_stack(&mut self, to: &Page) {
        if !to.can_go_back() {
            self.back_stack.clear();
        } else if let Some(at) = self.back_stack.iter().position(|page| page == to) {
            self.back_stack.truncate(at);
        } else if self.page != *to {
            self.back_stack.push(self.page.clone());
        }
    }

    pub(super) fn open_dialog(&mut self, dialog: Dialog) -> Vec<Effect> {
        if self.dialog == Some(Dialog::Sheet) {
            return Vec::new();
        }
        self.drop_notice(&NoticeScope::Dialog);
        let mut orders = Vec::new();
        match &dialog {
            Dialog::Verify(who) => {
                let request = Request::SafetyNumber { who: who.as_str().to_owned() };
                orders.push(Effect::Request(request, RequestTag::SafetyNumber(who.clone())));
            }
            Dialog::Forward(ids) => {
                let ids: Vec<_> = self.with_files(ids).cloned().collect();
                orders
                    .extend((!ids.is_empty()).then_some(Effect::File(FileJob::FindLocation(ids))));
            }
            Dialog::Erase => {
                orders.push(Effect::ListReplacedProfiles);
                let has_groups = self.people.values().any(|person| person.is_group);
                orders.extend(has_groups.then_some(super::groups::REQUEST_ALL));
            }
            Dialog::DeleteConversation(who) => orders.extend(self.request_group(who)),
            Dialog::Group(dialog) => orders.extend(self.begin_group_dialog(dialog)),
            Dialog::LinkDevice => orders.extend(self.begin_linking()),
            Dialog::Add => orders.extend(self.routes.refresh()),
            _ => {}
        }
        (self.dialog, self.avatar_choice.whole) = (Some(dialog), None);
        orders.extend(self.begin_showing_invite());
        orders
    }

    pub(super) fn set_draft(&mut self, to: &PersonId, text: String) {
        if self.notes.draft(to) == text {
            return;
        }
        if text.is_empty() {
            self.notes.drafts.remove(to.as_str());
        } else {
            self.notes.drafts.insert(to.as_str().to_owned(), text);
        }
        self.notes.changed = true;
    }

    fn remember_stranger_name(&mut self, who: &PersonId) {
        let name = self.name_of(who).trim().to_owned();
        if !name.is_empty() && !self.people.contains_key(who) {
            self.notes.blocked_names.insert(who.as_str().to_owned(), name);
            self.notes.changed = true;
        }
    }

    fn discard_unsent(&mut self, unsent: &Unsent) {
        self.notes.unsent.retain(|other| other != unsent);
        self.notes.changed = true;
    }

    pub(super) fn drop_notice(&mut self, about: &NoticeScope) {
        if self.notice.as_ref().is_some_and(|notice| notice.scope == *about) {
            self.notice = None;
        }
    }

    pub(super) fn show_error(&mut self, about: NoticeScope, line: NoticeText) {
        self.attempts.on_error(&about);
        self.notice = Some(Notice { scope: about, line, tone: NoticeKind::Problem });
    }

    /// Reports something that was found while the profile was opened, after any earlier finding.
    pub(super) fn report_at_start(&mut self, line: NoticeText, tone: NoticeKind) {
        let earlier = self.notice.take().filter(|notice| notice.scope == NoticeScope::App);
        let (line, tone) = match earlier.filter(|notice| notice.tone != NoticeKind::Success) {
            Some(earlier) => {
                let tone = if earlier.tone == NoticeKind::Problem { earlier.tone } else { tone };
                (NoticeText::Several(vec![earlier.line, line]), tone)
            }
            None => (line, tone),
        };
        self.notice = Some(Notice { scope: NoticeScope::App, line, tone });
    }

    /// Resets the state for a newly opened profile and requests everything that the UI shows.
    pub(super) fn on_profile_opened(&mut self) -> Vec<Effect> {
        (self.stage, self.profile.is_open_elsewhere, self.profile.is_restarting) =
            (ProfileStage::Open, false, false);
        self.profile.key_store_fault = None;
        self.drop_notice(&NoticeScope::Start);
        self.findings = Findings::default();
        *self.safety = Safety::default();
        let resume_phones = self.reset_phones();
        self.off_grid = Default::default();
        self.direct_links.clear();
        self.node = NodeState { is_shared: self.node.is_shared, ..NodeState::default() };
        (self.views, self.groups, self.search.refresh) = Default::default();
        self.list.reset();
        self.reset_device_query();
        self.pending.texts = 0;
        self.notes_storage.reset();
        self.thread.switch(None, Thread::default());
        let open = self.open_chat().cloned();
        let mut orders = Vec::from_iter(open.and_then(|who| self.open_thread(&who)));
        orders.extend(self.refresh_all());
        orders.extend(resume_phones);
        orders.extend(self.resume_linking());
        orders
    }

    /// Requests the details of the relays' operators while the page that shows them is open.
    pub(super) fn request_relay_operators(&self) -> Option<Effect> {
        let is_shown = self.page == Page::Settings && !self.relays().is_empty();
        is_shown.then_some(REQUEST_OPERATORS)
    }

    /// Requests all state that can be refreshed at any time, including after missed events.
    pub(super) fn refresh_all(&mut self) -> Vec<Effect> {
        let mut orders = vec![
            Effect::Request(Request::Status, RequestTag::Status),
            Effect::Request(Request::DirectLinks, RequestTag::DirectLinks),
            super::routes::request(),
            Effect::Request(Request::Settings, RequestTag::Settings),
            Effect::Request(Request::UnsavedSettings, RequestTag::SettingsPoll),
            Effect::Request(Request::Safety, RequestTag::Safety),
            REQUEST_OPERATORS,
        ];
        orders.extend(self.devices.refresh());
        orders.extend(super::calls::REQUESTS);
        // Any missed event may have been a deletion.
        self.files.forget_content();
        orders.extend(self.on_views_changed());
        orders
    }
}

fn set_setting(key: &str, value: Value, why: RequestTag) -> Vec<Effect> {
    vec![Effect::Request(Request::Set { key: key.to_owned(), value }, why)]
}

/// Handles the actions that only modify a contact.
fn contact_change_effects(action: Action) -> Vec<Effect> {
    let digits = |who: &PersonId| who.as_str().to_owned();
    let (request, who) = match action {
        Action::Rename(who, name) => (Request::Rename { who: digits(&who), name }, who),
        Action::Verify(who, yes) => (Request::Verify { who: digits(&who), yes }, who),
        Action::Block(who) => (Request::Block { who: digits(&who) }, who),
        Action::Unblock(who) => (Request::Unblock { who: digits(&who) }, who),
        Action::Remove(who) => (Request::Remove { who: digits(&who) }, who),
        _ => return Vec::new(),
    };
    vec![Effect::Request(request, RequestTag::Changed(who))]
}
