//! This build and `41e3284e`, which has neither groups nor key chains.

use super::scenarios::{self, introduce, released_user, send_timed, talk_in_group};
use super::{import_cards, released_program};
use crate::common::Home;

const COMMIT: &str = "41e3284e";

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn over_a_link() {
    scenarios::over_a_link(COMMIT, "old_program");
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn commands_use_the_running_node_of_the_other_build() {
    scenarios::commands_use_the_running_node_of_the_other_build(COMMIT);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_a_carrier_of_either_build() {
    scenarios::through_a_carrier_of_either_build(COMMIT);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_the_released_relay() {
    scenarios::through_the_released_relay(COMMIT);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_this_relay() {
    scenarios::through_this_relay(COMMIT);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn a_group_talks_through_the_released_relay() {
    scenarios::a_group_talks_through_the_released_relay(COMMIT);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn an_album_is_shown_as_pictures_and_no_avatar_is_sent() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), released_user(&home, COMMIT, "bob"));
    let of_alice = alice.start();
    bob.dials(&of_alice);
    let _of_bob = bob.start();
    introduce(&alice, &bob);
    let photo = concat!(env!("CARGO_MANIFEST_DIR"), "/../media/tests/fixtures/gps.jpg");
    alice.run(&["picture", photo]).ok();
    alice.run(&["send", "bob", "--wait", "100", "--file", photo, "--file", photo, "**Two**"]).ok();
    let shown = bob.json(&["history"]).into_iter().filter(|line| line["request"] != true);
    let shown =
        Vec::from_iter(shown.map(|line| format!("{} {}", line["text"], line["file"]["name"])));
    assert_eq!(shown, [r#""**Two**" "picture.jpg""#, r#""" "picture.jpg""#]);
}

// req: GRP-12
#[test]
#[ignore = "slow: needs a build of the released commit"]
fn the_released_program_carries_for_a_group_but_cannot_be_invited() {
    let home = Home::new();
    let (alice, bob, carol) =
        (home.profile("alice"), home.profile("bob"), released_user(&home, COMMIT, "carol"));
    let of_carol = carol.start();
    import_cards(&alice, &bob);
    for side in [&alice, &bob] {
        import_cards(side, &carol);
        side.dials(&of_carol);
    }
    let _nodes = (alice.start(), bob.start());
    talk_in_group(&alice, &bob);
    let refusal = alice.run(&["groups", "add", "Hikers", "carol"]).stderr;
    assert!(refusal.contains("carol needs a newer version"), "{refusal}");
    assert!(carol.json(&["history"]).is_empty());

    let old_client = bob.run_by(&released_program(COMMIT, "tortalk"));
    assert!(old_client.texts().is_empty());
    assert!(!old_client.run(&["conversations"]).ok().stdout.contains("Hikers"));
    assert_eq!(send_timed(&alice, &old_client), "own_key");
}
