//! How a relay may be spoken to: with TLS or without.
//!
//! The relay's key is proved inside of the connection and says nothing about
//! who is in the middle of it: a man in the middle can pass the proof on and
//! read what follows. TLS therefore needs a certificate that this machine's
//! authorities stand for; only the user can say that it may be otherwise, for a
//! relay of theirs.

use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};

use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_mesh::relay::RelayDown;
use tortalk_settings::{HostPort, RelayUrl, Scheme};

use crate::egress::LOCALHOST;

/// What the settings say of a relay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Told {
    pub(crate) authority: Authority,
    pub(crate) scheme: Scheme,
    /// The user allows what others can listen to.
    pub(crate) insecure: bool,
    /// Its onion service, where one was adopted.
    pub(crate) onion: Option<Authority>,
}

/// How bytes travel on a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Way {
    Plain,
    /// TLS; the certificate is good for this host.
    Verified,
    /// The same, though the user would take any certificate.
    Insisted,
    /// TLS with whatever certificate there is: good against whoever only listens.
    Unverified,
}

/// What the settings say of all relays, as they stand now.
#[derive(Debug, Default)]
pub(crate) struct Ways(Mutex<Vec<Told>>);

impl Ways {
    pub(crate) const fn new(told: Vec<Told>) -> Self {
        Self(Mutex::new(told))
    }

    /// The settings say something else from now on. Connections that there are stay.
    pub(crate) fn replace(&self, other: Self) {
        *self.told() = other.0.into_inner().unwrap_or_else(PoisonError::into_inner);
    }

    fn told(&self) -> MutexGuard<'_, Vec<Told>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The onion service of a relay of the user's, where one was adopted.
    pub(super) fn onion_of(&self, authority: &Authority) -> Option<Authority> {
        let all = self.told();
        all.iter().find(|told| told.authority == *authority)?.onion.clone()
    }

    /// A relay as the settings name it, where they do.
    pub(super) fn url_of(&self, authority: &Authority) -> Option<RelayUrl> {
        let all = self.told();
        let told = all.iter().find(|told| told.authority == *authority)?;
        let RelayHost::Name(host) = authority.host() else { return None };
        let at = HostPort { host: host.clone(), port: authority.port() };
        Some(RelayUrl { scheme: told.scheme, at })
    }

    /// The way to a relay. Cards and invites name none: loopback and onion
    /// services are spoken to in the clear, everybody else over TLS.
    pub(super) fn to(&self, authority: &Authority, through_tor: bool) -> Result<Way, RelayDown> {
        let inside = is_inside(authority.host());
        let all = self.told();
        let told = all.iter().find(|told| told.authority == *authority);
        let scheme = told.map_or(if inside { Scheme::Http } else { Scheme::Https }, |t| t.scheme);
        let insecure = told.is_some_and(|told| told.insecure);
        // Whoever runs the last of Tor's relays can be anybody.
        // req: TOR-05
        if through_tor && insecure && !inside {
            return if scheme == Scheme::Http { Err(RelayDown::Safety) } else { Ok(Way::Insisted) };
        }
        // req: RLY-09
        if scheme == Scheme::Http && !inside && !insecure {
            return Err(RelayDown::NotPrivate);
        }
        Ok(match scheme {
            Scheme::Http => Way::Plain,
            Scheme::Https if insecure => Way::Unverified,
            Scheme::Https => Way::Verified,
        })
    }
}

/// Whether nobody in between can read: loopback, or an onion service. A name is
/// loopback only if no resolver is asked for it.
fn is_inside(host: &RelayHost) -> bool {
    match host {
        RelayHost::Onion(_) => true,
        RelayHost::Name(name) => is_loopback(name),
    }
}

/// Whether a host is this machine, without asking anybody.
pub fn is_loopback(name: &str) -> bool {
    name == LOCALHOST || name.parse::<IpAddr>().is_ok_and(|ip| ip.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn authority(name: &str) -> Authority {
        Authority::new(RelayHost::Name(name.to_owned()), 8_443).unwrap()
    }

    fn told(name: &str, scheme: Scheme, insecure: bool) -> Told {
        Told { authority: authority(name), scheme, insecure, onion: None }
    }

    // req: RLY-09
    #[test]
    fn nothing_goes_beyond_this_machine_in_the_clear_unless_the_user_says_so() {
        let ways = Ways::new(vec![
            told("relay.test", Scheme::Http, false),
            told("127.0.0.1", Scheme::Https, false),
            told("198.51.100.1", Scheme::Http, true),
            told("198.51.100.2", Scheme::Https, true),
        ]);
        for (host, way) in [
            ("relay.test", Err(RelayDown::NotPrivate)),
            ("127.0.0.1", Ok(Way::Verified)),
            ("198.51.100.1", Ok(Way::Plain)),
            ("198.51.100.2", Ok(Way::Unverified)),
            // Nothing is said of these.
            ("127.9.9.9", Ok(Way::Plain)),
            ("::1", Ok(Way::Plain)),
            ("localhost", Ok(Way::Plain)),
            ("localhost.example", Ok(Way::Verified)),
            ("127.0.0.1.example", Ok(Way::Verified)),
            ("192.168.1.1", Ok(Way::Verified)),
            ("::ffff:192.168.1.1", Ok(Way::Verified)),
        ] {
            assert_eq!(ways.to(&authority(host), false), way, "{host}");
        }
        let onion = Authority::new(RelayHost::Onion([1; 32]), 80).unwrap();
        assert_eq!(ways.to(&onion, false), Ok(Way::Plain));
        // Another port is another relay.
        let other = Authority::new(RelayHost::Name("198.51.100.1".into()), 1).unwrap();
        assert_eq!(ways.to(&other, false), Ok(Way::Verified));
    }

    // req: TOR-05
    #[test]
    fn through_tor_nothing_counts_that_the_user_allowed() {
        let ways = Ways::new(vec![
            told("http.test", Scheme::Http, true),
            told("https.test", Scheme::Https, true),
            told("good.test", Scheme::Https, false),
        ]);
        for (host, way) in [
            ("http.test", Err(RelayDown::Safety)),
            ("https.test", Ok(Way::Insisted)),
            ("good.test", Ok(Way::Verified)),
            ("198.51.100.1", Ok(Way::Verified)),
        ] {
            assert_eq!(ways.to(&authority(host), true), way, "{host}");
        }
        let onion = Authority::new(RelayHost::Onion([1; 32]), 80).unwrap();
        assert_eq!(ways.to(&onion, true), Ok(Way::Plain));
    }
}
