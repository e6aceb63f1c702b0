//! "Link a device" on the main device: the passphrase, the code, the digits and the result.

use std::time::Duration;

use eframe::egui::{Rect, Role, Ui, UiBuilder};
use tortalk_node::control::protocol::DeviceOffer;
use zeroize::Zeroizing;

use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{
    self, Anchor, ButtonKind, Field, close_button, dialog, dialog_title, focus_by_default,
    is_stray_click,
};
use crate::state::{Action, DeviceAction, LinkStep, NoticeKind, PlatformCommand, Secret};
use crate::tr;
use crate::window::ViewContext;
use crate::window::chat_view::notice_list;
use crate::window::form::keep_focus;
use crate::window::people::{
    QrView, allocate_row, button_responses, buttons, disc, icon_list, inline_notice, notice,
    paragraph, takes_focus,
};

/// The side of the QR code, at which the modules of a web link have three pixels.
const CODE_SIDE: f32 = 272.0;
/// With less room beside the code, the instructions go below it.
const STEPS_WIDTH_MIN: f32 = 220.0;
const DIGITS: usize = 6;

/// The dialog's input.
#[derive(Default)]
pub(super) struct LinkInput {
    passphrase: Zeroizing<String>,
    code: QrView,
    /// The end of the code that was copied.
    copied: Option<u64>,
    digits: String,
    /// The id of the device that the new one replaces.
    replace: Option<String>,
    /// True once the field of the current step has had the focus.
    has_focused: bool,
}

pub(super) fn show(ui: &Ui, scene: ViewContext<'_>, input: &mut LinkInput, out: &mut Vec<Action>) {
    let (devices, title) = (&scene.state.devices, scene.words.tr("devices-link"));
    let Some(step) = devices.step else { return };
    let offer = devices.view.as_ref().and_then(|view| view.offer.as_ref());
    let offer = offer.filter(|offer| scene.now < offer.expires_at);
    let is_asked = offer.is_some_and(|offer| !offer.asking.is_empty());
    let shows_code =
        step == LinkStep::Opening || step == LinkStep::Open && offer.is_some() && !is_asked;
    if offer.is_some() {
        // The time left is in seconds, and the code ends without an event.
        ui.ctx().request_repaint_after(Duration::from_millis(500));
    }
    let close = dialog(ui, &title, if shows_code { 620.0 } else { 464.0 }, |ui| {
        match (step, offer) {
            (LinkStep::Passphrase { busy }, _) => passphrase(ui, busy, scene, input, out),
            (LinkStep::Opening, _) => code(ui, None, scene, input, out),
            (LinkStep::Open, Some(_)) if shows_code => code(ui, offer, scene, input, out),
            (LinkStep::Open, None) => ended(ui, scene, input, out),
            (LinkStep::Open | LinkStep::Confirming, Some(offer)) => {
                digits(ui, (offer, step == LinkStep::Confirming), scene, input, out);
            }
            (LinkStep::Confirming | LinkStep::Accepted, _) => result(ui, scene, out),
        }
        out.extend(close_button(ui, &scene.words.tr("close")).then_some(Action::CloseDialog));
    });
    // Closing cancels the code, which a click that returns to this window must not do.
    out.extend((close && !is_stray_click(ui, true)).then_some(Action::CloseDialog));
}

fn passphrase(
    ui: &mut Ui,
    is_busy: bool,
    scene: ViewContext<'_>,
    input: &mut LinkInput,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    dialog_title(ui, &tr("devices-link"), 12.0);
    paragraph(ui, Typography::Body, false, &tr("devices-passphrase"), 12.0);
    let field = Field::new(&mut input.passphrase, &tr("people-lock-field")).password().show(ui);
    let enter = keep_focus(ui, &field, takes_focus(ui, &mut input.has_focused));
    ui.add_space(16.0);
    if answer(ui, scene, "devices-continue", (!is_busy && !input.passphrase.is_empty(), enter), out)
    {
        let typed = Secret::new(std::mem::take(&mut input.passphrase));
        input.has_focused = false;
        out.push(Action::Devices(DeviceAction::Authorize(typed)));
    }
}

