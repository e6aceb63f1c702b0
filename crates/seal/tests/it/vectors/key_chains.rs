//! Test vectors for capsules and key chains (spec/vectors/key-chains.json).

use orion::hazardous::aead::chacha20poly1305::{ChaCha20Poly1305, Nonce, SecretKey};
use tortalk_keys::{IdentitySecret, message};
use tortalk_model::hash::{self, label};
use tortalk_model::message_id::message_id;
use tortalk_model::{Envelope, IdentityKey, UnixMillis};
use tortalk_seal::key_chain::ReceivingChains;
use tortalk_seal::{OpenError, OpenedMessage, SealingSecret, Unsealed, unseal};
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};
use x25519_dalek::{X25519_BASEPOINT_BYTES as BASE, x25519};

use super::forge::{ALICE, BOB, BOBS_KEY, CAROL, Forge, RawSigned, identity};
use super::sealed::{FixedEntropy, open_verdict};

const ABOUT: &str = "The identity `me`, with the sealing key of `recipient_seed` and the single \
    prekey of `prekey_secret`, opens `envelopes` in order. Each result is the message's body, \
    `no key`, or the number of slots and `stale`. `prekey` and `number` are those of the last \
    capsule. The construction has had no outside review.";

pub(super) const PREKEY_SECRET: [u8; 32] = [0x50; 32];
const ALICES_PREKEY: [u8; 32] = [0x41; 32];
const HELLO: &str = "68656c6c6f";
const NO_KEY: &str = "no key";

// req: KCH-01, KCH-02, KCH-03, KCH-04
#[test]
fn key_chains() {
    let run = |vector: &Vector| run(vector).unwrap_or_else(|error| open_verdict(error).into());
    check("key-chains.json", ABOUT, [accepted(), refused()].concat(), run);
}

fn capsule_for(recipient: [u8; 32], mode: u8, payload: &[u8]) -> Forge {
    let (alice, number) = (IdentitySecret::from_seed(ALICE), 7_u64.to_be_bytes());
    let mut forge = Forge::of(
        [&[3, mode][..], alice.public().as_bytes(), &ALICES_PREKEY, &number, payload].concat(),
    );
    let header = forge.header.to_bytes();
    forge.signature =
        *message::sign_capsule(&alice, (&identity(recipient), &header), &forge.signed).as_bytes();
    forge
}

pub(super) fn capsule(mode: u8, payload: &[u8]) -> Forge {
    capsule_for(BOB, mode, payload)
}

pub(super) fn whole(signed: &RawSigned, signer: [u8; 32]) -> Vec<u8> {
    let signature = message::sign(&IdentitySecret::from_seed(signer), &signed.bytes());
    [&signed.bytes()[..], signature.as_bytes()].concat()
}

/// Encrypts `inside` under the slot of `announced`. Chain 0 has a share of small order.
pub(super) fn chained(chain: u8, index: u32, announced: &RawSigned, inside: &[u8]) -> Forge {
    let share = if chain == 0 { [0; 32] } else { x25519([chain; 32], BASE) };
    let (prekey, alice, bob) = (x25519(PREKEY_SECRET, BASE), identity(ALICE), identity(BOB));
    let keys = [share, prekey, *alice.as_bytes(), *bob.as_bytes()].concat();
    let first = hash::keyed(&x25519(PREKEY_SECRET, share), label::CHAIN_START, &[&keys]);
    let at_index = (0..index).fold(first, |key, _| hash::keyed(&key, label::CHAIN_NEXT, &[]));
    let id = message_id(&alice, &bob, &tortalk_model::Nonce::from_bytes([8; 16]));
    let signed_hash = hash::labelled(label::SIGNED_HASH, &[&announced.bytes()]);
    let slot = [&id.as_bytes()[..], &signed_hash, &share, &index.to_be_bytes()].concat();
    let seed = hash::keyed(&at_index, label::CHAIN_SEED, &[]);
    let key = SecretKey::from(hash::keyed(&seed, label::CHAIN_KEY, &[&slot]));
    let mut ciphertext = vec![0; inside.len() + 16];
    ChaCha20Poly1305::seal(&key, &Nonce::from([0; 12]), inside, None, &mut ciphertext)
        .expect("it fits");
    capsule(1, &[slot, ciphertext].concat())
}

fn text(chain: u8, index: u32) -> Forge {
    chained(chain, index, &RawSigned::text(), &whole(&RawSigned::text(), ALICE))
}

fn with_input(vector: Vector, envelopes: &[Forge]) -> Vector {
    let envelopes = envelopes.iter().map(|forge| hex::encode(forge.envelope().as_bytes()));
    vector
        .hex("recipient_seed", BOBS_KEY)
        .hex("me", identity(BOB).as_bytes())
        .hex("prekey_secret", PREKEY_SECRET)
        .value("envelopes", Vec::from_iter(envelopes))
}

