//! The bar of the call in progress, or of one that has just ended.

use std::time::Duration;

use eframe::egui::accesskit::Live;
use eframe::egui::{CursorIcon, Rect, Role, Sense, Ui, WidgetInfo};
use tortalk_node::control::protocol::{CallOutcome, CallRoute, CallState, CallView};

use super::{BUTTON_HEIGHT, Button, raised_fill};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{
    self, Anchor, MenuIcon, click_area, focus_ring, galley, icon_button, is_first_click, line,
    menu_row,
};
use crate::prefs::Prefs;
use crate::state::{Action, CallAction, Page, PersonId, PlatformCommand};
use crate::window::ViewContext;
use crate::window::file_text::clock;

const HEIGHT: f32 = 56.0;
const GAP: f32 = 8.0;
/// The buttons lose their texts if they would leave less than this for the name and the state.
const TEXT_WIDTH_MIN: f32 = 132.0;

/// The bar's state between frames.
#[derive(Default)]
pub(in crate::window) struct BarState {
    /// True if the menu of devices is open.
    menu: bool,
}

/// Renders the bar at the top of `all` if there is a call, and returns the rest.
pub(in crate::window) fn show(
    ui: &Ui,
    all: Rect,
    scene: ViewContext<'_>,
    memory: &mut BarState,
    out: &mut Vec<Action>,
) -> Rect {
    let ended = scene.state.ended_call(scene.now);
    memory.menu &= scene.state.own_call().is_some();
    let Some(call) = scene.state.call().or_else(|| Some(ended?.0)) else { return all };
    let elapsed = call.since.map(|since| scene.now.saturating_sub(since));
    let change = ended.map(|(_, until)| until - scene.now).or_else(|| Some(1000 - elapsed? % 1000));
    if let Some(ms) = change {
        ui.ctx().request_repaint_after(Duration::from_millis(ms));
    }
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    let (bar, rest) = all.split_top_bottom_at_y(all.top() + HEIGHT);
    ui.painter().rect_filled(bar, 0, t.selected);
    let margin = if bar.width() < 560.0 { 10.0 } else { 26.0 };
    let center = side.start(bar, margin + 18.0);
    ui.painter().circle_filled(center, 16.0, raised_fill(ui));
    icon(ui, center, 16.0, Icon::Phone, t.accent);
    let inner = side.between(bar, margin + 46.0, bar.width() - margin.min(16.0));
    let room = inner.width() - controls(ui, inner, call, scene, memory, out);

    let time = elapsed.map(|ms| clock(Duration::from_millis(ms))).unwrap_or_default();
    let summary = describe(ui, side.split(inner, room).0, call, &time, scene);
    let place = side.between(bar, 4.0, margin + 46.0 + room).shrink(4.0);
    let open = click_area(ui, place, "call", &summary).on_hover_cursor(CursorIcon::PointingHand);
    // A screen reader announces a new state, but not each second.
    ui.ctx().accesskit_node_builder(open.id, |node| {
        node.set_live(Live::Polite);
        node.set_description(time);
    });
    focus_ring(ui, &open, place, 8);
    if widgets::tooltip(open, &summary).clicked() {
        out.push(Action::Navigate(Page::Chat(PersonId::new(&call.identity))));
    }
    rest
}

/// Paints the name, the state and the detail. Returns them for a screen reader.
fn describe(ui: &Ui, rect: Rect, call: &CallView, time: &str, scene: ViewContext<'_>) -> String {
    let (t, side, who) = (theme::of(ui), LayoutDirection::of(ui), PersonId::new(&call.identity));
    let [status, detail] =
        [&call.status, &call.detail].map(|text| text.as_ref().map(|text| scene.words.text(text)));
    let write = |x, y, style, ink, text: &str, room| {
        x + line(ui, side.at(rect, x, y), Anchor::Start, style, ink, text, room).width()
    };
    let (state, room) = (status.as_deref().unwrap_or(time), rect.width());
    // Only the name is shortened, or a long one could push the digits out.
    let digits = scene.chat_digits(&call.name, &who);
    let tail = digits.map_or_else(|| state.to_owned(), |digits| format!("{digits} {state}"));
    let taken = galley(ui, Typography::Body, t.soft, &tail, room * 0.75, 1).size().x;
    let y = if detail.is_some() { 20.0 } else { HEIGHT / 2.0 };
    let x = GAP + write(0.0, y, Typography::Strong, t.text, &call.name, room - taken - GAP);
    let ink = if call.state == CallState::Reconnecting { t.warn } else { t.soft };
    write(x, y, Typography::Body, ink, &tail, room - x + 1.0);
    if let Some(detail) = &detail {
        icon(ui, side.at(rect, 6.0, 38.0), 12.0, detail_icon(call), t.soft);
        write(17.0, 38.0, Typography::Small, t.soft, detail, room - 17.0);
    }
    let status = status.unwrap_or_else(|| scene.words.tr("view-call-in-progress").into_owned());
    let parts = [scene.names.disambiguate(&call.name, &who), status].into_iter().chain(detail);
    Vec::from_iter(parts).join(", ")
}

fn detail_icon(call: &CallView) -> Icon {
    let id = call.detail.as_ref().map_or("", |detail| &detail.id);
    match (call.state, call.route) {
        _ if id.ends_with("-muted") || id.ends_with("-no-microphone") => Icon::MicOff,
        (CallState::Ended, _) => Icon::Info,
        (CallState::Calling | CallState::Reconnecting, _) | (_, None) => Icon::CircleDashed,
        (_, Some(CallRoute::Local)) => Icon::Wifi,
        (_, Some(CallRoute::Direct)) => Icon::Zap,
        (_, Some(CallRoute::Relay)) => Icon::Cloud,
        _ => Icon::Waypoints,
    }
}

