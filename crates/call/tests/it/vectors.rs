//! Test vectors for calls (spec/vectors/call.json).

use serde_json::{Value, json};
use tortalk_call::keys::{Join, OfferSecret, bridge_token, call_id};
use tortalk_call::packet::{Arrival, Packet, Session, State};
use tortalk_keys::IdentitySecret;
use tortalk_model::entropy::Entropy;
use tortalk_model::{IdentityKey, RelayKey};
use tortalk_seal::{Body, BodyType, CallOffer};
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

const ABOUT: &str = "`offer`: `body` is read as the offer from `caller` to `callee`. `join`: the \
    device with `device_seed` joins it, with `eseed` as the randomness of the encapsulation. \
    `accept`: the caller, whose offer has `caller` as its device, `token` and the key of \
    `key_seed`, gets `join` on the route of `device`. Both give their side's first packet, which \
    has the state waiting and otherwise zeros; an offer that is not joined and a join that is \
    ignored are `rule`. `packets`: a receiver with `key` gets these messages in order. Each result \
    is null if the message is ignored, and otherwise has the state that it counts as, and says if \
    it is the `latest`, `late`, or `repeated` and so not used. If all are ignored, the vector is \
    `rule`. `token`: a bridge token.";

const KEY_SEED: [u8; 32] = [0x51; 32];
const TOKEN: [u8; 32] = [0x70; 32];
const DEVICE_SEED: [u8; 32] = [0xb2; 32];
const ESEED: [u8; 64] = [0xe5; 64];
const KEY: [u8; 32] = [0x4b; 32];

/// Randomness that a vector dictates.
struct Given(Vec<u8>);

impl Entropy for Given {
    fn fill(&mut self, out: &mut [u8]) {
        out.copy_from_slice(self.0.drain(..out.len()).as_slice());
    }
}

// req: CAL-02, CAL-03, CAL-04, CAL-05, CAL-06
#[test]
fn call_vectors() {
    let vectors = [offers(), joins(), acceptances(), packets(), vec![token()]].concat();
    check("call.json", ABOUT, vectors, run);
}

fn identity(seed: u8) -> IdentityKey {
    IdentitySecret::from_seed([seed; 32]).public()
}

fn people() -> (IdentityKey, IdentityKey) {
    (identity(0xa1), identity(0xb1))
}

fn secret_for((caller, callee): (IdentityKey, IdentityKey), random: [[u8; 32]; 2]) -> OfferSecret {
    OfferSecret::new(&caller, (&caller, &callee), &mut Given(random.concat()))
}

fn good_offer() -> Vec<u8> {
    secret_for(people(), [KEY_SEED, TOKEN]).offer().as_bytes().to_vec()
}

fn parse(body: &[u8]) -> Option<CallOffer> {
    Body::parse(BodyType::CALL, body).ok()?.call_offer().cloned()
}

fn join_of(
    body: &[u8],
    (caller, callee): (IdentityKey, IdentityKey),
    seed: [u8; 32],
    eseed: &[u8],
) -> Option<Join> {
    let device = IdentitySecret::from_seed(seed);
    Join::new(&parse(body)?, (&caller, &callee), &device, &mut Given(eseed.to_vec()))
}

fn first_packet(mut session: Session) -> Vec<u8> {
    session.seal(&Packet::new(State::Waiting, 0)).expect("the counter is 0")
}

fn between(vector: Vector, op: &str) -> Vector {
    vector.text("op", op).hex("caller", people().0.as_bytes()).hex("callee", people().1.as_bytes())
}

fn with(bytes: &[u8], at: usize, new: &[u8]) -> Vec<u8> {
    [&bytes[..at], new, &bytes[at + new.len()..]].concat()
}

fn flipped(bytes: &[u8], at: usize) -> Vec<u8> {
    with(bytes, at, &[bytes[at] ^ 1])
}

