//! The tour's text, step by step.

mod summary;

use tortalk_model::Envelope;
use tortalk_seal::SignedMessage;
use tortalk_wire::Frame;

use crate::dump::{Dump, grouped, hex};
use crate::exchange::{self, Exchange, RECEIVED_AT, TEXT};

/// Renders the whole document.
pub(crate) fn render() -> String {
    let journey = exchange::run_exchange();
    [
        opening(&journey),
        signed(&journey),
        plaintext(&journey),
        envelope(&journey),
        link(&journey),
        frame(&journey),
        record(&journey),
        arrival(&journey),
        ack(&journey),
        receipt(&journey),
        summary::states(&journey),
        summary::sizes(&journey),
        summary::observers(),
    ]
    .join("\n")
}

fn opening(journey: &Exchange) -> String {
    let Exchange { alice, bob, .. } = journey;
    let rows: String = [("Alice", alice), ("Bob", bob)]
        .map(|(name, person)| {
            format!(
                "| {name} | `{}` | `{}` | `{}` |\n",
                hex(person.key().as_bytes()),
                hex(person.mailbox.public().as_bytes()),
                hex(person.sealing.key_id().as_bytes()),
            )
        })
        .concat();
    format!(
        "# One message through every layer

Alice sends a message to Bob. They are on the same network and have accepted each other as
contacts. This page follows the bytes from the text to the *delivered* state on Alice's screen,
and explains what each layer adds and why. The [specification](../../spec/README.md) is
authoritative, and each step links to it.

The bytes are real. `cargo xtask tour` generates this page with the production crates, using
fixed keys and randomness so that the output is reproducible. `cargo xtask tour --check` fails if
the page is out of date. **These keys are public: never use them for anything else.**

| person | identity key | mailbox key | `key_id` of the sealing key |
|---|---|---|---|
{rows}
The identity key identifies the person. The mailbox key is the only address that an envelope
reveals. Messages are sealed to the sealing key, which rotates every week. Alice has all three of
Bob's keys from his card ([identity.md, section 4](../../spec/identity.md#4-card)).

Integers are big-endian. In the hex dumps, the first column is the offset and long fields are
truncated.

## 1. The text

```text
{TEXT}
```

These {} bytes of UTF-8 are the whole body of a message of type 1
([seal.md, section 1](../../spec/seal.md#1-objects)).
",
        TEXT.len()
    )
}

/// Dumps the fields of a signed message in layout 1.
fn dump_signed(message: &SignedMessage, of: &str, body: &str) -> String {
    let fields = message.fields();
    let len = message.bytes().len() - 116;
    Dump::new(message.bytes())
        .expect_field(&[1], "layout: 1")
        .expect_field(&[0], "audience_kind: a person")
        .expect_field(fields.audience.as_bytes(), "audience: the recipient")
        .expect_field(fields.sender.as_bytes(), &format!("sender: {of}"))
        .expect_field(fields.device_id.as_bytes(), "device_id: the sender's device")
        .expect_field(fields.nonce.as_bytes(), "nonce: random")
        .expect_field(&fields.sent_at.0.to_be_bytes(), &format!("sent_at: {} ms", fields.sent_at.0))
        .expect_field(fields.chain_id.as_bytes(), "chain_id: the message sequence")
        .expect_field(&fields.counter.to_be_bytes(), &format!("counter: {}", fields.counter))
        .expect_field(&fields.body.body_type().0.to_be_bytes(), "body_type")
        .field(len, body)
        .finish()
}

fn signed(journey: &Exchange) -> String {
    let message = &journey.message;
    format!(
        "## 2. Signed bytes

Alice's node puts the text into a specified byte layout and signs it
([seal.md, section 1](../../spec/seal.md#1-objects), SEA-07 to SEA-10):

{}
The *audience* is signed too. Otherwise Bob could reseal Alice's message to Carol, as if Alice
had written to her. `sent_at` comes from Alice's clock and is not verified. The chain and its
counter let Bob detect a missing message.

Three values are derived from these bytes. None of them is ever sent outside a seal:

| value | bytes |
|---|---|
| signature over the label `sign/message` and the signed bytes | `{}` |
| `message_id`: the message's permanent id | `{}` |
| `signed_hash`: a receipt must include it with the id | `{}` |

All three are stored with the message before anything is sent. The state is now **{}**.
",
        dump_signed(message, "Alice", "body: the text"),
        hex(message.signature().as_bytes()),
        hex(message.message_id().as_bytes()),
        hex(message.signed_hash().as_bytes()),
        journey.states[0].word(),
    )
}

fn plaintext(journey: &Exchange) -> String {
    let (message, sealed) = (&journey.message, &journey.sealed);
    let len = u32::try_from(message.bytes().len()).expect("a short message");
    let mut bytes = sealed.purge_key.as_bytes().to_vec();
    bytes.extend(len.to_be_bytes());
    bytes.extend(message.bytes());
    bytes.extend(message.signature().as_bytes());
    let padding = sealed.envelope.sealed().len() - 1_120 - 16 - bytes.len();
    bytes.resize(bytes.len() + padding, 0);
    let drawing = Dump::new(&bytes)
        .field(32, "purge_key: random for each envelope")
        .field(4, &format!("length: {len}"))
        .expect_field(message.bytes(), "signed: step 2")
        .expect_field(message.signature().as_bytes(), "signature: Alice's")
        .field(padding, "padding: zeros up to the bucket")
        .finish();
    format!(
        "## 3. The plaintext

Before sealing, the message is padded to the smallest of nine size buckets that fits
([seal.md, section 1](../../spec/seal.md#1-objects), SEA-03 and SEA-06): here {} bytes.

{drawing}
An observer therefore learns only the bucket: all texts of up to {} bytes look the same, unless
they have a [key of their own](../../spec/key-chains.md), which takes the next bucket. Anyone
who presents the *purge key* can have the envelope deleted. Until the envelope is opened, only
Alice knows that key.
",
        bytes.len(),
        bytes.len() - 100 - 116,
    )
}

fn dump_envelope(envelope: &Envelope) -> String {
    let header = envelope.header();
    let sealed = envelope.sealed();
    let bucket = sealed.len() - 1_120 - 16;
    Dump::new(envelope.as_bytes())
        .expect_field(&[1], "layout: 1")
        .expect_field(&header.suite.to_be_bytes(), "suite: 1")
        .expect_field(header.mailbox.as_bytes(), "mailbox: the recipient's")
        .expect_field(header.key_id.as_bytes(), "key_id: the sealing key")
        .expect_field(&header.expires_at.0.to_be_bytes(), "expires_at: a whole hour")
        .expect_field(header.purge_hash.as_bytes(), "purge_hash: of the purge key")
        .expect_field(&[0, 0], "ext_len: 0")
        .field(4, &format!("sealed_len: {}", grouped(sealed.len())))
        .field(1_088, "sealed: ML-KEM-768 ciphertext")
        .field(32, "sealed: X25519 share")
        .field(bucket, "sealed: step 3, encrypted")
        .field(16, "sealed: tag")
        .finish()
}

fn envelope(journey: &Exchange) -> String {
    let envelope = &journey.sealed.envelope;
    format!(
        "## 4. The envelope

Sealing is HPKE with a hybrid classical and post-quantum key exchange, so an attacker who records
the envelope must break both. HPKE's `info` is the label `seal` followed by the envelope's
header, which binds the ciphertext to that header (SEA-01, SEA-02). The resulting envelope is the
only object that is stored and forwarded
([envelope.md, section 1](../../spec/envelope.md#1-objects)):

{}
Nothing here identifies Alice, and Bob appears only as a mailbox key. `expires_at` is rounded up
to the hour. `envelope_id` is not a field: every node computes it from all {} bytes (ENV-07), so
it cannot be claimed for different content.

```text
envelope_id  {}
```

Resealing the message would produce a different envelope with a different id, but the same
`message_id`, so Bob would still show it only once (GSP-27).
",
        dump_envelope(envelope),
        grouped(envelope.as_bytes().len()),
        hex(envelope.id().as_bytes()),
    )
}

fn link(journey: &Exchange) -> String {
    let [first, second, third, fourth] = &journey.handshake;
    let first_drawing = Dump::new(first)
        .field(2, "length")
        .field(32, "e: Alice's X25519 share for this connection")
        .field(3, "payload: one version, 1")
        .finish();
    let second_drawing = Dump::new(second)
        .field(2, "length")
        .field(32, "e: Bob's share")
        .field(3, "payload: already encrypted")
        .field(16, "tag")
        .finish();
    format!(
        "## 5. A link

Alice's node discovers Bob's through a beacon, which reveals only that a torTalk node is
listening on a port ([discovery.md](../../spec/discovery.md)). She dials, and the nodes run a Noise
handshake with only ephemeral keys ([link.md, sections 1 and 2](../../spec/link.md#1-objects),
LNK-01):

{first_drawing}
{second_drawing}
Everything after this is encrypted. Each end now proves its identity by signing the handshake:
first Alice, in a record of {} bytes, and then Bob, if he admits her, in one of {} bytes (LNK-02,
LNK-08, LNK-09). A passive eavesdropper learns neither identity. A man in the middle would have
two different handshakes, and no signature is valid for both.

This page omits `Hello`, the mailbox proofs, and the `Pull` with which Bob signals that he is
ready ([gossip.md, sections 3 and 4](../../spec/gossip.md#3-initial-exchange)). Alice hands over
nothing for a mailbox until Bob has proved that he owns it (GSP-35), so a card cannot divert
messages.
",
        third.len(),
        fourth.len(),
    )
}

fn frame(journey: &Exchange) -> String {
    let bytes = journey.msg.encode();
    let envelope = journey.sealed.envelope.as_bytes();
    let drawing = Dump::new(&bytes)
        .field(4, &format!("length: {} of type and body", grouped(bytes.len() - 4)))
        .expect_field(&[0x80, 0x22], "type: Msg")
        .expect_field(&[0x1a], "body: field 3, bytes")
        .field(bytes.len() - 7 - envelope.len(), "body: its length, a varint")
        .expect_field(envelope, "body: envelope, step 4")
        .finish();
    format!(
        "## 6. The frame

On the link the envelope travels in a frame of type `Msg`
([link.md, section 1](../../spec/link.md#1-objects);
[gossip.md, section 4](../../spec/gossip.md#4-envelope-transfer)):

{drawing}
The body is protobuf, which omits empty fields. Two fields are empty here because the peer is the
recipient (GSP-18): `ttl`, which limits how far the envelope may spread, and `stamp`, which
proves to a relay that a contact sent it. Signatures and hashes never cover a protobuf encoding,
only the bytes that it carries.
"
    )
}

fn record(journey: &Exchange) -> String {
    let bytes = &journey.msg_record;
    let plain = journey.msg.encode().len();
    assert_eq!(bytes.len(), 2 + plain + 16, "one record with this frame alone");
    let drawing = Dump::new(bytes)
        .field(2, &format!("length: {}", grouped(bytes.len() - 2)))
        .field(plain, "step 6, encrypted")
        .field(16, "tag")
        .finish();
    format!(
        "## 7. The record on the wire

The stream of frames is split into records. Each is encrypted with the key for its direction and
its sequence number ([link.md, section 1](../../spec/link.md#1-objects)). This is all that a network
observer sees of the message:

{drawing}
A modified, replayed, dropped or reordered record closes the link. Frame and record boundaries
are independent, so a frame that is larger than a record continues in the next one.
"
    )
}

fn arrival(journey: &Exchange) -> String {
    let opened = &journey.opened;
    format!(
        "## 8. Receiving

Bob's node removes the layers in turn and validates each one:

1. The record decrypts, and the frame has a known type and is within its limits (link.md,
   section 4).
2. The envelope has a known layout and suite. Its id is recomputed (envelope.md, section 4).
3. The envelope is not a duplicate, and `key_id` names one of Bob's keys (gossip.md, section 6).
4. It decrypts, the purge key matches the hash in the header, and the padding is all zeros and
   minimal (SEA-18 to SEA-22).
5. The audience is Bob, and the sender's signature is valid (SEA-25, SEA-27).
6. The sender is an accepted contact (GSP-26), and the message `{}…` is new (GSP-27).

The node then commits the message to disk. Only after the commit is durable does Bob see:

```text
{TEXT}
```
",
        &hex(opened.message_id().as_bytes())[..8],
    )
}

fn ack(journey: &Exchange) -> String {
    let bytes = journey.ack.encode();
    let Frame::Ack(ack) = &journey.ack else { panic!("an Ack") };
    let drawing = Dump::new(&bytes)
        .field(4, "length")
        .expect_field(&[0x80, 0x24], "type: Ack")
        .expect_field(&[0x0a, 32], "body: field 1, 32 bytes")
        .expect_field(ack.id.as_bytes(), "body: the envelope's id")
        .expect_field(&[0x10], "body: field 2, a varint")
        .expect_field(&[1], "body: result, STORED")
        .expect_field(&[0x28], "body: field 5, a varint")
        .field(bytes.len() - 43, &format!("body: now, {}", RECEIVED_AT.0))
        .finish();
    format!(
        "## 9. The acknowledgement

{drawing}
It is sent in a record of {} bytes. An `Ack` with `STORED` means that the envelope is on the
peer's disk (GSP-28). Alice stores it as evidence, and the state becomes **{}**. So far she
knows only that *a peer* has the envelope. The state would be the same if that peer were a carrier.
",
        journey.ack_record.len(),
        journey.states[1].word(),
    )
}

fn receipt(journey: &Exchange) -> String {
    let Exchange { receipt, receipt_sealed, message, .. } = journey;
    let body = Dump::new(&receipt.bytes()[116..])
        .expect_field(&[0, 1], "count: 1")
        .expect_field(message.message_id().as_bytes(), "message_id: step 2")
        .expect_field(message.signed_hash().as_bytes(), "signed_hash: step 2")
        .expect_field(&[1], "kind: delivered")
        .finish();
    format!(
        "## 10. The receipt

Only Bob can confirm delivery. His node sends a message of body type 2
([delivery.md, sections 2 and 3](../../spec/delivery.md#2-sending-receipts)), with this body:

{body}
The signed bytes have the layout of step 2, from Bob to Alice, and total {} bytes. Receipts are
not displayed, so the chain and counter are zero (SEA-14). The receipt is signed, sealed to
Alice's key, and sent as an envelope of {} bytes in a record of {} bytes. To intermediaries it
looks like any other envelope of its size. The hash confirms that Bob has exactly this content,
and not just a message with the same id.

Alice's node opens the receipt, matches both values to her message, and stores it as evidence.
The state becomes **{}**, and Bob's signature is kept as proof.

Any carrier or relay that holds a copy of the envelope is then sent the purge key from step 3. It
checks the key against the hash in the header and deletes its copy
([carrying.md, section 6](../../spec/carrying.md#6-purging)).
",
        grouped(receipt.bytes().len()),
        grouped(receipt_sealed.envelope.as_bytes().len()),
        grouped(journey.receipt_record.len()),
        journey.states[2].word(),
    )
}
