"""spec/seal.md, "Bodies", and spec/actions.md, section 1: layouts, visibility and receipts."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from attachments import read_manifest, read_report
from calls import read_offer
from layouts import Input, Output, Reader, Refused, utf8
from nat import read_signal

CARD_MAX = 8128
TEXT_MAX = 1024
ENTRIES_MAX = 256
CRITICAL = 0x8000
EMOJI_MAX = 64
AVATAR_MAX = 12_288
TIMER_SECONDS = range(30, 2_419_200 + 1)
TEXT, REPLY, MANIFEST, OFFER = 1, 11, 16, 23

#: One part of a body, read into the names of the vectors.
Part = Callable[[Reader, dict[str, Any]], None]


def _text(reader: Reader, fields: dict[str, Any]) -> None:
    fields["text"] = utf8(reader.rest(), "decode")  # SEA-30, ACT-01


def _short_text(reader: Reader, fields: dict[str, Any]) -> None:
    fields["text"] = utf8(reader.counted(2, TEXT_MAX), "decode")  # SEA-33


def _card(reader: Reader, fields: dict[str, Any]) -> None:
    card = reader.rest()
    if not 1 <= len(card) <= CARD_MAX:  # SEA-34
        raise Refused("decode", f"a card of {len(card)} bytes")
    fields["card"] = card.hex()


def _request(reader: Reader, fields: dict[str, Any]) -> None:
    fields["request"] = reader.take(32).hex()


def _entries(reader: Reader, fields: dict[str, Any]) -> None:
    count = reader.count(2, ENTRIES_MAX)  # SEA-31
    entries = [(reader.take(32), reader.take(32), reader.uint(1)) for _ in range(count)]
    reader.end()
    if not entries:  # SEA-31
        raise Refused("rule", "a receipt without entries")
    if any(kind not in (1, 2) for _, _, kind in entries):  # SEA-32
        raise Refused("rule", "an unknown kind of receipt")
    message_id, signed_hash, kind = entries[-1]
    fields.update(
        count=count,
        last_message_id=message_id.hex(),
        last_signed_hash=signed_hash.hex(),
        last_kind=kind,
    )


def _range(reader: Reader, fields: dict[str, Any]) -> None:
    fields["chain_id"] = reader.take(8).hex()
    fields["from"], fields["to"] = reader.uint(8), reader.uint(8)
    reader.end()
    if fields["from"] > fields["to"]:  # SEA-35
        raise Refused("rule", "a range that ends before it starts")


def _counters(reader: Reader, fields: dict[str, Any]) -> None:
    fields["chain_id"] = reader.take(8).hex()
    counters = [reader.uint(8) for _ in range(reader.count(2, ENTRIES_MAX))]
    if not counters:
        raise Refused("rule", "a cancellation notice without counters")
    fields.update(count=len(counters), last_counter=counters[-1])


def _target(reader: Reader, fields: dict[str, Any]) -> None:
    fields["target"] = reader.take(32).hex()


def _nonce(reader: Reader, fields: dict[str, Any]) -> None:
    fields["nonce"] = reader.take(16).hex()


def _revision(reader: Reader, fields: dict[str, Any]) -> None:
    fields["revision"] = reader.uint(8)


def _emoji(reader: Reader, fields: dict[str, Any]) -> None:
    emoji = reader.rest()
    if len(emoji) > EMOJI_MAX:  # ACT-02
        raise Refused("decode", f"an emoji of {len(emoji)} bytes")
    fields["emoji"] = utf8(emoji, "decode")  # ACT-01


def _picture(reader: Reader, fields: dict[str, Any]) -> None:
    fields["picture_len"] = len(reader.rest())
    if fields["picture_len"] > AVATAR_MAX:  # AVT-01
        raise Refused("decode", "an avatar that is too long")


def _position(reader: Reader, fields: dict[str, Any]) -> None:
    fields["chain_id"], fields["counter"] = reader.take(8).hex(), reader.uint(8)


def _timer(reader: Reader, fields: dict[str, Any]) -> None:
    fields["seconds"] = seconds = reader.uint(4)
    reader.end()
    if seconds != 0 and seconds not in TIMER_SECONDS:  # ACT-03
        raise Refused("rule", f"a timer of {seconds} s")


def _timed(reader: Reader, fields: dict[str, Any]) -> None:
    seconds, inner = reader.uint(4), reader.uint(2)
    if seconds not in TIMER_SECONDS:  # ACT-03
        raise Refused("rule", f"a lifetime of {seconds} s")
    if inner in BODIES and inner not in (TEXT, REPLY, MANIFEST, OFFER):  # ACT-04
        raise Refused("rule", f"a timed body of type {inner}")
    fields.update(read_body(inner, reader.rest()), seconds=seconds, inner_type=inner)


def _device(reader: Reader, fields: dict[str, Any]) -> None:
    fields["flags"] = reader.uint(1)
    cards = [reader.counted(2, CARD_MAX) for _ in range(reader.count(1, 4))]  # DEV-05
    if not all(cards):
        raise Refused("decode", "an empty card")
    fields.update(cards=[card.hex() for card in cards], items=reader.rest().hex())


def _offer(reader: Reader, fields: dict[str, Any]) -> None:
    fields["media"] = read_offer(reader.rest()).media


def _unknown(reader: Reader, fields: dict[str, Any]) -> None:
    fields["unknown"] = reader.rest().hex()


@dataclass(frozen=True)
class BodyType:
    """One row of the body type table."""

    parts: tuple[Part, ...]
    visible: bool
    receipt: bool


BODIES = {
    TEXT: BodyType((_text,), visible=True, receipt=True),
    2: BodyType((_entries,), visible=False, receipt=False),
    3: BodyType((_short_text, _card), visible=False, receipt=False),
    4: BodyType((_request, _card), visible=False, receipt=True),
    5: BodyType((_card,), visible=False, receipt=True),
    6: BodyType((_range,), visible=False, receipt=True),
    7: BodyType((_counters,), visible=False, receipt=True),
    8: BodyType((_target, _revision, _emoji), visible=False, receipt=True),
    9: BodyType((read_report,), visible=False, receipt=True),
    10: BodyType((read_signal,), visible=False, receipt=False),  # NAT-10
    REPLY: BodyType((_target, _text), visible=True, receipt=True),
    12: BodyType((_revision, _picture), visible=False, receipt=True),
    MANIFEST: BodyType((read_manifest,), visible=True, receipt=True),
    18: BodyType((_unknown,), visible=False, receipt=False),  # parsed in groups.py
    22: BodyType((_device,), visible=False, receipt=True),  # flags and items: devices.py
    OFFER: BodyType((_offer,), visible=True, receipt=True),
    0x8007: BodyType((_timed,), visible=True, receipt=True),
    0x8013: BodyType((_nonce, _revision, _text), visible=False, receipt=True),
    0x8014: BodyType((_nonce, _position), visible=False, receipt=True),
    0x8015: BodyType((_revision, _timer), visible=True, receipt=True),
    0x8016: BodyType((_revision, _timer), visible=False, receipt=True),
}


def body_type(number: int) -> BodyType:
    """Returns the row for a type number, including unknown ones (SEA-36, SEA-37)."""
    later = BodyType((_unknown,), visible=True, receipt=not number & CRITICAL)
    return BODIES.get(number, later)


def read_body(number: int, data: bytes) -> dict[str, Any]:
    """SEA-28 with SEA-30 to SEA-35 and ACT-01 to ACT-04: the fields of a body."""
    fields: dict[str, Any] = {}
    reader = Reader(data)
    for part in body_type(number).parts:
        part(reader, fields)
    reader.end()
    return fields


def run_body(given: Input) -> Output:
    """body.json, cancellation.json and the bodies in actions.json and attachments.json."""
    number, data = given.number("body_type"), given.hex("bytes")
    data += bytes(given.number("zeros") if "zeros" in given else 0)
    given.done()
    fields = read_body(number, data)
    # A timed message is confirmed if its inner body would be.
    receipt = body_type(fields.get("inner_type", number)).receipt
    return {**fields, "visible": body_type(number).visible, "receipt": receipt}
