//! The target as a client of mock relays run by the suite (`spec/relaying.md`).

pub mod asking;
pub mod leaving;
pub mod own;
pub mod reading;
pub mod secured;

use std::time::Duration;

use serde_json::json;

use crate::ctx::Ctx;
use crate::people::Person;
use crate::served::{Call, Served};
use crate::stage::Start;
use crate::target::Spawned;
use crate::verdict::Verdict;

/// Timeout for the target's relay operations, allowing for a retry backoff.
pub(crate) const PATIENCE: Duration = Duration::from_secs(6);

/// Starts a dedicated target configured with these relays.
pub(super) async fn with_own(ctx: &mut Ctx, relays: &[&Served]) -> Result<Spawned, Verdict> {
    let relays: Vec<_> = relays.iter().map(|relay| relay.setting()).collect();
    ctx.own_target(&json!({"relays": relays})).await
}

/// Returns link options that present a card listing these relays.
pub(super) fn naming(ctx: &Ctx, person: &Person, relays: &[&Served]) -> Start {
    let mut card = person.card(1, ctx.now());
    if let Some(part) = &mut card.contact {
        part.relays = relays.iter().map(|relay| relay.entry()).collect();
    }
    Start { card: Some(card.signed(&person.identity_seed)), ..Start::default() }
}

/// Returns a filter for envelopes deposited for a mailbox.
pub(super) fn left_for(mailbox: [u8; 32]) -> impl Fn(&Call) -> Option<Vec<u8>> {
    move |call| match call {
        // The mailbox follows the layout and suite fields.
        Call::Deposit { request, .. } if request.envelope.get(3..35) == Some(&mailbox[..]) => {
            Some(request.envelope.clone())
        }
        _ => None,
    }
}
