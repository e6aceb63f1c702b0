//! The notes on files that linked devices exchange (spec/devices.md).
//!
//! Two main devices send each other reports as if they had no others. Any other pair exchanges
//! notes, from which [`super::device_jobs`] derives the transfers.

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_devices::{FileExchange, FileNote, Item, Key};
use tortalk_files::{Report, ReportState, Role};
use tortalk_mesh::{Mesh, NOTE_TO_SELF};
use tortalk_model::limits::FEATURE_DEVICES;
use tortalk_model::{FileId, IdentityKey};
use tortalk_records::{Attachment, FileStatus};
use tortalk_store::{Change, StoreError, StoredFile};

use super::requests::offer_again;
use crate::{Batch, Driver, Engine};

/// An exchange is forgotten after this long without a note. A relay keeps a blob as long.
const EXCHANGE_KEPT_FOR: Duration = Duration::from_secs(14 * 24 * 3600);
/// Maximum notes of one device that wait for their manifests.
const EARLY_NOTES_MAX: usize = 1024;

impl<D: Driver> Engine<D> {
    /// Builds the item for [`Key::File`].
    pub(crate) fn file_item(&self, to: &IdentityKey, file: FileId) -> Option<Item> {
        self.core.devices.stored.files.get(&(file, *to))?.ours.clone().map(Item::File)
    }

    /// Stores a device's note. [`Self::follow_device_files`] applies it.
    // req: DEV-40
    pub(crate) fn receive_file_note(
        &mut self,
        sender: IdentityKey,
        note: FileNote,
    ) -> Result<(), StoreError> {
        let (id, all) = (note.report.file_id, &self.core.devices.stored.files);
        let mut exchange = all.get(&(id, sender)).cloned().unwrap_or_default();
        let early = all.iter().filter(|((_, device), one)| *device == sender && one.is_new);
        let has_room = self.file_for(id, &sender)?.is_some() || early.count() < EARLY_NOTES_MAX;
        if has_room && exchange.receive(note, self.driver.now().wall) {
            self.core.devices.stored.files.put((id, sender), exchange);
            self.transfers.noted.insert(id);
        }
        Ok(())
    }

    /// Applies and answers the notes on the files that this batch has changed or heard about.
    pub(crate) fn follow_device_files(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let mut ids = core::mem::take(&mut self.transfers.noted);
        if self.core.devices.stored.files.is_empty() && own_endpoints(&self.core.mesh).is_empty() {
            return Ok(());
        }
        let names = self.core.store.changes().iter().filter_map(|change| match change {
            Change::File(name) => Some(*name),
            _ => None,
        });
        for name in BTreeSet::from_iter(names) {
            let Some(file) = self.core.store.file(name)? else { continue };
            self.pass_on_withdrawal(&file)?;
            ids.insert(file_id(&file));
        }
        self.forget_exchanges(!ids.is_empty());
        for id in ids {
            for device in Vec::from_iter(self.exchanges(id).map(|(device, _)| device)) {
                if let Some(file) = self.file_for(id, &device)? {
                    self.follow_exchange(batch, file, device)?;
                }
            }
            let unneeded = self.unneeded_blobs(id)?;
            self.store_withdrawals(batch, unneeded)?;
        }
        Ok(())
    }

