//! Creating, joining and changing a group in the window.

use tortalk_node::control::protocol::{GroupAction, GroupLine, GroupRole, Request, Response};

use crate::harness::{Button, Desktop, Peer, Profile, Selection, wait_for, wait_until};

#[test]
#[ignore = "slow: real windows"]
fn a_group_is_created_used_and_changed() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.click("New");
    app.wait_for("New group");
    app.click("New group");
    app.wait_for_focus("Group name");
    app.type_text("Hikers");
    app.click("Bob");
    app.wait_for("Deselect Bob");
    app.key("Return");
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
    app.wait_for("2 members");
    app.wait_for("Add people");
    app.click("Bob");
    app.click("Remove from group…");
    app.wait_for_focus("Cancel");
    app.click("Remove");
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
    app.click("New");
    app.wait_for_focus("Search contacts, or paste an invite");
    desktop.set_selection(Selection::Clipboard, &choir().link.unwrap().address);
    app.key("ctrl+v");
    app.wait_for("Join “Choir”?");
    app.wait_for("it can see your IP address");
    app.click("Ask to join");
    app.wait_for("Request sent");
    change(GroupAction::Approve, Some(choir().requests.remove(0).identity));
    app.wait_for("Message Choir");
}

fn hikers(peer: &Peer) -> Option<GroupLine> {
    let Response::Groups { mut groups, .. } = peer.ask(Request::Groups) else { return None };
    groups.pop()
}

#[test]
#[ignore = "slow: real windows"]
fn an_owner_admits_describes_pins_and_hands_over() {
    let desktop = Desktop::new();
    desktop.install_file_dialog();
    let picture = image::RgbImage::from_pixel(300, 200, image::Rgb([40, 120, 90]));
    picture
        .save_with_format(desktop.home().join("ü.txt"), image::ImageFormat::Png)
        .expect("a file");
    let alice = desktop.profile("Alice");
    let dana = alice.add_stranger("Dana");
    let app = desktop.launch(&alice);
    app.click("New");
    app.click("New group");
    app.wait_for_focus("Group name");
    app.type_text("Hikers\n");
    app.wait_for("Message Hikers");
    app.click("Group details");
    app.click("Edit");
    app.click("Choose a picture");
    app.click("Use picture");
    app.click("Description");
    app.type_text("Day walks");
    app.wait_for_value("Description", "Day walks");
    app.click("Save");
    app.wait_for_absence("Edit group");
    app.click("History for newcomers");
    app.click("Group link");
    app.click("Create link");
    app.click("Copy link");
    let link = wait_for("the link", || {
        Some(desktop.selection(Selection::Clipboard)).filter(|text| !text.is_empty())
    });
    app.key("Escape");
    app.wait_for_absence("Revoke link");
    app.click("Back");

    dana.ask(Request::GroupJoin { link });
    app.wait_for("asks to join");
    app.click("Admit");
    wait_until("the admission", || hikers(&dana).is_some_and(|group| group.can_write));
    let group = hikers(&dana).expect("she is a member");
    assert!(group.description == "Day walks" && group.shares_history);
    app.wait_for("changed the group’s picture");
    dana.ask(Request::Send { to: "group:Hikers".into(), text: "North gate at seven".into() });
    let is_bubble = |name: &String| name.contains("North gate") && !name.starts_with("Hikers");
    let bubble =
        wait_for("her message", || app.widgets().into_iter().map(|one| one.name).find(is_bubble));
    app.click_with(Button::Right, &bubble);
    app.click("Pin for everyone");
    app.wait_for("Pinned by you: North gate at seven");

    app.click("More");
    app.click("Leave group");
    app.wait_for_focus("Cancel");
    app.click("Hand over and leave");
    wait_until("the new owner", || {
        hikers(&dana).is_some_and(|group| group.role == GroupRole::Owner)
    });
    app.wait_for("You are not in this group");
}

