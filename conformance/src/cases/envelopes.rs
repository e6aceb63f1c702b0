//! Invalid envelopes and sealed messages, sent by an accepted contact (`spec/envelope.md` 4,
//! `spec/seal.md` 5, `spec/gossip.md` 6).

use crate::case::{CaseFuture, Row};
use crate::ctx::{Ctx, unserved_verdict};
use crate::peer::odd_signatures::{NEUTRAL, NEUTRAL_OVER_P, sign_cofactored, sign_neutral_r};
use crate::people::Person;
use crate::session::{MessageDraft, Session, describe_ack};
use crate::stack::body::{self, kind};
use crate::stack::crypto::{Rng, blake2b_256, blake2b_512, label};
use crate::stack::envelope::{Envelope, HOUR_MS};
use crate::stack::seal::sign_message;
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::verdict::Verdict;

/// The result in an `Ack`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AckOutcome {
    /// Durably stored.
    Stored,
    /// Refused with this reason.
    Refused(RefusalReason),
}

/// The stage at which a message is corrupted.
#[derive(Debug, Clone, Copy)]
pub enum Change {
    /// Before it is signed and sealed.
    Draft(fn(&mut MessageDraft, &mut Rng)),
    /// The seal's plaintext. The function also gets the message, for its signer.
    Plain(fn(&mut Vec<u8>, &MessageDraft)),
    /// The envelope's fields after sealing.
    Sealed(fn(&mut Envelope)),
    /// The envelope's bytes.
    Bytes(fn(&mut Vec<u8>)),
}

/// A case with one invalid message.
#[derive(Debug)]
#[allow(missing_docs)] // as in Case
pub struct EnvelopeCase {
    pub id: &'static str,
    pub req: &'static str,
    pub about: &'static str,
    pub change: Change,
    pub answer: AckOutcome,
}

impl Row for EnvelopeCase {
    fn run<'a>(&'static self, ctx: &'a mut Ctx) -> CaseFuture<'a> {
        Box::pin(run(ctx, self))
    }
}

/// Runs a case: the valid control, then the invalid message on the same link, then a valid message
/// in a new session.
pub async fn run(ctx: &mut Ctx, fault: &EnvelopeCase) -> Verdict {
    match run_checks(ctx, fault).await {
        Ok(()) => Verdict::Pass,
        Err(verdict) => verdict,
    }
}

async fn run_checks(ctx: &mut Ctx, fault: &EnvelopeCase) -> Result<(), Verdict> {
    // Ada or Ben, so that Cyr is available as a third party.
    let number = ctx.choose.below(2) as usize;
    let mut session = Session::open(ctx, Person::contact(number)).await?;
    send_valid(ctx, &mut session, "the valid control").await?;
    let letter = session.draft(ctx.now(), &mut ctx.fresh)?;
    let bytes = wrong_bytes(letter, fault.change, &mut ctx.fresh)?;
    session.link.note("the invalid envelope");
    let ack = session.hand_over(&bytes).await.map_err(|ended| {
        unserved_verdict(&format!("no Ack with the envelope's id: {ended}"), &ended)
    })?;
    let seen = ack_outcome(&ack);
    if seen != Some(fault.answer) {
        return Err(Verdict::Fail(format!(
            "expected {:?}, got {}",
            fault.answer,
            describe_ack(&ack)
        )));
    }
    let mut again = Session::open(ctx, Person::contact(number)).await?;
    send_valid(ctx, &mut again, "afterwards a valid message").await
}

/// Sends a valid message and expects it to be stored.
///
/// # Errors
///
/// A verdict if it is not.
pub async fn send_valid(ctx: &mut Ctx, session: &mut Session, what: &str) -> Result<(), Verdict> {
    let letter = session.draft(ctx.now(), &mut ctx.fresh)?;
    let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(format!("the target's key: {r}")))?;
    session.link.note(what);
    match session.hand_over(&bytes).await {
        Ok(ack) if ack_outcome(&ack) == Some(AckOutcome::Stored) => Ok(()),
        Ok(ack) => Err(Verdict::Fail(format!("{what} is not stored: {}", describe_ack(&ack)))),
        Err(ended) => Err(unserved_verdict(&format!("{what} has no Ack: {ended}"), &ended)),
    }
}

