//! Addresses of relays and onion services, as encoded in invites and cards.
//!
//! ```text
//! kind u8 (1 = host name or IP text, 2 = onion v3) ‖ address bytes8 ‖ port u16 ‖ relay_key 32
//! ```

use core::fmt;

use tortalk_model::RelayKey;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::limits::RELAY_HOST_BYTES_MAX;

use crate::{KeyError, relay_from_bytes};

mod authority;

pub use authority::Authority;

const KIND_NAME: u8 = 1;
const KIND_ONION: u8 = 2;

/// Error from parsing or building a relay address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RelayError {
    /// The bytes do not match the layout.
    #[error("{0}")]
    Layout(#[from] LayoutError),
    /// The address kind is unknown to this version (IDN-21).
    #[error("unknown relay address kind {0}")]
    UnknownKind(u8),
    /// The host is empty or has bytes not allowed in host names or IP addresses (IDN-22).
    #[error("malformed relay host name")]
    Host,
    /// An onion name written as a host name (IDN-23).
    #[error("a relay's onion address is written as a host name")]
    OnionAsName,
    /// An onion address that is not 32 bytes (IDN-24).
    #[error("a relay's onion address is {0} bytes, not 32")]
    OnionLength(usize),
    /// Port 0 (IDN-25).
    #[error("a relay's port is 0")]
    Port,
    /// The relay key is invalid (IDN-01).
    #[error("invalid relay key: {0}")]
    Key(#[from] KeyError),
}

/// A relay's host.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum RelayHost {
    /// A host name or the text of an IP address (IPv6 without brackets): 1 to 64
    /// bytes of lower-case letters, digits, `.`, `-` and `:`.
    Name(String),
    /// The public key of a version 3 onion service.
    Onion([u8; 32]),
}

/// A relay's network address and public key.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct RelayAddress {
    host: RelayHost,
    port: u16,
    key: RelayKey,
}

impl RelayAddress {
    /// Validates an address and lowercases its host name.
    ///
    /// # Errors
    ///
    /// [`RelayError`] if the host or port is malformed. The key is not checked; it comes from
    /// [`relay_from_bytes`].
    pub fn new(host: RelayHost, port: u16, key: RelayKey) -> Result<Self, RelayError> {
        let host = match host {
            RelayHost::Name(name) => {
                let name = name.to_ascii_lowercase();
                check_name(name.as_bytes())?;
                RelayHost::Name(name)
            }
            onion @ RelayHost::Onion(_) => onion,
        };
        check_port(port)?;
        Ok(Self { host, port, key })
    }

    /// Returns the host.
    pub const fn host(&self) -> &RelayHost {
        &self.host
    }

    /// Returns the TCP port, which is never 0.
    pub const fn port(&self) -> u16 {
        self.port
    }

    /// Returns the key with which the relay authenticates every connection.
    pub const fn key(&self) -> RelayKey {
        self.key
    }

    /// Returns the address to dial, without the key.
    pub fn authority(&self) -> Authority {
        Authority::from_address(self)
    }

    /// Returns false if the host is known, without resolving it, not to be on the public internet.
    pub fn may_be_public(&self) -> bool {
        let RelayHost::Name(name) = &self.host else { return true };
        if let Ok(ip) = name.parse() {
            return tortalk_model::address::is_public(ip);
        }
        // Public DNS resolves none of these (RFC 6761, RFC 6762, RFC 8375).
        let (name, local) =
            (name.trim_end_matches('.'), [".localhost", ".local", ".home.arpa", ".internal"]);
        name.contains('.') && !local.iter().any(|end| name.ends_with(end))
    }

    /// Parses the output of [`RelayAddress::to_bytes`].
    ///
    /// # Errors
    ///
    /// [`RelayError`], in the checking order of spec/identity.md.
    pub fn parse(bytes: &[u8]) -> Result<Self, RelayError> {
        let mut reader = Reader::new(bytes);
        let address = Self::read(&mut reader)?;
        reader.finish()?;
        Ok(address)
    }

