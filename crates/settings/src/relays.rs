//! `[[relays]]`: the user's own relays.

use std::fmt;
use std::net::IpAddr;
use std::str::FromStr;

use crate::document::{Document, flag, word};
use crate::values::with_scheme;
use crate::{Hint, HostPort, Settings, SettingsError};

/// Maximum own relays, which is the most a card can list.
pub const RELAYS_MAX: usize = 4;

/// The list's name, and its form between the brackets in error messages.
pub(crate) const LIST: &str = "relays";
pub(crate) const SECTION: &str = "[relays]";
/// The keys of an entry.
pub(crate) const KEYS: &[&str] = &["url", "key", "insecure", "onion", "invite"];

/// The longest host that a card can name.
const HOST_BYTES_MAX: usize = 64;
/// The longest invite code.
const INVITE_CODE_BYTES_MAX: usize = 64;
/// The length of a v3 onion address without `.onion`. Its last character encodes the version.
const ONION_CHARS: usize = 56;

/// One of the user's own relays.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Relay {
    /// Its URL.
    pub url: RelayUrl,
    /// Its pinned Ed25519 key; `None` until the relay has presented one.
    pub key: Option<[u8; 32]>,
    /// True to allow a connection that is open to eavesdropping: a remote host without TLS, or an
    /// untrusted certificate.
    pub insecure: bool,
    /// The onion address that the relay advertised. With Safety on it is dialled instead of `url`.
    pub onion: Option<HostPort>,
}

impl Relay {
    pub(crate) const fn new(url: RelayUrl) -> Self {
        Self { url, key: None, insecure: false, onion: None }
    }
}

/// The code that lets a user register at a relay that requires one. `Debug` does not show it.
#[derive(Clone, PartialEq, Eq)]
pub struct InviteCode(String);

impl InviteCode {
    /// Returns the code as it is sent.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    fn parse(text: &str) -> Result<Self, Hint> {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
        let is_valid = (1..=INVITE_CODE_BYTES_MAX).contains(&text.len());
        (is_valid && text.bytes().all(is_allowed)).then(|| Self(text.to_owned())).ok_or(Hint::None)
    }
}

impl fmt::Debug for InviteCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("InviteCode(…)")
    }
}

/// A URL scheme.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Scheme {
    /// Without TLS.
    Http,
    /// With TLS.
    Https,
}

/// A relay URL: `http` or `https`, host and port, with no path.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RelayUrl {
    /// The scheme.
    pub scheme: Scheme,
    /// Host and port; the host has at most 64 bytes. `<56 letters>.onion` is an
    /// onion service, always `http`.
    pub at: HostPort,
}

/// The text is not a valid relay URL.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("expected an address such as https://relay.example:8443")]
pub struct RelayUrlError;

impl RelayUrl {
    /// Splits `URL#CODE`, the form in which an operator hands out an invite code.
    pub fn split_invite_code(text: &str) -> (&str, Option<&str>) {
        let (url, code) = text.split_once('#').unwrap_or((text, ""));
        (url.trim(), Some(code.trim()).filter(|code| !code.is_empty()))
    }

    /// Adds `https://` to a typed `relay.example:8443`, the form in which adopted and contacts'
    /// relays are shown. Any other text is only trimmed.
    pub fn with_default_scheme(typed: &str) -> String {
        let typed = typed.trim();
        let (address, _) = Self::split_invite_code(typed);
        let is_bare_host = address.contains(['.', ':']) && !address.contains("://");
        if is_bare_host && address.parse::<Self>().is_err() {
            format!("https://{typed}")
        } else {
            typed.to_owned()
        }
    }

    /// Returns true for an onion service.
    pub fn is_onion(&self) -> bool {
        is_onion(&self.at.host).is_some()
    }

    /// Returns true if the path is private without TLS: loopback or an onion service.
    pub fn is_loopback_or_onion(&self) -> bool {
        let host = self.at.host.as_str();
        host == "localhost"
            || self.is_onion()
            || host.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
    }
}

impl FromStr for RelayUrl {
    type Err = RelayUrlError;

    fn from_str(text: &str) -> Result<Self, RelayUrlError> {
        let bare = text.split_once("://").is_none();
        let (scheme, rest) = text.split_once("://").unwrap_or(("http", text));
        let (scheme, port) = match scheme.to_ascii_lowercase().as_str() {
            "http" => (Scheme::Http, 80),
            "https" => (Scheme::Https, 443),
            _ => return Err(RelayUrlError),
        };
        let rest = rest.strip_suffix('/').unwrap_or(rest);
        // Without a port, use the scheme's default.
        let at: HostPort = rest
            .parse()
            .or_else(|_| format!("{rest}:{port}").parse())
            .map_err(|_| RelayUrlError)?;
        let fits = match is_onion(&at.host) {
            Some(well_formed) => well_formed && scheme == Scheme::Http,
            // Only an onion address may omit the scheme, because it has no choice of one.
            None if bare => false,
            None => at.host.len() <= HOST_BYTES_MAX && !at.host.contains('_'),
        };
        if fits { Ok(Self { scheme, at }) } else { Err(RelayUrlError) }
    }
}

impl fmt::Display for RelayUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let scheme = match self.scheme {
            Scheme::Http => "http",
            Scheme::Https => "https",
        };
        write!(f, "{scheme}://{}", self.at)
    }
}

impl Settings {
    /// Returns all relays, starting with the one in `[server]` unless the list also has it.
    pub fn all_relays(&self) -> Vec<Relay> {
        let server = self.server_relay();
        let server = server.map(Relay::new);
        server.into_iter().chain(self.relays.iter().cloned()).take(RELAYS_MAX).collect()
    }

