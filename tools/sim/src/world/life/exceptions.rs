//! The cases in which the protocol cannot deliver a text in time, or cannot warn a user.

use tortalk_keys::card::Card;
use tortalk_mesh::{IncomingMessage, Visibility};
use tortalk_model::envelope::key_id;
use tortalk_model::limits::RESENDS_OPEN_MAX;
use tortalk_seal::Body;

use super::reunion::KEPT_RUNNING_MS;
use crate::life::Route;
use crate::plan::FinalPhase;
use crate::time::{MINUTE, Moment};
use crate::violation::Violation;
use crate::world::World;

/// The period in which a node limits its answers to resend requests (DLV-19).
const RESENDS_COUNTED_MS: u64 = 10 * MINUTE;
/// Time after which a node has repeated a resend request that got no answer.
const ASKED_AGAIN_MS: u64 = RESENDS_COUNTED_MS + MINUTE;

impl World {
    /// Records a message that a device has stored, if it is an open-ended resend request.
    pub(super) fn record_resend_request(&mut self, device: usize, message: &IncomingMessage) {
        if matches!(message.body, Body::ResendRequest(request) if request.to == u64::MAX)
            && let Some(&requester) = self.people.get(&message.contact)
        {
            self.life.resend_requests.entry((device, requester)).or_default().push(self.now);
        }
    }

    /// Returns until when the texts from one user to another may be late.
    pub(super) fn may_be_late_until(
        &mut self,
        from: usize,
        to: usize,
    ) -> Result<Option<Moment>, Violation> {
        // The only cards that they can fetch have keys that are not valid yet.
        if self.life.model.had_wrong_clock()
            && self.has_dead_card(from, to)
            && self.has_dead_card(to, from)
            && !self.problems_with(from, to)?.is_empty()
        {
            return Ok(Some(self.now + KEPT_RUNNING_MS));
        }
        Ok(self.resends_limited_until(from, to))
    }

    fn resends_limited_until(&self, from: usize, to: usize) -> Option<Moment> {
        let requests = self.life.resend_requests.get(&(from, to))?;
        let last = *requests.last()?;
        let recent = requests.iter().filter(|at| last.since(**at) < RESENDS_COUNTED_MS);
        (recent.count() > RESENDS_OPEN_MAX).then(|| last + ASKED_AGAIN_MS)
    }

    /// Returns true if `owner` has lost every key in the card that `user` holds, and has stopped
    /// publishing cards at its mailbox (RLC-05).
    fn has_dead_card(&self, user: usize, owner: usize) -> bool {
        let bytes = self
            .entry(user, owner)
            .and_then(|entry| entry.card.as_deref().or(entry.recovery.ask_by.as_deref()));
        let Some(card) = bytes.and_then(|bytes| Card::parse_trusted(bytes).ok()) else {
            return false;
        };
        let keyring = self.devices[owner].keyring();
        let mut keys = card.sealing_keys().iter();
        card.contact_mailbox() != Some(keyring.contact_mailbox.public())
            && keys.all(|key| keyring.sealing_secret(key_id(&key.public[..])).is_none())
    }

    /// Returns true if a thief answers `user` in the contact's name, and nothing that the contact's
    /// new device sends can reach `user`: its invite is out of date, or it is not admitted to a
    /// link. No protocol can warn such a user, so it is enough that the contact is told.
    pub(super) fn cannot_be_told(
        &mut self,
        user: usize,
        contact: usize,
    ) -> Result<bool, Violation> {
        let known = self.entry(user, contact).map(|entry| entry.identity);
        let mut thieves = self.devices.iter().filter(|device| device.is_thief());
        if !thieves.any(|thief| Some(thief.identity()) == known) {
            return Ok(false);
        }
        let invite = self.current_invite(user)?.address;
        // A successor discards its invites, and relies on the cards.
        let has_no_invite = self.entry(contact, user).is_some_and(|entry| entry.invite.is_none());
        let is_outdated = self.life.users[contact].added_with.get(&user) != Some(&invite)
            || has_no_invite && self.has_dead_card(contact, user);
        let is_hidden = |user: usize| self.devices[user].visibility != Visibility::Everyone;
        let is_provable = self.entries(user, contact).any(|entry| self.is_provable(entry, contact));
        let is_refused = is_hidden(user) && (is_hidden(contact) || !is_provable);
        Ok(if self.plan.then == FinalPhase::Reunite(Route::Link) {
            is_refused
        } else {
            is_outdated
        })
    }
}
