//! The exchange between the caller and one device of the callee.

use core::time::Duration;

use tortalk_model::MonoMillis;
use tortalk_model::limits::calls::CALL_ENDING_TIME;

use crate::Route;
use crate::keys::OfferSecret;
use crate::packet::{Arrival, Packet, Session, State};
use crate::paths::{Network, Paths};

/// The interval of packets without sound.
const SIGNAL_INTERVAL: Duration = Duration::from_millis(200);
const JOIN_INTERVAL: Duration = Duration::from_secs(1);

/// One side of a leg.
pub(crate) struct Leg {
    pub(crate) paths: Paths,
    /// `None` on the caller until the join has arrived.
    session: Option<Session>,
    /// The callee's join until the caller has answered it, and the routes that it has gone on.
    join: Option<(Vec<u8>, Vec<Route>)>,
    /// The state in the other side's latest packet.
    pub(crate) theirs: Option<State>,
    /// Our ending, and the time until which it is repeated.
    ending: Option<(State, MonoMillis)>,
    /// The state in our latest packet.
    sent: Option<State>,
    next_send: MonoMillis,
    /// Since when the device cannot be reached at all.
    pub(crate) hopeless_since: Option<MonoMillis>,
}

impl Leg {
    /// Creates the callee's side if there is a join, and otherwise the caller's.
    pub(crate) fn new(paths: Paths, join: Option<(Vec<u8>, Session)>) -> Self {
        let (join, session) = join.map(|(bytes, session)| ((bytes, Vec::new()), session)).unzip();
        let (theirs, ending, sent, next_send, hopeless_since) = Default::default();
        Self { paths, session, join, theirs, ending, sent, next_send, hopeless_since }
    }

    pub(crate) const fn is_joined(&self) -> bool {
        self.session.is_some()
    }

    pub(crate) const fn has_ended(&self) -> bool {
        self.ending.is_some()
    }

    pub(crate) fn has_sent_ending(&self) -> bool {
        self.sent.is_some_and(State::is_ending)
    }

    /// Starts to repeat an ending, unless the leg has one.
    // req: CAL-11
    pub(crate) fn end(&mut self, state: State, now: MonoMillis) {
        self.ending.get_or_insert((state, now + CALL_ENDING_TIME));
    }

    /// Handles a message from one of this leg's routes. Returns a packet that is the latest.
    pub(crate) fn receive(
        &mut self,
        route: Route,
        bytes: &[u8],
        offer: Option<&OfferSecret>,
        network: &Network,
    ) -> Option<Packet> {
        // req: CAL-04
        let Some(session) = &mut self.session else {
            self.session = Some(offer?.accept(&self.paths.device, bytes)?);
            self.paths.on_heard(route, Arrival::Latest, network);
            return None;
        };
        let (packet, arrival) = session.open(bytes)?;
        self.paths.on_heard(route, arrival, network);
        // req: CAL-06
        if arrival != Arrival::Latest {
            return None;
        }
        self.join = None;
        // An ending is final.
        if !self.theirs.is_some_and(State::is_ending) {
            (self.theirs, self.paths.their_flags) = (Some(packet.state), packet.flags);
        }
        Some(packet)
    }

    /// Sends what is due in a state without sound.
    pub(crate) fn signal(&mut self, state: State, flags: u8, network: &mut Network) {
        let (now, state) = (network.now, self.ending.map_or(state, |(ending, _)| ending));
        if let Some((join, reached)) = &mut self.join {
            let routes = self.paths.routes(network);
            if now >= self.next_send || routes.iter().any(|route| !reached.contains(route)) {
                (*reached, self.next_send) = (routes, now + JOIN_INTERVAL);
                self.paths.send(join, network);
            }
        } else if self.is_joined() && (now >= self.next_send || self.sent != Some(state)) {
            self.send(Packet::new(state, flags), network);
        }
    }

    pub(crate) fn send(&mut self, mut packet: Packet, network: &mut Network) {
        packet.flags |= self.paths.flags(network.now);
        (self.sent, self.next_send) = (Some(packet.state), network.now + SIGNAL_INTERVAL);
        if let Some(bytes) = self.session.as_mut().and_then(|session| session.seal(&packet)) {
            self.paths.send(&bytes, network);
        }
    }

    /// Returns true once nothing more has to be sent.
    pub(crate) fn is_over(&self, now: MonoMillis) -> bool {
        // A caller who has never been heard is probably gone.
        let is_known = self.join.is_some() || self.theirs.is_some_and(State::is_ending);
        self.ending.is_some_and(|(_, until)| is_known || now >= until)
    }
}
