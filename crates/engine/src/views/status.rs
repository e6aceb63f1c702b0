//! The status line: whether and how messages reach a contact.

use tortalk_api::protocol::Severity::{self, Danger, Good, Neutral, Warning};
use tortalk_api::protocol::{ChatStatus, DirectState, NoRouteReason, ProblemKind};

use super::facts::Facts;
use super::waits::RequestPlace;

impl Facts {
    pub(super) fn status(&self) -> ChatStatus {
        let (severity, id) = match self.problem {
            _ if self.is_revoked => (Danger, "view-revoked"),
            _ if self.is_blocked => (Danger, "view-blocked"),
            _ if self.has_no_shared_route() => (Warning, "view-unreachable"),
            _ if self.is_unasked => (Warning, "view-request-ended"),
            _ if self.member_obstacle().is_some() => (Warning, "view-unreachable"),
            _ if self.awaits_new_card() => (Neutral, "view-not-connected"),
            _ if self.request >= RequestPlace::Device => (Neutral, "view-request-sent"),
            _ if !self.has_card => (Neutral, "view-request-pending"),
            _ if !self.is_linked => self.status_without_link(),
            Some(ProblemKind::NotAccepted) => (Warning, "view-not-their-contact"),
            _ if self.direct == DirectState::Up => (Good, "view-direct"),
            _ => (Good, "view-connected"),
        };
        let mut status = ChatStatus::new(severity, id);
        status.text = self.text(id);
        status
    }

    // req: TOR-53, INV-15
    fn status_without_link(&self) -> (Severity, &'static str) {
        let (network, has_relay) = (&self.network, !self.relays.is_empty());
        // An invisible user makes no links through Tor either, which leaves only a relay.
        let needs_tor = if self.is_invisible { has_relay } else { !network.has_trusted_network };
        let lacks_route = self.waits_for_tor()
            || self.lacks_internet()
            || self.no_route == Some(NoRouteReason::TorNotReady)
            || matches!(self.problem, Some(ProblemKind::NoOnionAddress | ProblemKind::NoKey));
        if self.is_offline() {
            (Neutral, "view-not-connected")
        } else if self.waits_for_tor() && needs_tor {
            (Warning, if has_relay { "view-waits-for-tor" } else { "view-no-tor-no-network" })
        } else if self.is_invisible && (!has_relay || self.failed_relay().is_some()) {
            // Links from before the change stay, and can carry messages.
            if self.has_carrier {
                (Neutral, "view-waits-for-contact")
            } else {
                (Warning, "view-invisible")
            }
        } else if !has_relay || self.waits_for_tor() {
            (Neutral, if lacks_route { "view-not-connected" } else { "view-away" })
        } else {
            self.relay_status()
        }
    }

    fn relay_status(&self) -> (Severity, &'static str) {
        match self.direct {
            // Nothing can be encrypted, so nothing goes to a relay.
            _ if self.problem == Some(ProblemKind::NoKey) => (Warning, "view-not-connected"),
            _ if self.failed_relay().is_some()
                || self.no_route == Some(NoRouteReason::RelayFull)
                || self.lacks_prekey
                || self.is_stuck =>
            {
                (Neutral, "view-not-connected")
            }
            _ if self.reached_relays().next().is_none() => (Neutral, "view-relay-untried"),
            DirectState::Waiting | DirectState::Connecting => (Neutral, "view-direct-pending"),
            DirectState::Failed => (Neutral, "view-direct-failed"),
            _ if self.problem == Some(ProblemKind::Unanswered) => (Neutral, "view-away"),
            // The relay works, but a notice doubts that they still read it.
            _ if self.problem.is_some() => (Neutral, "view-not-connected"),
            _ if self.has_web_page => (Good, "view-through-page"),
            _ => (Good, "view-through-relay"),
        }
    }
}
