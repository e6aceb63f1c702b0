//! Linked devices (`spec/devices.md`).
//!
//! This module has the fixtures. A case is `unsupported` for a target whose contact card lacks
//! feature bit 2.

pub(super) mod copies;
pub(super) mod linked;
pub(super) mod linking;
pub(super) mod requests;
pub(super) mod syncing;
pub(super) mod validity;

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::actions::shown;
use super::fixtures::{Contact, Message};
use crate::control::{Control, ControlledTarget};
use crate::ctx::Ctx;
use crate::peer::Direction;
use crate::people::Person;
use crate::received::ReceivedMessage;
use crate::session::expect_card;
use crate::stack::body::{Body, contact_request, kind};
use crate::stack::card::Card;
use crate::stack::device::{self, EXT_DEVICE_OF, EXT_DEVICES, Item};
use crate::stack::envelope::HOUR_MS;
use crate::stack::frame::Frame;
use crate::stack::recovery;
use crate::stack::seal::{Opened, Signed};
use crate::stack::v1::RefusalReason;
use crate::stage::{
    LinkOptions, on_link_end, require_due, send_expect_refused, send_initial_frames, settle,
};
use crate::verdict::{CaseResult, Verdict, check};

const FEATURE: usize = 2;
/// Feature bits 1, 2, 5 and 8: groups, linked devices, cancellation notices and message actions.
const WITH_DEVICES: &[u8] = &[0x26, 0x01];
/// The same with bit 14, for push.
const WITH_PUSH: &[u8] = &[0x26, 0x41];
/// The same without linked devices.
const WITHOUT_DEVICES: &[u8] = &[0x22, 0x01];
const CERTIFICATE_LIFE_MS: u64 = 28 * 24 * HOUR_MS;
/// The device messages within which an expected item has to arrive.
const MESSAGES_MAX: usize = 32;
const ROTATED_WITHIN: Duration = Duration::from_secs(5);

/// A main or linked device with a link to the target.
pub(super) struct Device {
    pub(super) peer: Contact,
    /// The items that it has received and confirmed.
    received: Vec<Item>,
}

impl Device {
    pub(super) const fn of(peer: Contact) -> Self {
        Self { peer, received: Vec::new() }
    }

    /// Presents this card on a new link, and waits for the target's card of this kind.
    async fn connect(
        ctx: &mut Ctx,
        person: &Person,
        own: Vec<u8>,
        card_kind: u8,
    ) -> Result<Self, Verdict> {
        let mut link = ctx.link(person).await?;
        let options = LinkOptions { card: Some(own), ..LinkOptions::default() };
        send_initial_frames(ctx, &mut link, person, &options).await;
        let card = expect_card(&mut link, card_kind).await;
        let card = card.map_err(on_link_end("the device does not get the target's card"));
        let card = require_due(&mut link, card).await?;
        settle(&mut link).await?;
        Ok(Self::of(Contact { person: person.clone(), link, card }))
    }

    /// Links as a stranger with this contact card, and writes a request without sending it.
    async fn with_request(
        ctx: &mut Ctx,
        person: &Person,
        own: &[u8],
        text: &str,
    ) -> Result<(Self, Message), Verdict> {
        let device = Self::connect(ctx, person, person.card_bytes(0, ctx.now()), 0).await?;
        let body = contact_request(text.as_bytes(), own);
        let request = device.peer.write(ctx, kind::CONTACT_REQUEST, &body)?;
        Ok((device, request))
    }

    /// Sends a newer card in a message, because a link takes few cards (LIM-07).
    async fn present(&mut self, card: Vec<u8>, ctx: &mut Ctx) -> CaseResult {
        self.peer.send(ctx, kind::CARD, &card).await.map(drop)
    }

    /// Sends items, which the target must store.
    pub(super) async fn send(&mut self, ctx: &mut Ctx, items: &[Item]) -> CaseResult {
        self.peer.send(ctx, kind::DEVICE, &device::body(0, &[], items)).await.map(drop)
    }

