//! The URLs under which users know a relay.

use std::net::IpAddr;

use hyper::Uri;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_tor::onion_name;
use url::Url;

use super::acme::HTTPS_PORT;
use crate::authority_text::parse_authority;

/// What turns a relay's authorities into URLs.
#[derive(Clone)]
pub(super) struct Addresses {
    /// The URL of `--moved-to` or `--domain`.
    pub(super) preferred: Option<String>,
    /// The port that clients reach without TLS.
    pub(super) plain_port: Option<u16>,
}

impl Addresses {
    /// Returns the URL for new users, if other computers can reach the relay.
    pub(super) fn link(&self, authorities: &[Authority]) -> Option<String> {
        let public = || authorities.iter().find(|authority| !is_loopback(authority));
        self.preferred.clone().or_else(|| public().map(|authority| self.url(authority)))
    }

    /// Returns the https URLs, the best first.
    pub(super) fn https_origins(&self, authorities: &[Authority]) -> Vec<Uri> {
        let urls = self.preferred.iter().cloned().chain(authorities.iter().map(|at| self.url(at)));
        urls.filter(|url| url.starts_with("https:")).filter_map(|url| url.parse().ok()).collect()
    }

    fn url(&self, authority: &Authority) -> String {
        let port = authority.port();
        match authority.host() {
            RelayHost::Name(_) if self.plain_port != Some(port) => https_url(authority),
            _ => format!("http://{}:{port}", host_of(authority)),
        }
    }
}

/// Returns the URL in the form of spec/relay.md, section 4.5.
pub(super) fn https_url(authority: &Authority) -> String {
    match (host_of(authority), authority.port()) {
        (host, HTTPS_PORT) => format!("https://{host}"),
        (host, port) => format!("https://{host}:{port}"),
    }
}

/// Parses `--moved-to`: an https URL without a path, whose scheme may be left out.
pub(super) fn parse_https(text: &str) -> Result<Authority, &'static str> {
    const EXPECTED: &str = "expected an https address without a path, such as https://new.example";
    let text = text.trim();
    let url = if text.contains("://") { text.to_owned() } else { format!("https://{text}") };
    let url = Url::parse(&url).or(Err(EXPECTED))?;
    let is_origin = url.as_str() == format!("{}/", url.origin().ascii_serialization());
    let host = url.host_str().filter(|_| url.scheme() == "https" && is_origin).ok_or(EXPECTED)?;
    let (host, port) = (host.trim_end_matches('.'), url.port().unwrap_or(HTTPS_PORT));
    let authority = parse_authority(&format!("{host}:{port}")).ok();
    authority.filter(|authority| matches!(authority.host(), RelayHost::Name(_))).ok_or(EXPECTED)
}

fn host_of(authority: &Authority) -> String {
    match authority.host() {
        RelayHost::Name(name) if name.contains(':') => format!("[{name}]"),
        RelayHost::Name(name) => name.clone(),
        RelayHost::Onion(key) => onion_name::of_key(key),
    }
}

fn is_loopback(authority: &Authority) -> bool {
    let RelayHost::Name(name) = authority.host() else { return false };
    name == "localhost" || name.parse().is_ok_and(|address: IpAddr| address.is_loopback())
}
