//! The privacy of a file towards its recipient, a relay and a carrier.

use std::collections::BTreeMap;
use std::path::Path;

use data_encoding::BASE64;
use memchr::memmem;

use super::*;
use crate::common::collect;
use crate::relays::TestRelay;
use crate::released_build::import_cards;

fn fixture(name: &str) -> String {
    format!("{}/../media/tests/fixtures/{name}", env!("CARGO_MANIFEST_DIR"))
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    memmem::find(bytes, part).is_some()
}

#[test]
fn forwarding_warns_of_a_location() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    let photo = fixture("gps.jpg");
    for (arguments, warns) in [(&[&*photo, "--as-file"][..], true), (&[&*photo], false)] {
        let outcome = bob.run(&["forward", &send_received(&alice, arguments), "@self"]);
        assert_eq!(outcome.code, Some(0), "{outcome:?}");
        assert_eq!(outcome.stderr.contains("contains location data"), warns, "{outcome:?}");
    }
}

#[test]
fn photos_arrive_without_location_unless_they_are_sent_as_files() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    let save = |id: &str| bob.json(&["files", "save", id])[0]["path"].as_str().unwrap().to_owned();
    // Sending unchanged warns if there is a location, so it also checks the received copy.
    let has_location = |path: &str| {
        let outcome = bob.run(&["send", "@self", "--as-file", "--file", path]);
        assert_eq!(outcome.code, Some(0), "{outcome:?}");
        outcome.stderr.contains("contains location data")
    };
    for name in ["gps.jpg", "xmp.jpg", "gps.png", "gps.webp", "animated.png", "animated.webp"] {
        let original = fixture(name);
        assert!(has_location(&original) && contains(&fs::read(&original).unwrap(), b"SECRET"));
        let received = save(&send_received(&alice, &[&original]));
        assert!(!has_location(&received), "{name}");
        let bytes = fs::read(&received).unwrap();
        for metadata in ["SECRET", "Exif", "EXIF", "eXIf", "GPS"] {
            assert!(!contains(&bytes, metadata.as_bytes()), "{metadata} in {name}");
        }
        let file = bob.json(&["files", "list", "Alice", "--limit", "1"]).remove(0)["file"].take();
        assert_eq!(
            file["kind"],
            if name.starts_with("animated") { "animation" } else { "picture" }
        );
        assert!(file["name"].as_str().unwrap().starts_with("picture."), "{file}");
    }
    let original = fixture("gps.jpg");
    let received = save(&send_received(&alice, &[&original, "--as-file"]));
    assert!(received.ends_with("/gps.jpg"));
    assert_eq!(fs::read(received).unwrap(), fs::read(original).unwrap());
}

#[test]
fn a_picture_that_cannot_be_cleaned_is_not_sent_and_the_others_are() {
    let home = Home::new();
    let alice = home.profile("alice");
    let (bomb, good) = (fixture("bomb.jpg"), fixture("gps.jpg"));
    let line = refused(&alice, &["send", "@self", "-f", &bomb, "-f", &good], 65, "unusable");
    assert!(line.contains("add --as-file") && line.ends_with("could not send 1 of 2 files\n"));
    assert_eq!(alice.json(&["files"]).len(), 1);
}

