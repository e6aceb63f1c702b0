use std::fs;
use std::sync::mpsc::Receiver;
use std::time::Duration;

use super::*;

/// Returns the events from scanning these files with a German UI.
fn scan_events(worker: &Worker, paths: Vec<PathBuf>) -> Vec<BackendEvent> {
    let (sender, heard): (EventSender, Receiver<BackendEvent>) = EventSender::new();
    scan_images(worker, paths, &Arc::new(Translator::for_language("de")), &sender);
    drop(sender);
    std::iter::from_fn(|| heard.recv_timeout(Duration::from_secs(10)).ok()).collect()
}

#[test]
fn image_errors_are_localised() {
    let dir = tempfile::tempdir().expect("a folder");
    let (note, gone) = (dir.path().join("note.txt"), dir.path().join("gone.png"));
    fs::write(&note, "a note").expect("our own folder");
    let [BackendEvent::ScanFinished, BackendEvent::Failed(NoticeScope::Dialog, line)] =
        &scan_events(&Worker::new(), vec![note.clone()])[..]
    else {
        panic!("it is no picture")
    };
    assert_eq!(*line, "Das ist kein Bild in PNG, JPEG oder WebP.".into());
    let both = scan_events(&Worker::new(), vec![note, gone]);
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

#[cfg(unix)]
#[test]
fn each_dropped_image_is_scanned() {
    let dir = tempfile::tempdir().expect("a folder");
    // This worker answers with one code, whose text is the file.
    let (echo, script) =
        (dir.path().join("worker"), r"printf '\0\1\0\0\0'; head -c 30 | tail -c +2");
    tortalk_testkit::executable::write_script(&echo, &format!("#!/bin/sh\n{script}\n"));
    let files = ["GIF89aone", "GIF89atwo"].map(|text| {
        fs::write(dir.path().join(text), text).expect("our own folder");
        dir.path().join(text)
    });
    let all = scan_events(&Worker::with_program(echo), files.into());
    let [
        BackendEvent::Dropped(_, Ok(one)),
        BackendEvent::Dropped(_, Ok(two)),
        BackendEvent::ScanFinished,
    ] = &all[..]
    else {
        panic!("{all:?}")
    };
    assert_eq!([one.concat(), two.concat()], ["GIF89aone", "GIF89atwo"]);
}
