//! Reads that run concurrently with the writer.

use rusqlite::{Connection, params};
use tortalk_model::limits::ENVELOPE_BYTES_MAX;
use tortalk_model::{Epoch, MailboxKey, UnixMillis};
use tortalk_rpc::EnvelopeBytes;
use tortalk_sqlite::SqliteError;

use super::segment_files::SegmentFiles;
use super::values::{Location, array, card, location, number};
use super::{io_fault, query_one, totals};
use crate::store::columns::signed;
use crate::store::{Queued, Reader, StoreError, StoredCard, Totals};

/// Snapshots that a read tries before it reports an envelope's bytes as damaged. Maintenance may
/// have moved or erased them since the snapshot began.
const SNAPSHOTS_MAX: usize = 3;

/// Reads the database. Each call sees the data committed when it starts.
#[derive(Debug)]
pub struct SqliteReader {
    connection: Connection,
    files: SegmentFiles,
}

impl SqliteReader {
    pub(super) const fn new(connection: Connection, files: SegmentFiles) -> Self {
        Self { connection, files }
    }

    /// As [`Reader::queued`]. Returns `None` if an envelope's bytes are unreadable.
    fn try_queued(
        &self,
        mailbox: &MailboxKey,
        after: u64,
        count: usize,
        mut bytes_left: usize,
    ) -> Result<Option<Vec<Queued>>, StoreError> {
        let statement = self.connection.prepare_cached(
            "SELECT seq, content.bytes, segment, envelope.row, len, checksum
             FROM mailbox
             JOIN envelope ON envelope.mailbox = mailbox.id AND seq > max(?2, cursor)
             LEFT JOIN content ON segment = 0 AND content.row = envelope.row
             WHERE mailbox.key = ?1 AND class < 2
             ORDER BY seq LIMIT ?3",
        );
        let mut statement = statement.map_err(SqliteError::from)?;
        let params = params![&mailbox.as_bytes()[..], signed(after), signed(count)];
        let rows = statement.query_map(params, |row| {
            Ok((number(row, 0)?, row.get::<_, Option<Vec<u8>>>(1)?, location(row, 2)?))
        });
        let (mut chosen, mut extents) = (Vec::new(), Vec::new());
        for row in rows.map_err(SqliteError::from)? {
            let (seq, content, location) = row.map_err(SqliteError::from)?;
            let (len, extent) = match (&content, location) {
                (None, Location::Extent(extent)) => (extent.len as usize, Some(extent)),
                (Some(content), Location::Row(_)) => (content.len(), None),
                _ => return Ok(None),
            };
            if len > ENVELOPE_BYTES_MAX {
                return Ok(None);
            }
            let Some(left) = bytes_left.checked_sub(len) else { break };
            bytes_left = left;
            chosen.push((seq, content));
            extents.extend(extent);
        }
        let Some(read) = self.files.reader().read_all(&extents).map_err(io_fault)? else {
            return Ok(None);
        };
        let mut read = read.into_iter();
        let queued = chosen.into_iter().map(|(seq, content)| {
            let envelope = EnvelopeBytes::try_from(content.or_else(|| read.next())?).ok()?;
            Some(Queued { seq, envelope })
        });
        Ok(queued.collect())
    }
}

impl Reader for SqliteReader {
    fn epoch(&mut self) -> Result<Epoch, StoreError> {
        let epoch =
            query_one(&self.connection, "SELECT epoch FROM relay", [], |row| array(row, 0))?;
        Ok(Epoch::from_bytes(epoch.ok_or(SqliteError::Damaged)?))
    }

    fn queued(
        &mut self,
        mailbox: &MailboxKey,
        after: u64,
        count: usize,
        bytes: usize,
    ) -> Result<Vec<Queued>, StoreError> {
        for _ in 0..SNAPSHOTS_MAX {
            if let Some(found) = self.try_queued(mailbox, after, count, bytes)? {
                return Ok(found);
            }
        }
        Err(SqliteError::Damaged.into())
    }

    fn card(&mut self, mailbox: &MailboxKey) -> Result<Option<StoredCard>, StoreError> {
        query_one(
            &self.connection,
            "SELECT card.seq, card.blob, card.signature, card.put_at
             FROM mailbox JOIN card ON card.mailbox = mailbox.id
             WHERE mailbox.key = ?1",
            [&mailbox.as_bytes()[..]],
            card,
        )
    }

    fn totals(&mut self) -> Result<Totals, StoreError> {
        totals(&self.connection)
    }

    fn waiting(&mut self) -> Result<u64, StoreError> {
        let sql = "SELECT coalesce(sum(stamped_count + stranger_count), 0) FROM mailbox";
        Ok(query_one(&self.connection, sql, [], |row| number(row, 0))?.unwrap_or(0))
    }

    fn oldest_expiry(&mut self) -> Result<Option<UnixMillis>, StoreError> {
        let sql = "SELECT min((SELECT expires_at FROM envelope
                       WHERE mailbox = mailbox.id AND seq > cursor AND class < 2
                       ORDER BY seq LIMIT 1))
                   FROM mailbox WHERE stamped_count + stranger_count > 0";
        let oldest = query_one(&self.connection, sql, [], |row| row.get::<_, Option<i64>>(0))?;
        Ok(oldest.flatten().map(|time| UnixMillis(time.unsigned_abs())))
    }
}
