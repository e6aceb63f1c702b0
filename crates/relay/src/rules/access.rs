//! Access rules: the registration mode, and the source address of a client.

use std::net::IpAddr;

use ipnet::IpNet;
use tortalk_model::hash;
use tortalk_rpc::admission::Operator;

use super::limit::Limit;
use super::origin::Origin;

/// The default maximum of concurrent uploads. Each buffers up to 2 MiB, as does a download.
pub(crate) const UPLOADS_MAX: usize = 64;
/// The same per address.
pub(crate) const UPLOADS_PER_SOURCE_MAX: usize = 8;
/// The mailboxes that one use of an invite code admits: a person's three, and their replacements.
/// Counting people instead would need a record of which mailboxes belong together.
// req: RLY-97
pub(crate) const MAILBOXES_PER_USE: u32 = 32;

/// The settings that [`Config`](super::config::Config) has no fields for, because its layout is
/// public and fixed.
#[derive(Debug, Clone)]
pub(crate) struct Access {
    pub(crate) sources: Sources,
    pub(crate) registration: Registration,
    pub(crate) operator: Operator,
    pub(crate) pull_streams_per_source: usize,
    /// Maximum concurrent uploads, in total and per address. Twice as many downloads are allowed.
    pub(crate) blob_uploads: (usize, usize),
}

impl Default for Access {
    fn default() -> Self {
        Self {
            sources: Sources::default(),
            registration: Registration::Open,
            operator: Operator::default(),
            pull_streams_per_source: usize::MAX,
            blob_uploads: (UPLOADS_MAX, UPLOADS_PER_SOURCE_MAX),
        }
    }
}

/// The condition for registering a new mailbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Registration {
    /// Anyone may register
    Open,
    /// Only with a code from `tortalk-relay invite create`
    Invite,
    /// Only existing mailboxes are served
    Closed,
}

impl Registration {
    /// Returns the hash of the code that a new mailbox must use up, if any.
    ///
    /// # Errors
    ///
    /// The rule under which no new mailbox is registered.
    pub(crate) fn admit(self, code: Option<&str>) -> Result<Option<[u8; 32]>, Limit> {
        // req: RLY-89
        match self {
            Self::Open => Ok(None),
            Self::Invite => code.map(|code| Some(invite_hash(code))).ok_or(Limit::InviteRequired),
            Self::Closed => Err(Limit::RegistrationClosed),
        }
    }
}

/// Returns the stored form of an invite code. Case and hyphens do not matter.
pub(crate) fn invite_hash(code: &str) -> [u8; 32] {
    let code = code.trim().replace('-', "").to_ascii_lowercase();
    hash::labelled(b"torTalk relay invite code", &[code.as_bytes()])
}

/// The way in which trusted proxies name the client.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum Forwarding {
    #[default]
    None,
    /// A PROXY protocol header starts each connection.
    Protocol,
    /// Each request has this header, with a list of addresses.
    Header(hyper::header::HeaderName),
}

/// Classifies client addresses.
#[derive(Debug, Clone, Default)]
pub(crate) struct Sources {
    /// Networks that are exempt from per-address limits.
    pub(crate) shared: Vec<IpNet>,
    pub(crate) proxies: Vec<IpNet>,
    pub(crate) forwarding: Forwarding,
}

impl Sources {
    pub(crate) fn origin_of(&self, address: IpAddr, shared_sources: &[IpAddr]) -> Origin {
        if contains(&self.shared, address) {
            return Origin::Shared;
        }
        Origin::of_address(address, shared_sources)
    }

    /// Returns the way in which a connection from this address names its client.
    pub(crate) fn forwarding_from(&self, address: IpAddr) -> &Forwarding {
        // req: RLY-94
        if contains(&self.proxies, address) { &self.forwarding } else { &Forwarding::None }
    }
}

