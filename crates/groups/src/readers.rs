//! The readers of a piece of content (spec/groups.md, section 5).

use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_keys::recovery::Statement;
use tortalk_model::limits::groups::{ADMITTED_MAX, SERVED_FOR};
use tortalk_model::{IdentityKey, SignedHash, UnixMillis};
use tortalk_records::GroupPart;

use crate::group::Entry;
use crate::host::Context;
use crate::membership::lasting_admissions;
use crate::sets::Slot;
use crate::succession::SUCCESSIONS_MAX;
use crate::{Event, Group, Log, Payload, State};

/// The rule that says who may read content, as of a group's current state.
#[derive(Default)]
pub struct Readers {
    /// The admissions that are in force.
    admissions: BTreeMap<IdentityKey, Vec<Admit>>,
    /// The key that each new one has replaced.
    predecessors: BTreeMap<IdentityKey, IdentityKey>,
    /// The retired keys, each with its successor.
    retired: BTreeMap<IdentityKey, Option<IdentityKey>>,
    shares_history: bool,
    /// The time at which all these admissions were known, unless no clock was at hand.
    known_at: Option<UnixMillis>,
}

/// The group's state as the author of some content knew it, and the time of writing.
#[derive(Clone, Default)]
pub struct Origin {
    past: Arc<State>,
    at: UnixMillis,
    is_history: bool,
}

/// The stored form of an [`Origin`].
#[derive(Clone)]
pub(crate) struct Past {
    pub(crate) heads: Vec<SignedHash>,
    /// 0 if a program without this field has stored it.
    pub(crate) at: UnixMillis,
    /// True if newcomers may have the content.
    pub(crate) is_history: bool,
}

struct Admit {
    index: usize,
    inviter: IdentityKey,
    at: UnixMillis,
}

impl Readers {
    /// Returns true if a person was invited when content was written, under this key or an earlier
    /// one, or gets it as a newcomer. They may have left since.
    pub fn include(&self, person: &IdentityKey, origin: &Origin) -> bool {
        self.was_addressed(person, origin) || self.gets_history(person, origin)
    }

    /// Returns true if `person` is this key, or has replaced it.
    pub(crate) fn succeeds(&self, person: &IdentityKey, key: &IdentityKey) -> bool {
        let heir = |key: &IdentityKey| self.retired.get(key).copied().flatten();
        core::iter::successors(Some(*key), heir).take(SUCCESSIONS_MAX + 1).any(|one| one == *person)
    }

    pub(crate) fn keys_replaced_by(
        &self,
        person: &IdentityKey,
    ) -> impl Iterator<Item = &IdentityKey> {
        self.retired.keys().filter(move |key| *key != person && self.succeeds(person, key))
    }

    // req: GRP-07
    fn gets_history(&self, person: &IdentityKey, origin: &Origin) -> bool {
        let mut admissions = self.admissions.get(person).into_iter().flatten();
        // One text with a date in the future moves every admission there (GRP-29).
        let date = |admit: &Admit| self.known_at.map_or(admit.at, |known| known.min(admit.at));
        self.shares_history
            && origin.is_history
            && admissions.any(|admit| date(admit) <= origin.at.saturating_add(SERVED_FOR))
    }

    pub(crate) fn was_addressed(&self, person: &IdentityKey, origin: &Origin) -> bool {
        [*person]
            .into_iter()
            .chain(self.earlier_keys(person))
            .any(|key| self.was_invited(key, origin))
    }

    /// Returns true if this key has replaced another.
    pub(crate) fn is_successor(&self, person: &IdentityKey) -> bool {
        self.predecessors.contains_key(person)
    }

    pub(crate) fn is_retired(&self, person: &IdentityKey) -> bool {
        self.retired.contains_key(person)
    }

    fn new(log: &Log, state: &State, statements: &BTreeMap<IdentityKey, Statement>) -> Self {
        let mut readers = Self { shares_history: state.shares_history, ..Self::default() };
        for node in lasting_admissions(log, state) {
            let (inviter, at) = (node.event.author, node.event.stamp.sent_at);
            let admit = Admit { index: node.index, inviter, at };
            readers.admissions.entry(node.subject).or_default().push(admit);
        }
        let succession = |one: &Statement| Some((one.heir?.identity, one.identity));
        readers.predecessors.extend(statements.values().filter_map(succession));
        let heir = |one: &Statement| (one.identity, one.heir.map(|heir| heir.identity));
        readers.retired.extend(statements.values().map(heir));
        readers
    }

    fn earlier_keys(&self, person: &IdentityKey) -> impl Iterator<Item = IdentityKey> {
        let before = |key: &IdentityKey| self.predecessors.get(key).copied();
        core::iter::successors(before(person), before).take(SUCCESSIONS_MAX)
    }