/// Renders the code, or its empty frame while it is requested.
fn code(
    ui: &mut Ui,
    offer: Option<&DeviceOffer>,
    scene: ViewContext<'_>,
    input: &mut LinkInput,
    out: &mut Vec<Action>,
) {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), scene.words);
    (input.digits, input.has_focused) = Default::default();
    dialog_title(ui, &words.tr("devices-link"), 16.0);
    // A camera app opens only a web link.
    let is_plain = offer.is_none_or(|offer| offer.link == offer.code);
    let mut steps = Vec::from_iter(
        [
            (Icon::Smartphone, if is_plain { "devices-code-page" } else { "devices-code-phone" }),
            (Icon::Laptop, "devices-code-computer"),
            (Icon::ShieldAlert, "devices-code-secret"),
        ]
        .map(|(glyph, id)| (glyph, words.tr(id).into_owned())),
    );
    steps.extend(offer.map(|offer| {
        let seconds = offer.expires_at.saturating_sub(scene.now) / 1_000;
        let left = format!("{}:{:02}", seconds / 60, seconds % 60);
        (Icon::Timer, tr!(words, "devices-code-left", time = &left))
    }));
    let (link, name) = (offer.map_or("", |offer| &offer.link), words.tr("devices-code"));
    let all = Rect::from_x_y_ranges(ui.max_rect().x_range(), ui.cursor().top()..=ui.cursor().top());
    if all.width() < CODE_SIDE + 24.0 + STEPS_WIDTH_MIN {
        ui.vertical_centered(|ui| input.code.show(ui, link, CODE_SIDE.min(all.width()), &name));
        ui.add_space(8.0);
        icon_list(ui, &steps);
    } else {
        let place = UiBuilder::new().max_rect(side.split(all, CODE_SIDE + 24.0).1);
        let mut beside = ui.new_child(place.layout(side.column()));
        icon_list(&mut beside, &steps);
        input.code.show(ui, link, CODE_SIDE, &name);
        ui.add_space((beside.min_rect().height() - CODE_SIDE).max(0.0));
    }
    ui.add_space(16.0);
    notices(ui, scene, out);
    let text = allocate_row(ui, 36.0);
    ui.painter().rect_filled(text, R_CONTROL, t.field);
    let room = text.width() - 24.0;
    widgets::line(ui, text.center(), Anchor::Middle, Typography::Small, t.soft, link, room);
    ui.add_space(8.0);
    notice(ui, scene);
    let (glyph, label) = match offer.is_some_and(|offer| input.copied == Some(offer.expires_at)) {
        true => (Icon::Check, "people-code-copied"),
        false => (Icon::Copy, "devices-code-copy"),
    };
    let copy = (ButtonKind::Primary, Some(glyph), &*words.tr(label));
    if ui.add_enabled_ui(offer.is_some(), |ui| buttons(ui, &[copy])).inner.is_some() {
        input.copied = offer.map(|offer| offer.expires_at);
        out.push(Action::Platform(PlatformCommand::Copy(link.to_owned())));
    }
}

