//! A model of the transfer service (`crates/transfer`), which needs tokio and real disks.
//!
//! It has one task per job, like the real one, and emits each [`TransferEvent`] under the same
//! conditions and after the same delays. It omits hashes, transfer slots and daily allowances.

mod blobs;
mod download;
mod upload;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use tortalk_api::protocol::FileWait;
use tortalk_engine::EngineInput;
use tortalk_engine::files::{FileInput, FileJob, Progress, Route, TransferEvent, TransferUpdate};
use tortalk_files::{ReportState, Role};
use tortalk_mesh::{LinkId, Write};
use tortalk_model::{Backoff, FileId, IdentityKey};
use tortalk_records::StorageName;
use tortalk_seal::{Body, BodyType};

use super::{SimEvent, World};
use crate::device::{PendingCommand, internal_error};
use crate::time::{Moment, SECOND};
use crate::violation::{CheckFailure, CheckResult, Invariant};
use blobs::Blob;
pub(super) use download::AUTO_PIECES_MAX;
use download::Download;
use upload::Upload;

/// The time that one piece takes on any route.
const PIECE_MS: u64 = 250;
/// Maximum time for an event to reach the engine, in which the record can change.
const EVENT_DELAY_MAX_MS: u64 = 200;
/// The delay before an event is offered again to a store that has failed.
const COMMIT_RETRY_MS: u64 = 2 * SECOND;
const CHECKPOINT_INTERVAL_MS: u64 = 5 * SECOND;
const UNREACHABLE: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(120));
/// The deadline of a task that waits for an update.
const NEVER: Moment = Moment(u64::MAX);

/// The transfer services of all devices, and the blobs at all relays.
#[derive(Default)]
pub(super) struct Transfers {
    /// True if the plan has files. Otherwise nothing is modelled or checked.
    pub(super) is_active: bool,
    /// True once relays keep blobs for as long as senders ask.
    pub(super) is_calm: bool,
    /// The files that a device with each user's keys has had durably and in full.
    pub(super) received: BTreeSet<(usize, FileId)>,
    /// The number of reports that the users' nodes have composed.
    pub(super) reports: u64,
    services: BTreeMap<usize, Service>,
    blobs: BTreeMap<[u8; 32], Blob>,
}

/// The service of one process.
struct Service {
    /// Identifies the process, whose events end with it.
    run: u64,
    started_at: Moment,
    tasks: BTreeMap<StorageName, (Task, Side)>,
    routes: BTreeMap<IdentityKey, Arc<Route>>,
    /// When each party's last link closed.
    unlinked: BTreeMap<IdentityKey, Moment>,
    /// The earliest step in the event queue.
    due: Moment,
}

enum Side {
    Recipient(Download),
    Sender(Upload),
}

/// The state that both sides' tasks have.
struct Task {
    device: usize,
    job: Arc<FileJob>,
    route: Arc<Route>,
    due: Moment,
    shown: Progress,
    /// The events to store. The task waits while the first is on its way.
    events: VecDeque<TransferEvent>,
    /// True if earlier failures say nothing about the next attempt.
    is_refreshed: bool,
    /// True if the current attempt has to stop.
    is_superseded: bool,
}

/// An event on its way from a task to the engine.
pub(super) struct EventInTransit {
    device: usize,
    run: u64,
    name: StorageName,
    event: TransferEvent,
}

/// Exponential backoff after failures on one route.
#[derive(Default)]
struct Retry {
    delay: Option<Duration>,
    waiting: Option<(Moment, FileWait)>,
}

impl Retry {
    fn fail(&mut self, now: Moment, backoff: Backoff, reason: FileWait) {
        let delay = *self.delay.insert(backoff.after(self.delay));
        self.waiting = Some((now + delay, reason));
    }

    fn pending(&self, now: Moment) -> Option<(Moment, FileWait)> {
        self.waiting.filter(|(until, _)| now < *until)
    }
}

impl Task {
    fn new(device: usize, job: Arc<FileJob>, route: Arc<Route>, due: Moment) -> Self {
        let (shown, events) = (Progress::Waiting(FileWait::Turn), VecDeque::new());
        Self { device, job, route, due, shown, events, is_refreshed: false, is_superseded: false }
    }

    fn update(&mut self, job: Arc<FileJob>, route: Arc<Route>, now: Moment) {
        let (new, old) = (&job.record, &self.job.record);
        let has_report = new.theirs != old.theirs;
        let is_stopped =
            matches!(new.their_state(), Some(ReportState::Cancelled | ReportState::Gone));
        self.is_refreshed |= has_report || !Arc::ptr_eq(&route, &self.route);
        self.is_superseded |= new.status != old.status
            || (route.link, route.support) != (self.route.link, self.route.support)
            || (has_report && is_stopped);
        (self.job, self.route, self.due) = (job, route, now);
    }
}

