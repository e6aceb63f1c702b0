//! The statements of the PostgreSQL store.
//!
//! A queue's tables swing between empty and huge, so the planner's statistics are often wrong.
//! Lookups by many keys are therefore written with `= ANY` or a `LATERAL` subquery that ends in
//! `OFFSET 0`, which leave it no choice but the index.

/// Selects the columns that [`super::rows::locked`] decodes.
macro_rules! select_mailboxes {
    ($rest:literal) => {
        concat!(
            "SELECT id, key, registered_until, first_day, deposit_key, next_seq, cursor,
                 stamped_count, stamped_bytes, stranger_count, stranger_bytes, purged, holder,
                 claim, is_closed
             FROM mailbox ",
            $rest
        )
    };
}

/// Inserts the numbers of the running processes, which are the second key of their advisory locks.
macro_rules! with_processes {
    ($before:literal, $after:literal) => {
        concat!(
            $before,
            "ARRAY(SELECT objid::int4 FROM pg_locks
                   WHERE locktype = 'advisory' AND classid = 1953452652 AND objsubid = 2
                       AND database = (SELECT oid FROM pg_database
                                       WHERE datname = current_database()))",
            $after
        )
    };
}

/// Inserts the size of a row of `card`.
macro_rules! with_card_bytes {
    ($before:literal, $after:literal) => {
        concat!($before, "(octet_length(blob) + 256)", $after)
    };
}

// --- Sessions

/// Overrides server defaults that would hide a warning or confirm a commit too early, and makes the
/// server notice a relay host that has vanished.
pub(super) const SESSION_SETTINGS: &str = "
    SET client_min_messages = warning;
    SET default_transaction_isolation = 'read committed';
    SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 3;
    SELECT set_config('synchronous_commit', CASE current_setting('synchronous_commit')
        WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, false)";
pub(super) const PLANNER_SETTINGS: &str = "
    SET plan_cache_mode = force_generic_plan; SET jit = off; SET enable_seqscan = off;
    SET enable_bitmapscan = off; SET enable_hashjoin = off; SET enable_mergejoin = off";
/// Frees the locks of a paused relay, before the others give up waiting for them.
pub(super) const TIMEOUT_SETTINGS: &str =
    "SET idle_in_transaction_session_timeout = '5s'; SET lock_timeout = '8s'";

pub(super) const BEGIN: &str = "BEGIN";
pub(super) const COMMIT: &str = "COMMIT";
pub(super) const ROLLBACK: &str = "ROLLBACK";

// --- The monitor

/// Without `pg_read_all_stats`, a standby's `sync_state` is null.
pub(super) const PRIMARY: &str = "
    SELECT pg_is_in_recovery(), current_setting('synchronous_standby_names') <> '', EXISTS (
        SELECT FROM pg_stat_replication WHERE coalesce(sync_state IN ('sync', 'quorum'), true)),
        current_setting('fsync')::bool";
/// `pg_control_checkpoint()` would still show the old timeline after a promotion.
pub(super) const LIFE: &str = "
    SELECT system_identifier || '/' || left(pg_walfile_name(pg_current_wal_lsn()), 8)
    FROM pg_control_system()";
/// The lock's key is the SQLite store's application id.
pub(super) const BEGIN_SETUP: &str = "BEGIN; SELECT pg_advisory_xact_lock(1953452652)";
pub(super) const HAS_SCHEMA: &str = "
    SELECT EXISTS (
        SELECT FROM pg_tables WHERE tablename = 'store' AND schemaname = current_schema)";
pub(super) const CREATE_STORE: &str =
    "INSERT INTO store (version, relay_key, epoch, life, first_seq) VALUES (1, $1, $2, $3, 1)";
pub(super) const RENEW_IF_MOVED: &str = "UPDATE store SET epoch = $1, life = $2 WHERE life <> $2";
/// Does nothing if another process has already replaced the epoch `$2`.
pub(super) const RENEW_IF_RESTORED: &str = "
    WITH renewed AS (UPDATE store SET epoch = $1 WHERE epoch = $2 RETURNING one)
    UPDATE origin SET written = pg_current_xact_id()::xid WHERE EXISTS (SELECT FROM renewed)";
