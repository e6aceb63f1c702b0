//! Performs the [actions on direct links](DirectAction), and checks the state in which they end.

use tortalk_api::protocol::{DirectConsent, DirectLink, DirectState, ErrorKind, Request, Response};
use tortalk_mesh::ContactStatus;
use tortalk_model::IdentityKey;
use tortalk_model::limits::nat::{READY_LIFE, REQUEST_LIFE, REQUEST_PERIOD};

use crate::device::PendingCommand;
use crate::direct::DirectAction;
use crate::life::LifeStep;
use crate::time::{DAY, MINUTE, SECOND};
use crate::violation::{Invariant, Violation};
use crate::world::World;
use crate::world::punching::Choice;

/// Time in which a link comes up once both users have agreed. Each side gathers for up to 1 s.
const LINK_UP_WITHIN_MS: u64 = 6 * SECOND;

impl World {
    pub(super) fn act_on_direct_link(
        &mut self,
        step: LifeStep,
        action: DirectAction,
    ) -> Result<(), Violation> {
        let LifeStep { actor, contact, .. } = step;
        self.ensure_running(actor)?;
        match action {
            DirectAction::Never => self.change_consent(actor, contact, DirectConsent::Never)?,
            DirectAction::Ask => self.change_consent(actor, contact, DirectConsent::Ask)?,
            DirectAction::Always => self.change_consent(actor, contact, DirectConsent::Always)?,
            DirectAction::Connect => self.connect_directly(actor, contact)?,
            DirectAction::ConnectBoth => {
                self.connect_directly(actor, contact)?;
                self.connect_directly(contact, actor)?;
            }
            DirectAction::Agree => self.agree(actor, contact)?,
            DirectAction::Disconnect => self.disconnect_directly(actor, contact)?,
            DirectAction::Safety => {
                self.set_safety(actor, !self.devices[actor].direct.is_safety_on);
                self.await_response(actor)?;
            }
            DirectAction::Visit => self.move_device(actor, self.devices[contact].place),
            DirectAction::SendHuge => self.send_huge_file(actor, contact)?,
            DirectAction::DayLater => self.replay_a_day_later()?,
            DirectAction::LoseSignal
            | DirectAction::RepeatSignal
            | DirectAction::DelaySignal
            | DirectAction::OfferPrivate
            | DirectAction::GatheringFails
            | DirectAction::DriverHangs
            | DirectAction::NoPath => {
                let target = step.target.unwrap_or(0);
                self.disconnect_directly(actor, contact)?;
                self.run_until(self.now + SECOND)?;
                self.punching.faults.insert(actor, (action, target % 2));
                let [offerer, answerer] =
                    if target & 2 == 0 { [actor, contact] } else { [contact, actor] };
                self.agree(offerer, answerer)?;
            }
        }
        self.check_direct_settings()
    }

    /// Checks that all attempts of the reunited users end, and that a new one then succeeds.
    pub(super) fn check_direct_links(&mut self) -> Result<(), Violation> {
        if !self.punching.is_active {
            return Ok(());
        }
        self.record_trace(format_args!("--- the attempts end"));
        self.punching.faults.clear();
        self.check_direct_settings()?;
        // A delayed request can still start an attempt.
        self.run_until(self.now + REQUEST_PERIOD)?;
        let deadline = self.now + REQUEST_LIFE + READY_LIFE;
        while let Some((user, state)) = self.attempt_under_way()? {
            if self.now > deadline {
                let seen = format!("an attempt stays in the state {state:?}");
                return Err(self.violation(user, Invariant::Bounded, seen));
            }
            self.run_until(self.now + 10 * MINUTE)?;
        }
        let coverage = self.punching.coverage;
        for (user, contact) in self.relations().into_iter().filter(|(one, other)| one < other) {
            if !self.devices[user].is_web_page() && !self.devices[contact].is_web_page() {
                self.check_link_comes_up(user, contact)?;
            }
        }
        self.punching.coverage = coverage;
        Ok(())
    }

    fn check_link_comes_up(&mut self, one: usize, other: usize) -> Result<(), Violation> {
        self.record_trace(format_args!("--- n{one} and n{other} connect"));
        for (user, contact) in [(one, other), (other, one)] {
            self.set_safety(user, false);
            self.change_consent(user, contact, DirectConsent::Ask)?;
            self.disconnect_directly(user, contact)?;
        }
        self.pause()?;
        self.connect_directly(one, other)?;
        self.connect_directly(other, one)?;
        self.run_until(self.now + LINK_UP_WITHIN_MS)?;
        for (user, contact) in [(one, other), (other, one)] {
            let link = self.direct_link(user, contact)?;
            let state = link.map(|link| (link.state, link.reason));
            if !matches!(state, Some((DirectState::Up | DirectState::Linked, _))) {
                let seen =
                    format!("both have consented, but the link with n{contact} is {state:?}");
                return Err(self.violation(user, Invariant::Liveness, seen));
            }
        }
        Ok(())
    }

