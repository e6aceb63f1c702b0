//! The graph of a group's control events.

use core::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_model::limits::groups::STATUS_ENTRIES_MAX;
use tortalk_model::{IdentityKey, SignedHash};

use crate::membership::evaluate;
use crate::sets::{EventSet, prefix};
use crate::{Event, Operation, Payload, State};

/// Pasts whose states are cached.
const STATES_MAX: usize = 64;
/// The newest events that a status lists even if a later one covers them, for a recipient who
/// lacks the later one.
const RECENT_LISTED: usize = 4;

/// The reason that an event is not accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Rejection {
    /// It may be accepted once other events have arrived.
    Early,
    /// Its past does not allow it.
    Forbidden,
    /// It is a second handover by one owner.
    Conflict,
}

/// A stored control event.
#[derive(Clone)]
pub(crate) struct Node {
    pub(crate) event: Event,
    pub(crate) operation: Operation,
    pub(crate) index: usize,
    /// The person named, or else the author.
    pub(crate) subject: IdentityKey,
    /// The event and its past.
    pub(crate) closure: EventSet,
    /// The longest path from the first event.
    pub(crate) depth: usize,
    /// The number of handovers in its past.
    pub(crate) term: usize,
    pub(crate) is_by_owner: bool,
}

impl Node {
    pub(crate) fn follows(&self, other: &Self) -> bool {
        self.index != other.index && self.closure.contains(other.index)
    }
}

/// The control events of one group, each stored after its past.
#[derive(Clone, Default)]
pub struct Log {
    pub(crate) nodes: Vec<Node>,
    pub(crate) all: EventSet,
    by_hash: BTreeMap<[u8; 16], usize>,
    handovers: Vec<usize>,
    states: RefCell<BTreeMap<Vec<SignedHash>, Arc<State>>>,
}

impl Log {
    /// Adds an authentic control event of this group, unless it is stored already.
    ///
    /// # Errors
    /// If GRP-04 or GRP-05 refuses it.
    pub fn insert(&mut self, event: &Event) -> Result<(), Rejection> {
        let Payload::Control(operation) = &event.payload else { return Err(Rejection::Forbidden) };
        if self.node(&event.hash).is_some() {
            return Ok(());
        }
        let is_allowed = match operation {
            Operation::Create(_) => self.nodes.is_empty(),
            _ => self.state_at(&event.stamp.heads)?.allows(&event.author, operation),
        };
        // req: GRP-04
        if !is_allowed {
            return Err(Rejection::Forbidden);
        }
        self.restore(event)
    }

    /// Returns the state that follows from all events.
    pub fn state(&self) -> State {
        evaluate(self, &self.all)
    }

    /// Returns the heads for a new event.
    pub fn heads(&self) -> Vec<SignedHash> {
        let mut tips = self.tips(|node| node.operation != Operation::Join, 0);
        // If there are too many, those that anybody can sign are left out.
        tips.sort_by_key(|node| {
            (!node.is_by_owner, node.operation == Operation::Leave, node.event.hash)
        });
        tips.iter().take(u8::MAX.into()).map(|node| node.event.hash).collect()
    }

    /// Adds an event that is known to be allowed.
    pub(crate) fn restore(&mut self, event: &Event) -> Result<(), Rejection> {
        let Payload::Control(operation) = event.payload.clone() else {
            return Err(Rejection::Forbidden);
        };
        let (index, mut closure) = (self.nodes.len(), self.past(&event.stamp.heads)?);
        let term =
            self.handovers.iter().take_while(|handover| closure.contains(**handover)).count();
        let grant = term.checked_sub(1).map_or(0, |last| self.handovers[last]);
        let is_by_owner = self.nodes.get(grant).is_none_or(|grant| grant.subject == event.author);
        if matches!(operation, Operation::Handover(_)) {
            // req: GRP-05
            if term < self.handovers.len() {
                return Err(Rejection::Conflict);
            }
            self.handovers.push(index);
        }
        let depth = event
            .stamp
            .heads
            .iter()
            .filter_map(|head| Some(self.node(head)?.depth + 1))
            .max()
            .unwrap_or(0);
        closure.insert(index);
        self.all.insert(index);
        self.by_hash.insert(prefix(event.hash.as_bytes()), index);
        let subject = operation.target().unwrap_or(event.author);
        self.nodes.push(Node {
            event: event.clone(),
            operation,
            index,
            subject,
            closure,
            depth,
            term,
            is_by_owner,
        });
        Ok(())
    }

    pub(crate) fn node(&self, hash: &SignedHash) -> Option<&Node> {
        self.by_prefix(&prefix(hash.as_bytes())).filter(|node| node.event.hash == *hash)
    }

    pub(crate) fn by_prefix(&self, start: &[u8; 16]) -> Option<&Node> {
        self.nodes.get(*self.by_hash.get(start)?)
    }

    pub(crate) fn state_at(&self, heads: &[SignedHash]) -> Result<Arc<State>, Rejection> {
        let mut states = self.states.borrow_mut();
        if let Some(state) = states.get(heads) {
            return Ok(Arc::clone(state));
        }
        let state = Arc::new(evaluate(self, &self.past(heads)?));
        if states.len() >= STATES_MAX {
            states.clear();
        }
        states.insert(heads.to_vec(), Arc::clone(&state));
        Ok(state)
    }

    /// Returns the list of the selected events for a status.
    pub(crate) fn listing(&self, is_selected: impl Fn(&Node) -> bool) -> Vec<[u8; 16]> {
        self.tips(is_selected, RECENT_LISTED)
            .iter()
            .take(STATUS_ENTRIES_MAX)
            .map(|node| prefix(node.event.hash.as_bytes()))
            .collect()
    }

    /// Returns the selected events that no other follows, and the `recent` newest in any case.
    fn tips(&self, is_selected: impl Fn(&Node) -> bool, recent: usize) -> Vec<&Node> {
        let (mut tips, mut covered) = (Vec::new(), EventSet::default());
        for node in self.nodes.iter().rev().filter(|node| is_selected(node)) {
            if tips.len() < recent || !covered.contains(node.index) {
                covered.merge(&node.closure);
                tips.push(node);
            }
        }
        tips
    }

    pub(crate) fn past(&self, heads: &[SignedHash]) -> Result<EventSet, Rejection> {
        let mut past = EventSet::default();
        for head in heads {
            let node = self.node(head).ok_or(Rejection::Early)?;
            if node.operation == Operation::Join {
                return Err(Rejection::Forbidden);
            }
            past.merge(&node.closure);
        }
        Ok(past)
    }
}
