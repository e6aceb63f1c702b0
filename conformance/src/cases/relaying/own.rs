//! The target's own relays: registration, card drops and fetching (`spec/relaying.md`, sections 2
//! and 3).

use std::time::Duration;

use serde_json::json;
use tokio::time::{Instant, sleep};

use super::{RELAY_TIMEOUT, target_with_relays};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, InfoDefect, MockRelay};
use crate::people::Person;
use crate::session::expect_card;
use crate::stack::body::{contact_request, kind};
use crate::stack::card::Card;
use crate::stack::drop;
use crate::stack::envelope::{HOUR_MS, key_id};
use crate::stack::relay::verify_drop;
use crate::stack::v1::{AckResult, PullEndReason, RefusalReason};
use crate::stage::{
    LinkOptions, Parcel, connect_contact, connect_contact_with_card, on_link_end, receipts,
    send_expect_stored, send_expecting, send_initial_frames, text, text_changed,
    wait_and_ack_receipt, wait_for_ack, wait_for_receipt,
};
use crate::verdict::{CaseResult, Verdict, check};

fn proof(call: &Call) -> Option<crate::stack::v1::PullProof> {
    match call {
        Call::Proof(proof) => Some(proof.clone()),
        _ => None,
    }
}

fn put(call: &Call) -> Option<crate::stack::v1::PutCardRequest> {
    match call {
        Call::PutCard(request) => Some(request.clone()),
        _ => None,
    }
}

/// Returns a filter for acknowledgements on a mailbox's stream.
fn acked(mailbox: [u8; 32]) -> impl Fn(&Call) -> Option<u64> {
    move |call| match call {
        Call::PullAck { mailbox: of, up_to } if *of == mailbox => Some(*up_to),
        _ => None,
    }
}

fn lists_relay(card: &Card, relay: &MockRelay) -> bool {
    card.contact.iter().flat_map(|part| &part.relays).any(|entry| entry.key == relay.key())
}

/// Returns the target's contact card, as Ada sees it on a new link.
async fn card_of(ctx: &mut Ctx) -> Result<Card, Verdict> {
    Ok(connect_contact_with_card(ctx, &Person::contact(0), &LinkOptions::default()).await?.1)
}

/// The same, once the card lists these relays.
async fn wait_for_card_listing(ctx: &mut Ctx, relays: &[&MockRelay]) -> Result<Card, Verdict> {
    let until = Instant::now() + RELAY_TIMEOUT;
    loop {
        let card = card_of(ctx).await?;
        if relays.iter().all(|relay| lists_relay(&card, relay)) {
            return Ok(card);
        }
        if Instant::now() > until {
            return Err(Verdict::Inconclusive(
                "the target's card does not name its relays".to_owned(),
            ));
        }
        // Pause between polls, to avoid a busy loop of links.
        relays[0].wait(usize::MAX, Duration::from_millis(50), proof).await;
    }
}

/// Returns a card's mailbox of the given kind.
fn mailbox(card: &Card, kind: u8) -> Result<[u8; 32], Verdict> {
    card.mailbox(kind).ok_or_else(|| Verdict::Fail("the card lacks a mailbox".to_owned()))
}

async fn registered_first(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    relay.set_behaviour(|manner| manner.opens = false);
    let _target = target_with_relays(ctx, &[&relay]).await?;
    let proofs = relay.wait(2, RELAY_TIMEOUT, proof).await;
    check(!proofs.is_empty(), || "no mailbox is proved at the target's own relay".to_owned())?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    check(!lists_relay(&card, &relay), || {
        "the target's card names a relay that has not registered its mailbox".to_owned()
    })?;
    relay.set_behaviour(|manner| manner.opens = true);
    let named = link
        .expect(|frame| match frame {
            crate::stack::frame::Frame::Card(card) => {
                Card::read(&card.card).ok().filter(|card| lists_relay(card, &relay))
            }
            _ => None,
        })
        .await;
    named.map(|_| ()).map_err(on_link_end("no card names the relay after it has registered"))
}

