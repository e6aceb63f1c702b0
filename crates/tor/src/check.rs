//! Verifies that a SOCKS port belongs to Tor (spec/tor.md, section 5.1).

use std::io;
use std::net::{IpAddr, Ipv4Addr};
use std::time::Duration;

use crate::PortAddress;
use crate::socks::{self, Command, Credentials, Destination, RequestError, SocksTimeouts};

/// The time limit for Tor's answer to `RESOLVE`.
const ANSWER_MAX: Duration = Duration::from_secs(10);

/// The reason a port is not Tor's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum NotTor {
    /// Nothing listens there, or this process may not connect.
    #[error("cannot connect ({0})")]
    Closed(io::ErrorKind),
    /// The server stays silent or closes the connection.
    #[error("the listener is not responding")]
    Silent,
    /// The server is not SOCKS, or does not accept username and password authentication.
    #[error("the listener is not Tor")]
    OtherMethod,
    /// The server does not support Tor's extension.
    #[error("the listener is a SOCKS proxy, but not Tor")]
    OtherProxy,
}

/// Sends a SOCKS request that only Tor answers. No traffic leaves this host.
///
/// # Errors
///
/// The reason the port is not Tor's, within 10 s.
pub async fn is_tor(socks: &PortAddress) -> Result<(), NotTor> {
    is_tor_within(ANSWER_MAX, socks).await
}

async fn is_tor_within(answer_max: Duration, socks: &PortAddress) -> Result<(), NotTor> {
    let mut random = [0];
    getrandom::fill(&mut random).expect("the system's generator answers");
    // A random documentation address (RFC 5737).
    let asked = Ipv4Addr::new(192, 0, 2, random[0]);
    let answer = resolve(answer_max, socks, asked).await?;
    // req: TOR-25
    if answer != Some(IpAddr::V4(asked)) {
        return Err(NotTor::OtherProxy);
    }
    Ok(())
}

/// Resolves an address. Returns `None` if the command is refused.
async fn resolve(
    answer_max: Duration,
    socks: &PortAddress,
    address: Ipv4Addr,
) -> Result<Option<IpAddr>, NotTor> {
    let patience = SocksTimeouts { answer: answer_max, connection: answer_max };
    let to = Destination { host: address.to_string(), port: 0 };
    match socks::request(patience, socks, &Credentials::generate(), Command::Resolve, &to).await {
        Ok((_, answer)) => Ok(answer),
        Err(RequestError::Broken(_) | RequestError::Failed(_) | RequestError::BadName) => Ok(None),
        Err(RequestError::Closed(kind)) => Err(NotTor::Closed(kind)),
        Err(RequestError::OtherMethod) => Err(NotTor::OtherMethod),
        Err(RequestError::AuthBroken(_) | RequestError::AuthTimedOut | RequestError::TimedOut) => {
            Err(NotTor::Silent)
        }
    }
}

#[cfg(test)]
pub(crate) mod tests;
