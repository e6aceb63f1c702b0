-- Completes migration 5.

-- Fails unless src/upgrade.rs has moved every row.
CREATE TABLE unmoved (count INTEGER CHECK (count = 0)) STRICT;
INSERT INTO unmoved VALUES
    ((SELECT count(*) FROM message)), ((SELECT count(*) FROM unsorted_id)),
    ((SELECT count(*) FROM seen)), ((SELECT count(*) FROM declined));
DROP TABLE unmoved;
DROP TABLE unsorted_id;

-- Renaming `outgoing` first makes `evidence` reference `message`, without copying it.
DROP TABLE message;
ALTER TABLE outgoing RENAME TO message;
DROP TABLE message;
ALTER TABLE message_new RENAME TO message;
CREATE INDEX message_of ON message (conversation, id) WHERE shown = 1;
CREATE INDEX message_place ON message (conversation, place) WHERE shown = 1;
CREATE INDEX message_number ON message (conversation, number) WHERE number IS NOT NULL;

DROP TABLE declined;
ALTER TABLE declined_new RENAME TO declined;
CREATE INDEX declined_until ON declined (until);

DROP TABLE owed;
DROP TABLE seen;
ALTER TABLE seen_new RENAME TO seen;
ALTER TABLE owed_new RENAME TO owed;
CREATE INDEX seen_until ON seen (until);
CREATE INDEX owed_seen ON owed (seen);
