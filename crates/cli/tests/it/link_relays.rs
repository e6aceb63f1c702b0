//! The relay of a stranger's link, for a user who has none.

use serde_json::{Value, json};

use crate::common::{Home, Profile, wait_until};
use crate::group_incidents::{at_relay, link_of};
use crate::groups::{GROUP, wait_for_text};
use crate::relays::TestRelay;
use crate::released_build::import_cards;

/// Gives Carol Dave's present card, and checks that it leads her to no relay.
#[track_caller]
fn check_private(dave: &Profile<'_>, carol: &Profile<'_>) {
    import_cards(dave, carol);
    assert_eq!(carol.json(&["contacts"])[0]["relays"], 0);
    assert!(dave.json(&["address"])[0]["relays"].as_array().is_none_or(Vec::is_empty));
}

// req: GRP-68, GRP-71
#[test]
fn a_request_that_is_declined_and_withdrawn_leaves_no_relay() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, dave) = (at_relay(&home, "alice", &relay), home.profile("dave"));
    let carol = home.profile("carol");
    import_cards(&dave, &carol);
    alice.run(&["groups", "create", "Hikers"]).ok();
    let _of_alice = alice.start();
    let link = alice.json(&["groups", "link", "Hikers"]).remove(0);
    let said = dave.run(&["groups", "join", link["address"].as_str().unwrap()]).ok().stdout;
    assert!(said.contains("serves only this group"), "{said}");
    wait_until("the request", || alice.json(&["groups", "requests", "Hikers"]).len() == 1);
    assert_eq!(dave.json(&["relays"])[0]["groups"], json!(["Hikers"]));
    check_private(&dave, &carol);

    alice.run(&["groups", "requests", "Hikers", "decline", &dave.identity()]).ok();
    dave.run(&["groups", "withdraw", "Hikers"]).ok();
    assert_eq!(dave.json(&["relays"]), [] as [Value; 0]);
    check_private(&dave, &carol);
}

// req: GRP-72
#[test]
fn a_member_keeps_the_relay_to_get_private_answers() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, dave) = (at_relay(&home, "alice", &relay), home.profile("dave"));
    alice.run(&["groups", "create", "Hikers"]).ok();
    let _nodes = [&alice, &dave].map(Profile::start);
    dave.run(&["groups", "join", &link_of(&alice)]).ok();
    wait_until("the admission", || dave.json(&["groups"])[0]["role"] == "member");
    dave.send(GROUP, "hello");
    wait_for_text(&alice, "hello");

    dave.run(&["add", &alice.identity()]).ok();
    wait_until("the request", || alice.json(&["requests"]).len() == 1);
    alice.run(&["requests", "accept", &dave.identity()]).ok();
    let advice = dave.run(&["send", "alice", "privately", "--wait", "1"]).stderr;
    assert!(advice.contains("tortalk relays keep"), "{advice}");
    assert_eq!(dave.run(&["relays", "keep", "other.example:443"]).code, Some(65));
    let url = dave.json(&["relays"])[0]["url"].as_str().unwrap().to_owned();
    dave.run(&["relays", "keep", &url]).ok();
    wait_until("the private text", || alice.texts().iter().any(|text| text == "privately"));

    dave.run(&["groups", "leave", "Hikers"]).ok();
    assert_eq!(dave.json(&["relays"])[0]["adopted"], true);
}

#[test]
fn a_groups_relay_can_be_removed() {
    let (home, relay) = (Home::new(), TestRelay::start());
    let (alice, dave) = (at_relay(&home, "alice", &relay), home.profile("dave"));
    alice.run(&["groups", "create", "Hikers"]).ok();
    dave.run(&["groups", "join", &link_of(&alice), "--wait", "0"]).ok();
    let listed = dave.run(&["relays"]).ok().stdout;
    assert!(listed.contains("(only for Hikers)"), "{listed}");
    dave.run(&["relays", "remove", &relay.url()]).ok();
    assert_eq!(dave.json(&["relays"]), [] as [Value; 0]);
}
