//! One stream through Tor's SOCKS port.

pub(crate) mod handshake;
mod stream;

use std::fmt;
use std::io;
use std::net::IpAddr;
use std::pin::pin;
use std::time::Duration;

use data_encoding::HEXLOWER;
use tokio::time::{Instant, timeout_at};

use crate::PortAddress;
use handshake::Handshake;
pub use stream::Stream;

/// An onion address with an invalid version.
const NO_ONION: &str = "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.onion";

/// A stream's destination. It is always sent to Tor as text, even an IP address (TOR-03).
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Destination {
    /// A host name, an IP address or an onion address.
    pub host: String,
    /// The port.
    pub port: u16,
}

/// SOCKS credentials for stream isolation: different credentials use different circuits.
#[derive(Clone, PartialEq, Eq)]
pub struct Credentials {
    /// 16 random bytes in hexadecimal.
    password: String,
}

impl Credentials {
    /// Generates random credentials.
    ///
    /// # Panics
    ///
    /// If the OS provides no randomness, without which nothing can be done safely.
    pub fn generate() -> Self {
        let mut random = [0; 16];
        getrandom::fill(&mut random).expect("the system's generator answers");
        Self { password: HEXLOWER.encode(&random) }
    }
}

impl fmt::Debug for Credentials {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Credentials").finish_non_exhaustive()
    }
}

/// The reason a stream failed (spec/tor.md, section 8).
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ConnectError {
    /// No Tor is available: its port is closed or served by something else.
    #[error("Tor is unavailable")]
    NoTor,
    /// Tor's port is open, but Tor does not respond.
    #[error("timed out waiting for Tor")]
    TimedOut,
    /// The connection to Tor broke.
    #[error("lost the connection to Tor ({0})")]
    Broken(io::ErrorKind),
    /// The destination is offline, or its service is not published yet.
    #[error("unreachable: offline, or an onion service that is not published yet")]
    NotReached,
    /// The onion service requires a different client key.
    #[error("the onion service has not authorised this node")]
    NotAllowed,
    /// The address is invalid, or its descriptor is corrupt.
    #[error("invalid address")]
    BadName,
    /// The destination was reached but refused the connection.
    #[error("the destination did not accept the connection")]
    Refused,
}

/// SOCKS timeouts.
#[derive(Debug, Clone, Copy)]
pub(crate) struct SocksTimeouts {
    /// For replies that Tor generates locally.
    pub(crate) answer: Duration,
    /// For a whole connection (TOR-21).
    pub(crate) connection: Duration,
}

impl SocksTimeouts {
    pub(crate) const DEFAULT: Self =
        Self { answer: Duration::from_secs(10), connection: Duration::from_secs(120) };
}

/// Connects through the Tor at this SOCKS port.
///
/// # Errors
///
/// The reason the stream failed, within 120 s (TOR-21).
pub async fn connect(
    socks: &PortAddress,
    to: &Destination,
    credentials: &Credentials,
) -> Result<Stream, ConnectError> {
    connect_within(SocksTimeouts::DEFAULT, socks, to, credentials).await
}

async fn connect_within(
    patience: SocksTimeouts,
    socks: &PortAddress,
    to: &Destination,
    credentials: &Credentials,
) -> Result<Stream, ConnectError> {
    let code = match request(patience, socks, credentials, Command::Connect, to).await {
        Ok((stream, _)) => return Ok(stream),
        Err(RequestError::Failed(code)) => code,
        Err(RequestError::Closed(_) | RequestError::OtherMethod) => {
            return Err(ConnectError::NoTor);
        }
        Err(RequestError::AuthBroken(kind) | RequestError::Broken(kind)) => {
            return Err(ConnectError::Broken(kind));
        }
        Err(RequestError::AuthTimedOut) => return Err(ConnectError::TimedOut),
        Err(RequestError::TimedOut) => return Err(ConnectError::NotReached),
        Err(RequestError::BadName) => return Err(ConnectError::BadName),
    };
    let is_onion = to.host.ends_with(".onion");
    // Without extended errors, Tor also uses this code for every unreachable service.
    let is_exact = code != GENERAL || is_onion && has_extended_errors(patience, socks).await;
    Err(if is_exact { error_for_code(code) } else { ConnectError::NotReached })
}

/// The general failure code.
const GENERAL: u8 = 0x01;

/// Maps a reply code from a Tor with extended errors.
const fn error_for_code(code: u8) -> ConnectError {
    match code {
        GENERAL | 0x05 => ConnectError::Refused,
        0xf4 | 0xf5 => ConnectError::NotAllowed,
        0xf1 | 0xf6 => ConnectError::BadName,
        _ => ConnectError::NotReached,
    }
}

/// Returns true if this SOCKS port has `ExtendedErrors`. Probes with an invalid address, which Tor
/// rejects locally and immediately.
pub(crate) async fn has_extended_errors(patience: SocksTimeouts, socks: &PortAddress) -> bool {
    let patience = SocksTimeouts { connection: patience.answer, ..patience };
    let to = Destination { host: NO_ONION.to_owned(), port: 80 };
    let answered = request(patience, socks, &Credentials::generate(), Command::Connect, &to).await;
    matches!(answered, Err(RequestError::Failed(0xf0..)))
}

/// A SOCKS command.
#[derive(Debug, Clone, Copy)]
#[repr(u8)]
pub(crate) enum Command {
    Connect = 1,
    /// Tor's extension for DNS lookups. Tor answers it locally for an IP address.
    Resolve = 0xf0,
}

/// The failure of a SOCKS request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RequestError {
    /// The port could not be opened.
    Closed(io::ErrorKind),
    /// The host is empty or too long for a request.
    BadName,
    /// The server does not accept username/password authentication, or is not a SOCKS5 proxy.
    OtherMethod,
    /// The connection failed during authentication.
    AuthBroken(io::ErrorKind),
    /// Authentication did not finish in time.
    AuthTimedOut,
    /// The proxy replied with this error code.
    Failed(u8),
    /// The connection failed after authentication, or the reply is malformed (`InvalidData`).
    Broken(io::ErrorKind),
    /// The reply did not arrive in time.
    TimedOut,
}

/// Opens a SOCKS port and makes one request. Returns the stream, positioned after the reply, and
/// the IP address in the reply.
pub(crate) async fn request(
    patience: SocksTimeouts,
    socks: &PortAddress,
    credentials: &Credentials,
    command: Command,
    to: &Destination,
) -> Result<(Stream, Option<IpAddr>), RequestError> {
    let (start, handshake) = (Instant::now(), Handshake::default());
    let mut requesting = pin!(async {
        let mut stream = socks.open().await.map_err(|error| RequestError::Closed(error.kind()))?;
        let address = handshake.run(&mut stream, credentials, command, to).await?;
        Ok((stream, address))
    });
    if let Ok(result) = timeout_at(start + patience.answer, &mut requesting).await {
        return result;
    }
    if !handshake.is_authenticated() {
        return Err(RequestError::AuthTimedOut);
    }
    timeout_at(start + patience.connection, requesting).await.unwrap_or(Err(RequestError::TimedOut))
}

#[cfg(test)]
mod tests;
