//! Helpers for cases with several peers linked to the target at once, and for the envelopes they
//! give it to carry.

use std::time::Duration;

use crate::ctx::{Ctx, unserved_verdict};
use crate::peer::{Link, ReadError};
use crate::people::Person;
use crate::session::{MessageDraft, describe_ack, expect_card, hello};
use crate::stack::body::{Body, ReceiptEntry};
use crate::stack::card::Card;
use crate::stack::crypto::{Rng, public};
use crate::stack::envelope::{Envelope, HOUR_MS, envelope_id, purge_hash};
use crate::stack::frame::Frame;
use crate::stack::proofs::sign_mailbox;
use crate::stack::seal::{self, SealingKey};
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::verdict::{CaseResult, Verdict, check};

/// Slightly more than the time allowed for a receipt.
pub const RECEIPT_WITHIN: Duration = Duration::from_millis(5_500);

/// Returns a function that converts a failed read into a verdict about `what`.
pub fn on_link_end(what: &str) -> impl Fn(ReadError) -> Verdict {
    move |ended| unserved_verdict(&format!("{what}: {ended}"), &ended)
}

/// Options for the initial frames of a link.
#[derive(Debug, Clone)]
pub struct LinkOptions {
    /// True to prove mailboxes.
    pub mailboxes: bool,
    /// True to pull envelopes.
    pub pull: bool,
    /// Offset by which the person's clock is ahead of true time, in ms.
    pub ahead: i64,
    /// A `store_id` to use instead of the person's usual one.
    pub store_id: Option<[u8; 16]>,
    /// Maximum number of unacknowledged envelopes.
    pub unacked_max: u32,
    /// A card to present instead of the person's current one.
    pub card: Option<Vec<u8>>,
}

impl Default for LinkOptions {
    fn default() -> Self {
        Self { mailboxes: true, pull: true, ahead: 0, store_id: None, unacked_max: 256, card: None }
    }
}

impl LinkOptions {
    /// Neither proves mailboxes nor pulls.
    #[must_use]
    pub fn quiet() -> Self {
        Self { mailboxes: false, pull: false, ..Self::default() }
    }

    /// Pulls without proving mailboxes.
    #[must_use]
    pub fn unproved() -> Self {
        Self { mailboxes: false, ..Self::default() }
    }
}

/// Proves both mailboxes of a person on a link.
pub async fn prove(link: &mut Link, person: &Person) {
    let hash = link.handshake_hash();
    let role = link.role;
    let proof = |seed: &[u8; 32]| v1::MailboxProof {
        mailbox: public(seed).to_vec(),
        signature: sign_mailbox(seed, role, &hash).to_vec(),
    };
    let proofs = vec![proof(&person.intro_seed), proof(&person.contact_seed)];
    link.send(&Frame::Mailboxes(v1::Mailboxes { proofs })).await;
}

/// Sends a `Pull`.
pub async fn pull(link: &mut Link) {
    link.send(&Frame::Pull(v1::Pull {})).await;
}

/// Opens a link as an accepted contact with these options, and waits for the target's contact card.
///
/// # Errors
///
/// `not-tested` if the target has not accepted the suite's contacts.
pub async fn connect_contact(
    ctx: &mut Ctx,
    person: &Person,
    start: &LinkOptions,
) -> Result<Box<Link>, Verdict> {
    Ok(connect_contact_with_card(ctx, person, start).await?.0)
}

/// The same, also returning the card.
///
/// # Errors
///
/// As [`connect_contact`].
pub async fn connect_contact_with_card(
    ctx: &mut Ctx,
    person: &Person,
    start: &LinkOptions,
) -> Result<(Box<Link>, Card), Verdict> {
    let mut link = ctx.link(person).await?;
    send_initial_frames(ctx, &mut link, person, start).await;
    match expect_card(&mut link, 1).await {
        Ok(card) => {
            let proved = link.auth.as_ref().map(|auth| auth.identity.as_slice());
            check(proved == Some(&card.identity), || {
                "GSP-11: the target presents another identity's card".to_owned()
            })?;
            Ok((link, card))
        }
        Err(ReadError::TimedOut) => Err(Verdict::lacks_contact(&person.name)),
        Err(ended) => Err(unserved_verdict(&format!("no contact card arrived: {ended}"), &ended)),
    }
}

