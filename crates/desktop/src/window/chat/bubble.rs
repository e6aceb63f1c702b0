//! Layout of one message bubble: its content and size.

use std::ops::Range;
use std::sync::Arc;

use eframe::egui::{Galley, Ui, Vec2, vec2};

use tortalk_markup::links::Link;
use tortalk_node::control::protocol::{
    ContentKind, DeliveryIcon, LinkCard, Span, Text, TimelineItem,
};

use super::attachment::Block;
use super::content::Content;
use super::list::{BubbleKey, ChatEntry, Dividers, MessageList};
use super::quote::QuoteBlock;
use super::virtual_list::BubbleHeight;
use super::{ChatContext, compose, steps};
use crate::design::LayoutDirection;
use crate::design::icons::DeliveryIcon as Sign;
use crate::design::theme::{self, Typography};
use crate::design::widgets::galley;
use crate::i18n::time_format;
use crate::i18n::units::duration;
use crate::tr;
use crate::window::conversation::timer_change;
use crate::window::file_text;

pub(super) mod annex;
mod call;
mod card;
mod group_parts;
mod paint;
mod styles;

use annex::Annex;
use call::CallParts;
use group_parts::{Byline, FACE_ROOM};
pub(super) use paint::{BubbleHighlight, BubbleResponse};

/// Maximum width of a bubble.
const WIDTH_MAX: f32 = 520.0;
/// The gap between two bubbles of one group, which is the smallest between any two.
pub(super) const JOINED_GAP: f32 = 4.0;
/// Height of a divider between messages, such as a date or "New".
const DIVIDER_HEIGHT: f32 = 40.0;
/// Gap between a message's text and its footer.
const GAP: f32 = 12.0;
/// Gap between a quote and the text of the reply.
const QUOTE_GAP: f32 = 6.0;
/// Gap between a file and its caption.
const ATTACHMENT_GAP: f32 = 4.0;
/// Width of the timer icon in a footer or before a timer change, with its gap.
const TIMER_WIDTH: f32 = 18.0;

/// A laid-out message.
pub(super) struct Bubble<'a> {
    /// The message shown.
    pub(super) entry: ChatEntry<'a>,
    /// All its messages, of which an album has several.
    pub(super) items: Vec<&'a TimelineItem>,
    /// Its key within the conversation.
    pub(super) key: BubbleKey,
    /// Its text without the markers of styles.
    pub(super) shown: String,
    /// Its laid-out text.
    pub(super) text: Arc<Galley>,
    /// The selected character range.
    pub(super) selected: Range<usize>,
    above: Dividers,
    /// True if the next message is grouped with this one.
    joins: bool,
    /// The line above the text that says who sent a request to whom.
    head: Option<Arc<Galley>>,
    /// Its author, if that is another member of a group.
    byline: Option<Byline>,
    /// The link that unfolds it, if it stands for several lines.
    unfold: Option<Arc<Galley>>,
    quote: Option<QuoteBlock>,
    attachment: Option<Block<'a>>,
    call: Option<CallParts>,
    annex: Annex,
    links: Vec<Link>,
    /// The parts of its text, if it was laid out from them.
    spans: Option<Vec<Span>>,
    /// The cards below its text, each with its link.
    cards: Vec<(&'a LinkCard, &'a str)>,
    /// The words for the messages that are missing above its own.
    gaps: Vec<&'a Text>,
    foot: BubbleFooter,
    size: Vec2,
}

/// The time and delivery state at the end of a message.
struct BubbleFooter {
    sign: Option<Sign>,
    /// The delivery state as text, for screen readers.
    state: String,
    note: Option<Arc<Galley>>,
    time: Arc<Galley>,
    /// The description of a disappearing message's timer.
    timer: Option<String>,
    width: f32,
}

