//! Onion services: client authorisation for ours, and dial scheduling for those of contacts
//! (spec/tor.md, section 7).
//!
//! Changes are detected by observing the state machine's writes (`track_onion_writes`), so code
//! that writes envelopes or changes contacts need not report them. Once before each commit,
//! `serve_onions` emits the authorised clients, if they changed, and the dials to make.

mod dial_queue;
mod dials;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_keys::card::Card;
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::OnionAddress;
use tortalk_model::limits::{DIALS_IN_FLIGHT_MAX, ONION_CLIENTS_MAX};
use tortalk_model::{IdentityKey, MonoMillis, Now};

use super::{Link, Links};
use crate::contact_book::ContactState;
use crate::input::Visibility;
use crate::mesh::Mesh;
use crate::ready::{Access, OnionDial};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Purpose, Write};

use dial_queue::DialQueue;
use dials::{OnionDials, Service};

/// Dial attempts for a contact with nothing pending. Their service may still be starting.
const IDLE_DIAL_ATTEMPTS: u8 = 4;

/// In-memory onion service state.
pub(crate) struct Onions {
    /// Our own service, as listed in our cards.
    pub(crate) own: Option<OnionAddress>,
    /// True if contacts can be dialled over Tor.
    tor_works: bool,
    /// True if a contact is dialled only while something is pending for them.
    on_demand: bool,
    pub(super) dials: OnionDials,
    /// Contacts' services, from their newest cards.
    services: BTreeMap<IdentityKey, Service>,
    /// Client keys of accepted contacts, each with the sequence of the card it came from.
    clients: BTreeMap<IdentityKey, Client>,
    dial_queue: DialQueue,
    /// The access list last sent to the driver.
    access: Option<Access>,
    access_changed: bool,
}

type Client = (u64, [u8; 32]);
/// Callback that checks whether a contact has a currently valid key. This also depends on relay
/// clocks, which are not visible to links.
type CanSeal = fn(&Mesh, &IdentityKey, Now) -> bool;

impl Onions {
    /// Initialises the state with the service listed in our card.
    pub(crate) fn load(own_card: Option<&Card>) -> Self {
        Self {
            own: own_card.and_then(Card::contact).and_then(|part| part.onion.clone()),
            tor_works: false,
            on_demand: false,
            dials: OnionDials::default(),
            services: BTreeMap::new(),
            clients: BTreeMap::new(),
            dial_queue: DialQueue::default(),
            access: None,
            access_changed: true,
        }
    }

    /// Returns the number of onion dials in flight.
    pub(super) fn dials_in_flight(&self) -> usize {
        self.dials.in_flight()
    }
}

impl Links {
    /// Records that a contact is linked and need not be dialled.
    pub(super) fn on_contact_linked(&mut self, contact: &IdentityKey) {
        self.onions.dial_queue.mark_changed(contact);
    }

    /// Re-evaluates every contact that lists this service, because it may be dialable sooner than
    /// scheduled.
    fn reschedule_service(&mut self, public: &Service) {
        let Onions { services, dial_queue: wanted, .. } = &mut self.onions;
        let theirs = services.iter().filter(|(_, service)| *service == public);
        theirs.for_each(|(contact, _)| wanted.mark_changed(contact));
    }

    /// Records our service's address, for our cards.
    pub(crate) fn onion_up(&mut self, own: OnionAddress) {
        self.onions.own = Some(own);
    }

    /// Sets if contacts are dialled only while something is pending for them.
    pub(crate) const fn set_onion_dial_policy(&mut self, on_demand: bool) {
        self.onions.on_demand = on_demand;
    }

    /// Marks the access list as possibly changed.
    pub(super) const fn invalidate_onion_access(&mut self) {
        self.onions.access_changed = true;
    }

    pub(super) fn is_at_dial_limit(&self) -> bool {
        let all = self.dials.in_flight() + self.onions.dials_in_flight();
        self.onions.dials.is_full() || all >= DIALS_IN_FLIGHT_MAX
    }

    pub(super) fn is_linked(&self, identity: &IdentityKey) -> bool {
        self.values().any(|link| link.peer.identity == *identity)
    }
}

impl Mesh {
    /// Schedules a dial to an accepted contact as soon as allowed, with `tries` attempts even if
    /// nothing is pending. Strangers are not tracked, since their number is unbounded.
    pub(crate) fn queue_onion_dial(&mut self, contact: IdentityKey, tries: u8) {
        if self.contact_book.may_link(&contact) {
            let tries = if self.links.onions.on_demand { 0 } else { tries };
            self.links.onions.dial_queue.add(contact, tries);
        }
    }

