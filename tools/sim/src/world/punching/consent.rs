//! The users' consent to direct links, as their commands define it, and the checks against it.

use tortalk_api::protocol::DirectConsent;
use tortalk_mesh::{ContactStatus, Write};
use tortalk_model::IdentityKey;
use tortalk_model::limits::nat::REQUEST_LIFE;

use super::SOCKET_LIFE_MAX_MS;
use crate::time::Moment;
use crate::violation::{CheckFailure, CheckResult, Invariant};
use crate::world::World;

/// A user's latest command about a link with one contact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::world) enum Choice {
    /// The user has consented to one attempt at this time.
    Granted(Moment),
    /// That attempt has opened its socket.
    Used(Moment),
    /// The user has disconnected, so that even "always" needs a new consent.
    Declined,
}

impl World {
    /// Records that a user connects or disconnects.
    pub(in crate::world) fn choose_link(&mut self, user: usize, who: IdentityKey, choice: Choice) {
        self.punching.choices.insert((user, who), choice);
    }

    /// Records a new setting. Only a change from "ask" leaves a single consent in force.
    pub(in crate::world) fn set_consent(
        &mut self,
        user: usize,
        contact: IdentityKey,
        consent: DirectConsent,
    ) {
        let before = self.devices[user].direct.consents.insert(contact, consent);
        let is_withdrawn = consent == DirectConsent::Never
            || (before, consent) == (Some(DirectConsent::Always), DirectConsent::Ask);
        self.punching.choices.retain(|key, choice| {
            *key != (user, contact) || !(is_withdrawn || *choice == Choice::Declined)
        });
    }

    /// Switches Safety on or off. Switching it on ends all single consents.
    pub(in crate::world) fn set_safety(&mut self, user: usize, is_on: bool) {
        self.devices[user].direct.is_safety_on = is_on;
        let choices = &mut self.punching.choices;
        choices.retain(|(of, _), choice| *of != user || !is_on || *choice == Choice::Declined);
    }

    /// Applies removals and successions to a device's settings.
    // req: NAT-19
    pub(super) fn follow_contact_write(&mut self, device: usize, write: &Write) {
        let consents = &mut self.devices[device].direct.consents;
        match write {
            Write::DropContact(identity) => {
                consents.remove(identity);
                self.punching.choices.remove(&(device, *identity));
            }
            Write::TakePlace { heir, of } => {
                let before = [heir, of].map(|one| consents.remove(one));
                let is_never = before.contains(&Some(DirectConsent::Never));
                consents.extend(is_never.then_some((*heir, DirectConsent::Never)));
            }
            _ => {}
        }
    }

    /// Checks that a node may open a socket, which uses up a single consent.
    pub(super) fn use_consent(&mut self, device: usize, contact: &IdentityKey) -> CheckResult {
        self.check_consent(device, contact, "opens a socket")?;
        let is_standing = self.devices[device].direct.consent(contact) == DirectConsent::Always;
        let Some(choice) = self.punching.choices.get_mut(&(device, *contact)) else {
            return Ok(());
        };
        match *choice {
            Choice::Granted(at) => *choice = Choice::Used(at),
            _ if is_standing => {}
            _ => return Err(CheckFailure::new(Invariant::Consent, "a consent is used twice")),
        }
        Ok(())
    }

    /// Checks that a node may take part in an attempt with a contact. `deed` is for the report.
    // req: NAT-01, NAT-02
    pub(super) fn check_consent(
        &self,
        device: usize,
        contact: &IdentityKey,
        deed: &str,
    ) -> CheckResult {
        let one = &self.devices[device];
        let entry = one.core().and_then(|core| core.mesh().contact(contact));
        let choice = self.punching.choices.get(&(device, *contact));
        let obstacle = match (one.direct.consent(contact), choice) {
            _ if one.direct.is_safety_on || one.is_web_page() => "although its host forbids it",
            _ if entry.is_none_or(|entry| entry.standing != ContactStatus::Accepted) => {
                "for someone who is not an accepted contact"
            }
            (DirectConsent::Never, _) => "although the setting is never",
            (_, Some(Choice::Declined)) => "after its user has disconnected",
            (DirectConsent::Always, _) => return Ok(()),
            (_, Some(Choice::Granted(at) | Choice::Used(at)))
                if self.now <= *at + REQUEST_LIFE + SOCKET_LIFE_MAX_MS =>
            {
                return Ok(());
            }
            _ => "without its user's consent",
        };
        Err(CheckFailure::new(Invariant::Consent, format!("the node {deed} {obstacle}")))
    }
}
