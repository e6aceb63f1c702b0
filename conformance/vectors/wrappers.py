"""Wrappers and bundles: spec/wrappers.md."""

from __future__ import annotations

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from envelope import read_envelope
from layouts import Input, Output, Reader, Refused, keyed_hash, labelled_hash, uint

SIZES = [kib * 1024 for kib in (2, 4, 6, 10, 18, 34, 66)]
MAGIC = b"torTalk bundle\n\x01"


def _size(data: bytes) -> int | None:
    """Returns the length that a head announces (WRP-01)."""
    return SIZES[data[1]] if len(data) > 1 and data[0] == 1 and data[1] < len(SIZES) else None


def _digest(wrapper: bytes) -> bytes:
    return labelled_hash("wrap-digest", wrapper[:-8])


def _proof(wrapper: bytes) -> bytes:
    return labelled_hash("wrap-work", _digest(wrapper), wrapper[-8:])


def wrap(read_key: bytes, kind: int, payload: bytes, expiry: int, nonce: bytes) -> bytes:
    """A wrapper of the smallest class (WRP-02), with a trailer of zeros."""
    plain = uint(kind, 1) + uint(len(payload), 4) + payload
    size = next(size for size in SIZES if len(plain) <= size - 62)
    tag = keyed_hash(read_key, "wrap-tag", nonce)[:16]
    head = bytes([1, SIZES.index(size)]) + uint(expiry, 4) + nonce + tag
    cipher = ChaCha20Poly1305(keyed_hash(read_key, "wrap-key", nonce))
    return head + cipher.encrypt(bytes(12), plain.ljust(size - 62, b"\0"), head) + bytes(8)


def fingerprint(wrapper: bytes) -> bytes:
    """The start of the digest."""
    return _digest(wrapper)[:8]


def _envelope(wrapper: bytes, read_key: bytes) -> bytes:
    """Opens a wrapper that holds an envelope (WRP-03)."""
    head, nonce = wrapper[:38], wrapper[6:22]
    if keyed_hash(read_key, "wrap-tag", nonce)[:16] != head[22:]:
        raise Refused("seal", "another tag")
    try:
        cipher = ChaCha20Poly1305(keyed_hash(read_key, "wrap-key", nonce))
        plain = Reader(cipher.decrypt(bytes(12), wrapper[38:-8], head))
        kind, payload = plain.uint(1), plain.counted(4, SIZES[-1])
        read_envelope(payload)
    except (InvalidTag, Refused) as error:
        raise Refused("seal", "it does not open, or holds no envelope") from error
    if kind != 1 or any(plain.rest()):
        raise Refused("seal", "the kind or the padding")
    return payload


def _open(given: Input) -> Output:
    read_key, wrapper = given.hex("read_key", 32), given.hex("wrapper")
    given.done()
    if _size(wrapper) != len(wrapper):
        raise Refused("decode", "the layout or the length")
    proof = _proof(wrapper)
    work = (2**64 - 1) // max(1, int.from_bytes(proof[:8], "big")) // (len(wrapper) // 1024)
    return {"envelope": _envelope(wrapper, read_key).hex(), "id": proof[24:].hex(), "work": work}


def _pack(given: Input) -> Output:
    data = given.hex("file")
    whole, at = data[:24] == MAGIC + uint(len(data), 8), 24
    ids = []
    while at < len(data):
        wrapper = data[at : at + (_size(data[at:]) or 0)]
        if _size(wrapper) == len(wrapper) and wrapper[-8:] == _digest(wrapper)[:8]:
            ids.append(_proof(wrapper)[24:].hex())
            at += len(wrapper)
        else:  # WRP-26
            whole, at = False, at + 2048
    return {"ids": ids, "whole": whole}


def _file(given: Input) -> Output:
    key = given.hex("file_key", 32)
    return {
        "key": keyed_hash(key, "bundle-key").hex(),
        "id": keyed_hash(key, "bundle-name")[:16].hex(),
        "taken": keyed_hash(key, "bundle-taken", given.hex("recipient", 32))[:16].hex(),
    }


def run_wrapper(given: Input) -> Output:
    """wrapper.json."""
    output: Output = given.one_of("op", {"open": _open, "pack": _pack, "file": _file})(given)
    given.done()
    return output
