-- Conversations, deletable messages and hashed ids.
--
-- Moving the rows needs the profile key, so src/upgrade.rs does that between this migration and
-- the next, which drops the old tables and gives the `_new` ones their names.

DROP INDEX message_by_id;
DROP INDEX message_of;
DROP INDEX message_number;
DROP INDEX message_place;
DROP INDEX outgoing_waiting;
DROP INDEX outgoing_due;
DROP INDEX outgoing_due_to;

-- A conversation between two people has the id of its peer.
CREATE TABLE conversation (
    id       INTEGER PRIMARY KEY,
    peer     INTEGER REFERENCES person,
    clearing INTEGER,  -- while it is being cleared: the last message to delete
    sealed   BLOB      -- its settings, unless they are the defaults
) STRICT;

-- Incoming and outgoing messages in insertion order. `sealed` lacks its nonce.
CREATE TABLE message_new (
    id           INTEGER PRIMARY KEY,
    conversation INTEGER NOT NULL REFERENCES conversation,  -- to page it
    direction    INTEGER NOT NULL CHECK (direction IN (0, 1)),  -- 0 incoming, 1 outgoing
    shown        INTEGER NOT NULL CHECK (shown IN (0, 1)),  -- 1: user-visible
    number       INTEGER,  -- outgoing: its position in our chain, if any
    place        INTEGER,  -- its position in the conversation, if it is shown (src/positions.rs)
    sealed       BLOB NOT NULL
) STRICT;

-- The nonce of each `message.sealed`; zeros once the message is deleted.
--
-- SQLite can leave stale copies of a row when it rebalances pages, even with `secure_delete`. Rows
-- of this table are only appended and overwritten in place, so each nonce exists once, and without
-- it no copy of the ciphertext can be decrypted. The table also keeps row ids from being reused.
CREATE TABLE nonce (
    message INTEGER PRIMARY KEY,
    bytes   BLOB NOT NULL
) STRICT;

-- Every message id that was ever stored (src/ids.rs). An entry without a message is a tombstone.
CREATE TABLE message_id (
    tag     BLOB NOT NULL,  -- keyed hash of the id
    kind    INTEGER NOT NULL CHECK (kind IN (0, 1, 2)),  -- the direction; 2: a re-signed message
    message INTEGER NOT NULL,  -- 0 for an action that was applied on arrival
    PRIMARY KEY (tag, kind)
) STRICT, WITHOUT ROWID;

-- Entries of `message_id` in row order. Sorting them once is faster than inserting at random.
CREATE TABLE unsorted_id (
    message INTEGER PRIMARY KEY,
    tag     BLOB NOT NULL,
    kind    INTEGER NOT NULL
) STRICT;

-- The progress of an outgoing message towards one recipient.
CREATE TABLE delivery (
    message   INTEGER NOT NULL REFERENCES message,
    recipient INTEGER NOT NULL REFERENCES person,
    retry_at  INTEGER,  -- next retry; NULL once there is a receipt
    sealed    BLOB NOT NULL,
    PRIMARY KEY (message, recipient)
) STRICT, WITHOUT ROWID;
CREATE INDEX delivery_due ON delivery (retry_at, message) WHERE retry_at IS NOT NULL;
CREATE INDEX delivery_pending ON delivery (recipient, message) WHERE retry_at IS NOT NULL;

-- Our own actions, which are kept for delivery and for resending.
CREATE TABLE relation (
    message      INTEGER PRIMARY KEY REFERENCES message,
    conversation INTEGER NOT NULL,  -- to find the latest ones
    target       INTEGER NOT NULL   -- a row of `message`; that of a deletion may be gone
) STRICT;
CREATE INDEX relation_target ON relation (target);
CREATE INDEX relation_of ON relation (conversation);

-- Incoming actions whose target has not arrived.
CREATE TABLE waiting_action (
    message      INTEGER PRIMARY KEY REFERENCES message,
    conversation INTEGER NOT NULL,
    target       BLOB NOT NULL,     -- keyed hash of the target's id
    size         INTEGER NOT NULL,  -- summed for the quota
    until        INTEGER NOT NULL   -- when it is deleted
) STRICT;
CREATE INDEX waiting_action_target ON waiting_action (conversation, target, size);

-- Disappearing messages.
CREATE TABLE timer (
    message    INTEGER PRIMARY KEY REFERENCES message,
    seconds    INTEGER NOT NULL,  -- limits `expires_at` after the clock was set back
    expires_at INTEGER            -- NULL until the timer starts
) STRICT;
CREATE INDEX timer_expiry ON timer (expires_at) WHERE expires_at IS NOT NULL;

CREATE TABLE declined_new (
    tag   BLOB PRIMARY KEY,  -- as in `message_id`
    until INTEGER NOT NULL   -- when it may be deleted
) STRICT, WITHOUT ROWID;

CREATE TABLE seen_new (
    tag    BLOB PRIMARY KEY,  -- keyed hash of the envelope id
    until  INTEGER NOT NULL,  -- when it may be deleted
    sealed BLOB               -- its purge key, if known
) STRICT, WITHOUT ROWID;

CREATE TABLE owed_new (
    peer        INTEGER NOT NULL REFERENCES person,
    envelope_id BLOB NOT NULL,  -- as in `envelope`
    seen        BLOB NOT NULL REFERENCES seen ON DELETE CASCADE,
    PRIMARY KEY (peer, envelope_id)
) STRICT, WITHOUT ROWID;
