//! Link admission policy, duplicate resolution and closing.

use core::time::Duration;

use tortalk_keys::link_auth::Role;
use tortalk_model::MonoMillis;
use tortalk_model::limits::{
    ENVELOPE_BYTES_MAX, LINK_YOUNG, LINK_YOUNG_OVER_TOR, LINKS_PER_PERSON_MAX,
};
use tortalk_wire::ByeReason;

use super::{Link, LinkState, Links};
use crate::input::{LinkId, Transport, Visibility};
use crate::mesh::Mesh;
use crate::ready::LinkAction;
use crate::step::Step;
use crate::store_read::Read;

/// Time allowed for a duplicate link to drain its unacknowledged envelopes.
const RETIRE_MAX: Duration = Duration::from_secs(5);
/// The same for a link that a later one replaces. It is usually dead, and its envelopes are held
/// back until it closes.
const REPLACED_MAX: Duration = Duration::from_secs(1);

/// Timeout for a peer that acknowledges none of its outstanding envelopes.
const ACK_TIMEOUT: Duration = Duration::from_secs(60);
/// The bytes that this time allows for.
const ACK_TIMEOUT_BYTES: usize = 8 * 1024;
/// The time for each further byte of the first envelope, which is that of a 4 kbit/s link.
const BYTE_TIME: Duration = Duration::from_millis(2);

impl Link {
    /// Returns when the peer has gone too long without acknowledging anything.
    pub(super) fn silent_at(&self) -> Option<MonoMillis> {
        let bytes = self.unacked_bytes.min(ENVELOPE_BYTES_MAX).saturating_sub(ACK_TIMEOUT_BYTES);
        Some(self.awaiting_ack_since? + (ACK_TIMEOUT + BYTE_TIME * bytes as u32))
    }
}

impl Links {
    /// Retires one of two links to the same device of the same user.
    pub(super) fn retire_duplicate(&mut self, now: MonoMillis, new: LinkId) {
        let Some(newest) = self.get(&new) else { return };
        let other = self.values().find(|link| {
            link.id != new
                && !link.is_retired()
                && link.peer.identity == newest.peer.identity
                && link.peer.device_id == newest.peer.device_id
        });
        let Some(other) = other else { return };
        let over_tor = other.is_over_tor() || newest.is_over_tor();
        // req: TOR-51
        let young = if over_tor { LINK_YOUNG_OVER_TOR } else { LINK_YOUNG };
        // A simultaneous dial is possible only between the same two processes. A restarted peer has
        // only the newer link.
        let is_same_run = other.peer.instance_id == newest.peer.instance_id
            && other.own_instance == newest.own_instance;
        let at_once = is_same_run && now.since(other.up_at) < young;
        // Both sides compute the same ranking, whichever link came up first.
        let rank = |link: &Link| (link.initiator(), link.handshake_hash);
        // req: GSP-05, GSP-42
        let mut keep_other = at_once && (rank(other) < rank(newest));
        // req: TOR-59
        if at_once && other.is_over_tor() != newest.is_over_tor() {
            keep_other = newest.is_over_tor();
        }
        // req: NAT-17
        if is_same_run && !over_tor && other.is_punched() != newest.is_punched() {
            keep_other = newest.is_punched();
        }
        // req: GSP-34
        let loser = if keep_other { new } else { other.id };
        if let Some(link) = self.get_mut(&loser) {
            let wait = if at_once { RETIRE_MAX } else { REPLACED_MAX };
            link.state = LinkState::Retiring { until: now + wait };
        }
    }

    pub(crate) fn close_retired_links<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now.mono;
        for link in self.values_mut() {
            let LinkState::Retiring { until } = link.state else { continue };
            if link.unacked.is_empty() || now >= until {
                link.close(step, ByeReason::Duplicate);
            }
        }
    }

    /// Closes links whose peers never acknowledge envelopes, so that another link, a carrier or a
    /// relay can deliver them.
    // req: GSP-45
    pub(crate) fn close_silent_links<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now.mono;
        let silent = |link: &&mut Link| link.silent_at().is_some_and(|at| now >= at);
        for link in self.values_mut().filter(silent) {
            link.close(step, ByeReason::Unspecified);
        }
    }

    /// Sends `Bye` and ignores further frames on the link.
    pub(crate) fn close<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId, reason: ByeReason) {
        if let Some(link) = self.get_mut(&id) {
            link.close(step, reason);
        }
    }
}

