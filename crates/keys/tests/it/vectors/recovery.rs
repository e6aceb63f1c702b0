//! spec/vectors/recovery.json

use ed25519_dalek::{Signer as _, SigningKey};
use tortalk_keys::card::Card;
use tortalk_keys::recovery::{Code, Statement, StatementError, hash_of};
use tortalk_model::{IdentityKey, RecoveryHash, hash};
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

use super::raw_card::{RawCard, public};

const ABOUT: &str = "input.op says what is done: code (a recovery code is read, and the public \
    key and its hash made of it), statement (the bytes are read, and hold for the recovery hash), \
    place (a card says that its identity takes the place of input.identity, whose recovery hash is \
    given; output.recovery is the hash to hold to from then on).";

#[test]
fn recovery_vectors() {
    check("recovery.json", ABOUT, vectors(), run);
}

#[test]
fn code_search_vectors() {
    let about = "A recovery code is searched for in a text that a user has entered (IDN-61).";
    check("entered.json", about, entered_codes(), run);
}

fn run(vector: &Vector) -> Outcome {
    let recovery = || RecoveryHash::from_bytes(vector.array("recovery"));
    match vector.str("op") {
        "find" => match Code::find(vector.str("text")) {
            Ok(code) => Outcome::ok().hex("code", code.as_bytes()),
            Err(_) => Verdict::Decode.into(),
        },
        "code" => match Code::parse(vector.str("text")) {
            Ok(code) => {
                let key = code.secret().public();
                Outcome::ok()
                    .hex("code", code.as_bytes())
                    .hex("key", key.as_bytes())
                    .hex("recovery", hash_of(&key).as_bytes())
                    .value("text", &**code.to_text())
            }
            Err(_) => Verdict::Decode.into(),
        },
        "statement" => match Statement::parse(&vector.bytes("statement")) {
            Ok(statement) if statement.is_signed_by(&recovery()) => {
                let heir = statement.heir.map(|heir| heir.identity.to_string());
                Outcome::ok()
                    .hex("identity", statement.identity.as_bytes())
                    .value("heir", heir.map_or(serde_json::Value::Null, Into::into))
            }
            Ok(_) => Verdict::Signature.into(),
            Err(StatementError::Layout(_) | StatementError::UnknownLayout(_)) => {
                Verdict::Decode.into()
            }
            Err(_) => Verdict::Rule.into(),
        },
        "place" => {
            let card = Card::parse(&vector.bytes("card")).expect("a card without a fault");
            let identity = IdentityKey::from_bytes(vector.array("identity"));
            match card.verify_succession(&identity, &recovery()) {
                Some(recovery) => Outcome::ok().hex("recovery", recovery.as_bytes()),
                None => Verdict::Signature.into(),
            }
        }
        other => panic!("{}: nothing is called {other}", vector.id),
    }
}

/// Derives the recovery key for a code of sixteen `seed` bytes, using the formula in the spec.
fn recovery_key(seed: u8) -> SigningKey {
    SigningKey::from_bytes(&hash::labelled(b"tortalk/v1/recovery-seed\0", &[&[seed; 16]]))
}

fn recovery_hash(seed: u8) -> [u8; 32] {
    let key = recovery_key(seed).verifying_key();
    hash::labelled(b"tortalk/v1/recovery-hash\0", &[key.as_bytes()])
}

/// A raw statement, which can have invalid fields and a valid signature.
#[derive(Clone)]
struct RawStatement {
    layout: u8,
    identity: [u8; 32],
    heir: [u8; 32],
    heir_recovery: [u8; 32],
    signer: SigningKey,
    label: &'static [u8],
}

impl RawStatement {
    /// Creates a statement that the identity of seed `to` succeeds that of seed `from`.
    fn succession(from: u8, to: u8) -> Self {
        Self {
            layout: 1,
            identity: public(from),
            heir: public(to),
            heir_recovery: recovery_hash(to),
            signer: recovery_key(from),
            label: b"tortalk/v1/sign/recovery\0",
        }
    }

    fn change(mut self, change: impl FnOnce(&mut Self)) -> Self {
        change(&mut self);
        self
    }

    fn bytes(&self) -> Vec<u8> {
        let key = self.signer.verifying_key();
        let parts = [&[self.layout][..], &self.identity, &self.heir, &self.heir_recovery];
        let signed = [&parts.concat()[..], key.as_bytes()].concat();
        let signature = self.signer.sign(&[self.label, &signed].concat());
        [&signed[..], &signature.to_bytes()].concat()
    }
}

