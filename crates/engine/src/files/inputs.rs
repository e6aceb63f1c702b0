//! Handles the inputs of the transfer service.

use tortalk_api::protocol::{ErrorKind, RequestError};
use tortalk_files::{Manifest, Report, ReportState, Role};
use tortalk_mesh::{Command, CommandError, Input, NOTE_TO_SELF, Outcome, Read as _};
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_records::{Attachment, FileStatus, StorageName};
use tortalk_seal::Content;
use tortalk_store::{StoreError, StoredFile};

use super::devices::is_linked;
use super::jobs::{route, support};
use super::{FileInput, LocatedFile, Recipient, Support, TransferEvent};
use crate::requests::{PlanError, PostCommit, command_error};
use crate::{Batch, Driver, Engine, QueryError};

impl<D: Driver> Engine<D> {
    pub(crate) fn handle_file_input(
        &mut self,
        batch: &mut Batch<D>,
        input: FileInput<D::Responder>,
    ) -> Result<(), StoreError> {
        match input {
            FileInput::Recipient { who, reply_to, reply } => {
                reply(self.find_recipient(&who, reply_to.as_deref()).map_err(to_request_error));
            }
            FileInput::Locate(id, reply) => reply(self.locate(&id).map_err(to_request_error)),
            FileInput::LocateToForward { id, to, reply } => {
                reply(self.locate_to_forward(&id, &to).map_err(to_request_error));
            }
            FileInput::Send(to, file, responder) => self.send_file(batch, to, *file, responder)?,
            FileInput::SendTo(to, file, responder) => {
                match to.check_timer(self.lifetime_in(&to.party)?) {
                    Ok(()) => self.send_file(batch, to.party, *file, responder)?,
                    Err(error) => batch.refused.push((error, responder)),
                }
            }
            FileInput::Event(name, event, responder) => {
                batch.confirmations.push(responder);
                self.apply_event(batch, name, event)?;
            }
            FileInput::Bundle(query) => self.answer_bundle_query(query),
            FileInput::Unwrapped(all, responder) => {
                batch.confirmations.push(responder);
                self.receive_bundle(batch, all)?;
            }
            FileInput::Pooled(all, responder) => {
                batch.confirmations.push(responder);
                self.wake(batch)?;
                self.step(batch, tortalk_mesh::Input::Pooled(all))?;
            }
            FileInput::LeftOnDrive(ids, responder) => {
                batch.confirmations.push(responder);
                self.record_left_on_drive(batch, &ids)?;
            }
            FileInput::Progress(name, progress) => {
                batch.progressed.extend(self.record_progress(name, progress));
            }
        }
        Ok(())
    }

    /// Stores a file's record, and sends a report with this state if the other side can read it.
    pub(super) fn store_file_record(
        &mut self,
        batch: &mut Batch<D>,
        mut file: StoredFile,
        state: Option<ReportState>,
    ) -> Result<(), StoreError> {
        self.wake(batch)?;
        self.begin(batch)?;
        if let Some(state) = &state {
            self.tell_devices(&file, state);
        }
        if file.record.is_in_group {
            return self.store_group_file(batch, file, state);
        }
        let record = &mut file.record;
        let is_understood = record.role == Role::Recipient
            || record.theirs.is_some()
            || support(&self.core.mesh, &file.party) == Support::Available;
        // req: ATT-21
        if let Some(state) = state.filter(|_| is_understood) {
            use ReportState::{Cancelled, Complete, Declined, Gone};
            if matches!(state, Cancelled | Gone | Complete | Declined) {
                let answered = record.theirs.as_ref().map_or(0, |report| report.revision);
                record.upload = Some((answered, UnixMillis(0)));
            }
            let report = next_report(record, &file.manifest, state, self.driver.now().wall);
            if !is_linked(&self.core.mesh) && file.is_own == (record.role == Role::Sender) {
                let command = Command::ReportFile { to: file.party, report };
                let id = self.next_request_id();
                self.step(batch, Input::Command(id, command))?;
            }
        }
        self.core.store.put_attachment(&file.message_id, record)
    }

