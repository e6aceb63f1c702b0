//! The packets on which other members depend (spec/groups.md, spec/group-delivery.md).

use tortalk_groups::{
    Event, Host as _, Item, Line, LineKind, Operation, Packet, Payload, Post, Setting, Stamp,
    Stored,
};
use tortalk_keys::MailboxSecret;
use tortalk_keys::member_card::MemberCard;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::{label, labelled};
use tortalk_model::limits::BODY_BYTES_MAX;
use tortalk_model::{ChainId, IdentityKey};
use tortalk_seal::{Body, BodyType};

use crate::hostile::write;
use crate::node::{Node, OWNER, card, item, key, secret};

const HOUR_MS: u64 = 3_600_000;
const RECEIPT: u8 = 1;
const FULL: u8 = 2;
const ASK: u8 = 3;
const MERGE: Payload = Payload::Control(Operation::Merge);

/// A status as it is on the wire.
struct Listing {
    kind: u8,
    lists: [Vec<[u8; 16]>; 3],
}

impl Listing {
    fn last_in(items: &[Item]) -> Option<Self> {
        let status = items.iter().rfind(|item| matches!(item, Item::Status(_)))?;
        let bytes = Packet::new(key(0), vec![status.clone()]).to_bytes();
        // The group's id, the code and the length come first.
        let mut reader = Reader::new(&bytes[35..]);
        let kind = reader.u8("kind").unwrap();
        let lists = [(); 3].map(|()| {
            (0..reader.u16("count").unwrap()).map(|_| reader.array("entry").unwrap()).collect()
        });
        Some(Self { kind, lists })
    }

    fn has(&self, event: &Event) -> bool {
        let Stamp { chain_id, counter, .. } = event.stamp;
        let chain = labelled(label::GROUP_CHAIN, &[event.author.as_bytes(), chain_id.as_bytes()]);
        let number = counter.to_be_bytes();
        self.lists[0].iter().any(|start| event.hash.as_bytes().starts_with(start))
            || self.lists[1].iter().any(|one| {
                one[..8] == chain[..8] && (&one[8..12]..=&one[12..]).contains(&&number[..])
            })
    }

    fn seq_of(&self, person: u8) -> Option<u64> {
        let entry =
            self.lists[2].iter().find(|one| key(person).as_bytes().starts_with(&one[..8]))?;
        entry.last_chunk().copied().map(u64::from_be_bytes)
    }
}

impl Node {
    /// Creates a group whose packets arrive, and in which the owner has a card.
    fn delivering() -> Self {
        let mut node = Self::new();
        node.host.outbox = Some(Vec::new());
        [1, 2].iter().for_each(|person| node.groups.on_link_changed(&key(*person)));
        node.groups.set_own_card(&mut node.host, card(OWNER));
        node
    }

    /// Does the same, and has both members send a status that lists nothing.
    pub(crate) fn synchronised() -> Self {
        let mut node = Self::delivering();
        for person in [1, 2] {
            node.receive_status(person, FULL);
        }
        node.items_for(1);
        node
    }

    /// Gets past the ask with which an inviter answers an author's first text (GRP-36).
    fn hear_from(&mut self, author: u8) {
        let text = self.text(author, "first");
        assert!(self.takes(author, &text));
        self.items_for(author);
    }

    fn receive_status(&mut self, sender: u8, kind: u8) {
        let packet =
            Writer::new().raw(self.id.as_bytes()).u8(83).bytes16(&[kind, 0, 0, 0, 0, 0, 0]);
        self.receive_bytes(sender, packet.as_slice());
    }

    /// Returns true if the last of the statuses that are due for a person is an ask.
    pub(crate) fn asks(&mut self, person: u8) -> bool {
        Listing::last_in(&self.items_for(person)).is_some_and(|status| status.kind == ASK)
    }

    /// Returns the number of packets for relays that end with an ask.
    pub(crate) fn asks_sent(&self) -> usize {
        let packets = self.host.held.iter().flatten().map(|(_, one)| Packet::parse(one).unwrap());
        let statuses = packets.filter_map(|packet| Listing::last_in(&packet.items));
        statuses.filter(|status| status.kind == ASK).count()
    }

