//! The packets that a node sends, and their recipients.

use serde_json::json;

use super::{
    ADA, ADMIT, BEN, CYR, Contact, Group, JOIN, PROMOTE, Person, REMOVE, SET, link, receive_until,
};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::body::{kind, timed};
use crate::stack::group::{Event, Item, ask, packet};
use crate::stage::{LinkOptions, settle};
use crate::verdict::{CaseResult, Verdict, check};

const MINUTE_MS: u64 = 60_000;

fn expect_absent(items: &[Item], event: &Event, what: &str) -> CaseResult {
    check(!items.contains(&event.item()), || format!("the target sends {what}"))
}

/// Makes the user write a text, and returns it as Ada receives it.
pub(super) async fn write(group: &mut Group) -> Result<Event, Verdict> {
    let sent = group
        .user
        .control
        .execute("group.send", json!({"group": hex(&group.id), "text": "hello"}))
        .await?;
    let read = |item: &Item| {
        Event::of(item).filter(|event| sent["message_id"] == hex(&event.signed.message_id()))
    };
    let items = receive_until(&mut group.ada, |item| read(item).is_some()).await?;
    Ok(items.iter().find_map(read).expect("it ended the wait"))
}

async fn newcomer(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let earlier = group.say(ctx).await?;
    group.add(ctx, CYR).await?;
    let (later, mut cyr) = (group.say(ctx).await?, link(ctx, CYR).await?);
    expect_absent(
        &group.fetch(ctx, &mut cyr, &later).await?,
        &earlier,
        "a text from before the admission",
    )
}

/// Ben writes without knowing that Ada admits Cyr, a minute before or after she does.
async fn crossing(ctx: &mut Ctx, is_earlier: bool) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = group.text(ctx, BEN);
    let admission = group.control(ctx, ADA, ADMIT, &Person::contact(CYR).identity());
    let at = ctx.now() - 2 * MINUTE_MS;
    let text = dated(text, BEN, if is_earlier { at - MINUTE_MS } else { at + MINUTE_MS });
    let admission = dated(admission, ADA, at);
    group.heads = vec![admission.hash()];
    let join = group.control(ctx, CYR, JOIN, &[]);
    group.send(ctx, &[text.item(), admission.item(), join.item()]).await?;
    let (marker, mut cyr) = (group.say(ctx).await?, link(ctx, CYR).await?);
    let is_sent = group.fetch(ctx, &mut cyr, &marker).await?.contains(&text.item());
    check(is_sent != is_earlier, || format!("the text is sent: {is_sent}"))
}

fn dated(mut event: Event, author: usize, sent_at: u64) -> Event {
    event.signed.sent_at = sent_at;
    Event::sign(&Person::contact(author).identity_seed, event.signed)
}

async fn admission_date(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let user = group.ada.card.identity;
    let promotion = group.control(ctx, ADA, PROMOTE, &user);
    let text = group.text(ctx, ADA);
    let text = dated(text, ADA, ctx.now() + 60 * MINUTE_MS);
    group.send(ctx, &[promotion.item(), text.item()]).await?;
    let token = super::joining::token(&mut group, true).await?;
    let request = super::joining::request(ctx, &group, CYR, &token);
    group.send(ctx, &[request]).await?;
    let read = |item: &Item| {
        let admit = [&[ADMIT], &Person::contact(CYR).identity()[..]].concat();
        Event::of(item).filter(|event| event.signed.body.ends_with(&admit))
    };
    let items = receive_until(&mut group.ada, |item| read(item).is_some()).await?;
    let admission = items.iter().find_map(read).expect("it ended the wait");
    check(admission.signed.sent_at >= text.signed.sent_at, || {
        "the admission is dated before the text".to_owned()
    })
}

async fn unknown_operation(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.change(ctx, ADA, PROMOTE, BEN).await?;
    let unknown = group.control(ctx, BEN, 95, &[]);
    group.send(ctx, &[unknown.item()]).await?;
    write(&mut group).await.map(drop)
}

async fn removed(ctx: &mut Ctx, is_content: bool) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (text, removal) = (group.say(ctx).await?, group.change(ctx, ADA, REMOVE, BEN).await?);
    let rename = group.control(ctx, ADA, SET, b"\x01Without Ben");
    group.send(ctx, &[rename.item()]).await?;
    let mut ben = link(ctx, BEN).await?;
    expect_absent(
        &group.fetch(ctx, &mut ben, &removal).await?,
        if is_content { &text } else { &rename },
        "it to a removed member",
    )
}

