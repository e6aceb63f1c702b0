//! Member cards, packets, events, links and requests.

use tortalk_groups::{Event, Packet};
use tortalk_keys::MailboxSecret;
use tortalk_keys::card::{CardError, SealingKeyEntry};
use tortalk_keys::invite::{GroupLink, Invite, InviteError};
use tortalk_keys::join_request::JoinRequest;
use tortalk_keys::member_card::{MemberCard, MemberDetails};
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_model::bytes::Writer;
use tortalk_model::hash::{label, labelled};
use tortalk_model::{DeviceId, UnixMillis};
use tortalk_model::{IdentityKey, Nonce, RelayKey};
use tortalk_testkit::vectors::Verdict::{Decode, Ok as Valid, Rule, Signature};
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

use super::person;

const ABOUT: &str = "The formats of groups (groups.md). Validate `bytes` as the member card, \
    packet, event, link or request that `op` names. `items` counts the items with known codes, of \
    which only a status, a message_id, a lapsed message and a daily key's length are validated. \
    `service` is the onion key of a link that names one. Every error in an event, link or request \
    but a signature has the class `decode`. A request is for the group of 32 bytes 0x07, and \
    `proves` says whether it proves the token of 12 bytes 0x05. The op `relays` gives the ports of \
    those relays of a member card that somebody may use who shares only that group.";
const GROUP: [u8; 32] = [7; 32];

/// An id, the verdict and the bytes.
type Case = (&'static str, Verdict, Vec<u8>);

fn changed(bytes: &[u8], at: usize, mask: u8) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    bytes[at] ^= mask;
    bytes
}

fn cards() -> Vec<Case> {
    let key = SealingKeyEntry {
        device_id: DeviceId::from_bytes([1; 8]),
        not_before: UnixMillis(0),
        not_after: UnixMillis(1),
        public: Box::new([2; 1216]),
    };
    let sign = |takes_requests| {
        let mut details = MemberDetails::new("Ada".to_owned(), key.clone(), [3; 32]);
        details.takes_requests = takes_requests;
        MemberCard::sign(&details, 9, &person(0), &MailboxSecret::from_seed([4; 32])).unwrap()
    };
    let card = sign(None);
    let (card, len) = (card.as_bytes(), card.as_bytes().len());
    vec![
        ("valid", Valid, card.to_vec()),
        ("takes-requests", Valid, sign(Some(true)).as_bytes().to_vec()),
        ("takes-no-requests", Valid, sign(Some(false)).as_bytes().to_vec()),
        ("layout-2", Decode, changed(card, 0, 3)),
        ("truncated", Decode, card[..len - 1].to_vec()),
        ("trailing-byte", Decode, [card, &[0]].concat()),
        ("control-character", Rule, changed(card, 74, 0x40)),
        ("empty-window", Rule, changed(card, 100, 1)),
        ("long-window", Rule, changed(card, 96, 1)),
        ("wrong-ownership", Signature, changed(card, len - 96, 1)),
        ("wrong-signature", Signature, changed(card, len - 32, 1)),
    ]
}

/// Cards with the relays at the ports 1 to 3, and the ports that each reserves for a group.
fn reservations() -> Vec<Case> {
    let sign = |reserved: &[([u8; 32], &[u16])]| {
        let mut details = MemberCard::parse(&cards()[0].2).unwrap().details;
        let key = RelayKey::from_bytes(*person(2).public().as_bytes());
        let relay = |port| RelayAddress::new(RelayHost::Name("relay.example".into()), port, key);
        details.relays = (1..=3).map(|port| relay(port).unwrap()).collect();
        for (group, ports) in reserved {
            let serves = |relay: &RelayAddress| ports.contains(&relay.authority().port());
            details.reserve(&IdentityKey::from_bytes(*group), serves);
        }
        let card = MemberCard::sign(&details, 9, &person(0), &MailboxSecret::from_seed([4; 32]));
        card.unwrap().as_bytes().to_vec()
    };
    vec![
        ("unreserved", Valid, sign(&[])),
        ("for-this-group", Valid, sign(&[(GROUP, &[1])])),
        ("for-another-group", Valid, sign(&[([8; 32], &[1, 3])])),
        ("for-both-groups", Valid, sign(&[(GROUP, &[2]), ([8; 32], &[1, 2])])),
    ]
}

