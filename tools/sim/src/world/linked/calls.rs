//! Runs the scenes and the histories of calls.
//!
//! `episodes` has what people do around one call, with the times that they expect, and `rows`
//! checks their chats afterwards. `scenes` are the scripts, and `history` draws one from a seed.

mod episodes;
pub(crate) mod history;
mod rows;
pub(crate) mod scenes;

use tortalk_api::protocol::{CallState, DirectConsent, Request};

use super::users::Kind;
use super::{ALICE, BOB, CAROL, Stage, Step, Watch};
use crate::Invariant;
use crate::linked::Timing;
use crate::relay::Relay;
use crate::rng::SimRng;
use crate::time::SECOND;
use crate::world::phones::Button;

/// The time between two looks at a call.
const GLANCE_MS: u64 = 50;
/// The first of the networks that have only one device.
const HOMES: usize = 10;
/// An onion service is dialled again after this time (TOR-49).
const TOR_SETUP_MS: u64 = 20 * SECOND;

/// The routes between the people.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Layout {
    Lan,
    /// One relay for all.
    #[default]
    Relay,
    /// A relay for each person, and a second one for Bob.
    Relays,
    /// One network and one relay.
    Both,
    /// Onion services and no relay.
    Tor,
    /// A relay and an onion service for each person. Alice has Safety on.
    Safety,
}

impl Layout {
    const ALL: [Self; 6] =
        [Self::Lan, Self::Relay, Self::Relays, Self::Both, Self::Tor, Self::Safety];

    const fn has_relays(self) -> bool {
        !matches!(self, Self::Lan | Self::Tor)
    }

    const fn has_lan(self) -> bool {
        matches!(self, Self::Lan | Self::Both)
    }

    const fn has_tor(self) -> bool {
        matches!(self, Self::Tor | Self::Safety)
    }
}

/// The people and their programs. Alice and Bob are contacts, and Carol is one of both.
#[derive(Debug, Clone, Default)]
struct Setting {
    layout: Layout,
    has_carol: bool,
    /// True if Carol's program is older than calls.
    is_carol_old: bool,
    /// The person of each linked device.
    linked: Vec<usize>,
    /// The relays that have no bridges.
    old_relays: Vec<usize>,
    /// True if Alice and Bob always allow each other direct links.
    allows_direct: bool,
}

/// A stage on which people call each other.
struct Callers<'a> {
    stage: &'a mut Stage,
    layout: Layout,
    /// The people who have changed their key, or blocked or removed somebody. What was under way
    /// to or from them need not arrive.
    disturbed: Vec<usize>,
    /// The calls that were placed in a chat with a timer.
    timed: Vec<usize>,
    has_timer: bool,
    /// The people who have a device with a wrong clock.
    wrong_clocks: Vec<usize>,
}

impl<'a> Callers<'a> {
    fn new(stage: &'a mut Stage, setting: &Setting) -> Step<Self> {
        let (layout, people) = (setting.layout, 2 + usize::from(setting.has_carol));
        stage.trace(format_args!("{setting:?}"));
        stage.world.enable_calls();
        stage.world.hears_linked_peers = true;
        stage.world.watch = Some(Watch::among(0..people + setting.linked.len()));
        let dice = |number| SimRng::branch(stage.seed, 500 + number as u64);
        stage.world.relays.extend((1..4).filter_map(|number| Relay::new(number, dice(number))));
        setting.old_relays.iter().for_each(|old| stage.world.relays[*old].has_bridges = false);
        stage.world.plan.latency_ms = match layout {
            Layout::Lan => (1, 5),
            Layout::Tor => (150, 350),
            _ => *stage.dice.pick(&[(5, 20), (30, 50), (70, 160)]),
        };
        let (disturbed, timed, wrong_clocks) = Default::default();
        let mut callers = Self { stage, layout, disturbed, timed, has_timer: false, wrong_clocks };
        (0..people).try_for_each(|person| callers.create_person(person, setting))?;
        callers.introduce(people)?;
        setting.linked.iter().try_for_each(|person| callers.link(*person))?;
        if layout == Layout::Safety {
            for device in callers.stage.devices_of(ALICE) {
                callers.stage.stop(device);
                callers.stage.world.set_safety(device, true);
            }
        }
        for (me, other) in
            [(ALICE, BOB), (BOB, ALICE)].into_iter().filter(|_| setting.allows_direct)
        {
            let (contact, consent) =
                (callers.stage.world.devices[other].identity(), DirectConsent::Always);
            callers.stage.world.set_consent(me, contact, consent);
            let who = contact.to_string();
            callers.stage.command(me, Request::SetDirectConsent { who, consent })?;
        }
        callers.calm()?;
        Ok(callers)
    }

