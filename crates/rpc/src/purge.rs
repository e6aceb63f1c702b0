//! Messages of the Purge RPC.

use tortalk_model::PurgeKey;
use tortalk_model::limits::relay::PURGE_KEYS_MAX;
use tortalk_wire::{BodyError, FieldError, LengthError};

use crate::field::{body_error, fixed};
use crate::v1;

/// At most 256 purge keys.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PurgeKeys(Vec<PurgeKey>);

impl PurgeKeys {
    /// Wraps the keys.
    ///
    /// # Errors
    ///
    /// [`LengthError`], counting keys instead of bytes, if there are more than 256 (RLY-43).
    pub fn new(keys: Vec<PurgeKey>) -> Result<Self, LengthError> {
        let found = keys.len();
        // req: RLY-43
        if found > PURGE_KEYS_MAX {
            return Err(LengthError { found, min: 0, max: PURGE_KEYS_MAX });
        }
        Ok(Self(keys))
    }

    /// Converts into the keys.
    pub fn into_vec(self) -> Vec<PurgeKey> {
        self.0
    }
}

impl TryFrom<v1::PurgeRequest> for PurgeKeys {
    type Error = BodyError;

    fn try_from(request: v1::PurgeRequest) -> Result<Self, BodyError> {
        const M: &str = "PurgeRequest";
        let keys = request
            .keys
            .iter()
            .map(|key| fixed(M, "keys", key).map(PurgeKey::from_bytes))
            .collect::<Result<_, _>>()?;
        Self::new(keys).map_err(|error| body_error(M, "keys", FieldError::Length(error.found)))
    }
}

impl From<PurgeKeys> for v1::PurgeRequest {
    fn from(keys: PurgeKeys) -> Self {
        Self { keys: keys.0.iter().map(|key| key.as_bytes().to_vec()).collect() }
    }
}
