//! The outside of an errand, which every carrier can read, and its encryption to the relay.
//!
//! ```text
//! errand = bytes8(relay address) ‖ expiry u32 ‖ ephemeral 32 ‖ AEAD(reply_key 32 ‖ request)
//! ```

use core::fmt;

use tortalk_keys::RelaySecret;
use tortalk_keys::relay::RelayAddress;
use tortalk_keys::relay_proof::errand::{agree_as_relay, agree_with_relay};
use tortalk_model::UnixMillis;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::hash::{self, label};
use tortalk_model::limits::pool::WRAPPER_EARLY_MAX;
use tortalk_model::wrapper::Wrapper;
use zeroize::Zeroizing;

use crate::cipher::{self, KIND_ERRAND};
use crate::request::Binding;
use crate::{ReplyKey, Request};

const HOUR_MS: u64 = 3_600_000;
/// A reply key, an operation and a MAC.
const CIPHERTEXT_BYTES_MIN: usize = 32 + 1 + 16;

/// Returns the read key under which all errands are wrapped, so that any uplink finds them.
pub fn published_key() -> [u8; 32] {
    hash::labelled(label::ERRAND_READ, &[])
}

/// An errand whose outside is well-formed.
#[derive(Clone, PartialEq, Eq)]
pub struct Errand {
    relay: RelayAddress,
    expiry_hours: u32,
    ephemeral: [u8; 32],
    /// The length of the fields before the ciphertext.
    clear_len: usize,
    bytes: Vec<u8>,
}

/// The inside of an errand, with a verified signature if it is a fetch.
#[non_exhaustive]
pub struct Opened {
    /// The key under which to answer.
    pub reply_key: ReplyKey,
    /// The request.
    pub request: Request,
}

impl Errand {
    /// Encrypts a request to a relay. The expiry is rounded down to the hour. Takes 32 bytes from
    /// `entropy`. Returns `None` if the relay's key is invalid.
    // req: ERD-01
    pub fn seal(
        relay: &RelayAddress,
        expires_at: UnixMillis,
        (reply_key, request): (&ReplyKey, &Request),
        entropy: &mut dyn Entropy,
    ) -> Option<Self> {
        let (ephemeral, shared) = agree_with_relay(array(entropy), &relay.key())?;
        let clear = Writer::new().bytes8(&relay.to_bytes()).u32(hours(expires_at)).raw(&ephemeral);
        let plain = request.write(Writer::new().raw(reply_key.as_bytes()));
        let mut sealed = plain.into_vec();
        cipher::encrypt(&key_of(&shared, clear.as_slice()), &[], &mut sealed);
        Self::parse(clear.raw(&sealed).into_vec())
    }

    /// Reads the clear fields. Returns `None` if they are malformed.
    // req: ERD-03
    pub fn parse(bytes: Vec<u8>) -> Option<Self> {
        let mut reader = Reader::new(&bytes);
        let relay = RelayAddress::parse(reader.bytes8("relay", u8::MAX.into()).ok()?).ok()?;
        let (expiry_hours, ephemeral) =
            (reader.u32("expiry").ok()?, reader.array("ephemeral").ok()?);
        let clear_len = reader.consumed().len();
        let is_sized =
            reader.rest().len() >= CIPHERTEXT_BYTES_MIN && bytes.len() < Wrapper::LEN_MAX;
        is_sized.then_some(Self { relay, expiry_hours, ephemeral, clear_len, bytes })
    }

    /// Returns the errand in a wrapper, if it holds one.
    pub fn unwrap(wrapper: &Wrapper) -> Option<Self> {
        let (kind, payload) = cipher::open(&published_key(), wrapper)?;
        Self::parse(payload.to_vec()).filter(|_| kind == KIND_ERRAND)
    }

    /// Wraps the errand with its own expiry and a trailer of zeros. Takes 16 bytes from `entropy`.
    /// Returns `None` if it is too long.
    // req: ERD-02
    pub fn wrap(&self, entropy: &mut dyn Entropy) -> Option<Wrapper> {
        cipher::wrap(
            &published_key(),
            (KIND_ERRAND, &self.bytes),
            self.expires_at(),
            array(entropy),
        )
    }

    /// The relay.
    pub const fn relay(&self) -> &RelayAddress {
        &self.relay
    }

    /// The time after which the relay refuses it.
    pub const fn expires_at(&self) -> UnixMillis {
        UnixMillis(self.expiry_hours as u64 * HOUR_MS)
    }

    /// All bytes.
    pub fn as_bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// Decrypts and checks the errand at its relay. Returns `None` if it violates a rule.
    pub fn open(&self, secret: &RelaySecret, now: UnixMillis) -> Option<Opened> {
        let is_current = (now..=now.saturating_add(WRAPPER_EARLY_MAX)).contains(&self.expires_at());
        // req: ERD-06
        if self.relay.key() != secret.public() || !is_current {
            return None;
        }
        let (clear, sealed) = self.bytes.split_at(self.clear_len);
        let shared = agree_as_relay(secret, &self.ephemeral)?;
        let plain = cipher::decrypt(&key_of(&shared, clear), &[], sealed)?;
        let (reply_key, request) = plain.split_first_chunk()?;
        let reply_key = ReplyKey::new(*reply_key);
        let binding = Binding {
            relay: self.relay.key(),
            expires_at: self.expires_at(),
            reply_key: &reply_key,
        };
        let request = Request::parse(request, &binding)?;
        Some(Opened { reply_key, request })
    }
}

impl fmt::Debug for Errand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Errand({} bytes)", self.bytes.len())
    }
}

pub(crate) fn hours(time: UnixMillis) -> u32 {
    u32::try_from(time.0 / HOUR_MS).unwrap_or(u32::MAX)
}

fn key_of(shared: &[u8; 32], clear: &[u8]) -> Zeroizing<[u8; 32]> {
    Zeroizing::new(hash::labelled(label::ERRAND_KEY, &[shared, clear]))
}
