//! The state machine's queries.

use tortalk_keys::relay::RelayAddress;
use tortalk_model::limits::RESEND_MESSAGES_MAX;
use tortalk_model::wrapper::{Wrapper, WrapperId};
use tortalk_model::{
    ChainId, Envelope, EnvelopeId, IdentityKey, MailboxKey, MessageId, PurgeHash, PurgeKey,
    UnixMillis,
};
use tortalk_records::{
    Annotations, CardOwed, Carried, Contact, ContactRequest, Conversation, DevicePeer,
    HeldEnvelope, IncomingMessage, OutgoingMessage, Read, RegisteredMailbox, RelayEpoch,
    RepairState, WaitingActions,
};
use tortalk_seal::TimerSetting;

use crate::apply::column_of_time;
use crate::error::StoreError;
use crate::evidence::Proofs;
use crate::messages::{Direction, Fixed, MessageRow, message_columns, seen_aad, unopened_aad};
use crate::sealed_column::{ColumnAad, Table};
use crate::store::{
    ADOPTED, CARD_OWED, CARDS, EXPOSED, INVITES, KNOWN_UNTIL, PARTINGS, RELAY_EPOCHS, RELAYS,
    RESTORED, Store, meta, meta_aad,
};
use crate::{actions, rows, timers};

const DUE: &str = message_columns!(
    "JOIN delivery ON delivery.message = message.id
     WHERE retry_at <= ?1 ORDER BY retry_at, delivery.message LIMIT ?2"
);
const UNFINISHED: &str = message_columns!(
    "WHERE id IN (SELECT message FROM delivery WHERE recipient = ?1 AND retry_at IS NOT NULL
        ORDER BY message LIMIT ?2) ORDER BY id"
);
const ALL_UNFINISHED: &str = message_columns!(
    "WHERE id IN (SELECT message FROM delivery INDEXED BY delivery_due WHERE retry_at IS NOT NULL)
     ORDER BY id"
);
const WRITTEN: &str = message_columns!(
    "WHERE conversation = ?1 AND number >= ?2 AND number <= ?3 ORDER BY number LIMIT 1024"
);
const LATEST_SHOWN: &str =
    message_columns!("WHERE conversation = ?1 AND shown = 1 ORDER BY id DESC LIMIT ?2");
/// The number of latest messages in which [`Read::heard`] looks.
const HEARD_WINDOW: i64 = 1024;
const NEXT_DUE: &str = "SELECT min(retry_at) FROM delivery WHERE retry_at IS NOT NULL";
const PENDING: &str = "SELECT envelope_id FROM envelope
    WHERE person = ?1 AND pending = 1 AND id > ?2 ORDER BY id LIMIT ?3";

const TO_SPREAD: &str = "SELECT envelope_id FROM envelope
    WHERE spreads = 1 AND id > ?1 AND person != ?2
        AND NOT EXISTS (SELECT 1 FROM handed WHERE envelope = envelope.id AND peer = ?2)
    ORDER BY id LIMIT ?3";
const TO_SPREAD_LATE: &str = "SELECT envelope_id FROM envelope
    WHERE carried = 0 AND spreads = 0 AND at_relay = 0 AND pending = 1 AND id > ?1 AND person != ?2
        AND NOT EXISTS (SELECT 1 FROM handed WHERE envelope = envelope.id AND peer = ?2)
    ORDER BY id LIMIT ?3";
const CARRIED_FOR: &str = "SELECT envelope_id FROM envelope
    WHERE mailbox = ?1 AND carried = 1 AND id > ?2
        AND NOT EXISTS (SELECT 1 FROM handed WHERE envelope = envelope.id AND peer = ?3)
    ORDER BY id LIMIT ?4";
const CARRIED: &str = "SELECT person, count(*), sum(size) FROM envelope
    WHERE carried = 1 GROUP BY person";
const WAITING_HERE: &str = "SELECT count(*) FROM envelope
    WHERE carried = 0 AND at_relay = 0
        AND NOT EXISTS (SELECT 1 FROM handed WHERE envelope = envelope.id)";