async fn deposit_key(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let _target = target_with_relays(ctx, &[&relay]).await?;
    let card = card_of(ctx).await?;
    let (intro, contact) = (mailbox(&card, 0)?, mailbox(&card, 1)?);
    // It may have mailboxes that this card does not list, and prove those first.
    for own in [intro, contact] {
        let of_own = |call: &Call| proof(call).filter(|proof| proof.mailbox == own);
        relay.wait(1, RELAY_TIMEOUT, of_own).await;
    }
    let proofs = relay.calls(proof);
    let deposit_key = card.contact.map(|part| part.deposit_key).unwrap_or_default();
    let of = |mailbox: [u8; 32]| {
        let all = proofs.iter().filter(move |(_, proof)| proof.mailbox == mailbox);
        all.map(|(_, proof)| proof.deposit_key.clone()).collect::<Vec<_>>()
    };
    check(!of(intro).is_empty() && !of(contact).is_empty(), || {
        format!("{} mailboxes were proved, not both of the card", proofs.len())
    })?;
    check(of(intro).iter().all(Vec::is_empty), || {
        "the deposit key arrives with the proof of the intro mailbox".to_owned()
    })?;
    check(of(contact).iter().all(|key| *key == deposit_key), || {
        "the contact mailbox is registered without the card's deposit key".to_owned()
    })
}

async fn drops(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let _target = target_with_relays(ctx, &[&relay]).await?;
    let card = wait_for_card_listing(ctx, &[&relay]).await?;
    let newest = |kind: u8, card: &Card| {
        let (of, seq) = (card.mailbox(kind).unwrap_or_default(), card.seq);
        move |call: &Call| put(call).filter(|put| put.mailbox == of && put.seq == seq)
    };
    relay.first("the target's newest card is not put", RELAY_TIMEOUT, newest(1, &card)).await?;
    relay.wait(1, RELAY_TIMEOUT, newest(0, &card)).await;
    let puts = relay.calls(put);
    let read_key = card.contact.as_ref().map(|part| part.read_key).unwrap_or_default();
    let mut newest = None;
    let mut intro_seen = false;
    for (_, put) in &puts {
        let of: [u8; 32] = put.mailbox.as_slice().try_into().unwrap_or_default();
        let signature = put.signature.as_slice().try_into().unwrap_or([0; 64]);
        verify_drop(&of, put.seq, &put.blob, &signature)
            .map_err(|r| Verdict::Fail(format!("a drop from the target: {r}")))?;
        let opened = drop::open(&read_key, &of, put.seq, &put.blob);
        if of == mailbox(&card, 1)? {
            let bytes = opened.map_err(|r| Verdict::Fail(format!("the contact drop: {r}")))?;
            let least = drop::SIZES.iter().find(|size| **size >= bytes.len() + 2 + 41);
            check(least == Some(&put.blob.len()), || {
                format!("a card of {} bytes is in a blob of {}", bytes.len(), put.blob.len())
            })?;
            let held = Card::read(&bytes).map_err(|r| Verdict::Fail(r.to_string()))?;
            check(held.kind == 1 && held.identity == card.identity && held.seq == put.seq, || {
                "the contact drop holds a different card or states a different sequence".to_owned()
            })?;
            newest = newest.max(Some(put.seq));
        } else if of == mailbox(&card, 0)? {
            intro_seen = true;
            check(opened.is_err(), || {
                "the intro drop opens with the contact card's read key".to_owned()
            })?;
            check(drop::SIZES.contains(&put.blob.len()), || {
                format!("a blob of {} bytes", put.blob.len())
            })?;
        } else {
            return Err(Verdict::Fail("a card is put into the drop of another mailbox".into()));
        }
    }
    check(intro_seen, || "no card in the drop of the intro mailbox".to_owned())?;
    check(newest == Some(card.seq), || {
        format!("the target's newest card is {}, but the drop has {newest:?}", card.seq)
    })
}

async fn old_drop(ctx: &mut Ctx, ahead_ms: u64, follows: bool) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let newer = ctx.now() + ahead_ms;
    relay.set_behaviour(|manner| manner.newer_card = Some(newer));
    let _target = target_with_relays(ctx, &[&relay]).await?;
    let seen = |call: &Call| put(call).map(|put| put.seq);
    if follows {
        let above = |call: &Call| seen(call).filter(|seq| *seq > newer);
        let found = relay.first("no card above the sequence of OLD", RELAY_TIMEOUT, above).await;
        // The target is running and has had time to react.
        let card = card_of(ctx).await?;
        return found.map(|_| ()).map_err(|_| {
            Verdict::Fail(format!(
                "OLD reports {newer}, and the target's card continues with {}",
                card.seq
            ))
        });
    }
    relay.first("no card is put", RELAY_TIMEOUT, seen).await?;
    relay.wait(4, Duration::from_millis(1_500), seen).await;
    let card = card_of(ctx).await?;
    check(card.seq < newer && relay.calls(seen).iter().all(|(_, seq)| *seq < newer), || {
        "the target adopts a sequence that is more than 48 h ahead".to_owned()
    })
}

