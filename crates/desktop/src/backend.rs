//! Runs the node on background threads, so that no frame blocks on it.
//!
//! [`Backend::submit`] submits work, and results come back as [`BackendEvent`]. Mutating requests
//! run in submission order; queries may overtake them.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::watch;
use tokio::task::{JoinHandle, JoinSet};
use tortalk_client::call::DeviceChoice;
use tortalk_client::doctor;
use tortalk_client::older_node::Adapter;
use tortalk_client::profiles::{self, KeyStoreFault, OpenProfileError, Passphrase};
use tortalk_client::session::{Reach, Session, SessionError};
use tortalk_client::system::stop_signal;
use tortalk_node::control::client::ClientError;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{ErrorKind, Request, RequestClass};
use tortalk_node::profile::{self, OpenError};
use tortalk_node::{NodeError, StartError};
use tortalk_node::{SETTINGS_FILE, SettingsChange};

use crate::notice_text::NoticeText;
use crate::options::{DEFAULT_PROFILE, Resume};
use crate::state::{
    BackendEvent, Effect, Finding, OwnCall, ProfileEntry, ProfileStage, RequestFailure, RequestTag,
    Secret,
};

mod abort_guard;
mod avatars;
mod backup;
mod calls;
mod devices;
mod erase;
mod event_sender;
mod export;
mod files;
mod key_changes;
mod migration;
mod protection;
mod recover;
mod requests;
mod resume;

use backup::BackupJobs;
pub(crate) use calls::CallHandle;
use calls::CallTasks;
pub use event_sender::EventSender;
use files::{Closing, SendQueue};
use protection::PendingProfile;
use recover::PendingRecovery;
use requests::{Requester, send_request};

/// Time allowed for queued writes to finish when the profile is closed.
const FLUSH_TIMEOUT: Duration = Duration::from_secs(5);
/// The time after which a shared node that has not answered a write counts as stalled.
const STALL_TIMEOUT: Duration = Duration::from_secs(5);
/// Time allowed for another process's node to finish stopping, and the interval between attempts.
const TAKEOVER_TIMEOUT: Duration = Duration::from_secs(5);
const TAKEOVER_RETRY_INTERVAL: Duration = Duration::from_millis(50);
/// Interval at which a locked app checks that its profile still exists.
const LOCKED_POLL_INTERVAL: Duration = Duration::from_secs(2);

/// Selects the profile to open at startup.
#[derive(Debug, Clone, Default)]
pub struct BackendConfig {
    /// The profile directory. Defaults to the only existing profile.
    pub profile: Option<PathBuf>,
    /// The directory that holds the profiles. Defaults to the platform's directory.
    pub folder: Option<PathBuf>,
    /// The process that decodes pictures.
    pub worker: tortalk_media::Worker,
    /// The previous process's last action on that profile.
    pub resume: Option<Resume>,
}

/// Handle to the backend threads.
pub struct Backend {
    tasks: Option<UnboundedSender<Task>>,
    thread: Option<thread::JoinHandle<()>>,
}

#[allow(clippy::large_enum_variant, reason = "nearly every task is an effect")]
enum Task {
    Effect(Effect),
    /// Place or answer a call, which lasts as long as the sender of its devices.
    Call(OwnCall, watch::Receiver<DeviceChoice>),
    /// The node of the session with this number has stopped.
    NodeStopped(u64),
    /// A backup was restored. The profile has this passphrase.
    Restored(Option<Secret>),
    /// The system's key store has answered for the profile in this folder.
    KeyFetched(PathBuf, Result<Secret, KeyStoreFault>),
}

impl Backend {
    /// Starts the threads and looks for a profile.
    pub fn start(config: BackendConfig, sender: EventSender) -> Self {
        let (tasks, todo) = unbounded_channel();
        let to_self = tasks.clone();
        let broken = sender.clone();
        let run = move || {
            let runtime =
                tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build();
            match runtime {
                Ok(runtime) => {
                    runtime.block_on(BackendLoop::new(config, sender, to_self).run(todo))
                }
                Err(error) => {
                    let line = NoticeText::detailed("error-start", error);
                    sender.send(BackendEvent::Stage(ProfileStage::Broken(line)));
                }
            }
        };
        let thread = thread::Builder::new().name("backend".to_owned()).spawn(run);
        if let Err(error) = &thread {
            let line = NoticeText::detailed("error-start", error);
            broken.send(BackendEvent::Stage(ProfileStage::Broken(line)));
        }
        Self { tasks: Some(tasks), thread: thread.ok() }
    }