/// Renders the buttons at the end of `row`, and returns the width that they take.
fn controls(
    ui: &Ui,
    row: Rect,
    call: &CallView,
    scene: ViewContext<'_>,
    memory: &mut BarState,
    out: &mut Vec<Action>,
) -> f32 {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), scene.words);
    let (who, plain) = (PersonId::new(&call.identity), (raised_fill(ui), t.text));
    let is_over = call.state == CallState::Ended;
    let mut all = Vec::new();
    // Each has its key, its icon, its text, its colours and its action.
    if is_over {
        if call.result.is_none_or(|result| result.outcome != CallOutcome::Answered) {
            all.push(("again", Icon::Phone, "call-again", plain, CallAction::Place(who.clone())));
        }
        // A click that was meant for "End" must not call again.
        all.push(("end", Icon::X, "close", plain, CallAction::Dismiss));
    } else {
        if call.offers_direct {
            all.push(("direct", Icon::Zap, "direct-title", plain, CallAction::AskDirect(true)));
        }
        all.push(match call.muted {
            true => {
                ("mute", Icon::MicOff, "call-unmute", (t.text, t.page), CallAction::Mute(false))
            }
            false => ("mute", Icon::Mic, "call-mute", plain, CallAction::Mute(true)),
        });
        all.push(("end", Icon::PhoneOff, "call-end", (t.bad, t.page), CallAction::HangUp));
    }
    // So that muting moves no button.
    let full_width = |key, id| {
        let ids = if key == "mute" { ["call-mute", "call-unmute"] } else { [id, id] };
        ids.map(|id| Button::width(ui, &words.tr(id))).into_iter().fold(0.0, f32::max)
    };
    let has_menu = scene.state.own_call().is_some() && !is_over;
    let menu_width = if has_menu { BUTTON_HEIGHT + 4.0 } else { 0.0 };
    let total = |widths: &[f32]| menu_width + widths.iter().map(|one| one + GAP).sum::<f32>();
    let mut widths = Vec::from_iter(all.iter().map(|(key, _, id, ..)| full_width(*key, *id)));
    let text_width = if is_over { 1.5 * TEXT_WIDTH_MIN } else { TEXT_WIDTH_MIN };
    for index in 0..widths.len() {
        if row.width() - total(&widths) < text_width {
            widths[index] = BUTTON_HEIGHT;
        }
    }
    let taken = total(&widths);
    let mut x = row.width() - taken + GAP;
    if has_menu {
        let name = words.tr("call-devices");
        let button = icon_button(ui, side.start(row, x + 18.0), Icon::Headphones, &name);
        button.widget_info(|| WidgetInfo::selected(Role::Button, true, memory.menu, &name));
        if button.clicked() {
            memory.menu = !memory.menu;
            out.extend(memory.menu.then_some(Action::Call(CallAction::ListDevices)));
        }
        memory.menu = memory.menu && device_menu(ui, button.rect, scene, out);
        x += menu_width;
    }
    for ((key, glyph, id, (fill, ink), action), width) in all.into_iter().zip(widths) {
        let button = Button { key, glyph, text: &words.tr(id), fill, ink };
        let response = button.show(ui, side.between(row, x, x + width), Sense::click());
        x += width + GAP;
        if if is_over { is_first_click(&response) } else { response.clicked() } {
            // The question is in the chat.
            out.extend((key == "direct").then(|| Action::Navigate(Page::Chat(who.clone()))));
            out.push(Action::Call(action));
        }
    }
    taken
}

/// Renders the choice of the microphone and the speaker. Returns true if it stays open.
fn device_menu(ui: &Ui, from: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) -> bool {
    let (prefs, devices, words) = (&scene.state.prefs, &scene.state.calls.devices, scene.words);
    let mut chosen = None;
    let mut section = |ui: &mut Ui, title, glyph, all: &[(String, String)], field: DeviceField| {
        let (title, mut changed) = (words.tr(title), prefs.clone());
        let (rect, _) = ui.allocate_exact_size([ui.available_width(), 28.0].into(), Sense::hover());
        let (at, soft) = (LayoutDirection::of(ui).start(rect, 12.0), theme::of(ui).soft);
        widgets::line_label(ui, at, Anchor::Start, Typography::Label, soft, &title, rect.width());
        // The system's default replaces a device that is unplugged.
        let stored = field(&mut changed).clone();
        let current = if all.iter().any(|(id, _)| *id == stored) { &*stored } else { "" };
        let default = [(String::new(), words.tr("call-default-device").into_owned())];
        for (id, name) in default.iter().chain(all) {
            let lead = MenuIcon::Icon(if id == current { Icon::Check } else { glyph });
            if menu_row(ui, lead, name, "", id == current).clicked() {
                field(&mut changed).clone_from(id);
                chosen = Some(Box::new(changed.clone()));
            }
        }
    };
    let close = widgets::menu(ui, "call devices", from, |ui| {
        section(ui, "call-microphone", Icon::Mic, &devices.microphones, |it| &mut it.microphone);
        widgets::menu_separator(ui);
        section(ui, "call-speaker", Icon::Volume, &devices.speakers, |it| &mut it.speaker);
    });
    let is_open = !close && chosen.is_none();
    out.extend(chosen.map(|prefs| Action::Platform(PlatformCommand::Prefs(prefs))));
    is_open
}

/// Selects the preference for one kind of device.
type DeviceField = fn(&mut Prefs) -> &mut String;
