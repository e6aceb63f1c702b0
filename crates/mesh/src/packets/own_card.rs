//! Signing our member card.

use tortalk_keys::card::{SealingKeyEntry, next_seq};
use tortalk_keys::member_card::{MemberCard, MemberDetails};
use tortalk_model::{MailboxKey, Now, entropy};

use crate::step::Step;
use crate::{Mesh, Published, Read, Ready};

impl Mesh {
    /// Takes a member card into use, and returns it if it is not the one in use already. It is
    /// `last` if that is still true, and otherwise outranks it.
    pub fn refresh_member_card<R: Read>(
        &mut self,
        last: Option<&MemberCard>,
        now: Now,
        store: &R,
    ) -> Option<(MemberCard, Ready)> {
        let (keys, in_use) =
            (&self.keyring, self.contact_book.members.own.as_ref().map(|(card, _)| card));
        let newest = keys.sealing.iter().rev().find(|key| key.published == Published::ToMembers)?;
        let key = SealingKeyEntry {
            device_id: keys.device_id,
            not_before: newest.not_before,
            not_after: newest.not_after,
            public: Box::new(newest.secret.public().as_bytes().try_into().ok()?),
        };
        // A relay that the user has removed knows the mailbox and its deposit key (RLC-32).
        let hosts = self.relays.hosts();
        let kept = last.filter(|card| {
            self.config.awaits_relays
                || card.details.relays.iter().all(|relay| hosts.contains(&relay.key()))
        });
        let intro = keys.intro_mailbox.public();
        let is_checked = in_use == last && self.packets.intro_mailbox == Some(intro);
        let kept = kept.filter(|card| {
            is_checked || card.details.mailbox_secret(&keys.intro_mailbox).public() == card.mailbox
        });
        let read_key =
            kept.map_or_else(|| entropy::array(&mut *self.entropy), |card| card.details.read_key);
        let mut details = MemberDetails::new(self.config.name.trim().to_owned(), key, read_key);
        (details.recovery, details.has_push) = (keys.recovery.hash, self.has_push);
        // req: REQ-59
        details.takes_requests = Some(!self.contact_book.members.refuses_requests);
        // req: GKY-01
        details.has_daily_keys = true;
        // req: DEV-04
        details.devices = Some(self.contact_book.members.own_devices.clone());
        // A relay refuses packets for a mailbox that it has not registered.
        // req: GRP-39
        if let Some(card) = kept {
            self.relays.name_in_member_card(&mut details, card.mailbox);
        }
        // A new card makes the members send again what they have left there.
        let is_lost = core::mem::take(&mut self.packets.is_mailbox_lost);
        let current = kept.filter(|card| card.details == details && !is_lost);
        if current.is_some() && is_checked {
            return None;
        }

        let secret = details.mailbox_secret(&keys.intro_mailbox);
        // The random step keeps two copies of a profile from signing the same sequence.
        let skipped = u16::from_be_bytes(entropy::array(&mut *self.entropy));
        let seq = next_seq(last.map(|card| card.seq), now.wall.ceil_to_hour())
            .saturating_add(skipped.into());
        let card = current
            .cloned()
            .or_else(|| MemberCard::sign(&details, seq, &keys.identity, &secret).ok())?;
        let is_new_mailbox = !self.is_member_mailbox(&card.mailbox);
        (self.contact_book.members.own, self.packets.intro_mailbox) =
            (Some((card.clone(), secret)), Some(intro));
        self.relays.mark_changed();
        let mut step = Step::new(now, store);
        for id in self.links.ids().into_iter().filter(|_| is_new_mailbox) {
            self.prove_mailboxes(&mut step, id);
        }
        Some((card, step.ready))
    }

    pub(crate) fn is_member_mailbox(&self, mailbox: &MailboxKey) -> bool {
        self.contact_book.members.own.as_ref().is_some_and(|(card, _)| card.mailbox == *mailbox)
    }
}
