//! The ephemeral X-Wing exchange of link version 2 (spec/link.md, "Hybrid keys").

use orion::KP;
use orion::hazardous::kem::xwing;
use tortalk_model::entropy::{self, Entropy};
use zeroize::Zeroizing;

use crate::error::PeerViolation;

pub(crate) type SharedSecret = Zeroizing<[u8; 32]>;

/// The randomness of one end. An initiator uses the first half.
pub(crate) struct KemSeed(Zeroizing<[u8; 64]>);

/// The initiator's key pair.
pub(crate) struct KemKey(Box<xwing::KeyPair>);

impl KemSeed {
    pub(crate) fn generate(entropy: &mut dyn Entropy) -> Self {
        Self(Zeroizing::new(entropy::array(entropy)))
    }

    pub(crate) fn into_key(self) -> KemKey {
        let seed = xwing::DecapsulationKey::from(*self.0.first_chunk::<32>().expect("half of 64"));
        KemKey(Box::new(xwing::KeyPair::try_from(&seed).expect("every seed expands to a key pair")))
    }

    /// Returns the ciphertext for the initiator's public key, and the secret in it.
    pub(crate) fn encapsulate(
        self,
        public: &[u8],
    ) -> Result<(Vec<u8>, SharedSecret), PeerViolation> {
        let (shared, ciphertext) = xwing::EncapsulationKey::try_from(public)
            .and_then(|key| key.encap_deterministic(&xwing::Eseed::from(*self.0)))
            .map_err(|_| PeerViolation::KeyExchange)?;
        let ciphertext: &[u8] = ciphertext.as_ref();
        Ok((ciphertext.to_vec(), to_secret(shared.unprotected_as_ref())))
    }
}

impl KemKey {
    pub(crate) fn public(&self) -> &[u8] {
        self.0.public().as_ref()
    }

    pub(crate) fn decapsulate(self, ciphertext: &[u8]) -> Result<SharedSecret, PeerViolation> {
        let shared = xwing::Ciphertext::try_from(ciphertext)
            .and_then(|ciphertext| self.0.decap(&ciphertext))
            .map_err(|_| PeerViolation::KeyExchange)?;
        Ok(to_secret(shared.unprotected_as_ref()))
    }
}

fn to_secret(bytes: &[u8]) -> SharedSecret {
    Zeroizing::new(bytes.try_into().expect("X-Wing gives 32 bytes"))
}
