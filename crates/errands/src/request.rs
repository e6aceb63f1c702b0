//! The four requests inside an errand.

use tortalk_keys::relay_proof::{card_drop, errand};
use tortalk_keys::{MailboxSecret, STAMP_BYTES, Signature};
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::errands::{LISTED_ID_BYTES, LISTED_IDS_MAX};
use tortalk_model::limits::relay::CARD_BLOB_BYTES_MAX;
use tortalk_model::{Envelope, EnvelopeId, MailboxKey, RelayKey, UnixMillis};
use zeroize::Zeroizing;

use crate::ReplyKey;
use crate::errand::hours;

const DEPOSIT: u8 = 1;
const PUT: u8 = 2;
const GET: u8 = 3;
const FETCH: u8 = 4;

/// A request to a relay.
#[derive(Clone)]
#[non_exhaustive]
pub enum Request {
    /// Stores an envelope, with a contact's stamp or without one.
    Deposit(Box<Envelope>, Option<[u8; STAMP_BYTES]>),
    /// Stores a card in the drop of a mailbox.
    Put(MailboxKey, SignedDrop),
    /// Reads the drop of a mailbox.
    Get(MailboxKey),
    /// Registers a mailbox and copies its envelopes.
    Fetch(Fetch),
}

/// The contents of a card drop, whose signature has the right length.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct SignedDrop {
    /// The sequence of the card.
    pub seq: u64,
    /// The signature of the mailbox key.
    pub signature: [u8; 64],
    /// The sealed card, of 1 to 8,192 bytes.
    pub blob: Vec<u8>,
}

/// The start of the id of an envelope that its recipient has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct ListedId([u8; LISTED_ID_BYTES]);

/// The request of a mailbox's owner.
#[derive(Clone)]
pub struct Fetch {
    mailbox: MailboxKey,
    deposit_key: Option<Zeroizing<[u8; 32]>>,
    listed: Vec<ListedId>,
    signature: Signature,
}

/// The fields of an errand that the signature of a fetch covers too.
pub(crate) struct Binding<'a> {
    pub(crate) relay: RelayKey,
    pub(crate) expires_at: UnixMillis,
    pub(crate) reply_key: &'a ReplyKey,
}

impl Request {
    pub(crate) fn write(&self, writer: Writer) -> Writer {
        match self {
            Self::Deposit(envelope, stamp) => {
                let stamp = stamp.as_ref().map_or(&[][..], |stamp| stamp);
                writer.u8(DEPOSIT).bytes8(stamp).raw(envelope.as_bytes())
            }
            Self::Put(mailbox, drop) => drop.write(writer.u8(PUT).raw(mailbox.as_bytes())),
            Self::Get(mailbox) => writer.u8(GET).raw(mailbox.as_bytes()),
            Self::Fetch(fetch) => fetch.write(writer.u8(FETCH)).raw(fetch.signature.as_bytes()),
        }
    }

    // req: ERD-07
    pub(crate) fn parse(bytes: &[u8], binding: &Binding<'_>) -> Option<Self> {
        let mut reader = Reader::new(bytes);
        let operation = reader.u8("operation").ok()?;
        if operation == DEPOSIT {
            let stamp = optional(&mut reader)?;
            let envelope = Envelope::parse(reader.rest().to_vec()).ok()?;
            return Some(Self::Deposit(Box::new(envelope), stamp));
        }
        let mailbox = MailboxKey::from_bytes(reader.array("mailbox").ok()?);
        match operation {
            PUT => {
                let drop = SignedDrop::parse(reader.rest())?;
                let signature = Signature::from_bytes(drop.signature);
                // req: ERD-08
                if card_drop::verify(&mailbox, drop.seq, &drop.blob, &signature).is_err() {
                    return None;
                }
                Some(Self::Put(mailbox, drop))
            }
            GET => reader.finish().ok().map(|()| Self::Get(mailbox)),
            FETCH => Fetch::parse(mailbox, reader, binding).map(Self::Fetch),
            _ => None,
        }
    }
}

