"""Cards, messages and envelopes (spec/identity.md, spec/seal.md, spec/envelope.md)."""

import re
from base64 import b64decode, b64encode
from pathlib import Path
from typing import Any

import primitives as p
from primitives import DAY, HOUR, Reader, blake2b, check_key, label, require, sized, utf8, verify

INTRO, CONTACT = 0, 1  # the kinds of both cards and mailboxes
TEXT, RECEIPT, REQUEST, ACCEPT, CARD, RESEND = range(1, 7)
INVISIBLE = range(RECEIPT, RESEND + 1)
MAX_CARD, BUCKETS = 8128, [256 << n for n in range(9)]
HIDDEN_CHARACTERS = re.compile(
    r"[\x00-\x1f\x7f-\x9f\xad\u034f\u061c\u115f\u1160\u17b4\u17b5\u180b-\u180f\u200b-\u200f"
    r"\u2028-\u202e\u2060-\u206f\u3164\ufe00-\ufe0e\ufeff\uffa0\ufff0-\ufffb"
    r"\U0001bca0-\U0001bca3\U0001d173-\U0001d17a\U000e0000-\U000e0fff]"
)


class Card:
    def __init__(self, raw: bytes) -> None:
        """Parses and validates in the order of identity.md, 4.2."""
        self.raw, r = raw, Reader(raw)
        require(len(raw) <= MAX_CARD and r.uint(1) == 1, "decode", "IDN-27, IDN-28: not a card")
        self.kind, self.identity, self.device_id = r.uint(1, 0, 1), r.take(32), r.take(8)
        self.seq, self.name = r.uint(8), utf8(r.sized(1, 64), "rule")
        keys = [(r.take(8), r.uint(8), r.uint(8), r.take(1216)) for _ in range(r.uint(1, 1, 4))]
        self.keys = [(not_before, not_after, public) for _, not_before, not_after, public in keys]
        boxes = [(r.uint(1, 0, 1), r.take(40)[8:], r.take(64)) for _ in range(r.uint(1, 1, 4))]
        self.mailboxes = {kind: key for kind, key, _ in reversed(boxes)}  # the first of each kind
        self.relay_keys: list[bytes] = []
        self.contact = self.read_contact_part(r) if self.kind == CONTACT else None
        self.features, self.ext, signature = r.sized(2, 256), r.sized(2, 1024), r.take(64)
        require(not r.rest(), "decode", "CNV-05: trailing bytes")

        mailbox_keys = {key for _, key, _ in boxes}
        for key in (self.identity, *mailbox_keys, *self.relay_keys):
            check_key(key)
        require(not HIDDEN_CHARACTERS.search(self.name), "rule", "IDN-36: a hidden character")
        require(all(0 < b - a <= 28 * DAY for a, b, _ in self.keys), "rule", "IDN-37, IDN-38")
        require(set(self.mailboxes) == {INTRO, self.kind}, "rule", "IDN-39, IDN-40")
        require(len(mailbox_keys) == len(boxes), "rule", "IDN-41")
        for kind, key, proof in boxes:
            verify(key, "mailbox-owner", self.identity + bytes([kind]), proof)
        verify(self.identity, "card", raw[:-64], signature)

    def read_contact_part(self, r: Reader) -> dict[str, object]:
        part = {"deposit_key": r.take(32), "read_key": r.take(32)}
        for _ in range(r.uint(1, 0, 4)):
            kind, address, port = r.uint(1), r.sized(1, 64), r.uint(2)
            self.relay_keys.append(r.take(32))
            host = re.fullmatch(rb"(?!.*\.onion\.*$)[a-z0-9.:-]+", address)
            valid = (kind == 1 and host) or (kind == 2 and len(address) == 32)
            require(valid and port, "rule", "IDN-21 to IDN-25")
        onion_port = int.from_bytes(r.take(66)[32:34]) if r.uint(1, 0, 1) else None
        require(onion_port != 0, "rule", "IDN-25")
        return {**part, "relays": len(self.relay_keys), "onion_port": onion_port}

    def key_at(self, time: int) -> bytes | None:
        """The public key to seal to at this time of the owner's clock (IDN-48)."""
        valid = {start: key for start, end, key in reversed(self.keys) if start <= time < end}
        return valid[max(valid)] if valid else None


def read_card_file(path: Path) -> Card:
    return Card(b64decode(path.read_bytes().translate(None, b" \t\r\n"), validate=True))


def is_confirmed(body_type: int, from_contact: bool = True) -> bool:
    """Whether a receipt is due (DLV-11, SEA-37)."""
    return body_type != RECEIPT and body_type < 0x8000 and (from_contact or body_type != REQUEST)


