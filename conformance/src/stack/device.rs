//! The formats of linked devices (`spec/devices.md`), as far as the cases write and read them.

use data_encoding::BASE32_NOPAD;

use super::body::Body;
use super::bytes::{Reader, bytes16, join};
use super::card::{CARD_MAX, Card};
use super::crypto::{hash, public, sign};
use super::invite::Invite;
use super::seal::{Signed, signed_hash};
use super::{StackResult, decode};

/// The types of the `ext` items of cards.
pub(crate) const EXT_DEVICES: u16 = 10;
pub(crate) const EXT_DEVICE_OF: u16 = 11;

/// The flags of a device message.
pub(crate) const NEWS: u8 = 1;
pub(crate) const ONCE: u8 = 8;

/// The codes of items.
pub(crate) const OWN: u8 = 96;
pub(crate) const UNLINK: u8 = 98;
pub(crate) const PERSON: u8 = 99;
pub(crate) const RECORD: u8 = 101;
pub(crate) const HISTORY: u8 = 102;
pub(crate) const ERASED: u8 = 103;
pub(crate) const COPY: u8 = 105;
pub(crate) const GROUP: u8 = 108;
pub(crate) const PART: u8 = 112;

/// The standing of a contact in a person's record.
const ACCEPTED: u8 = 2;
const CARDS_MAX: usize = 4;

type Key = [u8; 32];

/// A code and its value.
pub(crate) type Item = (u8, Vec<u8>);

/// The fields of a linking code.
pub(crate) struct LinkCode {
    pub(crate) secret: [u8; 16],
    pub(crate) invite: Invite,
}

impl LinkCode {
    pub(crate) fn text(&self) -> String {
        let bytes = join(&[&[1, 0], &self.secret, &self.invite.bytes()]);
        format!("mesh-link:{}", letters(&join(&[&bytes, &hash("device-code", &[&bytes])[..4]])))
    }

    pub(crate) fn read(text: &str) -> StackResult<Self> {
        let letters = text.strip_prefix("mesh-link:").ok_or_else(|| decode("no scheme"))?;
        let bytes = BASE32_NOPAD.decode(letters.to_ascii_uppercase().as_bytes());
        let bytes = bytes.map_err(|_| decode("not base32"))?;
        let (content, sum) = bytes.split_last_chunk::<4>().ok_or_else(|| decode("no checksum"))?;
        if !hash("device-code", &[content]).starts_with(sum) {
            return Err(decode("wrong checksum"));
        }
        let mut reader = Reader::new(content);
        let [1, _flags] = reader.array()? else { return Err(decode("unknown layout")) };
        Ok(Self { secret: reader.array()?, invite: Invite::read(reader.rest())? })
    }
}

/// Returns the start of the text with which a device asks to be linked. Its name follows.
pub(crate) fn link_request(secret: &[u8; 16], digits: &str) -> String {
    format!("\0{} {digits} ", letters(secret))
}

/// Returns the certificate that names a person, signed with this seed.
pub(crate) fn certificate_by(seed: &Key, person: &Key, device: &Key, until: u64) -> Vec<u8> {
    let start = join(&[person, &until.to_be_bytes()]);
    join(&[&start, &sign(seed, "sign/device", &[&start, device])])
}

/// Returns the certificate of the person with this seed.
pub(crate) fn certificate(seed: &Key, device: &Key, until: u64) -> Vec<u8> {
    certificate_by(seed, &public(seed), device, until)
}

/// Returns the value of an item in a card's `ext`.
pub(crate) fn ext_item(card: &Card, wanted: u16) -> Option<&[u8]> {
    let mut reader = Reader::new(&card.ext);
    loop {
        let (kind, length) = (reader.u16().ok()?, reader.u16().ok()?);
        let value = reader.take(length.into()).ok()?;
        if kind == wanted {
            return Some(value);
        }
    }
}

/// Encodes the body of a device message.
pub(crate) fn body(flags: u8, cards: &[Vec<u8>], items: &[Item]) -> Vec<u8> {
    let cards_bytes = Vec::from_iter(cards.iter().flat_map(|card| bytes16(card)));
    join(&[&[flags, cards.len() as u8], &cards_bytes, &items_bytes(items)])
}

pub(super) fn read_body(bytes: &[u8]) -> StackResult<Body> {
    let mut reader = Reader::new(bytes);
    let (flags, mut cards) = (reader.u8()?, Vec::new());
    for _ in 0..Reader::bounded(reader.u8()?.into(), CARDS_MAX)? {
        let length = Reader::bounded(reader.u16()?.into(), CARD_MAX)?;
        if length == 0 {
            return Err(decode("SEA-34: invalid card length"));
        }
        cards.push(reader.take(length)?.to_vec());
    }
    Ok(Body::Device { flags, cards, items: reader.rest().to_vec() })
}

pub(crate) fn read_items(bytes: &[u8]) -> StackResult<Vec<Item>> {
    let (mut reader, mut items) = (Reader::new(bytes), Vec::new());
    while reader.end().is_err() {
        items.push((reader.u8()?, read_bytes32(&mut reader)?.to_vec()));
    }
    Ok(items)
}

