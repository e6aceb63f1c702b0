//! Behaviour that an honest peer sees on a link (`spec/link.md`, `spec/gossip.md`,
//! `spec/delivery.md`), and durability across a kill.

pub mod clocks;
pub mod duplicate_links;
pub mod exchange;
pub mod origin;
pub mod transfer;

use serde_json::json;

use super::envelopes::{AckOutcome, ack_outcome, send_valid};
use super::{Script, script};
use crate::ctx::{Ctx, unserved_verdict};
use crate::peer::ReadError;
use crate::people::Person;
use crate::session::{MessageDraft, Session, describe_ack, expect_card, hand_over, introduce};
use crate::stack::body::{self, Body, ReceiptEntry, kind};
use crate::stack::crypto::public;
use crate::stack::envelope::{Envelope, HOUR_MS};
use crate::stack::frame::Frame;
use crate::stack::proofs::verify_mailbox;
use crate::stack::seal::{Opened, open, signed_hash};
use crate::stack::v1::{AckResult, Mailboxes, Msg, RefusalReason};
use crate::stage::{
    LinkOptions, RECEIPT_WITHIN, connect_contact_with_card, pull, require_due, send_expect_stored,
    text, text_changed, wait_and_ack_receipt,
};
use crate::verdict::{CaseResult, Verdict, check, verdict};

pub(super) fn on_link_end(what: &str) -> impl Fn(ReadError) -> Verdict {
    move |ended| unserved_verdict(&format!("{what}: {ended}"), &ended)
}

/// Sanity check, run before and after all cases: an honest link comes up and answers a ping.
pub async fn sanity(ctx: &mut Ctx) -> Verdict {
    let person = Person::stranger(&mut ctx.fresh);
    let judged = match ctx.link(&person).await {
        Ok(mut link) => link.ping().await.map_err(on_link_end("no pong")),
        Err(verdict) => Err(verdict),
    };
    verdict(judged)
}

async fn fresh_share(ctx: &mut Ctx) -> CaseResult {
    let person = Person::stranger(&mut ctx.fresh);
    for _ in 0..2 {
        ctx.link(&person).await?;
    }
    let mut shares: Vec<Vec<u8>> = ctx
        .log
        .entries()
        .into_iter()
        .filter(|entry| entry.what == "handshake message")
        .filter_map(|entry| entry.bytes.get(2..34).map(<[u8]>::to_vec))
        .collect();
    let count = shares.len();
    shares.sort();
    shares.dedup();
    check(count == 2 && shares.len() == 2, || "two links have the same share".to_owned())
}

async fn hello_and_proofs(ctx: &mut Ctx) -> CaseResult {
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&person).await?;
    introduce(&mut link, &person, 0, ctx.now()).await;
    let hash = link.handshake_hash();
    let proofs = link.expect(mailboxes).await.map_err(on_link_end("no Mailboxes"))?.proofs;
    for proof in &proofs {
        let mailbox = proof.mailbox.as_slice().try_into().expect("its length was checked");
        let signature = proof.signature.as_slice().try_into().expect("its length was checked");
        verify_mailbox(&mailbox, link.role.other(), &hash, &signature)
            .map_err(|refused| Verdict::Fail(format!("a mailbox proof: {refused}")))?;
    }
    Ok(())
}

fn mailboxes(frame: &Frame) -> Option<Mailboxes> {
    match frame {
        Frame::Mailboxes(mailboxes) => Some(mailboxes.clone()),
        _ => None,
    }
}

async fn stranger_card(ctx: &mut Ctx) -> CaseResult {
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&person).await?;
    introduce(&mut link, &person, 1, ctx.now()).await;
    // The contact card may arrive instead.
    let intro = expect_card(&mut link, 0).await;
    link.ping().await.map_err(on_link_end("no pong"))?;
    let contact = link.skipped_frames.iter().any(|frame| match frame {
        Frame::Card(card) => card.card.get(1) == Some(&1),
        _ => false,
    });
    check(!contact, || "a stranger was given the contact card".to_owned())?;
    intro.map(drop).map_err(on_link_end("no intro card"))
}

async fn stranger_proofs(ctx: &mut Ctx) -> CaseResult {
    let session = Session::open(ctx, Person::contact(1)).await?;
    let secret = session.card.mailbox(1).expect("a contact card has one");
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&person).await?;
    introduce(&mut link, &person, 1, ctx.now()).await;
    let proofs = link.expect(mailboxes).await.map_err(on_link_end("no Mailboxes"))?.proofs;
    check(proofs.iter().all(|proof| proof.mailbox != secret), || {
        "the contact mailbox was proved to a stranger".to_owned()
    })
}

