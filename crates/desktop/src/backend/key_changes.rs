//! Changes of the passphrase and the recovery code, for which the node is closed and reopened.

use tortalk_client::profiles::{self, KeyChangeProgress};
use tortalk_node::control::protocol::{Request, Response};
use tortalk_node::invite::Invite;
use tortalk_node::profile::{PassphraseError, opens_with};

use super::protection::{record_as_asked, uses_key_store};
use super::recover::PendingRecovery;
use super::{BackendLoop, EventSender, to_passphrase};
use crate::notice_text::NoticeText;
use crate::state::{BackendEvent, NoticeScope, RecoveryOp, Secret};

impl BackendLoop {
    pub(super) async fn change_passphrase(&mut self, old: Option<Secret>, new: Option<Secret>) {
        let (dir, old) = (self.dir.clone(), old.as_ref().and_then(to_passphrase));
        let old = old.or_else(|| self.held_secret().filter(|_| uses_key_store(&dir)));
        let now = new.as_ref().and_then(to_passphrase);
        let progress = key_change_progress(self.sender.clone());
        let changed = self.with_node_closed(move || {
            let profile = profiles::open(&dir, profiles::given(old))?;
            record_as_asked(&profile);
            match profiles::change_passphrase(profile, now.as_ref(), progress) {
                Ok(()) => Ok(Ok(())),
                // The new passphrase applies in spite of this error.
                Err(error @ PassphraseError::Unfinished(_)) => Ok(Err(NoticeText::from(error))),
                Err(error) => Err(error.into()),
            }
        });
        let changed = changed.await;
        if changed.is_ok() {
            self.passphrase = new;
        }
        self.reopen_and_report(changed.flatten()).await;
    }

    pub(super) async fn recover(&mut self, what: RecoveryOp) {
        let prepared = match (&what, self.bare_address().await) {
            // Closing the node would needlessly drop every link and restart Tor.
            (RecoveryOp::Make, Some(address)) => Ok(PendingRecovery::new_code(address)),
            _ => {
                let dir = self.dir.clone();
                let passphrase = match &what {
                    RecoveryOp::UseKeyStore { passphrase, .. } if !uses_key_store(&dir) => {
                        passphrase.as_ref().and_then(to_passphrase)
                    }
                    _ => self.held_secret(),
                };
                self.with_node_closed(move || PendingRecovery::prepare(&dir, passphrase, &what))
                    .await
            }
        };
        match prepared {
            Ok((pending, Some(sheet))) => {
                self.pending = Some(pending);
                if self.open.is_none() {
                    self.open().await;
                }
                self.sender.send(BackendEvent::Sheet(sheet));
            }
            Ok((pending, None)) => self.commit(pending).await,
            Err(line) => self.reopen_and_report(Err(line)).await,
        }
    }

    /// Commits the operation whose sheet is on screen, or discards it.
    pub(super) async fn finish_recovery(&mut self, confirmed: bool) {
        if let Some(pending) = self.first_profile.take() {
            return self.finish_first_sheet(pending, confirmed).await;
        }
        match self.pending.take().filter(|_| confirmed) {
            Some(pending) => self.commit(pending).await,
            None => self.reopen_and_report(Ok(())).await,
        }
    }

    async fn commit(&mut self, pending: PendingRecovery) {
        let dir = self.dir.clone();
        let passphrase = self.passphrase.as_ref().and_then(to_passphrase);
        let progress = key_change_progress(self.sender.clone());
        let done = self.with_node_closed(move || pending.commit(&dir, passphrase, progress)).await;
        if done.is_ok() && uses_key_store(&self.dir) {
            // The former passphrase or key opens nothing now, and the store has the new key.
            let dir = self.dir.clone();
            self.passphrase
                .take_if(|held| opens_with(&dir, to_passphrase(held).as_ref()) != Ok(true));
        }
        self.reopen_and_report(done).await;
    }

    /// Returns the open profile's invite without mailbox and relays, as a recovery sheet shows it.
    async fn bare_address(&self) -> Option<String> {
        let answer = self.open.as_ref()?.session.request(Request::Address).await;
        let Ok(Response::Address(address)) = answer else { return None };
        let identity = Invite::find(&address.address).ok()?.identity();
        Some(Invite::Bare { identity }.to_text())
    }

    /// Closes the node and runs `work`, which needs exclusive access to the profile.
    async fn with_node_closed<T: Send + 'static>(
        &mut self,
        work: impl FnOnce() -> Result<T, NoticeText> + Send + 'static,
    ) -> Result<T, NoticeText> {
        if self.open.as_ref().is_some_and(|open| open.session.is_running()) {
            return Err(NoticeText::Message("error-profile-in-use"));
        }
        self.close_or_log(super::Closing::Session).await;
        tokio::task::spawn_blocking(work).await.unwrap_or_else(|error| Err(error.into()))
    }

    /// Reopens the profile after [`Self::with_node_closed`] and reports the result.
    async fn reopen_and_report(&mut self, done: Result<(), NoticeText>) {
        if self.open.is_none() {
            self.open().await;
        }
        self.sender.send(match done {
            Ok(()) => BackendEvent::Done(NoticeScope::Page),
            Err(line) => BackendEvent::Failed(NoticeScope::Page, line),
        });
    }
}

/// Reports each new percentage of a key change.
fn key_change_progress(sender: EventSender) -> impl FnMut(KeyChangeProgress) {
    let mut last = None;
    move |progress| {
        if last.replace(progress.percent()) != Some(progress.percent()) {
            sender.send(BackendEvent::KeyChange(progress.percent()));
        }
    }
}
