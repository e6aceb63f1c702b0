//! Contact requests sent through a relay (`spec/contacts.md`, section 2), and the return path for
//! the reply.

use serde_json::{Value, json};

use super::{RELAY_TIMEOUT, deposits_for};
use crate::cases::{Script, script};
use crate::control::ControlledTarget;
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::people::Person;
use crate::received::ReceivedMessage;
use crate::stack::body::Body;
use crate::stack::card::Card;
use crate::stack::crypto::public;
use crate::stack::drop;
use crate::stack::invite::Invite;
use crate::stack::relay::{RelayEntry, sign_drop};
use crate::stack::v1::{GetCardResponse, Msg};
use crate::verdict::{CaseResult, Verdict, check};

/// A remote user whose invite lists a relay that stores her intro card.
struct RemoteUser {
    eve: Person,
    relay: MockRelay,
}

impl RemoteUser {
    async fn new(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let far = Self {
            eve: Person::stranger(&mut ctx.fresh),
            relay: MockRelay::start(ctx, "hers").await?,
        };
        let (seq, mailbox) = (ctx.now(), public(&far.eve.intro_seed));
        let card = far.eve.card_bytes(0, seq);
        let blob = drop::seal(&far.eve.read_key, &ctx.fresh.array(), &mailbox, seq, &card);
        let signature = sign_drop(&far.eve.intro_seed, &mailbox, seq, &blob).to_vec();
        far.relay.drop_card(&mailbox, GetCardResponse { seq, blob, signature });
        Ok(far)
    }

    /// Makes the target's user add her, with a text.
    async fn add_to_target(&self, user: &mut ControlledTarget) -> CaseResult {
        let invite = Invite::Full {
            identity: self.eve.identity(),
            intro_mailbox: public(&self.eve.intro_seed),
            read_key: self.eve.read_key,
            relays: vec![self.relay.entry()],
        };
        let arguments = json!({"invite": invite.text(), "text": "from far away"});
        user.control.execute("contacts.add", arguments).await.map(std::mem::drop)
    }

    /// Waits for the request deposited for her, and returns the card in it.
    async fn receive_request(&self) -> Result<Card, Verdict> {
        let left = deposits_for(public(&self.eve.intro_seed));
        let (_, envelope) =
            self.relay.first("no request is deposited", RELAY_TIMEOUT, left).await?;
        let msg = Msg { envelope, ..Msg::default() };
        let written = ReceivedMessage::read(&msg, &self.eve.sealing_key(), &self.eve.identity());
        match written.map(|written| written.opened.body) {
            Some(Body::ContactRequest { card, .. }) => {
                Card::read(&card).map_err(|r| Verdict::Fail(format!("the target's card: {r}")))
            }
            _ => Err(Verdict::Fail("the envelope deposited for her is not a request".to_owned())),
        }
    }
}

fn listed_relays(card: &Card) -> Vec<RelayEntry> {
    card.contact.as_ref().map(|part| part.relays.clone()).unwrap_or_default()
}

/// Returns a filter for proofs of the target's contact mailbox.
fn proof(card: &Card) -> impl Fn(&Call) -> Option<()> + use<> {
    let mailbox = card.mailbox(1).map(|mailbox| mailbox.to_vec());
    move |call| match call {
        Call::Proof(proof) if Some(&proof.mailbox) == mailbox.as_ref() => Some(()),
        _ => None,
    }
}

async fn adopts_invite_relay(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let far = RemoteUser::new(ctx).await?;
    far.add_to_target(&mut user).await?;
    let card = far.receive_request().await?;
    check(listed_relays(&card) == [far.relay.entry()], || {
        "the request's card does not name the relay of the invite".to_owned()
    })?;
    let before = far.relay.calls(proof(&card)).len();
    check(before >= 1, || "the target's contact mailbox is not registered there".to_owned())?;
    user.restart(ctx).await?;
    let after = far.relay.wait(before + 1, RELAY_TIMEOUT, proof(&card)).await.len();
    check(after > before, || "after a restart the target does not fetch there".to_owned())
}

