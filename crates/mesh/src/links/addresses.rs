//! The addresses at which contacts have answered, for networks where discovery is unreliable.

use core::net::{IpAddr, SocketAddr};
use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_keys::link_auth::Role;
use tortalk_model::limits::FEATURE_DROPS;
use tortalk_model::{IdentityKey, MonoMillis};

use super::hints::AddressSource;
use crate::step::Step;
use crate::{Mesh, Read, Transport};

/// The interval between dials to the remembered addresses of contacts with waiting messages.
const REDIAL_INTERVAL: Duration = Duration::from_secs(60);
/// Maximum entered addresses. A host name can resolve to new ones indefinitely.
const ENTERED_MAX: usize = 1024;

#[derive(Default)]
pub(super) struct Addresses {
    network: Option<[u8; 32]>,
    entered: BTreeSet<SocketAddr>,
    next_redial: MonoMillis,
}

impl Mesh {
    /// Records an address from the user. Returns true if a contact has answered there.
    pub(super) fn record_entered(&mut self, address: SocketAddr) -> bool {
        let entered = &mut self.links.addresses.entered;
        if entered.len() >= ENTERED_MAX {
            entered.clear();
        }
        entered.insert(address);
        self.contact_book.all().any(|known| known.off_grid.address == Some(address))
    }

    /// Stores the addresses of the links that we have dialled to contacts.
    pub(crate) fn remember_addresses<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let Addresses { network, entered, .. } = &self.links.addresses;
        for link in self.links.open.values_mut().filter(|link| !link.is_remembered) {
            // The tag check passes only for a peer that has accepted us and supports tags, which
            // all versions with this feature do.
            if let (Role::Initiator, Transport::Address(address)) = (link.role, link.transport)
                && !address.ip().is_loopback()
                && link.proved.len() > 1
                && (network.is_some() || entered.contains(&address))
                && let Some(known) = self.contact_book.get_mut(&link.peer.identity)
                && known.has_feature(FEATURE_DROPS)
            {
                link.is_remembered = true;
                let is_entered = entered.contains(&address);
                // An entered address that is forgotten would lose its tag check.
                if is_entered || !known.off_grid.address.is_some_and(|old| entered.contains(&old)) {
                    known.update_off_grid(step, |state| {
                        state.address = Some(address);
                        state.network = network.filter(|_| !is_entered);
                    });
                }
            }
        }
    }

    pub(crate) fn forget_address<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        ip: Option<IpAddr>,
        port: u16,
    ) {
        let is_meant = |at: SocketAddr| at.port() == port && ip.is_none_or(|ip| ip == at.ip());
        for known in self.contact_book.all_mut() {
            if known.off_grid.address.is_some_and(is_meant) {
                known.update_off_grid(step, |state| (state.address, state.network) = (None, None));
            }
        }
        // An address that still leads to a contact keeps its tag check.
        for link in self.links.open.values_mut() {
            if let Transport::Address(at) = link.transport
                && self.links.addresses.entered.contains(&at)
            {
                link.is_remembered = false;
            }
        }
    }

    pub(crate) fn on_networks<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        network: Option<[u8; 32]>,
    ) -> Result<(), R::Error> {
        if core::mem::replace(&mut self.links.addresses.network, network) != network {
            self.links.addresses.next_redial = MonoMillis(0);
        }
        self.redial_remembered(step)
    }

    /// Dials a contact where they last answered on this network.
    pub(crate) fn dial_remembered<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
    ) {
        let network = self.links.addresses.network;
        let known =
            self.contact_book.get(contact).filter(|_| self.contact_book.is_accepted(contact));
        let here = known.filter(|known| network.is_some() && known.off_grid.network == network);
        if let Some(address) = here.and_then(|known| known.off_grid.address) {
            self.on_peer_address(step, address, AddressSource::Memory);
        }
    }

    /// Dials the contacts for whom something waits, where they last answered on this network.
    // req: DSC-49
    pub(crate) fn redial_remembered<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let Addresses { network, next_redial, .. } = &mut self.links.addresses;
        if network.is_none() || step.now.mono < *next_redial {
            return Ok(());
        }
        *next_redial = step.now.mono + REDIAL_INTERVAL;
        let here = self.contact_book.all().filter(|known| known.off_grid.network == *network);
        let here = here.filter_map(|known| Some((known.contact.identity, known.off_grid.address?)));
        for (contact, address) in here.collect::<Vec<_>>() {
            if self.contact_book.is_accepted(&contact)
                && self.links.open_ids_for(&contact).is_empty()
                && !step.store.oldest_unfinished(&contact, 1)?.is_empty()
            {
                self.on_peer_address(step, address, AddressSource::Memory);
            }
        }
        Ok(())
    }
}
