//! The records that the target exchanges with its own linked device.

use serde_json::json;

use super::linking::Linked;
use super::{WITH_DEVICES, WITH_PUSH, contact_names, expect_shown, link_contact, start};
use crate::cases::actions::shown;
use crate::cases::{Script, script};
use crate::control::hex;
use crate::ctx::Ctx;
use crate::people::Person;
use crate::received::{ReceivedMessage, wait_for_message};
use crate::stack::body::{kind, timed};
use crate::stack::device::{self, ERASED, HISTORY, RECORD, our_record, record_id, their_record};
use crate::stack::push::QUIET;
use crate::stack::seal::Signed;
use crate::verdict::{CaseResult, Verdict, check};

impl Linked {
    /// Returns a text of Ada's that the target has not received.
    fn text(&self, ctx: &mut Ctx) -> Result<Signed, Verdict> {
        Ok(self.ada.peer.write(ctx, kind::TEXT, b"hello")?.signed)
    }

    /// Writes to a contact on the phone. Returns the text, and the message that the contact gets.
    async fn write_on_phone(
        &mut self,
        ctx: &mut Ctx,
        features: &[u8],
    ) -> Result<(Signed, ReceivedMessage), Verdict> {
        let mut ben = link_contact(ctx, 1, features).await?.peer;
        let text = Signed {
            audience: ben.person.identity(),
            sender: ben.card.identity,
            device_id: self.phone.peer.person.device_id,
            chain_id: [0; 8],
            counter: 0,
            ..self.text(ctx)?
        };
        self.phone.send(ctx, &[our_record(&text)]).await?;
        let message = wait_for_message(&mut ben.link, &ben.person, &text.message_id()).await?;
        Ok((text, message))
    }
}

async fn history(ctx: &mut Ctx) -> CaseResult {
    let (mut user, mut ada) = start(ctx).await?;
    let theirs = ada.peer.send(ctx, kind::TEXT, b"hello").await?.id();
    let ours = user.control.send(&Person::contact(0), "hello").await?;
    let mut linked = Linked::link(ctx, user, ada).await?;
    for id in [theirs, ours] {
        linked.phone.expect_record(ctx, id, HISTORY).await?;
    }
    let later = linked.ada.peer.send(ctx, kind::TEXT, b"hello").await?.id();
    linked.phone.expect_record(ctx, later, RECORD).await
}

async fn timed_history(ctx: &mut Ctx) -> CaseResult {
    let (user, mut ada) = start(ctx).await?;
    let first = ada.peer.send(ctx, kind::TEXT, b"hello").await?.id();
    let brief = ada.peer.send(ctx, kind::TIMED, &timed(3600, kind::TEXT, b"brief")).await?.id();
    let last = ada.peer.send(ctx, kind::TEXT, b"hello").await?.id();
    let mut phone = Linked::link(ctx, user, ada).await?.phone;
    for id in [first, last] {
        phone.expect_record(ctx, id, HISTORY).await?;
    }
    let is_brief =
        |item| [HISTORY, RECORD].iter().any(|code| record_id(item, *code) == Some(brief));
    check(!phone.received.iter().any(is_brief), || "the history has a timed text".to_owned())
}

async fn signed_later(ctx: &mut Ctx) -> CaseResult {
    let (text, message) = Linked::start(ctx).await?.write_on_phone(ctx, &[]).await?;
    let signed = message.opened.signed;
    check(signed.counter > 0, || "the signed text has no place in a chain".to_owned())?;
    check((signed.sent_at, signed.body) == (text.sent_at, text.body), || {
        "the signed text differs from the one that was written".to_owned()
    })
}

async fn quiet_repeat(ctx: &mut Ctx) -> CaseResult {
    let mut linked = Linked::start(ctx).await?;
    let mut older = WITH_PUSH.to_vec();
    older[0] = 0x22;
    for (features, is_quiet) in [(older.as_slice(), false), (WITH_PUSH, true)] {
        let (_, message) = linked.write_on_phone(ctx, features).await?;
        check(message.envelope.ext.starts_with(&QUIET) == is_quiet, || {
            format!("the envelope is quiet: {}", !is_quiet)
        })?;
    }
    Ok(())
}

async fn choices(ctx: &mut Ctx) -> CaseResult {
    let mut linked = Linked::start(ctx).await?;
    let _ben = link_contact(ctx, 1, WITH_DEVICES).await?;
    let (ben, now) = (Person::contact(1).identity(), ctx.now() + 1);
    for (revision, name) in [(now + 1, "Newer"), (now, "Older")] {
        linked.phone.send(ctx, &[device::person(&ben, revision, name, &[])]).await?;
        let found = contact_names(&mut linked.user.control).await?[hex(&ben)].take();
        check(found == "Newer", || format!("after the name {name}, he is shown as {found}"))?;
    }
    Ok(())
}

async fn records(ctx: &mut Ctx) -> CaseResult {
    let mut linked = Linked::start(ctx).await?;
    let text = linked.text(ctx)?;
    for edit in [Some((2, "newer")), Some((1, "older")), None] {
        linked.phone.send(ctx, &[their_record(&text, edit)]).await?;
        let found = shown(&mut linked.user.control, text.message_id()).await?.unwrap_or_default();
        check(found["text"] == "newer", || format!("after {edit:?}, it is shown as {found}"))?;
    }
    Ok(())
}

async fn erased(ctx: &mut Ctx) -> CaseResult {
    let mut linked = Linked::start(ctx).await?;
    let mut texts = Vec::new();
    for _ in 0..2 {
        let text = linked.ada.peer.send(ctx, kind::TEXT, b"hello").await?;
        linked.phone.expect_record(ctx, text.id(), RECORD).await?;
        texts.push(text);
    }
    let erasure = |at: usize| (ERASED, texts[at].id().to_vec());
    linked.phone.send(ctx, &[erasure(0)]).await?;
    linked.user.control.execute("delete", json!({"message_id": hex(&texts[1].id())})).await?;
    linked.phone.receive(ctx, |item| (*item == erasure(1)).then_some(())).await?;
    for text in &texts {
        linked.phone.send(ctx, &[their_record(&text.signed, None)]).await?;
        expect_shown(&mut linked.user.control, &text.signed, false).await?;
    }
    Ok(())
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("device.history", "DEV-13",
        "A new device gets the earlier texts of both sides as history, and a later one as a \
         record.",
        history).shim(),
    script!("device.timed-history", "DEV-13",
        "A new device's history lacks a disappearing text.",
        timed_history).shim().needs(&["actions"]),
    script!("device.signed-later", "DEV-20",
        "A linked device writes to an older program. The target signs the text with the same id.",
        signed_later).shim(),
    script!("device.choices", "DEV-21",
        "A linked device sends a contact's newer name, and then an older one. The newer stays.",
        choices).shim(),
    script!("device.records", "DEV-22",
        "Records with an older edit and with none follow that of an edit. The edit stays.",
        records).shim().needs(&["actions"]),
    script!("device.erased", "DEV-23",
        "Each device deletes a text. Both are gone, and their records do not bring them back.",
        erased).shim().needs(&["actions"]),
    script!("device.quiet-repeat", "DEV-27",
        "The target signs a linked device's text. It is quiet only for a contact who gets copies.",
        quiet_repeat).shim().needs(&["notifications"]),
];
