//! The storage of attachments, and the refusal of unsuitable files.

use std::io::Read as _;
use std::process::{Command, Stdio};

use data_encoding::BASE64;
use serde_json::json;
use tortalk_node::control::protocol::{ErrorKind, FileKind, FileState, FileWait, Response};
use tortalk_node::profile::attachments;
use tortalk_testkit::secret_search;

use super::{KIB, MIB, Pair, content, names, stored, until};

// req: ATT-09
#[tokio::test(flavor = "multi_thread")]
async fn files_are_encrypted_counted_and_erased_with_their_messages() {
    let pair = Pair::linked().await;
    let (first, bytes) = pair.send(100 * KIB).await;
    let (second, _) = pair.send(100 * KIB + 1).await;
    pair.expect_received(&first, &bytes).await;
    pair.alice.until_state(&second, FileState::Complete).await;
    for (person, node) in pair.people.iter().zip([&pair.alice, &pair.bob]) {
        assert_eq!(secret_search::search(&person.dir.join(attachments::FOLDER), &bytes[..32]), []);
        let Response::Storage { conversations } = node.run(json!({"do": "storage"})).await else {
            panic!("no storage");
        };
        let size = |name| attachments::path(&person.dir, name).metadata().unwrap().len();
        let on_disk = attachments::list(&person.dir).unwrap().into_iter().map(size).sum();
        assert_eq!((conversations[0].files, conversations[0].bytes), (2, on_disk));
    }
    pair.alice.act("delete_for_everyone", &first).await;
    until("one file each", || pair.people.iter().all(|person| stored(person) == 1)).await;
    pair.bob.run(json!({"do": "clear_conversation", "who": "alice"})).await;
    until("no file at Bob", || stored(&pair.people[1]) == 0).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_start_removes_orphans_and_nothing_else() {
    let pair = Pair::linked().await;
    let (id, bytes) = pair.send(100 * KIB).await;
    pair.expect_received(&id, &bytes).await;
    let folder = pair.people[1].dir.join(attachments::FOLDER);
    let [orphan, foreign] =
        [&format!("{}.sealed", "ab".repeat(16)), "notes.txt"].map(|n| folder.join(n));
    [&orphan, &foreign].iter().for_each(|path| std::fs::write(path, "x").unwrap());
    // It may belong to a message that only the database from before a repair has.
    let damaged = pair.people[1].dir.join("store.sqlite.damaged-2");
    std::fs::write(&damaged, "x").unwrap();
    let pair = pair.restart_bob().await;
    assert!(orphan.exists());
    std::fs::remove_file(damaged).unwrap();
    let pair = pair.restart_bob().await;
    assert_eq!((orphan.exists(), foreign.exists()), (false, true));
    assert!(pair.bob.content(&id).await == bytes);
}

// req: ATT-07
#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn saving_replaces_no_file_and_follows_no_link() {
    let pair = Pair::linked().await;
    let (id, bytes) = pair.send(17 * MIB).await;
    let (inbox, outside) = (pair.inbox.path(), pair.outbox.path().join("outside"));
    std::fs::write(inbox.join("17825792.bin"), "mine").unwrap();
    std::os::unix::fs::symlink(&outside, inbox.join("17825792 (1).bin")).unwrap();
    pair.bob.until_state(&id, FileState::Available).await;
    pair.bob.run(json!({"do": "start_file", "message_id": id, "to": inbox})).await;
    pair.expect_received(&id, &bytes).await;
    pair.bob.run(json!({"do": "save_file", "message_id": id, "to": inbox})).await;
    pair.bob.run(json!({"do": "save_file", "message_id": id, "to": inbox, "name": "../up"})).await;
    let expected =
        ["17825792 (1).bin", "17825792 (2).bin", "17825792 (3).bin", "17825792.bin", "up"];
    assert_eq!(names(inbox), expected);
    assert_eq!(std::fs::read(inbox.join("17825792.bin")).unwrap(), b"mine");
    assert!(!outside.exists() && std::fs::read(inbox.join(expected[1])).unwrap() == bytes);

    // An export skips content that is gone, but must not skip a file that it failed to write.
    let save = |to: &std::path::Path| json!({"do": "save_file", "message_id": id, "to": to});
    let unwritable = pair.bob.try_run(save(&inbox.join("missing"))).await;
    assert_eq!(unwritable.unwrap_err().kind, ErrorKind::FileFailed);
    std::fs::remove_file(inbox.join(expected[1])).unwrap();
    assert_eq!(pair.bob.try_run(save(inbox)).await.unwrap_err().kind, ErrorKind::NoFile);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_timed_file_is_kept_in_the_profile_even_if_a_folder_is_given() {
    let pair = Pair::linked().await;
    pair.alice.run(json!({"do": "set_timer", "who": "bob", "seconds": 3600})).await;
    let (id, _) = pair.send(17 * MIB).await;
    pair.bob.until_state(&id, FileState::Available).await;
    pair.bob.run(json!({"do": "start_file", "message_id": id, "to": pair.inbox.path()})).await;
    assert_eq!(pair.bob.until_state(&id, FileState::Complete).await.path, None);
    assert_eq!(names(pair.inbox.path()), [""; 0]);
}

#[tokio::test(flavor = "multi_thread")]
async fn staged_content_arrives_with_its_description() {
    let pair = Pair::linked().await;
    let (bytes, mut stage) = (content(600 * KIB), None);
    for part in bytes.chunks(512 * KIB) {
        let request = json!({"do": "stage_file", "stage": stage, "data": BASE64.encode(part)});
        let Response::Staged { stage: id } = pair.alice.run(request).await else { panic!() };
        stage = Some(id);
    }
    let media =
        json!({"kind": "picture", "width": 4, "height": 3, "preview": BASE64.encode(b"small")});
    let request = json!({
        "do": "send_file", "to": "bob", "stage": stage, "name": "a\u{202e}b.jpg",
        "caption": "harbour", "media": media,
    });
    let id = pair.alice.queue(request.clone()).await;
    assert_eq!(pair.alice.try_run(request).await.unwrap_err().kind, ErrorKind::NoFile);
    let file = pair.bob.until_state(&id, FileState::Complete).await;
    assert_eq!((&*file.name, file.kind, file.width), ("ab.jpg", FileKind::Picture, 4));
    let read = |offset: usize, preview| {
        let (action, id) = ("read_file", &id);
        json!({"do": action, "message_id": id, "offset": offset, "preview": preview})
    };
    let data = |bytes: &[u8]| Response::FileData { data: BASE64.encode(bytes) };
    assert_eq!(pair.bob.run(read(0, true)).await, data(b"small"));
    assert!(pair.bob.run(read(100_001, false)).await == data(&bytes[100_001..]));
    assert_eq!(pair.bob.run(read(bytes.len(), false)).await, data(b""));
    let found = pair.bob.run(json!({"do": "timeline", "search": "harbour"})).await;
    assert!(matches!(found, Response::Timeline { items } if items[0].message.message_id == id));
}

#[tokio::test(flavor = "multi_thread")]
async fn what_cannot_be_sent_is_refused_with_the_reason() {
    let pair = Pair::unlinked().await;
    let (folder, huge) = (pair.outbox.path(), pair.outbox.path().join("huge"));
    std::fs::File::create(&huge).unwrap().set_len((64 << 30) + 1).unwrap();
    for (fields, kind, words) in [
        (json!({"path": huge}), ErrorKind::FileTooLarge, "64 GiB"),
        (json!({"path": folder}), ErrorKind::FileFailed, "a folder"),
        (json!({"path": folder.join("missing")}), ErrorKind::FileFailed, "missing"),
        (json!({"path": "relative"}), ErrorKind::BadRequest, "absolute"),
        (json!({}), ErrorKind::BadRequest, "either"),
        (json!({"path": huge, "caption": "x".repeat(4097)}), ErrorKind::TextTooLong, "4096"),
        (json!({"path": huge, "to": "nobody"}), ErrorKind::UnknownWho, "nobody"),
    ] {
        let mut request = json!({"do": "send_file", "to": "bob"});
        request.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        let error = pair.alice.try_run(request).await.unwrap_err();
        assert!(error.kind == kind && error.message.contains(words), "{error:?}");
    }
    assert_eq!(stored(&pair.people[0]), 0);
}

#[cfg(target_os = "linux")]
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs mount namespaces"]
async fn a_full_disk_pauses_the_download_until_there_is_room() {
    use super::Cable;

    let pair = Pair::unlinked().await;
    // A small file system in a mount namespace, which ends when the process's input closes.
    let script = "mount -t tmpfs -o size=20m none \"$0\" && echo && exec cat";
    let mut command = Command::new("unshare");
    command.args(["-rm", "sh", "-c", script]).arg(pair.inbox.path());
    let started =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().and_then(|mut child| {
            let mounted = child.stdout.as_mut().unwrap().read_exact(&mut [0]);
            mounted.map(|()| child)
        });
    let mut holder = started.expect("a mount namespace");
    let folder = format!("/proc/{}/root{}", holder.id(), pair.inbox.path().display());

    let (id, bytes) = pair.send(17 * MIB).await;
    let cable = Cable::plug_in(&pair, 2 * MIB).await;
    pair.bob.until_state(&id, FileState::Available).await;
    pair.bob.run(json!({"do": "start_file", "message_id": id, "to": folder})).await;
    cable.until_blocked().await;
    let filler = format!("{folder}/filler");
    std::fs::write(&filler, vec![0; 12 * MIB]).unwrap();
    cable.open();
    pair.bob.until_waiting(&id, FileWait::DiskFull).await;
    pair.alice.until_waiting(&id, FileWait::PeerDiskFull).await;
    std::fs::remove_file(filler).unwrap();
    pair.expect_received(&id, &bytes).await;
    drop(holder.stdin.take());
    holder.wait().unwrap();
}
