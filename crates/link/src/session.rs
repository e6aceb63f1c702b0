//! Post-handshake session state and record encryption.

use tortalk_keys::link_auth::LinkTranscript;
use tortalk_model::hash::{self, label};
use tortalk_model::limits::{RECORD_BYTES_MAX, RECORD_PLAINTEXT_BYTES_SENT};
use tortalk_wire::FrameDecoder;
use zeroize::Zeroizing;

use crate::crypto;

/// Size of a record's AEAD tag.
pub(crate) const TAG: usize = 16;

/// State established by the handshake.
pub(crate) struct Session {
    pub(crate) cipher: Cipher,
    pub(crate) version: u16,
    pub(crate) initiator_payload: Vec<u8>,
    pub(crate) responder_payload: Vec<u8>,
    pub(crate) handshake_hash: [u8; 64],
    pub(crate) decoder: FrameDecoder,
}

impl Session {
    /// Returns the transcript that each side's `Auth` signs.
    pub(crate) fn transcript(&self) -> LinkTranscript<'_> {
        LinkTranscript {
            initiator_payload: &self.initiator_payload,
            responder_payload: &self.responder_payload,
            handshake_hash: &self.handshake_hash,
        }
    }
}

/// The ciphers of both directions. Unlike snow's transport state, they work in place.
pub(crate) struct Cipher {
    sending: CipherState,
    receiving: CipherState,
}

/// Noise's `CipherState`: a key and the number of the next record.
struct CipherState {
    key: Zeroizing<[u8; 32]>,
    counter: u64,
}

impl CipherState {
    fn next_nonce(&mut self) -> u64 {
        let next = self.counter.checked_add(1).expect("a link ends long before 2^64 records");
        core::mem::replace(&mut self.counter, next)
    }
}

impl Cipher {
    pub(crate) fn new(sending: [u8; 32], receiving: [u8; 32]) -> Self {
        let state = |key| CipherState { key: Zeroizing::new(key), counter: 0 };
        Self { sending: state(sending), receiving: state(receiving) }
    }

    /// Replaces both keys with ones that also depend on `secret`.
    // req: LNK-53
    pub(crate) fn mix(&mut self, secret: &[u8; 32]) {
        let next = |state: &CipherState| hash::labelled(label::LINK_HYBRID, &[&*state.key, secret]);
        *self = Self::new(next(&self.sending), next(&self.receiving));
    }

    /// Encrypts `plain` and appends the records to `out`.
    pub(crate) fn write(&mut self, plain: &[u8], out: &mut Vec<u8>) {
        self.write_in(RECORD_PLAINTEXT_BYTES_SENT, plain, out);
    }

    /// Like [`Self::write`], with at most `record_bytes` of plaintext in a record.
    pub(crate) fn write_in(&mut self, record_bytes: usize, plain: &[u8], out: &mut Vec<u8>) {
        out.reserve(written_len(plain.len(), record_bytes));
        // `chunks` never yields an empty slice, so no record is empty.
        // req: LNK-11, LNK-12
        for piece in plain.chunks(record_bytes) {
            let len = piece.len() + TAG;
            out.extend_from_slice(&u16::try_from(len).expect("a short record").to_be_bytes());
            let (start, nonce) = (out.len(), self.sending.next_nonce());
            out.extend_from_slice(piece);
            let tag = crypto::encrypt(&self.sending.key, nonce, &[], &mut out[start..]);
            out.extend_from_slice(&tag);
        }
    }

    /// Decrypts the next record in place. Returns `None` if it is forged or out of order.
    pub(crate) fn read<'a>(&mut self, record: &'a mut [u8]) -> Option<&'a [u8]> {
        debug_assert!((TAG..=RECORD_BYTES_MAX).contains(&record.len()));
        let plain =
            crypto::decrypt(&self.receiving.key, self.receiving.counter, &[], record).ok()?;
        // As in Noise, a failure does not use up the nonce.
        self.receiving.next_nonce();
        Some(plain)
    }
}

/// Returns the size of [`Cipher::write_in`]'s output for `plain` bytes.
pub(crate) const fn written_len(plain: usize, record_bytes: usize) -> usize {
    plain + plain.div_ceil(record_bytes) * (2 + TAG)
}
