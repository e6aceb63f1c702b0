//! Limits that no history in the vectors reaches, each at its value and beyond it.

use serde_json::json;

use super::joining::{request, token};
use super::{
    ADA, ADMIT, BEN, CREATE, CYR, EVE, FAY, Group, JOIN, PROMOTE, REMOVE, SET, link, member_card,
    member_card_with, member_mailbox_seed, person,
};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::body::kind;
use crate::stack::bytes::{bytes8, bytes16, join};
use crate::stack::card::WINDOW_MAX_MS;
use crate::stack::crypto::{public, sign};
use crate::stack::envelope::HOUR_MS;
use crate::stack::group::formats::Status;
use crate::stack::group::{CARD, Event, Item, STATUS, is_listed};
use crate::stack::relay::{Authority, RelayEntry};
use crate::target::listener;
use crate::verdict::{CaseResult, Verdict, check};

const DAY_MS: u64 = 24 * HOUR_MS;

#[derive(Clone, Copy)]
enum CardField {
    Name,
    Window,
    Relays,
    Ext,
}

impl Group {
    async fn parsed_status(&mut self, ctx: &mut Ctx) -> Result<Status, Verdict> {
        let status = Status::read(&self.full_status(ctx).await?.1);
        status.map_err(|error| Verdict::Fail(format!("the target's status is invalid: {error}")))
    }

    /// Lets time pass, and links Ada again, because her link does not outlast it.
    async fn pass(&mut self, ctx: &mut Ctx, ms: u64) -> CaseResult {
        self.user.control.advance(ctx, ms).await?;
        self.ada = link(ctx, ADA).await?;
        Ok(())
    }

    /// Checks whether the target stores a control event that no other follows.
    async fn expect_stored(&mut self, ctx: &mut Ctx, event: &Event, is_so: bool) -> CaseResult {
        let heads = core::mem::replace(&mut self.heads, vec![self.id]);
        let found = is_listed(&self.full_status(ctx).await?, event);
        self.heads = heads;
        check(found == is_so, || format!("the event is stored: {found}"))
    }
}

async fn first_name(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    for length in [0, 65, 64] {
        (group.id, group.heads) = ([0; 32], Vec::new());
        let (create, user) =
            (group.control(ctx, ADA, CREATE, &vec![b'a'; length]), group.ada.card.identity);
        group.id = create.hash();
        let admit = group.control(ctx, ADA, ADMIT, &user);
        group.send(ctx, &[create.item(), admit.item()]).await?;
        group.expect_role(ADA, (length == 64).then_some("owner")).await?;
    }
    Ok(())
}

/// `before` is the number of lists before the long one.
async fn status_entries(ctx: &mut Ctx, before: usize) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    for count in [1025_u16, 1024] {
        let entry = |number: u16| join(&[&number.to_be_bytes(), &[9; 6], &[0, 0, 0, 1].repeat(2)]);
        let entries = Vec::from_iter((0..count).flat_map(entry));
        let (start, end) = (vec![0; 2 * before], vec![0; 2 * (2 - before)]);
        let status = join(&[&[2], &start, &count.to_be_bytes(), &entries, &end]);
        let text = group.text(ctx, ADA);
        group.send(ctx, &[(STATUS, status), text.item()]).await?;
        group.expect_shown(&text, count == 1024).await?;
    }
    Ok(())
}

/// Changes the signed bytes of a member card of Ada's.
fn resigned((_, mut signed): Item, change: impl FnOnce(&mut Vec<u8>)) -> Item {
    signed.truncate(signed.len() - 128);
    change(&mut signed);
    let ownership = sign(&member_mailbox_seed(ADA), "sign/member-mailbox", &[&signed]);
    let signature = sign(&person(ADA).identity_seed, "sign/member-card", &[&signed]);
    (CARD, join(&[&signed, &ownership, &signature]))
}

