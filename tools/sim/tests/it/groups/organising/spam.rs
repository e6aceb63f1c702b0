//! Removing a spammer.

use super::*;

// req: GRP-26, GRP-47, GRP-48
#[test]
#[ignore = "slow: a long simulation"]
fn one_action_removes_a_spammer_with_their_messages_and_their_link() {
    for has_left in [false, true] {
        let mut club = Club::new(Relays, 5, 3);
        club.change(0, "promote", Some(1));
        let link = club.open_link(0);
        club.join_by_link(3, &link);
        let kept = club.write(2, "kept");
        club.write(3, "old spam");
        club.wait(3 * DAY);
        club.run(3, "react", json!({ "message_id": kept, "emoji": "💰" }));
        // These reach person 2 only after the purge has.
        club.stage.act(2, Crash(CrashPoint::Idle, HOUR), 0);
        club.write(3, "new spam");
        if has_left {
            club.change(3, "leave", None);
            assert_eq!(club.line(1).former[0].offers.last().unwrap().action, GroupAction::Purge);
        }
        // Another admin than the one whose link it is.
        club.change(1, "purge", Some(3));
        club.wait(2 * HOUR);
        for user in 0..3 {
            let items = club.items(user);
            let messages =
                Vec::from_iter(items.iter().filter(|one| one.kind != ContentKind::Notice));
            assert_eq!(messages.len(), 1, "{user}: {messages:?}");
            assert_eq!(messages[0].reactions, []);
            assert_eq!(club.role(user, 3), None);
        }
        assert_eq!(club.line(0).link, None);
        club.join_by_link(4, &link);
        assert_eq!(club.role(0, 4), None);

        let link = club.open_link(0);
        club.join_by_link(3, &link);
        assert_eq!(club.role(0, 3), None);
        assert_eq!(club.line(0).requests[0].labels[0].id, "view-group-role-asking-again");
        club.change(0, "approve", Some(3));
        club.write(3, "sorry");
        assert_eq!(club.texts(2), ["kept", "sorry"]);
    }
}

#[test]
fn a_purge_spares_a_link_that_was_not_used_and_needs_the_rank_for_a_removal() {
    let mut club = Club::new(Relays, 3, 3);
    club.change(0, "promote", Some(1));
    club.open_link(0);
    club.write(0, "the owner's");
    for (user, other) in [(1, 0), (2, 1), (1, 1)] {
        let fields = json!({ "action": "purge", "who": club.stage.identity(other) });
        assert!(club.ask(user, "group_change", fields).is_err());
    }
    club.change(1, "purge", Some(2));
    assert!(club.line(0).link.is_some());
    assert_eq!(club.texts(1), ["the owner's"]);
}

// req: GRP-48
#[test]
fn a_new_key_does_not_save_a_spammer() {
    for names_old_key in [false, true] {
        let mut club = Club::new(Relays, 3, 2);
        let link = club.open_link(0);
        club.join_by_link(2, &link);
        club.write(2, "old spam");
        let old = club.stage.identity(2);
        club.stage.act(2, NewKey, 0);
        club.settle();
        club.write(2, "new spam");
        let who = if names_old_key { old } else { club.stage.identity(2) };
        club.run(0, "group_change", json!({ "action": "purge", "who": who }));
        club.settle();
        assert!(club.texts(0).is_empty() && club.texts(1).is_empty());
        assert_eq!((club.line(0).link, club.role(1, 2)), (None, None));
    }
}

// req: GRP-54
#[test]
fn a_new_key_does_not_lift_a_block() {
    let mut club = Club::new(Relays, 3, 3);
    club.change(1, "block", Some(2));
    club.stage.act(2, NewKey, 0);
    club.settle();
    club.write(2, "me again");
    club.settle();
    assert_eq!((club.texts(0).len(), club.texts(1).len()), (1, 0));
    club.run(1, "unblock", json!({ "who": club.stage.identity(2) }));
    club.change(0, "share_history", None);
    club.write(2, "forgiven");
    assert_eq!(club.texts(1).last().unwrap(), "forgiven");
}
