//! The reasons why messages have no route, with their remedies.

use tortalk_node::control::protocol::{NoRoute, NoRouteReason};

use crate::text;

const OFF_GRID: &str = "without internet, `tortalk carry` and `tortalk bundle` are further ways";

/// Describes a missing route and its remedy in one line.
pub fn no_route(waiting: &NoRoute) -> String {
    let name = text::one_line(&waiting.name);
    match waiting.reason {
        NoRouteReason::LocalInvite => format!(
            "the invite of {name} works only on the same network, through people who carry \
             messages, or by stick: if they are far away, ask for one from `tortalk address \
             --tor`, or send them yours; {OFF_GRID}"
        ),
        NoRouteReason::InviteExpired => format!(
            "the invite of {name} has expired: ask for a new one from `tortalk address --tor`"
        ),
        NoRouteReason::NeedsTor => format!(
            "reaching {name} from afar needs Tor, which is off: allow it with `tortalk tor on`"
        ),
        NoRouteReason::NoRelay => format!(
            "{name} is not nearby and has no relay, so messages wait for them or a mutual contact: \
             to talk from afar, both run `tortalk tor on`; {OFF_GRID}"
        ),
        NoRouteReason::TorNotReady => format!(
            "talking to {name} from afar needs Tor, which is not connected: keep `tortalk run` \
             running, and check `tortalk tor`"
        ),
        NoRouteReason::InviteSilent => format!(
            "the invite of {name} has not taken your request yet: both of you must be online at \
             once; if they have closed it, ask for a new one"
        ),
        NoRouteReason::Offline => format!(
            "{name} is not connected through Tor: without a relay, both of you must be online \
             at once, with `tortalk tor on` or Safety"
        ),
        NoRouteReason::NoWayBack => format!(
            "answers from {name} cannot reach you from afar, because you have no relay: add one \
             with `tortalk relays add`, or both run `tortalk tor on`"
        ),
        NoRouteReason::Invisible => format!(
            "{name} has no relay, and you make no connections while you are visible to nobody: \
             change your visibility"
        ),
        NoRouteReason::RelayFull => format!(
            "the relay of {name} has no room for your message: it is sent when they have fetched \
             earlier ones, or the relay has room again"
        ),
        _ => format!(
            "{name} is not nearby and has no usable relay or onion address, so messages wait for \
             them or a mutual contact: ask for a new invite with Tor or a relay; {OFF_GRID}"
        ),
    }
}