fn offers() -> Vec<Vector> {
    let (good, (caller, callee)) = (good_offer(), people());
    let padded = |len: usize| [&good[..], &vec![7; len - good.len()]].concat();
    let mut vectors = Vec::new();
    for (id, comment, body) in [
        ("offer", "a voice call", good.clone()),
        ("offer-longest", "4,096 bytes, which all count for the id", padded(4096)),
        ("offer-media", "other media, which is shown but not joined", with(&good, 0, &[2])),
    ] {
        let id_of_call = call_id(&caller, &callee, &parse(&body).expect("it is valid"));
        let vector = between(Vector::ok(id, &["CAL-02"], comment), "offer").hex("body", body);
        let vector = vector.gives_hex("device", caller.as_bytes()).gives_hex("token", TOKEN);
        vectors.push(vector.gives_hex("call_id", id_of_call));
    }
    for (id, comment, body) in [
        ("offer-empty", "no bytes", Vec::new()),
        ("offer-short", "1,280 bytes", good[..1280].to_vec()),
        ("offer-long", "4,097 bytes", padded(4097)),
    ] {
        let vector = Vector::refused(id, &["CAL-02"], comment, Verdict::Decode);
        vectors.push(between(vector, "offer").hex("body", body));
    }
    vectors
}

fn joins() -> Vec<Vector> {
    let good = good_offer();
    let joining = |vector, body: &[u8]| {
        between(vector, "join")
            .hex("body", body)
            .hex("device_seed", DEVICE_SEED)
            .hex("eseed", ESEED)
    };
    let Join { bytes, session, .. } = join_of(&good, people(), DEVICE_SEED, &ESEED).expect("valid");
    let made = joining(Vector::ok("join", &["CAL-03"], "a linked device joins"), &good);
    let mut vectors =
        vec![made.gives_hex("join", bytes).gives_hex("packet", first_packet(session))];
    for (id, comment, body) in [
        ("join-media", "media 2", with(&good, 0, &[2])),
        ("join-key", "an ML-KEM coefficient above the modulus", with(&good, 65, &[0xff; 3])),
        ("join-low-order", "an X25519 part of low order", with(&good, 1249, &[0; 32])),
    ] {
        vectors.push(joining(Vector::refused(id, &["CAL-03"], comment, Verdict::Rule), &body));
    }
    vectors
}

fn acceptances() -> Vec<Vector> {
    let (offer, (caller, callee)) = (good_offer(), people());
    let join =
        |body: &[u8], people, seed| join_of(body, people, seed, &ESEED).expect("valid").bytes;
    let (good, device) = (join(&offer, people(), DEVICE_SEED), identity(DEVICE_SEED[0]));
    let accepting = |vector, join: &[u8]| {
        let vector = between(vector, "accept").hex("key_seed", KEY_SEED).hex("token", TOKEN);
        vector.hex("device", device.as_bytes()).hex("join", join)
    };
    let session = secret_for(people(), [KEY_SEED, TOKEN]).accept(&device, &good).expect("valid");
    let accepted = accepting(Vector::ok("accept", &["CAL-04"], "the join of `join`"), &good);
    let mut vectors = vec![accepted.gives_hex("packet", first_packet(session))];
    let rows = [
        ("accept-kind", "the first byte is 2", with(&good, 0, &[2])),
        ("accept-short", "a byte is missing", good[..good.len() - 1].to_vec()),
        ("accept-long", "a byte too many", [&good[..], &[0]].concat()),
        ("accept-enc", "a changed encapsulation", flipped(&good, 1)),
        ("accept-signature", "a changed signature", flipped(&good, 1121)),
        ("accept-device", "signed by another device", join(&offer, people(), [0xb1; 32])),
        (
            "accept-offer",
            "for an offer with another token",
            join(&flipped(&offer, 33), people(), DEVICE_SEED),
        ),
        (
            "accept-caller",
            "for the same offer from another person",
            join(&offer, (identity(0xc1), callee), DEVICE_SEED),
        ),
        (
            "accept-callee",
            "for the same offer to another person",
            join(&offer, (caller, identity(0xc1)), DEVICE_SEED),
        ),
    ];
    vectors.extend(rows.map(|(id, comment, join)| {
        accepting(Vector::refused(id, &["CAL-04"], comment, Verdict::Rule), &join)
    }));
    vectors
}

