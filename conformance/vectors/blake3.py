"""Keyed BLAKE3 with 32 bytes of output, for the pieces of spec/attachments.md."""

from __future__ import annotations

import functools
import struct

IV = (0x6A09E667, 0xBB67AE85, 0x3C6EF372, 0xA54FF53A)
PERMUTATION = (2, 6, 3, 10, 7, 0, 4, 13, 1, 11, 12, 5, 9, 14, 15, 8)
#: The four columns and the four diagonals of the state.
QUARTERS = (
    *((i, 4 + i, 8 + i, 12 + i) for i in range(4)),
    *((i, 4 + (i + 1) % 4, 8 + (i + 2) % 4, 12 + (i + 3) % 4) for i in range(4)),
)
CHUNK_START, CHUNK_END, PARENT, ROOT, KEYED_HASH = 1, 2, 4, 8, 16
BLOCK, CHUNK = 64, 1024
MASK = 0xFFFFFFFF


@functools.cache  # The self-test hashes the same pieces many times.
def keyed(key: bytes, data: bytes) -> bytes:
    """`B3(key, data)`."""
    return _subtree(key, data, 0, ROOT)


def _subtree(key: bytes, data: bytes, first_chunk: int, root: int) -> bytes:
    if len(data) > CHUNK:
        # The left subtree has the largest power of two of chunks that leaves a byte for the right.
        left = 1 << ((len(data) - 1).bit_length() - 1)
        children = _subtree(key, data[:left], first_chunk, 0)
        children += _subtree(key, data[left:], first_chunk + left // CHUNK, 0)
        return _compress(key, children, 0, PARENT | root)
    value = key
    for at in range(0, max(len(data), 1), BLOCK):
        flags = (CHUNK_START if at == 0 else 0) | (CHUNK_END | root) * (at + BLOCK >= len(data))
        value = _compress(value, data[at : at + BLOCK], first_chunk, flags)
    return value


def _compress(value: bytes, block: bytes, counter: int, flags: int) -> bytes:
    v = [*struct.unpack("<8I", value), *IV]
    v += [counter & MASK, counter >> 32, len(block), flags | KEYED_HASH]
    words = list(struct.unpack("<16I", block.ljust(BLOCK, b"\0")))
    for _ in range(7):
        for quarter, (a, b, c, d) in enumerate(QUARTERS):
            x, y = words[2 * quarter : 2 * quarter + 2]
            for word, first, second in ((x, 16, 12), (y, 8, 7)):
                v[a] = (v[a] + v[b] + word) & MASK
                v[d] = _rotate(v[d] ^ v[a], first)
                v[c] = (v[c] + v[d]) & MASK
                v[b] = _rotate(v[b] ^ v[c], second)
        words = [words[i] for i in PERMUTATION]
    return struct.pack("<8I", *(v[i] ^ v[i + 8] for i in range(8)))


def _rotate(word: int, bits: int) -> int:
    return (word >> bits | word << (32 - bits)) & MASK
