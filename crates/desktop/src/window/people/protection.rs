//! The choice of a passphrase, the system's key store or nothing: the second step of the first
//! start, and a dialog afterwards.

use eframe::egui::{Rect, Response, Role, Sense, Stroke, StrokeKind, Ui, WidgetInfo, pos2, vec2};
use tortalk_node::control::protocol::DeviceRole;
use tortalk_node::recovery::Code;
use zeroize::Zeroizing;

use super::contact::notice;
use super::parts::{buttons, disc, paragraph};
use crate::design::LayoutDirection;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, Field, focus_by_default, galley, mix, paint};
use crate::state::{Action, ProtectionAction, ProtectionChoice, Secret};
use crate::window::ViewContext;
use crate::window::form::{
    Confirmation, FieldSequence, code_error_text, reveal_button, strength_meter,
};

/// The room for the icon before a card's text, and for the mark after it.
const ICON_ROOM: f32 = 68.0;
const MARK_ROOM: f32 = 40.0;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Passphrase,
    KeyStore,
    Nothing,
}

const CARDS: [(Kind, Icon, &str, &str); 3] = [
    (Kind::Passphrase, Icon::Lock, "settings-passphrase", "protect-passphrase-means"),
    (Kind::KeyStore, Icon::Key, "protect-key-store", "protect-key-store-means"),
    (Kind::Nothing, Icon::LockOpen, "protect-nothing", "protect-nothing-means"),
];

/// The input so far.
#[derive(Default)]
pub(super) struct ProtectionForm {
    /// The choice whose fields are shown.
    chosen: Option<Kind>,
    old: Zeroizing<String>,
    new: Zeroizing<String>,
    again: Confirmation,
    code: Zeroizing<String>,
    shown: bool,
    has_focused: bool,
}

/// The end of the choice.
pub(super) enum Outcome {
    /// The user has left it.
    Left,
    /// The current passphrase, and the new protection.
    Chosen(Option<Secret>, ProtectionChoice),
}

/// The profile's current protection. A first start has no profile.
#[derive(Clone, Copy, Default)]
pub(super) struct Current {
    kind: Option<Kind>,
    has_code: bool,
    /// True if the key store is not offered.
    omits_key_store: bool,
}

impl Current {
    /// The key store comes with a recovery sheet, which for a linked device would recover nothing.
    pub(super) const BEFORE_LINKING: Self =
        Self { kind: None, has_code: false, omits_key_store: true };
}

/// Renders the dialog for an open profile.
pub(super) fn dialog(
    ui: &Ui,
    scene: ViewContext<'_>,
    form: &mut ProtectionForm,
    out: &mut Vec<Action>,
) {
    let (state, title) = (scene.state, scene.words.tr("protect-title"));
    let kind = Some(match state.profile.passphrase {
        status if status.is_set => Kind::Passphrase,
        status if status.uses_key_store => Kind::KeyStore,
        _ => Kind::Nothing,
    });
    let has_code = state.status.as_ref().is_some_and(|status| status.recovery == Some(true));
    let omits_key_store = state.devices.role() != DeviceRole::Main;
    let (is_busy, mut outcome) = (state.is_reopening(), None);
    let closes = widgets::dialog(ui, &title, 440.0, |ui| {
        paragraph(ui, Typography::Title, false, &title, 16.0);
        notice(ui, scene);
        ui.add_enabled_ui(!is_busy, |ui| {
            outcome = show(ui, scene, Current { kind, has_code, omits_key_store }, form)
        });
    });
    match outcome {
        Some(Outcome::Chosen(old, new)) => {
            // Disabling the form takes the focus away.
            form.has_focused = false;
            out.push(Action::Protection(ProtectionAction::Change { old, new }));
        }
        Some(Outcome::Left) => out.push(Action::CloseDialog),
        None if closes && !is_busy && !widgets::is_stray_click(ui, form.chosen.is_some()) => {
            out.push(Action::CloseDialog);
        }
        None => {}
    }
}

/// Renders the three choices, or the fields that the chosen one needs.
pub(super) fn show(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    current: Current,
    form: &mut ProtectionForm,
) -> Option<Outcome> {
    if let Some(kind) = form.chosen {
        return fields(ui, scene, (kind, current), form);
    }
    let tr = |id| scene.words.tr(id);
    let mut clicked = None;
    for (kind, glyph, title, means) in CARDS {
        if kind == Kind::KeyStore && current.omits_key_store {
            continue;
        }
        let response = card(ui, glyph, (&tr(title), &tr(means)), current.kind == Some(kind));
        if kind == Kind::Passphrase && ui.is_visible() && ui.is_enabled() {
            focus_by_default(&response);
        }
        clicked = clicked.or_else(|| widgets::is_first_click(&response).then_some(kind));
        ui.add_space(8.0);
    }
    ui.add_space(8.0);
    let leave = tr(if current.kind.is_some() { "cancel" } else { "back" });
    if buttons(ui, &[(ButtonKind::Secondary, None, &leave)]).is_some() {
        return Some(Outcome::Left);
    }
    match (clicked?, current.kind) {
        (Kind::Nothing, Some(Kind::Nothing)) => Some(Outcome::Left),
        (Kind::Nothing, None) => Some(Outcome::Chosen(None, ProtectionChoice::Nothing)),
        (Kind::KeyStore, None | Some(Kind::Nothing)) if !current.has_code => {
            Some(Outcome::Chosen(None, ProtectionChoice::KeyStore(None)))
        }
        (kind, _) => {
            form.chosen = Some(kind);
            None
        }
    }
}

