//! The wrappers that are carried for everyone. They belong to nobody, so damage only drops them.

use tortalk_model::wrapper::{Head, Wrapper, WrapperId};
use tortalk_records::{PoolEntry, PoolWrite, UplinkUsage};

use crate::error::StoreError;
use crate::rows;
use crate::store::{Store, meta, meta_aad};

/// The name of the row in `meta` with the five numbers of [`UplinkUsage`], each of 8 bytes.
pub(crate) const UPLINK: &str = "uplink";

impl Store {
    pub(crate) fn apply_to_pool(&mut self, write: &PoolWrite) -> Result<(), StoreError> {
        match write {
            PoolWrite::Put(entry, wrapper) => {
                let [id, work, mark] = [entry.id.0, entry.work, entry.mark].map(u64::cast_signed);
                let row = (id, work, mark, entry.head.as_bytes(), wrapper.as_bytes());
                self.db.execute("REPLACE INTO pool VALUES (?1, ?2, ?3, ?4, ?5)", row)
            }
            PoolWrite::Drop(id) => {
                self.db.execute("DELETE FROM pool WHERE id = ?1", [id.0.cast_signed()])
            }
            PoolWrite::Clear => self.db.execute("DELETE FROM pool", []),
            PoolWrite::Mark(id, mark) => {
                let row = [id.0, *mark].map(u64::cast_signed);
                self.db.execute("UPDATE pool SET mark = ?2 WHERE id = ?1", row)
            }
            PoolWrite::Usage(usage) => {
                let words =
                    [usage.day, usage.bytes, usage.mined_bytes, usage.errands, usage.answers];
                let bytes = rows::location(words.map(u64::to_be_bytes).as_flattened());
                return self.put_meta(UPLINK, &bytes);
            }
            _ => Ok(0),
        }
        .map(drop)
    }

    pub(crate) fn read_uplink_usage(&self) -> Result<UplinkUsage, StoreError> {
        let mut usage = UplinkUsage::default();
        let Some(sealed) = meta(&self.db, UPLINK)? else { return Ok(usage) };
        let bytes = meta_aad(UPLINK).open(&self.db.key, &sealed, rows::read_location)?;
        if let Some(words) = bytes.as_chunks().0.first_chunk() {
            [usage.day, usage.bytes, usage.mined_bytes, usage.errands, usage.answers] =
                words.map(u64::from_be_bytes);
        }
        Ok(usage)
    }

    pub(crate) fn pool_entries(&self) -> Result<Vec<PoolEntry>, StoreError> {
        let rows = self.db.rows("SELECT id, work, mark, head FROM pool", [], |row| {
            let number = |column| row.get(column).map(i64::cast_unsigned);
            let (id, work, mark) = (WrapperId(number(0)?), number(1)?, number(2)?);
            let head = Head::parse(&row.get::<_, Vec<u8>>(3)?).ok();
            Ok(head.map(|head| PoolEntry::new(id, head, work, mark)))
        })?;
        Ok(rows.into_iter().flatten().collect())
    }

    pub(crate) fn pool_wrapper(&self, id: WrapperId) -> Result<Option<Wrapper>, StoreError> {
        let query = "SELECT wrapper FROM pool WHERE id = ?1";
        let bytes = self.db.row(query, [id.0.cast_signed()], |row| row.get(0))?;
        Ok(bytes.and_then(|bytes| Wrapper::parse(bytes).ok()).filter(|wrapper| wrapper.id() == id))
    }
}
