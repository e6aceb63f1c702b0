//! VAPID tokens (RFC 8292). They are reused, because Apple allows a new one only once an hour.

use std::collections::BTreeMap;
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use ring::digest::{SHA256, digest};
use ring::rand::SystemRandom;
use ring::signature::{EcdsaKeyPair, KeyPair as _};
use tortalk_model::UnixMillis;
use url::Url;

/// Half of what RFC 8292 allows, so that clocks may differ either way.
const TOKEN_LIFE: Duration = Duration::from_hours(12);
const TOKEN_REUSE: Duration = Duration::from_hours(6);
/// Maximum tokens that are remembered, in about 10 MiB.
const TOKENS_MAX: usize = 65_536;

/// The tokens in use.
pub(crate) struct Tokens {
    /// The relay's public URL.
    subject: Option<String>,
    /// The time of issue and the signature, by the hash of the public key and the audience.
    issued: BTreeMap<[u8; 32], (UnixMillis, [u8; 64])>,
}

impl Tokens {
    pub(crate) const fn new(subject: Option<String>) -> Self {
        Self { subject, issued: BTreeMap::new() }
    }

    pub(super) const fn has_subject(&self) -> bool {
        self.subject.is_some()
    }

    /// Returns the value of the `Authorization` header, or `None` if signing fails.
    // req: PSH-05, PSH-15
    pub(super) fn authorization(
        &mut self,
        key: &EcdsaKeyPair,
        endpoint: &Url,
        now: UnixMillis,
    ) -> Option<String> {
        let (public, audience) =
            (key.public_key().as_ref(), endpoint.origin().ascii_serialization());
        let id = digest(&SHA256, &[public, audience.as_bytes()].concat());
        let id = id.as_ref().try_into().ok()?;
        let (issued, signature) = match self.issued.get(&id) {
            Some(token) if is_fresh(token.0, now) => *token,
            _ => {
                let signed = self.signed_part(&audience, now);
                let signature = key.sign(&SystemRandom::new(), signed.as_bytes()).ok()?;
                if self.issued.len() >= TOKENS_MAX {
                    self.issued.pop_first();
                }
                let token = (now, signature.as_ref().try_into().ok()?);
                self.issued.insert(id, token);
                token
            }
        };
        let [signature, public] = [&signature, public].map(|bytes| BASE64URL_NOPAD.encode(bytes));
        Some(format!("vapid t={}.{signature}, k={public}", self.signed_part(&audience, issued)))
    }

    /// Forgets the tokens that will not be used again.
    pub(super) fn sweep(&mut self, now: UnixMillis) {
        self.issued.retain(|_, (issued, _)| is_fresh(*issued, now));
    }

    fn signed_part(&self, audience: &str, issued: UnixMillis) -> String {
        let expiry = issued.saturating_add(TOKEN_LIFE).0 / 1_000;
        // Both are printable ASCII, which `Debug` quotes as JSON does.
        let subject = self.subject.as_ref().map(|subject| format!(r#","sub":{subject:?}"#));
        let subject = subject.unwrap_or_default();
        let claims = format!(r#"{{"aud":{audience:?},"exp":{expiry}{subject}}}"#);
        [r#"{"typ":"JWT","alg":"ES256"}"#, &claims]
            .map(|part| BASE64URL_NOPAD.encode(part.as_bytes()))
            .join(".")
    }
}

/// A token from the future was issued by a clock that has been corrected since.
fn is_fresh(issued: UnixMillis, now: UnixMillis) -> bool {
    (issued..issued.saturating_add(TOKEN_REUSE)).contains(&now)
}

#[cfg(test)]
mod tests {
    use ring::signature::ECDSA_P256_SHA256_FIXED_SIGNING as ALGORITHM;

    use super::*;

    // req: PSH-15
    #[test]
    fn a_token_serves_one_key_and_service_for_six_hours() {
        let random = SystemRandom::new();
        let [key, other_key] = [(); 2].map(|()| {
            let pair = EcdsaKeyPair::generate_pkcs8(&ALGORITHM, &random).unwrap();
            EcdsaKeyPair::from_pkcs8(&ALGORITHM, pair.as_ref(), &random).unwrap()
        });
        let mut tokens = Tokens::new(None);
        let mut token = |key, url: &str, minute: u64| {
            tokens.authorization(key, &url.parse().unwrap(), UnixMillis(minute * 60_000)).unwrap()
        };
        let first = token(&key, "https://push.example/a", 0);
        assert_ne!(token(&other_key, "https://push.example/a", 0), first);
        assert_ne!(token(&key, "https://other.example/a", 0), first);
        assert_eq!(token(&key, "https://push.example/b", 359), first);
        let second = token(&key, "https://push.example/a", 360);
        assert_ne!(second, first);
        assert_ne!(token(&key, "https://push.example/a", 1), second, "the clock was set back");
    }
}
