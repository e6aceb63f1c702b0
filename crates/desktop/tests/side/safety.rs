use egui_kittest::kittest::Queryable as _;
use tortalk_desktop::state::{
    Action, BackendEvent, Effect, Page, RequestFailure, RequestTag, State, Verdict,
};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ContactLine, ErrorKind, HeldUp, MissingTor, NetworkLine, RelayLine, RelayState, Request,
    Response, Safety, SettingsLine, Status, TorLine, TorState, UplinkLine, Visible, Way, WayLine,
    WayTo, WhichTor,
};

use crate::fixtures::{
    BOB, NOW, contact, empty, finding, populated_state, put_contacts, put_settings, put_status,
    settings, status,
};
use crate::view::{Window, click, names, open, open_in, shows_text, sized, type_into};

fn send_safety_event(state: &mut State, safety: Safety) -> Vec<Effect> {
    let event = NodeEvent::Safety(Box::new(safety));
    state.handle_event(BackendEvent::Node(EventLine { at: NOW, event }))
}

fn update_safety(window: &mut Window, safety: Safety) {
    send_safety_event(&mut window.state_mut().state, safety);
    window.run();
}

fn on(state: TorState) -> Safety {
    Safety { on: true, tor: TorLine { state, ..TorLine::default() }, ..Safety::default() }
}

fn starting(percent: u8, held_up: Option<HeldUp>) -> Safety {
    let percent = Some(percent);
    let tor = TorLine { state: TorState::Starting, percent, held_up, ..TorLine::default() };
    Safety { on: true, tor, ..Safety::default() }
}

fn network(interface: &str, trusted: bool) -> NetworkLine {
    let identity = "00:11:22:33:44:55".into();
    NetworkLine { interface: interface.into(), identity, trusted }
}

fn last(window: &Window) -> Option<&Effect> {
    window.state().effects.last()
}

// req: TOR-53
#[test]
fn the_footer_never_overstates_the_safety_status() {
    let mut window = open(populated_state());
    assert!(shows_text(&window, "Safety: Off · relays see your IP address"));
    click(&mut window, "Safety");
    let asked = Effect::Request(Request::SetSafety { on: true }, RequestTag::SafetyToggled(true));
    assert_eq!(last(&window), Some(&asked));
    assert!(shows_text(&window, "Safety: Off"), "the node has not said yet that it is on");
    let steps = [
        (Safety { switching: true, ..Safety::default() }, "Safety: Not on yet"),
        (on(TorState::Looking), "Safety: Sending paused · Tor 0 %"),
        (starting(45, None), "Safety: Sending paused · Tor 45 %"),
        (
            Safety { networks: vec![network("eth0", true)], ..starting(45, None) },
            "Safety: Local network only · Tor 45 %",
        ),
        (on(TorState::Working), "Safety: On · IP hidden on the internet"),
        (starting(5, Some(HeldUp::Blocked)), "Safety: No Tor · messages stay here"),
        (Safety { switching: true, ..on(TorState::Working) }, "Safety: Turning off"),
    ];
    for (safety, words) in steps {
        update_safety(&mut window, safety);
        assert!(shows_text(&window, words), "{words}: {:?}", names(&window, "Safety: "));
    }
}

#[test]
fn a_tor_failure_is_explained_unprompted_with_a_remedy() {
    let mut window = open(populated_state());
    update_safety(&mut window, starting(5, Some(HeldUp::Blocked)));
    assert!(shows_text(&window, "Tor is not connected"));
    assert!(shows_text(&window, "Cannot connect to Tor"));
    assert!(shows_text(&window, "https://bridges.torproject.org"));
    click(&mut window, "Details");
    assert_eq!(window.state().state.page, Page::Safety);
    assert!(shows_text(&window, "Tor is not connected · no message leaves this computer"));
    assert!(shows_text(&window, "Tor. Not connected"));
    assert!(!shows_text(&window, "Connecting ·") && !shows_text(&window, "Safety is on"));
    click(&mut window, "Turn off");
    assert_eq!(window.state().actions.last(), Some(&Action::Safety(false)));
}

#[test]
fn the_explanation_of_a_failure_closes_when_tor_works_again() {
    let mut window = open(populated_state());
    update_safety(&mut window, starting(5, Some(HeldUp::Blocked)));
    assert!(shows_text(&window, "Turn off"));
    update_safety(&mut window, on(TorState::Working));
    assert!(!shows_text(&window, "Turn off"));
}

