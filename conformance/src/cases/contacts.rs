//! Contact requests from strangers on a link (`spec/contacts.md` 3, in that order). All come from
//! `eve` and `fay`, so that a run leaves no other requests open.

pub mod answering;
pub mod carried;
pub mod outgoing_requests;
pub mod succession;

use crate::cases::gossip::on_link_end;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::session::{MessageDraft, Session, describe_ack, hand_over, introduce};
use crate::stack::body::{self, kind};
use crate::stack::card::Card;
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::verdict::{CaseResult, Verdict, check};

const FULL_RETRY_S: u32 = 3600;
const SOON_RETRY_S: u32 = 60;

/// A stranger's link, and the target's card as obtained by a contact.
struct StrangerLink {
    person: Person,
    link: Box<Link>,
    card: Card,
}

impl StrangerLink {
    async fn of(ctx: &mut Ctx, person: Person) -> Result<Self, Verdict> {
        let card = Session::open(ctx, Person::contact(0)).await?.card;
        let mut link = ctx.link(&person).await?;
        introduce(&mut link, &person, 0, ctx.now()).await;
        Ok(Self { person, link, card })
    }

    /// Returns a valid request for the intro mailbox, dated now.
    fn request(&self, ctx: &mut Ctx) -> Result<MessageDraft, Verdict> {
        let now = ctx.now();
        let own = self.person.card_bytes(1, now);
        request(&self.person, &self.card, &own, now, ctx)
    }

    async fn send_request(&mut self, letter: &MessageDraft) -> Result<v1::Ack, Verdict> {
        let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
        hand_over(&mut self.link, &bytes).await.map_err(on_link_end("no Ack for a request"))
    }

    /// Sends a valid request, which must be stored or refused as too soon after a stored one
    /// (REQ-32).
    async fn send_valid_request(&mut self, ctx: &mut Ctx) -> CaseResult {
        let letter = self.request(ctx)?;
        let ack = self.send_request(&letter).await?;
        check(has_result(&ack, AckResult::Stored) || quota(&ack, SOON_RETRY_S), || {
            format!("a valid request is neither stored nor rate limited: {}", describe_ack(&ack))
        })
    }
}

fn request(
    from: &Person,
    to: &Card,
    shown: &[u8],
    now: u64,
    ctx: &mut Ctx,
) -> Result<MessageDraft, Verdict> {
    let mut letter = MessageDraft::new(from, to, now, &mut ctx.fresh)
        .ok_or_else(|| Verdict::Fail("no sealing key in the card".to_owned()))?;
    letter.envelope.mailbox = to.mailbox(0).expect("a card has an intro mailbox (IDN-40)");
    letter.set_unchained(kind::CONTACT_REQUEST, body::contact_request(b"from the suite", shown));
    Ok(letter)
}

fn has_result(ack: &v1::Ack, result: AckResult) -> bool {
    ack.result == result as i32
}

fn refused(ack: &v1::Ack, reason: RefusalReason) -> bool {
    has_result(ack, AckResult::Refused) && ack.reason == reason as i32
}

fn quota(ack: &v1::Ack, retry_after_s: u32) -> bool {
    refused(ack, RefusalReason::Quota) && ack.retry_after_s == retry_after_s
}

/// Sends a valid request, then an invalid one on the same link.
async fn invalid_request(
    ctx: &mut Ctx,
    reason: RefusalReason,
    change: fn(&mut MessageDraft, &StrangerLink, u64),
) -> CaseResult {
    let mut visit = StrangerLink::of(ctx, Person::published("eve")).await?;
    visit.send_valid_request(ctx).await?;
    let mut letter = visit.request(ctx)?;
    change(&mut letter, &visit, ctx.now());
    let ack = visit.send_request(&letter).await?;
    check(refused(&ack, reason), || format!("expected {reason:?}, got {}", describe_ack(&ack)))?;
    ctx.still_serves().await
}

fn set_request_card(letter: &mut MessageDraft, card: &[u8]) {
    letter.set_unchained(kind::CONTACT_REQUEST, body::contact_request(b"from the suite", card));
}

async fn contact_mailbox(ctx: &mut Ctx) -> CaseResult {
    invalid_request(ctx, RefusalReason::NotForMe, |letter, visit, _| {
        letter.envelope.mailbox = visit.card.mailbox(1).expect("a contact card has one (IDN-40)");
    })
    .await
}

async fn relayed_by_stranger(ctx: &mut Ctx) -> CaseResult {
    let mut eve = StrangerLink::of(ctx, Person::published("eve")).await?;
    eve.send_valid_request(ctx).await?;
    let letter = eve.request(ctx)?;
    let mut fay = StrangerLink::of(ctx, Person::published("fay")).await?;
    let ack = fay.send_request(&letter).await?;
    check(refused(&ack, RefusalReason::NotForMe), || {
        format!("a request forwarded by another stranger: {}", describe_ack(&ack))
    })
}

