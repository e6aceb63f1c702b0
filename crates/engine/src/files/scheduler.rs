//! The state machine that makes every decision about file transfers: whether and when a file moves,
//! on which route, when its progress is stored, and when a failure is retried.
//!
//! A driver passes it the engine's updates and its own [`Feedback`], and then performs the actions
//! of [`Scheduler::poll`]. Pieces never pass through it.

mod download;
mod holders;
mod io;
mod sharing;
mod slots;
mod task;
#[cfg(test)]
mod tests;
mod upload;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_files::{ReportState, Role};
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::LinkId;
use tortalk_model::{Backoff, FileId, IdentityKey, MonoMillis};
use tortalk_records::{FileStatus, StorageName};
use tortalk_wire::{FileStopReason, FileWant};

use self::holders::Holders;
use super::budget::{AUTO_BYTES_PER_DAY, AutoDownload, DailyBudget};
use super::{FileJob, Route, Support, TransferEvent, TransferUpdate};
use download::Download;
pub use io::{Action, Failure, Feedback, LinkScope, Source, TransferId};
use slots::Slots;
use task::{Conditions, Next, Task};
use upload::Upload;

/// Maximum peers for which the end of the last link is remembered.
const UNLINKED_PEERS_MAX: usize = 1024;
/// The delays between attempts to drop a blob. After the last, the blob is left to expire.
const DROP_DELAYS: [Duration; 3] =
    [Duration::from_secs(5), Duration::from_secs(60), Duration::from_secs(900)];
/// The delays between attempts to drop a withdrawn blob, which go on until it expires.
const WITHDRAWAL_RETRY: Backoff = Backoff::new(Duration::from_secs(5), Duration::from_secs(300));
const AT_ONCE: Option<MonoMillis> = Some(MonoMillis(0));

/// The abilities and settings of a host.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Options {
    /// The limits for automatic downloads.
    pub auto: AutoDownload,
    /// True if the host cannot have links, so that an upload need not wait for one.
    pub lacks_links: bool,
    /// True if the host cannot use relays.
    pub lacks_relays: bool,
}

/// The pending transfers of one node.
pub struct Scheduler {
    options: Options,
    budget: DailyBudget,
    is_in_call: bool,
    started_at: MonoMillis,
    last_id: u64,
    tasks: BTreeMap<TransferId, (Task, Side)>,
    ids: BTreeMap<StorageName, TransferId>,
    /// The outgoing jobs, by recipient and file.
    offers: BTreeMap<(IdentityKey, FileId), TransferId>,
    /// The jobs of groups, by file.
    shared: BTreeSet<(FileId, TransferId)>,
    /// The jobs that share their blobs, by file, and the one that is uploading each file.
    siblings: BTreeSet<(FileId, TransferId)>,
    uploading: BTreeMap<FileId, TransferId>,
    routes: BTreeMap<IdentityKey, Arc<Route>>,
    links: BTreeMap<LinkId, (IdentityKey, LinkScope)>,
    /// When each peer's last link closed.
    unlinked: BTreeMap<IdentityKey, MonoMillis>,
    slots: Slots,
    deadlines: BTreeSet<(MonoMillis, TransferId)>,
    actions: Vec<(TransferId, Arc<FileJob>, Action)>,
}

enum Side {
    Recipient(Download),
    Sender(Upload),
    Author(sharing::Sharing),
    /// The job has ended, and this many attempts to drop its blob have failed.
    Dropping(RelayAddress, usize),
    /// The same for a blob that the engine remembers until it is told of the end.
    Withdrawing {
        relay: RelayAddress,
        expires: MonoMillis,
        delay: Option<Duration>,
    },
}

impl Scheduler {
    /// Creates a scheduler without jobs.
    pub fn new(now: MonoMillis) -> Self {
        let (tasks, ids, offers, routes, links, unlinked, slots, deadlines, actions) =
            Default::default();
        let (options, budget) = (Options::default(), DailyBudget::new(AUTO_BYTES_PER_DAY));
        Self {
            options,
            budget,
            is_in_call: false,
            started_at: now,
            last_id: 0,
            shared: BTreeSet::new(),
            siblings: BTreeSet::new(),
            uploading: BTreeMap::new(),
            tasks,
            ids,
            offers,
            routes,
            links,
            unlinked,
            slots,
            deadlines,
            actions,
        }
    }

