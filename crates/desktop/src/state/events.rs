//! Handling of events from the node and the platform.

use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    DeviceRole, ErrorKind, MessageChange, Request, TimelineItem,
};

use super::{
    Action, BackendEvent, Backup, CameraState, DeviceTag, Dialog, Effect, Findings, Notice,
    NoticeKind, NoticeScope, Page, PersonId, PlatformCommand, ProfileStage, RecoveryOutcome,
    Reminder, RequestTag, State, direct_links,
};
use crate::notice_text::NoticeText;

impl State {
    /// Handles a backend event and returns the resulting effects.
    pub fn handle_event(&mut self, news: BackendEvent) -> Vec<Effect> {
        let mut effects = self.apply_event(news);
        effects.extend(self.end_closed_linking());
        self.drop_closed_chats();
        effects.extend(self.take_notifications(false));
        self.record_replies();
        self.record_unsent_files();
        if !self.is_reopening()
            && std::mem::take(&mut self.profile.lock_is_pending)
            && self.can_lock()
        {
            effects.extend(self.handle_action(Action::Lock));
        }
        effects
    }

    fn apply_event(&mut self, news: BackendEvent) -> Vec<Effect> {
        match news {
            BackendEvent::Stage(ProfileStage::Erasing) => {
                self.forget_profile(ProfileStage::Erasing)
            }
            // Another program has deleted the profile.
            BackendEvent::Stage(stage @ ProfileStage::Welcome { .. })
                if !self.people.is_empty() =>
            {
                self.forget_profile(stage)
            }
            BackendEvent::Stage(stage) => {
                // A shared node has stopped. The state stays, because it may have unsaved drafts.
                self.reset_calls();
                let is_locked = matches!(stage, ProfileStage::Locked { .. });
                self.profile.passphrase.is_set |=
                    is_locked && !self.profile.passphrase.uses_key_store;
                // The profile has not reopened, so they were dropped.
                self.pending.forwards = 0;
                self.node.was_lost =
                    is_locked && self.node.is_shared && self.stage == ProfileStage::Open;
                (self.stage, self.profile.migration, self.profile.is_restarting) =
                    (stage, None, false);
                self.files.opened.clear();
                if is_locked { self.withdraw_notifications() } else { Vec::new() }
            }
            BackendEvent::ProfileGone => {
                self.stage = ProfileStage::Broken(NoticeText::Message("settings-erase-gone"));
                vec![Effect::Platform(PlatformCommand::RemoveAutostart)]
            }
            BackendEvent::OpenElsewhere(is_open) => {
                self.profile.is_open_elsewhere = is_open;
                Vec::new()
            }
            BackendEvent::Migration(percent) => {
                self.profile.migration = Some(percent);
                Vec::new()
            }
            BackendEvent::ReplacedProfiles { all, unprotected } => {
                (self.profile.replaced, self.profile.unprotected) = (all, unprotected);
                Vec::new()
            }
            BackendEvent::Repaired { keeps_copy } => {
                self.remind(Reminder::Repaired { keeps_copy });
                Vec::new()
            }
            // These concern the process, so the app handles them.
            BackendEvent::LockDue
            | BackendEvent::LockFinished
            | BackendEvent::KeysErased { .. } => Vec::new(),
            BackendEvent::Erased(remains) => self.on_erased(remains),
            BackendEvent::ExportFileChosen(mut job) => {
                self.follow_successor(&mut job.who);
                vec![Effect::Export(job)]
            }
            BackendEvent::AvatarChosen(path) => {
                vec![Effect::File(super::files::FileJob::PreviewAvatar(path))]
            }
            BackendEvent::DriveChosen(purpose, folder) => {
                self.act_off_grid(super::OffGridAction::Use(purpose, folder))
            }
            BackendEvent::Exported(summary) => {
                self.announce(NoticeText::Exported(summary));
                Vec::new()
            }
            // There is nothing left to save.
            BackendEvent::SaveCancelled if self.stage == ProfileStage::Erasing => Vec::new(),
            BackendEvent::SaveCancelled => {
                self.remind(Reminder::SaveCancelled);
                Vec::new()
            }
            BackendEvent::KeyChange(percent) => {
                self.profile.key_change = Some(percent);
                Vec::new()
            }
            BackendEvent::File(event) => self.on_file_event(event),
            BackendEvent::Call(event) => {
                self.on_call_event(event);
                Vec::new()
            }
            BackendEvent::Backup(event) => self.on_backup_event(event),
            BackendEvent::HasPassphrase(is_set) => {
                self.profile.passphrase.is_set = is_set;
                Vec::new()
            }
            BackendEvent::PassphraseChecked(result) => self.on_passphrase_checked(result),
            BackendEvent::Protection(event) => {
                self.on_protection_event(event);
                Vec::new()
            }
            // These were in flight when the profile was locked, closed or erased.
            BackendEvent::Node(_) | BackendEvent::Response(..)
                if matches!(
                    self.stage,
                    ProfileStage::Locked { .. } | ProfileStage::Closed | ProfileStage::Erasing
                ) =>
            {
                Vec::new()
            }
            BackendEvent::Succeeded(about, line) => {
                self.notice =
                    Some(Notice { scope: about, line: line.into(), tone: NoticeKind::Success });
                Vec::new()
            }
            BackendEvent::Opening(folder) => {
                self.reset_calls();
                self.profile.folder = Some(folder);
                Vec::new()
            }
            BackendEvent::Opened { shared } => {
                (self.node.is_shared, self.profile.migration) = (shared, None);
                self.on_profile_opened()
            }
            BackendEvent::NodeLacksChatState => {
                self.node.lacks_chat_state = true;
                Vec::new()
            }
            BackendEvent::Node(line) => {
                let affects_routes = self.may_change_routes(&line.event);
                let affects_links = direct_links::may_change_availability(&line.event);
                let affects_invite = self.host.is_attended
                    && (affects_routes || matches!(line.event, NodeEvent::ViewsChanged { .. }));
                let mut orders = self.on_node_event(line);
                orders.extend(self.refresh_invite().filter(|_| affects_invite));
                orders.extend(self.request_direct_link_in_view().filter(|_| affects_links));
                orders.extend(self.routes.refresh().filter(|_| affects_routes));
                orders
            }
            BackendEvent::Response(RequestTag::Drive, result) => {
                self.on_drive_result(result.as_ref().ok());
                result
                    .err()
                    .into_iter()
                    .for_each(|refusal| self.show_error(NoticeScope::Page, refusal.into()));
                Vec::new()
            }
            BackendEvent::Response(RequestTag::Invite(purpose), outcome) => {
                self.on_invite(purpose, outcome)
            }
            BackendEvent::Response(RequestTag::Devices(tag), outcome) => {
                self.on_devices(tag, outcome)
            }
            BackendEvent::Response(RequestTag::RouteStep, Ok(response)) => {
                self.on_route_step(&response)
            }
            // Stale page: the user has since jumped to another range or conversation.
            BackendEvent::Response(RequestTag::Page { generation, .. }, _)
                if generation != self.thread.generation =>
            {
                Vec::new()
            }
            BackendEvent::Response(RequestTag::File(tag), outcome) => {
                self.on_file_response(tag, outcome)
            }
            BackendEvent::Response(why, Ok(response)) => self.on_response(why, response),
            BackendEvent::Response(why, Err(refusal)) => self.on_request_error(why, refusal),
            BackendEvent::DoctorFindings(all) => {
                self.findings = Findings { busy: false, all };
                Vec::new()
            }
            // The dialog keeps what the user has typed.
            BackendEvent::Failed(NoticeScope::Page, line)
                if self.dialog == Some(Dialog::Protect) && !self.profile.lock_is_pending =>
            {
                self.end_profile_change();
                self.show_error(NoticeScope::Dialog, line);
                Vec::new()
            }
            BackendEvent::Failed(about, line) => {
                self.findings.busy = false;
                // The error of a page is not seen after the user has left it or locked the app.
                let is_unseen = self.is_changing_profile()
                    && (self.page != Page::Settings || self.profile.lock_is_pending);
                if about == NoticeScope::Page {
                    self.end_profile_change();
                }
                if about == NoticeScope::Page && is_unseen {
                    self.remind(Reminder::ProfileChangeFailed(line));
                } else {
                    self.show_error(about, line);
                }
                Vec::new()
            }
            BackendEvent::Scanned(texts) => self.on_scanned(texts),
            BackendEvent::CameraFrame(picture) => {
                if let CameraState::On(seen) = &mut self.scan.camera {
                    *seen = Some(picture);
                }
                Vec::new()
            }
            // The app handles these itself.
            BackendEvent::Quit
            | BackendEvent::Raise(_)
            | BackendEvent::Tray(_)
            | BackendEvent::ReducedMotion(_) => Vec::new(),
            BackendEvent::Dropped(file, found) => {
                self.on_dropped_image(&file, found);
                Vec::new()
            }
            BackendEvent::HasCamera(has_camera) => {
                self.host.has_camera = has_camera;
                Vec::new()
            }
            BackendEvent::CanNotify(can_notify) => {
                self.host.notifier_missing = !can_notify;
                Vec::new()
            }
            BackendEvent::NodeStalled(is_stalled) => {
                self.node.is_stalled = is_stalled;
                Vec::new()
            }
            BackendEvent::ScanFinished => {
                self.scan.busy = false;
                Vec::new()
            }
            BackendEvent::CameraOff => {
                self.scan.camera = CameraState::Off;
                Vec::new()
            }
            BackendEvent::ShowChat(who) => {
                // An open chat keeps its position, so the message may be out of view.
                let unread = self.people.get(&who).filter(|one| one.unread > 0);
                let newest = unread.and_then(|person| person.chat.last.clone());
                let newest = newest.filter(|_| self.open_chat() == Some(&who));
                let mut effects = self.bring_up_chat(who.clone());
                if let Some(item) = newest {
                    effects.extend(self.load_around(&who, item.message.row, Some(item)));
                }
                effects
            }
            BackendEvent::Invite(invite) => self.handle_action(Action::Invite(invite)),
            BackendEvent::Autostart(autostart) => {
                self.host.autostart = autostart;
                Vec::new()
            }
            BackendEvent::Sheet(sheet) => {
                self.show_sheet(sheet);
                Vec::new()
            }
            BackendEvent::Done(about) => {
                self.drop_notice(&about);
                if about == NoticeScope::Page {
                    self.report_profile_change();
                    self.end_profile_change();
                    self.dialog.take_if(|dialog| *dialog == Dialog::Protect);
                }
                if about == NoticeScope::Dialog {
                    self.dialog = None;
                }
                Vec::new()
            }
        }
    }

