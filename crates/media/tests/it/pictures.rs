//! Preparing and decoding pictures.

use std::process::Command;

use libtest_mimic::Trial;
use tortalk_media::{
    FRAMES_MAX, Format, INPUT_BYTES_MAX, LocationFindings, PREVIEW_BYTES_MAX, Picture,
    PictureError, Rgba, Worker, sniff,
};

use crate::support::{filter, fixture};

/// The quadrants of the fixtures, row by row.
const COLORS: [[u8; 4]; 4] =
    [[200, 40, 40, 255], [40, 200, 40, 255], [40, 40, 200, 255], [220, 220, 40, 255]];
const ANIMATIONS: [&str; 3] = ["animated.gif", "animated.png", "animated.webp"];

pub(crate) fn trials() -> Vec<Trial> {
    let mut trials = trials![
        every_orientation_ends_upright,
        metadata_is_removed,
        location_data_is_found,
        progressive_and_cmyk_files_keep_their_colors,
        profiles_are_converted_as_by_littlecms,
        transparency_stays_and_hidden_pixels_are_cleared,
        animations_keep_their_frames_and_lose_metadata,
        a_rotated_animation_is_reencoded_upright,
        large_pictures_are_scaled_down,
        a_pasted_photo_equals_the_attached_one,
        scaling_does_not_bleed_hidden_colors,
        previews_of_noise_stay_within_their_limit,
        decoded_animations_stay_within_their_limits,
        truncated_files_are_refused,
        decompression_bombs_are_refused,
        other_files_are_not_pictures,
        long_pictures_are_sent,
        codes_are_found_in_every_format,
        a_telemetry_track_cannot_be_removed,
    ];
    // Slow, and they need programs that `cargo test` does not require.
    let external = trials![
        heic_is_converted,
        a_photo_of_200_megapixels_is_sent,
        exiftool_finds_only_the_location_removed,
        exiftool_finds_no_metadata
    ];
    trials.extend(external.into_iter().map(|trial| trial.with_ignored_flag(true)));
    trials
}

fn every_orientation_ends_upright() {
    let jpegs = (1..=8).map(|number| format!("orientation-{number}.jpg"));
    for name in jpegs.chain(["rotated.png", "rotated.webp"].map(String::from)) {
        let picture = prepare(&name);
        assert_eq!((picture.width, picture.height, picture.animated), (48, 32, false), "{name}");
        assert_quadrants(&decode(&picture.bytes), COLORS, &name);
        assert_quadrants(&decode(&picture.preview), COLORS, &name);
        // A file that was sent unchanged is shown upright too, and the bounds apply to the result.
        let shown = Worker::new().decode_picture(&fixture(&name), 24, 100).unwrap();
        assert_eq!((shown.width, shown.height), (24, 16), "{name}");
        assert_quadrants(&shown, COLORS, &name);
    }
}

fn metadata_is_removed() {
    for (name, extension, media_type) in [
        ("gps.jpg", "jpg", "image/jpeg"),
        ("xmp.jpg", "jpg", "image/jpeg"),
        ("gps.png", "png", "image/png"),
        ("gps.webp", "jpg", "image/jpeg"),
    ] {
        let picture = prepare(name);
        assert_eq!((picture.extension(), picture.media_type()), (extension, media_type));
        assert_no_metadata(&picture, name);
        assert_quadrants(&decode(&picture.bytes), COLORS, name);
    }
}

fn location_data_is_found() {
    let found = |bytes: &[u8]| Worker::new().has_location(bytes).unwrap();
    for name in ["gps.jpg", "xmp.jpg", "gps.png", "gps.webp", "gps.heic", "animated.gif"] {
        assert!(found(&fixture(name)), "{name}");
    }
    for name in ["orientation-6.jpg", "no-fix.jpg", "transparent.png", "tones.opus", "bomb.jpg"] {
        assert!(!found(&fixture(name)), "{name}");
    }
    assert!(found(b"\0\0\0\x0cftypisom\0\0\0\x1e\xa9xyz\0\x12\x15\xc7+48.8500+002.2900/"));
    assert!(!found(b"\0\0\0\x0cftypisom\xa9xyz"));
    assert!(!found(b""));
}

fn progressive_and_cmyk_files_keep_their_colors() {
    for name in ["progressive.jpg", "cmyk.jpg"] {
        assert_quadrants(&decode(&prepare(name).bytes), COLORS, name);
    }
}

