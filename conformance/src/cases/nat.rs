//! The signals of direct links through NATs (`spec/nat.md`). No case opens a path, because a node
//! probes only public addresses.
//!
//! This module has the fixtures. A case is `unsupported` for a target whose contact card lacks
//! feature bit 9.

pub mod attempts;
pub mod bodies;
pub mod consent;

use std::net::{Ipv4Addr, SocketAddr, UdpSocket};
use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::relaying::deposits_for;
use crate::control::{ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay};
use crate::people::Person;
use crate::received::ReceivedMessage;
use crate::socks::{ProxyBehaviour, Socks};
use crate::stack::body::{self, Body};
use crate::stack::card::Card;
use crate::stack::crypto::public;
use crate::stack::envelope::HOUR_MS;
use crate::stack::nat::{Endpoint, Signal, kind};
use crate::stack::relay::RelayEntry;
use crate::stack::v1::Msg;
use crate::stage::{LinkOptions, connect_contact, settle, text_changed};
use crate::verdict::{CaseResult, Verdict, check};

/// Feature bit 9.
const NAT_FEATURES: &[u8] = &[0, 0x02];
/// Allows for a retry at a relay, for the search for Tor (TOR-25), and for a STUN timeout.
const TIMEOUT: Duration = Duration::from_secs(15);

/// A loopback UDP port that never responds.
struct Port {
    socket: UdpSocket,
    address: SocketAddr,
}

impl Port {
    fn open() -> Result<Self, Verdict> {
        let open = || {
            let socket = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?;
            socket.set_nonblocking(true)?;
            socket.local_addr().map(|address| Self { socket, address })
        };
        open().map_err(|error| Verdict::NotTested(format!("cannot open a UDP port: {error}")))
    }

    fn has_datagram(&self) -> bool {
        self.socket.peek_from(&mut [0; 2048]).is_ok()
    }
}

/// A target and a contact who are not linked. Each has a relay that announces a STUN port.
struct Fixture {
    user: ControlledTarget,
    contact: Person,
    own_relay: MockRelay,
    own_stun: Port,
    her_relay: MockRelay,
    her_stun: Port,
    /// The only candidate that the contact offers.
    candidate: Port,
    /// With Safety on, the way to the contact's relay.
    tor: Option<Socks>,
    /// The sequence number of the latest envelope at the target's relay.
    seq: u64,
    /// The `seq` of the contact's latest card, or the `sent_at` of her latest signal.
    clock: u64,
    /// The number of the target's signals that the case has consumed.
    consumed: usize,
}

impl Fixture {
    /// Starts a target whose user has this setting for Ada.
    async fn new(ctx: &mut Ctx, consent: &str) -> Result<Self, Verdict> {
        let mut fixture = Self::start(ctx, None).await?;
        fixture.present_card(ctx, |_| {}).await?;
        fixture.set_consent(consent).await?;
        Ok(fixture)
    }

    /// Starts a target, with Safety on if there is a `proxy`, and waits until it has its relay.
    async fn start(ctx: &mut Ctx, proxy: Option<ProxyBehaviour>) -> Result<Self, Verdict> {
        let (own_relay, own_stun) = relay_with_stun(ctx, "relay-1").await?;
        let (her_relay, her_stun) = relay_with_stun(ctx, "relay-2").await?;
        let tor = match proxy {
            Some(proxy) => Some(Socks::start(&her_relay, proxy).await?),
            None => None,
        };
        let mut settings = tor.as_ref().map_or_else(|| json!({}), |tor| tor.settings(&her_relay));
        settings["relays"] = json!([own_relay.setting()]);
        // Links to the suite's other targets would hide the moment when the contact's link closes.
        settings["beacons"] = false.into();
        let mut user = ctx.own_controlled_target(&settings).await?;
        if user.control.card().await?.features.get(1).is_none_or(|byte| byte & NAT_FEATURES[1] == 0)
        {
            return Err(Verdict::Unsupported("the target's card lacks feature bit 9".to_owned()));
        }
        poll("the target's card does not name its relay", async || {
            Ok(user.control.card().await?.contact.is_some_and(|part| !part.relays.is_empty()))
        })
        .await?;
        Ok(Self {
            user,
            contact: Person::contact(0),
            own_relay,
            own_stun,
            her_relay,
            her_stun,
            candidate: Port::open()?,
            tor,
            seq: 0,
            clock: 0,
            consumed: 0,
        })
    }

