//! The records of linked devices.

use tortalk_model::bytes::{Reader, Writer};
use tortalk_records::DeviceWrite;
use zeroize::Zeroizing;

use crate::ids::{NO_ROW, Tag};
use crate::sealed_column::{ColumnAad, Table};
use crate::stale_rows::StaleTable;
use crate::vault::ProfileKey;
use crate::{Direction, Store, StoreError};

/// A key and its value.
type Record = (Vec<u8>, Vec<u8>);

impl Store {
    /// Returns the values of [`DeviceWrite::Record`].
    ///
    /// # Errors
    /// If the database cannot be read or a row is damaged.
    pub fn device_records(&self) -> Result<Vec<Record>, StoreError> {
        let query = "SELECT id, tag, sealed FROM device_record ORDER BY id";
        let found = self.db.rows(query, [], |row| Ok((row.get(0)?, row.get(1)?, row.get(2)?)))?;
        let open = |(id, tag, sealed): (i64, Tag, Vec<u8>)| {
            open_record(&self.db.key, &tag, &sealed).map_err(|_| Table::DeviceRecord.damaged(id))
        };
        found.into_iter().map(open).collect()
    }

    pub(crate) fn apply_to_devices(&mut self, write: &DeviceWrite) -> Result<(), StoreError> {
        match write {
            DeviceWrite::Record(key, value) => self.put_device_record(key, value),
            DeviceWrite::Merge(replica) => self.merge_replica(replica, true),
            DeviceWrite::History(replica) => self.merge_replica(replica, false),
            DeviceWrite::Tombstone(id) if !self.db.is_known(id)? => {
                self.db.put_id(id, Direction::Incoming as i64, NO_ROW)
            }
            DeviceWrite::Hidden(message) => {
                let conversation = self.intern_conversation(&message.contact)?;
                self.put_hidden(conversation, message).map(drop)
            }
            DeviceWrite::Avatar(of, avatar) => self.put_avatar(of, avatar),
            _ => Ok(()),
        }
    }

    fn put_device_record(&mut self, key: &[u8], value: &[u8]) -> Result<(), StoreError> {
        let tag = record_tag(&self.db.key, key);
        let exists = "SELECT 1 FROM device_record WHERE tag = ?1";
        if key.first().is_some_and(|kind| kind % 2 == 1)
            && self.db.row(exists, [tag], |_| Ok(()))?.is_some()
        {
            self.mark_erased(StaleTable::DeviceRecord);
        }
        if value.is_empty() {
            return self.db.execute("DELETE FROM device_record WHERE tag = ?1", [tag]).map(drop);
        }
        let plaintext = Zeroizing::new(Writer::new().bytes8(key).raw(value).into_vec());
        let sealed = record_aad(&tag).seal(&self.db.key, &mut *self.entropy, &plaintext);
        let put = "INSERT INTO device_record (tag, sealed) VALUES (?1, ?2)
                   ON CONFLICT (tag) DO UPDATE SET sealed = excluded.sealed";
        self.db.execute(put, (tag, sealed)).map(drop)
    }
}

pub(crate) fn record_tag(profile_key: &ProfileKey, key: &[u8]) -> Tag {
    profile_key.tag("store/device-record", key)
}

pub(crate) fn record_aad(tag: &Tag) -> ColumnAad {
    ColumnAad::new(Table::DeviceRecord, 0).bytes(tag)
}

pub(crate) fn open_record(
    key: &ProfileKey,
    tag: &Tag,
    sealed: &[u8],
) -> Result<Record, StoreError> {
    record_aad(tag).open(key, sealed, |bytes| {
        let mut reader = Reader::new(bytes);
        Ok((reader.bytes8("key", u8::MAX.into())?.to_vec(), reader.rest().to_vec()))
    })
}