const PURGED_BY: &str = "SELECT envelope_id FROM envelope WHERE purge = ?1 ORDER BY id";
const HANDED_TO: &str = "SELECT handed.peer FROM handed
    JOIN envelope ON envelope.id = handed.envelope
    WHERE envelope.envelope_id = ?1 ORDER BY handed.peer";
const OWED: &str = "SELECT owed.envelope_id, seen.sealed FROM owed
    JOIN seen ON seen.tag = owed.seen
    WHERE owed.peer = ?1 AND seen.sealed IS NOT NULL ORDER BY owed.envelope_id LIMIT ?2";
/// A `person` id that is never assigned.
const NO_PERSON: i64 = 0;

impl Store {
    /// Returns the number of our envelopes that no peer or relay has acknowledged storing.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    pub fn waiting(&self) -> Result<u64, StoreError> {
        let count = self.db.row(WAITING_HERE, [], |row| row.get::<_, i64>(0))?;
        Ok(count.unwrap_or(0).cast_unsigned())
    }
}

impl Store {
    fn contact_rows(&self) -> Result<Vec<Contact>, StoreError> {
        let found =
            self.db.rows("SELECT id, person, sealed FROM contact ORDER BY id", [], |row| {
                Ok((row.get(0)?, row.get(1)?, row.get::<_, Vec<u8>>(2)?))
            })?;
        found
            .into_iter()
            .map(|(id, person, sealed)| {
                let identity = self.db.identity(person)?;
                let place = ColumnAad::new(Table::Contact, id).number(person);
                place.open(&self.db.key, &sealed, |bytes| rows::read_contact(identity, bytes))
            })
            .collect()
    }
}

impl Read for Store {
    type Error = StoreError;

    fn contacts(&self) -> Result<Vec<Contact>, StoreError> {
        Ok(DevicePeer::separate(self.contact_rows()?).0)
    }

    fn device_peers(&self) -> Result<Vec<DevicePeer>, StoreError> {
        Ok(DevicePeer::separate(self.contact_rows()?).1)
    }

    fn requests(&self) -> Result<Vec<ContactRequest>, StoreError> {
        let found =
            self.db.rows("SELECT id, person, sealed FROM request ORDER BY id", [], |row| {
                Ok((row.get(0)?, row.get(1)?, row.get::<_, Vec<u8>>(2)?))
            })?;
        found
            .into_iter()
            .map(|(id, person, sealed)| {
                let identity = self.db.identity(person)?;
                let place = ColumnAad::new(Table::Request, id).number(person);
                place.open(&self.db.key, &sealed, |bytes| rows::read_request(identity, bytes))
            })
            .collect()
    }

    fn declined(&self, id: &MessageId) -> Result<bool, StoreError> {
        let query = "SELECT 1 FROM declined WHERE tag = ?1";
        Ok(self.db.row(query, [self.db.ids.message(id)], |_| Ok(()))?.is_some())
    }

    fn own_cards(&self) -> Result<Option<(Vec<u8>, Vec<u8>)>, StoreError> {
        let Some(sealed) = meta(&self.db, CARDS)? else { return Ok(None) };
        meta_aad(CARDS).open(&self.db.key, &sealed, rows::read_cards).map(Some)
    }

    fn outgoing(&self, id: &MessageId) -> Result<Option<OutgoingMessage>, StoreError> {
        let found = self.db.message(id, Direction::Outgoing)?;
        let Some(row) = found else { return Ok(None) };
        let message = self.db.outgoing_of(&row, Proofs::Whole)?;
        check_id(&row, id, &message.message_id)?;
        Ok(Some(message))
    }

    /// Returns the earliest first.
    fn due(&self, now: UnixMillis, limit: usize) -> Result<Vec<MessageId>, StoreError> {
        self.db.message_ids(DUE, (column_of_time(now), column_of_limit(limit)))
    }

    fn unfinished(&self, contact: Option<&IdentityKey>) -> Result<Vec<MessageId>, StoreError> {
        let Some(contact) = contact else { return self.db.message_ids(ALL_UNFINISHED, []) };
        self.oldest_unfinished(contact, usize::MAX)
    }

