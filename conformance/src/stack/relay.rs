//! Signed objects of relays and their clients (`spec/relay.md` section 1).

use super::bytes::{Reader, bytes8, bytes16, join};
use super::crypto::{sign, valid_key, verify};
use super::{StackResult, rule};

/// The address of a relay: kind, address, port.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Authority {
    /// 1 = host name or IP text, 2 = onion service.
    pub kind: u8,
    /// The name, or the service's public key.
    pub address: Vec<u8>,
    /// The TCP port.
    pub port: u16,
}

impl Authority {
    /// Creates an authority from a host name or textual IP address.
    #[must_use]
    pub fn host(host: &str, port: u16) -> Self {
        Self { kind: 1, address: host.as_bytes().to_vec(), port }
    }

    /// Encodes the authority.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        join(&[&[self.kind], &bytes8(&self.address), &self.port.to_be_bytes()])
    }

    /// Parses an authority within a longer layout, according to IDN-21 to IDN-25.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`.
    pub fn read_from(reader: &mut Reader<'_>) -> StackResult<Self> {
        let kind = reader.u8()?;
        let length = Reader::bounded(usize::from(reader.u8()?), 64)?;
        let address = reader.take(length)?.to_vec();
        let port = reader.u16()?;
        Ok(Self { kind, address, port })
    }

    /// Checks the rules for an address.
    ///
    /// # Errors
    ///
    /// `rule`.
    pub fn check(&self) -> StackResult<()> {
        match self.kind {
            1 => {
                let fine =
                    |b: &u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b".-:".contains(b);
                if self.address.is_empty() || !self.address.iter().all(fine) {
                    return Err(rule("IDN-22: invalid host"));
                }
                let dots = self.address.iter().rev().take_while(|b| **b == b'.').count();
                if self.address[..self.address.len() - dots].ends_with(b".onion") {
                    return Err(rule("IDN-23: an onion service as host"));
                }
            }
            2 if self.address.len() != 32 => return Err(rule("IDN-24: invalid onion service key")),
            2 => {}
            _ => return Err(rule("IDN-21: unknown kind")),
        }
        if self.port == 0 {
            return Err(rule("IDN-25: port 0"));
        }
        Ok(())
    }

    /// Parses a standalone authority (RLY-05).
    ///
    /// # Errors
    ///
    /// `decode` or `rule`.
    pub fn read(bytes: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        let authority = Self::read_from(&mut reader)?;
        reader.end()?;
        authority.check()?;
        Ok(authority)
    }
}

/// The data that a relay signs in `GetInfo`, after the label.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // see spec/relay.md
pub struct Info<'a> {
    pub nonce: &'a [u8],
    pub authority: &'a [u8],
    pub now: u64,
    pub epoch: &'a [u8],
    pub versions: &'a [u16],
    pub onion: Option<(&'a [u8], u16)>,
}

impl Info<'_> {
    /// Returns the signed bytes after the label.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        let mut bytes = join(&[self.nonce, self.authority, &self.now.to_be_bytes(), self.epoch]);
        bytes.push(self.versions.len() as u8);
        self.versions.iter().for_each(|v| bytes.extend_from_slice(&v.to_be_bytes()));
        match self.onion {
            None => bytes.push(0),
            Some((key, port)) => bytes.extend(join(&[&[1], key, &port.to_be_bytes()])),
        }
        bytes
    }

    /// Verifies (RLY-01).
    ///
    /// # Errors
    /// `signature`.
    pub fn verify(&self, relay: &[u8; 32], signature: &[u8; 64]) -> StackResult<()> {
        verify(relay, "sign/relay-info", &[&self.bytes()], signature)
    }
}

/// Returns a storage receipt's signed bytes after the label.
#[must_use]
pub fn receipt_bytes(relay: &[u8; 32], time: u64, store_until: u64, ids: &[u8]) -> Vec<u8> {
    let count = (ids.len() / 32) as u16;
    join(&[relay, &time.to_be_bytes(), &store_until.to_be_bytes(), &count.to_be_bytes(), ids])
}

