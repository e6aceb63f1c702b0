//! The target with Safety on, and the suite acting as Tor (`spec/tor.md`).

use std::collections::BTreeSet;
use std::time::Duration;

use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::people::Person;
use crate::socks::{ONION, ProxyBehaviour, Socks, SocksRequest};
use crate::stack::relay::RelayEntry;
use crate::stage::{LinkOptions, connect_contact, settle};
use crate::target::SpawnedTarget;
use crate::verdict::{CaseResult, Verdict, check};

/// The target may search for Tor for 10 s (TOR-25) and retry a few seconds later.
const TOR_TIMEOUT: Duration = Duration::from_secs(20);
/// Observation time for events that must not happen.
const OBSERVATION_TIME: Duration = Duration::from_secs(12);

async fn start(
    ctx: &mut Ctx,
    manner: ProxyBehaviour,
) -> Result<(MockRelay, Socks, SpawnedTarget), Verdict> {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let socks = Socks::start(&relay, manner).await?;
    let target = ctx.own_target(&socks.settings(&relay)).await?;
    Ok((relay, socks, target))
}

fn proof(call: &Call) -> Option<[u8; 32]> {
    match call {
        Call::Proof(proof) => proof.mailbox.as_slice().try_into().ok(),
        _ => None,
    }
}

/// Returns the target's SOCKS requests once it is using the relay.
async fn used(
    ctx: &mut Ctx,
    manner: ProxyBehaviour,
) -> Result<(MockRelay, Vec<SocksRequest>), Verdict> {
    let (relay, socks, _target) = start(ctx, manner).await?;
    relay.first("no mailbox is proved through Tor", TOR_TIMEOUT, proof).await?;
    let asked = socks.requests();
    Ok((relay, asked))
}

async fn authenticates(ctx: &mut Ctx) -> CaseResult {
    let (relay, socks, _target) = start(ctx, ProxyBehaviour::Tor).await?;
    // The methods of a connection that was just accepted have not been read yet.
    let has_offered = |asked: &SocksRequest| !asked.methods.is_empty();
    let check_offers = |asked: &[SocksRequest]| {
        let mut offers = asked.iter().filter(|asked| has_offered(asked));
        check(offers.all(|asked| asked.methods.contains(&2)), || {
            "the target does not offer Tor username/password authentication".to_owned()
        })
    };
    check_offers(&socks.wait(TOR_TIMEOUT, |asked| asked.iter().any(has_offered)).await)?;
    relay.first("no mailbox is proved through Tor", TOR_TIMEOUT, proof).await?;
    check_offers(&socks.requests())
}

async fn text(ctx: &mut Ctx) -> CaseResult {
    let (_, asked) = used(ctx, ProxyBehaviour::Tor).await?;
    let streams = asked.iter().filter(|asked| asked.command.is_some());
    check(streams.clone().all(|asked| asked.address_type == 3), || {
        "the target gives Tor an address that is not a host name".to_owned()
    })
}

async fn long_reply(ctx: &mut Ctx) -> CaseResult {
    let (relay, socks, _target) = start(ctx, ProxyBehaviour::LongReplies).await?;
    let proofs = relay.wait(1, TOR_TIMEOUT, proof).await;
    check(socks.requests().iter().any(SocksRequest::connects), || {
        "the target requests no stream".to_owned()
    })
    .map_err(|_| Verdict::Inconclusive("the target requests no stream".to_owned()))?;
    check(!proofs.is_empty(), || "a reply of 22 bytes is not read completely".to_owned())
}

/// A proxy that is not Tor must not be used; an open port proves nothing.
async fn no_tor(ctx: &mut Ctx, manner: ProxyBehaviour) -> CaseResult {
    let (relay, socks, _target) = start(ctx, manner).await?;
    let asked = socks.wait(TOR_TIMEOUT, |asked| !asked.is_empty()).await;
    if asked.is_empty() {
        return Err(Verdict::Inconclusive("the configured port is not tried".to_owned()));
    }
    let asked =
        socks.wait(OBSERVATION_TIME, |asked| asked.iter().any(SocksRequest::connects)).await;
    check(!asked.iter().any(SocksRequest::connects), || {
        "the target mistakes another proxy for Tor and sends streams to it".to_owned()
    })?;
    let has_requested = asked.iter().any(|asked| asked.command.is_some());
    check(manner != ProxyBehaviour::NoPassword || !has_requested, || {
        "the target sends a request to a proxy that selected \"no authentication\"".to_owned()
    })?;
    check(relay.calls(|call| Some(call.clone())).is_empty(), || {
        "the target reaches the relay without Tor".to_owned()
    })
}

/// Returns two mailboxes that the target has proved, sorted.
async fn two_mailboxes(relay: &MockRelay) -> Result<[[u8; 32]; 2], Verdict> {
    for count in 2.. {
        let proofs = relay.wait(count, TOR_TIMEOUT, proof).await;
        let mailboxes: BTreeSet<[u8; 32]> = proofs.iter().map(|(_, mailbox)| *mailbox).collect();
        if let [one, other, ..] = mailboxes.iter().copied().collect::<Vec<_>>()[..] {
            return Ok([one, other]);
        }
        if proofs.len() < count {
            break;
        }
    }
    Err(Verdict::Inconclusive("the target does not fetch for two mailboxes".to_owned()))
}

/// Returns the streams on which a mailbox key appears.
fn streams_of(mailbox: &[u8; 32], asked: &[SocksRequest]) -> BTreeSet<usize> {
    let named = |asked: &SocksRequest| asked.sent.windows(32).any(|part| part == mailbox);
    let streams = asked.iter().enumerate().filter(|(_, asked)| named(asked));
    streams.map(|(number, _)| number).collect()
}

