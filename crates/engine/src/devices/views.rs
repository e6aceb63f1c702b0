//! What the user is told about their devices, and about what waits for one of them.

use std::collections::BTreeSet;

use tortalk_api::protocol::{
    Delivery, DeliveryIcon, DeliveryState, DeviceLine, DeviceOffer, DeviceRole, DevicesView,
    ErrorKind, MessageView, Notice, Severity, Text, TimelineItem,
};
use tortalk_devices::{Key, LinkCode, ListedDevice, Mark, invite_suffix};
use tortalk_groups::{Event, Group};
use tortalk_keys::device::DeviceAddress;
use tortalk_keys::invite::Invite;
use tortalk_mesh::{Read as _, Visibility};
use tortalk_model::limits::EARLIER_MAX;
use tortalk_model::limits::devices::{LINK_CODE_LIFE, LINK_TRIES_MAX, LINKED_DEVICES_MAX};
use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::{Original, Progress};
use tortalk_seal::Content;
use tortalk_store::{StoreError, TimelineEntry};

use super::linking::is_open;
use crate::conversations::refused;
use crate::requests::PlanError;
use crate::{Driver, Engine};

/// The fewest digits that name a device.
const ID_DIGITS_MIN: usize = 8;

impl<D: Driver> Engine<D> {
    pub(crate) fn devices_view(&self) -> Result<DevicesView, StoreError> {
        let (role, mut view) = (self.core.devices.role(), DevicesView::default());
        view.digits = role.and_then(|role| role.digits.clone());
        view.role = match role {
            None => DeviceRole::Main,
            Some(role) if role.has_ended => DeviceRole::Unlinked,
            Some(_) if view.digits.is_some() => DeviceRole::Linking,
            Some(_) => DeviceRole::Linked,
        };
        let main = matches!(view.role, DeviceRole::Main | DeviceRole::Linked).then_some(None);
        let listed = self.listed_devices();
        let all = main.into_iter().chain(listed.iter().map(Some));
        view.devices = all.map(|device| self.device_line(device)).collect();
        view.offer = self.offer_view()?;
        view.cannot_link = match role {
            Some(_) => Some(Text::new("view-device-main-only")),
            None => self.driver.is_web_page().then(|| Text::new("view-device-page-cannot-link")),
        };
        view.can_be_linked =
            (role.is_none() || view.digits.is_some()) && self.is_empty_profile()?;
        view.notices = self.device_notices(None);
        let mut add = |is_so: bool, severity, text| {
            view.notices.extend(is_so.then(|| Notice::new(severity, text)))
        };
        let is_late = role
            .is_some_and(|it| it.digits.is_some() && !is_open(it.asked_at, self.driver.now().wall));
        add(is_late, Severity::Warning, Text::new("view-device-expired"));
        let is_linking = self.core.devices.stored.offer.contains_key(&());
        let is_used = is_linking || !listed.is_empty();
        let lacks_relay = is_used && !self.has_relay()?;
        add(lacks_relay, Severity::Warning, Text::new("view-device-no-relay"));
        let is_hidden = self.core.config.visibility != Visibility::Everyone;
        add(
            is_linking && lacks_relay && is_hidden,
            Severity::Warning,
            Text::new("view-device-hidden"),
        );
        let full = Text::new("view-device-full").with("count", LINKED_DEVICES_MAX as u64);
        add(is_linking && listed.len() >= LINKED_DEVICES_MAX, Severity::Neutral, full);
        let (earlier, card) =
            (self.core.keyring.recovery.earlier.len(), self.core.mesh.own_contact_card());
        let is_cut = card.is_some_and(|card| card.predecessors().len() < earlier.min(EARLIER_MAX));
        add(is_used && is_cut, Severity::Warning, Text::new("view-device-statement-dropped"));
        Ok(view)
    }

    fn listed_devices(&self) -> Vec<ListedDevice> {
        let mut listed = match self.core.devices.role() {
            Some(role) if role.has_ended => Vec::new(),
            Some(role) => role.own.devices.clone(),
            None => self.core.devices.stored.linked.values().map(|it| it.listed.clone()).collect(),
        };
        listed.sort_by_key(|device| device.linked_at);
        listed
    }

    fn device_line(&self, listed: Option<&ListedDevice>) -> DeviceLine {
        let (key, mut line) =
            (listed.map_or_else(|| self.core.mesh.person(), |it| it.key), DeviceLine::default());
        (line.id, line.is_main, line.is_this) =
            (key.to_string(), listed.is_none(), key == self.core.mesh.me());
        line.label = match listed {
            None => Text::new("view-device-main"),
            Some(one) if !one.name.is_empty() => {
                Text::new("view-device-named").with("name", &*one.name)
            }
            Some(one) => {
                Text::new(if one.is_page { "view-device-page" } else { "view-device-computer" })
            }
        };
        line.is_page =
            listed.map_or_else(|| line.is_this && self.driver.is_web_page(), |one| one.is_page);
        (line.name, line.linked_at) =
            listed.map(|it| (it.name.clone(), Some(it.linked_at.0))).unwrap_or_default();
        let stored = &self.core.devices.stored;
        (line.synced_at, line.waiting) =
            (stored.heard.get(&key).map(|at| at.0), stored.outbox.count(&key) as u64);
        line.can_unlink = !line.is_main && (line.is_this || !self.is_linked_device());
        line
    }