    /// Changes the options.
    pub fn configure(&mut self, change: impl FnOnce(&mut Options)) {
        let before = self.options;
        change(&mut self.options);
        if self.options != before {
            self.refresh(|_| true);
        }
    }

    /// Applies the updates of one commit. The driver erases the files that they name.
    pub fn update(&mut self, now: MonoMillis, updates: &[TransferUpdate]) {
        let active = updates.iter().filter_map(|update| match update {
            TransferUpdate::Job(job) if job.record.status == FileStatus::Active => Some(key(job)),
            _ => None,
        });
        let active: BTreeSet<_> = active.collect();
        for update in updates {
            match update {
                TransferUpdate::Route(party, route) => {
                    self.routes.insert(*party, Arc::clone(route));
                    self.refresh(|job| job.party == *party);
                }
                TransferUpdate::InCall(is_in_call) => {
                    self.is_in_call = *is_in_call;
                    self.refresh(|_| true);
                }
                TransferUpdate::Job(job) => self.put_job(now, job),
                TransferUpdate::Retry(name) => {
                    self.hint(*name, Holders::restart);
                    self.refresh(|job| job.key() == *name);
                }
                TransferUpdate::Holder(name, member) => {
                    self.hint(*name, |holders| holders.add(*member))
                }
                TransferUpdate::Wanted(name) => {
                    self.hint(*name, |holders| holders.is_awaited = true)
                }
                TransferUpdate::Withdrawn(name) => self.end_job(*name, &active, true),
                TransferUpdate::Unwanted(job, expires) => self.withdraw(job, *expires),
                TransferUpdate::Finished(name) | TransferUpdate::Erased(name) => {
                    self.end_job(*name, &active, false);
                }
            }
        }
    }

    /// Records a link. Call it before the update whose route names the link.
    pub fn add_link(&mut self, link: LinkId, peer: IdentityKey, scope: LinkScope) {
        self.links.insert(link, (peer, scope));
    }

    /// Forgets the links that have closed.
    pub fn retain_links(&mut self, now: MonoMillis, is_open: impl Fn(LinkId) -> bool) {
        let closed: Vec<_> = self.links.extract_if(.., |link, _| !is_open(*link)).collect();
        for (link, (peer, _)) in closed {
            if self.unlinked.len() >= UNLINKED_PEERS_MAX {
                self.unlinked.clear();
            }
            self.unlinked.insert(peer, now);
            if self.routes.get(&peer).is_some_and(|route| route.link == Some(link)) {
                self.refresh(|job| job.party == peer);
            }
        }
    }

    /// Returns the job from which a peer's request is served.
    ///
    /// # Errors
    /// The reason to send instead of the pieces.
    // req: ATT-18
    pub fn offer(
        &self,
        peer: IdentityKey,
        want: &FileWant,
    ) -> Result<(TransferId, Arc<FileJob>), FileStopReason> {
        let is_local = || self.links.values().any(|link| *link == (peer, LinkScope::Local));
        let found = self.find_offer(peer, want)?;
        if self.is_in_call && !is_local() { Err(FileStopReason::Paused) } else { Ok(found) }
    }

    fn find_offer(
        &self,
        peer: IdentityKey,
        want: &FileWant,
    ) -> Result<(TransferId, Arc<FileJob>), FileStopReason> {
        if let Some(found) = self.offer_in_group(peer, want) {
            return Ok(found);
        }
        let id = *self.offers.get(&(peer, want.file_id())).ok_or(FileStopReason::Unavailable)?;
        let job = &self.tasks[&id].0.job;
        let is_allowed = self.routes[&job.party].support != Support::NotAContact
            && want.pieces().end <= job.record.layout.pieces();
        match job.record.status {
            FileStatus::Active if is_allowed => Ok((id, Arc::clone(job))),
            FileStatus::Paused if is_allowed => Err(FileStopReason::Paused),
            _ => Err(FileStopReason::Unavailable),
        }
    }

    /// Gives a download one turn at a drive that holds its pieces.
    pub fn offer_drive(&mut self, name: StorageName) {
        if let Some(&id) = self.ids.get(&name)
            && let Some((task, Side::Recipient(download))) = self.tasks.get_mut(&id)
        {
            (download.drive, task.is_refreshed) = (Some(download::DriveTurn::Due), true);
            self.schedule(id, AT_ONCE);
        }
    }

