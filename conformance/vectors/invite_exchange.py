"""The inviter's side of a link at the service of an invite: spec/invites.md, section 3."""

from __future__ import annotations

import suite1
from bodies import read_body
from card import read_card
from envelope import envelope_id, read_envelope
from frames import FrameReader
from identity import invite_bytes, read_invite
from layouts import Input, Output, Refused
from seal import open_envelope

CONTACT_REQUEST = 3
#: The frames between the intro card and the Bye. REQ-14 and INV-06 apply to an accepted holder.
ANSWERS = {"stranger": ["Ack STORED"], "accepted": ["Ack DUPLICATE", "Card contact"]}


def run_exchange(given: Input) -> Output:
    """invite-exchange.json."""
    invite = read_invite(invite_bytes(given.text("invite")))
    key, holder = suite1.KeyPair(given.hex("sealing_seed", 32)), given.hex("holder", 32)
    answer, stream = given.one_of("state", ANSWERS), given.hex("stream")
    given.done()

    name, frame = FrameReader().frames(stream)[0]
    if name != "Msg":  # INV-21
        raise Refused("rule", f"{name} on the link of an invite")
    data = frame.envelope
    if read_envelope(data).mailbox.hex() != invite["intro_mailbox"]:  # INV-05
        raise Refused("policy", "not for the intro mailbox")
    message, _, _ = open_envelope(key, bytes.fromhex(invite["identity"]), data)
    if message.sender != holder or message.body_type != CONTACT_REQUEST:  # INV-05
        raise Refused("policy", "not the holder's contact request")
    request = read_body(message.body_type, message.body)
    card = read_card(bytes.fromhex(request["card"]))
    if card.identity != holder or card.contact is None:  # REQ-13
        raise Refused("decode", "not the sender's contact card")
    return {
        "frames": ["Card intro", *answer, "Bye UNSPECIFIED"],  # INV-19, INV-21
        "ack_id": envelope_id(data).hex(),
        "text": request["text"],
    }
