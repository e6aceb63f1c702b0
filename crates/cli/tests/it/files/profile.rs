//! Files in backups and exports, and the deletion of a profile.

use std::ops::ControlFlow;
use std::os::unix::fs::PermissionsExt as _;

use tortalk_node::UnixMillis;
use tortalk_node::profile::backup::{BackupSource, Existing, Progress, Step};
use tortalk_node::profile::{Argon2Cost, Passphrase};

use super::*;
use crate::backup::{back_up_cheaply, with_secret};

/// Gives Note to self a large, a small and a disappearing file. Returns their ids.
fn three_files(home: &Home, profile: &Profile<'_>) -> [String; 3] {
    [("large <b>.bin", PIECES), ("small.txt", 10), ("fleeting.bin", PIECES)].map(|(name, size)| {
        if name == "fleeting.bin" {
            profile.run(&["timer", "@self", "1h"]).ok();
        }
        create(home, name, size);
        send_queued(profile, "@self", name).0
    })
}

#[test]
fn a_backup_restores_all_files_except_disappearing_ones() {
    let home = Home::new();
    let alice = home.profile("alice");
    let [plain, full] = ["plain.tortalk", "full.tortalk"];
    back_up_cheaply(&alice, &home.path().join(plain));
    three_files(&home, &alice);
    assert_eq!(names_in(&home, "alice/attachments").len(), 2);
    let node = alice.start();
    back_up_cheaply(&alice, &home.path().join(full));
    drop(node);
    assert_eq!([plain, full].map(|name| read(&home, name)[9]), [1, 2], "the format's version");

    // Into a new folder, and over an existing profile.
    for (profile, flags) in [(Profile::at(&home, "new"), &[][..]), (alice, &["--replace"])] {
        with_secret(&profile, &[&["restore", full], flags].concat()).ok();
        let name = profile.dir.file_name().unwrap().to_str().unwrap();
        // Before a node could remove an orphan.
        assert_eq!(names_in(&home, &format!("{name}/attachments")).len(), 1);
        let folder = format!("from-{name}");
        profile.run(&["files", "save", "--all", "@self", "--to", &folder]).ok();
        assert_eq!(names_in(&home, &folder), ["large _b_.bin", "small.txt"]);
        assert!(read(&home, &format!("{folder}/large _b_.bin")) == read(&home, "large <b>.bin"));
    }
}

#[test]
fn a_backup_succeeds_while_files_are_removed() {
    let home = Home::new();
    let alice = home.profile("alice");
    let content = create(&home, "a.bin", PIECES);
    let ids = [(); 2].map(|()| send_queued(&alice, "@self", "a.bin").0);
    let _node = alice.start();
    // The first report of this step comes while the first file is open.
    let mut remove = |progress: Progress| {
        if progress.step == Step::Writing && !names_in(&home, "alice/attachments").is_empty() {
            alice.run(&["files", "remove", &ids[0], &ids[1], "--yes"]).ok();
            wait_until("the removal", || names_in(&home, "alice/attachments").is_empty());
        }
        ControlFlow::Continue(())
    };
    let (secret, file) =
        (Passphrase::new("secret".to_owned()).unwrap(), home.path().join("backup"));
    let (source, key) = (BackupSource::open(&alice.dir, None).unwrap(), (&secret, Argon2Cost::MIN));
    source.write(&file, Existing::Keep, key, UnixMillis(1_790_000_000_000), &mut remove).unwrap();

    let restored = Profile::at(&home, "new");
    assert!(with_secret(&restored, &["restore", "backup"]).stderr.contains("lacks these files"));
    let saved = restored.run(&["files", "save", "--all", "@self"]);
    assert!(saved.stderr.ends_with("could not save 1 of 2 files\n"), "{saved:?}");
    assert!(read(&home, "Downloads/a.bin") == content);
}

