"""spec/groups.md: permissions, limits and invitations, on whole histories."""

from __future__ import annotations

import base64
from contextlib import suppress
from functools import cache
from typing import Any

import groups
from ed25519 import public_key
from group_settings import description_of
from groups import ADMIN_DELETION, CONTROL, SignedEvent
from layouts import (
    Input,
    Operation,
    Output,
    Reader,
    Refused,
    blake2b,
    labelled_hash,
    uint,
)
from membership import ADMIT, CREATE, HANDOVER, JOIN, Event, State

SET = 70
NAME, WRITERS = 1, 3
REACTION, DELETION = 8, 0x8014
SENT_AT = 1_800_000_000_000


@cache
def _identity(person: int) -> bytes:
    return public_key(bytes([person]) * 32)


def _number(identity: bytes) -> int:
    """The membership rule takes people as numbers, for which a key serves."""
    return int.from_bytes(identity, "big")


def _key(number: int) -> bytes:
    return uint(number, 32)


class Group:
    """The events that a node has accepted."""

    def __init__(self) -> None:
        self.control: list[SignedEvent] = []
        self.content: list[SignedEvent] = []
        self._nodes: dict[bytes, Event] = {}

    def state(self) -> State:
        """The state that follows from all control events."""
        return State(frozenset(self._nodes.values()))

    def accept(self, event: SignedEvent) -> None:
        """GRP-04, GRP-05 and GRP-09, for an event that the owner brings at once."""
        heads = [self._nodes[head] for head in event.heads if head in self._nodes]
        if len(heads) < len(event.heads) or any(head.op == JOIN for head in heads):
            raise Refused("rule", "a head is unknown, or is a join")
        past = frozenset(heads).union(*(head.past for head in heads))
        if event.op is None:
            if not self._allows_content(State(past), event):
                raise Refused("rule", "the author may not write this")
            self.content.append(event)
            return
        author = _number(event.author)
        target = _number(event.rest) if ADMIT <= event.op <= HANDOVER else author
        if event.op == CREATE:
            is_allowed, by_owner = not self._nodes, True
        else:
            before = State(past)
            is_allowed, by_owner = before.allows(event.op, author, target), author == before.owner
        depth = max((head.depth + 1 for head in heads), default=0)
        number = len(self.control)
        node = Event(number, event.op, author, target, past, depth, event.digest, by_owner)
        if not is_allowed or any(
            node.op == other.op == HANDOVER and node.term == other.term
            for other in self._nodes.values()
        ):
            raise Refused("rule", "the operation is not allowed")
        self._nodes[event.digest] = node
        self.control.append(event)

    def name(self, state: State) -> str:
        """The name in a state."""
        return self._field(state, NAME, self.control[0].rest).decode()

    def description(self, state: State) -> str:
        """GRP-45, for parts that follow each other directly."""
        sets = [(_number(event.author), event.rest) for event in self._sets(state)]
        texts = [description_of(sets[: at + 1]) for at in range(len(sets))]
        return next((text for text in reversed(texts) if text is not None), "")

    def ranges(self) -> bytes:
        """The ranges of content that a full status lists, sorted."""
        slots = {
            (labelled_hash("group-chain", event.author, event.chain_id)[:8], event.counter)
            for event in self.content
        }
        firsts = sorted((chain, n) for chain, n in slots if (chain, n - 1) not in slots)
        lasts = sorted((chain, n) for chain, n in slots if (chain, n + 1) not in slots)
        return b"".join(
            chain + uint(first, 4) + uint(last, 4)
            for (chain, first), (_, last) in zip(firsts, lasts, strict=True)
        )

    def _sets(self, state: State) -> list[SignedEvent]:
        return [self.control[n] for n in state.settings if self.control[n].op == SET]

    def _field(self, state: State, field: int, default: bytes) -> bytes:
        values = [event.rest[1:] for event in self._sets(state) if event.rest[0] == field]
        return values[-1] if values else default

    def _allows_content(self, state: State, event: SignedEvent) -> bool:
        author = _number(event.author)
        if event.body_type == ADMIN_DELETION:
            needs_rank = event.rest[32:64] != event.author
        else:
            is_restricted = self._field(state, WRITERS, b"\0") == b"\1"
            needs_rank = is_restricted and event.body_type not in (REACTION, DELETION)
        has_rank = author == state.owner or author in state.admins
        return author in state.admitted and (has_rank or not needs_rank)


