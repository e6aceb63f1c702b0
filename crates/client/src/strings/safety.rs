//! User-facing strings for Safety.

use core::fmt;

use tortalk_node::control::protocol::{
    OnionServiceState, Safety, TorLine, TorState, Way, WayLine, WayTo, WhichTor,
};

use crate::{doctor, text};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::{Stand, stand};

/// A one-line summary of Safety's state.
///
/// It is computed only here. The CLI displays it in English and the desktop app in each of its
/// languages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SafetySummary {
    /// Relays see the user's IP address.
    Off,
    /// Requested, but forbidden connections are still open.
    TurningOn,
    /// Still on, but being switched off.
    TurningOff,
    /// On, and Tor is bootstrapping.
    GettingReady {
        /// Tor's bootstrap progress.
        percent: u8,
        /// The connectivity in the meantime.
        reach: Reach,
    },
    /// On, and Tor works.
    On,
    /// On, and Tor does not work.
    CutOff(Reach),
}

/// The connectivity that remains without Tor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reach {
    /// Peers on a trusted network.
    Network,
    /// None.
    Nobody,
}

/// Summarises the state of Safety.
pub fn summary(safety: &Safety) -> SafetySummary {
    let reach = if safety.networks.iter().any(|network| network.trusted) {
        Reach::Network
    } else {
        Reach::Nobody
    };
    match (safety.on, safety.switching) {
        (false, false) => return SafetySummary::Off,
        (false, true) => return SafetySummary::TurningOn,
        (true, true) => return SafetySummary::TurningOff,
        (true, false) => {}
    }
    let tor = &safety.tor;
    // req: TOR-53
    if tor.state != TorState::Working {
        let gets_on = matches!(tor.state, TorState::Looking | TorState::Starting);
        return match tor.percent.unwrap_or(0) {
            percent if gets_on && tor.held_up.is_none() => {
                SafetySummary::GettingReady { percent, reach }
            }
            _ => SafetySummary::CutOff(reach),
        };
    }
    SafetySummary::On
}

impl fmt::Display for SafetySummary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Off => f.write_str("off: relays may see your IP address"),
            Self::TurningOn => {
                f.write_str("not on yet: closing connections that could reveal your IP address")
            }
            Self::TurningOff => f.write_str("still on, and turning off"),
            Self::GettingReady { percent, reach } => {
                write!(f, "on, and {reach} until Tor is ready ({percent} %)")
            }
            Self::On => f.write_str("on: your IP address is hidden outside the local network"),
            Self::CutOff(reach) => write!(f, "on, and {reach}: Tor is not working"),
        }
    }
}

impl fmt::Display for Reach {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            // A contact on that network can still carry a message further.
            Self::Network => "no connection leaves this network",
            Self::Nobody => "no message leaves this computer",
        })
    }
}

/// Describes the state of Safety, with the reason and remedy if Tor does not work.
pub fn headline(safety: &Safety) -> String {
    let stand = summary(safety);
    match (stand, doctor::tor_trouble(&safety.tor)) {
        (SafetySummary::CutOff(reach), Some(trouble)) => {
            format!("on, and {reach}: {}", trouble.line)
        }
        _ => stand.to_string(),
    }
}

/// Returns the persistent warning for when Safety is on and Tor is not working. The text stays the
/// same while Tor bootstraps.
pub fn warning(safety: &Safety) -> Option<String> {
    match summary(safety) {
        SafetySummary::GettingReady { reach, .. } => {
            Some(format!("Safety is on, and {reach} until Tor is ready"))
        }
        SafetySummary::CutOff(_) => Some(format!("Safety is {}", headline(safety))),
        _ => None,
    }
}

/// Describes Tor's state. For problems, see [`crate::doctor::tor_trouble`].
pub fn tor(tor: &TorLine) -> String {
    let percent = tor.percent.unwrap_or(0);
    match (tor.state, tor.which) {
        (TorState::Off, _) => "not in use".to_owned(),
        (TorState::Looking, _) => "searching for Tor".to_owned(),
        (TorState::Starting, _) => format!("starting, {percent} %"),
        (TorState::Working, Some(WhichTor::Running)) => {
            let at = text::one_line(tor.socks.as_deref().unwrap_or("?"));
            format!("working, at {at}")
        }
        (TorState::Working, _) => "working, started by torTalk".to_owned(),
        _ => "not working".to_owned(),
    }
}

/// Returns the connections as they are shown. Without Safety, no route is said to hide the user's
/// IP address, because the other side can learn it from another connection, such as to its relay.
pub fn shown_ways(safety: &Safety) -> Vec<WayLine> {
    let mut ways = safety.ways.clone();
    for line in ways.iter_mut().filter(|line| !safety.on && line.way == Way::Onion) {
        line.way = Way::Tor;
    }
    ways
}

