//! Two users exchange messages, each with their own processes.

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Command, Stdio};

use rustix::process::Signal;
use serde_json::{Value, json};

use crate::common::{Home, Outcome, Profile, RunningNode, linked, strangers, two_contacts};

#[test]
fn a_command_alone_delivers_and_says_so() {
    let home = Home::new();
    let (alice, bob, mut node) = two_contacts(&home);
    assert_eq!(alice.run(&["send", "Bob", "hello"]).ok().stdout, "On Bob's device\n");
    let received = node.event("received");
    assert_eq!(received["message"]["text"], "hello");
    assert_eq!(received["message"]["name"], "Alice");
    let sent = &alice.json(&["send", "Bob", "again"])[0];
    assert_eq!(sent["state"], "delivered");
    assert_eq!(node.stop(), Some(0));
    // Each message exactly once, on both sides.
    for side in [&alice, &bob] {
        let texts: Vec<Value> =
            side.json(&["history"]).iter().map(|message| message["text"].clone()).collect();
        assert_eq!(texts, ["hello", "again"]);
    }
    assert!(alice.run(&["history"]).ok().stdout.contains("you → Bob: hello  [On Bob's device]\n"));
    assert!(bob.run(&["history"]).ok().stdout.contains("Alice: hello\n"));
}

#[test]
fn what_was_queued_is_delivered_by_a_node_that_runs_later() {
    let home = Home::new();
    let (alice, _bob, node) = two_contacts(&home);
    alice.run(&["send", "Bob", "later", "--wait", "0"]).ok();
    let mut of_alice = alice.start();
    assert_eq!(node.event("received")["message"]["text"], "later");
    of_alice.line("delivery", |line| line["event"] == "state" && line["state"] == "delivered");
    assert_eq!(of_alice.stop(), Some(0));
}

#[test]
fn commands_beside_a_running_node_use_it() {
    let home = Home::new();
    let (alice, bob, mut of_alice, mut node) = linked(&home);
    assert_eq!(alice.run(&["send", "bob", "one"]).ok().stdout, "On Bob's device\n");
    assert_eq!(bob.run(&["send", "alice", "two"]).ok().stdout, "On Alice's device\n");
    assert_eq!(of_alice.event("received")["message"]["text"], "two");
    let person = &alice.json(&["nearby"])[0];
    assert_eq!((&person["contact"], &person["identity"]), (&json!("Bob"), &json!(bob.identity())));
    let contact = &alice.json(&["contacts"])[0];
    assert_eq!((&contact["linked"], &contact["unread"]), (&json!(true), &json!(1)));
    assert_eq!(alice.json(&["status"])[0]["contacts_linked"], 1);
    // Both original nodes are still running.
    assert!(!of_alice.has_ended() && !node.has_ended());
    assert_eq!((of_alice.stop(), node.stop()), (Some(0), Some(0)));
    let ends = of_alice.rest();
    assert_eq!(ends.last().unwrap()["event"], "stopped");
}

#[test]
#[ignore = "slow: it looks for somebody until the time is up"]
fn a_nearby_peer_is_added_by_the_digits_shown() {
    let home = Home::new();
    let (alice, bob, mut of_bob) = strangers(&home);
    // No node runs on this profile, so each of the two commands does its own discovery.
    let shown = alice.run(&["nearby"]).ok().stdout;
    let digits = &bob.identity()[..16];
    assert!(shown.starts_with(&format!("{digits}  stranger, using the name “bob”\n")), "{shown}");
    assert!(shown.contains(&format!("contact request with `tortalk add {digits}`")), "{shown}");
    let added = alice.run(&["add", digits]).ok().stdout;
    assert!(added.ends_with("Contact request sent. They still need to accept it.\n"), "{added}");
    assert_eq!(of_bob.event("contact_request")["request"]["identity"], alice.identity());
    // The search for an absent peer times out.
    let failed = alice.run(&["add", "0123456789abcdef"]);
    assert_eq!(failed.code, Some(5), "{}", failed.stderr);
    assert_eq!(of_bob.stop(), Some(0));
}

