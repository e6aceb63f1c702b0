//! The decisions that depend on the store's size and on its disk.

use super::disk::Disk;
use super::frame::Position;
use super::state::{ROW_BYTES, Segment, State};
use crate::store::Room;

const MIB: u64 = 1024 * 1024;
/// Size allowed beyond the total quota, for drops, tombstones and partly filled pages.
pub(crate) const OVERHEAD_BYTES: u64 = 64 * MIB;
/// The size at which a segment is closed grows with the store, within these bounds.
const SEGMENT_BYTES_MIN: u64 = MIB / 4;
const SEGMENT_BYTES_MAX: u64 = 32 * MIB;
/// A tail of this weight is indexed. It takes about 40 MiB of memory, and the larger it is, the
/// more of its rows share a page of the database.
pub(super) const TAIL_WEIGHT: usize = 128 * 1024;
/// A tail of this size is indexed, because its segments cannot be removed before.
const TAIL_BYTES_MAX: u64 = 256 * MIB;
/// A segment can be compacted once less than this percentage is live.
const LIVE_PERCENT_MIN: u64 = 50;
/// The same when the store has little room left.
const LIVE_PERCENT_MIN_WHEN_FULL: u64 = 85;
/// A database of this size keeps its tombstones, because their eviction would gain little.
const DATABASE_BYTES_KEPT: u64 = 8 * MIB;

pub(super) struct Space<'s> {
    state: &'s State,
    disk: Disk,
    /// The size that the database and the segments may reach.
    limit: u64,
}

impl<'s> Space<'s> {
    /// `quota` is the limit for all mailboxes together.
    pub(super) const fn new(state: &'s State, disk: Disk, quota: u64) -> Self {
        Self { state, disk, limit: quota.saturating_add(OVERHEAD_BYTES) }
    }

    pub(super) fn room(&self) -> Room {
        let allowed = self.limit.saturating_sub(self.state.used_bytes());
        let mut room = Room { allowed, on_disk: self.disk.above_reserve() };
        room.take(self.state.unindexed_bytes());
        room
    }

    /// True if new envelopes are about to be refused.
    pub(super) fn is_full(&self) -> bool {
        !self.room().has(MIB)
    }

    /// True if room is short while a closed segment only waits to be indexed and removed.
    pub(super) fn needs_dead_segments(&self) -> bool {
        let mut closed = self.state.segments.range(..self.state.end.segment);
        self.room_bytes() < self.margin() && closed.any(|(_, segment)| segment.live == 0)
    }

    /// Returns the size at which the newest segment is closed.
    pub(super) fn segment_bytes(&self) -> u64 {
        let largest = SEGMENT_BYTES_MAX.min(self.capacity() / 16);
        largest.min(self.state.used_bytes() / 2).max(SEGMENT_BYTES_MIN)
    }

    /// Returns the place of the next frame.
    pub(super) fn next_frame(&self) -> Position {
        let end = self.state.end;
        // On a full disk, only the open segment has space that is set aside.
        let is_closed = end.offset >= self.segment_bytes() && self.has_disk_for_upkeep();
        if is_closed { end.in_segment(end.segment.saturating_add(1)) } else { end }
    }

    /// Returns the space to set aside in the open segment, so that owners can still fetch their
    /// envelopes after other programs have filled the disk.
    pub(super) const fn journal_reserve(&self) -> u64 {
        let is_low = self.disk.above_reserve() < self.disk.reserve();
        if is_low { self.disk.reserve() / 16 } else { 0 }
    }

    pub(super) fn is_checkpoint_due(&self) -> bool {
        let State { tail, holes, .. } = self.state;
        let bytes_max = (self.room_bytes() / 2).max(self.segment_bytes()).min(TAIL_BYTES_MAX);
        tail.weight() + holes.len() / 8 >= TAIL_WEIGHT || tail.bytes >= bytes_max
    }

    /// Returns the segment to compact. Envelopes are moved only if that frees a large part of the
    /// store or if space is short, because most are fetched sooner or later.
    pub(super) fn sparsest_segment(&self) -> Option<i64> {
        let (size, live) = (self.state.indexed_segments())
            .filter(|(_, segment)| segment.live > 0)
            .fold((0, 0), |(size, live), (_, it)| (size + it.size, live + it.live));
        let percent = match self.room_bytes() < self.margin() {
            _ if !self.has_disk_for_upkeep() => return None,
            true => LIVE_PERCENT_MIN_WHEN_FULL,
            false if size > 2 * live => LIVE_PERCENT_MIN,
            false => return None,
        };
        let sparse = self.state.indexed_segments().filter(|(_, it)| is_sparse(it, percent));
        let sparse = sparse.filter(|(_, segment)| segment.live > 0);
        sparse.min_by_key(|(_, segment)| segment.live * 1_000 / segment.size).map(|(id, _)| id)
    }

    /// Returns the number of rows among which tombstones give way before the next checkpoint.
    pub(super) fn rows_to_evict(&self) -> usize {
        let segments = self.state.segments.values();
        let sparse = segments.filter(|segment| is_sparse(segment, LIVE_PERCENT_MIN_WHEN_FULL));
        let reclaimable: u64 = sparse.map(|segment| segment.size - segment.live).sum();
        let is_short = self.room_bytes().saturating_add(reclaimable) < self.margin();
        let database = self.state.database_bytes;
        if !is_short || database <= DATABASE_BYTES_KEPT || !self.has_disk_for_upkeep() {
            return 0;
        }
        ((database / ROW_BYTES / 8) as usize).min(TAIL_WEIGHT / 4)
    }

    fn room_bytes(&self) -> u64 {
        let room = self.room();
        room.allowed.min(room.on_disk)
    }

    /// Returns the room below which the store makes more.
    fn margin(&self) -> u64 {
        (OVERHEAD_BYTES / 2).min(self.disk.size() / 8)
    }

    fn capacity(&self) -> u64 {
        self.limit.min(self.disk.size())
    }

    /// False if other programs have used most of the disk's reserve.
    const fn has_disk_for_upkeep(&self) -> bool {
        self.disk.free() >= self.disk.reserve() / 4
    }
}

const fn is_sparse(segment: &Segment, percent: u64) -> bool {
    segment.live.saturating_mul(100) < segment.size.saturating_mul(percent)
}
