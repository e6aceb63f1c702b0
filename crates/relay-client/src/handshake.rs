//! The `GetInfo` call, in which a relay proves its key.

use tortalk_keys::relay::Authority;
use tortalk_keys::relay_proof::info::{self, InfoClaim};
use tortalk_keys::{Signature, relay_proof};
use tortalk_mesh_io::relay_io::RelayDown;
use tortalk_model::RelayKey;
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::relay::NONCE_BYTES;
use tortalk_rpc::admission::Operator;
use tortalk_rpc::{AuthorityBytes, Info, InfoQuestion, v1};

/// The supported version of the relay service.
const VERSION: u16 = 1;

/// The first call on a connection.
pub struct Handshake {
    authority: Authority,
    pinned: Option<RelayKey>,
    nonce: [u8; NONCE_BYTES],
}

/// A relay that has proved its key on one connection. Only this permits other calls (RLY-08).
#[non_exhaustive]
pub struct VerifiedRelay {
    /// The key that it has proved.
    pub key: RelayKey,
    /// The dialled authority, for which the proof holds.
    pub authority: Authority,
    /// Its description of itself.
    pub info: Info,
    /// The unsigned details that came with the proof.
    pub operator: Operator,
}

impl Handshake {
    /// Prepares the call to the dialled `authority`. Without a `pinned` key, the relay's is trusted
    /// on first use.
    pub fn new(authority: Authority, pinned: Option<RelayKey>, entropy: &mut dyn Entropy) -> Self {
        Self { authority, pinned, nonce: entropy::array(entropy) }
    }

    /// Returns the request.
    pub fn request(&self) -> v1::GetInfoRequest {
        InfoQuestion { nonce: self.nonce, authority: authority_bytes(&self.authority) }.into()
    }

    /// Returns true if `proof` is the pinned key's signature over this TLS certificate (RLY-95).
    pub fn vouches_for(&self, certificate: &[u8], proof: Option<[u8; 64]>) -> bool {
        self.pinned.zip(proof.map(Signature::from_bytes)).is_some_and(|(key, proof)| {
            relay_proof::tls::verify(&key, &self.nonce, certificate, &proof).is_ok()
        })
    }

    /// Verifies the response.
    ///
    /// # Errors
    ///
    /// [`RelayDown::OtherKey`] if the proof fails, and [`RelayDown::Protocol`] if the response is
    /// malformed or the relay lacks our version.
    pub fn verify(
        &self,
        response: v1::GetInfoResponse,
        operator: Operator,
    ) -> Result<VerifiedRelay, RelayDown> {
        let info = Info::try_from(response).map_err(|_| RelayDown::Protocol)?;
        let key = self.pinned.unwrap_or(info.relay_key);
        // req: RLY-08, TOR-35, TOR-39
        if !self.is_proved(&info, &key) {
            return Err(RelayDown::OtherKey);
        }
        // req: VER-02
        if !info.versions.contains(&VERSION) {
            return Err(RelayDown::Protocol);
        }
        Ok(VerifiedRelay { key, authority: self.authority.clone(), info, operator })
    }

    fn is_proved(&self, info: &Info, key: &RelayKey) -> bool {
        let (nonce, authority) = (&self.nonce, &self.authority);
        let Info { now, epoch, onion, ref versions, .. } = *info;
        let claim = InfoClaim { nonce, authority, now, epoch, versions, onion };
        info::verify(key, &claim, &Signature::from_bytes(info.signature)).is_ok()
    }
}

pub(crate) fn authority_bytes(authority: &Authority) -> AuthorityBytes {
    AuthorityBytes::try_from(authority.to_bytes()).expect("an authority's length")
}
