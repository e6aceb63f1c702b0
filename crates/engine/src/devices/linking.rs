//! Linking a device, on both sides.

use tortalk_api::protocol::{ErrorKind, Request};
use tortalk_devices::{
    Candidate, Item, Key, LinkCode, LinkRequest, Linked, ListedDevice, Offer, Role,
    device_in_invite,
};
use tortalk_keys::card::Card;
use tortalk_keys::invite::Invite;
use tortalk_mesh::{Command, DeviceCommand, DeviceRole, Read as _, Visibility};
use tortalk_model::hash::unlabelled;
use tortalk_model::limits::FEATURE_WEB;
use tortalk_model::limits::devices::{
    CERTIFICATE_RENEWAL, LINK_CANDIDATES_MAX, LINK_CODE_LIFE, LINK_TRIES_MAX, LINKED_DEVICES_MAX,
    LINKED_HISTORY_MESSAGES,
};
use tortalk_model::{MessageId, MonoMillis, UnixMillis, entropy};
use tortalk_records::NOTE_TO_SELF;
use tortalk_store::StoreError;

use super::main_only;
use crate::conversations::refused;
use crate::requests::PlanError;
use crate::{Batch, Driver, Engine, QueryError};

impl<D: Driver> Engine<D> {
    /// Runs a request that links or unlinks. Its response is the list of devices.
    pub(crate) fn change_devices(
        &mut self,
        batch: &mut Batch<D>,
        request: &Request,
    ) -> Result<(), PlanError> {
        self.wake(batch)?;
        self.receive_from_devices(batch)?;
        self.keep_linking_up();
        self.core.devices.has_changed = true;
        match request {
            Request::OpenDeviceLink => self.open_offer(),
            Request::ConfirmDeviceLink { digits, replace } => {
                self.confirm(batch, digits, replace.as_deref())
            }
            Request::LinkDevice { code, name, without_tor } => {
                self.ask_to_link(batch, code, name.trim(), *without_tor)
            }
            Request::Unlink { device } => {
                let device = self.resolve_device(device)?;
                match self.is_linked_device() {
                    false => Ok(self.unlink(batch, device)?),
                    true if device == self.core.mesh.me() => Ok(self.leave(batch)?),
                    true => Err(main_only()),
                }
            }
            _ => Ok(self.cancel_linking(batch)?),
        }
    }

    fn open_offer(&mut self) -> Result<(), PlanError> {
        if self.is_linked_device() {
            return Err(main_only());
        }
        if self.driver.is_web_page() {
            let message =
                "a web page cannot be a main device: move the profile to a computer first";
            return Err(refused(ErrorKind::NotAllowed, message));
        }
        let mut offer = Offer::default();
        (offer.secret, offer.opened_at) =
            (entropy::array(&mut *self.entropy), self.driver.now().wall);
        self.core.devices.stored.offer.put((), offer);
        Ok(())
    }

    pub(super) fn cancel_linking(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        self.core.devices.stored.offer.take(&());
        let Some(person) =
            self.core.devices.role().filter(|it| it.digits.is_some()).map(|it| it.person)
        else {
            return Ok(());
        };
        self.run_device_command(batch, DeviceCommand::Part(person, Item::Unlink(()).to_bytes()))?;
        self.core.devices.stored.role.take(&());
        self.apply_role(batch)?;
        // The news of this parting must not end an attempt that follows in the same batch.
        self.receive_from_devices(batch)
    }

    /// Returns true if the profile has nothing that linking it would mix with the person's data.
    pub(super) fn is_empty_profile(&self) -> Result<bool, StoreError> {
        let core = &self.core;
        Ok(core.store.contacts()?.is_empty()
            && core.devices.stored.linked.is_empty()
            && core.groups.iter().next().is_none()
            && core.groups.applications().next().is_none()
            && core.keyring.recovery.earlier.is_empty()
            && core.keyring.recovery.hash.is_none()
            && core.store.newest_entries()?.is_empty())
    }

    // req: DEV-11
    fn ask_to_link(
        &mut self,
        batch: &mut Batch<D>,
        code: &str,
        name: &str,
        without_tor: bool,
    ) -> Result<(), PlanError> {
        let code = LinkCode::find(code)
            .map_err(|error| refused(ErrorKind::BadCode, &error.to_string()))?;
        tortalk_keys::name::check(name)
            .map_err(|error| refused(ErrorKind::BadName, &error.to_string()))?;
        let (person, me) = (code.invite.identity(), self.core.mesh.me());
        if person == me {
            return Err(refused(
                ErrorKind::Yourself,
                "this code is this device's own: use it on the new one",
            ));
        }
        if self.core.devices.role().is_some_and(|it| it.digits.is_none())
            || !self.is_empty_profile()?
        {
            return Err(refused(ErrorKind::NotAllowed, "only a new, empty profile can be linked"));
        }
        // req: WEB-15
        if code.has_safety && self.driver.is_web_page() && !without_tor {
            let message = "the main device has Safety on, but a web page cannot use Tor";
            return Err(refused(ErrorKind::NeedsConsent, message));
        }
        if code.has_safety && !self.driver.is_web_page() {
            self.driver
                .handle_request(&mut self.core, &Request::SetSafety { on: true })
                .map_err(plan_error)?;
        }
        self.inherit_visibility(batch, &code)?;
        self.cancel_linking(batch)?;
        let number = u64::from_be_bytes(entropy::array(&mut *self.entropy)) % 1_000_000;
        let request = LinkRequest::new(code.secret, format!("{number:06}"), name.to_owned());
        let role = Role::new(person, me, request.digits.clone(), self.driver.now().wall);
        self.core.devices.stored.role.put((), role);
        let (invite, text) = (code.invite.to_bytes(), request.to_text());
        self.core.mesh.set_device_role(DeviceRole::Linked(person, None));
        self.run_device_command(
            batch,
            DeviceCommand::Ask { device: person, person, invite, text },
        )?;
        Ok(self.apply_role(batch)?)
    }

