//! `SAFECOOKIE` authentication: proves that this process can read Tor's cookie without sending it,
//! so an impostor on the port cannot learn it.

use sha2::{Digest as _, Sha256};
use subtle::ConstantTimeEq as _;
use zeroize::Zeroizing;

/// The length of the cookie and of each nonce.
pub(super) const COOKIE_BYTES: usize = 32;
const BLOCK_BYTES: usize = 64;

const SERVER: &[u8] = b"Tor safe cookie authentication server-to-controller hash";
const CONTROLLER: &[u8] = b"Tor safe cookie authentication controller-to-server hash";

/// The inputs of one challenge-response exchange.
pub(super) struct Proof {
    cookie: Zeroizing<[u8; COOKIE_BYTES]>,
    ours: [u8; COOKIE_BYTES],
    theirs: Vec<u8>,
}

impl Proof {
    pub(super) fn new(
        cookie: Zeroizing<[u8; COOKIE_BYTES]>,
        ours: [u8; COOKIE_BYTES],
        theirs: Vec<u8>,
    ) -> Self {
        Self { cookie, ours, theirs }
    }

    /// Returns true if the server's hash proves that it knows the cookie.
    pub(super) fn verify_server_hash(&self, hash: &[u8]) -> bool {
        self.hash(SERVER).ct_eq(hash).into()
    }

    /// Returns the hash that proves that we know the cookie.
    pub(super) fn client_hash(&self) -> [u8; 32] {
        self.hash(CONTROLLER)
    }

    fn hash(&self, key: &[u8]) -> [u8; 32] {
        hmac(key, &[&*self.cookie, &self.ours, &self.theirs])
    }
}

/// HMAC-SHA-256 (RFC 2104) with a key of at most a block.
fn hmac(key: &[u8], parts: &[&[u8]]) -> [u8; 32] {
    let mut block = [0; BLOCK_BYTES];
    block[..key.len()].copy_from_slice(key);
    let mut inner = Sha256::new_with_prefix(block.map(|byte| byte ^ 0x36));
    for part in parts {
        inner.update(part);
    }
    let outer = Sha256::new_with_prefix(block.map(|byte| byte ^ 0x5c));
    outer.chain_update(inner.finalize()).finalize().into()
}

#[cfg(test)]
mod tests {
    use data_encoding::HEXLOWER;

    use super::*;

    /// RFC 4231, cases 1 and 2.
    #[test]
    fn the_hash_is_that_of_the_standard() {
        let of = |key: &[u8], parts: &[&[u8]]| HEXLOWER.encode(&hmac(key, parts));
        let one = "b0344c61d8db38535ca8afceaf0bf12b881dc200c9833da726e9376c2e32cff7";
        assert_eq!(of(&[0x0b; 20], &[b"Hi There"]), one);
        let two = "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843";
        assert_eq!(of(b"Jefe", &[b"what do ya want ", b"for nothing?"]), two);
    }
}
