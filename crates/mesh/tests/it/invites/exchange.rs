//! Test vectors for the exchange at the service of an invite (spec/vectors/invite-exchange.json).

use tortalk_keys::card::Card;
use tortalk_keys::invite::Invite;
use tortalk_keys::link_auth::Role;
use tortalk_mesh::{Command, LinkAction, Read as _};
use tortalk_seal::{Body, SealingSecret};
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};
use tortalk_wire::{AckResult, EnvelopeBytes, Frame, FrameDecoder, Msg, RefusalReason, StampBytes};

use super::{link, open, request, run};
use crate::puppet::{Harness, Puppet, frames, msg};

const ABOUT: &str = "The owner of `invite`, whose only sealing key has the seed `sealing_seed`, \
    has a link with the identity `holder` at the invite's service. `stream` has the holder's \
    frames after its `Auth`, as in frame.json. In the `state` `accepted`, the inviter's user has \
    accepted this request before. `frames` are the inviter's frames after its `Auth`, `ack_id` is \
    the id in its `Ack`, and `text` is that of the request. The verdict is `policy` for \
    `REFUSED(NOT_FOR_ME)`, `seal` for `REFUSED(UNKNOWN_KEY)`, `decode` for `REFUSED(MALFORMED)`, \
    and `rule` for a `Bye` without an `Ack`.";

const HOLDER: u64 = 100;

// req: INV-05, INV-19, INV-21
#[test]
fn invite_exchange() {
    check("invite-exchange.json", ABOUT, vectors(), answer);
}

/// Returns a node with an open invite, and the invite's text.
fn inviter() -> (Harness, String) {
    let mut node = Harness::new();
    let open = open(&mut node);
    let (keys, service) = (&node.person.keyring, node.person.mesh.invite_service(&open));
    let invite = Invite::Full {
        identity: keys.identity.public(),
        intro_mailbox: keys.intro_mailbox.public(),
        read_key: keys.intro_read_key,
        relays: Vec::new(),
    };
    let text = invite.with_service(service.expect("it has keys for Tor")).to_text();
    (node, text)
}

fn vectors() -> Vec<Vector> {
    use Verdict::{Decode, Policy, Rule, Seal};
    let ((node, invite), mut holder) = (inviter(), Puppet::new(HOLDER));
    let (to, identity) = (&node.person, holder.identity.public());
    let with_input = |vector: Vector, state, frame: &Frame| {
        vector
            .text("invite", &invite)
            .hex("sealing_seed", to.keyring.sealing[0].secret.seed())
            .hex("holder", identity.as_bytes())
            .text("state", state)
            .hex("stream", frame.encode())
    };
    let asking = request(&node, &mut holder);
    let ok = |id, req, comment, state, answer: &[&str]| {
        with_input(Vector::ok(id, req, comment), state, &msg(&asking))
            .gives("frames", [&["Card intro"], answer, &["Bye UNSPECIFIED"]].concat())
            .gives_hex("ack_id", asking.id().as_bytes())
            .gives("text", "hello")
    };
    let no = |id, req, comment, verdict, frame: Frame| {
        with_input(Vector::refused(id, &[req], comment, verdict), "stranger", &frame)
    };
    let (valid, text) = (holder.request(to, "hello", node.now.wall.0), holder.text(to, "hello"));
    let card = holder.card(1, false).into_bytes();
    let wrong = holder.message(to.identity(), Body::ContactRequest { card, text: String::new() });
    let mut stranger = Harness::new();
    stranger.person.rotated(|keys, _| keys.sealing[0].secret = SealingSecret::from_seed([9; 32]));
    let other_key = holder.seal_for_intro(&stranger.person, &valid);
    let others = request(&node, &mut Puppet::new(HOLDER + 1));
    let envelope = EnvelopeBytes::try_from(&[0xff; 200][..]).expect("within the limit");
    let junk = Frame::Msg(Msg { ttl: 0, stamp: StampBytes::default(), envelope });
    let again = ["Ack DUPLICATE", "Card contact"];
    vec![
        ok("request", &["INV-19", "INV-21"], "a first request", "stranger", &["Ack STORED"]),
        ok("accepted", &["INV-06"], "the same after its acceptance", "accepted", &again),
        no("no-envelope", "INV-05", "200 bytes of 0xff", Decode, junk),
        no("mailbox", "INV-05", "for the contact mailbox", Policy, msg(&holder.seal(to, &valid))),
        no("key", "INV-05", "sealed to another key", Seal, msg(&other_key)),
        no("sender", "INV-05", "another person's request", Policy, msg(&others)),
        no("text", "INV-05", "a text", Policy, msg(&holder.seal_for_intro(to, &text))),
        no("card", "REQ-13", "with an intro card", Decode, msg(&holder.seal_for_intro(to, &wrong))),
        no("pull", "INV-21", "a Pull", Rule, Frame::Pull),
    ]
}

fn answer(vector: &Vector) -> Outcome {
    let ((mut node, invite), holder) = (inviter(), Puppet::new(HOLDER));
    assert_eq!(invite, vector.str("invite"));
    let frame = FrameDecoder::new().next(&mut &vector.bytes("stream")[..]).expect("valid");
    let frame = frame.expect("a whole frame");
    let exchange = |node: &mut Harness| {
        let (id, mut actions) = link(node, &holder, Role::Responder);
        actions.extend(node.frame(id, frame.clone()));
        actions
    };
    let mut actions = exchange(&mut node);
    let pending = node.person.store.requests().expect("readable");
    if vector.str("state") == "accepted" {
        let accept =
            Command::AcceptRequest { identity: holder.identity.public(), name: String::new() };
        run(&mut node, accept).expect("it is pending");
        actions = exchange(&mut node);
    }
    let ack = frames(&actions).find_map(|frame| match frame {
        Frame::Ack(ack) => Some(*ack),
        _ => None,
    });
    let Some(ack) = ack else { return Verdict::Rule.into() };
    match ack.result {
        AckResult::Refused(RefusalReason::NotForMe) => Verdict::Policy.into(),
        AckResult::Refused(RefusalReason::UnknownKey) => Verdict::Seal.into(),
        AckResult::Refused(RefusalReason::Malformed) => Verdict::Decode.into(),
        _ => Outcome::ok()
            .value("frames", Vec::from_iter(actions.iter().filter_map(describe)))
            .hex("ack_id", ack.id.as_bytes())
            .value("text", pending[0].text.as_str()),
    }
}

fn describe(action: &LinkAction) -> Option<String> {
    let upper = |value: &dyn core::fmt::Debug| format!("{value:?}").to_uppercase();
    Some(match action {
        LinkAction::Send(_, Frame::Card(frame)) => {
            let is_intro = Card::parse(&frame.card).expect("it is valid").contact().is_none();
            format!("Card {}", if is_intro { "intro" } else { "contact" })
        }
        LinkAction::Send(_, Frame::Ack(ack)) => format!("Ack {}", upper(&ack.result)),
        LinkAction::Send(_, other) => format!("{other:?}"),
        LinkAction::Close(_, reason) => format!("Bye {}", upper(reason)),
        _ => return None,
    })
}
