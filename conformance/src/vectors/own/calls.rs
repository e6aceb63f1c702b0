//! `call.json`.

use std::collections::BTreeSet;

use data_encoding::HEXLOWER;
use serde_json::{Value, json};

use super::{Input, hex};
use crate::stack::call::{Join, Offer, Packet, VOICE, WINDOW, bridge_token, state};
use crate::stack::seal::{Encapsulation, SealingKey};
use crate::stack::{StackResult, rule};

pub(super) fn answer(input: &Input<'_>) -> StackResult<Value> {
    match input.text("op") {
        "offer" => {
            let offer = Offer::read(&input.bytes("body"))?;
            let (device, token) = (hex(&offer.device), hex(&offer.token));
            Ok(json!({"call_id": hex(&call_id(input, &offer)), "device": device, "token": token}))
        }
        "join" => join(input),
        "accept" => accept(input).map_err(|_| rule("CAL-04: the join is ignored")),
        "packets" => packets(input),
        _ => {
            let [token, device, relay] = ["token", "device", "relay_key"].map(|it| input.array(it));
            Ok(json!({"bridge_token": hex(&bridge_token(&token, &device, &relay))}))
        }
    }
}

fn call_id(input: &Input<'_>, offer: &Offer) -> [u8; 32] {
    offer.call_id(&input.array("caller"), &input.array("callee"))
}

fn first_packet(key: &[u8; 32]) -> String {
    let state = state::WAITING;
    hex(&Packet { counter: 0, state, flags: 0, newest: 0, frames: Vec::new() }.seal(key))
}

fn join(input: &Input<'_>) -> StackResult<Value> {
    let offer = Offer::read(&input.bytes("body"))?;
    if offer.media != VOICE {
        return Err(rule("CAL-03: not a voice call"));
    }
    let sent = Encapsulation::checked(&offer.public_key, &input.array("eseed"))?;
    let join = Join::new(&call_id(input, &offer), &input.array("device_seed"), sent.enc);
    Ok(json!({"join": hex(&join.bytes()), "packet": first_packet(&join.keys(&sent.shared)[1])}))
}

fn accept(input: &Input<'_>) -> StackResult<Value> {
    let secret = SealingKey::new(&input.array("key_seed"));
    let (device, token) = (input.array("caller"), input.array("token"));
    let public_key = secret.public.clone();
    let offer = Offer { media: VOICE, device, token, public_key, further: Vec::new() };
    let join = Join::read(&input.bytes("join"), &call_id(input, &offer), &input.array("device"))?;
    Ok(json!({"packet": first_packet(&join.keys(&secret.decapsulate(&join.enc)?)[0])}))
}

fn packets(input: &Input<'_>) -> StackResult<Value> {
    let mut seen = BTreeSet::new();
    let receive = |message: &Value| {
        let bytes = HEXLOWER.decode(message.as_str()?.as_bytes()).ok()?;
        let packet = Packet::open(&bytes, &input.array("key")).ok()?;
        let below = seen.last().and_then(|highest: &u32| highest.checked_sub(packet.counter));
        let arrival = match (seen.insert(packet.counter), below) {
            (true, None) => "latest",
            (true, Some(..WINDOW)) => "late",
            _ => "repeated",
        };
        let state = match packet.state {
            state::WAITING..=state::TALKING | state::HUNG_UP..=state::CROSSED => packet.state,
            _ if packet.is_ending() => state::HUNG_UP,
            _ => state::WAITING,
        };
        Some(json!({"arrival": arrival, "state": state, "flags": packet.flags,
            "newest": packet.newest, "frames": hex(packet.frames.as_flattened())}))
    };
    let results = Vec::from_iter(input.0["messages"].as_array().into_iter().flatten().map(receive));
    if seen.is_empty() {
        return Err(rule("CAL-05: every message is ignored"));
    }
    Ok(json!({"results": results}))
}
