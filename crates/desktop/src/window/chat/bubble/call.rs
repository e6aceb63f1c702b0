//! The bubble of a call: an icon, the title, the time with the outcome, and "Call back".

use std::sync::Arc;

use eframe::egui::{Color32, CursorIcon, Galley, Rect, Ui, Vec2, vec2};
use tortalk_node::control::protocol::{CallRow, TimelineItem};

use super::{Bubble, BubbleFooter};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{click_area, focus_ring, galley, is_first_click, paint};
use crate::state::{Action, CallAction};
use crate::window::call::raised_fill;
use crate::window::chat::ChatContext;

const HEIGHT: f32 = 56.0;
const WIDTH_MIN: f32 = 208.0;
/// The distance of the texts from the start.
const TEXT_AT: f32 = 60.0;
/// The space before and after "Call back".
const GAP: f32 = 16.0;

/// The parts that only a call's bubble has. Its title is the bubble's text.
pub(super) struct CallParts {
    glyph: Icon,
    is_missed: bool,
    call_back: Option<Arc<Galley>>,
    /// The width that is left for the title and the time.
    pub(super) room: f32,
}

/// Returns the row of a message that is a call.
pub(super) fn row_of(item: &TimelineItem) -> Option<&CallRow> {
    item.view.as_ref()?.call.as_deref()
}

impl CallParts {
    /// A call may take the whole `column`, because its title does not wrap.
    pub(super) fn new(
        ui: &Ui,
        talk: &ChatContext<'_>,
        item: &TimelineItem,
        column: f32,
    ) -> Option<Self> {
        let is_missed = row_of(item)?.missed;
        let call_back = (is_missed && talk.scene.state.offers_call(talk.who)).then(|| {
            let text = talk.scene.words.tr("call-back");
            galley(ui, Typography::Strong, theme::of(ui).accent, &text, column / 3.0, 1)
        });
        let glyph = match (is_missed, item.is_mine()) {
            (true, _) => Icon::PhoneMissed,
            (false, true) => Icon::PhoneOutgoing,
            (false, false) => Icon::PhoneIncoming,
        };
        let taken = TEXT_AT + GAP + call_back.as_ref().map_or(0.0, |link| link.size().x + GAP);
        Some(Self { glyph, is_missed, call_back, room: column - taken })
    }

    /// Returns the size of the bubble.
    pub(super) fn size(&self, title: &Galley, foot: &BubbleFooter) -> Vec2 {
        let link = self.call_back.as_ref().map_or(0.0, |link| link.size().x + GAP);
        let width = TEXT_AT + title.size().x.max(foot.width) + link + GAP;
        let extra_line = (foot.time.size().y - Typography::Small.line_height()).max(0.0);
        vec2(width.max(WIDTH_MIN), HEIGHT + extra_line)
    }
}

impl Bubble<'_> {
    pub(super) fn paint_call(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        (rect, fill): (Rect, Color32),
        parts: &CallParts,
        out: &mut Vec<Action>,
    ) {
        let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
        let center = side.start(rect, 30.0);
        ui.painter().circle_filled(center, 18.0, raised_fill(ui));
        icon(ui, center, 18.0, parts.glyph, if parts.is_missed { t.bad } else { t.accent });
        let title = side.between(rect, TEXT_AT, TEXT_AT + self.text.size().x);
        paint(ui, title.min + vec2(0.0, 10.0), Arc::clone(&self.text));
        // The footer stands at the end of what it is given.
        self.foot(ui, side.between(rect, 0.0, TEXT_AT + self.foot.width + 12.0), fill, false);
        let Some(link) = &parts.call_back else { return };
        let center = side.end(rect, GAP + link.size().x / 2.0);
        let place = paint(ui, center - link.size() / 2.0, Arc::clone(link)).expand(8.0);
        let button = click_area(ui, place, (self.key, "call"), &talk.scene.words.tr("call-back"));
        focus_ring(ui, &button, place, 8);
        let is_pressed = is_first_click(&button.on_hover_cursor(CursorIcon::PointingHand));
        if is_pressed && talk.scene.state.selection.is_none() {
            out.push(Action::Call(CallAction::Place(talk.who.clone())));
        }
    }
}
