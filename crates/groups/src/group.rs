//! The state of one group at one node.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use tortalk_model::{IdentityKey, MessageId, SignedHash};

use crate::admission::Admission;
use crate::allowance::Allowance;
use crate::groups::Shared;
use crate::peer::Peer;
use crate::readers::Past;
use crate::sets::{Ranges, Slot};
use crate::{Event, GroupId, Log, Operation, Readers, State};

/// A group that the user is in, was in or is invited to.
pub struct Group {
    pub(crate) id: GroupId,
    /// The user's identity.
    pub(crate) me: IdentityKey,
    pub(crate) log: Log,
    pub(crate) state: State,
    pub(crate) readers: Arc<Readers>,
    /// Everybody else whom the log names.
    pub(crate) peers: BTreeMap<IdentityKey, Peer>,
    /// The content that can still be passed on.
    pub(crate) entries: BTreeMap<Slot, Entry>,
    /// The last message of each chain that is no longer passed on.
    pub(crate) lapsed: BTreeMap<[u8; 8], (u32, Past)>,
    pub(crate) meta: Meta,
    /// Those whom the user has admitted.
    pub(crate) invitees: BTreeSet<IdentityKey>,
    /// Authentic events that cannot be accepted yet, with their senders.
    pub(crate) early: VecDeque<(IdentityKey, Event)>,
    /// The latest sign of missing content, and who gave it.
    pub(crate) doubt: Option<(IdentityKey, Doubt)>,
    /// False while its events are only collected in memory, because they do not admit the user.
    pub(crate) is_kept: bool,
    pub(crate) saved_events: usize,
    pub(crate) saved_meta: Option<Meta>,
    /// The earliest expiry of an entry.
    pub(crate) next_expiry: u64,
    /// Our messages whose first delivery is not complete.
    pub(crate) unsettled: BTreeSet<Slot>,
    /// True if a key change or an admin's departure may call for an event of ours.
    pub(crate) needs_upkeep: bool,
    /// The messages whose files the user has asked the members for.
    pub(crate) wanted_files: BTreeSet<MessageId>,
    pub(crate) admission: Admission,
    pub(crate) avatar: crate::avatar::AvatarState,
}

#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Meta {
    /// Our chain; zeros if the next content starts a new one.
    pub(crate) chain_id: [u8; 8],
    pub(crate) counter: u32,
    /// The content that was accepted, even if it has been erased since.
    pub(crate) received: Ranges,
    /// Chains with their authors, oldest first.
    pub(crate) chains: Vec<([u8; 8], IdentityKey)>,
    /// The number of entries so far, which orders them.
    pub(crate) entry_count: u64,
    /// The time and the round of the next comparison of statuses with one member.
    pub(crate) exchange: Option<(u64, u8)>,
    /// Selects that member.
    pub(crate) turn: u32,
    pub(crate) is_split: bool,
    /// True if the group is to be erased once our departure is delivered.
    pub(crate) is_discarded: bool,
    /// The latest `sent_at` of accepted content, and the time until which that may be passed on.
    pub(crate) newest: (u64, u64),
    pub(crate) allowance: Allowance,
    /// The content that members have reported as lapsed.
    pub(crate) gaps: Ranges,
    /// The earliest time for another line about a gap.
    pub(crate) next_gap_line: u64,
}

#[derive(Clone, Copy)]
pub(crate) enum Doubt {
    Early(SignedHash),
    Gap(Slot),
    After(MessageId),
    /// The member holds timed content back until they have our daily key.
    Withheld(IdentityKey),
}

/// The index entry of an event with content. The event itself is in its message's row.
pub(crate) struct Entry {
    pub(crate) author: IdentityKey,
    pub(crate) id: MessageId,
    /// The message that it is or acts on.
    pub(crate) target: MessageId,
    /// Its past and that of its target. A reader must have been invited at the time of each.
    pub(crate) pasts: Vec<Past>,
    pub(crate) number: u64,
    pub(crate) until: u64,
    pub(crate) is_timed: bool,
    /// False if this node has sealed it, or an action on it, to a card's key outside a link. It is
    /// kept only for the user's timed content.
    pub(crate) avoids_card_keys: bool,
    /// The event, if it is a deletion. That has no content, and outlives the row.
    pub(crate) deletion: Vec<u8>,
}

