//! The states of one call (spec/calls.md, section 4).

use core::time::Duration;

use tortalk_api::protocol::{CallOutcome, CallResult, CallRoute, CallState};
use tortalk_model::limits::calls::CALL_RING_MAX;
use tortalk_model::{IdentityKey, MessageId, MonoMillis};

use crate::keys::{Join, OfferSecret};
use crate::leg::Leg;
use crate::packet::{Packet, State};
use crate::paths::{Network, Paths};
use crate::sound::{Frame, Sound};
use crate::{Action, Reach, Report, Route, Setup, Side, Status};

/// Each pair has the time without a packet that ends a state, without Tor and with it.
const JOINING_MAX: [Duration; 2] = [Duration::from_secs(10), Duration::from_secs(30)];
const RINGING_SILENCE_MAX: [Duration; 2] = [Duration::from_secs(5), Duration::from_secs(15)];
/// A device that has joined and is silent for this long has stopped ringing, and cannot join again.
const CALLING_SILENCE_MAX: [Duration; 2] = [Duration::from_secs(15), Duration::from_secs(30)];
const TALKING_SILENCE_MAX: [Duration; 2] = [Duration::from_secs(30), Duration::from_secs(60)];
/// The silence that the user is told of, and the interval at which a new link is then sought.
const RECONNECTING_AFTER: Duration = Duration::from_secs(2);
/// A link that has just closed may be replaced at once.
const HOPELESS_MAX: Duration = Duration::from_secs(1);
/// The other side cannot cause reports faster than this.
const REPORT_INTERVAL: Duration = Duration::from_millis(50);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Phase {
    /// The caller waits for an answer.
    Calling,
    /// The callee waits for the caller's first packet.
    Joining,
    /// The caller is there, and the switchboard has yet to decide if the call rings.
    Live,
    /// The callee's device cannot ring, and waits to hear if another one answers.
    Unable,
    Ringing,
    /// The callee waits for the caller to confirm that this device has the call.
    Answered,
    Talking,
    Ended(CallResult),
}

/// A call from its offer until its last ending has been sent.
pub(crate) struct Call {
    pub(crate) number: u64,
    pub(crate) message: MessageId,
    pub(crate) person: IdentityKey,
    pub(crate) phase: Phase,
    pub(crate) is_shown: bool,
    /// True on the caller whose call gives way if both call at once.
    pub(crate) yields: bool,
    /// The client that has called or answered.
    pub(crate) owner: Option<u64>,
    pub(crate) is_muted: bool,
    pub(crate) legs: Vec<Leg>,
    pub(crate) sound: Option<Sound>,
    offer: Option<Box<OfferSecret>>,
    uses_tor: bool,
    started_at: MonoMillis,
    /// The outcome of a call that nobody answers, by the most that is known.
    unanswered: CallOutcome,
    next_redial: MonoMillis,
    reported: Option<(Status, MonoMillis)>,
}

impl Call {
    pub(crate) fn place(setup: &Setup, offer: Box<OfferSecret>, network: &mut Network) -> Self {
        let mut call = Self::new(setup, Phase::Calling, network.now);
        (call.offer, call.is_shown) = (Some(offer), true);
        call.update(&setup.reach, network);
        call
    }

    pub(crate) fn join(setup: &Setup, join: Join, now: MonoMillis) -> Self {
        let mut call = Self::new(setup, Phase::Joining, now);
        call.legs.extend(setup.reach.peers.first().map(|peer| {
            let paths = Paths::new(Side::Callee, (join.token, join.device), peer, now);
            Leg::new(paths, Some((join.bytes, join.session)))
        }));
        call
    }

    const fn new(setup: &Setup, phase: Phase, now: MonoMillis) -> Self {
        Self {
            number: setup.number,
            message: setup.message,
            person: setup.person,
            phase,
            is_shown: false,
            yields: false,
            owner: None,
            is_muted: false,
            legs: Vec::new(),
            sound: None,
            offer: None,
            uses_tor: setup.reach.uses_tor,
            started_at: now,
            unanswered: CallOutcome::NotReached,
            next_redial: now,
            reported: None,
        }
    }

