"""The node for a person: chat.py FOLDER NAME HOST:PORT. Then type one command per line:

card FILE | add FILE | contacts | dial HOST:PORT | send ID TEXT | show ID
ID is the start of a contact's identity, as `contacts` lists it."""

import asyncio
import base64
import logging
import os
import sys
from pathlib import Path

from link import INITIATOR
from network import Network
from node import Node
from objects import CONTACT, TEXT, read_card_file
from primitives import Refused, safety_number


def address(text: str) -> tuple[str, int]:
    host, _, port = text.rpartition(":")
    return host.strip("[]"), int(port)


def perform(node: Node, command: str, argument: str) -> list[str]:
    """Returns the lines to print. People are chosen by identity, because names prove nothing."""
    prefix, _, text = argument.partition(" ")
    match command, [key for key in node.contacts if prefix and key.hex().startswith(prefix)]:
        case "card", _:
            Path(argument).write_bytes(base64.encodebytes(node.me.cards[CONTACT].raw))
            return [f"wrote {argument}"]
        case "add", _:
            node.add_contact(card := read_card_file(Path(argument)))
            return [f"added {card.identity.hex()[:8]} {card.name}"]
        case "contacts", _:
            numbers = [(c, safety_number(node.me.key, key)) for key, c in node.contacts.items()]
            return [f"{c.identity.hex()[:8]} {c.name}, safety number {n}" for c, n in numbers]
        case "send", [person]:
            node.write_text(person, text)
            return ["saved"]
        case "show", [person]:  # repr() keeps control characters away from the terminal
            return [
                f"[{'received' if m.sender == person else node.outbox.states(m.id)[0]}] "
                + (repr(m.body.decode()) if m.body_type == TEXT else "(from a newer version)")
                for m in node.store.conversation(person)
            ]
    return [__doc__]


async def dial(network: Network, target: str) -> None:
    try:
        await network.run_link(INITIATOR, *await asyncio.open_connection(*address(target)))
    except (OSError, ValueError, OverflowError) as error:
        print(f"error: {error}", flush=True)


async def console(network: Network) -> None:
    lines, loop, links = asyncio.StreamReader(limit=2**20), asyncio.get_running_loop(), []
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    os.set_blocking(0, True)  # a terminal shares this flag with standard output
    async for line in lines:
        command, _, argument = line.decode(errors="replace").strip().partition(" ")
        if command == "dial":
            links.append(asyncio.create_task(dial(network, argument)))
            continue
        with network.step():
            try:
                output = perform(network.node, command, argument)
            except (Refused, OSError, ValueError) as error:
                output = [f"error: {error}"]
        print(*output, sep="\n", flush=True)


async def main(folder: str, name: str, listen: str) -> None:
    logging.basicConfig(level=logging.INFO, format="%(message)s", stream=sys.stdout)
    network = Network(Node(Path(folder), name))
    typing = asyncio.create_task(console(network))
    typing.add_done_callback(lambda _: network.stop.set())
    await network.serve(*address(listen))


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:])) if len(sys.argv) == 4 else sys.exit(__doc__)
