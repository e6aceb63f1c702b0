//! The host and port that a client dials: a relay address without its key.
//!
//! ```text
//! kind u8 (1 = host name or IP text, 2 = onion v3) ‖ address bytes8 ‖ port u16
//! ```

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::RELAY_HOST_BYTES_MAX;

use super::{
    RelayAddress, RelayError, RelayHost, check_name, check_port, read_host, read_kind, write_host,
};

/// The validated host and port at which a relay is dialled.
///
/// Relays and mailbox owners include it in what they sign, so a proof made for one address is
/// invalid at another (RLY-01, RLY-03).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Authority {
    host: RelayHost,
    port: u16,
}

impl Authority {
    /// Maximum encoded size, reached with a 64-byte host.
    pub const BYTES_MAX: usize = 1 + 1 + RELAY_HOST_BYTES_MAX + 2;

    /// Validates a host and port and lowercases the host name.
    ///
    /// # Errors
    ///
    /// [`RelayError`] if the host or port is malformed.
    pub fn new(host: RelayHost, port: u16) -> Result<Self, RelayError> {
        let host = match host {
            RelayHost::Name(name) => {
                let name = name.to_ascii_lowercase();
                check_name(name.as_bytes())?;
                RelayHost::Name(name)
            }
            onion @ RelayHost::Onion(_) => onion,
        };
        check_port(port)?;
        Ok(Self { host, port })
    }

    /// Parses an authority with no trailing bytes.
    ///
    /// # Errors
    ///
    /// [`RelayError`] if the bytes are malformed or invalid (RLY-05).
    pub fn parse(bytes: &[u8]) -> Result<Self, RelayError> {
        // req: RLY-05
        let mut reader = Reader::new(bytes);
        let kind = read_kind(&mut reader)?;
        let address = reader.bytes8("authority address", RELAY_HOST_BYTES_MAX)?;
        let port = reader.u16("authority port")?;
        reader.finish()?;
        let host = read_host(kind, address)?;
        check_port(port)?;
        Ok(Self { host, port })
    }

    /// Encodes the authority.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.write(Writer::with_capacity(Self::BYTES_MAX)).into_vec()
    }

    /// Returns the host.
    pub const fn host(&self) -> &RelayHost {
        &self.host
    }

    /// Returns the TCP port, which is never 0.
    pub const fn port(&self) -> u16 {
        self.port
    }

    pub(crate) fn write(&self, writer: Writer) -> Writer {
        write_host(&self.host, writer).u16(self.port)
    }

    pub(super) fn from_address(address: &RelayAddress) -> Self {
        Self { host: address.host.clone(), port: address.port }
    }
}