def _message_id(number: int, event: SignedEvent) -> bytes:
    """SEA-11."""
    people = base64.b64encode(event.author) + b"|" + base64.b64encode(event.audience)
    return blake2b(people + uint(number, 16))


def _expanded(body_type: int, rest: bytes, earlier: list[SignedEvent]) -> bytes:
    """Replaces the numbers of people and events in a script's `rest`."""
    if body_type == CONTROL:
        is_short = len(rest) == 2 and ADMIT <= rest[0] <= HANDOVER
        return rest[:1] + _identity(rest[1]) if is_short else rest
    after = _message_id(rest[0], earlier[rest[0]]) if rest[0] else bytes(32)
    if body_type == ADMIN_DELETION:
        return after + _identity(rest[1]) + rest[2:]
    return after + (after if body_type == REACTION else b"") + rest[1:]


def _next_event(reader: Reader, earlier: list[SignedEvent]) -> SignedEvent:
    author, heads = reader.uint(1), reader.counted(1, 255)
    flags, chain, counter = reader.take(1), reader.take(1), reader.counted(1, 8)
    body_type, rest, fill = reader.uint(2), reader.counted(1, 255), reader.uint(2)
    group = earlier[0].digest if earlier else bytes(32)
    header = b"\1\1" + group + _identity(author) + flags * 8 + uint(len(earlier), 16)
    header += uint(SENT_AT, 8) + chain * 8 + counter.rjust(8, b"\0") + uint(body_type, 2)
    body = bytes([len(heads)]) + b"".join(earlier[head].digest for head in heads)
    return groups.read_signed(header + body + _expanded(body_type, rest, earlier) + b"a" * fill)


@cache
def _play(script: bytes) -> dict[str, Any] | Refused:
    """Returns a refusal instead of raising it, so that it is cached too."""
    reader, group = Reader(script), Group()
    events: list[SignedEvent] = []
    while reader.left:
        try:
            events.append(_next_event(reader, events))
            group.accept(events[-1])
        except Refused as refused:
            if reader.left:
                raise ValueError("an event before the last is refused") from refused
            return refused
    state, people = group.state(), {_number(_identity(n)): n for n in range(256)}
    sets = {"admins": state.admins, "admitted": state.admitted, "members": state.members}
    output = {
        "owner": people[state.owner],
        **{name: bytes(sorted(people[one] for one in sets[name])).hex() for name in sets},
        "name": group.name(state),
        "description": group.description(state),
        "content": group.ranges().hex(),
    }
    return {name: value for name, value in output.items() if value != ""}


def _input(given: Input, name: str) -> bytes:
    data = given.hex(name)
    given.done()
    return data


def _history(given: Input) -> Output:
    result = _play(_input(given, "script"))
    if isinstance(result, Refused):
        raise result
    return result


def _invitation(given: Input) -> Output:
    """GRP-85."""
    (group_id, items), group = groups.read_packet(_input(given, "bytes")), Group()
    cards = set()
    for code, item in items:
        with suppress(Refused):
            if code == 81:
                cards.add(_number(groups.read_card(item).identity))
            elif code == 80:
                event = groups.read_event(item)
                if group_id == (event.digest if event.op == CREATE else event.audience):
                    group.accept(event)
    admits = [e for e in group.control if e.op == ADMIT and e.rest == _identity(0)]
    if not admits or _number(_identity(0)) not in (state := group.state()).admitted:
        raise Refused("rule", "the recipient is not admitted")
    sets = {
        "admins": state.admins,
        "admitted": state.admitted,
        "members": state.members,
        "cards": cards & state.admitted,
    }
    return {
        "group": group_id.hex(),
        "name": group.name(state),
        "inviter": admits[-1].author.hex(),
        "owner": _key(state.owner).hex(),
        **{name: [_key(one).hex() for one in sorted(sets[name])] for name in sets},
    }


def _member_card(given: Input) -> Output:
    card = groups.read_card(_input(given, "bytes"))
    return {
        "identity": card.identity.hex(),
        "mailbox": card.mailbox.hex(),
        "name": card.name,
        "relays": [f"{relay['host']}:{relay['port']}" for relay in card.relays],
        "recovery_hash": card.recovery_hash.hex(),
    }


def _status(given: Input) -> Output:
    return groups.read_status(_input(given, "bytes"))


OPERATIONS: dict[str, Operation] = {
    "history": _history,
    "invitation": _invitation,
    "link": groups.OPERATIONS["link"],
    "member-card": _member_card,
    "packet": groups.OPERATIONS["packet"],
    "status": _status,
}
