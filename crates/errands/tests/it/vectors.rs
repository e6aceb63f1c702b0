//! Test vectors for errands and answers (spec/vectors/errand.json).

use tortalk_errands::{Answer, Errand, Fetch, ListedId, ReplyKey, Request, cipher};
use tortalk_keys::relay::RelayAddress;
use tortalk_keys::relay_proof::receipt::{self, ReceiptClaim};
use tortalk_keys::{MailboxSecret, RelaySecret};
use tortalk_model::entropy::Entropy;
use tortalk_model::hash::{self, label};
use tortalk_model::{Envelope, EnvelopeId, UnixMillis};
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

use crate::forging::{
    EPHEMERAL_SEED, EXPIRY, HOUR, MAILBOX_SEED, RELAY_SEED, REPLY_KEY, at, bytes8, decrypt,
    encrypt, envelope, fetch, mailbox, relay_of, seal, seal_as, signed_drop,
};

const ABOUT: &str = "`fetch`: an author makes a fetch that lists the concatenated envelope ids in \
    `listed`, and wraps it. `relay` is the authority and the relay key. `open`: the relay with \
    `relay_seed` opens `errand` at `now`, in ms. A violation of ERD-03 is `decode`, and one of \
    ERD-06 to ERD-08 is `rule`. `answer`: `payload` is read as an answer, and wrapped as a relay \
    would at `now`. `stored`: the payload with which a relay confirms the envelope `id`.";

/// The errand for which a fetch is signed.
const BINDING: ([u8; 32], u32, [u8; 32]) = (RELAY_SEED, EXPIRY, REPLY_KEY);

// req: ERD-01, ERD-02, ERD-03, ERD-04, ERD-05, ERD-06, ERD-07, ERD-08, ERD-10
#[test]
fn errand_vectors() {
    let vectors = [vec![authored()], accepted(), outsides(), requests(), answers()].concat();
    check("errand.json", ABOUT, vectors, run);
}

fn authored() -> Vector {
    let errand = seal(&fetch(&fields(32, 2), BINDING));
    let key = hash::labelled(label::ERRAND_READ, &[]);
    let wrapper = cipher::wrap(&key, (4, &errand), at(EXPIRY), [0x35; 16]).expect("it fits");
    Vector::ok("fetch-made", &["ERD-01", "ERD-02", "ERD-04"], "a fetch that lists two envelopes")
        .text("op", "fetch")
        .hex("relay", relay_of(RELAY_SEED).to_bytes())
        .number("expiry", EXPIRY.into())
        .hex("reply_key", REPLY_KEY)
        .hex("mailbox_seed", MAILBOX_SEED)
        .hex("deposit_key", [0xd0; 32])
        .hex("listed", [0xe1; 64])
        .hex("ephemeral_seed", EPHEMERAL_SEED)
        .hex("nonce", [0x35; 16])
        .gives_hex("errand", errand)
        .gives_hex("wrapper", wrapper.as_bytes())
}

fn accepted() -> Vec<Vector> {
    let rows = [
        ("deposit", "a stamped envelope", HOUR, deposit(16, &envelope(120))),
        ("deposit-unstamped", "an envelope without a stamp", HOUR, deposit(0, &envelope(120))),
        ("put", "a drop with the shortest blob", HOUR, put(&signed_drop(7, &[1]))),
        ("get", "a get", HOUR, get()),
        ("fetch", "a deposit key and two ids", HOUR, fetch(&fields(32, 2), BINDING)),
        ("fetch-bare", "neither", HOUR, fetch(&fields(0, 0), BINDING)),
        ("last-moment", "at its expiry", EXPIRY, get()),
        ("first-moment", "240 hours before its expiry", EXPIRY - 240, get()),
    ];
    let vectors = rows.map(|(id, comment, hour, request)| {
        let vector = opening(Vector::ok(id, &["ERD-06", "ERD-07"], comment), at(hour));
        let vector = vector.hex("errand", seal(&request));
        vector.gives_hex("reply_key", REPLY_KEY).gives_hex("request", request)
    });
    vectors.into()
}

