//! A new device that asks the target to link it, and its unlinking.

use serde_json::json;

use super::{
    Device, WITH_DEVICES, WITHOUT_DEVICES, card_with, device_card, expect_shown, link_contact,
    main_card, start, wait_for_new_secrets,
};
use crate::cases::fixtures::Contact;
use crate::cases::{Script, script};
use crate::control::{Control, ControlledTarget};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::received::{ReceivedMessage, next};
use crate::stack::body::{Body, kind};
use crate::stack::card::Card;
use crate::stack::crypto::verify;
use crate::stack::device::{
    self, EXT_DEVICES, LinkCode, UNLINK, certificate_in, ext_item, link_request, their_record,
};
use crate::stack::invite::Invite;
use crate::stage::send_parcel;
use crate::verdict::{CaseResult, Verdict, check};

const DIGITS: &str = "271828";
const WRONG_DIGITS: &str = "271829";
const CODE_LIFE_MS: u64 = 600_000;

/// A target, its contact Ada, and its own linked device.
pub(super) struct Linked {
    pub(super) user: ControlledTarget,
    pub(super) ada: Device,
    pub(super) phone: Device,
    certificate: Vec<u8>,
}

impl Linked {
    pub(super) async fn start(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let (user, ada) = start(ctx).await?;
        Self::link(ctx, user, ada).await
    }

    pub(super) async fn link(
        ctx: &mut Ctx,
        mut user: ControlledTarget,
        ada: Device,
    ) -> Result<Self, Verdict> {
        let code = open(&mut user.control).await?;
        let mut phone = ask(ctx, &code.secret).await?;
        confirm(&mut user.control, DIGITS, true).await?;
        let accept = phone.peer.receive(kind::CONTACT_ACCEPT).await?;
        let Body::ContactAccept { card, .. } = &accept.opened.body else {
            unreachable!("it has that type")
        };
        phone.peer.card =
            Card::read(card).map_err(|it| Verdict::Fail(format!("its card: {it}")))?;
        phone.peer.confirm(ctx, &accept).await?;
        let certificate = phone.receive(ctx, certificate_in).await?;
        phone
            .present(device_card(ctx, &phone.peer.person, &certificate, WITH_DEVICES), ctx)
            .await?;
        Ok(Self { user, ada, phone, certificate })
    }

    /// Checks that the phone is no longer listed or accepted, and that its secrets are replaced.
    async fn expect_unlinked(&mut self, ctx: &mut Ctx) -> CaseResult {
        let card = wait_for_new_secrets(&mut self.user.control, &self.phone.peer.card).await?;
        check(ext_item(&card, EXT_DEVICES).is_none_or(<[u8]>::is_empty), || {
            "the card still lists the device".to_owned()
        })?;
        let is_new = |it: &ReceivedMessage| {
            matches!(&it.opened.body, Body::Card(sent)
                if Card::read(sent).is_ok_and(|sent| sent.mailbox(1) == card.mailbox(1)))
        };
        let Contact { person, link, .. } = &mut self.ada.peer;
        next(link, person, &person.sealing_key(), "a contact gets no new card", is_new).await?;
        self.ada.peer.card = card;
        let (phone, text) = (&self.phone.peer.person, self.ada.peer.write(ctx, kind::TEXT, b"a")?);
        let cards = [device_card(ctx, phone, &self.certificate, WITH_DEVICES)];
        let body = device::body(0, &cards, &[their_record(&text.signed, None)]);
        let message = self.ada.seal_for(ctx, phone, &body)?;
        self.ada.expect_refused(&message).await?;
        expect_shown(&mut self.user.control, &text.signed, false).await
    }
}

async fn open(control: &mut Control) -> Result<LinkCode, Verdict> {
    let answer = control.execute("device.open", json!({})).await?;
    let code = LinkCode::read(answer["code"].as_str().unwrap_or_default());
    code.map_err(|error| Verdict::Fail(format!("the linking code: {error}")))
}

/// Asks as a new device that shows [`DIGITS`]. Any `Ack` will do, because the secret may be wrong.
async fn ask(ctx: &mut Ctx, secret: &[u8; 16]) -> Result<Device, Verdict> {
    let phone = Person::stranger(&mut ctx.fresh);
    let card = card_with(ctx, &phone, WITH_DEVICES, Vec::new());
    let text = link_request(secret, DIGITS) + "Phone";
    let (mut device, request) = Device::with_request(ctx, &phone, &card, &text).await?;
    send_parcel(&mut device.peer.link, &request.text.parcel, 0).await.map(|_| device)
}

/// Enters digits, and checks whether that lists a further device.
async fn confirm(control: &mut Control, digits: &str, links: bool) -> CaseResult {
    let listed = |card: Card| ext_item(&card, EXT_DEVICES).map_or(0, <[u8]>::len) / 32;
    let (before, arguments) = (listed(control.card().await?), json!({"digits": digits}));
    if links {
        control.execute("device.confirm", arguments).await?;
    } else {
        control.expect_refusal("device.confirm", arguments).await?;
    }
    let after = listed(control.card().await?);
    check(after == before + usize::from(links), || format!("the card lists {after} devices"))
}

async fn code(ctx: &mut Ctx) -> CaseResult {
    let (mut user, ada) = start(ctx).await?;
    let (first, second) = (open(&mut user.control).await?, open(&mut user.control).await?);
    check(first.secret != second.secret, || "two codes have one secret".to_owned())?;
    let (Invite::Bare { identity } | Invite::Full { identity, .. }) = second.invite else {
        return Err(Verdict::Fail("the code has a Tor invite".to_owned()));
    };
    check(identity == ada.peer.card.identity, || "the code names another person".to_owned())
}

