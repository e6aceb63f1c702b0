//! Checks how far nearby peers get: discovered, dialled, linked.
//!
//! One host cannot always tell where packets are lost. docs/reference/doctor.md gives the
//! evidence for each message. If two causes look the same from here, the message names both.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, SocketAddr};

use tortalk_node::Settings;
use tortalk_node::control::protocol::{Diagnosis, DialOutcome, LinkLine, NeighbourLine, Visible};
use tortalk_node::discovery::interfaces::{Interface, InterfaceKind, is_on_link};

use super::node::NodeSnapshot;
use super::reach::{Reachability, reach};
use super::{Check, Findings, says};

/// A peer seen within this time is present. It is a little over two beacon intervals of at most 36
/// s.
const RECENTLY_SEEN_MS: u64 = 80_000;
/// A peer that has been linked this long must have sent a beacon.
const BEACON_BY_NOW_MS: u64 = 40_000;
/// Maximum neighbours to probe.
const TRIED_MAX: usize = 8;
/// Maximum addresses per message.
const SHOWN_MAX: usize = 3;

pub(super) async fn check(
    settings: &Settings,
    node: &NodeSnapshot,
    chosen: &[Interface],
    found: &mut Findings,
) {
    let Some(diagnosis) = &node.diagnosis else { return };
    if node.status.visibility == Visible::Nobody {
        return;
    }
    let around = NeighbourCheck { diagnosis, chosen };
    let unreached = around.unreached();
    let trying: Vec<_> = unreached
        .iter()
        .take(TRIED_MAX)
        .map(|neighbour| tokio::spawn(try_all(neighbour.addresses.clone())))
        .collect();
    let mut tried = Vec::new();
    for trying in trying {
        tried.extend(trying.await);
    }
    let said = around.report_unreachable(tried, found);
    let said = settings.network.beacons && around.report_missing_beacons(found) || said;
    // An earlier finding already explains why no peer is present.
    let is_explained = found.has_problem(Check::Multicast)
        || found.has_problem(Check::Interfaces)
        || found.has(Check::Safety);
    if !said && !is_explained {
        around.report_summary(settings, found);
    }
}

/// A peer that is discovered but not linked.
struct UnlinkedPeer {
    /// Its announced addresses, IPv4 first.
    addresses: Vec<SocketAddr>,
}

/// The result of probing such a peer.
struct ProbeResult {
    address: SocketAddr,
    reach: Reachability,
}

/// Probes all addresses and returns the best result.
async fn try_all(addresses: Vec<SocketAddr>) -> Option<ProbeResult> {
    let trying: Vec<_> =
        addresses.into_iter().map(|address| (address, tokio::spawn(reach(address)))).collect();
    let mut best: Option<ProbeResult> = None;
    for (address, trying) in trying {
        let Ok(reach) = trying.await else { continue };
        if best.as_ref().is_none_or(|best| best.reach < reach) {
            best = Some(ProbeResult { address, reach });
        }
    }
    best
}

struct NeighbourCheck<'a> {
    diagnosis: &'a Diagnosis,
    chosen: &'a [Interface],
}

