//! Keeps a profile to one window, whether it is named at startup or chosen from the list.

use std::path::Path;

use eframe::egui::Context;

use super::App;
use crate::backend::EventSender;
use crate::notice_text::NoticeText;
use crate::state::{BackendEvent, ProfileStage};
use crate::system::single_instance::{self, InstanceError, InstanceRequest, InstanceRole};

/// Becomes the primary instance for `dir`, or asks the existing one to show itself and the invite.
/// A hidden start without an invite leaves the existing window as it is.
pub(crate) fn claim(
    dir: &Path,
    invite: Option<String>,
    is_hidden: bool,
    token: Option<&str>,
    sender: EventSender,
) -> Result<InstanceRole, InstanceError> {
    let plain = if is_hidden { InstanceRequest::Ping } else { InstanceRequest::Show };
    let call = invite.map_or(plain, InstanceRequest::Link);
    single_instance::start(dir, &call, token, move |call, token| {
        match call {
            InstanceRequest::Ping => return,
            InstanceRequest::Show => {}
            InstanceRequest::Link(invite) => sender.send(BackendEvent::Invite(invite)),
        }
        sender.send(BackendEvent::Raise(token));
    })
}

impl App {
    /// Returns true if this instance may open the chosen profile. If another one has it open, this
    /// one quits: two windows would overwrite each other's drafts.
    pub(super) fn claim_profile(&mut self, ctx: &Context, dir: &Path) -> bool {
        self.chosen_profile = None;
        match claim(dir, self.state.scan.invite.clone(), false, None, self.sender.clone()) {
            Ok(InstanceRole::Primary(guard)) => self.chosen_profile = Some(guard),
            Ok(InstanceRole::Forwarded) => self.visibility.quit(ctx),
            Err(error) => {
                let line = NoticeText::detailed("error-profile-file", error);
                self.sender.send(BackendEvent::Stage(ProfileStage::Broken(line)));
            }
        }
        self.chosen_profile.is_some()
    }
}

#[cfg(all(test, unix))]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn a_second_hidden_start_does_not_raise_the_window() {
        let dir = tempfile::tempdir().expect("a folder");
        let (sender, events) = EventSender::new();
        let start = |invite: Option<&str>| {
            let role = claim(dir.path(), invite.map(str::to_owned), true, None, sender.clone());
            role.expect("the folder is usable")
        };
        let _primary = start(None);
        assert!(matches!(start(None), InstanceRole::Forwarded));
        // The first event is that of the next start.
        start(Some("mesh:agfiry65oqe7"));
        let first = events.recv_timeout(Duration::from_secs(30));
        assert!(matches!(first, Ok(BackendEvent::Invite(_))));
    }
}
