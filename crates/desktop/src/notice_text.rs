//! The text of notices and errors, localised when it is painted.
//!
//! The node and the client library report errors in English. This module maps each error's type
//! and kind, never its wording, to a Fluent message. The original is appended as a technical
//! detail if it may say more than the message, such as a path, a limit or the cause.

use std::fmt::Display;

use tokio::task::JoinError;
use tortalk_client::profiles::{CreateProfileError, OpenProfileError, ProtectError};
use tortalk_client::session::SessionError;
use tortalk_node::control::client::ClientError;
use tortalk_node::control::protocol::ErrorKind;
use tortalk_node::profile::{
    CreateError, FileError, IdentityFault, OpenError, PassphraseError, RecoveryError, RepairError,
};
use tortalk_node::{DatabaseError, LockError, NodeError, SqliteError, StartError, StoreError};

use crate::i18n::Translator;
use crate::tr;

#[cfg(test)]
mod tests;

/// The text of a notice or an error.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NoticeText {
    /// Text that is shown as it is.
    Literal(String),
    /// The id of a Fluent message.
    Message(&'static str),
    /// The id of a Fluent message, and the technical detail that follows it.
    Detailed(&'static str, String),
    /// A text that the engine has chosen.
    View(tortalk_node::control::protocol::Text),
    /// The confirmation of an export.
    Exported(ExportSummary),
    /// The confirmation of a forward, with the names of its recipients.
    Forwarded(Vec<Self>),
    /// Notices that have arisen together, in order.
    Several(Vec<Self>),
}

/// The result of an export.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExportSummary {
    /// The file that was written.
    pub file: std::path::PathBuf,
    /// The number of disappearing messages, which were left out.
    pub omitted: u64,
    /// The number of attachments that were copied into a folder beside it.
    pub files: u64,
    /// The number of attachments that are only named.
    pub files_missing: u64,
}

impl ExportSummary {
    fn localize(&self, words: &Translator) -> String {
        let file = self.file.display().to_string();
        let mut parts = vec![match self.omitted {
            0 => tr!(words, "machine-saved", file = &file),
            count => tr!(words, "chat-export-omitted", file = &file, count = count),
        }];
        if self.files > 0 {
            let folder = tortalk_client::export::files_folder(&self.file).display().to_string();
            parts.push(tr!(words, "files-exported", folder = &folder));
        }
        if self.files_missing > 0 {
            parts.push(tr!(words, "files-export-missing", count = self.files_missing));
        }
        parts.join(" · ")
    }
}

impl NoticeText {
    /// The message `id`, followed by `detail`.
    pub fn detailed(id: &'static str, detail: impl Display) -> Self {
        Self::Detailed(id, detail.to_string())
    }

    /// The text for a request that the node rejected with `kind` and the English `message`.
    pub fn rejected(kind: ErrorKind, message: &str) -> Self {
        let id = kind.text_id();
        if kind.needs_detail() { Self::detailed(id, message) } else { Self::Message(id) }
    }

    /// The text in the language of `words`.
    pub fn localize(&self, words: &Translator) -> String {
        match self {
            Self::Literal(text) => text.clone(),
            Self::Message(id) => words.tr(id).into_owned(),
            Self::View(text) => words.text(text),
            Self::Exported(summary) => summary.localize(words),
            Self::Forwarded(recipients) => {
                let names: Vec<_> = recipients.iter().map(|name| name.localize(words)).collect();
                tr!(words, "chat-forwarded", names = &names.join(", "))
            }
            Self::Several(parts) => {
                parts.iter().map(|part| part.localize(words)).collect::<Vec<_>>().join(" ")
            }
            Self::Detailed(id, detail) => {
                tr!(words, "error-with-detail", summary = &*words.tr(id), detail = detail)
            }
        }
    }
}

impl From<String> for NoticeText {
    fn from(text: String) -> Self {
        Self::Literal(text)
    }
}

impl From<&str> for NoticeText {
    fn from(text: &str) -> Self {
        Self::Literal(text.to_owned())
    }
}

impl From<SessionError> for NoticeText {
    fn from(error: SessionError) -> Self {
        let id = match &error {
            SessionError::Open(error) => return error.clone().into(),
            SessionError::Refused(refused) => {
                return Self::rejected(refused.kind, &error.to_string());
            }
            SessionError::Start(StartError::Store(error))
            | SessionError::Ended(NodeError::Store(error)) => store_error_id(error),
            SessionError::Start(StartError::Listen(_)) => "error-port",
            SessionError::Start(StartError::Control(_)) => "error-profile-file",
            SessionError::Start(StartError::System(_)) => "error-start",
            SessionError::Client(ClientError::Answer) => return Self::Message("error-version"),
            SessionError::Client(_) => "error-connection",
            _ => "error-unexpected",
        };
        Self::detailed(id, error)
    }
}

impl From<OpenProfileError> for NoticeText {
    fn from(error: OpenProfileError) -> Self {
        match &error {
            OpenProfileError::NeedsPassphrase { .. } | OpenProfileError::WrongPassphrase { .. } => {
                Self::Message("error-passphrase")
            }
            OpenProfileError::KeyStore(_) | OpenProfileError::WrongRecoveryCode(_) => {
                Self::Message("error-key-store")
            }
            OpenProfileError::Open(cause) => Self::detailed(open_error_id(cause), &error),
            _ => Self::detailed("error-unexpected", &error),
        }
    }
}

