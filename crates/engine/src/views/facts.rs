//! Collects the facts that decide whether messages can reach a contact.

use core::net::{IpAddr, SocketAddr};
use core::time::Duration;

use tortalk_api::protocol::{
    ClockLine, ContactRelay, DirectState, NoRouteReason, ProblemKind, RelayState, TorConsent,
};
use tortalk_mesh::errand_io::ErrandStatus;
use tortalk_mesh::relay_io::DepositRefusal;
use tortalk_mesh::{Contact, ContactStatus, DeliveryState, MemberRequest, Read as _, Visibility};
use tortalk_model::limits::FEATURE_WEB;
use tortalk_model::{IdentityKey, Now, UnixMillis};
use tortalk_seal::BodyType;
use tortalk_store::StoreError;

use super::waits::{RequestPlace, Wait};
use crate::render::relays_of;
use crate::{Driver, Engine, NetworkState, routes};

/// The time within which a relay normally takes a message.
const DEPOSIT_TIME_MAX: Duration = Duration::from_secs(5);

/// Slow deadlines, such as a key's expiry, are judged at the end of the current period of this
/// length. A view then holds for the whole period.
const PERIOD_MS: u64 = 60_000;

/// The most pending messages of a contact that are searched for one that the user has written.
pub(super) const EXAMINED_MAX: usize = 8;

#[derive(Clone, Default)]
pub(super) struct Facts {
    pub(super) name: String,
    pub(super) is_blocked: bool,
    pub(super) is_revoked: bool,
    /// They have accepted us.
    pub(super) has_card: bool,
    /// They have a new key that the user has not verified.
    pub(super) has_moved: bool,
    pub(super) is_linked: bool,
    /// They have not accepted us, and no request is being sent.
    pub(super) is_unasked: bool,
    /// They have not accepted us, and are known only from groups.
    pub(super) member_request: Option<MemberRequest>,
    /// The newest message has not left for a while.
    pub(super) is_stuck: bool,
    /// A disappearing message would wait for an answer from their device.
    pub(super) lacks_prekey: bool,
    /// The relays in their card or invite.
    pub(super) relays: Vec<ContactRelay>,
    /// A relay that serves a group with them, if only it could bring their answers from afar.
    pub(super) group_relay: Option<String>,
    pub(super) direct: DirectState,
    pub(super) problem: Option<ProblemKind>,
    pub(super) no_route: Option<NoRouteReason>,
    /// Their relay refuses everybody's messages, not only theirs.
    pub(super) is_relay_busy: bool,
    /// The user is visible to nobody.
    pub(super) is_invisible: bool,
    /// Some contact is linked.
    pub(super) has_carrier: bool,
    /// The user carries for everyone.
    pub(super) has_pool: bool,
    /// The state of sending through neighbours, if that is on.
    pub(super) errands: Option<ErrandStatus>,
    /// The wrappers of most neighbours do not fit our clock.
    pub(super) differs_from_carriers: bool,
    /// A neighbour's internet could reach the relay that we cannot.
    pub(super) is_beyond_reach: bool,
    /// A message or a request has not been confirmed.
    pub(super) is_waiting: bool,
    pub(super) wait: Wait,
    pub(super) request: RequestPlace,
    /// They use a web page, which receives nothing while it is closed.
    pub(super) has_web_page: bool,
    /// The offsets of the clocks of linked contacts and of relays, in milliseconds.
    pub(super) clock_offsets: Vec<i64>,
    /// Our clock shows a time before this program existed.
    pub(super) is_clock_unset: bool,
    pub(super) is_web_page: bool,
    pub(super) tor: TorConsent,
    pub(super) network: NetworkState,
    pub(super) valid_until: Option<UnixMillis>,
}

