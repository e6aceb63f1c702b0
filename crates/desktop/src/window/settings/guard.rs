//! The idle lock, and arming "Erase at once".

use eframe::egui::{Rect, Sense, Shape, Stroke, StrokeKind, Ui, vec2};

use super::controls::{button_row, choice_row, group_content};
use super::{SettingId, SettingsContext};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, Anchor, ButtonKind, row, switch_row};
use crate::guard::{Guard, LOCK_MINUTES};
use crate::state::{Action, Dialog, EraseTrigger, PlatformCommand};
use crate::tr;
use crate::window::ViewContext;
use crate::window::people::{buttons, icon_list, paragraph};

const CARD_GAP: f32 = 12.0;
const PICTURE_HEIGHT: f32 = 84.0;

/// Renders the choice of the idle time, or else the reason why the app cannot lock.
pub(super) fn auto_lock(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (state, words) = (desk.scene.state, desk.scene.words);
    let title = words.tr(SettingId::AutoLock.title());
    if state.node.is_shared {
        row(ui, &title, &words.tr("lock-auto-shared"), 0.0);
        return;
    }
    if !state.can_lock() {
        if button_row(ui, &title, &words.tr("lock-auto-unprotected"), &words.tr("lock-protect")) {
            desk.out.push(Action::OpenDialog(Dialog::Protect));
        }
        return;
    }
    let guard = state.host.guard;
    let mut all = LOCK_MINUTES.to_vec();
    if let Err(at) = all.binary_search(&guard.lock_after_minutes) {
        all.insert(at, guard.lock_after_minutes);
    }
    let name = |minutes: &u16| match *minutes {
        0 => words.tr("lock-auto-off").into_owned(),
        minutes => tr!(words, "lock-auto-minutes", count = u64::from(minutes)),
    };
    let options: Vec<String> = all.iter().map(name).collect();
    let chosen = all.binary_search(&guard.lock_after_minutes).unwrap_or(0);
    let means =
        words.tr(if cfg!(target_os = "linux") { "lock-auto-means" } else { "lock-auto-wake" });
    if let Some(at) = choice_row(ui, desk, SettingId::AutoLock, &means, &options, chosen) {
        desk.change(SettingId::AutoLock, set(Guard { lock_after_minutes: all[at], ..guard }));
    }
}

/// Renders the switch, and while it is on, the two triggers.
pub(super) fn erase_at_once(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (guard, words) = (desk.scene.state.host.guard, desk.scene.words);
    let mut on = guard.erase_at_once;
    let means = words.tr(if on { "lock-erase-armed" } else { "lock-erase-means" });
    if switch_row(ui, &words.tr(SettingId::EraseAtOnce.title()), &means, &mut on) {
        let disarm = set(Guard { erase_at_once: false, ..guard });
        let action = if on { Action::OpenDialog(Dialog::ArmErase) } else { disarm };
        desk.change(SettingId::EraseAtOnce, action);
    }
    if guard.erase_at_once {
        group_content(ui, |ui| triggers(ui, desk.scene));
    }
}

/// Renders the dialog that explains the triggers and lets the user try them without harm.
pub fn confirm_arming(ui: &Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let tr = |id| scene.words.tr(id);
    let (title, mut pressed) = (tr("lock-arm-title"), None);
    let close = widgets::dialog(ui, &title, 464.0, |ui| {
        paragraph(ui, Typography::Title, false, &title, 12.0);
        let says = [(Icon::Zap, "lock-arm-what"), (Icon::Hand, "lock-arm-try")];
        icon_list(ui, &says.map(|(glyph, id)| (glyph, tr(id).into_owned())));
        ui.add_space(12.0);
        triggers(ui, scene);
        ui.add_space(20.0);
        let (cancel, arm) = (tr("cancel"), tr("lock-arm"));
        let all = [(ButtonKind::Secondary, None, &*cancel), (ButtonKind::Danger, None, &*arm)];
        pressed = buttons(ui, &all);
    });
    if close || pressed.is_some() {
        out.push(Action::CloseDialog);
    }
    if pressed == Some(1) {
        out.push(set(Guard { erase_at_once: true, ..scene.state.host.guard }));
    }
}