async fn intro_card(ctx: &mut Ctx) -> CaseResult {
    invalid_request(ctx, RefusalReason::Malformed, |letter, visit, now| {
        set_request_card(letter, &visit.person.card_bytes(0, now));
    })
    .await
}

async fn others_card(ctx: &mut Ctx) -> CaseResult {
    invalid_request(ctx, RefusalReason::Malformed, |letter, _, now| {
        set_request_card(letter, &Person::published("fay").card_bytes(1, now));
    })
    .await
}

async fn flipped_card(ctx: &mut Ctx) -> CaseResult {
    invalid_request(ctx, RefusalReason::Malformed, |letter, visit, now| {
        let mut card = visit.person.card_bytes(1, now);
        let last = card.len() - 1;
        card[last] ^= 1;
        set_request_card(letter, &card);
    })
    .await
}

async fn older(ctx: &mut Ctx) -> CaseResult {
    let mut visit = StrangerLink::of(ctx, Person::published("eve")).await?;
    visit.send_valid_request(ctx).await?;
    let mut letter = visit.request(ctx)?;
    letter.signed.sent_at = 1;
    let ack = visit.send_request(&letter).await?;
    check(has_result(&ack, AckResult::Duplicate), || {
        format!("expected DUPLICATE for a request dated 1970, got {}", describe_ack(&ack))
    })
}

async fn too_soon(ctx: &mut Ctx) -> CaseResult {
    let mut visit = StrangerLink::of(ctx, Person::published("eve")).await?;
    visit.send_valid_request(ctx).await?;
    let letter = visit.request(ctx)?;
    let ack = visit.send_request(&letter).await?;
    check(quota(&ack, SOON_RETRY_S), || {
        let (words, retry) = (describe_ack(&ack), ack.retry_after_s);
        format!("expected QUOTA with 60 s, got {words} with {retry} s")
    })
}

async fn third(ctx: &mut Ctx) -> CaseResult {
    for name in ["eve", "fay"] {
        StrangerLink::of(ctx, Person::published(name)).await?.send_valid_request(ctx).await?;
    }
    let stranger = Person::stranger(&mut ctx.fresh);
    let mut visit = StrangerLink::of(ctx, stranger).await?;
    let letter = visit.request(ctx)?;
    let ack = visit.send_request(&letter).await?;
    check(quota(&ack, FULL_RETRY_S), || {
        let (words, retry) = (describe_ack(&ack), ack.retry_after_s);
        format!("expected QUOTA with 3,600 s, got {words} with {retry} s")
    })
}

async fn of_contact(ctx: &mut Ctx) -> CaseResult {
    let mut session = Session::open(ctx, Person::contact(1)).await?;
    let now = ctx.now();
    let own = session.person.card_bytes(1, now);
    let mut letter = request(&session.person, &session.card, &own, now, ctx)?;
    letter.envelope.mailbox = session.card.mailbox(1).expect("a contact card has one (IDN-40)");
    let bytes = letter.seal(|_| {}).map_err(|r| Verdict::Fail(r.to_string()))?;
    let ack = session.hand_over(&bytes).await.map_err(on_link_end("no Ack for a request"))?;
    check(has_result(&ack, AckResult::Stored), || {
        format!("the request is not stored: {}", describe_ack(&ack))
    })?;
    let id = letter.signed.message_id();
    answering::expect_accept(&mut session.link, &session.person, &id).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("request.contact-mailbox", "REQ-10",
        "A stranger's request for the contact mailbox. NOT_FOR_ME.", contact_mailbox),
    script!("request.brought", "REQ-12",
        "A stranger's request, forwarded by another stranger. NOT_FOR_ME.", relayed_by_stranger),
    script!("request.intro-card", "REQ-13", "A request with an intro card. MALFORMED.", intro_card),
    script!("request.others-card", "REQ-13",
        "A request with another person's contact card. MALFORMED.", others_card),
    script!("request.card-flipped", "REQ-13",
        "A request whose card has a flipped bit in its signature. MALFORMED.", flipped_card),
    script!("request.older", "REQ-15",
        "A request older than the pending one. DUPLICATE.", older),
    script!("request.too-soon", "REQ-32",
        "A second request immediately. QUOTA, with a retry after 60 s.", too_soon),
    script!("request.third", "REQ-17",
        "The third stranger from one address. QUOTA, with a retry after an hour.", third),
    script!("request.of-contact", "REQ-24",
        "A request from a contact, which means that they lack our card. The target sends an \
         accept.",
        of_contact),
];
