//! What a client does around the requests that link a device.

use std::path::Path;

use tortalk_node::control::client::ClientError;
use tortalk_node::control::protocol::{DevicesView, ErrorKind, Request, Response};
use tortalk_node::profile::{self, ProtectedBy};
use tortalk_node::{SETTINGS_FILE, SettingsChange, SettingsValue};

use crate::profiles::{
    self, CreateProfileError, NoPassphrase, OpenProfileError, Passphrase, PassphraseAttempt,
    Profile,
};
use crate::session::{Session, SessionError};

pub use tortalk_node::{LinkCode, LinkCodeError as CodeError, clean_invite};

/// An error creating the profile of a new device.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum NewDeviceError {
    /// The profile could not be created.
    #[error(transparent)]
    Create(#[from] CreateProfileError),
    /// It was created, but Safety could not be turned on.
    #[error("cannot turn Safety on, which your main device has: {0}")]
    Safety(String),
    /// It was created, but could not be opened again.
    #[error(transparent)]
    Open(#[from] OpenProfileError),
}

/// Asks for the profile's passphrase, if it has one, and checks it. A client does this before it
/// shows a linking code, so that a moment at an unlocked computer is not enough to link a device.
/// `ask` is as in [`profiles::open`]. The profile may be in use. Blocks for each attempt.
///
/// # Errors
/// See [`OpenProfileError`].
pub fn check_passphrase(
    dir: &Path,
    mut ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
) -> Result<(), OpenProfileError> {
    if profile::protection(dir)? != ProtectedBy::Passphrase {
        return Ok(());
    }
    let mut attempt = PassphraseAttempt::First;
    loop {
        let path = dir.to_owned();
        match ask(attempt) {
            Ok(typed) if profile::opens_with(dir, Some(&typed))? => return Ok(()),
            Ok(_) => attempt = PassphraseAttempt::Again,
            Err(NoPassphrase::Failed(line)) => return Err(OpenProfileError::NotAsked(line)),
            Err(NoPassphrase::None) if attempt == PassphraseAttempt::First => {
                return Err(OpenProfileError::NeedsPassphrase { path });
            }
            Err(NoPassphrase::None) => return Err(OpenProfileError::WrongPassphrase { path }),
        }
    }
}

/// Creates the empty profile that `link_device` needs, without a name or a recovery code. Safety is
/// on from its first start if the main device has it on. Blocks.
///
/// # Errors
/// See [`NewDeviceError`].
pub fn create_profile(
    dir: &Path,
    code: &LinkCode,
    passphrase: Option<&Passphrase>,
) -> Result<Profile, NewDeviceError> {
    let profile = profiles::create(dir, "", passphrase)?;
    if !code.has_safety {
        return Ok(profile);
    }
    let (section, key) = ("server".to_owned(), "safety_mode".to_owned());
    let written = SettingsChange::Set { section, key, value: SettingsValue::Flag(true) }
        .write(&dir.join(SETTINGS_FILE));
    written.map_err(|error| NewDeviceError::Safety(error.to_string()))?;
    drop(profile);
    Ok(profiles::open(dir, profiles::given(passphrase.map(Passphrase::duplicate)))?)
}

/// Returns true if a client asks, before it restores a backup into `dir`, whether the device that
/// made it is still in use, and then offers linking instead. Two copies of one profile would each
/// get only some of the messages. A restore over a profile is taken to be on the same device.
pub fn restore_offers_linking(dir: &Path) -> bool {
    !profile::exists(dir)
}

/// Returns true if the text has a linking code, even a damaged one.
pub fn has_linking_code(text: &str) -> bool {
    !matches!(LinkCode::find(text), Err(CodeError::Missing | CodeError::Invite))
}

/// Sends `devices`, or a request that links or unlinks one. Returns `None` if the running node is
/// too old for linked devices.
///
/// # Errors
/// As [`Session::request`].
pub async fn request(
    session: &Session,
    request: Request,
) -> Result<Option<DevicesView>, SessionError> {
    let is_unknown = |error: &SessionError| error.kind() == Some(ErrorKind::BadRequest);
    match session.request(request).await {
        Ok(Response::Devices(view)) => Ok(Some(*view)),
        Ok(_) => Err(ClientError::Answer.into()),
        // A current node refuses a malformed request with the same kind.
        Err(error)
            if is_unknown(&error)
                && session.request(Request::Devices).await.is_err_and(|it| is_unknown(&it)) =>
        {
            Ok(None)
        }
        Err(error) => Err(error),
    }
}