impl<D: Driver> Engine<D> {
    pub(super) fn facts_about(&mut self, contact: &Contact) -> Result<Facts, StoreError> {
        let (party, now) = (&contact.identity, self.driver.now());
        let later = end_of_period(now);
        let period_end = later.wall;
        let (nearby, tor) = (self.core.nearby(), self.driver.tor_consent());
        let (store, is_blocked) = (&self.core.store, contact.standing != ContactStatus::Accepted);
        let obstacle = match self.core.state.is_stale() {
            true => None,
            false => self.core.mesh.obstacles_of(Some(party), later, store)?.pop(),
        };
        let is_waiting = contact.card.is_none() || !store.oldest_unfinished(party, 1)?.is_empty();
        let newest = store.newest_entry(party)?.map(|entry| entry.message);
        // A message can still wait after the timer was turned off.
        let needs_prekey = store.conversation(party)?.lifetime().is_some()
            || newest.as_ref().is_some_and(|it| it.state == Some(DeliveryState::WaitingForKey));
        let queued = newest.filter(|message| message.state == Some(DeliveryState::Queued));
        let queued_at = queued.map(|message| message.at);
        let stuck_from = queued_at.map(|at| at.saturating_add(DEPOSIT_TIME_MAX));
        let wait = self.wait_for(contact, queued_at)?;
        let deadlines = stuck_from.into_iter().chain(is_waiting.then_some(period_end));
        let deadlines = deadlines.chain(wait.deadlines());
        let card = self.core.mesh.file_peer(party).and_then(|peer| peer.card);
        let has_web_page = card.is_some_and(|card| card.has_feature(FEATURE_WEB));
        let has_onion = card.and_then(|card| card.contact()).is_some_and(|it| it.onion.is_some());
        let group_relay =
            self.relay_shared_with(party)?.filter(|_| !(has_onion && tor == TorConsent::On));
        let member_request = self.core.mesh.member_request(party, store)?;
        let relays = match (member_request, self.core.groups.cards().get(party)) {
            (Some(_), Some(card)) if self.core.groups.is_fellow(party) => {
                self.core.groups.usable_relays(card)
            }
            _ => relays_of(contact),
        };
        Ok(Facts {
            name: contact.name.clone(),
            is_blocked,
            is_revoked: contact.recovery.ended.is_some(),
            has_card: contact.card.is_some(),
            has_moved: contact.recovery.before.is_some() && !contact.verified,
            is_linked: nearby.iter().any(|peer| peer.identity == *party),
            is_unasked: !is_blocked && self.has_request_ended(party)?,
            lacks_prekey: needs_prekey && self.core.mesh.lacks_prekey(party),
            is_stuck: stuck_from.is_some_and(|from| from <= now.wall),
            member_request,
            group_relay,
            relays: relays.into_iter().map(|relay| self.status_as_dialled(&relay)).collect(),
            direct: self.direct_link(party)?.state,
            problem: self.problems_of(Some(party), later)?.remove(party),
            no_route: obstacle.map(|(_, obstacle)| routes::reason(obstacle, tor)),
            is_relay_busy: self.core.mesh.relay_refusal(party) == Some(DepositRefusal::Busy),
            is_beyond_reach: self.core.mesh.is_beyond_reach(Some(party)),
            has_carrier: nearby.iter().any(|peer| peer.contact && peer.accepted_us),
            is_waiting,
            wait,
            request: self.request_place(contact)?,
            has_web_page,
            valid_until: deadlines.filter(|at| *at > now.wall).min(),
            ..self.host_facts()?
        })
    }

    /// A relay that is also ours is dialled at our address for it, which may be outdated.
    fn status_as_dialled(&self, relay: &tortalk_keys::relay::RelayAddress) -> ContactRelay {
        let mut status = self.driver.contact_relay_status(&self.core, relay);
        if let Some(url) = self.driver.relay_url(&relay.key()) {
            status.address = crate::invites::host_and_port(&url);
        }
        status
    }

    /// Returns the facts that are the same for every recipient.
    pub(super) fn host_facts(&self) -> Result<Facts, StoreError> {
        let now = self.driver.now();
        Ok(Facts {
            clock_offsets: self.core.clock_offsets(now).into_iter().map(|(_, ms)| ms).collect(),
            is_clock_unset: now.wall.0 < ClockLine::EARLIEST_MS,
            is_invisible: self.core.config.visibility == Visibility::Nobody,
            has_pool: self.driver.pool_terms().is_some(),
            errands: self.core.mesh.errand_status(now),
            differs_from_carriers: self
                .core
                .mesh
                .pool_status()
                .is_some_and(|pool| pool.clock_offset_ms.is_some()),
            is_beyond_reach: self.core.mesh.is_beyond_reach(None),
            is_web_page: self.driver.is_web_page(),
            tor: self.driver.tor_consent(),
            network: self.driver.network_state(&self.core)?,
            ..Facts::default()
        })
    }

