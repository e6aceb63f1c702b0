//! A device's settings for direct links through NATs.

use std::collections::BTreeMap;

use tortalk_api::protocol::{DirectConsent, DirectReason};
use tortalk_model::IdentityKey;

/// The settings that the user has made. A copy of the profile includes them.
#[derive(Clone, Default)]
pub(crate) struct DirectSettings {
    /// False in runs without direct links, whose hosts never allow them.
    pub(crate) is_simulated: bool,
    pub(crate) is_safety_on: bool,
    /// The consents that the node must have stored.
    pub(crate) consents: BTreeMap<IdentityKey, DirectConsent>,
}

impl DirectSettings {
    pub(crate) fn consent(&self, contact: &IdentityKey) -> DirectConsent {
        self.consents.get(contact).copied().unwrap_or_default()
    }

    /// Returns the reason that a host with these settings allows no direct links.
    pub(super) fn obstacle(&self, is_web_page: bool) -> Option<DirectReason> {
        if !self.is_simulated || is_web_page {
            return Some(DirectReason::Offline);
        }
        self.is_safety_on.then_some(DirectReason::Safety)
    }
}
