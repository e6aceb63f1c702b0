use std::fs;
use std::sync::mpsc::Receiver;
use std::time::Duration;

use super::*;

/// Returns the events from scanning these files with a German UI.
fn told(paths: Vec<PathBuf>) -> Vec<News> {
    let (tell, heard): (Tell, Receiver<News>) = Tell::new();
    read_dropped(paths, &Arc::new(Words::of("de")), &tell);
    drop(tell);
    std::iter::from_fn(|| heard.recv_timeout(Duration::from_secs(10)).ok()).collect()
}

#[test]
fn what_is_wrong_with_a_picture_is_said_in_the_language_of_the_window() {
    let dir = tempfile::tempdir().expect("a folder");
    let (note, gone) = (dir.path().join("note.txt"), dir.path().join("gone.png"));
    fs::write(&note, "a note").expect("our own folder");
    let [News::ScanOver, News::Told(About::Dialog, line)] = &told(vec![note.clone()])[..] else {
        panic!("it is no picture")
    };
    assert_eq!(*line, "Das ist kein Bild in PNG, JPEG oder WebP.".into());
    let both = told(vec![note, gone]);
    let [News::Dropped(first, Err(line)), News::Dropped(second, Err(_)), News::ScanOver] =
        &both[..]
    else {
        panic!("{both:?}")
    };
    assert_eq!((&**first, &**second), ("note.txt", "gone.png"));
    assert_eq!(line, "Das ist kein Bild in PNG, JPEG oder WebP.");
}

#[test]
fn of_several_pictures_each_is_read() {
    let dir = tempfile::tempdir().expect("a folder");
    let draw = |text: &str| {
        let path = dir.path().join(format!("{text}.png"));
        let [width, height] = Code::new(text).expect("short").picture(4).size;
        let rgba = Code::new(text).expect("short").picture(4).rgba;
        let picture = image::RgbaImage::from_raw(width as u32, height as u32, rgba);
        picture.expect("four bytes").save(&path).expect("our own folder");
        path
    };
    let all = told(vec![draw("one"), draw("two")]);
    let [News::Dropped(_, Ok(one)), News::Dropped(_, Ok(two)), News::ScanOver] = &all[..] else {
        panic!("{all:?}")
    };
    assert_eq!((&one[..], &two[..]), (&["one".to_owned()][..], &["two".to_owned()][..]));
}
