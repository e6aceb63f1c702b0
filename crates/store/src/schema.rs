//! The database's application id and migrations.

use tortalk_sqlite::{Erasure, Migration, Schema};

/// "ttPF", stored in the file header.
const APPLICATION_ID: u32 = 0x7474_5046;

/// The profile schema. It holds users' messages, so freed pages are overwritten too.
pub(crate) const SCHEMA: Schema =
    Schema::new("profile", APPLICATION_ID, Erasure::Pages, MIGRATIONS)
        .for_one_connection()
        .without_reference_check();
/// The migration before which [`crate::upgrade`] moves the rows.
pub(crate) const CONVERSION_PRECEDES: u32 = 6;

const MIGRATIONS: &[Migration] = &[
    Migration { number: 1, sql: include_str!("../migrations/0001_first.sql") },
    Migration { number: 2, sql: include_str!("../migrations/0002_order.sql") },
    Migration { number: 3, sql: include_str!("../migrations/0003_size.sql") },
    Migration { number: 4, sql: include_str!("../migrations/0004_recovery.sql") },
    Migration { number: 5, sql: include_str!("../migrations/0005_conversations.sql") },
    Migration { number: 6, sql: include_str!("../migrations/0006_conversations_finish.sql") },
    Migration { number: 7, sql: include_str!("../migrations/0007_attachments.sql") },
    Migration { number: 8, sql: include_str!("../migrations/0008_reach.sql") },
    Migration { number: 9, sql: include_str!("../migrations/0009_groups.sql") },
    Migration { number: 10, sql: include_str!("../migrations/0010_pool.sql") },
    Migration { number: 11, sql: include_str!("../migrations/0011_key_chains.sql") },
    Migration { number: 12, sql: include_str!("../migrations/0012_devices.sql") },
];
