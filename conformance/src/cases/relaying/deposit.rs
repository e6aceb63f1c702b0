//! Deposits at contacts' relays (`spec/relaying.md`, sections 4 and 6), observed through the
//! target's receipts, which are deposited like messages.

use std::time::Duration;

use serde_json::json;

use super::{RELAY_TIMEOUT, deposits_for, start_with_relays};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, Connections, DepositBehaviour, MockRelay};
use crate::peer::Link;
use crate::people::Person;
use crate::stack::card::Card;
use crate::stack::crypto::public;
use crate::stack::envelope::{Envelope, HOUR_MS};
use crate::stack::proofs::stamp;
use crate::stack::v1::{AckResult, DepositRefusal, Msg};
use crate::stage::{
    LinkOptions, Receipt, Text, answer, connect_contact, connect_contact_with_card, drain,
    send_expect_stored, text, wait_for_receipt,
};
use crate::verdict::{CaseResult, Verdict, check};

/// Connects a contact whose card lists these relays and who pulls nothing on the link.
async fn connect_without_pull(
    ctx: &mut Ctx,
    person: &Person,
    relays: &[&MockRelay],
) -> Result<(Box<Link>, Card), Verdict> {
    let start = LinkOptions { pull: false, ..start_with_relays(ctx, person, relays) };
    connect_contact_with_card(ctx, person, &start).await
}

/// Sends a text and expects it to be stored.
async fn send_text(
    ctx: &mut Ctx,
    person: &Person,
    link: &mut Link,
    card: &Card,
) -> Result<Text, Verdict> {
    let text = text(ctx, person, card)?;
    send_expect_stored(link, &text.parcel, 0).await?;
    Ok(text)
}

/// Returns a filter for deposited receipts of a text.
fn receipt_of(person: &Person, text: &Text) -> impl Fn(&Call) -> Option<Receipt> + use<> {
    let (person, id) = (person.clone(), text.message_id);
    let left = deposits_for(public(&person.contact_seed));
    let key = person.sealing_key();
    move |call| {
        let msg = Msg { envelope: left(call)?, ..Msg::default() };
        Receipt::read(&msg, &key, &person.identity()).filter(|receipt| receipt.confirms(&id))
    }
}

/// Cleans up: restores all contacts' usual cards and drains their pending envelopes.
async fn clean_up(ctx: &mut Ctx) -> CaseResult {
    for number in 0..3 {
        let mut link =
            connect_contact(ctx, &Person::contact(number), &LinkOptions::default()).await?;
        drain(&mut link).await?;
    }
    Ok(())
}

async fn newest_card(ctx: &mut Ctx) -> CaseResult {
    let (one, two) =
        (MockRelay::start(ctx, "relay-1").await?, MockRelay::start(ctx, "relay-2").await?);
    let ada = Person::contact(0);
    let (mut link, card) = connect_without_pull(ctx, &ada, &[&one]).await?;
    let first = send_text(ctx, &ada, &mut link, &card).await?;
    one.first("the receipt is not deposited at her relay", RELAY_TIMEOUT, receipt_of(&ada, &first))
        .await?;
    let (mut link, card) = connect_without_pull(ctx, &ada, &[&two]).await?;
    let second = send_text(ctx, &ada, &mut link, &card).await?;
    let of = receipt_of(&ada, &second);
    let new = two.first("the receipt is not deposited at her new relay", RELAY_TIMEOUT, &of).await;
    let wrong = one.calls(&of);
    clean_up(ctx).await?;
    check(wrong.is_empty(), || {
        "the envelope is deposited at a relay that her newest card does not name".to_owned()
    })?;
    new.map(|_| ())
}

async fn linked_alone(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let (ada, ben) = (Person::contact(0), Person::contact(1));
    let start = start_with_relays(ctx, &ada, &[&relay]);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &start).await?;
    let (mut to_ben, bens) = connect_without_pull(ctx, &ben, &[&relay]).await?;
    // Make sure that the relay is connected before Ada's receipt is created.
    let first = send_text(ctx, &ben, &mut to_ben, &bens).await?;
    relay
        .first("nothing is deposited at the relay", RELAY_TIMEOUT, receipt_of(&ben, &first))
        .await?;
    let text = send_text(ctx, &ada, &mut link, &card).await?;
    let key = ada.sealing_key();
    let receipt = wait_for_receipt(&mut link, &ada, &key, &text.message_id).await?;
    let came_at = std::time::Instant::now();
    let marker = send_text(ctx, &ben, &mut to_ben, &bens).await?;
    relay.first("the marker is not deposited", RELAY_TIMEOUT, receipt_of(&ben, &marker)).await?;
    let left = relay.calls(receipt_of(&ada, &text));
    let took = came_at.elapsed();
    answer(&mut link, &receipt.parcel(), AckResult::Stored).await;
    clean_up(ctx).await?;
    if took > Duration::from_millis(1_900) {
        return Err(Verdict::Inconclusive(format!("the marker took {took:?}")));
    }
    check(left.is_empty(), || "the envelope is deposited at a relay while she is linked".to_owned())
}

