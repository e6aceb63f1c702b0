"""The node as a target of the suite (annex-targets.md): target.py PORT DIR CARDS [CONTROL]"""

import asyncio
import json
import sys
from pathlib import Path
from typing import Any

from network import Network
from node import Node
from objects import CONTACT, TEXT, read_card_file
from primitives import Refused


def perform(node: Node, request: dict[str, Any]) -> dict[str, Any]:
    """The six requests of section 5.1."""
    person, message_id = (bytes.fromhex(request.get(k, "")) for k in ("identity", "message_id"))
    states = node.outbox.states(message_id)
    match request["do"]:
        case "clock.advance":
            node.ahead += int(request["ms"])
            return {"ok": {}}
        case "card.export":
            return {"ok": {"card": node.me.cards[CONTACT].raw.hex()}}
        case "send" if person in node.contacts:
            try:
                return {"ok": {"message_id": node.write_text(person, request["text"]).id.hex()}}
            except Refused as error:
                return {"error": "refused", "why": str(error)}
        case "state" if states:
            return {"ok": {"state": states[0], "handed": int("handed" in states)}}
        case "cancel" if states:
            node.outbox.record(message_id, "cancelled")
            return {"ok": {}}
        case "inbox" if person in node.contacts:
            theirs = [m for m in node.store.conversation(person) if m.sender == person]
            texts = {m.id.hex(): m.body.decode() if m.body_type == TEXT else None for m in theirs}
            return {"ok": {"messages": [{"message_id": k, "text": v} for k, v in texts.items()]}}
        case "send" | "state" | "cancel" | "inbox":
            return {"error": "unknown"}
    return {"error": "unsupported"}


async def main(port: str, folder: str, cards: str, control: str | None = None) -> None:
    network = Network(node := Node(Path(folder), "Core example"))
    node.blocked = set(map(bytes.fromhex, Path(cards, "blocked.txt").read_text().split()))
    for card in map(read_card_file, Path(cards).glob("*.card")):
        if card.identity not in node.blocked:
            node.add_contact(card)

    async def serve_control(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        async for line in reader:
            request = json.loads(line)
            with network.step():
                answer = perform(node, request)
                network.tick()
            writer.write(json.dumps({"id": request["id"], **answer}).encode() + b"\n")
        writer.close()

    if control:
        await asyncio.start_unix_server(serve_control, control, limit=2**20)
    await network.serve("127.0.0.1", int(port))


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