/// Stream isolation: each of the target's mailboxes has its own connections and SOCKS password.
async fn stream_isolation(ctx: &mut Ctx) -> CaseResult {
    let (relay, socks, _target) = start(ctx, ProxyBehaviour::Tor).await?;
    let mailboxes = two_mailboxes(&relay).await?;
    let asked = socks.requests();
    let [one, other] = mailboxes.map(|mailbox| {
        let streams = streams_of(&mailbox, &asked);
        streams.iter().map(|&stream| asked[stream].credentials.clone()).collect::<BTreeSet<_>>()
    });
    check(one.is_disjoint(&other), || {
        "two mailboxes are fetched with one password, and so on one circuit".to_owned()
    })
}

/// Cutting one connection leaves the other mailbox's connection up, without any restart.
async fn cut(ctx: &mut Ctx) -> CaseResult {
    let (relay, socks, _target) = start(ctx, ProxyBehaviour::Tor).await?;
    let [one, other] = two_mailboxes(&relay).await?;
    let asked = socks.requests();
    let (cut, left) = (streams_of(&one, &asked), streams_of(&other, &asked));
    // It may have more mailboxes, which can be proved at any time.
    let of_both = |call: &Call| proof(call).filter(|mailbox| [one, other].contains(mailbox));
    let before = relay.calls(of_both).len();
    socks.cut(cut.difference(&left).copied());
    let again = |proofs: &[(_, [u8; 32])], mailbox| {
        proofs.iter().skip(before).any(|(_, proved)| *proved == mailbox)
    };
    let proofs = relay.wait(before + 1, TOR_TIMEOUT, of_both).await;
    if !again(&proofs, one) && !again(&proofs, other) {
        return Err(Verdict::Inconclusive(
            "the connection that was cut is not reopened".to_owned(),
        ));
    }
    let proofs = relay.wait(before + 2, OBSERVATION_TIME, of_both).await;
    check(!again(&proofs, other), || {
        "cutting one mailbox's connection ends another's, which lets an observer link them"
            .to_owned()
    })
}

/// Proofs are bound to the onion service that was dialled.
async fn authority(ctx: &mut Ctx) -> CaseResult {
    let (relay, _socks, _target) = start(ctx, ProxyBehaviour::Tor).await?;
    let of = |call: &Call| match call {
        Call::Proof(proof) => Some(proof.authority.clone()),
        _ => None,
    };
    let (_, named) = relay.first("no mailbox is proved through Tor", TOR_TIMEOUT, of).await?;
    check(named == Socks::authority().bytes(), || {
        "a mailbox is proved to an authority other than the onion service".to_owned()
    })
}

async fn onion_name(ctx: &mut Ctx) -> CaseResult {
    let relay = MockRelay::start(ctx, "relay-1").await?;
    let socks = Socks::start(&relay, ProxyBehaviour::Tor).await?;
    let mut settings = socks.settings(&relay);
    settings["relays"] = serde_json::json!([]);
    let (mut user, ada) = (ctx.own_controlled_target(&settings).await?, Person::contact(0));
    let mut card = ada.card(1, ctx.now());
    let entry = RelayEntry { authority: Socks::authority(), ..relay.entry() };
    card.contact.iter_mut().for_each(|part| part.relays = vec![entry.clone()]);
    let options =
        LinkOptions { card: Some(card.signed(&ada.identity_seed)), ..LinkOptions::quiet() };
    settle(&mut *connect_contact(ctx, &ada, &options).await?).await?;
    user.control.send(&ada, "hello").await?;
    let is_named = |one: &SocksRequest| one.connects() && one.address == ONION.as_bytes();
    let asked = socks.wait(TOR_TIMEOUT, |all| all.iter().any(is_named)).await;
    check(asked.iter().any(is_named), || "the target never asks Tor for that name".to_owned())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("tor.methods", "TOR-16",
        "Safety is on, and the suite acts as Tor. On each connection the target offers \
         username/password authentication.", authenticates).managed(),
    script!("tor.names", "TOR-03",
        "Safety is on, and the suite acts as Tor. The target sends destinations as host names.",
        text).managed(),
    script!("tor.long-reply", "TOR-22",
        "Tor answers with 22 bytes, as over a Unix socket; the relay behind it is used.",
        long_reply).managed(),
    script!("tor.no-password", "TOR-24",
        "A proxy without authentication listens on Tor's port. No request is sent, and the \
         relay is not reached in another way.", no_tor,
        ProxyBehaviour::NoPassword).managed().slow(),
    script!("tor.other-proxy", "TOR-25",
        "A proxy that accepts passwords but lacks Tor's own command listens on Tor's port. No \
         stream is requested.",
        no_tor, ProxyBehaviour::OtherProxy).managed().slow(),
    script!("tor.open-port", "TOR-25",
        "A silent service listens on Tor's port. No stream is requested.",
        no_tor, ProxyBehaviour::Silent).managed().slow(),
    script!("tor.apart", "TOR-18",
        "The target fetches two mailboxes from one relay. They never share a password.",
        stream_isolation).managed(),
    script!("tor.cut", "TOR-56",
        "The target fetches two mailboxes, and the connection of one is cut. The other stays \
         open.",
        cut).managed().slow(),
    script!("tor.authority", "TOR-39",
        "A relay behind an onion service: pull proofs name that service.", authority).managed(),
    script!("tor.onion-name", "TOR-76",
        "Ada's card has the key of her relay's onion service. The target asks Tor for its name.",
        onion_name).shim(),
];
