//! Tor invites (`spec/invites.md`). The suite is the target's Tor, so the target's onion services
//! are its listeners, and the suite's service is a listener behind the mock SOCKS port.

use std::net::Ipv4Addr;
use std::time::Duration;

use serde_json::json;
use tokio::net::TcpListener;
use tokio::time::timeout;

use super::{Script, script};
use crate::control::ControlledTarget;
use crate::ctx::Ctx;
use crate::peer::{InitiatorProgress, Link, LinkState, ResponderProgress, answer};
use crate::people::{BLOCKED, Person};
use crate::received::ReceivedMessage;
use crate::socks::{self, ProxyBehaviour, Socks};
use crate::stack::body::{self, kind};
use crate::stack::card::Card;
use crate::stack::crypto::public;
use crate::stack::envelope::HOUR_MS;
use crate::stack::frame::Frame;
use crate::stack::invite::Invite;
use crate::stack::v1::{self, ByeReason, RefusalReason};
use crate::stage::{Parcel, on_link_end, send_expect_refused, send_expect_stored, text_changed};
use crate::tor_control::{OnionService, TorControl, onion_name};
use crate::verdict::{CaseResult, Verdict, check};

/// Allows for the search for Tor (TOR-25).
const TOR_TIMEOUT: Duration = Duration::from_secs(15);
/// The client key in the suite's invites.
const CLIENT_KEY: [u8; 32] = [0x43; 32];

/// A target that uses the suite as its Tor.
struct Fixture {
    user: ControlledTarget,
    socks: Socks,
    tor: TorControl,
    /// The listener of the suite's onion service.
    service: TcpListener,
}

impl Fixture {
    async fn start(ctx: &mut Ctx) -> Result<Self, Verdict> {
        let broken = |error: std::io::Error| Verdict::Error(error.to_string());
        let service = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.map_err(broken)?;
        let address = service.local_addr().map_err(broken)?;
        let socks = Socks::forwarding_to(address, ProxyBehaviour::Tor).await?;
        let tor = TorControl::start(socks.address).await?;
        let settings = json!({
            "safety": true,
            "tor_socks": socks.address.to_string(),
            "tor_control": tor.address.to_string(),
            "beacons": false,
        });
        Ok(Self { user: ctx.own_controlled_target(&settings).await?, socks, tor, service })
    }

    /// Makes the user open an invite, and returns the key of its service.
    async fn open_invite(&mut self) -> Result<[u8; 32], Verdict> {
        let opened = self.user.control.execute("invite.open", json!({})).await?;
        match Invite::read_text(opened["invite"].as_str().unwrap_or_default()) {
            Ok(Invite::Tor { onion, .. }) => Ok(onion),
            other => Err(Verdict::Fail(format!("expected a Tor invite, got {other:?}"))),
        }
    }

    /// Starts a target with an open invite, whose service the case dials from now on.
    async fn inviter(ctx: &mut Ctx) -> Result<(Self, [u8; 32]), Verdict> {
        let mut fixture = Self::start(ctx).await?;
        let key = fixture.open_invite().await?;
        let find = |all: &[OnionService]| all.iter().find(|one| one.key == key).cloned();
        let services = fixture.tor.wait(TOR_TIMEOUT, |all| find(all).is_some()).await;
        let missing = || Verdict::Fail("the invite's service is not added to Tor".to_owned());
        let service = find(&services.unwrap_or_default()).ok_or_else(missing)?;
        let no_port = || Verdict::NotTested("the service has no TCP listener".to_owned());
        ctx.target = service.listener.ok_or_else(no_port)?;
        Ok((fixture, key))
    }

    /// Makes the user add the owner of an invite with this service.
    async fn add(&mut self, owner: &Person, onion: [u8; 32], expires_at: u64) -> CaseResult {
        let full = Box::new(Invite::Full {
            identity: owner.identity(),
            intro_mailbox: public(&owner.intro_seed),
            read_key: [7; 32],
            relays: Vec::new(),
        });
        let invite = Invite::Tor { full, onion, port: 80, client_auth: CLIENT_KEY, expires_at };
        let arguments = json!({"invite": invite.text(), "text": "hello"});
        self.user.control.execute("contacts.add", arguments).await.map(drop)
    }

