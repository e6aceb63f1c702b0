//! The user's requests that start, pause, cancel and remove a file.

use std::path::Path;

use tortalk_api::protocol::{ErrorKind, FileWait, MessageAction, Request, RequestError};
use tortalk_files::{ReportState, Role};
use tortalk_model::entropy::Entropy;
use tortalk_records::{Attachment, FileStatus};
use tortalk_seal::Content;
use tortalk_store::{StoreError, TimelineEntry};

use super::Progress;
use super::inputs::no_file;
use crate::requests::PlanError;
use crate::{Batch, Driver, Engine};

/// A change that the user asks for.
#[derive(Clone, Copy)]
enum Control<'a> {
    /// Start, with the folder to download into.
    Start(Option<&'a str>),
    Pause,
    Cancel,
    Remove,
}

/// The facts about a file that its record lacks.
#[derive(Default)]
struct Facts<'a> {
    name: &'a str,
    is_timed: bool,
    /// Its message is cancelled.
    is_cancelled: bool,
    /// Its download has nothing yet, or cannot go on in its place.
    is_stuck: bool,
}

/// The report that follows a change, or the reason that the change is not possible.
type Transition = Result<Option<ReportState>, &'static str>;

impl<D: Driver> Engine<D> {
    /// Handles a request that changes a file's state. Returns the responder for any other request.
    pub(crate) fn handle_file_request(
        &mut self,
        batch: &mut Batch<D>,
        request: &Request,
        responder: D::Responder,
    ) -> Result<Option<D::Responder>, StoreError> {
        let (id, control) = match request {
            Request::StartFile { id, to } => (id, Control::Start(to.as_deref())),
            Request::PauseFile { id } => (id, Control::Pause),
            Request::CancelFile { id } => (id, Control::Cancel),
            Request::RemoveFile { id } => (id, Control::Remove),
            Request::Cancel { id } => {
                // The state machine cancels the message itself, or says why it cannot.
                if let Err(PlanError::Store(error)) = self.cancel_file_of_message(batch, id) {
                    batch.confirmations.push(responder);
                    return Err(error);
                }
                return Ok(Some(responder));
            }
            _ => return Ok(Some(responder)),
        };
        let result = match self.control_file(batch, id, control) {
            Err(PlanError::Refused(error)) => {
                batch.refused.push((error, responder));
                return Ok(None);
            }
            Err(PlanError::Store(error)) => Err(error),
            Ok(()) => Ok(None),
        };
        batch.deferred.push((Request::Item { id: id.clone() }, responder));
        result
    }

    /// The message may arrive although it is cancelled, and its receipt must not start the
    /// transfer.
    // req: ATT-25
    fn cancel_file_of_message(&mut self, batch: &mut Batch<D>, id: &str) -> Result<(), PlanError> {
        match self.resolve_entry(id)?.message.state {
            Some(state) if !state.is_final() => self.control_file(batch, id, Control::Cancel),
            _ => Ok(()),
        }
    }

    fn control_file(
        &mut self,
        batch: &mut Batch<D>,
        id: &str,
        control: Control<'_>,
    ) -> Result<(), PlanError> {
        let entry = self.resolve_entry(id)?;
        if !matches!(entry.content, Content::File(_)) {
            return Err(no_file());
        }
        self.wake(batch)?;
        self.begin(batch)?;
        let mut file =
            self.core.store.claim_file(&entry.message.message_id)?.ok_or_else(no_file)?;
        let progress = self.transfers.progress(file.record.name);
        let is_stuck = file.record.held == 0 && !matches!(progress, Some(Progress::Moving { .. }))
            || file.record.our_state() == Some(&ReportState::DiskFull)
            || matches!(
                progress,
                Some(Progress::Waiting(FileWait::DiskFull | FileWait::DiskError))
            );
        let (name, is_timed, is_cancelled) =
            (&file.manifest.name, file.is_timed, file.is_cancelled);
        let facts = Facts { name, is_timed, is_cancelled, is_stuck };
        let transition = apply(&mut file.record, &facts, control, &mut *self.entropy);
        let refuse = |why| PlanError::Refused(RequestError::new(ErrorKind::NotAllowed, why));
        let state = transition.map_err(refuse)?;
        if matches!(control, Control::Start(_)) {
            self.transfers.hints.push(super::TransferUpdate::Retry(file.record.name));
        }
        Ok(self.store_file_record(batch, file, state)?)
    }
}

/// Tries an action on a copy of a message's record. One that concerns no file is permitted.
pub(crate) fn permits(entry: &TimelineEntry, action: MessageAction) -> bool {
    struct Unused;
    impl Entropy for Unused {
        fn fill(&mut self, _: &mut [u8]) {}
    }
    let control = match action {
        MessageAction::Download | MessageAction::Resume | MessageAction::Retry => {
            Control::Start(None)
        }
        MessageAction::Pause => Control::Pause,
        MessageAction::CancelFile => Control::Cancel,
        MessageAction::RemoveFile => Control::Remove,
        _ => return true,
    };
    let is_cancelled = entry.message.state == Some(tortalk_mesh::DeliveryState::Cancelled);
    let facts = Facts { is_cancelled, ..Facts::default() };
    entry
        .attachment
        .clone()
        .is_none_or(|mut copy| apply(&mut copy, &facts, control, &mut Unused).is_ok())
}

