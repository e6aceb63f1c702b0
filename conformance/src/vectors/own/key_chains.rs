//! `key-chains.json` and `key-chain-sender.json`.

use data_encoding::HEXLOWER;
use serde_json::{Value, json};

use super::{Input, hex};
use crate::stack::bytes::join;
use crate::stack::capsule::{self, CHAINED, Capsule, LAYOUT, PLAIN, Recipient, SLOT_LEN};
use crate::stack::crypto::{aead_seal, keyed, label, public, sign, x25519, x25519_public};
use crate::stack::envelope::Envelope;
use crate::stack::seal::{self, Opened, SealingKey};
use crate::stack::{StackResult, rule};

/// The largest body that fits a chained capsule.
const BODY_MAX: usize = 65_066;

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

pub(super) fn send(input: &Input<'_>) -> StackResult<Value> {
    let (identity_seed, recipient) = (input.array("sender_seed"), input.array("recipient"));
    let (sender, bytes) = (public(&identity_seed), input.with_zeros("signed"));
    let signature = seal::sign_message(&identity_seed, &bytes);
    let signed = seal::check_message([0; 32], &bytes, &signature, &recipient)?.signed;
    let (secret, prekey) = (input.array("share_secret"), input.array("prekey"));
    let (shared, share) = (x25519(&secret, &prekey), x25519_public(&secret));
    if signed.body.len() > BODY_MAX || shared == [0; 32] {
        return Err(rule("KCH-06, KCH-10: the message cannot be chained"));
    }
    let (first, index) =
        (capsule::first_key(&shared, [share, prekey, sender, recipient]), input.number("index"));
    let chain = std::iter::successors(Some(first), |key| Some(keyed(key, &[&label("chain-next")])));
    let chain = Vec::from_iter(chain.take(index as usize + 1));
    let slot = capsule::slot(&signed, &share, index as u32);
    let key = capsule::message_key(first, index as u32, &slot);
    let made = join(&[
        &[LAYOUT, CHAINED],
        &sender,
        &input.bytes("own_prekey"),
        &input.number("number").to_be_bytes(),
        &slot,
        &aead_seal(&key, &[0; 12], &[], &join(&[&bytes, &signature])),
    ]);
    let covered = join(&[&recipient, &input.bytes("header"), &made]);
    Ok(json!({
        "shared": hex(&shared),
        "chain": Vec::from_iter(chain.iter().map(|key| hex(key))),
        "seed": hex(&keyed(&chain[index as usize], &[&label("chain-seed")])),
        "slot": hex(&slot),
        "key": hex(&key),
        "capsule": hex(&made),
        "signature": hex(&sign(&identity_seed, "sign/capsule", &[&covered])),
    }))
}
