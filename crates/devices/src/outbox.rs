//! What each device lacks. A mark names a thing, and its item is built when it is sent, so a
//! device that returns after weeks gets each thing once and as it is now.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::devices::DEVICE_WINDOW_BYTES;
use tortalk_model::{FileId, IdentityKey, MessageId};

use crate::Table;
use crate::codec::{Codec, fields};
use crate::table::Record;

/// Declares `Key` with the stored code of each variant.
macro_rules! keys {
    ($($(#[$doc:meta])* $code:literal $name:ident($value:ty),)*) => {
        /// A thing that a device lacks.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum Key {
            $($(#[$doc])* $name($value),)*
        }

        impl Codec for Key {
            fn write(&self, writer: Writer) -> Writer {
                match self {
                    $(Self::$name(value) => value.write(writer.u8($code)),)*
                }
            }

            fn read(reader: &mut Reader<'_>) -> Option<Self> {
                match reader.u8("key").ok()? {
                    $($code => Codec::read(reader).map(Self::$name),)*
                    _ => None,
                }
            }
        }
    };
}

keys! {
    /// Our cards. They are in every message until this is confirmed.
    0 Hello(()),
    /// The main device's record about the linking.
    1 Own(()),
    /// This device's member card.
    2 Address(()),
    /// This device's commands.
    3 Commands(()),
    /// The choices about a party.
    4 Person(IdentityKey),
    /// A party's picture.
    5 Avatar(IdentityKey),
    /// A message's record.
    6 Record(MessageId),
    /// The copy of a message or an action, by the message that is shown and its own id.
    7 Copy((MessageId, MessageId)),
    /// The delivery of an action.
    8 Progress(MessageId),
    /// The deletion of a message on the user's devices.
    9 Erased(MessageId),
    /// The clearing of a conversation.
    10 Cleared(IdentityKey),
    /// A read receipt.
    11 Seen(MessageId),
    /// The member card of a person in a group.
    12 Member((IdentityKey, IdentityKey)),
    /// A group's control event, by its hash.
    13 Control((IdentityKey, [u8; 32])),
    /// A group's picture.
    14 Picture(IdentityKey),
    /// The heads of a group.
    15 Heads(IdentityKey),
    /// The deletion of a group.
    16 Gone(IdentityKey),
    /// The confirmations in a group.
    17 Confirmed(IdentityKey),
    /// The last note on a file.
    32 File(FileId),
}

impl Key {
    /// Returns the message whose text the item has.
    pub const fn content_of(&self) -> Option<MessageId> {
        match self {
            Self::Record(id) | Self::Copy((id, _)) => Some(*id),
            _ => None,
        }
    }
}

/// An unconfirmed device message or packet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Carrier {
    /// The id of the message, or of the packet's envelope.
    pub id: [u8; 32],
    /// True for a packet.
    pub is_packet: bool,
    /// The bytes that it takes of the window.
    pub cost: u32,
}
fields!(Carrier: id, is_packet, cost);

impl Carrier {
    /// Creates the value.
    pub fn new(id: [u8; 32], is_packet: bool, cost: usize) -> Self {
        Self { id, is_packet, cost: u32::try_from(cost).unwrap_or(u32::MAX) }
    }
}

/// The state of one thing for one device.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Mark {
    /// True if it waits behind everything else.
    pub is_history: bool,
    /// True if its device gets a bell when it is sent.
    pub rings: bool,
    /// The event of a deletion in a group, which is stored nowhere else.
    pub event: Vec<u8>,
    /// Its place in the queue, unless it has been sent as it is now.
    turn: Option<u64>,
    carriers: Vec<Carrier>,
}
fields!(Mark: is_history, rings, event, turn, carriers);

impl Mark {
    /// Returns true if it has not been sent as it is now.
    pub const fn is_due(&self) -> bool {
        self.turn.is_some()
    }

    /// Returns the unconfirmed messages or packets that have it.
    pub fn carriers(&self) -> &[Carrier] {
        &self.carriers
    }
}

struct Flight {
    to: IdentityKey,
    cost: usize,
    keys: Vec<Key>,
}

#[derive(Default)]
struct Queue {
    due: BTreeMap<(bool, u64), Key>,
    unconfirmed_bytes: usize,
    marks: usize,
}

/// The marks of all devices.
pub struct Outbox {
    marks: Table<(Key, IdentityKey), Mark>,
    queues: BTreeMap<IdentityKey, Queue>,
    flights: BTreeMap<[u8; 32], Flight>,
    last_turn: u64,
}

const LOWEST: IdentityKey = IdentityKey::from_bytes([0; 32]);

impl Outbox {
    pub(crate) fn load(kind: u8, records: &[Record]) -> Self {
        let (queues, flights) = Default::default();
        let mut outbox = Self { marks: Table::load(kind, records), queues, flights, last_turn: 0 };
        for ((key, to), mark) in outbox.marks.clone() {
            let queue = outbox.queues.entry(to).or_default();
            queue.marks += 1;
            queue.due.extend(mark.turn.map(|turn| ((mark.is_history, turn), key)));
            outbox.last_turn = outbox.last_turn.max(mark.turn.unwrap_or(0));
            mark.carriers.iter().for_each(|carrier| outbox.board(*carrier, to, key));
        }
        outbox
    }

    pub(crate) fn save(&mut self, records: &mut Vec<Record>) {
        self.marks.save(records);
    }

    /// Notes that a device lacks a thing as it is now. One that is due keeps its place.
    pub fn mark(&mut self, to: IdentityKey, key: Key, change: impl FnOnce(&mut Mark)) {
        let queue = self.queues.entry(to).or_default();
        let before = self.marks.get(&(key, to));
        queue.marks += usize::from(before.is_none());
        let mut mark = before.cloned().unwrap_or_default();
        self.last_turn += 1;
        let turn = *mark.turn.get_or_insert(self.last_turn);
        queue.due.remove(&(mark.is_history, turn));
        change(&mut mark);
        queue.due.insert((mark.is_history, turn), key);
        if before != Some(&mark) {
            self.marks.put((key, to), mark);
        }
    }

    /// Returns a device's mark for a thing that is due or unconfirmed.
    pub fn get(&self, to: &IdentityKey, key: Key) -> Option<&Mark> {
        self.marks.get(&(key, *to))
    }

    /// Returns the devices that have a mark for a thing.
    pub fn lacking(&self, key: Key) -> impl Iterator<Item = (IdentityKey, &Mark)> {
        let same = self.marks.range((key, LOWEST)..).take_while(move |((one, _), _)| *one == key);
        same.map(|((_, to), mark)| (*to, mark))
    }

    /// Returns the marks of all copies, each with its device.
    pub fn copies(&self) -> impl Iterator<Item = (IdentityKey, &Mark)> {
        let lowest = MessageId::from_bytes([0; 32]);
        let from = self.marks.range((Key::Copy((lowest, lowest)), LOWEST)..);
        from.map_while(|((key, to), mark)| matches!(key, Key::Copy(_)).then_some((*to, mark)))
    }

    /// Returns the marks whose items have a message's text.
    pub fn with_content(&self, id: MessageId) -> Vec<(Key, IdentityKey)> {
        let first = [Key::Record(id), Key::Copy((id, MessageId::from_bytes([0; 32])))];
        let from = |first| self.marks.range((first, LOWEST)..).map(|(place, _)| *place);
        let same = |first: Key| {
            from(first).take_while(move |(key, _)| {
                key.content_of() == Some(id)
                    && core::mem::discriminant(key) == core::mem::discriminant(&first)
            })
        };
        first.into_iter().flat_map(same).collect()
    }

    /// Returns the number of things that a device has not confirmed.
    pub fn count(&self, to: &IdentityKey) -> usize {
        self.queues.get(to).map_or(0, |queue| queue.marks)
    }

    /// Returns the devices that have a mark.
    pub fn devices(&self) -> Vec<IdentityKey> {
        self.queues.keys().copied().collect()
    }

    /// Returns a device's due marks in the order of sending.
    pub fn due(&self, to: &IdentityKey) -> impl Iterator<Item = Key> {
        self.queues.get(to).into_iter().flat_map(|queue| queue.due.values().copied())
    }

    /// Returns true if a device can be sent another message.
    // req: DEV-15
    pub fn has_room(&self, to: &IdentityKey) -> bool {
        self.queues.get(to).is_none_or(|queue| queue.unconfirmed_bytes < DEVICE_WINDOW_BYTES)
    }

    /// Records that a thing has left as it is now. Without carriers, nothing had to be sent.
    pub fn sent(&mut self, to: IdentityKey, key: Key, carriers: &[Carrier]) {
        let Some(mark) = self.marks.edit(&(key, to)) else { return };
        if let (Some(turn), Some(queue)) = (mark.turn.take(), self.queues.get_mut(&to)) {
            queue.due.remove(&(mark.is_history, turn));
        }
        mark.carriers.extend(carriers);
        carriers.iter().for_each(|carrier| self.board(*carrier, to, key));
        self.drop_if_done(to, key);
    }

    /// Returns all carriers with their recipients.
    pub fn carriers(&self) -> BTreeSet<(Carrier, IdentityKey)> {
        let marks = self.marks.iter();
        marks.flat_map(|((_, to), mark)| mark.carriers.iter().map(|one| (*one, *to))).collect()
    }

    /// Returns the recipient and the things of a carrier.
    pub fn flight(&self, carrier: &[u8; 32]) -> Option<(IdentityKey, &[Key])> {
        self.flights.get(carrier).map(|flight| (flight.to, &*flight.keys))
    }

    /// Forgets a carrier. Its things are due again if they are selected.
    pub fn land(&mut self, carrier: &[u8; 32], is_due: impl Fn(&Key) -> bool) {
        let Some(Flight { to, cost, keys }) = self.flights.remove(carrier) else { return };
        self.queues.entry(to).and_modify(|queue| queue.unconfirmed_bytes -= cost);
        for key in keys {
            if let Some(mark) = self.marks.edit(&(key, to)) {
                mark.carriers.retain(|one| one.id != *carrier);
            }
            if is_due(&key) {
                self.mark(to, key, |_| {});
            }
            self.drop_if_done(to, key);
        }
    }

    /// Forgets everything for a device, and returns its carriers.
    pub fn forget(&mut self, device: &IdentityKey) -> BTreeSet<Carrier> {
        let mut carriers = BTreeSet::new();
        if self.queues.remove(device).is_some() {
            self.flights.retain(|_, flight| flight.to != *device);
            self.marks.retain(|(_, to), mark| {
                carriers.extend(mark.carriers.iter().filter(|_| to == device));
                to != device
            });
        }
        carriers
    }

    fn board(&mut self, Carrier { id, cost, .. }: Carrier, to: IdentityKey, key: Key) {
        let flight = self.flights.entry(id).or_insert_with(|| {
            self.queues.entry(to).or_default().unconfirmed_bytes += cost as usize;
            Flight { to, cost: cost as usize, keys: Vec::new() }
        });
        flight.keys.push(key);
    }

    fn drop_if_done(&mut self, to: IdentityKey, key: Key) {
        if self.get(&to, key).is_some_and(|mark| !mark.is_due() && mark.carriers.is_empty()) {
            self.marks.take(&(key, to));
            self.queues.entry(to).and_modify(|queue| queue.marks -= 1);
            if self.count(&to) == 0 {
                self.queues.remove(&to);
            }
        }
    }
}
