//! Notices at the top of the window: bars for lasting ones, and a toast for confirmations.

use std::time::Duration;

use eframe::egui::{
    Area, Color32, Id, Order, Rect, ScrollArea, Sense, Ui, UiBuilder, Vec2, pos2, vec2,
};
use tortalk_node::control::protocol::{Elsewhere, ErrorKind};

use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind};
use crate::state::{
    Action, Dialog, NoticeKind, NoticeScope, ProtectionAction, RecoveryOutcome, RoutesAction,
};
use crate::window::ViewContext;

/// The minimum time for which a confirmation is shown, in seconds.
const CONFIRMATION_SECONDS: f64 = 4.0;
/// The additional reading time per character, in seconds.
const SECONDS_PER_CHAR: f64 = 0.06;
/// The maximum width of the toast.
const TOAST_WIDTH: f32 = 480.0;
/// The toast's offset from the top, which leaves the page's header visible.
const TOAST_TOP: f32 = 72.0;
/// The room for the icon before a notice's text.
const ICON_ROOM: f32 = 44.0;
/// The room for the close button after it.
const CLOSE_ROOM: f32 = 52.0;
/// The largest share of the window's height that a bar takes. Longer text scrolls.
const BAR_SHARE_MAX: f32 = 0.25;
/// The height of a button below a notice's text, with its margin.
const BUTTON_STRIP_HEIGHT: f32 = 48.0;

/// The time for which a storage error stays after a successful write, in seconds. On a full disk a
/// small write can succeed between two failures, and the bar would come and go.
const STORE_ERROR_SECONDS: f64 = 15.0;

