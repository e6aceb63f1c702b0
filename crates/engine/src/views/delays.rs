//! The notice that says why messages may not arrive, and what would help.

use tortalk_api::protocol::ChatAction::{
    AddRelay, CarryForEveryone, ChangeVisibility, ExchangeInvites, ShowRelays, ShowTor, UseDrive,
    UseTor,
};
use tortalk_api::protocol::{
    NoRouteReason, Notice, ProblemKind, RelayState, Severity, Text, TorConsent, Unreached,
};

use super::facts::Facts;

impl Facts {
    /// Returns the notice about the most specific cause.
    // req: REQ-55, INV-09
    pub(super) fn delay(&self) -> Option<Notice> {
        let danger = |id| Notice::new(Severity::Danger, self.text(id));
        let stale = |id| self.warning(id).with_action(ExchangeInvites);
        Some(match self.problem {
            Some(ProblemKind::KeyDisowned) => {
                danger("view-contact-key-disowned").with_detail("view-contact-key-disowned-advice")
            }
            _ if self.is_revoked => danger("view-key-revoked"),
            _ if self.is_blocked => return None,
            Some(ProblemKind::UnprovedSuccessor) => {
                danger("view-contact-unproved").with_detail("view-contact-unproved-advice")
            }
            _ if self.has_no_shared_route() => stale("view-no-shared-route"),
            _ if self.is_unasked => stale("view-no-request"),
            Some(ProblemKind::NotAccepted) => self
                .warning("view-contact-not-accepted")
                .with_detail("view-contact-not-accepted-advice"),
            Some(ProblemKind::NoOnionAddress) => {
                stale("view-contact-no-onion").with_detail("view-route-no-address-advice")
            }
            Some(ProblemKind::NewKeyUnconfirmed) => {
                stale("view-contact-unconfirmed").with_detail("view-if-online")
            }
            Some(ProblemKind::NoKey) if self.awaits_new_card() => stale("view-awaits-new-key"),
            Some(ProblemKind::NoKey) => stale("view-contact-no-key")
                .with_detail("view-check-clock")
                .with_detail("view-if-online"),
            // A missing route is the cause of the remaining problems.
            _ if self.has_no_network() => {
                let notice = self.warning("view-no-network").with_detail("view-no-network-hotspot");
                notice
                    .with_detail("view-no-network-cable")
                    .with_detail("view-no-network-drive")
                    .with_action(UseDrive)
            }
            _ if let Some(reason @ (NoRouteReason::NoWayBack | NoRouteReason::RelayFull)) =
                self.no_route =>
            {
                self.missing_route(reason)
            }
            _ if let Some(reason) = self.no_route => {
                self.with_strangers(self.missing_route(reason))
            }
            _ if let Some(notice) = self.relay_failure() => self.with_strangers(notice),
            _ if self.lacks_mailbox() => self.warning("view-no-mailbox").with_action(AddRelay),
            None if self.lacks_prekey && !self.is_linked => {
                Notice::new(Severity::Neutral, self.text("view-awaits-prekey"))
            }
            None | Some(ProblemKind::RelaysUnreachable) => return None,
            Some(_) => stale("view-contact-unanswered").with_detail("view-if-online"),
        })
    }

    /// A page is also offline when only its gateway has stopped, and it cannot use a drive.
    fn has_no_network(&self) -> bool {
        self.is_offline() && self.is_waiting && !self.is_linked && !self.is_web_page
    }

    /// Offers carrying for everyone where it can work, or says that it is in use.
    fn with_strangers(&self, notice: Notice) -> Notice {
        let is_untrusted = self.network.has_safety && !self.network.has_trusted_network;
        match self.has_pool {
            _ if !self.is_waiting
                || self.is_invisible
                || self.network.needs_relays
                || is_untrusted =>
            {
                notice
            }
            true => notice.with_detail("view-carried-by-strangers"),
            false => notice.with_action(CarryForEveryone),
        }
    }

    fn missing_route(&self, reason: NoRouteReason) -> Notice {
        let invite = |id| {
            self.warning(id)
                .with_detail("view-route-no-address-advice")
                .with_action(ExchangeInvites)
        };
        let has_tor = self.tor != TorConsent::Unavailable;
        match reason {
            NoRouteReason::LocalInvite => invite("view-route-local-invite"),
            NoRouteReason::InviteExpired => self
                .warning("view-route-invite-expired")
                .with_detail("view-route-invite-expired-advice")
                .with_action(ExchangeInvites),
            NoRouteReason::NeedsTor => self.warning("view-route-needs-tor").with_action(UseTor),
            NoRouteReason::NoRelay => self
                .warning("view-route-no-relay")
                .with_detail("view-route-offline-advice")
                .with_action(UseTor),
            NoRouteReason::TorNotReady => {
                self.warning("view-route-tor-not-ready").with_action(ShowTor)
            }
            NoRouteReason::InviteSilent => self
                .warning("view-route-invite-silent")
                .with_detail("view-route-invite-silent-advice"),
            NoRouteReason::Offline => {
                self.warning("view-route-offline").with_detail("view-route-offline-advice")
            }
            NoRouteReason::NoWayBack => {
                let notice = self.warning("view-route-no-way-back").with_action(AddRelay);
                if has_tor { notice.with_action(UseTor) } else { notice }
            }
            NoRouteReason::Invisible => {
                self.warning("view-route-invisible").with_action(ChangeVisibility)
            }
            NoRouteReason::RelayFull => {
                self.warning("view-route-relay-full").with_detail("view-keeps-trying")
            }
            _ if has_tor => invite("view-route-no-address"),
            _ => self.warning("view-no-tor-here").with_action(AddRelay),
        }
    }

    fn relay_failure(&self) -> Option<Notice> {
        // No relay is to blame without a network.
        if self.is_linked || self.network.is_offline || self.waits_for_tor() {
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
            _ => unusable
                .with_detail("view-keeps-trying")
                .with_detail("view-if-online")
                .with_action(ShowRelays),
        })
    }

    /// True if a request waits because all of the user's relays refuse a mailbox (REQ-30).
    fn lacks_mailbox(&self) -> bool {
        let own = &self.network.own_relays;
        let is_refused = !own.is_empty() && own.iter().all(|relay| relay.state == RelayState::Full);
        is_refused && !(self.has_card || self.is_linked || self.awaits_new_card())
    }

    fn warning(&self, id: &str) -> Notice {
        Notice::new(Severity::Warning, self.text(id))
    }

    fn text(&self, id: &str) -> Text {
        Text::new(id).with("name", &*self.name)
    }
}
