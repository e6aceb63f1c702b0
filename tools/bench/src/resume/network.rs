//! Two hosts with a common network, and a separate one from each to the relay.

use super::super::Problem;
use super::super::hosts::{Bridge, Host};
use super::super::system::{port_name, rate_limit, shell};
use super::Leg;

/// The rate of every leg.
pub(super) const MBIT: u64 = 40;
/// The address of the relays, which run in this program's own namespace.
pub(super) const RELAY_IP: &str = "10.77.0.9";
/// Ethernet, IPv4 and TCP with timestamps.
const HEADER_BYTES: u64 = 14 + 20 + 32;

#[derive(Clone, Copy)]
pub(super) enum Side {
    Sender,
    Recipient,
}

pub(super) struct Network {
    hosts: [Host; 2],
    /// The bridges' ends of each host's cables.
    lan_ports: [String; 2],
    relay_ports: [String; 2],
    pub(super) is_lan_up: bool,
}

/// The payload that each leg has carried, in the order of [`Leg`].
#[derive(Clone, Copy)]
pub(super) struct Counters([u64; 3]);

impl Counters {
    pub(super) const fn since(self, before: Self, leg: Leg) -> u64 {
        self.0[leg as usize].saturating_sub(before.0[leg as usize])
    }

    /// Returns what has reached the recipient on any route.
    pub(super) const fn received_since(self, before: Self) -> u64 {
        self.since(before, Leg::Link) + self.since(before, Leg::Download)
    }
}

impl Network {
    pub(super) fn new(number: u8) -> Result<Self, Problem> {
        let first = 3 * number + 1;
        let (lan, mut hosts) = (Bridge::new(first)?, [Host::new()?, Host::new()?]);
        for (host, at) in hosts.iter_mut().zip(1..) {
            // All headers then have the same size.
            host.shell(
                "f=/proc/sys/net/ipv6/conf/default/disable_ipv6; [ ! -e $f ] || echo 1 >$f",
            )?;
            host.join(&lan, at)?;
            let uplink = Bridge::new(first + at)?;
            host.join(&uplink, 1)?;
            shell(&format!("ip addr add {}/24 dev br{}", uplink.address(254), first + at))?;
            host.route(RELAY_IP, &uplink.address(254))?;
        }
        let lan_ports = [1, 2].map(|at| port_name(first, at));
        let relay_ports = [1, 2].map(|at| port_name(first + at, 1));
        shell(&rate_limit(&lan_ports[1], MBIT)?)?;
        shell(&rate_limit(&relay_ports[1], MBIT)?)?;
        hosts[0].shell(&rate_limit("lan1", MBIT)?)?;
        Ok(Self { hosts, lan_ports, relay_ports, is_lan_up: true })
    }

    pub(super) fn wrapper(&self, side: Side) -> Vec<String> {
        self.hosts[side as usize].wrapper()
    }

    /// Switches the common network on or off, as the power of its switch would.
    pub(super) fn set_lan(&mut self, is_up: bool) -> Result<(), Problem> {
        self.is_lan_up = is_up;
        self.lan_ports.iter().try_for_each(|port| set_port(port, is_up))
    }

    /// Plugs one host's cables in or out.
    pub(super) fn set_cables(&self, side: Side, is_in: bool) -> Result<(), Problem> {
        set_port(&self.lan_ports[side as usize], is_in && self.is_lan_up)?;
        set_port(&self.relay_ports[side as usize], is_in)
    }

    /// Reads the interface counters without starting a process, because they are polled.
    pub(super) fn counters(&self) -> Result<Counters, Problem> {
        let table = std::fs::read_to_string("/proc/net/dev");
        let table = table.map_err(|error| format!("/proc/net/dev: {error}"))?;
        let payload = |port: &str| payload(&table, port).ok_or_else(|| format!("{port} is gone"));
        let (_, link) = payload(&self.lan_ports[1])?;
        let (upload, _) = payload(&self.relay_ports[0])?;
        let (_, download) = payload(&self.relay_ports[1])?;
        Ok(Counters([link, upload, download]))
    }
}

fn set_port(port: &str, is_up: bool) -> Result<(), Problem> {
    shell(&format!("ip link set {port} {}", if is_up { "up" } else { "down" })).map(|_| ())
}

/// Returns the bytes without headers that an interface has received and sent.
fn payload(table: &str, interface: &str) -> Option<(u64, u64)> {
    let row = table.lines().find_map(|line| line.trim().strip_prefix(interface)?.strip_prefix(':'));
    let columns: Vec<u64> = row?.split_whitespace().map_while(|text| text.parse().ok()).collect();
    let at = |bytes: usize| {
        Some(columns.get(bytes)?.saturating_sub(HEADER_BYTES * columns.get(bytes + 1)?))
    };
    at(0).zip(at(8))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_are_subtracted_in_both_directions() {
        let table = "br1p12: 9 9 0 0 0 0 0 0 9 9 0 0 0 0 0 0\n \
                     br1p1:  166 1 0 0 0 0 0 0  3028 2 0 0 0 0 0 0\n";
        assert_eq!(payload(table, "br1p1"), Some((100, 2896)));
        assert_eq!(payload(table, "br1p2"), None);
    }
}