fn profiles_are_converted_as_by_littlecms() {
    for name in ["rgb-profile.jpg", "cmyk-profile.jpg", "ycck-profile.jpg"] {
        let expected = quadrants(&decode(&fixture(&format!("{name}.expected.png"))));
        assert!(!is_close(expected[0], COLORS[0]), "{name}: the profile has no effect");
        let picture = prepare(name);
        assert!(!contains(&picture.bytes, "ICC_PROFILE"), "{name}");
        assert_quadrants(&decode(&picture.bytes), expected, name);
        assert_quadrants(&decode(&fixture(name)), expected, name);
    }
}

fn transparency_stays_and_hidden_pixels_are_cleared() {
    for name in ["transparent.png", "transparent.gif", "transparent.webp"] {
        let picture = prepare(name);
        assert_eq!((picture.format, picture.animated), (Format::Png, false), "{name}");
        for file in [&picture.bytes, &picture.preview] {
            assert_eq!(quadrants(&decode(file)), [COLORS[0], COLORS[1], COLORS[2], [0; 4]]);
        }
    }
}

fn animations_keep_their_frames_and_lose_metadata() {
    for name in ANIMATIONS {
        let picture = prepare(name);
        assert_eq!(Some(picture.format), sniff(&fixture(name)));
        assert_no_metadata(&picture, name);
        assert_animation(&picture, name);
        let frames = |bytes| Worker::new().decode_animation(bytes, 48, 32).unwrap();
        assert_eq!(frames(&picture.bytes), frames(&fixture(name)), "{name}");
    }
}

fn a_rotated_animation_is_reencoded_upright() {
    let picture = prepare("rotated-animation.webp");
    assert_eq!(picture.format, Format::Png);
    assert_animation(&picture, "rotated");
}

fn a_pasted_photo_equals_the_attached_one() {
    let pixel = |at: u32| {
        let mixed = at.wrapping_mul(747_796_405);
        let grain = (mixed ^ mixed >> 15).wrapping_mul(2_891_336_453) >> 28;
        [at % 640 / 3 + grain, at / 640 / 3 + grain, 90 + grain, 255].map(|value| value as u8)
    };
    let paste = |pixels: &[u8]| Worker::new().prepare_rgba(640, 480, pixels).unwrap();
    let photo = paste(&Vec::from_iter((0..640 * 480).flat_map(pixel)));
    assert_eq!(photo.format, Format::Jpeg);
    let attached = Worker::new().prepare_picture(&photo.bytes).unwrap();
    assert!(paste(&decode(&photo.bytes).pixels).bytes == attached.bytes);
}

fn large_pictures_are_scaled_down() {
    let picture = prepare("large.png");
    assert_eq!((picture.width, picture.height), (2560, 1920));
    let preview = Worker::new().decode_preview(&picture.preview, u32::MAX, u32::MAX).unwrap();
    assert_eq!((preview.width, preview.height), (320, 240));
    let shown = Worker::new().decode_picture(&picture.bytes, 333, 1000).unwrap();
    assert_eq!((shown.width, shown.height), (333, 250));
    assert!(shown.pixels.iter().all(|value| *value == 255));
    let as_preview = Worker::new().decode_preview(&picture.bytes, 100, 100);
    assert_eq!(as_preview, Err(PictureError::TooManyPixels));

    let line = Worker::new().prepare_rgba(16_384, 1, &[255; 16_384 * 4]).unwrap();
    assert_eq!((line.width, line.height), (16_384, 1));
    let long = Worker::new().prepare_rgba(700, 5600, &vec![255; 700 * 5600 * 4]).unwrap();
    assert_eq!((long.width, long.height), (640, 5120));
}

fn scaling_does_not_bleed_hidden_colors() {
    let pixels = [[200, 0, 0, 255], [0, 255, 0, 0]].repeat(2560);
    let picture = Worker::new().prepare_rgba(5120, 1, pixels.as_flattened()).unwrap();
    let halved = Worker::new().decode_picture(&picture.bytes, 2560, 1).unwrap();
    assert_eq!(halved.pixels, [200, 0, 0, 128].repeat(2560));
}