    fn oldest_unfinished(
        &self,
        contact: &IdentityKey,
        limit: usize,
    ) -> Result<Vec<MessageId>, StoreError> {
        let person = self.db.person(contact)?.unwrap_or(NO_PERSON);
        self.db.message_ids(UNFINISHED, (person, column_of_limit(limit)))
    }

    fn written(
        &self,
        contact: &IdentityKey,
        from: u64,
        to: u64,
    ) -> Result<Vec<MessageId>, StoreError> {
        let Some(person) = self.db.person(contact)? else { return Ok(Vec::new()) };
        let column = |number: u64| i64::try_from(number).unwrap_or(i64::MAX);
        self.db.message_ids(WRITTEN, (person, column(from), column(to)))
    }

    /// Considers only messages that [`Read::due`] can return.
    fn next_due(&self) -> Result<Option<UnixMillis>, StoreError> {
        let earliest: Option<Option<i64>> = self.db.row(NEXT_DUE, [], |row| row.get(0))?;
        Ok(earliest.flatten().map(|at| UnixMillis(at.cast_unsigned())))
    }

    fn envelope(&self, id: &EnvelopeId) -> Result<Option<HeldEnvelope>, StoreError> {
        self.db.held(id)
    }

    /// An `after` that is no longer held is treated as `None`.
    fn pending_for(
        &self,
        contact: &IdentityKey,
        after: Option<EnvelopeId>,
        limit: usize,
    ) -> Result<Vec<EnvelopeId>, StoreError> {
        let Some(person) = self.db.person(contact)? else { return Ok(Vec::new()) };
        let after = self.row_after(after)?;
        self.db.rows(PENDING, (person, after, column_of_limit(limit)), |row| {
            row.get(0).map(EnvelopeId::from_bytes)
        })
    }

    fn holds(&self, id: &EnvelopeId) -> Result<bool, StoreError> {
        Ok(self.db.envelope_row(id)?.is_some())
    }

    fn is_left_at_relay(&self, id: &EnvelopeId) -> Result<bool, StoreError> {
        let found = self.db.row(
            "SELECT 1 FROM envelope WHERE envelope_id = ?1 AND at_relay = 1",
            [id.as_bytes()],
            |_| Ok(()),
        )?;
        Ok(found.is_some())
    }

    /// Treats `after` like [`Read::pending_for`].
    fn to_spread(
        &self,
        peer: &IdentityKey,
        after: Option<EnvelopeId>,
        limit: usize,
    ) -> Result<Vec<EnvelopeId>, StoreError> {
        let peer = self.db.person(peer)?.unwrap_or(NO_PERSON);
        let after = self.row_after(after)?;
        self.db.rows(TO_SPREAD, (after, peer, column_of_limit(limit)), |row| {
            row.get(0).map(EnvelopeId::from_bytes)
        })
    }

    /// Treats `after` like [`Read::pending_for`].
    fn carried_for(
        &self,
        mailbox: &MailboxKey,
        peer: &IdentityKey,
        after: Option<EnvelopeId>,
        limit: usize,
    ) -> Result<Vec<EnvelopeId>, StoreError> {
        let peer = self.db.person(peer)?.unwrap_or(NO_PERSON);
        let after = self.row_after(after)?;
        let mailbox = self.db.mailbox_tag(mailbox);
        self.db.rows(CARRIED_FOR, (mailbox, after, peer, column_of_limit(limit)), |row| {
            row.get(0).map(EnvelopeId::from_bytes)
        })
    }

    fn carried(&self) -> Result<Vec<Carried>, StoreError> {
        let found = self.db.rows(CARRIED, [], |row| {
            Ok((row.get(0)?, row.get::<_, i64>(1)?, row.get::<_, i64>(2)?))
        })?;
        let of = |(person, envelopes, bytes): (i64, i64, i64)| {
            let (envelopes, bytes) = (envelopes.cast_unsigned(), bytes.cast_unsigned());
            Ok(Carried { giver: self.db.identity(person)?, envelopes, bytes })
        };
        found.into_iter().map(of).collect()
    }

