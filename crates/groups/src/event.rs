//! Events: the signed bytes that members pass on unchanged.

use std::sync::Arc;

use tortalk_files::Manifest;
use tortalk_keys::{IdentitySecret, Signature};
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::hash::{label, labelled};
use tortalk_model::limits::groups::CONTENT_BYTES_MAX;
use tortalk_model::message_id::message_id;
use tortalk_model::{ChainId, IdentityKey, MessageId, Nonce, SignedHash, UnixMillis};
use tortalk_seal::Content;
use tortalk_seal::{Body, BodyType, TimerSetting};

use crate::sets::{Slot, prefix};
use crate::{GroupId, Setting};

const LAYOUT: u8 = 1;
const AUDIENCE_GROUP: u8 = 1;
const ADMIN_DELETE: BodyType = BodyType(0x8017);
/// The bits of an event's flags.
const HISTORY: u8 = 1;
const REQUESTED: u8 = 2;
/// The most bytes of a control event's arguments.
const ARGUMENT_BYTES_MAX: usize = 256;

/// The reason that bytes are not an event or a packet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum FormatError {
    /// They do not match the layout.
    #[error(transparent)]
    Layout(#[from] LayoutError),
    /// This field has a value that is not allowed.
    #[error("invalid {0}")]
    Field(&'static str),
}

/// The operation of a control event.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Operation {
    /// Creates a group with this name.
    Create(String),
    /// Invites a person.
    Admit(IdentityKey),
    /// Removes a member, or withdraws an invitation.
    Remove(IdentityKey),
    /// Makes a person an admin.
    Promote(IdentityKey),
    /// Makes an admin a plain member.
    Demote(IdentityKey),
    /// Makes a person the owner.
    Handover(IdentityKey),
    /// Sets the name.
    Rename(String),
    /// Sets the lifetime of new messages in seconds; 0 is off.
    Timer(u32),
    /// Sets whether only admins may write.
    Announcements(bool),
    /// Sets the picture with this hash, or removes it.
    Avatar(Option<[u8; 32]>),
    /// Changes nothing, but merges heads. An unknown field has the same effect.
    Merge,
    /// Accepts an invitation.
    Join,
    /// Leaves, or declines an invitation.
    Leave,
    /// An operation of a later version.
    Unknown(u8),
    /// Sets one of the other fields.
    Set(Setting),
}

/// The meaning of an event.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Payload {
    /// A change of the group.
    Control(Operation),
    /// A message, or an action on one.
    Content(Body),
    /// An admin's deletion of the message with this author and nonce.
    AdminDelete(IdentityKey, Nonce),
}

/// The fields that say where and when an event was written.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stamp {
    /// The group's id; zeros in the event that creates it.
    pub group: GroupId,
    /// The author's newest control events, without joins.
    pub heads: Vec<SignedHash>,
    /// Random bytes.
    pub nonce: Nonce,
    /// The time, by the author's clock.
    pub sent_at: UnixMillis,
    /// The author's chain; zeros in a control event.
    pub chain_id: ChainId,
    /// The number in that chain, from 1; 0 in a control event.
    pub counter: u32,
    /// The last message that the author was shown, or zeros. In a report, its manifest.
    pub after: MessageId,
    /// True if its author lets newcomers have this content.
    pub is_history: bool,
    /// True if this admission answers a request to join.
    pub is_requested: bool,
}

impl Stamp {
    /// Creates the stamp of a control event.
    pub const fn new(
        group: GroupId,
        heads: Vec<SignedHash>,
        nonce: Nonce,
        sent_at: UnixMillis,
    ) -> Self {
        Self {
            group,
            heads,
            nonce,
            sent_at,
            chain_id: ChainId::from_bytes([0; 8]),
            counter: 0,
            after: MessageId::from_bytes([0; 32]),
            is_history: false,
            is_requested: false,
        }
    }
}

