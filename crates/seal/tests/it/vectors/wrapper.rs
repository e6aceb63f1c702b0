//! Test vectors for wrappers and bundles (spec/vectors/wrapper.json).

use orion::hazardous::aead::chacha20poly1305::{ChaCha20Poly1305, Nonce, SecretKey};
use tortalk_files::FileKey;
use tortalk_model::hash::{self, label};
use tortalk_model::wrapper::{PackReader, Wrapper, pack_head};
use tortalk_model::{Envelope, UnixMillis};
use tortalk_seal::wrapping::{Contents, ReadKey};
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};
use tortalk_testkit::{Seeded, hex};

const ABOUT: &str = "`open`: a reader with `read_key` opens `wrapper`. The output is the envelope \
    inside, with the wrapper's id and work. A wrapper that the reader ignores has the verdict \
    `seal`. `pack`: the ids of the intact wrappers in a `messages` file, and whether it is whole. \
    `file`: the key and the id of the pieces of the file with `file_key`, and the id by which \
    `recipient` has taken them.";

const READ_KEY: [u8; 32] = [0x21; 32];
const EXPIRY_HOURS: u32 = 500_000;

#[test]
fn wrapper() {
    check("wrapper.json", ABOUT, vectors(), run);
}

// req: WRP-02
#[test]
fn wrapping_takes_a_new_nonce_and_the_smallest_class() {
    let (key, mut random) = (ReadKey::new(&READ_KEY), Seeded::new(1));
    let expires_at = UnixMillis(u64::from(EXPIRY_HOURS) * 3_600_000);
    let mut nonces = std::collections::BTreeSet::new();
    for (len, class) in [(1981, 0), (1982, 1), (1982, 1), (66_761, 6)] {
        let envelope = envelope(len);
        let contents =
            Contents::Envelope(Box::new(Envelope::parse(envelope.clone()).expect("it is valid")));
        let made = key.wrap(&contents, expires_at, &mut random);
        let nonce = made.head().nonce().try_into().expect("16 bytes");
        assert!(
            made.as_bytes() == forge(class, nonce, &plain(1, &envelope)) && nonces.insert(nonce),
            "{len}"
        );
    }
}

/// Returns an envelope of an unknown suite, which can have any length.
fn envelope(len: usize) -> Vec<u8> {
    let mut head = [0; 85];
    head[..3].copy_from_slice(&[1, 0xff, 0]);
    let sealed = len - head.len() - 4;
    [&head[..], &(sealed as u32).to_be_bytes(), &vec![0x5e; sealed]].concat()
}

fn plain(kind: u8, payload: &[u8]) -> Vec<u8> {
    [&[kind][..], &(payload.len() as u32).to_be_bytes(), payload].concat()
}

fn forge(class: u8, nonce: [u8; 16], plain: &[u8]) -> Vec<u8> {
    let size = [2, 4, 6, 10, 18, 34, 66][usize::from(class)] * 1024;
    let tag = hash::keyed(&READ_KEY, label::WRAP_TAG, &[&nonce]);
    let head = [&[1, class][..], &EXPIRY_HOURS.to_be_bytes(), &nonce, &tag[..16]].concat();
    let (mut plain, mut sealed) = (plain.to_vec(), vec![0; size - 46]);
    plain.resize(size - 62, 0);
    let key = SecretKey::from(hash::keyed(&READ_KEY, label::WRAP_KEY, &[&nonce]));
    ChaCha20Poly1305::seal(&key, &Nonce::from([0; 12]), &plain, Some(&head), &mut sealed)
        .expect("it fits");
    [head, sealed, vec![0; 8]].concat()
}

fn numbers(bytes: &[u8]) -> (String, u64) {
    let digest = hash::labelled(label::WRAP_DIGEST, &[&bytes[..bytes.len() - 8]]);
    let proof = hash::labelled(label::WRAP_WORK, &[&digest, &bytes[bytes.len() - 8..]]);
    let value = u64::from_be_bytes(proof[..8].try_into().expect("8 bytes"));
    (hex::encode(&proof[24..]), u64::MAX / value / (bytes.len() as u64 / 1024))
}

fn changed(bytes: &[u8], at: usize, value: u8) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    bytes[at] ^= value;
    bytes
}

