//! Client-defined notes.

use tortalk_testkit::secret_search::search;

use super::*;
use crate::notes::NoteError;

fn keep(profile: &Profile, name: &str, note: &str) -> Result<(), NoteError> {
    profile.keep_note(name, note, &mut OsEntropy)
}

fn files(dir: &Path) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(dir.join("notes")) else { return Vec::new() };
    entries.map(|entry| entry.expect("an entry").path()).collect()
}

#[test]
fn a_note_is_there_after_the_next_start_and_gone_when_it_is_emptied() {
    let (_parent, dir) = place();
    let profile = make(&dir, None).expect("a new profile");
    assert_eq!(profile.note("draft.bob"), Ok(None));
    assert_eq!(keep(&profile, "draft.bob", ""), Ok(()), "there is nothing to forget");
    assert!(!dir.join("notes").exists());
    keep(&profile, "draft.bob", "See you at ").expect("a note");
    keep(&profile, "draft.bob", "See you at noon\n\0 🦊").expect("another in its place");
    keep(&profile, "muted", "[]").expect("a second note");
    drop(profile);
    let profile = open(&dir, None).expect("a profile");
    assert_eq!(profile.note("draft.bob"), Ok(Some("See you at noon\n\0 🦊".to_owned())));
    keep(&profile, "draft.bob", "").expect("forgotten");
    assert_eq!(profile.note("draft.bob"), Ok(None));
    assert_eq!(profile.note("muted"), Ok(Some("[]".to_owned())));
    assert_eq!(files(&dir).len(), 1);
}

#[test]
fn neither_a_note_nor_its_name_can_be_read_without_the_key() {
    let (_parent, dir) = place();
    // Without a passphrase the key is stored in cleartext, but the note is not.
    let profile = make(&dir, None).expect("a new profile");
    keep(&profile, "draft.0123456789abcdef", "nobody reads this yet").expect("a note");
    assert_eq!(search(&dir, b"nobody reads this yet"), []);
    assert_eq!(search(&dir, b"0123456789abcdef"), []);
    #[cfg(unix)]
    {
        let mode = |path: &Path| fs::metadata(path).expect("it exists").permissions().mode();
        for path in files(&dir) {
            assert_eq!(mode(&path) & 0o777, 0o600, "{}", path.display());
        }
        assert_eq!(mode(&dir.join("notes")) & 0o777, 0o700);
    }
}

#[test]
fn a_damaged_note_is_reported_and_can_be_replaced() {
    let (_parent, dir) = place();
    let profile = make(&dir, None).expect("a new profile");
    keep(&profile, "a", "first").expect("a note");
    let path = files(&dir).remove(0);
    let whole = fs::read(&path).expect("a file");
    keep(&profile, "b", "second").expect("a note");
    let other = files(&dir).into_iter().find(|file| *file != path).expect("a second file");
    let mut newer = whole.clone();
    newer[9] += 1;
    let changed = |at: usize| {
        let mut bytes = whole.clone();
        bytes[at] ^= 1;
        bytes
    };
    for bytes in [
        Vec::new(),
        b"torT".to_vec(),
        whole[..9].to_vec(),
        whole[..whole.len() - 1].to_vec(),
        changed(0),
        changed(20),
        changed(whole.len() - 1),
        fs::read(&other).expect("a file"),
        vec![7; 1024 * 1024],
    ] {
        fs::write(&path, &bytes).expect("written");
        assert_eq!(profile.note("a"), Err(NoteError::Damaged { path: path.clone() }));
        keep(&profile, "a", "anew").expect("a note in its place");
        assert_eq!(profile.note("a"), Ok(Some("anew".to_owned())));
    }
    fs::write(&path, newer).expect("written");
    assert_eq!(profile.note("a"), Err(NoteError::Newer { path }));
    assert_eq!(profile.note("b"), Ok(Some("second".to_owned())), "the others are as they were");
}

#[test]
fn names_sizes_and_numbers_have_their_limits() {
    let (_parent, dir) = place();
    let profile = make(&dir, None).expect("a new profile");
    for name in ["", "A", "a/b", "ä", "a b", "a\n", &"a".repeat(65)] {
        assert_eq!(keep(&profile, name, "x"), Err(NoteError::Name), "{name:?}");
        assert_eq!(profile.note(name), Err(NoteError::Name), "{name:?}");
    }
    let longest = "ä".repeat(128 * 1024);
    let too_long = format!("{longest}.");
    let bytes = too_long.len();
    assert_eq!(keep(&profile, "0", &too_long), Err(NoteError::TooLong { bytes }));
    for n in 0..63 {
        keep(&profile, &n.to_string(), "x").expect("there is room");
    }
    for name in [".."; 2] {
        keep(&profile, name, &longest).expect("the last, and in its place again");
    }
    assert_eq!(profile.note(".."), Ok(Some(longest)));
    assert_eq!(keep(&profile, "one-more", "x"), Err(NoteError::TooMany));
    keep(&profile, "7", "").expect("forgotten");
    keep(&profile, "one-more", "x").expect("there is room again");
    assert_eq!(files(&dir).len(), 64);
}

#[test]
fn what_a_crash_left_of_a_note_is_erased_at_the_next_start() {
    let (_parent, dir) = place();
    let profile = make(&dir, None).expect("a new profile");
    keep(&profile, "a", "whole").expect("a note");
    drop(profile);
    let whole = files(&dir);
    fs::write(dir.join("notes/.0.note.new"), "half").expect("a file");
    fs::write(dir.join("notes/1.note.erasing"), "half").expect("a file");
    let profile = open(&dir, None).expect("a profile");
    assert_eq!(files(&dir), whole);
    assert_eq!(profile.note("a"), Ok(Some("whole".to_owned())));
}