impl Group {
    pub(crate) fn new(id: GroupId, me: IdentityKey) -> Self {
        Self {
            id,
            me,
            log: Log::default(),
            state: State::default(),
            readers: Arc::default(),
            peers: BTreeMap::new(),
            lapsed: BTreeMap::new(),
            entries: BTreeMap::new(),
            meta: Meta::default(),
            invitees: BTreeSet::new(),
            early: VecDeque::new(),
            doubt: None,
            is_kept: false,
            saved_events: 0,
            saved_meta: None,
            next_expiry: u64::MAX,
            unsettled: BTreeSet::new(),
            needs_upkeep: true,
            wanted_files: BTreeSet::new(),
            admission: Admission::default(),
            avatar: Default::default(),
        }
    }

    /// Notes the person whom the newest event of the log names.
    pub(crate) fn index_newest(&mut self) {
        let Some(node) = self.log.nodes.last().filter(|node| node.subject != self.me) else {
            return;
        };
        self.peers.entry(node.subject).or_default().wake(0);
        if node.event.author == self.me && matches!(node.operation, Operation::Admit(_)) {
            self.invitees.insert(node.subject);
        }
    }

    pub(crate) fn report_change(&self, shared: &mut Shared) {
        shared.revision += 1;
        shared.changes.groups.extend(self.is_kept.then_some(self.id));
    }

    pub(crate) fn is_member(&self, person: &IdentityKey) -> bool {
        self.state.members.contains(person)
    }

    /// Returns a person's joins and leaves, oldest first, with true for a join.
    pub(crate) fn attendance(&self, person: IdentityKey) -> impl DoubleEndedIterator<Item = bool> {
        self.log.nodes.iter().filter(move |node| node.subject == person).filter_map(|node| {
            match node.operation {
                Operation::Create(_) | Operation::Join => Some(true),
                Operation::Leave => Some(false),
                _ => None,
            }
        })
    }

    pub(crate) fn has_ever_joined(&self) -> bool {
        self.has_joined(&self.me)
    }

    pub(crate) fn entries_in<'a>(
        &'a self,
        ranges: &'a Ranges,
    ) -> impl Iterator<Item = (&'a Slot, &'a Entry)> {
        ranges.0.iter().flat_map(|(start, end)| self.entries.range(*start..=(start.0, *end)))
    }

    /// Returns the content that was accepted from one author.
    pub(crate) fn received_from(&self, author: &IdentityKey) -> Ranges {
        self.received_from_any(|one| one == author)
    }

    pub(crate) fn received_from_any(&self, is_selected: impl Fn(&IdentityKey) -> bool) -> Ranges {
        let chains = self.meta.chains.iter().filter(|(_, one)| is_selected(one));
        Ranges(
            chains
                .flat_map(|(chain, _)| self.meta.received.0.range((*chain, 0)..=(*chain, u32::MAX)))
                .map(|(start, end)| (*start, *end))
                .collect(),
        )
    }

    pub(crate) fn wake_members(&mut self, at: u64) {
        for (person, peer) in &mut self.peers {
            if self.state.members.contains(person) {
                peer.wake(at);
            }
        }
    }

    pub(crate) fn due(&self) -> u64 {
        let own = self
            .meta
            .exchange
            .map(|(at, _)| at)
            .into_iter()
            .chain(self.needs_upkeep.then_some(0))
            .chain(self.meta.allowance.exhausted_until())
            .chain(self.link().map(|link| link.until));
        self.peers.values().filter_map(|peer| peer.due).chain(own).fold(self.next_expiry, u64::min)
    }
}