fn packets() -> Vec<Case> {
    let packet = |code, item: &[u8]| Writer::new().raw(&GROUP).u8(code).bytes16(item).into_vec();
    let status = |kind, from| {
        Writer::new()
            .u8(kind)
            .u16(1)
            .raw(&[1; 16])
            .u16(1)
            .raw(&[2; 8])
            .u32(from)
            .u32(5)
            .u16(1)
            .raw(&[3; 8])
            .u64(9)
            .into_vec()
    };
    vec![
        ("file-wanted", Valid, packet(86, &GROUP)),
        ("short-file-wanted", Decode, packet(86, &GROUP[1..])),
        ("long-file-here", Decode, packet(87, &[7; 33])),
        ("avatar-wanted", Valid, packet(88, &[7; 32])),
        ("short-avatar-wanted", Decode, packet(88, &[7; 31])),
        ("avatar", Valid, packet(89, &[7; 9])),
        ("lapsed", Valid, packet(90, &[7; 12])),
        ("short-lapsed", Decode, packet(90, &[7; 11])),
        ("long-lapsed", Decode, packet(90, &[7; 13])),
        ("empty", Valid, GROUP.to_vec()),
        ("short-id", Decode, GROUP[1..].to_vec()),
        ("unparsed-event", Valid, packet(80, b"any")),
        ("unknown-item", Valid, packet(200, b"any")),
        ("truncated-item", Decode, packet(80, b"any")[..37].to_vec()),
        ("receipt", Valid, packet(83, &status(1, 1))),
        ("ask", Valid, packet(83, &status(3, 5))),
        ("status-of-kind-4", Decode, packet(83, &status(4, 1))),
        ("reversed-range", Decode, packet(83, &status(2, 6))),
        ("trailing-byte-in-status", Decode, packet(83, &[status(2, 1), vec![0]].concat())),
    ]
}

fn daily_keys() -> Vec<Case> {
    let packet = |flags: u8, key: &[u8]| {
        let item = Writer::new().u64(1_800_000_000_000).raw(&[1; 8]).u8(flags).raw(key);
        Writer::new().raw(&GROUP).u8(91).bytes16(item.as_slice()).into_vec()
    };
    vec![
        ("daily-key", Valid, packet(0, &[2; 1216])),
        ("daily-key-id", Valid, packet(1, &[2; 8])),
        ("daily-key-with-unknown-flags", Valid, packet(0xfe, &[2; 8])),
        ("daily-key-without-key", Decode, packet(0, &[])),
        ("short-daily-key-id", Decode, packet(0, &[2; 7])),
        ("long-daily-key-id", Decode, packet(0, &[2; 9])),
        ("short-daily-key", Decode, packet(0, &[2; 1215])),
        ("long-daily-key", Decode, packet(0, &[2; 1217])),
    ]
}

fn event(group: [u8; 32], heads: u8, counter: u64, body_type: u16, body: &[u8]) -> Vec<u8> {
    let header =
        Writer::new().raw(&[1, 1]).raw(&group).raw(person(0).public().as_bytes()).raw(&[0; 40]);
    let signed =
        header.u64(counter).u16(body_type).u8(heads).raw(&GROUP.repeat(heads.into())).raw(body);
    let signature = tortalk_keys::message::sign(&person(0), signed.as_slice());
    signed.raw(signature.as_bytes()).into_vec()
}

