"""The profile on disk: the database, and our own keys and cards (spec/seal.md, section 6)."""

import os
import sqlite3
from pathlib import Path
from typing import Any

from objects import CONTACT, INTRO, INVISIBLE, Card, Message
from primitives import DAY, HOUR, SecretKey, public_key, require, sign, sized

SCHEMA = """
PRAGMA locking_mode = EXCLUSIVE;  -- keeps a second process out of the whole folder
PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;
CREATE TABLE IF NOT EXISTS settings (name PRIMARY KEY, value);
CREATE TABLE IF NOT EXISTS cards (kind PRIMARY KEY, card);
CREATE TABLE IF NOT EXISTS overdue (file PRIMARY KEY, running_time);
CREATE TABLE IF NOT EXISTS contacts (key PRIMARY KEY, card, chain_id, counter);
CREATE TABLE IF NOT EXISTS messages (
    id PRIMARY KEY, signed, signature, peer, chain, number, position, confirmed_at);
CREATE INDEX IF NOT EXISTS conversations ON messages (peer, position);
CREATE TABLE IF NOT EXISTS evidence (id, state, receipt, PRIMARY KEY (id, state));
CREATE TABLE IF NOT EXISTS outbox (id PRIMARY KEY, envelope, acked, key_refused, retry_at, retries);
CREATE TABLE IF NOT EXISTS processed (envelope_id PRIMARY KEY, until);
"""


class Store:
    def __init__(self, folder: Path) -> None:
        self.db = sqlite3.connect(folder / "store.sqlite", timeout=0)
        self.db.executescript(SCHEMA)

    def run(self, sql: str, *values: object) -> list[Any]:
        return self.db.execute(sql, values).fetchall()

    def one(self, sql: str, *values: object) -> Any:
        """The first column of the first row, or None."""
        return next((row[0] for row in self.run(sql, *values)), None)

    def random(self, name: str, length: int) -> bytes:  # generated on first use, and then kept
        self.run("INSERT OR IGNORE INTO settings VALUES (?, ?)", name, os.urandom(length))
        return bytes(self.one("SELECT value FROM settings WHERE name = ?", name))

    def message(self, message_id: bytes) -> Message | None:
        rows = self.run("SELECT signed, signature FROM messages WHERE id = ?", message_id)
        return Message(*rows[0]) if rows else None

    def conversation(self, peer: bytes) -> list[Message]:
        sql = "SELECT signed, signature FROM messages WHERE peer = ? AND position ORDER BY position"
        return [Message(*row) for row in self.run(sql, peer)]

    def add_message(self, message: Message, peer: bytes) -> None:
        """A visible one goes above the first later one of its chain, or last (DLV-24 to 26)."""
        chain = message.sender + message.chain_id if message.counter else None
        number, position = message.counter.to_bytes(8), None  # SQLite has no u64
        if message.body_type not in INVISIBLE:
            later = "SELECT min(position) FROM messages WHERE peer = ? AND chain = ? AND number > ?"
            last = self.one("SELECT max(position) FROM messages WHERE peer = ?", peer) or 0
            position = self.one(later, peer, chain, number) or last + 1
            shift = "UPDATE messages SET position = position + 1 WHERE peer = ? AND position >= ?"
            self.run(shift, peer, position)
        row = message.id, message.signed, message.signature, peer, chain, number, position
        self.run("INSERT INTO messages VALUES (?, ?, ?, ?, ?, ?, ?, 0)", *row)


def sync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def wipe(path: Path) -> None:
    path = path.rename(path.with_suffix(".unused"))  # SEA-44, SEA-50
    sync(path.parent)
    for filler in (os.urandom(32), bytes(32)):
        with path.open("r+b") as file:
            file.write(filler)
        sync(path)
    path.unlink()
    sync(path.parent)


class Identity:
    def __init__(self, store: Store, folder: Path, name: str) -> None:
        require(len(name.encode()) <= 64, "rule", "IDN-34: the name has more than 64 bytes")
        self.store, self.folder, self.name = store, folder, name
        self.seed, self.device_id = store.random("identity", 32), store.random("device", 8)
        self.key, self.instance_id = public_key(self.seed), os.urandom(16)
        self.store_id = store.random("store id", 16)
        self.mailbox_seeds = [store.random(f"mailbox {kind}", 32) for kind in (INTRO, CONTACT)]
        self.mailboxes = [public_key(seed) for seed in self.mailbox_seeds]
        self.cards = {kind: Card(raw) for kind, raw in store.run("SELECT * FROM cards")}
        for path in list(folder.glob("*.unused")):  # SEA-51
            wipe(path)
        # Each seed has its own file, `<not_before>.<kind of card>` (SEA-44, SEA-54).
        self.sealing_keys = {path: SecretKey(path.read_bytes()) for path in folder.glob("*.[01]")}

    def maintain(self, now: int, elapsed: int) -> None:
        """Renews and erases keys. `elapsed` is the running time since the previous call."""
        for kind in (INTRO, CONTACT):
            starts = [int(path.stem) for path in self.sealing_keys if path.suffix == f".{kind}"]
            start = max((t for t in starts if t <= now < t + 7 * DAY), default=now - HOUR)  # SEA-38
            if (path := self.folder / f"{start}.{kind}") not in self.sealing_keys:
                (draft := path.with_suffix(".unused")).write_bytes(os.urandom(32))
                sync(draft)
                self.sealing_keys[path] = SecretKey(draft.rename(path).read_bytes())
                sync(self.folder)
            old = self.cards.get(kind)
            key = start, start + 28 * DAY, self.sealing_keys[path].public
            if not old or (old.keys, old.name) != ([key], self.name):
                self.sign_card(kind, max(now, old.seq + 1 if old else 0), *key)  # IDN-44
        counted = dict(self.store.run("DELETE FROM overdue RETURNING file, running_time"))
        for path in [p for p in self.sealing_keys if now >= int(p.stem) + 44 * DAY]:  # SEA-42
            overdue = counted[path.name] + elapsed if path.name in counted else 0
            self.store.run("INSERT INTO overdue VALUES (?, ?)", path.name, overdue)
            if overdue >= DAY:  # SEA-43
                del self.sealing_keys[path]
                wipe(path)

    def sign_card(self, kind: int, seq: int, start: int, end: int, public: bytes) -> None:
        raw = bytes([1, kind]) + self.key + self.device_id + seq.to_bytes(8)
        raw += sized(1, self.name.encode())
        raw += b"\1" + self.device_id + start.to_bytes(8) + end.to_bytes(8) + public
        raw += bytes([kind + 1])  # the intro mailbox, and in a contact card the contact mailbox
        for box in range(kind + 1):
            proof = sign(self.mailbox_seeds[box], "mailbox-owner", self.key + bytes([box]))
            raw += bytes([box]) + self.device_id + self.mailboxes[box] + proof
        if kind == CONTACT:  # with no relay and no onion service
            raw += self.store.random("deposit", 32) + self.store.random("read", 32) + b"\0\0"
        raw += sized(2, b"") + sized(2, b"")  # features, ext
        self.cards[kind] = Card(raw + sign(self.seed, "card", raw))  # this validates the name
        self.store.run("REPLACE INTO cards VALUES (?, ?)", kind, self.cards[kind].raw)
