//! Descriptions, pins, history, purging and closing (`spec/group-settings.md`).

use serde_json::{Value, json};

use super::serving::write;
use super::{ADA, BEN, Group, PROMOTE, REMOVE, SET, person, receive_until};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::body::{deletion, kind, reaction};
use crate::stack::bytes::join;
use crate::stack::group::{Event, Item};
use crate::verdict::{CaseResult, Verdict, check};

const DESCRIPTION: u8 = 5;
const PIN: u8 = 6;
const HISTORY: u8 = 7;
const PURGE: u8 = 8;
const CLOSED: u8 = 9;
const SUCCESSOR: u8 = 10;

const EMOJI: &str = "👍";

impl Group {
    async fn pin(&mut self, ctx: &mut Ctx, event: &Event, is_pinned: bool) -> CaseResult {
        self.set(ctx, PIN, &join(&[&[is_pinned.into()], &event.signed.message_id()])).await
    }

    pub(super) async fn expect_setting(&mut self, name: &str, expected: Value) -> CaseResult {
        let shown = self.user.control.execute("group", json!({"group": hex(&self.id)})).await?;
        check(shown[name] == expected, || format!("expected {name} {expected}, got {shown}"))
    }

    async fn expect_pins(&mut self, events: &[&Event]) -> CaseResult {
        let ids = events.iter().map(|event| hex(&event.signed.message_id()));
        self.expect_setting("pins", ids.collect()).await
    }
}

fn reacting_to(event: &Event) -> Value {
    json!({"message_id": hex(&event.signed.message_id()), "emoji": EMOJI})
}

async fn malformed(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (pinned, bens) = (group.say(ctx).await?, group.text(ctx, BEN));
    group.send(ctx, &[bens.item()]).await?;
    group.change(ctx, ADA, REMOVE, BEN).await?;
    group.set(ctx, DESCRIPTION, b"\0kept").await?;
    group.pin(ctx, &pinned, true).await?;
    let id = pinned.signed.message_id();
    for (field, value) in [
        (DESCRIPTION, Vec::new()),
        (DESCRIPTION, b"\x08ninth".to_vec()),
        (DESCRIPTION, b"\0\xff".to_vec()),
        (PIN, join(&[&[2], &id])),
        (PIN, join(&[&[0], &id, &[0]])),
        (HISTORY, vec![2]),
        (PURGE, join(&[&person(BEN).identity(), &[0]])),
        (CLOSED, vec![1]),
        (SUCCESSOR, vec![7; 31]),
    ] {
        group.set(ctx, field, &value).await?;
        // A target that has refused the event lacks the past of this text.
        let text = group.say(ctx).await?;
        group.expect_shown(&text, true).await?;
    }
    group.expect_shown(&bens, true).await?;
    check(!write(&mut group).await?.is_history(), || "history is on".to_owned())?;
    group.expect_setting("description", json!("kept")).await?;
    group.expect_pins(&[&pinned]).await
}

async fn description(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let before = group.heads.clone();
    for (part, shown) in [
        (&b"\x80We "[..], ""),
        (b"\x81walk ", ""),
        (b"\x02far", "We walk far"),
        (b"\x80Part 1 ", "We walk far"),
        (b"\x02is missing", "We walk far"),
    ] {
        group.set(ctx, DESCRIPTION, part).await?;
        group.expect_setting("description", json!(shown)).await?;
    }
    group.heads = before;
    group.set(ctx, DESCRIPTION, b"\0A shorter path").await?;
    group.expect_setting("description", json!("We walk far")).await
}

async fn pins(ctx: &mut Ctx) -> CaseResult {
    let (mut group, mut texts) = (Group::joined(ctx).await?, Vec::new());
    for _ in 0..4 {
        let text = group.say(ctx).await?;
        group.pin(ctx, &text, true).await?;
        texts.push(text);
    }
    group.expect_pins(&[&texts[3], &texts[2], &texts[1]]).await?;
    group.pin(ctx, &texts[2], true).await?;
    group.expect_pins(&[&texts[2], &texts[3], &texts[1]]).await?;
    group.pin(ctx, &texts[3], false).await?;
    group.expect_pins(&[&texts[2], &texts[1]]).await
}

async fn pin_without_message(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (first, second) = (group.say(ctx).await?, group.text(ctx, BEN));
    group.pin(ctx, &first, true).await?;
    group.pin(ctx, &second, true).await?;
    group.expect_pins(&[&first]).await?;
    group.send(ctx, &[second.item()]).await?;
    group.expect_pins(&[&second, &first]).await?;
    delete(ctx, &mut group, &first).await?;
    group.expect_pins(&[&second]).await?;
    let own = json!({"message_id": hex(&second.signed.message_id())});
    group.user.control.execute("delete", own).await?;
    group.expect_pins(&[]).await
}

/// Ada deletes a text of hers for everyone, which the target must follow.
pub(super) async fn delete(ctx: &mut Ctx, group: &mut Group, text: &Event) -> CaseResult {
    let body = deletion(text.signed.nonce, text.signed.chain_id, text.signed.counter);
    let event = group.content(ctx, ADA, kind::DELETION, &body);
    group.send(ctx, &[event.item()]).await?;
    let shown = group.shown(text).await?;
    check(shown.is_none_or(|shown| shown["deleted"] == true), || {
        "the deletion is not applied".to_owned()
    })
}

