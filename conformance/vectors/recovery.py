"""spec/recovery.md: recovery codes, statements, and cards that contain them."""

from __future__ import annotations

import contextlib
import itertools

from card import Card, read_card
from ed25519 import must_be_signed, public_key
from identity import ALPHABET, LOWER, WHITE_SPACE, check_key
from layouts import Input, Output, Reader, Refused, labelled_hash

DASHES = frozenset("-\u2010\u2011\u2012\u2013\u2014\u2015\u2212")
STATEMENT = 193
NOBODY = bytes(32)


def read_code(text: str) -> bytes:
    """IDN-54, IDN-55."""
    text = "".join(c for c in text if c not in WHITE_SPACE | DASHES).translate(LOWER)
    if len(text) != 32 or any(c not in ALPHABET for c in text):
        raise Refused("decode", "no 32 characters of base32")
    number = 0
    for character in text:
        number = number << 5 | ALPHABET.index(character)
    data = number.to_bytes(20, "big")
    if labelled_hash("recovery-sum", data[:16])[:4] != data[16:]:
        raise Refused("decode", "another checksum")
    return data[:16]


def find_code(text: str) -> bytes:
    """IDN-61."""
    kept = "".join(str(int(c)) if c.isdecimal() else c for c in text if c.isalnum())
    kept = kept.replace("0", "O").replace("8", "B")
    codes = set()
    for start in range(len(kept) - 31):
        choices = ["IL" if c == "1" else c for c in kept[start : start + 32]]
        for reading in itertools.product(*choices):
            with contextlib.suppress(Refused):
                codes.add(read_code("".join(reading)))
    if len(codes) != 1:
        raise Refused("decode", f"{len(codes)} codes")
    return codes.pop()


def code_text(code: bytes) -> str:
    """Formats the code as printed on the recovery sheet."""
    number = int.from_bytes(code + labelled_hash("recovery-sum", code)[:4], "big")
    letters = "".join(ALPHABET[number >> 5 * i & 31] for i in reversed(range(32))).upper()
    return "-".join(letters[i : i + 4] for i in range(0, 32, 4))


def recovery_hash(key: bytes) -> bytes:
    """The hash by which contacts know a recovery key."""
    return labelled_hash("recovery-hash", key)


class Statement:
    """Section 7.2."""

    def __init__(self, data: bytes) -> None:
        reader = Reader(data)
        if (layout := reader.uint(1)) != 1:  # IDN-57
            raise Refused("decode", f"layout {layout}")
        self.identity, self.heir = reader.take(32), reader.take(32)
        self.heir_recovery, self.key = reader.take(32), reader.take(32)
        self.signed = reader.before
        self.signature = reader.take(64)
        reader.end()
        check_key(self.identity)
        if self.heir != NOBODY:
            check_key(self.heir)
            if self.heir == self.identity:  # IDN-57
                raise Refused("rule", "it leads back")
        elif self.heir_recovery != NOBODY:  # IDN-57
            raise Refused("rule", "a recovery hash of nobody")

    def must_hold(self, recovery: bytes) -> None:
        """IDN-58."""
        if recovery_hash(self.key) != recovery:
            raise Refused("signature", "another recovery key")
        must_be_signed(self.key, "sign/recovery", self.signed, self.signature)


def item(card: Card, wanted: int) -> bytes | None:
    """Returns the value of the item with this type; versioning.md, section 3."""
    reader = Reader(card.ext)
    while reader.left:
        kind, value = reader.uint(2), reader.counted(2, 1024)
        if kind == wanted:
            return value
    return None


def earlier(card: Card) -> list[Statement]:
    """IDN-59: returns the chain of statements that leads to the card's identity, or none."""
    value = item(card, 5) or b""
    if len(value) > 4 * STATEMENT:
        return []
    statements = [
        Statement(value[i : i + STATEMENT]) for i in range(0, len(value), STATEMENT)
    ]
    next_ones = [s.identity for s in statements[1:]] + [card.identity]
    if any(s.heir != then for s, then in zip(statements, next_ones, strict=False)):
        return []
    return statements


def _code(given: Input) -> Output:
    text = given.text("text")
    given.done()
    code = read_code(text)
    key = public_key(labelled_hash("recovery-seed", code))  # IDN-56
    return {
        "code": code.hex(),
        "key": key.hex(),
        "recovery": recovery_hash(key).hex(),
        "text": code_text(code),
    }


def _find(given: Input) -> Output:
    text = given.text("text")
    given.done()
    return {"code": find_code(text).hex()}


def _statement(given: Input) -> Output:
    data, recovery = given.hex("statement"), given.hex("recovery", 32)
    given.done()
    statement = Statement(data)
    statement.must_hold(recovery)
    heir = None if statement.heir == NOBODY else statement.heir.hex()
    return {"identity": statement.identity.hex(), "heir": heir}


def _place(given: Input) -> Output:
    data, identity = given.hex("card"), given.hex("identity", 32)
    recovery = given.hex("recovery", 32)
    given.done()
    statements = earlier(read_card(data))
    from_there = [i for i, s in enumerate(statements) if s.identity == identity]
    if not from_there:
        raise Refused("signature", "nothing is said of this identity")
    for statement in statements[from_there[0] :]:
        statement.must_hold(recovery)
        recovery = statement.heir_recovery
    return {"recovery": recovery.hex()}


OPERATIONS = {"code": _code, "find": _find, "statement": _statement, "place": _place}
