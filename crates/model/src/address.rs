//! Tells addresses on the public internet from those that a stranger must not make us dial.

use core::net::{IpAddr, Ipv4Addr};

/// Special-purpose IPv4 networks, with the lengths of their prefixes.
const NOT_PUBLIC_V4: [([u8; 4], u32); 13] = [
    ([0, 0, 0, 0], 8),
    ([10, 0, 0, 0], 8),
    ([100, 64, 0, 0], 10),
    ([127, 0, 0, 0], 8),
    ([169, 254, 0, 0], 16),
    ([172, 16, 0, 0], 12),
    ([192, 0, 0, 0], 24),
    ([192, 0, 2, 0], 24),
    ([192, 168, 0, 0], 16),
    ([198, 18, 0, 0], 15),
    ([198, 51, 100, 0], 24),
    ([203, 0, 113, 0], 24),
    ([224, 0, 0, 0], 3),
];

/// Returns true for a global unicast address outside the special-purpose networks.
// req: PSH-03, ERD-22
pub fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(v4) => NOT_PUBLIC_V4
            .iter()
            .all(|(network, len)| (v4.to_bits() ^ u32::from_be_bytes(*network)) >> (32 - len) != 0),
        IpAddr::V6(v6) => match v6.segments() {
            // NAT64, on a host without IPv4.
            [0x64, 0xff9b, 0, 0, 0, 0, ..] => {
                is_public(Ipv4Addr::from_bits(v6.to_bits() as u32).into())
            }
            [0x2001, 0..0x200 | 0xdb8, ..] | [0x2002, ..] => false,
            [first, ..] => (0x2000..0x4000).contains(&first),
        },
    }
}
