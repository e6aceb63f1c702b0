//! Keeps the transfer service in step with the committed records and routes.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use tortalk_api::protocol::{FileWait, MessageChange};
use tortalk_files::{ReportState, Role};
use tortalk_keys::card::Card;
use tortalk_mesh::{FilePeer, LinkId, Mesh};
use tortalk_model::UnixMillis;
use tortalk_model::limits::FEATURE_FILES;
use tortalk_model::limits::nat::LARGE_FILE_BYTES;
use tortalk_model::{FileId, IdentityKey, MessageId};
use tortalk_records::{FileStatus, StorageName};
use tortalk_store::{Change, StoreError, WithdrawnBlob};

use super::budget::{AutoDownload, sealed_bytes};
use super::device_jobs::{DeviceJob, extend_route, suppliers};
use super::{FileJob, Progress, Route, Support, TransferUpdate};
use crate::{Driver, Engine};

/// Beyond this many, a group's file is served again when a member asks for it.
const SERVED_MAX: usize = 4096;

/// The transfers that the service has been given.
#[derive(Default)]
pub(crate) struct JobTable {
    /// False until the pending transfers have been read from the store.
    is_loaded: bool,
    /// The jobs that were read then, until the next commit passes them on.
    loaded: Vec<TransferUpdate>,
    jobs: BTreeMap<StorageName, Tracked>,
    parties: BTreeMap<IdentityKey, Party>,
    /// The updates of the current batch that follow from no record.
    pub(super) hints: Vec<TransferUpdate>,
    /// The whole files of groups that have a job only so that members can fetch them, oldest first.
    served: VecDeque<StorageName>,
    /// The files whose jobs the current batch has changed without changing their records.
    touched: Vec<StorageName>,
    /// True if the store has withdrawn blobs that the service lacks.
    pub(super) has_new_withdrawals: bool,
    /// The jobs that send a file to a linked device, by their keys.
    pub(super) device_jobs: BTreeMap<StorageName, DeviceJob>,
    /// The files on which devices have sent notes in the current batch.
    pub(super) noted: BTreeSet<FileId>,
}

pub(super) struct Tracked {
    party: IdentityKey,
    message_id: MessageId,
    role: Role,
    progress: Option<Progress>,
    is_large: bool,
    /// The time of the upload and the expiry, if the user's file in a group is at a relay.
    blob: Option<(UnixMillis, UnixMillis)>,
    /// The space that it needs, if it is small enough to be fetched automatically but has no room.
    held_back: Option<u64>,
    is_in_group: bool,
    /// The means to drop its blob, if the user has uploaded it.
    uploaded: Option<WithdrawnBlob>,
}

#[derive(Default)]
struct Party {
    jobs: usize,
    /// The jobs that would gain from a direct link.
    large_jobs: usize,
    route: Option<RouteVersion>,
    /// The link with each device that can offer its files, and the sequence of our card.
    devices: Vec<(Option<LinkId>, Option<u64>)>,
}

/// Changes whenever the route does, and is cheap enough to compare after every batch.
#[derive(PartialEq)]
enum RouteVersion {
    Contact(Option<(Option<LinkId>, [Option<u64>; 2])>),
    Group(u64, Vec<LinkId>),
}

impl JobTable {
    /// Makes the next batch read all pending transfers again, because a party has a new identity.
    pub(crate) const fn invalidate(&mut self) {
        self.is_loaded = false;
    }

    /// Forgets the jobs that were read within a transaction that has failed.
    pub(crate) fn roll_back(&mut self) {
        self.is_loaded &= core::mem::take(&mut self.loaded).is_empty();
    }

    /// Sends the routes of groups again, because the groups were loaded again.
    pub(crate) fn forget_group_routes(&mut self) {
        for party in self.parties.values_mut() {
            party.route.take_if(|route| matches!(route, RouteVersion::Group(..)));
        }
    }

    pub(super) fn serve(&mut self, name: StorageName) {
        if !self.served.contains(&name) {
            self.served.push_back(name);
            let is_full = self.served.len() > SERVED_MAX;
            self.touched.extend(self.served.pop_front_if(|_| is_full).into_iter().chain([name]));
        }
    }