/// Sends the initial frames of a link.
pub async fn send_initial_frames(ctx: &Ctx, link: &mut Link, person: &Person, start: &LinkOptions) {
    if start.mailboxes {
        prove(link, person).await;
    }
    let now = ctx.now();
    let mut first = hello(person, now.saturating_add_signed(start.ahead));
    first.unacked_max = start.unacked_max;
    if let Some(store_id) = start.store_id {
        first.store_id = store_id.to_vec();
    }
    link.send(&Frame::Hello(first)).await;
    let card = start.card.clone().unwrap_or_else(|| person.card_bytes(1, now));
    link.send(&Frame::Card(v1::Card { card })).await;
    if start.pull {
        pull(link).await;
    }
}

/// Links all three contacts, each ready to receive envelopes.
///
/// # Errors
///
/// As [`connect_contact`].
pub async fn contacts(ctx: &mut Ctx) -> Result<[(Person, Box<Link>); 3], Verdict> {
    let (ada, ben, cyr) = (Person::contact(0), Person::contact(1), Person::contact(2));
    let to_ada = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let to_ben = connect_contact(ctx, &ben, &LinkOptions::default()).await?;
    let to_cyr = connect_contact(ctx, &cyr, &LinkOptions::default()).await?;
    Ok([(ada, to_ada), (ben, to_ben), (cyr, to_cyr)])
}

/// An encoded envelope that is opaque to the target, with its id and purge key.
#[derive(Debug, Clone)]
pub struct Parcel {
    /// The envelope's bytes.
    pub bytes: Vec<u8>,
    /// Its id.
    pub id: [u8; 32],
    /// The key that purges it.
    pub purge_key: [u8; 32],
}

impl Parcel {
    /// Creates an undecryptable envelope for this mailbox.
    pub fn new(mailbox: [u8; 32], now: u64, rng: &mut Rng) -> Self {
        Self::changed(mailbox, now, rng, |_| {})
    }

    /// The same, after applying `change` to the envelope.
    pub fn changed(
        mailbox: [u8; 32],
        now: u64,
        rng: &mut Rng,
        change: impl FnOnce(&mut Envelope),
    ) -> Self {
        let purge_key = rng.array();
        let mut envelope = Envelope {
            layout: 1,
            suite: 1,
            mailbox,
            key_id: rng.array(),
            expires_at: (now + 3 * 24 * HOUR_MS).div_ceil(HOUR_MS) * HOUR_MS,
            purge_hash: purge_hash(&purge_key),
            ext: Vec::new(),
            sealed: rng.array::<1392>().to_vec(),
        };
        change(&mut envelope);
        Self::of(envelope.bytes(), purge_key)
    }

    /// Wraps an encoded envelope.
    #[must_use]
    pub fn of(bytes: Vec<u8>, purge_key: [u8; 32]) -> Self {
        let id = envelope_id(&bytes);
        Self { bytes, id, purge_key }
    }

    /// Returns the frame that sends it.
    #[must_use]
    pub fn frame(&self, ttl: u32) -> Frame {
        Frame::Msg(v1::Msg { ttl, stamp: Vec::new(), envelope: self.bytes.clone() })
    }
}

/// Returns a parcel for a random mailbox.
pub fn parcel_for_unknown_mailbox(ctx: &mut Ctx) -> Parcel {
    let mailbox = public(&ctx.fresh.array());
    Parcel::new(mailbox, ctx.now(), &mut ctx.fresh)
}

/// Returns a parcel for a person's contact mailbox.
pub fn parcel_for(ctx: &mut Ctx, person: &Person) -> Parcel {
    Parcel::new(public(&person.contact_seed), ctx.now(), &mut ctx.fresh)
}

/// Sends a parcel and returns its `Ack`.
///
/// # Errors
///
/// If none arrives.
pub async fn send_parcel(link: &mut Link, parcel: &Parcel, ttl: u32) -> Result<v1::Ack, Verdict> {
    link.send(&parcel.frame(ttl)).await;
    wait_for_ack(link, parcel).await
}

