//! The call metadata about admission to a relay (spec/relay.md, section 4.4).

use tonic::Status;
use tonic::codegen::http::{HeaderMap, HeaderValue};
use tonic::metadata::{BinaryMetadataValue, MetadataMap, MetadataValue};
use tortalk_model::limits::nat::STUN_PORTS_MAX;

const REASON_KEY: &str = "tortalk-refusal";
const INVITE_CODE_KEY: &str = "tortalk-invite";
const CONTACT_KEY: &str = "tortalk-contact-bin";
const TERMS_KEY: &str = "tortalk-terms-bin";
const MOVED_TO_KEY: &str = "tortalk-moved-to-bin";
const STUN_PORTS_KEY: &str = "tortalk-stun-ports";
const FEATURES_KEY: &str = "tortalk-features";
const CALL_PORT_KEY: &str = "tortalk-call-port";
const TLS_PROOF_KEY: &str = "tortalk-tls-proof-bin";
/// The keys that the WebSocket binding carries. Any other could pass for a proxy's header.
const SOCKET_KEYS: [&str; 7] = [
    REASON_KEY,
    INVITE_CODE_KEY,
    CONTACT_KEY,
    TERMS_KEY,
    MOVED_TO_KEY,
    FEATURES_KEY,
    CALL_PORT_KEY,
];

/// Maximum length of the operator's contact details, and of the terms.
pub const OPERATOR_TEXT_BYTES_MAX: usize = 512;

/// The reason for a `RESOURCE_EXHAUSTED` status.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RefusalReason {
    /// The client's address has reached a per-address limit.
    AddressLimit,
    /// The relay has reached a global limit on connections, streams or rates.
    Overloaded,
    /// The relay has no room for another mailbox.
    Full,
    /// A new mailbox needs an invite code.
    InviteRequired,
    /// The invite code is unknown, revoked or used up.
    InviteInvalid,
    /// The relay registers no new mailboxes.
    Closed,
}

impl RefusalReason {
    const ALL: [Self; 6] = [
        Self::AddressLimit,
        Self::Overloaded,
        Self::Full,
        Self::InviteRequired,
        Self::InviteInvalid,
        Self::Closed,
    ];

    const fn token(self) -> &'static str {
        match self {
            Self::AddressLimit => "address-limit",
            Self::Overloaded => "overloaded",
            Self::Full => "full",
            Self::InviteRequired => "invite-required",
            Self::InviteInvalid => "invite-invalid",
            Self::Closed => "closed",
        }
    }

    /// Returns the status that refuses a call for this reason.
    pub fn status(self, text: &str) -> Status {
        let mut status = Status::resource_exhausted(text);
        status.metadata_mut().insert(REASON_KEY, MetadataValue::from_static(self.token()));
        status
    }

    /// Returns the reason in a status, if it has a known one.
    pub fn of(status: &Status) -> Option<Self> {
        Self::read(status.metadata())
    }

    /// Returns the reason in the metadata of a status, if it has a known one.
    pub fn read(metadata: &MetadataMap) -> Option<Self> {
        let token = metadata.get(REASON_KEY)?;
        Self::ALL.into_iter().find(|reason| token == reason.token())
    }
}

/// Adds an invite code to a `Pull` request. A code that is not printable ASCII is omitted.
pub fn set_invite_code(metadata: &mut MetadataMap, code: &str) {
    if let Ok(mut value) = MetadataValue::try_from(code) {
        value.set_sensitive(true);
        metadata.insert(INVITE_CODE_KEY, value);
    }
}

/// Returns the invite code of a `Pull` request.
pub fn invite_code(metadata: &MetadataMap) -> Option<&str> {
    metadata.get(INVITE_CODE_KEY)?.to_str().ok()
}

/// The details that an operator publishes with each `GetInfo` response. They are not signed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Operator {
    /// How to reach the operator.
    pub contact: Option<String>,
    /// The terms of use, or their URL.
    pub terms: Option<String>,
    /// The URL that is to replace the relay's other host names. A client shows it only after the
    /// checks of RLY-98 and RLY-99.
    pub moved_to: Option<String>,
    /// At most two UDP ports on the relay's host that answer STUN (spec/nat.md, section 6).
    pub stun_ports: Vec<u16>,
    /// True if the relay takes `SetPush` (spec/push.md).
    pub has_push: bool,
    /// True if anybody can open the web app at the relay's address, and register there.
    pub has_page: bool,
    /// True if the relay runs errands (spec/errands.md).
    pub has_errands: bool,
    /// True if the relay has call bridges (spec/call-bridges.md).
    pub has_calls: bool,
    /// The TCP port on the relay's host at which both sides of a call reach the same process.
    pub call_port: Option<u16>,
}

impl Operator {
    /// Returns true if `text` can be published: one line without control characters, including
    /// those that reorder text.
    pub fn is_valid_text(text: &str) -> bool {
        let is_control = |c: char| {
            c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
        };
        (1..=OPERATOR_TEXT_BYTES_MAX).contains(&text.len()) && !text.contains(is_control)
    }

