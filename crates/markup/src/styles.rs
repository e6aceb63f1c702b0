//! Bold, italic, strikethrough and code, with the markers of Markdown.
//!
//! A Markdown library would also interpret headings, lists, HTML, escapes and links with a text of
//! their own. In a chat, all of those have to stay as they were typed.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::links::{self, Link};

/// Further markers stay text, which bounds the work of laying out a hostile message.
const PAIRS_MAX: usize = 256;
const NESTING_MAX: usize = 8;
const MARKERS: [char; 3] = ['*', '_', '~'];

/// The styles of a run.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Style {
    /// `**bold**`
    pub bold: bool,
    /// `*italic*` or `_italic_`
    pub italic: bool,
    /// `~~struck~~`
    pub strike: bool,
    /// `` `code` ``, or lines between three backticks.
    pub code: bool,
}

/// A part of a text with one style, which is inside one link or outside all.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Run {
    /// Its bytes in [`Styled::text`].
    pub range: Range<usize>,
    /// Its styles.
    pub style: Style,
    /// The index of its link in [`Styled::links`].
    pub link: Option<usize>,
}

/// A message as it is displayed.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Styled {
    /// The text without its markers.
    pub text: String,
    /// The runs, which cover that text in order.
    pub runs: Vec<Run>,
    /// The links. They are found in the displayed text, so each leads where it appears to.
    pub links: Vec<Link>,
}

#[derive(Clone, Copy)]
pub(crate) enum Kind {
    Bold,
    Italic,
    Strike,
    Code,
}

/// The bytes that open and close one style.
pub(crate) struct Pair {
    pub(crate) kind: Kind,
    pub(crate) open: Range<usize>,
    pub(crate) close: Range<usize>,
}

impl Styled {
    /// Interprets a message.
    pub fn parse(source: &str) -> Self {
        let mut markers = Vec::new();
        for Pair { kind, open, close } in find_pairs(source) {
            markers.extend([(open, kind, 1), (close, kind, -1)]);
        }
        markers.sort_by_key(|(range, ..)| range.start);
        let (mut text, mut copied, mut depths) = (String::with_capacity(source.len()), 0, [0; 4]);
        let mut styles = BTreeMap::from([(0, Style::default())]);
        for (range, kind, step) in markers {
            text.push_str(&source[copied..range.start]);
            copied = range.end;
            depths[kind as usize] += step;
            let [bold, italic, strike, code] = depths.map(|depth: i32| depth > 0);
            styles.insert(text.len(), Style { bold, italic, strike, code });
        }
        text.push_str(&source[copied..]);

        let links = links::find(&text);
        let ends = links.iter().flat_map(|link| [link.range.start, link.range.end]);
        let mut cuts = Vec::from_iter(styles.keys().copied().chain(ends).chain([text.len()]));
        cuts.sort_unstable();
        cuts.dedup();
        let run = |cut: &[usize]| Run {
            range: cut[0]..cut[1],
            style: styles.range(..=cut[0]).next_back().map(|(_, one)| *one).unwrap_or_default(),
            link: link_at(&links, cut[0]),
        };
        Self { runs: cuts.windows(2).map(run).collect(), text, links }
    }
}

fn link_at(links: &[Link], at: usize) -> Option<usize> {
    let index = links.partition_point(|link| link.range.end <= at);
    links.get(index)?.range.contains(&at).then_some(index)
}

pub(crate) fn find_pairs(source: &str) -> Vec<Pair> {
    let mut pairs = Vec::new();
    if !source.contains(['*', '_', '~', '`']) {
        return pairs;
    }
    let links = links::find(source);
    // The unclosed markers, and the start of the last character that is worth a style.
    let (mut open, mut content) = (Vec::<(char, Range<usize>)>::new(), 0);
    let (mut at, mut has_code) = (0, [true; 4]);
    while let Some(c) = source[at..].chars().next().filter(|_| pairs.len() < PAIRS_MAX) {
        if c != '`' && !MARKERS.contains(&c) {
            match c {
                '\n' => open.clear(),
                _ if c.is_whitespace() || c.is_ascii_punctuation() => {}
                _ => content = at,
            }
            at += c.len_utf8();
            continue;
        }
        let mut run = at..source.len() - source[at..].trim_start_matches(c).len();
        at = run.end;
        if c == '`' {
            // Once no run of a length follows, it is not looked for again.
            let Some(has_more) = has_code.get_mut(run.len()).filter(|more| **more) else {
                continue;
            };
            *has_more = source[at..].contains(&source[run.clone()]);
            if let Some(code) = code_span(source, run) {
                (content, at) = (code.open.end, code.close.end);
                pairs.push(code);
            }
            continue;
        }
        // An address keeps its markers, except for those at its end that close a style.
        let link = link_at(&links, run.start).map(|index| &source[..links[index].range.end]);
        if link.is_some_and(|upto| run.end <= upto.trim_end_matches(MARKERS).len()) {
            continue;
        }
        let (before, after) =
            (source[..run.start].chars().next_back(), source[at..].chars().next());
        let is_valid =
            before != Some('\\') && matches!((c, run.len()), ('*', 1..=3) | ('_', 1) | ('~', 2));
        // `2*3*4` and `snake_case` stay. Scripts without spaces need a `*` inside a sentence.
        let is_word =
            |next: char| next.is_ascii_alphanumeric() || c == '_' && next.is_alphanumeric();
        let faces = |inner: Option<char>, outer: Option<char>| {
            is_valid && inner.is_some_and(|one| !one.is_whitespace()) && !outer.is_some_and(is_word)
        };
        while faces(before, after)
            && !run.is_empty()
            && let Some(depth) = open.iter().rposition(|(one, of)| *one == c && of.end <= content)
        {
            open.truncate(depth + 1);
            let opener = &mut open[depth].1;
            let len = opener.len().min(run.len()).min(2);
            let kind = match (c, len) {
                ('~', _) => Kind::Strike,
                (_, 2) => Kind::Bold,
                _ => Kind::Italic,
            };
            let close = run.start..run.start + len;
            pairs.push(Pair { kind, open: opener.end - len..opener.end, close });
            (opener.end, run.start) = (opener.end - len, run.start + len);
            open.retain(|(_, rest)| !rest.is_empty());
        }
        // `*.txt` and `a/*/b` are patterns of files.
        let opens = faces(after, before) && !matches!(after, Some('.' | '/'));
        if opens && !run.is_empty() && link.is_none() && open.len() < NESTING_MAX {
            open.push((c, run));
        }
    }
    pairs
}

