//! The names of groups and members: showing them, resolving them, and mentions.

use tortalk_api::protocol::{ErrorKind, GROUP_PREFIX};
use tortalk_groups::Standing;
use tortalk_model::IdentityKey;

use crate::conversations::refused;
use crate::requests::PlanError;
use crate::{Driver, Engine};

/// The digits of an identity that are shown, and the fewest that select one.
const DIGITS: usize = 8;

impl<D: Driver> Engine<D> {
    /// Returns true if the selector of a conversation means a group, whatever a contact is named.
    pub(crate) fn selects_group(&self, who: &str) -> bool {
        strip_selector(who).is_some()
            || identity_of(who).is_some_and(|id| self.core.groups.get(&id).is_some())
    }

    pub(crate) fn resolve_group(&self, selector: &str) -> Result<IdentityKey, PlanError> {
        self.resolve_group_as(selector, Standing::Member)
    }

    /// Among groups of one name, prefers those in which the user has this standing.
    pub(super) fn resolve_group_as(
        &self,
        selector: &str,
        standing: Standing,
    ) -> Result<IdentityKey, PlanError> {
        let wanted = strip_selector(selector.trim()).unwrap_or(selector).trim();
        let mut found = Vec::from_iter(
            self.core
                .groups
                .iter()
                .filter(|group| is_meant(wanted, &group.id(), &group.state().name)),
        );
        // Anybody can send an invitation under the name of a group that the user writes to.
        if found.iter().any(|group| group.standing() == standing) && !is_digits(wanted) {
            found.retain(|group| group.standing() == standing);
        }
        // A group that carries another on has its name.
        let is_over = |group: &&tortalk_groups::Group| {
            group.state().is_closed || self.core.groups.successor_of(group).is_some()
        };
        if !found.iter().all(is_over) && !is_digits(wanted) {
            found.retain(|group| !is_over(group));
        }
        only(found.iter().map(|group| group.id()), wanted, "group")
    }

    pub(super) fn resolve_member(
        &self,
        group: &IdentityKey,
        who: &str,
    ) -> Result<IdentityKey, PlanError> {
        let wanted = who.trim();
        let is_named = |one: &IdentityKey| {
            is_meant(wanted, one, self.plain_name(one))
                || is_meant(wanted, one, &self.member_name(one))
        };
        only(self.people_of(group).filter(is_named), wanted, "person in this group")
    }

    /// Like [`Self::resolve_member`], but also finds a person who is no longer in the group.
    pub(super) fn resolve_author(
        &self,
        group: &IdentityKey,
        who: &str,
    ) -> Result<IdentityKey, PlanError> {
        let (wanted, group) = (who.trim(), self.core.groups.get(group));
        let all = group.into_iter().flat_map(tortalk_groups::Group::people).copied();
        only(
            all.filter(|one| is_meant(wanted, one, self.plain_name(one))),
            wanted,
            "person in this group",
        )
    }

    /// Returns a contact's name. Anybody else has chosen theirs, so their identity goes with it.
    pub(crate) fn member_name(&self, person: &IdentityKey) -> String {
        let is_known = self.contact_name(person).is_some() || self.is_me(person);
        match self.plain_name(person) {
            name if is_known && !name.is_empty() => name.to_owned(),
            name => quoted(name, person),
        }
    }

    /// Returns a person's name with its marks. `claimed` is their name if no card of theirs is stored.
    pub(crate) fn face(&self, person: &IdentityKey, claimed: &str) -> tortalk_api::protocol::Face {
        let mut face = tortalk_api::protocol::Face::default();
        (face.name, face.is_contact) =
            (self.applicant_name(person, claimed), self.contact_name(person).is_some());
        face
    }

    pub(crate) fn complete_mention(
        &self,
        group: &str,
        _text: &str,
        _cursor: usize,
    ) -> Result<tortalk_api::protocol::Response, PlanError> {
        self.resolve_group(group)?;
        Ok(tortalk_api::protocol::Response::Mentions(Default::default()))
    }

    /// Like [`Self::member_name`], for a person of whom only this name may be known.
    pub(super) fn applicant_name(&self, person: &IdentityKey, name: &str) -> String {
        if self.plain_name(person).is_empty() {
            quoted(name, person)
        } else {
            self.member_name(person)
        }
    }

    pub(super) fn resolve_applicant(
        &self,
        group: &IdentityKey,
        who: &str,
    ) -> Result<IdentityKey, PlanError> {
        let (wanted, all) = (
            who.trim(),
            self.core.groups.get(group).into_iter().flat_map(tortalk_groups::Group::applicants),
        );
        let found = all.filter(|card| {
            [&card.details.name, &self.applicant_name(&card.identity, &card.details.name)]
                .iter()
                .any(|name| is_meant(wanted, &card.identity, name))
        });
        only(found.map(|card| card.identity), wanted, "person who asks to join")
    }

    pub(super) fn resolve_application(&self, selector: &str) -> Result<IdentityKey, PlanError> {
        let wanted = strip_selector(selector.trim()).unwrap_or(selector).trim();
        let found = self
            .core
            .groups
            .applications()
            .filter(|one| is_meant(wanted, &one.link.group, &one.link.name));
        only(found.map(|one| one.link.group), wanted, "group that you ask to join")
    }

    pub(crate) fn is_me(&self, person: &IdentityKey) -> bool {
        *person == self.core.mesh.me()
            || self.core.keyring.recovery.earlier.iter().any(|one| one.identity == *person)
    }