    /// Hides this device as the main one hides, before it has the user's name.
    fn inherit_visibility(
        &mut self,
        batch: &mut Batch<D>,
        code: &LinkCode,
    ) -> Result<(), PlanError> {
        let visibility = match self.core.config.visibility {
            _ if code.hides_from_contacts => Visibility::Nobody,
            Visibility::Everyone if code.hides_from_strangers => Visibility::Contacts,
            _ => return Ok(()),
        };
        self.driver.save_visibility(visibility).map_err(PlanError::Refused)?;
        self.core.config.visibility = visibility;
        Ok(self.run_silently(batch, Command::SetVisibility(visibility))?)
    }

    /// Gives the state machine and the groups this device's role.
    pub(super) fn apply_role(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        self.core.devices.has_changed = true;
        if self.core.groups.iter().next().is_none() {
            self.core.groups =
                crate::groups::load(&self.core.store, &self.core.keyring, &self.core.devices)?;
        }
        let role = self.core.devices.mesh_role();
        self.run_device_command(batch, DeviceCommand::SetRole(role)).map(drop)
    }

    // req: DEV-11
    pub(super) fn add_candidate(&mut self, card: &Card, id: MessageId, text: &str) {
        let (state, now) = (&mut self.core.devices, self.driver.now().wall);
        let (Some(offer), Some(request)) = (state.stored.offer.get(&()), LinkRequest::parse(text))
        else {
            return;
        };
        // Equal hashes say as much as equal secrets, and comparing them reveals nothing.
        if unlabelled(&[&offer.secret]) != unlabelled(&[&request.secret])
            || !is_open(offer.opened_at, now)
        {
            return;
        }
        let Some(offer) = state.stored.offer.edit(&()) else { return };
        let is_other = |one: &Candidate| {
            Card::parse_trusted(&one.card).is_ok_and(|it| it.identity() != card.identity())
        };
        offer.candidates.retain(is_other);
        if offer.candidates.len() < LINK_CANDIDATES_MAX {
            offer.candidates.push(Candidate::new(
                card.as_bytes().to_vec(),
                id,
                request.digits,
                request.name,
            ));
            state.has_changed = true;
        }
    }

    // req: DEV-12
    fn confirm(
        &mut self,
        batch: &mut Batch<D>,
        typed: &str,
        replace: Option<&str>,
    ) -> Result<(), PlanError> {
        let replaced = replace.map(|device| self.resolve_device(device)).transpose()?;
        let stored = &mut self.core.devices.stored;
        let Some(offer) = stored.offer.get(&()) else {
            return Err(refused(
                ErrorKind::NotAllowed,
                "no linking code is open: it lasts 10 minutes",
            ));
        };
        let digits: String = typed.chars().filter_map(digit_of).collect();
        if digits.len() != 6 {
            return Err(refused(
                ErrorKind::WrongDigits,
                "enter the six digits that the new device shows",
            ));
        }
        if offer.candidates.is_empty() {
            return Err(refused(
                ErrorKind::NotAllowed,
                "no device has asked yet: wait until it has reached this one",
            ));
        }
        let kept = stored.linked.keys().filter(|device| Some(**device) != replaced).count();
        if kept >= LINKED_DEVICES_MAX {
            let message = format!(
                "at most {LINKED_DEVICES_MAX} devices can be linked: unlink or replace one"
            );
            return Err(refused(ErrorKind::NotAllowed, &message));
        }
        let mut matching = offer.candidates.iter().filter(|one| one.digits == digits);
        let candidate = matching.next().filter(|_| matching.next().is_none()).cloned();
        let Some((candidate, card)) =
            candidate.and_then(|it| Some((it.clone(), Card::parse(&it.card).ok()?)))
        else {
            stored.offer.edit(&()).into_iter().for_each(|offer| offer.errors += 1);
            stored.offer.retain(|(), offer| offer.errors < LINK_TRIES_MAX.into());
            let end =
                if stored.offer.is_empty() { ", for the third time: start again" } else { "" };
            return Err(refused(
                ErrorKind::WrongDigits,
                &format!("these are not the new device's digits{end}"),
            ));
        };
        if self.core.mesh.contact(&card.identity()).is_some() {
            return Err(refused(ErrorKind::NotAllowed, "that device is one of your contacts"));
        }
        self.core.devices.stored.offer.take(&());
        replaced.map_or(Ok(()), |device| self.unlink(batch, device))?;
        Ok(self.admit(batch, candidate, card)?)
    }

