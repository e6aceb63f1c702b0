//! The ops of the vectors of permissions, limits and examples.

use ed25519_dalek::{Signer, SigningKey};
use tortalk_groups::{Item, Packet, Standing};
use tortalk_keys::card::CardError;
use tortalk_keys::invite::GroupLink;
use tortalk_keys::member_card::MemberCard;
use tortalk_keys::relay::RelayHost;
use tortalk_model::IdentityKey;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::label;
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict};

use super::script::{self, OWNER};
use crate::node::{Node, key};

pub(super) const ABOUT: &str = "The ops `packet` and `link` are those of groups.json, but `zeros` \
    zero bytes follow the `bytes` of a packet. The op `member-card` validates `bytes`, and gives \
    each relay as `host:port`. The op `status` parses the status item in `bytes`, and gives each \
    range as `chain from to` and each card as `identity seq`, with decimal numbers. In the op \
    `invitation`, person 0 receives the packet `bytes` from a contact. It has the class `rule` \
    unless the events that are accepted admit them. `cards` has the people whose cards are kept. \
    Sets of people are sorted lists of identities there.";

pub(super) const GROUP: [u8; 32] = [7; 32];

/// The fields of a member card that vectors vary.
#[derive(Clone)]
pub(super) struct Card {
    pub(super) person: u8,
    pub(super) name: String,
    pub(super) window: u64,
    pub(super) host: &'static str,
    pub(super) ports: Vec<u16>,
    pub(super) ext: Vec<u8>,
}

/// A parsed status.
pub(super) struct Listed {
    pub(super) kind: u8,
    pub(super) control: Vec<[u8; 16]>,
    pub(super) content: Vec<([u8; 8], u32, u32)>,
    pub(super) cards: Vec<([u8; 8], u64)>,
}

impl Card {
    pub(super) fn of(person: u8) -> Self {
        let (name, host) = (format!("Person {person}"), "relay.example");
        Self { person, name, window: 3_600_000, host, ports: Vec::new(), ext: Vec::new() }
    }

    /// Encodes the card by hand, because `MemberCard::sign` cannot write an invalid one.
    pub(super) fn bytes(&self) -> Vec<u8> {
        let relays = Vec::from_iter(self.ports.iter().flat_map(|port| relay(self.host, *port)));
        let signed = Writer::new()
            .u8(1)
            .raw(key(self.person).as_bytes())
            .u64(9)
            .raw(key(self.mailbox()).as_bytes())
            .bytes8(self.name.as_bytes())
            .raw(&[1; 8])
            .u64(1_800_000_000_000)
            .u64(1_800_000_000_000 + self.window)
            .raw(&[2; 1216])
            .raw(&[3; 32])
            .u8(self.ports.len() as u8)
            .raw(&relays)
            .raw(&[6; 32])
            .bytes16(&self.ext);
        let sign = |seed, label: &[u8]| {
            SigningKey::from_bytes(&[seed; 32])
                .sign(&[label, signed.as_slice()].concat())
                .to_bytes()
        };
        let ownership = sign(self.mailbox(), label::SIGN_MEMBER_MAILBOX);
        [signed.as_slice(), &ownership, &sign(self.person, label::SIGN_MEMBER_CARD)].concat()
    }

    pub(super) fn vector(&self, id: &str, expect: Verdict) -> Vector {
        let vector = Vector::refused(id, &["GRP-01"], &id.replace('-', " "), expect)
            .text("op", "member-card")
            .hex("bytes", self.bytes());
        if expect != Verdict::Ok {
            return vector;
        }
        let relays = self.ports.iter().map(|port| format!("{}:{port}", self.host));
        vector
            .gives_hex("identity", key(self.person).as_bytes())
            .gives_hex("mailbox", key(self.mailbox()).as_bytes())
            .gives("name", self.name.as_str())
            .gives("relays", Vec::from_iter(relays))
            .gives_hex("recovery_hash", [6; 32])
    }

    /// Returns the byte of which the mailbox's seed consists.
    const fn mailbox(&self) -> u8 {
        self.person + 100
    }
}

/// Encodes a relay with a host name.
pub(super) fn relay(host: &str, port: u16) -> Vec<u8> {
    Writer::new().u8(1).bytes8(host.as_bytes()).u16(port).raw(key(99).as_bytes()).into_vec()
}

