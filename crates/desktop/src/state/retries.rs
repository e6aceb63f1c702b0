//! Removal of an error when the action that has caused it is tried again. If the retry fails too,
//! its own error appears.

use super::files::{FileAction, OutboxAction};
use super::{
    Action, BackupAction, CallAction, MessageAction, Notice, NoticeKind, NoticeScope,
    PlatformCommand, RequestFailure, State,
};
use crate::notice_text::NoticeText;

/// An operation whose error is shown in a place that unrelated errors share.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Operation {
    ChangeConversation,
    LoadMessages,
    Forward,
    Browse,
    UseFile,
    Backup,
    Call,
}

/// Attributes errors to operations, because a failure event does not name its cause.
#[derive(Debug, Default)]
pub(super) struct Attempts {
    /// The last operation started that reports its error at the top of the window.
    latest: Option<Operation>,
    /// The operation behind the last error.
    pub(super) failed: Option<Operation>,
    /// The refusal that is shown at the top of the window until the user leaves the page.
    refusal: Option<Notice>,
}

impl Attempts {
    pub(super) fn on_error(&mut self, scope: &NoticeScope) {
        self.failed = self.latest.filter(|_| *scope == NoticeScope::App);
    }
}

impl State {
    /// Removes the error that an earlier attempt at `action` may have left.
    pub(super) fn begin_attempt(&mut self, action: &Action) {
        if let Some(operation) = operation_of(action) {
            self.drop_error_of(operation);
            self.attempts.latest = Some(operation);
        }
        self.notice.take_if(|notice| {
            notice.tone == NoticeKind::Problem && reports_in(action, &notice.scope)
        });
    }

    /// Shows a refusal about a chat that need not be in view. It ends when the user moves on.
    pub(super) fn show_refusal(&mut self, refusal: RequestFailure) {
        self.show_passing_error(refusal.into());
    }

    /// Like [`Self::show_refusal`], for any error.
    pub(super) fn show_passing_error(&mut self, error: NoticeText) {
        self.show_error(NoticeScope::App, error);
        self.attempts.refusal.clone_from(&self.notice);
    }

    pub(super) fn drop_refusal(&mut self) {
        let refusal = self.attempts.refusal.take();
        self.notice.take_if(|notice| Some(&*notice) == refusal.as_ref());
    }

    pub(super) fn drop_error_of(&mut self, operation: Operation) {
        if self.attempts.failed.take_if(|failed| *failed == operation).is_some() {
            self.notice.take_if(|notice| notice.tone == NoticeKind::Problem);
        }
    }
}

const fn operation_of(action: &Action) -> Option<Operation> {
    match action {
        Action::Conversation(..) => Some(Operation::ChangeConversation),
        Action::Platform(PlatformCommand::Browse(_)) => Some(Operation::Browse),
        Action::Message(_, MessageAction::Forward(..)) => Some(Operation::Forward),
        // Views load media on their own, which is no retry by the user.
        Action::File(_, FileAction::Load(..) | FileAction::ListMedia(_)) => None,
        // The error may be the reason for stopping.
        Action::File(_, FileAction::Outbox(OutboxAction::Stop)) => None,
        Action::File(..) | Action::Platform(PlatformCommand::File(_)) => Some(Operation::UseFile),
        Action::Backup(BackupAction::Start(_)) => Some(Operation::Backup),
        Action::Call(CallAction::Place(_) | CallAction::Answer(_)) => Some(Operation::Call),
        _ => None,
    }
}

/// True if `scope` is the page, dialog or chat in which an error of `action` is shown.
fn reports_in(action: &Action, scope: &NoticeScope) -> bool {
    match action {
        Action::Trust(..)
        | Action::NewCircuits
        | Action::SetName(_)
        | Action::SetVisible(_)
        | Action::Set(..)
        | Action::AddRelay { .. }
        | Action::RemoveRelay(_)
        | Action::Restart
        | Action::Ignore(_)
        | Action::Platform(
            PlatformCommand::Prefs(_) | PlatformCommand::Autostart(_) | PlatformCommand::Show(_),
        ) => *scope == NoticeScope::Page,
        Action::Add { .. } | Action::Reconnect { .. } | Action::Accept(_) => {
            matches!(scope, NoticeScope::Page | NoticeScope::Dialog)
        }
        Action::Message(
            who,
            MessageAction::React { .. }
            | MessageAction::Delete(_)
            | MessageAction::DeleteForEveryone(_),
        ) => *scope == NoticeScope::Chat(who.clone()),
        Action::Rename(who, _)
        | Action::Verify(who, _)
        | Action::Block(who)
        | Action::Unblock(who)
        | Action::Remove(who) => {
            *scope == NoticeScope::Dialog || *scope == NoticeScope::Chat(who.clone())
        }
        Action::Platform(
            PlatformCommand::CopyCode(_)
            | PlatformCommand::SaveCode(_)
            | PlatformCommand::PrintCode(_)
            | PlatformCommand::ExportSheet(..)
            | PlatformCommand::OpenPicture
            | PlatformCommand::ReadPictures(_)
            | PlatformCommand::ReadClipboard
            | PlatformCommand::Camera(true),
        ) => *scope == NoticeScope::Dialog,
        _ => false,
    }
}