#[test]
fn a_connected_stranger_is_named_as_one() {
    let stranger = |digits: &str| WayLine {
        what: WayTo::Neighbour,
        name: format!("{digits:0<16}"),
        way: Way::Network,
        up: true,
    };
    let mut state = populated_state();
    let ways = vec![stranger("40de1f6b"), stranger("1c0a88d7")];
    send_safety_event(&mut state, Safety { ways, ..Safety::default() });
    state.handle_action(Action::Navigate(Page::Safety));
    let window = open(state);
    assert!(shows_text(&window, "Dana (not a contact)"));
    assert!(shows_text(&window, "1c0a88d700000000 (not a contact)"));
}

#[test]
fn without_safety_an_onion_link_is_not_said_to_hide_the_address() {
    let carol = WayLine { what: WayTo::Contact, name: "Carol".into(), way: Way::Onion, up: true };
    let mut state = populated_state();
    send_safety_event(&mut state, Safety { ways: vec![carol], ..Safety::default() });
    state.handle_action(Action::Navigate(Page::Safety));
    let window = open(state);
    assert!(shows_text(&window, "Carol. Through Tor") && !shows_text(&window, "neither side"));
}

#[test]
fn the_page_has_the_same_facts_as_the_command() {
    let mut safety = on(TorState::Working);
    safety.tor.which = Some(WhichTor::Running);
    safety.tor.socks = Some("127.0.0.1:9050".into());
    safety.tor.control = Some(false);
    let way = |what, name: &str, way, up| WayLine { what, name: name.into(), way, up };
    safety.ways = vec![
        way(WayTo::Relay, "https://relay.example:8443", Way::Tor, true),
        way(WayTo::Contact, "Carol", Way::Network, true),
        way(WayTo::Relay, "http://a.onion:80", Way::Onion, false),
    ];
    safety.networks = vec![network("wlan0", true), network("eth0", false)];
    safety.last_error = Some("the relay did not answer".into());
    let mut state = populated_state();
    send_safety_event(&mut state, safety.clone());
    state.handle_action(Action::Navigate(Page::Safety));
    for (language, all) in [
        (
            "en",
            [
                "Safety is on · IP address hidden outside your local network",
                "Tor. Connected, using Tor at 127.0.0.1:9050",
                "Contacts can reach you only through relays",
                "https://relay.example:8443. Through Tor",
                "Carol. On this computer or the local network",
                "http://a.onion:80. Not connected. Through Tor, neither side sees the other's IP \
                 address",
                "the relay did not answer",
            ],
        ),
        (
            "de",
            [
                "Schutz ist an",
                "Tor. Verbunden, über Tor unter 127.0.0.1:9050",
                "nur über Relays",
                "https://relay.example:8443. Über Tor",
                "Carol. Auf diesem Computer oder im lokalen Netzwerk",
                "Nicht verbunden. Über Tor",
                "the relay did not answer",
            ],
        ),
    ] {
        let mut state = populated_state();
        send_safety_event(&mut state, safety.clone());
        state.handle_action(Action::Navigate(Page::Safety));
        let window = open_in(language, state);
        for words in all {
            assert!(shows_text(&window, words), "{words}");
        }
    }
    let mut window = open(state);
    click(&mut window, "Trust the network on eth0");
    assert_eq!(window.state().actions.last(), Some(&Action::Trust("eth0".into(), true)));
    click(&mut window, "Trust the network on wlan0");
    assert_eq!(window.state().actions.last(), Some(&Action::Trust("wlan0".into(), false)));
    click(&mut window, "Use new Tor circuits");
    assert_eq!(
        last(&window),
        Some(&Effect::Request(Request::NewCircuits, RequestTag::RoutesChanged))
    );
}

#[test]
fn an_empty_nearby_list_offers_to_trust_the_network() {
    let mut state = empty();
    let mut safety = on(TorState::Working);
    safety.networks = vec![network("wlan0", false)];
    send_safety_event(&mut state, safety);
    let mut window = open(state);
    assert!(shows_text(&window, "does not look for people on untrusted networks"));
    let asked = Request::Trust { interface: "wlan0".into(), yes: true };
    click(&mut window, "Trust this network");
    assert_eq!(last(&window), Some(&Effect::Request(asked.clone(), RequestTag::RoutesChanged)));
    // The diagnostics page offers it too.
    window.state_mut().effects.clear();
    window.state_mut().state.handle_action(Action::Navigate(Page::Network));
    window.state_mut().state.handle_event(BackendEvent::DoctorFindings(vec![
        crate::fixtures::finding(tortalk_desktop::state::Verdict::Good, "disk", "10 GiB are free"),
    ]));
    window.run();
    assert!(shows_text(&window, "only on networks that you trust"));
    let trusts = |window: &Window| {
        let orders = window.state().effects.iter();
        orders
            .filter(|order| matches!(order, Effect::Request(request, _) if *request == asked))
            .count()
    };
    assert_eq!(trusts(&window), 0);
    click(&mut window, "Trust this network");
    assert_eq!(trusts(&window), 1);
    let mut safety = on(TorState::Working);
    safety.networks = vec![network("wlan0", true)];
    let answer = Response::Safety(Box::new(safety));
    window
        .state_mut()
        .state
        .handle_event(BackendEvent::Response(RequestTag::RoutesChanged, Ok(answer)));
    window.run();
    assert!(!shows_text(&window, "Trust this network"));
}