// req: ATT-14
#[test]
fn relay_and_carrier_hold_no_name_preview_or_exact_size() {
    let home = Home::new();
    let relay = TestRelay::with_blobs(16);
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| home.profile(name));
    let of_carol = carol.start();
    for side in [&alice, &bob] {
        side.dials(&of_carol);
        side.json(&["relays", "add", &relay.url()]);
        import_cards(side, &carol);
    }
    import_cards(&alice, &bob);
    let mut of_alice = alice.start();
    of_alice.event("peer_up");

    create(&home, "too-large.bin", 2 << 20);
    let (_, warning) = send_queued(&alice, "bob", "too-large.bin");
    assert!(warning.contains("bob's relay accepts files up to 960 KiB"), "{warning}");
    let sizes = [200_003, 210_007];
    let content = sizes.map(|size| create(&home, &format!("docs/confidential-{size}.pdf"), size));
    let caption = "a caption that nobody else may read";
    let photo = fixture("gps.jpg");
    let sent = alice.run(&["send", "bob", "-f", "docs", "-f", &photo, caption, "--wait", "5"]);
    assert_eq!(sent.code, Some(6), "{sent:?}");
    let files = || alice.json(&["files"]);
    wait_until("uploads", || {
        files().iter().filter(|f| f["file"]["state"] == "at_relay").count() == 2
    });
    let preview = content[0][..2000].to_vec();
    let media = json!({ "kind": "picture", "preview": BASE64.encode(&preview) });
    let path = home.path().join("docs/confidential-200003.pdf");
    let request = json!({ "do": "send_file", "to": "bob", "path": path, "media": media });
    let id = of_alice.request(request)["ok"]["message_id"].as_str().unwrap().to_owned();
    wait_until("the upload", || state_of(&alice, &id) == "at_relay");
    wait_until("the carrier", || {
        carol.json(&["status"])[0]["carried"]["envelopes"].as_u64() >= Some(5)
    });
    wait_until("the reports", || alice.json(&["status"])[0]["waiting"] == 0);
    assert_eq!(of_alice.stop(), Some(0));

    let photo = alice.json(&["files", "save", files()[3]["message_id"].as_str().unwrap()]);
    let photo = fs::read(photo[0]["path"].as_str().unwrap()).unwrap();
    let mut secrets: Vec<Vec<u8>> =
        vec![preview[100..132].into(), photo[photo.len() - 32..].into()];
    secrets.extend(["confidential", "picture.jpg", "image/jpeg", caption].map(Into::into));
    for (size, content) in sizes.iter().zip(&content) {
        let size = *size as u64;
        secrets.extend([size.to_be_bytes(), size.to_le_bytes()].map(Into::into));
        secrets.push(content[70_000..70_032].into());
    }
    let mut disks = BTreeMap::new();
    [relay.folder.path(), &carol.dir].iter().for_each(|dir: &&Path| collect(dir, &mut disks));
    for (path, bytes) in &disks {
        assert_eq!(secrets.iter().position(|secret| contains(bytes, secret)), None, "{path:?}");
    }
    let blobs =
        disks.iter().filter(|(path, _)| path.starts_with(relay.folder.path().join("blobs")));
    let lengths: Vec<usize> = blobs.map(|(_, bytes)| bytes.len()).collect();
    assert!(lengths[0] > sizes[1] && lengths == [lengths[0]; 3], "{lengths:?}");

    // What they hold is nevertheless enough, with the sender offline.
    let _of_bob = bob.start();
    wait_until("the downloads", || {
        bob.json(&["files"]).iter().filter(|line| line["file"]["readable"] == true).count() == 4
    });
    let saved = bob.run(&["files", "save", "--all", "alice", "--to", "in", "--wait", "5"]);
    assert!(saved.code == Some(6) && saved.stderr.ends_with("save 1 of 5 files\n"), "{saved:?}");
    assert!(read(&home, "in/confidential-210007.pdf") == content[1]);
}

#[test]
fn a_relay_without_blobs_takes_small_files_and_the_sender_is_told() {
    let home = Home::new();
    let relay = TestRelay::start();
    let [alice, bob] = ["alice", "bob"].map(|name| home.profile(name));
    for side in [&alice, &bob] {
        side.json(&["relays", "add", &relay.url()]);
    }
    import_cards(&alice, &bob);
    let _nodes = [alice.start(), bob.start()];
    create(&home, "small", 56 * 1024);
    alice.run(&["send", "bob", "--file", "small", "--wait", "100"]).ok();
    create(&home, "large", 56 * 1024 + 1);
    let (_, warning) = send_queued(&alice, "bob", "large");
    let line = "bob has no relay that stores files, so large needs a live connection or a stick";
    assert_eq!(warning, format!("tortalk: {line}\n"));
}

#[test]
fn a_file_that_needs_a_direct_link_names_the_setting_that_prevents_it() {
    let home = Home::new();
    let relay = TestRelay::start();
    let [alice, bob] = ["alice", "bob"].map(|name| home.profile(name));
    for side in [&alice, &bob] {
        side.json(&["relays", "add", &relay.url()]);
    }
    import_cards(&alice, &bob);
    let _nodes = [alice.start(), bob.start()];
    alice.run(&["direct", "bob", "never"]).ok();
    bob.run(&["direct", "alice", "never"]).ok();
    create(&home, "large", 56 * 1024 + 1);
    let cause = "no direct link possible: your setting for this contact is `never`";
    let sent = alice.run(&["send", "bob", "--file", "large", "--wait", "5"]);
    assert!(sent.code == Some(6) && sent.stderr.contains(cause), "{sent:?}");
    wait_until("the offer", || !bob.json(&["files"]).is_empty());
    let saved = bob.run(&["files", "save", &sent.stdout[..8], "--wait", "5"]);
    assert!(saved.code == Some(6) && saved.stderr.contains(cause), "{saved:?}");
    assert!(saved.stderr.contains("if your relay accepts it"), "{saved:?}");
}
