//! Salvages the readable data of a damaged database into a new one.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::{CHAIN_GAPS_MAX, RESEND_MESSAGES_MAX};
use tortalk_model::{EnvelopeId, StoreId, UnixMillis};
use tortalk_records::{
    Contact, ContactStatus, DeliveryState, Evidence, MissingRange, PeerChain, Read as _,
    Retirement, Write,
};
use tortalk_sqlite::{DamagedDb, SqliteError};

use crate::conversations;
use crate::db::Db;
use crate::error::{StoreError, sql};
use crate::evidence::Proofs;
use crate::ids::NO_ROW;
use crate::messages::{Direction, Fixed};
use crate::put_messages::is_receipt;
use crate::rows::{self, IncomingState, OutgoingState};
use crate::schema::SCHEMA;
use crate::store::{
    ADOPTED, CARD_OWED, CARDS, EXPOSED, ID_KEY, INVITES, KNOWN_UNTIL, PARTINGS,
    PROOFS_DELETED_UP_TO, RELAY_EPOCHS, RELAYS, RESTORED, STORE, Store, meta, meta_aad,
};
use crate::timers;
use crate::upgrade::{self, KeyCheck};
use crate::vault::ProfileKey;

/// Recorded location of a repaired profile. It matches no real location, so the next start is
/// handled as that of a copy and contacts are asked to resend what is missing.
const REPAIRED: &[u8] = b"repaired";

/// Summary of a salvage.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Salvaged {
    /// Contacts.
    pub contacts: Count,
    /// Visible messages.
    pub messages: Count,
    /// True if nothing was damaged or missing, so no repair was needed.
    pub is_sound: bool,
}

/// Numbers of saved and lost items.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Count {
    /// Items that could be read.
    pub saved: u64,
    /// Items that could not be read, or `None` if the damage hides their number.
    pub lost: Option<u64>,
}

/// Creates a database at `fresh` from the readable data at `damaged`, which is left unchanged. Rows
/// that do not open with the profile's key are omitted. If nothing is readable, the result has no
/// contacts or messages.
///
/// The new database is detected as a copy when it is next opened. `scratch` is the path of a
/// temporary file. Neither `fresh` nor `scratch` may exist.
///
/// # Errors
///
/// [`StoreError::Open`] if the database is from a newer version or the new one cannot be written.
pub fn salvage(
    damaged: &Path,
    fresh: &Path,
    scratch: &Path,
    key: ProfileKey,
    mut entropy: Box<dyn Entropy + Send>,
) -> Result<Salvaged, StoreError> {
    let (mut contacts, mut messages, mut is_sound) = (None, None, false);
    if damaged.exists() {
        let wreck = DamagedDb::open(damaged, &SCHEMA, scratch)?;
        let as_it_was = tortalk_sqlite::open(fresh, &SCHEMA.up_to(wreck.version()))?;
        is_sound = wreck.is_sound();
        wreck.copy_into(&as_it_was)?;
        // These counts use an index, which is usually intact even if its table is not.
        contacts = wreck.number("SELECT count(*) FROM contact");
        messages = wreck.number("SELECT count(*) FROM message WHERE shown = 1");
        // An interrupted upgrade has moved some of them.
        let moved = wreck.number("SELECT count(*) FROM message_new WHERE shown = 1");
        messages = messages.map(|messages| messages + moved.unwrap_or(0));
    }
    let connection =
        upgrade::open(fresh, (&key, KeyCheck::Skipped), &mut *entropy, &mut |_, _| {})?;
    let db = Db::new(connection, key);
    let store_id = StoreId::from_bytes(entropy::array(&mut *entropy));
    let mut store = Store::from_parts(db, entropy, store_id);
    // Dangling references are removed before the commit.
    store.db.connection.execute_batch("PRAGMA foreign_keys = OFF").map_err(sql)?;
    store.begin()?;
    let before = store.db.connection.total_changes();
    let mut came = ReceivedCounters::new();
    store.change(|store| {
        came = store.drop_unreadable_rows()?;
        Ok(())
    })?;
    is_sound &= store.db.connection.total_changes() == before;
    store.change(|store| {
        store.put_meta(STORE, &rows::store_id(&store_id))?;
        if is_sound {
            return Ok(());
        }
        store.recount_unread()?;
        store.keep_deliveries_stopped()?;
        // The effect of an action is lost with its target, so a resent action must not count as a
        // duplicate. Applying one twice changes nothing.
        store.db.execute("DELETE FROM message_id WHERE message = ?1", [NO_ROW])?;
        store.record_lost_messages(&came)
    })?;
    store.put_location(REPAIRED)?;
    store.commit()?;
    let count = |there: Option<i64>, query| {
        let saved = store.db.row(query, [], |row| row.get::<_, i64>(0))?.unwrap_or(0);
        let lost = there.map(|there| there.saturating_sub(saved).max(0).cast_unsigned());
        Ok::<_, StoreError>(Count { saved: saved.cast_unsigned(), lost })
    };
    let salvaged = Salvaged {
        contacts: store.count_contacts(contacts)?,
        messages: count(messages, "SELECT count(*) FROM message WHERE shown = 1")?,
        is_sound,
    };
    // Closing checkpoints everything into the main file.
    store.db.connection.close().map_err(|(_, error)| sql(error))?;
    Ok(salvaged)
}

