//! Pool links, on which neither end reveals who it is (spec/wrappers.md, section 3).

use core::time::Duration;
use std::sync::Arc;

use tortalk_keys::IdentitySecret;
use tortalk_keys::link_auth::Role;
use tortalk_model::entropy::{Entropy, array};
use tortalk_model::limits::pool::POOL_LINK_VERSION;
use tortalk_model::{DeviceId, InstanceId, MonoMillis};

use super::Link;
use crate::auth::LinkSelf;
use crate::hybrid::KemSeed;
use crate::versions::SUPPORTED_VERSIONS;

pub(super) enum Purpose {
    Talk,
    /// A responder that takes these credentials if the initiator asks for a pool link.
    Either(LinkSelf),
    Pool,
}

impl Purpose {
    pub(super) const fn versions(&self, kem_seed: Option<&KemSeed>) -> &'static [u16] {
        match (self, kem_seed) {
            (Self::Pool, _) => &[POOL_LINK_VERSION],
            (_, Some(_)) => SUPPORTED_VERSIONS,
            (_, None) => &[1],
        }
    }
}

impl Link {
    /// Creates the dialling side of a pool link.
    // req: WRP-10
    pub fn to_pool(auth_within: Duration, now: MonoMillis, entropy: &mut dyn Entropy) -> Self {
        let me = throwaway(entropy);
        Self::new(Role::Initiator, me, (auth_within, None, Purpose::Pool), now, entropy)
    }

    /// Responder only: also accepts a pool link. Call before receiving anything.
    #[must_use]
    pub fn open_to_pool(mut self, entropy: &mut dyn Entropy) -> Self {
        self.purpose = Purpose::Either(throwaway(entropy));
        self
    }

    /// Returns true for a pool link. A responder knows that after the handshake.
    pub const fn is_pool(&self) -> bool {
        matches!(self.purpose, Purpose::Pool)
    }

    /// Drops all that would identify a responder, if the initiator's versions ask for a pool link.
    /// Returns true if it did.
    // req: WRP-10
    pub(super) fn become_anonymous(&mut self, offered: &[u16]) -> bool {
        let (Purpose::Either(me), [POOL_LINK_VERSION]) = (&self.purpose, offered) else {
            return false;
        };
        self.me = me.clone();
        (self.purpose, self.tags, self.kem_seed) = (Purpose::Pool, None, None);
        self.statements.clear();
        true
    }
}

fn throwaway(entropy: &mut dyn Entropy) -> LinkSelf {
    LinkSelf {
        identity: Arc::new(IdentitySecret::from_seed(array(entropy))),
        device_id: DeviceId::from_bytes(array(entropy)),
        instance_id: InstanceId::from_bytes(array(entropy)),
    }
}
