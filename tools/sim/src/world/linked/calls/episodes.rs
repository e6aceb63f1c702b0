//! People's actions around a call, and their expectations of it on a healthy route.

use tortalk_api::protocol::{CallOutcome, CallState, Request, RequestError};
use tortalk_model::InstanceId;
use tortalk_model::entropy::Entropy as _;

use super::{Callers, HOMES, Layout};
use crate::Invariant;
use crate::time::SECOND;
use crate::world::linked::Step;
use crate::world::phones::Button;

/// A network that is nobody's home.
const AWAY: usize = HOMES + 100;

/// The calling device, and the one that has answered.
pub(super) type Pair = [usize; 2];

/// The ways in which a device leaves a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    HangUp,
    ClientExits,
    NodeStops,
    Crash,
    Offline,
    Block,
    Remove,
    KeyChange,
    /// A main device hangs up instead.
    Unlink,
}

impl Callers<'_> {
    /// Calls a person. Returns the index of the call, or the refusal.
    pub(super) fn try_call(
        &mut self,
        device: usize,
        person: usize,
    ) -> Step<Result<usize, RequestError>> {
        let who = self.stage.world.identity_text(person);
        let result = self.stage.world.place_call(device, who)?;
        self.timed.extend(result.iter().filter(|_| self.has_timer));
        Ok(result)
    }

    pub(super) fn call(&mut self, device: usize, person: usize) -> Step<usize> {
        self.try_call(device, person)?.map_err(|error| {
            self.stage.world.violation(device, Invariant::Complete, format!("no call: {error}"))
        })
    }

    /// Calls, and expects every device with a client to ring. Returns the call and those devices.
    pub(super) fn ring(&mut self, device: usize, person: usize) -> Step<(usize, Vec<usize>)> {
        let (index, mut ringing) = (self.call(device, person)?, self.stage.running(&[person]));
        ringing.retain(|one| !self.stage.world.phones.unattended.contains(one));
        self.until(self.route_limit(2), "every device rings", |callers| {
            ringing.iter().all(|one| callers.state(*one) == Some(CallState::Incoming))
                && callers.state(device) == Some(CallState::Ringing)
        })?;
        Ok((index, ringing))
    }

    /// Answers on these devices at once, and expects one to talk and all others to stop.
    pub(super) fn answer(&mut self, index: usize, devices: &[usize]) -> Step<Pair> {
        let call = &self.stage.world.phones.calls[index];
        let (caller, rung) = (call.device, Vec::from_iter(call.rung.iter().copied()));
        devices.iter().for_each(|device| self.stage.world.press(*device, Button::Answer));
        let mut winner = caller;
        self.until(self.limit(1, 6), "one device talks, and the others stop", |callers| {
            let left = Vec::from_iter(rung.iter().filter(|one| callers.state(**one).is_some()));
            winner = left.first().map_or(caller, |one| **one);
            left.len() == 1 && callers.are_talking([caller, winner])
        })?;
        self.expect_sound([caller, winner], self.limit(1, 4))?;
        let missed = self.stage.world.phones.calls[index].missed_on.first().copied();
        self.stage.ensure(missed.is_none(), missed.unwrap_or(0), "an answered call was missed")?;
        Ok([caller, winner])
    }

    /// Calls, and answers on any device.
    pub(super) fn converse(&mut self, device: usize, person: usize) -> Step<Pair> {
        let (index, ringing) = self.ring(device, person)?;
        let callee = *self.stage.dice.pick(&ringing);
        self.answer(index, &[callee])
    }

    pub(super) fn are_talking(&self, pair: Pair) -> bool {
        pair.iter().all(|device| self.state(*device) == Some(CallState::Talking))
    }

    fn heard(&self, device: usize) -> u64 {
        self.stage.world.front_end(device).map_or(0, |front_end| front_end.heard)
    }

    /// Expects a fifth of a second of new sound in both directions.
    pub(super) fn expect_sound(&mut self, pair: Pair, limit_ms: u64) -> Step {
        let wanted = pair.map(|device| (device, self.heard(device) + 10));
        self.until(limit_ms, "both hear each other", |callers| {
            callers.are_talking(pair) && wanted.iter().all(|(one, n)| callers.heard(*one) >= *n)
        })
    }

    fn expect_detail(&mut self, device: usize, limit_ms: u64, id: &'static str) -> Step {
        self.until(limit_ms, id, |callers| {
            let view = callers.stage.world.front_end(device).and_then(|it| it.view.as_ref());
            view.and_then(|view| view.detail.as_ref()).is_some_and(|detail| detail.id == id)
        })
    }

    /// Mutes the first device or unplugs its microphone, which the other must be told.
    // req: CAL-07, CAL-08
    pub(super) fn fall_silent(&mut self, [quiet, other]: Pair, is_muted: bool) -> Step {
        let told = if is_muted {
            self.stage.world.press(quiet, Button::Mute(true));
            "view-call-peer-muted"
        } else {
            self.stage.world.phones.without_microphone.insert(quiet);
            "view-call-peer-no-microphone"
        };
        self.expect_detail(other, self.limit(2, 2), told)?;
        let sent = |it: &Self| it.stage.world.front_end(quiet).map_or(0, |it| it.sent_packets);
        let before = sent(self);
        self.stage.wait(600)?;
        self.stage.ensure(sent(self) >= before + 9, quiet, "the packets stop with the sound")?;
        self.stage.world.phones.without_microphone.remove(&quiet);
        self.stage.world.press(quiet, Button::Mute(false));
        self.expect_sound([quiet, other], self.limit(1, 4))
    }

    /// Gives the first device another network, or another address if that network is the route.
    pub(super) fn change_network(&mut self, pair: Pair) -> Step {
        self.stage.trace(format_args!("n{} changes its network", pair[0]));
        let (home, world) = (self.home(pair[0]), &mut self.stage.world);
        world.devices[pair[0]].report_move(InstanceId::from_bytes(self.stage.dice.bytes()));
        match self.layout {
            Layout::Lan => world.change_address(pair[0]),
            _ if world.devices[pair[0]].place == Some(home) => {
                world.move_device(pair[0], Some(AWAY + pair[0]));
            }
            _ => world.move_device(pair[0], Some(home)),
        }
        self.expect_recovery(pair)
    }

    pub(super) fn restart_relays(&mut self, pair: Pair) -> Step {
        self.stage.trace(format_args!("the relays restart"));
        let relays = 0..self.stage.world.relays.len();
        relays.clone().for_each(|relay| self.stage.world.switch_relay(relay, false));
        self.stage.wait(SECOND)?;
        relays.for_each(|relay| self.stage.world.switch_relay(relay, true));
        self.expect_recovery(pair)
    }

    fn expect_recovery(&mut self, pair: Pair) -> Step {
        // Sound that was on its way proves nothing.
        self.stage.wait(self.limit(0, 2) + 100)?;
        let seconds = if self.layout == Layout::Safety { 12 } else { 4 };
        self.expect_sound(pair, self.route_limit(seconds))
    }

    /// Lets the first device leave the call, and expects both to end it.
    pub(super) fn end(&mut self, pair: Pair, ending: Ending) -> Step {
        self.leave(pair[0], self.stage.owners[pair[1]], ending)?;
        let limit_ms = match ending {
            Ending::HangUp | Ending::ClientExits | Ending::NodeStops => self.limit(1, 2),
            // Otherwise the link closes first, and the other side is not told why.
            Ending::Block | Ending::Remove
                if matches!(self.layout, Layout::Relay | Layout::Relays) =>
            {
                self.limit(1, 2)
            }
            _ if self.layout.has_tor() => self.limit(61, 2),
            _ => self.limit(31, 2),
        };
        self.expect_end(&pair, limit_ms)
    }

    pub(super) fn expect_end(&mut self, devices: &[usize], limit_ms: u64) -> Step {
        self.until(limit_ms, "the call ends on every device", |callers| {
            devices.iter().all(|device| callers.state(*device).is_none())
        })
    }

    /// Expects the caller to be told this outcome.
    pub(super) fn expect_outcome(
        &mut self,
        device: usize,
        limit_ms: u64,
        outcome: CallOutcome,
    ) -> Step {
        self.expect_end(&[device], limit_ms)?;
        let last = self.stage.world.front_end(device).and_then(|it| it.last.as_ref());
        let told = last.filter(|view| view.status.is_some()).and_then(|view| view.result);
        let seen = format!("the call has ended as {told:?} instead of {outcome:?}");
        self.stage.ensure(told.is_some_and(|told| told.outcome == outcome), device, &seen)
    }

    pub(super) fn leave(&mut self, device: usize, other: usize, ending: Ending) -> Step {
        self.stage.trace(format_args!("n{device}: {ending:?}"));
        let (person, world) = (self.stage.owners[device], &mut self.stage.world);
        let who = world.identity_text(other);
        match ending {
            Ending::Unlink if device != person => {
                self.disturbed.push(person);
                self.stage.unlink(device)?;
            }
            Ending::HangUp | Ending::Unlink => world.press(device, Button::HangUp),
            Ending::ClientExits => world.press(device, Button::Exit),
            Ending::NodeStops => self.stage.stop(device),
            Ending::Crash if world.devices[device].is_on() => world.crash(device, 3 * SECOND),
            Ending::Crash => {}
            Ending::Offline => world.move_device(device, None),
            Ending::Block | Ending::Remove => {
                self.disturbed.push(person);
                let is_block = ending == Ending::Block;
                let request =
                    if is_block { Request::Block { who } } else { Request::Remove { who } };
                self.stage.command(device, request)?;
                self.stage.world.phones.refused.insert((device, other));
            }
            Ending::KeyChange => {
                self.disturbed.push(person);
                let code = self.stage.make_code(person)?;
                // Contacts must have the card that announces the code.
                self.stage.wait(self.route_limit(10))?;
                self.stage.change_key(person, &code)?;
            }
        }
        Ok(())
    }

    /// Lets a person call one who has blocked or removed them. Nothing may ring.
    pub(super) fn call_in_vain(&mut self, device: usize, person: usize) -> Step {
        self.calm()?;
        let refusing = self.stage.devices_of(person).into_iter();
        self.stage.world.phones.refused.extend(refusing.map(|it| (it, self.stage.owners[device])));
        // As with a text, the timer of an offer waits for its delivery (ACT-18).
        let who = self.stage.world.identity_text(person);
        if self.stage.world.place_call(device, who)?.is_ok() {
            self.expect_outcome(device, 61 * SECOND, CallOutcome::NotReached)?;
        }
        Ok(())
    }

    /// Lets both devices call the other's person, and expects exactly one conversation.
    // req: CAL-12
    pub(super) fn cross(&mut self, pair: Pair) -> Step {
        let gap = self.stage.dice.below(self.limit(0, 4));
        self.call(pair[0], self.stage.owners[pair[1]])?;
        self.stage.wait(gap)?;
        if self.try_call(pair[1], self.stage.owners[pair[0]])?.is_err() {
            // It already rings.
            self.stage.world.press(pair[1], Button::Answer);
        }
        self.expect_sound(pair, self.route_limit(4))?;
        let mut others = self.devices();
        others.retain(|device| !pair.contains(device));
        self.stage.wait(self.limit(0, 8))?;
        self.expect_end(&others, self.limit(1, 6))?;
        self.expect_sound(pair, self.limit(1, 4))
    }

    /// Leaves an offer for a person whose devices are away, and brings them back.
    pub(super) fn leave_stale_offer(&mut self, device: usize, person: usize) -> Step {
        let away = self.stage.devices_of(person);
        for one in &away {
            let ending = *self.stage.dice.pick(&[Ending::NodeStops, Ending::Offline]);
            self.leave(*one, self.stage.owners[device], ending)?;
        }
        if self.try_call(device, person)?.is_ok() {
            self.stage.wait(SECOND)?;
            self.stage.world.press(device, Button::HangUp);
        }
        let pause = *self.stage.dice.pick(&[5 * SECOND, 20 * SECOND, 300 * SECOND]);
        self.stage.wait(pause)?;
        for one in away {
            self.stage.world.move_device(one, Some(self.home(one)));
            self.stage.start(one)?;
        }
        Ok(())
    }

    pub(super) fn set_clock(&mut self, device: usize, offset_ms: i64) {
        self.stage.trace(format_args!("the clock of n{device} is off by {offset_ms} ms"));
        self.wrong_clocks.push(self.stage.owners[device]);
        let world = &mut self.stage.world;
        world.devices[device].clock.set(world.now, offset_ms);
        world.wake_soon(device);
    }

    pub(super) fn set_timer(&mut self, person: usize, other: usize, seconds: u32) -> Step {
        let who = self.stage.world.identity_text(other);
        self.stage.command(person, Request::SetTimer { who, seconds })?;
        self.has_timer = true;
        self.stage.wait(self.route_limit(5))
    }
}
