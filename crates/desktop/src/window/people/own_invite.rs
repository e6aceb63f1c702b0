//! The half of "Add contact" with the user's invite: its QR code, its line and its button.

use std::time::Duration;

use eframe::egui::{Align, Layout, Rect, Ui, UiBuilder, vec2};
use tortalk_node::control::protocol::{InviteReach, InviteView, TorState};

use super::parts::{allocate_row, link, links, paragraph};
use super::qr_view::QrView;
use super::tor_consent::{Purpose, TorQuestion};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, R_CONTROL, Typography};
use crate::design::widgets::{self, ButtonKind, MenuIcon, button, dialog, galley, menu_row};
use crate::state::{Action, Dialog, Page, PersonId, PlatformCommand};
use crate::tr;
use crate::window::{ViewContext, open_relay_settings, route_text};

/// The height of everything above and below the QR code, with the dialog's and window's margins.
const AROUND_CODE: f32 = 280.0;
/// Smaller codes are hard for phones to scan.
const CODE_MIN: f32 = 190.0;
/// The seconds for which the button says "Copied".
const COPIED_S: f64 = 2.0;
/// The room for the symbol before the line.
const SYMBOL: f32 = 24.0;

#[derive(Default)]
pub(super) struct OwnPane {
    code: QrView,
    /// True if the QR code fills the window, for scanning from a distance.
    is_large: bool,
    has_menu: bool,
    shows_details: bool,
    copied_at: Option<f64>,
    /// The time of the newest contact request in the last frame.
    known_until: Option<u64>,
}

impl OwnPane {
    /// Renders the enlarged code in place of the dialog. Returns false if it is not enlarged.
    pub(super) fn show_large(&mut self, ui: &Ui, scene: ViewContext<'_>) -> bool {
        let Some(invite) = scene.state.own_invite().filter(|_| self.is_large) else { return false };
        let name = scene.words.tr("people-code-name");
        let side = ui.ctx().content_rect().size().min_elem() - 80.0;
        self.is_large =
            !dialog(ui, &name, side + 48.0, |ui| self.code.show(ui, &invite.link, side, &name));
        true
    }

    /// Opens the request for which the user waits with a Tor invite on the screen.
    pub(super) fn follow_request(
        &mut self,
        scene: ViewContext<'_>,
        is_idle: bool,
        out: &mut Vec<Action>,
    ) {
        let requests = scene.state.requests.iter().filter(|request| request.from == "invite");
        let newest = requests.max_by_key(|request| request.stored_at);
        let known = self.known_until.replace(newest.map_or(0, |request| request.stored_at));
        let is_waiting = scene.state.own_invite().is_some_and(|one| one.tor_invite.is_some());
        if let Some((request, known)) = newest.zip(known)
            && request.stored_at > known
            && is_idle
            && is_waiting
        {
            let page = Page::Request(PersonId::new(&request.identity));
            out.extend([Action::CloseDialog, Action::Navigate(page)]);
        }
    }