    /// Returns true until all those turns have ended, and their results are stored.
    pub fn uses_drive(&self) -> bool {
        self.tasks
            .values()
            .any(|(_, side)| matches!(side, Side::Recipient(Download { drive: Some(_), .. })))
    }

    /// Takes a result of the driver. One for a job that has ended is ignored.
    pub fn handle(&mut self, now: MonoMillis, id: TransferId, feedback: Feedback) {
        let Some((task, side)) = self.tasks.get_mut(&id) else { return };
        let mut due = AT_ONCE;
        match (side, feedback) {
            (side, Feedback::Committed(is_stored)) => {
                if let (Side::Recipient(download), false) = (side, is_stored) {
                    download.drive = None;
                }
                task.on_committed(now, is_stored);
            }
            (Side::Recipient(download), feedback) => download.handle(task, now, feedback),
            (Side::Author(sharing), feedback) => sharing.handle(task, now, feedback),
            (Side::Sender(upload), feedback) => upload.handle(task, now, feedback),
            (Side::Dropping(_, failures), Feedback::Failed(Failure::Unreachable))
                if *failures < DROP_DELAYS.len() =>
            {
                due = Some(now + DROP_DELAYS[*failures]);
                *failures += 1;
            }
            (Side::Dropping(..), Feedback::Done | Feedback::Failed(_)) => {
                return drop(self.tasks.remove(&id));
            }
            (Side::Withdrawing { expires, delay, .. }, Feedback::Failed(_)) if now < *expires => {
                due = Some(now + *delay.insert(WITHDRAWAL_RETRY.after(*delay)));
            }
            (Side::Withdrawing { relay, .. }, Feedback::Done | Feedback::Failed(_)) => {
                let dropped = Action::Commit(TransferEvent::Dropped(relay.key()));
                self.actions.push((id, Arc::clone(&task.job), dropped));
                return drop(self.tasks.remove(&id));
            }
            (Side::Dropping(..) | Side::Withdrawing { .. }, _) => return,
        }
        self.schedule(id, due);
    }

    /// Returns the actions that are due, in order. Call it after any input and at the deadline.
    pub fn poll(&mut self, now: MonoMillis) -> Vec<(TransferId, Arc<FileJob>, Action)> {
        while let Some(&(_, id)) = self.deadlines.first().filter(|(at, _)| *at <= now) {
            self.deadlines.pop_first();
            self.step(now, id);
        }
        core::mem::take(&mut self.actions)
    }

    /// Returns the time of the next call to [`Self::poll`], unless only an input can cause work.
    pub fn deadline(&self) -> Option<MonoMillis> {
        self.deadlines.first().map(|(at, _)| *at)
    }

    /// Returns the pending jobs with their routes.
    pub fn jobs(&self) -> impl Iterator<Item = (&FileJob, &Route)> {
        let jobs = self.ids.values().map(|id| &*self.tasks[id].0.job);
        jobs.map(|job| (job, &*self.routes[&job.party]))
    }

    // req: GRP-20
    fn offer_in_group(
        &self,
        peer: IdentityKey,
        want: &FileWant,
    ) -> Option<(TransferId, Arc<FileJob>)> {
        let all = (want.file_id(), TransferId(0))..=(want.file_id(), TransferId(u64::MAX));
        self.shared.range(all).find_map(|(_, id)| {
            let job = &self.tasks[id].0.job;
            let route = &self.routes[&job.party];
            let is_reader = route.readers.include(&peer, &job.group.as_ref()?.origin)
                && route.members.contains_key(&peer);
            let exists = super::groups::is_offered(&job.record)
                && want.pieces().end <= job.record.layout.pieces();
            (is_reader && exists).then(|| (*id, Arc::clone(job)))
        })
    }

    /// Changes what a download knows about the members of its group.
    fn hint(&mut self, name: StorageName, change: impl FnOnce(&mut Holders)) {
        if let Some(&id) = self.ids.get(&name)
            && let Some((_, Side::Recipient(download))) = self.tasks.get_mut(&id)
            && let Some(holders) = &mut download.holders
        {
            change(holders);
            self.schedule(id, AT_ONCE);
        }
    }