    /// Returns the contacts who have a problem, or for whom a request or something that the user
    /// has written waits. A card update alone would list every contact who is away.
    pub(super) fn troubled_contacts(
        &mut self,
        only: Option<&IdentityKey>,
    ) -> Result<Vec<Contact>, StoreError> {
        let problems = self.problems_of(only, end_of_period(self.driver.now()))?;
        let all = Vec::from_iter(self.core.contacts()?.one_or_all(only).iter().cloned());
        let mut troubled = Vec::new();
        for contact in all {
            let mut is_troubled = problems.contains_key(&contact.identity);
            if contact.standing == ContactStatus::Accepted {
                is_troubled |= contact.card.is_none() && contact.requested.is_none();
                for id in self.core.store.oldest_unfinished(&contact.identity, EXAMINED_MAX)? {
                    is_troubled |= self.core.store.outgoing(&id)?.is_some_and(|message| {
                        message.counter > 0 || message.body_type == BodyType::CONTACT_REQUEST
                    });
                }
            }
            troubled.extend(is_troubled.then_some(contact));
        }
        Ok(troubled)
    }
}

pub(super) const fn end_of_period(now: Now) -> Now {
    Now { wall: UnixMillis((now.wall.0 / PERIOD_MS + 1).saturating_mul(PERIOD_MS)), ..now }
}

impl Facts {
    /// True if only a key change on either side keeps their card from us.
    pub(super) fn awaits_new_card(&self) -> bool {
        let has_changed = self.has_moved || self.problem == Some(ProblemKind::NewKeyUnconfirmed);
        has_changed && !self.has_card && !self.is_linked
    }

    /// True if the host needs a relay to reach them, and they have none.
    pub(super) const fn has_no_shared_route(&self) -> bool {
        self.network.needs_relays && self.relays.is_empty()
    }

    /// True if the host has no network, and they have no relay on this host. A page only infers
    /// that from the user's relays, so any other that works refutes it.
    pub(super) fn is_offline(&self) -> bool {
        let is_usable = |address| self.is_web_page || is_on_this_host(address);
        self.network.is_offline && !self.reached_relays().any(is_usable)
    }

    /// True if Safety waits for Tor, and they have no relay that works without it.
    // req: TOR-53
    pub(super) fn waits_for_tor(&self) -> bool {
        let is_usable = |address| {
            is_on_this_host(address) || (self.network.has_trusted_network && is_private(address))
        };
        self.network.waits_for_tor && !self.reached_relays().any(is_usable)
    }

    /// Returns the addresses of the relays that the last attempt has reached.
    pub(super) fn reached_relays(&self) -> impl Iterator<Item = &str> {
        let reached = self.relays.iter().filter(|relay| relay.state == Some(RelayState::Up));
        reached.map(|relay| relay.address.as_str())
    }

    /// Returns the first relay, if the last attempt has failed for all of them.
    pub(super) fn failed_relay(&self) -> Option<&ContactRelay> {
        let has_failed = |relay: &ContactRelay| {
            !matches!(
                relay.state,
                None | Some(RelayState::Up | RelayState::Connecting | RelayState::Full)
            )
        };
        let have_failed = self.relays.iter().all(has_failed)
            || self.problem == Some(ProblemKind::RelaysUnreachable);
        self.relays.first().filter(|_| have_failed && !self.network.is_closing_connections)
    }
}

pub(crate) fn is_on_this_host(address: &str) -> bool {
    address.starts_with("localhost:")
        || address.parse::<SocketAddr>().is_ok_and(|at| at.ip().is_loopback())
}

pub(crate) fn is_private(address: &str) -> bool {
    match address.parse::<SocketAddr>().map(|at| at.ip()) {
        Ok(IpAddr::V4(ip)) => ip.is_private() || ip.is_link_local(),
        Ok(IpAddr::V6(ip)) => ip.is_unique_local() || ip.is_unicast_link_local(),
        Err(_) => address.contains(".local:"),
    }
}
