//! Which devices of a contact the target accepts, and what it takes from them.

use serde_json::json;

use super::{
    CERTIFICATE_LIFE_MS, Device, FEATURE, Scene, WITH_DEVICES, certificate, certified_card,
    contact_names, device_card, expect_shown, link_contact, main_card, start, wait_for_new_secrets,
};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::people::Person;
use crate::stack::body::kind;
use crate::stack::device::{self, ERASED, body, copy};
use crate::stack::envelope::HOUR_MS;
use crate::stack::v1::RefusalReason;
use crate::stage::send_expect_refused;
use crate::verdict::{CaseResult, check};

/// An item code that no version uses.
const UNKNOWN_ITEM: u8 = 255;

impl Scene {
    /// Has Ada hand over a device's first message, with these cards and the copy of a text.
    async fn introduce(
        &mut self,
        ctx: &mut Ctx,
        device: &Person,
        cards: &[Vec<u8>],
        is_valid: bool,
    ) -> CaseResult {
        let text = self.text(ctx)?.signed;
        let message = self.ada.seal_for(ctx, device, &body(0, cards, &[copy(&text)]))?;
        if is_valid {
            self.ada.peer.deliver(&message).await?;
        } else {
            self.ada.expect_refused(&message).await?;
        }
        expect_shown(&mut self.user.control, &text, is_valid).await
    }

    /// The same for a device with a valid certificate of Ada's.
    async fn introduce_certified(
        &mut self,
        ctx: &mut Ctx,
        device: &Person,
        is_valid: bool,
    ) -> CaseResult {
        let card = certified_card(ctx, device, &self.ada.peer.person, WITH_DEVICES);
        self.introduce(ctx, device, &[card], is_valid).await
    }
}

async fn intro_feature(ctx: &mut Ctx) -> CaseResult {
    let _scene = start(ctx).await?;
    let eve = Person::stranger(&mut ctx.fresh);
    let own = eve.card_bytes(0, ctx.now());
    let features = Device::connect(ctx, &eve, own, 0).await?.peer.card.features;
    check(features.first().is_some_and(|byte| byte >> FEATURE & 1 == 1), || {
        "the intro card lacks the feature bit".to_owned()
    })
}

async fn introduced(ctx: &mut Ctx) -> CaseResult {
    let (user, ada) = start(ctx).await?;
    let (owner, phone) = (Person::contact(0), Person::stranger(&mut ctx.fresh));
    let cards =
        [main_card(ctx, &owner, &[&phone]), certified_card(ctx, &phone, &owner, WITH_DEVICES)];
    Scene { user, ada, phone: phone.clone() }.introduce(ctx, &phone, &cards, true).await
}

async fn bad_certificate(ctx: &mut Ctx, make: fn(&Person, &Person, u64) -> Vec<u8>) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let phone = scene.phone.clone();
    let card =
        device_card(ctx, &phone, &make(&Person::contact(0), &phone, ctx.now()), WITH_DEVICES);
    scene.introduce(ctx, &phone, &[card], false).await?;
    scene.introduce_certified(ctx, &phone, true).await
}

fn self_signed(ada: &Person, phone: &Person, now: u64) -> Vec<u8> {
    let until = now + CERTIFICATE_LIFE_MS;
    device::certificate_by(&phone.identity_seed, &ada.identity(), &phone.identity(), until)
}

fn for_another(ada: &Person, _: &Person, now: u64) -> Vec<u8> {
    let other = Person::published("eve").identity();
    device::certificate(&ada.identity_seed, &other, now + CERTIFICATE_LIFE_MS)
}

fn expired(ada: &Person, phone: &Person, now: u64) -> Vec<u8> {
    device::certificate(&ada.identity_seed, &phone.identity(), now - HOUR_MS)
}

async fn unlisted(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let (phone, other) = (scene.phone.clone(), Person::stranger(&mut ctx.fresh));
    scene.introduce_certified(ctx, &other, false).await?;
    scene.introduce_certified(ctx, &phone, true).await
}

async fn fourth(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let devices = [(); 4].map(|()| Person::stranger(&mut ctx.fresh));
    scene.ada.present(main_card(ctx, &Person::contact(0), &devices.each_ref()), ctx).await?;
    scene.introduce_certified(ctx, &devices[3], false).await?;
    scene.introduce_certified(ctx, &devices[2], true).await
}

async fn delisted(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let (ada, phone) = (Person::contact(0), scene.phone.clone());
    let cards = [main_card(ctx, &ada, &[&phone]), certified_card(ctx, &phone, &ada, WITH_DEVICES)];
    scene.introduce(ctx, &phone, &cards, true).await?;
    scene.ada.present(main_card(ctx, &ada, &[]), ctx).await?;
    scene.user.control.execute("clock.advance", json!({"ms": 0})).await?;
    scene.ada.peer.card = scene.user.control.card().await?;
    scene.introduce(ctx, &phone, &cards, false).await
}