impl From<CreateProfileError> for NoticeText {
    fn from(error: CreateProfileError) -> Self {
        match &error {
            CreateProfileError::Clock => Self::Message("error-clock"),
            CreateProfileError::Create(cause) => Self::detailed(create_error_id(cause), &error),
            _ => Self::detailed("error-unexpected", &error),
        }
    }
}

impl From<PassphraseError> for NoticeText {
    fn from(error: PassphraseError) -> Self {
        match &error {
            PassphraseError::Unfinished(cause) => {
                Self::detailed("error-passphrase-unfinished", cause)
            }
            PassphraseError::Open(cause) => Self::detailed(open_error_id(cause), &error),
            PassphraseError::Write(cause) => Self::detailed(file_error_id(cause), &error),
            _ => Self::detailed("error-unexpected", &error),
        }
    }
}

/// Adds to an error that the recovery sheet which the user has just confirmed is not valid.
pub(crate) fn void_sheet(error: impl Into<NoticeText>) -> NoticeText {
    NoticeText::Several(vec![error.into(), NoticeText::Message("protect-sheet-void")])
}

impl From<ProtectError> for NoticeText {
    fn from(error: ProtectError) -> Self {
        match error {
            ProtectError::Create(error) => error.into(),
            ProtectError::Change(error) => (*error).into(),
            _ => Self::Message("error-key-store"),
        }
    }
}

impl From<RecoveryError> for NoticeText {
    fn from(error: RecoveryError) -> Self {
        match &error {
            RecoveryError::None => Self::Message("settings-stolen-none"),
            RecoveryError::OtherCode => Self::Message("error-recovery-other-code"),
            RecoveryError::Itself => Self::Message("error-recovery-itself"),
            RecoveryError::ComesAfterAnother => Self::Message("error-recovery-taken"),
            RecoveryError::Unfinished(cause) => Self::detailed("error-recovery-unfinished", cause),
            RecoveryError::Unchanged(cause) => Self::detailed("error-recovery-unchanged", cause),
            RecoveryError::KeyStore => void_sheet(Self::Message("error-key-store")),
            RecoveryError::Open(cause) => Self::detailed(open_error_id(cause), &error),
            _ => Self::detailed("error-unexpected", &error),
        }
    }
}

impl From<RepairError> for NoticeText {
    fn from(error: RepairError) -> Self {
        let id = match &error {
            RepairError::Store(error) => store_error_id(error),
            RepairError::File(error) => file_error_id(error),
            _ => "error-unexpected",
        };
        Self::detailed(id, error)
    }
}

impl From<FileError> for NoticeText {
    fn from(error: FileError) -> Self {
        Self::detailed(file_error_id(&error), error)
    }
}

impl From<JoinError> for NoticeText {
    fn from(error: JoinError) -> Self {
        Self::detailed("error-unexpected", error)
    }
}

fn open_error_id(error: &OpenError) -> &'static str {
    match error {
        OpenError::NotThere { .. } | OpenError::Unfinished { .. } => "error-profile-missing",
        OpenError::Lock(error) => lock_error_id(error),
        OpenError::Settings(_) | OpenError::Relay(_) | OpenError::Reserved(_) => {
            "error-settings-file"
        }
        OpenError::Identity { fault: IdentityFault::Newer(_), .. } | OpenError::KeyNewer { .. } => {
            "error-newer"
        }
        OpenError::Identity {
            fault: IdentityFault::NeedsPassphrase | IdentityFault::WrongPassphrase,
            ..
        } => "error-passphrase",
        OpenError::Identity { fault: IdentityFault::NeedsKeyStore, .. } => "error-key-store",
        OpenError::IdentityMissing { .. }
        | OpenError::Identity { .. }
        | OpenError::KeyMissing { .. }
        | OpenError::KeyDamaged { .. } => "error-key-file",
        OpenError::File(error) => file_error_id(error),
        OpenError::Store(error) => store_error_id(error),
        _ => "error-unexpected",
    }
}

fn create_error_id(error: &CreateError) -> &'static str {
    match error {
        CreateError::AlreadyThere { .. }
        | CreateError::Remains { .. }
        | CreateError::NotEmpty { .. } => "error-folder-not-empty",
        CreateError::Name(_) => "error-name",
        CreateError::Lock(error) => lock_error_id(error),
        CreateError::Settings(_) | CreateError::Reserved(_) => "error-settings-file",
        CreateError::SetName(_) => "error-settings-save",
        CreateError::File(error) => file_error_id(error),
        CreateError::Store(error) => store_error_id(error),
        _ => "error-unexpected",
    }
}

const fn store_error_id(error: &StoreError) -> &'static str {
    match error {
        StoreError::Fault(SqliteError::Full)
        | StoreError::Open(DatabaseError::Fault { fault: SqliteError::Full, .. }) => {
            "error-disk-full"
        }
        StoreError::Open(DatabaseError::Newer { .. }) => "error-newer",
        _ => "error-database",
    }
}

const fn file_error_id(error: &FileError) -> &'static str {
    match error {
        FileError::Unwritable { fault: SqliteError::Full, .. } => "error-disk-full",
        _ => "error-profile-file",
    }
}

const fn lock_error_id(error: &LockError) -> &'static str {
    match error {
        LockError::InUse { .. } => "error-profile-in-use",
        LockError::NoFolder { .. } => "error-profile-missing",
        LockError::Fault { fault: SqliteError::Full, .. } => "error-disk-full",
        _ => "error-profile-file",
    }
}