async fn no_more_than_four(ctx: &mut Ctx) -> CaseResult {
    let mut relays = Vec::new();
    for number in 1..=5 {
        relays.push(MockRelay::start(ctx, &format!("relay-{number}")).await?);
    }
    let all: Vec<&MockRelay> = relays.iter().collect();
    // Settings with five relays may be rejected outright; those with four must work.
    let refused = match target_with_relays(ctx, &all).await {
        Ok(target) => Ok(target),
        Err(Verdict::Fail(_)) => Err(target_with_relays(ctx, &all[..4]).await?),
        Err(verdict) => return Err(verdict),
    };
    if refused.is_err() {
        ctx.log.add(
            crate::peer::Direction::Note,
            "the target does not start with five relays",
            &[],
        );
    }
    for relay in &relays[..4] {
        relay.first("a configured relay is not used", RELAY_TIMEOUT, proof).await?;
    }
    if refused.is_ok() {
        // The fifth would have been contacted along with the others.
        relays[4].wait(1, Duration::from_secs(1), proof).await;
    }
    let used = |relay: &&MockRelay| !relay.calls(proof).is_empty();
    let count = relays.iter().filter(used).count();
    check(count == 4, || format!("{count} configured relays are used"))?;
    let card = card_of(ctx).await?;
    let named = card.contact.map(|part| part.relays.len());
    check(named.is_some_and(|named| named <= 4), || {
        format!("the target's card names {named:?} relays")
    })
}

async fn relay_removed(ctx: &mut Ctx) -> CaseResult {
    let fails = |e: std::io::Error| Verdict::Fail(format!("cannot restart the target: {e}"));
    let one = MockRelay::start(ctx, "relay-1").await?;
    let two = MockRelay::start(ctx, "relay-2").await?;
    let mut target = target_with_relays(ctx, &[&one, &two]).await?;
    let named = wait_for_card_listing(ctx, &[&one, &two]).await?;
    target.kill().await.map_err(fails)?;
    let settings = json!({"relays": [two.setting()]});
    target.set(&settings).map_err(|error| Verdict::Error(error.to_string()))?;
    target.start().await.map_err(fails)?;
    let card = card_of(ctx).await?;
    check(!lists_relay(&card, &one) && lists_relay(&card, &two), || {
        "the target's card names the removed relay, or omits the other one".to_owned()
    })?;
    check(card.seq > named.seq, || "two cards have the same sequence".to_owned())
}

/// Measures when a mailbox's streams are reopened if each ends immediately.
async fn stream_reopen_delay(ctx: &mut Ctx, ends: PullEndReason, least: Duration) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    relay.set_behaviour(|manner| manner.ends = Some(ends));
    let _target = target_with_relays(ctx, &[&relay]).await?;
    let patience = least + Duration::from_secs(6);
    let proofs = relay.wait(4, patience, |call| Some(proof(call)?.mailbox)).await;
    let mut seen = 0;
    for (number, (at, mailbox)) in proofs.iter().enumerate() {
        let before = proofs[..number].iter().rev().find(|(_, other)| other == mailbox);
        let Some((before, _)) = before else { continue };
        seen += 1;
        let after = at.duration_since(*before);
        // The relay ends the stream slightly after the proof.
        check(after >= least - Duration::from_millis(20), || {
            format!("a stream is opened again {after:?} after it ended")
        })?;
    }
    check(!proofs.is_empty(), || "no stream was opened".to_owned())?;
    if seen == 0 {
        return Err(Verdict::Inconclusive(format!("no stream again within {patience:?}")));
    }
    Ok(())
}