/// A well-formed event. [`Self::is_authentic`] checks its signature, which a duplicate is spared.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Event {
    /// Its signer.
    pub author: IdentityKey,
    /// Its place.
    pub stamp: Stamp,
    /// Its meaning.
    pub payload: Payload,
    /// The hash of its signed bytes.
    pub hash: SignedHash,
    bytes: Vec<u8>,
}

impl Event {
    /// Encodes and signs an event.
    ///
    /// # Errors
    /// If [`Self::parse`] would refuse it.
    pub fn sign(
        author: &IdentitySecret,
        stamp: &Stamp,
        payload: &Payload,
    ) -> Result<Self, FormatError> {
        Self::encode(author.public(), stamp, payload, |bytes| {
            *tortalk_keys::message::sign(author, bytes).as_bytes()
        })
    }

    /// Encodes what a linked device writes for its person, with a signature of zeros.
    pub(crate) fn copy(
        author: IdentityKey,
        stamp: &Stamp,
        payload: &Payload,
    ) -> Result<Self, FormatError> {
        Self::encode(author, stamp, payload, |_| [0; 64])
    }

    /// Returns true if it has no signature, because a linked device has written it.
    pub fn is_copy(&self) -> bool {
        self.bytes.ends_with(&[0; 64])
    }

    fn encode(
        author: IdentityKey,
        stamp: &Stamp,
        payload: &Payload,
        sign: impl FnOnce(&[u8]) -> [u8; 64],
    ) -> Result<Self, FormatError> {
        let after = Writer::new().raw(stamp.after.as_bytes());
        let (body_type, body) = match payload {
            Payload::Control(operation) => (BodyType::GROUP, operation.write()),
            Payload::Content(body) => (
                body.body_type(),
                after.raw(&body.to_bytes().map_err(|_| FormatError::Field("body"))?),
            ),
            Payload::AdminDelete(of, nonce) => {
                (ADMIN_DELETE, after.raw(of.as_bytes()).raw(nonce.as_bytes()))
            }
        };
        let count = u8::try_from(stamp.heads.len()).map_err(|_| FormatError::Field("heads"))?;
        let writer = Writer::new()
            .u8(LAYOUT)
            .u8(AUDIENCE_GROUP)
            .raw(stamp.group.as_bytes())
            .raw(author.as_bytes())
            .u8((u8::from(stamp.is_history) * HISTORY) | (u8::from(stamp.is_requested) * REQUESTED))
            .raw(&[0; 7])
            .raw(stamp.nonce.as_bytes())
            .u64(stamp.sent_at.0)
            .raw(stamp.chain_id.as_bytes())
            .u64(stamp.counter.into())
            .u16(body_type.0)
            .u8(count);
        let writer = stamp
            .heads
            .iter()
            .fold(writer, |writer, head| writer.raw(head.as_bytes()))
            .raw(body.as_slice());
        let signature = sign(writer.as_slice());
        Self::parse(writer.raw(&signature).as_slice())
    }

