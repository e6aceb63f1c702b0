//! The connection state of a relay, as text and icon.

use tortalk_node::control::protocol::{RelayState, Unreached};

use super::ViewContext;
use crate::design::icons::Icon;

/// Describes a relay's state and the reason for it. `None` is a relay that is not known yet.
pub(super) fn describe(
    scene: ViewContext<'_>,
    status: Option<(RelayState, Option<Unreached>)>,
) -> (String, Icon) {
    let (state, reason) = match status {
        // Safety has since been switched on, so Tor is used.
        Some((RelayState::Unreachable, Some(Unreached::NotDialled))) if scene.state.safety.on => {
            (RelayState::Connecting, None)
        }
        other => other.unwrap_or((RelayState::Connecting, None)),
    };
    let glyph = match (state, reason) {
        (RelayState::Up, _) => Icon::Check,
        (_, Some(Unreached::CaptivePortal)) => Icon::CloudOff,
        (RelayState::Connecting, _) | (_, Some(Unreached::Standby)) => Icon::Cloud,
        (_, Some(Unreached::AddressLimit | Unreached::Overloaded)) => Icon::TriangleAlert,
        (RelayState::Unreachable | RelayState::NoTor, _) | (_, Some(Unreached::PrivateAddress)) => {
            Icon::CloudOff
        }
        _ => Icon::TriangleAlert,
    };
    (scene.words.tr(state.text_id(reason)).into_owned(), glyph)
}

/// Prepares a description for a sentence that adds its own full stop.
pub(super) fn without_full_stop(description: &str) -> &str {
    description.trim_end_matches(['.', '…', '。', '။'])
}