/// Encrypts any plaintext, as a sender could.
fn forge(key: [u8; 32], counter: u32, plaintext: &[u8]) -> Vec<u8> {
    use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, Nonce, UnboundKey};
    let key = LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, &key).expect("32 bytes"));
    let nonce = [&[0; 8][..], &counter.to_be_bytes()].concat();
    let (nonce, mut sealed) =
        (Nonce::try_assume_unique_for_key(&nonce).expect("12 bytes"), plaintext.to_vec());
    key.seal_in_place_append_tag(nonce, Aad::empty(), &mut sealed).expect("it is short");
    [&[2][..], &counter.to_be_bytes(), &sealed].concat()
}

fn packets() -> Vec<Vector> {
    let plain =
        |state: u8, sound: usize| [&[state, 4, 0, 0, 0, 17][..], &vec![0x5a; sound]].concat();
    let used = |state: u8, sound: usize, arrival: &str| {
        let frames = hex::encode(vec![0x5a; sound]);
        json!({"arrival": arrival, "state": state, "flags": 4, "newest": 17, "frames": frames})
    };
    let sized = |sound| forge(KEY, 42, &plain(3, sound));
    let counted = |counters: &[(u32, &str)]| -> Vec<_> {
        counters
            .iter()
            .map(|(counter, is)| (forge(KEY, *counter, &plain(2, 0)), used(2, 0, is)))
            .collect()
    };
    let state = |counter, code, counts_as| {
        (forge(KEY, counter, &plain(code, 0)), used(counts_as, 0, "latest"))
    };
    let ignored = |bytes: Vec<u8>| vec![(bytes, Value::Null)];
    let rows = [
        ("packet", "CAL-05", "the example of calls.md", vec![(sized(60), used(3, 60, "latest"))]),
        ("packet-longest", "CAL-05", "16 frames", vec![(sized(960), used(3, 960, "latest"))]),
        (
            "packet-states",
            "CAL-05",
            "unknown states",
            vec![
                state(0, 0, 1),
                state(1, 15, 1),
                state(2, 21, 21),
                state(3, 22, 16),
                state(4, 255, 16),
            ],
        ),
        ("packet-empty", "CAL-05", "no bytes", ignored(Vec::new())),
        ("packet-kind", "CAL-05", "the first byte is 3", ignored(with(&sized(60), 0, &[3]))),
        (
            "packet-key",
            "CAL-05",
            "another key, as that of a reflected packet",
            ignored(forge([0x4c; 32], 42, &plain(3, 60))),
        ),
        ("packet-counter", "CAL-05", "a changed counter", ignored(flipped(&sized(60), 1))),
        ("packet-tag", "CAL-05", "a changed tag", ignored(flipped(&sized(60), 86))),
        (
            "packet-cut",
            "CAL-05",
            "a plaintext of 5 bytes",
            ignored(forge(KEY, 42, &plain(3, 0)[..5])),
        ),
        ("packet-part", "CAL-05", "a frame of 59 bytes", ignored(sized(59))),
        ("packet-17", "CAL-05", "17 frames", ignored(sized(1020))),
        (
            "window-forged",
            "CAL-05",
            "ignored messages do not use their counter",
            [
                ignored(sized(59)),
                ignored(flipped(&sized(60), 86)),
                vec![(sized(60), used(3, 60, "latest"))],
            ]
            .concat(),
        ),
        (
            "window-repeat",
            "CAL-06",
            "repetitions",
            counted(&[
                (0, "latest"),
                (0, "repeated"),
                (2, "latest"),
                (1, "late"),
                (1, "repeated"),
                (0, "repeated"),
            ]),
        ),
        (
            "window-edge",
            "CAL-06",
            "63 and 64 below the highest",
            counted(&[(100, "latest"), (37, "late"), (36, "repeated")]),
        ),
        (
            "window-jump",
            "CAL-06",
            "a jump to the last counter",
            counted(&[
                (5, "latest"),
                (u32::MAX, "latest"),
                (u32::MAX - 1, "late"),
                (6, "repeated"),
            ]),
        ),
    ];
    let vectors = rows.map(|(id, req, comment, steps)| {
        let (messages, results): (Vec<_>, Vec<_>) = steps.into_iter().unzip();
        let vector = match results.iter().all(Value::is_null) {
            true => Vector::refused(id, &[req], comment, Verdict::Rule),
            false => Vector::ok(id, &[req], comment).gives("results", results),
        };
        let messages = Vec::from_iter(messages.iter().map(hex::encode));
        vector.text("op", "packets").hex("key", KEY).value("messages", messages)
    });
    vectors.into()
}