    fn purged_by(&self, hash: &PurgeHash) -> Result<Vec<EnvelopeId>, StoreError> {
        let tag = self.db.purge_tag(hash);
        self.db.rows(PURGED_BY, [tag], |row| row.get(0).map(EnvelopeId::from_bytes))
    }

    fn handed_to(&self, id: &EnvelopeId) -> Result<Vec<IdentityKey>, StoreError> {
        let peers = self.db.rows(HANDED_TO, [id.as_bytes()], |row| row.get(0))?;
        peers.into_iter().map(|peer| self.db.identity(peer)).collect()
    }

    fn purge_key(&self, id: &EnvelopeId) -> Result<Option<PurgeKey>, StoreError> {
        self.db.purge_key(&self.db.ids.envelope(id))
    }

    fn owed_purges(
        &self,
        peer: &IdentityKey,
        limit: usize,
    ) -> Result<Vec<(EnvelopeId, PurgeKey)>, StoreError> {
        let peer = self.db.person(peer)?.unwrap_or(NO_PERSON);
        let found = self.db.rows(OWED, (peer, column_of_limit(limit)), |row| {
            Ok((EnvelopeId::from_bytes(row.get(0)?), row.get::<_, Vec<u8>>(1)?))
        })?;
        let open = |(id, sealed): (EnvelopeId, Vec<u8>)| {
            Ok((
                id,
                seen_aad(&self.db.ids.envelope(&id)).open(
                    &self.db.key,
                    &sealed,
                    rows::read_seen,
                )?,
            ))
        };
        found.into_iter().map(open).collect()
    }

    fn seen(&self, id: &EnvelopeId) -> Result<bool, StoreError> {
        let query = "SELECT 1 FROM seen WHERE tag = ?1";
        Ok(self.db.row(query, [self.db.ids.envelope(id)], |_| Ok(()))?.is_some())
    }

    fn incoming(&self, id: &MessageId) -> Result<Option<IncomingMessage>, StoreError> {
        let found = self.db.message(id, Direction::Incoming)?;
        let Some(row) = found else { return Ok(None) };
        let message = self.db.incoming_of(&row)?;
        check_id(&row, id, &message.message_id)?;
        Ok(Some(message))
    }

    fn heard(&self, contact: &IdentityKey, chain_id: &ChainId) -> Result<Vec<u64>, StoreError> {
        let Some(person) = self.db.person(contact)? else { return Ok(Vec::new()) };
        // Only a chain's first numbers can be missing when it is first seen.
        let erased = self.db.conversation(person)?.erased_in(chain_id);
        let mut numbers: Vec<u64> = (1..=erased.min(RESEND_MESSAGES_MAX as u64)).collect();
        for row in self.db.rows(LATEST_SHOWN, (person, HEARD_WINDOW), MessageRow::from_row)? {
            if row.direction == Direction::Incoming
                && let Fixed::Incoming(fixed) = row.open(&self.db)?.fixed
                && fixed.chain_id == *chain_id
            {
                numbers.push(fixed.counter);
            }
        }
        Ok(numbers)
    }

    fn own_relays(&self) -> Result<Vec<RegisteredMailbox>, StoreError> {
        let Some(sealed) = meta(&self.db, RELAYS)? else { return Ok(Vec::new()) };
        meta_aad(RELAYS).open(&self.db.key, &sealed, rows::read_own_relays)
    }

    fn adopted_relays(&self) -> Result<Vec<RelayAddress>, StoreError> {
        let Some(sealed) = meta(&self.db, ADOPTED)? else { return Ok(Vec::new()) };
        meta_aad(ADOPTED).open(&self.db.key, &sealed, rows::read_adopted_relays)
    }

    fn relay_lives(&self) -> Result<Vec<RelayEpoch>, StoreError> {
        let Some(sealed) = meta(&self.db, RELAY_EPOCHS)? else { return Ok(Vec::new()) };
        meta_aad(RELAY_EPOCHS).open(&self.db.key, &sealed, rows::read_relay_epochs)
    }

