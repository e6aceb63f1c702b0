//! The screen of a closed profile that the system's key store protects.

use eframe::egui::Ui;
use tortalk_client::profiles::KeyStoreFault;
use tortalk_node::recovery::Code;
use zeroize::Zeroizing;

use super::parts::{button_responses, buttons, paragraph};
use super::restore;
use super::startup::in_column;
use crate::design::theme::Typography;
use crate::design::widgets::{ButtonKind, Field, enter_pressed, focus_by_default};
use crate::state::{Action, Dialog, ProtectionAction, Secret};
use crate::window::ViewContext;
use crate::window::form::code_error_text;

/// The input on this screen.
#[derive(Default)]
pub(super) struct CodeForm {
    /// True if the user does not want to wait for the key store.
    is_wanted: bool,
    code: Zeroizing<String>,
}

pub(super) fn show(
    ui: &mut Ui,
    (busy, wrong): (bool, bool),
    scene: ViewContext<'_>,
    form: &mut CodeForm,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    let fault = scene.state.profile.key_store_fault;
    let (title, text) = match fault {
        None => ("protect-locked-title", "protect-locked-text"),
        Some(KeyStoreFault::KeyMissing) => ("protect-missing-title", "protect-missing-text"),
        Some(_) => ("protect-waiting-title", "protect-waiting-text"),
    };
    paragraph(ui, Typography::Title, false, &tr(title), 8.0);
    paragraph(ui, Typography::Body, true, &tr(text), 28.0);
    let needs_code = form.is_wanted || fault == Some(KeyStoreFault::KeyMissing);
    ui.add_enabled_ui(!busy, |ui| {
        if needs_code {
            code_field(ui, wrong, scene, form, out);
        }
        let ask = tr(match fault {
            _ if busy && !needs_code => "people-lock-busy",
            None => "people-lock-go",
            Some(_) => "people-broken-again",
        });
        let kind = if needs_code { ButtonKind::Secondary } else { ButtonKind::Primary };
        let button = &button_responses(ui, &[(kind, None, &ask)])[0];
        // A key that was meant for a chat must not undo the lock.
        if fault.is_some() && !needs_code && !busy {
            focus_by_default(button);
        }
        if button.clicked() {
            out.push(Action::Protection(ProtectionAction::AskKeyStore));
        }
        if fault.is_none() {
            return;
        }
        if !needs_code {
            ui.add_space(8.0);
            let label = tr("protect-use-code");
            form.is_wanted = buttons(ui, &[(ButtonKind::Secondary, None, &label)]).is_some();
            return;
        }
        ui.add_space(24.0);
        restore::offer(ui, scene, out);
        ui.add_space(8.0);
        if buttons(ui, &[(ButtonKind::Secondary, None, &tr("protect-no-code"))]).is_some() {
            out.push(Action::OpenDialog(Dialog::Erase));
        }
    });
}

fn code_field(
    ui: &mut Ui,
    wrong: bool,
    scene: ViewContext<'_>,
    form: &mut CodeForm,
    out: &mut Vec<Action>,
) {
    let tr = |id| scene.words.tr(id);
    let error = match Code::find(&form.code) {
        _ if wrong && form.code.is_empty() => Some(tr("protect-code-wrong").into_owned()),
        found => found.err().and_then(|error| code_error_text(scene.words, &error)),
    };
    let name = tr("settings-recovery-code");
    let field = Field::new(&mut form.code, &name).secret().error(error.as_deref());
    let field = in_column(ui, |ui| field.show(ui));
    focus_by_default(&field);
    ui.add_space(12.0);
    let pressed = buttons(ui, &[(ButtonKind::Primary, None, &tr("people-lock-go"))]).is_some();
    ui.add_space(8.0);
    if (pressed || enter_pressed(ui, &field)) && Code::find(&form.code).is_ok() {
        let code = Secret::new(std::mem::take(&mut form.code));
        out.push(Action::Protection(ProtectionAction::UseCode(code)));
    }
}
