//! Creating a profile with the chosen protection, and opening one through the system's key store.

use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;
use std::thread;
use std::time::{Duration, Instant};

use tortalk_client::profiles::{self, KeyStoreFault, Passphrase, Profile, ProtectedBy, key_store};
use tortalk_client::session::{Reach, Session};
use tortalk_node::control::client::Client;
use tortalk_node::control::protocol::{Request, Response};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile::{self, PersonSeeds, SystemKey};
use tortalk_node::recovery::Code;

use super::recover::sheet;
use super::{BackendLoop, Task, to_passphrase};
use crate::notice_text::{NoticeText, void_sheet};
use crate::state::{
    BackendEvent, NoticeScope, ProfileStage, ProtectionChoice, ProtectionEvent, Secret,
};

/// The note of a profile whose user has been asked how to protect it.
const ASKED_NOTE: &str = "window-protection-asked";
/// At login the app may start before the key store does.
const STORE_START_TIMEOUT: Duration = Duration::from_secs(3);
const STORE_POLL_INTERVAL: Duration = Duration::from_millis(250);

/// A first profile that waits for the user to confirm its recovery sheet.
pub(super) struct PendingProfile {
    name: String,
    person: PersonSeeds,
    code: Code,
}

impl BackendLoop {
    /// Creates the first profile. Its keys are never on disk without the chosen protection.
    pub(super) async fn create(&mut self, name: String, protection: ProtectionChoice) {
        self.passphrase = match protection {
            ProtectionChoice::Nothing => None,
            ProtectionChoice::Passphrase(passphrase) => Some(passphrase),
            ProtectionChoice::KeyStore(_) => return self.show_first_sheet(name).await,
        };
        let (dir, passphrase) = (self.dir.clone(), self.held_secret());
        self.start_new(move || Ok(profiles::create(&dir, &name, passphrase.as_ref())?)).await;
    }

    async fn show_first_sheet(&mut self, name: String) {
        if !matches!(tokio::task::spawn_blocking(key_store::check).await, Ok(Ok(()))) {
            let trouble = Some(NoticeText::Message("error-key-store"));
            return self.send_stage(ProfileStage::Welcome { busy: false, trouble });
        }
        let person = PersonSeeds::random(&mut OsEntropy);
        let code = profile::generate_code(&mut OsEntropy);
        self.sender.send(BackendEvent::Sheet(sheet(&code, person.bare_address())));
        self.first_profile = Some(PendingProfile { name, person, code });
    }

    /// Creates the profile whose sheet is on screen, or returns to the choice.
    pub(super) async fn finish_first_sheet(&mut self, pending: PendingProfile, confirmed: bool) {
        if !confirmed {
            return self.send_stage(ProfileStage::Welcome { busy: false, trouble: None });
        }
        let dir = self.dir.clone();
        self.start_new(move || {
            let PendingProfile { name, person, code } = &pending;
            profiles::create_in_key_store(&dir, name, person, code).map_err(void_sheet)
        })
        .await;
    }

    pub(super) async fn start_new(
        &mut self,
        create: impl FnOnce() -> Result<Profile, NoticeText> + Send + 'static,
    ) {
        let making = tokio::task::spawn_blocking(|| create().inspect(record_as_asked));
        let trouble = match making.await {
            Ok(Ok(profile)) => match Session::start(profile, Reach::Network).await {
                Ok(session) => {
                    if let Err(error) = self.attach_session(session).await {
                        self.send_stage(ProfileStage::Broken(error.into()));
                    }
                    return;
                }
                Err(error) => error.into(),
            },
            Ok(Err(line)) => line,
            Err(error) => error.into(),
        };
        self.send_stage(ProfileStage::Welcome { busy: false, trouble: Some(trouble) });
    }

    /// Opens the profile at the start or at the user's request. The key store may wait for its
    /// password, so it is asked on a thread that neither quitting nor erasing waits for.
    pub(super) async fn open_in_background(&mut self) {
        let Ok(ProtectedBy::KeyStore(id)) = profiles::protection(&self.dir) else {
            return self.open().await;
        };
        if profile::is_being_deleted(&self.dir) || Client::connect(&self.dir).await.is_ok() {
            return self.open().await;
        }
        self.sender.send(BackendEvent::Opening(self.dir.clone()));
        if !self.is_locked.load(Ordering::Relaxed) {
            self.send_stage(ProfileStage::Opening);
        }
        let (dir, to_self) = (self.dir.clone(), self.to_self.clone());
        let deadline = Instant::now() + STORE_START_TIMEOUT;
        thread::spawn(move || {
            let key = loop {
                match key_store::fetch(id) {
                    Err(KeyStoreFault::Unavailable) if Instant::now() < deadline => {}
                    answer => break answer.map(|key| Secret::new(String::clone(&key))),
                }
                thread::sleep(STORE_POLL_INTERVAL);
            };
            let _quitting = to_self.send(Task::KeyFetched(dir, key));
        });
    }

