"""Capsules and key chains: spec/key-chains.md."""

from __future__ import annotations

import suite1
from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from ed25519 import must_be_signed
from envelope import read_envelope
from layouts import Input, Output, Reader, Refused, keyed_hash
from seal import Signed, check_signed, signed_hash, unseal

SLOT = 100
SKIP_MAX = 16_384
CHAINED_TYPES = {1, 11, 16, 0x8007, 8, 0x8013, 0x8014}


class Recipient:
    """The keys of section 4, for one contact and one prekey."""

    def __init__(self, prekey_secret: bytes) -> None:
        self.prekey: X25519PrivateKey | None = X25519PrivateKey.from_private_bytes(prekey_secret)
        self.chains: dict[bytes, tuple[int, bytes]] = {}
        self.seeds: dict[tuple[bytes, int], bytes] = {}

    def _start(self, share: bytes, names: bytes) -> tuple[int, bytes] | None:
        if self.prekey is None:
            return None
        try:
            shared = suite1.x25519(self.prekey, share)
        except Refused:  # KCH-06
            return None
        public = self.prekey.public_key().public_bytes_raw()
        return 0, keyed_hash(shared, "chain-start", share, public, names)

    def decrypt(self, names: bytes, slot: bytes, ciphertext: bytes) -> bytes | None:
        """KCH-05, KCH-12. `names` are the sender and the recipient."""
        share, index = slot[64:96], int.from_bytes(slot[96:], "big")
        chains, seeds = dict(self.chains), dict(self.seeds)
        if (share, index) not in seeds:
            chain = chains.pop(share, None) or self._start(share, names)
            if chain is None or index < chain[0]:
                return None
            first, key = chain
            if index - first > SKIP_MAX:  # KCH-13
                self.prekey, self.chains = None, chains
                return None
            for at in range(first, index + 1):
                seeds[share, at], key = keyed_hash(key, "chain-seed"), keyed_hash(key, "chain-next")
            chains[share] = index + 1, key
        cipher = ChaCha20Poly1305(keyed_hash(seeds.pop((share, index)), "chain-key", slot))
        try:
            plaintext = cipher.decrypt(bytes(12), ciphertext, None)
        except InvalidTag:
            return None
        self.prekey, self.chains, self.seeds = None, chains, seeds
        return plaintext


def _message(whole: bytes, sender: bytes, me: bytes) -> Signed:
    message = check_signed(whole[:-64], whole[-64:], me)
    if message.sender != sender:  # KCH-03
        raise Refused("rule", "another sender")
    return message


def _result(recipient: Recipient, mode: int, payload: bytes, sender: bytes, me: bytes) -> str:
    if mode == 0:
        return _message(payload, sender, me).body.hex()
    if mode == 2 and len(payload) in range(SLOT, 257 * SLOT, SLOT):
        return f"{len(payload) // SLOT} stale"
    if mode != 1 or len(payload) < SLOT + 16:  # KCH-02
        raise Refused("decode", "the mode or the payload")
    whole = recipient.decrypt(sender + me, payload[:SLOT], payload[SLOT:])
    if whole is None:
        return "no key"
    message = _message(whole, sender, me)
    announced = payload.startswith(message.message_id() + signed_hash(whole[:-64]))
    if not announced or message.body_type not in CHAINED_TYPES:  # KCH-04
        raise Refused("rule", "another message than announced")
    return message.body.hex()


def run_key_chains(given: Input) -> Output:
    """key-chains.json."""
    pair, me = suite1.KeyPair(given.hex("recipient_seed", 32)), given.hex("me", 32)
    recipient, envelopes = Recipient(given.hex("prekey_secret", 32)), given.hex_list("envelopes")
    given.done()
    results, prekey, number = [], b"", 0
    for data in envelopes:
        _, capsule, signature = unseal(pair, data)
        reader = Reader(capsule)
        if reader.uint(1) != 3:
            raise Refused("decode", "not a capsule")
        mode, sender = reader.uint(1), reader.take(32)
        prekey, number = reader.take(32), reader.uint(8)
        signed = me + read_envelope(data).header + capsule
        must_be_signed(sender, "sign/capsule", signed, signature)  # KCH-01
        results.append(_result(recipient, mode, reader.rest(), sender, me))
    return {"results": results, "prekey": prekey.hex(), "number": number}
