//! The user's one invite, the question about Tor, and the confirmation for another invite.

use tortalk_node::control::protocol::{HeldUp, InviteReach, TorConsent, TorState};

use super::*;
use crate::state::RoutesAction;

const CODE: &str = "Enlarge QR code";

/// Returns the dialog of a user without a relay, who has not been asked about Tor.
fn sharing(reach: InviteReach, line: &str) -> Harness<'static, TestWindow> {
    let mut state = with(Dialog::Add);
    state.routes.line.tor = TorConsent::Unasked;
    put_invite(&mut state, INVITE, reach, line);
    let mut window = window(state, "en", USUAL);
    window.run();
    window
}

fn last(window: &Harness<'_, TestWindow>) -> Option<Action> {
    window.state().actions.last().cloned()
}

#[test]
fn one_button_copies_the_link_and_the_rest_is_in_a_menu() {
    let link = format!("https://relay.example/#{INVITE}");
    let mut window = sharing(InviteReach::Far, "view-invite-anywhere");
    put_invite(&mut window.state_mut().state, &link, InviteReach::Far, "view-invite-anywhere");
    window.run();
    assert!(shows_text(&window, "Works nearby and far away"));
    for absent in ["Print", "Reach further", "Tor…", "trusts the relay's operator"] {
        assert!(!shows_text(&window, absent), "{absent}");
    }
    click(&mut window, "Details");
    assert!(shows_text(&window, "trusts the relay's operator"));
    window.get_by_label("Copy invite").click();
    window.run_steps(3);
    assert_eq!(last(&window), Some(Action::Platform(PlatformCommand::Copy(link.clone()))));
    for (row, action) in [
        ("Print…", Action::Platform(PlatformCommand::PrintCode(link))),
        ("Copy without web link", Action::Platform(PlatformCommand::Copy(INVITE.into()))),
        ("Replace invite…", Action::OpenDialog(Dialog::RenewInvite)),
    ] {
        click(&mut window, "More ways to share");
        click(&mut window, row);
        assert_eq!(last(&window), Some(action));
    }
}

#[test]
fn escape_closes_the_menu_before_the_dialog() {
    let mut window = sharing(InviteReach::Far, "view-invite-anywhere");
    click(&mut window, "More ways to share");
    press(&mut window, Key::Escape);
    assert!(!shows_text(&window, "Print…") && shows_text(&window, CODE));
}

// req: TOR-54
#[test]
fn reaching_further_asks_before_tor_and_hides_the_bridges() {
    let mut window = sharing(InviteReach::Nearby, "view-invite-near");
    click(&mut window, "Reach further…");
    assert!(shows_text(&window, "Use Tor to reach further?") && !shows_text(&window, "Bridges"));
    click(&mut window, "Not now");
    assert!(window.state().actions.is_empty() && shows_text(&window, CODE));

    click(&mut window, "Reach further…");
    click(&mut window, "Tor is blocked here");
    write(&mut window, "nonsense");
    click(&mut window, "Use Tor");
    assert!(window.state().actions.is_empty() && shows_text(&window, "No bridge found"));
    tab_to(&mut window, "Bridges");
    window.key_press_modifiers(Modifiers::COMMAND, Key::A);
    let bridge = "obfs4 192.0.2.7:443 F5A1B2C3 cert=a iat-mode=0";
    write(&mut window, bridge);
    tab_to(&mut window, "Use Tor");
    press(&mut window, Key::Enter);
    let allow = RoutesAction::AllowTor { bridges: vec![bridge.into()], invite: true };
    assert_eq!(last(&window), Some(Action::Routes(allow)));
}

#[test]
fn tor_is_added_to_a_relay_from_the_menu() {
    let mut window = sharing(InviteReach::Far, "view-invite-anywhere");
    click(&mut window, "More ways to share");
    click(&mut window, "Also use Tor…");
    assert!(shows_text(&window, "anyone with your invite see when you are online"));
    click(&mut window, "Use Tor");
    let allow = RoutesAction::AllowTor { bridges: Vec::new(), invite: true };
    assert_eq!(last(&window), Some(Action::Routes(allow)));
}