impl<'a> Bubble<'a> {
    /// Lays out a message for a column of this width.
    pub(super) fn new(
        ui: &Ui,
        talk: &ChatContext<'_>,
        list: &MessageList<'a>,
        index: usize,
        column: f32,
    ) -> Option<Self> {
        let entry = list.get(index)?;
        let soft = theme::of(ui).soft;
        let author = entry
            .item()
            .filter(|item| talk.person.is_group && !item.is_mine() && !entry.is_timer_change());
        let indent = if author.is_some() { FACE_ROOM } else { 0.0 };
        let room = ((column - indent / 2.0) * 0.82).min(WIDTH_MAX) - 24.0;
        let items = Vec::from_iter(list.items(index));
        let attachment = Block::new(ui, talk, &items, room);
        // The file sets the width, so that the bubble keeps it while the state changes.
        let room = attachment.as_ref().map_or(room, |block| block.size().x);
        let call = entry.item().and_then(|item| CallParts::new(ui, talk, item, column));
        let room = call.as_ref().map_or(room, |call| call.room);
        let row = entry.item().and_then(call::row_of);
        let content = Content::new(entry, &items);
        let above = list.above(index);
        let fold = list.fold(index).map(|fold| talk.scene.words.text(&fold));
        let unfold = fold.as_ref().map(|_| {
            let show = talk.scene.words.tr("view-group-fold-show");
            galley(ui, Typography::Label, theme::of(ui).accent, &show, room / 2.0, 1)
        });
        let unfold_width = unfold.as_ref().map_or(0.0, |link| link.size().x + GAP);
        let text = match fold {
            Some(fold) => {
                galley(ui, Typography::Small, soft, &fold, room - unfold_width, usize::MAX)
            }
            None if let Some(row) = row => {
                galley(ui, Typography::Strong, theme::of(ui).text, &talk.text(&row.title), room, 1)
            }
            None => text_of(ui, talk, (entry, &content), room),
        };
        let head =
            request(talk, entry).map(|asks| galley(ui, Typography::Small, soft, &asks, room, 3));
        let byline =
            author.map(|item| Byline::new(ui, talk, item, (!above.joined).then_some(room)));
        let quote = entry.item().and_then(|item| QuoteBlock::of_reply(ui, talk, item, room));
        let annex = Annex::new(ui, talk, &items, column);
        let time = time(talk, entry, above.at);
        let is_edited = items.iter().any(|item| item.edited && item.kind != ContentKind::Deleted);
        let time = match row.map(|row| &row.detail) {
            Some(Some(detail)) => format!("{time} · {}", talk.text(detail)),
            None if is_edited => tr!(talk.scene.words, "chat-edited", time = &time),
            _ => time,
        };
        let slowest = least_delivered(&items).map_or(entry, ChatEntry::Message);
        let foot = BubbleFooter::new(ui, talk, slowest, &time, room);

        // The time goes on the last line if it fits, otherwise below.
        let beside = last_line(&text, LayoutDirection::of(ui)) + GAP + foot.width;
        let fits = beside <= room && content.cards.is_empty();
        let caption = head.as_ref().map_or(Vec2::ZERO, |head| head.size());
        let caption = caption.max(byline.as_ref().map_or(Vec2::ZERO, Byline::size));
        let quoted =
            quote.as_ref().map_or(Vec2::ZERO, |quote| quote.size() + vec2(0.0, QUOTE_GAP + 2.0));
        let file = attachment
            .as_ref()
            .map_or(Vec2::ZERO, |block| block.size() + vec2(0.0, ATTACHMENT_GAP));
        let top = vec2(caption.x.max(quoted.x).max(file.x), caption.y + quoted.y + file.y);
        let width = text.size().x.max(top.x).max(if fits { beside } else { foot.width });
        let (width, body) = match &content.cards[..] {
            [] => (width, text.size().y),
            all => {
                let cards: f32 = all.iter().map(|(one, _)| card::height(one)).sum();
                let above = if text.text().is_empty() { 0.0 } else { text.size().y };
                (width.max(card::WIDTH.min(room)), above + cards)
            }
        };
        let below = if fits { 0.0 } else { foot.time.size().y + 2.0 };
        let size = if let Some(call) = &call {
            call.size(&text, &foot)
        } else if entry.is_timer_change() {
            text.size() + vec2(TIMER_WIDTH + 24.0 + unfold_width, 8.0)
        } else {
            vec2(width + 24.0, top.y + body + below + 16.0)
        };
        Some(Self {
            entry,
            key: list.key(index),
            above,
            selected: 0..0,
            joins: index + 1 < list.len() && list.above(index + 1).joined,
            head,
            byline,
            unfold,
            quote,
            attachment,
            call,
            annex,
            text,
            items,
            shown: content.styled.text,
            links: content.styled.links,
            spans: content.spans,
            cards: content.cards,
            gaps: list.gaps(index).collect(),
            foot,
            size,
        })
    }

