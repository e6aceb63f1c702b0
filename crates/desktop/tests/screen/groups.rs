//! Creating, joining and changing a group in the window.

use tortalk_node::control::protocol::{GroupAction, Request, Response};

use crate::harness::{Desktop, wait_until};

#[test]
#[ignore = "slow: real windows"]
fn a_group_is_created_used_and_changed() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("New group");
    app.click("Invite Bob");
    app.click("Group name");
    app.type_text("Hikers\n");
    wait_until(
        "the invitation",
        || matches!(bob.ask(Request::Groups), Response::Groups { groups, .. } if groups.len() == 1),
    );
    bob.ask(Request::GroupChange {
        group: "Hikers".into(),
        action: GroupAction::Accept,
        who: None,
    });
    app.wait_for("Bob joined");
    app.click("Message Hikers");
    app.type_text("Is the bridge open?\n");
    app.wait_for("On 1 of 1 members' devices");
    bob.ask(Request::Send { to: "group:Hikers".into(), text: "It is".into() });
    app.wait_for("Bob: It is");
    app.click("Group details");
    app.click("Bob");
    app.click("Remove Bob");
    app.wait_for("removed Bob");

    bob.ask(Request::GroupCreate {
        name: "Choir".into(),
        people: vec![alice.status().identity],
        from: None,
    });
    app.click("Choir");
    app.wait_for("Members learn your name");
    app.click("Join group");
    app.wait_for("Message Choir");
}

#[test]
#[ignore = "slow: real windows"]
fn a_group_is_joined_by_its_link() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let change = |action, who| bob.ask(Request::GroupChange { group: "Choir".into(), action, who });
    let choir = || match bob.ask(Request::Group { group: "Choir".into() }) {
        Response::Group(group) => group,
        other => panic!("{other:?}"),
    };
    bob.ask(Request::GroupCreate { name: "Choir".into(), people: Vec::new(), from: None });
    change(GroupAction::Link, None);
    let app = desktop.launch(&alice);
    app.click("Add contact");
    app.wait_for_focus("Their invite");
    app.type_text(&choir().link.unwrap().address);
    app.click("Ask to join");
    app.wait_for("Request sent");
    change(GroupAction::Approve, Some(choir().requests.remove(0).identity));
    app.wait_for("Message Choir");
}