fn events() -> Vec<Case> {
    let control = |body: &[u8]| event(GROUP, 1, 0, 18, body);
    let content = |counter, body_type, body: &[u8]| {
        event(GROUP, 1, counter, body_type, &[&[0; 32], body].concat())
    };
    vec![
        ("create", Valid, event([0; 32], 0, 0, 18, b"\x40Hikers")),
        ("create-without-name", Decode, event([0; 32], 0, 0, 18, &[64])),
        ("create-with-head", Decode, event([0; 32], 1, 0, 18, b"\x40Hikers")),
        ("create-with-audience", Decode, event(GROUP, 0, 0, 18, b"\x40Hikers")),
        ("admit", Valid, control(&[65; 33])),
        ("short-identity", Decode, control(&[66; 32])),
        ("rename", Valid, control(b"\x46\x01Hikers")),
        ("line-break-in-name", Decode, control(b"\x46\x01a\nb")),
        ("timer-30", Valid, control(&[70, 2, 0, 0, 0, 30])),
        ("timer-29", Decode, control(&[70, 2, 0, 0, 0, 29])),
        ("announcements", Valid, control(&[70, 3, 1])),
        ("announcements-2", Decode, control(&[70, 3, 2])),
        ("avatar", Valid, control(&[&[70, 4][..], &[7; 32]].concat())),
        ("no-avatar", Valid, control(&[70, 4])),
        ("short-avatar", Decode, control(&[70, 4, 7])),
        ("unknown-field", Valid, control(&[70, 9, 9])),
        ("no-field", Decode, control(&[70])),
        ("join", Valid, control(&[71])),
        ("join-without-heads", Decode, event(GROUP, 0, 0, 18, &[71])),
        ("numbered-join", Decode, event(GROUP, 1, 1, 18, &[71])),
        ("leave-with-argument", Decode, control(&[72, 0])),
        ("unknown-op", Valid, control(&[200; 257])),
        ("arguments-257", Decode, control(&[200; 258])),
        ("text", Valid, content(u32::MAX.into(), 1, b"hello")),
        ("counter-0", Decode, content(0, 1, b"hello")),
        ("counter-of-33-bits", Decode, content((1 << 32) + 1, 1, b"hello")),
        ("text-not-utf8", Decode, content(1, 1, &[0xff])),
        ("timer-change", Decode, content(1, 0x8015, &[0; 12])),
        ("unknown-type", Valid, content(1, 0x7f00, b"any")),
        ("admin-deletion", Valid, content(1, 0x8017, &[1; 48])),
        ("long-admin-deletion", Decode, content(1, 0x8017, &[1; 49])),
        ("for-a-person", Decode, changed(&control(&[71]), 1, 1)),
        ("other-group", Signature, changed(&control(&[71]), 2, 1)),
    ]
}

fn link(token: u8) -> GroupLink {
    let intro_mailbox = MailboxSecret::from_seed([4; 32]).public();
    let invite = Invite::Full {
        identity: person(1).public(),
        intro_mailbox,
        read_key: [3; 32],
        relays: Vec::new(),
    };
    GroupLink::new(
        invite,
        IdentityKey::from_bytes(GROUP),
        [token; 12],
        UnixMillis(1_800_000_000_000),
    )
    .unwrap()
}

fn links() -> Vec<Case> {
    let bytes = link(5).to_bytes();
    let (body, summed) = (&bytes[..bytes.len() - 4], |body: &[u8]| {
        [body, &labelled(label::INVITE_SUM, &[body])[..4]].concat()
    });
    let service = |port| {
        let onion = Writer::new().raw(body).u8(0xff).raw(person(2).public().as_bytes()).u16(port);
        summed(onion.raw(&[6; 32]).u64(1_800_000_000_000).raw(b"Hikers").as_slice())
    };
    vec![
        ("with-service", Valid, service(7400)),
        ("service-with-port-0", Valid, service(0)),
        ("short-service", Valid, summed(&[body, &[0xff; 40]].concat())),
        ("without-name", Valid, bytes.clone()),
        ("with-name", Valid, summed(&[body, b"Hikers"].concat())),
        ("line-break-in-name", Valid, summed(&[body, b"a\nb"].concat())),
        ("251-bytes", Decode, summed(&[body, &[b'a'; 101]].concat())),
        ("short-expiry", Decode, summed(&body[..body.len() - 1])),
        ("layout-5", Decode, summed(&changed(body, 0, 1))),
        ("three-relays", Decode, summed(&changed(body, 97, 3))),
        ("wrong-checksum", Decode, changed(&bytes, 100, 1)),
    ]
}

fn requests() -> Vec<Case> {
    let signed = |token| {
        JoinRequest::sign(
            &link(token),
            Nonce::from_bytes([6; 16]),
            MemberCard::parse(&cards()[0].2).unwrap(),
            &person(0),
        )
        .to_bytes()
    };
    let valid = signed(5);
    vec![
        ("valid", Valid, valid.clone()),
        ("other-token", Valid, signed(6)),
        ("without-card", Decode, valid[..144].to_vec()),
        ("other-admin", Signature, changed(&valid, 0, 1)),
        ("other-nonce", Signature, changed(&valid, 32, 1)),
        ("forged-card", Signature, changed(&valid, 300, 1)),
    ]
}

