"""Sockets, timers, and which links are kept (link.md 4.5, gossip.md 1 and 2, limits.md)."""

import asyncio
import logging
import os
import select
import signal
from asyncio import StreamReader, StreamWriter
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress

from gossip import Rate, Session
from link import AGE, DUPLICATE_LINK, POLICY, PROTOCOL, RESPONDER, SHUTDOWN, Frame, Link
from node import Node
from objects import INTRO
from primitives import DAY, MINUTE, SECOND, Refused, require

log = logging.getLogger("node")
YEAR_2020 = 1_577_836_800_000


class Connection:
    def __init__(self, link: Link, writer: StreamWriter, now: int) -> None:
        self.link, self.transport = link, writer.transport  # asyncio sets TCP_NODELAY
        self.address = (writer.get_extra_info("peername") or [""])[0]
        self.opened_at = self.heard_at = self.pinged_at = now
        self.session: Session | None = None

    def check_timers(self, now: int) -> None:
        link, session = self.link, self.session
        if not session:
            link.closed |= now - self.opened_at >= 5 * SECOND  # LNK-45
        elif now - self.opened_at >= DAY:  # LNK-50
            link.close(AGE)
        elif now - self.heard_at >= 45 * SECOND or (session.unacked and now >= session.ack_due):
            link.close()  # LNK-49, GSP-45
        elif session.retired_at and (not session.unacked or now - session.retired_at >= 5 * SECOND):
            link.close(DUPLICATE_LINK)  # GSP-63
        elif now - max(self.heard_at, self.pinged_at) >= 15 * SECOND:  # LNK-46
            self.pinged_at = now
            link.send("Ping", nonce=now)

    def flush(self) -> None:
        if (data := self.link.output()) and not self.transport.is_closing():
            self.transport.write(data)
            # Bounds the memory of a peer that does not read. Only contacts are sent envelopes.
            limit = 2**23 if self.session and self.session.kind != INTRO else 2**16
            self.link.closed |= self.transport.get_write_buffer_size() > limit
        if self.link.closed:
            self.transport.abort()  # the kernel still sends what it has taken, such as a Bye


class Network:
    def __init__(self, node: Node) -> None:
        self.node, self.strangers_openings = node, Rate(64)  # LIM-09
        self.connections: list[Connection] = []
        self.stop = asyncio.Event()

    @contextmanager
    def step(self) -> Iterator[None]:
        """Wraps the handling of one input: commits first, and only then transmits (GSP-01)."""
        try:
            yield
            self.node.store.db.commit()
        except Exception:
            log.exception("stopping, so that nothing of an unfinished step takes effect")
            os._exit(1)  # GSP-02
        for connection in self.connections:
            connection.flush()

    def sessions(self, peer: bytes | None = None) -> list[Session]:
        sessions = [c.session for c in self.connections if c.session and not c.link.closed]
        return [session for session in sessions if peer in (None, session.peer)]

    async def run_link(self, role: bytes, reader: StreamReader, writer: StreamWriter) -> None:
        node, me = self.node, self.node.me
        link = Link(role, me.seed, me.device_id, me.instance_id)
        frames, c = link.run(os.urandom(32)), Connection(link, writer, node.monotonic())
        self.connections.append(c)
        self.limit_handshakes()
        while not link.closed:  # GSP-43
            with self.step():
                handled = self.handle_frame(c, frames)
            if handled:
                await asyncio.sleep(0)  # every link gets a turn after each frame (LIM-11)
            else:
                data = b""
                with suppress(OSError):
                    data = await reader.read(65_536)
                link.incoming += data
                link.closed |= not data
        c.flush()
        self.connections.remove(c)
        if (s := c.session) and not self.sessions(s.peer):
            log.info("no link with %s", s.peer.hex()[:8])
            if s.kind == INTRO or (s.hello and s.hello.now < YEAR_2020):  # GSP-22
                node.clock_offsets.pop(s.peer, None)

    def handle_frame(self, c: Connection, frames: Iterator[Frame | None]) -> bool:
        try:
            records, frame = c.link.records, next(frames)
            c.heard_at = self.node.monotonic() if c.link.records > records else c.heard_at
            if frame is not None:
                session = c.session or self.admit(c, frame)
                session.on_frame(frame)
                self.advance(session.peer)
            return frame is not None
        except Refused as error:  # before the link is up, `close` sends nothing
            c.link.close({"policy": POLICY, "seal": None}.get(error.args[0], PROTOCOL))
            return True

    def limit_handshakes(self) -> None:
        """LIM-02: closes the oldest handshake of the address that has the most."""
        inbound = [c for c in self.connections if c.link.role == RESPONDER]
        waiting = [c for c in inbound if not (c.session or c.link.closed)]
        for address, count in Counter(c.address for c in waiting).most_common(1):
            if count > 8 or len(waiting) > 64:
                next(c for c in waiting if c.address == address).link.close()

    def admit(self, c: Connection, auth: Frame) -> Session:
        node, link, peer = self.node, c.link, auth.identity
        kept = [session for session in self.sessions() if not session.retired_at]
        twins = [s for s in kept if (s.peer, s.auth.device_id) == (peer, auth.device_id)]
        others = [session for session in kept if session not in twins]
        crowded = peer not in node.contacts and sum(s.kind == INTRO for s in others) >= 64  # LIM-05
        devices = sum(session.peer == peer for session in others)  # LIM-10
        unwanted = peer == node.me.key or peer in node.blocked or c.transport.is_closing()
        require(not (unwanted or crowded or devices >= 8), "policy", "GSP-03, GSP-04, or a limit")
        (poll := select.poll()).register(c.transport.get_extra_info("socket"), select.POLLIN)
        link.admit(socket_is_readable=bool(poll.poll(0)))
        new = c.session = Session(node, link, auth, self.strangers_openings)
        log.info("linked with %s", peer.hex()[:8])
        for old in twins:  # GSP-05, GSP-42
            young = new.started_at - old.started_at < 5 * SECOND
            tie = young and old.auth.instance_id == auth.instance_id
            (new if tie and new.rank > old.rank else old).retired_at = new.started_at  # GSP-34
        return new

    def advance(self, peer: bytes) -> None:
        """Seals and sends whatever has become due for this person (GSP-60)."""
        node, sessions, now = self.node, self.sessions(peer), self.node.wall()
        if card := node.contacts.get(peer):
            proved = {box for s in sessions for box in s.their_proofs} if sessions else None
            node.outbox.refresh(card, proved, now, now + node.clock_offsets.get(peer, 0))
        for session in sessions:
            session.introduce()
            session.send_envelopes()

    def tick(self) -> None:
        """Does all the work that time or the user has made due. Call it inside a step."""
        now = self.node.monotonic()
        if now - self.node.maintained_at >= MINUTE:
            self.node.maintain()
        for connection in self.connections:
            connection.check_timers(now)
        for peer in {*self.node.contacts, *(session.peer for session in self.sessions())}:
            self.advance(peer)

    async def serve(self, host: str, port: int) -> None:
        for number in (signal.SIGTERM, signal.SIGINT):
            asyncio.get_running_loop().add_signal_handler(number, self.stop.set)
        server = await asyncio.start_server(lambda r, w: self.run_link(RESPONDER, r, w), host, port)
        log.info("listening on port %d", server.sockets[0].getsockname()[1])
        while not self.stop.is_set():
            with self.step():
                self.tick()
            await asyncio.sleep(0.1)
        with self.step():
            for connection in self.connections:
                connection.link.close(SHUTDOWN)
