//! Chooses the text of a relay's state.

use crate::protocol::{RelayState, Unreached};

impl RelayState {
    /// Returns the id of the message in the [catalogue](crate::protocol::Text::catalogue) that
    /// describes this state, its cause and the remedy. The message has no arguments.
    pub const fn text_id(self, reason: Option<Unreached>) -> &'static str {
        match (self, reason) {
            (Self::Up, _) => "relay-up",
            (_, Some(Unreached::CaptivePortal)) => "relay-captive-portal",
            (Self::Connecting, _) => "relay-connecting",
            (_, Some(Unreached::PrivateAddress)) => "relay-private-address",
            (Self::NotPrivate | Self::Safety, Some(reason)) => tls_id(self, reason),
            (Self::Unreachable | Self::Full, Some(reason)) if let Some(id) = refusal_id(reason) => {
                id
            }
            (Self::OtherKey, _) => "relay-other-key",
            (Self::NotARelay, _) => "relay-no-relay",
            (Self::NotPrivate, _) => "relay-not-private",
            (Self::NoTor, _) => "relay-no-tor",
            (Self::Safety, _) => "relay-safety",
            (Self::Full, _) => "relay-full",
            (Self::Unreachable, Some(Unreached::Refused)) => "relay-refused",
            (Self::Unreachable, Some(Unreached::TimedOut)) => "relay-silent",
            (Self::Unreachable, Some(Unreached::NoRoute)) => "relay-no-way",
            (Self::Unreachable, Some(Unreached::NoAddress)) => "relay-no-address",
            (Self::Unreachable, Some(Unreached::NotDialled)) => "relay-not-dialled",
            (Self::Unreachable, Some(Unreached::Standby)) => "relay-standby",
            _ => "relay-unreachable",
        }
    }
}

/// Returns the message for the reason that a relay gave for refusing this node.
const fn refusal_id(reason: Unreached) -> Option<&'static str> {
    Some(match reason {
        Unreached::AddressLimit => "relay-address-limit",
        Unreached::Overloaded => "relay-overloaded",
        Unreached::InviteRequired => "relay-invite-required",
        Unreached::InviteInvalid => "relay-invite-invalid",
        Unreached::RegistrationClosed => "relay-closed",
        _ => return None,
    })
}

/// Returns the message for a relay that was rejected for lack of valid TLS.
const fn tls_id(state: RelayState, reason: Unreached) -> &'static str {
    match reason {
        Unreached::Clock => "relay-clock",
        Unreached::NoAuthorities => "relay-no-authorities",
        // The user has allowed the relay's own faults, so only Safety keeps it unused.
        _ if matches!(state, RelayState::Safety) => "relay-safety",
        Unreached::Expired => "relay-expired",
        Unreached::NotYetValid => "relay-not-yet-valid",
        Unreached::OtherName => "relay-other-name",
        Unreached::UnknownIssuer => "relay-unknown-issuer",
        Unreached::NoTls => "relay-no-tls",
        Unreached::OtherTls => "relay-other-tls",
        Unreached::InTheClear => "relay-in-the-clear",
        _ => state.text_id(None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_relay_that_names_its_reason_for_refusing_is_not_called_full() {
        let id = |reason| RelayState::Full.text_id(reason);
        assert_eq!(id(Some(Unreached::InviteRequired)), "relay-invite-required");
        assert_eq!(id(Some(Unreached::RegistrationClosed)), "relay-closed");
        assert_eq!(id(None), "relay-full");
    }
}
