-- A message's position in its conversation.
--
-- It is assigned when the message is stored and increases from the first message to the
-- last; it reveals no times. Gaps between positions leave room for late arrivals.
-- It is not associated data, because making room moves neighbours (src/positions.rs).

ALTER TABLE message ADD COLUMN place INTEGER;  -- NULL if not user-visible
-- Existing messages keep their insertion order.
UPDATE message SET place = id << 32 WHERE shown = 1;
CREATE INDEX message_place ON message (person, place) WHERE shown = 1;
