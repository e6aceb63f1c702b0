//! The layout of a signal (spec/nat.md, section 2).

use core::net::{IpAddr, SocketAddr};

use tortalk_model::SessionId;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::nat::CANDIDATES_MAX;
use tortalk_model::nat::{Endpoint, NatKind, Signal, SignalKind};

use super::{BodyError, too_long};

const REQUEST: u8 = 1;
const READY: u8 = 2;
const OFFER: u8 = 3;
const ANSWER: u8 = 4;

pub(super) fn parse(bytes: &[u8]) -> Result<Signal, BodyError> {
    let mut reader = Reader::new(bytes);
    let kind = reader.u8("kind")?;
    let session = SessionId::from_bytes(reader.array("session")?);
    let kind = match kind {
        REQUEST => SignalKind::Request,
        READY => SignalKind::Ready,
        OFFER => SignalKind::Offer(parse_endpoint(&mut reader)?),
        ANSWER => SignalKind::Answer(parse_endpoint(&mut reader)?),
        // req: NAT-04
        _ => return Err(BodyError::SignalKind(kind)),
    };
    reader.finish()?;
    Ok(Signal::new(session, kind))
}

fn parse_endpoint(reader: &mut Reader<'_>) -> Result<Box<Endpoint>, BodyError> {
    let (secret, certificate_hash) = (reader.array("secret")?, reader.array("certificate_hash")?);
    let nat = NatKind(reader.u8("nat")?);
    // req: NAT-04
    let count = reader.count8("count", CANDIDATES_MAX)?;
    let candidates = (0..count).map(|_| parse_candidate(reader)).collect::<Result<_, _>>()?;
    Ok(Box::new(Endpoint::new(secret, certificate_hash, nat, candidates)))
}

fn parse_candidate(reader: &mut Reader<'_>) -> Result<SocketAddr, BodyError> {
    let ip = match reader.u8("family")? {
        4 => IpAddr::from(reader.array::<4>("address")?),
        6 => IpAddr::from(reader.array::<16>("address")?),
        // req: NAT-04
        family => return Err(BodyError::AddressFamily(family)),
    };
    Ok(SocketAddr::new(ip, reader.u16("port")?))
}

pub(super) fn to_bytes(signal: &Signal) -> Result<Vec<u8>, BodyError> {
    let (kind, endpoint) = match &signal.kind {
        SignalKind::Request => (REQUEST, None),
        SignalKind::Ready => (READY, None),
        SignalKind::Offer(endpoint) => (OFFER, Some(endpoint)),
        SignalKind::Answer(endpoint) => (ANSWER, Some(endpoint)),
    };
    let mut writer = Writer::new().u8(kind).raw(signal.session.as_bytes());
    let Some(endpoint) = endpoint else { return Ok(writer.into_vec()) };
    let count = endpoint.candidates.len();
    if count > CANDIDATES_MAX {
        return Err(too_long("count", count, CANDIDATES_MAX));
    }
    writer = writer.raw(&*endpoint.secret).raw(&endpoint.certificate_hash);
    writer = writer.u8(endpoint.nat.0).u8(count as u8);
    for candidate in &endpoint.candidates {
        writer = match candidate.ip() {
            IpAddr::V4(ip) => writer.u8(4).raw(&ip.octets()),
            IpAddr::V6(ip) => writer.u8(6).raw(&ip.octets()),
        };
        writer = writer.u16(candidate.port());
    }
    Ok(writer.into_vec())
}
