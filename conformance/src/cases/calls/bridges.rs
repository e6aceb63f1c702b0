//! The relays at which the target opens bridges. The link carries the offer, but no packet.

use serde_json::json;

use super::{Phone, TIMEOUT, WITH_CALLS};
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::stack::body::kind;
use crate::stack::call::bridge_token;
use crate::stack::card::Card;
use crate::stack::v1::BridgeOpen;
use crate::verdict::{CaseResult, Verdict, check};

async fn relay_with_bridges(ctx: &mut Ctx, name: &str) -> Result<MockRelay, Verdict> {
    let relay = MockRelay::start(ctx, name).await?;
    relay.set_behaviour(|behaviour| behaviour.has_bridges = true);
    Ok(relay)
}

fn opening(call: &Call) -> Option<BridgeOpen> {
    let Call::Bridge(open) = call else { return None };
    Some(open.clone())
}

async fn at_callee(ctx: &mut Ctx, is_callee: bool) -> CaseResult {
    let own = relay_with_bridges(ctx, "relay-1").await?;
    let hers = relay_with_bridges(ctx, "relay-2").await?;
    let settings = json!({"beacons": false, "relays": [own.setting()]});
    let mut user = ctx.own_controlled_target(&settings).await?;
    user.control.execute("calls.take", json!({})).await?;
    let is_proof = |call: &Call| matches!(call, Call::Proof(_)).then_some(());
    own.first("the target does not register", TIMEOUT, is_proof).await?;
    let mut ada = Phone::connect(ctx, 0).await?;
    let mut card = Card { features: WITH_CALLS.to_vec(), ..ada.peer.person.card(1, ctx.now() + 1) };
    card.contact.iter_mut().for_each(|part| part.relays = vec![hers.entry()]);
    let signed = card.signed(&ada.peer.person.identity_seed);
    ada.peer.send(ctx, kind::CARD, &signed).await?;
    let (offer, callee, right, wrong) = if is_callee {
        (ada.dial(ctx).await?.0.offer, &ada.peer.card, &own, &hers)
    } else {
        (ada.get_called(&mut user.control).await?, &card, &hers, &own)
    };
    // The relay refuses the bridge. By the retry, the target has had time for any other relay.
    let opened = right.wait(2, TIMEOUT, opening).await;
    check(wrong.calls(opening).is_empty(), || "a bridge is opened at the caller's relay".into())?;
    let Some((_, open)) = opened.first() else {
        return Err(Verdict::Inconclusive("no bridge is opened at the callee's relay".to_owned()));
    };
    check(open.token == bridge_token(&offer.token, &callee.identity, &right.key()), || {
        "the bridge has another token".to_owned()
    })?;
    check(
        open.is_callee == is_callee && callee.mailbox(1).is_some_and(|it| open.mailbox == it),
        || "the bridge has another side or mailbox".to_owned(),
    )
}

#[rustfmt::skip] // a table
pub(in crate::cases) const SCRIPTS: &[Script] = &[
    script!("call.bridge-as-callee", "CAL-14",
        "The caller sends no packet. The target opens a bridge at its own relay, and not at hers.",
        at_callee, true).shim().needs(&["relays"]),
    script!("call.bridge-as-caller", "CAL-14",
        "The callee does not join. The target opens a bridge at her relay, and not at its own.",
        at_callee, false).shim().needs(&["relays"]),
];
