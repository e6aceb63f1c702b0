-- The envelopes of a large transaction are appended to a segment file, where they are written once.
-- In `content` they would be written twice, to the log and to the database.
-- `segment`: the file's number, or 0 for an envelope in `content`. For one in a file, `row` is its
-- offset there, and `checksum` is the CRC-32 of its `len` bytes.
ALTER TABLE envelope ADD COLUMN segment INTEGER NOT NULL DEFAULT 0;
ALTER TABLE envelope ADD COLUMN len INTEGER NOT NULL DEFAULT 0;
ALTER TABLE envelope ADD COLUMN checksum INTEGER NOT NULL DEFAULT 0;

-- A segment's number is never reused. `segment_bytes` is the sum of `segment.size`.
ALTER TABLE relay ADD COLUMN next_segment INTEGER NOT NULL DEFAULT 1;
ALTER TABLE relay ADD COLUMN segment_bytes INTEGER NOT NULL DEFAULT 0;

-- `size`: the committed length of the file. `live`: the bytes that are not deleted.
CREATE TABLE segment (
    id INTEGER PRIMARY KEY,
    size INTEGER NOT NULL,
    live INTEGER NOT NULL
) STRICT;

-- The envelopes that one write appended, as pairs of `mailbox` and `seq` of 8 bytes each.
-- Compaction finds a segment's envelopes here, which saves an index entry per envelope.
CREATE TABLE chunk (
    segment INTEGER NOT NULL,
    start INTEGER NOT NULL,
    members BLOB NOT NULL,
    PRIMARY KEY (segment, start)
) STRICT;

-- Deleted ranges that have yet to be overwritten with zeros. `is_due` is set after one round of
-- maintenance, by which time a busy relay has often deleted the whole file.
CREATE TABLE hole (
    segment INTEGER NOT NULL,
    start INTEGER NOT NULL,
    len INTEGER NOT NULL,
    is_due INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (segment, start)
) STRICT, WITHOUT ROWID;

-- The index of envelopes by `purge` and `tag`. The changes in `known_log` may be missing from it.
CREATE TABLE known (
    purge INTEGER NOT NULL,
    tag INTEGER NOT NULL,
    mailbox INTEGER NOT NULL,
    seq INTEGER NOT NULL,
    PRIMARY KEY (purge, tag, mailbox, seq)
) STRICT, WITHOUT ROWID;

-- One row per transaction. A change is the columns of `known`, of 8 bytes each, and then one byte:
-- 1 for an insertion, 0 for a deletion.
CREATE TABLE known_log (
    id INTEGER PRIMARY KEY,
    changes BLOB NOT NULL
) STRICT;

INSERT INTO known SELECT purge, tag, mailbox, seq FROM envelope ORDER BY purge, tag;
DROP INDEX envelope_known;

-- Within one expiry time, entries are in order of arrival, so a commit changes few pages.
DROP INDEX envelope_expiry;
CREATE INDEX envelope_expiry ON envelope (expires_at, segment, row);

-- Invite codes, by hash. No mailbox refers to the code that admitted it, because that would link
-- one person's mailboxes to each other.
CREATE TABLE invite (
    hash BLOB PRIMARY KEY,
    label TEXT NOT NULL,
    used INTEGER NOT NULL,
    uses_max INTEGER,
    is_revoked INTEGER NOT NULL
) STRICT;