    /// Returns the screen reader label: author, text and time.
    fn accessible_name(&self, talk: &ChatContext<'_>) -> String {
        let text = if self.shown.is_empty() { self.text.text() } else { &self.shown };
        let words = talk.scene.words;
        let summary = match self.attachment {
            Some(Block::Album(_)) => {
                let title = tr!(words, "files-album", count = self.items.len());
                Some(if text.is_empty() { title } else { format!("{title} · {text}") })
            }
            _ => self.entry.item().and_then(|item| file_text::description(words, item)),
        };
        let text = summary.as_deref().unwrap_or(text);
        if self.entry.is_timer_change() || self.call.is_some() {
            return format!("{text}, {}", self.foot.time.text());
        }
        let head = request(talk, self.entry).map(|head| format!("{head}. ")).unwrap_or_default();
        let name =
            self.byline.as_ref().map_or_else(|| talk.author(&self.entry), |one| one.label().into());
        let text = head + text;
        let time = self.foot.time.text();
        tr!(talk.scene.words, "talk-said", name = &*name, text = &text, time = time)
    }

    /// Returns its height, including the dividers above it.
    pub(super) fn size(&self) -> BubbleHeight {
        let above = &self.above;
        let lines = [above.day, above.missing > 0, above.new].into_iter().filter(|line| *line);
        let lines = (lines.count() + self.gaps.len()) as f32 * DIVIDER_HEIGHT;
        let gap = if above.joined
            || self.entry.is_timer_change()
                && self.entry.item().is_some_and(|item| item.author.is_some())
        {
            JOINED_GAP
        } else {
            12.0
        };
        BubbleHeight {
            above: if lines > 0.0 { lines } else { gap },
            body: self.size.y + self.annex.height(),
        }
    }
}

impl BubbleFooter {
    fn new(ui: &Ui, talk: &ChatContext<'_>, entry: ChatEntry<'_>, time: &str, room: f32) -> Self {
        let t = theme::of(ui);
        let words = talk.scene.words;
        let (sign, state, note) = match entry {
            ChatEntry::Message(item) if let Some(delivery) = &item.view().delivery => {
                let state = talk.text(&delivery.label);
                let note = (delivery.confirmed < delivery.recipients).then(|| state.clone());
                (steps::message_icon(item), state, note)
            }
            ChatEntry::Message(_) => (None, String::new(), None),
            ChatEntry::Unsent(unsent) => {
                let long = compose::excess_chars(&unsent.text) > 0;
                let id = if long { "talk-not-sent-long" } else { "talk-not-sent" };
                let state = words.tr(id).into_owned();
                (Some(Sign::Failed), state.clone(), Some(state))
            }
        };
        let item = entry.item();
        let seconds = item.filter(|_| !entry.is_timer_change()).and_then(|item| item.timer_s);
        let timer = seconds.map(|seconds| match item.and_then(|item| item.expires_at) {
            Some(at) => {
                tr!(words, "chat-expires", time = &time_format::full(words, at, talk.scene.now))
            }
            None => tr!(words, "chat-timer-current", time = &duration(words, seconds)),
        });
        let icon = if sign.is_some() { 20.0 } else { 0.0 }
            + if timer.is_some() { TIMER_WIDTH } else { 0.0 };
        let time = galley(ui, Typography::Small, t.soft, time, room - icon, 2);
        let ink = if sign == Some(Sign::Failed) { t.bad } else { t.soft };
        let left = room - time.size().x - icon - 8.0;
        let note = note.map(|note| galley(ui, Typography::Small, ink, &note, left.max(0.0), 1));
        let width = note.as_ref().map_or(0.0, |note| note.size().x + 8.0) + time.size().x + icon;
        Self { sign, state, note, time, timer, width }
    }
}