fn wrong_bytes(
    mut letter: MessageDraft,
    change: Change,
    rng: &mut Rng,
) -> Result<Vec<u8>, Verdict> {
    if let Change::Draft(change) = change {
        change(&mut letter, rng);
    }
    let sealed = letter.seal(|plain| {
        if let Change::Plain(change) = change {
            change(plain, &letter);
        }
    });
    let mut bytes = sealed.map_err(|r| Verdict::Error(format!("sealing: {r}")))?;
    match change {
        Change::Bytes(change) => change(&mut bytes),
        Change::Sealed(change) => {
            let mut envelope = Envelope::read(&bytes)
                .map_err(|r| Verdict::Error(format!("our own envelope: {r}")))?;
            change(&mut envelope);
            bytes = envelope.bytes();
        }
        Change::Draft(_) | Change::Plain(_) => {}
    }
    Ok(bytes)
}

/// Returns an `Ack`'s result, if it is a known one.
#[must_use]
pub fn ack_outcome(ack: &v1::Ack) -> Option<AckOutcome> {
    match AckResult::try_from(ack.result).ok()? {
        AckResult::Stored => Some(AckOutcome::Stored),
        AckResult::Refused => Some(AckOutcome::Refused(RefusalReason::try_from(ack.reason).ok()?)),
        _ => None,
    }
}

/// Replaces the signed bytes in a plaintext, with a valid signature over them.
fn resign(plain: &mut Vec<u8>, letter: &MessageDraft, signed: &[u8]) {
    let signature = sign_message(&letter.signer_seed, signed);
    *plain = crate::stack::seal::plaintext(&letter.purge_key, signed, &signature);
}

/// Replaces the signature with one that `make` computes from the seed and the signed bytes.
fn replace_signature(
    plain: &mut [u8],
    letter: &MessageDraft,
    make: fn(&[u8; 32], &[&[u8]]) -> [u8; 64],
) {
    let at = signature_at(plain);
    let signature = make(&letter.signer_seed, &[&letter.signed.bytes()]);
    plain[at..at + 64].copy_from_slice(&signature);
}

fn signature_at(plain: &[u8]) -> usize {
    36 + u32::from_be_bytes([plain[32], plain[33], plain[34], plain[35]]) as usize
}

const fn case_row(
    id: &'static str,
    req: &'static str,
    answer: AckOutcome,
    about: &'static str,
    change: Change,
) -> EnvelopeCase {
    EnvelopeCase { id, req, about, change, answer }
}

use AckOutcome::Stored;
use Change::{Bytes, Draft, Plain, Sealed};
const MALFORMED: AckOutcome = AckOutcome::Refused(RefusalReason::Malformed);
const UNKNOWN_KEY: AckOutcome = AckOutcome::Refused(RefusalReason::UnknownKey);
const NOT_FOR_ME: AckOutcome = AckOutcome::Refused(RefusalReason::NotForMe);