/// Sends a stranger's message to the target's mailbox of this kind.
async fn from_stranger(ctx: &mut Ctx, kind: u8) -> Result<String, Verdict> {
    let session = Session::open(ctx, Person::contact(1)).await?;
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&person).await?;
    introduce(&mut link, &person, 1, ctx.now()).await;
    let mut letter = MessageDraft::new(&person, &session.card, ctx.now(), &mut ctx.fresh)
        .ok_or_else(|| Verdict::Fail("no sealing key in the card".to_owned()))?;
    letter.envelope.mailbox = session.card.mailbox(kind).expect("a contact card has both");
    let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    let ack = hand_over(&mut link, &bytes).await.map_err(on_link_end("no Ack"))?;
    match ack_outcome(&ack) {
        Some(AckOutcome::Refused(RefusalReason::NotForMe)) => Ok(String::new()),
        _ => Ok(describe_ack(&ack)),
    }
}

async fn stranger_text(ctx: &mut Ctx) -> CaseResult {
    let words = from_stranger(ctx, 0).await?;
    check(words.is_empty(), || format!("expected NOT_FOR_ME, got {words}"))
}

async fn stranger_contact_mailbox(ctx: &mut Ctx) -> CaseResult {
    let words = from_stranger(ctx, 1).await?;
    check(words.is_empty(), || format!("expected NOT_FOR_ME, got {words}"))
}

async fn duplicate(ctx: &mut Ctx) -> CaseResult {
    let mut session = Session::open(ctx, Person::contact(2)).await?;
    let text = session.draft(ctx.now(), &mut ctx.fresh)?;
    // A receipt is not stored as a message, so it must be deduplicated by its envelope.
    let mut receipt = session.draft(ctx.now(), &mut ctx.fresh)?;
    let entry = ReceiptEntry { message_id: [7; 32], signed_hash: [7; 32], kind: 1 };
    receipt.set_unchained(kind::RECEIPT, body::receipt(&[entry]));
    for letter in [text, receipt] {
        let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
        expect_result(&mut session, &bytes, AckResult::Stored).await?;
        expect_result(&mut session, &bytes, AckResult::Duplicate).await?;
    }
    Ok(())
}

async fn expect_result(session: &mut Session, bytes: &[u8], result: AckResult) -> CaseResult {
    let ack = session.hand_over(bytes).await.map_err(on_link_end("no Ack"))?;
    check(ack.result == result as i32, || {
        format!("expected {}, got {}", result.as_str_name(), describe_ack(&ack))
    })
}

async fn sealed_again(ctx: &mut Ctx) -> CaseResult {
    let mut session = Session::open(ctx, Person::contact(3)).await?;
    let mut letter = session.draft(ctx.now(), &mut ctx.fresh)?;
    let first = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    expect_result(&mut session, &first, AckResult::Stored).await?;
    letter.eseed = ctx.fresh.array();
    letter.purge_key = ctx.fresh.array();
    letter.envelope.purge_hash = crate::stack::envelope::purge_hash(&letter.purge_key);
    let second = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    expect_result(&mut session, &second, AckResult::Duplicate).await
}

/// Sends a text and returns the target's next message that the suite can open.
pub(super) async fn receipt_for(
    ctx: &mut Ctx,
    number: usize,
) -> Result<(MessageDraft, Msg, Opened), Verdict> {
    let mut session = Session::open(ctx, Person::contact(number)).await?;
    let letter = session.draft(ctx.now(), &mut ctx.fresh)?;
    let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    expect_result(&mut session, &bytes, AckResult::Stored).await?;
    let me = session.person.identity();
    let key = session.person.sealing_key();
    let id = letter.signed.message_id();
    session.link.deadline = RECEIPT_WITHIN;
    let found = session
        .link
        .expect(|frame| {
            let Frame::Msg(msg) = frame else { return None };
            let envelope = Envelope::read(&msg.envelope).ok()?;
            let opened = open(&envelope, &key, &me).ok()?;
            let Body::Receipt(entries) = &opened.body else { return None };
            let names_it = entries.iter().any(|entry| entry.message_id == id);
            names_it.then(|| (msg.clone(), opened.clone()))
        })
        .await;
    if let Some(unread) = session.link.skipped_frames.iter().find_map(|frame| match frame {
        Frame::Msg(msg) => Some(msg.envelope.clone()),
        _ => None,
    }) {
        let read = Envelope::read(&unread).and_then(|envelope| open(&envelope, &key, &me));
        if let Err(refused) = read {
            return Err(Verdict::Fail(format!("an envelope from the target: {refused}")));
        }
    }
    let found = found.map_err(on_link_end("no receipt that names the text"));
    let (msg, opened) = require_due(&mut session.link, found).await?;
    Ok((letter, msg, opened))
}

