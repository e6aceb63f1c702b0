//! Voice calls (`spec/calls.md`).
//!
//! This module has the fixtures. A case is `unsupported` for a target whose contact card lacks
//! feature bit 16.

pub(super) mod answering;
pub(super) mod bridges;
pub(super) mod calling;
pub(super) mod offers;

use std::time::Duration;

use serde_json::json;
use tokio::time::{Instant, sleep};

use super::devices::link_device_with;
use super::fixtures::Contact;
use crate::control::{Control, ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::peer::ReadError;
use crate::stack::body::{Body, kind};
use crate::stack::call::{Join, ON_LINK, Offer, Packet, Sound, VOICE, state};
use crate::stack::frame::Frame;
use crate::stack::seal::{Encapsulation, SealingKey};
use crate::stack::v1;
use crate::stage::{LinkOptions, on_link_end, require_due, settle};
use crate::verdict::{CaseResult, Verdict, check};

const FEATURE: usize = 16;
const WITH_CALLS: &[u8] = &[0, 0, 0x01];
/// The same with bits 1, 2, 5 and 8, as in the cases of linked devices.
const WITH_DEVICES: &[u8] = &[0x26, 0x01, 0x01];
/// A node that has just started may wait 5 s for a program that lets calls ring.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The time after which the suite repeats its state (CAL-08).
const REPEAT_AFTER: Duration = Duration::from_millis(200);

/// A device with a link to the target.
struct Phone {
    peer: Contact,
    /// The joins and packets that have arrived, which may include those of earlier cases.
    heard: Vec<Vec<u8>>,
}

/// A call to the target.
struct Outgoing {
    offer: Offer,
    secret: SealingKey,
    /// The identities of the caller and of the target.
    people: [[u8; 32]; 2],
}

/// The suite's side of a leg.
struct Leg {
    own_key: [u8; 32],
    target_key: [u8; 32],
    /// The counter of the next packet.
    counter: u32,
    /// The state that the suite repeats.
    state: u8,
    /// The number of the phone's messages that the case has consumed.
    consumed: usize,
}

impl Outgoing {
    /// Parses a message if it is the target's join for this call.
    fn join_in(&self, message: &[u8]) -> Option<Join> {
        let [caller, callee] = &self.people;
        Join::read(message, &self.offer.call_id(caller, callee), callee).ok()
    }
}

impl Leg {
    const fn new(own_key: [u8; 32], target_key: [u8; 32]) -> Self {
        Self { own_key, target_key, counter: 0, state: state::WAITING, consumed: 0 }
    }

    /// Returns the next packet, which has this state and no sound.
    const fn packet(&mut self, state: u8) -> Packet {
        self.counter += 1;
        Packet { counter: self.counter - 1, state, flags: ON_LINK, newest: 0, frames: Vec::new() }
    }
}

impl Phone {
    const fn of(peer: Contact) -> Self {
        Self { peer, heard: Vec::new() }
    }

    /// Links as the contact with this number.
    async fn connect(ctx: &mut Ctx, number: usize) -> Result<Self, Verdict> {
        let options = LinkOptions::default();
        Contact::with_features(ctx, number, WITH_CALLS, options, FEATURE).await.map(Self::of)
    }

    /// Links as Ada's main device and as a linked device of hers.
    async fn connect_both(ctx: &mut Ctx) -> Result<[Self; 2], Verdict> {
        let phones = link_device_with(ctx, 0, WITH_DEVICES).await?.map(|it| Self::of(it.peer));
        if phones[0].peer.card.features.get(FEATURE / 8).is_none_or(|byte| byte & 1 == 0) {
            return Err(Verdict::Unsupported("the target's card lacks feature bit 16".to_owned()));
        }
        Ok(phones)
    }

    /// Returns a valid call without sending its offer.
    fn new_call(&self, ctx: &mut Ctx) -> Outgoing {
        let (secret, device) = (SealingKey::new(&ctx.fresh.array()), self.peer.person.identity());
        let (token, public_key) = (ctx.fresh.array(), secret.public.clone());
        let offer = Offer { media: VOICE, device, token, public_key, further: Vec::new() };
        Outgoing { offer, secret, people: [device, self.peer.card.identity] }
    }

    /// Sends an offer, which the target must store.
    async fn offer(&mut self, ctx: &mut Ctx, call: &Outgoing) -> CaseResult {
        self.peer.send(ctx, kind::CALL, &call.offer.bytes()).await.map(drop)
    }

    /// Sends a valid offer and waits for its join, without sending a packet.
    async fn dial(&mut self, ctx: &mut Ctx) -> Result<(Outgoing, Leg), Verdict> {
        let call = self.new_call(ctx);
        self.offer(ctx, &call).await?;
        let leg = self.expect_join(&call, 0).await?;
        Ok((call, leg))
    }

    /// Calls, and waits until the target rings.
    async fn ring(&mut self, ctx: &mut Ctx) -> Result<Leg, Verdict> {
        let (_, mut leg) = self.dial(ctx).await?;
        self.report(&mut leg, state::WAITING).await;
        self.expect_state(&mut leg, state::RINGING).await?;
        Ok(leg)
    }

    /// Makes the user answer a call that rings, and confirms that.
    async fn talk(&mut self, control: &mut Control, leg: &mut Leg) -> CaseResult {
        expect_shown(control, "ringing").await?;
        control.execute("call.answer", json!({})).await?;
        self.expect_state(leg, state::TALKING).await?;
        self.report(leg, state::TALKING).await;
        expect_shown(control, "talking").await
    }

    /// Makes the user call this contact, and returns the offer.
    async fn get_called(&mut self, control: &mut Control) -> Result<Offer, Verdict> {
        control.execute_for("call.start", &self.peer.person).await?;
        let Body::Call(offer) = self.peer.receive(kind::CALL).await?.opened.body else {
            unreachable!("it has that type")
        };
        check(offer.media == VOICE && offer.device == self.peer.card.identity, || {
            "the offer has another `media` or `device`".to_owned()
        })?;
        Ok(offer)
    }

    /// Returns this device's valid join for an offer to this person, without sending it.
    fn new_join(
        &self,
        ctx: &mut Ctx,
        offer: &Offer,
        callee: &[u8; 32],
    ) -> Result<(Vec<u8>, Leg), Verdict> {
        let sent = Encapsulation::new(&offer.public_key, &ctx.fresh.array())
            .map_err(|refused| Verdict::Fail(format!("the offer's key: {refused}")))?;
        let call_id = offer.call_id(&self.peer.card.identity, callee);
        let join = Join::new(&call_id, &self.peer.person.identity_seed, sent.enc);
        let [of_caller, of_callee] = join.keys(&sent.shared);
        Ok((join.bytes(), Leg::new(of_callee, of_caller)))
    }

    /// Joins an offer to this person, and waits for the target's first packet.
    async fn join(
        &mut self,
        ctx: &mut Ctx,
        offer: &Offer,
        callee: &[u8; 32],
    ) -> Result<Leg, Verdict> {
        let (join, mut leg) = self.new_join(ctx, offer, callee)?;
        self.send(join).await;
        self.expect_state(&mut leg, state::WAITING).await?;
        Ok(leg)
    }

    async fn send(&mut self, data: Vec<u8>) {
        self.peer.link.send(&Frame::Call(v1::Call { data })).await;
    }

    /// Sends a packet with this state, which the suite then repeats while it waits.
    async fn report(&mut self, leg: &mut Leg, state: u8) {
        leg.state = state;
        self.send(leg.packet(state).seal(&leg.own_key)).await;
    }

    /// Ends a leg, so that it does not disturb a later case.
    async fn hang_up(&mut self, leg: &mut Leg) -> CaseResult {
        self.report(leg, state::HUNG_UP).await;
        self.catch_up().await
    }

    /// Hears everything that the target has sent by the time that it answers a frame.
    async fn catch_up(&mut self) -> CaseResult {
        settle(&mut self.peer.link).await?;
        let frames = self.peer.link.skipped_frames.extract_if(.., |it| message_in(it).is_some());
        self.heard.extend(frames.filter_map(|frame| message_in(&frame)));
        Ok(())
    }

    /// Waits until `pick` accepts a message from the index `from` on, and returns the next index.
    /// Meanwhile it repeats the state of `leg`.
    async fn hear<T>(
        &mut self,
        missing: &str,
        mut from: usize,
        mut leg: Option<&mut Leg>,
        pick: impl Fn(&[u8]) -> Option<T>,
    ) -> Result<(usize, T), Verdict> {
        let (started, mut repeated) = (Instant::now(), Instant::now());
        loop {
            while let Some(message) = self.heard.get(from) {
                from += 1;
                if let Some(picked) = pick(message) {
                    return Ok((from, picked));
                }
            }
            if started.elapsed() > TIMEOUT {
                let late = Err(on_link_end(missing)(ReadError::TimedOut));
                return require_due(&mut self.peer.link, late).await;
            }
            if let Some(leg) = leg.as_deref_mut().filter(|_| repeated.elapsed() >= REPEAT_AFTER) {
                self.report(leg, leg.state).await;
                repeated = Instant::now();
            }
            let usual = std::mem::replace(&mut self.peer.link.deadline, REPEAT_AFTER);
            let next = self.peer.link.expect(message_in).await;
            self.peer.link.deadline = usual;
            match next {
                Ok(message) => self.heard.push(message),
                Err(ReadError::TimedOut) => {}
                Err(ended) => return Err(on_link_end(missing)(ended)),
            }
        }
    }

    /// Waits for a valid join, from the message with this index on.
    async fn expect_join(&mut self, call: &Outgoing, from: usize) -> Result<Leg, Verdict> {
        let (_, join) = self.hear("no valid join", from, None, |it| call.join_in(it)).await?;
        let shared = call.secret.decapsulate(&join.enc);
        let shared = shared.map_err(|refused| Verdict::Fail(format!("the join: {refused}")))?;
        let [of_caller, of_callee] = join.keys(&shared);
        Ok(Leg::new(of_caller, of_callee))
    }

    /// Waits for the next packet of a leg that `fits`.
    async fn expect(
        &mut self,
        leg: &mut Leg,
        missing: &str,
        fits: impl Fn(&Packet) -> bool,
    ) -> Result<Packet, Verdict> {
        let key = leg.target_key;
        let pick = |message: &[u8]| Packet::open(message, &key).ok().filter(&fits);
        let (consumed, packet) = self.hear(missing, leg.consumed, Some(leg), pick).await?;
        leg.consumed = consumed;
        Ok(packet)
    }

    /// Waits for a packet with this state, before which the target must not end the leg.
    async fn expect_state(&mut self, leg: &mut Leg, state: u8) -> CaseResult {
        let missing = format!("no packet with the state {state}");
        let found = self.expect(leg, &missing, |it| it.state == state || it.is_ending()).await?;
        check(found.state == state, || format!("expected the state {state}, got {}", found.state))
    }

    /// Returns the target's packets on a leg so far.
    fn packets(&self, leg: &Leg) -> Vec<Packet> {
        self.heard.iter().filter_map(|it| Packet::open(it, &leg.target_key).ok()).collect()
    }
}

/// Starts a target with a control channel, at which calls ring.
async fn start(ctx: &mut Ctx) -> Result<ControlledTarget, Verdict> {
    let mut user = ctx.own_controlled_target(&json!({"beacons": false})).await?;
    user.control.execute("calls.take", json!({})).await?;
    Ok(user)
}

fn message_in(frame: &Frame) -> Option<Vec<u8>> {
    let Frame::Call(call) = frame else { return None };
    Some(call.data.clone())
}

/// Makes the target's microphone record one frame.
async fn record(control: &mut Control, sound: &Sound) -> CaseResult {
    control.execute("call.record", json!({"frame": hex(sound)})).await.map(drop)
}

/// Returns the state of the call as the user sees it.
async fn shown(control: &mut Control) -> Result<String, Verdict> {
    let answer = control.execute("call", json!({})).await?;
    Ok(answer["state"].as_str().unwrap_or_default().to_owned())
}

async fn expect_shown(control: &mut Control, state: &str) -> CaseResult {
    let until = Instant::now() + TIMEOUT;
    loop {
        let found = shown(control).await?;
        if found == state {
            return Ok(());
        }
        check(Instant::now() < until, || format!("the call is shown as {found}, not as {state}"))?;
        // The loop ends on the state; the sleep only avoids spinning.
        sleep(Duration::from_millis(20)).await;
    }
}
