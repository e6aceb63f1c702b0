//! Compares the files that the users see with the disks, and with each other.

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{DeliveryState, FileLine, FileState, FileWait, Request, TimelineItem};

use super::super::actions::Shown;
use super::describe;
use crate::actions::Action;
use crate::device::Device;
use crate::life::{Event, LifeEvent};
use crate::plan::Incident;
use crate::time::{HOUR, MINUTE, SECOND};
use crate::violation::{CheckFailure, CheckResult, Invariant, Violation};
use crate::world::World;

/// Time in which all transfers end. It covers the longest backoff on both sides.
const SETTLED_WITHIN_MS: u64 = 2 * HOUR + 10 * MINUTE;
/// Time for which no report may be composed once the transfers have ended.
const SILENCE_MS: u64 = 10 * MINUTE;
/// Time for a report to arrive between reunited users.
const REPORT_MS: u64 = 15 * SECOND;

/// A file that both sides see.
struct Shared {
    name: String,
    /// The sender and the recipient, each with their item.
    sides: [(usize, Shown); 2],
    /// True if an event of the run can lose a report between the two.
    may_lack_report: bool,
}

impl Shared {
    fn lines(&self) -> [&FileLine; 2] {
        self.sides.each_ref().map(|(_, shown)| {
            shown.item.file.as_deref().expect("only items with a file are collected")
        })
    }

    fn is_delivery_cancelled(&self) -> bool {
        self.sides[0].1.item.message.delivery_state() == Some(DeliveryState::Cancelled)
    }

    /// Returns true if nothing more should move. A download survives the loss of a report.
    fn is_settled(&self) -> bool {
        let is_downloading =
            matches!(self.lines()[1].state, FileState::Waiting | FileState::Transferring);
        self.is_matching() || (self.may_lack_report && !is_downloading)
    }

    /// Returns true if each side's state explains the other's.
    fn is_matching(&self) -> bool {
        use FileState::{
            AtRelay, Available, Cancelled, Complete, Declined, Gone, Paused, Removed, Waiting,
        };
        let [sender, recipient] = self.lines();
        match (sender.state, recipient.state) {
            // Cancelling a message tells its recipient nothing, like deleting it.
            (Cancelled, _) if self.is_delivery_cancelled() => true,
            (Complete, Complete | Removed | Cancelled | Gone)
            | (Cancelled, Cancelled | Declined)
            | (Gone, Gone)
            | (Removed, Gone | Declined)
            | (Declined, Declined)
            | (Paused, Available | Paused | Waiting)
            | (AtRelay, Available) => true,
            (Waiting, Available) => sender.waiting_for == Some(FileWait::Recipient),
            (Waiting, Paused) => sender.waiting_for == Some(FileWait::PeerPaused),
            _ => false,
        }
    }

    /// Returns true if the file has arrived, or starting it on both sides cannot bring it.
    fn is_finished(&self) -> bool {
        let [sender, recipient] = self.lines();
        (sender.state, recipient.state) == (FileState::Complete, FileState::Complete)
            || (sender.stored_bytes == 0 && self.is_matching())
            || self.is_delivery_cancelled()
    }
}

impl World {
    /// Checks the file in an event.
    pub(in crate::world) fn check_file_event(&self, user: usize, event: &NodeEvent) -> CheckResult {
        match event {
            NodeEvent::MessageChanged { item, .. } => self.check_received(user, item),
            _ => Ok(()),
        }
    }

    /// Checks that a user's disk has the files that are shown as readable, and only files that are
    /// shown.
    // req: ATT-09, ATT-13
    pub(in crate::world::life::conversations) fn check_files_shown(
        &self,
        user: usize,
        texts: &[Shown],
    ) -> CheckResult {
        let mut stored: Vec<_> = self.devices[user].attachments.values().collect();
        for Shown { name, item } in texts {
            let (file, line) = match (self.life.model.messages[name].file, &item.file) {
                (Some(file), Some(line)) => (file, line),
                (Some(_), None) if item.message.text.is_some() => {
                    return Err(CheckFailure::new(
                        Invariant::NothingLost,
                        format!("{name} has no file"),
                    ));
                }
                _ => continue,
            };
            self.check_received(user, item)?;
            let is_kept = line.readable
                || !matches!(line.state, FileState::Removed | FileState::Declined)
                || item.message.direction == "out";
            let position = stored.iter().position(|pieces| pieces.file_id == file.id && is_kept);
            // A message that was replaced for a new identity has given up its pieces.
            let position = position.filter(|_| line.readable || line.state != FileState::Available);
            let synced = position.map_or(0, |position| stored.swap_remove(position).synced);
            if line.readable && synced < file.pieces {
                let seen = format!("{name} is readable, but only {synced} pieces are durable");
                return Err(CheckFailure::new(Invariant::Evidence, seen));
            }
        }
        // req: ATT-24
        let store = self.devices[user].core().map(|core| core.store());
        for name in store.into_iter().flat_map(|store| store.pending_files().expect("readable")) {
            let file = store.and_then(|store| store.file(name).expect("readable"));
            let offer = file.filter(|file| file.manifest.name.is_empty() && file.is_timed);
            stored.retain(|pieces| {
                offer
                    .as_ref()
                    .is_none_or(|offer| offer.manifest.contents.file_id() != pieces.file_id)
            });
        }
        let Some(left) = stored.first() else { return Ok(()) };
        let mut messages = self.life.model.messages.iter();
        let owner = messages.find(|(_, one)| one.file.is_some_and(|file| file.id == left.file_id));
        let seen =
            format!("the pieces of {} are still stored", owner.map_or("?", |(name, _)| name));
        Err(CheckFailure::new(Invariant::Erasure, seen))
    }