async fn first_relay(ctx: &mut Ctx) -> CaseResult {
    let (one, two) =
        (MockRelay::start(ctx, "relay-1").await?, MockRelay::start(ctx, "relay-2").await?);
    let (ada, cyr) = (Person::contact(0), Person::contact(2));
    let (mut link, card) = connect_without_pull(ctx, &ada, &[&one, &two]).await?;
    let (mut to_cyr, cyrs) = connect_without_pull(ctx, &cyr, &[&two]).await?;
    let text = send_text(ctx, &ada, &mut link, &card).await?;
    let at_once = one
        .first("the envelope is not deposited immediately", RELAY_TIMEOUT, receipt_of(&ada, &text))
        .await;
    let marker = send_text(ctx, &cyr, &mut to_cyr, &cyrs).await?;
    two.first("the marker is not deposited", RELAY_TIMEOUT, receipt_of(&cyr, &marker)).await?;
    let early = two.calls(receipt_of(&ada, &text));
    clean_up(ctx).await?;
    at_once?;
    check(early.is_empty(), || {
        "the envelope is also deposited at the second relay immediately".to_owned()
    })
}

async fn stamped(ctx: &mut Ctx) -> CaseResult {
    let (relay, ada) = (MockRelay::start(ctx, "relay-1").await?, Person::contact(0));
    let (mut link, card) = connect_without_pull(ctx, &ada, &[&relay]).await?;
    let text = send_text(ctx, &ada, &mut link, &card).await?;
    let key = ada.card(1, ctx.now()).contact.expect("a contact card").deposit_key;
    let receipt = receipt_of(&ada, &text);
    let is_stamped = |call: &Call| match call {
        Call::Deposit { request, .. } => {
            Some(request.stamp == stamp(&key, &receipt(call)?.parcel().id))
        }
        _ => None,
    };
    let found = relay.first("the receipt is not deposited", RELAY_TIMEOUT, is_stamped).await;
    clean_up(ctx).await?;
    check(found?.1, || "the receipt is deposited without its stamp".to_owned())
}

/// The first relay never responds. Checks when the second is tried, or whether the first is
/// dropped.
async fn silent_relay(ctx: &mut Ctx, turn: bool) -> CaseResult {
    const WHILE: Duration = Duration::from_secs(60);
    let (one, two) =
        (MockRelay::start(ctx, "relay-1").await?, MockRelay::start(ctx, "relay-2").await?);
    one.set_behaviour(|manner| manner.deposits = DepositBehaviour::Silent);
    let ada = Person::contact(0);
    let (mut link, card) = connect_without_pull(ctx, &ada, &[&one, &two]).await?;
    let text = send_text(ctx, &ada, &mut link, &card).await?;
    let of = || receipt_of(&ada, &text);
    let (left, _) =
        one.first("the envelope is not deposited at her relay", RELAY_TIMEOUT, of()).await?;
    drop(link);
    let second = two.first("the second relay is never tried", WHILE + RELAY_TIMEOUT, of()).await;
    let until = left + WHILE + RELAY_TIMEOUT;
    while one.connections.now() > 0 && tokio::time::Instant::now() < until {
        one.wait(usize::MAX, Duration::from_millis(200), of()).await;
    }
    let gone = one.connections.now() == 0 || one.wait(2, Duration::ZERO, of()).await.len() > 1;
    clean_up(ctx).await?;
    if !turn {
        return check(gone, || {
            "the connection to a relay that is silent for 60 s stays open".to_owned()
        });
    }
    let after = second?.0.duration_since(left);
    check(after >= WHILE - Duration::from_secs(1), || {
        format!("the second relay is tried after {after:?}")
    })
}

