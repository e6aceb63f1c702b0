//! The user's devices: a card for each, and the question before one is unlinked.

use eframe::egui::{Role, Ui, WidgetInfo, vec2};
use tortalk_node::control::protocol::{DeviceLine, DeviceRole, DevicesView};

use super::ViewContext;
use super::chat_view::notice_list;
use super::groups::parts::{self, button_at_end, button_width, paint_at};
use super::people::{allocate_row, buttons, disc, icon_list, paragraph};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, dialog, galley};
use crate::i18n::time_format;
use crate::state::{Action, DeviceAction, Dialog};
use crate::tr;

mod link;

/// The distance of a card's text from its start.
const TEXT_AT: f32 = 76.0;
/// With less room for that text, the button goes below it.
const TEXT_WIDTH_MIN: f32 = 170.0;

/// The input of the open dialog.
#[derive(Default)]
pub(super) struct DeviceDialogState {
    /// The dialog that the other fields belong to.
    dialog: Option<Dialog>,
    has_focused: bool,
    link: link::LinkInput,
}

/// Renders the content of the "Devices" page.
pub(super) fn page(ui: &mut Ui, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let (words, Some(view)) = (scene.words, &scene.state.devices.view) else { return };
    introduction(ui, view, scene);
    // The bar at the top of the window says all about an unlinked device.
    if view.role != DeviceRole::Unlinked {
        notice_list(ui, &view.notices, scene, out);
    }
    for device in &view.devices {
        ui.push_id(&device.id, |ui| card(ui, device, scene, out));
    }
    ui.add_space(12.0);
    if view.role == DeviceRole::Main {
        let link = (ButtonKind::Primary, Some(Icon::Plus), &*words.tr("devices-link"));
        let pressed = ui.add_enabled_ui(view.cannot_link.is_none(), |ui| buttons(ui, &[link]));
        out.extend(pressed.inner.map(|_| Action::OpenDialog(Dialog::LinkDevice)));
        ui.add_space(8.0);
        if let Some(reason) = &view.cannot_link {
            paragraph(ui, Typography::Small, true, &words.text(reason), 8.0);
        }
    }
    if view.can_be_linked {
        let ask = (ButtonKind::Secondary, None, &*words.tr("devices-join"));
        out.extend(buttons(ui, &[ask]).map(|_| Action::Devices(DeviceAction::ShowForm(true))));
    }
}

/// Renders the open dialog, if it is about a device.
pub(super) fn show_dialog(
    ui: &Ui,
    scene: ViewContext<'_>,
    memory: &mut DeviceDialogState,
    out: &mut Vec<Action>,
) {
    if memory.dialog != scene.state.dialog {
        *memory = DeviceDialogState { dialog: scene.state.dialog.clone(), ..Default::default() };
    }
    match &scene.state.dialog {
        Some(Dialog::LinkDevice) => link::show(ui, scene, &mut memory.link, out),
        Some(Dialog::UnlinkDevice(id)) => unlink(ui, id, scene, &mut memory.has_focused, out),
        _ => {}
    }
}

fn introduction(ui: &mut Ui, view: &DevicesView, scene: ViewContext<'_>) {
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let id = match view.role {
        DeviceRole::Main => "devices-means",
        DeviceRole::Unlinked => "view-device-unlinked",
        _ => "devices-linked-means",
    };
    let (text, room) = (scene.words.tr(id), ui.available_width() - 92.0);
    let lines = galley(ui, Typography::Heading, t.text, &text, room, usize::MAX);
    let rect = allocate_row(ui, lines.size().y.max(72.0));
    parts::interact(ui, rect, "introduction", &text, false);
    disc(ui, side.start(rect, 36.0), 72.0, Icon::TabletSmartphone);
    paint_at(ui, rect, (92.0, (rect.height() - lines.size().y) / 2.0), lines);
    ui.add_space(24.0);
}