/// The texts on screen that go by themselves, each with the time at which it expires.
#[derive(Default)]
pub(super) struct Expiry {
    confirmation: Option<(String, f64)>,
    store_error: Option<(String, f64)>,
}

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
    let all = unlinked(ui, all, scene, out);
    let all = drafts_error(ui, all, scene, out);
    let all = relay_move(ui, all, scene, out);
    let all = protection_offer(ui, all, scene, out);
    let warnings = [
        scene.state.node.settings_unsaved.then_some("side-settings-unsaved"),
        scene.state.node.is_stalled.then_some("side-node-stalled"),
    ];
    let all = warnings
        .into_iter()
        .flatten()
        .fold(all, |all, id| warning_bar(ui, all, &scene.words.tr(id)).1);
    let all = scene.state.profile.key_change.map_or(all, |percent| {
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
    let all = if scene.state.notes.forwarding > 0 {
        notice_bar(ui, all, (theme::of(ui).accent, Icon::Info), &scene.words.tr("chat-forwarding"))
            .1
    } else {
        all
    };
    let all = scene.state.recovery.outcome.map_or(all, |outcome| {
        let (tone, id) = match outcome {
            RecoveryOutcome::CodeCreated => (NoticeKind::Success, "side-code-created"),
            RecoveryOutcome::SuccessionClaimed => (NoticeKind::Problem, "side-lost-claimed"),
            RecoveryOutcome::KeyReplaced => (NoticeKind::Problem, "side-key-replaced"),
            RecoveryOutcome::KeyStoreChosen => (NoticeKind::Success, "protect-key-store-done"),
            RecoveryOutcome::SheetVoid => (NoticeKind::Problem, "side-sheet-void"),
        };
        let line = scene.words.tr(id);
        let bar =
            |ui: &mut Ui| closable_bar(ui, all, (tone, &line), scene, Action::DismissOutcome, out);
        ui.push_id("outcome", bar).inner
    });
    let all = scene.state.reminders.iter().fold(all, |all, reminder| {
        let tone = if reminder.is_problem() { NoticeKind::Problem } else { NoticeKind::Info };
        let (line, dismiss) =
            (reminder.text().localize(scene.words), Action::DismissReminder(reminder.clone()));
        let bar = |ui: &mut Ui| closable_bar(ui, all, (tone, &line), scene, dismiss, out);
        ui.push_id(std::mem::discriminant(reminder), bar).inner
    });
    let notice = scene.state.notice.as_ref().filter(|notice| notice.scope == NoticeScope::App);
    let all = store_error(ui, all, scene, &mut expiry.store_error, out);
    let running = expiry.confirmation.take();
    let Some(notice) = notice else { return all };
    let line = notice.line.localize(scene.words);
    if notice.tone != NoticeKind::Success {
        return closable_bar(ui, all, (notice.tone, &line), scene, Action::DismissNotice, out);
    }
    let is_pointed_at = toast(ui, all, &line, scene, out);
    // The time starts again while the user is away or points at the toast, so that it can be read.
    if scene.state.host.is_attended && !is_pointed_at {
        let now = ui.input(|input| input.time);
        let lifetime = CONFIRMATION_SECONDS + SECONDS_PER_CHAR * line.chars().count() as f64;
        let end = running.filter(|(shown, _)| *shown == line).map_or(now + lifetime, |(_, at)| at);
        if now < end {
            ui.ctx().request_repaint_after(Duration::from_secs_f64(end - now));
            expiry.confirmation = Some((line, end));
        } else {
            out.push(Action::ExpireNotice);
        }
    }
    all
}

/// Renders the bar of a device that was unlinked, and returns the rest of `all`.
fn unlinked(ui: &mut Ui, all: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) -> Rect {
    if !scene.state.devices.is_read_only() {
        return all;
    }
    let rest = warning_bar(ui, all, &scene.words.tr("view-device-unlinked")).1;
    let erase = (ButtonKind::Danger, &*scene.words.tr("devices-erase"));
    let (is_clicked, rest) = button_strip(ui, rest, "unlinked", erase);
    out.extend(is_clicked.then_some(Action::OpenDialog(Dialog::Erase)));
    rest
}

/// Renders the bar for drafts that cannot be loaded or saved, and returns the rest of `all`.
fn drafts_error(ui: &mut Ui, all: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) -> Rect {
    let Some(error) = scene.state.notes_storage.error else { return all };
    let tr = |id| scene.words.tr(id);
    if !scene.state.are_notes_unreadable() {
        let too_long = error == ErrorKind::TextTooLong;
        let id = if too_long { "side-drafts-unsaved" } else { "side-drafts-failed" };
        return warning_bar(ui, all, &tr(id)).1;
    }
    let rest = warning_bar(ui, all, &tr("side-drafts-unreadable")).1;
    let discard = (ButtonKind::Danger, &*tr("side-drafts-discard"));
    let (is_clicked, rest) = button_strip(ui, rest, "drafts", discard);
    out.extend(is_clicked.then_some(Action::DiscardUnreadableNotes));
    rest
}

/// Renders the bar for a relay that changes its address, and returns the rest of `all`.
fn relay_move(ui: &mut Ui, all: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) -> Rect {
    let Some((old, new)) = scene.state.relay_move() else { return all };
    let line = crate::tr!(scene.words, "routes-relay-moves", old = old, new = new);
    let dismiss = Action::DismissRelayMove(new.to_owned());
    let bar =
        |ui: &mut Ui| closable_bar(ui, all, (NoticeKind::Problem, &line), scene, dismiss, out);
    let rest = ui.push_id("relay move", bar).inner;
    let follow = (ButtonKind::Secondary, &*scene.words.tr("routes-relay-follow"));
    let (is_clicked, rest) = button_strip(ui, rest, "follow relay", follow);
    if is_clicked {
        super::open_relay_settings(ui, out);
        out.push(Action::Routes(RoutesAction::MoveRelay { old: old.into(), new: new.into() }));
    }
    rest
}

/// Renders the bar that offers once to protect the profile, and returns the rest of `all`.
fn protection_offer(ui: &mut Ui, all: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) -> Rect {
    if !scene.state.offers_protection() {
        return all;
    }
    let answer = |accepts| Action::Protection(ProtectionAction::AnswerOffer { accepts });
    let line = (NoticeKind::Problem, &*scene.words.tr("protect-nothing-means"));
    let bar = |ui: &mut Ui| closable_bar(ui, all, line, scene, answer(false), out);
    let rest = ui.push_id("protection", bar).inner;
    let choose = (ButtonKind::Secondary, &*scene.words.tr("protect-choose"));
    let (is_clicked, rest) = button_strip(ui, rest, "choose protection", choose);
    out.extend(is_clicked.then(|| answer(true)));
    rest
}

/// Renders a button below a warning bar. Returns true if it was clicked, and the area below it.
fn button_strip(
    ui: &mut Ui,
    rest: Rect,
    key: &str,
    (kind, text): (ButtonKind, &str),
) -> (bool, Rect) {
    let strip = rest.with_max_y(rest.top() + BUTTON_STRIP_HEIGHT);
    ui.painter().rect_filled(strip, 0, bar_fill(ui, theme::of(ui).warn));
    let side = LayoutDirection::of(ui);
    let place = side.between(strip, ICON_ROOM, strip.width() - CLOSE_ROOM);
    let mut row = ui.new_child(UiBuilder::new().id_salt(key).max_rect(place).layout(side.column()));
    (widgets::button(&mut row, kind, None, text, None).clicked(), rest.with_min_y(strip.bottom()))
}

/// Renders the bar for a storage error, and returns the rest of `all`.
fn store_error(
    ui: &mut Ui,
    all: Rect,
    scene: ViewContext<'_>,
    shown: &mut Option<(String, f64)>,
    out: &mut Vec<Action>,
) -> Rect {
    let now = ui.input(|input| input.time);
    let notice = scene.state.notice.as_ref().filter(|notice| notice.scope == NoticeScope::Store);
    if let Some(notice) = notice {
        *shown = Some((notice.line.localize(scene.words), f64::INFINITY));
    } else if let Some((_, end)) = shown {
        *end = end.min(now + STORE_ERROR_SECONDS);
        ui.ctx().request_repaint_after(Duration::from_secs_f64((*end - now).max(0.0)));
    }
    shown.take_if(|(_, end)| now >= *end);
    let Some((line, _)) = shown else { return all };
    let (bar, rest) = warning_bar(ui, all, line);
    if ui.push_id("store", |ui| close_button(ui, bar, scene)).inner {
        *shown = None;
        out.extend(notice.map(|_| Action::DismissNotice));
    }
    rest
}

/// Shows a confirmation above the page, which a bar would move under the pointer as it comes and
/// goes. Returns true if the pointer is on it.
fn toast(ui: &Ui, all: Rect, line: &str, scene: ViewContext<'_>, out: &mut Vec<Action>) -> bool {
    let most = TOAST_WIDTH.min(all.width() - 32.0);
    let mut size = bar_size(ui, most, line);
    // Without slack, rounding could wrap the text differently at its own width.
    size.x = most.min(size.x + 8.0);
    let at = pos2(all.center().x - size.x / 2.0, all.top() + TOAST_TOP);
    let area = Area::new(Id::unique("toast")).order(Order::Middle).fixed_pos(at).constrain(false);
    let content = |ui: &mut Ui| {
        let (bar, _) = ui.allocate_exact_size(size, Sense::hover());
        bar_content(ui, bar, style(ui, NoticeKind::Success), line);
        out.extend(close_button(ui, bar, scene).then_some(Action::DismissNotice));
        ui.rect_contains_pointer(bar)
    };
    area.show(ui.ctx(), |ui| widgets::card(ui).inner_margin(0).show(ui, content).inner).inner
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
    out.extend(close_button(ui, bar, scene).then_some(on_close));
    rest
}

fn close_button(ui: &Ui, bar: Rect, scene: ViewContext<'_>) -> bool {
    let place = LayoutDirection::of(ui).at_end(bar, 28.0, 22.0);
    widgets::icon_button(ui, place, Icon::X, &scene.words.tr("close")).clicked()
}

/// Renders a warning bar. Returns its rectangle and the area below it.
fn warning_bar(ui: &mut Ui, all: Rect, line: &str) -> (Rect, Rect) {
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
    let size = vec2(all.width(), bar_size(ui, all.width(), line).y);
    // Some bars cannot be closed, and must leave room for the page in a small window.
    let height = size.y.min(ui.ctx().content_rect().height() * BAR_SHARE_MAX);
    let bar = all.with_max_y(all.top() + height);
    ui.painter().rect_filled(bar, 0, bar_fill(ui, ink));
    if height < size.y {
        let mut ui = ui.new_child(UiBuilder::new().id_salt(line).max_rect(bar));
        ScrollArea::vertical().min_scrolled_height(0.0).auto_shrink(false).show(&mut ui, |ui| {
            let (whole, _) = ui.allocate_exact_size(size, Sense::hover());
            bar_content(ui, whole, (ink, glyph), line);
        });
    } else {
        bar_content(ui, bar, (ink, glyph), line);
    }
    (bar, all.with_min_y(bar.bottom()))
}

fn bar_fill(ui: &Ui, ink: Color32) -> Color32 {
    widgets::mix(theme::of(ui).page, ink, 0.15)
}

/// Returns the size that a notice needs, if it is at most `width` wide.
fn bar_size(ui: &Ui, width: f32, line: &str) -> Vec2 {
    let (ink, room) = (theme::of(ui).text, width - ICON_ROOM - CLOSE_ROOM);
    let text = widgets::galley(ui, Typography::Body, ink, line, room, usize::MAX).size();
    text + vec2(ICON_ROOM + CLOSE_ROOM, 24.0)
}

fn bar_content(ui: &mut Ui, bar: Rect, (ink, glyph): (Color32, Icon), line: &str) {
    let side = LayoutDirection::of(ui);
    icon(ui, side.at(bar, 24.0, 22.0), 20.0, glyph, ink);
    let place = side.between(bar, ICON_ROOM, bar.width() - CLOSE_ROOM).shrink2(vec2(0.0, 12.0));
    widgets::wrapped_label(ui, place, Typography::Body, theme::of(ui).text, line);
}
