//! A random history of calls among two or three people.

use tortalk_api::protocol::{CallOutcome, ErrorKind, Request};

use super::episodes::{Ending, Pair};
use super::{Callers, Layout, Setting};
use crate::plan::Incident;
use crate::time::{DAY, HOUR, MINUTE, SECOND};
use crate::world::linked::losses::CRASH_POINTS;
use crate::world::linked::{ALICE, BOB, CAROL, Stage, Step};
use crate::world::phones::Button;

const CLOCK_ERRORS_MS: [u64; 4] = [3 * MINUTE, 20 * MINUTE, 3 * HOUR, 2 * DAY];
const PAUSES_MS: [u64; 8] = [0, 0, 20, 100, 300, 600, SECOND, 3 * SECOND];
/// The endings after which the two are still contacts. The slow ones are rarer.
const ENDINGS: [Ending; 8] = [
    Ending::HangUp,
    Ending::HangUp,
    Ending::HangUp,
    Ending::HangUp,
    Ending::ClientExits,
    Ending::NodeStops,
    Ending::Crash,
    Ending::Offline,
];

pub(crate) fn play(stage: &mut Stage) -> Step {
    let dice = &mut stage.dice;
    let (layout, has_carol) = (*dice.pick(&Layout::ALL), dice.chance(250));
    let linked: [&[usize]; 8] = [&[], &[], &[], &[], &[], &[ALICE], &[BOB], &[ALICE, BOB]];
    let setting = Setting {
        layout,
        has_carol,
        is_carol_old: dice.chance(250),
        linked: dice.pick(&linked).to_vec(),
        // Bob has a second relay, and the local network needs none.
        old_relays: match layout {
            Layout::Relays if dice.chance(300) => vec![BOB],
            _ => vec![],
        },
        allows_direct: dice.chance(200),
    };
    let mut callers = Callers::new(stage, &setting)?;
    if callers.stage.dice.chance(150) {
        let seconds = *callers.stage.dice.pick(&[30, 300]);
        callers.set_timer(ALICE, BOB, seconds)?;
    }
    if callers.stage.dice.chance(200) {
        let (devices, dice) = (callers.devices(), &mut callers.stage.dice);
        let (device, error) = (*dice.pick(&devices), dice.pick(&CLOCK_ERRORS_MS).cast_signed());
        let offset_ms = if dice.chance(500) { error } else { -error };
        callers.set_clock(device, offset_ms);
        callers.stage.wait(10 * SECOND)?;
    }
    for _ in 0..callers.stage.dice.between(1..=3) {
        let pair = callers.pick_pair();
        let other = callers.stage.owners[pair[1]];
        match callers.stage.dice.below(10) {
            0..3 => callers.play_conversation(pair[0], other, &setting)?,
            3 => callers.play_unanswered(pair[0], other)?,
            4 => callers.cross(pair)?,
            5 => {
                callers.leave_stale_offer(pair[0], other)?;
                callers.stage.wait(callers.route_limit(3))?;
                callers.cross(pair)?;
            }
            _ => callers.play_disorder()?,
        }
        callers.calm()?;
    }
    if callers.stage.dice.chance(200) {
        callers.play_parting()?;
    }
    callers.finish()
}