    /// Opens a chat or request after input outside the window, such as a click on a notification.
    /// An open dialog is cancelled first, because it would appear to belong to the new page.
    pub(super) fn bring_up_chat(&mut self, who: PersonId) -> Vec<Effect> {
        let mut effects = match self.dialog {
            // Cancelling would void a sheet that the user may have printed already.
            Some(Dialog::Sheet) => return Vec::new(),
            Some(_) => self.handle_action(Action::CloseDialog),
            None => Vec::new(),
        };
        let page = if self.has_request_from(&who) { Page::Request(who) } else { Page::Chat(who) };
        effects.extend(self.handle_action(Action::Navigate(page)));
        effects
    }

    /// Shows a confirmation at the top of the window, for a few seconds.
    pub(super) fn announce(&mut self, line: NoticeText) {
        self.notice = Some(Notice { scope: NoticeScope::App, line, tone: NoticeKind::Success });
    }

    fn on_erased(&mut self, remains: Option<NoticeText>) -> Vec<Effect> {
        self.stage = ProfileStage::Welcome { busy: false, trouble: None };
        let tone = if remains.is_some() { NoticeKind::Problem } else { NoticeKind::Success };
        let line = remains.unwrap_or(NoticeText::Message("settings-erase-done"));
        self.notice = Some(Notice { scope: NoticeScope::Start, line, tone });
        vec![Effect::Platform(PlatformCommand::RemoveAutostart)]
    }