    /// Has everybody take their packets until none is left, and returns the items of one person.
    pub(crate) fn items_for(&mut self, person: u8) -> Vec<Item> {
        let mut items = Vec::new();
        self.wait(1000);
        while let Some((to, id, bytes)) = self.host.outbox.as_mut().unwrap().pop() {
            assert!(bytes.len() <= BODY_BYTES_MAX);
            if to == key(person) {
                items.extend(Packet::parse(&bytes).unwrap().items);
            }
            self.groups.on_taken(&mut self.host, &to, id);
            self.wait(0);
        }
        items
    }
}

fn events(items: &[Item]) -> Vec<Event> {
    let parse = |item: &Item| match item {
        Item::Event(bytes) => Event::parse(bytes).ok(),
        _ => None,
    };
    items.iter().filter_map(parse).collect()
}

fn has_operation(items: &[Item], operation: Operation) -> bool {
    let payload = Payload::Control(operation);
    events(items).iter().any(|event| event.payload == payload)
}

fn card_item(person: u8, seq: u64) -> Item {
    let (details, mailbox) = (card(person).details, MailboxSecret::from_seed([4; 32]));
    let card = MemberCard::sign(&details, seq, &secret(person), &mailbox).unwrap();
    Item::Card(card.as_bytes().to_vec())
}

// req: GRP-74
#[test]
fn the_highest_card_wins_unless_its_seq_is_reserved() {
    let mut node = Node::new();
    for seq in [u64::MAX - 1, 5, u64::MAX] {
        node.receive(2, vec![card_item(1, seq)]);
        assert_eq!(node.groups.cards()[&key(1)].seq, u64::MAX - 1);
    }
    node.change(Operation::Admit(key(3)));
    node.receive(2, vec![card_item(3, 0)]);
    assert!(!node.groups.cards().contains_key(&key(3)));
}

// req: GRP-80
#[test]
fn own_content_names_all_heads_and_counts_from_one() {
    let mut node = Node::new();
    let past = node.heads();
    let crossing = [(); 2].map(|()| node.sign(OWNER, past.clone(), &MERGE));
    let join = node.sign(2, vec![crossing[0].hash], &Payload::Control(Operation::Join));
    node.receive(1, vec![item(&crossing[0]), item(&crossing[1]), item(&join)]);
    let [first, second] = [(); 2].map(|()| write(&mut node).unwrap().stamp);
    assert_eq!(first.heads.len(), 2);
    assert!(crossing.iter().all(|event| first.heads.contains(&event.hash)));
    assert_eq!((first.counter, second.counter, first.chain_id), (1, 2, second.chain_id));
}

// req: GRP-81
#[test]
fn unusual_events_are_accepted() {
    let mut node = Node::new();
    let admit = Payload::Control(Operation::Admit(IdentityKey::from_bytes([0; 32])));
    let first = tortalk_model::SignedHash::from_bytes(*node.id.as_bytes());
    let mut stamp = node.stamp(OWNER, [vec![first; 254], node.heads()].concat(), &admit);
    stamp.chain_id = ChainId::from_bytes([1; 8]);
    let unusual = Event::sign(&secret(OWNER), &stamp, &admit).unwrap();
    node.receive(1, vec![item(&unusual)]);
    assert_eq!(node.heads(), [unusual.hash]);

    let (one, mut other) = (node.text(1, "one"), node.text(1, "other"));
    other.stamp.counter = one.stamp.counter;
    let other = Event::sign(&secret(1), &other.stamp, &other.payload).unwrap();
    assert!(node.takes(1, &one) && node.takes(1, &other));
}

// req: GRP-83
#[test]
fn a_deletion_erases_only_its_authors_message() {
    let mut node = Node::new();
    let text = node.text(1, "hello");
    assert!(node.takes(1, &text));
    let (nonce, chain_id) = (text.stamp.nonce, ChainId::from_bytes([0; 8]));
    let deletion = Payload::Content(Body::Delete { nonce, chain_id, counter: 0 });
    for author in [2, 1] {
        let event = node.sign(author, node.heads(), &deletion);
        node.receive(author, vec![item(&event)]);
        assert_eq!(node.host.messages[&text.id()].1.deleted, author == 1);
    }
}

