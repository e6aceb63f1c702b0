//! Messages of the GetInfo RPC.

use tortalk_model::limits::relay::{NONCE_BYTES, VERSIONS_MAX};
use tortalk_model::{Epoch, RelayKey, UnixMillis};
use tortalk_wire::{BodyError, FieldError};

use crate::field::{AuthorityBytes, body_error, bounded, fixed, optional, present, u16_of};
use crate::v1;

/// Maximum authorities in a response.
const AUTHORITIES_MAX: usize = 16;

/// A client's request for a relay to prove its key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InfoQuestion {
    /// The client's nonce.
    pub nonce: [u8; NONCE_BYTES],
    /// The authority that it dialled.
    pub authority: AuthorityBytes,
}

impl TryFrom<v1::GetInfoRequest> for InfoQuestion {
    type Error = BodyError;

    fn try_from(request: v1::GetInfoRequest) -> Result<Self, BodyError> {
        const M: &str = "GetInfoRequest";
        Ok(Self {
            nonce: fixed(M, "nonce", &request.nonce)?,
            authority: bounded(M, "authority", request.authority)?,
        })
    }
}

impl From<InfoQuestion> for v1::GetInfoRequest {
    fn from(question: InfoQuestion) -> Self {
        Self { nonce: question.nonce.to_vec(), authority: question.authority.into_vec() }
    }
}

/// A relay's description of itself. Not verified.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Info {
    /// The relay's key.
    pub relay_key: RelayKey,
    /// Its clock.
    pub now: UnixMillis,
    /// The epoch of its database.
    pub epoch: Epoch,
    /// The 1 to 16 supported protocol versions.
    pub versions: Vec<u16>,
    /// The public key and port of its onion service.
    pub onion: Option<([u8; 32], u16)>,
    /// Signature over the specified info layout.
    pub signature: [u8; 64],
    /// Up to 16 addresses at which it can be dialled. Not signed.
    pub authorities: Vec<AuthorityBytes>,
    /// Its limits. Not signed.
    pub limits: RelayLimits,
}

/// The limits that a relay enforces.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct RelayLimits {
    /// Quota of a mailbox, in bytes.
    pub mailbox_bytes: u64,
    /// Part of the quota for unstamped envelopes, in bytes.
    pub stranger_bytes: u64,
    /// Maximum unstamped envelopes per mailbox.
    pub stranger_envelopes: u64,
    /// How far in the future an expiry may be, in seconds.
    pub expiry_ahead_s: u64,
    /// How long a proof registers a mailbox, in seconds.
    pub registration_s: u64,
}

impl TryFrom<v1::GetInfoResponse> for Info {
    type Error = BodyError;

    fn try_from(response: v1::GetInfoResponse) -> Result<Self, BodyError> {
        const M: &str = "GetInfoResponse";
        let versions = response.versions.len();
        if versions == 0 || versions > VERSIONS_MAX {
            return Err(body_error(M, "versions", FieldError::Length(versions)));
        }
        let authorities = response.authorities.len();
        if authorities > AUTHORITIES_MAX {
            return Err(body_error(M, "authorities", FieldError::Length(authorities)));
        }
        let port = u16_of(M, "onion_port", response.onion_port)?;
        let onion = optional(M, "onion", &response.onion)?.map(|public| (public, port));
        let limits = present(M, "limits", response.limits)?;
        Ok(Self {
            relay_key: fixed(M, "relay_key", &response.relay_key)?,
            now: UnixMillis(response.now),
            epoch: fixed(M, "epoch", &response.epoch)?,
            versions: response
                .versions
                .into_iter()
                .map(|version| u16_of(M, "versions", version))
                .collect::<Result<_, _>>()?,
            onion,
            signature: fixed(M, "signature", &response.signature)?,
            authorities: response
                .authorities
                .into_iter()
                .map(|authority| bounded(M, "authorities", authority))
                .collect::<Result<_, _>>()?,
            limits: RelayLimits {
                mailbox_bytes: limits.mailbox_bytes,
                stranger_bytes: limits.stranger_bytes,
                stranger_envelopes: limits.stranger_envelopes,
                expiry_ahead_s: limits.expiry_ahead_s,
                registration_s: limits.registration_s,
            },
        })
    }
}

impl From<Info> for v1::GetInfoResponse {
    fn from(info: Info) -> Self {
        let (onion, port) = info.onion.unzip();
        Self {
            relay_key: info.relay_key.as_bytes().to_vec(),
            now: info.now.0,
            epoch: info.epoch.as_bytes().to_vec(),
            versions: info.versions.into_iter().map(u32::from).collect(),
            onion: onion.map_or_else(Vec::new, Vec::from),
            onion_port: port.unwrap_or(0).into(),
            signature: info.signature.to_vec(),
            authorities: info.authorities.into_iter().map(AuthorityBytes::into_vec).collect(),
            limits: Some(v1::RelayLimits {
                mailbox_bytes: info.limits.mailbox_bytes,
                stranger_bytes: info.limits.stranger_bytes,
                stranger_envelopes: info.limits.stranger_envelopes,
                expiry_ahead_s: info.limits.expiry_ahead_s,
                registration_s: info.limits.registration_s,
            }),
        }
    }
}
