"""Contacts and their messages, apart from any link (spec/delivery.md, spec/gossip.md 5 and 6)."""

import os
import time
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

import objects
from link import REFUSED, UNKNOWN_KEY, Frame
from objects import CONTACT, RECEIPT, TEXT, Card, Envelope, Message, parse_body, seal
from primitives import DAY, HOUR, MINUTE, Refused, key_id, require
from store import Identity, Store

STATES = ["read", "delivered", "cancelled", "not confirmed", "waiting for key", "handed", "queued"]


@dataclass
class Pending:
    message: Message
    envelope: Envelope | None = None
    acked: bool = False  # the recipient has this envelope (GSP-20)
    key_refused: bool = False  # the recipient does not know this envelope's key (GSP-30)
    retry_at: int = 0  # the next scheduled retry; 0 before the first acknowledgement
    retries: int = 0


class Outbox:
    def __init__(self, store: Store) -> None:
        self.store = store
        self.pending: dict[bytes, Pending] = {}  # a mirror of the table, by message id
        sql = "SELECT signed, signature, outbox.* FROM outbox JOIN messages USING (id)"
        for signed, signature, key, raw, *rest in store.run(sql + " ORDER BY position"):
            self.pending[key] = Pending(Message(signed, signature), raw and Envelope(raw), *rest)

    def save(self, item: Pending) -> None:
        self.pending[item.message.id] = item
        row = item.envelope and item.envelope.raw, item.acked, item.key_refused, item.retry_at
        sql = "REPLACE INTO outbox VALUES (?, ?, ?, ?, ?, ?)"
        self.store.run(sql, item.message.id, *row, item.retries)

    def addressed_to(self, person: bytes) -> list[Pending]:
        return [item for item in self.pending.values() if item.message.audience == person]

    def record(self, message_id: bytes, state: str, receipt: bytes = b"") -> None:
        row = message_id, state, receipt
        self.store.run("INSERT OR IGNORE INTO evidence VALUES (?, ?, ?)", *row)
        if state != "handed":  # every other piece of evidence ends the attempts (GSP-21)
            self.pending.pop(message_id, None)
            self.store.run("DELETE FROM outbox WHERE id = ?", message_id)

    def states(self, message_id: bytes) -> list[str]:
        """The states for which there is evidence. The first is the one to show (DLV-02)."""
        known = {s for _, s, _ in self.store.run("SELECT * FROM evidence WHERE id = ?", message_id)}
        if item := self.pending.get(message_id):
            known.add("queued" if item.envelope else "waiting for key")
        return sorted(known, key=STATES.index)

    def refresh(self, card: Card, proved: set[bytes] | None, now: int, their_now: int) -> None:
        """Does what is due for one contact. `proved` has their mailboxes if they are linked."""
        key, mailbox = card.key_at(their_now), card.mailboxes[CONTACT]
        for item in self.addressed_to(card.identity):
            if now >= item.message.sent_at + 90 * DAY:  # GSP-21
                self.record(item.message.id, "not confirmed")
                continue
            if 0 < item.retry_at <= now:  # GSP-19
                item.retry_at = now + (DAY if item.retries else 6 * HOUR)
                item.acked, item.retries = False, item.retries + 1
                self.save(item)
            if old := item.envelope:
                moved = proved is not None and old.mailbox not in {mailbox, *proved}  # GSP-39
                rekeyed = item.key_refused and key and key_id(key) != old.key_id  # GSP-30
                if not (moved or rekeyed or old.expires_at - their_now < DAY):  # GSP-32
                    continue
            if old and item.message.body_type == RECEIPT:  # DLV-14
                self.record(item.message.id, "cancelled")
            elif key and their_now < 2**64 - 15 * DAY:  # else no expiry fits in a u64
                with suppress(Refused):  # an unusable key (SEA-04, SEA-05): the message waits
                    expiry = their_now + 14 * DAY - HOUR
                    item.envelope = seal(item.message, mailbox, key, expiry, os.urandom(32))
                    item.acked = item.key_refused = False
                    self.save(item)

    def on_ack(self, item: Pending, ack: Frame, now: int) -> None:
        stored = ack.result != REFUSED
        if stored:
            self.record(item.message.id, "handed")  # DLV-03
        if item.message.body_type == RECEIPT and (stored or ack.reason == UNKNOWN_KEY):
            self.record(item.message.id, "cancelled")  # neither retried nor resealed (DLV-14)
        if item.message.id in self.pending:
            if stored and not item.retry_at:
                item.retry_at = now + HOUR
            if item.envelope and item.envelope.id == ack.id:  # and not one that it has replaced
                item.acked, item.key_refused = stored, ack.reason == UNKNOWN_KEY
            self.save(item)

    def on_receipt(self, receipt: Message) -> None:
        for message_id, signed_hash, kind in parse_body(RECEIPT, receipt.body)["entries"]:
            ours = self.store.message(message_id)
            # DLV-05, DLV-06. A message whose audience is a contact can only be ours.
            if ours and (ours.audience, ours.signed_hash) == (receipt.sender, signed_hash):
                state = "delivered" if kind == 1 else "read"
                self.record(message_id, state, receipt.signed + receipt.signature)  # DLV-13


