//! The two messages of `Noise_NN_25519_ChaChaPoly_BLAKE2b`.

use snow::{Builder, HandshakeState};
use tortalk_keys::link_auth::Role;
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::hash::label;
use tortalk_model::limits::HANDSHAKE_BYTES_MAX;
use zeroize::Zeroizing;

use crate::crypto::share_of;
use crate::resolver::Resolver;
use crate::session::Cipher;

/// The Noise protocol name.
const NOISE: &str = "Noise_NN_25519_ChaChaPoly_BLAKE2b";

/// A handshake failure, deliberately opaque.
#[derive(Debug)]
pub(crate) struct HandshakeFailed;

/// A handshake in progress.
pub(crate) struct Handshake {
    state: HandshakeState,
    ephemeral: Zeroizing<[u8; 32]>,
}

impl Handshake {
    /// Starts with a fresh ephemeral key.
    // req: LNK-01, LNK-05
    pub(crate) fn new(role: Role, entropy: &mut dyn Entropy) -> Self {
        let ephemeral = Zeroizing::new(entropy::array(entropy));
        let prologue = label::LINK;
        let params = NOISE.parse().expect("a name that snow knows");
        let builder = Builder::with_resolver(params, Box::new(Resolver::new(ephemeral.clone())))
            .prologue(prologue)
            .expect("the prologue is set once");
        let state = match role {
            Role::Initiator => builder.build_initiator(),
            Role::Responder => builder.build_responder(),
        };
        Self { state: state.expect("the resolver has what the name asks for"), ephemeral }
    }

    /// Returns our ephemeral key share, even before it is sent.
    pub(crate) fn share(&self) -> [u8; 32] {
        share_of(&self.ephemeral)
    }

    /// Returns our handshake message with a `length u16` prefix.
    ///
    /// # Errors
    ///
    /// [`HandshakeFailed`] if the peer's share has low order.
    pub(crate) fn write(&mut self, payload: &[u8]) -> Result<Vec<u8>, HandshakeFailed> {
        let mut out = vec![0; 2 + HANDSHAKE_BYTES_MAX];
        let len = self.state.write_message(payload, &mut out[2..]).map_err(|_| HandshakeFailed)?;
        out.truncate(2 + len);
        let prefix = u16::try_from(len).expect("a handshake message is short");
        out[..2].copy_from_slice(&prefix.to_be_bytes());
        Ok(out)
    }

    /// Processes the peer's handshake message and returns its payload.
    ///
    /// # Errors
    ///
    /// [`HandshakeFailed`] for any message that an honest peer would not send.
    pub(crate) fn read(&mut self, message: &[u8]) -> Result<Vec<u8>, HandshakeFailed> {
        let share = message.first_chunk::<32>().ok_or(HandshakeFailed)?;
        // req: LNK-17
        if !is_canonical(share) {
            return Err(HandshakeFailed);
        }
        let mut payload = vec![0; message.len()];
        // req: LNK-19
        let len = self.state.read_message(message, &mut payload).map_err(|_| HandshakeFailed)?;
        payload.truncate(len);
        Ok(payload)
    }

    /// Returns the record ciphers and the handshake hash. Call after both messages.
    pub(crate) fn finish(mut self) -> (Cipher, [u8; 64]) {
        let hash = self.state.get_handshake_hash().try_into().expect("BLAKE2b gives 64 bytes");
        assert!(self.state.is_handshake_finished(), "both messages are through");
        let (initiator, responder) = self.state.dangerously_get_raw_split();
        let cipher = match self.state.is_initiator() {
            true => Cipher::new(initiator, responder),
            false => Cipher::new(responder, initiator),
        };
        (cipher, hash)
    }
}

/// Returns true if `share` is a canonical X25519 encoding: little-endian and below 2^255 − 19.
fn is_canonical(share: &[u8; 32]) -> bool {
    let [low, middle @ .., high] = share;
    *high < 0x7f || (*high == 0x7f && (middle.iter().any(|&b| b != 0xff) || *low < 0xed))
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: LNK-17
    #[test]
    fn a_share_is_canonical_below_the_prime() {
        let mut share = [0xff; 32];
        share[31] = 0x7f;
        for (low, canonical) in [(0xec, true), (0xed, false), (0xee, false), (0xff, false)] {
            share[0] = low;
            assert_eq!(is_canonical(&share), canonical, "{low:#x}");
        }
        share[15] = 0xfe;
        assert!(is_canonical(&share));
        share[31] = 0x80;
        assert!(!is_canonical(&share));
        assert!(is_canonical(&[0; 32]) && is_canonical(&[0x7e; 32]));
    }

    #[test]
    fn the_name_is_what_the_spec_says() {
        assert_eq!(NOISE, "Noise_NN_25519_ChaChaPoly_BLAKE2b");
        assert_eq!(label::LINK, b"tortalk/v1/link\0");
    }
}
