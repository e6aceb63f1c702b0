//! Packets: the body that one node seals to another.

use std::collections::BTreeMap;

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::envelope::key_id;
use tortalk_model::limits::groups::STATUS_ENTRIES_MAX;
use tortalk_model::limits::{BODY_BYTES_MAX, SUITE_1_PUBLIC_BYTES};
use tortalk_model::{KeyId, MessageId, UnixMillis};

use crate::event::require;
use crate::sets::Ranges;
use crate::{FormatError, GroupId};

const EVENT: u8 = 80;
const CARD: u8 = 81;
const STATEMENT: u8 = 82;
const STATUS: u8 = 83;
const JOIN_REQUEST: u8 = 85;
const FILE_WANTED: u8 = 86;
const FILE_HERE: u8 = 87;
const AVATAR_WANTED: u8 = 88;
const AVATAR: u8 = 89;
const LAPSED: u8 = 90;
const DAILY_KEY: u8 = 91;
const DEVICE: u8 = 96;

/// The items that one node sends another about one group.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Packet {
    /// The group's id.
    pub group: GroupId,
    /// The items of known kinds.
    pub items: Vec<Item>,
}

/// An item of a packet. Signed items are validated one by one, because their sender may only be
/// passing them on.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Item {
    /// An event.
    Event(Vec<u8>),
    /// A member card.
    Card(Vec<u8>),
    /// A recovery statement.
    Statement(Vec<u8>),
    /// The sender's status.
    Status(Status),
    /// A request to join.
    JoinRequest(Vec<u8>),
    /// The sender lacks the file of this message.
    FileWanted(MessageId),
    /// The sender has the file of this message.
    FileHere(MessageId),
    /// The sender lacks the group's picture with this hash.
    AvatarWanted([u8; 32]),
    /// A picture of the group.
    Avatar(Vec<u8>),
    /// The sender no longer passes on the message with this chain and number.
    Lapsed([u8; 8], u32),
    /// The sender's daily key.
    DailyKey(DailyKey),
    /// The items of a device message. A packet that starts with it has nothing else.
    Device(Vec<u8>),
}

/// A sender's newest daily key, and its knowledge of the recipient's (spec/group-keys.md).
#[derive(Clone, PartialEq, Eq)]
pub struct DailyKey {
    pub(crate) not_before: UnixMillis,
    /// The id of the recipient's key that the sender has.
    pub(crate) held: [u8; 8],
    pub(crate) is_wanted: bool,
    /// The public key, or its id once the recipient has it.
    pub(crate) key: Vec<u8>,
}

impl DailyKey {
    /// Returns the id of the sender's key.
    pub fn id(&self) -> KeyId {
        <[u8; 8]>::try_from(&*self.key).map_or_else(|_| key_id(&self.key), KeyId::from_bytes)
    }

    /// Returns true if the item has the public key, and not only its id.
    pub const fn is_whole(&self) -> bool {
        self.key.len() == SUITE_1_PUBLIC_BYTES
    }

    /// Returns true if the sender asks for each new key of the recipient.
    pub const fn is_wanted(&self) -> bool {
        self.is_wanted
    }

    fn write(&self) -> Writer {
        let writer = Writer::new().u64(self.not_before.0).raw(&self.held);
        writer.u8(self.is_wanted.into()).raw(&self.key)
    }

    fn read(bytes: &[u8]) -> Result<Self, FormatError> {
        let mut reader = Reader::new(bytes);
        let item = Self {
            not_before: UnixMillis(reader.u64("not_before")?),
            held: reader.array("held")?,
            is_wanted: reader.u8("flags")? & 1 == 1,
            key: reader.rest().to_vec(),
        };
        // req: GKY-04
        if item.key.len() != 8 && !item.is_whole() {
            return Err(FormatError::Field("key"));
        }
        Ok(item)
    }
}

/// The list of what a node has stored. The default is a full status that lists nothing.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Status {
    pub(crate) kind: StatusKind,
    /// The starts of the hashes of control events. Each stands for its past too.
    pub(crate) control: Vec<[u8; 16]>,
    pub(crate) content: Ranges,
    pub(crate) cards: BTreeMap<[u8; 8], u64>,
}

/// Each kind serves the purposes of those before it.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum StatusKind {
    /// It lists only what the recipient has written.
    Receipt = 1,
    /// The recipient is to send all that it does not list.
    #[default]
    Full = 2,
    /// The recipient is also to answer with a full status.
    Ask = 3,
}

impl StatusKind {
    pub(crate) fn of(code: u8) -> Option<Self> {
        [Self::Receipt, Self::Full, Self::Ask].into_iter().find(|kind| *kind as u8 == code)
    }
}

impl Packet {
    /// Creates a packet.
    pub const fn new(group: GroupId, items: Vec<Item>) -> Self {
        Self { group, items }
    }