    /// Returns the relay in `[server]`, unless the list also has it.
    fn server_relay(&self) -> Option<RelayUrl> {
        let url = self.server.url.as_deref()?.parse::<RelayUrl>().ok()?;
        (!self.relays.iter().any(|relay| relay.url == url)).then_some(url)
    }

    /// Reads the entries, and returns their invite codes.
    pub(crate) fn read_relays(&mut self, file: &mut Document<'_>) -> Vec<(RelayUrl, InviteCode)> {
        const CODE: &str = "an invite code of letters, digits and hyphens";
        const URL: &str = "an address such as \"https://relay.example:8443\"";
        const KEY: &str = "the relay's key of 64 hexadecimal digits";
        const FLAG: &str = "true or false";
        const ONION: &str = "an onion service and its port, such as \"….onion:80\"";
        let (count, mut codes) = (file.entries(LIST), Vec::new());
        for i in 0..count {
            let url = file.read_entry(i, "url", URL, |value| {
                word(value, |url| url.parse::<RelayUrl>().map_err(|_| url_hint(url)))
            });
            let key = file.read_entry(i, "key", KEY, |value| word(value, key));
            let insecure = file.read_entry(i, "insecure", FLAG, flag).unwrap_or(false);
            let onion = file.read_entry(i, "onion", ONION, |value| word(value, onion));
            let code = file.read_entry(i, "invite", CODE, |value| word(value, InviteCode::parse));
            let line = file.entry_line(i);
            let Some(url) = url else {
                // If a key is misspelt, that error is already recorded and explains this one.
                if file.lacks(i, "url") {
                    file.push_error(SettingsError::RelayWithoutUrl { line });
                }
                continue;
            };
            if url.scheme == Scheme::Http && !url.is_loopback_or_onion() && !insecure {
                file.push_error(SettingsError::RelayInTheClear { line });
            }
            if self.relays.iter().any(|other| other.url.at == url.at) {
                file.push_error(SettingsError::RelayTwice { line });
            }
            codes.extend(code.map(|code| (url.clone(), code)));
            self.relays.push(Relay { url, key, insecure, onion });
        }
        // The relay in `[server]` counts as the first.
        let room = RELAYS_MAX - usize::from(self.server_relay().is_some());
        if count > room {
            let line = file.entry_line(room);
            file.push_error(SettingsError::TooManyRelays { line, max: RELAYS_MAX });
        }
        codes
    }
}

/// Suggests a correction for an invalid relay URL.
fn url_hint(text: &str) -> Hint {
    let rest = text.split_once("://").map_or(text, |(_, rest)| rest);
    match rest.parse::<RelayUrl>() {
        Ok(onion) => Hint::DidYouMean(onion.to_string()),
        Err(_) if rest.contains(".onion") => Hint::None,
        Err(_) => with_scheme(text),
    }
}

/// Checks that an onion address is well-formed. Returns `None` for any other host.
fn is_onion(host: &str) -> Option<bool> {
    let name = host.strip_suffix(".onion")?;
    let letter = |byte: u8| byte.is_ascii_lowercase() || (b'2'..=b'7').contains(&byte);
    Some(name.len() == ONION_CHARS && name.ends_with('d') && name.bytes().all(letter))
}

fn onion(text: &str) -> Result<HostPort, Hint> {
    let at: HostPort = text.parse().or(Err(Hint::None))?;
    if is_onion(&at.host) == Some(true) { Ok(at) } else { Err(Hint::None) }
}

fn key(text: &str) -> Result<[u8; 32], Hint> {
    let bytes = text.as_bytes();
    let digit = |byte: u8| char::from(byte).to_digit(16);
    let mut key = [0; 32];
    if bytes.len() != 2 * key.len() {
        return Err(Hint::None);
    }
    for (byte, pair) in key.iter_mut().zip(bytes.chunks(2)) {
        let value = digit(pair[0]).zip(digit(pair[1])).map(|(high, low)| high * 16 + low);
        *byte = value.and_then(|value| u8::try_from(value).ok()).ok_or(Hint::None)?;
    }
    Ok(key)
}

/// Formats a key for the file.
pub(crate) fn key_text(key: &[u8; 32]) -> String {
    key.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_of_relays() {
        let onion = "vww6ybal4bd7szmgncyruucpgfkqahzddi37ktceo3ah7ngmcopnpyyd.onion";
        for (text, shown, inside) in [
            ("https://Relay.Example:8443", "https://relay.example:8443", false),
            ("https://relay.example/", "https://relay.example:443", false),
            ("http://127.0.0.1:1", "http://127.0.0.1:1", true),
            ("http://[::1]", "http://[::1]:80", true),
            ("http://localhost:9", "http://localhost:9", true),
            (&format!("http://{onion}"), &format!("http://{onion}:80"), true),
            (&format!("{onion}:8443"), &format!("http://{onion}:8443"), true),
        ] {
            let url: RelayUrl = text.parse().expect(text);
            assert_eq!((url.to_string().as_str(), url.is_loopback_or_onion()), (shown, inside));
        }
        for text in [
            "relay.example",
            "ftp://relay.example",
            "https://a_b.example",
            "https://relay.example/path",
            "https://relay.example:0",
            "https://user@relay.example",
            "http://short.onion",
            &format!("https://{onion}"),
            &format!("https://{}.example", "a".repeat(60)),
        ] {
            assert_eq!(text.parse::<RelayUrl>(), Err(RelayUrlError), "{text}");
        }
        let hint = url_hint(&format!("https://{onion}:8443"));
        assert_eq!(hint, Hint::DidYouMean(format!("http://{onion}:8443")));
        assert_eq!(url_hint("short.onion:8443"), Hint::None);
    }
}
