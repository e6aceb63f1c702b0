//! The stored records. A key is a kind, the id of a group or person, and the id of an item.

mod joining;
mod keys;

use std::sync::Arc;

use tortalk_keys::join_request::JoinRequest;
use tortalk_keys::member_card::MemberCard;
use tortalk_keys::recovery::Statement;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::{EnvelopeId, IdentityKey, MessageId, RecoveryHash, SignedHash, UnixMillis};
use tortalk_records::GroupWrite;

use crate::event::{read_heads, require};
use crate::group::{Entry, Meta};
use crate::groups::{STORED_CLOCK_LAG_MAX, Shared};
use crate::host::Context;
use crate::packet::{StatusKind, read_cards, read_ranges, write_cards, write_ranges};
use crate::peer::{Flight, Peer};
use crate::readers::Past;
use crate::sets::{EventSet, Slot, Summary, prefix};
use crate::{Event, FormatError, Group, Groups, Log};

const SHARED: u8 = 0;
const PERSON: u8 = 1;
const META: u8 = 2;
const CONTROL: u8 = 3;
const PEER: u8 = 4;
const ENTRY: u8 = 5;
const LINK: u8 = 6;
const REQUEST: u8 = 7;
const APPLICATION: u8 = 8;
const AVATAR: u8 = 9;
const REROUTED: u8 = 10;
const LAPSED: u8 = 11;
const DAILY_KEY: u8 = 12;
const EXCHANGE: u8 = 13;
const COPIED: u8 = 14;

/// The bit in a record's flag that announces the fields which its first layout lacks.
const EXTENDED: u8 = 2;
/// The bit in an entry's flags for its first past being history. The next is for its second.
const HISTORY: u8 = 4;
/// The bit in an entry's flags for [`Entry::avoids_card_keys`].
const NO_CARD_KEY: u8 = 32;

impl Groups {
    /// Loads the records in the order of their first writes. `earlier` leads from the user's first
    /// identity to `me`. What a repair has lost comes from the other members again.
    pub fn load(me: IdentityKey, earlier: &[Statement], records: &[(Vec<u8>, Vec<u8>)]) -> Self {
        let mut groups = Self::new(me);
        let mut sorted = Vec::from_iter(records);
        sorted.sort_by_key(|(key, _)| key.first());
        // A control event that came again after a repair is stored after those that follow it.
        let mut count = usize::MAX;
        while core::mem::replace(&mut count, sorted.len()) > count {
            sorted.retain(|(key, value)| {
                groups.load_record(&mut Reader::new(key), &mut Reader::new(value)).is_err()
            });
        }
        for group in groups.all.values_mut() {
            (group.state, group.saved_events, group.is_kept) =
                (group.log.state(), group.log.nodes.len(), true);
        }
        groups.shared.former = earlier.iter().map(|statement| statement.identity).collect();
        groups
            .shared
            .statements
            .extend(earlier.iter().map(|statement| (statement.identity, *statement)));
        groups
            .all
            .values_mut()
            .for_each(|group| group.review_readers(&groups.shared.statements, None));
        groups.shared.has_new_people = true;
        groups
    }

    fn load_record(
        &mut self,
        key: &mut Reader<'_>,
        value: &mut Reader<'_>,
    ) -> Result<(), FormatError> {
        let (kind, id, shared) =
            (key.u8("kind")?, IdentityKey::from_bytes(key.array("id")?), &mut self.shared);
        if kind == SHARED {
            (shared.clock, shared.read_at.0, shared.urgent_seq) =
                (value.u64("clock")?, value.u64("wall")?, value.u64("urgent_seq")?);
            shared.saved_clock = Some(shared.clock);
            return Ok(());
        }
        if kind == PERSON {
            shared
                .pins
                .extend(RecoveryHash::try_from(value.bytes8("pin", 32)?).map(|hash| (id, hash)));
            shared
                .statements
                .extend(Statement::parse(value.bytes8("statement", 255)?).map(|one| (id, one)));
            shared
                .cards
                .extend(MemberCard::parse_trusted(value.rest()).map(|card| (id, Arc::new(card))));
            return Ok(());
        }
        if kind == REROUTED {
            shared.rerouted.insert(id, value.u64("seq")?);
            return Ok(());
        }
        if kind == APPLICATION {
            self.applications.insert(id, joining::read_application(value)?);
            return Ok(());
        }
        let group = self.all.entry(id).or_insert_with(|| Group::new(id, self.me));
        match kind {
            META => {
                group.meta = read_meta(value)?;
                group.saved_meta = Some(group.meta.clone());
            }
            CONTROL => {
                require(group.log.restore(&Event::parse(value.rest())?).is_ok(), "past")?;
                group.index_newest();
            }
            AVATAR => group.avatar.hold(value.rest()),
            LAPSED => {
                let message = (value.u32("number")?, read_past(value, EXTENDED)?);
                group.lapsed.insert(key.array("chain")?, message);
            }
            LINK => group.admission.link = Some(joining::read_link(value)?),
            REQUEST => group
                .admission
                .pending
                .extend(JoinRequest::parse(value.rest()).map(|one| (one.card.identity, one))),
            PEER => {
                let person = IdentityKey::from_bytes(key.array("person")?);
                if person != self.me {
                    group.peers.insert(person, read_peer(value, &group.log)?);
                }
            }
            COPIED => {
                let peer = group.peers.get_mut(&IdentityKey::from_bytes(key.array("person")?));
                peer.ok_or(FormatError::Field("person"))?.copied = read_ranges(value)?;
            }
            DAILY_KEY | EXCHANGE => {
                let person = IdentityKey::from_bytes(value.array("person")?);
                let read = if kind == DAILY_KEY { keys::read_key } else { keys::read_exchange };
                read(value, group.peers.get_mut(&person).ok_or(FormatError::Field("person"))?)?;
            }
            _ => {
                let slot = (key.array("chain")?, key.u32("counter")?);
                let flags = value.u8("unsettled")?;
                let (is_unsettled, entry) = (flags & 1 == 1, read_entry(value, flags)?);
                group.unsettled.extend(is_unsettled.then_some(slot));
                group.next_expiry = group.next_expiry.min(entry.until);
                group.meta.entry_count = group.meta.entry_count.max(entry.number);
                group.entries.insert(slot, entry);
            }
        }
        Ok(())
    }
}

