//! Finds the mentions in a text that the user writes, and completes the name that is being typed.

use core::cmp::Reverse;
use core::ops::Range;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::protocol::{MentionChoice, MentionCompletion, MentionRange, Response};
use tortalk_markup::mentions::Source;
use tortalk_model::IdentityKey;
use tortalk_model::limits::NAME_BYTES_MAX;

use super::faces::{DIGITS, digits_among, without_tildes};
use super::mentions::{replace, without_code};
use super::names::identity_of;
use crate::requests::PlanError;
use crate::{Driver, Engine};

/// How surely a spelling means a person. The best rank wins over a longer name, so that no member
/// can take over another's mentions by choosing a name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// The shown name of somebody who is admitted, or any name with its digits.
    Shown,
    /// The shown name of the user, or of somebody who has left. An edit can start from it.
    Former,
    /// A name without its marks, the name that a contact has chosen, or the first word of either.
    Short,
}

/// The people of a group by the normalised spellings of their names.
#[derive(Default)]
struct Spellings {
    people: BTreeMap<String, Vec<(Rank, IdentityKey)>>,
    /// The look-alikes of a contact or of the user. A short name never means one of them.
    suspects: BTreeSet<IdentityKey>,
}

impl<D: Driver> Engine<D> {
    /// Replaces each `@Name` that means one person with their identity.
    pub(crate) fn encode_mentions(&self, group: &IdentityKey, text: &str) -> String {
        if !text.contains('@') {
            return text.to_owned();
        }
        let found = self.spellings(group).find_all(text).into_iter();
        replace(text, found.map(|(range, person)| (range, format!("@{person}"))))
    }

    pub(crate) fn complete_mention(
        &self,
        group: &str,
        text: &str,
        cursor: usize,
    ) -> Result<Response, PlanError> {
        let (group, mut completion) = (self.resolve_group(group)?, MentionCompletion::default());
        if !text.contains('@') {
            return Ok(Response::Mentions(completion));
        }
        let starts = Vec::from_iter(text.char_indices().map(|(at, _)| at));
        let position = |at| starts.partition_point(|start| *start < at);
        let spellings = self.spellings(&group);
        let found = spellings.find_all(text);
        for (range, _) in &found {
            let mut one = MentionRange::default();
            (one.start, one.end) = (position(range.start), position(range.end));
            completion.mentions.push(one);
        }
        let before = &text[..starts.get(cursor).copied().unwrap_or(text.len())];
        if let Some((at, typed)) = typed_name(text, before) {
            // The space after a choice closes the picker, even if another name continues so.
            let is_chosen = |(range, _): &(Range<usize>, _)| {
                range.start == at && range.end == before.trim_end().len()
            };
            if !(typed.ends_with(' ') && found.iter().any(is_chosen)) {
                completion.start = position(at);
                completion.choices = self.choices(&group, &spellings, typed);
            }
        }
        Ok(Response::Mentions(completion))
    }

    fn choices(
        &self,
        group: &IdentityKey,
        spellings: &Spellings,
        typed: &str,
    ) -> Vec<MentionChoice> {
        let fold = |name: &str| String::from_iter(tortalk_textnorm::letters(without_tildes(name)));
        let (wanted, mut found) = (fold(typed), Vec::new());
        let is_offered = |one: &IdentityKey| !self.is_me(one) && !self.core.groups.is_retired(one);
        for person in self.people_of(group).filter(is_offered) {
            let marked = self.core.marked(&person, "");
            let names = [fold(&marked.plain), fold(self.core.chosen_name(&person))];
            let starts_word = |name: &String| name.contains(&format!(" {wanted}"));
            let is_inside = !names.iter().any(|name| name.starts_with(&wanted));
            if is_inside && !names.iter().any(starts_word) {
                continue;
            }
            let (name, digits) = (without_code(&marked.plain), digits_among(&person, []));
            let means_them =
                |text: &String| spellings.find_all(text) == [(0..text.len() - " ".len(), person)];
            let text =
                [format!("@{name} "), format!("@{name} {digits} ")].into_iter().find(means_them);
            let [shown, _] = names;
            let order = (marked.face.warning.is_some(), is_inside, !marked.face.is_contact, shown);
            let mut choice = MentionChoice::default();
            (choice.identity, choice.face) = (person.to_string(), marked.face);
            choice.text = text.unwrap_or_else(|| format!("@{person} "));
            found.push((order, choice));
        }
        found.sort_by(|(one, _), (other, _)| one.cmp(other));
        found.into_iter().map(|(_, choice)| choice).collect()
    }