class Node:
    def __init__(self, folder: Path, name: str) -> None:
        os.umask(0o077)
        folder.mkdir(parents=True, exist_ok=True)
        self.store, self.ahead = Store(folder), 0  # only target.py moves the clocks ahead
        self.me, self.outbox = Identity(self.store, folder, name), Outbox(self.store)
        self.contacts = {k: Card(raw) for k, raw, *_ in self.store.run("SELECT * FROM contacts")}
        self.blocked: set[bytes] = set()
        self.clock_offsets: dict[bytes, int] = {}  # from each peer's last Hello (GSP-22)
        self.maintained_at = self.monotonic()
        self.maintain()
        self.store.db.commit()

    def wall(self) -> int:
        return time.time_ns() // 10**6 + self.ahead

    def monotonic(self) -> int:
        return time.monotonic_ns() // 10**6 + self.ahead

    def maintain(self) -> None:
        previous, self.maintained_at = self.maintained_at, self.monotonic()
        self.me.maintain(self.wall(), self.maintained_at - previous)
        self.store.run("DELETE FROM processed WHERE until < ?", self.wall())

    def add_contact(self, card: Card) -> None:
        require(card.kind == CONTACT and card.identity != self.me.key, "policy", "unusable card")
        row = card.identity, card.raw, os.urandom(8)  # SEA-52
        self.store.run("INSERT OR IGNORE INTO contacts VALUES (?, ?, ?, 0)", *row)
        self.contacts.setdefault(card.identity, card)
        self.update_card(card)

    def update_card(self, card: Card) -> None:
        held = self.contacts.get(card.identity)
        if held and card.kind == CONTACT and card.seq > held.seq:  # IDN-45, IDN-47
            self.contacts[card.identity] = card
            self.store.run("UPDATE contacts SET card = ? WHERE key = ?", card.raw, card.identity)

    def write(self, to: bytes, body_type: int, body: bytes, place: bytes = bytes(16)) -> Message:
        me, rest = self.me, place + body_type.to_bytes(2) + body
        message = objects.compose(me.seed, me.device_id, to, os.urandom(16), self.wall(), rest)
        self.store.add_message(message, to)
        self.outbox.save(Pending(message))
        return message

    def write_text(self, to: bytes, text: str) -> Message:
        [(_, _, chain_id, last)] = self.store.run("SELECT * FROM contacts WHERE key = ?", to)
        message = self.write(to, TEXT, text.encode(), chain_id + (last + 1).to_bytes(8))
        self.store.run("UPDATE contacts SET counter = counter + 1 WHERE key = ?", to)
        return message

    def receive(self, message: Message, envelope: Envelope) -> bool:
        """Takes a contact's verified message, and returns whether it is new (GSP-27)."""
        now, first = self.wall(), self.store.message(message.id)
        until = min(max(envelope.expires_at, now), now + 14 * DAY) + DAY  # GSP-33
        self.store.run("REPLACE INTO processed VALUES (?, ?)", envelope.id, until)
        if not first:
            self.store.add_message(message, message.sender)
            if message.body_type == RECEIPT:
                self.outbox.on_receipt(message)
            elif raw := parse_body(message.body_type, message.body).get("card"):
                with suppress(Refused):  # GSP-51
                    if (card := Card(raw)).identity == message.sender:
                        self.update_card(card)
        if objects.is_confirmed(message.body_type) and (first or message).signed == message.signed:
            last = self.store.one("SELECT confirmed_at FROM messages WHERE id = ?", message.id)
            if abs(now - last) >= 10 * MINUTE:  # DLV-09, also if the clock was set back
                self.store.run("UPDATE messages SET confirmed_at = ? WHERE id = ?", now, message.id)
                entry = message.id + message.signed_hash + b"\1"
                self.write(message.sender, RECEIPT, (1).to_bytes(2) + entry)
        return not first
