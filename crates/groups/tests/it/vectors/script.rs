//! Histories as scripts, from which every implementation builds the same events.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_groups::{Event, Item, Log, Operation, Payload};
use tortalk_model::IdentityKey;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::{label, labelled};
use tortalk_seal::Body;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict};

use super::objects::read_status;
use crate::node::{Node, item, key, secret};

pub(super) const ABOUT: &str = "The op `history` builds the events of one group from `script`. The \
    seed of person i is 32 bytes of i. Each event is `author u8 ‖ bytes8(the numbers of its heads) \
    ‖ flags u8 ‖ chain u8 ‖ bytes8(counter) ‖ body_type u16 ‖ bytes8(rest) ‖ fill u16`, and they \
    are numbered from 0. Its nonce is its number as 16 bytes, and its sent_at is \
    1,800,000,000,000. Its device_id is 8 bytes of `flags`, and its chain_id 8 bytes of `chain`. \
    Its body is the heads, `rest`, and `fill` bytes of 0x61. `rest` is shortened in three ways. A \
    person's number stands for the identity in an admin's deletion, and in the ops 65 to 69 if \
    their arguments have one byte. An event's number stands for `after`, and 0 for zeros. A \
    reaction's target is left out, and equals `after`. Person 1 sends the events in order to \
    person 0, who signs their own join. Only the last event can be refused: with the class \
    `decode` if it is malformed, and otherwise with `rule`. The output is the state after it, with \
    sets of people as their numbers in ascending order. `content` has the ranges of content in \
    person 0's full status, sorted. Empty texts and sets are left out.";

pub(super) const CREATE: u8 = 64;
pub(super) const ADMIT: u8 = 65;
pub(super) const REMOVE: u8 = 66;
pub(super) const PROMOTE: u8 = 67;
pub(super) const DEMOTE: u8 = 68;
pub(super) const HANDOVER: u8 = 69;
pub(super) const SET: u8 = 70;
pub(super) const JOIN: u8 = 71;
pub(super) const LEAVE: u8 = 72;

pub(super) const TEXT: u16 = 1;
pub(super) const REACTION: u16 = 8;
pub(super) const CONTROL: u16 = 18;
pub(super) const ADMIN_DELETION: u16 = 0x8017;

pub(super) const RECEIVER: u8 = 0;
pub(super) const OWNER: u8 = 1;

const SENT_AT: u64 = 1_800_000_000_000;

/// One event of a script.
#[derive(Clone, Default)]
pub(super) struct Step {
    pub(super) author: u8,
    pub(super) heads: Vec<u8>,
    pub(super) flags: u8,
    pub(super) chain: u8,
    pub(super) counter: u64,
    pub(super) body_type: u16,
    pub(super) rest: Vec<u8>,
    pub(super) fill: u16,
}

/// A script, and the state that its writer expects. The code under test has no part in either.
#[derive(Clone, Default)]
pub(super) struct Script {
    pub(super) steps: Vec<Step>,
    pub(super) owner: u8,
    pub(super) admins: BTreeSet<u8>,
    pub(super) admitted: BTreeSet<u8>,
    pub(super) members: BTreeSet<u8>,
    pub(super) name: String,
    pub(super) description: String,
    /// The heads of the next event.
    heads: Vec<u8>,
}

impl Script {
    /// Creates a group whose only member is its owner.
    pub(super) fn named(name: &str) -> Self {
        let script = Self { owner: OWNER, name: name.to_owned(), ..Self::default() };
        let mut script = script.control(OWNER, &[&[CREATE], name.as_bytes()].concat());
        (script.admitted, script.members) = ([OWNER].into(), [OWNER].into());
        script
    }

    /// Creates a group with these members too. The receiver joins last.
    pub(super) fn with_members(others: &[u8]) -> Self {
        others.iter().chain(&[RECEIVER]).fold(Self::named("Hikers"), |script, &one| {
            script.control(OWNER, &[ADMIT, one]).control(one, &[JOIN])
        })
    }

    /// Adds a control event, with the effect that it has if it counts.
    pub(super) fn control(mut self, author: u8, rest: &[u8]) -> Self {
        let (heads, rest) = (self.heads.clone(), rest.to_vec());
        if rest[0] != JOIN {
            self.heads = vec![self.steps.len() as u8];
        }
        match rest[..] {
            [ADMIT, one] => self.admitted.extend([one]),
            [REMOVE, one] => {
                self.admins.remove(&one);
                self.end(one);
            }
            [PROMOTE, one] => self.admins.extend([one]),
            [DEMOTE, one] => self.admins.retain(|admin| *admin != one),
            [HANDOVER, one] => {
                self.admins.remove(&one);
                self.owner = one;
            }
            [SET, 1, ref name @ ..] => self.name = String::from_utf8(name.to_vec()).unwrap(),
            [JOIN] => self.members.extend([author]),
            [LEAVE] => self.end(author),
            _ => {}
        }
        self.steps.push(Step { author, heads, body_type: CONTROL, rest, ..Step::default() });
        self
    }