async fn retry_after(ctx: &mut Ctx) -> CaseResult {
    const AFTER: Duration = Duration::from_secs(2);
    let reasons = [DepositRefusal::Full, DepositRefusal::NoRoom, DepositRefusal::Busy];
    let mut relays = Vec::new();
    for (reason, number) in reasons.into_iter().zip(1..) {
        let relay = MockRelay::start(ctx, &format!("relay-{number}")).await?;
        relay.set_behaviour(|manner| manner.deposits = DepositBehaviour::Refuse(reason, 2));
        relays.push(relay);
    }
    let ada = Person::contact(0);
    let (mut link, card) =
        connect_without_pull(ctx, &ada, &relays.iter().collect::<Vec<_>>()).await?;
    let text = send_text(ctx, &ada, &mut link, &card).await?;
    let mut seen = 0;
    let mut early = None;
    for (relay, reason) in relays.iter().zip(reasons) {
        let tries = relay.wait(2, AFTER + ctx.deadline, receipt_of(&ada, &text)).await;
        for pair in tries.windows(2) {
            seen += 1;
            let after = pair[1].0.duration_since(pair[0].0);
            if after < AFTER {
                early = Some(format!(
                    "after {reason:?} the envelope is deposited again {after:?} later"
                ));
            }
        }
    }
    clean_up(ctx).await?;
    if let Some(text) = early {
        return Err(Verdict::Fail(text));
    }
    if seen == 0 {
        return Err(Verdict::Inconclusive(
            "the envelope is not deposited again at any relay".to_owned(),
        ));
    }
    Ok(())
}

/// Two rounds of three contacts, each with four relays that refuse everything.
async fn sixteen(ctx: &mut Ctx) -> CaseResult {
    let all = Connections::default();
    let mut relays = Vec::new();
    for number in 0..24 {
        let relay = MockRelay::start_counted(ctx, &format!("relay-{number}"), all.clone()).await?;
        let refusal = DepositBehaviour::Refuse(DepositRefusal::Malformed, 0);
        relay.set_behaviour(|manner| manner.deposits = refusal);
        relays.push(relay);
    }
    let mut last = Vec::new();
    for (at, four) in relays.chunks(4).enumerate() {
        let person = Person::contact(at);
        let four: Vec<&MockRelay> = four.iter().collect();
        let (mut link, card) = connect_without_pull(ctx, &person, &four).await?;
        let text = send_text(ctx, &person, &mut link, &card).await?;
        let found = four[3].wait(1, RELAY_TIMEOUT, receipt_of(&person, &text)).await;
        last.push(!found.is_empty());
    }
    let most = all.most().await;
    clean_up(ctx).await?;
    check(most <= 16, || {
        format!("the target was connected to {most} relays that are not its own")
    })?;
    // Trying the next relay after a refusal is only a SHOULD (RLC-24), and the target may keep the
    // first sixteen in their slots for a minute.
    let used = relays.iter().filter(|relay| !relay.calls(|_| Some(())).is_empty()).count();
    if used < 16 {
        return Err(Verdict::Inconclusive(format!(
            "the target reached only {used} relays: {last:?}"
        )));
    }
    Ok(())
}

async fn relay_clock(ctx: &mut Ctx, ahead: i64) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    relay.set_behaviour(|manner| manner.ahead = ahead);
    let (ada, ben) = (Person::contact(0), Person::contact(1));
    let (mut link, card) = connect_without_pull(ctx, &ada, &[&relay]).await?;
    // Make sure that the relay is connected and has reported its time before the second receipt is
    // created.
    let first = send_text(ctx, &ada, &mut link, &card).await?;
    relay
        .first("nothing is deposited at her relay", RELAY_TIMEOUT, receipt_of(&ada, &first))
        .await?;
    let second = send_text(ctx, &ada, &mut link, &card).await?;
    let found = relay
        .first("the second is not deposited", RELAY_TIMEOUT, receipt_of(&ada, &second))
        .await?;
    let (mut to_ben, bens) = connect_contact_with_card(ctx, &ben, &LinkOptions::default()).await?;
    let text = send_text(ctx, &ben, &mut to_ben, &bens).await?;
    let other = wait_for_receipt(&mut to_ben, &ben, &ben.sealing_key(), &text.message_id).await?;
    answer(&mut to_ben, &other.parcel(), AckResult::Stored).await;
    clean_up(ctx).await?;
    let now = ctx.now();
    let fits =
        |envelope: &Envelope| (now..=now + (14 * 24 + 2) * HOUR_MS).contains(&envelope.expires_at);
    check(fits(&found.1.envelope) && fits(&other.envelope), || {
        "a receipt expires by the relay's clock".to_owned()
    })
}

