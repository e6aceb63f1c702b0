//! The exchange of signals (spec/nat.md, section 3).

use core::time::Duration;

use tortalk_model::limits::nat::{
    ATTEMPTS_MAX, OFFER_LIFE, READY_LIFE, REQUEST_AGE_MAX, REQUEST_LIFE,
};
use tortalk_model::nat::{Endpoint, NatKind, Signal, SignalKind, is_public};
use tortalk_model::{IdentityKey, MonoMillis, SessionId, UnixMillis, entropy};

use super::{Attempt, Stage};
use crate::mesh::Mesh;
use crate::punch_io::{DirectFailure, PunchAction};
use crate::ready::{CommandError, Event};
use crate::step::Step;
use crate::store_read::Read;

/// The time allowed for the driver's gathering, and for its probes with both handshakes.
const DRIVER_TIMEOUT: Duration = Duration::from_secs(30);

impl Mesh {
    /// Handles a signal from an accepted contact, which was sent at `sent_at` by their clock.
    pub(crate) fn on_signal<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        signal: &Signal,
        sent_at: UnixMillis,
    ) {
        // req: NAT-03
        if self.direct_obstacle(contact).is_some() {
            return;
        }
        if signal.kind == SignalKind::Request {
            return self.on_link_request(step, contact, signal.session, sent_at);
        }
        let Some(mut attempt) = self.punching.attempt(contact) else { return };
        // req: NAT-07
        if attempt.session != signal.session || step.now.mono >= attempt.until {
            return;
        }
        // req: NAT-30
        if signal.kind == withdrawal() {
            return match attempt.stage {
                Stage::Asked => self.end_attempt(step, contact),
                Stage::Ready => self.fail_attempt(step, contact, DirectFailure::NoAnswer),
                _ => {}
            };
        }
        let (contact, session) = (*contact, signal.session);
        let (stage, endpoint) = match (&signal.kind, attempt.stage) {
            (SignalKind::Ready, Stage::Requested) => (Stage::GatheringOffer, None),
            (SignalKind::Offer(offer), Stage::Ready) => (Stage::GatheringAnswer, Some(offer)),
            (SignalKind::Answer(answer), Stage::Offered) => (Stage::Probing, Some(answer)),
            // req: NAT-07
            _ => return,
        };
        let attempts = self.punching.peers.values().filter_map(|peer| peer.attempt);
        let running = attempts.filter(|other| other.stage.is_running()).count();
        // req: NAT-11
        if !attempt.stage.is_running() && running >= ATTEMPTS_MAX {
            return self.fail_attempt(step, &contact, DirectFailure::Busy);
        }
        let mut endpoint = endpoint.cloned();
        if let Some(endpoint) = &mut endpoint {
            // req: NAT-12
            endpoint.candidates.retain(is_public);
        }
        (attempt.stage, attempt.until) = (stage, step.now.mono + DRIVER_TIMEOUT);
        attempt.heard = attempt.heard.max(Some(sent_at));
        let peer = self.punching.peer(&contact);
        peer.attempt = Some(attempt);
        peer.their_nat = endpoint.as_ref().map(|endpoint| endpoint.nat);
        step.ready.events.push(Event::Punch(match endpoint {
            Some(answer) if stage == Stage::Probing => PunchAction::Answered { contact, answer },
            offer => PunchAction::Start { contact, session, offer },
        }));
    }

    fn on_link_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        session: SessionId,
        sent_at: UnixMillis,
    ) {
        let (now, current) = (step.now.mono, self.punching.attempt(contact));
        let current = current.filter(|attempt| now < attempt.until);
        let link_age = self.link_to(contact).map(|link| now.since(link.up_at));
        let age_max = link_age.map_or(REQUEST_AGE_MAX, |age| age.min(REQUEST_AGE_MAX));
        // req: NAT-08
        if sent_at.saturating_add(age_max) < self.their_now(contact, step.now) {
            return;
        }
        // req: NAT-08
        if current.is_some_and(|ours| ours.session == session || Some(sent_at) <= ours.heard) {
            return;
        }
        // req: NAT-11
        if !self.punching.peer(contact).their_requests.take(now) {
            return;
        }
        let agreed = current.filter(|ours| matches!(ours.stage, Stage::Requested | Stage::Ready));
        // Our request may have been lost, so it is repeated.
        // req: NAT-09
        if let Some(ours) = agreed
            && ours.stage == Stage::Requested
            && self.me() < *contact
        {
            return self.send_signal(step, contact, Signal::new(ours.session, SignalKind::Request));
        }
        let asked = Attempt {
            session,
            stage: Stage::Asked,
            since: now,
            until: now + REQUEST_LIFE,
            heard: Some(sent_at),
            is_automatic: false,
        };
        self.begin_attempt(step, contact, asked);
        // req: NAT-01
        if self.has_standing_consent(contact) {
            self.send_ready(step, contact, asked, now + READY_LIFE);
        } else if let Some(agreed) = agreed {
            // Further requests must not prolong a single consent.
            self.send_ready(step, contact, asked, agreed.until.min(now + READY_LIFE));
        }
    }

    /// Starts an attempt as the offerer.
    pub(super) fn request_link<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<(), CommandError> {
        let now = step.now.mono;
        // req: NAT-11
        if !self.punching.peer(contact).own_requests.take(now) {
            return Err(CommandError::TooManyAttempts);
        }
        let session = SessionId::from_bytes(entropy::array(&mut *self.entropy));
        let (stage, until) = (Stage::Requested, now + REQUEST_LIFE);
        let attempt =
            Attempt { session, stage, since: now, until, heard: None, is_automatic: true };
        self.begin_attempt(step, contact, attempt);
        self.send_signal(step, contact, Signal::new(session, SignalKind::Request));
        Ok(())
    }

    /// Ends the attempt with a contact, and takes our unanswered request off their screen.
    // req: NAT-29
    pub(super) fn abandon_attempt<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) {
        let request = self.punching.attempt(contact).filter(|ours| ours.stage == Stage::Requested);
        self.end_attempt(step, contact);
        if let Some(request) = request {
            self.send_signal(step, contact, Signal::new(request.session, withdrawal()));
        }
    }

    pub(super) fn send_ready<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        asked: Attempt,
        until: MonoMillis,
    ) {
        let ready = Attempt { stage: Stage::Ready, since: step.now.mono, until, ..asked };
        self.punching.peer(contact).attempt = Some(ready);
        self.send_signal(step, contact, Signal::new(asked.session, SignalKind::Ready));
    }

    /// Sends our endpoint as an offer or an answer.
    pub(super) fn on_gathered<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        session: SessionId,
        mut endpoint: Box<Endpoint>,
    ) {
        let attempt = self.punching.attempt(contact).filter(|ours| ours.session == session);
        let Some(attempt) = attempt else { return };
        // req: NAT-12
        endpoint.candidates.retain(is_public);
        let nat = endpoint.nat;
        let (stage, life, kind) = match attempt.stage {
            Stage::GatheringOffer => (Stage::Offered, OFFER_LIFE, SignalKind::Offer(endpoint)),
            Stage::GatheringAnswer => {
                (Stage::Probing, DRIVER_TIMEOUT, SignalKind::Answer(endpoint))
            }
            _ => return,
        };
        let peer = self.punching.peer(contact);
        peer.attempt = Some(Attempt { stage, until: step.now.mono + life, ..attempt });
        peer.own_nat = Some(nat);
        self.send_signal(step, contact, Signal::new(session, kind));
    }

    fn begin_attempt<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        attempt: Attempt,
    ) {
        self.end_attempt(step, contact);
        let peer = self.punching.peer(contact);
        (peer.attempt, peer.failure) = (Some(attempt), None);
        (peer.own_nat, peer.their_nat) = (None, None);
        if let Some(demand) = &mut peer.demand {
            demand.postpone(step.now.mono);
        }
    }

    /// Without a valid key the signal is lost, like any other, and the attempt times out.
    fn send_signal<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        signal: Signal,
    ) {
        if let Some(held) = self.seal_signal(step, contact, signal) {
            self.deposit_signal(held, step.now.mono);
        }
    }
}

/// An offerer sends no other Answer, and a node that does not know this one ignores it (NAT-07).
fn withdrawal() -> SignalKind {
    SignalKind::Answer(Box::new(Endpoint::new([0; 32], [0; 32], NatKind::UNKNOWN, Vec::new())))
}
