//! Reporting and switching Safety.

use std::fs;

use serde_json::json;
use tokio::sync::watch;
use tortalk_net::relays::own_relays;
use tortalk_net::safety::{DesiredSafety, SafetyStatus};
use tortalk_settings::SETTINGS_FILE;
use tortalk_testkit::disk::{DiskFailure, inject_failure};
use tortalk_tor::PortAddress;
use tortalk_tor::service::ServiceState;
use tortalk_tor::state::{Missing, StallReason, State, TorInstance};

use super::*;
use crate::control::protocol::{self, Safety, TorLine, TorState, Way, WayTo, WhichTor};
use crate::discovery::interfaces::{Interface, InterfaceKind};
use crate::discovery::networks::{Gateway, NetworkInfo, Networks};

/// The test's stand-in for the egress.
struct FakeEgress {
    wanted: watch::Receiver<DesiredSafety>,
    shown: watch::Sender<SafetyStatus>,
}

impl Bench {
    fn with_egress(on: bool) -> (Self, FakeEgress) {
        let mut bench = Self::new();
        bench.driver().active_settings.server.safety_mode = on;
        let (switch, wanted, shown) = SafetySwitch::new(&bench.driver().active_settings);
        bench.driver().context.safety = switch;
        (bench, FakeEgress { wanted, shown })
    }

    fn safety(&mut self, request: Request) -> Safety {
        match self.ask(request) {
            Ok(Response::Safety(safety)) => *safety,
            other => panic!("{other:?}"),
        }
    }

    fn safety_in_file(&self) -> bool {
        let file = self.node.engine.driver().profile.dir().join(SETTINGS_FILE);
        Settings::load(&file).unwrap().server.safety_mode
    }

    /// Returns the Safety events emitted to subscribers.
    fn safety_events(&mut self) -> Vec<Safety> {
        let (driver, core) = self.node.engine.parts_mut();
        driver.poll_safety(core);
        let told = self.told().into_iter();
        told.filter_map(|event| match event {
            NodeEvent::Safety(safety) => Some(*safety),
            _ => None,
        })
        .collect()
    }
}

// req: TOR-08
#[test]
fn safety_is_on_when_every_connection_is_closed_and_not_when_it_is_wanted() {
    let (mut bench, outlet) = Bench::with_egress(false);
    let safety = bench.safety(Request::Safety);
    assert_eq!((safety.on, safety.switching), (false, false));

    let safety = bench.safety(Request::SetSafety { on: true });
    assert_eq!((safety.on, safety.switching), (false, true));
    assert!(outlet.wanted.borrow().on && bench.safety_in_file());
    assert_eq!(bench.safety_events(), [safety]);

    outlet.shown.send_modify(|shown| shown.on = true);
    let heard = bench.safety_events();
    assert_eq!(heard.iter().map(|s| (s.on, s.switching)).collect::<Vec<_>>(), [(true, false)]);
    assert_eq!(bench.safety_events(), [], "it is said once");
    assert_eq!(bench.safety(Request::Safety), heard[0]);

    let safety = bench.safety(Request::SetSafety { on: false });
    assert_eq!((safety.on, safety.switching), (true, true));
    assert!(!outlet.wanted.borrow().on && !bench.safety_in_file());
}

// req: TOR-09
#[test]
#[ignore = "needs strace"]
fn nothing_that_fails_switches_safety_off() {
    let (mut bench, outlet) = Bench::with_egress(false);
    bench.safety(Request::SetSafety { on: true });
    bench.safety_events();
    let socks = PortAddress::Tcp(([127, 0, 0, 1], 9050).into());
    for tor in [
        State::Missing(Missing::NotInstalled),
        State::Missing(Missing::NotTor { socks }),
        State::Starting { percent: 5, held_up: Some(StallReason::Blocked) },
        State::Off,
    ] {
        outlet.shown.send_modify(|shown| {
            (shown.on, shown.tor) = (true, tor);
            shown.last_error = Some("it failed".to_owned());
        });
        assert!(bench.safety_events().iter().all(|safety| safety.on && !safety.switching));
        let disk = inject_failure(DiskFailure::Full);
        bench.ask(Request::Send { to: "p7".to_owned(), text: "x".to_owned() }).unwrap_err();
        drop(disk);
        assert!(bench.safety(Request::Safety).on);
        assert!(outlet.wanted.borrow().on && bench.safety_in_file());
    }
    assert!(bench.safety(Request::Safety).last_error.is_some());
    outlet.shown.send_modify(|shown| shown.on = false);
    assert_eq!(bench.safety(Request::Safety).last_error, None);
}

