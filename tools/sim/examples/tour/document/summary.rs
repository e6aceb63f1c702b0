//! The tour's summary: states, sizes, and what each observer sees.

use crate::dump::grouped;
use crate::exchange::{Exchange, RECEIVED_AT, SENT_AT, TEXT};

pub(super) fn states(journey: &Exchange) -> String {
    let [queued, handed, delivered] = journey.states.map(tortalk_mesh::DeliveryState::word);
    let rows = [
        ("step 2: the message and its envelope are on Alice's disk", SENT_AT.0, queued),
        ("step 9: one peer has acknowledged it", RECEIVED_AT.0, handed),
        ("step 10: Bob's signed receipt is on Alice's disk", RECEIVED_AT.0, delivered),
    ]
    .map(|(evidence, at, word)| format!("| {evidence} | {at} | {word} |\n"))
    .concat();
    format!(
        "## 11. Delivery states

| evidence | time in ms | state |
|---|---|---|
{rows}
A state is derived only from stored evidence, so it never claims more than is known
([delivery.md, section 1](../../spec/delivery.md#1-states), DLV-01, DLV-02). The guide's
[Delivery states](../guide/delivery.md) lists them as users see them.
"
    )
}

pub(super) fn sizes(journey: &Exchange) -> String {
    let signed = journey.message.bytes().len();
    let envelope = journey.sealed.envelope.as_bytes().len();
    let plain = journey.sealed.envelope.sealed().len() - 1_120 - 16;
    let frame = journey.msg.encode().len();
    let rows = [
        ("text", TEXT.len(), ""),
        ("signed bytes", signed, "sender, recipient, time, sequence"),
        ("plaintext", plain, "signature, purge key, padding"),
        ("sealed", plain + 1_120 + 16, "post-quantum encapsulation 1,120, tag 16"),
        ("envelope", envelope, "header"),
        ("frame", frame, "length, type, protobuf"),
        ("record", journey.msg_record.len(), "length, tag"),
        ("acknowledgement, as a record", journey.ack_record.len(), ""),
        ("receipt, as a record", journey.receipt_record.len(), "the same layers again"),
    ];
    let rows = rows
        .map(|(layer, bytes, adds)| format!("| {layer} | {} | {adds} |\n", grouped(bytes)))
        .concat();
    format!(
        "## 12. Size at each layer

| layer | bytes | adds |
|---|---|---|
{rows}"
    )
}

/// Rows of: observer, visible to them, hidden from them.
const OBSERVERS: [[&str; 3]; 5] = [
    [
        "a network observer",
        "two IP addresses, times and record sizes: a handshake, an envelope in the smallest \
         bucket, a small reply, and a returning envelope in the next bucket",
        "the identities, the mailbox, the text",
    ],
    [
        "a carrier (a contact of Alice who also meets Bob)",
        "the envelope, its previous and next hop, and therefore that Alice and Bob talk",
        "the text, whether it is a message or a receipt",
    ],
    [
        "a relay",
        "the mailbox key, the size bucket, the hour of expiry, and IP addresses unless Safety \
         is on",
        "the identities, the text",
    ],
    ["Bob", "everything, and he can prove to others that Alice wrote it", ""],
    [
        "a thief of Bob's device",
        "its stored data, and the content of recorded envelopes from the last 44 days",
        "the content of older envelopes, whose keys are erased",
    ],
];

pub(super) fn observers() -> String {
    let rows = OBSERVERS.map(|[who, sees, not]| format!("| {who} | {sees} | {not} |\n")).concat();
    format!(
        "## 13. Who sees what

| observer | sees | does not see |
|---|---|---|
{rows}
[SECURITY.md](../../SECURITY.md) has the full list, including what is not protected.
"
    )
}