async fn receipt(ctx: &mut Ctx) -> CaseResult {
    let (letter, _, opened) = receipt_for(ctx, 4).await?;
    let Body::Receipt(entries) = &opened.body else { return Ok(()) };
    let hash = signed_hash(&letter.signed.bytes());
    let id = letter.signed.message_id();
    let entry = entries.iter().find(|e| e.message_id == id && e.signed_hash == hash && e.kind == 1);
    check(entry.is_some(), || "the receipt names another hash or kind".to_owned())
}

async fn receipt_envelope(ctx: &mut Ctx) -> CaseResult {
    let (_, msg, opened) = receipt_for(ctx, 5).await?;
    check(opened.signed.chain_id == [0; 8] && opened.signed.counter == 0, || {
        "the receipt has a chain position".to_owned()
    })?;
    check(msg.ttl == 0 && msg.stamp.is_empty(), || {
        format!("ttl {} and a stamp of {} bytes to the recipient", msg.ttl, msg.stamp.len())
    })
}

async fn receipt_expiry(ctx: &mut Ctx) -> CaseResult {
    let now = ctx.now();
    let (_, msg, _) = receipt_for(ctx, 6).await?;
    let envelope = Envelope::read(&msg.envelope).expect("it was opened");
    let latest = (now + 14 * 24 * HOUR_MS).div_ceil(HOUR_MS) * HOUR_MS + HOUR_MS;
    check(envelope.expires_at <= latest, || {
        format!("expires_at {} is more than 14 days ahead", envelope.expires_at)
    })
}

async fn receipt_mailbox(ctx: &mut Ctx) -> CaseResult {
    let (_, msg, _) = receipt_for(ctx, 7).await?;
    let envelope = Envelope::read(&msg.envelope).expect("it was opened");
    let own = public(&Person::contact(7).contact_seed);
    check(envelope.mailbox == own && envelope.ext.is_empty(), || {
        "the receipt is for another mailbox, or has an ext".to_owned()
    })
}

async fn critical_unconfirmed(ctx: &mut Ctx) -> CaseResult {
    let mut session = Session::open(ctx, Person::contact(1)).await?;
    let mut letter = session.draft(ctx.now(), &mut ctx.fresh)?;
    letter.signed.body_type = 0x8777;
    let unconfirmed = letter.signed.message_id();
    let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    session.hand_over(&bytes).await.map_err(on_link_end("no Ack"))?;
    // A later text, whose receipt shows that the first would have had one by now.
    let marker = session.draft(ctx.now(), &mut ctx.fresh)?;
    let bytes = marker.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    expect_result(&mut session, &bytes, AckResult::Stored).await?;
    let (key, me) = (session.person.sealing_key(), session.person.identity());
    let read = |frame: &Frame| {
        let Frame::Msg(msg) = frame else { return None };
        let opened = open(&Envelope::read(&msg.envelope).ok()?, &key, &me).ok()?;
        let Body::Receipt(entries) = opened.body else { return None };
        Some(entries)
    };
    let wanted = marker.signed.message_id();
    let entries = session
        .link
        .expect(|f| read(f).filter(|e| e.iter().any(|entry| entry.message_id == wanted)))
        .await
        .map_err(on_link_end("no receipt for the following text"))?;
    let before = session.link.skipped_frames.iter().filter_map(read).flatten();
    let wrong = before.chain(entries).any(|entry| entry.message_id == unconfirmed);
    check(!wrong, || "an unknown critical body has a receipt".to_owned())
}

async fn unknown_confirmed(ctx: &mut Ctx) -> CaseResult {
    let person = Person::contact(3);
    let (mut link, card) = connect_contact_with_card(ctx, &person, &LinkOptions::default()).await?;
    let later = text_changed(ctx, &person, &card, |letter| letter.signed.body_type = 0x0777)?;
    send_expect_stored(&mut link, &later.parcel, 0).await?;
    wait_and_ack_receipt(&mut link, &person, &later).await.map(drop)
}

/// A message from Ada contains a card with an invalid signature.
async fn broken_card_inside(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let mut broken = ada.card_bytes(1, ctx.now());
    *broken.last_mut().expect("a card has a signature") ^= 1;
    let sealed = text_changed(ctx, &ada, &card, |letter| letter.set_unchained(kind::CARD, broken))?;
    send_expect_stored(&mut link, &sealed.parcel, 0).await?;
    wait_and_ack_receipt(&mut link, &ada, &sealed).await.map(drop)
}