#[test]
fn a_stranger_gets_a_request_and_decides() {
    let home = Home::new();
    let (alice, bob, mut of_bob) = strangers(&home);
    let mut of_alice = alice.start();
    of_alice.event("peer_up");
    alice.run(&["add", &bob.address(), "--name", "Bob", "--text", "we met"]).ok();
    let asked = of_bob.event("contact_request");
    assert_eq!(asked["request"]["identity"], alice.identity());
    assert_eq!(asked["request"]["from"], "127.0.0.1");
    let shown = bob.run(&["requests"]).ok().stdout;
    let digits = alice.identity()[..16].to_owned();
    assert!(shown.starts_with(&format!("{digits}  stranger  ")), "{shown}");
    assert!(shown.ends_with("\n    we met\n"), "{shown}");
    assert_eq!(bob.json(&["requests", "list"])[0]["text"], "we met");
    assert_eq!(bob.json(&["contacts"]), [] as [Value; 0]);
    let accepted = bob.run(&["requests", "accept", &digits, "--name", "Alice"]).ok().stdout;
    assert_eq!(
        accepted,
        "Alice is a contact. They will be notified as soon as they are reachable.\n"
    );
    of_alice.line("delivery", |line| line["event"] == "state" && line["state"] == "delivered");
    assert_eq!(bob.run(&["requests"]).ok().stdout, "No contact requests\n");
    assert_eq!(bob.run(&["send", "Alice", "hello"]).ok().stdout, "On Alice's device\n");
    let history = alice.run(&["history"]).ok().stdout;
    assert!(history.contains("you → Bob: (your contact request) we met  [On Bob's device]"));
    assert!(bob.run(&["history"]).ok().stdout.contains("Alice: (contact request) we met\n"));
    // Another user is declined and is not told.
    let carol = home.profile("carol");
    carol.dials(&of_bob);
    let mut of_carol = carol.start();
    of_carol.event("peer_up");
    carol.run(&["add", &bob.address(), "--name", "Bob"]).ok();
    of_bob.event("contact_request");
    bob.run(&["requests", "decline", &carol.identity()]).ok();
    assert_eq!(bob.json(&["requests"]), [] as [Value; 0]);
    bob.run(&["contacts", "block", &carol.identity()]).ok();
    assert_eq!(bob.json(&["contacts"])[1]["standing"], "blocked");
    let unblocked = bob.run(&["contacts", "unblock", &carol.identity()]).ok().stdout;
    assert_eq!(unblocked, "Unblocked\n");
    assert_eq!(bob.json(&["contacts"]).len(), 1);
    // A removed contact is a stranger, and their copy of the card no longer works.
    let card = bob.run(&["contacts", "export-card"]).ok().stdout;
    assert_eq!(
        bob.run(&["contacts", "remove", "Alice"]).ok().stdout,
        "Contact removed. The details they had for reaching you no longer work.\n"
    );
    let gone = alice.identity();
    of_bob.line("removal", |line| line["event"] == "contact_removed" && line["identity"] == gone);
    assert_ne!(bob.run(&["contacts", "export-card"]).ok().stdout, card);
    assert_eq!(bob.json(&["contacts"]), [] as [Value; 0]);
    assert!(bob.run(&["history", &alice.identity()]).ok().stdout.contains("we met"));
    assert_eq!((of_alice.stop(), of_bob.stop(), of_carol.stop()), (Some(0), Some(0), Some(0)));
}

#[test]
fn a_program_drives_a_node_through_its_lines() {
    let home = Home::new();
    let (alice, bob, mut of_bob) = two_contacts(&home);
    alice.settings("");
    let mut of_alice = alice.start();
    let dialled =
        of_alice.request(json!({"do":"dial","address":format!("127.0.0.1:{}", of_bob.port)}));
    assert_eq!(dialled["ok"]["identity"], bob.identity());
    let sent = of_alice.request(json!({"do":"send","to":"bob","text":"hi"}));
    let id = sent["ok"]["message_id"].as_str().unwrap().to_owned();
    of_alice.line("delivery", |line| line["message_id"] == *id && line["state"] == "delivered");
    let message = of_alice.request(json!({"do":"message","message_id":id}));
    let kinds: Vec<&Value> = message["ok"]["message"]["evidence"]
        .as_array()
        .unwrap()
        .iter()
        .map(|evidence| &evidence["kind"])
        .collect();
    assert_eq!(kinds, ["handed", "delivered"]);
    of_bob.event("received");
    assert_eq!(of_bob.request(json!({"do":"status"}))["ok"]["unread"], 1);
    assert_eq!(of_bob.request(json!({"do":"mark_read","message_id":id}))["ok"], json!({}));
    assert_eq!(of_bob.request(json!({"do":"status"}))["ok"]["unread"], 0);
    assert_eq!(of_bob.request(json!({"do":"fly"}))["error"]["kind"], "bad_request");
    of_bob.request(json!({"do":"stop"}));
    assert_eq!(of_bob.wait(), Some(0));
    // End of input stops the node only if that was requested.
    drop(of_alice.stdin.take());
    alice.run(&["status"]).ok();
    assert!(!of_alice.has_ended());
    of_alice.signal(Signal::INT);
    assert_eq!(of_alice.wait(), Some(0));
    // A byte-order mark does not break the first request.
    let input = b"\xef\xbb\xbf{\"id\":1,\"do\":\"address\"}\n";
    let answers = alice.run_with_input(&["run", "--json", "--until-eof"], input).ok().stdout;
    assert!(answers.lines().any(|line| line.contains("\"id\":1") && line.contains("mesh:")));
}

