//! Link version 2, whose record keys also depend on X-Wing.

use orion::KP;
use orion::hazardous::kem::xwing;
use tortalk_link::{Link, LinkError, PeerViolation, Role};
use tortalk_model::limits::{AUTH_TIMEOUT, KEY_EXCHANGE_TIMEOUT};
use tortalk_testkit::Seeded;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};
use tortalk_wire::Frame;

use crate::common::raw::{RawPeer, hybrid_key, messages};
use crate::common::{START, frames, initiator, is_authenticated, pass, person, responder};

fn hybrid(role: Role, n: u8) -> Link {
    Link::hybrid(role, person(n), AUTH_TIMEOUT, START, &mut Seeded::new(n.into()))
}

fn key_pair(seed: [u8; 32]) -> xwing::KeyPair {
    xwing::KeyPair::try_from(&xwing::DecapsulationKey::from(seed)).expect("any seed")
}

/// Returns a responder that awaits the X-Wing key of a peer who knows the X25519 secret.
fn after_auth() -> (Link, RawPeer) {
    let (mut link, mut raw) = (hybrid(Role::Responder, 2), RawPeer::new(Role::Initiator, [7; 32]));
    link.receive(&raw.message_1(&[2, 0, 1, 0, 2]), START).expect("a valid message");
    raw.read_2(&messages(&link.take_output())[0]);
    raw.version = 2;
    link.receive(&raw.auth_record(&person(1)), START).expect("a valid Auth");
    assert!(link.next_event().is_none());
    (link, raw)
}

// req: LNK-53
#[test]
fn the_x25519_secret_alone_opens_no_frame() {
    let ((mut link, mut raw), pair) = (after_auth(), key_pair([9; 32]));
    link.receive(&raw.record(pair.public().as_ref()), START).unwrap();
    assert!(!link.has_output(), "nothing precedes the admission");
    link.admit();
    link.send(&Frame::Pull);
    let output = link.take_output();
    let (first, rest) = output.split_at(2 + 1120 + 16);
    assert!(raw.opens_any(&messages(first)) && !raw.opens_any(&messages(rest)));
    let ciphertext = xwing::Ciphertext::try_from(&raw.read_records(first)[0][..]).unwrap();
    raw.mix(pair.decap(&ciphertext).unwrap().unprotected_as_ref());
    assert_eq!(raw.read_records(rest)[1], Frame::Pull.encode());
    link.receive(&raw.record(&Frame::End.encode()), START).unwrap();
}

// req: LNK-54
#[test]
fn anything_but_a_valid_key_closes_the_link() {
    for plain in [Frame::Pull.encode(), vec![0xff; 1216], vec![1; 1217]] {
        let (mut link, mut raw) = after_auth();
        assert_eq!(
            link.receive(&raw.record(&plain), START),
            Err(PeerViolation::KeyExchange.into())
        );
        assert!(!link.has_output() && link.next_event().is_none());
    }
}

// req: LNK-45
#[test]
fn the_limit_grows_to_twenty_seconds_only_once_the_key_exchange_has_begun() {
    let (short, long) = (Some(START + AUTH_TIMEOUT), Some(START + KEY_EXCHANGE_TIMEOUT));
    let (mut a, mut b) = (hybrid(Role::Initiator, 1), hybrid(Role::Responder, 2));
    pass(&mut a, &mut b, 99).unwrap();
    assert_eq!([a.next_deadline(), b.next_deadline()], [short, short]);
    pass(&mut b, &mut a, 99).unwrap();
    assert_eq!(a.next_deadline(), long);
    let output = a.take_output();
    let (auth, _key) = output.split_at(2 + messages(&output)[0].len());
    let (most, last) = auth.split_at(auth.len() - 1);
    b.receive(most, START).unwrap();
    assert_eq!(b.next_deadline(), short);
    b.receive(last, START).unwrap();
    assert_eq!(b.next_deadline(), long);
    for mut link in [a, b] {
        assert_eq!(link.tick(START + AUTH_TIMEOUT), Ok(()));
        assert_eq!(link.tick(START + KEY_EXCHANGE_TIMEOUT), Err(LinkError::Timeout));
    }
}

#[test]
fn both_versions_link_in_two_round_trips() {
    for (mut a, mut b, version) in [
        (hybrid(Role::Initiator, 1), hybrid(Role::Responder, 2), 2),
        (hybrid(Role::Initiator, 1), responder(2), 1),
        (initiator(1), hybrid(Role::Responder, 2), 1),
    ] {
        b.send(&Frame::End);
        for _ in 0..2 {
            pass(&mut a, &mut b, 7).unwrap();
            b.admit();
            pass(&mut b, &mut a, 7).unwrap();
        }
        assert_eq!(
            [&mut a, &mut b].map(|end| is_authenticated(end).unwrap().version),
            [version; 2]
        );
        assert_eq!(frames(&mut a), [Frame::End]);
    }
}

#[test]
fn removing_version_2_in_transit_breaks_the_handshake() {
    let (mut a, mut b) = (hybrid(Role::Initiator, 1), hybrid(Role::Responder, 2));
    let mut first = a.take_output();
    assert_eq!(first.pop(), Some(2));
    first.push(1);
    b.receive(&first, START).unwrap();
    assert!(pass(&mut b, &mut a, usize::MAX).is_err());
}

#[test]
fn vectors() {
    let run = |vector: &Vector| {
        if vector.input.contains_key("public") {
            let (mut link, mut raw) = after_auth();
            let result = link.receive(&raw.record(&vector.array::<1216>("public")), START);
            return result.map_or(Verdict::Rule, |()| Verdict::Ok).into();
        }
        let (pair, eseed) =
            (key_pair(vector.array("seed")), xwing::Eseed::from(vector.array::<64>("eseed")));
        let (secret, ciphertext) = pair.public().encap_deterministic(&eseed).unwrap();
        let (public, ciphertext): (&[u8], &[u8]) = (pair.public().as_ref(), ciphertext.as_ref());
        Outcome::ok()
            .hex("public", public)
            .hex("ciphertext", ciphertext)
            .hex("next_key", hybrid_key(&vector.array("key"), secret.unprotected_as_ref()))
    };
    let mut vector =
        Vector::refused("link-hybrid-key", &["LNK-53"], "one direction's key", Verdict::Ok)
            .hex("seed", [1; 32])
            .hex("eseed", [2; 64])
            .hex("key", [3; 32]);
    vector.output = run(&vector).output;
    let about = "The initiator's X-Wing key has `seed`, and the responder encapsulates with \
                 `eseed`. `key` is a record key from Noise, and `next_key` replaces it. A \
                 vector with `public` has a key that the responder refuses.";
    let invalid = Vector::refused(
        "link-hybrid-invalid",
        &["LNK-54"],
        "coefficients above the modulus",
        Verdict::Rule,
    )
    .hex("public", [0xff; 1216]);
    check("link-hybrid.json", about, vec![vector, invalid], run);
}
