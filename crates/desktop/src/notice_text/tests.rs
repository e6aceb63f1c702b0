use std::fs;
use std::path::{Path, PathBuf};

use tortalk_client::profiles;
use tortalk_node::control::protocol::Text;

use super::*;
use crate::i18n::LANGUAGES;

fn shown(language: &str, text: impl Into<NoticeText>) -> String {
    text.into().localize(&Translator::for_language(language)).replace(['\u{2068}', '\u{2069}'], "")
}

fn open_error(dir: &Path) -> OpenProfileError {
    profiles::open(dir, profiles::given(None)).map(drop).expect_err("the profile does not open")
}

#[test]
fn a_rejection_is_chosen_by_its_kind_and_keeps_only_useful_detail() {
    let text = |kind| NoticeText::rejected(kind, "any wording");
    assert_eq!(shown("de", text(ErrorKind::NotAContact)), "Diese Person ist kein Kontakt von dir.");
    assert_eq!(
        shown("de", text(ErrorKind::SettingsFailed)),
        "Die Einstellungen konnten nicht gespeichert werden. Details: any wording"
    );
    assert_eq!(shown("en", text(ErrorKind::Other)), "Something went wrong. Details: any wording");
}

#[test]
fn errors_of_a_real_profile_are_translated_and_name_the_file() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    let profile = profiles::create(&dir, "Alice", None).expect("a new profile");
    let in_use = shown("de", open_error(&dir));
    assert!(in_use.starts_with("Ein anderer torTalk-Prozess"), "{in_use}");
    drop(profile);

    let exists = profiles::create(&dir, "Bob", None).map(drop).expect_err("the folder is taken");
    assert!(matches!(exists.into(), NoticeText::Detailed("error-folder-not-empty", _)));

    let identity = dir.join("identity.bin");
    fs::write(&identity, b"damaged").expect("our own file");
    let damaged = shown("de", SessionError::from(open_error(&dir)));
    assert!(damaged.starts_with("Eine Schlüsseldatei"), "{damaged}");
    assert!(damaged.contains(&*identity.to_string_lossy()), "{damaged}");
}

#[test]
fn a_full_disk_is_recognised_inside_other_errors() {
    let file = FileError::Unwritable { path: PathBuf::from("keys"), fault: SqliteError::Full };
    let store = || StoreError::Fault(SqliteError::Full);
    let texts: [NoticeText; 4] = [
        PassphraseError::Write(file.clone()).into(),
        RecoveryError::Open(OpenError::File(file)).into(),
        RepairError::Store(store()).into(),
        SessionError::Ended(NodeError::Store(store())).into(),
    ];
    for text in texts {
        assert!(matches!(text, NoticeText::Detailed("error-disk-full", _)), "{text:?}");
    }
}

/// Mixing these two up would make the user destroy the only valid sheet.
#[test]
fn a_failed_key_change_says_which_recovery_sheet_to_keep() {
    let cause = || OpenError::KeyMissing { path: PathBuf::from("keys") };
    assert!(shown("en", RecoveryError::Unfinished(cause())).contains("Keep both"));
    assert!(shown("en", RecoveryError::Unchanged(cause())).contains("Keep the old"));
}

#[test]
fn no_language_shows_an_error_in_english() {
    let sources = [&[include_str!("../../locales/en/errors.ftl")], Text::catalogue("en")].concat();
    let lines = sources.iter().flat_map(|source| source.lines());
    let ids = lines.filter_map(|line| Some(line.split_once(" = ")?.0));
    let is_error = |id: &&str| id.starts_with("error-") && *id != "error-with-detail";
    let ids: Vec<_> = ids.filter(is_error).collect();
    assert!(ids.contains(&"error-blocked"));
    assert!(ids.contains(&"error-disk-full"));
    let english = Translator::for_language("en");
    for language in LANGUAGES.iter().filter(|language| language.code != "en") {
        let words = Translator::for_language(language.code);
        for id in &ids {
            assert_ne!(words.tr(id), english.tr(id), "{}", language.name);
        }
    }
}