impl Store {
    /// Counts the contacts without tombstones, given the number of rows before the damage. An
    /// unreadable row is known to be a tombstone only if its successor is readable.
    fn count_contacts(&self, rows_before: Option<i64>) -> Result<Count, StoreError> {
        let rows = self.contacts()?;
        let is_tombstone = |contact: &Contact| {
            contact.standing == ContactStatus::Unwanted
                && matches!(contact.recovery.ended, Some(Retirement::Moved(_)))
        };
        let saved = rows.iter().filter(|contact| !is_tombstone(contact)).count() as u64;
        let readable: BTreeSet<_> = rows.iter().map(|contact| contact.identity).collect();
        let former = rows.iter().filter_map(|contact| contact.recovery.before);
        let lost_tombstones = former.filter(|identity| !readable.contains(identity)).count();
        let known = (rows.len() + lost_tombstones) as u64;
        let lost = rows_before.map(|rows| rows.cast_unsigned().saturating_sub(known));
        Ok(Count { saved, lost })
    }

    /// Deletes all rows that do not open. Returns the counters of the remaining incoming messages.
    fn drop_unreadable_rows(&mut self) -> Result<ReceivedCounters, StoreError> {
        for name in [
            STORE,
            ID_KEY,
            CARDS,
            RELAYS,
            ADOPTED,
            crate::relay_loans::RELAY_LOANS,
            crate::withdrawn_blobs::WITHDRAWN_BLOBS,
            RELAY_EPOCHS,
            KNOWN_UNTIL,
            CARD_OWED,
            EXPOSED,
            INVITES,
            PARTINGS,
            RESTORED,
            PROOFS_DELETED_UP_TO,
            crate::stale_rows::STALE,
            crate::drive::ON_DRIVE,
            crate::pool::UPLINK,
            crate::group_usage::FULL_GROUPS,
        ] {
            let sealed = meta(&self.db, name)?;
            let opens = sealed.is_none_or(|sealed| {
                meta_aad(name).open(&self.db.key, &sealed, |_| Ok(())).is_ok()
            });
            if !opens {
                self.db.execute("DELETE FROM meta WHERE name = ?1", [name])?;
            }
        }
        self.db.load_id_key()?;
        for person in self.ids("SELECT id FROM person")? {
            self.drop_damaged_rows(|store| store.db.identity(person).map(drop))?;
        }
        // A conversation that has lost its row or its settings keeps its messages.
        for id in self.ids("SELECT DISTINCT conversation FROM message")? {
            self.db.execute(conversations::INSERT, [id])?;
        }
        for id in self.ids("SELECT id FROM conversation")? {
            if self.db.conversation(id).is_err() {
                self.db.execute("UPDATE conversation SET sealed = NULL WHERE id = ?1", [id])?;
            }
        }
        // Evidence that references a deleted proof is removed too.
        for proof in self.ids("SELECT id FROM proof")? {
            self.drop_damaged_rows(|store| store.db.shared_proof(proof).map(drop))?;
        }
        self.drop_dangling_rows()?;
        self.drop_damaged_rows(|store| store.contacts().map(drop))?;
        self.drop_damaged_contact_meta::<tortalk_records::RepairState>()?;
        self.drop_damaged_contact_meta::<tortalk_records::Consent>()?;
        self.drop_damaged_contact_meta::<crate::ChatState>()?;
        self.drop_damaged_contact_meta::<crate::avatars::AvatarState>()?;
        self.drop_damaged_contact_meta::<crate::avatars::AvatarPicture>()?;
        self.drop_damaged_contact_meta::<tortalk_records::OffGridState>()?;
        self.drop_damaged_rows(|store| store.requests().map(drop))?;
        self.drop_damaged_rows(|store| store.group_records().map(drop))?;
        self.drop_damaged_rows(|store| store.device_records().map(drop))?;
        self.drop_damaged_rows(|store| store.key_chains().map(drop))?;
        let came = self.drop_damaged_messages()?;
        for message in self.ids("SELECT message FROM attachment")? {
            self.drop_damaged_rows(|store| store.db.attachment(message).map(drop))?;
        }
        for id in self.envelope_ids("SELECT envelope_id FROM envelope")? {
            self.drop_damaged_rows(|store| store.db.held(&id).map(drop))?;
        }
        for id in self.envelope_ids("SELECT envelope_id FROM unopened")? {
            self.drop_damaged_rows(|store| store.unopened_envelope(&id).map(drop))?;
        }
        let with_key = "SELECT tag FROM seen WHERE sealed IS NOT NULL AND length(tag) = 16";
        for tag in self.db.rows(with_key, [], |row| row.get(0))? {
            if self.db.purge_key(&tag).is_err() {
                self.db.execute("DELETE FROM seen WHERE tag = ?1", [tag])?;
            }
        }
        self.drop_dangling_rows()?;
        // A lost message must not look deleted, or it would be refused when it is sent again.
        self.db.execute(
            "DELETE FROM message_id WHERE message != 0 AND message NOT IN (SELECT id FROM message)
                AND message NOT IN (SELECT message FROM nonce WHERE bytes = zeroblob(24))",
            [],
        )?;
        Ok(came)
    }