async fn invitee(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    let invitation = group.create(ctx);
    group.send(ctx, &invitation).await?;
    group.send(ctx, &[ask()]).await?;
    group
        .ada
        .expect_none(ctx, "a packet before accepting", |sent| {
            sent.opened.signed.body_type == kind::GROUP
        })
        .await?;
    group.accept().await?;
    group.ada.receive(kind::GROUP).await.map(drop)
}

async fn older_program(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    let ben = Contact::with_features(ctx, BEN, &[], LinkOptions::default(), 1).await?;
    group.user.control.expect_refusal("group.create", json!({"identity": ben.identity()})).await?;
    group.user.control.execute_for("group.create", &group.ada.person).await?;
    group.ada.receive(kind::GROUP).await.map(drop)
}

async fn served(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = group.say(ctx).await?;
    group.user.restart(ctx).await?;
    let mut ben = link(ctx, BEN).await?;
    group.fetch(ctx, &mut ben, &text).await.map(drop)
}

async fn confirmed(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = write(&mut group).await?;
    settle(&mut group.ada.link).await?;
    for count in [0, 1] {
        let shown = group.shown(&text).await?.unwrap_or_default();
        check(shown["confirmed"] == count, || {
            format!("expected {count} confirmations, got {shown}")
        })?;
        group.send(ctx, &[text.status_up_to(1)]).await?;
    }
    Ok(())
}

async fn erased(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = group.say(ctx).await?;
    group
        .user
        .control
        .execute("delete", json!({"message_id": hex(&text.signed.message_id())}))
        .await?;
    group.send(ctx, &[text.item()]).await?;
    group.expect_shown(&text, false).await?;
    let (marker, mut ben) = (group.say(ctx).await?, link(ctx, BEN).await?);
    expect_absent(&group.fetch(ctx, &mut ben, &marker).await?, &text, "an erased text")
}

async fn status_ahead(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let first = write(&mut group).await?;
    group.send(ctx, &[first.status_up_to(2)]).await?;
    check(write(&mut group).await?.signed.chain_id != first.signed.chain_id, || {
        "the chain is continued".to_owned()
    })
}

async fn timed_again(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = group.content(ctx, ADA, kind::TIMED, &timed(3600, kind::TEXT, b"hello"));
    group.send(ctx, &[text.item()]).await?;
    let (marker, mut ben) = (group.say(ctx).await?, link(ctx, BEN).await?);
    ben.send(ctx, kind::GROUP, &packet(&group.id, &[text.status_up_to(2)])).await?;
    expect_absent(
        &group.fetch(ctx, &mut ben, &marker).await?,
        &text,
        "a timed text that was confirmed",
    )
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.newcomer", "GRP-07",
        "A new member asks for everything. They get no text from before their admission.",
        newcomer).shim(),
    script!("group.crossing-earlier", "GRP-07",
        "A text and an admission cross, and the text is dated earlier. The newcomer lacks it.",
        crossing, true).shim(),
    script!("group.crossing-later", "GRP-13",
        "A text and an admission cross, and the text is dated later. The newcomer gets it.",
        crossing, false).shim(),
    script!("group.admission-date", "GRP-29",
        "A text from an hour ahead, and a request to an open link. The admission is no older.",
        admission_date).shim(),
    script!("group.unknown-operation", "GRP-30",
        "An admin signs an unknown operation. The user can still write.",
        unknown_operation).shim(),
    script!("group.removed-content", "GRP-07",
        "A removed member asks for everything. They get their removal, and no text.",
        removed, true).shim(),
    script!("group.removed-control", "GRP-08",
        "A removed member asks for everything. They get their removal, and no later change.",
        removed, false).shim(),
    script!("group.invitee-silent", "GRP-11",
        "An invitation and an ask. The target sends no packet until its user accepts.",
        invitee).shim(),
    script!("group.older-program", "GRP-12",
        "The user invites contacts with and without feature bit 1. The second is refused.",
        older_program).shim(),
    script!("group.served", "GRP-13",
        "A text of Ada's, SIGKILL, and an ask of Ben's. He gets the text.",
        served).shim(),
    script!("group.confirmed", "GRP-14",
        "Ada acknowledges the user's text, and then lists it. Only that counts as confirmed.",
        confirmed).shim(),
    script!("group.erased", "GRP-15",
        "The user deletes a text, which arrives again. It is neither shown nor passed on.",
        erased).shim(),
    script!("group.status-ahead", "GRP-17",
        "A status lists a number that the user has not used. The next text starts a new chain.",
        status_ahead).shim(),
    script!("group.timed-again", "GRP-18",
        "Ben confirms a timed text and a plain one, and asks for both. He gets only the plain one.",
        timed_again).shim(),
];
