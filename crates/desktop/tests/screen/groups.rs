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
        || matches!(bob.ask(Request::Groups), Response::Groups { groups } if groups.len() == 1),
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
