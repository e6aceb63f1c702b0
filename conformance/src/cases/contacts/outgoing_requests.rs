//! Contact requests sent by the target's user (`spec/contacts.md`, section 2; REQ-33).

use serde_json::json;

use crate::cases::{Script, script};
use crate::control::ControlledTarget;
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::received::{ReceivedMessage, send};
use crate::stack::body::{Body, contact_accept, kind};
use crate::stack::card::{Card, SealingEntry};
use crate::stack::crypto::public;
use crate::stack::envelope::{HOUR_MS, key_id};
use crate::stack::frame::Frame;
use crate::stack::invite::Invite;
use crate::stack::seal::SealingKey;
use crate::stack::v1::AckResult;
use crate::stage::{
    LinkOptions, answer, connect_contact, on_link_end, send_initial_frames, settle,
};
use crate::verdict::{CaseResult, Verdict, check};

/// A stranger, and a target whose user has added her.
struct Fixture {
    user: ControlledTarget,
    eve: Person,
}

impl Fixture {
    async fn new(ctx: &mut Ctx, text: &str) -> Result<Self, Verdict> {
        let user = ctx.own_controlled_target(&json!({})).await?;
        let mut scene = Self { user, eve: Person::stranger(&mut ctx.fresh) };
        scene.add(text).await?;
        Ok(scene)
    }

    async fn add(&mut self, text: &str) -> CaseResult {
        let invite = Invite::Bare { identity: self.eve.identity() }.text();
        let arguments = json!({"invite": invite, "text": text});
        self.user.control.execute("contacts.add", arguments).await.map(drop)
    }

    /// Opens a link from Eve and presents her intro card.
    async fn connect(&self, ctx: &mut Ctx) -> Result<Box<Link>, Verdict> {
        let card = self.eve.card_bytes(0, ctx.now());
        self.connect_with_card(ctx, card).await
    }

    async fn connect_with_card(&self, ctx: &mut Ctx, card: Vec<u8>) -> Result<Box<Link>, Verdict> {
        let mut link = ctx.link(&self.eve).await?;
        let start = LinkOptions { card: Some(card), ..LinkOptions::default() };
        send_initial_frames(ctx, &mut link, &self.eve, &start).await;
        Ok(link)
    }

    /// Receives the request and acknowledges it with `STORED`.
    async fn receive_request(&self, link: &mut Link) -> Result<ReceivedMessage, Verdict> {
        let written = self.next(link, &self.eve.sealing_key()).await?;
        answer(link, &written.parcel(), AckResult::Stored).await;
        settle(link).await?;
        Ok(written)
    }

    async fn next(&self, link: &mut Link, key: &SealingKey) -> Result<ReceivedMessage, Verdict> {
        let me = self.eve.identity();
        let found = link.expect(|frame| match frame {
            Frame::Msg(msg) => ReceivedMessage::read(msg, key, &me).filter(is_request),
            _ => None,
        });
        found.await.map_err(on_link_end("she receives no request")).map_err(|verdict| match verdict
        {
            Verdict::Inconclusive(text) => Verdict::Fail(text),
            other => other,
        })
    }

    /// Checks that she gets no requests other than those in `known`.
    async fn expect_no_other_request(&self, link: &mut Link, known: &[[u8; 32]]) -> CaseResult {
        settle(link).await?;
        let (me, key) = (self.eve.identity(), self.eve.sealing_key());
        let other = |frame: &Frame| match frame {
            Frame::Msg(msg) => ReceivedMessage::read(msg, &key, &me)
                .is_some_and(|found| is_request(&found) && !known.contains(&found.id())),
            _ => false,
        };
        check(!link.skipped_frames.iter().any(other), || "another request arrives".to_owned())
    }
}

fn is_request(written: &ReceivedMessage) -> bool {
    matches!(written.opened.body, Body::ContactRequest { .. })
}

