//! Encryption of the card stored in a mailbox's drop at a relay (spec/relay.md, section 6.3).
//!
//! ```text
//! blob  = layout u8 = 1 ‖ nonce 24 ‖ XChaCha20-Poly1305(read_key, nonce, aad, plain)
//! aad   = CARD_DROP ‖ mailbox 32 ‖ seq u64
//! plain = bytes16(card) ‖ zeros
//! ```
//!
//! Anyone with the read key can create a blob, so decryption does not authenticate its author.
//! Authentication comes from the mailbox's signature over the blob, which `tortalk-keys` verifies,
//! and from the card's own signature.

use orion::hazardous::aead::xchacha20poly1305::{Nonce, SecretKey, XChaCha20Poly1305};
use tortalk_keys::card::{Card, CardError, CardKind};
use tortalk_keys::device::DeviceAddress;
use tortalk_keys::member_card::MemberCard;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::hash::label::CARD_DROP;
use tortalk_model::limits::relay::CARD_BLOB_SIZES;
use tortalk_model::{IdentityKey, MailboxKey, hash};
use zeroize::Zeroizing;

const LAYOUT: u8 = 1;
const NONCE_BYTES: usize = 24;
const TAG_BYTES: usize = 16;
/// Bytes added to the plaintext.
const OVERHEAD: usize = 1 + NONCE_BYTES + TAG_BYTES;

/// The bit of a drop's sequence that marks a forwarding card (RLC-34).
const FORWARDING: u64 = 1 << 63;
/// Bits of a forwarding sequence that hold the card's own sequence.
const CARD_SEQ_BITS: u32 = 56;

/// Error from opening a card drop.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CardDropError {
    /// The blob is not one of the four allowed lengths (RLY-54).
    #[error("a sealed card must be 2, 4, 6 or 8 KiB, not {0} bytes")]
    Length(usize),
    /// A layout that this version does not know (RLY-54).
    #[error("unknown sealed card layout {0}")]
    UnknownLayout(u8),
    /// Decryption failed for this read key, mailbox and sequence (RLY-52).
    #[error("cannot decrypt the sealed card")]
    Sealed,
    /// The card's length prefix exceeds the plaintext.
    #[error("invalid sealed card: {0}")]
    Layout(#[from] LayoutError),
    /// The padding is not all zeros (RLY-54).
    #[error("the padding of a sealed card is not zero")]
    Padding,
    /// The plaintext is not a valid card.
    #[error("invalid sealed card: {0}")]
    Card(#[from] CardError),
    /// The card belongs to a different identity (RLC-19).
    #[error("the sealed card belongs to another identity")]
    Identity,
    /// The card's kind does not match the drop's mailbox (RLC-19).
    #[error("the sealed card's kind does not match its mailbox")]
    Kind,
    /// The card's sequence does not match the drop's (RLC-19).
    #[error("the sealed card's sequence number does not match its drop")]
    Sequence,
}

/// The parameters against which a drop is opened and checked.
#[derive(Clone, Copy)]
pub struct Expected<'a> {
    /// The card's expected owner.
    pub identity: IdentityKey,
    /// The kind of the drop's mailbox.
    pub kind: CardKind,
    /// The drop's mailbox.
    pub mailbox: MailboxKey,
    /// The drop's sequence.
    pub seq: u64,
    /// The key that the blob was sealed with.
    pub read_key: &'a [u8; 32],
}

/// Seals a card for the drop of `mailbox`, using the card's sequence as the drop's.
///
/// Takes 24 bytes from `entropy` for the nonce.
pub fn seal(
    card: &Card,
    mailbox: &MailboxKey,
    read_key: &[u8; 32],
    entropy: &mut dyn Entropy,
) -> Vec<u8> {
    seal_with_seq(card.as_bytes(), card.seq(), mailbox, read_key, entropy)
}

/// Seals a successor's intro card for the drop of an identity that lies `changes` identity changes
/// back (RLC-34). Returns the drop's sequence, which exceeds that of any ordinary card, and the
/// blob.
pub fn seal_forwarding(
    card: &Card,
    changes: u8,
    mailbox: &MailboxKey,
    read_key: &[u8; 32],
    entropy: &mut dyn Entropy,
) -> (u64, Vec<u8>) {
    let card_seq = card.seq().min((1 << CARD_SEQ_BITS) - 1);
    let seq = FORWARDING | u64::from(changes) << CARD_SEQ_BITS | card_seq;
    (seq, seal_with_seq(card.as_bytes(), seq, mailbox, read_key, entropy))
}

/// Returns the token under which the contact `holder` keeps a drop. Only those who have the read
/// key can compute it, and it is of no use at any other holder.
// req: CAR-41
pub fn token(read_key: &[u8; 32], mailbox: &MailboxKey, holder: &IdentityKey) -> [u8; 32] {
    hash::keyed(read_key, hash::label::DROP_TOKEN, &[mailbox.as_bytes(), holder.as_bytes()])
}

/// Returns true if a drop with this sequence holds a forwarding card.
pub const fn is_forwarding(seq: u64) -> bool {
    seq & FORWARDING != 0
}

/// Seals a member card for the drop of its mailbox.
pub fn seal_member(card: &MemberCard, entropy: &mut dyn Entropy) -> Vec<u8> {
    seal_with_seq(card.as_bytes(), card.seq, &card.mailbox, &card.details.read_key, entropy)
}

