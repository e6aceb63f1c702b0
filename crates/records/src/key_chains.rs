//! The stored state of key chains (spec/key-chains.md).

use tortalk_model::{IdentityKey, MessageId};
use tortalk_seal::key_chain::{MessageKey, ReceivingChains, SendingChain};

/// Both directions of the key chains with one contact.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct KeyChains {
    /// From us to them.
    pub sending: SendingChain,
    /// From them to us.
    pub receiving: ReceivingChains,
}

/// The protection of an outgoing message whose envelope is recorded, if a device is seized later.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Protection {
    /// The seal alone.
    #[default]
    Seal,
    /// A key of its own, without which it is not sent.
    Chain,
    /// The seal alone, because it or an edit of it does not fit a capsule.
    TooLarge,
    /// The seal alone, because the recipient's program has no key chains.
    OldProgram,
}

/// A change that concerns key chains.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub enum KeyChainWrite {
    /// Replaces the chains with a contact, and makes their previous state unreadable.
    /// [`crate::Write::DropContact`] and [`crate::Write::TakePlace`] erase them.
    Put(IdentityKey, KeyChains),
    /// Sets an outgoing message's protection and key, by any id that it has had.
    Protect(MessageId, Protection, Option<MessageKey>),
    /// Makes an id permanently known. It is the `opened_id` of a slot.
    Opened(MessageId),
}

impl From<KeyChainWrite> for crate::Write {
    fn from(write: KeyChainWrite) -> Self {
        Self::KeyChain(Box::new(write))
    }
}
