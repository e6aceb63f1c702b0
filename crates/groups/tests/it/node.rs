//! The owner of a group on a host in memory, and other people who sign whatever a test asks.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tortalk_groups::{Event, Group, Groups, Host, Item, Operation, Packet, Payload, Stamp, Stored};
use tortalk_keys::card::SealingKeyEntry;
use tortalk_keys::member_card::{MemberCard, MemberDetails};
use tortalk_keys::{IdentitySecret, MailboxSecret, RecoverySecret, recovery};
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::envelope::Urgency;
use tortalk_model::{
    ChainId, DeviceId, EnvelopeId, IdentityKey, MailboxKey, MessageId, MonoMillis, Nonce, Now,
    SignedHash, UnixMillis,
};
use tortalk_records::{Annotations, Contact, GroupWrite, PacketRoute, Write};
use tortalk_seal::{Body, SealingPublic, SealingSecret};
use tortalk_testkit::Seeded;

pub(crate) const OWNER: u8 = 0;

pub(crate) fn secret(person: u8) -> IdentitySecret {
    IdentitySecret::from_seed([person; 32])
}

pub(crate) fn key(person: u8) -> IdentityKey {
    secret(person).public()
}

pub(crate) fn recovery_secret(person: u8) -> RecoverySecret {
    RecoverySecret::from_seed([!person; 32])
}

pub(crate) fn card(person: u8) -> MemberCard {
    let sealing = SealingKeyEntry {
        device_id: DeviceId::from_bytes([1; 8]),
        not_before: UnixMillis(0),
        not_after: UnixMillis(1),
        public: Box::new([2; 1216]),
    };
    let mut details = MemberDetails::new("Ada".to_owned(), sealing, [3; 32]);
    details.recovery = Some(recovery::hash_of(&recovery_secret(person).public()));
    MemberCard::sign(&details, 1, &secret(person), &MailboxSecret::from_seed([4; 32])).unwrap()
}

pub(crate) fn item(event: &Event) -> Item {
    Item::Event(event.as_bytes().to_vec())
}

pub(crate) struct Node {
    pub(crate) groups: Groups,
    pub(crate) host: Memory,
    pub(crate) id: IdentityKey,
    counters: BTreeMap<u8, u32>,
}

impl Node {
    /// Creates a group with the members 1 and 2.
    pub(crate) fn new() -> Self {
        let mut groups = Groups::new(key(OWNER));
        let mut host = Memory {
            now: Now { wall: UnixMillis(1_800_000_000_000), mono: MonoMillis(0) },
            random: Seeded::new(1),
            messages: BTreeMap::new(),
            recipients: BTreeSet::new(),
            records: BTreeMap::new(),
            held: None,
            outbox: None,
            daily_key: None,
        };
        let id = groups.create(&mut host, "Hikers", &BTreeSet::new()).unwrap();
        let mut node = Self { groups, host, id, counters: BTreeMap::new() };
        node.add(1);
        node.add(2);
        node
    }

    pub(crate) fn add(&mut self, person: u8) {
        self.change(Operation::Admit(key(person)));
        let join = self.sign(person, self.heads(), &Payload::Control(Operation::Join));
        self.receive(person, vec![item(&join), Item::Card(card(person).as_bytes().to_vec())]);
        assert!(self.group().state().members.contains(&key(person)));
    }

    pub(crate) fn change(&mut self, operation: Operation) {
        self.groups.change(&mut self.host, &self.id, operation).unwrap();
    }

    pub(crate) fn group(&self) -> &Group {
        self.groups.get(&self.id).unwrap()
    }

    pub(crate) fn heads(&self) -> Vec<SignedHash> {
        self.group().log().heads()
    }

    pub(crate) fn stamp(&mut self, author: u8, heads: Vec<SignedHash>, of: &Payload) -> Stamp {
        let nonce = Nonce::from_bytes(array(&mut self.host.random));
        let mut stamp = Stamp::new(self.id, heads, nonce, self.host.now.wall);
        if !matches!(of, Payload::Control(_)) {
            let counter = self.counters.entry(author).or_default();
            *counter += 1;
            (stamp.chain_id, stamp.counter) = (ChainId::from_bytes([1; 8]), *counter);
        }
        stamp
    }

    pub(crate) fn sign(&mut self, author: u8, heads: Vec<SignedHash>, payload: &Payload) -> Event {
        Event::sign(&secret(author), &self.stamp(author, heads, payload), payload).unwrap()
    }

    /// Returns a text on the current past.
    pub(crate) fn text(&mut self, author: u8, text: &str) -> Event {
        self.sign(author, self.heads(), &Payload::Content(Body::Text(text.to_owned())))
    }

    pub(crate) fn receive(&mut self, sender: u8, items: Vec<Item>) {
        self.receive_bytes(sender, &Packet::new(self.id, items).to_bytes());
    }

