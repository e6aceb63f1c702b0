//! The offer of a voice call, and the key exchange that it starts (spec/calls.md).

use std::sync::Arc;

use orion::hazardous::kem::xwing;
use tortalk_model::IdentityKey;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::limits::calls::CALL_OFFER_BYTES_MAX;
use tortalk_model::limits::{SUITE_1_ENC_BYTES, SUITE_1_PUBLIC_BYTES};
use zeroize::Zeroizing;

use super::{BodyError, too_long};
use crate::{SealingPublic, SealingSecret};

const MEDIA_VOICE: u8 = 1;
const DEVICE_AT: usize = 1;
const TOKEN_AT: usize = DEVICE_AT + IdentityKey::LEN;
const KEY_AT: usize = TOKEN_AT + 32;

/// The body that starts a call.
#[derive(Clone, PartialEq, Eq)]
pub struct CallOffer(Arc<[u8]>);

impl CallOffer {
    /// Creates the offer of a voice call from this device.
    pub fn new(device: &IdentityKey, token: &[u8; 32], key: &SealingPublic) -> Self {
        let head = Writer::new().u8(MEDIA_VOICE).raw(device.as_bytes()).raw(token);
        Self(head.raw(key.as_bytes()).into_vec().into())
    }

    /// Returns the encoded body.
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// Returns the key that the calling device claims.
    pub fn device(&self) -> IdentityKey {
        IdentityKey::from_bytes(core::array::from_fn(|at| self.0[DEVICE_AT + at]))
    }

    /// Returns the secret from which the tokens of bridges are derived.
    pub fn token(&self) -> [u8; 32] {
        core::array::from_fn(|at| self.0[TOKEN_AT + at])
    }

    /// Returns a new encapsulation and its shared secret, or `None` if the offer is not one of a
    /// voice call with a valid key.
    pub fn encapsulate(
        &self,
        entropy: &mut dyn Entropy,
    ) -> Option<([u8; SUITE_1_ENC_BYTES], Zeroizing<[u8; 32]>)> {
        // req: CAL-03
        if self.0[0] != MEDIA_VOICE {
            return None;
        }
        let key = SealingPublic::from_bytes(&self.0[KEY_AT..][..SUITE_1_PUBLIC_BYTES]).ok()?;
        let seed = xwing::Eseed::from(array::<64>(entropy));
        let (shared, enc) = key.encapsulation_key().encap_deterministic(&seed).ok()?;
        let (enc, shared): (&[u8], &[u8]) = (enc.as_ref(), shared.unprotected_as_ref());
        Some((enc.try_into().ok()?, Zeroizing::new(shared.try_into().ok()?)))
    }

    /// Returns the shared secret of an encapsulation to the offer that was made with this key.
    pub fn decapsulate(
        key: &SealingSecret,
        enc: &[u8; SUITE_1_ENC_BYTES],
    ) -> Option<Zeroizing<[u8; 32]>> {
        let shared = key.pair().decap(&xwing::Ciphertext::try_from(&enc[..]).ok()?).ok()?;
        let shared: &[u8] = shared.unprotected_as_ref();
        Some(Zeroizing::new(shared.try_into().ok()?))
    }

    pub(super) fn parse(bytes: &[u8]) -> Result<Self, BodyError> {
        // req: CAL-02
        Reader::new(bytes).take("offer", KEY_AT + SUITE_1_PUBLIC_BYTES)?;
        // req: CAL-02
        if bytes.len() > CALL_OFFER_BYTES_MAX {
            return Err(too_long("offer", bytes.len(), CALL_OFFER_BYTES_MAX));
        }
        Ok(Self(bytes.into()))
    }
}

impl core::fmt::Debug for CallOffer {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.debug_struct("CallOffer").finish_non_exhaustive()
    }
}