impl World {
    /// Starts a device's service. Pieces that were not synced may be lost, and orphans are erased.
    pub(super) fn start_transfers(&mut self, device: usize) -> CheckResult {
        let Some(core) = self.devices[device].core().filter(|_| self.transfers.is_active) else {
            return Ok(());
        };
        let known = core.store().file_names().map_err(|e| internal_error(&e))?;
        let folder = &mut self.devices[device].attachments;
        folder.retain(|name, _| known.contains(name));
        for pieces in folder.values_mut().filter(|_| self.net.chance(500)) {
            pieces.written = pieces.synced;
        }
        let service = Service {
            run: self.transfers.services.get(&device).map_or(0, |last| last.run + 1),
            started_at: self.now,
            tasks: BTreeMap::new(),
            routes: BTreeMap::new(),
            unlinked: BTreeMap::new(),
            due: NEVER,
        };
        self.transfers.services.insert(device, service);
        Ok(())
    }

    /// Applies an engine's updates in order.
    pub(super) fn update_transfers(
        &mut self,
        device: usize,
        updates: Vec<TransferUpdate>,
    ) -> CheckResult {
        for update in updates {
            let now = self.now;
            let Some(service) = self.transfers.services.get_mut(&device) else { return Ok(()) };
            match update {
                TransferUpdate::Route(party, route) => service.set_route(party, &route, now),
                TransferUpdate::Job(job) => service.put_job(device, job, now)?,
                TransferUpdate::Retry(name) => {
                    if let Some((task, _)) = service.tasks.get_mut(&name) {
                        (task.is_refreshed, task.due) = (true, now);
                    }
                }
                TransferUpdate::Finished(name) => self.end_task(device, name),
                TransferUpdate::Erased(name) => {
                    self.end_task(device, name);
                    self.devices[device].attachments.remove(&name);
                }
                _ => return Err(CheckFailure::new(Invariant::NoInternalError, "unknown update")),
            }
            self.schedule_transfers(device);
        }
        Ok(())
    }

    /// Runs the tasks that are due.
    pub(super) fn step_transfers(&mut self, device: usize) {
        let now = self.now;
        let Some(service) = self.service(device).filter(|service| service.due <= now) else {
            return;
        };
        service.due = NEVER;
        let mut tasks = core::mem::take(&mut service.tasks);
        for (task, side) in tasks.values_mut() {
            if task.due <= now && task.events.is_empty() {
                task.due = match side {
                    Side::Recipient(download) => self.step_download(task, download),
                    Side::Sender(upload) => self.step_upload(task, upload),
                };
                let delay = self.net.below(EVENT_DELAY_MAX_MS);
                self.send_event(device, task.job.record.name, task.events.front().cloned(), delay);
            }
        }
        self.service(device).expect("a step stops no process").tasks = tasks;
        self.schedule_transfers(device);
    }

    pub(super) fn deliver_transfer_event(&mut self, transit: EventInTransit) {
        let EventInTransit { device, run, name, event } = transit;
        if self.service(device).is_some_and(|service| service.run == run) {
            self.record_trace(format_args!("n{device} file {} {}", short(name), describe(&event)));
            let input = |responder| EngineInput::File(FileInput::Event(name, event, responder));
            self.devices[device].submit_input(PendingCommand::Transfer(name), input);
            self.wake_soon(device);
        }
    }

    /// Lets a task continue after the engine has answered its event.
    pub(super) fn on_event_answered(&mut self, device: usize, name: StorageName, is_stored: bool) {
        let task = self.service(device).and_then(|service| service.tasks.get_mut(&name));
        let Some((task, _)) = task else { return };
        if is_stored {
            task.events.pop_front();
        }
        let next = task.events.front().cloned();
        self.send_event(device, name, next, if is_stored { 1 } else { COMMIT_RETRY_MS });
        self.schedule_transfers(device);
    }

    /// Counts and traces the reports among a device's writes.
    pub(super) fn observe_reports(&mut self, device: usize, writes: &[Write]) {
        for write in writes {
            match write {
                Write::PutOutgoing(message) if message.body_type == BodyType::FILE_REPORT => {
                    self.transfers.reports += u64::from(!self.devices[device].is_thief());
                }
                Write::PutIncoming(message) => {
                    if let Body::FileReport(report) = &message.body {
                        let code = report.state.code();
                        self.record_trace(format_args!("n{device} gets the report {code}"));
                    }
                }
                _ => {}
            }
        }
    }

