//! Signals, STUN messages and public addresses in the vectors' representation.

use serde_json::{Value, json};

use super::{Input, hex};
use crate::stack::bytes::Reader;
use crate::stack::nat::{Signal, candidate, is_public, octets, read_candidate};
use crate::stack::stun::{self, Message, REQUEST};
use crate::stack::{ErrorClass, StackError, StackResult};

pub(super) fn answer(input: &Input<'_>) -> StackResult<Value> {
    let (datagram, transaction) = (input.bytes("datagram"), input.array("transaction"));
    let password = stun::password(&input.array("sender_secret"), &input.array("receiver_secret"));
    let address = |name| read_candidate(&mut Reader::new(&input.bytes(name)));
    Ok(match input.text("op") {
        "request" => json!({"datagram": hex(&stun::padded(REQUEST, &transaction, 44))}),
        "respond" => json!({"response": hex(&stun::respond(&datagram, address("source")?)?)}),
        "mapped" => {
            let message = Message::read(&datagram)?;
            let (id, mapped) = (hex(&message.transaction), message.mapped_address()?);
            json!({"transaction": id, "address": hex(&octets(mapped.ip())), "port": mapped.port()})
        }
        "probe" => {
            let probe = stun::signed(&stun::padded(REQUEST, &transaction, 20), &password);
            let response =
                stun::signed(&stun::success(&transaction, address("source")?), &password);
            json!({"password": password, "probe": hex(&probe), "response": hex(&response)})
        }
        "verify" => {
            let message = stun::verify(&datagram, &password)?;
            let kind = if message.kind == REQUEST { "probe" } else { "response" };
            json!({"kind": kind, "transaction": hex(&message.transaction)})
        }
        _ => {
            let address = address("candidate")?;
            if !is_public(&address) {
                return Err(StackError { class: ErrorClass::Policy, why: "NAT-12: not public" });
            }
            json!({"address": hex(&octets(address.ip())), "port": address.port()})
        }
    })
}

pub(super) fn signal_fields(signal: &Signal) -> Value {
    let mut fields = json!({"kind": signal.kind, "session": hex(&signal.session)});
    if let Some(endpoint) = &signal.endpoint {
        fields["secret"] = hex(&endpoint.secret).into();
        fields["certificate_hash"] = hex(&endpoint.certificate_hash).into();
        fields["nat"] = endpoint.nat.into();
        fields["candidates"] = endpoint.candidates.iter().map(|one| hex(&candidate(one))).collect();
    }
    fields
}