/// Opens the blob in the drop that the card `known` names.
///
/// # Errors
/// If the blob does not hold a valid member card of the same identity.
pub fn open_member(blob: &[u8], seq: u64, known: &MemberCard) -> Result<MemberCard, CardDropError> {
    let MemberCard { identity, mailbox, .. } = *known;
    open_member_at(blob, seq, &DeviceAddress::new(identity, mailbox, known.details.read_key))
}

/// Like [`open_member`], for the drop at this address.
///
/// # Errors
/// As [`open_member`].
pub fn open_member_at(
    blob: &[u8],
    seq: u64,
    address: &DeviceAddress,
) -> Result<MemberCard, CardDropError> {
    let (identity, mailbox, read_key) = (address.device, address.mailbox, &address.read_key);
    let expected = Expected { identity, kind: CardKind::Contact, mailbox, seq, read_key };
    Some(decrypt(blob, &expected, MemberCard::parse)?)
        .filter(|card| card.identity == identity)
        .ok_or(CardDropError::Identity)
}

fn seal_with_seq(
    card: &[u8],
    seq: u64,
    mailbox: &MailboxKey,
    read_key: &[u8; 32],
    entropy: &mut dyn Entropy,
) -> Vec<u8> {
    let needed = OVERHEAD + 2 + card.len();
    // req: RLY-53
    let size = CARD_BLOB_SIZES.into_iter().find(|&size| size >= needed);
    let size = size.expect("the largest card fits into the largest blob");
    let mut plain = Zeroizing::new(Writer::with_capacity(size - OVERHEAD).bytes16(card).into_vec());
    plain.resize(size - OVERHEAD, 0);
    let nonce: [u8; NONCE_BYTES] = array(entropy);
    let mut blob = vec![0; size];
    let (head, sealed) = blob.split_at_mut(1 + NONCE_BYTES);
    head[0] = LAYOUT;
    head[1..].copy_from_slice(&nonce);
    XChaCha20Poly1305::seal(
        &SecretKey::from(*read_key),
        &Nonce::from(nonce),
        &plain,
        Some(&associated_data(mailbox, seq)),
        sealed,
    )
    .expect("8 KiB are less than what one nonce can seal");
    blob
}

/// Opens a drop's blob. The caller must verify the mailbox's signature over the drop.
///
/// # Errors
///
/// [`CardDropError`], checked in the order of its variants.
pub fn open(blob: &[u8], expected: &Expected<'_>) -> Result<Card, CardDropError> {
    let card = decrypt(blob, expected, Card::parse)?;
    // req: RLC-19
    if card.identity() != expected.identity {
        return Err(CardDropError::Identity);
    }
    // req: RLC-19
    if card.kind() != expected.kind {
        return Err(CardDropError::Kind);
    }
    // req: RLC-19
    if card.seq() != expected.seq {
        return Err(CardDropError::Sequence);
    }
    Ok(card)
}

/// Opens the blob of a drop whose sequence [`is_forwarding`]. The caller must verify the mailbox's
/// signature over the drop, and the card's succession statements.
///
/// # Errors
///
/// As [`open`]. The card must be an intro card of the expected identity, or of one that claims to
/// succeed it.
pub fn open_forwarding(blob: &[u8], expected: &Expected<'_>) -> Result<Card, CardDropError> {
    let card = decrypt(blob, expected, Card::parse)?;
    let mut identities = card.predecessors().into_iter().map(|statement| statement.identity);
    // req: RLC-35
    if card.identity() != expected.identity && !identities.any(|one| one == expected.identity) {
        return Err(CardDropError::Identity);
    }
    // req: RLC-35
    if card.contact().is_some() {
        return Err(CardDropError::Kind);
    }
    Ok(card)
}

fn decrypt<T>(
    blob: &[u8],
    expected: &Expected<'_>,
    parse: fn(&[u8]) -> Result<T, CardError>,
) -> Result<T, CardDropError> {
    // req: RLY-54
    if !CARD_BLOB_SIZES.contains(&blob.len()) {
        return Err(CardDropError::Length(blob.len()));
    }
    let mut reader = Reader::new(blob);
    let layout = reader.u8("layout")?;
    // req: RLY-54
    if layout != LAYOUT {
        return Err(CardDropError::UnknownLayout(layout));
    }
    let nonce: [u8; NONCE_BYTES] = reader.array("nonce")?;
    let mut plain = Zeroizing::new(vec![0; blob.len() - OVERHEAD]);
    // req: RLY-52
    XChaCha20Poly1305::open(
        &SecretKey::from(*expected.read_key),
        &Nonce::from(nonce),
        reader.rest(),
        Some(&associated_data(&expected.mailbox, expected.seq)),
        &mut plain,
    )
    .map_err(|_| CardDropError::Sealed)?;
    let mut reader = Reader::new(&plain);
    let len = reader.u16("card length")?;
    let card = reader.take("card", usize::from(len))?;
    // req: RLY-54
    if reader.rest().iter().any(|&byte| byte != 0) {
        return Err(CardDropError::Padding);
    }
    Ok(parse(card)?)
}

fn associated_data(mailbox: &MailboxKey, seq: u64) -> Vec<u8> {
    Writer::with_capacity(CARD_DROP.len() + 40)
        .raw(CARD_DROP)
        .raw(mailbox.as_bytes())
        .u64(seq)
        .into_vec()
}
