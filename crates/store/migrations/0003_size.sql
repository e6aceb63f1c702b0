-- Tables and indexes that keep work independent of the number of contacts and messages.

-- Proofs shared by several evidence rows, because one receipt covers many messages.
CREATE TABLE proof (
    id     INTEGER PRIMARY KEY,
    tag    BLOB NOT NULL UNIQUE,  -- keyed hash of its bytes, for lookup
    sealed BLOB NOT NULL
) STRICT;
-- References the rest of a long proof. It reveals which messages share a receipt.
ALTER TABLE evidence ADD COLUMN proof INTEGER REFERENCES proof;
CREATE INDEX evidence_proof ON evidence (proof) WHERE proof IS NOT NULL;
-- Finds older rows that contain the whole proof, so that it can be moved (src/evidence.rs).
CREATE INDEX evidence_long ON evidence (message) WHERE proof IS NULL AND length(sealed) > 640;

-- The recipient of a message with a pending retry. It is not associated data: it follows from
-- `retry_at` and the message.
ALTER TABLE outgoing ADD COLUMN due_to INTEGER REFERENCES person;
UPDATE outgoing SET due_to = (SELECT person FROM message WHERE message.id = outgoing.message)
    WHERE retry_at IS NOT NULL;
CREATE INDEX outgoing_due_to ON outgoing (due_to, message) WHERE due_to IS NOT NULL;

-- The number of `incoming` rows that have this person in `unread_from`.
CREATE TABLE unread (
    person INTEGER PRIMARY KEY REFERENCES person,
    count  INTEGER NOT NULL
) STRICT;
INSERT INTO unread (person, count)
    SELECT unread_from, count(*) FROM incoming WHERE unread_from IS NOT NULL GROUP BY unread_from;

CREATE INDEX envelope_here ON envelope (id) WHERE carried = 0 AND at_relay = 0;
