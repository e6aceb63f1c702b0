//! The TLS policy for relay connections.
//!
//! The relay proves its key inside the connection, which does not rule out a man in the middle who
//! forwards the proof and reads what follows. TLS therefore requires a certificate from a CA that
//! this host trusts, or one that the pinned relay key signs. Only the user can waive that, and only
//! for their own relays.

use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};

use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_mesh::relay_io::RelayDown;
use tortalk_settings::{HostPort, RelayUrl, Scheme};

use crate::egress::LOCALHOST;

/// The configured TLS policy of one relay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RelayTlsPolicy {
    pub(crate) authority: Authority,
    pub(crate) scheme: Scheme,
    /// True if the user allows a connection that is open to eavesdropping.
    pub(crate) insecure: bool,
    /// The adopted onion service, if any.
    pub(crate) onion: Option<Authority>,
}

/// The transport security of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TlsMode {
    Plain,
    /// TLS with a certificate that is valid for the host.
    Verified,
    /// The same, enforced although the user would accept any certificate.
    Enforced,
    /// TLS with any certificate, which protects only against passive attackers.
    Unverified,
}

/// The current TLS policies of all configured relays.
#[derive(Debug, Default)]
pub(crate) struct TlsPolicies(Mutex<Vec<RelayTlsPolicy>>);

impl TlsPolicies {
    pub(crate) const fn new(told: Vec<RelayTlsPolicy>) -> Self {
        Self(Mutex::new(told))
    }

    /// Replaces the policies. Existing connections are unaffected.
    pub(crate) fn replace(&self, other: Self) {
        *self.lock() = other.0.into_inner().unwrap_or_else(PoisonError::into_inner);
    }

    fn lock(&self) -> MutexGuard<'_, Vec<RelayTlsPolicy>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the adopted onion service of one of the user's relays.
    pub(super) fn onion_of(&self, authority: &Authority) -> Option<Authority> {
        let all = self.lock();
        all.iter().find(|told| told.authority == *authority)?.onion.clone()
    }

    /// Returns a relay's configured URL, if it is in the settings.
    pub(super) fn url_of(&self, authority: &Authority) -> Option<RelayUrl> {
        let all = self.lock();
        let told = all.iter().find(|told| told.authority == *authority)?;
        let RelayHost::Name(host) = authority.host() else { return None };
        let at = HostPort { host: host.clone(), port: authority.port() };
        Some(RelayUrl { scheme: told.scheme, at })
    }

    /// Returns the transport security for a relay. Cards and invites carry no scheme, so the
    /// default is plaintext for loopback and onion services and TLS for everything else.
    pub(super) fn mode_for(
        &self,
        authority: &Authority,
        through_tor: bool,
    ) -> Result<TlsMode, RelayDown> {
        let inside = is_private_path(authority.host());
        let all = self.lock();
        let told = all.iter().find(|told| told.authority == *authority);
        let scheme = told.map_or(if inside { Scheme::Http } else { Scheme::Https }, |t| t.scheme);
        let insecure = told.is_some_and(|told| told.insecure);
        // A Tor exit relay is untrusted.
        // req: TOR-05
        if through_tor && insecure && !inside {
            return if scheme == Scheme::Http {
                Err(RelayDown::Safety)
            } else {
                Ok(TlsMode::Enforced)
            };
        }
        // req: RLY-09
        if scheme == Scheme::Http && !inside && !insecure {
            return Err(RelayDown::NotPrivate);
        }
        Ok(match scheme {
            Scheme::Http => TlsMode::Plain,
            Scheme::Https if insecure => TlsMode::Unverified,
            Scheme::Https => TlsMode::Verified,
        })
    }
}

/// Returns true if the path needs no TLS: loopback or an onion service. A name counts as loopback
/// only if it needs no resolving.
fn is_private_path(host: &RelayHost) -> bool {
    match host {
        RelayHost::Onion(_) => true,
        RelayHost::Name(name) => is_loopback(name),
    }
}

/// Returns true if `name` is loopback, without resolving it.
pub fn is_loopback(name: &str) -> bool {
    name == LOCALHOST || name.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn authority(name: &str) -> Authority {
        Authority::new(RelayHost::Name(name.to_owned()), 8_443).unwrap()
    }

    fn policy(name: &str, scheme: Scheme, insecure: bool) -> RelayTlsPolicy {
        RelayTlsPolicy { authority: authority(name), scheme, insecure, onion: None }
    }

    // req: RLY-09
    #[test]
    fn plaintext_to_a_remote_relay_requires_insecure() {
        let ways = TlsPolicies::new(vec![
            policy("relay.test", Scheme::Http, false),
            policy("127.0.0.1", Scheme::Https, false),
            policy("198.51.100.1", Scheme::Http, true),
            policy("198.51.100.2", Scheme::Https, true),
        ]);
        for (host, way) in [
            ("relay.test", Err(RelayDown::NotPrivate)),
            ("127.0.0.1", Ok(TlsMode::Verified)),
            ("198.51.100.1", Ok(TlsMode::Plain)),
            ("198.51.100.2", Ok(TlsMode::Unverified)),
            // These are not configured.
            ("127.9.9.9", Ok(TlsMode::Plain)),
            ("::1", Ok(TlsMode::Plain)),
            ("localhost", Ok(TlsMode::Plain)),
            ("localhost.example", Ok(TlsMode::Verified)),
            ("127.0.0.1.example", Ok(TlsMode::Verified)),
            ("192.168.1.1", Ok(TlsMode::Verified)),
            ("::ffff:192.168.1.1", Ok(TlsMode::Verified)),
        ] {
            assert_eq!(ways.mode_for(&authority(host), false), way, "{host}");
        }
        let onion = Authority::new(RelayHost::Onion([1; 32]), 80).unwrap();
        assert_eq!(ways.mode_for(&onion, false), Ok(TlsMode::Plain));
        // A different port is a different relay.
        let other = Authority::new(RelayHost::Name("198.51.100.1".into()), 1).unwrap();
        assert_eq!(ways.mode_for(&other, false), Ok(TlsMode::Verified));
    }

    // req: TOR-05
    #[test]
    fn insecure_is_ignored_through_tor() {
        let ways = TlsPolicies::new(vec![
            policy("http.test", Scheme::Http, true),
            policy("https.test", Scheme::Https, true),
            policy("good.test", Scheme::Https, false),
        ]);
        for (host, way) in [
            ("http.test", Err(RelayDown::Safety)),
            ("https.test", Ok(TlsMode::Enforced)),
            ("good.test", Ok(TlsMode::Verified)),
            ("198.51.100.1", Ok(TlsMode::Verified)),
        ] {
            assert_eq!(ways.mode_for(&authority(host), true), way, "{host}");
        }
        let onion = Authority::new(RelayHost::Onion([1; 32]), 80).unwrap();
        assert_eq!(ways.mode_for(&onion, true), Ok(TlsMode::Plain));
    }
}
