//! `invite-exchange.json`.

use serde_json::{Value, json};

use super::{Input, hex};
use crate::stack::body::Body;
use crate::stack::card::Card;
use crate::stack::envelope::{Envelope, envelope_id};
use crate::stack::frame::{Frame, Frames};
use crate::stack::invite::Invite;
use crate::stack::seal::{self, SealingKey};
use crate::stack::{ErrorClass, StackError, StackResult, decode, rule};

pub(super) fn answer(input: &Input<'_>) -> StackResult<Value> {
    let Invite::Tor { full, .. } = Invite::read_text(input.text("invite"))? else {
        return Err(decode("not a Tor invite"));
    };
    let Invite::Full { identity, intro_mailbox, .. } = *full else {
        return Err(decode("not a full invite"));
    };
    let mut frames = Frames::default();
    frames.put(&input.bytes("stream"));
    let Some(Frame::Msg(msg)) = frames.next()? else {
        return Err(rule("INV-21: another frame"));
    };
    let (envelope, holder) = (Envelope::read(&msg.envelope)?, input.array("holder"));
    let not_for_me = || StackError { class: ErrorClass::Policy, why: "INV-05: NOT_FOR_ME" };
    if envelope.mailbox != intro_mailbox {
        return Err(not_for_me());
    }
    let opened = seal::open(&envelope, &SealingKey::new(&input.array("sealing_seed")), &identity)?;
    let (Body::ContactRequest { text, card }, true) = (opened.body, opened.signed.sender == holder)
    else {
        return Err(not_for_me());
    };
    if !Card::read(&card).is_ok_and(|card| card.identity == holder && card.contact.is_some()) {
        return Err(decode("REQ-13: not the sender's contact card"));
    }
    let is_known = input.text("state") == "accepted";
    let ack = if is_known { &["Ack DUPLICATE", "Card contact"][..] } else { &["Ack STORED"] };
    let sent = [&["Card intro"], ack, &["Bye UNSPECIFIED"]].concat();
    Ok(json!({"frames": sent, "ack_id": hex(&envelope_id(&msg.envelope)), "text": text}))
}