fn previews_of_noise_stay_within_their_limit() {
    for (least_alpha, format) in [(255, Format::Jpeg), (1, Format::Png)] {
        let mut state = 1_u32;
        let mut pixel = || {
            state = state.wrapping_mul(747_796_405).wrapping_add(2_891_336_453);
            let [r, g, b, a] = (state ^ state >> 15).to_le_bytes();
            [r, g, b, a.max(least_alpha)]
        };
        let pixels: Vec<u8> = (0..320 * 320).flat_map(|_| pixel()).collect();
        let picture = Worker::new().prepare_rgba(320, 320, &pixels).unwrap();
        assert!(decode(&picture.bytes).pixels == pixels);
        assert!(picture.preview.len() <= PREVIEW_BYTES_MAX);
        assert_eq!(sniff(&picture.preview), Some(format));
    }
    assert_eq!(Worker::new().prepare_rgba(2, 2, &[0; 15]), Err(PictureError::Damaged));
    assert_eq!(Worker::new().prepare_rgba(0, 0, &[]), Err(PictureError::Damaged));
}

fn decoded_animations_stay_within_their_limits() {
    let large = Worker::new().decode_animation(&fixture("large-frames.gif"), 1000, 1000).unwrap();
    assert_eq!((large.frames.len(), large.truncated), (40, false));
    assert!(large.frames.iter().map(|frame| frame.image.pixels.len()).sum::<usize>() <= 128 << 20);
    assert_eq!(large.frames[0].delay.as_millis(), 100);

    for (count, truncated) in [(FRAMES_MAX, false), (FRAMES_MAX + 1, true)] {
        let header = b"GIF89a\x01\0\x01\0\x80\0\0\0\0\0\xff\xff\xff";
        let frame = b",\0\0\0\0\x01\0\x01\0\0\x02\x02\x44\x01\0";
        let file = [&header[..], &frame.repeat(count), b";"].concat();
        let many = Worker::new().decode_animation(&file, 1, 1).unwrap();
        assert_eq!((many.frames.len(), many.truncated), (FRAMES_MAX, truncated));
    }
}

fn truncated_files_are_refused() {
    let stills = ["gps.jpg", "progressive.jpg", "transparent.png", "transparent.webp"];
    for name in stills.into_iter().chain(ANIMATIONS) {
        // Prepared animations end with their pixels.
        let file = if ANIMATIONS.contains(&name) { prepare(name).bytes } else { fixture(name) };
        for length in [16, file.len() / 2, file.len() - 30] {
            let result = Worker::new().prepare_picture(&file[..length]);
            assert_eq!(result, Err(PictureError::Damaged), "{name} at {length}");
            let result = Worker::new().decode_animation(&file[..length], 48, 32);
            assert_eq!(result, Err(PictureError::Damaged), "{name} at {length}");
        }
    }
}

fn decompression_bombs_are_refused() {
    let jpeg = fixture("bomb.jpg");
    assert!(jpeg.len() <= 565);
    let gif = |size: [u16; 2]| {
        let mut file = fixture("transparent.gif");
        file[6..10].copy_from_slice(size.map(u16::to_le_bytes).as_flattened());
        file
    };
    for file in [jpeg, gif([16_385, 32]), gif([8193, 8192])] {
        assert_eq!(Worker::new().decode_picture(&file, 9, 9), Err(PictureError::TooManyPixels));
    }
    assert_eq!(
        Worker::new().prepare_picture(&gif([16_385, 16_384])),
        Err(PictureError::TooManyPixels)
    );
    let mut huge = vec![0; INPUT_BYTES_MAX + 1];
    huge[..3].copy_from_slice(b"\xff\xd8\xff");
    assert_eq!(Worker::new().prepare_picture(&huge), Err(PictureError::FileTooLarge));
}

fn other_files_are_not_pictures() {
    let video = b"\0\0\0\x10ftypisom\0\0\0\0heic";
    for file in [&b""[..], b"<svg></svg>", b"RIFF\0\0\0\0WAVE", video] {
        assert_eq!(sniff(file), None);
        assert_eq!(Worker::new().prepare_picture(file), Err(PictureError::Unsupported));
    }
    let heic = fixture("gps.heic");
    assert_eq!(sniff(&heic), Some(Format::Heic));
    assert_eq!(Worker::new().decode_picture(&heic, 9, 9), Err(PictureError::Unsupported));
}

