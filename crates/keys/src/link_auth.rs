//! Authentication of a link's peer by its identity key.
//!
//! ```text
//! Sign(identity, SIGN_LINK_AUTH ‖ role u8 ‖ identity 32 ‖ device_id 8 ‖ instance_id 16
//!   ‖ bytes16(initiator payload) ‖ bytes16(responder payload) ‖ handshake_hash 64)
//! ```
//!
//! The payloads are those of the two handshake messages exactly as sent, so neither version list
//! can be modified in transit.

use tortalk_model::bytes::Writer;
use tortalk_model::hash::label::SIGN_LINK_AUTH;
use tortalk_model::{DeviceId, IdentityKey, InstanceId};

use crate::{IdentitySecret, Signature, SignatureError, crypto};

/// A peer's role on a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// The peer that dialled.
    Initiator,
    /// The peer that accepted.
    Responder,
}

impl Role {
    /// Returns the role's encoding in signed data.
    pub const fn to_byte(self) -> u8 {
        match self {
            Self::Initiator => 0,
            Self::Responder => 1,
        }
    }

    /// Returns the opposite role.
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Self::Initiator => Self::Responder,
            Self::Responder => Self::Initiator,
        }
    }
}

/// The handshake transcript, shared by both peers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LinkTranscript<'a> {
    /// The payload of the first handshake message, at most 65,535 bytes.
    pub initiator_payload: &'a [u8],
    /// The payload of the second handshake message, at most 65,535 bytes.
    pub responder_payload: &'a [u8],
    /// The Noise handshake hash.
    pub handshake_hash: &'a [u8; 64],
}

/// The identity that a peer claims on a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AuthClaim {
    /// The user's identity.
    pub identity: IdentityKey,
    /// The user's device.
    pub device_id: DeviceId,
    /// The node's current run.
    pub instance_id: InstanceId,
}

/// Signs a claim as the peer with `role`.
///
/// `claim.identity` must be the public key of `secret`, or the signature will not verify.
///
/// # Panics
///
/// If a payload exceeds 65,535 bytes, which no handshake message can hold.
pub fn sign(
    secret: &IdentitySecret,
    role: Role,
    claim: &AuthClaim,
    transcript: &LinkTranscript<'_>,
) -> Signature {
    secret.sign(SIGN_LINK_AUTH, &signed(role, claim, transcript))
}

/// Verifies the claim of the peer with `role`.
///
/// # Errors
///
/// [`SignatureError`] if `claim.identity` is an invalid key or did not sign the claim for this
/// handshake and role.
///
/// # Panics
///
/// See [`sign`].
pub fn verify(
    role: Role,
    claim: &AuthClaim,
    transcript: &LinkTranscript<'_>,
    signature: &Signature,
) -> Result<(), SignatureError> {
    let signed = signed(role, claim, transcript);
    crypto::verify(claim.identity.as_bytes(), SIGN_LINK_AUTH, &signed, signature)
}

fn signed(role: Role, claim: &AuthClaim, transcript: &LinkTranscript<'_>) -> Vec<u8> {
    // req: IDN-03, IDN-05
    Writer::new()
        .u8(role.to_byte())
        .raw(claim.identity.as_bytes())
        .raw(claim.device_id.as_bytes())
        .raw(claim.instance_id.as_bytes())
        .bytes16(transcript.initiator_payload)
        .bytes16(transcript.responder_payload)
        .raw(transcript.handshake_hash)
        .into_vec()
}
