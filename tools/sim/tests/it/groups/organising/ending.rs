//! Ending a group, handing it over, and carrying it on.

use super::*;

// req: GRP-49
#[test]
fn a_closed_group_keeps_its_history_and_takes_nothing_new() {
    let mut club = Club::new(Relays, 4, 3);
    club.change(0, "promote", Some(1));
    club.open_link(1);
    club.change(0, "add", Some(3));
    assert!(club.line(0).needs_user && !club.line(1).needs_user);
    assert!(
        club.ask(1, "group_change", json!({ "action": "close" })).unwrap_err().contains("owner")
    );
    let lines = club.notices(2).len();
    club.stage.act(2, Crash(CrashPoint::Idle, HOUR), 0);
    club.run(0, "send", json!({ "to": club.group, "text": "farewell" }));
    club.change(0, "close", None);
    club.wait(2 * HOUR);
    for user in 0..3 {
        let line = club.line(user);
        assert!(line.closed && !line.can_write && !line.needs_user && line.link.is_none());
        assert_eq!(club.texts(user), ["farewell"]);
        assert_eq!(club.view(user).status.text.id, "view-group-closed");
        let refusal = club.ask(user, "send", json!({ "to": club.group, "text": "more" }));
        assert!(refusal.unwrap_err().contains("has ended"));
    }
    assert_eq!(club.notices(2).len(), lines + 1);
    assert!(club.ask(3, "group_change", json!({ "action": "accept" })).is_err());

    club.run(2, "delete_conversation", json!({ "who": club.group }));
    club.wait(2 * DAY);
    assert!(club.ask(2, "group", json!({})).is_err());
    assert_eq!(club.role(0, 2), None);
}

#[test]
fn an_owner_hands_over_and_leaves_in_one_step() {
    let mut club = Club::new(Relays, 3, 3);
    let refusal = club.ask(0, "group_change", json!({ "action": "leave" })).unwrap_err();
    assert!(refusal.contains("hand it over") && refusal.contains("end the group"));
    club.change(0, "hand_over_and_leave", Some(1));
    assert_eq!([club.role(2, 0), club.role(2, 1)], [None, Some(GroupRole::Owner)]);
}

// req: GRP-50, GRP-51
#[test]
fn an_admin_carries_a_group_on_with_its_settings_admins_and_members() {
    let mut club = Club::new(Relays, 4, 4);
    club.change(0, "promote", Some(1));
    club.change(0, "promote", Some(2));
    club.run(0, "group_describe", json!({ "description": "Day walks" }));
    club.set_picture(PICTURE);
    club.set_timer(7 * 24 * 3600);
    club.stage.act(0, Crash(CrashPoint::Idle, 30 * DAY), 0);
    assert!(club.ask(3, "group_continue", json!({})).unwrap_err().contains("admins"));
    let Response::Group(new) = club.run(1, "group_continue", json!({})) else { panic!() };
    club.settle();
    let old = club.group.clone();
    for user in 1..4 {
        assert_eq!(club.line(user).continued_in.as_ref(), Some(&new.identity));
        assert!(club.view(user).notices.iter().any(|one| one.text.id == "view-group-continued"));
    }
    // The name now means the new group.
    club.group = "group:group".to_owned();
    club.write(3, "here again");
    for user in 1..4 {
        let line = club.line(user);
        assert_eq!((&*line.identity, &*line.description), (&*new.identity, "Day walks"));
        assert_eq!(line.facts[0].args["time"], 7 * 24 * 3600);
        let roles = [0, 1, 2, 3].map(|of| club.role(user, of));
        assert_eq!(
            roles,
            [None, Some(GroupRole::Owner), Some(GroupRole::Admin), Some(GroupRole::Member)]
        );
        assert_eq!(club.texts(user), ["here again"]);
        let [before, after] =
            [&old, &new.identity].map(|who| club.run(user, "avatar", json!({ "who": who })));
        assert_eq!(before, after);
    }
}

#[test]
fn a_group_made_from_another_keeps_the_timer_and_follows_new_keys() {
    let mut club = Club::new(Relays, 4, 4);
    club.change(0, "handover", Some(3));
    club.run(3, "set_timer", json!({ "who": club.group, "seconds": 3600 }));
    club.settle();
    club.stage.act(3, NewKey, 0);
    club.settle();
    let created = club.run(1, "group_create", json!({ "name": "again", "from": club.group }));
    let Response::Group(new) = created else { panic!() };
    club.settle();
    club.group = new.identity;
    assert_eq!(club.line(3).role, GroupRole::Invited);
    assert_eq!(club.line(3).facts[0].args["time"], 3600);
}
