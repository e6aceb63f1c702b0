//! The notices that say why messages wait, and what would help.

use serde::{Deserialize, Serialize};

use super::ChatAction::{AddRelay, ChangeVisibility, ExchangeInvites, ShowTor, UseTor};
use super::{NoRouteReason, Notice, ProblemKind, Severity, Text};

/// One reason why messages of a chat, or a request to join a group, may not arrive.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ChatDelay {
    /// The contact's identity, or the group's id.
    pub identity: String,
    /// Their name.
    pub name: String,
    /// True for a group.
    pub is_group: bool,
    /// The cause and the remedies, as the chat shows them.
    pub notice: Notice,
    /// The contact's entry in `problems`, if they have one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problem: Option<ProblemKind>,
    /// The reason that a recipient has no route, if it is one of those in `routes`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<NoRouteReason>,
}

impl ProblemKind {
    /// Returns the notice about a contact with this problem. The engine adds what else it knows.
    pub fn notice(self, name: &str) -> Notice {
        let danger = |id| Notice::new(Severity::Danger, Text::new(id).with("name", name));
        let stale = |id| warning(id, name).with_action(ExchangeInvites);
        match self {
            Self::KeyDisowned => {
                danger("view-contact-key-disowned").with_detail("view-contact-key-disowned-advice")
            }
            Self::KeyRevoked => danger("view-key-revoked"),
            Self::UnprovedSuccessor => {
                danger("view-contact-unproved").with_detail("view-contact-unproved-advice")
            }
            Self::NotAccepted => warning("view-contact-not-accepted", name)
                .with_detail("view-contact-not-accepted-advice"),
            Self::NoOnionAddress => {
                stale("view-contact-no-onion").with_detail("view-route-no-address-advice")
            }
            Self::NewKeyUnconfirmed => {
                stale("view-contact-unconfirmed").with_detail("view-if-online")
            }
            Self::NoKey => stale("view-contact-no-key")
                .with_detail("view-check-clock")
                .with_detail("view-if-online"),
            Self::RelaysUnreachable => stale("view-contact-no-relay").with_detail("view-if-online"),
            Self::Unanswered | Self::Other => {
                stale("view-contact-unanswered").with_detail("view-if-online")
            }
        }
    }
}

impl NoRouteReason {
    /// Returns the notice about a person without a route. The engine adds what else it knows.
    pub fn notice(self, name: &str) -> Notice {
        let warning = |id| warning(id, name);
        let invite = |id| {
            warning(id).with_detail("view-route-no-address-advice").with_action(ExchangeInvites)
        };
        match self {
            Self::LocalInvite => invite("view-route-local-invite"),
            Self::InviteExpired => warning("view-route-invite-expired")
                .with_detail("view-route-invite-expired-advice")
                .with_action(ExchangeInvites),
            Self::NeedsTor => warning("view-route-needs-tor").with_action(UseTor),
            Self::NoRelay => warning("view-route-no-relay")
                .with_detail("view-route-offline-advice")
                .with_action(UseTor),
            Self::TorNotReady => warning("view-route-tor-not-ready").with_action(ShowTor),
            Self::InviteSilent => {
                warning("view-route-invite-silent").with_detail("view-route-invite-silent-advice")
            }
            Self::Offline => warning("view-route-offline").with_detail("view-route-offline-advice"),
            Self::NoWayBack => warning("view-route-no-way-back").with_action(AddRelay),
            Self::Invisible => warning("view-route-invisible").with_action(ChangeVisibility),
            Self::RelayFull => warning("view-route-relay-full").with_detail("view-keeps-trying"),
            Self::NoAddress | Self::Other => invite("view-route-no-address"),
        }
    }
}

fn warning(id: &str, name: &str) -> Notice {
    Notice::new(Severity::Warning, Text::new(id).with("name", name))
}
