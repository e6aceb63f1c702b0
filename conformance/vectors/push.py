"""spec/push.md: subscriptions, the allow-list and the quiet mark."""

from __future__ import annotations

import re
from typing import NamedTuple
from urllib.parse import urlsplit

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from layouts import Input, Operation, Output, Refused

DEFAULT_PORTS = {"https": 443, "http": 80}
QUIET = bytes.fromhex("00010000")


class Endpoint(NamedTuple):
    """The parts of a URL that the rules examine."""

    scheme: str
    host: str
    port: int | None
    has_credentials: bool


def _endpoint(data: bytes) -> Endpoint:
    """PSH-01."""
    try:
        url = urlsplit(data.decode())
        port = url.port
    except ValueError as error:
        raise Refused("rule", "the endpoint is no URL") from error
    if not url.scheme or not url.hostname or not re.fullmatch(r"[a-z0-9.:-]+", url.hostname):
        raise Refused("rule", "the endpoint is no absolute URL")
    port = DEFAULT_PORTS.get(url.scheme) if port is None else port
    return Endpoint(url.scheme, url.hostname, port, "@" in url.netloc)


def _public_key(private: bytes) -> bytes:
    try:
        key = ec.derive_private_key(int.from_bytes(private, "big"), ec.SECP256R1())
    except ValueError as error:
        raise Refused("rule", "the private key is no scalar") from error
    return key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)


def run_subscribe(given: Input) -> Output:
    """PSH-19 and PSH-01, and the audience of PSH-05."""
    endpoint, payload = given.hex("endpoint"), given.hex("payload")
    private, public = given.hex("private_key"), given.hex("public_key")
    given.done()
    if not endpoint:
        return {"aud": ""}
    if len(endpoint) > 2048 or len(private) != 32 or not 1 <= len(payload) <= 1024:
        raise Refused("rule", "a length")
    if _public_key(private) != public:
        raise Refused("rule", "the keys are no pair")
    scheme, host, port, _ = _endpoint(endpoint)
    host = f"[{host}]" if ":" in host else host
    suffix = "" if port == DEFAULT_PORTS.get(scheme) else f":{port}"
    return {"aud": f"{scheme}://{host}{suffix}"}


def run_allow(given: Input) -> Output:
    """PSH-03."""
    entry, port = given.text("host"), given.number("port")
    endpoint = _endpoint(given.text("endpoint").encode())
    given.done()
    is_domain = entry.startswith("*.")
    is_listed = endpoint.host.endswith(entry[1:]) if is_domain else endpoint.host == entry
    if endpoint.scheme != "https" or endpoint.has_credentials:
        raise Refused("policy", "not plain https")
    if not is_listed or endpoint.port != port:
        raise Refused("policy", "not on the list")
    return None


def run_quiet(given: Input) -> Output:
    """Section 2."""
    ext = given.hex("ext")
    given.done()
    if not ext.startswith(QUIET):
        raise Refused("policy", "not quiet")
    return None


OPERATIONS: dict[str, Operation] = {
    "subscribe": run_subscribe,
    "allow": run_allow,
    "quiet": run_quiet,
}
