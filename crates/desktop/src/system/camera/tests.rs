use std::cell::RefCell;

use image::codecs::jpeg::JpegEncoder;
use image::{DynamicImage, RgbaImage};

use super::*;
use crate::system::qr::Code;

/// A frame size that fits a code with a small margin.
const SIZE: [usize; 2] = [640, 480];

/// Returns a camera's view of a screen that shows a code.
fn scene(text: &str) -> Picture {
    let code = Code::new(text).expect("short").picture(6);
    let [width, height] = SIZE;
    let mut rgba = [0x90, 0x80, 0x60, 0xFF].repeat(width * height);
    for (row, line) in code.rgba.chunks_exact(code.size[0] * 4).enumerate() {
        let from = ((row + 40) * width + 150) * 4;
        rgba[from..from + line.len()].copy_from_slice(line);
    }
    Picture { size: SIZE, rgba }
}

fn jpeg(picture: &Picture) -> Vec<u8> {
    let [width, height] = picture.size.map(|side| side as u32);
    let picture = RgbaImage::from_raw(width, height, picture.rgba.clone()).expect("four bytes");
    let mut jpeg = Vec::new();
    let rgb = DynamicImage::from(picture).into_rgb8();
    rgb.write_with_encoder(JpegEncoder::new_with_quality(&mut jpeg, 90)).expect("memory takes it");
    jpeg
}

/// A JPEG file without its Huffman tables, as many cameras send it.
fn without_tables(jpeg: &[u8]) -> Vec<u8> {
    let mut rest = &jpeg[2..];
    let mut short = jpeg[..2].to_vec();
    while rest[1] != 0xDA {
        let length = 2 + usize::from(u16::from_be_bytes([rest[2], rest[3]]));
        if rest[1] != 0xC4 {
            short.extend(&rest[..length]);
        }
        rest = &rest[length..];
    }
    short.extend(rest);
    short
}

fn yuyv(picture: &Picture) -> Vec<u8> {
    let light = |dot: &[u8]| (16 + u32::from(dot[1]) * 219 / 255) as u8;
    picture
        .rgba
        .as_chunks::<8>()
        .0
        .iter()
        .flat_map(|two| [light(two), 128, light(&two[4..]), 128])
        .collect()
}

/// Returns the events after scanning the same frame several times.
fn scan_events(format: Format, bytes: &[u8]) -> (Vec<Picture>, Vec<String>) {
    let told = RefCell::new((Vec::new(), Vec::new()));
    let mut scanner = Scanner::default();
    for _ in 0..8 {
        scanner.scan(&Frame { format, size: SIZE, bytes }, |event| match event {
            Event::Frame(picture) => told.borrow_mut().0.push(picture),
            Event::Codes(texts) => told.borrow_mut().1.extend(texts),
            Event::Ended(fault) => panic!("{fault}"),
        });
    }
    told.into_inner()
}

#[test]
fn codes_are_read_from_each_format() {
    let text = "MESH:AGFIRY65OQE7DFP5KLNS2PF2LVZM";
    let scene = scene(text);
    let file = jpeg(&scene);
    let short = without_tables(&file);
    assert!(short.len() < file.len());
    for (format, bytes) in
        [(Format::Jpeg, file), (Format::Jpeg, short), (Format::Yuyv, yuyv(&scene))]
    {
        let (pictures, codes) = scan_events(format, &bytes);
        assert_eq!(pictures.len(), 8);
        assert!(pictures.iter().all(|picture| picture.size == SIZE));
        assert!(codes.iter().any(|code| code == text), "{format:?}");
    }
}

#[test]
fn colours_are_those_of_the_standard() {
    // Two pixels each: white, black, red, green, blue.
    let bytes = [
        [235, 128, 235, 128],
        [16, 128, 16, 128],
        [81, 90, 81, 240],
        [145, 54, 145, 34],
        [41, 240, 41, 110],
    ];
    let frame = Frame { format: Format::Yuyv, size: [10, 1], bytes: bytes.as_flattened() };
    let picture = pixels::picture(&frame).expect("whole");
    let wanted = [[255, 255, 255], [0, 0, 0], [255, 0, 0], [0, 255, 0], [0, 0, 255]];
    for (two, wanted) in picture.rgba.as_chunks::<8>().0.iter().zip(wanted) {
        assert_eq!(two[..4], two[4..]);
        assert!(two.iter().zip(wanted).all(|(is, wanted)| is.abs_diff(wanted) <= 2), "{two:?}");
    }
}

#[test]
fn corrupt_frames_are_ignored() {
    let scene = scene("a");
    let (file, dots) = (jpeg(&scene), yuyv(&scene));
    for (format, bytes) in [
        (Format::Jpeg, &[][..]),
        (Format::Jpeg, &file[..100]),
        (Format::Jpeg, &dots),
        (Format::Yuyv, &dots[..dots.len() - 1]),
    ] {
        assert!(scan_events(format, bytes).0.is_empty(), "{format:?} of {}", bytes.len());
    }
}

#[test]
fn a_preview_is_small() {
    let large = Picture { size: [1280, 720], rgba: vec![7; 1280 * 720 * 4] };
    assert_eq!(pixels::preview(&large), Picture { size: [640, 360], rgba: vec![7; 640 * 360 * 4] });
    let odd = Picture { size: [1283, 3], rgba: vec![7; 1283 * 3 * 4] };
    assert_eq!(pixels::preview(&odd), Picture { size: [427, 1], rgba: vec![7; 427 * 4] });
}

#[test]
fn a_missing_camera_is_reported() {
    let (found, received) = std::sync::mpsc::channel();
    list(move |devices| found.send(devices).expect("the test listens"));
    received.recv().expect("the thread answers");

    let (events, received) = std::sync::mpsc::channel();
    let gone = Device { name: "none".into(), path: "/dev/video-none".into() };
    let _camera = Camera::start(gone, move |event| events.send(event).expect("the test listens"));
    let event = received.recv().expect("the thread answers");
    assert!(matches!(event, Event::Ended(CameraError::Gone)), "{event:?}");
}

#[test]
fn a_camera_that_is_plugged_in_is_noticed() {
    let here = Arc::new(AtomicBool::new(false));
    let (connected_devices, is_there) = (Arc::clone(&here), Arc::clone(&here));
    let (told, heard) = mpsc::channel();
    let watch = CameraWatch::start_with(
        move || connected_devices.load(Ordering::Acquire),
        move || is_there.load(Ordering::Acquire),
        move |is_there| told.send(is_there).expect("the test listens"),
    );
    let next = || heard.recv_timeout(Duration::from_secs(10));
    assert_eq!(next(), Ok(false));
    here.store(true, Ordering::Release);
    assert_eq!(next(), Ok(true));
    drop(watch);
    assert_eq!(next(), Err(RecvTimeoutError::Disconnected), "nobody looks any more");
}
