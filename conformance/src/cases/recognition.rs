//! Recognition tags: who can recognise the target before identifying themselves, and to whom it
//! reveals its identity (`spec/discovery.md`, "Visibility").

use serde_json::json;

use super::dialled::{answer_dial_with_tag, host};
use super::{Script, script};
use crate::ctx::{Ctx, unserved_verdict};
use crate::peer::{ReadError, ResponderProgress, second_message};
use crate::people::Person;
use crate::stack::tags;
use crate::verdict::{CaseResult, Verdict, check};

/// Returns the target's identity, which only an admitted peer learns.
async fn identity(ctx: &mut Ctx, contact: &Person) -> Result<[u8; 32], Verdict> {
    let link = ctx.link(contact).await?;
    let identity = link.auth.as_ref().and_then(|auth| auth.identity.as_slice().try_into().ok());
    identity.ok_or_else(|| Verdict::Fail("no identity in Auth".to_owned()))
}

/// Returns whether `person` finds their tag in the target's message 2, or `None` if no message 2
/// arrives.
async fn finds_tag(
    ctx: &mut Ctx,
    person: &Person,
    target: &[u8; 32],
) -> Result<Option<bool>, Verdict> {
    let second = second_message(ctx.target, &mut ctx.fresh, ctx.deadline, &ctx.log).await;
    let (payload, shares) = match second {
        Ok(second) => second,
        Err(ReadError::Closed) => return Ok(None),
        Err(ended) => return Err(unserved_verdict(&format!("no message 2: {ended}"), &ended)),
    };
    let pair = tags::pair(&person.identity_seed, target);
    let pair = pair.map_err(|refused| Verdict::Fail(refused.to_string()))?;
    let tag = tags::tag(&pair, [&shares[0], &shares[1]]);
    Ok(Some(tags::is_in(&payload, &tag)))
}

async fn tagged(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let target = identity(ctx, &ada).await?;
    let found = finds_tag(ctx, &ada, &target).await?;
    check(found == Some(true), || "a contact's tag is not in message 2".to_owned())?;
    let stranger = Person::stranger(&mut ctx.fresh);
    let found = finds_tag(ctx, &stranger, &target).await?;
    check(found == Some(false), || "a stranger's tag is in message 2".to_owned())
}

async fn hidden(ctx: &mut Ctx) -> CaseResult {
    let ada = Person::contact(0);
    let mut spawned = ctx.own_target(&json!({})).await?;
    let target = identity(ctx, &ada).await?;
    let found = finds_tag(ctx, &ada, &target).await?;
    check(found == Some(true), || "a contact's tag is not in message 2".to_owned())?;
    // The same profile, so the same identity.
    let lacking = |error| Verdict::Fail(format!("cannot restart the target: {error}"));
    spawned.set(&json!({"visibility": "nobody"})).map_err(lacking)?;
    spawned.restart().await.map_err(lacking)?;
    let found = finds_tag(ctx, &ada, &target).await?;
    check(found != Some(true), || {
        "with visibility nobody contacts can recognise the target".to_owned()
    })
}

/// Answers the target's dial, with or without a tag. Returns true if the link comes up.
async fn dialled(ctx: &mut Ctx, who: &Person, tag_for: Option<[u8; 32]>) -> Result<bool, Verdict> {
    let host = host(ctx).await?;
    match answer_dial_with_tag(ctx, &host, who, tag_for).await? {
        ResponderProgress::Up(mut link) => {
            link.ping()
                .await
                .map_err(|ended| unserved_verdict("a dialled link has no pong", &ended))?;
            Ok(true)
        }
        ResponderProgress::Second(ReadError::Closed, 0) => Ok(false),
        ResponderProgress::First(ended)
        | ResponderProgress::Second(ended, _)
        | ResponderProgress::Auth(ended) => {
            Err(unserved_verdict(&format!("the link neither came up nor ended: {ended}"), &ended))
        }
    }
}

async fn shown_to_contacts(ctx: &mut Ctx) -> CaseResult {
    let _target = ctx.own_target(&json!({"visibility": "contacts"})).await?;
    let (ada, ben) = (Person::contact(0), Person::contact(1));
    let target = identity(ctx, &ada).await?;
    let stranger = Person::stranger(&mut ctx.fresh);
    for (who, tag_for, what) in [
        (&stranger, None, "to a peer without tags"),
        (&stranger, Some(target), "to a stranger who knows its identity"),
        (&ben, None, "to a contact whose program has no tags"),
    ] {
        let shown = dialled(ctx, who, tag_for).await?;
        check(!shown, || format!("with visibility contacts the target identifies itself {what}"))?;
    }
    check(dialled(ctx, &ben, Some(target)).await?, || {
        "the target does not identify itself to a contact whose tag it can recognise".to_owned()
    })?;
    // A contact whose client has no tags receives the target's beacons and dials.
    ctx.link(&Person::contact(2)).await.map(|_| ())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("link.tags", "LNK-51",
        "A contact finds their tag in message 2, a stranger finds none.", tagged),
    script!("link.tags-hidden", "LNK-52",
        "The same node with visibility everyone and then nobody. A contact finds no tag.",
        hidden).managed(),
    script!("discovery.shown-to-contacts", "DSC-39",
        "Visibility contacts: the target dials beacons, and sends its Auth only to a contact.",
        shown_to_contacts).managed(),
];
