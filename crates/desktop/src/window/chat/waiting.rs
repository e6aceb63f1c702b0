//! The panel below the messages while the other party has not accepted the user's request.

use eframe::egui::{Align, Layout, Rect, Ui, UiBuilder, pos2, vec2};

use super::ChatContext;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{galley, label};
use crate::window::groups::parts::disc;

const WIDTH_MAX: f32 = 320.0;
const DISC: f32 = 56.0;
/// The share of the height that the panel takes, so that it is near the middle.
const HEIGHT_SHARE: f32 = 0.55;
/// In a lower view, the messages need the room of the symbol.
const ROOMY_HEIGHT_MIN: f32 = 360.0;

/// Renders the panel at the bottom of `all`, and returns the rest.
pub(super) fn show(ui: &mut Ui, all: Rect, talk: &ChatContext<'_>) -> Rect {
    let view = talk.scene.state.view_of(talk.who);
    let Some(waiting) = view.and_then(|view| view.waiting.as_ref()) else { return all };
    let (t, width) = (theme::of(ui), WIDTH_MAX.min(all.width() - 24.0));
    let lines = [
        (Typography::Heading, t.text, talk.text(&waiting.title)),
        (Typography::Body, t.soft, talk.text(&waiting.text)),
    ];
    let heights = lines
        .iter()
        .map(|(style, ink, text)| galley(ui, *style, *ink, text, width, usize::MAX).size().y + 4.0);
    let is_roomy = all.height() >= ROOMY_HEIGHT_MIN;
    let above = if is_roomy { 32.0 + DISC + 16.0 } else { 4.0 };
    let least = if is_roomy { all.height() * HEIGHT_SHARE } else { 0.0 };
    let height = (above + heights.sum::<f32>()).max(least).min(all.height());
    let (rest, panel) = all.split_top_bottom_at_y(all.bottom() - height);
    if is_roomy {
        disc(ui, panel.center_top() + vec2(0.0, 32.0 + DISC / 2.0), DISC, Icon::Clock);
    }
    let corner = pos2(panel.center().x - width / 2.0, panel.top() + above);
    let place = UiBuilder::new().id_salt("waiting").layout(Layout::top_down(Align::Center));
    let ui = &mut ui.new_child(place.max_rect(Rect::from_min_size(corner, vec2(width, height))));
    ui.set_clip_rect(panel);
    for (style, ink, text) in &lines {
        label(ui, *style, *ink, text);
        ui.add_space(4.0);
    }
    rest
}
