//! Reclaims the space of segment files, and erases deleted envelopes in them.
//!
//! Each function runs in a transaction of its own, so it acts only on committed deletions.

use std::collections::BTreeMap;

use rusqlite::{Connection, params};
use tortalk_sqlite::SqliteError;

use super::payloads::{self, Payload, Payloads};
use super::segment_files::SegmentFiles;
use super::values::{Location, location, number};
use super::{execute, io_fault, query_all, query_one};
use crate::engine::Sweep;
use crate::store::StoreError;
use crate::store::columns::signed;

/// Approximate bytes that one step overwrites or moves, while clients wait.
const STEP_BYTES: u64 = 2 * 1024 * 1024;
/// Maximum ranges that one step overwrites.
const STEP_HOLES_MAX: i64 = 512;
/// A segment is compacted once less than this percentage is live.
const LIVE_PERCENT_MIN: i64 = 50;
/// The same when the store has little room left.
const LIVE_PERCENT_MIN_WHEN_FULL: i64 = 90;

/// Removes what failed transactions have written, and the files of a database that was replaced.
pub(super) fn remove_leftovers(
    connection: &Connection,
    files: &SegmentFiles,
) -> Result<(), StoreError> {
    let read = |row: &rusqlite::Row<'_>| Ok((row.get(0)?, number(row, 1)?));
    let sizes = query_all(connection, "SELECT id, size FROM segment", [], read)?;
    let sizes: BTreeMap<i64, u64> = sizes.into_iter().collect();
    for segment in files.list().map_err(io_fault)? {
        match sizes.get(&segment) {
            Some(size) => files.truncate(segment, *size),
            None => files.remove(segment),
        }
        .map_err(io_fault)?;
    }
    Ok(())
}

/// Removes the segments without live bytes, and overwrites the holes that are due in the others.
pub(super) fn erase(connection: &Connection, files: &SegmentFiles) -> Result<Sweep, StoreError> {
    // A backup may be reading a snapshot that still refers to these bytes.
    let Some(_lock) = files.lock_for_erasure() else { return Ok(Sweep::Done) };
    remove_dead_segments(connection, files)?;
    let holes = query_all(
        connection,
        "SELECT segment, start, len FROM hole WHERE is_due LIMIT ?1",
        [STEP_HOLES_MAX],
        |row| Ok((row.get::<_, i64>(0)?, number(row, 1)?, number(row, 2)?)),
    )?;
    let mut is_cut_short = signed(holes.len()) == STEP_HOLES_MAX;
    let (mut ranges, mut bytes) = (BTreeMap::<i64, Vec<(u64, u64)>>::new(), 0);
    for (segment, start, len) in holes {
        if bytes >= STEP_BYTES {
            is_cut_short = true;
            break;
        }
        bytes += len;
        ranges.entry(segment).or_default().push((start, len));
        let sql = "DELETE FROM hole WHERE segment = ?1 AND start = ?2";
        execute(connection, sql, [segment, signed(start)])?;
    }
    for (segment, ranges) in &ranges {
        files.erase(*segment, ranges).map_err(io_fault)?;
    }
    if is_cut_short {
        return Ok(Sweep::More);
    }
    execute(connection, "UPDATE hole SET is_due = 1", [])?;
    Ok(Sweep::Done)
}

fn remove_dead_segments(connection: &Connection, files: &SegmentFiles) -> Result<(), StoreError> {
    let sql = "SELECT id FROM segment WHERE live = 0";
    let dead: Vec<i64> = query_all(connection, sql, [], |row| row.get(0))?;
    for segment in &dead {
        files.remove(*segment).map_err(io_fault)?;
        for sql in [
            "UPDATE relay SET segment_bytes = segment_bytes - size FROM segment WHERE id = ?1",
            "DELETE FROM segment WHERE id = ?1",
            "DELETE FROM chunk WHERE segment = ?1",
            "DELETE FROM hole WHERE segment = ?1",
        ] {
            execute(connection, sql, [segment])?;
        }
    }
    if dead.is_empty() { Ok(()) } else { files.sync_folder().map_err(io_fault) }
}

/// Moves some live envelopes out of the sparsest segment. One that still has holes is being
/// fetched, and may empty itself.
pub(super) fn compact(
    connection: &Connection,
    payloads: &mut Payloads<'_>,
    is_nearly_full: bool,
) -> Result<Sweep, StoreError> {
    let percent = if is_nearly_full { LIVE_PERCENT_MIN_WHEN_FULL } else { LIVE_PERCENT_MIN };
    let sparsest = query_one(
        connection,
        "SELECT id FROM segment
         WHERE live > 0 AND live * 100 < size * ?1 AND id < (SELECT next_segment - 1 FROM relay)
             AND (?2 OR NOT EXISTS (SELECT 1 FROM hole WHERE hole.segment = segment.id))
         ORDER BY live * 1000 / size LIMIT 1",
        params![percent, is_nearly_full],
        |row| row.get(0),
    )?;
    let Some(segment) = sparsest else { return Ok(Sweep::Done) };
    let (mut moved, mut bytes, mut reader) = (Vec::new(), 0, payloads.files.reader());
    while bytes < STEP_BYTES
        && let Some(members) = take_chunk(connection, segment)?
    {
        for pair in members.as_chunks::<8>().0.as_chunks::<2>().0 {
            let [mailbox, seq] = pair.map(i64::from_be_bytes);
            let found = query_one(
                connection,
                "SELECT segment, row, len, checksum FROM envelope JOIN mailbox ON mailbox.id = ?1
                 WHERE mailbox = ?1 AND seq = ?2 AND segment = ?3 AND class < 2 AND seq > swept",
                [mailbox, seq, segment],
                |row| location(row, 0),
            )?;
            let Some(Location::Extent(extent)) = found else { continue };
            let payload = reader.read(extent).map_err(io_fault)?.ok_or(SqliteError::Damaged)?;
            bytes += extent.len;
            moved.push(((mailbox, seq), payload));
        }
    }
    // The segment has live bytes that no envelope accounts for.
    if moved.is_empty() {
        return Err(SqliteError::Damaged.into());
    }
    let moved: Vec<Payload<'_>> = moved.iter().map(|(key, bytes)| (*key, &bytes[..])).collect();
    for (((mailbox, seq), _), location) in moved.iter().zip(payloads.write(connection, &moved)?) {
        let [segment, row, len, checksum] = location.columns();
        execute(
            connection,
            "UPDATE envelope SET segment = ?3, row = ?4, len = ?5, checksum = ?6
             WHERE mailbox = ?1 AND seq = ?2",
            [*mailbox, *seq, segment, row, len, checksum],
        )?;
    }
    // The old copies need no holes, because the next steps remove the whole file.
    payloads::release(connection, segment, bytes)?;
    Ok(Sweep::More)
}

/// Deletes a segment's first chunk and returns its members.
fn take_chunk(connection: &Connection, segment: i64) -> Result<Option<Vec<u8>>, StoreError> {
    query_one(
        connection,
        "DELETE FROM chunk
         WHERE segment = ?1 AND start = (SELECT min(start) FROM chunk WHERE segment = ?1)
         RETURNING members",
        [segment],
        |row| row.get(0),
    )
}
