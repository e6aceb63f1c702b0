//! Checks the interfaces, the port, the local firewall and multicast loopback.

use std::collections::BTreeSet;
use std::io::{self, ErrorKind};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, SocketAddrV6, TcpListener};
use std::path::Path;

use tortalk_node::control::protocol::{Safety, Visible};
use tortalk_node::discovery::beacon::Groups;
use tortalk_node::discovery::beacon::probe::{Outcome, Probed, probe};
use tortalk_node::discovery::interfaces::{self, Interface, InterfaceChoice, InterfaceKind};
use tortalk_node::{DEFAULT_PORT, Settings, Visibility};

use super::node::NodeSnapshot;
use super::reach::connect;
use super::{Check, FindingText, Findings, firewall, holder, says};

/// Runs the network checks and returns the interfaces that a node with these settings uses for
/// discovery.
pub(super) async fn check(
    settings: &Settings,
    node: Option<&NodeSnapshot>,
    found: &mut Findings,
) -> Vec<Interface> {
    let choice = match &settings.network.interfaces {
        Some(names) => InterfaceChoice::Named(names.iter().cloned().collect()),
        None => InterfaceChoice::Usual,
    };
    let safety = node.and_then(|node| node.safety.as_ref());
    // The node accepts no connections on other interfaces either.
    let chosen = probeable_interfaces(check_interfaces(&choice, found), settings, safety);
    let status = node.map(|node| &node.status);
    match status {
        Some(status) => {
            found.good(Check::Port, says!("port-open", port = status.port));
            check_firewall(status.port, &chosen, node, found).await;
        }
        None => {
            if let Some((listeners, port)) = check_port(settings, found) {
                // Keep listening during the probe.
                check_firewall(port, &chosen, None, found).await;
                drop(listeners);
            }
        }
    }
    let is_hidden = match status {
        Some(status) => status.visibility == Visible::Nobody,
        None => settings.network.visibility == Visibility::Nobody,
    };
    check_visibility(settings, is_hidden, found);
    // Joining the beacon groups would show the network that torTalk runs here.
    if settings.network.beacons && !is_hidden && !chosen.is_empty() {
        report_multicast(&probe(chosen.clone(), Groups::PROTOCOL).await, found);
    }
    chosen
}

/// Returns the interfaces that Safety allows probing, since probes and group memberships are
/// visible on the network.
// req: TOR-10
fn probeable_interfaces(
    mut chosen: Vec<Interface>,
    settings: &Settings,
    safety: Option<&Safety>,
) -> Vec<Interface> {
    let is_on = safety.map_or(settings.server.safety_mode, |safety| safety.on || safety.switching);
    if is_on {
        let trusted = |name: &str| {
            let mut networks = safety.into_iter().flat_map(|safety| &safety.networks);
            networks.any(|network| network.trusted && network.interface == name)
        };
        chosen.retain(|interface| {
            interface.kind == InterfaceKind::Loopback || trusted(&interface.name)
        });
    }
    chosen
}

/// Binds the port as a node would. Returns the listeners and their port on success.
fn check_port(settings: &Settings, found: &mut Findings) -> Option<(Vec<TcpListener>, u16)> {
    let set = settings.network.tcp_port;
    let port = set.unwrap_or(DEFAULT_PORT);
    match (listen(port), set) {
        (Ok((listeners, port)), _) => {
            found.good(Check::Port, says!("port-free", port = port));
            return Some((listeners, port));
        }
        (Err(error), None) if error.kind() == ErrorKind::AddrInUse => {
            found.good(Check::Port, says!("port-in-use", port = port));
        }
        (Err(error), _) if error.kind() == ErrorKind::AddrInUse => {
            let by = holder::listener(port);
            let by = by.map_or_else(|| "another program".to_owned(), holder::process);
            found.wrong(Check::Port, says!("port-taken", port = port, by = by));
        }
        (Err(error), _) => {
            let said = says!("port-unusable", port = port, error = error.to_string());
            found.wrong(Check::Port, said);
        }
    }
    None
}

fn listen(port: u16) -> io::Result<(Vec<TcpListener>, u16)> {
    let v4 = TcpListener::bind((Ipv4Addr::UNSPECIFIED, port))?;
    let port = v4.local_addr()?.port();
    // On Windows an IPv6 socket does not cover IPv4.
    if cfg!(windows) {
        let v6 = TcpListener::bind((Ipv6Addr::UNSPECIFIED, port));
        return Ok(([v4].into_iter().chain(v6).collect(), port));
    }
    // Elsewhere it does, so bind it on its own.
    drop(v4);
    match TcpListener::bind((Ipv6Addr::UNSPECIFIED, port)) {
        Ok(both) => Ok((vec![both], port)),
        Err(error) if error.kind() == ErrorKind::AddrInUse => Err(error),
        // There is no IPv6.
        Err(_) => Ok((vec![TcpListener::bind((Ipv4Addr::UNSPECIFIED, port))?], port)),
    }
}

