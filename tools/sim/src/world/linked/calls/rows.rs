//! Compares the rows of calls in the chats with what has really happened.

use std::collections::BTreeMap;

use tortalk_api::protocol::{CallOutcome, CallRow, ContentKind, Request, Response, TimelineItem};

use super::Callers;
use crate::Invariant;
use crate::time::SECOND;
use crate::world::linked::{ALICE, BOB, Step};
use crate::world::phones::{Call, Phones};

/// The time in which everything must arrive once all devices are online.
const CALM_S: u64 = 90;
/// The error that a shown length may have.
const LENGTH_ERROR_S: u64 = 4;

type Rows = BTreeMap<String, TimelineItem>;

impl Callers<'_> {
    /// Checks all chats once everybody is at home, and then lets timed rows run out.
    pub(super) fn finish(&mut self) -> Step {
        self.calm()?;
        let start = self.stage.world.now;
        while let Some((device, fault)) = self.find_fault()? {
            if self.stage.world.now.since(start) > CALM_S * SECOND {
                return Err(self.stage.world.violation(device, Invariant::Truth, fault));
            }
            self.stage.wait(10 * SECOND)?;
        }
        self.check_relays()?;
        self.check_expiry()
    }

    pub(super) fn rows(&mut self, device: usize) -> Step<Rows> {
        let (with, before, below, after, search) = Default::default();
        let request = Request::Timeline { with, before, below, after, limit: Some(500), search };
        let Response::Timeline { mut items } = self.stage.query(device, request)? else {
            return Ok(Rows::new());
        };
        items.retain(|item| item.kind == ContentKind::Call);
        Ok(items.into_iter().map(|item| (item.message.message_id.clone(), item)).collect())
    }

    fn find_fault(&mut self) -> Step<Option<(usize, String)>> {
        for person in self.stage.people() {
            let (main, devices) = (self.rows(person)?, self.stage.devices_of(person));
            // The device whose clock is ahead deletes a timed row early, and adds nothing to it.
            let deletes_early = devices.len() > 1 && self.wrong_clocks.contains(&person);
            for device in devices {
                let rows = if device == person { main.clone() } else { self.rows(device)? };
                let phones = &self.stage.world.phones;
                let calls = phones.calls.iter().enumerate();
                let own = calls.filter(|(_, call)| [call.caller, call.callee].contains(&person));
                if rows.len() > own.clone().count() {
                    return Ok(Some((device, "there are more rows than calls".to_owned())));
                }
                for (index, call) in own {
                    let id = call.offer.to_string();
                    let is_disturbed =
                        self.disturbed.iter().any(|one| [call.caller, call.callee].contains(one));
                    let is_partial = is_disturbed || deletes_early && self.timed.contains(&index);
                    let row = |rows: &Rows| rows.get(&id).and_then(|it| it.view().call.clone());
                    let fault = match (rows.get(&id), row(&rows)) {
                        (Some(item), Some(row)) if person == call.callee => {
                            judge_incoming(phones, call, item, &row, (is_disturbed, is_partial))
                        }
                        (_, Some(row)) => judge_outgoing(phones, call, &row, is_partial),
                        _ if self.timed.contains(&index) || is_disturbed => continue,
                        _ => Some("is not shown"),
                    };
                    let differs = row(&main).is_some_and(|main| Some(main) != row(&rows));
                    let difference = differs.then_some("differs on the main device");
                    if let Some(fault) = fault.or(difference) {
                        let result = row(&rows).and_then(|row| row.result);
                        return Ok(Some((device, format!("call {index} {fault}: {result:?}"))));
                    }
                }
            }
        }
        Ok(None)
    }

    // req: CAL-14
    fn check_relays(&self) -> Step {
        let world = &self.stage.world;
        world.phones.bridged_at.iter().try_for_each(|(device, relay)| {
            let callee = &self.stage.owners[*device];
            let is_theirs = world.devices[*callee].relays().contains(&world.relays[*relay].address);
            let seen = format!("a call to n{callee} connects to r{relay}, which is not theirs");
            self.stage.ensure(is_theirs, *callee, &seen)
        })
    }

    /// Lets Alice and Bob read their chat, whose rows must then disappear with its timer.
    fn check_expiry(&mut self) -> Step {
        if !self.has_timer {
            return Ok(());
        }
        let mut longest = 0;
        for device in self.stage.running(&[ALICE, BOB]) {
            for (id, item) in self.rows(device)? {
                longest = longest.max(item.timer_s.unwrap_or(0));
                if item.message.read == Some(false) {
                    self.stage.command(device, Request::MarkRead { id })?;
                }
            }
        }
        self.stage.wait(u64::from(longest + 1) * SECOND)?;
        for device in self.stage.running(&[ALICE, BOB]) {
            let (rows, calls) = (self.rows(device)?, &self.stage.world.phones.calls);
            let is_left = |call: &Call| {
                call.caller + call.callee == ALICE + BOB
                    && rows.contains_key(&call.offer.to_string())
            };
            if let Some(index) = self.timed.iter().find(|index| is_left(&calls[**index])) {
                let seen = format!("call {index} outlives the chat's timer");
                return Err(self.stage.world.violation(device, Invariant::Expiry, seen));
            }
        }
        Ok(())
    }
}

