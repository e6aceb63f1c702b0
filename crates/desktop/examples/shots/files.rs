//! A conversation with attachments, and the pictures in it.

use eframe::egui::Color32;
use serde_json::{Value, from_value, json};
use tortalk_desktop::picture::{Frames, Pixels};
use tortalk_desktop::state::files::{Attachment, Media, Source, Variant};
use tortalk_node::control::protocol::{ContentKind, Response, TimelineItem};

use crate::people::{self, BOB};

const MIB: u64 = 1024 * 1024;

/// Returns a picture, a voice message, and a file in each direction.
pub(crate) fn timeline() -> Vec<TimelineItem> {
    let all = [
        (
            "The footbridge is open again",
            None,
            json!({ "kind": "picture", "width": 1600, "height": 900 }),
        ),
        ("", Some("read"), json!({ "kind": "voice", "duration_ms": 42_000, "has_preview": true })),
        ("", Some("read"), json!({ "name": "Registration form.pdf" })),
        (
            "",
            None,
            json!({
                "name": "offline-maps-northern-district-2026.zip", "size": 840 * MIB,
                "state": "transferring", "done": 310 * MIB, "bytes_per_s": 11 * MIB,
                "readable": false,
            }),
        ),
    ];
    let lines = all.iter().map(|(caption, state, _)| people::message_line(BOB, caption, 3, *state));
    let mut items = people::numbered(lines.collect(), 1);
    for (item, (.., fields)) in items.iter_mut().zip(all) {
        let mut file = json!({
            "name": "", "size": MIB, "kind": "file", "media_type": "", "width": 0, "height": 0,
            "duration_ms": 0, "has_preview": false, "state": "complete", "done": MIB,
            "readable": true, "stored_bytes": MIB,
        });
        let Value::Object(fields) = fields else { continue };
        fields.into_iter().for_each(|(key, value)| file[key] = value);
        (item.kind, item.file) = (ContentKind::File, Some(from_value(file).expect("a file")));
        item.message.read = item.message.read.map(|_| true);
    }
    items
}

/// Returns a photo with location data, and a film that is over the relay's limit.
pub(crate) fn attachments() -> Vec<Attachment> {
    let new = |name: &str, size, is_picture| {
        Attachment::new(name.into(), size, Source::Path(name.into()), is_picture)
    };
    let mut photo = new("IMG_2041.jpg", 4 * MIB, true);
    photo.inspection.has_location = true;
    vec![photo, new("workshop.mp4", 730 * MIB, false)]
}

pub(crate) fn limits() -> Response {
    let limits = json!({
        "max_bytes": 65_536 * MIB, "inline_bytes": 57_344, "caption_bytes": 4096,
        "old_version": false, "linked": false, "relay_bytes": 512 * MIB,
    });
    Response::FileLimits(from_value(limits).expect("limits"))
}

pub(crate) fn storage() -> Response {
    let lines = json!([{ "identity": BOB, "name": "Bob", "files": 4, "bytes": 313 * MIB }]);
    Response::Storage { conversations: from_value(lines).expect("lines") }
}

/// Draws a waveform, or hills under a sky.
pub(crate) fn media(variant: Variant) -> Media {
    if variant == Variant::Waveform {
        let bar = |index: u8| (f32::from(index) * 0.9).sin() * (f32::from(index) * 0.13).cos();
        return Media::Waveform((0..50).map(|index| (bar(index).abs() * 255.0) as u8).collect());
    }
    let pixel = |index: usize| {
        let (x, y) = ((index % 960) as f32, (index / 960) as f32);
        let hills = [(400.0, 170.0, [52, 110, 84]), (320.0, 110.0, [96, 148, 124])];
        match hills.into_iter().find(|(top, length, _)| y > top + 40.0 * (x / length).sin()) {
            Some((.., [r, g, b])) => Color32::from_rgb(r, g, b),
            None if (x - 700.0).hypot(y - 150.0) < 56.0 => Color32::from_rgb(255, 240, 200),
            None => Color32::from_rgb(120, 170, 225)
                .lerp_to_gamma(Color32::from_rgb(250, 215, 180), y / 360.0),
        }
    };
    Media::Picture(Frames::still(Pixels::new([960, 540], (0..960 * 540).map(pixel).collect())))
}
