//! The steps of a linking that need the profile's folder.

use tortalk_client::devices::{self, LinkCode, NewDeviceError};
use tortalk_client::profiles::{self, OpenProfileError};

use super::{BackendLoop, to_passphrase};
use crate::notice_text::NoticeText;
use crate::state::{BackendEvent, Secret};

impl BackendLoop {
    /// Creates the empty profile of a device that is about to be linked, and opens it.
    pub(super) async fn create_for_linking(&mut self, code: Secret, passphrase: Option<Secret>) {
        self.passphrase = passphrase;
        let (dir, passphrase) = (self.dir.clone(), self.held_secret());
        self.start_new(move || {
            let code = LinkCode::find(code.as_str())
                .map_err(|_| NoticeText::Message("view-device-bad-code"))?;
            devices::create_profile(&dir, &code, passphrase.as_ref()).map_err(|error| match error {
                NewDeviceError::Create(error) => error.into(),
                NewDeviceError::Open(error) => error.into(),
                error => NoticeText::detailed("error-settings-save", error),
            })
        })
        .await;
    }

    /// Checks the passphrase of the open profile, without holding up its requests.
    pub(super) fn check_passphrase(&mut self, typed: &Secret) {
        let Some(open) = &mut self.open else { return };
        let (dir, typed, sender) = (self.dir.clone(), to_passphrase(typed), self.sender.clone());
        let check = move || devices::check_passphrase(&dir, profiles::given(typed));
        open.tasks.spawn(async move {
            let result = match tokio::task::spawn_blocking(check).await {
                Ok(Err(OpenProfileError::WrongPassphrase { .. })) => {
                    Err(NoticeText::Message("people-lock-wrong"))
                }
                Ok(checked) => checked.map_err(Into::into),
                Err(error) => Err(error.into()),
            };
            sender.send(BackendEvent::PassphraseChecked(result));
        });
    }
}
