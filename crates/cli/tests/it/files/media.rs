//! Albums, videos, and the pictures of people and groups.

use std::fs;
use std::process::Command;

use serde_json::{Value, json};

use super::{create, names_in, send_received};
use crate::actions::refused;
use crate::common::{Home, RunningNode, linked, wait_until};
use crate::groups::join;

const PHOTO: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../media/tests/fixtures/gps.jpg");

fn avatar(node: &mut RunningNode, who: &str) -> Value {
    node.request(json!({ "do": "avatar", "who": who }))["ok"]["data"].clone()
}

#[test]
fn several_pictures_are_an_album_and_are_saved_with_dates() {
    let home = Home::new();
    let (alice, bob, _alice, _bob) = linked(&home);
    create(&home, "map.pdf", 9);
    send_received(&alice, &[PHOTO, "--file", "map.pdf", "--file", PHOTO]);
    let albums =
        Vec::from_iter(bob.json(&["files"]).iter().map(|line| line["file"]["album"].clone()));
    assert!(albums[0].is_string() && albums[1].is_null() && albums[2] == albums[0], "{albums:?}");

    bob.run(&["files", "save", "--all", "Alice", "--dated", "--to", "saved"]).ok();
    let names =
        names_in(&home, "saved").into_iter().map(|name| name.replace(char::is_numeric, "0"));
    assert_eq!(names.filter(|name| name.starts_with("0000-00-00 00.00.00 ")).count(), 3);

    // A forwarded picture must not show which others it came with.
    let id = bob.json(&["files"])[0]["message_id"].as_str().unwrap().to_owned();
    bob.run(&["forward", &id, "Alice"]).ok();
    let album_at =
        |at: usize| bob.json(&["files"])[at]["file"]["album"].as_str().unwrap()[..16].to_owned();
    assert_ne!(album_at(3), album_at(0));
    bob.run(&["forward", &id, "Alice", "--album"]).ok();
    assert_eq!(album_at(4), album_at(5));
    assert!(![album_at(0), album_at(3)].contains(&album_at(4)));
}

#[test]
#[ignore = "slow: needs FFmpeg"]
fn a_video_has_its_duration_and_a_poster() {
    let home = Home::new();
    let (alice, bob, _alice, _bob) = linked(&home);
    for name in ["clip.mp4", "clip.webm"] {
        let mut ffmpeg = Command::new("ffmpeg");
        ffmpeg.args([
            "-v",
            "error",
            "-f",
            "lavfi",
            "-i",
            "testsrc2=d=2:s=640x360:r=5",
            "-b:v",
            "2M",
        ]);
        assert!(ffmpeg.arg(home.path().join(name)).status().unwrap().success());
        send_received(&alice, &[name]);
        let file = bob.json(&["files"]).pop().unwrap()["file"].clone();
        let found =
            ["category", "duration_ms", "has_preview", "height"].map(|field| file[field].clone());
        assert_eq!(found, [json!("video"), json!(2000), json!(true), json!(576)], "{file}");
    }
    fs::write(home.path().join("list.mp4"), "#EXTM3U\n#EXTINF:2,\nclip.mp4\n").unwrap();
    send_received(&alice, &["list.mp4"]);
    assert_eq!(bob.json(&["files"]).pop().unwrap()["file"]["has_preview"], false);
}

// req: AVT-02, AVT-06, AVT-07, AVT-08, AVT-13
#[test]
fn pictures_reach_contacts_and_members_only() {
    let home = Home::new();
    let (alice, bob, mut of_alice, mut of_bob) = linked(&home);
    let (own, carol) = (alice.identity(), home.profile("carol"));
    alice.run(&["picture", PHOTO]).ok();
    wait_until("Alice's picture", || avatar(&mut of_bob, &own) != "");
    create(&home, "map.pdf", 9);
    assert!(refused(&alice, &["picture", "map.pdf"], 65, "unusable").contains("not a supported"));

    // Carol is connected and has asked, but is no contact until Alice accepts.
    carol.dials(&of_alice);
    let mut of_carol = carol.start();
    carol.add(&alice, "Alice");
    wait_until("the request", || alice.json(&["requests"]).len() == 1);
    assert_eq!(avatar(&mut of_carol, &own), "");
    alice.run(&["requests", "accept", &carol.identity()]).ok();
    wait_until("the picture at a new contact", || {
        avatar(&mut of_carol, &own) == avatar(&mut of_bob, &own)
    });

    alice.run(&["contacts", "block", "Bob"]).ok();
    alice.run(&["picture", "--remove"]).ok();
    wait_until("the removal", || avatar(&mut of_carol, &own) == "");
    assert_ne!(avatar(&mut of_bob, &own), "");
    alice.run(&["contacts", "unblock", "Bob"]).ok();
    wait_until("the removal after the block", || avatar(&mut of_bob, &own) == "");

    alice.run(&["groups", "create", "Hikers", "bob"]).ok();
    alice.run(&["picture", PHOTO, "--group", "Hikers"]).ok();
    let picture = avatar(&mut of_alice, "group:Hikers");
    join(&bob);
    wait_until("the group's picture", || {
        picture != "" && avatar(&mut of_bob, "group:Hikers") == picture
    });
    assert_ne!(bob.run(&["picture", "--remove", "--group", "Hikers"]).code, Some(0));
    assert_eq!(of_bob.stop(), Some(0));
    assert_eq!(avatar(&mut bob.start(), "group:Hikers"), picture);
}
