"""spec/groups.md, section 4: the membership rule."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache, cached_property

from layouts import Input, Output, Reader, Refused, labelled_hash

CREATE, ADMIT, REMOVE, PROMOTE, DEMOTE, HANDOVER, RENAME, JOIN, LEAVE = range(64, 73)
ADMITTED_MAX = 200
GRANTS = (CREATE, PROMOTE, HANDOVER)


@dataclass(frozen=True, eq=False)
class Event:
    """A control event. People are numbers."""

    number: int
    op: int
    author: int
    target: int
    past: frozenset[Event]
    depth: int
    digest: bytes
    by_owner: bool

    @cached_property
    def term(self) -> int:
        """The number of handovers in its past."""
        return sum(e.op == HANDOVER for e in self.past)


class State:
    """GRP-06: the state that follows from some events."""

    def __init__(self, events: frozenset[Event]) -> None:
        chain = sorted((e for e in events if e.op == HANDOVER), key=lambda e: e.term)
        acts = [e for e in events if e.op not in (JOIN, LEAVE)]
        self.owner = chain[-1].target if chain else next(e.author for e in acts if not e.past)
        self._of_owners = [
            e
            for e in acts
            if e.by_owner and (e.term == len(chain) or e in chain or e in chain[e.term].past)
        ]
        counted = self._of_owners + [e for e in acts if not e.by_owner and self._counts(e)]
        ends = [e for e in events if e.op == LEAVE or (e.op == REMOVE and e in counted)]

        def lasts(event: Event, person: int) -> bool:
            return all(end in event.past for end in ends if end.target == person)

        self.admitted = {self.owner} | {h.author for h in chain if lasts(h, h.author)}
        self.admitted |= {
            e.target for e in counted if e.op in (ADMIT, *GRANTS) and lasts(e, e.target)
        }
        joined = {e.author for e in events if e.op in (CREATE, JOIN) and lasts(e, e.author)}
        self.members = self.admitted & joined
        self.admins = {
            e.target for e in counted if e.op == PROMOTE and self._demotions(e.target) <= e.past
        } - {self.owner}
        #: The numbers of the counted events that set a field, the winner last (rule 5).
        self.settings = [
            e.number
            for e in sorted(counted, key=lambda e: (e.depth, e.digest))
            if e.op in (CREATE, RENAME)
        ]

    def allows(self, op: int, author: int, target: int) -> bool:
        """GRP-04."""
        owner, admin = author == self.owner, author in self.admins
        other = target in self.admitted and target != self.owner
        has_room = len(self.admitted) < ADMITTED_MAX
        allowed = {
            CREATE: False,
            ADMIT: (owner or admin) and target not in self.admitted and has_room,
            REMOVE: other and (owner or (admin and target not in self.admins)),
            PROMOTE: owner and other,
            DEMOTE: owner and target in self.admins,
            HANDOVER: owner and other,
            RENAME: owner or admin,
            JOIN: True,
            LEAVE: not owner,
        }
        return author in self.admitted and allowed.get(op, owner or admin)

    def _grants(self, person: int) -> list[Event]:
        return [e for e in self._of_owners if e.op in GRANTS and e.target == person]

    def _demotions(self, person: int) -> set[Event]:
        taken = {e for e in self._of_owners if e.op in (DEMOTE, REMOVE) and e.target == person}
        return taken | {e for e in self._of_owners if e.op == HANDOVER and e.author == person}

    def _counts(self, event: Event) -> bool:
        """Rules 2 and 3, for an admin's event."""
        authorised = any(
            all(d in g.past or event in d.past for d in self._demotions(event.author))
            for g in self._grants(event.author)
            if g.op == PROMOTE and g in event.past
        )
        shielded = event.op == REMOVE and any(
            event not in g.past and not self._demotions(event.target) & (event.past - g.past)
            for g in self._grants(event.target)
        )
        return authorised and not shielded


def _digest(number: int, author: bytes, group: bytes, heads: list[Event], rest: bytes) -> bytes:
    header = b"\1\1" + group + author + bytes(8) + bytes([number]) * 16 + bytes(24) + b"\0\x12"
    return labelled_hash(
        "signed-hash", header, bytes([len(heads)]), *(h.digest for h in heads), rest
    )


@cache
def _play(people: bytes, script: bytes) -> bytes:
    keys = [people[at : at + 32] for at in range(0, len(people), 32)]
    group = _digest(0, keys[0], bytes(32), [], bytes([CREATE]) + b"0")
    log = {0: Event(0, CREATE, 0, 0, frozenset(), 0, group, by_owner=True)}
    reader, states, number = Reader(script), b"", 0
    while reader.left:
        number += 1
        op, author, target = reader.take(3)
        heads = [log[head] for head in reader.counted(1, 255)]
        past = frozenset(heads).union(*(head.past for head in heads))
        before = State(past)
        arguments = {RENAME: b"\1%d" % number, JOIN: b"", LEAVE: b""}.get(op, keys[target])
        digest = _digest(number, keys[author], group, heads, bytes([op]) + arguments)
        depth = 1 + max(head.depth for head in heads)
        event = Event(number, op, author, target, past, depth, digest, author == before.owner)
        conflicts = any(op == e.op == HANDOVER and e.term == event.term for e in log.values())
        if not before.allows(op, author, target) or conflicts or any(h.op == JOIN for h in heads):
            raise Refused("rule", f"event {number}")
        log[number] = event
        state = State(frozenset(log.values()))
        masks = [sum(1 << one for one in s) for s in (state.admins, state.admitted, state.members)]
        states += bytes([state.owner, *masks, state.settings[-1]])
    return states


def run_history(given: Input) -> Output:
    """membership.json."""
    people, script = given.hex("people"), given.hex("script")
    given.done()
    return {"states": _play(people, script).hex()}
