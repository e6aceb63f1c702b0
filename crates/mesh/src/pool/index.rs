//! Which wrappers a pool holds. All nodes rank them alike, so full pools settle on the same set.

use core::net::IpAddr;
use core::ops::RangeInclusive;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::hash::{self, label};
use tortalk_model::limits::pool::{
    ADDRESS_INTAKE_BYTES_MAX, INTAKE_BYTES_MAX, WRAPPER_AHEAD_MAX, WRAPPER_EARLY_MAX,
};
use tortalk_model::wrapper::{Wrapper, WrapperId};
use tortalk_model::{MonoMillis, Now, UnixMillis};
use tortalk_records::{PoolEntry, PoolWrite};

use super::write;
use crate::rate_limit::TokenBucket;
use crate::step::Step;
use crate::{PoolTerms, Read};

const HOUR: Duration = Duration::from_secs(3600);
/// Addresses are free, so beyond this many only the limit for all of them applies.
const ADDRESSES_MAX: usize = 1024;
/// In a full pool, an author does up to this many times the least work.
const EFFORT_MAX: u64 = 16;
/// The wrappers with one head that are compared.
const COPIES_MAX: usize = 4;

pub(super) struct Index {
    pub(super) terms: PoolTerms,
    held: BTreeMap<WrapperId, Held>,
    by_rank: BTreeSet<Rank>,
    by_mark: BTreeSet<(u64, WrapperId)>,
    bytes: usize,
    intake: TokenBucket,
    intake_by_address: BTreeMap<IpAddr, TokenBucket>,
}

pub(super) struct Held {
    pub(super) entry: PoolEntry,
    rank: Rank,
    since: MonoMillis,
    /// True once a peer has fetched it in this run.
    pub(super) is_given: bool,
}

/// The lowest gives way first. An early wrapper lives longer for the same work, so it displaces
/// none that is timely.
// req: WRP-17
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_timely: bool,
    work: u64,
    id: WrapperId,
}

impl Rank {
    fn of(entry: &PoolEntry, now: Now) -> Self {
        Self { is_timely: is_timely(entry.head.expires_at(), now), work: entry.work, id: entry.id }
    }
}

impl Index {
    pub(super) fn load(terms: PoolTerms, entries: Vec<PoolEntry>, now: Now) -> Self {
        let (held, by_rank, by_mark, bytes, intake_by_address) = Default::default();
        let intake = TokenBucket::per(HOUR, INTAKE_BYTES_MAX);
        let mut index = Self { terms, held, by_rank, by_mark, bytes, intake, intake_by_address };
        entries.into_iter().for_each(|entry| index.insert(entry, now));
        index
    }

    pub(super) fn len(&self) -> usize {
        self.held.len()
    }

    pub(super) const fn bytes(&self) -> usize {
        self.bytes
    }

    pub(super) fn contains(&self, id: WrapperId) -> bool {
        self.held.contains_key(&id)
    }

    pub(super) fn expiry_of(&self, id: WrapperId) -> Option<UnixMillis> {
        self.held.get(&id).map(|held| held.entry.head.expires_at())
    }

