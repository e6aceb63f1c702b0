"""One end of a link: handshake, records and frames (spec/link.md). It does no I/O."""
# mypy: disable-error-code="import-untyped"

import hashlib
import hmac
import tempfile
from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Any

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from google.protobuf import descriptor_pb2, message, message_factory, unknown_fields
from grpc_tools import protoc
from nacl.bindings import crypto_scalarmult_base

import primitives as p
from primitives import Reader, refusing, require, sized

Frame = Any  # a protobuf message, whose class is made at run time
PROTO = (Path(__file__).parent / "../../proto").resolve()
SHUTDOWN, DUPLICATE_LINK, POLICY, AGE, PROTOCOL = range(1, 6)  # ByeReason
STORED, DUPLICATE, REFUSED = range(1, 4)  # AckResult
EXPIRED, NOT_FOR_ME, QUOTA, MALFORMED, BUSY, UNKNOWN_KEY = range(1, 7)  # RefusalReason
INITIATOR, RESPONDER = b"\0", b"\1"
OUR_PAYLOAD = bytes.fromhex("01 0001")  # one version: 1
NOISE = b"Noise_NN_25519_ChaChaPoly_BLAKE2b".ljust(64, b"\0")

# The Core's frames. The others in link.proto belong to optional parts, and so are unknown.
NAMES = {4: "Bye", 5: "Ping", 6: "Pong", 0x8001: "Auth", 0x8002: "Mailboxes", 0x8003: "Hello"}
NAMES |= {0x8010: "Card", 0x8020: "Pull", 0x8021: "Push", 0x8022: "Msg", 0x8023: "End"}
NAMES |= {0x8024: "Ack", 0x8025: "Have", 0x8026: "Want", 0x8027: "Purge"}
TYPES = {name: number for number, name in NAMES.items()}
# LNK-39: the bounds of each field's length, count or value.
BOUNDS = {"identity": (32, 32), "device_id": (8, 8), "instance_id": (16, 16), "id": (32, 32)}
BOUNDS |= {"signature": (64, 64), "mailbox": (32, 32), "store_id": (16, 16), "stamp": (0, 64)}
BOUNDS |= {"features": (0, 256), "card": (1, 8128), "envelope": (1, 67_017), "ttl": (0, 255)}
BOUNDS |= {"version": (0, 65_535), "unacked_max": (1, 65_535), "result": (STORED, REFUSED)}
BOUNDS |= {"proofs": (1, 16), "ids": (1, 256), "keys": (1, 256)}

with tempfile.TemporaryDirectory() as folder:  # so that no generated code has to be kept
    protoc.main(["protoc", f"-I{PROTO}", f"-o{folder}/out", "tortalk/v1/link.proto"])
    FILES = descriptor_pb2.FileDescriptorSet.FromString(Path(folder, "out").read_bytes()).file
CLASSES = {name.split(".")[-1]: cls for name, cls in message_factory.GetMessages(FILES).items()}


def encode(frame: Frame) -> bytes:
    return sized(4, TYPES[frame.DESCRIPTOR.name].to_bytes(2) + frame.SerializeToString())


def decode(name: str, body: bytes) -> Frame:
    with refusing(message.DecodeError, "decode", "LNK-38: not protobuf"):
        frame = CLASSES[name].FromString(body)
    parts = [frame, *getattr(frame, "proofs", ())]  # only proofs are nested
    for part in parts:  # the library files a field of the wrong wire type as unknown
        unknown = {field.field_number for field in unknown_fields.UnknownFieldSet(part)}
        require(unknown.isdisjoint(part.DESCRIPTOR.fields_by_number), "decode", "CNV-18")
    for part in parts:
        for field in BOUNDS.keys() & part.DESCRIPTOR.fields_by_name.keys():
            value, (low, high) = getattr(part, field), BOUNDS[field]
            size = value if isinstance(value, int) else len(value)
            items_fit = field not in ("ids", "keys") or all(len(item) == 32 for item in value)
            require(low <= size <= high and items_fit, "rule", f"LNK-39: {name}.{field}")
    if reason := frame.DESCRIPTOR.fields_by_name.get("reason"):  # LNK-41
        frame.reason = frame.reason if frame.reason in reason.enum_type.values_by_number else 0
    require(name != "Ack" or frame.result == REFUSED or not frame.reason, "rule", "LNK-42")
    return frame