    /// Submits an effect for execution.
    pub fn submit(&self, order: Effect) {
        if let Some(tasks) = &self.tasks {
            // The receiver only closes when the app exits.
            let _ended = tasks.send(Task::Effect(order));
        }
    }

    /// Leaves the threads running, so that [`Self::stop`] waits for nothing.
    pub(crate) fn abandon(&mut self) {
        (self.tasks, self.thread) = (None, None);
    }

    /// Finishes the submitted work, shuts down the embedded node gracefully and waits for it.
    pub fn stop(&mut self) {
        let Some(tasks) = self.tasks.take() else { return };
        let _ended = tasks.send(Task::NodeStopped(u64::MAX));
        if let Some(thread) = self.thread.take()
            && thread.join().is_err()
        {
            tracing::error!("the backend thread panicked; please report this bug");
        }
    }
}

impl Drop for Backend {
    fn drop(&mut self) {
        self.stop();
    }
}

/// An open profile and its session with a node.
struct OpenSession {
    number: u64,
    session: Arc<Session>,
    requester: Arc<Requester>,
    /// Queries, the event subscription and doctor runs.
    tasks: JoinSet<()>,
    writes: UnboundedSender<(Request, RequestTag)>,
    writer: JoinHandle<()>,
    batches: SendQueue,
    calls: CallTasks,
}

/// The backend's main loop and its state.
struct BackendLoop {
    config: BackendConfig,
    sender: EventSender,
    to_self: UnboundedSender<Task>,
    dir: PathBuf,
    /// The passphrase or system key that opened the profile, kept for restarting the node.
    passphrase: Option<Secret>,
    /// The recovery operation whose sheet is on screen.
    pending: Option<PendingRecovery>,
    first_profile: Option<PendingProfile>,
    /// The reason why the key store last gave no key.
    key_store_fault: Option<KeyStoreFault>,
    backups: BackupJobs,
    open: Option<OpenSession>,
    sessions_opened: u64,
    /// True if the app asks for the passphrase while no profile is open.
    is_locked: AtomicBool,
    was_open_elsewhere: bool,
}

impl BackendLoop {
    fn new(start: BackendConfig, sender: EventSender, to_self: UnboundedSender<Task>) -> Self {
        let dir = PathBuf::new();
        Self {
            config: start,
            sender,
            to_self,
            dir,
            passphrase: None,
            pending: None,
            first_profile: None,
            key_store_fault: None,
            backups: BackupJobs::default(),
            open: None,
            sessions_opened: 0,
            is_locked: AtomicBool::new(false),
            was_open_elsewhere: false,
        }
    }

    async fn run(mut self, mut todo: UnboundedReceiver<Task>) {
        let sender = self.sender.clone();
        tokio::spawn(async move {
            // Without a handler, a signal terminates the process immediately.
            if let Ok(stop) = stop_signal() {
                stop.await;
                sender.send(BackendEvent::Quit);
            }
        });
        self.find_profile().await;
        loop {
            let task = match tokio::time::timeout(LOCKED_POLL_INTERVAL, todo.recv()).await {
                Ok(Some(task)) => task,
                Ok(None) => break,
                Err(_) => {
                    self.watch_locked_profile().await;
                    continue;
                }
            };
            match task {
                Task::Effect(order) => self.execute(order).await,
                Task::Call(call, devices) => self.start_call(call, devices),
                Task::NodeStopped(u64::MAX) => break,
                Task::NodeStopped(number) => self.on_node_stopped(number).await,
                Task::KeyFetched(dir, key) => self.on_key_fetched(dir, key).await,
                Task::Restored(passphrase) => {
                    self.passphrase = passphrase;
                    self.open().await;
                }
            }
        }
        self.close_or_log(Closing::Quit).await;
    }

