//! Mentions. A message carries `@` and an identity, so that each reader sees their own name for
//! the person, and no private name leaves the device.

use core::ops::Range;

use tortalk_markup::mentions::Source;
use tortalk_model::IdentityKey;
use tortalk_store::TimelineEntry;

use super::names::identity_of;
use crate::markup::Substitute;
use crate::{Driver, Engine};

/// An `@` with an identity.
struct Reference {
    range: Range<usize>,
    person: IdentityKey,
    /// False in code, or as a part of a handle. Released programs have replaced names there too.
    is_mention: bool,
}

impl<D: Driver> Engine<D> {
    pub(crate) fn mentions_me(&self, entry: &TimelineEntry) -> bool {
        entry.annotations.group.as_ref().is_some_and(|part| !self.is_me(&part.author))
            && entry.content.text().is_some_and(|text| self.is_mentioned_in(text))
    }

    pub(crate) fn is_mentioned_in(&self, text: &str) -> bool {
        references(text).iter().any(|one| one.is_mention && self.is_me(&one.person))
    }

    /// Returns the names to show for the identities in a text, if `party` is a group.
    pub(crate) fn substitutes(&self, party: &IdentityKey, text: &str) -> Vec<Substitute> {
        let substitute = |Reference { range, person, is_mention }| {
            let name = match is_mention {
                true => without_code(&self.member_name(&person)),
                false => self.core.chosen_name(&person).to_owned(),
            };
            let mention = is_mention.then(|| (person, self.is_me(&person)));
            (!name.is_empty()).then(|| Substitute { range, text: format!("@{name}"), mention })
        };
        self.references_in(party, text).into_iter().filter_map(substitute).collect()
    }

    /// Replaces the identities in a text that goes to others. They must learn neither a member's
    /// identity nor the user's private name for them.
    pub(crate) fn publish_mentions(&self, party: &IdentityKey, text: &str) -> String {
        let found = self.references_in(party, text).into_iter();
        replace(
            text,
            found.map(|one| (one.range, format!("@{}", self.core.chosen_name(&one.person)))),
        )
    }

    /// The name of a contact outside the group is not for its members to probe.
    fn references_in(&self, party: &IdentityKey, text: &str) -> Vec<Reference> {
        let Some(group) = self.core.groups.get(party) else { return Vec::new() };
        let mut found = references(text);
        found.retain(|one| group.names(&one.person) || self.is_me(&one.person));
        found
    }
}

/// Replaces ranges of a text, which are in order.
pub(crate) fn replace(
    text: &str,
    parts: impl IntoIterator<Item = (Range<usize>, impl AsRef<str>)>,
) -> String {
    let (mut result, mut copied) = (String::new(), 0);
    for (range, new) in parts {
        result.extend([&text[copied..range.start], new.as_ref()]);
        copied = range.end;
    }
    result + &text[copied..]
}

/// An edit starts from the shown text. A backtick in one name could turn the next into code, which
/// would then be sent as it is.
pub(super) fn without_code(name: &str) -> String {
    name.replace('`', "'")
}

fn references(text: &str) -> Vec<Reference> {
    let mut source = None;
    let reference = |(at, _)| {
        let end = at + 1 + 2 * IdentityKey::LEN;
        let person = identity_of(text.get(at + 1..end)?)?;
        let source = source.get_or_insert_with(|| Source::parse(text));
        let is_mention = source.starts_mention(at) && source.ends_mention(end);
        Some(Reference { range: at..end, person, is_mention })
    };
    text.match_indices('@').filter_map(reference).collect()
}
