//! "Link to my main device", in place of a start screen: the code, and then the six digits.

use eframe::egui::{Event, Rect, Role, Sense, Ui, WidgetInfo, pos2, vec2};
use tortalk_client::devices::{CodeError, LinkCode};
use tortalk_node::control::protocol::DevicesView;
use zeroize::Zeroizing;

use super::contact::notice;
use super::parts::{buttons, inline_notice, links, name_error_id, paragraph};
use super::protection::{self, Current, Outcome, ProtectionForm};
use super::startup::in_column;
use crate::design::icons::Icon;
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{self, Anchor, ButtonKind, Field};
use crate::state::{
    Action, DeviceAction, NoticeKind, PlatformCommand, ProfileStage, ProtectionChoice, Secret,
};
use crate::window::ViewContext;
use crate::window::chat_view::notice_list;
use crate::window::commands::Command;
use crate::window::file_input::{drop_hint, may_be_files};
use crate::window::form::FieldSequence;

/// The input of the form.
#[derive(Default)]
pub(super) struct LinkingForm {
    code: Zeroizing<String>,
    name: String,
    /// The last text that came from a picture.
    scanned: Option<Zeroizing<String>>,
    /// The second step of a first start, once the code is accepted.
    protection: Option<ProtectionForm>,
    has_focused: bool,
}

/// Renders the button that opens the form.
pub(super) fn offer(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let open = (ButtonKind::Secondary, None, &*scene.words.tr("devices-join"));
    out.extend(buttons(ui, &[open]).map(|_| Action::Devices(DeviceAction::ShowForm(true))));
}

pub(super) fn show(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    form: &mut LinkingForm,
    out: &mut Vec<Action>,
) {
    let devices = &scene.state.devices;
    if let Some(view) = devices.view.as_ref().filter(|_| !devices.shows_form) {
        (form.code, form.has_focused) = Default::default();
        return digits(ui, view, scene, out);
    }
    let ProfileStage::Welcome { busy, trouble } = &scene.state.stage else {
        form.protection = None;
        ui.add_enabled_ui(!devices.is_asking, |ui| fields(ui, scene, form, out));
        return;
    };
    let Some(choices) = &mut form.protection else { return fields(ui, scene, form, out) };
    paragraph(ui, Typography::Title, false, &scene.words.tr("protect-title"), 20.0);
    if let Some(trouble) = trouble {
        inline_notice(ui, NoticeKind::Problem, &trouble.localize(scene.words));
        ui.add_space(16.0);
    }
    let choose = |ui: &mut Ui| protection::show(ui, scene, Current::BEFORE_LINKING, choices);
    match ui.add_enabled_ui(!busy, choose).inner {
        Some(Outcome::Chosen(_, ProtectionChoice::Passphrase(new))) => {
            out.push(form.ask(Some(new)))
        }
        Some(Outcome::Chosen(..)) => out.push(form.ask(None)),
        Some(Outcome::Left) => (form.protection, form.has_focused) = (None, false),
        None => {}
    }
}

impl LinkingForm {
    fn ask(&self, passphrase: Option<Secret>) -> Action {
        let (code, name) = (Secret::new(String::clone(&self.code)), self.name.trim().to_owned());
        Action::Devices(DeviceAction::Ask { code, name, passphrase })
    }
}

