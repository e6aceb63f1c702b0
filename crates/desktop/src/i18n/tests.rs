use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use proc_macro2::{TokenStream, TokenTree};

use super::*;

/// Returns every message id of a language with the names of its arguments.
fn texts(code: &str) -> BTreeMap<String, BTreeSet<String>> {
    let mut texts = patterns(code);
    texts.retain(|id, _| !id.contains('.'));
    texts
}

/// The same, and also every attribute as `id.attribute`.
fn patterns(code: &str) -> BTreeMap<String, BTreeSet<String>> {
    let mut texts = BTreeMap::new();
    for file in files::of(code) {
        let mut current = String::new();
        let mut lines = file.lines().filter(|line| !line.starts_with('#')).peekable();
        let is_attribute = |line: &str| line.starts_with("    .");
        while let Some(line) = lines.next() {
            let begins = line.chars().next().is_some_and(char::is_alphabetic);
            if let Some((id, value)) = line.split_once('=').filter(|_| begins || is_attribute(line))
            {
                let message = current.split('.').next().filter(|_| !begins).unwrap_or_default();
                current = format!("{message}{}", id.trim());
                // A message that only the CLI shows has no value.
                if value.is_empty() && lines.peek().is_some_and(|next| is_attribute(next)) {
                    continue;
                }
                let earlier = texts.insert(current.clone(), BTreeSet::new());
                assert!(earlier.is_none(), "{code}: {current} occurs twice");
            }
            let Some(with) = texts.get_mut(&current) else { continue };
            for after in line.split('$').skip(1) {
                let name =
                    after.chars().take_while(|c| c.is_alphanumeric() || matches!(c, '-' | '_'));
                with.insert(name.collect());
            }
        }
    }
    texts
}

/// The message ids that the sources refer to.
#[derive(Default)]
struct UsedIds {
    /// Strings in positions that can only hold a message id.
    ids: BTreeSet<String>,
    /// Every string that looks like an id, since many are passed via a constant or a `match`.
    strings: BTreeSet<String>,
    /// Ids that could be composed from such strings. Not all of them are used.
    composed: BTreeSet<String>,
}

impl UsedIds {
    /// Scans all sources below a directory. Tests are excluded: the app itself must use each id.
    fn in_folder(&mut self, folder: &Path) {
        for entry in fs::read_dir(folder).expect("the sources are here") {
            let path = entry.expect("it can be read").path();
            if path.file_stem().is_some_and(|name| name == "tests") {
                continue;
            }
            if path.is_dir() {
                self.in_folder(&path);
            } else if path.extension().is_some_and(|end| end == "rs") {
                let source = fs::read_to_string(&path).expect("it is text");
                self.in_source(source.parse().expect("it is Rust"));
            }
        }
    }

    fn in_source(&mut self, source: TokenStream) {
        let mut strings = BTreeSet::new();
        self.in_tokens(source, &mut strings);
        // `format!("side-safety-{id}")` counts as using each id that the file's other strings can
        // form.
        let composed: Vec<_> = strings
            .iter()
            .filter_map(|string| {
                let (before, rest) = string.split_once('{')?;
                let (_, after) = rest.split_once('}')?;
                is_id(&format!("{before}x{after}")).then_some((before, after))
            })
            .flat_map(|(before, after)| {
                strings.iter().map(move |string| format!("{before}{string}{after}"))
            })
            .collect();
        self.composed.extend(composed);
        self.strings.extend(strings.into_iter().filter(|string| is_id(string)));
    }

    fn in_tokens(&mut self, tokens: TokenStream, strings: &mut BTreeSet<String>) {
        let tokens: Vec<_> = tokens.into_iter().collect();
        for (at, token) in tokens.iter().enumerate() {
            let before = |steps: usize| {
                at.checked_sub(steps).map(|at| tokens[at].to_string()).unwrap_or_default()
            };
            let group = match token {
                TokenTree::Literal(_) => {
                    strings.extend(string(token));
                    continue;
                }
                TokenTree::Group(group) => group.stream(),
                _ => continue,
            };
            if before(1) == "tests" && before(2) == "mod" {
                continue;
            }
            let mut arguments = group.clone().into_iter();
            let id = match (&*before(2), &*before(1)) {
                (".", "tr" | "format") => arguments.next(),
                ("tr", "!") => arguments.skip_while(|token| token.to_string() != ",").nth(1),
                _ => None,
            };
            self.ids.extend(id.as_ref().and_then(string));
            self.in_tokens(group, strings);
        }
    }
}