    fn key_known_until(&self) -> Result<Option<UnixMillis>, StoreError> {
        let Some(sealed) = meta(&self.db, KNOWN_UNTIL)? else { return Ok(None) };
        meta_aad(KNOWN_UNTIL).open(&self.db.key, &sealed, rows::read_time).map(Some)
    }

    fn card_owed(&self) -> Result<Option<CardOwed>, StoreError> {
        let Some(sealed) = meta(&self.db, CARD_OWED)? else { return Ok(None) };
        meta_aad(CARD_OWED).open(&self.db.key, &sealed, rows::read_card_owed)
    }

    fn latest_written(
        &self,
        contact: &IdentityKey,
        limit: usize,
    ) -> Result<Vec<MessageId>, StoreError> {
        let Some(person) = self.db.person(contact)? else { return Ok(Vec::new()) };
        let params = (person, column_of_limit(limit));
        let found = self.db.rows(LATEST_SHOWN, params, MessageRow::from_row)?;
        let ours = found.iter().filter(|row| row.direction == Direction::Outgoing);
        ours.map(|row| row.id(&self.db)).collect()
    }

    fn conversation(&self, contact: &IdentityKey) -> Result<Conversation, StoreError> {
        Ok(self.db.conversation(self.db.person(contact)?.unwrap_or(NO_PERSON))?.settings)
    }

    fn timers(&self) -> Result<Vec<(IdentityKey, TimerSetting)>, StoreError> {
        let all = self.conversations()?.into_iter();
        Ok(all.filter_map(|(party, settings)| Some((party, settings.timer?))).collect())
    }

    fn own_avatar(&self) -> Result<Option<tortalk_seal::Avatar>, StoreError> {
        self.avatar(&tortalk_records::NOTE_TO_SELF)
    }

    fn sent_avatar(
        &self,
        to: &IdentityKey,
    ) -> Result<Option<tortalk_records::SentAvatar>, StoreError> {
        Ok(self.contact_meta::<crate::avatars::AvatarState>(to)?.sent)
    }

    fn annotations(&self, id: &MessageId) -> Result<Annotations, StoreError> {
        let opened = self.db.any_message(id)?.map(|row| row.open(&self.db)).transpose()?;
        Ok(opened.map(|opened| opened.annotations).unwrap_or_default())
    }

    fn is_deleted(&self, id: &MessageId) -> Result<bool, StoreError> {
        self.db.is_deleted(id)
    }

    fn is_known(&self, id: &MessageId) -> Result<bool, StoreError> {
        self.db.is_known(id)
    }

    fn own_actions_on(&self, target: &MessageId) -> Result<Vec<MessageId>, StoreError> {
        let Some(target) = self.db.any_message(target)? else { return Ok(Vec::new()) };
        self.db.message_ids(actions::OWN_ON, [target.row])
    }

    fn latest_own_actions(
        &self,
        contact: &IdentityKey,
        limit: usize,
    ) -> Result<Vec<MessageId>, StoreError> {
        let conversation = self.db.person(contact)?.unwrap_or(NO_PERSON);
        self.db.message_ids(actions::LATEST_OWN, (conversation, column_of_limit(limit)))
    }

    fn waiting_actions(&self, contact: &IdentityKey) -> Result<WaitingActions, StoreError> {
        self.db.waiting_actions(self.db.person(contact)?.unwrap_or(NO_PERSON))
    }

    fn expired(&self, now: UnixMillis, limit: usize) -> Result<Vec<MessageId>, StoreError> {
        self.db.message_ids(timers::EXPIRED, (column_of_time(now), column_of_limit(limit)))
    }

    fn next_expiry(&self) -> Result<Option<UnixMillis>, StoreError> {
        let earliest: Option<Option<i64>> =
            self.db.row(timers::NEXT_EXPIRY, [], |row| row.get(0))?;
        Ok(earliest.flatten().map(|at| UnixMillis(at.cast_unsigned())))
    }

    fn repair_states(&self) -> Result<Vec<(IdentityKey, RepairState)>, StoreError> {
        self.read_contact_meta()
    }

