//! All calls of a node, and the choice of the one that the user has.

mod requests;

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_api::protocol::{CallOutcome, CallRoute, RequestError, Response};
use tortalk_model::{IdentityKey, MonoMillis};

use crate::call::{Call, Phase};
use crate::packet::State;
use crate::paths::Network;
use crate::{BridgeFailure, BridgeId, Order, Output, Route};

/// The resolution of the timers of a call.
const TICK: Duration = Duration::from_millis(100);
/// A node fetches its messages before its first client can say that it takes calls.
const CLIENT_START_TIME: Duration = Duration::from_secs(5);
/// The offers that are joined at once. A relay has four bridges for a mailbox, and one is kept for
/// the call in progress.
const JOINING_MAX: usize = 3;
/// The same for one person. An old offer can arrive after the one that is live.
const JOINING_PER_PERSON_MAX: usize = 2;

/// The state machine of a node's calls. `R` is the reply channel of a request.
///
/// The driver calls [`Self::poll`] after any other method, and at [`Self::deadline`].
pub struct Switchboard<R> {
    network: Network,
    started_at: MonoMillis,
    /// Oldest first.
    calls: Vec<Call>,
    /// The clients that let calls ring.
    takers: BTreeSet<u64>,
    /// The request that waits for the sound of the call with this number, until this time.
    listener: Option<(R, u64, MonoMillis)>,
    /// The requests that wait until the call with this number is over.
    hang_ups: Vec<(R, u64)>,
    responses: Vec<(R, Result<Response, RequestError>)>,
}

impl<R> Switchboard<R> {
    /// Creates a switchboard without calls.
    pub fn new(now: MonoMillis) -> Self {
        let (network, calls, takers, listener, hang_ups, responses) = Default::default();
        Self { network, started_at: now, calls, takers, listener, hang_ups, responses }
    }

    /// Executes an order of the engine.
    pub fn order(&mut self, order: Order, now: MonoMillis) {
        self.network.now = now;
        match order {
            Order::Place(setup, offer, client, me) => {
                let mut call = Call::place(&setup, offer, &mut self.network);
                (call.owner, call.yields) = (Some(client), me > setup.person);
                // The engine had not heard of the current call yet.
                match self.current() {
                    Some(current) if current.phase != Phase::Ringing => call.hang_up(now),
                    Some(current) if current.person == call.person => {
                        core::mem::swap(&mut call.number, &mut current.number);
                        (current.phase, current.owner) = (Phase::Answered, call.owner);
                        call.end(State::Crossed, CallOutcome::Crossed, now);
                    }
                    Some(current) => current.end(State::Busy, CallOutcome::Missed, now),
                    None => {}
                }
                self.calls.push(call);
            }
            Order::Join(setup, join) => {
                self.make_room(JOINING_PER_PERSON_MAX, |call| call.person == setup.person);
                self.make_room(JOINING_MAX, |_| true);
                self.calls.push(Call::join(&setup, *join, now));
            }
            Order::Reach(message, reach) => {
                for call in self.calls.iter_mut().filter(|call| call.message == message) {
                    call.update(&reach, &mut self.network);
                }
            }
        }
    }

    /// Records a link to a peer. Its kind is local, direct or Tor.
    pub fn add_link(&mut self, link: u64, peer: IdentityKey, kind: CallRoute) {
        self.network.links.insert(link, (peer, kind));
    }

    /// Forgets a link that has closed.
    pub fn remove_link(&mut self, link: u64) {
        self.network.links.remove(&link);
    }

    /// Records that the relay has accepted a bridge. Its kind is relay or Tor.
    pub fn on_bridge_opened(&mut self, id: BridgeId, kind: CallRoute, now: MonoMillis) {
        let legs = self.calls.iter_mut().flat_map(|call| &mut call.legs);
        legs.for_each(|leg| leg.paths.on_bridge_opened(id, kind, now));
    }

    /// Records that a bridge has failed to open, or has closed.
    pub fn on_bridge_closed(&mut self, id: BridgeId, failure: BridgeFailure, now: MonoMillis) {
        let legs = self.calls.iter_mut().flat_map(|call| &mut call.legs);
        legs.for_each(|leg| leg.paths.on_bridge_closed(id, failure, now));
    }

