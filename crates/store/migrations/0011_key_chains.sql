-- The key chains with each contact. `sealed` lacks its nonce. From this schema on, an outgoing
-- message's sealed value can end with its protection and its key.
CREATE TABLE key_chain (
    id     INTEGER PRIMARY KEY,  -- of its nonce
    person INTEGER NOT NULL UNIQUE REFERENCES person,
    sealed BLOB NOT NULL
) STRICT;

-- As in `nonce`, rows are only appended and overwritten in place, so that no stale copy of an
-- earlier state can be decrypted.
CREATE TABLE key_chain_nonce (
    id    INTEGER PRIMARY KEY,
    bytes BLOB NOT NULL
) STRICT;
