//! Reports the state of Safety and Tor, with remedies.

use std::net::{IpAddr, SocketAddr};
use std::path::Path;

use tortalk_node::control::protocol::{
    HeldUp, MissingTor, Safety, TorLine, TorState, Way, WayLine, WayTo, WhichTor,
};
use tortalk_node::{RelayUrl, Settings, audit, install};

use super::{Check, Finding, FindingText, Findings, Value, holder, says};

/// The page from which to get bridges.
pub const BRIDGES: &str = "https://bridges.torproject.org";

/// Returns the reason Tor does not work, with the remedy. Returns `None` if nothing is wrong,
/// including during a normal bootstrap.
pub fn trouble(tor: &TorLine) -> Option<Finding> {
    problem_finding(tor, None)
}

/// The same, naming the process that occupies Tor's port.
fn problem_finding(tor: &TorLine, by: Option<String>) -> Option<Finding> {
    let (check, said) = match (tor.state, tor.held_up, tor.missing) {
        (TorState::Starting, Some(HeldUp::Clock), _) => (Check::Clock, clock(tor.clock_ahead_s)),
        (TorState::Starting, Some(held_up), _) => (Check::Tor, stall_finding(tor, held_up)),
        (TorState::Missing, _, Some(missing)) => (Check::Tor, missing_finding(tor, missing, by)),
        (TorState::Missing, _, None) => (Check::Tor, unknown(tor)),
        _ => return None,
    };
    let mut found = Findings::default();
    found.wrong(check, said);
    found.0.pop()
}

fn clock(ahead_s: Option<i64>) -> FindingText {
    let off = Value::Span(ahead_s.unwrap_or(0).unsigned_abs().saturating_mul(1000));
    match ahead_s.map(i64::signum) {
        Some(1) => says!("tor-clock-ahead", off_ms = off),
        Some(-1) => says!("tor-clock-behind", off_ms = off),
        _ => says!("tor-clock"),
    }
}

fn stall_finding(tor: &TorLine, held_up: HeldUp) -> FindingText {
    let name = tor.transport.clone().unwrap_or_default();
    match held_up {
        HeldUp::NoNetwork => says!("tor-no-network"),
        HeldUp::Blocked => says!("tor-blocked", bridges = BRIDGES),
        HeldUp::Transport => match install::transport(&name) {
            Some(command) => says!("tor-transport", name = name, command = command),
            None => says!("tor-transport-unknown", name = name),
        },
        HeldUp::Unproved => says!("tor-unproved", socks = tor.socks.clone().unwrap_or_default()),
        _ => unknown(tor),
    }
}

fn missing_finding(tor: &TorLine, missing: MissingTor, by: Option<String>) -> FindingText {
    let socks = tor.socks.clone().unwrap_or_default();
    let error = tor.said.clone().unwrap_or_default();
    match missing {
        MissingTor::NotInstalled => match install::tor() {
            Some(command) => says!("tor-missing", command = command),
            None => says!("tor-missing-here", page = install::TOR_PAGE),
        },
        MissingTor::NotTor => {
            let by = by.unwrap_or_else(|| "another program".to_owned());
            says!("tor-other-program", socks = socks, by = by)
        }
        MissingTor::NotRunning if tor.socks.is_none() => says!("tor-system-silent"),
        MissingTor::NotRunning => says!("tor-silent", socks = socks),
        MissingTor::FolderInUse => says!("tor-folder"),
        MissingTor::TooOld => says!("tor-too-old", version = error, page = install::TOR_PAGE),
        MissingTor::Settings => says!("tor-settings", error = error),
        _ => unknown(tor),
    }
}

fn unknown(tor: &TorLine) -> FindingText {
    match &tor.said {
        Some(said) => says!("tor-fails", error = &**said),
        None => says!("tor-unknown"),
    }
}

