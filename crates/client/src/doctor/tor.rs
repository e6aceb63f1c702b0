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
        Some(1) => says!(
            "tor-clock-ahead",
            "the system clock is {off_ms} fast, and Tor needs the correct time: set the clock",
            off_ms = off,
        ),
        Some(-1) => says!(
            "tor-clock-behind",
            "the system clock is {off_ms} slow, and Tor needs the correct time: set the clock",
            off_ms = off,
        ),
        _ => says!(
            "tor-clock",
            "the system clock is wrong, and Tor needs the correct time: set the clock"
        ),
    }
}

fn stall_finding(tor: &TorLine, held_up: HeldUp) -> FindingText {
    let name = tor.transport.clone().unwrap_or_default();
    match held_up {
        HeldUp::NoNetwork => {
            says!(
                "tor-no-network",
                "Tor has no route to the internet: connect this computer to a network that has \
                 internet access; without one, reach people nearby with `tortalk safety trust \
                 INTERFACE` if Safety is on, and others with `tortalk bundle FOLDER`"
            )
        }
        HeldUp::Blocked => says!(
            "tor-blocked",
            "Tor cannot connect, possibly because this network blocks it: get bridges from \
             {bridges} (other ones, if you use some already), add them to `bridges` under [tor] in \
             settings.toml, and restart torTalk",
            bridges = BRIDGES,
        ),
        HeldUp::Transport => match install::transport(&name) {
            Some(command) => says!(
                "tor-transport",
                "your bridges need the {name} transport program, which is missing or failing: \
                 `{command}`",
                name = name,
                command = command,
            ),
            None => says!(
                "tor-transport-unknown",
                "your bridges need the {name} transport program, which is missing or failing: \
                 install it, add it to `transports` under [tor] in settings.toml, and restart \
                 torTalk",
                name = name,
            ),
        },
        HeldUp::Unproved => says!(
            "tor-unproved",
            "no connection through the Tor at {socks} has succeeded yet, and its status is \
             unknown: add a relay, or give torTalk its control port (`control` under [tor] in \
             settings.toml) and restart torTalk",
            socks = tor.socks.clone().unwrap_or_default(),
        ),
        _ => unknown(tor),
    }
}

fn missing_finding(tor: &TorLine, missing: MissingTor, by: Option<String>) -> FindingText {
    let socks = tor.socks.clone().unwrap_or_default();
    let error = tor.said.clone().unwrap_or_default();
    match missing {
        MissingTor::NotInstalled => match install::tor() {
            Some(command) => {
                says!("tor-missing", "Tor is not installed: `{command}`", command = command)
            }
            None => says!(
                "tor-missing-here",
                "Tor is not installed: download it from {page}",
                page = install::TOR_PAGE,
            ),
        },
        MissingTor::NotTor => {
            let by = by.unwrap_or_else(|| "another program".to_owned());
            says!(
                "tor-other-program",
                "{by} is listening at {socks} instead of Tor: stop it, or set `tor_socks` under \
                 [server] in settings.toml to Tor's address and restart torTalk",
                socks = socks,
                by = by,
            )
        }
        MissingTor::NotRunning if tor.socks.is_none() => says!(
            "tor-system-silent",
            "the system's Tor is not running, and torTalk may not start its own here (Tails, or \
             TOR_SKIP_LAUNCH=1): start the system's Tor"
        ),
        MissingTor::NotRunning => says!(
            "tor-silent",
            "nothing is listening at {socks}, the Tor address in settings.toml: start Tor there, \
             or remove `tor_socks` and restart torTalk",
            socks = socks,
        ),
        MissingTor::FolderInUse => {
            says!("tor-folder", "another program is using this profile's Tor: stop it",)
        }
        MissingTor::Settings => says!("tor-settings", "{error}", error = error),
        _ => unknown(tor),
    }
}

fn unknown(tor: &TorLine) -> FindingText {
    match &tor.said {
        Some(said) => {
            says!("tor-fails", "Tor is not making progress; it reports: {error}", error = &**said)
        }
        None => {
            says!(
                "tor-unknown",
                "Tor is not working, and this version cannot tell why: update torTalk"
            )
        }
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
            found.good(Check::Tor, says!("tor-works", "working, {how}", how = how));
        }
        TorState::Looking | TorState::Starting if tor.held_up.is_none() => {
            let percent = u64::from(tor.percent.unwrap_or(0));
            let said = says!(
                "tor-starting",
                "starting, {percent} %: no traffic goes through it until it is ready",
                percent = percent,
            );
            found.note(Check::Tor, said);
        }
        _ => {}
    }
    if !safety.on {
        return;
    }
    if tor.state != TorState::Working {
        let said = says!("safety-on", "Safety is on: nothing outside this network is reachable");
        found.note(Check::Safety, said);
    }
    if tor.held_up == Some(HeldUp::Blocked) {
        let said = says!(
            "portal-unknown",
            "a network that requires a login also blocks Tor, and with Safety on torTalk cannot \
             check for that: if this one has a login page, log in with a web browser first"
        );
        found.note(Check::Safety, said);
    }
    for network in safety.networks.iter().filter(|network| !network.trusted) {
        let said = says!(
            "network-not-trusted",
            "Safety is on, so discovery is disabled on {interface}: if you trust this network, run \
             `tortalk safety trust {interface}`",
            interface = &*network.interface,
        );
        found.note(Check::Safety, said);
    }
    for relay in safety.ways.iter().filter(|way| is_private_relay_over_tor(way)) {
        let said = says!(
            "local-relay",
            "relay {url} is on a local network, which Tor cannot reach: trust that network and \
             name the relay by its IP address, or use a relay on the internet",
            url = &*relay.name,
        );
        found.wrong(Check::Relay, said);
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
