//! The "Add contact" dialog: shows the user's invite and accepts another user's.

use eframe::egui::{
    Align, Event, Layout, Rect, Response, Sense, Stroke, Ui, UiBuilder, pos2, vec2,
};
use tortalk_node::control::protocol::{RelaySetting, Way, WayTo};
use tortalk_node::{RelayUrl, Scheme};

use super::dropped;
use super::far_away::FarAwayState;
use super::parts::{buttons, inline_notice, name_error_id, paragraph};
use super::paste::{self, InviteOwner, ParsedInvite, Pasted};
use super::qr_view::{CameraPreview, QrView};
use crate::design::{
    LayoutDirection,
    icons::Icon,
    theme::{self, Typography},
    widgets::{
        ButtonKind, Field, button, close_button, dialog, dialog_title, enter_pressed,
        is_stray_click, label, segmented_control,
    },
};
use crate::state::{
    Action, CameraState, NoticeKind, NoticeScope, Page, Person, PersonId, PlatformCommand,
};
use crate::tr;
use crate::window::ViewContext;
use crate::window::file_input::may_be_files;

/// Maximum size of the greeting in a contact request.
const GREETING_BYTES_MAX: usize = 1_024;
/// Height of everything above and below the QR code, including dialog and window margins.
const AROUND_CODE: f32 = 326.0;
/// Height of the offer of a Tor invite, or of the longer texts about one.
const FAR_AWAY_HEIGHT: f32 = 64.0;
/// The height of the button for a web link, with its explanation.
const WEB_LINK_HEIGHT: f32 = 110.0;
/// Minimum side of the QR code. Smaller ones are hard for phones to scan.
const CODE_MIN: f32 = 190.0;
/// Seconds for which the button shows "copied".
const COPIED_S: f64 = 2.0;

/// The dialog's input and what was parsed from it.
#[derive(Default)]
pub(super) struct AddDialogState {
    invite: String,
    name: String,
    greeting: String,
    /// The contact for whose pending request `greeting` is being written.
    pending: Option<PersonId>,
    /// The value of `invite` from which `pasted` was parsed.
    parsed_from: String,
    pasted: Option<Pasted>,
    /// The last invite taken from an image, the camera or a link.
    scanned: Option<String>,
    /// An invite from a link that waits, because the user is writing to another person.
    offered: Option<String>,
    /// True if a scan was active in the last frame.
    was_scanning: bool,
    /// The visible half, in a window too small for both.
    half: Half,
    /// The half that the user last interacted with.
    last_used: Half,
    submitted: bool,
    copied_at: Option<f64>,
    code: QrView,
    /// True if the QR code fills the window, for scanning from a distance.
    large: bool,
    preview: CameraPreview,
    has_focused: bool,
    far: FarAwayState,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Half {
    #[default]
    Mine,
    Theirs,
}

impl AddDialogState {
    /// Starts over with another invite, discarding the name and greeting typed for the previous
    /// one.
    fn set_invite(&mut self, invite: String) {
        (self.invite, self.offered) = (invite, None);
        self.name.clear();
        self.greeting.clear();
        self.submitted = false;
        self.half = Half::Theirs;
    }

    /// Takes an invite that came from outside, unless that would discard what the user has typed.
    fn offer_invite(&mut self, invite: String) {
        let has_text = !(self.submitted || self.name.is_empty() && self.greeting.is_empty());
        match (&self.pasted, paste::find(&invite)) {
            (Some(Pasted::Invite(shown)), Pasted::Invite(new)) if has_text => {
                if shown.who == new.who {
                    self.invite = invite;
                } else {
                    self.offered = Some(invite);
                }
            }
            _ if has_text => self.offered = Some(invite),
            _ => self.set_invite(invite),
        }
    }