    fn step(&mut self, now: MonoMillis, id: TransferId) {
        let Some((task, side)) = self.tasks.get_mut(&id) else { return };
        let job = Arc::clone(&task.job);
        let (route, queue) = (&*self.routes[&job.party], self.slots.of(&job));
        queue.remove(id);
        let open = |link| Some((link, self.links.get(&link)?.1));
        let mut offers = job.devices.offers.iter();
        let offered = offers.find_map(|(device, _)| open(*route.devices.get(device)?));
        let link = offered.or_else(|| match side {
            Side::Recipient(Download { holders: Some(holders), .. }) => {
                holders.links(route).find_map(open)
            }
            Side::Recipient(_) if job.devices.needs_offer => None,
            _ => route.link.and_then(open),
        });
        let shared = job.record.is_shared.then(|| job.contents.file_id());
        let conditions = Conditions {
            now,
            route,
            link,
            unlinked_at: self.unlinked.get(&job.party).copied().unwrap_or(self.started_at),
            has_slot: queue.has_room_for(&job),
            is_held: self.is_in_call && !matches!(link, Some((_, LinkScope::Local))),
            is_blob_busy: shared
                .and_then(|file| self.uploading.get(&file))
                .is_some_and(|it| *it != id),
            options: self.options,
        };
        let next = match side {
            Side::Recipient(download) => {
                let next = download.step(task, &conditions, &mut self.budget);
                download.drive.take_if(|_| matches!(next, Next::Idle(_)) && !task.is_behind());
                next
            }
            Side::Author(sharing) => sharing.step(task, &conditions),
            Side::Sender(upload) => upload.step(task, &conditions),
            Side::Dropping(relay, _) | Side::Withdrawing { relay, .. } => {
                task.actions.push(Action::DropBlob(relay.clone()));
                Next::Idle(None)
            }
        };
        queue.insert(id, &job, next);
        let due = next.deadline().into_iter().chain(task.flush(now)).min();
        self.actions.extend(task.actions.drain(..).map(|action| (id, Arc::clone(&job), action)));
        let is_uploading = matches!(side, Side::Sender(upload) if upload.is_running());
        self.schedule(id, due);
        self.pass_turn(&job);
        match shared {
            Some(file) if is_uploading => _ = self.uploading.insert(file, id),
            Some(file) => self.release_blob(id, file),
            None => {}
        }
    }

    fn siblings(&self, file: FileId) -> Vec<TransferId> {
        let all = (file, TransferId(0))..=(file, TransferId(u64::MAX));
        self.siblings.range(all).map(|(_, id)| *id).collect()
    }

    /// Lets the next job upload a file. It finds the pieces there if its device has the same relay.
    fn release_blob(&mut self, id: TransferId, file: FileId) {
        if self.uploading.get(&file) == Some(&id) {
            self.uploading.remove(&file);
            for other in self.siblings(file) {
                self.schedule(other, AT_ONCE);
            }
        }
    }

    /// Leaves the dropping of a shared blob to a job that may still need it, if there is one.
    // req: DEV-42
    fn hand_over_blob(&mut self, job: &FileJob, relay: &RelayAddress) -> bool {
        self.siblings(job.contents.file_id()).into_iter().any(|id| {
            let Some((task, Side::Sender(upload))) = self.tasks.get_mut(&id) else { return false };
            let needs_it = match task.job.record.our_state() {
                Some(ReportState::AtRelay { relay: at, .. }) if *at == relay.key() => true,
                _ => {
                    let theirs = &self.routes[&task.job.party].their_relays;
                    !task.job.is_uploaded() && theirs.iter().any(|one| one.key() == relay.key())
                }
            };
            if needs_it && !upload.used.contains(relay) {
                upload.used.push(relay.clone());
            }
            needs_it
        })
    }

    fn schedule(&mut self, id: TransferId, due: Option<MonoMillis>) {
        let Some((task, _)) = self.tasks.get_mut(&id) else { return };
        if let Some(before) = core::mem::replace(&mut task.due, due) {
            self.deadlines.remove(&(before, id));
        }
        self.deadlines.extend(due.map(|due| (due, id)));
    }

    fn pass_turn(&mut self, job: &FileJob) {
        if let Some(next) = self.slots.of(job).next() {
            self.schedule(next, AT_ONCE);
        }
    }

    /// Plans these jobs again, without regard to their earlier failures.
    fn refresh(&mut self, is_affected: impl Fn(&FileJob) -> bool) {
        for id in Vec::from_iter(self.ids.values().copied()) {
            if let Some((task, _)) =
                self.tasks.get_mut(&id).filter(|(one, _)| is_affected(&one.job))
            {
                task.is_refreshed = true;
                self.schedule(id, AT_ONCE);
            }
        }
    }