/// Waits for the `Ack` of a parcel that was sent.
///
/// # Errors
///
/// If none arrives.
pub async fn wait_for_ack(link: &mut Link, parcel: &Parcel) -> Result<v1::Ack, Verdict> {
    let id = parcel.id;
    link.expect(|frame| match frame {
        Frame::Ack(ack) if ack.id == id => Some(ack.clone()),
        _ => None,
    })
    .await
    .map_err(on_link_end("no Ack"))
}

/// Sends a parcel and expects this result.
///
/// # Errors
///
/// If the result differs or none arrives.
pub async fn send_expecting(
    link: &mut Link,
    parcel: &Parcel,
    ttl: u32,
    result: AckResult,
) -> CaseResult {
    let ack = send_parcel(link, parcel, ttl).await?;
    let expected = result.as_str_name();
    check(ack.result == result as i32, || {
        format!("expected {expected}, got {}", describe_ack(&ack))
    })
}

/// Sends a parcel and expects it to be stored.
///
/// # Errors
///
/// If the result differs or none arrives.
pub async fn send_expect_stored(link: &mut Link, parcel: &Parcel, ttl: u32) -> CaseResult {
    send_expecting(link, parcel, ttl, AckResult::Stored).await
}

/// Sends a parcel and expects it to be refused with this reason.
///
/// # Errors
///
/// If the result differs or none arrives.
pub async fn send_expect_refused(
    link: &mut Link,
    parcel: &Parcel,
    reason: RefusalReason,
) -> CaseResult {
    let ack = send_parcel(link, parcel, 2).await?;
    let fits = ack.result == AckResult::Refused as i32 && ack.reason == reason as i32;
    check(fits, || format!("expected {}, got {}", reason.as_str_name(), describe_ack(&ack)))
}

fn offers(frame: &Frame, id: &[u8; 32]) -> bool {
    matches!(frame, Frame::Have(have) if have.ids.iter().any(|got| got == id))
}

/// Waits for an offer of a parcel, possibly among others.
///
/// # Errors
///
/// If none arrives.
pub async fn wait_for_offer(link: &mut Link, parcel: &Parcel) -> CaseResult {
    let frame = link
        .expect(|frame| offers(frame, &parcel.id).then(|| frame.clone()))
        .await
        .map_err(on_link_end("no Have for the envelope"))?;
    // Keep the frame, because its other ids may matter later.
    link.skipped_frames.push(frame);
    Ok(())
}

/// Returns true if a parcel is offered too, after one that was due later has been. Batches may
/// arrive in any order, so it gets a full deadline again.
///
/// # Errors
///
/// If the link ends.
pub async fn is_offered(link: &mut Link, parcel: &Parcel) -> Result<bool, Verdict> {
    match wait_for_offer(link, parcel).await {
        Ok(()) => Ok(true),
        Err(Verdict::Inconclusive(_)) => Ok(false),
        Err(other) => Err(other),
    }
}

/// Returns how often it has been offered so far.
#[must_use]
pub fn offers_of(link: &Link, parcel: &Parcel) -> usize {
    link.skipped_frames.iter().filter(|frame| offers(frame, &parcel.id)).count()
}

/// Requests a parcel.
pub async fn want(link: &mut Link, parcel: &Parcel) {
    link.send(&Frame::Want(v1::Want { ids: vec![parcel.id.to_vec()] })).await;
}

/// Offers parcels.
pub async fn offer(link: &mut Link, parcels: &[&Parcel]) {
    let ids = parcels.iter().map(|parcel| parcel.id.to_vec()).collect();
    link.send(&Frame::Have(v1::Have { ids })).await;
}

fn wants(frame: &Frame, id: &[u8; 32]) -> bool {
    matches!(frame, Frame::Want(want) if want.ids.iter().any(|got| got == id))
}

/// Waits until the target requests a parcel.
///
/// # Errors
///
/// If it does not.
pub async fn wait_for_want(link: &mut Link, parcel: &Parcel) -> CaseResult {
    let frame = link
        .expect(|frame| wants(frame, &parcel.id).then(|| frame.clone()))
        .await
        .map_err(on_link_end("no Want for the envelope"))?;
    link.skipped_frames.push(frame);
    Ok(())
}

