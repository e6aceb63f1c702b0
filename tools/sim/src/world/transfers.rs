//! Drives each device's real transfer scheduler. Disks, blobs and pieces are modelled as counts.

mod attempts;
mod blobs;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_engine::EngineInput;
use tortalk_engine::files::scheduler::{Action, Feedback, LinkScope, Scheduler, TransferId};
use tortalk_engine::files::{FileInput, FileJob, Progress, TransferEvent, TransferUpdate};
use tortalk_mesh::Write;
use tortalk_model::FileId;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_records::StorageName;
use tortalk_seal::{Body, BodyType};

use super::{SimEvent, World};
use crate::device::{PendingCommand, internal_error};
use crate::time::Moment;
use crate::violation::{CheckFailure, CheckResult, Invariant};
use attempts::Attempt;
use blobs::Blob;

/// The largest file that is fetched automatically.
pub(super) const AUTO_PIECES_MAX: u32 = 40;
/// Maximum time for an event to reach the engine, in which the record can change.
const EVENT_DELAY_MAX_MS: u64 = 200;
/// Progress is shown in steps of this many pieces, because each costs a run of the engine.
const SHOWN_PIECES: u32 = 16;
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
    uploaded_pieces: u32,
}

impl Transfers {
    pub(super) fn blob_counts(&self) -> (usize, u32) {
        (self.blobs.len(), self.uploaded_pieces)
    }
}

/// The service of one process.
struct Service {
    /// Identifies the process, whose events end with it.
    run: u64,
    scheduler: Scheduler,
    attempts: BTreeMap<TransferId, Attempt>,
    /// The earliest step in the event queue.
    due: Moment,
}

/// A job of a device.
#[derive(Clone)]
struct Task {
    device: usize,
    id: TransferId,
    job: Arc<FileJob>,
}