    fn sync_scan(&mut self, scene: ViewContext<'_>) {
        let scan = &scene.state.scan;
        if scan.invite != self.scanned {
            self.scanned.clone_from(&scan.invite);
            scan.invite.clone().into_iter().for_each(|invite| self.offer_invite(invite));
        }
        let scans = scan.busy || scan.found_nothing || scan.camera != CameraState::Off;
        if scans && !self.was_scanning {
            (self.half, self.last_used) = (Half::Theirs, Half::Theirs);
        }
        self.was_scanning = scans;
        if scene.state.notice.is_some() {
            self.submitted = false;
        }
        if self.pasted.is_none() || self.parsed_from != self.invite {
            self.parsed_from.clone_from(&self.invite);
            self.pasted = Some(paste::find(&self.invite));
        }
    }
}

/// Renders the dialog.
pub(super) fn show(
    ui: &Ui,
    scene: ViewContext<'_>,
    memory: &mut AddDialogState,
    out: &mut Vec<Action>,
) {
    memory.sync_scan(scene);
    memory.far.follow_request(scene, memory.invite.is_empty(), out);
    let before = out.len();
    if memory.far.ask(ui, scene, out) {
        // The form is usable again if the question is dismissed.
        memory.submitted = out[before..].iter().any(|action| !matches!(action, Action::Routes(_)));
        return;
    }
    if memory.large {
        large(ui, scene, memory);
        return;
    }
    let title = scene.words.tr("people-add-title");
    let two = ui.ctx().content_rect().width() >= 720.0;
    let close = dialog(ui, &title, if two { 720.0 } else { 400.0 }, |ui| {
        dialog_title(ui, &title, 20.0);
        if two {
            halves(ui, scene, memory, out);
        } else {
            tabs(ui, scene, memory);
            match memory.half {
                Half::Mine => {
                    own_invite_pane(ui, scene, memory, out);
                    ui.add_space(8.0);
                    let reach = scene.words.tr(own_invite_reach(scene));
                    paragraph(ui, Typography::Small, true, &reach, 0.0);
                }
                Half::Theirs => enter_invite_pane(ui, scene, memory, out),
            }
        }
        if close_button(ui, &scene.words.tr("close")) {
            out.push(Action::CloseDialog);
        }
    });
    let has_text = !memory.invite.is_empty() || !memory.greeting.is_empty();
    if close && !is_stray_click(ui, has_text) {
        out.push(Action::CloseDialog);
    }
}

fn large(ui: &Ui, scene: ViewContext<'_>, memory: &mut AddDialogState) {
    let name = scene.words.tr("people-code-name");
    let side = ui.ctx().content_rect().size().min_elem() - 80.0;
    let invite = scene.state.shown_invite();
    let close = dialog(ui, &name, side + 48.0, |ui| memory.code.show(ui, invite, side, &name));
    memory.large = !close;
}

fn halves(ui: &mut Ui, scene: ViewContext<'_>, memory: &mut AddDialogState, out: &mut Vec<Action>) {
    let side = LayoutDirection::of(ui);
    let all = Rect::from_min_size(
        pos2(ui.max_rect().left(), ui.cursor().top()),
        vec2(ui.available_width(), 0.0),
    );
    let half = (all.width() - 48.0) / 2.0;
    let column = Layout::top_down(side.align());
    let part = |ui: &mut Ui, from, content: &mut dyn FnMut(&mut Ui)| {
        let rect = side.between(all, from, from + half);
        let shown = ui.scope_builder(UiBuilder::new().max_rect(rect).layout(column), |ui| {
            ui.set_width(half);
            content(ui);
        });
        shown.response.rect.bottom()
    };
    let heading = |ui: &mut Ui, id, text| {
        paragraph(ui, Typography::Heading, false, &scene.words.tr(id), 0.0);
        paragraph(ui, Typography::Body, true, &scene.words.tr(text), 16.0);
    };
    let one = part(ui, 0.0, &mut |ui| {
        heading(ui, "people-add-mine", own_invite_reach(scene));
        own_invite_pane(ui, scene, memory, out);
    });
    let other = part(ui, half + 48.0, &mut |ui| {
        heading(ui, "people-add-theirs", "people-add-theirs-text");
        enter_invite_pane(ui, scene, memory, out);
    });
    let middle = side.start(all, half + 24.0).x;
    let line = Stroke::new(1.0, theme::of(ui).line);
    ui.painter().vline(middle, all.top()..=one.max(other), line);
}

/// Returns the id of the text that says who can use the user's invite.
fn own_invite_reach(scene: ViewContext<'_>) -> &'static str {
    let state = scene.state;
    if state.routes.shown_invite().is_some() {
        return "routes-invite-means";
    }
    let is_forbidden = !state.me.invite_is_lan_only && has_only_forbidden_relays(scene);
    let is_local = !state.me.invite_is_lan_only && state.has_only_loopback_relays();
    if !(state.me.invite_is_lan_only || is_forbidden || is_local) {
        match (state.are_relays_down(), has_only_plain_relays(scene)) {
            (true, _) => "people-add-mine-down",
            (false, true) => "people-add-mine-plain",
            (false, false) => "people-add-mine-text",
        }
    } else if state.is_visible_to_strangers() {
        "people-add-mine-near"
    } else if is_forbidden {
        "people-add-mine-forbidden"
    } else if is_local {
        "people-add-mine-local"
    } else {
        "people-add-mine-hidden"
    }
}

/// True if Safety allows no connection to any of the user's relays.
fn has_only_forbidden_relays(scene: ViewContext<'_>) -> bool {
    let safety = &scene.state.safety;
    let mut relays = safety.ways.iter().filter(|line| line.what == WayTo::Relay).peekable();
    safety.on && relays.peek().is_some() && relays.all(|line| line.way == Way::None)
}

/// True if each of the user's relays lacks TLS, which other users' nodes require by default.
fn has_only_plain_relays(scene: ViewContext<'_>) -> bool {
    let is_plain = |relay: &RelaySetting| {
        let url = relay.url.parse::<RelayUrl>();
        url.is_ok_and(|url| url.scheme == Scheme::Http && !url.is_loopback_or_onion())
    };
    let relays = scene.state.settings.as_ref().map_or(&[][..], |settings| &settings.relays);
    !relays.is_empty() && relays.iter().all(is_plain)
}

fn tabs(ui: &mut Ui, scene: ViewContext<'_>, memory: &mut AddDialogState) {
    let (mine, theirs) = (scene.words.tr("people-add-mine"), scene.words.tr("people-add-theirs"));
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 32.0), Sense::hover());
    let chosen = usize::from(memory.half == Half::Theirs);
    match segmented_control(ui, LayoutDirection::of(ui).end(rect, 0.0), &[&mine, &theirs], chosen) {
        Some(0) => memory.half = Half::Mine,
        Some(_) => memory.half = Half::Theirs,
        None => {}
    }
    ui.add_space(16.0);
}

