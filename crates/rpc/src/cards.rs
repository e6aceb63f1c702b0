//! Messages of the PutCard and GetCard RPCs.

use tortalk_model::MailboxKey;
use tortalk_model::limits::relay::CARD_BLOB_BYTES_MAX;
use tortalk_wire::{BodyError, BoundedBytes, FieldError};

use crate::field::{body_error, bounded, fixed};
use crate::v1;

/// The sealed card in a drop, 1..=8,192 bytes.
pub type CardBlob = BoundedBytes<1, CARD_BLOB_BYTES_MAX>;

/// A request to store a card in a mailbox's drop. Not verified.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PutCard {
    /// The mailbox.
    pub mailbox: MailboxKey,
    /// The drop's new contents.
    pub card: CardDrop,
}

/// The contents of a card drop. Not verified.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CardDrop {
    /// The card's sequence.
    pub seq: u64,
    /// The card, encrypted.
    pub blob: CardBlob,
    /// The mailbox key's signature over the specified drop layout.
    pub signature: [u8; 64],
}

impl TryFrom<v1::PutCardRequest> for PutCard {
    type Error = BodyError;

    // req: RLY-46
    fn try_from(request: v1::PutCardRequest) -> Result<Self, BodyError> {
        const M: &str = "PutCardRequest";
        Ok(Self {
            mailbox: fixed(M, "mailbox", &request.mailbox)?,
            card: CardDrop {
                seq: request.seq,
                blob: bounded(M, "blob", request.blob)?,
                signature: fixed(M, "signature", &request.signature)?,
            },
        })
    }
}

impl From<PutCard> for v1::PutCardRequest {
    fn from(put: PutCard) -> Self {
        Self {
            mailbox: put.mailbox.as_bytes().to_vec(),
            seq: put.card.seq,
            blob: put.card.blob.into_vec(),
            signature: put.card.signature.to_vec(),
        }
    }
}

/// The response to a card upload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PutCardAnswer {
    /// The outcome.
    pub result: PutCardResult,
    /// The sequence now in the drop; 0 if it is empty.
    pub seq: u64,
}

/// The outcome of a card upload.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PutCardResult {
    /// The card was stored.
    Stored,
    /// The drop already holds a card with this or a larger sequence.
    Old,
    /// The mailbox is not registered.
    Unregistered,
}

impl TryFrom<v1::PutCardResponse> for PutCardAnswer {
    type Error = BodyError;

    fn try_from(response: v1::PutCardResponse) -> Result<Self, BodyError> {
        use v1::PutCardResult as P;
        let result = match response.result() {
            P::Stored => PutCardResult::Stored,
            P::Old => PutCardResult::Old,
            P::Unregistered => PutCardResult::Unregistered,
            P::Unspecified => {
                let found = FieldError::Value(response.result);
                return Err(body_error("PutCardResponse", "result", found));
            }
        };
        Ok(Self { result, seq: response.seq })
    }
}

impl From<PutCardAnswer> for v1::PutCardResponse {
    fn from(answer: PutCardAnswer) -> Self {
        use v1::PutCardResult as P;
        let result = match answer.result {
            PutCardResult::Stored => P::Stored,
            PutCardResult::Old => P::Old,
            PutCardResult::Unregistered => P::Unregistered,
        };
        Self { result: result.into(), seq: answer.seq }
    }
}

/// Returns the mailbox whose drop is requested.
///
/// # Errors
///
/// [`BodyError`] if the key is not 32 bytes long.
pub fn requested_mailbox(request: &v1::GetCardRequest) -> Result<MailboxKey, BodyError> {
    fixed("GetCardRequest", "mailbox", &request.mailbox)
}

impl TryFrom<v1::GetCardResponse> for CardDrop {
    type Error = BodyError;

    fn try_from(response: v1::GetCardResponse) -> Result<Self, BodyError> {
        const M: &str = "GetCardResponse";
        Ok(Self {
            seq: response.seq,
            blob: bounded(M, "blob", response.blob)?,
            signature: fixed(M, "signature", &response.signature)?,
        })
    }
}

impl From<CardDrop> for v1::GetCardResponse {
    fn from(card: CardDrop) -> Self {
        Self { seq: card.seq, blob: card.blob.into_vec(), signature: card.signature.to_vec() }
    }
}
