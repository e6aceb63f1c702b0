//! The notice that says why messages may not arrive, and what would help.

use tortalk_api::protocol::ChatAction::{
    AddRelay, CarryForEveryone, ExchangeInvites, KeepRelay, SendThroughNeighbours, ShowRelays,
    TrustNetwork, UseDrive, UseTor,
};
use tortalk_api::protocol::{
    NoRouteReason, Notice, ProblemKind, RelayState, Severity, Text, TorConsent, Unreached,
};
use tortalk_mesh::MemberRequest;

use super::facts::Facts;

impl Facts {
    /// Returns the notice about the most specific cause.
    // req: REQ-55, INV-09
    pub(super) fn delay(&self) -> Option<Notice> {
        let stale = |id| self.warning(id).with_action(ExchangeInvites);
        Some(match self.problem {
            Some(kind @ ProblemKind::KeyDisowned) => kind.notice(&self.name),
            _ if self.is_revoked => ProblemKind::KeyRevoked.notice(&self.name),
            _ if self.is_blocked => return None,
            Some(kind @ ProblemKind::UnprovedSuccessor) => kind.notice(&self.name),
            _ if let Some(id) = self.member_obstacle() => {
                stale(id).with_detail("view-member-request-advice")
            }
            _ if self.has_no_shared_route() => stale("view-no-shared-route"),
            _ if self.is_unasked => stale("view-no-request"),
            Some(kind @ (ProblemKind::NotAccepted | ProblemKind::NoOnionAddress)) => {
                kind.notice(&self.name)
            }
            Some(ProblemKind::NoKey) if self.awaits_new_card() => {
                self.off_grid_if_cut_off(stale("view-awaits-new-key"))
            }
            Some(kind @ (ProblemKind::NewKeyUnconfirmed | ProblemKind::NoKey)) => {
                self.off_grid_if_cut_off(kind.notice(&self.name))
            }
            _ if let Some(notice) = self.group_relay_offer() => notice,
            // A missing route is the cause of the remaining problems.
            _ if let Some(notice) = self.route_delay() => notice,
            _ if self.lacks_mailbox() => self.warning("view-no-mailbox").with_action(AddRelay),
            None if self.lacks_prekey && !self.is_linked => {
                Notice::new(Severity::Neutral, self.text("view-awaits-prekey"))
            }
            None | Some(ProblemKind::RelaysUnreachable) => return None,
            Some(kind) => kind.notice(&self.name),
        })
    }