    /// Reads the details, ignoring invalid ones.
    pub fn read(metadata: &MetadataMap) -> Self {
        let text = |key| {
            let bytes = metadata.get_bin(key)?.to_bytes().ok()?;
            // req: RLY-91
            String::from_utf8(bytes.to_vec()).ok().filter(|text| Self::is_valid_text(text))
        };
        let ports = metadata.get(STUN_PORTS_KEY).and_then(|ports| ports.to_str().ok());
        let ports = ports.unwrap_or_default().split(',').filter_map(|port| port.parse().ok());
        let stun_ports = ports.filter(|port| *port != 0).take(STUN_PORTS_MAX).collect();
        let features = metadata.get(FEATURES_KEY).and_then(|features| features.to_str().ok());
        let [has_push, has_page, has_errands, has_calls] = ["push", "page", "errands", "calls"]
            .map(|name| features.unwrap_or_default().split(',').any(|it| it == name));
        let [contact, terms, moved_to] = [CONTACT_KEY, TERMS_KEY, MOVED_TO_KEY].map(text);
        let call_port = metadata.get(CALL_PORT_KEY).and_then(|it| it.to_str().ok()?.parse().ok());
        let call_port = call_port.filter(|port| *port != 0);
        Self {
            contact,
            terms,
            moved_to,
            stun_ports,
            has_push,
            has_page,
            has_errands,
            has_calls,
            call_port,
        }
    }

    /// Adds the details to a response.
    pub fn write(&self, metadata: &mut MetadataMap) {
        let ports: Vec<String> = self.stun_ports.iter().map(u16::to_string).collect();
        if !ports.is_empty() {
            metadata.insert(STUN_PORTS_KEY, ports.join(",").parse().expect("digits and commas"));
        }
        if let Some(port) = self.call_port {
            metadata.insert(CALL_PORT_KEY, port.into());
        }
        let features = [
            (self.has_push, "push"),
            (self.has_page, "page"),
            (self.has_errands, "errands"),
            (self.has_calls, "calls"),
        ];
        let features = features.into_iter().filter_map(|(has, name)| has.then_some(name));
        let features = Vec::from_iter(features).join(",");
        if !features.is_empty() {
            metadata.insert(FEATURES_KEY, features.parse().expect("letters and commas"));
        }
        let Self { contact, terms, moved_to, .. } = self;
        for (key, text) in [(CONTACT_KEY, contact), (TERMS_KEY, terms), (MOVED_TO_KEY, moved_to)] {
            if let Some(text) = text {
                metadata.insert_bin(key, BinaryMetadataValue::from_bytes(text.as_bytes()));
            }
        }
    }
}

/// Adds the relay's signature over its TLS certificate to the response to `GetInfo`.
pub fn set_tls_proof(metadata: &mut MetadataMap, signature: &[u8; 64]) {
    metadata.insert_bin(TLS_PROOF_KEY, BinaryMetadataValue::from_bytes(signature));
}

/// Returns the unverified signature that [`set_tls_proof`] has added.
pub fn tls_proof(metadata: &MetadataMap) -> Option<[u8; 64]> {
    metadata.get_bin(TLS_PROOF_KEY)?.to_bytes().ok()?[..].try_into().ok()
}

/// Encodes metadata for the WebSocket binding (spec/relay.md, section 10).
pub fn encode_metadata(metadata: MetadataMap) -> Vec<u8> {
    let headers = metadata.into_headers();
    let line =
        |key: &str| Some([key.as_bytes(), b":", headers.get(key)?.as_bytes(), b"\n"].concat());
    SOCKET_KEYS.into_iter().filter_map(line).flatten().collect()
}

/// Decodes the result of [`encode_metadata`], ignoring other keys and invalid values.
pub fn decode_metadata(lines: &[u8]) -> MetadataMap {
    let mut headers = HeaderMap::new();
    for key in SOCKET_KEYS {
        let mut lines = lines.split(|byte| *byte == b'\n');
        let value = lines.find_map(|line| line.strip_prefix(key.as_bytes())?.strip_prefix(b":"));
        if let Some(mut value) = value.and_then(|value| HeaderValue::from_bytes(value).ok()) {
            value.set_sensitive(true);
            headers.insert(key, value);
        }
    }
    MetadataMap::from_headers(headers)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_reason_survives_a_status() {
        for reason in RefusalReason::ALL {
            assert_eq!(RefusalReason::of(&reason.status("no")), Some(reason));
        }
        assert_eq!(RefusalReason::of(&Status::resource_exhausted("an older relay")), None);
    }

    #[test]
    fn a_websocket_carries_only_the_keys_of_admission() {
        let lines = b"x-forwarded-for:192.0.2.1\ntortalk-invite:a-1\ntortalk-refusal:\0\n\n:";
        assert_eq!(encode_metadata(decode_metadata(lines)), b"tortalk-invite:a-1\n");
        assert_eq!(decode_metadata(lines).len(), 1);
    }

    // req: RLY-91
    #[test]
    fn invalid_operator_details_are_ignored() {
        let round_trip = |text: &str| {
            let mut metadata = MetadataMap::new();
            Operator { contact: Some(text.to_owned()), ..Operator::default() }.write(&mut metadata);
            Operator::read(&metadata).contact
        };
        assert_eq!(
            round_trip("Büro <it@school.example>").as_deref(),
            Some("Büro <it@school.example>")
        );
        for text in ["", "two\nlines", "\x1b[2J", "\u{202e}gpj.exe", &"a".repeat(513)] {
            assert_eq!(round_trip(text), None, "{text:?}");
        }
    }
}