    async fn execute(&mut self, order: Effect) {
        match order {
            Effect::Request(request, why) => self.submit_request(request, why),
            Effect::FindProfiles => self.find_profile().await,
            Effect::Open(dir, passphrase) => {
                if !dir.as_os_str().is_empty() {
                    self.dir = dir;
                }
                self.passphrase = passphrase;
                self.open_in_background().await;
            }
            Effect::OpenWithCode(code) => self.open_with_code(code).await,
            Effect::RecordProtectionOffer => self.record_protection_offer().await,
            Effect::Create { name, protection } => self.create(name, protection).await,
            Effect::CreateForLinking { code, passphrase } => {
                self.create_for_linking(code, passphrase).await;
            }
            Effect::CheckPassphrase(typed) => self.check_passphrase(&typed),
            Effect::Repair => self.salvage_profile(DamageAction::Repair).await,
            Effect::ResetPort => self.reset_port().await,
            Effect::Restart => self.restart().await,
            Effect::ChangePassphrase { old, new } => self.change_passphrase(old, new).await,
            Effect::Recover(what) => self.recover(what).await,
            Effect::FinishRecovery { confirmed } => self.finish_recovery(confirmed).await,
            Effect::Backup(job) => self.start_backup_job(job),
            Effect::CancelBackup => self.backups.cancel(),
            Effect::Lock => {
                self.is_locked.store(true, Ordering::Relaxed);
                self.close_or_log(Closing::Lock).await;
                (self.passphrase, self.pending) = (None, None);
                self.sender.send(BackendEvent::LockFinished);
            }
            Effect::Close => self.close_or_log(Closing::Lock).await,
            Effect::Erase => self.erase().await,
            Effect::Export(job) => self.start_export(job),
            Effect::SetAvatar(of, square) => self.start_setting_avatar(of, square),
            Effect::File(job) => self.start_file_job(job),
            Effect::ListReplacedProfiles => self.report_replaced_profiles(),
            Effect::RunDoctor => self.run_doctor(),
            Effect::ListSoundDevices => self.list_sound_devices(),
            // The UI thread executes these.
            Effect::Notify { .. }
            | Effect::NotifyReaction { .. }
            | Effect::NotifyDirectRequest { .. }
            | Effect::NotifyInvite { .. }
            | Effect::NotifyMissedCall { .. }
            | Effect::ReviseNotification { .. }
            | Effect::WithdrawNotification(_)
            | Effect::Platform(_) => {}
        }
    }

    /// Opens the only profile, or lets the user choose or create one.
    async fn find_profile(&mut self) {
        if let Some(dir) = &self.config.profile {
            self.dir.clone_from(dir);
            return match self.config.resume.take() {
                Some(resume) => self.resume(resume).await,
                None => self.open_in_background().await,
            };
        }
        let known = match &self.config.folder {
            Some(folder) => Ok(vec![(DEFAULT_PROFILE.to_owned(), folder.join(DEFAULT_PROFILE))]),
            None => profiles::all()
                .map(|all| all.into_iter().map(|known| (known.name, known.dir)).collect()),
        };
        let known: Vec<(String, PathBuf)> = match known {
            Ok(known) => known,
            Err(error) => {
                let line = NoticeText::detailed("error-profile-file", error);
                return self.send_stage(ProfileStage::Broken(line));
            }
        };
        if let [(_, dir)] = &known[..] {
            self.dir.clone_from(dir);
            return self.open_in_background().await;
        }
        if known.is_empty() {
            match profiles::folder(DEFAULT_PROFILE) {
                Ok(dir) => self.dir = dir,
                Err(error) => {
                    let text = NoticeText::detailed("error-profile-file", error);
                    return self.send_stage(ProfileStage::Broken(text));
                }
            }
            return self.send_stage(ProfileStage::Welcome { busy: false, trouble: None });
        }
        let known = known.into_iter().map(|(name, dir)| ProfileEntry { name, dir }).collect();
        self.send_stage(ProfileStage::Choosing(known));
    }