fn check_interfaces(choice: &InterfaceChoice, found: &mut Findings) -> Vec<Interface> {
    let all = match interfaces::all() {
        Ok(all) => all,
        Err(error) => {
            found.wrong(Check::Interfaces, says!("interfaces-unknown", error = error.to_string()));
            return Vec::new();
        }
    };
    let (chosen, others): (Vec<Interface>, Vec<Interface>) =
        all.into_iter().partition(|interface| choice.includes(interface));
    let names = |interfaces: &[Interface]| -> BTreeSet<String> {
        interfaces.iter().map(|interface| interface.name.clone()).collect()
    };
    let named = |names: &BTreeSet<String>| names.iter().cloned().collect::<Vec<_>>().join(", ");
    let here = names(&chosen);
    let used = |here| says!("interfaces-used", names = named(here));
    match choice {
        InterfaceChoice::Named(wanted) => {
            match wanted.iter().find(|name| !here.contains(name.as_str())) {
                Some(name) => {
                    found.wrong(Check::Interfaces, says!("interface-missing", name = &**name));
                }
                None => found.good(Check::Interfaces, used(&here)),
            }
        }
        InterfaceChoice::Usual => {
            let others = names(&others);
            if chosen.iter().any(|interface| interface.kind != InterfaceKind::Loopback) {
                found.good(Check::Interfaces, used(&here));
            } else if others.is_empty() {
                found.wrong(Check::Interfaces, says!("interfaces-none"));
            } else if let Some(modem) = others.iter().find(|name| name.starts_with("ppp")) {
                // It leads to relays, although no neighbour is looked for on it.
                found.good(Check::Interfaces, says!("interfaces-modem", name = &**modem));
            } else {
                found.wrong(Check::Interfaces, says!("interfaces-virtual", names = named(&others)));
            }
        }
    }
    chosen
}

/// Connects to the port at each local address. The connection never leaves the host, so a failure
/// is due to the local firewall. A firewall that allows all local traffic can be detected only from
/// its configuration.
async fn check_firewall(
    port: u16,
    chosen: &[Interface],
    node: Option<&NodeSnapshot>,
    found: &mut Findings,
) {
    let trying: Vec<_> = chosen
        .iter()
        .map(|interface| {
            let address = address_of(interface, port);
            (interface.clone(), tokio::spawn(connect(address)))
        })
        .collect();
    let mut failed: Option<(Interface, ErrorKind)> = None;
    for (interface, trying) in trying {
        let outcome = trying.await.unwrap_or(Ok(()));
        let Err(kind) = outcome else { continue };
        // An IPv6 address still in duplicate address detection.
        if kind == ErrorKind::AddrNotAvailable {
            continue;
        }
        // Prefer reporting an interface that peers use over loopback.
        if failed.as_ref().is_none_or(|(known, _)| known.kind == InterfaceKind::Loopback) {
            failed = Some((interface, kind));
        }
    }
    let diagnosis = node.and_then(|node| node.diagnosis.as_ref());
    match failed {
        None => match firewall::check(Path::new("/"), port, chosen, diagnosis) {
            Some(said) => found.note(Check::Firewall, said),
            None => {
                found.good(Check::Firewall, says!("firewall-lets"));
            }
        },
        Some((interface, kind)) => {
            let outcome = if kind == ErrorKind::TimedOut { "dropped" } else { "refused" };
            let said = says!(
                "firewall-blocks",
                address = interface.ip.to_string(),
                port = port,
                outcome = outcome
            );
            found.wrong(Check::Firewall, said);
        }
    }
}

fn address_of(interface: &Interface, port: u16) -> SocketAddr {
    match interface.ip {
        IpAddr::V4(ip) => SocketAddr::from((ip, port)),
        IpAddr::V6(ip) => {
            let scope = if ip.is_unicast_link_local() { interface.index } else { 0 };
            SocketAddr::V6(SocketAddrV6::new(ip, port, 0, scope))
        }
    }
}

fn check_visibility(settings: &Settings, is_hidden: bool, found: &mut Findings) {
    let network = &settings.network;
    if is_hidden {
        found.note(Check::Visibility, says!("hidden"));
    }
    if !network.beacons && !network.mdns {
        let said = says!("discovery-off");
        found.note(Check::Discovery, said);
    }
}