fn fields(ui: &mut Ui, scene: ViewContext<'_>, form: &mut LinkingForm, out: &mut Vec<Action>) {
    let (tr, scan) = (|id| scene.words.tr(id), &scene.state.scan);
    if scan.invite.as_ref() != form.scanned.as_deref() {
        form.scanned = scan.invite.clone().map(Zeroizing::new);
        if let Some(text) = &form.scanned {
            form.code.clone_from(text);
        }
    }
    paragraph(ui, Typography::Title, false, &tr("devices-join"), 8.0);
    paragraph(ui, Typography::Body, true, &tr("devices-join-text"), 24.0);
    let enter = in_column(ui, |ui| {
        let is_fresh = !std::mem::replace(&mut form.has_focused, ui.is_enabled());
        let mut sequence = FieldSequence::new(is_fresh, false);
        let fault = LinkCode::find(&form.code).err().filter(|_| !form.code.trim().is_empty());
        let (name, fault) = (tr("devices-join-paste"), fault.map(advice).map(tr));
        let field = Field::new(&mut form.code, &name).secret().icon(Icon::ClipboardPaste);
        let field = field.error(fault.as_deref()).show(ui);
        sequence.add(ui, &field, form.code.is_empty());
        pictures(ui, scene, out);
        ui.add_space(12.0);
        let (name, fault) = (tr("devices-join-name"), name_error_id(&form.name).map(tr));
        let field = Field::new(&mut form.name, &name).error(fault.as_deref()).show(ui);
        // The name is optional, so Enter does not move on to it.
        sequence.add(ui, &field, false);
        sequence.enter
    });
    ui.add_space(12.0);
    notice(ui, scene);
    let is_ready = LinkCode::find(&form.code).is_ok() && name_error_id(&form.name).is_none();
    let go = (ButtonKind::Primary, None, &*tr("devices-continue"));
    let pressed = ui.add_enabled_ui(is_ready, |ui| buttons(ui, &[go])).inner;
    if pressed.is_some() || enter && is_ready && ui.is_enabled() {
        if scene.state.stage == ProfileStage::Open {
            out.push(form.ask(None));
        } else {
            form.protection = Some(ProtectionForm::default());
        }
    }
    ui.add_space(8.0);
    let is_left = buttons(ui, &[(ButtonKind::Secondary, None, &tr("back"))]).is_some();
    if is_left || ui.is_enabled() && Command::Cancel.take(ui, scene.state) {
        out.push(Action::Devices(DeviceAction::ShowForm(false)));
    }
}

/// Takes a picture of the code, whether it is opened, pasted or dropped.
fn pictures(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let tr = |id| scene.words.tr(id);
    let is_picture = |event: &Event| match event {
        Event::Paste(text) => may_be_files(text),
        event => matches!(event, Event::PasteImage(_)),
    };
    let (is_pasted, is_held, dropped) = ui.input(|input| {
        let dropped = input.raw.dropped_files.first().map(|file| file.path().to_owned());
        (input.events.iter().any(is_picture), !input.raw.hovered_files.is_empty(), dropped)
    });
    if is_held {
        drop_hint(ui, &tr("people-drop"));
    }
    let sources = [tr("people-add-picture"), tr("people-add-clipboard")];
    let command = match links(ui, Typography::Label, &[&sources[0], &sources[1]]) {
        Some(0) => Some(PlatformCommand::OpenPicture),
        Some(_) => Some(PlatformCommand::ReadClipboard),
        None if is_pasted => Some(PlatformCommand::ReadClipboard),
        None => dropped.map(|file| PlatformCommand::ReadPictures(vec![file])),
    };
    out.extend(command.map(Action::Platform));
    if scene.state.scan.busy {
        paragraph(ui, Typography::Small, true, &tr("people-add-reading"), 0.0);
    } else if scene.state.scan.found_nothing {
        inline_notice(ui, NoticeKind::Problem, &tr("devices-join-no-code"));
    }
}

fn digits(ui: &mut Ui, view: &DevicesView, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let tr = |id| scene.words.tr(id);
    if let Some(digits) = &view.digits {
        paragraph(ui, Typography::Title, false, &tr("devices-join-digits"), 24.0);
        digit_boxes(ui, digits);
        ui.add_space(24.0);
    }
    paragraph(ui, Typography::Body, true, &tr("devices-join-waiting"), 24.0);
    notice_list(ui, &view.notices, scene, out);
    notice(ui, scene);
    let again = (ButtonKind::Secondary, None, &*tr("devices-join-again"));
    out.extend(buttons(ui, &[again]).map(|_| Action::Devices(DeviceAction::Withdraw)));
}

/// Paints two groups of three, from left to right in every language, as numbers are written.
fn digit_boxes(ui: &mut Ui, digits: &str) {
    const GAP: f32 = 8.0;
    let (t, width) = (theme::of(ui), ui.available_width().min(336.0));
    let (row, response) = ui.allocate_exact_size(vec2(width, 60.0), Sense::hover());
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, digits));
    let each = (width - 6.0 * GAP) / 6.0;
    for (index, digit) in digits.chars().enumerate() {
        let left = row.left() + index as f32 * (each + GAP) + (index / 3) as f32 * GAP;
        let place = Rect::from_min_size(pos2(left, row.top()), vec2(each, row.height()));
        ui.painter().rect_filled(place, R_CONTROL, t.selected);
        let (style, digit) = (Typography::Title, digit.to_string());
        widgets::line(ui, place.center(), Anchor::Middle, style, t.text, &digit, each);
    }
}

const fn advice(error: CodeError) -> &'static str {
    match error {
        CodeError::Invite => "devices-join-invite",
        CodeError::Newer => "devices-join-newer",
        _ => "view-device-bad-code",
    }
}