    fn send_stage(&self, stage: ProfileStage) {
        if matches!(stage, ProfileStage::Locked { .. }) {
            self.report_protection();
        }
        self.is_locked.store(matches!(stage, ProfileStage::Locked { .. }), Ordering::Relaxed);
        self.sender.send(BackendEvent::Stage(stage));
    }

    /// Opens the profile in `dir`, or reports what is needed to open it.
    async fn open(&mut self) {
        self.sender.send(BackendEvent::Opening(self.dir.clone()));
        // Another process's node may still run on it, with the keys in its memory.
        if profile::is_being_deleted(&self.dir) {
            return self.erase().await;
        }
        let deadline = Instant::now() + TAKEOVER_TIMEOUT;
        while let Err(error) = self.try_open().await {
            if !is_node_stopping(&error) || Instant::now() >= deadline {
                return self.send_stage(ProfileStage::Broken(error.into()));
            }
            tokio::time::sleep(TAKEOVER_RETRY_INTERVAL).await;
        }
    }

    /// Makes one attempt to open the profile. Returns the errors that have no screen of their own.
    async fn try_open(&mut self) -> Result<(), SessionError> {
        let (tried, progress) = (
            self.passphrase.is_some(),
            migration::reporter(self.sender.clone(), migration::DISPLAY_DELAY),
        );
        let (mut known, ask) = (self.held_secret(), profiles::given(None));
        match Session::open_with_progress(&self.dir, Reach::Network, &mut known, ask, progress)
            .await
        {
            // Another process has opened the profile, so nothing has checked the passphrase.
            Ok(session) if tried && session.is_running() && !self.is_passphrase_right().await => {
                self.send_stage(ProfileStage::Locked { busy: false, wrong: true });
            }
            Ok(session) => self.attach_session(session).await?,
            // The user has confirmed this deletion, and the keys may be gone already.
            Err(SessionError::Open(OpenProfileError::Open(OpenError::Deleting { .. }))) => {
                self.erase().await;
            }
            Err(SessionError::Open(OpenProfileError::KeyStore(fault))) => self.report_no_key(fault),
            Err(SessionError::Open(error)) => {
                let stage = match error {
                    OpenProfileError::Open(
                        OpenError::NotThere { .. } | OpenError::Unfinished { .. },
                    ) => ProfileStage::Welcome { busy: false, trouble: None },
                    OpenProfileError::NeedsPassphrase { .. } => {
                        ProfileStage::Locked { busy: false, wrong: tried }
                    }
                    OpenProfileError::WrongPassphrase { .. } => {
                        ProfileStage::Locked { busy: false, wrong: true }
                    }
                    error => ProfileStage::Broken(error.into()),
                };
                self.send_stage(stage);
            }
            Err(error) if is_damage(&error) => self.salvage_profile(DamageAction::Show).await,
            Err(error) => return Err(error),
        }
        Ok(())
    }

    /// Edits the file directly, because there is no node to ask.
    async fn reset_port(&mut self) {
        let (section, key) = ("network".to_owned(), "tcp_port".to_owned());
        match (SettingsChange::Reset { section, key }).write(&self.dir.join(SETTINGS_FILE)) {
            Ok(_) => self.open().await,
            Err(error) => {
                let line = NoticeText::detailed("error-settings-save", error);
                self.send_stage(ProfileStage::Broken(line));
            }
        }
    }

    async fn is_passphrase_right(&self) -> bool {
        let (dir, passphrase) =
            (self.dir.clone(), self.passphrase.as_ref().and_then(to_passphrase));
        let check = move || profile::opens_with(&dir, passphrase.as_ref());
        matches!(tokio::task::spawn_blocking(check).await, Ok(Ok(true)))
    }

