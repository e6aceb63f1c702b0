//! The offers of calls, and the places at which a device can be met for one (spec/calls.md).

use tortalk_keys::relay::RelayAddress;
use tortalk_model::limits::FEATURE_CALLS;
use tortalk_model::{IdentityKey, MailboxKey};
use tortalk_seal::{Body, CallOffer};

use crate::mesh::CommandResult;
use crate::step::Step;
use crate::{CommandError, Mesh, Outcome, Read};

/// The ways to a device that takes calls.
#[derive(Clone)]
#[non_exhaustive]
pub struct CallRoutes {
    /// Its contact mailbox and deposit key.
    pub mailbox: (MailboxKey, [u8; 32]),
    /// Its relays.
    pub relays: Vec<RelayAddress>,
    /// True if it is linked.
    pub is_linked: bool,
    /// True if its onion service can be dialled.
    pub has_onion: bool,
}

impl Mesh {
    /// Sets if our cards say that this node takes calls. Call it before the first input.
    pub const fn set_calls(&mut self, takes_calls: bool) {
        self.takes_calls = takes_calls;
    }

    /// Returns the ways to a contact's main or linked device, if it takes calls.
    pub fn call_routes(&self, device: &IdentityKey) -> Option<CallRoutes> {
        // req: CAL-01
        let card = self.endpoint_card(device).filter(|card| card.has_feature(FEATURE_CALLS))?;
        let part = card.contact().filter(|_| self.contact_book.may_seal_to(device))?;
        Some(CallRoutes {
            mailbox: (card.contact_mailbox()?, part.deposit_key),
            relays: self.relays.current_addresses(&part.relays),
            is_linked: !self.links.open_ids_for(device).is_empty(),
            has_onion: part.onion.is_some() && self.dials_over_tor(),
        })
    }

    /// Returns the relays at which callers look for this node.
    pub fn own_call_relays(&self) -> Vec<RelayAddress> {
        let part = self.own_contact_card().and_then(|card| card.contact());
        part.map_or_else(Vec::new, |part| self.relays.current_addresses(&part.relays))
    }

    pub(crate) fn send_offer<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        offer: CallOffer,
    ) -> CommandResult {
        let devices = [to].into_iter().chain(self.devices_of(&to)).collect();
        self.links.hurry_to(devices, step.now.mono);
        self.send_content(step, to, Body::Call(offer), CommandError::NotAContact)
    }

    pub(crate) fn redial<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        device: IdentityKey,
    ) -> Outcome {
        self.queue_onion_dial(device, 1);
        self.dial_remembered(step, &device);
        self.links.request_beacon(step.now.mono);
        Outcome::Done
    }
}
