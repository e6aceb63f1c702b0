//! Test vectors for the sender of a chained message (spec/vectors/key-chain-sender.json).

use orion::hazardous::kem::xwing;
use tortalk_keys::IdentitySecret;
use tortalk_model::bytes::Writer;
use tortalk_model::envelope::Urgency;
use tortalk_model::hash::{self, label};
use tortalk_model::{Envelope, UnixMillis};
use tortalk_seal::capsule::{Capsule, Payload};
use tortalk_seal::key_chain::{ReceivingChains, SendingChain};
use tortalk_seal::{Draft, Encapsulation, SealingSecret, SignedMessage, stored_fields};
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};
use x25519_dalek::{X25519_BASEPOINT_BYTES as BASE, x25519};

use super::forge::{ALICE, BOB, BOBS_KEY, ESEED, Hpke, RawSigned, identity, info};
use super::key_chains::{PREKEY_SECRET, capsule, chained, whole};
use super::sealed::FixedEntropy;

const ABOUT: &str = "The identity with the seed `sender_seed` signs the bytes `signed`, followed \
    by `zeros` zero bytes if that is given. It encrypts the message for the identity `recipient` \
    at `index` of the chain that `share_secret` starts from their `prekey`. `shared` is the \
    X25519 result, and `chain` has the chain keys from 0 to `index`. The `capsule` has the \
    sender's `own_prekey` and `number`, and is left out if it is long. `signature` is the \
    capsule's, for an envelope with this `header`. The verdict `rule` means that the message \
    cannot be chained.";

const SHARE: u8 = 0x53;

// req: KCH-05, KCH-06, KCH-09
#[test]
fn key_chain_sender() {
    let small_order = |id, comment, prekey| {
        with_input(Vector::refused(id, &["KCH-06"], comment, Verdict::Rule), 0, 0)
            .hex("prekey", hex::decode(prekey))
    };
    let too_long = Vector::refused("too-long", &["KCH-10"], "a body of 65,067", Verdict::Rule);
    let order_8 = "e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800";
    let (one, minus_one) = (format!("01{}", "00".repeat(31)), format!("ec{}7f", "ff".repeat(30)));
    let zero = "00".repeat(32);
    let vectors = vec![
        accepted("first", "index 0", 0, 0),
        accepted("second", "index 1", 1, 0),
        accepted("longest", "a body of 65,066 bytes at index 2", 2, 65_061),
        with_input(too_long, 0, 65_062),
        small_order("prekey-zero", "the prekey 0", &zero),
        small_order("prekey-one", "the prekey 1", &one),
        small_order("prekey-minus-one", "the prekey p - 1", &minus_one),
        small_order("prekey-order-8", "a prekey of order 8", order_8),
    ];
    check("key-chain-sender.json", ABOUT, vectors, |vector| {
        run(vector).unwrap_or_else(|| Verdict::Rule.into())
    });
}

fn with_input(vector: Vector, index: u32, zeros: usize) -> Vector {
    let vector = if zeros > 0 { vector.number("zeros", zeros as u64) } else { vector };
    vector
        .hex("sender_seed", ALICE)
        .hex("recipient", identity(BOB).as_bytes())
        .hex("signed", RawSigned::text().bytes())
        .hex("share_secret", [SHARE; 32])
        .hex("prekey", x25519(PREKEY_SECRET, BASE))
        .number("index", index.into())
        .hex("own_prekey", [0x41; 32])
        .number("number", 7)
        .hex("header", capsule(0, &[]).header.to_bytes())
}

/// Returns the X25519 result, the chain keys up to `index`, and the seed there.
fn derive(vector: &Vector) -> ([u8; 32], Vec<String>, [u8; 32]) {
    let (secret, prekey) = (vector.array("share_secret"), vector.array("prekey"));
    let (shared, sender) = (x25519(secret, prekey), identity(vector.array("sender_seed")));
    let keys = [x25519(secret, BASE), prekey, *sender.as_bytes(), vector.array("recipient")];
    let mut key = hash::keyed(&shared, label::CHAIN_START, &[&keys.concat()]);
    let mut chain = vec![hex::encode(key)];
    for _ in 0..vector.u64("index") {
        key = hash::keyed(&key, label::CHAIN_NEXT, &[]);
        chain.push(hex::encode(key));
    }
    (shared, chain, hash::keyed(&key, label::CHAIN_SEED, &[]))
}