    pub(super) fn show(
        &mut self,
        ui: &mut Ui,
        scene: ViewContext<'_>,
        tor: &mut TorQuestion,
        out: &mut Vec<Action>,
    ) {
        let invite = scene.state.own_invite();
        let text = invite.map_or("", |invite| &invite.link);
        // Keep the button below the code visible in a short window.
        let least = CODE_MIN / ui.ctx().zoom_factor().max(1.0);
        let room = ui.ctx().content_rect().height() - AROUND_CODE;
        let side = room.clamp(least, least.max(ui.available_width()));
        let name = if text.is_empty() { "people-code-wait" } else { "people-code-larger" };
        let row = vec2(ui.available_width(), side);
        ui.allocate_ui_with_layout(row, Layout::top_down(Align::Center), |ui| {
            self.is_large |= self.code.button(ui, text, side, &scene.words.tr(name)).clicked();
        });
        ui.add_space(12.0);
        // The line changes by itself, and must not move the focus or a click to another widget.
        ui.push_id("reach", |ui| match invite {
            Some(invite) => self.reach(ui, invite, scene, tor, out),
            None => _ = allocate_row(ui, Typography::Body.line_height()),
        });
        ui.add_space(12.0);
        let row = allocate_row(ui, 36.0);
        let place = UiBuilder::new().scope_id(ui.scope_id().with("share")).max_rect(row);
        let mut row_ui = ui.new_child(place.layout(LayoutDirection::of(ui).column()));
        if invite.is_none() {
            row_ui.disable();
        }
        self.copy_button(&mut row_ui, text, row.width() - 44.0, scene, out);
        let at = LayoutDirection::of(ui).end(row, 18.0);
        let more = Rect::from_center_size(at, vec2(36.0, 36.0));
        row_ui.painter().rect_filled(more, R_CONTROL, theme::of(ui).field);
        let name = scene.words.tr("people-code-more");
        self.has_menu ^= widgets::icon_button(&row_ui, at, Icon::Ellipsis, &name).clicked();
        if let Some(invite) = invite.filter(|_| self.has_menu) {
            let before = out.len();
            let close = widgets::menu(ui, &name, more, |ui| menu(ui, invite, scene, tor, out));
            self.has_menu = !close && out.len() == before && !tor.is_open();
        }
    }

    /// Renders the line that says where the invite works, and its remedy or its details.
    fn reach(
        &mut self,
        ui: &mut Ui,
        invite: &InviteView,
        scene: ViewContext<'_>,
        tor: &mut TorQuestion,
        out: &mut Vec<Action>,
    ) {
        let tr = |id| scene.words.tr(id);
        let trouble =
            route_text::tor_trouble(scene).filter(|_| invite.reach == InviteReach::TorStarting);
        let details = [
            invite.tor_invite.is_some().then_some("routes-invite-means"),
            (invite.link != invite.address).then_some("view-web-link-means"),
        ];
        let has_details = details.iter().any(Option::is_some) && !self.shows_details;
        let offers =
            [(invite.can_reach_further, "routes-further"), (has_details, "side-safety-details")];
        let offers = Vec::from_iter(offers.into_iter().filter(|(is, _)| *is).map(|(_, id)| id));
        let labels = Vec::from_iter(offers.iter().map(|id| scene.words.tr(id)));
        let labels = Vec::from_iter(labels.iter().map(|label| &**label));
        match status_line(ui, invite, &line(invite, scene), &labels).map(|index| offers[index]) {
            Some("routes-further") if scene.state.can_add_tor() => tor.ask(Purpose::Invite),
            Some("routes-further") => open_relay_settings(ui, out),
            Some(_) => self.shows_details = true,
            None => {}
        }
        for id in details.into_iter().flatten().filter(|_| self.shows_details) {
            ui.add_space(8.0);
            paragraph(ui, Typography::Small, true, &tr(id), 0.0);
        }
        if let Some(trouble) = trouble {
            ui.add_space(8.0);
            widgets::label(ui, Typography::Small, theme::of(ui).warn, &trouble);
            if links(ui, Typography::Body, &[&tr("routes-blocked")]).is_some() {
                tor.ask_for_bridges();
            }
        }
    }

    fn copy_button(
        &mut self,
        ui: &mut Ui,
        text: &str,
        width: f32,
        scene: ViewContext<'_>,
        out: &mut Vec<Action>,
    ) {
        let now = ui.input(|input| input.time);
        let left = self.copied_at.map(|at| at + COPIED_S - now).filter(|left| *left > 0.0);
        let (glyph, id) = left.map_or((Icon::Copy, "people-code-copy"), |left| {
            ui.ctx().request_repaint_after(Duration::from_secs_f64(left));
            (Icon::Check, "people-code-copied")
        });
        if button(ui, ButtonKind::Primary, Some(glyph), &scene.words.tr(id), Some(width)).clicked()
        {
            self.copied_at = Some(now);
            out.push(Action::Platform(PlatformCommand::Copy(text.to_owned())));
        }
    }
}

