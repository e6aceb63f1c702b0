//! The delivery state shown to the user, and the evidence for it (`spec/delivery.md`, sections 1
//! and 3).

use serde_json::json;

use crate::cases::{Script, script};
use crate::control::{Operated, hex};
use crate::ctx::Ctx;
use crate::peer::Link;
use crate::people::Person;
use crate::stack::card::Card;
use crate::stack::v1::{AckResult, RefusalReason};
use crate::stage::{Start, answer, arrive, meet, settle, stored, text_changed};
use crate::verdict::{Judged, Verdict, check};
use crate::written::{comes, confirm, decline, taken};

/// A target whose user has written to Ada, who is linked and accepts envelopes.
struct Scene {
    user: Operated,
    ada: Person,
    link: Box<Link>,
    card: Card,
    message_id: [u8; 32],
}

impl Scene {
    async fn new(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let mut user = ctx.own_user(&json!({})).await?;
        let ada = Person::contact(0);
        // Her published key has expired, so present a valid one.
        drop(arrive(ctx, &ada, &Start::quiet()).await?);
        let message_id = user.control.send(&ada, "how it goes").await?;
        user.control.shows(&message_id, "queued").await?;
        let (link, card) = meet(ctx, &ada, &Start::default()).await?;
        Ok(Self { user, ada, link, card, message_id })
    }

    async fn shows(&mut self, word: &str) -> Judged {
        self.user.control.shows(&self.message_id, word).await
    }
}

async fn handed(ctx: &mut Ctx) -> Judged {
    let mut scene = Scene::new(ctx).await?;
    let written = comes(&mut scene.link, &scene.ada, &scene.message_id).await?;
    scene.shows("queued").await?;
    decline(&mut scene.link, &written, RefusalReason::Quota).await;
    settle(&mut scene.link).await?;
    scene.shows("queued").await?;
    // It is resent on a new link.
    let mut link = arrive(ctx, &scene.ada, &Start::default()).await?;
    let again = comes(&mut link, &scene.ada, &scene.message_id).await?;
    answer(&mut link, &again.parcel(), AckResult::Duplicate).await;
    settle(&mut link).await?;
    scene.shows("handed").await?;
    let (_, count) = scene.user.control.state(&scene.message_id).await?;
    check(count == 1, || format!("handed to {count}, and one peer has acknowledged it"))
}

async fn not_without_receipt(ctx: &mut Ctx) -> Judged {
    let mut scene = Scene::new(ctx).await?;
    let written = taken(&mut scene.link, &scene.ada, &scene.message_id).await?;
    scene.shows("handed").await?;
    // A receipt for a different message.
    let mut other = written.confirmation();
    other.message_id = ctx.fresh.array();
    let Scene { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[other]).await?;
    scene.shows("handed").await?;
    let Scene { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[written.confirmation()]).await?;
    scene.shows("delivered").await
}

async fn other_words(ctx: &mut Ctx) -> Judged {
    let mut scene = Scene::new(ctx).await?;
    let written = taken(&mut scene.link, &scene.ada, &scene.message_id).await?;
    let mut other = written.confirmation();
    other.signed_hash = ctx.fresh.array();
    let Scene { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[other]).await?;
    scene.shows("handed").await?;
    let Scene { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[written.confirmation()]).await?;
    scene.shows("delivered").await
}

/// Ben sends an otherwise correct receipt for Ada's message.
async fn of_another(ctx: &mut Ctx) -> Judged {
    let mut scene = Scene::new(ctx).await?;
    let written = taken(&mut scene.link, &scene.ada, &scene.message_id).await?;
    let ben = Person::contact(1);
    let (mut to_ben, for_ben) = meet(ctx, &ben, &Start::default()).await?;
    confirm(ctx, &mut to_ben, &ben, &for_ben, &[written.confirmation()]).await?;
    scene.shows("handed").await?;
    let Scene { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[written.confirmation()]).await?;
    scene.shows("delivered").await
}

async fn after_restart(ctx: &mut Ctx) -> Judged {
    let mut scene = Scene::new(ctx).await?;
    let written = taken(&mut scene.link, &scene.ada, &scene.message_id).await?;
    let cyr = Person::contact(2);
    drop(arrive(ctx, &cyr, &Start::quiet()).await?);
    let queued = scene.user.control.send(&cyr, "to nobody here").await?;
    scene.shows("handed").await?;
    scene.user.restart(ctx).await?;
    scene.shows("handed").await?;
    let (mut link, card) = meet(ctx, &scene.ada, &Start::default()).await?;
    confirm(ctx, &mut link, &scene.ada, &card, &[written.confirmation()]).await?;
    scene.shows("delivered").await?;
    scene.user.restart(ctx).await?;
    scene.shows("delivered").await?;
    scene.user.control.shows(&queued, "queued").await
}

/// State precedence: cancelled overrides handed, delivered overrides cancelled, and read overrides
/// all.
async fn in_order(ctx: &mut Ctx) -> Judged {
    let mut scene = Scene::new(ctx).await?;
    let written = taken(&mut scene.link, &scene.ada, &scene.message_id).await?;
    scene.shows("handed").await?;
    let id = json!({"message_id": hex(&scene.message_id)});
    scene.user.control.have("cancel", id).await?;
    scene.shows("cancelled").await?;
    let Scene { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[written.confirmation()]).await?;
    scene.shows("delivered").await?;
    let mut read = written.confirmation();
    read.kind = 2;
    let Scene { ada, link, card, .. } = &mut scene;
    confirm(ctx, link, ada, card, &[read]).await?;
    scene.shows("read").await
}

async fn of_newer_version(ctx: &mut Ctx) -> Judged {
    let mut user = ctx.own_user(&json!({})).await?;
    let ada = Person::contact(0);
    let (mut link, card) = meet(ctx, &ada, &Start::default()).await?;
    let later = text_changed(ctx, &ada, &card, |letter| letter.signed.body_type = 0x0777)?;
    stored(&mut link, &later.parcel, 0).await?;
    let inbox = user.control.about("inbox", &ada).await?;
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
        other_words).shim(),
    script!("state.other-sender", "DLV-05",
        "Ben confirms a message to Ada. It is handed, and delivered only by her own receipt.",
        of_another).shim(),
    script!("state.restart", "DLV-01",
        "SIGKILL after each piece of delivery evidence. The state survives the restart.",
        after_restart).shim(),
    script!("state.newer-version", "SEA-36",
        "A body type of a later version. It is in the inbox.", of_newer_version).shim(),
    script!("state.order", "DLV-02",
        "Handed, cancelled, confirmed, read. Each state replaces the previous one.",
        in_order).shim(),
];