/// Reports Safety if it is on, and Tor if it is in use.
pub(super) fn check(safety: &Safety, found: &mut Findings) {
    let tor = &safety.tor;
    if let Some(trouble) = problem_finding(tor, socks_port_holder(tor)) {
        // The clock check may have reported this already.
        if trouble.check != Check::Clock || !found.has_problem(Check::Clock) {
            found.push(trouble);
        }
    }
    match tor.state {
        TorState::Working => {
            let how = match tor.which {
                Some(WhichTor::Running) => tor.socks.as_deref().unwrap_or("?"),
                _ => "started by torTalk",
            };
            found.good(Check::Tor, says!("tor-works", how = how));
        }
        TorState::Looking | TorState::Starting if tor.held_up.is_none() => {
            let percent = u64::from(tor.percent.unwrap_or(0));
            found.note(Check::Tor, says!("tor-starting", percent = percent));
        }
        _ => {}
    }
    if !safety.on {
        return;
    }
    if tor.state != TorState::Working {
        found.note(Check::Safety, says!("safety-on"));
    }
    if tor.held_up == Some(HeldUp::Blocked) {
        found.note(Check::Safety, says!("portal-unknown"));
    }
    for network in safety.networks.iter().filter(|network| !network.trusted) {
        found.note(Check::Safety, says!("network-not-trusted", interface = &*network.interface));
    }
    for relay in safety.ways.iter().filter(|way| is_private_relay_over_tor(way)) {
        found.wrong(Check::Relay, says!("local-relay", url = &*relay.name));
    }
}

/// Reports a Tor that the next start would need and not find.
pub(super) async fn check_without_node(settings: &Settings, dir: &Path, found: &mut Findings) {
    let Some(tor) = audit::missing_tor(settings, dir).await else { return };
    if let Some(problem) = problem_finding(&tor, socks_port_holder(&tor)) {
        found.push(problem);
    }
}

/// Returns the local process that occupies Tor's port.
fn socks_port_holder(tor: &TorLine) -> Option<String> {
    if tor.missing != Some(MissingTor::NotTor) {
        return None;
    }
    let socks = tor.socks.as_deref()?.parse::<SocketAddr>().ok();
    let here = socks.filter(|socks| socks.ip().is_loopback())?;
    holder::listener(here.port()).map(holder::process)
}

/// Returns true if Safety leaves no route to a relay whose address is private to a local network.
/// Older nodes report its route as Tor.
fn is_private_relay_over_tor(way: &WayLine) -> bool {
    let is_tried = way.what == WayTo::Relay && matches!(way.way, Way::None | Way::Tor) && !way.up;
    is_tried && way.name.parse::<RelayUrl>().is_ok_and(|url| is_private_host(&url.at.host))
}

fn is_private_host(host: &str) -> bool {
    match host.parse::<IpAddr>() {
        Ok(IpAddr::V4(ip)) => ip.is_private() || ip.is_link_local(),
        Ok(IpAddr::V6(ip)) => ip.is_unique_local() || ip.is_unicast_link_local(),
        // Names that public DNS does not resolve.
        Err(_) => !host.contains('.') || host.ends_with(".local"),
    }
}

#[cfg(test)]
mod tests {
    use tortalk_node::control::protocol::NetworkLine;

    use super::*;
    use crate::doctor::Verdict;

    fn starting(held_up: HeldUp) -> TorLine {
        let state = TorState::Starting;
        TorLine { state, percent: Some(5), held_up: Some(held_up), ..TorLine::default() }
    }

    fn missing(missing: MissingTor) -> TorLine {
        let socks = Some("127.0.0.1:1".to_owned());
        let state = TorState::Missing;
        TorLine { state, missing: Some(missing), socks, ..TorLine::default() }
    }

    fn line(tor: &TorLine) -> String {
        trouble(tor).expect("something is wrong").line
    }

