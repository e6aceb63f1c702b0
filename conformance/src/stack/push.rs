//! Subscriptions and VAPID tokens (`spec/push.md`).

use data_encoding::BASE64URL_NOPAD;
use ring::rand::SystemRandom;
use ring::signature::{
    ECDSA_P256_SHA256_FIXED, ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, UnparsedPublicKey,
};
use serde_json::Value;

use super::{StackResult, decode, rule, signature_error, v1};

/// The start of a quiet envelope's `ext`.
pub(crate) const QUIET: [u8; 4] = [0, 1, 0, 0];

/// The parts of an endpoint that the rules examine. Its host is a name or an IPv4 address.
#[derive(Debug)]
pub(crate) struct Endpoint {
    scheme: String,
    has_credentials: bool,
    host: String,
    port: Option<u16>,
}

impl Endpoint {
    pub(crate) fn read(bytes: &[u8]) -> StackResult<Self> {
        let no_url = || rule("PSH-01: the endpoint is no URL");
        let text = str::from_utf8(bytes).map_err(|_| no_url())?.to_ascii_lowercase();
        let (scheme, rest) = text.split_once("://").ok_or_else(no_url)?;
        let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
        let server = authority.rsplit('@').next().unwrap_or_default();
        let (host, port) = match server.split_once(':') {
            Some((host, port)) => (host, Some(port.parse::<u16>().map_err(|_| no_url())?)),
            None => (server, None),
        };
        if host.is_empty() || !host.chars().all(|c| c.is_ascii_alphanumeric() || "-.".contains(c)) {
            return Err(no_url());
        }
        Ok(Self {
            scheme: scheme.to_owned(),
            has_credentials: server != authority,
            host: host.to_owned(),
            port: port.filter(|port| (scheme, *port) != ("https", 443)),
        })
    }

    pub(crate) fn origin(&self) -> String {
        let port = self.port.map(|port| format!(":{port}")).unwrap_or_default();
        format!("{}://{}{port}", self.scheme, self.host)
    }

    /// PSH-03, for an entry whose `host` is a name or `*.` and a domain.
    pub(crate) fn is_allowed_by(&self, host: &str, port: u64) -> bool {
        let is_listed = match host.strip_prefix('*') {
            Some(suffix) => self.host.ends_with(suffix),
            None => self.host == host,
        };
        let is_plain_https = self.scheme == "https" && !self.has_credentials;
        is_plain_https && is_listed && u64::from(self.port.unwrap_or(443)) == port
    }
}

/// Returns the endpoint of a valid `SetPush`, or `None` if it deletes the subscription.
pub(crate) fn read_change(message: &v1::SetPush) -> StackResult<Option<Endpoint>> {
    let v1::SetPush { endpoint, private_key, public_key, payload, .. } = message;
    if endpoint.is_empty() {
        return Ok(None);
    }
    if endpoint.len() > 2_048 || !(1..=1_024).contains(&payload.len()) {
        return Err(rule("PSH-01: a length"));
    }
    let (algorithm, random) = (&ECDSA_P256_SHA256_FIXED_SIGNING, SystemRandom::new());
    EcdsaKeyPair::from_private_key_and_public_key(algorithm, private_key, public_key, &random)
        .map_err(|_| rule("PSH-01: the keys are no pair"))?;
    Endpoint::read(endpoint).map(Some)
}

/// Returns the claims in an `Authorization` header (RFC 8292) that is signed with this key.
pub(crate) fn verify_token(header: &str, public_key: &[u8]) -> StackResult<Value> {
    let malformed = || decode("PSH-05: no VAPID token");
    let bytes = |text: &str| BASE64URL_NOPAD.decode(text.as_bytes()).map_err(|_| malformed());
    let object = |text| serde_json::from_slice::<Value>(&bytes(text)?).map_err(|_| malformed());
    let (scheme, parameters) = header.split_once(' ').ok_or_else(malformed)?;
    let parameter = |name| {
        let found = parameters.split(',').find_map(|one| one.trim().strip_prefix(name));
        found.map(|value| value.trim_matches('"')).ok_or_else(malformed)
    };
    let (signed, signature) = parameter("t=")?.rsplit_once('.').ok_or_else(malformed)?;
    let (head, claims) = signed.split_once('.').ok_or_else(malformed)?;
    if !scheme.eq_ignore_ascii_case("vapid") || object(head)?["alg"] != "ES256" {
        return Err(malformed());
    }
    let key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, public_key);
    let is_signed = key.verify(signed.as_bytes(), &bytes(signature)?).is_ok();
    if !is_signed || bytes(parameter("k=")?)? != public_key {
        return Err(signature_error("PSH-05: the token is not by the subscription's key"));
    }
    object(claims)
}
