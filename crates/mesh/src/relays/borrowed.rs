//! Relays from other people's links and invites, which come and go while the node runs.
//!
//! The relay of a group's link hosts only the member mailbox, and is never among `Relays::own`,
//! from which contact cards and invites take theirs.

use std::collections::BTreeSet;

use tortalk_keys::member_card::MemberDetails;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::limits::CARD_RELAYS_MAX;
use tortalk_model::{IdentityKey, MailboxKey, Now, RelayKey};

use super::Relays;
use crate::relay_io::RelayAction;
use crate::step::Step;
use crate::store_write::{RegisteredMailbox, Write};
use crate::{Mesh, Read, Ready};

/// A relay that serves only certain groups.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct BorrowedRelay {
    /// Its address.
    pub address: RelayAddress,
    /// The ids of those groups.
    pub groups: Vec<IdentityKey>,
}

impl BorrowedRelay {
    /// Creates the entry of a relay that serves these groups.
    pub const fn new(address: RelayAddress, groups: Vec<IdentityKey>) -> Self {
        Self { address, groups }
    }
}

impl Mesh {
    /// Returns the relays of [`Self::set_borrowed_relays`] that are not also the user's own.
    pub fn borrowed_relays(&self) -> impl Iterator<Item = &BorrowedRelay> {
        self.relays.borrowed_only()
    }

    /// Supplies the relays that serve only groups. They are not stored here, so a new state machine
    /// needs them before [`Self::refresh_member_card`].
    // req: GRP-68
    pub fn set_borrowed_relays<R: Read>(
        &mut self,
        relays: Vec<BorrowedRelay>,
        now: Now,
        store: &R,
    ) -> Ready {
        let mut step = Step::new(now, store);
        for one in &relays {
            self.relays.learn_relay(&one.address);
        }
        self.relays.borrowed = relays;
        self.relays.follow_hosts(&mut step);
        step.ready
    }

    /// Stops using an adopted relay. Its connection ends once it is idle, so that a request that
    /// was withdrawn is still purged there.
    pub(crate) fn end_adoption<R: Read>(&mut self, step: &mut Step<'_, R>, relay: RelayKey) {
        self.relays.adopted.retain(|one| one.key() != relay);
        step.write(Write::PutAdoptedRelays(self.relays.adopted.clone()));
        if !self.relays.own[..self.relays.configured_count].contains(&relay) {
            self.relays.own.retain(|own| *own != relay);
        }
        self.relays.follow_hosts(step);
    }

    /// Returns the mailbox whose registration shows that this relay serves us.
    pub(super) fn main_mailbox(&self, relay: &RelayKey) -> MailboxKey {
        match &self.contact_book.members.own {
            Some((card, _)) if !self.relays.is_own(relay) => card.mailbox,
            _ => self.keyring.contact_mailbox.public(),
        }
    }
}

impl Relays {
    /// Returns the relays at which we have mailboxes: our own, and then those of groups.
    pub(crate) fn hosts(&self) -> Vec<RelayKey> {
        let borrowed = self.borrowed_only().map(|one| one.address.key());
        self.own.iter().copied().chain(borrowed).collect()
    }

    /// Lists the relays that have registered `mailbox` in a member card. A configured one makes
    /// those of links unnecessary.
    // req: GRP-39, GRP-69
    pub(crate) fn name_in_member_card(&self, details: &mut MemberDetails, mailbox: MailboxKey) {
        let has_it = |relay| self.registered.contains(&RegisteredMailbox { relay, mailbox });
        let has_configured = self.own[..self.configured_count].iter().copied().any(has_it);
        let borrowed = Vec::from_iter(
            self.borrowed_only().filter(|one| !has_configured && has_it(one.address.key())),
        );
        let all = borrowed.iter().map(|one| one.address.clone());
        details.relays = all.chain(self.own_relays_with(mailbox)).take(CARD_RELAYS_MAX).collect();
        for group in BTreeSet::from_iter(borrowed.iter().flat_map(|one| &one.groups)) {
            details.reserve(group, |relay| {
                borrowed.iter().any(|one| one.address == *relay && one.groups.contains(group))
            });
        }
    }

    fn borrowed_only(&self) -> impl Iterator<Item = &BorrowedRelay> {
        self.borrowed.iter().filter(|one| !self.is_own(&one.address.key()))
    }

    /// Keeps the hosts of our mailboxes connected, and stops pulling at all other relays.
    pub(super) fn follow_hosts<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let hosts = self.hosts();
        for (&relay, known) in &mut self.known {
            if core::mem::replace(&mut known.own, hosts.contains(&relay)) && !known.own {
                let stop = |mailbox| RelayAction::StopPull { relay, mailbox };
                step.ready.relays.extend(core::mem::take(&mut known.pulls).into_keys().map(stop));
                (known.needed_at, known.full) = (step.now.mono, false);
            }
        }
        self.mark_changed();
    }
}
