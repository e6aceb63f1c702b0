"""Answers queries from standard input: an implementation for `conformance vectors --impl`.

Each input line gets one output line. `{"n": 1, "object": "card", "input": {…}}` is answered with
`{"n": 1, "verdict": "ok", "output": {…}}`, or with the rejection class and no output.
"""

from __future__ import annotations

import json
import sys
from typing import Any

from layouts import CannotRun, Input, Refused
from objects import OBJECTS


def main() -> int:
    """Answers queries until the input ends."""
    for line in sys.stdin:
        question = json.loads(line)
        print(json.dumps({"n": question["n"], **answer(question)}), flush=True)
    return 0


def answer(question: dict[str, Any]) -> dict[str, Any]:
    """Returns the verdict and the computed output."""
    if (operation := OBJECTS.get(question["object"])) is None:
        return {"verdict": "unsupported"}
    try:
        output = operation(Input(question["input"]))
    except Refused as refused:
        return {"verdict": refused.expect}
    except CannotRun:
        return {"verdict": "unsupported"}
    return {"verdict": "ok", "output": output or {}}
