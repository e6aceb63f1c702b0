-- Version 1 of the relay's schema in PostgreSQL. Columns that the SQLite schema also has mean the
-- same here (crates/relay/migrations).

-- A single row. `life` is the cluster's system identifier and timeline; the epoch changes with it.
CREATE TABLE store (
    one bool PRIMARY KEY DEFAULT true CHECK (one),
    version int4 NOT NULL,
    relay_key bytea NOT NULL,
    epoch bytea NOT NULL,
    life text NOT NULL,
    first_seq int8 NOT NULL
);

-- The totals are the sums of these rows. Each process adds to its own, so that no row is written by
-- every transaction.
CREATE TABLE tally (
    process int4 PRIMARY KEY,
    bytes int8 NOT NULL,
    mailboxes int8 NOT NULL,
    waiting int8 NOT NULL
) WITH (fillfactor = 10);

-- `holder`: the process at which the owner authenticated last, or 0. `claim` counts those proofs.
-- `is_closed`: the holder has found that the storage share of the owner's address is full.
CREATE TABLE mailbox (
    id int8 GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    key bytea NOT NULL UNIQUE,
    registered_until int8 NOT NULL,
    first_day int8 NOT NULL,
    deposit_key bytea,
    next_seq int8 NOT NULL,
    cursor int8 NOT NULL,
    swept int8 NOT NULL,
    stamped_count int8 NOT NULL,
    stamped_bytes int8 NOT NULL,
    stranger_count int8 NOT NULL,
    stranger_bytes int8 NOT NULL,
    purged int8 NOT NULL,
    holder int4 NOT NULL DEFAULT 0,
    claim int8 NOT NULL DEFAULT 0,
    is_closed bool NOT NULL DEFAULT false
) WITH (fillfactor = 70);

CREATE INDEX mailbox_lapse ON mailbox (registered_until);
CREATE INDEX mailbox_unswept ON mailbox (id) WHERE swept < cursor;
CREATE INDEX mailbox_closed ON mailbox (id) WHERE is_closed;

CREATE TABLE envelope (
    mailbox int8 NOT NULL,
    seq int8 NOT NULL,
    class int8 NOT NULL,
    cost int8 NOT NULL,
    expires_at int8 NOT NULL,
    purge int8 NOT NULL,
    tag int8 NOT NULL,
    id bytea NOT NULL,
    PRIMARY KEY (mailbox, seq)
);

CREATE INDEX envelope_known ON envelope (purge, tag);
CREATE INDEX envelope_expiry ON envelope (expires_at);

CREATE TABLE content (
    mailbox int8 NOT NULL,
    seq int8 NOT NULL,
    bytes bytea NOT NULL,
    PRIMARY KEY (mailbox, seq)
);

-- Ciphertext does not compress.
ALTER TABLE content ALTER bytes SET STORAGE EXTERNAL;

CREATE TABLE card (
    mailbox int8 PRIMARY KEY,
    seq int8 NOT NULL,
    blob bytea NOT NULL,
    signature bytea NOT NULL,
    put_at int8 NOT NULL
);

CREATE INDEX card_age ON card (put_at);

CREATE TABLE invite (
    hash bytea PRIMARY KEY,
    label text NOT NULL,
    used int8 NOT NULL,
    uses_max int8,
    is_revoked bool NOT NULL
);

-- The mailboxes that changed behind their holder's back. A crash empties the table, but also ends
-- every stream that could have missed a row.
CREATE UNLOGGED TABLE wake (
    process int4 NOT NULL,
    mailbox int8 NOT NULL
);

CREATE INDEX wake_process ON wake (process);