fn codes_are_found_in_every_format() {
    let code = qrcode::QrCode::new("hello").unwrap();
    let (side, modules) = (code.width() as u32, code.into_colors());
    let picture = image::RgbImage::from_fn((side + 8) * 5, (side + 8) * 5, |x, y| {
        let [x, y] = [x, y].map(|at| (at / 5).checked_sub(4).filter(|at| *at < side));
        let module = x.zip(y).map(|(x, y)| modules[(y * side + x) as usize]);
        image::Rgb([if module == Some(qrcode::Color::Dark) { 0 } else { 255 }; 3])
    });
    for format in [image::ImageFormat::Png, image::ImageFormat::Jpeg, image::ImageFormat::WebP] {
        let mut file = std::io::Cursor::new(Vec::new());
        picture.write_to(&mut file, format).unwrap();
        assert_eq!(Worker::new().scan_codes(file.get_ref(), u32::MAX).unwrap(), ["hello"]);
        assert_eq!(Worker::new().scan_codes(file.get_ref(), 16), Ok(Vec::new()));
    }
    assert_eq!(Worker::new().scan_codes(b"hello", u32::MAX), Err(PictureError::Unsupported));
    assert_eq!(Worker::new().scan_codes(b"\x89PNG\r\n\x1A\n", 99), Err(PictureError::Damaged));
    let bomb = b"GIF89a\xff\xff\xff\xff\0\0\0,\0\0\0\0\x01\0\x01\0\x80\0\0\0\0\0\0\x02\x02D\x01\0;";
    assert_eq!(Worker::new().scan_codes(bomb, u32::MAX), Err(PictureError::TooManyPixels));
}

fn heic_is_converted() {
    for name in ["gps.heic", "two-pictures.heic", "second-primary.heic", "exif-rotation.heic"] {
        let picture = prepare(name);
        assert_eq!((picture.format, picture.width, picture.height), (Format::Jpeg, 96, 64));
        assert_quadrants(&decode(&picture.bytes), COLORS, name);
    }
    assert_no_metadata(&prepare("gps.heic"), "gps.heic");
    assert!(decode(&prepare("transparent.heic").bytes).pixels[3].abs_diff(128) <= 6);
    let truncated = Worker::new().prepare_picture(&fixture("gps.heic")[..100]);
    assert_eq!(truncated, Err(PictureError::HeicConversionFailed));
}

fn exiftool_finds_no_metadata() {
    let list = |file: &[u8]| {
        let tags = ["-EXIF:all", "-XMP:all", "-IPTC:all", "-ICC_Profile:all", "-Comment"];
        let mut exiftool = Command::new("exiftool");
        exiftool.args(tags).args(["-a", "-Warning", "-Error", "-"]);
        String::from_utf8(filter(&mut exiftool, file)).unwrap()
    };
    for name in ["gps.jpg", "xmp.jpg", "gps.png"].into_iter().chain(ANIMATIONS) {
        assert!(list(&fixture(name)).contains("GPS Latitude"), "{name}");
        assert_eq!(list(&prepare(name).bytes), "", "{name}");
    }
}

/// Builds a grey JPEG with three components, in which each block takes two zero bits.
fn grey_jpeg(width: u16, height: u16) -> Vec<u8> {
    let segment =
        |marker: u8, body: &[u8]| [&[0xff, marker, 0, body.len() as u8 + 2], body].concat();
    let table = |class: u8| segment(0xc4, &[&[class, 1][..], &[0; 16]].concat());
    let size = [
        &[8][..],
        &height.to_be_bytes(),
        &width.to_be_bytes(),
        &[3, 1, 0x11, 0, 2, 0x11, 0, 3, 0x11, 0],
    ]
    .concat();
    let blocks = 3 * usize::from(width.div_ceil(8)) * usize::from(height.div_ceil(8));
    [
        vec![0xff, 0xd8],
        segment(0xfe, b"SECRET"),
        segment(0xdb, &[&[0][..], &[1; 64]].concat()),
        segment(0xc0, &size),
        table(0),
        table(0x10),
        segment(0xda, &[3, 1, 0, 2, 0, 3, 0, 0, 63, 0]),
        vec![0; blocks.div_ceil(4)],
        vec![0xff, 0xd9],
    ]
    .concat()
}

fn sent_size(width: u16, height: u16) -> (u32, u32) {
    // A debug build decodes many times more slowly.
    let worker = Worker::new().with_timeout(std::time::Duration::from_secs(600));
    let picture = worker.prepare_picture(&grey_jpeg(width, height)).unwrap();
    assert!(!contains(&picture.bytes, "SECRET"));
    assert_quadrants(&decode(&picture.bytes), [[128, 128, 128, 255]; 4], "grey");
    (picture.width, picture.height)
}