    /// Determines which contacts and messages can be salvaged, and adopts them if the user asked
    /// for a repair.
    async fn salvage_profile(&mut self, damage: DamageAction) {
        let (dir, passphrase) =
            (self.dir.clone(), self.passphrase.as_ref().and_then(to_passphrase));
        let looking = tokio::task::spawn_blocking(move || {
            let profile = profiles::open(&dir, profiles::given(passphrase))?;
            let salvage = profile.salvage()?;
            let found = salvage.found;
            if damage == DamageAction::Repair {
                salvage.adopt()?;
            }
            Ok::<_, NoticeText>((found, profile.keeps_damaged_store()))
        });
        match looking.await.unwrap_or_else(|error| Err(error.into())) {
            Ok((_, keeps_copy)) if damage == DamageAction::Repair => {
                self.sender.send(BackendEvent::Repaired { keeps_copy });
                Box::pin(self.open()).await;
            }
            Ok((found, _)) => self.send_stage(ProfileStage::Damaged { busy: false, found }),
            Err(line) => self.send_stage(ProfileStage::Broken(line)),
        }
    }

    async fn attach_session(&mut self, session: Session) -> Result<(), SessionError> {
        let mut events = session.events().await?;
        let adapter = Adapter::new(&session).await;
        let lacks_chat_state = !adapter.has_chat_state();
        let requester = Arc::new(Requester::new(adapter, self.sender.clone()));
        self.sessions_opened += 1;
        let (number, shared) = (self.sessions_opened, session.is_running());
        let session = Arc::new(session);
        let mut tasks = JoinSet::new();
        let (forwarder, to_self) = (Arc::clone(&requester), self.to_self.clone());
        tasks.spawn(async move {
            while let Some(event) = events.next().await {
                if event.event == NodeEvent::Stopped {
                    break;
                }
                forwarder.forward_event(event);
            }
            let _closing = to_self.send(Task::NodeStopped(number));
        });
        let (writes, mut to_write) = unbounded_channel();
        let (asked, sender) = (Arc::clone(&session), self.sender.clone());
        let in_order = Arc::clone(&requester);
        let writer = tokio::spawn(async move {
            while let Some((request, why)) = to_write.recv().await {
                let write = in_order.request_and_report(&asked, request, why);
                if shared { report_stall(write, &sender).await } else { write.await }
            }
        });
        let (batches, calls) = (SendQueue::default(), CallTasks::default());
        self.open =
            Some(OpenSession { number, session, requester, tasks, writes, writer, batches, calls });
        // A profile without a passphrase opens with any, and another program may have removed it.
        self.passphrase.take_if(|_| matches!(profile::needs_passphrase(&self.dir), Ok(false)));
        let has_passphrase = !self.report_protection() && self.passphrase.is_some();
        self.sender.send(BackendEvent::HasPassphrase(has_passphrase));
        self.report_replaced_profiles();
        // Before the first frame, so that the bar moves nothing under the pointer.
        self.offer_protection().await;
        self.sender.send(BackendEvent::Opened { shared });
        if lacks_chat_state {
            self.sender.send(BackendEvent::NodeLacksChatState);
        }
        Ok(())
    }

    fn report_replaced_profiles(&self) {
        self.sender.send(BackendEvent::ReplacedProfiles {
            all: profiles::copies_before_restore(&self.dir),
            unprotected: profiles::unprotected_copies(&self.dir),
        });
    }

    fn submit_request(&mut self, request: Request, why: RequestTag) {
        let Some(open) = &mut self.open else {
            // The profile has failed to reopen. The error puts the user's text back on screen.
            if matches!(why, RequestTag::Sent(..) | RequestTag::Edited(..)) {
                let refusal = RequestFailure { kind: ErrorKind::Stopping, line: String::new() };
                self.sender.send(BackendEvent::Response(why, Err(refusal)));
            }
            return;
        };
        // Reap finished tasks.
        while open.tasks.try_join_next().is_some() {}
        if runs_in_order(&request) {
            let _ended = open.writes.send((request, why));
            return;
        }
        let (session, requester) = (Arc::clone(&open.session), Arc::clone(&open.requester));
        open.tasks.spawn(async move { requester.request_and_report(&session, request, why).await });
    }

    fn run_doctor(&mut self) {
        let Some(open) = &mut self.open else { return };
        let (session, sender, dir) =
            (Arc::clone(&open.session), self.sender.clone(), self.dir.clone());
        open.tasks.spawn(async move {
            let found = doctor::examine_through(&session, &dir).await;
            sender
                .send(BackendEvent::DoctorFindings(found.into_iter().map(Finding::from).collect()));
        });
    }

