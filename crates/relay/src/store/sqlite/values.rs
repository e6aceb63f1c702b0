//! Column value conversions.

use rusqlite::types::Type;
use rusqlite::{Error, Row};
use tortalk_model::UnixMillis;
use tortalk_rpc::{CardBlob, CardDrop};

use super::segment_files::Extent;
use crate::rules::quota::{Class, DepositKey, Held, Mailbox};
use crate::store::StoredCard;
use crate::store::columns::{class_of, signed};

/// Reads a non-negative integer.
pub(super) fn number(row: &Row<'_>, column: usize) -> rusqlite::Result<u64> {
    let number: i64 = row.get(column)?;
    u64::try_from(number).map_err(|_| Error::IntegralValueOutOfRange(column, number))
}

/// Reads a fixed-length byte array.
pub(super) fn array<const N: usize>(row: &Row<'_>, column: usize) -> rusqlite::Result<[u8; N]> {
    let bytes = row.get_ref(column)?.as_blob()?;
    bytes.try_into().map_err(|error| conversion_error(column, error))
}

pub(super) fn class(row: &Row<'_>, column: usize) -> rusqlite::Result<Option<Class>> {
    class_of(row.get(column)?).map_err(|other| Error::IntegralValueOutOfRange(column, other))
}

/// The place of an envelope's bytes.
#[derive(Debug, Clone, Copy)]
pub(super) enum Location {
    /// A row of `content`.
    Row(i64),
    Extent(Extent),
}

impl Location {
    /// Returns the columns `segment, row, len, checksum`.
    pub(super) fn columns(self) -> [i64; 4] {
        match self {
            Self::Row(row) => [0, row, 0, 0],
            Self::Extent(Extent { segment, start, len, checksum }) => {
                [segment, signed(start), signed(len), checksum.into()]
            }
        }
    }
}

/// Decodes [`Location::columns`], starting at column `first`.
pub(super) fn location(row: &Row<'_>, first: usize) -> rusqlite::Result<Location> {
    Ok(match row.get(first)? {
        0 => Location::Row(row.get(first + 1)?),
        segment => Location::Extent(Extent {
            segment,
            start: number(row, first + 1)?,
            len: number(row, first + 2)?,
            checksum: row.get(first + 3)?,
        }),
    })
}

/// Decodes a mailbox from the first ten columns, in the order in which `Group::find` selects them.
pub(super) fn mailbox(row: &Row<'_>) -> rusqlite::Result<Mailbox> {
    let deposit_key = match row.get_ref(1)? {
        rusqlite::types::ValueRef::Null => None,
        _ => Some(DepositKey::from_bytes(array(row, 1)?)),
    };
    Ok(Mailbox {
        registered_until: UnixMillis(number(row, 0)?),
        deposit_key,
        next_seq: number(row, 2)?,
        cursor: number(row, 3)?,
        stamped: Held { count: number(row, 4)?, bytes: number(row, 5)? },
        strangers: Held { count: number(row, 6)?, bytes: number(row, 7)? },
        purged: number(row, 8)?,
        first_day: number(row, 9)?,
    })
}

/// Decodes a card from `seq, blob, signature, put_at`.
pub(super) fn card(row: &Row<'_>) -> rusqlite::Result<StoredCard> {
    let blob: Vec<u8> = row.get(1)?;
    let blob = CardBlob::try_from(blob).map_err(|error| conversion_error(1, error))?;
    // An owner may use all 64 bits, so they are reinterpreted unchanged.
    let seq = row.get::<_, i64>(0)?.cast_unsigned();
    let card = CardDrop { seq, blob, signature: array(row, 2)? };
    Ok(StoredCard { card, put_at: UnixMillis(number(row, 3)?) })
}

pub(super) fn conversion_error(
    column: usize,
    error: impl std::error::Error + Send + Sync + 'static,
) -> Error {
    Error::FromSqlConversionFailure(column, Type::Blob, Box::new(error))
}