    // req: DEV-13
    fn admit(
        &mut self,
        batch: &mut Batch<D>,
        candidate: Candidate,
        card: Card,
    ) -> Result<(), StoreError> {
        let (device, store) = (card.identity(), &self.core.store);
        let (history, news_from) =
            (store.newest_untimed(LINKED_HISTORY_MESSAGES)?, store.next_row()?);
        let oldest = history.first().map(|id| store.replica(id)).transpose()?.flatten();
        let listed = ListedDevice::new(
            device,
            candidate.name,
            card.has_feature(FEATURE_WEB),
            self.driver.now().wall,
        );
        let linked = Linked::new(listed, oldest.map_or(news_from, |(_, row)| row), news_from);
        self.core.devices.stored.linked.put(device, linked);
        self.run_device_command(batch, DeviceCommand::Admit(Box::new(card), candidate.request))?;
        self.core.devices.mark(device, Key::Hello(()));
        self.record_heard(device, self.driver.now().wall);
        self.announce_linked();
        for party in self.all_parties()? {
            self.review_party(party, None)?;
            self.core.devices.mark(device, Key::Person(party));
        }
        self.mark_groups_for(device);
        let pictures = self.core.store.avatar_revisions()?.into_iter().map(|(party, _)| party);
        let pictures = pictures.chain([NOTE_TO_SELF]).map(Key::Avatar);
        for key in history.into_iter().map(Key::Record).chain(pictures) {
            self.core.devices.stored.outbox.mark(device, key, |mark| mark.is_history = true);
        }
        Ok(())
    }

    /// Ends an old code, and renews the certificates.
    pub(super) fn keep_linking_up(&mut self) {
        let (state, now) = (&mut self.core.devices, self.driver.now().wall);
        if state.stored.offer.get(&()).is_some_and(|offer| !is_open(offer.opened_at, now)) {
            state.stored.offer.take(&());
            state.has_changed = true;
        }
        state.stored.parts.expire(now);
        let is_old = |one: &Linked| one.certified_at.saturating_add(CERTIFICATE_RENEWAL) <= now;
        let old = Vec::from_iter(
            state.stored.linked.values().filter(|it| is_old(it)).map(|it| it.listed.key),
        );
        for device in &old {
            state.stored.linked.edit(device).into_iter().for_each(|one| one.certified_at = now);
        }
        if !old.is_empty() {
            self.announce_linked();
        }
    }

    pub(super) fn linking_deadline(&self) -> Option<MonoMillis> {
        let (offer, now) = (self.core.devices.stored.offer.get(&())?, self.driver.now());
        let left = offer.opened_at.saturating_add(LINK_CODE_LIFE).0.saturating_sub(now.wall.0);
        Some(MonoMillis(now.mono.0.saturating_add(left)))
    }

    /// Also asks the device that an invite names, which can answer while the main one is off.
    // req: DEV-34
    pub(crate) fn ask_named_device(
        &mut self,
        batch: &mut Batch<D>,
        address: &str,
        text: &str,
    ) -> Result<(), StoreError> {
        let (Some(named), Ok(invite)) = (device_in_invite(address), Invite::find(address)) else {
            return Ok(());
        };
        let (device, person, relays) = (named.device, invite.identity(), invite.relays().to_vec());
        if device == person || self.core.mesh.endpoint_card(&person).is_some() {
            return Ok(());
        }
        let (intro_mailbox, read_key) = (named.mailbox, named.read_key);
        let invite = Invite::Full { identity: device, intro_mailbox, read_key, relays }.to_bytes();
        let command = DeviceCommand::Ask { device, person, invite, text: text.to_owned() };
        self.run_device_command(batch, command).map(drop)
    }
}

/// A clock that was set back does not lengthen a code's life.
pub(super) fn is_open(opened_at: UnixMillis, now: UnixMillis) -> bool {
    opened_at.0.abs_diff(now.0) < LINK_CODE_LIFE.as_secs() * 1000
}

/// Returns the ASCII form of a digit as the keyboards of the app's languages type it.
fn digit_of(typed: char) -> Option<char> {
    let zeros = ['0', '\u{660}', '\u{6f0}', '\u{1040}', '\u{ff10}'];
    let values = zeros.into_iter().filter_map(|zero| u32::from(typed).checked_sub(zero.into()));
    values.filter_map(|value| char::from_digit(value, 10)).next()
}

fn plan_error(error: QueryError) -> PlanError {
    match error {
        QueryError::Refused(error) => PlanError::Refused(error),
        QueryError::Store(error) => PlanError::Store(error),
    }
}