// req: GRP-84
#[test]
fn content_of_an_unknown_type_is_marked_and_passed_on() {
    let mut node = Node::synchronised();
    let body = Body::Unknown { body_type: BodyType(0x8fff), bytes: vec![1] };
    let event = node.sign(1, node.heads(), &Payload::Content(body));
    assert!(node.takes(1, &event));
    let line = Line::of(node.host.messages[&event.id()].1.group.as_ref().unwrap());
    assert_eq!(line.map(|line| line.kind), Some(LineKind::Unsupported));
    assert!(node.items_for(2).contains(&item(&event)));
}

// req: GRP-85
#[test]
fn an_invitation_has_all_control_events_and_cards() {
    let mut node = Node::synchronised();
    write(&mut node).unwrap();
    node.change(Operation::Admit(key(3)));
    let items = node.items_for(3);
    let mut log = tortalk_groups::Log::default();
    events(&items).iter().for_each(|event| log.insert(event).unwrap());
    assert!(log.state() == *node.group().state());
    assert!([OWNER, 1, 2].iter().all(|person| items.contains(&card_item(*person, 1))));
}

// req: GRP-86
#[test]
fn accepting_sends_the_join_and_the_card_to_every_member() {
    for member in [1, 2] {
        let mut node = Node::synchronised();
        node.id = IdentityKey::from_bytes([0; 32]);
        let create = node.sign(1, Vec::new(), &Payload::Control(Operation::Create("B".into())));
        let (mut invitation, mut head) = (vec![item(&create)], create.hash);
        node.id = create.group();
        for (author, operation) in
            [(1, Operation::Admit(key(2))), (1, Operation::Admit(key(OWNER))), (2, Operation::Join)]
        {
            let event = node.sign(author, vec![head], &Payload::Control(operation));
            invitation.push(item(&event));
            head = event.hash;
        }
        node.receive(1, invitation);
        node.change(Operation::Join);
        let items = node.items_for(member);
        let join = Payload::Control(Operation::Join);
        assert!(events(&items).iter().any(|one| one.author == key(OWNER) && one.payload == join));
        assert!(items.contains(&card_item(OWNER, 1)));
    }
}

// req: GRP-87
#[test]
fn the_remover_tells_the_removed_person() {
    let mut node = Node::synchronised();
    node.change(Operation::Remove(key(1)));
    assert!(has_operation(&node.items_for(1), Operation::Remove(key(1))));
}

// req: GRP-88
#[test]
fn a_removed_person_who_writes_is_told() {
    let mut node = Node::synchronised();
    node.change(Operation::Promote(key(2)));
    node.items_for(1);
    let text = node.text(1, "hello");
    let removal = node.sign(2, node.heads(), &Payload::Control(Operation::Remove(key(1))));
    node.receive(2, vec![item(&removal)]);
    assert!(!node.items_for(1).contains(&item(&removal)));
    node.receive(1, vec![item(&text)]);
    assert!(node.items_for(1).contains(&item(&removal)));
}

// req: GRP-13, GRP-94, GRP-101
#[test]
fn a_long_answer_is_split_in_order() {
    let mut node = Node::synchronised();
    let texts = [(); 3].map(|()| node.text(1, &"x".repeat(40_000)));
    assert!(texts.iter().all(|text| node.takes(1, text)));
    node.items_for(2);
    node.receive_status(2, ASK);
    let items = node.items_for(2);
    assert_eq!(Listing::last_in(&items).unwrap().kind, FULL);
    let (mut log, events) = (tortalk_groups::Log::default(), events(&items));
    let (control, content) = events.split_last_chunk().unwrap();
    control.iter().for_each(|event| log.insert(event).unwrap());
    assert!(log.state() == *node.group().state() && *content == texts);
}

// req: GRP-95
#[test]
fn a_status_lists_what_was_accepted() {
    let mut node = Node::synchronised();
    node.change(Operation::Admit(key(3)));
    let join = node.sign(3, node.heads(), &Payload::Control(Operation::Join));
    node.receive(1, vec![item(&join)]);
    node.hear_from(1);
    let (own, other) = (node.text(1, "own"), node.text(2, "other"));
    let early = node.sign(2, vec![other.hash], &other.payload);
    node.receive(1, [&own, &other, &early].map(item).to_vec());
    let receipt = Listing::last_in(&node.items_for(1)).unwrap();
    assert_eq!((receipt.kind, receipt.has(&own), receipt.has(&other)), (RECEIPT, true, false));
    assert_eq!(receipt.seq_of(1), Some(1));

    node.receive_status(1, ASK);
    let full = Listing::last_in(&node.items_for(1)).unwrap();
    assert_eq!([&join, &own, &other, &early].map(|one| full.has(one)), [true, true, true, false]);
    assert_eq!([OWNER, 2, 3].map(|person| full.seq_of(person)), [Some(1), Some(1), Some(0)]);
}

