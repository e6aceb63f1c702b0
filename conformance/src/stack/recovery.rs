//! Recovery codes, and statements signed with their keys (`spec/recovery.md`).

use data_encoding::BASE32_NOPAD;

use super::bytes::{Reader, bytes16, join};
use super::card::Card;
use super::crypto::{hash, public, sign, valid_key, verify};
use super::{StackResult, decode, rule, signature_error};

/// Size of a statement.
pub const STATEMENT: usize = 193;
/// Type of the item that revokes an identity.
pub const ITEM_REVOKED: u16 = 2;
/// Type of the item with a recovery hash.
pub const ITEM_RECOVERY: u16 = 4;
/// Type of the item with statements about earlier identities.
pub const ITEM_EARLIER: u16 = 5;
const NOBODY: [u8; 32] = [0; 32];

/// Parses a recovery code as typed by a user.
///
/// # Errors
///
/// `decode`.
pub fn read_code(text: &str) -> StackResult<[u8; 16]> {
    let is_dash = |c: char| matches!(c, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}');
    let letters = text.chars().filter(|c| !c.is_whitespace() && !is_dash(*c));
    let letters: String = letters.map(|c| c.to_ascii_uppercase()).collect();
    let bytes = BASE32_NOPAD.decode(letters.as_bytes());
    let bytes = bytes.map_err(|_| decode("IDN-55: no base32"))?;
    let bytes: [u8; 20] = bytes.try_into().map_err(|_| decode("IDN-55: no 32 characters"))?;
    let (code, sum) = bytes.split_first_chunk::<16>().expect("20 bytes");
    if hash("recovery-sum", &[code])[..4] != *sum {
        return Err(decode("IDN-55: wrong checksum"));
    }
    Ok(*code)
}

/// Formats a code as printed on the recovery sheet.
#[must_use]
pub fn code_text(code: &[u8; 16]) -> String {
    let text = BASE32_NOPAD.encode(&join(&[code, &hash("recovery-sum", &[code])[..4]]));
    let groups: Vec<&str> = (0..8).map(|group| &text[4 * group..4 * group + 4]).collect();
    groups.join("-")
}

/// Derives the seed of a code's key (IDN-56).
#[must_use]
pub fn seed(code: &[u8; 16]) -> [u8; 32] {
    hash("recovery-seed", &[code])
}

/// Returns the hash by which contacts know a recovery key.
#[must_use]
pub fn recovery_hash(key: &[u8; 32]) -> [u8; 32] {
    hash("recovery-hash", &[key])
}

/// A statement about an identity, signed with a recovery key.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // see spec/identity.md
pub struct Statement {
    pub identity: [u8; 32],
    pub heir: Option<[u8; 32]>,
    pub heir_recovery: [u8; 32],
    pub key: [u8; 32],
    pub signature: [u8; 64],
}

impl Statement {
    /// Signs a statement that `heir` succeeds `identity`.
    #[must_use]
    pub fn succession(
        seed: &[u8; 32],
        identity: [u8; 32],
        heir: [u8; 32],
        recovery: [u8; 32],
    ) -> Self {
        Self::by(seed, identity, Some(heir), recovery)
    }

    /// Signs a statement that `identity` is revoked.
    #[must_use]
    pub fn revocation(seed: &[u8; 32], identity: [u8; 32]) -> Self {
        Self::by(seed, identity, None, NOBODY)
    }

    fn by(seed: &[u8; 32], identity: [u8; 32], heir: Option<[u8; 32]>, next: [u8; 32]) -> Self {
        let key = public(seed);
        let mut made = Self { identity, heir, heir_recovery: next, key, signature: [0; 64] };
        made.signature = sign(seed, "sign/recovery", &[&made.signed()]);
        made
    }

    fn signed(&self) -> Vec<u8> {
        let heir = self.heir.unwrap_or(NOBODY);
        join(&[&[1], &self.identity, &heir, &self.heir_recovery, &self.key])
    }

    /// Encodes the statement.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        join(&[&self.signed(), &self.signature])
    }

    /// Parses a statement (IDN-57).
    ///
    /// # Errors
    ///
    /// `decode` or `rule`.
    pub fn read(bytes: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        if reader.u8()? != 1 {
            return Err(decode("IDN-57: unknown layout"));
        }
        let (identity, heir) = (reader.array()?, reader.array()?);
        let (heir_recovery, key, signature) = (reader.array()?, reader.array()?, reader.array()?);
        reader.end()?;
        valid_key(&identity)?;
        let heir = Some(heir).filter(|heir| *heir != NOBODY);
        if let Some(heir) = &heir {
            valid_key(heir)?;
        }
        if heir == Some(identity) {
            return Err(rule("IDN-57: the successor is the same identity"));
        }
        if heir.is_none() && heir_recovery != NOBODY {
            return Err(rule("IDN-57: a recovery hash without a successor"));
        }
        Ok(Self { identity, heir, heir_recovery, key, signature })
    }

    /// Verifies that the recovery key with this hash signed it (IDN-58).
    ///
    /// # Errors
    ///
    /// `signature`.
    pub fn verify(&self, recovery: &[u8; 32]) -> StackResult<()> {
        if recovery_hash(&self.key) != *recovery {
            return Err(signature_error("IDN-58: wrong recovery key"));
        }
        verify(&self.key, "sign/recovery", &[&self.signed()], &self.signature)
    }
}

/// Encodes an item of a card's `ext`.
#[must_use]
pub fn item(kind: u16, value: &[u8]) -> Vec<u8> {
    join(&[&kind.to_be_bytes(), &bytes16(value)])
}

/// Returns the card's statements, if they form a chain to its identity (IDN-59).
#[must_use]
pub fn succession_chain(card: &Card) -> Vec<Statement> {
    let mut reader = Reader::new(&card.ext);
    let mut next = || {
        let kind = reader.u16()?;
        let length = reader.u16()?;
        Ok::<_, super::StackError>((kind, reader.take(length.into())?))
    };
    let value = core::iter::from_fn(|| next().ok())
        .find(|(kind, _)| *kind == ITEM_EARLIER)
        .map(|(_, value)| value.to_vec())
        .unwrap_or_default();
    let read: StackResult<Vec<Statement>> = value.chunks(STATEMENT).map(Statement::read).collect();
    let read = read.unwrap_or_default();
    let next = read.iter().skip(1).map(|next| next.identity).chain([card.identity]);
    let leads = read.iter().zip(next).all(|(statement, next)| statement.heir == Some(next));
    if leads && read.len() <= 4 { read } else { Vec::new() }
}

/// Verifies that the card's identity succeeds `identity`, and returns the new recovery hash.
///
/// # Errors
///
/// `signature`.
pub fn verify_succession(
    card: &Card,
    identity: &[u8; 32],
    recovery: &[u8; 32],
) -> StackResult<[u8; 32]> {
    let statements = succession_chain(card);
    let first = statements.iter().position(|statement| statement.identity == *identity);
    let first = first.ok_or_else(|| signature_error("no statement about this identity"))?;
    statements[first..].iter().try_fold(*recovery, |recovery, statement| {
        statement.verify(&recovery).map(|()| statement.heir_recovery)
    })
}