/// Returns the engine's line, with Tor's progress while it starts.
fn line(invite: &InviteView, scene: ViewContext<'_>) -> String {
    let (line, tor) = (scene.words.text(&invite.line), &scene.state.safety.tor);
    let is_starting = invite.reach == InviteReach::TorStarting && tor.state == TorState::Starting;
    match tor.percent.filter(|_| is_starting) {
        Some(percent) => {
            tr!(scene.words, "routes-progress", line = &line, percent = u64::from(percent))
        }
        None => line,
    }
}

/// Renders the line with its symbol. The links stand at its end if there is one and it fits, and
/// otherwise below. Returns the index of the clicked one.
fn status_line(ui: &mut Ui, invite: &InviteView, text: &str, offers: &[&str]) -> Option<usize> {
    let (t, side, width) = (theme::of(ui), LayoutDirection::of(ui), ui.available_width());
    let (glyph, ink) = match invite.reach {
        InviteReach::Far => (Icon::Globe, t.good),
        InviteReach::TorStarting => (Icon::CircleDashed, t.soft),
        InviteReach::Nearby => (Icon::Wifi, t.soft),
        InviteReach::RelayDown => (Icon::CloudOff, t.warn),
        InviteReach::Nowhere => (Icon::TriangleAlert, t.warn),
        _ => (Icon::Info, t.soft),
    };
    let size = |text, room| galley(ui, Typography::Body, t.text, text, room, usize::MAX).size();
    let words = size(text, width - SYMBOL);
    let beside = <[_; 1]>::try_from(offers).ok().map(|[only]| (only, size(only, width).x));
    let beside = beside.filter(|(_, needed)| SYMBOL + words.x + 12.0 + needed <= width);
    let row = allocate_row(ui, words.y);
    icon(ui, side.at(row, 8.0, 10.0), 16.0, glyph, ink);
    widgets::wrapped_label(ui, side.between(row, SYMBOL, width), Typography::Body, t.text, text);
    match beside {
        Some((only, needed)) => {
            link(ui, side.between(row, width - needed, width), Typography::Body, only).then_some(0)
        }
        None => links(ui, Typography::Body, offers),
    }
}

fn menu(
    ui: &mut Ui,
    invite: &InviteView,
    scene: ViewContext<'_>,
    tor: &mut TorQuestion,
    out: &mut Vec<Action>,
) {
    let row = |ui: &mut Ui, glyph, id| {
        menu_row(ui, MenuIcon::Icon(glyph), &scene.words.tr(id), "", false).clicked()
    };
    let link = || invite.link.clone();
    let exports = [
        (Icon::Image, "people-code-as-picture", PlatformCommand::CopyCode(link())),
        (Icon::Download, "people-code-save", PlatformCommand::SaveCode(link())),
        (Icon::Printer, "people-code-on-paper", PlatformCommand::PrintCode(link())),
    ];
    for (glyph, id, command) in exports {
        out.extend(row(ui, glyph, id).then_some(Action::Platform(command)));
    }
    // This is the way around the trust that a web link needs.
    if invite.link != invite.address && row(ui, Icon::Copy, "people-code-copy-plain") {
        out.push(Action::Platform(PlatformCommand::Copy(invite.address.clone())));
    }
    widgets::menu_separator(ui);
    let offers_tor = scene.state.can_add_tor() && !invite.can_reach_further;
    if offers_tor && row(ui, Icon::Globe, "routes-add-tor") {
        tor.ask(Purpose::Invite);
    }
    if row(ui, Icon::RefreshCw, "people-code-replace") {
        out.push(Action::OpenDialog(Dialog::RenewInvite));
    }
}