/// An event on its way from a task to the engine.
pub(super) struct EventInTransit {
    task: Task,
    run: u64,
    event: TransferEvent,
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
        let mut scheduler = Scheduler::new(self.now.mono());
        let limit = u64::from(AUTO_PIECES_MAX) * PIECE_BYTES as u64;
        scheduler.configure(|options| {
            (options.auto.local_bytes, options.auto.remote_bytes) = (limit, limit)
        });
        let service = Service {
            run: self.transfers.services.get(&device).map_or(0, |last| last.run + 1),
            scheduler,
            attempts: BTreeMap::new(),
            due: NEVER,
        };
        self.transfers.services.insert(device, service);
        Ok(())
    }

    /// Applies an engine's updates in order.
    pub(super) fn update_transfers(&mut self, device: usize, updates: &[TransferUpdate]) {
        let service = self.transfers.services.get_mut(&device).filter(|_| !updates.is_empty());
        let Some(service) = service else { return };
        for update in updates {
            match update {
                TransferUpdate::Route(party, route) => {
                    for (peer, link) in route.links(*party) {
                        service.scheduler.add_link(link, peer, LinkScope::Local);
                    }
                }
                TransferUpdate::Erased(name) => _ = self.devices[device].attachments.remove(name),
                _ => {}
            }
        }
        service.scheduler.update(self.now.mono(), updates);
        self.schedule_transfers(device, self.now);
    }

    /// Performs the scheduler's actions, and continues the attempts that are due.
    pub(super) fn step_transfers(&mut self, device: usize) {
        let (now, links) =
            (self.now, BTreeSet::from_iter(self.devices[device].peers.keys().copied()));
        let Some(service) = self.service(device).filter(|service| service.due <= now) else {
            return;
        };
        service.scheduler.retain_links(now.mono(), |link| links.contains(&link));
        let (run, mut attempts) = (service.run, core::mem::take(&mut service.attempts));
        for (id, job, action) in service.scheduler.poll(now.mono()) {
            let task = Task { device, id, job };
            match action {
                Action::Show(progress) => self.show_progress(&task, progress),
                Action::Commit(event) => {
                    let transit = Box::new(EventInTransit { task, run, event });
                    let at = now + self.net.below(EVENT_DELAY_MAX_MS);
                    self.queue.add(at, SimEvent::TransferEvent(transit));
                }
                action => {
                    let attempt = self.perform_transfer(task, action, attempts.remove(&id));
                    attempts.extend(attempt.map(|attempt| (id, attempt)));
                }
            }
        }
        attempts.retain(|_, attempt| now < attempt.due || self.continue_attempt(attempt));
        let service = self.service(device).expect("a step stops no process");
        let deadline = service.scheduler.deadline().map(|at| Moment::of_mono(at.max(now.mono())));
        let due = attempts.values().map(|attempt| attempt.due).chain(deadline).min();
        (service.attempts, service.due) = (attempts, NEVER);
        self.schedule_transfers(device, due.unwrap_or(NEVER));
    }

    pub(super) fn deliver_transfer_event(&mut self, transit: EventInTransit) {
        let EventInTransit { task: Task { device, id, job }, run, event } = transit;
        if self.service(device).is_some_and(|service| service.run == run) {
            let name = job.key();
            self.record_trace(format_args!("n{device} file {} {}", short(name), describe(&event)));
            let input = |responder| EngineInput::File(FileInput::Event(name, event, responder));
            self.devices[device].submit_input(PendingCommand::Transfer(id), input);
            self.wake_soon(device);
        }
    }

    pub(super) fn on_event_answered(&mut self, device: usize, id: TransferId, is_stored: bool) {
        self.give_feedback(device, id, Feedback::Committed(is_stored));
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
        // A job that sends a file to a linked device has no record of its own.
        let jobs = service.scheduler.jobs().filter(|(job, _)| job.key() == job.record.name);
        let jobs: BTreeMap<_, _> = jobs.map(|one| (one.0.record.name, one)).collect();
        for name in names.iter().chain(jobs.keys().filter(|n| !names.contains(n))) {
            let file = core.store().file(*name).map_err(|e| internal_error(&e))?;
            let pending = file.filter(|file| file.record.is_pending() && !file.is_cancelled);
            let seen = match (pending, jobs.get(name)) {
                (None, None) => continue,
                // A member serves it to others.
                (None, Some((job, _)))
                    if job.record.is_in_group
                        && job.record.is_readable()
                        && names.contains(name) =>
                {
                    continue;
                }
                (None, Some(_)) => "has a job, but is not pending",
                (Some(_), None) => "is pending, but has no job",
                (Some(file), Some((job, route))) => {
                    let link = core.mesh().file_peer(&file.party).and_then(|peer| peer.link);
                    if (file.party, &file.record) != (job.party, &job.record) {
                        "has an outdated job"
                    } else if link != route.link {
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

    fn schedule_transfers(&mut self, device: usize, due: Moment) {
        let due = due.max(self.now + 1);
        if let Some(service) = self.service(device).filter(|service| due < service.due) {
            service.due = due;
            self.queue.add(due, SimEvent::Transfers(device));
        }
    }

    fn give_feedback(&mut self, device: usize, id: TransferId, feedback: Feedback) {
        let now = self.now;
        if let Some(service) = self.service(device) {
            service.scheduler.handle(now.mono(), id, feedback);
            self.schedule_transfers(device, now);
        }
    }

    fn show_progress(&mut self, task: &Task, progress: Progress) {
        let is_shown = match progress {
            Progress::Moving { pieces, bytes_per_s: 1.., .. } => pieces % SHOWN_PIECES == 0,
            _ => true,
        };
        if is_shown {
            let input = EngineInput::File(FileInput::Progress(task.job.key(), progress));
            self.devices[task.device].submit_input(PendingCommand::Other, |_| input);
            self.wake_soon(task.device);
        }
    }
}

fn short(name: StorageName) -> String {
    name.to_string()[..4].to_owned()
}

fn describe(event: &TransferEvent) -> String {
    match event {
        TransferEvent::Checkpoint(held) => return format!("is held up to {held}"),
        TransferEvent::Missing(ranges) => return format!("lacks {ranges:?}"),
        TransferEvent::NoRoom => "finds no room",
        TransferEvent::Started => "starts",
        TransferEvent::Renaming(_) => "is renamed",
        TransferEvent::Completed => "is complete",
        TransferEvent::DiskFull => "waits for disk space",
        TransferEvent::Discarded => "is discarded",
        TransferEvent::Uploaded { .. } => "is uploaded",
        TransferEvent::Unavailable => "is unavailable",
        TransferEvent::Repeat => "repeats its final state",
        TransferEvent::Dropped(_) => "has left the relay",
        _ => "has an unknown event",
    }
    .to_owned()
}
