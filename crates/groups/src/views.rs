//! Queries about a group.

use tortalk_model::ChainId;
use tortalk_model::{IdentityKey, MessageId};

use crate::event::chain_name;
use crate::group::Entry;
use crate::log::Node;
use crate::peer::Peer;
use crate::readers::Past;
use crate::sets::Slot;
use crate::{Event, Group, GroupId, Log, Operation, State};

/// The user's relation to a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    /// They have joined.
    Member,
    /// They are admitted, but have not joined.
    Invited,
    /// They have left or declined.
    Left,
    /// They were removed, or their new key has not been admitted.
    Out,
}

/// The delivery state of one of the user's events for one reader.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// Neither they nor their relay is known to have it.
    Waiting,
    /// They or their relay have taken it.
    Sent,
    /// Their signed status lists it.
    Confirmed,
}

impl Group {
    /// Returns its id.
    pub const fn id(&self) -> GroupId {
        self.id
    }

    /// Returns its control events.
    pub const fn log(&self) -> &Log {
        &self.log
    }

    /// Returns its members and settings.
    pub const fn state(&self) -> &State {
        &self.state
    }

    /// Returns true if a second handover by one owner has arrived (GRP-05).
    pub const fn is_split(&self) -> bool {
        self.meta.is_split
    }

    /// Returns true if the user has deleted it, and it only waits for their departure to arrive.
    pub const fn is_discarded(&self) -> bool {
        self.meta.is_discarded
    }

    /// Returns the user's relation to it.
    pub fn standing(&self) -> Standing {
        if self.is_member(&self.me) {
            Standing::Member
        } else if self.state.admitted.contains(&self.me) {
            Standing::Invited
        } else if self.attendance(self.me).next_back() == Some(false) {
            Standing::Left
        } else {
            Standing::Out
        }
    }

    /// Returns true if a person is or was admitted.
    pub fn names(&self, person: &IdentityKey) -> bool {
        *person == self.me || self.peers.contains_key(person)
    }

    /// Returns the others who are or were admitted.
    pub fn people(&self) -> impl Iterator<Item = &IdentityKey> {
        self.peers.keys()
    }

    /// Returns the person who has last admitted the user.
    pub fn inviter(&self) -> Option<IdentityKey> {
        self.inviter_of(&self.me)
    }

    /// Returns the person who has last admitted another.
    pub fn inviter_of(&self, person: &IdentityKey) -> Option<IdentityKey> {
        self.admission_of(person).map(|node| node.event.author)
    }

    /// Returns true if a person is or was a member.
    pub fn has_joined(&self, person: &IdentityKey) -> bool {
        self.is_member(person) || self.attendance(*person).any(|joins| joins)
    }

    /// Returns true if content of a person has arrived that no purge has erased.
    pub fn has_content_of(&self, person: &IdentityKey) -> bool {
        self.meta.chains.iter().any(|(_, author)| author == person)
            && (self.state.purges.iter().all(|(purged, _)| purged != person)
                || self.entries.values().any(|one| one.author == *person && one.id == one.target))
    }

    pub(crate) fn admission_of(&self, person: &IdentityKey) -> Option<&Node> {
        self.log.nodes.iter().rfind(|node| node.operation == Operation::Admit(*person))
    }

    /// Returns the people for whom a packet is due or under way.
    pub fn awaited(&self) -> impl Iterator<Item = &IdentityKey> {
        self.peers
            .iter()
            .filter(|(_, peer)| peer.flight.is_some() || peer.is_stalled || peer.due == Some(0))
            .map(|(person, _)| person)
    }

    /// Returns the readers of one of the user's events, each with its progress. They include those
    /// who have not answered their invitation.
    pub fn progress(&self, event: &Event) -> Vec<(IdentityKey, Progress)> {
        let mut all = self.progress_at(event.slot(), &self.stored_past(event));
        for (person, progress) in &mut all {
            if self.peers.get(person).is_some_and(|peer| peer.copied.contains(event.slot())) {
                *progress = Progress::Confirmed;
            }
        }
        all
    }