/// Returns the client in the values of `Forwarded` (RFC 7239) or of a header such as
/// `X-Forwarded-For`: the last address that is not a trusted proxy's. The client itself may have
/// written everything before it.
pub fn forwarded_client<'v>(
    values: impl DoubleEndedIterator<Item = &'v [u8]>,
    proxies: &[IpNet],
) -> Option<IpAddr> {
    let mut client = None;
    for entry in values.rev().flat_map(|value| rsplit_unquoted(value, b',')) {
        let address = if entry.contains(&b'=') { forwarded_for(entry)? } else { node(entry)? };
        client = Some(address);
        if !contains(proxies, address) {
            break;
        }
    }
    client
}

/// Returns the address in the only `for` parameter of an element of `Forwarded`.
fn forwarded_for(element: &[u8]) -> Option<IpAddr> {
    let mut values = rsplit_unquoted(element, b';').filter_map(|pair| {
        let (name, value) = pair.trim_ascii().split_at_checked(b"for=".len())?;
        name.eq_ignore_ascii_case(b"for=").then_some(value)
    });
    let value = values.next().filter(|_| values.next().is_none())?;
    node(value.strip_prefix(b"\"").and_then(|rest| rest.strip_suffix(b"\"")).unwrap_or(value))
}

/// Parses an address, which may have brackets and a port. RFC 7239 allows a port to be obfuscated.
fn node(text: &[u8]) -> Option<IpAddr> {
    let text = std::str::from_utf8(text).ok()?.trim();
    let host = match text.strip_prefix('[') {
        Some(rest) => rest.split_once(']')?.0,
        None => text.split_once(':').map_or(text, |(host, _)| host),
    };
    text.parse().or_else(|_| host.parse()).ok()
}

/// Splits at each separator outside a quoted string. It starts at the end, because a quote that the
/// client has left open must not affect what a proxy has appended.
fn rsplit_unquoted(text: &[u8], separator: u8) -> impl Iterator<Item = &[u8]> {
    let mut rest = Some(text);
    std::iter::from_fn(move || {
        let (text, mut is_quoted) = (rest.take()?, false);
        for (index, byte) in text.iter().enumerate().rev() {
            if *byte == b'"' && !(is_quoted && text[..index].ends_with(b"\\")) {
                is_quoted = !is_quoted;
            } else if *byte == separator && !is_quoted {
                rest = Some(&text[..index]);
                return Some(&text[index + 1..]);
            }
        }
        Some(text)
    })
}

fn contains(networks: &[IpNet], address: IpAddr) -> bool {
    networks.iter().any(|network| network.contains(&address.to_canonical()))
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: RLY-94
    #[test]
    fn only_the_entry_that_a_trusted_proxy_added_counts() {
        let proxies = ["10.0.0.0/8".parse().expect("a network")];
        let client = |values: &[&str]| {
            let found = forwarded_client(values.iter().map(|value| value.as_bytes()), &proxies);
            found.map(|address| address.to_string()).unwrap_or_default()
        };
        assert_eq!(client(&["192.0.2.1"]), "192.0.2.1");
        assert_eq!(client(&["198.51.100.9, 192.0.2.1, 10.1.1.1"]), "192.0.2.1");
        assert_eq!(client(&["forged", "[2001:db8::1]:443 ,10.1.1.1"]), "2001:db8::1");
        assert_eq!(client(&["10.2.2.2, 10.1.1.1"]), "10.2.2.2", "a client inside the network");
        assert_eq!(client(&["192.0.2.1, unknown"]), "");
        assert_eq!(client(&[]), "");
        for (header, expected) in [
            ("for=198.51.100.9, proto=https; For=192.0.2.1;by=_a, for=10.1.1.1", "192.0.2.1"),
            (r#"for="[2001:db8::1]""#, "2001:db8::1"),
            (r#"for="[2001:db8::1]:4711""#, "2001:db8::1"),
            (r#"for="192.0.2.1:_hidden""#, "192.0.2.1"),
            (r#"for="198.51.100.9, for=192.0.2.1"#, "192.0.2.1"),
            (r#"for=192.0.2.1;host="a\",for=198.51.100.9;b=\\""#, "192.0.2.1"),
            ("for=192.0.2.1;for=198.51.100.9", ""),
            ("for=198.51.100.9, for=unknown", ""),
            ("for=198.51.100.9, proto=https", ""),
        ] {
            assert_eq!(client(&[header]), expected, "{header}");
        }
    }
}
