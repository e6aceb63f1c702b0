//! Bars at the top of the window for confirmations, and for store and profile problems.

use std::time::Duration;

use eframe::egui::{Color32, Rect, Ui, vec2};
use tortalk_node::control::protocol::{Elsewhere, ErrorKind};

use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets;
use crate::state::{Action, NoticeKind, NoticeScope, RecoveryOutcome};
use crate::window::ViewContext;

/// The minimum time for which a confirmation is shown, in seconds.
const CONFIRMATION_SECONDS: f64 = 4.0;
/// The additional reading time per character, in seconds.
const SECONDS_PER_CHAR: f64 = 0.06;
/// The time for which the pointer must rest before a confirmation goes, in seconds.
const POINTER_REST_SECONDS: f64 = 1.5;

/// The text of the confirmation on screen, and the time at which it expires.
#[derive(Default)]
pub(super) struct Expiry(Option<(String, f64)>);

/// Renders the active bars and returns the rest of `all`.
pub(super) fn notices(
    ui: &mut Ui,
    all: Rect,
    scene: ViewContext<'_>,
    expiry: &mut Expiry,
    out: &mut Vec<Action>,
) -> Rect {
    let elsewhere = scene.state.status.as_ref().and_then(|status| status.elsewhere);
    let all = match elsewhere {
        None => all,
        Some(Elsewhere::Card) => warning_bar(ui, all, &scene.words.tr("side-elsewhere-before")).1,
        Some(_) => warning_bar(ui, all, &scene.words.tr("side-elsewhere")).1,
    };
    let all = scene.state.drafts_unsaved.map_or(all, |error| {
        let too_long = error == ErrorKind::TextTooLong;
        let id = if too_long { "side-drafts-unsaved" } else { "side-drafts-failed" };
        warning_bar(ui, all, &scene.words.tr(id)).1
    });
    let all = scene.state.key_change.map_or(all, |percent| {
        let line = crate::tr!(scene.words, "side-key-change", percent = u64::from(percent));
        let (bar, rest) = notice_bar(ui, all, (theme::of(ui).accent, Icon::Info), &line);
        widgets::progress(
            ui,
            bar.with_min_y(bar.bottom() - 3.0),
            f32::from(percent) / 100.0,
            &line,
        );
        rest
    });
    let all = scene.state.recovery.outcome.map_or(all, |outcome| {
        let (tone, id) = match outcome {
            RecoveryOutcome::CodeCreated => (NoticeKind::Success, "side-code-created"),
            RecoveryOutcome::SuccessionClaimed => (NoticeKind::Problem, "side-lost-claimed"),
            RecoveryOutcome::KeyReplaced => (NoticeKind::Problem, "side-key-replaced"),
            RecoveryOutcome::SheetVoid => (NoticeKind::Problem, "side-sheet-void"),
        };
        let line = scene.words.tr(id);
        let bar =
            |ui: &mut Ui| closable_bar(ui, all, (tone, &line), scene, Action::DismissOutcome, out);
        ui.push_id("outcome", bar).inner
    });
    let notice = scene
        .state
        .notice
        .as_ref()
        .filter(|notice| matches!(notice.scope, NoticeScope::Store | NoticeScope::App));
    let running = expiry.0.take();
    let Some(notice) = notice else { return all };
    let line = notice.line.localize(scene.words);
    let rest = closable_bar(ui, all, (notice.tone, &line), scene, Action::DismissNotice, out);
    // The time starts again while the user is away or points at the bar, so that it can be read.
    let is_held = !scene.state.is_attended || ui.rect_contains_pointer(all.with_max_y(rest.top()));
    if notice.tone == NoticeKind::Success && !is_held {
        let now = ui.input(|input| input.time);
        let lifetime = CONFIRMATION_SECONDS + SECONDS_PER_CHAR * line.chars().count() as f64;
        let end = running.filter(|(shown, _)| *shown == line).map_or(now + lifetime, |(_, at)| at);
        // The page moves up when the bar goes, which must not happen under a click.
        let still = f64::from(ui.input(|input| input.pointer.time_since_last_movement()));
        let end = end.max(now + POINTER_REST_SECONDS - still);
        if now < end {
            ui.ctx().request_repaint_after(Duration::from_secs_f64(end - now));
            expiry.0 = Some((line, end));
        } else {
            out.push(Action::ExpireNotice);
        }
    }
    rest
}

/// Paints a bar whose close button triggers `on_close`, and returns the rest of `all`.
fn closable_bar(
    ui: &mut Ui,
    all: Rect,
    (tone, line): (NoticeKind, &str),
    scene: ViewContext<'_>,
    on_close: Action,
    out: &mut Vec<Action>,
) -> Rect {
    let (bar, rest) = notice_bar(ui, all, style(ui, tone), line);
    let close = LayoutDirection::of(ui).at_end(bar, 28.0, 22.0);
    if widgets::icon_button(ui, close, Icon::X, &scene.words.tr("close")).clicked() {
        out.push(on_close);
    }
    rest
}

/// Renders a warning bar. Returns its rectangle and the area below it.
pub(super) fn warning_bar(ui: &mut Ui, all: Rect, line: &str) -> (Rect, Rect) {
    notice_bar(ui, all, style(ui, NoticeKind::Problem), line)
}

fn style(ui: &Ui, tone: NoticeKind) -> (Color32, Icon) {
    let t = theme::of(ui);
    match tone {
        NoticeKind::Problem => (t.warn, Icon::TriangleAlert),
        NoticeKind::Success => (t.good, Icon::CircleCheck),
        NoticeKind::Info => (t.accent, Icon::Info),
    }
}

fn notice_bar(ui: &mut Ui, all: Rect, (ink, glyph): (Color32, Icon), line: &str) -> (Rect, Rect) {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let room = all.width() - 44.0 - 52.0;
    let height = widgets::galley(ui, Typography::Body, t.text, line, room, usize::MAX).size().y;
    let bar = all.with_max_y(all.top() + height + 24.0);
    ui.painter().rect_filled(bar, 0, widgets::mix(t.page, ink, 0.15));
    icon(ui, side.at(bar, 24.0, 22.0), 20.0, glyph, ink);
    let place = side.between(bar, 44.0, 44.0 + room).shrink2(vec2(0.0, 12.0));
    widgets::wrapped_label(ui, place, Typography::Body, t.text, line);
    (bar, all.with_min_y(bar.bottom()))
}