    pub(crate) const fn has_ended(&self) -> bool {
        matches!(self.phase, Phase::Ended(_))
    }

    /// Returns the leg with the other side, once there is only one.
    pub(crate) fn leg(&self) -> Option<&Leg> {
        self.legs.iter().find(|leg| !leg.has_ended())
    }

    /// Returns true if the other side has not been heard for two seconds.
    pub(crate) fn is_silent(&self, now: MonoMillis) -> bool {
        self.leg().is_none_or(|leg| leg.paths.silence(now) >= RECONNECTING_AFTER)
    }

    pub(crate) fn update(&mut self, reach: &Reach, network: &mut Network) {
        self.uses_tor = reach.uses_tor;
        for leg in &mut self.legs {
            match reach.peers.iter().find(|peer| peer.device == leg.paths.device) {
                Some(peer) => leg.paths.update(peer, network),
                // req: CAL-13
                None => leg.end(State::HungUp, network.now),
            }
        }
        let Some(offer) = self.offer.as_ref().filter(|_| self.phase == Phase::Calling) else {
            return;
        };
        for peer in &reach.peers {
            if self.legs.iter().all(|leg| leg.paths.device != peer.device) {
                let meeting = (offer.offer().token(), peer.device);
                self.legs
                    .push(Leg::new(Paths::new(Side::Caller, meeting, peer, network.now), None));
            }
        }
    }

    /// Ends the call, unless it has ended, and tells every device that is still in it.
    pub(crate) fn end(&mut self, ending: State, outcome: CallOutcome, now: MonoMillis) {
        if self.has_ended() {
            return;
        }
        let heard_at = self.leg().and_then(|leg| leg.paths.heard_at);
        let until = heard_at.filter(|_| outcome == CallOutcome::Lost).unwrap_or(now);
        let seconds = self.sound.take().map(|sound| until.since(sound.since).as_secs().max(1));
        self.phase = Phase::Ended(CallResult::new(outcome, seconds.unwrap_or(0) as u32));
        self.legs.iter_mut().for_each(|leg| leg.end(ending, now));
    }

    /// Ends the call as the user does.
    pub(crate) fn hang_up(&mut self, now: MonoMillis) {
        match self.phase {
            Phase::Ringing => self.end(State::Declined, CallOutcome::Declined, now),
            Phase::Calling | Phase::Answered => {
                self.end(State::HungUp, CallOutcome::Cancelled, now)
            }
            _ => self.give_up(CallOutcome::Answered, now),
        }
    }

    /// Ends the call for a reason other than the user's. `talked` applies if the two have talked.
    pub(crate) fn give_up(&mut self, talked: CallOutcome, now: MonoMillis) {
        let outcome = match self.phase {
            Phase::Calling => self.unanswered,
            Phase::Talking => talked,
            _ => CallOutcome::Missed,
        };
        self.end(State::HungUp, outcome, now);
    }

    pub(crate) fn record(&mut self, frames: &[Frame], now: MonoMillis) {
        // req: CAL-07
        if let Some(sound) = &mut self.sound {
            sound.record(frames, now);
        }
    }

