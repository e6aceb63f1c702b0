//! Exit codes and command failures.

use std::io;
use std::process::ExitCode;

use tortalk_client::call::CallError;
use tortalk_client::files;
use tortalk_client::profiles::{
    CreateProfileError, DeleteError, KeyStoreFault, OpenProfileError, ProtectError,
};
use tortalk_client::session::SessionError;
use tortalk_media::VoiceError;
use tortalk_node::control::client::ClientError;
use tortalk_node::control::protocol::{ErrorKind, RequestError};
use tortalk_node::profile::backup::{BackupError, FormatError};
use tortalk_node::profile::{
    CreateError, FileError, IdentityFault, OpenError, PassphraseError, RecoveryError, RepairError,
};
use tortalk_node::{DatabaseError, LockError, NodeError, SqliteError, StartError, StoreError};

use crate::text;

/// The exit codes, documented in `tortalk --help` and docs/reference/commands.md.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[repr(u8)]
pub(crate) enum Exit {
    Done = 0,
    Environment = 1,
    Profile = 3,
    Passphrase = 4,
    NotFound = 5,
    NotDelivered = 6,
    NoTor = 7,
    Usage = 64,
    Data = 65,
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit as u8)
    }
}

/// A command's failure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Failure {
    pub(crate) exit: Exit,
    /// The machine-readable error kind.
    pub(crate) kind: String,
    /// One line with the cause and the remedy. Empty for a silent exit.
    pub(crate) line: String,
}

impl Failure {
    pub(crate) fn new(exit: Exit, line: impl AsRef<str>) -> Self {
        let kind = match exit {
            Exit::Done => "done",
            Exit::Environment => "failed",
            Exit::Profile => "profile",
            Exit::Passphrase => "passphrase",
            Exit::NotFound => "not_found",
            Exit::NotDelivered => "not_delivered",
            Exit::NoTor => "no_tor",
            Exit::Usage => "usage",
            Exit::Data => "unusable",
        };
        Self { exit, kind: kind.to_owned(), line: text::one_line(line.as_ref()) }
    }

    pub(crate) fn environment(line: impl AsRef<str>) -> Self {
        Self::new(Exit::Environment, line)
    }

    /// Creates a silent failure, for example after the reader has closed stdout.
    pub(crate) fn quiet(exit: Exit) -> Self {
        Self::new(exit, "")
    }

    /// Creates the failure for a response of the wrong type.
    pub(crate) fn unexpected_response() -> Self {
        Self::environment(ClientError::Answer.to_string())
    }

    /// Creates the failure for a command that the running node is too old for.
    pub(crate) fn older_node() -> Self {
        Self::environment("an older torTalk runs this profile: restart it with this version")
    }

    /// Creates the failure for a write error on stdout.
    pub(crate) fn output(error: &io::Error) -> Self {
        if error.kind() == io::ErrorKind::BrokenPipe {
            return Self::quiet(Exit::Done);
        }
        Self::environment(format!("cannot write the output ({error}): check its destination"))
    }
}

impl From<RequestError> for Failure {
    fn from(error: RequestError) -> Self {
        let exit = match error.kind {
            ErrorKind::NoSuchRequest
            | ErrorKind::UnknownWho
            | ErrorKind::AmbiguousWho
            | ErrorKind::NotAContact
            | ErrorKind::NoSuchMessage
            | ErrorKind::AmbiguousMessage
            | ErrorKind::NoSuchNetwork => Exit::NotFound,
            ErrorKind::BadRequest
            | ErrorKind::TooLong
            | ErrorKind::BadAddress
            | ErrorKind::Yourself
            | ErrorKind::Blocked
            | ErrorKind::TextTooLong
            | ErrorKind::TextEmpty
            | ErrorKind::BadName
            | ErrorKind::BadCard
            | ErrorKind::NotAllowed
            | ErrorKind::GroupRefused
            | ErrorKind::BadEmoji
            | ErrorKind::BadTimer
            | ErrorKind::FileTooLarge
            | ErrorKind::LocationRemains
            | ErrorKind::TimerChanged
            | ErrorKind::NoFile
            | ErrorKind::WrongDigits
            | ErrorKind::BadCode
            | ErrorKind::CardOutdated => Exit::Data,
            ErrorKind::MainDeviceOnly | ErrorKind::Unlinked => Exit::Profile,
            _ => Exit::Environment,
        };
        let kind = serde_json::to_value(error.kind).ok();
        let kind = kind.and_then(|kind| kind.as_str().map(str::to_owned));
        let failure = Self::new(exit, &error.message);
        Self { kind: kind.unwrap_or_else(|| failure.kind.clone()), ..failure }
    }
}

