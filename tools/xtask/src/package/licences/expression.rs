//! Evaluates SPDX expressions and recognises licence texts.

const MIT: &str = include_str!("../../../../../LICENSE-MIT");
const APACHE: &str = include_str!("../../../../../LICENSE-APACHE");

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Licence {
    /// The SPDX identifier.
    pub(super) id: &'static str,
    /// A lower-case phrase that identifies its text.
    words: &'static str,
}

/// Known licences, in order of preference.
const LICENCES: [Licence; 12] = [
    Licence { id: "MIT", words: "to any person obtaining a copy of this software" },
    Licence { id: "ISC", words: "permission to use, copy, modify, and" },
    Licence { id: "Zlib", words: "altered source versions must be plainly marked" },
    Licence { id: "BSD-2-Clause", words: "redistribution and use in source and binary forms" },
    Licence { id: "BSD-3-Clause", words: "to endorse or promote products derived from" },
    Licence { id: "Unlicense", words: "this is free and unencumbered software" },
    Licence {
        id: "Apache-2.0",
        words: "terms and conditions for use, reproduction, and distribution",
    },
    Licence { id: "Unicode-3.0", words: "unicode license v3" },
    Licence { id: "OFL-1.1", words: "sil open font license" },
    Licence { id: "Ubuntu-font-1.0", words: "ubuntu font licence" },
    Licence { id: "MPL-2.0", words: "mozilla public license version 2.0" },
    Licence { id: "CC-BY-4.0", words: "creative commons attribution 4.0 international" },
];

impl Licence {
    pub(super) fn is_in(&self, text: &str) -> bool {
        let words = text.split_whitespace().collect::<Vec<_>>().join(" ");
        words.to_lowercase().contains(self.words)
    }

    pub(super) fn standard(&self) -> Option<&'static str> {
        standard(self.id)
    }
}

/// Returns a licence's standard text, if it varies only in its copyright line.
pub(super) fn standard(id: &str) -> Option<&'static str> {
    match id {
        // Our copy starts with a copyright line.
        "MIT" => MIT.split_once("\n\n").map(|(_, text)| text.trim_end()),
        "Apache-2.0" => Some(APACHE.trim_matches('\n')),
        _ => None,
    }
}

/// Returns an SPDX expression for the licences found in `text`.
pub(super) fn of(text: &str) -> String {
    let found = LICENCES.iter().filter(|licence| licence.is_in(text)).map(|licence| licence.id);
    found.collect::<Vec<_>>().join(" AND ")
}

/// The licences under which a library is used.
#[derive(PartialEq, Eq, Debug)]
pub(super) struct Choice<'a> {
    pub(super) taken: Vec<Licence>,
    /// The alternatives that were not chosen.
    pub(super) left: Vec<&'a str>,
}

/// Picks one licence from each `OR`, preferring one whose text is available.
///
/// Every `AND` is treated as top-level. That may require more than the expression does, but never
/// less.
pub(super) fn choose(expression: &str, is_there: impl Fn(&Licence) -> bool) -> Option<Choice<'_>> {
    let mut choice = Choice { taken: Vec::new(), left: Vec::new() };
    for part in expression.split(" AND ") {
        // In the legacy syntax, a slash means "or".
        let ids = part.split(" OR ").flat_map(|part| part.split('/'));
        let ids: Vec<_> = ids.map(|id| id.trim_matches([' ', '(', ')'])).collect();
        let known = || LICENCES.iter().filter(|licence| ids.contains(&licence.id));
        let taken = known().find(|licence| is_there(licence));
        let taken = *taken.or_else(|| known().find(|licence| licence.standard().is_some()))?;
        choice.taken.push(taken);
        choice.left.extend(ids.into_iter().filter(|id| *id != taken.id));
    }
    Some(choice)
}

impl Choice<'_> {
    /// Returns true if, by its name, a licence file belongs to an alternative that was not chosen.
    pub(super) fn excludes_file(&self, file: &str) -> bool {
        let file = file.to_uppercase();
        let is_named = |id: &str| {
            let family = id.split('-').next().unwrap_or(id).to_uppercase();
            file.contains(&family)
        };
        !self.taken.iter().any(|licence| is_named(licence.id))
            && self.left.iter().any(|id| is_named(id))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the licences chosen from an expression when these texts are available.
    fn taken(expression: &str, there: &[&str]) -> Option<Vec<&'static str>> {
        let choice = choose(expression, |licence| there.contains(&licence.id))?;
        Some(choice.taken.iter().map(|licence| licence.id).collect())
    }

    #[test]
    fn or_picks_one_licence_and_and_requires_all() {
        assert_eq!(taken("Apache-2.0 OR MIT", &["MIT", "Apache-2.0"]), Some(vec!["MIT"]));
        assert_eq!(taken("MIT/Apache-2.0", &["Apache-2.0"]), Some(vec!["Apache-2.0"]));
        assert_eq!(
            taken("(MIT OR Apache-2.0) AND Unicode-3.0", &["Unicode-3.0"]),
            Some(vec!["MIT", "Unicode-3.0"])
        );
    }

    #[test]
    fn licence_without_standard_text_needs_its_file() {
        assert_eq!(taken("BSD-3-Clause", &[]), None);
        assert_eq!(taken("MIT AND BSD-3-Clause", &["MIT"]), None);
        assert_eq!(taken("", &[]), None);
    }

    #[test]
    fn files_of_unchosen_licences_are_excluded() {
        let choice = choose("(Apache-2.0 OR MIT OR GPL-2.0-only) AND Unicode-3.0", |_| true);
        let choice = choice.expect("both are known");
        for (file, leaves) in [
            ("LICENSE-APACHE.md", true),
            ("LICENSE-GPLv2", true),
            ("license-mit", false),
            ("LICENSE-UNICODE", false),
            ("LICENSE-THIRD-PARTY", false),
            ("NOTICE", false),
        ] {
            assert_eq!(choice.excludes_file(file), leaves, "{file}");
        }
    }

    #[test]
    fn standard_texts_are_recognised_and_have_no_copyright_line() {
        for licence in LICENCES {
            if let Some(text) = licence.standard() {
                assert_eq!(of(text), licence.id);
                assert!(!text.contains("torTalk"), "{text}");
            }
        }
    }
}
