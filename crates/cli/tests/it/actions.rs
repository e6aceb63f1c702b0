//! Tests for replies, reactions, edits, forwarding and deletion.

use serde_json::{Value, json};

use crate::chat::{Chat, Terminal};
use crate::common::{Home, Profile, linked, two_contacts, wait_for_exit, wait_until};

const DELIVERED: &str = "On Bob's device\n";

/// Asserts that a command fails with this exit code and JSON error kind. Returns its error line.
#[track_caller]
pub(crate) fn refused(profile: &Profile<'_>, arguments: &[&str], code: i32, kind: &str) -> String {
    let outcome = profile.run(&[arguments, &["--json"]].concat());
    let last: Value = serde_json::from_str(outcome.stdout.lines().last().unwrap_or("0")).unwrap();
    assert_eq!((outcome.code, &last["error"]["kind"]), (Some(code), &json!(kind)), "{outcome:?}");
    outcome.stderr
}

#[test]
fn each_action_is_delivered_without_a_running_node() {
    let home = Home::new();
    let (alice, bob, _of_bob) = two_contacts(&home);
    let first = alice.send("Bob", "dinner at eight?");
    let plain = alice.json(&["history"]).remove(0);
    let keys: Vec<&str> = plain.as_object().unwrap().keys().map(String::as_str).collect();
    let released = "direction identity message_id name row sent_at state stored_at text";
    assert_eq!(keys.len(), released.split(' ').count(), "{plain}");
    assert!(keys.iter().all(|key| released.contains(key)), "{plain}");

    let reply = ["send", "Bob", "--reply-to", &first, "or", "later"];
    for action in [&reply[..], &["edit", &first, "dinner at nine?"], &["react", &first, "👍"]] {
        assert_eq!(alice.run(action).ok().stdout, DELIVERED, "{action:?}");
    }
    let [question, answer] = &bob.json(&["history"])[..] else { panic!("two messages") };
    assert_eq!((&question["text"], &question["edited"]), (&json!("dinner at nine?"), &json!(true)));
    assert_eq!(question["reactions"], json!([{ "direction": "in", "emoji": "👍" }]));
    assert_eq!(answer["reply_to"]["message_id"], question["message_id"]);
    let shown = bob.run(&["history"]).ok().stdout;
    for line in [
        format!("  {first}  Alice: dinner at nine?  [edited]\n"),
        "↳  Alice reacted 👍\n".to_owned(),
        format!("↳  reply to {first} from Alice: dinner at nine?\n"),
    ] {
        assert!(shown.contains(&line), "{shown}");
    }

    assert_eq!(alice.run(&["react", &first, "--remove"]).ok().stdout, DELIVERED);
    assert_eq!(bob.json(&["history"])[0].get("reactions"), None);
    assert_eq!(alice.run(&["forward", &first, "Bob"]).ok().stdout, DELIVERED);
    assert_eq!(bob.texts(), ["dinner at nine?", "or later", "dinner at nine?"]);
    let copy = alice.last_id();
    let deleted = alice.json(&["delete", &first, &copy, &first, "--for-everyone", "--yes"]);
    assert!(deleted.len() == 2 && deleted.iter().all(|line| line["state"] == "delivered"));
    for side in [&alice, &bob] {
        let shown = side.run(&["history"]).ok().stdout;
        assert!(
            !shown.contains("dinner") && shown.matches("(deleted this").count() == 2,
            "{shown}"
        );
        assert_eq!(side.json(&["history"])[0]["kind"], "deleted");
    }
}

#[test]
fn an_undelivered_action_is_reported_and_arrives_later() {
    let home = Home::new();
    let (alice, bob, mut of_bob) = two_contacts(&home);
    let id = alice.send("Bob", "one");
    assert_eq!(of_bob.stop(), Some(0));
    let line = "not delivered within 1 s (Waiting for Bob): `tortalk run` will keep trying";
    alice.run(&["edit", &id, "two", "--wait", "1"]).fails(6, line);
    assert_eq!(alice.run(&["react", &id, "🎉", "--wait", "0"]).ok().stdout, "Waiting for Bob\n");
    refused(&alice, &["timer", "Bob", "1h", "--wait", "1"], 6, "not_delivered");
    assert!(alice.run(&["history"]).ok().stdout.contains("[your change: Waiting for Bob]"));
    let of_bob = bob.start();
    alice.dials(&of_bob);
    let _of_alice = alice.start();
    wait_until("the receipts", || alice.json(&["history"])[0].get("action_state").is_none());
    let message = &bob.json(&["history"])[0];
    assert_eq!(
        (&message["text"], &message["reactions"][0]["emoji"]),
        (&json!("two"), &json!("🎉"))
    );
}

