-- The wrappers that this node carries for everyone. Any neighbour can fetch them, so they are not
-- sealed again. From this schema on, a sealed request can have a wrapper as its source.
CREATE TABLE pool (
    id      INTEGER PRIMARY KEY,  -- the wrapper's id, which reveals no order of arrival
    work    INTEGER NOT NULL,
    mark    INTEGER NOT NULL,  -- keyed hash for an own wrapper, and random for any other
    head    BLOB NOT NULL,  -- repeated here, so that a start need not read the wrappers
    wrapper BLOB NOT NULL
) STRICT;
