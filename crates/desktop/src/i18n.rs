//! Localisation: all UI strings in the user's language.
//!
//! The strings are in `locales/LANGUAGE/*.ftl` (Project Fluent), one file per area of the UI,
//! and in the catalogue of `api` if another front end uses them too.
//!
//! English is complete and is the fallback for other languages. Interpolated names are
//! bidi-isolated, so that a Hebrew name does not reorder the words around it.

use std::borrow::Cow;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use tortalk_node::control::protocol::Text;
use unic_langid::LanguageIdentifier;

use crate::prefs::Clock;

mod files;
mod language;
pub mod time_format;
pub(crate) mod units;

#[cfg(test)]
mod tests;

pub use language::{LANGUAGES, Language};

/// The strings of one language, with English as the fallback.
pub struct Translator {
    /// The language.
    pub language: &'static Language,
    own: FluentBundle<FluentResource>,
    english: FluentBundle<FluentResource>,
    formats: time_format::Formats,
}

impl Translator {
    /// Loads the language with this code, or English if it is unknown.
    pub fn for_language(code: &str) -> Self {
        let language = Language::find(code);
        let formats = time_format::Formats::new(language.code, "", Clock::System);
        Self { language, own: bundle(language.code), english: bundle("en"), formats }
    }

    /// Returns the same strings with the time and date formats of the locale `system`.
    #[must_use]
    pub fn with_time_locale(self, system: &str, clock: Clock) -> Self {
        Self { formats: time_format::Formats::new(self.language.code, system, clock), ..self }
    }

    /// Loads the system's language.
    pub fn for_system_language() -> Self {
        Self::for_language(&sys_locale::get_locale().unwrap_or_default())
    }

    /// Returns a message that takes no arguments.
    pub fn tr(&self, id: &str) -> Cow<'_, str> {
        let text = self.look_up(id, None);
        debug_assert!(text.is_some(), "there is no text called {id}");
        text.unwrap_or_else(|| Cow::Owned(id.to_owned()))
    }

    /// Formats a message with arguments.
    pub fn format(&self, id: &str, with: &[(&'static str, MessageArg<'_>)]) -> String {
        let text = self.find(id, with);
        debug_assert!(text.is_some(), "there is no text called {id}");
        text.unwrap_or_else(|| id.to_owned())
    }

    /// Formats a message with arguments, or returns `None` if it does not exist.
    pub fn find(&self, id: &str, with: &[(&'static str, MessageArg<'_>)]) -> Option<String> {
        let args = with.iter().map(|(name, value)| (*name, value.to_fluent()));
        let args: FluentArgs<'_> = args.collect();
        self.look_up(id, Some(&args)).map(Cow::into_owned)
    }

    /// Formats a text of a view. One that only a newer node knows is shown as its id.
    pub fn text(&self, text: &Text) -> String {
        let args = text.args.iter().map(|(name, value)| {
            let value = match (name.as_str(), value.as_u64()) {
                ("time", Some(seconds)) => {
                    units::duration(self, seconds.try_into().unwrap_or(u32::MAX)).into()
                }
                ("date", Some(at)) => time_format::date(self, at).into(),
                ("limit", Some(bytes)) => units::size(self, bytes).into(),
                (_, Some(number)) => FluentValue::from(number),
                (_, None) => value.as_str().unwrap_or_default().into(),
            };
            (name.as_str(), value)
        });
        let args: FluentArgs<'_> = args.collect();
        self.look_up(&text.id, Some(&args)).map_or_else(|| text.id.clone(), Cow::into_owned)
    }

    fn look_up<'a>(&'a self, id: &str, args: Option<&'a FluentArgs<'a>>) -> Option<Cow<'a, str>> {
        [&self.own, &self.english].into_iter().find_map(|bundle| {
            let pattern = bundle.get_message(id)?.value()?;
            // Formatting errors in translations are caught by the tests.
            Some(bundle.format_pattern(pattern, args, &mut Vec::new()))
        })
    }
}

/// A message argument.
#[derive(Debug, Clone, Copy)]
pub enum MessageArg<'a> {
    /// A name or other text.
    Text(&'a str),
    /// A number, which selects the plural form.
    Number(u64),
}

impl<'a> MessageArg<'a> {
    fn to_fluent(self) -> FluentValue<'a> {
        match self {
            Self::Text(text) => FluentValue::from(text),
            // Counts of people and messages are far below the exact range of a float.
            Self::Number(number) => FluentValue::from(number),
        }
    }
}

impl<'a> From<&'a str> for MessageArg<'a> {
    fn from(text: &'a str) -> Self {
        Self::Text(text)
    }
}

impl<'a> From<&'a String> for MessageArg<'a> {
    fn from(text: &'a String) -> Self {
        Self::Text(text)
    }
}

impl From<u64> for MessageArg<'_> {
    fn from(number: u64) -> Self {
        Self::Number(number)
    }
}

impl From<usize> for MessageArg<'_> {
    fn from(number: usize) -> Self {
        Self::Number(number as u64)
    }
}

/// Capitalises a message from the node, which starts in lower case.
pub fn sentence(line: &str) -> String {
    let mut letters = line.chars();
    let first = letters.next();
    first.into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

fn bundle(code: &str) -> FluentBundle<FluentResource> {
    let language: LanguageIdentifier = code.parse().expect("the codes are ours");
    let mut bundle = FluentBundle::new_concurrent(vec![language]);
    for text in files::of(code) {
        let resource = match FluentResource::try_new(text.to_owned()) {
            Ok(resource) => resource,
            // An entry with a syntax error is skipped; a test catches it.
            Err((resource, _)) => resource,
        };
        bundle.add_resource_overriding(resource);
    }
    bundle
}

/// Formats a localised message: `tr!(words, "chat-with", name = &person.name)`.
#[macro_export]
macro_rules! tr {
    ($words:expr, $id:literal) => {
        $words.tr($id)
    };
    ($words:expr, $id:literal, $($name:ident = $value:expr),+ $(,)?) => {
        $words.format($id, &[$((stringify!($name), $crate::i18n::MessageArg::from($value))),+])
    };
}
