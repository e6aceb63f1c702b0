//! Pages for non-contacts: contact requests and nearby users. Their names are self-chosen, so each
//! is shown in quotes.

use eframe::egui::{Rect, Role, Sense, Ui, WidgetInfo, vec2};
use tortalk_node::control::protocol::RequestedLine;

use super::contact::confirm_dialog;
use super::parts::{buttons, column, digits, header, inline_notice, paragraph};
use super::portrait::Portrait;
use crate::design::{
    LayoutDirection,
    icons::{Icon, icon},
    theme::{self, R_CARD, Typography},
    widgets::{
        AvatarSeed, ButtonKind, Field, avatar, enter_pressed, galley, label, online_dot, paint,
    },
};
use crate::i18n::time_format;
use crate::state::{Action, Dialog, NoticeScope, Person, PersonId};
use crate::tr;
use crate::window::ViewContext;
use crate::window::chat_view;

const WIDTH: f32 = 420.0;
/// Maximum size of the greeting in a contact request.
pub(super) const GREETING_BYTES_MAX: usize = 1_024;

/// The state of the hello page. Its text is the draft for that person, so it survives a restart,
/// and moves to the chat if their own request comes first.
#[derive(Default)]
pub(super) struct HelloState {
    to: Option<PersonId>,
    /// True if the field has had the focus since the page was opened.
    has_focused: bool,
}

impl HelloState {
    /// Records that another page is open.
    pub(super) const fn leave(&mut self) {
        self.has_focused = false;
    }
}

/// Renders an incoming contact request.
pub(super) fn request(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    // No name in the header: a stranger must never look like a contact.
    let below = header(ui, rect, &scene.words.tr("people-request-head"), scene, out);
    let asks = scene.state.requests.iter().find(|asks| asks.identity == who.as_str());
    column(ui, below, WIDTH, top(below), |ui| match asks {
        Some(asks) => request_details(ui, who, asks, scene, out),
        None if is_blocked(who, scene) => blocked(ui, who, scene, out),
        None => unavailable(ui, "people-request-gone", "people-request-gone-text", scene),
    });
}

/// Renders the page for saying hello to a nearby user.
pub(super) fn hello(
    ui: &mut Ui,
    rect: Rect,
    who: &PersonId,
    scene: ViewContext<'_>,
    memory: &mut HelloState,
    out: &mut Vec<Action>,
) {
    if memory.to.as_ref() != Some(who) {
        (memory.to, memory.has_focused) = (Some(who.clone()), false);
    }
    let has_added_us = scene.state.nearby.get(who).is_some_and(|near| near.wants_contact);
    let head = if has_added_us { "side-nearby" } else { "people-request-head" };
    let below = header(ui, rect, &scene.words.tr(head), scene, out);
    column(ui, below, WIDTH, top(below), |ui| {
        if is_blocked(who, scene) {
            return blocked(ui, who, scene, out);
        }
        let Some(near) = scene.state.nearby.get(who) else {
            // The field takes the focus again when they return.
            memory.leave();
            match scene.state.reason_for_hiding() {
                Some(reason) => unavailable(ui, "people-hello-hidden", reason, scene),
                None => unavailable(ui, "people-hello-gone", "people-hello-gone-text", scene),
            }
            return;
        };
        let name = near.name.trim();
        stranger_avatar(ui, who, name, true);
        let title = match (near.wants_contact, name.is_empty()) {
            (false, false) => tr!(scene.words, "people-hello-title", name = name),
            (false, true) => scene.words.tr("people-hello-title-nameless").into_owned(),
            (true, false) => tr!(scene.words, "people-hello-wants", name = name),
            (true, true) => scene.words.tr("people-hello-wants-nameless").into_owned(),
        };
        paragraph(ui, Typography::Title, false, &title, 4.0);
        number(ui, who, scene);

        let careful = chat_view::notice_cards(ui, who, scene, out);
        if near.wants_contact {
            accept(ui, who, careful, scene, out);
        } else {
            greet(ui, who, careful, scene, memory, out);
        }
    });
}

/// Renders the confirmation for blocking a stranger.
pub(super) fn block(ui: &Ui, who: &PersonId, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let tr = |id| scene.words.tr(id).into_owned();
    let mut effects = vec![
        (Icon::MessageSquare, tr("people-request-blocked-text")),
        (Icon::BellOff, tr("people-block-told")),
    ];
    if scene.state.requests.iter().any(|request| request.identity == who.as_str()) {
        effects.push((Icon::Trash, tr("people-block-request")));
    }
    let (title, button) = (tr("people-block-stranger"), tr("people-request-block"));
    if confirm_dialog(ui, &title, &effects, (Icon::Ban, &button), scene, out) {
        out.push(Action::Block(who.clone()));
    }
}