impl Callers<'_> {
    /// Returns a device of Alice and one of Bob, in either order.
    fn pick_pair(&mut self) -> Pair {
        let mut pair = [ALICE, BOB].map(|person| {
            let devices = self.stage.devices_of(person);
            *self.stage.dice.pick(&devices)
        });
        self.stage.dice.shuffle(&mut pair);
        pair
    }

    fn play_conversation(&mut self, device: usize, person: usize, setting: &Setting) -> Step {
        let (index, mut ringing) = self.ring(device, person)?;
        self.stage.dice.shuffle(&mut ringing);
        ringing.truncate(1 + self.stage.dice.index(2));
        let mut pair = self.answer(index, &ringing)?;
        for _ in 0..self.stage.dice.below(3) {
            self.stage.dice.shuffle(&mut pair);
            match self.stage.dice.below(6) {
                0 => self.fall_silent(pair, true)?,
                1 => self.fall_silent(pair, false)?,
                2 if self.layout.has_relays() => self.restart_relays(pair)?,
                3 if setting.has_carol => self.interrupt(pair, setting)?,
                _ => self.change_network(pair)?,
            }
        }
        self.stage.dice.shuffle(&mut pair);
        let ending = *self.stage.dice.pick(&ENDINGS);
        self.end(pair, ending)
    }

    /// Lets Carol call one of two who talk.
    fn interrupt(&mut self, pair: Pair, setting: &Setting) -> Step {
        if setting.is_carol_old {
            let kind = self.try_call(pair[0], CAROL)?.err().map(|error| error.kind);
            let is_told = kind == Some(ErrorKind::NoCallSupport);
            return self.stage.ensure(is_told, pair[0], "an old program can be called");
        }
        self.call(CAROL, self.stage.owners[pair[0]])?;
        self.expect_outcome(CAROL, self.route_limit(5), CallOutcome::Busy)?;
        self.expect_sound(pair, self.limit(1, 4))
    }

    fn play_unanswered(&mut self, device: usize, person: usize) -> Step {
        let (devices, choice) = (self.stage.devices_of(person), self.stage.dice.below(8));
        if choice < 2 {
            devices.iter().for_each(|one| self.stage.world.attend(*one, false));
            self.call(device, person)?;
            return self.expect_outcome(device, self.route_limit(2), CallOutcome::Unavailable);
        }
        self.ring(device, person)?;
        let (presser, limit_ms, outcome) = match choice {
            2..5 => (Some(*self.stage.dice.pick(&devices)), 0, CallOutcome::Declined),
            5..7 => (Some(device), 0, CallOutcome::Cancelled),
            _ => (None, 60 * SECOND, CallOutcome::NoAnswer),
        };
        presser.into_iter().for_each(|one| self.stage.world.press(one, Button::HangUp));
        self.expect_outcome(device, limit_ms + self.limit(1, 2), outcome)?;
        self.expect_end(&devices, self.limit(1, 2))
    }

    /// Lets anything happen at any time. Only the checks that always apply are left.
    fn play_disorder(&mut self) -> Step {
        for step in 0..self.stage.dice.between(4..=14) {
            let (devices, people) = (self.devices(), self.stage.people());
            let (dice, world) = (&mut self.stage.dice, &mut self.stage.world);
            let (device, person) = (*dice.pick(&devices), *dice.pick(&people));
            match dice.below(20) {
                choice if choice < 5 || step == 0 => {
                    if person != self.stage.owners[device] {
                        self.try_call(device, person).map(drop)?;
                    }
                }
                5..9 => devices.iter().for_each(|one| world.press(*one, Button::Answer)),
                9 | 10 => world.press(device, Button::HangUp),
                11 => world.press(device, Button::Mute(dice.chance(600))),
                12 => world.attend(device, dice.chance(300)),
                13 => world.change_address(device),
                14 => world.cut(dice.next(), 0),
                15 => world.switch_relay(dice.index(2), dice.chance(400)),
                16 => {
                    let (point, one) = (*dice.pick(&CRASH_POINTS), &mut world.devices[device]);
                    // A start is expected to succeed.
                    one.crash = one.is_on().then_some((point, SECOND));
                }
                17 => {
                    let home = Some(self.home(device));
                    self.stage.world.move_device(device, home);
                    self.stage.start(device)?;
                }
                18 if self.layout.has_lan() => {
                    let (to, stands) = (*dice.pick(&devices), world.partitions.is_empty());
                    world.partitions.clear();
                    world.incident(Incident::Partition { from: device, to, stands })?;
                }
                _ => {
                    let ending = *dice.pick(&ENDINGS[4..]);
                    self.leave(device, person, ending)?;
                }
            }
            let pause = *self.stage.dice.pick(&PAUSES_MS);
            self.stage.wait(pause)?;
        }
        // Dead links and the backoffs of relays run out.
        self.calm()?;
        self.stage.wait(2 * MINUTE)
    }

    /// Ends a call by blocking, removing, unlinking or a key change.
    fn play_parting(&mut self) -> Step {
        let [device, other] = self.pick_pair();
        let mut pair = self.converse(device, self.stage.owners[other])?;
        self.stage.dice.shuffle(&mut pair);
        let [person, other] = pair.map(|device| self.stage.owners[device]);
        let endings = [Ending::Block, Ending::Remove, Ending::KeyChange, Ending::Unlink];
        let ending = *self.stage.dice.pick(&endings);
        self.end(pair, ending)?;
        if matches!(ending, Ending::Block | Ending::Remove) {
            self.call_in_vain(pair[1], person)?;
        }
        if ending == Ending::Block {
            let who = self.stage.world.identity_text(other);
            self.stage.command(person, Request::Unblock { who })?;
            self.stage.world.phones.refused.clear();
        }
        if ending != Ending::Remove {
            self.calm()?;
            self.stage.wait(2 * MINUTE)?;
            self.converse(other, person)?;
        }
        Ok(())
    }
}
