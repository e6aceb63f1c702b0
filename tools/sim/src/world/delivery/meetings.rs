//! The times and places at which users are online.

use core::ops::Range;

use tortalk_model::InstanceId;
use tortalk_model::entropy::Entropy as _;

use super::record::Hops;
use super::{OWNER, Step, Trial};
use crate::delivery::{Chat, Route, Situation};
use crate::time::{DAY, HOUR, MINUTE, SECOND};
use crate::world::uplinks::usual_terms;

/// The time within which a possible hop must be made, on a network without delay.
const HOP_MS: u64 = 10 * SECOND;
/// The round trips that connecting, authenticating and fetching a key may add.
const ROUND_TRIPS: u64 = 10;
/// A dial that comes before the other's onion service is up is repeated after this time (TOR-49).
const TOR_SETUP_MS: u64 = 20 * SECOND;
/// An uplink asks a relay for new envelopes at this interval, and reviews that once a minute.
const POLL_MS: u64 = 11 * MINUTE;
/// Time for a computer to write its pool to the stick.
const STICK_MS: u64 = SECOND;
/// The rounds in which nothing can move, after which the users look for advice.
const IDLE_ROUNDS_MAX: usize = 3;
/// More rounds than any story needs.
const ROUNDS_MAX: usize = 24;
/// The pauses between the rounds in which a late item is waited for. They span the timed retries.
const PATIENCE: [u64; 9] = [0, 0, 0, 2 * HOUR, 0, 0, DAY, 0, 0];
/// Time in which the dials of a stopped program fail, so that the next one does not hear of them.
const RESTART_MS: u64 = 4 * SECOND;
/// The first of the networks that have only one user.
const HOMES: usize = 10;

impl Trial {
    pub(super) const fn users(&self) -> Range<usize> {
        0..self.people
    }

    /// Stops everybody, and puts them where the route needs them.
    pub(super) fn switch_route(&mut self, route: Option<Route>) -> Step {
        self.trace(format_args!("the route is {}", route.map_or("gone", Route::name)));
        self.stop_all()?;
        self.route = route;
        self.record.lose_stored(|_| true);
        for user in self.users() {
            let place = if route == Some(Route::Lan) { 0 } else { HOMES + user };
            // A stick needs no network.
            let device = &mut self.world.devices[user];
            device.place = device.place.and(Some(place));
        }
        if matches!(route, Some(Route::Strangers | Route::Courier)) {
            (0..=self.carrier_of(1)).for_each(|device| self.world.switch_pool(device, Some(1024)));
        }
        if route == Some(Route::Uplink) {
            self.open_uplink();
        }
        Ok(())
    }

    /// Lets the carrier share its internet with the users who have none, or else cuts one off.
    fn open_uplink(&mut self) {
        if self.users().all(|user| !self.world.devices[user].lacks_internet) {
            let user = match (self.cell.situation, self.cell.chat) {
                // Errands fetch no requests, so the one who is cut off has to ask.
                (Situation::FirstContact, Chat::Private) => OWNER,
                (Situation::FirstContact, Chat::Group) => 1 + self.dice.index(self.people - 1),
                _ => self.dice.index(self.people),
            };
            self.trace(format_args!("n{user} loses the internet"));
            self.world.devices[user].lacks_internet = true;
        }
        for user in self.users() {
            self.world.use_neighbours(user, self.world.devices[user].lacks_internet);
        }
        (0..self.world.relays.len()).for_each(|relay| self.world.switch_relay(relay, true));
        self.world.share_internet(self.carrier(), Some(usual_terms()));
    }

    /// Holds rounds until everything has arrived. Returns false if the route cannot bring it.
    pub(super) fn settle(&mut self) -> Step<bool> {
        let mut idle = 0;
        for _ in 0..ROUNDS_MAX {
            if self.is_settled() || idle == IDLE_ROUNDS_MAX {
                break;
            }
            idle = if self.hold_round(Self::is_settled)? { 0 } else { idle + 1 };
        }
        Ok(self.is_settled())
    }

    pub(super) fn is_settled(&self) -> bool {
        self.record.pending().next().is_none() && self.intents.iter().all(Vec::is_empty)
    }

    /// Holds rounds over more than a day, until `is_done`. Returns false if it never is.
    pub(super) fn wait_patiently(&mut self, is_done: impl Fn(&Self) -> bool) -> Step<bool> {
        self.is_timed = false;
        for pause in PATIENCE {
            if is_done(self) {
                break;
            }
            if pause > 0 {
                self.stop_all()?;
                self.wait(pause)?;
            }
            self.hold_round(&is_done)?;
        }
        Ok(is_done(self))
    }

    /// Opens each hop of the route once, or until `is_done`. Returns true if anything could move.
    pub(super) fn hold_round(&mut self, is_done: impl Fn(&Self) -> bool) -> Step<bool> {
        let mut has_moved = false;
        for present in self.plan_round() {
            has_moved |= self.meet(&present)?;
            if is_done(self) {
                break;
            }
        }
        Ok(has_moved)
    }

    /// Holds some of a round's meetings, so that items are under way afterwards.
    pub(super) fn begin_round(&mut self) -> Step {
        let mut meetings = self.plan_round();
        meetings.truncate(self.dice.index(meetings.len() + 1));
        meetings.iter().try_for_each(|present| self.meet(present).map(drop))
    }

