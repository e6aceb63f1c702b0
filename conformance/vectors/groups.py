"""spec/groups.md: member cards, packets, events, links and requests."""

from __future__ import annotations

from bodies import BODIES, read_body
from card import FORBIDDEN, WINDOW_MAX_MS
from ed25519 import must_be_signed
from identity import check_key, read_relays
from layouts import Input, Output, Reader, Refused, keyed_hash, labelled_hash, utf8

CONTROL = 18
ADMIN_DELETION = 0x8017
CONTENT = (1, 8, 9, 11, 16, 0x8007, 0x8013, 0x8014)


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
    return _read_card(_bytes(given))


def _read_card(data: bytes) -> Output:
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
    read_relays(reader, 4)
    reader.take(32)
    reader.counted(2, 1024)
    signed, ownership, signature = reader.before, reader.take(64), reader.take(64)
    reader.end()
    must_be_signed(mailbox, "sign/member-mailbox", signed, ownership)
    must_be_signed(identity, "sign/member-card", signed, signature)
    return {"name": name, "seq": seq, "deposit_key": keyed_hash(read_key, "member-deposit").hex()}


def _status(reader: Reader) -> None:
    _require(reader.uint(1) in (1, 2, 3), "kind")
    reader.take(16 * reader.count(2, 1024))
    for _ in range(reader.count(2, 1024)):
        reader.take(8)
        first, last = reader.uint(4), reader.uint(4)
        _require(first <= last, "range")
    reader.take(16 * reader.count(2, 1024))
    reader.end()


def _packet(given: Input) -> Output:
    """GRP-02, GKY-04."""
    reader = Reader(_bytes(given))
    group, items = reader.take(32), 0
    while reader.left:
        code, item = reader.uint(1), reader.counted(2, 65_320)
        if code == 83:
            _status(Reader(item))
        _require(code not in (86, 87, 88) or len(item) == 32, "an id or a hash")
        _require(code != 90 or len(item) == 12, "a chain and a number")
        _require(code != 91 or len(item) - 17 in (8, 1216), "a daily key or its id")
        items += code in (80, 81, 82, 83, 85, 86, 87, 88, 89, 90, 91)
    return {"group": group.hex(), "items": items}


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


def _event(given: Input) -> Output:
    """GRP-03."""
    data = _bytes(given)
    signed, signature = data[:-64], data[-64:]
    reader = Reader(signed)
    _require(reader.take(2) == b"\1\1", "layout or audience kind")
    audience, author = reader.take(32), reader.take(32)
    reader.take(8 + 16 + 8 + 8)
    counter, body_type = reader.count(8, 2**32 - 1), reader.uint(2)
    heads = reader.take(32 * reader.uint(1))
    _require((body_type == CONTROL) == (counter == 0), "counter")
    op = reader.uint(1) if body_type == CONTROL else None
    if op is None:
        reader.take(32)
        _content(body_type, reader.rest())
    else:
        _arguments(op, reader)
    _require((op == 64) == (not heads) == (not any(audience)), "heads or audience")
    must_be_signed(author, "sign/message", signed, signature)
    return {"signed_hash": labelled_hash("signed-hash", signed).hex()}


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
    _read_card(card)
    must_be_signed(card[1:33], "sign/join-request", group + admin + nonce + proof, signature)
    return {"proves": proof == labelled_hash("join-proof", token + group + card[1:33] + nonce)}


def _relays(given: Input) -> Output:
    """GRP-70."""
    reader = Reader(_bytes(given))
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
