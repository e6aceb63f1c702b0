//! Encrypts pieces for a relay or for the local disk.

use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, Nonce, UnboundKey};
use zeroize::Zeroizing;

/// ChaCha20-Poly1305 with a piece's index as the nonce. A key belongs to one file, and only
/// verified pieces are encrypted, so a repeated nonce yields the same ciphertext.
pub struct PieceCipher(Zeroizing<[u8; 32]>);

impl PieceCipher {
    /// Wraps a blob key or a storage key.
    pub const fn new(key: Zeroizing<[u8; 32]>) -> Self {
        Self(key)
    }

    /// Encrypts a piece in place and appends its tag.
    pub fn seal(&self, index: u32, piece: &mut Vec<u8>) {
        piece.reserve_exact(CHACHA20_POLY1305.tag_len());
        let sealed = self.key().seal_in_place_append_tag(nonce(index), Aad::empty(), piece);
        sealed.expect("a piece is far below the limits of the cipher");
    }

    /// Decrypts a piece and removes its tag. Returns `None` if it is not authentic.
    pub fn open(&self, index: u32, mut sealed: Vec<u8>) -> Option<Vec<u8>> {
        let len = self.key().open_in_place(nonce(index), Aad::empty(), &mut sealed).ok()?.len();
        sealed.truncate(len);
        Some(sealed)
    }

    /// ring does not zeroise its keys, so one lives only for one call.
    fn key(&self) -> LessSafeKey {
        let key = UnboundKey::new(&CHACHA20_POLY1305, &self.0[..]);
        LessSafeKey::new(key.expect("the key has 32 bytes"))
    }
}

fn nonce(index: u32) -> Nonce {
    let mut nonce = [0; 12];
    nonce[8..].copy_from_slice(&index.to_be_bytes());
    Nonce::assume_unique_for_key(nonce)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The values are those of the vector `blob` in spec/vectors/attachments.json.
    #[test]
    fn an_entry_matches_the_specification() {
        let key = crate::FileKey::from_bytes([0x4b; 32]);
        let cipher =
            PieceCipher::new(key.blob_key(&tortalk_model::RelayKey::from_bytes([0xe1; 32])));
        let piece: Vec<u8> = (0..65_536).map(|at| (at % 251) as u8).collect();
        let mut entry = piece.clone();
        cipher.seal(0x0102_0304, &mut entry);
        assert_eq!(entry[65_536..], 0xb836_977a_f6bd_8b4c_f5eb_06fd_9ecb_4068_u128.to_be_bytes());
        assert!(cipher.open(0, entry.clone()).is_none());
        assert!(cipher.open(0x0102_0304, entry) == Some(piece));
    }
}
