//! Detecting that a profile is a copy.

use std::time::Instant;

use super::*;

fn location_of(dir: &Path) -> Vec<u8> {
    open(dir, None).expect("it opens").location().expect("this system tells")
}

/// Calls `make` for each file and the path of the same name under `to`.
fn each(from: &Path, to: &Path, make: fn(&Path, &Path)) {
    fs::create_dir_all(to).expect("a folder");
    for entry in fs::read_dir(from).expect("readable") {
        let path = entry.expect("readable").path();
        let to = to.join(path.file_name().expect("a name"));
        if path.is_dir() { each(&path, &to, make) } else { make(&path, &to) }
    }
}

/// Copies a file, preserving its mtime. An existing file is overwritten in place.
fn copy(from: &Path, to: &Path) {
    fs::copy(from, to).expect("copied");
    let changed = fs::metadata(from).and_then(|from| from.modified()).expect("a time");
    let to = fs::OpenOptions::new().write(true).open(to).expect("writable");
    to.set_modified(changed).expect("the same time");
}

#[test]
fn copying_changes_the_location_and_moving_does_not() {
    let (parent, dir) = place();
    made(&dir, None);
    let at = |name: &str| parent.path().join(name);
    let before = location_of(&dir);
    assert_eq!(location_of(&dir), before, "another start");
    fs::rename(&dir, at("moved")).expect("moved");
    assert_eq!(location_of(&at("moved")), before, "moved on one disk");
    fs::rename(at("moved"), &dir).expect("moved back");
    each(&dir, &at("copy"), copy);
    assert_ne!(location_of(&at("copy")), before);
    assert_eq!(location_of(&dir), before, "the original");

    // Some tools replace only the database, since nothing else has changed.
    each(&dir, &at("linked"), |from, to| fs::hard_link(from, to).expect("linked"));
    let before = location_of(&dir);
    assert_eq!(location_of(&at("linked")), before, "the same files");
    copy(&dir.join(STORE_FILE), &at("new"));
    fs::rename(at("new"), at("linked").join(STORE_FILE)).expect("replaced");
    assert_ne!(location_of(&at("linked")), before, "another database");

    if cfg!(windows) {
        // An overwritten file keeps its id.
        return;
    }
    // Copy into the existing files. File timestamps have a granularity of several milliseconds.
    let (before, until) = (location_of(&dir), Instant::now() + Duration::from_secs(10));
    while location_of(&dir) == before {
        assert!(Instant::now() < until, "it looks the same");
        each(&at("copy"), &dir, copy);
    }
}
