//! Timeouts, automatic attempts, and the reaction to changed conditions.

use core::time::Duration;

use tortalk_model::{Backoff, IdentityKey, MonoMillis};

use super::{Demand, Stage};
use crate::mesh::Mesh;
use crate::punch_io::{DirectFailure, DirectObstacle, PunchInput};
use crate::ready::Event;
use crate::step::Step;
use crate::store_read::Read;

/// Local discovery gets this long to find the contact before a transfer starts an attempt.
const DISCOVERY_GRACE: Duration = Duration::from_secs(2);
/// The delays between the attempts that one transfer starts.
const RETRY: Backoff = Backoff::new(Duration::from_secs(60), Duration::from_secs(3600));

impl Demand {
    /// Records that an attempt has begun.
    pub(super) fn postpone(&mut self, now: MonoMillis) {
        let delay = *self.delay.insert(RETRY.after(self.delay));
        (self.due, self.is_suggested) = (Some(now + delay), false);
    }
}

impl Mesh {
    pub(crate) fn on_punch_input<R: Read>(&mut self, step: &mut Step<'_, R>, input: PunchInput) {
        match input {
            PunchInput::Allowed(is_allowed) => {
                self.punching.is_allowed = is_allowed;
                self.review_punching(step);
            }
            PunchInput::Wanted(contacts) => {
                for (contact, peer) in &mut self.punching.peers {
                    peer.demand.take_if(|_| !contacts.contains(contact));
                }
                let due = Some(step.now.mono + DISCOVERY_GRACE);
                for contact in &contacts {
                    let peer = self.punching.peer(contact);
                    if peer.demand.is_none() {
                        peer.demand = Some(Demand { due, delay: None, is_suggested: false });
                        // An earlier failure must not suppress the suggestion for a new transfer.
                        peer.failure = None;
                    }
                }
            }
            // req: NAT-24
            PunchInput::NetworkChanged => {
                self.end_all_attempts(step);
                for contact in self.active_direct_links().collect::<Vec<_>>() {
                    self.close_punched_links(step, &contact);
                }
            }
            PunchInput::Gathered { contact, session, endpoint } => {
                self.on_gathered(step, &contact, session, endpoint);
            }
            PunchInput::Failed { contact, session } => {
                if self.punching.attempt(&contact).is_some_and(|ours| ours.session == session) {
                    self.fail_attempt(step, &contact, DirectFailure::NoPath);
                }
            }
        }
    }

    /// Ends the attempt with a peer who is now linked in any way.
    pub(crate) fn on_peer_linked<R: Read>(&mut self, step: &mut Step<'_, R>, peer: &IdentityKey) {
        self.end_attempt(step, peer);
        if let Some(peer) = self.punching.peers.get_mut(peer) {
            peer.failure = None;
        }
    }

    /// Lets a pending transfer replace a link that has closed.
    pub(crate) fn on_peer_unlinked(&mut self, peer: &IdentityKey, now: MonoMillis) {
        let peer = self.punching.peers.get_mut(peer).filter(|peer| !peer.is_declined);
        if let Some(demand) = peer.and_then(|peer| peer.demand.as_mut()) {
            demand.due = demand.due.max(Some(now + DISCOVERY_GRACE));
        }
    }

    /// Ends all attempts, because a consent on one network does not cover the address on another.
    pub(crate) fn end_all_attempts<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for contact in self.punching.peers.keys().copied().collect::<Vec<_>>() {
            if self.punching.attempt(&contact).is_some_and(|ours| ours.stage != Stage::Asked) {
                self.abandon_attempt(step, &contact);
            }
        }
    }

    /// Brings each contact's state up to date and reports changes. It precedes the deposits of the
    /// same commit, so that a signal is withdrawn in time.
    pub(crate) fn review_punching<R: Read>(&mut self, step: &mut Step<'_, R>) {
        for contact in self.punching.peers.keys().copied().collect::<Vec<_>>() {
            let obstacle = self.direct_obstacle(&contact);
            self.review_attempt(step, &contact, obstacle);
            self.review_demand(step, &contact, obstacle);
            let status = Some(self.direct_status(&contact));
            let peer = self.punching.peer(&contact);
            let is_changed = core::mem::replace(&mut peer.reported, status) != status;
            if self.contact_book.get(&contact).is_some() {
                step.ready.events.extend(is_changed.then_some(Event::DirectChanged { contact }));
            } else if self.punching.peer(&contact).demand.is_none() {
                self.punching.peers.remove(&contact);
            }
        }
    }

    fn review_attempt<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        obstacle: Option<DirectObstacle>,
    ) {
        // req: NAT-01, NAT-02, NAT-03
        if obstacle.is_some() {
            self.end_attempt(step, contact);
        }
        // Only the user's own setting still lets a withdrawal out.
        if obstacle.is_some_and(|obstacle| obstacle != DirectObstacle::Never) {
            self.relays.withdraw_signal(contact);
        }
        // req: NAT-18
        if matches!(obstacle, Some(DirectObstacle::Disabled | DirectObstacle::Never)) {
            self.close_punched_links(step, contact);
        }
        let peer = self.punching.peer(contact);
        let Some(attempt) = peer.attempt else { return };
        let is_needless = attempt.is_automatic && peer.demand.is_none();
        match attempt.stage {
            Stage::Requested if is_needless => self.abandon_attempt(step, contact),
            _ if step.now.mono < attempt.until => {}
            Stage::Asked => self.end_attempt(step, contact),
            Stage::Requested | Stage::Ready | Stage::Offered => {
                self.fail_attempt(step, contact, DirectFailure::NoAnswer);
            }
            Stage::GatheringOffer | Stage::GatheringAnswer | Stage::Probing => {
                self.fail_attempt(step, contact, DirectFailure::NoPath);
            }
        }
    }

    fn review_demand<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        obstacle: Option<DirectObstacle>,
    ) {
        let now = step.now.mono;
        let is_linked = self.link_to(contact).is_some();
        let is_standing = self.has_standing_consent(contact);
        let peer = self.punching.peer(contact);
        let (Some(demand), None) = (&mut peer.demand, peer.attempt) else { return };
        if demand.due.is_none_or(|due| now < due) {
            return;
        }
        if is_linked {
            (demand.due, demand.is_suggested) = (None, false);
        } else if obstacle.is_some() {
            // An obstacle can end in many ways, which polling covers.
            (demand.due, demand.is_suggested) = (Some(now + RETRY.nth(0)), false);
        } else if !is_standing {
            // After a failure, the user sees its cause instead of the same question.
            (demand.due, demand.is_suggested) = (None, peer.failure.is_none());
        } else {
            demand.due = Some(now + RETRY.nth(0));
            let _rate_limited = self.request_link(step, contact);
        }
    }
}
