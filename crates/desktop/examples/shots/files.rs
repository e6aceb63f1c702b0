//! A conversation with attachments, and the pictures in it.

use eframe::egui::Color32;
use serde_json::{Value, from_value, json};
use tortalk_desktop::picture::{Frames, Pixels};
use tortalk_desktop::state::files::{Attachment, Media, MediaKey, Source, Variant};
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
        ("", Some("read"), json!({ "name": "Registration form.pdf", "category": "document" })),
        (
            "",
            None,
            json!({
                "name": "offline-maps-northern-district-2026.zip", "size": 840 * MIB,
                "state": "transferring", "done": 310 * MIB, "bytes_per_s": 11 * MIB,
                "readable": false, "category": "archive",
            }),
        ),
    ];
    let lines = all.iter().map(|(caption, state, _)| people::message_line(BOB, caption, 3, *state));
    let mut items = people::numbered(lines.collect(), 1);
    items.iter_mut().zip(all).for_each(|(item, (.., fields))| add_file(item, fields));
    items
}

/// Gives a message a complete file, except for these fields.
pub(crate) fn add_file(item: &mut TimelineItem, fields: Value) {
    let mut file = json!({
        "name": "", "size": MIB, "kind": "file", "media_type": "", "width": 0, "height": 0,
        "duration_ms": 0, "has_preview": false, "state": "complete", "done": MIB,
        "readable": true, "stored_bytes": MIB,
    });
    fields.as_object().into_iter().flatten().for_each(|(key, value)| file[key] = value.clone());
    (item.kind, item.file) = (ContentKind::File, Some(from_value(file).expect("a file")));
    item.message.read = item.message.read.map(|_| true);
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

/// The colours of the sky at the top and at the horizon, and of the near and the far hills.
const LIGHTS: [[[u8; 3]; 4]; 5] = [
    [[58, 62, 128], [245, 150, 110], [40, 44, 78], [96, 78, 118]],
    [[120, 170, 225], [250, 215, 180], [52, 110, 84], [96, 148, 124]],
    [[70, 140, 210], [205, 230, 245], [84, 104, 128], [228, 236, 244]],
    [[232, 150, 96], [255, 226, 160], [132, 74, 44], [198, 128, 70]],
    [[140, 196, 214], [232, 244, 236], [32, 104, 132], [98, 150, 110]],
];

/// Draws a waveform, or hills under a sky, which differ from one message to the next.
pub(crate) fn media(key: &MediaKey) -> Media {
    if key.variant == Variant::Waveform {
        let bar = |index: u8| (f32::from(index) * 0.9).sin() * (f32::from(index) * 0.13).cos();
        return Media::Waveform((0..50).map(|index| (bar(index).abs() * 255.0) as u8).collect());
    }
    let number: usize = key.id.trim_start_matches('m').parse().unwrap_or(1);
    let [top, horizon, near, far] =
        LIGHTS[number % LIGHTS.len()].map(|[r, g, b]| Color32::from_rgb(r, g, b));
    let (shift, sun) = (170.0 * number as f32, 300.0 + (number * 137 % 400) as f32);
    let pixel = |index: usize| {
        let (x, y) = ((index % 960) as f32, (index / 960) as f32);
        let hills = [(400.0, 170.0, near), (320.0, 110.0, far)];
        match hills
            .into_iter()
            .find(|(top, length, _)| y > top + 40.0 * ((x + shift) / length).sin())
        {
            Some((.., colour)) => colour,
            None if (x - sun).hypot(y - 170.0) < 50.0 => Color32::from_rgb(255, 240, 200),
            None => top.lerp_to_gamma(horizon, y / 360.0),
        }
    };
    let step = if matches!(key.variant, Variant::Tile | Variant::TilePreview) { 2 } else { 1 };
    let all = (0..960 * 540).filter(|index| index % step == 0 && index / 960 % step == 0);
    Media::Picture(Frames::still(Pixels::new([960 / step, 540 / step], all.map(pixel).collect())))
}
