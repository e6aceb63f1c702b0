//! Networks that the user trusts while Safety is on.

use std::fmt;
use std::str::FromStr;

use crate::Hint;
use crate::values::interface;

/// The length of link-layer addresses: 6 bytes on Ethernet and Wi-Fi, up to 20 elsewhere.
const LINK_ADDRESS_BYTES: std::ops::RangeInclusive<usize> = 6..=20;

/// The link-layer address of a device, such as `00:11:22:33:44:55`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct LinkAddress(Vec<u8>);

impl LinkAddress {
    /// Returns `None` if the address is too short, too long or all zeros.
    pub fn new(bytes: &[u8]) -> Option<Self> {
        let is_one = LINK_ADDRESS_BYTES.contains(&bytes.len()) && bytes.iter().any(|&b| b != 0);
        is_one.then(|| Self(bytes.to_vec()))
    }
}

impl fmt::Display for LinkAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, byte) in self.0.iter().enumerate() {
            write!(f, "{}{byte:02x}", if i == 0 { "" } else { ":" })?;
        }
        Ok(())
    }
}

/// A network, identified by its interface and gateway.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct TrustedNetwork {
    /// The system's name for the interface.
    pub interface: String,
    /// The gateway's link-layer address.
    pub gateway: LinkAddress,
}

/// The text is not a valid network.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("expected an interface and its router's MAC address, such as wlan0 00:11:22:33:44:55")]
pub struct TrustedNetworkError;

impl FromStr for TrustedNetwork {
    type Err = TrustedNetworkError;

    fn from_str(text: &str) -> Result<Self, TrustedNetworkError> {
        // Interface names may contain spaces.
        let (name, address) = text.rsplit_once(' ').ok_or(TrustedNetworkError)?;
        let byte = |pair: &str| {
            let is_hex = pair.len() == 2 && pair.bytes().all(|digit| digit.is_ascii_hexdigit());
            is_hex.then(|| u8::from_str_radix(pair, 16).ok()).flatten()
        };
        let bytes: Option<Vec<u8>> = address.split(':').map(byte).collect();
        let gateway =
            bytes.and_then(|bytes| LinkAddress::new(&bytes)).ok_or(TrustedNetworkError)?;
        let interface = interface(name.trim_end()).or(Err(TrustedNetworkError))?;
        Ok(Self { interface, gateway })
    }
}

impl fmt::Display for TrustedNetwork {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.interface, self.gateway)
    }
}

/// Parses one entry of the list.
pub(crate) fn trusted(text: &str) -> Result<TrustedNetwork, Hint> {
    text.parse().or_else(|_| {
        // Accept the Windows notation with hyphens.
        let (name, address) = text.rsplit_once(' ').ok_or(Hint::None)?;
        format!("{name} {}", address.replace('-', ":")).parse().or(Err(Hint::None))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn networks_are_read_as_they_are_written() {
        for (text, shown) in [
            ("wlan0 00:11:22:33:44:55", "wlan0 00:11:22:33:44:55"),
            ("Ethernet 2 AA:bb:22:33:44:0F", "Ethernet 2 aa:bb:22:33:44:0f"),
            ("ib0 00:11:22:33:44:55:66:77", "ib0 00:11:22:33:44:55:66:77"),
        ] {
            assert_eq!(text.parse::<TrustedNetwork>().unwrap().to_string(), shown);
        }
        for text in [
            "",
            "wlan0",
            "00:11:22:33:44:55",
            " 00:11:22:33:44:55",
            "wlan0 00:11:22:33:44",
            "wlan0 00:11:22:33:44:5",
            "wlan0 00:11:22:33:44:+5",
            "wlan0 00:11:22:33:44:é",
            "wlan0 00:00:00:00:00:00",
            "wlan0 192.168.1.0/24",
            "a/b 00:11:22:33:44:55",
        ] {
            assert_eq!(text.parse::<TrustedNetwork>(), Err(TrustedNetworkError), "{text}");
        }
    }
}
