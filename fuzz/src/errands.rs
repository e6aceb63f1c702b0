//! Errands, and a relay's answers to them.

use core::time::Duration;

use orion::hazardous::aead::chacha20poly1305::{ChaCha20Poly1305, Nonce, SecretKey};
use tortalk_errands::{Answer, Errand, ReplyKey, cipher};
use tortalk_keys::RelaySecret;
use tortalk_keys::fuzzing::with_any_signature;
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_keys::relay_proof::errand::agree_with_relay;
use tortalk_model::UnixMillis;
use tortalk_model::hash::{self, label};

use crate::link::ConstantEntropy;

/// The relay and the time of `errand.json`, so that its errands are authentic seeds.
const RELAY_SEED: [u8; 32] = [0x31; 32];
const HOUR: u32 = 500_000;
const NOW: UnixMillis = UnixMillis(HOUR as u64 * 3_600_000);
const REPLY_KEY: [u8; 32] = [0x32; 32];

/// Checks the input as an errand, and as the request inside one.
pub fn errand(bytes: &[u8]) {
    let secret = RelaySecret::from_seed(RELAY_SEED);
    if let Some(errand) = Errand::parse(bytes.to_vec()) {
        assert!(errand.as_bytes() == bytes);
        assert!(errand.open(&secret, NOW).is_none() || errand.relay().key() == secret.public());
        if let Some(wrapper) = errand.wrap(&mut ConstantEntropy(1)) {
            assert!(Errand::unwrap(&wrapper) == Some(errand));
        }
    }
    // No mutation of a ciphertext opens, so the inner layout is reached by sealing the input.
    let relay = RelayAddress::new(RelayHost::Name("relay.example".into()), 443, secret.public());
    let relay = relay.expect("the address is valid");
    let Some(errand) = Errand::parse(seal(&relay, bytes)) else { return };
    if let Some(opened) = with_any_signature(|| errand.open(&secret, NOW)) {
        let inside = (&opened.reply_key, &opened.request);
        let again = Errand::seal(&relay, NOW, inside, &mut ConstantEntropy(1));
        assert!(again == Some(errand), "the request is not canonical");
    }
}

/// Checks that the payload of an answer is canonical, and that its wrapper holds it.
pub fn answer(bytes: &[u8]) {
    let Some(answer) = Answer::parse(bytes) else { return };
    assert!(answer.to_bytes() == bytes, "the answer is not canonical");
    let wrapper = answer.wrap(&ReplyKey::new(REPLY_KEY), NOW);
    let (kind, payload) = cipher::open(&REPLY_KEY, &wrapper).expect("it is for this key");
    assert!(kind == cipher::KIND_ANSWER && *payload == bytes);
    let [earliest, latest] = [25, 72].map(|h| NOW.saturating_add(Duration::from_secs(h * 3600)));
    assert!((earliest..=latest).contains(&wrapper.head().expires_at()));
}

fn seal(relay: &RelayAddress, request: &[u8]) -> Vec<u8> {
    let (ephemeral, shared) = agree_with_relay([1; 32], &relay.key()).expect("the key is valid");
    let address = relay.to_bytes();
    let clear = [&[address.len() as u8][..], &address, &HOUR.to_be_bytes(), &ephemeral].concat();
    let key = SecretKey::from(hash::labelled(label::ERRAND_KEY, &[&shared[..], &clear]));
    let plain = [&REPLY_KEY[..], request].concat();
    let mut sealed = vec![0; plain.len() + 16];
    ChaCha20Poly1305::seal(&key, &Nonce::from([0; 12]), &plain, None, &mut sealed)
        .expect("it fits");
    [clear, sealed].concat()
}
