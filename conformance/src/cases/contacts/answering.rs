//! Requests that the target's user answers, and contacts that the user removes (`spec/contacts.md`,
//! sections 3 to 5).

use serde_json::{Value, json};

use super::{StrangerLink, has_result, quota, request};
use crate::cases::{Script, script};
use crate::control::{ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::mock_relay::MockRelay;
use crate::peer::Link;
use crate::people::{BLOCKED, Person};
use crate::received::{ReceivedMessage, copies_received, next, receive_and_ack};
use crate::session::{MessageDraft, Session, describe_ack, hand_over};
use crate::stack::body::Body;
use crate::stack::card::Card;
use crate::stack::envelope::HOUR_MS;
use crate::stack::frame::Frame;
use crate::stack::v1::{AckResult, RefusalReason};
use crate::stage::{
    LinkOptions, connect_contact, connect_contact_with_card, on_link_end, receipts,
    send_expect_stored, send_initial_frames, settle, text, text_changed, wait_and_ack_receipt,
};
use crate::verdict::{CaseResult, Verdict, check};

const DAY_MS: u64 = 24 * HOUR_MS;
const FULL_RETRY_S: u32 = 3600;

/// A stranger with a pending request.
struct PendingRequest {
    user: ControlledTarget,
    visit: StrangerLink,
    letter: MessageDraft,
}

impl PendingRequest {
    async fn new(ctx: &mut Ctx, settings: &Value) -> Result<Self, Verdict> {
        let user = ctx.own_controlled_target(settings).await?;
        let eve = Person::stranger(&mut ctx.fresh);
        let mut visit = StrangerLink::of(ctx, eve).await?;
        let letter = visit.request(ctx)?;
        let ack = visit.send_request(&letter).await?;
        check(has_result(&ack, AckResult::Stored), || {
            format!("a request: {}", describe_ack(&ack))
        })?;
        let mut open = Self { user, visit, letter };
        check(open.requests().await? == 1, || "the request is not shown".to_owned())?;
        Ok(open)
    }

    async fn requests(&mut self) -> Result<usize, Verdict> {
        Ok(self.user.control.requests().await?.len())
    }

    async fn answers(&mut self, what: &str) -> CaseResult {
        self.user.control.execute_for(what, &self.visit.person).await.map(drop)
    }

    /// Resends the same message in a new envelope.
    async fn resend(&mut self, ctx: &mut Ctx) -> CaseResult {
        let mut letter = self.letter.clone();
        letter.eseed = ctx.fresh.array();
        let ack = self.visit.send_request(&letter).await?;
        check(has_result(&ack, AckResult::Duplicate), || {
            format!("a request that was answered: {}", describe_ack(&ack))
        })
    }
}

pub(super) async fn expect_accept(link: &mut Link, eve: &Person, id: &[u8; 32]) -> CaseResult {
    let fits = |found: &ReceivedMessage| match &found.opened.body {
        Body::ContactAccept { request, .. } => request == id,
        _ => false,
    };
    next(link, eve, &eve.sealing_key(), "no accept of the request", fits).await.map(drop)
}

async fn accept(ctx: &mut Ctx) -> CaseResult {
    let mut open = PendingRequest::new(ctx, &json!({})).await?;
    open.answers("requests.accept").await?;
    let eve = open.visit.person.clone();
    let id = open.letter.signed.message_id();
    let (mut link, card) = connect_contact_with_card(ctx, &eve, &LinkOptions::default()).await?;
    expect_accept(&mut link, &eve, &id).await?;
    // She is a contact now.
    let hers = text(ctx, &eve, &card)?;
    send_expect_stored(&mut link, &hers.parcel, 0).await
}

async fn answered_before(ctx: &mut Ctx) -> CaseResult {
    let mut open = PendingRequest::new(ctx, &json!({})).await?;
    open.answers("requests.decline").await?;
    open.resend(ctx).await?;
    let mut open = PendingRequest::new(ctx, &json!({})).await?;
    open.answers("requests.accept").await?;
    open.resend(ctx).await
}

async fn declined(ctx: &mut Ctx) -> CaseResult {
    let mut open = PendingRequest::new(ctx, &json!({})).await?;
    open.answers("requests.decline").await?;
    check(open.requests().await? == 0, || "a declined request is shown".to_owned())?;
    // The message id is remembered for 90 days, across restarts.
    open.user.restart(ctx).await?;
    let mut visit = StrangerLink::of(ctx, open.visit.person.clone()).await?;
    std::mem::swap(&mut open.visit, &mut visit);
    open.resend(ctx).await?;
    check(open.requests().await? == 0, || "a declined request is shown again".to_owned())?;
    // Nothing is stored about her, so she can send a new request.
    let next = open.visit.request(ctx)?;
    let ack = open.visit.send_request(&next).await?;
    check(has_result(&ack, AckResult::Stored), || {
        format!("her second request: {}", describe_ack(&ack))
    })
}

async fn no_receipt(ctx: &mut Ctx) -> CaseResult {
    let mut open = PendingRequest::new(ctx, &json!({"request_receipts": false})).await?;
    let (eve, ada) = (open.visit.person.clone(), Person::contact(0));
    // Meanwhile a contact does get her receipt.
    let (mut to_ada, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let marker = text(ctx, &ada, &card)?;
    send_expect_stored(&mut to_ada, &marker.parcel, 0).await?;
    wait_and_ack_receipt(&mut to_ada, &ada, &marker).await?;
    let mut link = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut link, &eve, &LinkOptions::default()).await;
    let marker = text(ctx, &ada, &card)?;
    send_expect_stored(&mut to_ada, &marker.parcel, 0).await?;
    wait_and_ack_receipt(&mut to_ada, &ada, &marker).await?;
    settle(&mut link).await?;
    let id = open.letter.signed.message_id();
    let early = receipts(&link, &eve, &eve.sealing_key());
    let early = early.iter().chain(&receipts(&open.visit.link, &eve, &eve.sealing_key())).count();
    let shown = |frame: &Frame| matches!(frame, Frame::Purge(_));
    let purged = link.skipped_frames.iter().chain(&open.visit.link.skipped_frames).any(shown);
    check(early == 0 && !purged, || "a pending request has a receipt or a purge key".to_owned())?;
    open.answers("requests.accept").await?;
    expect_accept(&mut link, &eve, &id).await
}

/// A requester may get a receipt for the request, but for nothing else.
async fn text_from_requester(ctx: &mut Ctx) -> CaseResult {
    let open = PendingRequest::new(ctx, &json!({})).await?;
    let (eve, ada) = (open.visit.person.clone(), Person::contact(0));
    let mut link = ctx.link(&eve).await?;
    send_initial_frames(ctx, &mut link, &eve, &LinkOptions::default()).await;
    let intro = open.visit.card.mailbox(0).expect("a card has an intro mailbox (IDN-40)");
    let hers = text_changed(ctx, &eve, &open.visit.card, |l| l.envelope.mailbox = intro)?;
    crate::stage::send_expect_refused(&mut link, &hers.parcel, RefusalReason::NotForMe).await?;
    // Meanwhile a contact does get her receipt.
    let (mut to_ada, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let marker = text(ctx, &ada, &card)?;
    send_expect_stored(&mut to_ada, &marker.parcel, 0).await?;
    wait_and_ack_receipt(&mut to_ada, &ada, &marker).await?;
    settle(&mut link).await?;
    let early = receipts(&link, &eve, &eve.sealing_key());
    check(!early.iter().any(|receipt| receipt.confirms(&hers.message_id)), || {
        "a text from a pending requester has a receipt".to_owned()
    })
}

/// Ada forwards messages from Dan, who is first blocked and then unblocked.
async fn blocked(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (ada, dan) = (Person::contact(0), Person::published(BLOCKED));
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let first = text(ctx, &dan, &card)?;
    crate::stage::send_expect_refused(&mut link, &first.parcel, RefusalReason::NotForMe).await?;
    user.control.execute_for("contacts.unblock", &dan).await?;
    let second = text(ctx, &dan, &card)?;
    send_expect_stored(&mut link, &second.parcel, 0).await?;
    user.control.execute_for("contacts.block", &dan).await?;
    let third = text(ctx, &dan, &card)?;
    crate::stage::send_expect_refused(&mut link, &third.parcel, RefusalReason::NotForMe).await
}

/// Queues one stranger's request per sequence number at one of the target's relays.
fn at_relay(
    ctx: &mut Ctx,
    relay: &MockRelay,
    card: &Card,
    seqs: std::ops::RangeInclusive<u64>,
) -> CaseResult {
    let mailbox = card.mailbox(0).expect("a card has an intro mailbox (IDN-40)");
    for seq in seqs {
        let person = Person::stranger(&mut ctx.fresh);
        let now = ctx.now();
        let own = person.card_bytes(1, now);
        let letter = request(&person, card, &own, now, ctx)?;
        let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
        relay.put(&mailbox, seq, bytes);
    }
    Ok(())
}

/// Waits until `count` requests are pending.
async fn wait_for_requests(user: &mut ControlledTarget, count: usize) -> CaseResult {
    let until = tokio::time::Instant::now() + crate::cases::relaying::RELAY_TIMEOUT;
    loop {
        let found = user.control.requests().await?.len();
        if found >= count {
            return check(found == count, || format!("{found} requests are pending, not {count}"));
        }
        if tokio::time::Instant::now() > until {
            return Err(Verdict::Inconclusive(format!("{found} of {count} requests are pending")));
        }
        // The loop ends on the count; the sleep only avoids spinning.
        tokio::time::sleep(std::time::Duration::from_millis(20)).await;
    }
}

async fn one_relay(ctx: &mut Ctx) -> CaseResult {
    const KEPT: u64 = 16;
    let one = MockRelay::start(ctx, "relay-1").await?;
    let mut user = ctx.own_controlled_target(&json!({"relays": [one.setting()]})).await?;
    let card = user.control.card().await?;
    at_relay(ctx, &one, &card, 1..=KEPT)?;
    wait_for_requests(&mut user, KEPT as usize).await?;
    at_relay(ctx, &one, &card, KEPT + 1..=KEPT + 3)?;
    wait_until_processed(ctx, &one, &mut user, (0, KEPT + 4)).await?;
    wait_for_requests(&mut user, KEPT as usize).await
}

/// Waits until the target has processed a relay mailbox up to this sequence number, by queueing a
/// text from Ada behind it and waiting for that to be shown.
async fn wait_until_processed(
    ctx: &mut Ctx,
    relay: &MockRelay,
    user: &mut ControlledTarget,
    (kind, seq): (u8, u64),
) -> CaseResult {
    let ada = Person::contact(0);
    let card = user.control.card().await?;
    let mut marker = MessageDraft::new(&ada, &card, ctx.now(), &mut ctx.fresh)
        .ok_or_else(|| Verdict::Fail("no sealing key".to_owned()))?;
    let mailbox = card.mailbox(kind).expect("a contact card has both (IDN-40)");
    marker.envelope.mailbox = mailbox;
    let bytes = marker.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    relay.put(&mailbox, seq, bytes);
    let until = tokio::time::Instant::now() + crate::cases::relaying::RELAY_TIMEOUT;
    while user.control.inbox(&ada).await?.is_empty() {
        if tokio::time::Instant::now() > until {
            return Err(Verdict::Inconclusive("the marker after them is not shown".to_owned()));
        }
        // The loop ends on the text; the sleep only avoids spinning.
        tokio::time::sleep(std::time::Duration::from_millis(20)).await;
    }
    Ok(())
}

/// Sends a request through a relay, where there is no link peer to judge instead of the sender. It
/// must not be shown, while a stranger's request for the intro mailbox must be.
async fn not_shown(ctx: &mut Ctx, from: &Person, kind: u8) -> CaseResult {
    let one = MockRelay::start(ctx, "relay-1").await?;
    let mut user = ctx.own_controlled_target(&json!({"relays": [one.setting()]})).await?;
    let card = user.control.card().await?;
    let now = ctx.now();
    let mut letter = request(from, &card, &from.card_bytes(1, now), now, ctx)?;
    let mailbox = card.mailbox(kind).expect("a contact card has both (IDN-40)");
    letter.envelope.mailbox = mailbox;
    one.put(&mailbox, 1, letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?);
    wait_until_processed(ctx, &one, &mut user, (kind, 2)).await?;
    let shown = user.control.requests().await?;
    check(shown.is_empty(), || "the request is shown".to_owned())?;
    at_relay(ctx, &one, &card, 3..=3)?;
    wait_for_requests(&mut user, 1).await
}

async fn blocked_at_relay(ctx: &mut Ctx) -> CaseResult {
    not_shown(ctx, &Person::published(BLOCKED), 0).await
}

async fn contact_mailbox_at_relay(ctx: &mut Ctx) -> CaseResult {
    let eve = Person::stranger(&mut ctx.fresh);
    not_shown(ctx, &eve, 1).await
}

async fn thirty_two(ctx: &mut Ctx) -> CaseResult {
    let one = MockRelay::start(ctx, "relay-1").await?;
    let two = MockRelay::start(ctx, "relay-2").await?;
    let mut user =
        ctx.own_controlled_target(&json!({"relays": [one.setting(), two.setting()]})).await?;
    let card = user.control.card().await?;
    at_relay(ctx, &one, &card, 1..=16)?;
    at_relay(ctx, &two, &card, 1..=15)?;
    wait_for_requests(&mut user, 31).await?;
    // The 32nd request, sent on a link, fits; the 33rd does not.
    for (number, room) in [(32, true), (33, false)] {
        let eve = Person::stranger(&mut ctx.fresh);
        let mut visit = StrangerLink::of(ctx, eve).await?;
        let letter = visit.request(ctx)?;
        let ack = visit.send_request(&letter).await?;
        let fits =
            if room { has_result(&ack, AckResult::Stored) } else { quota(&ack, FULL_RETRY_S) };
        check(fits, || format!("request {number}: {}", describe_ack(&ack)))?;
    }
    wait_for_requests(&mut user, 32).await
}

async fn removed(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let id = user.control.send(&ada, "before").await?;
    receive_and_ack(&mut link, &ada, &id).await?;
    user.control.execute_for("contacts.remove", &ada).await?;
    user.control.wait_for_state(&id, "cancelled").await?;
    // Once re-added, she does not get the message, although its retry is due.
    let card = hex(&ada.card_bytes(1, ctx.now()));
    user.control.execute("contacts.import", json!({"card": card})).await?;
    user.control.advance(ctx, HOUR_MS + 300_000).await?;
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    settle(&mut link).await?;
    check(copies_received(&link, &ada, &id) == 0, || "a cancelled message arrives".to_owned())
}

/// Removing or blocking a contact rotates the secrets they know.
async fn new_secrets(ctx: &mut Ctx, how: &str) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let before = user.control.card().await?;
    user.control.execute_for(how, &Person::contact(2)).await?;
    let after = user.control.card().await?;
    check(before.mailbox(1) != after.mailbox(1), || "the contact mailbox is unchanged".to_owned())?;
    let keys = |card: &Card| card.contact.as_ref().map(|part| (part.deposit_key, part.read_key));
    let (Some(old), Some(new)) = (keys(&before), keys(&after)) else {
        return Err(Verdict::Fail("a contact card without its contact-only part".to_owned()));
    };
    check(old.0 != new.0, || "the deposit key is unchanged".to_owned())?;
    check(old.1 != new.1, || "the read key is unchanged".to_owned())?;
    let stays =
        before.sealing.iter().any(|old| after.sealing.iter().any(|new| new.public == old.public));
    check(!stays, || "a sealing key is unchanged".to_owned())
}

/// Removes Cyr while Ada is offline. Returns the target's previous card.
async fn without_cyr(ctx: &mut Ctx) -> Result<(ControlledTarget, Card), Verdict> {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let (_link, card) =
        connect_contact_with_card(ctx, &Person::contact(0), &LinkOptions::default()).await?;
    user.control.execute_for("contacts.remove", &Person::contact(2)).await?;
    Ok((user, card))
}

async fn new_card(ctx: &mut Ctx) -> CaseResult {
    let (mut user, _) = without_cyr(ctx).await?;
    let ada = Person::contact(0);
    let mut link = connect_contact(ctx, &ada, &LinkOptions::default()).await?;
    let is_card = |found: &ReceivedMessage| matches!(found.opened.body, Body::Card(_));
    let key = ada.sealing_key();
    let written = next(&mut link, &ada, &key, "no sealed card arrives", is_card).await?;
    let Body::Card(card) = written.opened.body else {
        return Err(Verdict::Fail("no card".to_owned()));
    };
    let card = Card::read(&card).map_err(|r| Verdict::Fail(format!("the target's card: {r}")))?;
    let own = user.control.card().await?;
    check(card.mailbox(1) == own.mailbox(1) && card.kind == 1, || {
        "the received card lacks the new mailbox".to_owned()
    })
}

async fn old_mailbox(ctx: &mut Ctx) -> CaseResult {
    let (mut user, old) = without_cyr(ctx).await?;
    let ada = Person::contact(0);
    // A short-lived key is erased before then.
    let mut old = old;
    let last = old.sealing.iter().map(|key| key.not_after).max();
    old.sealing.retain(|key| Some(key.not_after) == last);
    let sealed = text(ctx, &ada, &old)?;
    for _ in 0..40 {
        user.control.advance(ctx, DAY_MS).await?;
    }
    let mut session = Session::open(ctx, ada.clone()).await?;
    let proved = session.link.skipped_frames.iter().any(|frame| match frame {
        Frame::Mailboxes(mailboxes) => {
            let mailbox = old.mailbox(1).map(|mailbox| mailbox.to_vec());
            mailboxes.proofs.iter().any(|proof| Some(&proof.mailbox) == mailbox.as_ref())
        }
        _ => false,
    });
    check(proved, || "40 days later the target does not prove its previous mailbox".to_owned())?;
    let ack = hand_over(&mut session.link, &sealed.parcel.bytes).await;
    let ack = ack.map_err(on_link_end("no Ack of a text for the earlier mailbox"))?;
    check(has_result(&ack, AckResult::Stored), || {
        format!("40 days later a text for the earlier mailbox: {}", describe_ack(&ack))
    })
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("request.accept", "REQ-20",
        "The user accepts a stranger. She gets an accept, and her text is stored.", accept).shim(),
    script!("request.answered-before", "REQ-14",
        "Declined and accepted requests, resent in new envelopes. DUPLICATE.",
        answered_before).shim(),
    script!("request.declined", "REQ-22",
        "A declined request. It is not shown, is a DUPLICATE after a restart, and she can send a \
         new one.",
        declined).shim(),
    script!("request.no-receipt", "REQ-19",
        "A pending request, with request receipts off. No receipt and no purge key until it is \
         accepted.",
        no_receipt).shim(),
    script!("request.text-behind", "DLV-07",
        "A stranger with a pending request sends a text. NOT_FOR_ME, and no receipt.",
        text_from_requester).shim(),
    script!("request.of-blocked", "REQ-09",
        "A contact forwards a blocked person's message. NOT_FOR_ME; after unblocking it is \
         stored.",
        blocked).shim(),
    script!("request.of-blocked-at-relay", "REQ-09",
        "A blocked person's request at a relay. It is not shown; a stranger's later request is.",
        blocked_at_relay).shim().needs(&["relays"]),
    script!("request.contact-mailbox-at-relay", "REQ-10",
        "A request at a relay for the contact mailbox. It is not shown; one for the intro \
         mailbox is.",
        contact_mailbox_at_relay).shim().needs(&["relays"]),
    script!("request.17-of-a-relay", "REQ-18",
        "19 requests at one relay. 16 are pending, and later envelopes are still read.",
        one_relay).shim().needs(&["relays"]),
    script!("request.33", "REQ-16",
        "31 requests at two relays and two on links. The last is refused with QUOTA.",
        thirty_two).shim().needs(&["relays"]),
    script!("contacts.removed", "REQ-25",
        "A contact with an undelivered message is removed and accepted again. The message is \
         cancelled.",
        removed).shim(),
    script!("contacts.new-secrets", "REQ-26",
        "A contact is removed. The card's mailbox, deposit, read and sealing keys are rotated.",
        new_secrets, "contacts.remove").shim(),
    script!("contacts.new-secrets-blocked", "REQ-26",
        "A contact is blocked. The card's mailbox, deposit, read and sealing keys are rotated.",
        new_secrets, "contacts.block").shim(),
    script!("contacts.new-card", "REQ-27",
        "A contact is removed. Another contact receives the new card, sealed.", new_card).shim(),
    script!("contacts.old-mailbox", "REQ-28",
        "40 days after a rotation. The previous mailbox is still proved, and envelopes for it \
         are stored.",
        old_mailbox).shim(),
];
