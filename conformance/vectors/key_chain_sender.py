"""The sender of a chained message: spec/key-chains.md, sections 1 to 3."""

from __future__ import annotations

import suite1
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from ed25519 import sign
from layouts import Input, Output, Refused, keyed_hash, uint
from seal import check_signed, signed_hash

BODY_MAX = 65_066


def run_sender(given: Input) -> Output:
    """key-chain-sender.json."""
    identity_seed, recipient = given.hex("sender_seed", 32), given.hex("recipient", 32)
    is_long = "zeros" in given
    signed = given.hex("signed") + bytes(given.number("zeros") if is_long else 0)
    secret = X25519PrivateKey.from_private_bytes(given.hex("share_secret", 32))
    prekey, index = given.hex("prekey", 32), given.number("index")
    own_prekey, number = given.hex("own_prekey", 32), given.number("number")
    header = given.hex("header")
    given.done()

    signature = sign(identity_seed, "sign/message", signed)
    message = check_signed(signed, signature, recipient)
    if len(message.body) > BODY_MAX:  # KCH-10
        raise Refused("rule", "the message does not fit a chained capsule")
    try:
        shared = suite1.x25519(secret, prekey)
    except Refused as refused:  # KCH-06
        raise Refused("rule", "an all-zero X25519 result") from refused
    share = secret.public_key().public_bytes_raw()
    chain = [keyed_hash(shared, "chain-start", share, prekey, message.sender, recipient)]
    for _ in range(index):
        chain.append(keyed_hash(chain[-1], "chain-next"))
    seed = keyed_hash(chain[index], "chain-seed")
    slot = message.message_id() + signed_hash(signed) + share + uint(index, 4)
    key = keyed_hash(seed, "chain-key", slot)
    payload = slot + ChaCha20Poly1305(key).encrypt(bytes(12), signed + signature, None)  # KCH-05
    capsule = uint(3, 1) + uint(1, 1) + message.sender + own_prekey + uint(number, 8) + payload
    return {
        "shared": shared.hex(),
        "chain": [link.hex() for link in chain],
        "seed": seed.hex(),
        "slot": slot.hex(),
        "key": key.hex(),
        **({} if is_long else {"capsule": capsule.hex()}),
        "signature": sign(identity_seed, "sign/capsule", recipient + header + capsule).hex(),
    }