// req: GRP-96, GRP-98, GRP-102
#[test]
fn a_linked_member_who_is_silent_gets_an_ask_our_card_and_our_text() {
    let mut node = Node::delivering();
    let text = write(&mut node).unwrap();
    let items = node.items_for(2);
    assert_eq!(Listing::last_in(&items).unwrap().kind, ASK);
    assert!(items.contains(&card_item(OWNER, 1)) && items.contains(&item(&text)));
}

// req: GRP-97
#[test]
fn an_unconfirmed_text_is_retried_five_times() {
    let mut node = Node::synchronised();
    node.groups.post(&mut node.host, &node.id, Post::Text("hello".to_owned(), None)).unwrap();
    let text = item(&events(&node.items_for(1)).pop().unwrap());
    let hours = (1..=30 * 24).filter(|_| {
        node.wait(HOUR_MS - 1000);
        node.items_for(1).contains(&text)
    });
    assert_eq!(Vec::from_iter(hours), [1, 24, 7 * 24, 14 * 24, 28 * 24]);
}

// req: GRP-99
#[test]
fn a_new_card_brings_unconfirmed_events_again() {
    let mut node = Node::synchronised();
    let text = item(&write(&mut node).unwrap());
    assert!(node.items_for(1).contains(&text) && !node.items_for(1).contains(&text));
    node.receive(2, vec![card_item(1, 2)]);
    assert!(node.items_for(1).contains(&text));
}

// req: GRP-100
#[test]
fn the_author_gets_a_receipt_whoever_brings_the_text() {
    let mut node = Node::synchronised();
    node.hear_from(1);
    let text = node.text(1, "hello");
    for sender in [2, 1] {
        node.receive(sender, vec![item(&text)]);
        assert!(Listing::last_in(&node.items_for(1)).unwrap().has(&text));
    }
}

// req: GRP-103
#[test]
fn news_is_passed_on_to_a_linked_member() {
    let mut node = Node::synchronised();
    let news = vec![item(&node.text(1, "hello")), card_item(1, 2)];
    node.receive(1, news.clone());
    let items = node.items_for(2);
    assert!(news.iter().all(|one| items.contains(one)));
}

#[test]
fn a_text_from_the_future_does_not_keep_history_from_a_newcomer() {
    let mut node = Node::new();
    node.change(Operation::Set(Setting::History(true)));
    let text = write(&mut node).unwrap();
    let payload = Payload::Content(Body::Text("from next year".to_owned()));
    let mut stamp = node.stamp(1, node.heads(), &payload);
    stamp.sent_at.0 += 365 * 24 * HOUR_MS;
    assert!(node.takes(1, &Event::sign(&secret(1), &stamp, &payload).unwrap()));
    node.add(3);
    let Stored::Found(_, stored) = node.host.message(&text.id()) else { panic!("not stored") };
    let origin = node.group().origin_of(&stored.group.unwrap()).unwrap();
    assert!(node.group().readers().include(&key(3), &origin));
}

// req: GRP-14
#[test]
fn a_newcomer_who_gets_history_is_not_counted() {
    let mut node = Node::new();
    node.change(Operation::Set(Setting::History(true)));
    let text = write(&mut node).unwrap();
    node.add(3);
    let chain =
        labelled(label::GROUP_CHAIN, &[key(OWNER).as_bytes(), text.stamp.chain_id.as_bytes()]);
    let receipt = Writer::new().u8(RECEIPT).u16(0).u16(1).raw(&chain[..8]).u32(1).u32(1).u16(0);
    let packet = Writer::new().raw(node.id.as_bytes()).u8(83).bytes16(receipt.as_slice());
    [1, 3].iter().for_each(|person| node.receive_bytes(*person, packet.as_slice()));
    node.change(Operation::Remove(key(1)));
    assert_eq!(node.group().confirmations(&text), 1);
}