// req: TOR-26
#[test]
fn tor_is_working_when_it_says_so_and_nothing_before_that_is() {
    let (mut bench, outlet) = Bench::with_egress(true);
    let mut line = |tor: State| {
        outlet.shown.send_modify(|shown| shown.tor = tor);
        bench.safety(Request::Safety).tor
    };
    for tor in [
        State::Off,
        State::Looking,
        State::Starting { percent: 0, held_up: None },
        State::Starting { percent: 99, held_up: None },
        State::Missing(Missing::FolderInUse),
    ] {
        assert_ne!(line(tor.clone()).state, TorState::Working, "{tor:?}");
    }
    let socks = PortAddress::Unix("/run/tor/socks".into());
    let which = TorInstance::Running { socks, control: false };
    let working = TorLine {
        state: TorState::Working,
        which: Some(WhichTor::Running),
        socks: Some("/run/tor/socks".to_owned()),
        control: Some(false),
        ..TorLine::default()
    };
    assert_eq!(line(State::Working { which }), working);
    // Tor does not report its status, and no connection has proved it.
    let socks = PortAddress::Unix("/run/tor/socks".into());
    let unproved = State::Starting { percent: 0, held_up: Some(StallReason::Unproved { socks }) };
    let starting = TorLine {
        state: TorState::Starting,
        percent: Some(0),
        held_up: Some(protocol::HeldUp::Unproved),
        socks: Some("/run/tor/socks".to_owned()),
        ..TorLine::default()
    };
    assert_eq!(line(unproved), starting);
    let clock = StallReason::Clock { seconds_ahead: Some(-7200) };
    let starting = TorLine {
        state: TorState::Starting,
        percent: Some(14),
        held_up: Some(protocol::HeldUp::Clock),
        clock_ahead_s: Some(-7200),
        ..TorLine::default()
    };
    assert_eq!(line(State::Starting { percent: 14, held_up: Some(clock) }), starting);
}

#[test]
fn each_connection_reports_its_route() {
    let (mut bench, outlet) = Bench::with_egress(false);
    let bob = bench.add(7);
    let stranger = tortalk_keys::IdentitySecret::from_seed([8; 32]).public();
    let _orders = [bench.link_up(1, bob), bench.link_up(2, stranger), bench.link_up(3, bob)];
    let onion = "vww6ybal4bd7szmgncyruucpgfkqahzddi37ktceo3ah7ngmcopnpyyd.onion";
    let relays = format!(
        "[[relays]]\nurl = \"https://relay.test:1\"\n[[relays]]\nurl = \"http://127.0.0.1:2\"\n\
         [[relays]]\nurl = \"http://{onion}:3\"\n"
    );
    bench.driver().context.own_relays = own_relays(&Settings::parse(&relays).unwrap());
    let mut ways = |what: WayTo| -> Vec<_> {
        let ways = bench.safety(Request::Safety).ways.into_iter();
        ways.filter(|way| way.what == what).map(|way| (way.name, way.way, way.up)).collect()
    };
    let relays = ["https://relay.test:1", "http://127.0.0.1:2", &format!("http://{onion}:3")];
    let of_relays = |ways: [Way; 3]| -> Vec<_> {
        relays.iter().zip(ways).map(|(url, way)| ((*url).to_owned(), way, false)).collect()
    };
    assert_eq!(ways(WayTo::Relay), of_relays([Way::Direct, Way::Network, Way::Onion]));
    assert_eq!(ways(WayTo::Contact), [("p7".to_owned(), Way::Direct, true)]);
    let digits = stranger.to_string()[..16].to_owned();
    assert_eq!(ways(WayTo::Neighbour), [(digits, Way::Direct, true)]);

    outlet.shown.send_modify(|shown| shown.on = true);
    assert_eq!(ways(WayTo::Relay), of_relays([Way::Tor, Way::Network, Way::Onion]));
    // The relay has also advertised an onion service.
    let adopted = own_relays(&Settings::parse("[server]\nurl = \"https://relay.test:1\"").unwrap());
    let authority = adopted[0].authority.clone();
    outlet.shown.send_modify(|shown| shown.relays = [(authority, Way::Onion)].into());
    assert_eq!(ways(WayTo::Relay), of_relays([Way::Onion, Way::Network, Way::Onion]));
}

