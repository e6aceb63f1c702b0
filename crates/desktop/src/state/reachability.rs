//! The ways in which others can find and reach the user.

use tortalk_node::RelayUrl;
use tortalk_node::control::protocol::{RelayLine, RelayState, Request, Unreached, Visible};

use super::{Effect, RequestTag, State};

pub(super) const REQUEST_OPERATORS: Effect =
    Effect::Request(Request::RelayOperators, RequestTag::SettingsPoll);

impl State {
    /// True if the node may connect to a relay without Tor, the user's own or a contact's.
    pub fn may_reveal_address(&self) -> bool {
        self.relays().iter().any(|relay| !is_onion(relay))
            || self.people.values().any(|person| person.relays > 0)
    }

    /// True if the user has configured an onion relay, for which Tor runs even with Safety off.
    pub fn has_onion_relay(&self) -> bool {
        self.relays().iter().any(|relay| is_onion(relay) && !relay.adopted)
    }

    /// True if the user has relays, and all are onion services.
    pub fn has_only_onion_relays(&self) -> bool {
        !self.relays().is_empty() && self.relays().iter().all(is_onion)
    }

    /// Returns the old and the new URL of a relay of the user that moves, until they have followed.
    pub fn relay_move(&self) -> Option<(&str, &str)> {
        let is_used = |url: &str| {
            self.relays()
                .iter()
                .any(|one| one.url.trim_end_matches('/') == url.trim_end_matches('/'))
        };
        let all = self.relay_operators.iter();
        let mut moves = all.filter_map(|one| Some((&*one.url, one.moved_to.as_deref()?)));
        moves.find(|(old, new)| {
            is_used(old) && !is_used(new) && !self.dismissed_moves.contains(*new)
        })
    }

    /// True if the user has relays, and none of them works.
    pub fn are_relays_down(&self) -> bool {
        let is_down =
            |relay: &RelayLine| !matches!(relay.state, RelayState::Up | RelayState::Connecting);
        let is_standby = |relay: &&RelayLine| relay.reason == Some(Unreached::Standby);
        !self.relays().is_empty()
            && self.relays().iter().filter(|one| !is_standby(one)).all(is_down)
    }

    /// Returns the id of the text that says why strangers nearby are not shown, if they are not.
    pub fn reason_for_hiding(&self) -> Option<&'static str> {
        match self.settings.as_ref().map_or(Visible::Everyone, |settings| settings.visibility) {
            Visible::Nobody => Some("side-hidden"),
            Visible::Contacts => Some("side-contacts-only"),
            Visible::Everyone if self.is_discovery_off() => Some("side-no-discovery"),
            Visible::Everyone => {
                let has_trusted = self.safety.networks.iter().any(|network| network.trusted);
                (self.safety.on && !has_trusted).then_some("side-untrusted")
            }
        }
    }

    /// True if the network settings rule out discovery by other computers. While a restart is
    /// pending, the node may still be using earlier ones.
    pub(crate) fn is_discovery_off(&self) -> bool {
        self.settings.as_ref().filter(|settings| !settings.restart).is_some_and(|settings| {
            let is_usable =
                |name: &String| !is_loopback(name) && settings.interfaces_here.contains(name);
            let named = settings.interfaces.as_ref();
            !(settings.beacons || settings.mdns)
                || named.is_some_and(|named| !named.iter().any(is_usable))
        })
    }

    /// True if the visibility setting turns off the links through Tor that Safety would provide.
    pub fn hides_onion_service(&self) -> bool {
        self.safety.on && self.is_invisible()
    }

    /// True if no messages can arrive until the user does something.
    pub const fn is_not_receiving(&self) -> bool {
        self.stage.waits_for_user() && !self.profile.is_open_elsewhere
    }

    /// True if a change of Safety applies only from the node's next start.
    pub(crate) fn awaits_restart_for_safety(&self) -> bool {
        self.node.lacks_chat_state && self.settings.as_ref().is_some_and(|all| all.restart)
    }

    /// True if the visibility is Nobody.
    pub fn is_invisible(&self) -> bool {
        self.settings.as_ref().is_some_and(|settings| settings.visibility == Visible::Nobody)
    }
}

pub(super) fn is_loopback(interface: &str) -> bool {
    matches!(interface, "lo" | "lo0")
}

fn is_onion(relay: &RelayLine) -> bool {
    relay.url.parse::<RelayUrl>().is_ok_and(|url| url.is_onion())
}
