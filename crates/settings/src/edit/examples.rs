//! The template's commented-out examples, such as `# mdns = true   # discover peers with mDNS`.
//!
//! Setting a value replaces its example line and keeps the comment, so that no key appears twice.
//! Lines that the user has edited are left alone.

use toml::de::DeTable;

use super::line_end;
use crate::TEMPLATE;
use crate::document::section_spans;

/// The current template, and an earlier wording of it that existing profiles still contain.
const TEMPLATES: [&str; 2] = [TEMPLATE, include_str!("earlier_template.toml")];

/// Returns the text with a key's example line replaced by the value, or `None` if there is no such
/// line.
pub(super) fn replace_example(
    old: &str,
    table: &DeTable<'_>,
    section: &str,
    key: &str,
    written: &str,
) -> Option<String> {
    let (header, _) = section_spans(table, section)?;
    if !old[header.start..].starts_with('[') {
        return None; // Written as `network.mdns = true`.
    }
    let mut at = line_end(old, header.start);
    while at < old.len() {
        let end = line_end(old, at);
        let line = &old[at..end];
        let text = line.trim_end_matches(['\r', '\n']);
        if let Some(example) = examples(section, key).find(|example| *example == text) {
            let comment = comment(example)?;
            let ending = &line[text.len()..];
            let new = format!("{key} = {written}{comment}{ending}");
            return Some(format!("{}{new}{}", &old[..at], &old[end..]));
        }
        if text.trim_start().starts_with('[') {
            return None;
        }
        at = end;
    }
    None
}

/// Returns a key's example line if `said` is that line's comment.
pub(super) fn with_comment(section: &str, key: &str, said: &str) -> Option<&'static str> {
    examples(section, key).find(|example| comment(example).is_some_and(|own| own.trim() == said))
}

/// The example line for a key in each template.
fn examples(section: &str, key: &str) -> impl Iterator<Item = &'static str> {
    TEMPLATES.into_iter().filter_map(move |template| example(template, section, key))
}

fn example(template: &'static str, section: &str, key: &str) -> Option<&'static str> {
    let header = template.find(&format!("\n[{section}]\n"))? + 1;
    let lines = template[header..].lines().skip(1).take_while(|line| !line.starts_with('['));
    let shows = |line: &&str| {
        let name = line.strip_prefix("# ").and_then(|line| line.split_once(" = "));
        name.is_some_and(|(name, _)| name == key)
    };
    lines.into_iter().find(shows)
}

/// Returns the text after an example's value, including spaces.
fn comment(example: &'static str) -> Option<&'static str> {
    let line = example.strip_prefix("# ")?;
    let table = DeTable::parse(line).ok()?;
    let end = table.get_ref().values().next()?.span().end;
    line.get(end..)
}
