//! Groups, with real processes.

use serde_json::{Value, json};

use crate::actions::refused;
use crate::common::{Home, Profile, linked, wait_until};
use crate::files::{create, read};
use crate::relays::TestRelay;
use crate::released_build::import_cards;

pub(crate) const GROUP: &str = "group:Hikers";

pub(crate) fn join(user: &Profile<'_>) {
    wait_until("the invitation", || {
        user.json(&["groups"]).iter().any(|group| group["role"] == "invited")
    });
    user.run(&["groups", "accept", "Hikers"]).ok();
}

pub(crate) fn wait_for_text(user: &Profile<'_>, text: &str) {
    wait_for_item(user, text, |item| item["text"] == text);
}

fn wait_for_item(user: &Profile<'_>, what: &str, test: impl Fn(&Value) -> bool) {
    wait_until(what, || user.json(&["history", GROUP]).iter().any(&test));
}

fn wait_for_cards(user: &Profile<'_>) {
    wait_until("the cards", || user.json(&["contacts"]).iter().all(|one| one["has_card"] == true));
}

fn link_of(admin: &Profile<'_>) -> String {
    admin.json(&["groups", "link", "Hikers"])[0]["address"].as_str().unwrap().to_owned()
}

/// Waits for the file with this name, and returns its content.
fn save(home: &Home, user: &Profile<'_>, name: &str) -> Vec<u8> {
    let is_it = |item: &Value| item["file"]["name"] == name;
    wait_for_item(user, name, is_it);
    let item = user.json(&["files", "list", GROUP]).into_iter().find(is_it).unwrap();
    let saved =
        user.json(&["files", "save", item["message_id"].as_str().unwrap(), "--to", "saved"]);
    read(home, saved[0]["path"].as_str().unwrap())
}

fn found(owner: &Profile<'_>, bob: &Profile<'_>) {
    wait_for_cards(owner);
    owner.run(&["groups", "create", "Hikers", "bob"]).ok();
    join(bob);
}

#[test]
fn strangers_talk_through_their_common_contact() {
    let home = Home::new();
    let (alice, bob, of_alice, _of_bob) = linked(&home);
    let carol = home.profile("carol");
    import_cards(&alice, &carol);
    carol.dials(&of_alice);
    let _of_carol = carol.start();
    found(&alice, &bob);
    bob.send(GROUP, "before carol");
    alice.run(&["groups", "add", "Hikers", "carol"]).ok();
    join(&carol);
    let id = carol.send(GROUP, "grüße");
    wait_for_text(&bob, "grüße");
    for (name, size) in [("note.txt", 900), ("film.bin", 17 << 20)] {
        let content = create(&home, name, size);
        carol.run(&["send", GROUP, "--file", name, "--wait", "0"]).ok();
        assert!(save(&home, &bob, name) == content);
    }
    bob.run(&["react", &id, "👍"]).ok();
    wait_for_item(&carol, "the reaction", |item| item["reactions"][0]["emoji"] == "👍");
    carol.run(&["edit", &id, "سلام"]).ok();
    wait_for_text(&bob, "سلام");
    bob.run(&["send", GROUP, "--reply-to", &id, "@carol ok?"]).ok();
    wait_for_item(&carol, "the reply", |item| item["reply_to"]["text"] == "سلام");
    refused(&bob, &["delete", &id, "--for-everyone", "--yes"], 65, "group_refused");
    alice.run(&["delete", &id, "--for-everyone", "--yes"]).ok();
    wait_for_item(&bob, "the deletion", |item| item["kind"] == "deleted");
    let export = carol.run(&["export", GROUP]).stdout;
    assert!(export.contains("Attached file film.bin"), "{export}");
    assert!(export.contains("ok?") && !export.contains("before carol"), "{export}");
    assert_eq!(carol.json(&["contacts"]).len(), 1);

    alice.run(&["groups", "remove", "Hikers", "carol"]).ok();
    wait_until("the removal", || carol.json(&["groups"])[0]["role"] == "out");
    assert!(
        refused(&carol, &["send", GROUP, "hello?"], 65, "group_refused")
            .contains("not in this group")
    );
}

#[test]
fn lists_and_searches_include_groups_except_in_json() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    found(&alice, &bob);
    let unread = || alice.json(&["status"])[0]["unread"].as_u64().unwrap();
    bob.send(GROUP, "first");
    wait_for_text(&alice, "first");
    let before = unread();
    bob.send(GROUP, "bring boots");
    wait_for_text(&alice, "bring boots");
    assert_eq!(unread(), before + 1);

    let list = alice.run(&["conversations"]).ok().stdout;
    let row = list.lines().next().unwrap();
    assert!(row.starts_with("Hikers") && row.contains("Bob: bring boots  [group, "), "{list}");
    let found = alice.run(&["history", "--search", "boots"]).ok().stdout;
    assert!(found.contains("[Hikers]  Bob: bring boots"), "{found}");
    assert!(alice.json(&["conversations"]).iter().all(|chat| chat["name"] != "Hikers"));
    assert!(alice.json(&["history", "--search", "boots"]).is_empty());
}