/// Renders the user's invite as a QR code, with copy and export buttons.
fn own_invite_pane(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    memory: &mut AddDialogState,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    let invite = scene.state.shown_invite();
    let before = out.len();
    // Keep the buttons below the code visible in a short window.
    let offer = if scene.state.routes.is_available() { FAR_AWAY_HEIGHT } else { 0.0 };
    let web_link = scene.state.shown_web_link();
    let offer = offer + if web_link.is_some() { WEB_LINK_HEIGHT } else { 0.0 };
    let high = ui.ctx().content_rect().height() - AROUND_CODE - offer;
    let least = CODE_MIN / ui.ctx().zoom_factor().max(1.0);
    let side = high.clamp(least, least.max(ui.available_width()));
    let name = if invite.is_empty() { "people-code-wait" } else { "people-code-larger" };
    let row = vec2(ui.available_width(), side);
    ui.allocate_ui_with_layout(row, Layout::top_down(Align::Center), |ui| {
        memory.large |= memory.code.button(ui, invite, side, &tr(name)).clicked();
    });
    ui.add_space(16.0);
    let now = ui.input(|input| input.time);
    let copied = memory.copied_at.is_some_and(|at| now - at < COPIED_S);
    if let Some(at) = memory.copied_at.filter(|_| copied) {
        let left = std::time::Duration::from_secs_f64((at + COPIED_S - now).max(0.0));
        ui.ctx().request_repaint_after(left);
    }
    let found = matches!(memory.pasted, Some(Pasted::Invite(_) | Pasted::Group(_)));
    let kind = if found { ButtonKind::Secondary } else { ButtonKind::Primary };
    let glyph = if copied { Icon::Check } else { Icon::Copy };
    let copy = tr(if copied { "people-code-copied" } else { "people-code-copy" });
    let (picture, save, print) =
        (tr("people-code-copy-picture"), tr("people-code-save"), tr("people-code-print"));
    ui.add_enabled_ui(!invite.is_empty(), |ui| {
        let text = || invite.to_owned();
        match buttons(ui, &[(kind, Some(glyph), &copy), (ButtonKind::Secondary, None, &picture)]) {
            Some(0) => {
                memory.copied_at = Some(now);
                out.push(Action::Platform(PlatformCommand::Copy(text())));
            }
            Some(_) => out.push(Action::Platform(PlatformCommand::CopyCode(text()))),
            None => {}
        }
        ui.add_space(8.0);
        match buttons(
            ui,
            &[(ButtonKind::Secondary, None, &save), (ButtonKind::Secondary, None, &print)],
        ) {
            Some(0) => out.push(Action::Platform(PlatformCommand::SaveCode(text()))),
            Some(_) => out.push(Action::Platform(PlatformCommand::PrintCode(text()))),
            None => {}
        }
    });
    if let Some(link) = web_link {
        ui.add_space(8.0);
        if buttons(ui, &[(ButtonKind::Secondary, None, &tr("view-web-link-copy"))]).is_some() {
            memory.copied_at = Some(now);
            out.push(Action::Platform(PlatformCommand::Copy(link)));
        }
        ui.add_space(4.0);
        paragraph(ui, Typography::Small, true, &tr("view-web-link-means"), 0.0);
    }
    let had_acted = out.len() > before;
    memory.far.own_invite(ui, scene, out);
    if had_acted || scene.state.routes.shown_invite().is_none() && out.len() > before {
        memory.last_used = Half::Mine;
    }
    notice(ui, Half::Mine, scene, memory);
}

