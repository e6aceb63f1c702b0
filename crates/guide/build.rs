//! Renders the pages of `docs/guide` as one HTML page.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

const SUMMARY: &str = "../../docs/SUMMARY.md";
const GUIDE: &str = "../../docs/guide";
const TEMPLATE: &str = "src/help.html";

fn main() -> Result<(), Box<dyn Error>> {
    for path in [SUMMARY, GUIDE, TEMPLATE] {
        println!("cargo::rerun-if-changed={path}");
    }
    let mut names = Vec::new();
    for entry in fs::read_dir(GUIDE)? {
        names.extend(entry?.file_name().to_string_lossy().strip_suffix(".md").map(str::to_owned));
    }
    let summary = fs::read_to_string(SUMMARY)?;
    names.sort_by_key(|name| (summary.find(&format!("(guide/{name}.md)")), name.clone()));

    let (mut contents, mut pages) = (String::new(), String::new());
    for name in &names {
        let text = fs::read_to_string(format!("{GUIDE}/{name}.md"))?;
        let events: Vec<_> = Parser::new_ext(&text, Options::ENABLE_TABLES).collect();
        contents += &format!("<li><a href=\"#{name}\">");
        html::push_html(&mut contents, heading(&events).iter().cloned());
        contents += "</a></li>\n";
        pages += &format!("<section id=\"{name}\">\n");
        html::push_html(&mut pages, adapt(name, &events).into_iter());
        pages += "<p><a href=\"#contents\">Contents</a></p>\n</section>\n";
    }
    let page = fs::read_to_string(TEMPLATE)?.replace("{contents}", &contents);
    let output = Path::new(&env::var_os("OUT_DIR").ok_or("no OUT_DIR")?).join("help.html");
    Ok(fs::write(output, page.replace("{pages}", &pages))?)
}

/// Leaves out pictures, raw HTML and links to other files, and makes anchors unique. Tables lose
/// their alignment, which would need the inline styles that the web app's policy forbids.
fn adapt<'a>(page: &str, events: &[Event<'a>]) -> Vec<Event<'a>> {
    let (mut adapted, mut is_in_picture, mut keeps_link) = (Vec::new(), false, false);
    for (at, event) in events.iter().enumerate() {
        let mut event = event.clone();
        let is_kept = match &mut event {
            Event::Start(Tag::Image { .. }) | Event::End(TagEnd::Image) => {
                is_in_picture = !is_in_picture;
                false
            }
            Event::Html(_) | Event::InlineHtml(_) => false,
            Event::Start(Tag::Heading { id, .. }) => {
                *id = Some(format!("{page}.{}", anchor(heading(&events[at..]))).into());
                true
            }
            Event::Start(Tag::Table(alignments)) => {
                alignments.clear();
                true
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                let target = link_target(page, dest_url);
                keeps_link = target.is_some();
                *dest_url = target.unwrap_or_default().into();
                keeps_link
            }
            Event::End(TagEnd::Link) => keeps_link,
            _ => !is_in_picture,
        };
        adapted.extend(is_kept.then_some(event));
    }
    adapted
}

/// Returns the content of the heading with which these events start.
fn heading<'a, 'b>(events: &'a [Event<'b>]) -> &'a [Event<'b>] {
    let end = events.iter().position(|event| matches!(event, Event::End(TagEnd::Heading(_))));
    end.map_or(&[], |end| &events[1..end])
}

/// Returns the anchor that mdBook and GitHub give a heading.
fn anchor(heading: &[Event<'_>]) -> String {
    let words = heading.iter().filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(text.to_lowercase().replace(' ', "-")),
        _ => None,
    });
    words.collect::<String>().replace(|c: char| !c.is_alphanumeric() && !"-_".contains(c), "")
}

fn link_target(page: &str, url: &str) -> Option<String> {
    if url.starts_with("https://") {
        return Some(url.to_owned());
    }
    let (file, anchor) = url.split_once('#').unwrap_or((url, ""));
    let page = if file.is_empty() { page } else { file.strip_suffix(".md")? };
    let separator = if anchor.is_empty() { "" } else { "." };
    (!page.contains('/')).then(|| format!("#{page}{separator}{anchor}"))
}