/// A card of the identity of seed 1 with an item of type 5.
fn card(statements: &[RawStatement]) -> Vec<u8> {
    let value: Vec<u8> = statements.iter().flat_map(RawStatement::bytes).collect();
    let length = (value.len() as u16).to_be_bytes();
    RawCard::intro().change(|c| c.ext = [&[0, 5], &length[..], &value].concat()).bytes()
}

fn vectors() -> Vec<Vector> {
    let mut vectors = codes();
    vectors.extend(statements());
    vectors.extend(successions());
    for vector in vectors.iter_mut().filter(|vector| vector.expect == Verdict::Ok) {
        let outcome = run(vector);
        assert_eq!(outcome.verdict, Verdict::Ok, "{}", vector.id);
        vector.output = outcome.output;
    }
    vectors
}

fn codes() -> Vec<Vector> {
    let text = Code::from_bytes(core::array::from_fn(|i| 0x11 * i as u8)).to_text().to_string();
    let ok = |id, req: &[&str], comment, text: &str| {
        Vector::ok(id, req, comment).text("op", "code").text("text", text)
    };
    let refused = |id, comment, text: &str| {
        let vector = Vector::refused(id, &["IDN-55"], comment, Verdict::Decode);
        vector.text("op", "code").text("text", text)
    };
    let swapped = format!("{}{}{}", &text[5..9], &text[4..5], &text[..4]) + &text[9..];
    vec![
        ok("code", &["IDN-55", "IDN-56"], "as it stands on paper", &text),
        ok(
            "code-typed",
            &["IDN-54"],
            "small letters, spaces, no dashes, and one that a word processor made",
            &format!(" {} ", text.to_lowercase().replacen('-', "\u{2013}", 1).replace('-', "  ")),
        ),
        refused("code-short", "a character is missing", &text[1..]),
        refused("code-long", "a character more", &format!("{text}A")),
        refused("code-digit", "0 is in no code", &format!("0{}", &text[1..])),
        refused("code-kelvin", "U+212A is no letter K", &format!("\u{212a}{}", &text[1..])),
        refused("code-groups", "two groups have changed places", &swapped),
        refused("code-empty", "nothing", ""),
    ]
}

fn entered_codes() -> Vec<Vector> {
    let text = Code::from_bytes(*b"\x72\x16\x1d\x7c torTalk code"[..].first_chunk().expect("16"));
    let text = text.to_text().to_string();
    let other = Code::from_bytes([3; 16]).to_text();
    let with = |vector: Vector, text: &str| vector.text("op", "find").text("text", text);
    let ok = |id, comment, text: &str| {
        let mut vector = with(Vector::ok(id, &["IDN-61"], comment), text);
        vector.output = run(&vector).output;
        vector
    };
    let refused = |id, comment, text: &str| {
        with(Vector::refused(id, &["IDN-61"], comment, Verdict::Decode), text)
    };
    let digits = text.replace('O', "0").replace(['I', 'L'], "1").replace('B', "8");
    let persian = |c: char| c.to_digit(10).and_then(|digit| char::from_u32(0x6f0 + digit));
    let persian: String = digits.chars().map(|c| persian(c).unwrap_or(c)).collect();
    vec![
        ok("find-digits", "0 for O, 1 for I and for L, 8 for B", &digits),
        ok("find-persian", "the same with Persian digits", &persian),
        ok(
            "find-lines",
            "a byte-order mark, two lines and a full stop",
            &format!("\u{feff}{}\r\n{}.", &text[..19], &text[20..]),
        ),
        ok("find-sheet", "words around it", &format!("Recovery code: {text} Keep it safe")),
        refused("find-short", "a character is missing", &format!("Code: {}", &text[1..])),
        refused("find-nine", "9 stands for no letter", &format!("9{}", &text[1..])),
        refused("find-nothing", "words without a code", "Recovery code: see the sheet"),
        refused("find-checksum", "a character is wrong", &format!("A{}", &text[1..])),
        refused("find-two", "two different codes", &format!("{text} {}", *other)),
    ]
}