impl From<SessionError> for Failure {
    fn from(error: SessionError) -> Self {
        match error {
            SessionError::Open(error) => error.into(),
            SessionError::Start(error) => error.into(),
            SessionError::Refused(error) => error.into(),
            SessionError::Ended(error) => error.into(),
            error => Self::environment(error.to_string()),
        }
    }
}

impl From<CallError> for Failure {
    fn from(error: CallError) -> Self {
        match error {
            CallError::Sound(error) => error.into(),
            CallError::Session(error) => error.into(),
            error => Self::environment(error.to_string()),
        }
    }
}

impl From<VoiceError> for Failure {
    fn from(error: VoiceError) -> Self {
        let (kind, remedy) = match error {
            VoiceError::NoMicrophone => ("no_microphone", ": connect one, and allow its use"),
            VoiceError::NoSpeaker => ("no_speaker", ": connect some"),
            _ => ("no_sound", ""),
        };
        Self { kind: kind.to_owned(), ..Self::environment(format!("{error}{remedy}")) }
    }
}

impl From<files::FileError> for Failure {
    fn from(error: files::FileError) -> Self {
        match error {
            files::FileError::Session(error) => error.into(),
            files::FileError::Io { .. } => {
                Self::new(Exit::Data, format!("{error}: check the path and its permissions"))
            }
            files::FileError::Stopped(_) => Self::environment(error.to_string()),
            error => Self::new(Exit::Data, error.to_string()),
        }
    }
}

impl From<OpenProfileError> for Failure {
    fn from(error: OpenProfileError) -> Self {
        match error {
            OpenProfileError::Open(error) => error.into(),
            OpenProfileError::KeyStore(KeyStoreFault::Unavailable | KeyStoreFault::Locked) => {
                Self::environment(error.to_string())
            }
            error => Self::new(Exit::Passphrase, error.to_string()),
        }
    }
}

impl From<OpenError> for Failure {
    fn from(error: OpenError) -> Self {
        let exit = match &error {
            OpenError::Identity {
                fault: IdentityFault::NeedsPassphrase | IdentityFault::WrongPassphrase,
                ..
            } => Exit::Passphrase,
            OpenError::Lock(error) => lock_exit(error),
            OpenError::File(_) => Exit::Environment,
            OpenError::Store(error) => store_exit(error),
            _ => Exit::Profile,
        };
        Self::new(exit, error.to_string())
    }
}

impl From<CreateProfileError> for Failure {
    fn from(error: CreateProfileError) -> Self {
        match error {
            CreateProfileError::Create(error) => (*error).into(),
            error => Self::environment(error.to_string()),
        }
    }
}

impl From<CreateError> for Failure {
    fn from(error: CreateError) -> Self {
        let exit = match &error {
            CreateError::Name(name) => {
                return Self::new(Exit::Data, format!("{name}: choose another name"));
            }
            CreateError::Lock(error) => lock_exit(error),
            CreateError::Store(error) => store_exit(error),
            CreateError::File(_) | CreateError::SetName(_) => Exit::Environment,
            _ => Exit::Profile,
        };
        Self::new(exit, error.to_string())
    }
}

impl From<PassphraseError> for Failure {
    fn from(error: PassphraseError) -> Self {
        match error {
            PassphraseError::Open(error) => error.into(),
            error => Self::environment(error.to_string()),
        }
    }
}

impl From<ProtectError> for Failure {
    fn from(error: ProtectError) -> Self {
        match error {
            ProtectError::Change(error) => (*error).into(),
            error => Self::environment(error.to_string()),
        }
    }
}