    /// Returns true while the backend works on the profile's keys. It reopens the profile or shows
    /// a sheet when it is done, either of which would replace the lock screen.
    pub(super) const fn is_changing_profile(&self) -> bool {
        self.profile.passphrase.is_changing || (self.recovery.busy && self.recovery.sheet.is_none())
    }

    /// Returns true while the backend closes and reopens the profile. Another such operation has to
    /// wait, because their results cannot be told apart.
    pub const fn is_reopening(&self) -> bool {
        self.profile.is_restarting || self.is_changing_profile()
    }

    /// Reports the success of a passphrase change or a recovery operation.
    fn report_profile_change(&mut self) {
        self.reminders.retain(|shown| !matches!(shown, Reminder::ProfileChangeFailed(_)));
        // The backup that was saved earlier lacks the new key or code.
        if self.recovery.on_success.is_some() {
            self.backup = Backup::default();
        }
        if self.recovery.on_success == Some(RecoveryOutcome::KeyReplaced) {
            self.drop_restore_advice("backup-restored-sheet");
        }
        self.recovery.outcome = self.recovery.on_success.or(self.recovery.outcome);
        if self.profile.passphrase.is_changing {
            self.drop_restore_advice("backup-restored-passphrase");
            let line = NoticeText::Message(if self.profile.passphrase.is_set {
                "settings-passphrase-saved"
            } else if self.dialog == Some(Dialog::Protect) {
                "protect-nothing-done"
            } else {
                "settings-passphrase-removed"
            });
            self.announce(line);
        }
    }