fn long_pictures_are_sent() {
    assert_eq!(sent_size(17_000, 100), (16_384, 96));
    assert_eq!(sent_size(1080, 18_000), (443, 7390));
}

fn a_photo_of_200_megapixels_is_sent() {
    assert_eq!(sent_size(16_320, 12_240), (2560, 1920));
}

fn a_telemetry_track_cannot_be_removed() {
    let found =
        LocationFindings::of(b"\0\0\0\x20moov\0\0\0\x18stsd\0\0\0\0\0\0\0\x01\0\0\0\x08gpmd");
    assert!(found.has_location() && !found.is_removable());
    for name in ["subtitles.mp4", "subtitles.mkv"] {
        assert!(!LocationFindings::of(&fixture(name)).is_removable(), "{name}");
    }
}

fn exiftool_finds_only_the_location_removed() {
    let list = |file: &[u8]| {
        String::from_utf8(filter(Command::new("exiftool").args(["-a", "-n", "-ee", "-"]), file))
            .unwrap()
    };
    for name in [
        "gps.mp4", "gps.mov", "keys.mov", "gps.mkv", "gps.flv", "gps.tiff", "gps.jpg", "xmp.jpg",
        "gps.webp", "gps.heic",
    ] {
        let mut file = fixture(name);
        let (before, found) = (list(&file), LocationFindings::of(&file));
        assert!(before.contains("48.8") && found.is_removable(), "{name}: {before}");
        found.remove(0, &mut file);
        let after = list(&file);
        assert!(
            !after.contains("48.8") && !LocationFindings::of(&file).has_location(),
            "{name}: {after}"
        );
        for word in ["KEPT", "SECRET", "Image Size", "Warning"] {
            assert_eq!(before.contains(word), after.contains(word), "{name}: {after}");
        }
    }
}

fn prepare(name: &str) -> Picture {
    Worker::new().prepare_picture(&fixture(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn decode(bytes: &[u8]) -> Rgba {
    Worker::new().decode_picture(bytes, u32::MAX, u32::MAX).unwrap()
}

fn contains(bytes: &[u8], text: &str) -> bool {
    memchr::memmem::find(bytes, text.as_bytes()).is_some()
}

fn assert_no_metadata(picture: &Picture, name: &str) {
    assert!(contains(&fixture(name), "SECRET"), "{name}");
    for file in [&picture.bytes, &picture.preview] {
        for word in ["SECRET", "Exif", "EXIF", "eXIf", "xmpmeta", "ICCP"] {
            assert!(!contains(file, word), "{name} has {word}");
        }
        assert_eq!(Worker::new().has_location(file), Ok(false), "{name}");
    }
}

fn assert_animation(picture: &Picture, name: &str) {
    assert_eq!((picture.width, picture.height, picture.animated), (48, 32, true), "{name}");
    let frames = Worker::new().decode_animation(&picture.bytes, 48, 32).unwrap().frames;
    let delays: Vec<_> = frames.iter().map(|frame| frame.delay.as_millis()).collect();
    assert_eq!(delays, [50, 120, 300], "{name}");
    for (shift, frame) in frames.iter().enumerate() {
        let color = |index: usize| COLORS[(index + shift) % 4];
        assert_quadrants(&frame.image, [color(0), color(1), color(2), [0; 4]], name);
    }
}

fn quadrants(image: &Rgba) -> [[u8; 4]; 4] {
    [(1, 1), (3, 1), (1, 3), (3, 3)].map(|(x, y)| {
        let index = image.height * y / 4 * image.width + image.width * x / 4;
        image.pixels.as_chunks().0[index as usize]
    })
}

fn is_close(a: [u8; 4], b: [u8; 4]) -> bool {
    a[3] == b[3] && (a[3] == 0 || a.iter().zip(b).all(|(a, b)| a.abs_diff(b) <= 6))
}

#[track_caller]
fn assert_quadrants(image: &Rgba, expected: [[u8; 4]; 4], name: &str) {
    let found = quadrants(image);
    let close = found.iter().zip(expected).all(|(found, expected)| is_close(*found, expected));
    assert!(close, "{name}: {found:?} instead of {expected:?}");
}