    /// Returns the number of people who have confirmed an event, whether or not they have left.
    /// Newcomers who have it only as history are not counted.
    // req: GRP-14
    pub fn confirmations(&self, event: &Event) -> usize {
        let Some(origin) = self.origin(&self.stored_past(event)) else { return 0 };
        let has_it = self.peers.iter().filter(|(_, one)| {
            one.confirmed.content.contains(event.slot()) || one.copied.contains(event.slot())
        });
        has_it.filter(|(person, _)| self.readers.was_addressed(person, &origin)).count()
    }

    /// Returns true if earlier content of this event's author has arrived. The message that the
    /// author had last seen was then written for the user too.
    pub fn has_earlier_content(&self, event: &Event) -> bool {
        let (chain, number) = event.slot();
        self.meta.received.0.range((chain, 0)..(chain, number)).next().is_some()
    }

    /// Returns true if this node still passes an event on.
    pub fn is_sending(&self, event: &Event) -> bool {
        self.entries.contains_key(&event.slot())
            // Members refuse what an earlier key has signed.
            && !self.readers.is_retired(&event.author)
            && self.standing() != Standing::Out
            && !self.is_held_back(event)
    }

    /// Returns true if members refuse an event of the user, who may no longer write.
    pub fn is_held_back(&self, event: &Event) -> bool {
        self.is_member(&self.me) && !self.permits(&self.state, &self.me, event)
    }

    /// Returns true if a linked member has sent their status, after which news follows at once.
    pub fn has_synced_link(&self) -> bool {
        self.peers.values().any(|peer| peer.link.is_synced)
    }

    /// Returns true if this node still passes an event on, and a reader has not confirmed it.
    pub fn is_unconfirmed(&self, event: &Event) -> bool {
        self.entries.get(&event.slot()).is_some_and(|entry| {
            self.progress(event)
                .iter()
                .filter(|(to, one)| *one != Progress::Confirmed && self.is_member(to))
                .any(|(to, _)| self.is_reader(to, event.slot(), entry))
        })
    }

    /// Returns the user's deletion of a message, while it is passed on.
    pub fn own_deletion(&self, target: &MessageId) -> Option<Event> {
        let own = self.received_from(&self.me);
        self.entries_in(&own)
            .filter(|(_, entry)| entry.target == *target)
            .find_map(|(_, entry)| Event::parse(&entry.deletion).ok())
    }

    /// Returns the readers for whom the user's latest content has yet to leave.
    pub fn unserved(&self) -> Vec<IdentityKey> {
        let chain = chain_name(&self.me, &ChainId::from_bytes(self.meta.chain_id));
        // A deletion has no readers of its own, and must not hide the messages before it.
        let mut own = self.entries.range((chain, 0)..=(chain, self.meta.counter)).rev();
        let latest = own.find(|(_, entry)| !entry.pasts.is_empty());
        latest.into_iter().flat_map(|(slot, entry)| self.waiting_for(*slot, entry)).collect()
    }

    pub(crate) fn waiting_for(
        &self,
        slot: Slot,
        entry: &Entry,
    ) -> impl Iterator<Item = IdentityKey> {
        let progress = entry.pasts.first().map(|past| self.progress_at(slot, past));
        progress
            .into_iter()
            .flatten()
            .filter(|(to, one)| *one == Progress::Waiting && self.is_member(to))
            .filter(move |(to, _)| self.is_reader(to, slot, entry))
            .map(|(to, _)| to)
    }

    // req: GRP-14
    pub(crate) fn progress_at(&self, slot: Slot, past: &Past) -> Vec<(IdentityKey, Progress)> {
        let of = |person: &IdentityKey, peer: &Peer| match (
            peer.confirmed.content.contains(slot) || self.has_had(person, slot),
            peer.sent.content.contains(slot),
        ) {
            (true, _) => Progress::Confirmed,
            (_, true) => Progress::Sent,
            _ => Progress::Waiting,
        };
        self.readers_of(past)
            .filter_map(|person| Some((person, of(&person, self.peers.get(&person)?))))
            .collect()
    }
}