    /// Gives the service a file's job again after the commit.
    pub(super) fn renew(&mut self, name: StorageName) {
        if self.touched.last() != Some(&name) {
            self.touched.push(name);
        }
    }

    /// Returns the bytes of the smallest file in a group that a limit of storage has held back.
    pub(crate) fn smallest_held_back(&self, group: &IdentityKey) -> Option<u64> {
        self.jobs.values().filter(|job| job.party == *group).filter_map(|job| job.held_back).min()
    }

    /// Returns the user's files in groups that are at a relay, by the time of upload and expiry.
    pub(super) fn blobs(&self) -> BTreeSet<((UnixMillis, UnixMillis), StorageName)> {
        self.jobs.iter().filter_map(|(name, job)| Some((job.blob?, *name))).collect()
    }

    pub(super) fn uploaded(&self, name: StorageName) -> Option<&WithdrawnBlob> {
        self.jobs.get(&name)?.uploaded.as_ref()
    }

    pub(super) fn uploaded_with(&self, message: &MessageId) -> Vec<WithdrawnBlob> {
        let jobs = self.jobs.values().filter(|job| job.message_id == *message);
        jobs.filter_map(|job| job.uploaded.clone()).collect()
    }

    pub(super) fn is_in_group(&self, name: StorageName) -> bool {
        self.jobs.get(&name).is_some_and(|job| job.is_in_group)
    }

    pub(super) fn progress(&self, name: StorageName) -> Option<Progress> {
        self.jobs.get(&name)?.progress
    }

    /// Returns the progress of the jobs that send a file to devices.
    pub(super) fn device_progress(&self, name: StorageName) -> Vec<Progress> {
        let jobs = self.device_jobs.iter().filter(|(_, job)| job.file == name);
        let waiting = Progress::Waiting(FileWait::Turn);
        jobs.map(|(key, _)| self.progress(*key).unwrap_or(waiting)).collect()
    }

    /// Returns true if a transfer with this party, in which we have this role, found a relay full.
    pub(crate) fn waits_for_room(&self, party: &IdentityKey, role: Role) -> bool {
        let waiting = (*party, role, Some(Progress::Waiting(FileWait::RelayFull)));
        self.jobs.values().any(|job| (job.party, job.role, job.progress) == waiting)
    }

    /// Returns the parties with whom a large file has yet to be exchanged.
    pub(crate) fn large_parties(&self) -> impl Iterator<Item = IdentityKey> {
        self.parties.iter().filter(|(_, party)| party.large_jobs > 0).map(|(identity, _)| *identity)
    }

    pub(super) fn insert(
        &mut self,
        job: &FileJob,
        message_id: MessageId,
        uploaded: Option<WithdrawnBlob>,
    ) {
        let (name, party, is_large) = (job.key(), job.party, wants_direct_link(job));
        let entry = self.parties.entry(party).or_default();
        entry.jobs += 1;
        entry.large_jobs += usize::from(is_large);
        let blob = super::groups::blob_of(&job.record);
        let progress = self.remove(name).and_then(|before| before.progress);
        let is_held_back = job.group.as_ref().is_some_and(|file| file.is_held_back)
            && job.record.layout.size() <= AutoDownload::default().local_bytes;
        let held_back = is_held_back.then(|| sealed_bytes(&job.record));
        self.jobs.insert(
            name,
            Tracked {
                party,
                message_id,
                role: job.record.role,
                progress,
                is_large,
                blob,
                held_back,
                is_in_group: job.record.is_in_group,
                uploaded,
            },
        );
    }

    pub(super) fn remove(&mut self, name: StorageName) -> Option<Tracked> {
        let tracked = self.jobs.remove(&name)?;
        if let Entry::Occupied(mut party) = self.parties.entry(tracked.party) {
            party.get_mut().jobs -= 1;
            party.get_mut().large_jobs -= usize::from(tracked.is_large);
            if party.get().jobs == 0 {
                party.remove();
            }
        }
        Some(tracked)
    }
}

