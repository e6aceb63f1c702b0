//! Relays from other people's links and invites end with the reason for which they were taken.
//!
//! A link's relay serves only groups (GRP-68). An invite's is adopted, but stays only if the
//! request is accepted (INV-18). An adopted relay without a loan stays until the user removes it.

use tortalk_api::protocol::{ErrorKind, GroupRelay, Request};
use tortalk_groups::Standing;
use tortalk_keys::invite::GroupLink;
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::{BorrowedRelay, Contact, ContactStatus, Outcome, Read as _};
use tortalk_model::limits::{CARD_RELAYS_MAX, REQUEST_KEPT};
use tortalk_model::{IdentityKey, UnixMillis};
use tortalk_store::{LoanReason, RelayLoan, Store, StoreError};

use crate::conversations::refused;
use crate::groups::{answer, link_title};
use crate::relays::is_named_by;
use crate::render::relays_of;
use crate::requests::{PlanError, PostCommit};
use crate::{Batch, Driver, Engine, format_relay_address};

/// The stored loans, and what has been derived from them for the current state machine.
pub(crate) struct RelayLoans {
    /// Each group's relays are in order of preference.
    all: Vec<RelayLoan>,
    /// The relays that the state machine was last given.
    supplied: Vec<BorrowedRelay>,
    /// The revision of the groups that were last searched for members who use these relays.
    searched_at: Option<u64>,
}

impl RelayLoans {
    pub(crate) fn load(store: &Store) -> Result<Self, StoreError> {
        Ok(Self { all: store.relay_loans()?, supplied: Vec::new(), searched_at: None })
    }

    /// Returns true if a group has relays, but the member card has no room for any of them.
    pub(crate) fn is_crowded_out(&self, group: &IdentityKey) -> bool {
        self.all.iter().any(|loan| loan.reason == LoanReason::Group(*group))
            && !self.is_supplied_for(group)
    }

    pub(crate) fn is_supplied_for(&self, group: &IdentityKey) -> bool {
        self.supplied.iter().any(|relay| relay.groups.contains(group))
    }

    /// Selects as many relays as a member card holds. Each group gets one before any gets two.
    fn for_groups(&self) -> Vec<BorrowedRelay> {
        let mut ranked = Vec::new();
        for (at, loan) in self.all.iter().enumerate() {
            if let LoanReason::Group(group) = loan.reason {
                let rank = self.all[..at].iter().filter(|one| one.reason == loan.reason).count();
                ranked.push((rank, group, &loan.relay));
            }
        }
        ranked.sort_by_key(|(rank, ..)| *rank);
        let mut relays = Vec::<BorrowedRelay>::new();
        for (_, group, relay) in ranked {
            match relays.iter_mut().find(|one| one.address.key() == relay.key()) {
                Some(known) => known.groups.push(group),
                None => relays.push(BorrowedRelay::new(relay.clone(), vec![group])),
            }
        }
        relays.truncate(CARD_RELAYS_MAX);
        relays
    }
}

impl<D: Driver> Engine<D> {
    /// Takes a link's relays for its group, unless the user has a relay that will last. The adopted
    /// relays of a member who needs a link may be gone.
    // req: GRP-68
    pub(crate) fn borrow_link_relays(
        &mut self,
        batch: &mut Batch<D>,
        link: &GroupLink,
    ) -> Result<(), StoreError> {
        if self.has_configured_relays()
            || self.has_lasting_adoption() && !self.core.groups.is_fellow(&link.admin)
        {
            return Ok(());
        }
        let (reason, mut loans) = (LoanReason::Group(link.group), self.core.loans.all.clone());
        let earlier = Vec::from_iter(loans.extract_if(.., |loan| loan.reason == reason));
        let mut relays = Vec::<&RelayAddress>::new();
        for relay in link.relays.iter().chain(earlier.iter().map(|loan| &loan.relay)) {
            if relays.len() < CARD_RELAYS_MAX && relays.iter().all(|one| one.key() != relay.key()) {
                relays.push(relay);
            }
        }
        loans.extend(relays.into_iter().map(|relay| RelayLoan::new(relay.clone(), reason)));
        self.store_loans(batch, loans)
    }

    /// Ties an adopted relay to the request to its inviter, unless they have accepted the user.
    // req: INV-18
    pub(crate) fn tie_to_request(
        &mut self,
        batch: &mut Batch<D>,
        relay: &RelayAddress,
        inviter: &Contact,
    ) -> Result<(), StoreError> {
        let mut loans = self.core.loans.all.clone();
        loans.retain(|loan| !is_for_request(loan, relay));
        let reason = LoanReason::Request(inviter.identity, inviter.added_at);
        loans.extend(inviter.card.is_none().then(|| RelayLoan::new(relay.clone(), reason)));
        self.store_loans(batch, loans)
    }

