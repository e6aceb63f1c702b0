//! Deprecated aliases for names that released versions exported.

use tortalk_model::entropy::Entropy;
use tortalk_model::limits::LINK_TAGS;
use tortalk_model::{IdentityKey, RecoveryHash};

use crate::acquaintance::{Acquaintances, LinkTag, Shares, TagKeys};
use crate::card::{Card, CardError};
use crate::recovery::Statement;

/// The former name of [`Successor`](crate::recovery::Successor).
#[deprecated(note = "renamed to `Successor`")]
pub type Heir = crate::recovery::Successor;

impl Acquaintances {
    /// The former name of [`Self::sample_tag_keys`].
    #[deprecated(note = "renamed to `sample_tag_keys`")]
    pub fn draw(&self, entropy: &mut dyn Entropy) -> TagKeys {
        self.sample_tag_keys(entropy)
    }

    /// The former name of [`Self::recognises_any`].
    #[deprecated(note = "renamed to `recognises_any`")]
    pub fn made_one_of(&self, tags: &[LinkTag; LINK_TAGS], shares: Shares<'_>) -> bool {
        self.recognises_any(tags, shares)
    }
}

impl Card {
    /// The former name of [`Self::display_name`].
    #[deprecated(note = "renamed to `display_name`")]
    pub fn called(&self) -> &str {
        self.display_name()
    }

    /// The former name of [`Self::retirement_statement`].
    #[deprecated(note = "renamed to `retirement_statement`")]
    pub fn end(&self) -> Option<Statement> {
        self.retirement_statement()
    }

    /// The former name of [`Self::predecessors`].
    #[deprecated(note = "renamed to `predecessors`")]
    pub fn earlier(&self) -> Vec<Statement> {
        self.predecessors()
    }

    /// The former name of [`Self::verify_succession`].
    #[deprecated(note = "renamed to `verify_succession`")]
    pub fn takes_place_of(
        &self,
        earlier: &IdentityKey,
        recovery: &RecoveryHash,
    ) -> Option<RecoveryHash> {
        self.verify_succession(earlier, recovery)
    }

    /// The former name of [`Self::parse_trusted`].
    #[deprecated(note = "renamed to `parse_trusted`")]
    pub fn reread(bytes: &[u8]) -> Result<Self, CardError> {
        Self::parse_trusted(bytes)
    }
}

impl Statement {
    /// The former name of [`Self::is_signed_by`].
    #[deprecated(note = "renamed to `is_signed_by`")]
    pub fn holds(&self, recovery: &RecoveryHash) -> bool {
        self.is_signed_by(recovery)
    }
}