/// Finds the end of the code that these backticks open. Only three of them span lines.
fn code_span(source: &str, mut open: Range<usize>) -> Option<Pair> {
    let (ticks, rest) = (&source[open.clone()], &source[open.end..]);
    let code = &rest[..rest.find(ticks)?];
    let mut close = open.end + code.len()..open.end + code.len() + ticks.len();
    if code.trim().is_empty() || ticks.len() < 3 && code.contains('\n') {
        return None;
    }
    open.end += usize::from(code.starts_with('\n'));
    close.start -= usize::from(code.ends_with('\n'));
    Some(Pair { kind: Kind::Code, open, close })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Writes each run that is not plain as `<styles:text>`.
    fn shown(source: &str) -> String {
        let styled = Styled::parse(source);
        let show = |Run { range, style, link }: &Run| {
            let all = [style.bold, style.italic, style.strike, style.code, link.is_some()];
            let tags =
                String::from_iter("biscl".chars().zip(all).filter(|one| one.1).map(|one| one.0));
            let text = &styled.text[range.clone()];
            if tags.is_empty() { text.to_owned() } else { format!("<{tags}:{text}>") }
        };
        styled.runs.iter().map(show).collect()
    }

    #[test]
    fn the_four_styles_nest_and_lose_their_markers() {
        for (typed, expected) in [
            ("**a** *b* _c_ ~~d~~ `e`", "<b:a> <i:b> <i:c> <s:d> <c:e>"),
            ("***all***, **a *b***!", "<bi:all>, <b:a ><bi:b>!"),
            ("~~a **b `*c*`**~~", "<s:a ><bs:b ><bsc:*c*>"),
            ("这很**重要**吧", "这很<b:重要>吧"),
            ("**مهم**، نعم", "<b:مهم>، نعم"),
            ("run:\n```\nls *_*\n  cd\n```\nok", "run:\n<c:ls *_*\n  cd>\nok"),
            ("**😀**", "<b:😀>"),
        ] {
            assert_eq!(shown(typed), expected);
        }
    }

    #[test]
    fn ordinary_text_keeps_every_character() {
        for typed in [
            "2*3*4 and 2 * 3 * 4",
            "snake_case_name, файл_имя_два and __init__",
            "*.txt and *.rs or *.* in a/*/b/*",
            r"¯\_(ツ)_/¯ ^_^ ^_^ -_-",
            "* one\n* two\n# no heading\n> <b>no</b> &amp;",
            "**open\nclosed** ~5 to ~6 `a\nb` `` ",
            "",
        ] {
            assert_eq!(shown(typed), typed);
        }
    }

    #[test]
    fn a_link_shows_the_address_that_it_opens() {
        for (typed, expected) in [
            ("[bank](https://evil.example)", "[bank](<l:https://evil.example>)"),
            ("https://a.example/_x_/*y*/z", "<l:https://a.example/_x_/*y*/z>"),
            (
                "**https://a.example** _www.b.example/c_",
                "<bl:https://a.example> <il:www.b.example/c>",
            ),
            ("`https://a.example`.evil.example", "<cl:https://a.example><l:.evil.example>"),
        ] {
            assert_eq!(shown(typed), expected);
        }
    }

    #[test]
    fn a_hostile_message_has_few_runs() {
        let styled = Styled::parse(&"*a* ".repeat(16_000));
        assert_eq!(styled.runs.len(), 2 * PAIRS_MAX);
        assert_eq!(styled.text.matches('a').count(), 16_000);
    }
}