    /// Gives the user an invite of this person, and answers the target's dial as them.
    async fn invite(&mut self, ctx: &mut Ctx, owner: &Person) -> Result<Box<Link>, Verdict> {
        self.add(owner, *socks::KEY, ctx.now() + HOUR_MS).await?;
        let Ok(Ok((stream, _))) = timeout(TOR_TIMEOUT, self.service.accept()).await else {
            return Err(Verdict::Fail("the invite's service is not dialled".to_owned()));
        };
        let plan = ctx.plan(owner);
        match answer(stream, &plan, &mut ctx.fresh, ctx.deadline, &ctx.log).await {
            ResponderProgress::Up(link) => Ok(link),
            ended => Err(Verdict::Fail(format!("no link at the invite's service: {ended:?}"))),
        }
    }
}

/// Checks that the target has sent only keepalives and frames that the case has taken.
async fn expect_no_frame(link: &mut Link, when: &str) -> CaseResult {
    link.ping().await.map_err(on_link_end("a Pong"))?;
    let other = link.skipped_frames.iter().find(|frame| !matches!(frame, Frame::Pong(_)));
    check(other.is_none(), || format!("the target sends {:?} {when}", other.map(Frame::name)))
}

/// Links as a holder, and returns the link with the inviter's intro card.
async fn visit(ctx: &mut Ctx, holder: &Person) -> Result<(Box<Link>, Card), Verdict> {
    let mut link = ctx.link(holder).await?;
    let pick = |frame: &Frame| match frame {
        Frame::Card(frame) => Some(Card::read(&frame.card)),
        _ => None,
    };
    let card = link.expect(pick).await.map_err(on_link_end("a Card"))?;
    let card = card.ok().filter(|card| card.contact.is_none());
    Ok((link, card.ok_or_else(|| Verdict::Fail("the Card is no valid intro card".to_owned()))?))
}

/// Seals a contact request, or else a text, for the intro mailbox.
fn message(ctx: &mut Ctx, from: &Person, to: &Card, is_request: bool) -> Result<Parcel, Verdict> {
    let request = body::contact_request(b"hello", &from.card_bytes(1, ctx.now()));
    let sealed = text_changed(ctx, from, to, |draft| {
        draft.envelope.mailbox = to.mailbox(0).expect("a card has an intro mailbox (IDN-40)");
        if is_request {
            draft.set_unchained(kind::CONTACT_REQUEST, request);
        }
    });
    Ok(sealed?.parcel)
}

async fn card_first(ctx: &mut Ctx) -> CaseResult {
    let _inviter = Fixture::inviter(ctx).await?;
    let (mut link, _) = visit(ctx, &Person::published("eve")).await?;
    expect_no_frame(&mut link, "besides its intro card").await
}

/// Eve brings this person's message, and then her own request on another link.
async fn refused(ctx: &mut Ctx, sender: &str, is_request: bool) -> CaseResult {
    let (_inviter, eve) = (Fixture::inviter(ctx).await?, Person::published("eve"));
    let (mut link, card) = visit(ctx, &eve).await?;
    let parcel = message(ctx, &Person::published(sender), &card, is_request)?;
    send_expect_refused(&mut link, &parcel, RefusalReason::NotForMe).await?;
    let (mut link, card) = visit(ctx, &eve).await?;
    send_expect_stored(&mut link, &message(ctx, &eve, &card, true)?, 0).await
}

async fn closed(ctx: &mut Ctx, is_request: bool) -> CaseResult {
    let (_inviter, eve) = (Fixture::inviter(ctx).await?, Person::published("eve"));
    let (mut link, card) = visit(ctx, &eve).await?;
    if is_request {
        send_expect_stored(&mut link, &message(ctx, &eve, &card, true)?, 0).await?;
    } else {
        link.send(&Frame::Pull(v1::Pull {})).await;
    }
    match link.probe_end().await {
        LinkState::Closed(Some(reason)) if reason == ByeReason::Unspecified as i32 => Ok(()),
        other => Err(Verdict::Fail(format!("expected Bye{{UNSPECIFIED}}, got {other:?}"))),
    }
}

async fn blocked(ctx: &mut Ctx) -> CaseResult {
    let (_inviter, dan) = (Fixture::inviter(ctx).await?, Person::published(BLOCKED));
    let plan = ctx.plan(&dan);
    let is_up = matches!(ctx.dial(&plan).await?, InitiatorProgress::Up(_));
    check(!is_up, || "a blocked person gets an Auth".to_owned())?;
    visit(ctx, &Person::published("eve")).await.map(drop)
}

async fn fresh_key(ctx: &mut Ctx) -> CaseResult {
    let (mut inviter, first) = Fixture::inviter(ctx).await?;
    check(inviter.open_invite().await? != first, || "two invites have one service".to_owned())
}

