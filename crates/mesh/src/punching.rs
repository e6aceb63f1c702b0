//! Direct links through NATs (spec/nat.md): `consent` and the user's commands, the exchange of
//! `signals`, and the `review` that applies timers and changed conditions before each commit.
//!
//! Only the consent is stored. Signals and addresses stay in memory, so that a restart cannot send
//! an address under a consent that has ended.

mod consent;
mod review;
mod signals;

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_keys::card::{Card, CardKind};
use tortalk_model::limits::FEATURE_NAT;
use tortalk_model::limits::nat::{OWN_REQUESTS_MAX, PEER_REQUESTS_MAX, REQUEST_PERIOD};
use tortalk_model::nat::NatKind;
use tortalk_model::{IdentityKey, MonoMillis, SessionId, UnixMillis};
use tortalk_records::Consent;

use crate::links::Link;
use crate::mesh::Mesh;
use crate::punch_io::{DirectFailure, DirectObstacle, DirectState, DirectStatus, PunchAction};
use crate::rate_limit::TokenBucket;
use crate::ready::Event;
use crate::step::Step;
use crate::store_read::Read;

/// The state of NAT traversal.
#[derive(Default)]
pub(crate) struct Punching {
    is_allowed: bool,
    /// The contacts with whom anything has happened in this run.
    peers: BTreeMap<IdentityKey, Peer>,
}

/// The state of NAT traversal with one contact.
struct Peer {
    attempt: Option<Attempt>,
    failure: Option<DirectFailure>,
    own_nat: Option<NatKind>,
    their_nat: Option<NatKind>,
    /// Present while a large transfer is pending.
    demand: Option<Demand>,
    /// True from the user's refusal until their next choice. Meanwhile "always" acts as "ask".
    is_declined: bool,
    own_requests: TokenBucket,
    their_requests: TokenBucket,
    /// The status of the last event.
    reported: Option<DirectStatus>,
}

/// A large transfer's need for a link.
#[derive(Clone, Copy)]
struct Demand {
    /// The time of the next automatic attempt or prompt. `None` once that has been given.
    due: Option<MonoMillis>,
    /// The delay after the last automatic attempt.
    delay: Option<Duration>,
    is_suggested: bool,
}

#[derive(Clone, Copy)]
struct Attempt {
    session: SessionId,
    stage: Stage,
    since: MonoMillis,
    until: MonoMillis,
    /// The time of their latest signal, by their clock.
    heard: Option<UnixMillis>,
    /// True if a transfer started it, so that it ends with the transfer.
    is_automatic: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// Their request waits for the user.
    Asked,
    /// We have sent a request.
    Requested,
    /// We have answered their request.
    Ready,
    GatheringOffer,
    GatheringAnswer,
    Offered,
    Probing,
}

impl Stage {
    /// Returns true if the driver has a socket open.
    const fn is_running(self) -> bool {
        !matches!(self, Self::Asked | Self::Requested | Self::Ready)
    }
}

impl Default for Peer {
    fn default() -> Self {
        Self {
            attempt: None,
            failure: None,
            own_nat: None,
            their_nat: None,
            demand: None,
            is_declined: false,
            own_requests: TokenBucket::per(REQUEST_PERIOD, OWN_REQUESTS_MAX),
            their_requests: TokenBucket::per(REQUEST_PERIOD, PEER_REQUESTS_MAX),
            reported: None,
        }
    }
}

impl Punching {
    fn peer(&mut self, contact: &IdentityKey) -> &mut Peer {
        self.peers.entry(*contact).or_default()
    }

    fn attempt(&self, contact: &IdentityKey) -> Option<Attempt> {
        self.peers.get(contact)?.attempt
    }

    /// Returns true if an attempt with this identity has reached the point of a link.
    pub(crate) fn expects_link(&self, identity: &IdentityKey) -> bool {
        self.attempt(identity).is_some_and(|attempt| attempt.stage == Stage::Probing)
    }

    /// Returns the time of the next timeout or automatic attempt.
    pub(crate) fn deadline(&self) -> Option<MonoMillis> {
        let deadline = |peer: &Peer| match peer.attempt {
            Some(attempt) => Some(attempt.until),
            None => peer.demand?.due,
        };
        self.peers.values().filter_map(deadline).min()
    }
}

impl Mesh {
    /// Returns the value of the last [`crate::PunchInput::Allowed`].
    pub const fn is_punching_allowed(&self) -> bool {
        self.punching.is_allowed
    }

