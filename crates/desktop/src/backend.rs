//! Runs the node on background threads, so that no frame blocks on it.
//!
//! [`Backend::order`] submits work, and results come back as [`News`]. Mutating requests run in
//! submission order; queries may overtake them.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::task::{JoinHandle, JoinSet};
use tortalk_client::doctor;
use tortalk_client::profiles::{self, OpenProfileError, Passphrase};
use tortalk_client::session::{Reach, Session, SessionError};
use tortalk_client::system::stop_signal;
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{ErrorKind, Request, Response};
use tortalk_node::profile::{self, OpenError};
use tortalk_node::{NodeError, StartError};

use crate::notice_text::NoticeText;
use crate::state::{Finding, Known, News, Order, Refusal, Secret, Stage, Why};

mod key_changes;
mod recover;
mod tell;

use recover::Pending;
pub use tell::Tell;

/// Name of the profile created on first start.
const FIRST: &str = "default";
/// Time allowed for queued writes to finish when the profile is closed.
const LAST_WRITES_MAX: Duration = Duration::from_secs(5);

/// Selects the profile to open at startup.
#[derive(Debug, Clone, Default)]
pub struct Start {
    /// The profile directory. Defaults to the only existing profile.
    pub profile: Option<PathBuf>,
    /// The directory that holds the profiles. Defaults to the platform's directory.
    pub folder: Option<PathBuf>,
}

/// Handle to the backend threads.
pub struct Backend {
    tasks: Option<UnboundedSender<Task>>,
    thread: Option<thread::JoinHandle<()>>,
}

enum Task {
    Order(Order),
    /// The node of the session with this number has stopped.
    Ended(u64),
}

impl Backend {
    /// Starts the threads and looks for a profile.
    pub fn start(start: Start, tell: Tell) -> Self {
        let (tasks, todo) = unbounded_channel();
        let to_self = tasks.clone();
        let broken = tell.clone();
        let run = move || {
            let runtime =
                tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build();
            match runtime {
                Ok(runtime) => runtime.block_on(Desk::new(start, tell, to_self).run(todo)),
                Err(error) => {
                    let line = NoticeText::detailed("error-start", error);
                    tell.news(News::Stage(Stage::Broken(line)));
                }
            }
        };
        let thread = thread::Builder::new().name("backend".to_owned()).spawn(run);
        if let Err(error) = &thread {
            let line = NoticeText::detailed("error-start", error);
            broken.news(News::Stage(Stage::Broken(line)));
        }
        Self { tasks: Some(tasks), thread: thread.ok() }
    }

    /// Submits an effect for execution.
    pub fn order(&self, order: Order) {
        if let Some(tasks) = &self.tasks {
            // The receiver only closes when the app exits.
            let _ended = tasks.send(Task::Order(order));
        }
    }

