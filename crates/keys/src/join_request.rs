//! The request to join a group (spec/group-links.md). Others may pass it on, so it is signed,
//! and proves the link's token without revealing it.

use subtle::ConstantTimeEq as _;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::{label, labelled};
use tortalk_model::{IdentityKey, Nonce};

use crate::card::CardError;
use crate::invite::GroupLink;
use crate::member_card::MemberCard;
use crate::{IdentitySecret, Signature, crypto};

/// A well-formed request. [`Self::is_authentic`] checks its signatures.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct JoinRequest {
    /// The admin whose link was used.
    pub admin: IdentityKey,
    /// Random bytes, which stay the same when the request is repeated.
    pub nonce: Nonce,
    /// The card of the person who asks.
    pub card: MemberCard,
    proof: [u8; 32],
    signature: [u8; 64],
}

impl JoinRequest {
    /// Creates the request of the card's owner.
    pub fn sign(
        link: &GroupLink,
        nonce: Nonce,
        card: MemberCard,
        identity: &IdentitySecret,
    ) -> Self {
        let mut request =
            Self { admin: link.admin, nonce, card, proof: [0; 32], signature: [0; 64] };
        request.proof = request.proof_of(&link.group, &link.token);
        request.signature =
            *identity.sign(label::SIGN_JOIN_REQUEST, &request.signed(&link.group)).as_bytes();
        request
    }

    /// Parses an item of a packet.
    ///
    /// # Errors
    ///
    /// If it is cut short, or its card is malformed.
    pub fn parse(bytes: &[u8]) -> Result<Self, CardError> {
        let mut reader = Reader::new(bytes);
        Ok(Self {
            admin: IdentityKey::from_bytes(reader.array("admin")?),
            nonce: Nonce::from_bytes(reader.array("nonce")?),
            proof: reader.array("proof")?,
            signature: reader.array("signature")?,
            card: MemberCard::parse_trusted(reader.rest())?,
        })
    }

    /// Returns true if its card is valid, and the card's owner has signed it for this group.
    // req: GRP-25
    pub fn is_authentic(&self, group: &IdentityKey) -> bool {
        let (signer, signature) =
            (self.card.identity.as_bytes(), Signature::from_bytes(self.signature));
        crypto::verify(signer, label::SIGN_JOIN_REQUEST, &self.signed(group), &signature).is_ok()
            && MemberCard::parse(self.card.as_bytes()).is_ok()
    }

    /// Returns true if it was made with this token.
    pub fn proves(&self, group: &IdentityKey, token: &[u8; 12]) -> bool {
        self.proof_of(group, token).ct_eq(&self.proof).into()
    }

    /// Encodes it.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.write_head(Writer::new()).raw(&self.signature).raw(self.card.as_bytes()).into_vec()
    }

    fn signed(&self, group: &IdentityKey) -> Vec<u8> {
        self.write_head(Writer::new().raw(group.as_bytes())).into_vec()
    }

    fn write_head(&self, writer: Writer) -> Writer {
        writer.raw(self.admin.as_bytes()).raw(self.nonce.as_bytes()).raw(&self.proof)
    }

    fn proof_of(&self, group: &IdentityKey, token: &[u8; 12]) -> [u8; 32] {
        labelled(
            label::JOIN_PROOF,
            &[token, group.as_bytes(), self.card.identity.as_bytes(), self.nonce.as_bytes()],
        )
    }
}