async fn of_blocked(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let phone = scene.phone.clone();
    scene.introduce_certified(ctx, &phone, true).await?;
    let text = scene.text(ctx)?.signed;
    scene.user.control.execute_for("contacts.block", &Person::contact(0)).await?;
    let mut ben = link_contact(ctx, 1, WITH_DEVICES).await?;
    let cards = [certified_card(ctx, &phone, &Person::contact(0), WITH_DEVICES)];
    let message = ben.seal_for(ctx, &phone, &body(0, &cards, &[copy(&text)]))?;
    ben.expect_refused(&message).await?;
    expect_shown(&mut scene.user.control, &text, false).await
}

async fn new_secrets(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let known = scene.connect_phone(ctx, WITH_DEVICES).await?.peer.card;
    scene.ada.present(main_card(ctx, &Person::contact(0), &[]), ctx).await?;
    wait_for_new_secrets(&mut scene.user.control, &known).await.map(drop)
}

async fn ordinary_body(ctx: &mut Ctx) -> CaseResult {
    let scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let text = phone.peer.write(ctx, kind::TEXT, b"hello")?;
    phone.expect_refused(&text).await?;
    phone.send(ctx, &[]).await
}

async fn five_cards(ctx: &mut Ctx) -> CaseResult {
    let scene = Scene::start(ctx).await?;
    let Device { mut peer, .. } = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let valid = certificate(ctx, &scene.phone, &Person::contact(0));
    let cards = vec![device_card(ctx, &scene.phone, &valid, WITH_DEVICES); 5];
    let message = peer.write(ctx, kind::DEVICE, &body(0, &cards, &[]))?;
    send_expect_refused(&mut peer.link, &message.text.parcel, RefusalReason::Malformed).await?;
    peer.send(ctx, kind::DEVICE, &body(0, &cards[1..], &[])).await.map(drop)
}

async fn unknown_item(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let text = scene.text(ctx)?.signed;
    phone.send(ctx, &[(UNKNOWN_ITEM, vec![1; 9]), (device::COPY, vec![1]), copy(&text)]).await?;
    expect_shown(&mut scene.user.control, &text, true).await
}

async fn foreign_items(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let mut ben = link_contact(ctx, 1, WITH_DEVICES).await?.peer;
    let (kept, forged) =
        (ben.send(ctx, kind::TEXT, b"a").await?, ben.write(ctx, kind::TEXT, b"b")?);
    let items = [(ERASED, kept.id().to_vec()), device::their_record(&forged.signed, None)];
    phone.send(ctx, &items).await?;
    scene.ada.send(ctx, &items).await?;
    expect_shown(&mut scene.user.control, &kept.signed, true).await?;
    expect_shown(&mut scene.user.control, &forged.signed, false).await
}

async fn hidden(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let before = contact_names(&mut scene.user.control).await?;
    let _phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let after = contact_names(&mut scene.user.control).await?;
    check(after == before, || format!("the device changes the contacts to {after}"))?;
    let arguments = json!({"identity": hex(&scene.phone.identity()), "text": "hello"});
    let sent = scene.user.control.request("send", arguments).await?;
    check(sent.is_err(), || "the user can write to a device".to_owned())
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("device.intro-feature", "DEV-01",
        "A stranger links. The target's intro card has the feature bit.", intro_feature).shim(),
    script!("device.fourth", "DEV-02",
        "A contact's card lists four devices. The third is accepted, and the fourth is not.",
        fourth).shim(),
    script!("device.self-signed", "DEV-03",
        "A listed device whose certificate it has signed itself. NOT_FOR_ME.",
        bad_certificate, self_signed).shim(),
    script!("device.others-certificate", "DEV-03",
        "A listed device with the certificate of another one. NOT_FOR_ME.",
        bad_certificate, for_another).shim(),
    script!("device.five-cards", "DEV-05",
        "A device message with five cards. MALFORMED.", five_cards).shim(),
    script!("device.unknown-item", "DEV-05",
        "A copy follows an unknown and a malformed item. It is shown.", unknown_item).shim(),
    script!("device.foreign-items", "DEV-05",
        "A contact's devices send a record and an erasure, as the user's own would. Both are \
         ignored.",
        foreign_items).shim(),
    script!("device.introduced", "DEV-06",
        "An unknown device's first message has its card, the card that lists it, and a copy. The \
         text is shown.",
        introduced).shim(),
    script!("device.expired", "DEV-06",
        "A new device whose certificate has expired. NOT_FOR_ME.", bad_certificate, expired).shim(),
    script!("device.unlisted", "DEV-07",
        "A certified device that its person's card does not list. NOT_FOR_ME.", unlisted).shim(),
    script!("device.delisted", "DEV-07",
        "A device has left its person's card, and sends the older card that lists it. NOT_FOR_ME.",
        delisted).shim(),
    script!("device.of-blocked", "DEV-07",
        "The device of a contact whom the user has blocked. NOT_FOR_ME.", of_blocked).shim(),
    script!("device.ordinary-body", "DEV-08",
        "A text that a contact's linked device has signed. NOT_FOR_ME.", ordinary_body).shim(),
    script!("device.hidden", "DEV-09",
        "A contact's device links. It is no contact, and the user cannot write to it.",
        hidden).shim(),
    script!("device.new-secrets", "DEV-36",
        "A device leaves a contact's card. The target replaces its contact secrets.",
        new_secrets).shim(),
];