fn outsides() -> Vec<Vector> {
    use Verdict::{Decode, Rule};
    let (address, good) = (relay_of(RELAY_SEED).to_bytes(), seal(&get()));
    let (key_at, clear_len) = (address.len() - 32, address.len() + 37);
    let naming = |parts: &[&[u8]]| seal_as(&parts.concat(), EXPIRY, &get());
    let neutral = core::array::from_fn(|at| u8::from(at == 0));
    let port_0 = naming(&[&address[..key_at - 2], &[0, 0], &address[key_at..]]);
    let weak_key = naming(&[&address[..key_at], &neutral]);
    let other_relay = naming(&[&relay_of([0x41; 32]).to_bytes()]);
    let weak_ephemeral = encrypt((&address, EXPIRY, &neutral), &[0; 32], &get());
    #[rustfmt::skip] // a table
    let rows = [
        ("empty", "ERD-03", "no bytes", Decode, Vec::new()),
        ("cut", "ERD-03", "it ends in the ephemeral key", Decode, good[..clear_len - 1].to_vec()),
        ("short", "ERD-03", "a ciphertext of 48 bytes", Decode, seal(&[])),
        ("address-kind", "ERD-03", "kind 3", Decode, naming(&[&[3], &address[1..]])),
        ("address-long", "ERD-03", "a byte after the relay key", Decode, naming(&[&address, &[0]])),
        ("address-port", "ERD-03", "port 0", Decode, port_0),
        ("address-key", "ERD-03", "a relay key of small order", Decode, weak_key),
        ("other-relay", "ERD-06", "it would decrypt, but names another key", Rule, other_relay),
        ("ephemeral", "ERD-06", "a key of small order, with a secret of 0", Rule, weak_ephemeral),
        ("changed-host", "ERD-06", "a carrier has changed the host", Rule, changed(&good, 3)),
        ("changed-expiry", "ERD-06", "or the expiry", Rule, changed(&good, clear_len - 33)),
        ("changed-ciphertext", "ERD-06", "or the ciphertext", Rule, changed(&good, clear_len)),
    ];
    let mut vectors = Vec::from(rows.map(|(id, req, comment, verdict, errand)| {
        opening(Vector::refused(id, &[req], comment, verdict), at(HOUR)).hex("errand", errand)
    }));
    for (id, comment, now) in [
        ("expired", "1 ms after its expiry", at(EXPIRY).0 + 1),
        ("early", "240 hours and 1 ms before its expiry", at(EXPIRY - 240).0 - 1),
    ] {
        let vector = Vector::refused(id, &["ERD-06"], comment, Rule);
        vectors.push(opening(vector, UnixMillis(now)).hex("errand", &good));
    }
    vectors
}

fn requests() -> Vec<Vector> {
    let (valid, inner, drop) = (fields(32, 2), envelope(120), signed_drop(7, &[1]));
    let good = fetch(&valid, BINDING);
    let (other, later) = ([0x41; 32], EXPIRY + 1);
    #[rustfmt::skip] // a table
    let rows = [
        ("operation-0", "ERD-07", "operation 0", [&[0][..], &mailbox()].concat()),
        ("operation-5", "ERD-07", "operation 5", [&[5][..], &mailbox()].concat()),
        ("deposit-stamp-15", "ERD-07", "a stamp of 15 bytes", deposit(15, &inner)),
        ("deposit-stamp-17", "ERD-07", "a stamp of 17 bytes", deposit(17, &inner)),
        ("deposit-cut", "ERD-07", "a truncated envelope", deposit(16, &inner[..119])),
        ("put-no-blob", "ERD-07", "no blob", put(&drop[..72])),
        ("get-short", "ERD-07", "a mailbox of 31 bytes", get()[..32].to_vec()),
        ("get-long", "ERD-07", "a byte too many", [get(), vec![0]].concat()),
        ("fetch-key-31", "ERD-07", "a deposit key of 31 bytes", fetch(&fields(31, 0), BINDING)),
        ("fetch-count", "ERD-07", "one id too few", fetch(&valid[..valid.len() - 16], BINDING)),
        ("fetch-long", "ERD-07", "a byte too many", [&good[..], &[0]].concat()),
        ("put-seq", "ERD-08", "a changed seq", put(&changed(&drop, 7))),
        ("put-blob", "ERD-08", "a changed blob", put(&changed(&drop, 72))),
        ("fetch-key", "ERD-08", "a changed deposit key", changed(&good, 34)),
        ("fetch-id", "ERD-08", "a changed id", changed(&good, 67)),
        ("fetch-relay", "ERD-08", "for another relay", fetch(&valid, (other, EXPIRY, REPLY_KEY))),
        ("fetch-expiry", "ERD-08", "another expiry", fetch(&valid, (RELAY_SEED, later, REPLY_KEY))),
        ("fetch-reply", "ERD-08", "another reply key", fetch(&valid, (RELAY_SEED, EXPIRY, other))),
    ];
    let vectors = rows.map(|(id, req, comment, request)| {
        let vector = Vector::refused(id, &[req], comment, Verdict::Rule);
        opening(vector, at(HOUR)).hex("errand", seal(&request))
    });
    vectors.into()
}