#[test]
fn safety_on_an_older_node_says_that_it_needs_a_restart() {
    let mut state = populated_state();
    state.handle_event(BackendEvent::NodeLacksChatState);
    let report =
        |safety| BackendEvent::Response(RequestTag::Safety, Ok(Response::Safety(Box::new(safety))));
    // On that node it applies from the next start.
    put_settings(&mut state, SettingsLine { safety_mode: true, restart: true, ..settings() });
    state.handle_event(report(Safety { switching: true, ..Safety::default() }));
    let mut window = open(state);
    assert!(shows_text(&window, "Safety: Not on yet · restart needed"));
    let state = &mut window.state_mut().state;
    put_settings(state, SettingsLine { safety_mode: true, ..settings() });
    state.handle_event(report(Safety { on: true, ..Safety::default() }));
    window.run();
    assert!(shows_text(&window, "Safety: No Tor · messages stay here"), "it knows no Tor");
}

#[test]
fn a_pending_restart_does_not_block_safety() {
    let mut state = populated_state();
    state.node.is_shared = true;
    put_settings(&mut state, SettingsLine { restart: true, ..settings() });
    send_safety_event(&mut state, Safety { switching: true, ..Safety::default() });
    let window = open(state);
    assert!(shows_text(&window, "Safety: Not on yet"), "{:?}", names(&window, "Safety: "));
}

#[test]
fn routes_refresh_on_peer_changes_while_the_page_is_open() {
    let asks = Effect::Request(Request::Safety, RequestTag::Safety);
    let mut state = populated_state();
    for page in [Page::Empty, Page::Safety] {
        state.handle_action(Action::Navigate(page.clone()));
        let (identity, contact) = ("ab".repeat(32), None);
        for event in [
            NodeEvent::PeerUp { identity: identity.clone(), contact: contact.clone() },
            NodeEvent::PeerDown { identity, contact },
        ] {
            let orders = state.handle_event(BackendEvent::Node(EventLine { at: NOW, event }));
            assert_eq!(orders.contains(&asks), page == Page::Safety);
        }
    }
}

#[test]
fn node_errors_are_shown_on_the_page() {
    let mut window = open(populated_state());
    let (kind, line) = (ErrorKind::SettingsFailed, "the disk is full".into());
    let orders = {
        let state = &mut window.state_mut().state;
        state.handle_event(BackendEvent::Response(
            RequestTag::SafetyToggled(false),
            Err(RequestFailure { kind, line }),
        ))
    };
    assert!(orders.contains(&Effect::Request(Request::Safety, RequestTag::Safety)));
    window.run();
    assert!(shows_text(&window, "the disk is full"));
}

#[test]
fn the_node_says_what_is_missing_in_each_language() {
    let tor = TorLine {
        state: TorState::Missing,
        missing: Some(MissingTor::NotRunning),
        socks: Some("127.0.0.1:9050".into()),
        ..TorLine::default()
    };
    let mut state = populated_state();
    send_safety_event(&mut state, Safety { on: true, tor, ..Safety::default() });
    let window = open_in("es", state);
    assert!(shows_text(&window, "Tor no responde en 127.0.0.1:9050"));
}

#[test]
fn tor_errors_are_shown_with_safety_off_too() {
    let missing = Some(MissingTor::FolderInUse);
    let tor = TorLine { state: TorState::Missing, missing, ..TorLine::default() };
    let mut state = populated_state();
    send_safety_event(&mut state, Safety { tor, ..Safety::default() });
    state.handle_action(Action::Navigate(Page::Safety));
    let window = open(state);
    assert!(shows_text(
        &window,
        "Tor. Another program is using this profile's Tor instance. Quit that"
    ));
}

#[test]
fn bridges_are_pasted_and_removed() {
    const LINE: &str = "obfs4 192.0.2.7:443 F5A1B2C3 cert=a iat-mode=0";
    let mut state = populated_state();
    put_settings(&mut state, SettingsLine { bridges: vec![LINE.into()], ..settings() });
    state.handle_action(Action::Navigate(Page::Safety));
    // Tall enough to show everything.
    let mut window = sized(state, eframe::egui::vec2(1280.0, 2000.0));
    type_into(&mut window, "Bridges", "a bridge?");
    click(&mut window, "Add");
    assert!(shows_text(&window, "No bridge found"));
    type_into(&mut window, "Bridges", " 192.0.2.8:443 A5A1B2C3");
    assert!(!shows_text(&window, "No bridge found"));
    click(&mut window, "Add");
    let set = |value| {
        Effect::Request(Request::Set { key: "tor.bridges".into(), value }, RequestTag::Settings)
    };
    let both = serde_json::json!([LINE, "192.0.2.8:443 A5A1B2C3"]);
    assert_eq!(last(&window), Some(&set(both)));
    click(&mut window, &format!("Remove {LINE}"));
    assert_eq!(last(&window), Some(&set(serde_json::Value::Null)));
}