fn apply(
    record: &mut Attachment,
    facts: &Facts<'_>,
    control: Control<'_>,
    entropy: &mut dyn Entropy,
) -> Transition {
    match (control, record.role) {
        (Control::Start(_), _) if record.is_inline => Ok(None),
        (Control::Remove, _) if record.is_inline => {
            Err("a small file is part of its message: delete the message instead")
        }
        (_, _) if record.is_inline => {
            Err("a small file travels with its message, so it has no transfer of its own")
        }
        (_, Role::Recipient) => control_download(record, facts, control, entropy),
        (Control::Start(_), Role::Sender) if facts.is_cancelled => {
            Err("the message was cancelled: forward it to send the file again")
        }
        (_, Role::Sender) => control_offer(record, control, entropy),
    }
}

fn control_download(
    record: &mut Attachment,
    file: &Facts<'_>,
    control: Control<'_>,
    entropy: &mut dyn Entropy,
) -> Transition {
    use FileStatus::{Active, Cancelled, Complete, Paused, Removed, Undecided};

    let is_withdrawn = record.their_state() == Some(&ReportState::Cancelled);
    match (control, record.status) {
        (Control::Start(_), Complete)
        | (Control::Pause, Paused)
        | (Control::Cancel, Cancelled | Removed)
        | (Control::Remove, Undecided | Cancelled | Removed) => Ok(None),
        (Control::Start(_), _) if is_withdrawn => Err("the sender has withdrawn this file"),
        (Control::Start(folder), status) => {
            let is_begun = matches!(status, Active | Paused);
            let target = record.path.as_deref().and_then(|path| Path::new(path).parent());
            // The pieces so far are given up only if their place cannot take the rest.
            let moves = is_begun
                && file.is_stuck
                && !file.is_timed
                && folder.is_some_and(|to| target != Some(Path::new(to)));
            if moves {
                record.discard_copy(Active, entropy);
            }
            // A copy outside the profile would outlive the timer.
            if (moves || !is_begun) && !file.is_timed {
                let name = tortalk_files::name::sanitize(file.name);
                record.path = folder.map(|to| Path::new(to).join(name).display().to_string());
            }
            record.status = Active;
            let missing = record.held..record.layout.pieces();
            Ok((!missing.is_empty()).then(|| ReportState::Want(vec![missing])))
        }
        (Control::Pause, Active) => {
            record.status = Paused;
            Ok(Some(ReportState::Paused))
        }
        (Control::Pause, _) => Err("this file is not being downloaded"),
        (Control::Cancel, Complete) => Err("this file has already been received"),
        (Control::Remove, Complete) => {
            record.discard_copy(Removed, entropy);
            Ok(None)
        }
        (Control::Cancel | Control::Remove, _) => {
            record.discard_copy(Cancelled, entropy);
            Ok(Some(ReportState::Declined))
        }
    }
}

fn control_offer(
    record: &mut Attachment,
    control: Control<'_>,
    entropy: &mut dyn Entropy,
) -> Transition {
    use FileStatus::{Active, Cancelled, Complete, Lost, Paused, Removed};
    let is_received = record.status == Complete
        || record.their_state() == Some(&ReportState::Complete)
        || record.is_passed_on && !record.is_in_group;
    let is_declined = record.their_state() == Some(&ReportState::Declined);
    let is_told = record.our_state() == Some(&ReportState::Cancelled);
    match (control, record.status) {
        (Control::Remove, _) => {
            record.discard_copy(Removed, entropy);
            Ok((!is_received && !is_told).then_some(ReportState::Cancelled))
        }
        (Control::Start(_), Cancelled | Lost) => Ok(Some(offer_again(record))),
        (Control::Start(_), _) if is_received => Ok(None),
        (_, _) if is_received => Err("this file has already been received"),
        (Control::Start(_), Removed) => Err("this file was removed from the profile"),
        (Control::Start(_), Active) if is_declined => Err("the recipient has declined this file"),
        (Control::Start(_), Paused) => {
            record.status = Active;
            Ok(None)
        }
        // The recipient answers this if its COMPLETE or DECLINED was lost.
        (Control::Start(_), _) => Ok(Some(offer_again(record))),
        (Control::Pause, Active | Paused) => {
            record.status = Paused;
            Ok(None)
        }
        (Control::Pause, _) => Err("this file is not being sent"),
        (Control::Cancel, Cancelled | Removed) => Ok(None),
        (Control::Cancel, _) => {
            record.status = Cancelled;
            Ok(Some(ReportState::Cancelled))
        }
    }
}

pub(super) fn offer_again(record: &mut Attachment) -> ReportState {
    use ReportState::{DiskFull, Paused, Want};
    // The recipient has discarded its download, and with it the state that it reported.
    if record.status == FileStatus::Cancelled {
        record.held = 0;
        let all = 0..record.layout.pieces();
        let outdated = record.theirs.as_mut();
        if let Some(report) =
            outdated.filter(|last| matches!(last.state, Paused | DiskFull | Want(_)))
        {
            report.state = Want(vec![all]);
        }
    }
    (record.status, record.upload) = (FileStatus::Active, None);
    // OFFERED would replace the address of a blob that the recipient may not have fetched yet.
    let at_relay = record.our_state().filter(|ours| matches!(ours, ReportState::AtRelay { .. }));
    at_relay.cloned().unwrap_or(ReportState::Offered)
}