async fn made(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx, "it is me").await?;
    let mut link = scene.connect(ctx).await?;
    let written = scene.receive_request(&mut link).await?;
    let said = |text: &str, written: &ReceivedMessage| match &written.opened.body {
        Body::ContactRequest { text: found, .. } if found == text => Ok(()),
        other => Err(Verdict::Fail(format!("unexpected response: {other:?}"))),
    };
    said("it is me", &written)?;
    // Also without a text, once the target has the intro card.
    let scene = Fixture::new(ctx, "").await?;
    let mut link = scene.connect(ctx).await?;
    said("", &scene.receive_request(&mut link).await?)
}

/// She is linked and has presented her intro card before the user adds her.
async fn linked_before(ctx: &mut Ctx) -> CaseResult {
    let user = ctx.own_controlled_target(&json!({})).await?;
    let mut scene = Fixture { user, eve: Person::stranger(&mut ctx.fresh) };
    let mut link = scene.connect(ctx).await?;
    settle(&mut link).await?;
    scene.add("").await?;
    scene.receive_request(&mut link).await.map(drop)
}

async fn once(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx, "first").await?;
    let mut link = scene.connect(ctx).await?;
    let first = scene.receive_request(&mut link).await?.id();
    scene.add("").await?;
    // Neither on the existing link nor on the next.
    scene.expect_no_other_request(&mut link, &[first]).await?;
    let mut link = scene.connect(ctx).await?;
    scene.expect_no_other_request(&mut link, &[first]).await?;
    scene.add("second").await?;
    let second = scene.receive_request(&mut link).await?.id();
    check(second != first, || "the request with a different text is the same message".to_owned())?;
    // The first was cancelled, so it is not resent when its retry is due.
    scene.user.control.advance(ctx, HOUR_MS + 300_000).await?;
    let mut link = scene.connect(ctx).await?;
    scene.expect_no_other_request(&mut link, &[second]).await
}

/// Her intro card has two keys, both currently valid.
async fn sealed_to(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx, "which key").await?;
    let newer = SealingKey::new(&ctx.fresh.array());
    let mut card = scene.eve.card(0, ctx.now());
    let first = card.sealing[0].clone();
    let not_before = first.not_before + HOUR_MS;
    card.sealing.push(SealingEntry { not_before, public: newer.public.clone(), ..first });
    let card = card.signed(&scene.eve.identity_seed);
    let mut link = scene.connect_with_card(ctx, card).await?;
    let written = scene.next(&mut link, &newer).await?;
    check(written.envelope.mailbox == public(&scene.eve.intro_seed), || {
        "the request is not for the mailbox in her intro card".to_owned()
    })?;
    check(written.envelope.key_id == key_id(&newer.public), || {
        "the request is sealed to a different key".to_owned()
    })
}

async fn no_stamp(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx, "no stamp").await?;
    let mut link = scene.connect(ctx).await?;
    let written = scene.receive_request(&mut link).await?;
    check(written.msg.stamp.is_empty(), || "the request's envelope has a stamp".to_owned())
}

async fn not_carried(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx, "for you alone").await?;
    let mut link = scene.connect(ctx).await?;
    let written = scene.receive_request(&mut link).await?;
    check(written.msg.ttl == 0, || format!("the request arrives with ttl {}", written.msg.ttl))?;
    drop(link);
    // She is offline, so Ben could carry it, both now and at the next timed retry.
    for _ in 0..2 {
        let mut to_ben = connect_contact(ctx, &Person::contact(1), &LinkOptions::default()).await?;
        settle(&mut to_ben).await?;
        check(!to_ben.skipped_frames.iter().any(|frame| matches!(frame, Frame::Have(_))), || {
            "the request is offered to a third party".to_owned()
        })?;
        drop(to_ben);
        scene.user.control.advance(ctx, HOUR_MS + 300_000).await?;
    }
    Ok(())
}

async fn contact_card(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx, "then you know me").await?;
    let mut link = scene.connect(ctx).await?;
    let first = scene.receive_request(&mut link).await?;
    let card = scene.eve.card_bytes(1, ctx.now());
    let mut link = scene.connect_with_card(ctx, card).await?;
    let again = scene.receive_request(&mut link).await?;
    check(again.id() == first.id(), || "another request arrives".to_owned())?;
    check(again.envelope.mailbox == public(&scene.eve.contact_seed), || {
        "the request is not sealed for the contact mailbox".to_owned()
    })?;
    scene.user.control.state(&again.id()).await.map(drop)
}

