-- From this schema on, sealed rows can hold requests from carriers and Tor invites, and manifests
-- with a large preview. Earlier versions would report those as damage.

-- The envelopes of which an origin gives late copies.
CREATE INDEX envelope_late ON envelope (id)
    WHERE carried = 0 AND spreads = 0 AND at_relay = 0 AND pending = 1;
