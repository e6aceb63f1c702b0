//! Connected peers: link lifecycle, admission (`admission`), what peers report about themselves
//! (`hello`, `sent_card_seqs`), discovery and dialling (`discovery`, `hints`, `onions`), and
//! envelope handover (`handover`, `direct_first`). `addresses` remembers where contacts were
//! reached, `crowd` handles the limit on strangers, and `invites` the services of Tor invites.

mod addresses;
mod admission;
mod crowd;
mod direct_first;
pub(crate) mod discovery;
pub(crate) mod handover;
mod hello;
pub(crate) mod hints;
mod invites;
pub(crate) mod onions;
mod peer_info;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_keys::card::Card;
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::OnionAddress;
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::{STRANGER_OPENS_PER_S, UNACKED_ENVELOPES_MAX};
use tortalk_model::{EnvelopeId, IdentityKey, InstanceId, MailboxKey, MonoMillis, Now, StoreId};
use tortalk_records::OpenInvite;
use tortalk_wire::Frame;

use crate::clocks::PeerClock;
use crate::input::{LinkId, PeerAuth, Transport};
use crate::links::handover::Unacked;
use crate::mesh::Mesh;
use crate::rate_limit::TokenBucket;
use crate::ready::{Event, LinkAction};
use crate::step::Step;
use crate::store_read::Read;
use direct_first::DirectFirst;
use discovery::{Beacons, Dials, Instances};
use hints::AcquaintanceCache;
use onions::Onions;

/// All open links, and the discovery and dialling state.
pub(crate) struct Links {
    open: BTreeMap<LinkId, Link>,
    dials: Dials,
    pub(crate) postponed: hints::Postponed,
    beacons: Beacons,
    instances: Instances,
    acquainted: AcquaintanceCache,
    onions: Onions,
    direct_first: DirectFirst,
    addresses: addresses::Addresses,
    pub(crate) crowd: crowd::Crowd,
    pub(crate) invites: invites::Invites,
}

impl Links {
    pub(crate) fn new(own: InstanceId, onions: Onions, invites: Vec<OpenInvite>) -> Self {
        Self {
            open: BTreeMap::new(),
            dials: Dials::default(),
            postponed: hints::Postponed::default(),
            beacons: Beacons::default(),
            instances: Instances::new(own),
            acquainted: AcquaintanceCache::default(),
            onions,
            direct_first: DirectFirst::default(),
            addresses: addresses::Addresses::default(),
            crowd: crowd::Crowd::default(),
            invites: invites::Invites::load(invites),
        }
    }

    pub(crate) fn get(&self, id: &LinkId) -> Option<&Link> {
        self.open.get(id)
    }

    pub(crate) fn get_mut(&mut self, id: &LinkId) -> Option<&mut Link> {
        self.open.get_mut(id)
    }

    pub(crate) fn ids(&self) -> Vec<LinkId> {
        self.open.keys().copied().collect()
    }

    pub(crate) fn values(&self) -> impl Iterator<Item = &Link> {
        self.open.values()
    }

    pub(crate) fn values_mut(&mut self) -> impl Iterator<Item = &mut Link> {
        self.open.values_mut()
    }

    /// Returns this node's current instance id.
    pub(crate) const fn own_instance_id(&self) -> InstanceId {
        self.instances.now()
    }

    /// Returns true if `name` is a current or former instance id of this node.
    pub(crate) fn is_own_instance_id(&self, name: InstanceId) -> bool {
        self.instances.is_own(name)
    }

    /// Switches this node to a new instance id.
    pub(crate) fn renew_instance_id(&mut self, name: InstanceId) {
        self.instances.renew(name);
    }

    /// Returns true if a beacon should be sent now.
    pub(crate) fn is_beacon_due(&mut self, now: MonoMillis, entropy: &mut dyn Entropy) -> bool {
        self.beacons.due(now, entropy)
    }

    /// Returns when the next beacon is due.
    pub(crate) const fn next_beacon(&self) -> MonoMillis {
        self.beacons.deadline()
    }

    /// Returns our onion service's address, if any.
    pub(crate) const fn own_onion(&self) -> Option<&OnionAddress> {
        self.onions.own.as_ref()
    }

    pub(crate) fn wake(&mut self, now: MonoMillis) {
        for link in self.values_mut() {
            if link.retry_at.is_some_and(|at| now >= at) {
                link.retry_at = None;
                link.backlog = true;
            }
        }
    }
}

/// The lifecycle state of a link.
#[derive(Clone, Copy)]
pub(crate) enum LinkState {
    /// In normal use.
    Active,
    /// A duplicate of another link, draining its unacknowledged envelopes.
    Retiring { until: MonoMillis },
    /// `Bye` was sent and the link is about to go down. Further input is ignored.
    Closing,
}

