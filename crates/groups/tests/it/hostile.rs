//! Packets that no correct node sends. The simulator covers the histories of correct nodes.

use std::sync::Arc;

use tortalk_files::{Contents, FileKey, Manifest, Report, ReportState};
use tortalk_groups::{
    Event, GroupError, Host as _, Item, Line, LineKind, LinkMode, Operation, Payload, Post,
};
use tortalk_keys::invite::{GroupLink, Invite};
use tortalk_keys::join_request::JoinRequest;
use tortalk_keys::recovery::Statement;
use tortalk_model::bytes::Writer;
use tortalk_model::hash::{label, labelled};
use tortalk_model::limits::groups::{ACCEPTED_BYTES_PER_DAY, JOIN_REQUESTS_MAX};
use tortalk_model::{ChainId, Nonce, UnixMillis};
use tortalk_seal::Body;

use crate::node::{Node, OWNER, card, item, key, recovery_secret, secret};

const HOUR_MS: u64 = 3_600_000;

fn flipped(bytes: &[u8], at: usize) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    bytes[at] ^= 1;
    bytes
}

// req: GRP-03
#[test]
fn an_event_needs_its_authors_signature() {
    let mut node = Node::new();
    let text = node.text(1, "hello");
    let forged = Event::parse(&flipped(text.as_bytes(), text.as_bytes().len() - 32)).unwrap();
    assert!(!node.takes(2, &forged));
    assert!(node.takes(2, &text));
}

// req: GRP-09
#[test]
fn content_from_before_its_authors_admission_is_refused() {
    let mut node = Node::new();
    let early = node.text(3, "before");
    node.add(3);
    assert!(!node.takes(3, &early));
    let later = node.text(3, "after");
    assert!(node.takes(3, &later));
}

// req: GRP-09
#[test]
fn content_of_a_removed_person_needs_a_member_who_brings_it() {
    let mut node = Node::new();
    let text = node.text(1, "on an old past");
    node.change(Operation::Remove(key(1)));
    assert!(!node.takes(1, &text));
    assert!(node.takes(2, &text));
}

/// Has member 2 bring a revocation of member 1 that is signed with the recovery key of `signer`.
fn revoke(node: &mut Node, signer: u8) {
    let statement = Statement::sign(&recovery_secret(signer), key(1), None);
    node.receive(2, vec![Item::Statement(statement.to_bytes().to_vec())]);
}

// req: GRP-16
#[test]
fn a_statement_needs_the_recovery_key_of_the_card() {
    let mut node = Node::new();
    revoke(&mut node, 2);
    assert!(!node.groups.is_retired(&key(1)));
    revoke(&mut node, 1);
    assert!(node.groups.is_retired(&key(1)));
}

// req: GRP-16
#[test]
fn a_revoked_key_neither_writes_nor_brings_nor_gets_anything() {
    let mut node = Node::new();
    let (by_thief, by_member) = (node.text(1, "stolen"), node.text(2, "honest"));
    revoke(&mut node, 1);
    node.host.recipients.clear();
    assert!(!node.takes(2, &by_thief));
    assert!(!node.takes(1, &by_member));
    assert!(node.takes(2, &by_member));
    node.wait(HOUR_MS);
    assert_eq!(node.host.recipients, [key(2)].into());
}

// req: GRP-17
#[test]
fn a_status_with_an_unused_number_starts_one_new_chain() {
    let write = |node: &mut Node| {
        let text = Post::Text("hello".to_owned(), None);
        let id = node.groups.post(&mut node.host, &node.id, text).unwrap();
        let part = node.host.messages[&id].1.group.as_ref().unwrap();
        Event::parse(&part.event).unwrap().stamp.chain_id
    };
    let list = |node: &mut Node, chain: ChainId, last| {
        let name = labelled(label::GROUP_CHAIN, &[key(OWNER).as_bytes(), chain.as_bytes()]);
        let status = Writer::new().u8(2).u16(0).u16(1).raw(&name[..8]).u32(1).u32(last).u16(0);
        let packet = Writer::new().raw(node.id.as_bytes()).u8(83).bytes16(status.as_slice());
        node.receive_bytes(1, packet.as_slice());
    };
    let mut node = Node::new();
    let first = write(&mut node);
    list(&mut node, first, 1);
    assert_eq!(write(&mut node), first);
    list(&mut node, first, 3);
    let second = write(&mut node);
    assert_ne!(second, first);
    list(&mut node, second, 9);
    assert_eq!(write(&mut node), second, "a lying member must not use up our chains");
}

// req: GRP-19
#[test]
fn one_author_has_a_daily_quota() {
    const TEXT_BYTES: usize = 40_000;
    let mut node = Node::new();
    let mut write = |author| {
        let text = node.text(author, &"x".repeat(TEXT_BYTES));
        node.takes(author, &text)
    };
    let most = usize::try_from(ACCEPTED_BYTES_PER_DAY).unwrap() / TEXT_BYTES;
    let taken = (0..=most).filter(|_| write(1)).count();
    assert!((most * 9 / 10..=most).contains(&taken), "{taken} of {most}");
    assert!(write(2));
}