const fn set(guard: Guard) -> Action {
    Action::Platform(PlatformCommand::Guard(guard))
}

/// Renders a card for each trigger: a picture, and below it the instruction.
fn triggers(ui: &mut Ui, scene: ViewContext<'_>) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let keys = widgets::shortcut_label("Ctrl Shift F12");
    let cards = [
        (EraseTrigger::Shortcut, tr!(scene.words, "lock-erase-keys", keys = &keys)),
        (EraseTrigger::Gesture, scene.words.tr("lock-erase-stroke").into_owned()),
    ];
    let width = (ui.available_width() - CARD_GAP) / 2.0;
    let height = |text: &str| {
        widgets::galley(ui, Typography::Small, t.soft, text, width - 24.0, usize::MAX).size().y
    };
    let height = PICTURE_HEIGHT + height(&cards[0].1).max(height(&cards[1].1)) + 12.0;
    let (all, _) = ui.allocate_exact_size(vec2(ui.available_width(), height), Sense::hover());
    for (start, (trigger, text)) in [0.0, width + CARD_GAP].into_iter().zip(cards) {
        let card = side.between(all, start, start + width);
        let is_tried = scene.state.host.tried[trigger as usize];
        let edge = if is_tried { Stroke::new(2.0, t.good) } else { Stroke::new(1.0, t.line) };
        ui.painter().rect(card, 10, t.field, edge, StrokeKind::Inside);
        let (picture, below) = card.split_top_bottom_at_y(card.top() + PICTURE_HEIGHT);
        match trigger {
            EraseTrigger::Shortcut => key_caps(ui, picture, &keys),
            EraseTrigger::Gesture => stroke(ui, picture),
        }
        let text = if is_tried { scene.words.tr("lock-arm-works").into_owned() } else { text };
        if is_tried {
            icon(
                ui,
                side.end(card.with_max_y(card.top() + 32.0), 16.0),
                16.0,
                Icon::CircleCheck,
                t.good,
            );
        }
        let place = below.shrink2(vec2(12.0, 0.0));
        ui.push_id(trigger as usize, |ui| {
            widgets::wrapped_label(ui, place, Typography::Small, t.soft, &text);
        });
    }
}

/// Keyboards are laid out alike in every language, so this is not mirrored.
fn key_caps(ui: &Ui, place: Rect, keys: &str) {
    let t = theme::of(ui);
    let step = ((place.width() - 12.0) / 3.0).min(54.0);
    for (offset, key) in [-step, 0.0, step].into_iter().zip(keys.split(' ')) {
        let cap =
            Rect::from_center_size(place.center() + vec2(offset, 0.0), vec2(step - 6.0, 32.0));
        ui.painter().rect_filled(cap.translate(vec2(0.0, 2.0)), 6, t.line);
        ui.painter().rect(cap, 6, t.page, Stroke::new(1.0, t.line), StrokeKind::Inside);
        widgets::line(ui, cap.center(), Anchor::Middle, Typography::Label, t.text, key, step);
    }
}

/// Paints a small window with the Z on it.
fn stroke(ui: &Ui, place: Rect) {
    let t = theme::of(ui);
    let window = Rect::from_center_size(place.center(), vec2(88.0, 60.0));
    ui.painter().rect(window, 6, t.page, Stroke::new(1.0, t.line), StrokeKind::Inside);
    let (z, ink) = (window.shrink(12.0), Stroke::new(2.0, t.bad));
    let end = z.right_bottom();
    ui.painter().add(Shape::line(vec![z.left_top(), z.right_top()], ink));
    ui.painter().add(Shape::line(vec![z.right_top(), z.left_bottom()], ink));
    ui.painter().add(Shape::line(vec![z.left_bottom(), end], ink));
    ui.painter().add(Shape::line(vec![end - vec2(6.0, 5.0), end, end - vec2(6.0, -5.0)], ink));
    ui.painter().circle_filled(z.left_top(), 4.0, t.bad);
}