fn card(ui: &mut Ui, device: &DeviceLine, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), scene.words);
    let (name, does) = (words.text(&device.label), words.tr("devices-unlink"));
    let state = match device.synced_at {
        _ if device.is_this => words.tr("devices-this").into_owned(),
        Some(at) => tr!(words, "devices-synced", time = &time_format::full(words, at, scene.now)),
        None => words.tr("devices-never-synced").into_owned(),
    };
    let waiting =
        (device.waiting > 0).then(|| tr!(words, "devices-waiting", count = device.waiting));
    let mut texts = vec![
        (Typography::Strong, t.text, name.clone()),
        (Typography::Small, if device.is_this { t.good } else { t.soft }, state),
    ];
    texts.extend(waiting.map(|text| (Typography::Small, t.warn, text)));

    let whole = ui.available_width() - TEXT_AT - 16.0;
    let button = if device.can_unlink { button_width(ui, &does) + 8.0 } else { 0.0 };
    let is_stacked = device.can_unlink && whole - button < TEXT_WIDTH_MIN;
    let room = if is_stacked { whole } else { whole - button };
    let lines = Vec::from_iter(
        texts.iter().map(|(style, ink, text)| galley(ui, *style, *ink, text, room, 2)),
    );
    let height: f32 = lines.iter().map(|line| line.size().y + 2.0).sum();
    let upper = height.max(44.0) + 32.0;
    let rect = allocate_row(ui, upper + if is_stacked { 44.0 } else { 0.0 });
    let (head, foot) = rect.split_top_bottom_at_y(rect.top() + upper);
    ui.painter().rect_filled(rect, 12, t.sidebar);
    let spoken = Vec::from_iter(texts.iter().map(|(.., text)| &**text)).join(". ");
    parts::interact(ui, head, "device", &spoken, false);
    disc(ui, side.start(head, 38.0), 44.0, symbol(device));
    let mut top = (upper - height) / 2.0 + 1.0;
    for line in lines {
        let below = top + line.size().y + 2.0;
        paint_at(ui, head, (TEXT_AT, top), line);
        top = below;
    }
    if device.can_unlink {
        let row = if is_stacked { foot.translate(vec2(0.0, -8.0)) } else { head };
        let end = side.end(row, 16.0);
        let response = button_at_end(ui, end, "unlink", (ButtonKind::Danger, None), &does);
        response.widget_info(|| WidgetInfo::labeled(Role::Button, true, format!("{does}: {name}")));
        let ask = || Action::OpenDialog(Dialog::UnlinkDevice(device.id.clone()));
        out.extend(response.clicked().then(ask));
    }
    ui.add_space(8.0);
}

const fn symbol(device: &DeviceLine) -> Icon {
    match device {
        DeviceLine { is_main: true, .. } => Icon::Key,
        DeviceLine { is_page: true, .. } => Icon::Smartphone,
        _ => Icon::Laptop,
    }
}

fn unlink(
    ui: &Ui,
    id: &str,
    scene: ViewContext<'_>,
    has_focused: &mut bool,
    out: &mut Vec<Action>,
) {
    let words = scene.words;
    let Some(device) = scene.state.devices.all().iter().find(|one| one.id == id) else {
        return out.push(Action::CloseDialog);
    };
    let (title, remains) = if device.is_this {
        (words.tr("devices-unlink-this-title").into_owned(), "devices-unlink-this-keeps")
    } else {
        let name = words.text(&device.label);
        (tr!(words, "devices-unlink-title", name = &name), "devices-unlink-no-wipe")
    };
    let mut facts = vec![
        (Icon::Unplug, "devices-unlink-stops"),
        (Icon::HardDrive, remains),
        (Icon::ShieldCheck, "devices-unlink-number"),
    ];
    if !device.is_this {
        facts.push((Icon::Clock, "devices-unlink-unsynced"));
    } else if scene.state.devices.all().iter().any(|other| other.waiting > 0) {
        facts.push((Icon::Clock, "devices-unlink-unsent"));
    }
    let facts = Vec::from_iter(facts.iter().map(|(glyph, id)| (*glyph, words.tr(id).into_owned())));
    let mut pressed = None;
    let close = dialog(ui, &title, 464.0, |ui| {
        widgets::dialog_title(ui, &title, 12.0);
        icon_list(ui, &facts);
        ui.add_space(16.0);
        let answer = [(ButtonKind::Destructive, &*words.tr("devices-unlink"))];
        pressed = parts::dialog_buttons(ui, scene, &answer, has_focused);
    });
    if close || pressed == Some(0) {
        out.push(Action::CloseDialog);
    } else if pressed.is_some() {
        out.push(Action::Devices(DeviceAction::Unlink(id.to_owned())));
    }
}