#[test]
fn only_a_mention_notifies_in_a_muted_group_and_a_reaction_only_in_a_private_chat() {
    let home = Home::new();
    let (alice, bob, mut of_alice, _of_bob) = linked(&home);
    found(&alice, &bob);
    let mut notification = |name: &str| {
        let list = of_alice.request(json!({ "do": "chat_list" }));
        let mut chats = list["ok"]["chats"].as_array().unwrap().iter();
        chats.find(|chat| chat["conversation"]["name"] == name).unwrap()["notification"].clone()
    };
    alice.run(&["conversations", "mute", GROUP]).ok();
    let own = alice.send(GROUP, "boots");
    wait_for_text(&bob, "boots");
    bob.run(&["react", &own, "👍"]).ok();
    bob.send(GROUP, "chatter");
    wait_for_text(&alice, "chatter");
    assert_eq!(notification("Hikers"), Value::Null);
    let mention = bob.send(GROUP, "@alice ready?");
    bob.send(GROUP, "more chatter");
    wait_for_text(&alice, "more chatter");
    let shown = notification("Hikers")["item"]["message"]["message_id"].clone();
    assert!(shown.as_str().unwrap().starts_with(&mention), "{shown}");

    let own = alice.send("bob", "lunch?");
    bob.run(&["react", &own, "👍"]).ok();
    wait_until("the reaction", || notification("Bob")["reaction"]["emoji"] == "👍");
}

#[test]
fn refusals_name_their_cause() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    found(&alice, &bob);
    create(&home, "map.pdf", 1);
    alice.run(&["groups", "set", "Hikers", "--announcements", "on"]).ok();
    wait_until("the setting", || bob.json(&["groups"])[0]["announcements"] == true);
    for (user, arguments, cause) in [
        (&alice, &["groups", "leave", "Hikers"][..], "hand it over"),
        (&alice, &["groups", "create", " "], "empty"),
        (&alice, &["groups", "create", "Other", "nobody"], "nobody"),
        (&alice, &["send", GROUP, &"a".repeat(50_000)], "too long"),
        (&bob, &["send", GROUP, "--file", "map.pdf"], "admins"),
        (&bob, &["groups", "link", "Hikers"], "admins"),
        (&bob, &["groups", "join", &link_of(&alice)], "already"),
        (&bob, &["groups", "join", &alice.address()], "tortalk add"),
        (&bob, &["add", &link_of(&alice)], "tortalk groups join"),
        (&alice, &["send", "group:bob", "hello"], "no group is named"),
        (&bob, &["send", GROUP, "hello"], "admins"),
        (&bob, &["groups", "set", "Hikers", "--name", "Mine"], "admins"),
    ] {
        let outcome = user.run(arguments);
        assert!(outcome.code != Some(0) && outcome.stderr.contains(cause), "{cause}: {outcome:?}");
    }
    assert_eq!(alice.json(&["groups"]).len(), 1);
}

#[test]
fn a_client_that_knows_no_groups_sees_none() {
    let home = Home::new();
    let (alice, bob, _of_alice, mut of_bob) = linked(&home);
    found(&alice, &bob);
    let id = alice.json(&["groups"])[0]["identity"].as_str().unwrap().to_owned();
    alice.send(GROUP, "for the group");
    create(&home, "map.pdf", 100_000);
    alice.run(&["send", GROUP, "--file", "map.pdf"]).ok();
    alice.send("bob", "private");
    let leaks =
        |line: &Value| line.to_string().contains(&id) || line.to_string().contains("for the group");
    of_bob.line("the private text", |line| {
        assert!(!leaks(line) || line["event"].as_str().unwrap().starts_with("group"), "{line}");
        line.to_string().contains("\"private\"")
    });
    wait_for_text(&bob, "for the group");
    for request in
        ["contacts", "conversations", "chats", "history", "timeline", "status", "files", "storage"]
    {
        let answer = of_bob.request(json!({"do": request}));
        assert!(answer["ok"].is_object() && !leaks(&answer), "{answer}");
    }
    assert!(
        of_bob.request(json!({"do": "send", "to": "Hikers", "text": "hello"}))["error"].is_object()
    );
}