/// Renders the half for another user's invite, pasted or scanned.
fn enter_invite_pane(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    memory: &mut AddDialogState,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    let before = out.len();
    let fault = match memory.pasted {
        // An invite typed by hand is incomplete until the end.
        Some(Pasted::Invalid(id)) if memory.invite.trim().len() > 5 => Some(tr(id)),
        _ => None,
    };
    let name = tr("people-add-invite");
    let field = Field::new(&mut memory.invite, &name)
        .hint("mesh:…")
        .rows(3, 4)
        .enter_submits()
        .error(fault.as_deref())
        .show(ui);
    if !memory.has_focused {
        field.request_focus();
        memory.has_focused = true;
    }
    let is_picture = |event: &Event| match event {
        Event::Paste(text) => may_be_files(text),
        event => matches!(event, Event::PasteImage(_)),
    };
    if ui.input(|input| input.events.iter().any(is_picture)) {
        out.push(Action::Platform(PlatformCommand::ReadClipboard));
    }
    notice(ui, Half::Theirs, scene, memory);
    if let Some(invite) = memory.offered.clone() {
        ui.add_space(8.0);
        if wide_button(ui, Icon::ClipboardPaste, &tr("people-add-offered")) {
            memory.set_invite(invite);
        }
    }
    if let Some(invite) = dropped::show(ui, scene, &memory.invite) {
        memory.set_invite(invite);
    }
    if let Some(Pasted::Invite(found)) = memory.pasted.clone() {
        ui.add_space(8.0);
        let enter = enter_pressed(ui, &field);
        // Undo must not bring back what was written to another person.
        ui.push_id(&found.who, |ui| invite_form(ui, &found, enter, scene, memory, out));
        let is_usable =
            !matches!(found.owner(scene.state), InviteOwner::Me | InviteOwner::Revoked(_));
        if is_usable && memory.far.their_invite(ui, &found, scene, out) {
            memory.half = Half::Mine;
        }
    } else if let Some(Pasted::Group(name)) = &memory.pasted {
        super::group_link::show(ui, scene, (name, &memory.invite), out);
    } else {
        ui.add_space(12.0);
        scan(ui, scene, memory, out);
    }
    if out.len() > before {
        memory.last_used = Half::Theirs;
    }
}

/// Shows the result of the last action, in the half where it was taken.
fn notice(ui: &mut Ui, half: Half, scene: ViewContext<'_>, memory: &AddDialogState) {
    let notice = scene.state.notice.as_ref().filter(|notice| notice.scope == NoticeScope::Dialog);
    if let Some(notice) = notice.filter(|_| memory.last_used == half) {
        ui.add_space(12.0);
        inline_notice(ui, notice.tone, &notice.line.localize(scene.words));
    }
}

