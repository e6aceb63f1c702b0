//! Classifies connections by origin, for applying limits.

use std::net::{IpAddr, Ipv6Addr};

use tortalk_model::limits::relay::ONION_LEAVES;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::onion_part;

/// The unit to which per-client limits apply.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Origin {
    /// One address.
    Address(Source),
    /// An address shared by many users. Per-address limits do not apply.
    Shared,
    /// One circuit of the relay's own onion service.
    Circuit(Source),
}

/// An IPv4 address, an IPv6 /64 network (since one household has a whole one) or a circuit. The
/// [`Origin`] tells which.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Source([u8; 8]);

impl From<IpAddr> for Source {
    fn from(address: IpAddr) -> Self {
        match address.to_canonical() {
            IpAddr::V4(v4) => {
                let mut bytes = [0; 8];
                bytes[4..].copy_from_slice(&v4.octets());
                Self(bytes)
            }
            IpAddr::V6(v6) => Self(*v6.octets().first_chunk().expect("8 bytes of 16")),
        }
    }
}

/// A connection to the onion listener did not start with Tor's PROXY header.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("invalid PROXY header: expected a Tor circuit id")]
pub struct NoCircuit;

impl Origin {
    /// Classifies an address. `shared` lists the addresses shared by many users.
    pub fn of_address(address: IpAddr, shared: &[IpAddr]) -> Self {
        if shared.contains(&address.to_canonical()) {
            return Self::Shared;
        }
        Self::Address(address.into())
    }

    /// Parses the circuit from the PROXY protocol v1 header that Tor sends before any client data:
    /// `PROXY TCP6 fc00:dead:beef:4dad::0:17 ::1 23 8443`, followed by CRLF.
    ///
    /// # Errors
    ///
    /// [`NoCircuit`] for anything else.
    pub fn from_line(line: &[u8]) -> Result<Self, NoCircuit> {
        let text = line.strip_suffix(b"\r\n").and_then(|line| std::str::from_utf8(line).ok());
        let mut words = text.ok_or(NoCircuit)?.split(' ');
        let mut word = || words.next().ok_or(NoCircuit);
        // req: RLY-74
        if (word()?, word()?) != ("PROXY", "TCP6") {
            return Err(NoCircuit);
        }
        let from: Ipv6Addr = word()?.parse().map_err(|_| NoCircuit)?;
        let _to: Ipv6Addr = word()?.parse().map_err(|_| NoCircuit)?;
        let ports = [word()?, word()?];
        // req: RLY-74
        if !ports.into_iter().all(is_port) || words.next().is_some() {
            return Err(NoCircuit);
        }
        // All circuits are in one /64 network, so the lower 64 bits identify them.
        // req: RLY-72
        Ok(Self::Circuit(Source(*from.octets().last_chunk().expect("8 bytes of 16"))))
    }
}

/// True for a port in canonical form, without a sign or leading zero.
fn is_port(text: &str) -> bool {
    text.parse::<u16>().is_ok_and(|port| port.to_string() == text)
}

/// Returns the part of a global limit that all clients of the onion service may use together.
// req: RLY-73
pub const fn onion_share(all: u64) -> u64 {
    all - all / ONION_LEAVES as u64
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn line(id: u32, port: u16) -> String {
        // As Tor formats it, in connection_edge.c.
        let (high, low) = (id >> 16, id & 0xffff);
        format!("PROXY TCP6 fc00:dead:beef:4dad::{high:x}:{low:x} ::1 {low} {port}\r\n")
    }

    // req: RLY-58
    #[test]
    fn an_ipv6_network_is_one_source() {
        let of = |text: &str| Source::from(text.parse::<IpAddr>().expect("an address"));
        assert_eq!(of("2001:db8:1:2::1"), of("2001:db8:1:2:ffff::9"));
        assert_ne!(of("2001:db8:1:2::1"), of("2001:db8:1:3::1"));
        assert_eq!(of("::ffff:192.0.2.1"), of("192.0.2.1"));
    }

    // req: RLY-74
    #[test]
    fn only_a_valid_proxy_header_names_a_circuit() {
        let good = "PROXY TCP6 fc00:dead:beef:4dad::0:17 ::1 23 8443\r\n";
        assert!(matches!(Origin::from_line(good.as_bytes()), Ok(Origin::Circuit(_))));
        for bad in [
            "",
            "\r\n",
            "PRI * HTTP/2.0\r\n",
            "PROXY UNKNOWN\r\n",
            "PROXY TCP4 192.0.2.1 127.0.0.1 23 8443\r\n",
            "PROXY TCP6 192.0.2.1 ::1 23 8443\r\n",
            "PROXY TCP6 fc00:dead:beef:4dad::0:17 ::1 23 8443\n",
            "PROXY TCP6 fc00:dead:beef:4dad::0:17 ::1 23 8443",
            "PROXY TCP6 fc00:dead:beef:4dad::0:17 ::1 23\r\n",
            "PROXY TCP6 fc00:dead:beef:4dad::0:17 ::1 23 8443 1\r\n",
            "PROXY TCP6 fc00:dead:beef:4dad::0:17  ::1 23 8443\r\n",
            "PROXY TCP6 fc00:dead:beef:4dad::0:17 ::1 +23 8443\r\n",
            "PROXY TCP6 fc00:dead:beef:4dad::0:17 ::1 023 8443\r\n",
            "PROXY TCP6 fc00:dead:beef:4dad::0:17 ::1 23 65536\r\n",
            "proxy TCP6 fc00:dead:beef:4dad::0:17 ::1 23 8443\r\n",
        ] {
            assert_eq!(Origin::from_line(bad.as_bytes()), Err(NoCircuit), "{bad:?}");
        }
    }

    proptest! {
        // req: RLY-72
        #[test]
        fn circuits_are_distinguished_by_id_and_not_by_port(
            a in any::<u32>(), b in any::<u32>(), port in any::<u16>()
        ) {
            let of = |id, port| Origin::from_line(line(id, port).as_bytes()).expect("Tor's line");
            prop_assert_eq!(of(a, port), of(a, 1));
            prop_assert_eq!(of(a, port) == of(b, port), a == b);
        }

        #[test]
        fn any_bytes_are_a_circuit_or_none(
            id in any::<u32>(), port in any::<u16>(), at in 0_usize..60, byte in any::<u8>()
        ) {
            let mut bytes = line(id, port).into_bytes();
            let at = at % bytes.len();
            bytes[at] = byte;
            let _either = Origin::from_line(&bytes);
            prop_assert_eq!(Origin::from_line(&bytes[..at]), Err(NoCircuit));
        }
    }
}