async fn wrong_secret(ctx: &mut Ctx) -> CaseResult {
    let (mut user, _ada) = start(ctx).await?;
    let (old, new) = (open(&mut user.control).await?, open(&mut user.control).await?);
    let _wrong = ask(ctx, &old.secret).await?;
    confirm(&mut user.control, DIGITS, false).await?;
    let _right = ask(ctx, &new.secret).await?;
    check(user.control.requests().await?.is_empty(), || "a contact request is shown".to_owned())?;
    confirm(&mut user.control, DIGITS, true).await
}

async fn code_used(ctx: &mut Ctx) -> CaseResult {
    let (mut user, _ada) = start(ctx).await?;
    let code = open(&mut user.control).await?;
    for links in [true, false] {
        let _phone = ask(ctx, &code.secret).await?;
        confirm(&mut user.control, DIGITS, links).await?;
    }
    Ok(())
}

async fn code_expired(ctx: &mut Ctx) -> CaseResult {
    let (mut user, _ada) = start(ctx).await?;
    for (age, links) in [(CODE_LIFE_MS, false), (CODE_LIFE_MS - 60_000, true)] {
        let code = open(&mut user.control).await?;
        user.control.advance(ctx, age).await?;
        let _phone = ask(ctx, &code.secret).await?;
        confirm(&mut user.control, DIGITS, links).await?;
    }
    Ok(())
}

async fn wrong_digits(ctx: &mut Ctx) -> CaseResult {
    let (mut user, _ada) = start(ctx).await?;
    for errors in [3, 2] {
        let code = open(&mut user.control).await?;
        let _phone = ask(ctx, &code.secret).await?;
        for _ in 0..errors {
            confirm(&mut user.control, WRONG_DIGITS, false).await?;
        }
        confirm(&mut user.control, DIGITS, errors < 3).await?;
    }
    Ok(())
}

async fn listed(ctx: &mut Ctx) -> CaseResult {
    let Linked { phone, certificate, .. } = Linked::start(ctx).await?;
    let (card, key) = (&phone.peer.card, phone.peer.person.identity());
    check(ext_item(card, EXT_DEVICES) == Some(&key), || "the device is not listed".to_owned())?;
    let is_valid = certificate.split_last_chunk().is_some_and(|(start, signature)| {
        start.len() == 40
            && start.starts_with(&card.identity)
            && verify(&card.identity, "sign/device", &[start, &key], signature).is_ok()
    });
    check(is_valid, || "the certificate is invalid".to_owned())
}

async fn older_contact(ctx: &mut Ctx) -> CaseResult {
    let mut linked = Linked::start(ctx).await?;
    let mut ben = link_contact(ctx, 1, WITHOUT_DEVICES).await?;
    linked.user.control.send(&Person::contact(1), "hello").await?;
    ben.peer.receive_and_confirm(ctx, kind::TEXT).await?;
    let is_new = |it: &ReceivedMessage| it.opened.signed.body_type == kind::DEVICE;
    ben.peer.expect_none(ctx, "a device message to an older program", is_new).await?;
    // The cards of the user's devices follow once he has updated.
    ben.present(main_card(ctx, &Person::contact(1), &[]), ctx).await?;
    ben.peer.receive(kind::DEVICE).await.map(drop)
}

async fn unlinked(ctx: &mut Ctx) -> CaseResult {
    let mut linked = Linked::start(ctx).await?;
    linked.user.control.execute_for("device.unlink", &linked.phone.peer.person).await?;
    linked.expect_unlinked(ctx).await
}

async fn leaves(ctx: &mut Ctx) -> CaseResult {
    let mut linked = Linked::start(ctx).await?;
    let body = device::body(device::ONCE, &[], &[(UNLINK, Vec::new())]);
    let message = linked.phone.peer.write(ctx, kind::DEVICE, &body)?;
    // The phone's own link may end before its `Ack`.
    linked.ada.peer.deliver(&message).await?;
    linked.expect_unlinked(ctx).await
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("device.older-contact", "DEV-01",
        "The user has a linked device. A contact without the feature bit gets no device message.",
        older_contact).shim(),
    script!("device.listed", "DEV-02",
        "A device is linked. The card in the acceptance lists it, and it gets a valid certificate.",
        listed).shim(),
    script!("device.code", "DEV-10",
        "The user opens two linking codes. They are valid, and have different secrets.",
        code).shim(),
    script!("device.wrong-secret", "DEV-11",
        "A device asks with the secret of a replaced code. Its digits link nothing.",
        wrong_secret).shim(),
    script!("device.code-used", "DEV-12",
        "A second device asks with a code that has linked one. Its digits link nothing.",
        code_used).shim(),
    script!("device.code-expired", "DEV-12",
        "A code works after 9 minutes, and not after 10.", code_expired).shim(),
    script!("device.wrong-digits", "DEV-12",
        "The right digits link a device after two wrong entries, and not after three.",
        wrong_digits).shim(),
    script!("device.unlinked", "DEV-35",
        "The user unlinks a device. It leaves the card, the secrets are replaced, and its \
         messages are refused.",
        unlinked).shim(),
    script!("device.leaves", "DEV-35",
        "A linked device unlinks itself, with the same effects.", leaves).shim(),
];