impl<D: Driver> Engine<D> {
    /// Passes a commit's changes to the service. This precedes the commit's frames, so that a file
    /// is served by the time its manifest arrives. Returns the messages whose files have changed.
    pub(crate) fn update_transfers(&mut self, changes: &[Change]) -> Vec<MessageId> {
        let (mut names, mut added) =
            (core::mem::take(&mut self.transfers.touched), BTreeSet::new());
        let (mut updates, mut changed) = (Vec::new(), Vec::new());
        for change in changes {
            match change {
                Change::File(name) if names.last() != Some(name) => names.push(*name),
                Change::Added(id) => added.extend([*id]),
                Change::DeletedForEveryone(id) => updates.extend(
                    self.transfers
                        .jobs
                        .iter()
                        .filter(|(_, job)| job.message_id == *id)
                        .map(|(name, _)| TransferUpdate::Withdrawn(*name)),
                ),
                _ => {}
            }
        }

        if let Err(error) = self.collect_updates(&names, &mut updates, &mut changed) {
            self.transfers.invalidate();
            self.on_read_error(error);
        }
        updates.append(&mut self.transfers.hints);
        let mut routes = self.changed_routes();
        routes.append(&mut self.transfers.loaded);
        routes.append(&mut updates);
        if !routes.is_empty() {
            self.driver.update_transfers(routes);
        }
        changed.retain(|id| added.insert(*id));
        changed
    }

    /// Emits `message_changed` for the files of these messages.
    pub(crate) fn emit_file_changes(&mut self, messages: Vec<MessageId>) {
        for id in messages {
            match self.item(&id) {
                Ok(Some(item)) => {
                    self.emit(crate::conversations::item_event(MessageChange::File, item));
                }
                Ok(None) => {}
                Err(error) => self.on_read_error(error),
            }
        }
    }

    /// Records a transfer's progress, and returns its message if that has changed.
    pub(super) fn record_progress(
        &mut self,
        name: StorageName,
        new: Progress,
    ) -> Option<MessageId> {
        let tracked = self.transfers.jobs.get_mut(&name)?;
        // Figures are not part of a view.
        if !matches!(
            (tracked.progress, new),
            (Some(Progress::Moving { .. }), Progress::Moving { .. })
        ) {
            self.views.invalidate_all();
        }
        (tracked.progress.replace(new) != Some(new)).then_some(tracked.message_id)
    }

    /// Reads the pending transfers unless they are known. This precedes a batch's inputs, because
    /// a file that one of them withdraws no longer says where its blob is.
    pub(crate) fn load_transfers(&mut self) -> Result<(), StoreError> {
        if self.transfers.is_loaded {
            return Ok(());
        }
        self.transfers.parties.values_mut().for_each(|party| party.route = None);
        self.transfers.has_new_withdrawals = true;
        let mut loaded = Vec::new();
        let (pending, mut offered) =
            (self.core.store.pending_files()?, self.files_offered_to_devices()?);
        offered.retain(|name| !pending.contains(name));
        for name in pending.into_iter().chain(offered) {
            self.update_job(name, &mut loaded)?;
        }
        (self.transfers.loaded, self.transfers.is_loaded) = (loaded, true);
        Ok(())
    }

    fn collect_updates(
        &mut self,
        names: &[StorageName],
        updates: &mut Vec<TransferUpdate>,
        changed: &mut Vec<MessageId>,
    ) -> Result<(), StoreError> {
        self.load_transfers()?;
        for name in names {
            changed.extend(self.update_job(*name, updates)?);
        }
        if core::mem::take(&mut self.transfers.has_new_withdrawals) {
            updates.extend(self.withdrawal_updates()?);
        }
        Ok(())
    }

    fn update_job(
        &mut self,
        name: StorageName,
        updates: &mut Vec<TransferUpdate>,
    ) -> Result<Option<MessageId>, StoreError> {
        let Some(file) = self.core.store.file(name)? else {
            self.update_device_jobs(name, None, updates);
            self.transfers.remove(name);
            updates.push(TransferUpdate::Erased(name));
            return Ok(None);
        };
        let had_blob = self
            .transfers
            .jobs
            .get(&name)
            .and_then(|job| job.blob)
            .is_some_and(|(_, expires)| self.driver.now().wall < expires);
        if had_blob && !matches!(file.record.our_state(), Some(ReportState::AtRelay { .. })) {
            self.transfers.remove(name);
            updates.push(TransferUpdate::Withdrawn(name));
        }
        // The main device has taken over the file of a linked one.
        if self.transfers.jobs.get(&name).is_some_and(|job| job.role != file.record.role) {
            self.transfers.remove(name);
            updates.push(TransferUpdate::Finished(name));
        }
        let is_served =
            super::groups::is_offered(&file.record) && self.transfers.served.contains(&name);
        if (file.record.is_pending() || is_served) && !file.is_cancelled {
            let job = self.job_of(&file);
            let uploaded = self.blob_to_withdraw(&job);
            self.transfers.insert(&job, file.message_id, uploaded);
            updates.push(TransferUpdate::Job(Arc::new(job)));
        } else if self.transfers.remove(name).is_some() {
            updates.push(TransferUpdate::Finished(name));
        }
        self.update_device_jobs(name, Some(&file), updates);
        Ok(Some(file.message_id))
    }

