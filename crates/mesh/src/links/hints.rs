//! Dialling in response to hints about a peer's address.

use core::net::SocketAddr;

use tortalk_model::{InstanceId, MonoMillis};

use super::{Link, Links};
use crate::input::Visibility;
use crate::mesh::Mesh;
use crate::ready::{Audience, Dial};
use crate::step::Step;
use crate::store_read::Read;

mod acquaintances;
mod postponed;

pub(crate) use acquaintances::AcquaintanceCache;
pub(crate) use postponed::Postponed;

/// The source of an address to dial.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AddressSource {
    /// An unauthenticated hint from the network.
    Hint,
    /// Entered by the user.
    User,
    /// A contact has answered there before.
    Memory,
}

impl Links {
    /// Returns the non-Tor link to this instance. A Tor link is no reason to skip a faster local
    /// one.
    fn local_link(&self, instance_id: InstanceId) -> Option<&Link> {
        let mut links = self.values().filter(|link| !link.is_over_tor());
        links.find(|link| link.peer.instance_id == instance_id)
    }

    /// Returns true if the instance that was last heard or reached at this address is linked.
    fn is_linked_at(&self, address: SocketAddr) -> bool {
        let known = [self.dials.last_responder(&address), self.dials.last_heard(&address)];
        known.into_iter().flatten().any(|instance| self.local_link(instance).is_some())
    }

    /// Requests an unscheduled beacon.
    pub(crate) fn request_beacon(&mut self, now: MonoMillis) {
        self.beacons.request_extra(now);
    }

    pub(crate) fn on_dial_finished<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        address: SocketAddr,
        reached: bool,
    ) {
        self.dials.ended(address);
        let was_heard = self.postponed.on_dial_finished(address, reached, step.now.mono);
        // The peer may be able to reach us even if we cannot reach it. One that we have reached
        // needs a beacon to recognise our addresses in its mDNS hints.
        // req: THN-09
        if !reached || was_heard {
            self.beacons.request_extra(step.now.mono);
        }
    }

    /// Handles a dial whose responder was not recognised as a contact. Sends a beacon, so that a
    /// contact without tag support, or whose tags omitted us this time, can dial us.
    pub(crate) fn on_unrecognised<R: Read>(&mut self, step: &Step<'_, R>, address: SocketAddr) {
        self.dials.ended(address);
        self.postponed.on_dial_finished(address, false, step.now.mono);
        if self.dials.unrecognised(address, step.now.mono) {
            self.beacons.request_extra(step.now.mono);
        }
    }
}

impl Mesh {
    pub(crate) fn on_beacon<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        address: SocketAddr,
        instance_id: InstanceId,
    ) {
        // req: DSC-22
        if self.config.visibility == Visibility::Nobody {
            return;
        }
        let is_linked = self.links.local_link(instance_id).is_some();
        if is_linked {
            self.links.dials.record_peer_address(instance_id, address);
        }
        self.links.dials.heard(address, instance_id);
        self.links.postponed.identify(address, instance_id);
        if self.links.instances.is_own(instance_id) || is_linked {
            return;
        }
        let (links, now) = (&mut self.links, step.now.mono);
        // The peer is about to hear us too, and only one of the two needs to dial.
        let is_their_turn = links.beacons.is_in_burst() && instance_id < links.instances.now();
        let should_wait = is_their_turn || links.postponed.is_reaching((address, instance_id), now);
        // req: THN-09
        if should_wait && links.postponed.add((address, Some(instance_id)), now) {
            return;
        }
        self.dial_hint(step, address, Some(instance_id));
    }

    /// Handles an mDNS hint, which names no instance, where a beacon may still do so.
    // req: THN-09
    pub(crate) fn on_announced<R: Read>(&mut self, step: &mut Step<'_, R>, address: SocketAddr) {
        if !self.links.is_linked_at(address)
            && !self.links.postponed.add((address, None), step.now.mono)
        {
            self.on_peer_address(step, address, AddressSource::Hint);
        }
    }

    pub(crate) fn dial_postponed<R: Read>(&mut self, step: &mut Step<'_, R>) {
        while let Some((address, instance)) = self.links.postponed.take_due(step.now.mono) {
            let is_linked = match instance {
                Some(instance) => self.links.local_link(instance).is_some(),
                None => self.links.is_linked_at(address),
            };
            if !is_linked && self.config.visibility != Visibility::Nobody {
                self.dial_hint(step, address, instance);
            } else if let Some(instance) = instance.filter(|_| is_linked) {
                self.links.dials.record_peer_address(instance, address);
            }
        }
    }

    fn dial_hint<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        address: SocketAddr,
        instance: Option<InstanceId>,
    ) {
        let before = step.ready.dials.len();
        self.dial(step, address, AddressSource::Hint);
        if step.ready.dials.len() > before {
            self.links.postponed.on_dial(address, instance);
        }
    }

    fn dial<R: Read>(&mut self, step: &mut Step<'_, R>, address: SocketAddr, by: AddressSource) {
        let over_tor = self.links.onions.dials_in_flight();
        let dial = self.links.dials.request(address, over_tor, step.now.mono);
        // req: DSC-39
        let audience = match (by, self.config.visibility) {
            (AddressSource::Hint, Visibility::Contacts) => Audience::Contacts,
            // req: DSC-49
            (AddressSource::Memory, _) => Audience::Contacts,
            (AddressSource::User, _) if self.record_entered(address) => Audience::Contacts,
            _ => Audience::Anyone,
        };
        step.ready.dials.extend(dial.map(|dial| Dial { audience, ..dial }));
    }

    pub(crate) fn on_peer_address<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        address: SocketAddr,
        by: AddressSource,
    ) {
        if self.config.visibility == Visibility::Nobody {
            return;
        }
        // The instance that last answered here may still be linked, perhaps over a link that it
        // dialled.
        let linked = self
            .links
            .dials
            .last_responder(&address)
            .is_some_and(|who| self.links.local_link(who).is_some());
        if !linked {
            self.dial(step, address, by);
        }
    }

    /// Handles a local address becoming usable, or the host resuming from suspend.
    pub(crate) fn address_up<R: Read>(&mut self, step: &mut Step<'_, R>) {
        self.links.beacons.address_up(step.now.mono);
        self.redial_lost_peers(step);
    }

    /// Redials recently lost peers at their last address. They may still consider the old link up
    /// and so ignore our beacons.
    // req: DSC-38
    pub(super) fn redial_lost_peers<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now.mono;
        if self.config.visibility == Visibility::Nobody || !self.links.beacons.is_address_new(now) {
            return;
        }
        for (who, address) in self.links.dials.recently_lost(now) {
            if self.links.local_link(who).is_none() {
                self.dial(step, address, AddressSource::Hint);
            }
        }
    }
}
