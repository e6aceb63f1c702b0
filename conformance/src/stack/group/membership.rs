//! Accepting events, and the state that follows from them (GRP-04 to GRP-06, GRP-09).

use super::formats::{ADMIN_DELETION, ParsedEvent};
use crate::stack::body::kind;
use crate::stack::{StackResult, rule};

pub(crate) const CREATE: u8 = 64;
pub(crate) const ADMIT: u8 = 65;
pub(crate) const REMOVE: u8 = 66;
pub(crate) const PROMOTE: u8 = 67;
pub(crate) const DEMOTE: u8 = 68;
pub(crate) const HANDOVER: u8 = 69;
pub(crate) const SET: u8 = 70;
pub(crate) const JOIN: u8 = 71;
pub(crate) const LEAVE: u8 = 72;

/// The events that a node has accepted.
#[derive(Default)]
pub(crate) struct History {
    /// The keys of the people whom the events name. A person is an index into this list.
    pub(crate) people: Vec<[u8; 32]>,
    pub(crate) content: Vec<ParsedEvent>,
    control: Vec<Node>,
}

/// The state of a group. Each set has one entry for each person.
pub(crate) struct State<'a> {
    pub(crate) owner: usize,
    pub(crate) admins: Vec<bool>,
    pub(crate) admitted: Vec<bool>,
    pub(crate) members: Vec<bool>,
    counted: Vec<&'a Node>,
}

/// An accepted control event.
struct Node {
    event: ParsedEvent,
    index: usize,
    op: u8,
    author: usize,
    /// The person whom it names, or else its author.
    target: usize,
    /// For each earlier event, whether this one follows it.
    past: Vec<bool>,
    depth: usize,
    /// The number of handovers in its past.
    term: usize,
    is_by_owner: bool,
}

impl History {
    /// Accepts an event of this group that the owner brings before anything else changes.
    pub(crate) fn accept(&mut self, event: ParsedEvent) -> StackResult<()> {
        let (mut past, mut depth) = (vec![false; self.control.len()], 0);
        for hash in &event.heads {
            let head = self.control.iter().rfind(|node| node.event.hash == *hash);
            let head = head.filter(|head| head.op != JOIN);
            let head = head.ok_or_else(|| rule("GRP-04: a head is unknown, or is a join"))?;
            past.iter_mut().zip(&head.past).for_each(|(ours, theirs)| *ours |= theirs);
            (past[head.index], depth) = (true, depth.max(head.depth + 1));
        }
        let author = self.person(event.signed.sender);
        let target = match (event.op, event.rest.first_chunk()) {
            (Some(ADMIT..=HANDOVER), Some(key)) => self.person(*key),
            _ => author,
        };
        let before = self.state_of(&past);
        let Some(op) = event.op else {
            if !before.is_some_and(|state| state.allows_content(author, &event)) {
                return Err(rule("GRP-09: the content is not allowed"));
            }
            self.content.push(event);
            return Ok(());
        };
        let is_by_owner = before.as_ref().is_none_or(|state| state.owner == author);
        if !before.map_or(self.control.is_empty(), |state| state.allows(op, author, target)) {
            return Err(rule("GRP-04: the operation is not allowed"));
        }
        let handovers = || self.control.iter().filter(|node| node.op == HANDOVER);
        let term = handovers().filter(|node| past[node.index]).count();
        if op == HANDOVER && term < handovers().count() {
            return Err(rule("GRP-05: a second handover"));
        }
        let index = self.control.len();
        self.control.push(Node {
            event,
            index,
            op,
            author,
            target,
            past,
            depth,
            term,
            is_by_owner,
        });
        Ok(())
    }

    /// Returns the state, once the first event is known.
    pub(crate) fn state(&self) -> Option<State<'_>> {
        self.state_of(&vec![true; self.control.len()])
    }

    /// Returns the author of the last admit of a person who is admitted and has not joined.
    pub(crate) fn inviter_of(&self, key: &[u8; 32]) -> Option<[u8; 32]> {
        let (state, person) = (self.state()?, self.people.iter().position(|one| one == key)?);
        let admit = self.control.iter().rfind(|node| node.op == ADMIT && node.target == person)?;
        (state.admitted[person] && !state.members[person]).then_some(admit.event.signed.sender)
    }

    fn person(&mut self, key: [u8; 32]) -> usize {
        self.people.iter().position(|one| *one == key).unwrap_or_else(|| {
            self.people.push(key);
            self.people.len() - 1
        })
    }

    fn state_of(&self, selected: &[bool]) -> Option<State<'_>> {
        let nodes = Vec::from_iter(self.control.iter().filter(|node| selected[node.index]));
        let handovers = Vec::from_iter(nodes.iter().filter(|node| node.op == HANDOVER));
        let owner = handovers.last().copied().or_else(|| nodes.first())?.target;
        // Rule 1.
        let is_in_term = |node: &Node| {
            handovers.get(node.term).is_none_or(|end| end.index == node.index || end.follows(node))
        };
        let mut ranks = nodes.clone();
        ranks.retain(|node| {
            matches!(node.op, CREATE | REMOVE..=HANDOVER) && node.is_by_owner && is_in_term(node)
        });
        let (ranks, mut counted) = (Ranks(ranks), nodes.clone());
        counted.retain(|node| match node.op {
            JOIN | LEAVE => true,
            _ if node.is_by_owner => is_in_term(node),
            _ => ranks.counts(node),
        });
        // Rule 4.
        let ends = Vec::from_iter(counted.iter().filter(|node| matches!(node.op, REMOVE | LEAVE)));
        let nobody = || vec![false; self.people.len()];
        let (mut admins, mut admitted, mut members) = (nobody(), nobody(), nobody());
        admitted[owner] = true;
        for node in &counted {
            let lasts = |person| ends.iter().all(|end| end.target != person || node.follows(end));
            let (author, target) = (node.author, node.target);
            admitted[target] |=
                matches!(node.op, CREATE | ADMIT | PROMOTE | HANDOVER) && lasts(target);
            admitted[author] |= node.op == HANDOVER && lasts(author);
            members[author] |= matches!(node.op, CREATE | JOIN) && lasts(author);
            admins[target] |= node.op == PROMOTE
                && target != owner
                && ranks.demotions(target).all(|demotion| node.follows(demotion));
        }
        members.iter_mut().zip(&admitted).for_each(|(joined, admitted)| *joined &= admitted);
        Some(State { owner, admins, admitted, members, counted })
    }
}

