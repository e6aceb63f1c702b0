//! The copies and bells that the target exchanges with a contact's linked device.

use serde_json::json;

use super::{Scene, WITH_DEVICES, WITH_PUSH, expect_shown, items_of};
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::people::Person;
use crate::received::{ReceivedMessage, next, wait_for_message};
use crate::stack::body::{Body, kind};
use crate::stack::capsule::Capsule;
use crate::stack::device::{NEWS, ONCE, bell_key, copy, copy_in, halves};
use crate::stack::envelope::Envelope;
use crate::stack::frame::Frame;
use crate::stack::push::QUIET;
use crate::stack::seal::{self, Opened, Signed};
use crate::stage::{on_link_end, require_due, settle};
use crate::verdict::{CaseResult, check};

/// [`WITH_DEVICES`] with bit 15, for key chains.
const WITH_KEY_CHAINS: &[u8] = &[0x26, 0x81];

fn has_copy(message: &Opened, id: &[u8; 32]) -> bool {
    items_of(message).iter().filter_map(copy_in).any(|copy| copy.message_id() == *id)
}

async fn sent(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let ada = Person::contact(0);
    let id = scene.user.control.send(&ada, "hello").await?;
    let original = wait_for_message(&mut scene.ada.peer.link, &ada, &id).await?.opened.signed;
    let copy = phone.expect_copy(ctx, id).await?;
    check(copy == original, || "the copy differs from the message".to_owned())
}

async fn delivered(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let id = scene.user.control.send(&Person::contact(0), "hello").await?;
    let (state, _) = scene.user.control.state(&id).await?;
    check(state != "delivered", || "the text is delivered without a receipt".to_owned())?;
    phone.expect_copy(ctx, id).await?;
    scene.user.control.wait_for_state(&id, "delivered").await
}

async fn invalid(ctx: &mut Ctx, change: fn(&mut Signed)) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let (mut invalid, valid) = (scene.text(ctx)?.signed, scene.text(ctx)?.signed);
    change(&mut invalid);
    phone.send(ctx, &[copy(&invalid), copy(&valid)]).await?;
    expect_shown(&mut scene.user.control, &invalid, false).await?;
    expect_shown(&mut scene.user.control, &valid, true).await
}

async fn shown_once(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let (first, second) = (scene.text(ctx)?, scene.text(ctx)?);
    phone.send(ctx, &[copy(&first.signed)]).await?;
    scene.ada.peer.link.send(&first.text.parcel.frame(0)).await;
    scene.ada.peer.deliver(&second).await?;
    let other = Signed { body: b"other".to_vec(), ..second.signed.clone() };
    phone.send(ctx, &[copy(&second.signed), copy(&first.signed), copy(&other)]).await?;
    let texts = scene.user.control.inbox(&Person::contact(0)).await?;
    check(texts == ["hello"; 2], || format!("the conversation is {texts:?}"))
}

async fn stays_deleted(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let text = scene.ada.peer.send(ctx, kind::TEXT, b"hello").await?;
    scene.user.control.execute("delete", json!({"message_id": hex(&text.id())})).await?;
    phone.send(ctx, &[copy(&text.signed)]).await?;
    expect_shown(&mut scene.user.control, &text.signed, false).await
}

async fn bell(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut link = scene.connect_phone(ctx, WITH_PUSH).await?.peer.link;
    let id = scene.user.control.send(&Person::contact(0), "hello").await?;
    let (phone, key) = (&scene.phone, scene.phone.sealing_key());
    let copy =
        next(&mut link, phone, &key, "no copy arrives", |it| has_copy(&it.opened, &id)).await?;
    check(copy.envelope.ext.starts_with(&QUIET), || "the copy is not quiet".to_owned())?;
    let is_bell = |it: &ReceivedMessage| it.opened.purge_key == bell_key(&id, &phone.identity());
    let bell = next(&mut link, phone, &key, "no bell has the purge key", is_bell).await?;
    check(!bell.envelope.ext.starts_with(&QUIET), || "the bell is quiet".to_owned())?;
    let empty = Body::Device { flags: NEWS | ONCE, cards: Vec::new(), items: Vec::new() };
    check(bell.opened.body == empty, || format!("the bell is {:?}", bell.opened.body))
}