/// State of an established link.
pub(crate) struct Link {
    pub(crate) id: LinkId,
    pub(crate) role: Role,
    /// Our instance id when the link came up.
    pub(crate) own_instance: InstanceId,
    pub(crate) peer: PeerAuth,
    pub(crate) handshake_hash: [u8; 64],
    pub(crate) transport: Transport,
    pub(crate) up_at: MonoMillis,
    /// Mailboxes whose keys the peer has proved to hold.
    pub(crate) proved: Vec<MailboxKey>,
    /// The peer's clock, from its last hello.
    pub(crate) clock: Option<PeerClock>,
    /// The peer's store id, from its last hello.
    store_id: Option<StoreId>,
    /// The peer's card that supersedes all others seen on this link.
    pub(crate) card: Option<Card>,
    /// Sequences of our intro card and contact card last sent to the peer.
    pub(crate) sent_card_seqs: [Option<u64>; 2],
    /// True once a repeated hello has reported a card of ours that is newer than our own.
    pub(crate) has_reported_again: bool,
    /// Rate limit for cards, whose signatures are costly to verify.
    pub(crate) card_limit: TokenBucket,
    pub(crate) open_limit: TokenBucket,
    /// The limit that takes its place for a fellow member.
    pub(crate) member_open_limit: TokenBucket,
    /// True if the peer is ready to receive envelopes.
    pub(crate) pulled: bool,
    /// When the peer became ready.
    pub(crate) ready_at: Option<MonoMillis>,
    /// True if the direct-first period after the peer became ready has passed.
    pub(crate) direct_first_over: bool,
    /// True if the peer's `Pull` is still unanswered.
    pub(crate) pull_unanswered: bool,
    /// True if the store may hold envelopes for this peer that were not handed over.
    pub(crate) backlog: bool,
    /// Envelopes for this peer that are skipped for now: rejected on this link, or addressed to an
    /// unproved mailbox.
    pub(crate) skipped: BTreeSet<EnvelopeId>,
    /// Handed over and not acknowledged.
    pub(crate) unacked: BTreeMap<EnvelopeId, Unacked>,
    pub(crate) unacked_bytes: usize,
    pub(crate) unacked_max: usize,
    /// Start of the acknowledgement timeout: the peer's last acknowledgement, or the first
    /// unacknowledged handover. `None` if nothing is outstanding.
    pub(crate) awaiting_ack_since: Option<MonoMillis>,
    /// Time until which the peer asked us to back off.
    pub(crate) retry_at: Option<MonoMillis>,
    /// Number of envelopes announced by the peer's open `Push`.
    pub(crate) push_open: Option<u32>,
    /// Number of malformed envelopes from this peer.
    pub(crate) malformed: u32,
    /// True if the link is closing because of a protocol error.
    pub(crate) protocol_error: bool,
    /// True once the dialled address is stored for the contact.
    is_remembered: bool,
    pub(crate) state: LinkState,
}

impl Link {
    pub(crate) fn new(
        id: LinkId,
        role: Role,
        (own, peer): (InstanceId, PeerAuth),
        handshake_hash: [u8; 64],
        way: Transport,
        now: Now,
    ) -> Self {
        Self {
            id,
            role,
            own_instance: own,
            peer,
            handshake_hash,
            transport: way,
            up_at: now.mono,
            proved: Vec::new(),
            clock: None,
            store_id: None,
            card: None,
            sent_card_seqs: [None; 2],
            has_reported_again: false,
            card_limit: TokenBucket::per_second(2),
            open_limit: TokenBucket::per_second(STRANGER_OPENS_PER_S),
            member_open_limit: TokenBucket::per(
                core::time::Duration::from_secs(60),
                tortalk_model::limits::groups::OPENS_PER_MINUTE,
            ),
            pulled: false,
            ready_at: None,
            direct_first_over: false,
            pull_unanswered: false,
            backlog: false,
            skipped: BTreeSet::new(),
            unacked: BTreeMap::new(),
            unacked_bytes: 0,
            unacked_max: UNACKED_ENVELOPES_MAX,
            awaiting_ack_since: None,
            retry_at: None,
            push_open: None,
            malformed: 0,
            protocol_error: false,
            is_remembered: false,
            state: LinkState::Active,
        }
    }

    /// Returns true if envelopes may be handed over on this link.
    pub(crate) const fn takes_envelopes(&self) -> bool {
        self.pulled && matches!(self.state, LinkState::Active)
    }

    pub(crate) const fn is_retired(&self) -> bool {
        !matches!(self.state, LinkState::Active)
    }

    pub(crate) const fn is_punched(&self) -> bool {
        matches!(self.transport, Transport::Punched(_))
    }

    /// Returns true if the peer may be on the local network.
    const fn may_be_near(&self) -> bool {
        matches!(self.transport, Transport::Address(_))
    }

    pub(crate) const fn is_over_tor(&self) -> bool {
        matches!(self.transport, Transport::Onion)
    }

