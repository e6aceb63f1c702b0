//! Deprecated paths exported by released versions.

/// The former path of the chain records.
#[deprecated(note = "import these types from the crate root")]
pub mod chains {
    pub use crate::records::{MissingRange, PeerChain};
}

/// The former path of the relay records.
#[deprecated(note = "import these types from the crate root")]
pub mod relaying {
    pub use crate::records::StorageProof;
    pub use crate::relays::ClockOwner;
}

/// The former path of the contact request records.
#[deprecated(note = "import these types from the crate root")]
pub mod requests {
    pub use crate::records::{ContactRequest, RequestSource};
}