/// Makes the user react to a new text, and returns the reaction as Ada receives it.
async fn react(ctx: &mut Ctx, group: &mut Group) -> Result<Event, Verdict> {
    let text = group.say(ctx).await?;
    group.user.control.execute("react", reacting_to(&text)).await?;
    let id = text.signed.message_id();
    let read = |item: &Item| {
        let event = Event::of(item).filter(|event| event.signed.body_type == kind::REACTION)?;
        event.signed.body.windows(id.len()).any(|bytes| bytes == id).then_some(event)
    };
    let items = receive_until(&mut group.ada, |item| read(item).is_some()).await?;
    Ok(items.iter().find_map(read).expect("it ended the wait"))
}

async fn history_mark(ctx: &mut Ctx, is_reaction: bool) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    for when in ["before history was turned on", "after history was turned off"] {
        let event =
            if is_reaction { react(ctx, &mut group).await? } else { write(&mut group).await? };
        check(!event.is_history(), || format!("content is marked {when}"))?;
        group.set(ctx, HISTORY, &[1]).await?;
        group.set(ctx, HISTORY, &[0]).await?;
    }
    Ok(())
}

async fn purge(ctx: &mut Ctx, is_removed: bool) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (adas, bens) = (group.say(ctx).await?, group.text(ctx, BEN));
    let body = reaction(adas.signed.message_id(), 1, EMOJI.as_bytes());
    let thumb = group.content(ctx, BEN, kind::REACTION, &body);
    group.send(ctx, &[bens.item(), thumb.item()]).await?;
    if is_removed {
        group.change(ctx, ADA, REMOVE, BEN).await?;
    }
    for is_kept in [true, !is_removed] {
        group.expect_shown(&bens, is_kept).await?;
        let shown = group.shown(&adas).await?.unwrap_or_default();
        check(shown["text"] == "hello" && (shown["their_reaction"] == EMOJI) == is_kept, || {
            format!("Ada's text is shown as {shown}")
        })?;
        group.set(ctx, PURGE, &person(BEN).identity()).await?;
    }
    Ok(())
}

async fn purge_late(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let late = group.text(ctx, BEN);
    group.change(ctx, ADA, REMOVE, BEN).await?;
    group.set(ctx, PURGE, &person(BEN).identity()).await?;
    group.send(ctx, &[late.item()]).await?;
    group.expect_shown(&late, false).await?;
    group.expect_confirmed(ctx, &late, true).await?;
    group.add(ctx, BEN).await?;
    let new = group.text(ctx, BEN);
    group.send(ctx, &[new.item()]).await?;
    group.expect_shown(&new, true).await
}

async fn purge_user(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (text, user) = (write(&mut group).await?, group.ada.card.identity);
    let removal = group.control(ctx, ADA, REMOVE, &user);
    let purge = group.control(ctx, ADA, SET, &join(&[&[PURGE], &user]));
    group.send(ctx, &[removal.item(), purge.item()]).await?;
    group.expect_shown(&text, true).await
}

async fn admin_closes(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.change(ctx, ADA, PROMOTE, BEN).await?;
    let closing = group.control(ctx, BEN, SET, &[CLOSED]);
    group.send(ctx, &[closing.item()]).await?;
    let text = group.say(ctx).await?;
    group.expect_shown(&text, true).await?;
    write(&mut group).await.map(drop)
}

async fn closed_signing(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = write(&mut group).await?;
    group.set(ctx, CLOSED, &[]).await?;
    let user = &mut group.user.control;
    user.expect_refusal("group.send", json!({"group": hex(&group.id), "text": "hello"})).await?;
    user.expect_refusal("react", reacting_to(&text)).await
}

async fn closed_content(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let earlier = group.text(ctx, ADA);
    group.set(ctx, CLOSED, &[]).await?;
    let later = group.text(ctx, BEN);
    group.send(ctx, &[later.item(), earlier.item()]).await?;
    group.expect_shown(&earlier, true).await?;
    group.expect_shown(&later, false).await?;
    delete(ctx, &mut group, &earlier).await
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.malformed-fields", "GRP-44",
        "Ada sets the fields 5 to 10 to malformed values. The events are accepted and change \
         nothing.",
        malformed).shim(),
    script!("group.description", "GRP-45",
        "A description in three parts, one with a gap, and one on a shorter path. The first stays.",
        description).shim(),
    script!("group.pins", "GRP-45",
        "Ada pins four texts, pins one again and unpins one. At most three are shown, latest \
         first.",
        pins).shim(),
    script!("group.admin-closes", "GRP-45",
        "An admin sets the field that closes the group. Everybody can still write.",
        admin_closes).shim(),
    script!("group.pin-without-message", "GRP-52",
        "Pinned texts arrive late and are deleted. A pin is shown only while its text is there.",
        pin_without_message).shim(),
    script!("group.history-text", "GRP-46",
        "The user writes before history is on, and after it is off again. Neither text is marked.",
        history_mark, false).shim(),
    script!("group.history-reaction", "GRP-46",
        "The user reacts before history is on, and after it is off again. Neither is marked.",
        history_mark, true).shim(),
    script!("group.purge", "GRP-47",
        "Ben is removed and purged. His text and his reaction are erased.",
        purge, true).shim(),
    script!("group.purge-member", "GRP-47",
        "Ben is purged without being removed. His text and his reaction stay.",
        purge, false).shim(),
    script!("group.purge-late", "GRP-47",
        "A text arrives after its author's purge. It is confirmed, but not shown. His text after \
         a new admission is shown.",
        purge_late).shim(),
    script!("group.purge-user", "GRP-47",
        "The user is removed and purged. Their own text stays.",
        purge_user).shim(),
    script!("group.closed-signing", "GRP-49",
        "The owner closes the group. The user can neither write nor react.",
        closed_signing).shim(),
    script!("group.closed-content", "GRP-49",
        "A text that follows the closing is not shown. An earlier one is, and can be deleted.",
        closed_content).shim(),
];
