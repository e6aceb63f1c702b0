//! Connected peers: link lifecycle, admission (`admission`), what peers report about themselves
//! (`greeting`, `shown`), discovery and dialling (`discovery`, `hints`, `onions`), and envelope
//! handover (`handover`, `direct_first`).

mod admission;
mod direct_first;
pub(crate) mod discovery;
mod greeting;
pub(crate) mod handover;
pub(crate) mod hints;
pub(crate) mod onions;
mod shown;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_keys::card::Card;
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::OnionAddress;
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::{STRANGER_OPENS_PER_S, UNACKED_ENVELOPES_MAX};
use tortalk_model::{EnvelopeId, IdentityKey, InstanceId, MailboxKey, MonoMillis, Now, StoreId};
use tortalk_wire::Frame;

use crate::budget::Budget;
use crate::clocks::PeerClock;
use crate::input::{LinkId, PeerAuth, Way};
use crate::links::admission::{ACK_PATIENCE, RETIRE_MAX};
use crate::links::handover::Unacked;
use crate::mesh::Mesh;
use crate::read::Read;
use crate::ready::{Event, LinkAction};
use crate::step::Step;
use direct_first::DirectFirst;
use discovery::{Beacons, Dials, Instances};
use hints::Acquainted;
use onions::Onions;

/// All open links, and the discovery and dialling state.
pub(crate) struct Links {
    open: BTreeMap<LinkId, Link>,
    dials: Dials,
    beacons: Beacons,
    instances: Instances,
    acquainted: Acquainted,
    onions: Onions,
    direct_first: DirectFirst,
}

