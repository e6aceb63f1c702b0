//! The wrappers that are carried for everyone. They belong to nobody, so damage only drops them.

use tortalk_model::wrapper::{Head, Wrapper, WrapperId};
use tortalk_records::{PoolEntry, PoolWrite};

use crate::error::StoreError;
use crate::store::Store;

impl Store {
    pub(crate) fn apply_to_pool(&self, write: &PoolWrite) -> Result<(), StoreError> {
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
            _ => Ok(0),
        }
        .map(drop)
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