impl State<'_> {
    pub(crate) fn name(&self) -> &[u8] {
        self.values(1).last().map_or(&self.counted[0].event.rest[..], |(_, name)| *name)
    }

    /// Returns the description (GRP-45).
    pub(crate) fn description(&self) -> String {
        let parts = self.values(5);
        let mut last_parts = parts.iter().rev().filter(|(_, value)| value.first() < Some(&8));
        last_parts.find_map(|part| completed(&parts, part)).unwrap_or_default()
    }

    fn allows(&self, op: u8, author: usize, target: usize) -> bool {
        let (is_owner, is_admin) = (author == self.owner, self.admins[author]);
        let is_other = self.admitted[target] && target != self.owner;
        let has_room = || self.admitted.iter().filter(|is_so| **is_so).count() < 200;
        self.admitted[author]
            && match op {
                CREATE => false,
                ADMIT => (is_owner || is_admin) && !self.admitted[target] && has_room(),
                REMOVE => is_other && (is_owner || is_admin && !self.admins[target]),
                PROMOTE | HANDOVER => is_owner && is_other,
                DEMOTE => is_owner && self.admins[target],
                JOIN => true,
                LEAVE => !is_owner,
                _ => is_owner || is_admin,
            }
    }

    fn allows_content(&self, author: usize, event: &ParsedEvent) -> bool {
        let needs_rank = match event.signed.body_type {
            ADMIN_DELETION => event.rest[..32] != event.signed.sender,
            kind::REACTION | kind::DELETION => false,
            _ => self.values(3).last().is_some_and(|(_, value)| *value == [1]),
        };
        self.admitted[author] && (!needs_rank || author == self.owner || self.admins[author])
    }

    /// Returns the counted values of a field, the winner last (rule 5).
    fn values(&self, field: u8) -> Vec<Value<'_>> {
        let sets = self.counted.iter().filter(|node| node.op == SET && node.event.rest[0] == field);
        let mut values = Vec::from_iter(sets.map(|node| (*node, &node.event.rest[1..])));
        values.sort_by_key(|(node, _)| (node.depth, node.event.hash));
        values
    }
}

/// An event that sets a field, and the value.
type Value<'a> = (&'a Node, &'a [u8]);

/// Returns the text of a description up to this part, if no part is missing.
fn completed(parts: &[Value<'_>], (node, value): &Value<'_>) -> Option<String> {
    let (number, text) = value.split_first()?;
    let text = str::from_utf8(text).ok()?;
    let Some(wanted) = (*number & 127_u8).checked_sub(1) else { return Some(text.to_owned()) };
    let previous = node.event.heads.iter().find_map(|hash| {
        parts.iter().find(|(head, value)| {
            head.event.hash == *hash
                && head.author == node.author
                && value.first() == Some(&(wanted + 128))
        })
    })?;
    Some(completed(parts, previous)? + text)
}

/// The counted events of owners that give or take a rank.
struct Ranks<'a>(Vec<&'a Node>);

impl Ranks<'_> {
    fn grants(&self, person: usize) -> impl Iterator<Item = &&Node> {
        let grants = self.0.iter().filter(|node| matches!(node.op, CREATE | PROMOTE | HANDOVER));
        grants.filter(move |node| node.target == person)
    }

    fn demotions(&self, person: usize) -> impl Iterator<Item = &&Node> {
        self.0.iter().filter(move |node| match node.op {
            DEMOTE | REMOVE => node.target == person,
            op => op == HANDOVER && node.author == person,
        })
    }

    /// Rules 2 and 3, for an admin's event.
    fn counts(&self, node: &Node) -> bool {
        let authorises = |grant: &&Node| {
            grant.op == PROMOTE
                && node.follows(grant)
                && self.demotions(node.author).all(|one| grant.follows(one) || one.follows(node))
        };
        let is_no_shield = |grant: &&Node| {
            grant.follows(node)
                || self.demotions(node.target).any(|one| node.follows(one) && !grant.follows(one))
        };
        self.grants(node.author).any(authorises)
            && (node.op != REMOVE || self.grants(node.target).all(is_no_shield))
    }
}

impl Node {
    fn follows(&self, other: &Self) -> bool {
        self.past.get(other.index) == Some(&true)
    }
}
