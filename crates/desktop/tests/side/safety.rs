use tortalk_desktop::state::{Action, News, Order, Page, Refusal, State, Why};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ErrorKind, HeldUp, MissingTor, NetworkLine, Request, Response, Safety, SettingsLine, TorLine,
    TorState, Way, WayLine, WayTo, WhichTor,
};

use crate::filled::{NOW, empty, filled, put_settings, settings};
use crate::view::{Window, click, names, open, open_in, says, sized, type_into};

fn hear(state: &mut State, safety: Safety) -> Vec<Order> {
    let event = NodeEvent::Safety(Box::new(safety));
    state.hear(News::Event(EventLine { at: NOW, event }))
}

fn becomes(window: &mut Window, safety: Safety) {
    hear(&mut window.state_mut().state, safety);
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

fn last(window: &Window) -> Option<&Order> {
    window.state().orders.last()
}

// req: TOR-53
#[test]
fn the_foot_of_the_list_says_how_far_it_is_and_never_more() {
    let mut window = open(filled());
    assert!(says(&window, "Safety: Off · relays see your IP address"));
    click(&mut window, "Safety");
    let asked = Order::Ask(Request::SetSafety { on: true }, Why::Turned(true));
    assert_eq!(last(&window), Some(&asked));
    assert!(says(&window, "Safety: Off"), "the node has not said yet that it is on");
    let steps = [
        (Safety { switching: true, ..Safety::default() }, "Safety: Not on yet"),
        (on(TorState::Looking), "Safety: Sending paused · Tor 0 %"),
        (starting(45, None), "Safety: Sending paused · Tor 45 %"),
        (on(TorState::Working), "Safety: On · IP hidden from relays"),
        (starting(5, Some(HeldUp::Blocked)), "Safety: No Tor · nothing is sent"),
        (Safety { switching: true, ..on(TorState::Working) }, "Safety: Turning off"),
    ];
    for (safety, words) in steps {
        becomes(&mut window, safety);
        assert!(says(&window, words), "{words}: {:?}", names(&window, "Safety: "));
    }
}

#[test]
fn a_tor_that_does_not_work_says_why_by_itself_with_a_way_out() {
    let mut window = open(filled());
    becomes(&mut window, starting(5, Some(HeldUp::Blocked)));
    assert!(says(&window, "Tor is not connected"));
    assert!(says(&window, "Cannot connect to Tor"));
    assert!(says(&window, "https://bridges.torproject.org"));
    click(&mut window, "Details");
    assert_eq!(window.state().state.page, Page::Safety);
    assert!(says(&window, "Tor is not connected · nothing is sent"));
    assert!(says(&window, "Tor. Not connected"));
    assert!(!says(&window, "Connecting ·") && !says(&window, "Safety is on"));
    click(&mut window, "Turn off");
    assert_eq!(window.state().did.last(), Some(&Action::Safety(false)));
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
    let mut state = filled();
    hear(&mut state, safety.clone());
    state.act(Action::Go(Page::Safety));
    for (language, all) in [
        (
            "en",
            [
                "Safety is on · IP address hidden from relays",
                "Tor. Connected, using Tor at 127.0.0.1:9050",
                "Contacts can reach you only through relays",
                "https://relay.example:8443. Through Tor",
                "Carol. On the local network",
                "http://a.onion:80. Not connected. Through Tor, both IP addresses hidden",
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
                "Carol. Im lokalen Netzwerk",
                "Nicht verbunden. Über Tor",
                "the relay did not answer",
            ],
        ),
    ] {
        let mut state = filled();
        hear(&mut state, safety.clone());
        state.act(Action::Go(Page::Safety));
        let window = open_in(language, state);
        for words in all {
            assert!(says(&window, words), "{words}");
        }
    }
    let mut window = open(state);
    click(&mut window, "Trust eth0");
    assert_eq!(window.state().did.last(), Some(&Action::Trust("eth0".into(), true)));
    click(&mut window, "Trust wlan0");
    assert_eq!(window.state().did.last(), Some(&Action::Trust("wlan0".into(), false)));
    click(&mut window, "Use new Tor circuits");
    assert_eq!(last(&window), Some(&Order::Ask(Request::NewCircuits, Why::Ways)));
}

#[test]
fn who_looks_for_people_and_finds_none_can_trust_the_network_there() {
    let mut state = empty();
    let mut safety = on(TorState::Working);
    safety.networks = vec![network("wlan0", false)];
    hear(&mut state, safety);
    let mut window = open(state);
    assert!(says(&window, "does not look for people on untrusted networks"));
    let asked = Request::Trust { interface: "wlan0".into(), yes: true };
    click(&mut window, "Trust this network");
    assert_eq!(last(&window), Some(&Order::Ask(asked.clone(), Why::Ways)));
    // The diagnostics page offers it too.
    window.state_mut().orders.clear();
    click(&mut window, "Network diagnostics");
    window.state_mut().state.hear(News::Examined(vec![crate::filled::finding(
        tortalk_desktop::state::Verdict::Good,
        "disk",
        "10 GiB are free",
    )]));
    window.run();
    assert!(says(&window, "only on networks that you trust"));
    let trusts = |window: &Window| {
        let orders = window.state().orders.iter();
        orders.filter(|order| matches!(order, Order::Ask(request, _) if *request == asked)).count()
    };
    assert_eq!(trusts(&window), 0);
    click(&mut window, "Trust this network");
    assert_eq!(trusts(&window), 1);
    let mut safety = on(TorState::Working);
    safety.networks = vec![network("wlan0", true)];
    let answer = Response::Safety(Box::new(safety));
    window.state_mut().state.hear(News::Answer(Why::Ways, Ok(answer)));
    window.run();
    assert!(!says(&window, "Trust this network"));
}

#[test]
fn a_node_of_an_earlier_version_is_told_in_its_own_words() {
    let mut state = filled();
    state.node_is_shared = true;
    let refused = || Refusal { kind: ErrorKind::BadRequest, line: "unknown variant".into() };
    let orders = state.hear(News::Answer(Why::Turned(true), Err(refused())));
    let set = Request::Set { key: "server.safety_mode".into(), value: true.into() };
    assert_eq!(orders, [Order::Ask(set, Why::Settings)]);
    // On that node it applies from the next start.
    put_settings(&mut state, SettingsLine { safety_mode: true, restart: true, ..settings() });
    state.hear(News::Answer(Why::Safety, Err(refused())));
    let mut window = open(state);
    assert!(says(&window, "Safety: Not on yet · restart needed"));
    let state = &mut window.state_mut().state;
    put_settings(state, SettingsLine { safety_mode: true, ..settings() });
    state.hear(News::Answer(Why::Safety, Err(refused())));
    window.run();
    assert!(says(&window, "Safety: No Tor · nothing is sent"), "it knows no Tor");
}

#[test]
fn another_setting_that_waits_for_a_start_does_not_hold_safety_up() {
    let mut state = filled();
    state.node_is_shared = true;
    put_settings(&mut state, SettingsLine { restart: true, ..settings() });
    hear(&mut state, Safety { switching: true, ..Safety::default() });
    let window = open(state);
    assert!(says(&window, "Safety: Not on yet"), "{:?}", names(&window, "Safety: "));
}

#[test]
fn who_comes_and_goes_is_asked_for_while_the_page_is_open() {
    let asks = Order::Ask(Request::Safety, Why::Safety);
    let mut state = filled();
    for page in [Page::Nobody, Page::Safety] {
        state.act(Action::Go(page.clone()));
        let (identity, contact) = ("ab".repeat(32), None);
        for event in [
            NodeEvent::PeerUp { identity: identity.clone(), contact: contact.clone() },
            NodeEvent::PeerDown { identity, contact },
        ] {
            let orders = state.hear(News::Event(EventLine { at: NOW, event }));
            assert_eq!(orders.contains(&asks), page == Page::Safety);
        }
    }
}

#[test]
fn what_the_node_refuses_is_said_on_the_page() {
    let mut window = open(filled());
    let (kind, line) = (ErrorKind::SettingsFailed, "the disk is full".into());
    let orders = {
        let state = &mut window.state_mut().state;
        state.hear(News::Answer(Why::Turned(false), Err(Refusal { kind, line })))
    };
    assert!(orders.contains(&Order::Ask(Request::Safety, Why::Safety)));
    window.run();
    assert!(says(&window, "the disk is full"));
}

#[test]
fn the_node_says_what_is_missing_in_each_language() {
    let tor = TorLine {
        state: TorState::Missing,
        missing: Some(MissingTor::NotRunning),
        socks: Some("127.0.0.1:9050".into()),
        ..TorLine::default()
    };
    let mut state = filled();
    hear(&mut state, Safety { on: true, tor, ..Safety::default() });
    let window = open_in("es", state);
    assert!(says(&window, "Tor no responde en 127.0.0.1:9050"));
}

#[test]
fn what_is_wrong_with_tor_is_said_with_safety_off_too() {
    let missing = Some(MissingTor::FolderInUse);
    let tor = TorLine { state: TorState::Missing, missing, ..TorLine::default() };
    let mut state = filled();
    hear(&mut state, Safety { tor, ..Safety::default() });
    state.act(Action::Go(Page::Safety));
    let window = open(state);
    assert!(says(&window, "Tor. Another program is using this profile's Tor instance. Quit that"));
}

#[test]
fn bridges_are_pasted_and_removed() {
    const LINE: &str = "obfs4 192.0.2.7:443 F5A1B2C3 cert=a iat-mode=0";
    let mut state = filled();
    put_settings(&mut state, SettingsLine { bridges: vec![LINE.into()], ..settings() });
    state.act(Action::Go(Page::Safety));
    // Tall enough to show everything.
    let mut window = sized(state, eframe::egui::vec2(1280.0, 2000.0));
    type_into(&mut window, "Bridges", "a bridge?");
    click(&mut window, "Add");
    assert!(says(&window, "No bridge found"));
    type_into(&mut window, "Bridges", " 192.0.2.8:443 A5A1B2C3");
    click(&mut window, "Add");
    let set = |value| Order::Ask(Request::Set { key: "tor.bridges".into(), value }, Why::Settings);
    let both = serde_json::json!([LINE, "192.0.2.8:443 A5A1B2C3"]);
    assert_eq!(last(&window), Some(&set(both)));
    click(&mut window, &format!("Remove {LINE}"));
    assert_eq!(last(&window), Some(&set(serde_json::Value::Null)));
}