async fn card(ctx: &mut Ctx, field: CardField) -> CaseResult {
    const NAME_AT: usize = 73;
    let mut group = Group::joined(ctx).await?;
    // The target may dial the relays, so they are at a port that this case holds.
    let held = listener().and_then(|held| Ok((held.local_addr()?.port(), held)));
    let (port, _held) = held.map_err(|error| Verdict::Error(error.to_string()))?;
    let relay = |number| RelayEntry {
        authority: Authority::host("127.0.0.1", port),
        key: public(&[number; 32]),
    };
    let name_end = NAME_AT + 1 + person(ADA).name.len();
    for beyond in [0, 1_u8] {
        let (seq, more) = (1 + u64::from(beyond), usize::from(beyond));
        let plain = member_card(ctx, ADA, seq, [0; 32]);
        let item = match field {
            CardField::Name => resigned(plain, |signed| {
                signed.splice(NAME_AT..name_end, bytes8(&vec![b'a'; 64 + more]));
            }),
            CardField::Window => resigned(plain, |signed| {
                let start = ctx.now() - DAY_MS;
                let window = [start, start + WINDOW_MAX_MS + u64::from(beyond)];
                signed.splice(name_end + 8..name_end + 24, window.map(u64::to_be_bytes).concat());
            }),
            CardField::Relays => {
                let relays = Vec::from_iter((0..4 + beyond).map(relay));
                member_card_with(ctx, ADA, seq, [0; 32], &relays, &[])
            }
            CardField::Ext => {
                let ext = join(&[&[0x7f, 0], &bytes16(&vec![0; 1020 + more])]);
                member_card_with(ctx, ADA, seq, [0; 32], &[], &ext)
            }
        };
        group.send(ctx, &[item]).await?;
        let (cards, ada) = (group.parsed_status(ctx).await?.cards, person(ADA).identity());
        let listed = cards.iter().find(|(of, _)| ada.starts_with(of)).map(|(_, seq)| *seq);
        check(listed == Some(1), || format!("after card {seq}, the target lists {listed:?}"))?;
    }
    Ok(())
}

async fn groups(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::start(ctx).await?;
    for number in 1..=65 {
        let invitation = group.create(ctx);
        group.send(ctx, &invitation).await?;
        if number <= 64 {
            group.accept().await?;
            group.ada.receive(kind::GROUP).await?;
        }
    }
    group.user.control.expect_refusal("group.accept", json!({"group": hex(&group.id)})).await
}

async fn chains(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    for chain in 1..=17 {
        let mut signed = group.sign(ctx, BEN, 1, kind::TEXT, &[0; 33]).signed;
        signed.chain_id = [chain; 8];
        let text = Event::sign(&person(BEN).identity_seed, signed);
        group.send(ctx, &[text.item()]).await?;
        if chain >= 16 {
            group.expect_shown(&text, true).await?;
            let count = group.parsed_status(ctx).await?.content.len();
            check(count == 16, || format!("the target lists {count} of {chain} chains"))?;
        }
    }
    Ok(())
}

async fn daily_bytes(ctx: &mut Ctx) -> CaseResult {
    // With its header, its signature and the 1 KiB that each event costs, a text counts as 32 KiB.
    const TEXT_BYTES: usize = 32 * 1024 - 1024 - 245;
    let mut group = Group::joined(ctx).await?;
    let body = vec![b'a'; TEXT_BYTES];
    let texts = Vec::from_iter((0..512).map(|_| group.content(ctx, BEN, kind::TEXT, &body)));
    group.send_in_packets(ctx, texts.iter().map(Event::item).collect()).await?;
    group.expect_shown(&texts[511], true).await?;
    let (beyond, other) = (group.content(ctx, BEN, kind::TEXT, &body), group.text(ctx, ADA));
    group.send(ctx, &[beyond.item(), other.item()]).await?;
    group.expect_shown(&other, true).await?;
    group.expect_shown(&beyond, false).await
}

async fn joins(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    for number in 2..=5 {
        let join = group.control(ctx, BEN, JOIN, &[]);
        group.send(ctx, &[join.item()]).await?;
        group.expect_stored(ctx, &join, number <= 4).await?;
    }
    Ok(())
}

async fn void_events(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let promotion = group.change(ctx, ADA, PROMOTE, BEN).await?;
    group.change(ctx, ADA, REMOVE, BEN).await?;
    group.heads = vec![promotion.hash()];
    // Ben's join is his first event.
    let events = Vec::from_iter((2..=1024).map(|_| group.control(ctx, BEN, SET, &[0])));
    group.send_in_packets(ctx, events.iter().map(Event::item).collect()).await?;
    group.expect_stored(ctx, &events[events.len() - 1], true).await?;
    let beyond = group.control(ctx, BEN, SET, &[0]);
    group.send(ctx, &[beyond.item()]).await?;
    group.expect_stored(ctx, &beyond, false).await
}