    /// Offers a file that the user has just sent to the devices of both people.
    pub(super) fn offer_to_devices(&mut self, record: &Attachment) -> Result<(), StoreError> {
        let Some(mut file) = self.core.store.file(record.name)? else { return Ok(()) };
        if self.file_endpoints(&file).is_empty() {
            return Ok(());
        }
        file.record.is_shared = !file.record.is_in_group;
        self.tell_devices(&file, &ReportState::Offered);
        self.core.store.put_attachment(&file.message_id, &file.record)
    }

    fn find_recipient(
        &mut self,
        who: &str,
        reply_to: Option<&str>,
    ) -> Result<Recipient, PlanError> {
        let party = self.resolve_conversation(who)?;
        let group = self.core.groups.get(&party);
        self.check_writing(&party)?;
        let target = reply_to.map(|id| self.resolve_entry(id)).transpose()?;
        if target.as_ref().is_some_and(|target| target.message.contact != party) {
            return Err(PlanError::Refused(command_error(&CommandError::NoSuchMessage)));
        }
        let reply_to = target.map(|target| target.message.message_id);
        let inline_bytes = group.map_or(
            tortalk_model::limits::files::INLINE_BYTES_MAX,
            tortalk_groups::Group::inline_bytes_max,
        );
        Ok(Recipient {
            party,
            route: route(&self.core, &party),
            reply_to,
            lifetime: self.lifetime_in(&party)?,
            inline_bytes: inline_bytes as u64,
            is_group: group.is_some(),
            is_timer_stated: false,
        })
    }

    fn lifetime_in(&self, party: &IdentityKey) -> Result<Option<u32>, StoreError> {
        Ok(match self.core.groups.get(party) {
            Some(group) => Some(group.state().timer_s).filter(|seconds| *seconds > 0),
            None => self.core.store.conversation(party)?.lifetime(),
        })
    }

    pub(super) fn locate(&self, id: &str) -> Result<LocatedFile, PlanError> {
        let entry = self.resolve_entry(id)?;
        let Content::File(mut manifest) = entry.content else { return Err(no_file()) };
        // The caption is used only for forwarding.
        let caption = self.publish_mentions(&entry.message.contact, &manifest.caption);
        if caption != manifest.caption {
            std::sync::Arc::make_mut(&mut manifest).caption = caption;
        }
        Ok(LocatedFile { manifest, record: entry.attachment })
    }

    fn send_file(
        &mut self,
        batch: &mut Batch<D>,
        to: IdentityKey,
        (manifest, mut record): (Manifest, Attachment),
        responder: D::Responder,
    ) -> Result<(), StoreError> {
        self.forwarded_albums.record_sent(&manifest, self.driver.now().mono);
        let id = self.next_request_id();
        batch.commands.insert(id, (PostCommit::Answer, responder));
        self.wake(batch)?;
        if self.core.groups.get(&to).is_some() {
            let result = self.post_file(batch, &to, manifest, record);
            return crate::groups::answer(batch, id, result);
        }
        let command = Command::SendFile { to, manifest: Box::new(manifest) };
        self.step(batch, Input::Command(id, command))?;
        let Some(Ok(Outcome::Queued { message_id, .. })) = batch.outcome_of(id) else {
            return Ok(());
        };
        if to == NOTE_TO_SELF {
            record.status = FileStatus::Complete;
        }
        self.core.store.put_attachment(&message_id, &record)?;
        self.offer_to_devices(&record)
    }