impl SignedDrop {
    /// Collects the fields.
    pub const fn new(seq: u64, signature: [u8; 64], blob: Vec<u8>) -> Self {
        Self { seq, signature, blob }
    }

    pub(crate) fn write(&self, writer: Writer) -> Writer {
        writer.u64(self.seq).raw(&self.signature).raw(&self.blob)
    }

    pub(crate) fn parse(bytes: &[u8]) -> Option<Self> {
        let mut reader = Reader::new(bytes);
        let (seq, signature) = (reader.u64("seq").ok()?, reader.array("signature").ok()?);
        let is_sized = (1..=CARD_BLOB_BYTES_MAX).contains(&reader.rest().len());
        is_sized.then(|| Self::new(seq, signature, reader.rest().to_vec()))
    }
}

impl From<EnvelopeId> for ListedId {
    fn from(id: EnvelopeId) -> Self {
        Self(*id.as_bytes().first_chunk().expect("16 of 32"))
    }
}

impl Fetch {
    /// Signs a fetch for the errand with this relay, expiry and reply key. It lists the first 255
    /// of `listed`.
    // req: ERD-04
    pub fn sign(
        (secret, deposit_key): (&MailboxSecret, Option<[u8; 32]>),
        mut listed: Vec<ListedId>,
        (relay, expires_at, reply_key): (RelayKey, UnixMillis, &ReplyKey),
    ) -> Self {
        listed.truncate(LISTED_IDS_MAX);
        let (mailbox, deposit_key) = (secret.public(), deposit_key.map(Zeroizing::new));
        let unsigned =
            Self { mailbox, deposit_key, listed, signature: Signature::from_bytes([0; 64]) };
        let claim = unsigned.claim(&Binding { relay, expires_at, reply_key });
        Self { signature: errand::sign(secret, &claim), ..unsigned }
    }

    /// The mailbox.
    pub const fn mailbox(&self) -> MailboxKey {
        self.mailbox
    }

    /// The key to register for verifying stamps.
    pub fn deposit_key(&self) -> Option<&[u8; 32]> {
        self.deposit_key.as_deref()
    }

    /// The envelopes to delete.
    pub fn listed(&self) -> &[ListedId] {
        &self.listed
    }

    fn parse(mailbox: MailboxKey, mut reader: Reader<'_>, binding: &Binding<'_>) -> Option<Self> {
        let deposit_key = optional(&mut reader)?.map(Zeroizing::new);
        let ids = (0..reader.u8("count").ok()?).map(|_| reader.array("id").ok().map(ListedId));
        let listed = ids.collect::<Option<_>>()?;
        let signature = Signature::from_bytes(reader.array("signature").ok()?);
        reader.finish().ok()?;
        let fetch = Self { mailbox, deposit_key, listed, signature };
        // req: ERD-08
        if errand::verify(&mailbox, &fetch.claim(binding), &signature).is_err() {
            return None;
        }
        Some(fetch)
    }

    fn write(&self, writer: Writer) -> Writer {
        let deposit_key = self.deposit_key().map_or(&[][..], |key| key);
        let writer = writer.raw(self.mailbox.as_bytes()).bytes8(deposit_key);
        self.listed.iter().fold(writer.u8(self.listed.len() as u8), |writer, id| writer.raw(&id.0))
    }

    fn claim(&self, binding: &Binding<'_>) -> Zeroizing<Vec<u8>> {
        let writer = Writer::new().raw(binding.relay.as_bytes()).u32(hours(binding.expires_at));
        Zeroizing::new(self.write(writer.raw(binding.reply_key.as_bytes())).into_vec())
    }
}

/// Reads a field of length 0 or `N`. The outer `None` stands for any other length.
fn optional<const N: usize>(reader: &mut Reader<'_>) -> Option<Option<[u8; N]>> {
    match reader.bytes8("optional field", N).ok()? {
        [] => Some(None),
        bytes => bytes.try_into().ok().map(Some),
    }
}
