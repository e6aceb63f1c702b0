"""spec/groups.md: member cards, packets, events, links and requests."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from bodies import BODIES, read_body
from card import FORBIDDEN, WINDOW_MAX_MS
from ed25519 import must_be_signed
from identity import check_key, read_relays
from layouts import Input, Output, Reader, Refused, keyed_hash, labelled_hash, utf8

CONTROL = 18
ADMIN_DELETION = 0x8017
CONTENT = (1, 8, 9, 11, 16, 0x8007, 0x8013, 0x8014)


@dataclass(frozen=True)
class MemberCard:
    """The fields of a valid member card that vectors name."""

    identity: bytes
    seq: int
    mailbox: bytes
    name: str
    read_key: bytes
    relays: list[dict[str, Any]]
    recovery_hash: bytes


@dataclass(frozen=True)
class SignedEvent:
    """A well-formed event. `op` is None for content, whose `rest` begins with `after`."""

    digest: bytes
    audience: bytes
    author: bytes
    chain_id: bytes
    counter: int
    body_type: int
    heads: list[bytes]
    op: int | None
    rest: bytes


def _require(holds: bool, why: str, expect: str = "decode") -> None:
    if not holds:
        raise Refused(expect, why)


def _bytes(given: Input) -> bytes:
    data = given.hex("bytes")
    given.done()
    return data


def _name(data: bytes, expect: str) -> str:
    name = utf8(data, expect)
    hidden = any(first <= ord(c) <= last for c in name for first, last in FORBIDDEN)
    _require(not hidden, "a character that a name may not have", expect)
    return name


def _card(given: Input) -> Output:
    card = read_card(_bytes(given))
    deposit_key = keyed_hash(card.read_key, "member-deposit").hex()
    return {"name": card.name, "seq": card.seq, "deposit_key": deposit_key}


def read_card(data: bytes) -> MemberCard:
    """GRP-01."""
    reader = Reader(data)
    _require(reader.uint(1) == 1, "layout")
    identity, seq, mailbox = reader.take(32), reader.uint(8), reader.take(32)
    name = _name(reader.counted(1, 64), "rule")
    reader.take(8)
    start, end = reader.uint(8), reader.uint(8)
    _require(0 < end - start <= WINDOW_MAX_MS, "window", "rule")
    reader.take(1216)
    read_key = reader.take(32)
    relays, recovery_hash = read_relays(reader, 4), reader.take(32)
    reader.counted(2, 1024)
    signed, ownership, signature = reader.before, reader.take(64), reader.take(64)
    reader.end()
    must_be_signed(mailbox, "sign/member-mailbox", signed, ownership)
    must_be_signed(identity, "sign/member-card", signed, signature)
    return MemberCard(identity, seq, mailbox, name, read_key, relays, recovery_hash)


def read_status(data: bytes) -> dict[str, Any]:
    """GRP-02: the lists of a status, as the vectors write them."""
    reader = Reader(data)
    kind = reader.uint(1)
    _require(kind in (1, 2, 3), "kind")
    control = [reader.take(16).hex() for _ in range(reader.count(2, 1024))]
    content = []
    for _ in range(reader.count(2, 1024)):
        chain, first, last = reader.take(8), reader.uint(4), reader.uint(4)
        _require(first <= last, "range")
        content.append(f"{chain.hex()} {first} {last}")
    cards = [f"{reader.take(8).hex()} {reader.uint(8)}" for _ in range(reader.count(2, 1024))]
    reader.end()
    return {"kind": kind, "control": control, "content": content, "cards": cards}


def read_packet(data: bytes) -> tuple[bytes, list[tuple[int, bytes]]]:
    """GRP-02, GKY-04: the group, and the items with known codes."""
    reader = Reader(data)
    group, items = reader.take(32), []
    while reader.left:
        code, item = reader.uint(1), reader.counted(2, 65_320)
        if code == 83:
            read_status(item)
        _require(code not in (86, 87, 88) or len(item) == 32, "an id or a hash")
        _require(code != 90 or len(item) == 12, "a chain and a number")
        _require(code != 91 or len(item) - 17 in (8, 1216), "a daily key or its id")
        if code in (80, 81, 82, 83, 85, 86, 87, 88, 89, 90, 91):
            items.append((code, item))
    return group, items


def _packet(given: Input) -> Output:
    zeros = bytes(given.number("zeros") if "zeros" in given else 0)
    group, items = read_packet(_bytes(given) + zeros)
    return {"group": group.hex(), "items": len(items)}


def _arguments(op: int, reader: Reader) -> None:
    _require(reader.left <= 256, "arguments")
    field = reader.uint(1) if op == 70 else None
    if op == 64 or field == 1:
        _require(0 < reader.left <= 64, "the length of the name")
        _name(reader.rest(), "decode")
    elif 65 <= op <= 69:
        reader.take(32)
    elif field == 2:
        seconds = reader.uint(4)
        _require(seconds == 0 or 30 <= seconds <= 2_419_200, "timer")
    elif field == 3:
        reader.count(1, 1)
    elif field == 4:
        reader.take(32 if reader.left else 0)
    elif op not in (71, 72):
        reader.rest()
    reader.end()


def _content(body_type: int, body: bytes) -> None:
    _require(body_type in CONTENT or body_type not in BODIES, "body type")
    _require(len(body) == 48 if body_type == ADMIN_DELETION else len(body) <= 48 * 1024, "length")
    try:
        read_body(body_type, body)
    except Refused as refused:
        raise Refused("decode", "body") from refused


def read_signed(signed: bytes) -> SignedEvent:
    """GRP-03, without the signature."""
    reader = Reader(signed)
    _require(reader.take(2) == b"\1\1", "layout or audience kind")
    audience, author = reader.take(32), reader.take(32)
    reader.take(8 + 16 + 8)
    chain_id, counter, body_type = reader.take(8), reader.count(8, 2**32 - 1), reader.uint(2)
    heads = [reader.take(32) for _ in range(reader.uint(1))]
    _require((body_type == CONTROL) == (counter == 0), "counter")
    op = reader.uint(1) if body_type == CONTROL else None
    rest = signed[len(reader.before) :]
    if op is None:
        reader.take(32)
        _content(body_type, reader.rest())
    else:
        _arguments(op, reader)
    _require((op == 64) == (not heads) == (not any(audience)), "heads or audience")
    digest = labelled_hash("signed-hash", signed)
    return SignedEvent(digest, audience, author, chain_id, counter, body_type, heads, op, rest)


def read_event(data: bytes) -> SignedEvent:
    """GRP-03."""
    signed, signature = data[:-64], data[-64:]
    event = read_signed(signed)
    must_be_signed(event.author, "sign/message", signed, signature)
    return event


def _event(given: Input) -> Output:
    return {"signed_hash": read_event(_bytes(given)).digest.hex()}


def _link(given: Input) -> Output:
    """GRP-24."""
    data = _bytes(given)
    _require(labelled_hash("invite-sum", data[:-4])[:4] == data[-4:], "checksum")
    reader = Reader(data[:-4])
    _require(len(data) <= 250 and reader.uint(1) == 4, "length or layout")
    check_key(reader.take(32))
    check_key(reader.take(32))
    reader.take(32)
    relays = read_relays(reader, 2)
    for relay in relays:
        check_key(bytes.fromhex(relay["key"]))
    group, token, hours = reader.take(32).hex(), reader.take(12).hex(), reader.uint(4)
    output: dict[str, object] = {"group": group, "token": token, "expires_at": hours * 3_600_000}
    rest = reader.rest()
    if not relays and len(rest) >= 75 and rest[0] == 0xFF and any(rest[33:35]):
        output["service"], rest = rest[1:33].hex(), rest[75:]
    try:
        output["name"] = _name(rest, "rule") if len(rest) <= 64 else ""
    except Refused:
        output["name"] = ""
    return output


def _request(given: Input) -> Output:
    """GRP-25."""
    reader, group, token = Reader(_bytes(given)), b"\7" * 32, b"\5" * 12
    admin, nonce, proof = reader.take(32), reader.take(16), reader.take(32)
    signature, card = reader.take(64), reader.rest()
    read_card(card)
    must_be_signed(card[1:33], "sign/join-request", group + admin + nonce + proof, signature)
    return {"proves": proof == labelled_hash("join-proof", token + group + card[1:33] + nonce)}


def _relays(given: Input) -> Output:
    """GRP-70."""
    data = _bytes(given)
    read_card(data)
    reader = Reader(data)
    reader.take(73)
    reader.counted(1, 64)
    reader.take(1240)
    read_key, relays = reader.take(32), read_relays(reader, 4)
    reader.take(32)
    ext, value = reader.counted(2, 1024), b""
    while len(ext) >= 4 and not value:
        kind, end = int.from_bytes(ext[:2], "big"), 4 + int.from_bytes(ext[2:4], "big")
        value, ext = ext[4:end] if kind == 8 else b"", ext[end:]
    tag, reserved, shared = keyed_hash(read_key, "member-group", b"\7" * 32)[:4], 0, 0
    for at in range(0, len(value) - 4, 5):
        reserved |= value[at]
        shared |= value[at] if value[at + 1 : at + 5] == tag else 0
    barred = reserved & ~shared
    return {"ports": [one["port"] for bit, one in enumerate(relays) if not barred >> bit & 1]}


OPERATIONS = {
    "card": _card,
    "packet": _packet,
    "event": _event,
    "link": _link,
    "request": _request,
    "relays": _relays,
}
