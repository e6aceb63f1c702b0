//! The vectors of spec/vectors/body.json for the signals of spec/nat.md.

use core::net::{IpAddr, SocketAddr};

use tortalk_model::bytes::Writer;
use tortalk_model::nat::{Signal, SignalKind};
use tortalk_seal::{Body, BodyType};
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector};

use super::body::{decode, good, rule, trailing};

const SIGNAL: u16 = 10;
const REQUEST: u8 = 1;
const READY: u8 = 2;
const OFFER: u8 = 3;
const ANSWER: u8 = 4;
/// 11.22.33.44:40000.
const V4: &[u8] = &[4, 11, 22, 33, 44, 0x9c, 0x40];
/// `[2a00:1::2]:50000`.
const V6: &[u8] = &[6, 0x2a, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 2, 0xc3, 0x50];
/// 192.168.1.1:80.
const PRIVATE: &[u8] = &[4, 192, 168, 1, 1, 0, 80];

// req: NAT-04
#[test]
fn a_signal_is_written_as_it_was_read_and_never_with_five_candidates() {
    let parse = |bytes: &[u8]| Body::parse(BodyType(SIGNAL), bytes).expect("a valid signal");
    for bytes in valid().iter().map(|vector| vector.bytes("bytes")) {
        assert_eq!(parse(&bytes).to_bytes(), Ok(bytes));
    }
    let mut body = parse(&endpoint(OFFER, 2, 4, &[V4; 4]));
    let Body::Signal(Signal { kind: SignalKind::Offer(offer), .. }) = &mut body else {
        panic!("{body:?} is not an offer");
    };
    offer.candidates.push(offer.candidates[0]);
    assert!(body.to_bytes().is_err());
}

pub(crate) fn vectors() -> Vec<Vector> {
    [valid(), invalid()].concat()
}

pub(crate) fn signal_fields(outcome: Outcome, signal: &Signal) -> Outcome {
    let (kind, endpoint) = match &signal.kind {
        SignalKind::Request => (REQUEST, None),
        SignalKind::Ready => (READY, None),
        SignalKind::Offer(endpoint) => (OFFER, Some(endpoint)),
        SignalKind::Answer(endpoint) => (ANSWER, Some(endpoint)),
    };
    let outcome = outcome.value("kind", kind).hex("session", signal.session.as_bytes());
    let Some(endpoint) = endpoint else { return outcome };
    outcome
        .hex("secret", *endpoint.secret)
        .hex("certificate_hash", endpoint.certificate_hash)
        .value("nat", endpoint.nat.0)
        .value("candidates", endpoint.candidates.iter().map(candidate).collect::<Vec<_>>())
}

fn candidate(address: &SocketAddr) -> String {
    let writer = match address.ip() {
        IpAddr::V4(ip) => Writer::new().u8(4).raw(&ip.octets()),
        IpAddr::V6(ip) => Writer::new().u8(6).raw(&ip.octets()),
    };
    hex::encode(writer.u16(address.port()).into_vec())
}

fn head(kind: u8) -> Vec<u8> {
    [kind].into_iter().chain(0x10..0x20).collect()
}

fn endpoint(kind: u8, nat: u8, count: u8, candidates: &[&[u8]]) -> Vec<u8> {
    let writer = Writer::new().raw(&head(kind)).raw(&[0x5e; 32]).raw(&[0xce; 32]);
    writer.u8(nat).u8(count).raw(&candidates.concat()).into_vec()
}

#[rustfmt::skip] // a table
fn valid() -> Vec<Vector> {
    let req = ["NAT-04", "NAT-10"];
    let row = |id, comment, bytes: Vec<u8>| good(id, &req, comment, SIGNAL, &bytes);
    vec![
        row("signal-request", "A Request has no endpoint.", head(REQUEST)),
        row("signal-ready", "A Ready has no endpoint.", head(READY)),
        row("signal-offer", "An IPv4 and an IPv6 candidate.", endpoint(OFFER, 2, 2, &[V4, V6])),
        row("signal-answer", "One candidate.", endpoint(ANSWER, 3, 1, &[V4])),
        row("signal-no-candidate", "The list may be empty.", endpoint(OFFER, 4, 0, &[])),
        row("signal-longest", "Four IPv6 candidates.", endpoint(ANSWER, 1, 4, &[V6; 4])),
        row("signal-nat-unknown", "An unknown `nat` is accepted.", endpoint(OFFER, 255, 1, &[V4])),
        row("signal-private", "A private candidate parses; the receiver drops it later.",
            endpoint(OFFER, 0, 2, &[PRIVATE, V4])),
    ]
}

#[rustfmt::skip] // a table
fn invalid() -> Vec<Vector> {
    let unknown = |id, comment, bytes: Vec<u8>| rule(id, &["NAT-04"], comment, SIGNAL, &bytes);
    let too_many = |id, comment, bytes: Vec<u8>| decode(id, &["NAT-04"], comment, SIGNAL, &bytes);
    let layout = |id, comment, bytes: &[u8]| decode(id, &["SEA-28"], comment, SIGNAL, bytes);
    let family = |family: u8, like: &[u8]| [&[family], &like[1..]].concat();
    let offer = endpoint(OFFER, 2, 1, &[V4]);
    vec![
        unknown("signal-kind-0", "There is no kind 0.", head(0)),
        unknown("signal-kind-5", "There is no kind 5.", head(5)),
        unknown("signal-kind-131", "The high bit makes another kind.", head(0x83)),
        unknown("signal-family-0", "There is no family 0.",
            endpoint(OFFER, 2, 1, &[&family(0, V4)])),
        unknown("signal-family-1", "STUN's number for IPv4 is not a family here.",
            endpoint(OFFER, 2, 1, &[&family(1, V4)])),
        unknown("signal-family-5", "An unknown family after a valid candidate.",
            endpoint(ANSWER, 2, 2, &[V4, &family(5, V6)])),
        too_many("signal-offer-5", "Five candidates.", endpoint(OFFER, 2, 5, &[V4; 5])),
        too_many("signal-answer-5", "Five candidates.", endpoint(ANSWER, 2, 5, &[V6; 5])),
        too_many("signal-count-255", "The largest count and one candidate.",
            endpoint(OFFER, 2, 255, &[V4])),
        layout("signal-empty", "No bytes.", &[]),
        layout("signal-session-cut", "A byte of the session is missing.", &head(REQUEST)[..16]),
        layout("signal-no-endpoint", "An Offer without an endpoint.", &head(OFFER)),
        layout("signal-hash-cut", "A byte of the certificate hash is missing.", &offer[..80]),
        layout("signal-no-count", "The count is missing.", &offer[..82]),
        layout("signal-candidate-missing", "A count of 2 and one candidate.",
            &endpoint(ANSWER, 2, 2, &[V4])),
        layout("signal-address-cut", "Family 6 with 4 bytes of address.",
            &endpoint(OFFER, 2, 1, &[&family(6, V4)])),
        layout("signal-port-cut", "A byte of the port is missing.", &offer[..89]),
        layout("signal-request-trailing", "A byte too many.", &trailing(head(REQUEST))),
        layout("signal-ready-endpoint", "A Ready with an endpoint.", &endpoint(READY, 2, 1, &[V4])),
        layout("signal-offer-trailing", "A byte too many.", &trailing(offer.clone())),
        layout("signal-candidate-extra", "A count of 1 and two candidates.",
            &endpoint(ANSWER, 2, 1, &[V4, V4])),
    ]
}
