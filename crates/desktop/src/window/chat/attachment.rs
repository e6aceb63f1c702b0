//! The file, picture or voice message in a bubble.

use std::sync::Arc;

use eframe::egui::{Galley, Pos2, Rect, Response, Ui, Vec2, vec2};
use tortalk_node::control::protocol::{FileKind, FileLine, TimelineItem};

use super::ChatContext;
use crate::design::icons::{Icon, icon};
use crate::design::theme::{self, Typography};
use crate::design::widgets::{click_area, focus_ring, galley, hover, mix, tooltip};
use crate::state::Action;
use crate::state::files::{FileAction, Media, MediaKey, Variant};
use crate::window::file_text;
use crate::window::thumbnail::{Thumbnail, is_video};

mod album;
pub(super) mod controls;
mod picture;
mod row;
mod voice;

pub(super) use voice::paint_bars;

/// The diameter of the round button.
const BUTTON: f32 = 40.0;
/// The width of a file or a voice message.
const ROW_WIDTH: f32 = 300.0;

/// A laid-out attachment.
pub(super) enum Block<'a> {
    Album(album::AlbumBlock<'a>),
    Picture(picture::PictureBlock<'a>),
    Voice(voice::VoiceBlock<'a>),
    File(row::FileRow<'a>),
}

/// A message that has a file.
#[derive(Clone, Copy)]
pub(super) struct FileMessage<'a> {
    pub(super) item: &'a TimelineItem,
    pub(super) file: &'a FileLine,
}

impl<'a> FileMessage<'a> {
    pub(super) fn of(item: &'a TimelineItem) -> Option<Self> {
        Some(Self { item, file: item.file.as_deref()? })
    }

    pub(super) fn id(&self) -> &'a str {
        &self.item.message.message_id
    }

    pub(super) fn thumbnail(&self) -> Thumbnail<'a> {
        Thumbnail { id: self.id(), file: self.file }
    }

    /// True if the sender asks for it to be shown as a picture.
    pub(super) const fn is_picture(&self) -> bool {
        matches!(self.file.kind, FileKind::Picture | FileKind::Animation)
    }

    /// Describes the state of the transfer, with advice on further lines.
    fn status(&self, talk: &ChatContext<'_>) -> Option<String> {
        let status = file_text::status(talk.scene.words, self.item, talk.short_name)?;
        let mut lines =
            file_text::advice::for_transfer(talk.scene, self.item, talk.who, talk.short_name);
        lines.insert(0, status);
        Some(lines.join("\n"))
    }

    /// Describes the state of a transfer that needs more than the bubble's delivery state.
    fn pending_status(&self, talk: &ChatContext<'_>) -> Option<String> {
        self.status(talk).filter(|_| controls::is_pending(*self))
    }
}

impl<'a> Block<'a> {
    /// Lays out the files of a bubble's messages within a width.
    pub(super) fn new(
        ui: &Ui,
        talk: &ChatContext<'_>,
        items: &[&'a TimelineItem],
        room: f32,
    ) -> Option<Self> {
        let message = FileMessage::of(items.first()?)?;
        if items.len() > 1 {
            return Some(Self::Album(album::AlbumBlock::new(ui, talk, items, room)));
        }
        let has_failed =
            talk.scene.state.files.media.get(message.id(), Variant::Still) == Some(&Media::Failed);
        let width = room.min(ROW_WIDTH);
        Some(if message.is_picture() || is_video(message.file) && message.file.has_preview {
            Self::Picture(picture::PictureBlock::new(message, room, has_failed))
        } else if message.file.kind == FileKind::Voice && message.file.readable {
            Self::Voice(voice::VoiceBlock::new(ui, talk, message, width))
        } else {
            Self::File(row::FileRow::new(ui, talk, message, width))
        })
    }

    pub(super) const fn size(&self) -> Vec2 {
        match self {
            Self::Album(block) => block.size,
            Self::Picture(block) => block.size,
            Self::Voice(block) => block.size,
            Self::File(block) => block.size,
        }
    }

    /// Returns the row and the response of each picture of an album.
    pub(super) fn show(
        &self,
        ui: &Ui,
        talk: &ChatContext<'_>,
        rect: Rect,
        out: &mut Vec<Action>,
    ) -> Vec<(u64, Response)> {
        match self {
            Self::Album(block) => return block.show(ui, talk, rect, out),
            Self::Picture(block) => block.show(ui, talk, rect, out),
            Self::Voice(block) => block.show(ui, talk, rect, out),
            Self::File(block) => block.show(ui, talk, rect, out),
        }
        Vec::new()
    }
}

/// Returns cached media, or asks for it at a size in pixels.
pub(super) fn media<'a>(
    talk: &ChatContext<'a>,
    (id, variant): (&str, Variant),
    size: Vec2,
    out: &mut Vec<Action>,
) -> Option<&'a Media> {
    let cache = &talk.scene.state.files.media;
    let found = cache.get(id, variant);
    if found.is_none() && cache.can_load(variant) {
        let size = [size.x, size.y].map(|side| side.ceil().max(1.0) as u32);
        out.push(talk.file_action(FileAction::Load(MediaKey { id: id.to_owned(), variant }, size)));
    }
    found
}

