//! An index of the names of contacts and members by how they look. An appearance is slow to
//! compute, so the index follows the writes and recomputes only names that have changed.

use std::cell::{Ref, RefCell};
use std::collections::{BTreeMap, BTreeSet};

use tortalk_keys::card::Card;
use tortalk_mesh::{Contact, Read as _};
use tortalk_model::IdentityKey;
use tortalk_records::Write;
use tortalk_textnorm::Appearance;

use super::faces::is_placeholder;
use crate::Core;
use crate::render::is_tombstone;

/// The word that stands for the user, in each language of the apps.
const YOU: [&str; 8] = ["You", "أنت", "Du", "Tú", "شما", "သင်", "Вы", "你"];

/// The index, which is brought up to date when it is read.
#[derive(Default)]
pub(crate) struct Appearances(RefCell<Indexes>);

#[derive(Default)]
pub(crate) struct Indexes {
    /// The user's names for contacts, and the names on their cards. An impostor knows the latter.
    pub(crate) contacts: Index,
    /// The names of members and of people who ask to join.
    pub(super) members: Index,
    /// The user's name, and [`YOU`].
    pub(super) user: Index,
    /// The contacts that were written since the last read. `None` before the first.
    written: Option<BTreeSet<IdentityKey>>,
    /// The number of member cards at the last read, unless a group has changed since.
    cards: Option<usize>,
}

/// The keys under which a name is indexed.
#[derive(Clone, Default)]
pub(crate) struct Look(BTreeSet<String>);

#[derive(Default)]
pub(crate) struct Index {
    people: BTreeMap<IdentityKey, (Vec<String>, Look)>,
    by_key: BTreeMap<String, BTreeSet<IdentityKey>>,
}

impl Appearances {
    pub(crate) fn record_writes(&mut self, writes: &[Write]) {
        let Indexes { written, cards, .. } = self.0.get_mut();
        for write in writes {
            match (write, &mut *written) {
                (Write::PutContact(contact), Some(written)) => written.extend([contact.identity]),
                (Write::DropContact(identity), Some(written)) => written.extend([*identity]),
                (Write::Group(_), _) => *cards = None,
                _ => {}
            }
        }
    }
}

impl Core {
    pub(crate) fn appearances(&self) -> Ref<'_, Indexes> {
        // A caller that still holds the index has just updated it.
        if let Ok(mut indexes) = self.appearances.0.try_borrow_mut() {
            self.index_contacts(&mut indexes);
            self.index_members(&mut indexes);
            let own = YOU.into_iter().chain([&*self.config.name]);
            indexes.user.set(self.mesh.person(), &Vec::from_iter(own));
        }
        self.appearances.0.borrow()
    }

    fn index_contacts(&self, Indexes { contacts, written, .. }: &mut Indexes) {
        if let Some(written) = written {
            for identity in core::mem::take(written) {
                match self.mesh.contact(&identity) {
                    Some(contact) => contacts.set_contact(contact),
                    None => contacts.set(identity, &[]),
                }
            }
        } else if let Some(cache) = &self.contacts {
            cache.all().iter().for_each(|contact| contacts.set_contact(contact));
            *written = Some(BTreeSet::new());
        } else if let Ok(all) = self.store.contacts() {
            // A failure is reported by the read that every view makes of its chat's name.
            all.iter().for_each(|contact| contacts.set_contact(contact));
            *written = Some(BTreeSet::new());
        }
    }

    fn index_members(&self, Indexes { members, cards, .. }: &mut Indexes) {
        let count = self.groups.cards().len();
        if cards.replace(count) == Some(count) {
            return;
        }
        let asking = self.groups.iter().flat_map(tortalk_groups::Group::applicants);
        let all = asking.chain(self.groups.cards().values().map(|card| &**card));
        let names = BTreeMap::from_iter(all.map(|card| (card.identity, &*card.details.name)));
        let gone = members.people.keys().filter(|one| !names.contains_key(one));
        for person in Vec::from_iter(gone.copied()) {
            members.set(person, &[]);
        }
        for (person, name) in names {
            members.set(person, &[name]);
        }
    }
}

impl Look {
    /// Ignores the marks that torTalk adds to a name, because a name can imitate them.
    pub(crate) fn of(name: &str) -> Self {
        let is_digits = |word: &str| {
            matches!(word.len(), 4 | 8) && word.bytes().all(|byte| byte.is_ascii_hexdigit())
        };
        let mut bare = name.trim_end();
        while let Some((start, _)) = bare.rsplit_once(' ').filter(|(_, last)| is_digits(last)) {
            bare = start;
        }
        let has_digits = name.trim_end().len() - bare.len() > 8;
        let mut keys = BTreeSet::new();
        for appearance in [name].into_iter().chain(has_digits.then_some(bare)).map(Appearance::of) {
            keys.extend(appearance.keys().map(|key| key.trim_start_matches('~').to_owned()));
        }
        keys.remove("");
        Self(keys)
    }

    pub(crate) fn resembles(&self, other: &Self) -> bool {
        !self.0.is_disjoint(&other.0)
    }
}

impl Index {
    /// Returns the people with a name that looks like this. One can occur several times.
    pub(crate) fn alike<'a>(&'a self, look: &'a Look) -> impl Iterator<Item = &'a IdentityKey> {
        look.0.iter().filter_map(|key| self.by_key.get(key)).flatten()
    }

    /// Returns the look of a name, from the index if it is this person's.
    pub(super) fn look_of(&self, person: &IdentityKey, name: &str) -> Look {
        let known = self.people.get(person).filter(|(names, _)| *names == [name]);
        known.map_or_else(|| Look::of(name), |(_, look)| look.clone())
    }

    fn set_contact(&mut self, contact: &Contact) {
        let card = contact.card.as_deref().and_then(|card| Card::parse_trusted(card).ok());
        let given = (!is_placeholder(contact)).then_some(&*contact.name);
        let names = given.into_iter().chain(card.as_ref().map(Card::display_name));
        self.set(contact.identity, &Vec::from_iter(names.filter(|_| !is_tombstone(contact))));
    }

    fn set(&mut self, person: IdentityKey, names: &[&str]) {
        if self.people.get(&person).is_some_and(|(known, _)| known == names) {
            return;
        }
        for key in self.people.remove(&person).into_iter().flat_map(|(_, look)| look.0) {
            let people = self.by_key.entry(key.clone()).or_default();
            if people.remove(&person) && people.is_empty() {
                self.by_key.remove(&key);
            }
        }
        if !names.is_empty() {
            let look = Look(names.iter().flat_map(|name| Look::of(name).0).collect());
            for key in &look.0 {
                self.by_key.entry(key.clone()).or_default().insert(person);
            }
            self.people.insert(person, (names.iter().map(|&name| name.to_owned()).collect(), look));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_cannot_imitate_the_marks() {
        for name in ["~Sam", "~~ sam", "～Sam", "Sam 8a59 e3b6", "~Sam 8a59e3b6"] {
            assert!(Look::of(name).resembles(&Look::of("Sam")), "{name}");
        }
        assert!(!Look::of("Sam 1984").resembles(&Look::of("Sam")));
        assert!(!Look::of("~").resembles(&Look::of("~")));
    }

    #[test]
    fn the_word_for_the_user_is_known_in_every_language() {
        for language in ["en", "ar", "de", "es", "fa", "my", "ru", "zh"] {
            let texts = tortalk_api::protocol::Text::catalogue(language).concat();
            let word = texts.lines().find_map(|line| line.strip_prefix("talk-you = ")).unwrap();
            assert!(YOU.contains(&word), "{word}");
        }
    }
}
