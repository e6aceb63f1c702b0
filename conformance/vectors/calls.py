"""spec/calls.md: offers, joins, packets, the replay window and bridge tokens."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple

import suite1
from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from ed25519 import must_be_signed, public_key, sign
from layouts import Input, Output, Reader, Refused, keyed_hash, labelled_hash, uint

OFFER_MAX = 4096
VOICE = 1
JOIN, PACKET = b"\1", b"\2"
CALLER, CALLEE = b"\0", b"\1"
FRAME = 60
FRAMES_MAX = 16
WINDOW = 64
WAITING, HUNG_UP = 1, 16
STATES = frozenset({1, 2, 3, *range(16, 22)})


class Offer(NamedTuple):
    """The fields of an offer that have a meaning."""

    media: int
    device: bytes
    token: bytes
    public_key: bytes


def read_offer(body: bytes) -> Offer:
    """CAL-02."""
    if len(body) > OFFER_MAX:
        raise Refused("decode", f"an offer of {len(body)} bytes")
    reader = Reader(body)
    return Offer(reader.uint(1), reader.take(32), reader.take(32), reader.take(suite1.PUBLIC))


@contextmanager
def _ignoring() -> Iterator[None]:
    """Gives every refusal inside it one verdict, because a node answers none of them."""
    try:
        yield
    except (InvalidTag, Refused) as error:
        raise Refused("rule", str(error)) from error


def _call_id(given: Input, body: bytes) -> bytes:
    return labelled_hash("call-id", given.hex("caller", 32), given.hex("callee", 32), body)


def _nonce(counter: int) -> bytes:
    return bytes(8) + uint(counter, 4)


def _first_packet(secret: bytes, side: bytes, call_id: bytes, device: bytes, enc: bytes) -> bytes:
    key = keyed_hash(secret, "call-key", side, call_id, device, enc)
    plaintext = uint(WAITING, 1) + bytes(5)
    return PACKET + uint(0, 4) + ChaCha20Poly1305(key).encrypt(_nonce(0), plaintext, b"")


def _open_packet(key: bytes, message: bytes) -> tuple[int, dict[str, Any]]:
    """CAL-05: the counter and the fields."""
    reader = Reader(message)
    if reader.take(1) != PACKET:
        raise Refused("rule", "no packet")
    counter = reader.uint(4)
    reader = Reader(ChaCha20Poly1305(key).decrypt(_nonce(counter), reader.rest(), b""))
    state, flags, newest, frames = reader.uint(1), reader.uint(1), reader.uint(4), reader.rest()
    if len(frames) % FRAME or len(frames) > FRAMES_MAX * FRAME:
        raise Refused("rule", f"{len(frames)} bytes of frames")
    if state not in STATES:
        state = WAITING if state < HUNG_UP else HUNG_UP
    return counter, {"state": state, "flags": flags, "newest": newest, "frames": frames.hex()}


def _arrival(counter: int, seen: set[int]) -> str:
    """CAL-06."""
    highest = max(seen, default=-1)
    if counter in seen or highest - counter >= WINDOW:
        return "repeated"
    return "latest" if counter > highest else "late"


def run_offer(given: Input) -> Output:
    """Section 1."""
    body = given.hex("body")
    call_id = _call_id(given, body)
    given.done()
    offer = read_offer(body)
    return {"call_id": call_id.hex(), "device": offer.device.hex(), "token": offer.token.hex()}


def run_join(given: Input) -> Output:
    """Section 2, for the callee."""
    body, seed, eseed = given.hex("body"), given.hex("device_seed", 32), given.hex("eseed", 64)
    call_id = _call_id(given, body)
    given.done()
    offer = read_offer(body)
    if offer.media != VOICE:  # CAL-03
        raise Refused("rule", f"media {offer.media}")
    with _ignoring():  # CAL-03
        enc, secret = suite1.encapsulate(offer.public_key, eseed)
    join = JOIN + enc + sign(seed, "sign/call-join", call_id + enc)
    packet = _first_packet(secret, CALLEE, call_id, public_key(seed), enc)
    return {"join": join.hex(), "packet": packet.hex()}


def run_accept(given: Input) -> Output:
    """Section 2, for the caller."""
    keys, device = suite1.KeyPair(given.hex("key_seed", 32)), given.hex("device", 32)
    body = uint(VOICE, 1) + given.hex("caller", 32) + given.hex("token", 32) + keys.public
    call_id, reader = _call_id(given, body), Reader(given.hex("join"))
    given.done()
    with _ignoring():  # CAL-04
        if reader.take(1) != JOIN:
            raise Refused("rule", "no join")
        enc, signature = reader.take(suite1.ENCAPSULATION), reader.take(64)
        reader.end()
        must_be_signed(device, "sign/call-join", call_id + enc, signature)
        secret = suite1.decapsulate(keys, enc)
    return {"packet": _first_packet(secret, CALLER, call_id, device, enc).hex()}


def run_packets(given: Input) -> Output:
    """Section 3."""
    key, messages = given.hex("key", 32), given.hex_list("messages")
    given.done()
    seen: set[int] = set()
    results: list[dict[str, Any] | None] = []
    for message in messages:
        try:
            counter, fields = _open_packet(key, message)
        except (InvalidTag, Refused):
            results.append(None)
            continue
        results.append({**fields, "arrival": _arrival(counter, seen)})
        seen.add(counter)
    if not seen:
        raise Refused("rule", "every message is ignored")
    return {"results": results}


def run_token(given: Input) -> Output:
    """Section 5."""
    token, device, relay = (given.hex(name, 32) for name in ("token", "device", "relay_key"))
    given.done()
    return {"bridge_token": keyed_hash(token, "call-bridge", device, relay).hex()}


OPERATIONS = {
    "offer": run_offer,
    "join": run_join,
    "accept": run_accept,
    "packets": run_packets,
    "token": run_token,
}
