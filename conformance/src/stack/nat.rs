//! Signals and public addresses (`spec/nat.md`, section 2).

use std::net::{IpAddr, SocketAddr};

use super::bytes::{Reader, join};
use super::{StackResult, rule};

/// The kinds of signal.
#[allow(missing_docs)] // named as nat.md names them
pub mod kind {
    pub const REQUEST: u8 = 1;
    pub const READY: u8 = 2;
    pub const OFFER: u8 = 3;
    pub const ANSWER: u8 = 4;
}

/// The networks that are not public. IPv6 addresses outside 2000::/3 are not public either.
const EXCLUDED: &str = "0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 \
    172.16.0.0/12 192.0.0.0/24 192.0.2.0/24 192.88.99.0/24 192.168.0.0/16 198.18.0.0/15 \
    198.51.100.0/24 203.0.113.0/24 224.0.0.0/3 2001::/23 2001:db8::/32 2002::/16 3fff::/20";

/// One step of an attempt at a direct link.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Signal {
    /// One of [`kind`].
    pub kind: u8,
    /// The attempt.
    pub session: [u8; 16],
    /// Present in an Offer or Answer.
    pub endpoint: Option<Endpoint>,
}

/// One side's credentials and addresses.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Endpoint {
    /// Its share of the probe passwords.
    pub secret: [u8; 32],
    /// The hash of its certificate.
    pub certificate_hash: [u8; 32],
    /// The kind of its NAT, as sent.
    pub nat: u8,
    /// Its candidates, public or not.
    pub candidates: Vec<SocketAddr>,
}

impl Signal {
    /// Parses a body of type 10.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`, according to SEA-28 and NAT-04.
    pub fn read(bytes: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        let (kind, session) = (reader.u8()?, reader.array()?);
        let endpoint = match kind {
            kind::REQUEST | kind::READY => None,
            kind::OFFER | kind::ANSWER => {
                let (secret, certificate_hash) = (reader.array()?, reader.array()?);
                let (nat, count) = (reader.u8()?, Reader::bounded(reader.u8()?.into(), 4)?);
                let candidates = (0..count).map(|_| read_candidate(&mut reader));
                let candidates = candidates.collect::<StackResult<_>>()?;
                Some(Endpoint { secret, certificate_hash, nat, candidates })
            }
            _ => return Err(rule("NAT-04: unknown kind")),
        };
        reader.end()?;
        Ok(Self { kind, session, endpoint })
    }

    /// Encodes the signal, valid or not.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        let mut bytes = join(&[&[self.kind], &self.session]);
        if let Some(Endpoint { secret, certificate_hash, nat, candidates }) = &self.endpoint {
            bytes.extend(join(&[secret, certificate_hash, &[*nat, candidates.len() as u8]]));
            bytes.extend(candidates.iter().flat_map(candidate));
        }
        bytes
    }
}

/// Parses one candidate.
///
/// # Errors
///
/// `rule` for an unknown family, `decode` if the input ends early.
pub fn read_candidate(reader: &mut Reader<'_>) -> StackResult<SocketAddr> {
    let ip = match reader.u8()? {
        4 => IpAddr::from(reader.array::<4>()?),
        6 => IpAddr::from(reader.array::<16>()?),
        _ => return Err(rule("NAT-04: unknown family")),
    };
    Ok(SocketAddr::new(ip, reader.u16()?))
}

/// Encodes one candidate.
#[must_use]
pub fn candidate(address: &SocketAddr) -> Vec<u8> {
    let family = if address.is_ipv4() { 4 } else { 6 };
    join(&[&[family], &octets(address.ip()), &address.port().to_be_bytes()])
}

/// Returns the 4 or 16 bytes of an address.
#[must_use]
pub fn octets(ip: IpAddr) -> Vec<u8> {
    match ip {
        IpAddr::V4(ip) => ip.octets().into(),
        IpAddr::V6(ip) => ip.octets().into(),
    }
}

/// Returns true if a node may offer or probe this address (NAT-12).
#[must_use]
pub fn is_public(address: &SocketAddr) -> bool {
    let ip = octets(address.ip());
    let is_in = |network: &str| {
        let (base, length) = network.split_once('/').expect("a network has a prefix length");
        let base = octets(base.parse().expect("a network has an address"));
        let mut bits = 0..length.parse::<usize>().expect("a prefix length is a number");
        base.len() == ip.len()
            && bits.all(|at| (base[at / 8] ^ ip[at / 8]) & (0x80 >> (at % 8)) == 0)
    };
    let is_global = address.is_ipv4() || is_in("2000::/3");
    address.port() >= 1024 && is_global && !EXCLUDED.split(' ').any(is_in)
}
