//! Identity changes of contacts whose key was lost or stolen (`spec/recovery.md`, section 4). Each
//! case has its own target, because statements about Ada are permanent.

use serde_json::json;

use crate::cases::{Script, script};
use crate::control::ControlledTarget;
use crate::ctx::Ctx;
use crate::peer::{InitiatorProgress, Link, ReadError};
use crate::people::Person;
use crate::received::next;
use crate::stack::body::Body;
use crate::stack::card::Card;
use crate::stack::crypto::public;
use crate::stack::frame::Frame;
use crate::stack::recovery::{
    ITEM_EARLIER, ITEM_RECOVERY, ITEM_REVOKED, Statement, item, recovery_hash,
};
use crate::stage::{LinkOptions, connect_contact, send_initial_frames, settle};
use crate::verdict::{CaseResult, Verdict, check};

/// A target to which Ada has presented the hash of her recovery key.
struct Fixture {
    user: ControlledTarget,
    ada: Person,
    recovery_key: [u8; 32],
}

impl Fixture {
    async fn new(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let user = ctx.own_controlled_target(&json!({})).await?;
        let scene = Self { user, ada: Person::contact(0), recovery_key: ctx.fresh.array() };
        let shown = item(ITEM_RECOVERY, &recovery_hash(&public(&scene.recovery_key)));
        scene.present_ada_card(ctx, 0, shown).await?;
        Ok(scene)
    }

    /// Presents a card of Ada's with this `ext` on a link, then closes the link.
    async fn present_ada_card(&self, ctx: &mut Ctx, later: u64, ext: Vec<u8>) -> CaseResult {
        let mut card = self.ada.card(1, ctx.now());
        (card.seq, card.ext) = (card.seq + later, ext);
        let card = Some(card.signed(&self.ada.identity_seed));
        let mut link =
            connect_contact(ctx, &self.ada, &LinkOptions { card, ..LinkOptions::default() })
                .await?;
        settle(&mut link).await
    }

    /// Returns a statement, signed with her recovery key, that names this successor.
    fn statement_for(&self, heir: &Person) -> Statement {
        Statement::succession(&self.recovery_key, self.ada.identity(), heir.identity(), [7; 32])
    }

    /// Opens a link from a stranger who presents these statements.
    async fn claims(
        &self,
        ctx: &mut Ctx,
        heir: &Person,
        statements: &[Statement],
    ) -> Result<Box<Link>, Verdict> {
        let mut card = heir.card(1, ctx.now());
        let value: Vec<u8> = statements.iter().flat_map(Statement::bytes).collect();
        card.ext = item(ITEM_EARLIER, &value);
        let card = Some(card.signed(&heir.identity_seed));
        let mut link = ctx.link(heir).await?;
        send_initial_frames(ctx, &mut link, heir, &LinkOptions { card, ..LinkOptions::default() })
            .await;
        settle(&mut link).await?;
        Ok(link)
    }

    /// Checks whether the target treats a stranger as a contact after they present these
    /// statements.
    async fn expect_succession(
        &self,
        ctx: &mut Ctx,
        heir: &Person,
        statements: &[Statement],
        follows: bool,
    ) -> CaseResult {
        let link = self.claims(ctx, heir, statements).await?;
        check(is_contact(&link) == follows, || match follows {
            true => "a contact's successor is not treated as a contact".to_owned(),
            false => "a peer succeeded a contact without proving it".to_owned(),
        })
    }

    async fn ada_is_refused(&self, ctx: &mut Ctx) -> CaseResult {
        let plan = ctx.plan(&self.ada);
        match ctx.dial(&plan).await? {
            InitiatorProgress::Second(ReadError::Closed, 0) => Ok(()),
            _ => Err(Verdict::Fail("a retired identity has a link".to_owned())),
        }
    }
}

/// Returns true if the target sent its contact card on this link.
fn is_contact(link: &Link) -> bool {
    link.skipped_frames.iter().any(|frame| match frame {
        Frame::Card(card) => Card::read(&card.card).is_ok_and(|card| card.kind == 1),
        _ => false,
    })
}

async fn follows(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx).await?;
    let heir = Person::stranger(&mut ctx.fresh);
    scene.expect_succession(ctx, &heir, &[scene.statement_for(&heir)], true).await
}

async fn other_recovery_key(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx).await?;
    let heir = Person::stranger(&mut ctx.fresh);
    let other = ctx.fresh.array();
    let said = Statement::succession(&other, scene.ada.identity(), heir.identity(), [7; 32]);
    scene.expect_succession(ctx, &heir, &[said], false).await?;
    let unsigned = Statement { signature: [1; 64], ..scene.statement_for(&heir) };
    scene.expect_succession(ctx, &heir, &[unsigned], false).await?;
    scene.expect_succession(ctx, &heir, &[scene.statement_for(&heir)], true).await
}

