"""Checks chat.py against the reference program: TORTALK=path interop.py [ROUNDS]

Every scenario starts from fresh profiles and uses both programs as a person would.
"""

import asyncio
import json
import os
import sys
import tempfile
import time
from asyncio import StreamReader, StreamWriter
from asyncio.subprocess import PIPE, Process
from collections.abc import Awaitable, Callable
from functools import partial
from pathlib import Path
from typing import Any

DEADLINE = 60  # seconds for each condition
DELAY = 0.15  # seconds that the proxy adds in each direction


async def until(what: str, condition: Callable[[], Awaitable[object]]) -> None:
    try:
        async with asyncio.timeout(DEADLINE):
            while not await condition():
                await asyncio.sleep(0.05)
    except TimeoutError:
        raise TimeoutError(f"waited in vain until {what}") from None


class Program:
    process: Process | None = None
    port = 0

    async def stop(self) -> None:
        if process := self.process:
            self.process = None
            if process.returncode is None:
                process.terminate()
            try:
                await asyncio.wait_for(process.wait(), DEADLINE)
            finally:
                if process.returncode is None:
                    process.kill()


class Reference(Program):
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.command = [os.environ["TORTALK"], "--profile", str(folder), "--json"]

    async def run(self, *arguments: str, allowed: int = 0) -> list[Any]:
        process = await asyncio.create_subprocess_exec(*self.command, *arguments, stdout=PIPE)
        output, _ = await asyncio.wait_for(process.communicate(), DEADLINE)
        if process.returncode not in (0, allowed):
            raise RuntimeError(f"tortalk {arguments[0]} exited with {process.returncode}")
        return [json.loads(line) for line in output.splitlines()]

    async def create(self) -> None:
        await self.run("init", "--name", "Reference")
        (self.folder / "settings.toml").write_text("[network]\nbeacons = false\nmdns = false\n")
        self.id = (await self.run("status"))[0]["identity"]

    async def start(self) -> None:
        self.process = await asyncio.create_subprocess_exec(
            *self.command, "run", "--until-eof", stdin=PIPE, stdout=PIPE, limit=2**24
        )
        assert self.process.stdout
        self.port = json.loads(await asyncio.wait_for(self.process.stdout.readline(), DEADLINE))[
            "port"
        ]
        self.drain = asyncio.create_task(self.process.stdout.read())  # its further events

    async def send(self, text: str) -> None:
        await self.run("send", "Example", "--wait", "0", text, allowed=6)  # 6: not yet delivered

    async def shows(self, state: str, text: str) -> bool:
        history = await self.run("history", "Example")
        return [m.get("state", "received") for m in history if m.get("text") == text] == [state]


class Example(Program):
    def __init__(self, folder: Path, contact: str) -> None:
        self.folder, self.contact = folder, contact

    async def start(self) -> None:
        command = sys.executable, Path(__file__).with_name("chat.py"), self.folder, "Example"
        self.process = await asyncio.create_subprocess_exec(
            *command, "127.0.0.1:0", stdin=PIPE, stdout=PIPE, limit=2**24
        )
        self.port = int((await self.read_until("listening on port"))[-1].split()[-1])

    async def read_until(self, start: str) -> list[str]:
        assert self.process and self.process.stdout
        lines: list[str] = []
        while not lines or not lines[-1].startswith(start):
            line = (await asyncio.wait_for(self.process.stdout.readline(), DEADLINE)).decode()
            if not line or line.startswith("error"):
                raise RuntimeError(f"chat.py: {line or 'has ended'}")
            lines.append(line.rstrip("\n"))
        return lines

    async def type(self, line: str) -> list[str]:
        """Returns what is printed. The help text, asked for next, marks the end of that."""
        assert self.process and self.process.stdin
        self.process.stdin.write(f"{line}\nhelp\n".encode())
        return await self.read_until("ID is")

    async def send(self, text: str) -> None:
        await self.type(f"send {self.contact} {text}")

    async def shows(self, state: str, text: str) -> bool:
        return (await self.type(f"show {self.contact}")).count(f"[{state}] {text!r}") == 1


async def exchange_cards(ours: Example, theirs: Reference) -> None:
    our_card, their_card = ours.folder.with_suffix(".card"), theirs.folder.with_suffix(".card")
    await ours.type(f"card {our_card}")
    await theirs.run("contacts", "export-card", str(their_card))
    await ours.type(f"add {their_card}")
    await theirs.run("contacts", "import", str(our_card))


