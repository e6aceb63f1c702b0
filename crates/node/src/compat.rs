//! Names that released versions exported.

/// The former name of [`Use`](crate::discovery::Use).
#[deprecated(note = "renamed to `Use`")]
pub type BeaconUse = crate::discovery::Use;

impl crate::profile::Argon2Cost {
    /// The former name of [`Self::MIN`].
    #[deprecated(note = "renamed to `MIN`")]
    pub const FOR_TESTS: Self = Self::MIN;
}
