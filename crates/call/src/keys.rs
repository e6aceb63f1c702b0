//! The key exchange of a call (spec/calls.md, section 2).

use tortalk_keys::call::{sign_join, verify_join};
use tortalk_keys::{IdentitySecret, Signature};
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::hash::{self, label};
use tortalk_model::limits::SUITE_1_ENC_BYTES;
use tortalk_model::{IdentityKey, RelayKey};
use tortalk_seal::{CallOffer, SealingSecret};
use zeroize::Zeroizing;

use crate::Side;
use crate::packet::Session;

const KIND_JOIN: u8 = 1;

/// The caller's half of the key exchange.
pub struct OfferSecret {
    key: SealingSecret,
    offer: CallOffer,
    call_id: [u8; 32],
}

impl OfferSecret {
    /// Creates the offer with which this device of `caller` calls `callee`.
    pub fn new(
        device: &IdentityKey,
        (caller, callee): (&IdentityKey, &IdentityKey),
        entropy: &mut dyn Entropy,
    ) -> Self {
        let key = SealingSecret::from_seed(array(entropy));
        let offer = CallOffer::new(device, &array(entropy), key.public());
        Self { call_id: call_id(caller, callee, &offer), key, offer }
    }

    /// Returns the body to send.
    pub const fn offer(&self) -> &CallOffer {
        &self.offer
    }

    /// Returns the keys for a device of the callee, or `None` if this is not its valid join.
    pub fn accept(&self, device: &IdentityKey, join: &[u8]) -> Option<Session> {
        let mut reader = Reader::new(join.strip_prefix(&[KIND_JOIN])?);
        let enc = reader.array::<SUITE_1_ENC_BYTES>("enc").ok()?;
        let signature = Signature::from_bytes(reader.array("signature").ok()?);
        reader.finish().ok()?;
        // req: CAL-04
        if verify_join(device, &self.call_id, &enc, &signature).is_err() {
            return None;
        }
        let shared = CallOffer::decapsulate(&self.key, &enc)?;
        Some(derive_session(Side::Caller, &shared, &[&self.call_id, device.as_bytes(), &enc]))
    }
}

/// A device's half of the key exchange.
#[non_exhaustive]
pub struct Join {
    /// The message for the caller.
    pub bytes: Vec<u8>,
    /// The keys of the leg.
    pub session: Session,
    pub(crate) token: [u8; 32],
    pub(crate) device: IdentityKey,
}

impl Join {
    /// Joins an offer as this device of `callee`. Returns `None` if the offer cannot be used.
    pub fn new(
        offer: &CallOffer,
        (caller, callee): (&IdentityKey, &IdentityKey),
        secret: &IdentitySecret,
        entropy: &mut dyn Entropy,
    ) -> Option<Self> {
        let (enc, shared) = offer.encapsulate(entropy)?;
        let (id, device) = (call_id(caller, callee, offer), secret.public());
        let signature = sign_join(secret, &id, &enc);
        Some(Self {
            bytes: Writer::new().u8(KIND_JOIN).raw(&enc).raw(signature.as_bytes()).into_vec(),
            session: derive_session(Side::Callee, &shared, &[&id, device.as_bytes(), &enc]),
            token: offer.token(),
            device,
        })
    }
}

/// Returns the hash that binds a call's keys to its offer and its two people.
pub fn call_id(caller: &IdentityKey, callee: &IdentityKey, offer: &CallOffer) -> [u8; 32] {
    hash::labelled(label::CALL_ID, &[caller.as_bytes(), callee.as_bytes(), offer.as_bytes()])
}

/// Returns the token with which the caller and this device of the callee meet at a relay.
pub fn bridge_token(token: &[u8; 32], device: &IdentityKey, relay: &RelayKey) -> [u8; 32] {
    hash::keyed(token, label::CALL_BRIDGE, &[device.as_bytes(), relay.as_bytes()])
}

fn derive_session(side: Side, shared: &[u8; 32], context: &[&[u8]]) -> Session {
    let context = context.concat();
    let [from_caller, from_callee] = [0, 1].map(|direction| {
        Zeroizing::new(hash::keyed(shared, label::CALL_KEY, &[&[direction], &context]))
    });
    match side {
        Side::Caller => Session::new(from_caller, from_callee),
        Side::Callee => Session::new(from_callee, from_caller),
    }
}