    fn plan_round(&mut self) -> Vec<Vec<usize>> {
        let all = Vec::from_iter(self.users().filter(|user| self.absent != Some(*user)));
        let mut alone = Vec::from_iter(all.iter().map(|user| vec![*user]));
        self.dice.shuffle(&mut alone);
        match self.route {
            Some(Route::Friends | Route::Strangers | Route::Stick) => alone,
            Some(Route::Uplink | Route::Courier) => alone,
            _ if !self.variation.is_apart => vec![all],
            Some(Route::Relay) | None => alone,
            Some(Route::Lan | Route::Tor) => {
                let mut pairs = Vec::from_iter(self.users().skip(1).map(|user| vec![OWNER, user]));
                // No member passes a confirmation on, so in the end everybody meets everybody.
                let first = |user: usize| if self.is_timed { user - 1 } else { 1 };
                for user in self.users().skip(2) {
                    pairs.extend((first(user)..user).map(|other| vec![other, user]));
                }
                self.dice.shuffle(&mut pairs);
                alone.retain(|one| !self.intents[one[0]].is_empty());
                [alone, pairs].concat()
            }
        }
    }

    /// Lets these users act and exchange what they can. Returns true if anything could move.
    pub(super) fn meet(&mut self, present: &[usize]) -> Step<bool> {
        self.trace(format_args!("meeting of {present:?}"));
        let (hops, mut has_moved) = (self.hops_among(present), false);
        self.gather(present)?;
        for step in 0.. {
            let has_acted = self.act(present)?;
            let goes_on = !self.variation.is_brief && self.record.clone().advance(&hops);
            // An item that is overdue could move indefinitely.
            if step > 0 && !has_acted && !(goes_on && (self.is_timed || step < 2)) {
                break;
            }
            if has_acted && self.variation.is_brief && self.dice.chance(500) {
                // The command ends before its work is done.
                let ms = self.dice.between(0..=2 * SECOND);
                self.wait(ms)?;
                self.stop_all()?;
                self.gather(present)?;
            }
            if self.route == Some(Route::Stick) {
                present.iter().try_for_each(|user| self.world.use_stick(*user))?;
            }
            self.bring_courier(present)?;
            // An earlier remedy may have opened another way beside the stick.
            if self.route != Some(Route::Stick) || !self.is_timed {
                self.wait(self.hop_ms() + if self.needs_uplink(present) { POLL_MS } else { 0 })?;
            }
            self.bring_courier(present)?;
            for user in self.users() {
                if self.world.devices[user].is_on() {
                    self.look(user)?;
                }
            }
            has_moved |= self.record.advance(&hops) || has_acted;
            self.compare(present)?;
        }
        if self.variation.is_apart || self.variation.is_brief {
            self.stop_all()?;
            let pause = *self.dice.pick(&[0, 3 * MINUTE, 40 * MINUTE]);
            self.wait(pause)?;
        }
        Ok(has_moved)
    }

    /// Starts the programs of a meeting, and brings the carrier.
    fn gather(&mut self, present: &[usize]) -> Step {
        if matches!(self.route, Some(Route::Friends | Route::Strangers | Route::Courier))
            || self.needs_uplink(present)
        {
            self.move_to(self.carrier_of(present[0]), HOMES + present[0]);
            self.start(self.carrier_of(present[0]))?;
        }
        let stay_on = !self.variation.is_apart && !self.variation.is_brief && self.absent.is_none();
        for user in self.users().filter(|user| stay_on || present.contains(user)) {
            self.start(user)?;
        }
        Ok(())
    }

    fn needs_uplink(&self, present: &[usize]) -> bool {
        self.route == Some(Route::Uplink) && self.world.devices[present[0]].lacks_internet
    }

    /// Puts the stick into the stranger's computer. The users never see it.
    fn bring_courier(&mut self, present: &[usize]) -> Step {
        if self.route == Some(Route::Courier) {
            self.world.use_stick(self.carrier_of(present[0]))?;
            self.wait(STICK_MS)?;
        }
        Ok(())
    }

    fn hops_among(&self, present: &[usize]) -> Hops {
        let mut hops = Hops::default();
        let pairs = present.iter().flat_map(|a| present.iter().map(move |b| (*a, *b)));
        match self.route {
            Some(Route::Lan) => hops.direct.extend(pairs.filter(|(a, b)| a != b)),
            Some(Route::Tor) => hops.direct.extend(pairs.filter(|p| self.acquainted.contains(p))),
            Some(_) => hops.at_store.extend(present),
            None => {}
        }
        hops
    }

    pub(super) fn hop_ms(&self) -> u64 {
        let setup = if self.route == Some(Route::Tor) { TOR_SETUP_MS } else { 0 };
        HOP_MS + setup + ROUND_TRIPS * 2 * self.world.plan.latency_ms.1
    }

    fn move_to(&mut self, device: usize, place: usize) {
        if self.world.devices[device].place != Some(place) {
            let instance_id = InstanceId::from_bytes(self.dice.bytes());
            self.world.devices[device].report_move(instance_id);
            self.world.move_device(device, Some(place));
        }
    }

    pub(super) fn wait(&mut self, ms: u64) -> Step {
        Ok(self.world.run_until(self.world.now + ms)?)
    }

    pub(super) fn start(&mut self, device: usize) -> Step {
        Ok(self.world.ensure_running(device)?)
    }

    pub(super) fn stop(&mut self, device: usize) -> Step {
        if self.world.devices[device].is_on() {
            if device < self.people {
                self.look(device)?;
            }
            self.world.stop_node(device);
        }
        Ok(())
    }

    pub(super) fn stop_all(&mut self) -> Step {
        (0..self.world.plan.people.len()).try_for_each(|device| self.stop(device))?;
        self.wait(RESTART_MS)
    }
}
