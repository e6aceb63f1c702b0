//! `tortalk send --file` and `tortalk files`.

mod folders;
mod media;
mod privacy;
mod profile;
mod promises;

use std::fs;

use serde_json::{Value, json};
use tortalk_node::entropy::OsEntropy;

use crate::actions::refused;
use crate::chat::{Chat, Terminal};
use crate::common::{Home, Profile, linked, two_contacts, wait_for_exit, wait_until};

/// Too large to travel inside its message.
const PIECES: usize = 200_000;
const MANUAL_DOWNLOADS: &str = "[files]\nauto_download = false\n";

/// Creates a file of random bytes in the home folder, and returns them.
pub(crate) fn create(home: &Home, name: &str, size: usize) -> Vec<u8> {
    let mut content = vec![0; size];
    tortalk_node::Entropy::fill(&mut OsEntropy, &mut content);
    let path = home.path().join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, &content).unwrap();
    content
}

/// Queues a file. Returns its short id and the warnings.
pub(crate) fn send_queued(profile: &Profile<'_>, who: &str, name: &str) -> (String, String) {
    let outcome = profile.run(&["send", who, "--file", name, "--wait", "0"]);
    assert_eq!(outcome.code, Some(0), "{outcome:?}");
    (outcome.stdout[..8].to_owned(), outcome.stderr)
}

/// Returns the state of a file, or `null` if its message has not arrived.
pub(crate) fn state_of(profile: &Profile<'_>, id: &str) -> Value {
    let all = profile.json(&["files"]);
    let found = all.iter().find(|line| line["message_id"].as_str().unwrap().starts_with(id));
    found.map_or(Value::Null, |line| line["file"]["state"].clone())
}

/// Sends a file, waits until it is received and returns its short id.
fn send_received(profile: &Profile<'_>, arguments: &[&str]) -> String {
    let outcome = profile.run(&[&["send", "Bob", "--wait", "100", "--file"], arguments].concat());
    assert!(outcome.code == Some(0) && outcome.stdout.ends_with("[received]\n"), "{outcome:?}");
    outcome.stdout[..8].to_owned()
}

pub(crate) fn read(home: &Home, name: &str) -> Vec<u8> {
    fs::read(home.path().join(name)).unwrap()
}