#[test]
fn the_line_follows_tor_and_offers_bridges_when_it_fails() {
    let mut window = sharing(InviteReach::TorStarting, "view-invite-near-starting");
    let tor = &mut window.state_mut().state.safety.tor;
    (tor.state, tor.percent) = (TorState::Starting, Some(45));
    window.run();
    let line = window.get_by_label_contains("Works nearby · starting Tor").value();
    assert!(line.is_some_and(|line| line.contains("45")));
    assert!(!shows_text(&window, "Tor is blocked here"));
    window.state_mut().state.safety.tor.held_up = Some(HeldUp::Blocked);
    window.run();
    click(&mut window, "Tor is blocked here");
    assert!(shows_text(&window, "Bridges connect you to Tor"));
}

#[test]
fn somebody_nearby_is_greeted_from_the_dialog() {
    let mut window = sharing(InviteReach::Nearby, "view-invite-near");
    click(&mut window, "Dana, Say hello");
    assert_eq!(window.state().state.page, Page::Hello(PersonId::new(DANA)));
}

#[test]
fn a_clicked_pasted_or_scanned_invite_never_shows_the_own_code() {
    let web_link = format!("https://relay.example/#{INVITE}");
    type Way<'a> = &'a dyn Fn(&mut Harness<'_, TestWindow>);
    let ways: [Way<'_>; 3] = [
        &|window| {
            let state = &mut window.state_mut().state;
            state.handle_action(Action::CloseDialog);
            state.handle_action(Action::Invite(INVITE.into()));
        },
        &|window| window.event(Event::Paste(INVITE.into())),
        &|window| {
            _ = window.state_mut().state.handle_event(BackendEvent::Scanned(vec![web_link.clone()]))
        },
    ];
    for enter in ways {
        let mut window = sharing(InviteReach::Nearby, "view-invite-near");
        enter(&mut window);
        window.run();
        assert!(shows_text(&window, "Add this person?") && !shows_text(&window, CODE));
        write(&mut window, "Hi");
        press(&mut window, Key::Enter);
        let add = Action::Add { invite: INVITE.into(), name: String::new(), text: "Hi".into() };
        assert_eq!(last(&window), Some(add));
    }
}

#[test]
fn a_damaged_link_is_explained_without_the_own_code() {
    let mut state = populated_state();
    state.handle_action(Action::Invite(INVITE[..90].into()));
    let window = window(state, "en", USUAL);
    assert!(
        shows_text(&window, "This invite is incomplete") && !shows_text(&window, "Copy invite")
    );
}

#[test]
fn an_invite_without_a_route_offers_to_share_ones_own() {
    let mut state = populated_state();
    state.handle_action(Action::Invite(INVITE.into()));
    let mut window = window(state, "en", USUAL);
    assert!(shows_text(&window, "names no relay"));
    click(&mut window, "Share your invite instead");
    assert!(shows_text(&window, "Copy invite") && !shows_text(&window, "Add this person?"));
}

#[test]
fn the_first_screen_says_what_tortalk_is_in_fifty_words() {
    let window = window(at(ProfileStage::Welcome { busy: false, trouble: None }), "en", USUAL);
    assert!(shows_text(&window, "A private messenger"));
    let texts = window.root().children_recursive().filter_map(|node| {
        let node = node.accesskit_node();
        node.label().or_else(|| node.value())
    });
    let words: usize = texts.map(|text| text.split_whitespace().count()).sum();
    assert!((20..=50).contains(&words), "{words}");
}

#[test]
fn a_stranger_has_digits_only_beside_a_namesake() {
    for (name, has_digits) in [("Bob", true), ("", true), ("Eve", false)] {
        let mut state = on(Page::Request(stranger()));
        state.requests = vec![request_from(name)];
        assert_eq!(shows_text(&window(state, "en", USUAL), "5742"), has_digits, "{name}");
    }
}