fn answers() -> Vec<Vector> {
    let inner = envelope(120);
    let id = Envelope::id_of(&inner);
    let (stored, registered) = (stored(id), [&[4][..], &7_u64.to_be_bytes()].concat());
    let drop = |blob: &[u8]| [&[3][..], &[0x5d; 72], blob].concat();
    let reading = |vector: Vector, now: UnixMillis, payload: &[u8]| {
        let vector = vector.text("op", "answer").hex("reply_key", REPLY_KEY);
        vector.number("now", now.0).hex("payload", payload)
    };
    let (now, next) = (at(HOUR), at(period_start(&[], HOUR) + 48));
    let mut vectors = Vec::new();
    for (name, comment, now, subject, payload) in [
        ("answer-envelope", "an envelope", now, &id.as_bytes()[..], [&[1][..], &inner].concat()),
        ("answer-stored", "a storage receipt", now, id.as_bytes(), stored.clone()),
        ("answer-drop", "a drop, whose signature is not verified yet", now, &[], drop(&[1])),
        ("answer-last", "the last ms of a period", UnixMillis(next.0 - 1), &[], registered.clone()),
        ("answer-next", "the first ms of the next", next, &[], registered.clone()),
    ] {
        let expiry = period_start(subject, (now.0 / 3_600_000) as u32) + 72;
        let nonce =
            hash::keyed(&REPLY_KEY, label::ERRAND_NONCE, &[&expiry.to_be_bytes(), &payload]);
        let nonce = *nonce.first_chunk().expect("16 of 32");
        let wrapper = cipher::wrap(&REPLY_KEY, (5, &payload), at(expiry), nonce).expect("it fits");
        let digest = hash::labelled(label::WRAP_DIGEST, &[&wrapper.as_bytes()[..2040]]);
        vectors.push(
            reading(Vector::ok(name, &["ERD-05"], comment), now, &payload)
                .gives_hex("wrapper", wrapper.as_bytes())
                .gives_hex("fingerprint", &digest[..8])
                .gives_hex("slot", &hash::keyed(&REPLY_KEY, label::ERRAND_SLOT, &[])[..8]),
        );
    }
    for (name, comment, payload) in [
        ("answer-empty", "no bytes", Vec::new()),
        ("answer-type-5", "type 5", [&[5], &registered[1..]].concat()),
        ("answer-envelope-cut", "a truncated envelope", [&[1], &inner[..119]].concat()),
        ("answer-stored-short", "a byte is missing", stored[..stored.len() - 1].to_vec()),
        ("answer-stored-long", "a byte too many", [&stored[..], &[0]].concat()),
        ("answer-drop-empty", "no blob", drop(&[])),
        ("answer-drop-long", "a blob of 8,193 bytes", drop(&[1; 8193])),
        ("answer-registered-short", "a byte is missing", registered[..8].to_vec()),
        ("answer-registered-long", "a byte too many", [&registered[..], &[0]].concat()),
    ] {
        let vector = Vector::refused(name, &["ERD-03"], comment, Verdict::Decode);
        vectors.push(reading(vector, now, &payload));
    }
    let vector = Vector::ok("stored", &["ERD-10"], "a receipt, dated at the start of its period");
    let vector = vector.text("op", "stored").hex("relay_seed", RELAY_SEED).number("now", now.0);
    let vector = vector.hex("reply_key", REPLY_KEY).hex("id", id.as_bytes());
    vectors.push(vector.gives_hex("payload", stored));
    vectors
}

fn period_start(subject: &[u8], hour: u32) -> u32 {
    let hash = hash::keyed(&REPLY_KEY, label::ERRAND_PERIOD, &[subject]);
    let offset = u64::from_be_bytes(*hash.first_chunk().expect("8 of 32")) % 48;
    hour - (hour + offset as u32) % 48
}