fn names_in(home: &Home, folder: &str) -> Vec<String> {
    let entries = fs::read_dir(home.path().join(folder)).unwrap();
    let mut names: Vec<_> =
        entries.map(|e| e.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

#[test]
fn a_file_is_sent_shown_saved_and_removed_without_a_running_sender() {
    let home = Home::new();
    let (alice, bob, mut of_bob) = two_contacts(&home);
    let content = create(&home, "map.pdf", PIECES);
    let id = send_received(&alice, &["map.pdf", "the", "way"]);
    alice.run(&["send", "Bob", "--reply-to", &id, "turn left", "--wait", "100"]).ok();
    assert_eq!(of_bob.stop(), Some(0));

    let file = "file map.pdf, 195 KiB  [downloaded]";
    let history = bob.run(&["history"]).ok().stdout;
    for line in [
        format!("{id}  Alice: the way\n"),
        format!("↳  {file}  tortalk files save {id}\n"),
        format!("↳  reply to {id} from Alice: (map.pdf)\n"),
    ] {
        assert!(history.contains(&line), "{history}");
    }
    assert!(bob.run(&["files"]).ok().stdout.ends_with(&format!("{id}  from Alice: {file}\n")));
    let found = bob.json(&["history", "--search", "map"]);
    assert_eq!((&found[0]["kind"], &found[0]["file"]["size"]), (&json!("file"), &json!(PIECES)));

    // req: ATT-07
    for name in ["Downloads/map.pdf", "Downloads/map (1).pdf"] {
        let saved = bob.json(&["files", "save", &id]);
        assert_eq!(saved[0]["path"], home.path().join(name).to_str().unwrap());
        assert!(read(&home, name) == content);
    }
    let copy = bob.json(&["forward", &id, "@self"]).remove(0);
    assert_eq!((&copy["state"], &copy["file"]["name"]), (&json!("saved"), &json!("map.pdf")));
    assert!(bob.run(&["conversations"]).ok().stdout.contains("you: (map.pdf) the way"));
    assert!(bob.run(&["files", "storage"]).ok().stdout.ends_with("2 files  in total\n"));

    refused(&bob, &["files", "remove", &id], 64, "usage");
    assert_eq!(bob.json(&["files", "remove", &id, "--yes"])[0]["file"]["state"], "removed");
    let storage = bob.json(&["files", "storage"]);
    assert!(storage.len() == 1 && storage[0]["files"] == 1, "{storage:?}");
    assert_eq!(names_in(&home, "bob/attachments").len(), 1);
    assert_eq!(bob.texts()[0], "the way");
}

#[test]
fn a_folder_is_sent_in_order_without_its_links_and_saved_at_once() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    // More than a page of the node's list, with the last one in pieces.
    let mut names: Vec<String> = (0..520).map(|number| format!("{number:03}.txt")).collect();
    for (size, name) in names.iter().enumerate() {
        create(&home, &format!("trip/{name}"), size);
    }
    let last = create(&home, "trip/deeper/last.bin", PIECES);
    names.push("last.bin".to_owned());
    std::os::unix::fs::symlink(&alice.dir, home.path().join("trip/profile")).unwrap();

    let sent = alice.run(&["send", "Bob", "-f", "trip", "all of it", "--wait", "100"]);
    let link = home.path().join("trip/profile");
    sent.fails(0, &format!("left out links and special files: {}", link.display()));
    assert_eq!(sent.stdout.matches("[received]\n").count(), names.len());
    let listed = bob.json(&["files", "list", "Alice", "--limit", "1000"]);
    assert!(listed.iter().map(|line| line["file"]["name"].as_str().unwrap()).eq(&names));
    assert_eq!((&listed[0]["text"], &listed[1]["text"]), (&json!("all of it"), &json!("")));
    bob.run(&["files", "save", "--all", "Alice", "--to", "new/folder"]).ok();
    assert_eq!(names_in(&home, "new/folder"), names);
    assert!(read(&home, "new/folder/last.bin") == last);
    assert_eq!(read(&home, "new/folder/519.txt"), read(&home, "trip/519.txt"));
}

#[test]
fn a_file_that_is_not_fetched_automatically_waits_for_its_recipient() {
    let home = Home::new();
    let (alice, bob, mut of_bob) = two_contacts(&home);
    let setting = json!({ "do": "set", "key": "files.auto_download", "value": false });
    assert_eq!(of_bob.request(setting)["ok"]["restart"], false);
    let mut of_alice = alice.start();
    of_alice.event("peer_up");
    let content = create(&home, "a.bin", PIECES);
    let [first, second, third] = [(); 3].map(|()| send_queued(&alice, "Bob", "a.bin").0);
    wait_until("the offers", || state_of(&bob, &third) == "available");
    let line = "not received after 5 s without progress (waiting for Bob to download it): torTalk \
                will keep trying";
    alice.run(&["send", "Bob", "--file", "a.bin", "--wait", "5"]).fails(6, line);
    assert_eq!(state_of(&bob, &first), "available");

    assert_eq!(bob.json(&["files", "cancel", &first])[0]["file"]["state"], "declined");
    wait_until("the refusal", || state_of(&alice, &first) == "declined");
    alice.run(&["files", "cancel", &second]).ok();
    wait_until("the cancellation", || state_of(&bob, &second) == "cancelled");
    assert!(refused(&bob, &["files", "save", &second], 65, "not_allowed").contains("withdrawn"));

    assert!(alice.run(&["files", "pause", &third]).ok().stdout.ends_with("[paused at 0 %]\n"));
    let save = ["files", "save", &third, "--to", "in", "--wait"];
    refused(&bob, &[&save[..], &["1"]].concat(), 6, "not_delivered");
    alice.run(&["files", "resume", &third]).ok();
    // Without a node, the command starts one for the download.
    assert_eq!(of_bob.stop(), Some(0));
    let settings = format!("peers = [\"127.0.0.1:{}\"]\n{MANUAL_DOWNLOADS}", of_alice.port);
    bob.settings(&settings);
    for _repeated in 0..2 {
        bob.run(&[&save[..], &["100"]].concat()).ok();
        assert_eq!(names_in(&home, "in"), ["a.bin"]);
    }
    // The only copy is in the folder, so it is downloaded again once it is gone.
    fs::remove_file(home.path().join("in/a.bin")).unwrap();
    bob.run(&[&save[..], &["100"]].concat()).ok();
    assert!(read(&home, "in/a.bin") == content);
    fs::remove_file(home.path().join("in/a.bin")).unwrap();
    assert_eq!(bob.json(&["files", "resume", &third])[0]["file"]["state"], "waiting");
    wait_until("the confirmation", || state_of(&alice, &third) == "complete");
    assert_eq!(of_alice.stop(), Some(0));
}

#[test]
fn a_folder_is_sent_although_a_name_is_not_utf8_or_has_a_backslash() {
    use std::os::unix::ffi::OsStrExt as _;
    let home = Home::new();
    let alice = home.profile("alice");
    create(&home, "up/a\\b.txt", 1);
    let latin = std::ffi::OsStr::from_bytes(b"up/caf\xe9.txt");
    fs::write(home.path().join(latin), "tea").unwrap();
    alice.run(&["send", "@self", "--file", "up"]).ok();
    for line in alice.json(&["files"]) {
        alice.run(&["files", "save", line["message_id"].as_str().unwrap(), "--to", "in"]).ok();
    }
    assert_eq!(names_in(&home, "in"), ["a_b.txt", "caf\u{fffd}.txt"]);
    assert_eq!(read(&home, "in/caf\u{fffd}.txt"), b"tea");
}

#[test]
fn a_wrong_path_or_id_is_refused_before_anything_is_sent() {
    let home = Home::new();
    let alice = home.profile("alice");
    create(&home, "good", 1);
    fs::create_dir(home.path().join("empty")).unwrap();
    fs::File::create(home.path().join("huge")).unwrap().set_len((64 << 30) + 1).unwrap();
    let _socket = std::os::unix::net::UnixListener::bind(home.path().join("socket")).unwrap();
    for (path, kind, words) in [
        ("missing", "unusable", "No such file"),
        ("empty", "unusable", "holds no files"),
        ("socket", "unusable", "not a regular file"),
        ("huge", "file_too_large", "limit of 64 GiB"),
    ] {
        let line = refused(&alice, &["send", "@self", "-f", "good", "-f", path], 65, kind);
        assert!(line.contains(words), "{line}");
    }
    refused(&alice, &["send", "nobody", "-f", "good"], 5, "unknown_who");
    refused(&alice, &["send", "@self", "-f", "good", &"a".repeat(4097)], 65, "text_too_long");
    refused(&alice, &["send", "@self", "--as-file", "text"], 64, "usage");
    assert_eq!(alice.run(&["files"]).ok().stdout, "No files\n");

    let text = alice.send("@self", "no file");
    for command in ["save", "pause", "resume", "cancel"] {
        refused(&alice, &["files", command, &text], 65, "no_file");
        refused(&alice, &["files", command, "0123456789"], 5, "no_such_message");
    }
    let (id, _) = send_queued(&alice, "@self", "good");
    let line = refused(&alice, &["files", "save", &id, "--to", "good"], 65, "unusable");
    assert!(line.contains("is not a folder"), "{line}");
}

#[test]
fn a_terminal_shows_progress_and_a_chat_shows_the_file() {
    let home = Home::new();
    let (alice, bob, mut of_alice, mut of_bob) = linked(&home);
    of_bob.request(json!({ "do": "set", "key": "files.auto_download", "value": false }));
    let chat = Chat::start(bob.command(&["chat", "Alice"]));
    create(&home, "up/a\u{1b}[2J.bin", PIECES);
    create(&home, "up/b.bin", PIECES);
    let command = alice.command(&["send", "Bob", "--file", "up", "--wait", "100"]);
    let (mut terminal, mut sending) = Terminal::run(command);
    terminal.shows("[--------------------]   0 % of 390 KiB  0 of 2 received");
    chat.shows("file b.bin, 195 KiB  [not downloaded]");
    let ids = bob.json(&["files"]).into_iter().map(|line| line["message_id"].clone());
    let ids: Vec<String> = ids.map(|id| id.as_str().unwrap().to_owned()).collect();
    bob.run(&["files", "resume", &ids[0]]).ok();
    terminal.shows("[##########----------]  50 % of 390 KiB");
    terminal.shows(" left  1 of 2 received");
    bob.run(&["files", "resume", &ids[1]]).ok();
    terminal.shows("file b.bin, 195 KiB  [received]");
    assert_eq!(wait_for_exit(&mut sending), Some(0));
    assert!(!terminal.seen.contains("\u{1b}[2J"), "{:?}", terminal.seen);
    chat.shows("(b.bin): downloaded");
    assert_eq!(of_alice.stop(), Some(0));
}

#[test]
fn the_log_of_run_reports_files_without_their_names() {
    let home = Home::new();
    let (alice, bob, mut of_bob) = two_contacts(&home);
    assert_eq!(of_bob.stop(), Some(0));
    let of_alice = alice.start();
    bob.dials(&of_alice);
    let (mut log, child) = Terminal::run(bob.command(&["run"]));
    let _running = crate::common::ChildGuard(child);
    create(&home, "secret.bin", PIECES);
    let id = send_received(&alice, &["secret.bin", "secret"]);
    log.shows(&format!("file from Alice (195 KiB): save it with `tortalk files save {id}`"));
    log.shows(&format!("file {id}: downloaded"));
    assert!(!log.seen.contains("secret"), "{}", log.seen);
}

#[test]
fn the_sender_is_told_to_keep_an_original_that_is_not_copied() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    let original = home.path().join("film.bin");
    fs::File::create(&original).unwrap().set_len((64 << 20) + 1).unwrap();
    let (id, warning) = send_queued(&alice, "Bob", "film.bin");
    let line = format!(
        "{} is too large to be copied into the profile: do not move, change or delete it until Bob \
         has received it",
        original.display()
    );
    assert_eq!(warning, format!("tortalk: {line}\n"));
    alice.run(&["forward", &id, "Bob", "--wait", "0"]).fails(0, &line);

    wait_until("the offer", || state_of(&bob, &id) == "available");
    fs::remove_file(original).unwrap();
    bob.run(&["files", "resume", &id]).ok();
    wait_until("the failure", || state_of(&alice, &id) == "gone");
    assert!(alice.run(&["files"]).ok().stdout.contains("original file is missing or has changed"));
}
