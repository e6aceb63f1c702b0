//! Sends new sealing keys through carriers, to contacts who cannot fetch them from a relay.

use core::time::Duration;

use tortalk_model::MonoMillis;
use tortalk_records::has_passed;
use tortalk_seal::Body;

use super::ContactFlow;
use crate::contact_book::ContactState;
use crate::step::Step;
use crate::{Mesh, Read};

/// The minimum interval per contact. Keys are rotated as often.
const WEEK: Duration = Duration::from_secs(7 * 24 * 3600);
/// The updates of two weeks then take at most a quarter of our quota at a carrier.
const UPDATES_PER_WEEK: usize = 64;
const CHECK_INTERVAL: Duration = Duration::from_secs(60);

impl ContactFlow {
    /// Schedules a check, because a carrier may have arrived.
    pub(crate) const fn check_keys_soon(&mut self) {
        self.next_key_check = MonoMillis(0);
    }
}

impl Mesh {
    /// Sends our card to the absent contacts who lack its long-lived key, if a carrier is linked.
    // req: CAR-39
    pub(crate) fn announce_keys<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now;
        if now.mono < self.contact_flow.next_key_check {
            return;
        }
        self.contact_flow.next_key_check = now.mono + CHECK_INTERVAL;
        let has_carrier = self.links.values().any(|link| {
            link.takes_envelopes() && self.contact_book.is_accepted(&link.peer.identity)
        });
        if !has_carrier || self.has_working_own_relay() {
            return;
        }
        let Some(card) = self.own_contact_card() else { return };
        let Some(key) = card.sealing_keys().iter().max_by_key(|key| key.not_after) else { return };
        let is_recent = |known: &&ContactState| {
            known.off_grid.key_sent_at.is_some_and(|at| !has_passed(at, WEEK, now.wall))
        };
        let (recent, others): (Vec<_>, Vec<_>) = self.contact_book.all().partition(is_recent);
        let mut due = Vec::new();
        for known in others {
            let contact = known.contact.identity;
            let told_at = known.off_grid.key_sent_at.unwrap_or(known.contact.added_at);
            // A time in the future was recorded with a wrong clock.
            if (told_at < key.not_before || told_at > now.wall.saturating_add(WEEK))
                && self.contact_book.is_accepted(&contact)
                && self.links.open_ids_for(&contact).is_empty()
                && self.can_seal(&contact, now)
            {
                due.push((told_at, contact));
            }
        }
        due.sort_unstable();
        due.truncate(UPDATES_PER_WEEK.saturating_sub(recent.len()));
        let card = card.as_bytes().to_vec();
        for (_, contact) in due {
            self.send_once(step, &contact, Body::Card { card: card.clone() });
            if let Some(known) = self.contact_book.get_mut(&contact) {
                known.update_off_grid(step, |state| state.key_sent_at = Some(now.wall));
            }
        }
    }
}