/// Renders the alternatives to pasting text.
fn scan(ui: &mut Ui, scene: ViewContext<'_>, memory: &mut AddDialogState, out: &mut Vec<Action>) {
    let t = theme::of(ui);
    let tr = |id| scene.words.tr(id);
    let scan = &scene.state.scan;
    let machine = |out: &mut Vec<Action>, machine| out.push(Action::Platform(machine));
    if let CameraState::On(seen) = &scan.camera {
        let (name, wait) = (tr("people-add-camera-name"), tr("people-add-camera-wait"));
        memory.preview.show(ui, seen.as_ref(), &name, &wait);
        ui.add_space(8.0);
        paragraph(ui, Typography::Small, true, &tr("people-add-camera-text"), 8.0);
        if wide_button(ui, Icon::Camera, &tr("people-add-camera-stop")) {
            machine(out, PlatformCommand::Camera(false));
        }
        return;
    }
    if scene.state.host.has_camera {
        if wide_button(ui, Icon::Camera, &tr("people-add-camera")) {
            machine(out, PlatformCommand::Camera(true));
        }
        ui.add_space(8.0);
    }
    if wide_button(ui, Icon::Image, &tr("people-add-picture")) {
        machine(out, PlatformCommand::OpenPicture);
    }
    ui.add_space(8.0);
    if wide_button(ui, Icon::ClipboardPaste, &tr("people-add-clipboard")) {
        machine(out, PlatformCommand::ReadClipboard);
    }
    ui.add_space(12.0);
    if scan.busy {
        label(ui, Typography::Small, t.soft, &tr("people-add-reading"));
    } else if scan.found_nothing {
        inline_notice(ui, NoticeKind::Problem, &tr("people-add-nothing"));
    } else {
        if !scene.state.host.drop_unsupported {
            label(ui, Typography::Small, t.soft, &tr("people-add-drop-hint"));
        }
        if !scene.state.nearby.is_empty() {
            ui.add_space(4.0);
            label(ui, Typography::Small, t.soft, &tr("people-near-text"));
        }
    }
}

fn wide_button(ui: &mut Ui, glyph: Icon, words: &str) -> bool {
    let width = ui.available_width();
    button(ui, ButtonKind::Secondary, Some(glyph), words, Some(width)).clicked()
}

/// Renders the form for a recognised invite.
fn invite_form(
    ui: &mut Ui,
    found: &ParsedInvite,
    entered_above: bool,
    scene: ViewContext<'_>,
    memory: &mut AddDialogState,
    out: &mut Vec<Action>,
) {
    let t = theme::of(ui);
    let tr = |id| scene.words.tr(id);
    let whose = found.owner(scene.state);
    let is = match whose {
        InviteOwner::Me => tr("people-add-found-mine").into_owned(),
        InviteOwner::Contact(name) if is_pending(found, scene) => {
            tr!(scene.words, "people-add-found-added", name = name)
        }
        InviteOwner::Contact(name) => tr!(scene.words, "people-add-found-friend", name = name),
        InviteOwner::Revoked(name) => tr!(scene.words, "view-key-revoked", name = name),
        InviteOwner::Blocked => tr("people-add-found-blocked").into_owned(),
        InviteOwner::Stranger if found.near_only => tr("people-add-found-near").into_owned(),
        InviteOwner::Stranger if !found.has_relay && found.expires_at.is_some() => {
            tr(if found.is_open(scene.now) { "routes-found" } else { "routes-found-expired" })
                .into_owned()
        }
        InviteOwner::Stranger if !found.has_relay => tr("people-add-found-local").into_owned(),
        InviteOwner::Stranger => tr("people-add-found").into_owned(),
    };
    let is_unusable = matches!(whose, InviteOwner::Me | InviteOwner::Revoked(_));
    let color = if is_unusable { t.warn } else { t.text };
    label(ui, Typography::Body, color, &is);
    ui.add_space(12.0);
    if matches!(whose, InviteOwner::Contact(_)) {
        reconnect_form(ui, found, entered_above, scene, memory, out);
        return;
    }
    if is_unusable {
        return;
    }
    let name_fault = name_error_id(&memory.name).map(tr);
    let (name, hint) = (tr("people-add-name"), tr("people-add-name-hint"));
    let field = Field::new(&mut memory.name, &name).hint(&hint).error(name_fault.as_deref());
    let name_field = field.show(ui);
    ui.add_space(8.0);
    let (words_field, long) = greeting_field(ui, scene, &mut memory.greeting);
    ui.add_space(12.0);
    let can = name_fault.is_none() && !long && !memory.submitted;
    let pressed = ui.add_enabled_ui(can, |ui| {
        buttons(ui, &[(ButtonKind::Primary, Some(Icon::Hand), &tr("people-add-go"))]).is_some()
    });
    ui.add_space(8.0);
    label(ui, Typography::Small, t.soft, &tr("people-add-learn"));
    relay_hint(ui, found, scene);
    let enter = entered_above || enter_pressed(ui, &name_field) || enter_pressed(ui, &words_field);
    if can && (pressed.inner || enter) {
        memory.submitted = true;
        let request = Action::Add {
            invite: found.text.clone(),
            name: memory.name.trim().to_owned(),
            text: memory.greeting.trim().to_owned(),
        };
        memory.far.submit(request, found, scene, out);
    }
}

