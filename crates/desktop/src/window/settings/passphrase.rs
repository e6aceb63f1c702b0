//! Setting, changing and removing the passphrase.

use eframe::egui::{Ui, vec2};
use zeroize::Zeroizing;

use super::controls::{button_row, group_content};
use crate::window::commands::Command;

use super::{SettingId, SettingsContext};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, Field, row};
use crate::state::{Action, Dialog, Secret};
use crate::window::form::{Confirmation, FieldSequence, reveal_button, strength_meter};

/// The form while it is open.
#[derive(Default)]
pub(super) struct PassphraseForm {
    old: Zeroizing<String>,
    new: Zeroizing<String>,
    again: Confirmation,
    /// True if the passphrases are shown in plain text.
    shown: bool,
    /// True if the form removes the passphrase.
    removes: bool,
    /// True once the first field has had the focus. Disabling the form takes it away again.
    has_focused: bool,
    /// True once the form was submitted.
    submitted: bool,
    cancelled: bool,
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let state = desk.scene.state;
    let tr = |id| desk.scene.words.tr(id);
    let title = tr(SettingId::Passphrase.title());
    if state.node.is_shared {
        row(ui, &title, &tr("settings-passphrase-other"), 0.0);
        return;
    }
    let set = state.profile.passphrase.is_set;
    let (means, does) = if set {
        ("settings-passphrase-is-set", "settings-passphrase-change")
    } else if state.profile.passphrase.uses_key_store {
        ("protect-passphrase-unset", "settings-passphrase-set")
    } else {
        ("settings-passphrase-not-set", "settings-passphrase-set")
    };
    let copies = &state.profile.replaced;
    let id = match (copies.len(), state.profile.unprotected.len()) {
        (1, 0) => "settings-passphrase-old-copy",
        (1, _) => "settings-passphrase-copy",
        _ => "settings-passphrase-copies",
    };
    let means = if set && !copies.is_empty() {
        let folders: Vec<_> = copies.iter().map(|copy| copy.display().to_string()).collect();
        desk.scene.words.format(id, &[("folder", (&folders.join(", ")).into())])
    } else {
        tr(means).into_owned()
    };
    if button_row(ui, &title, &means, &tr(does)) {
        let open = desk.memory.passphrase.take();
        desk.memory.passphrase = open.is_none().then(PassphraseForm::default);
    }
    let Some(mut form) = desk.memory.passphrase.take() else { return };
    let busy = state.profile.passphrase.is_changing;
    let wrong = desk.error_for(SettingId::Passphrase);
    if form.submitted && !busy && wrong.is_none() {
        // The change succeeded: close the form.
        return;
    }
    let mut done = false;
    group_content(ui, |ui| {
        ui.add_enabled_ui(!state.is_reopening(), |ui| {
            done = form_fields(ui, desk, &mut form, set, wrong.as_deref())
        });
    });
    if done {
        let secret = |text: &String| Some(Secret::new(String::clone(text)));
        let old = if set { secret(&form.old) } else { None };
        let new = if form.removes { None } else { secret(&form.new) };
        form.submitted = true;
        desk.change(SettingId::Passphrase, Action::ChangePassphrase { old, new });
    }
    let is_closed = form.cancelled || (!busy && Command::Cancel.take(ui, state));
    desk.memory.passphrase = (!is_closed).then_some(form);
}

/// Renders the row that leads to the choice of a passphrase, the key store or nothing.
pub(super) fn key_store(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let (state, words) = (desk.scene.state, desk.scene.words);
    let (title, is_used) = (words.tr("protect-key-store"), state.profile.passphrase.uses_key_store);
    let means = if is_used { "protect-key-store-on" } else { "protect-key-store-means" };
    let mut means = words.tr(means).into_owned();
    for copy in state.profile.unprotected.iter().filter(|_| is_used) {
        let folder = copy.display().to_string();
        means =
            format!("{means}\n{}", crate::tr!(words, "doctor-unprotected-copy", folder = &folder));
    }
    if state.node.is_shared {
        row(ui, &title, &means, 0.0);
    } else if button_row(ui, &title, &means, &words.tr("protect-choose")) {
        desk.change(SettingId::KeyStore, Action::OpenDialog(Dialog::Protect));
    }
}