    /// Ends the loans whose reasons have ended, and tells the state machine of those for groups.
    pub(crate) fn review_relay_loans(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if self.core.loans.all.is_empty() && self.core.loans.supplied.is_empty() {
            return Ok(());
        }
        self.review_request_loans(batch)?;
        let mut loans = self.core.loans.all.clone();
        let revision = self.core.groups.revision();
        if self.core.loans.searched_at.replace(revision) != Some(revision) {
            loans.extend(self.loans_for_other_groups());
        }
        // req: GRP-71
        loans.retain(|loan| match loan.reason {
            LoanReason::Group(group) => self.core.groups.needs_route(&group),
            _ => true,
        });
        self.store_loans(batch, loans)?;
        let relays = self.core.loans.for_groups();
        if relays != self.core.loans.supplied {
            self.core.loans.supplied.clone_from(&relays);
            let (now, core) = (self.driver.now(), &mut self.core);
            let ready = core.mesh.set_borrowed_relays(relays, now, &core.store);
            self.views.invalidate_all();
            self.absorb(batch, ready)?;
        }
        Ok(())
    }

    /// Handles `keep_relay`, and `remove_relay` for the relay of a group. Returns the responder of
    /// any other request.
    pub(crate) fn handle_loan_request(
        &mut self,
        batch: &mut Batch<D>,
        request: &Request,
        responder: D::Responder,
    ) -> Result<Option<D::Responder>, StoreError> {
        let then = match request {
            Request::KeepRelay { .. } => PostCommit::Answer,
            Request::RemoveRelay { url } if self.is_group_relay(url) => PostCommit::RelayRemoved,
            _ => return Ok(Some(responder)),
        };
        let id = self.next_request_id();
        batch.commands.insert(id, (then, responder));
        self.wake(batch)?;
        let mut loans = self.core.loans.all.clone();
        let result = match request {
            Request::RemoveRelay { url } => {
                loans.retain(|loan| !is_named_by(&loan.relay, url));
                self.store_loans(batch, loans).map_err(PlanError::Store)
            }
            Request::KeepRelay { url } => self.keep_relay(batch, url),
            _ => Ok(()),
        };
        answer(batch, id, result.map(|()| Outcome::Done)).map(|()| None)
    }

    /// Lists the relays that serve only groups.
    pub(crate) fn group_relays(&self) -> Vec<GroupRelay> {
        let groups = &self.core.groups;
        let name = |id: &IdentityKey| {
            let asked = || groups.applications().find(|one| one.link.group == *id);
            let known = groups.get(id).map(|group| group.state().name.clone());
            known.or_else(|| asked().map(|one| link_title(&one.link)))
        };
        let lines = self.core.group_relays().map(|one| {
            let line = self.driver.group_relay_status(&self.core, &one.address);
            let names = one.groups.iter().filter_map(name).collect();
            GroupRelay::new(line, names, !self.has_configured_relays())
        });
        lines.collect()
    }

    /// Returns the address of a working relay that serves a group with this person, if the user has
    /// none for private messages.
    // req: GRP-72
    pub(crate) fn relay_shared_with(
        &self,
        person: &IdentityKey,
    ) -> Result<Option<String>, StoreError> {
        let has_person = |id: &IdentityKey| {
            self.core.groups.get(id).is_some_and(|group| group.state().members.contains(person))
        };
        let shared = self.core.group_relays().find(|one| {
            one.groups.iter().any(has_person) && !self.core.mesh.has_relay_failed(&one.address)
        });
        let Some(shared) = shared else { return Ok(None) };
        Ok((!self.has_relay()?).then(|| format_relay_address(&shared.address)))
    }

    // req: GRP-72
    fn keep_relay(&mut self, batch: &mut Batch<D>, url: &str) -> Result<(), PlanError> {
        let named = self.core.loans.all.iter().filter(|loan| is_named_by(&loan.relay, url));
        let relays = Vec::from_iter(named.map(|loan| loan.relay.clone()));
        if relays.is_empty() {
            let message = "no link has brought this relay: `tortalk relays` lists them";
            return Err(refused(ErrorKind::BadAddress, message));
        }
        if self.has_configured_relays() {
            let message = "you have a relay of your own: add another with `tortalk relays add`";
            return Err(refused(ErrorKind::NotAllowed, message));
        }
        let mut ready = self.core.mesh.adopt(&relays, self.driver.now(), &self.core.store);
        // No invite has caused this, so no chat gets a notice and no request a loan.
        batch.ready.events.append(&mut ready.events);
        self.absorb(batch, ready)?;
        self.views.invalidate_all();
        let mut loans = self.core.loans.all.clone();
        loans.retain(|loan| !relays.iter().any(|relay| is_for_request(loan, relay)));
        Ok(self.store_loans(batch, loans)?)
    }

