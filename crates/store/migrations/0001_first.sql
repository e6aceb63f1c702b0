-- The tables of a profile's database.
--
-- Every `sealed` column is a byte layout of src/rows.rs under the profile key
-- (src/vault.rs). Its associated data are the table and the other columns of
-- its row, as src/sealed_column.rs encodes them, so no sealed value opens in another row
-- or next to modified columns. Each cleartext column is listed with its reason.
-- Cleartext times are Unix milliseconds, and are in clear so that queries can compare them.

-- Singleton records.
CREATE TABLE meta (
    name   TEXT PRIMARY KEY,  -- 'store', 'cards' or 'relays'
    sealed BLOB NOT NULL
) STRICT, WITHOUT ROWID;

-- Every identity that is referenced anywhere. Other tables store only its row id.
CREATE TABLE person (
    id     INTEGER PRIMARY KEY,
    tag    BLOB NOT NULL UNIQUE,  -- keyed hash of the identity, for lookup
    sealed BLOB NOT NULL          -- the identity
) STRICT;

-- Contacts, in the order in which they were added.
CREATE TABLE contact (
    id     INTEGER PRIMARY KEY,
    person INTEGER NOT NULL UNIQUE REFERENCES person,  -- to find and replace it
    sealed BLOB NOT NULL
) STRICT;

-- Pending contact requests, in the order in which they first arrived.
CREATE TABLE request (
    id     INTEGER PRIMARY KEY,
    person INTEGER NOT NULL UNIQUE REFERENCES person,  -- to find and replace it
    sealed BLOB NOT NULL
) STRICT;

-- Declined requests, which may be delivered again.
CREATE TABLE declined (
    message_id BLOB PRIMARY KEY,  -- as in `message`
    until      INTEGER NOT NULL   -- when it may be deleted
) STRICT, WITHOUT ROWID;
CREATE INDEX declined_until ON declined (until);

-- The immutable part of incoming and outgoing messages, in insertion order.
-- No row is ever deleted: ids are remembered permanently.
CREATE TABLE message (
    id         INTEGER PRIMARY KEY,
    person     INTEGER NOT NULL REFERENCES person,  -- to page a conversation
    direction  INTEGER NOT NULL CHECK (direction IN (0, 1)),  -- 0 incoming, 1 outgoing
    shown      INTEGER NOT NULL CHECK (shown IN (0, 1)),  -- 1: user-visible
    message_id BLOB NOT NULL,  -- hashed with a random nonce, so identifies no one
    number     INTEGER,  -- outgoing: its position in our chain to that person, if any
    sealed     BLOB NOT NULL
) STRICT;
CREATE UNIQUE INDEX message_by_id ON message (message_id, direction);
CREATE INDEX message_of ON message (person, id) WHERE shown = 1;
CREATE INDEX message_number ON message (person, number) WHERE number IS NOT NULL;

-- The mutable state of an outgoing message.
CREATE TABLE outgoing (
    message     INTEGER PRIMARY KEY REFERENCES message,
    waiting_for INTEGER REFERENCES person,  -- whose key it is waiting for, if any
    retry_at    INTEGER,  -- next retry; NULL once there is a receipt
    sealed      BLOB NOT NULL
) STRICT;
CREATE INDEX outgoing_waiting ON outgoing (waiting_for, message)
    WHERE waiting_for IS NOT NULL;
CREATE INDEX outgoing_due ON outgoing (retry_at, message)
    WHERE retry_at IS NOT NULL;

-- The mutable state of an incoming message.
CREATE TABLE incoming (
    message     INTEGER PRIMARY KEY REFERENCES message,
    unread_from INTEGER REFERENCES person,  -- the sender, while the message is unread
    sealed      BLOB NOT NULL
) STRICT;
CREATE INDEX incoming_unread ON incoming (unread_from) WHERE unread_from IS NOT NULL;

-- Delivery evidence for outgoing messages, oldest first.
CREATE TABLE evidence (
    id      INTEGER PRIMARY KEY,
    message INTEGER NOT NULL REFERENCES outgoing,
    tag     BLOB NOT NULL,  -- keyed hash for deduplication
    sealed  BLOB NOT NULL
) STRICT;
CREATE UNIQUE INDEX evidence_of ON evidence (message, tag);

-- Envelopes to be handed over, in order of creation or arrival.
CREATE TABLE envelope (
    id          INTEGER PRIMARY KEY,
    envelope_id BLOB NOT NULL UNIQUE,  -- a hash of bytes that are not secret
    person      INTEGER NOT NULL REFERENCES person,  -- recipient; if carried, the giver
    carried     INTEGER NOT NULL CHECK (carried IN (0, 1)),  -- 1: for others, within quotas
    pending     INTEGER NOT NULL CHECK (pending IN (0, 1)),  -- 0: `handed` to its recipient
    spreads     INTEGER NOT NULL CHECK (spreads IN (0, 1)),  -- 1: more copies may be made
    at_relay    INTEGER NOT NULL DEFAULT 0 CHECK (at_relay IN (0, 1)),  -- 1: a relay has it
    size        INTEGER NOT NULL,  -- summed for quotas; `sealed` is slightly longer
    mailbox     BLOB NOT NULL,  -- keyed hash, looked up when a peer proves it
    purge       BLOB NOT NULL,  -- keyed hash of purge_hash, looked up by purge key
    forget_at   INTEGER,  -- expiry, if that alone deletes it
    sealed      BLOB NOT NULL
) STRICT;
CREATE INDEX envelope_pending ON envelope (person, pending, id);
CREATE INDEX envelope_spreads ON envelope (spreads) WHERE spreads = 1;
CREATE INDEX envelope_carried ON envelope (person, size) WHERE carried = 1;
CREATE INDEX envelope_mailbox ON envelope (mailbox) WHERE carried = 1;
CREATE INDEX envelope_purge ON envelope (purge);
CREATE INDEX envelope_expiry ON envelope (forget_at) WHERE forget_at IS NOT NULL;

-- Peers that have acknowledged storing an envelope that is held here.
CREATE TABLE handed (
    envelope INTEGER NOT NULL REFERENCES envelope ON DELETE CASCADE,
    peer     INTEGER NOT NULL REFERENCES person,
    PRIMARY KEY (envelope, peer)
) STRICT, WITHOUT ROWID;

-- Envelopes from others that have already been processed.
CREATE TABLE seen (
    envelope_id BLOB PRIMARY KEY,  -- as in `envelope`
    until       INTEGER NOT NULL,  -- when it may be deleted
    sealed      BLOB               -- its purge key, if known
) STRICT, WITHOUT ROWID;
CREATE INDEX seen_until ON seen (until);

-- Envelopes for us that were fetched from a relay and cannot be opened yet, in
-- order of arrival.
CREATE TABLE unopened (
    id          INTEGER PRIMARY KEY,
    envelope_id BLOB NOT NULL UNIQUE,  -- as in `envelope`
    forget_at   INTEGER NOT NULL,      -- when to give up
    sealed      BLOB NOT NULL
) STRICT;
CREATE INDEX unopened_expiry ON unopened (forget_at);

-- Peers to notify, on their next link, that a seen envelope has been delivered.
CREATE TABLE owed (
    peer        INTEGER NOT NULL REFERENCES person,
    envelope_id BLOB NOT NULL REFERENCES seen ON DELETE CASCADE,
    PRIMARY KEY (peer, envelope_id)
) STRICT, WITHOUT ROWID;
CREATE INDEX owed_envelope ON owed (envelope_id);
