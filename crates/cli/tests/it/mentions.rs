//! Mentions and names in captions and exports, and after a change of key.

use serde_json::{Value, json};

use crate::common::{Home, Profile, RunningNode, linked, wait_until};
use crate::files::create;
use crate::groups::{GROUP, join, wait_for_text};
use crate::relays::TestRelay;

fn found(alice: &Profile<'_>, bob: &Profile<'_>) {
    wait_until("his card", || alice.json(&["contacts"])[0]["has_card"] == true);
    alice.run(&["contacts", "rename", "bob", "Dad"]).ok();
    alice.run(&["groups", "create", "Hikers", "Dad"]).ok();
    join(bob);
}

/// Asks the node, because the output of `history` has no views.
fn item(node: &mut RunningNode, id: &str) -> Value {
    node.request(json!({ "do": "item", "message_id": id }))["ok"]["item"].take()
}

#[test]
fn a_caption_mentions_and_an_export_names_who_reacted() {
    let home = Home::new();
    let (alice, bob, mut of_alice, mut of_bob) = linked(&home);
    found(&alice, &bob);
    create(&home, "map.pdf", 100);
    let sent = alice.json(&["send", GROUP, "--file", "map.pdf", "for @Dad"]).remove(0);
    let id = sent["message_id"].as_str().unwrap();
    wait_for_text(&bob, "for @bob");
    assert_eq!(item(&mut of_bob, id)["view"]["spans"][1]["mentions_me"], true);
    bob.run(&["react", id, "👍"]).ok();
    wait_until("the reaction", || item(&mut of_alice, id)["reactions"][0]["emoji"] == "👍");
    let export = alice.run(&["export", GROUP]).stdout;
    assert!(export.contains("| for @Dad") && export.contains("Reaction from Dad: 👍"), "{export}");
}

#[test]
fn the_earlier_key_is_still_the_user() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, bob) = (home.profile("alice"), home.folder("bob"));
    let created = bob.json(&["init", "--name", "bob"]).remove(0);
    let (mut of_alice, mut of_bob) = (alice.start(), bob.start());
    for user in [&alice, &bob] {
        user.run(&["relays", "add", &relay.url()]).ok();
    }
    alice.add(&bob, "Bob");
    bob.add(&alice, "Alice");
    found(&alice, &bob);
    let (own, mention) = (bob.send(GROUP, "mistake"), alice.send(GROUP, "ask @Dad"));
    wait_for_text(&bob, "ask @bob");
    wait_for_text(&alice, "mistake");

    of_bob.stop();
    let code = created["recovery_code"].as_str().unwrap().as_bytes();
    bob.run_with_input(&["recovery", "stolen"], code).ok();
    let mut of_bob = bob.start();
    wait_until("his return", || bob.json(&["groups"])[0]["role"] == "member");
    let shown = item(&mut of_bob, &mention);
    assert_eq!(
        (&shown["message"]["text"], &shown["mentions_me"]),
        (&"ask @bob".into(), &true.into())
    );
    alice.run(&["edit", &mention, "ask @Dad today"]).ok();
    assert_eq!(item(&mut of_alice, &mention)["view"]["spans"][1]["text"], "@Dad");

    bob.run(&["delete", &own, "--for-everyone", "--yes"]).ok();
    for node in [&mut of_bob, &mut of_alice] {
        wait_until("the deletion", || item(node, &own)["kind"] == "deleted");
        assert_eq!(item(node, &own)["view"]["placeholder"]["id"], "view-deleted");
    }
}
