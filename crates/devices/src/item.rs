//! The items of a device message (spec/devices.md, section 2).

use tortalk_keys::device::DeviceAddress;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::{label, labelled};
use tortalk_model::{IdentityKey, MessageId, PurgeKey, SignedHash, UnixMillis};
use tortalk_records::{Progress, Replica};

use crate::codec::{Codec, fields};
use crate::{EndedKey, FileNote, Part, PersonRecord};

/// Declares `Item` with the code of each variant.
macro_rules! items {
    ($($(#[$doc:meta])* $code:literal $name:ident($value:ty),)*) => {
        /// One statement of a device to another.
        #[derive(Clone, PartialEq)]
        #[non_exhaustive]
        pub enum Item {
            $($(#[$doc])* $name($value),)*
        }

        impl Item {
            /// Encodes it with its code and length.
            pub fn to_bytes(&self) -> Vec<u8> {
                let (code, value) = match self {
                    $(Self::$name(value) => ($code, value.encode()),)*
                };
                Writer::new().u8(code).bytes32(&value).into_vec()
            }

            fn decode(code: u8, value: &[u8]) -> Option<Self> {
                match code {
                    $($code => Codec::decode(value).map(Self::$name),)*
                    _ => None,
                }
            }
        }
    };
}

items! {
    /// What a main device tells one of its linked devices about the linking.
    96 Own(OwnRecord),
    /// A linked device's member card, by its address and sequence.
    97 Address((DeviceAddress, u64)),
    /// The end of the linking, from either side.
    98 Unlink(()),
    /// The user's choices about a person, a group or their notes.
    99 Person(PersonRecord),
    /// The picture of a contact or of the user, with its revision.
    100 Avatar((IdentityKey, (u64, Vec<u8>))),
    /// A message and everything that has happened to it.
    101 Record(Box<Replica>),
    /// The same for a message that is older than the linking.
    102 History(Box<Replica>),
    /// A message that the user has deleted, or whose timer has ended.
    103 Erased(MessageId),
    /// A conversation that the user has cleared, with what the sender has never had.
    104 Cleared(IdentityKey),
    /// The signed bytes of a message or an action, without the signature.
    105 Copy(Vec<u8>),
    /// The delivery of one of the user's actions.
    106 Progress((MessageId, Progress)),
    /// A read receipt.
    107 Seen(MessageId),
    /// A packet of a group, whose content events may be unsigned.
    108 Group(Vec<u8>),
    /// A group and the sender's heads. It asks for the control events that follow them.
    109 Heads((IdentityKey, Vec<SignedHash>)),
    /// A group that the main device has deleted.
    110 Gone(IdentityKey),
    /// All commands that the main device has yet to confirm, oldest first.
    111 Commands(Vec<Command>),
    /// A piece of an item that is too large for one message.
    112 Part(Part),
    /// The sender's state for a file.
    113 File(FileNote),
    /// A person's key that has been replaced or revoked.
    114 Ended(EndedKey),
    /// A group, and the ranges of the user's content that each of its people has confirmed.
    115 Confirmed((IdentityKey, Vec<(IdentityKey, Vec<(([u8; 8], u32), u32)>)>)),
}

impl Item {
    /// Parses the items of a device message. `None` stands for one that is unknown or malformed.
    // req: DEV-05
    pub fn parse_all(bytes: &[u8]) -> Vec<Option<Self>> {
        let (mut reader, mut items) = (Reader::new(bytes), Vec::new());
        while let Ok(code) = reader.u8("code") {
            let value = reader.bytes32("item", usize::MAX);
            items.push(value.as_ref().ok().and_then(|value| Self::decode(code, value)));
            if value.is_err() {
                break;
            }
        }
        items
    }
}

/// The value of [`Item::Own`].
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct OwnRecord {
    /// A record replaces only one with a lower revision.
    pub revision: u64,
    /// The recipient's certificate.
    pub certificate: Vec<u8>,
    /// The person's encoded invite.
    pub invite: Vec<u8>,
    /// The number of the recipient's last command that was run.
    pub applied: u64,
    /// The reason why one of the last commands was refused, or nothing.
    pub refusal: String,
    /// The linked devices.
    pub devices: Vec<ListedDevice>,
}
fields!(OwnRecord: revision, certificate, invite, applied, refusal, devices);

/// A linked device as the user sees it.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ListedDevice {
    /// The device key.
    pub key: IdentityKey,
    /// Its name, which may be empty.
    pub name: String,
    /// True if it is a web page.
    pub is_page: bool,
    /// When it was linked.
    pub linked_at: UnixMillis,
}
fields!(ListedDevice: key, name, is_page, linked_at);

impl ListedDevice {
    /// Creates the entry.
    pub const fn new(key: IdentityKey, name: String, is_page: bool, linked_at: UnixMillis) -> Self {
        Self { key, name, is_page, linked_at }
    }
}

/// A change to a group that a linked device leaves to the main device.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Command {
    /// Counts the device's commands from 1.
    pub number: u64,
    /// What to do, as spec/devices.md names it.
    pub action: String,
    /// The group, unless the command creates or joins one.
    pub group: Option<IdentityKey>,
    /// The people whom it concerns.
    pub people: Vec<IdentityKey>,
    /// Its argument.
    pub text: String,
}
fields!(Command: number, action, group, people, text);

/// Returns the purge key of the bell that announces a message to a device.
// req: DEV-26
pub fn bell_key(message: &MessageId, device: &IdentityKey) -> PurgeKey {
    let hash = labelled(label::DEVICE_BELL, &[message.as_bytes(), device.as_bytes()]);
    PurgeKey::from_bytes(core::array::from_fn(|at| hash[at]))
}
