//! The composer's buttons for files and voice, and the bar that replaces it during a recording.

use eframe::egui::{Rect, Ui, pos2, vec2};

use super::ChatContext;
use super::attachment::{paint_bars, plain_button, round_button};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, focus_by_default, icon_button, line_label};
use crate::state::Action;
use crate::state::files::{FileAction, FileCommand, Recording, RecordingEnd, VoiceAction};
use crate::tr;
use crate::window::commands::Command;
use crate::window::file_text::clock;

/// The distance between the composer's buttons.
const BUTTON_STEP: f32 = 36.0;
/// The width that the emoji and send buttons take.
const BASE_WIDTH: f32 = 72.0;

/// Returns the width of the buttons at the end of the composer.
pub(super) fn buttons_width(talk: &ChatContext<'_>) -> f32 {
    let count = u8::from(talk.edit().is_none()) + u8::from(can_record(talk));
    BASE_WIDTH + BUTTON_STEP * f32::from(count)
}

fn can_record(talk: &ChatContext<'_>) -> bool {
    talk.edit().is_none() && talk.draft().is_empty()
}

/// Shows the buttons that attach files and start a recording. The microphone does not share its
/// place with Send, where a double click would turn it on. Returns true if the field should take
/// the focus.
pub(super) fn buttons(ui: &Ui, field: Rect, talk: &ChatContext<'_>, out: &mut Vec<Action>) -> bool {
    if talk.edit().is_some() {
        return false;
    }
    let (side, words) = (LayoutDirection::of(ui), talk.scene.words);
    let center =
        |steps: f32| pos2(side.end(field, 60.0 + steps * BUTTON_STEP).x, field.bottom() - 22.0);
    if can_record(talk)
        && icon_button(ui, center(2.0), Icon::Mic, &words.tr("files-record")).clicked()
    {
        out.push(talk.file_action(FileAction::Voice(VoiceAction::Record)));
    }
    let shortcut = Command::Attach.take(ui, talk.scene.state);
    if icon_button(ui, center(1.0), Icon::Paperclip, &words.tr("files-attach")).clicked()
        || shortcut
    {
        out.push(FileCommand::Choose(talk.who.clone()).into());
        return true;
    }
    false
}

/// Renders the recording in progress. Returns true if the user sent it.
pub(super) fn bar(
    ui: &Ui,
    rect: Rect,
    talk: &ChatContext<'_>,
    recording: &Recording,
    out: &mut Vec<Action>,
) -> bool {
    let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
    ui.painter().rect_filled(rect, 12, t.field);
    let has_keyboard = talk.scene.state.dialog.is_none();
    let discard = words.tr("files-record-discard");
    let discard =
        plain_button(ui, side.start(rect, 24.0), "discard", Icon::Trash, &discard).clicked();

    ui.painter().circle_filled(side.start(rect, 54.0), 5.0, t.bad);
    let time = tr!(words, "files-recording", time = &clock(recording.elapsed));
    line_label(ui, side.start(rect, 66.0), Anchor::Start, Typography::Body, t.text, &time, 128.0);
    let wave = side.between(rect, 200.0, (rect.width() - 84.0).max(200.0)).shrink2(vec2(0.0, 8.0));
    let levels = &recording.levels;
    paint_bars(ui, wave, |index, count| {
        let level = (levels.len() + index).checked_sub(count).and_then(|index| levels.get(index));
        level.map_or((0.0, t.line), |level| (*level, t.accent))
    });

    let stop = words.tr("files-record-stop");
    let stop = plain_button(ui, side.end(rect, 64.0), "stop", Icon::Square, &stop);
    let send = words.tr("files-record-send");
    let send = round_button(ui, side.end(rect, 24.0), "recording", Icon::ArrowUp, &send);
    if has_keyboard {
        // Not Send: a held Enter key that started the recording must not send it.
        focus_by_default(&stop);
    }
    let action = match (discard, stop.clicked(), send.clicked()) {
        (true, ..) => VoiceAction::Discard,
        (_, true, _) => VoiceAction::Stop(RecordingEnd::Attach),
        (.., true) => VoiceAction::Stop(RecordingEnd::Send),
        _ => return false,
    };
    out.push(talk.file_action(FileAction::Voice(action)));
    send.clicked()
}