def take(buffer: bytearray, length: int) -> Generator[None, None, bytes]:
    """Removes bytes from the buffer, and yields None while there are too few."""
    while len(buffer) < length:
        yield None
    data = bytes(buffer[:length])
    del buffer[:length]
    return data


def read_frames(buffer: bytearray) -> Iterator[Frame | None]:
    """Yields each known frame, or None when the buffer needs more bytes."""
    skipped = 0
    while True:
        length = int.from_bytes((yield from take(buffer, 4)))
        require(2 <= length <= 131_072, "decode", "LNK-34: frame length")
        number = int.from_bytes((yield from take(buffer, 2)))
        if number in NAMES:
            yield decode(NAMES[number], (yield from take(buffer, length - 2)))
            continue
        skipped += 4 + length
        require(number < 0x8000 and skipped <= 2**20, "rule", "LNK-35, LNK-37: unknown frames")
        for left in range(length - 2, 0, -1024):  # LNK-36: never held as a whole
            yield from take(buffer, min(left, 1024))


def hkdf(chaining_key: bytes, data: bytes) -> tuple[bytes, bytes]:
    secret = hmac.digest(chaining_key, data, "blake2b")
    first = hmac.digest(secret, b"\1", "blake2b")
    return first, hmac.digest(secret, first + b"\2", "blake2b")


class Cipher:
    def __init__(self, key: bytes) -> None:
        self.aead = ChaCha20Poly1305(key[:32])
        self.nonces = (bytes(4) + n.to_bytes(8, "little") for n in range(2**64 - 1))

    def encrypt(self, plaintext: bytes, ad: bytes = b"") -> bytes:
        return self.aead.encrypt(next(self.nonces), plaintext, ad)

    def decrypt(self, ciphertext: bytes, kind: str, ad: bytes = b"") -> bytes:
        with refusing(InvalidTag, kind, "LNK-19, LNK-26: does not decrypt"):
            return self.aead.decrypt(next(self.nonces), ciphertext, ad)