    /// Parses signed bytes that are followed by their signature (GRP-03).
    ///
    /// # Errors
    /// If they are malformed.
    // req: GRP-03
    pub fn parse(bytes: &[u8]) -> Result<Self, FormatError> {
        let (signed, _) =
            bytes.split_last_chunk::<64>().ok_or(LayoutError::Truncated("signature"))?;
        let mut reader = Reader::new(signed);
        require(reader.array("layout")? == [LAYOUT, AUDIENCE_GROUP], "layout")?;
        let (group, author) = (
            GroupId::from_bytes(reader.array("audience")?),
            IdentityKey::from_bytes(reader.array("sender")?),
        );
        let [flags, ..] = reader.array::<8>("device_id")?;
        let mut stamp = Stamp::new(
            group,
            Vec::new(),
            Nonce::from_bytes(reader.array("nonce")?),
            UnixMillis(reader.u64("sent_at")?),
        );
        (stamp.is_history, stamp.is_requested) = (flags & HISTORY != 0, flags & REQUESTED != 0);
        stamp.chain_id = ChainId::from_bytes(reader.array("chain_id")?);
        stamp.counter =
            reader.u64("counter")?.try_into().map_err(|_| FormatError::Field("counter"))?;
        let body_type = BodyType(reader.u16("body_type")?);
        stamp.heads = read_heads(&mut reader)?;
        require((body_type == BodyType::GROUP) == (stamp.counter == 0), "counter")?;
        let payload = if body_type == BodyType::GROUP {
            Payload::Control(Operation::read(reader.u8("op")?, reader.rest())?)
        } else {
            stamp.after = MessageId::from_bytes(reader.array("after")?);
            read_content(body_type, reader)?
        };
        let creates = matches!(payload, Payload::Control(Operation::Create(_)));
        require(
            creates == stamp.heads.is_empty() && creates == (group.as_bytes() == &[0; 32]),
            "heads",
        )?;
        let hash = SignedHash::from_bytes(labelled(label::SIGNED_HASH, &[signed]));
        Ok(Self { author, stamp, payload, hash, bytes: bytes.to_vec() })
    }

    /// Returns true if its author has signed it.
    pub fn is_authentic(&self) -> bool {
        self.bytes.split_last_chunk().is_some_and(|(signed, signature)| {
            tortalk_keys::message::verify(&self.author, signed, &Signature::from_bytes(*signature))
                .is_ok()
        })
    }

    /// Returns the id of its group.
    pub const fn group(&self) -> GroupId {
        if self.stamp.heads.is_empty() {
            GroupId::from_bytes(*self.hash.as_bytes())
        } else {
            self.stamp.group
        }
    }

    /// Returns its message id (SEA-11).
    pub fn id(&self) -> MessageId {
        message_id(&self.author, &self.stamp.group, &self.stamp.nonce)
    }

    /// Returns the signed bytes and the signature.
    pub fn as_bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Returns true for a report on a file.
    pub const fn is_report(&self) -> bool {
        matches!(self.payload, Payload::Content(Body::FileReport(_)))
    }

    /// Returns true if it deletes a message for everyone.
    pub const fn is_deletion(&self) -> bool {
        matches!(self.payload, Payload::AdminDelete(..) | Payload::Content(Body::Delete { .. }))
    }

    pub(crate) fn takes_edit(&self, text: &str) -> bool {
        self.manifest().is_none() || text.len() <= tortalk_model::limits::files::CAPTION_BYTES_MAX
    }

    pub(crate) fn manifest(&self) -> Option<Arc<Manifest>> {
        let Payload::Content(body) = &self.payload else { return None };
        if let Content::File(manifest) = body.content()? { Some(manifest) } else { None }
    }

    pub(crate) fn slot(&self) -> Slot {
        (chain_name(&self.author, &self.stamp.chain_id), self.stamp.counter)
    }
}

impl Operation {
    /// Returns the person that it names.
    pub const fn target(&self) -> Option<IdentityKey> {
        match self {
            Self::Admit(one)
            | Self::Remove(one)
            | Self::Promote(one)
            | Self::Demote(one)
            | Self::Handover(one) => Some(*one),
            _ => None,
        }
    }

    fn write(&self) -> Writer {
        let op = |code| Writer::new().u8(code);
        match self {
            Self::Create(name) => op(64).raw(name.as_bytes()),
            Self::Admit(one) => op(65).raw(one.as_bytes()),
            Self::Remove(one) => op(66).raw(one.as_bytes()),
            Self::Promote(one) => op(67).raw(one.as_bytes()),
            Self::Demote(one) => op(68).raw(one.as_bytes()),
            Self::Handover(one) => op(69).raw(one.as_bytes()),
            Self::Merge => op(70).u8(0),
            Self::Rename(name) => op(70).u8(1).raw(name.as_bytes()),
            Self::Timer(seconds) => op(70).u8(2).u32(*seconds),
            Self::Announcements(on) => op(70).u8(3).u8((*on).into()),
            Self::Avatar(hash) => op(70).u8(4).raw(hash.as_slice().as_flattened()),
            Self::Set(setting) => setting.write(op(70)),
            Self::Join => op(71),
            Self::Leave => op(72),
            Self::Unknown(code) => op(*code),
        }
    }

