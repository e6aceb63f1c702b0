//! Validates a TOML document against a schema. Unknown names are reported with the nearest known
//! name, and known ones are read with their type.

use std::borrow::Cow;
use std::ops::Range;

use toml::Spanned;
use toml::de::{DeArray, DeString, DeTable, DeValue};

use crate::{Hint, SettingsError, relays};

/// The schema: sections and their keys.
pub(crate) type Schema = &'static [(&'static str, &'static [&'static str])];

/// Maximum characters quoted from the file in a message.
const EXCERPT_CHARS: usize = 40;

/// A parsed document and the errors found so far.
pub(crate) struct Document<'t> {
    text: &'t str,
    table: DeTable<'t>,
    errors: Vec<SettingsError>,
}

impl<'t> Document<'t> {
    /// Parses the text and checks for unknown names.
    pub(crate) fn parse(text: &'t str, known: Schema) -> Result<Self, SettingsError> {
        let table = table(text)?;
        let mut document = Self { text, table, errors: Vec::new() };
        document.check_unknown_names(known);
        document.check_relays(known);
        Ok(document)
    }

    /// Returns the number of entries in an array of tables.
    pub(crate) fn entries(&self, list: &str) -> usize {
        array(&self.table, list).map_or(0, |entries| entries.len())
    }

    /// Returns the line on which a relay entry starts.
    pub(crate) fn entry_line(&self, index: usize) -> usize {
        let entry = array(&self.table, relays::LIST).and_then(|entries| entries.get(index));
        entry.map_or(1, |entry| line_of(self.text, entry.span().start))
    }

    /// Returns true if a relay entry has neither this key nor any unknown key.
    pub(crate) fn lacks(&self, index: usize, key: &str) -> bool {
        entry(&self.table, index).is_some_and(|entry| {
            let mut keys = entry.keys().map(|key| &**key.get_ref());
            keys.all(|found| found != key && relays::KEYS.contains(&found))
        })
    }

