//! The frames with which contacts hold each other's card drops (spec/carrying.md, section 8).

use core::fmt;

use prost::Message as _;
use tortalk_model::limits::reach::{DROP_QUERIES_MAX, HELD_DROPS_MAX};
use tortalk_model::limits::relay::CARD_BLOB_BYTES_MAX;

use crate::convert::{BodyError, FieldError, body_error, bounded, fixed, read};
use crate::{BoundedBytes, FrameType, proto};

/// A frame about card drops. `Debug` prints only its type.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum DropFrame {
    /// The sender's own one or two drops, which replace its earlier ones.
    Put(Vec<TokenDrop>),
    /// Asks for the drops with these 1 to 64 tokens.
    Want(Vec<[u8; 32]>),
    /// A drop that was asked for.
    Found(Box<TokenDrop>),
}

/// A card drop with the token that identifies it at one holder.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct TokenDrop {
    /// The token.
    pub token: [u8; 32],
    /// The sequence of the card inside.
    pub seq: u64,
    /// The sealed card.
    pub blob: BoundedBytes<1, CARD_BLOB_BYTES_MAX>,
    /// The signature of the drop's mailbox.
    pub signature: [u8; 64],
}

impl TokenDrop {
    /// Returns `None` if the blob is empty or exceeds 8 KiB.
    pub fn new(token: [u8; 32], seq: u64, blob: Vec<u8>, signature: [u8; 64]) -> Option<Self> {
        Some(Self { token, seq, blob: blob.try_into().ok()?, signature })
    }

    fn to_proto(&self) -> proto::DropFound {
        proto::DropFound {
            token: self.token.to_vec(),
            seq: self.seq,
            blob: self.blob.to_vec(),
            signature: self.signature.to_vec(),
        }
    }

    fn from_proto(drop: proto::DropFound) -> Result<Self, BodyError> {
        const M: &str = "DropFound";
        Ok(Self {
            token: fixed(M, "token", &drop.token)?,
            seq: drop.seq,
            blob: bounded(M, "blob", drop.blob)?,
            signature: fixed(M, "signature", &drop.signature)?,
        })
    }
}

impl DropFrame {
    pub(crate) const fn frame_type(&self) -> FrameType {
        match self {
            Self::Put(_) => FrameType::DROP_PUT,
            Self::Want(_) => FrameType::DROP_WANT,
            Self::Found(_) => FrameType::DROP_FOUND,
        }
    }

    pub(crate) fn encode_body(&self, out: &mut Vec<u8>) -> Result<(), prost::EncodeError> {
        match self {
            Self::Put(drops) => {
                proto::DropPut { drops: drops.iter().map(TokenDrop::to_proto).collect() }
                    .encode(out)
            }
            Self::Want(tokens) => {
                proto::DropWant { tokens: tokens.iter().map(Vec::from).collect() }.encode(out)
            }
            Self::Found(drop) => drop.to_proto().encode(out),
        }
    }

    /// Returns `None` if the type is not that of a drop frame.
    pub(crate) fn decode_body(kind: FrameType, body: &[u8]) -> Option<Result<Self, BodyError>> {
        Some(match kind {
            FrameType::DROP_PUT => read("DropPut", body, put),
            FrameType::DROP_WANT => read("DropWant", body, want),
            FrameType::DROP_FOUND => read("DropFound", body, TokenDrop::from_proto)
                .map(|drop| Self::Found(Box::new(drop))),
            _ => return None,
        })
    }
}

impl fmt::Debug for DropFrame {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.frame_type().fmt(f)
    }
}

fn put(proto::DropPut { drops }: proto::DropPut) -> Result<DropFrame, BodyError> {
    if !(1..=HELD_DROPS_MAX).contains(&drops.len()) {
        return Err(body_error("DropPut", "drops", FieldError::Length(drops.len())));
    }
    drops.into_iter().map(TokenDrop::from_proto).collect::<Result<_, _>>().map(DropFrame::Put)
}

fn want(proto::DropWant { tokens }: proto::DropWant) -> Result<DropFrame, BodyError> {
    if !(1..=DROP_QUERIES_MAX).contains(&tokens.len()) {
        return Err(body_error("DropWant", "tokens", FieldError::Length(tokens.len())));
    }
    let tokens = tokens.iter().map(|token| fixed("DropWant", "tokens", token));
    tokens.collect::<Result<_, _>>().map(DropFrame::Want)
}
