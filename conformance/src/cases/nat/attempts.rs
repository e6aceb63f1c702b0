//! The steps of an attempt (`spec/nat.md`, sections 2, 3 and 6).

use super::Fixture;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::stack::envelope::HOUR_MS;
use crate::stack::nat::is_public;
use crate::stack::nat::kind::{ANSWER, OFFER, READY, REQUEST};
use crate::verdict::{CaseResult, Verdict, check};

async fn expiry(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "ask").await?;
    fixture.connect().await?;
    let (_, request) = fixture.receive(REQUEST).await?;
    let life = request.envelope.expires_at.saturating_sub(ctx.now());
    check((1..=2 * HOUR_MS).contains(&life), || format!("a Request expires in {life} ms"))
}

async fn other_session(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "always").await?;
    let (session, other) = (fixture.reach_ready(ctx).await?, ctx.fresh.array());
    fixture.send(ctx, OFFER, other).await?;
    fixture.expect_silence("after an Offer of another session").await?;
    fixture.send(ctx, OFFER, session).await?;
    fixture.expect(ANSWER, session).await.map(drop)
}

async fn other_state(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "ask").await?;
    fixture.connect().await?;
    let session = fixture.receive(REQUEST).await?.0.session;
    fixture.send(ctx, OFFER, session).await?;
    fixture.send(ctx, ANSWER, session).await?;
    fixture.expect_silence("after an Offer and an Answer in the state requested").await?;
    fixture.send(ctx, READY, session).await?;
    fixture.expect(OFFER, session).await.map(drop)
}

async fn old_request(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "always").await?;
    let (session, sent_at) = (ctx.fresh.array(), ctx.now() - 2 * HOUR_MS - 60_000);
    fixture.send_at(ctx, REQUEST, session, sent_at).await?;
    fixture.expect_silence("after a Request that is over two hours old").await?;
    fixture.reach_ready(ctx).await.map(drop)
}

async fn replayed_request(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "always").await?;
    let (session, other) = (fixture.reach_ready(ctx).await?, ctx.fresh.array());
    fixture.send_at(ctx, REQUEST, other, fixture.clock).await?;
    fixture.send(ctx, REQUEST, session).await?;
    fixture.expect_silence("after a Request that is repeated or not later").await?;
    fixture.reach_ready(ctx).await.map(drop)
}

async fn crossing(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "ask").await?;
    fixture.connect().await?;
    let (own, hers) = (fixture.receive(REQUEST).await?.0.session, ctx.fresh.array());
    fixture.send(ctx, REQUEST, hers).await?;
    let is_lower = fixture.user.control.card().await?.identity < fixture.contact.identity();
    let (kind, session) = if is_lower { (REQUEST, own) } else { (READY, hers) };
    fixture.expect(kind, session).await.map(drop)
}

async fn loopback_candidate(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "always").await?;
    let session = fixture.reach_ready(ctx).await?;
    fixture.send(ctx, OFFER, session).await?;
    let answer = fixture.expect(ANSWER, session).await?;
    let mut offered = answer.endpoint.iter().flat_map(|endpoint| &endpoint.candidates);
    let private = offered.find(|candidate| !is_public(candidate));
    check(private.is_none(), || format!("the target offers {private:?}"))?;
    fixture.wait_for_marker().await?;
    check(!fixture.candidate.has_datagram(), || "the target probes a loopback address".to_owned())
}

async fn foreign_stun(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "always").await?;
    let session = fixture.reach_ready(ctx).await?;
    fixture.send(ctx, OFFER, session).await?;
    fixture.expect(ANSWER, session).await?;
    check(!fixture.her_stun.has_datagram(), || {
        "the target queries the STUN server of a contact's relay".to_owned()
    })?;
    if !fixture.own_stun.has_datagram() {
        return Err(Verdict::NotTested("the target queries no STUN server on loopback".to_owned()));
    }
    Ok(())
}

async fn answerer(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "always").await?;
    let session = fixture.reach_ready(ctx).await?;
    fixture.send(ctx, OFFER, session).await?;
    fixture.expect(ANSWER, session).await.map(drop)
}

async fn offerer(ctx: &mut Ctx) -> CaseResult {
    let mut fixture = Fixture::new(ctx, "ask").await?;
    fixture.connect().await?;
    let session = fixture.receive(REQUEST).await?.0.session;
    fixture.send(ctx, READY, session).await?;
    fixture.expect(OFFER, session).await.map(drop)
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("nat.expiry", "NAT-06",
        "The user starts an attempt. A Request that expires within two hours is deposited at \
         Ada's relay.", expiry).shim(),
    script!("nat.other-session", "NAT-07",
        "After Ready, an Offer of another session is ignored. The right one gets an Answer.",
        other_session).shim(),
    script!("nat.other-state", "NAT-07",
        "After the target's Request, an Offer and an Answer are ignored. Ready gets an Offer.",
        other_state).shim(),
    script!("nat.request-old", "NAT-08",
        "A Request that was sent 121 minutes ago is ignored. A new one gets Ready.",
        old_request).shim(),
    script!("nat.request-replayed", "NAT-08",
        "After Ready, Requests with the same session or the same time are ignored. A new one gets \
         Ready.", replayed_request).shim(),
    script!("nat.crossing", "NAT-09",
        "Both sides send a Request. The target repeats its own if its identity key is lower, and \
         otherwise sends Ready.", crossing).shim(),
    script!("nat.loopback-candidate", "NAT-12",
        "Ada offers a loopback address. The target does not probe it, and its Answer has only \
         public candidates.", loopback_candidate).shim(),
    script!("nat.foreign-stun", "NAT-22",
        "Both sides' relays announce a STUN port. The target queries only that of its own.",
        foreign_stun).shim(),
    script!("nat.answerer", "NAT-26",
        "The user's setting is always. Ada's Request gets Ready, and her Offer gets an Answer.",
        answerer).shim(),
    script!("nat.offerer", "NAT-26",
        "The user starts an attempt. Ada gets a Request, and an Offer after her Ready.",
        offerer).shim(),
];