pub(super) const RECOUNT: &str = with_card_bytes!(
    "UPDATE tally SET ids = 0, cards = 0;
     INSERT INTO tally SELECT 0, 0, 0, 0, (SELECT count(*) FROM envelope), coalesce(sum(",
    "), 0), 0 FROM card
     ON CONFLICT (process) DO UPDATE SET ids = excluded.ids, cards = excluded.cards"
);
pub(super) const TAKE_NUMBER: &str = "SELECT pg_try_advisory_lock(1953452652, $1)";
pub(super) const PROCESSES: &str = with_processes!("SELECT cardinality(", ")");
pub(super) const RING: &str = "SELECT pg_notify('relay_' || p, '') FROM unnest($1::int4[]) p";
pub(super) const WOKEN: &str = "
    WITH taken AS (DELETE FROM wake WHERE process = $1 RETURNING mailbox)
    SELECT id, key, holder, claim, stamped_bytes + stranger_bytes FROM mailbox
    WHERE id = ANY (ARRAY(SELECT mailbox FROM taken))";

// --- Groups

pub(super) const STORE: &str = "
    SELECT epoch, first_seq, origin.xmin = written, total.* FROM store, origin, (
        SELECT coalesce(sum(bytes), 0)::int8, coalesce(sum(mailboxes), 0)::int8,
            coalesce(sum(waiting), 0)::int8, greatest(sum(ids), 0)::int8,
            greatest(sum(cards), 0)::int8, coalesce(sum(progress), 0)::int8
        FROM tally) total";
pub(super) const LOCK_BY_KEY: &str =
    select_mailboxes!("WHERE key = ANY ($1) ORDER BY key FOR UPDATE");
pub(super) const LOCK_BY_ID: &str = select_mailboxes!("WHERE id = $1 FOR UPDATE");
pub(super) const LOCK_LAPSED: &str = select_mailboxes!(
    "WHERE registered_until <= $1 AND stamped_count = 0 AND stranger_count = 0
     ORDER BY registered_until LIMIT $2 FOR UPDATE SKIP LOCKED"
);
pub(super) const LOCK_WITH_EXPIRED: &str = select_mailboxes!(
    "WHERE id = ANY (ARRAY(
         SELECT mailbox FROM envelope WHERE expires_at < $1 ORDER BY expires_at LIMIT $2))
     FOR UPDATE SKIP LOCKED"
);
pub(super) const LOCK_WITH_PURGE_HASH: &str = select_mailboxes!(
    "WHERE id = ANY (ARRAY(SELECT DISTINCT mailbox FROM envelope WHERE purge = $1 AND class < 2))
     ORDER BY key FOR UPDATE"
);
pub(super) const MAILBOX_PAGE: &str = select_mailboxes!("WHERE id > $1 ORDER BY id LIMIT 1000");
/// Inserts nothing if the mailbox exists, or if one was removed since `first_seq` was read
/// (RLY-36).
pub(super) const CREATE: &str = "
    INSERT INTO mailbox (key, registered_until, first_day, next_seq, cursor, swept, stamped_count,
        stamped_bytes, stranger_count, stranger_bytes, purged)
    SELECT $1, 0, 0, $2, $3, $3, 0, 0, 0, 0, 0 FROM store WHERE first_seq <= $4
    ON CONFLICT DO NOTHING RETURNING id";
pub(super) const SAVE: &str = "
    INSERT INTO mailbox AS m (id, key, deposit_key, registered_until, first_day, next_seq, cursor,
        swept, stamped_count, stamped_bytes, stranger_count, stranger_bytes, purged, claim, holder,
        is_closed)
    OVERRIDING SYSTEM VALUE
    SELECT * FROM unnest($1::int8[], $2::bytea[], $3::bytea[], $4::int8[], $5::int8[], $6::int8[],
        $7::int8[], $7::int8[], $8::int8[], $9::int8[], $10::int8[], $11::int8[], $12::int8[],
        $13::int8[], $14::int4[], $15::bool[])
    ON CONFLICT (id) DO UPDATE SET deposit_key = excluded.deposit_key,
        registered_until = excluded.registered_until, first_day = excluded.first_day,
        next_seq = excluded.next_seq, cursor = excluded.cursor,
        stamped_count = excluded.stamped_count, stamped_bytes = excluded.stamped_bytes,
        stranger_count = excluded.stranger_count, stranger_bytes = excluded.stranger_bytes,
        purged = excluded.purged, claim = excluded.claim, holder = excluded.holder,
        is_closed = excluded.is_closed";
