use std::fs;
use std::sync::mpsc::Receiver;
use std::time::Duration;

use super::*;

/// Returns the events from scanning these files with a German UI.
fn scan_events(paths: Vec<PathBuf>) -> Vec<BackendEvent> {
    let (sender, heard): (EventSender, Receiver<BackendEvent>) = EventSender::new();
    scan_images(paths, &Arc::new(Translator::for_language("de")), &sender);
    drop(sender);
    std::iter::from_fn(|| heard.recv_timeout(Duration::from_secs(10)).ok()).collect()
}

#[test]
fn image_errors_are_localised() {
    let dir = tempfile::tempdir().expect("a folder");
    let (note, gone) = (dir.path().join("note.txt"), dir.path().join("gone.png"));
    fs::write(&note, "a note").expect("our own folder");
    let [BackendEvent::ScanFinished, BackendEvent::Failed(NoticeScope::Dialog, line)] =
        &scan_events(vec![note.clone()])[..]
    else {
        panic!("it is no picture")
    };
    assert_eq!(*line, "Das ist kein Bild in PNG, JPEG oder WebP.".into());
    let both = scan_events(vec![note, gone]);
    let [
        BackendEvent::Dropped(first, Err(line)),
        BackendEvent::Dropped(second, Err(_)),
        BackendEvent::ScanFinished,
    ] = &both[..]
    else {
        panic!("{both:?}")
    };
    assert_eq!((&**first, &**second), ("note.txt", "gone.png"));
    assert_eq!(line, "Das ist kein Bild in PNG, JPEG oder WebP.");
}

#[test]
fn each_dropped_image_is_scanned() {
    let dir = tempfile::tempdir().expect("a folder");
    let draw = |text: &str| {
        let path = dir.path().join(format!("{text}.png"));
        let [width, height] = Code::new(text).expect("short").picture(4).size;
        let rgba = Code::new(text).expect("short").picture(4).rgba;
        let picture = image::RgbaImage::from_raw(width as u32, height as u32, rgba);
        picture.expect("four bytes").save(&path).expect("our own folder");
        path
    };
    let all = scan_events(vec![draw("one"), draw("two")]);
    let [
        BackendEvent::Dropped(_, Ok(one)),
        BackendEvent::Dropped(_, Ok(two)),
        BackendEvent::ScanFinished,
    ] = &all[..]
    else {
        panic!("{all:?}")
    };
    assert_eq!((&one[..], &two[..]), (&["one".to_owned()][..], &["two".to_owned()][..]));
}