impl From<RecoveryError> for Failure {
    fn from(error: RecoveryError) -> Self {
        match error {
            RecoveryError::Open(error) => error.into(),
            RecoveryError::Unchanged(ref cause) => {
                Self::new(Self::from(cause.clone()).exit, error.to_string())
            }
            RecoveryError::Unfinished(_) => Self::environment(error.to_string()),
            RecoveryError::None => Self::new(Exit::Profile, error.to_string()),
            error => Self::new(Exit::Data, error.to_string()),
        }
    }
}

impl From<DeleteError> for Failure {
    fn from(error: DeleteError) -> Self {
        let exit = match &error {
            DeleteError::Lock(error) => lock_exit(error),
            DeleteError::StillOpen { dir, pid } => {
                lock_exit(&LockError::InUse { dir: dir.clone(), pid: *pid })
            }
            DeleteError::File(_) => Exit::Environment,
            _ => Exit::Profile,
        };
        Self::new(exit, error.to_string())
    }
}

impl From<FileError> for Failure {
    fn from(error: FileError) -> Self {
        Self::environment(error.to_string())
    }
}

impl From<RepairError> for Failure {
    fn from(error: RepairError) -> Self {
        let exit = match &error {
            RepairError::Store(error) => store_exit(error),
            _ => Exit::Environment,
        };
        Self::new(exit, error.to_string())
    }
}

impl From<BackupError> for Failure {
    fn from(error: BackupError) -> Self {
        let exit = match error {
            BackupError::Profile(error) => return (*error).into(),
            BackupError::Format { fault: FormatError::WrongPassphrase, .. } => Exit::Passphrase,
            BackupError::Format { .. }
            | BackupError::NotFound { .. }
            | BackupError::IsFolder { .. }
            | BackupError::BackupExists { .. }
            | BackupError::OtherFileExists { .. }
            | BackupError::InsideProfile { .. } => Exit::Data,
            BackupError::DatabaseDamaged
            | BackupError::KeyChanging
            | BackupError::TooBusy
            | BackupError::Concurrent
            | BackupError::ProfileExists { .. }
            | BackupError::IdentityReplaced
            | BackupError::NotEmpty { .. } => Exit::Profile,
            _ => Exit::Environment,
        };
        let failure = Self::new(exit, error.to_string());
        let kind = match error {
            BackupError::Format {
                fault: FormatError::NotBackup | FormatError::Archive, ..
            } => "not_a_backup",
            BackupError::Format { fault: FormatError::Newer, .. } => "backup_newer",
            BackupError::Format { fault: FormatError::Truncated, .. } => "backup_truncated",
            BackupError::Format { fault: FormatError::Damaged, .. } => "backup_damaged",
            BackupError::File(FileError::Unwritable { fault: SqliteError::Full, .. }) => {
                "disk_full"
            }
            _ => return failure,
        };
        Self { kind: kind.to_owned(), ..failure }
    }
}

impl From<StartError> for Failure {
    fn from(error: StartError) -> Self {
        let exit = match &error {
            StartError::Store(error) => store_exit(error),
            _ => Exit::Environment,
        };
        Self::new(exit, error.to_string())
    }
}

impl From<StoreError> for Failure {
    fn from(error: StoreError) -> Self {
        Self::new(store_exit(&error), error.to_string())
    }
}

impl From<NodeError> for Failure {
    fn from(error: NodeError) -> Self {
        let exit = match &error {
            NodeError::Store(error) => store_exit(error),
            _ => Exit::Environment,
        };
        Self::new(exit, error.to_string())
    }
}

const fn lock_exit(error: &LockError) -> Exit {
    match error {
        LockError::Fault { fault, .. } => sqlite_exit(*fault),
        _ => Exit::Profile,
    }
}

const fn store_exit(error: &StoreError) -> Exit {
    match error {
        StoreError::Fault(fault) | StoreError::Open(DatabaseError::Fault { fault, .. }) => {
            sqlite_exit(*fault)
        }
        _ => Exit::Profile,
    }
}

/// Disk errors count as environment errors, and damaged data as a profile error.
const fn sqlite_exit(fault: SqliteError) -> Exit {
    match fault {
        SqliteError::Damaged => Exit::Profile,
        _ => Exit::Environment,
    }
}
