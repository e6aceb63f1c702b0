"""Answers the suite's queries for test vectors with the node's own code (annex-targets.md, 8)."""

import json
import sys
from hashlib import sha3_256, sha3_512, shake_128, shake_256
from itertools import takewhile
from typing import Any

import objects
import primitives as p
from link import INITIATOR, RESPONDER, TYPES, Frame, Link, encode, read_frames
from objects import CONTACT, INTRO, INVISIBLE, Card
from primitives import HOUR, Refused, blake2b, check_key, require, safety_number, sized, verify

Fields = dict[str, Any]
WORDS = {"initiator": INITIATOR, "responder": RESPONDER, "intro": b"\0", "contact": b"\1"}
NOT_HEXADECIMAL = {"op", "proof", "role", "kind"}
SIGNED = {"message": "signed", "mailbox-owner": "identity kind", "mailbox-proof": "role"}
SIGNED["link-auth"] = "role key device_id instance_id initiator_payload responder_payload"

# The vectors need ML-KEM-768 encapsulation (FIPS 203) with given randomness, which the library
# does not offer. This one is slow and not constant-time: never give it a real secret.
Q = 3329
ROOTS = [pow(17, 2 * int(f"{i:07b}"[::-1], 2) + 1, Q) for i in range(128)]
FORWARD = [[pow(root, j, Q) for j in range(128)] for root in ROOTS]  # the NTT as a matrix
INVERSE = [[pow(128 * root**j, -1, Q) for root in ROOTS] for j in range(128)]
Poly = list[int]


def unpack(data: bytes, bits: int) -> Poly:
    number = int.from_bytes(data, "little")
    return [(number >> i) % 2**bits for i in range(0, len(data) * 8, bits)]


def transform(matrix: list[Poly], f: Poly) -> Poly:
    return [sum(map(int.__mul__, row, f[odd::2])) % Q for row in matrix for odd in (0, 1)]


