//! Text fields.

use std::ops::Range;

use eframe::egui::{
    CornerRadius, Event, Key, Rect, Response, Sense, Shape, Stroke, StrokeKind, Ui, Vec2,
    epaint::RectShape, text::CCursorRange, vec2,
};

use super::{galley, label, paint};
use crate::design::{
    direction::LayoutDirection,
    icons::{Icon, icon},
    text::field::{self, TextEditor},
    theme::{self, R_CONTROL, Typography},
};

/// The default limit. Fits several bridge lines, or an invite inside an email.
const BYTES_MAX: usize = 16 * 1024;

/// A text field, outlined in the accent colour while focused. Use
/// `Field::new(&mut name, "Your name").show(ui)` in a layout, or `place(ui, rect)` at a given
/// position. [`enter_pressed`] then reports whether Enter was pressed in it.
#[must_use = "a field is seen after `show` or `place`"]
pub struct Field<'a> {
    text: &'a mut String,
    name: &'a str,
    key: &'a str,
    hint: &'a str,
    error: Option<&'a str>,
    glyph: Option<Icon>,
    width: Option<f32>,
    rows: usize,
    max_rows: usize,
    masked: bool,
    secret: bool,
    limit: usize,
    enter_submits: bool,
    end_space: f32,
    highlights: Vec<Range<usize>>,
    is_bare: bool,
}

impl<'a> Field<'a> {
    /// Creates a field. `name` is the accessible name, and also the placeholder unless
    /// [`Self::hint`] sets one.
    pub fn new(text: &'a mut String, name: &'a str) -> Self {
        Self {
            text,
            name,
            key: name,
            hint: name,
            error: None,
            glyph: None,
            width: None,
            rows: 1,
            max_rows: 1,
            masked: false,
            secret: false,
            limit: BYTES_MAX,
            enter_submits: false,
            end_space: 0.0,
            highlights: Vec::new(),
            is_bare: false,
        }
    }

    /// Identifies a field whose name can change while the user types in it.
    pub const fn key(mut self, key: &'a str) -> Self {
        self.key = key;
        self
    }

    /// Sets the placeholder shown while the field is empty.
    pub fn hint(mut self, hint: &'a str) -> Self {
        self.hint = hint;
        self
    }

    /// Sets a validation error, shown in red below the field.
    pub fn error(mut self, error: Option<&'a str>) -> Self {
        self.error = error;
        self
    }

    /// Adds an icon before the text.
    pub fn icon(mut self, glyph: Icon) -> Self {
        self.glyph = Some(glyph);
        self
    }

    /// Sets the width. Defaults to the available width.
    pub fn width(mut self, width: f32) -> Self {
        self.width = Some(width);
        self
    }

    /// Makes the field multi-line. It grows up to `most` rows and then scrolls.
    pub fn rows(mut self, rows: usize, most: usize) -> Self {
        (self.rows, self.max_rows) = (rows, most.max(rows));
        self
    }

    /// Marks the text as a secret that is shown as bullets. See [`Self::secret`].
    pub fn password(mut self) -> Self {
        self.masked = true;
        self.secret()
    }

    /// Marks the text as a visible secret: it has no undo history, and selecting it does not copy
    /// it. The caller wipes the string when the field closes.
    pub fn secret(mut self) -> Self {
        self.secret = true;
        self
    }

    /// Sets the maximum length in bytes. A longer insertion is refused with a message.
    pub fn limit(mut self, bytes: usize) -> Self {
        self.limit = bytes;
        self
    }

    /// In a multi-line field, makes Enter submit (see [`enter_pressed`]) and Shift+Enter start a
    /// new line.
    pub fn enter_submits(mut self) -> Self {
        self.enter_submits = true;
        self
    }

    /// Reserves space at the end for the caller, for example for a send button.
    pub fn end_space(mut self, room: f32) -> Self {
        self.end_space = room;
        self
    }

    /// Emphasises these character ranges of a multi-line field.
    pub fn highlights(mut self, ranges: Vec<Range<usize>>) -> Self {
        self.highlights = ranges;
        self
    }

    /// Omits the background and the outline, for a field inside a box that the caller paints.
    pub const fn bare(mut self) -> Self {
        self.is_bare = true;
        self
    }