    /// Parses the body of a message (GRP-02).
    ///
    /// # Errors
    /// If the framing or a status is malformed.
    // req: GRP-02
    pub fn parse(bytes: &[u8]) -> Result<Self, FormatError> {
        let mut reader = Reader::new(bytes);
        let mut packet = Self::new(GroupId::from_bytes(reader.array("group")?), Vec::new());
        while !reader.rest().is_empty() {
            let (code, item) = (reader.u8("code")?, reader.bytes16("item", BODY_BYTES_MAX)?);
            let message =
                || MessageId::try_from(item).map_err(|_| FormatError::Field("message_id"));
            packet.items.push(match code {
                EVENT => Item::Event(item.to_vec()),
                CARD => Item::Card(item.to_vec()),
                STATEMENT => Item::Statement(item.to_vec()),
                STATUS => Item::Status(Status::read(item)?),
                JOIN_REQUEST => Item::JoinRequest(item.to_vec()),
                FILE_WANTED => Item::FileWanted(message()?),
                FILE_HERE => Item::FileHere(message()?),
                AVATAR_WANTED => {
                    Item::AvatarWanted(item.try_into().map_err(|_| FormatError::Field("hash"))?)
                }
                AVATAR => Item::Avatar(item.to_vec()),
                LAPSED => {
                    let mut item = Reader::new(item);
                    let lapsed = Item::Lapsed(item.array("chain")?, item.u32("number")?);
                    item.finish().map(|()| lapsed)?
                }
                DAILY_KEY => Item::DailyKey(DailyKey::read(item)?),
                _ => continue,
            });
        }
        Ok(packet)
    }

    /// Returns the contents of [`Item::Device`], if an encoded packet starts with it.
    pub fn device_items(bytes: &[u8]) -> Option<&[u8]> {
        let item = bytes.get(GroupId::LEN..)?.strip_prefix(&[DEVICE])?;
        Reader::new(item).bytes16("item", BODY_BYTES_MAX).ok()
    }

    /// Encodes it.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.items
            .iter()
            .fold(Writer::new().raw(self.group.as_bytes()), |writer, item| item.write(writer))
            .into_vec()
    }
}

impl Item {
    pub(crate) fn encoded_len(&self) -> usize {
        self.write(Writer::new()).as_slice().len()
    }

    fn write(&self, writer: Writer) -> Writer {
        match self {
            Self::Event(bytes) => writer.u8(EVENT).bytes16(bytes),
            Self::Card(bytes) => writer.u8(CARD).bytes16(bytes),
            Self::Statement(bytes) => writer.u8(STATEMENT).bytes16(bytes),
            Self::JoinRequest(bytes) => writer.u8(JOIN_REQUEST).bytes16(bytes),
            Self::FileWanted(id) => writer.u8(FILE_WANTED).bytes16(id.as_bytes()),
            Self::FileHere(id) => writer.u8(FILE_HERE).bytes16(id.as_bytes()),
            Self::AvatarWanted(hash) => writer.u8(AVATAR_WANTED).bytes16(hash),
            Self::Avatar(picture) => writer.u8(AVATAR).bytes16(picture),
            Self::Lapsed(chain, number) => {
                writer.u8(LAPSED).bytes16(Writer::new().raw(chain).u32(*number).as_slice())
            }
            Self::DailyKey(key) => writer.u8(DAILY_KEY).bytes16(key.write().as_slice()),
            Self::Device(items) => writer.u8(DEVICE).bytes16(items),
            Self::Status(status) => writer.u8(STATUS).bytes16(status.write().as_slice()),
        }
    }
}

impl Status {
    fn write(&self) -> Writer {
        let writer = Writer::new()
            .u8(self.kind as u8)
            .u16(self.control.len() as u16)
            .raw(self.control.as_flattened());
        write_cards(write_ranges(writer, &self.content), &self.cards)
    }

    fn read(bytes: &[u8]) -> Result<Self, FormatError> {
        let mut reader = Reader::new(bytes);
        let kind = StatusKind::of(reader.u8("kind")?).ok_or(FormatError::Field("kind"))?;
        let control = (0..read_count(&mut reader)?)
            .map(|_| reader.array("hash"))
            .collect::<Result<_, _>>()?;
        let status = Self {
            kind,
            control,
            content: read_ranges(&mut reader)?,
            cards: read_cards(&mut reader)?,
        };
        Ok(reader.finish().map(|()| status)?)
    }
}

pub(crate) fn write_ranges(writer: Writer, ranges: &Ranges) -> Writer {
    let mut ranges = ranges.clone();
    ranges.truncate(STATUS_ENTRIES_MAX);
    ranges.0.iter().fold(writer.u16(ranges.0.len() as u16), |writer, ((chain, from), to)| {
        writer.raw(chain).u32(*from).u32(*to)
    })
}

pub(crate) fn read_ranges(reader: &mut Reader<'_>) -> Result<Ranges, FormatError> {
    let mut ranges = Ranges::default();
    for _ in 0..read_count(reader)? {
        let (chain, from, to) = (reader.array("chain")?, reader.u32("from")?, reader.u32("to")?);
        require(from <= to, "range")?;
        ranges.insert_range((chain, from), to);
    }
    Ok(ranges)
}

pub(crate) fn write_cards(writer: Writer, cards: &BTreeMap<[u8; 8], u64>) -> Writer {
    let count = cards.len().min(STATUS_ENTRIES_MAX);
    cards
        .iter()
        .take(count)
        .fold(writer.u16(count as u16), |writer, (person, seq)| writer.raw(person).u64(*seq))
}

pub(crate) fn read_cards(reader: &mut Reader<'_>) -> Result<BTreeMap<[u8; 8], u64>, FormatError> {
    (0..read_count(reader)?).map(|_| Ok((reader.array("identity")?, reader.u64("seq")?))).collect()
}

fn read_count(reader: &mut Reader<'_>) -> Result<usize, FormatError> {
    let count = reader.u16("count")?.into();
    require(count <= STATUS_ENTRIES_MAX, "count").map(|()| count)
}