async fn statement_for_another(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx).await?;
    let (heir, thief) = (Person::stranger(&mut ctx.fresh), Person::stranger(&mut ctx.fresh));
    scene.expect_succession(ctx, &thief, &[scene.statement_for(&heir)], false).await?;
    scene.expect_succession(ctx, &heir, &[scene.statement_for(&heir)], true).await
}

async fn first_hash(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx).await?;
    let stolen = ctx.fresh.array();
    let shown = item(ITEM_RECOVERY, &recovery_hash(&public(&stolen)));
    scene.present_ada_card(ctx, 60_000, shown).await?;
    let (heir, thief) = (Person::stranger(&mut ctx.fresh), Person::stranger(&mut ctx.fresh));
    let said = Statement::succession(&stolen, scene.ada.identity(), thief.identity(), [7; 32]);
    scene.expect_succession(ctx, &thief, &[said], false).await?;
    scene.expect_succession(ctx, &heir, &[scene.statement_for(&heir)], true).await
}

async fn old_identity(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx).await?;
    let heir = Person::stranger(&mut ctx.fresh);
    scene.expect_succession(ctx, &heir, &[scene.statement_for(&heir)], true).await?;
    scene.ada_is_refused(ctx).await?;
    ctx.still_serves().await
}

async fn texts(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx).await?;
    scene.user.control.send(&scene.ada, "where are you?").await?;
    let heir = Person::stranger(&mut ctx.fresh);
    let mut link = scene.claims(ctx, &heir, &[scene.statement_for(&heir)]).await?;
    let is_it = |body: &Body| matches!(body, Body::Text(text) if text == "where are you?");
    let came = link.skipped_frames.iter().any(|frame| match frame {
        Frame::Msg(msg) => {
            let found =
                crate::received::ReceivedMessage::read(msg, &heir.sealing_key(), &heir.identity());
            found.is_some_and(|found| is_it(&found.opened.body))
        }
        _ => false,
    });
    if came {
        return Ok(());
    }
    let missing = "a message undelivered to the previous identity does not arrive";
    let key = heir.sealing_key();
    next(&mut link, &heir, &key, missing, |found| is_it(&found.opened.body)).await.map(drop)
}

async fn second_successor(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx).await?;
    let (heir, finder) = (Person::stranger(&mut ctx.fresh), Person::stranger(&mut ctx.fresh));
    scene.expect_succession(ctx, &heir, &[scene.statement_for(&heir)], true).await?;
    scene.expect_succession(ctx, &finder, &[scene.statement_for(&finder)], false).await?;
    scene.expect_succession(ctx, &heir, &[scene.statement_for(&heir)], true).await
}

async fn revoked(ctx: &mut Ctx) -> CaseResult {
    let scene = Fixture::new(ctx).await?;
    let end = Statement::revocation(&scene.recovery_key, scene.ada.identity());
    let mut card = scene.ada.card(1, ctx.now());
    (card.seq, card.ext) = (card.seq + 60_000, item(ITEM_REVOKED, &end.bytes()));
    let mut link = connect_contact(ctx, &scene.ada, &LinkOptions::default()).await?;
    let card = card.signed(&scene.ada.identity_seed);
    link.send(&Frame::Card(crate::stack::v1::Card { card })).await;
    // The link must close, whatever else arrives on it.
    match link.expect(|_| None::<()>).await {
        Err(ReadError::Closed) => {}
        _ => return Err(Verdict::Fail("the link continues".to_owned())),
    }
    scene.ada_is_refused(ctx).await?;
    ctx.still_serves().await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("moved.follows", "REQ-40",
        "A stranger presents Ada's recovery statement naming them as successor. They see the \
         contact card.", follows),
    script!("moved.other-paper", "IDN-58",
        "The statement is signed by a wrong key, then unsigned. They stay strangers.",
        other_recovery_key),
    script!("moved.leads-elsewhere", "IDN-59",
        "A stranger presents Ada's recovery statement naming someone else. They stay a stranger.",
        statement_for_another),
    script!("moved.first-hash", "IDN-60",
        "Ada's later card has a different recovery hash. The first one counts.", first_hash),
    script!("moved.old-identity", "REQ-41",
        "Ada connects with her retired identity. She is rejected.", old_identity),
    script!("moved.texts", "REQ-42",
        "An undelivered text for Ada. It reaches her successor.", texts),
    script!("moved.second-heir", "REQ-43",
        "Two strangers use the same recovery sheet. The first succeeds Ada.", second_successor),
    script!("moved.revoked", "REQ-44",
        "Ada's card revokes her identity. The link ends, and no new one is accepted.", revoked),
];