async fn ended(ctx: &mut Ctx) -> CaseResult {
    let (mut inviter, key) = Fixture::inviter(ctx).await?;
    inviter.user.control.advance(ctx, 7 * 24 * HOUR_MS + 60_000).await?;
    let left = inviter.tor.wait(TOR_TIMEOUT, |all| all.iter().all(|one| one.key != key)).await;
    check(left.is_some(), || "the service outlives its invite".to_owned())
}

async fn request(ctx: &mut Ctx) -> CaseResult {
    let (mut holder, eve) = (Fixture::start(ctx).await?, Person::published("eve"));
    let mut link = holder.invite(ctx, &eve).await?;
    expect_no_frame(&mut link, "before the intro card").await?;
    link.send(&Frame::Card(v1::Card { card: eve.card_bytes(0, ctx.now()) })).await;
    let pick = |frame: &Frame| if let Frame::Msg(msg) = frame { Some(msg.clone()) } else { None };
    let msg = link.expect(pick).await.map_err(on_link_end("a Msg"))?;
    check(msg.ttl == 0 && msg.stamp.is_empty(), || "the Msg has a ttl or a stamp".to_owned())?;
    let is_request = ReceivedMessage::read(&msg, &eve.sealing_key(), &eve.identity())
        .filter(|found| found.envelope.mailbox == public(&eve.intro_seed))
        .is_some_and(|found| found.opened.signed.body_type == kind::CONTACT_REQUEST);
    check(is_request, || "the Msg is no contact request for the intro mailbox".to_owned())?;
    expect_no_frame(&mut link, "besides its request").await
}

async fn expired(ctx: &mut Ctx) -> CaseResult {
    let (mut holder, onion) = (Fixture::start(ctx).await?, public(&ctx.fresh.array()));
    // A target may refuse an expired invite.
    let _refused = holder.add(&Person::published("fay"), onion, ctx.now() - HOUR_MS).await;
    let _marker = holder.invite(ctx, &Person::published("eve")).await?;
    let name = onion_name(&onion);
    let requests = holder.socks.requests();
    check(!requests.iter().any(|one| one.address.starts_with(name.as_bytes())), || {
        "the service of an expired invite is dialled".to_owned()
    })
}

async fn client_key(ctx: &mut Ctx) -> CaseResult {
    let mut holder = Fixture::start(ctx).await?;
    let _link = holder.invite(ctx, &Person::published("eve")).await?;
    let admits = |one: &OnionService| one.clients.iter().any(|key| *key == CLIENT_KEY);
    let found = holder.tor.wait(TOR_TIMEOUT, |all| all.iter().any(admits)).await;
    check(found.is_some(), || "the target's service does not admit the inviter".to_owned())
}

#[rustfmt::skip] // a table
pub(crate) const SCRIPTS: &[Script] = &[
    script!("invite.fresh-key", "INV-02", "The user opens two invites. Their services differ.",
        fresh_key).shim(),
    script!("invite.ended", "INV-03", "After 7 days, the invite's service is removed from Tor.",
        ended).shim(),
    script!("invite.blocked", "INV-04",
        "A blocked person gets no Auth at the invite's service, and a stranger does.",
        blocked).shim(),
    script!("invite.text", "INV-05",
        "A holder sends a text. NOT_FOR_ME, and her request is stored.",
        refused, "eve", false).shim(),
    script!("invite.other-sender", "INV-05",
        "A holder sends another person's request. NOT_FOR_ME, and her own is stored.",
        refused, "fay", true).shim(),
    script!("invite.expired", "INV-07",
        "The user enters an expired invite and a valid one. Only the second is dialled.",
        expired).shim(),
    script!("invite.client-key", "INV-08",
        "The user enters an invite. The target's service then admits the client key in it.",
        client_key).shim(),
    script!("invite.card-first", "INV-19", "A holder links, and gets only the intro card.",
        card_first).shim(),
    script!("invite.request", "INV-20",
        "The user enters an invite. The target sends nothing before the intro card, and then its \
         request with ttl 0 and no stamp.", request).shim(),
    script!("invite.answered", "INV-21", "A holder's request is stored. Bye{UNSPECIFIED} follows.",
        closed, true).shim(),
    script!("invite.other-frame", "INV-21", "A holder sends Pull. Bye{UNSPECIFIED}.",
        closed, false).shim(),
];
