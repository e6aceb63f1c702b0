//! The inside of a wrapper, which hides an envelope or a card from everybody who lacks the read
//! key (spec/wrappers.md, section 1).
//!
//! Anyone with the read key can make a wrapper, so unwrapping authenticates nothing. The envelope's
//! seal and the card's signature do.

use core::fmt;
use std::borrow::Cow;

use tortalk_errands::Answer;
use tortalk_errands::cipher::{self, KIND_ANSWER};
use tortalk_keys::card::Card;
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::wrapper::{Head, Wrapper};
use tortalk_model::{Envelope, UnixMillis};
use zeroize::Zeroizing;

const KIND_ENVELOPE: u8 = 1;
const KIND_CARD: u8 = 2;

/// The payload of a wrapper.
#[derive(Clone)]
#[non_exhaustive]
pub enum Contents {
    /// An envelope for the owner of the read key.
    Envelope(Box<Envelope>),
    /// A card of that owner, with a valid signature.
    Card(Box<Card>),
    /// A relay's answer to an errand, under its reply key.
    Answer(Answer),
}

/// The contents of a wrapper, with the key that opened it.
#[derive(Clone)]
#[non_exhaustive]
pub struct Unwrapped {
    /// The contents.
    pub contents: Contents,
    /// The key.
    pub read_key: ReadKey,
}

impl fmt::Debug for Unwrapped {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Unwrapped")
    }
}

/// The read key of an invite, a contact card or a member card.
#[derive(Clone, PartialEq, Eq)]
pub struct ReadKey(Zeroizing<[u8; 32]>);

impl ReadKey {
    /// Copies a key.
    pub fn new(bytes: &[u8; 32]) -> Self {
        Self(Zeroizing::new(*bytes))
    }

    /// Wraps `contents`, with a trailer of zeros. Takes 16 bytes from `entropy`.
    // req: WRP-02
    pub fn wrap(
        &self,
        contents: &Contents,
        expires_at: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Wrapper {
        let (kind, payload) = match contents {
            Contents::Envelope(envelope) => (KIND_ENVELOPE, Cow::from(envelope.as_bytes())),
            Contents::Card(card) => (KIND_CARD, card.as_bytes().into()),
            Contents::Answer(answer) => (KIND_ANSWER, answer.to_bytes().into()),
        };
        let wrapper = cipher::wrap(&self.0, (kind, &payload), expires_at, array(entropy));
        wrapper.expect("every envelope and card fits the largest wrapper")
    }

    /// Returns true if the wrapper with this head was made with this key. It costs one hash.
    pub fn recognises(&self, head: &Head) -> bool {
        cipher::recognises(&self.0, head)
    }

    /// Opens a wrapper. Returns `None` if it is for another key or violates a rule.
    pub fn open(&self, wrapper: &Wrapper) -> Option<Unwrapped> {
        let (kind, payload) = cipher::open(&self.0, wrapper)?;
        let contents = match kind {
            KIND_ENVELOPE => Contents::Envelope(Box::new(Envelope::parse(payload.to_vec()).ok()?)),
            KIND_CARD => Contents::Card(Box::new(Card::parse(&payload).ok()?)),
            KIND_ANSWER => Contents::Answer(Answer::parse(&payload)?),
            _ => return None,
        };
        Some(Unwrapped { contents, read_key: self.clone() })
    }
}

impl Unwrapped {
    /// Returns the envelope in the contents, if they have one.
    pub fn envelope(&self) -> Option<&Envelope> {
        match &self.contents {
            Contents::Envelope(envelope) | Contents::Answer(Answer::Envelope(envelope)) => {
                Some(envelope)
            }
            _ => None,
        }
    }
}
