//! The transfers between linked devices. Each device that lacks a file which this one offers has
//! a job of its own, whose record is derived from the file's record and their notes.

use std::collections::BTreeSet;
use std::sync::Arc;

use tortalk_devices::FileExchange;
use tortalk_files::{Report, ReportState, Role};
use tortalk_mesh::{Mesh, NOTE_TO_SELF};
use tortalk_model::{FileId, IdentityKey, UnixMillis};
use tortalk_records::{FileStatus, StorageName};
use tortalk_store::{StoreError, StoredFile, WithdrawnBlob};

use super::budget::AutoDownload;
use super::devices::{
    file_id, holds, is_counterpart, is_delivered, is_linked, is_offer, is_own_endpoint,
    knows_devices, lacks, own_endpoints,
};
use super::{FileJob, Route, Support, TransferEvent, TransferUpdate};
use crate::{Batch, Driver, Engine};

/// A job that sends a file to a device.
#[derive(Clone, Copy)]
pub(super) struct DeviceJob {
    pub(super) file: StorageName,
    pub(super) id: FileId,
    pub(super) device: IdentityKey,
}

/// The part that linked devices play in a job.
#[derive(Debug, Clone, Default)]
pub(crate) struct DeviceFile {
    /// The job's name, if it is a [`DeviceJob`].
    pub(super) key: Option<StorageName>,
    /// The devices that offer a download, each with its last report.
    pub(super) offers: Vec<(IdentityKey, Report)>,
    /// True if the party's main device does not send the file here unasked.
    pub(super) needs_offer: bool,
    /// True if only own devices offer a contact's file. They upload it only when they are asked.
    pub(super) needs_asking: bool,
}

impl<D: Driver> Engine<D> {
    pub(super) fn device_file(&self, file: &StoredFile) -> DeviceFile {
        let offers = self.exchanges(file_id(file)).filter(|(device, exchange)| {
            file.record.role == Role::Recipient
                && is_offer(exchange.their_state())
                && self.may_supply(file, device)
        });
        let offers = offers.filter_map(|(device, it)| Some((device, it.theirs.clone()?.report)));
        // After a restore, the user fetches their own file from the members of its group.
        let is_from_device = file.is_own && !file.record.is_in_group;
        let needs_offer = is_from_device || is_linked(&self.core.mesh);
        let (mesh, offers) = (&self.core.mesh, Vec::from_iter(offers));
        let needs_asking = !file.is_own
            && knows_devices(mesh, &file.party)
            && !offers.is_empty()
            && offers.iter().all(|(device, _)| is_own_endpoint(mesh, device));
        DeviceFile { key: None, offers, needs_offer, needs_asking }
    }

    /// Returns the files that may have a job for a device.
    pub(super) fn files_offered_to_devices(&self) -> Result<BTreeSet<StorageName>, StoreError> {
        let open = self.core.devices.stored.files.iter().filter(|(_, exchange)| is_open(exchange));
        let mut names = BTreeSet::from_iter(self.transfers.device_jobs.values().map(|it| it.file));
        for id in BTreeSet::from_iter(open.map(|((id, _), _)| *id)) {
            names.extend(self.core.store.files_with_id(&id)?.iter().map(|file| file.record.name));
        }
        Ok(names)
    }

    /// Brings the jobs that send the file with this name to devices up to date.
    pub(super) fn update_device_jobs(
        &mut self,
        name: StorageName,
        file: Option<&StoredFile>,
        updates: &mut Vec<TransferUpdate>,
    ) {
        let before = self.transfers.device_jobs.extract_if(.., |_, job| job.file == name);
        let mut ended = BTreeSet::from_iter(before.map(|(key, _)| key));
        if let Some(file) = file.filter(|file| holds(file)) {
            let (id, all) = (file_id(file), self.exchanges(file_id(file)));
            let jobs = all.filter_map(|(device, exchange)| self.device_job(file, device, exchange));
            for job in Vec::from_iter(jobs) {
                let (key, device, uploaded) = (job.key(), job.party, self.blob_to_withdraw(&job));
                ended.remove(&key);
                self.transfers.device_jobs.insert(key, DeviceJob { file: name, id, device });
                self.transfers.insert(&job, file.message_id, uploaded);
                updates.push(TransferUpdate::Job(Arc::new(job)));
            }
        }
        for key in ended {
            self.transfers.remove(key);
            updates.push(TransferUpdate::Finished(key));
        }
    }

    pub(super) fn apply_device_event(
        &mut self,
        batch: &mut Batch<D>,
        job: DeviceJob,
        event: &TransferEvent,
    ) -> Result<(), StoreError> {
        self.wake(batch)?;
        let (place, file) = ((job.id, job.device), self.core.store.file(job.file)?);
        let is_open = self.core.devices.stored.files.get(&place).is_some_and(is_open);
        let Some(file) = file.filter(|_| is_open) else { return Ok(()) };
        let state = match *event {
            TransferEvent::Uploaded { relay, blob_id, answered, expires } => {
                if let Some(exchange) = self.core.devices.stored.files.edit(&place) {
                    exchange.upload = Some((answered, expires));
                }
                ReportState::AtRelay { relay, blob_id }
            }
            TransferEvent::NoRoom => ReportState::NoRoom,
            TransferEvent::Unavailable => ReportState::Gone,
            _ => return Ok(()),
        };
        self.tell_device(&file, job.device, state);
        Ok(())
    }

