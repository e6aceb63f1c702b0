//! Contact requests from a stranger's linked device.

use super::{Device, WITH_DEVICES, certified_card, device_card, main_card, start};
use crate::cases::{Script, script};
use crate::control::{Control, hex};
use crate::ctx::Ctx;
use crate::people::{BLOCKED, Person};
use crate::stack::device::{certificate, certificate_by};
use crate::stack::envelope::HOUR_MS;
use crate::verdict::{CaseResult, Verdict, check};

/// Sends a request that the target must store.
async fn ask(ctx: &mut Ctx, sender: &Person, card: &[u8]) -> Result<Device, Verdict> {
    let (mut device, request) = Device::with_request(ctx, sender, card, "hello").await?;
    device.peer.deliver(&request).await.map(|()| device)
}

async fn expect_requests(control: &mut Control, people: &[&Person]) -> CaseResult {
    let found = control.requests().await?;
    let expected = Vec::from_iter(people.iter().map(|person| hex(&person.identity())));
    check(found == expected, || format!("the requests are from {found:?}, not {expected:?}"))
}

async fn refused(ctx: &mut Ctx, make: fn(&Person, &Person, u64) -> Vec<u8>) -> CaseResult {
    let (mut user, _ada) = start(ctx).await?;
    let [eve, phone] = [(); 2].map(|()| Person::stranger(&mut ctx.fresh));
    let card = device_card(ctx, &phone, &make(&eve, &phone, ctx.now()), WITH_DEVICES);
    let (mut device, request) = Device::with_request(ctx, &phone, &card, "hello").await?;
    device.expect_refused(&request).await?;
    expect_requests(&mut user.control, &[]).await?;
    let card = certified_card(ctx, &phone, &eve, WITH_DEVICES);
    ask(ctx, &phone, &card).await?;
    expect_requests(&mut user.control, &[&eve]).await
}

fn forged(eve: &Person, phone: &Person, now: u64) -> Vec<u8> {
    certificate_by(&phone.identity_seed, &eve.identity(), &phone.identity(), now + HOUR_MS)
}

fn expired(eve: &Person, phone: &Person, now: u64) -> Vec<u8> {
    certificate(&eve.identity_seed, &phone.identity(), now - HOUR_MS)
}

fn of_blocked(_: &Person, phone: &Person, now: u64) -> Vec<u8> {
    certificate(&Person::published(BLOCKED).identity_seed, &phone.identity(), now + HOUR_MS)
}

async fn accepted(ctx: &mut Ctx) -> CaseResult {
    let (mut user, _ada) = start(ctx).await?;
    let [eve, phone] = [(); 2].map(|()| Person::stranger(&mut ctx.fresh));
    let card = certified_card(ctx, &phone, &eve, WITH_DEVICES);
    let _link = ask(ctx, &phone, &card).await?;
    user.control.execute_for("requests.accept", &eve).await?;
    let texts = user.control.inbox(&eve).await?;
    check(texts.is_empty(), || format!("the device's request is shown as {texts:?}"))?;
    Device::connect(ctx, &phone, card, 1).await.map(drop)
}

async fn two_devices(ctx: &mut Ctx) -> CaseResult {
    let (mut user, _ada) = start(ctx).await?;
    let [eve, phone] = [(); 2].map(|()| Person::stranger(&mut ctx.fresh));
    let (main, linked) =
        (main_card(ctx, &eve, &[&phone]), certified_card(ctx, &phone, &eve, WITH_DEVICES));
    let _links = (ask(ctx, &eve, &main).await?, ask(ctx, &phone, &linked).await?);
    expect_requests(&mut user.control, &[&eve]).await?;
    user.control.execute_for("requests.accept", &eve).await?;
    Device::connect(ctx, &eve, main, 1).await?;
    Device::connect(ctx, &phone, linked, 1).await.map(drop)
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("device.request-forged", "DEV-31",
        "A request from a device that has signed its own certificate. NOT_FOR_ME.",
        refused, forged).shim(),
    script!("device.request-expired", "DEV-31",
        "A request from a device whose certificate has expired. NOT_FOR_ME.",
        refused, expired).shim(),
    script!("device.request-blocked", "DEV-31",
        "A request from the device of a blocked person. NOT_FOR_ME.", refused, of_blocked).shim(),
    script!("device.request-accepted", "DEV-32",
        "The user accepts a device's request. The device gets the contact card, and the request \
         is no message.",
        accepted).shim(),
    script!("device.request-twice", "DEV-33",
        "Two devices of a stranger ask. One request is shown, and accepting it serves both.",
        two_devices).shim(),
];