fn vectors() -> Vec<Vector> {
    use Verdict::{Decode, Seal};
    let inner = envelope(200);
    let mut mined = Wrapper::parse(forge(0, [1; 16], &plain(1, &inner))).expect("it is valid");
    assert!(mined.mine(4096, u64::MAX));
    let good = mined.as_bytes();
    let open = |vector: Vector, bytes: &[u8]| {
        vector.text("op", "open").hex("read_key", READ_KEY).hex("wrapper", bytes)
    };
    let (id, work) = numbers(good);
    let first = open(Vector::ok("envelope", &["WRP-02"], "an envelope, with some work"), good);
    let mut all = vec![first.gives_hex("envelope", &inner).gives("id", id).gives("work", work)];
    let holding = |plain: &[u8]| forge(0, [2; 16], plain);
    for (id, req, comment, verdict, bytes) in [
        ("layout", "WRP-01", "layout 2", Decode, changed(good, 0, 3)),
        ("class", "WRP-01", "size class 7", Decode, changed(good, 1, 7)),
        ("short", "WRP-01", "one byte is missing", Decode, good[..2047].to_vec()),
        ("other-class", "WRP-01", "the length of another class", Decode, changed(good, 1, 1)),
        ("expiry", "WRP-03", "a carrier has changed the expiry", Seal, changed(good, 5, 1)),
        ("tag", "WRP-03", "a changed tag", Seal, changed(good, 22, 1)),
        ("ciphertext", "WRP-03", "a changed ciphertext", Seal, changed(good, 2039, 1)),
        ("kind", "WRP-03", "kind 3", Seal, holding(&plain(3, &inner))),
        (
            "padding",
            "WRP-03",
            "padding that is not zero",
            Seal,
            holding(&[plain(1, &inner), vec![1]].concat()),
        ),
        ("length", "WRP-03", "a payload beyond the end", Seal, holding(&[1, 0, 0, 8, 0])),
        ("not-envelope", "WRP-03", "a truncated envelope", Seal, holding(&plain(1, &inner[..199]))),
        ("not-card", "WRP-03", "kind 2 with an envelope", Seal, holding(&plain(2, &inner))),
    ] {
        all.push(open(Vector::refused(id, &[req], comment, verdict), &bytes));
    }
    let stored = [(0, 3), (1, 4), (0, 5)].map(|(class, nonce)| {
        let wrapper = Wrapper::parse(forge(class, [nonce; 16], &plain(1, &inner)));
        wrapper.expect("it is valid").with_checksum().as_bytes().to_vec()
    });
    let pack = [&pack_head(24 + 8192)[..], &stored.concat()].concat();
    for (id, comment, bytes, intact, is_whole) in [
        ("pack", "three wrappers", pack.clone(), &[0, 1, 2][..], true),
        ("pack-damaged", "a bit of the second is changed", changed(&pack, 5000, 1), &[0, 2], false),
        (
            "pack-class",
            "the first claims to reach beyond the end",
            changed(&pack, 25, 6),
            &[1, 2],
            false,
        ),
        ("pack-cut", "the file ends after the first", pack[..24 + 2048].to_vec(), &[0], false),
    ] {
        let ids = Vec::from_iter(intact.iter().map(|at: &usize| numbers(&stored[*at]).0));
        let vector = Vector::ok(id, &["WRP-26"], comment).text("op", "pack").hex("file", bytes);
        all.push(vector.gives("ids", ids).gives("whole", is_whole));
    }
    let derive = |label| hash::keyed(&[0x4b; 32], label, &[]);
    let file = Vector::ok("file", &["WRP-25"], "a file's pieces")
        .text("op", "file")
        .hex("file_key", [0x4b; 32])
        .hex("recipient", [0x52; 32]);
    let taken = hash::keyed(&[0x4b; 32], label::BUNDLE_TAKEN, &[&[0x52; 32]]);
    all.push(
        file.gives_hex("key", derive(label::BUNDLE_KEY))
            .gives_hex("id", &derive(label::BUNDLE_NAME)[..16])
            .gives_hex("taken", &taken[..16]),
    );
    all
}

fn run(vector: &Vector) -> Outcome {
    let id = |wrapper: &Wrapper| hex::encode(wrapper.id().0.to_be_bytes());
    match vector.str("op") {
        "open" => {
            let Ok(wrapper) = Wrapper::parse(vector.bytes("wrapper")) else {
                return Verdict::Decode.into();
            };
            match ReadKey::new(&vector.array("read_key")).open(&wrapper).map(|one| one.contents) {
                Some(Contents::Envelope(inner)) => Outcome::ok()
                    .hex("envelope", inner.as_bytes())
                    .value("id", id(&wrapper))
                    .value("work", wrapper.work()),
                _ => Verdict::Seal.into(),
            }
        }
        "pack" => {
            let mut reader = PackReader::default();
            let mut found = Vec::from_iter(
                vector.bytes("file").chunks(999).flat_map(|bytes| reader.push(bytes)),
            );
            found.extend(reader.finish());
            Outcome::ok()
                .value("ids", Vec::from_iter(found.iter().map(id)))
                .value("whole", reader.is_whole())
        }
        _ => {
            let key = FileKey::from_bytes(vector.array("file_key"));
            Outcome::ok()
                .hex("key", *key.bundle_key())
                .hex("id", key.bundle_name())
                .hex("taken", key.bundle_taken(&vector.array("recipient")))
        }
    }
}
