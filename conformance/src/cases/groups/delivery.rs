//! Routes, statuses and the duties to send (`spec/group-delivery.md`).

use super::events::heads_of;
use super::invitations::is_card_of;
use super::serving::write;
use super::{
    ADA, ADMIT, BEN, CYR, Contact, EVE, Group, JOIN, SET, link, link_eve, member_card,
    member_card_with, member_mailbox_seed, person, receive_until,
};
use crate::cases::relaying::RELAY_TIMEOUT;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::received::{ReceivedMessage, next};
use crate::stack::StackResult;
use crate::stack::body::kind;
use crate::stack::bytes::Reader;
use crate::stack::crypto::{keyed, label, public};
use crate::stack::group::{Event, Item, STATUS, ask, is_listed, packet, read_items};
use crate::stack::proofs::stamp;
use crate::stack::v1::Msg;
use crate::stage::settle;
use crate::verdict::{CaseResult, Verdict, check};

const RECEIPT: u8 = 1;
const FULL: u8 = 2;
const ASK: u8 = 3;
/// A little more than the wait for the first retry.
const FIRST_RETRY_MS: u64 = 61 * 60_000;

/// The kind of a status, and the cards that it lists.
pub(super) struct Status {
    kind: u8,
    cards: Vec<([u8; 8], u64)>,
}

impl Status {
    pub(super) fn of((code, bytes): &Item) -> Option<Self> {
        Self::read(bytes).ok().filter(|_| *code == STATUS)
    }

    pub(super) fn seq_of(&self, who: usize) -> Option<u64> {
        let identity = person(who).identity();
        self.cards.iter().find(|(start, _)| identity.starts_with(start)).map(|(_, seq)| *seq)
    }

    fn read(bytes: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        let kind = reader.u8()?;
        // The entries for control events and for content both have 16 bytes.
        for _ in 0..2 {
            let count = usize::from(reader.u16()?);
            reader.take(16 * count)?;
        }
        let cards = (0..reader.u16()?).map(|_| Ok((reader.array()?, reader.u64()?)));
        Ok(Self { kind, cards: cards.collect::<StackResult<_>>()? })
    }
}

fn is_kind(item: &Item, kinds: &[u8]) -> bool {
    Status::of(item).is_some_and(|status| kinds.contains(&status.kind))
}

/// Returns a full status that the target has made after all that Ada has sent so far.
pub(super) async fn full_status(ctx: &mut Ctx, group: &mut Group) -> Result<Item, Verdict> {
    let marker = group.control(ctx, ADA, SET, &[0]);
    group.send(ctx, &[marker.item(), ask()]).await?;
    let is_answer = |item: &Item| is_kind(item, &[FULL, ASK]) && is_listed(item, &marker);
    let items = receive_until(&mut group.ada, is_answer).await?;
    Ok(items.into_iter().find(is_answer).expect("it ended the wait"))
}

/// Answers the target's ask with an empty status and reads the result, so that it stops asking.
async fn synchronise(ctx: &mut Ctx, id: [u8; 32], reader: &mut Contact) -> CaseResult {
    receive_until(reader, |item| is_kind(item, &[ASK])).await?;
    reader.send(ctx, kind::GROUP, &packet(&id, &[(STATUS, vec![FULL, 0, 0, 0, 0, 0, 0])])).await?;
    receive_until(reader, |item| Event::of(item).is_some_and(|event| event.hash() == id)).await?;
    settle(&mut reader.link).await
}

async fn expect_event(reader: &mut Contact, event: &Event) -> CaseResult {
    receive_until(reader, |item| *item == event.item()).await.map(drop)
}

async fn on_link(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.add(ctx, EVE).await?;
    let (eve, mut link) = (person(EVE), link_eve(ctx).await?);
    let is_packet = |found: &ReceivedMessage| found.opened.signed.body_type == kind::GROUP;
    let found = next(&mut link, &eve, &eve.sealing_key(), "she gets no packet", is_packet).await?;
    check(found.envelope.mailbox == public(&eve.intro_seed), || {
        "the packet is not for her intro mailbox".to_owned()
    })
}

/// Makes the user write to a group with Eve, whom only this relay reaches.
async fn write_to_eve(ctx: &mut Ctx, relay: &MockRelay) -> Result<(Group, Event), Verdict> {
    let mut group = Group::joined(ctx).await?;
    group.add(ctx, EVE).await?;
    let text = write(&mut group).await?;
    group.send(ctx, &[member_card_with(ctx, EVE, 1, [0; 32], &[relay.entry()], &[])]).await?;
    Ok((group, text))
}

