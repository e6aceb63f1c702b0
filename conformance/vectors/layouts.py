"""Byte layouts, labels and hashes (spec/README.md), and access to a vector's fields."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Mapping
from typing import Any, TypeVar

T = TypeVar("T")
#: What an operation gives: the vector's `output`, or nothing.
Output = dict[str, Any] | None
#: One operation on the input of a vector.
Operation = Callable[["Input"], Output]


class Refused(Exception):
    """The input is rejected; `expect` is the rejecting layer's name in the vectors."""

    def __init__(self, expect: str, why: str) -> None:
        super().__init__(f"{expect}: {why}")
        self.expect = expect


class CannotRun(Exception):
    """The vector is of an unknown kind."""


class Reader:
    """Sequential reader for a byte layout; violations of CNV-04 and CNV-05 are `decode`."""

    def __init__(self, data: bytes) -> None:
        self._data = data
        self._at = 0

    @property
    def left(self) -> int:
        """The number of bytes remaining."""
        return len(self._data) - self._at

    @property
    def before(self) -> bytes:
        """All bytes read so far."""
        return self._data[: self._at]

    def take(self, length: int) -> bytes:
        """The next `length` bytes."""
        if length > self.left:  # CNV-04
            raise Refused("decode", f"{length} bytes wanted, {self.left} left")
        start, self._at = self._at, self._at + length
        return self._data[start : self._at]

    def uint(self, width: int) -> int:
        """A big-endian integer of `width` bytes (CNV-03)."""
        return int.from_bytes(self.take(width), "big")

    def count(self, width: int, highest: int) -> int:
        """Reads a length or count and checks it before any data is read for it (CNV-05)."""
        value = self.uint(width)
        if value > highest:
            raise Refused("decode", f"{value} announced, {highest} allowed")
        return value

    def counted(self, width: int, longest: int) -> bytes:
        """Reads length-prefixed bytes."""
        return self.take(self.count(width, longest))

    def rest(self) -> bytes:
        """Reads all remaining bytes."""
        return self.take(self.left)

    def end(self) -> None:
        """Rejects trailing bytes (CNV-05)."""
        if self.left:
            raise Refused("decode", f"{self.left} bytes too many")


class Input:
    """The input of a vector; an unread field makes the vector unknown."""

    def __init__(self, fields: Mapping[str, Any]) -> None:
        self._fields = fields
        self._read: set[str] = set()

    def __contains__(self, name: str) -> bool:
        return name in self._fields

    def _value(self, name: str, kind: type[T]) -> T:
        if name not in self._fields:
            raise CannotRun(f"no input `{name}`")
        self._read.add(name)
        value = self._fields[name]
        # Not isinstance, which would accept `true` as a number.
        if type(value) is not kind:
            raise CannotRun(f"input `{name}` is no {kind.__name__}")
        return value

    def text(self, name: str) -> str:
        """Reads a string."""
        return self._value(name, str)

    def number(self, name: str) -> int:
        """Reads a number."""
        return self._value(name, int)

    def hex(self, name: str, length: int | None = None) -> bytes:
        """Reads hexadecimal bytes, exactly `length` of them if given."""
        return self._decoded(name, self.text(name), length)

    def hex_list(self, name: str) -> list[bytes]:
        """Reads a list of hexadecimal byte strings."""
        return [self._decoded(name, text) for text in self._value(name, list)]

    def one_of(self, name: str, values: Mapping[str, Any]) -> Any:
        """Reads a keyword and returns the value that it maps to."""
        word = self.text(name)
        if word not in values:
            raise CannotRun(f"input `{name}` is {word!r}")
        return values[word]

    def done(self) -> None:
        """Checks that every field was read."""
        if unread := set(self._fields) - self._read:
            raise CannotRun(f"unknown input {', '.join(sorted(unread))}")

    @staticmethod
    def _decoded(name: str, text: str, length: int | None = None) -> bytes:
        try:
            data = bytes.fromhex(text)
        except ValueError as error:
            raise CannotRun(f"input `{name}` is not hexadecimal") from error
        if data.hex() != text or length not in (None, len(data)):
            raise CannotRun(f"input `{name}` is not {length} bytes in lower case")
        return data


def label(use: str) -> bytes:
    """The bytes of a label (CNV-07)."""
    return b"tortalk/v1/" + use.encode("ascii") + b"\0"


def blake2b(data: bytes, key: bytes = b"") -> bytes:
    """BLAKE2b with digest length 32 in its parameter block (CNV-08) and native keying (CNV-09)."""
    return hashlib.blake2b(data, digest_size=32, key=key).digest()


def labelled_hash(use: str, *parts: bytes) -> bytes:
    """`H(LABEL, a, b, …)`."""
    return blake2b(label(use) + b"".join(parts))


def keyed_hash(key: bytes, use: str, *parts: bytes) -> bytes:
    """`K(key, LABEL, a, …)`."""
    return blake2b(label(use) + b"".join(parts), key)


def uint(value: int, width: int) -> bytes:
    """A big-endian integer of `width` bytes (CNV-03)."""
    return value.to_bytes(width, "big")


def utf8(data: bytes, expect: str) -> str:
    """Decodes well-formed UTF-8, or rejects with `expect`."""
    try:
        return data.decode("utf-8")
    except UnicodeDecodeError as error:
        raise Refused(expect, "no UTF-8") from error