/// Returns the value of a string literal. Ids need no escapes.
fn string(token: &TokenTree) -> Option<String> {
    let written = token.to_string();
    Some(written.strip_prefix('"')?.strip_suffix('"')?.to_owned())
}

fn is_id(string: &str) -> bool {
    string.starts_with(|c: char| c.is_ascii_lowercase())
        && string.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-')
}

fn used_ids() -> UsedIds {
    let mut asked = UsedIds::default();
    asked.in_folder(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src"));
    asked
}

#[test]
fn every_used_message_id_exists() {
    // Message ids start with the name of their UI area: `talk-send`.
    const PARTS: [&str; 12] = [
        "call-",
        "chat-",
        "contact-",
        "direct-",
        "edit-",
        "error-",
        "files-",
        "machine-",
        "people-",
        "settings-",
        "side-",
        "talk-",
    ];
    let english = texts("en");
    let UsedIds { ids, strings, .. } = used_ids();
    let of_a_part = strings.iter().filter(|id| PARTS.iter().any(|part| id.starts_with(part)));
    let missing: BTreeSet<_> =
        ids.iter().chain(of_a_part).filter(|id| !english.contains_key(*id)).collect();
    assert!(missing.is_empty(), "no text for {missing:?}");
}

/// This also validates the scanner, since it must find every message in the sources.
#[test]
fn every_message_is_used() {
    let mut used = used_ids();
    // The texts of views are chosen there.
    for name in ["api", "client", "engine", "wording"] {
        used.in_folder(&Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../{name}/src")));
    }
    // Only the fixture of views has a message with several recipients.
    used.strings.insert("view-delivery-some".to_owned());
    let UsedIds { ids, strings, composed } = used;
    let found = findings().into_keys().map(|id| format!("doctor-{id}")).collect();
    let all = [ids, strings, composed, found];
    let english = texts("en");
    let idle: Vec<_> =
        english.keys().filter(|id| !all.iter().any(|asked| asked.contains(*id))).collect();
    assert!(idle.is_empty(), "nothing says {idle:?}");
}

/// Returns the ids of all `doctor` findings, with the names of their arguments.
fn findings() -> BTreeMap<String, BTreeSet<String>> {
    fn look(tokens: TokenStream, found: &mut BTreeMap<String, BTreeSet<String>>) {
        let tokens: Vec<_> = tokens.into_iter().collect();
        for (at, token) in tokens.iter().enumerate() {
            let TokenTree::Group(group) = token else { continue };
            look(group.stream(), found);
            if at < 2 || tokens[at - 2].to_string() != "says" {
                continue;
            }
            let inside: Vec<_> = group.stream().into_iter().collect();
            let Some(id) = inside.first().and_then(string) else { continue };
            let is_name =
                |three: &&[TokenTree]| three[0].to_string() == "," && three[2].to_string() == "=";
            let names = inside.windows(3).filter(is_name).map(|three| three[1].to_string());
            found.entry(id).or_default().extend(names);
        }
    }
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../client/src/doctor");
    let parts = fs::read_dir(&folder).expect("the sources are here");
    let parts = parts.map(|part| part.expect("it can be read").path());
    let mut found = BTreeMap::new();
    for file in parts.chain([folder.with_extension("rs")]) {
        let source = fs::read_to_string(file).expect("it is text");
        look(source.parse().expect("it is Rust"), &mut found);
    }
    found
}

#[test]
fn every_doctor_finding_has_a_message_with_its_arguments() {
    let english = patterns("en");
    // The app always has an open profile and a running node.
    let elsewhere = |id: &str| id.starts_with("profile-") || id == "node-off";
    for (id, known) in findings() {
        let needed = if elsewhere(&id) { ".cli" } else { "" };
        assert!(english.contains_key(&format!("doctor-{id}{needed}")), "there is no text for {id}");
        for attribute in ["", ".cli", ".cli-remedy"] {
            let Some(with) = english.get(&format!("doctor-{id}{attribute}")) else { continue };
            assert!(with.is_subset(&known), "{id}{attribute}: {with:?} of {known:?}");
        }
    }
}

#[test]
fn every_language_has_every_message_with_the_same_arguments() {
    let english = texts("en");
    for language in LANGUAGES {
        let own = texts(language.code);
        let missing: Vec<_> = english.keys().filter(|id| !own.contains_key(*id)).collect();
        assert!(missing.is_empty(), "{}: missing {missing:?}", language.name);
        for (id, with) in &own {
            assert_eq!(english.get(id), Some(with), "{}: {id}", language.name);
        }
    }
}

#[test]
fn every_file_parses_and_every_message_formats() {
    for language in LANGUAGES {
        for file in files::of(language.code) {
            let parsed = FluentResource::try_new((*file).to_owned());
            if let Err((_, errors)) = parsed {
                panic!("{}: {errors:?}", language.name);
            }
        }
        let words = Translator::for_language(language.code);
        for (id, with) in texts(language.code) {
            for number in [0_u64, 1, 2, 3, 5, 11, 21, 100] {
                // Some findings take the name through a view's message.
                let names = with.iter().map(String::as_str).chain(["name"]);
                let args = names.map(|name| (name, FluentValue::from(number)));
                let args: FluentArgs<'_> = args.collect();
                let message = words.own.get_message(&id).and_then(|message| message.value());
                let mut errors = Vec::new();
                let pattern = message.expect("it stands in the file");
                words.own.format_pattern(pattern, Some(&args), &mut errors);
                assert!(errors.is_empty(), "{}: {id}: {errors:?}", language.name);
            }
        }
    }
}

#[test]
fn a_language_is_found_by_its_locale_name() {
    for (system, code) in [("de_AT.UTF-8", "de"), ("zh-CN", "zh"), ("C", "en"), ("", "en")] {
        assert_eq!(Language::find(system).code, code, "{system}");
    }
}

#[test]
fn times_and_dates_follow_the_locale() {
    // 12 March 2026, 15:57 in the time zone of the test.
    let at = jiff::civil::date(2026, 3, 12)
        .at(15, 57, 0, 0)
        .to_zoned_datetime(jiff::tz::TimeZone::system());
    let at = at.expect("a valid time").timestamp().as_millisecond().unsigned_abs();
    let later = at + 40 * 86_400_000;
    for (language, system, clock, expected) in [
        ("en", "en_US.UTF-8", Clock::System, "Mar 12 3:57\u{202f}PM"),
        ("en", "en_US.UTF-8", Clock::Hours24, "Mar 12 15:57"),
        ("en", "en_GB", Clock::System, "12 Mar 15:57"),
        ("en", "C.UTF-8", Clock::System, "12 Mar 15:57"),
        ("en", "POSIX", Clock::System, "12 Mar 15:57"),
        ("en", "ru_RU.UTF-8", Clock::System, "Mar 12 15:57"),
        ("de", "de_AT.UTF-8@euro", Clock::System, "12. März 15:57"),
    ] {
        let words = Translator::for_language(language).with_time_locale(system, clock);
        let shown = time_format::full(&words, at, later).replace(['\u{2068}', '\u{2069}'], "");
        assert_eq!(shown, expected, "{language} on {system}");
    }
}

#[test]
fn recent_days_have_relative_names() {
    const HOUR: u64 = 3_600_000;
    const DAY: u64 = 24 * HOUR;
    let words = Translator::for_language("en");
    let noon = 1_700_000_000_000 / DAY * DAY + 12 * HOUR;
    assert_eq!(time_format::day(&words, noon, noon), "Today");
    assert_eq!(time_format::day(&words, noon - DAY, noon), "Yesterday");
    let earlier = time_format::day(&words, noon - 40 * DAY, noon);
    assert!(earlier.contains("Oct"), "{earlier}");
    assert_eq!(time_format::short(&words, noon - DAY, noon), "Yesterday");
}