    fn offer_view(&self) -> Result<Option<DeviceOffer>, StoreError> {
        let offer = self.core.devices.stored.offer.get(&());
        let Some(offer) = offer.filter(|offer| is_open(offer.opened_at, self.driver.now().wall))
        else {
            return Ok(None);
        };
        let (invite, mut view) = (self.own_invite()?, DeviceOffer::default());
        let page = self.invite_page(invite.relays()).unwrap_or_default();
        let network = self.driver.network_state(&self.core)?;
        // The user has chosen Safety before the last direct connection has closed.
        let has_safety = network.has_safety || network.is_closing_connections;
        let mut code = LinkCode::new(invite, offer.secret, has_safety);
        code.hides_from_strangers = self.core.config.visibility != Visibility::Everyone;
        code.hides_from_contacts = self.core.config.visibility == Visibility::Nobody;
        view.code = code.to_text();
        (view.link, view.expires_at) =
            (page + &view.code, offer.opened_at.saturating_add(LINK_CODE_LIFE).0);
        view.asking = offer.candidates.iter().map(|one| one.name.clone()).collect();
        view.tries_left = LINK_TRIES_MAX.saturating_sub(offer.errors as u8);
        Ok(Some(view))
    }

    pub(super) fn resolve_device(&self, typed: &str) -> Result<IdentityKey, PlanError> {
        let (typed, listed) = (typed.trim().to_lowercase(), self.listed_devices());
        let is_meant = |one: &&ListedDevice| {
            !typed.is_empty() && one.name.to_lowercase() == typed
                || typed.len() >= ID_DIGITS_MIN && one.key.to_string().starts_with(&typed)
        };
        match Vec::from_iter(listed.iter().filter(is_meant))[..] {
            [one] => Ok(one.key),
            [] => Err(refused(ErrorKind::UnknownWho, "no linked device has this name or id")),
            _ => {
                Err(refused(ErrorKind::AmbiguousWho, "several devices have this name: use the id"))
            }
        }
    }

    /// Returns the person's invite, and on a linked device the text that names it too.
    pub(crate) fn shared_invite(&self) -> Result<(Invite, String), StoreError> {
        let (Some(role), keys) = (self.core.devices.role(), &self.core.keyring) else {
            return Ok((self.own_invite()?, String::new()));
        };
        let invite =
            Invite::parse(&role.own.invite).unwrap_or(Invite::Bare { identity: role.person });
        let intro =
            DeviceAddress::new(role.device, keys.intro_mailbox.public(), keys.intro_read_key);
        let is_usable = !role.has_ended && !role.own.certificate.is_empty();
        Ok((invite, if is_usable { invite_suffix(&intro) } else { String::new() }))
    }

    /// Returns the notices for a chat, or else for the list of devices.
    pub(crate) fn device_notices(&self, party: Option<&IdentityKey>) -> Vec<Notice> {
        let mut notices = Vec::new();
        let mut add = |is_so: bool, severity, text| {
            notices.extend(is_so.then(|| Notice::new(severity, text)))
        };
        add(
            self.core.devices.needs_update,
            Severity::Warning,
            Text::new("view-device-needs-update"),
        );
        let Some(role) = self.core.devices.role() else { return notices };
        add(role.has_ended, Severity::Warning, Text::new("view-device-unlinked"));
        let waiting = role
            .commands
            .iter()
            .filter(|one| party.is_none() || one.group.as_ref() == party)
            .count();
        add(
            waiting > 0,
            Severity::Neutral,
            Text::new("view-device-commands-wait").with("count", waiting as u64),
        );
        let group = party.and_then(|party| self.core.groups.get(party));
        let refusal = Text::new("view-device-refused").with("reason", &*role.own.refusal);
        add(
            !role.own.refusal.is_empty() && (party.is_none() || group.is_some()),
            Severity::Warning,
            refusal,
        );
        if let Some(group) = group.filter(|_| !role.has_ended) {
            let count = self.members_through_main(&group.id(), group.state().timer_s > 0).0;
            add(
                count > 0,
                Severity::Neutral,
                Text::new("view-device-members-wait").with("count", count as u64),
            );
        } else if let Some(contact) = party.and_then(|party| self.core.mesh.contact(party)) {
            let is_left = !role.has_ended && self.core.mesh.lacks_devices(&contact.identity);
            add(
                is_left,
                Severity::Neutral,
                Text::new("view-device-contact-waits").with("name", &*contact.name),
            );
        }
        notices
    }

