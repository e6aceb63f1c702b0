//! `push.json`.

use serde_json::{Value, json};

use super::Input;
use crate::stack::push::{Endpoint, QUIET, read_change};
use crate::stack::{ErrorClass, StackError, StackResult, v1};

pub(super) fn answer(input: &Input<'_>) -> StackResult<Value> {
    let (holds, why) = match input.text("op") {
        "subscribe" => {
            let endpoint = read_change(&v1::SetPush {
                endpoint: input.bytes("endpoint"),
                private_key: input.bytes("private_key"),
                public_key: input.bytes("public_key"),
                payload: input.bytes("payload"),
                ..v1::SetPush::default()
            })?;
            return Ok(json!({"aud": endpoint.map(|it| it.origin()).unwrap_or_default()}));
        }
        "allow" => {
            let endpoint = Endpoint::read(input.text("endpoint").as_bytes())?;
            (endpoint.is_allowed_by(input.text("host"), input.number("port")), "PSH-03")
        }
        _ => (input.bytes("ext").starts_with(&QUIET), "not quiet"),
    };
    if holds { Ok(json!({})) } else { Err(StackError { class: ErrorClass::Policy, why }) }
}