    /// Tells the devices that a file concerns about this device's new state.
    // req: DEV-41
    pub(super) fn tell_devices(&mut self, file: &StoredFile, state: &ReportState) {
        use ReportState::{AtRelay, Cancelled, Complete, Offered, Want};
        let (id, is_linked) = (file_id(file), is_linked(&self.core.mesh));
        let has_blob = |one: &FileExchange| matches!(one.their_state(), Some(AtRelay { .. }));
        // Every device that gets a WANT uploads, which is wasted while a blob has yet to be tried.
        let prefers_blob = self.exchanges(id).any(|(_, one)| has_blob(one) && one.ours.is_none())
            && self.transfers.progress(file.record.name).is_none();
        for device in self.file_endpoints(file) {
            let known = self.core.devices.stored.files.get(&(id, device));
            let (ours, theirs) =
                known.map_or((None, None), |it| (it.our_state(), it.their_state()));
            let is_own = is_own_endpoint(&self.core.mesh, &device);
            let is_due = !is_offer(ours) && lacks(theirs);
            let told = match (file.record.role, state) {
                _ if is_counterpart(file, &device) => is_linked.then_some(state),
                (Role::Sender, Offered) => (is_due || ours == Some(&Cancelled)).then_some(state),
                (Role::Sender, Cancelled) => (theirs != Some(&Cancelled)).then_some(state),
                (Role::Sender, _) => None,
                (Role::Recipient, _) if file.is_own && !is_own => None,
                (Role::Recipient, Complete) if is_offer(ours) => None,
                (Role::Recipient, Complete) if is_own && !is_linked && is_due => Some(&Offered),
                (Role::Recipient, Complete) => Some(state),
                (Role::Recipient, Want(_)) if !prefers_blob => Some(state),
                (Role::Recipient, Want(_)) => known.is_some_and(has_blob).then_some(state),
                (Role::Recipient, _) => known.is_some().then_some(state),
            };
            if let Some(told) = told {
                self.tell_device(file, device, told.clone());
            }
        }
    }

    /// Makes a state this device's last note to another.
    pub(super) fn tell_device(&mut self, file: &StoredFile, to: IdentityKey, state: ReportState) {
        let (id, now) = (file_id(file), self.driver.now().wall);
        let mut exchange =
            self.core.devices.stored.files.get(&(id, to)).cloned().unwrap_or_default();
        let next = exchange.ours.as_ref().map_or(1, |last| last.report.revision.saturating_add(1));
        if state == ReportState::Offered {
            exchange.upload = None;
        }
        let is_delivered = is_delivered(file) && is_own_endpoint(&self.core.mesh, &to);
        exchange.ours = Some(FileNote::new(Report::new(id, next.max(now.0), state), is_delivered));
        exchange.changed_at = now;
        self.core.devices.stored.files.put((id, to), exchange);
        self.core.devices.mark(to, Key::File(id));
        self.transfers.renew(file.record.name);
    }

    /// Makes the main device the sender of a file that it has just fetched from a linked one, if
    /// its audience may not be able to take it from there. Returns the report in place of `state`.
    // req: DEV-43
    pub(super) fn take_over(&mut self, file: &mut StoredFile, state: ReportState) -> ReportState {
        let is_due = state == ReportState::Complete
            && self.has_to_send(file)
            && holds(file)
            && !is_delivered(file)
            && !self.device_file(file).offers.is_empty();
        if !is_due {
            return state;
        }
        self.tell_devices(file, &state);
        let record = &mut file.record;
        (record.role, record.status, record.held) = (Role::Sender, FileStatus::Active, 0);
        (record.upload, record.ours, record.theirs) = (None, None, None);
        record.is_shared = !record.is_in_group;
        ReportState::Offered
    }

    /// Returns the main and linked devices with which notes on a file are exchanged.
    pub(super) fn file_endpoints(&self, file: &StoredFile) -> Vec<IdentityKey> {
        let mesh = &self.core.mesh;
        if file.record.is_inline {
            return Vec::new();
        }
        let mut all = own_endpoints(mesh);
        if knows_devices(mesh, &file.party) {
            let theirs = mesh.devices_of(&file.party);
            // Their main device may hold the file of one of their others.
            all.extend((is_linked(mesh) || !theirs.is_empty()).then_some(file.party));
            all.extend(theirs);
        }
        all
    }

    pub(super) fn exchanges(
        &self,
        id: FileId,
    ) -> impl Iterator<Item = (IdentityKey, &FileExchange)> {
        let from = self.core.devices.stored.files.range((id, IdentityKey::from_bytes([0; 32]))..);
        from.take_while(move |((one, _), _)| *one == id).map(|((_, device), one)| (*device, one))
    }