    /// Returns the text that says why a contact request cannot arrive through a group.
    // req: REQ-63
    pub(super) fn member_obstacle(&self) -> Option<&'static str> {
        match self.member_request? {
            MemberRequest::Refused => Some("view-member-request-refused"),
            MemberRequest::NeedsLink => Some("view-member-request-old"),
            MemberRequest::NoGroup => Some("view-member-request-no-group"),
            _ => None,
        }
    }

    /// Offers the relay of a common group, if nothing else can bring an answer.
    // req: GRP-72
    fn group_relay_offer(&self) -> Option<Notice> {
        let is_needed = self.is_waiting && !self.is_linked && !self.is_offline();
        let address = self.group_relay.as_deref().filter(|_| is_needed && !self.waits_for_tor())?;
        let text = self.text("view-group-relay-only").with("address", address);
        let notice = Notice::new(Severity::Warning, text).with_detail("view-keep-relay-means");
        Some(self.with_off_grid(notice.with_action(KeepRelay).with_action(AddRelay)))
    }

    /// Returns the notice about a missing route, to a contact or to anybody else.
    // req: INV-11
    pub(super) fn route_delay(&self) -> Option<Notice> {
        Some(match self.no_route {
            _ if self.has_no_network() => self
                .warning("view-no-network")
                .with_detail("view-no-network-hotspot")
                .with_detail("view-no-network-cable")
                .with_detail("view-no-network-drive")
                .with_action(UseDrive),
            _ if self.is_waiting && self.is_page_cut_off() => {
                self.with_off_grid(self.warning("view-no-connection"))
            }
            Some(reason @ NoRouteReason::NoWayBack) => self.missing_route(reason),
            // A message is not wrapped for strangers while its relay answers.
            Some(reason @ NoRouteReason::RelayFull) => self.with_drive(self.missing_route(reason)),
            Some(reason) => self.with_off_grid(self.missing_route(reason)),
            None if self.is_waiting && !self.is_linked && self.waits_for_tor() => {
                self.with_off_grid(self.missing_route(NoRouteReason::TorNotReady))
            }
            None => self.with_off_grid(self.relay_failure()?),
        })
    }

    /// A page is also offline when only its gateway has stopped, and it cannot use a drive.
    pub(super) fn has_no_network(&self) -> bool {
        self.is_offline() && self.is_waiting && !self.is_linked && !self.is_web_page
    }

    /// Fresh invites help only where the request that follows them has a route.
    fn off_grid_if_cut_off(&self, notice: Notice) -> Notice {
        let is_cut_off = self.is_offline() || self.waits_for_tor() || self.failed_relay().is_some();
        if is_cut_off && !self.is_linked { self.with_off_grid(notice) } else { notice }
    }

    /// Adds the ways that need no internet, as far as they can work on this host.
    pub(super) fn with_off_grid(&self, notice: Notice) -> Notice {
        let is_untrusted = self.network.has_safety && !self.network.has_trusted_network;
        self.with_drive(match self.has_pool {
            _ if !self.is_waiting || self.is_invisible || self.network.needs_relays => notice,
            _ if is_untrusted && self.network.waits_for_tor => {
                notice.with_detail("view-trust-advice").with_action(TrustNetwork)
            }
            _ if is_untrusted => notice,
            true => self.with_neighbours(notice.with_detail("view-carried-by-strangers")),
            false => self.with_neighbours(notice.with_action(CarryForEveryone)),
        })
    }

    fn with_neighbours(&self, notice: Notice) -> Notice {
        match self.errands {
            _ if !self.is_beyond_reach => notice,
            None => notice.with_action(SendThroughNeighbours),
            // A relay refuses what is dated too far ahead, and cannot say so through neighbours.
            Some(_) if self.differs_from_carriers => notice.with_detail("view-check-clock"),
            Some(status) if status.has_answer => notice.with_detail("view-neighbours-answering"),
            Some(_) => notice.with_detail("view-neighbours-waiting"),
        }
    }

    fn with_drive(&self, notice: Notice) -> Notice {
        if self.is_waiting && !self.is_web_page { notice.with_action(UseDrive) } else { notice }
    }

    fn missing_route(&self, reason: NoRouteReason) -> Notice {
        let (notice, has_tor) = (reason.notice(&self.name), self.tor != TorConsent::Unavailable);
        match reason {
            // They have given us no invite.
            NoRouteReason::LocalInvite if self.member_request.is_some() => {
                self.warning("view-route-no-relay").with_action(ExchangeInvites)
            }
            NoRouteReason::NoWayBack if has_tor => notice.with_action(UseTor),
            NoRouteReason::RelayFull if self.is_relay_busy => self
                .warning("view-route-relay-busy")
                .with_detail("view-route-relay-busy-advice")
                .with_detail("view-keeps-trying"),
            NoRouteReason::NoAddress | NoRouteReason::Other if !has_tor => {
                self.warning("view-no-tor-here").with_action(AddRelay)
            }
            _ => notice,
        }
    }

    fn relay_failure(&self) -> Option<Notice> {
        // No relay is to blame without a network.
        let has_no_network = self.network.is_offline && !self.is_web_page;
        if self.is_linked || has_no_network || self.waits_for_tor() {
            return None;
        }
        let relay = self.failed_relay()?;
        let about =
            |id| Notice::new(Severity::Warning, self.text(id).with("address", &*relay.address));
        let unusable = about("view-relay-unusable");
        Some(match (relay.state, relay.reason) {
            // A card names no scheme, so an `http://` relay shows as one that does not speak TLS.
            (_, Some(Unreached::NoTls)) => about("view-relay-plain")
                .with_detail("view-relay-plain-advice")
                .with_action(ShowRelays),
            // Fresh invites would name the same address.
            (_, Some(Unreached::PrivateAddress)) => unusable.with_detail("view-relay-private"),
            (_, Some(Unreached::Clock)) => {
                unusable.with_detail("view-check-clock").with_action(ShowRelays)
            }
            (Some(RelayState::OtherKey), _) => {
                let notice =
                    unusable.with_detail("view-relay-other-key").with_action(ExchangeInvites);
                // The new key arrives only in the answer to a fresh invite.
                let mut own = self.network.own_relays.iter();
                match own.any(|own| matches!(own.state, RelayState::Up | RelayState::Connecting)) {
                    true => notice,
                    false => notice.with_detail("view-own-relay-needed").with_action(AddRelay),
                }
            }
            // A refused connection, in contrast, shows that the way to the relay's host works.
            (_, Some(Unreached::NoRoute | Unreached::NoAddress | Unreached::TimedOut))
                if self.network.own_relays.iter().all(|own| own.state != RelayState::Up) =>
            {
                about("view-no-internet")
                    .with_detail("view-no-internet-advice")
                    .with_detail("view-relay-gone")
            }
            _ => unusable
                .with_detail("view-keeps-trying")
                .with_detail("view-if-online")
                .with_action(ExchangeInvites)
                .with_action(ShowRelays),
        })
    }

    /// True if a request waits because all of the user's relays refuse a mailbox (REQ-30).
    fn lacks_mailbox(&self) -> bool {
        let own = &self.network.own_relays;
        let is_refused = !own.is_empty() && own.iter().all(|relay| relay.state == RelayState::Full);
        is_refused && !(self.has_card || self.is_linked || self.awaits_new_card())
    }

    pub(super) fn warning(&self, id: &str) -> Notice {
        Notice::new(Severity::Warning, self.text(id))
    }

    pub(super) fn text(&self, id: &str) -> Text {
        Text::new(id).with("name", &*self.name)
    }
}