    /// Adds the author's next content, after the event with this number.
    pub(super) fn content(mut self, author: u8, body_type: u16, after: u8, body: &[u8]) -> Self {
        let earlier = self.steps.iter().filter(|step| step.author == author);
        let counter = 1 + earlier.map(|step| step.counter).max().unwrap_or(0);
        let (heads, rest) = (self.heads.clone(), [&[after], body].concat());
        self.steps.push(Step {
            author,
            heads,
            chain: 1,
            counter,
            body_type,
            rest,
            ..Step::default()
        });
        self
    }

    /// Sets the heads of the next event.
    pub(super) fn on(self, heads: &[u8]) -> Self {
        Self { heads: heads.to_vec(), ..self }
    }

    /// Changes the last event.
    pub(super) fn with(mut self, change: impl FnOnce(&mut Step)) -> Self {
        change(self.steps.last_mut().unwrap());
        self
    }

    /// Returns the number of the last event.
    pub(super) fn last(&self) -> u8 {
        (self.steps.len() - 1) as u8
    }

    pub(super) fn vector(&self, id: &str, req: &str, comment: &str, expect: Verdict) -> Vector {
        let script = self.steps.iter().fold(Writer::new(), |writer, step| {
            let counter = step.counter.to_be_bytes();
            let counter = &counter[step.counter.leading_zeros() as usize / 8..];
            let writer = writer
                .u8(step.author)
                .bytes8(&step.heads)
                .u8(step.flags)
                .u8(step.chain)
                .bytes8(counter);
            writer.u16(step.body_type).bytes8(&step.rest).u16(step.fill)
        });
        let mut vector = Vector::refused(id, &[req], comment, expect)
            .text("op", "history")
            .hex("script", script.as_slice());
        if expect == Verdict::Ok {
            let sets = [&self.admins, &self.admitted, &self.members];
            let sets = sets.map(|set| Vec::from_iter(set.iter().copied()));
            let texts = [self.name.as_str(), &self.description];
            vector.output = outcome(self.owner, sets, texts, self.ranges()).output;
        }
        vector
    }

    /// Returns the events, signed.
    pub(super) fn events(&self) -> Vec<Event> {
        let mut events = Vec::new();
        for step in &self.steps {
            events.push(Event::parse(&step.sign(&events)).unwrap());
        }
        events
    }

    fn end(&mut self, person: u8) {
        self.admitted.remove(&person);
        self.members.remove(&person);
    }

    /// Returns the entries of a status for the content. No script leaves a gap in a chain.
    fn ranges(&self) -> Vec<u8> {
        let mut chains = BTreeMap::new();
        for step in self.steps.iter().filter(|step| step.body_type != CONTROL) {
            let counter = step.counter as u32;
            chains.entry(step.chain_name()).or_insert((counter, counter)).1 = counter;
        }
        let entry = |writer: Writer, (chain, (from, to)): ([u8; 8], _)| {
            writer.raw(&chain).u32(from).u32(to)
        };
        chains.into_iter().fold(Writer::new(), entry).into_vec()
    }
}

impl Step {
    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        let number = |bytes: &[u8]| bytes.iter().fold(0, |sum, byte| sum << 8 | u64::from(*byte));
        Some(Self {
            author: reader.u8("author").ok()?,
            heads: reader.bytes8("heads", 255).unwrap().to_vec(),
            flags: reader.u8("flags").unwrap(),
            chain: reader.u8("chain").unwrap(),
            counter: number(reader.bytes8("counter", 8).unwrap()),
            body_type: reader.u16("body_type").unwrap(),
            rest: reader.bytes8("rest", 255).unwrap().to_vec(),
            fill: reader.u16("fill").unwrap(),
        })
    }

    fn chain_name(&self) -> [u8; 8] {
        let hash = labelled(label::GROUP_CHAIN, &[key(self.author).as_bytes(), &[self.chain; 8]]);
        *hash.first_chunk().unwrap()
    }

    /// Encodes the event by hand, because `Event::sign` cannot write a malformed one.
    fn sign(&self, earlier: &[Event]) -> Vec<u8> {
        let group = earlier.first().map_or([0; 32], |create| *create.hash.as_bytes());
        let after = |number: u8| match number {
            0 => [0; 32],
            _ => *earlier[usize::from(number)].id().as_bytes(),
        };
        let rest = match (self.body_type, &self.rest[..]) {
            (CONTROL, &[op @ ADMIT..=HANDOVER, one]) => [&[op][..], key(one).as_bytes()].concat(),
            (CONTROL, rest) => rest.to_vec(),
            (REACTION, rest) => [&after(rest[0]).repeat(2), &rest[1..]].concat(),
            (ADMIN_DELETION, rest) => {
                [&after(rest[0]), key(rest[1]).as_bytes(), &rest[2..]].concat()
            }
            (_, rest) => [&after(rest[0]), &rest[1..]].concat(),
        };
        let heads = self.heads.iter().map(|head| *earlier[usize::from(*head)].hash.as_bytes());
        let signed = Writer::new()
            .raw(&[1, 1])
            .raw(&group)
            .raw(key(self.author).as_bytes())
            .raw(&[self.flags; 8])
            .raw(&(earlier.len() as u128).to_be_bytes())
            .u64(SENT_AT)
            .raw(&[self.chain; 8])
            .u64(self.counter)
            .u16(self.body_type)
            .u8(self.heads.len() as u8)
            .raw(Vec::from_iter(heads).as_flattened())
            .raw(&rest)
            .raw(&vec![b'a'; self.fill.into()]);
        let signature = tortalk_keys::message::sign(&secret(self.author), signed.as_slice());
        signed.raw(signature.as_bytes()).into_vec()
    }
}