impl Context<'_> {
    pub(crate) fn save_person(&mut self, person: &IdentityKey) {
        let pin = self.shared.pins.get(person).map_or(&[][..], |hash| hash.as_bytes());
        let statement = self
            .shared
            .statements
            .get(person)
            .map(|one| one.to_bytes().to_vec())
            .unwrap_or_default();
        let value = self
            .shared
            .cards
            .get(person)
            .map(|card| Writer::new().bytes8(pin).bytes8(&statement).raw(card.as_bytes()));
        self.shared.has_new_people = true;
        self.shared.device_news.push(crate::DeviceNews::Person(*person));
        self.save(PERSON, person, &[], value);
    }

    pub(crate) fn save_rerouting(&mut self, person: &IdentityKey) {
        let value = self.shared.rerouted.get(person).map(|seq| Writer::new().u64(*seq));
        self.save(REROUTED, person, &[], value);
    }

    fn save(&mut self, kind: u8, id: &IdentityKey, item: &[u8], value: Option<Writer>) {
        let key = [&[kind], &id.as_bytes()[..], item].concat();
        self.write(GroupWrite::Record(key, value.map(Writer::into_vec).unwrap_or_default()));
        // No stored time may be far ahead of the stored clock.
        let Shared { clock, read_at, urgent_seq, saved_clock, .. } = *self.shared;
        if saved_clock.is_none_or(|saved| saved + STORED_CLOCK_LAG_MAX < clock) {
            self.shared.saved_clock = Some(clock);
            self.save(
                SHARED,
                &IdentityKey::from_bytes([0; 32]),
                &[],
                Some(Writer::new().u64(clock).u64(read_at.0).u64(urgent_seq)),
            );
        }
    }
}

impl Group {
    pub(crate) fn save(&mut self, cx: &mut Context<'_>) {
        if !self.is_kept {
            return;
        }
        for node in &self.log.nodes[self.saved_events..] {
            let is_own = node.event.author == self.me;
            cx.shared.device_news.push(crate::DeviceNews::Control(
                self.id,
                node.event.hash,
                is_own,
            ));
            cx.save(
                CONTROL,
                &self.id,
                node.event.hash.as_bytes(),
                Some(Writer::new().raw(node.event.as_bytes())),
            );
        }
        self.saved_events = self.log.nodes.len();
        if self.saved_meta.as_ref() != Some(&self.meta) {
            cx.save(META, &self.id, &[], Some(write_meta(&self.meta)));
            self.saved_meta = Some(self.meta.clone());
        }
        for (person, peer) in &mut self.peers {
            let item = prefix::<8>(person.as_bytes());
            if core::mem::take(&mut peer.keys.has_new_key) {
                cx.save(DAILY_KEY, &self.id, &item, keys::write_key(person, peer));
            }
            if core::mem::take(&mut peer.is_dirty) {
                cx.save(PEER, &self.id, person.as_bytes(), Some(write_peer(peer, &self.log)));
                cx.save(EXCHANGE, &self.id, &item, Some(keys::write_exchange(person, peer)));
            }
        }
    }

    pub(crate) fn save_copied(&self, cx: &mut Context<'_>, person: &IdentityKey) {
        let value = self.peers.get(person).map(|peer| write_ranges(Writer::new(), &peer.copied));
        cx.save(COPIED, &self.id, person.as_bytes(), value);
    }