#[test]
#[ignore = "slow: real windows"]
fn a_newcomer_is_told_the_timer_and_leaves_by_deleting_the_chat() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let bob = alice.add_contact("Bob");
    let app = desktop.launch(&alice);
    app.wait_for("Bob");
    bob.ask(Request::GroupCreate { name: "Hikers".into(), people: Vec::new(), from: None });
    bob.ask(Request::SetTimer { who: "group:Hikers".into(), seconds: 604_800 });
    bob.ask(Request::GroupChange {
        group: "Hikers".into(),
        action: GroupAction::Add,
        who: Some(alice.status().identity),
    });
    app.click("Hikers");
    app.wait_for("Messages in this group disappear");
    app.click("Join group");
    app.wait_for("Message Hikers");
    let count = || {
        hikers(&bob)
            .map(|group| group.members.iter().filter(|one| one.role != GroupRole::Invited).count())
    };
    wait_until("two members", || count() == Some(2));
    app.click("More");
    app.click("Delete chat…");
    app.wait_for("You stay in the group");
    app.click("Leave and delete");
    wait_until("one member", || count() == Some(1));
    app.wait_for_absence("Hikers");
}

/// Lets these people into a new group of the profile, by an open link.
fn gather(owner: &Profile, people: &[&Peer]) {
    owner.ask(Request::SetName { name: "Alice".into() });
    owner.ask(Request::GroupCreate { name: "Hikers".into(), people: Vec::new(), from: None });
    owner.ask(Request::GroupChange {
        group: "Hikers".into(),
        action: GroupAction::OpenLink,
        who: None,
    });
    let Response::Group(group) = owner.ask(Request::Group { group: "Hikers".into() }) else {
        panic!("no group")
    };
    for person in people {
        person.ask(Request::GroupJoin { link: group.link.clone().expect("a link").address });
        wait_until("the admission", || hikers(person).is_some_and(|group| group.can_write));
    }
}

#[test]
#[ignore = "slow: real windows"]
fn members_are_told_apart_and_mentioned() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let (bob, other_bob, carol) =
        (alice.add_contact("Bob"), alice.add_stranger("Bob"), alice.add_stranger("Carol Meier"));
    let app = desktop.launch(&alice);
    gather(&alice, &[&bob, &carol, &other_bob]);
    let send = |peer: &Peer, text: &str| {
        peer.ask(Request::Send { to: "group:Hikers".into(), text: text.into() })
    };
    send(&carol, "@Alice ask @bob_bikes");
    app.wait_for("mentions you");
    app.wait_for("~Carol Meier: @Alice ask @bob_bikes");
    app.click("Hikers");
    app.wait_for("and 1 other joined");
    send(&other_bob, "It is me");
    app.wait_for("~Bob (Not your contact Bob): It is me");

    app.click("Message Hikers");
    app.type_text("Thanks @Ca");
    // Her name and her face in the chat are the other two.
    wait_until("the picker", || {
        app.widgets().iter().filter(|one| one.name == "~Carol Meier").count() == 3
    });
    app.key("Return");
    wait_until("the completion", || app.value("Message Hikers").ends_with("Meier "));
    app.type_text("for the map\n");
    wait_until("the mention", || {
        let last = hikers(&carol).and_then(|group| group.conversation.last);
        last.is_some_and(|item| item.mentions_me)
    });
}

#[test]
#[ignore = "slow: real windows"]
fn a_member_is_written_to_privately() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let dana = alice.add_stranger("Dana");
    let app = desktop.launch(&alice);
    gather(&alice, &[&dana]);
    app.click("Hikers");
    app.click("Group details");
    app.wait_for("You, Owner");
    app.click("~Dana");
    app.wait_for("Sends a contact request");
    app.click("Message");
    app.wait_for("Message Dana");
    wait_until("her request", || match dana.ask(Request::Requests) {
        Response::Requests { requests } => requests.len() == 1,
        _ => false,
    });
}
