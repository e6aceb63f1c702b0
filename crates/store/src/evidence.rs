//! Delivery evidence and deduplicated proofs.
//!
//! A receipt or storage receipt covers up to 256 messages and is evidence for each. Such a proof
//! is stored once in the `proof` table and referenced by the evidence. Short proofs, which are the
//! majority, are stored inline.

use std::sync::Arc;

use tortalk_model::{EnvelopeId, MessageId, RelayKey, UnixMillis};
use tortalk_records::Evidence;

use crate::db::{Db, SharedProof};
use crate::error::StoreError;
use crate::messages::Direction;
use crate::rows;
use crate::sealed_column::{ColumnAad, Table};
use crate::store::{PROOFS_DELETED_UP_TO, Store, meta, meta_aad};

/// Maximum size of an inline proof; a separate row would take as much space. Longer inline proofs
/// are found by looking for sealed columns of more than 640 bytes.
const INLINE_PROOF_MAX: usize = 512;
/// Number of evidence rows processed per batch of background work.
const BATCH_ROWS: i64 = 8;
pub(crate) const LONG_INLINE_PROOFS: &str = "SELECT id, message, tag, sealed FROM evidence
    WHERE proof IS NULL AND length(sealed) > 640 LIMIT ?1";

/// Selects whether evidence is read with its proofs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Proofs {
    /// With the complete proofs.
    Whole,
    /// Without proofs, which are not needed to display a message's state.
    Omitted,
}

impl Store {
    pub(crate) fn put_evidence(
        &mut self,
        message: i64,
        message_id: &MessageId,
        evidence: &Evidence,
    ) -> Result<(), StoreError> {
        let tag = self.db.evidence_tag(message_id, evidence);
        let known = self.db.row(
            "SELECT 1 FROM evidence WHERE message = ?1 AND tag = ?2",
            (message, tag),
            |_| Ok(()),
        )?;
        if known.is_some() {
            return Ok(());
        }
        let id = self.db.next_id("SELECT ifnull(max(id), 0) + 1 FROM evidence")?;
        let (proof, sealed) = self.seal_evidence(id, message, &tag, evidence)?;
        self.db.execute(
            "INSERT INTO evidence (id, message, tag, proof, sealed) VALUES (?1, ?2, ?3, ?4, ?5)",
            (id, message, tag, proof, sealed),
        )?;
        Ok(())
    }

    pub(crate) fn drop_relay_evidence(
        &mut self,
        message_id: &MessageId,
        relay: RelayKey,
    ) -> Result<(), StoreError> {
        let found = self.db.message_row(message_id, Direction::Outgoing)?;
        let Some((row, _)) = found else { return Ok(()) };
        let any = UnixMillis(0);
        let evidence = Evidence::AtRelay { relay, at: any, store_until: any, proof: [].into() };
        let tag = self.db.evidence_tag(message_id, &evidence);
        let proof: Option<Option<i64>> = self.db.row(
            "SELECT proof FROM evidence WHERE message = ?1 AND tag = ?2",
            (row, tag),
            |found| found.get(0),
        )?;
        self.db.execute("DELETE FROM evidence WHERE message = ?1 AND tag = ?2", (row, tag))?;
        proof.flatten().map_or(Ok(()), |proof| self.drop_unused_proof(proof))
    }

    pub(crate) fn drop_all_evidence(&mut self, message: i64) -> Result<(), StoreError> {
        let query = "SELECT proof FROM evidence WHERE message = ?1 AND proof IS NOT NULL";
        let proofs: Vec<i64> = self.db.rows(query, [message], |row| row.get(0))?;
        self.db.execute("DELETE FROM evidence WHERE message = ?1", [message])?;
        self.conversations.forget_receipt(message);
        proofs.into_iter().try_for_each(|proof| self.drop_unused_proof(proof))
    }

    fn drop_unused_proof(&self, proof: i64) -> Result<(), StoreError> {
        self.db.last_proof.replace(None);
        self.db.execute(
            "DELETE FROM proof
             WHERE id = ?1 AND NOT EXISTS (SELECT 1 FROM evidence WHERE proof = ?1)",
            [proof],
        )?;
        Ok(())
    }

    /// Returns the last row of `evidence` whose proof was removed.
    fn proof_cursor(&self) -> Result<i64, StoreError> {
        let Some(sealed) = meta(&self.db, PROOFS_DELETED_UP_TO)? else { return Ok(0) };
        meta_aad(PROOFS_DELETED_UP_TO).open(&self.db.key, &sealed, rows::read_row)
    }

