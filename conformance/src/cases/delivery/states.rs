//! The delivery state shown to the user, and the evidence for it (`spec/delivery.md`, sections 1
//! and 3).

use serde_json::json;

use crate::cases::{Script, script};
use crate::control::{ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::received::{confirm, decline, receive_and_ack, wait_for_message};
use crate::stack::card::Card;
use crate::stack::v1::{AckResult, RefusalReason};
use crate::stage::{
    LinkOptions, answer, connect_contact, connect_contact_with_card, send_expect_stored, settle,
    text_changed,
};
use crate::verdict::{CaseResult, Verdict, check};

/// A target whose user has written to Ada, who is linked and accepts envelopes.
struct Fixture {
    user: ControlledTarget,
    ada: Person,
    link: Box<Link>,
    card: Card,
    message_id: [u8; 32],
}

impl Fixture {
    async fn new(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let mut user = ctx.own_controlled_target(&json!({})).await?;
        let ada = Person::contact(0);
        // Her published key has expired, so present a valid one.
        drop(connect_contact(ctx, &ada, &LinkOptions::quiet()).await?);
        let message_id = user.control.send(&ada, "how it goes").await?;
        user.control.wait_for_state(&message_id, "queued").await?;
        let (link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
        Ok(Self { user, ada, link, card, message_id })
    }

    async fn expect_state(&mut self, word: &str) -> CaseResult {
        self.user.control.wait_for_state(&self.message_id, word).await
    }
}

async fn handed(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx).await?;
    let written = wait_for_message(&mut scene.link, &scene.ada, &scene.message_id).await?;
    scene.expect_state("queued").await?;
    decline(&mut scene.link, &written, RefusalReason::Quota).await;
    settle(&mut scene.link).await?;
    scene.expect_state("queued").await?;
    // It is resent on a new link.
    let mut link = connect_contact(ctx, &scene.ada, &LinkOptions::default()).await?;
    let again = wait_for_message(&mut link, &scene.ada, &scene.message_id).await?;
    answer(&mut link, &again.parcel(), AckResult::Duplicate).await;
    settle(&mut link).await?;
    scene.expect_state("handed").await?;
    let (_, count) = scene.user.control.state(&scene.message_id).await?;
    check(count == 1, || format!("handed to {count}, and one peer has acknowledged it"))
}

async fn not_without_receipt(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx).await?;
    let written = receive_and_ack(&mut scene.link, &scene.ada, &scene.message_id).await?;
    scene.expect_state("handed").await?;
    // A receipt for a different message.
    let mut other = written.confirmation();
    other.message_id = ctx.fresh.array();
    let Fixture { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[other]).await?;
    scene.expect_state("handed").await?;
    let Fixture { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[written.confirmation()]).await?;
    scene.expect_state("delivered").await
}

async fn receipt_with_wrong_hash(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx).await?;
    let written = receive_and_ack(&mut scene.link, &scene.ada, &scene.message_id).await?;
    let mut other = written.confirmation();
    other.signed_hash = ctx.fresh.array();
    let Fixture { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[other]).await?;
    scene.expect_state("handed").await?;
    let Fixture { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[written.confirmation()]).await?;
    scene.expect_state("delivered").await
}

/// Ben sends an otherwise correct receipt for Ada's message.
async fn receipt_from_third_party(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx).await?;
    let written = receive_and_ack(&mut scene.link, &scene.ada, &scene.message_id).await?;
    let ben = Person::contact(1);
    let (mut to_ben, for_ben) =
        connect_contact_with_card(ctx, &ben, &LinkOptions::default()).await?;
    confirm(ctx, &mut to_ben, &ben, &for_ben, &[written.confirmation()]).await?;
    scene.expect_state("handed").await?;
    let Fixture { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[written.confirmation()]).await?;
    scene.expect_state("delivered").await
}

async fn after_restart(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx).await?;
    let written = receive_and_ack(&mut scene.link, &scene.ada, &scene.message_id).await?;
    let cyr = Person::contact(2);
    drop(connect_contact(ctx, &cyr, &LinkOptions::quiet()).await?);
    let queued = scene.user.control.send(&cyr, "to nobody here").await?;
    scene.expect_state("handed").await?;
    scene.user.restart(ctx).await?;
    scene.expect_state("handed").await?;
    let (mut link, card) =
        connect_contact_with_card(ctx, &scene.ada, &LinkOptions::default()).await?;
    confirm(ctx, &mut link, &scene.ada, &card, &[written.confirmation()]).await?;
    scene.expect_state("delivered").await?;
    scene.user.restart(ctx).await?;
    scene.expect_state("delivered").await?;
    scene.user.control.wait_for_state(&queued, "queued").await
}

/// State precedence: cancelled overrides handed, delivered overrides cancelled, and read overrides
/// all.
async fn state_precedence(ctx: &mut Ctx) -> CaseResult {
    let mut scene = Fixture::new(ctx).await?;
    let written = receive_and_ack(&mut scene.link, &scene.ada, &scene.message_id).await?;
    scene.expect_state("handed").await?;
    let id = json!({"message_id": hex(&scene.message_id)});
    scene.user.control.execute("cancel", id).await?;
    scene.expect_state("cancelled").await?;
    let Fixture { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[written.confirmation()]).await?;
    scene.expect_state("delivered").await?;
    let mut read = written.confirmation();
    read.kind = 2;
    let Fixture { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[read]).await?;
    scene.expect_state("read").await
}

async fn of_newer_version(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = connect_contact_with_card(ctx, &ada, &LinkOptions::default()).await?;
    let later = text_changed(ctx, &ada, &card, |letter| letter.signed.body_type = 0x0777)?;
    send_expect_stored(&mut link, &later.parcel, 0).await?;
    let inbox = user.control.execute_for("inbox", &ada).await?;
    let mut messages = inbox["messages"].as_array().into_iter().flatten();
    check(messages.any(|message| message["message_id"] == hex(&later.message_id)), || {
        "a message from a newer version is not in the inbox".to_owned()
    })
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("state.handed", "DLV-03",
        "Ada refuses a message, then accepts it. Its state is queued, then handed to one peer.",
        handed).shim(),
    script!("state.no-receipt", "DLV-04",
        "Ada has one message and confirms another. The first is handed, and delivered only by \
         its own receipt.",
        not_without_receipt).shim(),
    script!("state.other-words", "DLV-06",
        "A receipt with a wrong signed_hash. The message is handed, and delivered only by the \
         right one.",
        receipt_with_wrong_hash).shim(),
    script!("state.other-sender", "DLV-05",
        "Ben confirms a message to Ada. It is handed, and delivered only by her own receipt.",
        receipt_from_third_party).shim(),
    script!("state.restart", "DLV-01",
        "SIGKILL after each piece of delivery evidence. The state survives the restart.",
        after_restart).shim(),
    script!("state.newer-version", "SEA-36",
        "A body type of a later version. It is in the inbox.", of_newer_version).shim(),
    script!("state.order", "DLV-02",
        "Handed, cancelled, confirmed, read. Each state replaces the previous one.",
        state_precedence).shim(),
];