fn accepted() -> Vec<Vector> {
    let ok = |id, req, comment, envelopes: &[Forge], results: &[&str]| {
        let vector = with_input(Vector::ok(id, &[req], comment), envelopes);
        vector.gives("results", results).gives_hex("prekey", ALICES_PREKEY).gives("number", 7)
    };
    let plain = capsule(0, &whole(&RawSigned::text(), ALICE));
    let twice = [1, 0, 0, 1].map(|index| text(1, index));
    let damaged = [capsule(1, &[&[9; 96][..], &[0; 20]].concat()), text(1, 0)];
    vec![
        ok("plain", "KCH-01", "a plain text", &[plain], &[HELLO]),
        ok("stale", "KCH-02", "two slots", &[capsule(2, &[9; 200])], &["2 stale"]),
        ok("first", "KCH-05", "index 0", &[text(1, 0)], &[HELLO]),
        ok("small-order", "KCH-06", "an all-zero share", &[text(0, 0)], &[NO_KEY]),
        ok("erased", "KCH-12", "indices 1, 0, 0 and 1", &twice, &[HELLO, HELLO, NO_KEY, NO_KEY]),
        ok("prekey-used", "KCH-12", "two chains", &[text(1, 0), text(2, 0)], &[HELLO, NO_KEY]),
        ok("prekey-kept", "KCH-12", "a wrong tag, then a text", &damaged, &[NO_KEY, HELLO]),
        ok("farthest", "KCH-13", "index 16,384", &[text(1, 16_384)], &[HELLO]),
        ok("too-far", "KCH-13", "16,385, then 0", &[text(1, 16_385), text(1, 0)], &[NO_KEY; 2]),
    ]
}

fn refused() -> Vec<Vector> {
    use Verdict::{Audience, Decode, Rule, Signature};
    let no = |id, req, comment, verdict, forge| {
        with_input(Vector::refused(id, &[req], comment, verdict), &[forge])
    };
    let honest = |signed: RawSigned, signer| chained(1, 0, &signed, &whole(&signed, signer));
    let (hello, carol) = (whole(&RawSigned::text(), ALICE), *identity(CAROL).as_bytes());
    let carols = whole(&RawSigned { sender: carol, ..RawSigned::text() }, CAROL);
    let other = RawSigned { counter: 12, ..RawSigned::text() };
    let (mut moved, mut swapped) = (text(1, 0), text(1, 0));
    moved.header.expires_at = UnixMillis(0);
    swapped.signed[34] ^= 1;
    let for_carol = RawSigned { audience: carol, ..RawSigned::text() };
    vec![
        no("recipient", "KCH-01", "signed for Carol", Signature, capsule_for(CAROL, 0, &hello)),
        no("header", "KCH-01", "resealed with another expiry", Signature, moved),
        no("prekey", "KCH-01", "a changed prekey", Signature, swapped),
        no("short", "KCH-02", "73 bytes", Decode, Forge::of(vec![3; 73])),
        no("mode", "KCH-02", "mode 3", Decode, capsule(3, &hello)),
        no("no-tag", "KCH-02", "15 bytes after the slot", Decode, capsule(1, &[9; 115])),
        no("no-slot", "KCH-02", "an empty stale notice", Decode, capsule(2, &[])),
        no("half-slot", "KCH-02", "one and a half slots", Decode, capsule(2, &[9; 150])),
        no("author", "KCH-03", "Carol's text in Alice's capsule", Rule, capsule(0, &carols)),
        no("slot", "KCH-04", "another text's slot", Rule, chained(1, 0, &other, &hello)),
        no("type", "KCH-04", "a card", Rule, honest(RawSigned::hidden(5, vec![1]), ALICE)),
        no("audience", "SEA-25", "a text to Carol", Audience, honest(for_carol, ALICE)),
        no("signer", "SEA-27", "Carol's signature", Signature, honest(RawSigned::text(), CAROL)),
    ]
}

fn run(vector: &Vector) -> Result<Outcome, OpenError> {
    let key = SealingSecret::from_seed(vector.array("recipient_seed"));
    let (mut chains, mut results, mut last) = (ReceivingChains::default(), Vec::new(), None);
    chains.ensure_prekey(UnixMillis(0), &mut FixedEntropy(vector.bytes("prekey_secret")));
    for text in vector.input["envelopes"].as_array().expect("a list") {
        let bytes = hex::decode(text.as_str().expect("a string"));
        let envelope = Envelope::parse(bytes).expect("an envelope");
        let body = |opened: OpenedMessage| hex::encode(opened.body().to_bytes().expect("parsed"));
        let (prekey, result) =
            match unseal(&envelope, &key, &IdentityKey::from_bytes(vector.array("me")))? {
                Unsealed::Message(opened) => (opened.prekey(), body(*opened)),
                Unsealed::Capsule(it) if it.slot().is_some() => {
                    (Some(it.prekey), it.open(&mut chains)?.map_or_else(|| NO_KEY.to_owned(), body))
                }
                Unsealed::Capsule(it) => {
                    (Some(it.prekey), format!("{} stale", it.stale_slots().len()))
                }
            };
        last = prekey;
        results.push(result);
    }
    let last = last.expect("a capsule");
    Ok(Outcome::ok()
        .value("results", results)
        .hex("prekey", last.public)
        .value("number", last.number))
}
