//! User-facing reasons why relays are unreachable or unused. They do not affect the state machine.

use std::collections::BTreeMap;
use std::io;
use std::sync::{Mutex, MutexGuard, PoisonError};

use tokio_rustls::rustls::pki_types::UnixTime;
use tokio_rustls::rustls::{AlertDescription, CertificateError, Error as TlsError};
use tortalk_api::protocol::Unreached;
use tortalk_keys::relay::Authority;
use tortalk_mesh::relay_io::RelayDown;
use tortalk_model::UnixMillis;
use tortalk_tor::socks::ConnectError;

use super::tls::NoAuthorities;

/// Maximum relays whose reason is recorded. A user has far fewer.
const REASONS_MAX: usize = 64;

/// The last failure reason of each unreachable or unused relay.
#[derive(Debug, Default)]
pub(crate) struct FailureReasons(Mutex<BTreeMap<Authority, Cause>>);

/// A failure reason, before it is known whose clock is right.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cause {
    Plain(Unreached),
    /// By this host's clock, the certificate expired at this time.
    GoodUntil(UnixMillis),
    /// By this host's clock, the certificate becomes valid at this time.
    GoodFrom(UnixMillis),
}

impl From<Unreached> for Cause {
    fn from(reason: Unreached) -> Self {
        Self::Plain(reason)
    }
}

impl Cause {
    /// Resolves the reason. `time` is the current time according to peers, if any are connected.
    fn resolve(self, time: Option<UnixMillis>) -> Unreached {
        match (self, time) {
            (Self::Plain(reason), _) => reason,
            (Self::GoodUntil(end), Some(time)) if time <= end => Unreached::Clock,
            (Self::GoodUntil(_), _) => Unreached::Expired,
            // A server rarely presents a certificate that is not yet valid, so otherwise suspect
            // our clock.
            (Self::GoodFrom(begin), Some(time)) if time < begin => Unreached::NotYetValid,
            (Self::GoodFrom(_), _) => Unreached::Clock,
        }
    }
}

impl FailureReasons {
    /// Clears the reason after a successful connection.
    pub(super) fn forget(&self, authority: &Authority) {
        self.lock().remove(authority);
    }

    /// Records a failure reason.
    pub(super) fn record(&self, authority: &Authority, cause: impl Into<Cause>) {
        let mut reasons = self.lock();
        if reasons.len() < REASONS_MAX || reasons.contains_key(authority) {
            reasons.insert(authority.clone(), cause.into());
        }
    }

    /// Returns the reason, judged by the peers' time if available.
    pub(super) fn get(&self, authority: &Authority, time: Option<UnixMillis>) -> Option<Unreached> {
        self.lock().get(authority).map(|cause| cause.resolve(time))
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<Authority, Cause>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Maps a dial error to the state machine's reason.
pub(super) fn down(error: &io::Error) -> RelayDown {
    match from_dial_error(error) {
        Unreached::NoTor => RelayDown::NoTor,
        _ => RelayDown::Unreachable,
    }
}

/// Classifies a dial error.
pub(super) fn from_dial_error(error: &io::Error) -> Unreached {
    let inner = error.get_ref().and_then(|inner| inner.downcast_ref::<ConnectError>());
    if let Some(ConnectError::NoTor | ConnectError::Broken(_)) = inner {
        return Unreached::NoTor;
    }
    // This host's network has a route: it has reached Tor.
    if inner == Some(&ConnectError::NotReached) {
        return Unreached::Other;
    }
    match error.kind() {
        io::ErrorKind::ConnectionRefused => Unreached::Refused,
        io::ErrorKind::TimedOut => Unreached::TimedOut,
        io::ErrorKind::HostUnreachable | io::ErrorKind::NetworkUnreachable => Unreached::NoRoute,
        io::ErrorKind::NotFound => Unreached::NoAddress,
        io::ErrorKind::Unsupported => Unreached::NotDialled,
        _ => Unreached::Other,
    }
}

/// Classifies a TLS error. Returns `None` if the underlying connection failed.
pub(super) fn from_tls_error(error: &io::Error) -> Option<Cause> {
    if error.get_ref().is_some_and(|inner| inner.is::<NoAuthorities>()) {
        return Some(Unreached::NoAuthorities.into());
    }
    let inner = error.get_ref().and_then(|inner| inner.downcast_ref::<TlsError>());
    let Some(inner) = inner else {
        let is_about_tls =
            matches!(error.kind(), io::ErrorKind::InvalidData | io::ErrorKind::InvalidInput);
        return is_about_tls.then_some(Unreached::OtherTls.into());
    };
    Some(match inner {
        TlsError::InvalidCertificate(why) => from_certificate_error(why),
        // This is not a TLS record, so the server speaks another protocol.
        TlsError::InvalidMessage(_) => Unreached::NoTls.into(),
        TlsError::AlertReceived(AlertDescription::UnrecognisedName) => Unreached::OtherName.into(),
        _ => Unreached::OtherTls.into(),
    })
}

fn from_certificate_error(why: &CertificateError) -> Cause {
    let ms = |time: &UnixTime| UnixMillis(time.as_secs().saturating_mul(1_000));
    match why {
        CertificateError::ExpiredContext { not_after, .. } => Cause::GoodUntil(ms(not_after)),
        CertificateError::Expired => Unreached::Expired.into(),
        CertificateError::NotValidYetContext { not_before, .. } => Cause::GoodFrom(ms(not_before)),
        CertificateError::NotValidYet => Unreached::Clock.into(),
        CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
            Unreached::OtherName.into()
        }
        // Self-signed certificates are often CA certificates. The library has a separate error for
        // that, but to users it is the same.
        _ => Unreached::UnknownIssuer.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn peer_time_decides_whose_clock_is_wrong() {
        let (end, begin) = (Cause::GoodUntil(UnixMillis(10)), Cause::GoodFrom(UnixMillis(10)));
        assert_eq!(end.resolve(None), Unreached::Expired);
        assert_eq!(end.resolve(Some(UnixMillis(11))), Unreached::Expired);
        assert_eq!(end.resolve(Some(UnixMillis(9))), Unreached::Clock);
        assert_eq!(begin.resolve(None), Unreached::Clock);
        assert_eq!(begin.resolve(Some(UnixMillis(11))), Unreached::Clock);
        assert_eq!(begin.resolve(Some(UnixMillis(9))), Unreached::NotYetValid);
    }
}
