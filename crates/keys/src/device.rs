//! The items with which cards name a person's linked devices (spec/devices.md).

use core::fmt;

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash::label;
use tortalk_model::limits::devices::LINKED_DEVICES_MAX;
use tortalk_model::limits::{CARD_EXT_DEVICE_OF, CARD_EXT_DEVICES};
use tortalk_model::{IdentityKey, MailboxKey, UnixMillis};

use crate::card::{Card, Items, items};
use crate::{IdentitySecret, Signature, crypto};

/// A person's signed statement that a device is theirs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Certificate {
    /// The person.
    pub person: IdentityKey,
    /// The end of its validity.
    pub until: UnixMillis,
    signature: Signature,
}

impl Certificate {
    /// Signs the certificate for a device.
    pub fn sign(person: &IdentitySecret, device: &IdentityKey, until: UnixMillis) -> Self {
        let signed = signed_bytes(&person.public(), until, device);
        Self { person: person.public(), until, signature: person.sign(label::SIGN_DEVICE, &signed) }
    }

    /// Parses a certificate, and verifies that it is for this device.
    pub fn parse(bytes: &[u8], device: &IdentityKey) -> Option<Self> {
        let mut reader = Reader::new(bytes);
        let person = IdentityKey::from_bytes(reader.array("person").ok()?);
        let until = UnixMillis(reader.u64("until").ok()?);
        let signature = Signature::from_bytes(reader.array("signature").ok()?);
        reader.finish().ok()?;
        let signed = signed_bytes(&person, until, device);
        crypto::verify(person.as_bytes(), label::SIGN_DEVICE, &signed, &signature).ok()?;
        (person != *device).then_some(Self { person, until, signature })
    }

    /// Encodes it.
    pub fn to_bytes(&self) -> Vec<u8> {
        let writer = Writer::new().raw(self.person.as_bytes()).u64(self.until.0);
        writer.raw(self.signature.as_bytes()).into_vec()
    }
}

fn signed_bytes(person: &IdentityKey, until: UnixMillis, device: &IdentityKey) -> Vec<u8> {
    Writer::new().raw(person.as_bytes()).u64(until.0).raw(device.as_bytes()).into_vec()
}

/// A device, and the card drop from which one of its cards can be read.
#[derive(Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct DeviceAddress {
    /// The device key.
    pub device: IdentityKey,
    /// The drop's mailbox. It is zero while the device has none.
    pub mailbox: MailboxKey,
    /// The drop's key.
    pub read_key: [u8; 32],
}

impl DeviceAddress {
    /// Its encoded length.
    pub const LEN: usize = 96;

    /// Creates the address.
    pub const fn new(device: IdentityKey, mailbox: MailboxKey, read_key: [u8; 32]) -> Self {
        Self { device, mailbox, read_key }
    }

    /// Decodes an address.
    pub fn parse(bytes: &[u8]) -> Option<Self> {
        let ([device, mailbox, read_key], []) = bytes.as_chunks() else { return None };
        let device = IdentityKey::from_bytes(*device);
        Some(Self::new(device, MailboxKey::from_bytes(*mailbox), *read_key))
    }

    /// Encodes it.
    pub fn to_bytes(&self) -> Vec<u8> {
        [*self.device.as_bytes(), *self.mailbox.as_bytes(), self.read_key].concat()
    }

    pub(crate) fn parse_list(bytes: &[u8]) -> Vec<Self> {
        let entries = bytes.as_chunks::<{ Self::LEN }>().0.iter().map(|entry| &entry[..]);
        entries.take(LINKED_DEVICES_MAX).filter_map(Self::parse).collect()
    }
}

impl fmt::Debug for DeviceAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "DeviceAddress({:?})", self.device)
    }
}

impl Card {
    /// Returns the linked devices that a contact card lists.
    // req: DEV-02
    pub fn devices(&self) -> Vec<IdentityKey> {
        let listed = items::find(self.ext(), CARD_EXT_DEVICES).filter(|_| self.contact().is_some());
        let keys = listed.unwrap_or_default().as_chunks().0.iter().take(LINKED_DEVICES_MAX);
        keys.copied().map(IdentityKey::from_bytes).collect()
    }

    /// Returns true if the card claims to be that of a linked device, with or without proof.
    pub fn is_of_device(&self) -> bool {
        items::find(self.ext(), CARD_EXT_DEVICE_OF).is_some()
    }

    /// Returns the person in a linked device's certificate, without verifying that.
    pub fn claimed_person(&self) -> Option<IdentityKey> {
        let value = items::find(self.ext(), CARD_EXT_DEVICE_OF)?;
        value.first_chunk().copied().map(IdentityKey::from_bytes)
    }

    /// Returns the certificate in a linked device's card, if its signature is valid.
    // req: DEV-03
    pub fn certificate(&self) -> Option<Certificate> {
        Certificate::parse(items::find(self.ext(), CARD_EXT_DEVICE_OF)?, &self.identity())
    }
}

impl Items {
    /// Adds the list of linked devices, unless it is empty.
    #[must_use]
    pub fn devices(self, devices: &[IdentityKey]) -> Self {
        let keys = Vec::from_iter(devices.iter().flat_map(|device| *device.as_bytes()));
        if keys.is_empty() { self } else { self.with(CARD_EXT_DEVICES, keys) }
    }

    /// Adds a linked device's certificate.
    #[must_use]
    pub fn device_of(self, certificate: &Certificate) -> Self {
        self.with(CARD_EXT_DEVICE_OF, certificate.to_bytes())
    }
}
