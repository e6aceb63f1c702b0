//! `wrapper.json`.

use data_encoding::HEXLOWER;
use serde_json::{Value, json};

use super::Input;
use crate::stack::crypto::{keyed, label};
use crate::stack::envelope::Envelope;
use crate::stack::{StackResult, decode, seal_error, wrapper};

pub(super) fn answer(input: &Input<'_>) -> StackResult<Value> {
    let key = |name| <[u8; 32]>::try_from(input.bytes(name)).map_err(|_| decode("a key"));
    let id = |bytes: &[u8]| HEXLOWER.encode(&wrapper::id(bytes));
    Ok(match input.text("op") {
        "open" => {
            let bytes = input.bytes("wrapper");
            let (kind, inner) = wrapper::open(&key("read_key")?, &bytes)?;
            if kind != wrapper::ENVELOPE || Envelope::read(&inner).is_err() {
                return Err(seal_error("WRP-03: it holds no envelope"));
            }
            let work = wrapper::work(&bytes);
            json!({"envelope": HEXLOWER.encode(&inner), "id": id(&bytes), "work": work})
        }
        "pack" => {
            let (wrappers, whole) = wrapper::read_pack(&input.bytes("file"));
            json!({"ids": Vec::from_iter(wrappers.iter().map(|bytes| id(bytes))), "whole": whole})
        }
        _ => {
            let (file_key, recipient) = (key("file_key")?, key("recipient")?);
            let taken = keyed(&file_key, &[&label("bundle-taken"), &recipient]);
            let [key, id] =
                ["bundle-key", "bundle-name"].map(|purpose| keyed(&file_key, &[&label(purpose)]));
            let [id, taken] = [id, taken].map(|hash| HEXLOWER.encode(&hash[..16]));
            json!({"key": HEXLOWER.encode(&key), "id": id, "taken": taken})
        }
    })
}