    /// Repeats `read`, deleting each row that it reports as damaged, until it succeeds.
    fn drop_damaged_rows(
        &self,
        read: impl Fn(&Self) -> Result<(), StoreError>,
    ) -> Result<(), StoreError> {
        loop {
            let Err(error) = read(self) else { return Ok(()) };
            let StoreError::Damaged { table, row } = error else { return Err(error) };
            let dropped =
                self.db.connection.execute(&format!("DELETE FROM {table} WHERE rowid = ?1"), [row]);
            // A missing row cannot be deleted. Whatever references it will detect that.
            if dropped.map_err(sql)? == 0 {
                return Ok(());
            }
        }
    }

    /// Keeps each message whose text opens. Returns the counters of the incoming ones.
    fn drop_damaged_messages(&mut self) -> Result<ReceivedCounters, StoreError> {
        let mut came = ReceivedCounters::new();
        for id in self.ids("SELECT id FROM message ORDER BY id")? {
            let Some(row) = self.db.message_at(id)? else { continue };
            let Ok(opened) = row.open(&self.db) else {
                self.db.execute("DELETE FROM message WHERE id = ?1", [id])?;
                continue;
            };
            self.db.put_id(&opened.id, row.direction as i64, id)?;
            if opened.annotations.group.is_some() {
                self.db.execute(crate::groups::MARK, [row.conversation])?;
            }
            if let Some(seconds) = opened.body().lifetime()
                && self.db.timer(id)?.is_none()
            {
                // The next start limits this to the lifetime.
                self.db.execute(timers::INSERT, (id, seconds, i64::MAX))?;
            }
            // Invisible messages have no counter.
            if let Fixed::Incoming(fixed) = &opened.fixed
                && row.position.is_some()
                && fixed.counter > 0
            {
                let chain = (row.conversation, *fixed.chain_id.as_bytes());
                came.entry(chain).or_default().insert(fixed.counter);
            }
            match row.direction {
                Direction::Incoming if self.db.incoming_state(id).is_err() => {
                    self.put_incoming_state(
                        id,
                        None,
                        &IncomingState { receipt_at: None, read: true },
                    )?;
                }
                Direction::Outgoing => {
                    self.drop_damaged_rows(|store| {
                        store.db.evidence_for(id, Proofs::Whole).map(drop)
                    })?;
                    let receipted = self.db.evidence_for(id, Proofs::Whole)?.iter().any(is_receipt);
                    let stored = self.db.outgoing_state(id);
                    if !stored.is_ok_and(|stored| receipted || !stored.receipted) {
                        // Its progress or its receipt is lost, so retry it. The recipient confirms
                        // a duplicate and does not show it.
                        let state = OutgoingState {
                            envelope_id: None,
                            attempts: 0,
                            next_try: Some(UnixMillis(1)),
                            receipted,
                        };
                        self.db.execute("DELETE FROM delivery WHERE message = ?1", [id])?;
                        self.put_outgoing_state(id, row.conversation, &state)?;
                    }
                }
                Direction::Incoming => {}
            }
        }
        Ok(came)
    }