    /// Returns true if a device may be sent the pieces of a file.
    // req: DEV-42
    pub(super) fn may_get(&self, file: &StoredFile, device: &IdentityKey) -> bool {
        let person = self.core.mesh.person_of(device);
        person == Some(self.core.mesh.person()) || file.is_own && person == Some(file.party)
    }

    /// Returns true if a device may offer or withdraw a file.
    // req: DEV-42
    pub(super) fn may_supply(&self, file: &StoredFile, device: &IdentityKey) -> bool {
        let person = self.core.mesh.person_of(device);
        person == Some(self.core.mesh.person()) || !file.is_own && person == Some(file.party)
    }

    /// Returns the file that a device's note is about. Anybody who knows a manifest can repeat it,
    /// so the oldest message counts.
    fn file_for(&self, id: FileId, device: &IdentityKey) -> Result<Option<StoredFile>, StoreError> {
        let mut all = self.core.store.files_with_id(&id)?.into_iter();
        let found = all.find(|file| self.may_get(file, device) || self.may_supply(file, device));
        Ok(found.filter(|file| !file.record.is_inline))
    }

    /// Returns true if the audience of the user's file may know only this, the main device.
    fn has_to_send(&self, file: &StoredFile) -> bool {
        let mesh = &self.core.mesh;
        file.is_own
            && !is_linked(mesh)
            && file.party != NOTE_TO_SELF
            && !knows_devices(mesh, &file.party)
    }

    /// Ends the transfers to devices that are unlinked, blocked or silent. With `is_thorough`, it
    /// also looks at the exchanges that have no transfer.
    // req: DEV-44
    fn forget_exchanges(&mut self, is_thorough: bool) {
        let (now, mesh, all) =
            (self.driver.now().wall, &self.core.mesh, &mut self.core.devices.stored.files);
        let is_kept = |device: &IdentityKey, exchange: &FileExchange| {
            now < exchange.changed_at.saturating_add(EXCHANGE_KEPT_FOR)
                && mesh.person_of(device).is_some()
        };
        let ended = self.transfers.device_jobs.values().filter(|job| {
            !all.get(&(job.id, job.device)).is_some_and(|one| is_kept(&job.device, one))
        });
        let ended = Vec::from_iter(ended.map(|job| job.file));
        if is_thorough || !ended.is_empty() {
            all.retain(|(_, device), exchange| is_kept(device, exchange));
        }
        for name in ended {
            self.transfers.renew(name);
        }
    }

    /// Tells the linked devices that have not heard of a file that its sender has withdrawn it.
    // req: DEV-44
    fn pass_on_withdrawal(&mut self, file: &StoredFile) -> Result<(), StoreError> {
        let (mesh, id) = (&self.core.mesh, file_id(file));
        let is_due = !is_linked(mesh) && !file.is_own && !knows_devices(mesh, &file.party);
        if !is_due || !is_withdrawn(&file.record) {
            return Ok(());
        }
        for device in own_endpoints(mesh) {
            if !self.core.devices.stored.files.contains_key(&(id, device))
                && self.file_for(id, &device)?.is_some_and(|it| it.message_id == file.message_id)
            {
                self.tell_device(file, device, ReportState::Cancelled);
            }
        }
        Ok(())
    }

    fn follow_exchange(
        &mut self,
        batch: &mut Batch<D>,
        mut file: StoredFile,
        device: IdentityKey,
    ) -> Result<(), StoreError> {
        let place = (file_id(&file), device);
        let Some(mut exchange) = self.core.devices.stored.files.get(&place).cloned() else {
            return Ok(());
        };
        let is_new = core::mem::take(&mut exchange.is_new);
        // Two main devices have their reports.
        let is_ignored = is_counterpart(&file, &device) && !is_linked(&self.core.mesh);
        if is_new {
            let before = file.record.clone();
            let state = (!is_ignored).then(|| self.apply_note(&mut file, &device, &mut exchange));
            self.core.devices.stored.files.put(place, exchange);
            self.transfers.renew(file.record.name);
            if file.record != before {
                self.store_file_record(batch, file.clone(), state.flatten())?;
            }
        }
        if !is_ignored && let Some(state) = self.answer_note(&file, &device, is_new) {
            self.tell_device(&file, device, state);
        }
        Ok(())
    }

