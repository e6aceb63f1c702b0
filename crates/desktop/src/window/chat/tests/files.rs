//! The description and the controls of a file in each state, and the warnings before sending.

use serde_json::{Value, from_value, json};
use tortalk_node::control::protocol::{ContentKind, Response};

use super::*;
use crate::state::files::{Attachment, FileAction, FileEvent, FileTag, OutboxAction, Source};
use crate::state::{BackendEvent, RequestTag};

const MIB: u64 = 1024 * 1024;

/// Returns all accessible names, without invisible characters.
fn names(window: &Window) -> Vec<String> {
    let all = window.root().children_recursive().map(|node| node.accesskit_node());
    let all = all.filter_map(|node| node.label().or_else(|| node.value()));
    all.map(|name| name.replace(['\u{2068}', '\u{2069}'], "").replace('\u{a0}', " ")).collect()
}

/// Makes the only message a file of 100 MiB with these further fields.
fn set_file(window: &mut Window, direction: &str, fields: &Value) {
    let mut file = json!({
        "name": "map.pdf", "size": 100 * MIB, "kind": "file", "media_type": "", "width": 4000,
        "height": 3000, "duration_ms": 0, "has_preview": false, "state": "waiting", "done": 0,
        "readable": direction == "out", "stored_bytes": 0,
    });
    for (key, value) in fields.as_object().expect("an object") {
        file[key] = value.clone();
    }
    let thread = &mut window.state_mut().state.thread;
    let item = &mut thread.messages[0];
    (item.kind, item.file) = (ContentKind::File, Some(from_value(file).expect("a file")));
    item.message.direction = direction.to_owned();
    window.run();
}

#[test]
fn each_state_has_its_description_and_its_controls() {
    let (pause, cancel, retry) = ("Pause transfer", "Cancel transfer", "Retry transfer");
    let moving = json!({ "state": "transferring", "done": 10 * MIB, "bytes_per_s": MIB / 2 });
    let over = json!({ "waiting_for": "relay_limit", "limit": 64 * MIB });
    let (state, wait) = (|state| json!({ "state": state }), |why| json!({ "waiting_for": why }));
    let mut window = open_chat(numbers(1, 0));
    for (direction, fields, text, controls) in [
        ("in", state("available"), "100 MiB, Not downloaded", &["Download"][..]),
        ("in", json!({ "state": "available", "size": 2048 }), "Not downloaded", &["Download"]),
        ("in", moving, "10 MiB of 100 MiB, 512 KiB/s · 3 minutes left", &[pause, cancel]),
        ("in", state("paused"), "Paused", &["Resume transfer", cancel]),
        ("in", wait("disk_full"), "Your disk is full", &[retry, cancel]),
        (
            "in",
            wait("upload"),
            "to connect or upload it\nIt will not arrive if Bob has deleted the message.",
            &[pause, cancel],
        ),
        ("in", wait("newer reason"), "Waiting", &[pause, cancel]),
        ("in", state("cancelled"), "Bob cancelled the transfer", &[]),
        ("in", state("gone"), "Bob no longer has this file", &[]),
        ("in", state("removed"), "Removed from torTalk on this device", &["Download"]),
        (
            "in",
            json!({ "state": "complete", "readable": true }),
            "100 MiB",
            &["Open", "Save to Downloads"],
        ),
        (
            "out",
            over,
            "limit of 64 MiB. Waiting until you are connected to each other",
            &["Open", pause, cancel],
        ),
        (
            "out",
            wait("old_version"),
            "Bob needs a newer version of torTalk",
            &["Open", pause, cancel],
        ),
        ("out", wait("peer_disk_full"), "Bob's disk is full", &["Open", pause, cancel]),
        ("out", state("at_relay"), "Uploaded to the relay", &["Open", cancel]),
        ("out", state("declined"), "Bob declined the file", &["Open", "Save to Downloads"]),
    ] {
        set_file(&mut window, direction, &fields);
        let names = names(&window);
        let is_row = |name: &String| name.starts_with("map.pdf, ") && name.ends_with(text);
        assert!(names.iter().any(is_row), "{fields}: {names:#?}");
        let buttons = names.iter().filter_map(|name| name.strip_suffix(": map.pdf"));
        assert_eq!(buttons.collect::<Vec<_>>(), controls, "{fields}");
    }
}

#[test]
fn a_file_that_is_kept_in_a_folder_cannot_be_removed_in_the_app() {
    for (path, is_offered) in [(Value::Null, true), (json!("downloads/map.pdf"), false)] {
        let mut window = open_chat(numbers(1, 0));
        let file =
            json!({ "state": "complete", "readable": true, "stored_bytes": MIB, "path": path });
        set_file(&mut window, "in", &file);
        find(&window, "map.pdf, ").expect("the file").click_secondary();
        window.run();
        assert!(place(&window, "Forward").is_some(), "the menu is open");
        click(&mut window, "More actions");
        assert_eq!(place(&window, "Remove from this device").is_some(), is_offered);
    }
}

#[test]
fn a_picture_keeps_its_size_in_every_state() {
    let mut window = open_chat(numbers(1, 0));
    let sizes = ["available", "waiting", "transferring", "complete"].map(|state| {
        let fields = json!({ "kind": "picture", "state": state, "readable": state == "complete" });
        set_file(&mut window, "in", &fields);
        place(&window, "Picture · Number 1.").expect("the bubble").size()
    });
    assert_eq!(sizes, [sizes[0]; 4]);
    assert!(sizes[0].y > 270.0 && sizes[0].x < 400.0, "{sizes:?}");
}

