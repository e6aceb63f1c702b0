//! egui's `TextEdit`, adapted for bidirectional text.
//!
//! egui still handles undo, clipboard, IME, double clicks and scrolling. This module corrects:
//!
//! * **Clicks.** `Row::char_at` picks the first character whose middle is right of the pointer,
//!   which fails when characters run leftwards. But egui queries only one x per frame, and it is
//!   known in advance, so `galley_for_hit_test` sets glyph widths that yield the right answer.
//! * **Arrow keys.** Left and right are swapped while the caret is in a right-to-left paragraph.
//! * **Selection.** In a mixed line a range can span several rectangles, which are painted here.
//! * **Emoji.** The caret does not stop inside one, and Backspace deletes it whole.
use std::ops::Range;
use std::sync::Arc;

use eframe::egui::{
    Align2, Color32, Event, Frame, Galley, Id, Key, KeyboardShortcut, Modifiers, OutputCommand,
    Rect, Response, ScrollArea, Shape, TextBuffer, TextEdit, Ui, UiBuilder,
    epaint::text::{cursor::CCursor, has_emoji_presentation},
    text::CCursorRange,
    text_edit::{TextEditOutput, TextEditState},
    vec2,
};
use unicode_segmentation::UnicodeSegmentation as _;

use super::{
    bidi::{self, RtlAlign},
    context_menu::ContextMenu,
    hit_test,
    insertion::{self, InsertionRules},
    masked::Masked,
    padding, redo,
    registry::{self, Popup},
    replacement,
    selection::selection,
};
use crate::design::{
    direction::LayoutDirection,
    theme::{self, Typography},
};

/// The editing core of a text field. Views use [`super::super::widgets::Field`].
pub struct TextEditor<'a> {
    /// Allows multiple lines.
    pub multiline: bool,
    /// Shows bullets instead of characters.
    pub masked: bool,
    /// The text is a passphrase or a recovery code: it has no undo history.
    pub secret: bool,
    /// Maximum length in bytes that typing and pasting can produce.
    pub limit: usize,
    /// The whole field, with its padding.
    pub frame: Rect,
    /// Enter submits, and Shift+Enter starts a new line.
    pub enter_submits: bool,
    /// The accessible name.
    pub name: &'a str,
    /// Identifies the field, and with it the focus and the undo history, within its `Ui`.
    pub key: &'a str,
    /// The text colour.
    pub color: Color32,
    /// The character ranges that a multi-line field emphasises, in order.
    pub highlights: &'a [Range<usize>],
}

/// Lays out the text of a multi-line field at `width`, and emphasises these character ranges.
pub fn layout_multiline(
    ui: &Ui,
    text: &str,
    highlights: &[Range<usize>],
    color: Color32,
    width: f32,
) -> Arc<Galley> {
    let mut job = Typography::Body.job(
        if highlights.is_empty() { text } else { "" },
        color,
        width,
        usize::MAX,
    );
    if !highlights.is_empty() {
        job.sections.clear();
        let (mut letters, mut at) = (text.chars(), 0);
        for range in highlights {
            let before = String::from_iter(letters.by_ref().take(range.start.saturating_sub(at)));
            let inside = String::from_iter(letters.by_ref().take(range.len()));
            job.append(&before, 0.0, Typography::Body.format(color));
            job.append(&inside, 0.0, Typography::Strong.format(theme::of(ui).accent));
            at = range.end;
        }
        job.append(letters.as_str(), 0.0, Typography::Body.format(color));
    }
    bidi::layout(ui, job, RtlAlign::Fill)
}