fn judge_outgoing(
    phones: &Phones,
    call: &Call,
    row: &CallRow,
    is_partial: bool,
) -> Option<&'static str> {
    let is_lost = call.crashed.contains(&call.device) || is_partial;
    let Some(result) = row.result else { return (!is_lost).then_some("has no outcome") };
    let is_true = match result.outcome {
        CallOutcome::Answered | CallOutcome::Lost => phones.is_wanted(call),
        _ if call.talked.contains_key(&call.device) => false,
        CallOutcome::Declined => !call.declined.is_empty(),
        CallOutcome::Cancelled => call.is_cancelled || call.has_met_another,
        CallOutcome::Busy => call.has_met_another,
        CallOutcome::NoAnswer => call.has_rung,
        CallOutcome::Crossed => phones.is_crossing(call),
        CallOutcome::NotReached | CallOutcome::Unavailable | CallOutcome::NoBridge => true,
        _ => false,
    };
    match () {
        () if row.missed || !is_true => Some("has a false outcome"),
        () => judge_length(call, call.device, row).filter(|_| !is_lost),
    }
}

fn judge_incoming(
    phones: &Phones,
    call: &Call,
    item: &TimelineItem,
    row: &CallRow,
    (is_disturbed, is_partial): (bool, bool),
) -> Option<&'static str> {
    let talker = call.talked.keys().copied().find(|device| *device != call.device);
    let has_declined = call.declined.iter().any(|device| !call.crashed.contains(device));
    let has_reacted = phones.is_wanted(call) || !call.declined.is_empty();
    let (outcome, notifies) = (row.result.map(|it| it.outcome), item.view().notifies);
    match outcome {
        // What an unlinked device knew may be lost with it.
        _ if is_disturbed && row.missed && talker != Some(call.callee) => None,
        _ if (talker.is_some() || has_declined) && (row.missed || notifies) => {
            Some("was answered or declined, but is shown as missed")
        }
        _ if !has_reacted && !row.missed => Some("was missed, but is not shown so"),
        _ if row.missed && item.message.read == Some(false) && !notifies => {
            Some("was missed without a notification")
        }
        Some(CallOutcome::Declined) if call.declined.is_empty() => Some("was not declined"),
        _ => talker
            .filter(|talker| !call.crashed.contains(talker) && !is_partial)
            .and_then(|talker| judge_length(call, talker, row)),
    }
}

/// The two have talked until the first of them left. A lost call may have fallen silent earlier.
fn judge_length(call: &Call, device: usize, row: &CallRow) -> Option<&'static str> {
    let (since, result) = (*call.talked.get(&device)?, row.result?);
    let ends = call.talked.keys().filter_map(|one| call.ended.get(one));
    let (least, most) = (ends.clone().min()?.since(since), ends.max()?.since(since));
    let least = if result.outcome == CallOutcome::Lost { 0 } else { least / SECOND };
    let range = least.saturating_sub(LENGTH_ERROR_S).max(1)..=most / SECOND + LENGTH_ERROR_S;
    (!range.contains(&result.seconds.into())).then_some("has a false length")
}