    /// Presents a card of the contact with her relay and feature bit 9, after applying `change`.
    /// Then closes the link, because a linked node starts no attempt.
    async fn present_card(&mut self, ctx: &mut Ctx, change: impl FnOnce(&mut Card)) -> CaseResult {
        let mut entry = self.her_relay.entry();
        if self.tor.is_some() {
            entry = RelayEntry { authority: Socks::authority(), ..entry };
        }
        let seq = self.tick(ctx);
        let mut card = self.contact.card(1, seq);
        card.features = NAT_FEATURES.to_vec();
        if let Some(part) = &mut card.contact {
            part.relays = vec![entry];
        }
        change(&mut card);
        let card = Some(card.signed(&self.contact.identity_seed));
        let options = LinkOptions { card, ..LinkOptions::quiet() };
        let mut link = connect_contact(ctx, &self.contact, &options).await?;
        settle(&mut link).await?;
        drop(link);
        let control = &mut self.user.control;
        poll("the target counts a closed link", async || Ok(control.counter("links").await? == 0))
            .await
    }

    /// Returns the current time, which is later than that of the previous call.
    fn tick(&mut self, ctx: &Ctx) -> u64 {
        self.clock = ctx.now().max(self.clock + 1);
        self.clock
    }

    fn identity(&self) -> Value {
        json!({"identity": hex(&self.contact.identity())})
    }

    async fn set_consent(&mut self, consent: &str) -> CaseResult {
        let mut arguments = self.identity();
        arguments["consent"] = consent.into();
        self.user.control.execute("direct.consent", arguments).await.map(drop)
    }

    /// Makes the user consent to one attempt.
    async fn connect(&mut self) -> CaseResult {
        self.user.control.execute_for("direct.connect", &self.contact).await.map(drop)
    }

    /// Sends a signal through the target's relay, and waits until the target has fetched it.
    async fn send(&mut self, ctx: &mut Ctx, kind: u8, session: [u8; 16]) -> CaseResult {
        let now = self.tick(ctx);
        self.send_at(ctx, kind, session, now).await
    }

    /// The same, with this `sent_at`.
    async fn send_at(
        &mut self,
        ctx: &mut Ctx,
        kind: u8,
        session: [u8; 16],
        sent_at: u64,
    ) -> CaseResult {
        let endpoint = (kind >= kind::OFFER).then(|| endpoint(ctx, vec![self.candidate.address]));
        let (card, now) = (self.user.control.card().await?, ctx.now());
        let mut mailbox = [0; 32];
        let sealed = text_changed(ctx, &self.contact, &card, |draft| {
            draft.set_unchained(body::kind::SIGNAL, Signal { kind, session, endpoint }.bytes());
            draft.signed.sent_at = sent_at;
            draft.envelope.expires_at = (now + HOUR_MS).next_multiple_of(HOUR_MS);
            mailbox = draft.envelope.mailbox;
        })?;
        self.seq += 1;
        self.own_relay.put(&mailbox, self.seq, sealed.parcel.bytes);
        let is_ack =
            |call: &Call| matches!(call, Call::PullAck { up_to, .. } if *up_to >= self.seq);
        let fetched = |call: &Call| is_ack(call).then_some(());
        self.own_relay.first("the signal is not fetched", TIMEOUT, fetched).await.map(drop)
    }

    /// Returns a filter for the messages that the target deposits for the contact.
    fn messages(&self) -> impl Fn(&Call) -> Option<ReceivedMessage> + use<> {
        let deposited = deposits_for(public(&self.contact.contact_seed));
        let (key, me) = (self.contact.sealing_key(), self.contact.identity());
        move |call| {
            ReceivedMessage::read(&Msg { envelope: deposited(call)?, ..Msg::default() }, &key, &me)
        }
    }

