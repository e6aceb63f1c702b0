//! The decisions of a group file's author, who serves linked members and uploads once for the rest.

use core::time::Duration;
use std::sync::Arc;

use tortalk_api::protocol::{FileRoute, FileWait};
use tortalk_files::ReportState;
use tortalk_model::MonoMillis;
use tortalk_records::FileStatus;

use super::task::{Conditions, Next, Task};
use super::upload::Upload;
use super::{Action, Failure, Feedback};
use crate::files::{FileJob, Route, Support, TransferEvent};

/// Serving is shown as ended after this long without a request.
const IDLE_AFTER: Duration = Duration::from_secs(3);

#[derive(Default)]
pub(super) struct Sharing {
    pub(super) upload: Upload,
    /// The time until which a member counts as fetching, and the progress of the foremost.
    serving: Option<(MonoMillis, u32)>,
    /// The last WANT for which the old blob was dropped.
    renewed: u64,
    is_dropping: bool,
}

impl Sharing {
    pub(super) fn step(&mut self, task: &mut Task, conditions: &Conditions<'_>) -> Next {
        if self.is_dropping {
            return Next::Running(None);
        }
        if self.upload.is_running() {
            return self.upload.step(task, conditions);
        }
        if task.is_behind() {
            return Next::Idle(None);
        }
        let (job, route) = (Arc::clone(&task.job), conditions.route);
        let (is_due, want) =
            (job.record.status == FileStatus::Active && !job.is_uploaded(), job.want_revision());
        if is_due && !needs_blob(&job, route) {
            return task.conclude(TransferEvent::NotUploaded(want));
        }
        self.serving.take_if(|(until, _)| *until <= conditions.now);
        if let Some((until, _)) = self.serving {
            return Next::Idle(Some(until));
        }
        if !is_due {
            return task.wait(FileWait::Member, None);
        }
        // A blob that has reached its limit of downloads (BLB-18) serves again only as a new one.
        if let Some(ReportState::AtRelay { relay, .. }) = job.record.our_state()
            && let Some(relay) = route.their_relays.iter().find(|one| one.key() == *relay)
            && core::mem::replace(&mut self.renewed, want) < want
        {
            self.is_dropping = true;
            task.actions.push(Action::DropBlob(relay.clone()));
            return Next::Running(None);
        }
        self.upload.step(task, conditions)
    }

    pub(super) fn handle(&mut self, task: &mut Task, now: MonoMillis, feedback: Feedback) {
        match feedback {
            Feedback::Served(Ok(held)) if !self.upload.is_running() => {
                let held = self.serving.map_or(held, |(_, before)| before.max(held));
                self.serving = Some((now + IDLE_AFTER, held));
                task.show_moving(now, FileRoute::Link, held);
            }
            Feedback::Served(Err(Failure::Changed)) => task.commit(TransferEvent::Unavailable),
            Feedback::Done | Feedback::Failed(_) if self.is_dropping => self.is_dropping = false,
            feedback => {
                if matches!(feedback, Feedback::Failed(Failure::RelayFull)) {
                    task.commit(TransferEvent::NoRoom);
                }
                self.upload.handle(task, now, feedback);
            }
        }
    }
}

/// A disappearing message may be gone here before a linked reader asks for its file.
fn needs_blob(job: &FileJob, route: &Route) -> bool {
    route.support == Support::Available
        && (!route.their_relays.is_empty() || route.awaits_relay)
        && job.group.as_ref().is_some_and(|file| {
            let others = route.admitted.iter().filter(|one| **one != file.author);
            let mut readers = others.filter(|one| route.readers.include(one, &file.origin));
            readers.any(|one| file.is_timed || route.members.get(one).is_none_or(Option::is_none))
        })
}