def compressed_product(left: list[Poly], right: list[Poly], noise: Poly, bits: int) -> bytes:
    total = [0] * 256
    for f, g in zip(left, right, strict=True):
        for i in range(0, 256, 2):
            total[i] += f[i] * g[i] + f[i + 1] * g[i + 1] * ROOTS[i // 2]
            total[i + 1] += f[i] * g[i + 1] + f[i + 1] * g[i]
    noisy = map(int.__add__, transform(INVERSE, total), noise)
    rounded = [((x << bits) + Q // 2) // Q % (1 << bits) for x in noisy]
    return sum(x << i * bits for i, x in enumerate(rounded)).to_bytes(32 * bits, "little")


def encapsulate(key: bytes, m: bytes) -> tuple[bytes, bytes]:
    """Returns the shared secret and the ciphertext."""
    digest = sha3_512(m + sha3_256(key).digest()).digest()
    samples = [unpack(shake_256(digest[32:] + bytes([n])).digest(128), 4) for n in range(7)]
    noise = [[(x % 4).bit_count() - (x // 4).bit_count() for x in row] for row in samples]
    y, ciphertext = [transform(FORWARD, f) for f in noise[:3]], b""
    for i in range(3):
        streams = [shake_128(key[1152:] + bytes([i, j])).digest(1008) for j in range(3)]
        column = [[x for x in unpack(stream, 12) if x < Q][:256] for stream in streams]
        ciphertext += compressed_product(column, y, noise[3 + i], 10)
    t = [unpack(key[i : i + 384], 12) for i in (0, 384, 768)]
    carried = [e + bit * (Q + 1) // 2 for e, bit in zip(noise[6], unpack(m, 1), strict=True)]
    return digest[:32], ciphertext + compressed_product(t, y, carried, 4)


def proof(v: Fields) -> Fields:
    if v["proof"] == "hash":
        return {"hash": blake2b(v["label"] + v["data"], v.get("key", b""))}
    if v["proof"] == "safety-number":
        return {"number": safety_number(v["a"], v["b"])}
    if v["proof"] == "key":
        check_key(v["key"])
    else:
        v |= {name: sized(2, value) for name, value in v.items() if name.endswith("_payload")}
        data = b"".join(WORDS.get(v[name]) or v[name] for name in SIGNED[v["proof"]].split())
        verify(v["key"], v["proof"], data + v.get("handshake_hash", b""), v["signature"])
    return {}


def card(v: Fields) -> Fields:
    c = Card(v["card"])
    key = c.key_at(1_767_225_600_000 + HOUR)  # the time that the file's `about` names
    out = {"kind": ("intro", "contact")[c.kind], "seq": c.seq.to_bytes(8)}
    boxes = {"intro_mailbox": c.mailboxes[INTRO], "contact_mailbox": c.mailboxes.get(CONTACT)}
    return vars(c) | out | boxes | {"newest_key_id": p.key_id(key) if key else ""}


def envelope(v: Fields) -> Fields:
    if v["op"] == "key-id":
        return {"key_id": p.key_id(v["public"])}
    if v["op"] == "purge-hash":
        return {"purge_hash": objects.purge_hash(v["purge_key"])}
    e = objects.Envelope(v["bytes"] + bytes(v.get("zeros", 0)))
    if v["op"] == "purge":
        require(objects.purge_hash(v["purge_key"]) == e.purge_hash, "rule", "ENV-06")
    return vars(e) | {"envelope_id": e.id, "sealed_len": len(e.sealed)}


def sealed(v: Fields) -> Fields:
    if v["op"] == "key":
        p.mlkem_key(v["public"])
        return {"key_id": p.key_id(v["public"])}
    key = p.SecretKey(v["recipient_seed"])
    if v["op"] == "hpke-open":
        return {"plaintext": key.decrypt(v["enc"] + v["ciphertext"], v["info"], v["aad"])}
    if v["op"] == "open":
        m, purge_key = objects.unseal(objects.Envelope(v["envelope"]), key, v["me"])
        return vars(m) | {"message_id": m.id, "purge_key": purge_key}
    given = *encapsulate(key.public[:1184], v["eseed"][:32]), v["eseed"][32:]
    if v["op"] == "hpke-seal":
        data = p.encrypt(key.public, v["info"], v["plaintext"], given)
        return {"public": key.public, "enc": data[:1120], "ciphertext": data[1120:]}
    head = v["sender_seed"], v["device_id"], v["audience"], v["nonce"], v["sent_at"]
    rest = v["chain_id"] + v["counter"].to_bytes(8) + v["body_type"].to_bytes(2) + v["body"]
    m = objects.compose(*head, rest + bytes(v.get("zeros", 0)))
    e = objects.seal(m, v["mailbox"], key.public, v["expires_at"], v["purge_key"], given)
    ids = {"message_id": m.id, "envelope_id": e.id}
    return vars(m) | vars(e) | ids | {"enc": e.sealed[:1120], "ciphertext": e.sealed[1120:]}


def body(v: Fields) -> Fields:
    out = objects.parse_body(v["body_type"], v["bytes"])
    if entries := out.get("entries"):
        out["last_message_id"], out["last_signed_hash"], out["last_kind"] = entries[-1]
        out["count"] = len(entries)
    out["receipt"] = objects.is_confirmed(v["body_type"], from_contact=False)
    return out | {"visible": v["body_type"] not in INVISIBLE}


def describe(message: Frame) -> Fields:
    out = {"frame": message.DESCRIPTOR.name} if message.DESCRIPTOR.name in TYPES else {}
    for name, field in message.DESCRIPTOR.fields_by_name.items():
        out[name] = value = getattr(message, name)
        if field.enum_type:  # without the prefix, which has two words
            out[name] = field.enum_type.values_by_number[value].name.split("_", 2)[2]
        elif field.is_repeated:
            out[name] = [describe(item) if field.message_type else item for item in value]
        elif field.type == field.TYPE_UINT64:
            out[name] = str(value)
    return {name: value for name, value in out.items() if name != "earlier"}


def frame(v: Fields) -> Fields:
    stream = read_frames(bytearray(v["stream"] * v.get("times", 1)))
    return {"frames": [describe(f) for f in takewhile(bool, stream)]}


def link(v: Fields) -> Fields:
    end = Link(WORDS[v["role"]], v["identity_seed"], v["device_id"], v["instance_id"])
    stream: Frame = end.run(v["ephemeral"])
    peer, writes, handed_on = None, [], []
    for flight in ["", *v["receives"]]:
        end.incoming += bytes.fromhex(flight)
        for f in takewhile(bool, stream):
            if f.DESCRIPTOR.name == "Auth":
                peer = f.identity
                end.admit(socket_is_readable=False)
            elif f.DESCRIPTOR.name not in ("Ping", "Pong", "Bye"):
                handed_on.append(encode(f))
        writes.append(end.output())
    return {"writes": writes, "frames": handed_on, "peer": peer, "handshake_hash": end.hash}


def answer(query: Fields) -> Fields:
    handlers = {f.__name__: f for f in (proof, card, envelope, sealed, body, frame, link)}
    v = query["input"]
    if query["object"] not in handlers:
        return {"verdict": "unsupported"}
    v |= {k: bytes.fromhex(v[k]) for k in v.keys() - NOT_HEXADECIMAL if isinstance(v[k], str)}
    try:
        return {"verdict": "ok", "output": handlers[query["object"]](v)}
    except Refused as error:
        kind, why = error.args  # link.json calls every frame error `decode` (link.md, section 5)
        in_frame = query["object"] == "link" and why.startswith(("LNK-35", "LNK-39", "LNK-42"))
        return {"verdict": "decode" if in_frame else kind}


if __name__ == "__main__":
    for query in map(json.loads, sys.stdin):
        print(json.dumps({"n": query["n"], **answer(query)}, default=bytes.hex), flush=True)