// req: GRP-19
#[test]
fn a_removed_person_cannot_fill_the_log() {
    let mut node = Node::new();
    let past = node.heads();
    node.change(Operation::Remove(key(1)));
    for _ in 0..20 {
        let leave = node.sign(1, past.clone(), &Payload::Control(Operation::Leave));
        node.receive(1, vec![item(&leave)]);
    }
    // The removal is one head. Each admission allows four joins and leaves.
    assert_eq!(node.heads().len(), 1 + 3);
}

pub(crate) fn write(node: &mut Node) -> Result<Event, GroupError> {
    let id = node.groups.post(&mut node.host, &node.id, Post::Text("hello".to_owned(), None))?;
    Ok(Event::parse(&node.host.messages[&id].1.group.as_ref().unwrap().event).unwrap())
}

fn lines(node: &Node, kind: LineKind) -> usize {
    let parts = node.host.messages.values().filter_map(|(_, one)| one.group.as_deref());
    parts.filter_map(Line::of).filter(|line| line.kind == kind).count()
}

// req: GRP-30, GRP-82
#[test]
fn only_the_present_owners_unknown_operation_stops_the_writing() {
    let unknown = Payload::Control(Operation::Unknown(99));
    let mut node = Node::new();
    node.change(Operation::Promote(key(1)));
    let by_admin = node.sign(1, node.heads(), &unknown);
    node.receive(1, vec![item(&by_admin)]);
    assert!(write(&mut node).is_ok());
    assert_eq!(lines(&node, LineKind::UnknownChange), 1);

    node.change(Operation::Handover(key(1)));
    let by_owner = node.sign(1, node.heads(), &unknown);
    node.receive(1, vec![item(&by_owner)]);
    assert_eq!(write(&mut node).err(), Some(GroupError::NeedsUpdate));
    let handover = node.sign(1, node.heads(), &Payload::Control(Operation::Handover(key(2))));
    node.receive(1, vec![item(&handover)]);
    assert!(write(&mut node).is_ok());
}

// req: GRP-07
#[test]
fn a_backdated_admission_gives_no_more_than_its_signer_may_read() {
    let mut node = Node::new();
    let before = write(&mut node).unwrap();
    node.wait(HOUR_MS);
    node.add(3);
    node.change(Operation::Promote(key(3)));
    let after = write(&mut node).unwrap();
    let admit = Payload::Control(Operation::Admit(key(4)));
    let mut stamp = node.stamp(3, node.heads(), &admit);
    stamp.sent_at = UnixMillis(stamp.sent_at.0 - 2 * HOUR_MS);
    node.receive(3, vec![item(&Event::sign(&secret(3), &stamp, &admit).unwrap())]);
    let is_read = |text| node.group().progress(text).iter().any(|(reader, _)| *reader == key(4));
    assert_eq!([is_read(&before), is_read(&after)], [false, true]);
}

// req: GRP-34
#[test]
fn a_member_can_cause_one_line_about_a_gap_per_day() {
    let mut node = Node::new();
    node.change(Operation::Admit(key(3)));
    node.receive(3, vec![Item::Lapsed([9; 8], 1)]);
    assert_eq!(lines(&node, LineKind::Gap), 0, "an invitee is no member");
    for day in 1..=2 {
        (0..5).for_each(|number| node.receive(1, vec![Item::Lapsed([day; 8], number)]));
        assert_eq!(lines(&node, LineKind::Gap), usize::from(day));
        node.wait(24 * HOUR_MS);
    }
    node.receive(2, vec![Item::Lapsed([1; 8], 3)]);
    assert_eq!(lines(&node, LineKind::Gap), 2, "that gap is marked already");
}

// req: GKY-14, GKY-15
#[test]
fn asking_again_causes_one_line_a_day_unless_the_status_is_overtaken() {
    let mut node = Node::new();
    let text = write(&mut node).unwrap();
    let chain =
        labelled(label::GROUP_CHAIN, &[key(OWNER).as_bytes(), text.stamp.chain_id.as_bytes()]);
    let receipt = Writer::new().u8(1).u16(0).u16(1).raw(&chain[..8]).u32(1).u32(1).u16(0);
    let empty = Writer::new().u8(2).u16(0).u16(0).u16(0);
    for (wait_ms, age_ms, expected) in [(0, 1, 0), (1, 0, 1), (1, 0, 1), (24 * HOUR_MS, 0, 2)] {
        node.wait(wait_ms);
        for (status, age_ms) in [(&receipt, 0), (&empty, age_ms)] {
            let packet = Writer::new().raw(node.id.as_bytes()).u8(83).bytes16(status.as_slice());
            let sent_at = UnixMillis(node.host.now().wall.0 - age_ms);
            node.groups.receive_dated(&mut node.host, (key(1), sent_at), packet.as_slice());
        }
        assert_eq!(lines(&node, LineKind::FetchedAgain), expected);
    }
}