/// Splits an item into two parts. `claimed` is the item whose hash they carry.
pub(crate) fn halves(item: &Item, claimed: &Item) -> [Item; 2] {
    let [whole, claimed] = [item, claimed].map(|one| items_bytes(core::slice::from_ref(one)));
    let (first, second) = whole.split_at(whole.len() / 2);
    let hash = hash("device-item", &[&claimed]);
    [(0, first), (1, second)]
        .map(|(index, bytes)| (PART, join(&[&hash, &[0, index, 0, 2], &bytes32(bytes)])))
}

/// Returns a main device's first record for its only linked device.
pub(crate) fn own(certificate: &[u8], invite: &Invite, device: &Key, now: u64) -> Item {
    let (revision, applied, refusal) = (now.to_be_bytes(), [0; 8], bytes32(&[]));
    let listed = join(&[&[0, 1], device, &bytes32(b"Phone"), &[0], &now.to_be_bytes()]);
    let (certificate, invite) = (bytes32(certificate), bytes32(&invite.bytes()));
    (OWN, join(&[&revision, &certificate, &invite, &applied, &refusal, &listed]))
}

/// Returns the certificate in an item, if that is a main device's record.
pub(crate) fn certificate_in((code, value): &Item) -> Option<Vec<u8>> {
    let mut reader = Reader::new(value.get(8..).filter(|_| *code == OWN)?);
    read_bytes32(&mut reader).ok().map(<[u8]>::to_vec)
}

/// Returns the record of a contact, whose standing and name were chosen with this revision.
pub(crate) fn person(identity: &Key, revision: u64, name: &str, cards: &[Vec<u8>]) -> Item {
    let (revision, never_chosen) = (revision.to_be_bytes(), [0; 9]);
    let chosen = join(&[&revision, &[ACCEPTED], &revision, &bytes32(name.as_bytes())]);
    let (absent, count) = ([0; 3], (cards.len() as u16).to_be_bytes());
    let cards = Vec::from_iter(cards.iter().flat_map(|card| bytes32(card)));
    (PERSON, join(&[identity, &chosen, &never_chosen, &never_chosen, &absent, &count, &cards]))
}

/// Returns the record of a message that the user has written, and that has not left yet.
pub(crate) fn our_record(message: &Signed) -> Item {
    let original = join(&[&[1], &bytes32(&message.bytes()), &message.sent_at.to_be_bytes(), &[0]]);
    record(&message.audience, message, &original, None)
}

/// Returns the record of a contact's unread message, with the revision and text of its edit.
pub(crate) fn their_record(message: &Signed, edit: Option<(u64, &str)>) -> Item {
    let at = message.sent_at.to_be_bytes();
    let original = join(&[
        &[0],
        &signed_hash(&message.bytes()),
        &at,
        &at,
        &message.chain_id,
        &message.counter.to_be_bytes(),
        &message.body_type.to_be_bytes(),
        &bytes32(&message.body),
        &[0, 0],
    ]);
    record(&message.sender, message, &original, edit)
}

/// Returns the id of the message, if the item is a record with this code.
pub(crate) fn record_id((code, value): &Item, wanted: u8) -> Option<Key> {
    value.get(32..64).filter(|_| *code == wanted)?.try_into().ok()
}

/// Returns the fields of a copy.
pub(crate) fn copy_in((code, value): &Item) -> Option<Signed> {
    let signed = read_bytes32(&mut Reader::new(value)).ok().filter(|_| *code == COPY)?;
    Signed::read(signed).ok()
}

pub(crate) fn copy(message: &Signed) -> Item {
    (COPY, bytes32(&message.bytes()))
}

/// Returns the purge key of the bell that announces a message to a device.
pub(crate) fn bell_key(message_id: &Key, device: &Key) -> Key {
    hash("device-bell", &[message_id, device])
}

pub(crate) fn bytes32(bytes: &[u8]) -> Vec<u8> {
    join(&[&(bytes.len() as u32).to_be_bytes(), bytes])
}

fn read_bytes32<'a>(reader: &mut Reader<'a>) -> StackResult<&'a [u8]> {
    let length = reader.u32()?;
    reader.take(length as usize)
}

fn items_bytes(items: &[Item]) -> Vec<u8> {
    items.iter().flat_map(|(code, value)| join(&[&[*code], &bytes32(value)])).collect()
}

fn record(party: &Key, message: &Signed, original: &[u8], edit: Option<(u64, &str)>) -> Item {
    let edit = match edit {
        Some((revision, text)) => join(&[&[1], &revision.to_be_bytes(), &bytes32(text.as_bytes())]),
        None => vec![0],
    };
    // It is not deleted, and has neither reactions, a group nor an end.
    (RECORD, join(&[party, &message.message_id(), original, &[0], &edit, &[0; 4]]))
}

fn letters(bytes: &[u8]) -> String {
    BASE32_NOPAD.encode(bytes).to_ascii_lowercase()
}