#[test]
fn obstacles_are_announced_before_sending() {
    let is_sent = |action: &Action| {
        matches!(action, Action::File(_, FileAction::Outbox(OutboxAction::Send(_))))
    };
    for (key, value, warning, can_send) in [
        ("relay_bytes", json!(64 * MIB), "Bob's relay accepts files up to 64 MiB", true),
        ("relay_bytes", json!(0), "wait until Bob is connected", true),
        ("relay_bytes", Value::Null, "wait until Bob is connected", true),
        ("old_version", json!(true), "Bob needs a newer version", true),
        ("max_bytes", json!(MIB), "film.mkv is larger than the limit of 1 MiB", false),
        ("caption_bytes", json!(2), "Characters over the limit: 3", false),
    ] {
        let mut window = open_chat(numbers(1, 0));
        let state = &mut window.state_mut().state;
        let mut limits = json!({
            "max_bytes": 1024 * MIB, "inline_bytes": 57_344, "caption_bytes": 4096,
            "old_version": false, "linked": false, "relay_bytes": 512 * MIB,
        });
        limits[key] = value;
        let item =
            Attachment::new("film.mkv".into(), 100 * MIB, Source::Path("/film".into()), false);
        state.handle_action(Action::Draft(bob_id(), "Hello".into()));
        state.handle_action(Action::File(
            bob_id(),
            FileAction::Outbox(OutboxAction::Add(Vec::new())),
        ));
        state.handle_event(BackendEvent::File(FileEvent::Added(bob_id(), vec![item], None)));
        let limits = Response::FileLimits(from_value(limits).expect("limits"));
        state.handle_event(BackendEvent::Response(
            RequestTag::File(FileTag::Limits(bob_id())),
            Ok(limits),
        ));
        window.run();
        assert!(names(&window).iter().any(|name| name.contains(warning)), "{:#?}", names(&window));
        press(&mut window, Modifiers::NONE, Key::Enter);
        assert_eq!(window.state().done.iter().any(is_sent), can_send, "{warning}");
    }
}

#[test]
fn a_second_click_on_the_top_attachment_does_not_remove_all() {
    let mut window = open_chat(numbers(1, 0));
    let item = |name: &str| Attachment::new(name.into(), MIB, Source::Path(name.into()), false);
    let state = &mut window.state_mut().state;
    state.handle_action(Action::File(bob_id(), FileAction::Outbox(OutboxAction::Add(Vec::new()))));
    let items = ["a.txt", "b.txt", "c.txt"].map(item).into();
    state.handle_event(BackendEvent::File(FileEvent::Added(bob_id(), items, None)));
    window.run();
    let buttons = window.query_all_by_label_contains("Remove").map(|node| node.rect());
    let at = buttons.filter(|rect| rect.width() < 40.0).nth(1).expect("the first row").center();
    for _ in 0..2 {
        window.hover_at(at);
        for pressed in [true, false] {
            button(&window, at, pressed);
        }
        window.run();
        assert_eq!(window.state().state.files.attached(&bob_id()), 2);
    }
}

#[test]
fn attachments_and_a_reply_leave_room_for_the_field_in_a_low_window() {
    let mut window = open_chat(numbers(1, 0));
    let item = |name: &str| Attachment::new(name.into(), MIB, Source::Path(name.into()), true);
    let state = &mut window.state_mut().state;
    state.handle_action(Action::File(bob_id(), FileAction::Outbox(OutboxAction::Add(Vec::new()))));
    let items = ["a.jpg", "b.jpg", "c.jpg"].map(item).into();
    state.handle_event(BackendEvent::File(FileEvent::Added(bob_id(), items, None)));
    let reply = crate::state::MessageAction::StartReply("m1".into());
    state.handle_action(Action::Message(bob_id(), reply));
    window.set_size(vec2(500.0, 300.0));
    window.run();
    let (field, switch) =
        (window.get_by_role(Role::MultilineTextInput), window.get_by_label("Send as file"));
    let (field, switch) = (field.rect(), switch.rect());
    assert!(field.height() >= 20.0 && field.bottom() <= 300.0, "{field:?}");
    assert!(switch.top() >= 64.0 && switch.bottom() <= field.top(), "{switch:?} above {field:?}");
}

#[test]
fn a_long_name_keeps_its_extension() {
    let name = format!("invoice.pdf{}.exe", "_".repeat(200));
    let mut window = Harness::builder().with_context_setup(theme::install).build_ui(move |ui| {
        let line =
            super::super::attachment::name_galley(ui, theme::Typography::Strong, &name, 160.0);
        assert!(!line.elided && line.text().ends_with(".exe"), "{}", line.text());
    });
    window.run();
}

#[test]
fn deleting_a_file_names_only_the_consequences_that_apply() {
    use crate::state::{DeleteScope, Dialog};
    for (direction, is_explained) in [("in", false), ("out", true)] {
        let mut window = open_chat(numbers(1, 0));
        set_file(&mut window, direction, &json!({ "state": "complete" }));
        let state = &mut window.state_mut().state;
        let ids = vec![state.thread.messages[0].message.message_id.clone()];
        let dialog = Dialog::DeleteMessages(bob_id(), ids, DeleteScope::Me);
        state.handle_action(Action::OpenDialog(dialog));
        window.run();
        click(&mut window, "Details");
        let text = names(&window).concat();
        assert!(text.contains("to a folder stay there"), "{text}");
        for sentence in ["stay available", "are not sent"] {
            assert_eq!(text.contains(sentence), is_explained, "{text}");
        }
    }
}