impl TextEditor<'_> {
    /// Shows the editable text, without decoration, filling `rect`. Longer text scrolls.
    pub fn show_in(self, ui: &mut Ui, rect: Rect, text: &mut String) -> Response {
        let id = ui.scope_id().with(("field", self.key));
        // Use a child `Ui`, because a scope would advance the cursor of `ui`.
        let inside = UiBuilder::new().max_rect(rect).id_salt(self.key);
        let mut ui = ui.new_child(inside);
        let menu = ContextMenu::before_edit(&ui, id, text);
        padding::take_clicks(&ui, id, self.frame, rect);
        self.filter_input(&ui, id, text);
        if self.secret {
            // Growing the string would leave an unwiped copy behind.
            text.reserve(self.limit.saturating_sub(text.len()));
        }
        let height = rect.height();
        let response = redo::preserve(&mut ui, id, text, |ui, text| {
            if self.multiline {
                let area = ScrollArea::vertical().max_height(height);
                area.show(ui, |ui| self.show(ui, id, text, height)).inner
            } else if self.masked {
                self.show(ui, id, &mut Masked::new(text), height)
            } else {
                self.show(ui, id, text, height)
            }
        });
        menu.after_edit(&ui, self.frame, self.masked);
        if self.secret {
            discard_copies(&ui, id);
        }
        response.accessible_name(self.name)
    }

    fn filter_input(&self, ui: &Ui, id: Id, text: &str) {
        let focused = ui.memory(|memory| memory.has_focus(id));
        let hovered = ui.rect_contains_pointer(self.frame);
        if !focused && !hovered {
            return;
        }
        let replaced = selection(ui, id).map_or(0, |range| range.slice_str(text).len());
        let room = self.limit.saturating_sub(text.len() - replaced);
        let rules = InsertionRules {
            multiline: self.multiline,
            secret: self.secret,
            focused,
            hovered,
            room,
        };
        if insertion::filter(ui, &rules) {
            let popup = Popup::TooLong { field: self.frame, limit: self.limit };
            registry::open_popup(ui.ctx(), id, popup);
        }
        if focused && replaced > 0 {
            replacement::translate_cut_key(ui);
            if !self.secret {
                replacement::add_undo_step(ui, id, text);
            }
        }
    }

    fn show(&self, ui: &mut Ui, id: Id, text: &mut dyn TextBuffer, height: f32) -> Response {
        let width = ui.available_width();
        let writing = ui.memory(|memory| memory.has_focus(id));
        let side = bidi::text_direction(
            if self.masked { "" } else { text.as_str() },
            LayoutDirection::of(ui),
        );
        let lay = |ui: &Ui, text: &str, wrap: f32| {
            if self.multiline {
                return layout_multiline(ui, text, self.highlights, self.color, wrap);
            }
            // Text longer than the field shows its beginning until the field is focused.
            let wrap = if writing || self.masked { f32::INFINITY } else { wrap };
            let mut job = Typography::Body.job(text, self.color, wrap, 1);
            job.break_on_newline = false;
            bidi::layout(ui, job, RtlAlign::Fit)
        };
        let align = match (self.multiline, side.is_rtl()) {
            (true, false) => Align2::LEFT_TOP,
            (true, true) => Align2::RIGHT_TOP,
            (false, false) => Align2::LEFT_CENTER,
            (false, true) => Align2::RIGHT_CENTER,
        };
        let lines = TextEditParams { edit: self, width, height, align };
        show(ui, id, text, &lines, lay).response.response
    }
}

/// Keeps a secret out of the undo history and out of the primary selection.
fn discard_copies(ui: &Ui, field: Id) {
    if let Some(mut state) = TextEditState::load(ui.ctx(), field) {
        state.clear_undoer();
    }
    ui.output_mut(|output| {
        output
            .commands
            .retain(|command| !matches!(command, OutputCommand::TextSelectionSettled(_)));
    });
}

/// Parameters for building the `TextEdit`.
struct TextEditParams<'a> {
    edit: &'a TextEditor<'a>,
    width: f32,
    height: f32,
    align: Align2,
}

impl TextEditParams<'_> {
    fn build<'t>(&self, text: &'t mut dyn TextBuffer) -> TextEdit<'t> {
        let enter = if self.edit.enter_submits { Modifiers::SHIFT } else { Modifiers::NONE };
        let edit = if self.edit.multiline {
            TextEdit::multiline(text)
                .desired_rows(1)
                // The empty lines of a tall field accept clicks too.
                .min_size(vec2(0.0, self.height))
                .return_key(KeyboardShortcut::new(enter, Key::Enter))
        } else {
            TextEdit::singleline(text).password(self.edit.masked)
        };
        edit.desired_width(self.width).align(self.align).font(Typography::Body.font())
    }
}