/// Opens a deposit for Eve if it has this event.
fn deposit_with(call: &Call, event: &Event) -> Option<ReceivedMessage> {
    let Call::Deposit { request, .. } = call else { return None };
    let (eve, stamp, envelope) = (person(EVE), request.stamp.clone(), request.envelope.clone());
    ReceivedMessage::read(&Msg { ttl: 0, stamp, envelope }, &eve.sealing_key(), &eve.identity())
        .filter(|found| {
            read_items(&found.opened.signed.body).is_ok_and(|all| all.contains(&event.item()))
        })
}

async fn deposited(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "hers").await?;
    let (_group, text) = write_to_eve(ctx, &relay).await?;
    let read = |call: &Call| deposit_with(call, &text);
    let (_, found) = relay.first("the text is not deposited", RELAY_TIMEOUT, read).await?;
    let deposit_key = keyed(&person(EVE).read_key, &[&label("member-deposit")]);
    check(found.envelope.mailbox == public(&member_mailbox_seed(EVE)), || {
        "the packet is not for her member mailbox".to_owned()
    })?;
    check(found.msg.stamp == stamp(&deposit_key, &found.parcel().id), || {
        "the packet lacks the stamp of her member mailbox".to_owned()
    })
}

async fn retried(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "hers").await?;
    let (mut group, text) = write_to_eve(ctx, &relay).await?;
    let read = |call: &Call| deposit_with(call, &text).map(drop);
    relay.first("the text is not deposited", RELAY_TIMEOUT, read).await?;
    settle(&mut group.ada.link).await?;
    let before = relay.calls(read).len();
    group.user.control.advance(ctx, FIRST_RETRY_MS).await?;
    let after = relay.wait(before + 1, RELAY_TIMEOUT, read).await.len();
    check(after > before, || "the unconfirmed text is not sent again".to_owned())
}

async fn long_answer(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    for _ in 0..2 {
        group.set(ctx, 0, &[]).await?;
    }
    let texts = [0, 1, 2].map(|_| group.content(ctx, ADA, kind::TEXT, &vec![b'x'; 40_000]));
    for text in &texts {
        group.send(ctx, &[text.item()]).await?;
    }
    let mut ben = link(ctx, BEN).await?;
    let items = group.fetch(ctx, &mut ben, &texts[2]).await?;
    let events = Vec::from_iter(items.iter().filter_map(Event::of));
    let first = |hash: &[u8; 32]| events.iter().position(|event| event.hash() == *hash);
    // An event may also have come before the ask, and the user's own then need not come again.
    let last = |hash: &[u8; 32]| events.iter().rposition(|event| event.hash() == *hash);
    let is_after_past = |event: &Event| {
        heads_of(event)
            .iter()
            .all(|head| first(head).is_some() && first(head) < last(&event.hash()))
    };
    let mut adas = events.iter().filter(|event| event.signed.sender == person(ADA).identity());
    check(adas.all(is_after_past), || "an event comes before its past".to_owned())?;
    let places = texts.map(|text| last(&text.hash()));
    check(places[0].is_some() && places.is_sorted(), || format!("the texts come at {places:?}"))
}

async fn full_lists(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.change(ctx, ADA, ADMIT, CYR).await?;
    let (join, text) = (group.control(ctx, CYR, JOIN, &[]), group.text(ctx, BEN));
    let known = core::mem::replace(&mut group.heads, vec![[9; 32]]);
    let early = group.text(ctx, CYR);
    group.heads = known;
    let card = member_card(ctx, BEN, 7, [0; 32]);
    group.send(ctx, &[join.item(), text.item(), early.item(), card]).await?;
    // These keep the join from being one of the newest events.
    for _ in 0..4 {
        group.set(ctx, 0, &[]).await?;
    }
    let status = full_status(ctx, &mut group).await?;
    let has_card = Status::of(&status).and_then(|one| one.seq_of(BEN)) == Some(7);
    let listed = [&join, &text, &early].map(|event| is_listed(&status, event));
    check(has_card && listed == [true, true, false], || {
        format!("the card is listed: {has_card}; the join, the text and the early one: {listed:?}")
    })
}

async fn receipt_lists(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    synchronise(ctx, group.id, &mut group.ada).await?;
    let (other, own) = (group.text(ctx, BEN), group.text(ctx, ADA));
    group.send(ctx, &[other.item(), own.item(), member_card(ctx, ADA, 7, [0; 32])]).await?;
    let confirms = |item: &Item| {
        is_listed(item, &own) && Status::of(item).is_some_and(|one| one.seq_of(ADA) == Some(7))
    };
    let items = receive_until(&mut group.ada, confirms).await?;
    check(!items.iter().any(|item| is_kind(item, &[RECEIPT]) && is_listed(item, &other)), || {
        "a group receipt lists another author's text".to_owned()
    })
}

