//! The limits on the space that groups take (`spec/groups.md`, section 6).

use serde_json::json;

use super::files::{download, offer};
use super::organising::delete;
use super::{ADA, CYR, EVE, Group, link_eve, member_card};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::stack::body::kind;
use crate::stack::frame::Frame;
use crate::stack::group::Event;
use crate::stage::settle;
use crate::verdict::{CaseResult, Verdict, check};

const MIB: usize = 1 << 20;
/// The random bytes in a text, which no store can compress.
const RANDOM_BYTES: usize = 20_000;

/// Starts a group on a target with a limit of 1 MiB, for each group or for all.
async fn limited(ctx: &mut Ctx, is_total: bool) -> Result<Group, Verdict> {
    let setting = if is_total { "all_groups_mib" } else { "group_mib" };
    Group::joined_with(ctx, &json!({setting: 1})).await
}

/// Goes on in a second group of Ada's.
async fn next_group(ctx: &mut Ctx, group: &mut Group) -> CaseResult {
    let invitation = group.create(ctx);
    group.counters.fill(0);
    group.send(ctx, &invitation).await?;
    group.accept().await
}

/// Sends long texts, and returns the first that is not shown.
async fn fill(ctx: &mut Ctx, group: &mut Group) -> Result<Event, Verdict> {
    for _ in 0..=MIB.div_ceil(RANDOM_BYTES) {
        let body = hex(&ctx.fresh.array::<RANDOM_BYTES>());
        let text = group.content(ctx, ADA, kind::TEXT, body.as_bytes());
        group.send(ctx, &[text.item()]).await?;
        if group.shown(&text).await?.is_none() {
            return Ok(text);
        }
    }
    Err(Verdict::Fail("a text is accepted although the limit is reached".to_owned()))
}

async fn messages(ctx: &mut Ctx, is_total: bool) -> CaseResult {
    let mut group = limited(ctx, is_total).await?;
    let first = group.say(ctx).await?;
    group.expect_shown(&first, true).await?;
    let refused = fill(ctx, &mut group).await?;
    group.expect_confirmed(ctx, &refused, false).await?;
    group.add(ctx, CYR).await?;
    group.expect_role(CYR, Some("member")).await?;
    delete(ctx, &mut group, &first).await?;
    next_group(ctx, &mut group).await?;
    let elsewhere = group.say(ctx).await?;
    group.expect_shown(&elsewhere, !is_total).await
}

async fn add_eve(ctx: &mut Ctx, group: &mut Group) -> CaseResult {
    group.add(ctx, EVE).await?;
    group.send(ctx, &[member_card(ctx, EVE, 1, [0; 32])]).await
}

async fn files(ctx: &mut Ctx, is_total: bool) -> CaseResult {
    let mut group = limited(ctx, is_total).await?;
    add_eve(ctx, &mut group).await?;
    let mut eve = link_eve(ctx).await?;
    let first = offer(ctx, &mut group, EVE, MIB / 2).await?;
    download(&mut group.user.control, &mut eve, &first).await?;
    if is_total {
        next_group(ctx, &mut group).await?;
        add_eve(ctx, &mut group).await?;
    }
    let second = offer(ctx, &mut group, EVE, MIB / 2 + 1).await?;
    let marker = offer(ctx, &mut group, EVE, 1000).await?;
    // A download of the second file may keep the marker waiting, which is then not the finding.
    let marked = download(&mut group.user.control, &mut eve, &marker).await;
    settle(&mut eve).await?;
    let is_for_second =
        |frame: &Frame| matches!(frame, Frame::FileWant(want) if want.file_id == second.1);
    check(!eve.skipped_frames.iter().any(is_for_second), || {
        "a file beyond the limit is fetched without the user's request".to_owned()
    })?;
    marked?;
    download(&mut group.user.control, &mut eve, &second).await
}

#[rustfmt::skip]
pub(crate) const SCRIPTS: &[Script] = &[
    script!("group.full", "GRP-65",
        "Texts fill a group. The next is neither shown nor confirmed, but a join, a deletion and \
         a text in another group are accepted.",
        messages, false).shim(),
    script!("group.all-full", "GRP-65",
        "The same with the limit for all groups. The text in another group is not shown either.",
        messages, true).shim(),
    script!("group.files-full", "GRP-67",
        "A member who is no contact sends two files that exceed the group's limit together. The \
         second is fetched only on the user's request.",
        files, false).shim(),
    script!("group.all-files-full", "GRP-67",
        "The same in two groups, with the limit for all groups.",
        files, true).shim(),
];
