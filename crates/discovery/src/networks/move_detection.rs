//! Detects when the host has moved to entirely different networks.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use super::Identity;

/// The observed network attachment of one interface.
#[derive(Debug, Clone, Default)]
pub(super) struct Attachment {
    pub(super) identity: Option<Identity>,
    /// The host's addresses on that network.
    pub(super) ips: BTreeSet<IpAddr>,
    /// The number of times the interface has gone down, if the OS counts it.
    pub(super) down_count: Option<u32>,
}

impl Attachment {
    /// Returns true if the interface appears to be on the same network. If the gateway is unknown
    /// or absent, that means it kept an address and did not go down.
    fn is_same_network(&self, now: &Self) -> bool {
        match (&self.identity, &now.identity) {
            (Some(Identity::Gateway(before)), Some(Identity::Gateway(now))) => before == now,
            (Some(before), Some(now)) if before == now => true,
            _ => self.down_count == now.down_count && !self.ips.is_disjoint(&now.ips),
        }
    }
}

/// The host's networks at the last scan, by interface index.
#[derive(Debug, Default)]
pub(super) struct MoveDetector(BTreeMap<u32, Attachment>);

impl MoveDetector {
    /// Records the current networks. Returns true if the host was on some networks before and has
    /// left all of them.
    // req: DSC-40
    pub(super) fn update(&mut self, mut now: BTreeMap<u32, Attachment>) -> bool {
        let mut stays = false;
        for (index, before) in &self.0 {
            let Some(now) = now.get_mut(index).filter(|now| before.is_same_network(now)) else {
                continue;
            };
            stays = true;
            // Keep the previous identity until a gateway is known.
            if !matches!(now.identity, Some(Identity::Gateway(_))) {
                now.identity.clone_from(&before.identity);
            }
        }
        !core::mem::replace(&mut self.0, now).is_empty() && !stays
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn attachment(gateway: Option<&str>, ip: &str, downs: u32) -> Attachment {
        let gateway = gateway.map(|text| Identity::Gateway(text.parse().expect("a network")));
        let ips = [ip.parse().expect("an address")].into();
        Attachment { identity: gateway, ips, down_count: Some(downs) }
    }

    const HOME: Option<&str> = Some("wlan0 02:00:00:00:00:01");
    const SQUARE: Option<&str> = Some("wlan0 02:00:00:00:00:02");

    // req: DSC-40
    #[test]
    fn a_move_is_when_no_network_is_left_that_was_there() {
        let mut moves = MoveDetector::default();
        let mut see = |places: &[(u32, Attachment)]| moves.update(places.iter().cloned().collect());
        let home = attachment(HOME, "192.168.1.20", 0);
        assert!(!see(&[]) && !see(&[(3, home.clone())]), "the first network is no other one");
        assert!(!see(&[(3, home.clone())]));
        assert!(!see(&[(3, home.clone()), (4, attachment(None, "10.0.0.7", 0))]), "one more");
        assert!(!see(&[(4, attachment(None, "10.0.0.7", 0))]), "the cable stays");
        assert!(see(&[]), "nothing is left");
        assert!(!see(&[(3, home.clone())]), "nobody was told anything in between");
        assert!(see(&[(3, attachment(SQUARE, "192.168.1.20", 0))]), "the same address elsewhere");
    }

    // req: DSC-40
    #[test]
    fn a_gateway_that_is_not_known_for_a_moment_is_no_move() {
        let mut moves = MoveDetector::default();
        let mut see = |place: Attachment| moves.update([(3, place)].into());
        assert!(!see(attachment(None, "192.168.1.20", 0)));
        assert!(!see(attachment(HOME, "192.168.1.20", 0)), "now it is known");
        assert!(!see(attachment(None, "192.168.1.20", 0)), "and now it is not");
        assert!(!see(attachment(HOME, "192.168.1.21", 0)), "another address of the same network");
        assert!(!see(attachment(None, "192.168.1.21", 0)));
        assert!(see(attachment(SQUARE, "192.168.1.21", 0)), "it was another one meanwhile");
        assert!(see(attachment(None, "192.168.1.21", 1)), "it was cut off, and may be elsewhere");
        assert!(see(attachment(None, "192.168.7.1", 1)), "another address, and nobody says where");
    }
}