#[test]
fn a_refused_trust_is_not_blamed_on_the_bridges() {
    let mut state = populated_state();
    let network = NetworkLine { interface: "eth0".into(), identity: String::new(), trusted: false };
    send_safety_event(&mut state, Safety { networks: vec![network], ..on(TorState::Working) });
    state.handle_action(Action::Navigate(Page::Safety));
    let mut window = sized(state, eframe::egui::vec2(1280.0, 2000.0));
    assert!(shows_text(&window, "not known yet"));
    type_into(&mut window, "Bridges", "192.0.2.8:443 A5A1B2C3");
    click(&mut window, "Add");
    click(&mut window, "Trust the network on eth0");
    let refusal = RequestFailure { kind: ErrorKind::NoSuchNetwork, line: "unknown".into() };
    let event = BackendEvent::Response(RequestTag::RoutesChanged, Err(refusal));
    window.state_mut().state.handle_event(event);
    window.run();
    let top = |text| window.get_all_by_label_contains(text).next().expect(text).rect().top();
    assert!(top("This network cannot be used") < top("Trust the network on"));
}

fn with_relay(url: &str, state: RelayState, adopted: bool, mut app: State) -> State {
    let relays = vec![RelayLine { url: url.into(), state, reason: None, adopted }];
    put_status(&mut app, Status { relays, ..status() });
    app
}

#[test]
fn the_footer_distinguishes_own_adopted_and_other_relays() {
    const ONION: &str =
        "http://pg6mmjiyjmcrsslvykfwnntlaru7p5svn6y2ymmju6nubxndf4pscryd.onion:8443";
    let mut with_contact = empty();
    put_contacts(&mut with_contact, vec![ContactLine { relays: 1, ..contact(BOB, "Bob") }]);
    for (state, adopted, line) in [
        (empty(), false, "Off · some connections use Tor"),
        (empty(), true, "Off · Tor is not used"),
        (with_contact, false, "Off · relays may see your IP"),
    ] {
        assert!(
            shows_text(&open(with_relay(ONION, RelayState::Up, adopted, state)), line),
            "{line}"
        );
    }
}

#[test]
fn the_footer_admits_that_an_uplink_uses_tor() {
    for (dial, line) in
        [("tor", "Off · some connections use Tor"), ("any", "Off · Tor is not used")]
    {
        let mut state = empty();
        state.routes.line.uplink = Some(UplinkLine::default());
        state.setting_values.insert("uplink.dial".to_owned(), dial.into());
        put_status(&mut state, Status { relays: Vec::new(), ..status() });
        assert!(shows_text(&open(state), line), "{line}");
    }
}

#[test]
fn people_are_said_to_appear_automatically_only_if_they_do() {
    for (visibility, safety, appear) in [
        (Visible::Everyone, Safety::default(), true),
        (Visible::Everyone, on(TorState::Working), false),
        (Visible::Contacts, Safety::default(), false),
        (Visible::Nobody, Safety::default(), false),
    ] {
        let mut state = empty();
        put_settings(&mut state, SettingsLine { visibility, ..settings() });
        send_safety_event(&mut state, safety);
        let mut window = open(state);
        assert_eq!(shows_text(&window, "appear automatically"), appear, "{visibility:?}");
        if visibility == Visible::Contacts {
            let state = &mut window.state_mut().state;
            state.handle_action(Action::Navigate(Page::Network));
            let all = vec![finding(Verdict::Good, "network", "fine")];
            state.handle_event(BackendEvent::DoctorFindings(all));
            window.run();
            assert!(!shows_text(&window, "appear automatically"));
        }
    }
}

#[test]
fn visibility_nobody_is_said_to_turn_off_links_through_tor() {
    for page in [Page::Settings, Page::Safety] {
        for (visibility, is_said) in [(Visible::Nobody, true), (Visible::Contacts, false)] {
            let mut state = populated_state();
            put_settings(&mut state, SettingsLine { visibility, ..settings() });
            send_safety_event(&mut state, on(TorState::Working));
            state.page = page.clone();
            let window = sized(state, eframe::egui::vec2(1280.0, 3000.0));
            assert_eq!(shows_text(&window, "also prevents new connections"), is_said, "{page:?}");
        }
    }
}