    /// Returns the target's next signal with its message, or `None` after the timeout.
    async fn next_signal(&mut self, timeout: Duration) -> Option<(Signal, ReceivedMessage)> {
        let messages = self.messages();
        let signal = |call: &Call| {
            let message = messages(call)?;
            let Body::Signal(signal) = message.opened.body.clone() else { return None };
            Some((signal, message))
        };
        let signals = self.her_relay.wait(self.consumed + 1, timeout, signal).await;
        let (_, next) = signals.into_iter().nth(self.consumed)?;
        self.consumed += 1;
        Some(next)
    }

    /// Waits for the target's next signal, which must be of this kind.
    async fn receive(&mut self, kind: u8) -> Result<(Signal, ReceivedMessage), Verdict> {
        let Some((signal, message)) = self.next_signal(TIMEOUT).await else {
            self.wait_for_marker().await?;
            return Err(Verdict::Fail(format!(
                "a text is deposited, but no signal of kind {kind}"
            )));
        };
        check(signal.kind == kind, || format!("expected kind {kind}, got {}", signal.kind))?;
        Ok((signal, message))
    }

    /// The same, for a signal that must have this session.
    async fn expect(&mut self, kind: u8, session: [u8; 16]) -> Result<Signal, Verdict> {
        let (signal, _) = self.receive(kind).await?;
        check(signal.session == session, || {
            format!("a signal of kind {kind} has another session")
        })?;
        Ok(signal)
    }

    /// Sends a Request, which the target must answer with Ready. Returns its session.
    async fn reach_ready(&mut self, ctx: &mut Ctx) -> Result<[u8; 16], Verdict> {
        let session = ctx.fresh.array();
        self.send(ctx, kind::REQUEST, session).await?;
        self.expect(kind::READY, session).await.map(|_| session)
    }

    /// Makes the user send a text, and returns the time until its deposit.
    async fn wait_for_marker(&mut self) -> Result<Duration, Verdict> {
        let (started, messages) = (Instant::now(), self.messages());
        let id = self.user.control.send(&self.contact, "marker").await?;
        let marker = |call: &Call| messages(call).filter(|message| message.id() == id);
        self.her_relay.first("the marker is not deposited", TIMEOUT, marker).await?;
        Ok(started.elapsed())
    }

    /// Checks that no further signal and no datagram arrives (annex-targets.md, section 7).
    async fn expect_silence(&mut self, after: &str) -> CaseResult {
        let again = self.wait_for_marker().await?;
        if let Some((Signal { kind, .. }, _)) = self.next_signal(again).await {
            return Err(Verdict::Fail(format!("the target sends a signal of kind {kind} {after}")));
        }
        let ports = [&self.own_stun, &self.her_stun, &self.candidate];
        check(!ports.into_iter().any(Port::has_datagram), || {
            format!("the target sends a datagram {after}")
        })
    }
}

async fn relay_with_stun(ctx: &mut Ctx, name: &str) -> Result<(MockRelay, Port), Verdict> {
    let (relay, port) = (MockRelay::start(ctx, name).await?, Port::open()?);
    relay.set_behaviour(|behaviour| behaviour.stun_port = Some(port.address.port()));
    Ok((relay, port))
}

fn endpoint(ctx: &mut Ctx, candidates: Vec<SocketAddr>) -> Endpoint {
    Endpoint { secret: ctx.fresh.array(), certificate_hash: ctx.fresh.array(), nat: 2, candidates }
}

/// Waits for a condition of which the target gives no notice.
async fn poll(
    otherwise: &str,
    mut is_met: impl AsyncFnMut() -> Result<bool, Verdict>,
) -> CaseResult {
    let until = Instant::now() + TIMEOUT;
    while !is_met().await? {
        if Instant::now() > until {
            return Err(Verdict::Inconclusive(otherwise.to_owned()));
        }
        // The loop ends on the condition; the sleep only avoids spinning.
        sleep(Duration::from_millis(20)).await;
    }
    Ok(())
}