fn is_blocked(who: &PersonId, scene: ViewContext<'_>) -> bool {
    scene.state.people.get(who).is_some_and(Person::is_blocked)
}

/// Renders the confirmation that a stranger is blocked, with a button that undoes it.
fn blocked(ui: &mut Ui, who: &PersonId, scene: ViewContext<'_>, out: &mut Vec<Action>) {
    let tr = |id| scene.words.tr(id);
    paragraph(ui, Typography::Title, false, &tr("people-request-blocked"), 8.0);
    paragraph(ui, Typography::Body, true, &tr("people-request-blocked-text"), 20.0);
    if buttons(ui, &[(ButtonKind::Secondary, None, &tr("people-request-unblock"))]).is_some() {
        out.push(Action::Unblock(who.clone()));
    }
}

fn request_details(
    ui: &mut Ui,
    who: &PersonId,
    asks: &RequestedLine,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    // The current name, which the warning checks and the contact gets, not the one in the request.
    let name = scene.state.name_of(who).trim();
    stranger_avatar(ui, who, name, scene.state.nearby.contains_key(who));
    let title = if name.is_empty() {
        tr("people-request-title-nameless").into_owned()
    } else {
        tr!(scene.words, "people-request-title", name = name)
    };
    paragraph(ui, Typography::Title, false, &title, 4.0);
    number(ui, who, scene);
    if asks.text.trim().is_empty() {
        paragraph(ui, Typography::Body, true, &tr("people-request-wordless"), 4.0);
    } else {
        bubble(ui, asks.text.trim());
    }
    paragraph(
        ui,
        Typography::Small,
        true,
        &time_format::full(scene.words, asks.stored_at, scene.now),
        16.0,
    );

    let careful = chat_view::notice_cards(ui, who, scene, out);
    problem(ui, scene);
    let (accept, ignore, block) =
        (tr("people-request-accept"), tr("people-request-ignore"), tr("people-request-block"));
    let first = if careful { ButtonKind::Secondary } else { ButtonKind::Primary };
    let all = [
        (first, None, &*accept),
        (ButtonKind::Secondary, None, &*ignore),
        (ButtonKind::Danger, None, &*block),
    ];
    match buttons(ui, &all) {
        Some(0) => out.extend(once_warned(who, scene, Action::Accept(who.clone()))),
        Some(1) => out.push(Action::Ignore(who.clone())),
        Some(_) => out.push(Action::OpenDialog(Dialog::Block(who.clone()))),
        None => {}
    }
    ui.add_space(16.0);
    paragraph(ui, Typography::Small, true, &tr("people-request-learn"), 0.0);
}

/// Renders the buttons for a peer who has already accepted us, which needs no greeting.
fn accept(
    ui: &mut Ui,
    who: &PersonId,
    careful: bool,
    scene: ViewContext<'_>,
    out: &mut Vec<Action>,
) {
    problem(ui, scene);
    let kind = if careful { ButtonKind::Secondary } else { ButtonKind::Primary };
    let (accept, block) = (scene.words.tr("side-add-back"), scene.words.tr("people-request-block"));
    match buttons(ui, &[(kind, None, &accept), (ButtonKind::Danger, None, &block)]) {
        Some(0) => out.extend(once_warned(who, scene, add(who, ""))),
        Some(_) => out.push(Action::OpenDialog(Dialog::Block(who.clone()))),
        None => {}
    }
    ui.add_space(16.0);
    paragraph(ui, Typography::Small, true, &scene.words.tr("people-hello-accept-learn"), 0.0);
}

