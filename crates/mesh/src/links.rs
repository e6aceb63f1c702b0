//! Who is connected: links that come and go; which of them are let in (`admission`), what their
//! ends say of themselves (`greeting`, `shown`), who is found and dialled (`discovery`, `hints`,
//! `onions`), and what is handed to them (`handover`, `direct_first`).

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

/// All links, and the ways to get more.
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

    /// What this node is called now.
    pub(crate) const fn own_name(&self) -> InstanceId {
        self.instances.now()
    }

    /// Whether this node is or was called so.
    pub(crate) fn is_own_name(&self, name: InstanceId) -> bool {
        self.instances.is_own(name)
    }

    /// This node is called otherwise from now on.
    pub(crate) fn rename(&mut self, name: InstanceId) {
        self.instances.renew(name);
    }

    /// Whether a beacon is to be sent now.
    pub(crate) fn is_beacon_due(&mut self, now: MonoMillis, entropy: &mut dyn Entropy) -> bool {
        self.beacons.due(now, entropy)
    }

    /// When the next one is.
    pub(crate) const fn next_beacon(&self) -> MonoMillis {
        self.beacons.deadline()
    }

    /// Where our onion service is, if there is one.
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

/// What a link is still for.
#[derive(Clone, Copy)]
pub(crate) enum Duty {
    /// Everything.
    Full,
    /// A duplicate of another link: only what is unacknowledged.
    Retiring { since: MonoMillis },
    /// Nothing: `Bye` is said, the end will be told. What still comes is ignored.
    Closing,
}

/// One link that is up.
pub(crate) struct Link {
    pub(crate) id: LinkId,
    pub(crate) role: Role,
    /// What we were called when it came up.
    pub(crate) own: InstanceId,
    pub(crate) peer: PeerAuth,
    pub(crate) handshake_hash: [u8; 64],
    pub(crate) way: Way,
    pub(crate) up_at: MonoMillis,
    /// Mailboxes whose keys the peer has proved to hold.
    pub(crate) proved: Vec<MailboxKey>,
    /// The peer's clock, by its last hello.
    pub(crate) clock: Option<PeerClock>,
    /// The peer's store, by its last hello.
    store_id: Option<StoreId>,
    /// The peer's card that says most, of those seen on this link.
    pub(crate) card: Option<Card>,
    /// The sequences of our card for strangers and of that for contacts that the
    /// peer was last shown.
    pub(crate) shown: [Option<u64>; 2],
    /// Cards of strangers cost signatures to check.
    pub(crate) cards: Budget,
    pub(crate) opens: Budget,
    /// The peer is ready to take envelopes.
    pub(crate) pulled: bool,
    /// Since when.
    pub(crate) ready_at: Option<MonoMillis>,
    /// The peer was ready long enough for what is its own to have gone to it alone.
    pub(crate) direct_over: bool,
    /// The peer's `Pull` is not answered yet.
    pub(crate) pull_unanswered: bool,
    /// The store may hold envelopes for this peer that were not handed over.
    pub(crate) backlog: bool,
    /// Held for this peer and not to be handed over as things stand: refused on
    /// this link, or for a mailbox that is not proved.
    pub(crate) aside: BTreeSet<EnvelopeId>,
    /// Handed over and not acknowledged.
    pub(crate) unacked: BTreeMap<EnvelopeId, Unacked>,
    pub(crate) unacked_bytes: usize,
    pub(crate) unacked_max: usize,
    /// When the peer last acknowledged something, or was first handed what it has not
    /// acknowledged; none while it owes nothing.
    pub(crate) owes_since: Option<MonoMillis>,
    /// The peer asked to be left alone until then.
    pub(crate) retry_at: Option<MonoMillis>,
    /// Envelopes that the peer announced and did not send yet.
    pub(crate) push_open: Option<u32>,
    /// Envelopes of this peer that were no envelopes.
    pub(crate) malformed: u32,
    /// It ends for a fault of the protocol.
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

    /// Whether envelopes may be handed over on this link at all.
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

    /// Whatever there is for the peer may be handed over (again) from now on.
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

    /// The instance id of whoever dialled.
    const fn initiator(&self) -> InstanceId {
        match self.role {
            Role::Initiator => self.own,
            Role::Responder => self.peer.instance_id,
        }
    }
}

/// Somebody who is linked, for the list of people nearby.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Nearby {
    /// Who.
    pub identity: IdentityKey,
    /// The contact's name, or what a stranger's card says; empty until it came.
    pub name: String,
    /// Whether they are an accepted contact.
    pub contact: bool,
    /// Whether they have accepted us.
    pub accepted_us: bool,
}

impl Mesh {
    /// Everybody who is linked, each identity once.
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

    /// Lets a link in and greets its peer, or ends it. Whether it is in.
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
            // Who comes over Tor is no neighbour, and no beacon is to tell of them.
            if is_near {
                self.links.beacons.neighbourhood_changed(step.now.mono);
            }
        }
        self.prove_mailboxes(step, id);
        self.say_hello(step, id);
        step.ready.links.push(LinkAction::Send(id, Frame::Pull));
        true
    }

    /// Forgets a link that has ended; with whom it was.
    pub(crate) fn forget_link<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
    ) -> Option<IdentityKey> {
        let gone = self.links.open.remove(&id)?;
        let identity = gone.peer.identity;
        let mut linked_still = false;
        for link in self.links.values_mut().filter(|link| link.peer.identity == identity) {
            // What was on its way on the lost link goes over this one.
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
