-- The state of linked devices, which only the `devices` crate interprets. From this schema on, a
-- row of `contact` can describe a device.
CREATE TABLE device_record (
    id     INTEGER PRIMARY KEY,
    tag    BLOB NOT NULL UNIQUE,  -- keyed hash of the record's key
    sealed BLOB NOT NULL
) STRICT;
