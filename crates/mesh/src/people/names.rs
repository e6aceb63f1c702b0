//! Contact names: chosen by the user, otherwise taken from the card, and always unique.

use tortalk_keys::card::Card;
use tortalk_model::IdentityKey;
use tortalk_model::limits::NAME_BYTES_MAX;

use super::People;
use crate::read::Read;
use crate::ready::{Event, Outcome};
use crate::step::Step;
use crate::write::Standing;

/// Number of hex digits of an identity used as a placeholder name.
const SHORT: usize = 8;

/// A name that no other contact has.
pub(crate) struct FreeName {
    pub(crate) name: String,
    /// The requested name, if another contact already has it.
    pub(crate) wanted: Option<String>,
}

impl FreeName {
    /// Returns the command outcome for assigning this name, and emits an event if the requested
    /// name was taken.
    pub(crate) fn outcome<R: Read>(self, step: &mut Step<'_, R>, identity: IdentityKey) -> Outcome {
        let Self { name, wanted: Some(wanted) } = self else { return Outcome::Contact(identity) };
        step.ready.events.push(Event::NameTaken { identity, name, wanted: wanted.clone() });
        Outcome::ContactOfOtherName { identity, wanted }
    }
}

impl People {
    /// Returns `wanted`, with a numeric suffix if another contact already has that name.
    pub(crate) fn free_name(&self, identity: &IdentityKey, wanted: &str) -> FreeName {
        let wanted = wanted.trim();
        let is_taken = |name: &str| self.contacts.is_taken(&tortalk_textnorm::name(name), identity);
        if !is_taken(wanted) {
            return FreeName { name: wanted.to_owned(), wanted: None };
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
        FreeName { name, wanted: Some(wanted.to_owned()) }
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
        let is_named = contact.name.len() != SHORT || contact.name != short(identity);
        if contact.standing != Standing::Accepted || is_named {
            return false;
        }
        let called = known.any_card().map(Card::called).filter(|name| !is_empty(name));
        let Some(free) = called.map(|name| self.free_name(identity, name)) else { return false };
        self.call(identity, &free.name);
        free.outcome(step, *identity);
        true
    }
}

/// Returns true if `name` is blank.
pub(crate) fn is_empty(name: &str) -> bool {
    name.trim().is_empty()
}

/// Returns the placeholder name: the first digits of the identity.
pub(crate) fn short(identity: &IdentityKey) -> String {
    identity.to_string().chars().take(SHORT).collect()
}
