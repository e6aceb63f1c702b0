//! Messages of the Sync RPC.

use tortalk_model::limits::relay::RECEIPT_IDS_MAX;
use tortalk_model::{EnvelopeId, UnixMillis};
use tortalk_wire::{BodyError, EnvelopeBytes, FieldError, StampBytes};

use crate::field::{body_error, bounded, fixed};
use crate::v1;

/// An envelope to store. Only the lengths are validated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Deposit {
    /// A contact's stamp, or empty.
    pub stamp: StampBytes,
    /// The envelope's bytes.
    pub envelope: EnvelopeBytes,
}

impl TryFrom<v1::SyncRequest> for Deposit {
    type Error = BodyError;

    // req: RLY-10
    fn try_from(request: v1::SyncRequest) -> Result<Self, BodyError> {
        const M: &str = "SyncRequest";
        Ok(Self {
            stamp: bounded(M, "stamp", request.stamp)?,
            envelope: bounded(M, "envelope", request.envelope)?,
        })
    }
}

impl From<Deposit> for v1::SyncRequest {
    fn from(deposit: Deposit) -> Self {
        Self { stamp: deposit.stamp.into_vec(), envelope: deposit.envelope.into_vec() }
    }
}

/// The relay's response to deposits on a stream.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SyncAnswer {
    /// The relay's clock.
    pub now: UnixMillis,
    /// The receipt for all envelopes stored durably. Also `None` for a receipt in a form unknown to
    /// this version, which proves nothing.
    pub receipt: Option<Receipt>,
    /// Up to 256 rejected envelopes.
    pub refusals: Vec<Refusal>,
}

/// A relay's signed storage receipt. Not verified.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Receipt {
    /// The relay's clock at the commit.
    pub time: UnixMillis,
    /// Each envelope is kept until the earlier of this and its own expiry.
    pub store_until: UnixMillis,
    /// Envelopes that were newly stored.
    pub stored: Vec<EnvelopeId>,
    /// Envelopes that were already stored. Both lists together have 1 to 256 ids.
    pub duplicates: Vec<EnvelopeId>,
    /// Signature over the specified receipt layout.
    pub signature: [u8; 64],
}

impl Receipt {
    /// Returns all ids in signed order.
    pub fn ids(&self) -> Vec<EnvelopeId> {
        self.stored.iter().chain(&self.duplicates).copied().collect()
    }
}

/// A rejected envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Refusal {
    /// The id computed from the received bytes.
    pub id: EnvelopeId,
    /// The reason.
    pub reason: DepositRefusal,
    /// Suggested retry delay in seconds; 0 means no hint.
    pub retry_after_s: u32,
}

/// The reason a relay rejected an envelope.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DepositRefusal {
    /// The bytes are not a valid envelope.
    Malformed,
    /// The expiry is in the past by the relay's clock, or too far in the future.
    Expiry,
    /// A temporary lack of capacity, an internal error or an unknown reason.
    Busy,
    /// The mailbox is unknown, or its quota for strangers is exhausted.
    NoRoom,
    /// The mailbox's quota for contacts is exhausted.
    Full,
}

impl TryFrom<v1::SyncResponse> for SyncAnswer {
    type Error = BodyError;

    fn try_from(response: v1::SyncResponse) -> Result<Self, BodyError> {
        const M: &str = "SyncResponse";
        let refusals = response.refusals.len();
        if refusals > RECEIPT_IDS_MAX {
            return Err(body_error(M, "refusals", FieldError::Length(refusals)));
        }
        let receipt = match response.receipt.and_then(|receipt| receipt.form) {
            Some(v1::storage_receipt::Form::List(list)) => Some(list.try_into()?),
            None => None,
        };
        Ok(Self {
            now: UnixMillis(response.now),
            receipt,
            refusals: response
                .refusals
                .into_iter()
                .map(Refusal::try_from)
                .collect::<Result<_, _>>()?,
        })
    }
}

impl From<SyncAnswer> for v1::SyncResponse {
    fn from(answer: SyncAnswer) -> Self {
        Self {
            now: answer.now.0,
            receipt: answer.receipt.map(|receipt| v1::StorageReceipt {
                form: Some(v1::storage_receipt::Form::List(receipt.into())),
            }),
            refusals: answer.refusals.into_iter().map(Into::into).collect(),
        }
    }
}

impl TryFrom<v1::ReceiptList> for Receipt {
    type Error = BodyError;

    fn try_from(list: v1::ReceiptList) -> Result<Self, BodyError> {
        const M: &str = "ReceiptList";
        let (stored, duplicates) =
            (ids_of(M, "stored", &list.stored)?, ids_of(M, "duplicates", &list.duplicates)?);
        let count = stored.len() + duplicates.len();
        if count == 0 || count > RECEIPT_IDS_MAX {
            return Err(body_error(M, "stored", FieldError::Length(count)));
        }
        Ok(Self {
            time: UnixMillis(list.time),
            store_until: UnixMillis(list.store_until),
            stored,
            duplicates,
            signature: fixed(M, "signature", &list.signature)?,
        })
    }
}

impl From<Receipt> for v1::ReceiptList {
    fn from(receipt: Receipt) -> Self {
        Self {
            time: receipt.time.0,
            store_until: receipt.store_until.0,
            stored: concat(&receipt.stored),
            duplicates: concat(&receipt.duplicates),
            signature: receipt.signature.to_vec(),
        }
    }
}

fn ids_of(
    message: &'static str,
    field: &'static str,
    bytes: &[u8],
) -> Result<Vec<EnvelopeId>, BodyError> {
    if bytes.len() > RECEIPT_IDS_MAX * EnvelopeId::LEN {
        return Err(body_error(message, field, FieldError::Length(bytes.len())));
    }
    bytes.chunks(EnvelopeId::LEN).map(|id| fixed(message, field, id)).collect()
}

fn concat(ids: &[EnvelopeId]) -> Vec<u8> {
    ids.iter().flat_map(|id| *id.as_bytes()).collect()
}

impl TryFrom<v1::Refusal> for Refusal {
    type Error = BodyError;

    fn try_from(refusal: v1::Refusal) -> Result<Self, BodyError> {
        use v1::DepositRefusal as P;
        let reason = match refusal.reason() {
            P::Malformed => DepositRefusal::Malformed,
            P::Expiry => DepositRefusal::Expiry,
            P::Unspecified | P::Busy => DepositRefusal::Busy,
            P::NoRoom => DepositRefusal::NoRoom,
            P::Full => DepositRefusal::Full,
        };
        Ok(Self {
            id: fixed("Refusal", "id", &refusal.id)?,
            reason,
            retry_after_s: refusal.retry_after_s,
        })
    }
}

impl From<Refusal> for v1::Refusal {
    fn from(refusal: Refusal) -> Self {
        use v1::DepositRefusal as P;
        let reason = match refusal.reason {
            DepositRefusal::Malformed => P::Malformed,
            DepositRefusal::Expiry => P::Expiry,
            DepositRefusal::Busy => P::Busy,
            DepositRefusal::NoRoom => P::NoRoom,
            DepositRefusal::Full => P::Full,
        };
        Self {
            id: refusal.id.as_bytes().to_vec(),
            reason: reason.into(),
            retry_after_s: refusal.retry_after_s,
        }
    }
}