    /// Clears the busy flags after a passphrase change or a recovery operation.
    const fn end_profile_change(&mut self) {
        self.profile.passphrase.is_changing = false;
        (self.recovery.busy, self.recovery.on_success) = (false, None);
        self.profile.key_change = None;
    }

    fn on_node_event(&mut self, line: EventLine) -> Vec<Effect> {
        // req: REQ-29
        if matches!(line.event, NodeEvent::RelayAdopted { .. }) && self.node.lacks_chat_state {
            self.remind(Reminder::RelayAdopted);
        }
        match line.event.for_any_chat() {
            NodeEvent::ViewsChanged { .. } => self.on_views_changed(),
            NodeEvent::MessageChanged { change, item } => {
                self.on_message_changed(change, &item);
                Vec::new()
            }
            NodeEvent::MessageDeleted { identity, message_id } => {
                self.release_message(&PersonId::new(&identity), &message_id);
                self.selection.iter_mut().for_each(|selection| _ = selection.remove(&message_id));
                Vec::new()
            }
            NodeEvent::ConversationCleared { identity } => {
                self.release_messages(&PersonId::new(&identity));
                Vec::new()
            }
            // The link and the relays in the card decide where a file can be stored.
            NodeEvent::PeerUp { identity, .. } | NodeEvent::PeerDown { identity, .. } => {
                let limits = self.request_file_limits(&PersonId::new(&identity));
                limits.into_iter().chain(self.refresh_routes()).collect()
            }
            NodeEvent::Contact { contact } => {
                Vec::from_iter(self.request_file_limits(&PersonId::new(&contact.identity)))
            }
            // This is also the only event about the state of an adopted relay.
            NodeEvent::ContactRelay {} if !self.relays().iter().any(|relay| relay.adopted) => {
                self.request_contact_relays().into_iter().collect()
            }
            NodeEvent::Safety(safety) => {
                self.safety = safety;
                // The host's interfaces may have changed, which the settings list.
                vec![Effect::Request(Request::Settings, RequestTag::SettingsPoll)]
            }
            NodeEvent::RelayUp { .. }
            | NodeEvent::RelayDown { .. }
            | NodeEvent::RelayAdopted { .. }
            | NodeEvent::ContactRelay {}
            | NodeEvent::RelayClockDiffers { .. }
            | NodeEvent::ProfileElsewhere { .. }
            | NodeEvent::ClockDiffers { .. } => {
                let mut orders = vec![Effect::Request(Request::Status, RequestTag::Status)];
                orders.extend(self.refresh_routes());
                orders.extend(self.request_contact_relays());
                orders.push(super::reachability::REQUEST_OPERATORS);
                orders
            }
            NodeEvent::StoreFailed { message } => {
                self.show_error(
                    NoticeScope::Store,
                    NoticeText::rejected(ErrorKind::StoreFailed, &message),
                );
                Vec::new()
            }
            NodeEvent::StoreWorks => {
                self.drop_notice(&NoticeScope::Store);
                self.retry_reads()
            }
            NodeEvent::SettingsUnsaved => {
                self.node.settings_unsaved = true;
                Vec::new()
            }
            NodeEvent::SettingsSaved => {
                self.node.settings_unsaved = false;
                self.notice.take_if(|notice| {
                    matches!(notice.line, NoticeText::Detailed("error-settings-save", _))
                });
                Vec::new()
            }
            NodeEvent::Devices {} => Vec::from_iter(self.devices.refresh()),
            NodeEvent::Phones {} => vec![super::phones::request()],
            NodeEvent::DirectLink { link } => self.on_direct_link(link),
            NodeEvent::Call { call } => {
                self.on_call(*call, line.at);
                Vec::new()
            }
            NodeEvent::Missed { .. } => self.refresh_all(),
            _ => Vec::new(),
        }
    }