#[test]
fn a_node_ends_with_its_terminal_unless_it_was_told_to_live_on() {
    // The tests may themselves run under `nohup`. Children inherit an ignored signal, but not a
    // caught one.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build().unwrap();
    let hangup = tokio::signal::unix::SignalKind::hangup();
    let _caught = runtime.block_on(async { tokio::signal::unix::signal(hangup) }).unwrap();
    let home = Home::new();
    let alice = home.profile("alice");
    let mut node = alice.start();
    node.signal(Signal::HUP);
    assert_eq!(node.wait(), Some(0));
    // Ignore SIGHUP, as `nohup` does.
    let command = alice.command(&["run", "--json"]);
    let mut ignoring = Command::new("sh");
    ignoring.args(["-c", "trap '' HUP; exec \"$0\" \"$@\""]).arg(command.get_program());
    ignoring.args(command.get_args());
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => ignoring.env(name, value),
            None => ignoring.env_remove(name),
        };
    }
    let mut node = RunningNode::start(ignoring);
    node.signal(Signal::HUP);
    std::thread::sleep(std::time::Duration::from_millis(300));
    assert!(node.request(json!({"do": "status"}))["ok"].is_object());
    assert_eq!(node.stop(), Some(0));
}

#[test]
fn a_node_ends_with_the_program_that_reads_its_events() {
    let home = Home::new();
    let bob = home.profile("bob");
    let mut command = bob.command(&["run", "--json"]);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let mut stdout = BufReader::new(child.stdout.take().unwrap());
    let mut ready = String::new();
    stdout.read_line(&mut ready).unwrap();
    assert!(ready.contains("\"ready\""), "{ready}");
    // No further write can fail: both pipes just close.
    drop((child.stdin.take(), stdout));
    Outcome::wait_for(child).ok();
}

#[test]
fn a_node_ends_also_where_nobody_reads_its_answers() {
    let home = Home::new();
    let mut command = home.profile("bob").command(&["run", "--json"]);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    let mut stdout = BufReader::new(child.stdout.take().unwrap());
    let mut ready = String::new();
    stdout.read_line(&mut ready).unwrap();
    // Far more than a pipe holds.
    let questions = "{\"id\":1,\"do\":\"status\"}\n".repeat(1000);
    child.stdin.take().unwrap().write_all(questions.as_bytes()).unwrap();
    rustix::process::kill_process(rustix::process::Pid::from_child(&child), Signal::TERM).unwrap();
    Outcome::wait_for(child).ok();
    drop(stdout);
}

