//! `key-chains.json`.

use data_encoding::HEXLOWER;
use serde_json::{Value, json};

use super::{Input, hex};
use crate::stack::StackResult;
use crate::stack::capsule::{CHAINED, Capsule, PLAIN, Recipient, SLOT_LEN};
use crate::stack::envelope::Envelope;
use crate::stack::seal::{Opened, SealingKey};

pub(super) fn answer(input: &Input<'_>) -> StackResult<Value> {
    let (key, me) = (SealingKey::new(&input.array("recipient_seed")), input.array("me"));
    let mut recipient = Recipient::new(input.array("prekey_secret"));
    let (mut results, mut output) = (Vec::new(), json!({}));
    for text in input.0["envelopes"].as_array().into_iter().flatten().filter_map(Value::as_str) {
        let envelope = Envelope::read(&HEXLOWER.decode(text.as_bytes()).unwrap_or_default())?;
        let capsule = Capsule::open(&envelope, &key, &me)?;
        let body = |opened: Opened| hex(&opened.signed.body);
        results.push(match capsule.mode {
            PLAIN => body(capsule.check(&capsule.payload)?),
            CHAINED => recipient.open(&capsule)?.map_or_else(|| "no key".to_owned(), body),
            _ => format!("{} stale", capsule.payload.len() / SLOT_LEN),
        });
        output =
            json!({"results": results, "prekey": hex(&capsule.prekey), "number": capsule.number});
    }
    Ok(output)
}
