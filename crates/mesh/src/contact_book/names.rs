//! Contact names: chosen by the user, otherwise taken from the card, and always unique.

use tortalk_keys::card::Card;
use tortalk_model::IdentityKey;
use tortalk_model::limits::NAME_BYTES_MAX;
use tortalk_textnorm::Appearance;

use super::ContactBook;
use crate::ready::{Event, Outcome};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::ContactStatus;

/// Number of hex digits of an identity used as a placeholder name.
const PLACEHOLDER_DIGITS: usize = 8;

/// A name that no other contact has.
pub(crate) struct UniqueName {
    pub(crate) name: String,
    /// The requested name, if another contact already has it.
    pub(crate) wanted: Option<String>,
}

impl UniqueName {
    /// Returns the command outcome for assigning this name, and emits an event if the requested
    /// name was taken.
    pub(crate) fn outcome<R: Read>(self, step: &mut Step<'_, R>, identity: IdentityKey) -> Outcome {
        let Self { name, wanted: Some(wanted) } = self else { return Outcome::Contact(identity) };
        step.ready.events.push(Event::NameTaken { identity, name, wanted: wanted.clone() });
        Outcome::ContactOfOtherName { identity, wanted }
    }
}

impl ContactBook {
    /// Returns `wanted`, with a numeric suffix if another contact already has that name.
    pub(crate) fn unique_name(&self, identity: &IdentityKey, wanted: &str) -> UniqueName {
        Self::first_free_name(wanted, |name| {
            self.contacts.is_taken(&tortalk_textnorm::name(name), identity)
        })
    }

    /// Like [`Self::unique_name`], for a name that the contact has chosen. It must not even look
    /// like another contact's, because lists show nothing else.
    pub(crate) fn distinct_name(&self, identity: &IdentityKey, claimed: &str) -> UniqueName {
        let others = self
            .contacts
            .values()
            .map(|known| &known.contact)
            .filter(|one| one.identity != *identity);
        let others: Vec<_> = others.map(|one| Appearance::of(&one.name)).collect();
        Self::first_free_name(claimed, |name| {
            let look = Appearance::of(name);
            self.contacts.is_taken(&tortalk_textnorm::name(name), identity)
                || others.iter().any(|other| other.resembles(&look))
        })
    }

    fn first_free_name(wanted: &str, is_taken: impl Fn(&str) -> bool) -> UniqueName {
        let wanted = wanted.trim();
        if !is_taken(wanted) {
            return UniqueName { name: wanted.to_owned(), wanted: None };
        }
        let numbered = |number: usize| {
            let number = format!(" ({number})");
            let room = wanted.floor_char_boundary(NAME_BYTES_MAX - number.len());
            // Truncation may leave a dangling joiner.
            let begin = wanted[..room].trim_end_matches(['\u{200c}', '\u{200d}', ' ']);
            format!("{begin}{number}")
        };
        let name = (2..).map(numbered).find(|name| !is_taken(name));
        let name = name.expect("there are fewer contacts than numbers");
        UniqueName { name, wanted: Some(wanted.to_owned()) }
    }

    /// Replaces a contact's placeholder name with the name on their card. Returns true if the name
    /// changed.
    pub(crate) fn learn_name<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        identity: &IdentityKey,
    ) -> bool {
        let Some(known) = self.get(identity) else { return false };
        let contact = &known.contact;
        let is_named =
            contact.name.len() != PLACEHOLDER_DIGITS || contact.name != placeholder_name(identity);
        if contact.standing != ContactStatus::Accepted || is_named {
            return false;
        }
        let called = known.any_card().map(Card::display_name).filter(|name| !is_blank(name));
        let called = self.members.name_of(identity).or(called);
        let Some(free) = called.map(|name| self.distinct_name(identity, name)) else {
            return false;
        };
        self.set_name(identity, &free.name);
        free.outcome(step, *identity);
        true
    }
}

/// Returns true if `name` is blank.
pub(crate) fn is_blank(name: &str) -> bool {
    name.trim().is_empty()
}

/// Returns the placeholder name: the first digits of the identity.
pub(crate) fn placeholder_name(identity: &IdentityKey) -> String {
    identity.to_string().chars().take(PLACEHOLDER_DIGITS).collect()
}