    fn on_message_changed(&mut self, change: MessageChange, new: &TimelineItem) {
        self.files.on_item_changed(new);
        if change == MessageChange::Deleted {
            self.release_message(&PersonId::new(&new.message.identity), &new.message.message_id);
        }
        // The progress of a transfer is too frequent for `views_changed`, so its event has the new
        // view. A late event cannot undo a deletion or the transfer's end, which change the state.
        let stage = |item: &TimelineItem| Some((item.message.row, item.file.as_ref()?.state));
        if change == MessageChange::File && new.file.is_some() {
            let listed = self.files.gallery.iter_mut().flat_map(|gallery| &mut gallery.items);
            let shown = self.thread.messages.iter_mut().chain(listed);
            shown.filter(|item| stage(item) == stage(new)).for_each(|item| item.clone_from(new));
            self.thread.apply_marks();
        }
    }

    /// Returns the requests that refresh the open page, if it shows counts or settings.
    pub fn status_poll(&self) -> Vec<Effect> {
        // No event says that a relay has registered a new invite, or that Tor has published one.
        if let Some(request) = self.refresh_invite() {
            return vec![request];
        }
        // Nor does one say that the main device's code has expired.
        if self.stage == ProfileStage::Open && self.devices.role() == DeviceRole::Linking {
            return vec![Effect::Request(Request::Devices, RequestTag::Devices(DeviceTag::View))];
        }
        if self.page == Page::Storage {
            return self.request_storage();
        }
        let is_polled =
            matches!(self.page, Page::Settings | Page::Network | Page::Safety | Page::OffGrid);
        if !is_polled || self.stage != ProfileStage::Open {
            return Vec::new();
        }
        let mut effects = self.request_status_and_settings();
        effects.extend(self.refresh_routes());
        // No event reports an uplink's traffic.
        effects.extend(self.routes.refresh().filter(|_| self.page == Page::OffGrid));
        effects.extend(self.request_relay_operators());
        // The settings ask the user to delete them.
        if !self.profile.replaced.is_empty() {
            effects.push(Effect::ListReplacedProfiles);
        }
        effects
    }

    /// Requests the status and the settings, which other clients change without an event.
    pub(super) fn request_status_and_settings(&self) -> Vec<Effect> {
        if self.stage != ProfileStage::Open {
            return Vec::new();
        }
        vec![
            Effect::Request(Request::Settings, RequestTag::SettingsPoll),
            Effect::Request(Request::Status, RequestTag::Status),
        ]
    }

    /// Refreshes the routes on the Safety page. The node reports them when Safety changes, but not
    /// when connections open or close.
    fn refresh_routes(&self) -> Option<Effect> {
        (self.page == Page::Safety).then_some(Effect::Request(Request::Safety, RequestTag::Safety))
    }
}
