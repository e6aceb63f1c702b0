//! State and geometry of the message list, shared by the modules that paint it and handle input.

use std::collections::BTreeSet;

use eframe::egui::Rect;

use super::Talk;
use super::list::Key;
use super::roll::Place;
use super::select::Selection;
use crate::state::Action;

/// Maximum width of the message column. Longer lines would be hard to read.
const COLUMN_MAX: f32 = 760.0;

/// View state of the open conversation.
#[derive(Default)]
pub(super) struct Memory {
    /// The scroll position; `None` until there are messages.
    pub(super) place: Option<Place>,
    /// Generation of the loaded range that the position refers to.
    pub(super) part: u32,
    /// True if the next range should be shown from its end.
    pub(super) down: bool,
    /// True if the newest message is loaded.
    pub(super) whole: bool,
    /// A message to keep centred until its surroundings have loaded.
    pub(super) aim: Option<u64>,
    /// The highlighted search result and the end time of the highlight.
    pub(super) lit: Option<(Key, f64)>,
    /// The text selection.
    pub(super) selection: Option<Selection>,
    /// The message whose delivery details are open, and the rectangle of its state.
    pub(super) card: Option<(Key, Rect)>,
    /// The message whose menu is open, and the menu's anchor.
    pub(super) menu: Option<(Key, Rect)>,
    /// Scroll distance to apply in the next frame.
    pub(super) push: f32,
    /// The first message that arrived while the user was away, once it has been pinned in view.
    pub(super) held: Option<u64>,
    /// True if the view was scrolled in this frame.
    pub(super) moved: bool,
    /// Messages whose carriers were requested, with the carrier count at that time.
    pub(super) asked: BTreeSet<(Key, Option<u32>)>,
}

impl Memory {
    /// Scrolls to the newest message, loading it if necessary.
    pub(super) fn go_down(&mut self, talk: &Talk<'_>, out: &mut Vec<Action>) {
        self.aim = None;
        if self.whole {
            self.place = Some(Place::End);
        } else {
            self.down = true;
            out.push(Action::Latest(talk.who.clone()));
        }
    }
}

/// Returns the message column within a view.
pub(super) fn column(view: Rect) -> Rect {
    let side = if view.width() < 560.0 { 12.0 } else { 24.0 };
    let width = (view.width() - 2.0 * side).min(COLUMN_MAX);
    Rect::from_x_y_ranges(
        view.center().x - width / 2.0..=view.center().x + width / 2.0,
        view.y_range(),
    )
}