class Link:
    """Append received bytes to `incoming`, iterate over `run`, and transmit `output()`."""

    def __init__(self, role: bytes, seed: bytes, device_id: bytes, instance_id: bytes) -> None:
        self.role, self.peer_role = role, RESPONDER if role == INITIATOR else INITIATOR
        self.seed, ids = seed, {"device_id": device_id, "instance_id": instance_id}
        self.auth = CLASSES["Auth"](identity=p.public_key(seed), version=1, **ids)
        self.incoming, self.outgoing, self.unsent_frames = bytearray(), bytearray(), bytearray()
        self.hash = hashlib.blake2b(NOISE + p.label("link")).digest()
        self.budget, self.records, self.up, self.closed = 2048, 0, False, False

    def run(self, ephemeral: bytes) -> Iterator[Frame | None]:
        """Like `read_frames`. Answer the first frame, a verified Auth, with `admit` or `close`."""
        yield from self.handshake(ephemeral)
        yield self.check_auth(self.receiving.decrypt((yield from self.read(17, 65_535)), "seal"))
        for frame in read_frames(plaintext := bytearray()):
            if frame is None:
                plaintext += self.receiving.decrypt((yield from self.read(17, 65_535)), "seal")
                self.records += 1
                continue
            require(frame.DESCRIPTOR.name != "Auth", "rule", "LNK-33: a second Auth")
            if frame.DESCRIPTOR.name == "Ping":
                self.send("Pong", nonce=frame.nonce)
            elif frame.DESCRIPTOR.name == "Bye":
                self.close()  # LNK-44
            yield frame

    def read(self, low: int, high: int) -> Generator[None, None, bytes]:
        length = int.from_bytes((yield from take(self.incoming, 2)))
        self.budget -= 2 + length
        require(low <= length <= high and (self.up or self.budget >= 0), "rule", "LNK-15, 16, 25")
        return (yield from take(self.incoming, length))

    def mix(self, *parts: bytes) -> None:
        for part in parts:
            self.hash = hashlib.blake2b(self.hash + part).digest()

    def handshake(self, ephemeral: bytes) -> Iterator[None]:
        ours = crypto_scalarmult_base(ephemeral)
        if self.role == INITIATOR:
            self.outgoing += sized(2, ours + OUR_PAYLOAD)
        r = Reader((yield from self.read(1, 512)), "rule")
        theirs, payload = r.take(32), r.rest()
        require(int.from_bytes(theirs, "little") < p.P, "rule", "LNK-17: not canonical")
        chaining_key, key = hkdf(NOISE, p.x25519(ephemeral, theirs, "rule"))
        to_responder, to_initiator = map(Cipher, hkdf(chaining_key, b""))
        if self.role == INITIATOR:
            self.mix(ours, OUR_PAYLOAD, theirs)
            sealed, payload = payload, Cipher(key).decrypt(payload, "rule", self.hash)
            self.payloads = sized(2, OUR_PAYLOAD) + sized(2, payload)
            self.sending, self.receiving = to_responder, to_initiator
        else:
            self.mix(theirs, payload, ours)
            sealed = Cipher(key).encrypt(OUR_PAYLOAD, self.hash)
            self.payloads = sized(2, payload) + sized(2, OUR_PAYLOAD)
            self.sending, self.receiving = to_initiator, to_responder
        self.mix(sealed)
        r = Reader(payload, "rule")
        versions = [r.uint(2) for _ in range(r.uint(1, 1, 16))]  # LNK-21, LNK-22
        if self.role == RESPONDER:  # even without a common version (LNK-24)
            self.outgoing += sized(2, ours + sealed)
        require(1 in versions, "policy", "LNK-23: no common version")
        if self.role == INITIATOR:
            self.send_auth()

    def transcript(self, role: bytes, auth: Frame) -> bytes:
        signer: bytes = auth.identity + auth.device_id + auth.instance_id
        return role + signer + self.payloads + self.hash

    def send_auth(self) -> None:
        self.auth.signature = p.sign(self.seed, "link-auth", self.transcript(self.role, self.auth))
        self.outgoing += sized(2, self.sending.encrypt(encode(self.auth)))

    def check_auth(self, record: bytes) -> Frame:
        require(record == sized(4, TYPES["Auth"].to_bytes(2) + record[6:]), "rule", "LNK-27")
        auth = decode("Auth", record[6:])
        p.check_key(auth.identity)
        p.verify(auth.identity, "link-auth", self.transcript(self.peer_role, auth), auth.signature)
        require(auth.version == 1, "rule", "LNK-30: wrong version")
        ourselves = self.auth.identity, self.auth.instance_id
        require((auth.identity, auth.instance_id) != ourselves, "policy", "LNK-31: dialled itself")
        self.up = self.role == INITIATOR
        return auth

    def admit(self, socket_is_readable: bool) -> None:
        if self.role == RESPONDER:
            require(not self.incoming and not socket_is_readable, "rule", "LNK-32: early bytes")
            self.send_auth()
            self.up = True

    def send(self, name: str, **fields: object) -> None:
        if self.up and not self.closed:  # LNK-10, LNK-14
            self.unsent_frames += encode(CLASSES[name](**fields))

    def close(self, bye_reason: int | None = None) -> None:
        if bye_reason is not None:
            self.send("Bye", reason=bye_reason)
        self.closed = True

    def output(self) -> bytes:
        while self.unsent_frames:
            self.outgoing += sized(2, self.sending.encrypt(bytes(self.unsent_frames[:16_384])))
            del self.unsent_frames[:16_384]  # LNK-12
        data, self.outgoing = bytes(self.outgoing), bytearray()
        return data
