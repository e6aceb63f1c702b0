//! Properties of errands and answers that single vectors do not show.

use std::collections::BTreeSet;

use tortalk_errands::{Answer, Errand, Fetch, ListedId, ReplyKey, Request, cipher, published_key};
use tortalk_keys::{MailboxSecret, RelaySecret};
use tortalk_model::{Envelope, EnvelopeId, MailboxKey};
use tortalk_testkit::Seeded;

use crate::forging::{
    EXPIRY, HOUR, MAILBOX_SEED, RELAY_SEED, REPLY_KEY, at, envelope, mailbox, relay_of, seal,
};

// req: ERD-01
#[test]
fn errands_for_one_task_share_only_the_relay_and_the_expiry() {
    let (request, mut random) = (Request::Get(MailboxKey::from_bytes(mailbox())), Seeded::new(1));
    let [first, second] = [(); 2].map(|()| sealed(&request, &mut random));
    let common_len = 1 + first.relay().to_bytes().len() + 4;
    let mailbox = mailbox();
    let mut parts = first.as_bytes()[common_len..].windows(8).chain([&mailbox[..8]]);
    assert!(parts.all(|part| second.as_bytes().windows(8).all(|other| other != part)));
}

// req: ERD-02
#[test]
fn the_largest_envelope_fits_an_errand_and_an_answer() {
    let (largest, mut random) = (Box::new(parsed(66_761)), Seeded::new(1));
    let errand = sealed(&Request::Deposit(largest.clone(), Some([1; 16])), &mut random);
    let wrapper = errand.wrap(&mut random).expect("it fits");
    assert_eq!(wrapper.head().expires_at(), at(EXPIRY));
    assert_eq!(Errand::unwrap(&wrapper), Some(errand));
    let answer = Answer::Envelope(largest).wrap(&ReplyKey::new(REPLY_KEY), at(HOUR));
    assert_eq!(answer.head().size(), 66 * 1024);
}

// req: ERD-02
#[test]
fn another_kind_or_key_holds_no_errand() {
    let errand = seal(&[3; 33]);
    let holds_one = |key, kind| {
        let wrapper = cipher::wrap(key, (kind, &errand), at(EXPIRY), [1; 16]).expect("it fits");
        Errand::unwrap(&wrapper).is_some()
    };
    let published = published_key();
    assert!(holds_one(&published, 4) && !holds_one(&published, 5) && !holds_one(&REPLY_KEY, 4));
}

// req: ERD-03
#[test]
fn an_errand_is_shorter_than_the_largest_wrapper() {
    let padded = |len| {
        let mut errand = seal(&[3]);
        errand.resize(len, 0);
        Errand::parse(errand)
    };
    assert!(padded(67_583).is_some() && padded(67_584).is_none());
}

// req: ERD-04
#[test]
fn a_fetch_lists_the_first_255_ids() {
    let ids = Vec::from_iter((0..=255).map(|n| ListedId::from(EnvelopeId::from_bytes([n; 32]))));
    let (secret, key) = (RelaySecret::from_seed(RELAY_SEED), ReplyKey::new(REPLY_KEY));
    let owner = (&MailboxSecret::from_seed(MAILBOX_SEED), Some([9; 32]));
    let fetch = Fetch::sign(owner, ids.clone(), (secret.public(), at(EXPIRY), &key));
    let opened = sealed(&Request::Fetch(fetch), &mut Seeded::new(1)).open(&secret, at(HOUR));
    let Request::Fetch(fetch) = opened.expect("it is valid").request else { panic!("no fetch") };
    assert_eq!((fetch.listed(), fetch.deposit_key()), (&ids[..255], Some(&[9; 32])));
}

// req: ERD-05, ERD-10
#[test]
fn a_storage_receipt_is_one_wrapper_for_48_hours() {
    let (secret, key) = (RelaySecret::from_seed(RELAY_SEED), ReplyKey::new(REPLY_KEY));
    let fingerprints = Vec::from_iter((HOUR..HOUR + 144).map(|hour| {
        let wrapper =
            Answer::stored(&secret, &key, parsed(120).id(), at(hour)).wrap(&key, at(hour));
        assert!((at(hour + 25)..=at(hour + 72)).contains(&wrapper.head().expires_at()));
        wrapper.fingerprint()
    }));
    let periods = Vec::from_iter(fingerprints.chunk_by(|a, b| a == b).map(<[u64]>::len));
    assert_eq!(periods[1], 48);
}

// req: ERD-05
#[test]
fn different_answers_never_share_a_nonce() {
    let (key, mut nonces) = (ReplyKey::new(REPLY_KEY), BTreeSet::new());
    for (drop_seq, hour) in [(1, HOUR), (2, HOUR), (1, HOUR + 48)] {
        let wrapper = Answer::Registered { drop_seq }.wrap(&key, at(hour));
        assert!(nonces.insert(wrapper.head().nonce().to_vec()));
    }
}

fn parsed(len: usize) -> Envelope {
    Envelope::parse(envelope(len)).expect("it is valid")
}

fn sealed(request: &Request, random: &mut Seeded) -> Errand {
    let inside = (&ReplyKey::new(REPLY_KEY), request);
    Errand::seal(&relay_of(RELAY_SEED), at(EXPIRY), inside, random).expect("the key is valid")
}