impl NeighbourCheck<'_> {
    /// Returns the recently seen peers whose dials all failed.
    fn unreached(&self) -> Vec<UnlinkedPeer> {
        let outcomes: BTreeMap<&str, DialOutcome> =
            self.diagnosis.dials.iter().map(|dial| (&*dial.address, dial.outcome)).collect();
        let is_unreached = |neighbour: &&NeighbourLine| {
            let outcomes: Vec<DialOutcome> = neighbour
                .addresses
                .iter()
                .filter_map(|address| outcomes.get(address.as_str()).copied())
                .collect();
            let answered = |outcome| matches!(outcome, DialOutcome::Linked | DialOutcome::Answered);
            !neighbour.linked
                && neighbour.heard_ms_ago <= RECENTLY_SEEN_MS
                && !outcomes.is_empty()
                && !outcomes.into_iter().any(answered)
        };
        // A peer that restarts is listed once more, with the addresses of its earlier run.
        let linked = self.diagnosis.neighbours.iter().filter(|neighbour| neighbour.linked);
        let mut known: BTreeSet<&String> = linked.flat_map(|peer| &peer.addresses).collect();
        let neighbours = self.diagnosis.neighbours.iter().filter(is_unreached).filter(|peer| {
            let is_new = peer.addresses.iter().all(|address| !known.contains(address));
            known.extend(&peer.addresses);
            is_new
        });
        let addresses = neighbours.map(|neighbour| {
            let mut addresses: Vec<SocketAddr> =
                neighbour.addresses.iter().filter_map(|address| address.parse().ok()).collect();
            // Probe unauthenticated peers only at on-link addresses.
            addresses.retain(|address| is_on_link(address, self.chosen));
            addresses.sort();
            UnlinkedPeer { addresses }
        });
        addresses.filter(|unreached| !unreached.addresses.is_empty()).collect()
    }

    /// Reports the unreachable peers. Returns true if there was anything to report.
    fn report_unreachable(&self, tried: Vec<Option<ProbeResult>>, found: &mut Findings) -> bool {
        let tried: Vec<ProbeResult> = tried.into_iter().flatten().collect();
        let mut silent: BTreeMap<String, Vec<SocketAddr>> = BTreeMap::new();
        for ProbeResult { address, reach } in &tried {
            let (ip, port) = (address.ip().to_string(), address.port());
            let interface = self.interface_of(address);
            match reach {
                Reachability::Connected => {}
                Reachability::Refused => {
                    let said = says!("neighbour-refuses", address = ip, port = port);
                    found.note(Check::Neighbours, said);
                }
                Reachability::Forbidden => {
                    found.wrong(Check::Firewall, says!("firewall-keeps-in", address = ip));
                }
                Reachability::PortFiltered => {
                    let said = says!("neighbour-blocked", address = ip, port = port);
                    // Dials to other peers work, so the firewall is on that peer.
                    if self.is_dialled_from_here(&interface) {
                        found.note(Check::Neighbours, said);
                    } else {
                        found.wrong(Check::Neighbours, said);
                    }
                }
                Reachability::Silent => silent.entry(interface).or_default().push(*address),
            }
        }
        for (interface, addresses) in silent {
            let shown = format_addresses(&addresses);
            let other = |tried: &ProbeResult| {
                tried.reach > Reachability::Forbidden
                    && self.interface_of(&tried.address) == interface
            };
            if self.has_link(&interface) || tried.iter().any(other) {
                found.note(Check::Neighbours, says!("neighbours-silent", addresses = shown));
            } else {
                let said = says!("neighbours-apart", addresses = shown, interface = interface);
                found.wrong(Check::Neighbours, said);
            }
        }
        tried.iter().any(|tried| tried.reach != Reachability::Connected)
    }

    /// Reports links on interfaces that have received no beacon at all. Returns true if there are
    /// any.
    fn report_missing_beacons(&self, found: &mut Findings) -> bool {
        let mut said = false;
        for link in &self.diagnosis.links {
            let Some(interface) = self.lan_of(link) else { continue };
            let beacons = self.diagnosis.beacons.iter().filter(|b| b.interface == interface);
            let (sent, heard) = beacons.fold((0, 0), |(s, h), b| (s + b.sent, h + b.heard));
            if sent == 0 || heard > 0 || self.diagnosis.crowded || link.up_ms < BEACON_BY_NOW_MS {
                continue;
            }
            let ip = link.address.parse::<SocketAddr>().map(|address| address.ip().to_string());
            let ip = ip.unwrap_or_else(|_| link.address.clone());
            let line = says!("multicast-lost", address = ip, interface = interface);
            found.wrong(Check::Multicast, line);
            said = true;
        }
        said
    }

    fn report_summary(&self, settings: &Settings, found: &mut Findings) {
        let heard = |n: &&NeighbourLine| n.heard_ms_ago <= RECENTLY_SEEN_MS;
        let heard = self.diagnosis.neighbours.iter().filter(heard);
        let heard = count_devices(heard.map(|peer| &peer.addresses[..]));
        let links = self.diagnosis.links.len();
        let dialled = self.diagnosis.links.iter().filter(|link| link.dialled).count();
        let is_loopback = |interface: &Interface| interface.kind == InterfaceKind::Loopback;
        if heard == 0 && links == 0 && self.chosen.iter().all(is_loopback) {
            found.note(Check::Neighbours, says!("neighbours-loopback"));
        } else if heard == 0 && links == 0 && settings.network.beacons {
            found.note(Check::Neighbours, says!("neighbours-none"));
        } else {
            let said = says!("neighbours-here", heard = heard, linked = links, dialled = dialled);
            found.good(Check::Neighbours, said);
        }
    }

    /// Returns the interface on which an address is on-link.
    fn interface_of(&self, address: &SocketAddr) -> String {
        let is_here = |interface: &&Interface| match address {
            SocketAddr::V6(v6) if v6.ip().is_unicast_link_local() => {
                interface.index == v6.scope_id()
            }
            address => interface.contains(address.ip()),
        };
        let here = self.chosen.iter().find(is_here);
        here.map_or_else(|| "this network".to_owned(), |interface| interface.name.clone())
    }

    fn has_link(&self, interface: &str) -> bool {
        self.diagnosis.links.iter().any(|link| self.lan_of(link).as_deref() == Some(interface))
    }

    fn is_dialled_from_here(&self, interface: &str) -> bool {
        let mut links = self.diagnosis.links.iter().filter(|link| link.dialled);
        links.any(|link| self.lan_of(link).as_deref() == Some(interface))
    }

    /// Returns the interface of a link to another host on the same network.
    fn lan_of(&self, link: &LinkLine) -> Option<String> {
        let address: SocketAddr = link.address.parse().ok()?;
        if address.ip().is_loopback() || !is_on_link(&address, self.chosen) {
            return None;
        }
        let own = |interface: &Interface| interface.ip == address.ip();
        let name = self.interface_of(&address);
        let loopback = |interface: &Interface| {
            interface.name == name && interface.kind == InterfaceKind::Loopback
        };
        if self.chosen.iter().any(own) || self.chosen.iter().any(loopback) {
            return None;
        }
        Some(name)
    }
}