fn statements() -> Vec<Vector> {
    let with = |vector: Vector, bytes: Vec<u8>, recovery: [u8; 32]| {
        vector.text("op", "statement").hex("statement", bytes).hex("recovery", recovery)
    };
    let moves = || RawStatement::succession(4, 1);
    let ok = |id, comment, statement: RawStatement| {
        with(Vector::ok(id, &["IDN-58"], comment), statement.bytes(), recovery_hash(4))
    };
    let refused = |id, req: &str, comment, expect, statement: RawStatement| {
        with(Vector::refused(id, &[req], comment, expect), statement.bytes(), recovery_hash(4))
    };
    let cut = |id, comment, bytes: Vec<u8>| {
        let vector = Vector::refused(id, &["IDN-57"], comment, Verdict::Decode);
        with(vector, bytes, recovery_hash(4))
    };
    let whole = moves().bytes();
    vec![
        ok("statement-moves", "another identity takes the place", moves()),
        ok(
            "statement-revokes",
            "nobody takes the place",
            moves().change(|s| (s.heir, s.heir_recovery) = ([0; 32], [0; 32])),
        ),
        cut("statement-cut", "a byte short", whole[..192].to_vec()),
        cut("statement-trailing", "a byte more", [&whole[..], &[0]].concat()),
        refused(
            "statement-layout-2",
            "IDN-57",
            "layout 2",
            Verdict::Decode,
            moves().change(|s| s.layout = 2),
        ),
        refused(
            "statement-itself",
            "IDN-57",
            "an identity that takes its own place",
            Verdict::Rule,
            moves().change(|s| s.heir = s.identity),
        ),
        refused(
            "statement-hash-of-nobody",
            "IDN-57",
            "a recovery hash without an heir",
            Verdict::Rule,
            moves().change(|s| s.heir = [0; 32]),
        ),
        refused(
            "statement-heir-small",
            "IDN-57",
            "an heir of small order",
            Verdict::Rule,
            moves().change(|s| s.heir = core::array::from_fn(|i| u8::from(i == 0))),
        ),
        refused(
            "statement-other-key",
            "IDN-58",
            "signed by a key with another hash",
            Verdict::Signature,
            moves().change(|s| s.signer = recovery_key(9)),
        ),
        refused(
            "statement-other-label",
            "IDN-58",
            "signed as a card",
            Verdict::Signature,
            moves().change(|s| s.label = b"tortalk/v1/sign/card\0"),
        ),
        {
            let mut bytes = whole;
            bytes[65] ^= 1;
            let vector = Vector::refused(
                "statement-changed",
                &["IDN-58"],
                "the heir's recovery hash is another one than was signed",
                Verdict::Signature,
            );
            with(vector, bytes, recovery_hash(4))
        },
    ]
}

fn successions() -> Vec<Vector> {
    let with = |vector: Vector, statements: &[RawStatement], from: u8| {
        vector
            .text("op", "place")
            .hex("card", card(statements))
            .hex("identity", public(from))
            .hex("recovery", recovery_hash(from))
    };
    let ok = |id, comment, statements: &[RawStatement], from| {
        with(Vector::ok(id, &["IDN-59"], comment), statements, from)
    };
    let refused = |id, req: &str, comment, statements: &[RawStatement], from| {
        with(Vector::refused(id, &[req], comment, Verdict::Signature), statements, from)
    };
    let moves = RawStatement::succession;
    let forged = moves(5, 1).change(|s| s.signer = recovery_key(9));
    vec![
        ok("place-one", "one move", &[moves(4, 1)], 4),
        ok("place-two", "two moves, known before the first", &[moves(4, 5), moves(5, 1)], 4),
        ok("place-second", "two moves, known before the second", &[moves(4, 5), moves(5, 1)], 5),
        refused(
            "place-of-nobody",
            "IDN-59",
            "an identity that no statement is about",
            &[moves(4, 1)],
            6,
        ),
        refused(
            "place-elsewhere",
            "IDN-59",
            "leads to another identity than the card's",
            &[moves(4, 6)],
            4,
        ),
        refused(
            "place-gap",
            "IDN-59",
            "does not lead from one to the next",
            &[moves(4, 6), moves(5, 1)],
            5,
        ),
        refused(
            "place-forged",
            "IDN-58",
            "the second is by a key that the first does not name",
            &[moves(4, 5), forged],
            4,
        ),
        refused(
            "place-five",
            "IDN-59",
            "more statements than an item has",
            &[moves(4, 5), moves(5, 6), moves(6, 7), moves(7, 8), moves(8, 1)],
            8,
        ),
    ]
}