    pub(crate) fn receive(&mut self, route: Route, bytes: &[u8], network: &Network) {
        let owns = |leg: &Leg| leg.paths.routes(network).contains(&route);
        let Some(at) = self.legs.iter().position(owns) else { return };
        let (leg, now) = (&mut self.legs[at], network.now);
        let packet = leg.receive(route, bytes, self.offer.as_deref(), network);
        let Some(packet) = packet.filter(|_| !leg.has_ended()) else { return };
        // req: CAL-11
        let is_waiting = (self.phase, packet.state) == (Phase::Calling, State::Unavailable);
        if packet.state.is_ending() && !is_waiting {
            leg.end(State::HungUp, now);
        }
        match (self.phase, packet.state) {
            (Phase::Calling, State::Ringing) => self.unanswered = CallOutcome::NoAnswer,
            (Phase::Calling | Phase::Answered, State::Talking) => {
                // req: CAL-10
                for (_, other) in self.legs.iter_mut().enumerate().filter(|(it, _)| *it != at) {
                    other.end(State::Elsewhere, now);
                }
                (self.phase, self.sound) = (Phase::Talking, Some(Sound::new(now)));
            }
            (Phase::Calling, State::Declined) => {
                self.end(State::Elsewhere, CallOutcome::Declined, now)
            }
            (Phase::Calling, State::Busy) => self.end(State::HungUp, CallOutcome::Busy, now),
            (Phase::Calling, State::Unavailable) if self.unanswered != CallOutcome::NoAnswer => {
                self.unanswered = CallOutcome::Unavailable;
            }
            (Phase::Calling | Phase::Talking, _) => {}
            (_, State::Elsewhere) => self.end(State::HungUp, CallOutcome::Elsewhere, now),
            (_, State::Crossed) => self.end(State::HungUp, CallOutcome::Crossed, now),
            // req: CAL-09
            (Phase::Joining, state) if !state.is_ending() => self.phase = Phase::Live,
            _ => {}
        }
        if let Some(sound) = self.sound.as_mut().filter(|_| packet.state == State::Talking) {
            sound.receive(&packet);
        }
    }

    /// Ends the call if its time is up, or if no device is left.
    pub(crate) fn expire(&mut self, network: &Network) {
        let now = network.now;
        if self.phase == Phase::Calling {
            self.review_unreached(network);
        }
        let is_silent_for =
            |limits| self.leg().is_some_and(|leg| self.is_overdue(leg, limits, now));
        let is_unanswered = now.since(self.started_at) >= CALL_RING_MAX;
        let is_over = match self.phase {
            Phase::Calling => {
                let is_lost =
                    |leg: &Leg| leg.hopeless_since.is_some_and(|at| now.since(at) >= HOPELESS_MAX);
                let is_out = |leg: &Leg| {
                    leg.has_ended()
                        || leg.theirs == Some(State::Unavailable)
                        || leg.is_joined() && self.is_overdue(leg, CALLING_SILENCE_MAX, now)
                };
                is_unanswered || self.legs.iter().all(|leg| is_out(leg) || is_lost(leg))
            }
            Phase::Joining => is_silent_for(JOINING_MAX),
            Phase::Live | Phase::Unable | Phase::Ringing => {
                is_unanswered || is_silent_for(RINGING_SILENCE_MAX)
            }
            Phase::Answered | Phase::Talking if is_silent_for(TALKING_SILENCE_MAX) => {
                return self.end(State::HungUp, CallOutcome::Lost, now);
            }
            _ => false,
        };
        if is_over || self.leg().is_none() {
            self.give_up(CallOutcome::Answered, now);
        }
    }

    /// Sends what is due on every leg, and closes the bridges of those that are over.
    pub(crate) fn transmit(&mut self, network: &mut Network) {
        let (now, flags) = (network.now, self.own_flags(network.now));
        let state = match self.phase {
            Phase::Unable => State::Unavailable,
            Phase::Ringing => State::Ringing,
            Phase::Answered | Phase::Talking => State::Talking,
            _ => State::Waiting,
        };
        for leg in &mut self.legs {
            if let Some(sound) = self.sound.as_mut().filter(|_| !leg.has_ended()) {
                // req: CAL-07
                if self.is_muted {
                    sound.silence();
                }
                let count = if leg.paths.kind() == Some(CallRoute::Tor) { 3 } else { 1 };
                while let Some(packet) = sound.next_packet(count, flags, now) {
                    leg.send(packet, network);
                }
            } else if !leg.is_over(now) || leg.theirs.is_some() && !leg.has_sent_ending() {
                leg.signal(state, flags, network);
            }
            if leg.is_over(now) { leg.paths.close(network) } else { leg.paths.maintain(network) }
        }
        let silent = self.leg().filter(|_| state == State::Talking && self.is_silent(now));
        if let Some(device) = silent.map(|leg| leg.paths.device).filter(|_| now >= self.next_redial)
        {
            self.next_redial = now + RECONNECTING_AFTER;
            network.actions.push(Action::Report(Report::Silent(device)));
        }
    }

