//! Recovery settings: the recovery code, and the forms for a lost device or stolen key.

use eframe::egui::{Ui, vec2};
use tortalk_node::control::protocol::DeviceRole;
use tortalk_node::invite::Invite;
use tortalk_node::recovery::Code;
use zeroize::Zeroizing;

use super::controls::{button_row, group_content};
use super::{SettingId, SettingsContext};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, ButtonKind, Field, group, row};
use crate::i18n::Translator;
use crate::state::{Action, RecoveryOp, Secret};
use crate::window::commands::Command;
use crate::window::form::{code_error_text, keep_focus};

/// Input copied from a recovery sheet, while the form is open.
#[derive(Default)]
pub(super) struct RecoveryForm {
    /// A secret too, because the whole sheet may be pasted here.
    address: Zeroizing<String>,
    code: Zeroizing<String>,
    /// True once the first field has had the focus. Disabling the form takes it away again.
    has_focused: bool,
    /// True once the form was submitted.
    submitted: bool,
    cancelled: bool,
}

pub(super) fn show(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>) {
    let state = desk.scene.state;
    // Older nodes do not report this.
    let Some(has_one) = state.status.as_ref().and_then(|status| status.recovery) else { return };
    let words = desk.scene.words;
    group(ui, &words.tr("settings-recovery-title"), |ui| {
        if state.node.is_shared {
            let title = words.tr(SettingId::Recovery.title());
            row(ui, &title, &words.tr("settings-recovery-other"), 0.0);
            return;
        }
        if state.devices.role() != DeviceRole::Main {
            let title = words.tr(SettingId::Recovery.title());
            row(ui, &title, &words.tr("view-device-main-only"), 0.0);
            return desk
                .show_setting(ui, SettingId::Lost, |ui, desk| form(ui, desk, SettingId::Lost));
        }
        desk.show_setting(ui, SettingId::Recovery, |ui, desk| recovery_code_row(ui, desk, has_one));
        desk.show_setting(ui, SettingId::Stolen, |ui, desk| {
            if has_one {
                form(ui, desk, SettingId::Stolen);
            } else {
                let title = words.tr(SettingId::Stolen.title());
                row(ui, &title, &words.tr("settings-stolen-none"), 0.0);
            }
        });
        desk.show_setting(ui, SettingId::Lost, |ui, desk| form(ui, desk, SettingId::Lost));
    });
}

/// Renders the row that shows whether a recovery code exists and creates one.
fn recovery_code_row(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, has_one: bool) {
    let (state, words) = (desk.scene.state, desk.scene.words);
    let (means, does) = if has_one {
        ("settings-recovery-there", "settings-recovery-another")
    } else {
        ("settings-recovery-none", "settings-recovery-make")
    };
    let title = words.tr(SettingId::Recovery.title());
    let mut means = words.tr(means).into_owned();
    if state.recovery.is_saving_code() {
        means = words.tr("files-saving").into_owned();
    } else if !has_one && !state.people.is_empty() {
        means = format!("{means}\n{}", words.tr("settings-recovery-earlier"));
    }
    let mut make = false;
    if button_row(ui, &title, &means, &words.tr(does)) {
        if has_one {
            desk.toggle_expanded(SettingId::Recovery);
        } else {
            make = true;
        }
    }
    if has_one && desk.is_expanded(SettingId::Recovery) {
        group_content(ui, |ui| {
            let means = words.tr("settings-recovery-another-means");
            widgets::label(ui, Typography::Small, theme::of(ui).warn, &means);
            ui.add_space(8.0);
            let does = words.tr("settings-recovery-another-now");
            make = widgets::button(ui, ButtonKind::Danger, None, &does, None).clicked();
        });
        if make {
            desk.toggle_expanded(SettingId::Recovery);
        }
    }
    if make && !state.recovery.busy && !state.is_reopening() {
        desk.change(SettingId::Recovery, Action::Recover(RecoveryOp::Make));
    }
}