/// Verifies a storage receipt (RLY-02).
///
/// # Errors
/// `signature`.
pub fn verify_receipt(
    relay: &[u8; 32],
    time: u64,
    store_until: u64,
    ids: &[u8],
    signature: &[u8; 64],
) -> StackResult<()> {
    if !ids.len().is_multiple_of(32) || !(1..=256).contains(&(ids.len() / 32)) {
        return Err(super::signature_error("RLY-02: invalid id count"));
    }
    let bytes = receipt_bytes(relay, time, store_until, ids);
    verify(relay, "sign/relay-receipt", &[&bytes], signature)
}

/// The data that a pull proof signs.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // see spec/relay.md
pub struct PullProof<'a> {
    pub relay: &'a [u8],
    pub authority: &'a [u8],
    pub challenge: &'a [u8],
    pub client_nonce: &'a [u8],
    pub mailbox: &'a [u8; 32],
    pub consumer: &'a [u8],
    pub deposit_key: Option<&'a [u8]>,
}

impl PullProof<'_> {
    /// Returns the signed bytes after the label.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        let mut bytes = join(&[
            self.relay,
            self.authority,
            self.challenge,
            self.client_nonce,
            self.mailbox,
            self.consumer,
        ]);
        match self.deposit_key {
            None => bytes.push(0),
            Some(key) => bytes.extend(join(&[&[1], key])),
        }
        bytes
    }

    /// Signs with the mailbox's seed.
    #[must_use]
    pub fn sign(&self, seed: &[u8; 32]) -> [u8; 64] {
        sign(seed, "sign/relay-pull", &[&self.bytes()])
    }

    /// Verifies (RLY-03).
    ///
    /// # Errors
    /// `signature`.
    pub fn verify(&self, signature: &[u8; 64]) -> StackResult<()> {
        verify(self.mailbox, "sign/relay-pull", &[&self.bytes()], signature)
    }
}

/// Signs a card drop.
#[must_use]
pub fn sign_drop(seed: &[u8; 32], mailbox: &[u8; 32], seq: u64, blob: &[u8]) -> [u8; 64] {
    sign(seed, "sign/card-drop", &[mailbox, &seq.to_be_bytes(), &bytes16(blob)])
}

/// Verifies a card drop (RLY-04).
///
/// # Errors
/// `signature`.
pub fn verify_drop(
    mailbox: &[u8; 32],
    seq: u64,
    blob: &[u8],
    signature: &[u8; 64],
) -> StackResult<()> {
    if !(1..=8192).contains(&blob.len()) {
        return Err(super::signature_error("RLY-46: invalid blob length"));
    }
    verify(mailbox, "sign/card-drop", &[mailbox, &seq.to_be_bytes(), &bytes16(blob)], signature)
}

/// A relay in a card or invite: its authority and its key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RelayEntry {
    /// Its address.
    pub authority: Authority,
    /// The key that it must prove.
    pub key: [u8; 32],
}

impl RelayEntry {
    /// Encodes the authority.
    #[must_use]
    pub fn bytes(&self) -> Vec<u8> {
        join(&[&self.authority.bytes(), &self.key])
    }

    /// Parses an entry. The key is checked separately by [`Self::check_key`], in the order that the
    /// enclosing object requires.
    ///
    /// # Errors
    ///
    /// `decode` or `rule`.
    pub fn read_from(reader: &mut Reader<'_>) -> StackResult<Self> {
        let authority = Authority::read_from(reader)?;
        let key = reader.array()?;
        authority.check()?;
        Ok(Self { authority, key })
    }

    /// Checks the relay key according to IDN-01.
    ///
    /// # Errors
    ///
    /// `rule`.
    pub fn check_key(&self) -> StackResult<()> {
        valid_key(&self.key).map(drop)
    }
}
