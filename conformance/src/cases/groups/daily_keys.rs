//! Daily keys (`spec/group-keys.md`).

use serde_json::json;

use super::{ADA, EVE, Group, link, member_card_with, person, receive_until};
use crate::cases::relaying::RELAY_TIMEOUT;
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::received::ReceivedMessage;
use crate::stack::body::kind;
use crate::stack::bytes::{bytes16, join};
use crate::stack::card::{Card, SealingEntry};
use crate::stack::group::{DAILY_KEY, Event, Item, ask, packet, read_items};
use crate::stack::seal::PUBLIC_LEN;
use crate::stack::v1::Msg;
use crate::stage::{settle, text_changed};
use crate::verdict::{CaseResult, Verdict, check};

/// The `ext` item of a member card whose owner has daily keys.
const HAS_DAILY_KEYS: u16 = 9;
const TIMER: u8 = 2;
/// The offset of `key` in the item. The flags precede it.
const KEY_AT: usize = 17;
const WANTED: u8 = 1;
const MINUTE_MS: u64 = 60_000;
const DAY_MS: u64 = 24 * 60 * MINUTE_MS;

fn key_item(flags: u8, key: &[u8]) -> Item {
    (DAILY_KEY, join(&[&[0; KEY_AT - 1], &[flags], key]))
}

impl Group {
    /// Sends a member card that announces daily keys, and checks that the target takes part.
    async fn announce_keys(&mut self, ctx: &mut Ctx) -> CaseResult {
        let card = member_card_with(ctx, ADA, 1, [0; 32], &[], &daily_keys_ext());
        self.send(ctx, &[card, ask()]).await?;
        let is_full = |item: &Item| item.0 == ask().0 && item.1.first() != Some(&1);
        let items = receive_until(&mut self.ada, is_full).await?;
        if items.iter().any(|item| item.0 == DAILY_KEY) {
            return Ok(());
        }
        Err(Verdict::Unsupported("the target has no daily keys".to_owned()))
    }

    /// Sends a text of Ada's that is sealed to this key, and checks whether it is shown.
    async fn say_sealed_to(&mut self, ctx: &mut Ctx, key: &[u8], is_shown: bool) -> CaseResult {
        let (text, now) = (self.text(ctx, ADA), ctx.now());
        let entry = SealingEntry {
            device_id: self.ada.card.device_id,
            not_before: now - DAY_MS,
            not_after: now + DAY_MS,
            public: key.to_vec(),
        };
        let to = Card { sealing: vec![entry], ..self.ada.card.clone() };
        let body = packet(&self.id, &[text.item()]);
        let sealed =
            text_changed(ctx, &person(ADA), &to, |draft| draft.set_unchained(kind::GROUP, body))?;
        self.ada.link.send(&sealed.parcel.frame(0)).await;
        settle(&mut self.ada.link).await?;
        self.expect_shown(&text, is_shown).await
    }
}

fn daily_keys_ext() -> Vec<u8> {
    join(&[&HAS_DAILY_KEYS.to_be_bytes(), &bytes16(&[])])
}

async fn wrong_length(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.announce_keys(ctx).await?;
    let text = group.text(ctx, ADA);
    for length in [9, 8] {
        group.send(ctx, &[text.item(), key_item(0, &vec![1; length])]).await?;
        group.expect_shown(&text, length == 8).await?;
    }
    Ok(())
}

async fn erased(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.announce_keys(ctx).await?;
    group.send(ctx, &[key_item(WANTED, &[1; 8])]).await?;
    let is_whole = |item: &Item| item.0 == DAILY_KEY && item.1.len() == KEY_AT + PUBLIC_LEN;
    let items = receive_until(&mut group.ada, is_whole).await?;
    let key = &items.iter().find(|item| is_whole(item)).expect("it ended the wait").1[KEY_AT..];
    group.say_sealed_to(ctx, key, true).await?;
    for ms in [3 * DAY_MS, 5 * MINUTE_MS, 5 * MINUTE_MS] {
        group.user.control.advance(ctx, ms).await?;
    }
    group.ada = link(ctx, ADA).await?;
    group.say_sealed_to(ctx, key, false).await
}

async fn awaits_key(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "theirs").await?;
    let mut group = Group::joined_with(ctx, &json!({"relays": [relay.setting()]})).await?;
    group.announce_keys(ctx).await?;
    group.add(ctx, EVE).await?;
    let card = member_card_with(ctx, EVE, 1, [0; 32], &[relay.entry()], &daily_keys_ext());
    group.send(ctx, &[card]).await?;
    group.set(ctx, TIMER, &3600_u32.to_be_bytes()).await?;
    let arguments = json!({"group": hex(&group.id), "text": "hello"});
    group.user.control.execute("group.send", arguments).await?;
    let is_text =
        |item: &Item| Event::of(item).is_some_and(|event| event.signed.body_type == kind::TIMED);
    let asks = |item: &Item| {
        item.0 == DAILY_KEY && item.1.get(KEY_AT - 1).is_some_and(|flags| flags & WANTED != 0)
    };
    let (key, identity) = (person(EVE).sealing_key(), person(EVE).identity());
    let read = |call: &Call| {
        let Call::Deposit { request, .. } = call else { return None };
        let (stamp, envelope) = (request.stamp.clone(), request.envelope.clone());
        let message = ReceivedMessage::read(&Msg { ttl: 0, stamp, envelope }, &key, &identity)?;
        let items = read_items(&message.opened.signed.body).ok()?;
        items.iter().any(|item| is_text(item) || asks(item)).then(|| items.iter().any(is_text))
    };
    let (_, has_text) = relay.first("nobody asks for her key", RELAY_TIMEOUT, read).await?;
    check(!has_text, || "the text is sealed to the key of her card".to_owned())
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.daily-key-length", "GKY-04",
        "A text comes with a daily key's id of 9 bytes, and then of 8. Only the second counts.",
        wrong_length).shim(),
    script!("group.daily-key-erased", "GKY-02",
        "Ada seals a text to the target's daily key, and another three days later. Only the first \
         is shown.",
        erased).shim(),
    script!("relays.timed-awaits-key", "GKY-08",
        "The user writes a timed text to a member whose daily key is unknown. Her relay gets a \
         question instead.",
        awaits_key).shim(),
];
