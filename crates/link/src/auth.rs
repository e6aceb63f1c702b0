//! The `Auth` frame, the first record in each direction, which authenticates its sender.

use std::sync::Arc;

use tortalk_keys::link_auth::{self, AuthClaim, Role};
use tortalk_keys::{IdentitySecret, Signature, identity_from_bytes};
use tortalk_model::limits::UNAUTHENTICATED_BYTES_MAX;
use tortalk_model::{DeviceId, IdentityKey, InstanceId};
use tortalk_wire::{Auth, Frame, FrameDecoder, FrameType};

use crate::error::{LinkError, PeerViolation};
use crate::session::Session;

/// This node's identity on its links.
#[derive(Debug, Clone)]
pub struct LinkSelf {
    /// The user's secret identity key.
    pub identity: Arc<IdentitySecret>,
    /// The user's device.
    pub device_id: DeviceId,
    /// This node's current run.
    pub instance_id: InstanceId,
}

/// The authenticated identity of the peer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PeerAuth {
    /// The peer's identity key, validated and with its signature verified.
    pub identity: IdentityKey,
    /// The user's device.
    pub device_id: DeviceId,
    /// The peer node's current run.
    pub instance_id: InstanceId,
    /// The protocol version of this link.
    pub version: u16,
}

/// Writes our `Auth` frame in a record of its own.
// req: LNK-02, LNK-08
pub(crate) fn write(
    me: &LinkSelf,
    role: Role,
    statements: &[u8],
    session: &mut Session,
    out: &mut Vec<u8>,
) {
    let claim = AuthClaim {
        identity: me.identity.public(),
        device_id: me.device_id,
        instance_id: me.instance_id,
    };
    let transcript = session.transcript();
    let signature = link_auth::sign(&me.identity, role, &claim, &transcript);
    let auth = Auth {
        identity: claim.identity,
        device_id: claim.device_id,
        instance_id: claim.instance_id,
        version: session.version,
        signature: *signature.as_bytes(),
    };
    session.cipher.write(&auth.encode_with_statements(statements), out);
}

/// Authenticates the peer from its first record.
///
/// # Errors
///
/// In the order checked: the record is not exactly one `Auth` frame, the identity key is invalid,
/// the signature is invalid, the version differs, or the peer is this node.
pub(crate) fn verify(
    me: &LinkSelf,
    role: Role,
    session: &Session,
    plain: &[u8],
) -> Result<PeerAuth, LinkError> {
    // req: LNK-27
    if !is_one_auth(plain) {
        return Err(PeerViolation::NotAuth.into());
    }
    let mut decoder = FrameDecoder::with_limits(UNAUTHENTICATED_BYTES_MAX, 0);
    let Some(Frame::Auth(auth)) = decoder.next(&mut &plain[..])? else {
        return Err(PeerViolation::NotAuth.into());
    };
    // req: LNK-28
    if identity_from_bytes(*auth.identity.as_bytes()).is_err() {
        return Err(PeerViolation::Identity.into());
    }
    let claim = AuthClaim {
        identity: auth.identity,
        device_id: auth.device_id,
        instance_id: auth.instance_id,
    };
    let (role, transcript) = (role.other(), session.transcript());
    let signature = Signature::from_bytes(auth.signature);
    let holds_for = |role| link_auth::verify(role, &claim, &transcript, &signature).is_ok();
    // req: LNK-29
    if !holds_for(role) {
        return Err(PeerViolation::Signature.into());
    }
    // req: LNK-30
    if auth.version != session.version {
        return Err(PeerViolation::Version(auth.version).into());
    }
    let this_person = claim.identity == me.identity.public();
    // req: LNK-31
    if this_person && claim.instance_id == me.instance_id {
        return Err(LinkError::SelfDial);
    }
    Ok(PeerAuth {
        identity: claim.identity,
        device_id: claim.device_id,
        instance_id: claim.instance_id,
        version: session.version,
    })
}

/// Returns true if the frame header shows that `plain` is exactly one `Auth` frame.
fn is_one_auth(plain: &[u8]) -> bool {
    let Some(([a, b, c, d, e, f], body)) = plain.split_first_chunk() else { return false };
    let length = u32::from_be_bytes([*a, *b, *c, *d]) as usize;
    length == 2 + body.len() && FrameType(u16::from_be_bytes([*e, *f])) == FrameType::AUTH
}