    /// [`Document::read`] for a relay entry.
    pub(crate) fn read_entry<T>(
        &mut self,
        index: usize,
        key: &'static str,
        allowed: &'static str,
        read: impl FnOnce(&DeValue<'_>) -> Result<T, Hint>,
    ) -> Option<T> {
        let value = entry(&self.table, index)?.get(key)?;
        let (result, mistake) = read_value(self.text, value, relays::SECTION, key, allowed, read);
        self.errors.extend(mistake);
        result
    }

    /// Records an error.
    pub(crate) fn push_error(&mut self, mistake: SettingsError) {
        self.errors.push(mistake);
    }

    /// Returns the first error by line, if any.
    pub(crate) fn finish(self) -> Result<(), SettingsError> {
        match self.errors.into_iter().min_by_key(|mistake| mistake.line()) {
            Some(first) => Err(first),
            None => Ok(()),
        }
    }

    /// Reads one value, if present. If the value is not `allowed`, `read` returns `Err` with a
    /// suggestion.
    pub(crate) fn read<T>(
        &mut self,
        section: &'static str,
        key: &'static str,
        allowed: &'static str,
        read: impl FnOnce(&DeValue<'_>) -> Result<T, Hint>,
    ) -> Option<T> {
        let value = find(&self.table, section, key)?;
        let (result, mistake) = read_value(self.text, value, section, key, allowed, read);
        self.errors.extend(mistake);
        result
    }

    /// Checks that the relays are an array of tables without unknown keys.
    fn check_relays(&mut self, known: Schema) {
        let Some((name, value)) = self.table.get_key_value(relays::LIST) else { return };
        let line = line_of(self.text, name.span().start);
        let entries = value.get_ref().as_array();
        let Some(entries) = entries.filter(|e| e.iter().all(|e| e.get_ref().is_table())) else {
            self.errors.push(SettingsError::RelaysNotAList { line });
            return;
        };
        for table in entries.iter().filter_map(|entry| entry.get_ref().as_table()) {
            let unknown = table.keys().filter(|key| !relays::KEYS.contains(&&**key.get_ref()));
            self.errors.extend(unknown.map(|key| SettingsError::UnknownKey {
                line: line_of(self.text, key.span().start),
                section: relays::SECTION,
                key: excerpt(key.get_ref()),
                hint: key_hint(key.get_ref(), relays::SECTION, known),
            }));
        }
    }

    fn check_unknown_names(&mut self, known: Schema) {
        for (name, value) in self.table.iter().filter(|(name, _)| *name.get_ref() != relays::LIST) {
            let line = line_of(self.text, name.span().start);
            let is_table = value.get_ref().is_table();
            let section = known.iter().find(|(section, _)| *section == name.get_ref());
            let mistake = match (section, value.get_ref()) {
                (Some((section, keys)), DeValue::Table(table)) => {
                    let unknown = table.keys().filter(|key| !keys.contains(&&**key.get_ref()));
                    self.errors.extend(unknown.map(|key| SettingsError::UnknownKey {
                        line: line_of(self.text, key.span().start),
                        section,
                        key: excerpt(key.get_ref()),
                        hint: key_hint(key.get_ref(), section, known),
                    }));
                    continue;
                }
                (Some((section, _)), _) => {
                    SettingsError::NotASection { line, name: (*section).to_owned() }
                }
                (None, _) if is_table || value.get_ref().is_array() => {
                    let sections = known.iter().map(|(section, _)| *section).chain([relays::LIST]);
                    let hint = nearest(name.get_ref(), sections).map_or(Hint::None, |near| {
                        let list = near == relays::LIST;
                        Hint::SectionLike(if list { relays::SECTION } else { near })
                    });
                    SettingsError::UnknownSection { line, name: excerpt(name.get_ref()), hint }
                }
                (None, _) => {
                    let hint = key_hint(name.get_ref(), "", known);
                    SettingsError::OutsideOfSection { line, key: excerpt(name.get_ref()), hint }
                }
            };
            self.errors.push(mistake);
        }
    }
}

/// Parses the text into a table with spans.
pub(crate) fn table(text: &str) -> Result<DeTable<'_>, SettingsError> {
    DeTable::parse(text).map(Spanned::into_inner).map_err(|error| {
        let at = error.span().map_or(0, |span| span.start);
        let said = || error.message().replace(['\n', '\r'], " ");
        let reason =
            backslash_hint(text, at).or_else(|| quoting_hint(text, at)).unwrap_or_else(said);
        SettingsError::Syntax { line: line_of(text, at), reason }
    })
}

/// Returns a suggestion if the error directly follows a backslash, as in `"C:\Users"`.
fn backslash_hint(text: &str, at: usize) -> Option<String> {
    let before = text.get(..at)?.lines().next_back()?;
    let is_escape = before.contains('"') && before.chars().rev().take(2).any(|c| c == '\\');
    is_escape.then(|| {
        "a backslash in double quotes starts an escape: put a Windows path in single quotes".into()
    })
}

/// Returns a suggestion if the value at this offset is unquoted or has typographic quotes.
fn quoting_hint(text: &str, at: usize) -> Option<String> {
    let line = text.get(at..)?.lines().next()?;
    let before = text[..at].lines().next_back()?;
    let word = line.split(['#', ',', ']', '"', '\'']).next()?.trim();
    let plain = word.trim_matches(['“', '”', '„', '‟', '‘', '’', '‚', '«', '»']).trim();
    let begins = plain.chars().next()?;
    let is_value = before.contains('=') && before.trim_end().ends_with(['=', '[', ',']);
    if !is_value || !(begins.is_alphabetic() || plain != word) {
        return None;
    }
    let lower = plain.to_lowercase();
    Some(match lower.as_str() {
        "true" | "false" => format!("write `{lower}`, not `{}`", excerpt(word)),
        _ => format!("strings need straight quotes: write \"{}\"", excerpt(plain)),
    })
}

/// Reads one value, or returns the error if it is not `allowed`.
fn read_value<T>(
    text: &str,
    value: &Spanned<DeValue<'_>>,
    section: &'static str,
    key: &'static str,
    allowed: &'static str,
    read: impl FnOnce(&DeValue<'_>) -> Result<T, Hint>,
) -> (Option<T>, Option<SettingsError>) {
    match read(value.get_ref()) {
        Ok(value) => (Some(value), None),
        Err(hint) => {
            let line = line_of(text, value.span().start);
            let found = describe(value.get_ref());
            (None, Some(SettingsError::Value { line, section, key, allowed, found, hint }))
        }
    }
}

/// Returns the entries of an array of tables.
pub(crate) fn array<'a, 't>(table: &'a DeTable<'t>, list: &str) -> Option<&'a DeArray<'t>> {
    table.get(list)?.get_ref().as_array()
}

/// Returns the table of one relay entry.
pub(crate) fn entry<'a, 't>(table: &'a DeTable<'t>, index: usize) -> Option<&'a DeTable<'t>> {
    array(table, relays::LIST)?.get(index)?.get_ref().as_table()
}

/// A value in a section.
pub(crate) fn find<'a, 't>(
    table: &'a DeTable<'t>,
    section: &str,
    key: &str,
) -> Option<&'a Spanned<DeValue<'t>>> {
    find_key(table, section, key).map(|(_, value)| value)
}

/// A key in a section, and its value.
pub(crate) fn find_key<'a, 't>(
    table: &'a DeTable<'t>,
    section: &str,
    key: &str,
) -> Option<(&'a Spanned<DeString<'t>>, &'a Spanned<DeValue<'t>>)> {
    match table.get(section)?.get_ref() {
        DeValue::Table(keys) => keys.get_key_value(key),
        _ => None,
    }
}

/// Returns the spans of a section's header and of its last value.
pub(crate) fn section_spans(
    table: &DeTable<'_>,
    section: &str,
) -> Option<(Range<usize>, Option<Range<usize>>)> {
    let (_, value) = table.get_key_value(section)?;
    let last = match value.get_ref() {
        DeValue::Table(keys) => keys.values().map(Spanned::span).max_by_key(|span| span.end),
        _ => None,
    };
    Some((value.span(), last))
}

/// Returns the 1-based line number of a byte offset.
pub(crate) fn line_of(text: &str, at: usize) -> usize {
    let before = text.as_bytes().get(..at).unwrap_or(text.as_bytes());
    1 + before.iter().filter(|&&byte| byte == b'\n').count()
}

/// Reads an integer in a range. Also accepts a string of digits.
pub(crate) fn integer(value: &DeValue<'_>, range: Range<u64>) -> Result<u64, Hint> {
    let number = match value {
        DeValue::Integer(integer) => u64::from_str_radix(integer.as_str(), integer.radix()).ok(),
        DeValue::String(text) => {
            let digits = text.trim();
            // `parse` would accept a sign.
            digits.parse().ok().filter(|_| digits.bytes().all(|byte| byte.is_ascii_digit()))
        }
        _ => None,
    };
    number.filter(|number| range.contains(number)).ok_or(Hint::None)
}

/// Reads a boolean in any of its common spellings.
pub(crate) fn flag(value: &DeValue<'_>) -> Result<bool, Hint> {
    let said = match value {
        DeValue::Boolean(flag) => return Ok(*flag),
        DeValue::Integer(integer) => integer.as_str().to_owned(),
        DeValue::String(text) => text.trim().to_lowercase(),
        _ => return Err(Hint::None),
    };
    match said.as_str() {
        "true" | "yes" | "on" | "1" => Ok(true),
        "false" | "no" | "off" | "0" => Ok(false),
        _ => Err(Hint::None),
    }
}

/// Reads a string with `read`. Also accepts a decimal integer.
pub(crate) fn text<T>(
    value: &DeValue<'_>,
    read: impl FnOnce(&str) -> Result<T, Hint>,
) -> Result<T, Hint> {
    match value {
        DeValue::String(text) => read(text),
        DeValue::Integer(number) if number.radix() == 10 => read(number.as_str()),
        _ => Err(Hint::None),
    }
}

/// Reads a string with surrounding whitespace trimmed.
pub(crate) fn word<T>(
    value: &DeValue<'_>,
    read: impl FnOnce(&str) -> Result<T, Hint>,
) -> Result<T, Hint> {
    text(value, |text| read(text.trim()))
}

/// Like [`word`], but returns `None` for an empty string.
pub(crate) fn optional<T>(
    value: &DeValue<'_>,
    read: impl FnOnce(&str) -> Result<T, Hint>,
) -> Result<Option<T>, Hint> {
    word(value, |text| if text.is_empty() { Ok(None) } else { read(text).map(Some) })
}

/// Reads a list, applying `read` to each item. Also accepts a comma-separated string.
pub(crate) fn list<T>(
    value: &DeValue<'_>,
    max: usize,
    read: impl Fn(&str) -> Result<T, Hint>,
) -> Result<Vec<T>, Hint> {
    match value {
        DeValue::String(text) if text.matches(',').count() >= max => Err(Hint::None),
        DeValue::String(text) => text.split(',').map(|word| read(word.trim())).collect(),
        _ => lines(value, max, read),
    }
}

/// Reads a list, applying `read` to each item. A single string counts as a list of one.
pub(crate) fn lines<T>(
    value: &DeValue<'_>,
    max: usize,
    read: impl Fn(&str) -> Result<T, Hint>,
) -> Result<Vec<T>, Hint> {
    if value.is_str() {
        return Ok(vec![word(value, read)?]);
    }
    let values = value.as_array().ok_or(Hint::None)?;
    if values.is_empty() || values.len() > max {
        return Err(Hint::None);
    }
    values.iter().map(|value| word(value.get_ref(), &read)).collect()
}

/// Reads a list that may be empty.
pub(crate) fn or_none<T>(
    value: &DeValue<'_>,
    read: impl FnOnce(&DeValue<'_>) -> Result<Vec<T>, Hint>,
) -> Result<Vec<T>, Hint> {
    let is_empty = match value {
        DeValue::Array(values) => values.is_empty(),
        DeValue::String(text) => text.trim().is_empty(),
        _ => false,
    };
    if is_empty { Ok(Vec::new()) } else { read(value) }
}

/// Returns the nearest known name, if it is close enough to suggest.
pub(crate) fn nearest(
    name: &str,
    known: impl Iterator<Item = &'static str>,
) -> Option<&'static str> {
    // Edit distance costs the product of the lengths.
    if name.chars().count() > EXCERPT_CHARS {
        return None;
    }
    let plain = name.to_lowercase().replace(['-', ' ', '.'], "_");
    known
        .map(|candidate| (strsim::osa_distance(&plain, candidate), candidate))
        .filter(|(distance, candidate)| *distance <= 1.max(candidate.len() / 3))
        .min()
        .map(|(_, candidate)| candidate)
}

/// Returns a suggestion for an unknown key. Tries an exact match in another section, a near match
/// in this one, then a near match in another.
fn key_hint(key: &str, section: &str, known: Schema) -> Hint {
    let known = || known.iter().copied().chain([(relays::SECTION, relays::KEYS)]);
    if let Some((other, _)) = known().find(|(_, keys)| keys.contains(&key)) {
        return Hint::BelongsIn(other);
    }
    let (here, elsewhere): (Vec<_>, Vec<_>) = known()
        .flat_map(|(section, keys)| keys.iter().map(move |key| (section, *key)))
        .partition(|(of, _)| *of == section);
    if let Some(key) = nearest(key, here.iter().map(|(_, key)| *key)) {
        return Hint::DidYouMean(key.to_owned());
    }
    nearest(key, elsewhere.iter().map(|(_, key)| *key))
        .and_then(|near| elsewhere.iter().find(|(_, key)| *key == near))
        .map_or(Hint::None, |&(section, key)| Hint::KeyElsewhere { key, section })
}

/// Describes a value for an error message.
fn describe(value: &DeValue<'_>) -> String {
    match value {
        DeValue::String(text) => format!("\"{}\"", excerpt(text)),
        DeValue::Integer(integer) => excerpt(&integer.to_string()),
        DeValue::Float(float) => excerpt(&float.to_string()),
        DeValue::Boolean(flag) => flag.to_string(),
        DeValue::Datetime(_) => "a date".to_owned(),
        DeValue::Array(values) if values.is_empty() => "an empty list".to_owned(),
        DeValue::Array(values) => {
            let parts: Vec<_> = values.iter().map(|value| part(value.get_ref())).collect();
            format!("[{}]", excerpt(&parts.join(", ")))
        }
        DeValue::Table(_) => "a section".to_owned(),
    }
}

fn part<'a>(value: &'a DeValue<'_>) -> Cow<'a, str> {
    match value {
        DeValue::String(text) => Cow::Borrowed(text),
        DeValue::Integer(integer) => Cow::Owned(integer.to_string()),
        _ => Cow::Borrowed("…"),
    }
}

/// Escapes and truncates text from the file for a one-line message.
pub(crate) fn excerpt(text: &str) -> String {
    let mut shown: String = text.chars().take(EXCERPT_CHARS).flat_map(char::escape_debug).collect();
    if text.chars().nth(EXCERPT_CHARS).is_some() {
        shown.push('…');
    }
    shown
}
