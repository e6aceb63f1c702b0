//! Parsers for addresses, names and paths.

use std::fmt;
use std::net::{IpAddr, Ipv6Addr};
use std::path::PathBuf;
use std::str::FromStr;

use crate::Hint;

/// The longest `username`, in UTF-8 bytes; the same as in a card.
pub const USERNAME_BYTES_MAX: usize = 64;
/// The longest host name that DNS can carry.
const HOST_BYTES_MAX: usize = 253;
/// The maximum length of an interface name.
const INTERFACE_BYTES_MAX: usize = 64;
/// The maximum length of a line for Tor. Bridge lines have about 200 bytes.
const TOR_LINE_BYTES_MAX: usize = 2048;

/// A host and a port: `name:port`, `1.2.3.4:port` or `[v6]:port`. Nothing is
/// resolved.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HostPort {
    /// A lower-case host name or an IP address, without brackets. A peer's link-local address may
    /// have an interface suffix: `fe80::1%wlan0`.
    pub host: String,
    /// The port, never 0.
    pub port: u16,
}

/// The relays that a node dials for its neighbours.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum UplinkDial {
    /// Any, through Tor.
    Tor,
    /// Only the listed ones, directly.
    Listed,
    /// Any, directly, so that anybody nearby can learn the node's address.
    Any,
}

/// The text is not a valid host and port.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("expected a host and a port, such as 192.168.1.7:45454 or [fe80::1]:45454")]
pub struct HostPortError;

impl HostPort {
    /// Parses a peer's address as a user types it: the port is optional, and so are the brackets of
    /// an IPv6 address without a port.
    ///
    /// # Errors
    ///
    /// If the text is no such address.
    pub fn parse_peer(typed: &str, default_port: u16) -> Result<Self, HostPortError> {
        let typed = typed.trim();
        let forms = [
            typed.to_owned(),
            format!("{typed}:{default_port}"),
            format!("[{typed}]:{default_port}"),
        ];
        forms.iter().find_map(|form| peer(form).ok()).ok_or(HostPortError)
    }
}

impl FromStr for HostPort {
    type Err = HostPortError;

    fn from_str(text: &str) -> Result<Self, HostPortError> {
        let (host, port) = text.rsplit_once(':').ok_or(HostPortError)?;
        // `u16::from_str` would accept a sign and leading zeros.
        if !port.bytes().all(|byte| byte.is_ascii_digit()) || port.len() > 5 {
            return Err(HostPortError);
        }
        let port = port.parse().ok().filter(|port| *port != 0).ok_or(HostPortError)?;
        let host = match host.strip_prefix('[').and_then(|host| host.strip_suffix(']')) {
            Some(v6) => {
                v6.parse::<Ipv6Addr>().map(|address| address.to_string()).or(Err(HostPortError))?
            }
            None => host_name(host).ok_or(HostPortError)?,
        };
        Ok(Self { host, port })
    }
}

impl fmt::Display for HostPort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.host.contains(':') {
            write!(f, "[{}]:{}", self.host, self.port)
        } else {
            write!(f, "{}:{}", self.host, self.port)
        }
    }
}

fn host_name(host: &str) -> Option<String> {
    if let Ok(address) = host.parse::<IpAddr>() {
        // An IPv6 address without brackets is ambiguous.
        return address.is_ipv4().then(|| address.to_string());
    }
    let label = |label: &str| {
        !label.is_empty()
            && label.len() <= 63
            && label
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_')
            && !label.starts_with('-')
            && !label.ends_with('-')
    };
    // A name of only digits is a mistyped address.
    let numeric = host.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    let known = host.len() <= HOST_BYTES_MAX && !numeric && host.split('.').all(label);
    known.then(|| host.to_ascii_lowercase())
}

/// Parses `host:port`, or `[fe80::1%interface]:port`, since a link-local address depends on the
/// network.
pub(crate) fn peer(text: &str) -> Result<HostPort, Hint> {
    let Some((address, rest)) = text.split_once('%') else {
        return text.parse().or(Err(Hint::None));
    };
    let (name, port) = rest.split_once(']').ok_or(Hint::None)?;
    let HostPort { host, port } = format!("{address}]{port}").parse().or(Err(Hint::None))?;
    if !host.parse::<Ipv6Addr>().is_ok_and(|ip| ip.is_unicast_link_local()) {
        return Err(Hint::None);
    }
    Ok(HostPort { host: format!("{host}%{}", interface(name)?), port })
}

/// Parses `http://host[:port]` or `https://…`, with no path.
pub(crate) fn server_url(text: &str) -> Result<String, Hint> {
    let (scheme, rest) = text.split_once("://").ok_or_else(|| with_scheme(text))?;
    let rest = rest.strip_suffix('/').unwrap_or(rest);
    let scheme = scheme.to_ascii_lowercase();
    let default = match scheme.as_str() {
        "http" => 80,
        "https" => 443,
        _ => return Err(Hint::None),
    };
    // Without a port, validate with the scheme's default.
    let host = rest
        .parse::<HostPort>()
        .map(|host| host.to_string())
        .or_else(|_| format!("{rest}:{default}").parse::<HostPort>().map(|_| rest.to_owned()))
        .or(Err(Hint::None))?;
    Ok(format!("{scheme}://{}", host.to_ascii_lowercase()))
}