#[test]
fn the_last_result_of_an_idle_relay_is_forgotten_when_the_route_changes() {
    let (mut bench, _outlet) = Bench::with_egress(true);
    let mut safety = bench.safety(Request::Safety);
    let driver = bench.driver();
    driver.forget_outdated_relay_states(&safety);
    let relay = tortalk_model::RelayKey::from_bytes([7; 32]);
    driver.context.relay_states.insert(relay, protocol::RelayState::Up);
    driver.forget_outdated_relay_states(&safety);
    assert_eq!(driver.context.relay_states.len(), 1);
    safety.on = !safety.on;
    driver.forget_outdated_relay_states(&safety);
    assert!(driver.context.relay_states.is_empty());
}

#[test]
fn new_circuits_are_asked_for_each_time() {
    let (mut bench, outlet) = Bench::with_egress(true);
    bench.safety(Request::NewCircuits);
    bench.safety(Request::NewCircuits);
    assert_eq!(*outlet.wanted.borrow(), DesiredSafety { on: true, circuits: 2 });
    let refused = Bench::new().ask(Request::NewCircuits).unwrap_err();
    assert_eq!(refused.kind, ErrorKind::Offline);
}

#[test]
fn the_older_way_to_switch_is_the_same_and_needs_no_new_start() {
    let (mut bench, outlet) = Bench::with_egress(false);
    let mut set =
        |value| match bench.ask(Request::Set { key: "server.safety_mode".to_owned(), value }) {
            Ok(Response::Settings(line)) => (line.safety_mode, line.restart),
            other => panic!("{other:?}"),
        };
    assert_eq!(set(json!(true)), (true, false));
    assert!(outlet.wanted.borrow().on);
    assert_eq!(set(json!(null)), (false, false));
    assert!(!outlet.wanted.borrow().on);
    // Without an egress listening, a restart is needed.
    drop(outlet.wanted);
    assert_eq!(set(json!(true)), (true, true));
}

#[test]
fn without_a_network_the_desired_state_applies_immediately() {
    let mut bench = Bench::new();
    let safety = bench.safety(Request::SetSafety { on: true });
    assert_eq!((safety.on, safety.switching, safety.tor.state), (true, false, TorState::Off));
    assert!(bench.safety_in_file());
}

#[test]
fn safety_switches_on_even_if_it_cannot_be_persisted() {
    let (mut bench, outlet) = Bench::with_egress(false);
    let file = bench.driver().profile.dir().join(SETTINGS_FILE);
    fs::write(&file, "[server]\nsafety_mod = true\n").unwrap();
    let refused = bench.ask(Request::SetSafety { on: true }).unwrap_err();
    assert!(
        refused.message.starts_with("the change applies only until torTalk stops"),
        "{}",
        refused.message
    );
    assert!(outlet.wanted.borrow().on);
    // Switching Safety off must be persisted first.
    let refused = bench.ask(Request::SetSafety { on: false }).unwrap_err();
    assert!(refused.message.contains("did you mean `safety_mode`?"), "{}", refused.message);
    assert!(outlet.wanted.borrow().on);
}

#[test]
fn an_unsaved_switch_asks_for_no_restart_and_is_saved_with_the_next_change() {
    let carry = Request::Set { key: "network.carry".to_owned(), value: json!(false) };
    for (next, stays_on) in [(carry, true), (Request::SetSafety { on: false }, false)] {
        let (mut bench, _egress) = Bench::with_egress(false);
        let file = bench.driver().settings_file();
        let intact = fs::read(&file).unwrap();
        fs::write(&file, "not TOML").unwrap();
        bench.ask(Request::SetSafety { on: true }).unwrap_err();
        fs::write(&file, intact).unwrap();
        let Ok(Response::Settings(line)) = bench.ask(Request::Settings) else { panic!() };
        assert_eq!((line.safety_mode, line.restart), (false, false));
        bench.ask(next).unwrap();
        assert_eq!(bench.safety_in_file(), stays_on);
    }
}

