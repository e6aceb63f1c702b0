//! Direct-first policy: an envelope whose recipient is linked goes only to that recipient at first.

use std::collections::{BTreeMap, VecDeque};

use tortalk_model::limits::DIRECT_FIRST;
use tortalk_model::{EnvelopeId, IdentityKey, MonoMillis};

use super::Links;
use crate::store_write::{HeldEnvelope, Purpose};

/// Start times of the direct-first periods of our envelopes.
#[derive(Default)]
pub(super) struct DirectFirst {
    since: BTreeMap<EnvelopeId, MonoMillis>,
    /// Periods in time order. An entry is stale unless it is also in `since`.
    queue: VecDeque<(MonoMillis, EnvelopeId)>,
    /// The devices that the user has just called, and the end of their exemption.
    called: (Vec<IdentityKey>, MonoMillis),
}

impl DirectFirst {
    fn start(&mut self, id: EnvelopeId, now: MonoMillis) {
        if self.since.insert(id, now) != Some(now) {
            self.queue.push_back((now, id));
        }
    }

    fn forget(&mut self, id: &EnvelopeId) {
        self.since.remove(id);
    }

    /// Removes expired periods. Returns true if there were any.
    fn wake(&mut self, now: MonoMillis) -> bool {
        let mut over = false;
        while let Some((since, id)) = self.queue.front().copied()
            && now >= since + DIRECT_FIRST
        {
            self.queue.pop_front();
            if self.since.get(&id) == Some(&since) {
                self.since.remove(&id);
                over = true;
            }
        }
        over
    }
}

impl Links {
    /// Returns true if a held envelope may be sent indirectly, through carriers or relays (CAR-15).
    pub(crate) fn may_send_indirectly(&self, held: &HeldEnvelope, now: MonoMillis) -> bool {
        held.purpose == Purpose::Carried
            || self.goes_direct_until(&held.envelope.id(), &held.contact, now).is_none()
    }

    /// Returns the current end of an envelope's direct-first period, or `None` if it is not in one.
    pub(crate) fn goes_direct_until(
        &self,
        id: &EnvelopeId,
        recipient: &IdentityKey,
        now: MonoMillis,
    ) -> Option<MonoMillis> {
        let links = self.values().filter(|link| link.peer.identity == *recipient);
        let ready = links.filter(|link| link.takes_envelopes()).filter_map(|link| link.ready_at);
        let ready = ready.min()?;
        let since = self.direct_first.since.get(id);
        let until = since.map_or(ready, |since| ready.max(*since)) + DIRECT_FIRST;
        (now < until).then_some(until)
    }

    /// Lets the offer of a call go to these devices' relays at once, unless they are near. A link
    /// through Tor or a NAT may be slow or dead.
    pub(crate) fn hurry_to(&mut self, devices: Vec<IdentityKey>, now: MonoMillis) {
        self.direct_first.called = (devices, now + DIRECT_FIRST);
    }

    /// Returns true if [`Self::hurry_to`] exempts this device now.
    pub(crate) fn is_hurried(&self, device: &IdentityKey, now: MonoMillis) -> bool {
        let (called, until) = &self.direct_first.called;
        let mut links = self.values().filter(|link| link.peer.identity == *device);
        now < *until && called.contains(device) && !links.any(|link| link.may_be_near())
    }

    /// Starts the direct-first period of one of our envelopes if its recipient is linked. Called
    /// when the envelope is created, handed over or stored by the recipient.
    pub(crate) fn direct_first(&mut self, held: &HeldEnvelope, now: MonoMillis) {
        let is_here = self.values().any(|link| link.peer.identity == held.contact);
        if is_here && held.purpose != Purpose::Carried {
            self.start_direct_first(held.envelope.id(), now);
        }
    }

    /// Starts the direct-first period of one of our envelopes whose recipient is known to be
    /// linked.
    pub(crate) fn start_direct_first(&mut self, id: EnvelopeId, now: MonoMillis) {
        self.direct_first.start(id, now);
    }

    /// Removes an envelope that is no longer held.
    pub(crate) fn forget_envelope(&mut self, id: &EnvelopeId) {
        self.direct_first.forget(id);
    }

    /// Returns true if a direct-first period has just ended.
    pub(crate) fn wake_direct_first(&mut self, now: MonoMillis) -> bool {
        let mut over = self.direct_first.wake(now);
        for link in self.values_mut() {
            if !link.direct_first_over && link.ready_at.is_some_and(|at| now >= at + DIRECT_FIRST) {
                link.direct_first_over = true;
                over = true;
            }
        }
        over
    }

    pub(crate) fn direct_first_deadline(&self) -> Option<MonoMillis> {
        let links = self.values().filter(|link| !link.direct_first_over);
        let links = links.filter_map(|link| link.ready_at);
        let envelope = self.direct_first.queue.front().map(|(since, _)| *since);
        links.chain(envelope).min().map(|since| since + DIRECT_FIRST)
    }
}