/// Returns true if the target has requested it so far.
#[must_use]
pub fn was_wanted(link: &Link, parcel: &Parcel) -> bool {
    link.skipped_frames.iter().any(|frame| wants(frame, &parcel.id))
}

fn carries(frame: &Frame, id: &[u8; 32]) -> bool {
    matches!(frame, Frame::Msg(msg) if envelope_id(&msg.envelope) == *id)
}

/// Waits for a parcel that was requested or is addressed to this link's peer (CAR-09).
///
/// # Errors
///
/// A failure if it does not arrive although the target answers a later frame.
pub async fn wait_for_parcel(link: &mut Link, parcel: &Parcel) -> Result<v1::Msg, Verdict> {
    let found = link.expect(|frame| match frame {
        Frame::Msg(msg) if carries(frame, &parcel.id) => Some(msg.clone()),
        _ => None,
    });
    let found = found.await.map_err(on_link_end("the envelope is not handed over"));
    require_due(link, found).await
}

/// Turns a timeout for something that is due into a failure if the target answers a frame sent now,
/// since it has then had time for both.
///
/// # Errors
///
/// The original error, or that failure.
pub async fn require_due<T>(link: &mut Link, found: Result<T, Verdict>) -> Result<T, Verdict> {
    match found {
        Err(Verdict::Inconclusive(text)) => {
            settle(link).await?;
            Err(Verdict::Fail(format!("{text}; a later request was answered")))
        }
        found => found,
    }
}

/// Returns true if it is among the frames skipped so far.
#[must_use]
pub fn was_handed(link: &Link, parcel: &Parcel) -> bool {
    link.skipped_frames.iter().any(|frame| carries(frame, &parcel.id))
}

/// Acknowledges a received parcel with this result.
pub async fn answer(link: &mut Link, parcel: &Parcel, result: AckResult) {
    link.send(&ack_frame(parcel, result)).await;
}

/// Returns an `Ack` for a parcel.
#[must_use]
pub fn ack_frame(parcel: &Parcel, result: AckResult) -> Frame {
    Frame::Ack(v1::Ack {
        id: parcel.id.to_vec(),
        result: result as i32,
        reason: 0,
        retry_after_s: 0,
        now: 0,
    })
}

/// Waits for an offer of a parcel, requests it, and returns it as received.
///
/// # Errors
///
/// If it is not offered or does not arrive.
pub async fn fetch(link: &mut Link, parcel: &Parcel) -> Result<v1::Msg, Verdict> {
    wait_for_offer(link, parcel).await?;
    want(link, parcel).await;
    wait_for_parcel(link, parcel).await
}

/// Waits until the target has processed everything sent on a link, by sending junk and awaiting its
/// response.
///
/// # Errors
///
/// If there is no response.
pub async fn settle(link: &mut Link) -> CaseResult {
    let junk = Parcel::of(vec![9], [0; 32]);
    send_parcel(link, &junk, 0).await.map(drop)
}

/// Purges parcels, so that a case leaves no quota in use.
pub async fn purge(link: &mut Link, parcels: &[&Parcel]) {
    for chunk in parcels.chunks(256) {
        let keys = chunk.iter().map(|parcel| parcel.purge_key.to_vec()).collect();
        link.send(&Frame::Purge(v1::Purge { keys })).await;
    }
}

/// The same at the end of a case, waiting until the keys are processed.
///
/// # Errors
///
/// If the target stops responding.
pub async fn purge_and_settle(link: &mut Link, parcels: &[&Parcel]) -> CaseResult {
    purge(link, parcels).await;
    settle(link).await
}

/// A sealed text for the target, with its message id.
#[derive(Debug, Clone)]
pub struct Text {
    /// Its envelope.
    pub parcel: Parcel,
    /// Its message id.
    pub message_id: [u8; 32],
}

/// Creates a text from `from` to the owner of `card`.
///
/// # Errors
///
/// A verdict if the card has no currently valid key.
pub fn text(ctx: &mut Ctx, from: &Person, card: &Card) -> Result<Text, Verdict> {
    text_changed(ctx, from, card, |_| {})
}

