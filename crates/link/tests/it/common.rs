//! Shared test helpers: a hand-written peer and a pair of connected links.

pub(crate) mod raw;

use std::sync::Arc;

use tortalk_keys::IdentitySecret;
use tortalk_link::{Link, LinkError, LinkEvent, LinkSelf, PeerAuth};
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::AUTH_TIMEOUT;
use tortalk_model::{DeviceId, InstanceId, MonoMillis};
use tortalk_testkit::Seeded;
use tortalk_wire::Frame;

pub(crate) const START: MonoMillis = MonoMillis(1_000_000);

/// The twelve well-known encodings of low-order points: canonical or not, with and without the bit
/// that X25519 ignores.
pub(crate) const LOW_ORDER: [&str; 12] = [
    "0000000000000000000000000000000000000000000000000000000000000000",
    "0100000000000000000000000000000000000000000000000000000000000000",
    "e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800",
    "5f9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f1157",
    "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
    "edffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
    "eeffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
    "cdeb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b880",
    "4c9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f11d7",
    "d9ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff",
    "daffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff",
    "dbffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff",
];

/// Derives an identity, device id and instance id from `n`.
pub(crate) fn person(n: u8) -> LinkSelf {
    LinkSelf {
        identity: Arc::new(IdentitySecret::from_seed([n; 32])),
        device_id: DeviceId::from_bytes([n; 8]),
        instance_id: InstanceId::from_bytes([n; 16]),
    }
}

/// Entropy source that yields exactly one ephemeral key.
pub(crate) struct OneKey(pub [u8; 32]);

impl Entropy for OneKey {
    fn fill(&mut self, out: &mut [u8]) {
        out.copy_from_slice(&self.0);
    }
}

pub(crate) fn initiator(n: u8) -> Link {
    Link::initiator(person(n), AUTH_TIMEOUT, START, &mut Seeded::new(u64::from(n)))
}

pub(crate) fn responder(n: u8) -> Link {
    Link::responder(person(n), AUTH_TIMEOUT, START, &mut Seeded::new(u64::from(n)))
}

/// Drains all events.
pub(crate) fn events(link: &mut Link) -> Vec<LinkEvent> {
    std::iter::from_fn(|| link.next_event()).collect()
}

/// Drains all events as frames. Panics on any other event.
pub(crate) fn frames(link: &mut Link) -> Vec<Frame> {
    let frame = |event| match event {
        LinkEvent::Frame(frame) => frame,
        other @ LinkEvent::Authenticated(_) => panic!("{other:?} is no frame"),
    };
    events(link).into_iter().map(frame).collect()
}

pub(crate) fn is_authenticated(link: &mut Link) -> Option<PeerAuth> {
    match link.next_event() {
        Some(LinkEvent::Authenticated(peer)) => Some(peer),
        Some(other) => panic!("{other:?} before authentication"),
        None => None,
    }
}

/// Delivers all output of `from` to `to`, `piece` bytes at a time.
pub(crate) fn pass(from: &mut Link, to: &mut Link, piece: usize) -> Result<usize, LinkError> {
    let bytes = from.take_output();
    for piece in bytes.chunks(piece.max(1)) {
        to.receive(piece, START)?;
    }
    Ok(bytes.len())
}

/// Returns two connected links that are up and have no pending events.
pub(crate) fn pair() -> (Link, Link) {
    let (mut a, mut b) = (initiator(1), responder(2));
    for _ in 0..4 {
        pass(&mut a, &mut b, usize::MAX).expect("an honest initiator");
        b.admit();
        pass(&mut b, &mut a, usize::MAX).expect("an honest responder");
    }
    assert!(is_authenticated(&mut a).is_some() && is_authenticated(&mut b).is_some());
    assert!(!a.has_output() && !b.has_output());
    (a, b)
}
