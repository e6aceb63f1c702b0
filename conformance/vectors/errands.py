"""Errands and answers: spec/errands.md."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from ed25519 import must_be_signed, public_key, sign
from envelope import envelope_id, read_envelope
from identity import check_key, read_relay_address
from layouts import Input, Output, Reader, Refused, keyed_hash, labelled_hash, uint
from tags import agree
from wrappers import fingerprint, wrap

HOUR = 3_600_000
DEPOSIT, PUT, GET, FETCH = 1, 2, 3, 4
ENVELOPE, STORED, DROP, REGISTERED = 1, 2, 3, 4


@contextmanager
def _refusing(expect: str) -> Iterator[None]:
    """Gives every refusal inside it one verdict, as a relay does."""
    try:
        yield
    except (InvalidTag, Refused) as error:
        raise Refused(expect, str(error)) from error


def _bytes8(data: bytes) -> bytes:
    return uint(len(data), 1) + data


def _cipher(shared: bytes, clear: bytes) -> ChaCha20Poly1305:
    return ChaCha20Poly1305(labelled_hash("errand-key", shared, clear))


def _read_optional(reader: Reader, length: int) -> None:
    if len(reader.counted(1, length)) not in (0, length):
        raise Refused("decode", f"neither 0 nor {length} bytes")


def _read_drop(reader: Reader) -> tuple[bytes, bytes, bytes]:
    seq, signature, blob = reader.take(8), reader.take(64), reader.rest()
    if not 1 <= len(blob) <= 8192:
        raise Refused("decode", f"a blob of {len(blob)} bytes")
    return seq, signature, blob


def _check_request(request: bytes, binding: bytes) -> None:
    """ERD-07 and ERD-08; `binding` is what a fetch's signature covers before its fields."""
    reader = Reader(request)
    operation = reader.uint(1)
    if operation == DEPOSIT:
        _read_optional(reader, 16)
        read_envelope(reader.rest())
    elif operation == PUT:
        mailbox, (seq, signature, blob) = reader.take(32), _read_drop(reader)
        signed = mailbox + seq + uint(len(blob), 2) + blob
        must_be_signed(mailbox, "sign/card-drop", signed, signature)
    elif operation == GET:
        reader.take(32)
        reader.end()
    elif operation == FETCH:
        mailbox = reader.take(32)
        _read_optional(reader, 32)
        reader.take(16 * reader.uint(1))
        fields, signature = reader.before[1:], reader.take(64)
        reader.end()
        must_be_signed(mailbox, "sign/errand-fetch", binding + fields, signature)
    else:
        raise Refused("decode", f"operation {operation}")


def _fetch(given: Input) -> Output:
    relay, expiry = given.hex("relay"), given.number("expiry")
    reply_key, seed = given.hex("reply_key", 32), given.hex("mailbox_seed", 32)
    deposit_key, listed = given.hex("deposit_key"), given.hex("listed")
    ephemeral_seed, nonce = given.hex("ephemeral_seed", 32), given.hex("nonce", 16)
    given.done()
    ids = [listed[at : at + 16] for at in range(0, len(listed), 32)]
    fields = public_key(seed) + _bytes8(deposit_key) + uint(len(ids), 1) + b"".join(ids)
    signed = relay[-32:] + uint(expiry, 4) + reply_key + fields  # ERD-04
    plain = reply_key + uint(FETCH, 1) + fields + sign(seed, "sign/errand-fetch", signed)
    clear = _bytes8(relay) + uint(expiry, 4) + public_key(ephemeral_seed)  # ERD-01
    cipher = _cipher(agree(ephemeral_seed, relay[-32:]), clear)
    errand = clear + cipher.encrypt(bytes(12), plain, None)
    wrapper = wrap(labelled_hash("errand-read"), 4, errand, expiry, nonce)  # ERD-02
    return {"errand": errand.hex(), "wrapper": wrapper.hex()}


def _open(given: Input) -> Output:
    seed, now, errand = given.hex("relay_seed", 32), given.number("now"), given.hex("errand")
    given.done()
    with _refusing("decode"):  # ERD-03
        reader = Reader(errand)
        address = Reader(reader.counted(1, 255))
        read_relay_address(address)
        relay_key = address.take(32)
        address.end()
        check_key(relay_key)
        expiry, ephemeral = reader.uint(4), reader.take(32)
        clear, ciphertext = reader.before, reader.rest()
        if len(ciphertext) < 49 or len(errand) >= 67_584:
            raise Refused("decode", "the length")
    with _refusing("rule"):  # ERD-06
        if relay_key != public_key(seed):
            raise Refused("rule", "another relay")
        if not now <= expiry * HOUR <= now + 240 * HOUR:
            raise Refused("rule", "the expiry")
        check_key(ephemeral)
        plain = _cipher(agree(seed, ephemeral), clear).decrypt(bytes(12), ciphertext, None)
        reply_key, request = plain[:32], plain[32:]
        _check_request(request, relay_key + uint(expiry, 4) + reply_key)
    return {"reply_key": reply_key.hex(), "request": request.hex()}


def _subject(payload: bytes) -> bytes:
    """Checks an answer (ERD-03), and returns its subject."""
    reader, subject = Reader(payload), b""
    kind = reader.uint(1)
    if kind == ENVELOPE:
        read_envelope(reader.rest())
        subject = envelope_id(payload[1:])
    elif kind == STORED:
        subject = reader.take(32)
        reader.take(8 + 8 + 64)
    elif kind == DROP:
        _read_drop(reader)
    elif kind == REGISTERED:
        reader.take(8)
    else:
        raise Refused("decode", f"type {kind}")
    reader.end()
    return subject


def _period_start(reply_key: bytes, subject: bytes, now: int) -> int:
    offset = int.from_bytes(keyed_hash(reply_key, "errand-period", subject)[:8], "big") % 48
    hour = now // HOUR
    return hour - (hour + offset) % 48


def _answer(given: Input) -> Output:
    reply_key, now, payload = given.hex("reply_key", 32), given.number("now"), given.hex("payload")
    given.done()
    with _refusing("decode"):
        subject = _subject(payload)
    expiry = _period_start(reply_key, subject, now) + 48 + 24  # ERD-05
    nonce = keyed_hash(reply_key, "errand-nonce", uint(expiry, 4), payload)[:16]
    wrapper = wrap(reply_key, 5, payload, expiry, nonce)
    slot = max(uint(1, 8), keyed_hash(reply_key, "errand-slot")[:8])
    return {"wrapper": wrapper.hex(), "fingerprint": fingerprint(wrapper).hex(), "slot": slot.hex()}


def _stored(given: Input) -> Output:
    seed, reply_key = given.hex("relay_seed", 32), given.hex("reply_key", 32)
    stored_id, now = given.hex("id", 32), given.number("now")
    given.done()
    start = _period_start(reply_key, stored_id, now)  # ERD-10
    times = uint(start * HOUR, 8) + uint((start + 361) * HOUR, 8)
    signature = sign(seed, "sign/relay-receipt", public_key(seed) + times + uint(1, 2) + stored_id)
    return {"payload": (uint(STORED, 1) + stored_id + times + signature).hex()}


OPERATIONS = {"fetch": _fetch, "open": _open, "answer": _answer, "stored": _stored}