/// Describes a connection's route. The text follows the remote party's name.
pub fn way(line: &WayLine) -> String {
    let way = match (line.way, line.what) {
        (Way::Onion, _) => "through Tor, with both ends hidden",
        (Way::Tor, _) => "through Tor",
        (Way::Network, _) => "on this computer or the local network",
        (Way::Direct, WayTo::Relay | WayTo::OtherRelay) => {
            "over the open internet: it sees your IP address"
        }
        (Way::Direct, _) => "over the open internet: they see your IP address",
        (Way::None, _) => "no route is allowed: see `tortalk doctor`",
        _ => "over a route that this version does not recognise",
    };
    if line.up { way.to_owned() } else { format!("not connected; {way}") }
}

/// Describes if contacts can reach the user without a relay, when that is relevant.
pub fn service(safety: &Safety) -> Option<&'static str> {
    match safety.onion_service {
        _ if safety.tor.state != TorState::Working => None,
        OnionServiceState::Up => {
            Some("who use Tor and have your onion address can reach you through Tor")
        }
        OnionServiceState::Announcing => {
            Some("will soon be able to reach you through Tor, without a relay")
        }
        // Without its control port, this Tor can only make outbound connections.
        _ if safety.on && safety.tor.control == Some(false) => Some(
            "can reach you only through relays, because this Tor does not let torTalk create an \
             onion service",
        ),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use tortalk_node::control::protocol::{HeldUp, NetworkLine};

    use super::*;

    fn tor_line(state: TorState) -> TorLine {
        TorLine { state, ..TorLine::default() }
    }

    fn on(tor: TorLine) -> Safety {
        Safety { on: true, tor, ..Safety::default() }
    }

    // req: TOR-53
    #[test]
    fn with_safety_on_and_no_tor_that_works_nothing_leaves_and_that_is_said() {
        let stuck = TorLine { held_up: Some(HeldUp::Blocked), ..tor_line(TorState::Starting) };
        let ready = TorLine { percent: Some(45), ..tor_line(TorState::Starting) };
        for tor in [
            tor_line(TorState::Off),
            tor_line(TorState::Looking),
            ready,
            stuck,
            tor_line(TorState::Missing),
            tor_line(TorState::Other),
        ] {
            let mut safety = on(tor);
            let said = summary(&safety).to_string();
            assert!(said.starts_with("on, and no message leaves this computer"), "{said}");
            safety.networks = vec![NetworkLine {
                interface: "wlan0".to_owned(),
                identity: String::new(),
                trusted: true,
            }];
            let said = summary(&safety).to_string();
            assert!(said.starts_with("on, and no connection leaves this network"), "{said}");
        }
        assert_eq!(summary(&on(tor_line(TorState::Working))), SafetySummary::On);
    }

    #[test]
    fn a_pending_switch_is_not_reported_as_done() {
        let working = || tor_line(TorState::Working);
        let turning = |on| Safety { on, switching: true, tor: working(), ..Safety::default() };
        assert_eq!(summary(&turning(false)), SafetySummary::TurningOn);
        assert_eq!(summary(&turning(true)), SafetySummary::TurningOff);
        assert_eq!(summary(&Safety { tor: working(), ..Safety::default() }), SafetySummary::Off);
    }

    #[test]
    fn contacts_are_not_said_to_connect_while_tor_is_down() {
        for onion_service in [OnionServiceState::Up, OnionServiceState::Announcing] {
            let said = |state| service(&Safety { onion_service, ..on(tor_line(state)) });
            assert!(said(TorState::Working).is_some());
            assert_eq!(said(TorState::Starting), None);
        }
    }

    #[test]
    fn only_safety_is_said_to_hide_the_address() {
        let line = WayLine { what: WayTo::Contact, name: String::new(), way: Way::Onion, up: true };
        let said =
            |on| way(&shown_ways(&Safety { on, ways: vec![line.clone()], ..Safety::default() })[0]);
        assert_eq!(said(true), "through Tor, with both ends hidden");
        assert_eq!(said(false), "through Tor");
    }

    #[test]
    fn a_route_says_who_sees_what() {
        let line = |what, way, up| super::way(&WayLine { what, name: String::new(), way, up });
        assert_eq!(line(WayTo::Relay, Way::Tor, true), "through Tor");
        assert_eq!(line(WayTo::Relay, Way::Tor, false), "not connected; through Tor");
        assert!(line(WayTo::Contact, Way::Direct, true).ends_with("they see your IP address"));
    }
}
