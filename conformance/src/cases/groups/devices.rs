//! The linked devices of a group's members (`spec/devices.md`).

use super::serving::write;
use super::{ADA, BEN, CYR, Group};
use crate::cases::devices::{Device, link_device_of};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::stack::device::{GROUP, bytes32};
use crate::stack::group::{Event, packet, read_items};
use crate::verdict::CaseResult;

/// Sends an event without its signature.
async fn send_copy(ctx: &mut Ctx, device: &mut Device, event: &Event) -> CaseResult {
    let copy = Event { signature: [0; 64], ..event.clone() };
    device.send(ctx, &[(GROUP, bytes32(&packet(&event.signed.audience, &[copy.item()])))]).await
}

async fn sent(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let [_ben, mut phone] = link_device_of(ctx, BEN).await?;
    let text = write(&mut group).await?.signed.message_id();
    let has_text = |(code, value): &(u8, Vec<u8>)| {
        let items = read_items(value.get(4..).filter(|_| *code == GROUP)?).ok()?;
        items.iter().filter_map(Event::of).find(|event| event.signed.message_id() == text)
    };
    phone.receive(ctx, has_text).await.map(drop)
}

async fn accepted(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let [_ben, mut phone] = link_device_of(ctx, BEN).await?;
    for (author, is_shown) in [(ADA, false), (BEN, true)] {
        let text = group.text(ctx, author);
        send_copy(ctx, &mut phone, &text).await?;
        group.expect_shown(&text, is_shown).await?;
    }
    Ok(())
}

async fn of_outsider(ctx: &mut Ctx) -> CaseResult {
    let mut group = Group::joined(ctx).await?;
    let [_cyr, mut phone] = link_device_of(ctx, CYR).await?;
    for is_member in [false, true] {
        if is_member {
            group.add(ctx, CYR).await?;
        }
        let text = group.text(ctx, CYR);
        send_copy(ctx, &mut phone, &text).await?;
        group.expect_shown(&text, is_member).await?;
    }
    Ok(())
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("device.group-sent", "DEV-28",
        "The user writes to a group. The linked device of a member who is a contact gets the text.",
        sent).shim().needs(&["groups"]),
    script!("device.group-copy", "DEV-29",
        "A member's device sends unsigned texts. Its person's is shown, and another member's is \
         not.",
        accepted).shim().needs(&["groups"]),
    script!("device.group-outsider", "DEV-29",
        "The device of a contact sends an unsigned text. It is shown only once he is a member.",
        of_outsider).shim().needs(&["groups"]),
];