/// Suggests adding `https://` to an address that lacks a scheme.
pub(crate) fn with_scheme(text: &str) -> Hint {
    let whole = format!("https://{text}");
    let is_one = !text.contains("://") && server_url(&whole).is_ok();
    if is_one { Hint::DidYouMean(whole) } else { Hint::None }
}

/// One of Tor's ports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TorPort {
    /// `host:port`
    Tcp(HostPort),
    /// `unix:/path`
    Unix(PathBuf),
}

impl fmt::Display for TorPort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Tcp(at) => at.fmt(f),
            Self::Unix(path) => write!(f, "unix:{}", path.display()),
        }
    }
}

fn unix_socket(text: &str) -> Option<TorPort> {
    let path = text.strip_prefix("unix:").and_then(|path| self::path(path).ok())?;
    path.is_absolute().then_some(TorPort::Unix(path))
}

/// `host:port` or `unix:/path`.
pub(crate) fn tor_port(text: &str) -> Result<TorPort, Hint> {
    if let Some(socket) = unix_socket(text) {
        return Ok(socket);
    }
    text.parse().map(TorPort::Tcp).or(Err(Hint::None))
}

/// Parses `socks5h://host:port` or `unix:/path`. The `h` tells other programs to let Tor resolve
/// names. It is optional here, because we always do.
pub(crate) fn tor_socks(text: &str) -> Result<TorPort, Hint> {
    if let Some(socket) = unix_socket(text) {
        return Ok(socket);
    }
    let address = ["socks5h://", "socks5://"].iter().find_map(|scheme| text.strip_prefix(scheme));
    address.unwrap_or(text).parse().map(TorPort::Tcp).or(Err(Hint::None))
}

/// Parses a path that is not empty and needs no shell expansion.
pub(crate) fn path(text: &str) -> Result<PathBuf, Hint> {
    if text.is_empty() || text.contains('\0') || text.starts_with('~') || text.contains('\n') {
        return Err(Hint::None);
    }
    Ok(PathBuf::from(text))
}

/// Parses one torrc value: a bridge or a transport.
pub(crate) fn tor_line(text: &str) -> Result<String, Hint> {
    let text = text.trim();
    if text.is_empty() || text.len() > TOR_LINE_BYTES_MAX || text.contains(char::is_control) {
        return Err(Hint::None);
    }
    Ok(text.to_owned())
}

/// The name of a network interface.
pub(crate) fn interface(text: &str) -> Result<String, Hint> {
    let odd = |c: char| c.is_control() || c == '/';
    if text.trim().is_empty() || text.len() > INTERFACE_BYTES_MAX || text.contains(odd) {
        return Err(Hint::None);
    }
    Ok(text.to_owned())
}

/// Returns true for Unicode bidirectional control characters.
const fn is_bidi_control(character: char) -> bool {
    matches!(character,
        '\u{061c}' | '\u{200e}' | '\u{200f}' // marks
        | '\u{202a}'..='\u{202e}' // embeddings and overrides
        | '\u{2066}'..='\u{2069}') // isolates
}

/// Parses a name that is valid in a card.
pub(crate) fn username(text: &str) -> Result<String, Hint> {
    let unfit = |c: char| c.is_control() || is_bidi_control(c);
    if text.len() > USERNAME_BYTES_MAX || text.contains(unfit) {
        return Err(Hint::None);
    }
    Ok(text.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_peer_may_be_on_one_interface() {
        let shown = |text| peer(text).map(|peer| peer.to_string());
        for text in ["[fe80::1%wlan0]:45454", "[fe80::1%Ethernet 2]:1", "[fe80::1]:45454", "a:1"] {
            assert_eq!(shown(text).as_deref(), Ok(text));
        }
        for text in ["[fe80::1%]:1", "[2001:db8::1%wlan0]:1", "fe80::1%wlan0", "10.0.0.1%wlan0:1"] {
            assert_eq!(shown(text), Err(Hint::None), "{text}");
        }
    }

    #[test]
    fn hosts_and_ports() {
        for (text, shown) in [
            ("192.168.1.7:45454", "192.168.1.7:45454"),
            ("[FE80::1]:1", "[fe80::1]:1"),
            ("Example.ORG:65535", "example.org:65535"),
            ("a_b-c:9", "a_b-c:9"),
        ] {
            assert_eq!(text.parse::<HostPort>().unwrap().to_string(), shown);
        }
        for text in [
            "",
            ":",
            "host",
            "host:",
            ":80",
            "host:0",
            "host:65536",
            "host:+80",
            "host:080808",
            "fe80::1:80",
            "[1.2.3.4]:80",
            "1.2.3:80",
            "1.2.3.400:80",
            "-a:80",
            "a..b:80",
            "a b:80",
            "é:80",
            "[fe80::1%eth0]:80",
            "user@host:80",
            "http://host:80",
        ] {
            assert_eq!(text.parse::<HostPort>(), Err(HostPortError), "{text}");
        }
    }

    #[test]
    fn servers() {
        for (text, taken) in [
            ("http://127.0.0.1:8080", "http://127.0.0.1:8080"),
            ("HTTPS://Relay.Example/", "https://relay.example"),
            ("https://[::1]", "https://[::1]"),
        ] {
            assert_eq!(server_url(text).unwrap(), taken);
        }
        for text in
            ["relay.example", "ftp://a", "http://", "http://a/b", "http://u@a", "http://a?b"]
        {
            assert!(server_url(text).is_err(), "{text}");
        }
    }
}