/// Renders the row that locks the app, if locking is possible.
pub(super) fn lock(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let tr = |id| desk.scene.words.tr(id);
    if desk.scene.state.can_lock()
        && button_row(
            ui,
            &tr("settings-lock"),
            &tr("settings-lock-means"),
            &tr("settings-lock-now"),
        )
    {
        desk.out.push(Action::Lock);
    }
}

/// Renders the fields. Returns true if the form was submitted.
fn form_fields(
    ui: &mut Ui,
    desk: &SettingsContext<'_, '_>,
    form: &mut PassphraseForm,
    set: bool,
    wrong: Option<&str>,
) -> bool {
    let t = theme::of(ui);
    let tr = |id| desk.scene.words.tr(id);
    let shown = form.shown;
    let fresh = !std::mem::replace(&mut form.has_focused, ui.is_enabled());
    let mut fields = FieldSequence::new(fresh, false);
    let mut field = |ui: &mut Ui, text: &mut String, name: &str, wrong: Option<&str>| {
        let field = Field::new(text, name).error(wrong);
        let response = if shown { field.secret() } else { field.password() }.show(ui);
        fields.add(ui, &response, text.is_empty());
        ui.add_space(8.0);
        response
    };
    if set {
        field(ui, &mut form.old, &tr("settings-passphrase-old"), wrong);
    }
    let mut ready = true;
    if !form.removes {
        let at_first = wrong.filter(|_| !set);
        field(ui, &mut form.new, &tr("settings-passphrase-new"), at_first);
        let differs = form.again.differs_from(&form.new).then(|| tr("settings-passphrase-differs"));
        let again =
            field(ui, &mut form.again.text, &tr("settings-passphrase-again"), differs.as_deref());
        form.again.track(ui, &again, fields.enter);
        ready = !form.new.is_empty() && form.new == form.again.text;
        strength_meter(ui, desk.scene.words, &form.new);
    }
    let risk =
        if form.removes { "settings-passphrase-removing" } else { "settings-passphrase-lost" };
    widgets::label(ui, Typography::Small, t.soft, &tr(risk));
    ui.add_space(12.0);
    let clicked = buttons(ui, desk, form, set, ready);
    clicked || (fields.enter && ready)
}

fn buttons(
    ui: &mut Ui,
    desk: &SettingsContext<'_, '_>,
    form: &mut PassphraseForm,
    set: bool,
    ready: bool,
) -> bool {
    let tr = |id| desk.scene.words.tr(id);
    let (kind, does) = match (form.removes, set) {
        (true, _) => (ButtonKind::Danger, "settings-passphrase-remove"),
        (false, true) => (ButtonKind::Primary, "settings-passphrase-change-now"),
        (false, false) => (ButtonKind::Primary, "settings-passphrase-set-now"),
    };
    let (mut clicked, was_removing) = (false, form.removes);
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing = vec2(8.0, 8.0);
        ui.add_enabled_ui(ready, |ui| {
            clicked = widgets::button(ui, kind, None, &tr(does), None).clicked();
        });
        let (glyph, id) = reveal_button(form.shown);
        if widgets::button(ui, ButtonKind::Secondary, Some(glyph), &tr(id), None).clicked() {
            form.shown = !form.shown;
        }
        if set {
            let id = if form.removes { "cancel" } else { "settings-passphrase-remove-it" };
            if widgets::button(ui, ButtonKind::Secondary, None, &tr(id), None).clicked() {
                (form.removes, form.has_focused) = (!form.removes, false);
            }
        }
        // While removing, the button above is this one's counterpart.
        if !was_removing {
            form.cancelled =
                widgets::button(ui, ButtonKind::Secondary, None, &tr("cancel"), None).clicked();
        }
    });
    clicked
}