/// A relay accepts one message honestly, then lies about the next.
async fn invalid_receipt_ignored(ctx: &mut Ctx, lie: DepositBehaviour) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    drop(connect_without_pull(ctx, &ada, &[&relay]).await?);
    let honest = user.control.send(&ada, "by a relay").await?;
    user.control.wait_for_state(&honest, "at relay").await?;
    relay.set_behaviour(|manner| manner.deposits = lie);
    let doubtful = user.control.send(&ada, "by a relay that lies").await?;
    let left = |call: &Call| matches!(call, Call::Deposit { .. }).then_some(());
    check(relay.wait(2, RELAY_TIMEOUT, left).await.len() >= 2, || {
        "the second message is not deposited at her relay".to_owned()
    })?;
    // A lie would take effect as quickly as the honest receipt did, and a retry shows that it was
    // processed.
    relay.wait(3, RELAY_TIMEOUT / 3, left).await;
    let (state, _) = user.control.state(&doubtful).await?;
    check(state == "queued", || {
        format!("after an invalid receipt the message is shown as {state}")
    })?;
    user.control.wait_for_state(&honest, "at relay").await
}

/// Her relay's clock is 20 days ahead, so an envelope that is valid by her clock has expired there.
async fn expiry(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let ahead = 20 * 24 * HOUR_MS;
    relay.set_behaviour(|manner| {
        manner.ahead = ahead as i64;
        manner.deposits = DepositBehaviour::Refuse(DepositRefusal::Expiry, 0);
    });
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    drop(connect_without_pull(ctx, &ada, &[&relay]).await?);
    user.control.send(&ada, "by its clock").await?;
    let left = deposits_for(public(&ada.contact_seed));
    let found = relay.wait(2, RELAY_TIMEOUT, &left).await;
    check(found.len() >= 2, || {
        format!("the message is deposited {} times without being resealed", found.len())
    })?;
    let read = |bytes: &[u8]| Envelope::read(bytes).map_err(|r| Verdict::Fail(r.to_string()));
    let (first, second) = (read(&found[0].1)?, read(&found[1].1)?);
    let there = ctx.now() + ahead;
    check(first.expires_at < there && second.expires_at >= there, || {
        format!("the envelope expires at {}, and the relay's clock says {there}", second.expires_at)
    })?;
    // It is resealed exactly once.
    let found = relay.wait(3, RELAY_TIMEOUT / 3, &left).await;
    check(found.len() == 2, || {
        "after a second EXPIRY the message is sealed a third time".to_owned()
    })
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relays.newest-card", "RLC-13",
        "Ada's newer card names a different relay. Her receipt is deposited there and not at the \
         old one.",
        newest_card),
    script!("relays.linked-alone", "RLC-14",
        "Ada is linked and names a relay. Her receipt is not deposited there within 2 s; Ben's \
         is.",
        linked_alone),
    script!("relays.stamped", "RLC-44",
        "Ada names a relay. Her receipt is deposited with the stamp of her deposit key.", stamped),
    script!("relays.first", "RLC-15",
        "Ada names two relays. Her receipt is deposited at the first immediately, and not at the \
         second.",
        first_relay),
    script!("relays.second", "RLC-15",
        "The first relay is silent. The second is tried after 60 s.",
        silent_relay, true).slow(),
    script!("relays.unanswered", "RLC-28",
        "A relay does not answer a deposit. The connection ends after 60 s.",
        silent_relay, false).slow(),
    script!("relays.put-off", "RLC-16",
        "FULL, NO_ROOM and BUSY with a retry after 2 s. The envelope is not deposited there \
         again earlier.", retry_after),
    script!("relays.sixteen", "RLC-21",
        "24 relays of three contacts, one after the other. At most 16 are connected at a time.",
        sixteen),
    script!("relays.clock-ahead", "RLC-25",
        "The clock of Ada's relay is 10 days ahead. Receipts for her and for Ben expire by their \
         own clocks.",
        relay_clock, 10 * 24 * HOUR_MS as i64),
    script!("relays.receipt-signer", "RLY-02",
        "A relay receipt signed by a wrong key. Only the previous message is shown as at a relay.",
        invalid_receipt_ignored, DepositBehaviour::OtherSigner).shim(),
    script!("relays.receipt-missing", "RLY-26",
        "A relay does not answer a deposit. Only the previous message is shown as at a relay.",
        invalid_receipt_ignored, DepositBehaviour::Silent).shim(),
    script!("relays.receipt-other", "DLV-15",
        "A relay receipt for a different envelope. Only the previous message is shown as at a \
         relay.",
        invalid_receipt_ignored, DepositBehaviour::OtherEnvelope).shim(),
    script!("relays.expiry", "RLC-17",
        "A relay whose clock is 20 days ahead answers EXPIRY twice. The message is resealed \
         once, by that clock.",
        expiry).shim(),
];
