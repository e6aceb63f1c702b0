//! Nothing is lost, or sent against the user's will.

use super::*;
use crate::backup::{back_up_cheaply, with_secret};
use crate::chat::Terminal;
use crate::common::wait_for_exit;
use crate::released_build::import_cards;

#[test]
fn a_backup_names_lost_files_and_keeps_the_good_one() {
    let home = Home::new();
    let alice = home.profile("alice");
    for name in ["missing.bin", "damaged.bin"] {
        create(&home, name, PIECES);
        send_queued(&alice, "@self", name);
    }
    let stored: Vec<_> = names_in(&home, "alice/attachments")
        .iter()
        .map(|name| alice.dir.join("attachments").join(name))
        .collect();
    create(&home, "intact.bin", PIECES);
    send_queued(&alice, "@self", "intact.bin");
    back_up_cheaply(&alice, &home.path().join("good"));
    let (good, mut bytes) = (read(&home, "good"), std::fs::read(&stored[1]).unwrap());
    bytes[100_000] ^= 1;
    std::fs::write(&stored[1], bytes).unwrap();
    std::fs::remove_file(&stored[0]).unwrap();
    let names_losses = |text: &str| {
        text.contains("missing.bin") && text.contains("damaged.bin") && !text.contains("intact")
    };

    let refused = with_secret(&alice, &["backup", "good", "--replace"]);
    assert!(names_losses(&refused.stderr) && read(&home, "good") == good, "{}", refused.stderr);
    let saved = with_secret(&alice, &["backup", "other"]);
    assert!(names_losses(&saved.stderr) && !saved.stdout.contains("verified"));
    assert!(saved.stdout.contains("easy to guess"));
    assert!(names_losses(&with_secret(&Profile::at(&home, "new"), &["restore", "other"]).stderr));
}

#[test]
fn an_interactive_restore_sends_only_what_the_user_chooses() {
    let home = Home::new();
    let (alice, bob, mut node) = two_contacts(&home);
    alice.run(&["send", "Bob", "first"]).ok();
    node.stop();
    let first = alice.last_id();
    for text in ["withdrawn", "wanted"] {
        alice.run(&["send", "Bob", "--wait", "0", text]);
    }
    create(&home, "withdrawn.bin", PIECES);
    send_queued(&alice, "Bob", "withdrawn.bin");
    alice.run(&["edit", &first, "--wait", "0", "withdrawn edit"]);
    back_up_cheaply(&alice, &home.path().join("old"));
    std::fs::write(home.path().join("secret"), "secret").unwrap();

    let (mut terminal, mut restoring) = Terminal::run(alice.command(&[
        "restore",
        "old",
        "--replace",
        "--backup-passphrase-file",
        "secret",
    ]));
    terminal.shows("3. To Bob: withdrawn.bin");
    terminal.shows("4. To Bob: withdrawn edit");
    terminal.types(b"2\r");
    terminal.shows("Timers for disappearing messages");
    assert_eq!(wait_for_exit(&mut restoring), Some(0));
    let node = bob.start();
    alice.dials(&node);
    let _running = alice.start();
    alice.run(&["send", "Bob", "--wait", "60", "last"]).ok();
    wait_until("the chosen text", || bob.texts().contains(&"wanted".to_owned()));
    assert!(!bob.run(&["history"]).stdout.contains("withdrawn"));
}

#[test]
fn a_video_loses_its_location_on_request() {
    let home = Home::new();
    let alice = home.profile("alice");
    // The coordinates follow 129 MiB of frames.
    let (frames, tail) =
        (129_u32 << 20, b"\0\0\0\x24moov\0\0\0\x1cudta\0\0\0\x14\xa9xyz\0\x08\x15\xc7+48+002/");
    let head = [&b"\0\0\0\x0cftypisom"[..], &frames.to_be_bytes(), b"mdat"].concat();
    let file = std::fs::File::create(home.path().join("clip.mp4")).unwrap();
    for (bytes, at) in [(&head[..], 0), (tail, 12 + frames)] {
        std::os::unix::fs::FileExt::write_all_at(&file, bytes, at.into()).unwrap();
    }
    alice.run(&["send", "@self", "--file", "clip.mp4", "--remove-location"]).ok();
    alice.run(&["files", "save", "--all", "@self", "--to", "out"]).ok();
    assert!(
        read(&home, "out/clip.mp4").ends_with(&[&b"udta\0\0\0\x14free"[..], &[0; 12]].concat())
    );
    assert!(
        alice
            .run(&["send", "@self", "--file", "clip.mp4"])
            .stderr
            .contains("contains location data")
    );
}

#[test]
#[ignore = "mounts a file system, which needs root"]
fn a_download_leaves_a_full_disk_and_no_partial_file_outlives_the_profile() {
    let (home, disk) = (Home::new(), crate::common::disk::Disk::new("size=1m"));
    let full = disk.fill().with_file_name("downloads");
    let (alice, bob, _alice, mut node) = crate::common::linked(&home);
    let content = create(&home, "a.bin", 17 << 20);
    let parts = || std::fs::read_dir(&full).unwrap().count();
    let start = || {
        let id = send_queued(&alice, "Bob", "a.bin").0;
        wait_until("the message", || bob.last_id().starts_with(&id));
        let failed =
            bob.run(&["files", "save", &id, "--wait", "10", "--to", full.to_str().unwrap()]);
        assert!(failed.stderr.contains("full") && parts() == 1, "{}", failed.stderr);
        id
    };
    bob.run(&["files", "save", &start(), "--to", "roomy"]).ok();
    assert!(read(&home, "roomy/a.bin") == content && parts() == 0);
    start();
    node.stop();
    bob.run(&["delete-everything", "--yes"]).ok();
    assert_eq!(parts(), 0);
}

#[test]
fn emptied_settings_do_not_turn_safety_off() {
    let home = Home::new();
    let alice = home.profile("alice");
    let opens_with = |text: &str| {
        std::fs::write(alice.dir.join("settings.toml"), text).unwrap();
        !alice.run(&["history"]).stderr.contains("Safety was on")
    };
    assert!(opens_with("[server]\nsafety_mode = true\n"));
    assert!(!opens_with("") && !opens_with("\n") && !opens_with("[user]\n[server]\n"));
    std::fs::remove_file(alice.dir.join("settings.toml")).unwrap();
    assert!(alice.run(&["history"]).stderr.contains("Safety was on"));
    assert!(opens_with("[server]\nsafety_mode = false\n") && opens_with(""));
}

#[test]
#[ignore = "slow: waits for the uploads to start"]
fn doctor_reports_a_full_quota_behind_many_newer_files() {
    let home = Home::new();
    let relay = crate::relays::TestRelay::with_blob_quota(40);
    let [alice, bob] = ["alice", "bob"].map(|name| home.profile(name));
    bob.json(&["relays", "add", &relay.url()]);
    import_cards(&alice, &bob);
    let mut node = alice.start();
    let mut send = |to: &str, name: &str| {
        let request =
            serde_json::json!({ "do": "send_file", "to": to, "path": home.path().join(name) });
        assert!(node.request(request)["ok"].is_object());
    };
    for name in ["one.bin", "two.bin"] {
        create(&home, name, 2 << 20);
        send("bob", name);
    }
    wait_until("the refusal", || {
        alice.json(&["files"]).iter().any(|one| one["file"]["waiting_for"] == "relay_full")
    });
    create(&home, "small.bin", 1);
    (0..500).for_each(|_| send("@self", "small.bin"));
    let report = format!("{:?}", alice.run(&["doctor"]));
    assert!(report.contains("has no room"), "{report}");
}
