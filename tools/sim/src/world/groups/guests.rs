//! The exposure of people without a relay to the relay of a link.

use std::collections::BTreeSet;

use tortalk_api::protocol::{GroupAction, Request, Response};
use tortalk_mesh::RelayAction;

use crate::Violation;
use crate::violation::Invariant;
use crate::world::World;

/// The choices of the users of a [`Network::Guests`](crate::groups::Network::Guests).
#[derive(Default)]
pub(super) struct Guests {
    /// Those who have used the link.
    asked: BTreeSet<usize>,
    /// True once somebody has made the relay their own, or has added an invite.
    is_chosen: bool,
}

impl World {
    pub(super) fn record_guest_request(&mut self, user: usize, request: &Request) {
        let Some(guests) = &mut self.group.guests else { return };
        match request {
            Request::GroupJoin { .. } => guests.asked.extend([user]),
            Request::KeepRelay { .. } | Request::Add { .. } => guests.is_chosen = true,
            _ => {}
        }
    }

    /// Checks a request that reaches the relay.
    pub(in crate::world) fn check_exposure(
        &self,
        device: usize,
        action: &RelayAction,
    ) -> Result<(), Violation> {
        let Some(guests) = self.group.guests.as_ref().filter(|guests| !guests.is_chosen) else {
            return Ok(());
        };
        let mailbox = match action {
            RelayAction::Deposit { envelope, .. } => envelope.header().mailbox,
            RelayAction::Pull { mailbox, .. } | RelayAction::GetCard { mailbox, .. } => *mailbox,
            _ => return Ok(()),
        };
        let seen = if device != 0 && !guests.asked.contains(&device) {
            "the link's relay sees somebody who never had the link"
        } else if self.devices[1..].iter().any(|one| one.mailboxes().contains(&mailbox)) {
            "the link's relay sees a guest's private mailbox"
        } else {
            return Ok(());
        };
        Err(self.violation(device, Invariant::Exposure, seen))
    }

    pub(in crate::world) fn keep_link_relay(&mut self, user: usize) -> Result<(), Violation> {
        let Some(Response::Routes(routes)) = self.call(user, Request::Routes)? else {
            return Ok(());
        };
        let mut urls = routes.group_relays.into_iter().map(|one| one.relay.url);
        urls.try_for_each(|url| self.call(user, Request::KeepRelay { url }).map(drop))
    }

    pub(super) fn start_other_group(&mut self, user: usize, other: usize) -> Result<(), Violation> {
        let (name, people) = ("other".to_owned(), vec![self.devices[other].identity().to_string()]);
        let created = self.call(user, Request::GroupCreate { name, people, from: None })?;
        let Some(Response::Group(line)) = created else { return Ok(()) };
        let group = format!("group:{}", line.identity);
        self.run_until(self.now + crate::time::MINUTE)?;
        let action = GroupAction::Accept;
        self.call(other, Request::GroupChange { group: group.clone(), action, who: None })?;
        for author in [user, other] {
            self.call(author, Request::Send { to: group.clone(), text: "aside".to_owned() })?;
        }
        Ok(())
    }
}
