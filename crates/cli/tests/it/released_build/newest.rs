//! The newest release as contact, group member, carrier and relay.

use tortalk_client::files::{self, FileError, Outgoing};
use tortalk_client::older_node::Adapter;
use tortalk_client::profiles::NoPassphrase;
use tortalk_client::session::{Reach, Session};
use tortalk_node::control::protocol::{ErrorKind, Request, Response};

use super::scenarios::{self, released_user};
use super::{NEWEST, import_cards};
use crate::common::{Home, Profile, wait_until};
use crate::files::{create, read, send_queued};
use crate::groups::{GROUP, join, wait_for_text};
use crate::off_grid::carry;
use crate::relay_program::RelayProcess;

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn over_a_link() {
    scenarios::over_a_link(NEWEST, "own_key");
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn commands_use_the_running_node_of_the_other_build() {
    scenarios::commands_use_the_running_node_of_the_other_build(NEWEST);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_a_carrier_of_either_build() {
    scenarios::through_a_carrier_of_either_build(NEWEST);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_the_released_relay() {
    scenarios::through_the_released_relay(NEWEST);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_this_relay() {
    scenarios::through_this_relay(NEWEST);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn a_group_talks_through_the_released_relay() {
    scenarios::a_group_talks_through_the_released_relay(NEWEST);
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn a_mixed_group_talks_and_agrees_on_its_members() {
    for is_owner_released in [false, true] {
        let home = Home::new();
        let relay = RelayProcess::start(&home, &[]);
        let user = |name, is_released| match is_released {
            true => released_user(&home, NEWEST, name),
            false => home.profile(name),
        };
        let users = [user("alice", is_owner_released), user("bob", true), user("carol", false)];
        let [alice, bob, carol] = &users;
        for user in &users {
            user.run(&["relays", "add", &relay.url]).ok();
        }
        [bob, carol].into_iter().for_each(|member| import_cards(alice, member));
        let _nodes = users.each_ref().map(Profile::start);
        alice.run(&["groups", "create", "Hikers", "bob", "carol"]).ok();
        [bob, carol].into_iter().for_each(join);
        // The release loses what is written to a member whom it does not know yet.
        users.iter().for_each(|user| wait_for_roles(user, &["member", "member", "owner"]));
        for (author, text) in users.iter().zip(["one", "grüße", "سلام"]) {
            author.run(&["send", GROUP, text, "--wait", "0"]).ok();
            users.iter().for_each(|reader| wait_for_text(reader, text));
        }
        alice.run(&["groups", "promote", "Hikers", "bob"]).ok();
        users.iter().for_each(|user| wait_for_roles(user, &["admin", "member", "owner"]));
        bob.run(&["groups", "remove", "Hikers", &carol.identity()]).ok();
        [alice, bob].into_iter().for_each(|user| wait_for_roles(user, &["admin", "owner"]));
        wait_until("the removal", || carol.json(&["groups"])[0]["role"] == "out");
    }
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn through_a_stranger_of_either_build() {
    for is_released in [false, true] {
        let home = Home::new();
        let (alice, bob) = (home.profile("alice"), released_user(&home, NEWEST, "bob"));
        let stranger =
            if is_released { released_user(&home, NEWEST, "cy") } else { home.profile("cy") };
        import_cards(&alice, &bob);
        carry(&stranger, None);
        let of_stranger = stranger.start();
        [&alice, &bob].into_iter().for_each(|side| carry(side, Some(&of_stranger)));
        let _nodes = (alice.start(), bob.start());
        alice.send("bob", "there");
        bob.send("alice", "and back");
        assert_eq!(alice.texts(), bob.texts());
    }
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn by_stick() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), released_user(&home, NEWEST, "bob"));
    import_cards(&alice, &bob);
    for (from, to, name) in [(&alice, &bob, "bob"), (&bob, &alice, "alice")] {
        let content = create(&home, name.to_uppercase().as_str(), 200_000);
        send_queued(from, name, &name.to_uppercase());
        [from, to].into_iter().for_each(|side| drop(side.run(&["bundle", "."]).ok()));
        let saved = to.json(&["files", "save", &to.last_id(), "--to", "saved"]).remove(0);
        assert!(read(&home, saved["path"].as_str().unwrap()) == content);
    }
}

fn wait_for_roles(user: &Profile<'_>, expected: &[&str]) {
    wait_until("the members", || {
        let group = user.json(&["groups", "show", "Hikers"]).remove(0);
        let members = group["members"].as_array().unwrap().iter();
        let mut roles = Vec::from_iter(members.map(|one| one["role"].as_str().unwrap()));
        roles.sort_unstable();
        roles == expected
    });
}

#[test]
#[ignore = "slow: needs a build of the released commit"]
fn a_running_released_node_yields_whole_chats_and_the_rule_for_timers() {
    let home = Home::new();
    let (alice, bob) = (home.profile("alice"), released_user(&home, NEWEST, "bob"));
    import_cards(&alice, &bob);
    let of_alice = alice.start();
    bob.dials(&of_alice);
    let _of_bob = bob.start();
    alice.send("bob", "hello");
    alice.run(&["groups", "create", "Hikers", "bob"]).ok();
    join(&bob);
    bob.send(GROUP, "boots");
    let list = Profile::of(&home, bob.dir.clone()).run(&["conversations"]).ok().stdout;
    assert!(list.contains("you: boots  [group") && list.contains("hello  [1 unread]"), "{list}");

    tokio::runtime::Runtime::new().unwrap().block_on(async {
        let session = Session::open(&bob.dir, Reach::Profile, |_| Err(NoPassphrase::None));
        let session = session.await.unwrap();
        let list = Adapter::new(&session).await.request(&session, Request::ChatList).await;
        let Ok(Response::ChatList { chats }) = list else { panic!("{list:?}") };
        let private = chats.iter().find(|chat| chat.conversation.name == "alice").unwrap();
        let shown = &private.notification.as_ref().unwrap().item;
        assert_eq!(shown.message.text.as_deref(), Some("hello"));
        assert_eq!(shown.view().time, shown.message.sent_at);
        assert!(chats.iter().all(|chat| chat.can_write));

        let file = Outgoing::bytes("note.txt", vec![7; 9]).expecting_timer(3600);
        let refused = files::send(&session, "alice", &file, "", None).await;
        let Err(FileError::Session(error)) = refused else { panic!("{refused:?}") };
        assert_eq!(error.kind(), Some(ErrorKind::TimerChanged));
        session.request(Request::SetTimer { who: "alice".into(), seconds: 3600 }).await.unwrap();
        files::send(&session, "alice", &file, "", None).await.unwrap();
    });
}