    /// Checks that the service has exactly the pending records, with their current links, and that
    /// every stored file has a record.
    pub(super) fn check_jobs(&self, device: usize) -> CheckResult {
        let (Some(core), Some(service)) =
            (self.devices[device].core(), self.transfers.services.get(&device))
        else {
            return Ok(());
        };
        let names = core.store().file_names().map_err(|e| internal_error(&e))?;
        let fail = |invariant, name: &StorageName, seen: &str| {
            Err(CheckFailure::new(invariant, format!("file {} {seen}", short(*name))))
        };
        if let Some(name) = self.devices[device].attachments.keys().find(|n| !names.contains(n)) {
            return fail(Invariant::Erasure, name, "is stored without a record");
        }
        for name in names.iter().chain(service.tasks.keys().filter(|n| !names.contains(n))) {
            let file = core.store().file(*name).map_err(|e| internal_error(&e))?;
            let pending = file.filter(|file| file.record.is_pending() && !file.is_cancelled);
            let seen = match (pending, service.tasks.get(name)) {
                (None, None) => continue,
                (None, Some(_)) => "has a job, but is not pending",
                (Some(_), None) => "is pending, but has no job",
                (Some(file), Some((task, _))) => {
                    let link = core.mesh().file_peer(&file.party).and_then(|peer| peer.link);
                    if (file.party, &file.record) != (task.job.party, &task.job.record) {
                        "has an outdated job"
                    } else if link != task.route.link {
                        "has an outdated route"
                    } else {
                        continue;
                    }
                }
            };
            return fail(Invariant::Jobs, name, seen);
        }
        Ok(())
    }

    fn service(&mut self, device: usize) -> Option<&mut Service> {
        self.transfers.services.get_mut(&device).filter(|_| self.devices[device].is_on())
    }

    fn schedule_transfers(&mut self, device: usize) {
        let now = self.now;
        let Some(service) = self.service(device) else { return };
        let ready = service.tasks.values().filter(|(task, _)| task.events.is_empty());
        let due = ready.map(|(task, _)| task.due).min().unwrap_or(NEVER).max(now + 1);
        if due < service.due {
            service.due = due;
            self.queue.add(due, SimEvent::Transfers(device));
        }
    }

    fn send_event(
        &mut self,
        device: usize,
        name: StorageName,
        event: Option<TransferEvent>,
        delay_ms: u64,
    ) {
        if let Some((event, run)) = event.zip(self.service(device).map(|service| service.run)) {
            let transit = Box::new(EventInTransit { device, run, name, event });
            self.queue.add(self.now + delay_ms, SimEvent::TransferEvent(transit));
        }
    }

    fn end_task(&mut self, device: usize, name: StorageName) {
        match self.service(device).and_then(|service| service.tasks.remove(&name)) {
            Some((task, Side::Recipient(_))) => self.end_download(&task),
            Some((task, Side::Sender(upload))) => self.end_upload(&task, &upload),
            None => {}
        }
    }

    fn show_progress(&mut self, task: &mut Task, progress: Progress) {
        if core::mem::replace(&mut task.shown, progress) != progress {
            let input = EngineInput::File(FileInput::Progress(task.job.record.name, progress));
            self.devices[task.device].submit_input(PendingCommand::Other, |_| input);
            self.wake_soon(task.device);
        }
    }

    /// Shows why a task waits, and returns its deadline.
    fn idle(&mut self, task: &mut Task, reason: FileWait, until: Moment) -> Moment {
        self.show_progress(task, Progress::Waiting(reason));
        until
    }

    /// Returns the link of a task's route unless it has closed.
    fn open_link(&self, task: &Task) -> Option<LinkId> {
        task.route.link.filter(|link| self.devices[task.device].peers.contains_key(link))
    }
}

impl Service {
    fn set_route(&mut self, party: IdentityKey, route: &Arc<Route>, now: Moment) {
        let before = self.routes.insert(party, Arc::clone(route));
        if before.is_some_and(|before| before.link.is_some() && before.link != route.link) {
            self.unlinked.insert(party, now);
        }
        for (task, _) in self.tasks.values_mut().filter(|(task, _)| task.job.party == party) {
            task.update(Arc::clone(&task.job), Arc::clone(route), now);
        }
    }

    fn put_job(&mut self, device: usize, job: Arc<FileJob>, now: Moment) -> CheckResult {
        let Some(route) = self.routes.get(&job.party).cloned() else {
            return Err(CheckFailure::new(Invariant::Jobs, "a job precedes its route"));
        };
        let name = job.record.name;
        if let Some((task, _)) = self.tasks.get_mut(&name) {
            task.update(job, route, now);
            return Ok(());
        }
        let side = match job.record.role {
            Role::Recipient => Side::Recipient(Download::new(&job.record, now)),
            Role::Sender => Side::Sender(Upload::default()),
        };
        self.tasks.insert(name, (Task::new(device, job, route, now), side));
        Ok(())
    }
}

fn short(name: StorageName) -> String {
    name.to_string()[..4].to_owned()
}

fn describe(event: &TransferEvent) -> String {
    match event {
        TransferEvent::Checkpoint(held) => return format!("is held up to {held}"),
        TransferEvent::Missing(ranges) => return format!("lacks {ranges:?}"),
        TransferEvent::Started => "starts",
        TransferEvent::Renaming(_) => "is renamed",
        TransferEvent::Completed => "is complete",
        TransferEvent::DiskFull => "waits for disk space",
        TransferEvent::Discarded => "is discarded",
        TransferEvent::Uploaded { .. } => "is uploaded",
        TransferEvent::Unavailable => "is unavailable",
        TransferEvent::Repeat => "repeats its final state",
        _ => "has an unknown event",
    }
    .to_owned()
}