    fn insert(&mut self, job: &Arc<FileJob>, side: Side) -> TransferId {
        self.last_id += 1;
        let id = TransferId(self.last_id);
        self.tasks.insert(id, (Task::new(Arc::clone(job)), side));
        self.schedule(id, AT_ONCE);
        id
    }

    fn put_job(&mut self, now: MonoMillis, job: &Arc<FileJob>) {
        self.routes.entry(job.party).or_default();
        let id = match (self.ids.get(&job.key()), job.record.role) {
            (Some(id), _) => *id,
            (None, Role::Sender) if job.group.is_some() => {
                self.insert(job, Side::Author(sharing::Sharing::default()))
            }
            (None, Role::Sender) => self.insert(job, Side::Sender(Upload::default())),
            (None, Role::Recipient) => self.insert(job, Side::Recipient(Download::new(job, now))),
        };
        self.ids.insert(job.key(), id);
        let before = self.tasks.get_mut(&id).map(|(task, _)| task.replace_job(Arc::clone(job)));
        if let Some(before) = before.filter(|before| key(before) != key(job)) {
            self.release(id, &before);
        }
        if job.group.is_some() {
            self.shared.insert((job.contents.file_id(), id));
        } else if job.record.role == Role::Sender {
            self.offers.insert(key(job), id);
            self.siblings.extend(job.record.is_shared.then(|| (job.contents.file_id(), id)));
        }
        self.schedule(id, AT_ONCE);
    }

    fn end_job(
        &mut self,
        name: StorageName,
        active: &BTreeSet<(IdentityKey, FileId)>,
        is_withdrawn: bool,
    ) {
        let Some(id) = self.ids.remove(&name) else { return };
        self.schedule(id, None);
        let Some((Task { job, .. }, side)) = self.tasks.remove(&id) else { return };
        self.release(id, &job);
        self.actions.push((id, Arc::clone(&job), Action::End));
        let route = &self.routes[&job.party];
        let (mut relays, state, known) = match side {
            Side::Sender(upload) => (upload.used, job.record.our_state(), &route.their_relays),
            Side::Author(sharing) if is_withdrawn => {
                (sharing.upload.used, job.record.our_state(), &route.their_relays)
            }
            _ if job.group.is_some() => return,
            // The download starts again in another folder, and still needs the blob.
            _ if active.contains(&key(&job)) => return,
            _ => (Vec::new(), job.record.their_state(), &route.own_relays),
        };
        if let Some(ReportState::AtRelay { relay, .. }) = state {
            let reported = known.iter().find(|one| one.key() == *relay && !relays.contains(one));
            relays.extend(reported.cloned());
        }
        for relay in relays {
            if !job.record.is_shared || !self.hand_over_blob(&job, &relay) {
                self.insert(&job, Side::Dropping(relay, 0));
            }
        }
    }

    /// Starts to drop a withdrawn blob, in place of the attempt that its job has planned.
    fn withdraw(&mut self, job: &Arc<FileJob>, expires: MonoMillis) {
        let Some(relay) = job.withdrawn.as_ref().map(|blob| blob.0.relay.clone()) else { return };
        let same = self.tasks.iter().filter(|(_, (task, _))| task.job.key() == job.key());
        let mut planned = None;
        for (id, (task, side)) in same {
            match side {
                Side::Withdrawing { relay: other, .. } if other.key() == relay.key() => return,
                Side::Dropping(other, _) if other.key() == relay.key() && task.due.is_some() => {
                    planned = Some(*id);
                }
                _ => {}
            }
        }
        if let Some(id) = planned {
            self.schedule(id, None);
            self.tasks.remove(&id);
        }
        self.routes.entry(job.party).or_default();
        self.insert(job, Side::Withdrawing { relay, expires, delay: None });
    }

    fn release(&mut self, id: TransferId, job: &FileJob) {
        let file = job.contents.file_id();
        self.shared.remove(&(file, id));
        self.siblings.remove(&(file, id));
        self.release_blob(id, file);
        if self.offers.get(&key(job)) == Some(&id) {
            self.offers.remove(&key(job));
        }
        self.slots.of(job).remove(id);
        self.pass_turn(job);
    }
}

fn key(job: &FileJob) -> (IdentityKey, FileId) {
    (job.party, job.contents.file_id())
}