    /// Finishes the submitted work, shuts down the embedded node gracefully and waits for it.
    pub fn stop(&mut self) {
        let Some(tasks) = self.tasks.take() else { return };
        let _ended = tasks.send(Task::Ended(u64::MAX));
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
struct Open {
    number: u64,
    session: Arc<Session>,
    /// Queries, the event subscription and doctor runs.
    tasks: JoinSet<()>,
    writes: UnboundedSender<(Request, Why)>,
    writer: JoinHandle<()>,
}

/// The backend's main loop and its state.
struct Desk {
    start: Start,
    tell: Tell,
    to_self: UnboundedSender<Task>,
    dir: PathBuf,
    /// The passphrase that opened the profile, kept for restarting the node.
    passphrase: Option<Secret>,
    /// The recovery operation whose sheet is on screen.
    pending: Option<Pending>,
    open: Option<Open>,
    opened: u64,
}

impl Desk {
    fn new(start: Start, tell: Tell, to_self: UnboundedSender<Task>) -> Self {
        let dir = PathBuf::new();
        Self { start, tell, to_self, dir, passphrase: None, pending: None, open: None, opened: 0 }
    }

    async fn run(mut self, mut todo: UnboundedReceiver<Task>) {
        let tell = self.tell.clone();
        tokio::spawn(async move {
            // Without a handler, a signal terminates the process immediately.
            if let Ok(stop) = stop_signal() {
                stop.await;
                tell.news(News::Quit);
            }
        });
        self.look().await;
        while let Some(task) = todo.recv().await {
            match task {
                Task::Order(order) => self.carry_out(order).await,
                Task::Ended(u64::MAX) => break,
                Task::Ended(number) => self.ended(number).await,
            }
        }
        self.close_or_log().await;
    }

    async fn carry_out(&mut self, order: Order) {
        match order {
            Order::Ask(request, why) => self.ask(request, why),
            Order::Look => self.look().await,
            Order::Open(dir, passphrase) => {
                if !dir.as_os_str().is_empty() {
                    self.dir = dir;
                }
                self.passphrase = passphrase;
                self.open().await;
            }
            Order::Create { name } => self.create(&name).await,
            Order::Repair => self.look_at_damage(Damage::Repair).await,
            Order::Restart => self.restart().await,
            Order::ChangePassphrase { old, new } => self.change_passphrase(old, new).await,
            Order::Recover(what) => self.recover(what).await,
            Order::SettleSheet { confirmed } => self.settle_sheet(confirmed).await,
            Order::Lock => {
                self.close_or_log().await;
                (self.passphrase, self.pending) = (None, None);
            }
            Order::Examine => self.examine(),
            // The UI thread executes these.
            Order::Notify { .. } | Order::Withdraw(_) | Order::Machine(_) => {}
        }
    }

    /// Opens the only profile, or lets the user choose or create one.
    async fn look(&mut self) {
        if let Some(dir) = &self.start.profile {
            self.dir.clone_from(dir);
            return self.open().await;
        }
        let known = match &self.start.folder {
            Some(folder) => Ok(vec![(FIRST.to_owned(), folder.join(FIRST))]),
            None => profiles::all()
                .map(|all| all.into_iter().map(|known| (known.name, known.dir)).collect()),
        };
        let known: Vec<(String, PathBuf)> = match known {
            Ok(known) => known,
            Err(error) => {
                let line = NoticeText::detailed("error-profile-file", error);
                return self.stage(Stage::Broken(line));
            }
        };
        if let [(_, dir)] = &known[..] {
            self.dir.clone_from(dir);
            return self.open().await;
        }
        if known.is_empty() {
            match profiles::folder(FIRST) {
                Ok(dir) => self.dir = dir,
                Err(error) => {
                    let text = NoticeText::detailed("error-profile-file", error);
                    return self.stage(Stage::Broken(text));
                }
            }
            return self.stage(Stage::Welcome { busy: false, trouble: None });
        }
        let known = known.into_iter().map(|(name, dir)| Known { name, dir }).collect();
        self.stage(Stage::Choosing(known));
    }

    fn stage(&self, stage: Stage) {
        self.tell.news(News::Stage(stage));
    }

    /// Opens the profile in `dir`, or reports what is needed to open it.
    async fn open(&mut self) {
        self.tell.news(News::Opens(self.dir.clone()));
        let tried = self.passphrase.is_some();
        let ask = profiles::given(self.passphrase.as_ref().and_then(to_passphrase));
        match Session::open(&self.dir, Reach::Network, ask).await {
            // Another process has opened the profile, so nothing has checked the passphrase.
            Ok(session) if tried && session.is_running() && !self.is_passphrase_right().await => {
                self.stage(Stage::Locked { busy: false, wrong: true });
            }
            Ok(session) => self.begin(session).await,
            Err(SessionError::Open(error)) => {
                let stage = match error {
                    OpenProfileError::Open(OpenError::NotThere { .. }) => {
                        Stage::Welcome { busy: false, trouble: None }
                    }
                    OpenProfileError::NeedsPassphrase { .. } => {
                        Stage::Locked { busy: false, wrong: tried }
                    }
                    OpenProfileError::WrongPassphrase { .. } => {
                        Stage::Locked { busy: false, wrong: true }
                    }
                    error => Stage::Broken(error.into()),
                };
                self.stage(stage);
            }
            Err(error) if is_damage(&error) => self.look_at_damage(Damage::Show).await,
            Err(error) => self.stage(Stage::Broken(error.into())),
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
    async fn look_at_damage(&mut self, damage: Damage) {
        let (dir, passphrase) =
            (self.dir.clone(), self.passphrase.as_ref().and_then(to_passphrase));
        let looking = tokio::task::spawn_blocking(move || {
            let profile = profiles::open(&dir, profiles::given(passphrase))?;
            let salvage = profile.salvage()?;
            let found = salvage.found;
            if damage == Damage::Repair {
                salvage.adopt()?;
            }
            Ok::<_, NoticeText>(found)
        });
        match looking.await.unwrap_or_else(|error| Err(error.into())) {
            Ok(_) if damage == Damage::Repair => Box::pin(self.open()).await,
            Ok(found) => self.stage(Stage::Damaged { busy: false, found }),
            Err(line) => self.stage(Stage::Broken(line)),
        }
    }

    async fn create(&mut self, name: &str) {
        let (dir, name) = (self.dir.clone(), name.to_owned());
        let making = tokio::task::spawn_blocking(move || profiles::create(&dir, &name, None));
        let trouble = match making.await {
            Ok(Ok(profile)) => match Session::start(profile, Reach::Network).await {
                Ok(session) => return self.begin(session).await,
                Err(error) => error.into(),
            },
            Ok(Err(error)) => error.into(),
            Err(error) => error.into(),
        };
        self.stage(Stage::Welcome { busy: false, trouble: Some(trouble) });
    }

    async fn begin(&mut self, session: Session) {
        let mut events = match session.events().await {
            Ok(events) => events,
            Err(error) => return self.stage(Stage::Broken(error.into())),
        };
        self.opened += 1;
        let (number, shared) = (self.opened, session.is_running());
        let session = Arc::new(session);
        let mut tasks = JoinSet::new();
        let (tell, to_self) = (self.tell.clone(), self.to_self.clone());
        tasks.spawn(async move {
            while let Some(event) = events.next().await {
                if event.event == NodeEvent::Stopped {
                    break;
                }
                tell.event(event);
            }
            let _closing = to_self.send(Task::Ended(number));
        });
        let (writes, mut to_write) = unbounded_channel();
        let (asked, tell) = (Arc::clone(&session), self.tell.clone());
        let writer = tokio::spawn(async move {
            while let Some((request, why)) = to_write.recv().await {
                answer(&asked, request, why, &tell).await;
            }
        });
        self.open = Some(Open { number, session, tasks, writes, writer });
        self.tell.news(News::HasPassphrase(self.passphrase.is_some()));
        self.tell.news(News::Opened { shared });
    }

    fn ask(&mut self, request: Request, why: Why) {
        let Some(open) = &mut self.open else { return };
        // Reap finished tasks.
        while open.tasks.try_join_next().is_some() {}
        if changes(&request) {
            let _ended = open.writes.send((request, why));
            return;
        }
        let (session, tell) = (Arc::clone(&open.session), self.tell.clone());
        open.tasks.spawn(async move { answer(&session, request, why, &tell).await });
    }

    fn examine(&mut self) {
        let Some(open) = &mut self.open else { return };
        let (session, tell, dir) = (Arc::clone(&open.session), self.tell.clone(), self.dir.clone());
        open.tasks.spawn(async move {
            let found = doctor::examine_through(&session, &dir).await;
            tell.news(News::Examined(found.into_iter().map(Finding::from).collect()));
        });
    }

    async fn restart(&mut self) {
        self.close_or_log().await;
        self.open().await;
    }

    /// Handles a node that stopped unexpectedly.
    async fn ended(&mut self, number: u64) {
        if self.open.as_ref().is_none_or(|open| open.number != number) {
            return;
        }
        match self.close().await {
            // Another process was running the node; take over.
            Ok(()) => self.open().await,
            // Reopening reports the repair options.
            Err(error) if is_damage(&error) => self.open().await,
            Err(error) => self.stage(Stage::Broken(error.into())),
        }
    }

    async fn close_or_log(&mut self) {
        if let Err(error) = self.close().await {
            tracing::warn!("{error}");
        }
    }

    /// Finishes queued writes and closes the profile.
    async fn close(&mut self) -> Result<(), SessionError> {
        let Some(open) = self.open.take() else { return Ok(()) };
        let Open { session, mut tasks, writes, writer, .. } = open;
        drop(writes);
        if tokio::time::timeout(LAST_WRITES_MAX, writer).await.is_err() {
            tracing::warn!("the node did not respond in time");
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
enum Damage {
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

async fn answer(session: &Session, request: Request, why: Why, tell: &Tell) {
    if is_standing(&request) {
        let ask = || {
            let (request, why) = (request.clone(), why.clone());
            async move { News::Answer(why, outcome(session, request).await) }
        };
        return tell.standing(ask).await;
    }
    let outcome = outcome(session, request).await;
    // A long conversation causes many mark-as-read requests; report only the failures.
    if let (Why::Read(_), Ok(Response::Done {})) = (&why, &outcome) {
        return;
    }
    tell.news(News::Answer(why, outcome));
}

async fn outcome(session: &Session, request: Request) -> Result<Response, Refusal> {
    session.request(request).await.map_err(|error| Refusal {
        kind: error.kind().unwrap_or(ErrorKind::Other),
        line: error.to_string(),
    })
}

/// True if the request reads a snapshot of state that events also update.
const fn is_standing(request: &Request) -> bool {
    matches!(
        request,
        Request::Status
            | Request::Contacts
            | Request::Contact { .. }
            | Request::ContactRelays { .. }
            | Request::Requests
            | Request::Nearby
            | Request::Chats
            | Request::History { .. }
            | Request::Message { .. }
    )
}

/// True if the request mutates state and must therefore run in order.
const fn changes(request: &Request) -> bool {
    matches!(
        request,
        Request::Send { .. }
            | Request::Add { .. }
            | Request::Accept { .. }
            | Request::Decline { .. }
            | Request::Rename { .. }
            | Request::Block { .. }
            | Request::Unblock { .. }
            | Request::Remove { .. }
            | Request::Verify { .. }
            | Request::Cancel { .. }
            | Request::Keep { .. }
            | Request::Set { .. }
            | Request::SetName { .. }
            | Request::Visibility { .. }
            | Request::AddRelay { .. }
            | Request::RemoveRelay { .. }
            | Request::SetSafety { .. }
            | Request::NewCircuits
            | Request::Trust { .. }
    )
}

/// Returns `None` for an empty secret, which means no passphrase.
fn to_passphrase(secret: &Secret) -> Option<Passphrase> {
    Passphrase::new(secret.as_str().to_owned())
}

/// Returns the directory that holds the profiles.
pub fn folder_of_profiles(start: Option<&Path>) -> Option<PathBuf> {
    let own = || profiles::folder(FIRST).ok()?.parent().map(Path::to_owned);
    start.map(Path::to_owned).or_else(own)
}
