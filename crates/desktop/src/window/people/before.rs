//! The screens shown until a profile is open.

use eframe::egui::{Rect, Sense, Ui, vec2};
use tortalk_node::profile::{Count, Salvaged};
use zeroize::{Zeroize as _, Zeroizing};

use super::parts::{buttons, column, name_fault, says};
use crate::look::{
    Side,
    icons::{self, Icon},
    theme::{self, Type},
    widgets::{Field, Kind, button, entered, group, icon_button, label, mix, row_button},
};
use crate::say;
use crate::state::{Action, Known, Machine, Secret, Stage};
use crate::window::Scene;

const WIDTH: f32 = 360.0;

/// The input on these screens.
#[derive(Default)]
pub(super) struct Memory {
    name: String,
    passphrase: Zeroizing<String>,
    shown: bool,
    /// True once the user has tried to submit the name.
    tried: bool,
}

/// Renders the screen for the current stage.
pub(super) fn show(
    ui: &mut Ui,
    rect: Rect,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    // Keep the logo at a fixed position in every stage, so that nothing jumps.
    let top = (rect.height() / 2.0 - 250.0).max(24.0);
    let stage = &scene.state.stage;
    if !matches!(stage, Stage::Locked { .. }) {
        memory.passphrase.zeroize();
    }
    column(ui, rect, WIDTH, top, |ui| {
        sign(ui);
        match stage {
            Stage::Looking | Stage::Open => {}
            Stage::Opening => says(ui, Type::Body, true, &scene.words.say("people-opening"), 0.0),
            Stage::Choosing(known) => choose(ui, known, scene, out),
            Stage::Welcome { busy, trouble } => {
                let trouble = trouble.as_ref().map(|text| text.localize(scene.words));
                welcome(ui, *busy, trouble.as_deref(), scene, memory, out);
            }
            Stage::Locked { busy, wrong } => locked(ui, *busy, *wrong, scene, memory, out),
            Stage::Damaged { busy, found } => damaged(ui, *busy, found, scene, out),
            Stage::Broken(line) => broken(ui, &line.localize(scene.words), scene, out),
        }
    });
}

fn sign(ui: &mut Ui) {
    let t = theme::of(ui);
    let (rect, _) = ui.allocate_exact_size(vec2(88.0, 72.0), Sense::hover());
    icons::sign(ui, rect.center(), 88.0, t.accent_fill, mix(t.page, t.accent_fill, 0.22));
    ui.add_space(24.0);
}

/// Renders the first-start screen: one field and one button.
fn welcome(
    ui: &mut Ui,
    busy: bool,
    trouble: Option<&str>,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let say = |id| scene.words.say(id);
    says(ui, Type::Title, false, &say("people-start-title"), 8.0);
    says(ui, Type::Body, true, &say("people-start-text"), 28.0);
    let fault = name_fault(&memory.name);
    let empty = memory.name.trim().is_empty();
    let fault = fault.or_else(|| (memory.tried && empty).then_some("people-start-empty"));
    let fault = fault.map(say);
    let name = say("people-start-name");
    let error = fault.as_deref().or(trouble);
    let field = in_column(ui, |ui| Field::new(&mut memory.name, &name).error(error).show(ui));
    if ui.memory(|all| all.focused().is_none()) {
        field.request_focus();
    }
    ui.add_space(12.0);
    let go = say(if busy { "people-start-busy" } else { "people-start-go" });
    let pressed = ui
        .add_enabled_ui(!busy, |ui| button(ui, Kind::Main, None, &go, Some(ui.available_width())));
    if !busy && (pressed.inner.clicked() || entered(ui, &field)) {
        memory.tried = true;
        if !empty && name_fault(&memory.name).is_none() {
            out.push(Action::Begin(memory.name.trim().to_owned()));
        } else {
            field.request_focus();
        }
    }
}

fn choose(ui: &mut Ui, known: &[Known], scene: Scene<'_>, out: &mut Vec<Action>) {
    says(ui, Type::Title, false, &scene.words.say("people-choose-title"), 8.0);
    says(ui, Type::Body, true, &scene.words.say("people-choose-text"), 28.0);
    in_column(ui, |ui| {
        group(ui, "", |ui| {
            for profile in known {
                let row = ui.push_id(&profile.dir, |ui| row_button(ui, &profile.name, "")).inner;
                if ui.memory(|all| all.focused().is_none()) {
                    row.request_focus();
                }
                if row.clicked() {
                    out.push(Action::Choose(profile.dir.clone()));
                }
            }
        });
    });
}