    /// Confirms device messages until one has had an item that `pick` selects.
    pub(super) async fn receive<T>(
        &mut self,
        ctx: &mut Ctx,
        pick: impl Fn(&Item) -> Option<T>,
    ) -> Result<T, Verdict> {
        for _ in 0..MESSAGES_MAX {
            if let Some(picked) = self.received.iter().find_map(&pick) {
                return Ok(picked);
            }
            let message = self.peer.receive(kind::DEVICE).await?;
            let items = items_of(&message.opened);
            let codes = Vec::from_iter(items.iter().map(|(code, _)| code));
            ctx.log.add(Direction::Note, format!("the items have the codes {codes:?}"), &[]);
            self.received.extend(items);
            self.peer.confirm(ctx, &message).await?;
        }
        Err(Verdict::Fail("the expected item does not arrive".to_owned()))
    }

    /// Waits for the record of a message, as an item with this code.
    async fn expect_record(&mut self, ctx: &mut Ctx, id: [u8; 32], code: u8) -> CaseResult {
        self.receive(ctx, |item| (device::record_id(item, code)? == id).then_some(())).await
    }

    /// Waits for the copy of a message.
    async fn expect_copy(&mut self, ctx: &mut Ctx, id: [u8; 32]) -> Result<Signed, Verdict> {
        self.receive(ctx, |item| device::copy_in(item).filter(|copy| copy.message_id() == id)).await
    }

    /// Returns the messages that have arrived unasked by the time that the target answers a frame.
    async fn skipped(&mut self) -> Result<Vec<ReceivedMessage>, Verdict> {
        let Contact { person, link, .. } = &mut self.peer;
        settle(link).await?;
        let (key, me) = (person.sealing_key(), person.identity());
        let read = |frame: &Frame| match frame {
            Frame::Msg(msg) => ReceivedMessage::read(msg, &key, &me),
            _ => None,
        };
        Ok(link.skipped_frames.iter().filter_map(read).collect())
    }

    /// Seals a device message of another sender to the target.
    fn seal_for(&self, ctx: &mut Ctx, sender: &Person, body: &[u8]) -> Result<Message, Verdict> {
        self.peer.write_as(ctx, sender, kind::DEVICE, body, |_| {})
    }

    /// Hands over a message, which the target must refuse as not for it.
    async fn expect_refused(&mut self, message: &Message) -> CaseResult {
        let reason = RefusalReason::NotForMe;
        send_expect_refused(&mut self.peer.link, &message.text.parcel, reason).await
    }
}

/// A target, and its contact Ada, whose card lists a phone that the target has not met yet.
struct Scene {
    user: ControlledTarget,
    ada: Device,
    phone: Person,
}

impl Scene {
    async fn start(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let (user, mut ada) = start(ctx).await?;
        let phone = Person::stranger(&mut ctx.fresh);
        ada.present(main_card(ctx, &Person::contact(0), &[&phone]), ctx).await?;
        Ok(Self { user, ada, phone })
    }

    /// Links as the phone, with these features.
    async fn connect_phone(&self, ctx: &mut Ctx, features: &[u8]) -> Result<Device, Verdict> {
        let card = certified_card(ctx, &self.phone, &self.ada.peer.person, features);
        Device::connect(ctx, &self.phone, card, 1).await
    }

    /// Returns a new text of Ada's.
    fn text(&self, ctx: &mut Ctx) -> Result<Message, Verdict> {
        self.ada.peer.write(ctx, kind::TEXT, b"hello")
    }
}

/// Starts a target with a control channel, and links Ada's main device to it.
async fn start(ctx: &mut Ctx) -> Result<(ControlledTarget, Device), Verdict> {
    let user = ctx.own_controlled_target(&json!({})).await?;
    Ok((user, link_contact(ctx, 0, WITH_DEVICES).await?))
}

async fn link_contact(ctx: &mut Ctx, number: usize, features: &[u8]) -> Result<Device, Verdict> {
    let options = LinkOptions::default();
    Contact::with_features(ctx, number, features, options, FEATURE).await.map(Device::of)
}

