//! A voice message in a bubble: the play button, the waveform for seeking, and the time.

use std::sync::Arc;
use std::time::Duration;

use eframe::egui::accesskit::Action as AccessAction;
use eframe::egui::{
    Color32, EventFilter, Galley, Key, Rect, Response, Role, Sense, Ui, Vec2, WidgetInfo, pos2,
    vec2,
};

use super::{BUTTON, FileMessage, media, round_button};
use crate::design::LayoutDirection;
use crate::design::icons::Icon;
use crate::design::theme::{self, Typography};
use crate::design::widgets::{Anchor, focus_ring, galley, line, paint};
use crate::state::Action;
use crate::state::files::{FileAction, Media, Variant, VoiceAction};
use crate::window::chat::ChatContext;
use crate::window::file_text::clock;
use crate::window::playback::{SPEED_WIDTH, speed_button};

/// The distance from one bar to the next.
const BAR_STEP: f32 = 4.0;
const TIME_WIDTH: f32 = 44.0;
const TOP: f32 = 4.0;
/// The distance that an arrow key moves.
const SEEK_SECONDS: f32 = 5.0;

/// A laid-out voice message.
pub(in crate::window::chat) struct VoiceBlock<'a> {
    message: FileMessage<'a>,
    status: Option<Arc<Galley>>,
    pub(super) size: Vec2,
}

impl<'a> VoiceBlock<'a> {
    pub(super) fn new(
        ui: &Ui,
        talk: &ChatContext<'_>,
        message: FileMessage<'a>,
        width: f32,
    ) -> Self {
        let status = message.pending_status(talk);
        let status = status.or_else(|| super::controls::saved_status(talk, message));
        let soft = theme::of(ui).soft;
        let status =
            status.map(|text| galley(ui, Typography::Small, soft, &text, width, usize::MAX));
        let below = status.as_ref().map_or(0.0, |status| status.size().y + 4.0);
        Self { message, status, size: vec2(width, TOP + BUTTON + below) }
    }

    pub(super) fn show(&self, ui: &Ui, talk: &ChatContext<'_>, rect: Rect, out: &mut Vec<Action>) {
        let (t, side, words) = (theme::of(ui), LayoutDirection::of(ui), talk.scene.words);
        let (id, file) = (self.message.id(), self.message.file);
        let playback = talk.scene.state.files.playback.as_ref().filter(|one| one.id == id);
        let stated = Duration::from_millis(file.duration_ms.into());
        let total = playback.and_then(|one| one.duration).unwrap_or(stated);
        let position = playback.map_or(Duration::ZERO, |one| one.position);
        let voice = |action| talk.file_action(FileAction::Voice(action));
        let row = rect.with_min_y(rect.top() + TOP).with_max_y(rect.top() + TOP + BUTTON);

        let (glyph, name) = match playback {
            Some(playback) if playback.is_playing => (Icon::Pause, "files-pause-voice"),
            _ => (Icon::Play, "files-play"),
        };
        if round_button(ui, side.start(row, BUTTON / 2.0), id, glyph, &words.tr(name)).clicked() {
            out.push(voice(VoiceAction::Toggle(id.to_owned())));
        }

        let speed_at = side.end(row, TIME_WIDTH + SPEED_WIDTH / 2.0 - 8.0);
        if speed_button(ui, speed_at, id, talk.scene) {
            out.push(voice(VoiceAction::ChangeSpeed));
        }
        let wave = side
            .between(row, BUTTON + 12.0, row.width() - TIME_WIDTH - SPEED_WIDTH + 8.0)
            .shrink2(vec2(0.0, 6.0));
        let slider = ui.interact(wave, ui.scope_id().with((id, "wave")), Sense::click_and_drag());
        slider.widget_info(|| {
            let name =
                crate::tr!(words, "files-position", done = &clock(position), total = &clock(total));
            WidgetInfo::slider(true, position.as_secs_f64().floor(), name)
        });
        if slider.clicked() || slider.drag_stopped() {
            slider.request_focus();
        }
        focus_ring(ui, &slider, wave.expand(4.0), 6);
        if let Some(target) = seek_target(ui, &slider, position, total) {
            out.push(voice(VoiceAction::Seek(id.to_owned(), target)));
        }
        let loaded =
            file.has_preview.then(|| media(talk, (id, Variant::Waveform), Vec2::ZERO, out));
        let bars = match loaded.flatten() {
            Some(Media::Waveform(bars)) => &bars[..],
            _ => &[],
        };
        let played = position.as_secs_f32() / total.as_secs_f32().max(0.001);
        paint_bars(ui, wave, |index, count| {
            let range = index * bars.len() / count..((index + 1) * bars.len()).div_ceil(count);
            let level = bars.get(range).and_then(|part| part.iter().max()).copied().unwrap_or(0);
            let is_played = (index as f32 + 0.5) / count as f32 <= played;
            (
                f32::from(level) / 255.0,
                if is_played { t.accent } else { t.soft.gamma_multiply(0.7) },
            )
        });

        let time = clock(if playback.is_some() { position } else { total });
        line(ui, side.end(row, 0.0), Anchor::End, Typography::Small, t.soft, &time, TIME_WIDTH);
        if let Some(status) = &self.status {
            let left = side.between(rect, 0.0, status.size().x).left();
            let place = paint(ui, pos2(left, row.bottom() + 4.0), Arc::clone(status));
            let label = ui.interact(place, ui.scope_id().with((id, "status")), Sense::hover());
            label.widget_info(|| WidgetInfo::labeled(Role::Label, true, status.text()));
        }
    }
}

/// Fills `rect` with bars from left to right, as time runs in every language. `bar` maps an index
/// and the number of bars to a level from 0 to 1 and a colour.
pub(in crate::window::chat) fn paint_bars(
    ui: &Ui,
    rect: Rect,
    bar: impl Fn(usize, usize) -> (f32, Color32),
) {
    let count = (rect.width() / BAR_STEP) as usize;
    for index in 0..count {
        let (level, ink) = bar(index, count);
        let center = pos2(rect.left() + (index as f32 + 0.5) * BAR_STEP, rect.center().y);
        let size = vec2(2.0, (level.clamp(0.0, 1.0) * rect.height()).max(3.0));
        ui.painter().rect_filled(Rect::from_center_size(center, size), 1, ink);
    }
}

/// Returns the position that the pointer, an arrow key or a screen reader asks for.
fn seek_target(
    ui: &Ui,
    slider: &Response,
    position: Duration,
    total: Duration,
) -> Option<Duration> {
    let has_focus = slider.has_focus();
    if has_focus {
        let filter = EventFilter { horizontal_arrows: true, ..EventFilter::default() };
        ui.memory_mut(|memory| memory.set_focus_lock_filter(slider.id, filter));
    }
    let presses = |key, action| {
        ui.input(|input| {
            let keys = if has_focus { input.num_presses(key) } else { 0 };
            (keys + input.num_accesskit_action_requests(slider.id, action)) as f32
        })
    };
    let steps = presses(Key::ArrowRight, AccessAction::Increment)
        - presses(Key::ArrowLeft, AccessAction::Decrement);
    let pointer =
        slider.interact_pointer_pos().filter(|_| slider.clicked() || slider.drag_delta().x != 0.0);
    let seconds = match pointer {
        Some(at) => (at.x - slider.rect.left()) / slider.rect.width() * total.as_secs_f32(),
        None if steps != 0.0 => position.as_secs_f32() + steps * SEEK_SECONDS,
        None => return None,
    };
    Duration::try_from_secs_f32(seconds.clamp(0.0, total.as_secs_f32())).ok()
}
