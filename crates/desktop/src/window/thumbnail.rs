//! The small picture of a file, wherever files are listed, and the icon of a file without one.

use std::time::Duration;

use eframe::egui::{Color32, Rect, Ui, Vec2, vec2};
use tortalk_node::control::protocol::{FileCategory, FileKind, FileLine, MediaSection};

use super::{ViewContext, file_text};
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{galley, paint};
use crate::design::{LayoutDirection, textures};
use crate::picture::Frames;
use crate::state::files::{FileAction, Media, MediaKey, Variant};
use crate::state::{Action, PersonId};

/// The largest sides at which the two renditions are decoded, in pixels.
const PREVIEW_SIDE: u32 = 320;
const TILE_SIDE: u32 = 512;
/// The longer side, in points, of a photo that covers a tile of the grid.
const SMALL_SIDE: f32 = 214.0;
/// A smaller tile has no room for a duration.
const BADGE_SIDE_MIN: f32 = 72.0;

/// A message's file, as far as its thumbnail needs it.
#[derive(Clone, Copy)]
pub(super) struct Thumbnail<'a> {
    pub(super) id: &'a str,
    pub(super) file: &'a FileLine,
}

impl Thumbnail<'_> {
    /// Fills `rect` with the preview, or else with the icon of the file's type.
    pub(super) fn paint(self, ui: &Ui, scene: ViewContext<'_>, rect: Rect, out: &mut Vec<Action>) {
        self.paint_with(ui, scene, (rect, false), out);
    }

    /// Like [`Self::paint`], but a large tile is made from the file itself once that is here.
    pub(super) fn paint_sharp(
        self,
        ui: &Ui,
        scene: ViewContext<'_>,
        rect: Rect,
        out: &mut Vec<Action>,
    ) {
        let pixels = rect.height() * ui.ctx().pixels_per_point();
        self.paint_with(ui, scene, (rect, pixels > PREVIEW_SIDE as f32 / 2.0), out);
    }

    fn paint_with(
        self,
        ui: &Ui,
        scene: ViewContext<'_>,
        (rect, is_sharp): (Rect, bool),
        out: &mut Vec<Action>,
    ) {
        if !ui.is_rect_visible(rect) {
            return;
        }
        let t = theme::of(ui);
        if let Some(frames) = self.frames(ui, scene, is_sharp, out) {
            let id = ui.scope_id().with((self.id, "thumbnail"));
            textures::cover(ui, id, frames, rect, 6);
        } else {
            ui.painter().rect_filled(rect, 6, t.text.gamma_multiply(0.06));
            icon(ui, rect.center(), (rect.height() / 2.0).min(28.0), type_icon(self.file), t.soft);
        }
        if is_video(self.file) && rect.height() >= BADGE_SIDE_MIN {
            video_badge(ui, rect, self.file);
        }
    }

    fn frames<'s>(
        self,
        ui: &Ui,
        scene: ViewContext<'s>,
        is_sharp: bool,
        out: &mut Vec<Action>,
    ) -> Option<&'s Frames> {
        let (file, cache) = (self.file, &scene.state.files.media);
        let mut get = |variant, side, is_wanted: bool| {
            let found = cache.get(self.id, variant);
            if found.is_none() && is_wanted && cache.can_load(variant) {
                let load =
                    FileAction::Load(MediaKey { id: self.id.to_owned(), variant }, [side; 2]);
                // Only an unsent attachment is looked up by its chat.
                out.push(Action::File(PersonId::default(), load));
            }
            match found {
                Some(Media::Picture(frames)) => Some(frames),
                _ => None,
            }
        };
        let has_preview = file.has_preview && file.section() == MediaSection::Pictures;
        let has_content =
            file.readable && matches!(file.kind, FileKind::Picture | FileKind::Animation);
        // The tiles of a whole screen have to fit into the cache.
        let small = (SMALL_SIDE * ui.ctx().pixels_per_point()).min(PREVIEW_SIDE as f32) as u32;
        let side = if is_sharp { TILE_SIDE } else { small };
        let sharp = get(Variant::Tile, side, has_content && (is_sharp || !has_preview));
        sharp.or_else(|| get(Variant::TilePreview, small, has_preview))
    }
}

/// True if a file's name says that it is a video.
pub(super) fn is_video(file: &FileLine) -> bool {
    file.kind == FileKind::File && file.category == FileCategory::Video
}

pub(super) const fn type_icon(file: &FileLine) -> Icon {
    match (file.kind, file.category) {
        (FileKind::Voice, _) => Icon::Mic,
        (FileKind::Picture | FileKind::Animation, _) | (_, FileCategory::Picture) => Icon::Image,
        (_, FileCategory::Video) => Icon::Video,
        (_, FileCategory::Audio) => Icon::Music,
        (_, FileCategory::Document) => Icon::FileText,
        (_, FileCategory::Archive) => Icon::Archive,
        _ => Icon::File,
    }
}

/// Returns the duration of a video or sound, if its sender states one.
pub(super) fn duration(file: &FileLine) -> Option<String> {
    let time = Duration::from_millis(file.duration_ms.max(1000).into());
    (file.duration_ms > 0).then(|| file_text::clock(time))
}

/// Marks a poster as that of a video, with its duration.
pub(super) fn video_badge(ui: &Ui, rect: Rect, file: &FileLine) {
    let text =
        galley(ui, Typography::Label, Color32::WHITE, &duration(file).unwrap_or_default(), 80.0, 1);
    let size = vec2(if text.is_empty() { 26.0 } else { 30.0 + text.size().x }, 20.0);
    let center = LayoutDirection::of(ui).at(rect, 6.0 + size.x / 2.0, 16.0);
    let badge = Rect::from_center_size(center, size);
    ui.painter().rect_filled(badge, 10, Color32::from_black_alpha(170));
    icon(ui, badge.left_center() + 13.0 * Vec2::X, 14.0, Icon::Video, Color32::WHITE);
    paint(ui, badge.min + vec2(24.0, 2.0), text);
}