/// The phone never sends a prekey, so the timed copy has no chain to travel in.
async fn timed(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_KEY_CHAINS).await?;
    let (control, ada) = (&mut scene.user.control, Person::contact(0));
    let mut ids = Vec::new();
    for seconds in [3600, 0] {
        control
            .execute("timer.set", json!({"identity": hex(&ada.identity()), "seconds": seconds}))
            .await?;
        ids.push(control.send(&ada, "hello").await?);
    }
    let (key, me) = (scene.phone.sealing_key(), scene.phone.identity());
    let is_unchained = |frame: &Frame, id: &[u8; 32]| {
        let Frame::Msg(msg) = frame else { return None };
        let envelope = Envelope::read(&msg.envelope).ok()?;
        let opened = match Capsule::open(&envelope, &key, &me) {
            Ok(capsule) => capsule.check(&capsule.payload),
            Err(_) => seal::open(&envelope, &key, &me),
        };
        has_copy(&opened.ok()?, id).then(|| frame.clone())
    };
    let link = &mut phone.peer.link;
    let marker = link.expect(|frame| is_unchained(frame, &ids[1])).await;
    let marker = require_due(link, marker.map_err(on_link_end("no copy arrives"))).await?;
    settle(link).await?;
    let mut all = link.skipped_frames.iter().chain([&marker]);
    check(all.all(|frame| is_unchained(frame, &ids[0]).is_none()), || {
        "the timed copy is not chained".to_owned()
    })
}

async fn parts(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Scene::start(ctx).await?;
    let mut phone = scene.connect_phone(ctx, WITH_DEVICES).await?;
    let (text, other) = (scene.text(ctx)?.signed, scene.text(ctx)?.signed);
    for (claimed, is_shown) in [(&other, false), (&text, true)] {
        for part in halves(&copy(&text), &copy(claimed)).into_iter().rev() {
            expect_shown(&mut scene.user.control, &text, false).await?;
            phone.send(ctx, &[part]).await?;
        }
        expect_shown(&mut scene.user.control, &text, is_shown).await?;
    }
    Ok(())
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("device.parts", "DEV-14",
        "A copy arrives in two parts, the second first. It is shown, unless their hash is wrong.",
        parts).shim(),
    script!("device.copy-sent", "DEV-16",
        "The user writes to a contact. Her linked device gets a copy of the signed bytes.",
        sent).shim(),
    script!("device.copy-of-other", "DEV-17",
        "A contact's device sends a copy whose sender is another contact. It is not shown.",
        invalid, |copy| copy.sender = Person::contact(1).identity()).shim(),
    script!("device.copy-for-other", "DEV-17",
        "A copy whose audience is not the user. It is not shown.",
        invalid, |copy| copy.audience = Person::contact(1).identity()).shim(),
    script!("device.shown-once", "DEV-18",
        "Texts arrive as a copy and as a message, in both orders. Each is shown once.",
        shown_once).shim(),
    script!("device.copy-of-deleted", "DEV-18",
        "The copy of a text that the user has deleted. It is not shown.",
        stays_deleted).shim().needs(&["actions"]),
    script!("device.delivered", "DEV-19",
        "Only a contact's linked device confirms a text. It is shown as delivered.",
        delivered).shim(),
    script!("device.timed-copy", "DEV-25",
        "A disappearing text for a device with key chains, but no prekey. Its copy waits.",
        timed).shim().needs(&["key-chains"]),
    script!("device.bell", "DEV-26",
        "The user writes to a device with push. It gets a quiet copy, and a bell with the derived \
         purge key.",
        bell).shim().needs(&["notifications"]),
];
