//! Direct links through NATs: keeps the state machine in step with the host and the transfers, and
//! renders the state for clients.

use tortalk_api::protocol::{self as api, DirectConsent, DirectLink, DirectReason, Nat, Request};
use tortalk_mesh::punch_io::{DirectFailure, DirectObstacle, DirectState};
use tortalk_mesh::{Command, Consent, ContactStatus, Input, PunchInput};
use tortalk_model::IdentityKey;
use tortalk_model::nat::NatKind;
use tortalk_store::StoreError;

use crate::requests::{PlanError, PostCommit};
use crate::{Batch, Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Returns true if [`Self::sync_punching`] has an input for the state machine.
    pub(crate) fn is_punching_outdated(&self) -> bool {
        self.punching_inputs().next().is_some()
    }

    /// Passes on changes of Safety, of the large transfers and of the call.
    pub(crate) fn sync_punching(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        for input in self.punching_inputs().collect::<Vec<_>>() {
            self.step(batch, Input::Punch(input))?;
        }
        Ok(())
    }

    fn punching_inputs(&self) -> impl Iterator<Item = PunchInput> {
        let (mesh, is_allowed) = (&self.core.mesh, self.driver.direct_link_obstacle().is_none());
        let allowed = (mesh.is_punching_allowed() != is_allowed).then_some(is_allowed);
        let wanted = self.transfers.large_parties().chain(self.call_for_direct_link());
        let wanted = wanted.filter(|_| is_allowed).collect();
        let wanted = Some(wanted).filter(|wanted: &std::collections::BTreeSet<_>| {
            !mesh.wanted_direct_links().eq(wanted.iter().copied())
        });
        allowed.map(PunchInput::Allowed).into_iter().chain(wanted.map(PunchInput::Wanted))
    }

    /// Returns the command for a request that concerns a direct link.
    pub(crate) fn plan_direct_change(
        &mut self,
        request: &Request,
        who: &str,
    ) -> Result<(Command, PostCommit<D::SettingsChange>), PlanError> {
        let contact = self.resolve_identity(who)?;
        let command = match request {
            Request::SetDirectConsent { consent, .. } => {
                let consent = match consent {
                    DirectConsent::Never => Consent::Never,
                    DirectConsent::Ask => Consent::Ask,
                    DirectConsent::Always => Consent::Always,
                };
                Command::SetConsent { contact, consent }
            }
            Request::Connect { .. } => Command::Connect { contact },
            _ => Command::Disconnect { contact },
        };
        Ok((command, PostCommit::DirectLink(contact)))
    }

    /// Returns the lines of all accepted contacts, in the order in which they were added.
    pub(crate) fn direct_links(&mut self) -> Result<Vec<DirectLink>, StoreError> {
        let contacts = self.core.contacts()?.all().iter();
        let accepted = contacts.filter(|contact| contact.standing == ContactStatus::Accepted);
        let identities: Vec<_> = accepted.map(|contact| contact.identity).collect();
        identities.iter().map(|identity| self.direct_link(identity)).collect()
    }

    pub(crate) fn direct_link(&mut self, contact: &IdentityKey) -> Result<DirectLink, StoreError> {
        let (mut line, status) = (DirectLink::default(), self.core.mesh.direct_status(contact));
        (line.identity, line.name) = (contact.to_string(), self.core.name_of(contact)?);
        line.consent = match status.consent {
            Consent::Never => DirectConsent::Never,
            Consent::Ask => DirectConsent::Ask,
            Consent::Always => DirectConsent::Always,
        };
        (line.own_nat, line.their_nat) = (status.own_nat.map(nat), status.their_nat.map(nat));
        line.withdrawing = status.is_withdrawing;
        (line.state, line.reason) = match status.state {
            DirectState::Unavailable(obstacle) => {
                (api::DirectState::Unavailable, Some(self.obstacle_reason(obstacle)))
            }
            // Its links are closed, and its attempts end with the rebuild.
            _ if self.core.state.is_stale() => (api::DirectState::Idle, None),
            DirectState::Idle => (api::DirectState::Idle, None),
            DirectState::Suggested => (api::DirectState::Suggested, None),
            DirectState::Asked => (api::DirectState::Asked, None),
            DirectState::Waiting => (api::DirectState::Waiting, None),
            DirectState::Connecting => (api::DirectState::Connecting, None),
            DirectState::Up => (api::DirectState::Up, None),
            DirectState::Linked => (api::DirectState::Linked, None),
            DirectState::Failed(failure) => (api::DirectState::Failed, Some(reason(failure))),
        };
        Ok(line)
    }

    fn obstacle_reason(&self, obstacle: DirectObstacle) -> DirectReason {
        match obstacle {
            DirectObstacle::Disabled => {
                self.driver.direct_link_obstacle().unwrap_or(DirectReason::Other)
            }
            DirectObstacle::Never => DirectReason::Never,
            DirectObstacle::NotAccepted => DirectReason::NotAccepted,
            DirectObstacle::OldVersion => DirectReason::OldVersion,
            DirectObstacle::NoOwnRelay => DirectReason::NoOwnRelay,
            DirectObstacle::NoPeerRelay => DirectReason::NoPeerRelay,
        }
    }
}

const fn reason(failure: DirectFailure) -> DirectReason {
    match failure {
        DirectFailure::NoAnswer => DirectReason::NoAnswer,
        DirectFailure::NoPath => DirectReason::NoPath,
        DirectFailure::Busy => DirectReason::Busy,
    }
}

const fn nat(kind: NatKind) -> Nat {
    match kind {
        NatKind::NONE => Nat::None,
        NatKind::CONE => Nat::Cone,
        NatKind::SYMMETRIC => Nat::Symmetric,
        NatKind::NO_RESPONSE => Nat::NoResponse,
        NatKind::NO_SERVER => Nat::NoServer,
        _ => Nat::Unknown,
    }
}