    /// Changes a record for a new note. Returns the report that follows.
    fn apply_note(
        &self,
        file: &mut StoredFile,
        device: &IdentityKey,
        exchange: &mut FileExchange,
    ) -> Option<ReportState> {
        use FileStatus::{Active, Removed, Undecided};
        let (mesh, FileNote { report, is_delivered, .. }) =
            (&self.core.mesh, exchange.theirs.clone()?);
        let is_own = is_own_endpoint(mesh, device);
        if is_counterpart(file, device) {
            file.record.apply_report(&report);
        }
        let has_arrived = if is_own { is_delivered } else { report.state == ReportState::Complete };
        if file.is_own && !file.record.is_in_group && has_arrived {
            file.record.is_passed_on = true;
            // An older program tells only the main device.
            if file.record.role == Role::Sender && !knows_devices(mesh, &file.party) {
                let complete = Report::new(report.file_id, report.revision, ReportState::Complete);
                file.record.apply_report(&complete);
            }
        }
        // req: DEV-44
        let withdraws = report.state == ReportState::Cancelled && self.may_supply(file, device);
        if core::mem::replace(&mut exchange.has_withdrawn, withdraws) != withdraws
            && let Some(state) = set_withdrawn(&mut file.record, report.file_id, withdraws)
        {
            return Some(state);
        }
        if is_linked(mesh) || is_withdrawn(&file.record) {
            return None;
        }
        // The main device fetches what others can get only from it, whatever the size.
        // req: DEV-43
        let is_asked = matches!(report.state, ReportState::Want(_)) && self.may_get(file, device);
        let status = file.record.status;
        if is_asked && file.record.role == Role::Recipient {
            let starts = status == Undecided || is_own && status == Removed;
            file.record.status = if starts { Active } else { status };
            return starts.then(|| want_all(&file.record));
        }
        if is_own && is_offer(Some(&report.state)) && status == Undecided && self.has_to_send(file)
        {
            file.record.status = Active;
        }
        None
    }

    /// Returns the note that a device is owed now.
    // req: DEV-41
    fn answer_note(
        &self,
        file: &StoredFile,
        device: &IdentityKey,
        is_new: bool,
    ) -> Option<ReportState> {
        use ReportState::{Cancelled, Complete, Declined, Gone, Offered, Want};
        let (mesh, record) = (&self.core.mesh, &file.record);
        let exchange = self.core.devices.stored.files.get(&(file_id(file), *device))?;
        let (ours, theirs) = (exchange.our_state(), exchange.their_state());
        let (is_own, is_recipient) =
            (is_own_endpoint(mesh, device), record.role == Role::Recipient);
        let is_wanted = matches!(theirs, Some(Want(_))) && self.may_get(file, device);
        let passes_on = is_own && !is_linked(mesh) && is_recipient && !file.is_own;
        let lacks_delivery = is_own
            && is_delivered(file)
            && self.has_to_send(file)
            && exchange.ours.as_ref().is_none_or(|note| !note.is_delivered);
        Some(match ours {
            _ if passes_on && is_withdrawn(record) => {
                return (ours != Some(&Cancelled) && !exchange.has_withdrawn).then_some(Cancelled);
            }
            Some(Cancelled) if is_recipient => Declined,
            Some(Cancelled) => return (is_new && is_wanted).then_some(Cancelled),
            _ if is_offer(ours) && !holds(file) => Gone,
            // The device may have forgotten the offer.
            Some(Offered) if is_wanted && is_new => Offered,
            _ if is_wanted && holds(file) && !is_offer(ours) && (is_new || ours != Some(&Gone)) => {
                Offered
            }
            _ if is_wanted && !holds(file) => {
                let is_gone = !is_recipient || record.their_state() == Some(&Gone);
                return (is_gone && (is_new || ours != Some(&Gone))).then_some(Gone);
            }
            _ if is_new && is_offer(theirs) && !is_offer(ours) => match record.status {
                _ if !self.may_supply(file, device) => return None,
                FileStatus::Cancelled if is_recipient => Declined,
                FileStatus::Undecided | FileStatus::Active | FileStatus::Paused if is_recipient => {
                    return None;
                }
                _ => Complete,
            },
            _ if lacks_delivery => ours.cloned().unwrap_or(Complete),
            _ => return None,
        })
    }
}