fn digits(
    ui: &mut Ui,
    (offer, is_busy): (&DeviceOffer, bool),
    scene: ViewContext<'_>,
    input: &mut LinkInput,
    out: &mut Vec<Action>,
) {
    let words = scene.words;
    dialog_title(ui, &words.tr("devices-digits-title"), 4.0);
    let names = Vec::from_iter(offer.asking.iter().map(|name| match name.trim() {
        "" => words.tr("devices-unnamed").into_owned(),
        name => name.to_owned(),
    }));
    let asking = tr!(words, "devices-digits-asking", name = &names.join(", "));
    paragraph(ui, Typography::Body, true, &asking, 12.0);
    // req: DEV-12
    inline_notice(ui, NoticeKind::Problem, &words.tr("devices-digits-warning"));
    ui.add_space(16.0);
    let name = words.tr("devices-digits");
    let field = Field::new(&mut input.digits, &name).limit(64).show(ui);
    let enter = keep_focus(ui, &field, takes_focus(ui, &mut input.has_focused));
    ui.add_space(4.0);
    let tries = tr!(words, "devices-digits-tries", count = u64::from(offer.tries_left));
    paragraph(ui, Typography::Small, true, &tries, 12.0);
    let mut all = scene.state.devices.view.iter().flat_map(|view| &view.notices);
    if let Some(full) = all.find(|notice| notice.text.id == "view-device-full") {
        paragraph(ui, Typography::Body, false, &words.text(&full.text), 4.0);
    }
    let old = Vec::from_iter(scene.state.devices.all().iter().filter(|one| one.can_unlink));
    input.replace.take_if(|id| !old.iter().any(|device| device.id == *id));
    for device in &old {
        let label = tr!(words, "devices-replace", name = &words.text(&device.label));
        let is_on = input.replace.as_ref() == Some(&device.id);
        let row = |ui: &mut Ui| widgets::choice_row(ui, Role::CheckBox, &label, is_on);
        if ui.push_id(&device.id, row).inner.clicked() {
            input.replace = (!is_on).then(|| device.id.clone());
        }
    }
    ui.add_space(if old.is_empty() { 4.0 } else { 12.0 });
    let is_complete = input.digits.chars().filter(|typed| typed.is_numeric()).count() == DIGITS;
    if answer(ui, scene, "devices-confirm", (is_complete && !is_busy, enter), out) {
        let (digits, replace) = (std::mem::take(&mut input.digits), input.replace.clone());
        input.has_focused = false;
        out.push(Action::Devices(DeviceAction::Confirm { digits, replace }));
    }
}

fn ended(ui: &mut Ui, scene: ViewContext<'_>, input: &mut LinkInput, out: &mut Vec<Action>) {
    *input = LinkInput::default();
    headline(ui, Icon::TimerOff, &scene.words.tr("devices-code-ended"), "");
    if answer(ui, scene, "devices-code-new", (true, false), out) {
        out.push(Action::Devices(DeviceAction::NewCode));
    }
}

fn result(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let words = scene.words;
    let Some(device) = scene.state.devices.newly_linked() else {
        return headline(
            ui,
            Icon::Clock,
            &words.tr("devices-link"),
            &words.tr("devices-finishing"),
        );
    };
    let title = tr!(words, "devices-done-title", name = &words.text(&device.label));
    headline(ui, Icon::Check, &title, &words.tr("devices-done"));
    let done = &button_responses(ui, &[(ButtonKind::Primary, None, &words.tr("devices-ok"))])[0];
    focus_by_default(done);
    out.extend(done.clicked().then_some(Action::CloseDialog));
}

fn headline(ui: &mut Ui, glyph: Icon, title: &str, text: &str) {
    ui.vertical_centered(|ui| {
        let place = allocate_row(ui, 64.0);
        disc(ui, place.center(), 64.0, glyph);
        ui.add_space(8.0);
        dialog_title(ui, title, 8.0);
        if !text.is_empty() {
            paragraph(ui, Typography::Body, false, text, 8.0);
        }
    });
    ui.add_space(8.0);
}

/// Renders the dialog's error, Cancel and the button with this message id. Returns true if the step
/// is complete and was submitted, by that button or by Enter.
fn answer(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    id: &str,
    (is_complete, enter): (bool, bool),
    out: &mut Vec<Action>,
) -> bool {
    notice(ui, scene);
    let (cancel, go) = (scene.words.tr("cancel"), scene.words.tr(id));
    let kind = if is_complete { ButtonKind::Primary } else { ButtonKind::Tonal };
    let pressed = buttons(ui, &[(ButtonKind::Secondary, None, &cancel), (kind, None, &go)]);
    out.extend((pressed == Some(0)).then_some(Action::CloseDialog));
    is_complete && (enter || pressed == Some(1))
}

/// Renders what the engine has to say about this linking, such as that there is no relay.
fn notices(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    if let Some(view) = &scene.state.devices.view {
        notice_list(ui, &view.notices, scene, out);
    }
}