    /// Only the clocks can order an admission that the author had not seen. Its inviter has to be a
    /// reader too, or an admin could backdate one to get at what was written before their own.
    // req: GRP-07
    fn was_invited(&self, mut person: IdentityKey, origin: &Origin) -> bool {
        let is_earlier = |admit: &&Admit| {
            !origin.past.counts(admit.index) && !admit.at.is_unset() && admit.at < origin.at
        };
        for _ in 0..ADMITTED_MAX {
            if origin.past.admitted.contains(&person) {
                return true;
            }
            let earlier = self.admissions.get(&person).into_iter().flatten().filter(is_earlier);
            match earlier.min_by_key(|admit| (admit.at, admit.inviter)) {
                Some(admit) => person = admit.inviter,
                None => break,
            }
        }
        false
    }
}

impl Past {
    /// Describes an event that is accepted now. It cannot have been written later than that.
    pub(crate) fn of(event: &Event, now: UnixMillis) -> Self {
        let (stamp, payload) = (&event.stamp, &event.payload);
        let is_timed = matches!(payload, Payload::Content(body) if body.lifetime().is_some());
        let is_history = stamp.is_history && !is_timed;
        Self { heads: stamp.heads.clone(), at: stamp.sent_at.min(now), is_history }
    }
}

impl Group {
    /// Returns the rule for its readers.
    pub const fn readers(&self) -> &Arc<Readers> {
        &self.readers
    }

    /// Returns the origin of a message.
    pub fn origin_of(&self, message: &GroupPart) -> Option<Origin> {
        self.origin(&self.stored_past(&Event::parse(&message.event).ok()?))
    }

    pub(crate) fn review_readers(
        &mut self,
        statements: &BTreeMap<IdentityKey, Statement>,
        now: Option<UnixMillis>,
    ) {
        let known_at = now.filter(|now| !now.is_unset());
        self.readers =
            Arc::new(Readers { known_at, ..Readers::new(&self.log, &self.state, statements) });
    }

    /// Gives the rule a time, which it lacks after loading.
    pub(crate) fn date_readers(&mut self, cx: &Context<'_>) {
        if self.readers.known_at.is_none() {
            self.review_readers(&cx.shared.statements, Some(cx.host.now().wall));
        }
    }

    /// Returns true if a person is to get this content.
    pub(crate) fn is_reader(&self, person: &IdentityKey, slot: Slot, entry: &Entry) -> bool {
        entry.pasts.iter().all(|past| self.reads(person, slot, past))
    }

    pub(crate) fn reads(&self, person: &IdentityKey, slot: Slot, past: &Past) -> bool {
        self.origin(past).is_some_and(|origin| self.is_meant_for(person, slot, &origin))
    }

    /// Returns the readers who still belong. A retired key gives way to an admitted successor.
    pub(crate) fn readers_of(&self, past: &Past) -> impl Iterator<Item = IdentityKey> {
        let (origin, admitted) = (self.origin(past), &self.state.admitted);
        let is_replaced = |person: &IdentityKey| {
            self.readers.is_retired(person)
                && admitted
                    .iter()
                    .any(|one| self.readers.earlier_keys(one).any(|old| old == *person))
        };
        admitted.iter().copied().filter(move |person| {
            !is_replaced(person)
                && self.readers.earlier_keys(&self.me).all(|own| own != *person)
                && origin.as_ref().is_some_and(|origin| self.readers.was_addressed(person, origin))
        })
    }

    /// A new key gets only what its owner is not known to have had under an earlier one.
    fn is_meant_for(&self, person: &IdentityKey, slot: Slot, origin: &Origin) -> bool {
        self.readers.was_invited(*person, origin)
            || self.readers.include(person, origin) && !self.has_had(person, slot)
    }

    /// Returns true if a person has confirmed this content under an earlier key.
    pub(crate) fn has_had(&self, person: &IdentityKey, slot: Slot) -> bool {
        let mut earlier = self.readers.earlier_keys(person).filter_map(|key| self.peers.get(&key));
        earlier.any(|one| one.confirmed.content.contains(slot))
    }

    pub(crate) fn stored_past(&self, event: &Event) -> Past {
        let entry = self.entries.get(&event.slot()).filter(|entry| entry.id == event.id());
        let stored = entry.and_then(|entry| entry.pasts.first()).cloned();
        stored.unwrap_or_else(|| Past::of(event, event.stamp.sent_at))
    }

    pub(crate) fn origin(&self, past: &Past) -> Option<Origin> {
        let (at, is_history) = (past.at, past.is_history);
        Some(Origin { past: self.log.state_at(&past.heads).ok()?, at, is_history })
    }
}