    fn create_person(&mut self, person: usize, setting: &Setting) -> Step {
        self.stage.create_device(person, Kind::Computer)?;
        let world = &mut self.stage.world;
        let relays = match self.layout {
            Layout::Lan | Layout::Tor => vec![],
            Layout::Relay | Layout::Both => vec![0],
            Layout::Relays if person == BOB => vec![BOB, 3],
            Layout::Relays | Layout::Safety => vec![person],
        };
        let relays = relays.into_iter().map(|relay| world.relays[relay].address.clone()).collect();
        let device = &mut world.devices[person];
        device.set_relays(relays);
        device.place = Some(if self.layout.has_relays() { HOMES + person } else { 0 });
        (device.tor, device.direct.is_simulated) = (self.layout.has_tor(), true);
        device.takes_calls = !(person == CAROL && setting.is_carol_old);
        self.stage.identities.insert(world.identity_text(person), person);
        self.stage.start(person)
    }

    fn introduce(&mut self, people: usize) -> Step {
        self.stage.wait(4 * SECOND)?;
        for (a, b) in [(ALICE, BOB), (ALICE, CAROL), (BOB, CAROL)] {
            if b < people {
                self.stage.add(a, b, "")?;
                self.stage.add(b, a, "")?;
            }
        }
        self.stage.wait(8 * SECOND)
    }

    fn link(&mut self, person: usize) -> Step {
        let is_phone = self.layout == Layout::Relay && self.stage.dice.chance(500);
        self.stage.link(person, if is_phone { Kind::Phone } else { Kind::Computer })?;
        self.stage.wait(10 * SECOND)
    }

    fn home(&self, device: usize) -> usize {
        if self.layout.has_lan() { 0 } else { HOMES + device }
    }

    /// Returns all devices that their users have not given up.
    fn devices(&self) -> Vec<usize> {
        self.stage.people().into_iter().flat_map(|person| self.stage.devices_of(person)).collect()
    }

    /// Ends all calls and all faults, and waits until the routes are back.
    fn calm(&mut self) -> Step {
        self.stage.trace(format_args!("everybody is at home"));
        let mut was_calm = core::mem::take(&mut self.stage.world.partitions).is_empty();
        self.stage.world.on_topology_change();
        for device in self.devices() {
            let (home, world) = (Some(self.home(device)), &mut self.stage.world);
            was_calm &= world.devices[device].is_on() && world.devices[device].place == home;
            world.devices[device].crash = None;
            world.phones.without_microphone.remove(&device);
            world.move_device(device, home);
            world.ensure_running(device)?;
            world.attend(device, true);
        }
        for relay in 0..self.stage.world.relays.len() {
            was_calm &= self.stage.world.relays[relay].is_up;
            self.stage.world.switch_relay(relay, true);
        }
        self.stage.wait(if was_calm { SECOND } else { 5 * SECOND })?;
        self.until(65 * SECOND, "every call ends", |callers| {
            for device in 0..callers.stage.owners.len() {
                if callers.state(device).is_some() {
                    callers.stage.world.press(device, Button::HangUp);
                }
            }
            callers.stage.world.phones.are_idle()
        })?;
        self.stage.wait(if was_calm { 2 * SECOND } else { 30 * SECOND })
    }

    fn state(&self, device: usize) -> Option<CallState> {
        self.stage.world.call_state(device)
    }

    /// Returns a time that users allow: these seconds, and this many trips across the network.
    fn limit(&self, seconds: u64, trips: u64) -> u64 {
        let tor = if self.layout == Layout::Safety { 350 } else { 0 };
        seconds * SECOND + trips * (self.stage.world.plan.latency_ms.1 + tor)
    }

    /// Returns the time that it may take to find a route.
    fn route_limit(&self, seconds: u64) -> u64 {
        self.limit(seconds, 16) + if self.layout == Layout::Tor { TOR_SETUP_MS } else { 0 }
    }

    /// Waits for something, and fails if it is late.
    fn until(
        &mut self,
        limit_ms: u64,
        what: &'static str,
        mut is_so: impl FnMut(&mut Self) -> bool,
    ) -> Step {
        let start = self.stage.world.now;
        while !is_so(self) {
            if self.stage.world.now.since(start) > limit_ms {
                let states = Vec::from_iter(self.devices().into_iter().map(|it| self.state(it)));
                let seen = format!("{what}: not within {limit_ms} ms, with {states:?}");
                return Err(self.stage.world.violation(ALICE, Invariant::Prompt, seen));
            }
            self.stage.wait(GLANCE_MS)?;
        }
        let took_ms = self.stage.world.now.since(start);
        self.stage.timings.push(Timing { what, took_ms, limit_ms });
        Ok(())
    }
}