fn accepted(id: &str, comment: &str, index: u32, zeros: usize) -> Vector {
    let vector = with_input(Vector::ok(id, &["KCH-05", "KCH-09"], comment), index, zeros);
    let text = RawSigned { body: [&b"hello"[..], &vec![0; zeros]].concat(), ..RawSigned::text() };
    let forge = chained(SHARE, index, &text, &whole(&text, ALICE));
    let (slot, (shared, chain, seed)) = (&forge.signed[74..174], derive(&vector));
    let vector = if zeros == 0 { vector.gives_hex("capsule", &forge.signed) } else { vector };
    vector
        .gives_hex("shared", shared)
        .gives("chain", chain)
        .gives_hex("seed", seed)
        .gives_hex("slot", slot)
        .gives_hex("key", hash::keyed(&seed, label::CHAIN_KEY, &[slot]))
        .gives_hex("signature", forge.signature)
}

/// The crate does not expose its intermediate keys, but its message key depends on all of them.
fn run(vector: &Vector) -> Option<Outcome> {
    let zeros = if vector.input.contains_key("zeros") { vector.u64("zeros") } else { 0 };
    let signed = [vector.bytes("signed"), vec![0; zeros as usize]].concat();
    let sender = IdentitySecret::from_seed(vector.array("sender_seed"));
    let message = sign(&sender, &signed);
    let prekey = |name| {
        let (number, mut any) = (UnixMillis(vector.u64("number")), FixedEntropy(vec![0; 32]));
        let mut prekey = ReceivingChains::default().ensure_prekey(number, &mut any);
        prekey.public = vector.array(name);
        prekey
    };
    let (mut chain, mut secret) =
        (SendingChain::default(), FixedEntropy(vector.bytes("share_secret")));
    chain.adopt(prekey("prekey"), &[]);
    for _ in 0..vector.u64("index") {
        chain.take_key(&message, &mut secret)?;
    }
    let key = chain.take_key(&message, &mut secret)?;
    let payload = Payload::Chained(&message, &key);
    let made = Capsule::new(&sender, message.fields().audience, &prekey("own_prekey"), payload)?;

    let forge = capsule(0, &[]);
    let to = SealingSecret::from_seed(BOBS_KEY);
    let ahead = Encapsulation::new(to.public(), &mut FixedEntropy(ESEED.to_vec())).expect("a key");
    let (mailbox, mut purge_key) = (forge.header.mailbox, FixedEntropy(forge.purge_key.to_vec()));
    let sealed =
        made.seal((mailbox, Urgency::Normal), ahead, forge.header.expires_at, &mut purge_key);
    assert_eq!(sealed.envelope.header_bytes(), vector.bytes("header"));
    let (bytes, signature) = contents(&sealed.envelope);

    let (stored, (shared, keys, seed)) = (key.write(Writer::new()).into_vec(), derive(vector));
    let outcome = if zeros == 0 { Outcome::ok().hex("capsule", bytes) } else { Outcome::ok() };
    let outcome = outcome.hex("shared", shared).value("chain", keys).hex("seed", seed);
    Some(outcome.hex("slot", &stored[..100]).hex("key", &stored[100..]).hex("signature", signature))
}

fn sign(sender: &IdentitySecret, signed: &[u8]) -> SignedMessage {
    let fields = stored_fields(signed).expect("signed bytes");
    let draft = Draft {
        audience: fields.audience,
        device_id: fields.device_id,
        nonce: fields.nonce,
        sent_at: fields.sent_at,
        chain_id: fields.chain_id,
        counter: fields.counter,
        body: fields.body,
    };
    SignedMessage::sign(sender, draft).expect("a good draft")
}

/// Returns the capsule in an envelope for Bob, and its signature.
fn contents(envelope: &Envelope) -> (Vec<u8>, Vec<u8>) {
    let (enc, ciphertext) = envelope.sealed().split_at(1120);
    let enc = xwing::Ciphertext::try_from(enc).expect("1,120 bytes");
    let mut plain = vec![0; ciphertext.len() - 16];
    Hpke::new_recipient(&enc, &BOBS_KEY.into(), &info(envelope.header_bytes()))
        .and_then(|mut hpke| hpke.open(ciphertext, &[], &mut plain))
        .expect("it is for Bob");
    let end = 36 + u32::from_be_bytes(plain[32..36].try_into().expect("4 bytes")) as usize;
    (plain[36..end].to_vec(), plain[end..end + 64].to_vec())
}
