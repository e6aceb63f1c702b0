"""Field readers, hashes, signatures (spec/README.md) and cipher suite 1 (spec/seal.md, 2)."""

import hashlib
import hmac
import os
from collections.abc import Iterator
from contextlib import contextmanager

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.asymmetric.mlkem import MLKEM768PrivateKey, MLKEM768PublicKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from nacl.bindings import crypto_scalarmult, crypto_scalarmult_base
from nacl.exceptions import CryptoError
from nacl.signing import SigningKey, VerifyKey

SECOND, MINUTE, HOUR, DAY = 1000, 60_000, 3_600_000, 86_400_000  # all times are in ms
P = 2**255 - 19
D = -121665 * pow(121666, -1, P) % P
HPKE = b"HPKE-v1" + b"HPKE" + bytes.fromhex("647a 0001 0003")
Randomness = tuple[bytes, bytes, bytes]  # ML-KEM's secret and ciphertext, and an X25519 secret


class Refused(Exception):
    """Its arguments are a word of the table "Errors" in spec/README.md, and a reason."""


def require(condition: object, kind: str, why: str) -> None:
    if not condition:
        raise Refused(kind, why)


@contextmanager
def refusing(error: type[Exception], kind: str, why: str) -> Iterator[None]:
    try:
        yield
    except error:
        raise Refused(kind, why) from None


class Reader:
    def __init__(self, data: bytes, kind: str = "decode") -> None:
        self.data, self.kind, self.offset = data, kind, 0

    def take(self, length: int) -> bytes:
        self.offset += length
        require(self.offset <= len(self.data), self.kind, "CNV-04: truncated")
        return self.data[self.offset - length : self.offset]

    def uint(self, width: int, low: int = 0, high: int = 2**64) -> int:
        value = int.from_bytes(self.take(width))
        require(low <= value <= high, self.kind, "a number is out of range")
        return value

    def sized(self, width: int, limit: int) -> bytes:
        return self.take(self.uint(width, 0, limit))

    def rest(self) -> bytes:
        return self.take(len(self.data) - self.offset)


def sized(width: int, data: bytes) -> bytes:
    return len(data).to_bytes(width) + data


def utf8(data: bytes, kind: str) -> str:
    with refusing(UnicodeDecodeError, kind, "not UTF-8"):
        return data.decode()


def label(use: str) -> bytes:
    return f"tortalk/v1/{use}\0".encode()


def blake2b(data: bytes, key: bytes = b"") -> bytes:
    return hashlib.blake2b(data, digest_size=32, key=key).digest()


def public_key(seed: bytes) -> bytes:
    return bytes(SigningKey(seed).verify_key)


def check_key(key: bytes, kind: str = "rule") -> None:
    """CNV-10 and CNV-11. libsodium's own point check would also refuse the keys of CNV-16."""
    y = int.from_bytes(key, "little") % 2**255
    xx = (y * y - 1) * pow(D * y * y + 1, -1, P) % P
    # Euler's criterion finds no point, or x = 0 (order 1 or 2).
    require(y < P and pow(xx, (P - 1) // 2, P) == 1, kind, "not a valid key")
    require(y * (xx + y * y) % P, kind, "CNV-11")  # order 4 has y = 0, and order 8 has x² = -y²


def sign(seed: bytes, use: str, data: bytes) -> bytes:
    return SigningKey(seed).sign(label(f"sign/{use}") + data).signature


def verify(key: bytes, use: str, data: bytes, signature: bytes) -> None:
    """libsodium applies exactly CNV-10 to CNV-16; OpenSSL does not."""
    with refusing(CryptoError, "signature", f"invalid signature ({use})"):
        VerifyKey(key).verify(label(f"sign/{use}") + data, signature)


def safety_number(a: bytes, b: bytes) -> str:
    keys = min(a, b) + max(a, b)
    h = b"".join(blake2b(label("safety-number") + bytes([i]) + keys) for i in (0, 1))
    return " ".join(f"{int.from_bytes(h[i : i + 5]) % 100_000:05}" for i in range(0, 60, 5))


def x25519(secret: bytes, share: bytes, kind: str) -> bytes:
    with refusing(CryptoError, kind, "SEA-05, LNK-18: X25519 yields zeros"):
        return crypto_scalarmult(secret, share)


def key_id(public: bytes) -> bytes:
    return blake2b(label("sealing-key-id") + public)[:8]


def mlkem_key(public: bytes) -> MLKEM768PublicKey:
    require(len(public) == 1216, "decode", "SEA-04: wrong length")
    with refusing(ValueError, "rule", "SEA-04: not reduced"):
        return MLKEM768PublicKey.from_public_bytes(public[:1184])


def key_schedule(ss_m: bytes, ss_x: bytes, ct_x: bytes, pk_x: bytes, info: bytes) -> list[bytes]:
    """The key and nonce of RFC 9180, 5.1. The library's HPKE cannot take the vectors' inputs."""
    shared = hashlib.sha3_256(ss_m + ss_x + ct_x + pk_x + bytes.fromhex("5c2e2f2f5e5c")).digest()
    context = b"\0" + hmac.digest(b"", HPKE + b"psk_id_hash", "sha256")
    context += hmac.digest(b"", HPKE + b"info_hash" + info, "sha256")
    secret = hmac.digest(shared, HPKE + b"secret", "sha256")
    key = hmac.digest(secret, b"\0\x20" + HPKE + b"key" + context + b"\1", "sha256")
    nonce = hmac.digest(secret, b"\0\x0c" + HPKE + b"base_nonce" + context + b"\1", "sha256")
    return [key, nonce[:12]]


def encrypt(public: bytes, info: bytes, plaintext: bytes, given: Randomness | None = None) -> bytes:
    """Returns `sealed`. Only the vectors give their own randomness (SEA-03)."""
    ss_m, ct_m, e = given or (*mlkem_key(public).encapsulate(), os.urandom(32))
    ct_x, pk_x = crypto_scalarmult_base(e), public[1184:]
    key, nonce = key_schedule(ss_m, x25519(e, pk_x, "rule"), ct_x, pk_x, info)
    return ct_m + ct_x + ChaCha20Poly1305(key).encrypt(nonce, plaintext, b"")


class SecretKey:
    def __init__(self, seed: bytes) -> None:
        expanded = hashlib.shake_256(seed).digest(96)
        self.mlkem, self.x = MLKEM768PrivateKey.from_seed_bytes(expanded[:64]), expanded[64:]
        self.public = self.mlkem.public_key().public_bytes_raw() + crypto_scalarmult_base(self.x)
        self.id = key_id(self.public)

    def decrypt(self, sealed: bytes, info: bytes, aad: bytes = b"") -> bytes:
        ss_m, ct_x = self.mlkem.decapsulate(sealed[:1088]), sealed[1088:1120]
        ss_x = x25519(self.x, ct_x, "seal")
        key, nonce = key_schedule(ss_m, ss_x, ct_x, self.public[1184:], info)
        with refusing(InvalidTag, "seal", "SEA-18: does not decrypt"):
            return ChaCha20Poly1305(key).decrypt(nonce, sealed[1120:], aad)