    #[test]
    fn tor_problems_are_reported_with_a_remedy() {
        let clock = |seconds| line(&TorLine { clock_ahead_s: seconds, ..starting(HeldUp::Clock) });
        assert_eq!(
            clock(Some(7200)),
            "the system clock is 2 hours fast, and Tor needs the correct time: set the clock"
        );
        assert!(clock(Some(-172_800)).starts_with("the system clock is 2 days slow"));
        assert!(clock(None).starts_with("the system clock is wrong"));
        assert!(clock(Some(i64::MIN)).contains("days slow"));
        assert!(line(&starting(HeldUp::Blocked)).contains("`bridges` under [tor]"));
        assert!(line(&missing(MissingTor::NotTor)).contains("another program is listening at"));
        assert!(line(&missing(MissingTor::NotRunning)).contains("at 127.0.0.1:1"));
        let said = Some("a\nb\x1b[2J".to_owned());
        let odd = line(&TorLine { said, ..starting(HeldUp::Stalled) });
        assert!(odd.ends_with("it reports: a\u{fffd}b\u{fffd}[2J"), "{odd}");
        let old = TorLine { said: Some("0.4.5.16".into()), ..missing(MissingTor::TooOld) };
        assert!(line(&old).starts_with("Tor 0.4.5.16 is too old"), "{}", line(&old));
        assert!(line(&missing(MissingTor::Other)).contains("update"));
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn the_socks_port_holder_is_named_only_on_loopback() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
        let port = listener.local_addr().expect("it is bound").port();
        let said = |host: &str| {
            let socks = Some(format!("{host}:{port}"));
            let mut found = Findings::default();
            let tor = TorLine { socks, ..missing(MissingTor::NotTor) };
            check(&Safety { tor, ..Safety::default() }, &mut found);
            found.0.remove(0).line
        };
        assert!(said("127.0.0.1").contains(&format!("process {}", std::process::id())));
        assert!(said("192.0.2.1").contains("another program is listening at"));
    }

    #[test]
    fn a_progressing_tor_is_not_a_problem() {
        for state in [TorState::Off, TorState::Looking, TorState::Starting, TorState::Working] {
            assert_eq!(trouble(&TorLine { state, ..TorLine::default() }), None);
        }
    }

    #[test]
    fn an_untrusted_network_is_reported_with_safety_on() {
        let network = |trusted| NetworkLine {
            interface: "wlan0".to_owned(),
            identity: "00:11:22:33:44:55".to_owned(),
            trusted,
        };
        let lines = |on, trusted| {
            let mut found = Findings::default();
            let networks = vec![network(trusted)];
            let tor = TorLine { state: TorState::Working, ..TorLine::default() };
            check(&Safety { on, networks, tor, ..Safety::default() }, &mut found);
            let found = found.0.into_iter().filter(|finding| finding.check == Check::Safety);
            found.map(|finding| finding.line).collect::<Vec<_>>()
        };
        assert!(lines(true, false)[0].ends_with("`tortalk safety trust wlan0`"));
        assert!(lines(true, true).is_empty() && lines(false, false).is_empty());
    }

    #[test]
    fn a_relay_that_is_inside_of_a_network_is_not_reached_through_tor() {
        let found = |name: &str, way, up| {
            let way = WayLine { what: WayTo::Relay, name: name.to_owned(), way, up };
            let mut found = Findings::default();
            check(&Safety { on: true, ways: vec![way], ..Safety::default() }, &mut found);
            found.0.iter().any(|f| f.id == "local-relay" && f.verdict == Verdict::Wrong)
        };
        for inside in ["https://192.168.1.7", "https://[fd00::7]:8443", "https://box.local"] {
            assert!(found(inside, Way::Tor, false) && found(inside, Way::None, false), "{inside}");
            assert!(!found(inside, Way::Tor, true) && !found(inside, Way::Network, false));
        }
        assert!(!found("https://relay.example", Way::Tor, false));
        assert!(!found("https://198.51.100.7", Way::Tor, false));
    }
}