#[test]
fn single_commands_reach_a_stopped_member_through_a_relay() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, bob) = (home.profile("alice"), home.profile("bob"));
    for user in [&alice, &bob] {
        user.run(&["relays", "add", &relay.url()]).ok();
    }
    import_cards(&alice, &bob);
    alice.run(&["groups", "create", "Hikers", "bob"]).ok();
    let mut of_bob = bob.start();
    join(&bob);
    of_bob.stop();
    alice.send(GROUP, "while you were away");
    alice.run(&["timer", GROUP, "1h"]);
    let id = bob.send(GROUP, "back again");
    wait_for_text(&bob, "while you were away");
    wait_for_item(&bob, "the timer", |item| {
        item["message_id"].as_str().unwrap().starts_with(&id) && item["timer_s"] == 3600
    });
}

// req: GRP-19
#[test]
fn groups_and_invitations_are_limited() {
    let home = Home::new();
    let (alice, bob, mut of_alice, _of_bob) = linked(&home);
    wait_for_cards(&alice);
    for number in 0..64 {
        let created = of_alice.request(
            json!({"do": "group_create", "name": format!("Group {number}"), "people": ["bob"]}),
        );
        assert!(created["ok"].is_object(), "{created}");
    }
    assert!(
        refused(&alice, &["groups", "create", "More"], 65, "group_refused").contains("64 groups")
    );
    wait_until("the invitations", || {
        alice.json(&["groups"]).iter().all(|group| group["waiting"] == 0)
    });
    assert_eq!(bob.json(&["groups"]).len(), 32);
}

#[test]
fn a_stranger_joins_by_link_and_gets_a_file_nearby_or_through_the_relay() {
    for relay in [None, Some(TestRelay::with_blobs(64))] {
        let home = Home::new();
        let (alice, dave) = (home.profile("alice"), home.profile("dave"));
        relay.iter().for_each(|relay| drop(alice.run(&["relays", "add", &relay.url()]).ok()));
        alice.run(&["groups", "create", "Hikers"]).ok();
        let of_alice = alice.start();
        match &relay {
            Some(relay) => drop(dave.run(&["relays", "add", &relay.url()]).ok()),
            None => dave.dials(&of_alice),
        }
        assert_eq!(
            dave.json(&["groups", "join", &format!("Join us: {}!", link_of(&alice))])[0]["state"],
            "sent"
        );
        wait_until("the request", || alice.json(&["groups", "requests", "Hikers"]).len() == 1);
        alice
            .run(&["groups", "requests", "Hikers", "accept", &dave.identity(), "--wait", "0"])
            .ok();
        let _of_dave = dave.start();
        wait_until("the admission", || dave.json(&["groups"])[0]["role"] == "member");
        let content = create(&home, "map.pdf", 300_000);
        let sent = alice.json(&["send", GROUP, "--file", "map.pdf"]);
        assert_eq!(sent[0]["file"]["state"], if relay.is_some() { "at_relay" } else { "shared" });
        assert!(save(&home, &dave, "map.pdf") == content);
        assert!([alice, dave].iter().all(|user| user.json(&["contacts"]).is_empty()));
    }
}

#[test]
fn an_invitation_is_accepted_beside_a_group_of_its_name() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    bob.run(&["groups", "create", "Hikers"]).ok();
    found(&alice, &bob);
    assert!(bob.json(&["groups"]).iter().any(|group| group["role"] == "member"));
}

#[test]
fn a_forwarded_mention_has_no_private_name() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    found(&alice, &bob);
    let id = alice.send(GROUP, "ask @bob");
    alice.run(&["contacts", "rename", "bob", "Grumpy"]).ok();
    wait_for_text(&alice, "ask @Grumpy");
    alice.run(&["forward", &id, "Grumpy"]).ok();
    assert_eq!(bob.texts().last().unwrap(), "ask @bob");
}

#[test]
fn an_edited_caption_replaces_the_old_one_everywhere() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    found(&alice, &bob);
    create(&home, "map.pdf", 200_000);
    for (to, text) in [("Bob", "south gate"), (GROUP, "east gate")] {
        let sent = alice.json(&["send", to, "--file", "map.pdf", "north gate"]).remove(0);
        let id = sent["message_id"].as_str().unwrap();
        refused(&alice, &["edit", id, &"x".repeat(4097)], 65, "text_too_long");
        alice.run(&["edit", id, text]).ok();
        let chat = if to == GROUP { to } else { "Alice" };
        let hits = |words| bob.json(&["history", chat, "--search", words]).len();
        wait_until("the edit", || hits(text) == 1);
        assert_eq!([hits("north"), hits("map")], [0, 1]);
        bob.run(&["files", "save", id]).ok();
        bob.run(&["forward", id, "@self"]).ok();
        assert_eq!(bob.json(&["history", "@self"]).last().unwrap()["text"], text);
    }
}