/// Queues messages from Ada at the relay, with gaps in their sequence numbers.
async fn fetched(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let mut target = target_with_relays(ctx, &[&relay]).await?;
    let ada = Person::contact(0);
    let mut last = 0;
    for _ in 0..3 {
        let card = card_of(ctx).await?;
        let own = mailbox(&card, 1)?;
        let mut texts = Vec::new();
        for _ in 0..3 {
            last += 4;
            let text = text(ctx, &ada, &card)?;
            relay.put(&own, last, text.parcel.bytes.clone());
            texts.push(text);
        }
        let largest = |call: &Call| acked(own)(call).filter(|up_to| *up_to >= last);
        let (_, up_to) = relay.first("no PullAck of the last one", RELAY_TIMEOUT, largest).await?;
        let started = target.restart().await;
        started.map_err(|e| Verdict::Fail(format!("cannot restart the target: {e}")))?;
        check(up_to == last, || {
            format!("the target acknowledges {up_to}, and {last} was the last")
        })?;
        let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
        for text in &texts {
            send_expecting(&mut link, &text.parcel, 0, AckResult::Duplicate).await?;
        }
    }
    Ok(())
}

/// Envelopes from a relay are refused by the same rules as on a link.
async fn same_rules_as_link(ctx: &mut Ctx, for_strangers: bool) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let _target = target_with_relays(ctx, &[&relay]).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let own = mailbox(&card, u8::from(!for_strangers))?;
    let letter = |letter: &mut crate::session::MessageDraft| letter.envelope.mailbox = own;
    // First a forged signature under her name, then her own.
    let forged = text_changed(ctx, &ada, &card, |wrong| {
        letter(wrong);
        wrong.signer_seed = [3; 32];
    })?;
    let eve = Person::stranger(&mut ctx.fresh);
    let strange = text_changed(ctx, &eve, &card, letter)?;
    let other = text_changed(ctx, &ada, &card, |wrong| wrong.envelope.mailbox = [7; 32])?;
    let good = text_changed(ctx, &ada, &card, letter)?;
    let bad = [&forged, &strange, &other];
    for (at, text) in bad.iter().copied().chain([&good]).enumerate() {
        relay.put(&own, at as u64 + 1, text.parcel.bytes.clone());
    }
    let last = wait_and_ack_receipt(&mut link, &ada, &good).await?;
    let before = receipts(&link, &ada, &ada.sealing_key());
    let wrong = before
        .iter()
        .chain([&last])
        .any(|receipt| bad.iter().any(|text| receipt.confirms(&text.message_id)));
    check(!wrong, || "a message that breaks a rule has a receipt".to_owned())?;
    relay
        .first("no PullAck of the last one", RELAY_TIMEOUT, |call| {
            acked(own)(call).filter(|up_to| *up_to == 4)
        })
        .await?;
    send_expecting(&mut link, &good.parcel, 0, AckResult::Duplicate).await
}

/// Returns an envelope for the target's intro mailbox that looks valid but cannot be opened.
fn junk(ctx: &mut Ctx, card: &Card) -> Result<Parcel, Verdict> {
    let now = ctx.now();
    let key = card.sealing_at(now).map(|key| key_id(&key.public)).unwrap_or_default();
    let own = mailbox(card, 0)?;
    Ok(Parcel::changed(own, now, &mut ctx.fresh, |envelope| {
        envelope.key_id = key;
        envelope.expires_at = (now / HOUR_MS + 48) * HOUR_MS;
    }))
}

/// A relay delivers more for the intro mailbox than may be decrypted in a second.
async fn openings_of_all(ctx: &mut Ctx) -> CaseResult {
    const MANY: u64 = 250;
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let _target = target_with_relays(ctx, &[&relay]).await?;
    let card = card_of(ctx).await?;
    let own = mailbox(&card, 0)?;
    let eve = Person::stranger(&mut ctx.fresh);
    let mut link = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut link, &eve, &LinkOptions::default()).await;
    let intro = expect_card(&mut link, 0).await.map_err(on_link_end("no intro card"))?;
    let mut texts = Vec::new();
    for _ in 0..16 {
        texts.push(text(ctx, &eve, &intro)?.parcel);
    }
    // Baseline, before the relay has delivered anything.
    relay
        .first("the intro mailbox is not proved", RELAY_TIMEOUT, |call| {
            proof(call).filter(|proof| proof.mailbox == own)
        })
        .await?;
    let answers = send_and_collect_reasons(&mut link, &texts[..4]).await?;
    check(answers.iter().all(|reason| *reason == RefusalReason::NotForMe as i32), || {
        "a stranger's first texts are not opened".to_owned()
    })?;
    let batch: Vec<Parcel> = (0..MANY).map(|_| junk(ctx, &card)).collect::<Result<_, Verdict>>()?;
    for (parcel, seq) in batch.into_iter().zip(1..) {
        relay.put(&own, seq, parcel.bytes);
    }
    let last = |call: &Call| acked(own)(call).filter(|up_to| *up_to >= 100);
    relay.first("no PullAck of a hundred", RELAY_TIMEOUT, last).await?;
    for four in texts[4..].chunks(4) {
        if send_and_collect_reasons(&mut link, four).await?.contains(&(RefusalReason::Busy as i32))
        {
            return Ok(());
        }
        // On a busy host the budget may have refilled by now. Sending more at once would exceed the
        // link's own limit (LIM-09).
        sleep(Duration::from_secs(1)).await;
    }
    Err(Verdict::Fail(
        "after 250 envelopes from a relay, a stranger's are still opened immediately".to_owned(),
    ))
}

