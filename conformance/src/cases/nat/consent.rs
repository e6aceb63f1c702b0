//! The conditions under which a node sends signals (`spec/nat.md`, sections 1 and 2).

use super::Fixture;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::people::Person;
use crate::socks::ProxyBehaviour;
use crate::stack::body::Body;
use crate::stack::crypto::public;
use crate::stack::nat::kind::{ANSWER, OFFER, READY, REQUEST};
use crate::stack::recovery::{ITEM_EARLIER, ITEM_RECOVERY, Statement, item, recovery_hash};
use crate::verdict::{CaseResult, check};

/// Checks that a Request is answered when the user consents, and not before.
async fn expect_prompt(ctx: &mut Ctx, fixture: &mut Fixture) -> CaseResult {
    let session = ctx.fresh.array();
    fixture.send(ctx, REQUEST, session).await?;
    fixture.send(ctx, OFFER, session).await?;
    fixture.expect_silence("without its user's consent").await?;
    fixture.connect().await?;
    fixture.expect(READY, session).await.map(drop)
}

async fn by_default(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::start(ctx, None).await?;
    fixture.present_card(ctx, |_| {}).await?;
    expect_prompt(ctx, &mut fixture).await
}

/// The user changes from `always` to the first of these settings, and then to the others.
async fn withdrawn(ctx: &mut Ctx, settings: &[&str]) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "always").await?;
    let session = fixture.reach_ready(ctx).await?;
    for consent in settings {
        fixture.set_consent(consent).await?;
    }
    fixture.send(ctx, OFFER, session).await?;
    fixture.expect_silence("in an attempt whose consent was withdrawn").await?;
    fixture.set_consent("always").await?;
    let session = fixture.reach_ready(ctx).await?;
    fixture.send(ctx, OFFER, session).await?;
    fixture.expect(ANSWER, session).await.map(drop)
}

async fn refusal(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "never").await?;
    let session = ctx.fresh.array();
    fixture.send(ctx, REQUEST, session).await?;
    fixture.expect_silence("for a Request that it refuses").await?;
    let messages = fixture.her_relay.calls(fixture.messages());
    let mut bodies = messages.iter().map(|(_, message)| &message.opened.body);
    // The target's card has changed since Ada's import, because it names a relay now.
    let is_unrelated = |body: &&Body| match body {
        Body::Text(text) => text == "marker",
        other => matches!(other, Body::Card(_)),
    };
    let reply = bodies.find(|body| !is_unrelated(body));
    check(reply.is_none(), || format!("a refused Request is answered with {reply:?}"))?;
    fixture.set_consent("always").await?;
    fixture.reach_ready(ctx).await.map(drop)
}

/// Checks that neither a Request nor the user's command yields a signal.
async fn expect_no_attempt(ctx: &mut Ctx, fixture: &mut Fixture, why: &str) -> CaseResult {
    // The target may refuse either command.
    let mut arguments = fixture.identity();
    let _refused = fixture.user.control.request("direct.connect", arguments.clone()).await?;
    arguments["consent"] = "always".into();
    match fixture.user.control.request("direct.consent", arguments).await? {
        Err(error) if error.error != "refused" => return Err(error.verdict("direct.consent")),
        _ => {}
    }
    let session = ctx.fresh.array();
    fixture.send(ctx, REQUEST, session).await?;
    fixture.send(ctx, OFFER, session).await?;
    fixture.expect_silence(why).await
}

async fn safety(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::start(ctx, Some(ProxyBehaviour::Tor)).await?;
    fixture.present_card(ctx, |_| {}).await?;
    expect_no_attempt(ctx, &mut fixture, "with Safety on").await
}

async fn older_program(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::start(ctx, None).await?;
    fixture.present_card(ctx, |card| card.features.clear()).await?;
    expect_no_attempt(ctx, &mut fixture, "to a contact without feature bit 9").await?;
    fixture.present_card(ctx, |_| {}).await?;
    fixture.set_consent("always").await?;
    fixture.reach_ready(ctx).await.map(drop)
}

async fn successor(ctx: &mut Ctx) -> CaseResult {
    let (mut fixture, recovery_key) = (Fixture::start(ctx, None).await?, ctx.fresh.array());
    let hash = item(ITEM_RECOVERY, &recovery_hash(&public(&recovery_key)));
    fixture.present_card(ctx, |card| card.ext = hash).await?;
    fixture.set_consent("always").await?;
    fixture.reach_ready(ctx).await?;
    let successor = Person::stranger(&mut ctx.fresh);
    let (old, new) = (fixture.contact.identity(), successor.identity());
    let statement = Statement::succession(&recovery_key, old, new, [7; 32]);
    (fixture.contact, fixture.consumed) = (successor, 0);
    fixture.present_card(ctx, |card| card.ext = item(ITEM_EARLIER, &statement.bytes())).await?;
    expect_prompt(ctx, &mut fixture).await
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("nat.no-consent", "NAT-01",
        "Ada sends a Request and an Offer. The target sends no signal and no datagram until its \
         user consents, and then Ready.", by_default).shim(),
    script!("nat.withdrawn", "NAT-01",
        "After Ready, the user changes from always to ask. Ada's Offer yields no signal and no \
         datagram.", withdrawn, &["ask"]).shim(),
    script!("nat.never", "NAT-18",
        "After Ready, the user changes to never and back to always. The attempt has ended, so \
         Ada's Offer is ignored.", withdrawn, &["never", "always"]).shim(),
    script!("nat.refusal", "NAT-03",
        "The user's setting for Ada is never. No message of any type answers her Request.",
        refusal).shim(),
    script!("nat.safety", "NAT-02",
        "Safety is on, and the user consents. The target sends Ada a text through Tor, but no \
         signal, and no datagram.", safety).shim().needs(&["tor"]),
    script!("nat.older-program", "NAT-05",
        "The user consents, but Ada's card lacks feature bit 9. She gets no signal until a newer \
         card has it.", older_program).shim(),
    script!("nat.successor", "NAT-19",
        "The user's setting for Ada is always. Her successor gets Ready only when the user \
         consents again.", successor).shim().needs(&["requests"]),
];
