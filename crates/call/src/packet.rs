//! The packets of a call, and their encryption (spec/calls.md, section 3).

use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, Nonce, UnboundKey};
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::calls::{CALL_FRAME_BYTES, CALL_FRAMES_MAX, CALL_REPLAY_WINDOW};
use zeroize::Zeroizing;

const KIND_PACKET: u8 = 2;

/// The state that a sender repeats in every packet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum State {
    /// The sender is there.
    Waiting = 1,
    /// The callee's device rings.
    Ringing = 2,
    /// The callee has answered, or the caller has given the call to this device.
    Talking = 3,
    /// The sender has ended the call, or has given up.
    HungUp = 16,
    /// The callee has refused it.
    Declined = 17,
    /// The callee is in another call.
    Busy = 18,
    /// This device cannot ring now.
    Unavailable = 19,
    /// Another device of the callee has answered or declined.
    Elsewhere = 20,
    /// The caller has answered the callee's own call instead.
    Crossed = 21,
}

impl State {
    /// Returns the state that a code counts as.
    pub const fn from_code(code: u8) -> Self {
        match code {
            2 => Self::Ringing,
            3 => Self::Talking,
            ..=15 => Self::Waiting,
            17 => Self::Declined,
            18 => Self::Busy,
            19 => Self::Unavailable,
            20 => Self::Elsewhere,
            21 => Self::Crossed,
            _ => Self::HungUp,
        }
    }

    /// Returns true if the sender has left the call.
    pub const fn is_ending(self) -> bool {
        self as u8 >= Self::HungUp as u8
    }
}

/// The plaintext of a packet.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Packet {
    /// The sender's state.
    pub state: State,
    /// The sender's flags.
    pub flags: u8,
    /// The number of the last frame.
    pub newest: u32,
    /// Up to 16 consecutive frames.
    pub frames: Vec<[u8; CALL_FRAME_BYTES]>,
}

impl Packet {
    /// The user has muted the microphone.
    pub const MUTED: u8 = 1;
    /// The sender has recorded nothing for a second.
    pub const NO_MICROPHONE: u8 = 2;
    /// The sender wants its packets on the link.
    pub const LINK: u8 = 4;
    /// The sender wants its packets across the bridge.
    pub const BRIDGE: u8 = 8;
    /// The sender's route goes through Tor.
    pub const SLOW: u8 = 16;

    /// Creates a packet without sound.
    pub const fn new(state: State, flags: u8) -> Self {
        Self { state, flags, newest: 0, frames: Vec::new() }
    }

    /// Parses a plaintext. Returns `None` if it does not match the layout.
    pub fn parse(plaintext: &[u8]) -> Option<Self> {
        let mut reader = Reader::new(plaintext);
        let state = State::from_code(reader.u8("state").ok()?);
        let (flags, newest) = (reader.u8("flags").ok()?, reader.u32("newest").ok()?);
        let (frames, rest) = reader.rest().as_chunks();
        // req: CAL-05
        if !rest.is_empty() || frames.len() > CALL_FRAMES_MAX {
            return None;
        }
        Some(Self { state, flags, newest, frames: frames.to_vec() })
    }

    /// Encodes the plaintext.
    pub fn to_bytes(&self) -> Vec<u8> {
        let head = Writer::new().u8(self.state as u8).u8(self.flags).u32(self.newest);
        head.raw(self.frames.as_flattened()).into_vec()
    }
}

/// The place of a packet among those that have arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Arrival {
    /// It has the highest counter, and so gives the sender's state.
    Latest,
    /// It is new, but a later one has overtaken it.
    Late,
    /// It has arrived before, or is too old to tell.
    Repeated,
}

/// One side's keys and counters on a leg.
pub struct Session {
    sending: Zeroizing<[u8; 32]>,
    receiving: Zeroizing<[u8; 32]>,
    next: u32,
    highest: Option<u32>,
    /// Bit n is set if the counter n below the highest has arrived.
    seen: u64,
}

impl Session {
    /// Starts with the keys of our packets and of the other side's.
    pub const fn new(sending: Zeroizing<[u8; 32]>, receiving: Zeroizing<[u8; 32]>) -> Self {
        Self { sending, receiving, next: 0, highest: None, seen: 0 }
    }

    /// Encrypts the next packet. Returns `None` once the counter is spent, after years.
    pub fn seal(&mut self, packet: &Packet) -> Option<Vec<u8>> {
        let (counter, mut bytes) = (self.next, packet.to_bytes());
        self.next = counter.checked_add(1)?;
        let key = aead(&self.sending);
        key.seal_in_place_append_tag(nonce(counter), Aad::empty(), &mut bytes).ok()?;
        Some(Writer::new().u8(KIND_PACKET).u32(counter).raw(&bytes).into_vec())
    }

    /// Decrypts a packet of the other side. Returns `None`, and changes nothing, for anything else.
    // req: CAL-05
    pub fn open(&mut self, bytes: &[u8]) -> Option<(Packet, Arrival)> {
        let mut reader = Reader::new(bytes.strip_prefix(&[KIND_PACKET])?);
        let counter = reader.u32("counter").ok()?;
        let mut sealed = Zeroizing::new(reader.rest().to_vec());
        let key = aead(&self.receiving);
        let packet =
            Packet::parse(key.open_in_place(nonce(counter), Aad::empty(), &mut sealed).ok()?)?;
        Some((packet, self.record(counter)))
    }

    fn record(&mut self, counter: u32) -> Arrival {
        let Some(age) = self.highest.and_then(|highest| highest.checked_sub(counter)) else {
            let ahead = counter - self.highest.replace(counter).unwrap_or(0);
            self.seen = self.seen.unbounded_shl(ahead) | 1;
            return Arrival::Latest;
        };
        // req: CAL-06
        if age >= CALL_REPLAY_WINDOW || self.seen.unbounded_shr(age) & 1 == 1 {
            return Arrival::Repeated;
        }
        self.seen |= 1_u64.unbounded_shl(age);
        Arrival::Late
    }
}

fn aead(key: &[u8; 32]) -> LessSafeKey {
    LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, key).expect("the key has 32 bytes"))
}

fn nonce(counter: u32) -> Nonce {
    let mut bytes = [0; 12];
    bytes[8..].copy_from_slice(&counter.to_be_bytes());
    Nonce::assume_unique_for_key(bytes)
}