/// Sends these envelopes at once and returns the reason in each `Ack`.
async fn send_and_collect_reasons(
    link: &mut crate::peer::Link,
    texts: &[Parcel],
) -> Result<Vec<i32>, Verdict> {
    for parcel in texts {
        link.send(&parcel.frame(0)).await;
    }
    let mut reasons = Vec::new();
    for parcel in texts {
        reasons.push(wait_for_ack(link, parcel).await?.reason);
    }
    Ok(reasons)
}

/// Queues a request behind more than may be decrypted in a second, and sends SIGKILL once all is
/// acknowledged.
async fn kept_unopened(ctx: &mut Ctx) -> CaseResult {
    const MANY: u64 = 120;
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let mut target = target_with_relays(ctx, &[&relay]).await?;
    let card = card_of(ctx).await?;
    let own = mailbox(&card, 0)?;
    let eve = Person::stranger(&mut ctx.fresh);
    let now = ctx.now();
    let request = text_changed(ctx, &eve, &card, |letter| {
        letter.envelope.mailbox = own;
        let body = contact_request(b"from the conformance suite", &eve.card_bytes(1, now));
        letter.set_unchained(kind::CONTACT_REQUEST, body);
    })?;
    let batch: Vec<Parcel> = (1..MANY).map(|_| junk(ctx, &card)).collect::<Result<_, Verdict>>()?;
    for (parcel, seq) in batch.into_iter().chain([request.parcel.clone()]).zip(1..) {
        relay.put(&own, seq, parcel.bytes);
    }
    let all = |call: &Call| acked(own)(call).filter(|up_to| *up_to == MANY);
    relay.first("no PullAck of the last one", RELAY_TIMEOUT, all).await?;
    let started = target.restart().await;
    started.map_err(|e| Verdict::Fail(format!("cannot restart the target: {e}")))?;
    // The request gets a receipt (REQ-19), which goes only to Eve's mailbox.
    let mut link = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut link, &eve, &LinkOptions::default()).await;
    let key = eve.sealing_key();
    wait_for_receipt(&mut link, &eve, &key, &request.message_id).await.map(|_| ())
}

/// A relay fails to prove the key in the target's settings.
async fn unproved(ctx: &mut Ctx, lie: InfoDefect) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    relay.set_behaviour(|manner| manner.lie = Some(lie));
    let _target = target_with_relays(ctx, &[&relay]).await?;
    let info = |call: &Call| matches!(call, Call::Info).then_some(());
    // By the time it retries, anything that followed the first call would have arrived.
    let asked = relay.wait(2, RELAY_TIMEOUT, info).await;
    check(!asked.is_empty(), || "the target does not contact its own relay".to_owned())?;
    let more = relay.calls(|call| (!matches!(call, Call::Info)).then_some(()));
    check(more.is_empty(), || {
        "the target sends more to a relay that does not prove its key".to_owned()
    })?;
    relay.set_behaviour(|manner| manner.lie = None);
    relay.first("no stream after the key was proved", RELAY_TIMEOUT * 2, proof).await.map(|_| ())
}

