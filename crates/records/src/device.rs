//! The records of linked devices (spec/devices.md).

use core::fmt;
use core::time::Duration;

use tortalk_model::{EnvelopeId, IdentityKey, MessageId, RelayKey, UnixMillis};
use tortalk_seal::{Body, BodyType, Content, ReceiptKind, stored_fields};

use crate::{Annotations, Contact, Evidence, IncomingMessage, OutgoingMessage, Write};

/// Starts the name in a device's record. No name of a person has a control character.
const DEVICE_MARK: &str = "\0device of ";

/// A device with which this node exchanges device messages: one of the user's, or a contact's
/// linked one. It has a contact's record, but is never returned as a contact.
#[derive(Debug, Clone)]
pub struct DevicePeer(Contact);

impl DevicePeer {
    /// Returns the name that marks a record as that of a person's device. As part of the record,
    /// the mark cannot be lost in a repair.
    pub fn name_for(person: &IdentityKey) -> String {
        format!("{DEVICE_MARK}{person}")
    }

    /// Returns the person whose device a record describes, or `None` if it describes a person.
    pub fn person_of(record: &Contact) -> Option<IdentityKey> {
        let digits = record.name.strip_prefix(DEVICE_MARK)?;
        let byte = |at: usize| u8::from_str_radix(digits.get(2 * at..2 * at + 2)?, 16).ok();
        let bytes: Vec<u8> = (0..IdentityKey::LEN).map(byte).collect::<Option<_>>()?;
        IdentityKey::try_from(&*bytes).ok()
    }

    /// Separates the records of people from those of devices.
    pub fn separate(records: Vec<Contact>) -> (Vec<Contact>, Vec<Self>) {
        let (people, devices): (_, Vec<_>) =
            records.into_iter().partition(|record| Self::person_of(record).is_none());
        (people, devices.into_iter().map(Self).collect())
    }

    /// Returns the record, for the state machine's routes.
    pub fn into_record(self) -> Contact {
        self.0
    }
}

/// How far one of the user's messages has come, on whichever device. Later variants are further.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Progress {
    /// It has not left the user's devices.
    Pending,
    /// This peer has stored it.
    Handed(IdentityKey),
    /// This relay has stored it.
    AtRelay(RelayKey),
    /// Its delivery was attempted until the time limit.
    GaveUp,
    /// The user has cancelled it.
    Cancelled,
    /// A device of the recipient has it.
    Delivered,
    /// The recipient has read it.
    Read,
}

impl Progress {
    /// Returns the progress that a message's evidence shows.
    pub fn of(message: &OutgoingMessage) -> Self {
        let shown = message.evidence.iter().map(|evidence| match evidence {
            Evidence::Handed { peer, .. } => Self::Handed(*peer),
            Evidence::AtRelay { relay, .. } => Self::AtRelay(*relay),
            Evidence::GaveUp { .. } => Self::GaveUp,
            Evidence::Cancelled { .. } => Self::Cancelled,
            Evidence::Receipt { kind: ReceiptKind::Delivered, .. } => Self::Delivered,
            Evidence::Receipt { kind: ReceiptKind::Read, .. } => Self::Read,
        });
        shown.max().unwrap_or(Self::Pending)
    }

    /// Returns evidence that shows this progress. It has no proof, which another device holds.
    pub fn evidence(self, at: UnixMillis) -> Option<Evidence> {
        let proof = [].into();
        Some(match self {
            Self::Pending => return None,
            Self::Handed(peer) => Evidence::Handed { peer, at },
            Self::AtRelay(relay) => Evidence::AtRelay { relay, at, store_until: at, proof },
            Self::GaveUp => Evidence::GaveUp { at },
            Self::Cancelled => Evidence::Cancelled { at },
            Self::Delivered => Evidence::Receipt { kind: ReceiptKind::Delivered, at, proof },
            Self::Read => Evidence::Receipt { kind: ReceiptKind::Read, at, proof },
        })
    }
}

impl OutgoingMessage {
    /// Takes the place of the envelope of a message that this device does not seal.
    pub const ELSEWHERE: EnvelopeId = EnvelopeId::from_bytes([0; 32]);