    pub(super) fn job_of(&self, file: &tortalk_store::StoredFile) -> FileJob {
        FileJob {
            group: self.group_file(file),
            is_picture: file.manifest.kind == tortalk_files::FileKind::PICTURE,
            party: file.party,
            file_name: tortalk_files::name::sanitize(&file.manifest.name),
            contents: file.manifest.contents.clone(),
            record: file.record.clone(),
            withdrawn: None,
            devices: self.device_file(file),
        }
    }

    fn changed_routes(&mut self) -> Vec<TransferUpdate> {
        let (mesh, mut updates) = (&self.core.mesh, Vec::new());
        for (identity, party) in &mut self.transfers.parties {
            let seqs = |peer: FilePeer<'_>| [peer.card, peer.own_card].map(|c| c.map(Card::seq));
            let version = match self.core.groups.get(identity) {
                Some(group) => RouteVersion::Group(
                    self.core.groups.revision(),
                    mesh.packet_links()
                        .filter(|(peer, _)| group.names(peer))
                        .map(|(_, link)| link)
                        .collect(),
                ),
                None => RouteVersion::Contact(
                    mesh.endpoint_file_peer(identity).map(|peer| (peer.link, seqs(peer))),
                ),
            };
            let devices = suppliers(mesh, identity).into_iter();
            let devices = devices.filter_map(|device| mesh.endpoint_file_peer(&device));
            let devices = devices.map(|peer| (peer.link, peer.own_card.map(Card::seq))).collect();
            let have_changed = core::mem::replace(&mut party.devices, devices) != party.devices;
            if party.route.replace(version) != party.route || have_changed {
                let route = extend_route(mesh, identity, route(&self.core, identity));
                updates.push(TransferUpdate::Route(*identity, Arc::new(route)));
            }
        }
        updates
    }
}

/// Returns true for a large, running transfer whose pieces are not at a relay already.
fn wants_direct_link(job: &FileJob) -> bool {
    let record = &job.record;
    let needs_sender = match record.role {
        _ if record.is_in_group || job.devices.key.is_some() => false,
        Role::Sender => !job.is_uploaded(),
        Role::Recipient => !matches!(
            record.their_state(),
            Some(ReportState::AtRelay { .. } | ReportState::Gone | ReportState::Cancelled)
        ),
    };
    record.status == FileStatus::Active && record.layout.size() > LARGE_FILE_BYTES && needs_sender
}

pub(super) fn support(mesh: &Mesh, party: &IdentityKey) -> Support {
    match mesh.endpoint_file_peer(party).map(|peer| peer.card) {
        None => Support::NotAContact,
        Some(None) => Support::NotAccepted,
        Some(Some(card)) if card.has_feature(FEATURE_FILES) => Support::Available,
        Some(Some(_)) => Support::OldVersion,
    }
}

pub(super) fn route(core: &crate::Core, party: &IdentityKey) -> Route {
    if let Some(group) = core.groups.get(party) {
        return super::groups::route(core, group);
    }
    let mesh = &core.mesh;
    let Some(peer) = mesh.endpoint_file_peer(party) else { return Route::default() };
    let relays = |card: Option<&Card>| Some(card?.contact()?.relays.clone());
    let mailbox = |card: &Card| Some((card.contact_mailbox()?, card.contact()?.deposit_key));
    Route {
        support: support(mesh, party),
        link: peer.link,
        mailbox: peer.card.and_then(mailbox),
        their_relays: relays(peer.card).unwrap_or_default(),
        own_relays: relays(peer.own_card).unwrap_or_default(),
        ..Route::default()
    }
}