    fn apply_event(
        &mut self,
        batch: &mut Batch<D>,
        name: StorageName,
        event: TransferEvent,
    ) -> Result<(), StoreError> {
        use FileStatus::{Active, Complete, Lost, Paused, Removed, Undecided};
        if let TransferEvent::Dropped(relay) = event {
            return self.end_withdrawal(batch, name, relay);
        }
        if let Some(job) = self.transfers.device_jobs.get(&name) {
            return self.apply_device_event(batch, *job, &event);
        }
        let Some(mut file) = self.core.store.file(name)? else { return Ok(()) };
        match (&event, &file.group) {
            (TransferEvent::Missing(_), Some(_)) => return self.ask_members(batch, &file),
            (TransferEvent::NoRoom, Some(_)) => {
                return self.free_blobs(batch, file.record.layout.size());
            }
            _ => {}
        }
        // Other files may have taken the room since the service was given this one.
        // req: GRP-67
        if event == TransferEvent::Started && self.is_held_back(&file)? {
            self.transfers.renew(name);
            return Ok(());
        }
        let record = &mut file.record;
        let held = record.held;
        let is_cancelled = record.their_state() == Some(&ReportState::Cancelled);
        let is_withdrawn = record.our_state() == Some(&ReportState::Cancelled);
        // The user or the other side may have changed the record since the service read it.
        let state = match (event, record.status) {
            (TransferEvent::Started, Undecided) => {
                record.status = Active;
                None
            }
            (TransferEvent::Checkpoint(held), Active | Paused) => {
                record.held = held.min(record.layout.pieces());
                None
            }
            (TransferEvent::Renaming(path), Active | Paused) => {
                (record.held, record.path) = (record.layout.pieces(), Some(path));
                None
            }
            (TransferEvent::Completed, Active | Paused) => {
                (record.held, record.status) = (record.layout.pieces(), Complete);
                Some(ReportState::Complete)
            }
            (TransferEvent::Missing(ranges), Active) => Some(ReportState::Want(ranges)),
            (TransferEvent::NoRoom, Active) => Some(ReportState::NoRoom),
            (TransferEvent::DiskFull, Active) => Some(ReportState::DiskFull),
            (TransferEvent::Discarded, Active | Paused) if is_cancelled => {
                record.discard_copy(Undecided, &mut *self.entropy);
                None
            }
            (TransferEvent::Uploaded { relay, blob_id, answered, expires }, Active | Paused) => {
                record.upload = Some((answered, expires));
                Some(ReportState::AtRelay { relay, blob_id })
            }
            (TransferEvent::NotUploaded(answered), _) => {
                record.upload =
                    Some((answered, record.upload.map_or(UnixMillis(0), |(_, expires)| expires)));
                None
            }
            (TransferEvent::Unavailable, Active | Paused) => {
                record.status = Lost;
                Some(ReportState::Gone)
            }
            (TransferEvent::Repeat, Undecided | Active | Paused) => return Ok(()),
            (TransferEvent::Repeat, status) => Some(match (record.role, status) {
                (Role::Sender, Lost) => ReportState::Gone,
                (Role::Sender, Removed) if !is_withdrawn => ReportState::Gone,
                (Role::Sender, _) => ReportState::Cancelled,
                (Role::Recipient, FileStatus::Cancelled) => ReportState::Declined,
                (Role::Recipient, _) => ReportState::Complete,
            }),
            _ => return Ok(()),
        };
        if file.is_timed && !file.is_own && record.role == Role::Recipient && record.held > held {
            self.wake(batch)?;
            self.restart_timer(batch, &file, self.driver.now().wall)?;
        }
        let state = state.map(|state| self.take_over(&mut file, state));
        self.store_file_record(batch, file, state)
    }
}

/// Makes a new report the record's last.
pub(super) fn next_report(
    record: &mut Attachment,
    manifest: &Manifest,
    state: ReportState,
    now: UnixMillis,
) -> Report {
    let next = record.ours.as_ref().map_or(1, |last| last.revision.saturating_add(1));
    record.ours.insert(Report::new(manifest.contents.file_id(), next.max(now.0), state)).clone()
}

pub(super) fn no_file() -> PlanError {
    PlanError::Refused(RequestError::new(ErrorKind::NoFile, "this message has no file"))
}

pub(super) fn to_request_error(error: PlanError) -> RequestError {
    QueryError::from(error).into()
}