fn show(
    ui: &mut Ui,
    id: Id,
    text: &mut dyn TextBuffer,
    lines: &TextEditParams<'_>,
    mut lay: impl FnMut(&Ui, &str, f32) -> Arc<Galley>,
) -> TextEditOutput {
    let before = ui
        .memory(|memory| memory.has_focus(id))
        .then(|| TextEditState::load(ui.ctx(), id))
        .flatten();
    let range = before.as_ref().and_then(|state| state.cursor.char_range());
    let swap =
        range.is_some_and(|range| bidi::is_rtl(paragraph_at(text.as_str(), range.primary.index.0)));
    if text.is_mutable()
        && let (Some(mut state), Some(range)) = (before, range)
        && let Some(whole) = emoji_to_delete(ui, text.as_str(), range)
    {
        state.cursor.set_char_range(Some(whole));
        state.store(ui.ctx(), id);
    }
    if swap {
        swap_arrows(ui);
    }

    // The only x that egui will query in this frame.
    let vertical = range
        .filter(|_| ui.input(|i| i.key_pressed(Key::ArrowUp) || i.key_pressed(Key::ArrowDown)));
    let left: f32 = ui.data(|data| data.get_temp(id)).unwrap_or_default(); // of the last frame
    let pointer = ui.input(|i| {
        (i.pointer.any_down() || i.pointer.any_released())
            .then(|| i.pointer.interact_pos())
            .flatten()
    });

    let mut clean = None;
    let mut layouter = |ui: &Ui, text: &dyn TextBuffer, wrap: f32| {
        let galley = lay(ui, text.as_str(), wrap);
        clean = Some(Arc::clone(&galley));
        let x = match (vertical, pointer) {
            (Some(range), _) => {
                range.h_pos.unwrap_or_else(|| galley.pos_from_cursor(range.primary).min.x)
            }
            (None, Some(pointer)) => pointer.x - left,
            (None, None) => return galley,
        };
        galley_for_hit_test(&galley, x)
    };
    let under_text = ui.painter().add(Shape::Noop);
    let selection = ui.visuals().selection.bg_fill;
    let mut output = ui
        .scope(|ui| {
            ui.visuals_mut().selection.bg_fill = Color32::TRANSPARENT;
            lines.build(text).id(id).frame(Frame::NONE).layouter(&mut layouter).show(ui)
        })
        .inner;
    if swap {
        swap_arrows(ui);
    }
    ui.data_mut(|data| data.insert_temp(id, output.galley_pos.x));

    if ui.memory(|memory| memory.has_focus(id))
        && let (Some(now), Some(clean)) = (output.state.cursor.char_range(), clean)
    {
        let forward = range.is_none_or(|old| now.primary.index >= old.primary.index);
        let snapped = CCursorRange {
            primary: snap_out_of_emoji(text.as_str(), now.primary, forward),
            secondary: snap_out_of_emoji(text.as_str(), now.secondary, forward),
            ..now
        };
        if snapped != now {
            output.state.cursor.set_char_range(Some(snapped));
            output.state.clone().store(ui.ctx(), id);
        }
        let [from, to] = snapped.sorted_cursors().map(|cursor| cursor.index.0);
        let shapes = hit_test::rects(&clean, from..to)
            .into_iter()
            .map(|rect| {
                Shape::rect_filled(rect.translate(output.galley_pos.to_vec2()), 0.0, selection)
            })
            .collect();
        ui.painter().set(under_text, Shape::Vec(shapes));
    }
    output
}

fn paragraph_at(text: &str, char_index: usize) -> &str {
    let at = text.char_indices().nth(char_index).map_or(text.len(), |(at, _)| at);
    let start = text[..at].rfind('\n').map_or(0, |newline| newline + 1);
    let end = text[at..].find('\n').map_or(text.len(), |newline| at + newline);
    &text[start..end]
}

fn swap_arrows(ui: &Ui) {
    ui.input_mut(|input| {
        for event in &mut input.events {
            if let Event::Key { key, .. } = event {
                *key = match *key {
                    Key::ArrowLeft => Key::ArrowRight,
                    Key::ArrowRight => Key::ArrowLeft,
                    other => other,
                };
            }
        }
    });
}

/// Returns a copy of the galley whose `Row::char_at` is correct at `x`, and only there.
pub(super) fn galley_for_hit_test(galley: &Galley, x: f32) -> Arc<Galley> {
    const FAR: f32 = 1e6;
    let columns: Vec<usize> = hit_test::rows(galley)
        .map(|(placed, rtl)| hit_test::column_at(&placed.row, x - placed.pos.x, rtl))
        .collect();
    let mut galley = galley.clone();
    for (placed, column) in galley.rows.iter_mut().zip(columns) {
        for (i, glyph) in Arc::make_mut(&mut placed.row).glyphs.iter_mut().enumerate() {
            glyph.advance_width = if i < column { -FAR } else { FAR };
        }
    }
    Arc::new(galley)
}

/// Returns the char range of the emoji that contains `index` or ends there.
fn emoji_around(text: &str, index: usize) -> Option<(usize, usize)> {
    let mut start = 0;
    for cluster in text.graphemes(true) {
        let end = start + cluster.chars().count();
        if end >= index {
            return (end - start > 1 && start < index && has_emoji_presentation(cluster))
                .then_some((start, end));
        }
        start = end;
    }
    None
}

fn snap_out_of_emoji(text: &str, cursor: CCursor, forward: bool) -> CCursor {
    match emoji_around(text, cursor.index.0) {
        Some((start, end)) if end != cursor.index.0 => {
            CCursor { index: if forward { end } else { start }.into(), ..cursor }
        }
        _ => cursor,
    }
}

fn emoji_to_delete(ui: &Ui, text: &str, range: CCursorRange) -> Option<CCursorRange> {
    let index = range.single()?.index.0;
    let (start, end) = if ui.input(|i| i.key_pressed(Key::Backspace)) {
        emoji_around(text, index)?
    } else if ui.input(|i| i.key_pressed(Key::Delete)) {
        emoji_around(text, index + 1)?
    } else {
        return None;
    };
    Some(CCursorRange::two(CCursor::new(start), CCursor::new(end)))
}
