"""spec/attachments.md: pieces, manifests, reports and the entries of a blob."""

from __future__ import annotations

from typing import Any

from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305

import blake3
from layouts import CannotRun, Input, Operation, Output, Reader, Refused, keyed_hash, uint, utf8

PIECE = 65_536
PAGE_HASHES = 2048
SIZE_MAX = 64 << 30
CAPTION_MAX, PREVIEW_MAX, INLINE_MAX = 4096, 12_288, 57_344
AT_RELAY, WANT = 2, 5
KNOWN_CODES = (*range(1, 10), 11)


def layout(size: int) -> tuple[int, int]:
    """Section 1: the numbers of pages and chunks."""
    if size > SIZE_MAX:  # ATT-05
        raise Refused("rule", f"a file of {size} bytes")
    if size >= 2:
        exponent = size.bit_length() - 1
        step = 1 << (exponent - exponent.bit_length())
        size = -(-size // step) * step
    chunks = -(-size // PIECE)
    return -(-chunks // PAGE_HASHES), chunks


def read_manifest(reader: Reader, fields: dict[str, Any]) -> None:
    """Section 2."""
    fields.update(kind=reader.uint(1), reply_to=reader.take(32).hex())
    for name in ("width", "height", "duration_ms"):
        fields[name] = reader.uint(4)
    texts = (("name", 1, 255), ("media_type", 1, 255), ("caption", 2, CAPTION_MAX))
    for name, width, limit in texts:
        fields[name] = utf8(reader.counted(width, limit), "decode")  # ATT-04
    preview = reader.counted(2, INLINE_MAX if fields["kind"] == 4 else PREVIEW_MAX)  # ATT-04
    size, key, count = reader.uint(8), reader.take(32), reader.uint(2)
    hashes, inline = reader.take(32 * count), reader.counted(2, INLINE_MAX)  # ATT-04
    reader.end()
    pages, _ = layout(size)
    if (count, len(inline)) not in ((0, size), (pages, 0)):  # ATT-06
        raise Refused("rule", "the content does not match the size")
    file_id = keyed_hash(key, "file-id", uint(size, 8), hashes, inline)
    fields.update(preview_len=len(preview), size=size, count=count, file_id=file_id.hex())


def read_report(reader: Reader, fields: dict[str, Any]) -> None:
    """Section 3. The caller refuses trailing bytes (ATT-10)."""
    fields.update(file_id=reader.take(32).hex(), revision=reader.uint(8), code=reader.uint(1))
    if fields["code"] == AT_RELAY:
        fields.update(relay_key=reader.take(32).hex(), blob_id=reader.take(32).hex())
    elif fields["code"] == WANT:
        ranges = [[reader.uint(4), reader.uint(4)] for _ in range(reader.uint(1))]
        bounds = [bound for pair in ranges for bound in pair]
        if not ranges or bounds != sorted(bounds) or any(a == b for a, b in ranges):  # ATT-10
            raise Refused("rule", "invalid ranges")
        fields.update(count=len(ranges), last_range=ranges[-1])
    elif fields["code"] not in KNOWN_CODES:
        fields["unknown"] = reader.rest().hex()


def _pattern(length: int) -> bytes:
    return (bytes(range(251)) * (length // 251 + 1))[:length]


def _run_layout(given: Input) -> Output:
    size = given.number("size")
    given.done()
    pages, chunks = layout(size)
    return {"pages": pages, "chunks": chunks}


def _run_hashes(given: Input) -> Output:
    key, size = given.hex("file_key", 32), given.number("size")
    given.done()
    pages, chunks = layout(size)
    if pages != 1:
        raise CannotRun(f"a file of {pages} pages")
    padded, chunk_key = _pattern(size).ljust(chunks * PIECE, b"\0"), keyed_hash(key, "file-chunk")
    hashes = [blake3.keyed(chunk_key, padded[i * PIECE : (i + 1) * PIECE]) for i in range(chunks)]
    page_hash = blake3.keyed(keyed_hash(key, "file-page"), b"".join(hashes).ljust(PIECE, b"\0"))
    return {
        "chunk_hashes": [chunk_hash.hex() for chunk_hash in hashes],
        "page_hash": page_hash.hex(),
        "file_id": keyed_hash(key, "file-id", uint(size, 8), page_hash).hex(),
    }


def _run_blob(given: Input) -> Output:
    key, relay, index = given.hex("file_key", 32), given.hex("relay_key", 32), given.number("index")
    given.done()
    blob_key = keyed_hash(key, "file-blob", relay)
    entry = ChaCha20Poly1305(blob_key).encrypt(bytes(8) + uint(index, 4), _pattern(PIECE), None)
    return {
        "blob_key": blob_key.hex(),
        "drop_token": keyed_hash(key, "file-drop", relay).hex(),
        "entry_start": entry[:32].hex(),
        "entry_tag": entry[-16:].hex(),
    }


OPERATIONS: dict[str, Operation] = {"layout": _run_layout, "hashes": _run_hashes, "blob": _run_blob}