/// Tested at a relay, because on a link to her the stamp is always empty (GSP-18).
async fn unstamped(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let far = RemoteUser::new(ctx).await?;
    far.add_to_target(&mut user).await?;
    far.receive_request().await?;
    let stamps = far.relay.calls(|call| match call {
        Call::Deposit { request, .. } => Some(request.stamp.clone()),
        _ => None,
    });
    check(stamps.iter().all(|(_, stamp)| stamp.is_empty()), || {
        "the request deposited for her has a stamp".to_owned()
    })
}

fn settings(relays: &[&MockRelay]) -> Value {
    json!({"relays": relays.iter().map(|relay| relay.setting()).collect::<Vec<_>>()})
}

async fn registered_first(ctx: &mut Ctx) -> CaseResult {
    let own = MockRelay::start(ctx, "own").await?;
    own.set_behaviour(|manner| manner.opens = false);
    let mut user = ctx.own_controlled_target(&settings(&[&own])).await?;
    let far = RemoteUser::new(ctx).await?;
    far.add_to_target(&mut user).await?;
    let card = user.control.card().await?;
    own.first("the target does not prove its contact mailbox", RELAY_TIMEOUT, proof(&card)).await?;
    // Her card has been fetched, so the request could be sent.
    let read = |call: &Call| matches!(call, Call::GetCard(_)).then_some(());
    far.relay.wait(1, RELAY_TIMEOUT / 3, read).await;
    let left = deposits_for(public(&far.eve.intro_seed));
    let early = far.relay.wait(1, RELAY_TIMEOUT / 3, &left).await;
    check(early.is_empty(), || {
        "a request is deposited before one of its sender's relays has registered the mailbox"
            .to_owned()
    })?;
    own.set_behaviour(|manner| manner.opens = true);
    let card = far.receive_request().await?;
    check(listed_relays(&card) == [own.entry()], || {
        "the target's card does not name its own relay".to_owned()
    })
}

async fn not_named(ctx: &mut Ctx) -> CaseResult {
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let far = RemoteUser::new(ctx).await?;
    far.add_to_target(&mut user).await?;
    let card = far.receive_request().await?;
    let before = far.relay.calls(proof(&card)).len();
    // Now the user configures a relay.
    let own = MockRelay::start(ctx, "own").await?;
    let set = user.spawned.set(&settings(&[&own]));
    set.map_err(|error| Verdict::Error(error.to_string()))?;
    user.restart(ctx).await?;
    own.first("the target does not prove its contact mailbox", RELAY_TIMEOUT, proof(&card)).await?;
    let fetches = far.relay.wait(before + 1, RELAY_TIMEOUT, proof(&card)).await.len();
    check(fetches > before, || "the target does not fetch at the relay of the invite".to_owned())?;
    let until = std::time::Instant::now() + RELAY_TIMEOUT;
    loop {
        let relays = listed_relays(&user.control.card().await?);
        if relays == [own.entry()] {
            return Ok(());
        }
        check(std::time::Instant::now() < until, || {
            let count = relays.len();
            format!("the target's card names {count} relays instead of only the configured one")
        })?;
        // The loop ends on the card; the sleep only avoids spinning.
        tokio::time::sleep(std::time::Duration::from_millis(20)).await;
    }
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relays.of-invite", "REQ-29",
        "An invite names a relay, and none is configured. The request's card names it \
         permanently.",
        adopts_invite_relay).shim(),
    script!("relays.ask-no-stamp", "REQ-04",
        "A request that is deposited at a relay. It has no stamp.", unstamped).shim(),
    script!("relays.asks-when-registered", "REQ-30",
        "The target's own relay does not open a stream. The request waits until it does.",
        registered_first).shim(),
    script!("relays.not-named", "REQ-31",
        "A relay from an invite, then one that the user configures. The card names only the \
         latter.",
        not_named).shim(),
];