fn locked(
    ui: &mut Ui,
    busy: bool,
    wrong: bool,
    scene: Scene<'_>,
    memory: &mut Memory,
    out: &mut Vec<Action>,
) {
    let say = |id| scene.words.say(id);
    says(ui, Type::Title, false, &say("people-lock-title"), 8.0);
    says(ui, Type::Body, true, &say("people-lock-text"), 28.0);
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 40.0), Sense::hover());
    let name = say("people-lock-field");
    let wrong = wrong && !busy && memory.passphrase.is_empty();
    let wrong = wrong.then(|| say("people-lock-wrong"));
    let field = Field::new(&mut memory.passphrase, &name).room(32.0).error(wrong.as_deref());
    let field = if memory.shown { field.secret() } else { field.password() }.place(ui, rect);
    if ui.memory(|all| all.focused().is_none()) {
        field.request_focus();
    }
    let (glyph, eye) = if memory.shown {
        (Icon::EyeOff, "people-lock-hide")
    } else {
        (Icon::Eye, "people-lock-show")
    };
    let place = Side::of(ui).end(rect, 22.0);
    // Use a fixed id: the label changes, and the button must keep the focus.
    if ui.push_id("eye", |ui| icon_button(ui, place, glyph, &say(eye))).inner.clicked() {
        memory.shown = !memory.shown;
    }
    if let Some(wrong) = &wrong {
        ui.add_space(4.0);
        let t = theme::of(ui);
        in_column(ui, |ui| label(ui, Type::Small, t.bad, wrong));
    }
    ui.add_space(12.0);
    let go = say(if busy { "people-lock-busy" } else { "people-lock-go" });
    let pressed = ui
        .add_enabled_ui(!busy, |ui| button(ui, Kind::Main, None, &go, Some(ui.available_width())));
    let asked = pressed.inner.clicked() || entered(ui, &field);
    if !busy && asked && !memory.passphrase.is_empty() {
        memory.shown = false;
        out.push(Action::Unlock(Secret::new(std::mem::take(&mut memory.passphrase))));
    }
}

/// Shows what can be salvaged and what is lost before anything is changed.
fn damaged(ui: &mut Ui, busy: bool, found: &Salvaged, scene: Scene<'_>, out: &mut Vec<Action>) {
    let say = |id| scene.words.say(id);
    says(ui, Type::Title, false, &say("people-damaged-title"), 8.0);
    says(ui, Type::Body, true, &say("people-damaged-text"), 16.0);
    let numbers = |count: Count| {
        let lost = count.lost.map_or_else(|| "?".to_owned(), |lost| lost.to_string());
        (count.saved.to_string(), lost)
    };
    let (saved, lost) = numbers(found.contacts);
    let contacts = say!(scene.words, "people-damaged-contacts", saved = &saved, lost = &lost);
    let (saved, lost) = numbers(found.messages);
    let messages = say!(scene.words, "people-damaged-messages", saved = &saved, lost = &lost);
    says(ui, Type::Body, false, &contacts, 4.0);
    says(ui, Type::Body, false, &messages, 16.0);
    says(ui, Type::Body, true, &say("people-damaged-after"), 28.0);
    let go = say(if busy { "people-damaged-busy" } else { "people-damaged-go" });
    let pressed = ui.add_enabled_ui(!busy, |ui| buttons(ui, &[(Kind::Main, None, &*go)]));
    if !busy && pressed.inner.is_some() {
        out.push(Action::Repair);
    }
    ui.add_space(24.0);
    says(ui, Type::Body, true, &say("people-damaged-backup"), 12.0);
    let folder = scene.state.folder.clone().unwrap_or_default();
    let (show, again) = (say("people-broken-folder"), say("people-broken-again"));
    let all =
        [(Kind::Quiet, Some(Icon::Folder), &*show), (Kind::Quiet, Some(Icon::RotateCcw), &*again)];
    match buttons(ui, &all) {
        Some(0) => out.push(Action::Machine(Machine::Show(folder))),
        Some(_) => out.push(Action::Choose(folder)),
        None => {}
    }
}

fn broken(ui: &mut Ui, line: &str, scene: Scene<'_>, out: &mut Vec<Action>) {
    let say = |id| scene.words.say(id);
    says(ui, Type::Title, false, &say("people-broken-title"), 8.0);
    says(ui, Type::Body, false, line, 28.0);
    // With an empty path, the backend retries the profile that it was opening.
    let tried = scene.state.folder.clone().unwrap_or_default();
    let (again, copy, folder) =
        (say("people-broken-again"), say("people-broken-copy"), say("people-broken-folder"));
    let mut all =
        vec![(Kind::Main, Some(Icon::RotateCcw), &*again), (Kind::Quiet, Some(Icon::Copy), &*copy)];
    if !tried.as_os_str().is_empty() {
        all.push((Kind::Quiet, Some(Icon::Folder), &*folder));
    }
    for (at, one) in all.into_iter().enumerate() {
        if at > 0 {
            ui.add_space(8.0);
        }
        if buttons(ui, &[one]).is_none() {
            continue;
        }
        out.push(match at {
            0 => Action::Choose(tried.clone()),
            1 => Action::Machine(Machine::Copy(line.to_owned())),
            _ => Action::Machine(Machine::Show(tried.clone())),
        });
    }
}

/// Renders start-aligned content inside a centred column.
fn in_column<R>(ui: &mut Ui, content: impl FnOnce(&mut Ui) -> R) -> R {
    let column = Side::of(ui).column();
    ui.allocate_ui_with_layout(vec2(ui.available_width(), 0.0), column, content).inner
}
