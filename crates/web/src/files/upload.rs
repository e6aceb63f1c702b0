//! The sender's side of a transfer. Without a link, it uploads to one of the recipient's relays.

use core::time::Duration;
use std::sync::Arc;

use tortalk_api::protocol::{FileRoute, FileWait};
use tortalk_engine::files::{Progress, Route, Support, TransferEvent};
use tortalk_model::{Backoff, MonoMillis};
use tortalk_records::FileStatus;

use super::blob::{BlobPut, Failure};
use super::{Shared, Transfer, UNREACHABLE, open_link};
use crate::SocketId;
use crate::driver::Inputs;
use crate::links::Links;
use crate::settings::SettingsFile;

/// The time without a link after which the upload starts, if the page can have links.
const UPLOAD_AFTER: Duration = Duration::from_secs(10);
/// A transfer on a link is shown as waiting after this long without a request.
const IDLE_AFTER: Duration = Duration::from_secs(15);
/// A recipient can make us upload a file this many times before each upload is delayed.
const UPLOADS_WITHOUT_DELAY: usize = 4;
const REPEAT_DELAY: Duration = Duration::from_secs(3600);
const REFUSED: Backoff = Backoff::new(Duration::from_secs(30), Duration::from_secs(3600));

pub(super) struct Upload {
    pub(super) transfer: Transfer,
    blob: Option<Box<BlobPut>>,
    /// The last time with a link, or the start.
    linked_at: MonoMillis,
    served_at: Option<MonoMillis>,
    /// Selects the relay, so that a failure leads to the next one.
    failures: usize,
    /// The number of finished uploads, and the time of the last.
    uploads: (usize, MonoMillis),
}

impl Upload {
    pub(super) fn new(transfer: Transfer) -> Self {
        let now = transfer.now();
        Self {
            transfer,
            blob: None,
            linked_at: now,
            served_at: None,
            failures: 0,
            uploads: (0, now),
        }
    }

    pub(super) const fn uses_relay(&self) -> bool {
        self.blob.is_some()
    }

    /// Records that the recipient asks for pieces on a link, and has all below `held`.
    pub(super) fn record_served(&mut self, held: u32, inputs: &mut Inputs) {
        self.served_at = Some(self.transfer.now());
        if self.transfer.show_moving(FileRoute::Link, held, inputs) {
            self.transfer.record(TransferEvent::Checkpoint(held), inputs);
        }
    }

    pub(super) fn poll(
        &mut self,
        route: &Route,
        shared: &mut Shared,
        links: &Links,
        settings: &SettingsFile,
        inputs: &mut Inputs,
    ) {
        if self.transfer.awaits_update {
            return;
        }
        let (job, now) = (Arc::clone(&self.transfer.job), self.transfer.now());
        let blob = self.blob.take();
        let (count, last) = self.uploads;
        let is_early = (links.has_gateway() && now.since(self.linked_at) < UPLOAD_AFTER)
            || (count >= UPLOADS_WITHOUT_DELAY && now.since(last) < REPEAT_DELAY);
        let reason = match job.record.status {
            FileStatus::Paused => FileWait::Turn,
            FileStatus::Active if open_link(route, links).is_some() => {
                self.linked_at = now;
                if self.served_at.is_some_and(|at| now.since(at) < IDLE_AFTER) {
                    return;
                }
                FileWait::Recipient
            }
            // req: ATT-21
            FileStatus::Active if route.support != Support::Available => FileWait::Contact,
            FileStatus::Active if job.is_uploaded() => FileWait::Recipient,
            FileStatus::Active if route.their_relays.is_empty() => FileWait::Link,
            FileStatus::Active if !self.transfer.retry.is_due(now) => {
                return self.transfer.show(self.transfer.obstacle, inputs);
            }
            FileStatus::Active if let Some(blob) = blob => return self.feed(blob, shared, inputs),
            FileStatus::Active if is_early || shared.relay_slots == 0 => FileWait::Turn,
            FileStatus::Active => {
                shared.relay_slots -= 1;
                let relay = &route.their_relays[self.failures % route.their_relays.len()];
                self.blob =
                    BlobPut::start(&shared.io, &job, (route, relay), settings).map(Box::new);
                if self.blob.is_none() {
                    self.fail(Progress::Waiting(FileWait::Relay));
                }
                return;
            }
            _ => return self.transfer.conclude(TransferEvent::Repeat, inputs),
        };
        self.transfer.wait(reason, inputs);
    }

    pub(super) fn on_message(
        &mut self,
        socket: SocketId,
        message: Option<&[u8]>,
        inputs: &mut Inputs,
    ) {
        match self.blob.as_mut().map(|blob| blob.on_message(socket, message)) {
            None | Some(Ok(None)) => {}
            Some(Ok(Some(uploaded))) => {
                (self.blob, self.uploads) = (None, (self.uploads.0 + 1, self.transfer.now()));
                self.transfer.conclude(uploaded, inputs);
            }
            Some(Err(Failure::Obstacle(obstacle))) => self.fail(obstacle),
            Some(Err(Failure::Incomplete)) => self.fail(Progress::Waiting(FileWait::Link)),
        }
    }

    fn feed(&mut self, mut blob: Box<BlobPut>, shared: &mut Shared, inputs: &mut Inputs) {
        if blob.is_silent() {
            return self.fail(Progress::Waiting(FileWait::Relay));
        }
        let Ok(stored) = blob.feed(&mut shared.loader) else {
            return self.transfer.conclude(TransferEvent::Unavailable, inputs);
        };
        if let Some(stored) = stored {
            self.transfer.show_moving(FileRoute::Relay, stored, inputs);
        }
        self.blob = Some(blob);
    }

    fn fail(&mut self, obstacle: Progress) {
        (self.blob, self.failures) = (None, self.failures + 1);
        let is_temporary = obstacle == Progress::Waiting(FileWait::Relay);
        self.transfer.fail(if is_temporary { UNREACHABLE } else { REFUSED }, obstacle);
    }
}