/// An album is only as far as its slowest picture.
pub(super) fn least_delivered<'a>(items: &[&'a TimelineItem]) -> Option<&'a TimelineItem> {
    let progress = |item: &&&TimelineItem| {
        let delivery = item.view.as_ref()?.delivery.as_ref()?;
        (delivery.icon != DeliveryIcon::Failed).then_some((delivery.confirmed, delivery.icon as u8))
    };
    items.iter().min_by_key(progress).copied()
}

/// Lays out the message text with its styles, or a placeholder if there is no text.
fn text_of(
    ui: &Ui,
    talk: &ChatContext<'_>,
    (entry, content): (ChatEntry<'_>, &Content<'_>),
    room: f32,
) -> Arc<Galley> {
    let t = theme::of(ui);
    if let Some(item) = entry.item()
        && let Some(placeholder) = &item.view().placeholder
    {
        let words = talk.scene.words;
        let (style, text) = match item.kind {
            ContentKind::Timer => {
                let current = talk.is_latest_timer_change(item).then_some(talk.person.chat.timer_s);
                (Typography::Small, timer_change(words, item, talk.short_name, current))
            }
            ContentKind::Notice => (Typography::Small, words.text(placeholder)),
            _ if item.author.is_some() => (Typography::Body, words.text(placeholder)),
            _ => (Typography::Body, talk.text(placeholder)),
        };
        return galley(ui, style, t.soft, &text, room, usize::MAX);
    }
    if let Some(spans) = &content.spans {
        return styles::layout_spans(ui, spans, room);
    }
    let is_large = entry.item().is_some_and(|item| item.view().large_emoji);
    styles::layout(ui, &content.styled, is_large, room)
}

/// Returns the caption for a message that is a contact request.
fn request(talk: &ChatContext<'_>, entry: ChatEntry<'_>) -> Option<String> {
    let message = &entry.item()?.message;
    let words = || {
        // After a key change, the node sends a request by itself in the middle of a chat.
        let thread = talk.scene.state.thread_of(talk.who).into_iter();
        let mut above = (thread.flat_map(|thread| &thread.messages))
            .take_while(|item| item.message.message_id != message.message_id);
        // Texts that waited for the first request can be above it too.
        let has_talked = above.any(|item| {
            let earlier = &item.message;
            !earlier.request && !item.is_mine() && earlier.row < message.row
        });
        let id = match (has_talked, entry.is_mine()) {
            (true, true) => "talk-reconnect-them",
            (true, false) => "talk-reconnect-me",
            (false, true) => "talk-asked-them",
            (false, false) => "talk-asked-me",
        };
        talk.scene.words.format(id, &[("name", talk.short_name.into())])
    };
    message.request.then(words)
}

/// Formats the time of writing, plus the time of arrival if that was much later or is implausible.
/// `day` is a timestamp in the day of the divider above; times on other days include their date.
fn time(talk: &ChatContext<'_>, entry: ChatEntry<'_>, day: u64) -> String {
    let ChatContext { scene, .. } = talk;
    let said = |at| {
        if time_format::same_day(at, day) {
            time_format::time(scene.words, at)
        } else {
            time_format::full(scene.words, at, scene.now)
        }
    };
    match entry.item().and_then(|item| Some((item.message.sent_at, item.view().arrived?))) {
        Some((written, came)) => {
            tr!(scene.words, "talk-late", written = &said(written), came = &said(came))
        }
        None => time_format::time(scene.words, entry.time()),
    }
}

/// Returns the extent of the last line from the start edge.
fn last_line(text: &Galley, side: LayoutDirection) -> f32 {
    let Some(row) = text.rows.last() else { return 0.0 };
    let edges = row.glyphs.iter().flat_map(|glyph| [glyph.pos.x, glyph.max_x()]);
    if side.is_rtl() {
        let left = edges.fold(text.size().x, f32::min);
        text.size().x - left - row.pos.x
    } else {
        row.pos.x + edges.fold(0.0, f32::max)
    }
}

/// Converts a byte range to a character range.
fn chars(text: &str, bytes: &Range<usize>) -> Range<usize> {
    let start = text[..bytes.start].chars().count();
    start..start + text[bytes.clone()].chars().count()
}