    /// Checks that the reunited users' transfers end in matching states, and that starting them
    /// again brings every file that its sender still has.
    pub(in crate::world::life) fn check_transfers(&mut self) -> Result<(), Violation> {
        if !self.transfers.is_active {
            return Ok(());
        }
        self.record_trace(format_args!("--- all disks have room"));
        self.transfers.is_calm = true;
        self.devices.iter_mut().for_each(|device| device.is_out_of_space = false);
        self.wait_for_files(Shared::is_settled, Invariant::Agreement)?;

        self.record_trace(format_args!("--- all files are started"));
        let stored = self.devices.iter_mut().flat_map(|device| device.attachments.values_mut());
        stored.for_each(|pieces| pieces.is_source_lost = false);
        // Each side refuses to start while the other has withdrawn or declined the file.
        for side in [0, 1, 0] {
            for file in self.shared_files()?.iter().filter(|file| !file.is_finished()) {
                let (user, shown) = &file.sides[side];
                self.request_for_file(*user, Request::StartFile { id: shown.id(), to: None })?;
            }
            self.run_until(self.now + REPORT_MS)?;
        }
        self.wait_for_files(Shared::is_finished, Invariant::Liveness)?;
        self.check_views_under_way()?;
        self.check_reports_end()
    }

    // req: ATT-14
    fn check_received(&self, user: usize, item: &TimelineItem) -> CheckResult {
        let model = &self.life.model;
        let (Some(line), Some(name)) = (&item.file, model.name_of(&item.message.message_id)) else {
            return Ok(());
        };
        let message = &model.messages[name];
        let is_received = match message.file {
            _ if message.to == user => true,
            Some(file) if file.pieces > 0 => {
                self.transfers.received.contains(&(message.to, file.id))
            }
            _ => self.life.texts[name].was_there || self.devices.iter().any(Device::is_thief),
        };
        if line.state == FileState::Complete && !is_received {
            let seen = format!("{name} is shown as complete, but its recipient never had it");
            return Err(CheckFailure::new(Invariant::Evidence, seen));
        }
        Ok(())
    }

    fn wait_for_files(
        &mut self,
        is_done: fn(&Shared) -> bool,
        invariant: Invariant,
    ) -> Result<(), Violation> {
        let since = self.now;
        while let Some(file) = self.shared_files()?.into_iter().find(|file| !is_done(file)) {
            let waited = self.now.since(since);
            if waited >= SETTLED_WITHIN_MS {
                let ([sender, recipient], name) = (file.lines().map(describe), &file.name);
                let seen = format!("{name} stays {sender} here, and {recipient} for its recipient");
                return Err(self.violation(file.sides[0].0, invariant, seen));
            }
            self.run_until(self.now + (waited / 2).clamp(5 * SECOND, 15 * MINUTE))?;
        }
        Ok(())
    }

    /// Checks that the nodes fall silent. A download whose sender has deleted the message may still
    /// have to ask once.
    fn check_reports_end(&mut self) -> Result<(), Violation> {
        let mut composed = 0;
        for _ in 0..3 {
            let before = self.transfers.reports;
            self.run_until(self.now + SILENCE_MS)?;
            composed = self.transfers.reports - before;
            if composed == 0 {
                return Ok(());
            }
        }
        let seen = format!("the reports do not end: {composed} in the last 10 minutes");
        Err(CheckFailure::new(Invariant::Bounded, seen).into_violation(self.now, None))
    }

    /// Returns the files that both sides see, except in pairs that have two conversations.
    fn shared_files(&mut self) -> Result<Vec<Shared>, Violation> {
        let users = 0..self.life.users.len();
        let shown = users.map(|user| self.files_shown(user)).collect::<Result<Vec<_>, _>>()?;
        let model = &self.life.model;
        let shared = model.messages.iter().filter_map(|(name, message)| {
            let side = |user: usize| {
                Some((user, shown[user].iter().find(|shown| shown.name == *name)?.clone()))
            };
            let sides = [side(message.from)?, side(message.to)?];
            // An inline file is complete with its receipt, which a wrong clock can lose.
            let may_lack_receipt = message.file?.pieces == 0 && model.had_wrong_clock();
            let may_lack_report = self.may_lose_reports([message.from, message.to]);
            (message.from != message.to && !model.is_split(name) && !may_lack_receipt)
                .then(|| Shared { name: name.clone(), sides, may_lack_report })
        });
        Ok(shared.collect())
    }

    /// Returns true if one of these users loses data, or stops writing to a contact.
    fn may_lose_reports(&self, users: [usize; 2]) -> bool {
        use LifeEvent::{
            Add, AddOldInvite, Block, Lost, LostThief, LostWrongCode, Remove, Restore, Stolen,
            StolenThief, Unblock,
        };
        self.plan.incidents.iter().any(|(_, incident)| {
            let Incident::Life(step) = incident else { return false };
            let is_lossy = match step.event {
                Event::Life(Block | Unblock | Remove | Add | AddOldInvite | Restore)
                | Event::Life(Stolen | StolenThief | Lost | LostThief | LostWrongCode) => true,
                event => event == Event::Action(Action::RemoveWithHistory),
            };
            is_lossy && users.contains(&step.actor)
        })
    }
}
