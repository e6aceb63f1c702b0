//! Resolves the selectors of groups and members.

use tortalk_api::protocol::{ErrorKind, GROUP_PREFIX};
use tortalk_groups::Standing;
use tortalk_model::IdentityKey;

use super::faces::{DIGITS, without_tildes};
use crate::conversations::refused;
use crate::requests::PlanError;
use crate::resolve::{ResolveError, ambiguous};
use crate::{Driver, Engine};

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

    pub(crate) fn resolve_member(
        &self,
        group: &IdentityKey,
        who: &str,
    ) -> Result<IdentityKey, PlanError> {
        let found = self.select(who, self.people_of(group).map(|one| (one, "")));
        only(found.into_iter(), who.trim(), "person in this group")
    }

    /// Like [`Self::resolve_member`], but also finds a person who is no longer in the group.
    pub(crate) fn resolve_author(
        &self,
        group: &IdentityKey,
        who: &str,
    ) -> Result<IdentityKey, PlanError> {
        let all = self.core.groups.get(group).into_iter().flat_map(tortalk_groups::Group::people);
        let mut found = self.select(who, all.map(|one| (*one, "")));
        // A key and its successor are one person with one name.
        if !found.iter().all(|one| self.core.groups.is_retired(one)) {
            found.retain(|one| !self.core.groups.is_retired(one));
        }
        only(found.into_iter(), who.trim(), "person in this group")
    }

    pub(super) fn resolve_applicant(
        &self,
        group: &IdentityKey,
        who: &str,
    ) -> Result<IdentityKey, PlanError> {
        let all =
            self.core.groups.get(group).into_iter().flat_map(tortalk_groups::Group::applicants);
        let found = self.select(who, all.map(|card| (card.identity, &*card.details.name)));
        only(found.into_iter(), who.trim(), "person who asks to join")
    }

    /// Resolves the name of a member of any group, after no contact has had it.
    pub(crate) fn resolve_fellow(&self, who: &str) -> Result<IdentityKey, ResolveError> {
        let (who, cards) = (who.trim(), self.core.groups.cards());
        let others =
            cards.keys().filter(|one| !self.is_me(one) && self.core.nickname(one).is_none());
        let mut found = self.select(who, others.map(|one| (*one, "")));
        // Without a mark, the name of a look-alike is meant as that of the contact.
        found.retain(|one| {
            let is_bare = is_meant(who, one, self.core.chosen_name(one)) && !who.starts_with('~');
            !is_bare || self.face(one, "").warning.is_none()
        });
        match found[..] {
            [] => Err(ResolveError::Unknown(who.to_owned())),
            [one] => Ok(one),
            _ => Err(ambiguous(who, &found)),
        }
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

    pub(super) fn people_of(&self, group: &IdentityKey) -> impl Iterator<Item = IdentityKey> {
        self.core.groups.get(group).into_iter().flat_map(|group| &group.state().admitted).copied()
    }

    /// Returns the people whom a selector fits best. Each comes with the name that they claim.
    fn select<'a>(
        &self,
        who: &str,
        people: impl Iterator<Item = (IdentityKey, &'a str)>,
    ) -> Vec<IdentityKey> {
        let wanted = tortalk_textnorm::name(who);
        let (mut shown, mut others) = (Vec::new(), Vec::new());
        for (person, claimed) in people {
            let name = self.face(&person, claimed).name;
            let bare = without_tildes(&name);
            // A name that looks like digits must not win over the identity that has them.
            if !is_digits(&wanted) && tortalk_textnorm::name(&name) == wanted {
                shown.push(person);
            } else if is_meant(&wanted, &person, bare) || has_marks(&wanted, &person, bare) {
                others.push(person);
            }
        }
        // A name that imitates another's digits does not win over them either.
        let has_digits = others.iter().any(|one| ends_with_digits(&wanted, one));
        if has_digits || shown.is_empty() { others } else { shown }
    }
}

/// Returns true for `~dana 8a59 e3b6`, with or without the tilde, and for `“dana” 8a59e3b6`.
fn has_marks(wanted: &str, person: &IdentityKey, name: &str) -> bool {
    let name = tortalk_textnorm::name(name);
    let quoted =
        || without_tildes(wanted.strip_prefix('“')?).strip_prefix(&name)?.strip_prefix('”');
    let digits = without_tildes(wanted).strip_prefix(&name).or_else(quoted);
    digits.and_then(|digits| digits.strip_prefix(' ')).is_some_and(|one| starts(person, one))
}

fn ends_with_digits(wanted: &str, person: &IdentityKey) -> bool {
    wanted.match_indices(' ').any(|(at, _)| starts(person, &wanted[at..]))
}

/// Returns true if these digits, which may be in groups, select an identity.
fn starts(person: &IdentityKey, digits: &str) -> bool {
    let digits = digits.replace(' ', "");
    is_digits(&digits) && person.to_string().starts_with(&digits)
}

fn strip_selector(who: &str) -> Option<&str> {
    let (start, rest) = who.split_at_checked(GROUP_PREFIX.len())?;
    start.eq_ignore_ascii_case(GROUP_PREFIX).then_some(rest)
}

pub(super) fn identity_of(digits: &str) -> Option<IdentityKey> {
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
