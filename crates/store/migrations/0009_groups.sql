-- The state of groups, which only the `groups` crate interprets. Their messages are rows of
-- `message`, in conversations without a `peer`.
CREATE TABLE group_record (
    id     INTEGER PRIMARY KEY,
    tag    BLOB NOT NULL UNIQUE,  -- keyed hash of the record's key
    sealed BLOB NOT NULL
) STRICT;
