"""spec/devices.md: certificates, items, merging, and the texts that link or name a device."""

from __future__ import annotations

import base64
import re
from collections.abc import Callable, Iterator
from typing import Any

from bodies import body_type, read_body
from card import FORBIDDEN, read_card
from ed25519 import must_be_signed
from identity import read_invite
from layouts import Input, Operation, Output, Reader, Refused, labelled_hash, utf8
from seal import Signed

DEVICES_MAX, PARTS_MAX = 3, 16
ACTIONS = (8, 0x8013, 0x8014)
ANY_LENGTH = 2**32

#: Reads one field.
Field = Callable[[Reader], Any]


def _require(holds: bool, why: str, expect: str = "decode") -> None:
    if not holds:
        raise Refused(expect, why)


# Cards (section 1).


def read_certificate(data: bytes, device: bytes) -> tuple[bytes, int]:
    """DEV-03: the person and the end."""
    reader = Reader(data)
    person, until, signature = reader.take(32), reader.uint(8), reader.take(64)
    reader.end()
    must_be_signed(person, "sign/device", data[:40] + device, signature)
    _require(person != device, "the person is its own device", "rule")
    return person, until


def _certificate(given: Input) -> Output:
    data, device = given.hex("certificate"), given.hex("device", 32)
    given.done()
    person, until = read_certificate(data, device)
    return {"person": person.hex(), "until": until}