fn format_addresses(addresses: &[SocketAddr]) -> String {
    let ips: BTreeSet<IpAddr> = addresses.iter().map(SocketAddr::ip).collect();
    let ips: Vec<String> = ips.iter().map(IpAddr::to_string).collect();
    let (first, rest) = ips.split_at(ips.len().min(SHOWN_MAX));
    let first = first.join(", ");
    if rest.is_empty() { first } else { format!("{first} and {} more", rest.len()) }
}

/// Counts peers by their addresses, because one that restarts is listed once more.
fn count_devices<'a>(peers: impl Iterator<Item = &'a [String]>) -> usize {
    let mut known = BTreeSet::new();
    let is_new = |addresses: &&'a [String]| {
        let is_new = addresses.iter().all(|address| !known.contains(address));
        known.extend(*addresses);
        is_new
    };
    peers.filter(is_new).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_restarted_peer_is_counted_once() {
        let peers = ["192.0.2.1:1", "192.0.2.1:2", "192.0.2.1:1"].map(|at| [at.to_owned()]);
        assert_eq!(count_devices(peers.iter().map(|addresses| &addresses[..])), 2);
    }

    #[test]
    fn an_address_is_listed_once() {
        let addresses = ["192.0.2.1:1", "192.0.2.2:1", "192.0.2.1:2", "192.0.2.1:1"];
        let addresses = addresses.map(|address| address.parse().expect("an address"));
        assert_eq!(format_addresses(&addresses), "192.0.2.1, 192.0.2.2");
    }
}
