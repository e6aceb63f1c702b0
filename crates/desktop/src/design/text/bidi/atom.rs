//! The unit of line breaking and reordering.
use std::{ops::Range, sync::Arc};

use eframe::egui::Galley;

/// The smallest unit of reordering.
pub(super) struct Atom {
    pub(super) range: Range<usize>,
    pub(super) kind: AtomKind,
    pub(super) galley: Arc<Galley>,
    pub(super) width: f32,
    pub(super) may_break_after: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AtomKind {
    Space,
    /// Letters that epaint shapes in their resolved direction.
    Word {
        rtl: bool,
    },
    /// A single cluster that epaint must lay out on its own.
    Symbol,
}
