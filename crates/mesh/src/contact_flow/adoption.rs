//! Adopting a relay or giving it up outside a request, and the cards that follow from that.

use tortalk_keys::relay::RelayAddress;
use tortalk_model::{Now, RelayKey};

use crate::step::Step;
use crate::{Mesh, Read, Ready};

impl Mesh {
    /// Makes relays the user's own, unless they have configured any.
    pub fn adopt<R: Read>(&mut self, relays: &[RelayAddress], now: Now, store: &R) -> Ready {
        let mut step = Step::new(now, store);
        self.adopt_more_relays(&mut step, relays);
        self.refresh_own_cards(&mut step);
        step.ready
    }

    /// Stops using an adopted relay, and issues cards without it.
    // req: INV-18
    pub fn give_up_relay<R: Read>(&mut self, relay: RelayKey, now: Now, store: &R) -> Ready {
        let mut step = Step::new(now, store);
        self.end_adoption(&mut step, relay);
        self.refresh_own_cards(&mut step);
        step.ready
    }
}
