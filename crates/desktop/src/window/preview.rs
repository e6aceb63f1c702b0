//! A message's text for a list or a notification.

use tortalk_node::control::protocol::TimelineItem;

use crate::i18n::Translator;

/// Returns the text with each invite and link to a group in words, or `None` if it has none.
pub(crate) fn with_cards(words: &Translator, item: &TimelineItem) -> Option<String> {
    let spans = &item.view.as_ref()?.spans;
    spans.iter().any(|span| span.card.is_some()).then(|| {
        let parts = spans.iter().map(|span| match &span.card {
            Some(card) => words.text(&card.summary),
            None => span.text.clone(),
        });
        parts.collect()
    })
}

/// Returns a notification's text, if that is not the message's own.
pub(crate) fn of_notification(
    words: &Translator,
    item: &TimelineItem,
    is_in_group: bool,
) -> Option<String> {
    let view = item.view();
    if view.line.is_some() {
        return view.placeholder.as_ref().map(|line| words.text(line));
    }
    super::file_text::summary(words, item).or_else(|| {
        let text = with_cards(words, item)?;
        Some(if is_in_group { format!("{}: {text}", view.author.name) } else { text })
    })
}