    fn read(code: u8, arguments: &[u8]) -> Result<Self, FormatError> {
        let invalid = FormatError::Field("arguments");
        require(arguments.len() <= ARGUMENT_BYTES_MAX, "arguments")?;
        let person = || IdentityKey::try_from(arguments).map_err(|_| invalid);
        let name = |bytes| {
            str::from_utf8(bytes)
                .ok()
                .filter(|name| !name.is_empty() && tortalk_keys::name::check(name).is_ok())
                .map(str::to_owned)
                .ok_or(invalid)
        };
        Ok(match (code, arguments) {
            (64, _) => Self::Create(name(arguments)?),
            (65, _) => Self::Admit(person()?),
            (66, _) => Self::Remove(person()?),
            (67, _) => Self::Promote(person()?),
            (68, _) => Self::Demote(person()?),
            (69, _) => Self::Handover(person()?),
            (70, [1, value @ ..]) => Self::Rename(name(value)?),
            (70, &[2, a, b, c, d]) => {
                let seconds = u32::from_be_bytes([a, b, c, d]);
                require(TimerSetting::new(0, seconds).is_valid(), "arguments")?;
                Self::Timer(seconds)
            }
            (70, [3, on @ (0 | 1)]) => Self::Announcements(*on == 1),
            (70, [4]) => Self::Avatar(None),
            (70, [4, hash @ ..]) => Self::Avatar(Some(hash.try_into().map_err(|_| invalid)?)),
            (70, [field @ (0 | 5..), value @ ..]) => {
                Setting::read(*field, value).map_or(Self::Merge, Self::Set)
            }
            (71, []) => Self::Join,
            (72, []) => Self::Leave,
            (70..=72, _) => return Err(invalid),
            _ => Self::Unknown(code),
        })
    }
}

pub(crate) fn chain_name(author: &IdentityKey, chain_id: &ChainId) -> [u8; 8] {
    prefix(&labelled(label::GROUP_CHAIN, &[author.as_bytes(), chain_id.as_bytes()]))
}

pub(crate) fn read_heads(reader: &mut Reader<'_>) -> Result<Vec<SignedHash>, LayoutError> {
    (0..reader.u8("heads")?).map(|_| reader.array("head").map(SignedHash::from_bytes)).collect()
}

pub(crate) const fn require(holds: bool, field: &'static str) -> Result<(), FormatError> {
    if holds { Ok(()) } else { Err(FormatError::Field(field)) }
}

fn read_content(body_type: BodyType, mut reader: Reader<'_>) -> Result<Payload, FormatError> {
    use tortalk_seal::BodyKind::{
        Delete, Edit, File, FileReport, Reaction, Reply, Text, Timed, Unknown,
    };
    if body_type == ADMIN_DELETE {
        let deletion = Payload::AdminDelete(
            IdentityKey::from_bytes(reader.array("author")?),
            Nonce::from_bytes(reader.array("nonce")?),
        );
        return Ok(reader.finish().map(|()| deletion)?);
    }
    require(
        matches!(
            body_type.kind(),
            Text | Reply | Timed | Reaction | Edit | Delete | File | FileReport | Unknown
        ),
        "body_type",
    )?;
    require(reader.rest().len() <= CONTENT_BYTES_MAX, "body")?;
    Body::parse(body_type, reader.rest())
        .map(Payload::Content)
        .map_err(|_| FormatError::Field("body"))
}
