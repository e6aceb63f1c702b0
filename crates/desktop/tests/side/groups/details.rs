//! A group's details, and their dialogs.

use eframe::egui::vec2;

use super::*;
use crate::view::sized;

/// Opens the details in a window that is tall enough for all of them.
fn details_of(group: GroupLine) -> Window {
    let mut state = state_with(views::summary(), group, views::view());
    state.handle_action(Action::Navigate(Page::Contact(hikers())));
    sized(state, vec2(1280.0, 1600.0))
}

#[test]
fn what_cannot_be_undone_asks_first_with_the_focus_on_cancel() {
    for (entry, button, action) in [
        ("Make owner…", "Make owner", GroupAction::Handover),
        ("Remove from group…", "Remove", GroupAction::Remove),
        ("Remove as spammer…", "Remove and delete", GroupAction::Purge),
    ] {
        let mut window = details_of(views::line());
        let below = window.get_by_label("Mira").rect();
        click(&mut window, "Bob");
        assert_eq!(window.get_by_label("Mira").rect(), below, "the menu moves no row");
        assert!(shows_text(&window, "View contact"));
        click(&mut window, entry);
        assert!(requests(&window).is_empty() && has_focus_on_cancel(&window));
        click(&mut window, button);
        assert_eq!(requests(&window), [change(action, Some(BOB))]);
        respond(&mut window, Ok(Response::Done {}));
        assert_eq!(window.state().state.dialog, None);
    }
}

#[test]
fn a_members_menu_is_used_by_keyboard() {
    let mut window = details_of(views::line());
    window.get_by_label("~Dana").focus();
    window.run();
    [Key::Enter, Key::ArrowDown, Key::Enter].into_iter().for_each(|key| press(&mut window, key));
    assert_eq!(requests(&window), [change(GroupAction::Promote, Some(DANA))]);
}

#[test]
fn an_older_nodes_actions_ask_first_too() {
    let mut group = views::line();
    (group.offers, group.description) = Default::default();
    group.actions.push(GroupAction::Leave);
    for member in group.members.iter_mut().chain(&mut group.requests) {
        (member.offers, member.face) = Default::default();
    }
    for (clicks, request) in [
        (&["Bob", "Remove from group…", "Remove"][..], change(GroupAction::Remove, Some(BOB))),
        (&["Bob", "Make owner…", "Make owner"], change(GroupAction::Handover, Some(BOB))),
        (&["Leave group", "Leave"], change(GroupAction::Leave, None)),
        (&["Admit ~Noor"], change(GroupAction::Approve, Some(NOOR))),
    ] {
        let mut window = details_of(group.clone());
        assert!(!shows_text(&window, "History for newcomers"));
        for name in clicks {
            assert_eq!(requests(&window), []);
            click(&mut window, name);
        }
        assert_eq!(requests(&window), [request]);
    }
}

#[test]
fn the_owner_hands_over_or_ends_the_group_in_order_to_leave() {
    let mut window = details_of(views::line());
    click(&mut window, "Leave group");
    assert!(shows_text(&window, "Choose a new owner") && has_focus_on_cancel(&window));
    window.get_by_role_and_label(Role::RadioButton, "Jonas").click();
    window.run();
    click(&mut window, "Hand over and leave");
    assert_eq!(
        requests(&window),
        [change(GroupAction::HandOverAndLeave, Some("c0ffee12c0ffee12"))]
    );

    let mut window = chat_of(views::line());
    ["More", "Leave group", "End group…", "End group"]
        .into_iter()
        .for_each(|name| click(&mut window, name));
    assert_eq!(requests(&window), [change(GroupAction::Close, None)]);
}

#[test]
fn an_admin_carries_the_group_on() {
    let mut group = as_plain_member();
    group.offers.push(views::offer(GroupAction::Continue, "", Some("continue")));
    let mut window = details_of(group);
    click(&mut window, "Carry on without the owner…");
    click(&mut window, "Carry on");
    assert_eq!(requests(&window), [Request::GroupContinue { group: HIKERS.into() }]);
    respond(&mut window, Ok(Response::Group(Box::new(views::line()))));
    assert_eq!(window.state().state.page, Page::Chat(hikers()));
}

#[test]
fn admins_get_switches_and_plain_members_get_text() {
    let mut window = details_of(views::line());
    click(&mut window, "Only admins can write");
    click(&mut window, "History for newcomers");
    let only_admins =
        Request::GroupSet { group: HIKERS.into(), name: None, announcements: Some(true) };
    assert_eq!(requests(&window), [only_admins, change(GroupAction::ShareHistory, None)]);

    let mut group = as_plain_member();
    group.shares_history = true;
    let window = details_of(group);
    for text in
        ["History for newcomers. On", "Only admins can write. Off", "Disappearing messages. 1 week"]
    {
        assert!(shows_text(&window, text), "{text}");
    }
    assert_eq!(window.query_all_by_role(Role::Switch).count(), 1, "only that of Safety");
    assert!(["Edit", "Group link", "Add people"].iter().all(|text| !shows_text(&window, text)));
}

#[test]
fn editing_sends_only_what_has_changed() {
    let mut group = views::line();
    group.description.clear();
    let mut window = details_of(group);
    click(&mut window, "Edit");
    window.get_by_role(Role::MultilineTextInput).focus();
    window.run();
    write(&mut window, "Saturdays");
    click(&mut window, "Save");
    assert_eq!(
        requests(&window),
        [Request::GroupDescribe { group: HIKERS.into(), description: "Saturdays".into() }]
    );
}

#[test]
fn the_links_dialog_stays_open_while_the_link_is_changed() {
    let mut window = details_of(views::line());
    window.get_by_label_contains("Group link").click();
    window.run();
    click(&mut window, "Approve new members");
    respond(&mut window, Ok(Response::Done {}));
    click(&mut window, "Revoke link");
    assert_eq!(
        requests(&window),
        [change(GroupAction::OpenLink, None), change(GroupAction::RevokeLink, None)]
    );
}

#[test]
fn only_people_outside_the_group_can_be_added() {
    let mut group = views::line();
    group.members.retain(|member| member.identity != BOB);
    let mut window = details_of(group);
    click(&mut window, "Add people");
    assert_eq!(window.query_all_by_role(Role::CheckBox).count(), 1);
    click_checkbox(&mut window, "Bob");
    click(&mut window, "Invite");
    assert_eq!(requests(&window), [change(GroupAction::Add, Some(BOB))]);
}

#[test]
fn a_shortened_list_includes_every_look_alike() {
    let mut group = views::line();
    let others =
        (0..9).map(|index| views::member(&format!("{index}"), &format!("~Guest {index}"), 0));
    group.members.splice(5..5, others);
    let mut window = details_of(group);
    assert!(!shows_text(&window, "~Guest 8"));
    for name in ["~Bob (Not your contact Bob)", "~Sam 8a59 e3b6", "~Sam 41c0 77d2"] {
        assert!(shows_text(&window, name), "{name}");
    }
    click(&mut window, "Show all");
    assert!(shows_text(&window, "~Guest 8"));
}