/// The same, after applying `change` to the draft.
///
/// # Errors
///
/// As [`text`].
pub fn text_changed(
    ctx: &mut Ctx,
    from: &Person,
    card: &Card,
    change: impl FnOnce(&mut MessageDraft),
) -> Result<Text, Verdict> {
    let none = || Verdict::Fail("the target's card has no currently valid sealing key".to_owned());
    let mut letter = MessageDraft::new(from, card, ctx.now(), &mut ctx.fresh).ok_or_else(none)?;
    change(&mut letter);
    let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(format!("the key: {r}")))?;
    let parcel = Parcel::of(bytes, letter.purge_key);
    Ok(Text { parcel, message_id: letter.signed.message_id() })
}

/// A receipt from the target, opened by its recipient.
#[derive(Debug, Clone)]
pub struct Receipt {
    /// The frame as received.
    pub msg: v1::Msg,
    /// Its envelope.
    pub envelope: Envelope,
    /// The messages it confirms.
    pub entries: Vec<ReceiptEntry>,
}

impl Receipt {
    /// Opens a message if it is a receipt.
    #[must_use]
    pub fn read(msg: &v1::Msg, key: &SealingKey, me: &[u8; 32]) -> Option<Self> {
        let envelope = Envelope::read(&msg.envelope).ok()?;
        let opened = seal::open(&envelope, key, me).ok()?;
        let Body::Receipt(entries) = opened.body else { return None };
        Some(Self { msg: msg.clone(), envelope, entries })
    }

    /// Returns true if it confirms this message.
    #[must_use]
    pub fn confirms(&self, message_id: &[u8; 32]) -> bool {
        self.entries.iter().any(|entry| entry.message_id == *message_id)
    }

    /// Returns its envelope as a parcel.
    #[must_use]
    pub fn parcel(&self) -> Parcel {
        Parcel::of(self.msg.envelope.clone(), [0; 32])
    }
}

/// Waits for the receipt of a message from `person`, sealed to `key`, without acknowledging it.
///
/// # Errors
///
/// If none arrives.
pub async fn wait_for_receipt(
    link: &mut Link,
    person: &Person,
    key: &SealingKey,
    message_id: &[u8; 32],
) -> Result<Receipt, Verdict> {
    let me = person.identity();
    // A target may take 5 s to send it (annex-targets.md, section 2).
    let usual = std::mem::replace(&mut link.deadline, RECEIPT_WITHIN);
    let found = link.expect(|frame| {
        let Frame::Msg(msg) = frame else { return None };
        Receipt::read(msg, key, &me).filter(|receipt| receipt.confirms(message_id))
    });
    let found = found.await.map_err(on_link_end("no receipt for the text"));
    link.deadline = usual;
    require_due(link, found).await
}

/// The same with the person's usual key, acknowledging the receipt.
///
/// # Errors
///
/// As [`wait_for_receipt`].
pub async fn wait_and_ack_receipt(
    link: &mut Link,
    person: &Person,
    text: &Text,
) -> Result<Receipt, Verdict> {
    let key = person.sealing_key();
    let receipt = wait_for_receipt(link, person, &key, &text.message_id).await?;
    answer(link, &receipt.parcel(), AckResult::Stored).await;
    Ok(receipt)
}

/// Returns the receipts for a person among the frames skipped so far.
#[must_use]
pub fn receipts(link: &Link, person: &Person, key: &SealingKey) -> Vec<Receipt> {
    let me = person.identity();
    let read = |frame: &Frame| match frame {
        Frame::Msg(msg) => Receipt::read(msg, key, &me),
        _ => None,
    };
    link.skipped_frames.iter().filter_map(read).collect()
}

/// Receives and acknowledges everything the target has for this peer.
///
/// # Errors
///
/// If the target stops responding.
pub async fn drain(link: &mut Link) -> CaseResult {
    settle(link).await?;
    while let Some(at) = link.skipped_frames.iter().position(|f| matches!(f, Frame::Msg(_))) {
        if let Frame::Msg(msg) = link.skipped_frames.remove(at) {
            let parcel = Parcel::of(msg.envelope, [0; 32]);
            answer(link, &parcel, AckResult::Stored).await;
        }
    }
    Ok(())
}
