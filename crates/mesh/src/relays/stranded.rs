//! The mailboxes and drops at relays that cannot be reached, for which errands are made.

use std::collections::BTreeSet;

use tortalk_keys::relay::RelayAddress;
use tortalk_keys::relay_proof;
use tortalk_model::{IdentityKey, MailboxKey, Now, RelayKey};
use tortalk_seal::card_drop;

use super::Relays;
use super::own::seal_drop;
use crate::Mesh;
use crate::relay_io::CardDrop;

/// The retired mailboxes that are fetched, newest first.
const RETIRED_MAX: usize = 3;

impl Relays {
    /// Returns the address under which cards name a relay, unless no uplink would dial it.
    pub(crate) fn public_address(&self, relay: &RelayKey) -> Option<&RelayAddress> {
        let known = self.known.get(relay)?;
        let all = [&known.first_address, &known.address].into_iter();
        all.chain(&known.alternative_addresses).find(|address| address.may_be_public())
    }

    /// Returns true while a relay that is needed has neither come up nor failed.
    pub(crate) fn is_connecting(&self) -> bool {
        let mut asked = self.known.values().filter(|known| known.connect_requested_at.is_some());
        asked.any(|known| known.up.is_none() && !known.failed)
    }

    /// A relay that is not in use is forgotten with its failure, so the others have to tell.
    fn is_out_of_reach(&self, relay: &RelayKey) -> bool {
        let mut public = self.known.values().filter(|known| known.address.may_be_public());
        self.has_failed(relay)
            || public.clone().any(|known| known.failed) && public.all(|known| known.up.is_none())
    }
}

impl Mesh {
    /// Returns the mailboxes that contacts and groups write to, at each relay that hosts them.
    pub(crate) fn hosted_mailboxes(&self, now: Now) -> Vec<(RelayKey, MailboxKey)> {
        let keys = &self.keyring;
        let retired =
            keys.retired_mailboxes.iter().rev().filter(|retired| now.wall < retired.until);
        let retired = retired.take(RETIRED_MAX).map(|retired| retired.secret.public());
        let private = Vec::from_iter([keys.contact_mailbox.public()].into_iter().chain(retired));
        let member = self.contact_book.members.own.as_ref().map(|(card, _)| card.mailbox);
        let at = |relay: RelayKey| {
            // req: GRP-68
            let private = private.iter().copied().filter(move |_| self.relays.is_own(&relay));
            private.chain(member).map(move |mailbox| (relay, mailbox))
        };
        self.relays.hosts().into_iter().flat_map(at).collect()
    }

    /// Returns the drops that we need and cannot reach, each at one relay, and with its contact.
    // req: RLC-18
    pub(crate) fn stranded_drops(
        &self,
        now: Now,
    ) -> Vec<(RelayAddress, MailboxKey, Option<IdentityKey>)> {
        let known = self.contact_book.ids().filter_map(|id| self.contact_book.accepted(&id));
        let mut contacts = Vec::from_iter(known.filter(|known| {
            let contact = &known.contact.identity;
            (known.uses_invite() || self.needs_newer_card(contact, now))
                && self.links.open_ids_for(contact).is_empty()
        }));
        contacts.sort_by_key(|known| core::cmp::Reverse(known.contact.added_at));
        let of_contacts = contacts.iter().map(|known| known.contact.identity).flat_map(|contact| {
            let drops = self.drops_of(&contact, now).into_iter();
            drops.map(move |(relay, mailbox)| (relay, mailbox, Some(contact)))
        });
        let of_members =
            self.relays.unread_member_drops().map(|(relay, mailbox)| (relay, mailbox, None));
        let mut taken = BTreeSet::new();
        let is_wanted = |(relay, mailbox, _): &(RelayAddress, MailboxKey, _)| {
            relay.may_be_public()
                && self.relays.is_out_of_reach(&relay.key())
                && taken.insert(*mailbox)
        };
        of_members.chain(of_contacts).filter(is_wanted).collect()
    }

    /// Returns the sequence of the card that belongs into the drop of one of our mailboxes.
    // req: RLC-05
    pub(crate) fn own_drop_seq(&self, mailbox: MailboxKey) -> Option<u64> {
        let member = self.contact_book.members.own.iter().find(|(card, _)| card.mailbox == mailbox);
        let card = self.own_contact_card().filter(|card| {
            card.contact_mailbox() == Some(mailbox)
                && self.keyring.contact_mailbox.public() == mailbox
        });
        card.map(|card| card.seq()).or_else(|| member.map(|(card, _)| card.seq))
    }

    /// Seals and signs that card.
    pub(crate) fn seal_own_drop(&mut self, mailbox: MailboxKey) -> Option<CardDrop> {
        let seq = self.own_drop_seq(mailbox)?;
        let member = self.contact_book.members.own.iter().find(|(card, _)| card.mailbox == mailbox);
        if let Some((card, secret)) = member {
            let blob = card_drop::seal_member(card, &mut *self.entropy);
            let signature = *relay_proof::card_drop::sign(secret, seq, &blob).as_bytes();
            return Some(CardDrop { seq, blob, signature });
        }
        let (card, keys) = (self.own_contact_card()?.clone(), &self.keyring);
        Some(seal_drop(&keys.contact_mailbox, &card, &keys.contact_read_key, &mut *self.entropy))
    }
}