    /// Records whether contacts can be dialled over Tor. Called again after an outage.
    pub(crate) fn on_tor_status(&mut self, works: bool) {
        self.links.onions.tor_works = works;
        if works {
            self.links.onions.dials.reset_all_backoffs();
            self.links.onions.services.clear();
            self.links.invites.restart_dials();
            for contact in self.contact_book.addressees().collect::<Vec<_>>() {
                self.update_contact_service(contact);
            }
        }
    }

    /// Handles the end of an onion dial. A resulting link has already been reported.
    pub(crate) fn on_onion_dialled<R: Read>(&mut self, step: &Step<'_, R>, dial: &OnionDial) {
        self.links.onions.dials.ended(&dial.public);
        if self.links.invites.end_dial(dial) {
            return;
        }
        // An answer from any other identity counts as a failure.
        if !self.links.is_linked(&dial.contact) {
            self.links.onions.dials.failed(&dial.public, step.now.mono, &mut *self.entropy);
        }
        self.links.reschedule_service(&dial.public);
    }

    /// Dials a contact without further backoff, because they have shown that they are online.
    pub(crate) fn dial_onion_soon(&mut self, contact: IdentityKey) {
        if let Some(OnionAddress { public, .. }) = self.onion_of(&contact) {
            self.links.onions.dials.reset_backoff(&public);
            self.links.reschedule_service(&public);
            self.queue_onion_dial(contact, IDLE_DIAL_ATTEMPTS);
        }
    }

    /// Backs off after a link that we dialled over Tor closed with a protocol error.
    pub(super) fn back_off_onion(&mut self, contact: &IdentityKey, now: MonoMillis) {
        if let Some(OnionAddress { public, .. }) = self.onion_of(contact) {
            self.links.onions.dials.failed(&public, now, &mut *self.entropy);
        }
    }

    /// Handles the closing of the last link to a peer.
    pub(super) fn on_last_link_closed(&mut self, gone: &Link) {
        let contact = gone.peer.identity;
        if !gone.protocol_error
            && let Some(OnionAddress { public, .. }) = self.onion_of(&contact)
        {
            self.links.onions.dials.reset_backoff(&public);
            self.links.reschedule_service(&public);
        }
        // There are no beacons over Tor, so the initiator redials.
        let again = gone.is_over_tor() && gone.role == Role::Initiator;
        self.queue_onion_dial(contact, if again { IDLE_DIAL_ATTEMPTS } else { 0 });
    }

    /// Scans this step's writes for contacts that have changed or have something pending.
    pub(crate) fn track_onion_writes<R: Read>(&mut self, step: &Step<'_, R>) {
        for write in &step.ready.writes {
            let contact = match write {
                Write::PutEnvelope(held) if held.purpose != Purpose::Carried => held.contact,
                Write::PutOutgoing(message) => message.contact,
                Write::HandOverAgain { peer, .. } => *peer,
                Write::PutRepairState { contact, .. } => {
                    self.update_onion_client(*contact);
                    continue;
                }
                Write::PutContact(contact) => {
                    self.update_onion_client(contact.identity);
                    self.update_contact_service(contact.identity);
                    self.queue_onion_dial(contact.identity, 0);
                    // Stop dialling a contact that is now blocked.
                    self.links.onions.dial_queue.mark_changed(&contact.identity);
                    continue;
                }
                Write::DropContact(identity) => {
                    self.update_onion_client(*identity);
                    self.links.onions.dial_queue.forget(identity);
                    self.links.onions.services.remove(identity);
                    self.queue_onion_dial(*identity, 0);
                    continue;
                }
                _ => continue,
            };
            self.queue_onion_dial(contact, 0);
            self.links.onions.dial_queue.mark_unstored(contact);
        }
    }

    /// Schedules a dial if the contact's service is new.
    fn update_contact_service(&mut self, contact: IdentityKey) {
        let Some(OnionAddress { public, .. }) = self.onion_of(&contact) else {
            self.links.onions.services.remove(&contact);
            return;
        };
        if self.links.onions.services.insert(contact, public) != Some(public) {
            self.queue_onion_dial(contact, IDLE_DIAL_ATTEMPTS);
        }
    }

    /// Loads the client keys of all contacts.
    pub(crate) fn load_onion_clients(&mut self) {
        for contact in self.contact_book.ids().collect::<Vec<_>>() {
            self.update_onion_client(contact);
        }
    }

    /// Updates a contact's client key, which may have changed or lost its authorisation.
    fn update_onion_client(&mut self, contact: IdentityKey) {
        let known =
            self.contact_book.get(&contact).filter(|_| self.contact_book.is_accepted(&contact));
        let client = known.and_then(|known| {
            let of = |card: &Card| Some((card.seq(), card.contact()?.onion.as_ref()?.client_auth));
            // req: TOR-73
            known.contact_card().map_or_else(|| of(&known.former_cards().next()?), of)
        });
        let invite = known.and_then(ContactState::invite_service);
        // req: INV-08
        let client = client.or_else(|| {
            invite.as_ref().map(|invite| (invite.expires_at.0, invite.onion.client_auth))
        });
        self.links.invites.set_service_of(contact, invite);
        let before = match client {
            Some(client) => self.links.onions.clients.insert(contact, client),
            None => self.links.onions.clients.remove(&contact),
        };
        self.links.onions.access_changed |= before != client;
    }