    pub(super) fn get_mut(&mut self, id: WrapperId) -> Option<&mut Held> {
        self.held.get_mut(&id)
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = &PoolEntry> {
        self.held.values().map(|held| &held.entry)
    }

    pub(super) fn marked(&self, mark: u64) -> impl Iterator<Item = &Held> {
        self.marked_within(mark..=mark)
    }

    pub(super) fn marked_within(&self, marks: RangeInclusive<u64>) -> impl Iterator<Item = &Held> {
        let (first, last) = ((*marks.start(), WrapperId(0)), (*marks.end(), WrapperId(u64::MAX)));
        self.by_mark.range(first..=last).map(|(_, id)| &self.held[id])
    }

    pub(super) fn set_mark<R: Read>(&mut self, step: &mut Step<'_, R>, id: WrapperId, mark: u64) {
        let Some(held) = self.held.get_mut(&id) else { return };
        self.by_mark.remove(&(core::mem::replace(&mut held.entry.mark, mark), id));
        self.by_mark.insert((mark, id));
        write(step, PoolWrite::Mark(id, mark));
    }

    /// Returns true if the pool has this wrapper with any trailer. A head alone is easily copied.
    // req: ERD-28
    pub(super) fn has_copy<R: Read>(
        &self,
        step: &Step<'_, R>,
        wrapper: &Wrapper,
    ) -> Result<bool, R::Error> {
        for entry in self.entries().filter(|entry| entry.head == *wrapper.head()).take(COPIES_MAX) {
            if step
                .store
                .pooled(entry.id)?
                .is_some_and(|held| held.ciphertext() == wrapper.ciphertext())
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns the ids whose first byte is `bucket`, in order.
    pub(super) fn bucket(&self, bucket: u8) -> impl Iterator<Item = WrapperId> {
        let first = u64::from(bucket) << 56;
        self.held.range(WrapperId(first)..=WrapperId(first | u64::MAX >> 8)).map(|(id, _)| *id)
    }

    /// The salt keeps anybody from preparing wrappers that make two different buckets look equal.
    // req: WRP-13
    pub(super) fn summary(&self, salt: &[u8; 32]) -> Vec<u64> {
        let fingerprint = |bucket| {
            let ids = Vec::from_iter(self.bucket(bucket).flat_map(|id| id.0.to_be_bytes()));
            let hash = hash::labelled(label::POOL_BUCKET, &[salt, &ids]);
            u64::from_be_bytes(*hash.first_chunk().expect("8 of 32"))
        };
        (0..=u8::MAX).map(fingerprint).collect()
    }

    /// Returns the work for an own wrapper, so that it outlasts a flood of weaker ones.
    // req: WRP-22
    pub(super) fn work_needed(&self) -> u64 {
        let is_full = self.bytes >= self.terms.bytes_max / 8 * 7;
        let weakest = self
            .by_rank
            .first()
            .filter(|rank| is_full && rank.is_timely)
            .map_or(0, |rank| rank.work);
        weakest.saturating_mul(2).clamp(self.terms.work_min, self.terms.work_min * EFFORT_MAX)
    }

    /// Returns this work as a multiple of the least.
    pub(super) fn effort_of(&self, work: u64) -> u64 {
        (work / self.terms.work_min.max(1)).max(1)
    }

    /// Keeps a wrapper with enough work if the rules allow it, and returns true if so. `from` is
    /// `None` for an own one.
    pub(super) fn admit<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (wrapper, mark): (Wrapper, u64),
        from: Option<IpAddr>,
    ) -> bool {
        let entry = PoolEntry::new(wrapper.id(), *wrapper.head(), wrapper.work(), mark);
        // req: WRP-16
        if self.contains(entry.id) || !is_keepable(entry.head.expires_at(), step.now) {
            return false;
        }
        let Some(evicted) = self.room_for(&entry, step.now) else { return false };
        // req: WRP-18
        if from.is_some_and(|from| !self.charge(from, entry.head.size() as u64, step.now.mono)) {
            return false;
        }
        evicted.into_iter().for_each(|id| self.remove(step, id));
        self.insert(entry, step.now);
        write(step, PoolWrite::Put(entry, wrapper));
        true
    }

    pub(super) fn remove<R: Read>(&mut self, step: &mut Step<'_, R>, id: WrapperId) {
        let Some(Held { entry, rank, .. }) = self.held.remove(&id) else { return };
        self.by_rank.remove(&rank);
        self.by_mark.remove(&(entry.mark, id));
        self.bytes -= entry.head.size();
        write(step, PoolWrite::Drop(id));
    }

    // req: WRP-16
    pub(super) fn expire<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now;
        let ended = self.held.values().filter(|held| {
            !is_keepable(held.entry.head.expires_at(), now)
                || now.mono.since(held.since) > WRAPPER_AHEAD_MAX
        });
        for id in Vec::from_iter(ended.map(|held| held.entry.id)) {
            self.remove(step, id);
        }
        for held in self.held.values_mut() {
            let rank = Rank::of(&held.entry, now);
            if rank != held.rank {
                self.by_rank.remove(&core::mem::replace(&mut held.rank, rank));
                self.by_rank.insert(rank);
            }
        }
    }

    /// Returns the weaker wrappers that have to go for this one, or `None` if they are too few.
    // req: WRP-17
    fn room_for(&self, entry: &PoolEntry, now: Now) -> Option<Vec<WrapperId>> {
        let (mut weaker, mut evicted) = (self.by_rank.range(..Rank::of(entry, now)), Vec::new());
        let mut bytes = self.bytes + entry.head.size();
        while bytes > self.terms.bytes_max {
            let Rank { id, .. } = weaker.next()?;
            bytes -= self.held[id].entry.head.size();
            evicted.push(*id);
        }
        Some(evicted)
    }

    fn charge(&mut self, from: IpAddr, bytes: u64, now: MonoMillis) -> bool {
        if self.intake_by_address.len() >= ADDRESSES_MAX {
            self.intake_by_address.clear();
        }
        let own = self.intake_by_address.entry(from);
        own.or_insert_with(|| TokenBucket::per(HOUR, ADDRESS_INTAKE_BYTES_MAX))
            .take_many(bytes, now)
            && self.intake.take_many(bytes, now)
    }

    fn insert(&mut self, entry: PoolEntry, now: Now) {
        let rank = Rank::of(&entry, now);
        self.by_rank.insert(rank);
        self.by_mark.insert((entry.mark, entry.id));
        self.bytes += entry.head.size();
        self.held.insert(entry.id, Held { entry, rank, since: now.mono, is_given: false });
    }
}

/// Returns true if a pool keeps a wrapper with this expiry, given room.
pub(super) fn is_keepable(expires_at: UnixMillis, now: Now) -> bool {
    expires_within(expires_at, WRAPPER_EARLY_MAX, now)
}

/// Returns true if a wrapper with this expiry is neither expired nor early.
pub(super) fn is_timely(expires_at: UnixMillis, now: Now) -> bool {
    expires_within(expires_at, WRAPPER_AHEAD_MAX, now)
}

/// An unattended board without a battery starts in 1970, and a shutdown leaves it no time server.
/// It judges no expiry, and keeps a wrapper by its running time.
fn expires_within(expires_at: UnixMillis, span: Duration, now: Now) -> bool {
    now.wall.is_unset() || (now.wall..=now.wall.saturating_add(span)).contains(&expires_at)
}
