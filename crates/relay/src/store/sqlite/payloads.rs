//! Writes and deletes the bytes of envelopes within one transaction.
//!
//! A small batch goes into the table `content`, so that its commit needs one fsync. A large one is
//! appended to a segment file, which costs a second fsync but writes each byte only once.

use std::collections::BTreeMap;

use rusqlite::{Connection, params};
use tortalk_sqlite::SqliteError;

use super::disk::Disk;
use super::segment_files::{Extent, PendingSync, SegmentFiles};
use super::values::{Location, location, number};
use super::{execute, io_fault, query_all, query_one};
use crate::store::StoreError;
use crate::store::columns::signed;

/// The smallest batch that goes into a segment file.
const SEGMENT_BATCH_BYTES_MIN: usize = 128 * 1024;
/// A segment of this size is not appended to.
const SEGMENT_BYTES: u64 = 32 * 1024 * 1024;
/// With less free space, everything goes into `content`, which reuses space without compaction.
const SEGMENT_FREE_BYTES_MIN: u64 = 256 * 1024 * 1024;

/// An envelope's bytes, with its mailbox and sequence number.
pub(super) type Payload<'b> = ((i64, i64), &'b [u8]);

pub(super) struct Payloads<'f> {
    pub(super) files: &'f SegmentFiles,
    disk: Disk,
    syncs: Vec<PendingSync>,
}

impl<'f> Payloads<'f> {
    pub(super) const fn new(files: &'f SegmentFiles, disk: Disk) -> Self {
        Self { files, disk, syncs: Vec::new() }
    }

    /// Stores payloads and returns their locations.
    pub(super) fn write(
        &mut self,
        connection: &Connection,
        payloads: &[Payload<'_>],
    ) -> Result<Vec<Location>, StoreError> {
        // Payloads in segments are counted too, because `witness` relies on this number.
        let sql = "UPDATE relay SET next_row = next_row + ?1 RETURNING next_row - ?1";
        let first = query_one(connection, sql, [signed(payloads.len())], |row| row.get(0))?;
        let first: i64 = first.ok_or(SqliteError::Damaged)?;
        let total: usize = payloads.iter().map(|(_, bytes)| bytes.len()).sum();
        if total >= SEGMENT_BATCH_BYTES_MIN && self.disk.above_reserve(0) >= SEGMENT_FREE_BYTES_MIN
        {
            return self.append(connection, payloads, total);
        }
        let insert = |(row, (_, bytes)): (i64, &Payload<'_>)| {
            let sql = "INSERT INTO content (row, bytes) VALUES (?1, ?2)";
            execute(connection, sql, params![row, bytes]).map(|_| Location::Row(row))
        };
        (first..).zip(payloads).map(insert).collect()
    }

    fn append(
        &mut self,
        connection: &Connection,
        payloads: &[Payload<'_>],
        total: usize,
    ) -> Result<Vec<Location>, StoreError> {
        let (segment, start) = open_segment(connection)?;
        let (mut chunk, mut members) = (Vec::with_capacity(total), Vec::new());
        let mut locations = Vec::with_capacity(payloads.len());
        for ((mailbox, seq), bytes) in payloads {
            let (start, len) = (start + chunk.len() as u64, bytes.len() as u64);
            let checksum = crc32fast::hash(bytes);
            locations.push(Location::Extent(Extent { segment, start, len, checksum }));
            chunk.extend_from_slice(bytes);
            members.extend([mailbox.to_be_bytes(), seq.to_be_bytes()].as_flattened());
        }
        self.syncs.push(self.files.append(segment, start, &chunk).map_err(io_fault)?);
        let sql = "INSERT INTO chunk (segment, start, members) VALUES (?1, ?2, ?3)";
        execute(connection, sql, params![segment, signed(start), members])?;
        let sql = "UPDATE segment SET size = size + ?2, live = live + ?2 WHERE id = ?1";
        execute(connection, sql, [segment, signed(total)])?;
        let sql = "UPDATE relay SET segment_bytes = segment_bytes + ?1";
        execute(connection, sql, [signed(total)])?;
        Ok(locations)
    }

    /// Waits until everything written is durable. The transaction must not commit before.
    pub(super) fn sync(&mut self) -> Result<(), StoreError> {
        self.syncs.drain(..).try_for_each(PendingSync::wait).map_err(io_fault)
    }
}

/// Deletes the payloads of a mailbox from `after` (exclusive) to `up_to` (inclusive), unless they
/// are already purged or swept.
pub(super) fn delete(
    connection: &Connection,
    mailbox: i64,
    after: i64,
    up_to: i64,
) -> Result<(), StoreError> {
    let locations = query_all(
        connection,
        "SELECT segment, row, len, checksum FROM envelope
         WHERE mailbox = ?1 AND class < 2 AND seq <= ?3
             AND seq > max(?2, (SELECT swept FROM mailbox WHERE id = ?1))",
        [mailbox, after, up_to],
        |row| location(row, 0),
    )?;
    let mut holes: Vec<Extent> = Vec::new();
    for location in locations {
        match (location, holes.last_mut()) {
            (Location::Row(row), _) => {
                execute(connection, "DELETE FROM content WHERE row = ?1", [row])?;
            }
            (Location::Extent(next), Some(last)) if last.is_followed_by(&next) => {
                last.len += next.len;
            }
            (Location::Extent(next), _) => holes.push(next),
        }
    }
    let mut freed: BTreeMap<i64, u64> = BTreeMap::new();
    for Extent { segment, start, len, .. } in holes {
        let sql = "INSERT INTO hole (segment, start, len) VALUES (?1, ?2, ?3)";
        execute(connection, sql, [segment, signed(start), signed(len)])?;
        *freed.entry(segment).or_default() += len;
    }
    freed.into_iter().try_for_each(|(segment, bytes)| release(connection, segment, bytes))
}

/// Records that a segment has fewer live bytes.
pub(super) fn release(connection: &Connection, segment: i64, bytes: u64) -> Result<(), StoreError> {
    let sql = "UPDATE segment SET live = live - ?2 WHERE id = ?1";
    execute(connection, sql, [segment, signed(bytes)]).map(drop)
}

/// Returns the segment to append to and its size. A segment without live bytes is not reused,
/// because maintenance removes its file before it commits.
fn open_segment(connection: &Connection) -> Result<(i64, u64), StoreError> {
    let newest = query_one(
        connection,
        "SELECT id, size FROM segment
         WHERE id = (SELECT next_segment - 1 FROM relay) AND size < ?1 AND live > 0",
        [signed(SEGMENT_BYTES)],
        |row| Ok((row.get(0)?, number(row, 1)?)),
    )?;
    if let Some(newest) = newest {
        return Ok(newest);
    }
    let sql = "UPDATE relay SET next_segment = next_segment + 1 RETURNING next_segment - 1";
    let id = query_one(connection, sql, [], |row| row.get(0))?.ok_or(SqliteError::Damaged)?;
    execute(connection, "INSERT INTO segment (id, size, live) VALUES (?1, 0, 0)", [id])?;
    Ok((id, 0))
}
