//! Tests of when the user's invite is requested, and of what is done with it.

use tortalk_node::control::protocol::{InviteReach, InviteView, Text, TorConsent};

use super::*;

const SHOW: RequestTag = RequestTag::Invite(InviteUse::Show);

fn view(link: &str, reach: InviteReach) -> Result<Response, RequestFailure> {
    let mut view = InviteView::default();
    (view.link, view.reach, view.line) = (link.into(), reach, Text::new("view-invite-near"));
    Ok(Response::Invite(Box::new(view)))
}

/// Returns the `tor` of each request for the invite.
fn asked(effects: &[Effect]) -> Vec<bool> {
    let tor = |effect: &Effect| match effect {
        Effect::Request(Request::Invite { tor }, _) => Some(*tor),
        _ => None,
    };
    effects.iter().filter_map(tor).collect()
}

fn shown(state: &State) -> &str {
    state.own_invite().map_or("", |invite| &invite.link)
}

#[test]
fn the_invite_is_requested_only_while_it_is_on_screen() {
    let mut state = open();
    state.host.is_attended = true;
    let requests = |state: &mut State, action| {
        let mut effects = state.handle_action(action);
        effects.extend(state.handle_event(event(NodeEvent::ViewsChanged { chats: None })));
        effects.extend(state.handle_event(event(NodeEvent::Safety(Box::default()))));
        effects.extend(state.status_poll());
        asked(&effects).len()
    };
    assert!(asked(&state.handle_event(BackendEvent::Opened { shared: false })).is_empty());
    assert_eq!(requests(&mut state, Action::OpenDialog(Dialog::Palette)), 0);
    assert_eq!(requests(&mut state, Action::OpenDialog(Dialog::Add)), 4);
    assert_eq!(requests(&mut state, Action::CloseDialog), 0);
    assert_eq!(requests(&mut state, Action::Invite("mesh:AB".into())), 0);
}

#[test]
fn tor_joins_the_invite_after_its_bridges_and_the_consent() {
    let mut state = open();
    state.routes.line.tor = TorConsent::Unasked;
    state.handle_action(Action::OpenDialog(Dialog::Add));
    let allow = RoutesAction::AllowTor { bridges: vec!["192.0.2.7:443".into()], invite: true };
    let mut effects = state.handle_action(Action::Routes(allow));
    for step in ["tor.bridges", "tor.far_contacts"] {
        assert!(
            matches!(&effects[..], [Effect::Request(Request::Set { key, .. }, _)] if key == step)
        );
        let done = BackendEvent::Response(RequestTag::RouteStep, Ok(Response::Done {}));
        effects = state.handle_event(done);
    }
    assert_eq!((asked(&effects), asked(&state.status_poll())), (vec![true], vec![true]));
    state.handle_action(Action::CloseDialog);
    assert_eq!(asked(&state.handle_action(Action::OpenDialog(Dialog::Add))), [false]);
}

#[test]
fn a_consent_that_comes_from_safety_is_not_saved() {
    let mut state = open();
    state.routes.line.tor = TorConsent::On;
    state.handle_action(Action::OpenDialog(Dialog::Add));
    let allow = RoutesAction::AllowTor { bridges: Vec::new(), invite: true };
    let effects = state.handle_action(Action::Routes(allow));
    assert_eq!(asked(&effects), [true]);
    assert!(!effects.iter().any(|one| matches!(one, Effect::Request(Request::Set { .. }, _))));
}

#[test]
fn copying_takes_the_engines_link_and_says_where_it_works() {
    let mut state = open();
    let effects = state.handle_action(Action::CopyInvite);
    let [Effect::Request(Request::Invite { tor: false }, tag)] = &effects[..] else { panic!() };
    let link = "https://relay.example/#mesh:1";
    let effects =
        state.handle_event(BackendEvent::Response(tag.clone(), view(link, InviteReach::Nearby)));
    assert_eq!(effects, [Effect::Platform(PlatformCommand::Copy(link.into()))]);
    let words = crate::i18n::Translator::for_language("en");
    let said = state.notice.map(|notice| notice.line.localize(&words));
    assert_eq!(said.as_deref(), Some("Your invite was copied. Works only nearby"));
}

#[test]
fn an_older_node_shows_its_address_and_promises_nothing() {
    let mut state = open();
    state.handle_action(Action::OpenDialog(Dialog::Add));
    let unknown = RequestFailure { kind: ErrorKind::BadRequest, line: String::new() };
    let effects = state.handle_event(BackendEvent::Response(SHOW, Err(unknown)));
    let [Effect::Request(Request::Address, tag)] = &effects[..] else { panic!("{effects:?}") };
    let line =
        serde_json::json!({ "address": "mesh:1", "identity": BOB, "bare": "", "relays": [] });
    let address = Response::Address(serde_json::from_value(line).expect("an address"));
    state.handle_event(BackendEvent::Response(tag.clone(), Ok(address)));
    assert_eq!((shown(&state), &state.notice), ("mesh:1", &None));
    assert_eq!(state.own_invite().map(|invite| &*invite.line.id), Some("view-older-node"));
}

#[test]
fn a_replaced_invite_waits_for_its_relay_but_not_for_long() {
    let mut state = open();
    let mut poll = |is_renewed: bool, link, reach| {
        if is_renewed {
            state.handle_action(Action::OpenDialog(Dialog::RenewInvite));
            state.handle_event(BackendEvent::Response(
                RequestTag::InviteRenewed,
                Ok(Response::Done {}),
            ));
        }
        state.handle_event(BackendEvent::Response(SHOW, view(link, reach)));
        shown(&state).to_owned()
    };
    assert_eq!(poll(true, "mesh:0", InviteReach::RelayDown), "");
    assert_eq!(poll(false, "mesh:1", InviteReach::Far), "mesh:1");
    let polls = Vec::from_iter((0..6).map(|at| poll(at == 0, "mesh:0", InviteReach::RelayDown)));
    assert_eq!(polls, ["", "", "", "", "", "mesh:0"]);
}
