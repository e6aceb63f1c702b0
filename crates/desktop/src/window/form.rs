//! Behaviour that forms share.

use eframe::egui::{Align, Response, Sense, Ui, vec2};
use tortalk_node::profile::strength::{self, Strength};
use tortalk_node::recovery::CodeError;
use zeroize::Zeroizing;

use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{self, enter_pressed};
use crate::i18n::Translator;
use crate::tr;

/// The number of characters in a recovery code.
const CODE_LETTERS: usize = 32;

/// Focuses a field if `wanted`, and keeps the focus in it after Enter. Returns true for Enter.
pub(super) fn keep_focus(ui: &Ui, field: &Response, wanted: bool) -> bool {
    let enter = enter_pressed(ui, field);
    if ui.is_enabled() && (wanted || enter) {
        field.request_focus();
        field.scroll_to_me(wanted.then_some(Align::Center));
    }
    enter
}

/// The keyboard focus of a form's fields in one frame: Enter moves on to the next empty field.
pub(super) struct FieldSequence {
    /// True if Enter was pressed in one of the fields so far.
    pub(super) enter: bool,
    focuses_next: bool,
    has_moved: bool,
}

impl FieldSequence {
    /// `enter` is true if Enter was pressed in a field that precedes the sequence.
    pub(super) const fn new(focuses_first: bool, enter: bool) -> Self {
        Self { enter, focuses_next: focuses_first, has_moved: false }
    }

    /// Handles the focus of the next field.
    pub(super) fn add(&mut self, ui: &Ui, field: &Response, is_empty: bool) {
        let is_next = self.enter && is_empty && !std::mem::replace(&mut self.has_moved, true);
        self.enter |= keep_focus(ui, field, std::mem::take(&mut self.focuses_next) || is_next);
    }
}

/// The second entry of a new passphrase.
#[derive(Default)]
pub(super) struct Confirmation {
    pub(super) text: Zeroizing<String>,
    /// True from Enter or leaving the field until the next change.
    is_finished: bool,
}

impl Confirmation {
    /// True if the user should be told of a mismatch. A correct beginning is none while they type.
    pub(super) fn differs_from(&self, passphrase: &str) -> bool {
        let rest = passphrase.strip_prefix(self.text.as_str());
        !self.text.is_empty() && rest.is_none_or(|rest| self.is_finished && !rest.is_empty())
    }

    /// Records the field's input in this frame.
    pub(super) fn track(&mut self, ui: &Ui, field: &Response, is_submitted: bool) {
        // The message would move the button that is being clicked.
        let has_left = !field.has_focus() && !ui.input(|input| input.pointer.any_down());
        let is_finished = is_submitted || has_left || self.is_finished && !field.changed();
        if std::mem::replace(&mut self.is_finished, is_finished) != is_finished {
            ui.ctx().request_repaint();
        }
    }
}

/// Returns the icon and the message id of the button that shows or hides passphrases.
pub(super) const fn reveal_button(is_shown: bool) -> (Icon, &'static str) {
    if is_shown {
        (Icon::EyeOff, "settings-passphrase-hide")
    } else {
        (Icon::Eye, "settings-passphrase-show")
    }
}

/// Renders the estimated strength of a new passphrase, unless it is empty.
pub(super) fn strength_meter(ui: &mut Ui, words: &Translator, passphrase: &str) {
    if passphrase.is_empty() {
        return;
    }
    let t = theme::of(ui);
    let (id, ink, share) = match strength::estimate(passphrase) {
        Strength::Weak => ("settings-passphrase-weak", t.warn, 0.25),
        Strength::Fair => ("settings-passphrase-fair", t.soft, 0.6),
        _ => ("settings-passphrase-strong", t.good, 1.0),
    };
    let (bar, _) = ui.allocate_exact_size(vec2(ui.available_width(), 4.0), Sense::hover());
    let bar = LayoutDirection::of(ui).between(bar, 0.0, bar.width().min(240.0));
    widgets::progress(ui, bar, share, &words.tr(id));
    ui.add_space(4.0);
    widgets::label(ui, Typography::Small, ink, &words.tr(id));
    ui.add_space(8.0);
}

/// Returns the error text for a code, once it has its full length.
pub(super) fn code_error_text(words: &Translator, error: &CodeError) -> Option<String> {
    match error {
        CodeError::Length(..CODE_LETTERS) => None,
        CodeError::Character { group, .. } | CodeError::Typing { group } => {
            Some(tr!(words, "settings-recovery-group", group = *group))
        }
        _ => Some(words.tr("settings-recovery-wrong").into_owned()),
    }
}
