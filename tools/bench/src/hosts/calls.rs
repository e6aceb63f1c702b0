//! Calls between two nodes that know each other as "other".

use data_encoding::BASE64;
use serde_json::{Value, json};

use super::safety::TOR_TIMEOUT;
use crate::Problem;
use crate::child::Child;

/// Calls, and waits until both sides show that it rings.
pub(super) fn ring(caller: &mut Child, callee: &mut Child) -> Result<(), Problem> {
    callee.request(json!({"do": "take_calls"}))?;
    caller.request(json!({"do": "call", "who": "other"}))?;
    wait_for(callee, "state", "incoming")?;
    wait_for(caller, "state", "ringing").map(drop)
}

/// Answers, and waits until sound has passed in both directions on this route.
pub(super) fn talk(caller: &mut Child, callee: &mut Child, route: &str) -> Result<(), Problem> {
    let call = wait_for(callee, "state", "incoming")?;
    callee.request(json!({"do": "answer", "call": call}))?;
    let mut sides = [caller, callee];
    let mut calls = Vec::new();
    for node in &mut sides {
        wait_for(node, "state", "talking")?;
        calls.push(wait_for(node, "route", route)?);
    }
    let data = BASE64.encode(&[0x5a; 180]);
    for (from, to) in [(0, 1), (1, 0)] {
        sides[from].request(json!({"do": "send_audio", "call": calls[from], "data": data}))?;
        let listen = json!({"do": "receive_audio", "call": calls[to]});
        let has_sound =
            |audio: &Value| data.starts_with(audio["frames"][0]["data"].as_str()?).then_some(());
        sides[to].poll_within(TOR_TIMEOUT, "the sound", &listen, has_sound)?;
    }
    Ok(())
}

/// Ends the call, and waits until the other side knows.
pub(super) fn hang_up(one: &mut Child, other: &mut Child) -> Result<(), Problem> {
    let current = json!({"do": "current_call"});
    let call = one.request(current.clone())?["call"]["id"].take();
    one.request(json!({"do": "hang_up", "call": call}))?;
    other.poll_within(TOR_TIMEOUT, "the call's end", &current, |it| {
        it["call"].is_null().then_some(())
    })
}

/// Waits until a field of the node's call has this value, and returns the call's id.
fn wait_for(node: &mut Child, field: &str, value: &str) -> Result<Value, Problem> {
    let fits = |it: &Value| (it["call"][field] == value).then(|| it["call"]["id"].clone());
    let what = format!("a call with the {field} {value}");
    node.poll_within(TOR_TIMEOUT, &what, &json!({"do": "current_call"}), fits)
}