#[test]
fn bad_input_is_refused_and_changes_nothing() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    let (own, theirs) = (alice.send("Bob", "mine"), bob.send("Alice", "theirs"));
    let note = alice.send("@self", "a note");
    let before = alice.json(&["history"]);
    for (arguments, code, kind) in [
        (&["edit", &theirs, "forged"][..], 65, "not_allowed"),
        (&["edit", &own, "mine"], 65, "not_allowed"),
        (&["edit", &own, ""], 65, "text_empty"),
        (&["edit", "00000000", "x"], 5, "no_such_message"),
        (&["react", &own, ""], 65, "bad_emoji"),
        (&["react", &own, &"👍".repeat(17)], 65, "bad_emoji"),
        (&["react", &own, "--remove"], 65, "not_allowed"),
        (&["react", &own], 64, "usage"),
        (&["send", "Bob", "--reply-to", &note, "x"], 65, "not_allowed"),
        (&["forward", &own, "Nobody"], 5, "unknown_who"),
        (&["delete", &own, &theirs, "--for-everyone", "--yes"], 65, "not_allowed"),
        (&["delete", &own, "00000000", "--yes"], 5, "no_such_message"),
        (&["delete", &own], 64, "usage"),
        (&["conversations", "clear", "Bob"], 64, "usage"),
        (&["conversations", "delete", "Bob"], 64, "usage"),
        (&["timer", "Bob", "29s"], 65, "bad_timer"),
        (&["timer", "Bob", "29d"], 65, "bad_timer"),
        (&["timer", "Bob", "60"], 65, "bad_timer"),
    ] {
        refused(&alice, arguments, code, kind);
    }
    assert_eq!(alice.json(&["history"]), before);
}

#[test]
fn deleting_asks_on_a_terminal_and_stays_local() {
    let home = Home::new();
    let (alice, bob, _of_bob) = two_contacts(&home);
    let id = alice.send("Bob", "regret");
    for (answer, result, left) in
        [("\n", "Nothing was deleted", 1), ("y\n", "Deleted 1 message", 0)]
    {
        let (mut terminal, mut child) = Terminal::run(alice.command(&["delete", &id]));
        terminal.shows("to Bob: regret");
        terminal.types(answer.as_bytes());
        terminal.shows(result);
        assert_eq!((wait_for_exit(&mut child), alice.texts().len()), (Some(0), left));
    }
    assert_eq!(bob.texts(), ["regret"]);
}

#[test]
fn chat_and_run_report_changes_as_they_happen() {
    let home = Home::new();
    let (alice, bob, _of_bob) = two_contacts(&home);
    let log = Chat::start_showing(alice.command(&["run"]), "Bob is online");
    let chat = Chat::start(alice.command(&["chat", "Bob"]));
    let id = bob.send("Alice", "secret");
    chat.shows("Bob: secret");
    let steps: [(&[&str], &str, String); 6] = [
        (&["send", "Alice", "--reply-to", &id, "x"], "from Bob: secret", "reply from Bob".into()),
        (
            &["react", &id, "👍"],
            "Bob reacted 👍 to: secret",
            format!("Bob reacted to message {id}"),
        ),
        (&["edit", &id, "secrets"], "Bob: secrets  [edited]", format!("Bob edited message {id}")),
        (
            &["delete", &id, "--for-everyone", "--yes"],
            "Bob deleted a message",
            format!("Bob deleted message {id}"),
        ),
        (
            &["timer", "Alice", "5", "min"],
            "Bob: (set disappearing messages to 5 minutes)",
            "Bob set disappearing messages to 5 minutes".into(),
        ),
        (&["send", "Alice", "brief"], "Bob: brief  [", "disappearing message from Bob".into()),
    ];
    for (arguments, in_chat, in_log) in steps {
        bob.run(arguments).ok();
        chat.shows(in_chat);
        assert!(!log.shows(&in_log).contains("secret"));
    }
}

#[test]
fn the_arrow_keys_do_not_recall_a_deleted_message() {
    let home = Home::new();
    let (alice, _bob, _of_alice, _of_bob) = linked(&home);
    let (mut terminal, mut child) = Terminal::run(alice.command(&["chat", "Bob"]));
    terminal.shows("> ");
    terminal.types(b"regretted\r");
    terminal.shows("On Bob's device");
    alice.run(&["conversations", "clear", "Bob", "--yes"]).ok();
    terminal.shows("The messages of this conversation were deleted");
    // With a recalled line before it, this would be sent as a text and the chat would go on.
    terminal.types(b"\x1b[A/quit\r");
    assert_eq!(wait_for_exit(&mut child), Some(0));
}

#[test]
fn a_chat_on_a_terminal_removes_deleted_text_from_the_screen() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    let id = bob.send("Alice", "secret");
    bob.run(&["send", "Alice", "--reply-to", &id, "as I said"]).ok();
    let (mut terminal, mut child) = Terminal::run(alice.command(&["chat", "Bob"]));
    terminal.shows("from Bob: secret");
    bob.run(&["delete", &id, "--for-everyone", "--yes"]).ok();
    // The cursor goes up to the message, and then to the reply that quotes it.
    terminal.shows("\x1b[3A\x1b[J");
    terminal.shows("Bob: (deleted this message)");
    terminal.shows("from Bob: (deleted, or not a text)");
    alice.run(&["conversations", "clear", "Bob", "--yes"]).ok();
    terminal.shows("The messages of this conversation were deleted");
    let (_, last_drawn) = terminal.seen.rsplit_once("A\x1b[J").unwrap();
    assert!(last_drawn.starts_with("— (deleted)") && !last_drawn.contains("as I said"));
    terminal.types(b"/quit\r");
    assert_eq!(wait_for_exit(&mut child), Some(0));
}