/// The cases of this module. MALFORMED and the like are reasons for `REFUSED`.
#[rustfmt::skip] // a table
pub const CASES: &[EnvelopeCase] = &[
    case_row("envelope.trailing", "ENV-01", MALFORMED,
        "A trailing byte after an envelope for a third party, so that no seal check applies. \
         MALFORMED.",
        Bytes(|b| { b[3..35].fill(7); b.push(0); })),
    case_row("envelope.cut", "ENV-01", MALFORMED, "The last byte is missing. MALFORMED.",
        Bytes(|b| b.truncate(b.len() - 1))),
    case_row("envelope.cut-header", "GSP-23", MALFORMED, "Only 40 bytes of an envelope. MALFORMED.",
        Bytes(|b| b.truncate(40))),
    case_row("envelope.layout-0", "ENV-02", MALFORMED, "Layout 0. MALFORMED.",
        Draft(|l, _| l.envelope.layout = 0)),
    case_row("envelope.layout-2", "ENV-02", MALFORMED, "Layout 2. MALFORMED.",
        Draft(|l, _| l.envelope.layout = 2)),
    case_row("envelope.ext-257", "ENV-01", MALFORMED, "An ext of 257 bytes. MALFORMED.",
        Draft(|l, _| l.envelope.ext = vec![0; 257])),
    case_row("envelope.ext-256", "SEA-02", Stored,
        "An ext of 256 bytes, which the seal binds. It opens.",
        Draft(|l, _| l.envelope.ext = vec![7; 256])),
    case_row("envelope.expiry-no-hour", "ENV-04", MALFORMED,
        "An expiry that is not a whole hour. MALFORMED.",
        Draft(|l, _| l.envelope.expires_at += 1)),
    case_row("envelope.sealed-empty", "ENV-09", MALFORMED,
        "An empty sealed part, with suite 2. MALFORMED.",
        Sealed(|e| { e.suite = 2; e.sealed.clear(); })),
    case_row("envelope.no-bucket", "ENV-08", MALFORMED,
        "One byte more than a bucket, for another person. MALFORMED.",
        Sealed(|e| { e.mailbox = [7; 32]; e.sealed.push(0); })),
    case_row("seal.suite-2", "SEA-15", UNKNOWN_KEY, "Suite 2. UNKNOWN_KEY.",
        Draft(|l, _| l.envelope.suite = 2)),
    case_row("seal.suite-2-answer", "GSP-29", UNKNOWN_KEY,
        "Suite 2, whose sealed part has another length. UNKNOWN_KEY.",
        Sealed(|e| { e.suite = 2; e.sealed.truncate(100); })),
    case_row("seal.key-id", "SEA-16", UNKNOWN_KEY, "Another key_id. UNKNOWN_KEY.",
        Draft(|l, _| l.envelope.key_id[0] ^= 1)),
    case_row("seal.tag-flipped", "SEA-18", MALFORMED, "One bit of the tag is flipped. MALFORMED.",
        Bytes(|b| { let last = b.len() - 1; b[last] ^= 1; })),
    case_row("seal.ciphertext-flipped", "SEA-18", MALFORMED,
        "One bit of the ciphertext is flipped. MALFORMED.",
        Sealed(|e| e.sealed[1200] ^= 1)),
    case_row("seal.kem-flipped", "SEA-18", MALFORMED,
        "One bit of the ML-KEM ciphertext is flipped (implicit rejection). MALFORMED.",
        Sealed(|e| e.sealed[5] ^= 1)),
    case_row("seal.share-flipped", "SEA-18", MALFORMED,
        "One bit of the X25519 share is flipped. MALFORMED.",
        Sealed(|e| e.sealed[1100] ^= 1)),
    case_row("seal.share-low-order", "SEA-05", MALFORMED,
        "An all-zero share, with the seal made from the resulting secret. MALFORMED.",
        Draft(|l, _| l.share = Some([0; 32]))),
    case_row("seal.header-changed", "SEA-02", MALFORMED,
        "The expiry is moved by an hour after sealing. MALFORMED.",
        Sealed(|e| e.expires_at += HOUR_MS)),
    case_row("seal.purge-hash", "SEA-19", MALFORMED, "A purge_hash of another key. MALFORMED.",
        Draft(|l, rng| l.envelope.purge_hash = rng.array())),
    case_row("seal.purge-hash-cut", "CNV-08", MALFORMED,
        "A purge_hash that is 32 of the 64 bytes of a longer digest. MALFORMED.",
        Draft(|l, _| {
            let long = blake2b_512(&[&label("purge-hash"), &l.purge_key]);
            l.envelope.purge_hash.copy_from_slice(&long[..32]);
        })),
    case_row("seal.purge-hash-label", "CNV-07", MALFORMED,
        "A purge_hash of the right key, without the label. MALFORMED.",
        Draft(|l, _| l.envelope.purge_hash = blake2b_256(&[&l.purge_key]))),
    case_row("seal.length-over", "SEA-20", MALFORMED,
        "A full plaintext whose length field is one too large. MALFORMED.",
        Plain(|p, l| {
            let mut signed = l.signed.clone();
            signed.body = vec![b'a'; 40];
            resign(p, l, &signed.bytes());
            p[35] += 1;
        })),
    case_row("seal.length-huge", "SEA-20", MALFORMED, "A length of 2^32 - 1. MALFORMED.",
        Plain(|p, _| p[32..36].fill(0xff))),
    case_row("seal.padding", "SEA-21", MALFORMED, "The last byte of padding is 1. MALFORMED.",
        Plain(|p, _| { let last = p.len() - 1; p[last] = 1; })),
    case_row("seal.bucket-larger", "SEA-22", MALFORMED,
        "Padding to the next larger bucket. MALFORMED.",
        Plain(|p, _| p.resize(p.len() * 2, 0))),
    case_row("seal.signed-layout", "SEA-23", MALFORMED, "Signed bytes of layout 2. MALFORMED.",
        Draft(|l, _| l.signed.layout = 2)),
    case_row("seal.signed-short", "SEA-23", MALFORMED, "Signed bytes of 115 bytes. MALFORMED.",
        Plain(|p, l| { let signed = l.signed.bytes(); resign(p, l, &signed[..115]); })),
    case_row("seal.audience-group", "SEA-24", MALFORMED, "An audience that is a group. MALFORMED.",
        Draft(|l, _| l.signed.audience_kind = 1)),
    case_row("seal.audience-other", "SEA-25", MALFORMED,
        "Signed for another person and sealed to the target. MALFORMED.",
        Draft(|l, _| l.signed.audience = Person::published("cyr").identity())),
    case_row("seal.sender-small-order", "SEA-26", MALFORMED,
        "A sender of small order, with a signature that lenient verifiers accept. MALFORMED.",
        Plain(|p, l| {
            let mut signed = l.signed.clone();
            signed.sender = [0; 32];
            signed.sender[0] = 1;
            resign(p, l, &signed.bytes());
            let at = signature_at(p);
            p[at..at + 64].copy_from_slice(&crate::peer::signature_of_neutral(&l.signer_seed));
        })),
    case_row("seal.signature-flipped", "SEA-27", MALFORMED,
        "One bit of the signature is flipped. MALFORMED.",
        Plain(|p, _| { let at = signature_at(p); p[at + 9] ^= 1; })),
    case_row("seal.signature-malleable", "CNV-12", MALFORMED, "L is added to S. MALFORMED.",
        Plain(|p, _| {
            let at = signature_at(p);
            let mut signature: [u8; 64] = p[at..at + 64].try_into().expect("64 bytes");
            crate::peer::add_order(&mut signature);
            p[at..at + 64].copy_from_slice(&signature);
        })),
    case_row("seal.signature-r-over-p", "CNV-13", MALFORMED,
        "R is the neutral point with y = p + 1, and the equation holds. MALFORMED.",
        Plain(|p, l| replace_signature(p, l,
            |s, m| sign_neutral_r(s, "sign/message", m, NEUTRAL_OVER_P)))),
    case_row("seal.signature-r-neutral", "CNV-14", MALFORMED,
        "R is the neutral point, and the equation holds. MALFORMED.",
        Plain(|p, l|
            replace_signature(p, l, |s, m| sign_neutral_r(s, "sign/message", m, NEUTRAL)))),
    case_row("seal.signature-cofactor", "CNV-15", MALFORMED,
        "The equation holds only when it is multiplied by 8. MALFORMED.",
        Plain(|p, l| replace_signature(p, l, |s, m| sign_cofactored(s, "sign/message", m)))),
    case_row("seal.signer-other", "SEA-27", MALFORMED,
        "Another contact as sender, with our signature (impersonation). MALFORMED.",
        Draft(|l, _| l.signed.sender = Person::published("cyr").identity())),
    case_row("seal.body-changed", "SEA-27", MALFORMED,
        "The text is changed after signing. MALFORMED.",
        Plain(|p, _| { let at = signature_at(p) - 1; p[at] ^= 1; })),
    case_row("seal.label-other", "IDN-02", MALFORMED, "Signed under another label. MALFORMED.",
        Plain(|p, l| {
            let signed = l.signed.bytes();
            let signature = crate::stack::crypto::sign(&l.signer_seed, "sign/card", &[&signed]);
            let at = signature_at(p);
            p[at..at + 64].copy_from_slice(&signature);
        })),
    case_row("body.text-not-utf8", "SEA-30", MALFORMED, "A text that is not UTF-8. MALFORMED.",
        Draft(|l, _| l.signed.body = vec![0x66, 0xfc])),
    case_row("body.text-empty", "SEA-30", Stored, "An empty text. STORED.",
        Draft(|l, _| l.signed.body.clear())),
    case_row("body.receipt-empty", "SEA-31", MALFORMED, "A receipt without an entry. MALFORMED.",
        Draft(|l, _| l.set_unchained(kind::RECEIPT, vec![0, 0]))),
    case_row("body.receipt-kind", "SEA-32", MALFORMED, "A receipt entry of kind 3. MALFORMED.",
        Draft(|l, _| l.set_unchained(kind::RECEIPT, [&[0, 1], [7; 64].as_slice(), &[3]].concat()))),
    case_row("body.receipt-trailing", "SEA-28", MALFORMED,
        "A trailing byte after a receipt. MALFORMED.",
        Draft(|l, _|
            l.set_unchained(kind::RECEIPT, [&[0, 1], [7; 64].as_slice(), &[1, 0]].concat()))),
    case_row("body.receipt-in-chain", "SEA-29", MALFORMED, "A receipt with a counter. MALFORMED.",
        Draft(|l, _| { l.set_unchained(kind::RECEIPT, [&[0, 1], [7; 64].as_slice(), &[1]].concat());
                       l.signed.counter = 1; })),
    case_row("body.receipt-of-nothing", "DLV-05", Stored,
        "A receipt for a message that was never sent. It is stored and has no effect.",
        Draft(|l, _| l.set_unchained(kind::RECEIPT, [&[0, 1], [7; 64].as_slice(), &[1]].concat()))),
    case_row("body.card-empty", "SEA-34", MALFORMED, "An empty card. MALFORMED.",
        Draft(|l, _| l.set_unchained(kind::CARD, Vec::new()))),
    case_row("body.request-text-long", "SEA-33", MALFORMED,
        "A contact request with a text of 1,025 bytes. MALFORMED.",
        Draft(|l, _| {
            let body = body::contact_request(&[b'a'; 1025], b"card");
            l.set_unchained(kind::CONTACT_REQUEST, body);
        })),
    case_row("body.resend-range", "SEA-35", MALFORMED,
        "A range that ends before it starts. MALFORMED.",
        Draft(|l, _| l.set_unchained(kind::RESEND_REQUEST, body::resend_request([7; 8], 2, 1)))),
    case_row("body.unknown", "SEA-36", Stored, "A body type of a later version. STORED.",
        Draft(|l, _| l.signed.body_type = 0x0777)),
    case_row("gossip.sender-stranger", "GSP-26", NOT_FOR_ME,
        "A stranger's message, forwarded by a contact. NOT_FOR_ME.",
        Draft(|l, rng| { let stranger = Person::stranger(rng);
                         l.signed.sender = stranger.identity();
                         l.signer_seed = stranger.identity_seed; })),
    case_row("gossip.expired", "SEA-17", Stored, "An expiry a month ago. Still STORED.",
        Draft(|l, _| l.envelope.expires_at -= 40 * 24 * HOUR_MS)),
    case_row("gossip.expires-never", "GSP-31", Stored, "The last hour of u64 as expiry. STORED.",
        Draft(|l, _| l.envelope.expires_at = u64::MAX / HOUR_MS * HOUR_MS)),
    case_row("gossip.sent-in-1970", "GSP-31", Stored, "Written at 0 ms. STORED.",
        Draft(|l, _| l.signed.sent_at = 0)),
    case_row("gossip.sent-at-the-end", "GSP-31", Stored, "Written at 2^64 - 1 ms. STORED.",
        Draft(|l, _| l.signed.sent_at = u64::MAX)),
];