    /// Returns a user with an attempt that no pending transfer of either side explains.
    fn attempt_under_way(&mut self) -> Result<Option<(usize, DirectState)>, Violation> {
        use DirectState::{Asked, Connecting, Waiting};
        for (user, contact) in self.relations() {
            let mut cores = [user, contact].into_iter().filter_map(|one| self.devices[one].core());
            if !cores.any(|core| core.mesh().wanted_direct_links().next().is_some())
                && let Some(link) = self.direct_link(user, contact)?
                && matches!(link.state, Asked | Waiting | Connecting)
            {
                return Ok(Some((user, link.state)));
            }
        }
        Ok(None)
    }

    /// Checks that each running node shows its user's settings, and has no link that they forbid.
    // req: NAT-18
    fn check_direct_settings(&mut self) -> Result<(), Violation> {
        for (user, contact) in self.relations() {
            let Some(link) = self.direct_link(user, contact)? else { continue };
            let Some(identity) = self.accepted_identity(user, contact) else { continue };
            let settings = &self.devices[user].direct;
            let consent = settings.consent(&identity);
            let seen = if link.consent != consent {
                format!("the consent for n{contact} is {:?} instead of {consent:?}", link.consent)
            } else if (settings.is_safety_on || consent == DirectConsent::Never)
                && !matches!(link.state, DirectState::Unavailable | DirectState::Linked)
            {
                format!("a link with n{contact} is forbidden, but {:?}", link.state)
            } else {
                continue;
            };
            return Err(self.violation(user, Invariant::Consent, seen));
        }
        Ok(())
    }

    /// Lets a day pass, and checks that the earlier signals then change nothing.
    // req: NAT-07, NAT-08
    fn replay_a_day_later(&mut self) -> Result<(), Violation> {
        let count = self.signal_count();
        self.stay_away_until(self.now + DAY)?;
        self.pause()?;
        // A node whose clock is in 1970 cannot tell a signal's age.
        let is_datable = self.devices.iter().all(|one| !one.now(self.now).wall.is_unset());
        for user in 0..self.life.users.len() {
            if !self.devices[user].is_on() {
                continue;
            }
            let before = self.command(user, Request::DirectLinks)?;
            self.replay_signals(user, count);
            self.await_response(user)?;
            if self.command(user, Request::DirectLinks)? != before && is_datable {
                return Err(self.violation(user, Invariant::Consent, "a day-old signal is obeyed"));
            }
        }
        Ok(())
    }

    fn agree(&mut self, offerer: usize, answerer: usize) -> Result<(), Violation> {
        self.connect_directly(offerer, answerer)?;
        self.run_until(self.now + SECOND)?;
        self.connect_directly(answerer, offerer)
    }

    fn change_consent(
        &mut self,
        user: usize,
        contact: usize,
        consent: DirectConsent,
    ) -> Result<(), Violation> {
        let Some(identity) = self.accepted_identity_now(user, contact)? else { return Ok(()) };
        self.set_consent(user, identity, consent);
        self.command(user, Request::SetDirectConsent { who: identity.to_string(), consent })
            .map(drop)
    }

    /// Consents to one attempt. The node may refuse because of an obstacle or its rate limit.
    fn connect_directly(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        let Some(identity) = self.accepted_identity_now(user, contact)? else { return Ok(()) };
        self.record_trace(format_args!("n{user} runs Connect"));
        self.choose_link(user, identity, Choice::Granted(self.now));
        let request = Request::Connect { who: identity.to_string() };
        self.devices[user].submit(request, PendingCommand::Awaited);
        match self.await_response(user)? {
            Some(Ok(_)) => {}
            Some(Err(error)) if error.kind == ErrorKind::NotAllowed => {
                self.record_trace(format_args!("n{user} may not: {error}"));
            }
            other => {
                let seen = format!("Connect is answered with {other:?}");
                return Err(self.violation(user, Invariant::Liveness, seen));
            }
        }
        Ok(())
    }

    fn disconnect_directly(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        let Some(identity) = self.accepted_identity_now(user, contact)? else { return Ok(()) };
        self.choose_link(user, identity, Choice::Declined);
        self.command(user, Request::Disconnect { who: identity.to_string() }).map(drop)
    }

    /// Returns a running user's view of direct links with an accepted contact.
    fn direct_link(
        &mut self,
        user: usize,
        contact: usize,
    ) -> Result<Option<DirectLink>, Violation> {
        let Some(identity) = self.accepted_identity_now(user, contact)? else { return Ok(None) };
        match self.command(user, Request::DirectLink { who: identity.to_string() })? {
            Response::DirectLink { link } => Ok(Some(link)),
            other => Err(self.unexpected(user, &other)),
        }
    }

    /// Lets a node process its pending input first, which may replace the contact's identity.
    fn accepted_identity_now(
        &mut self,
        user: usize,
        contact: usize,
    ) -> Result<Option<IdentityKey>, Violation> {
        self.await_response(user)?;
        Ok(self.accepted_identity(user, contact))
    }

    fn accepted_identity(&self, user: usize, contact: usize) -> Option<IdentityKey> {
        let entry = self.entry(user, contact)?;
        (entry.standing == ContactStatus::Accepted).then_some(entry.identity)
    }
}