/// Returns the fields of a status, which are visible only in its encoding.
pub(super) fn read_status(item: Item) -> Listed {
    let packet = Packet::new(IdentityKey::from_bytes(GROUP), vec![item]).to_bytes();
    let reader = &mut Reader::new(&packet[35..]);
    Listed {
        kind: reader.u8("kind").unwrap(),
        control: (0..reader.u16("count").unwrap()).map(|_| reader.array("hash").unwrap()).collect(),
        content: (0..reader.u16("count").unwrap())
            .map(|_| {
                let chain = reader.array("chain").unwrap();
                (chain, reader.u32("from").unwrap(), reader.u32("to").unwrap())
            })
            .collect(),
        cards: (0..reader.u16("count").unwrap())
            .map(|_| (reader.array("identity").unwrap(), reader.u64("seq").unwrap()))
            .collect(),
    }
}

/// Returns people as a sorted list of identities.
pub(super) fn identities(people: impl IntoIterator<Item = IdentityKey>) -> Vec<String> {
    let mut list = Vec::from_iter(people.into_iter().map(|one| hex::encode(one.as_bytes())));
    list.sort();
    list
}

pub(super) fn run(vector: &Vector) -> Outcome {
    let result = match vector.str("op") {
        "history" => script::run(&vector.bytes("script")),
        "packet" => {
            packet(&[vector.bytes("bytes"), vec![0; vector.u64("zeros") as usize]].concat())
        }
        "member-card" => member_card(&vector.bytes("bytes")),
        "link" => link(&vector.bytes("bytes")),
        "status" => status(&vector.bytes("bytes")),
        "invitation" => invitation(&vector.bytes("bytes")),
        op => panic!("unknown op {op}"),
    };
    result.unwrap_or_else(Outcome::from)
}

fn packet(bytes: &[u8]) -> Result<Outcome, Verdict> {
    let packet = Packet::parse(bytes).map_err(|_| Verdict::Decode)?;
    Ok(Outcome::ok().hex("group", packet.group.as_bytes()).value("items", packet.items.len()))
}

fn member_card(bytes: &[u8]) -> Result<Outcome, Verdict> {
    let card = MemberCard::parse(bytes).map_err(|error| match error {
        CardError::Ownership(_) | CardError::Signature(_) => Verdict::Signature,
        CardError::Layout(_) | CardError::UnknownLayout(_) => Verdict::Decode,
        _ => Verdict::Rule,
    })?;
    let relays = card.details.relays.iter().map(|relay| match relay.host() {
        RelayHost::Name(host) => format!("{host}:{}", relay.port()),
        RelayHost::Onion(_) => panic!("no vector has an onion service"),
    });
    Ok(Outcome::ok()
        .hex("identity", card.identity.as_bytes())
        .hex("mailbox", card.mailbox.as_bytes())
        .value("relays", Vec::from_iter(relays))
        .hex("recovery_hash", card.details.recovery.map_or([0; 32], |hash| *hash.as_bytes()))
        .value("name", card.details.name))
}

fn link(bytes: &[u8]) -> Result<Outcome, Verdict> {
    let link = GroupLink::parse(bytes).map_err(|_| Verdict::Decode)?;
    Ok(Outcome::ok()
        .hex("group", link.group.as_bytes())
        .hex("token", link.token)
        .value("expires_at", link.expires_at.0)
        .value("name", link.name))
}

fn status(bytes: &[u8]) -> Result<Outcome, Verdict> {
    let packet = Writer::new().raw(&GROUP).u8(83).bytes16(bytes);
    let mut packet = Packet::parse(packet.as_slice()).map_err(|_| Verdict::Decode)?;
    let Listed { kind, control, content, cards } = read_status(packet.items.remove(0));
    let content = content.iter().map(|(of, from, to)| format!("{} {from} {to}", hex::encode(of)));
    let cards = cards.iter().map(|(of, seq)| format!("{} {seq}", hex::encode(of)));
    Ok(Outcome::ok()
        .value("kind", kind)
        .value("control", Vec::from_iter(control.iter().map(hex::encode)))
        .value("content", Vec::from_iter(content))
        .value("cards", Vec::from_iter(cards)))
}

fn invitation(bytes: &[u8]) -> Result<Outcome, Verdict> {
    let id = Packet::parse(bytes).map_err(|_| Verdict::Decode)?.group;
    let mut node = Node::new();
    node.receive_bytes(OWNER, bytes);
    let group = node.groups.get(&id).filter(|group| group.standing() == Standing::Invited);
    let group = group.ok_or(Verdict::Rule)?;
    // The node has older cards of two people from its own group.
    let cards = node.groups.cards().values().filter(|card| card.seq > 1);
    let state = group.state();
    Ok(Outcome::ok()
        .hex("group", id.as_bytes())
        .value("name", state.name.as_str())
        .hex("inviter", group.inviter().unwrap().as_bytes())
        .hex("owner", state.owner.unwrap().as_bytes())
        .value("admins", identities(state.admins.clone()))
        .value("admitted", identities(state.admitted.clone()))
        .value("members", identities(state.members.clone()))
        .value("cards", identities(cards.map(|card| card.identity))))
}
