//! The name of a person, with the marks that tell a stranger from a contact and from look-alikes.

use tortalk_api::protocol::{Face, Text};
use tortalk_keys::card::Card;
use tortalk_mesh::{Contact, ContactStatus};
use tortalk_model::IdentityKey;
use tortalk_model::limits::NAME_BYTES_MAX;

use super::appearances::Look;
use crate::avatars::hue_of;
use crate::contacts::current_contact;
use crate::{Core, Driver, Engine};

/// The digits of an identity that are shown at least, and the fewest that select one.
pub(super) const DIGITS: usize = 8;
/// Digits are shown in groups of this many.
const GROUP_DIGITS: usize = 4;

/// A person's name in both of its forms.
pub(super) struct Marked {
    pub(super) face: Face,
    /// The name as plain text. That has no room for a warning, so it has digits instead.
    pub(super) plain: String,
}

impl<D: Driver> Engine<D> {
    /// Returns a person's name with its marks. `claimed` is used if no card of theirs is stored.
    pub(crate) fn face(&self, person: &IdentityKey, claimed: &str) -> Face {
        self.core.marked(person, claimed).face
    }

    /// Returns a person's name with its marks, as plain text.
    pub(crate) fn member_name(&self, person: &IdentityKey) -> String {
        self.applicant_name(person, "")
    }

    /// Like [`Self::member_name`], for a person of whom only this name may be known.
    pub(super) fn applicant_name(&self, person: &IdentityKey, name: &str) -> String {
        self.core.marked(person, name).plain
    }

    pub(crate) fn is_me(&self, person: &IdentityKey) -> bool {
        self.core.is_me(person)
    }

    /// Returns the name for a member who is added as a contact without one, or else nothing.
    pub(crate) fn name_for_new_contact(&self, person: &IdentityKey) -> String {
        let core = &self.core;
        if core.nickname(person).is_some() || !core.groups.cards().contains_key(person) {
            return String::new();
        }
        let name = without_tildes(core.chosen_name(person));
        let (look, indexes) = (Look::of(name), core.appearances());
        let mut taken = indexes.contacts.alike(&look).filter_map(|one| core.nickname(one));
        // Asking for the very name of that contact gets a number, and a notice that says why.
        if let Some(taken) = taken.find(|taken| Look::of(taken).resembles(&look)) {
            return taken.to_owned();
        }
        // One tap must not give a look-alike the plain name that another member uses too.
        let face = self.face(person, "");
        if face.warning.is_none() && face.digits.is_none() {
            return name.to_owned();
        }
        let digits = digits_among(person, []);
        let start = &name[..name.floor_char_boundary(NAME_BYTES_MAX - digits.len() - 1)];
        format!("{} {digits}", start.trim_end_matches(['\u{200c}', '\u{200d}', ' ']))
    }
}

impl Core {
    /// Returns the name of a member whom the user has not named, for the lists outside groups.
    pub(crate) fn fellow_name(&self, person: &IdentityKey) -> Option<String> {
        let is_unnamed = self.groups.cards().contains_key(person)
            && self.mesh.contact(person).is_none_or(is_placeholder);
        is_unnamed.then(|| self.marked(person, "").plain)
    }

    pub(super) fn marked(&self, person: &IdentityKey, claimed: &str) -> Marked {
        let (mut face, contact) = (Face::default(), self.present_contact(person));
        let is_me = self.is_me(person);
        let present = contact.map_or(*person, |contact| contact.identity);
        face.hue = hue_of(&if is_me { self.mesh.person() } else { present });
        face.is_contact = contact.is_some_and(|one| one.standing != ContactStatus::Unwanted);
        face.verified = contact.is_some_and(|one| one.verified && one.identity == *person);
        let given = if is_me { Some(&*self.config.name) } else { self.nickname(person) };
        if let Some(name) = given.filter(|name| !name.is_empty()) {
            name.clone_into(&mut face.name);
            return Marked { plain: face.name.clone(), face };
        }
        let name = self.unverified_name(person, claimed);
        if name.is_empty() {
            face.name = format!("{:.DIGITS$}", person.to_string());
            return Marked { plain: face.name.clone(), face };
        }
        face.name = format!("~{name}");

        let indexes = self.appearances();
        let look = indexes.members.look_of(person, &name);
        let contacts = indexes.contacts.alike(&look).filter(|one| **one != present);
        let contacts = Vec::from_iter(contacts.filter_map(|one| Some((one, self.nickname(one)?))));
        let is_like_user = indexes.user.alike(&look).next().is_some();
        face.warning = match contacts.first() {
            Some((_, name)) => Some(Text::new("view-group-not-contact").with("name", *name)),
            None => is_like_user.then(|| Text::new("view-group-not-you")),
        };
        // The successor of a retired key has the same name.
        let is_rival = |one: &&IdentityKey| {
            *one != person
                && !self.is_me(one)
                && self.nickname(one).is_none()
                && !self.groups.is_retired(one)
        };
        let rivals = Vec::from_iter(indexes.members.alike(&look).filter(is_rival));
        if rivals.is_empty() && face.warning.is_none() {
            return Marked { plain: face.name.clone(), face };
        }
        let me = self.mesh.person();
        let others = contacts.iter().map(|(one, _)| *one).chain(is_like_user.then_some(&me));
        let digits = digits_among(person, others.chain(rivals.iter().copied()));
        let plain = format!("{} {digits}", face.name);
        face.digits = (!rivals.is_empty()).then_some(digits);
        Marked { face, plain }
    }

