//! The signals with which two contacts agree on a link through their NATs (spec/nat.md).

use core::fmt;
use core::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use zeroize::Zeroizing;

use crate::SessionId;
use crate::limits::nat::PORT_MIN;

/// The IPv4 networks that are not routed on the internet (RFC 6890), with their prefix lengths.
const RESERVED_V4: [(Ipv4Addr, u32); 14] = [
    (Ipv4Addr::new(0, 0, 0, 0), 8),
    (Ipv4Addr::new(10, 0, 0, 0), 8),
    (Ipv4Addr::new(100, 64, 0, 0), 10),
    (Ipv4Addr::new(127, 0, 0, 0), 8),
    (Ipv4Addr::new(169, 254, 0, 0), 16),
    (Ipv4Addr::new(172, 16, 0, 0), 12),
    (Ipv4Addr::new(192, 0, 0, 0), 24),
    (Ipv4Addr::new(192, 0, 2, 0), 24),
    (Ipv4Addr::new(192, 88, 99, 0), 24),
    (Ipv4Addr::new(192, 168, 0, 0), 16),
    (Ipv4Addr::new(198, 18, 0, 0), 15),
    (Ipv4Addr::new(198, 51, 100, 0), 24),
    (Ipv4Addr::new(203, 0, 113, 0), 24),
    (Ipv4Addr::new(224, 0, 0, 0), 3),
];
const GLOBAL_UNICAST: (Ipv6Addr, u32) = (Ipv6Addr::new(0x2000, 0, 0, 0, 0, 0, 0, 0), 3);
/// The exceptions within [`GLOBAL_UNICAST`]. Teredo and 6to4 can embed a private IPv4 address.
const RESERVED_V6: [(Ipv6Addr, u32); 4] = [
    (Ipv6Addr::new(0x2001, 0, 0, 0, 0, 0, 0, 0), 23),
    (Ipv6Addr::new(0x2001, 0xdb8, 0, 0, 0, 0, 0, 0), 32),
    (Ipv6Addr::new(0x2002, 0, 0, 0, 0, 0, 0, 0), 16),
    (Ipv6Addr::new(0x3fff, 0, 0, 0, 0, 0, 0, 0), 20),
];

/// One step of an attempt.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Signal {
    /// The attempt.
    pub session: SessionId,
    /// The step.
    pub kind: SignalKind,
}

impl Signal {
    /// Creates a signal.
    pub const fn new(session: SessionId, kind: SignalKind) -> Self {
        Self { session, kind }
    }
}

/// The steps of an attempt, in order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SignalKind {
    /// The offerer has consented and asks for a link.
    Request,
    /// The answerer has consented too.
    Ready,
    /// The offerer's endpoint.
    Offer(Box<Endpoint>),
    /// The answerer's endpoint.
    Answer(Box<Endpoint>),
}

/// The addresses and credentials of one side of an attempt. `Debug` prints neither.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Endpoint {
    /// This side's share of the keys that authenticate probes.
    pub secret: Zeroizing<[u8; 32]>,
    /// The hash of its QUIC certificate.
    pub certificate_hash: [u8; 32],
    /// Its NAT, for display only.
    pub nat: NatKind,
    /// At most four addresses at which it may be reachable. Not validated.
    pub candidates: Vec<SocketAddr>,
}

impl Endpoint {
    /// Creates an endpoint.
    pub fn new(
        secret: [u8; 32],
        certificate_hash: [u8; 32],
        nat: NatKind,
        candidates: Vec<SocketAddr>,
    ) -> Self {
        Self { secret: Zeroizing::new(secret), certificate_hash, nat, candidates }
    }
}

impl fmt::Debug for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Endpoint({:?}, {} candidates)", self.nat, self.candidates.len())
    }
}

/// The IPv4 mapping behaviour that STUN has shown (RFC 4787, section 4.1).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NatKind(pub u8);

impl NatKind {
    /// There is a NAT, but a single STUN response cannot show its behaviour.
    pub const UNKNOWN: Self = Self(0);
    /// The host has a public address.
    pub const NONE: Self = Self(1);
    /// The mapping is the same for each STUN server.
    pub const CONE: Self = Self(2);
    /// The mapping depends on the destination.
    pub const SYMMETRIC: Self = Self(3);
    /// No STUN server responded.
    pub const NO_RESPONSE: Self = Self(4);
    /// The node knows no STUN server on the internet.
    pub const NO_SERVER: Self = Self(5);
}

/// Returns true if a node may offer or probe this address.
// req: NAT-12
pub fn is_public(address: &SocketAddr) -> bool {
    let is_routed = match address.ip() {
        IpAddr::V4(ip) => !RESERVED_V4
            .iter()
            .any(|(network, bits)| (ip.to_bits() ^ network.to_bits()).leading_zeros() >= *bits),
        IpAddr::V6(ip) => {
            let is_in = |(network, bits): &(Ipv6Addr, u32)| {
                (ip.to_bits() ^ network.to_bits()).leading_zeros() >= *bits
            };
            is_in(&GLOBAL_UNICAST) && !RESERVED_V6.iter().any(is_in)
        }
    };
    is_routed && address.port() >= PORT_MIN
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: NAT-12
    #[test]
    fn only_routed_addresses_with_unprivileged_ports_are_public() {
        let check = |list: &str, expected| {
            for text in list.split_whitespace() {
                assert_eq!(is_public(&text.parse().unwrap()), expected, "{text}");
            }
        };
        check(
            "1.0.0.0:1024 9.255.255.255:65535 11.0.0.0:2000 100.63.255.255:2000 100.128.0.0:2000
             172.15.255.255:2000 172.32.0.0:2000 198.20.0.0:2000 223.255.255.255:2000
             [2001:200::]:2000 [2a00::1]:2000 [2003::]:2000",
            true,
        );
        check(
            "11.0.0.1:1023 11.0.0.1:0 0.0.0.0:2000 10.255.255.255:2000 100.64.0.0:2000
             100.127.255.255:2000 127.0.0.1:2000 169.254.169.254:2000 172.31.255.255:2000
             192.0.0.8:2000 192.0.2.1:2000 192.168.1.1:2000 198.19.0.1:2000 224.0.0.251:5353
             240.0.0.1:2000 255.255.255.255:2000 [::]:2000 [::1]:2000 [::ffff:10.0.0.1]:2000
             [::ffff:11.0.0.1]:2000 [64:ff9b::a00:1]:2000 [2001::1]:2000 [2001:db8::1]:2000
             [2002:a00:1::]:2000 [fd00::1]:2000 [fe80::1]:2000 [ff02::1]:2000 [2a00::1]:53",
            false,
        );
    }
}
