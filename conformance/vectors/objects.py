"""The objects of spec/vectors: the runner for each, and the comparison of results."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import attachments
import bodies
import calls
import card
import devices
import envelope
import errands
import frames
import group_histories
import group_settings
import groups
import identity
import invite_exchange
import key_chain_sender
import key_chains
import link
import membership
import nat
import push
import recovery
import relay
import seal
import wrappers
from layouts import CannotRun, Input, Operation, Output, Refused

VECTORS = Path(__file__).resolve().parents[2] / "spec" / "vectors"
REFUSALS = ("decode", "rule", "signature", "seal", "audience", "policy")
FILE_KEYS = {"object", "about", "vectors"}
VECTOR_KEYS = {"id", "req", "comment", "input", "expect"}

Vector = dict[str, Any]


def by(name: str, operations: Mapping[str, Operation]) -> Operation:
    """An object whose vectors name their operation in the input `name`."""
    return lambda given: given.one_of(name, operations)(given)


OBJECTS: dict[str, Operation] = {
    "actions": by("op", {"body": bodies.run_body, **seal.OPERATIONS}),
    "attachments": by("op", {"body": bodies.run_body, **attachments.OPERATIONS, **seal.OPERATIONS}),
    "beacon": frames.run_beacon,
    "body": bodies.run_body,
    "cancellation": bodies.run_body,
    "avatars": bodies.run_body,
    "call": by("op", calls.OPERATIONS),
    "card": card.run_card,
    "devices": by("op", devices.OPERATIONS),
    "drop": relay.run_drop,
    "entered": by("op", recovery.OPERATIONS),
    "envelope": by("op", envelope.OPERATIONS),
    "errand": by("op", errands.OPERATIONS),
    "fragment-frame": frames.run_fragment_frame,
    "file-frame": frames.run_file_frame,
    "drop-frame": frames.run_drop_frame,
    "pool-frame": frames.run_pool_frame,
    "key-chains": key_chains.run_key_chains,
    "key-chain-sender": key_chain_sender.run_sender,
    "wrapper": wrappers.run_wrapper,
    "frame": frames.run_frame,
    "groups": by("op", groups.OPERATIONS),
    "group-examples": by("op", group_histories.OPERATIONS),
    "group-limits": by("op", group_histories.OPERATIONS),
    "group-permissions": by("op", group_histories.OPERATIONS),
    "group-settings": group_settings.run_settings,
    "membership": membership.run_history,
    "invite": identity.run_invite,
    "tor-invite": identity.run_invite,
    "invite-exchange": invite_exchange.run_exchange,
    "link": link.run_link,
    "link-hybrid": link.run_hybrid,
    "proof": by("proof", identity.PROOFS),
    "push": by("op", push.OPERATIONS),
    "recovery": by("op", recovery.OPERATIONS),
    "relay": by("proof", relay.PROOFS),
    "rpc": frames.run_rpc,
    "sealed": by("op", seal.OPERATIONS),
    "stun": by("op", nat.OPERATIONS),
}


def fault_of(name: str, vector: Vector) -> str | None:
    """Returns the mismatch between a vector and this implementation, if any."""
    try:
        return _compare(vector, *_outcome(OBJECTS[name], vector))
    except CannotRun as error:
        return f"is of an unknown kind: {error}"
    except Exception as error:  # any exception fails only this vector
        return f"{type(error).__name__}: {error}"


def _outcome(operation: Operation, vector: Vector) -> tuple[str, Output]:
    if set(vector) - {"output"} != VECTOR_KEYS:
        raise CannotRun(f"keys {', '.join(vector)}")
    if vector["expect"] not in ("ok", *REFUSALS):
        raise CannotRun(f"expect {vector['expect']!r}")
    try:
        return "ok", operation(Input(vector["input"]))
    except Refused as refused:
        return refused.expect, None


def _compare(vector: Vector, expect: str, output: Output) -> str | None:
    if expect != vector["expect"]:
        return f"expects {vector['expect']}, got {expect}"
    claimed = vector.get("output")
    if output == claimed:
        return None
    names = set(output or {}) | set(claimed or {})
    wrong = [n for n in names if (output or {}).get(n, ...) != (claimed or {}).get(n, ...)]
    return f"different output: {', '.join(sorted(wrong))}"


def load(folder: Path) -> dict[str, list[Vector]]:
    """Loads the vectors of every file; a file that cannot be run is an error."""
    return checked({p.name: json.loads(p.read_text("utf-8")) for p in sorted(folder.iterdir())})


def checked(files: dict[str, Any]) -> dict[str, list[Vector]]:
    """Returns the vectors by object; every known object, and no other, must have some."""
    objects = {}
    for file, data in files.items():
        name = data.get("object")
        if set(data) != FILE_KEYS or file != f"{name}.json" or name not in OBJECTS:
            raise CannotRun(f"{file} is of an unknown kind")
        ids = [vector.get("id") for vector in data["vectors"]]
        if not ids or len(set(ids)) != len(ids):
            raise CannotRun(f"{file} has no vectors, or an id twice")
        objects[name] = data["vectors"]
    if missing := set(OBJECTS) - set(objects):
        raise CannotRun(f"no vectors of {', '.join(sorted(missing))}")
    return objects
