//! Contact requests through a mutual contact (`spec/carrying.md`, section 8).

use serde_json::json;

use super::{StrangerLink, has_result, refused};
use crate::cases::carrying::drops::require_drops;
use crate::cases::{Script, script};
use crate::control::ControlledTarget;
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::session::{Session, describe_ack};
use crate::stack::card::Card;
use crate::stack::crypto::{keyed, label, public};
use crate::stack::drop;
use crate::stack::frame::Frame;
use crate::stack::invite::Invite;
use crate::stack::relay::sign_drop;
use crate::stack::v1::{self, AckResult, RefusalReason};
use crate::stage::{LinkOptions, connect_contact, connect_contact_with_card, on_link_end, settle};
use crate::verdict::{CaseResult, Verdict, check};

/// A target whose user has added Eve's invite, and which has asked Ada for her drop.
struct Asking {
    _user: ControlledTarget,
    eve: Person,
    ada: Box<Link>,
    token: Vec<u8>,
}

impl Asking {
    async fn new(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let mut user = ctx.own_controlled_target(&json!({})).await?;
        let (holder, eve) = (Person::contact(0), Person::stranger(&mut ctx.fresh));
        let card = Card { features: vec![0, 4], ..holder.card(1, ctx.now()) };
        let options = LinkOptions {
            card: Some(card.signed(&holder.identity_seed)),
            ..LinkOptions::default()
        };
        let (mut ada, card) = connect_contact_with_card(ctx, &holder, &options).await?;
        require_drops(&card)?;
        let (identity, intro_mailbox, read_key) =
            (eve.identity(), public(&eve.intro_seed), eve.read_key);
        let invite = Invite::Full { identity, intro_mailbox, read_key, relays: Vec::new() };
        user.control.execute("contacts.add", json!({"invite": invite.text(), "text": ""})).await?;
        let asked = ada.expect(|frame| match frame {
            Frame::DropWant(want) => Some(want.tokens.clone()),
            _ => None,
        });
        let asked = asked.await.map_err(on_link_end("no drop is asked for"))?;
        let token =
            keyed(&read_key, &[&label("drop-token"), &intro_mailbox, &holder.identity()]).to_vec();
        check(asked.contains(&token), || "the query has another token".to_owned())?;
        Ok(Self { _user: user, eve, ada, token })
    }

    async fn answer(&mut self, ctx: &mut Ctx, signer: [u8; 32]) {
        let (seq, mailbox) = (ctx.now(), public(&self.eve.intro_seed));
        let card = self.eve.card_bytes(0, seq);
        let blob = drop::seal(&self.eve.read_key, &ctx.fresh.array(), &mailbox, seq, &card);
        let signature = sign_drop(&signer, &mailbox, seq, &blob).to_vec();
        let found = v1::DropFound { token: self.token.clone(), seq, blob, signature };
        self.ada.send(&Frame::DropFound(found)).await;
    }

    async fn answer_and_expect_offer(&mut self, ctx: &mut Ctx) -> CaseResult {
        self.answer(ctx, self.eve.intro_seed).await;
        let offer = self.ada.expect(|frame| matches!(frame, Frame::Have(_)).then_some(()));
        offer.await.map_err(on_link_end("the request is not offered"))
    }
}

async fn expect_no_offer(link: &mut Link, otherwise: &str) -> CaseResult {
    // An offer can follow the answer to the first round.
    for _ in 0..2 {
        settle(link).await?;
    }
    let is_offered = link.skipped_frames.iter().any(|frame| matches!(frame, Frame::Have(_)));
    check(!is_offered, || otherwise.to_owned())
}

async fn token(ctx: &mut Ctx) -> CaseResult {
    Asking::new(ctx).await.map(|_| ())
}

async fn forged(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Asking::new(ctx).await?;
    scene.answer(ctx, scene.eve.contact_seed).await;
    expect_no_offer(&mut scene.ada, "a drop with a wrong signature is used").await?;
    scene.answer_and_expect_offer(ctx).await
}

async fn only_to_holder(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Asking::new(ctx).await?;
    let mut ben = connect_contact(ctx, &Person::contact(1), &LinkOptions::default()).await?;
    scene.answer_and_expect_offer(ctx).await?;
    expect_no_offer(&mut ben, "the request is offered to a contact without the drop").await
}

async fn slots(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({})).await?;
    let Session { person, link, card } = Session::open(ctx, Person::contact(0)).await?;
    require_drops(&card)?;
    let mut carrier = StrangerLink { person, link, card };
    for number in 1..=3 {
        carrier.person = Person::stranger(&mut ctx.fresh);
        let letter = carrier.request(ctx)?;
        let ack = carrier.send_request(&letter).await?;
        let is_right = match number {
            3 => refused(&ack, RefusalReason::NotForMe),
            _ => has_result(&ack, AckResult::Stored),
        };
        check(is_right, || format!("request {number}: {}", describe_ack(&ack)))?;
    }
    Ok(())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("ask.drop-token", "CAR-41",
        "The user adds Eve's invite. Ada is asked for her drop, with the token for Ada.", token)
    .shim(),
    script!("ask.drop-forged", "CAR-47",
        "Ada returns Eve's drop with a wrong signature. A request follows only the right one.",
        forged).shim(),
    script!("ask.through-holder", "CAR-45",
        "Ada returns Eve's drop. The request is offered to her, and not to Ben.", only_to_holder)
    .shim(),
    script!("request.carried", "CAR-46",
        "Ada hands over the requests of three strangers. The third is refused.", slots).managed(),
];