fn fields(
    ui: &mut Ui,
    scene: ViewContext<'_>,
    (kind, current): (Kind, Current),
    form: &mut ProtectionForm,
) -> Option<Outcome> {
    let tr = |id| scene.words.tr(id);
    let needs_old = current.kind == Some(Kind::Passphrase);
    let needs_code = kind == Kind::KeyStore && current.has_code;
    let (text, does, style) = match kind {
        Kind::Passphrase => {
            ("settings-passphrase-lost", "settings-passphrase-set-now", ButtonKind::Primary)
        }
        Kind::KeyStore if needs_code => {
            ("protect-code-text", "protect-key-store-now", ButtonKind::Primary)
        }
        Kind::KeyStore => ("protect-key-store-means", "protect-key-store-now", ButtonKind::Primary),
        Kind::Nothing => ("protect-nothing-means", "protect-nothing-now", ButtonKind::Danger),
    };
    paragraph(ui, Typography::Body, true, &tr(text), 16.0);
    let is_ready = ui.is_enabled() && ui.is_visible();
    let mut sequence =
        FieldSequence::new(!std::mem::replace(&mut form.has_focused, is_ready), false);
    let mut field = |ui: &mut Ui, text: &mut String, id, (shown, wrong): (bool, Option<&str>)| {
        let name = tr(id);
        let field = Field::new(text, &name).error(wrong);
        let response = if shown { field.secret() } else { field.password() }.show(ui);
        sequence.add(ui, &response, text.is_empty());
        ui.add_space(8.0);
        (response, sequence.enter)
    };
    super::startup::in_column(ui, |ui| {
        if needs_old {
            field(ui, &mut form.old, "settings-passphrase-old", (form.shown, None));
        }
        if needs_code {
            let wrong = Code::find(&form.code).err();
            let wrong = wrong.and_then(|error| code_error_text(scene.words, &error));
            field(ui, &mut form.code, "settings-recovery-code", (true, wrong.as_deref()));
            paragraph(ui, Typography::Small, true, &tr("protect-code-lost"), 8.0);
        }
        if kind == Kind::Passphrase {
            field(ui, &mut form.new, "settings-passphrase-new", (form.shown, None));
            let differs = form.again.differs_from(&form.new);
            let differs = differs.then(|| tr("settings-passphrase-differs"));
            let (text, how) = (&mut form.again.text, (form.shown, differs.as_deref()));
            let (again, enter) = field(ui, text, "settings-passphrase-again", how);
            form.again.track(ui, &again, enter);
            strength_meter(ui, scene.words, &form.new);
        }
    });
    let is_complete = (!needs_old || !form.old.is_empty())
        && (!needs_code || Code::find(&form.code).is_ok())
        && (kind != Kind::Passphrase || !form.new.is_empty() && form.new == form.again.text);
    ui.add_space(4.0);
    let pressed = ui.add_enabled_ui(is_complete, |ui| buttons(ui, &[(style, None, &tr(does))]));
    ui.add_space(8.0);
    let (glyph, reveal) = reveal_button(form.shown);
    let (back, reveal) = (tr("back"), tr(reveal));
    let mut others = vec![(ButtonKind::Secondary, None, &*back)];
    if needs_old || kind == Kind::Passphrase {
        others.push((ButtonKind::Secondary, Some(glyph), &reveal));
    }
    match buttons(ui, &others) {
        Some(0) => *form = ProtectionForm::default(),
        Some(_) => form.shown = !form.shown,
        None => {}
    }
    if !(pressed.inner.is_some() || sequence.enter && is_complete && is_ready) {
        return None;
    }
    let secret = |text: &str| Secret::new(text.to_owned());
    let new = match kind {
        Kind::Passphrase => ProtectionChoice::Passphrase(secret(&form.new)),
        Kind::KeyStore => ProtectionChoice::KeyStore(needs_code.then(|| secret(&form.code))),
        Kind::Nothing => ProtectionChoice::Nothing,
    };
    Some(Outcome::Chosen(needs_old.then(|| secret(&form.old)), new))
}

/// Renders one choice as a large button.
pub(super) fn card(
    ui: &mut Ui,
    glyph: Icon,
    (title, means): (&str, &str),
    is_current: bool,
) -> Response {
    let (t, side, width) = (theme::of(ui), LayoutDirection::of(ui), ui.available_width());
    let room = width - ICON_ROOM - MARK_ROOM;
    let lines = [
        galley(ui, Typography::Strong, t.text, title, room, usize::MAX),
        galley(ui, Typography::Small, t.soft, means, room, usize::MAX),
    ];
    let height: f32 = lines.iter().map(|line| line.size().y).sum();
    let size = vec2(width, (height + 28.0).max(76.0));
    let (rect, response): (Rect, _) = ui.allocate_exact_size(size, Sense::click());
    let name = format!("{title}. {means}");
    response.widget_info(|| WidgetInfo::selected(Role::Button, ui.is_enabled(), is_current, &name));
    let fill = mix(t.sidebar, t.hover, widgets::hover(ui, &response));
    ui.painter().rect(rect, theme::R_ROW, fill, Stroke::new(1.0, t.line), StrokeKind::Inside);
    disc(ui, side.start(rect, 34.0), 40.0, glyph);
    let mut y = rect.center().y - height / 2.0;
    for line in lines {
        let left = side.between(rect, ICON_ROOM, ICON_ROOM + line.size().x).left();
        y = paint(ui, pos2(left, y), line).bottom();
    }
    if is_current {
        widgets::check_mark(ui, side.end(rect, 24.0), true);
    } else {
        icon(ui, side.end(rect, 24.0), 16.0, Icon::ChevronForward, t.soft);
    }
    widgets::focus_ring(ui, &response, rect, theme::R_ROW);
    if response.gained_focus() {
        response.scroll_to_me(None);
    }
    response
}
