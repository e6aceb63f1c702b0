-- The day on which a mailbox was first registered, counted from 1970. Its quota grows from then on.
-- Only the day is stored, because an exact time would link one person's mailboxes to each other.
-- Existing mailboxes get the maximum age.
ALTER TABLE mailbox ADD COLUMN first_day INTEGER NOT NULL DEFAULT 0;
