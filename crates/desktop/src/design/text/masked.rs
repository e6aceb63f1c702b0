//! A text buffer that shows egui only bullets.
//!
//! `TextEdit` copies its text on every frame and does not wipe the copies.

use std::any::TypeId;
use std::ops::Range;

use eframe::egui::TextBuffer;
use eframe::egui::text::CharIndex;

const BULLET: &str = "•";

/// Applies edits to `secret` and reads back one bullet per character.
pub(super) struct Masked<'a> {
    secret: &'a mut String,
    bullets: String,
}

impl<'a> Masked<'a> {
    pub(super) fn new(secret: &'a mut String) -> Self {
        let bullets = BULLET.repeat(secret.chars().count());
        Self { secret, bullets }
    }
}

impl TextBuffer for Masked<'_> {
    fn is_mutable(&self) -> bool {
        true
    }

    fn as_str(&self) -> &str {
        &self.bullets
    }

    fn insert_text(&mut self, text: &str, char_index: CharIndex) -> usize {
        let count = self.secret.insert_text(text, char_index);
        self.bullets.push_str(&BULLET.repeat(count));
        count
    }

    fn delete_char_range(&mut self, char_range: Range<CharIndex>) {
        self.secret.delete_char_range(char_range.clone());
        self.bullets.delete_char_range(char_range);
    }

    fn type_id(&self) -> TypeId {
        TypeId::of::<Masked<'static>>()
    }
}