async fn own_card(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx, "here I am").await?;
    let mut link = scene.connect(ctx).await?;
    let written = scene.receive_request(&mut link).await?;
    let Body::ContactRequest { card, .. } = &written.opened.body else {
        return Err(Verdict::Fail("no request".to_owned()));
    };
    let card = Card::read(card).map_err(|r| Verdict::Fail(format!("the target's card: {r}")))?;
    let own = scene.user.control.card().await?;
    check(card.kind == 1 && card.identity == own.identity, || {
        "the request does not contain its sender's contact card".to_owned()
    })?;
    check(card.mailbox(1) == own.mailbox(1), || {
        "the request's card has a different mailbox".to_owned()
    })
}

async fn tried_again(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx, "are you there?").await?;
    let mut link = scene.connect(ctx).await?;
    let first = scene.receive_request(&mut link).await?.id();
    let mut link = scene.connect(ctx).await?;
    scene.expect_no_other_request(&mut link, &[]).await?;
    scene.user.control.advance(ctx, HOUR_MS + 300_000).await?;
    let mut link = scene.connect(ctx).await?;
    let again = scene.receive_request(&mut link).await?.id();
    check(again == first, || "another request arrives".to_owned())
}

async fn accepted(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx, "yes?").await?;
    let mut link = scene.connect(ctx).await?;
    let given_up = scene.receive_request(&mut link).await?.id();
    scene.add("or no?").await?;
    let request = scene.receive_request(&mut link).await?.id();
    let card = scene.eve.card_bytes(1, ctx.now());
    let mut link = scene.connect_with_card(ctx, card.clone()).await?;
    let target = scene.user.control.card().await?;
    // Accepts for a request the user has since cancelled, and for an unknown one.
    for other in [given_up, ctx.fresh.array()] {
        let body = contact_accept(other, &card);
        send(ctx, &mut link, &scene.eve, &target, kind::CONTACT_ACCEPT, body).await?;
    }
    for id in [given_up, request] {
        let (state, _) = scene.user.control.state(&id).await?;
        check(state != "delivered", || {
            "an accept of a different request confirms this one".to_owned()
        })?;
    }
    let this = contact_accept(request, &card);
    send(ctx, &mut link, &scene.eve, &target, kind::CONTACT_ACCEPT, this).await?;
    scene.user.control.wait_for_state(&request, "delivered").await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("ask.made", "REQ-01",
        "The user adds a stranger, with and without a text. The request arrives and includes any \
         text.",
        made).shim(),
    script!("ask.linked-before", "GSP-50",
        "A stranger presents her intro card, then the user adds her. She receives the request.",
        linked_before).shim().needs(&["requests"]),
    script!("ask.once", "REQ-02",
        "She is added again without a text, then with one. First no new request; then a \
         replacement.",
        once).shim(),
    script!("ask.sealed-to", "REQ-03",
        "An intro card with two valid keys. The request uses the newer key and the intro mailbox.",
        sealed_to).shim(),
    script!("ask.no-stamp", "REQ-04", "A request. Its envelope has no stamp.", no_stamp).shim(),
    script!("ask.not-carried", "REQ-05",
        "A request, with a contact available as carrier. It has ttl 0 and is not offered to him.",
        not_carried).shim(),
    script!("ask.contact-card", "REQ-06",
        "The stranger presents her contact card. The pending request arrives for her contact \
         mailbox.",
        contact_card).shim(),
    script!("ask.own-card", "REQ-07",
        "A request. It contains the contact card that the target presents.", own_card).shim(),
    script!("ask.tried-again", "REQ-08",
        "A request that was stored but not answered. It is resent after an hour.",
        tried_again).shim(),
    script!("ask.accepted", "REQ-33",
        "Accepts of a cancelled, an unknown and the pending request. Only the last confirms it.",
        accepted).shim(),
];
