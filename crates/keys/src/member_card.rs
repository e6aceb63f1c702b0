//! Member cards: the way to a user for those who share a group with them (spec/groups.md).
//!
//! A member card has no secret of the contact card, and one serves all groups.

use core::fmt;

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::{self, label};
use tortalk_model::limits::{
    CARD_EXT_BYTES_MAX, CARD_EXT_DAILY_KEYS, CARD_EXT_DEVICES, CARD_EXT_GROUP_RELAYS,
    CARD_EXT_PUSH, CARD_EXT_REQUESTS, CARD_RELAYS_MAX, NAME_BYTES_MAX, SEALING_KEY_LIFE,
};
use tortalk_model::{DeviceId, IdentityKey, MailboxKey, RecoveryHash, UnixMillis};

use crate::card::{CardError, SealingKeyEntry, items};
use crate::device::DeviceAddress;
use crate::name::{self, NameError};
use crate::relay::RelayAddress;
use crate::{IdentitySecret, MailboxSecret, Signature, crypto};

const LAYOUT: u8 = 1;

/// The part of a member card that its owner chooses.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct MemberDetails {
    /// The user's name, which may be empty.
    pub name: String,
    /// The sealing key.
    pub key: SealingKeyEntry,
    /// The key of the card's drop, from which the deposit key derives.
    pub read_key: [u8; 32],
    /// The relays that host the mailbox, in order of preference.
    pub relays: Vec<RelayAddress>,
    /// The hash of the user's recovery key.
    pub recovery: Option<RecoveryHash>,
    /// True if the user gets Web Push, and so asks for quiet envelopes.
    pub has_push: bool,
    /// True if the user takes contact requests from fellow members in this mailbox. `None` in the
    /// card of an older program, which does not.
    pub takes_requests: Option<bool>,
    /// The relays that serve only certain groups.
    pub reservations: Vec<Reservation>,
    /// True if the user has daily keys (spec/group-keys.md).
    pub has_daily_keys: bool,
    /// The linked devices with the drops of their member cards, or `None` if the program does not
    /// know linked devices.
    pub devices: Option<Vec<DeviceAddress>>,
}

/// Reserves some relays of a member card for a group: `mask u8 ‖ tag 4`. Bit n of the mask stands
/// for the relay at index n, and only somebody who knows the group's id recognises the tag.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Reservation([u8; 5]);

impl MemberDetails {
    /// Creates details without relays or a recovery hash.
    pub const fn new(name: String, key: SealingKeyEntry, read_key: [u8; 32]) -> Self {
        Self {
            name,
            key,
            read_key,
            relays: Vec::new(),
            recovery: None,
            has_push: false,
            takes_requests: None,
            reservations: Vec::new(),
            has_daily_keys: false,
            devices: None,
        }
    }

    /// Reserves those of [`Self::relays`] that `serves` selects for a group.
    pub fn reserve(&mut self, group: &IdentityKey, serves: impl Fn(&RelayAddress) -> bool) {
        let bits = self.relays.iter().zip(0..u8::BITS).filter(|(relay, _)| serves(relay));
        let (mask, [a, b, c, d]) = (bits.map(|(_, bit)| 1 << bit).sum(), self.tag_of(group));
        self.reservations.extend((mask != 0).then_some(Reservation([mask, a, b, c, d])));
    }

    /// Returns the relays for somebody who shares these groups with the card's owner.
    // req: GRP-70
    pub fn relays_for(&self, groups: impl IntoIterator<Item = IdentityKey>) -> Vec<RelayAddress> {
        let mut barred = self.reservations.iter().fold(0, |all, one| all | one.0[0]);
        for tag in groups.into_iter().map(|group| self.tag_of(&group)) {
            let shared = self.reservations.iter().filter(|one| one.0[1..] == tag);
            barred = shared.fold(barred, |barred, one| barred & !one.0[0]);
        }
        let open = self.relays.iter().zip(0..u8::BITS).filter(|(_, bit)| barred >> bit & 1 == 0);
        open.map(|(relay, _)| relay.clone()).collect()
    }

    fn tag_of(&self, group: &IdentityKey) -> [u8; 4] {
        let [a, b, c, d, ..] =
            hash::keyed(&self.read_key, label::MEMBER_GROUP, &[group.as_bytes()]);
        [a, b, c, d]
    }

    /// Returns the key that stamps envelopes for the mailbox.
    pub fn deposit_key(&self) -> [u8; 32] {
        hash::keyed(&self.read_key, label::MEMBER_DEPOSIT, &[])
    }

    /// Returns the owner's mailbox key. Deriving it from the intro mailbox puts it in every backup,
    /// and replaces it with the invite.
    pub fn mailbox_secret(&self, intro: &MailboxSecret) -> MailboxSecret {
        MailboxSecret::from_seed(hash::keyed(
            intro.seed(),
            label::MEMBER_MAILBOX,
            &[&self.read_key],
        ))
    }
}

/// A member card. `Debug` omits its secret.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct MemberCard {
    /// Its owner.
    pub identity: IdentityKey,
    /// Its sequence number. The largest is the newest.
    pub seq: u64,
    /// The member mailbox.
    pub mailbox: MailboxKey,
    /// The other fields.
    pub details: MemberDetails,
    bytes: Vec<u8>,
}