    /// Handles a join or a packet. One that belongs to no call is ignored.
    pub fn receive(&mut self, route: Route, bytes: &[u8], now: MonoMillis) {
        self.network.now = now;
        self.calls.iter_mut().for_each(|call| call.receive(route, bytes, &self.network));
    }

    /// Forgets a client whose connection has closed, and ends its call.
    pub fn remove_client(&mut self, client: u64, now: MonoMillis) {
        self.takers.remove(&client);
        if let Some(call) = self.current().filter(|call| call.owner == Some(client)) {
            call.hang_up(now);
        }
    }

    /// Ends every call, because the node is about to stop.
    pub fn shut_down(&mut self, now: MonoMillis) {
        self.calls.iter_mut().for_each(|call| call.give_up(CallOutcome::Answered, now));
    }

    /// Returns the work that is due.
    pub fn poll(&mut self, now: MonoMillis) -> Output<R> {
        self.network.now = now;
        self.calls.iter_mut().for_each(|call| call.expire(&self.network));
        let has_takers = !self.takers.is_empty();
        if let Some(call) = self.current().filter(|it| it.phase == Phase::Ringing && !has_takers) {
            call.end(State::Unavailable, CallOutcome::Missed, now);
        }
        for at in (0..self.calls.len()).rev() {
            if self.calls[at].phase == Phase::Live && !self.calls[at].is_silent(now) {
                self.decide(at);
            }
        }
        // A client learns of the end of one call before the start of the next.
        for has_ended in [true, false] {
            for call in self.calls.iter_mut().filter(|call| call.has_ended() == has_ended) {
                call.transmit(&mut self.network);
                call.report(&mut self.network);
            }
        }
        self.calls.retain(|call| !call.is_over(now));
        self.answer_waiting_requests();
        let actions = core::mem::take(&mut self.network.actions);
        Output { actions, responses: core::mem::take(&mut self.responses) }
    }

    /// Returns the time of the next call to [`Self::poll`], or `None` if there is no call.
    pub fn deadline(&self) -> Option<MonoMillis> {
        let tick = self.network.now + TICK;
        let due =
            |call: &Call| call.sound.as_ref().map_or(tick, |sound| sound.next_filler.min(tick));
        self.calls.iter().map(due).min()
    }

    /// Returns the call that the user has.
    fn current(&mut self) -> Option<&mut Call> {
        self.calls.iter_mut().find(|call| call.is_shown && !call.has_ended())
    }

    /// Gives up the oldest of these offers if there is no room for another.
    fn make_room(&mut self, limit: usize, is_meant: impl Fn(&Call) -> bool) {
        let pending = self.calls.iter_mut().filter(|call| !call.is_shown && !call.has_ended());
        let mut pending = Vec::from_iter(pending.filter(|call| is_meant(call)));
        // One whose caller is known to be there goes last.
        pending.sort_by_key(|call| call.phase == Phase::Live);
        if pending.len() >= limit {
            pending[0].give_up(CallOutcome::Missed, self.network.now);
        }
    }

    /// Lets a call whose caller is there ring, refuses it, or leaves it waiting.
    // req: CAL-12
    fn decide(&mut self, at: usize) {
        let (now, has_takers) = (self.network.now, !self.takers.is_empty());
        let current = self.calls.iter().position(|call| call.is_shown && !call.has_ended());
        let Some([current, call]) =
            current.and_then(|it| self.calls.get_disjoint_mut([it, at]).ok())
        else {
            let call = &mut self.calls[at];
            if has_takers {
                (call.phase, call.is_shown) = (Phase::Ringing, true);
            } else if now.since(self.started_at) >= CLIENT_START_TIME {
                call.phase = Phase::Unable;
            }
            return;
        };
        let device = |call: &Call| call.leg().map(|leg| leg.paths.device);
        if current.phase == Phase::Calling && current.person == call.person {
            if current.yields {
                (call.owner, call.is_muted) = (current.owner, current.is_muted);
                core::mem::swap(&mut call.number, &mut current.number);
                (call.phase, call.is_shown, current.is_shown) = (Phase::Answered, true, false);
                current.end(State::Crossed, CallOutcome::Crossed, now);
            }
        } else if device(current) != device(call) {
            call.end(State::Busy, CallOutcome::Missed, now);
        } else if current.is_silent(now) {
            // The device has lost that call. Were it heard, this would be a crossed call.
            current.give_up(CallOutcome::Lost, now);
        }
    }
}
