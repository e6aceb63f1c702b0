//! What a bubble shows of its messages' texts: one text, and the cards that replace links.

use tortalk_markup::Styled;
use tortalk_node::control::protocol::{LinkCard, Span, TimelineItem};

use super::list::ChatEntry;

/// The text and the cards of a bubble.
pub(super) struct Content<'a> {
    /// The text as it is displayed.
    pub(super) styled: Styled,
    /// Its parts, if it has something that only the engine can find, or several captions.
    pub(super) spans: Option<Vec<Span>>,
    /// Each card with its link.
    pub(super) cards: Vec<(&'a LinkCard, &'a str)>,
}

impl<'a> Content<'a> {
    /// `items` are the bubble's messages, and `first` is the first of them or a rejected one.
    pub(super) fn new(first: ChatEntry<'a>, items: &[&'a TimelineItem]) -> Self {
        let mut styled = Styled::parse(first.text());
        let all = items.iter().flat_map(|item| spans_of(item));
        let cards = Vec::from_iter(
            all.clone().filter_map(|span| Some((span.card.as_deref()?, &*span.text))),
        );
        let is_numbered = has_numbered_captions(items);
        if !is_numbered && cards.is_empty() && all.clone().all(|span| span.mention.is_none()) {
            return Self { styled, spans: None, cards };
        }
        let mut spans = Vec::new();
        for (index, item) in items.iter().enumerate().filter(|(_, item)| has_text(item)) {
            if is_numbered {
                let line_break = if spans.is_empty() { "" } else { "\n" };
                let mut number = plain(&format!("{line_break}{}. ", index + 1));
                number.bold = true;
                spans.push(number);
            }
            spans.extend(without_cards(item));
        }
        // A mentioned name keeps the characters that would be markers elsewhere.
        styled.text = spans.iter().map(|span| &*span.text).collect();
        (styled.runs, styled.links) = (Vec::new(), tortalk_markup::links::find(&styled.text));
        Self { styled, spans: Some(spans), cards }
    }
}

/// True if an album's captions have to say which pictures they belong to.
pub(super) fn has_numbered_captions(items: &[&TimelineItem]) -> bool {
    items.iter().skip(1).any(|item| has_text(item))
}

pub(super) fn has_text(item: &TimelineItem) -> bool {
    !ChatEntry::Message(item).text().is_empty()
}

fn spans_of(item: &TimelineItem) -> &[Span] {
    item.view.as_ref().map_or(&[], |view| &view.spans)
}

/// Returns a message's parts without its cards, and without the white space that set them apart.
fn without_cards(item: &TimelineItem) -> Vec<Span> {
    if spans_of(item).is_empty() {
        return vec![plain(ChatEntry::Message(item).text())];
    }
    let (mut spans, mut follows_card) = (Vec::<Span>::new(), false);
    for span in spans_of(item) {
        if span.card.is_some() {
            follows_card = true;
            continue;
        }
        let mut span = span.clone();
        if follows_card && spans.last().is_none_or(|last| last.text.ends_with(char::is_whitespace))
        {
            span.text = span.text.trim_start().to_owned();
        }
        if !span.text.is_empty() {
            follows_card = false;
            spans.push(span);
        }
    }
    if let Some(last) = spans.last_mut() {
        last.text.truncate(last.text.trim_end().len());
    }
    spans
}

fn plain(text: &str) -> Span {
    let mut span = Span::default();
    text.clone_into(&mut span.text);
    span
}