fn token() -> Vector {
    let (device, relay) = (identity(0xb2), *identity(0x40).as_bytes());
    let vector = Vector::ok("token", &["CAL-14"], "one device at one relay").text("op", "token");
    let vector =
        vector.hex("token", TOKEN).hex("device", device.as_bytes()).hex("relay_key", relay);
    vector.gives_hex("bridge_token", bridge_token(&TOKEN, &device, &RelayKey::from_bytes(relay)))
}

fn run(vector: &Vector) -> Outcome {
    let key = |name| IdentityKey::from_bytes(vector.array(name));
    let people = || (key("caller"), key("callee"));
    let outcome = match vector.str("op") {
        "offer" => {
            let Some(offer) = parse(&vector.bytes("body")) else { return Verdict::Decode.into() };
            let outcome =
                Outcome::ok().hex("device", offer.device().as_bytes()).hex("token", offer.token());
            Some(outcome.hex("call_id", call_id(&key("caller"), &key("callee"), &offer)))
        }
        "join" => join_of(
            &vector.bytes("body"),
            people(),
            vector.array("device_seed"),
            &vector.bytes("eseed"),
        )
        .map(|join| {
            Outcome::ok().hex("join", join.bytes).hex("packet", first_packet(join.session))
        }),
        "accept" => secret_for(people(), [vector.array("key_seed"), vector.array("token")])
            .accept(&key("device"), &vector.bytes("join"))
            .map(|session| Outcome::ok().hex("packet", first_packet(session))),
        "packets" => Some(receive(vector))
            .filter(|results| !results.iter().all(Value::is_null))
            .map(|results| Outcome::ok().value("results", results)),
        _ => {
            let relay = RelayKey::from_bytes(vector.array("relay_key"));
            Some(
                Outcome::ok().hex(
                    "bridge_token",
                    bridge_token(&vector.array("token"), &key("device"), &relay),
                ),
            )
        }
    };
    outcome.unwrap_or_else(|| Verdict::Rule.into())
}

fn receive(vector: &Vector) -> Vec<Value> {
    let mut session = Session::new([0; 32].into(), vector.array::<32>("key").into());
    let messages = vector.input["messages"].as_array().expect("a list").iter();
    let results = messages.map(|message| {
        let (packet, arrival) = session.open(&hex::decode(message.as_str()?))?;
        let arrival = match arrival {
            Arrival::Latest => "latest",
            Arrival::Late => "late",
            _ => "repeated",
        };
        let Packet { state, flags, newest, frames, .. } = packet;
        let frames = hex::encode(frames.as_flattened());
        Some(json!({
            "arrival": arrival, "state": state as u8, "flags": flags, "newest": newest,
            "frames": frames,
        }))
    });
    results.map(Option::unwrap_or_default).collect()
}
