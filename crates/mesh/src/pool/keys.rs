//! The read keys under which this node wraps, and by which it recognises wrappers.

use tortalk_keys::card::CardKind;
use tortalk_model::{IdentityKey, MailboxKey};
use tortalk_seal::wrapping::{Contents, ReadKey, Unwrapped};

use crate::step::Step;
use crate::{Mesh, Read};

/// Maximum keys of other people that each wrapper is tried with.
const CARD_KEYS_MAX: usize = 64;
/// Maximum wrappers that are opened in one search. Any holder of a key can make many.
const SEARCHED_MAX: usize = 256;

/// The keys of the people whose cards we are looking for.
#[derive(Default)]
pub(super) struct CardSearch {
    searched: Vec<ReadKey>,
    /// The keys with which the wrappers that we already hold have yet to be tried.
    new: Vec<ReadKey>,
}

impl CardSearch {
    pub(super) fn keys(&self) -> impl Iterator<Item = &ReadKey> {
        self.searched.iter().chain(&self.new)
    }

    pub(super) const fn is_searching(&self) -> bool {
        !self.new.is_empty()
    }
}

impl Mesh {
    /// Supplies the read keys of the retired mailboxes, whenever the keyring is built.
    pub fn set_retired_read_keys(&mut self, keys: Vec<ReadKey>) {
        self.pool.retired_keys = keys;
    }

    /// Returns every key that can open a wrapper which concerns this node.
    pub fn bundle_keys(&self) -> Vec<ReadKey> {
        let accepted = self.contact_book.ids().filter_map(|id| self.contact_book.accepted(&id));
        let of_contacts =
            accepted.flat_map(|known| known.card_drops()).map(|drop| ReadKey::new(&drop.read_key));
        let of_errands = self.pool.pool.iter().flat_map(|pool| pool.errands.keys()).cloned();
        let others = self.admin_keys().chain(of_contacts).chain(of_errands);
        self.own_read_keys().into_iter().chain(others).collect()
    }

    pub(crate) fn own_read_keys(&self) -> Vec<ReadKey> {
        let member = self.contact_book.members.own.iter().map(|(card, _)| &card.details.read_key);
        let current = [&self.keyring.intro_read_key, &self.keyring.contact_read_key];
        current
            .into_iter()
            .chain(member)
            .map(ReadKey::new)
            .chain(self.pool.retired_keys.clone())
            .collect()
    }

    /// Returns the key under which an envelope for this person's mailbox is wrapped.
    pub(super) fn read_key_of(&self, to: &IdentityKey, mailbox: MailboxKey) -> Option<ReadKey> {
        let members = &self.contact_book.members;
        let member = members.cards.get(to).map(|card| (card.mailbox, card.details.read_key));
        let admin = members.admins.get(to).map(|(link, _)| (link.intro_mailbox, link.read_key));
        let drops =
            self.contact_book.accepted(to).map(|known| known.card_drops()).unwrap_or_default();
        let mut all =
            drops.iter().map(|drop| (drop.mailbox, drop.read_key)).chain(member).chain(admin);
        // Any key that they still have will do for an earlier mailbox.
        let fallback =
            drops.iter().find(|drop| drop.kind == CardKind::Contact).map(|drop| drop.read_key);
        let key = all.find(|(known, _)| *known == mailbox).map(|(_, key)| key).or(fallback);
        key.filter(|_| !self.contact_book.is_blocked(to)).as_ref().map(ReadKey::new)
    }

    pub(super) fn review_card_search<R: Read>(
        &mut self,
        step: &Step<'_, R>,
    ) -> Result<(), R::Error> {
        let mut waiting = Vec::new();
        for known in self.contact_book.ids().filter_map(|id| self.contact_book.accepted(&id)) {
            if self.waits_for_card(step, known)? {
                waiting.push(known);
            }
        }
        waiting.sort_by_key(|known| core::cmp::Reverse(known.contact.added_at));
        let of_contacts = waiting
            .iter()
            .flat_map(|known| known.card_drops())
            .map(|drop| ReadKey::new(&drop.read_key));
        let wanted = Vec::from_iter(self.admin_keys().chain(of_contacts).take(CARD_KEYS_MAX));
        if let Some(search) = self.pool.pool.as_mut().map(|pool| &mut pool.cards) {
            (search.searched, search.new) =
                wanted.into_iter().partition(|key| search.searched.contains(key));
        }
        Ok(())
    }

    /// Tries one new key with the wrappers in the pool, and returns the cards and answers that it
    /// opens.
    pub(crate) fn search_pool<R: Read>(
        &mut self,
        step: &Step<'_, R>,
    ) -> Result<Vec<Unwrapped>, R::Error> {
        let Some(pool) = &mut self.pool.pool else { return Ok(Vec::new()) };
        let of_card = pool.cards.new.pop().inspect(|key| pool.cards.searched.push(key.clone()));
        let Some(key) = of_card.or_else(|| pool.errands.next_search()) else {
            return Ok(Vec::new());
        };
        let mut found = Vec::new();
        for entry in
            pool.index.entries().filter(|entry| key.recognises(&entry.head)).take(SEARCHED_MAX)
        {
            let opened = step.store.pooled(entry.id)?.and_then(|wrapper| key.open(&wrapper));
            found.extend(opened.filter(|one| !matches!(one.contents, Contents::Envelope(_))));
        }
        Ok(found)
    }

    fn admin_keys(&self) -> impl Iterator<Item = ReadKey> {
        self.contact_book.members.admins.values().map(|(link, _)| ReadKey::new(&link.read_key))
    }
}
