//! The caller's description of its database.

/// One numbered schema migration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Migration {
    /// The migration's number, counting from 1. The database stores the last one applied as its
    /// `user_version`.
    pub number: u32,
    /// SQL statements without `BEGIN`, `COMMIT` or pragmas. A published migration is never changed;
    /// fix it with a later one.
    pub sql: &'static str,
}

/// How thoroughly deleted bytes are overwritten in the database file.
///
/// Neither mode covers the write-ahead log, file system copies or data retained by an SSD. Keys are
/// therefore never stored in a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Erasure {
    /// Zeroes all deleted data, including freed pages (`secure_delete=ON`). Costs extra writes; use
    /// for users' messages.
    Pages,
    /// Zeroes deleted data only on pages that are written anyway (`secure_delete=FAST`). Costs
    /// nothing; use for data sealed to someone else's key.
    Cells,
}

/// Sharing of a database with other connections.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Sharing {
    Connections,
    Exclusive,
}

/// The schema and settings of a database.
#[derive(Debug, Clone, Copy)]
pub struct Schema {
    pub(crate) what: &'static str,
    pub(crate) application_id: u32,
    pub(crate) erasure: Erasure,
    pub(crate) sharing: Sharing,
    pub(crate) checks_references: bool,
    pub(crate) migrations: &'static [Migration],
}

impl Schema {
    /// Describes a database. `what` is its name in messages ("profile", "relay store"), and
    /// `application_id` identifies it in the file header.
    ///
    /// # Panics
    ///
    /// If `application_id` is zero or above `i32::MAX`, or if the migrations are not numbered 1, 2,
    /// 3 …. In a `const` this is a compile error.
    pub const fn new(
        what: &'static str,
        application_id: u32,
        erasure: Erasure,
        migrations: &'static [Migration],
    ) -> Self {
        assert!(
            application_id != 0 && application_id <= i32::MAX as u32,
            "the schema has no application id"
        );
        assert!(!migrations.is_empty(), "a schema must begin with migration 1");
        let mut index = 0;
        while index < migrations.len() {
            assert!(
                migrations[index].number as usize == index + 1,
                "migrations must be numbered consecutively"
            );
            index += 1;
        }
        let sharing = Sharing::Connections;
        Self { what, application_id, erasure, sharing, checks_references: true, migrations }
    }

    /// Restricts the database to one connection at a time. This avoids the memory-mapped shared
    /// file, which makes the OS kill the process without an error if the disk is full.
    #[must_use]
    pub const fn for_one_connection(self) -> Self {
        Self { sharing: Sharing::Exclusive, ..self }
    }

    /// Lets migrations commit with references to missing rows. Use it if the application can repair
    /// those, so that a damaged database does not become impossible to open.
    #[must_use]
    pub const fn without_reference_check(self) -> Self {
        Self { checks_references: false, ..self }
    }

    /// Returns the schema as of migration `version`, or the whole schema if that is newer.
    #[must_use]
    pub fn up_to(&self, version: u32) -> Self {
        let count = usize::try_from(version).unwrap_or(usize::MAX).min(self.migrations.len());
        Self { migrations: &self.migrations[..count], ..*self }
    }

    /// Returns the number of the newest known migration.
    pub const fn version(&self) -> u32 {
        self.migrations.len() as u32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GAP: &[Migration] = &[Migration { number: 1, sql: "" }, Migration { number: 3, sql: "" }];

    #[test]
    #[should_panic(expected = "numbered consecutively")]
    fn a_gap_in_the_numbers_is_refused() {
        let _ = Schema::new("profile", 1, Erasure::Pages, GAP);
    }

    #[test]
    #[should_panic(expected = "no application id")]
    fn zero_application_id_is_rejected() {
        let _ = Schema::new("profile", 0, Erasure::Pages, &GAP[..1]);
    }
}
