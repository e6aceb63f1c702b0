//! Everything that a node stores about linked devices, besides their entries in the contact book.

use tortalk_keys::device::DeviceAddress;
use tortalk_model::{FileId, IdentityKey, MessageId, UnixMillis};

use crate::codec::fields;
use crate::table::Record;
use crate::{Choices, Command, FileExchange, ListedDevice, Outbox, OwnRecord, Parts, Table};

/// The state of a device that is or was linked, or has asked for it.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Role {
    /// Its person.
    pub person: IdentityKey,
    /// Its own key. With another one, the profile has recovered the person's identity.
    pub device: IdentityKey,
    /// The digits that it shows, until the main device has answered.
    pub digits: Option<String>,
    /// When it has asked.
    pub asked_at: UnixMillis,
    /// The main device's newest record.
    pub own: OwnRecord,
    /// The commands that the main device has yet to run.
    pub commands: Vec<Command>,
    /// The number of its last command.
    pub last_command: u64,
    /// True if it was unlinked.
    pub has_ended: bool,
}
fields!(Role: person, device, digits, asked_at, own, commands, last_command, has_ended);

impl Role {
    /// Creates the state of a device that has just asked.
    pub fn new(person: IdentityKey, device: IdentityKey, digits: String, now: UnixMillis) -> Self {
        let (own, commands, last_command, has_ended) = Default::default();
        let (digits, asked_at) = (Some(digits), now);
        Self { person, device, digits, asked_at, own, commands, last_command, has_ended }
    }
}

/// The linking code that a main device shows.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Offer {
    /// Its secret.
    pub secret: [u8; 16],
    /// When it was made.
    pub opened_at: UnixMillis,
    /// The wrong entries of the digits.
    pub errors: u16,
    /// The devices that have asked with it.
    pub candidates: Vec<Candidate>,
}
fields!(Offer: secret, opened_at, errors, candidates);

/// A device that has asked to be linked.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Candidate {
    /// Its contact card.
    pub card: Vec<u8>,
    /// Its request.
    pub request: MessageId,
    /// The digits that it shows.
    pub digits: String,
    /// Its name.
    pub name: String,
}
fields!(Candidate: card, request, digits, name);

impl Candidate {
    /// Creates the entry.
    pub const fn new(card: Vec<u8>, request: MessageId, digits: String, name: String) -> Self {
        Self { card, request, digits, name }
    }
}

/// A linked device, as its main device knows it.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Linked {
    /// What the user sees.
    pub listed: ListedDevice,
    /// The row of the oldest message that it was sent.
    pub history_from: u64,
    /// The row of the first message after its linking. It lacks the timed ones before.
    pub news_from: u64,
    /// The time of its last certificate.
    pub certified_at: UnixMillis,
    /// The revision of its last [`OwnRecord`].
    pub revision: u64,
    /// The number of its last command that was run.
    pub applied: u64,
    /// The reason why one of its last commands was refused.
    pub refusal: String,
    /// The address and the sequence of its member card.
    pub address: Option<(DeviceAddress, u64)>,
}
fields!(Linked: listed, history_from, news_from, certified_at, revision, applied, refusal, address);

impl Linked {
    /// Creates the entry of a device that gets the messages from these rows on.
    pub fn new(listed: ListedDevice, history_from: u64, news_from: u64) -> Self {
        let (certified_at, (revision, applied, refusal, address)) =
            (listed.linked_at, Default::default());
        Self { listed, history_from, news_from, certified_at, revision, applied, refusal, address }
    }
}

/// The stored state. A profile that has nothing to do with linked devices has no record.
#[non_exhaustive]
pub struct Devices {
    /// The state of a linked device.
    pub role: Table<(), Role>,
    /// The open linking code of a main device.
    pub offer: Table<(), Offer>,
    /// The linked devices of a main device.
    pub linked: Table<IdentityKey, Linked>,
    /// When each of the user's other devices was last heard.
    pub heard: Table<IdentityKey, UnixMillis>,
    /// The agreed choices about each party, and the values that they have on this device.
    pub choices: Table<IdentityKey, (Choices, Choices)>,
    /// A digest of the rest of each party's last record.
    pub digests: Table<IdentityKey, [u8; 32]>,
    /// The cards of the further devices of a person whose request is pending.
    pub request_cards: Table<(IdentityKey, IdentityKey), Vec<u8>>,
    /// The member cards of this device and of the devices of fellow members.
    pub member_cards: Table<IdentityKey, Vec<u8>>,
    /// The notes on each file that were exchanged with each device.
    pub files: Table<(FileId, IdentityKey), FileExchange>,
    /// What each device lacks.
    pub outbox: Outbox,
    /// The received parts.
    pub parts: Parts,
}

impl Devices {
    /// Reads the stored records. One that is malformed is left out.
    pub fn load(records: &[Record]) -> Self {
        Self {
            role: Table::load(1, records),
            offer: Table::load(3, records),
            linked: Table::load(5, records),
            choices: Table::load(7, records),
            request_cards: Table::load(9, records),
            member_cards: Table::load(11, records),
            parts: Parts::load(13, records),
            heard: Table::load(2, records),
            digests: Table::load(4, records),
            files: Table::load(32, records),
            outbox: Outbox::load(6, records),
        }
    }

    /// Returns the records that have changed since the last call.
    pub fn take_changes(&mut self) -> Vec<Record> {
        let mut records = Vec::new();
        self.role.save(&mut records);
        self.offer.save(&mut records);
        self.linked.save(&mut records);
        self.choices.save(&mut records);
        self.request_cards.save(&mut records);
        self.member_cards.save(&mut records);
        self.parts.save(&mut records);
        self.heard.save(&mut records);
        self.digests.save(&mut records);
        self.files.save(&mut records);
        self.outbox.save(&mut records);
        records
    }
}