    /// Creates the record of a message that another device signs and delivers.
    pub fn unsigned(to: IdentityKey, id: MessageId, signed: &[u8], written_at: UnixMillis) -> Self {
        let body = stored_fields(signed).map(|fields| fields.body);
        let content = body.as_ref().and_then(Body::content);
        Self {
            message_id: id,
            contact: to,
            signed: signed.to_vec(),
            signature: [0; 64],
            body_type: body.map_or(BodyType::TEXT, |body| body.body_type()),
            counter: 0,
            text: content.as_ref().and_then(Content::text).unwrap_or_default().to_owned(),
            written_at,
            envelope_id: Some(Self::ELSEWHERE),
            attempts: 0,
            next_try: None,
            evidence: Vec::new(),
        }
    }

    /// Returns true if this device does not deliver the message itself.
    pub fn is_elsewhere(&self) -> bool {
        self.envelope_id == Some(Self::ELSEWHERE)
    }
}

/// A visible message with everything that has happened to it, as the user's devices exchange it.
#[derive(Clone, PartialEq)]
#[non_exhaustive]
pub struct Replica {
    /// The other party of its conversation.
    pub party: IdentityKey,
    /// The id under which it is stored.
    pub message_id: MessageId,
    /// The message as it was written.
    pub original: Original,
    /// The effect of the actions on it.
    pub annotations: Annotations,
    /// The end of its timer, if that runs.
    pub expires_at: Option<UnixMillis>,
}

/// The part of a [`Replica`] that depends on who has written it.
#[derive(Clone, PartialEq)]
pub enum Original {
    /// The user has written it, outside a group.
    Ours {
        /// Its signed bytes, or none if it was deleted for everyone.
        signed: Vec<u8>,
        /// The time of writing.
        written_at: UnixMillis,
        /// Its delivery.
        progress: Progress,
    },
    /// A contact has written it, or it is in a group.
    Theirs(Box<IncomingMessage>),
}

impl Replica {
    /// Creates the replica of a message without actions or a running timer.
    pub fn new(party: IdentityKey, message_id: MessageId, original: Original) -> Self {
        Self { party, message_id, original, annotations: Annotations::default(), expires_at: None }
    }

    /// Returns the lifetime of a message that disappears, unless it was deleted for everyone.
    pub fn lifetime(&self) -> Option<Duration> {
        let seconds = match &self.original {
            Original::Ours { signed, .. } => stored_fields(signed)?.body.lifetime(),
            Original::Theirs(message) => message.body.lifetime(),
        };
        seconds.map(|seconds| Duration::from_secs(seconds.into()))
    }

    /// Returns true if the message disappears.
    pub fn is_timed(&self) -> bool {
        self.expires_at.is_some() || self.lifetime().is_some()
    }
}

impl fmt::Debug for Replica {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Replica({:?})", self.message_id)
    }
}

/// A change to the stored state of linked devices. `Debug` omits the contents.
#[derive(Clone)]
#[non_exhaustive]
pub enum DeviceWrite {
    /// Sets the record with this key, or deletes it if the value is empty. The earlier value is
    /// erased from the files if the key's first byte is odd.
    Record(Vec<u8>, Vec<u8>),
    /// Inserts a message, unless it was deleted. Of a stored one, it replaces the annotations, and
    /// takes the read mark and an earlier end of the timer.
    Merge(Replica),
    /// Like [`Self::Merge`] for a message of the history, whose insertion is not reported.
    History(Replica),
    /// Keeps only the id of an incoming message, so that it is never stored.
    Tombstone(MessageId),
    /// Inserts an outgoing message that is not shown, whatever its type.
    Hidden(OutgoingMessage),
    /// Replaces a contact's picture, unless the stored one is newer.
    Avatar(IdentityKey, tortalk_seal::Avatar),
}

impl fmt::Debug for DeviceWrite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DeviceWrite")
    }
}

impl From<DeviceWrite> for Write {
    fn from(write: DeviceWrite) -> Self {
        Self::Device(Box::new(write))
    }
}