    /// Returns the shared blobs of a file whose last transfer this batch has ended. Their readers
    /// cannot drop them, so the attempt has to outlast a restart.
    // req: DEV-42
    pub(super) fn unneeded_blobs(&self, id: FileId) -> Result<Vec<WithdrawnBlob>, StoreError> {
        let jobs = self.transfers.device_jobs.iter().filter(|(_, job)| job.id == id);
        let mut keys = Vec::from_iter(jobs.map(|(key, _)| *key));
        for file in self.core.store.files_with_id(&id)? {
            let mut jobs = self.exchanges(id).filter_map(|(to, it)| self.device_job(&file, to, it));
            let needs_blob = |job: FileJob| {
                !job.is_uploaded() || job.record.our_state() != Some(&ReportState::Offered)
            };
            let is_shared = file.record.is_shared;
            if holds(&file) && (is_shared && file.record.is_pending() || jobs.any(needs_blob)) {
                return Ok(Vec::new());
            }
            keys.extend(is_shared.then_some(file.record.name));
        }
        let mut blobs = Vec::<WithdrawnBlob>::new();
        for blob in keys.into_iter().filter_map(|key| self.transfers.uploaded(key)) {
            if blobs.iter().all(|other| other.relay.key() != blob.relay.key()) {
                blobs.push(blob.clone());
            }
        }
        Ok(blobs)
    }

    /// Returns true if the devices that were asked for a file have all answered that they lack it.
    pub(super) fn is_gone_from_devices(&self, id: FileId) -> bool {
        let states = Vec::from_iter(self.exchanges(id).map(|(_, one)| one.their_state()));
        let is_without = |state: &Option<&ReportState>| {
            state.is_some_and(|state| *state != ReportState::Complete) && !is_offer(*state)
        };
        states.contains(&Some(&ReportState::Gone)) && states.iter().all(is_without)
    }

    // req: DEV-42
    fn device_job(
        &self,
        file: &StoredFile,
        device: IdentityKey,
        exchange: &FileExchange,
    ) -> Option<FileJob> {
        if !is_open(exchange) || !self.may_get(file, &device) || is_counterpart(file, &device) {
            return None;
        }
        let (mesh, is_sender) = (&self.core.mesh, file.record.role == Role::Sender);
        let is_small = file.record.layout.size() <= AutoDownload::default().local_bytes;
        let is_pushed = if is_own_endpoint(mesh, &device) {
            // A phone is usually closed when the user is at the computer.
            is_sender && (is_small || is_linked(mesh))
                || is_small && !file.is_own && !knows_devices(mesh, &file.party)
        } else if is_small {
            is_sender
        } else if is_delivered(file) && exchange.theirs.is_none() {
            // A large blob must not fill the contact's quota for a device that never asks.
            return None;
        } else {
            matches!(file.record.our_state(), Some(ReportState::AtRelay { .. }))
        };
        let mut job = self.job_of(file);
        let mut key = file.record.name;
        key.0.iter_mut().zip(device.as_bytes()).for_each(|(byte, other)| *byte ^= other);
        (job.party, job.group) = (device, None);
        job.devices = DeviceFile { key: Some(key), ..DeviceFile::default() };
        let record = &mut job.record;
        if record.status != FileStatus::Paused {
            record.status = FileStatus::Active;
        }
        (record.role, record.held) = (Role::Sender, 0);
        (record.is_in_group, record.is_shared) = (false, true);
        record.ours = exchange.ours.clone().map(|note| note.report);
        record.theirs = exchange.theirs.clone().map(|note| note.report);
        record.upload = exchange.upload.or_else(|| (!is_pushed).then_some((0, UnixMillis(0))));
        Some(job)
    }
}

/// Returns the devices that can offer a party's files.
pub(super) fn suppliers(mesh: &Mesh, party: &IdentityKey) -> Vec<IdentityKey> {
    let (mut all, theirs) = (own_endpoints(mesh), mesh.devices_of(party));
    all.extend((is_linked(mesh) || !theirs.is_empty()).then_some(*party));
    all.extend(theirs);
    all
}

/// Adds the ways to the devices that can offer a party's files.
pub(super) fn extend_route(mesh: &Mesh, party: &IdentityKey, mut route: Route) -> Route {
    for device in suppliers(mesh, party) {
        let Some(peer) = mesh.endpoint_file_peer(&device) else { continue };
        route.devices.extend(peer.link.map(|link| (device, link)));
        if let Some(own) = peer.own_card.and_then(|card| card.contact()) {
            route.own_relays.clone_from(&own.relays);
        }
        if *party == NOTE_TO_SELF {
            route.support = Support::Available;
        }
    }
    // req: DEV-01
    if is_linked(mesh) && mesh.endpoint_card(party).is_some() && !knows_devices(mesh, party) {
        route.support = Support::OldVersion;
    }
    route
}

/// Returns true if this device offers the file, and the other may lack it.
fn is_open(exchange: &FileExchange) -> bool {
    is_offer(exchange.our_state()) && lacks(exchange.their_state())
}