    /// Moves that cursor back after a deletion, because the ids above the last row are used again.
    pub(crate) fn rewind_proof_cursor(&mut self) -> Result<(), StoreError> {
        let last = self.db.next_id("SELECT ifnull(max(id), 0) FROM evidence")?;
        if self.proof_cursor()? > last {
            self.put_meta(PROOFS_DELETED_UP_TO, &rows::row(last))?;
        }
        Ok(())
    }

    /// Removes the proofs from one batch of the oldest evidence received before `before`, in its
    /// own transaction. Returns true if there may be more.
    // req: DLV-35
    pub(crate) fn forget_old_proofs(&mut self, before: UnixMillis) -> Result<bool, StoreError> {
        let mut last = self.proof_cursor()?;
        let next = "SELECT id, message, tag, proof, sealed FROM evidence
            WHERE id > ?1 ORDER BY id LIMIT ?2";
        let found = self.db.rows(next, (last, BATCH_ROWS), |row| {
            let (id, message, proof): (i64, i64, Option<i64>) =
                (row.get(0)?, row.get(1)?, row.get(3)?);
            Ok((id, message, row.get::<_, [u8; 16]>(2)?, proof, row.get::<_, Vec<u8>>(4)?))
        })?;
        let mut old = Vec::new();
        for (id, message, tag, proof, sealed) in found {
            let place = evidence_aad(id, message, &tag, proof);
            let evidence = place.open(&self.db.key, &sealed, rows::read_evidence)?;
            if received_at(&evidence) >= before {
                break;
            }
            old.push((id, message, tag, proof, evidence));
        }
        if old.is_empty() {
            return Ok(false);
        }
        self.in_own_transaction(|store| {
            for (id, message, tag, proof, mut evidence) in old {
                last = id;
                let Some(own) = proof_of(&mut evidence) else { continue };
                *own = [].into();
                let (_, sealed) = store.seal_evidence(id, message, &tag, &evidence)?;
                let put = "UPDATE evidence SET proof = NULL, sealed = ?2 WHERE id = ?1";
                store.db.execute(put, (id, sealed))?;
                proof.map_or(Ok(()), |proof| store.drop_unused_proof(proof))?;
            }
            store.put_meta(PROOFS_DELETED_UP_TO, &rows::row(last))
        })?;
        Ok(true)
    }

    /// Moves one batch of long inline proofs, written by an earlier version, to the `proof` table,
    /// in its own transaction. Returns true if there may be more.
    pub(crate) fn share_long_proofs(&mut self) -> Result<bool, StoreError> {
        let found = self.db.rows(LONG_INLINE_PROOFS, [BATCH_ROWS], |row| {
            Ok((row.get(0)?, row.get(1)?, row.get::<_, [u8; 16]>(2)?, row.get::<_, Vec<u8>>(3)?))
        })?;
        if found.is_empty() {
            return Ok(false);
        }
        self.in_own_transaction(|store| {
            for (id, message, tag, sealed) in found {
                let evidence = evidence_aad(id, message, &tag, None).open(
                    &store.db.key,
                    &sealed,
                    rows::read_evidence,
                )?;
                let (proof, sealed) = store.seal_evidence(id, message, &tag, &evidence)?;
                let put = "UPDATE evidence SET proof = ?2, sealed = ?3 WHERE id = ?1";
                store.db.execute(put, (id, proof, sealed))?;
            }
            Ok(())
        })?;
        Ok(true)
    }

    /// Returns the values of the `proof` and `sealed` columns for a piece of evidence.
    fn seal_evidence(
        &mut self,
        id: i64,
        message: i64,
        tag: &[u8; 16],
        evidence: &Evidence,
    ) -> Result<(Option<i64>, Vec<u8>), StoreError> {
        let mut own = evidence.clone();
        let mut proof = None;
        if let Some((begins, shared)) = split_proof(evidence) {
            proof = Some(self.put_proof(shared)?);
            if let Some(proof) = proof_of(&mut own) {
                *proof = begins.into();
            }
        }
        let place = evidence_aad(id, message, tag, proof);
        let sealed = place.seal(&self.db.key, &mut *self.entropy, &rows::evidence(&own));
        Ok((proof, sealed))
    }

    /// Stores a proof unless it exists, and returns its row id.
    fn put_proof(&mut self, bytes: &[u8]) -> Result<i64, StoreError> {
        if let Some(last) = &*self.db.last_proof.borrow()
            && *last.bytes == *bytes
        {
            return Ok(last.id);
        }
        let tag = self.db.proof_tag(bytes);
        let known = self.db.row("SELECT id FROM proof WHERE tag = ?1", [tag], |row| row.get(0))?;
        let id = match known {
            Some(id) => id,
            None => {
                let id = self.db.next_id("SELECT ifnull(max(id), 0) + 1 FROM proof")?;
                let place = ColumnAad::new(Table::Proof, id).bytes(&tag);
                let sealed = place.seal(&self.db.key, &mut *self.entropy, &rows::proof(bytes));
                self.db.execute(
                    "INSERT INTO proof (id, tag, sealed) VALUES (?1, ?2, ?3)",
                    (id, tag, sealed),
                )?;
                id
            }
        };
        self.db.last_proof.replace(Some(SharedProof { id, bytes: bytes.into() }));
        Ok(id)
    }
}

