-- The state of each message's file (src/attachments.rs). The manifest is in `message`.
CREATE TABLE attachment (
    message INTEGER PRIMARY KEY REFERENCES message,
    name    BLOB NOT NULL UNIQUE,  -- the random name of its file in the profile
    tag     BLOB NOT NULL,         -- keyed hash of the file id
    pending INTEGER NOT NULL CHECK (pending IN (0, 1)),  -- 1: loaded at the start
    sealed  BLOB NOT NULL
) STRICT;
CREATE INDEX attachment_tag ON attachment (tag);
CREATE INDEX attachment_pending ON attachment (message) WHERE pending = 1;