fn stored(id: EnvelopeId) -> Vec<u8> {
    let start = period_start(id.as_bytes(), HOUR);
    let claim = ReceiptClaim { time: at(start), store_until: at(start + 361), ids: &[id] };
    let signature = receipt::sign(&RelaySecret::from_seed(RELAY_SEED), &claim);
    let times = [claim.time.0, claim.store_until.0].map(u64::to_be_bytes).concat();
    [&[2][..], id.as_bytes(), &times, signature.as_bytes()].concat()
}

fn opening(vector: Vector, now: UnixMillis) -> Vector {
    vector.text("op", "open").hex("relay_seed", RELAY_SEED).number("now", now.0)
}

fn deposit(stamp_len: usize, envelope: &[u8]) -> Vec<u8> {
    [&[1][..], &bytes8(&vec![0x57; stamp_len]), envelope].concat()
}

fn put(drop: &[u8]) -> Vec<u8> {
    [&[2][..], &mailbox(), drop].concat()
}

fn get() -> Vec<u8> {
    [&[3][..], &mailbox()].concat()
}

fn fields(key_len: usize, count: u8) -> Vec<u8> {
    let ids = vec![0xe1; 16 * usize::from(count)];
    [&mailbox()[..], &bytes8(&vec![0xd0; key_len]), &[count], &ids].concat()
}

fn changed(bytes: &[u8], at: usize) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    bytes[at] ^= 1;
    bytes
}

fn run(vector: &Vector) -> Outcome {
    let now = || UnixMillis(vector.u64("now"));
    let key = || ReplyKey::new(vector.array("reply_key"));
    let secret = || RelaySecret::from_seed(vector.array("relay_seed"));
    match vector.str("op") {
        "fetch" => run_fetch(vector, &key()),
        "open" => run_open(vector, &secret(), now()),
        "answer" => Answer::parse(&vector.bytes("payload")).map_or_else(
            || Verdict::Decode.into(),
            |answer| {
                let wrapper = answer.wrap(&key(), now());
                Outcome::ok()
                    .hex("wrapper", wrapper.as_bytes())
                    .hex("fingerprint", wrapper.fingerprint().to_be_bytes())
                    .hex("slot", key().slot().to_be_bytes())
            },
        ),
        _ => {
            let id = EnvelopeId::from_bytes(vector.array("id"));
            Outcome::ok().hex("payload", Answer::stored(&secret(), &key(), id, now()).to_bytes())
        }
    }
}

fn run_fetch(vector: &Vector, key: &ReplyKey) -> Outcome {
    let relay = RelayAddress::parse(&vector.bytes("relay")).expect("it is valid");
    let (expires_at, ids) = (at(vector.u64("expiry") as u32), vector.bytes("listed"));
    let listed = ids.as_chunks().0.iter().map(|id| ListedId::from(EnvelopeId::from_bytes(*id)));
    let secret = MailboxSecret::from_seed(vector.array("mailbox_seed"));
    let owner = (&secret, Some(vector.array("deposit_key")));
    let fetch =
        Request::Fetch(Fetch::sign(owner, listed.collect(), (relay.key(), expires_at, key)));
    let seed = &mut Given(vector.bytes("ephemeral_seed"));
    let errand = Errand::seal(&relay, expires_at, (key, &fetch), seed).expect("the key is valid");
    let wrapper = errand.wrap(&mut Given(vector.bytes("nonce"))).expect("it fits");
    Outcome::ok().hex("errand", errand.as_bytes()).hex("wrapper", wrapper.as_bytes())
}

fn run_open(vector: &Vector, secret: &RelaySecret, now: UnixMillis) -> Outcome {
    let Some(errand) = Errand::parse(vector.bytes("errand")) else { return Verdict::Decode.into() };
    let Some(opened) = errand.open(secret, now) else { return Verdict::Rule.into() };
    // Only an errand shows the encoding of a request, so it is sealed again.
    let (inside, seed) = ((&opened.reply_key, &opened.request), &mut Given(EPHEMERAL_SEED.into()));
    let again = Errand::seal(errand.relay(), errand.expires_at(), inside, seed);
    let plain = decrypt(again.expect("the key is valid").as_bytes());
    Outcome::ok().hex("reply_key", &plain[..32]).hex("request", &plain[32..])
}

struct Given(Vec<u8>);

impl Entropy for Given {
    fn fill(&mut self, out: &mut [u8]) {
        out.copy_from_slice(&self.0);
    }
}