    /// Stores the entry of a slot, or that it has none.
    pub(crate) fn save_entry(&self, cx: &mut Context<'_>, slot: Slot) {
        let value = self.entries.get(&slot).map(|entry| {
            let pasts = entry.pasts.iter().zip([HISTORY, HISTORY << 1]);
            let history: u8 = pasts.map(|(past, bit)| u8::from(past.is_history) * bit).sum();
            let flags = u8::from(self.unsettled.contains(&slot)) | EXTENDED | history;
            let flags = flags | (u8::from(entry.avoids_card_keys) * NO_CARD_KEY);
            write_entry(Writer::new().u8(flags), entry)
        });
        cx.save(ENTRY, &self.id, Writer::new().raw(&slot.0).u32(slot.1).as_slice(), value);
    }

    pub(crate) fn save_lapsed(&self, cx: &mut Context<'_>, chain: [u8; 8]) {
        let write = |(number, past): &(u32, Past)| write_past(Writer::new().u32(*number), past);
        cx.save(LAPSED, &self.id, &chain, self.lapsed.get(&chain).map(write));
    }

    pub(crate) fn save_avatar(&self, cx: &mut Context<'_>, picture: Option<&[u8]>) {
        cx.save(AVATAR, &self.id, &[], picture.map(|bytes| Writer::new().raw(bytes)));
    }

    pub(crate) fn erase(mut self, cx: &mut Context<'_>) {
        self.peers.values_mut().for_each(|peer| peer.withdraw(cx));
        if self.is_kept {
            self.drop_entries(cx, |_| true);
            self.end_link(cx);
            self.save_avatar(cx, None);
            self.lapsed.keys().for_each(|chain| cx.save(LAPSED, &self.id, chain, None));
            self.close_requests(cx, |_, _| true);
            for (person, peer) in &self.peers {
                if !peer.copied.0.is_empty() {
                    cx.save(COPIED, &self.id, person.as_bytes(), None);
                }
                cx.save(PEER, &self.id, person.as_bytes(), None);
                cx.save(DAILY_KEY, &self.id, &prefix::<8>(person.as_bytes()), None);
                cx.save(EXCHANGE, &self.id, &prefix::<8>(person.as_bytes()), None);
            }
            self.log
                .nodes
                .iter()
                .for_each(|node| cx.save(CONTROL, &self.id, node.event.hash.as_bytes(), None));
            cx.save(META, &self.id, &[], None);
        }
    }
}

fn write_meta(meta: &Meta) -> Writer {
    let writer = Writer::new()
        .raw(&meta.chain_id)
        .u32(meta.counter)
        .u64(meta.entry_count)
        .u32(meta.turn)
        .u8(meta.is_split.into())
        .u8(u8::from(meta.is_discarded) | EXTENDED);
    let writer = write_ranges(write_schedule(writer, meta.exchange), &meta.received);
    let writer = writer.u64(meta.newest.0).u64(meta.newest.1).u64(meta.next_gap_line);
    let writer = write_ranges(writer, &meta.gaps).u8(meta.allowance.0.len() as u8);
    let writer =
        meta.allowance.0.iter().fold(writer, |writer, (at, cost)| writer.u64(*at).u64(*cost));
    meta.chains
        .iter()
        .fold(writer, |writer, (chain, author)| writer.raw(chain).raw(author.as_bytes()))
}

fn read_meta(reader: &mut Reader<'_>) -> Result<Meta, FormatError> {
    let mut meta = Meta {
        chain_id: reader.array("chain_id")?,
        counter: reader.u32("counter")?,
        entry_count: reader.u64("entry_count")?,
        turn: reader.u32("turn")?,
        is_split: reader.u8("split")? == 1,
        ..Meta::default()
    };
    let flags = reader.u8("discarded")?;
    meta.is_discarded = flags & 1 == 1;
    (meta.exchange, meta.received) = (read_schedule(reader)?, read_ranges(reader)?);
    if flags & EXTENDED != 0 {
        meta.newest = (reader.u64("newest")?, reader.u64("until")?);
        (meta.next_gap_line, meta.gaps) = (reader.u64("next_gap_line")?, read_ranges(reader)?);
        for _ in 0..reader.u8("hours")? {
            meta.allowance.0.push((reader.u64("hour")?, reader.u64("cost")?));
        }
    }
    while !reader.rest().is_empty() {
        meta.chains
            .push((reader.array("chain")?, IdentityKey::from_bytes(reader.array("author")?)));
    }
    Ok(meta)
}

