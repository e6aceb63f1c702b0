//! Formats the shared catalogue's English messages as lines for a terminal.

use std::sync::LazyLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use tortalk_node::control::protocol::Text;

use crate::text;

const SOURCES: &[&str] = Text::catalogue("en");
/// Words that keep their capital letter at the start of a line.
const PROPER_NOUNS: [&str; 2] = ["Tor ", "Safety "];
/// Fluent encloses each argument in these marks, so a leading argument is never put in lower case.
const ISOLATION_MARKS: [char; 2] = ['\u{2068}', '\u{2069}'];

static ENGLISH: LazyLock<FluentBundle<FluentResource>> = LazyLock::new(|| {
    let mut bundle = FluentBundle::new_concurrent(vec!["en".parse().expect("a language code")]);
    for source in SOURCES {
        let messages = FluentResource::try_new((*source).to_owned());
        bundle.add_resource_overriding(messages.expect("a test parses every file"));
    }
    bundle
});

/// Formats a message as `fact: remedy`, in one line that is safe to print. The attribute
/// `cli-remedy` replaces the remedy, and `cli` the whole line.
pub(crate) fn line<'a>(
    id: &str,
    args: impl IntoIterator<Item = (&'a str, FluentValue<'a>)>,
) -> String {
    // An argument's newline would be taken for the start of the remedy.
    let args = FluentArgs::from_iter(args.into_iter().map(|(name, value)| match value {
        FluentValue::String(words) => (name, text::one_line(&words).into()),
        number => (name, number),
    }));
    let format = |pattern| {
        let mut errors = Vec::new();
        let formatted = ENGLISH.format_pattern(pattern, Some(&args), &mut errors).into_owned();
        debug_assert!(errors.is_empty(), "{id}: {errors:?}");
        formatted
    };
    let message = ENGLISH.get_message(id);
    debug_assert!(message.is_some(), "there is no text called {id}");
    let attribute = |name| Some(format(message.as_ref()?.get_attribute(name)?.value()));
    let line = attribute("cli").or_else(|| {
        let sentences = format(message.as_ref()?.value()?);
        let mut parts = sentences.lines().map(as_clause);
        let (fact, remedy) = (parts.next()?, attribute("cli-remedy").or_else(|| parts.next()));
        Some([fact].into_iter().chain(remedy).collect::<Vec<_>>().join(": "))
    });
    line.map_or_else(|| id.to_owned(), |line| line.replace(ISOLATION_MARKS, ""))
}

/// Removes a sentence's initial capital and its full stop.
fn as_clause(sentence: &str) -> String {
    let mut clause = sentence.strip_suffix('.').unwrap_or(sentence).to_owned();
    if !PROPER_NOUNS.iter().any(|noun| sentence.starts_with(noun))
        && let Some(initial) = clause.get_mut(..1)
    {
        initial.make_ascii_lowercase();
    }
    clause
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fact_and_its_remedy_become_one_line() {
        assert_eq!(
            line("doctor-tor-missing-here", [("page", "A.\nB.".into())]),
            "Tor is not installed: download it from A.\u{fffd}B."
        );
        assert_eq!(
            line("doctor-folder-open", [("dir", "/p".into())]),
            "other users can access the profile folder: chmod 700 '/p'"
        );
    }
}