    pub(crate) const fn is_closing(&self) -> bool {
        matches!(self.state, LinkState::Closing)
    }

    /// Schedules a rescan of the backlog, including skipped envelopes.
    pub(crate) fn rescan_backlog(&mut self) {
        self.backlog = true;
        self.skipped.clear();
    }

    pub(crate) fn deadline(&self) -> Option<MonoMillis> {
        let retire = match self.state {
            LinkState::Retiring { until } => Some(until),
            LinkState::Active | LinkState::Closing => None,
        };
        [retire, self.silent_at(), self.retry_at].into_iter().flatten().min()
    }

    /// Returns the initiator's instance id.
    const fn initiator(&self) -> InstanceId {
        match self.role {
            Role::Initiator => self.own_instance,
            Role::Responder => self.peer.instance_id,
        }
    }
}

/// A linked peer, for the nearby list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Nearby {
    /// The peer's identity.
    pub identity: IdentityKey,
    /// The contact's name, or the name on a stranger's card. Empty until the card arrives.
    pub name: String,
    /// True if the peer is an accepted contact.
    pub contact: bool,
    /// True if the peer has accepted us.
    pub accepted_us: bool,
}

impl Mesh {
    /// Returns all linked peers, one entry per identity.
    pub fn nearby(&self) -> Vec<Nearby> {
        let mut people = BTreeMap::new();
        for link in self.links.values() {
            let is_device = self.is_device(&link.peer.identity)
                || link.card.as_ref().is_some_and(tortalk_keys::card::Card::is_of_device);
            // A contact is here if one of their devices is.
            let identity = match self.person_of(&link.peer.identity) {
                Some(person) if person != self.person() => person,
                _ if is_device => continue,
                _ => link.peer.identity,
            };
            let contact = self.contact_book.is_accepted(&identity);
            let card = link.card.as_ref();
            let name = match self.contact_book.get(&identity) {
                Some(known) if contact => known.contact.name.clone(),
                _ => card.map_or_else(String::new, |card| card.display_name().to_owned()),
            };
            let accepted_us = card.is_some_and(|card| card.contact().is_some())
                || self.contact_book.get(&identity).is_some_and(|known| known.card.is_some());
            people.insert(identity, Nearby { identity, name, contact, accepted_us });
        }
        people.into_values().collect()
    }

    /// Admits a link and greets its peer, or closes or parks it. Returns true if it is now in use.
    pub(crate) fn admit<R: Read>(&mut self, step: &mut Step<'_, R>, link: Link) -> bool {
        let id = link.id;
        if let Some(refusal) = self.admission_refusal(&link) {
            step.ready.links.push(refusal);
            return false;
        }
        match (link.role, link.transport) {
            (Role::Responder, _) => step.ready.links.push(LinkAction::Admit(id)),
            (Role::Initiator, Transport::Address(at)) => {
                self.links.dials.answered(at, link.peer.instance_id)
            }
            (Role::Initiator, _) => {}
        }
        if self.is_full_for(&link) {
            self.links.crowd.park(link);
            return false;
        }
        self.establish(step, link);
        true
    }

    /// Takes an admitted link into use and greets its peer.
    fn establish<R: Read>(&mut self, step: &mut Step<'_, R>, link: Link) {
        let id = link.id;
        let (identity, is_near) = (link.peer.identity, link.may_be_near());
        let first = !self.links.values().any(|other| other.peer.identity == identity);
        self.links.open.insert(id, link);
        self.links.on_contact_linked(&identity);
        self.links.record_recent_link(identity);
        self.links.retire_duplicate(step.now.mono, id);
        if first {
            let contact = self.contact_book.is_accepted(&identity);
            step.ready.events.push(Event::PeerUp { identity, contact });
            // A remote peer is not a neighbour, and beacon timing must not reveal it.
            if is_near {
                self.links.beacons.neighbourhood_changed(step.now.mono);
            }
        }
        // req: GSP-56, GSP-57
        self.prove_mailboxes(step, id);
        self.send_hello(step, id);
        step.ready.links.push(LinkAction::Send(id, Frame::Pull));
    }

    /// Removes a closed link and returns its peer's identity.
    pub(crate) fn remove_link<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
    ) -> Option<IdentityKey> {
        let gone = self.links.open.remove(&id)?;
        let identity = gone.peer.identity;
        let mut linked_still = false;
        for link in self.links.values_mut().filter(|link| link.peer.identity == identity) {
            // Resend over this link whatever was in flight on the lost one.
            link.backlog = true;
            linked_still = true;
        }
        if !linked_still {
            step.ready.events.push(Event::PeerDown { identity });
            // req: DSC-36
            if gone.may_be_near() {
                self.links.beacons.peer_gone(step.now.mono);
            }
            self.on_last_link_closed(&gone);
            self.links.dials.lost(gone.peer.instance_id, step.now.mono);
            self.redial_lost_peers(step);
        }
        Some(identity)
    }
}
