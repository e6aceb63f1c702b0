//! The connection state of a relay, as text and icon.

use tortalk_node::control::protocol::{RelayState, Unreached};

use super::ViewContext;
use crate::design::icons::Icon;

/// Describes a relay's state and the reason for it. `None` is a relay that is not known yet.
pub(super) fn describe(
    scene: ViewContext<'_>,
    status: Option<(RelayState, Option<Unreached>)>,
) -> (String, Icon) {
    let safety = scene.state.safety.on;
    let (id, glyph) = match status {
        Some((RelayState::Up, _)) => ("up", Icon::Check),
        Some((_, Some(Unreached::CaptivePortal))) => ("captive-portal", Icon::CloudOff),
        Some((state, Some(Unreached::PrivateAddress))) if state != RelayState::Connecting => {
            ("private-address", Icon::CloudOff)
        }
        Some((RelayState::Unreachable | RelayState::Full, Some(reason)))
            if let Some(id) = refusal(reason) =>
        {
            (id, Icon::TriangleAlert)
        }
        Some((RelayState::NoTor, _)) => ("no-tor", Icon::CloudOff),
        Some((state @ (RelayState::NotPrivate | RelayState::Safety), reason)) => {
            (not_private(state, reason), Icon::TriangleAlert)
        }
        // Safety has since been switched on, so Tor is used.
        Some((_, Some(Unreached::NotDialled))) if safety => ("connecting", Icon::Cloud),
        Some((_, Some(Unreached::NotDialled))) => ("not-dialled", Icon::CloudOff),
        None | Some((RelayState::Connecting, _)) => ("connecting", Icon::Cloud),
        Some((RelayState::Unreachable, reason)) => match reason {
            Some(Unreached::Refused) => ("refused", Icon::CloudOff),
            Some(Unreached::TimedOut) => ("silent", Icon::CloudOff),
            Some(Unreached::NoRoute) => ("no-way", Icon::CloudOff),
            Some(Unreached::NoAddress) => ("no-address", Icon::CloudOff),
            _ => ("unreachable", Icon::CloudOff),
        },
        Some((RelayState::OtherKey, _)) => ("other-key", Icon::TriangleAlert),
        Some((RelayState::NotARelay, _)) => ("no-relay", Icon::TriangleAlert),
        Some((RelayState::Full, _)) => ("full", Icon::TriangleAlert),
        Some(_) => ("unreachable", Icon::CloudOff),
    };
    (scene.words.tr(&format!("settings-relay-{id}")).into_owned(), glyph)
}

/// Returns the message id suffix for the reason that a relay gave for refusing this node.
const fn refusal(reason: Unreached) -> Option<&'static str> {
    Some(match reason {
        Unreached::AddressLimit => "address-limit",
        Unreached::Overloaded => "overloaded",
        Unreached::InviteRequired => "invite-required",
        Unreached::InviteInvalid => "invite-invalid",
        Unreached::RegistrationClosed => "closed",
        _ => return None,
    })
}

/// Prepares a description for a sentence that adds its own full stop.
pub(super) fn without_full_stop(description: &str) -> &str {
    description.trim_end_matches(['.', '。', '။'])
}

/// Returns the message id suffix that explains why a relay is not used over a connection open to
/// eavesdropping.
const fn not_private(state: RelayState, reason: Option<Unreached>) -> &'static str {
    match reason {
        Some(Unreached::Clock) => "clock",
        Some(Unreached::NoAuthorities) => "no-authorities",
        // The user has allowed the relay's own faults, so only Safety keeps it unused.
        _ if matches!(state, RelayState::Safety) => "safety",
        Some(Unreached::Expired) => "expired",
        Some(Unreached::NotYetValid) => "not-yet-valid",
        Some(Unreached::OtherName) => "other-name",
        Some(Unreached::UnknownIssuer) => "unknown-issuer",
        Some(Unreached::NoTls) => "no-tls",
        Some(Unreached::OtherTls) => "other-tls",
        Some(Unreached::InTheClear) => "in-the-clear",
        _ => "not-private",
    }
}