/// Links as a new device of a contact, after the contact has listed it.
pub(super) async fn link_device_of(ctx: &mut Ctx, number: usize) -> Result<[Device; 2], Verdict> {
    link_device_with(ctx, number, WITH_DEVICES).await
}

/// The same, with these features in both cards.
pub(super) async fn link_device_with(
    ctx: &mut Ctx,
    number: usize,
    features: &[u8],
) -> Result<[Device; 2], Verdict> {
    let mut main = link_contact(ctx, number, features).await?;
    let (owner, phone) = (Person::contact(number), Person::stranger(&mut ctx.fresh));
    let listed = recovery::item(EXT_DEVICES, &phone.identity());
    main.present(card_with(ctx, &owner, features, listed), ctx).await?;
    let card = certified_card(ctx, &phone, &owner, features);
    Ok([main, Device::connect(ctx, &phone, card, 1).await?])
}

/// Returns a contact card that is newer than those of earlier steps of the case.
fn card_with(ctx: &mut Ctx, person: &Person, features: &[u8], ext: Vec<u8>) -> Vec<u8> {
    // Two steps may fall into one millisecond.
    ctx.ahead += 1;
    let card = Card { features: features.to_vec(), ext, ..person.card(1, ctx.now()) };
    card.signed(&person.identity_seed)
}

fn main_card(ctx: &mut Ctx, person: &Person, devices: &[&Person]) -> Vec<u8> {
    let keys = Vec::from_iter(devices.iter().flat_map(|device| device.identity()));
    let ext = if keys.is_empty() { keys } else { recovery::item(EXT_DEVICES, &keys) };
    card_with(ctx, person, WITH_DEVICES, ext)
}

fn device_card(ctx: &mut Ctx, device: &Person, certificate: &[u8], features: &[u8]) -> Vec<u8> {
    card_with(ctx, device, features, recovery::item(EXT_DEVICE_OF, certificate))
}

fn certificate(ctx: &Ctx, device: &Person, owner: &Person) -> Vec<u8> {
    let until = ctx.now() + CERTIFICATE_LIFE_MS;
    device::certificate(&owner.identity_seed, &device.identity(), until)
}

fn certified_card(ctx: &mut Ctx, device: &Person, owner: &Person, features: &[u8]) -> Vec<u8> {
    device_card(ctx, device, &certificate(ctx, device, owner), features)
}

/// Returns the items of a message, which has none unless it is a valid device message.
fn items_of(message: &Opened) -> Vec<Item> {
    match &message.body {
        Body::Device { items, .. } => device::read_items(items).unwrap_or_default(),
        _ => Vec::new(),
    }
}

async fn expect_shown(control: &mut Control, message: &Signed, is_shown: bool) -> CaseResult {
    let found = shown(control, message.message_id()).await?;
    check(found.is_some() == is_shown, || format!("the text is shown as {found:?}"))
}

/// Returns the names of the user's contacts, by identity.
async fn contact_names(control: &mut Control) -> Result<Value, Verdict> {
    Ok(control.execute("contacts.list", json!({})).await?["contacts"].take())
}

/// Waits until the target has replaced the secrets of this card, and returns its new card.
async fn wait_for_new_secrets(control: &mut Control, old: &Card) -> Result<Card, Verdict> {
    let keys = |card: &Card| card.contact.as_ref().map(|part| (part.deposit_key, part.read_key));
    let until = Instant::now() + ROTATED_WITHIN;
    loop {
        // A target may check its keys only when time passes.
        control.execute("clock.advance", json!({"ms": 0})).await?;
        let new = control.card().await?;
        let are_keys_new = keys(old).zip(keys(&new)).is_some_and(|(a, b)| a.0 != b.0 && a.1 != b.1);
        if are_keys_new && new.mailbox(1) != old.mailbox(1) {
            return Ok(new);
        }
        check(Instant::now() < until, || "the contact secrets are not replaced".to_owned())?;
        // The loop ends on the card; the sleep only avoids spinning.
        sleep(Duration::from_millis(20)).await;
    }
}
