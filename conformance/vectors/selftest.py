"""Mutates each vector in memory, one change at a time; every change must be detected."""

from __future__ import annotations

import copy
from collections.abc import Iterator
from typing import Any

from layouts import CannotRun
from objects import REFUSALS, Vector, checked, fault_of

#: The names of inputs that choose what is run, and so are no bytes.
WORDS = frozenset({"op", "proof", "role", "kind", "type"})


def run(files: dict[str, list[Vector]]) -> bool:
    """Returns whether every change was detected, and prints one line per object."""
    unnoticed: list[str] = []
    changes = 0
    for name, vectors in files.items():
        counts = dict.fromkeys(("expectations", "outputs", "inputs", "kinds"), 0)
        for vector in vectors:
            for kind, makes in MAKERS.items():
                for changed in makes(vector):
                    counts[kind] += 1
                    if fault_of(name, changed) is None:
                        unnoticed.append(f"{name}.json: {vector['id']}: changed {kind} undetected")
            if (count := _inputs(name, vector)) is not None:
                counts["inputs"] += count
                if count == 0:
                    unnoticed.append(f"{name}.json: {vector['id']}: no changed byte is detected")
        if not all(counts.values()):
            unnoticed.append(f"{name}.json: one kind of change was not tried")
        changes += sum(counts.values())
        print(f"{name:13}" + ", ".join(f"{count:4} {kind}" for kind, count in counts.items()))
    unnoticed += _files(files)
    for line in unnoticed:
        print(line)
    print(f"{changes} changes, {len(unnoticed)} not detected")
    return not unnoticed


def _files(objects: dict[str, list[Vector]]) -> list[str]:
    """Files that are unknown, missing, empty or incomplete."""
    files: dict[str, Any] = {
        f"{name}.json": {"object": name, "about": "", "vectors": vectors}
        for name, vectors in objects.items()
    }
    checked(files)
    body = files["body.json"]
    rest = {file: data for file, data in files.items() if file != "body.json"}
    wrong = {
        "a missing file": rest,
        "an unknown object": {**files, "other.json": {**body, "object": "other"}},
        "a file of another object": {**rest, "other.json": body},
        "a file without vectors": {**rest, "body.json": {**body, "vectors": []}},
        "an id twice": {**rest, "body.json": {**body, "vectors": body["vectors"][:1] * 2}},
        "an unknown key": {**rest, "body.json": {**body, "more": 1}},
    }
    unnoticed = []
    for what, changed in wrong.items():
        try:
            checked(changed)
            unnoticed.append(f"{what} is not detected")
        except CannotRun:
            pass
    return unnoticed


def _expectations(vector: Vector) -> Iterator[Vector]:
    """Swaps accepted and rejected, and changes the rejecting layer to two others."""
    others = [expect for expect in ("ok", *REFUSALS) if expect != vector["expect"]]
    for expect in (others[0], others[1], others[-1]):
        yield {**vector, "expect": expect}


def _outputs(vector: Vector) -> Iterator[Vector]:
    """Changes and omits each output value, and adds one that is never computed."""
    if "output" in vector:
        for path in _leaves(vector["output"]):
            yield _changed(vector, ["output", *path])
        for key in vector["output"]:
            output = {k: v for k, v in vector["output"].items() if k != key}
            yield {**vector, "output": output}
    yield {**vector, "output": {**vector.get("output", {}), "more": 1}}


def _kinds(vector: Vector) -> Iterator[Vector]:
    """Vectors of an unknown kind."""
    yield {**vector, "expect": "fine"}
    yield {**vector, "more": 1}
    yield {**vector, "input": {}}
    yield {**vector, "input": {**vector["input"], "more": "00"}}
    for word in WORDS & set(vector["input"]):
        yield {**vector, "input": {**vector["input"], word: "other"}}


MAKERS = {"expectations": _expectations, "outputs": _outputs, "kinds": _kinds}


def _inputs(name: str, vector: Vector) -> int | None:
    """Counts the detected input changes of an accepted vector.

    Not all are detectable: half of all numbers are valid keys, and a frame has ignored bytes.
    """
    if vector["expect"] != "ok":
        return None
    paths = [path for path in _leaves(vector["input"]) if path[0] not in WORDS]
    places = [_changed(vector, ["input", *path], at) for path in paths for at in (-1, 0, 9, 16)]
    return sum(fault_of(name, changed) is not None for changed in places)


def _leaves(value: Any) -> Iterator[list[Any]]:
    """The paths to every value in an object."""
    if isinstance(value, dict) and value:
        items: Any = value.items()
    elif isinstance(value, list) and value:
        items = enumerate(value)
    else:
        yield []
        return
    for key, inner in items:
        for path in _leaves(inner):
            yield [key, *path]


def _changed(vector: Vector, path: list[Any], at: int = -1) -> Vector:
    """Returns a copy with one value changed: in a string, the digit `at` or the last one."""
    changed = copy.deepcopy(vector)
    place: Any = changed
    for key in path[:-1]:
        place = place[key]
    place[path[-1]] = _other(place[path[-1]], at)
    return changed


def _other(value: Any, at: int) -> Any:
    if isinstance(value, str) and value:
        at = at if at < len(value) else -1
        at %= len(value)
        return value[:at] + ("1" if value[at] == "0" else "0") + value[at + 1 :]
    if isinstance(value, bool) or value is None:
        return not value
    if isinstance(value, int):
        return value + 1
    return "00"