async fn stored_first(ctx: &mut Ctx) -> CaseResult {
    // Killed as soon as its card lists the relay, it must still list it after the restart.
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let mut target = target_with_relays(ctx, &[&relay]).await?;
    let ada = Person::contact(0);
    wait_for_card_listing(ctx, &[&relay]).await?;
    relay.set_behaviour(|manner| manner.opens = false);
    let started = target.restart().await;
    started.map_err(|e| Verdict::Fail(format!("cannot restart the target: {e}")))?;
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    check(lists_relay(&card, &relay), || {
        "after a SIGKILL the registration is forgotten".to_owned()
    })?;
    let text = text(ctx, &ada, &card)?;
    send_expect_stored(&mut link, &text.parcel, 0).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relays.registered-first", "RLC-02",
        "A relay registers the mailbox late. The card names it only after that.",
        registered_first).managed(),
    script!("relays.registered-durably", "RLC-02",
        "SIGKILL when the card names a relay. After the restart it still does.",
        stored_first).managed(),
    script!("relays.five", "RLC-01", "Five relays in the settings. Four are used and named.",
        no_more_than_four).managed(),
    script!("relays.taken-out", "RLC-03",
        "A relay is removed from the settings. The card names only the other one.",
        relay_removed).managed(),
    script!("relays.both-fetched", "RLC-43",
        "A relay in the settings. The target opens a stream for each mailbox of its card.",
        deposit_key).managed(),
    script!("relays.deposit-key", "RLC-04",
        "Both mailboxes are proved. Only the contact mailbox's proof includes the deposit key.",
        deposit_key).managed(),
    script!("relays.drops", "RLC-05",
        "Each published card is in its mailbox's drop, encrypted under its own read key.",
        drops).managed(),
    script!("relays.drop-size", "RLY-53",
        "Each published card uses the smallest blob that fits.", drops).managed(),
    script!("relays.drop-old", "RLC-06",
        "OLD with a sequence an hour ahead. A card with a higher sequence is published.",
        old_drop, HOUR_MS, true).managed(),
    script!("relays.drop-far-ahead", "RLC-06",
        "OLD with a sequence 49 h ahead. No card follows it.",
        old_drop, 49 * HOUR_MS, false).managed(),
    script!("relays.stream-again", "RLC-11",
        "Each stream ends at once. The next one is opened after 5 s.",
        stream_reopen_delay, PullEndReason::Closed, Duration::from_secs(5)).managed().slow(),
    script!("relays.superseded", "RLC-11",
        "Each stream ends with SUPERSEDED. The next one is opened after 60 s.",
        stream_reopen_delay, PullEndReason::Superseded, Duration::from_secs(60)).managed().slow(),
    script!("relays.acknowledged", "RLC-12",
        "Three times: three spaced-out messages, then SIGKILL after the PullAck. All were stored.",
        fetched).managed(),
    script!("relays.durable-first", "RLY-40",
        "Three times: messages are acknowledged, then SIGKILL. After the restart all are \
         DUPLICATE.",
        fetched).managed(),
    script!("relays.judged-alike", "RLC-08",
        "Messages at a relay: forged, from a stranger, for another mailbox, and valid. Only the \
         valid one gets a receipt.", same_rules_as_link, false).managed(),
    script!("relays.judged-as-stranger", "RLC-08",
        "Forged, misdirected and valid messages for the intro mailbox. Only the valid one gets a \
         receipt.",
        same_rules_as_link, true).managed(),
    script!("relays.openings", "RLC-09",
        "A relay delivers 250 envelopes for the intro mailbox. A stranger's texts on a link get \
         BUSY.",
        openings_of_all).managed(),
    script!("relays.kept-unopened", "RLC-10",
        "A request beyond the rate limit for opening is acknowledged, then SIGKILL. It is opened \
         later.",
        kept_unopened).managed().needs(&["requests"]),
    script!("relays.other-key", "RLY-01",
        "A relay proves a wrong key. It gets only GetInfo until it proves the right one.",
        unproved, InfoDefect::OtherKey).managed(),
    script!("relays.other-signer", "RLY-08",
        "A relay presents the right key but signs with another. It gets only GetInfo.",
        unproved, InfoDefect::OtherSigner).managed(),
    script!("relays.other-nonce", "RLY-01",
        "A relay info signed for a different nonce. The relay gets only GetInfo.",
        unproved, InfoDefect::OtherNonce).managed(),
    script!("relays.other-authority", "RLY-01",
        "A relay info signed for a different authority. The relay gets only GetInfo.",
        unproved, InfoDefect::OtherAuthority).managed(),
    script!("relays.version-9", "VER-02",
        "A relay proves its key but speaks only version 9. It gets no further calls; with \
         version 1 it does.", unproved, InfoDefect::OtherVersion).managed(),
];
