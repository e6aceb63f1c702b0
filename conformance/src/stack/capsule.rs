//! Capsules and key chains (`spec/key-chains.md`).

use std::collections::BTreeMap;

use super::body::kind;
use super::bytes::{Reader, join};
use super::crypto::{aead_open, keyed, label, verify, x25519, x25519_public};
use super::envelope::Envelope;
use super::seal::{self, Opened, SealingKey, Signed, signed_hash};
use super::{StackResult, decode, rule};

pub(crate) const LAYOUT: u8 = 3;
pub(crate) const PLAIN: u8 = 0;
pub(crate) const CHAINED: u8 = 1;
pub(crate) const STALE: u8 = 2;
pub(crate) const SLOT_LEN: usize = 100;
pub(crate) const SKIP_MAX: u32 = 16_384;

type Key = [u8; 32];

/// A capsule that has passed KCH-01 and KCH-02.
#[derive(Debug, Clone)]
pub(crate) struct Capsule {
    pub(crate) mode: u8,
    pub(crate) prekey: Key,
    pub(crate) number: u64,
    pub(crate) payload: Vec<u8>,
    sender: Key,
    recipient: Key,
    purge_key: Key,
}

impl Capsule {
    pub(crate) fn open(envelope: &Envelope, key: &SealingKey, me: &Key) -> StackResult<Self> {
        let (purge_key, bytes, signature) = seal::unseal(envelope, key)?;
        let mut reader = Reader::new(&bytes);
        let [LAYOUT, mode] = reader.array()? else { return Err(decode("not a capsule")) };
        let (sender, prekey, number) = (reader.array()?, reader.array()?, reader.u64()?);
        verify(&sender, "sign/capsule", &[me, &envelope.header(), &bytes], &signature)?;
        let payload = reader.rest().to_vec();
        match (mode, payload.len()) {
            (PLAIN, _) | (CHAINED, 116..) => {}
            (STALE, len @ 100..=25_600) if len % SLOT_LEN == 0 => {}
            _ => return Err(decode("KCH-02: the mode or the payload")),
        }
        Ok(Self { mode, prekey, number, payload, sender, recipient: *me, purge_key })
    }

    /// Returns the share and the index of a chained capsule.
    pub(crate) fn position(&self) -> StackResult<(Key, u32)> {
        let mut reader = Reader::new(&self.payload);
        reader.take(64)?;
        Ok((reader.array()?, reader.u32()?))
    }

    /// Checks a message in this capsule, given as its signed bytes and its signature.
    pub(crate) fn check(&self, bytes: &[u8]) -> StackResult<Opened> {
        let (signed, signature) =
            bytes.split_last_chunk().ok_or_else(|| decode("KCH-02: short"))?;
        let opened = seal::check_message(self.purge_key, signed, signature, &self.recipient)?;
        if opened.signed.sender != self.sender {
            return Err(rule("KCH-03: another sender"));
        }
        Ok(opened)
    }
}

pub(crate) fn slot(signed: &Signed, share: &Key, index: u32) -> Vec<u8> {
    join(&[&signed.message_id(), &signed_hash(&signed.bytes()), share, &index.to_be_bytes()])
}

/// Returns `chain[0]`. `keys` are the share, the prekey, the sender and the recipient.
pub(crate) fn first_key(shared: &Key, keys: [Key; 4]) -> Key {
    keyed(shared, &[&label("chain-start"), &keys.concat()])
}

pub(crate) fn message_key(first: Key, index: u32, slot: &[u8]) -> Key {
    let next = label("chain-next");
    let chain = (0..index).fold(first, |key, _| keyed(&key, &[&next]));
    keyed(&keyed(&chain, &[&label("chain-seed")]), &[&label("chain-key"), slot])
}

/// A recipient with one prekey. It remembers which keys are used instead of erasing them.
pub(crate) struct Recipient {
    prekey_secret: Option<Key>,
    /// The first key and the used indices of each chain.
    chains: BTreeMap<Key, (Key, Vec<u32>)>,
}

impl Recipient {
    pub(crate) const fn new(prekey_secret: Key) -> Self {
        Self { prekey_secret: Some(prekey_secret), chains: BTreeMap::new() }
    }

    /// Returns the message in a chained capsule, or `None` if there is no key for it.
    pub(crate) fn open(&mut self, capsule: &Capsule) -> StackResult<Option<Opened>> {
        use kind::{DELETION, DEVICE, EDIT, FILE, REACTION, REPLY, TEXT, TIMED};
        let (share, index) = capsule.position()?;
        let start = || {
            let secret = self.prekey_secret?;
            let shared = Some(x25519(&secret, &share)).filter(|shared| *shared != [0; 32])?;
            let keys = [share, x25519_public(&secret), capsule.sender, capsule.recipient];
            Some((first_key(&shared, keys), Vec::new()))
        };
        let chain = self.chains.get(&share).cloned().or_else(start);
        let Some((first, used)) = chain.filter(|(_, used)| !used.contains(&index)) else {
            return Ok(None);
        };
        if index > used.iter().max().map_or(0, |last| last + 1) + SKIP_MAX {
            self.prekey_secret = None;
            self.chains.remove(&share);
            return Ok(None);
        }
        let (claimed, ciphertext) = capsule.payload.split_at(SLOT_LEN);
        let key = message_key(first, index, claimed);
        let Ok(plain) = aead_open(&key, &[0; 12], &[], ciphertext) else { return Ok(None) };
        let opened = capsule.check(&plain)?;
        let types = [TEXT, REPLY, FILE, TIMED, REACTION, EDIT, DELETION, DEVICE];
        if slot(&opened.signed, &share, index) != claimed
            || !types.contains(&opened.signed.body_type)
        {
            return Err(rule("KCH-04: another message than announced"));
        }
        self.prekey_secret = None;
        self.chains.insert(share, (first, [used, vec![index]].concat()));
        Ok(Some(opened))
    }
}
