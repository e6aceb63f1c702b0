//! Notices for the Rust standard library, which every program contains. It is in no manifest; its
//! notices ship with the compiler as an HTML page.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use super::super::{at, command_output};
use super::Library;
use super::expression;
use crate::report::Outcome;

pub(super) fn read() -> Outcome<Library> {
    let rustc = |question: &[&str]| command_output(Command::new("rustc").args(question));
    let folder = Path::new(&rustc(&["--print", "sysroot"])?).join("share/doc/rust");
    let read = |name: &str| {
        let path = folder.join(name);
        fs::read_to_string(&path).map_err(|error| at(&path, &error))
    };
    let mut texts = notices(&read("COPYRIGHT-library.html")?).ok_or_else(|| {
        at(&folder, &"unexpected format of the Rust standard library's licence notices")
    })?;
    // For its Unicode tables.
    texts.push(read("licenses/Unicode-3.0.txt")?.trim_matches('\n').to_owned());
    Ok(Library {
        name: format!("the standard library of {}", rustc(&["--version"])?),
        licence: "MIT OR Apache-2.0".to_owned(),
        source: "https://github.com/rust-lang/rust".to_owned(),
        texts,
    })
}

/// Extracts the page's texts: those of the library itself, then those of its dependencies.
fn notices(page: &str) -> Option<Vec<String>> {
    let (own, others) = page.split_once("<h3>")?;
    let makers: BTreeSet<_> = between(own, "<b>Copyright:</b>", "</p>").collect();
    let makers: String =
        makers.iter().map(|name| format!("Copyright {}\n", unescape_html(name))).collect();
    let mut texts = vec![format!("{makers}\n{}", expression::standard("MIT")?)];
    for library in others.split("<h3>") {
        let licence = between(library, "<b>License:</b>", "</p>").next()?;
        let files = between(library, "<summary><code>", "</pre>");
        let files = files.filter_map(|file| {
            let (name, text) = file.split_once("</code>")?;
            Some((name, unescape_html(text.split_once("<pre>")?.1)))
        });
        let files: Vec<_> = files.collect();
        // Entries without a text are for other platforms.
        let choice = expression::choose(licence.trim(), |licence| {
            files.iter().any(|(_, text)| licence.is_in(text))
        });
        let leaves = |name: &str| choice.as_ref().is_some_and(|choice| choice.excludes_file(name));
        texts.extend(files.into_iter().filter(|(name, _)| !leaves(name)).map(|(_, text)| text));
    }
    Some(texts)
}

/// Returns every substring between `begin` and `end`.
fn between<'a>(page: &'a str, begin: &'a str, end: &'a str) -> impl Iterator<Item = &'a str> {
    page.split(begin).skip(1).filter_map(move |rest| Some(rest.split_once(end)?.0.trim()))
}

/// Decodes HTML entities.
fn unescape_html(text: &str) -> String {
    let signs = [("&#34;", "\""), ("&#39;", "'"), ("&#60;", "<"), ("&#62;", ">"), ("&#38;", "&")];
    let text = signs.iter().fold(text.to_owned(), |text, (code, sign)| text.replace(code, sign));
    text.trim_matches('\n').trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notices_are_found_in_the_page() {
        let page = "<p><b>Copyright:</b> 2014 Ada &#60;a@b&#62;</p><p><b>Copyright:</b> All</p>
            <h3>box</h3><p><b>License:</b> MIT OR Apache-2.0</p>
            <summary><code>LICENSE-APACHE</code></summary> <pre>\nlong\n</pre>
            <summary><code>LICENSE-MIT</code></summary> <pre>\n\"as is&#34;\n   </pre>
            <h3>elsewhere</h3><p><b>License:</b> MPL-2.0</p>";
        let texts = notices(page).expect("it has the form");
        assert!(texts[0].starts_with("Copyright 2014 Ada <a@b>\nCopyright All\n\nPermission"));
        assert_eq!(texts[1..], ["\"as is\""]);
        assert_eq!(notices("<h1>Nothing</h1>"), None);
    }

    #[test]
    fn the_compiler_has_the_page() {
        let library = read().expect("it came with the compiler");
        assert!(library.texts.len() > 5, "{} texts", library.texts.len());
    }
}
