//! The sidebar's Safety footer: its switch, status and explanation.

use eframe::egui::{Rect, Stroke, Ui, vec2};
use tortalk_client::strings::safety::SafetySummary;

use super::ViewContext;
use crate::design::LayoutDirection;
use crate::design::icons::icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, ButtonKind};
use crate::state::{Action, Page};
use crate::window::safety::SafetyIndicator;

/// The footer's state between frames.
#[derive(Default)]
pub(super) struct SafetyFooterState {
    /// True if the explanation popup is open.
    open: bool,
    /// True if Tor was not working in the last frame.
    failed: bool,
    /// True if a failure opened the popup, which then closes when Tor works again.
    is_unprompted: bool,
}

/// Renders the footer.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    scene: ViewContext<'_>,
    memory: &mut SafetyFooterState,
    out: &mut Vec<Action>,
) {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let stand = scene.state.safety_status();
    let shown = SafetyIndicator::of(t, scene);
    let said = shown.line(scene);
    let name = scene.words.tr("side-safety");
    let warns = shown.ink == t.warn;

    // Everything except the switch opens the popup.
    let (words, _) = side.split(rect, rect.width() - 64.0);
    let response = widgets::click_area(ui, words, "safety", &format!("{name}: {said}"));
    let fill = widgets::mix(t.sidebar, t.hover, widgets::hover(ui, &response));
    ui.painter().rect_filled(rect, 0, fill);
    ui.painter().hline(rect.x_range(), rect.top() + 0.5, Stroke::new(1.0, t.line));
    if let SafetySummary::GettingReady { percent, .. } = stand {
        let bar = rect.with_max_y(rect.top() + 2.0);
        widgets::progress(ui, bar, f32::from(percent) / 100.0, &said);
    }
    icon(ui, side.start(rect, 38.0), 24.0, shown.glyph, shown.ink);
    let room = rect.width() - 72.0 - 64.0;
    let line = |y, step, ink, text: &str| {
        widgets::line(ui, side.at(rect, 72.0, y), Anchor::Start, step, ink, text, room)
    };
    line(26.0, Typography::Strong, t.text, &name);
    line(46.0, Typography::Small, if warns { t.warn } else { t.soft }, &said);
    widgets::focus_ring(ui, &response, words, 0);
    if response.clicked() {
        memory.open = !memory.open;
    }

    // The switch shows the user's choice; the text shows the progress.
    let on = !matches!(stand, SafetySummary::Off | SafetySummary::TurningOff);
    let busy = !matches!(stand, SafetySummary::Off | SafetySummary::On | SafetySummary::CutOff(_));
    if widgets::switch(ui, side.end(rect, 36.0), on, busy, &name).clicked() {
        out.push(Action::Safety(!on));
        // Explain Safety when it is turned on.
        memory.open = !on;
    }
    let failed = matches!(stand, SafetySummary::CutOff(_));
    memory.is_unprompted &= memory.open;
    if failed && !memory.failed && !memory.open {
        (memory.open, memory.is_unprompted) = (true, true);
    }
    memory.open &= !(memory.is_unprompted && matches!(stand, SafetySummary::On));
    memory.failed = failed;
    if memory.open {
        card(ui, rect, &shown.explanation(scene), on, scene, memory, out);
    }
}

/// Renders the popup that explains the status and offers actions.
fn card(
    ui: &Ui,
    foot: Rect,
    means: &str,
    on: bool,
    scene: ViewContext<'_>,
    memory: &mut SafetyFooterState,
    out: &mut Vec<Action>,
) {
    let t = theme::of(ui);
    let id = if memory.failed { "side-safety-no-tor" } else { "side-safety" };
    let title = scene.words.tr(id);
    let mut done = None;
    let from = foot.shrink2(vec2(12.0, 0.0));
    let close = widgets::popup(ui, &title, from, foot.width().min(336.0) - 24.0, |ui| {
        widgets::label(ui, Typography::Heading, t.text, &title);
        ui.add_space(4.0);
        widgets::label(ui, Typography::Body, t.soft, means);
        ui.add_space(16.0);
        let half = (ui.available_width() - 8.0) / 2.0;
        let mut button = |ui: &mut Ui, kind, id, action| {
            if widgets::button(ui, kind, None, &scene.words.tr(id), Some(half)).clicked() {
                done = Some(action);
            }
        };
        ui.horizontal(|ui| {
            ui.spacing_mut().item_spacing.x = 8.0;
            if on {
                button(ui, ButtonKind::Secondary, "side-safety-turn-off", Action::Safety(false));
            } else {
                button(ui, ButtonKind::Primary, "side-safety-turn-on", Action::Safety(true));
            }
            button(
                ui,
                ButtonKind::Secondary,
                "side-safety-details",
                Action::Navigate(Page::Safety),
            );
        });
    });
    match done {
        Some(action) => {
            memory.open = action == Action::Safety(true);
            out.push(action);
        }
        None if close => memory.open = false,
        None => {}
    }
}
