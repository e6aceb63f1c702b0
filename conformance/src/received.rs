//! Messages from the target's user, as their recipient receives them.

use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::session::{MessageDraft, describe_ack};
use crate::stack::body::{ReceiptEntry, kind, receipt};
use crate::stack::card::Card;
use crate::stack::envelope::Envelope;
use crate::stack::frame::Frame;
use crate::stack::seal::{self, Opened, SealingKey, signed_hash};
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::stage::{
    Parcel, Text, answer, on_link_end, send_expect_stored, settle, text_changed, wait_for_ack,
};
use crate::verdict::{CaseResult, Verdict, check};

/// A message from the target's user, opened by its recipient.
#[derive(Debug, Clone)]
pub struct ReceivedMessage {
    /// The frame as received.
    pub msg: v1::Msg,
    /// Its envelope.
    pub envelope: Envelope,
    /// Its content.
    pub opened: Opened,
}

impl ReceivedMessage {
    /// Opens a received message.
    #[must_use]
    pub fn read(msg: &v1::Msg, key: &SealingKey, me: &[u8; 32]) -> Option<Self> {
        let envelope = Envelope::read(&msg.envelope).ok()?;
        let opened = seal::open(&envelope, key, me).ok()?;
        Some(Self { msg: msg.clone(), envelope, opened })
    }

    /// Returns its message id.
    #[must_use]
    pub fn id(&self) -> [u8; 32] {
        self.opened.signed.message_id()
    }

    /// Returns its envelope as a parcel.
    #[must_use]
    pub fn parcel(&self) -> Parcel {
        Parcel::of(self.msg.envelope.clone(), self.opened.purge_key)
    }

    /// Returns the receipt entry that confirms it.
    #[must_use]
    pub fn confirmation(&self) -> ReceiptEntry {
        let signed_hash = signed_hash(&self.opened.signed_bytes);
        ReceiptEntry { message_id: self.id(), signed_hash, kind: 1 }
    }
}

/// Waits for the message with this id, without acknowledging it.
///
/// # Errors
///
/// A failure if it does not arrive although the target answers a later frame.
pub async fn wait_for_message(
    link: &mut Link,
    person: &Person,
    message_id: &[u8; 32],
) -> Result<ReceivedMessage, Verdict> {
    wait_for_message_with_key(link, person, &person.sealing_key(), message_id).await
}

/// The same, sealed to `key`.
///
/// # Errors
/// As [`wait_for_message`].
pub async fn wait_for_message_with_key(
    link: &mut Link,
    person: &Person,
    key: &SealingKey,
    message_id: &[u8; 32],
) -> Result<ReceivedMessage, Verdict> {
    next(link, person, key, "the message does not arrive", |found| found.id() == *message_id).await
}

/// Waits for a message to `person`, from the target or its user, that matches `fits`.
///
/// # Errors
///
/// A failure with the text `missing` if none arrives although the target answers a later frame.
pub async fn next(
    link: &mut Link,
    person: &Person,
    key: &SealingKey,
    missing: &str,
    fits: impl Fn(&ReceivedMessage) -> bool,
) -> Result<ReceivedMessage, Verdict> {
    let me = person.identity();
    let found = link.expect(|frame| match frame {
        Frame::Msg(msg) => ReceivedMessage::read(msg, key, &me).filter(&fits),
        _ => None,
    });
    match found.await.map_err(on_link_end(missing)) {
        Err(Verdict::Inconclusive(text)) => {
            settle(link).await?;
            Err(Verdict::Fail(format!("{text}; a later request was answered")))
        }
        found => found,
    }
}

/// Counts the copies of a message, sealed to the person's usual key, among the frames skipped so
/// far.
#[must_use]
pub fn copies_received(link: &Link, person: &Person, message_id: &[u8; 32]) -> usize {
    let (me, key) = (person.identity(), person.sealing_key());
    let read = |frame: &&Frame| match frame {
        Frame::Msg(msg) => {
            ReceivedMessage::read(msg, &key, &me).is_some_and(|found| found.id() == *message_id)
        }
        _ => false,
    };
    link.skipped_frames.iter().filter(read).count()
}

/// Waits for a message and acknowledges it as stored, without sending a receipt.
///
/// # Errors
///
/// As [`wait_for_message`].
pub async fn receive_and_ack(
    link: &mut Link,
    person: &Person,
    message_id: &[u8; 32],
) -> Result<ReceivedMessage, Verdict> {
    let written = wait_for_message(link, person, message_id).await?;
    answer(link, &written.parcel(), AckResult::Stored).await;
    // The Ack has been processed once a later frame is answered.
    settle(link).await?;
    Ok(written)
}

/// Refuses an envelope with this reason.
pub async fn decline(link: &mut Link, written: &ReceivedMessage, reason: RefusalReason) {
    let ack = v1::Ack {
        id: written.parcel().id.to_vec(),
        result: AckResult::Refused as i32,
        reason: reason as i32,
        ..v1::Ack::default()
    };
    link.send(&Frame::Ack(ack)).await;
}

/// Sends a receipt with these entries, which the target must store or already have.
///
/// # Errors
///
/// If the target refuses it or does not respond.
pub async fn confirm(
    ctx: &mut Ctx,
    link: &mut Link,
    from: &Person,
    card: &Card,
    entries: &[ReceiptEntry],
) -> CaseResult {
    send(ctx, link, from, card, kind::RECEIPT, receipt(entries)).await.map(drop)
}

/// Sends a body that is not user-visible, which the target must store.
///
/// # Errors
///
/// As [`confirm`].
pub async fn send(
    ctx: &mut Ctx,
    link: &mut Link,
    from: &Person,
    card: &Card,
    body_type: u16,
    body: Vec<u8>,
) -> Result<Text, Verdict> {
    let text = text_changed(ctx, from, card, |letter| letter.set_unchained(body_type, body))?;
    send_expect_stored(link, &text.parcel, 0).await?;
    Ok(text)
}

/// Sends a text at a given position in a chain, which the target must store.
///
/// # Errors
///
/// If it does not.
pub async fn send_chained_text(
    ctx: &mut Ctx,
    link: &mut Link,
    from: &Person,
    card: &Card,
    (chain_id, counter): ([u8; 8], u64),
) -> Result<Text, Verdict> {
    let change = |letter: &mut MessageDraft| {
        letter.signed.chain_id = chain_id;
        letter.signed.counter = counter;
        letter.signed.body = format!("number {counter}").into_bytes();
    };
    let text = text_changed(ctx, from, card, change)?;
    link.send(&text.parcel.frame(0)).await;
    let ack = wait_for_ack(link, &text.parcel).await?;
    check(ack.result == AckResult::Stored as i32, || {
        format!("number {counter} is not stored: {}", describe_ack(&ack))
    })?;
    Ok(text)
}
