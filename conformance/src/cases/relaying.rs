//! The target as a client of mock relays run by the suite (`spec/relaying.md`).

pub mod card_fetch;
pub mod deposit;
pub mod own;
pub mod requests;
pub mod tls;

use std::time::Duration;

use serde_json::json;

use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::people::Person;
use crate::stage::LinkOptions;
use crate::target::SpawnedTarget;
use crate::verdict::Verdict;

/// Timeout for the target's relay operations, allowing for a retry backoff.
pub(crate) const RELAY_TIMEOUT: Duration = Duration::from_secs(6);

/// Starts a dedicated target configured with these relays.
pub(super) async fn target_with_relays(
    ctx: &mut Ctx,
    relays: &[&MockRelay],
) -> Result<SpawnedTarget, Verdict> {
    let relays: Vec<_> = relays.iter().map(|relay| relay.setting()).collect();
    ctx.own_target(&json!({"relays": relays})).await
}

/// Returns link options that present a card listing these relays.
pub(super) fn start_with_relays(ctx: &Ctx, person: &Person, relays: &[&MockRelay]) -> LinkOptions {
    let mut card = person.card(1, ctx.now());
    if let Some(part) = &mut card.contact {
        part.relays = relays.iter().map(|relay| relay.entry()).collect();
    }
    LinkOptions { card: Some(card.signed(&person.identity_seed)), ..LinkOptions::default() }
}

/// Returns a filter for envelopes deposited for a mailbox.
pub(super) fn deposits_for(mailbox: [u8; 32]) -> impl Fn(&Call) -> Option<Vec<u8>> {
    move |call| match call {
        // The mailbox follows the layout and suite fields.
        Call::Deposit { request, .. } if request.envelope.get(3..35) == Some(&mailbox[..]) => {
            Some(request.envelope.clone())
        }
        _ => None,
    }
}
