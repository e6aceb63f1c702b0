//! Detection of contacts with whom the protocol may not be able to regain contact alone.

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_keys::card::Card;
use tortalk_model::{IdentityKey, Now};

use crate::contact_book::ContactState;
use crate::mesh::Mesh;
use crate::store_read::Read;
use crate::store_write::ContactStatus;

/// The most pending messages of a contact that are searched for one whose age is known.
const EXAMINED_MAX: usize = 32;

/// Time without a receipt after which the user is told.
const UNANSWERED_AFTER: Duration = Duration::from_secs(24 * 3600);

/// A reason why messages to a contact may not arrive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Problem {
    /// Their key has revoked itself, and no successor has been proved.
    KeyDisowned,
    /// A stranger who wants to be a contact claims to be their successor, without a valid proof.
    UnprovedSuccessor,
    /// They are linked and treat us as a stranger, although they once accepted us.
    NotAccepted,
    /// They are not linked, and all their relays have failed.
    RelaysUnreachable,
    /// They have not answered since our identity changed.
    NewKeyUnconfirmed,
    /// A message is waiting, because no valid key of theirs is known.
    NoKey,
    /// A message has had no receipt for a day.
    Unanswered,
}

impl Mesh {
    /// Returns the contacts that have a problem, ordered by identity.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    // req: REQ-55
    pub fn problems<R: Read>(
        &self,
        now: Now,
        store: &R,
    ) -> Result<Vec<(IdentityKey, Problem)>, R::Error> {
        self.problems_of(None, now, store)
    }

    /// Like [`Self::problems`], for one contact or for all.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    pub fn problems_of<R: Read>(
        &self,
        only: Option<&IdentityKey>,
        now: Now,
        store: &R,
    ) -> Result<Vec<(IdentityKey, Problem)>, R::Error> {
        let statements = self.applicant_cards().flat_map(|card| card.predecessors());
        let claimed: BTreeSet<_> = statements.map(|statement| statement.identity).collect();
        let mut problems = Vec::new();
        for known in self.contact_book.one_or_all(only).filter(|known| known.device_of.is_none()) {
            let identity = known.contact.identity;
            let problem = match known.contact.standing {
                _ if known.repair.disowned => Some(Problem::KeyDisowned),
                ContactStatus::Blocked | ContactStatus::Unwanted => None,
                _ if claimed.contains(&identity) => Some(Problem::UnprovedSuccessor),
                ContactStatus::Accepted => self.route_problem(known, now, store)?,
            };
            problems.extend(problem.map(|problem| (identity, problem)));
        }
        Ok(problems)
    }

    /// Returns the cards of the strangers who want to be contacts: those with a pending request,
    /// and linked ones who treat us as a contact. The latter send no request after we restore a
    /// backup.
    pub fn applicant_cards(&self) -> impl Iterator<Item = Card> {
        let requests =
            self.requests().filter_map(|request| Card::parse_trusted(&request.card).ok());
        let linked = self.links.values().filter_map(|link| link.card.as_ref()).filter(|card| {
            card.contact().is_some() && self.contact_book.get(&card.identity()).is_none()
        });
        requests.chain(linked.cloned()).filter(|card| !card.is_of_device())
    }

    /// Returns true if the owner of this contact card presents their intro card on a link.
    fn is_shown_as_stranger(&self, held: &Card) -> bool {
        let identity = held.identity();
        // They prove this mailbox once they accept us. Their contact card need not follow (GSP-09,
        // LIM-07).
        let is_proved = |mailbox| self.links.has_proved(&identity, &mailbox);
        self.links.intro_card_shown_by(&identity).is_some()
            && !held.contact_mailbox().is_some_and(is_proved)
    }

    fn route_problem<R: Read>(
        &self,
        known: &ContactState,
        now: Now,
        store: &R,
    ) -> Result<Option<Problem>, R::Error> {
        let identity = &known.contact.identity;
        if known.card.as_ref().is_some_and(|held| self.is_shown_as_stranger(held)) {
            return Ok(Some(Problem::NotAccepted));
        }
        // This comes first, because they may still write to a stolen key.
        if known.ask_by.is_some() {
            return Ok(Some(Problem::NewKeyUnconfirmed));
        }
        let relays = self.relay_keys_of(identity);
        let are_down = !relays.is_empty() && relays.iter().all(|key| self.relays.has_failed(key));
        if are_down && self.links.open_ids_for(identity).is_empty() {
            return Ok(Some(Problem::RelaysUnreachable));
        }
        let pending = store.oldest_unfinished(identity, EXAMINED_MAX)?;
        if pending.is_empty() {
            return Ok(None);
        }
        // A linked successor has our request, and only has to accept it.
        let is_unasked = || self.links.open_ids_for(identity).is_empty();
        let has_talked =
            known.card.is_some() || (known.contact.recovery.before.is_some() && is_unasked());
        if has_talked && !known.repair.unchecked && !self.can_seal(identity, now) {
            return Ok(Some(Problem::NoKey));
        }
        for id in pending {
            // The age of a message that was written in 1970 is unknown once the clock is set.
            if let Some(message) = store.outgoing(&id)?
                && message.written_at.is_unset() == now.wall.is_unset()
            {
                let overdue_at = message.written_at.saturating_add(UNANSWERED_AFTER);
                return Ok((overdue_at <= now.wall).then_some(Problem::Unanswered));
            }
        }
        Ok(None)
    }
}