impl Db {
    /// Returns all evidence for an outgoing message, oldest first.
    pub(crate) fn evidence_for(
        &self,
        message: i64,
        proofs: Proofs,
    ) -> Result<Vec<Evidence>, StoreError> {
        let found = self.rows(
            "SELECT id, tag, proof, sealed FROM evidence WHERE message = ?1 ORDER BY id",
            [message],
            |row| Ok((row.get(0)?, row.get(1)?, row.get(2)?, row.get::<_, Vec<u8>>(3)?)),
        )?;
        let open = |(id, tag, proof, sealed): (i64, [u8; 16], Option<i64>, Vec<u8>)| {
            let place = evidence_aad(id, message, &tag, proof);
            let mut evidence = place.open(&self.key, &sealed, rows::read_evidence)?;
            match (proofs, proof, proof_of(&mut evidence)) {
                (Proofs::Omitted, _, Some(own)) => *own = [].into(),
                (Proofs::Whole, Some(shared), Some(own)) => {
                    let shared = self.shared_proof(shared)?;
                    *own = if own.is_empty() { shared } else { [&**own, &*shared].concat().into() };
                }
                _ => {}
            }
            Ok(evidence)
        };
        found.into_iter().map(open).collect()
    }

    pub(crate) fn shared_proof(&self, id: i64) -> Result<Arc<[u8]>, StoreError> {
        let mut last = self.last_proof.borrow_mut();
        if let Some(last) = last.as_ref().filter(|last| last.id == id) {
            return Ok(Arc::clone(&last.bytes));
        }
        let (tag, sealed) = self
            .row("SELECT tag, sealed FROM proof WHERE id = ?1", [id], |row| {
                Ok((row.get::<_, [u8; 16]>(0)?, row.get::<_, Vec<u8>>(1)?))
            })?
            .ok_or_else(|| Table::Proof.damaged(id))?;
        let place = ColumnAad::new(Table::Proof, id).bytes(&tag);
        let bytes: Arc<[u8]> = place.open(&self.key, &sealed, rows::read_proof)?.into();
        *last = Some(SharedProof { id, bytes: Arc::clone(&bytes) });
        Ok(bytes)
    }

    pub(crate) fn proof_tag(&self, bytes: &[u8]) -> [u8; 16] {
        self.key.tag("store/proof", bytes)
    }

    pub(crate) fn evidence_tag(&self, message_id: &MessageId, evidence: &Evidence) -> [u8; 16] {
        self.key.tag("store/evidence", &rows::evidence_dedup_key(message_id, evidence))
    }
}

/// Builds an evidence row's associated data. `proof` is included only if set, so rows that predate
/// the column remain valid.
pub(crate) fn evidence_aad(id: i64, message: i64, tag: &[u8; 16], proof: Option<i64>) -> ColumnAad {
    let place = ColumnAad::new(Table::Evidence, id).number(message).bytes(tag);
    match proof {
        Some(proof) => place.number(proof),
        None => place,
    }
}

const fn received_at(evidence: &Evidence) -> UnixMillis {
    match evidence {
        Evidence::Handed { at, .. }
        | Evidence::Receipt { at, .. }
        | Evidence::Cancelled { at }
        | Evidence::GaveUp { at }
        | Evidence::AtRelay { at, .. } => *at,
    }
}

fn proof_of(evidence: &mut Evidence) -> Option<&mut Arc<[u8]>> {
    match evidence {
        Evidence::Receipt { proof, .. } | Evidence::AtRelay { proof, .. } => Some(proof),
        Evidence::Handed { .. } | Evidence::Cancelled { .. } | Evidence::GaveUp { .. } => None,
    }
}

/// Splits a long proof into its per-message part and its shared part.
fn split_proof(evidence: &Evidence) -> Option<(&[u8], &[u8])> {
    let (proof, own) = match evidence {
        Evidence::Receipt { proof, .. } => (proof, 0),
        // The message's envelope id comes first, followed by the relay's receipt.
        Evidence::AtRelay { proof, .. } => (proof, EnvelopeId::LEN),
        Evidence::Handed { .. } | Evidence::Cancelled { .. } | Evidence::GaveUp { .. } => {
            return None;
        }
    };
    (proof.len() > INLINE_PROOF_MAX).then(|| proof.split_at(own))
}

#[cfg(test)]
mod tests;
