//! The user's choices about a person, which any of their devices can change.

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::{IdentityKey, MessageId, SignedHash, UnixMillis};
use tortalk_records::{Placement, Retirement};

use crate::codec::{Codec, fields};

/// What a person is to the user. Of two choices with one revision, the later variant wins.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Standing {
    /// No contact: never added, declined or removed.
    #[default]
    Stranger,
    /// Their request is pending.
    Asking,
    /// A contact.
    Accepted,
    /// A blocked contact.
    Blocked,
    /// A blocked stranger.
    Unwanted,
}

const STANDINGS: [Standing; 5] = {
    use Standing::{Accepted, Asking, Blocked, Stranger, Unwanted};
    [Stranger, Asking, Accepted, Blocked, Unwanted]
};
const PLACEMENTS: [Placement; 4] =
    [Placement::Listed, Placement::Pinned, Placement::Archived, Placement::Deleted];

impl Codec for Standing {
    fn write(&self, writer: Writer) -> Writer {
        writer.u8(*self as u8)
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        STANDINGS.get(usize::from(reader.u8("standing").ok()?)).copied()
    }
}

impl Codec for Placement {
    fn write(&self, writer: Writer) -> Writer {
        writer.u8(*self as u8)
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        PLACEMENTS.get(usize::from(reader.u8("placement").ok()?)).copied()
    }
}

/// A choice with its revision. The greater revision wins, and then the greater encoding.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Field<T> {
    /// The time of the choice, or one more than the revision that it has replaced.
    pub revision: u64,
    /// The choice.
    pub value: T,
}

impl<T: Codec> Codec for Field<T> {
    fn write(&self, writer: Writer) -> Writer {
        self.value.write(writer.u64(self.revision))
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        Some(Self { revision: u64::read(reader)?, value: T::read(reader)? })
    }
}

impl<T: Codec + Clone + PartialEq> Field<T> {
    /// Makes a choice at this time, unless it is the current one. Returns true if it is new.
    pub fn choose(&mut self, value: T, at: UnixMillis) -> bool {
        let is_new = self.value != value;
        if is_new {
            *self = Self { revision: self.revision.saturating_add(1).max(at.0), value };
        }
        is_new
    }

    /// Takes another device's choice if it wins. Returns true if it does.
    // req: DEV-21
    pub fn merge(&mut self, other: &Self) -> bool {
        // No later choice could outrank the highest revisions.
        let wins = other.revision < 1 << 63 && other.encode() > self.encode();
        if wins {
            self.clone_from(other);
        }
        wins
    }
}

/// The choices about one party. Each merges by itself, so that a rename never undoes a block.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Choices {
    /// Their standing.
    pub standing: Field<Standing>,
    /// Their name. That of the notes is the user's own.
    pub name: Field<String>,
    /// True if the safety number was compared.
    pub verified: Field<bool>,
    /// The chat's place in the list.
    pub placement: Field<Placement>,
}
fields!(Choices: standing, name, verified, placement);

/// A contact request that waits for the user.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PendingRequest {
    /// Its id.
    pub message_id: MessageId,
    /// The hash of its signed bytes.
    pub signed_hash: SignedHash,
    /// When it was written.
    pub sent_at: UnixMillis,
    /// The requester's name.
    pub name: String,
    /// Its text.
    pub text: String,
    /// Its card.
    pub card: Vec<u8>,
}
fields!(PendingRequest: message_id, signed_hash, sent_at, name, text, card);

impl From<&tortalk_records::ContactRequest> for PendingRequest {
    fn from(request: &tortalk_records::ContactRequest) -> Self {
        let &tortalk_records::ContactRequest { message_id, signed_hash, sent_at, .. } = request;
        let (name, text, card) = (request.name.clone(), request.text.clone(), request.card.clone());
        Self { message_id, signed_hash, sent_at, name, text, card }
    }
}

/// The value of [`crate::Item::Person`].
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PersonRecord {
    /// The person or group, or zeros for the user and their notes.
    pub party: IdentityKey,
    /// The user's choices.
    pub choices: Choices,
    /// The revision and the seconds of the chat's timer.
    pub timer: Option<(u64, u32)>,
    /// The invite by which the person was added.
    pub invite: Option<Vec<u8>>,
    /// Their pending request.
    pub request: Option<PendingRequest>,
    /// Their contact card, and then those of their devices.
    pub cards: Vec<Vec<u8>>,
}
fields!(PersonRecord: party, choices, timer, invite, request, cards);

impl PersonRecord {
    /// Creates a record with nothing but choices.
    pub const fn new(party: IdentityKey, choices: Choices) -> Self {
        Self { party, choices, timer: None, invite: None, request: None, cards: Vec::new() }
    }
}

/// The value of [`crate::Item::Ended`].
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct EndedKey {
    /// The key.
    pub party: IdentityKey,
    /// The name of the chat that remains under it, or nothing.
    pub name: String,
    /// Its successor, if it has one.
    pub heir: Option<IdentityKey>,
    /// The successor's recovery hash, if the chat has moved to them.
    pub recovery: Option<[u8; 32]>,
    /// True if only the key itself has revoked it, so that a successor can still follow (REQ-52).
    pub is_disowned: bool,
}
fields!(EndedKey: party, name, heir, recovery, is_disowned);

impl EndedKey {
    /// Describes a key that has ended.
    pub fn new(party: IdentityKey, name: String, how: Retirement, is_disowned: bool) -> Self {
        let heir = if let Retirement::Moved(heir) = how { Some(heir) } else { None };
        Self { party, name, heir, recovery: None, is_disowned }
    }

    /// Returns how it has ended.
    pub fn retirement(&self) -> Retirement {
        self.heir.map_or(Retirement::Revoked, Retirement::Moved)
    }
}