    pub(super) async fn on_key_fetched(
        &mut self,
        dir: PathBuf,
        key: Result<Secret, KeyStoreFault>,
    ) {
        // The user may have erased or restored the profile meanwhile.
        if dir != self.dir || self.open.is_some() || self.is_deleted_elsewhere() {
            return;
        }
        match key {
            Ok(key) => {
                self.passphrase = Some(key);
                self.open().await;
            }
            Err(fault) => self.report_no_key(fault),
        }
    }

    pub(super) fn report_no_key(&mut self, fault: KeyStoreFault) {
        (self.passphrase, self.key_store_fault) = (None, Some(fault));
        self.sender.send(BackendEvent::Protection(ProtectionEvent::NoKey(fault)));
        self.send_stage(ProfileStage::Locked { busy: false, wrong: false });
    }

    /// Opens the profile with its recovery code, which is not kept. A store that works and lacks
    /// the key gets the same key again, so a store that still has it stays valid.
    pub(super) async fn open_with_code(&mut self, code: Secret) {
        let (dir, code) = (self.dir.clone(), to_passphrase(&code));
        let is_missing = self.key_store_fault == Some(KeyStoreFault::KeyMissing);
        let opening = tokio::task::spawn_blocking(move || {
            let key = SystemKey::of_profile(&dir, &code?).ok()??;
            let is_refused = is_missing && key_store::store(&key, &dir).is_err();
            Some((Secret::new(String::clone(&key.to_text())), is_refused))
        });
        let Ok(Some((key, is_refused))) = opening.await else {
            return self.send_stage(ProfileStage::Locked { busy: false, wrong: true });
        };
        self.passphrase = Some(key);
        self.open().await;
        if is_refused {
            let line = NoticeText::Message("error-key-store");
            self.sender.send(BackendEvent::Failed(NoticeScope::App, line));
        }
    }

    /// Tells the state whether the key store protects the profile, and returns that.
    pub(super) fn report_protection(&self) -> bool {
        let uses = uses_key_store(&self.dir);
        self.sender.send(BackendEvent::Protection(ProtectionEvent::UsesKeyStore(uses)));
        uses
    }

    /// Offers protection to an unprotected profile whose user has never been asked.
    pub(super) async fn offer_protection(&self) {
        let is_unprotected = profiles::protection(&self.dir) == Ok(ProtectedBy::Nothing);
        let Some(open) = &self.open else { return };
        // A profile that another program runs cannot be re-encrypted.
        if !is_unprotected || open.session.is_running() {
            return;
        }
        let note = open.session.request(Request::Kept { key: ASKED_NOTE.to_owned() }).await;
        if matches!(note, Ok(Response::Kept { text: None })) {
            self.sender.send(BackendEvent::Protection(ProtectionEvent::Offer));
        }
    }

    pub(super) async fn record_protection_offer(&self) {
        let Some(open) = &self.open else { return };
        let request = Request::Keep { key: ASKED_NOTE.to_owned(), text: "yes".to_owned() };
        if let Err(error) = open.session.request(request).await {
            tracing::warn!("the offer to protect the profile will be repeated: {error}");
        }
    }

    /// The passphrase or system key that opened the profile.
    pub(super) fn held_secret(&self) -> Option<Passphrase> {
        self.passphrase.as_ref().and_then(to_passphrase)
    }
}

/// Records that the user has chosen the protection, so that it is not offered later.
pub(super) fn record_as_asked(profile: &Profile) {
    if let Err(error) = profile.keep_note(ASKED_NOTE, "yes", &mut OsEntropy) {
        tracing::warn!("the offer to protect the profile may be repeated: {error}");
    }
}

pub(super) fn uses_key_store(dir: &Path) -> bool {
    matches!(profiles::protection(dir), Ok(ProtectedBy::KeyStore(_)))
}

/// Returns `held`, or the stored key if the key store protects the profile and `held` is not it.
pub(super) fn current_secret(dir: &Path, held: Option<Passphrase>) -> Option<Passphrase> {
    if !uses_key_store(dir) || profile::opens_with(dir, held.as_ref()) == Ok(true) {
        return held;
    }
    profiles::key_store_secret(dir, profiles::given(None)).ok()?
}