async fn control_events(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let promotion = group.change(ctx, ADA, PROMOTE, BEN).await?;
    // The create, two admits, two joins and the promotion.
    let mut count = 6;
    for (author, limit, who) in [(BEN, 8192 - 1024, CYR), (ADA, 8192, EVE)] {
        let mut on_promotion = |author, op, arguments: &[u8]| {
            group.heads = vec![promotion.hash()];
            group.control(ctx, author, op, arguments).item()
        };
        let mut events = Vec::from_iter((count + 1..limit).map(|_| on_promotion(ADA, SET, &[0])));
        events.extend([who, FAY].map(|one| on_promotion(author, ADMIT, &person(one).identity())));
        group.send_in_packets(ctx, events).await?;
        group.expect_role(who, Some("invited")).await?;
        group.expect_role(FAY, None).await?;
        count = limit;
    }
    Ok(())
}

async fn link_life(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let user = group.ada.card.identity;
    let promotion = group.control(ctx, ADA, PROMOTE, &user);
    group.send(ctx, &[promotion.item()]).await?;
    let secret = token(&mut group, true).await?;
    // A link's expiry counts whole hours.
    for (wait, who, role) in
        [(7 * DAY_MS - 2 * HOUR_MS, CYR, Some("invited")), (4 * HOUR_MS, EVE, None)]
    {
        group.pass(ctx, wait).await?;
        let item = request(ctx, &group, who, &secret);
        group.send(ctx, &[item]).await?;
        group.expect_role(who, role).await?;
    }
    Ok(())
}

async fn serving_time(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let text = group.say(ctx).await?;
    for (wait, is_served) in [(30 * DAY_MS - HOUR_MS, true), (2 * HOUR_MS, false)] {
        group.pass(ctx, wait).await?;
        let (marker, mut ben) = (group.say(ctx).await?, link(ctx, BEN).await?);
        let found = group.fetch(ctx, &mut ben, &marker).await?.contains(&text.item());
        check(found == is_served, || format!("the text is served: {found}"))?;
    }
    Ok(())
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group-limit.first-name", "GRP-03",
        "Invitations to groups with names of 0, 65 and 64 bytes. Only the last is shown.",
        first_name).shim(),
    script!("group-limit.status-hashes", "GRP-02",
        "Texts with statuses of 1,025 and 1,024 hashes. Only the second is shown.",
        status_entries, 0).shim(),
    script!("group-limit.status-ranges", "GRP-02",
        "Texts with statuses of 1,025 and 1,024 ranges. Only the second is shown.",
        status_entries, 1).shim(),
    script!("group-limit.status-cards", "GRP-02",
        "Texts with statuses of 1,025 and 1,024 cards. Only the second is shown.",
        status_entries, 2).shim(),
    script!("group-limit.card-name", "GRP-01",
        "Member cards with names of 64 and 65 bytes. The first is kept.",
        card, CardField::Name).shim(),
    script!("group-limit.card-window", "GRP-01",
        "Member cards whose keys are valid for 28 days, and for 1 ms more. The first is kept.",
        card, CardField::Window).shim(),
    script!("group-limit.card-relays", "GRP-01",
        "Member cards with 4 and 5 relays. The first is kept.",
        card, CardField::Relays).shim(),
    script!("group-limit.card-ext", "GRP-01",
        "Member cards with an `ext` of 1,024 and 1,025 bytes. The first is kept.",
        card, CardField::Ext).shim(),
    script!("group-limit.groups", "GRP-19",
        "The user accepts 64 invitations, and cannot accept another.",
        groups).shim(),
    script!("group-limit.chains", "GRP-19",
        "Ben writes in 16 chains, and then in another. The target lists 16 both times.",
        chains).shim(),
    script!("group-limit.joins", "GRP-19",
        "Ben joins five times on one admission. Four joins are stored.",
        joins).shim(),
    script!("group-limit.daily-bytes", "GRP-19",
        "Ben writes texts that count as 16 MiB, and one more. That is not shown, but Ada's is.",
        daily_bytes).shim().slow(),
    script!("group-limit.void-events", "GRP-19",
        "A removed admin signs events on an earlier past. 1,024 of his are stored.",
        void_events).shim().slow(),
    script!("group-limit.control-events", "GRP-19",
        "An admin's admit is accepted as control event 7,168, and the owner's as event 8,192. \
         The next one of each is not.",
        control_events).shim().slow(),
    script!("group-limit.link-life", "GRP-26",
        "Requests to an open link, shortly before and after 7 days. Only the first is admitted.",
        link_life).shim(),
    script!("group-limit.serving-time", "GRP-13",
        "Ben asks for a text shortly before and after 30 days. He gets it only the first time.",
        serving_time).shim(),
];