    /// Returns the field's height at `width` with its current text.
    pub fn height(&self, ui: &Ui, width: f32) -> f32 {
        let rows = if self.max_rows > 1 {
            let words = (width - self.start() - self.padding().x - self.end_space).max(0.0);
            let galley =
                field::layout_multiline(ui, self.text, &self.highlights, theme::of(ui).text, words);
            galley.rows.len().clamp(self.rows, self.max_rows)
        } else {
            1
        };
        Typography::Body.line_height() * rows as f32 + 2.0 * self.padding().y
    }

    fn start(&self) -> f32 {
        if self.glyph.is_some() { 36.0 } else { self.padding().x }
    }

    /// The message composer gets more padding.
    fn padding(&self) -> Vec2 {
        if self.enter_submits { vec2(16.0, 12.0) } else { vec2(12.0, 10.0) }
    }

    /// Shows the field in the layout of `ui`.
    pub fn show(self, ui: &mut Ui) -> Response {
        let width = self.width.unwrap_or_else(|| ui.available_width());
        let size = vec2(width, self.height(ui, width));
        let (rect, _) = ui.allocate_exact_size(size, Sense::hover());
        let error = self.error;
        let response = self.show_in(ui, rect);
        if let Some(error) = error {
            ui.add_space(4.0);
            label(ui, Typography::Small, theme::of(ui).bad, error);
        }
        response
    }

    /// Shows the field in `rect`, without the error text.
    pub fn show_in(self, ui: &mut Ui, rect: Rect) -> Response {
        let t = theme::of(ui);
        let side = LayoutDirection::of(ui);
        let back = ui.painter().add(Shape::Noop);
        if let Some(glyph) = self.glyph {
            let middle = side.at(rect, 20.0, rect.height().min(40.0) / 2.0);
            icon(ui, middle, 16.0, glyph, t.soft);
        }
        let high = if self.max_rows > 1 {
            rect.height() - 2.0 * self.padding().y
        } else {
            Typography::Body.line_height()
        };
        let inner =
            side.between(rect, self.start(), rect.width() - self.padding().x - self.end_space);
        let inner = Rect::from_center_size(inner.center(), vec2(inner.width(), high));
        if self.text.is_empty() {
            let rows = if self.max_rows > 1 { self.rows } else { 1 };
            let hint = galley(ui, Typography::Body, t.soft, self.hint, inner.width(), rows);
            let x = if side.is_rtl() { inner.right() - hint.size().x } else { inner.left() };
            paint(ui, eframe::egui::pos2(x, inner.top()), hint);
        }
        let edit = TextEditor {
            multiline: self.max_rows > 1,
            masked: self.masked,
            secret: self.secret,
            limit: self.limit,
            frame: rect,
            enter_submits: self.enter_submits,
            name: self.name,
            key: self.key,
            color: t.text,
            highlights: &self.highlights,
        };
        let response = edit.show_in(ui, inner, self.text);
        if self.is_bare {
            return response;
        }
        let edge = match (self.error, response.has_focus()) {
            (Some(_), _) => Stroke::new(2.0, t.bad),
            (None, true) => Stroke::new(2.0, t.accent),
            // Form fields have a border; the search field and the composer do not.
            (None, false) if self.glyph.is_some() || self.enter_submits => Stroke::NONE,
            (None, false) => Stroke::new(1.0, t.line),
        };
        let corner = CornerRadius::same(if self.enter_submits { 12 } else { R_CONTROL });
        ui.painter().set(back, RectShape::new(rect, corner, t.field, edge, StrokeKind::Inside));
        response
    }
}

/// Focuses a field and selects its text, so that typing replaces it.
pub fn select_all(ui: &Ui, response: &Response, text: &str) {
    crate::design::text::selection::select(
        ui,
        response.id,
        Some(CCursorRange::select_all_str(text)),
    );
}

/// True if Enter was pressed in this field without modifiers. A key repeat does not count, since
/// the press may have opened this field.
pub fn enter_pressed(ui: &Ui, field: &Response) -> bool {
    // Take the modifiers from the event: they may be released by the end of the frame.
    let plain = |event: &Event| {
        matches!(event, Event::Key { key: Key::Enter, pressed: true, repeat: false, modifiers, .. }
            if modifiers.is_none())
    };
    (field.has_focus() || field.lost_focus()) && ui.input(|i| i.events.iter().any(plain))
}