#[test]
fn networks_and_the_onion_service_are_reported() {
    let (mut bench, outlet) = Bench::with_egress(true);
    let network = protocol::NetworkLine {
        interface: "wlan0".to_owned(),
        identity: "00:11:22:33:44:55".to_owned(),
        trusted: true,
    };
    outlet.shown.send_modify(|shown| {
        shown.networks.push(network.clone());
        shown.onion_service = ServiceState::Up { public: [7; 32] };
    });
    let safety = bench.safety(Request::Safety);
    assert_eq!(safety.networks, [network]);
    assert_eq!(safety.onion_service, protocol::OnionServiceState::Up);
}

/// A host that is on one network, through `wlan0`.
fn one_network(has_gateway: bool) -> Networks {
    let (name, ip) = ("wlan0".to_owned(), [192, 168, 1, 20].into());
    let wlan0 = Interface { name, index: 3, ip, prefix_len: 24, kind: InterfaceKind::Network };
    let mut attached = NetworkInfo::default();
    if has_gateway {
        let address = tortalk_settings::LinkAddress::new(&[2, 0, 0, 0, 0, 1]).unwrap();
        attached.gateway = Gateway::At(address);
    }
    let networks = Networks::new(true, &[]);
    networks.update(Some(vec![wlan0]), Some([(3, attached)].into()));
    networks
}

#[test]
fn a_network_is_trusted_at_once_and_at_the_next_start() {
    let trust = |yes| Request::Trust { interface: "wlan0".into(), yes };
    let mut bench = Bench::new();
    assert_eq!(bench.ask(trust(true)).unwrap_err().kind, protocol::ErrorKind::Offline);
    bench.driver().context.networks = Some(one_network(true));
    let kept = |bench: &Bench| {
        let file = bench.node.engine.driver().profile.dir().join(SETTINGS_FILE);
        let networks = Settings::load(&file).unwrap().network.trusted;
        networks.iter().map(ToString::to_string).collect::<Vec<_>>()
    };
    for _ in 0..2 {
        let line = &bench.safety(trust(true)).networks[0];
        assert!(line.trusted && line.identity == "02:00:00:00:00:01", "{line:?}");
        assert_eq!(kept(&bench), ["wlan0 02:00:00:00:00:01"]);
    }
    let Ok(Response::Settings(settings)) = bench.ask(Request::Settings) else { panic!() };
    assert!(!settings.restart, "it holds already");
    assert!(!bench.safety(trust(false)).networks[0].trusted);
    assert_eq!(kept(&bench), [""; 0]);
    let other = Request::Trust { interface: "eth0".into(), yes: true };
    assert_eq!(bench.ask(other).unwrap_err().kind, protocol::ErrorKind::NoSuchNetwork);
}

// req: TOR-55
#[test]
fn a_network_without_a_gateway_does_not_get_into_the_settings() {
    let mut bench = Bench::new();
    bench.driver().context.networks = Some(one_network(false));
    let safety = bench.safety(Request::Trust { interface: "wlan0".into(), yes: true });
    assert!(safety.networks[0].trusted);
    let file = bench.driver().profile.dir().join(SETTINGS_FILE);
    assert_eq!(Settings::load(&file).unwrap().network.trusted, []);
}

// req: REQ-55
#[test]
fn a_contact_without_onion_address_or_relay_is_a_problem_only_with_safety_on() {
    let (mut bench, outlet) = Bench::with_egress(false);
    // This node's first batch ran without the input that supplies an onion address.
    let Ok(Response::OwnCard(own)) = Bench::new().ask(Request::OwnCard) else { panic!("a card") };
    bench.ask(Request::Import { card: own.card, name: "Bob".to_owned() }).unwrap();
    let mut kinds = || match bench.ask(Request::Problems) {
        Ok(Response::Problems { problems }) => {
            problems.iter().map(|problem| json!(problem.kind)).collect::<Vec<_>>()
        }
        other => panic!("{other:?}"),
    };
    assert!(kinds().is_empty());
    outlet.shown.send_modify(|shown| {
        (shown.on, shown.tor) = (true, State::Working { which: TorInstance::Private });
    });
    assert_eq!(kinds(), [json!("no_onion_address")]);
}