impl MemberCard {
    /// Encodes and signs a card.
    ///
    /// # Errors
    /// As [`Self::parse`].
    pub fn sign(
        details: &MemberDetails,
        seq: u64,
        identity: &IdentitySecret,
        mailbox: &MailboxSecret,
    ) -> Result<Self, CardError> {
        let MemberDetails {
            name,
            key,
            read_key,
            relays,
            recovery,
            has_push,
            takes_requests,
            reservations,
            has_daily_keys,
            devices,
        } = details;
        let mut ext =
            if *has_push { Writer::new().u16(CARD_EXT_PUSH).bytes16(&[]) } else { Writer::new() };
        if let Some(takes_requests) = takes_requests {
            ext = ext.u16(CARD_EXT_REQUESTS).bytes16(&[u8::from(*takes_requests)]);
        }
        if !reservations.is_empty() {
            let value = Vec::from_iter(reservations.iter().flat_map(|one| one.0));
            ext = ext.u16(CARD_EXT_GROUP_RELAYS).bytes16(&value);
        }
        if *has_daily_keys {
            ext = ext.u16(CARD_EXT_DAILY_KEYS).bytes16(&[]);
        }
        if let Some(devices) = devices {
            let value = Vec::from_iter(devices.iter().flat_map(DeviceAddress::to_bytes));
            ext = ext.u16(CARD_EXT_DEVICES).bytes16(&value);
        }
        name::check(name)?;
        let writer = Writer::new()
            .u8(LAYOUT)
            .raw(identity.public().as_bytes())
            .u64(seq)
            .raw(mailbox.public().as_bytes())
            .bytes8(name.as_bytes())
            .raw(key.device_id.as_bytes())
            .u64(key.not_before.0)
            .u64(key.not_after.0)
            .raw(&key.public[..])
            .raw(read_key)
            .u8(u8::try_from(relays.len()).unwrap_or(u8::MAX));
        let writer = relays.iter().fold(writer, |writer, relay| relay.write(writer));
        let writer =
            writer.raw(&recovery.map_or([0; 32], |hash| *hash.as_bytes())).bytes16(ext.as_slice());
        let ownership = mailbox.sign(label::SIGN_MEMBER_MAILBOX, writer.as_slice());
        let signature = identity.sign(label::SIGN_MEMBER_CARD, writer.as_slice());
        Self::parse_trusted(writer.raw(ownership.as_bytes()).raw(signature.as_bytes()).as_slice())
    }

    /// Parses and validates untrusted bytes (GRP-01).
    ///
    /// # Errors
    /// If the layout, the name, the key's window or a signature is invalid.
    // req: GRP-01
    pub fn parse(bytes: &[u8]) -> Result<Self, CardError> {
        let card = Self::parse_trusted(bytes)?;
        let (signed, signatures) = bytes.split_at(bytes.len() - 128);
        let mut reader = Reader::new(signatures);
        let ownership = Signature::from_bytes(reader.array("ownership")?);
        let signature = Signature::from_bytes(reader.array("signature")?);
        crypto::verify(card.mailbox.as_bytes(), label::SIGN_MEMBER_MAILBOX, signed, &ownership)
            .map_err(CardError::Ownership)?;
        crypto::verify(card.identity.as_bytes(), label::SIGN_MEMBER_CARD, signed, &signature)
            .map_err(CardError::Signature)?;
        Ok(card)
    }

    /// Parses a card without verifying its signatures, as is enough for the node's own store.
    ///
    /// # Errors
    /// If the layout, the name or the key's window is invalid.
    pub fn parse_trusted(bytes: &[u8]) -> Result<Self, CardError> {
        let mut reader = Reader::new(bytes);
        let layout = reader.u8("layout")?;
        if layout != LAYOUT {
            return Err(CardError::UnknownLayout(layout));
        }
        let (identity, seq) =
            (IdentityKey::from_bytes(reader.array("identity")?), reader.u64("seq")?);
        let mailbox = MailboxKey::from_bytes(reader.array("mailbox")?);
        let name = str::from_utf8(reader.bytes8("name", NAME_BYTES_MAX)?)
            .map_err(|_| NameError::NotUtf8)?;
        name::check(name)?;
        let key = SealingKeyEntry {
            device_id: DeviceId::from_bytes(reader.array("device_id")?),
            not_before: UnixMillis(reader.u64("not_before")?),
            not_after: UnixMillis(reader.u64("not_after")?),
            public: Box::new(reader.array("sealing key")?),
        };
        if key.not_before >= key.not_after {
            return Err(CardError::EmptyWindow);
        }
        if key.not_after > key.not_before.saturating_add(SEALING_KEY_LIFE) {
            return Err(CardError::LongWindow);
        }
        let mut details = MemberDetails::new(name.to_owned(), key, reader.array("read_key")?);
        for _ in 0..reader.count8("relay_count", CARD_RELAYS_MAX)? {
            details.relays.push(RelayAddress::read(&mut reader)?);
        }
        details.recovery = Some(reader.array("recovery")?)
            .filter(|hash| *hash != [0; 32])
            .map(RecoveryHash::from_bytes);
        let ext = reader.bytes16("ext", CARD_EXT_BYTES_MAX)?;
        details.has_push = items::find(ext, CARD_EXT_PUSH).is_some();
        details.has_daily_keys = items::find(ext, CARD_EXT_DAILY_KEYS).is_some();
        // req: DEV-04
        details.devices = items::find(ext, CARD_EXT_DEVICES).map(DeviceAddress::parse_list);
        // req: REQ-59
        details.takes_requests = items::find(ext, CARD_EXT_REQUESTS).map(|value| value == [1]);
        let reserved = items::find(ext, CARD_EXT_GROUP_RELAYS).unwrap_or_default();
        details.reservations = reserved.as_chunks().0.iter().copied().map(Reservation).collect();
        reader.take("signatures", 128)?;
        reader.finish()?;
        Ok(Self { identity, seq, mailbox, details, bytes: bytes.to_vec() })
    }

    /// Returns the encoded card.
    pub fn as_bytes(&self) -> &[u8] {
        &self.bytes
    }
}

impl fmt::Debug for MemberCard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "MemberCard({:?}, seq {})", self.identity, self.seq)
    }
}
