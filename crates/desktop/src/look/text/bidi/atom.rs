//! The unit of line breaking and reordering.
use std::{ops::Range, sync::Arc};

use eframe::egui::Galley;

/// The smallest thing that moves as a whole.
pub(super) struct Atom {
    pub(super) range: Range<usize>,
    pub(super) kind: Kind,
    pub(super) galley: Arc<Galley>,
    pub(super) width: f32,
    pub(super) may_break_after: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Space,
    /// Letters that epaint shapes in the direction that they have here.
    Word {
        rtl: bool,
    },
    /// One cluster that must not be joined with others before epaint sees it.
    Sign,
}