// req: GKY-14
#[test]
fn a_member_who_has_yet_to_see_our_join_has_lost_nothing() {
    let mut node = Node::new();
    node.change(Operation::Handover(key(1)));
    node.change(Operation::Leave);
    let admit = node.sign(1, node.heads(), &Payload::Control(Operation::Admit(key(OWNER))));
    node.receive(1, vec![item(&admit)]);
    node.change(Operation::Join);
    let join = node.group().controls_after(&[admit.hash]).pop().unwrap();
    let text = node.text(2, "hello");
    assert!(node.takes(2, &text));
    let chain = labelled(label::GROUP_CHAIN, &[key(2).as_bytes(), text.stamp.chain_id.as_bytes()]);
    let receipt = Writer::new().u8(1).u16(0).u16(1).raw(&chain[..8]).u32(1).u32(1).u16(0);
    let for_invitee = Writer::new().u8(2).u16(0).u16(0).u16(0);
    let ask_for_invitee = Writer::new().u8(3).u16(0).u16(0).u16(0);
    let for_member = Writer::new().u8(2).u16(1).raw(&join.as_bytes()[..16]).u16(0).u16(0);
    node.host.outbox = Some(Vec::new());
    node.groups.on_link_changed(&key(1));
    assert!(node.asks(1), "because the link is new");
    for (status, expected) in [
        (receipt, (0, false)),
        (for_invitee, (0, false)),
        (ask_for_invitee, (0, true)),
        (for_member, (1, false)),
    ] {
        let packet = Writer::new().raw(node.id.as_bytes()).u8(83).bytes16(status.as_slice());
        node.receive_bytes(1, packet.as_slice());
        assert_eq!((lines(&node, LineKind::FetchedAgain), node.asks(1)), expected);
    }
}

// req: GRP-19
#[test]
fn the_users_own_limit_ends_after_a_day() {
    let mut node = Node::new();
    let long = |node: &mut Node| {
        node.groups.post(&mut node.host, &node.id, Post::Text("x".repeat(47_000), None))
    };
    let first = long(&mut node).unwrap();
    assert_eq!((0..400).find_map(|_| long(&mut node).err()), Some(GroupError::DailyLimit(25)));
    assert!(node.groups.post(&mut node.host, &node.id, Post::Delete(first)).is_ok());
    node.wait(25 * HOUR_MS);
    assert!(!node.group().is_over_daily_limit() && long(&mut node).is_ok());
}

// req: GRP-21
#[test]
fn a_report_needs_the_author_and_the_id_of_the_file() {
    let contents = |key| Contents::with_pages(FileKey::from_bytes([key; 32]), 99, vec![[5; 32]]);
    let mut node = Node::new();
    let manifest = Arc::new(Manifest::new("map.pdf".to_owned(), contents(4).unwrap()));
    let file = node.sign(1, node.heads(), &Payload::Content(Body::File(manifest)));
    assert!(node.takes(1, &file));
    let mut is_followed = |author, file_key| {
        let report = Report::new(contents(file_key).unwrap().file_id(), 1, ReportState::Cancelled);
        let payload = Payload::Content(Body::FileReport(report));
        let mut stamp = node.stamp(author, node.heads(), &payload);
        stamp.after = file.id();
        node.receive(author, vec![item(&Event::sign(&secret(author), &stamp, &payload).unwrap())]);
        !node.groups.take_file_news().is_empty()
    };
    assert_eq!([is_followed(2, 4), is_followed(1, 6), is_followed(1, 4)], [false, false, true]);
}

/// Returns a person's request with the owner's link.
fn request(node: &mut Node, person: u8) -> Vec<u8> {
    node.groups.set_link(&mut node.host, &node.id, Some(LinkMode::Approval)).unwrap();
    let (own, intro_mailbox) = (node.group().link().unwrap(), node.host.intro_mailbox());
    let invite =
        Invite::Full { identity: key(OWNER), intro_mailbox, read_key: [3; 32], relays: Vec::new() };
    let link = GroupLink::new(invite, node.id, own.token, own.expires_at).unwrap();
    JoinRequest::sign(&link, Nonce::from_bytes([6; 16]), card(person), &secret(person)).to_bytes()
}

// req: GRP-25
#[test]
fn a_request_needs_its_signature_and_that_of_its_card() {
    let mut node = Node::new();
    let valid = request(&mut node, 3);
    let (signature, card_signature) = (32 + 16 + 32, valid.len() - 32);
    for at in [signature, card_signature] {
        node.receive(1, vec![Item::JoinRequest(flipped(&valid, at))]);
        assert_eq!(node.group().applicants().count(), 0);
    }
    node.receive(1, vec![Item::JoinRequest(valid)]);
    assert_eq!(node.group().applicants().count(), 1);
}

// req: GRP-19
#[test]
fn the_requests_that_wait_are_limited() {
    let mut node = Node::new();
    for person in (3..).take(JOIN_REQUESTS_MAX + 1) {
        let request = request(&mut node, person);
        node.receive(1, vec![Item::JoinRequest(request)]);
    }
    assert_eq!(node.group().applicants().count(), JOIN_REQUESTS_MAX);
}