pub(super) fn file_id(file: &StoredFile) -> FileId {
    file.manifest.contents.file_id()
}

pub(super) fn is_linked(mesh: &Mesh) -> bool {
    mesh.person() != mesh.me()
}

pub(super) fn is_own_endpoint(mesh: &Mesh, device: &IdentityKey) -> bool {
    mesh.person_of(device) == Some(mesh.person())
}

/// Returns the user's other devices.
pub(super) fn own_endpoints(mesh: &Mesh) -> Vec<IdentityKey> {
    let mut all = mesh.devices_of(&mesh.person());
    all.extend(Some(mesh.person()).filter(|main| is_linked(mesh) && is_own_endpoint(mesh, main)));
    all
}

/// Returns true for a contact whose program exchanges notes.
pub(super) fn knows_devices(mesh: &Mesh, party: &IdentityKey) -> bool {
    mesh.endpoint_card(party).is_some_and(|card| card.has_feature(FEATURE_DEVICES))
}

/// Returns true for the device whose transfer is the one in the file's own record.
pub(super) fn is_counterpart(file: &StoredFile, device: &IdentityKey) -> bool {
    file.record.role == Role::Sender && file.party == *device
}

/// Returns true if this device has the whole file, and its author has not withdrawn it.
pub(super) fn holds(file: &StoredFile) -> bool {
    let record = &file.record;
    record.is_readable()
        && record.status != FileStatus::Cancelled
        && !is_withdrawn(record)
        && !file.is_cancelled
}

/// Returns true if the user's file has reached a device of their contact.
pub(super) fn is_delivered(file: &StoredFile) -> bool {
    let record = &file.record;
    !record.is_in_group
        && (record.is_passed_on || record.their_state() == Some(&ReportState::Complete))
}

pub(super) const fn is_offer(state: Option<&ReportState>) -> bool {
    matches!(state, Some(ReportState::Offered | ReportState::AtRelay { .. } | ReportState::NoRoom))
}

/// Returns true unless a device with this state has the file or has refused it.
pub(super) const fn lacks(state: Option<&ReportState>) -> bool {
    matches!(state, None | Some(ReportState::Want(_) | ReportState::Paused | ReportState::DiskFull))
}

pub(super) fn want_all(record: &Attachment) -> ReportState {
    let all = 0..record.layout.pieces();
    ReportState::Want(vec![all])
}

fn is_withdrawn(record: &Attachment) -> bool {
    record.their_state() == Some(&ReportState::Cancelled)
}

/// Withdraws a file or offers it again, as another device has. Returns the report that follows.
fn set_withdrawn(record: &mut Attachment, id: FileId, withdraws: bool) -> Option<ReportState> {
    match (record.role, record.status, withdraws) {
        (Role::Recipient, _, true) => {
            // A note's revision is from another clock than a report's.
            let revision = record.theirs.as_ref().map_or(0, |last| last.revision);
            record.theirs = Some(Report::new(id, revision, ReportState::Cancelled));
            None
        }
        (Role::Recipient, _, false) => {
            record.theirs.take_if(|last| last.state == ReportState::Cancelled);
            None
        }
        (Role::Sender, FileStatus::Active | FileStatus::Paused, true) => {
            record.status = FileStatus::Cancelled;
            Some(ReportState::Cancelled)
        }
        (Role::Sender, FileStatus::Cancelled, false) => Some(offer_again(record)),
        (Role::Sender, ..) => None,
    }
}
