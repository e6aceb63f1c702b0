//! Voice calls (`spec/calls.md`): offers, joins and packets.

use super::bytes::{Reader, join};
use super::crypto::{aead_open, aead_seal, hash, keyed, label, public, sign, verify};
use super::seal::{ENC_LEN, PUBLIC_LEN};
use super::{StackResult, decode};

/// The lengths that an offer can have (CAL-02).
pub(crate) const OFFER_BYTES_MIN: usize = 1281;
pub(crate) const OFFER_BYTES_MAX: usize = 4096;
/// The longest field of a `Call` frame.
pub(crate) const MESSAGE_BYTES_MAX: usize = 1280;
pub(crate) const FRAME_BYTES: usize = 60;
pub(crate) const FRAMES_MAX: usize = 16;
/// A counter that is this far below the highest is too old (CAL-06).
pub(crate) const WINDOW: u32 = 64;
/// The `media` of a voice call.
pub(crate) const VOICE: u8 = 1;
/// The first bytes of the two messages.
pub(crate) const JOIN: u8 = 1;
pub(crate) const PACKET: u8 = 2;
/// The flag "send to me on the link".
pub(crate) const ON_LINK: u8 = 4;

/// The states of a packet.
pub(crate) mod state {
    pub(crate) const WAITING: u8 = 1;
    pub(crate) const RINGING: u8 = 2;
    pub(crate) const TALKING: u8 = 3;
    /// The first of the endings.
    pub(crate) const HUNG_UP: u8 = 16;
    pub(crate) const BUSY: u8 = 18;
    pub(crate) const ELSEWHERE: u8 = 20;
    pub(crate) const CROSSED: u8 = 21;
}

type Key = [u8; 32];

/// 20 ms of sound.
pub(crate) type Sound = [u8; FRAME_BYTES];

/// The fields of an offer, valid or not.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Offer {
    pub(crate) media: u8,
    pub(crate) device: Key,
    pub(crate) token: Key,
    pub(crate) public_key: Vec<u8>,
    /// The bytes that follow the key.
    pub(crate) further: Vec<u8>,
}

impl Offer {
    pub(crate) fn read(bytes: &[u8]) -> StackResult<Self> {
        Reader::bounded(bytes.len(), OFFER_BYTES_MAX)?;
        let mut reader = Reader::new(bytes);
        Ok(Self {
            media: reader.u8()?,
            device: reader.array()?,
            token: reader.array()?,
            public_key: reader.take(PUBLIC_LEN)?.to_vec(),
            further: reader.rest().to_vec(),
        })
    }

    pub(crate) fn bytes(&self) -> Vec<u8> {
        join(&[&[self.media], &self.device, &self.token, &self.public_key, &self.further])
    }

    pub(crate) fn call_id(&self, caller: &Key, callee: &Key) -> Key {
        hash("call-id", &[caller, callee, &self.bytes()])
    }
}

/// The answer of one device to an offer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Join {
    call_id: Key,
    device: Key,
    pub(crate) enc: Vec<u8>,
    signature: [u8; 64],
}

impl Join {
    pub(crate) fn new(call_id: &Key, device_seed: &Key, enc: Vec<u8>) -> Self {
        let signature = sign(device_seed, "sign/call-join", &[call_id, &enc]);
        Self { call_id: *call_id, device: public(device_seed), enc, signature }
    }

    /// Parses a join, and verifies that this device has made it for this call (CAL-04).
    pub(crate) fn read(bytes: &[u8], call_id: &Key, device: &Key) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        let [JOIN] = reader.array()? else { return Err(decode("CAL-04: not a join")) };
        let (enc, signature) = (reader.take(ENC_LEN)?.to_vec(), reader.array()?);
        reader.end()?;
        verify(device, "sign/call-join", &[call_id, &enc], &signature)?;
        Ok(Self { call_id: *call_id, device: *device, enc, signature })
    }

    pub(crate) fn bytes(&self) -> Vec<u8> {
        join(&[&[JOIN], &self.enc, &self.signature])
    }

    /// Returns the keys of the caller's and of the callee's packets.
    pub(crate) fn keys(&self, shared_secret: &Key) -> [Key; 2] {
        let label = label("call-key");
        [0, 1]
            .map(|d| keyed(shared_secret, &[&label, &[d], &self.call_id, &self.device, &self.enc]))
    }
}

/// The content of a packet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Packet {
    pub(crate) counter: u32,
    pub(crate) state: u8,
    pub(crate) flags: u8,
    pub(crate) newest: u32,
    pub(crate) frames: Vec<Sound>,
}

impl Packet {
    /// Decrypts and parses a packet (CAL-05).
    pub(crate) fn open(bytes: &[u8], key: &Key) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        let [PACKET] = reader.array()? else { return Err(decode("CAL-05: not a packet")) };
        let counter = reader.u32()?;
        let plaintext = aead_open(key, &nonce(counter), &[], reader.rest())?;
        let mut reader = Reader::new(&plaintext);
        let (state, flags, newest) = (reader.u8()?, reader.u8()?, reader.u32()?);
        let (frames, []) = reader.rest().as_chunks() else {
            return Err(decode("CAL-05: a part of a frame"));
        };
        Reader::bounded(frames.len(), FRAMES_MAX)?;
        Ok(Self { counter, state, flags, newest, frames: frames.to_vec() })
    }

    pub(crate) fn plaintext(&self) -> Vec<u8> {
        join(&[&[self.state, self.flags], &self.newest.to_be_bytes(), self.frames.as_flattened()])
    }

    pub(crate) fn seal(&self, key: &Key) -> Vec<u8> {
        seal_plaintext(key, self.counter, &self.plaintext())
    }

    pub(crate) const fn is_ending(&self) -> bool {
        self.state >= state::HUNG_UP
    }
}

/// Returns the token with which the two sides of a leg find each other at a relay.
pub(crate) fn bridge_token(token: &Key, callee_device: &Key, relay_key: &Key) -> Key {
    keyed(token, &[&label("call-bridge"), callee_device, relay_key])
}

/// Encodes a packet with any plaintext.
pub(crate) fn seal_plaintext(key: &Key, counter: u32, plaintext: &[u8]) -> Vec<u8> {
    join(&[&[PACKET], &counter.to_be_bytes(), &aead_seal(key, &nonce(counter), &[], plaintext)])
}

fn nonce(counter: u32) -> [u8; 12] {
    let mut nonce = [0; 12];
    nonce[8..].copy_from_slice(&counter.to_be_bytes());
    nonce
}