    /// Tells the engine of a change that the user sees, and of the end.
    pub(crate) fn report(&mut self, network: &mut Network) {
        let (now, status) = (network.now, self.status(network.now));
        let is_due = match &self.reported {
            Some((last, _)) if last.result.is_some() => false,
            _ if status.result.is_some() => true,
            Some((last, _)) if self.is_shown && last.number != status.number => true,
            Some((last, at)) => {
                self.is_shown && *last != status && now.since(*at) >= REPORT_INTERVAL
            }
            None => self.is_shown,
        };
        if is_due {
            self.reported = Some((status.clone(), now));
            network.actions.push(Action::Report(Report::Status(status)));
        }
    }

    pub(crate) fn is_over(&self, now: MonoMillis) -> bool {
        self.has_ended() && self.legs.iter().all(|leg| leg.is_over(now))
    }

    fn status(&self, now: MonoMillis) -> Status {
        let mut heard = self.legs.iter().filter(|leg| {
            !leg.has_ended() && leg.is_joined() && !self.is_overdue(leg, RINGING_SILENCE_MAX, now)
        });
        let ringing = heard.find(|leg| leg.theirs == Some(State::Ringing));
        let (state, leg) = match self.phase {
            Phase::Calling if ringing.is_some() => (CallState::Ringing, ringing),
            Phase::Calling => (CallState::Calling, None),
            Phase::Joining | Phase::Live | Phase::Unable | Phase::Ringing => {
                (CallState::Incoming, self.leg())
            }
            Phase::Answered => (CallState::Connecting, self.leg()),
            Phase::Talking if self.is_silent(now) => (CallState::Reconnecting, None),
            Phase::Talking => (CallState::Talking, self.leg()),
            Phase::Ended(_) => (CallState::Ended, None),
        };
        let their_flags =
            leg.filter(|_| self.sound.is_some()).map_or(0, |leg| leg.paths.their_flags);
        Status {
            number: self.number,
            message: self.message,
            person: self.person,
            device: self.leg().filter(|_| self.sound.is_some()).map(|leg| leg.paths.device),
            is_shown: self.is_shown,
            state,
            route: leg.and_then(|leg| leg.paths.kind()),
            own_flags: self.own_flags(now),
            their_flags: their_flags & (Packet::MUTED | Packet::NO_MICROPHONE),
            talks_since: self.sound.as_ref().map(|sound| sound.since),
            result: if let Phase::Ended(result) = self.phase { Some(result) } else { None },
        }
    }

    fn own_flags(&self, now: MonoMillis) -> u8 {
        let lacks_microphone = self.sound.as_ref().is_some_and(|sound| sound.lacks_microphone(now));
        (u8::from(self.is_muted) * Packet::MUTED)
            | (u8::from(lacks_microphone) * Packet::NO_MICROPHONE)
    }

    fn is_overdue(&self, leg: &Leg, limits: [Duration; 2], now: MonoMillis) -> bool {
        let is_slow = self.uses_tor || leg.paths.kind() == Some(CallRoute::Tor);
        leg.paths.silence(now) >= limits[usize::from(is_slow)]
    }

    /// Notes the devices that nothing can reach, so that the user need not wait for them.
    fn review_unreached(&mut self, network: &Network) {
        for leg in &mut self.legs {
            let is_hopeless = !leg.is_joined() && leg.paths.is_hopeless(network);
            leg.hopeless_since = is_hopeless.then(|| leg.hopeless_since.unwrap_or(network.now));
        }
        let lacks_bridges = |leg: &Leg| leg.hopeless_since.is_some() && leg.paths.lacks_bridges();
        if matches!(self.unanswered, CallOutcome::NotReached | CallOutcome::NoBridge) {
            self.unanswered = match self.legs.iter().any(lacks_bridges) {
                true => CallOutcome::NoBridge,
                false => CallOutcome::NotReached,
            };
        }
    }
}