/// Renders a row that expands to a form for the data on a recovery sheet.
fn form(ui: &mut Ui, desk: &mut SettingsContext<'_, '_>, part: SettingId) {
    let (state, words) = (desk.scene.state, desk.scene.words);
    let means =
        if part == SettingId::Lost { "settings-lost-means" } else { "settings-stolen-means" };
    let (title, does) = (words.tr(part.title()), words.tr("settings-recovery-begin"));
    if button_row(ui, &title, &words.tr(means), &does) {
        let open = desk.memory.recovery.take().filter(|(of, _)| *of == part);
        desk.memory.recovery = open.is_none().then(|| (part, RecoveryForm::default()));
    }
    let Some((_, mut form)) = desk.memory.recovery.take_if(|(of, _)| *of == part) else { return };
    let busy = state.recovery.busy;
    if form.submitted && !busy && desk.error_for(part).is_none() {
        // The operation succeeded: close the form.
        return;
    }
    let mut done = false;
    group_content(ui, |ui| {
        ui.add_enabled_ui(!busy && !state.is_reopening(), |ui| {
            done = form_fields(ui, words, part, &mut form)
        });
    });
    if done {
        let code = Secret::new(String::clone(&form.code));
        let what = if part == SettingId::Lost {
            RecoveryOp::Lost { address: String::clone(&form.address), code }
        } else {
            let greeting = words.tr("settings-stolen-greeting").into_owned();
            RecoveryOp::Stolen { code, greeting }
        };
        form.submitted = true;
        desk.change(part, Action::Recover(what));
    }
    let is_closed = form.cancelled || (!busy && Command::Cancel.take(ui, state));
    desk.memory.recovery = (!is_closed).then_some((part, form));
}

/// Renders the fields. Returns true if the form was submitted.
fn form_fields(ui: &mut Ui, words: &Translator, part: SettingId, form: &mut RecoveryForm) -> bool {
    let t = theme::of(ui);
    let (text, does) = match part {
        SettingId::Lost => ("settings-lost-text", "settings-lost-now"),
        _ => ("settings-stolen-text", "settings-stolen-now"),
    };
    widgets::label(ui, Typography::Body, t.text, &words.tr(text));
    if part == SettingId::Stolen {
        let greeting = words.tr("settings-stolen-greeting");
        let sends = words.format("settings-stolen-sends", &[("text", (&*greeting).into())]);
        ui.add_space(8.0);
        widgets::label(ui, Typography::Body, t.soft, &sends);
    }
    ui.add_space(12.0);
    let fresh = !std::mem::replace(&mut form.has_focused, ui.is_enabled());
    let starts_at_address = part == SettingId::Lost && !form.submitted;
    let mut enter = false;
    if part == SettingId::Lost {
        let name = words.tr("settings-lost-address");
        let field = Field::new(&mut form.address, &name).secret().show(ui);
        if let (Ok(code), Ok(invite)) = (Code::find(&form.address), Invite::find(&form.address)) {
            (form.code, form.address) = (code.to_text(), invite.to_text().into());
        }
        enter |= keep_focus(ui, &field, fresh && starts_at_address);
        ui.add_space(8.0);
    }
    let wrong = Code::find(&form.code).err().and_then(|error| code_error_text(words, &error));
    let name = words.tr("settings-recovery-code");
    let field = Field::new(&mut form.code, &name).secret().error(wrong.as_deref()).show(ui);
    enter |= keep_focus(ui, &field, fresh && !starts_at_address);
    ui.add_space(8.0);
    // A last letter and Enter may arrive in one frame.
    let code = Code::find(&form.code);
    if let (Ok(code), Ok(invite)) = (&code, Invite::find(&form.code)) {
        // A whole sheet was pasted.
        form.code = code.to_text();
        if form.address.trim().is_empty() {
            form.address = invite.to_text().into();
        }
    }
    let ready = code.is_ok() && (part != SettingId::Lost || Invite::find(&form.address).is_ok());
    let button =
        |ui: &mut Ui| widgets::button(ui, ButtonKind::Primary, None, &words.tr(does), None);
    let mut clicked = false;
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing = vec2(8.0, 8.0);
        clicked = ui.add_enabled_ui(ready, button).inner.clicked();
        let cancel = words.tr("cancel");
        form.cancelled = widgets::button(ui, ButtonKind::Secondary, None, &cancel, None).clicked();
    });
    clicked || (enter && ready)
}