def _card(given: Input) -> Output:
    data = given.hex("card")
    given.done()
    card = read_card(data)
    reader, items = Reader(card.ext), dict[int, bytes]()
    while reader.left:
        items.setdefault(reader.uint(2), reader.counted(2, 1024))
    listed = items.get(10, b"") if card.contact else b""  # DEV-02
    devices = [listed[32 * n :][:32].hex() for n in range(min(len(listed) // 32, DEVICES_MAX))]
    person = read_certificate(items[11], card.identity)[0].hex() if 11 in items else None
    return {"devices": devices, "device_of": person}


# The notation of section 2.


def _fixed(length: int) -> Field:
    return lambda reader: reader.take(length)


def _uint(width: int) -> Field:
    return lambda reader: reader.uint(width)


def _below(end: int) -> Field:
    return lambda reader: reader.count(1, end - 1)


def _blob(reader: Reader) -> bytes:
    return reader.counted(4, ANY_LENGTH)


def _text(reader: Reader) -> str:
    return utf8(_blob(reader), "decode")


def _optional(field: Field) -> Field:
    return lambda reader: field(reader) if FLAG(reader) else None


def _list(field: Field) -> Field:
    return lambda reader: [field(reader) for _ in range(reader.uint(2))]


def _all(*fields: Field) -> Field:
    return lambda reader: tuple(field(reader) for field in fields)


FLAG, ID, U16, U32, U64 = _below(2), _fixed(32), _uint(2), _uint(4), _uint(8)
REVISED = _optional(_all(U64, _text))
CHOICES = _all(*(_all(U64, value) for value in (_below(5), _text, FLAG, _below(4))))
REQUEST = _all(ID, ID, U64, _text, _text, _blob)
TIMER = _all(U64, _uint(4))
PERSON = _all(ID, CHOICES, _optional(TIMER), _optional(_blob), _optional(REQUEST), _list(_blob))
IN_GROUP = _all(ID, FLAG, _blob, _blob, _list(_all(ID, REVISED, _blob)))


def _progress(reader: Reader) -> None:
    if reader.count(1, 6) in (1, 2):
        reader.take(32)


def _record(reader: Reader) -> tuple[int, tuple[Any, ...]]:
    """Returns `deleted`, and the edit and the two reactions."""
    reader.take(64)
    if is_ours := FLAG(reader):
        signed, _, _ = _all(_blob, U64, _progress)(reader)
        number = int.from_bytes(signed[114:116], "big") if len(signed) >= 116 else None
    else:
        _all(ID, U64, U64, _fixed(8), U64)(reader)
        number, *_ = _all(U16, _blob, _optional(U64), FLAG)(reader)
    deleted, revised = FLAG(reader), _all(REVISED, REVISED, REVISED)(reader)
    group, _ = _all(_optional(IN_GROUP), _optional(U64))(reader)
    _require(not (is_ours and group), "`ours` in a group")
    if is_ours and deleted:
        _require(not signed, "a deleted message with its signed bytes")
    else:
        _require(number is not None and body_type(number).visible, "no visible message")
    return deleted, revised


ITEMS: dict[int, Field] = {
    96: _all(U64, _blob, _blob, U64, _text, _list(_all(ID, _text, FLAG, U64))),
    97: _all(_fixed(96), U64),
    98: _all(),
    99: PERSON,
    100: _all(ID, U64, _blob),
    101: _record,
    102: _record,
    103: ID,
    104: ID,
    105: _blob,
    106: _all(ID, _progress),
    107: ID,
    108: _blob,
    109: _all(ID, _list(ID)),
    110: ID,
    111: _list(_all(U64, _text, _optional(ID), _list(ID), _text)),
    112: _all(ID, U16, U16, _blob),
    113: _all(lambda reader: read_body(9, _blob(reader)), FLAG),
    114: _all(ID, _text, _optional(ID), _optional(ID), FLAG),
    115: _all(ID, _list(_all(ID, _list(_all(U64, U32, U32))))),
}


def read_item(reader: Reader) -> tuple[int, Any, bytes]:
    """DEV-05: the code, the fields, and the bytes that they take of the value."""
    code, value = reader.uint(1), Reader(_blob(reader))
    _require(code in ITEMS, "an unknown code", "policy")
    return code, ITEMS[code](value), value.before


def read_items(data: bytes) -> Iterator[tuple[int, Any]]:
    """DEV-05: the code and the fields of each item, or code 0 for one that is skipped."""
    while data:
        end = 5 + int.from_bytes(data[1:5], "big")
        try:
            yield read_item(Reader(data[:end]))[:2]
        except Refused:
            yield 0, None
        data = data[end:]


def _hex_input(given: Input, name: str) -> bytes:
    data = given.hex(name)
    given.done()
    return data


def _body(given: Input) -> Output:
    fields = read_body(22, _hex_input(given, "bytes"))
    return {**fields, "receipt": not fields["flags"] & 8}


def _item(given: Input) -> Output:
    return {"read": read_item(Reader(_hex_input(given, "item")))[2].hex()}


def _items(given: Input) -> Output:
    return {"codes": [code for code, _ in read_items(_hex_input(given, "items"))]}


def _parts(given: Input) -> Output:
    """DEV-14."""
    held: dict[tuple[bytes, int], bytes] = {}
    for code, fields in read_items(_hex_input(given, "items")):
        if code != 112 or not fields[1] < fields[2] <= PARTS_MAX:
            continue
        digest, index, count, data = fields
        held[digest, index] = data
        if all((digest, n) in held for n in range(count)):
            whole = b"".join(held.pop((digest, n)) for n in range(count))
            if labelled_hash("device-item", whole) == digest:
                return {"whole": whole.hex()}
    raise Refused("rule", "no whole")


def _copy(given: Input) -> Output:
    """DEV-17, without the comparison of the two people."""
    reader = Reader(_hex_input(given, "signed"))
    try:
        _require(reader.take(2) == b"\1\0", "the layout or the audience kind")
        head = _all(ID, ID, _fixed(8), _fixed(16), U64, _fixed(8), U64, U16)(reader)
        fields: list[Any] = [*head, reader.rest()]
        copy = Signed(*fields)
        read_body(copy.body_type, copy.body)
        is_action = copy.body_type in ACTIONS and not any(copy.chain_id) and not copy.counter
        _require(body_type(copy.body_type).visible or is_action, "another body")
    except Refused as refused:
        raise Refused("rule", "no valid copy") from refused
    return {"message_id": copy.message_id().hex()}


def _merge(given: Input) -> Output:
    (code, one, _), (_, other, _) = (read_item(Reader(given.hex(n))) for n in ("one", "other"))
    given.done()
    if code == 99:  # DEV-21
        values = [max(pair, key=_choice_rank)[1] for pair in zip(one[1], other[1], strict=True)]
        standing, name, verified, placement = values
        return {"standing": standing, "name": name, "verified": bool(verified), "placement": placement}
    deleted = bool(one[0] or other[0])  # DEV-22
    names, texts = ("edit", "own_reaction", "their_reaction"), {}
    for name, *pair in zip(names, one[1], other[1], strict=True):
        known = [(revision, text.encode()) for revision, text in filter(None, pair)]
        texts[name] = max(known)[1].decode() if known and not deleted else None
    return {"deleted": deleted, **texts}


def _choice_rank(choice: tuple[int, Any]) -> tuple[Any, ...]:
    """The encoding of a text starts with its length."""
    revision, value = choice
    return (revision, len(value.encode()), value.encode()) if isinstance(value, str) else choice


def _bell(given: Input) -> Output:
    """DEV-26."""
    message_id, device = given.hex("message_id", 32), given.hex("device", 32)
    given.done()
    return {"purge_key": labelled_hash("device-bell", message_id, device).hex()}


# Texts (sections 4 and 10).


def _letters(data: bytes) -> str:
    return base64.b32encode(data).decode().rstrip("=").lower()


def _bytes_of(letters: str) -> bytes:
    """Gives no bytes unless the letters are canonical base32."""
    try:
        data = base64.b32decode(letters + "=" * (-len(letters) % 8), casefold=True)
    except ValueError:
        return b""
    return data if _letters(data) == letters.lower() else b""


def _text_input(given: Input) -> str:
    text = given.text("text")
    given.done()
    return text


def _after(marker: str, given: Input) -> Iterator[bytes]:
    """The bytes of the first word after a marker, of the first two, and so on."""
    letters = ""
    for word in _text_input(given).lower().partition(marker)[2].split():
        letters += re.split("[^a-z0-9]", word)[0]
        yield _bytes_of(letters)


def _code_text(fields: bytes) -> str:
    return "mesh-link:" + _letters(fields + labelled_hash("device-code", fields)[:4])


def _code(given: Input) -> Output:
    """DEV-10."""
    for data in _after("mesh-link:", given):
        if labelled_hash("device-code", data[:-4])[:4] == data[-4:]:
            reader = Reader(data[:-4])
            _require(reader.uint(1) == 1, "layout")
            flags, secret, invite = reader.uint(1) & 7, reader.take(16), reader.rest()
            read_invite(invite)
            text = _code_text(bytes([1, flags]) + secret + invite)
            return {"secret": secret.hex(), "safety": bool(flags & 1), "invite": invite.hex(), "text": text}
    raise Refused("decode", "no code")


def _request(given: Input) -> Output:
    """DEV-11."""
    found = re.fullmatch("\0([^ ]*) ([0-9]{6}) (.*)", _text_input(given), re.DOTALL)
    if not found or len(secret := _bytes_of(found[1])) != 16:
        raise Refused("decode", "no link request")
    name = found[3]
    _require(len(name.encode()) <= 64, "a long name")
    _require(not any(a <= ord(c) <= b for c in name for a, b in FORBIDDEN), "a character")
    return {"secret": secret.hex(), "digits": found[2], "name": name}


def _suffix(given: Input) -> Output:
    """DEV-34."""
    for data in _after(".via:", given):
        if len(data) == 96:
            device, mailbox, read_key = (data[at : at + 32].hex() for at in (0, 32, 64))
            suffix = ".via:" + _letters(data)
            return {"device": device, "mailbox": mailbox, "read_key": read_key, "suffix": suffix}
    raise Refused("decode", "no suffix")


OPERATIONS: dict[str, Operation] = {
    "certificate": _certificate,
    "card": _card,
    "body": _body,
    "item": _item,
    "items": _items,
    "parts": _parts,
    "copy": _copy,
    "merge": _merge,
    "bell": _bell,
    "code": _code,
    "request": _request,
    "suffix": _suffix,
}
