//! Changes of the passphrase and the recovery code, for which the node is closed and reopened.

use tortalk_client::profiles::{self, KeyChangeProgress};
use tortalk_node::control::protocol::{Request, Response};
use tortalk_node::invite::Invite;
use tortalk_node::profile::PassphraseError;

use super::recover::Pending;
use super::{Desk, Tell, to_passphrase};
use crate::notice_text::NoticeText;
use crate::state::{About, News, Recover, Secret};

impl Desk {
    pub(super) async fn change_passphrase(&mut self, old: Option<Secret>, new: Option<Secret>) {
        let (dir, old) = (self.dir.clone(), old.as_ref().and_then(to_passphrase));
        let now = new.as_ref().and_then(to_passphrase);
        let progress = key_change_progress(self.tell.clone());
        let changed = self.alone(move || {
            let profile = profiles::open(&dir, profiles::given(old))?;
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
        self.go_on(changed.flatten()).await;
    }

    pub(super) async fn recover(&mut self, what: Recover) {
        let prepared = match (&what, self.bare_address().await) {
            // Closing the node would needlessly drop every link and restart Tor.
            (Recover::Make, Some(address)) => Ok(Pending::new_code(address)),
            _ => {
                let dir = self.dir.clone();
                let passphrase = self.passphrase.as_ref().and_then(to_passphrase);
                self.alone(move || Pending::prepare(&dir, passphrase, &what)).await
            }
        };
        match prepared {
            Ok((pending, Some(sheet))) => {
                self.pending = Some(pending);
                if self.open.is_none() {
                    self.open().await;
                }
                self.tell.news(News::Sheet(sheet));
            }
            Ok((pending, None)) => self.commit(pending).await,
            Err(line) => self.go_on(Err(line)).await,
        }
    }

    /// Commits the operation whose sheet is on screen, or discards it.
    pub(super) async fn settle_sheet(&mut self, confirmed: bool) {
        match self.pending.take().filter(|_| confirmed) {
            Some(pending) => self.commit(pending).await,
            None => self.go_on(Ok(())).await,
        }
    }

    async fn commit(&mut self, pending: Pending) {
        let dir = self.dir.clone();
        let passphrase = self.passphrase.as_ref().and_then(to_passphrase);
        let progress = key_change_progress(self.tell.clone());
        let done = self.alone(move || pending.commit(&dir, passphrase, progress)).await;
        self.go_on(done).await;
    }

    /// Returns the open profile's invite without mailbox and relays, as a recovery sheet shows it.
    async fn bare_address(&self) -> Option<String> {
        let answer = self.open.as_ref()?.session.request(Request::Address).await;
        let Ok(Response::Address(address)) = answer else { return None };
        let identity = Invite::find(&address.address).ok()?.identity();
        Some(Invite::Bare { identity }.to_text())
    }

    /// Closes the node and runs `work`, which needs exclusive access to the profile.
    async fn alone<T: Send + 'static>(
        &mut self,
        work: impl FnOnce() -> Result<T, NoticeText> + Send + 'static,
    ) -> Result<T, NoticeText> {
        if self.open.as_ref().is_some_and(|open| open.session.is_running()) {
            return Err(NoticeText::Message("error-profile-in-use"));
        }
        self.close_or_log().await;
        tokio::task::spawn_blocking(work).await.unwrap_or_else(|error| Err(error.into()))
    }

    /// Reopens the profile after [`Self::alone`] and reports the result.
    async fn go_on(&mut self, done: Result<(), NoticeText>) {
        if self.open.is_none() {
            self.open().await;
        }
        self.tell.news(match done {
            Ok(()) => News::Done(About::Page),
            Err(line) => News::Told(About::Page, line),
        });
    }
}

/// Reports each new percentage of a key change.
fn key_change_progress(tell: Tell) -> impl FnMut(KeyChangeProgress) {
    let mut last = None;
    move |progress| {
        if last.replace(progress.percent()) != Some(progress.percent()) {
            tell.news(News::KeyChange(progress.percent()));
        }
    }
}
