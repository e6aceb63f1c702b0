//! The controls of a voice message that plays outside its chat, and the button for the speed.

use eframe::egui::{Pos2, Rect, Ui, vec2};

use super::ViewContext;
use super::file_text::clock;
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, click_area, focus_ring, icon_button, line, line_label};
use crate::state::Action;
use crate::state::files::{FileAction, VoiceAction};

const HEIGHT: f32 = 44.0;
pub(super) const SPEED_WIDTH: f32 = 44.0;

/// Renders the bar if the message's own controls are out of reach. Returns the rest of `all`.
pub(super) fn bar(ui: &Ui, all: Rect, scene: ViewContext<'_>, out: &mut Vec<Action>) -> Rect {
    let (state, words) = (scene.state, scene.words);
    let in_view = state.open_chat().filter(|_| state.selection.is_none());
    let Some(playback) = state.files.playback.as_ref().filter(|one| Some(&one.who) != in_view)
    else {
        return all;
    };
    let (t, side) = (theme::of(ui), LayoutDirection::of(ui));
    // At the bottom, its coming and going moves no chat under the pointer.
    let (rest, bar) = all.split_top_bottom_at_y(all.bottom() - HEIGHT);
    ui.painter().rect_filled(bar, 0, t.field);
    let mut act = |action| out.push(Action::File(playback.who.clone(), FileAction::Voice(action)));
    let (glyph, name) = if playback.is_playing {
        (Icon::Pause, "files-pause-voice")
    } else {
        (Icon::Play, "files-play")
    };
    if icon_button(ui, side.start(bar, 28.0), glyph, &words.tr(name)).clicked() {
        act(VoiceAction::Toggle(playback.id.clone()));
    }
    let text = format!("{} · {}", clock(playback.position), scene.title_of(&playback.who));
    line_label(
        ui,
        side.start(bar, 56.0),
        Anchor::Start,
        Typography::Body,
        t.text,
        &text,
        bar.width() - 160.0,
    );
    if speed_button(ui, side.end(bar, 72.0), "bar", scene) {
        act(VoiceAction::ChangeSpeed);
    }
    if icon_button(ui, side.end(bar, 28.0), Icon::X, &words.tr("files-stop-voice")).clicked() {
        act(VoiceAction::Close);
    }
    rest
}

/// Returns true if it was clicked.
pub(super) fn speed_button(ui: &Ui, center: Pos2, id: &str, scene: ViewContext<'_>) -> bool {
    let speed = format!("{}×", f64::from(100 + scene.state.files.speedup) / 100.0);
    let rect = Rect::from_center_size(center, vec2(SPEED_WIDTH, 32.0));
    let button = click_area(
        ui,
        rect,
        (id, "speed"),
        &crate::tr!(scene.words, "files-voice-speed", speed = &speed),
    );
    line(ui, center, Anchor::Middle, Typography::Label, theme::of(ui).accent, &speed, SPEED_WIDTH);
    focus_ring(ui, &button, rect, 6);
    button.clicked()
}
