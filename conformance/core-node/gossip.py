"""The exchange on one link that is up (spec/gossip.md, sections 3 to 6). It does no I/O."""

from collections import deque

import link as wire
from link import BUSY, DUPLICATE, MALFORMED, NOT_FOR_ME, REFUSED, STORED, UNKNOWN_KEY, Frame, Link
from node import Node, Pending
from objects import CONTACT, INTRO, Card, Envelope, envelope_id, unseal
from primitives import DAY, MINUTE, SECOND, Refused, require, sign, verify

WINDOW = 256


class Rate:
    def __init__(self, per_second: int) -> None:
        self.times = deque([-SECOND] * per_second, maxlen=per_second)

    def allows(self, now: int) -> bool:
        if allowed := now - self.times[0] >= SECOND:
            self.times.append(now)
        return allowed


class Session:
    def __init__(self, node: Node, link: Link, auth: Frame, all_openings: Rate) -> None:
        self.node, self.link, self.auth, self.peer = node, link, auth, bytes(auth.identity)
        self.card_rate, self.openings, self.all_openings = Rate(2), Rate(8), all_openings
        self.started_at = self.ack_due = node.monotonic()
        self.rank = (link.auth if link.role == wire.INITIATOR else auth).instance_id, link.hash
        self.retired_at: int | None = None  # when it lost against a duplicate link
        self.hello: Frame | None = None
        self.pulled, self.in_push, self.malformed, self.card_sent = False, False, 0, b""
        self.our_mailboxes: list[bytes] = []
        self.their_proofs: dict[bytes, bytes] = {}
        self.unacked: dict[bytes, tuple[Pending, int]] = {}  # with its size, by envelope id
        self.waits: dict[bytes, int] = {}  # when a refused envelope may be sent again
        self.refused: set[tuple[bytes, int]] = set()  # envelope id, and number of the retry
        self.introduce()
        held, me = node.contacts.get(self.peer), node.me
        seqs = {"your_card_seq": held.seq if held else 0, "my_card_seq": me.cards[self.kind].seq}
        link.send("Hello", store_id=me.store_id, now=node.wall(), unacked_max=WINDOW, **seqs)
        link.send("Pull")

    @property
    def kind(self) -> int:
        """The kind of card and mailbox to which the peer is entitled (GSP-07, GSP-08)."""
        return CONTACT if self.peer in self.node.contacts else INTRO

    def introduce(self) -> None:
        """Sends the proofs and the card that the peer is due (GSP-56, GSP-58)."""
        me, link = self.node.me, self.link
        if self.our_mailboxes != me.mailboxes[: self.kind + 1]:
            self.our_mailboxes = me.mailboxes[: self.kind + 1]
            proofs = [sign(s, "mailbox-proof", link.role + link.hash) for s in me.mailbox_seeds]
            pairs = zip(self.our_mailboxes, proofs, strict=False)
            link.send("Mailboxes", proofs=[{"mailbox": m, "signature": s} for m, s in pairs])
        card = me.cards[self.kind]
        wanted = self.hello and (self.kind == INTRO or self.hello.your_card_seq < card.seq)
        if wanted and card.raw != self.card_sent:  # GSP-09, GSP-40
            self.card_sent = card.raw
            link.send("Card", card=card.raw)

    def on_frame(self, frame: Frame) -> None:
        """Raises Refused for a violation that ends the link with Bye{PROTOCOL}."""
        node, link = self.node, self.link
        match name := frame.DESCRIPTOR.name:
            case "Mailboxes":
                for proof in frame.proofs:
                    if self.their_proofs.get(proof.mailbox) != proof.signature:
                        signed = link.peer_role + link.hash
                        verify(proof.mailbox, "mailbox-proof", signed, proof.signature)
                        self.their_proofs[proof.mailbox] = proof.signature
                require(len(self.their_proofs) <= 16, "rule", "LIM-06: too many mailboxes")
                self.refused.clear()
            case "Hello":
                self.hello = frame
                node.clock_offsets[self.peer] = frame.now - node.wall()
            case "Card" if self.card_rate.allows(node.monotonic()):  # LIM-07
                card = Card(frame.card)
                require(card.identity == self.peer, "rule", "GSP-11: another person's card")
                node.update_card(card)
                self.refused.clear()
            case "Pull":
                self.pulled = True
                link.send("Push", count=len(node.outbox.addressed_to(self.peer)))
                self.send_envelopes()
                link.send("End")
            case "Push" | "End":
                require(self.in_push == (name == "End"), "rule", "GSP-13, GSP-14")
                self.in_push = not self.in_push
            case "Msg":
                result, reason = self.judge(frame.envelope)
                require(self.malformed <= 8, "rule", "LIM-08: too many malformed envelopes")
                ack = {"id": envelope_id(frame.envelope), "result": result, "reason": reason}
                link.send("Ack", now=node.wall(), retry_after_s=int(reason == BUSY), **ack)
            case "Ack" if frame.id in self.unacked:  # GSP-15
                item, _ = self.unacked.pop(frame.id)
                self.ack_due = (now := node.monotonic()) + MINUTE
                node.outbox.on_ack(item, frame, node.wall())
                if frame.reason in (BUSY, wire.QUOTA):  # GSP-64
                    self.waits[frame.id] = now + min((frame.retry_after_s or 60) * SECOND, DAY)
                elif frame.result == REFUSED:  # until a proof, a card or the next scheduled retry
                    self.refused.add((frame.id, item.retries))

    def send_envelopes(self) -> None:
        if not self.pulled or self.retired_at is not None:  # GSP-12, GSP-63
            return
        now = self.node.monotonic()
        window = min(self.hello.unacked_max, WINDOW) if self.hello else WINDOW
        for item in self.node.outbox.addressed_to(self.peer):
            envelope = item.envelope
            if not envelope or item.acked or envelope.mailbox not in self.their_proofs:
                continue  # GSP-20, GSP-35
            refused = (envelope.id, item.retries) in self.refused
            if refused or envelope.id in self.unacked or now < self.waits.get(envelope.id, 0):
                continue
            room = 2**22 - len(envelope.raw)
            if len(self.unacked) >= window or sum(n for _, n in self.unacked.values()) > room:
                return  # GSP-16
            self.ack_due = self.ack_due if self.unacked else now + MINUTE
            self.unacked[envelope.id] = item, len(envelope.raw)
            self.link.send("Msg", envelope=envelope.raw)

    def judge(self, raw: bytes) -> tuple[int, int]:
        """The checks of section 6, in order. Returns the result and the reason of the Ack."""
        node, stranger, now = self.node, self.kind == INTRO, self.node.monotonic()
        try:
            envelope = Envelope(raw)
        except Refused:
            self.malformed += 1
            return REFUSED, MALFORMED
        if envelope.mailbox not in self.our_mailboxes:
            return REFUSED, NOT_FOR_ME
        # A contact's duplicate is opened again, because its receipt may be missing (DLV-09).
        known = node.store.one("SELECT 1 FROM processed WHERE envelope_id = ?", envelope.id)
        duplicate = (DUPLICATE, 0) if known else None
        if stranger and duplicate:
            return duplicate
        if stranger and not (self.openings.allows(now) and self.all_openings.allows(now)):
            return REFUSED, BUSY
        key = next((k for k in node.me.sealing_keys.values() if k.id == envelope.key_id), None)
        if envelope.suite != 1 or not key:
            return duplicate or (REFUSED, UNKNOWN_KEY)
        try:
            message, _ = unseal(envelope, key, node.me.key)
        except Refused:
            self.malformed += stranger
            return duplicate or (REFUSED, MALFORMED)
        if message.sender not in node.contacts:
            return duplicate or (REFUSED, NOT_FOR_ME)
        return STORED if node.receive(message, envelope) else DUPLICATE, 0