    fn consents(&self) -> Result<Vec<(IdentityKey, tortalk_records::Consent)>, StoreError> {
        self.read_contact_meta()
    }

    fn off_grid_states(
        &self,
    ) -> Result<Vec<(IdentityKey, tortalk_records::OffGridState)>, StoreError> {
        self.read_contact_meta()
    }

    fn key_chains(&self) -> Result<Vec<(IdentityKey, tortalk_records::KeyChains)>, StoreError> {
        self.db.key_chains()
    }

    fn protection(
        &self,
        id: &MessageId,
    ) -> Result<
        (tortalk_records::Protection, Option<tortalk_seal::key_chain::MessageKey>),
        StoreError,
    > {
        self.db.protection(id)
    }

    fn partings(&self) -> Result<Vec<tortalk_records::Parting>, StoreError> {
        let Some(sealed) = meta(&self.db, PARTINGS)? else { return Ok(Vec::new()) };
        meta_aad(PARTINGS).open(&self.db.key, &sealed, rows::read_partings)
    }

    fn open_invites(&self) -> Result<Vec<tortalk_records::OpenInvite>, StoreError> {
        let Some(sealed) = meta(&self.db, INVITES)? else { return Ok(Vec::new()) };
        meta_aad(INVITES).open(&self.db.key, &sealed, rows::read_open_invites)
    }

    fn to_spread_late(
        &self,
        peer: &IdentityKey,
        after: Option<EnvelopeId>,
        limit: usize,
    ) -> Result<Vec<EnvelopeId>, StoreError> {
        let peer = self.db.person(peer)?.unwrap_or(NO_PERSON);
        let params = (self.row_after(after)?, peer, column_of_limit(limit));
        self.db.rows(TO_SPREAD_LATE, params, |row| row.get(0).map(EnvelopeId::from_bytes))
    }

    fn own_pending(&self, limit: usize) -> Result<Vec<EnvelopeId>, StoreError> {
        let query = "SELECT envelope_id FROM envelope WHERE carried = 0 AND pending = 1
            ORDER BY id LIMIT ?1";
        self.db.rows(query, [column_of_limit(limit)], |row| row.get(0).map(EnvelopeId::from_bytes))
    }

    fn pool(&self) -> Result<Vec<tortalk_records::PoolEntry>, StoreError> {
        self.pool_entries()
    }

    fn pooled(&self, id: WrapperId) -> Result<Option<Wrapper>, StoreError> {
        self.pool_wrapper(id)
    }

    fn uplink_usage(&self) -> Result<tortalk_records::UplinkUsage, StoreError> {
        self.read_uplink_usage()
    }

    fn exposed_mailbox(&self) -> Result<Option<MailboxKey>, StoreError> {
        let Some(sealed) = meta(&self.db, EXPOSED)? else { return Ok(None) };
        meta_aad(EXPOSED).open(&self.db.key, &sealed, rows::read_mailbox).map(Some)
    }

    fn restored_at(&self) -> Result<Option<UnixMillis>, StoreError> {
        let Some(sealed) = meta(&self.db, RESTORED)? else { return Ok(None) };
        meta_aad(RESTORED).open(&self.db.key, &sealed, rows::read_time).map(Some)
    }

    fn unopened(&self) -> Result<Vec<EnvelopeId>, StoreError> {
        let query = "SELECT envelope_id FROM unopened ORDER BY id";
        self.db.rows(query, [], |row| row.get(0).map(EnvelopeId::from_bytes))
    }

    fn unopened_envelope(&self, id: &EnvelopeId) -> Result<Option<Envelope>, StoreError> {
        let found = self.db.row(
            "SELECT id, forget_at, sealed FROM unopened WHERE envelope_id = ?1",
            [id.as_bytes()],
            |row| Ok((row.get(0)?, row.get(1)?, row.get::<_, Vec<u8>>(2)?)),
        )?;
        let Some((row, forget_at, sealed)) = found else { return Ok(None) };
        unopened_aad(row, id, forget_at)
            .open(&self.db.key, &sealed, |bytes| rows::read_unopened(id, bytes))
            .map(Some)
    }
}