    // req: INV-18
    fn review_request_loans(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        for loan in self.core.loans.all.clone() {
            let LoanReason::Request(to, since) = loan.reason else { continue };
            let inviter = self.current_contact(&to).filter(|one| is_wanted(one));
            let is_settled = inviter.is_some_and(|one| one.card.is_some())
                || !self.core.mesh.adopted_relays().contains(&loan.relay);
            if !is_settled && inviter.map(|one| self.awaits_answer(one)).transpose()? == Some(true)
            {
                continue;
            }
            let mut loans = self.core.loans.all.clone();
            loans.retain(|other| *other != loan);
            self.store_loans(batch, loans)?;
            if !is_settled {
                self.end_adoption(batch, &loan.relay, since)?;
            }
        }
        Ok(())
    }

    /// Gives up the relay of a request that has failed. Somebody who was added since may have no
    /// other way to the user: their invite's relay then takes its place, as it would have at first.
    fn end_adoption(
        &mut self,
        batch: &mut Batch<D>,
        relay: &RelayAddress,
        since: UnixMillis,
    ) -> Result<(), StoreError> {
        let mut dependants = Vec::new();
        for one in self.core.store.contacts()? {
            if is_wanted(&one)
                && one.added_at >= since
                && !relays_of(&one).is_empty()
                && (one.card.is_some() || self.awaits_answer(&one)?)
                && !self.has_configured_relays()
            {
                dependants.push(one);
            }
        }
        dependants.sort_by_key(|one| (one.card.is_none(), one.added_at));
        // Without an invite of theirs, they have come by the user's, which names this relay.
        let needs_it = |one: &&Contact| one.invite.is_none() || relays_of(one).contains(relay);
        if let Some(heir) = dependants.iter().find(needs_it) {
            return self.tie_to_request(batch, relay, heir);
        }
        let now = self.driver.now();
        let ready = self.core.mesh.give_up_relay(relay.key(), now, &self.core.store);
        self.absorb(batch, ready)?;
        self.views.invalidate_all();
        // The relay knows the contact mailbox (RLC-32).
        self.key_schedule.secrets_exposed();
        if let Some(next) = dependants.first()
            && self.core.mesh.adopted_relays().is_empty()
        {
            let ready = self.core.mesh.adopt(&relays_of(next), now, &self.core.store);
            self.absorb(batch, ready)?;
        }
        Ok(())
    }

    /// A declined request gets no answer. One that has a receipt does not expire either, so it
    /// counts for as long as it can travel and then wait.
    fn awaits_answer(&self, contact: &Contact) -> Result<bool, StoreError> {
        let request = contact.requested.map(|id| self.core.store.outgoing(&id)).transpose()?;
        let is_old = request.flatten().is_some_and(|request| {
            let until = request.written_at.saturating_add(2 * REQUEST_KEPT);
            !request.written_at.is_unset() && until < self.driver.now().wall
        });
        Ok(!is_old && !self.has_request_ended(&contact.identity)?)
    }

    /// Lets a relay also serve each group in which it is another member's own. Everybody there
    /// deposits at it anyway, and a group that carries another on needs a route too.
    fn loans_for_other_groups(&self) -> Vec<RelayLoan> {
        let (groups, mut found) = (&self.core.groups, Vec::new());
        for group in groups.iter().filter(|group| group.standing() == Standing::Member) {
            let reason = LoanReason::Group(group.id());
            if self.core.loans.all.iter().any(|loan| loan.reason == reason) {
                continue;
            }
            let others =
                group.state().members.iter().filter(|one| **one != self.core.mesh.person());
            let cards = others.filter_map(|one| groups.cards().get(one));
            let used = Vec::from_iter(cards.flat_map(|card| card.details.relays_for([])));
            let shared = self.core.loans.for_groups().into_iter().map(|one| one.address);
            let shared = shared.filter(|relay| used.contains(relay));
            found.extend(shared.map(|relay| RelayLoan::new(relay, reason)));
        }
        found
    }

    fn store_loans(
        &mut self,
        batch: &mut Batch<D>,
        loans: Vec<RelayLoan>,
    ) -> Result<(), StoreError> {
        if loans != self.core.loans.all {
            self.begin(batch)?;
            self.core.store.put_relay_loans(&loans)?;
            self.core.loans.all = loans;
        }
        Ok(())
    }

    /// Reads the loans, because the state machine gets them only at the end of its first batch.
    fn is_group_relay(&self, url: &str) -> bool {
        self.core.loans.all.iter().any(|loan| is_named_by(&loan.relay, url))
            && !self.core.mesh.adopted_relays().iter().any(|relay| is_named_by(relay, url))
            && !self.driver.has_configured_relay(url)
    }

    fn has_configured_relays(&self) -> bool {
        self.core.config.awaits_relays || !self.core.config.relays.is_empty()
    }

    fn has_lasting_adoption(&self) -> bool {
        let is_lasting = |relay| !self.core.loans.all.iter().any(|one| is_for_request(one, relay));
        self.core.mesh.adopted_relays().iter().any(is_lasting)
    }
}

fn is_for_request(loan: &RelayLoan, relay: &RelayAddress) -> bool {
    matches!(loan.reason, LoanReason::Request(..)) && loan.relay.key() == relay.key()
}

fn is_wanted(contact: &Contact) -> bool {
    contact.standing == ContactStatus::Accepted
}