async def dial(caller: Example | Reference, port: int) -> None:
    if isinstance(caller, Example):
        await caller.type(f"dial 127.0.0.1:{port}")
    else:
        await caller.run("peers", "add", f"127.0.0.1:{port}")


async def arrives(sender: Example | Reference, recipient: Example | Reference, text: str) -> None:
    await until(f"{text[:30]!r} is shown once", partial(recipient.shows, "received", text))
    await until(f"{text[:30]!r} is delivered", partial(sender.shows, "delivered", text))


async def converse(ours: Example, theirs: Reference, text: str = "grüß dich 👋") -> None:
    await ours.send(f"ours: {text}")
    await theirs.send(f"theirs: {text}")
    await arrives(ours, theirs, f"ours: {text}")
    await arrives(theirs, ours, f"theirs: {text}")


async def example_dials(ours: Example, theirs: Reference) -> None:
    await exchange_cards(ours, theirs)
    await dial(ours, theirs.port)
    await converse(ours, theirs)


async def reference_dials(ours: Example, theirs: Reference) -> None:
    await exchange_cards(ours, theirs)
    await dial(theirs, ours.port)
    await converse(ours, theirs)


async def both_dial_and_write_long_texts(ours: Example, theirs: Reference) -> None:
    await exchange_cards(ours, theirs)
    await asyncio.gather(dial(ours, theirs.port), dial(theirs, ours.port))
    await converse(ours, theirs, "x" * 60_000)


async def link_before_cards(ours: Example, theirs: Reference) -> None:
    async def linked() -> object:
        return (await theirs.run("status"))[0]["strangers_linked"]

    await dial(ours, theirs.port)
    await until("the strangers are linked", linked)
    await exchange_cards(ours, theirs)
    await converse(ours, theirs)


async def each_is_offline(ours: Example, theirs: Reference) -> None:
    await exchange_cards(ours, theirs)
    pairs: list[tuple[Example | Reference, Example | Reference]] = [(ours, theirs), (theirs, ours)]
    for sender, recipient in pairs:
        text = f"while {type(recipient).__name__} was offline"
        await recipient.stop()
        await sender.send(text)
        await sender.stop()  # the text has to survive its sender's restart too
        await sender.start()
        await until("the text is queued", partial(sender.shows, "queued", text))
        await recipient.start()
        await dial(ours, theirs.port)
        await arrives(sender, recipient, text)


async def forward_late(reader: StreamReader, writer: StreamWriter) -> None:
    """Delays each piece without holding up the next one, as a long cable does."""
    loop = asyncio.get_running_loop()
    try:
        while data := await reader.read(65_536):
            loop.call_later(DELAY, writer.write, data)
    except (OSError, asyncio.CancelledError):
        pass
    loop.call_later(DELAY, writer.close)


async def through_proxy(ours: Example, theirs: Reference, we_dial: bool) -> None:
    async def connect(reader: StreamReader, writer: StreamWriter) -> None:
        port = theirs.port if we_dial else ours.port
        far_reader, far_writer = await asyncio.open_connection("127.0.0.1", port)
        await asyncio.gather(forward_late(reader, far_writer), forward_late(far_reader, writer))

    proxy = await asyncio.start_server(connect, "127.0.0.1", 0)
    try:
        await exchange_cards(ours, theirs)
        await dial(ours if we_dial else theirs, proxy.sockets[0].getsockname()[1])
        await converse(ours, theirs)
    finally:
        proxy.close()


async def example_dials_with_delay(ours: Example, theirs: Reference) -> None:
    await through_proxy(ours, theirs, we_dial=True)


async def reference_dials_with_delay(ours: Example, theirs: Reference) -> None:
    await through_proxy(ours, theirs, we_dial=False)


async def main(rounds: int) -> None:
    scenarios = [example_dials, reference_dials] * rounds
    scenarios += [both_dial_and_write_long_texts, link_before_cards, each_is_offline]
    scenarios += [example_dials_with_delay, reference_dials_with_delay]
    for scenario in scenarios:
        with tempfile.TemporaryDirectory() as folder:
            started, theirs = time.monotonic(), Reference(Path(folder, "reference"))
            await theirs.create()
            ours = Example(Path(folder, "example"), theirs.id)
            try:
                await theirs.start()
                await ours.start()
                await scenario(ours, theirs)
            finally:
                await asyncio.gather(ours.stop(), theirs.stop())
        print(f"ok {scenario.__name__} ({time.monotonic() - started:.1f} s)", flush=True)
    print(f"{len(scenarios)} scenarios passed")


if __name__ == "__main__":
    asyncio.run(main(int(sys.argv[1]) if sys.argv[1:] else 1))