    pub(super) fn is_me(&self, person: &IdentityKey) -> bool {
        *person == self.mesh.person()
            || self.keyring.recovery.earlier.iter().any(|one| one.identity == *person)
            || (self.mesh.endpoint_card(&self.mesh.person()))
                .is_some_and(|card| card.predecessors().iter().any(|one| one.identity == *person))
    }

    /// Returns the user's private name for a person, whose key may have changed since.
    pub(super) fn nickname(&self, person: &IdentityKey) -> Option<&str> {
        let contact = self.present_contact(person).filter(|contact| !is_placeholder(contact));
        contact.map(|contact| &*contact.name)
    }

    /// Returns the name by which the members of a group know a person.
    pub(super) fn chosen_name(&self, person: &IdentityKey) -> &str {
        if self.is_me(person) {
            return &self.config.name;
        }
        match self.groups.cards().get(person) {
            Some(card) => &card.details.name,
            None => self
                .mesh
                .file_peer(person)
                .and_then(|peer| peer.card)
                .map_or("", Card::display_name),
        }
    }

    /// Returns any name of a person who has no nickname.
    fn unverified_name(&self, person: &IdentityKey, claimed: &str) -> String {
        let usable =
            |name: &str| Some(without_tildes(name).to_owned()).filter(|one| !one.is_empty());
        let asking = || {
            let mut all = self.groups.iter().flat_map(tortalk_groups::Group::applicants);
            usable(&all.find(|card| card.identity == *person)?.details.name)
        };
        let requesting = || usable(&self.mesh.requests().find(|one| one.identity == *person)?.name);
        let ended = || usable(&self.mesh.contact(person).filter(|one| !is_placeholder(one))?.name);
        let known = usable(self.chosen_name(person)).or_else(|| usable(claimed));
        known.or_else(asking).or_else(requesting).or_else(ended).unwrap_or_default()
    }

    fn present_contact(&self, person: &IdentityKey) -> Option<&Contact> {
        current_contact(*person, |one| self.mesh.contact(one))
    }
}

/// Returns true if a contact was added or blocked without a name, and has got digits instead.
pub(super) fn is_placeholder(contact: &Contact) -> bool {
    contact.name.is_empty()
        || contact.name.len() == DIGITS && contact.identity.to_string().starts_with(&contact.name)
}

pub(super) fn without_tildes(name: &str) -> &str {
    name.trim_start_matches(|c: char| c == '~' || c.is_whitespace())
}

/// Returns the start of an identity, with enough digits to differ from those of the others.
pub(crate) fn digits_among<'a>(
    person: &IdentityKey,
    others: impl IntoIterator<Item = &'a IdentityKey>,
) -> String {
    fn groups(one: &IdentityKey) -> core::slice::Chunks<'_, u8> {
        one.as_bytes().chunks(GROUP_DIGITS / 2)
    }
    let shared = |other| groups(person).zip(groups(other)).take_while(|(a, b)| a == b).count();
    let count = others.into_iter().map(|other| shared(other) + 1).max().unwrap_or(0);
    let shown = groups(person).take(count.max(DIGITS / GROUP_DIGITS));
    Vec::from_iter(shown.map(|bytes| data_encoding::HEXLOWER.encode(bytes))).join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_digits_are_shown_if_the_first_ones_match() {
        let [one, near, far] = [32, 5, 0].map(|shared| {
            let mut bytes = [0; 32];
            bytes[..shared].fill(0xab);
            IdentityKey::from_bytes(bytes)
        });
        assert_eq!(digits_among(&one, [&far]), "abab abab");
        assert_eq!(digits_among(&one, [&far, &near]), "abab abab abab");
        assert_eq!(digits_among(&near, [&one]), "abab abab ab00");
    }
}