    /// Deletes rows with dangling foreign keys.
    fn drop_dangling_rows(&self) -> Result<(), StoreError> {
        loop {
            let mut statement =
                self.db.connection.prepare("PRAGMA foreign_key_check").map_err(sql)?;
            let loose = statement
                .query_map([], |row| Ok((row.get::<_, String>(0)?, row.get::<_, Option<i64>>(1)?)))
                .and_then(|rows| rows.collect::<rusqlite::Result<BTreeSet<_>>>())
                .map_err(sql)?;
            if loose.is_empty() {
                return Ok(());
            }
            for (table, row) in loose {
                let dropped = match (table.as_str(), row) {
                    (_, Some(row)) => {
                        let delete = format!("DELETE FROM \"{table}\" WHERE rowid = ?1");
                        self.db.connection.execute(&delete, [row]).map_err(sql)?
                    }
                    // These tables have no row ids.
                    ("handed", None) => self.db.execute(
                        "DELETE FROM handed WHERE envelope NOT IN (SELECT id FROM envelope)
                            OR peer NOT IN (SELECT id FROM person)",
                        [],
                    )?,
                    ("owed", None) => self.db.execute(
                        "DELETE FROM owed WHERE seen NOT IN (SELECT tag FROM seen)
                            OR peer NOT IN (SELECT id FROM person)",
                        [],
                    )?,
                    ("delivery", None) => self.db.execute(
                        "DELETE FROM delivery WHERE message NOT IN (SELECT id FROM message)
                            OR recipient NOT IN (SELECT id FROM person)",
                        [],
                    )?,
                    _ => 0,
                };
                if dropped == 0 {
                    return Err(SqliteError::Internal.into());
                }
            }
        }
    }

    /// Cancels the unconfirmed messages that have no next attempt and have lost the reason. They
    /// would be shown as waiting, and be sent if the contact asked for missing messages.
    fn keep_deliveries_stopped(&mut self) -> Result<(), StoreError> {
        for id in self.ids("SELECT message FROM delivery WHERE retry_at IS NULL")? {
            if !self.db.outgoing_state(id).is_ok_and(|state| !state.receipted) {
                continue;
            }
            let Some(row) = self.db.message_at(id)? else { continue };
            let message_id = row.open(&self.db)?.id;
            if let Some(message) = self.outgoing(&message_id)?
                && !DeliveryState::of(&message).is_final()
            {
                self.add_evidence(&message_id, &Evidence::Cancelled { at: message.written_at })?;
            }
        }
        Ok(())
    }

    /// Recomputes the unread counts, since unread messages may have been lost.
    fn recount_unread(&self) -> Result<(), StoreError> {
        self.db.execute("DELETE FROM unread", [])?;
        self.db.execute(
            "INSERT INTO unread (person, count) SELECT unread_from, count(*) FROM incoming
             WHERE unread_from IS NOT NULL GROUP BY unread_from",
            [],
        )?;
        Ok(())
    }

    /// Records lost incoming messages as gaps, so that their senders are asked to resend them.
    fn record_lost_messages(&mut self, came: &ReceivedCounters) -> Result<(), StoreError> {
        for mut contact in self.contacts()? {
            let Some(chain) = &mut contact.their_chain else { continue };
            let Some(person) = self.db.person(&contact.identity)? else { continue };
            let none = BTreeSet::new();
            let numbers = came.get(&(person, *chain.chain_id.as_bytes())).unwrap_or(&none);
            let erased = self.db.conversation(person)?.erased_in(&chain.chain_id);
            if recompute_gaps(chain, numbers, erased) {
                self.apply_one(&Write::PutContact(Box::new(contact)))?;
            }
        }
        Ok(())
    }

    fn ids(&self, query: &'static str) -> Result<Vec<i64>, StoreError> {
        self.db.rows(query, [], |row| row.get(0))
    }

    fn envelope_ids(&self, query: &'static str) -> Result<Vec<EnvelopeId>, StoreError> {
        self.db.rows(query, [], |row| row.get(0).map(EnvelopeId::from_bytes))
    }
}

/// Counters of incoming messages, by `person` id and chain.
type ReceivedCounters = BTreeMap<(i64, [u8; 8]), BTreeSet<u64>>;

/// Recomputes a chain's gaps from the stored counters above `erased`, the highest that the user has
/// deleted. Returns true if it changed.
fn recompute_gaps(chain: &mut PeerChain, numbers: &BTreeSet<u64>, erased: u64) -> bool {
    let before = chain.clone();
    // Messages after the last stored one are requested at the next start, as for any copy.
    let last = numbers.last().copied().unwrap_or(0).max(erased);
    chain.next = chain.next.min(last.saturating_add(1));
    // If we did not see the chain's start, the earlier messages never arrived.
    let first = numbers.first().copied().unwrap_or(1);
    let start = if first > RESEND_MESSAGES_MAX as u64 { first } else { 1 };
    let mut expected = start.max(erased.saturating_add(1));
    let mut gaps = Vec::new();
    for &number in numbers.range(expected..) {
        if number > expected {
            gaps.push((expected, number - 1));
        }
        expected = number.saturating_add(1);
    }
    // If there are too many gaps, keep the latest.
    let too_many = gaps.len().saturating_sub(CHAIN_GAPS_MAX);
    let since = |from| {
        let known = chain.missing.iter().find(|range| (range.from..=range.to).contains(&from));
        known.map_or(UnixMillis(0), |range| range.since)
    };
    chain.missing = gaps[too_many..]
        .iter()
        .map(|&(from, to)| MissingRange { from, to, since: since(from) })
        .collect();
    *chain != before
}
