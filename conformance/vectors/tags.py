"""spec/discovery.md, section 4: the tags by which contacts recognise a responder."""

from __future__ import annotations

import hashlib

from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey

from ed25519 import public_key
from layouts import keyed_hash, labelled_hash

FIELD_PRIME = 2**255 - 19
COUNT, LENGTH = 48, 8


def agree(seed: bytes, other: bytes) -> bytes:
    """X25519 between two Ed25519 keys, each converted to Montgomery form."""
    y = int.from_bytes(other, "little") & (2**255 - 1)
    u = (1 + y) * pow(1 - y, -1, FIELD_PRIME) % FIELD_PRIME
    secret = X25519PrivateKey.from_private_bytes(hashlib.sha512(seed).digest()[:32])
    return secret.exchange(X25519PublicKey.from_public_bytes(u.to_bytes(32, "little")))


def pair_secret(seed: bytes, other: bytes) -> bytes:
    """`pair`: the secret of two identities."""
    return labelled_hash("link-pair", agree(seed, other), *sorted((public_key(seed), other)))


def link_tag(pair: bytes, initiator_share: bytes, responder_share: bytes) -> bytes:
    """`tag`, for the link with these shares."""
    return keyed_hash(pair, "link-tag", initiator_share, responder_share)[:LENGTH]


def has_tag(later_bytes: bytes, tag: bytes) -> bool:
    """Returns whether a tag follows the version list of message 2."""
    if len(later_bytes) < COUNT * LENGTH:
        return False
    return tag in (later_bytes[i * LENGTH : (i + 1) * LENGTH] for i in range(COUNT))
