//! Parses authorities in the form that an operator writes.

use std::net::{IpAddr, SocketAddr};

use tortalk_keys::relay::{Authority, RelayError, RelayHost};
use tortalk_tor::onion_name;

/// An error parsing an authority.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum AuthorityTextError {
    /// The text is not of the form `host:port`.
    #[error("expected `host:port`, `[IPv6]:port` or `….onion:port`")]
    Form,
    /// An onion name that is misspelt or not version 3.
    #[error("invalid onion address: a character is wrong or missing; copy it again")]
    Onion,
    /// An invalid host or port.
    #[error("{0}")]
    Value(#[from] RelayError),
}

/// Parses `host:port`, `[IPv6]:port` or `<56 characters>.onion:port`.
///
/// # Errors
///
/// [`AuthorityTextError`] if the text has none of these forms.
pub fn parse_authority(text: &str) -> Result<Authority, AuthorityTextError> {
    let (host, port) = text.rsplit_once(':').ok_or(AuthorityTextError::Form)?;
    let port: u16 = port.parse().map_err(|_| AuthorityTextError::Form)?;
    if host.to_ascii_lowercase().ends_with(".onion") {
        let public = onion_name::to_key(host).ok_or(AuthorityTextError::Onion)?;
        return Ok(Authority::new(RelayHost::Onion(public), port)?);
    }
    let host = match host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
        // Canonicalise the address, because proofs compare bytes.
        Some(address) => match address.parse::<IpAddr>() {
            Ok(address) => address.to_string(),
            Err(_) => return Err(AuthorityTextError::Form),
        },
        None if host.contains(':') => return Err(AuthorityTextError::Form),
        None => host.to_owned(),
    };
    Ok(Authority::new(RelayHost::Name(host), port)?)
}

/// Returns the authority of a socket address.
///
/// # Errors
///
/// [`RelayError`] for port 0.
pub fn authority_of(address: SocketAddr) -> Result<Authority, RelayError> {
    Authority::new(RelayHost::Name(address.ip().to_string()), address.port())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_form_is_read_and_the_others_are_not() {
        let name = |host: &str| RelayHost::Name(host.to_owned());
        let onion = "vww6ybal4bd7szmgncyruucpgfkqahzddi37ktceo3ah7ngmcopnpyyd";
        for (text, host, port) in [
            ("Relay.Example:8443", name("relay.example"), 8443),
            ("127.0.0.1:1", name("127.0.0.1"), 1),
            ("[::0001]:9", name("::1"), 9),
        ] {
            assert_eq!(parse_authority(text), Ok(Authority::new(host, port).expect("valid")));
        }
        let read = parse_authority(&format!("{onion}.onion:80")).expect("an onion name");
        assert!(matches!(read.host(), RelayHost::Onion([0xad, ..])));
        for text in ["", "a", "a:", "a:70000", "::1:9", "[::1]", "[a]:9", "x.onion:80"] {
            assert!(parse_authority(text).is_err(), "{text}");
        }
        assert_eq!(parse_authority("a:0"), Err(RelayError::Port.into()));
        let misspelt = onion.replacen("vww", "vwv", 1);
        let refused = parse_authority(&format!("{misspelt}.onion:80"));
        assert_eq!(refused, Err(AuthorityTextError::Onion));
    }
}