fn report_multicast(probed: &[Probed], found: &mut Findings) {
    let names: BTreeSet<&str> = probed.iter().map(|probed| &*probed.interface).collect();
    let mut back = true;
    for name in names {
        let here: Vec<&Probed> = probed.iter().filter(|probed| probed.interface == name).collect();
        let is_back = here.iter().any(|probed| probed.outcome == Outcome::Back);
        let Some(failed) = here.iter().find(|probed| probed.outcome != Outcome::Back) else {
            continue;
        };
        if is_back {
            found.note(Check::Multicast, partly_lost(failed));
        } else {
            back = false;
            found.wrong(Check::Multicast, lost(&format!("on {name}"), failed));
        }
    }
    if back {
        found.good(Check::Multicast, says!("multicast-works"));
    }
}

/// Describes a failed probe on an interface where discovery works from another address.
fn partly_lost(probed: &Probed) -> FindingText {
    let line = lost(&format!("from {}", probed.ip), probed).line;
    says!(
        "multicast-partial",
        error = line,
        interface = &*probed.interface,
        address = probed.ip.to_string()
    )
}

/// Describes a failed probe. `place` starts the message.
fn lost(place: &str, probed: &Probed) -> FindingText {
    let (port, interface) = (Groups::PROTOCOL.port, &*probed.interface);
    let cause = match probed.outcome {
        Outcome::Refused(ErrorKind::PermissionDenied) => {
            "cannot be sent: this computer's firewall blocks it"
        }
        Outcome::Refused(kind) => {
            return says!(
                "multicast-unsent",
                place = place,
                interface = interface,
                error = kind.to_string()
            );
        }
        Outcome::NoSocket(kind) => {
            return says!(
                "multicast-unheard",
                place = place,
                interface = interface,
                error = kind.to_string(),
                port = port
            );
        }
        Outcome::Lost | Outcome::Back => "is not received back: this computer's firewall drops it",
    };
    says!("multicast-blocked", place = place, cause = cause, interface = interface, port = port)
}

#[cfg(test)]
mod tests {
    use tortalk_node::control::protocol::NetworkLine;

    use super::*;

    #[test]
    fn one_failing_address_is_not_reported_as_a_failing_interface() {
        let probed = |ip: IpAddr, outcome| Probed { interface: "eth0".to_owned(), ip, outcome };
        let mut found = Findings::default();
        let tentative = Outcome::Refused(ErrorKind::AddrNotAvailable);
        let probes = [
            probed(Ipv4Addr::new(192, 0, 2, 1).into(), Outcome::Back),
            probed(Ipv6Addr::new(0xfe80, 0, 0, 0, 0, 0, 0, 1).into(), tentative),
        ];
        report_multicast(&probes, &mut found);
        let ids: Vec<_> = found.0.iter().map(|finding| finding.id).collect();
        assert_eq!(ids, ["multicast-partial", "multicast-works"]);
    }

    // req: TOR-10
    #[test]
    fn with_safety_on_untrusted_networks_are_not_probed() {
        let interface = |name: &str, kind| Interface {
            ip: IpAddr::V4(Ipv4Addr::LOCALHOST),
            name: name.to_owned(),
            index: 1,
            prefix_len: 8,
            kind,
        };
        let all = vec![
            interface("lo", InterfaceKind::Loopback),
            interface("home", InterfaceKind::Network),
            interface("cafe", InterfaceKind::Network),
        ];
        let looked_at = |on, safety: Option<&Safety>| {
            let text = format!("[server]\nsafety_mode = {on}\n");
            let settings = Settings::parse(&text).expect("a setting");
            let open = probeable_interfaces(all.clone(), &settings, safety);
            open.into_iter().map(|interface| interface.name).collect::<Vec<_>>()
        };
        assert_eq!(looked_at(false, None), ["lo", "home", "cafe"]);
        assert_eq!(looked_at(true, None), ["lo"]);
        let network = |name: &str, trusted| NetworkLine {
            interface: name.to_owned(),
            identity: String::new(),
            trusted,
        };
        let networks = vec![network("home", true), network("cafe", false)];
        let safety = |on, switching| Safety {
            on,
            switching,
            networks: networks.clone(),
            ..Safety::default()
        };
        assert_eq!(looked_at(true, Some(&safety(true, false))), ["lo", "home"]);
        assert_eq!(looked_at(true, Some(&safety(false, true))), ["lo", "home"]);
        assert_eq!(looked_at(true, Some(&safety(false, false))), ["lo", "home", "cafe"]);
    }
}