/// Ben proves his mailboxes but does not pull, so his receipt must be held back on his only link.
async fn before_pull(ctx: &mut Ctx) -> CaseResult {
    let (ada, ben) = (Person::contact(0), Person::contact(1));
    let start = LinkOptions { pull: false, ..LinkOptions::default() };
    let (mut link, card) = connect_contact_with_card(ctx, &ben, &start).await?;
    let first = text(ctx, &ben, &card)?;
    send_expect_stored(&mut link, &first.parcel, 0).await?;
    // Ada's receipt for a later text shows that his would have been sent by now.
    let (mut to_ada, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let marker = text(ctx, &ada, &card)?;
    send_expect_stored(&mut to_ada, &marker.parcel, 0).await?;
    wait_and_ack_receipt(&mut to_ada, &ada, &marker).await?;
    link.ping().await.map_err(on_link_end("no pong"))?;
    let early = link.skipped_frames.iter().any(|frame| matches!(frame, Frame::Msg(_)));
    check(!early, || "a Msg arrived before our Pull".to_owned())?;
    pull(&mut link).await;
    wait_and_ack_receipt(&mut link, &ben, &first).await.map(drop)
}

async fn reflection(ctx: &mut Ctx) -> CaseResult {
    // Reflecting an Auth across roles is covered by `link.auth-other-role`. This case checks that
    // the target does not echo our identity.
    let person = Person::stranger(&mut ctx.fresh);
    let link = ctx.link(&person).await?;
    let auth = link.auth.as_ref().expect("it is up");
    check(auth.identity != person.identity(), || "the target echoes our identity".to_owned())
}

async fn kill_after_stored(ctx: &mut Ctx) -> CaseResult {
    let mut target = ctx.own_target(&json!({})).await?;
    for _ in 0..3 {
        let mut session = Session::open(ctx, Person::contact(1)).await?;
        send_valid(ctx, &mut session, "a letter").await?;
        let letter = session.draft(ctx.now(), &mut ctx.fresh)?;
        let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
        expect_result(&mut session, &bytes, AckResult::Stored).await?;
        session.link.note("SIGKILL and restart");
        let started = target.restart().await;
        started.map_err(|error| Verdict::Fail(format!("cannot restart the target: {error}")))?;
        let mut again = Session::open(ctx, Person::contact(1)).await?;
        expect_result(&mut again, &bytes, AckResult::Duplicate).await?;
    }
    Ok(())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("link.share-fresh", "LNK-05",
        "Two links. The target's two shares differ.", fresh_share),
    script!("link.auth-own", "LNK-02",
        "A valid link. The target's Auth verifies and names its own identity.", reflection),
    script!("gossip.proofs", "LNK-03",
        "A stranger's link. The mailbox proofs that the target sends verify.", hello_and_proofs),
    script!("gossip.stranger-card", "GSP-08",
        "A stranger presents a contact card. The target presents only its intro card.",
        stranger_card),
    script!("gossip.stranger-proofs", "GSP-07",
        "A contact learns the contact mailbox. The target does not prove it to a stranger.",
        stranger_proofs),
    script!("gossip.stranger-text", "REQ-11",
        "A stranger's text for the intro mailbox. REFUSED(NOT_FOR_ME).", stranger_text),
    script!("gossip.stranger-contact-mailbox", "GSP-24",
        "A stranger's envelope for the contact mailbox. REFUSED(NOT_FOR_ME).",
        stranger_contact_mailbox),
    script!("gossip.duplicate", "GSP-25",
        "A text's envelope and a receipt's envelope, each twice. STORED, then DUPLICATE.",
        duplicate),
    script!("gossip.sealed-again", "GSP-27",
        "The same message in two envelopes. STORED, then DUPLICATE.", sealed_again),
    script!("gossip.broken-card-inside", "GSP-51",
        "A contact's message with a card whose signature is broken. STORED, and a receipt.",
        broken_card_inside),
    script!("gossip.before-pull", "GSP-12",
        "A text on a link without Pull. Its receipt arrives after the Pull, not before.",
        before_pull),
    script!("delivery.receipt", "DLV-11",
        "A text. The target's receipt of kind 1 opens and names the message and its hash.",
        receipt),
    script!("delivery.receipt-chain", "SEA-14",
        "A text. The receipt has no chain position; it arrives with ttl 0 and without a stamp.",
        receipt_envelope),
    script!("delivery.receipt-expiry", "ENV-11",
        "A text. The receipt's envelope expires within 14 days, at a whole hour.", receipt_expiry),
    script!("delivery.receipt-mailbox", "ENV-10",
        "A text. The receipt is for our contact mailbox, and its ext is empty.", receipt_mailbox),
    script!("delivery.critical-unconfirmed", "SEA-37",
        "An unknown critical body, then a text. Only the text has a receipt.",
        critical_unconfirmed),
    script!("delivery.unknown-confirmed", "SEA-36",
        "A body type of a later version. It has a receipt like a text.", unknown_confirmed),
    script!("gossip.kill-after-stored", "GSP-28",
        "Three times: SIGKILL right after STORED. After the restart the envelope is a DUPLICATE.",
        kill_after_stored).managed(),
];