/// Returns the number of deleted ids and the size of the deleted card.
pub(super) const REMOVE: &str = with_card_bytes!(
    "WITH contents AS (DELETE FROM content WHERE mailbox = $1),
         envelopes AS (DELETE FROM envelope WHERE mailbox = $1 RETURNING seq),
         cards AS (DELETE FROM card WHERE mailbox = $1 RETURNING blob),
         mailboxes AS (DELETE FROM mailbox WHERE id = $1)
     SELECT (SELECT count(*) FROM envelopes), coalesce(sum(",
    "), 0) FROM cards"
);
pub(super) const RAISE_FIRST_SEQ: &str = "UPDATE store SET first_seq = $1 WHERE first_seq < $1";
pub(super) const ADD_TALLY: &str = "
    INSERT INTO tally AS t VALUES ($1, $2, $3, $4, $5, $6, 1) ON CONFLICT (process) DO UPDATE
    SET bytes = t.bytes + $2, mailboxes = t.mailboxes + $3, waiting = t.waiting + $4,
        ids = t.ids + $5, cards = t.cards + $6, progress = t.progress + 1";
pub(super) const WAKE: &str = "INSERT INTO wake SELECT * FROM unnest($1::int4[], $2::int8[])";
pub(super) const KNOWN: &str = "
    SELECT e.id FROM unnest($1::int8[], $2::int8[]) u (purge, tag),
        LATERAL (SELECT id FROM envelope WHERE purge = u.purge AND tag = u.tag OFFSET 0) e";
pub(super) const INSERT: &str = "
    WITH contents AS (
        INSERT INTO content SELECT * FROM unnest($1::int8[], $2::int8[], $9::bytea[]) u (m, s, b)
        WHERE b IS NOT NULL)
    INSERT INTO envelope SELECT * FROM unnest($1::int8[], $2::int8[], $3::int8[], $4::int8[],
        $5::int8[], $6::int8[], $7::int8[], $8::bytea[])";
/// The envelopes from a mailbox's cursor up to its highest wanted acknowledgement.
pub(super) const ACKNOWLEDGED: &str = "
    SELECT e.* FROM unnest($1::bytea[], $2::int8[]) u (key, up_to),
        LATERAL (SELECT id, cursor FROM mailbox WHERE key = u.key OFFSET 0) m,
        LATERAL (SELECT mailbox, seq, class, cost FROM envelope
                 WHERE mailbox = m.id AND seq > m.cursor AND seq <= u.up_to OFFSET 0) e";
pub(super) const RANGE: &str =
    "SELECT mailbox, seq, class, cost FROM envelope WHERE mailbox = $1 AND seq > $2 AND seq <= $3";
/// The starts of the purge hashes that a waiting envelope has.
pub(super) const PURGEABLE: &str = "
    SELECT u FROM unnest($1::int8[]) u, LATERAL (
        SELECT FROM envelope e WHERE purge = u AND class < 2
            AND seq > (SELECT cursor FROM mailbox WHERE id = e.mailbox) LIMIT 1) found";
pub(super) const WITH_PURGE_HASH: &str = "
    SELECT mailbox, seq, class, cost FROM envelope e
    WHERE purge = $1 AND class < 2 AND $3 = (
        SELECT substring(bytes FROM $2::int4 FOR 32) FROM content
        WHERE mailbox = e.mailbox AND seq = e.seq)
    LIMIT $4";
pub(super) const FORGET_CONTENT: &str = "
    WITH contents AS (DELETE FROM content WHERE mailbox = $1 AND seq = $2)
    UPDATE envelope SET class = 2 WHERE mailbox = $1 AND seq = $2";
pub(super) const FORGET: &str = "
    WITH contents AS (DELETE FROM content WHERE mailbox = $1 AND seq = $2)
    DELETE FROM envelope WHERE mailbox = $1 AND seq = $2";
pub(super) const SWEEP_ACKNOWLEDGED: &str = "
    WITH due AS (
        SELECT id, swept, least(cursor, swept + $2) AS up_to FROM mailbox WHERE swept < cursor
        LIMIT least($2, 256) FOR UPDATE SKIP LOCKED),
    contents AS (
        DELETE FROM content WHERE ctid = ANY (ARRAY(SELECT c.ctid FROM due, LATERAL (
            SELECT ctid FROM content
            WHERE mailbox = due.id AND seq > swept AND seq <= up_to OFFSET 0) c))),
    tombstones AS (
        DELETE FROM envelope WHERE ctid = ANY (ARRAY(SELECT e.ctid FROM due, LATERAL (
            SELECT ctid FROM envelope
            WHERE mailbox = due.id AND seq > swept - $1 AND seq <= up_to - $1 OFFSET 0) e))
        RETURNING seq),
    mailboxes AS (
        UPDATE mailbox m SET swept = (SELECT up_to FROM due WHERE due.id = m.id)
        WHERE id = ANY (ARRAY(SELECT id FROM due)))
    SELECT coalesce(sum(up_to - swept), 0)::int8, (SELECT count(*) FROM tombstones) FROM due";
pub(super) const TAKE_EXPIRED: &str = "
    WITH taken AS (
        DELETE FROM envelope WHERE ctid = ANY (ARRAY(
            SELECT ctid FROM (
                SELECT ctid, mailbox FROM envelope WHERE expires_at < $1
                ORDER BY expires_at LIMIT $2) due
            WHERE mailbox = ANY ($3)))
        RETURNING mailbox, seq, class, cost),
    contents AS (
        DELETE FROM content WHERE ctid = ANY (ARRAY(SELECT c.ctid FROM taken, LATERAL (
            SELECT ctid FROM content
            WHERE mailbox = taken.mailbox AND seq = taken.seq OFFSET 0) c)))
    SELECT * FROM taken";
pub(super) const CARD: &str = "SELECT seq, blob, signature, put_at FROM card WHERE mailbox = $1";
/// Returns the growth in bytes.
pub(super) const PUT_CARD: &str = with_card_bytes!(
    "WITH old AS (SELECT blob FROM card WHERE mailbox = $1 FOR UPDATE),
     put AS (
         INSERT INTO card VALUES ($1, $2, $3, $4, $5) ON CONFLICT (mailbox) DO UPDATE
         SET seq = $2, blob = $3, signature = $4, put_at = $5)
     SELECT sum(sign * ",
    ") FROM (SELECT -1, blob FROM old UNION ALL SELECT 1, $3::bytea) cards (sign, blob)"
);
pub(super) const SWEEP_CARDS: &str = with_card_bytes!(
    "DELETE FROM card WHERE mailbox = ANY (ARRAY(
         SELECT mailbox FROM card WHERE put_at < $1 LIMIT $2 FOR UPDATE SKIP LOCKED))
     RETURNING ",
    "::int8"
);
pub(super) const USE_INVITE: &str = "
    UPDATE invite SET used = used + 1
    WHERE hash = $1 AND NOT is_revoked AND (uses_max IS NULL OR used < uses_max * $2)
    RETURNING used";

// --- Maintenance

pub(super) const CLOSE: &str = "
    UPDATE mailbox SET is_closed = true WHERE id = ANY (ARRAY(
        SELECT id FROM mailbox WHERE id = ANY ($2) AND holder = $1 AND NOT is_closed
        FOR UPDATE SKIP LOCKED))";
pub(super) const REOPEN: &str = with_processes!(
    "UPDATE mailbox SET is_closed = false WHERE id = ANY (ARRAY(
         SELECT id FROM mailbox
         WHERE is_closed AND CASE WHEN holder = $1 THEN id <> ALL ($2) ELSE holder <> ALL (",
    ") END FOR UPDATE SKIP LOCKED))"
);
pub(super) const DROP_UNREAD_WAKES: &str = with_processes!(
    "DELETE FROM wake WHERE ctid = ANY (ARRAY(SELECT ctid FROM wake WHERE process <> ALL (",
    ") FOR UPDATE SKIP LOCKED))"
);
/// Deletes the oldest quarter of the acknowledged ids, at most 256, in each of the next mailboxes
/// after `$2`. Returns the last mailbox, or 0 at the end, and the number of ids.
pub(super) const TRIM: &str = "
    WITH due AS (
        SELECT id, oldest + (swept - oldest) / 4 AS up_to FROM mailbox m, LATERAL (
            SELECT seq AS oldest FROM envelope WHERE mailbox = m.id ORDER BY seq LIMIT 1) e
        WHERE id > $2 AND oldest <= swept ORDER BY id LIMIT 64 FOR UPDATE OF m SKIP LOCKED),
    trimmed AS (
        DELETE FROM envelope WHERE ctid = ANY (ARRAY(SELECT e.ctid FROM due, LATERAL (
            SELECT ctid FROM envelope WHERE mailbox = due.id AND seq <= up_to
            ORDER BY seq LIMIT 256) e))
        RETURNING seq),
    counted AS (
        INSERT INTO tally AS t SELECT $1::int4, 0, 0, 0, -count(*), 0, 0 FROM trimmed
        ON CONFLICT (process) DO UPDATE SET ids = t.ids + excluded.ids)
    SELECT coalesce(max(id), 0), (SELECT count(*) FROM trimmed) FROM due";

// --- Readers

/// The sizes are summed first, so that no content beyond the limit in bytes is fetched.
pub(super) const QUEUED: &str = "
    SELECT seq, bytes FROM (
        SELECT seq, bytes,
            sum(octet_length(bytes)) OVER (ORDER BY seq ROWS UNBOUNDED PRECEDING) total
        FROM (SELECT id, cursor FROM mailbox WHERE key = $1 OFFSET 0) m, LATERAL (
            SELECT seq, bytes FROM content WHERE mailbox = m.id AND seq > greatest($2, m.cursor)
            ORDER BY seq LIMIT $3) c) queued
    WHERE total <= $4::int8 ORDER BY seq";
pub(super) const CARD_BY_KEY: &str = "
    SELECT seq, blob, signature, put_at FROM card
    WHERE mailbox = (SELECT id FROM mailbox WHERE key = $1)";
pub(super) const CLAIM: &str = "SELECT claim FROM mailbox WHERE key = $1";
pub(super) const OLDEST_EXPIRY: &str = "
    SELECT min((SELECT expires_at FROM envelope
                WHERE mailbox = m.id AND seq > m.cursor AND class < 2 ORDER BY seq LIMIT 1))
    FROM mailbox m WHERE stamped_count + stranger_count > 0";

/// The statements of writers and readers.
pub(super) const PREPARED: &[&str] = &[
    BEGIN,
    COMMIT,
    ROLLBACK,
    STORE,
    LOCK_BY_KEY,
    LOCK_BY_ID,
    LOCK_LAPSED,
    LOCK_WITH_EXPIRED,
    LOCK_WITH_PURGE_HASH,
    CREATE,
    SAVE,
    REMOVE,
    RAISE_FIRST_SEQ,
    ADD_TALLY,
    WAKE,
    KNOWN,
    INSERT,
    ACKNOWLEDGED,
    RANGE,
    PURGEABLE,
    WITH_PURGE_HASH,
    FORGET_CONTENT,
    FORGET,
    SWEEP_ACKNOWLEDGED,
    TAKE_EXPIRED,
    CARD,
    PUT_CARD,
    SWEEP_CARDS,
    USE_INVITE,
    CLOSE,
    REOPEN,
    DROP_UNREAD_WAKES,
    TRIM,
    QUEUED,
    CARD_BY_KEY,
    CLAIM,
    OLDEST_EXPIRY,
];
