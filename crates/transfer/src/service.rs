//! Drives the scheduler with tokio.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, OnceLock};

use tokio::sync::{Notify, mpsc, oneshot, watch};
use tortalk_engine::files::budget::{AutoDownload, DailyBudget, INLINE_BYTES_PER_DAY};
use tortalk_engine::files::scheduler::{
    Action, Failure, Feedback, LinkScope, Scheduler, TransferId,
};
use tortalk_engine::files::{FileInput, FileJob, TransferUpdate};
use tortalk_files::Role;
use tortalk_mesh::LinkId;
use tortalk_model::{IdentityKey, MonoMillis};
use tortalk_net::blobs::Blobs;
use tortalk_net::clock::Clock;
use tortalk_net::links::FilePort;
use tortalk_records::StorageName;
use tortalk_wire::{FileStopReason, FileWant};

use crate::context::{Context, EngineRequest, lock};
use crate::disk::{self, Folder};
use crate::download::Signals;
use crate::link::{self, Fetcher};
use crate::requests::Requests;
use crate::task::Task;
use crate::{download, upload};

/// Inputs that can wait for the engine.
const ENGINE_INPUTS_MAX: usize = 64;

/// A node's transfer service. Clones share it. No method blocks, unless it says so.
#[derive(Clone)]
pub struct Transfers {
    pub(crate) context: Arc<Context>,
    table: Arc<Mutex<Table>>,
    pub(crate) requests: Arc<Requests>,
    pub(crate) bundles: Arc<crate::bundle::Bundles>,
}

struct Table {
    scheduler: Scheduler,
    links: BTreeMap<LinkId, Arc<Fetcher>>,
    attempts: BTreeMap<TransferId, Arc<Signals>>,
    /// Inputs on their way to the engine. A job adds one event at a time, and few states.
    outbox: mpsc::UnboundedSender<EngineRequest>,
    /// The time at which the timer polls next.
    alarm: Option<MonoMillis>,
    alarm_changed: Arc<Notify>,
    /// Marked after each input of the scheduler.
    changes: watch::Sender<()>,
}

impl Transfers {
    /// Creates the service for the profile in `dir`, with the inputs that it has for the engine.
    /// Requires a tokio runtime.
    pub fn new(dir: PathBuf, clock: Clock) -> (Self, mpsc::Receiver<EngineRequest>) {
        let (to_engine, inputs) = mpsc::channel(ENGINE_INPUTS_MAX);
        let context = Arc::new(Context {
            folder: Folder::new(dir),
            blobs: OnceLock::new(),
            clock,
            runtime: tokio::runtime::Handle::current(),
            to_engine,

            inline_budget: Mutex::new(DailyBudget::new(INLINE_BYTES_PER_DAY)),
            stopping: watch::Sender::new(false),
        });
        let mut scheduler = Scheduler::new(context.clock.mono());
        scheduler.configure(|options| options.lacks_relays = true);
        let (outbox, mut queued) = mpsc::unbounded_channel();
        let (links, attempts, alarm, alarm_changed, changes) = Default::default();
        let table = Table { scheduler, links, attempts, outbox, alarm, alarm_changed, changes };
        let to_engine = context.to_engine.clone();
        context.spawn(async move {
            while let Some(input) = queued.recv().await {
                let _stopped = to_engine.send(input).await;
            }
        });
        let requests = Arc::new(Requests::new(Arc::clone(&context)));
        let service =
            Self { context, table: Arc::new(Mutex::new(table)), requests, bundles: Arc::default() };
        service.context.spawn(service.clone().run_timer());
        (service, inputs)
    }

    /// Lets transfers use relays. A node with a network calls this once, before any update.
    pub fn use_relays(&self, blobs: Blobs) {
        self.context.blobs.get_or_init(|| blobs);
        self.drive(|table, _| table.scheduler.configure(|options| options.lacks_relays = false));
    }

    /// Removes the files in the profile whose names `known` does not return. It blocks, and must
    /// precede all requests.
    ///
    /// # Errors
    /// The error of `known`, which is called only if there are files.
    pub fn erase_orphans<E>(
        &self,
        known: impl FnOnce() -> Result<Vec<StorageName>, E>,
    ) -> Result<(), E> {
        self.context.folder.erase_orphans(known)
    }

    /// Sets the limits for automatic downloads.
    pub fn set_auto_download(&self, auto: AutoDownload) {
        self.drive(|table, _| table.scheduler.configure(|options| options.auto = auto));
    }

    /// Applies the engine's updates in order.
    pub fn update(&self, updates: Vec<TransferUpdate>) {
        let erased = updates.iter().filter_map(|update| match update {
            TransferUpdate::Erased(name) => Some((*name, None)),
            _ => None,
        });
        let mut erased: BTreeMap<_, _> = erased.collect();
        self.drive(|table, now| {
            table.scheduler.update(now, &updates);
            for (id, job, action) in table.scheduler.poll(now) {
                if let Some(download) = erased.get_mut(&job.record.name)
                    && matches!((&action, job.record.role), (Action::End, Role::Recipient))
                {
                    *download = Some((table.attempts.get(&id).cloned(), download::part_path(&job)));
                }
                self.perform(table, Task { service: self.clone(), id, job }, action);
            }
        });
        if erased.is_empty() {
            return;
        }
        let folder = self.context.folder.clone();
        drop(self.context.blocking(move || {
            for (name, download) in erased {
                let (signals, part) = download.unwrap_or_default();
                signals.iter().for_each(|signals| *lock(&signals.is_erased) = true);
                folder.erase(name);
                part.iter().for_each(|part| disk::remove(part));
            }
        }));
    }

