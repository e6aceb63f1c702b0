//! The display of a message's text, and the completion of emoji.

use core::ops::Range;

use tortalk_api::protocol::{EmojiChoice, EmojiCompletion, Span, TimelineItem};
use tortalk_markup::mentions::Source;
use tortalk_markup::{Run, Style, Styled, emoji, links};
use tortalk_model::IdentityKey;
use tortalk_store::TimelineEntry;

use crate::conversations::preview;
use crate::groups::replace;
use crate::{Driver, Engine};

/// A name that is shown in place of a part of a text.
pub(crate) struct Substitute {
    pub(crate) range: Range<usize>,
    pub(crate) text: String,
    /// The person, and true for the user, if it is a mention.
    pub(crate) mention: Option<(IdentityKey, bool)>,
}

impl<D: Driver> Engine<D> {
    /// Derives the displayed texts of an item. Names are put in after the markers are interpreted,
    /// so that none can restyle a message.
    pub(crate) fn add_markup(&self, item: &mut TimelineItem, entry: &TimelineEntry) {
        let show = |text: &str| {
            let names = self.substitutes(&entry.message.contact, text);
            let named = replace(text, names.iter().map(|one| (one.range.clone(), &one.text)));
            (named, spans(text, names))
        };
        let quoted = entry.quote.as_ref().and_then(|target| target.content.text());
        if let (Some(quote), Some((text, spans))) = (&mut item.reply_to, quoted.map(show)) {
            let plain = preview(&String::from_iter(spans.into_iter().map(|span| span.text)));
            let text = preview(&text);
            quote.plain_text = Some(plain).filter(|plain| !plain.is_empty() && *plain != text);
            quote.text = Some(text);
        }
        if let (Some(text), Some(view)) = (&mut item.message.text, &mut item.view) {
            view.large_emoji = item.file.is_none() && emoji::is_large(text);
            (*text, view.spans) = show(text);
        }
    }
}

/// Truncates an item's text and spans to those of a preview.
pub(crate) fn shorten(item: &mut TimelineItem) {
    item.message.text = item.message.text.as_deref().map(preview);
    let Some(view) = &mut item.view else { return };
    for span in &mut view.spans {
        // A card takes the place of its text, which would fill the preview.
        if span.card.is_some() {
            (span.text, span.invite) = ("mesh:…".to_owned(), false);
        }
    }
    let mut room = preview(&String::from_iter(view.spans.iter().map(|span| &*span.text))).len();
    view.spans.retain_mut(|span| {
        if room < span.text.len() {
            span.text.truncate(room);
            (span.link, span.invite) = (None, false);
        }
        room -= span.text.len();
        !span.text.is_empty()
    });
}

pub(crate) fn has_web_link(text: &str) -> bool {
    Styled::parse(text).links.iter().any(|link| !link.invite)
}

pub(crate) fn complete_emoji(before: &str) -> EmojiCompletion {
    let mut completion = EmojiCompletion::default();
    let Some(found) = emoji::complete(before) else { return completion };
    (completion.typed, completion.closed) = (found.typed, found.is_closed);
    for (emoji, name) in found.choices {
        let mut choice = EmojiChoice::default();
        (choice.emoji, choice.name) = (emoji.to_owned(), name.to_owned());
        completion.choices.push(choice);
    }
    completion
}

/// Returns nothing for a text without styles, links and mentions.
fn spans(text: &str, mut names: Vec<Substitute>) -> Vec<Span> {
    let styled = Styled::parse(text);
    let is_plain = |run: &Run| run.style == Style::default() && run.link.is_none();
    if styled.runs.iter().all(is_plain) && names.iter().all(|name| name.mention.is_none()) {
        return Vec::new();
    }
    if !names.is_empty() {
        let source = Source::parse(text);
        for Substitute { range, .. } in &mut names {
            let start = source.displayed_position(range.start);
            *range = start..start + range.len();
        }
    }
    let mut spans = Vec::new();
    // A link is one span in its first style, so that no part of it looks like a whole address.
    for runs in styled.runs.chunk_by(|one, next| one.link.is_some() && one.link == next.link) {
        let (mut span, first, end) = (Span::default(), &runs[0], runs[runs.len() - 1].range.end);
        Style { bold: span.bold, italic: span.italic, strike: span.strike, code: span.code, .. } =
            first.style;
        let mut copied = first.range.start;
        let from = names.partition_point(|name| name.range.start < copied);
        for name in names[from..].iter().take_while(|name| name.range.end <= end) {
            span.text.push_str(&styled.text[copied..name.range.start]);
            copied = name.range.end;
            let Some((person, is_me)) = name.mention.filter(|_| first.link.is_none()) else {
                span.text.push_str(&name.text);
                continue;
            };
            let mut mention = span.clone();
            mention.text.clone_from(&name.text);
            (mention.mention, mention.mentions_me) = (Some(person.to_string()), is_me);
            spans.extend([span.clone(), mention]);
            span.text.clear();
        }
        span.text.push_str(&styled.text[copied..end]);
        let link = first.link.map(|index| &styled.links[index]);
        span.link = link.filter(|link| !link.invite).map(|_| links::url(&span.text));
        span.invite = link.is_some_and(|link| link.invite);
        spans.push(span);
    }
    spans.retain(|span| !span.text.is_empty());
    spans
}
