//! The onion service that a Tor invite names.
//!
//! ```text
//! onion 32 ‖ port u16 ‖ client_auth 32 ‖ expires_at u64
//! ```

use tortalk_model::UnixMillis;
use tortalk_model::bytes::{Reader, Writer};

use crate::relay::{OnionAddress, RelayError};

/// A temporary onion service without client authorisation (spec/invites.md).
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct InviteService {
    /// The service, and the client key with which its owner brings the answer.
    pub onion: OnionAddress,
    /// When the service ends, by its owner's clock.
    pub expires_at: UnixMillis,
}

impl InviteService {
    /// Describes a service.
    pub const fn new(onion: OnionAddress, expires_at: UnixMillis) -> Self {
        Self { onion, expires_at }
    }

    // req: INV-01
    pub(super) fn read(reader: &mut Reader<'_>) -> Result<Self, RelayError> {
        Ok(Self::new(OnionAddress::read(reader)?, UnixMillis(reader.u64("expires_at")?)))
    }

    pub(super) fn to_bytes(&self) -> Vec<u8> {
        self.onion.write(Writer::new()).u64(self.expires_at.0).into_vec()
    }
}