    /// Returns the contacts of the last [`crate::PunchInput::Wanted`], in order.
    pub fn wanted_direct_links(&self) -> impl Iterator<Item = IdentityKey> {
        let peers = self.punching.peers.iter();
        peers.filter(|(_, peer)| peer.demand.is_some()).map(|(contact, _)| *contact)
    }

    /// Returns the contacts whose state of direct links a rebuild of the state machine resets.
    pub fn active_direct_links(&self) -> impl Iterator<Item = IdentityKey> {
        self.punching.peers.keys().copied()
    }

    /// Returns the state of direct links with a contact.
    pub fn direct_status(&self, contact: &IdentityKey) -> DirectStatus {
        let (mut status, peer) = (DirectStatus::default(), self.punching.peers.get(contact));
        (status.consent, status.state) = (self.consent(contact), self.direct_state(contact, peer));
        (status.own_nat, status.their_nat) =
            peer.map_or((None, None), |peer| (peer.own_nat, peer.their_nat));
        // Every other signal ends with its attempt.
        status.is_withdrawing =
            self.punching.attempt(contact).is_none() && self.relays.has_unsent_signal(contact);
        status
    }

    fn direct_state(&self, contact: &IdentityKey, peer: Option<&Peer>) -> DirectState {
        let stage = peer.and_then(|peer| peer.attempt).map(|attempt| attempt.stage);
        match (stage, self.link_to(contact), self.direct_obstacle(contact)) {
            (Some(Stage::Asked), ..) => DirectState::Asked,
            (Some(Stage::Requested | Stage::Ready), ..) => DirectState::Waiting,
            (Some(_), ..) => DirectState::Connecting,
            (_, Some(link), _) if link.is_punched() => DirectState::Up,
            (_, Some(link), _) if !link.is_over_tor() => DirectState::Linked,
            (.., Some(obstacle)) => DirectState::Unavailable(obstacle),
            (_, Some(_), _) => DirectState::Linked,
            _ if peer.and_then(|peer| peer.demand).is_some_and(|demand| demand.is_suggested) => {
                DirectState::Suggested
            }
            _ => peer.and_then(|peer| peer.failure).map_or(DirectState::Idle, DirectState::Failed),
        }
    }

    fn consent(&self, contact: &IdentityKey) -> Consent {
        self.contact_book.get(contact).map(|known| known.consent).unwrap_or_default()
    }

    fn link_to(&self, contact: &IdentityKey) -> Option<&Link> {
        self.links.values().find(|link| link.peer.identity == *contact && !link.is_retired())
    }

    fn direct_obstacle(&self, contact: &IdentityKey) -> Option<DirectObstacle> {
        // req: NAT-02
        if !self.punching.is_allowed {
            return Some(DirectObstacle::Disabled);
        }
        let known = self.contact_book.get(contact);
        let known = known.filter(|_| self.contact_book.is_accepted(contact));
        let Some(card) = known.and_then(|known| known.card.as_ref()) else {
            return Some(DirectObstacle::NotAccepted);
        };
        // req: NAT-01
        if self.consent(contact) == Consent::Never {
            return Some(DirectObstacle::Never);
        }
        // req: NAT-05
        if !card.has_feature(FEATURE_NAT) {
            return Some(DirectObstacle::OldVersion);
        }
        let has_relay = |card: &Card| card.contact().is_some_and(|part| !part.relays.is_empty());
        if !self.contact_book.own_card(CardKind::Contact).is_some_and(has_relay) {
            return Some(DirectObstacle::NoOwnRelay);
        }
        (!has_relay(card)).then_some(DirectObstacle::NoPeerRelay)
    }

    /// Ends the attempt with a contact, if there is one. An unsent signal stays unsent.
    pub(crate) fn end_attempt<R: Read>(&mut self, step: &mut Step<'_, R>, contact: &IdentityKey) {
        let peer = self.punching.peers.get_mut(contact);
        let Some(attempt) = peer.and_then(|peer| peer.attempt.take()) else { return };
        self.relays.withdraw_signal(contact);
        if attempt.stage.is_running() {
            step.ready.events.push(Event::Punch(PunchAction::Stop(*contact)));
        }
    }

    fn fail_attempt<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        failure: DirectFailure,
    ) {
        self.end_attempt(step, contact);
        self.punching.peer(contact).failure = Some(failure);
    }
}