/// The record names the log's newest event, because a repair can change the indices.
fn write_peer(peer: &Peer, log: &Log) -> Writer {
    let code = |kind: Option<StatusKind>| kind.map_or(0, |kind| kind as u8);
    let writer = Writer::new()
        .u32(log.nodes.len() as u32)
        .raw(&log.nodes.last().map_or([0; 32], |node| *node.event.hash.as_bytes()));
    let writer = write_summary(write_summary(writer, &peer.confirmed), &peer.sent);
    let writer = write_schedule(writer.u8(code(peer.owed)).u8(peer.is_served.into()), peer.retry);
    match peer.flight.as_ref().filter(|flight| !flight.is_on_link) {
        Some(flight) => write_summary(writer.raw(flight.id.as_bytes()), &flight.contents)
            .u8(code(flight.status))
            .u8(flight.serves.into())
            .u64(flight.replaceable_at),
        None => writer,
    }
}

fn read_peer(reader: &mut Reader<'_>, log: &Log) -> Result<Peer, FormatError> {
    let (count, newest) =
        (reader.u32("count")? as usize, SignedHash::from_bytes(reader.array("newest")?));
    let is_same_log = log.node(&newest).is_some_and(|node| node.index + 1 == count);
    let summary = |reader: &mut Reader<'_>| -> Result<_, FormatError> {
        let words =
            (0..reader.u16("words")?).map(|_| reader.u64("word")).collect::<Result<_, _>>()?;
        Ok(Summary {
            control: if is_same_log { EventSet(words) } else { EventSet::default() },
            content: read_ranges(reader)?,
            cards: read_cards(reader)?,
        })
    };
    let mut peer = Peer {
        confirmed: summary(reader)?,
        sent: summary(reader)?,
        owed: StatusKind::of(reader.u8("owed")?),
        is_served: reader.u8("served")? == 1,
        retry: read_schedule(reader)?,
        due: Some(0),
        ..Peer::default()
    };
    if !reader.rest().is_empty() {
        peer.flight = Some(Flight {
            id: EnvelopeId::from_bytes(reader.array("envelope")?),
            contents: summary(reader)?,
            status: StatusKind::of(reader.u8("status")?),
            serves: reader.u8("serves")? == 1,
            replaceable_at: reader.u64("replaceable_at")?,
            is_on_link: false,
            notes: Vec::new(),
        });
    }
    Ok(peer)
}

fn write_summary(writer: Writer, summary: &Summary) -> Writer {
    let words = &summary.control.0;
    let writer = words.iter().copied().fold(writer.u16(words.len() as u16), Writer::u64);
    write_cards(write_ranges(writer, &summary.content), &summary.cards)
}

fn write_schedule(writer: Writer, schedule: Option<(u64, u8)>) -> Writer {
    let (at, count) = schedule.unwrap_or((0, u8::MAX));
    writer.u64(at).u8(count)
}

fn read_schedule(reader: &mut Reader<'_>) -> Result<Option<(u64, u8)>, LayoutError> {
    Ok(Some((reader.u64("at")?, reader.u8("count")?)).filter(|(_, count)| *count != u8::MAX))
}

fn write_entry(writer: Writer, entry: &Entry) -> Writer {
    let writer = writer
        .raw(entry.author.as_bytes())
        .raw(entry.id.as_bytes())
        .raw(entry.target.as_bytes())
        .u64(entry.number)
        .u64(entry.until)
        .u8(entry.is_timed.into())
        .u8(entry.pasts.len() as u8);
    entry.pasts.iter().fold(writer, write_past).raw(&entry.deletion)
}

fn write_past(writer: Writer, past: &Past) -> Writer {
    let writer = writer.u8(past.heads.len() as u8);
    past.heads.iter().fold(writer, |writer, head| writer.raw(head.as_bytes())).u64(past.at.0)
}

fn read_past(reader: &mut Reader<'_>, flags: u8) -> Result<Past, LayoutError> {
    let heads = read_heads(reader)?;
    let at = UnixMillis(if flags & EXTENDED == 0 { 0 } else { reader.u64("at")? });
    Ok(Past { heads, at, is_history: flags & HISTORY != 0 })
}

fn read_entry(reader: &mut Reader<'_>, flags: u8) -> Result<Entry, LayoutError> {
    Ok(Entry {
        author: IdentityKey::from_bytes(reader.array("author")?),
        id: MessageId::from_bytes(reader.array("id")?),
        target: MessageId::from_bytes(reader.array("target")?),
        number: reader.u64("number")?,
        until: reader.u64("until")?,
        is_timed: reader.u8("timed")? == 1,
        avoids_card_keys: flags & NO_CARD_KEY != 0,
        pasts: (0..reader.u8("pasts")?)
            .map(|index| {
                read_past(reader, (flags & EXTENDED) | ((flags >> index.min(2)) & HISTORY))
            })
            .collect::<Result<_, _>>()?,
        deletion: reader.rest().to_vec(),
    })
}