    async fn restart(&mut self) {
        self.close_or_log(Closing::Session).await;
        self.open().await;
    }

    /// Handles a node that stopped unexpectedly.
    async fn on_node_stopped(&mut self, number: u64) {
        if self.open.as_ref().is_none_or(|open| open.number != number) {
            return;
        }
        match self.close(Closing::Session).await {
            Ok(()) if self.is_deleted_elsewhere() => self.follow_deletion().await,
            // Another process was running the node; take over.
            Ok(()) => self.open().await,
            // Opening would succeed if the damage is in a row that only a query reads.
            Err(error) if is_damage(&error) => self.salvage_profile(DamageAction::Show).await,
            Err(error) => self.send_stage(ProfileStage::Broken(error.into())),
        }
    }

    async fn close_or_log(&mut self, why: Closing) {
        if let Err(error) = self.close(why).await {
            tracing::warn!("{error}");
        }
    }

    /// Finishes queued writes and closes the profile.
    async fn close(&mut self, why: Closing) -> Result<(), SessionError> {
        if let Some(open) = &mut self.open {
            std::mem::take(&mut open.calls).hang_up().await;
        }
        let _sources = self.backups.finish().await;
        let Some(open) = self.open.take() else { return Ok(()) };
        let OpenSession { session, mut tasks, writes, writer, batches, .. } = open;
        drop(writes);
        let unsent = batches.close(why).await;
        if tokio::time::timeout(FLUSH_TIMEOUT, writer).await.is_err() {
            tracing::warn!("the node did not respond in time");
        }
        // After the UI's last write of the notes, which would replace this one.
        if let Some(unsent) = unsent {
            let kept = tokio::time::timeout(FLUSH_TIMEOUT, files::keep_in_notes(&session, &unsent));
            if !matches!(kept.await, Ok(Ok(()))) {
                tracing::warn!("could not keep the messages that were not sent");
            }
        }
        tasks.shutdown().await;
        match Arc::into_inner(session) {
            Some(session) => session.close().await,
            None => Ok(()),
        }
    }
}

/// Action to take on a damaged database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DamageAction {
    Show,
    Repair,
}

/// True if the only problem is a damaged or missing contact and message database.
fn is_damage(error: &SessionError) -> bool {
    match error {
        SessionError::Start(StartError::Store(error))
        | SessionError::Ended(NodeError::Store(error)) => error.is_damage(),
        _ => false,
    }
}

/// True if the error is from another process's node that may be shutting down.
fn is_node_stopping(error: &SessionError) -> bool {
    matches!(error, SessionError::Client(ClientError::Broken(_)))
        || error.kind() == Some(ErrorKind::Stopping)
}

/// Awaits a write, and reports for how long it is overdue, as with a suspended `tortalk run`.
async fn report_stall(write: impl Future<Output = ()>, sender: &EventSender) {
    tokio::pin!(write);
    if tokio::time::timeout(STALL_TIMEOUT, &mut write).await.is_err() {
        sender.send(BackendEvent::NodeStalled(true));
        write.await;
        sender.send(BackendEvent::NodeStalled(false));
    }
}

/// True if the request must wait for the earlier ones of its kind. Read marks are exempt, because
/// a text would otherwise wait for hundreds of commits.
const fn runs_in_order(request: &Request) -> bool {
    matches!(request.class(), RequestClass::Command) && !matches!(request, Request::MarkRead { .. })
}

/// Returns `None` for an empty secret, which means no passphrase.
fn to_passphrase(secret: &Secret) -> Option<Passphrase> {
    Passphrase::new(secret.as_str().to_owned())
}

/// Returns the directory that holds the profiles.
pub fn profiles_dir(start: Option<&Path>) -> Option<PathBuf> {
    let own = || profiles::folder(DEFAULT_PROFILE).ok()?.parent().map(Path::to_owned);
    start.map(Path::to_owned).or_else(own)
}
