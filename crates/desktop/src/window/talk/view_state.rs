//! State and geometry of the message list, shared by the modules that paint it and handle input.

use std::collections::BTreeSet;

use eframe::egui::Rect;

use super::Talk;
use super::list::Key;
use super::roll::Place;
use super::select::Selection;
use crate::state::Action;

/// Lines of a conversation do not grow with the window: they would be hard to read.
const COLUMN_MAX: f32 = 760.0;

/// What is remembered of a conversation while it is open.
#[derive(Default)]
pub(super) struct Memory {
    /// What is in view; `None` until there are messages.
    pub(super) place: Option<Place>,
    /// The part of the conversation in which that is.
    pub(super) part: u32,
    /// The next part is to be shown from its end.
    pub(super) down: bool,
    /// The newest message is among those that were read.
    pub(super) whole: bool,
    /// A message to be kept in the middle until what is around it was read.
    pub(super) aim: Option<u64>,
    /// A hit of a search, until this time.
    pub(super) lit: Option<(Key, f64)>,
    /// What is marked.
    pub(super) selection: Option<Selection>,
    /// The message whose card is open, and where its state stands.
    pub(super) card: Option<(Key, Rect)>,
    /// The message whose menu is open, and where it was asked for.
    pub(super) menu: Option<(Key, Rect)>,
    /// How far the view is to move in the next frame.
    pub(super) push: f32,
    /// The first message that came while nobody looked: it was kept in view.
    pub(super) held: Option<u64>,
    /// It was moved in this frame.
    pub(super) moved: bool,
    /// Messages that were with so many people when their names were asked for.
    pub(super) asked: BTreeSet<(Key, Option<u32>)>,
}

impl Memory {
    /// Goes to the newest message, also when it was not read yet.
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

/// The place of the texts in a view of this width.
pub(super) fn column(view: Rect) -> Rect {
    let side = if view.width() < 560.0 { 12.0 } else { 24.0 };
    let width = (view.width() - 2.0 * side).min(COLUMN_MAX);
    Rect::from_x_y_ranges(
        view.center().x - width / 2.0..=view.center().x + width / 2.0,
        view.y_range(),
    )
}