def parse_body(body_type: int, body: bytes) -> dict[str, Any]:
    """The body's fields by name (SEA-28, SEA-30 to SEA-35)."""
    r = Reader(body)
    if body_type == TEXT:
        fields: dict[str, Any] = {"text": utf8(r.rest(), "decode")}
    elif body_type == RECEIPT:
        entries = [(r.take(32), r.take(32), r.uint(1)) for _ in range(r.uint(2, 0, 256))]
        require(entries and all(kind in (1, 2) for _, _, kind in entries), "rule", "SEA-31, SEA-32")
        fields = {"entries": entries}
    elif body_type == REQUEST:
        fields = {"text": utf8(r.sized(2, 1024), "decode"), "card": r.rest()}
    elif body_type == ACCEPT:
        fields = {"request": r.take(32), "card": r.rest()}
    elif body_type == CARD:
        fields = {"card": r.rest()}
    elif body_type == RESEND:
        fields = {"chain_id": r.take(8), "from": r.uint(8), "to": r.uint(8)}
        require(fields["from"] <= fields["to"], "rule", "SEA-35")
    else:
        fields = {"unknown": r.rest()}
    require(not r.rest(), "decode", "CNV-05: trailing bytes")
    require("card" not in fields or 0 < len(fields["card"]) <= MAX_CARD, "decode", "SEA-34")
    return fields


class Message:
    def __init__(self, signed: bytes, signature: bytes) -> None:
        """Only parses. `unseal` verifies the messages of others."""
        self.signed, self.signature, r = signed, signature, Reader(signed)
        require(r.uint(1) == 1, "decode", "SEA-23")
        self.audience_kind, self.audience, self.sender = r.uint(1), r.take(32), r.take(32)
        self.device_id, nonce, self.sent_at = r.take(8), r.take(16), r.uint(8)
        self.chain_id, self.counter = r.take(8), r.uint(8)
        self.body_type, self.body = r.uint(2), r.rest()
        self.id = blake2b(b64encode(self.sender) + b"|" + b64encode(self.audience) + nonce)
        self.signed_hash = blake2b(label("signed-hash") + self.signed)


def compose(seed: bytes, device: bytes, to: bytes, nonce: bytes, at: int, rest: bytes) -> Message:
    """`rest` is `chain_id ‖ counter ‖ body_type ‖ body`."""
    signed = b"\1\0" + to + p.public_key(seed) + device + nonce + at.to_bytes(8) + rest
    require(len(signed) + 100 <= BUCKETS[-1], "rule", "the message is too long")
    return Message(signed, p.sign(seed, "message", signed))


def envelope_id(raw: bytes) -> bytes:
    return blake2b(label("envelope-id") + raw)


def purge_hash(purge_key: bytes) -> bytes:
    return blake2b(label("purge-hash") + purge_key)


class Envelope:
    def __init__(self, raw: bytes) -> None:
        self.raw, self.id, r = raw, envelope_id(raw), Reader(raw)
        require(r.uint(1) == 1, "decode", "ENV-02")
        self.suite, self.mailbox, self.key_id = r.uint(2), r.take(32), r.take(8)
        self.expires_at, self.purge_hash, self.ext = r.uint(8), r.take(32), r.sized(2, 256)
        self.info = label("seal") + raw[: r.offset]
        self.sealed = r.sized(4, 66_672)
        require(not r.rest(), "decode", "ENV-01: trailing bytes")
        require(self.expires_at % HOUR == 0 and self.sealed, "rule", "ENV-04, ENV-09")
        require(self.suite != 1 or len(self.sealed) - 1136 in BUCKETS, "rule", "ENV-08")


def bucket(length: int) -> int:
    return next(size for size in BUCKETS if size >= length)


def seal(
    m: Message, box: bytes, key: bytes, until: int, purge: bytes, given: p.Randomness | None = None
) -> Envelope:
    expires_at = (until + -until % HOUR).to_bytes(8)  # ENV-11: rounded up
    header = b"\1\0\1" + box + p.key_id(key) + expires_at + purge_hash(purge) + sized(2, b"")
    content = purge + sized(4, m.signed) + m.signature
    plaintext = content.ljust(bucket(len(content)), b"\0")
    return Envelope(header + sized(4, p.encrypt(key, label("seal") + header, plaintext, given)))


def unseal(envelope: Envelope, key: p.SecretKey, me: bytes) -> tuple[Message, bytes]:
    """Applies the checks of seal.md, section 5. Returns the message and the purge key."""
    require(envelope.suite == 1 and envelope.key_id == key.id, "seal", "SEA-15, SEA-16")
    r = Reader(key.decrypt(envelope.sealed, envelope.info))
    purge_key = r.take(32)
    require(purge_hash(purge_key) == envelope.purge_hash, "rule", "SEA-19")
    signed, signature = r.sized(4, len(r.data) - 100), r.take(64)
    require(bucket(r.offset) == len(r.data) and not any(r.rest()), "rule", "SEA-21, SEA-22")
    message = Message(signed, signature)
    require(message.audience_kind == 0 and message.audience == me, "audience", "SEA-24, SEA-25")
    check_key(message.sender, "signature")
    verify(message.sender, "message", signed, signature)
    parse_body(message.body_type, message.body)
    in_chain = any(message.chain_id) or message.counter
    require(message.body_type not in INVISIBLE or not in_chain, "rule", "SEA-29")
    return message, purge_key