impl Links {
    pub(crate) fn begin(own: InstanceId, onions: Onions) -> Self {
        Self {
            open: BTreeMap::new(),
            dials: Dials::default(),
            beacons: Beacons::default(),
            instances: Instances::begin(own),
            acquainted: Acquainted::default(),
            onions,
            direct_first: DirectFirst::default(),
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
    pub(crate) const fn own_name(&self) -> InstanceId {
        self.instances.now()
    }

    /// Returns true if `name` is a current or former instance id of this node.
    pub(crate) fn is_own_name(&self, name: InstanceId) -> bool {
        self.instances.is_own(name)
    }

    /// Switches this node to a new instance id.
    pub(crate) fn rename(&mut self, name: InstanceId) {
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
pub(crate) enum Duty {
    /// In normal use.
    Full,
    /// A duplicate of another link, draining its unacknowledged envelopes.
    Retiring { since: MonoMillis },
    /// `Bye` was sent and the link is about to go down. Further input is ignored.
    Closing,
}

/// State of an established link.
pub(crate) struct Link {
    pub(crate) id: LinkId,
    pub(crate) role: Role,
    /// Our instance id when the link came up.
    pub(crate) own: InstanceId,
    pub(crate) peer: PeerAuth,
    pub(crate) handshake_hash: [u8; 64],
    pub(crate) way: Way,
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
    pub(crate) shown: [Option<u64>; 2],
    /// Rate limit for cards, whose signatures are costly to verify.
    pub(crate) cards: Budget,
    pub(crate) opens: Budget,
    /// True if the peer is ready to receive envelopes.
    pub(crate) pulled: bool,
    /// When the peer became ready.
    pub(crate) ready_at: Option<MonoMillis>,
    /// True if the direct-first period after the peer became ready has passed.
    pub(crate) direct_over: bool,
    /// True if the peer's `Pull` is still unanswered.
    pub(crate) pull_unanswered: bool,
    /// True if the store may hold envelopes for this peer that were not handed over.
    pub(crate) backlog: bool,
    /// Envelopes for this peer that are skipped for now: rejected on this link, or addressed to an
    /// unproved mailbox.
    pub(crate) aside: BTreeSet<EnvelopeId>,
    /// Handed over and not acknowledged.
    pub(crate) unacked: BTreeMap<EnvelopeId, Unacked>,
    pub(crate) unacked_bytes: usize,
    pub(crate) unacked_max: usize,
    /// Start of the acknowledgement timeout: the peer's last acknowledgement, or the first
    /// unacknowledged handover. `None` if nothing is outstanding.
    pub(crate) owes_since: Option<MonoMillis>,
    /// Time until which the peer asked us to back off.
    pub(crate) retry_at: Option<MonoMillis>,
    /// Number of envelopes announced by the peer's open `Push`.
    pub(crate) push_open: Option<u32>,
    /// Number of malformed envelopes from this peer.
    pub(crate) malformed: u32,
    /// True if the link is closing because of a protocol error.
    pub(crate) at_fault: bool,
    pub(crate) duty: Duty,
}

impl Link {
    pub(crate) fn new(
        id: LinkId,
        role: Role,
        (own, peer): (InstanceId, PeerAuth),
        handshake_hash: [u8; 64],
        way: Way,
        now: Now,
    ) -> Self {
        Self {
            id,
            role,
            own,
            peer,
            handshake_hash,
            way,
            up_at: now.mono,
            proved: Vec::new(),
            clock: None,
            store_id: None,
            card: None,
            shown: [None; 2],
            cards: Budget::per_second(2),
            opens: Budget::per_second(STRANGER_OPENS_PER_S),
            pulled: false,
            ready_at: None,
            direct_over: false,
            pull_unanswered: false,
            backlog: false,
            aside: BTreeSet::new(),
            unacked: BTreeMap::new(),
            unacked_bytes: 0,
            unacked_max: UNACKED_ENVELOPES_MAX,
            owes_since: None,
            retry_at: None,
            push_open: None,
            malformed: 0,
            at_fault: false,
            duty: Duty::Full,
        }
    }

    /// Returns true if envelopes may be handed over on this link.
    pub(crate) const fn takes_envelopes(&self) -> bool {
        self.pulled && matches!(self.duty, Duty::Full)
    }

    pub(crate) const fn is_retired(&self) -> bool {
        !matches!(self.duty, Duty::Full)
    }

    const fn is_over_tor(&self) -> bool {
        matches!(self.way, Way::Onion)
    }

    pub(crate) const fn is_closing(&self) -> bool {
        matches!(self.duty, Duty::Closing)
    }

    /// Schedules a rescan of the backlog, including skipped envelopes.
    pub(crate) fn look_again(&mut self) {
        self.backlog = true;
        self.aside.clear();
    }

    pub(crate) fn deadline(&self) -> Option<MonoMillis> {
        let retire = match self.duty {
            Duty::Retiring { since } => Some(since + RETIRE_MAX),
            Duty::Full | Duty::Closing => None,
        };
        let silent = self.owes_since.map(|since| since + ACK_PATIENCE);
        [retire, silent, self.retry_at].into_iter().flatten().min()
    }

    /// Returns the initiator's instance id.
    const fn initiator(&self) -> InstanceId {
        match self.role {
            Role::Initiator => self.own,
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
            let identity = link.peer.identity;
            let contact = self.people.is_accepted(&identity);
            let card = link.card.as_ref();
            let name = match self.people.get(&identity) {
                Some(known) if contact => known.contact.name.clone(),
                _ => card.map_or_else(String::new, |card| card.called().to_owned()),
            };
            let accepted_us = card.is_some_and(|card| card.contact().is_some())
                || self.people.get(&identity).is_some_and(|known| known.card.is_some());
            people.insert(identity, Nearby { identity, name, contact, accepted_us });
        }
        people.into_values().collect()
    }

    /// Admits a link and greets its peer, or closes it. Returns true if admitted.
    pub(crate) fn admit<R: Read>(&mut self, step: &mut Step<'_, R>, link: Link) -> bool {
        let id = link.id;
        if let Some(refusal) = self.refuses(&link) {
            step.ready.links.push(refusal);
            return false;
        }
        match (link.role, link.way) {
            (Role::Responder, _) => step.ready.links.push(LinkAction::Admit(id)),
            (Role::Initiator, Way::Address(at)) => {
                self.links.dials.answered(at, link.peer.instance_id)
            }
            (Role::Initiator, Way::Onion) => {}
        }
        let (identity, is_near) = (link.peer.identity, !link.is_over_tor());
        let first = !self.links.values().any(|other| other.peer.identity == identity);
        self.links.open.insert(id, link);
        self.links.linked_with(&identity);
        self.links.linked_lately(identity);
        self.links.retire_duplicate(step.now.mono, id);
        if first {
            let contact = self.people.is_accepted(&identity);
            step.ready.events.push(Event::PeerUp { identity, contact });
            // A peer over Tor is not a neighbour, and beacon timing must not reveal it.
            if is_near {
                self.links.beacons.neighbourhood_changed(step.now.mono);
            }
        }
        self.prove_mailboxes(step, id);
        self.say_hello(step, id);
        step.ready.links.push(LinkAction::Send(id, Frame::Pull));
        true
    }

    /// Removes a closed link and returns its peer's identity.
    pub(crate) fn forget_link<R: Read>(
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
            if !gone.is_over_tor() {
                self.links.beacons.peer_gone(step.now.mono);
            }
            self.unlinked_from(&gone);
            self.links.dials.lost(gone.peer.instance_id, step.now.mono);
            self.look_for_the_lost(step);
        }
        Some(identity)
    }
}
