//! The membership rule (spec/groups.md, section 4): a group's state as a function of its events.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::limits::groups::ADMITTED_MAX;
use tortalk_model::{IdentityKey, MessageId};
use tortalk_seal::Body;

use crate::log::Node;
use crate::sets::EventSet;
use crate::{GroupId, Log, Operation, Payload};

/// The members and settings of a group.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct State {
    /// The owner, once the first event is known.
    pub owner: Option<IdentityKey>,
    /// The admins, without the owner.
    pub admins: BTreeSet<IdentityKey>,
    /// The members and those who are invited.
    pub admitted: BTreeSet<IdentityKey>,
    /// Those of them who have joined.
    pub members: BTreeSet<IdentityKey>,
    /// The name.
    pub name: String,
    /// The lifetime of new messages in seconds; 0 is off.
    pub timer_s: u32,
    /// True if only the owner and admins may write.
    pub is_announcement_only: bool,
    /// The hash of the picture.
    pub avatar: Option<[u8; 32]>,
    /// True if the owner has signed an operation of a later version, so that the members may be
    /// others.
    pub needs_update: bool,
    /// The description.
    pub description: String,
    /// The pinned messages, the latest first, each with the person who has pinned it.
    pub pins: Vec<(MessageId, IdentityKey)>,
    /// True if newcomers get recent messages.
    pub shares_history: bool,
    /// True if the owner has ended the group.
    pub is_closed: bool,
    /// The group that carries this one on, and the person who says so.
    pub(crate) successor: Option<(GroupId, IdentityKey)>,
    /// The subjects of purges, each with the index of its event.
    pub(crate) purges: Vec<(IdentityKey, usize)>,
    counted: EventSet,
}

impl State {
    /// Returns true for the owner, and for an admin who has not left.
    pub fn is_staff(&self, person: &IdentityKey) -> bool {
        self.owner == Some(*person)
            || self.admins.contains(person) && self.admitted.contains(person)
    }

    /// Returns true if `author` may sign this operation in this state.
    pub fn allows(&self, author: &IdentityKey, operation: &Operation) -> bool {
        let (is_owner, is_staff) = (self.owner == Some(*author), self.is_staff(author));
        let is_other = |one| self.admitted.contains(one) && self.owner != Some(*one);
        self.admitted.contains(author)
            && match operation {
                Operation::Create(_) => false,
                Operation::Admit(one) => {
                    is_staff && !self.admitted.contains(one) && self.admitted.len() < ADMITTED_MAX
                }
                Operation::Remove(one) => {
                    is_other(one) && (is_owner || is_staff && !self.admins.contains(one))
                }
                Operation::Promote(one) | Operation::Handover(one) => is_owner && is_other(one),
                Operation::Demote(one) => is_owner && self.admins.contains(one),
                Operation::Join => true,
                Operation::Leave => !is_owner,
                Operation::Rename(_)
                | Operation::Timer(_)
                | Operation::Announcements(_)
                | Operation::Avatar(_)
                | Operation::Set(_)
                | Operation::Merge
                | Operation::Unknown(_) => is_staff,
            }
    }

    /// Returns true if the event at this index of the log is in force.
    pub(crate) fn counts(&self, index: usize) -> bool {
        self.counted.contains(index)
    }

    /// Returns true if an admitted person has the rank for this content.
    pub(crate) fn allows_content(&self, person: &IdentityKey, payload: &Payload) -> bool {
        self.admitted.contains(person)
            && match payload {
                Payload::Content(Body::Reaction { .. } | Body::Delete { .. }) => true,
                Payload::Content(_) if !self.is_announcement_only => true,
                _ => self.is_staff(person),
            }
    }
}

/// Events by the person whom they concern.
#[derive(Default)]
struct ByPerson<'a>(BTreeMap<IdentityKey, Vec<&'a Node>>);

impl<'a> ByPerson<'a> {
    fn add(&mut self, person: IdentityKey, node: &'a Node) {
        self.0.entry(person).or_default().push(node);
    }

    fn of(&self, person: &IdentityKey) -> core::slice::Iter<'_, &'a Node> {
        self.0.get(person).map_or(&[][..], Vec::as_slice).iter()
    }
}

/// The counted events of owners that give or take a rank.
#[derive(Default)]
struct Ranks<'a> {
    grants: ByPerson<'a>,
    demotions: ByPerson<'a>,
}

impl<'a> Ranks<'a> {
    fn of(counted: impl Iterator<Item = &'a Node>) -> Self {
        let mut ranks = Self::default();
        for node in counted.filter(|node| node.is_by_owner) {
            match node.operation {
                Operation::Create(_) | Operation::Promote(_) => {
                    ranks.grants.add(node.subject, node)
                }
                Operation::Demote(_) | Operation::Remove(_) => {
                    ranks.demotions.add(node.subject, node)
                }
                Operation::Handover(_) => {
                    ranks.grants.add(node.subject, node);
                    ranks.demotions.add(node.event.author, node);
                }
                _ => {}
            }
        }
        ranks
    }

