//! The contacts whom messages may not reach.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::protocol::{ContactProblem, ProblemKind};
use tortalk_keys::card::Card;
use tortalk_mesh::{Contact, ContactStatus, Problem, Retirement};
use tortalk_model::{IdentityKey, Now};
use tortalk_store::StoreError;

use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Lists the contacts with a problem. Empty while the state machine waits to be rebuilt.
    pub(crate) fn problem_lines(&mut self) -> Result<Vec<ContactProblem>, StoreError> {
        let problems = self.problems_of(None, self.driver.now())?;
        let cards = self.core.mesh.applicant_cards().map(|card| (card.identity(), card));
        let applicants: BTreeMap<_, _> = cards.collect();
        let line = |(identity, kind): (IdentityKey, ProblemKind)| {
            let name = self.core.name_of(&identity)?;
            let mut problem = ContactProblem::new(identity.to_string(), name, kind);
            let claims = applicants.values().filter(|card| succeeds(card, identity));
            problem.claimed_by = claims.map(|card| card.identity().to_string()).collect();
            Ok(problem)
        };
        problems.into_iter().map(line).collect()
    }

    /// Returns the problems of one contact, or of all.
    pub(crate) fn problems_of(
        &mut self,
        only: Option<&IdentityKey>,
        now: Now,
    ) -> Result<BTreeMap<IdentityKey, ProblemKind>, StoreError> {
        if self.core.state.is_stale() {
            return Ok(BTreeMap::new());
        }
        let problems = self.core.mesh.problems_of(only, now, &self.core.store)?;
        let mut problems =
            problems.into_iter().map(|(identity, kind)| (identity, problem_kind(kind))).collect();
        self.add_revoked_keys(only, &mut problems)?;
        if self.driver.dials_onion_services() {
            self.add_missing_onion_addresses(only, &mut problems)?;
        }
        Ok(problems)
    }

    /// Marks the contacts whose key has ended, which the list of contacts shows only as blocked.
    /// The warning about a self-revocation ends once the user has accepted its sender.
    fn add_revoked_keys(
        &mut self,
        only: Option<&IdentityKey>,
        problems: &mut BTreeMap<IdentityKey, ProblemKind>,
    ) -> Result<(), StoreError> {
        let applicants: Vec<_> = self.core.mesh.applicant_cards().collect();
        let contacts = self.core.contacts()?;
        let accepted = contacts.all().iter().filter(|one| one.standing == ContactStatus::Accepted);
        let is_succeeded = |old: IdentityKey| {
            let mut cards =
                accepted.clone().filter_map(|one| Card::parse_trusted(one.card.as_ref()?).ok());
            cards.any(|card| succeeds(&card, old))
        };

        for Contact { identity, standing, recovery, .. } in contacts.one_or_all(only) {
            // Removing the contact must not remove the warning from a request in their name.
            if recovery.ended == Some(Retirement::Revoked)
                && *standing == ContactStatus::Unwanted
                && applicants.iter().any(|card| succeeds(card, *identity))
            {
                problems.insert(*identity, ProblemKind::KeyDisowned);
            }
            if recovery.ended.is_some()
                && *standing == ContactStatus::Blocked
                && (!problems.contains_key(identity) || is_succeeded(*identity))
            {
                problems.insert(*identity, ProblemKind::KeyRevoked);
            }
        }
        Ok(())
    }

    /// Marks the contacts to whom Tor has no route. This replaces the problems that follow from it.
    // req: REQ-55
    fn add_missing_onion_addresses(
        &mut self,
        only: Option<&IdentityKey>,
        problems: &mut BTreeMap<IdentityKey, ProblemKind>,
    ) -> Result<(), StoreError> {
        let linked: BTreeSet<_> = self.core.links().map(|link| link.identity).collect();
        for contact in self.core.contacts()?.one_or_all(only) {
            let card = contact.card.as_deref().and_then(|bytes| Card::parse_trusted(bytes).ok());
            let Some(part) = card.as_ref().and_then(Card::contact) else { continue };
            let lacks_relay = match problems.get(&contact.identity) {
                Some(ProblemKind::KeyDisowned | ProblemKind::UnprovedSuccessor) => continue,
                Some(ProblemKind::RelaysUnreachable) => true,
                _ => part.relays.is_empty(),
            };
            if lacks_relay
                && part.onion.is_none()
                && contact.standing == ContactStatus::Accepted
                && !linked.contains(&contact.identity)
            {
                problems.insert(contact.identity, ProblemKind::NoOnionAddress);
            }
        }
        Ok(())
    }
}

/// Returns true if a card claims, with or without proof, that its identity succeeds `old`.
pub(crate) fn succeeds(card: &Card, old: IdentityKey) -> bool {
    let statements = card.predecessors().into_iter().chain(card.predecessor_revocation());
    statements.map(|statement| statement.identity).any(|identity| identity == old)
}

const fn problem_kind(problem: Problem) -> ProblemKind {
    match problem {
        Problem::KeyDisowned => ProblemKind::KeyDisowned,
        Problem::UnprovedSuccessor => ProblemKind::UnprovedSuccessor,
        Problem::NotAccepted => ProblemKind::NotAccepted,
        Problem::RelaysUnreachable => ProblemKind::RelaysUnreachable,
        Problem::NewKeyUnconfirmed => ProblemKind::NewKeyUnconfirmed,
        Problem::NoKey => ProblemKind::NoKey,
        Problem::Unanswered => ProblemKind::Unanswered,
        _ => ProblemKind::Other,
    }
}