    /// Replaces each `@Name` that means one member with their identity, so that every reader sees
    /// their own name for them.
    pub(crate) fn encode_mentions(&self, group: &IdentityKey, text: &str) -> String {
        replace_mentions(text, |rest| {
            let fits = |name: &str| {
                !name.is_empty()
                    && rest.split_at_checked(name.len()).is_some_and(|(start, end)| {
                        start.to_lowercase() == name.to_lowercase()
                            && !end.starts_with(char::is_alphanumeric)
                    })
            };
            let mut found = Vec::from_iter(
                self.people_of(group)
                    .map(|one| (self.plain_name(&one), one))
                    .filter(|(name, _)| fits(name))
                    .map(|(name, one)| (name.len(), one)),
            );
            // An edit starts from the shown text, with the private name of somebody who has left.
            if found.is_empty()
                && let Some(group) = self.core.groups.get(group)
            {
                let name_of = |one: &IdentityKey| {
                    Some((self.contact_name(one).filter(|name| fits(name))?.len(), *one))
                };
                found.extend(group.people().filter_map(name_of).max());
            }
            found.sort_unstable();
            let (len, person) = found.pop()?;
            found.last().is_none_or(|(other, _)| *other < len).then(|| (len, person.to_string()))
        })
    }

    /// Replaces the identities in mentions with names, if `party` is a group.
    pub(crate) fn show_mentions(&self, party: &IdentityKey, text: &str) -> String {
        replace_mentions(text, |rest| {
            let (group, digits) = (self.core.groups.get(party)?, rest.get(..2 * IdentityKey::LEN)?);
            // The name of a contact outside the group is not for its members to probe.
            let name = identity_of(digits)
                .filter(|one| group.names(one))
                .map_or("", |one| self.plain_name(&one));
            (!name.is_empty()).then(|| (digits.len(), name.to_owned()))
        })
    }

    /// Like [`Self::show_mentions`], for a text that goes to others. They must learn neither a
    /// member's identity nor the user's private name for them.
    pub(crate) fn publish_mentions(&self, party: &IdentityKey, text: &str) -> String {
        replace_mentions(text, |rest| {
            let (group, digits) = (self.core.groups.get(party)?, rest.get(..2 * IdentityKey::LEN)?);
            let person = identity_of(digits).filter(|one| group.names(one))?;
            Some((digits.len(), self.chosen_name(&person).to_owned()))
        })
    }

    fn people_of(&self, group: &IdentityKey) -> impl Iterator<Item = IdentityKey> {
        self.core.groups.get(group).into_iter().flat_map(|group| &group.state().admitted).copied()
    }

    fn plain_name(&self, person: &IdentityKey) -> &str {
        self.contact_name(person).unwrap_or_else(|| self.chosen_name(person))
    }

    /// Returns the user's private name for a person, whose key may have changed since.
    fn contact_name(&self, person: &IdentityKey) -> Option<&str> {
        self.current_contact(person).map(|contact| &*contact.name).filter(|name| !name.is_empty())
    }

    fn chosen_name(&self, person: &IdentityKey) -> &str {
        if self.is_me(person) {
            &self.core.config.name
        } else {
            self.core.groups.cards().get(person).map_or("", |card| &card.details.name)
        }
    }
}

/// Calls `replace` with the text after each `@` that starts a word. It returns the number of bytes
/// to replace, and their replacement.
fn replace_mentions(mut text: &str, replace: impl Fn(&str) -> Option<(usize, String)>) -> String {
    let mut result = String::new();
    while let Some((before, rest)) = text.split_once('@') {
        result.push_str(before);
        let starts_word = !result.ends_with(|c: char| c.is_ascii_alphanumeric() || c == '/');
        let (len, replacement) = starts_word.then(|| replace(rest)).flatten().unwrap_or_default();
        result.extend(["@", &replacement]);
        text = &rest[len..];
    }
    result + text
}

fn quoted(name: &str, person: &IdentityKey) -> String {
    let digits = &person.to_string()[..DIGITS];
    if name.is_empty() { digits.to_owned() } else { format!("“{name}” {digits}") }
}

fn strip_selector(who: &str) -> Option<&str> {
    let (start, rest) = who.split_at_checked(GROUP_PREFIX.len())?;
    start.eq_ignore_ascii_case(GROUP_PREFIX).then_some(rest)
}

fn identity_of(digits: &str) -> Option<IdentityKey> {
    crate::hex::decode(digits).map(IdentityKey::from_bytes)
}

fn is_digits(text: &str) -> bool {
    text.len() >= DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// A whole id means only itself, whatever names others have chosen.
fn is_meant(wanted: &str, id: &IdentityKey, name: &str) -> bool {
    let wanted = tortalk_textnorm::name(wanted);
    is_digits(&wanted) && id.to_string().starts_with(&wanted)
        || identity_of(&wanted).is_none()
            && !name.is_empty()
            && tortalk_textnorm::name(name) == wanted
}

fn only(
    mut found: impl Iterator<Item = IdentityKey>,
    wanted: &str,
    what: &str,
) -> Result<IdentityKey, PlanError> {
    match (found.next(), found.next()) {
        (Some(one), None) => Ok(one),
        (Some(one), Some(other)) => {
            let [one, other] = [one, other].map(|id| id.to_string());
            Err(refused(
                ErrorKind::AmbiguousWho,
                &format!("`{wanted}` is ambiguous: use {one:.16} or {other:.16}"),
            ))
        }
        _ => Err(refused(
            ErrorKind::UnknownWho,
            &format!("no {what} is named `{wanted}`: see `tortalk groups`"),
        )),
    }
}