fn greet(
    ui: &mut Ui,
    who: &PersonId,
    careful: bool,
    scene: ViewContext<'_>,
    memory: &mut HelloState,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    let mut greeting = scene.state.notes.draft(who).to_owned();
    let long = greeting.trim().len() > GREETING_BYTES_MAX;
    let fault = long.then(|| tr("people-add-words-long"));
    let (name, hint) = (tr("people-add-words"), tr("people-add-words-hint"));
    let column = LayoutDirection::of(ui).column();
    let width = ui.available_width();
    let field = ui.allocate_ui_with_layout(vec2(width, 0.0), column, |ui| {
        let field = Field::new(&mut greeting, &name).hint(&hint).rows(2, 6).enter_submits();
        field.error(fault.as_deref()).show(ui)
    });
    let field = field.inner;
    if greeting != scene.state.notes.draft(who) {
        out.push(Action::Draft(who.clone(), greeting.clone()));
    }
    if !memory.has_focused {
        field.request_focus();
        memory.has_focused = true;
    }
    ui.add_space(12.0);
    problem(ui, scene);
    let kind = if careful { ButtonKind::Secondary } else { ButtonKind::Primary };
    let go = tr("people-add-go");
    let pressed = ui.add_enabled_ui(!long, |ui| buttons(ui, &[(kind, Some(Icon::Hand), &go)]));
    if !long && (pressed.inner.is_some() || enter_pressed(ui, &field)) {
        out.extend(once_warned(who, scene, add(who, greeting.trim())));
    }
    ui.add_space(16.0);
    paragraph(ui, Typography::Small, true, &tr("people-hello-learn"), 0.0);
}

/// No one becomes a contact before the warnings about them are on the screen.
fn once_warned(who: &PersonId, scene: ViewContext<'_>, action: Action) -> Option<Action> {
    scene.state.view_of(who).map(|_| action)
}

/// A linked peer is added by the digits of its identity.
fn add(who: &PersonId, text: &str) -> Action {
    Action::Add { invite: who.as_str().to_owned(), name: String::new(), text: text.to_owned() }
}

fn stranger_avatar(ui: &mut Ui, who: &PersonId, name: &str, here: bool) {
    let low = ui.ctx().content_rect().height() < 560.0;
    let size = if low { 48.0 } else { 80.0 };
    let (rect, _) = ui.allocate_exact_size(vec2(size + 8.0, size + 8.0), Sense::hover());
    avatar(
        ui,
        rect.center(),
        size,
        &AvatarSeed { key: who.as_str().as_bytes(), name, ..AvatarSeed::default() },
    );
    if here {
        online_dot(ui, rect.center(), size, theme::of(ui).page);
    }
    ui.add_space(if low { 8.0 } else { 16.0 });
}

/// Renders the first digits of the identity, if the name does not tell the person from others.
fn number(ui: &mut Ui, who: &PersonId, scene: ViewContext<'_>) {
    if Portrait::of_stranger(scene, who).is_look_alike()
        || scene.state.name_of(who).trim().is_empty()
    {
        // The engine's digits are longer if a look-alike has the same first ones.
        let distinct = scene.state.strangers.get(who.as_str()).and_then(|face| face.digits.clone());
        let digits = distinct.unwrap_or_else(|| digits(who));
        let line = tr!(scene.words, "people-digits", digits = &digits);
        paragraph(ui, Typography::Small, true, &line, 4.0);
    }
    ui.add_space(16.0);
}

fn bubble(ui: &mut Ui, text: &str) {
    let t = theme::of(ui);
    let said = galley(ui, Typography::Body, t.text, text, ui.available_width() - 32.0, usize::MAX);
    let (rect, response) = ui.allocate_exact_size(said.size() + vec2(32.0, 24.0), Sense::hover());
    response.widget_info(|| WidgetInfo::labeled(Role::Label, true, text));
    ui.painter().rect_filled(rect, R_CARD, t.incoming);
    paint(ui, rect.min + vec2(16.0, 12.0), said);
    ui.add_space(8.0);
}

fn unavailable(ui: &mut Ui, title: &str, text: &str, scene: ViewContext<'_>) {
    let (rect, _) = ui.allocate_exact_size(vec2(48.0, 48.0), Sense::hover());
    icon(ui, rect.center(), 32.0, Icon::UserRound, theme::of(ui).soft);
    ui.add_space(12.0);
    paragraph(ui, Typography::Title, false, &scene.words.tr(title), 8.0);
    label(ui, Typography::Body, theme::of(ui).soft, &scene.words.tr(text));
}

fn problem(ui: &mut Ui, scene: ViewContext<'_>) {
    if let Some(notice) = scene.state.notice.as_ref().filter(|n| n.scope == NoticeScope::Page) {
        inline_notice(ui, notice.tone, &notice.line.localize(scene.words));
        ui.add_space(12.0);
    }
}

/// Returns the top margin, which is smaller in a short window.
fn top(rect: Rect) -> f32 {
    (rect.height() * 0.08).clamp(16.0, 56.0)
}