    /// Counts the other members whom this device cannot reach by itself, and all of them.
    fn members_through_main(&self, id: &IdentityKey, is_timed: bool) -> (usize, usize) {
        let members = self.core.groups.get(id).into_iter().flat_map(|group| &group.state().members);
        let others = Vec::from_iter(members.filter(|one| **one != self.core.mesh.person()));
        // A member who is no contact finds this device only through a relay.
        let is_found = self.own_address().is_some();
        let is_reached = |one: &IdentityKey| {
            self.gets_copies_from(one, is_timed) && (is_found || self.takes_messages(one))
        };
        (others.iter().filter(|one| !is_reached(one)).count(), others.len())
    }

    /// Corrects the label of one of the user's messages on a linked device, which has no
    /// envelope of its own for it.
    pub(crate) fn label_on_linked_device(
        &self,
        item: &mut TimelineItem,
        view: &mut MessageView,
        entry: &TimelineEntry,
    ) -> Result<(), StoreError> {
        let (id, party) = (entry.message.message_id, &entry.message.contact);
        if !self.is_linked_device() || view.delivery.is_none() {
            return Ok(());
        }
        let is_with_main = self
            .core
            .devices
            .stored
            .outbox
            .get(&self.core.mesh.person(), Key::Record(id))
            .is_none();
        let waiting =
            if is_with_main { "view-delivery-with-main" } else { "view-delivery-waits-for-main" };
        let (state, icon, label) = if let Some(part) = &entry.annotations.group {
            let (unreached, all) = self.members_through_main(party, entry.timer.is_some());
            let is_copy = Event::parse(&part.event).is_ok_and(|it| it.is_copy());
            (view.change, item.action_state) = (None, None);
            if view.delivery.as_ref().is_some_and(|delivery| delivery.confirmed > 0) {
                return Ok(());
            } else if self.is_copy_under_way(id)? {
                (DeliveryState::Queued, DeliveryIcon::Waiting, "view-delivery-waiting")
            } else if is_copy && unreached < all && self.check_linked().is_ok() {
                (DeliveryState::Handed, DeliveryIcon::Sent, "view-group-sent-from-device")
            } else {
                (DeliveryState::Queued, DeliveryIcon::Waiting, waiting)
            }
        } else if entry.message.state == Some(tortalk_mesh::DeliveryState::Queued)
            && self.core.devices.stored.outbox.lacking(Key::Copy((id, id))).next().is_none()
        {
            (DeliveryState::Queued, DeliveryIcon::Waiting, waiting)
        } else {
            return Ok(());
        };
        let mut delivery = Delivery::default();
        (delivery.icon, delivery.label) = (icon, Text::new(label));
        (item.message.state, view.delivery) = (Some(state.to_string()), Some(delivery));
        Ok(())
    }

    /// Returns true if a copy of a message has not reached its device or a relay yet.
    fn is_copy_under_way(&self, id: MessageId) -> Result<bool, StoreError> {
        for (_, mark) in self.core.devices.stored.outbox.lacking(Key::Copy((id, id))) {
            if self.is_under_way(mark)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns true if a timed text of this linked device has reached a member, and no other member
    /// depends on it. A file waits for the main device, which knows who still needs it.
    // req: DEV-46
    pub(super) fn may_start_group_timer(&self, id: MessageId) -> Result<bool, StoreError> {
        let Some((replica, _)) = self.core.store.replica(&id)? else { return Ok(false) };
        let event = replica.annotations.group.as_ref().and_then(|it| Event::parse(&it.event).ok());
        let is_confirmed = event
            .zip(self.core.groups.get(&replica.party))
            .is_some_and(|(event, group)| group.confirmations(&event) > 0);
        let is_text = matches!(&replica.original, Original::Theirs(message)
            if matches!(message.body.content(), Some(Content::Text { .. })));
        Ok(self.is_linked_device()
            && replica.is_timed()
            && is_text
            && is_confirmed
            && self.members_through_main(&replica.party, true).0 == 0
            && !self.is_copy_under_way(id)?)
    }

    /// Counts the members for whose devices something has yet to leave this linked device.
    pub(crate) fn count_awaiting_copies(&self, group: &Group) -> Result<u32, StoreError> {
        let mut people = BTreeSet::new();
        for (to, mark) in self.core.devices.stored.outbox.copies() {
            if self.is_under_way(mark)? {
                people.extend(self.owners_of(&to));
            }
        }
        people.remove(&self.core.mesh.person());
        Ok(people.intersection(&group.state().members).count() as u32)
    }

    fn is_under_way(&self, mark: &Mark) -> Result<bool, StoreError> {
        let Some(carrier) = mark.carriers().last().filter(|_| !mark.is_due()) else {
            return Ok(true);
        };
        let message = self.core.store.outgoing(&MessageId::from_bytes(carrier.id))?;
        let progress = message.as_ref().map(Progress::of);
        Ok(!matches!(progress, Some(Progress::AtRelay(_) | Progress::Delivered | Progress::Read)))
    }
}