    pub(crate) fn receive_bytes(&mut self, sender: u8, packet: &[u8]) {
        self.groups.receive(&mut self.host, key(sender), packet);
        self.wait(0);
    }

    /// Has `sender` bring a message, and returns true if it is stored.
    pub(crate) fn takes(&mut self, sender: u8, message: &Event) -> bool {
        self.receive(sender, vec![item(message)]);
        self.host.messages.contains_key(&message.id())
    }

    pub(crate) fn wait(&mut self, ms: u64) {
        self.host.advance(ms);
        self.groups.keep_up(&mut self.host);
        self.groups.flush(&mut self.host);
    }

    /// Loads the stored groups as a new process does, with the wall clock moved by `pause_ms`.
    pub(crate) fn restart(&mut self, pause_ms: i64) {
        self.groups = Groups::load(key(OWNER), &[], &Vec::from_iter(self.host.records.clone()));
        let wall = UnixMillis(self.host.now.wall.0.strict_add_signed(pause_ms));
        self.host.now = Now { wall, mono: MonoMillis(0) };
        self.wait(0);
    }
}

/// A host without contacts, which is linked with everybody.
pub(crate) struct Memory {
    now: Now,
    random: Seeded,
    pub(crate) messages: BTreeMap<MessageId, (IdentityKey, Annotations)>,
    pub(crate) recipients: BTreeSet<IdentityKey>,
    records: BTreeMap<Vec<u8>, Vec<u8>>,
    /// If set, there are no links, and these packets wait for relays.
    pub(crate) held: Option<BTreeMap<EnvelopeId, Vec<u8>>>,
    /// If set, the links take packets, which are listed here with their recipients.
    pub(crate) outbox: Option<Vec<(IdentityKey, EnvelopeId, Vec<u8>)>>,
    pub(crate) daily_key: Option<(UnixMillis, SealingSecret)>,
}

impl Memory {
    pub(crate) const fn advance(&mut self, ms: u64) {
        self.now.wall.0 += ms;
        self.now.mono.0 += ms;
    }
}

impl Host for Memory {
    fn now(&self) -> Now {
        self.now
    }

    fn entropy(&mut self) -> &mut dyn Entropy {
        &mut self.random
    }

    fn secret(&mut self, identity: &IdentityKey) -> Option<Arc<IdentitySecret>> {
        (*identity == key(OWNER)).then(|| Arc::new(secret(OWNER)))
    }

    fn contact(&self, _: &IdentityKey) -> Option<&Contact> {
        None
    }

    fn linked_contacts(&self) -> Vec<IdentityKey> {
        Vec::new()
    }

    fn intro_mailbox(&self) -> MailboxKey {
        MailboxSecret::from_seed([5; 32]).public()
    }

    fn is_only_copy(&mut self, _: &MessageId) -> bool {
        false
    }

    fn message(&mut self, id: &MessageId) -> Stored {
        let found = self.messages.get(id).cloned();
        found.map_or(Stored::Unknown, |(group, annotations)| Stored::Found(group, annotations))
    }

    fn last_message(&mut self, _: &IdentityKey) -> Option<MessageId> {
        None
    }

    fn write(&mut self, write: Write) {
        let Write::Group(write) = write else { return };
        match *write {
            GroupWrite::Record(key, value) if value.is_empty() => drop(self.records.remove(&key)),
            GroupWrite::Record(key, value) => drop(self.records.insert(key, value)),
            GroupWrite::Message(message, part, _) => {
                let mut annotations = Annotations::default();
                annotations.group = Some(part.into());
                self.messages.insert(message.message_id, (message.contact, annotations));
            }
            GroupWrite::Annotate(id, annotations, _) => {
                self.messages.get_mut(&id).unwrap().1 = annotations;
            }
            _ => {}
        }
    }

    fn route(&self, _: &IdentityKey) -> PacketRoute {
        if self.held.is_some() { PacketRoute::Relay } else { PacketRoute::Link }
    }

    // By default a link does not take the packet, so that nothing waits for its acknowledgement.
    fn send(&mut self, to: IdentityKey, packet: Vec<u8>, _: Urgency, _: u8) -> Option<EnvelopeId> {
        self.recipients.insert(to);
        if let Some(outbox) = &mut self.outbox {
            let id = EnvelopeId::from_bytes(array(&mut self.random));
            outbox.push((to, id, packet));
            return Some(id);
        }
        let (held, id) = (self.held.as_mut()?, EnvelopeId::from_bytes(array(&mut self.random)));
        held.insert(id, packet);
        Some(id)
    }

    fn daily_key(&self) -> Option<(UnixMillis, &SealingPublic)> {
        self.daily_key.as_ref().map(|(not_before, key)| (*not_before, key.public()))
    }

    fn withdraw(&mut self, packet: EnvelopeId) {
        self.held.as_mut().and_then(|held| held.remove(&packet));
    }

    fn fetch_card(&mut self, _: &IdentityKey) {}
}