impl Store {
    /// Returns an envelope's row id, or 0, which precedes all rows.
    fn row_after(&self, id: Option<EnvelopeId>) -> Result<i64, StoreError> {
        match id {
            Some(id) => Ok(self.db.envelope_row(&id)?.unwrap_or(0)),
            None => Ok(0),
        }
    }
}

/// Checks the result of a lookup in `message_id`, which is not authenticated.
fn check_id(row: &MessageRow, wanted: &MessageId, found: &MessageId) -> Result<(), StoreError> {
    if wanted == found { Ok(()) } else { Err(Table::Message.damaged(row.row)) }
}

pub(crate) fn column_of_limit(limit: usize) -> i64 {
    i64::try_from(limit).unwrap_or(i64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::{
        ABOVE, BELOW, NEWEST, PAGE, PAGE_AFTER, PAGE_WITH_AFTER, POSITION_OF, PREDECESSOR,
    };
    use crate::{evidence, positions};

    /// Queries that must stay fast with 10,000 envelopes and 100,000 messages use an index, with no
    /// sort and no full table scan.
    #[test]
    fn queries_go_by_their_index() {
        let dir = tempfile::tempdir().expect("a folder");
        let path = dir.path().join("store.sqlite");
        let connection = tortalk_sqlite::open(&path, &crate::schema::SCHEMA).expect("a database");
        for (query, index) in [
            (DUE, "delivery_due"),
            (UNFINISHED, "delivery_pending"),
            (ALL_UNFINISHED, "delivery_due"),
            (actions::WAITING_FOR, "waiting_action_target"),
            (actions::OWN_ON, "relation_target"),
            (actions::LATEST_OWN, "relation_of"),
            (timers::EXPIRED, "timer_expiry"),
            (timers::NEXT_EXPIRY, "timer_expiry"),
            (crate::deletion::CLEARABLE, "message_of"),
            (crate::ids::BY_ID, "PRIMARY KEY"),
            (WAITING_HERE, "envelope_here"),
            (evidence::LONG_INLINE_PROOFS, "evidence_long"),
            (WRITTEN, "message_number"),
            (LATEST_SHOWN, "message_of"),
            (NEXT_DUE, "delivery_due"),
            (PENDING, "envelope_pending"),
            (TO_SPREAD, "envelope_spreads"),
            (TO_SPREAD_LATE, "envelope_late"),
            (CARRIED_FOR, "envelope_mailbox"),
            (CARRIED, "envelope_carried"),
            (PURGED_BY, "envelope_purge"),
            (OWED, "PRIMARY KEY"),
            (PAGE, "INTEGER PRIMARY KEY"),
            (PAGE_AFTER, "INTEGER PRIMARY KEY"),
            (PAGE_WITH_AFTER, "message_of"),
            (ABOVE, "message_place"),
            (BELOW, "message_place"),
            (PREDECESSOR, "message_place"),
            (positions::BELOW, "message_place"),
            (positions::LAST, "message_place"),
            (positions::TAIL, "message_place"),
            (POSITION_OF, "INTEGER PRIMARY KEY"),
            (NEWEST, "message_of"),
        ] {
            let mut plan = connection.prepare(&format!("EXPLAIN QUERY PLAN {query}")).expect("SQL");
            let count = plan.parameter_count();
            let steps: Vec<String> = plan
                .query_map(rusqlite::params_from_iter(vec![1; count]), |row| row.get(3))
                .expect("a plan")
                .collect::<Result<_, _>>()
                .expect("its steps");
            let plan = steps.join("; ");
            assert!(plan.contains(index), "{query}\n{plan}");
            assert!(!plan.contains("TEMP B-TREE"), "{query}\n{plan}");
            for step in &steps {
                // `known` is the list of conversations.
                let is_full_scan = step.starts_with("SCAN") && step != "SCAN known";
                assert!(!is_full_scan || step.contains("INDEX"), "{query}\n{plan}");
            }
        }
    }
}