    fn promotions(&self, person: &IdentityKey) -> impl Iterator<Item = &&'a Node> {
        self.grants.of(person).filter(|grant| matches!(grant.operation, Operation::Promote(_)))
    }

    /// Rule 2.
    fn authorises(&self, node: &Node) -> bool {
        let author = &node.event.author;
        self.promotions(author).any(|grant| {
            node.follows(grant)
                && self.demotions.of(author).all(|cut| grant.follows(cut) || cut.follows(node))
        })
    }

    /// Rule 3.
    fn shields_from(&self, node: &Node) -> bool {
        let is_cancelled = |grant: &Node| {
            self.demotions.of(&node.subject).any(|cut| node.follows(cut) && !grant.follows(cut))
        };
        matches!(node.operation, Operation::Remove(_))
            && self
                .grants
                .of(&node.subject)
                .any(|grant| !grant.follows(node) && !is_cancelled(grant))
    }
}

// req: GRP-06
pub(crate) fn evaluate(log: &Log, events: &EventSet) -> State {
    let nodes = Vec::from_iter(events.iter().map(|index| &log.nodes[index]));
    let handovers = Vec::from_iter(nodes.iter().copied().filter(|node| is_handover(node)));
    let is_in_term =
        |node: &Node| handovers.get(node.term).is_none_or(|end| end.closure.contains(node.index));
    let ranks = Ranks::of(nodes.iter().copied().filter(|node| is_in_term(node)));
    let mut counted = nodes.clone();
    counted.retain(|node| match node.operation {
        Operation::Join | Operation::Leave => true,
        _ if node.is_by_owner => is_in_term(node),
        _ => ranks.authorises(node) && !ranks.shields_from(node),
    });
    let mut ends = ByPerson::default();
    counted.iter().filter(|node| is_end(node)).for_each(|node| ends.add(node.subject, node));

    let owner = handovers.last().or_else(|| nodes.first()).map(|grant| grant.subject);
    let mut state = State { owner, admitted: owner.into_iter().collect(), ..State::default() };
    counted.sort_by_key(|node| (node.depth, node.event.hash));
    for node in counted {
        let lasts = |person: &IdentityKey| ends.of(person).all(|end| node.follows(end));
        state.counted.insert(node.index);
        state.admitted.extend(admitted_by(node).filter(lasts));
        if matches!(node.operation, Operation::Create(_) | Operation::Join) && lasts(&node.subject)
        {
            state.members.insert(node.subject);
        }
        match &node.operation {
            Operation::Create(name) | Operation::Rename(name) => state.name.clone_from(name),
            Operation::Timer(seconds) => state.timer_s = *seconds,
            Operation::Announcements(on) => state.is_announcement_only = *on,
            Operation::Avatar(hash) => state.avatar = *hash,
            Operation::Set(setting) => setting.apply(log, node, &mut state),
            // req: GRP-30
            Operation::Unknown(_) if node.is_by_owner && node.term == handovers.len() => {
                state.needs_update = true
            }
            Operation::Promote(one)
                if owner != Some(*one) && ranks.demotions.of(one).all(|cut| node.follows(cut)) =>
            {
                state.admins.insert(*one);
            }
            _ => {}
        }
    }
    state.members.retain(|person| state.admitted.contains(person));
    state
}

/// Returns the admits that follow all the ends of the person whom they admit.
pub(crate) fn lasting_admissions<'a>(log: &'a Log, state: &State) -> Vec<&'a Node> {
    let counted = || log.nodes.iter().filter(|node| state.counted.contains(node.index));
    let mut ends = ByPerson::default();
    counted().filter(|node| is_end(node)).for_each(|node| ends.add(node.subject, node));
    let admits = counted().filter(|node| matches!(node.operation, Operation::Admit(_)));
    admits.filter(|node| ends.of(&node.subject).all(|end| node.follows(end))).collect()
}

/// Returns the events that decide the standing of somebody who is not admitted, with their pasts.
// req: GRP-08
pub(crate) fn standing_events(log: &Log, state: &State, person: &IdentityKey) -> EventSet {
    let counted = || log.nodes.iter().filter(|node| state.counted.contains(node.index));
    let (ranks, last_handover) = (Ranks::of(counted()), counted().rfind(|node| is_handover(node)));
    let mut events = EventSet::default();
    for node in &log.nodes {
        let admits = admitted_by(node).any(|one| one == *person);
        if state.counted.contains(node.index) {
            if admits || is_end(node) && node.subject == *person {
                events.merge(&node.closure);
            }
        } else if admits || node.is_by_owner {
            // A demotion that a handover has voided may have put a removal back in force.
            let cuts = ranks.demotions.of(&node.event.author).copied().filter(|_| admits);
            cuts.chain(last_handover).for_each(|cut| events.merge(&cut.closure));
        }
    }
    events
}

pub(crate) fn admitted_by(node: &Node) -> impl Iterator<Item = IdentityKey> {
    let admits = matches!(
        node.operation,
        Operation::Create(_) | Operation::Admit(_) | Operation::Promote(_) | Operation::Handover(_)
    );
    admits.then_some(node.subject).into_iter().chain(is_handover(node).then_some(node.event.author))
}

const fn is_handover(node: &Node) -> bool {
    matches!(node.operation, Operation::Handover(_))
}

const fn is_end(node: &Node) -> bool {
    matches!(node.operation, Operation::Remove(_) | Operation::Leave)
}
