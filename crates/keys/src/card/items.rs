//! Reading and writing of all items in a card's `ext` (spec/versioning.md, section 3).

use std::collections::BTreeMap;

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::{
    CARD_EXT_BYTES_MAX, CARD_EXT_EARLIER, CARD_EXT_RECOVERY, CARD_EXT_REVOKED, CARD_EXT_SUCCESSOR,
    EARLIER_MAX,
};
use tortalk_model::{IdentityKey, RecoveryHash};

use crate::recovery::Statement;

/// The items of a card's `ext`, at most one per type.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Items(BTreeMap<u16, Vec<u8>>);

impl Items {
    /// Parses the items in `ext`, stopping at the first malformed one.
    pub fn of(ext: &[u8]) -> Self {
        Self(iter_items(ext).map(|(kind, value)| (kind, value.to_vec())).collect())
    }

    /// Adds the hash of the identity's recovery key.
    #[must_use]
    pub fn recovery(self, recovery: &RecoveryHash) -> Self {
        self.with(CARD_EXT_RECOVERY, recovery.as_bytes().to_vec())
    }

    /// Adds the succession statements of the identity's predecessors, oldest first. Only the latest
    /// four are kept.
    #[must_use]
    pub fn earlier(self, statements: &[Statement]) -> Self {
        let latest = &statements[statements.len().saturating_sub(EARLIER_MAX)..];
        if latest.is_empty() {
            return self;
        }
        let value = latest.iter().flat_map(|statement| statement.to_bytes()).collect();
        self.with(CARD_EXT_EARLIER, value)
    }

    /// Adds the recovery statement that succeeds or revokes the card's identity.
    #[must_use]
    pub fn end(self, statement: &Statement) -> Self {
        let kind = if statement.heir.is_some() { CARD_EXT_SUCCESSOR } else { CARD_EXT_REVOKED };
        self.with(kind, statement.to_bytes().to_vec())
    }

    /// Encodes the items in ascending order of type.
    pub fn to_ext(&self) -> Vec<u8> {
        let writer = self
            .0
            .iter()
            .fold(Writer::new(), |writer, (kind, value)| writer.u16(*kind).bytes16(value));
        writer.into_vec()
    }

    #[must_use]
    pub(crate) fn with(mut self, kind: u16, value: Vec<u8>) -> Self {
        self.0.insert(kind, value);
        self
    }
}

/// Returns the value of the first item of type `wanted`.
pub(crate) fn find(ext: &[u8], wanted: u16) -> Option<&[u8]> {
    iter_items(ext).find(|(kind, _)| *kind == wanted).map(|(_, value)| value)
}

pub(super) fn recovery(ext: &[u8]) -> Option<RecoveryHash> {
    RecoveryHash::try_from(find(ext, CARD_EXT_RECOVERY)?).ok()
}

pub(super) fn retirement_statement(ext: &[u8]) -> Option<Statement> {
    let one = |kind, moves| {
        let statement = Statement::parse(find(ext, kind)?).ok()?;
        Some(statement).filter(|statement| statement.heir.is_some() == moves)
    };
    one(CARD_EXT_SUCCESSOR, true).or_else(|| one(CARD_EXT_REVOKED, false))
}

/// Returns the chain of succession statements that leads to `identity`.
pub(super) fn predecessors(ext: &[u8], identity: &IdentityKey) -> Vec<Statement> {
    Statement::parse_chain(find(ext, CARD_EXT_EARLIER).unwrap_or_default(), identity)
}

/// Iterates over `(type, value)` pairs, stopping at the first malformed item.
pub(super) fn iter_items(ext: &[u8]) -> impl Iterator<Item = (u16, &[u8])> {
    let mut items = Reader::new(ext);
    core::iter::from_fn(move || {
        let kind = items.u16("type").ok()?;
        Some((kind, items.bytes16("value", CARD_EXT_BYTES_MAX).ok()?))
    })
}