#[test]
fn a_link_is_found_in_pasted_text_and_is_no_invite() {
    let mut link = link(5);
    let key = RelayKey::from_bytes(*person(2).public().as_bytes());
    for (host, name) in [(12, "ü".repeat(22)), (56, String::new())] {
        let host = RelayHost::Name(format!("{}.example", "a".repeat(host)));
        (link.relays, link.name) =
            (vec![RelayAddress::new(host, 443, key).unwrap(); 2], "ü".repeat(32));
        let text = link.to_text();
        let mail =
            format!("Join us:\n> {}\n> {} and bring boots", text[..70].to_uppercase(), &text[70..]);
        let found = GroupLink::find(&mail).unwrap();
        assert_eq!((found.token, found.relays.len(), found.name), ([5; 12], 1, name));
        assert_eq!(Invite::find(&mail), Err(InviteError::GroupLink));
        assert_eq!(GroupLink::find(&text[..200]), Err(InviteError::Truncated));
    }
    let invite = Invite::Bare { identity: person(1).public() };
    assert_eq!(GroupLink::find(&invite.to_text()), Err(InviteError::NotAGroupLink));
}

fn run(vector: &Vector) -> Outcome {
    let bytes = vector.bytes("bytes");
    match vector.str("op") {
        "card" => match MemberCard::parse(&bytes) {
            Ok(card) => Outcome::ok()
                .value("seq", card.seq)
                .hex("deposit_key", card.details.deposit_key())
                .value("name", card.details.name),
            Err(CardError::Ownership(_) | CardError::Signature(_)) => Signature.into(),
            Err(CardError::Name(_) | CardError::EmptyWindow | CardError::LongWindow) => Rule.into(),
            Err(_) => Decode.into(),
        },
        "link" => match GroupLink::parse(&bytes) {
            Ok(link) => (link.service.iter())
                .fold(Outcome::ok(), |outcome, one| outcome.hex("service", one.onion.public))
                .hex("group", link.group.as_bytes())
                .hex("token", link.token)
                .value("expires_at", link.expires_at.0)
                .value("name", link.name),
            Err(_) => Decode.into(),
        },
        "relays" => {
            let card = MemberCard::parse(&bytes).unwrap();
            let relays = card.details.relays_for([IdentityKey::from_bytes(GROUP)]);
            let ports = Vec::from_iter(relays.iter().map(|relay| relay.authority().port()));
            Outcome::ok().value("ports", ports)
        }
        "request" => match (JoinRequest::parse(&bytes), IdentityKey::from_bytes(GROUP)) {
            (Ok(request), group) if request.is_authentic(&group) => {
                Outcome::ok().value("proves", request.proves(&group, &[5; 12]))
            }
            (Ok(_), _) => Signature.into(),
            _ => Decode.into(),
        },
        "packet" => match Packet::parse(&bytes) {
            Ok(packet) => Outcome::ok()
                .hex("group", packet.group.as_bytes())
                .value("items", packet.items.len()),
            Err(_) => Decode.into(),
        },
        _ => match Event::parse(&bytes) {
            Ok(event) if event.is_authentic() => {
                Outcome::ok().hex("signed_hash", event.hash.as_bytes())
            }
            Ok(_) => Signature.into(),
            Err(_) => Decode.into(),
        },
    }
}

#[test]
fn vectors() {
    let mut vectors = Vec::new();
    for (op, req, cases) in [
        ("card", "GRP-01", cards()),
        ("packet", "GRP-02", packets()),
        ("event", "GRP-03", events()),
        ("link", "GRP-24", links()),
        ("request", "GRP-25", requests()),
        ("packet", "GKY-04", daily_keys()),
        ("relays", "GRP-70", reservations()),
    ] {
        for (id, verdict, bytes) in cases {
            let vector = Vector::refused(
                &format!("{op}-{id}"),
                &[req],
                &format!("{op}: {}", id.replace('-', " ")),
                verdict,
            )
            .text("op", op)
            .hex("bytes", bytes);
            vectors.push(Vector { output: run(&vector).output, ..vector });
        }
    }
    check("groups.json", ABOUT, vectors, run);
}
