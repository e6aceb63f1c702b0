//! Chooses the book's pages. They keep their paths in the repository, so that a relative link
//! works in both places.

use std::collections::BTreeMap;
use std::ops::Range;

use pulldown_cmark::{Event, Options, Parser, Tag};

use crate::repo::Tree;
use crate::report::Outcome;

const SUMMARY: &str = "docs/SUMMARY.md";
/// mdBook opens with a page at the root, so this one moves there.
const FRONT_PAGE: &str = "docs/README.md";
const SPEC_INDEX: &str = "spec/README.md";
/// The folders whose other files are copied into the book.
const ATTACHED: [&str; 4] = ["docs/pictures/", "packaging/monitoring/", "proto/", "spec/"];

/// Returns true if the file, or the folder with a final slash, is copied into the book as it is.
pub(super) fn is_attachment(path: &str) -> bool {
    !is_page(path) && ATTACHED.iter().any(|folder| path.starts_with(folder))
}

/// Returns the Markdown that mdBook reads, by path.
pub(super) fn gather(tree: &Tree) -> Outcome<BTreeMap<String, String>> {
    let read = |path: &str| tree.text(path).ok_or_else(|| format!("{SUMMARY}: there is no {path}"));
    let mut summary = String::new();
    for line in read(SUMMARY)?.lines() {
        let line = adapt_links(SUMMARY, line, Place::Root);
        summary += &format!("{line}\n");
        if line.ends_with(&format!("({SPEC_INDEX})")) {
            summary += &spec_chapters(tree);
        }
    }
    let mut pages = BTreeMap::new();
    for Link { url: path, .. } in links(&summary) {
        let text = match path.as_str() {
            "index.md" => adapt_links(FRONT_PAGE, read(FRONT_PAGE)?, Place::Root),
            path => adapt_links(path, read(path)?, Place::Same),
        };
        pages.insert(path, text);
    }
    pages.insert("SUMMARY.md".to_owned(), summary);
    Ok(pages)
}

/// Lists the specification's pages in the order in which its index first links to them.
fn spec_chapters(tree: &Tree) -> String {
    let index = links(tree.text(SPEC_INDEX).unwrap_or_default());
    let linked: Vec<_> = index.iter().filter_map(|link| resolve(SPEC_INDEX, &link.url)).collect();
    let mut pages: Vec<_> = tree.matching("spec/", ".md").collect();
    pages.retain(|(path, _)| *path != SPEC_INDEX);
    pages.sort_by_key(|(path, _)| linked.iter().position(|to| to == path).unwrap_or(usize::MAX));
    let chapters = pages.into_iter().map(|(path, text)| {
        let title = text.lines().find_map(|line| line.strip_prefix("# ")).unwrap_or(path);
        format!("  - [{title}]({path})\n")
    });
    chapters.collect()
}

/// The place of a page in the book, compared with its place in the repository.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Same,
    Root,
}

/// Keeps only the text of a link to source code, which the book does not have.
fn adapt_links(page: &str, text: &str, place: Place) -> String {
    let mut adapted = text.to_owned();
    for Link { range, url } in links(text).into_iter().rev() {
        let Some(target) = resolve(page, &url) else { continue };
        let Some((label, _)) = text[range.clone()][1..].rsplit_once("](") else { continue };
        let anchor = url.find('#').map_or("", |at| &url[at..]);
        let link = if target == FRONT_PAGE || target == SUMMARY {
            let depth = if place == Place::Root { 0 } else { page.matches('/').count() };
            format!("[{label}]({}index.md{anchor})", "../".repeat(depth))
        } else if !is_page(&target) && !is_attachment(&format!("{target}/")) {
            label.to_owned()
        } else if place == Place::Root {
            format!("[{label}]({target}{anchor})")
        } else {
            continue;
        };
        adapted.replace_range(range, &link);
    }
    adapted
}

struct Link {
    range: Range<usize>,
    url: String,
}

fn links(text: &str) -> Vec<Link> {
    let events = Parser::new_ext(text, Options::ENABLE_TABLES).into_offset_iter();
    let links = events.filter_map(|(event, range)| match event {
        Event::Start(Tag::Link { dest_url, .. }) => Some(Link { range, url: dest_url.to_string() }),
        _ => None,
    });
    links.collect()
}

/// Returns the path of a link's target, unless that is on the same page or outside the repository.
fn resolve(page: &str, url: &str) -> Option<String> {
    let path = url.split('#').next().filter(|path| !path.is_empty() && !path.contains(':'))?;
    let mut parts: Vec<_> = page.split('/').collect();
    parts.pop();
    for part in path.split('/') {
        match part {
            ".." => drop(parts.pop()?),
            "." | "" => {}
            name => parts.push(name),
        }
    }
    Some(parts.join("/"))
}

fn is_page(path: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(_, ending)| ending == "md")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_links_to_source_code_become_text() {
        let kept = "[a](b.md#c) [d](../../spec/vectors) [e](https://example.org) `[f](g.rs)`";
        let text = format!("{kept} [`run`](../../.ci/run) [home](../README.md)");
        assert_eq!(
            adapt_links("docs/guide/a.md", &text, Place::Same),
            format!("{kept} `run` [home](../../index.md)")
        );
    }

    #[test]
    fn the_specification_is_listed_in_its_reading_order() {
        let tree = Tree::of(&[
            (SUMMARY, "[Start](README.md)\n- [Spec](../spec/README.md)\n"),
            (FRONT_PAGE, "[b](../spec/b.md#x)"),
            (SPEC_INDEX, "[c](c.md) [b](b.md) [c](c.md)"),
            ("spec/a.md", "# A"),
            ("spec/b.md", "# B"),
            ("spec/c.md", "# C"),
        ]);
        let pages = gather(&tree).expect("every page exists");
        assert_eq!(
            pages["SUMMARY.md"],
            "[Start](index.md)\n- [Spec](spec/README.md)\n  - [C](spec/c.md)\n  \
             - [B](spec/b.md)\n  - [A](spec/a.md)\n"
        );
        assert_eq!(pages["index.md"], "[b](spec/b.md#x)");
    }

    #[test]
    fn the_summary_lists_every_page_of_docs() {
        let tree = Tree::load(&crate::repo::root().expect("a root")).expect("it is readable");
        let pages = gather(&tree).expect("every listed page exists");
        let paths = tree.matching("docs/", ".md").map(|(path, _)| path);
        let missing: Vec<_> = paths.filter(|path| !pages.contains_key(*path)).collect();
        assert_eq!(missing, [FRONT_PAGE, SUMMARY]);
    }
}