impl Mesh {
    /// Returns the action that closes `link` if policy rejects it.
    pub(super) fn admission_refusal(&self, link: &Link) -> Option<LinkAction> {
        let identity = link.peer.identity;
        let contact = self.contact_book.may_link(&identity);
        let by_policy = match link.role {
            // A peer rejected here learns nothing, not even our identity.
            Role::Responder => LinkAction::Drop(link.id),
            Role::Initiator => LinkAction::Close(link.id, ByeReason::Policy),
        };
        // req: GSP-03
        if identity == self.me() {
            return Some(by_policy);
        }
        // req: GSP-04
        if self.contact_book.is_blocked(&identity) && !contact {
            return Some(by_policy);
        }
        // req: TOR-42
        if link.is_over_tor() && !contact {
            return Some(by_policy);
        }
        let answers = match self.config.visibility {
            _ if link.is_punched() => contact,
            // req: DSC-48
            _ if matches!(link.transport, Transport::Tunnel(_)) && !contact => false,
            Visibility::Everyone => true,
            Visibility::Contacts => contact || link.role == Role::Initiator,
            Visibility::Nobody => link.role == Role::Initiator,
        };
        // req: DSC-23
        if !answers {
            return Some(by_policy);
        }
        // req: LIM-05, LIM-11
        if self.is_full_for(link) && !self.may_park(link.up_at) {
            return Some(by_policy);
        }
        // A link from the same device replaces the old one, so it does not count.
        let others = self.links.values().filter(|other| {
            !other.is_retired()
                && other.peer.identity == identity
                && other.peer.device_id != link.peer.device_id
        });
        // req: LIM-10
        if others.count() >= LINKS_PER_PERSON_MAX {
            return Some(by_policy);
        }
        None
    }

    /// Closes a link because its peer violated the protocol.
    pub(crate) fn close_for_protocol_error<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId) {
        self.record_protocol_error(id, step.now.mono);
        self.links.close(step, id, ByeReason::Protocol);
    }

    /// Records a protocol error detected by either side and backs off, since a redial would
    /// probably fail the same way.
    pub(crate) fn record_protocol_error(&mut self, id: LinkId, now: MonoMillis) {
        let Some(link) = self.links.get_mut(&id).filter(|link| !link.is_closing()) else { return };
        link.protocol_error = true;
        if link.role == Role::Initiator {
            let (contact, up_at) = (link.peer.identity, link.up_at);
            match link.transport {
                Transport::Address(address) => self.links.dials.back_off(address, up_at, now),
                Transport::Onion => self.back_off_onion(&contact, now),
                Transport::Punched(_)
                | Transport::Invite
                | Transport::Tunnel(_)
                | Transport::Pool(_) => {}
            }
        }
    }

    pub(crate) fn set_visibility<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        visibility: Visibility,
    ) {
        self.config.visibility = visibility;
        self.links.invalidate_onion_access();
        self.links.invalidate_acquaintances();
        if visibility != Visibility::Everyone {
            let links = self.links.values();
            let strangers =
                links.filter(|link| !self.contact_book.is_accepted(&link.peer.identity));
            for id in strangers.map(|link| link.id).collect::<Vec<_>>() {
                self.links.close(step, id, ByeReason::Policy);
            }
        }
        if visibility != Visibility::Nobody {
            self.links.beacons.address_up(step.now.mono);
        }
    }
}

impl Link {
    fn close<R: Read>(&mut self, step: &mut Step<'_, R>, reason: ByeReason) {
        if !self.is_closing() {
            self.state = LinkState::Closing;
            step.ready.links.push(LinkAction::Close(self.id, reason));
        }
    }
}
