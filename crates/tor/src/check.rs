//! What counts as Tor (spec/tor.md, section 5.1).

use std::io;
use std::net::{IpAddr, Ipv4Addr};
use std::time::Duration;

use crate::PortAddress;
use crate::socks::{self, Command, Credentials, Destination, Patience, RequestError};

/// The time limit for Tor's answer to `RESOLVE`.
const ANSWER_MAX: Duration = Duration::from_secs(10);

/// Why a port is not that of a Tor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum NotTor {
    /// Nobody listens there, or this program may not open it.
    #[error("cannot connect ({0})")]
    Closed(io::ErrorKind),
    /// What listens there says nothing, or hangs up.
    #[error("the listener is not responding")]
    Silent,
    /// No SOCKS, or one that takes no user name and password.
    #[error("the listener is not Tor")]
    OtherMethod,
    /// It does not know what Tor alone knows.
    #[error("the listener is a SOCKS proxy, but not Tor")]
    OtherProxy,
}

/// Asks a SOCKS port for what only Tor answers. Nothing leaves this machine for it.
///
/// # Errors
/// What is there instead, after 10 s at the latest.
pub async fn is_tor(socks: &PortAddress) -> Result<(), NotTor> {
    is_tor_within(ANSWER_MAX, socks).await
}

async fn is_tor_within(answer_max: Duration, socks: &PortAddress) -> Result<(), NotTor> {
    let mut random = [0];
    getrandom::fill(&mut random).expect("the system's generator answers");
    // One that is nobody's (RFC 5737), and another one each time.
    let asked = Ipv4Addr::new(192, 0, 2, random[0]);
    let answer = resolve(answer_max, socks, asked).await?;
    // req: TOR-25
    if answer != Some(IpAddr::V4(asked)) {
        return Err(NotTor::OtherProxy);
    }
    Ok(())
}

/// The answer for an address; none where the command is refused.
async fn resolve(
    answer_max: Duration,
    socks: &PortAddress,
    address: Ipv4Addr,
) -> Result<Option<IpAddr>, NotTor> {
    let patience = Patience { answer: answer_max, connection: answer_max };
    let to = Destination { host: address.to_string(), port: 0 };
    match socks::request(patience, socks, &Credentials::draw(), Command::Resolve, &to).await {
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
mod tests;