    /// Encodes kind, host, port and key as in invites and cards. At most 36 bytes longer than the
    /// host.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.write(Writer::new()).into_vec()
    }

    /// Reads an address from `reader`.
    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Self, RelayError> {
        let kind = read_kind(reader)?;
        let address = reader.bytes8("relay address", RELAY_HOST_BYTES_MAX)?;
        let port = reader.u16("relay port")?;
        let key = reader.array("relay key")?;
        let host = read_host(kind, address)?;
        check_port(port)?;
        Ok(Self { host, port, key: relay_from_bytes(key)? })
    }

    /// Appends the address to `writer`.
    pub(crate) fn write(&self, writer: Writer) -> Writer {
        write_host(&self.host, writer).u16(self.port).raw(self.key.as_bytes())
    }
}

fn read_kind(reader: &mut Reader<'_>) -> Result<u8, RelayError> {
    let kind = reader.u8("relay kind")?;
    // req: IDN-21
    if kind != KIND_NAME && kind != KIND_ONION {
        return Err(RelayError::UnknownKind(kind));
    }
    Ok(kind)
}

fn read_host(kind: u8, address: &[u8]) -> Result<RelayHost, RelayError> {
    if kind == KIND_NAME {
        return Ok(RelayHost::Name(check_name(address)?.to_owned()));
    }
    // req: IDN-24
    if address.len() != 32 {
        return Err(RelayError::OnionLength(address.len()));
    }
    Ok(RelayHost::Onion(address.try_into().expect("32 bytes")))
}

fn write_host(host: &RelayHost, writer: Writer) -> Writer {
    match host {
        RelayHost::Name(name) => writer.u8(KIND_NAME).bytes8(name.as_bytes()),
        RelayHost::Onion(public) => writer.u8(KIND_ONION).bytes8(public),
    }
}

fn check_name(name: &[u8]) -> Result<&str, RelayError> {
    let allowed = |byte: &u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'.' | b'-' | b':');
    // req: IDN-22
    if name.is_empty() || name.len() > RELAY_HOST_BYTES_MAX || !name.iter().all(allowed) {
        return Err(RelayError::Host);
    }
    let dots = name.iter().rev().take_while(|&&byte| byte == b'.').count();
    // Resolving an onion name through DNS would leak it to the network.
    // req: IDN-23
    if name[..name.len() - dots].ends_with(b".onion") {
        return Err(RelayError::OnionAsName);
    }
    core::str::from_utf8(name).map_err(|_| RelayError::Host)
}

fn check_port(port: u16) -> Result<(), RelayError> {
    // req: IDN-25
    if port == 0 {
        return Err(RelayError::Port);
    }
    Ok(())
}

/// A user's onion service, and their client authorisation key for other users' services.
#[derive(Clone, PartialEq, Eq)]
pub struct OnionAddress {
    /// The public key of the version 3 onion service.
    pub public: [u8; 32],
    /// Its virtual port, never 0.
    pub port: u16,
    /// The card owner's public X25519 client key, which their contacts authorise for their own
    /// services. Any bytes are allowed, but an all-zero key is never passed to Tor (TOR-61).
    pub client_auth: [u8; 32],
}

impl OnionAddress {
    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Self, RelayError> {
        let public = reader.array("onion")?;
        let port = reader.u16("onion port")?;
        let client_auth = reader.array("client_auth")?;
        check_port(port)?;
        Ok(Self { public, port, client_auth })
    }

    pub(crate) fn write(&self, writer: Writer) -> Writer {
        writer.raw(&self.public).u16(self.port).raw(&self.client_auth)
    }
}

impl fmt::Debug for OnionAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("OnionAddress").field("port", &self.port).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: IDN-23
    #[test]
    fn trailing_dots_do_not_hide_an_onion_name() {
        let new = |name: &str| {
            RelayAddress::new(RelayHost::Name(name.to_owned()), 443, RelayKey::from_bytes([0; 32]))
        };
        for name in ["a.onion", "a.onion.", "a.onion...", ".onion", "A.Onion.."] {
            assert_eq!(new(name), Err(RelayError::OnionAsName), "{name}");
        }
        for name in ["onion", "a.onion.example", "onion.", "..."] {
            assert!(new(name).is_ok(), "{name}");
        }
    }
}
