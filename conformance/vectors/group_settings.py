"""spec/group-settings.md: the description, pins, history and the end of a group."""

from __future__ import annotations

from layouts import Input, Output, Reader, Refused

DESCRIPTION, PIN, HISTORY, CLOSED = 5, 6, 7, 9
OWNER, ADMIN = 0, 1
MORE = 0x80


def _part(arguments: bytes) -> tuple[int, str] | None:
    """Returns the number and the text of a well-formed part of a description."""
    if len(arguments) < 2 or arguments[0] != DESCRIPTION or arguments[1] % MORE > 7:
        return None
    try:
        return arguments[1], arguments[2:].decode()
    except UnicodeDecodeError:
        return None


def description_of(events: list[tuple[int, bytes]]) -> str | None:
    """Returns the description that the last of these events completes."""
    author, arguments = events[-1]
    last = _part(arguments)
    if last is None or last[0] >= min(MORE, len(events)):
        return None
    text = ""
    for index, (by, earlier) in enumerate(events[-1 - last[0] : -1]):
        part = _part(earlier)
        if part is None or by != author or part[0] != MORE + index:
            return None
        text += part[1]
    return text + last[1]


def run_settings(given: Input) -> Output:
    """group-settings.json: GRP-44 and GRP-45."""
    reader = Reader(given.hex("script"))
    given.done()
    events: list[tuple[int, bytes]] = []
    pins: list[bytes] = []
    description, history, closed = "", 0, False
    while reader.left:
        author, arguments = reader.uint(1), reader.counted(2, 256)
        if author not in (OWNER, ADMIN):
            raise Refused("rule", "the author has no rank")
        events.append((author, arguments))
        field, value = arguments[0], arguments[1:]
        if (text := description_of(events)) is not None:
            description = text
        elif field == PIN and len(value) == 33 and value[0] <= 1:
            others = [pinned for pinned in pins if pinned != value[1:]]
            pins = ([value[1:]] * value[0] + others)[:3]
        elif field == HISTORY and value in (b"\0", b"\1"):
            history = value[0]
        elif field == CLOSED and not value and author == OWNER:
            closed = True
    state = bytes([history, closed, len(pins), *(pinned[0] for pinned in pins)])
    return {"state": (state + description.encode()).hex()}