    /// Returns the port for a link whose peer has just authenticated.
    pub fn connect(&self, id: LinkId, peer: IdentityKey, scope: LinkScope) -> FilePort {
        let service = self.clone();
        let (port, fetcher, server) = link::connect(move || {
            service.drive(|table, now| {
                table.links.remove(&id);
                table.scheduler.retain_links(now, |link| link != id);
            });
        });
        self.drive(|table, _| {
            table.links.insert(id, fetcher);
            table.scheduler.add_link(id, peer, scope);
        });
        self.context.spawn(server.run(self.clone(), peer));
        port
    }

    /// Ends all tasks, and waits until nothing writes to the profile any more.
    pub async fn stop(&self) {
        self.context.stopping.send_replace(true);
        self.context.stopping.closed().await;
    }

    pub(crate) fn offer(
        &self,
        peer: IdentityKey,
        want: &FileWant,
    ) -> Result<(TransferId, Arc<FileJob>), FileStopReason> {
        lock(&self.table).scheduler.offer(peer, want)
    }

    /// Returns the pending downloads.
    pub(crate) fn downloads(&self) -> Vec<FileJob> {
        let table = lock(&self.table);
        let jobs = table.scheduler.jobs().map(|(job, _)| job);
        jobs.filter(|job| job.record.role == Role::Recipient).cloned().collect()
    }

    /// Gives these downloads a turn at the drive, and waits for the end of all turns.
    pub(crate) async fn download_from_drive(&self, names: &[StorageName]) {
        let mut changes = lock(&self.table).changes.subscribe();
        self.drive(|table, _| names.iter().for_each(|name| table.scheduler.offer_drive(*name)));
        while lock(&self.table).scheduler.uses_drive() {
            changes.changed().await.expect("the table has the sender");
        }
    }

    pub(crate) fn fetcher(&self, link: LinkId) -> Option<Arc<Fetcher>> {
        lock(&self.table).links.get(&link).cloned()
    }

    pub(crate) fn report(&self, id: TransferId, feedback: Feedback) {
        self.drive(|table, now| table.scheduler.handle(now, id, feedback));
    }

    /// Gives the scheduler an input, and performs the actions that follow.
    fn drive(&self, input: impl FnOnce(&mut Table, MonoMillis)) {
        let table = &mut *lock(&self.table);
        let now = self.context.clock.mono();
        input(table, now);
        for (id, job, action) in table.scheduler.poll(now) {
            self.perform(table, Task { service: self.clone(), id, job }, action);
        }
        table.changes.send_replace(());
        // A deadline that moves away with each piece does not wake the timer.
        let deadline = table.scheduler.deadline();
        if deadline.is_some_and(|at| table.alarm.is_none_or(|alarm| at < alarm)) {
            table.alarm = deadline;
            table.alarm_changed.notify_one();
        }
    }

    /// It ends with the engine, because it would otherwise keep the service alive.
    async fn run_timer(self) {
        let (clock, changed) = (&self.context.clock, Arc::clone(&lock(&self.table).alarm_changed));
        let mut jumps = clock.subscribe_jumps();
        loop {
            let alarm = clock.instant(lock(&self.table).alarm.unwrap_or(MonoMillis(u64::MAX)));
            tokio::select! {
                () = self.context.to_engine.closed() => return,
                () = changed.notified() => {}
                Ok(()) = jumps.changed() => {}
                () = tokio::time::sleep_until(alarm.into()) => {
                    self.drive(|table, _| table.alarm = None);
                }
            }
        }
    }

    fn perform(&self, table: &mut Table, task: Task, action: Action) {
        let (id, name) = (task.id, task.job.key());
        match (action, table.attempts.get(&id)) {
            (Action::Show(progress), _) => {
                drop(table.outbox.send(FileInput::Progress(name, progress)))
            }
            (Action::Commit(event), _) => {
                let (answer, answered) = oneshot::channel();
                let _stopped = table.outbox.send(FileInput::Event(name, event, answer));
                self.context.spawn(async move {
                    task.report(Feedback::Committed(matches!(answered.await, Ok(Ok(_)))));
                });
            }
            (Action::Download(source), _) => {
                self.start(table, id, |signals| download::run(task, source, signals));
            }
            (Action::Upload(relay, mailbox), _) => self.start(table, id, |signals| async move {
                tokio::select! {
                    biased;
                    () = signals.stop.notified() => Err(Failure::Interrupted),
                    result = upload::run(task, relay, mailbox) => result,
                }
            }),
            (Action::DropBlob(relay), _) => {
                self.start(table, id, |_| upload::drop_blob(task, relay))
            }
            (Action::Sync, Some(signals)) => *lock(&signals.wants_sync) = true,
            (Action::Rename, Some(signals)) => signals.rename.notify_one(),
            (Action::Stop, Some(signals)) => signals.stop.notify_one(),
            (Action::End, Some(signals)) => signals.end.notify_one(),
            _ => {}
        }
    }

    fn start<F: Future<Output = Result<Feedback, Failure>> + Send + 'static>(
        &self,
        table: &mut Table,
        id: TransferId,
        attempt: impl FnOnce(Arc<Signals>) -> F,
    ) {
        let (service, signals) = (self.clone(), Arc::<Signals>::default());
        table.attempts.insert(id, Arc::clone(&signals));
        let attempt = attempt(Arc::clone(&signals));
        self.context.spawn(async move {
            let result = tokio::select! {
                biased;
                () = signals.end.notified() => Err(Failure::Interrupted),
                result = attempt => result,
            };
            service.drive(|table, now| {
                table.attempts.remove(&id);
                table.scheduler.handle(now, id, result.unwrap_or_else(Feedback::Failed));
            });
        });
    }
}