    fn spellings(&self, group: &IdentityKey) -> Spellings {
        let mut spellings = Spellings::default();
        let Some(group) = self.core.groups.get(group) else { return spellings };
        let is_present = |one: &IdentityKey| {
            group.state().admitted.contains(one) && !self.core.groups.is_retired(one)
        };
        // Several keys of the user or of a contact would make their name ambiguous.
        let others = group.people().filter(|one| !self.is_me(one));
        let mut keys = Vec::from_iter(others.copied().chain([self.core.mesh.person()]));
        let holder = |one| self.current_contact(&one).map_or(one, |contact| contact.identity);
        keys.sort_by_cached_key(|one| (holder(*one), !is_present(one), holder(*one) != *one));
        keys.dedup_by_key(|one| holder(*one));
        for person in keys {
            let (face, is_present) = (self.face(&person, ""), is_present(&person));
            let is_other = is_present && !self.is_me(&person);
            spellings.add(&face.name, if is_other { Rank::Shown } else { Rank::Former }, person);
            if face.warning.is_some() {
                spellings.suspects.insert(person);
            }
            if is_present {
                let chosen = without_tildes(self.core.chosen_name(&person));
                for name in [&*face.name, without_tildes(&face.name), chosen] {
                    spellings.add(name, Rank::Short, person);
                    spellings.add(name.split(' ').next().unwrap_or(name), Rank::Short, person);
                }
            }
        }
        spellings
    }
}

impl Spellings {
    fn add(&mut self, name: &str, rank: Rank, person: IdentityKey) {
        let name = tortalk_textnorm::name(&without_code(name));
        if !name.is_empty() {
            self.people.entry(name).or_default().push((rank, person));
        }
    }

    /// Returns each mention with its `@`.
    fn find_all(&self, text: &str) -> Vec<(Range<usize>, IdentityKey)> {
        let (source, mut found) = (Source::parse(text), Vec::<(Range<usize>, _)>::new());
        for (at, _) in text.match_indices('@') {
            if found.last().is_none_or(|(last, _)| last.end <= at)
                && source.starts_mention(at)
                && let Some((end, person)) = self.find(&source, text, at + 1)
            {
                found.push((at..end, person));
            }
        }
        found
    }

    /// Returns the end of the name that starts here, if it means one person.
    fn find(&self, source: &Source<'_>, text: &str, start: usize) -> Option<(usize, IdentityKey)> {
        let whole = start + 2 * IdentityKey::LEN;
        // A whole identity means only itself, whatever names others have chosen.
        if let Some(person) = text.get(start..whole).and_then(identity_of) {
            return source.ends_mention(whole).then_some((whole, person));
        }
        let mut found = BTreeSet::new();
        // Another case or normal form can be several times as long as the name.
        for end in source.name_ends(start).take_while(|end| end - start <= 4 * NAME_BYTES_MAX) {
            let typed = &text[start..end];
            let name = tortalk_textnorm::name(typed);
            let next = self.people.range(name.clone()..).next();
            let Some((known, people)) = next.filter(|(known, _)| known.starts_with(&name)) else {
                break;
            };
            if *known != name || typed.trim().len() != typed.len() {
                continue;
            }
            for &(rank, person) in people {
                match digits_end(source, text, end, &person) {
                    Some(end) => found.insert((Rank::Shown, Reverse(end), person)),
                    None => source.ends_mention(end) && found.insert((rank, Reverse(end), person)),
                };
            }
        }
        let (rank, end, person) = found.pop_first()?;
        let is_tied = found.first().is_some_and(|next| (next.0, next.1) == (rank, end));
        let is_suspect = rank == Rank::Short && self.suspects.contains(&person);
        (!is_tied && !is_suspect).then_some((end.0, person))
    }
}

/// Returns the end of the digits after a name, if they start this person's identity.
fn digits_end(
    source: &Source<'_>,
    text: &str,
    mut at: usize,
    person: &IdentityKey,
) -> Option<usize> {
    text[at..].strip_prefix(' ')?.chars().next().filter(char::is_ascii_hexdigit)?;
    let (identity, mut count, mut end) = (person.to_string(), 0, None);
    while let Some(rest) = text[at..].strip_prefix(' ') {
        let len = rest.bytes().take_while(u8::is_ascii_hexdigit).count();
        if len < 4 || !identity[count..].starts_with(&rest[..len]) {
            break;
        }
        (count, at) = (count + len, at + 1 + len);
        end = Some(at).filter(|at| count >= DIGITS && source.ends_mention(*at)).or(end);
    }
    end
}

/// Returns the position of the `@` before the cursor, and the start of a name after it.
fn typed_name<'a>(text: &str, before: &'a str) -> Option<(usize, &'a str)> {
    let at = before.rfind('@')?;
    let typed = &before[at + 1..];
    // While code is being typed, its closing backticks are missing.
    let closed = ["", "`", "\n```"].map(|end| format!("{text}{end}"));
    let is_open = closed.iter().all(|text| Source::parse(text).starts_mention(at));
    (is_open && !typed.starts_with(char::is_whitespace) && !typed.contains('\n'))
        .then_some((at, typed))
}