#[test]
fn an_export_includes_the_files_except_disappearing_ones() {
    let home = Home::new();
    let alice = home.profile("alice");
    let [large, small, _] = three_files(&home, &alice);
    let names = [format!("{large}-large _b_.bin"), format!("{small}-small.txt")];
    let exported = alice.json(&["export", "@self", "-o", "notes.json"]).remove(0);
    assert_eq!((&exported["files"], &exported["folder"]), (&json!(2), &json!("notes.json.files")));
    let document: Value = serde_json::from_slice(&read(&home, "notes.json")).unwrap();
    let copy = document["items"][0]["copy"].as_str().unwrap();
    assert!(read(&home, copy) == read(&home, "large <b>.bin"));
    assert!(!document.to_string().contains("fleeting"));
    let folder = fs::metadata(home.path().join("notes.json.files")).unwrap();
    assert_eq!(folder.permissions().mode() & 0o777, 0o700);

    fs::remove_file(home.path().join("notes.json")).unwrap();
    refused(&alice, &["export", "@self", "-o", "notes.json"], 65, "unusable");
    alice.run(&["files", "remove", &large, "--yes"]).ok();
    let again = alice.json(&["export", "@self", "-o", "notes.json", "--replace"]).remove(0);
    assert_eq!((&again["files"], &again["files_missing"]), (&json!(1), &json!(1)));
    let found = names_in(&home, "notes.json.files");
    assert!(found.len() == 2 && names.iter().all(|name| found.contains(name)), "{found:?}");
    assert!(!names_in(&home, "").concat().contains("partial"));

    let printed = alice.run(&["export", "@self"]);
    assert!(printed.stdout.contains("  Attached file small.txt, 10 B, not included\n"));
    assert!(printed.stderr.contains("left out 2 files"), "{printed:?}");
}

#[test]
fn lists_withhold_the_name_of_a_disappearing_file() {
    let home = Home::new();
    let alice = home.profile("alice");
    three_files(&home, &alice);
    for command in
        [&["files"][..], &["files", "--json"], &["conversations"], &["conversations", "--json"]]
    {
        let shown = alice.run(command).ok().stdout;
        assert!(!shown.is_empty() && !shown.contains("fleeting"), "{shown}");
    }
    let saved = alice.run(&["files", "save", "--all", "@self"]);
    saved.fails(0, "left out 1 file (disappearing or unavailable)");
    assert_eq!(names_in(&home, "Downloads").len(), 2);
}

#[test]
#[ignore = "slow: copies 65 MiB"]
fn a_large_file_in_note_to_self_outlives_its_original() {
    let home = Home::new();
    let (alice, original) = (home.profile("alice"), home.path().join("large.bin"));
    let content = vec![7; 65 << 20];
    std::fs::write(&original, &content).unwrap();
    let (id, _) = send_queued(&alice, "@self", "large.bin");
    std::fs::remove_file(&original).unwrap();
    alice.run(&["files", "save", &id, "--to", "saved"]).ok();
    assert!(std::fs::read(home.path().join("saved/large.bin")).unwrap() == content);
}

#[test]
fn deleting_everything_erases_the_attachments_and_no_other_file() {
    let home = Home::new();
    let [alice, bob] = ["alice", "bob"].map(|name| home.profile(name));
    [&alice, &bob].iter().for_each(|profile| drop(three_files(&home, profile)));
    alice.run(&["delete-everything", "--yes"]).ok();
    assert!(!alice.dir.exists());
    create(&home, "bob/attachments/mine.txt", 1);
    assert_eq!(
        bob.json(&["delete-everything", "--yes"])[0]["foreign"].as_array().unwrap().len(),
        1
    );
    assert_eq!(names_in(&home, "bob/attachments"), ["mine.txt"]);
}

#[test]
fn a_setting_cannot_name_a_file_that_would_be_erased_as_an_orphan() {
    let home = Home::new();
    let alice = home.profile("alice");
    let name = format!("attachments/{}.sealed", "0".repeat(32));
    fs::create_dir(alice.dir.join("attachments")).unwrap();
    fs::rename(alice.dir.join("identity.bin"), alice.dir.join(&name)).unwrap();
    alice.settings(&format!("[identity]\npath = \"{name}\"\n"));
    assert!(refused(&alice, &["files"], 3, "profile").contains("identity.path"));
    assert!(alice.dir.join(name).exists());
}