/// True if the user has added the invite's owner, whose acceptance has not arrived.
fn is_pending(found: &ParsedInvite, scene: ViewContext<'_>) -> bool {
    scene.state.person(&found.who).is_some_and(|person| !scene.state.has_accepted(person))
}

/// Renders the choice between opening a contact's chat and sending them another request. The
/// request is the default while an earlier one is pending.
fn reconnect_form(
    ui: &mut Ui,
    found: &ParsedInvite,
    entered_above: bool,
    scene: ViewContext<'_>,
    memory: &mut AddDialogState,
    out: &mut Vec<Action>,
) {
    let person = scene.state.person(&found.who);
    // Only a greeting replaces a request that the contact may have ignored (REQ-02).
    let is_pending = is_pending(found, scene);
    let before = std::mem::replace(&mut memory.pending, is_pending.then(|| found.who.clone()));
    let kind = |is_default| if is_default { ButtonKind::Primary } else { ButtonKind::Secondary };
    let open = scene.words.tr("contact-open-chat");
    let opens =
        buttons(ui, &[(kind(!is_pending), None, &open)]).is_some() || entered_above && !is_pending;
    ui.add_space(8.0);
    // The field also goes if they have accepted meanwhile.
    let loses_field = (opens || !is_pending) && before.as_ref() == Some(&found.who);
    if loses_field && !memory.submitted {
        let greeting = std::mem::take(&mut memory.greeting);
        let draft = [scene.state.notes.draft(&found.who), &greeting].join("\n");
        let keep = Action::Draft(found.who.clone(), draft.trim_start_matches('\n').to_owned());
        out.extend((!greeting.is_empty()).then_some(keep));
    }
    if opens {
        out.extend([Action::CloseDialog, Action::Navigate(Page::Chat(found.who.clone()))]);
    }
    let (mut is_entered, mut is_long) = (false, false);
    if is_pending {
        let (field, long) = greeting_field(ui, scene, &mut memory.greeting);
        (is_entered, is_long) = (entered_above || enter_pressed(ui, &field), long);
        ui.add_space(8.0);
    }
    let name = scene.words.tr("people-add-reconnect");
    let can = !is_long && !memory.submitted;
    let button = |ui: &mut Ui| buttons(ui, &[(kind(is_pending), None, &name)]).is_some();
    if (ui.add_enabled_ui(can, button).inner || is_entered) && can {
        memory.submitted = true;
        let text = if is_pending { memory.greeting.trim() } else { "" }.to_owned();
        memory.far.submit(
            Action::Reconnect { invite: found.text.clone(), text },
            found,
            scene,
            out,
        );
    }
    ui.add_space(8.0);
    let id = if is_pending && !person.is_some_and(Person::is_unasked) {
        "people-add-reconnect-pending"
    } else {
        "people-add-reconnect-text"
    };
    label(ui, Typography::Small, theme::of(ui).soft, &scene.words.tr(id));
    relay_hint(ui, found, scene);
}

/// Renders the field for a request's greeting. Also returns true if the greeting is too long.
fn greeting_field(ui: &mut Ui, scene: ViewContext<'_>, text: &mut String) -> (Response, bool) {
    let tr = |id| scene.words.tr(id);
    let is_long = text.trim().len() > GREETING_BYTES_MAX;
    let error = is_long.then(|| tr("people-add-words-long"));
    let (name, hint) = (tr("people-add-words"), tr("people-add-words-hint"));
    let field = Field::new(text, &name).hint(&hint).rows(2, 5).enter_submits();
    (field.error(error.as_deref()).show(ui), is_long)
}

/// Says beforehand that the invite's relay needs Tor, or that the node will adopt it (REQ-29).
fn relay_hint(ui: &mut Ui, found: &ParsedInvite, scene: ViewContext<'_>) {
    let state = scene.state;
    // Adding a user who has already added us sends no request, and so adopts nothing.
    let has_added_us = state.requests.iter().any(|one| one.identity == found.who.as_str())
        || state.nearby.get(&found.who).is_some_and(|near| near.wants_contact);
    let hint = if found.needs_tor
        && !state.safety.on
        && !state.has_onion_relay()
        && !state.routes.line.tor.is_given()
    {
        Some("people-add-relay-onion")
    } else {
        let adopts = found.has_relay && state.relays().is_empty() && !has_added_us;
        adopts.then_some("people-add-relay")
    };
    if let Some(id) = hint {
        ui.add_space(4.0);
        label(ui, Typography::Small, theme::of(ui).soft, &scene.words.tr(id));
    }
}