    /// Emits the access list changes and onion dials that are due.
    pub(crate) fn serve_onions<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        can_seal: CanSeal,
    ) -> Result<(), R::Error> {
        if core::mem::take(&mut self.links.onions.access_changed) {
            let access = self.onion_access();
            // req: TOR-44
            if self.links.onions.access.as_ref() != Some(&access) {
                self.links.onions.access = Some(access.clone());
                step.ready.access = Some(access);
            }
        }
        if self.dials_over_tor() {
            for contact in self.links.onions.dial_queue.take_changed() {
                self.schedule_onion_dial(&contact);
            }
            while !self.links.is_at_dial_limit()
                && let Some(contact) = self.links.onions.dial_queue.next(step.now.mono)
            {
                self.dial_over_tor(step, contact, can_seal)?;
            }
        }
        self.links.onions.dial_queue.clear_unstored();
        Ok(())
    }

    /// Returns when the next onion dial is due.
    pub(crate) fn onions_deadline(&self) -> Option<MonoMillis> {
        if !self.dials_over_tor() || self.links.is_at_dial_limit() {
            return None;
        }
        self.links.onions.dial_queue.deadline()
    }

    pub(crate) fn dials_over_tor(&self) -> bool {
        self.links.onions.tor_works && self.config.visibility != Visibility::Nobody
    }

    /// Schedules the contact's next dial, or drops it if none is needed.
    fn schedule_onion_dial(&mut self, contact: &IdentityKey) {
        // req: TOR-47
        let onion = self.onion_of(contact);
        // req: TOR-48
        match onion.filter(|_| !self.links.is_linked(contact)) {
            Some(OnionAddress { public, .. }) => {
                let from = self.links.onions.dials.next(&public);
                self.links.onions.dial_queue.schedule(contact, from);
            }
            None => self.links.onions.dial_queue.forget(contact),
        }
    }

    /// Dials a contact that is due, if the dial is still needed.
    fn dial_over_tor<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: IdentityKey,
        can_seal: CanSeal,
    ) -> Result<(), R::Error> {
        let Some(OnionAddress { public, port, .. }) = self.onion_of(&contact) else {
            self.links.onions.dial_queue.forget(&contact);
            return Ok(());
        };
        // Another contact that lists this service may have been dialled in the meantime.
        let from = self.links.onions.dials.next(&public);
        if from.is_none_or(|from| step.now.mono < from) {
            self.links.onions.dial_queue.schedule(&contact, from);
            return Ok(());
        }
        if !self.links.onions.dial_queue.must_dial(&contact)
            && !self.has_pending_for(step, &contact, can_seal)?
        {
            self.links.onions.dial_queue.forget(&contact);
            return Ok(());
        }
        self.links.onions.dial_queue.dialled(&contact);
        if self.links.onions.dials.request(public, step.now.mono) {
            step.ready.onion_dials.push(OnionDial { contact, public, port });
        }
        Ok(())
    }

    /// Returns true if we hold an envelope that the contact lacks, or a message that cannot be
    /// sealed until they present a new key.
    fn has_pending_for<R: Read>(
        &self,
        step: &Step<'_, R>,
        contact: &IdentityKey,
        can_seal: CanSeal,
    ) -> Result<bool, R::Error> {
        let pending = !step.store.pending_for(contact, None, 1)?.is_empty();
        Ok(pending
            || !can_seal(self, contact, step.now)
                && !step.store.oldest_unfinished(contact, 1)?.is_empty())
    }

    /// Returns the onion service in an accepted contact's newest card.
    fn onion_of(&self, contact: &IdentityKey) -> Option<OnionAddress> {
        if let Some(routes) = self.contact_book.parting_routes(contact) {
            return routes.onion.clone().filter(|_| self.contact_book.may_link(contact));
        }
        let known =
            self.contact_book.get(contact).filter(|_| self.contact_book.is_accepted(contact))?;
        known.contact_card()?.contact()?.onion.clone()
    }

    fn onion_access(&self) -> Access {
        if self.config.visibility == Visibility::Nobody {
            return Access::Nobody;
        }
        let mut newest: Vec<Client> = self.links.onions.clients.values().copied().collect();
        newest.sort_unstable_by(|a, b| b.cmp(a));
        let mut keys = BTreeSet::new();
        for (_, key) in newest {
            // req: TOR-40
            if keys.len() < ONION_CLIENTS_MAX {
                keys.insert(key);
            }
        }
        Access::Contacts(keys.into_iter().collect())
    }
}