/// Runs a vector of the op `history`.
pub(super) fn run(script: &[u8]) -> Result<Outcome, Verdict> {
    let mut reader = Reader::new(script);
    let steps = Vec::from_iter(core::iter::from_fn(|| Step::read(&mut reader)));
    let (mut log, mut events) = (Log::default(), Vec::new());
    for step in &steps {
        let event = Event::parse(&step.sign(&events)).map_err(|_| Verdict::Decode);
        let inserted = event.and_then(|event| match step.body_type {
            CONTROL => log.insert(&event).map(|()| event).map_err(|_| Verdict::Rule),
            _ => Ok(event),
        });
        match inserted {
            Ok(event) => events.push(event),
            Err(verdict) if events.len() + 1 == steps.len() => return Err(verdict),
            // No vector expects this class, so an earlier event's refusal fails it.
            Err(_) => return Err(Verdict::Policy),
        }
    }
    let content = match steps.iter().any(|step| step.body_type != CONTROL) {
        true => deliver(&steps, &events)?,
        false => Vec::new(),
    };
    let named = steps.iter().flat_map(|step| [step.author, *step.rest.last().unwrap()]);
    let numbers = BTreeMap::from_iter(BTreeSet::from_iter(named).into_iter().map(|n| (n, key(n))));
    let numbers = |set: &BTreeSet<IdentityKey>| {
        Vec::from_iter(numbers.iter().filter(|(_, key)| set.contains(*key)).map(|(n, _)| *n))
    };
    let state = log.state();
    let owner = numbers(&state.owner.into_iter().collect())[0];
    let sets = [&state.admins, &state.admitted, &state.members].map(numbers);
    Ok(outcome(owner, sets, [&state.name, &state.description], content))
}

/// Gives the events to a node, and returns the ranges in its full status.
fn deliver(steps: &[Step], events: &[Event]) -> Result<Vec<u8>, Verdict> {
    let mut node = Node::new();
    node.id = events[0].group();
    for (step, event) in steps.iter().zip(events) {
        match step.author {
            RECEIVER => node.change(Operation::Join),
            _ => node.receive(OWNER, vec![item(event)]),
        }
    }
    node.host.held = Some(BTreeMap::new());
    let ask = Writer::new().raw(node.id.as_bytes()).u8(83).bytes16(&[3, 0, 0, 0, 0, 0, 0]);
    node.receive_bytes(OWNER, ask.as_slice());
    node.wait(60_000);
    let packets = node.host.held.iter().flatten().map(|(_, bytes)| bytes);
    let packets = packets.map(|bytes| tortalk_groups::Packet::parse(bytes).unwrap());
    let items = packets.filter(|packet| packet.group == node.id).flat_map(|packet| packet.items);
    let mut statuses = items.filter(|item| matches!(item, Item::Status(_))).map(read_status);
    let ranges = statuses.find(|status| status.kind != 1).unwrap().content;

    let (step, last) = (steps.last().unwrap(), events.last().unwrap());
    let is_listed = ranges.iter().any(|&(chain, from, to)| {
        chain == step.chain_name() && (u64::from(from)..=u64::from(to)).contains(&step.counter)
    });
    // A number can be listed for an earlier text that has it too.
    let is_lost = matches!(last.payload, Payload::Content(Body::Text(_)))
        && !node.host.messages.contains_key(&last.id());
    if step.body_type != CONTROL && (!is_listed || is_lost) {
        return Err(Verdict::Rule);
    }
    let entry =
        |writer: Writer, (chain, from, to): ([u8; 8], _, _)| writer.raw(&chain).u32(from).u32(to);
    Ok(ranges.into_iter().fold(Writer::new(), entry).into_vec())
}

fn outcome(owner: u8, sets: [Vec<u8>; 3], texts: [&str; 2], content: Vec<u8>) -> Outcome {
    let [admins, admitted, members] = sets;
    let mut outcome = Outcome::ok()
        .value("owner", owner)
        .hex("admins", admins)
        .hex("admitted", admitted)
        .hex("members", members)
        .value("name", texts[0])
        .value("description", texts[1])
        .hex("content", content);
    outcome.output.retain(|_, value| value != "");
    outcome
}