#[test]
fn a_log_of_a_headless_node_has_no_text_in_it() {
    let home = Home::new();
    let (alice, bob, mut node) = two_contacts(&home);
    assert_eq!(node.stop(), Some(0));
    let mut command = bob.command(&["run"]);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    let child = command.spawn().unwrap();
    // Each poll briefly locks the profile, which the node waits for.
    let mut looks = std::iter::repeat_with(|| bob.json(&["status"]).remove(0)).take(1000);
    let status = looks.find(|status| status["running"] == true).expect("it runs some time");
    let port = &status["port"];
    alice.settings(&format!("peers = [\"127.0.0.1:{port}\"]\n"));
    alice.run(&["send", "Bob", "very", "secret"]).ok();
    bob.run(&["send", "Alice", "secret", "too", "--wait", "0"]).ok();
    bob.run(&["groups", "create", "Hikers"]).ok();
    std::fs::write(home.path().join("secret.txt"), "plans").unwrap();
    bob.run(&["send", "group:Hikers", "a secret", "--wait", "0"]).ok();
    bob.run(&["send", "group:Hikers", "--file", "secret.txt", "--wait", "0"]).ok();
    rustix::process::kill_process(rustix::process::Pid::from_child(&child), Signal::TERM).unwrap();
    let log = Outcome::wait_for(child).ok().stdout;
    assert!(log.contains("message from Alice") && log.contains("ready on port"), "{log}");
    assert!(log.contains("group Hikers: message from you"), "{log}");
    assert!(!log.contains("secret"), "{log}");
}

#[test]
fn texts_of_others_do_nothing_to_a_terminal() {
    let home = Home::new();
    let (alice, bob, mut node) = two_contacts(&home);
    let text = "a\x1b[2J\u{9b}1m\u{202e}b\nc\r\x07d";
    alice.run(&["send", "Bob", text]).ok();
    assert_eq!(node.event("received")["message"]["text"], text);
    assert_eq!(node.stop(), Some(0));
    for arguments in [&["history"][..], &["history", "--json"]] {
        let shown = bob.run(arguments).ok().stdout;
        let harmless = |c: char| c == '\n' || !c.is_control() && c != '\u{202e}';
        assert!(shown.chars().all(harmless), "{shown:?}");
        assert!(shown.contains('a') && shown.contains('d'));
    }
    assert_eq!(bob.json(&["history"])[0]["text"], text);
}

#[test]
fn a_carried_message_names_its_carrier() {
    let home = Home::new();
    let [alice, bob, carol] = ["alice", "bob", "carol"].map(|name| home.profile(name));
    let card = |of: &Profile<'_>| of.run(&["contacts", "export-card"]).ok().stdout;
    for (person, other, name) in [
        (&alice, &bob, "Bob"),
        (&alice, &carol, "Carol"),
        (&carol, &alice, "Alice"),
        (&carol, &bob, "Bob"),
    ] {
        let import = ["contacts", "import", "-", "--name", name];
        person.run_with_input(&import, card(other).as_bytes()).ok();
    }
    let mut of_carol = carol.start();
    alice.dials(&of_carol);
    let mut of_alice = alice.start();
    of_alice.event("peer_up");
    alice.run(&["send", "Bob", "see you", "--wait", "0"]).ok();
    of_alice.line("carrier", |line| line["event"] == "state" && line["state"] == "handed");
    // Long enough for Carol to take it, even on a busy host.
    let line = "not delivered within 6 s (With Carol): torTalk will keep trying. Bob is not nearby \
                and has no relay, so messages wait for them or a mutual contact. Without a relay, \
                both of you must be online at once and use Tor. Connect through Tor: `tortalk tor \
                on`. Carry for everyone: `tortalk carry on`. Use a USB stick: `tortalk bundle \
                FOLDER`.";
    alice.run(&["send", "Bob", "hello", "--wait", "6"]).fails(6, line);
    let shown = alice.run(&["history", "Bob"]).ok().stdout;
    assert!(shown.contains("you → Bob: see you  [With Carol]\n"), "{shown}");
    let steps = alice.run(&["history", "Bob", "--search", "see", "--where"]).ok().stdout;
    let mut steps: Vec<&str> = steps.lines().skip(1).map(|line| &line[18..]).collect();
    assert!(steps.pop().unwrap().starts_with("Encrypted with a key that"));
    let said: Vec<&str> = steps.iter().map(|step| &step[18..]).collect();
    assert_eq!(
        said,
        [
            "You wrote it",
            "Handed to Carol for delivery",
            "Waiting for Carol to pass it on to Bob, if they are contacts"
        ]
    );
    let timed: Vec<bool> = steps.iter().map(|step| step.starts_with("20")).collect();
    assert_eq!(timed, [true, true, false]);
    let message = &alice.json(&["history", "Bob", "--search", "see", "--where"])[0];
    assert_eq!(
        (&message["state"], &message["evidence"][0]["kind"]),
        (&json!("handed"), &json!("handed"))
    );
    assert_eq!((of_alice.stop(), of_carol.stop()), (Some(0), Some(0)));
}