async fn author_sends(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (text, mut ben) = (write(&mut group).await?, link(ctx, BEN).await?);
    expect_event(&mut ben, &text).await
}

async fn card_for_newcomer(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let (user, mut cyr) = (group.ada.card.identity, link(ctx, CYR).await?);
    group.add(ctx, CYR).await?;
    receive_until(&mut cyr, |item| is_card_of(item, &user)).await.map(drop)
}

async fn again_for_new_card(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    group.send(ctx, &[member_card(ctx, ADA, 1, [0; 32])]).await?;
    synchronise(ctx, group.id, &mut group.ada).await?;
    let text = write(&mut group).await?;
    group.send(ctx, &[member_card(ctx, ADA, 2, [0; 32])]).await?;
    expect_event(&mut group.ada, &text).await
}

async fn confirms_to_author(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let mut ben = link(ctx, BEN).await?;
    synchronise(ctx, group.id, &mut ben).await?;
    let text = group.text(ctx, BEN);
    group.send(ctx, &[text.item()]).await?;
    receive_until(&mut ben, |item| is_listed(item, &text)).await.map(drop)
}

async fn confirms_control(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    synchronise(ctx, group.id, &mut group.ada).await?;
    let event = group.control(ctx, ADA, SET, &[0]);
    for _ in 0..2 {
        group.send(ctx, &[event.item()]).await?;
        receive_until(&mut group.ada, |item| is_listed(item, &event)).await?;
    }
    Ok(())
}

async fn answers_ask(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    synchronise(ctx, group.id, &mut group.ada).await?;
    full_status(ctx, &mut group).await.map(drop)
}

async fn asks_on_link(ctx: &mut Ctx) -> CaseResult {
    let _group = Group::joined(ctx).await?;
    receive_until(&mut link(ctx, BEN).await?, |item| is_kind(item, &[ASK])).await.map(drop)
}

async fn passes_on(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let mut ben = link(ctx, BEN).await?;
    synchronise(ctx, group.id, &mut ben).await?;
    let text = group.say(ctx).await?;
    expect_event(&mut ben, &text).await?;
    let admit = group.change(ctx, ADA, ADMIT, CYR).await?;
    expect_event(&mut ben, &admit).await?;
    let card = member_card(ctx, ADA, 1, [0; 32]);
    group.send(ctx, core::slice::from_ref(&card)).await?;
    receive_until(&mut ben, |item| *item == card).await.map(drop)
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.route-link", "GRP-92",
        "A member who is no contact links with her intro card. Her intro mailbox gets a packet.",
        on_link).shim(),
    script!("relays.packet-deposited", "GRP-93",
        "A member has only a relay. The user's text is deposited for her mailbox, with its stamp.",
        deposited).shim(),
    script!("relays.packet-retried", "GRP-97",
        "A relay takes the user's text, which is not confirmed. It comes again after an hour.",
        retried).shim(),
    script!("group.long-answer", "GRP-94",
        "An answer needs three packets. Each event comes after its past, and the texts in order.",
        long_answer).shim(),
    script!("group.status-lists", "GRP-95",
        "A full status lists a join, a text and a card, and not a text whose past is missing.",
        full_lists).shim(),
    script!("group.receipt-lists", "GRP-95",
        "Ada brings her text, her card and Ben's text. Her group receipt lists only her own.",
        receipt_lists).shim(),
    script!("group.author-sends", "GRP-96",
        "The user writes, and Ben links without sending a status. He gets the text.",
        author_sends).shim(),
    script!("group.card-for-newcomer", "GRP-98",
        "Ada brings the join of Cyr, who sends nothing. He gets the user's member card.",
        card_for_newcomer).shim(),
    script!("group.again-for-new-card", "GRP-99",
        "Ada sends a new card without confirming the user's text. She gets the text again.",
        again_for_new_card).shim(),
    script!("group.confirms-to-author", "GRP-100",
        "Ada brings a text of Ben's. He gets a status that lists it.",
        confirms_to_author).shim(),
    script!("group.confirms-control", "GRP-100",
        "Ada sends a control event of hers twice. Each time, she gets a status that lists it.",
        confirms_control).shim(),
    script!("group.answers-ask", "GRP-101",
        "Ada asks after the first exchange of statuses. She gets a full status.",
        answers_ask).shim(),
    script!("group.asks-on-link", "GRP-102",
        "A member links and sends nothing. He gets an ask.",
        asks_on_link).shim(),
    script!("group.passes-on", "GRP-103",
        "Ben has sent his status. He gets the text, the admit and the card that Ada then sends.",
        passes_on).shim(),
];