/// Lays out a file name on one line. A long one loses its middle, so that its extension shows.
pub(super) fn name_galley(ui: &Ui, style: Typography, name: &str, width: f32) -> Arc<Galley> {
    let lay_out =
        |text: &str| galley(ui, style, theme::of(ui).text, &left_to_right(text), width, 1);
    let letters: Vec<char> = name.chars().collect();
    let mut fitted = lay_out(name);
    let mut kept = letters.len().min(96);
    while fitted.elided && kept > 4 {
        kept = kept * 7 / 8;
        let tail = kept.min(12) * 2 / 3;
        let (start, end) = (&letters[..kept - tail], &letters[letters.len() - tail..]);
        fitted = lay_out(&start.iter().chain(&['…']).chain(end).collect::<String>());
    }
    fitted
}

/// Keeps the extension at the right end of a name in a right-to-left script. At the left end, the
/// name could show a harmless extension in its place.
fn left_to_right(name: &str) -> String {
    // The names of local files are not sanitised, and may contain directional overrides.
    let name = name.replace(|c| matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}'), "");
    let has_rtl = unicode_bidi::ParagraphBidiInfo::new(&name, None).has_rtl();
    if has_rtl { format!("\u{2066}{name}\u{2069}") } else { name }
}

/// Shows a filled round button. Its `id` stays while its meaning changes, and so does the focus.
pub(super) fn round_button(ui: &Ui, center: Pos2, id: &str, glyph: Icon, name: &str) -> Response {
    let (t, rect) = (theme::of(ui), Rect::from_center_size(center, Vec2::splat(BUTTON)));
    let response = click_area(ui, rect, (id, "primary"), name);
    let fill = mix(t.accent_fill, t.accent_hover, hover(ui, &response));
    ui.painter().circle_filled(center, BUTTON / 2.0, fill);
    icon(ui, center, 20.0, glyph, t.on_accent);
    focus_ring(ui, &response, rect.expand(3.0), 23);
    tooltip(response, name)
}

/// Shows a small button without a background, of which a view may have several with one name.
pub(super) fn plain_button(ui: &Ui, center: Pos2, id: &str, glyph: Icon, name: &str) -> Response {
    let (t, rect) = (theme::of(ui), Rect::from_center_size(center, vec2(32.0, 32.0)));
    let response = click_area(ui, rect, (id, "secondary"), name);
    let share = hover(ui, &response);
    ui.painter().circle_filled(center, 16.0, t.page.gamma_multiply(0.6 * share));
    icon(ui, center, 18.0, glyph, mix(t.soft, t.text, share));
    focus_ring(ui, &response, rect, 16);
    tooltip(response, name)
}

#[cfg(test)]
mod tests {
    use super::left_to_right;

    #[test]
    fn the_extension_of_a_right_to_left_name_is_at_the_right_end() {
        let shown = |text: &str| {
            let line = unicode_bidi::ParagraphBidiInfo::new(text, None).reorder_line(0..text.len());
            line.replace(['\u{2066}', '\u{2069}'], "")
        };
        let name = "א.report.pdf.ב.exe";
        assert!(shown(name).starts_with("exe."));
        assert!(shown(&left_to_right(name)).ends_with(".exe"));
        assert_eq!(left_to_right("map.pdf"), "map.pdf");
        assert_eq!(left_to_right("evil\u{202e}gpj.exe"), "evilgpj.exe");
    }
}
