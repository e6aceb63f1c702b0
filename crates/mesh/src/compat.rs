//! Deprecated paths exported by released versions.

use tortalk_keys::invite::GroupLink;
use tortalk_model::{InstanceId, Now, RelayKey};

use crate::{Instances, Mesh, Read, Ready, StorageProof};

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

/// The former name of [`Transport`](crate::Transport).
#[deprecated(note = "renamed to `Transport`")]
pub use crate::Transport as Way;

/// The former name of [`CloneEvidence`](crate::CloneEvidence).
#[deprecated(note = "renamed to `CloneEvidence`")]
pub use crate::CloneEvidence as Elsewhere;

/// The former name of [`RelayEpoch`](crate::RelayEpoch).
#[deprecated(note = "renamed to `RelayEpoch`")]
pub type RelayLife = crate::RelayEpoch;

/// The former name of [`Retirement`](crate::Retirement).
#[deprecated(note = "renamed to `Retirement`")]
pub use crate::Retirement as Ended;

/// The former name of [`ContactStatus`](crate::ContactStatus).
#[deprecated(note = "renamed to `ContactStatus`")]
pub use crate::ContactStatus as Standing;

/// The former path of [`store_read`](crate::store_read).
#[deprecated(note = "renamed to `store_read`")]
pub mod read {
    pub use crate::store_read::*;
}

/// The former path of [`relay_io`](crate::relay_io).
#[deprecated(note = "renamed to `relay_io`")]
pub mod relay {
    pub use crate::relay_io::*;
}

/// The former path of [`store_write`](crate::store_write).
#[deprecated(note = "renamed to `store_write`")]
pub mod write {
    pub use crate::store_write::*;
}

impl Instances {
    /// The former name of [`Self::new`].
    #[deprecated(note = "renamed to `new`")]
    pub const fn begin(now: InstanceId) -> Self {
        Self::new(now)
    }
}

impl StorageProof {
    /// The former name of [`Self::is_signed_by`].
    #[deprecated(note = "renamed to `is_signed_by`")]
    pub fn holds_for(&self, relay: &RelayKey) -> bool {
        self.is_signed_by(relay)
    }
}

impl Mesh {
    /// Makes a link's relays the user's own, if they have none or its admin is a fellow member.
    #[deprecated(note = "a link's relay serves only its group: use `set_borrowed_relays`")]
    pub fn adopt_link_relays<R: Read>(&mut self, link: &GroupLink, now: Now, store: &R) -> Ready {
        if self.relays.has_own() && !self.contact_book.members.fellows.contains(&link.admin) {
            return Ready::default();
        }
        self.adopt(&link.relays, now, store)
    }
}
