//! The target as a linked device of Eve, whose main device the suite plays.

use serde_json::json;

use super::{
    Device, WITH_DEVICES, WITHOUT_DEVICES, card_with, expect_shown, items_of, main_card, start,
};
use crate::cases::{Script, script};
use crate::control::ControlledTarget;
use crate::ctx::Ctx;
use crate::people::Person;
use crate::stack::body::{Body, contact_accept, kind};
use crate::stack::card::Card;
use crate::stack::crypto::public;
use crate::stack::device::{
    self, EXT_DEVICE_OF, EXT_DEVICES, LinkCode, RECORD, UNLINK, ext_item, link_request,
};
use crate::stack::invite::Invite;
use crate::stack::recovery;
use crate::stack::seal::Signed;
use crate::verdict::{CaseResult, Verdict, check};

/// A target that is linked to Eve's main device.
struct Scene {
    user: ControlledTarget,
    eve: Device,
    certificate: Vec<u8>,
}

impl Scene {
    async fn start(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let (mut user, _) = start(ctx).await?;
        let person = Person::stranger(&mut ctx.fresh);
        let invite = Invite::Full {
            identity: person.identity(),
            intro_mailbox: public(&person.intro_seed),
            read_key: person.read_key,
            relays: Vec::new(),
        };
        let code = LinkCode { secret: ctx.fresh.array(), invite };
        let asked = user.control.execute("device.link", json!({"code": code.text()})).await?;
        let intro = Card { features: vec![4], ..person.card(0, ctx.now()) };
        let mut eve = Device::connect(ctx, &person, intro.signed(&person.identity_seed), 1).await?;
        let request = eve.peer.receive(kind::CONTACT_REQUEST).await?;
        let start = link_request(&code.secret, asked["digits"].as_str().unwrap_or_default());
        let Body::ContactRequest { text, .. } = &request.opened.body else {
            unreachable!("it has that type")
        };
        let is_right = text.starts_with(&start);
        check(is_right, || "the request lacks the secret or the digits".to_owned())?;

        let key = eve.peer.card.identity;
        let card = card_with(ctx, &person, WITH_DEVICES, recovery::item(EXT_DEVICES, &key));
        eve.peer.send(ctx, kind::CONTACT_ACCEPT, &contact_accept(request.id(), &card)).await?;
        let until = ctx.now() + super::CERTIFICATE_LIFE_MS;
        let certificate = device::certificate(&person.identity_seed, &key, until);
        eve.send(ctx, &[device::own(&certificate, &code.invite, &key, ctx.now())]).await?;
        Ok(Self { user, eve, certificate })
    }

    /// Tells the target about a contact of Eve's, and links as that contact.
    async fn add(&mut self, ctx: &mut Ctx, features: &[u8]) -> Result<Device, Verdict> {
        let person = Person::stranger(&mut ctx.fresh);
        let cards = [card_with(ctx, &person, features, Vec::new())];
        self.eve.send(ctx, &[device::person(&person.identity(), ctx.now(), "", &cards)]).await?;
        let [card] = cards;
        Device::connect(ctx, &person, card, 1).await
    }

    async fn expect_role(&mut self, role: &str) -> CaseResult {
        let found = self.user.control.execute("devices", json!({})).await?["role"].take();
        check(found == role, || format!("the role is {found}, not {role}"))
    }
}

async fn asks(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    scene.expect_role("linked").await?;
    let card = scene.add(ctx, WITH_DEVICES).await?.peer.card;
    check(ext_item(&card, EXT_DEVICE_OF) == Some(&scene.certificate), || {
        "the device's card lacks its certificate".to_owned()
    })
}

async fn writes(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut fay = scene.add(ctx, WITH_DEVICES).await?;
    let id = scene.user.control.send(&fay.peer.person, "hello").await?;
    scene.eve.expect_record(ctx, id, RECORD).await?;
    let copy = fay.expect_copy(ctx, id).await?;
    let people = (scene.eve.peer.person.identity(), fay.peer.person.identity());
    check((copy.sender, copy.audience) == people && copy.body == b"hello", || {
        "the copy is not Eve's text to her contact".to_owned()
    })
}

async fn introduces(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut fay = scene.add(ctx, WITH_DEVICES).await?;
    scene.user.control.send(&fay.peer.person, "hello").await?;
    let expected = [scene.eve.peer.person.identity(), fay.peer.card.identity];
    // She confirms nothing, so every message up to the copy has to introduce its sender.
    loop {
        let message = fay.peer.receive(kind::DEVICE).await?;
        let Body::Device { cards, .. } = &message.opened.body else {
            unreachable!("it has that type")
        };
        let owners =
            Vec::from_iter(cards.iter().flat_map(|it| Card::read(it)).map(|it| it.identity));
        check(expected.iter().all(|one| owners.contains(one)), || {
            "a first message lacks the card of the person or of the device".to_owned()
        })?;
        if !items_of(&message.opened).is_empty() {
            return Ok(());
        }
    }
}

async fn receives(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut fay = scene.add(ctx, WITH_DEVICES).await?;
    let for_device = fay.peer.write(ctx, kind::TEXT, b"hello")?.signed;
    let text = Signed { audience: scene.eve.peer.person.identity(), ..for_device.clone() };
    fay.send(ctx, &[device::copy(&for_device), device::copy(&text)]).await?;
    expect_shown(&mut scene.user.control, &for_device, false).await?;
    expect_shown(&mut scene.user.control, &text, true).await?;
    scene.eve.expect_record(ctx, text.message_id(), RECORD).await
}

async fn leaves_to_main(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut fay = scene.add(ctx, WITHOUT_DEVICES).await?;
    let id = scene.user.control.send(&fay.peer.person, "hello").await?;
    scene.eve.expect_record(ctx, id, RECORD).await?;
    check(fay.skipped().await?.is_empty(), || "an older program gets a message".to_owned())
}

async fn ends(ctx: &mut Ctx, is_told: bool) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let fay = scene.add(ctx, WITH_DEVICES).await?.peer;
    let (eve, body) = (&mut scene.eve.peer, device::body(0, &[], &[(UNLINK, Vec::new())]));
    let message = if is_told {
        eve.write(ctx, kind::DEVICE, &body)?
    } else {
        let card = main_card(ctx, &eve.person, &[]);
        eve.write(ctx, kind::CARD, &card)?
    };
    eve.deliver(&message).await?;
    scene.expect_role("unlinked").await?;
    let arguments = json!({"identity": fay.identity(), "text": "hello"});
    scene.user.control.expect_refusal("send", arguments).await
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("device.linked-older-contact", "DEV-01",
        "The user writes on a linked device to an older program. Only the main device is told.",
        leaves_to_main).shim(),
    script!("device.linked-introduces", "DEV-06",
        "A linked device's first messages to a contact have its person's card and its own.",
        introduces).shim(),
    script!("device.linked-asks", "DEV-11",
        "The target asks to be linked with the secret and its digits, and then shows its \
         certificate.",
        asks).shim(),
    script!("device.linked-writes", "DEV-16",
        "The user writes on a linked device. The contact gets a copy, and the main device a \
         record.",
        writes).shim(),
    script!("device.linked-receives", "DEV-17",
        "A linked device shows a copy for its person, and none for its own key.", receives).shim(),
    script!("device.linked-told", "DEV-35",
        "The main device unlinks the target. The user can no longer write.", ends, true).shim(),
    script!("device.linked-delisted", "DEV-35",
        "The target leaves its person's card. The user can no longer write.", ends, false).shim(),
];
